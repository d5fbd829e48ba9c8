//! Lists of entries that only grow, kept in runs: what one block adds to a list is one value.
//!
//! A run's key is its list and the position of its last entry, so the first key from a position on is that of the run
//! which holds it, and nothing has to be read in order to append.
//!
//! Most subjects have one entry in all. So the first entries of all chains are one list, in the order of the slots,
//! and a chain has a list of its own from its second entry on.

use std::ops::Range;

use crate::{
    database::{Change, Reader},
    error::{Error, Fault},
    schema::Key,
};

/// The most entries of a run: all are read for one.
const RUN_MAX: usize = 128;

/// A list of the log's indexes.
#[derive(Clone, Copy)]
pub(crate) enum List {
    /// The first entry of each chain, at the position of its slot.
    Beginnings,
    /// The further entries of the chain in this slot, at their positions in it.
    Chain(u64),
}

impl List {
    /// Where the run is looked for that holds `position`.
    pub(crate) fn key(self, position: u64) -> Key {
        match self {
            // No tree has so many slots.
            Self::Beginnings => Key::run(u64::MAX, position),
            Self::Chain(slot) => Key::run(slot, position),
        }
    }

    /// The runs that put `indexes` at the positions from `first` on.
    pub(crate) fn append<'a>(self, first: u64, indexes: &[u64]) -> impl Iterator<Item = Change<'a>> {
        let mut end = first;
        indexes.chunks(RUN_MAX).map(move |run| {
            end = end.saturating_add(u64::try_from(run.len()).unwrap_or(u64::MAX));
            let bytes: Vec<u8> = run.iter().flat_map(|index| index.to_be_bytes()).collect();
            Change::new(self.key(end.saturating_sub(1)), bytes)
        })
    }

    /// The indexes at `positions`, all of which must be there.
    pub(crate) fn read(self, reader: &Reader<'_>, positions: Range<u64>) -> Result<Vec<u64>, Error> {
        let (mut found, mut next) = (Vec::new(), positions.start);
        if positions.is_empty() {
            return Ok(found);
        }
        let from = self.key(next);
        let mut runs = reader.walk(&from)?;
        while next < positions.end {
            let missing = || Error::corrupt(&self.key(next), Fault::Missing);
            let (key, bytes) = runs.next().ok_or_else(missing)??;
            let last = key.position().filter(|last| key == self.key(*last)).ok_or_else(missing)?;
            let run = bytes.as_chunks().0;
            let after = last.checked_sub(next).and_then(|after| usize::try_from(after).ok());
            let from = after.and_then(|after| run.len().checked_sub(after)?.checked_sub(1)).ok_or_else(missing)?;
            found.extend(run.iter().skip(from).zip(next..positions.end).map(|(index, _)| u64::from_be_bytes(*index)));
            next = last.saturating_add(1);
        }
        Ok(found)
    }
}

/// How many entries a run has.
pub(crate) fn length(run: &[u8]) -> u64 {
    u64::try_from(run.as_chunks::<8>().0.len()).unwrap_or(u64::MAX)
}
