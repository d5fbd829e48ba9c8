//! The messages of the height before, in order to notice contradictions that come late.
//!
//! The votes beyond a quorum nearly always come late, and are of no use unless their authors vote once more. So such a
//! vote is verified when a second one comes for the same round and step.

use crate::{
    event::Effect,
    message::Message,
    replica::message_log::{Checked, Logged, MessageLog},
    round::Round,
    signature_cache::SignatureCache,
};

#[derive(Debug)]
pub(super) struct PreviousHeight {
    log: MessageLog,
    horizon: Round,
}

impl PreviousHeight {
    pub(super) const fn new(log: MessageLog, horizon: Round) -> Self {
        Self { log, horizon }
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
            if self.log.put_off(vote) {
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
}
