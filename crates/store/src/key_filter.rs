//! Which records and subjects are certainly not on the disk.
//!
//! Each new one is looked for before it is there. RocksDB asks a filter for each of its files, which costs the more the
//! larger the ledger is. This is one Bloom filter for all, with the bits of a key in one word: one visit to memory.
//!
//! A key comes in before it is written and never leaves, so what is not in here is in no view of the ledger.

use std::{
    hash::{BuildHasher as _, RandomState},
    sync::atomic::{AtomicBool, AtomicU64, Ordering},
};

use crate::schema::Column;

/// The columns that it is about.
pub(crate) const FILTERED: [Column; 2] = [Column::Records, Column::Subjects];

/// Four mebibytes. Of the keys that are not there, one in a hundred is looked for on the disk when there are two
/// million, and three in ten when there are ten million.
const WORDS: u32 = 1 << 19;

pub(crate) struct KeyFilter {
    words: Box<[AtomicU64]>,
    /// Nobody outside can choose keys that share their bits.
    hasher: RandomState,
    /// Whether the keys are in here that were stored before it was made.
    is_whole: AtomicBool,
}

impl KeyFilter {
    pub(crate) fn new() -> Self {
        let words = (0..WORDS).map(|_| AtomicU64::new(0)).collect();
        Self { words, hasher: RandomState::new(), is_whole: AtomicBool::new(false) }
    }

    /// A key is stored, or is about to be.
    pub(crate) fn add(&self, column: Column, key: &[u8]) {
        if let Some((word, bits)) = self.place(column, key) {
            word.fetch_or(bits, Ordering::Release);
        }
    }

    /// Every key that was stored earlier has been added.
    pub(crate) fn set_whole(&self) {
        self.is_whole.store(true, Ordering::Release);
    }

    /// Whether it is certain that a key is not stored.
    pub(crate) fn excludes(&self, column: Column, key: &[u8]) -> bool {
        self.is_whole.load(Ordering::Acquire)
            && self.place(column, key).is_some_and(|(word, bits)| word.load(Ordering::Acquire) & bits != bits)
    }

    fn place(&self, column: Column, key: &[u8]) -> Option<(&AtomicU64, u64)> {
        let hash = FILTERED.contains(&column).then(|| self.hasher.hash_one(key))?;
        let [first, second, third, fourth, word @ ..] = hash.to_le_bytes();
        let bits = [first, second, third, fourth].into_iter().fold(0, |bits, byte| bits | 1 << (byte % 64));
        Some((self.words.get(usize::try_from(u32::from_le_bytes(word) % WORDS).ok()?)?, bits))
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
