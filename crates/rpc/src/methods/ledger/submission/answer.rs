//! The answer about a record that was sent in.
//!
//! Each sender that waits gets one with the record's findings. To build their tree and write it again takes half the
//! time of a verification, so they are passed on as the ledger has written them.

use std::borrow::Cow;

use plenary_core::{Digest, Heading, RecordEntry, record::line_of};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::{RefusalLine, Submission, SubmissionState};
use crate::{
    fault::Fault,
    json::{Hash, Number, Time},
    methods::{
        Json,
        ledger::record::{SignerLine, entry_at},
        method::to_json,
    },
    reason::Reason,
    view::{self, View},
};

/// A [`Submission`] that is ready to be sent.
#[derive(Clone, Serialize)]
#[serde(transparent)]
pub(crate) struct Answer(Json);

/// A [`Submission`] that is final.
#[derive(Serialize)]
struct Final<'a> {
    id: Hash,
    state: SubmissionState,
    record: Line<'a>,
}

/// A [`crate::answer::RecordLine`].
#[derive(Serialize)]
struct Line<'a> {
    index: Number,
    id: Hash,
    #[serde(rename = "type")]
    record_type: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    group: Option<&'a str>,
    at: Time,
    signers: Vec<SignerLine>,
    #[serde(flatten)]
    outcome: WrittenOutcome<'a>,
}

/// The members that an outcome line has in common with it.
#[derive(Deserialize, Serialize)]
struct WrittenOutcome<'a> {
    height: Number,
    time: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    number: Option<&'a RawValue>,
    subjects: &'a RawValue,
    findings: &'a RawValue,
}

impl Answer {
    /// The one about the record `id`; only for one that is final is anything read.
    pub(super) fn about(view: &dyn View, id: Digest, state: view::Submission) -> Result<Self, Fault> {
        let (state, refusal) = match state {
            view::Submission::Final { index } => {
                let entry = entry_at(view, index)?;
                let heading = Heading::of_line(line_of(&entry)).map_err(|_| unreadable())?;
                return Self::of_entry((id, &heading), index, &entry);
            }
            view::Submission::Unknown => (SubmissionState::Unknown, None),
            view::Submission::Pending => (SubmissionState::Pending, None),
            view::Submission::Refused(refusal) => {
                let Fault { code, data } = refusal.into();
                (SubmissionState::Refused, Some(RefusalLine { code, data: *data }))
            }
        };
        to_json(&Submission { id: Hash(id), state, record: None, refusal }).map(Self)
    }

    /// The one about a record that is final, with its entry.
    pub(super) fn of_entry((id, heading): (Digest, &Heading), index: u64, entry: &[u8]) -> Result<Self, Fault> {
        let (id, outcome) = (Hash(id), outcome_of(entry).ok_or_else(unreadable)?);
        let record = Line {
            index: Number(index),
            id,
            record_type: &heading.record_type,
            group: heading.group.as_ref().map(|group| group.as_str()),
            at: Time(heading.at),
            signers: heading.signers.iter().map(SignerLine::from).collect(),
            outcome,
        };
        to_json(&Final { id, state: SubmissionState::Final, record }).map(Self)
    }

    /// Its length.
    pub(crate) fn bytes(&self) -> usize {
        self.0.get().len()
    }
}

impl JsonSchema for Answer {
    fn schema_name() -> Cow<'static, str> {
        Submission::schema_name()
    }

    fn schema_id() -> Cow<'static, str> {
        Submission::schema_id()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Submission::json_schema(generator)
    }
}

fn outcome_of(entry: &[u8]) -> Option<WrittenOutcome<'_>> {
    serde_json::from_str(str::from_utf8(RecordEntry::split(entry)?.outcome).ok()?).ok()
}

fn unreadable() -> Fault {
    Fault::new(Reason::INTERNAL, "the entry of a record cannot be read")
}
