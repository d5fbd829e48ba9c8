//! Why a network on this machine cannot be used.

use std::{io, path::PathBuf};

use thiserror::Error;

use super::exits;
use crate::{exit::Exit, text::quoted};

/// Why a network on this machine cannot be used.
#[derive(Debug, Error)]
pub enum TestnetProblem {
    /// There is no network in the folder.
    #[error("there is no network in {home}\n  do: plenary testnet up --home {home}", home = quoted(home))]
    Absent {
        /// The folder.
        home: PathBuf,
    },
    /// The network has no such node.
    #[error("the network has no node {name:?}\n  do: give one of {known}")]
    NoSuchNode {
        /// The name asked for.
        name: String,
        /// The names that there are.
        known: String,
    },
    /// The folder has something under a name that a network takes for its own, and is no network.
    #[error("{home} holds {name}, and no network\n  do: give another folder with --home, or move this one away", home = quoted(home))]
    NoNetwork {
        /// The folder.
        home: PathBuf,
        /// The name.
        name: &'static str,
    },
    /// The folder belongs to something that is not for trials.
    #[error(
        "{} is a node's home, a backup or a receipt, and no network for trials\n  do: correct --home, or leave it out",
        quoted(home)
    )]
    OfAnother {
        /// The folder.
        home: PathBuf,
    },
    /// Another process plays the history in the folder.
    #[error("a demonstration runs in {home} already\n  do: plenary status, or stop the other one first", home = quoted(home))]
    Playing {
        /// The folder.
        home: PathBuf,
    },
    /// The folder holds a network with another history, or with none.
    #[error("the network in {home} is none that plenary demo goes on with: testnet up has founded it, or another version\n  do: plenary testnet reset --home {home} deletes it, or plenary demo --home FOLDER begins another", home = quoted(home))]
    OtherHistory {
        /// The folder.
        home: PathBuf,
    },
    /// A node ended before it could be asked anything.
    #[error("the node {name} does not run\n  its last words: {said}\n  do: read {log}", log = log.display())]
    Ended {
        /// The node.
        name: String,
        /// The last line of its log.
        said: String,
        /// Its log.
        log: PathBuf,
    },
    /// A node runs, and does not become ready.
    #[error("the node {name} runs, and is still not ready\n  its last words: {said}\n  do: plenary doctor --home {home}", home = quoted(home))]
    Late {
        /// The node.
        name: String,
        /// The last line of its log.
        said: String,
        /// Its home.
        home: PathBuf,
    },
    /// A node does not stop.
    #[error("the node {name} does not stop\n  do: kill -KILL {pid}; it loses nothing that is final")]
    StillRuns {
        /// The node.
        name: String,
        /// Its process.
        pid: u32,
    },
    /// No free port was found.
    #[error("no free port was found from {0} on\n  do: stop what listens there")]
    NoPort(u16),
    /// A port is taken, and others know it by its number.
    #[error(
        "{name} cannot have its port {port} back: another program listens there\n  do: stop that program, or plenary testnet down, then up"
    )]
    PortTaken {
        /// The node.
        name: String,
        /// The port.
        port: u16,
    },
    /// The network cannot be founded as asked.
    #[error("the network cannot be founded: {0}")]
    Founding(String),
    /// A file or process cannot be used.
    #[error("{what} cannot be used: {error}")]
    Io {
        /// The file or program.
        what: String,
        /// What the system says.
        error: io::Error,
    },
}

impl TestnetProblem {
    /// The exit code.
    pub fn exit(&self) -> Exit {
        match self {
            Self::Absent { .. } | Self::OfAnother { .. } | Self::NoSuchNode { .. } => Exit::NotFound,
            Self::NoNetwork { .. } | Self::Playing { .. } | Self::OtherHistory { .. } | Self::PortTaken { .. } => {
                Exit::Conflict
            }
            Self::Ended { .. } | Self::Late { .. } | Self::StillRuns { .. } => Exit::NotReady,
            Self::NoPort(_) | Self::Founding(_) => Exit::Configuration,
            Self::Io { error, .. } => exits::of_io(error),
        }
    }
}
