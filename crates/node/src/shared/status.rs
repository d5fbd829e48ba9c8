//! The status of the node: what the loop writes down, for others to read.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use plenary_consensus::Participation;
use plenary_core::{Digest, Height, Moment};
use plenary_net::PeerName;
use tokio::time::Instant;

use crate::{
    home::journal::{Lead, Loss},
    shared::statement::Statement,
};

/// What this node knows of another one.
#[derive(Clone, Debug, Default)]
pub(crate) struct PeerStatus {
    /// Since when it is connected; none if it is not.
    pub(crate) since: Option<Moment>,
    /// The last height that it has decided, by its own words.
    pub(crate) height: Option<Height>,
    /// When its last message or heartbeat came.
    pub(crate) at: Option<Moment>,
    /// When its last vote came.
    pub(crate) voted: Option<Moment>,
    /// When its last vote came by gossip, for which it needs no connection with this node.
    pub(crate) gossiped: Option<Moment>,
    /// What its clock said last, in a heartbeat or a block that it proposed.
    pub(crate) clock: Option<ClockReading>,
    /// When the first reading came that has ended a silence since.
    pub(crate) resumed: Option<Instant>,
    /// What its program said of itself when it last connected.
    pub(crate) program: Option<Statement>,
    /// When its loop last spoke, and whether it then voted; none of a program whose loop says nothing.
    pub(crate) heartbeat: Option<(Instant, bool)>,
}

/// A loop speaks every second; one that has not for so long stands still.
const SILENT_FOR: Duration = Duration::from_secs(4);

/// Until then after a silence, what comes may have waited for a line or for this node.
const LATE_FOR: Duration = Duration::from_secs(2);

/// For how long a gossiped vote shows a validator to be there, to which there is no connection.
const HEARD_FOR_MS: u64 = 500;

impl PeerStatus {
    /// Takes note of what its clock has said, unless that may be old: this machine's clock would seem to be ahead.
    pub(crate) fn read_clock(&mut self, reading: ClockReading) {
        let since = |before| reading.came.saturating_duration_since(before);
        let was_silent = self.clock.is_some_and(|last| SILENT_FOR <= since(last.came));
        if !was_silent || LATE_FOR <= since(*self.resumed.get_or_insert(reading.came)) {
            (self.clock, self.resumed) = (Some(reading), None);
        }
    }

    /// Whether it is connected, and not frozen.
    pub(crate) fn is_reachable(&self) -> bool {
        self.since.is_some() && self.heartbeat.is_none_or(|(came, _)| came.elapsed() < SILENT_FOR)
    }

    /// Whether it has said last that it takes no part.
    fn abstains(&self) -> bool {
        self.program.as_ref().and_then(|statement| statement.heartbeat).is_some_and(|heartbeat| heartbeat.abstains)
    }

    /// Whether nothing is to be expected of it.
    pub(crate) fn is_absent(&self, now: Moment) -> bool {
        if self.is_reachable() { self.abstains() } else { self.gossiped <= Some(now.minus_ms(HEARD_FOR_MS)) }
    }

    /// Whether it can be counted on for the next block.
    pub(crate) fn votes(&self) -> bool {
        self.is_reachable() && self.heartbeat.is_none_or(|(_, votes)| votes)
    }
}

/// What another clock said, and when that came.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ClockReading {
    /// What it said.
    pub(crate) said: Moment,
    /// When that came, by this machine's clock.
    pub(crate) at: Moment,
    /// The same by a clock that nobody sets.
    pub(crate) came: Instant,
}

impl ClockReading {
    /// By how many milliseconds a clock that says `now` is ahead of this one, or behind it if below zero.
    ///
    /// A clock that was set since is right at once, and one that slept has not become wrong: what was so when
    /// the other was heard and what is so now must agree.
    fn skew(&self, now: Moment, at: Instant) -> i64 {
        let passed = u64::try_from(at.saturating_duration_since(self.came).as_millis()).unwrap_or(u64::MAX);
        let (then, since) = (between(self.at, self.said), between(now, self.said.plus_ms(passed)));
        if then.signum() == since.signum() { then.signum().saturating_mul(then.abs().min(since.abs())) } else { 0 }
    }
}

/// How many milliseconds `one` is after `other`, or before it if below zero.
fn between(one: Moment, other: Moment) -> i64 {
    let ms = |later: Moment, earlier| i64::try_from(later.ms_since(earlier)).unwrap_or(i64::MAX);
    if one < other { ms(other, one).saturating_neg() } else { ms(one, other) }
}

/// Why the node was started without a key to vote with.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Trouble {
    /// It has no seat, or was told to observe.
    Observes,
    /// It cannot know what it has signed.
    JournalLost(Loss),
    /// Its store has lost blocks that its journal tells of. It takes part again once it has them back.
    StoreBehind(Lead),
}

/// How the node is, and the others as it knows them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Status {
    /// How often what this node answers about documents may have changed.
    pub(crate) document_changes: u64,
    /// The digest of the list of pending records, if there are any.
    pub(crate) pending: Option<Digest>,
    /// The last height that others have decided and this node has not, and since
    /// when it is behind. So many others say so that one of them is correct, and no liar can set it.
    pub(crate) behind: Option<(Height, Moment)>,
    /// How many records wait.
    pub(crate) waiting: usize,
    /// Since when records that can be taken wait without a block, by the clock and by one that nobody sets.
    pub(crate) waiting_since: Option<(Moment, Instant)>,
    /// Since when too few validators vote.
    pub(crate) too_few_since: Option<Moment>,
    /// The other nodes.
    pub(crate) peers: BTreeMap<PeerName, PeerStatus>,
    /// Why the node was started without a key, and since when.
    pub(crate) trouble: Option<(Trouble, Moment)>,
    /// Whether the replica takes part, and since when that is so.
    pub(crate) participation: Option<(Participation, Moment)>,
    /// How many bytes are free, and since when, if they are too few to take part.
    pub(crate) disk_full: Option<(u64, Moment)>,
    /// The witnesses that do not cosign, why, and since when.
    pub(crate) witnesses: BTreeMap<String, (String, Moment)>,
    /// When this node voted last.
    pub(crate) voted: Option<Moment>,
}

impl Status {
    /// What is known of another node, to be changed.
    pub(crate) fn peer(&mut self, peer: PeerName) -> &mut PeerStatus {
        self.peers.entry(peer).or_default()
    }

    /// The last height that one of any `count` nodes has decided.
    pub(crate) fn reached_by(&self, count: usize) -> Option<Height> {
        self.height_of(count, |seen| seen.height)
    }

    /// The same by their heartbeats, which also tell of the last block before a ledger falls idle.
    pub(crate) fn stated_by(&self, count: usize) -> Option<Height> {
        self.height_of(count, |seen| Some(seen.program.as_ref()?.heartbeat?.decided))
    }

    fn height_of(&self, count: usize, told: fn(&PeerStatus) -> Option<Height>) -> Option<Height> {
        let mut heights: Vec<Height> = self.peers.values().filter_map(told).collect();
        heights.sort_unstable_by(|one, other| other.cmp(one));
        heights.get(count.checked_sub(1)?).copied()
    }

    /// By how many milliseconds a clock that says `now` is ahead of those of `count` other nodes at least, or
    /// behind them if below zero; 0 if so many do not agree.
    pub(crate) fn skew(&self, (now, at): (Moment, Instant), count: usize) -> i64 {
        let heard = self.peers.values().filter_map(|seen| seen.clock);
        let mut skews: Vec<i64> = heard.map(|heard| heard.skew(now, at)).collect();
        skews.sort_unstable();
        let Some(nth) = count.checked_sub(1) else { return 0 };
        let ahead = skews.iter().rev().nth(nth).filter(|skew| 0 < **skew);
        ahead.or_else(|| skews.get(nth).filter(|skew| **skew < 0)).copied().unwrap_or_default()
    }
}

/// A status that one thread writes and others read.
#[derive(Default)]
pub(crate) struct StatusCell(Mutex<Arc<Status>>);

impl StatusCell {
    /// The status as it is now.
    pub(crate) fn get(&self) -> Arc<Status> {
        Arc::clone(&self.lock())
    }

    /// Whether there is too little room to go on writing.
    pub(crate) fn is_disk_full(&self) -> bool {
        self.lock().disk_full.is_some()
    }

    /// Writes something down.
    pub(crate) fn update(&self, write: impl FnOnce(&mut Status)) {
        write(Arc::make_mut(&mut self.lock()));
    }

    /// Another node has connected.
    ///
    /// It may have been started with an older program, and says anew which one it is.
    pub(crate) fn connected(&self, peer: PeerName, now: Moment) {
        self.update(|status| {
            let peer = status.peer(peer);
            (peer.since, peer.program, peer.heartbeat) = (Some(now), None, None);
        });
    }

    /// Another node has said what its program has, and perhaps how it is.
    pub(crate) fn stated(&self, peer: PeerName, statement: Option<Statement>, now: Moment) {
        self.update(|status| {
            let (peer, came) = (status.peer(peer), Instant::now());
            if let Some(heartbeat) = statement.as_ref().and_then(|statement| statement.heartbeat) {
                (peer.heartbeat, peer.at) = (Some((came, heartbeat.votes)), Some(now));
                peer.read_clock(ClockReading { said: heartbeat.clock.0, at: now, came });
            }
            peer.program = statement;
        });
    }

    /// The connection to another node has ended.
    pub(crate) fn disconnected(&self, peer: PeerName) {
        self.update(|status| status.peer(peer).since = None);
    }

    /// Another node has said something, by which it has decided `height` if that is given.
    pub(crate) fn heard_from(&self, peer: PeerName, height: Option<Height>, now: Moment) {
        self.update(|status| {
            let peer = status.peer(peer);
            peer.height = peer.height.max(height);
            peer.at = Some(now);
            // A message shows as well as a heartbeat that its loop moves, and on a full line may come first.
            peer.heartbeat = peer.heartbeat.map(|(_, votes)| (Instant::now(), votes));
        });
    }

    fn lock(&self) -> MutexGuard<'_, Arc<Status>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use plenary_procedure::values::{Edition, Text};

    use super::*;
    use crate::shared::statement::Heartbeat;

    #[tokio::test(start_paused = true)]
    async fn a_frozen_node_is_missed_within_five_seconds() {
        let older = PeerStatus { since: Some(Moment::default()), ..PeerStatus::default() };
        let frozen = PeerStatus { heartbeat: Some((Instant::now(), true)), ..older.clone() };
        tokio::time::advance(Duration::from_secs(3)).await;
        assert!(frozen.votes());
        tokio::time::advance(Duration::from_secs(1)).await;
        assert!(!frozen.is_reachable() && !frozen.votes());
        assert!(older.votes(), "a program without heartbeats is judged by its connection");
    }

    #[test]
    fn a_node_is_absent_once_its_connection_closes_unless_its_votes_are_passed_on() {
        let now = crate::testing::NOW;
        let connected = PeerStatus { since: Some(now), at: Some(now), voted: Some(now), ..PeerStatus::default() };
        let closed = PeerStatus { since: None, ..connected.clone() };
        assert!(!connected.is_absent(now) && closed.is_absent(now));
        let passed_on = PeerStatus { gossiped: Some(now), ..closed };
        assert_eq!([499, 500].map(|ms| passed_on.is_absent(now.plus_ms(ms))), [false, true]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_whose_messages_come_is_not_missed_for_its_heartbeats() {
        let (cell, peer, now) = (StatusCell::default(), crate::testing::peer(1), Moment::default());
        cell.connected(peer, now);
        cell.update(|status| status.peer(peer).heartbeat = Some((Instant::now(), false)));
        tokio::time::advance(SILENT_FOR).await;
        assert!(!cell.get().peers[&peer].is_reachable());
        cell.heard_from(peer, None, now);
        assert!(cell.get().peers[&peer].is_reachable() && !cell.get().peers[&peer].votes());
    }

    #[test]
    fn a_lone_claim_counts_for_nothing() {
        let mut status = Status::default();
        for (seed, height) in [(1, 7), (2, 9), (3, u64::MAX)] {
            let peer = plenary_net::Identity::from_secret([seed; 32]).unwrap().peer_name();
            status.peer(peer).height = Height::new(height).or(Some(Height::LAST));
        }
        //    how many, what one of them has decided
        assert_eq!(status.reached_by(1), Some(Height::LAST));
        assert_eq!(status.reached_by(2), Height::new(9));
        assert_eq!(status.reached_by(3), Height::new(7));
        assert_eq!(status.reached_by(4), None);
        assert_eq!(status.reached_by(0), None);
    }

    #[test]
    fn heartbeats_tell_of_the_last_block_unless_their_program_is_older() {
        let (cell, now) = (StatusCell::default(), crate::testing::NOW);
        for (seed, more) in [(1, r#","decided":900"#), (2, r#","decided":8"#), (3, "")] {
            let said = format!(r#"{{"program":"1","editions":[],"heartbeat":{{"votes":true,"clock":"{now}"{more}}}}}"#);
            cell.stated(crate::testing::peer(seed), Statement::decode(said.as_bytes()), now);
        }
        assert_eq!([2, 3].map(|count| cell.get().stated_by(count)), [8, 0].map(Height::new));
    }

    #[test]
    fn a_node_is_heard_from_while_the_ledger_is_idle() {
        let (cell, peer, now) = (StatusCell::default(), crate::testing::peer(1), crate::testing::NOW);
        cell.heard_from(peer, None, now.minus_ms(60_000));
        let said = format!(r#"{{"program":"1","editions":[],"heartbeat":{{"votes":true,"clock":"{now}"}}}}"#);
        cell.stated(peer, Statement::decode(said.as_bytes()), now.plus_ms(5));
        assert_eq!(cell.get().peers[&peer].at, Some(now.plus_ms(5)));
    }

    /// One that says nothing after it has connected again is older than editions of the rules.
    #[test]
    fn a_program_counts_for_one_connection() {
        let peer = plenary_net::Identity::from_secret([1; 32]).unwrap().peer_name();
        let (cell, now) = (StatusCell::default(), Moment::from_ms(1).unwrap());
        cell.update(|status| status.peer(peer).program = Some(Statement::own(Edition::NEWEST)));
        cell.disconnected(peer);
        assert!(cell.get().peers[&peer].program.is_some(), "a node that is away for a moment has said it");
        cell.connected(peer, now);
        assert_eq!(cell.get().peers[&peer].program, None);
    }

    #[test]
    fn a_heartbeat_holds_until_the_next_one_or_another_connection() {
        let (cell, peer, now) = (StatusCell::default(), crate::testing::peer(1), Moment::default());
        let abstains_after = |abstains: Option<bool>| {
            let heartbeat = abstains.map(|abstains| Heartbeat {
                votes: false,
                abstains,
                clock: Text(now),
                decided: Height::LAST,
                document_changes: 0,
                pending: None,
            });
            cell.stated(peer, Some(Statement { heartbeat, ..Statement::own(Edition::NEWEST) }), now);
            cell.get().peers[&peer].abstains()
        };
        assert_eq!([None, Some(true), Some(false), Some(true)].map(abstains_after), [false, true, false, true]);
        cell.connected(peer, now);
        assert!(!cell.get().peers[&peer].abstains());
    }

    #[test]
    fn heartbeats_that_were_held_up_say_nothing_of_the_clock() {
        let peer = plenary_net::Identity::from_secret([1; 32]).unwrap().peer_name();
        let (start, mut status) = (Instant::now(), Status::default());
        //   the second at which a heartbeat comes, the one that it tells, by how many this clock is then ahead
        for (at, said, ahead) in [(0, 0, 0), (9, 1, 0), (9, 2, 0), (10, 10, 0), (11, 11, 0), (30, 20, 0), (32, 22, 10)]
        {
            let came = start + Duration::from_secs(at);
            let [at, said] = [at, said].map(|second| Moment::from_ms(second * 1_000).unwrap());
            status.peer(peer).read_clock(ClockReading { said, at, came });
            assert_eq!(status.skew((at, came), 1), ahead * 1_000, "at {at}");
        }
    }

    #[test]
    fn a_clock_is_wrong_if_several_others_say_so() {
        let (came, moment) = (Instant::now(), |ms| Moment::from_ms(ms).unwrap());
        let skew = |at: u64, now: u64, theirs: &[u64], count| {
            let mut status = Status::default();
            for (seed, said) in (1..).zip(theirs) {
                let peer = plenary_net::Identity::from_secret([seed; 32]).unwrap().peer_name();
                status.peer(peer).clock = Some(ClockReading { said: moment(*said), at: moment(at), came });
            }
            // A second has passed since they said it.
            status.skew((moment(now), came + Duration::from_secs(1)), count)
        };
        //    this clock when the others were heard and now, what they said, how many must agree
        assert_eq!(skew(90_000, 91_000, &[30_000, 30_500, 90_000], 2), 59_500);
        assert_eq!(skew(30_000, 31_000, &[90_000, 89_000, 30_000], 2), -59_000);
        assert_eq!(skew(30_000, 31_000, &[30_000, 30_000, 90_000], 2), 0, "one that lies");
        assert_eq!(skew(90_000, 91_000, &[30_000], 2), 0, "too few have spoken");
        assert_eq!(skew(90_000, 31_000, &[30_000, 30_000], 2), 0, "it was set");
        assert_eq!(skew(30_000, 91_000, &[30_000, 30_000], 2), 0, "the machine slept");
        assert_eq!(skew(90_000, 91_000, &[30_000, 30_000], 0), 0);
    }
}
