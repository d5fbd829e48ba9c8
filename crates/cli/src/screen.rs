//! The one handle through which everything is written.
//!
//! What was asked for goes to `data`, and what is said about it to `talk`, so
//! that a pipe carries data alone. A reader who stops reading stops nothing: a
//! command does what it was asked to do, whether or not anybody listens. Text
//! from the ledger could hold characters that move a terminal's cursor or turn
//! the direction of writing, so every line passes `plain`.

use std::io::{self, IsTerminal as _, Write, stdin};

use plenary_core::Object;
use serde::Serialize;

use crate::{
    exit::Exit,
    problem::Problem,
    text::{plain, plain_json},
};

pub mod findings;
pub mod record;

/// What a command writes to.
pub struct Screen<'a> {
    data: &'a mut dyn Write,
    talk: &'a mut dyn Write,
    form: Form,
    /// Whether somebody is there who can be asked.
    is_attended: bool,
}

/// How a command writes.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Form {
    /// Data as one JSON document, for programs; no talk but an error, which is one as well.
    pub is_json: bool,
    /// No talk but errors.
    pub is_quiet: bool,
}

impl<'a> Screen<'a> {
    /// A screen of two streams.
    pub fn new(data: &'a mut dyn Write, talk: &'a mut dyn Write, form: Form) -> Self {
        Self { data, talk, form, is_attended: false }
    }

    /// The same, with somebody at the keyboard or without.
    #[must_use]
    pub const fn attended(self, is_attended: bool) -> Self {
        Self { is_attended, ..self }
    }

    /// Whether data is written as JSON.
    pub const fn is_json(&self) -> bool {
        self.form.is_json
    }

    /// Writes lines of data for people; nothing where JSON is asked for.
    pub fn show(&mut self, text: &str) -> Result<(), Problem> {
        if self.form.is_json { Ok(()) } else { heard(write_lines(self.data, text)) }
    }

    /// Writes data as JSON, if that is asked for; a command does it once.
    pub fn json<T: Serialize>(&mut self, value: &T) -> Result<(), Problem> {
        if self.form.is_json { self.document(value) } else { Ok(()) }
    }

    /// Writes data that is JSON for people, too.
    pub fn document<T: Serialize>(&mut self, value: &T) -> Result<(), Problem> {
        let text = serde_json::to_string_pretty(value).map_err(|error| Problem::Output(error.into()))?;
        heard(writeln!(self.data, "{}", plain_json(&text)))
    }

    /// Writes one line of data that go on: as text, or as JSON. Whether anybody still reads.
    pub fn follow<T: Serialize>(&mut self, text: &str, value: &T) -> Result<bool, Problem> {
        if self.form.is_json {
            return self.line(value);
        }
        let written = write_lines(self.data, text);
        self.pass_on(written)
    }

    /// Writes one line of data that is JSON for people, too. Whether anybody still reads.
    pub fn line<T: Serialize>(&mut self, value: &T) -> Result<bool, Problem> {
        let text = serde_json::to_string(value).map_err(|error| Problem::Output(error.into()))?;
        let written = writeln!(self.data, "{}", plain_json(&text));
        self.pass_on(written)
    }

    fn pass_on(&mut self, written: io::Result<()>) -> Result<bool, Problem> {
        let is_read = written.is_ok();
        heard(written.and_then(|()| self.data.flush()))?;
        Ok(is_read)
    }

    /// Writes a text file that was asked for: as it is or, as JSON, under `name`.
    pub fn file(&mut self, name: &str, text: &str) -> Result<(), Problem> {
        if self.form.is_json {
            return self.json(&Object::from_iter([(name.to_owned(), text.into())]));
        }
        heard(self.data.write_all(text.as_bytes()))
    }

    /// Says something about the command itself.
    pub fn say(&mut self, text: &str) {
        if !self.form.is_quiet && !self.form.is_json {
            // What is done does not depend on whether anybody listens.
            drop(write_lines(self.talk, text));
        }
    }

    /// Says what the person can do next: one command.
    pub fn next(&mut self, command: &str) {
        self.say(&format!("next: {command}"));
    }

    /// Ends a command that did what was asked, with what can be typed next.
    pub fn done(&mut self, command: &str) -> Result<Exit, Problem> {
        self.next(command);
        Ok(Exit::Done)
    }

    /// Asks the person at the keyboard before something that cannot be undone, and goes on after a yes.
    ///
    /// `else_said` is what an answer of no comes to, such as `nothing was signed`;
    /// where nobody can be asked, `--yes` says it beforehand.
    pub fn confirm(&mut self, question: &str, may_ask: bool, else_said: &'static str) -> Result<(), Problem> {
        if !may_ask || !stdin().is_terminal() {
            return Err(Problem::usage("nobody can be asked", format!("give --yes to answer: {question}")));
        }
        // Also said where nothing else is.
        let asked = write!(self.talk, "{} [y/N] ", plain(question)).and_then(|()| self.talk.flush());
        asked.map_err(Problem::Output)?;
        let mut answer = String::new();
        let read = stdin().read_line(&mut answer);
        if read.is_ok() && matches!(answer.trim(), "y" | "yes") { Ok(()) } else { Err(Problem::Declined(else_said)) }
    }

    /// Warns of what may not be meant, and asks a person at the keyboard whether to sign it all the same.
    ///
    /// A script is told and goes on: what it does was decided when it was written.
    pub fn ask_back(&mut self, doubts: &[String]) -> Result<(), Problem> {
        self.warn(doubts);
        if doubts.is_empty() || !self.is_attended || self.form != Form::default() {
            return Ok(());
        }
        self.confirm("sign it so?", true, "nothing was signed")
    }

    /// Says what may not be meant.
    pub fn warn(&mut self, doubts: &[String]) {
        doubts.iter().for_each(|doubt| self.say(&format!("warn       {doubt}")));
    }

    /// Says why a command failed, if that was not told already.
    pub fn fail(&mut self, problem: &Problem) {
        let written = if let Problem::Told(_) = problem {
            Ok(())
        } else if self.form.is_json {
            let text = serde_json::to_string_pretty(&problem.to_json()).unwrap_or_default();
            writeln!(self.talk, "{}", plain_json(&text))
        } else {
            write_lines(self.talk, &problem.message())
        };
        // Where the problem cannot be told either, its exit code still says it.
        drop(written);
    }
}

/// The result of writing data: a reader who has seen enough is no failure.
fn heard(written: io::Result<()>) -> Result<(), Problem> {
    match written {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(Problem::Output(error)),
        Ok(()) | Err(_) => Ok(()),
    }
}

fn write_lines(stream: &mut dyn Write, text: &str) -> io::Result<()> {
    for line in text.lines() {
        writeln!(stream, "{}", plain(line))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn data_and_talk_are_kept_apart() {
        let (mut data, mut talk) = (Vec::new(), Vec::new());
        let mut screen = Screen::new(&mut data, &mut talk, Form { is_json: true, is_quiet: true });
        screen.show("for people").unwrap();
        screen.json(&1).unwrap();
        screen.say("hello");
        assert_eq!((data.as_slice(), talk.as_slice()), (b"1\n".as_slice(), b"".as_slice()));
    }

    #[test]
    fn a_reader_who_has_seen_enough_is_no_failure() {
        struct Failing(io::ErrorKind);
        impl Write for Failing {
            fn write(&mut self, _: &[u8]) -> io::Result<usize> {
                Err(self.0.into())
            }
            fn flush(&mut self) -> io::Result<()> {
                Err(self.0.into())
            }
        }
        let show = |kind| {
            let (mut data, mut talk) = (Failing(kind), Failing(kind));
            let mut screen = Screen::new(&mut data, &mut talk, Form::default());
            screen.say("nobody listens");
            screen.show("a line").is_ok()
        };
        assert!(show(io::ErrorKind::BrokenPipe));
        assert!(!show(io::ErrorKind::StorageFull), "data that was lost is a failure");
    }
}
