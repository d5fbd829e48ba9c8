//! A value of the log as it is read: one entry, or a pack of sixteen.
//!
//! A pack is a zero byte, with which no entry begins, the entries' lengths, and LZ4's block of them all.

use std::{
    collections::VecDeque,
    ops::Range,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use lz4_flex::block as lz4;
use plenary_core::entry::ENTRY_BYTES_MAX;

/// The entries of a pack.
pub(crate) const WIDTH: usize = 16;

/// The first byte of a pack.
pub(crate) const MARK: u8 = 0;

/// The entries of one value, the last of which has its key.
pub(crate) struct Unpacked {
    bytes: Vec<u8>,
    entries: Vec<Range<usize>>,
}

impl Unpacked {
    pub(crate) fn read(value: &[u8]) -> Option<Self> {
        let Some(packed) = value.strip_prefix(&[MARK]) else {
            return Some(Self { bytes: value.to_vec(), entries: std::iter::once(0..value.len()).collect() });
        };
        let (lengths, block) = packed.split_first_chunk::<{ WIDTH * size_of::<u32>() }>()?;
        let (mut entries, mut end) = (Vec::with_capacity(WIDTH), 0_usize);
        for length in lengths.as_chunks().0 {
            let length = usize::try_from(u32::from_be_bytes(*length)).ok().filter(|it| *it <= ENTRY_BYTES_MAX)?;
            let begin = end;
            end = begin.checked_add(length)?;
            entries.push(begin..end);
        }
        let bytes = lz4::decompress(block, end).ok()?;
        (bytes.len() == end).then_some(Self { bytes, entries })
    }

    /// The entry at `index`, if this value stands under `last` and holds it.
    pub(crate) fn get(&self, last: u64, index: u64) -> Option<&[u8]> {
        let after = usize::try_from(last.checked_sub(index)?).ok()?;
        self.bytes.get(self.entries.iter().nth_back(after)?.clone())
    }
}

/// The packs that were read last, by their keys: who wants one entry mostly wants its neighbours. They never change.
#[derive(Default)]
pub(crate) struct RecentPacks(Mutex<VecDeque<(u64, Arc<Unpacked>)>>);

impl RecentPacks {
    const MAX: usize = 16;

    pub(crate) fn get(&self, last: u64) -> Option<Arc<Unpacked>> {
        self.lock().iter().find(|(other, _)| *other == last).map(|(_, pack)| Arc::clone(pack))
    }

    /// Keeps a value that was read, unless it is one entry.
    pub(crate) fn keep(&self, last: u64, pack: Unpacked) {
        if pack.entries.len() < WIDTH {
            return;
        }
        let mut packs = self.lock();
        packs.truncate(Self::MAX - 1);
        packs.push_front((last, Arc::new(pack)));
    }

    fn lock(&self) -> MutexGuard<'_, VecDeque<(u64, Arc<Unpacked>)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
