//! How much a peer that catches up is sent at once.
//!
//! An answer that is not there in time is lost whole, so behind a slow line large ones would never arrive. Small ones
//! cost a distant peer more round trips. A peer shows which it needs: it asks again for what it was sent.

use std::{
    collections::BTreeMap,
    ops::Range,
    sync::{Mutex, MutexGuard, PoisonError},
};

use plenary_core::{Height, Moment};
use plenary_net::PeerName;

use super::block_messages::ANSWER_BYTES_MAX;

/// What a line of two megabits a second carries in half the time that a request has.
const SMALL_BYTES: usize = 1 << 20;

/// How long after its last answer a peer is forgotten: longer than it takes to try all others.
const KEPT_MS: u64 = 10 * 60 * 1_000;

/// What peers were sent last.
#[derive(Default)]
pub(super) struct Portions(Mutex<BTreeMap<PeerName, Sent>>);

struct Sent {
    heights: Range<Height>,
    bytes_max: usize,
    at: Moment,
}

impl Portions {
    /// The most bytes for `peer`, which asks for the blocks from `from` on.
    pub(super) fn bytes_max(&self, peer: PeerName, from: Height, now: Moment) -> usize {
        let mut peers = self.lock();
        peers.retain(|_, sent| now < sent.at.plus_ms(KEPT_MS));
        // One that asks for earlier blocks has lost its store, and not an answer.
        peers
            .get(&peer)
            .map_or(ANSWER_BYTES_MAX, |sent| if sent.heights.contains(&from) { SMALL_BYTES } else { sent.bytes_max })
    }

    /// Takes note that `peer` is sent the blocks of these `heights`, within `bytes_max`.
    pub(super) fn sent(&self, peer: PeerName, (heights, bytes_max): (Range<Height>, usize), at: Moment) {
        self.lock().insert(peer, Sent { heights, bytes_max, at });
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
    fn who_has_missed_an_answer_gets_small_ones_until_it_has_not_asked_for_long() {
        let [slow, fast] = [1, 2].map(|seed| Identity::from_secret([seed; 32]).unwrap().peer_name());
        let portions = Portions::default();
        //   peer, when, from, the height after the answer, its bound
        for (peer, ms, from, after, bound) in [
            (slow, 0, 1, 4, ANSWER_BYTES_MAX),
            (fast, 0, 1, 4, ANSWER_BYTES_MAX),
            (fast, 1, 4, 4, ANSWER_BYTES_MAX),
            (fast, 2, 4, 7, ANSWER_BYTES_MAX),
            // It has lost its store.
            (fast, 3, 1, 4, ANSWER_BYTES_MAX),
            // It has one block from another node by now.
            (slow, 3, 2, 3, SMALL_BYTES),
            (slow, KEPT_MS, 5, 6, SMALL_BYTES),
            (slow, 2 * KEPT_MS, 5, 8, ANSWER_BYTES_MAX),
        ] {
            let ([from, after], now) = ([from, after].map(|it| Height::new(it).unwrap()), Moment::from_ms(ms).unwrap());
            assert_eq!(portions.bytes_max(peer, from, now), bound, "from {from} at {ms}");
            portions.sent(peer, (from..after, bound), now);
        }
    }
}
