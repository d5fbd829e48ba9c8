//! The health checks: what must hold for a node to be of use, in words that an operator can act on.

use plenary_consensus::Participation;
use plenary_core::{Clock, Moment, Name};
use plenary_rpc::view::Check;
use rustix::fs::{StatVfsMountFlags, statvfs};
use tokio::time::Instant;

use crate::{
    clock,
    shared::{
        Shared,
        status::{Status, Trouble},
    },
    validators::ValidatorSeat,
};

/// A mebibyte, in bytes.
const MIB: u64 = 1_048_576;

/// What an operator reads after the key was used elsewhere.
const SILENCED: &str = "this node's key has signed what its journal does not know: another process uses it, or the \
                        home was put back from a copy; it only follows. Make new keys with plenary validators prepare \
                        --new-key, and have the validators changed";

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
        ];
        let beside = self.clock(&status).into_iter().chain(self.witnessed(&status)).chain(self.rules(&status));
        own.into_iter()
            .chain(beside)
            .chain([self.redactions(&status)])
            .chain(self.succession())
            .chain(self.office_keys())
            .collect()
    }

    /// Which validators are reachable from here, and which are not.
    pub(crate) fn reach(&self) -> (Vec<Name>, Vec<Name>) {
        let status = self.status.get();
        let schedule = self.schedule();
        let (here, gone): (Vec<&ValidatorSeat>, Vec<&ValidatorSeat>) =
            schedule.current.seats.iter().partition(|seat| self.is_reachable(seat, &status));
        let names = |seats: Vec<&ValidatorSeat>| seats.iter().map(|seat| seat.validator.name.clone()).collect();
        (names(here), names(gone))
    }

    pub(crate) fn is_reachable(&self, seat: &ValidatorSeat, status: &Status) -> bool {
        self.is_own(seat) || status.peers.get(&seat.peer).is_some_and(|seen| seen.since.is_some())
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

    /// Whether enough validators are reachable for a record to become final.
    pub(crate) fn agreement(&self, status: &Status) -> Check {
        let schedule = self.schedule();
        let (seats, needed) = (&schedule.current.seats, schedule.current.policy.quorum());
        let missing: Vec<&ValidatorSeat> = seats.iter().filter(|seat| !self.is_reachable(seat, status)).collect();
        let gone = missing.iter().map(|seat| status.peers.get(&seat.peer).and_then(|seen| seen.gone));
        let since =
            lost_at(gone.map(|gone| gone.unwrap_or(self.started)).collect(), seats.len().saturating_sub(needed));
        let reachable = seats.len().saturating_sub(missing.len());
        let words = if missing.is_empty() {
            format!("{reachable} of {} validators are reachable", seats.len())
        } else {
            let missing: Vec<&str> = missing.iter().map(|seat| seat.validator.name.as_str()).collect();
            format!(
                "{reachable} of {} validators are reachable, {needed} are needed; not reachable: {}",
                seats.len(),
                missing.join(", ")
            )
        };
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
            let free = free / MIB;
            let words = format!("only {free} MiB are free on the disk; it takes part again once there is room");
            return Check { name, holds: false, words, since: Some(since) };
        }
        let free = mount.map_or(0, |mount| mount.f_bavail.saturating_mul(mount.f_frsize)) / MIB;
        let words = format!("{free} MiB are free on the disk, {} are kept free", self.disk_reserve / MIB);
        Check { name, holds: true, words, since: None }
    }
}

/// When the reachable became too few, if they are: when one more went than can be spared.
fn lost_at(mut gone: Vec<Moment>, spared: usize) -> Option<Moment> {
    gone.sort_unstable();
    gone.get(spared).copied()
}

fn takes_part(shared: &Shared, status: &Status) -> Check {
    let name = "participation";
    let stopped = |words: &str, since| Check { name, holds: false, words: words.to_owned(), since: Some(since) };
    match status.participation {
        Some((Participation::Silenced(_), since)) => return stopped(SILENCED, since),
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
            None => "this node follows: it has no seat in this epoch",
        };
        return Check { name, holds: true, words: words.to_owned(), since: None };
    };
    let words = match trouble {
        Trouble::Observes => "this node follows without a seat".to_owned(),
        Trouble::JournalLost(loss) => format!(
            "this node cannot know what it has signed: its journal cannot be used ({loss}); it only follows. Make \
             new keys with plenary validators prepare --new-key, and have the validators changed"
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
    use super::*;

    #[test]
    fn a_quorum_is_lost_when_one_more_goes_than_can_be_spared() {
        let at = |ms| Moment::from_ms(ms).unwrap();
        //    when validators went, how many can be spared, since when they are too few
        for (gone, spared, since) in [
            (vec![], 1, None),
            (vec![7], 1, None),
            (vec![9, 7], 1, Some(9)),
            (vec![9, 7, 8], 1, Some(8)),
            (vec![7], 0, Some(7)),
        ] {
            let gone: Vec<Moment> = gone.into_iter().map(at).collect();
            assert_eq!(lost_at(gone.clone(), spared), since.map(at), "{gone:?}");
        }
    }
}
