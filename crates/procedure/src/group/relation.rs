//! Standing relations with other bodies; what is written to and from them is a liaison statement.

use std::collections::BTreeSet;

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::{RecordRefusal, misstated},
    rules,
    state::{RelationKind, Relations},
    values::{Document, Edition, Text, Title},
};

record_types! {
    /// Records how the group stands to other bodies.
    RELATION_RECORD "relation.record" Group [[Chair] [Parent]] RelationRecord => record { since: Edition::Two };
}

/// The most bodies that a group has relations with.
const BODIES_MAX: usize = 256;

/// Body of `relation.record`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RelationRecord {
    /// The other bodies.
    #[schemars(example = vec!["ITU-T SG17"])]
    pub bodies: BTreeSet<Text<Title>>,
    /// How the group stands to them from now on.
    pub kind: RelationKind,
    /// What was agreed with them.
    pub document: Option<Document>,
}

/// Rule R46.
fn record(act: &mut Act<'_>) -> Result<(), Stop> {
    let RelationRecord { bodies, kind, .. } = act.body()?;
    if bodies.is_empty() {
        return Err(RecordRefusal::List { field: "bodies" }.into());
    }
    let (subject, today) = (act.subject("relations")?, Text(act.date(act.time())?));
    act.begin_in_group(&subject)?;
    let mut relations = act.load::<Relations>(&subject)?.unwrap_or_default();
    for body in bodies {
        if kind != RelationKind::Ended {
            relations.bodies.insert(body, (kind, today));
        } else if relations.bodies.remove(&body).is_none() {
            return Err(misstated("bodies", "names one that the group has no relation with"));
        }
    }
    if BODIES_MAX < relations.bodies.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    act.find(
        &rules::R46,
        Finding::Noted,
        [("kind", kind.as_str().into()), ("standing", relations.bodies.len().into())],
    );
    act.put(subject, relations);
    Ok(())
}
