//! The health checks: what must hold for a node to be of use, in words that an operator can act on.

use std::time::Duration;

use plenary_consensus::Participation;
use plenary_core::Clock;
use plenary_rpc::view::{Check, ViewError};
use rustix::fs::{StatVfsMountFlags, statvfs};
use tokio::time::Instant;

use crate::{
    clock,
    home::journal::Loss,
    shared::{
        Shared,
        status::{PeerStatus, Status, Trouble},
    },
    validators::ValidatorSeat,
};

/// A mebibyte, in bytes.
const MIB: u64 = 1_048_576;

/// What an operator reads after the key was used elsewhere.
const SILENCED: &str = "this node's key has signed what its journal does not know: another process uses it, or the \
                        home was put back from a copy; it only follows";

/// How a validator that only follows gets its seat back.
const NEW_KEYS: &str = "Stop it, make new keys with plenary validators prepare --new-key, start it, and have the \
                        validators changed; put no old journal back";

/// How long records may wait without a block: rounds of proposers that are away take some seconds each.
const STALLED_AFTER: Duration = Duration::from_secs(15);

/// So many blocks behind, a node is still in time for the next.
const LAG_MAX: u64 = 10;

/// What an operator reads after the replica has stopped for good.
const HALTED: &str = "a quorum decided what this node refuses; it has stopped taking part";

impl Shared {
    /// Every check, the one first without which the others mean little.
    pub(crate) fn checks(&self) -> Vec<Check> {
        let status = self.status.get();
        let own = [
            self.watchdog.check(),
            self.has_caught_up(&status),
            self.agreement(&status),
            self.disk(&status),
            takes_part(self, &status),
            progress(&status),
        ];
        let beside = self.clock(&status).into_iter().chain(self.witnessed(&status)).chain(self.rules(&status));
        own.into_iter()
            .chain(beside)
            .chain([self.redactions(&status)])
            .chain(self.succession())
            .chain(self.first_edition())
            .chain(self.office_keys())
            .chain(self.settings(&status))
            .collect()
    }

    /// Fails unless a quorum of validators is connected to this node, and then says who is and who is not.
    pub(crate) fn check_reach(&self) -> Result<(), ViewError> {
        let (status, schedule) = (self.status.get(), self.schedule());
        let is_here = |seat: &&ValidatorSeat| {
            self.is_own(seat) || status.peers.get(&seat.peer).is_some_and(|seen| seen.since.is_some())
        };
        let (seats, needed) = (&schedule.current.seats, schedule.current.policy.quorum());
        if needed <= seats.iter().filter(is_here).count() {
            return Ok(());
        }
        let (here, gone) = seats.iter().partition(is_here);
        let names = |seats: Vec<&ValidatorSeat>| seats.iter().map(|seat| seat.validator.name.clone()).collect();
        Err(ViewError::NoQuorum { reachable: names(here), missing: names(gone), needed })
    }

    pub(crate) fn is_reachable(&self, seat: &ValidatorSeat, status: &Status) -> bool {
        self.is_own(seat) || status.peers.get(&seat.peer).is_some_and(PeerStatus::is_reachable)
    }

    /// Whether a validator can be counted on for the next block.
    pub(crate) fn is_voting(&self, seat: &ValidatorSeat, status: &Status) -> bool {
        if self.is_own(seat) { self.votes(status) } else { status.peers.get(&seat.peer).is_some_and(PeerStatus::votes) }
    }

    /// Whether this node can.
    pub(crate) fn votes(&self, status: &Status) -> bool {
        let lag =
            status.behind.map_or(0, |(target, _)| target.as_u64().saturating_sub(self.store.head().height.as_u64()));
        lag <= LAG_MAX && !self.abstains(status)
    }

    /// Whether something else keeps it from that than blocks that it lacks.
    pub(crate) fn abstains(&self, status: &Status) -> bool {
        let takes_part =
            matches!(status.participation, Some((Participation::Votes | Participation::ChecksDoubleSign, _)));
        let has_rules = self.rules(status).is_none_or(|check| check.holds);
        !takes_part || status.disk_full.is_some() || !has_rules || self.has_wrong_clock(status)
    }

    pub(crate) fn has_wrong_clock(&self, status: &Status) -> bool {
        self.clock(status).is_some_and(|check| !check.holds)
    }

    /// Writes down since when too few validators vote.
    pub(crate) fn note_agreement(&self) {
        let since = self.agreement(&self.status.get()).since;
        self.status.update(|status| status.too_few_since = since);
    }

    /// Whether this node is known to lack no block, not even the last: until others have spoken, it may lack any.
    pub(crate) fn has_all_blocks(&self) -> bool {
        let (status, schedule) = (self.status.get(), self.schedule());
        let enough = schedule.current.set.some_correct();
        let theirs = status.reached_by(enough).max(status.stated_by(enough));
        let is_alone = schedule.current.seats.iter().all(|seat| self.is_own(seat));
        is_alone || theirs.is_some_and(|theirs| theirs <= self.store.head().height)
    }

    /// Whether this node has every block that others have.
    pub(crate) fn has_caught_up(&self, status: &Status) -> Check {
        let here = self.store.head().height;
        let behind = status.behind.filter(|(target, _)| here < *target);
        let words = match behind {
            Some((target, _)) => format!("at block {here} of {target}; it catches up by itself"),
            None => format!("up to date at block {here}"),
        };
        Check { name: "ledger", holds: behind.is_none(), words, since: behind.map(|(_, since)| since) }
    }

    /// Whether enough validators vote for a record to become final.
    pub(crate) fn agreement(&self, status: &Status) -> Check {
        let schedule = self.schedule();
        let (seats, needed) = (&schedule.current.seats, schedule.current.policy.quorum());
        let lacking = seats.iter().filter(|seat| !self.is_voting(seat, status));
        let (idle, missing): (Vec<&ValidatorSeat>, Vec<_>) = lacking.partition(|seat| self.is_reachable(seat, status));
        let reachable = seats.len().saturating_sub(missing.len());
        let voting = reachable.saturating_sub(idle.len());
        let mut words = format!("{reachable} of {} validators are reachable", seats.len());
        if voting < seats.len() {
            words.push_str(&format!(", {needed} are needed"));
        }
        for (what, seats) in [("not reachable", missing), ("reachable, and not voting", idle)] {
            let names: Vec<&str> = seats.iter().map(|seat| seat.validator.name.as_str()).collect();
            if !names.is_empty() {
                words.push_str(&format!("; {what}: {}", names.join(", ")));
            }
        }
        let since = (voting < needed).then(|| status.too_few_since.unwrap_or_else(clock::now));
        Check { name: "agreement", holds: since.is_none(), words, since }
    }

    /// Whether this machine's clock is as right as those of other validators, without which its votes are of no
    /// use; a ledger that replays history has its own time.
    fn clock(&self, status: &Status) -> Option<Check> {
        if self.store.ledger().genesis().clock == Clock::Replay {
            return None;
        }
        // Among so many there is one that is not faulty.
        let enough = self.schedule().current.set.some_correct();
        let skew = status.skew((clock::now(), Instant::now()), enough);
        let holds = skew.unsigned_abs() <= clock::BOUND_MS;
        let words = if holds {
            "nothing speaks against this machine's clock".to_owned()
        } else {
            let how = if 0 < skew { "ahead of" } else { "behind" };
            let seconds = skew.unsigned_abs() / 1_000;
            format!("this machine's clock is {seconds} s {how} those of other validators; set it")
        };
        Some(Check { name: "clock", holds, words, since: None })
    }

    /// Whether witnesses hold up receipts; the node is of use without them.
    fn witnessed(&self, status: &Status) -> Option<Check> {
        let demand = self.schedule().current.policy.demand().clone();
        if demand.witnesses.is_empty() {
            return None;
        }
        let silent = &status.witnesses;
        let silent: Vec<_> =
            silent.iter().filter(|(name, _)| demand.witnesses.iter().any(|it| it.name == **name)).collect();
        let since = silent.iter().map(|(_, (_, since))| *since).min();
        let why = silent.iter().map(|(name, (why, _))| format!("; {name} does not: {why}"));
        let (needed, all) = (demand.needed, demand.witnesses.len());
        let left = all.saturating_sub(silent.len());
        let waits = if left < needed { "; receipts wait for them, records do not" } else { "" };
        let words = format!("{left} of {all} witnesses cosign, {needed} are needed{}{waits}", why.collect::<String>());
        Some(Check { name: "witnesses", holds: true, words, since })
    }

    fn disk(&self, status: &Status) -> Check {
        let name = "disk";
        let mount = statvfs(self.store.path());
        let is_read_only = mount.as_ref().map_or(true, |mount| mount.f_flag.contains(StatVfsMountFlags::RDONLY));
        if is_read_only {
            let words = format!("nothing can be written to {}; look at the disk", self.store.path().display());
            return Check { name, holds: false, words, since: None };
        }
        if let Some((free, since)) = status.disk_full {
            let (free, reserve) = (free / MIB, self.disk_reserve / MIB);
            let words = format!(
                "only {free} MiB are free on the disk; it takes part again once there is room: {reserve} MiB, as \
                 disk_reserve_mib says. Delete nothing in its home"
            );
            return Check { name, holds: false, words, since: Some(since) };
        }
        let free = mount.map_or(0, |mount| mount.f_bavail.saturating_mul(mount.f_frsize)) / MIB;
        let words = format!("{free} MiB are free on the disk, {} are kept free", self.disk_reserve / MIB);
        Check { name, holds: true, words, since: None }
    }
}

/// Whether blocks come for the records that wait, whatever validators say of themselves.
fn progress(status: &Status) -> Check {
    let stalled = status.waiting_since.filter(|(_, began)| STALLED_AFTER <= began.elapsed());
    let words = match stalled {
        Some(_) => {
            "records wait, and no block comes; nothing is lost. Each operator asks plenary doctor of its own node"
        }
        None => "no record waits for long",
    };
    Check {
        name: "progress",
        holds: stalled.is_none(),
        words: words.to_owned(),
        since: stalled.map(|(since, _)| since),
    }
}

fn takes_part(shared: &Shared, status: &Status) -> Check {
    let name = "participation";
    let stopped = |words: &str, since| Check { name, holds: false, words: words.to_owned(), since: Some(since) };
    match status.participation {
        Some((Participation::Silenced(_), since)) => return stopped(&format!("{SILENCED}. {NEW_KEYS}"), since),
        Some((Participation::Halted { .. }, since)) => return stopped(HALTED, since),
        Some((
            Participation::Votes | Participation::ChecksDoubleSign | Participation::HasNoSeat | Participation::HasNoKey,
            _,
        ))
        | None => {}
    }
    let Some((trouble, since)) = &status.trouble else {
        let words = match shared.seat() {
            Some(_) => "this node takes part",
            None if shared.schedule().former.iter().any(|name| name.as_str() == shared.name) => {
                "this node follows: it has no seat in this epoch, since a change of the validators took it away; it may \
                 be stopped, or gets one again as a newcomer does"
            }
            None => "this node follows: it has no seat in this epoch",
        };
        return Check { name, holds: true, words: words.to_owned(), since: None };
    };
    let words = match trouble {
        Trouble::Observes => "this node follows without a seat".to_owned(),
        Trouble::JournalLost(Loss::Silenced) => format!("{SILENCED}. {NEW_KEYS}"),
        Trouble::JournalLost(loss) => format!(
            "this node cannot know what it has signed: its journal cannot be used ({loss}); it only follows. {NEW_KEYS}"
        ),
        Trouble::StoreBehind(lead) => format!(
            "this node has lost blocks that its journal tells of; it fetches them from the others, {lead}, and then \
             takes part again by itself"
        ),
    };
    Check { name, holds: matches!(trouble, Trouble::Observes), words, since: Some(*since) }
}

#[cfg(test)]
mod tests {
    use plenary_core::Moment;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn silence_is_a_fault_only_while_records_wait() {
        let waiting = Status { waiting_since: Some((Moment::default(), Instant::now())), ..Status::default() };
        assert!(progress(&waiting).holds);
        tokio::time::advance(STALLED_AFTER).await;
        assert_eq!((progress(&waiting).holds, progress(&Status::default()).holds), (false, true));
    }
}
