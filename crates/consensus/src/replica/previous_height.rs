//! The messages of the height before, in order to notice contradictions that come late.
//!
//! The votes beyond a quorum nearly always come late, and are of no use unless their authors vote once more. So such a
//! vote is verified when a second one comes for the same round and step.

use std::collections::{BTreeMap, btree_map::Entry};

use plenary_core::ValidatorKey;

use crate::{
    event::Effect,
    message::{Message, Step, Vote},
    replica::message_log::{Checked, Logged, MessageLog},
    round::Round,
    signature_cache::SignatureCache,
};

#[derive(Debug)]
pub(super) struct PreviousHeight {
    log: MessageLog,
    horizon: Round,
    /// Of each validator's steps up to the horizon that the log has no vote for, one that may be forged.
    unverified: BTreeMap<(ValidatorKey, Round, Step), Vote>,
}

impl PreviousHeight {
    pub(super) const fn new(log: MessageLog, horizon: Round) -> Self {
        Self { log, horizon, unverified: BTreeMap::new() }
    }

    /// The contradictions that a message about this height shows.
    pub(super) fn compare(&mut self, message: &Message, signatures: &mut SignatureCache) -> Vec<Effect> {
        let (votes, head) = match message {
            Message::Vote(vote) => (std::slice::from_ref(vote), None),
            Message::Bundle(votes) => (votes.as_slice(), None),
            Message::Proposal(proposal) => ([].as_slice(), Some(&proposal.head)),
            Message::Commit(_) | Message::DoubleSignRequest(_) | Message::DoubleSignResponse(_) => return Vec::new(),
        };
        let (horizon, mut logged) = (self.horizon, Vec::new());
        for vote in votes.iter().filter(|vote| vote.round <= horizon) {
            if self.puts_off(vote, signatures) {
                continue;
            }
            match self.log.check_vote(vote, signatures) {
                Checked::New => logged.push(self.log.add_vote(vote, horizon)),
                Checked::Idle => {}
                Checked::Forged => break,
            }
        }
        if let Some(head) = head.filter(|head| self.log.admits_proposal(head, horizon, signatures)) {
            logged.push(self.log.add_proposal(head));
        }
        let contradiction = |logged| match logged {
            Logged::Equivocation(evidence) => Some(Effect::Misbehaved(evidence)),
            Logged::New | Logged::Known => None,
        };
        logged.into_iter().filter_map(contradiction).collect()
    }

    /// Keeps a vote that is alone in its place. Another one that was kept there goes into the log, if it is valid.
    fn puts_off(&mut self, vote: &Vote, signatures: &mut SignatureCache) -> bool {
        if !self.log.has_place_for(vote) {
            return false;
        }
        match self.unverified.entry((vote.author, vote.round, vote.step)) {
            Entry::Vacant(place) => {
                place.insert(vote.clone());
                true
            }
            Entry::Occupied(kept) if kept.get() == vote => true,
            Entry::Occupied(kept) => {
                let kept = kept.remove();
                if self.log.check_vote(&kept, signatures) == Checked::New {
                    self.log.add_vote(&kept, self.horizon);
                }
                false
            }
        }
    }
}
