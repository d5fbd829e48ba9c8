//! The findings of one document as they are gathered, and the bounds of the check.

use std::io::{self, Read};

use thiserror::Error;

use crate::{
    finding::{Finding, Kind},
    pattern,
};

/// The largest document, in bytes.
pub const BYTES_MAX: usize = 64 << 20;

/// The most bytes that a document may inflate to.
pub const INFLATED_MAX: u64 = 256 << 20;

/// The most findings of one document.
pub const FINDINGS_MAX: usize = 1_000;

/// Why a document cannot be checked.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum CheckError {
    /// The document is too large.
    #[error("the document has more than {BYTES_MAX} bytes")]
    TooLong,
    /// The document inflates to too much.
    #[error("the document inflates to more than {INFLATED_MAX} bytes, or has too many parts")]
    Inflated,
    /// The document is not of the form that it begins with.
    #[error("the document is damaged: {0}")]
    Damaged(&'static str),
}

/// Findings as they are gathered, and how much may still be inflated.
pub(crate) struct Report {
    findings: Vec<Finding>,
    budget: u64,
    /// The text that was met, where that is asked for in place of findings.
    pub(crate) gathered: Option<String>,
}

impl Report {
    /// No findings yet, for a document that may inflate to `budget` bytes.
    pub(crate) const fn new(budget: u64) -> Self {
        Self { findings: Vec::new(), budget, gathered: None }
    }

    /// What was found.
    pub(crate) fn findings(self) -> Vec<Finding> {
        self.findings
    }

    /// Adds something that was found, of which only the beginning is kept.
    pub(crate) fn add(&mut self, place: &str, kind: Kind, found: &str) {
        let length = found.chars().count();
        let begin: String = found.chars().take(2.min(length.saturating_sub(1))).collect();
        self.push(place, kind, format!("{begin}… ({length} characters)"));
    }

    pub(crate) fn unread(&mut self, place: &str, why: &str) {
        self.push(place, Kind::Unread, why.to_owned());
    }

    fn push(&mut self, place: &str, kind: Kind, shown: String) {
        let finding = Finding { place: place.to_owned(), kind, shown };
        if self.findings.len() < FINDINGS_MAX && !(kind == Kind::Unread && self.findings.contains(&finding)) {
            self.findings.push(finding);
        }
    }

    /// Searches one piece of text.
    pub(crate) fn text(&mut self, place: &str, text: &str) {
        if let Some(gathered) = &mut self.gathered {
            return gathered.extend([text, "\n"]);
        }
        for (kind, found) in pattern::search(text) {
            self.add(place, kind, found);
        }
    }

    /// Inflates all that `from` gives, within what the document may still inflate to.
    pub(crate) fn inflate(&mut self, from: impl Read) -> Result<io::Result<Vec<u8>>, CheckError> {
        let mut bytes = Vec::new();
        let read = from.take(self.budget.saturating_add(1)).read_to_end(&mut bytes);
        self.spend(bytes.len())?;
        Ok(read.map(|_| bytes))
    }

    /// Counts bytes that were inflated.
    pub(crate) fn spend(&mut self, bytes: usize) -> Result<(), CheckError> {
        self.budget = self.budget.checked_sub(u64::try_from(bytes).unwrap_or(u64::MAX)).ok_or(CheckError::Inflated)?;
        Ok(())
    }

    /// Searches an earlier version that the file still holds, and keeps what was not found before.
    pub(crate) fn earlier(
        &mut self,
        search: impl FnOnce(&mut Self) -> Result<(), CheckError>,
    ) -> Result<(), CheckError> {
        let mut earlier = Self::new(self.budget);
        search(&mut earlier)?;
        self.budget = earlier.budget;
        for Finding { place, kind, shown } in earlier.findings {
            if self.findings.iter().all(|known| (known.kind, &known.shown) != (kind, &shown)) {
                self.push(&format!("{place} of an earlier version in the file"), kind, shown);
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_document_inflates_within_its_budget() {
        let mut report = Report::new(10);
        assert_eq!(report.inflate(&[0; 10][..]).unwrap().unwrap().len(), 10);
        assert_eq!(report.inflate(&[0; 1][..]).unwrap_err(), CheckError::Inflated);
    }

    #[test]
    fn a_short_secret_is_not_shown_whole() {
        let mut report = Report::new(0);
        for found in ["", "a", "ab", "abc"] {
            report.add("here", Kind::Secret, found);
        }
        let shown: Vec<_> = report.findings.iter().map(|finding| finding.shown.as_str()).collect();
        assert_eq!(shown, ["… (0 characters)", "… (1 characters)", "a… (2 characters)", "ab… (3 characters)"]);
    }
}
