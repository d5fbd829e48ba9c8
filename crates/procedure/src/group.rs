//! A group: its parent, its secretariat, its zone and its lifetime.

use plenary_core::{entry::Finding, hash::Digest, record::Name, time::Date};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    meeting::lifetime::find_next_meeting,
    record::{
        capacity::Capacity,
        refusal::{Refusal, group::GroupRefusal, record::RecordRefusal},
    },
    rules,
    state::{
        group::{Group, Ruleset},
        people::Organization,
    },
    values::{
        Edition,
        document::Document,
        fields::in_order,
        text::{Label, Text, Title},
        zone::Zone,
    },
};

pub mod annex;
pub mod circular;
pub mod ending;
pub mod offsets;
pub mod relation;
pub mod ruleset;
pub mod terms;
pub mod working_group;

record_types! {
    /// Establishes a group.
    GROUP_ESTABLISH "group.establish" Founding [[Parent]] GroupEstablish => establish;
    /// Extends a group's lifetime.
    LIFETIME_EXTEND "lifetime.extend" Group [[Parent]] LifetimeExtend => extend;
}

/// Body of `group.establish`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct GroupEstablish {
    /// The group's name.
    pub title: Text<Title>,
    /// What its contribution numbers begin with, such as `DLT`.
    #[schemars(example = &"DLT")]
    pub prefix: Text<Label>,
    /// The organisation that acts as its secretariat; the genesis line gives it that role.
    #[schemars(example = &"tsb")]
    pub secretariat: Text<Name>,
    /// The record of its rule set.
    pub ruleset: Text<Digest>,
    /// The zone of dates that belong to no meeting.
    pub zone: Zone,
    /// The meeting of the parent group that decided.
    pub decision: ParentDecision,
}

/// A decision of the parent group.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct ParentDecision {
    /// The meeting, such as `TSAG, Geneva`.
    #[schemars(example = &"TSAG, Geneva")]
    pub meeting: Text<Title>,
    /// Its first day.
    pub from: Text<Date>,
    /// Its last day.
    pub to: Text<Date>,
    /// The first day of the parent group's next meeting, if it is known (R09).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Text<Date>>,
    /// The document that holds the decision; history may lack it (R93).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub document: Option<Document>,
}

impl ParentDecision {
    /// The meeting has an end after its beginning, and the next one follows it.
    pub(crate) fn check(&self) -> Result<(), Refusal> {
        if self.to < self.from {
            return Err(GroupRefusal::Order { earlier: "decision.from", later: "decision.to" }.into());
        }
        if self.next.is_some_and(|next| next <= self.to) {
            return Err(GroupRefusal::Order { earlier: "decision.to", later: "decision.next" }.into());
        }
        Ok(())
    }
}

/// Body of `lifetime.extend`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct LifetimeExtend {
    /// The meeting of the parent group that decided.
    pub decision: ParentDecision,
    /// The last day of the lifetime before, as the ledger has it.
    #[schemars(example = &"2019-04-17")]
    pub from: Text<Date>,
    /// The last day of the lifetime now.
    #[schemars(example = &"2019-09-30")]
    pub to: Text<Date>,
    /// Why.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rationale: Option<Document>,
}

/// Rule R09: counts the lifetime anew, in the months of other terms; an extension stays.
pub(crate) fn change_lifetime(act: &mut Act<'_>, group: &mut Group, months: u32) -> Result<(), Stop> {
    let Some(lifetime) = &mut group.lifetime else {
        return Ok(());
    };
    let ends = lifetime.begins.0.plus_months(months).map(Text).ok_or(GroupRefusal::Zone)?;
    if lifetime.ends != ends {
        lifetime.ends = ends;
        find_next_meeting(act, group);
    }
    Ok(())
}

/// Rules R01 and R02.
pub(crate) fn establish(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: GroupEstablish = act.body()?;
    let name = act.group_name()?.clone();
    let subject = act.subject("group")?;
    if act.load::<Group>(&subject)?.is_some() {
        return Err(GroupRefusal::GroupExists(name).into());
    }
    if !body.zone.is_sound() {
        return Err(GroupRefusal::Zone.into());
    }
    body.decision.check()?;
    let parent = act.actor()?.who;
    let ruleset_subject = act.subject("ruleset")?;
    let ruleset = act.about::<Ruleset>(ruleset_subject)?;
    if ruleset.record != body.ruleset || ruleset.by.0 != parent {
        return Err(GroupRefusal::OtherRuleset { found: body.ruleset.0, expected: ruleset.record.0 }.into());
    }
    let secretariat_subject = act.organization_subject(&body.secretariat.0)?;
    let secretariat = act.require::<Organization>(&secretariat_subject)?;
    if !secretariat.standing.iter().any(|role| role.0.as_str() == Capacity::Secretariat.as_str()) {
        let (who, time) = (body.secretariat.0, act.time());
        return Err(RecordRefusal::RoleNotHeld { who, capacity: Capacity::Secretariat, time }.into());
    }
    act.find(&rules::R01, Finding::Met, [("group", name.to_string().into())]);
    act.put(
        subject,
        Group {
            title: body.title,
            parent: Text(parent),
            secretariat: body.secretariat,
            prefix: body.prefix,
            zone: body.zone,
            ruleset: body.ruleset,
            chairs: ruleset.parameters.chairs,
            decided: body.decision.to,
            parent_meets: body.decision.next,
            lifetime: None,
            first_meetings: Vec::new(),
            conclusion: None,
            closure: None,
        },
    );
    Ok(())
}

/// Rules R05, R09 and R93. An extension that comes too late is taken; it holds
/// from then on, and what was found before it stays.
pub(crate) fn extend(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: LifetimeExtend = act.body()?;
    body.decision.check()?;
    let subject = act.subject("group")?;
    let mut group = act.require::<Group>(&subject)?;
    let Some(lifetime) = &mut group.lifetime else {
        let problem = "does not exist: no meeting has begun the lifetime";
        return Err(RecordRefusal::Field { field: "from", problem }.into());
    };
    let last = lifetime.last();
    if body.from.0 != last {
        return Err(RecordRefusal::Field { field: "from", problem: "is not the last day that the ledger has" }.into());
    }
    if body.to.0 <= last {
        return Err(GroupRefusal::Order { earlier: "from", later: "to" }.into());
    }
    lifetime.extension = Some((body.to, Text(act.id())));
    group.parent_meets = body.decision.next.or(group.parent_meets);
    let result = if body.decision.to.0 <= last { Finding::Met } else { Finding::Broken };
    act.find(
        &rules::R05,
        result,
        [
            ("decided", body.decision.to.to_string().into()),
            ("lifetime_ended", last.to_string().into()),
            ("extended_to", body.to.to_string().into()),
        ],
    );
    find_evidence(act, &body.decision);
    find_next_meeting(act, &group);
    act.put(subject, group);
    Ok(())
}

/// Rule R93.
fn find_evidence(act: &mut Act<'_>, decision: &ParentDecision) {
    let (result, document) = match &decision.document {
        Some(document) => (Finding::Met, document.digest.to_string()),
        // No clause asks for it, so the group has departed from nothing.
        None => (if act.since(Edition::Two) { Finding::Noted } else { Finding::Broken }, "none named".to_owned()),
    };
    act.find(&rules::R93, result, [("document", document.into())]);
}
