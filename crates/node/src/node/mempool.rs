//! The mempool: records that wait for a block, in an order that is fair to every
//! signer, and so that none can be left out for ever.
//!
//! A node that has let a record wait for long reminds the others of it. A
//! record that some correct node has sent or named, and that has waited long
//! enough here, is overdue: it goes into a block before all others, and a
//! proposer that leaves it out finds no votes.
#![expect(clippy::disallowed_types, reason = "the tables are looked into; records are gone through as they arrived")]

use std::collections::{BTreeMap, BTreeSet, HashMap, hash_map::Entry};

use plenary_core::{Digest, Height, Moment, Name, RawRecord, VerifiedRecord};
use plenary_net::PeerName;
use thiserror::Error;

/// The most records that wait.
pub(crate) const RECORDS_MAX: usize = 20_000;

/// The most records of one signer that wait, so that no signer fills the mempool alone.
///
/// The half that is kept of what other nodes send is more than waits at a crowded one: all of that can be of one
/// signer, and a block of records that were not kept has to be sent whole.
pub(crate) const RECORDS_PER_SIGNER_MAX: usize = 8_000;

/// The most bytes that wait.
pub(crate) const BYTES_MAX: usize = 64 * 1_048_576;

/// Blocks that pass a record by before this node reminds the others of it.
pub(crate) const BLOCKS_UNTIL_REMINDED: u64 = 4;

/// Blocks that pass a record by before this node puts it before all others.
pub(crate) const BLOCKS_UNTIL_FIRST: u64 = 8;

/// Blocks that pass a record by before this node withholds its vote from a
/// proposal without it: some more than above, since the proposer may have
/// learnt of the record some blocks later.
pub(crate) const BLOCKS_UNTIL_OVERDUE: u64 = 12;

/// Blocks by which this node finds a record younger than one that is overdue
/// before the one has no right to the other's place: each node counts from when
/// it learnt of a record, and two records may err in opposite directions.
pub(crate) const BLOCKS_YOUNGER: u64 = 8;

/// Why a record cannot wait here now.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
pub(crate) enum MempoolError {
    /// It waits already.
    #[error("the record is waiting already")]
    Already,
    /// The mempool is full.
    #[error("too many records wait for a block; try again shortly")]
    Full,
    /// The signer has too many records waiting.
    #[error("too many records of this signer wait for a block; try again shortly")]
    SignerFull,
}

/// A record that waits.
#[derive(Debug)]
struct PendingRecord {
    record: VerifiedRecord,
    /// Its place in the order in which records came in.
    arrival: u64,
    /// The height that was to be decided when it came in.
    since: Height,
    /// The nodes that have sent or named it, this one apart.
    senders: Vec<PeerName>,
}

/// The waiting records.
#[derive(Debug, Default)]
pub(crate) struct Mempool {
    records: HashMap<Digest, PendingRecord>,
    /// All records with their first signers, in the order of their arrival.
    arrivals: BTreeMap<u64, (Digest, Name)>,
    /// How many records wait of each signer.
    shares: HashMap<Name, usize>,
    next_arrival: u64,
    /// No record lapses before this.
    lasting: Moment,
    bytes: usize,
}

impl Mempool {
    /// Lets a record wait that came in while `height` was to be decided.
    pub(crate) fn insert(&mut self, record: VerifiedRecord, height: Height) -> Result<(), MempoolError> {
        let id = record.raw().id();
        if self.records.contains_key(&id) {
            return Err(MempoolError::Already);
        }
        let bytes = self.bytes.saturating_add(record.raw().bytes().len());
        if self.records.len() >= RECORDS_MAX || bytes > BYTES_MAX {
            return Err(MempoolError::Full);
        }
        // A record file has at least one signer, or it was not read.
        let Some(signer) = record.raw().heading().signers.first() else {
            return Err(MempoolError::SignerFull);
        };
        let share = self.shares.entry(signer.who.clone()).or_default();
        if *share >= RECORDS_PER_SIGNER_MAX {
            return Err(MempoolError::SignerFull);
        }
        *share = share.saturating_add(1);
        let arrival = self.next_arrival;
        self.next_arrival = arrival.saturating_add(1);
        self.lasting = self.lasting.min(record.raw().heading().expires);
        self.arrivals.insert(arrival, (id, signer.who.clone()));
        self.records.insert(id, PendingRecord { record, arrival, since: height, senders: Vec::new() });
        self.bytes = bytes;
        Ok(())
    }

    /// Whether a record that another node sends may wait. Half of the room, of
    /// each signer's share too, is for members who send records here, since a
    /// node may send records whose signers have no right to them.
    pub(crate) fn has_room_for_others(&self, file: &RawRecord) -> bool {
        let signer = file.heading().signers.first().map(|signer| &signer.who);
        let of_signer = signer.and_then(|signer| self.shares.get(signer)).copied().unwrap_or(0);
        self.has_room_for_any() && of_signer < RECORDS_PER_SIGNER_MAX / 2
    }

    /// Whether that may be so, whoever has signed the record.
    pub(crate) fn has_room_for_any(&self) -> bool {
        self.records.len() < RECORDS_MAX / 2 && self.bytes < BYTES_MAX / 2
    }

    /// Lets a record go, if it is here.
    pub(crate) fn remove(&mut self, id: &Digest) {
        let Some(PendingRecord { record, arrival, .. }) = self.records.remove(id) else { return };
        self.bytes = self.bytes.saturating_sub(record.raw().bytes().len());
        let Some((_, signer)) = self.arrivals.remove(&arrival) else { return };
        if let Entry::Occupied(mut share) = self.shares.entry(signer) {
            match share.get().saturating_sub(1) {
                0 => share.remove(),
                fewer => share.insert(fewer),
            };
        }
    }

    /// Takes note that the node `sender` has the record, too; false if it does not wait here.
    pub(crate) fn sent_by(&mut self, id: &Digest, sender: PeerName) -> bool {
        let Some(pending) = self.records.get_mut(id) else { return false };
        if !pending.senders.contains(&sender) {
            pending.senders.reserve_exact(1);
            pending.senders.push(sender);
        }
        true
    }

    /// The records that this node should remind the others of, the longest waiting first.
    pub(crate) fn reminders(&self, height: Height) -> impl Iterator<Item = &VerifiedRecord> {
        self.in_order()
            .take_while(move |pending| pending.has_waited(height, BLOCKS_UNTIL_REMINDED))
            .map(|pending| &pending.record)
    }

    /// The records that `blocks` blocks have passed by and that `enough` nodes have, the longest waiting first.
    ///
    /// With one more than the nodes that may be faulty, `enough` of them make
    /// sure that every correct node will know of the record.
    pub(crate) fn overdue(&self, height: Height, blocks: u64, enough: usize) -> impl Iterator<Item = &VerifiedRecord> {
        // In the order of arrival, those that have not waited for long come last.
        self.in_order()
            .take_while(move |pending| pending.has_waited(height, blocks))
            .filter(move |pending| pending.senders.len().saturating_add(1) >= enough)
            .map(|pending| &pending.record)
    }

    /// How many blocks have passed the record by when `height` is to be decided; none if it does not wait here.
    pub(crate) fn waited(&self, id: &Digest, height: Height) -> u64 {
        let since = self.records.get(id).map_or(height, |pending| pending.since);
        height.as_u64().saturating_sub(since.as_u64())
    }

    /// Lets go the records whose signatures have lapsed at `time`.
    pub(crate) fn expire(&mut self, time: Moment) -> Vec<Digest> {
        if time <= self.lasting {
            return Vec::new();
        }
        let files = self.records().map(VerifiedRecord::raw);
        let ids: Vec<Digest> = files.filter(|file| file.heading().expires < time).map(RawRecord::id).collect();
        for id in &ids {
            self.remove(id);
        }
        self.lasting = self.records().map(|record| record.raw().heading().expires).min().unwrap_or(Moment::LAST);
        ids
    }

    /// The records for a block of `height`, `bytes_max` of them at most: those overdue, then the first of every
    /// signer, the second of every signer, and so on.
    pub(crate) fn candidates(&self, height: Height, enough: usize, bytes_max: usize) -> Vec<&VerifiedRecord> {
        let overdue = Vec::from_iter(self.overdue(height, BLOCKS_UNTIL_FIRST, enough));
        let turns = self.turns(&overdue.iter().map(|record| record.raw().id()).collect());
        let mut bytes = 0_usize;
        let fits = |record: &&VerifiedRecord| {
            bytes = bytes.saturating_add(record.raw().bytes().len());
            bytes <= bytes_max
        };
        let others = turns.into_iter().filter_map(|id| self.get(id));
        overdue.into_iter().chain(others).take_while(fits).collect()
    }

    /// The records but for those that go `first`, one of each signer in a turn.
    ///
    /// Within a turn the longest waiting leads, since a turn of many signers is more than a block holds.
    fn turns(&self, first: &BTreeSet<Digest>) -> Vec<&Digest> {
        let (mut had, mut turns) = (HashMap::with_capacity(self.shares.len()), Vec::with_capacity(self.len()));
        for (id, signer) in self.arrivals.values().filter(|(id, _)| !first.contains(id)) {
            let turn: &mut usize = had.entry(signer).or_default();
            turns.push((*turn, id));
            *turn = turn.saturating_add(1);
        }
        turns.sort_by_key(|(turn, _)| *turn);
        turns.into_iter().map(|(_, id)| id).collect()
    }

    /// The waiting record of this id.
    pub(crate) fn get(&self, id: &Digest) -> Option<&VerifiedRecord> {
        self.records.get(id).map(|pending| &pending.record)
    }

    /// The record of this id, if it waits under other signatures than the file of this `digest` has.
    pub(crate) fn other_than(&self, id: &Digest, digest: &Digest) -> Option<&VerifiedRecord> {
        self.get(id).filter(|waiting| waiting.raw().digest() != *digest)
    }

    /// All records that wait, the longest waiting first.
    pub(crate) fn records(&self) -> impl Iterator<Item = &VerifiedRecord> {
        self.in_order().map(|pending| &pending.record)
    }

    fn in_order(&self) -> impl Iterator<Item = &PendingRecord> {
        self.arrivals.values().filter_map(|(id, _)| self.records.get(id))
    }

    /// How many records wait.
    pub(crate) fn len(&self) -> usize {
        self.records.len()
    }

    /// Whether no record waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.records.is_empty()
    }
}

impl PendingRecord {
    /// Whether `blocks` blocks have passed it by when `height` is to be decided.
    fn has_waited(&self, height: Height, blocks: u64) -> bool {
        self.since.as_u64().saturating_add(blocks) <= height.as_u64()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{peer, record};

    fn height(height: u64) -> Height {
        Height::new(height).unwrap()
    }

    fn order(mempool: &Mempool) -> Vec<String> {
        let name = |record: &&VerifiedRecord| {
            let record = record.file().record();
            format!("{}{}", record.signers[0].who, record.body["number"])
        };
        mempool.candidates(height(1), 2, usize::MAX).iter().map(name).collect()
    }

    #[test]
    fn a_signer_with_many_records_does_not_hold_up_another() {
        let mut mempool = Mempool::default();
        for (who, number) in [("a", 1), ("a", 2), ("a", 3), ("b", 1), ("c", 1), ("c", 2)] {
            mempool.insert(record(who, number), height(1)).unwrap();
        }
        assert_eq!(order(&mempool), ["a1", "b1", "c1", "a2", "c2", "a3"]);
        mempool.remove(&record("a", 1).file().id());
        assert_eq!(order(&mempool), ["a2", "b1", "c1", "a3", "c2"]);
        assert_eq!(mempool.insert(record("a", 2), height(1)), Err(MempoolError::Already));
        let one = record("a", 2).file().bytes().len();
        assert_eq!(mempool.candidates(height(1), 2, one * 2).len(), 2);
    }

    #[test]
    fn a_name_gives_no_lead() {
        let mut mempool = Mempool::default();
        for (who, number) in [("z", 1), ("z", 2), ("m", 1), ("a", 1), ("a", 2)] {
            mempool.insert(record(who, number), height(1)).unwrap();
        }
        assert_eq!(order(&mempool), ["z1", "m1", "a1", "z2", "a2"]);
    }

    #[test]
    fn other_nodes_leave_room_for_members() {
        let mut mempool = Mempool::default();
        let height = Height::new(1).unwrap();
        for number in 0..4_000 {
            mempool.insert(record("a", number), height).unwrap();
        }
        assert!(!mempool.has_room_for_others(record("a", 9_999).raw()));
        assert!(mempool.has_room_for_others(record("b", 0).raw()));
        mempool.remove(&record("a", 0).raw().id());
        assert!(mempool.has_room_for_others(record("a", 9_999).raw()));
        mempool.insert(record("a", 0), height).unwrap();
        assert!(mempool.insert(record("a", 9_999), height).is_ok(), "a member's own");
    }

    #[test]
    fn what_waits_at_a_crowded_node_is_kept_even_if_it_is_of_one_signer() {
        let mut mempool = Mempool::default();
        for record in (0..).map(|number| record("a", number)).take(crate::shared::intake::CROWDED) {
            assert!(mempool.has_room_for_others(record.raw()), "after {}", mempool.len());
            mempool.insert(record, height(1)).unwrap();
        }
    }

    #[test]
    fn lapsed_records_are_let_go() {
        let mut mempool = Mempool::default();
        mempool.insert(record("a", 1), height(1)).unwrap();
        assert_eq!(mempool.expire(Moment::parse("2017-06-08T00:00:00Z").unwrap()), []);
        assert_eq!(mempool.expire(Moment::parse("2017-06-08T00:00:00.001Z").unwrap()).len(), 1);
        assert!(mempool.is_empty());
        assert_eq!((mempool.bytes, mempool.arrivals.len(), mempool.shares.len()), (0, 0, 0));
    }

    #[test]
    fn a_record_that_others_have_too_and_blocks_pass_by_becomes_overdue() {
        let mut mempool = Mempool::default();
        let [late, lonely, young] = [record("z", 2), record("z", 1), record("a", 1)];
        mempool.insert(lonely.clone(), height(3)).unwrap();
        mempool.insert(late.clone(), height(3)).unwrap();
        mempool.insert(young.clone(), height(5)).unwrap();
        for sender in [peer(1), peer(1)] {
            mempool.sent_by(&late.file().id(), sender);
            mempool.sent_by(&young.file().id(), sender);
        }
        let overdue =
            |blocks, at| mempool.overdue(height(at), blocks, 2).map(|record| record.file().id()).collect::<Vec<_>>();
        assert_eq!(overdue(4, 6), []);
        assert_eq!(overdue(4, 7), [late.file().id()], "one of them is known to nobody else");
        assert_eq!(overdue(4, 9).len(), 2);
        assert_eq!(overdue(4, 9), [late.file().id(), young.file().id()], "the longest waiting first");
        assert_eq!([1, 3, 5, 9].map(|at| mempool.waited(&young.file().id(), height(at))), [0, 0, 0, 4]);
        assert_eq!(mempool.waited(&Digest::ZERO, height(9)), 0);
        assert_eq!(mempool.overdue(height(9), 4, 3).count(), 0, "one sender twice is one node");

        let first = |at| mempool.candidates(height(at), 2, usize::MAX)[0].file().id();
        assert_eq!(first(3 + BLOCKS_UNTIL_FIRST - 1), lonely.file().id());
        assert_eq!(first(3 + BLOCKS_UNTIL_FIRST), late.file().id());
        assert_eq!(mempool.candidates(height(100), 2, usize::MAX).len(), 3, "each once");

        assert_eq!(mempool.reminders(height(3 + BLOCKS_UNTIL_REMINDED - 1)).count(), 0);
        assert_eq!(mempool.reminders(height(3 + BLOCKS_UNTIL_REMINDED)).count(), 2);
    }
}
