//! The ledger as it was after an earlier block.
//!
//! A node keeps the latest state alone. An earlier one is derived by replaying the
//! records up to its block; each must get the findings that the ledger has. What
//! cannot be derived is refused.

use std::{
    collections::BTreeMap,
    ops::Bound,
    sync::{Arc, Mutex, PoisonError},
};

use plenary_core::{Chain, Digest, Height, Name, Subject, Tile, VerifiedRecord, merkle::leaf_hash};
use plenary_procedure::{
    execute::{Head, Ledger, Slot},
    replay::{Found, Replay, founding_subjects},
    state::{Seat, SubjectState},
};
use plenary_rpc::{
    reader,
    view::{
        Answer, BlockView, ChangeView, CheckpointView, ContradictionView, DocumentCounts, DocumentView, NodeStatus,
        Peer, Reach, ReceiptView, SeenAt, SlotView, Software, SubjectView, Submission, ValidatorView, View, ViewError,
        Waited,
    },
};
use tokio::{sync::watch, time::Instant};

use crate::{
    limits::{self, can_derive},
    page::PageError,
};

/// An earlier state of the ledger, behind the same trait as the latest one.
pub(crate) struct HistoricalView {
    present: Arc<dyn View>,
    head: Head,
    slots: BTreeMap<Subject, Slot>,
    states: BTreeMap<Subject, SubjectState>,
    /// The policy that was in force, and its validators.
    policy: String,
    seats: Vec<Seat>,
}

/// The earlier states that were looked at most recently, the latest one last.
#[derive(Default)]
pub(crate) struct History(Mutex<Vec<Arc<HistoricalView>>>);

impl History {
    /// The ledger after the block at `height`. One is derived at a time.
    pub(crate) fn at(&self, present: &Arc<dyn View>, height: Height) -> Result<Arc<HistoricalView>, PageError> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(past) = known.iter().find(|past| past.head.height == height) {
            return Ok(Arc::clone(past));
        }
        let past = Arc::new(HistoricalView::derive(Arc::clone(present), height)?);
        if limits::PASTS <= known.len() {
            known.remove(0);
        }
        known.push(Arc::clone(&past));
        Ok(past)
    }
}

impl HistoricalView {
    fn derive(present: Arc<dyn View>, height: Height) -> Result<Self, PageError> {
        let block = present.block(height)?.ok_or(PageError::Future)?;
        if !can_derive(height, block.log.size) {
            return Err(PageError::TooLong);
        }
        let count = usize::try_from(height.records_in(block.log.size)).unwrap_or(usize::MAX);
        let entry = |index| -> Result<Vec<u8>, PageError> { present.entry(index)?.ok_or(PageError::Underivable) };
        let mut replay = Replay::found(present.ledger());
        let mut chains = Chains::default();
        let genesis = present.ledger();
        chains.join(&leaf_hash(genesis.first_entry()), &founding_subjects(genesis.founding()))?;
        for index in present.records(0, count)? {
            let entry = entry(index)?;
            let step = replay.take(&entry).map_err(|_| PageError::Underivable)?;
            if step.found != Found::Same {
                return Err(PageError::Underivable);
            }
            chains.join(&leaf_hash(&entry), &step.outcome.subjects)?;
        }
        let seal = leaf_hash(&entry(block.log.size.saturating_sub(1))?);
        let head = Head {
            height,
            time: block.seal.time,
            block: block.id,
            epoch: block.seal.epoch,
            policy: block.seal.policy,
            log: block.log,
            slots: block.seal.slots,
            seal,
        };
        let (policy, seats) = reader::epoch(present.as_ref(), block.seal.epoch)?;
        Ok(Self { present, head, slots: chains.0, states: replay.into_states(), policy, seats })
    }

    fn subject_view(&self, subject: &Subject, state: &SubjectState) -> Option<SubjectView> {
        let slot = *self.slots.get(subject)?;
        Some(SubjectView { subject: subject.clone(), slot, state: state.clone() })
    }
}

/// The chains of subjects, which get their slots in the order in which they appear.
#[derive(Default)]
struct Chains(BTreeMap<Subject, Slot>);

impl Chains {
    fn join(&mut self, leaf: &Digest, subjects: &[Subject]) -> Result<(), PageError> {
        for subject in subjects {
            let index = u64::try_from(self.0.len()).unwrap_or(u64::MAX);
            let slot = self.0.entry(subject.clone()).or_insert_with(|| Slot { index, chain: Chain::default() });
            slot.chain = slot.chain.with(leaf).ok_or(PageError::Underivable)?;
        }
        Ok(())
    }
}

impl View for HistoricalView {
    fn usual_group(&self) -> Option<&Name> {
        self.present.usual_group()
    }

    fn ledger(&self) -> &Ledger {
        self.present.ledger()
    }

    fn software(&self) -> Software {
        self.present.software()
    }

    fn status(&self) -> Result<NodeStatus, ViewError> {
        Ok(NodeStatus { head: self.head, ..self.present.status()? })
    }

    fn peers(&self) -> Result<Vec<Peer>, ViewError> {
        self.present.peers()
    }

    fn validators(&self) -> Result<Vec<ValidatorView>, ViewError> {
        let seen = self.present.validators()?;
        let told = |seat: &Seat| {
            let key = seat.validator_key().ok_or(ViewError::Unreadable)?;
            let now = seen.iter().find(|validator| validator.key == key).cloned();
            Ok(now.unwrap_or_else(|| ValidatorView {
                name: seat.name.0.clone(),
                organization: seat.organization.0.clone(),
                key,
                reach: Reach::Unreachable,
                last_height: None,
                last_seen: None,
                version: None,
            }))
        };
        self.seats.iter().map(told).collect()
    }

    fn contradictions(&self, from: SeenAt, limit: usize) -> Result<Vec<ContradictionView>, ViewError> {
        self.present.contradictions(from, limit)
    }

    fn policy(&self) -> Result<String, ViewError> {
        Ok(self.policy.clone())
    }

    fn head(&self) -> Result<Head, ViewError> {
        Ok(self.head)
    }

    fn growth(&self) -> watch::Receiver<u64> {
        self.present.growth()
    }

    fn block(&self, height: Height) -> Result<Option<BlockView>, ViewError> {
        if height <= self.head.height { self.present.block(height) } else { Ok(None) }
    }

    fn outline(&self, height: Height) -> Result<Option<BlockView>, ViewError> {
        if height <= self.head.height { self.present.outline(height) } else { Ok(None) }
    }

    fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, ViewError> {
        if index < self.head.log.size { self.present.entry(index) } else { Ok(None) }
    }

    fn visit_entries(&self, indexes: &[u64], visit: &mut dyn FnMut(u64, &[u8])) -> Result<(), ViewError> {
        self.present.visit_entries(indexes, visit)
    }

    fn records(&self, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        let mut records = self.present.records(from, limit)?;
        records.retain(|index| *index < self.head.log.size);
        Ok(records)
    }

    fn record_index(&self, id: &Digest) -> Result<Option<u64>, ViewError> {
        Ok(self.present.record_index(id)?.filter(|index| *index < self.head.log.size))
    }

    fn subject(&self, subject: &Subject) -> Result<Option<SubjectView>, ViewError> {
        Ok(self.states.get(subject).and_then(|state| self.subject_view(subject, state)))
    }

    fn chain(&self, subject: &Subject, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        let mut chain = self.present.chain(subject, from, limit)?;
        chain.retain(|index| *index < self.head.log.size);
        Ok(chain)
    }

    fn subjects(&self, prefix: &str, after: Option<&Subject>, limit: usize) -> Result<Vec<SubjectView>, ViewError> {
        let from = after.map_or(Bound::Unbounded, |after| Bound::Excluded(after.clone()));
        let later = self.states.range((from, Bound::Unbounded));
        let named = later
            .skip_while(|(subject, _)| subject.as_str() < prefix)
            .take_while(|(subject, _)| subject.as_str().starts_with(prefix));
        Ok(named.filter_map(|(subject, state)| self.subject_view(subject, state)).take(limit).collect())
    }

    fn checkpoint(&self) -> Result<Option<CheckpointView>, ViewError> {
        Ok(self.present.checkpoint()?.filter(|checkpoint| checkpoint.height <= self.head.height))
    }

    fn receipt(&self, index: u64) -> Result<Option<ReceiptView>, ViewError> {
        if index < self.head.log.size { self.present.receipt(index) } else { Ok(None) }
    }

    fn slot_proof(&self, _: &Subject, _: Height) -> Result<Option<SlotView>, ViewError> {
        Err(ViewError::NotHeld)
    }

    fn changes(&self) -> Result<Vec<ChangeView>, ViewError> {
        self.present.changes()
    }

    fn consistency(&self, old: u64, new: u64) -> Result<Vec<Digest>, ViewError> {
        self.present.consistency(old, new)
    }

    fn tile(&self, tile: &Tile) -> Result<Option<Vec<u8>>, ViewError> {
        self.present.tile(tile)
    }

    fn dossier(&self, _: &Subject, _: Height, _: Option<u64>) -> Result<Option<Vec<u8>>, ViewError> {
        Err(ViewError::NotHeld)
    }

    fn approval_dossier(&self, _: &Subject) -> Result<Option<Vec<u8>>, ViewError> {
        Err(ViewError::NotHeld)
    }

    fn document(&self, digest: &Digest) -> Result<DocumentView, ViewError> {
        let mut document = self.present.document(digest)?;
        document.named.retain(|index| *index < self.head.log.size);
        Ok(document)
    }

    fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        let mut named = self.present.naming(digest, from, limit)?;
        named.retain(|index| *index < self.head.log.size);
        Ok(named)
    }

    fn offers(&self, digest: &Digest) -> Result<bool, ViewError> {
        self.present.offers(digest)
    }

    fn erased_by(&self, digest: &Digest) -> Result<Option<Digest>, ViewError> {
        self.present.erased_by(digest)
    }

    fn documents(&self) -> Result<Option<DocumentCounts>, ViewError> {
        self.present.documents()
    }

    fn submit_all(&self, _: Vec<VerifiedRecord>) -> Answer<'_, Vec<Result<Submission, ViewError>>> {
        Box::pin(async { Err(ViewError::NotHeld) })
    }

    fn submit_and_wait(&self, _: VerifiedRecord, _: Instant) -> Answer<'_, Waited> {
        Box::pin(async { Err(ViewError::NotHeld) })
    }

    fn submission(&self, _: Digest) -> Answer<'_, Submission> {
        Box::pin(async { Err(ViewError::NotHeld) })
    }

    fn settled(&self, _: Digest, _: Instant) -> Answer<'_, Submission> {
        Box::pin(async { Err(ViewError::NotHeld) })
    }
}
