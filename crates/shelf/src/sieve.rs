//! Which documents cannot be on a shelf, told without the disk and in a fixed room.

use std::sync::atomic::{AtomicU64, Ordering};

use plenary_core::Digest;

/// A bit for the first 22 of each digest that was added: with 100,000 of them, one other in forty passes too.
#[derive(Debug)]
pub(crate) struct Sieve(Box<[AtomicU64]>);

impl Sieve {
    pub(crate) fn new() -> Self {
        Self((0..=u16::MAX).map(|_| AtomicU64::new(0)).collect())
    }

    pub(crate) fn add(&self, digest: &Digest) {
        if let Some((word, bit)) = self.place(digest) {
            word.fetch_or(bit, Ordering::SeqCst);
        }
    }

    pub(crate) fn may_have(&self, digest: &Digest) -> bool {
        self.place(digest).is_none_or(|(word, bit)| word.load(Ordering::SeqCst) & bit != 0)
    }

    fn place(&self, digest: &Digest) -> Option<(&AtomicU64, u64)> {
        let [high, low, bit, ..] = *digest.as_bytes();
        Some((self.0.get(usize::from(u16::from_be_bytes([high, low])))?, 1 << (bit >> 2)))
    }
}
