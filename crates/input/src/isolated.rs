//! Members' files, read in a process of their own.
//!
//! The readers of PDF and XLSX are large, and a node ends at any panic. So it starts its own program once more under
//! another name, and whatever a file does to that one, the node hears only that it could not be read.

use std::{
    collections::BTreeSet,
    env, fs,
    io::{self, Read as _, Write as _},
    os::unix::process::CommandExt as _,
    path::Path,
    process::{Command, ExitCode, Stdio},
    sync::{Mutex, PoisonError, mpsc},
    thread,
    time::Duration,
};

use plenary_hygiene::{
    check::{check, text_of},
    finding::Kind,
};
use serde::de::DeserializeOwned;

use crate::{
    error::InputError,
    list::{self, List},
    sheet::Sheet,
    words,
};

/// The name under which the program reads a file and does nothing else.
const NAME: &str = "plenary-reader";

/// What is called the file where something is wrong with it: its own name may be a person's.
pub const FILE: &str = "the file";

/// How long a file may take.
const PATIENCE: Duration = Duration::from_secs(8);

/// The most words of a document that are searched; a long standard has a fifth of these.
const WORDS_MAX: usize = 30_000;

/// The longest of them, in bytes: Chinese has no spaces, so that a clause is one word.
const WORD_BYTES_MAX: usize = 256;

/// One at a time, so that together they need no more memory than one.
static TURN: Mutex<()> = Mutex::new(());

/// The kinds of what should not be in a document, such as `e-mail`.
pub fn findings(document: &[u8]) -> BTreeSet<String> {
    ask(&["findings"], document).unwrap_or_else(|| [Kind::Unread.as_str().to_owned()].into())
}

/// The table with the heading `needed`.
pub fn sheet(bytes: &[u8], needed: &str) -> Result<Sheet, InputError> {
    ask(&["sheet", needed], bytes).ok_or_else(unread)?
}

/// The lists on the sheets of a file.
pub fn lists(bytes: &[u8]) -> Result<Vec<List>, InputError> {
    ask(&["lists"], bytes).ok_or_else(unread)?
}

/// The words of a document, each once; none if it cannot be read.
pub fn vocabulary(document: &[u8]) -> Option<Vec<String>> {
    ask(&["vocabulary"], document)
}

fn unread() -> InputError {
    InputError::new("the file cannot be read", "save it as CSV UTF-8")
}

fn ask<T: DeserializeOwned>(task: &[&str], bytes: &[u8]) -> Option<T> {
    let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
    // This path is the running program also once an upgrade has replaced its file.
    let mut command = Command::new("/proc/self/exe");
    command.arg0(NAME).args(task).env_clear().stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = command.spawn().ok()?;
    let written = child.stdin.take().map(|mut input| input.write_all(bytes));
    let output = child.wait_with_output().ok()?;
    written?.ok()?;
    serde_json::from_slice(&output.stdout).ok()
}

/// Reads a file from standard input, if the program was started for that.
pub fn serve() -> Option<ExitCode> {
    let mut arguments = env::args_os();
    arguments.next().filter(|name| name == NAME)?;
    // Where memory runs out, the system ends this process and not the node.
    drop(fs::write("/proc/self/oom_score_adj", "1000"));
    let task: Vec<String> = arguments.filter_map(|word| word.into_string().ok()).collect();
    let (done, outcome) = mpsc::channel();
    thread::spawn(move || done.send(answer(&task)));
    Some(if matches!(outcome.recv_timeout(PATIENCE), Ok(Ok(()))) { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn answer(task: &[String]) -> io::Result<()> {
    let mut bytes = Vec::new();
    io::stdin().read_to_end(&mut bytes)?;
    match task.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["sheet", needed] => serde_json::to_writer(io::stdout(), &Sheet::read(Path::new(FILE), &bytes, needed))?,
        ["lists"] => serde_json::to_writer(io::stdout(), &list::read(Path::new(FILE), &bytes))?,
        ["vocabulary"] => {
            let text = text_of(&bytes).map_err(io::Error::other)?;
            let mut found = BTreeSet::new();
            let new = text
                .lines()
                .flat_map(words::of)
                .filter(|word| word.len() <= WORD_BYTES_MAX && found.insert(word.clone()));
            serde_json::to_writer(io::stdout(), &new.take(WORDS_MAX).collect::<Vec<_>>())?;
        }
        _ => {
            let found = check(&bytes).map_err(io::Error::other)?;
            serde_json::to_writer(io::stdout(), &found.iter().map(|it| it.kind.as_str()).collect::<BTreeSet<_>>())?;
        }
    }
    io::stdout().flush()
}
