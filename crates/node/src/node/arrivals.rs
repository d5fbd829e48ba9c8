//! How the records of other nodes come to wait here: asked for if they are only named, verified, and kept.

use std::sync::Arc;

use bytes::Bytes;
use plenary_core::{Digest, Height, UnreadRecord, VerifiedRecord};
use plenary_net::{MessageId, PeerName, Topic};
use plenary_procedure::execute::{Base as _, Trial};
use plenary_store::View;
use tracing::debug;

use super::{
    Node, inclusion,
    mempool::Mempool,
    pacing,
    record_notes::RecordNote,
    verification::{Batch, Pace},
};
use crate::{clock, error::NodeError, shared::stages::Stage};

/// Messages whose records are being verified; with one more, the loop helps.
const ARRIVALS_MAX: usize = 16;

/// A message of records, while those that are new here are verified.
pub(super) struct Arrival {
    author: PeerName,
    id: MessageId,
    records: Arc<Batch>,
    /// The last block when they were found to be new.
    after: Height,
}

impl Node {
    pub(super) fn on_note(&mut self, author: PeerName, note: &RecordNote) -> Result<(), NodeError> {
        if !self.notes.takes(author, note) {
            return Ok(());
        }
        match note {
            RecordNote::Waiting(ids) => {
                let mut lacking = self.lacking(author, ids)?;
                // Those that came just before the note are still being verified.
                if !lacking.is_empty() && !self.arrivals.is_empty() {
                    self.take_arrivals(0)?;
                    lacking = self.lacking(author, &lacking)?;
                }
                if !lacking.is_empty() {
                    self.gossip.note(Some(author), &RecordNote::Lacking(lacking));
                }
            }
            RecordNote::Lacking(ids) => self.gossip.supply(author, ids.iter().filter_map(|id| self.mempool.get(id))),
            RecordNote::AllSent(block) => self.outlines.all_sent(author, *block),
        }
        Ok(())
    }

    /// Those of the records that wait at `author` that are wanted here.
    fn lacking(&mut self, author: PeerName, ids: &[Digest]) -> Result<Vec<Digest>, NodeError> {
        let view = self.shared.store.view()?;
        let mut lacking = Vec::new();
        for id in ids {
            if is_wanted(&mut self.mempool, &view, id, author)? {
                lacking.push(*id);
            }
        }
        Ok(lacking)
    }

    /// Has the records of a message verified that are new here.
    pub(super) fn on_records(&mut self, author: PeerName, files: Vec<Bytes>, id: MessageId) -> Result<(), NodeError> {
        let _stage = self.shared.stages.enter(Stage::Receive);
        let shared = Arc::clone(&self.shared);
        let view = shared.store.view()?;
        let mut new = Vec::with_capacity(files.len());
        let files = Vec::from_iter(UnreadRecord::all(files));
        view.expect_records(&Vec::from_iter(files.iter().map(UnreadRecord::id)));
        for file in files {
            let id = file.id();
            if is_wanted(&mut self.mempool, &view, &id, author)?
                || self.mempool.other_than(&id, &file.digest()).is_some()
            {
                new.push(file);
            }
        }
        let arrival = Arrival { author, id, records: Batch::of_hashed(new), after: view.head().height };
        // With a block's worth waiting, the rate counts, and each change of threads costs some of it.
        let pace = if self.mempool.len() < pacing::ENOUGH { Pace::Yielding } else { Pace::Steady };
        if !self.verifiers.begin(&arrival.records, pace) {
            return self.take_arrival(arrival);
        }
        self.arrivals.push_back(arrival);
        self.take_arrivals(ARRIVALS_MAX)
    }

    /// Takes in the messages that are verified, and helps with the oldest until no more than `most` are left.
    pub(super) fn take_arrivals(&mut self, most: usize) -> Result<(), NodeError> {
        loop {
            let is_pressing = most < self.arrivals.len();
            let Some(arrival) = self.arrivals.pop_front_if(|arrival| is_pressing || arrival.records.is_done()) else {
                return Ok(());
            };
            self.take_arrival(arrival)?;
        }
    }

    pub(super) fn take_arrival(&mut self, Arrival { author, id, records, after }: Arrival) -> Result<(), NodeError> {
        let _stage = self.shared.stages.enter(Stage::Receive);
        let was_empty = self.mempool.is_empty();
        let valid = match records.finish() {
            Ok(records) => Ok(self.let_wait(records, author, after)?),
            Err(error) => Err(error.into()),
        };
        self.judge_message((Topic::Records, author), id, valid);
        if was_empty || self.replica.round().is_none() {
            self.offer_records()?;
        }
        Ok(())
    }

    /// Keeps the records of `author` that there is room for, unless a block has taken them since `after`.
    fn let_wait(&mut self, records: Vec<VerifiedRecord>, author: PeerName, after: Height) -> Result<(), NodeError> {
        let view = (after != self.shared.store.head().height).then(|| self.shared.store.view()).transpose()?;
        if let Some(view) = &view {
            view.expect_records(&Vec::from_iter(records.iter().map(|record| record.raw().id())));
        }
        for record in records {
            let (id, file) = (record.raw().id(), record.raw());
            let is_taken = view.as_ref().map(|view| view.record_index(&id)).transpose()?.flatten().is_some();
            if self.displaces_other(&record)? {
                self.mempool.remove(&id);
            }
            if !is_taken
                && self.mempool.has_room_for_others(file)
                && self.shared.holds_back(file).is_none()
                && let Err(error) = self.mempool.insert(record, self.replica.height())
            {
                debug!(%error, "a record was not kept");
            }
            self.mempool.sent_by(&id, author);
        }
        self.note_waiting();
        Ok(())
    }

    /// Whether the line of `record` waits under other signatures, which give way to these.
    fn displaces_other(&self, record: &VerifiedRecord) -> Result<bool, NodeError> {
        let Some(waiting) = self.mempool.other_than(&record.raw().id(), &record.raw().digest()) else {
            return Ok(false);
        };
        let view = self.shared.store.view()?;
        let trial = Trial::open(self.shared.store.ledger(), &view, clock::now());
        trial.and_then(|trial| inclusion::displaces(&trial, record, waiting)).map_err(NodeError::from_execute)
    }
}

/// Takes note that `author` has a record; whether it is new here, and there is room for it.
fn is_wanted(mempool: &mut Mempool, view: &View<'_>, id: &Digest, author: PeerName) -> Result<bool, NodeError> {
    // A full mempool is no fault of the sender's; the record waits elsewhere.
    Ok(!mempool.sent_by(id, author) && mempool.has_room_for_any() && view.record_index(id)?.is_none())
}
