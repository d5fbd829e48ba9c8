//! What is wrong with something that a person has typed or saved.

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// What is wrong, and what to do about it.
#[derive(Clone, Debug, Deserialize, Eq, Error, PartialEq, Serialize)]
#[error("{what}: {remedy}")]
pub struct InputError {
    /// What is wrong.
    pub what: String,
    /// What to do.
    pub remedy: String,
}

impl InputError {
    /// An error with its remedy.
    pub fn new(what: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { what: what.into(), remedy: remedy.into() }
    }

    /// What is no fault of the person's.
    pub fn defect(what: &str) -> Self {
        Self::new(what, "try again, and report it if it stays so")
    }
}
