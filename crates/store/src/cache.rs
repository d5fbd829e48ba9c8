//! What executing a block asks for again and again: most records read the same group, rule set, meeting and people.
//!
//! Nothing comes in but what was read from the disk, and a block that is committed takes out what it changes. So no
//! proposal leaves a trace here, and a node that has run for long reads what one reads that has just started.
#![expect(clippy::disallowed_types, reason = "the table is looked into, and never walked")]

use std::{
    collections::{BTreeMap, HashMap},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use plenary_core::{BlockId, Digest, NodeId, Subject, record::id_of};
use plenary_procedure::{
    execute::{Delta, ReadEntry, Slot},
    state::SubjectState,
};

use crate::{schema::Column, value::StoredSubject};

/// What the subjects that have come in may weigh before all are forgotten: enough for 10,000 participants.
const BYTES_MAX: usize = 12 << 20;

/// The same for entries: those of the rule sets, which every record cites, and what a few others refer to.
const ENTRIES_MAX: usize = 32;

/// The same for nodes of the trees: each block needs those beside the paths of the same slots, and at the right edges.
const NODES_MAX: usize = 16_384;

pub(crate) struct Cache(Mutex<Memory>);

struct Memory {
    /// The block after which all this is so.
    after: BlockId,
    subjects: HashMap<Subject, Option<StoredSubject>>,
    bytes: usize,
    /// By their indexes, each with its record's id; they never change.
    entries: BTreeMap<u64, (Digest, Arc<ReadEntry>)>,
    /// By the column of their tree; those of the log never change.
    nodes: BTreeMap<(Column, NodeId), Digest>,
}

impl Cache {
    pub(crate) fn new(after: BlockId) -> Self {
        let (subjects, entries, nodes) = Default::default();
        Self(Mutex::new(Memory { after, subjects, bytes: 0, entries, nodes }))
    }

    /// The state of `subject` after `block`; `read` gets it from the disk, with its encoded length.
    pub(crate) fn state<E>(
        &self,
        (block, subject): (BlockId, &Subject),
        read: impl FnOnce() -> Result<Option<(StoredSubject, usize)>, E>,
    ) -> Result<Option<Arc<SubjectState>>, E> {
        if let Some(known) = self.after(block).and_then(|memory| memory.subjects.get(subject).cloned()) {
            return Ok(known.map(|known| known.state));
        }
        let (stored, bytes) = read()?.unzip();
        // The next block may have been committed meanwhile.
        if let Some(mut memory) = self.after(block) {
            if BYTES_MAX < memory.bytes {
                memory.subjects.clear();
                memory.bytes = 0;
            }
            let weight = bytes.map_or(0, |bytes| bytes.saturating_add(size_of::<SubjectState>()));
            memory.bytes = memory.bytes.saturating_add(weight).saturating_add(Subject::BYTES_MAX);
            memory.subjects.insert(subject.clone(), stored.clone());
        }
        Ok(stored.map(|stored| stored.state))
    }

    /// The slot of `subject` after `block`; `read` gets it from the disk, unless it has come with the state.
    pub(crate) fn slot<E>(
        &self,
        (block, subject): (BlockId, &Subject),
        read: impl FnOnce() -> Result<Option<Slot>, E>,
    ) -> Result<Option<Slot>, E> {
        let known = self.after(block).and_then(|memory| Some(memory.subjects.get(subject)?.as_ref().map(|it| it.slot)));
        known.map_or_else(read, Ok)
    }

    /// A node of a tree after `block`; `read` folds it from what is on the disk.
    pub(crate) fn node<E>(
        &self,
        (block, node): (BlockId, (Column, NodeId)),
        read: impl FnOnce() -> Result<Option<Digest>, E>,
    ) -> Result<Option<Digest>, E> {
        if let Some(known) = self.after(block).and_then(|memory| memory.nodes.get(&node).copied()) {
            return Ok(Some(known));
        }
        let found = read()?;
        if let Some((hash, mut memory)) = found.zip(self.after(block)) {
            if NODES_MAX <= memory.nodes.len() {
                memory.nodes.clear();
            }
            memory.nodes.insert(node, hash);
        }
        Ok(found)
    }

    /// Where the record `id` stands, if its entry is here.
    pub(crate) fn record_index(&self, id: &Digest) -> Option<u64> {
        self.lock().entries.iter().find(|(_, (of, _))| of == id).map(|(index, _)| *index)
    }

    /// The entry at `index`, which is within the log; `read` gets it from the disk.
    pub(crate) fn entry<E>(
        &self,
        index: u64,
        read: impl FnOnce() -> Result<Option<Vec<u8>>, E>,
    ) -> Result<Option<Arc<ReadEntry>>, E> {
        if let Some((_, known)) = self.lock().entries.get(&index) {
            return Ok(Some(Arc::clone(known)));
        }
        let found = read()?.and_then(|bytes| Some((id_of(&bytes), Arc::new(ReadEntry::of(&bytes)?))));
        let mut memory = self.lock();
        if ENTRIES_MAX <= memory.entries.len() {
            memory.entries.clear();
        }
        memory.entries.extend(found.clone().map(|found| (index, found)));
        Ok(found.map(|(_, entry)| entry))
    }

    /// The next block is written.
    pub(crate) fn advance(&self, delta: &Delta) {
        let mut memory = self.lock();
        for subject in delta.slots.keys() {
            memory.subjects.remove(subject);
        }
        for node in delta.slot_nodes.keys() {
            memory.nodes.remove(&(Column::SlotNodes, *node));
        }
        memory.after = delta.head.block;
    }

    /// What is known, if that is of the ledger after `block`.
    fn after(&self, block: BlockId) -> Option<MutexGuard<'_, Memory>> {
        Some(self.lock()).filter(|memory| memory.after == block)
    }

    fn lock(&self) -> MutexGuard<'_, Memory> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use plenary_tests::{
        keys::subject,
        ledger::{Ledger, Validators},
    };

    use super::*;

    const BLOCK: BlockId = BlockId::from_digest(Digest::ZERO);

    /// Has `ask` look for one thing after the other; it is given what to call when it has to read.
    fn holds_no_more_than(most: usize, ask: impl Fn(&Cache, u64, &dyn Fn())) {
        let cache = Cache::new(BLOCK);
        let reads = |number| {
            let has_read = Cell::new(false);
            ask(&cache, number, &|| has_read.set(true));
            has_read.get()
        };
        let most = u64::try_from(most).unwrap();
        assert!((0..most).all(reads));
        assert!(!(0..most).any(reads), "there is room for these");
        assert!(reads(most) && reads(0), "one more has to make room");
    }

    #[test]
    fn nodes_are_kept_up_to_a_bound() {
        holds_no_more_than(NODES_MAX, |cache, index, reading| {
            let read = || Ok::<_, ()>(Some(Digest::ZERO)).inspect(|_| reading());
            cache.node((BLOCK, (Column::LogNodes, NodeId { level: 0, index })), read).unwrap();
        });
    }

    /// Any client can ask for these.
    #[test]
    fn subjects_that_do_not_exist_are_kept_up_to_a_bound() {
        holds_no_more_than(BYTES_MAX / Subject::BYTES_MAX + 1, |cache, number, reading| {
            let read = || Ok::<_, ()>(None).inspect(|_| reading());
            cache.state((BLOCK, &subject(&format!("fg-dlt/meeting/{number}"))), read).unwrap();
        });
    }

    #[test]
    fn entries_are_kept_up_to_a_bound() {
        let next = Validators { origin: "ledger.example/2", ..Validators::of_vectors(&["b"]) };
        let entry = &Ledger::found(Validators::of_vectors(&["a"])).continued("a", next).memory.entries[2];
        holds_no_more_than(ENTRIES_MAX, |cache, index, reading| {
            cache.entry(index, || Ok::<_, ()>(Some(entry.clone())).inspect(|_| reading())).unwrap();
        });
    }
}
