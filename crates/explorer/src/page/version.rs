//! A version of a text: its files, and the contributions that went into it.

use plenary_core::Digest;
use plenary_procedure::{
    deliverable::BaselinePublish,
    document::{edition::Edition, redaction::DocumentRedact},
    record::RecordType,
    values::{Document, document},
};
use plenary_rpc::{
    answer::Record,
    json::{Hash, Time},
};
use serde_json::Value;

use crate::{
    limits,
    page::{File, Link, PageError, PageRequest, link},
};

/// How many numbers of contributions stand in a line.
const TAKEN_IN_A_LINE: usize = 8;

/// A version.
pub(crate) struct Version {
    /// What it is called, such as `Version 1`.
    pub(crate) title: String,
    /// When it was recorded.
    pub(crate) time: Time,
    /// The record that brought it.
    pub(crate) record: Hash,
    /// Its files.
    pub(crate) files: Vec<File>,
    /// The contributions that are taken into it.
    pub(crate) taken: Vec<Link>,
    /// The digest over its files, if it is a text with a number.
    pub(crate) manifest: Option<Digest>,
    /// Whether another one stands in for it.
    pub(crate) is_redacted: bool,
}

impl Version {
    /// The version that a record brought.
    pub(crate) fn of(title: String, record: &Record, request: &PageRequest<'_>) -> Result<Self, PageError> {
        Self::with(&document::named(&record.body), title, record, request)
    }

    /// The same with some of the record's files.
    fn with(files: &[Document], title: String, record: &Record, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let body = serde_json::from_value::<BaselinePublish>(Value::Object(record.body.clone()));
        let link = |number: String| Link { path: request.paths.to("contributions", &number), label: number };
        let taken = body.map_or_default(|body| body.taken);
        Ok(Self {
            title,
            time: record.line.time,
            record: record.line.id,
            files: files.iter().map(|it| File::of(it, request)).collect::<Result<_, _>>()?,
            taken: taken.iter().map(|number| link(number.to_string())).collect(),
            manifest: None,
            is_redacted: false,
        })
    }

    /// The texts of the contribution, document or deliverable with this number, the newest first; what stands in for a
    /// redacted one comes just before it. `records` may bring texts of other numbers, as a merger does.
    pub(crate) fn all(number: &str, records: &[Record], request: &PageRequest<'_>) -> Result<Vec<Self>, PageError> {
        let mut versions = Vec::new();
        for Text { title, record, edition, redaction } in texts(number, records, request)?.into_iter().rev() {
            if let Some((redaction, manifest)) = redaction {
                let stand_in = Self::of(format!("{title}, redacted"), redaction, request)?;
                versions.push(Self { manifest: Some(manifest), ..stand_in });
            }
            // A correction also names the file that shows the difference.
            let is_correction = record.line.record_type == RecordType::EDITORIAL_FIX.as_str();
            let files = if is_correction { edition.documents.clone() } else { document::named(&record.body) };
            let version = Self::with(&files, title, record, request)?;
            versions.push(Self { manifest: Some(edition.manifest()), is_redacted: redaction.is_some(), ..version });
        }
        Ok(versions)
    }

    /// The files of any record, called after who signed it.
    pub(crate) fn by_source(record: &Record, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let signers = record.line.signers.iter().map(|it| link::to_signer(&it.role, &it.who, &request.paths).label);
        Self::of(format!("From {}", signers.collect::<Vec<_>>().join(" and ")), record, request)
    }

    /// The name of its receipt, below the pages of records.
    pub(crate) fn receipt(&self) -> String {
        format!("{}/receipt.tar", self.record)
    }
}

/// The latest versions of a text, as many as its page has room for.
pub(crate) struct Versions {
    pub(crate) items: Vec<Version>,
    /// How many earlier ones there are.
    pub(crate) earlier: usize,
}

impl Versions {
    /// Out of all, the newest first. Two always stay: a publication or a redaction stands before its text.
    pub(crate) fn latest(mut items: Vec<Version>) -> Self {
        let lines =
            |it: &Version| it.taken.len().div_ceil(TAKEN_IN_A_LINE).saturating_add(it.files.len()).saturating_add(1);
        let fitting =
            items.iter().scan(limits::VERSION_LINES, |room, it| room.checked_sub(lines(it)).map(|left| *room = left));
        let shown = fitting.count().max(2);
        let earlier = items.len().saturating_sub(shown);
        items.truncate(shown);
        Self { items, earlier }
    }
}

/// A text as a record has published it.
struct Text<'a> {
    title: String,
    record: &'a Record,
    edition: Edition,
    /// Its last redaction that stands, and the manifest of what that has brought.
    redaction: Option<(&'a Record, Digest)>,
}

/// The texts of a number, the oldest first.
fn texts<'a>(number: &str, records: &'a [Record], request: &PageRequest<'_>) -> Result<Vec<Text<'a>>, PageError> {
    let mut texts: Vec<Text<'a>> = Vec::new();
    for record in records {
        let Some(act) = RecordType::parse(&record.line.record_type) else { continue };
        let edition = Edition::of(act, &record.body, record.line.number.as_deref());
        let Some(edition) = edition.filter(|edition| edition.number == number) else { continue };
        let count = |field| record.body.get(field).map_or_default(Value::to_string);
        let title = match act {
            RecordType::DOCUMENT_REDACT => {
                if request.sequel(&record.line)?.rescinded_by.is_none() {
                    redact(&mut texts, record, edition.manifest());
                }
                continue;
            }
            RecordType::EDITORIAL_FIX => {
                format!("{}, corrected", texts.last().map_or_default(|last| last.title.trim_suffix(", corrected")))
            }
            RecordType::BASELINE_PUBLISH => format!("Version {}", count("version")),
            RecordType::CONTRIBUTION_REVISE | RecordType::DOCUMENT_REVISE => format!("Revision {}", count("revision")),
            RecordType::CONTRIBUTION_ADDENDUM => "Addendum".to_owned(),
            RecordType::CONTRIBUTION_CORRIGENDUM => "Corrigendum".to_owned(),
            _ => "Revision 1".to_owned(),
        };
        texts.push(Text { title, record, edition, redaction: None });
    }
    Ok(texts)
}

/// What stands in for a text may be redacted in turn, and the same text may have been published several times.
fn redact<'a>(texts: &mut [Text<'a>], redaction: &'a Record, after: Digest) {
    let Ok(DocumentRedact { before, .. }) = RecordType::DOCUMENT_REDACT.read(&redaction.body) else { return };
    for text in texts {
        if text.redaction.map_or_else(|| text.edition.manifest(), |(_, manifest)| manifest) == before.0 {
            text.redaction = Some((redaction, after));
        }
    }
}

#[cfg(test)]
mod tests {
    use plenary_core::Moment;

    use super::*;

    #[test]
    fn long_versions_leave_room_for_fewer_but_for_two_at_least() {
        let version = |taken: usize| Version {
            title: String::new(),
            time: Time(Moment::LAST),
            record: Hash(Digest::ZERO),
            files: Vec::new(),
            taken: (0..taken).map(|_| Link { label: String::new(), path: String::new() }).collect(),
            manifest: None,
            is_redacted: false,
        };
        for (taken, shown) in [(0, 10), (64, 8), (400, 2)] {
            let Versions { items, earlier } = Versions::latest((0..10).map(|_| version(taken)).collect());
            assert_eq!((items.len(), earlier), (shown, 10 - shown), "{taken}");
        }
    }
}
