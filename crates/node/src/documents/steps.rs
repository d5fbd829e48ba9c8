//! How much of a document a peer is sent at once.
//!
//! All others ask for a new document together, and share this node's line. A step that is not there in time is lost
//! whole, so large ones might never arrive. A peer shows what the line carries by how soon it asks for the next.

use std::{
    collections::BTreeMap,
    sync::{Mutex, MutexGuard, PoisonError},
};

use plenary_core::Moment;
use plenary_net::PeerName;

/// The first step. A line of two megabits a second carries one for each of twenty peers in three seconds.
const FIRST_BYTES: usize = 32 << 10;

/// The largest: a moment on a fast line, so that votes are not late.
const LARGEST_BYTES: usize = 1 << 20;

/// Who asks again so soon gets twice as much.
const SOON_MS: u64 = 2_000;

/// Who takes so long, half the time that a request has, begins with the first step again.
const LATE_MS: u64 = 5_000;

/// What peers were sent last.
#[derive(Default)]
pub(super) struct Steps(Mutex<BTreeMap<PeerName, Sent>>);

struct Sent {
    /// Fewer than the step at a document's end, which then shows nothing of the line.
    bytes: usize,
    step: usize,
    at: Moment,
}

impl Steps {
    /// What `read` finds for `peer`; it is told the most bytes that may be sent.
    pub(super) fn take(&self, peer: PeerName, now: Moment, read: impl FnOnce(usize) -> Vec<u8>) -> Vec<u8> {
        let step = self.next(peer, now);
        let found = read(step);
        self.lock().insert(peer, Sent { bytes: found.len(), step, at: now });
        found
    }

    fn next(&self, peer: PeerName, now: Moment) -> usize {
        let mut peers = self.lock();
        // The clock may have been set back.
        peers.retain(|_, sent| (sent.at..sent.at.plus_ms(LATE_MS)).contains(&now));
        match peers.get(&peer) {
            Some(sent) if now.ms_since(sent.at) < SOON_MS => {
                sent.bytes.saturating_mul(2).max(sent.step).min(LARGEST_BYTES)
            }
            Some(sent) => sent.step,
            None => FIRST_BYTES,
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<PeerName, Sent>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use plenary_net::Identity;

    use super::*;

    #[test]
    fn steps_grow_while_they_are_taken_soon_and_begin_anew_after_a_late_one() {
        let [slow, fast] = [1, 2].map(|seed| Identity::from_secret([seed; 32]).unwrap().peer_name());
        let steps = Steps::default();
        //   peer, when, the KiB that are left of the document, those that are sent
        for (peer, ms, left, sent) in [
            (slow, 0, 9_000, 32),
            (fast, 0, 5, 5),
            (fast, 1, 9_000, 32),
            (fast, 2, 9_000, 64),
            (fast, 3, 9_000, 128),
            (fast, 4, 5, 5),
            (fast, 5, 9_000, 256),
            (fast, 6, 9_000, 512),
            (fast, 7, 9_000, 1_024),
            (fast, 8, 9_000, 1_024),
            (fast, 7, 9_000, 32),
            (slow, 1_999, 9_000, 64),
            (slow, 3_999, 9_000, 64),
            (slow, 8_998, 9_000, 64),
            (slow, 13_998, 9_000, 32),
        ] {
            let found = steps.take(peer, Moment::from_ms(ms).unwrap(), |most| vec![0; most.min(left << 10)]);
            assert_eq!(found.len(), sent << 10, "at {ms}");
        }
    }
}
