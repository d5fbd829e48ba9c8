//! The answer about a record that was sent in.
//!
//! Each sender that waits gets one with the record's findings. To build their tree and write it again takes half the
//! time of a verification, and to read past them a twentieth, so they are copied as the ledger has written them.

use std::borrow::Cow;

use plenary_core::{Digest, Heading, RecordEntry, record::line_of};
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, Serializer, ser::Error as _};
use serde_json::value::RawValue;

use super::{RefusalLine, Submission, SubmissionState};
use crate::{
    fault::Fault,
    json::{Hash, Number, Time},
    methods::{
        ledger::record::{SignerLine, entry_at},
        method::to_json,
    },
    reason::Reason,
    view::{self, View},
};

/// A [`Submission`] as a JSON text.
#[derive(Clone)]
pub(crate) struct Answer(String);

/// A [`Submission`] that is final, without the members of its record's outcome.
#[derive(Serialize)]
struct Final<'a> {
    id: Hash,
    state: SubmissionState,
    record: Line<'a>,
}

/// The beginning of a [`crate::answer::RecordLine`].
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
        to_json(&Submission { id: Hash(id), state, record: None, refusal })
            .map(|json| Self(Box::<str>::from(json).into()))
    }

    /// The one about a record that is final, with its entry.
    pub(super) fn of_entry((id, heading): (Digest, &Heading), index: u64, entry: &[u8]) -> Result<Self, Fault> {
        let (id, (before, after)) = (Hash(id), outcome_of(entry).ok_or_else(unreadable)?);
        let record = Line {
            index: Number(index),
            id,
            record_type: &heading.record_type,
            group: heading.group.as_ref().map(|group| group.as_str()),
            at: Time(heading.at),
            signers: heading.signers.iter().map(SignerLine::from).collect(),
        };
        let beginning = to_json(&Final { id, state: SubmissionState::Final, record })?;
        Ok(Self([beginning.get().trim_suffix("}}"), ",", before, after, "}}"].concat()))
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }
}

impl Serialize for Answer {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serde_json::from_str::<&RawValue>(&self.0).map_err(S::Error::custom)?.serialize(serializer)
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

/// The members that an entry's outcome line has in common with a record's line: those before its kind, and those after.
///
/// A finding may have any fact, but nothing after the line's own kind has members.
fn outcome_of(entry: &[u8]) -> Option<(&str, &str)> {
    let line = str::from_utf8(RecordEntry::split(entry)?.outcome).ok()?;
    line.trim_ascii_end().strip_circumfix('{', r#","v":1}"#)?.rsplit_once(r#","kind":"outcome""#)
}

fn unreadable() -> Fault {
    Fault::new(Reason::INTERNAL, "the entry of a record cannot be read")
}

#[cfg(test)]
mod tests {
    use plenary_core::{Finding, FindingLine, Height, Moment, Outcome, Subject};
    use plenary_tests::records::registration;
    use serde_json::{Value, json};

    use super::*;
    use crate::methods::ledger::record::record_line;

    #[test]
    fn an_outcome_that_is_copied_says_what_one_says_that_is_read() {
        let file = registration(Digest::ZERO, "org-1");
        let facts = json!({ "a": "}}", "kind": "outcome", "v": 1 }).as_object().unwrap().clone();
        let finding = FindingLine { rule: "R01".into(), clause: "\u{a7} 1".into(), result: Finding::Noted, facts };
        for (number, findings) in [(None, vec![]), (Some(r#","kind":"outcome""#.to_owned()), vec![finding; 2])] {
            let subjects = vec![Subject::parse("organization/org-1").unwrap()];
            let outcome = Outcome { height: Height::LAST, time: Moment::default(), number, subjects, findings };
            let entry = RecordEntry { file: file.bytes(), outcome: &outcome.to_line().unwrap() }.join().unwrap();
            let copied = Answer::of_entry((file.id(), file.raw().heading()), 7, &entry).unwrap();
            let record = Some(record_line(7, file.raw(), outcome));
            let read = Submission { id: Hash(file.id()), state: SubmissionState::Final, record, refusal: None };
            assert_eq!(copied.as_str().parse::<Value>().unwrap(), json!(read));
            assert_eq!(serde_json::to_string(&copied).unwrap(), copied.as_str());
        }
    }
}
