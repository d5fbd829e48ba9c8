//! What the loop does with the messages of other nodes, and how its own leave.

use bytes::Bytes;
use plenary_consensus::{Input, Message, Proposal, wire};
use plenary_core::{Block, CodecError, RecordError};
use plenary_net::{MessageId, PeerName, Topic};
use thiserror::Error;
use tokio::time::Instant;
use tracing::debug;

use super::{
    Node, message_log,
    outlines::{OutlineMessage, Reply},
    record_gossip::RecordGossip,
    record_notes::RecordNote,
};
use crate::{
    checkpoints::cosigning::{Came, CosigningError},
    clock,
    error::NodeError,
    peers::{publish_encoded, send_over_link},
    shared::status::ClockReading,
};

/// What is wrong with a message of another node.
#[derive(Debug, Error)]
pub(super) enum InvalidMessage {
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
            if self.net.is_linked()
                && let Some(outline) = self.outlines.of(proposal)
            {
                self.gossip.flush(now);
                return send_over_link(&self.net, None, Topic::Agreement, outline.encode());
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
            Topic::Cosignatures => {
                let came = if id.is_direct() { Came::Directly } else { Came::ByGossip };
                self.checkpoints.receive(author, bytes, came)?.map_err(InvalidMessage::from)
            }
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
    pub(super) fn judge_message(
        &mut self,
        (topic, author): (Topic, PeerName),
        id: MessageId,
        valid: Result<(), InvalidMessage>,
    ) {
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
    pub(super) fn fill_in_outlines(&mut self) -> Result<(), NodeError> {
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
        for (peer, want) in self.outlines.take_overdue(clock::now(), self.sources.net.has_records()) {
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
}
