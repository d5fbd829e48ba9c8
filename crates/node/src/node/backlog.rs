//! Members' records that are held back while messages are gossiped.
//!
//! Proposals go whole then, and a proposer takes all that waits. On a slow line a long list would make a block that no
//! round is long enough for. So the node that is given the list lets out only as much as has lately become final in
//! good time. That keeps every proposer's block small, whichever program it runs.

use plenary_core::{Digest, Height, Moment, VerifiedRecord};

use super::mempool::{Mempool, MempoolError};

/// What may be under way at first, counted once for each other validator: under a second of two megabits a second.
const FIRST_BYTES: usize = 192 * 1_024;

/// For each record that is final within this time, two may follow.
const QUICK_MS: u64 = 1_000;

/// For one that takes longer than this, none follows: a round waits three seconds at most.
const SLOW_MS: u64 = 2_000;

/// How long a record counts as under way at most. Its message may have been lost.
const UNDER_WAY_MS_MAX: u64 = 30_000;

/// A record that was gossiped, and is not final yet.
struct Sent {
    id: Digest,
    bytes: usize,
    at: Moment,
}

/// The records that wait for their turn to be gossiped, and those that they wait for.
#[derive(Default)]
pub(super) struct Backlog {
    held: Mempool,
    under_way: Vec<Sent>,
    bytes_under_way: usize,
    /// By how many bytes the lines have shown themselves faster than the slowest.
    gained: usize,
}

impl Backlog {
    /// Whether a further record may be gossiped to so many `peers`.
    pub(super) fn has_room(&self, peers: usize) -> bool {
        FIRST_BYTES.checked_div(peers).is_none_or(|first| self.bytes_under_way < first.saturating_add(self.gained))
    }

    /// Takes note that a record is gossiped.
    pub(super) fn sent(&mut self, record: &VerifiedRecord, now: Moment) {
        let bytes = record.raw().bytes().len();
        self.bytes_under_way = self.bytes_under_way.saturating_add(bytes);
        self.under_way.push(Sent { id: record.raw().id(), bytes, at: now });
    }

    /// Keeps a record until there is room.
    pub(super) fn hold(&mut self, record: VerifiedRecord) -> Result<(), MempoolError> {
        match self.held.insert(record, Height::GENESIS) {
            Err(MempoolError::Already) => Ok(()),
            inserted => inserted,
        }
    }

    /// The records that are held, one of each signer in a turn, so that nobody's act waits behind another's list.
    pub(super) fn in_turns(&self) -> Vec<VerifiedRecord> {
        self.held.candidates(Height::GENESIS, 0, usize::MAX).into_iter().cloned().collect()
    }

    /// The record with the line of `record`, if it is held under other signatures.
    pub(super) fn other_than(&self, record: &VerifiedRecord) -> Option<&VerifiedRecord> {
        self.held.other_than(&record.raw().id(), &record.raw().digest())
    }

    /// A record is held no longer.
    pub(super) fn remove(&mut self, id: &Digest) {
        self.held.remove(id);
    }

    /// How many records are held.
    pub(super) fn len(&self) -> usize {
        self.held.len()
    }

    /// Whether no record is held.
    pub(super) fn is_empty(&self) -> bool {
        self.held.is_empty()
    }

    /// Learns from how long the records took that a block has made final.
    pub(super) fn committed(&mut self, is_final: impl Fn(&Digest) -> bool, now: Moment) {
        for sent in self.under_way.iter().filter(|sent| is_final(&sent.id)) {
            let took_ms = now.ms_since(sent.at);
            // A few records are quick on any line.
            if took_ms <= QUICK_MS && !self.held.is_empty() {
                self.gained = self.gained.saturating_add(sent.bytes);
            } else if SLOW_MS < took_ms {
                self.gained = self.gained.saturating_sub(sent.bytes);
            }
        }
    }

    /// Makes the room free of those records that are not `is_waiting` for a block any more.
    pub(super) fn make_room(&mut self, is_waiting: impl Fn(&Digest) -> bool, now: Moment) {
        // The clock may have been set back.
        let is_recent = |sent: &Sent| (sent.at..sent.at.plus_ms(UNDER_WAY_MS_MAX)).contains(&now);
        self.under_way.retain(|sent| is_recent(sent) && is_waiting(&sent.id));
        self.bytes_under_way = self.under_way.iter().map(|sent| sent.bytes).sum();
        // The next list may find other lines.
        if self.under_way.is_empty() && self.held.is_empty() {
            self.gained = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::record;

    const PEERS: usize = 20;

    fn at(ms: u64) -> Moment {
        Moment::from_ms(ms).unwrap()
    }

    /// So many records of one signer and of one length are held.
    fn holding(count: u64) -> Backlog {
        let mut backlog = Backlog::default();
        (1_000..).take(count.try_into().unwrap()).for_each(|number| backlog.hold(record("tsb", number)).unwrap());
        backlog
    }

    /// Sends what there is room for; how many records those are.
    fn send(backlog: &mut Backlog, now: Moment) -> usize {
        let before = backlog.len();
        for record in backlog.in_turns() {
            if backlog.has_room(PEERS) {
                backlog.sent(&record, now);
                backlog.remove(&record.raw().id());
            }
        }
        before.saturating_sub(backlog.len())
    }

    /// How many records are sent at once, time after time, if they take so long to become final.
    fn portions(backlog: &mut Backlog, took_ms: &[u64]) -> Vec<usize> {
        let portion = |ms: &u64| {
            let count = send(backlog, at(0));
            backlog.committed(|_| true, at(*ms));
            backlog.make_room(|_| false, at(*ms));
            count
        };
        took_ms.iter().map(portion).collect()
    }

    fn first() -> usize {
        (FIRST_BYTES / PEERS).div_ceil(record("tsb", 1_000).raw().bytes().len())
    }

    #[test]
    fn portions_double_while_they_are_quick_and_shrink_once_they_are_slow() {
        let took_ms = [QUICK_MS + 1, QUICK_MS, QUICK_MS, SLOW_MS, SLOW_MS + 1, SLOW_MS + 1, 0];
        assert_eq!(portions(&mut holding(500), &took_ms), [1, 1, 2, 4, 4, 1, 1].map(|times| times * first()));
    }

    #[test]
    fn neither_an_earlier_list_nor_single_records_make_the_first_portion_larger() {
        let mut backlog = holding(100);
        assert_eq!(portions(&mut backlog, &[0; 4]).iter().sum::<usize>(), 100);
        let lingering = record("other", 0);
        backlog.sent(&lingering, at(0));
        for number in 1..100 {
            backlog.sent(&record("tsb", number), at(0));
            backlog.committed(|id| *id != lingering.raw().id(), at(1));
            backlog.make_room(|id| *id == lingering.raw().id(), at(1));
        }
        backlog.held = holding(100).held;
        assert_eq!(send(&mut backlog, at(2)), first() - 1);
    }

    #[test]
    fn records_that_never_become_final_take_up_the_room_for_a_while() {
        for (now, count) in [(10 + UNDER_WAY_MS_MAX - 1, 0), (10 + UNDER_WAY_MS_MAX, first()), (9, first())] {
            let mut backlog = holding(100);
            send(&mut backlog, at(10));
            backlog.make_room(|_| true, at(now));
            assert_eq!(send(&mut backlog, at(now)), count, "at {now}");
        }
    }

    #[test]
    fn an_act_does_not_wait_behind_the_list_of_another() {
        let (mut backlog, act) = (holding(100), record("delegate", 1));
        for _ in 0..2 {
            backlog.hold(act.clone()).unwrap();
        }
        assert_eq!(backlog.len(), 101);
        assert_eq!(backlog.in_turns()[1].raw().id(), act.raw().id());
    }

    #[test]
    fn a_lone_validator_holds_nothing_back() {
        let mut backlog = holding(100);
        send(&mut backlog, at(0));
        assert!(!backlog.has_room(PEERS) && backlog.has_room(0));
    }
}
