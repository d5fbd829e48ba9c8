//! Redactions: a text, or another file, that must not be kept gives way to one without what must go.

use plenary_core::{entry::Finding, hash::Digest};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, Taken, definition::record_types, package},
    deliverable::{BaselinePublish, publication::EditorialFix},
    document::edition::Edition,
    meeting::decision::Reference,
    record::{
        record_type::RecordType,
        refusal::{Refusal, group::GroupRefusal, meeting::MeetingRefusal, record::RecordRefusal},
    },
    rules,
    state::{
        contribution::{Contribution, Visibility},
        correction::Rescission,
        deliverable::Deliverable,
        document::{Paper, RedactedFile},
    },
    values::{
        self,
        document::{self, Document},
        text::{Label, Number, Text},
    },
};

record_types! {
    /// Redacts a text of a contribution, such a document or a deliverable, or another file of a record.
    DOCUMENT_REDACT "document.redact" Group [[Secretariat PrivacyOfficer]] DocumentRedact => redact { until: Until::Ever, text: Some(PublishedText { number: Some("document"), files: "after" }) };
}

/// Body of `document.redact`: of a text, whose number and record stay, or of another file, whose record stays.
///
/// A text is a contribution's, another document's or a deliverable's. Every other file that a record names,
/// such as a participant list or the reasons of an objection, is named by that record.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DocumentRedact {
    /// The document's number, such as `DLT-I-001` or `D1.1`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(extend("x-usual" = true))]
    pub document: Option<Text<Number>>,
    /// The record that published the text; for a version of a deliverable that is not the current one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub published: Option<Text<Digest>>,
    /// A record that names the file; instead of `document`, for a file that is of no text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub named_by: Option<Reference>,
    /// The manifest of the text that is redacted: any revision, addendum, corrigendum or version; or the file's digest.
    pub before: Text<Digest>,
    /// The whole text, or the file, without what must go.
    pub after: Vec<Document>,
    /// Why.
    pub ground: RedactionGround,
}

/// Why a text is redacted.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RedactionGround {
    /// It holds personal data.
    PersonalData,
    /// It holds a secret, such as the key of a network.
    Secret,
    /// It holds what may not be distributed.
    Copyright,
    /// Another law requires it.
    Law,
}

impl RedactionGround {
    const fn as_str(self) -> &'static str {
        match self {
            Self::PersonalData => "personal data",
            Self::Secret => "secret",
            Self::Copyright => "copyright",
            Self::Law => "law",
        }
    }
}

/// Rule R61; what was withdrawn is redacted as well.
pub(crate) fn redact(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: DocumentRedact = act.body()?;
    let after = Text(package(&body.after)?);
    let (name, fact) = match (&body.document, &body.named_by) {
        (Some(document), None) => ("redactions", redact_text(act, &document.0, &body, after)?.into()),
        (None, Some(reference)) => {
            redact_file(act, reference, &body)?;
            ("record", reference.record.to_string().into())
        }
        (Some(_), Some(_)) | (None, None) => {
            let problem = "stands for a file that is of no text, and `document` for a text: one of them";
            return Err(RecordRefusal::Field { field: "named_by", problem }.into());
        }
    };
    act.find(
        &rules::R61,
        Finding::Met,
        [
            ("before", body.before.to_string().into()),
            ("after", after.to_string().into()),
            ("ground", body.ground.as_str().into()),
            (name, fact),
        ],
    );
    Ok(())
}

/// Puts a text back that a redaction has replaced, unless another one has followed it; a single file is named still.
pub(crate) fn restore(act: &mut Act<'_>, redaction: &Taken) -> Result<(), Stop> {
    let record = redaction.file.record();
    let body: DocumentRedact = RecordType::DOCUMENT_REDACT.read(&record.body)?;
    let Some(number) = &body.document else { return Ok(()) };
    let (before, after) = (body.before, Text(package(&body.after)?));
    let superseded = || Stop::from(GroupRefusal::Superseded(redaction.file.id()));
    if let Some(label) = Label::parse(number.0.as_str()) {
        let subject = act.deliverable_subject(&label)?;
        let mut deliverable = act.require::<Deliverable>(&subject)?;
        if deliverable.redactions.get(&before) == Some(&after) {
            deliverable.redactions.remove(&before);
        } else {
            let standing_in = deliverable.redactions.values_mut().find(|standing_in| **standing_in == after);
            *standing_in.ok_or_else(superseded)? = before;
        }
        act.put(subject, deliverable);
    } else if let contribution = act.contribution_subject(&number.0)?
        && let Some(mut state) = act.load::<Contribution>(&contribution)?
    {
        replace(state.manifests(), after, before, &number.0).map_err(|_| superseded())?;
        act.put(contribution, state);
    } else {
        let paper = act.document_subject(&number.0)?;
        let mut state = act.require::<Paper>(&paper)?;
        replace(state.manifests(), after, before, &number.0).map_err(|_| superseded())?;
        act.put(paper, state);
    }
    act.give_number(number.0.as_str());
    Ok(())
}

/// How often texts of that number were redacted, with this time.
fn redact_text(act: &mut Act<'_>, number: &Number, body: &DocumentRedact, after: Text<Digest>) -> Result<u32, Stop> {
    if after == body.before {
        return Err(MeetingRefusal::NothingRedacted(number.clone()).into());
    }
    let label = Label::parse(number.as_str());
    if label.is_none() && body.published.is_some() {
        return Err(RecordRefusal::Field { field: "published", problem: "is for a version of a deliverable" }.into());
    }
    let contribution = act.contribution_subject(number)?;
    let redactions = if let Some(label) = label {
        redact_version(act, number, &label, body, after)?
    } else if let Some(mut state) = act.load::<Contribution>(&contribution)? {
        check_is_new(act, state.manifests().any(|manifest| *manifest == after))?;
        replace(state.manifests(), body.before, after, number)?;
        state.redactions = state.redactions.saturating_add(1);
        let redactions = state.redactions;
        act.put(contribution, state);
        redactions
    } else {
        let paper = act.document_subject(number)?;
        let mut state = act.require::<Paper>(&paper)?;
        check_is_new(act, state.manifests().any(|manifest| *manifest == after))?;
        replace(state.manifests(), body.before, after, number)?;
        state.redactions = state.redactions.saturating_add(1);
        let redactions = state.redactions;
        act.put(paper, state);
        redactions
    };
    act.give_number(number.as_str());
    Ok(redactions)
}

/// The redaction joins every chain that the record joined which names the file, so that no dossier misses it.
fn redact_file(act: &mut Act<'_>, reference: &Reference, body: &DocumentRedact) -> Result<(), Stop> {
    let wrong = |field, problem| Stop::from(RecordRefusal::Field { field, problem });
    if body.published.is_some() {
        return Err(wrong("published", "is for a version of a deliverable"));
    }
    if body.after.iter().any(|document| document.digest == body.before) {
        return Err(wrong("after", "holds the file that must go"));
    }
    let Taken { record_type, file, outcome } = act.taken(&reference.record.0, &reference.subject.0)?;
    let record = file.record();
    if record.group.as_ref().is_some_and(|group| Some(group) != act.record().group.as_ref()) {
        return Err(wrong("named_by", "is a record of another group"));
    }
    let is_it = |document: &Document| document.digest == body.before;
    if !document::named(&record.body).iter().any(is_it) {
        return Err(MeetingRefusal::NoSuchFile { record: reference.record.0, found: body.before.0 }.into());
    }
    let edition = record_type.and_then(|it| Edition::of(it, &record.body, outcome.number.as_deref()));
    if edition.is_some_and(|edition| edition.documents.iter().any(is_it)) {
        return Err(wrong("named_by", "published that file as a text: state its number in `document`"));
    }
    let subject = act.subject(&format!("redaction/{}", body.before.0.to_hex()))?;
    if let Some(earlier) = act.load::<RedactedFile>(&subject)?
        && !is_rescinded(act, &earlier.by.0)?
    {
        return Err(RecordRefusal::AlreadyRecorded(subject).into());
    }
    for joined in outcome.subjects {
        act.join(joined)?;
    }
    let visibility = record_type.and_then(Visibility::by_type);
    act.put(subject, RedactedFile { by: Text(act.id()), visibility });
    Ok(())
}

fn is_rescinded(act: &mut Act<'_>, redaction: &Digest) -> Result<bool, Stop> {
    match Rescission::subject(act.group_name()?, redaction) {
        Some(subject) => act.is_recorded(&subject),
        None => Ok(false),
    }
}

/// What stands in for a text is none of the others, so that it can be told from them when it is taken back.
fn check_is_new(act: &Act<'_>, is_there: bool) -> Result<(), Refusal> {
    if is_there && act.since(values::Edition::Two) {
        return Err(RecordRefusal::Field { field: "after", problem: "is a text of that number already" }.into());
    }
    Ok(())
}

/// A version keeps the manifest under which it was called and agreed (R101); the redacted text stands in for it.
fn redact_version(
    act: &mut Act<'_>,
    number: &Number,
    label: &Label,
    body: &DocumentRedact,
    after: Text<Digest>,
) -> Result<u32, Stop> {
    let subject = act.deliverable_subject(label)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    let published = match &body.published {
        Some(record) => published(&act.taken(&record.0, &subject)?),
        None => deliverable.manifest(),
    };
    check_is_new(act, deliverable.redactions.values().any(|standing_in| *standing_in == after))?;
    let mut is_known = false;
    for standing_in in deliverable.redactions.values_mut().filter(|standing_in| **standing_in == body.before) {
        *standing_in = after;
        is_known = true;
    }
    let is_first = !deliverable.redactions.contains_key(&body.before);
    if !is_known && is_first && published == Some(body.before.0) {
        deliverable.redactions.insert(body.before, after);
        is_known = true;
    }
    if !is_known {
        return Err(MeetingRefusal::NoSuchText { number: number.clone(), found: body.before.0 }.into());
    }
    if REDACTIONS_MAX < deliverable.redactions.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    deliverable.redacted = deliverable.redacted.saturating_add(1);
    let redactions = deliverable.redacted;
    act.put(subject, deliverable);
    Ok(redactions)
}

/// The manifest of the text that a record published, if it is one that does.
fn published(taken: &Taken) -> Option<Digest> {
    let record = taken.file.record();
    let record_type = taken.record_type?;
    let documents = if record_type == RecordType::BASELINE_PUBLISH {
        record_type.read::<BaselinePublish>(&record.body).ok()?.documents
    } else if record_type == RecordType::EDITORIAL_FIX {
        record_type.read::<EditorialFix>(&record.body).ok()?.documents
    } else {
        return None;
    };
    Some(document::manifest(&documents))
}

/// The most redacted texts of one deliverable.
const REDACTIONS_MAX: usize = 64;

/// The same text may stand in several parts; none of them keeps it.
fn replace<'a>(
    manifests: impl Iterator<Item = &'a mut Text<Digest>>,
    before: Text<Digest>,
    after: Text<Digest>,
    number: &Number,
) -> Result<(), Refusal> {
    let mut is_known = false;
    for manifest in manifests.filter(|manifest| **manifest == before) {
        *manifest = after;
        is_known = true;
    }
    if is_known { Ok(()) } else { Err(MeetingRefusal::NoSuchText { number: number.clone(), found: before.0 }.into()) }
}
