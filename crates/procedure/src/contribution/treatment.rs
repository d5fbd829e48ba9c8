//! What is done about a contribution: allocated, returned, disposed of by the meeting, or withdrawn.

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    contribution,
    group::working_group,
    meeting::{
        basis::{self, Decision},
        cancellation, lateness,
        minutes::find_sitting,
    },
    record::{Capacity, MeetingRefusal, RecordRefusal, Refusal, misstated},
    rules::{self, rule::Rule},
    state::{Allocation, Contribution, Decider, Disposal, Meeting, Standing, Withdrawal, contribution::Disposition},
    values::{Edition, Label, Number, Text},
};

record_types! {
    /// Withdraws a contribution.
    CONTRIBUTION_WITHDRAW "contribution.withdraw" Group [[Participant] [Secretariat]] ContributionWithdraw => withdraw;
    /// Returns a contribution that does not meet a rule of form.
    CONTRIBUTION_RETURN "contribution.return" Group [[Secretariat Chair]] ContributionReturn => send_back;
    /// Allocates a contribution to an item of the agenda or a working group.
    CONTRIBUTION_ALLOCATE "contribution.allocate" Group [[Chair] [WorkingGroupLead]] ContributionAllocate => allocate;
    /// Records what the meeting did with a contribution.
    CONTRIBUTION_DISPOSE "contribution.dispose" Group [[Chair] [WorkingGroupLead]] ContributionDispose => dispose;
}

/// Body of `contribution.allocate`: where the meeting deals with it. One of `item` and `working_group` at least.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ContributionAllocate {
    /// The contribution's number.
    pub contribution: Text<Number>,
    /// The next meeting, to which a late contribution is carried.
    #[schemars(example = &"2")]
    pub meeting: Option<Text<Label>>,
    /// The item of the agenda, such as `4.2`.
    #[schemars(example = &"4.2", extend("x-usual" = true))]
    pub item: Option<Text<Label>>,
    /// The working group.
    #[schemars(example = &"WG1")]
    pub working_group: Option<Text<Label>>,
}

/// Body of `contribution.dispose`: what the meeting did with it.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ContributionDispose {
    /// The contribution's number.
    pub contribution: Text<Number>,
    /// What was done.
    pub disposition: Disposition,
    /// The contribution that it was merged into, or that supersedes it.
    #[schemars(example = &"DLT-I-002")]
    pub into: Option<Text<Number>>,
    /// The later meeting to which it is postponed.
    #[schemars(example = &"2")]
    pub next: Option<Text<Label>>,
    /// The decision; its `meeting` is stated where another one than the contribution's dealt with it.
    pub decision: Decision,
}

/// Body of `contribution.return`: sends it back to its source, which may revise it.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ContributionReturn {
    /// The contribution's number, which it keeps.
    pub contribution: Text<Number>,
    /// The rule of form that it does not meet, such as `R53`.
    #[schemars(example = &"R53")]
    pub rule: String,
}

/// Body of `contribution.withdraw`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ContributionWithdraw {
    /// The contribution's number, which it keeps.
    pub contribution: Text<Number>,
    /// Why.
    pub reason: Withdrawal,
}

/// The rules of form for which a contribution is returned.
const FORM: [&Rule; 4] = [&rules::R20, &rules::R52, &rules::R53, &rules::R67];

/// A late contribution is allocated at the next meeting, to which this carries it.
pub(crate) fn allocate(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ContributionAllocate = act.body()?;
    let number = body.contribution.0;
    let mut contribution = act.open_contribution(&number)?;
    if body.item.is_none() && body.working_group.is_none() {
        return Err(misstated("item", "is missing, and so is working_group"));
    }
    check_lead(act, &contribution, body.working_group.as_ref())?;
    if let Some(working_group) = &body.working_group {
        working_group::given_work(act, &working_group.0)?;
    }
    match body.meeting.filter(|next| *next != contribution.meeting) {
        Some(next) => {
            // What came to a meeting by itself may be meant for a later one.
            let is_carried = act.since(Edition::Two) && contribution.carried_from.is_some();
            if contribution.standing == Standing::OnTime
                && !is_carried
                && !cancellation::is_cancelled(act, &contribution.meeting.0)?
            {
                return Err(misstated("meeting", "is another one than the contribution came in time for"));
            }
            lateness::carry(act, &mut contribution, &next)?;
        }
        None => {
            lateness::meeting_of(act, &mut contribution)?;
        }
    }
    match contribution.standing {
        Standing::OnTime | Standing::Admitted | Standing::Accepted => {}
        Standing::Late | Standing::Held | Standing::Withdrawn | Standing::Returned => {
            return Err(contribution.step(&number).into());
        }
    }
    contribution.allocation = Some(Allocation { item: body.item, working_group: body.working_group });
    act.put(act.contribution_subject(&number)?, contribution);
    Ok(())
}

/// The lead of a working group finds the item for what the chair allocated to it, and hands nothing on.
fn check_lead(act: &Act<'_>, contribution: &Contribution, to: Option<&Text<Label>>) -> Result<(), Refusal> {
    let own = contribution.allocation.as_ref().and_then(|allocation| allocation.working_group.as_ref());
    match act.signed_as(Capacity::WorkingGroupLead) {
        Some(lead) if own != to => Err(RecordRefusal::NotYours { who: lead.who.clone() }.into()),
        Some(_) | None => Ok(()),
    }
}

/// Rules R40 and R60.
pub(crate) fn dispose(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ContributionDispose = act.body()?;
    let number = body.contribution.0;
    let mut contribution = act.open_contribution(&number)?;
    lateness::meeting_of(act, &mut contribution)?;
    match contribution.standing {
        Standing::OnTime | Standing::Accepted => {}
        Standing::Late | Standing::Admitted | Standing::Held | Standing::Withdrawn | Standing::Returned => {
            return Err(contribution.step(&number).into());
        }
    }
    // A lead records what the working group decided, and leaves the group's decisions to the chair.
    if let Some(lead) = act.signed_as(Capacity::WorkingGroupLead).filter(|_| body.decision.by != Decider::WorkingGroup)
    {
        return Err(RecordRefusal::NotYours { who: lead.who.clone() }.into());
    }
    if cancellation::is_cancelled(act, &contribution.meeting.0)? {
        lateness::meeting_of(act, &mut contribution)?;
    }
    basis::find_basis(act, &body.decision)?;
    find_sitting(act, &number, &contribution.meeting, body.decision.meeting)?;
    check_into(act, &number, body.disposition, body.into.as_ref())?;
    match (body.disposition, &body.next) {
        (Disposition::Postponed, Some(next)) => lateness::carry(act, &mut contribution, next)?,
        (Disposition::Postponed, None) => return Err(misstated("next", "is missing: to which meeting?")),
        (_, Some(_)) => return Err(misstated("next", "belongs to what is postponed alone")),
        (disposition, None) => {
            let record = Text(act.id());
            contribution.disposal = Some(Disposal { disposition, into: body.into, record });
        }
    }
    act.put(act.contribution_subject(&number)?, contribution);
    Ok(())
}

fn check_into(
    act: &mut Act<'_>,
    number: &Number,
    disposition: Disposition,
    into: Option<&Text<Number>>,
) -> Result<(), Stop> {
    check_names_other(number, disposition, into)?;
    let Some(into) = into else {
        return Ok(());
    };
    act.about::<Contribution>(act.contribution_subject(&into.0)?).map(|_| ())
}

/// What is merged or superseded names what stands in its place, and nothing else does.
pub(crate) fn check_names_other(
    number: &Number,
    disposition: Disposition,
    into: Option<&Text<Number>>,
) -> Result<(), Refusal> {
    let needs_other = matches!(disposition, Disposition::Merged | Disposition::Superseded);
    let problem = match into {
        Some(into) if into.0 == *number => "is the document itself",
        None if needs_other => "is missing: what stands in its place?",
        Some(_) if !needs_other => "belongs to what is merged or superseded alone",
        Some(_) | None => return Ok(()),
    };
    Err(misstated("into", problem))
}

/// Rule R66.
pub(crate) fn send_back(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ContributionReturn = act.body()?;
    let number = body.contribution.0;
    let mut contribution = act.open_contribution(&number)?;
    let rule = FORM.into_iter().find(|rule| rule.id == body.rule);
    let rule = rule.ok_or_else(|| MeetingRefusal::NoGroundToReturn(body.rule.clone()))?;
    if contribution.standing == Standing::Returned {
        return Err(contribution.step(&number).into());
    }
    act.find(
        &rules::R66,
        Finding::Met,
        [
            ("rule", rule.id.into()),
            ("clause", act.citations.cite(rule).0.into()),
            ("stood", contribution.words().into()),
        ],
    );
    contribution.standing = Standing::Returned;
    contribution.allocation = None;
    act.put(act.contribution_subject(&number)?, contribution);
    Ok(())
}

/// Rule R58; what was late and never taken up can still be withdrawn after the meeting.
pub(crate) fn withdraw(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ContributionWithdraw = act.body()?;
    let number = body.contribution.0;
    let mut contribution = act.contribution(&number)?;
    contribution::check_source(act, &number, &contribution)?;
    let meeting = act.require::<Meeting>(&act.meeting_subject(&contribution.meeting.0)?)?;
    let is_dealt_with = match contribution.standing {
        Standing::OnTime => meeting.closed.is_some(),
        Standing::Accepted => true,
        Standing::Late | Standing::Admitted | Standing::Held | Standing::Withdrawn | Standing::Returned => false,
    };
    if contribution.disposal.is_some() || is_dealt_with {
        return Err(MeetingRefusal::AlreadyDecided(number).into());
    }
    act.find(&rules::R58, Finding::Met, [("stood", contribution.standing.as_str().into())]);
    contribution.standing = Standing::Withdrawn;
    act.put(act.contribution_subject(&number)?, contribution);
    Ok(())
}
