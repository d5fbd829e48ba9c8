//! What the loop does with the messages of other nodes, and how its own leave.

use std::sync::Arc;

use bytes::Bytes;
use plenary_consensus::{Input, Message, Proposal, wire};
use plenary_core::{Block, CodecError, Digest, Height, RecordError, UnreadRecord, VerifiedRecord};
use plenary_net::{Events, MessageId, PeerName, Topic};
use plenary_procedure::execute::Base as _;
use plenary_store::View;
use thiserror::Error;
use tokio::time::Instant;
use tracing::debug;

use super::{
    Node,
    mempool::Mempool,
    message_log,
    outlines::{OutlineMessage, Reply},
    pacing,
    record_gossip::RecordGossip,
    record_notes::RecordNote,
    verification::{Batch, Pace},
};
use crate::{
    checkpoints::cosigning::CosigningError,
    clock,
    error::NodeError,
    peers::{publish_encoded, send_over_link},
    shared::{stages::Stage, status::ClockReading},
};

/// Messages whose records are being verified; with one more, the loop helps.
const ARRIVALS_MAX: usize = 16;

/// What is wrong with a message of another node.
#[derive(Debug, Error)]
enum InvalidMessage {
    /// It is not encoded as it must be.
    #[error(transparent)]
    Codec(#[from] CodecError),
    /// It holds what is no record, or has no valid signature.
    #[error(transparent)]
    Record(#[from] RecordError),
    /// It is no cosignature.
    #[error(transparent)]
    Cosignature(#[from] CosigningError),
}

/// A message of records, while those that are new here are verified.
pub(super) struct Arrival {
    author: PeerName,
    id: MessageId,
    records: Arc<Batch>,
    /// The last block when they were found to be new.
    after: Height,
}

impl Node {
    /// Sends a message of the replica to all others. What does not get through, it says again.
    pub(super) fn send(&mut self, message: &Message) {
        if let Message::Vote(_) = message {
            self.shared.status.update(|status| status.voted = Some(clock::now()));
        }
        if let Message::Proposal(proposal) = message {
            let (now, peers) = (clock::now(), self.other_validators());
            if !self.repeats.take_proposal(proposal, now, peers) {
                return;
            }
            let is_linked = self.net.is_linked();
            if let Some(outline) = self.outlines.of(proposal, is_linked) {
                self.gossip.flush(now);
                send_over_link(&self.net, None, Topic::Agreement, outline.encode());
                if is_linked {
                    return;
                }
            }
        }
        publish_encoded(&self.net, Topic::Agreement, wire::encode(message));
    }

    pub(super) fn on_message(
        &mut self,
        (topic, author): (Topic, PeerName),
        bytes: &Bytes,
        id: MessageId,
    ) -> Result<(), NodeError> {
        let valid = match topic {
            Topic::Agreement => self.on_agreement(author, bytes, &id),
            Topic::Cosignatures => self.checkpoints.receive(author, bytes)?.map_err(InvalidMessage::from),
            Topic::Records => match RecordNote::decode(bytes).filter(|_| id.is_direct()) {
                Some(Ok(note)) => return self.on_note(author, &note),
                Some(Err(error)) => Err(error.into()),
                None => match RecordGossip::decode(bytes) {
                    Ok(files) => return self.on_records(author, files, id),
                    Err(error) => Err(error.into()),
                },
            },
        };
        self.judge_message((topic, author), id, valid);
        Ok(())
    }

    /// Lets a message be passed on, or has its author cut off.
    fn judge_message(&mut self, (topic, author): (Topic, PeerName), id: MessageId, valid: Result<(), InvalidMessage>) {
        let answer = match valid {
            Ok(()) => self.net.accept(id),
            Err(why) => {
                self.peers.report(author, topic.name(), &why);
                self.net.reject(id)
            }
        };
        if let Err(error) = answer {
            debug!(%error, "a message was not passed on");
        }
    }

    fn on_agreement(&mut self, author: PeerName, bytes: &[u8], id: &MessageId) -> Result<(), InvalidMessage> {
        match OutlineMessage::decode(bytes).filter(|_| id.is_direct()).transpose()? {
            Some(OutlineMessage::Outline(outline)) => {
                match outline.of_known_block(|id| self.replica.proposed_block(id)) {
                    Some(proposal) => self.hear(author, Message::Proposal(proposal)),
                    None => self.outlines.add(author, outline),
                }
            }
            Some(OutlineMessage::Want(block)) => match self.outlines.reply_to(author, block) {
                Some(Reply::AllSent) => self.gossip.note(Some(author), &RecordNote::AllSent(block)),
                Some(Reply::Whole(proposal)) => {
                    let whole = wire::encode(&Message::Proposal(proposal));
                    send_over_link(&self.net, Some(author), Topic::Agreement, whole);
                }
                None => {}
            },
            None => {
                let message = wire::decode(bytes)?;
                if matches!(message, Message::Vote(_)) && !id.is_direct() {
                    self.shared.status.update(|status| status.peer(author).gossiped = Some(clock::now()));
                }
                if let Message::Proposal(proposal) = &message {
                    self.outlines.came_whole(author, &proposal.head);
                }
                self.hear(author, message);
            }
        }
        Ok(())
    }

    /// Hands the replica the proposals whose outlines can be filled in, and asks for those that cannot.
    pub(super) fn fill_in_outlines(&mut self, events: &Events) -> Result<(), NodeError> {
        loop {
            for (author, (proposal, records)) in self.outlines.fill_in(&self.mempool, self.replica.height()) {
                self.executor.filled_in(proposal.head.block, records);
                self.hear(author, Message::Proposal(proposal));
            }
            if !self.outlines.is_waiting() {
                return Ok(());
            }
            // One at a time, lest the vote wait for records that came after those of the block.
            let Some(oldest) = self.arrivals.pop_front() else { break };
            self.take_arrival(oldest)?;
        }
        for (peer, want) in self.outlines.take_overdue(clock::now(), events.has_records()) {
            debug!(%peer, "a proposal names records that are not here");
            send_over_link(&self.net, Some(peer), Topic::Agreement, want.encode());
        }
        Ok(())
    }

    fn hear(&mut self, author: PeerName, message: Message) {
        message_log::write_down(&message);
        let now = clock::now();
        self.shared.status.heard_from(author, message.decided(), now);
        match &message {
            Message::Vote(_) => self.shared.status.update(|status| status.peer(author).voted = Some(now)),
            // What is proposed again has the time of when it was proposed first.
            Message::Proposal(Proposal { head, block }) if head.valid_round.is_none() && self.tells_time(block) => {
                let clock = ClockReading { said: block.header.time, at: now, came: Instant::now() };
                self.shared.status.update(|status| status.peer(author).read_clock(clock));
            }
            Message::Proposal(_)
            | Message::Bundle(_)
            | Message::Commit(_)
            | Message::DoubleSignRequest(_)
            | Message::DoubleSignResponse(_) => {}
        }
        if !self.shared.status.is_disk_full() {
            self.inputs.push_back(Input::Received(message));
        }
    }

    /// Whether a block's time is its proposer's clock, and not only the least that it may be.
    fn tells_time(&self, block: &Block) -> bool {
        self.shared.store.head().time.plus_ms(1) < block.header.time
    }

    fn on_note(&mut self, author: PeerName, note: &RecordNote) -> Result<(), NodeError> {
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
    fn on_records(&mut self, author: PeerName, files: Vec<Bytes>, id: MessageId) -> Result<(), NodeError> {
        let _stage = self.shared.stages.enter(Stage::Receive);
        let shared = Arc::clone(&self.shared);
        let view = shared.store.view()?;
        let mut new = Vec::with_capacity(files.len());
        for file in UnreadRecord::all(files) {
            if is_wanted(&mut self.mempool, &view, &file.id(), author)? {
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

    fn take_arrival(&mut self, Arrival { author, id, records, after }: Arrival) -> Result<(), NodeError> {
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
        for record in records {
            let (id, file) = (record.raw().id(), record.raw());
            let is_taken = view.as_ref().map(|view| view.record_index(&id)).transpose()?.flatten().is_some();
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
}

/// Takes note that `author` has a record; whether it is new here, and there is room for it.
fn is_wanted(mempool: &mut Mempool, view: &View<'_>, id: &Digest, author: PeerName) -> Result<bool, NodeError> {
    // A full mempool is no fault of the sender's; the record waits elsewhere.
    Ok(!mempool.sent_by(id, author) && mempool.has_room_for_any() && view.record_index(id)?.is_none())
}
