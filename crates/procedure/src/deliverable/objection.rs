//! Objections: raised with grounds, answered, withdrawn, disposed of with a reason.

use plenary_core::{Digest, Finding, Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Signatory, Stop, definition::record_types},
    deliverable::{call, position},
    people::{interest, participant, speaker},
    record::{Capacity, DeliverableRefusal, GroupRefusal, RecordRefusal, Refusal, misstated},
    rules,
    state::{Deliverable, Issue, Objection, ObjectionStanding, deliverable::Disposition},
    values::{Document, Edition, Label, Number, Text, Title, text::words},
};

record_types! {
    /// Raises an objection.
    OBJECTION_RAISE "objection.raise" Group [[Participant] [Delegate] [Organization]] ObjectionRaise => raise;
    /// Responds to an objection.
    OBJECTION_RESPOND "objection.respond" Group [[Participant] [Editor] [Chair] [Delegate] [Organization]] ObjectionRespond => respond;
    /// Withdraws an objection.
    OBJECTION_WITHDRAW "objection.withdraw" Group [[Participant] [Delegate] [Organization]] ObjectionWithdraw => withdraw;
    /// Disposes of an objection.
    OBJECTION_DISPOSE "objection.dispose" Group [[Chair] [ViceChair]] ObjectionDispose => dispose;
}

/// Body of `objection.raise`. Without grounds it is refused (rule R102).
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ObjectionRaise {
    /// The call's number, such as `D1.1-C1`.
    #[schemars(example = &"D1.1-C1")]
    pub call: Text<Number>,
    /// What it is about.
    pub issue: Issue,
    /// The clause of the text that it is against.
    #[schemars(example = &"6.2", extend("x-usual" = true))]
    pub clause: Option<Text<Title>>,
    /// The reasons.
    #[schemars(extend("x-usual" = true))]
    pub reasons: Option<Document>,
    /// Whether some change would resolve it.
    #[schemars(example = &"none-possible", extend("x-usual" = true))]
    pub remedy: Option<Remedy>,
    /// The change that would resolve it.
    pub change: Option<Document>,
}

/// Body of `objection.respond`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ObjectionRespond {
    /// The objection's number, such as `D1.1-OBJ-1`.
    #[schemars(example = &"D1.1-OBJ-1")]
    pub objection: Text<Number>,
    /// The response.
    pub response: Document,
    /// A text that might resolve it.
    pub change: Option<Document>,
    /// Until when the objector is asked to answer, by ledger time; only the chair asks so.
    pub answer_by: Option<Text<Moment>>,
}

/// Body of `objection.withdraw`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ObjectionWithdraw {
    /// The objection's number.
    #[schemars(example = &"D1.1-OBJ-1")]
    pub objection: Text<Number>,
    /// The version of the deliverable that satisfied the objector.
    #[schemars(example = 2)]
    pub satisfied_by: Option<u32>,
}

/// Body of `objection.dispose`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ObjectionDispose {
    /// The objection's number.
    #[schemars(example = &"D1.1-OBJ-1")]
    pub objection: Text<Number>,
    /// What becomes of it.
    pub disposition: Disposition,
    /// The reason, which is never left out.
    pub reason: Document,
}

/// Whether some change would resolve an objection.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Remedy {
    /// The change that goes with it.
    Change,
    /// None would.
    NonePossible,
}

/// The most objections to one deliverable.
pub const OBJECTIONS_MAX: usize = 256;

/// The most of them by one participant in one call, so that nobody takes the others' room.
const OWN_MAX: usize = 32;

/// Rules R102, R114, R116 and R117.
pub(crate) fn raise(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ObjectionRaise = act.body()?;
    check_grounds(&body)?;
    let (label, mut deliverable, mut call) = call::load(act, &body.call.0)?;
    call.check_running(act)?;
    let subject = act.deliverable_subject(&label)?;
    let count = deliverable.objections.len().saturating_add(1);
    let number = Number::parse(&format!("{label}-OBJ-{count}")).ok_or_else(|| RecordRefusal::Full(subject.clone()))?;
    let speaker = speaker::speaker(act)?;
    let signed_by = act.actor()?.who;
    let is_own = |objection: &&Objection| objection.call == body.call && objection.signed_by.0 == signed_by;
    let own = deliverable.objections.iter().filter(is_own).count();
    if OBJECTIONS_MAX <= deliverable.objections.len() || OWN_MAX <= own {
        return Err(RecordRefusal::Full(subject).into());
    }
    act.find(&rules::R102, Finding::Met, [("speaks_as", speaker.capacity.as_str().into())]);
    if act.since(Edition::Two) {
        let since = position::since(act, &speaker, &call)?;
        if position::find_comment(act, &call, since, call::Window::Running) {
            return act.join(subject);
        }
        position::replace(act, &mut call, &speaker.who, &number)?;
    }
    act.find(&rules::R54, Finding::Met, [("number", number.to_string().into())]);
    act.give_number(number.as_str());
    deliverable.objections.push(Objection {
        number: Text(number),
        call: body.call,
        by: Text(speaker.who),
        signed_by: Text(signed_by),
        issue: body.issue,
        manifest: call.manifest,
        responses: 0,
        answer_by: None,
        standing: ObjectionStanding::Raised,
        satisfied_by: None,
        disposed_by: None,
    });
    call::store(act, &label, deliverable, call)
}

fn check_grounds(body: &ObjectionRaise) -> Result<(), Refusal> {
    let missing = |field, what| Err(DeliverableRefusal::GroundsMissing { field, what }.into());
    if body.clause.is_none() {
        return missing("clause", "the clause that it is against");
    }
    if body.reasons.is_none() {
        return missing("reasons", "its reasons");
    }
    match (body.remedy, &body.change) {
        (Some(Remedy::Change), Some(_)) | (Some(Remedy::NonePossible), None) => Ok(()),
        (None, _) => missing("remedy", "the change that would resolve it, or that none would"),
        (Some(Remedy::Change), None) => missing("change", "the change that would resolve it"),
        (Some(Remedy::NonePossible), Some(_)) => Err(misstated("change", "contradicts that none is possible")),
    }
}

/// Changes one objection of its deliverable.
fn change(
    act: &mut Act<'_>,
    number: &Number,
    alter: impl FnOnce(&mut Act<'_>, &Label, &Deliverable, &mut Objection) -> Result<(), Stop>,
) -> Result<(), Stop> {
    let problem = "is not the number of an objection, such as D1.1-OBJ-1";
    let label = number.deliverable().ok_or(RecordRefusal::Field { field: "objection", problem })?;
    let subject = act.deliverable_subject(&label)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    let known = deliverable.objections.iter().position(|objection| objection.number.0 == *number);
    let found = known.and_then(|at| deliverable.objections.get(at).cloned().map(|objection| (at, objection)));
    let Some((at, mut objection)) = found else {
        return Err(DeliverableRefusal::ObjectionStep { objection: number.clone(), standing: "not recorded" }.into());
    };
    alter(act, &label, &deliverable, &mut objection)?;
    if let Some(place) = deliverable.objections.get_mut(at) {
        *place = objection;
    }
    act.put(subject, deliverable);
    Ok(())
}

fn step(objection: &Objection) -> Stop {
    let (number, standing) = (objection.number.0.clone(), objection.standing.as_str());
    DeliverableRefusal::ObjectionStep { objection: number, standing }.into()
}

/// The chair may ask the objector to answer by a stated moment; the objector's own response answers.
pub(crate) fn respond(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ObjectionRespond = act.body()?;
    let speaker = speaker::speaker(act)?;
    change(act, &body.objection.0, |act, _, _, objection| {
        if objection.standing != ObjectionStanding::Raised {
            return Err(step(objection));
        }
        objection.responses = objection.responses.saturating_add(1);
        act.find(&rules::R103, Finding::Noted, [("responses", objection.responses.into())]);
        if participant::is_same(act, &speaker.who, &objection.by.0)?
            || participant::is_same(act, &speaker.who, &objection.signed_by.0)?
        {
            objection.answer_by = None;
        }
        if let Some(answer_by) = body.answer_by {
            ask(act, objection, answer_by)?;
        }
        Ok(())
    })
}

fn ask(act: &mut Act<'_>, objection: &mut Objection, answer_by: Text<Moment>) -> Result<(), Stop> {
    if act.signed_as(Capacity::Chair).is_none() {
        return Err(misstated("answer_by", "is for the chair to state"));
    }
    if answer_by.0 <= act.time() {
        return Err(GroupRefusal::Order { earlier: "ledger time", later: "answer_by" }.into());
    }
    act.add_fact("answer_by", answer_by.to_string().into());
    objection.answer_by = Some(answer_by);
    Ok(())
}

/// Rule R103: what a change had resolved is open again once `text`, against which it was raised, is back.
pub(crate) fn reopen(act: &mut Act<'_>, objections: &mut [Objection], text: Digest) {
    let mut open_again = Vec::new();
    for objection in objections.iter_mut().filter(|objection| objection.ended_by_changing(text)) {
        objection.standing = ObjectionStanding::Raised;
        objection.satisfied_by = None;
        objection.disposed_by = None;
        open_again.push(objection.number.to_string());
    }
    if !open_again.is_empty() {
        act.find(&rules::R103, Finding::Noted, [("open_again", words(open_again).into())]);
    }
}

pub(crate) fn withdraw(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ObjectionWithdraw = act.body()?;
    let speaker: Signatory = speaker::speaker(act)?;
    change(act, &body.objection.0, |act, _, deliverable, objection| {
        if !participant::is_same(act, &speaker.who, &objection.by.0)? {
            return Err(RecordRefusal::NotYours { who: speaker.who }.into());
        }
        let is_text = |version: u32| (1..=deliverable.version).contains(&version);
        let has_changed = deliverable.manifest() != Some(objection.manifest.0);
        if body.satisfied_by.is_some_and(|version| !(has_changed && is_text(version))) {
            return Err(misstated("satisfied_by", "is no version since the one that it was raised against"));
        }
        match objection.standing {
            ObjectionStanding::Raised | ObjectionStanding::Disposed(Disposition::Upheld) => {}
            ObjectionStanding::Withdrawn | ObjectionStanding::Disposed(_) => return Err(step(objection)),
        }
        objection.standing = ObjectionStanding::Withdrawn;
        objection.satisfied_by = body.satisfied_by;
        act.find(&rules::R103, Finding::Met, [("objection", objection.standing.as_str().into())]);
        Ok(())
    })
}

/// Rules R16, R103 and R104. Nothing is disposed of while the objector is asked to answer; one who is
/// silent holds up nothing after that. What was upheld can be disposed of anew, once the text has changed.
pub(crate) fn dispose(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ObjectionDispose = act.body()?;
    change(act, &body.objection.0, |act, label, deliverable, objection| {
        interest::check(act, label, deliverable, Some(&objection.number.0))?;
        if let Some(until) = objection.answer_by.filter(|until| act.time() <= until.0) {
            let (objection, time) = (objection.number.0.clone(), act.time());
            return Err(DeliverableRefusal::AnswerAwaited { objection, until: until.0, time }.into());
        }
        let has_changed = deliverable.manifest() != Some(objection.manifest.0);
        match objection.standing {
            ObjectionStanding::Raised => {}
            ObjectionStanding::Disposed(Disposition::Upheld) if has_changed => {}
            ObjectionStanding::Withdrawn | ObjectionStanding::Disposed(_) => return Err(step(objection)),
        }
        if body.disposition == Disposition::ResolvedByChange && !has_changed {
            return Err(misstated("disposition", "says that the text was changed, and it was not"));
        }
        objection.standing = ObjectionStanding::Disposed(body.disposition);
        objection.disposed_by = Some(Text(act.id()));
        act.find(&rules::R103, Finding::Met, [("disposition", body.disposition.as_str().into())]);
        if let Some(until) = objection.answer_by.take() {
            act.add_fact("no_answer_by", until.to_string().into());
        }
        Ok(())
    })
}
