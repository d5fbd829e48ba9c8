//! Why a node does not start, or stops.

use std::{io, net::SocketAddr, path::PathBuf};

use plenary_core::{BlockId, EntryError, PolicyError};
use plenary_procedure::{execute::ExecuteError, values::MissingEdition};
use thiserror::Error;

use crate::{
    config::ConfigError,
    home::{
        HomeError,
        journal::{JournalFileError, Lead},
    },
};

/// Why a node does not start, or stops.
#[derive(Debug, Error)]
pub enum NodeError {
    /// The configuration cannot be used.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The home cannot be used.
    #[error(transparent)]
    Home(#[from] HomeError),
    /// The journal cannot be used.
    #[error(transparent)]
    Journal(#[from] JournalFileError),
    /// The vault cannot be used.
    #[error(transparent)]
    Vault(#[from] plenary_vault::error::VaultError),
    /// The node has had a vault, and finds none.
    #[error(
        "no vault is found in {folder}, and at its last start this node had one in {last}\n  do: correct vault.folder, or mount its disk and check its permissions; only if the vault is lost for good, delete {note}, and an empty one is begun",
        folder = folder.display(),
        last = last.display(),
        note = note.display()
    )]
    VaultGone {
        /// Where the settings have it.
        folder: PathBuf,
        /// Where it was.
        last: PathBuf,
        /// The file that says so.
        note: PathBuf,
    },
    /// A node that is entrusted with a vault has no name that a record can have.
    #[error(
        "node.toml: the name {0:?} cannot stand in a record, and erasures in the vault are acknowledged under it\n  do: use 1 to 40 lower-case letters, digits and hyphens"
    )]
    Nameless(String),
    /// Mail cannot be sent.
    #[error(
        "{0}\n  do: correct [mail] in node.toml; the file of mail.credentials has the user and the password, a line each, and mode 0600"
    )]
    Mail(String),
    /// The files of invitations, subscriptions and mail cannot be used.
    #[error(transparent)]
    Office(#[from] plenary_office::error::OfficeError),
    /// The folder of documents cannot be used.
    #[error("{0}\n  do: check the folder and its permissions")]
    Shelf(#[from] plenary_shelf::ShelfError),
    /// Documents are not what their digests say.
    #[error("documents are damaged{}\n  do: start the node: it drops them, and copies them from the others", lines(.0))]
    Documents(Vec<PathBuf>),
    /// No random numbers can be had.
    #[error("the system gives no random numbers: {0}")]
    Random(io::Error),
    /// The store cannot be used.
    #[error(transparent)]
    Store(#[from] plenary_store::Error),
    /// The network cannot be used.
    #[error(
        "the network cannot be used: {0}\n  do: check net.listen and net.peers in node.toml, and what else uses the port"
    )]
    Net(#[from] plenary_net::Error),
    /// The genesis line cannot be read.
    #[error("{path} cannot be read: {error}\n  do: put the ledger's genesis file there; every node of the ledger has it", path = path.display())]
    NoGenesis {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// The genesis line is malformed.
    #[error("{path} is malformed: {error}\n  do: put the ledger's genesis file there; every node of the ledger has it", path = path.display())]
    Genesis {
        /// The file.
        path: PathBuf,
        /// What is wrong.
        error: EntryError,
    },
    /// The genesis line's policy is malformed.
    #[error("the genesis file's policy is malformed: {0}\n  do: put the genesis file of another node there")]
    Policy(#[from] PolicyError),
    /// The genesis line and its policy do not fit each other.
    #[error("the genesis file contradicts itself: {0}\n  do: put the genesis file of another node there")]
    Founding(&'static str),
    /// The ledger continues another one, whose log is not here.
    #[error(
        "this ledger continues another one, and the home has no log of it\n  do: plenary network join FOLDER, with the folder that holds invitation and log"
    )]
    NoPast,
    /// A configured peer has no seat.
    #[error(
        "node.toml names the peer {0:?}, which has no seat in the genesis file\n  do: correct the name, or leave it out"
    )]
    UnknownPeer(String),
    /// A configured entry is no node's name.
    #[error(
        "node.toml has the entry {0:?}, which is no node's name\n  do: copy the name that plenary validators show prints"
    )]
    Entry(String),
    /// A key of the home is not the one that the ledger has for its seat.
    #[error(
        "the key {file:?} is not the one that the ledger has for {name}\n  do: put the key there that was published for this seat; if it is lost, plenary validators prepare --new-key makes another, for the next change of the validators"
    )]
    WrongKey {
        /// The key's file.
        file: String,
        /// The validator.
        name: String,
    },
    /// The settings give the node the name of another validator.
    #[error(
        "name is {name:?}, which is another validator's: the keys of this home are those of {seat}\n  do: write name = \"{seat}\" into node.toml"
    )]
    WrongName {
        /// What the settings say.
        name: String,
        /// The validator whose keys the home has.
        seat: String,
    },
    /// The store has lost blocks that the journal tells of.
    #[error(
        "the ledger in the store ends before what this node's journal tells of\n  do: start the node: it fetches the missing blocks from the others, {0}, and then takes part again"
    )]
    StoreBehind(Lead),
    /// An address is taken.
    #[error("{address} cannot be listened on: {error}\n  do: stop what uses the port, or change {setting}")]
    Listen {
        /// The setting that names the address.
        setting: &'static str,
        /// The address.
        address: SocketAddr,
        /// What the system says.
        error: io::Error,
    },
    /// The configured public address is no address.
    #[error(transparent)]
    PublicUrl(#[from] plenary_rpc::server::host::PublicUrlError),
    /// A quorum decided a block that is refused here.
    #[error(
        "block {0} was decided by a quorum and is refused here: this node's software or data differs\n  do: install the version that the other nodes run; if it is the same, plenary node refetch"
    )]
    Diverged(BlockId),
    /// The ledger in the store contradicts itself.
    #[error(
        "the stored ledger is unsound: {0}\n  do: plenary node refetch; the node then gets the ledger from the others again"
    )]
    Unsound(&'static str),
    /// The ledger is judged by rules that this program does not have.
    #[error(transparent)]
    Edition(#[from] MissingEdition),
    /// The ledger of an earlier version comes to something else in this one.
    #[error(
        "an earlier version has stored {path}, and this one cannot take it over: {why}; it stays as it was\n  do: install the earlier version again, which opens it, and ask there what plenary verify home says",
        path = path.display()
    )]
    Differs {
        /// The store.
        path: PathBuf,
        /// What differs.
        why: String,
    },
    /// The ledger of an earlier version cannot be made anew on a disk that is almost full.
    #[error(
        "an earlier version has stored {path}; to take it over, this one needs {needed} MiB more for a while, and {free} MiB are free\n  do: make room, and start again",
        path = path.display()
    )]
    NoRoom {
        /// The store.
        path: PathBuf,
        /// The room that it takes, in MiB.
        needed: u64,
        /// The room that there is, in MiB.
        free: u64,
    },
    /// The ledger of an earlier version was being made anew.
    #[error("the ledger is not made anew yet\n  do: start the node, which goes on with it")]
    Interrupted,
    /// A thread ended that should not have.
    #[error("a part of the node ended by itself\n  do: read in the log why, and start the node again")]
    Ended,
}

impl NodeError {
    /// What an execution that could not be finished means for the node.
    pub(crate) fn from_execute(error: ExecuteError<plenary_store::Error>) -> Self {
        match error {
            ExecuteError::Base(error) => Self::Store(error),
            ExecuteError::Unsound(what) => Self::Unsound(what),
            ExecuteError::Edition(missing) => Self::Edition(missing),
            ExecuteError::Refused(_) => Self::Unsound("its own block is refused"),
        }
    }
}

/// These paths, on a line each.
fn lines(paths: &[PathBuf]) -> String {
    paths.iter().map(|path| format!("\n  {}", path.display())).collect()
}
