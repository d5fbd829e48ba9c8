//! Joining: a person signs their own enrolment, and the ledger takes it once the secretariat has admitted that very record.

use plenary_core::{Digest, Finding, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, check_list, definition::record_types},
    people::participant::{self, ParticipantEnroll},
    record::RecordRefusal,
    rules,
    state::Admission,
    values::{Edition, Text},
};

record_types! {
    /// Admits people who have signed a joining record.
    PARTICIPANT_ADMIT "participant.admit" Group [[Secretariat]] ParticipantAdmit => admit { since: Edition::Two };
    /// Joins the group, once the secretariat has admitted this record.
    PARTICIPANT_JOIN "participant.join" Group [[NewKey]] ParticipantEnroll => join { since: Edition::Two };
}

/// Body of `participant.admit`: with a record's id the secretariat attests all that stands in it.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParticipantAdmit {
    /// The ids of up to a hundred records `participant.join`.
    pub joinings: Vec<Text<Digest>>,
}

impl ParticipantAdmit {
    /// The most people whom one record admits.
    pub const MAX: usize = 100;
}

fn subject(act: &Act<'_>, joining: &Digest) -> Result<Subject, Stop> {
    act.subject(&Admission::path(joining))
}

/// Rule L23.
fn admit(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ParticipantAdmit = act.body()?;
    check_list("joinings", body.joinings.iter(), ParticipantAdmit::MAX)?;
    for joining in &body.joinings {
        let subject = subject(act, &joining.0)?;
        if act.is_recorded(&subject)? {
            return Err(RecordRefusal::AlreadyRecorded(subject).into());
        }
        act.put(subject, Admission { by: Text(act.id()) });
    }
    act.find(&rules::L23, Finding::Noted, [("admitted", body.joinings.len().into())]);
    Ok(())
}

/// Rule L23.
fn join(act: &mut Act<'_>) -> Result<(), Stop> {
    let subject = subject(act, &act.id())?;
    let admission = act.load::<Admission>(&subject)?.ok_or(RecordRefusal::NotAdmitted)?;
    act.join(subject)?;
    act.find(&rules::L23, Finding::Met, [("admitted_by", admission.by.to_string().into())]);
    participant::enroll(act)
}
