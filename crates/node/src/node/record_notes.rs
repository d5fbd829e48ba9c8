//! What nodes say about records over links, on the lane that carries them.
//!
//! A note arrives after the records that its sender has sent before it. So whatever is missing then is not merely on
//! its way, and a slow line need not carry it twice.

use std::collections::BTreeMap;

use plenary_core::{BlockId, CodecError, Digest, codec};
use plenary_net::PeerName;
use serde::{Deserialize, Serialize};

/// The first bytes of a note. In a message of records they would be their number.
const KIND: [u8; 8] = [u8::MAX; 8];

/// The longest note: the ids of a full message of the smallest records, with room to spare.
const NOTE_BYTES_MAX: usize = 16 * 1_024;

/// The lists of ids that are taken from a peer between two housekeepings. It has a reason for two, and a line that
/// stood still brings several at once; each id may cost a look into the store, or a record on the line.
const LISTS_MAX: u8 = 4;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum RecordNote {
    /// "These have waited here for long."
    Waiting(Vec<Digest>),
    /// "Send me these, which you have named."
    Lacking(Vec<Digest>),
    /// "These were all the records that I had sent when you asked for this block."
    AllSent(BlockId),
}

impl RecordNote {
    pub(crate) fn encode(&self) -> Result<Vec<u8>, CodecError> {
        let mut bytes = KIND.to_vec();
        codec::append::<NOTE_BYTES_MAX, Self>(self, &mut bytes).map(|()| bytes)
    }

    /// Reads one; none if the bytes are a message of records.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Result<Self, CodecError>> {
        bytes.strip_prefix(&KIND).map(codec::decode::<NOTE_BYTES_MAX, Self>)
    }
}

/// How many lists each peer has sent since the last housekeeping.
#[derive(Default)]
pub(crate) struct NoteQuota(BTreeMap<PeerName, u8>);

impl NoteQuota {
    /// Whether a note of `peer` is acted on. A list that is not comes again with the next reminder.
    pub(crate) fn takes(&mut self, peer: PeerName, note: &RecordNote) -> bool {
        match note {
            RecordNote::AllSent(_) => true,
            RecordNote::Waiting(_) | RecordNote::Lacking(_) => {
                let lists = self.0.entry(peer).or_default();
                *lists = lists.saturating_add(1);
                *lists <= LISTS_MAX
            }
        }
    }

    pub(crate) fn renew(&mut self) {
        self.0.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        node::record_gossip::{MESSAGE_BYTES_MAX, RecordGossip},
        testing::{peer, record},
    };

    #[test]
    fn a_note_is_not_taken_for_records_and_names_a_full_message_of_them() {
        let count = MESSAGE_BYTES_MAX / record("a", 0).raw().bytes().len();
        let note = RecordNote::Waiting(vec![Digest::ZERO; 2 * count]);
        let bytes = note.encode().unwrap();
        assert_eq!(RecordNote::decode(&bytes), Some(Ok(note)));
        assert_eq!(RecordGossip::decode(&bytes.into()), Err(CodecError::Malformed));
        // The number of these records begins as a note does.
        assert_eq!(RecordNote::decode(&codec::encode::<4_096, _>(&vec![vec![0_u8]; 255]).unwrap()), None);
        assert_eq!(RecordNote::decode(&[u8::MAX; 20]), Some(Err(CodecError::Malformed)));
    }

    #[test]
    fn a_peer_that_sends_too_many_lists_is_not_heard_for_a_while() {
        let (waiting, lacking) = (RecordNote::Waiting(Vec::new()), RecordNote::Lacking(Vec::new()));
        let mut quota = NoteQuota::default();
        for _ in 0..2 {
            let taken = [&waiting, &lacking].into_iter().cycle().take(1_000).filter(|note| quota.takes(peer(1), note));
            assert_eq!(taken.count(), usize::from(LISTS_MAX));
            assert!(quota.takes(peer(1), &RecordNote::AllSent(BlockId::from_digest(Digest::ZERO))));
            assert!(quota.takes(peer(2), &waiting));
            quota.renew();
        }
    }
}
