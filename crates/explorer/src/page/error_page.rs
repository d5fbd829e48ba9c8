//! The page that explains an error.

use askama::Template;

use crate::page::{Address, Layout, PageError};

#[derive(Template)]
#[template(path = "failure.html")]
struct Failure {
    layout: Layout,
    message: String,
    remedy: String,
    rule: Option<String>,
}

/// Explains the error and what to do about it.
pub(crate) fn page(address: Option<&Address>, error: &PageError) -> Result<String, PageError> {
    let rule = match error {
        PageError::Fault(fault) => Some(fault.data.rule.clone()),
        PageError::NoSuchPage
        | PageError::Address
        | PageError::Moved(_)
        | PageError::Future
        | PageError::TooLong
        | PageError::Underivable
        | PageError::Template(_)
        | PageError::Archive(_)
        | PageError::Foreign
        | PageError::Refused(_)
        | PageError::Busy => None,
    };
    let layout = Layout::bare(address, "No page");
    Ok(Failure { layout, message: error.to_string(), remedy: error.remedy(), rule }.render()?)
}
