//! Why there is no page to show, and what a person can do about it.

use axum::http::StatusCode;
use plenary_core::ArchiveError;
use plenary_input::error::InputError;
use plenary_office::error::OfficeError;
use plenary_rpc::{fault::Fault, reason::Reason, view::ViewError};
use thiserror::Error;

use crate::page::format::capital;

/// Why there is no page.
#[derive(Debug, Error)]
pub(crate) enum PageError {
    /// No page has this address.
    #[error("There is no page at this address.")]
    NoSuchPage,
    /// The query cannot be read.
    #[error("This address asks for something in a form that is not understood.")]
    Address,
    /// This address shows it instead.
    #[error("This is shown elsewhere.")]
    Moved(String),
    /// The ledger has not reached this block.
    #[error("The ledger has no such block yet.")]
    Future,
    /// Too many records would have to be replayed while a page waits.
    #[error("This ledger is too long for its past to be shown as pages.")]
    TooLong,
    /// Replaying the records gives another result than the ledger has.
    #[error("This node's program does not judge those records as they were judged then, so it cannot show that time.")]
    Underivable,
    /// The node refused the call.
    #[error("{}.", capital(&.0.data.message))]
    Fault(Fault),
    /// The page could not be written.
    #[error("The page could not be written.")]
    Template(#[from] askama::Error),
    /// A file to keep could not be put together.
    #[error("The file could not be put together.")]
    Archive(#[from] ArchiveError),
    /// Too many pages are asked for at once.
    #[error("The node is busy with other pages.")]
    Busy,
    /// A form comes from another site, or from a session that has ended.
    #[error("This form was not sent from a page on which you are signed in.")]
    Foreign,
    /// What was sent cannot be done.
    #[error("{}.", capital(&.0.what))]
    Refused(#[from] InputError),
}

impl PageError {
    /// The status of the answer.
    pub(crate) fn status(&self) -> StatusCode {
        match self {
            Self::Moved(_) => StatusCode::SEE_OTHER,
            Self::NoSuchPage | Self::Future => StatusCode::NOT_FOUND,
            Self::TooLong | Self::Underivable => StatusCode::NOT_IMPLEMENTED,
            Self::Address => StatusCode::BAD_REQUEST,
            Self::Template(_) | Self::Archive(_) => StatusCode::INTERNAL_SERVER_ERROR,
            Self::Foreign => StatusCode::FORBIDDEN,
            Self::Refused(_) => StatusCode::UNPROCESSABLE_ENTITY,
            Self::Busy => StatusCode::SERVICE_UNAVAILABLE,
            Self::Fault(fault) => match fault.code {
                -32_001 => StatusCode::NOT_FOUND,
                -32_002 | -32_005 => StatusCode::SERVICE_UNAVAILABLE,
                -32_602 => StatusCode::BAD_REQUEST,
                _ => StatusCode::INTERNAL_SERVER_ERROR,
            },
        }
    }

    /// What to do.
    pub(crate) fn remedy(&self) -> String {
        if let Self::Refused(error) = self {
            return format!("{}.", capital(&error.remedy));
        }
        // No node hands it out, however often it is asked.
        if let Self::Fault(fault) = self
            && fault.data.reason == Reason::DOSSIER_TOO_LARGE.as_str()
        {
            return format!("{}.", capital(&fault.data.remedy));
        }
        match self.status() {
            StatusCode::FORBIDDEN => "Nothing was done. Sign in, and open the form again.",
            StatusCode::NOT_FOUND => "Look for it in the lists above, or check the address for a letter too many.",
            StatusCode::BAD_REQUEST => "Go back and follow a link of the page, rather than an address typed by hand.",
            StatusCode::NOT_IMPLEMENTED => {
                "Look at the records themselves: each shows what the ledger found when it took it."
            }
            StatusCode::SERVICE_UNAVAILABLE => "Reload the page in some seconds, or ask another node.",
            _ => "This is a defect of the node: ask another node, and tell this one's operator.",
        }
        .to_owned()
    }
}

impl From<Fault> for PageError {
    fn from(fault: Fault) -> Self {
        Self::Fault(fault)
    }
}

impl From<ViewError> for PageError {
    fn from(error: ViewError) -> Self {
        Self::Fault(error.into())
    }
}

impl From<OfficeError> for PageError {
    fn from(error: OfficeError) -> Self {
        error.told().into()
    }
}

/// What the node has refused, for the person who can mend it.
pub(crate) fn told(fault: Fault) -> InputError {
    InputError::new(fault.data.message, fault.data.remedy)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_is_told_to_wait_for_a_dossier_that_is_too_large() {
        assert!(PageError::from(ViewError::NotCosigned).remedy().starts_with("Reload the page"));
        assert!(PageError::from(ViewError::TooLarge(1)).remedy().ends_with("plenary verify ledger."));
    }
}
