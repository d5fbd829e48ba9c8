//! The records about a deliverable apart from the positions, of which one call may have thousands.

use plenary_core::Subject;

use crate::{
    fault::Fault,
    limits,
    methods::ledger::record::{entry_at, is_position},
    view::View,
};

/// As many of them as are read at once.
pub struct Acts {
    /// Their entries' indexes in the log, in its order.
    pub indexes: Vec<u64>,
    /// The place in the deliverable's chain at which the reading has stopped; none if that is its end.
    pub next: Option<u64>,
}

impl Acts {
    /// Those from the place `from` in a deliverable's chain on.
    pub fn read(view: &dyn View, subject: &Subject, from: u64) -> Result<Self, Fault> {
        let (mut indexes, mut place) = (Vec::new(), from);
        loop {
            let links = view.chain(subject, place, limits::PAGE_MAX)?;
            if links.is_empty() {
                return Ok(Self { indexes, next: None });
            }
            for index in links {
                let is_act = !is_position(&entry_at(view, index)?);
                let is_full = is_act && indexes.len() == limits::PROVENANCE_MAX;
                if is_full || place.saturating_sub(from) == limits::PASSED_MAX {
                    return Ok(Self { indexes, next: Some(place) });
                }
                indexes.extend(is_act.then_some(index));
                place = place.saturating_add(1);
            }
        }
    }
}
