//! Which records are worth waiting for a block, and whether a proposed one leaves out what it should have put first.

use std::collections::BTreeMap;

use plenary_consensus::ValidatorSet;
use plenary_core::{Block, Digest, Moment, VerifiedRecord};
use plenary_procedure::{
    execute::{self, Base, Delta, ExecuteError, Ledger, Trial},
    record::Refusal,
};

use crate::node::mempool::{BLOCKS_UNTIL_FIRST, BLOCKS_UNTIL_OVERDUE, BLOCKS_YOUNGER, Mempool};

/// What a block's header and the lengths of its records take at most.
const OVERHEAD: usize = 64 * 1_024;

/// The most records that are tried in vain, and wait on.
const TRIALS_MAX: usize = 100;

/// Which of the longest waiting records wait on, though the ledger as it is refuses them.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Keep {
    /// This node lacks blocks, or its clock is wrong.
    All,
    /// A few may just have come early; to try more at each message would hold up the loop.
    Few,
    /// Their senders wait for an answer.
    Nothing,
}

/// What came of trying the records that wait.
#[derive(Debug, Default)]
pub(crate) struct Sifted {
    /// Those that wait no longer.
    pub(crate) refused: Vec<(Digest, Refusal)>,
    /// Whether one can be taken, or was not tried.
    pub(crate) is_worth_a_block: bool,
}

/// Tries the waiting records, the longest waiting first, until one can be taken as the ledger is.
///
/// A height that has begun ends with a block alone. On a ledger where no empty
/// one is ever due, records that every proposer refuses would keep the
/// validators busy for ever.
pub(crate) fn sift<B: Base>(
    ledger: &Ledger,
    base: &B,
    mempool: &mut Mempool,
    (keep, now): (Keep, Moment),
) -> Result<Sifted, ExecuteError<B::Error>> {
    if mempool.is_empty() {
        return Ok(Sifted::default());
    }
    let trial = Trial::open(ledger, base, now)?;
    let mut refused = Vec::new();
    for record in mempool.records().take(if keep == Keep::All { TRIALS_MAX } else { usize::MAX }) {
        let Some(refusal) = trial.refusal(record)? else { break };
        refused.push((record.raw().id(), refusal));
    }
    let is_worth_a_block = refused.len() < mempool.len();
    if keep != Keep::Nothing && refused.len() <= TRIALS_MAX {
        refused.clear();
    }
    for (id, _) in &refused {
        mempool.remove(id);
    }
    Ok(Sifted { refused, is_worth_a_block })
}

/// Whether `new` takes the place of the file that is `waiting` with the same line.
///
/// An id does not cover signatures, so whoever knows a line can sign it with any key. If the first file always stayed,
/// a validator could keep a record from all others; if the last one did, anybody could.
pub(crate) fn displaces<B: Base>(
    trial: &Trial<'_, B>,
    new: &VerifiedRecord,
    waiting: &VerifiedRecord,
) -> Result<bool, ExecuteError<B::Error>> {
    let is_taken = |record| match trial.refusal(record) {
        Err(ExecuteError::Edition(_)) => Ok(false),
        tried => tried.map(|refusal| refusal.is_none()),
    };
    Ok(new.raw().digest() != waiting.raw().digest() && !is_taken(waiting)? && is_taken(new)?)
}

/// Whether `block`, which came to `delta`, leaves out a record that is overdue
/// here and acceptable on the parent's state, though it had room for it or
/// gave its place to a much younger one.
///
/// Of records that exclude each other one goes first, and each node has heard of
/// another one first: what this node would put before all others itself may stand
/// in the way of what is overdue, and nothing younger.
///
/// Where more waits than some blocks can hold, everything becomes overdue; a proposer
/// that then takes the longest waiting first leaves nothing out. The answer depends
/// on what this node has seen, so it withholds a vote and never refuses a block.
pub(crate) fn leaves_out<B: Base>(
    ledger: &Ledger,
    base: &B,
    mempool: &Mempool,
    set: &ValidatorSet,
    (block, delta): (&Block, &Delta),
) -> Result<bool, ExecuteError<B::Error>> {
    let (height, enough) = (block.header.height, set.some_correct());
    if mempool.overdue(height, BLOCKS_UNTIL_OVERDUE, enough).next().is_none() {
        return Ok(false);
    }
    let youngest = delta.records.keys().map(|id| mempool.waited(id, height)).min().unwrap_or(u64::MAX);
    let bytes_max = execute::block_bytes_max(ledger, base, block.header.time)?;
    let room = bytes_max.saturating_sub(OVERHEAD).saturating_sub(block.records.iter().map(Vec::len).sum());
    let much_younger = youngest.saturating_add(BLOCKS_YOUNGER).saturating_add(1);
    let blocks = if room == 0 { BLOCKS_UNTIL_OVERDUE.max(much_younger) } else { BLOCKS_UNTIL_OVERDUE };
    let is_passed_over = |record: &&VerifiedRecord| {
        let id = record.raw().id();
        let is_older = much_younger <= mempool.waited(&id, height);
        !delta.records.contains_key(&id) && (is_older || record.raw().bytes().len() <= room)
    };
    if !mempool.overdue(height, blocks, enough).any(|record| is_passed_over(&record)) {
        return Ok(false);
    }
    let mut bytes = 0_usize;
    let overdue = mempool.overdue(height, BLOCKS_UNTIL_OVERDUE, enough).take_while(|record| {
        bytes = bytes.saturating_add(record.raw().bytes().len());
        bytes <= bytes_max
    });
    let mut trial = Trial::open(ledger, base, block.header.time)?;
    let in_order: BTreeMap<u64, &Digest> = delta.records.iter().map(|(id, index)| (*index, id)).collect();
    let is_first = |id: &&&Digest| BLOCKS_UNTIL_FIRST <= mempool.waited(id, height);
    for record in in_order.values().filter(is_first).filter_map(|id| mempool.get(id)) {
        trial.take(record)?;
    }
    for record in overdue {
        if trial.take(record)?.is_none() && is_passed_over(&record) {
            return Ok(true);
        }
    }
    Ok(false)
}

#[cfg(test)]
mod tests {
    use plenary_core::{Height, ValidatorKey, block::BLOCK_BYTES_MAX};
    use plenary_store::Store;

    use super::*;
    use crate::testing::{ledger, moment, peer, registration, registration_of, secret};

    /// A block at height 20 that takes `included`, and a record that waits.
    struct Case<'a> {
        included: &'a str,
        /// How it calls itself.
        title: &'a str,
        /// When the included record came in here, if it did.
        included_since: Option<u64>,
        /// Whether the block has no room for more.
        is_full: bool,
        waits: &'a str,
        /// Which height was to be decided when it came in.
        since: u64,
        /// How many others have sent it.
        senders: u8,
    }

    const OVERDUE: u64 = 20 - BLOCKS_UNTIL_OVERDUE;
    const CASE: Case<'_> = Case {
        included: "other",
        title: "Example",
        included_since: None,
        is_full: false,
        waits: "late",
        since: OVERDUE,
        senders: 1,
    };

    fn wait(mempool: &mut Mempool, record: VerifiedRecord, since: u64, senders: u8) {
        let id = record.file().id();
        mempool.insert(record, Height::new(since).unwrap()).unwrap();
        for seed in 0..senders {
            mempool.sent_by(&id, peer(seed.saturating_add(1)));
        }
    }

    impl Case<'_> {
        fn leaves_out(&self) -> bool {
            let ledger = ledger();
            let folder = tempfile::tempdir().unwrap();
            let genesis = execute::genesis(&ledger).unwrap();
            let store = Store::create(&folder.path().join("data"), &ledger, &genesis).unwrap();
            let set = ValidatorSet::new((1..=4).map(|seed| ValidatorKey::of(&secret(seed))).collect()).unwrap();
            let now = moment("2017-06-07T00:00:00Z");
            let proposer = ValidatorKey::of(&secret(1));
            let included = registration_of(&ledger, self.included, self.title);
            let view = store.view().unwrap();
            let proposal = execute::propose(&ledger, &view, proposer, now, &[&included]).unwrap();
            let (mut block, delta) = proposal.block.unwrap();
            // The rule looks at how many blocks have passed and at the block's bytes, which are not made here.
            block.header.height = Height::new(20).unwrap();
            if self.is_full {
                block.records.push(vec![0; BLOCK_BYTES_MAX - OVERHEAD]);
            }
            let mut mempool = Mempool::default();
            wait(&mut mempool, registration(&ledger, self.waits), self.since, self.senders);
            if let Some(since) = self.included_since {
                wait(&mut mempool, included.clone(), since, 0);
            }
            leaves_out(&ledger, &view, &mempool, &set, (&block, &delta)).unwrap()
        }
    }

    /// Sifts so many records that nobody can take; whether a block is due, and how many records are let go.
    fn sifted(keep: Keep, unacceptable: usize, behind: &[&str]) -> (bool, usize) {
        let ledger = ledger();
        let folder = tempfile::tempdir().unwrap();
        let genesis = execute::genesis(&ledger).unwrap();
        let store = Store::create(&folder.path().join("data"), &ledger, &genesis).unwrap();
        let mut mempool = Mempool::default();
        let ids = (0..unacceptable).map(|number| format!("no identifier {number}"));
        for id in ids.chain(behind.iter().map(ToString::to_string)) {
            wait(&mut mempool, registration(&ledger, &id), 1, 1);
        }
        let (before, now) = (mempool.len(), moment("2017-06-07T00:00:00Z"));
        let sifted = sift(&ledger, &store.view().unwrap(), &mut mempool, (keep, now)).unwrap();
        assert_eq!(before.checked_sub(mempool.len()), Some(sifted.refused.len()));
        (sifted.is_worth_a_block, sifted.refused.len())
    }

    #[test]
    fn records_that_nobody_can_take_are_worth_no_block_however_many_they_are() {
        for (count, let_go) in [(0, 0), (1, 0), (TRIALS_MAX, 0), (TRIALS_MAX + 1, TRIALS_MAX + 1)] {
            assert_eq!(sifted(Keep::Few, count, &[]), (false, let_go));
            assert_eq!(sifted(Keep::Few, count, &["example-a"]), (true, let_go));
        }
    }

    #[test]
    fn what_waits_behind_an_acceptable_record_may_need_it_and_is_kept() {
        assert_eq!(sifted(Keep::Nothing, 2, &["example-a", "no identifier"]), (true, 2));
    }

    #[test]
    fn a_node_that_cannot_judge_lets_nothing_go() {
        assert_eq!(sifted(Keep::All, TRIALS_MAX, &[]), (false, 0));
        assert_eq!(sifted(Keep::All, TRIALS_MAX + 1, &[]), (true, 0));
    }

    #[test]
    fn only_a_file_that_can_be_taken_displaces_one_that_cannot() {
        let ledger = ledger();
        let folder = tempfile::tempdir().unwrap();
        let genesis = execute::genesis(&ledger).unwrap();
        let store = Store::create(&folder.path().join("data"), &ledger, &genesis).unwrap();
        let view = store.view().unwrap();
        let trial = Trial::open(&ledger, &view, moment("2017-06-07T00:00:00Z")).unwrap();
        let right = registration(&ledger, "example-a");
        let [wrong, other] = [7, 8].map(|seed| right.file().record().sign([&secret(seed)]).unwrap().verify().unwrap());
        let pairs = [(&right, &wrong), (&wrong, &right), (&other, &wrong), (&right, &right)];
        assert_eq!(pairs.map(|(new, waiting)| displaces(&trial, new, waiting).unwrap()), [true, false, false, false]);
    }

    #[test]
    fn a_block_without_an_overdue_record_leaves_it_out() {
        assert!(CASE.leaves_out());
        assert!(!Case { included: "late", ..CASE }.leaves_out());
        assert!(!Case { since: OVERDUE + 1, ..CASE }.leaves_out());
        assert!(!Case { senders: 0, ..CASE }.leaves_out(), "nobody else has it");
    }

    #[test]
    fn a_full_block_leaves_out_what_waits_longer_than_what_it_holds() {
        let full = |included_since| Case { is_full: true, included_since, ..CASE };
        let younger = OVERDUE + BLOCKS_YOUNGER;
        assert!(full(Some(younger + 1)).leaves_out());
        assert!(full(None).leaves_out(), "what is unknown here is as young as can be");
        assert!(!full(Some(younger)).leaves_out());
        assert!(Case { is_full: false, ..full(Some(younger)) }.leaves_out(), "there is room for both");
    }

    /// Nodes learn of records some blocks apart, and more waits than two blocks can hold.
    #[test]
    fn honest_proposals_leave_nothing_out_under_load() {
        let ledger = ledger();
        let folder = tempfile::tempdir().unwrap();
        let genesis = execute::genesis(&ledger).unwrap();
        let store = Store::create(&folder.path().join("data"), &ledger, &genesis).unwrap();
        let view = store.view().unwrap();
        let set = ValidatorSet::new((1..=4).map(|seed| ValidatorKey::of(&secret(seed))).collect()).unwrap();
        let (mut proposer_s, mut voter_s) = (Mempool::default(), Mempool::default());
        let mut heard = Vec::new();
        for number in 0..800 {
            let record = registration(&ledger, &format!("organization-{number}"));
            let since = 1 + number / 50;
            wait(&mut proposer_s, record.clone(), since, 1);
            heard.push((since + number % 5, record));
        }
        heard.sort_by_key(|(since, _)| *since);
        for (since, record) in heard {
            wait(&mut voter_s, record, since, 1);
        }
        let height = Height::new(20).unwrap();
        let candidates = proposer_s.candidates(height, set.some_correct(), BLOCK_BYTES_MAX);
        let now = moment("2017-06-07T00:00:00Z");
        let proposer = ValidatorKey::of(&secret(1));
        let proposal = execute::propose(&ledger, &view, proposer, now, &candidates).unwrap();
        let (mut block, delta) = proposal.block.unwrap();
        block.header.height = height;
        assert!(block.records.len() < 500, "the block is full");
        assert!(!leaves_out(&ledger, &view, &voter_s, &set, (&block, &delta)).unwrap());
    }

    /// Two records exclude each other, and each node has heard of another one first.
    #[test]
    fn one_of_two_rivals_does_not_hold_up_the_other() {
        let rival = |included_since| Case { included: "late", title: "Rival", included_since, ..CASE };
        assert!(!rival(Some(20 - BLOCKS_UNTIL_FIRST)).leaves_out());
        assert!(rival(Some(21 - BLOCKS_UNTIL_FIRST)).leaves_out(), "the rival came much later");
        assert!(rival(None).leaves_out());
    }

    #[test]
    fn what_cannot_be_taken_is_not_left_out() {
        assert!(!Case { waits: "not an identifier", senders: 3, ..CASE }.leaves_out());
    }
}
