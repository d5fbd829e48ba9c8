//! Decoded states and entries, kept from block to block: most records read the same group, rule set, meeting and people.
//!
//! Nothing comes in but what was read from the disk, and a block that is committed takes out what it changes. So no
//! proposal leaves a trace here, and a node that has run for long reads what one reads that has just started.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use plenary_core::{BlockId, Subject, SubjectKey};
use plenary_procedure::{
    execute::{Delta, ReadEntry},
    state::SubjectState,
};

/// What the states that have come in may weigh before all are forgotten: enough for 10,000 participants.
const BYTES_MAX: usize = 12 << 20;

/// The same for entries: those of the rule sets, which every record cites, and what a few others refer to.
const ENTRIES_MAX: usize = 32;

pub(crate) struct Cache(Mutex<States>);

struct States {
    /// The block after which they are so.
    after: BlockId,
    known: BTreeMap<SubjectKey, Option<Arc<SubjectState>>>,
    bytes: usize,
    /// By their indexes; they never change.
    entries: BTreeMap<u64, Arc<ReadEntry>>,
}

impl Cache {
    pub(crate) const fn new(after: BlockId) -> Self {
        Self(Mutex::new(States { after, known: BTreeMap::new(), bytes: 0, entries: BTreeMap::new() }))
    }

    /// The state of `subject` after `block`; `read` gets it from the disk, with its encoded length.
    pub(crate) fn get<E>(
        &self,
        (block, subject): (BlockId, &Subject),
        read: impl FnOnce() -> Result<Option<(Arc<SubjectState>, usize)>, E>,
    ) -> Result<Option<Arc<SubjectState>>, E> {
        let key = SubjectKey::of(subject);
        let current = || Some(self.lock()).filter(|states| states.after == block);
        if let Some(known) = current().and_then(|states| states.known.get(&key).cloned()) {
            return Ok(known);
        }
        let (state, bytes) = read()?.unzip();
        // The next block may have been committed meanwhile.
        if let Some(mut states) = current() {
            if BYTES_MAX < states.bytes {
                (states.known, states.bytes) = (BTreeMap::new(), 0);
            }
            let weight = bytes.map_or(0, |bytes| bytes.saturating_add(size_of::<SubjectState>()));
            states.bytes = states.bytes.saturating_add(weight).saturating_add(Subject::BYTES_MAX);
            states.known.insert(key, state.clone());
        }
        Ok(state)
    }

    /// The entry at `index`, which is within the log; `read` gets it from the disk.
    pub(crate) fn entry<E>(
        &self,
        index: u64,
        read: impl FnOnce() -> Result<Option<Arc<ReadEntry>>, E>,
    ) -> Result<Option<Arc<ReadEntry>>, E> {
        if let Some(known) = self.lock().entries.get(&index) {
            return Ok(Some(Arc::clone(known)));
        }
        let (entry, mut states) = (read()?, self.lock());
        if ENTRIES_MAX <= states.entries.len() {
            states.entries.clear();
        }
        states.entries.extend(entry.clone().map(|entry| (index, entry)));
        Ok(entry)
    }

    /// The next block is written.
    pub(crate) fn advance(&self, delta: &Delta) {
        let mut states = self.lock();
        for subject in delta.states.keys() {
            states.known.remove(&SubjectKey::of(subject));
        }
        states.after = delta.head.block;
    }

    fn lock(&self) -> MutexGuard<'_, States> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
