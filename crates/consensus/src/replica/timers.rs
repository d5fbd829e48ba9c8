//! The replica's time and its timers.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Height, Moment, ValidatorKey};

use crate::{
    config::Timeouts, engine::Timeout, journal::TimeoutKind, message::Step, replica::message_log::MessageLog,
    round::Round, validators::ValidatorSet,
};

/// So many records in a block can account for one step of the timeouts. A small block that took long tells of a fault,
/// or of an idle ledger, and not of load.
const RECORDS_PER_STEP: usize = 512;

/// The timers of a replica.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Timer {
    /// A timeout of the engine.
    Timeout(Timeout),
    /// Ask peers for the blocks that they have decided.
    CatchUp,
    /// Repeat the request of the double-sign check.
    DoubleSignCheck,
}

/// The time, and the running timers. If two are due at the same moment, the lesser one comes first.
#[derive(Debug)]
pub(crate) struct Timers {
    now: Moment,
    timeouts: Timeouts,
    backoff: Backoff,
    /// When the last height ended.
    ended: Moment,
    unreachable: BTreeSet<ValidatorKey>,
    due: BTreeMap<Timer, Moment>,
}

impl Timers {
    pub(crate) fn new(now: Moment, timeouts: Timeouts) -> Self {
        Self {
            now,
            timeouts,
            backoff: Backoff::default(),
            ended: now,
            unreachable: BTreeSet::new(),
            due: BTreeMap::new(),
        }
    }

    pub(crate) fn now(&self) -> Moment {
        self.now
    }

    pub(crate) fn timeouts(&self) -> &Timeouts {
        &self.timeouts
    }

    /// Sets the time. True if it goes back: then all timers are set back as well, so that none takes longer.
    pub(crate) fn set_clock(&mut self, now: Moment) -> bool {
        let goes_back = now < self.now;
        if goes_back {
            let ms = self.now.ms_since(now);
            for moment in self.due.values_mut() {
                *moment = moment.minus_ms(ms);
            }
        }
        self.now = now;
        goes_back
    }

    /// Starts `timer`, or starts it again, for `ms` from now on.
    pub(crate) fn start(&mut self, timer: Timer, ms: u64) {
        self.due.insert(timer, self.now.plus_ms(ms));
    }

    pub(crate) fn set_unreachable(&mut self, validators: BTreeSet<ValidatorKey>) {
        self.unreachable = validators;
    }

    /// Ends the timeouts that wait for none but unreachable validators, or for a round that a quorum has given up.
    ///
    /// That is done in a round for each validator that may be faulty, and one more, which may be lost otherwise. Later
    /// ones take their whole time, so that a height ends however wrong this node is about the others.
    pub(crate) fn cut_short(&mut self, height: Height, set: &ValidatorSet, log: &MessageLog) {
        let has_hint = (1..=set.faulty()).contains(&self.unreachable.len());
        for (timer, due) in &mut self.due {
            let Timer::Timeout(Timeout::Step(kind, round)) = *timer else { continue };
            let is_unreachable = |key: &ValidatorKey| self.unreachable.contains(key);
            let lacks_proposer = has_hint && is_unreachable(&set.proposer(height, round));
            let has_all_votes = |step| has_hint && log.yet_to_vote(round, step).all(is_unreachable);
            // To wait on only lets a slow proposer catch up, and a longer wait for its proposal has done as much.
            let is_given_up = || Round::FIRST < self.backoff.of(round) && log.is_given_up(round);
            let is_in_vain = match kind {
                TimeoutKind::Propose => lacks_proposer,
                TimeoutKind::Prevote => has_all_votes(Step::Prevote),
                TimeoutKind::Precommit => lacks_proposer || has_all_votes(Step::Precommit) || is_given_up(),
            };
            if is_in_vain && usize::try_from(round.as_u32()).is_ok_and(|round| round <= set.faulty()) {
                *due = self.now.plus_ms(1).min(*due);
            }
        }
    }

    /// Starts a timeout of the engine.
    pub(crate) fn schedule(&mut self, timeout: Timeout) {
        let Timeouts { propose, vote, rebroadcast_ms, .. } = self.timeouts;
        let ms = match timeout {
            // L21
            Timeout::Step(TimeoutKind::Propose, round) => propose.duration_ms(self.backoff.of(round)),
            // L35, L48
            Timeout::Step(TimeoutKind::Prevote | TimeoutKind::Precommit, round) => {
                vote.duration_ms(self.backoff.of(round))
            }
            Timeout::Rebroadcast(_) => rebroadcast_ms.max(1),
        };
        self.start(Timer::Timeout(timeout), ms);
    }

    pub(crate) fn cancel(&mut self, timer: Timer) {
        self.due.remove(&timer);
    }

    pub(crate) fn is_running(&self, timer: Timer) -> bool {
        self.due.contains_key(&timer)
    }

    /// Cancels all timeouts of the engine.
    pub(crate) fn cancel_timeouts(&mut self) {
        self.due.retain(|timer, _| match timer {
            Timer::Timeout(_) => false,
            Timer::CatchUp | Timer::DoubleSignCheck => true,
        });
    }

    /// When the next timer is due.
    pub(crate) fn earliest(&self) -> Option<Moment> {
        self.due.values().min().copied()
    }

    /// Takes out the earliest timer that is due.
    pub(crate) fn take_due(&mut self) -> Option<Timer> {
        let due = self.due.iter().filter(|(_, moment)| **moment <= self.now);
        let (timer, _) = due.min_by_key(|(timer, moment)| (**moment, **timer))?;
        let timer = *timer;
        self.due.remove(&timer);
        Some(timer)
    }

    /// A block of so many records was decided in `round`, which sets the timeouts of the next height.
    pub(crate) fn end_height(&mut self, round: Round, records: usize) {
        self.cancel_timeouts();
        let took_ms = self.now.ms_since(std::mem::replace(&mut self.ended, self.now));
        // The wait for a proposal is only a part of a block's time.
        let by_time = took_ms.checked_div(self.timeouts.propose.step_ms).unwrap_or(0).div_ceil(2);
        let by_size = u64::try_from(records / RECORDS_PER_STEP).unwrap_or(u64::MAX);
        self.backoff.learn(round, u32::try_from(by_time.min(by_size)).unwrap_or(u32::MAX));
    }
}

/// How many rounds' worth of longer timeouts a height begins with.
///
/// If full blocks take longer than the timeout of the first round, every height
/// would lose that round. So a height begins with the timeouts that the last one
/// needed, and they shrink again with each height that is decided in round zero.
/// They stay longer while blocks are large and slow, or a busy ledger would lose a
/// round each time that they have shrunk.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
struct Backoff(u32);

impl Backoff {
    /// The limit, so that the others soon recover after one validator was away.
    const MOST: u32 = 4;

    /// The last height was decided in `round`, and its records took so many steps of the timeouts.
    fn learn(&mut self, round: Round, by_load: u32) {
        let by_rounds = match round.as_u32() {
            0 => self.0.saturating_sub(1),
            lost => self.0.saturating_add(lost),
        };
        self.0 = by_rounds.max(by_load).min(Self::MOST);
    }

    /// The round whose timeouts apply in `round`.
    fn of(self, round: Round) -> Round {
        round.plus(self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::round;

    #[test]
    fn a_height_begins_as_patient_as_the_last_one_became() {
        let mut backoff = Backoff::default();
        for (decided_in, first) in [(0, 0), (1, 1), (2, 3), (0, 2), (40, 4), (0, 3), (0, 2), (0, 1), (0, 0), (0, 0)] {
            backoff.learn(round(decided_in), 0);
            assert_eq!(backoff.of(round(0)), round(first), "after {decided_in}");
        }
    }

    #[test]
    fn patience_lasts_as_long_as_blocks_are_large_and_slow() {
        let mut timers = Timers::new(Moment::default(), Timeouts::default());
        let mut check = |records, took_ms, first| {
            timers.set_clock(timers.now().plus_ms(took_ms));
            timers.end_height(round(0), records);
            assert_eq!(timers.backoff.of(round(0)), round(first), "after {records} in {took_ms} ms");
        };
        //    records, milliseconds, the round whose timeouts the next height begins with
        check(511, 9_000, 0);
        check(1_100, 249, 0);
        check(1_100, 250, 1);
        check(1_100, 749, 1);
        check(1_100, 9_000, 2);
        check(1_100, 750, 2);
        check(1, 750, 1);
        check(usize::MAX, 9_000, 4);
    }

    #[test]
    fn timers_come_due_in_order() {
        let at = |ms| Moment::from_ms(ms).unwrap();
        let propose = Timer::Timeout(Timeout::Step(TimeoutKind::Propose, round(0)));
        let rebroadcast = Timer::Timeout(Timeout::Rebroadcast(round(0)));
        let mut timers = Timers::new(at(100), Timeouts::default());
        timers.start(Timer::CatchUp, 200);
        timers.start(rebroadcast, 100);
        timers.start(propose, 800);
        timers.start(propose, 100);
        assert_eq!(timers.earliest(), Some(at(200)));
        assert!(!timers.set_clock(at(199)));
        assert_eq!(timers.take_due(), None);
        assert!(!timers.set_clock(at(300)));
        assert_eq!(timers.take_due(), Some(propose));
        assert_eq!(timers.take_due(), Some(rebroadcast));
        assert_eq!(timers.take_due(), Some(Timer::CatchUp));
        assert_eq!(timers.earliest(), None);
        timers.start(Timer::CatchUp, 50);
        assert!(timers.set_clock(at(50)), "the clock goes back");
        assert_eq!(timers.take_due(), None);
        assert_eq!(timers.earliest(), Some(at(100)), "nobody waits longer for it");
        timers.start(propose, 1);
        timers.cancel_timeouts();
        assert!(timers.is_running(Timer::CatchUp) && !timers.is_running(propose));
    }
}
