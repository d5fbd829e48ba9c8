//! Why a member's key cannot be used.

use std::path::PathBuf;

use plenary_node::home::BrokenLink;
use plenary_procedure::{record::RecordType, rules};
use thiserror::Error;

use super::Explanation;
use crate::text::quoted;

/// Why a key cannot be used.
#[derive(Debug, Error)]
pub enum KeyProblem {
    /// The file can be read by others.
    #[error("the key file can be read by others")]
    Readable {
        /// The file.
        path: PathBuf,
        /// Its permission bits.
        mode: u32,
    },
    /// There is no such file.
    #[error("there is no key file")]
    Missing {
        /// The file.
        path: PathBuf,
    },
    /// The key may well exist, and is out of reach.
    #[error("there is no key file")]
    Away(BrokenLink),
    /// There is no file where a form or a command names somebody's public key.
    #[error("there is no key file")]
    MissingPublic {
        /// The file.
        path: PathBuf,
    },
    /// The file is no key that a member may use.
    #[error("the file holds no OpenSSH Ed25519 key")]
    Form {
        /// The file.
        path: PathBuf,
    },
    /// A private key would get the name of a file that people pass on.
    #[error("a name that ends in .pub is for the public half, which others get")]
    NamedAsPublic {
        /// The file.
        path: PathBuf,
    },
    /// A key file is there already.
    #[error("there is a key file already")]
    Exists {
        /// The file.
        path: PathBuf,
    },
    /// The key needs a passphrase, and nobody may be asked.
    #[error("the key is protected by a passphrase")]
    Passphrase {
        /// The file.
        path: PathBuf,
    },
    /// `ssh-keygen` did not do what it was asked to do.
    #[error("ssh-keygen did not {task}")]
    SshKeygen {
        /// What it was asked to do.
        task: &'static str,
        /// What it said.
        said: String,
    },
    /// No random numbers could be had.
    #[error("the system gives no random numbers")]
    NoRandom,
    /// Nobody is known to hold the key.
    #[error("the ledger knows nobody in {group} who signs with this key")]
    UnknownHolder {
        /// The group.
        group: String,
        /// The key's fingerprint.
        fingerprint: String,
    },
    /// The holder of the key has no role that signs records of the type, or none that signs first.
    #[error("who holds this key cannot begin a record {record_type}")]
    NoRole {
        /// The type.
        record_type: RecordType,
        /// The roles that sign it, in words.
        signers: String,
    },
}

impl KeyProblem {
    pub(super) fn explanation(&self) -> Explanation {
        match self {
            Self::Readable { path, mode } => {
                let path = quoted(path);
                Explanation::new(format!("{path} has mode {mode:04o}"), format!("chmod 600 {path}"))
            }
            Self::Missing { path } => {
                Explanation::new(path.display().to_string(), "plenary key new, or give the key with --key FILE")
            }
            Self::Away(broken) => Explanation::new(broken.to_string(), BrokenLink::REMEDY),
            Self::MissingPublic { path } => Explanation::new(
                path.display().to_string(),
                "correct the path, or put the .pub file there that the key's holder has got from plenary key new",
            ),
            Self::Form { path } => Explanation::new(
                path.display().to_string(),
                "use an ssh-ed25519 or sk-ssh-ed25519 key; plenary key new makes one, and PuTTYgen exports a .ppk as one",
            ),
            Self::NamedAsPublic { path } => Explanation::new(
                format!("nothing was written to {}", path.display()),
                format!("give --file {}; the public half is written beside it", quoted(path.with_extension(""))),
            ),
            Self::Exists { path } => {
                Explanation::new(path.display().to_string(), "use it, or give another path with --file")
            }
            Self::Passphrase { path } => {
                let path = quoted(path);
                Explanation::new(
                    format!("{path} cannot be used without asking, and --no-input forbids to ask"),
                    format!("ssh-add {path}, then give --key {path}.pub"),
                )
            }
            Self::SshKeygen { said, .. } => Explanation::new(
                said.trim_end(),
                "check the passphrase, the agent and the key; ssh-keygen comes with OpenSSH",
            ),
            Self::UnknownHolder { fingerprint, .. } => Explanation::new(
                fingerprint,
                "ask the secretariat to enrol the key that plenary key show prints, or say who you are with --as ROLE --who ID",
            ),
            Self::NoRole { signers, .. } => Explanation {
                rule: Some(rules::L04.cite()),
                ..Explanation::new(
                    format!("it is signed by {signers}"),
                    "let one of them sign, of several the one named first, or say in which role the key signs with --as ROLE --who ID",
                )
            },
            Self::NoRandom => Explanation::remedy("try again; if it stays so, the machine is not sound"),
        }
    }
}
