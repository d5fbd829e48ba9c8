//! Why a vault does not do what it is asked.

use std::{io, path::PathBuf};

use plenary_core::{CommitmentError, Name};
use plenary_procedure::state::IdentityField;
use thiserror::Error;

/// Why the vault does not do what it is asked.
#[derive(Debug, Error)]
pub enum VaultError {
    /// Someone else can read a file or enter a folder.
    #[error("others can read {path}, which has mode {mode:04o}\n  do: chmod go= {path}", path = shlex::try_quote(&path.to_string_lossy()).unwrap_or_default())]
    Readable {
        /// The file or folder.
        path: PathBuf,
        /// Its permission bits.
        mode: u32,
    },
    /// A link stands where a file should.
    #[error("{path} is a link; the vault holds its files itself", path = path.display())]
    Link {
        /// The link.
        path: PathBuf,
    },
    /// A file cannot be read or written.
    #[error("{path} cannot be used: {error}\n  do: check the disk, and let who runs this write there; a service needs ReadWritePaths= for what is not in its home", path = path.display())]
    Io {
        /// The file or folder.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// A file is not as it was written, or its key is missing.
    #[error("{path} is damaged, or a key and a record do not belong together\n  do: restore both, or import the person again", path = path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
    },
    /// The system gives no random bytes.
    #[error("the system gives no random bytes: {0}")]
    Randomness(getrandom::Error),
    /// A disclosure is about somebody else.
    #[error("a disclosure is for {found}; this is {expected}")]
    OtherPerson {
        /// The person that it names.
        found: String,
        /// The person that it should name.
        expected: String,
    },
    /// The field is no field of an identity, or stands twice.
    #[error(
        "{0} is no field of an identity, or stands twice\n  do: state each of name, title, email, affiliation once at most"
    )]
    Field(Name),
    /// The ledger holds no commitment to the field.
    #[error("the ledger holds no commitment to the {field} of {who}\n  do: record it with participant.rectify first", field = field.as_str())]
    NotCommitted {
        /// The person.
        who: String,
        /// The field.
        field: IdentityField,
    },
    /// The vault does not hold the field.
    #[error("the vault does not hold the {field} of {who}", field = field.as_str())]
    NotHeld {
        /// The person.
        who: String,
        /// The field.
        field: IdentityField,
    },
    /// A disclosure does not open the commitment on the ledger.
    #[error("{0}\n  do: import the value that the last record of that person commits to")]
    Commitment(CommitmentError),
    /// The field was erased.
    #[error("the {field} of {who} was erased, and does not come back", field = field.as_str())]
    Erased {
        /// The person.
        who: String,
        /// The field.
        field: IdentityField,
    },
    /// Nobody has asked for erasure.
    #[error("the ledger holds no request to erase {who}\n  do: record an erasure.request first")]
    NotRequested {
        /// The person.
        who: String,
    },
}
