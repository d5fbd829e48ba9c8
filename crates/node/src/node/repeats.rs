//! When this node sends waiting records, and its proposal, once more.
//!
//! They wait longest where a line is full. Repeated at a pace of their own they would keep it full: votes and blocks
//! would no more get through, and they would wait for good.

use plenary_consensus::{Proposal, ProposalHead};
use plenary_core::{Height, Moment, VerifiedRecord};

use super::{mempool::Mempool, record_gossip::first_message};

/// What either may take of the line: half of two megabits a second.
const BYTES_PER_MS: usize = 125;

/// A shorter pause is not made: a few records go to each who connects.
const PAUSE_MS_MIN: u64 = 1_000;

/// While no block comes, each pause after a reminder is longer than the last, up to so many times the first: others
/// may pass it on, over the same full lines.
const PAUSES_MAX: u64 = 8;

/// What this node has sent last of what it repeats.
#[derive(Default)]
pub(super) struct Repeats {
    reminder: Option<Reminder>,
    /// Whether a peer has connected since, which may lack any record, however young.
    has_newcomer: bool,
    proposal: Option<(ProposalHead, Pause)>,
}

/// The time for which a message takes its part of the line.
#[derive(Clone, Copy)]
struct Pause {
    since: Moment,
    ms: u64,
}

impl Pause {
    fn after(bytes: usize, peers: usize, since: Moment) -> Self {
        Self { since, ms: u64::try_from(bytes.saturating_mul(peers) / BYTES_PER_MS).unwrap_or(u64::MAX) }
    }

    const fn times(self, count: u64) -> Self {
        Self { ms: self.ms.saturating_mul(count), ..self }
    }

    fn lasts(self, now: Moment) -> bool {
        // The clock may have been set back.
        PAUSE_MS_MIN <= self.ms && (self.since..self.since.plus_ms(self.ms)).contains(&now)
    }
}

#[derive(Clone, Copy)]
struct Reminder {
    pause: Pause,
    /// The height that was to be decided, and how many reminders it has had.
    height: Height,
    count: u64,
}

impl Repeats {
    /// A peer has connected.
    pub(super) const fn connected(&mut self) {
        self.has_newcomer = true;
    }

    /// Whether the next reminder is for a peer that has connected.
    pub(super) const fn has_newcomer(&self) -> bool {
        self.has_newcomer
    }

    /// The records to remind so many `peers` of now, while `height` is to be decided.
    ///
    /// They count with all their bytes even if they are only named, since every peer may ask for them.
    pub(super) fn take_reminder<'a>(
        &mut self,
        mempool: &'a Mempool,
        (height, now): (Height, Moment),
        peers: usize,
    ) -> Vec<&'a VerifiedRecord> {
        let count = self.reminder.filter(|last| last.height == height).map_or(0, |last| last.count);
        if self.reminder.is_some_and(|last| last.pause.times(count.clamp(1, PAUSES_MAX)).lasts(now)) {
            return Vec::new();
        }
        let waited_until = if std::mem::take(&mut self.has_newcomer) { Height::LAST } else { height };
        let records = Vec::from_iter(first_message(mempool.reminders(waited_until)));
        if !records.is_empty() {
            let pause = Pause::after(records.iter().map(|record| record.raw().bytes().len()).sum(), peers, now);
            self.reminder = Some(Reminder { pause, height, count: count.saturating_add(1) });
        }
        records
    }

    /// Whether a proposal is sent to so many `peers` now; a new one always is.
    ///
    /// No height depends on its repetition: who has missed it votes for none, or fetches the block once it is decided.
    pub(super) fn take_proposal(&mut self, Proposal { head, block }: &Proposal, now: Moment, peers: usize) -> bool {
        if self.proposal.as_ref().is_some_and(|(last, pause)| last == head && pause.lasts(now)) {
            return false;
        }
        self.proposal = Some((head.clone(), Pause::after(block.records.iter().map(Vec::len).sum(), peers, now)));
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        node::mempool::BLOCKS_UNTIL_REMINDED,
        testing::{proposal, record},
    };

    /// So many records that came in at the first height.
    fn waiting(count: u64) -> Mempool {
        let mut mempool = Mempool::default();
        (0..count).for_each(|number| mempool.insert(record("tsb", number), Height::GENESIS).unwrap());
        mempool
    }

    fn at(height: u64, second: u64) -> (Height, Moment) {
        (Height::new(height).unwrap(), Moment::from_ms(second.saturating_mul(1_000)).unwrap())
    }

    #[test]
    fn reminders_leave_half_of_the_slowest_line_and_more_while_no_block_comes() {
        // The seconds of two minutes in which six peers are reminded, with so many blocks in each.
        let seconds = |mempool: &Mempool, blocks: u64| {
            let mut repeats = Repeats::default();
            let is_sent = |second: &u64| {
                repeats.connected();
                !repeats.take_reminder(mempool, at(BLOCKS_UNTIL_REMINDED + blocks * second, *second), 6).is_empty()
            };
            Vec::from_iter((0..120).filter(is_sent))
        };
        let (few, many) = (waiting(2), waiting(1_000));
        assert_eq!(seconds(&few, 0), Vec::from_iter(0..120));
        assert_eq!(seconds(&many, 1), Vec::from_iter((0..120).step_by(5)));
        assert_eq!(seconds(&many, 0), [0, 5, 15, 29, 48, 72, 100]);
    }

    #[test]
    fn a_newcomer_is_told_of_young_records_too_once_the_pause_is_over() {
        let (few, many) = (waiting(2), waiting(1_000));
        let mut repeats = Repeats::default();
        for _ in 0..2 {
            assert!(repeats.take_reminder(&few, at(1, 10), 6).is_empty());
            repeats.connected();
            assert_eq!(repeats.take_reminder(&few, at(1, 10), 6).len(), 2);
        }
        repeats.connected();
        assert!(!repeats.take_reminder(&many, at(2, 10), 6).is_empty());
        repeats.connected();
        assert!(repeats.take_reminder(&many, at(2, 14), 6).is_empty());
        assert!(!repeats.take_reminder(&many, at(2, 15), 6).is_empty());
        repeats.connected();
        assert!(!repeats.take_reminder(&many, at(2, 14), 6).is_empty(), "the clock was set back");
    }

    #[test]
    fn a_large_proposal_is_repeated_seldom_and_holds_back_no_other() {
        let mut repeats = Repeats::default();
        let mut seconds = |proposal: Proposal| {
            Vec::from_iter((10..20).filter(|second| repeats.take_proposal(&proposal, at(1, *second).1, 6)))
        };
        let of = |count| proposal(&Vec::from_iter((0..count).map(|number| record("tsb", number))));
        // Some 100 kB, and ten times as much.
        assert_eq!(seconds(of(160)), [10, 15]);
        assert_eq!(seconds(of(1_600)), [10]);
        assert_eq!(seconds(of(2)), Vec::from_iter(10..20));
    }
}
