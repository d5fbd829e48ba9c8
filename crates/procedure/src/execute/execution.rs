//! A block in the making: each record is taken or refused, and in the end all roots follow.

use std::{
    cell::RefCell,
    collections::{BTreeMap, btree_map::Entry},
    sync::Arc,
};

use plenary_core::{
    Chain, Digest, Name, RecordEntry, Seal, Subject, SubjectKey, Tree, TreeError, VerifiedRecord, merkle,
};

use super::{Base, Delta, ExecuteError, Head, LogNodes, Slot, SlotNodes};
use crate::{
    act::{
        context::{Context, ReadEntry},
        judgement::Judgement,
    },
    apply::{self, ApplyError, View},
    record::{RecordRefusal, Refusal},
    state::{SubjectState, Validators},
};

/// A block in the making.
pub(super) struct Execution<'a, B: Base> {
    base: &'a B,
    first: u64,
    entries: Vec<Vec<u8>>,
    /// Subjects that have a slot, those that the block gives one among them.
    slots_given: u64,
    /// The subjects that were read or changed: records of one block mostly read the same.
    known: RefCell<BTreeMap<SubjectKey, Known>>,
    /// The same of entries: each record of a group reads that of its rule set.
    read_entries: RefCell<BTreeMap<Digest, Arc<ReadEntry>>>,
    records: BTreeMap<Digest, u64>,
}

/// A subject as the block has left it so far.
struct Known {
    state: Option<Arc<SubjectState>>,
    changed: Option<Joined>,
}

/// What a block adds to a subject's chain. No rule reads a chain's head, so all entries are hashed in the end, together.
struct Joined {
    /// The subject's slot, with the chain as it was before the block.
    slot: Slot,
    /// The places of the entries in the block.
    entries: Vec<usize>,
}

impl Joined {
    fn chain_length(&self) -> u64 {
        self.slot.chain.count.saturating_add(u64::try_from(self.entries.len()).unwrap_or(u64::MAX))
    }

    /// The slot after a block with these leaves, unless the chain is full.
    fn slot_after(&self, leaves: &[Digest]) -> Option<Slot> {
        let chain = self.entries.iter().try_fold(self.slot.chain, |chain, at| chain.with(leaves.get(*at)?))?;
        Some(Slot { chain, ..self.slot })
    }
}

/// What a record would do to the ledger.
pub(super) struct Judged {
    entry: Vec<u8>,
    judgement: Judgement,
}

impl<B: Base> View for Execution<'_, B> {
    type Error = B::Error;

    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, Self::Error> {
        Ok(self.shared_state(subject)?.map(Arc::unwrap_or_clone))
    }

    fn shared_state(&self, subject: &Subject) -> Result<Option<Arc<SubjectState>>, Self::Error> {
        Ok(match self.known.borrow_mut().entry(SubjectKey::of(subject)) {
            Entry::Occupied(known) => known.get().state.clone(),
            Entry::Vacant(new) => {
                new.insert(Known { state: self.base.shared_state(subject)?, changed: None }).state.clone()
            }
        })
    }

    fn entry(&self, record: &Digest) -> Result<Option<Vec<u8>>, Self::Error> {
        let Some(index) = self.index_of(record)? else {
            return Ok(None);
        };
        match index.checked_sub(self.first) {
            Some(at) => Ok(usize::try_from(at).ok().and_then(|at| self.entries.get(at)).cloned()),
            None => self.base.entry(index),
        }
    }

    fn shared_entry(&self, record: &Digest) -> Result<Option<Arc<ReadEntry>>, Self::Error> {
        if let Some(entry) = self.read_entries.borrow().get(record) {
            return Ok(Some(Arc::clone(entry)));
        }
        // What is not there may be taken later in this block.
        let entry = match self.index_of(record)? {
            Some(index) if index < self.first => self.base.shared_entry(index)?,
            Some(_) => self.entry(record)?.and_then(|entry| ReadEntry::of(&entry)).map(Arc::new),
            None => None,
        };
        self.read_entries.borrow_mut().extend(entry.clone().map(|entry| (*record, entry)));
        Ok(entry)
    }

    fn chain_length(&self, subject: &Subject) -> Result<u64, Self::Error> {
        match self.known.borrow().get(&SubjectKey::of(subject)).and_then(|known| known.changed.as_ref()) {
            Some(joined) => Ok(joined.chain_length()),
            None => Ok(self.base.slot(subject)?.map_or(0, |slot| slot.chain.count)),
        }
    }
}

impl<'a, B: Base> Execution<'a, B> {
    pub(super) fn open(base: &'a B) -> Self {
        let head = base.head();
        Self {
            base,
            first: head.log.size,
            entries: Vec::new(),
            slots_given: head.slots.size,
            known: RefCell::default(),
            read_entries: RefCell::default(),
            records: BTreeMap::new(),
        }
    }

    /// The index of a record's entry, those of this block among them.
    fn index_of(&self, record: &Digest) -> Result<Option<u64>, B::Error> {
        match self.records.get(record) {
            Some(index) => Ok(Some(*index)),
            None => self.base.record_index(record),
        }
    }

    /// The validators as the block leaves them, which tell its epoch: a change is in force two blocks later, but
    /// those of a ledger that continues another are so from its first block on.
    pub(super) fn validators(&self) -> Result<Validators, ExecuteError<B::Error>> {
        super::validators_of(|subject| View::state(self, subject))
    }

    /// Takes a record, or says why it cannot be taken; then nothing has changed.
    pub(super) fn take(
        &mut self,
        record: &VerifiedRecord,
        context: &Context,
    ) -> Result<Result<(), Refusal>, ExecuteError<B::Error>> {
        let Judged { entry, judgement } = match self.judge(record, context)? {
            Ok(judged) => judged,
            Err(refusal) => return Ok(Err(refusal)),
        };
        self.records.insert(record.raw().id(), self.first.saturating_add(self.count()));
        self.append(entry, judgement.changes())?;
        Ok(Ok(()))
    }

    /// What a record would do, or why it cannot be taken.
    pub(super) fn judge(
        &self,
        record: &VerifiedRecord,
        context: &Context,
    ) -> Result<Result<Judged, Refusal>, ExecuteError<B::Error>> {
        let id = record.raw().id();
        if self.index_of(&id).map_err(ExecuteError::Base)?.is_some() {
            return Ok(Err(RecordRefusal::SameRecord(id).into()));
        }
        let judgement = match apply::apply_in_block(record.raw(), context, self) {
            Ok(judgement) => judgement,
            Err(ApplyError::Refused(refusal)) => return Ok(Err(*refusal)),
            Err(ApplyError::View(error)) => return Err(ExecuteError::Base(error)),
        };
        // What no store can keep would stop every node at this block, once it is decided.
        if let Some((subject, _)) =
            judgement.changes().find(|(subject, state)| !self.has(subject, state) && !state.is_storable())
        {
            return Ok(Err(RecordRefusal::Full(subject.clone()).into()));
        }
        let (file, outcome) = (record.raw().bytes(), judgement.outcome(context).ok());
        let entry = outcome.and_then(|outcome| RecordEntry { file, outcome: &outcome }.join().ok());
        Ok(entry.map(|entry| Judged { entry, judgement }).ok_or_else(|| RecordRefusal::EntryTooLong.into()))
    }

    /// How many entries the block has so far.
    fn count(&self) -> u64 {
        u64::try_from(self.entries.len()).unwrap_or(u64::MAX)
    }

    /// Whether `subject` is in this state already, as it is where a record only joins its chain.
    fn has(&self, subject: &Subject, state: &Arc<SubjectState>) -> bool {
        self.known.borrow().get(&SubjectKey::of(subject)).is_some_and(|known| known.state.as_ref() == Some(state))
    }

    /// Appends an entry, which joins the chains of these subjects and leaves them in these states.
    pub(super) fn append<'s>(
        &mut self,
        entry: Vec<u8>,
        changes: impl IntoIterator<Item = (&'s Subject, &'s Arc<SubjectState>)>,
    ) -> Result<(), ExecuteError<B::Error>> {
        let at = self.entries.len();
        self.entries.push(entry);
        for (subject, state) in changes {
            let known = self.known.get_mut().entry(SubjectKey::of(subject));
            let known = known.or_insert(Known { state: None, changed: None });
            known.state = Some(Arc::clone(state));
            if let Some(joined) = &mut known.changed {
                joined.entries.push(at);
                continue;
            }
            let stored = self.base.slot(subject).map_err(ExecuteError::Base)?;
            let slot = stored.unwrap_or_else(|| Slot { index: self.slots_given, chain: Chain::default() });
            if stored.is_none() {
                self.slots_given = slot.index.checked_add(1).ok_or(ExecuteError::Unsound("a tree is full"))?;
            }
            known.changed = Some(Joined { slot, entries: vec![at] });
        }
        Ok(())
    }

    /// The tree of slots after the block, from one of `size`: a slot that many records touch is hashed once.
    fn slot_tree(
        &self,
        size: u64,
        changed: &BTreeMap<Subject, Slot>,
    ) -> Result<Tree<SlotNodes<'a, B>>, ExecuteError<B::Error>> {
        let mut tree = Tree::open(SlotNodes(self.base), size);
        let texts = Vec::from_iter(changed.iter().map(|(subject, slot)| slot.chain.slot_leaf(subject)));
        let mut leaves = BTreeMap::from_iter(changed.values().map(|slot| slot.index).zip(merkle::leaf_hashes(&texts)));
        let new = leaves.split_off(&size);
        tree.update_all(leaves).map_err(unsound)?;
        tree.append_all(new.into_values().collect()).map_err(unsound)?;
        Ok(tree)
    }

    /// Closes the block with its seal. `at` tells height and time; the name of
    /// the block is not known yet, since its header names the roots found here.
    pub(super) fn close(mut self, at: Head, proposer: Option<Name>) -> Result<Delta, ExecuteError<B::Error>> {
        let mut changed: Vec<_> = (self.known.take().into_iter())
            .filter_map(|(key, known)| Some((key.into_subject(), known.changed?, known.state?)))
            .collect();
        changed.sort_unstable_by(|(one, ..), (other, ..)| one.cmp(other));
        let mut leaves = merkle::leaf_hashes(&self.entries);
        let after = changed.iter().map(|(subject, joined, _)| Some((subject.clone(), joined.slot_after(&leaves)?)));
        let changed_slots = after.collect::<Option<_>>().ok_or(ExecuteError::Unsound("a subject's chain is full"))?;
        let slot_tree = self.slot_tree(at.slots.size, &changed_slots)?;
        let slots = slot_tree.head().map_err(unsound)?;
        let slot_nodes = slot_tree.into_changes();
        let seal = Seal {
            height: at.height,
            time: at.time,
            proposer,
            epoch: at.epoch,
            policy: at.policy,
            first: self.first,
            count: self.count(),
            prev: at.seal,
            slots,
        };
        let entry = seal.to_line().map_err(|_| ExecuteError::Unsound("a number has left its range"))?;
        let seal = merkle::leaf_hash(&entry);
        self.entries.push(entry);
        leaves.push(seal);
        let mut log_tree = Tree::open(LogNodes(self.base), self.first);
        log_tree.append_all(leaves).map_err(unsound)?;
        let log = log_tree.head().map_err(unsound)?;
        Ok(Delta {
            head: Head { log, slots, seal, ..at },
            first: self.first,
            entries: self.entries,
            log_nodes: log_tree.into_changes(),
            slot_nodes,
            slots: changed_slots,
            states: changed.into_iter().map(|(subject, _, state)| (subject, state)).collect(),
            records: self.records,
        })
    }
}

fn unsound<E>(error: TreeError<E>) -> ExecuteError<E> {
    match error {
        TreeError::Nodes(error) => ExecuteError::Base(error),
        TreeError::Missing { .. } => ExecuteError::Unsound("a node of a tree is missing"),
        TreeError::Index { .. } => ExecuteError::Unsound("a slot is beyond the tree of slots"),
        TreeError::Sizes { .. } | TreeError::Full => ExecuteError::Unsound("a tree is full"),
    }
}
