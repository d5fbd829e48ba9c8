//! The program `plenary`: for participants, auditors and operators.
//!
//! A command is described in `args`, and done in `commands`, where each noun that
//! can be typed has a file. What has no command of its own is recorded by its form.
//!
//! | part | what it is |
//! | --- | --- |
//! | `args` | what can be typed |
//! | `commands` | what each command does |
//! | `forms` | records as people write them, and the commands that are made of them |
//! | `submission` | a record's way to the ledger: its signers, its files, and its receipt |
//! | `client` | the connection to a node, with the settings and keys of the person who asks |
//! | `files` | the files that people name |
//! | `screen`, `text` | the output |
//! | `problem`, `exit` | why a command failed, and its exit code |

use std::{ffi::OsString, io, io::IsTerminal as _, process::ExitCode};

use clap::{FromArgMatches as _, error::ErrorKind};
use plenary_core::Name;
use plenary_procedure::record::RecordType;

use crate::{
    args::{Arguments, Command, Options, dry_run, forms::FormArgs},
    client::{machine::Machine, remembered::Remembered, session::Session, settings::Settings},
    exit::Exit,
    problem::Problem,
    screen::{Form, Screen},
};

pub mod args;
pub mod client;
pub mod commands;
pub mod exit;
pub mod files;
pub mod forms;
pub mod problem;
pub mod screen;
pub mod submission;
pub mod text;

/// The program: reads what was typed, does it, and ends with its exit code.
pub fn main() -> ExitCode {
    // Not locked: a node logs to standard error from other threads.
    let (mut data, mut talk) = (io::stdout(), io::stderr());
    plenary_node::process::forbid_core_dumps();
    plenary_node::process::raise_open_files();
    if let Some(exit) = plenary_input::isolated::serve() {
        return exit;
    }
    let exit = match std::env::args_os().map(OsString::into_string).collect::<Result<Vec<_>, _>>() {
        Ok(typed) => run_before(io::stdin().is_terminal(), &typed, &Machine::current(), (&mut data, &mut talk)),
        Err(_) => {
            let problem =
                Problem::usage("what was typed is not UTF-8", "set the terminal to UTF-8, or rename the file");
            Screen::new(&mut data, &mut talk, Form::default()).fail(&problem);
            problem.exit()
        }
    };
    ExitCode::from(exit.code())
}

/// Does what was typed, as for a script; `typed` begins with the program's name.
pub fn run(typed: &[String], machine: &Machine, data: &mut dyn io::Write, talk: &mut dyn io::Write) -> Exit {
    run_before(false, typed, machine, (data, talk))
}

fn run_before(
    has_keyboard: bool,
    typed: &[String],
    machine: &Machine,
    (data, talk): (&mut dyn io::Write, &mut dyn io::Write),
) -> Exit {
    let (options, task) = match parse(typed) {
        Ok(parsed) => parsed,
        Err(error) => return explain(typed, &error, data, talk),
    };
    let form = Form { is_json: options.json, is_quiet: options.quiet };
    let options = Options {
        is_attended: has_keyboard && !options.no_input && form == Form::default() && io::stdout().is_terminal(),
        ..options
    };
    let mut screen = Screen::new(data, talk, form).attended(has_keyboard && !options.no_input);
    carry_out(&options, &task, machine, &mut screen).unwrap_or_else(|problem| {
        screen.fail(&problem);
        problem.exit()
    })
}

/// What is to be done: by a command of `args`, or with the form of a type of record.
enum Task {
    Command(Command),
    Form(RecordType, FormArgs),
}

fn parse(typed: &[String]) -> Result<(Options, Task), clap::Error> {
    let mut command = forms::commands::command();
    let mut matches = command.try_get_matches_from_mut(typed)?;
    let is_dry_run = dry_run::is_asked(&matches);
    let parsed = match forms::commands::find(&matches) {
        Some((record_type, typed)) => FormArgs::from_arg_matches(typed)
            .and_then(|args| Ok((Options::from_arg_matches(&matches)?, Task::Form(record_type, args)))),
        None => Arguments::from_arg_matches_mut(&mut matches)
            .map(|arguments| (arguments.options, Task::Command(arguments.command))),
    };
    let parsed = parsed.map(|(options, task)| (Options { dry_run: is_dry_run, ..options }, task));
    parsed.map_err(|error| error.format(&mut command))
}

/// Writes what was asked for as help, or what cannot be understood.
fn explain(typed: &[String], error: &clap::Error, data: &mut dyn io::Write, talk: &mut dyn io::Write) -> Exit {
    // Nothing was understood, so not even that JSON is wanted; but it was typed.
    let form = Form { is_json: typed.iter().any(|word| word == "--json"), is_quiet: false };
    let mut screen = Screen::new(data, talk, form);
    if matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion) {
        return screen.file("help", &error.to_string()).map_or(Exit::Unexpected, |()| Exit::Done);
    }
    if form.is_json {
        let text = error.to_string();
        let (what, remedy) = text.split_once("\n\n").unwrap_or((&text, "plenary --help"));
        screen.fail(&Problem::usage(what.trim_start_matches("error: "), remedy));
    } else {
        drop(write!(talk, "{error}"));
    }
    Exit::Usage
}

fn carry_out(options: &Options, task: &Task, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let exit = match task {
        Task::Command(command) => commands::run(command, options, machine, screen),
        Task::Form(record_type, args) => {
            let session = Session::open(Settings::gather(options, machine)?, machine)?;
            forms::record::run(*record_type, args, &session, screen)
        }
    }?;
    let is_of_ledger = matches!(task, Task::Form(..) | Task::Command(Command::Ledger(_)));
    // The command is done, whether or not this can be.
    if exit == Exit::Done
        && is_of_ledger
        && options.is_attended
        && !options.dry_run
        && let Ok(used) = Settings::gather(options, machine)
        && let Ok(Some(file)) = Remembered::note(options, (&used.node, used.group.as_ref().map(Name::as_str)), machine)
    {
        screen.say(&format!(
            "remembered what you gave of --node, --group and --key; to forget it, delete {}",
            file.display()
        ));
    }
    Ok(exit)
}
