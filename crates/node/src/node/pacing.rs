//! The pause that a proposer makes while records come in fast.
//!
//! To agree on a block costs as much as twenty records do. Blocks that followed each other at once would take all the
//! time that is left, and records would queue in front of them. A block of one record is followed by no pause.

use plenary_core::Moment;

/// The records of a block for each millisecond of the pause after it.
const RECORDS_PER_MS: usize = 2;

/// The longest pause.
const PAUSE_MS_MAX: u64 = 6;

/// So many waiting records are worth a block at once.
pub(crate) const ENOUGH: usize = 256;

/// The pause after the last block.
#[derive(Debug, Default)]
pub(crate) struct Pacing {
    until: Moment,
    /// Whether this node's proposal waits for its end.
    is_holding: bool,
}

impl Pacing {
    /// A block of so many records was committed.
    pub(crate) fn committed(&mut self, records: usize, now: Moment) {
        let pause = u64::try_from(records / RECORDS_PER_MS).unwrap_or(u64::MAX).min(PAUSE_MS_MAX);
        *self = Self { until: now.plus_ms(pause), is_holding: false };
    }

    /// Whether a proposal of the `waiting` records is to be made later.
    pub(crate) fn holds(&mut self, waiting: usize, now: Moment) -> bool {
        // The clock may have been set back.
        let is_early = now < self.until && self.until <= now.plus_ms(PAUSE_MS_MAX);
        self.is_holding = is_early && (1..ENOUGH).contains(&waiting);
        self.is_holding
    }

    /// Whether one that was held is to be made now; that is told once.
    pub(crate) fn releases(&mut self, waiting: usize, now: Moment) -> bool {
        self.is_holding && !self.holds(waiting, now)
    }

    /// When that is at the latest.
    pub(crate) fn due(&self) -> Option<Moment> {
        self.is_holding.then_some(self.until)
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

    #[test]
    fn the_pause_grows_with_the_last_block_up_to_a_bound() {
        //    its records, those that wait, the pause
        for (records, waiting, pause) in
            [(1, 5, None), (10, 5, Some(5)), (5_000, 5, Some(PAUSE_MS_MAX)), (10, 0, None), (10, ENOUGH, None)]
        {
            let mut pacing = after(records);
            assert_eq!(pacing.holds(waiting, NOW), pause.is_some(), "{records} {waiting}");
            assert_eq!(pacing.due(), pause.map(|pause| NOW.plus_ms(pause)), "{records} {waiting}");
        }
    }

    #[test]
    fn a_held_proposal_is_released_once() {
        // By the end of the pause, by enough records, and by a clock that was set back.
        for (waiting, now) in [(5, NOW.plus_ms(5)), (ENOUGH, NOW), (5, Moment::default())] {
            let mut pacing = after(10);
            assert!(pacing.holds(5, NOW));
            assert!(!pacing.releases(5, NOW.plus_ms(4)));
            assert_eq!([(); 2].map(|()| pacing.releases(waiting, now)), [true, false]);
        }
    }

    #[test]
    fn nothing_is_released_once_the_height_is_decided() {
        let mut pacing = after(10);
        assert!(pacing.holds(5, NOW));
        pacing.committed(10, NOW);
        assert!(!pacing.releases(5, NOW.plus_ms(PAUSE_MS_MAX)));
    }
}
