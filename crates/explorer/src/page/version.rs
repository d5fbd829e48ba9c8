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

use crate::page::{File, Link, PageError, PageRequest, link, sequel};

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
    /// The digest over its files, if it is the text of a contribution or a deliverable.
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

    /// The texts of the contribution or deliverable with this number, the newest first; what stands in for a redacted
    /// one comes just before it. `records` may bring texts of other numbers, as a merger does.
    pub(crate) fn all(number: &str, records: &[Record], request: &PageRequest<'_>) -> Result<Vec<Self>, PageError> {
        let (mut versions, mut current) = (Vec::<Self>::new(), String::new());
        for record in records {
            let Some(act) = RecordType::parse(&record.line.record_type) else { continue };
            let edition = Edition::of(act, &record.body, record.line.number.as_deref());
            let Some(edition) = edition.filter(|edition| edition.number == number) else { continue };
            let (manifest, count) =
                (Some(edition.manifest()), |field| record.body.get(field).map_or_default(Value::to_string));
            let title = match act {
                RecordType::DOCUMENT_REDACT => {
                    versions = redacted(versions, &edition, record, request)?;
                    continue;
                }
                RecordType::EDITORIAL_FIX => {
                    // Its record also names the file that shows the difference.
                    let corrected = Self::with(&edition.documents, format!("{current}, corrected"), record, request)?;
                    versions.push(Self { manifest, ..corrected });
                    continue;
                }
                RecordType::BASELINE_PUBLISH => format!("Version {}", count("version")),
                RecordType::CONTRIBUTION_REVISE => format!("Revision {}", count("revision")),
                RecordType::CONTRIBUTION_ADDENDUM => "Addendum".to_owned(),
                RecordType::CONTRIBUTION_CORRIGENDUM => "Corrigendum".to_owned(),
                _ => "Revision 1".to_owned(),
            };
            current.clone_from(&title);
            versions.push(Self { manifest, ..Self::of(title, record, request)? });
        }
        versions.reverse();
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

/// The versions, the oldest first, after a redaction that has brought `edition`.
fn redacted(
    versions: Vec<Version>,
    edition: &Edition,
    redaction: &Record,
    request: &PageRequest<'_>,
) -> Result<Vec<Version>, PageError> {
    if sequel::rescission(&redaction.line, request.reader)?.is_some() {
        return Ok(versions);
    }
    let before = RecordType::DOCUMENT_REDACT.read::<DocumentRedact>(&redaction.body).ok().map(|body| body.before.0);
    let mut after = Vec::new();
    for version in versions {
        if version.is_redacted || version.manifest != before {
            after.push(version);
            continue;
        }
        let title = format!("{}, redacted", version.title.trim_suffix(", redacted"));
        let stand_in = Version { manifest: Some(edition.manifest()), ..Version::of(title, redaction, request)? };
        after.extend([Version { is_redacted: true, ..version }, stand_in]);
    }
    Ok(after)
}
