//! Voiding: a record that was made in error is marked void, while nothing depends on it.

use plenary_core::{Digest, Finding, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Signatory, Stop, Taken, definition::record_types},
    meeting::{self, first_meeting, minutes},
    people::participant,
    record::{Capacity, GroupRefusal, RecordRefusal, RecordType},
    rules,
    state::{
        Contribution, ContributionRegister, MeetingList, Registration, RegistrationRegister, SubjectState, Voided,
    },
    values::{Document, Label, Text, worded},
};

record_types! {
    /// Marks a record void on which nothing depends.
    RECORD_VOID "record.void" Group [[Secretariat] [Participant Secretariat] [Organization Secretariat]] RecordVoid => void { until: Until::Ever };
}

/// Body of `record.void`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RecordVoid {
    /// The record: the announcement of a meeting, a registration, a contribution, a decision or a circular.
    pub record: Text<Digest>,
    /// The subject that it began.
    pub subject: Text<Subject>,
    /// Why.
    pub reason: Error,
    /// The document that holds the reasons.
    pub document: Option<Document>,
}

worded! {
    /// What was wrong with a record.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Error {
        /// It was made by mistake.
        Mistake = "mistake",
        /// It repeats another one.
        Duplicate = "duplicate",
        /// It was meant for another group or meeting.
        Misdirected = "misdirected",
        /// It was a trial.
        Trial = "trial",
    }
}

/// Rule R92.
///
/// Nothing depends on a record when it is alone in the chain of the subject
/// that it began, and when that subject is all that it changed, registers
/// and the group's first meeting aside, which are put right here.
pub(crate) fn void(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: RecordVoid = act.body()?;
    let subject = body.subject.0;
    let taken = act.taken(&body.record.0, &subject)?;
    check_author(act, &taken)?;
    let record_type = taken.record_type;
    let was = act.state(&subject)?;
    if matches!(was, Some(SubjectState::Voided(_))) {
        return Err(RecordRefusal::Voided(subject).into());
    }
    let depends = |on: &Subject| Stop::from(GroupRefusal::Depended { record: body.record.0, on: on.clone() });
    if act.chain_length(&subject)? != 1 {
        return Err(depends(&subject));
    }
    let put_right = match (record_type, &was) {
        (Some(RecordType::CIRCULAR_PUBLISH), Some(SubjectState::Circular(_))) => vec![subject.clone()],
        (Some(RecordType::MEETING_ANNOUNCE), Some(SubjectState::Meeting(_))) => {
            take_meeting(act, &taken, &subject, &depends)?
        }
        (Some(RecordType::MEETING_REGISTER), Some(SubjectState::Registration(registration))) => {
            vec![subject.clone(), take_registration(act, &taken, registration)?]
        }
        (Some(RecordType::CONTRIBUTION_SUBMIT), Some(SubjectState::Contribution(contribution))) => {
            vec![subject.clone(), take_contribution(act, contribution, &depends)?]
        }
        (Some(RecordType::DECISION_RECORD), Some(SubjectState::Decision(decision))) => {
            if let Some(meeting) = &decision.meeting {
                minutes::sitting(act, &meeting.0)?;
            }
            // It gave itself a number, and joined the chain of its object, which it left as it was.
            taken.outcome.subjects.clone()
        }
        _ => return Err(GroupRefusal::NotVoidable(taken.file.record().record_type.clone()).into()),
    };
    let is_changed = |other: &&Subject| !put_right.contains(other) && !is_only_named(record_type, other);
    if let Some(other) = taken.outcome.subjects.iter().find(is_changed) {
        return Err(depends(other));
    }
    let Some(was) = was else {
        return Err(RecordRefusal::Unknown(subject).into());
    };
    let facts = [("record", body.record.to_string().into()), ("reason", body.reason.as_str().into())];
    act.find(&rules::R92, Finding::Met, facts);
    let by = Text(act.id());
    act.put(subject, Voided { record: body.record, by, was: Box::new(was) });
    for subject in taken.outcome.subjects {
        act.join(subject)?;
    }
    Ok(())
}

/// Whether a record of this type joins the chain of `subject` because it names it, and leaves it as it is.
fn is_only_named(record_type: Option<RecordType>, subject: &Subject) -> bool {
    let parts: Vec<&str> = subject.as_str().split('/').collect();
    match parts.as_slice() {
        [_, "meeting", _] => {
            matches!(record_type, Some(RecordType::CONTRIBUTION_SUBMIT | RecordType::MEETING_REGISTER))
        }
        [_, "decision" | "deliverable", _] => record_type == Some(RecordType::CONTRIBUTION_SUBMIT),
        _ => false,
    }
}

/// Who signed the record first signs its voiding too; the type asks for the secretariat.
fn check_author(act: &mut Act<'_>, taken: &Taken) -> Result<(), Stop> {
    let author = taken.file.record().signers.first().map(|signer| &signer.who);
    let mut is_author_s = false;
    for Signatory { who, capacity, .. } in act.signatories().to_vec() {
        let is_author = match author {
            Some(author) => participant::is_same(act, &who, author)?,
            None => false,
        };
        if !is_author && capacity != Capacity::Secretariat {
            return Err(RecordRefusal::NotYours { who }.into());
        }
        is_author_s |= is_author;
    }
    if is_author_s { Ok(()) } else { Err(RecordRefusal::NotYours { who: act.actor()?.who }.into()) }
}

/// A registration, a contribution or an agenda would stand in its chain; the lifetime follows as if it were cancelled.
fn take_meeting(
    act: &mut Act<'_>,
    taken: &Taken,
    subject: &Subject,
    depends: &impl Fn(&Subject) -> Stop,
) -> Result<Vec<Subject>, Stop> {
    let label = subject.as_str().rsplit('/').next().and_then(Label::parse).map(Text).ok_or_else(|| depends(subject))?;
    first_meeting::cancelled(act, &label)?;
    meeting::list::remove(act, &label)?;
    // With the list goes the page that the announcement put aside, if it did.
    let list = act.subject(MeetingList::PATH)?;
    let pages = taken.outcome.subjects.iter().filter(|joined| joined.as_str().starts_with(list.as_str())).cloned();
    Ok([subject.clone(), act.subject("group")?].into_iter().chain(pages).collect())
}

fn take_registration(act: &mut Act<'_>, taken: &Taken, registration: &Registration) -> Result<Subject, Stop> {
    let is_register = |subject: &&Subject| subject.as_str().ends_with("/registrations");
    let unknown = || GroupRefusal::NotVoidable(taken.file.record().record_type.clone());
    let subject = taken.outcome.subjects.iter().find(is_register).cloned().ok_or_else(unknown)?;
    let mut register = act.require::<RegistrationRegister>(&subject)?;
    register.count(registration.mode, None);
    act.put(subject.clone(), register);
    Ok(subject)
}

/// No agenda can name it yet. The number stays given (R54).
fn take_contribution(
    act: &mut Act<'_>,
    contribution: &Contribution,
    depends: &impl Fn(&Subject) -> Stop,
) -> Result<Subject, Stop> {
    let agenda = act.subject(&format!("meeting/{}/agenda", contribution.meeting))?;
    if act.chain_length(&agenda)? != 0 {
        return Err(depends(&agenda));
    }
    let subject = act.subject("contributions")?;
    let mut register = act.require::<ContributionRegister>(&subject)?;
    for source in &contribution.sources {
        if let Some(count) = register.sources.get_mut(source) {
            *count = count.saturating_sub(1);
        }
    }
    act.put(subject.clone(), register);
    Ok(subject)
}
