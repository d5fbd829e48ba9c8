//! Which records and subjects are certainly not on the disk.
//!
//! Each new one is looked for before it is there. RocksDB asks a filter for each of its files, which costs the more the
//! larger the ledger is. This is one Bloom filter for all.
//!
//! A key comes in before it is written and never leaves, so what is not in here is in no view of the ledger.

use std::{
    hash::RandomState,
    sync::atomic::{AtomicBool, Ordering},
};

use fastbloom::AtomicBloomFilter;

use crate::schema::Column;

/// The columns that it is about.
pub(crate) const FILTERED: [Column; 2] = [Column::Records, Column::Subjects];

/// Four mebibytes. Of the keys that are not there, one in eighty is looked for on the disk when there are two million,
/// and one in five when there are ten million.
const BITS: usize = 1 << 25;

/// The bits of one key; each is a visit to memory.
const HASHES: u32 = 2;

pub(crate) struct KeyFilter {
    /// Its hasher is random, so that nobody outside can choose keys that share their bits.
    keys: AtomicBloomFilter<RandomState>,
    /// Whether the keys are in here that were stored before it was made.
    is_whole: AtomicBool,
}

impl KeyFilter {
    pub(crate) fn new() -> Self {
        let keys = AtomicBloomFilter::with_num_bits(BITS).hasher(RandomState::new()).hashes(HASHES);
        Self { keys, is_whole: AtomicBool::new(false) }
    }

    /// A key is stored, or is about to be. Other threads see that through the write that follows, or `set_whole`.
    pub(crate) fn add(&self, column: Column, key: &[u8]) {
        if FILTERED.contains(&column) {
            self.keys.insert(key);
        }
    }

    /// Every key that was stored earlier has been added.
    pub(crate) fn set_whole(&self) {
        self.is_whole.store(true, Ordering::Release);
    }

    /// Whether it is certain that a key is not stored.
    pub(crate) fn excludes(&self, column: Column, key: &[u8]) -> bool {
        FILTERED.contains(&column) && self.is_whole.load(Ordering::Acquire) && !self.keys.contains(key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_excludes_nearly_all_that_was_not_added_and_nothing_else() {
        let filter = KeyFilter::new();
        let excluded = |column, numbers: std::ops::Range<u32>| {
            numbers.filter(|number| filter.excludes(column, &number.to_be_bytes())).count()
        };
        (0..200_000_u32).for_each(|number| filter.add(Column::Records, &number.to_be_bytes()));
        assert_eq!(excluded(Column::Records, 200_000..210_000), 0, "it does not know what was stored before");
        filter.set_whole();
        assert_eq!(excluded(Column::Records, 0..200_000), 0);
        assert!(9_900 < excluded(Column::Records, 200_000..210_000));
        assert_eq!(excluded(Column::Entries, 200_000..210_000), 0);
    }
}
