//! Records on their way to the other nodes, many in one message.

use bytes::Bytes;
use plenary_core::{CodecError, Moment, VerifiedRecord, codec};
use plenary_net::{Handle, PeerName, Topic};
use serde::Serialize;

use crate::{
    node::record_notes::RecordNote,
    peers::{publish_encoded, send_over_link},
};

/// Bytes of records after which a message to the others is full.
pub(crate) const MESSAGE_BYTES_MAX: usize = 96 * 1_024;

/// Records after which a message to the others is sent at once.
const RECORDS_AT_ONCE: usize = 64;

/// How soon after such a message the next one follows, unless it is full: many
/// small messages cost every node more than what is in them.
const PAUSE_MS: u64 = 10;

/// The most bytes of such a message; a record of the largest size fits with its length.
const FRAME_BYTES_MAX: usize = 126 * 1_024;

/// Record files in one message.
#[derive(Serialize)]
struct Batch(#[serde(with = "codec::byte_strings")] Vec<Vec<u8>>);

/// The records that have yet to be sent to the others.
pub(crate) struct RecordGossip {
    net: Handle,
    outgoing: Vec<VerifiedRecord>,
    /// When records were last sent.
    sent: Moment,
}

impl RecordGossip {
    /// Nothing to send yet.
    pub(crate) fn new(net: Handle) -> Self {
        Self { net, outgoing: Vec::new(), sent: Moment::default() }
    }

    /// Finds the record files in a message from another node; nothing in them is checked.
    pub(crate) fn decode(message: &Bytes) -> Result<Vec<Bytes>, CodecError> {
        Ok(codec::split::<FRAME_BYTES_MAX>(message)?.into_iter().map(|file| message.slice_ref(file)).collect())
    }

    /// Has a record sent with the next messages.
    pub(crate) fn add(&mut self, record: VerifiedRecord) {
        self.outgoing.push(record);
    }

    /// Whether there is enough for a message, which then waits for no more.
    pub(crate) const fn is_full(&self) -> bool {
        RECORDS_AT_ONCE <= self.outgoing.len()
    }

    /// When the next message is due, if there is anything to send.
    pub(crate) fn due(&self) -> Option<Moment> {
        (!self.outgoing.is_empty()).then(|| self.sent.plus_ms(PAUSE_MS))
    }

    /// Whether there is anything to send, and the last message was not sent just before.
    pub(crate) fn is_due(&self, now: Moment) -> bool {
        let is_early = self.sent <= now && now.ms_since(self.sent) < PAUSE_MS;
        !self.outgoing.is_empty() && !is_early
    }

    /// Sends what is there.
    pub(crate) fn flush(&mut self, now: Moment) {
        while !self.outgoing.is_empty() {
            self.sent = now;
            let count = first_message(self.outgoing.iter()).count().max(1);
            let batch = Batch::of(self.outgoing.iter().take(count));
            self.outgoing.drain(..count);
            publish_encoded(&self.net, Topic::Records, batch.encode());
        }
    }

    /// Reminds the others of records that fit into one message: `by_id` over links, or else with their bytes.
    pub(crate) fn remind(&self, records: &[&VerifiedRecord], by_id: bool) {
        if records.is_empty() {
            return;
        }
        if by_id {
            self.note(None, &RecordNote::Waiting(records.iter().map(|record| record.raw().id()).collect()));
        } else {
            publish_encoded(&self.net, Topic::Records, Batch::of(records.iter().copied()).encode());
        }
    }

    /// Sends `peer` records that it has asked for, as many as one message holds.
    pub(crate) fn supply<'a>(&self, peer: PeerName, records: impl Iterator<Item = &'a VerifiedRecord>) {
        let batch = Batch::of(first_message(records));
        if !batch.0.is_empty() {
            send_over_link(&self.net, Some(peer), Topic::Records, batch.encode());
        }
    }

    /// Sends a note to one peer, or to all.
    pub(crate) fn note(&self, to: Option<PeerName>, note: &RecordNote) {
        send_over_link(&self.net, to, Topic::Records, note.encode());
    }
}

impl Batch {
    fn of<'a>(records: impl Iterator<Item = &'a VerifiedRecord>) -> Self {
        Self(records.map(|record| record.raw().bytes().to_vec()).collect())
    }

    fn encode(&self) -> Result<Vec<u8>, CodecError> {
        let mut message = Vec::with_capacity(self.0.iter().map(|file| file.len().saturating_add(16)).sum());
        codec::append::<FRAME_BYTES_MAX, _>(self, &mut message).map(|()| message)
    }
}

/// The first of these records, as many as one message holds.
pub(crate) fn first_message<'a>(
    records: impl Iterator<Item = &'a VerifiedRecord>,
) -> impl Iterator<Item = &'a VerifiedRecord> {
    let mut bytes = 0_usize;
    records.take_while(move |record| {
        bytes = bytes.saturating_add(record.raw().bytes().len()).saturating_add(8);
        bytes <= MESSAGE_BYTES_MAX
    })
}
