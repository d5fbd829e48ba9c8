//! What the desk answers.

use plenary_core::VerifiedRecord;

use crate::page::{Form, PageError};

/// An answer.
pub(crate) enum Reply {
    Page(String),
    /// A page, and the address of another origin to which it leads on.
    Elsewhere(String, String),
    /// What is to be saved under a name.
    File(String, Vec<u8>),
    /// A calendar or a feed.
    News(String, Form),
    /// Another page, to which the browser sends the same form.
    Repeat(String),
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
