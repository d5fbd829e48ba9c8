//! What should not be in a document, looked for before its digest is recorded.

use std::{collections::BTreeSet, path::Path};

use plenary_hygiene::{
    check::check,
    finding::{Finding, Kind},
};

use crate::{screen::Screen, text::quoted};

/// Says in one line that a file has in it what should not be recorded; that is for its author to judge.
pub fn warn(file: &Path, document: &[u8], screen: &mut Screen<'_>) {
    let findings = examine(document);
    let count = match findings.len() {
        0 => return,
        1 => "1 finding".to_owned(),
        many => format!("{many} findings"),
    };
    let words: Vec<&str> = kinds(&findings).into_iter().map(Kind::as_str).collect();
    let (name, words) = (quoted(file), words.join(", "));
    screen.say(&format!("warn       {count} in {name}: {words}; plenary document check {name} shows where"));
}

/// What was found in a document; one that cannot be examined is a finding as well.
pub fn examine(document: &[u8]) -> Vec<Finding> {
    let unread = |shown: String| vec![Finding { place: "the document".to_owned(), kind: Kind::Unread, shown }];
    check(document).unwrap_or_else(|error| unread(error.to_string()))
}

/// The kinds of what was found, each once.
pub fn kinds(findings: &[Finding]) -> BTreeSet<Kind> {
    findings.iter().map(|finding| finding.kind).collect()
}
