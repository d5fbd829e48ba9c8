//! Reopening: what was agreed is called again, for new information and nothing else.

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    deliverable::{self, challenge},
    meeting::basis::{self, Decision},
    people::interest,
    record::{Capacity, DeliverableRefusal, RecordRefusal, misstated},
    rules,
    state::{Decider, Deliverable, DeliverableStanding},
    values::{Document, Label, Text},
};

record_types! {
    /// Reopens a deliverable that was approved.
    DELIVERABLE_REOPEN "deliverable.reopen" Group [[Chair] [Parent]] DeliverableReopen => reopen { is_work: true };
}

/// Body of `deliverable.reopen`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct DeliverableReopen {
    /// The deliverable, which is approved and not yet sent.
    #[schemars(example = &"D1.1")]
    pub deliverable: Text<Label>,
    /// The new information; without it nothing is reopened (rule R108).
    #[schemars(extend("x-usual" = true))]
    pub information: Option<Document>,
    /// What kind of information it is.
    pub ground: ReopeningGround,
    /// The decision that it rests on.
    pub decision: Decision,
}

/// What kind of information a text is reopened for.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReopeningGround {
    /// A technical finding.
    Technical,
    /// A patent that was disclosed after the approval.
    Patent,
    /// What another body decided or published.
    Liaison,
    /// What the parent group asks.
    Parent,
}

/// The most times that one deliverable is reopened.
pub const REOPENINGS_MAX: usize = 32;

/// Rules R40, R104 and R108. A challenge is answered first.
pub(crate) fn reopen(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: DeliverableReopen = act.body()?;
    let label = body.deliverable.0;
    let subject = act.deliverable_subject(&label)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    if deliverable.standing != DeliverableStanding::Approved {
        return Err(deliverable::step(label, &deliverable).into());
    }
    interest::check(act, &label, &deliverable, None)?;
    challenge::check_none(&deliverable)?;
    let information = body.information.ok_or_else(|| DeliverableRefusal::NothingNew(label.clone()))?.digest;
    if deliverable.information.contains(&information) {
        return Err(DeliverableRefusal::NothingNew(label).into());
    }
    if REOPENINGS_MAX <= deliverable.information.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    basis::find_basis(act, &body.decision)?;
    let by_parent = act.signed_as(Capacity::Parent).is_some();
    if by_parent != (body.decision.by == Decider::Parent) {
        return Err(misstated("decision.by", "is of the parent group where it signs, and nowhere else"));
    }
    deliverable.information.push(information);
    deliverable::put_back(&mut deliverable);
    let reopened = deliverable.reopens.as_ref().map_or_default(ToString::to_string);
    act.find(
        &rules::R108,
        Finding::Met,
        [("information", information.to_string().into()), ("reopens", reopened.into())],
    );
    act.put(subject, deliverable);
    Ok(())
}
