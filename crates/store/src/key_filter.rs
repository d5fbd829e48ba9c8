//! Which records and subjects are certainly not on the disk.
//!
//! Each new one is looked for before it is there. RocksDB asks a filter for each of its files, which costs the more the
//! larger the ledger is. This is one Bloom filter for all.
//!
//! A key comes in before it is written and never leaves, so what is not in here is in no view of the ledger.

use std::{
    hash::{BuildHasher as _, RandomState},
    hint::black_box,
    iter,
    sync::atomic::{AtomicBool, AtomicU64, Ordering},
};

use crate::schema::Column;

/// The columns that it is about.
pub(crate) const FILTERED: [Column; 2] = [Column::Records, Column::Subjects];

/// Four mebibytes. Of the keys that are not there, one in 130 is looked for on the disk when there are two million,
/// and one in five when there are ten million.
const WORDS: usize = 1 << 19;

pub(crate) struct KeyFilter {
    /// A key's three bits are in one word: its place is never in the processor's caches, and each visit takes long.
    words: Box<[AtomicU64]>,
    /// Random, so that nobody outside can choose keys that share their bits.
    hasher: RandomState,
    /// Whether the keys are in here that were stored before it was made.
    is_whole: AtomicBool,
}

impl KeyFilter {
    pub(crate) fn new() -> Self {
        let words = iter::repeat_with(AtomicU64::default).take(WORDS).collect();
        Self { words, hasher: RandomState::new(), is_whole: AtomicBool::new(false) }
    }

    /// Keys are stored, or are about to be. Other threads see that through the write that follows, or `set_whole`.
    pub(crate) fn add<'a>(&self, keys: impl IntoIterator<Item = (Column, &'a [u8])>) {
        for (word, bits) in self.fetch(keys) {
            word.fetch_or(bits, Ordering::Relaxed);
        }
    }

    /// Every key that was stored earlier has been added.
    pub(crate) fn set_whole(&self) {
        self.is_whole.store(true, Ordering::Release);
    }

    /// Whether it is certain that a key is not stored.
    pub(crate) fn excludes(&self, column: Column, key: &[u8]) -> bool {
        self.is_whole.load(Ordering::Acquire)
            && self.place(column, key).is_some_and(|(word, bits)| word.load(Ordering::Relaxed) & bits != bits)
    }

    /// These keys are about to be asked for.
    pub(crate) fn expect<'a>(&self, keys: impl IntoIterator<Item = (Column, &'a [u8])>) {
        self.fetch(keys);
    }

    /// The places of keys, read into the processor's cache: with nothing between the reads, it waits for many at once.
    fn fetch<'a>(&self, keys: impl IntoIterator<Item = (Column, &'a [u8])>) -> Vec<(&AtomicU64, u64)> {
        let places = Vec::from_iter(keys.into_iter().filter_map(|(column, key)| self.place(column, key)));
        black_box(places.iter().fold(0, |all, (word, _)| all | word.load(Ordering::Relaxed)));
        places
    }

    /// The word of a key, and its bits there.
    fn place(&self, column: Column, key: &[u8]) -> Option<(&AtomicU64, u64)> {
        let hash = FILTERED.contains(&column).then(|| self.hasher.hash_one(key))?;
        let [first, second, third, _, word @ ..] = hash.to_le_bytes();
        let bits = [first, second, third].into_iter().fold(0, |bits, bit| bits | 1_u64.rotate_left(bit.into()));
        Some((self.words.get(usize::try_from(u32::from_le_bytes(word)).ok()? % WORDS)?, bits))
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
        let keys = Vec::from_iter((0..200_000).map(u32::to_be_bytes));
        filter.add(keys.iter().map(|key| (Column::Records, key.as_slice())));
        assert_eq!(excluded(Column::Records, 200_000..210_000), 0, "it does not know what was stored before");
        filter.set_whole();
        assert_eq!(excluded(Column::Records, 0..200_000), 0);
        assert!(9_900 < excluded(Column::Records, 200_000..210_000));
        assert_eq!(excluded(Column::Entries, 200_000..210_000), 0);
    }
}
