//! The end of a group: it concludes its work, and its parent closes it.

use plenary_core::entry::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, Taken, definition::record_types},
    group::ParentDecision,
    meeting::basis::{self, Decision},
    record::{
        capacity::Capacity,
        record_type::RecordType,
        refusal::{group::GroupRefusal, record::RecordRefusal},
    },
    rules,
    state::{
        deliverable::{Deliverable, DeliverableRegister, DeliverableStanding},
        group::{Group, Reports},
        people::Decider,
    },
    values::{
        document::Document,
        edition::Edition,
        text::{Label, Text},
    },
};

record_types! {
    /// Concludes a group's work.
    GROUP_CONCLUDE "group.conclude" Group [[Chair]] GroupConclude => conclude;
    /// Closes a group.
    GROUP_CLOSE "group.close" Group [[Parent]] GroupClose => close;
}

/// Body of `group.conclude`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct GroupConclude {
    /// The group's decision.
    pub decision: Decision,
    /// The deliverables that it leaves unfinished.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(example = vec!["D1.2"])]
    pub open_items: Vec<Text<Label>>,
    /// The list of open items, with what is proposed for each.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub document: Option<Document>,
}

/// Body of `group.close`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct GroupClose {
    /// The meeting of the parent group that decided.
    pub decision: ParentDecision,
}

/// Rules R06 and R40.
pub(crate) fn conclude(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: GroupConclude = act.body()?;
    let subject = act.subject("group")?;
    let group = act.require::<Group>(&subject)?;
    if group.conclusion.is_some() {
        return Err(RecordRefusal::AlreadyRecorded(subject).into());
    }
    basis::find_group_decision(act, &body.decision, &[Decider::Group])?;
    let unfinished = check_deliverables(act, &body.open_items)?;
    act.find(&rules::R06, Finding::Met, [("open_items", unfinished.into())]);
    act.put(subject, Group { conclusion: Some(Text(act.id())), ..group });
    Ok(())
}

/// No deliverable is in a call, and those without an agreed text are the open items.
fn check_deliverables(act: &mut Act<'_>, open_items: &[Text<Label>]) -> Result<usize, Stop> {
    let register = act.subject("deliverables")?;
    let register = act.load::<DeliverableRegister>(&register)?.unwrap_or_default();
    let mut unfinished = 0_usize;
    for number in &register.numbers {
        let subject = act.deliverable_subject(&number.0)?;
        let standing = act.require::<Deliverable>(&subject)?.standing;
        if is_unfinished(standing) {
            act.join(subject)?;
        }
        if standing == DeliverableStanding::Called {
            return Err(GroupRefusal::StillCalled(number.0.clone()).into());
        }
        if is_unfinished(standing) {
            if !open_items.contains(number) {
                return Err(GroupRefusal::OpenItemMissing(number.0.clone()).into());
            }
            unfinished = unfinished.saturating_add(1);
        }
    }
    if unfinished != open_items.len() {
        return Err(RecordRefusal::List { field: "open_items" }.into());
    }
    Ok(unfinished)
}

const fn is_unfinished(standing: DeliverableStanding) -> bool {
    match standing {
        DeliverableStanding::Adopted
        | DeliverableStanding::Drafting
        | DeliverableStanding::Stable
        | DeliverableStanding::Called
        | DeliverableStanding::Returned => true,
        DeliverableStanding::Approved
        | DeliverableStanding::Transmitted
        | DeliverableStanding::Disposed
        | DeliverableStanding::Discontinued => false,
    }
}

/// Rules R02, R87 and R99.
pub(crate) fn close(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: GroupClose = act.body()?;
    body.decision.check()?;
    let subject = act.subject("group")?;
    let group = act.require::<Group>(&subject)?;
    let concluded = group.conclusion.map_or_else(|| "no record".to_owned(), |record| record.to_string());
    act.find(&rules::R99, Finding::Met, [("concluded", concluded.into())]);
    find_final_report(act)?;
    act.put(subject, Group { closure: Some(Text(act.id())), ..group });
    Ok(())
}

/// Rule R87.
fn find_final_report(act: &mut Act<'_>) -> Result<(), Stop> {
    let subject = act.subject("reports")?;
    let report = act.load::<Reports>(&subject)?.unwrap_or_default().final_report;
    let (result, report) = match report {
        Some(report) => (Finding::Met, report.to_string()),
        None => (Finding::Broken, "none recorded".to_owned()),
    };
    act.find(&rules::R87, result, [("final_report", report.into())]);
    Ok(())
}

/// How long a closing waits until the group is closed, in milliseconds: longer than an office is closed over a holiday.
pub const WAIT_MS: u64 = 14 * 24 * 60 * 60 * 1_000;

/// Takes the closing back; the group goes on as it was.
pub(crate) fn reopen(act: &mut Act<'_>, closing: &Taken) -> Result<(), Stop> {
    let subject = act.subject("group")?;
    let group = act.require::<Group>(&subject)?;
    let record = closing.file.id();
    if group.closure != Some(Text(record)) {
        return Err(GroupRefusal::Superseded(record).into());
    }
    act.put(subject, Group { closure: None, ..group });
    Ok(())
}

/// Whether the group is closed: under edition 1 at once, and since then after a time in which that can be taken back.
pub(crate) fn is_closed(act: &mut Act<'_>) -> Result<bool, Stop> {
    let Some(closing) = act.group().ok().and_then(|group| group.closure) else { return Ok(false) };
    if act.context().edition == Edition::One {
        return Ok(true);
    }
    let subject = act.subject("group")?;
    Ok(act.taken(&closing.0, &subject)?.outcome.time.plus_ms(WAIT_MS) <= act.time())
}

/// Rules R06 and R99: what a group that has concluded, or is closed, no longer records.
pub(crate) fn check(act: &mut Act<'_>) -> Result<(), Stop> {
    let until = act.record_type().about().until;
    if until != Until::Ever && !is_for_privacy(act) && is_closed(act)? {
        return Err(GroupRefusal::GroupClosed(act.group_name()?.clone()).into());
    }
    let is_concluded = act.group().is_ok_and(|group| group.conclusion.is_some());
    if is_concluded && until == Until::Conclusion {
        return Err(GroupRefusal::GroupConcluded(act.group_name()?.clone()).into());
    }
    Ok(())
}

/// Texts are still redacted and people still ask, so somebody answers for their data, also somebody new.
fn is_for_privacy(act: &Act<'_>) -> bool {
    [RecordType::ROLE_APPOINT, RecordType::ROLE_END].contains(&act.record_type())
        && act.field("role") == Some(Capacity::PrivacyOfficer.as_str())
}
