//! Plans of meetings: the group's own, and the parent group's, by which what is sent to it is due.

use plenary_core::{Date, Fact, Finding};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    meeting::{
        self,
        basis::{self, Decision},
    },
    record::{GroupRefusal, RecordRefusal},
    rules::{self, rule::Rule},
    state::{Decider, Meeting, Plan, PlannedMeeting},
    values::Edition,
};

record_types! {
    /// Announces the group's plan of meetings.
    MEETING_PLAN "meeting.plan" Group [[Chair]] MeetingPlan => plan { since: Edition::Two };
    /// Says when the parent group meets.
    PARENT_PLAN "parent.plan" Group [[Parent]] ParentPlan => plan_of_parent { since: Edition::Two };
}

/// The most meetings of one plan.
const PLANNED_MAX: usize = 128;

/// How many days a stated day may be off and still mean a meeting; parent groups meet months apart.
const NEAR_DAYS: u64 = 31;

/// Body of `meeting.plan`: the whole plan, in place of the one before. Each meeting still has its notice.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct MeetingPlan {
    /// The meetings.
    pub meetings: Vec<PlannedMeeting>,
    /// The group's decision.
    pub decision: Decision,
}

/// Body of `parent.plan`: the whole plan, in place of the one before.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParentPlan {
    /// The meetings, each from its first day.
    pub meetings: Vec<PlannedMeeting>,
}

/// Rules R40 and R44.
fn plan(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: MeetingPlan = act.body()?;
    basis::find_group_decision(act, &body.decision, &[Decider::Group])?;
    act.find(&rules::R44, Finding::Met, [("meetings", body.meetings.len().into())]);
    put(act, Plan::OWN, body.meetings)
}

fn plan_of_parent(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ParentPlan = act.body()?;
    // What a decision said of the next meeting gives way.
    let (mut group, today) = (act.group()?.clone(), act.date(act.time())?);
    group.parent_meets = body.meetings.iter().map(|meeting| meeting.from).filter(|from| today <= from.0).min();
    act.put(act.subject("group")?, group);
    put(act, Plan::PARENT, body.meetings)
}

fn put(act: &mut Act<'_>, path: &str, mut meetings: Vec<PlannedMeeting>) -> Result<(), Stop> {
    if !(1..=PLANNED_MAX).contains(&meetings.len()) {
        return Err(RecordRefusal::List { field: "meetings" }.into());
    }
    if meetings.iter().any(|meeting| meeting.to < meeting.from) {
        return Err(GroupRefusal::Order { earlier: "from", later: "to" }.into());
    }
    meetings.sort();
    let subject = act.subject(path)?;
    act.begin_in_group(&subject)?;
    act.put(subject, Plan { meetings });
    Ok(())
}

/// The plan at `path`, if there is one; edition 1 knows none.
fn load(act: &mut Act<'_>, path: &str) -> Result<Option<Plan>, Stop> {
    if act.since(Edition::Two) { act.load(&act.subject(path)?) } else { Ok(None) }
}

/// Another parent group has other meetings.
pub(crate) fn forget_parent(act: &mut Act<'_>) -> Result<(), Stop> {
    if load(act, Plan::PARENT)?.is_some() {
        act.put(act.subject(Plan::PARENT)?, Plan::default());
    }
    Ok(())
}

/// Rule R44, for a meeting that is announced.
pub(crate) fn find_planned(act: &mut Act<'_>, meeting: &Meeting) -> Result<(), Stop> {
    if let Some(plan) = load(act, Plan::OWN)?.filter(|_| meeting.is_of_group()) {
        let is_planned = plan.meetings.iter().any(|planned| (planned.from..=planned.to).contains(&meeting.starts.date));
        act.find(&rules::R44, Finding::Noted, [("planned", if is_planned { "yes" } else { "no" }.into())]);
    }
    Ok(())
}

/// The meeting of the parent group that something is sent to.
pub(crate) struct Addressed {
    /// Its first day.
    pub(crate) starts: Date,
    /// Whether that day is more than the sender's word.
    is_confirmed: bool,
}

impl Addressed {
    /// The meeting that the parent group has on record near the stated day. Edition 1 takes the sender's word.
    pub(crate) fn near(act: &mut Act<'_>, stated: Date) -> Result<Self, Stop> {
        if !act.since(Edition::Two) {
            return Ok(Self { starts: stated, is_confirmed: true });
        }
        let planned = load(act, Plan::PARENT)?.unwrap_or_default().meetings.into_iter().map(|meeting| meeting.from);
        let days = planned.chain(act.group()?.parent_meets).map(|day| (day.0.days_since(stated).unsigned_abs(), day.0));
        let nearest = days.min().filter(|(off, _)| *off <= NEAR_DAYS);
        Ok(Self { starts: nearest.map_or(stated, |(_, day)| day), is_confirmed: nearest.is_some() })
    }

    /// Finds whether what was sent on a day, by that clock, leaves the days that `rule` needs.
    pub(crate) fn find(
        &self,
        act: &mut Act<'_>,
        (rule, needed): (&'static Rule, u32),
        (sent, clock): (Date, Fact),
        if_short: Finding,
    ) {
        let days = self.starts.days_since(sent);
        let result = match (i64::from(needed) <= days, self.is_confirmed) {
            (true, true) => Finding::Met,
            (true, false) => Finding::Noted,
            (false, _) => if_short,
        };
        let facts = [
            ("sent", sent.to_string().into()),
            ("clock", clock),
            meeting::days_fact(days),
            ("days_needed", needed.into()),
            ("parent_starts", self.starts.to_string().into()),
        ];
        act.find(rule, result, facts);
        if !self.is_confirmed {
            act.add_fact("parent_meeting", "not on record".into());
        }
    }
}
