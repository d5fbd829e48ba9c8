//! A group's table of offsets, which holds eight years at most, and is renewed.

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::{GroupRefusal, RecordRefusal},
    rules,
    values::{Edition, Zone},
};

record_types! {
    /// Adds further years to a group's table of offsets.
    ZONE_RENEW "zone.renew" Group [[Secretariat]] ZoneRenew => renew { until: Until::Ever, since: Edition::Two };
}

/// The most changes of offset that a group has over the years.
const CHANGES_MAX: usize = 16 * Zone::CHANGES_MAX;

/// Body of `zone.renew`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ZoneRenew {
    /// The group's zone, with its offsets for up to six years.
    pub zone: Zone,
}

/// Rule L19. Offsets that have begun stay; those ahead give way, since a country may have given up summer time.
fn renew(act: &mut Act<'_>) -> Result<(), Stop> {
    let ZoneRenew { zone } = act.body()?;
    if !zone.is_sound() {
        return Err(GroupRefusal::Zone.into());
    }
    let (subject, mut group, now) = (act.subject("group")?, act.group()?.clone(), act.time());
    let before = group.zone.clone();
    let offsets = &mut group.zone.offsets;
    offsets.retain(|change| change.from.0 <= now || zone.offsets.iter().all(|new| change.from < new.from));
    let last = offsets.last().map(|change| change.from);
    offsets.extend(zone.offsets.into_iter().filter(|change| last < Some(change.from)));
    if CHANGES_MAX < offsets.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    if zone.name != before.name || group.zone == before {
        return Err(GroupRefusal::NoRenewal.into());
    }
    let until = group.zone.runs_out().map_or_else(|| "further notice".to_owned(), |end| end.to_string());
    act.find(&rules::L19, Finding::Met, [("holds_until", until.into())]);
    act.set_group(group.clone());
    act.put(subject, group);
    Ok(())
}

/// Rule L19: the finding that the table has run out.
pub(crate) fn find_end(act: &mut Act<'_>) {
    let end = act.group().ok().and_then(|group| group.zone.runs_out());
    if let Some(end) = end.filter(|end| *end <= act.time() && act.since(Edition::Two)) {
        act.find(&rules::L19, Finding::Noted, [("offsets_ended", end.to_string().into())]);
    }
}
