//! What later records say of a record: that it is void, taken back or corrected. The record itself never changes.

use plenary_core::{Name, Subject};
use plenary_procedure::{
    correction::voiding::RecordVoid,
    record::RecordType,
    state::{Corrections, Rescission},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::Hash,
    methods::{
        Arguments, Kind, Method,
        ledger::record::{self, RecordLine},
        methods, required, subjects,
    },
    view::View,
};

/// The types that can be voided, each with the kind of subject that it begins.
const VOIDABLE: [(RecordType, &str); 5] = [
    (RecordType::CIRCULAR_PUBLISH, "circular"),
    (RecordType::CONTRIBUTION_SUBMIT, "contribution"),
    (RecordType::DECISION_RECORD, "decision"),
    (RecordType::MEETING_ANNOUNCE, "meeting"),
    (RecordType::MEETING_REGISTER, "registration"),
];

/// What later records say of a record.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Sequel {
    /// The record that voided it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voided_by: Option<Hash>,
    /// The record that took it back, if it is a redaction or the closing of a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rescinded_by: Option<Hash>,
    /// Its corrections; of several for one field, the last one stands.
    pub corrections: Vec<CorrectionLine>,
}

impl Sequel {
    /// The last correction of each field.
    pub fn standing_corrections(&self) -> impl Iterator<Item = &CorrectionLine> {
        let is_last = |it: &&CorrectionLine| self.corrections.iter().rfind(|last| last.field == it.field) == Some(it);
        self.corrections.iter().filter(is_last)
    }
}

/// A correction of one field.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CorrectionLine {
    /// The field: `at`, or a path in the body.
    pub field: String,
    /// What it should read.
    pub value: String,
    /// The record that says so.
    pub record: Hash,
}

/// The method.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// What later records say of a record: whether it is void or was taken back, and its corrections.
        "ledger_getSequel" [required("id", Kind::Entry, "The record's id, or its entry's place in the log.")]
            [NO_SUCH_RECORD, HISTORY_NOT_HERE] => read sequel;
    }
}

fn sequel(view: &dyn View, arguments: &Arguments) -> Result<Sequel, Fault> {
    of(view, &record::record(view, arguments)?.line)
}

/// What later records say of the one on a line; cheap enough to be asked of each in a list.
pub fn of(view: &dyn View, line: &RecordLine) -> Result<Sequel, Fault> {
    let mut corrections = Vec::new();
    // A correction is listed under one subject of the record, which its author chooses.
    for subject in &line.subjects {
        let listed = subjects::state::<Corrections>(view, &format!("{subject}/corrections"))?;
        let own = listed.into_iter().flat_map(|(_, list)| list.lines).filter(|it| it.record.0 == line.id.0);
        corrections.extend(own.map(|it| CorrectionLine {
            field: it.field.to_string(),
            value: it.new,
            record: Hash(it.correction.0),
        }));
    }
    Ok(Sequel { voided_by: voiding(view, line)?, rescinded_by: rescission(view, line)?, corrections })
}

/// Whether records of this type can be voided.
pub fn is_voidable(record_type: &str) -> bool {
    VOIDABLE.iter().any(|(it, _)| it.as_str() == record_type)
}

/// The record that voided this one.
///
/// Only a record that is alone in its subject's chain can be voided, so the voiding is the second there. The state does
/// not tell, since a registration may be made again.
fn voiding(view: &dyn View, line: &RecordLine) -> Result<Option<Hash>, Fault> {
    let Some((_, kind)) = VOIDABLE.iter().find(|(it, _)| it.as_str() == line.record_type) else { return Ok(None) };
    let begun = line.subjects.iter().filter(|subject| subject.rsplit('/').nth(1) == Some(kind));
    for subject in begun.filter_map(|subject| Subject::parse(subject)) {
        let Some(second) = view.chain(&subject, 1, 1)?.into_iter().find(|index| line.index.0 < *index) else {
            continue;
        };
        let Some((file, _)) = record::read_entry(&record::entry_at(view, second)?) else { continue };
        let later = file.record();
        if later.record_type == RecordType::RECORD_VOID.as_str()
            && RecordType::RECORD_VOID.read::<RecordVoid>(&later.body).is_ok_and(|body| body.record.0 == line.id.0)
        {
            return Ok(Some(Hash(file.id())));
        }
    }
    Ok(None)
}

fn rescission(view: &dyn View, line: &RecordLine) -> Result<Option<Hash>, Fault> {
    let subject = line.group.as_deref().and_then(Name::parse).and_then(|group| Rescission::subject(&group, &line.id.0));
    let found = subject.map(|subject| subjects::state::<Rescission>(view, subject.as_str())).transpose()?.flatten();
    Ok(found.map(|(_, rescission)| Hash(rescission.by.0)))
}
