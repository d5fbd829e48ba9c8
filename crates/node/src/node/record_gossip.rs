//! Records on their way to the other nodes, many in one message.

use bytes::Bytes;
use plenary_core::{CodecError, Moment, VerifiedRecord, codec};
use plenary_net::{Handle, Topic};
use serde::Serialize;
use tracing::error;

use crate::peers::publish;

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
    outgoing: Vec<Vec<u8>>,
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

    /// Has records sent with the next messages.
    pub(crate) fn add<'a>(&mut self, records: impl IntoIterator<Item = &'a VerifiedRecord>) {
        self.outgoing.extend(records.into_iter().map(|record| record.raw().bytes().to_vec()));
    }

    /// Whether there is enough for a message, which then waits for no more.
    pub(crate) const fn is_full(&self) -> bool {
        RECORDS_AT_ONCE <= self.outgoing.len()
    }

    /// When the next message is due, if there is anything to send.
    pub(crate) fn due(&self) -> Option<Moment> {
        (!self.outgoing.is_empty()).then(|| self.sent.plus_ms(PAUSE_MS))
    }

    /// Sends what is there, unless the last message was sent just before and more may come in.
    pub(crate) fn send(&mut self, now: Moment) {
        let is_early = self.sent <= now && now.ms_since(self.sent) < PAUSE_MS;
        if !is_early || self.is_full() {
            self.flush(now);
        }
    }

    /// Sends what is there.
    pub(crate) fn flush(&mut self, now: Moment) {
        while !self.outgoing.is_empty() {
            self.sent = now;
            let mut bytes = 0_usize;
            let fits = |record: &&Vec<u8>| {
                bytes = bytes.saturating_add(record.len()).saturating_add(8);
                bytes <= MESSAGE_BYTES_MAX
            };
            let count = self.outgoing.iter().take_while(fits).count().max(1);
            let records = self.outgoing.drain(..count).collect();
            self.publish(records);
        }
    }

    /// Sends records once more that the others may not have; they fit into one message.
    pub(crate) fn remind(&self, records: &[&VerifiedRecord]) {
        if !records.is_empty() {
            self.publish(records.iter().map(|record| record.raw().bytes().to_vec()).collect());
        }
    }

    fn publish(&self, records: Vec<Vec<u8>>) {
        let mut message = Vec::with_capacity(records.iter().map(|file| file.len().saturating_add(16)).sum());
        match codec::append::<FRAME_BYTES_MAX, _>(&Batch(records), &mut message) {
            Ok(()) => publish(&self.net, Topic::Records, message),
            Err(error) => error!(%error, "records cannot be encoded"),
        }
    }
}
