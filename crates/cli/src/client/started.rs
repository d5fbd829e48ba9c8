//! The network that was last started on this machine, which commands mean where nothing else is said.
//!
//! Its ports need not be the usual ones: another network may have those.

use std::{
    fs,
    path::{Path, PathBuf},
};

use plenary_core::Genesis;

use crate::{client::machine::Machine, files, problem::Problem};

const NOTE: &str = "started";

/// Takes note that the network in `home` was started.
pub fn note(home: &Path, machine: &Machine) -> Result<(), Problem> {
    let state = machine.state()?;
    files::make_folder(&state)?;
    files::replace(&state.join(NOTE), home.as_os_str().as_encoded_bytes())
}

/// The folder of that network, unless it is gone.
pub fn network(machine: &Machine) -> Option<PathBuf> {
    let home = PathBuf::from(fs::read_to_string(machine.state().ok()?.join(NOTE)).ok()?);
    home.join("genesis").exists().then_some(home)
}

/// The home of the node that speaks for the network in `home`: the first one that runs, or else the first.
pub fn node_of(home: &Path) -> Option<PathBuf> {
    let genesis = Genesis::from_line(&fs::read(home.join("genesis")).ok()?).ok()?;
    let folder = fs::canonicalize(home.join("nodes")).ok()?;
    let nodes = genesis.validators.iter().map(|validator| folder.join(validator.name.as_str()));
    nodes.min_by_key(|node| process(node).is_none())
}

/// The process that runs the node in `home`, and not something else that got its number.
pub fn process(home: &Path) -> Option<u32> {
    let pid = fs::read_to_string(home.join("pid")).ok()?.trim().parse().ok()?;
    let line = fs::read(format!("/proc/{pid}/cmdline")).ok()?;
    line.split(|byte| *byte == 0).any(|argument| argument == home.as_os_str().as_encoded_bytes()).then_some(pid)
}
