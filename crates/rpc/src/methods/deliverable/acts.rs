//! The records about a deliverable apart from the positions, of which one call may have thousands.

use plenary_core::Subject;

use crate::{fault::Fault, limits, methods::ledger::record::is_position, view::View};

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
        let (mut links, mut indexes) = (Vec::new(), Vec::new());
        let place = |passed: usize| from.saturating_add(u64::try_from(passed).unwrap_or(u64::MAX));
        while links.len() <= limits::PASSED_MAX
            && let more @ [_, ..] = view.chain(subject, place(links.len()), limits::PAGE_MAX)?.as_slice()
        {
            links.extend_from_slice(more);
        }
        let passed = links.get(..limits::PASSED_MAX).unwrap_or(&links);
        view.visit_entries(passed, &mut |index, entry| indexes.extend((!is_position(entry)).then_some(index)))?;
        let first_left = indexes.get(limits::PROVENANCE_MAX);
        let read = first_left.map_or(passed.len(), |left| passed.partition_point(|index| index < left));
        indexes.truncate(limits::PROVENANCE_MAX);
        Ok(Self { indexes, next: (read < links.len()).then(|| place(read)) })
    }
}
