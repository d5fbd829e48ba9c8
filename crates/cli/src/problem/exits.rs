//! The exit codes of errors that come from a node's parts, which know nothing of commands.

use std::io;

use plenary_core::CommitmentError;
use plenary_node::{
    config::ConfigError,
    error::NodeError,
    home::{HomeError, keyfile::KeyFileError},
    operations::backup::BackupError,
};
use plenary_vault::error::VaultError;

use crate::exit::Exit;

/// A node does not start, or stopped.
pub(super) fn of_node(error: &NodeError) -> Exit {
    match error {
        NodeError::Home(error) => of_home(error),
        NodeError::Journal(_) | NodeError::StoreBehind(_) | NodeError::Vault(_) | NodeError::Shelf(_) => Exit::Key,
        NodeError::Diverged(_)
        | NodeError::Unsound(_)
        | NodeError::Store(_)
        | NodeError::Edition(_)
        | NodeError::Differs { .. }
        | NodeError::NoRoom { .. }
        | NodeError::Interrupted
        | NodeError::Ended => Exit::NotReady,
        NodeError::Random(_) => Exit::Unexpected,
        NodeError::Documents(_) => Exit::ContentDiffers,
        NodeError::Listen { error, .. } if error.kind() == io::ErrorKind::AddrInUse => Exit::Conflict,
        NodeError::Config(ConfigError::Missing { .. }) => Exit::NotFound,
        NodeError::NoGenesis { error, .. } | NodeError::Config(ConfigError::Io { error, .. }) => of_io(error),
        NodeError::Config(_)
        | NodeError::Net(_)
        | NodeError::Genesis { .. }
        | NodeError::Policy(_)
        | NodeError::Founding(_)
        | NodeError::NoPast
        | NodeError::UnknownPeer(_)
        | NodeError::Entry(_)
        | NodeError::Nameless(_)
        | NodeError::Mail(_)
        | NodeError::Office(_)
        | NodeError::VaultGone { .. }
        | NodeError::WrongKey { .. }
        | NodeError::WrongName { .. }
        | NodeError::Listen { .. }
        | NodeError::PublicUrl(_) => Exit::Configuration,
    }
}

/// A home cannot be used.
pub(super) fn of_home(error: &HomeError) -> Exit {
    match error {
        HomeError::Locked { .. } | HomeError::Credential { .. } | HomeError::Link { .. } => Exit::Conflict,
        HomeError::Io { error, .. } => of_io(error),
        HomeError::Away(_) => Exit::Key,
        HomeError::Key(error) => of_key(error),
    }
}

/// A node's key file cannot be used.
pub(super) fn of_key(error: &KeyFileError) -> Exit {
    match error {
        KeyFileError::Io { error, .. } => of_io(error),
        KeyFileError::Missing { .. } => Exit::NotFound,
        KeyFileError::Readable { .. } | KeyFileError::Format { .. } | KeyFileError::Passphrase { .. } => Exit::Key,
    }
}

/// The system refuses a file.
pub(super) fn of_io(error: &io::Error) -> Exit {
    if error.kind() == io::ErrorKind::NotFound {
        Exit::NotFound
    } else if error.kind() == io::ErrorKind::AlreadyExists {
        Exit::Conflict
    } else {
        Exit::Key
    }
}

/// A backup cannot be made, checked or restored.
pub(super) fn of_backup(error: &BackupError) -> Exit {
    match error {
        BackupError::Io { error, .. } if error.kind() == io::ErrorKind::NotFound => Exit::NotFound,
        BackupError::Io { .. } => Exit::Key,
        BackupError::Exists { .. } => Exit::Conflict,
        BackupError::Silent { .. } => Exit::Unreachable,
        BackupError::Damaged { .. } | BackupError::Block { .. } | BackupError::Head(_) => Exit::ContentDiffers,
        BackupError::OtherLedger { .. } | BackupError::Refused(_) => Exit::Refused,
        BackupError::Incomplete { .. } | BackupError::Unsigned => Exit::NotFound,
        BackupError::Node(error) => of_node(error),
    }
}

/// The vault does not do what it was asked.
pub(super) fn of_vault(error: &VaultError) -> Exit {
    match error {
        VaultError::Readable { .. } | VaultError::Link { .. } | VaultError::Io { .. } | VaultError::Damaged { .. } => {
            Exit::Key
        }
        VaultError::Randomness(_) => Exit::Unexpected,
        VaultError::OtherPerson { .. } | VaultError::Field(_) => Exit::Usage,
        VaultError::Commitment(CommitmentError::DoesNotOpen { .. }) => Exit::ContentDiffers,
        VaultError::Commitment(_) => Exit::Usage,
        VaultError::NotCommitted { .. } | VaultError::NotHeld { .. } => Exit::NotFound,
        VaultError::Erased { .. } | VaultError::NotRequested { .. } => Exit::Refused,
    }
}
