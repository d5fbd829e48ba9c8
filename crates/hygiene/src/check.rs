//! The check of one document: its format, its text, and what was found where.

use crate::{
    finding::Finding,
    ooxml, pdf,
    report::{BYTES_MAX, CheckError, INFLATED_MAX, Report},
    text,
};

/// What is to be looked at in a document: Office files (docx and its kind), PDF, and text.
pub fn check(document: &[u8]) -> Result<Vec<Finding>, CheckError> {
    check_within(document, INFLATED_MAX)
}

/// The same, for a document that may inflate to `budget` bytes.
pub fn check_within(document: &[u8], budget: u64) -> Result<Vec<Finding>, CheckError> {
    read(document, Report::new(budget)).map(Report::findings)
}

/// The text of a document as far as it can be read, without that of earlier versions in the file.
pub fn text_of(document: &[u8]) -> Result<String, CheckError> {
    let mut report = Report::new(INFLATED_MAX);
    report.gathered = Some(String::new());
    Ok(read(document, report)?.gathered.unwrap_or_default())
}

fn read(document: &[u8], mut report: Report) -> Result<Report, CheckError> {
    if BYTES_MAX < document.len() {
        return Err(CheckError::TooLong);
    }
    let head = document.get(..1_024.min(document.len())).unwrap_or_default();
    if document.starts_with(b"PK\x03\x04") {
        ooxml::check(document, &mut report)?;
    } else if head.windows(5).any(|window| window == b"%PDF-") {
        pdf::check(document, &mut report)?;
    } else {
        check_text(document, &mut report);
    }
    Ok(report)
}

/// What is to be looked at in a title, a name or a note, which stands at `place`.
pub fn check_words(place: &str, text: &str) -> Vec<Finding> {
    let mut report = Report::new(0);
    text.lines().for_each(|line| report.text(place, line));
    report.findings()
}

fn check_text(document: &[u8], report: &mut Report) {
    let Some(text) = text::decode(document) else {
        return report.unread("the document", "a format that is not read here: neither Office, PDF nor plain text");
    };
    for (number, line) in (1_u64..).zip(text.lines()) {
        report.text(&format!("line {number}"), line);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{finding::Kind, report::FINDINGS_MAX};

    #[test]
    fn a_text_is_searched_line_by_line() {
        let found = check("Title\nwrite to anna.muster@example.org\n".as_bytes()).unwrap();
        let shown = "an… (23 characters)".to_owned();
        assert_eq!(found, [Finding { place: "line 2".to_owned(), kind: Kind::Email, shown }]);
        assert_eq!(check(b"Distributed ledger technology: terms, 2017-10-17, D1.1\n").unwrap(), []);
        assert_eq!(check(b"").unwrap(), []);
        assert_eq!(check(b"PKI for ledgers").unwrap(), []);
        let wide: Vec<u8> = "\u{feff}Tél. 022 555 01 99".encode_utf16().flat_map(u16::to_le_bytes).collect();
        for saved in [&wide[..], b"T\xc9L. 022 555 01 99", "Te\u{301}l. 022 555 01 99".as_bytes()] {
            assert_eq!(check(saved).unwrap()[0].kind, Kind::Phone, "{saved:?}");
        }
    }

    #[test]
    fn what_is_not_read_is_said() {
        let kinds = |bytes: &[u8]| check(bytes).unwrap().iter().map(|finding| finding.kind).collect::<Vec<_>>();
        assert_eq!(kinds(b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"), [Kind::Unread]);
        assert_eq!(kinds(b"text\0with a zero"), [Kind::Unread]);
    }

    #[test]
    fn bounds_hold() {
        assert_eq!(check(&vec![b' '; BYTES_MAX + 1]), Err(CheckError::TooLong));
        assert_eq!(check("a@example.org\n".repeat(FINDINGS_MAX + 1).as_bytes()).unwrap().len(), FINDINGS_MAX);
    }
}
