//! What the desk answers.

use plenary_core::VerifiedRecord;

use crate::page::PageError;

/// An answer.
pub(crate) enum Reply {
    Page(String),
    /// A page, and the address of another origin to which it leads on.
    Elsewhere(String, String),
    /// A text to be saved under a name.
    File(&'static str, String),
    /// Another page, perhaps with the header `Set-Cookie`.
    Go {
        path: String,
        cookie: Option<String>,
    },
    /// A record for the ledger, and what follows once it is final or was waited for in vain.
    Submit(VerifiedRecord, Box<dyn FnOnce() -> Result<Self, PageError> + Send>),
}

impl Reply {
    pub(crate) const fn to(path: String) -> Self {
        Self::Go { path, cookie: None }
    }
}
