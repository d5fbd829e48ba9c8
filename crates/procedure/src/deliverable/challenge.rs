//! Challenges of a determination: to the meeting, and from there to the parent group.

use plenary_core::{Finding, Moment, Name};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    deliverable::{self, call},
    meeting::{
        basis::{self, Decision},
        minutes,
    },
    people::{interest, speaker},
    record::{Capacity, DeliverableRefusal, RecordRefusal, Refusal, misstated},
    rules,
    state::{
        CallStanding, Challenge, ChallengeGround, ChallengeResult, ChallengeStanding, Decider, Deliverable,
        DeliverableStanding,
    },
    values::{Document, Number, Text},
};

record_types! {
    /// Challenges a determination.
    DETERMINATION_CHALLENGE "determination.challenge" Group [[Participant] [Delegate] [Organization]] DeterminationChallenge => raise { is_work: true };
    /// Answers a challenge.
    CHALLENGE_ANSWER "challenge.answer" Group [[Chair] [Parent]] ChallengeAnswer => answer { is_work: true };
}

/// Body of `determination.challenge`. Only an approval is challenged: what was not approved is called again.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DeterminationChallenge {
    /// The call whose determination is challenged, such as `D1.1-C1`.
    #[schemars(example = &"D1.1-C1")]
    pub call: Text<Number>,
    /// The ground.
    pub ground: ChallengeGround,
    /// The reasons.
    pub reasons: Document,
    /// The challenger's own, which the meeting did not follow and which goes on to the parent group.
    #[schemars(example = &"D1.1-CH-1")]
    pub appeals: Option<Text<Number>>,
}

/// Body of `challenge.answer`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ChallengeAnswer {
    /// The challenge's number, such as `D1.1-CH-1`.
    #[schemars(example = &"D1.1-CH-1")]
    pub challenge: Text<Number>,
    /// What becomes of the determination.
    pub result: ChallengeResult,
    /// The decision of the meeting, which is named, or of the parent group.
    #[schemars(extend("x-usual" = ["meeting"]))]
    pub decision: Decision,
    /// The reasons.
    pub reasons: Document,
}

/// The most challenges in one deliverable.
pub const CHALLENGES_MAX: usize = 128;

/// The challenge of the latest determination that awaits its answer.
pub(crate) fn open_one(deliverable: &Deliverable) -> Option<&Challenge> {
    let call = deliverable.call.as_ref().map(|call| &call.number);
    deliverable
        .challenges
        .iter()
        .find(|challenge| challenge.standing == ChallengeStanding::Open && Some(&challenge.call) == call)
}

/// Refuses while a challenge awaits its answer (rule R111).
pub fn check_none(deliverable: &Deliverable) -> Result<(), Refusal> {
    match open_one(deliverable) {
        Some(challenge) => Err(DeliverableRefusal::ChallengeOpen(challenge.number.0.clone()).into()),
        None => Ok(()),
    }
}

/// Rule R107: once each to the meeting, and once more to the parent group.
pub(crate) fn raise(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: DeterminationChallenge = act.body()?;
    let (label, mut deliverable, call) = call::load(act, &body.call.0)?;
    if call.standing != CallStanding::Determined {
        return Err(call.step(call.standing.as_str()).into());
    }
    let (DeliverableStanding::Approved, Some(determined)) = (deliverable.standing, deliverable.determined) else {
        return Err(deliverable::step(label, &deliverable).into());
    };
    let by = Text(speaker::speaker(act)?.who);
    let since = match &body.appeals {
        Some(number) => answered(&deliverable, number, &by)?,
        None => determined.0,
    };
    let is_same = |known: &&Challenge| known.call == body.call && known.by == by && known.appeals == body.appeals;
    if let Some(known) = deliverable.challenges.iter().find(is_same) {
        return Err(step(known).into());
    }
    find_window(act, &body.call.0, since)?;
    let subject = act.deliverable_subject(&label)?;
    if CHALLENGES_MAX <= deliverable.challenges.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    let count = deliverable.challenges.len().saturating_add(1);
    let number = Number::parse(&format!("{label}-CH-{count}")).ok_or_else(|| RecordRefusal::Full(subject.clone()))?;
    act.give_number(number.as_str());
    deliverable.challenges.push(Challenge {
        number: Text(number),
        call: body.call,
        by,
        ground: body.ground,
        appeals: body.appeals,
        raised: Text(act.time()),
        standing: ChallengeStanding::Open,
        answer: None,
    });
    act.put(subject, deliverable);
    Ok(())
}

/// When the meeting answered the challenge that goes on to the parent group.
fn answered(deliverable: &Deliverable, number: &Text<Number>, by: &Text<Name>) -> Result<Moment, Refusal> {
    let known = deliverable.challenges.iter().find(|challenge| challenge.number == *number);
    let problem = "is no challenge of yours that the meeting has answered";
    let own = known.filter(|challenge| challenge.by == *by && challenge.appeals.is_none());
    match own.and_then(|challenge| challenge.answer) {
        Some((moment, _)) => Ok(moment.0),
        None => Err(misstated("appeals", problem)),
    }
}

/// Rule R107.
fn find_window(act: &mut Act<'_>, call: &Number, since: Moment) -> Result<(), Stop> {
    let days = act.date(act.time())?.days_since(act.date(since)?);
    let days = u32::try_from(days).unwrap_or(0);
    let allowed = act.parameters()?.challenge_days;
    if let Some(allowed) = allowed.filter(|allowed| *allowed < days) {
        return Err(DeliverableRefusal::ChallengeLate { call: call.clone(), days, allowed }.into());
    }
    let allowed = allowed.map_or_else(|| "any".into(), Into::into);
    act.find(&rules::R107, Finding::Met, [("days", days.into()), ("days_allowed", allowed)]);
    Ok(())
}

/// Rules R40, R104 and R107: the meeting answers, whose decision the chair records, or the parent group.
pub(crate) fn answer(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ChallengeAnswer = act.body()?;
    let problem = "is not the number of a challenge, such as D1.1-CH-1";
    let label = body.challenge.0.deliverable().ok_or(RecordRefusal::Field { field: "challenge", problem })?;
    let subject = act.deliverable_subject(&label)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    interest::check(act, &label, &deliverable, None)?;
    let (time, record) = (Text(act.time()), Text(act.id()));
    let is_it = |challenge: &&mut Challenge| challenge.number == body.challenge;
    let Some(challenge) = deliverable.challenges.iter_mut().find(is_it) else {
        let (challenge, standing) = (body.challenge.0, "not recorded");
        return Err(DeliverableRefusal::ChallengeStep { challenge, standing }.into());
    };
    if challenge.standing != ChallengeStanding::Open {
        return Err(step(challenge).into());
    }
    check_decider(act, challenge, &body.decision)?;
    challenge.standing = ChallengeStanding::Answered(body.result);
    challenge.answer = Some((time, record));
    let call = challenge.call.clone();
    let is_latest = deliverable.call.as_ref().is_some_and(|latest| latest.number == call);
    let result = match body.result {
        ChallengeResult::Confirmed => "confirmed",
        ChallengeResult::Upheld => "upheld",
    };
    act.find(&rules::R107, Finding::Noted, [("determination", result.into()), ("call", call.to_string().into())]);
    if body.result == ChallengeResult::Upheld && is_latest && deliverable.standing == DeliverableStanding::Approved {
        deliverable::put_back(&mut deliverable);
    }
    act.put(subject, deliverable);
    Ok(())
}

fn check_decider(act: &mut Act<'_>, challenge: &Challenge, decision: &Decision) -> Result<(), Stop> {
    basis::find_basis(act, decision)?;
    let by_parent = act.signed_as(Capacity::Parent).is_some();
    if challenge.appeals.is_some() && !by_parent {
        let record_type = act.record_type();
        return Err(RecordRefusal::SignerMissing { record_type, needed: Capacity::Parent }.into());
    }
    let problem = match (by_parent, decision.by, &decision.meeting) {
        (true, Decider::Parent, _) => return Ok(()),
        (false, Decider::Group, Some(meeting)) => {
            let held = minutes::sitting(act, &meeting.0)?;
            if held.is_of_group() && held.sits_after(challenge.raised.0) {
                return Ok(());
            }
            "is of a meeting that was over before the challenge, or is none of the whole group"
        }
        (true, _, _) => "is not of the parent group, which signs",
        (false, _, _) => "is not that of a meeting of the group, which it names",
    };
    Err(misstated("decision", problem))
}

fn step(challenge: &Challenge) -> Refusal {
    let standing = challenge.standing.as_str();
    DeliverableRefusal::ChallengeStep { challenge: challenge.number.0.clone(), standing }.into()
}
