//! Why the office cannot do its work.

use std::{io, path::PathBuf};

use plenary_input::error::InputError;
use plenary_rpc::{fault::Fault, view::ViewError};
use plenary_vault::error::VaultError;
use thiserror::Error;

/// Why the office cannot do its work; none of these holds a name or an address.
#[derive(Debug, Error)]
pub enum OfficeError {
    /// The ledger cannot be read.
    #[error("{}", .0.data.message)]
    Ledger(Fault),
    /// The vault cannot be used.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// A file cannot be read or written.
    #[error("{} cannot be used: {error}\n  do: check the disk and the permissions; move a damaged file away", path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// What was asked for cannot be done, and who asks can mend that.
    #[error(transparent)]
    Refused(#[from] InputError),
}

impl OfficeError {
    pub(crate) fn refused(what: impl Into<String>, remedy: impl Into<String>) -> Self {
        InputError::new(what, remedy).into()
    }

    /// What the person is told who has asked; what is for the operator goes into the log.
    pub fn told(self) -> InputError {
        if let Self::Refused(error) = self {
            return error;
        }
        tracing::error!(error = %self, "the office cannot do its work");
        InputError::new("the node cannot use its files", "tell its operator, whose log says more")
    }
}

impl From<Fault> for OfficeError {
    fn from(fault: Fault) -> Self {
        Self::Ledger(fault)
    }
}

impl From<ViewError> for OfficeError {
    fn from(error: ViewError) -> Self {
        Self::Ledger(error.into())
    }
}
