//! The folder of a network on this machine: which one may become that, and what in it is the network's to delete.
//!
//! People name the wrong folder, and a validator's keys are in no backup.

use std::{
    fs::{self, File},
    io,
    path::Path,
};

use plenary_node::config::FILE_NAME;

use crate::problem::{Problem, TestnetProblem};

/// The file that marks a network whose founding is not finished.
const FOUNDING: &str = "founding";

/// The file that marks a network whose operators were to put the newest edition in force, and are not known to have.
pub const ACTIVATING: &str = "activating";

/// What a network and the demonstration make. The last two tell a network, so they are deleted last.
const OWN: [&str; 7] = [ACTIVATING, "documents", "history", "today", "people", "nodes", "genesis"];

/// Whether this is a node's home, a backup or a receipt, all of which have a genesis line as a network has.
pub fn is_another_s(home: &Path) -> bool {
    !home.join("nodes").is_dir() && ["genesis", FILE_NAME].iter().any(|name| home.join(name).exists())
}

/// Marks the folder, and removes what an interrupted founding has left there.
pub fn begin(home: &Path) -> Result<(), Problem> {
    if is_another_s(home) {
        return Err(TestnetProblem::OfAnother { home: home.to_path_buf() }.into());
    }
    let mark = home.join(FOUNDING);
    if mark.exists() {
        [ACTIVATING, "history", "today", "nodes"].into_iter().try_for_each(|name| remove(&home.join(name)))?;
    } else if let Some(name) = OWN.into_iter().find(|name| home.join(name).exists()) {
        return Err(TestnetProblem::NoNetwork { home: home.to_path_buf(), name }.into());
    }
    fs::create_dir_all(home).map_err(io_of(home))?;
    File::create(&mark).map(drop).map_err(io_of(&mark))
}

/// Takes the mark away.
pub fn finish(home: &Path) -> Result<(), Problem> {
    fs::remove_file(home.join(FOUNDING)).map_err(io_of(home))
}

/// Deletes what the network has made, and the folder if that was all; whether it was.
pub fn clear(home: &Path) -> Result<bool, Problem> {
    [FOUNDING, "lock"].into_iter().chain(OWN).try_for_each(|name| remove(&home.join(name)))?;
    match fs::remove_dir(home) {
        Err(error) if error.kind() == io::ErrorKind::DirectoryNotEmpty => Ok(false),
        removed => removed.map(|()| true).map_err(io_of(home)),
    }
}

/// Deletes a file or a folder, if it is there.
pub fn remove(path: &Path) -> Result<(), Problem> {
    match if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) } {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed.map_err(io_of(path)),
    }
}

/// The problem that a file of the network cannot be used.
pub fn io_of(what: &Path) -> impl FnOnce(io::Error) -> Problem {
    let what = what.display().to_string();
    move |error| TestnetProblem::Io { what, error }.into()
}
