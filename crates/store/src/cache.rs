//! Decoded states, kept from block to block: most records read the same group, rule set, meeting and people.
//!
//! Nothing comes in but what was read from the disk, and a block that is committed takes out what it changes. So no
//! proposal leaves a trace here, and a node that has run for long reads what one reads that has just started.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use plenary_core::{BlockId, Subject};
use plenary_procedure::{execute::Delta, state::SubjectState};

/// What the states that have come in may weigh before all are forgotten: enough for 10,000 participants.
const BYTES_MAX: usize = 12 << 20;

pub(crate) struct StateCache(Mutex<States>);

struct States {
    /// The block after which they are so.
    after: BlockId,
    known: BTreeMap<Subject, Option<Arc<SubjectState>>>,
    bytes: usize,
}

impl StateCache {
    pub(crate) const fn new(after: BlockId) -> Self {
        Self(Mutex::new(States { after, known: BTreeMap::new(), bytes: 0 }))
    }

    /// The state of `subject` after `block`; `read` gets it from the disk, with its encoded length.
    pub(crate) fn get<E>(
        &self,
        (block, subject): (BlockId, &Subject),
        read: impl FnOnce() -> Result<Option<(Arc<SubjectState>, usize)>, E>,
    ) -> Result<Option<Arc<SubjectState>>, E> {
        let current = || Some(self.lock()).filter(|states| states.after == block);
        if let Some(known) = current().and_then(|states| states.known.get(subject).cloned()) {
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
            states.known.insert(subject.clone(), state.clone());
        }
        Ok(state)
    }

    /// The next block is written.
    pub(crate) fn advance(&self, delta: &Delta) {
        let mut states = self.lock();
        for subject in delta.states.keys() {
            states.known.remove(subject);
        }
        states.after = delta.head.block;
    }

    fn lock(&self) -> MutexGuard<'_, States> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
