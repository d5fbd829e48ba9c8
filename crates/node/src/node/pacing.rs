//! When a proposer makes its block while records come in fast.
//!
//! To agree on a block costs as much as twenty records do. Blocks that followed each other at once would take all the
//! time that is left, and records would queue in front of them; so a proposer pauses, except after a block of one record.
//!
//! It also reads the messages of records that have arrived. Votes go before these, so on busy cores they pile up while a
//! block is decided, and would wait for a whole further one.

use plenary_core::Moment;

/// The records of a block for each millisecond of the pause after it.
const RECORDS_PER_MS: usize = 2;

/// The longest pause.
const PAUSE_MS_MAX: u64 = 6;

/// So many waiting records end the pause.
pub(crate) const ENOUGH: usize = 256;

/// For how long after a block a proposal may wait for reading. It ends, since a peer can send ever more, and long before
/// the others stop waiting for the proposal.
const READING_MS: u64 = 80;

/// So many usual records fill a block, so that further ones would not be in it anyway.
const FULL: usize = 1_024;

/// The records that a proposer has.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecordsHere {
    /// How many wait for a block.
    pub(crate) waiting: usize,
    /// Whether a message of further ones has arrived.
    pub(crate) has_unread: bool,
}

/// The time after the last block.
#[derive(Debug, Default)]
pub(crate) struct Pacing {
    committed: Moment,
    pause_ms: u64,
    /// Until when this node's proposal is held at most.
    held: Option<Moment>,
}

impl Pacing {
    /// A block of so many records was committed.
    pub(crate) fn committed(&mut self, records: usize, now: Moment) {
        let pause_ms = u64::try_from(records / RECORDS_PER_MS).unwrap_or(u64::MAX).min(PAUSE_MS_MAX);
        *self = Self { committed: now, pause_ms, held: None };
    }

    /// Whether a proposer with so many `waiting` records takes the time to verify others that it has read.
    pub(crate) fn wants_more(&self, waiting: usize, now: Moment) -> bool {
        waiting < ENOUGH || self.reading_end(waiting, now).is_some()
    }

    /// Whether a proposal is to be made later.
    pub(crate) fn holds(&mut self, RecordsHere { waiting, has_unread }: RecordsHere, now: Moment) -> bool {
        let pause = self.end_after(self.pause_ms, now).filter(|_| (1..ENOUGH).contains(&waiting));
        self.held = pause.or_else(|| self.reading_end(waiting, now).filter(|_| has_unread));
        self.held.is_some()
    }

    /// Whether one that was held is to be made now; that is told once.
    pub(crate) fn releases(&mut self, records: RecordsHere, now: Moment) -> bool {
        self.held.is_some() && !self.holds(records, now)
    }

    /// When to ask that again at the latest.
    pub(crate) const fn due(&self) -> Option<Moment> {
        self.held
    }

    fn reading_end(&self, waiting: usize, now: Moment) -> Option<Moment> {
        self.end_after(READING_MS, now).filter(|_| waiting < FULL)
    }

    /// The end of so long a time after the last block, unless that is over, or the clock was set back.
    fn end_after(&self, ms: u64, now: Moment) -> Option<Moment> {
        Some(self.committed.plus_ms(ms)).filter(|end| (self.committed..*end).contains(&now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Moment = Moment::from_ms(1_000).unwrap();

    fn after(records: usize) -> Pacing {
        let mut pacing = Pacing::default();
        pacing.committed(records, NOW);
        pacing
    }

    const fn all_read(waiting: usize) -> RecordsHere {
        RecordsHere { waiting, has_unread: false }
    }

    const fn some_unread(waiting: usize) -> RecordsHere {
        RecordsHere { waiting, has_unread: true }
    }

    #[test]
    fn the_pause_grows_with_the_last_block_up_to_a_bound() {
        //    its records, those that wait, the pause
        for (records, waiting, pause) in
            [(1, 5, None), (10, 5, Some(5)), (5_000, 5, Some(PAUSE_MS_MAX)), (10, 0, None), (10, ENOUGH, None)]
        {
            let mut pacing = after(records);
            assert_eq!(pacing.holds(all_read(waiting), NOW), pause.is_some(), "{records} {waiting}");
            assert_eq!(pacing.due(), pause.map(|pause| NOW.plus_ms(pause)), "{records} {waiting}");
        }
    }

    #[test]
    fn a_held_proposal_is_released_once() {
        // By the end of the pause, by enough records, and by a clock that was set back.
        for (waiting, now) in [(5, NOW.plus_ms(5)), (ENOUGH, NOW), (5, Moment::default())] {
            let mut pacing = after(10);
            assert!(pacing.holds(all_read(5), NOW));
            assert!(!pacing.releases(all_read(5), NOW.plus_ms(4)));
            assert_eq!([(); 2].map(|()| pacing.releases(all_read(waiting), now)), [true, false]);
        }
    }

    #[test]
    fn unread_records_hold_a_proposal_beyond_the_pause_but_not_for_ever() {
        let (last, end) = (NOW.plus_ms(READING_MS - 1), NOW.plus_ms(READING_MS));
        // Until they are read, the block is full, the time is over, or the clock is set back.
        for (records, now) in
            [(all_read(5), last), (some_unread(FULL), last), (some_unread(5), end), (some_unread(5), Moment::default())]
        {
            let mut pacing = after(10);
            assert!(pacing.holds(some_unread(5), NOW));
            assert_eq!(pacing.due(), Some(NOW.plus_ms(5)), "all may be read when the pause ends");
            assert!(!pacing.releases(some_unread(FULL - 1), last));
            assert_eq!(pacing.due(), Some(end));
            assert_eq!([(); 2].map(|()| pacing.releases(records, now)), [true, false], "{records:?} {now}");
        }
    }

    #[test]
    fn a_proposer_with_enough_verifies_more_only_while_there_is_time_and_room() {
        //    records that wait, milliseconds after the last block
        for (waiting, ms, wants_more) in [
            (ENOUGH - 1, READING_MS, true),
            (ENOUGH, READING_MS, false),
            (FULL - 1, READING_MS - 1, true),
            (FULL, 0, false),
        ] {
            assert_eq!(after(10).wants_more(waiting, NOW.plus_ms(ms)), wants_more, "{waiting} {ms}");
        }
    }

    #[test]
    fn nothing_is_released_once_the_height_is_decided() {
        let mut pacing = after(10);
        assert!(pacing.holds(all_read(5), NOW));
        pacing.committed(10, NOW);
        assert!(!pacing.releases(all_read(5), NOW.plus_ms(PAUSE_MS_MAX)));
    }
}
