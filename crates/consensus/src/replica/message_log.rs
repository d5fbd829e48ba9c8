//! The messages of one height: they show contradictions, blocks with a quorum, and validators in later rounds.
//!
//! The engine has such a log as well, but drops votes that are too many rounds
//! ahead, and reports contradictions only until the height is decided.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use plenary_core::ValidatorKey;

use crate::{
    limits::{EVIDENCE_MAX, PROPOSALS_PER_ROUND_MAX},
    message::{Evidence, ProposalHead, Step, Vote},
    round::Round,
    signature_cache::SignatureCache,
    validators::ValidatorSet,
};

/// Whether a vote can be added.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Checked {
    /// It is valid and new.
    New,
    /// It makes no difference: its author is no validator of this height, or the log has it already.
    Idle,
    /// Its signature is not valid.
    Forged,
}

/// The result of adding a message.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) enum Logged {
    /// It is new.
    New,
    /// The log has it already, or has no room for it.
    Known,
    /// It contradicts what its author said before.
    Equivocation(Box<Evidence>),
}

/// The votes and proposals of one height. Their signatures are valid, but for those that were put off.
#[derive(Debug)]
pub(crate) struct MessageLog {
    /// The validators of the height.
    set: Arc<ValidatorSet>,
    votes: BTreeMap<(Round, Step), BTreeMap<ValidatorKey, Vote>>,
    heads: BTreeMap<Round, Vec<ProposalHead>>,
    /// Votes beyond the horizon: of each author and step, the one with the highest round.
    beyond: BTreeMap<(ValidatorKey, Step), Vote>,
    /// Votes that may be forged and count for nothing, in places where there is no other.
    put_off: BTreeMap<(ValidatorKey, Round, Step), Vote>,
    /// The rounds and steps (none for proposals) for which a contradiction was proven.
    proven: BTreeMap<ValidatorKey, BTreeSet<(Round, Option<Step>)>>,
}

impl MessageLog {
    pub(crate) fn new(set: Arc<ValidatorSet>) -> Self {
        let (votes, heads, beyond, put_off, proven) = Default::default();
        Self { set, votes, heads, beyond, put_off, proven }
    }

    /// Whether `vote` can be added. Its signature is checked last, since that costs most.
    ///
    /// Another vote that was put off in its place goes into the log first, if it is valid: the two may be evidence.
    pub(crate) fn check_vote(&mut self, vote: &Vote, signatures: &mut SignatureCache) -> Checked {
        let other = self.put_off.remove(&(vote.author, vote.round, vote.step)).filter(|other| other != vote);
        if let Some(other) = other.filter(|other| signatures.verify_vote(other)) {
            self.insert(other);
        }
        if !self.set.contains(&vote.author) || self.is_redundant(vote) {
            return Checked::Idle;
        }
        if signatures.verify_vote(vote) { Checked::New } else { Checked::Forged }
    }

    /// Whether a proposal can be added: it is its author's turn, and the proposal is new, valid and within the horizon.
    pub(crate) fn admits_proposal(&self, head: &ProposalHead, horizon: Round, signatures: &mut SignatureCache) -> bool {
        // L22, L28: from proposer(h, round)
        let has_turn = head.author == self.set.proposer(head.height, head.round);
        has_turn && head.round <= horizon && !self.has_proposal(head) && signatures.verify_proposal(head)
    }

    /// Keeps a vote within the horizon without verifying it; false unless it is alone in its place.
    pub(crate) fn put_off(&mut self, vote: &Vote) -> bool {
        let has_place = self.set.contains(&vote.author) && self.noted(vote).is_none();
        has_place && self.put_off.entry((vote.author, vote.round, vote.step)).or_insert_with(|| vote.clone()) == vote
    }

    /// Takes those votes of `author` into the log that were put off and are valid.
    pub(crate) fn verify_put_off(&mut self, author: &ValidatorKey, signatures: &mut SignatureCache) {
        let votes = Vec::from_iter(self.put_off.extract_if(.., |(of, ..), _| of == author).map(|(_, vote)| vote));
        votes.into_iter().filter(|vote| signatures.verify_vote(vote)).for_each(|vote| self.insert(vote));
    }

    /// Whether `vote` is a prevote that changes nothing for `me`: a quorum has said the same, and `me` has precommitted.
    pub(crate) fn is_surplus(&self, vote: &Vote, me: ValidatorKey) -> bool {
        let precommits = self.votes.get(&(vote.round, Step::Precommit));
        let has_precommitted = precommits.is_some_and(|precommits| precommits.contains_key(&me));
        vote.step == Step::Prevote
            && vote.author != me
            && has_precommitted
            && self.set.quorum() <= self.count_equal(vote)
    }

    /// Whether the log has this vote, or could learn nothing from it.
    fn is_redundant(&self, vote: &Vote) -> bool {
        let noted = self.noted(vote);
        let beyond = self.beyond.get(&(vote.author, vote.step));
        match (noted, beyond) {
            (Some(noted), _) => noted.block == vote.block || self.is_proven(vote.author, vote.round, Some(vote.step)),
            (None, Some(beyond)) => beyond.round == vote.round && beyond.block == vote.block,
            (None, None) => false,
        }
    }

    /// Adds `vote`. Beyond `horizon`, only the highest round of an author is kept.
    pub(crate) fn add_vote(&mut self, vote: &Vote, horizon: Round) -> Logged {
        if let Some(noted) = self.noted(vote).cloned() {
            return self.compare(noted, vote);
        }
        if vote.round <= horizon {
            self.insert(vote.clone());
            return Logged::New;
        }
        let place = (vote.author, vote.step);
        match self.beyond.get(&place) {
            Some(beyond) if beyond.round == vote.round => self.compare(beyond.clone(), vote),
            Some(beyond) if beyond.round > vote.round => Logged::Known,
            Some(_) | None => {
                self.beyond.insert(place, vote.clone());
                Logged::New
            }
        }
    }

    /// Whether the log has this proposal, or has no room for it.
    fn has_proposal(&self, head: &ProposalHead) -> bool {
        let heads = self.heads.get(&head.round);
        heads.is_some_and(|heads| heads.len() >= PROPOSALS_PER_ROUND_MAX || heads.contains(head))
    }

    /// Adds a proposal, up to two in each round.
    pub(crate) fn add_proposal(&mut self, head: &ProposalHead) -> Logged {
        if self.has_proposal(head) {
            return Logged::Known;
        }
        let heads = self.heads.entry(head.round).or_default();
        heads.push(head.clone());
        match heads.first().filter(|first| *first != head).cloned() {
            Some(first) if !self.is_proven(head.author, head.round, None) => {
                self.prove(head.author, head.round, None);
                Logged::Equivocation(Box::new(Evidence::Proposals(first, head.clone())))
            }
            Some(_) | None => Logged::New,
        }
    }

    /// The last vote of `author`.
    pub(crate) fn last_vote_of(&self, author: &ValidatorKey) -> Option<&Vote> {
        let beyond =
            self.beyond.values().filter(|vote| vote.author == *author).max_by_key(|vote| (vote.round, vote.step));
        beyond.or_else(|| self.votes.values().rev().find_map(|votes| votes.get(author)))
    }

    /// The last proposal of `author`.
    pub(crate) fn last_head_of(&self, author: &ValidatorKey) -> Option<&ProposalHead> {
        self.heads.values().rev().flatten().find(|head| head.author == *author)
    }

    /// How many validators have voted the same in the same round and step.
    pub(crate) fn count_equal(&self, vote: &Vote) -> usize {
        let votes = self.votes.get(&(vote.round, vote.step)).into_iter().flat_map(BTreeMap::values);
        votes.filter(|noted| noted.block == vote.block).count()
    }

    /// Whether a quorum has precommitted no block in this round, so that it can decide none.
    pub(crate) fn is_given_up(&self, round: Round) -> bool {
        let votes = self.votes.get(&(round, Step::Precommit)).into_iter().flat_map(BTreeMap::values);
        self.set.quorum() <= votes.filter(|vote| vote.block.is_none()).count()
    }

    /// The validators of whom there is no vote in this round and step.
    pub(crate) fn yet_to_vote(&self, round: Round, step: Step) -> impl Iterator<Item = &ValidatorKey> {
        let votes = self.votes.get(&(round, step));
        self.set.keys().iter().filter(move |key| votes.is_none_or(|votes| !votes.contains_key(key)))
    }

    /// The votes of the highest round beyond the horizon that `count` validators have reached.
    pub(crate) fn skip_round_votes(&self, count: usize) -> Option<Vec<Vote>> {
        let mut rounds: BTreeMap<Round, BTreeMap<ValidatorKey, &Vote>> = BTreeMap::new();
        for vote in self.beyond.values() {
            rounds.entry(vote.round).or_default().insert(vote.author, vote);
        }
        let (_, votes) = rounds.into_iter().rev().find(|(_, votes)| votes.len() >= count)?;
        Some(votes.into_values().cloned().collect())
    }

    /// Returns the votes that were beyond the horizon and are now within it, for the engine.
    pub(crate) fn extend_horizon(&mut self, horizon: Round) -> Vec<Vote> {
        let (near, beyond) = std::mem::take(&mut self.beyond).into_iter().partition(|(_, vote)| vote.round <= horizon);
        self.beyond = beyond;
        let near: BTreeMap<(ValidatorKey, Step), Vote> = near;
        for vote in near.values() {
            self.insert(vote.clone());
        }
        near.into_values().collect()
    }

    fn noted(&self, vote: &Vote) -> Option<&Vote> {
        self.votes.get(&(vote.round, vote.step))?.get(&vote.author)
    }

    fn insert(&mut self, vote: Vote) {
        self.votes.entry((vote.round, vote.step)).or_default().entry(vote.author).or_insert(vote);
    }

    /// Compares `vote` with `noted`, which has the same author, round and step.
    fn compare(&mut self, noted: Vote, vote: &Vote) -> Logged {
        if noted.block == vote.block || self.is_proven(vote.author, vote.round, Some(vote.step)) {
            return Logged::Known;
        }
        self.prove(vote.author, vote.round, Some(vote.step));
        Logged::Equivocation(Box::new(Evidence::Votes(noted, vote.clone())))
    }

    /// Whether another contradiction here would prove nothing new.
    fn is_proven(&self, author: ValidatorKey, round: Round, step: Option<Step>) -> bool {
        let proven = self.proven.get(&author);
        proven.is_some_and(|proven| proven.len() >= EVIDENCE_MAX || proven.contains(&(round, step)))
    }

    fn prove(&mut self, author: ValidatorKey, round: Round, step: Option<Step>) {
        self.proven.entry(author).or_default().insert((round, step));
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::testing::{LEDGER, head, round, set, vote};
    use Step::{Precommit, Prevote};

    #[test]
    fn a_contradiction_is_proven_a_few_times_only() {
        let mut log = MessageLog::new(Arc::new(set(4)));
        let horizon = round(10);
        for r in 0..5 {
            let first = vote(1, 7, r, Prevote, Some(1));
            assert_eq!(log.add_vote(&first, horizon), Logged::New);
            assert_eq!(log.add_vote(&first, horizon), Logged::Known);
            assert!(log.is_redundant(&first));
            let second = vote(1, 7, r, Prevote, Some(2));
            let note = log.add_vote(&second, horizon);
            assert_eq!(log.add_vote(&second, horizon), Logged::Known, "proven once");
            match note {
                Logged::Equivocation(evidence) => assert!(r < 3 && evidence.verify(&LEDGER)),
                Logged::Known => assert!(r >= 3 && log.is_redundant(&second)),
                Logged::New => panic!("a second vote of round {r}"),
            }
        }
    }

    #[test]
    fn two_proposals_of_a_round_are_kept() {
        let mut log = MessageLog::new(Arc::new(set(4)));
        assert_eq!(log.add_proposal(&head(1, 7, 0, None, 1)), Logged::New);
        assert_eq!(log.add_proposal(&head(1, 7, 0, None, 1)), Logged::Known);
        assert_matches!(log.add_proposal(&head(1, 7, 0, None, 2)), Logged::Equivocation(_));
        assert_eq!(log.add_proposal(&head(1, 7, 0, None, 3)), Logged::Known);
        assert_eq!(log.add_proposal(&head(1, 7, 1, None, 3)), Logged::New);
    }

    #[test]
    fn votes_agree_within_one_round_and_step() {
        let mut log = MessageLog::new(Arc::new(set(4)));
        for (author, r) in [(0, 0), (1, 0), (2, 1), (3, 1), (0, 1)] {
            log.add_vote(&vote(author, 7, r, Prevote, Some(5)), round(10));
        }
        //    round, step, block, how many
        check(&log, 0, Prevote, Some(5), 2);
        check(&log, 1, Prevote, Some(5), 3);
        check(&log, 1, Prevote, Some(6), 0);
        check(&log, 1, Prevote, None, 0);
        check(&log, 1, Precommit, Some(5), 0);
        fn check(log: &MessageLog, r: u32, step: Step, block: Option<u8>, count: usize) {
            assert_eq!(log.count_equal(&vote(1, 7, r, step, block)), count, "{r} {step:?} {block:?}");
        }
    }

    #[test]
    fn rounds_far_ahead_count_once_enough_validators_are_there() {
        let mut log = MessageLog::new(Arc::new(set(4)));
        log.add_vote(&vote(0, 7, 40, Prevote, None), round(10));
        log.add_vote(&vote(0, 7, 40, Precommit, None), round(10));
        assert_eq!(log.skip_round_votes(2), None);
        //    one validator claims a round beyond all others, and cannot move anybody
        log.add_vote(&vote(1, 7, 99, Prevote, None), round(10));
        assert_eq!(log.skip_round_votes(2), None);
        log.add_vote(&vote(2, 7, 40, Prevote, None), round(10));
        assert_eq!(log.skip_round_votes(2).map(|votes| votes.len()), Some(2));
        //    a later vote replaces an earlier one, not the other way round
        log.add_vote(&vote(0, 7, 30, Prevote, None), round(10));
        assert!(log.skip_round_votes(2).is_some());
        assert_eq!(log.extend_horizon(round(50)).len(), 3);
        assert_eq!(log.extend_horizon(round(50)), vec![]);
        assert_eq!(log.skip_round_votes(1).map(|votes| votes.len()), Some(1));
    }
}
