//! Messages from the network: limited, verified and deduplicated before anything else sees them.

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{Height, ValidatorKey};

use crate::{
    engine::EngineInput,
    event::Effect,
    message::{CommitCertificate, DoubleSignRequest, DoubleSignResponse, Message, Proposal, ProposalHead, Step, Vote},
    replica::{
        Phase, Replica,
        double_sign_check::Heard,
        message_log::{Checked, Logged},
    },
};

impl Replica {
    /// Receives a message, which may be forged.
    ///
    /// Our own messages are in the log before they are sent. So a valid message with our key that is not in the log
    /// was signed by somebody else.
    pub(super) fn receive(&mut self, message: Message) {
        match &message {
            Message::DoubleSignRequest(request) => return self.receive_double_sign_request(request),
            Message::DoubleSignResponse(response) => return self.receive_double_sign_response(response),
            Message::Proposal(_) | Message::Vote(_) | Message::Bundle(_) | Message::Commit(_) => {}
        }
        let Some(height) = message.height() else { return };
        let here = self.height();
        let is_certificate = matches!(message, Message::Commit(_));
        if height == here && (is_certificate || !self.checks_double_sign()) {
            self.receive_here(message);
        } else if height < here {
            self.receive_late(height, &message);
        } else if height == here || Some(height) == here.next() {
            self.receive_early(message);
        } else if let Some(decided) = message.decided() {
            // If this is a lie, it costs a few requests to peers.
            self.hear_of(decided);
        }
    }

    fn receive_here(&mut self, message: Message) {
        match message {
            Message::Proposal(proposal) => self.receive_proposal(proposal),
            Message::Vote(vote) => self.receive_vote(vote),
            Message::Bundle(votes) => self.receive_bundle(votes),
            Message::Commit(certificate) => self.receive_certificate(certificate),
            Message::DoubleSignRequest(_) | Message::DoubleSignResponse(_) => {}
        }
    }

    fn receive_vote(&mut self, vote: Vote) {
        // Up to a third of all prevotes come too late to count, and just before the precommits.
        if self.voter.key().is_some_and(|me| self.state.log.is_surplus(&vote, me)) && self.state.log.put_off(&vote) {
            return;
        }
        if self.state.log.check_vote(&vote, &mut self.signatures) == Checked::New {
            self.add_vote(vote);
        }
    }

    /// Adds a vote that is valid and new.
    fn add_vote(&mut self, vote: Vote) {
        if self.voter.key() == Some(vote.author) {
            return self.fall_silent();
        }
        let horizon = self.horizon();
        match self.state.log.add_vote(&vote, horizon) {
            Logged::Known => return,
            Logged::Equivocation(evidence) => return self.outbox.push(Effect::Misbehaved(evidence)),
            Logged::New => self.begin(),
        }
        let step = vote.step;
        let agreed = vote.block.filter(|_| self.state.log.count_equal(&vote) >= self.tip.set().quorum());
        if vote.round <= horizon {
            self.feed(EngineInput::Vote(vote));
        } else if let Some(votes) = self.state.log.skip_round_votes(self.tip.set().some_correct()) {
            // L55
            self.feed(EngineInput::SkipRound(votes));
        }
        let Some(block) = agreed else { return };
        for proposal in self.state.candidates.release(block) {
            self.feed(EngineInput::Proposal(proposal));
        }
        if step == Step::Precommit && matches!(self.phase, Phase::Voting(_)) {
            // The height is decided, but the engine lacks the block.
            self.hear_of(self.height());
        }
    }

    /// Receives the votes of a bundle up to the first forged one. Correct validators send no bundle with forged votes,
    /// and verifying the rest would only waste time.
    fn receive_bundle(&mut self, votes: Vec<Vote>) {
        for vote in &votes {
            match self.state.log.check_vote(vote, &mut self.signatures) {
                Checked::New => self.add_vote(vote.clone()),
                Checked::Idle => {}
                Checked::Forged => return,
            }
        }
        // The bundle also counts as a whole, since an equivocator may have sent us another prevote than the one in it.
        let prevoted = votes.first().and_then(|vote| vote.block);
        let horizon = self.horizon();
        let mut polka: BTreeMap<ValidatorKey, Vote> = BTreeMap::new();
        for vote in votes {
            let counts = vote.step == Step::Prevote && vote.block == prevoted && vote.round <= horizon;
            if !counts || !self.tip.set().contains(&vote.author) {
                continue;
            }
            if !self.signatures.verify_vote(&vote) {
                return;
            }
            polka.insert(vote.author, vote);
        }
        if prevoted.is_some() && polka.len() >= self.tip.set().quorum() {
            self.feed(EngineInput::Polka(polka.into_values().collect()));
        }
    }

    fn receive_proposal(&mut self, proposal: Proposal) {
        let head = &proposal.head;
        // L28: vr < round
        let looks_back = head.valid_round.is_none_or(|valid_round| valid_round < head.round);
        if !looks_back || !self.state.log.admits_proposal(head, self.horizon(), &mut self.signatures) {
            return;
        }
        if self.voter.key() == Some(head.author) {
            return self.fall_silent();
        }
        match self.state.log.add_proposal(head) {
            Logged::Known => return,
            Logged::Equivocation(evidence) => self.outbox.push(Effect::Misbehaved(evidence)),
            Logged::New => {}
        }
        self.begin();
        // When a block is first proposed, its proposer has built it.
        let own = head.valid_round.is_some() || head.author == proposal.block.header.proposer;
        if !own || !self.tip.admits(&proposal.block) || !matches!(self.phase, Phase::Voting(_)) {
            return;
        }
        if self.state.candidates.admit(&proposal.block) {
            self.outbox.push(Effect::Execute(Arc::clone(&proposal.block)));
        }
        let timing = self.tip.timing(&proposal, self.timers.now());
        if let Some(fate) = self.state.candidates.propose(proposal, timing) {
            self.settle(fate);
        }
    }

    fn receive_certificate(&mut self, certificate: CommitCertificate) {
        if !self.verify_certificate(&certificate) {
            return;
        }
        match self.state.candidates.block(&certificate.block).cloned() {
            Some(block) => self.certify(block, certificate),
            None => self.hear_of(certificate.height),
        }
    }

    /// Keeps messages for the next height, whose validators are known, or for this one until the double-sign check is
    /// over.
    fn receive_early(&mut self, message: Message) {
        let decided = message.decided();
        let genuine = match message {
            Message::Vote(vote) => self.keep_early(&vote),
            Message::Bundle(votes) => self.keep_early_bundle(&votes),
            Message::Proposal(proposal) => self.keep_early_proposal(proposal),
            Message::Commit(_) => true,
            Message::DoubleSignRequest(_) | Message::DoubleSignResponse(_) => false,
        };
        if let Some(decided) = decided.filter(|_| genuine) {
            self.hear_of(decided);
        }
    }

    fn keep_early_proposal(&mut self, proposal: Proposal) -> bool {
        let head = &proposal.head;
        let has_turn = head.author == self.tip.set_of(head.height).proposer(head.height, head.round);
        let kept = has_turn && self.early.wants_proposal(&proposal) && self.signatures.verify_proposal(head);
        if kept && self.voter.misses_proposal(head) {
            self.fall_silent();
        } else if kept {
            self.early.keep_proposal(proposal);
        }
        kept
    }

    /// Keeps the votes of a bundle up to the first forged one. True if any was kept.
    fn keep_early_bundle(&mut self, votes: &[Vote]) -> bool {
        let mut is_genuine = false;
        for vote in votes {
            let matters = self.tip.set_of(vote.height).contains(&vote.author) && self.early.wants_vote(vote);
            if matters && !self.signatures.verify_vote(vote) {
                break;
            }
            is_genuine |= self.keep_early(vote);
        }
        is_genuine
    }

    fn keep_early(&mut self, vote: &Vote) -> bool {
        let is_member = self.tip.set_of(vote.height).contains(&vote.author);
        let kept = is_member && self.early.wants_vote(vote) && self.signatures.verify_vote(vote);
        if kept && self.voter.misses_vote(vote) {
            self.fall_silent();
        } else if kept {
            self.early.keep_vote(vote.clone());
        }
        kept
    }

    /// Looks for contradictions in a message about an earlier height, and sends its author our last certificate.
    fn receive_late(&mut self, height: Height, message: &Message) {
        if let Some(previous) = self.previous.as_mut().filter(|_| self.tip.header().height == height) {
            for contradiction in previous.compare(message, &mut self.signatures) {
                self.outbox.push(contradiction);
            }
        }
        let lags = match message {
            Message::Vote(_) | Message::Proposal(_) | Message::Bundle(_) => true,
            Message::Commit(_) | Message::DoubleSignRequest(_) | Message::DoubleSignResponse(_) => false,
        };
        if !lags {
            return;
        }
        let pause_ms = self.timers.timeouts().rebroadcast_ms;
        if let Some(certificate) = self.tip.remind(self.timers.now(), pause_ms) {
            self.outbox.broadcast(Message::Commit(certificate));
        }
    }

    /// Tells a validator that has started which messages of its are known here.
    fn receive_double_sign_request(&mut self, request: &DoubleSignRequest) {
        let Some(key) = self.voter.key() else { return };
        if request.author == key {
            return self.step_over(request);
        }
        let (author, now) = (&request.author, self.timers.now());
        if !self.tip.knows(author) || !self.answers.is_due(request, now) || !self.signatures.verify_request(request) {
            return;
        }
        self.answers.retain(|key| self.tip.knows(key));
        self.answers.add(request, now);
        self.state.log.verify_put_off(author, &mut self.signatures);
        let response = self.voter.respond(request, self.last_vote_of(author), self.last_head_of(author));
        if let Some(response) = response {
            self.outbox.broadcast(Message::DoubleSignResponse(Box::new(response)));
        }
    }

    /// Somebody repeats a request that this validator sent after an earlier start.
    fn step_over(&mut self, request: &DoubleSignRequest) {
        let Some(check) = self.voter.check() else { return };
        if check.started() < request.started && self.signatures.verify_request(request) {
            check.step_over(request);
        }
    }

    /// Another validator tells which messages of this one it knows.
    fn receive_double_sign_response(&mut self, response: &DoubleSignResponse) {
        let Some(key) = self.voter.key().filter(|key| *key == response.requester) else { return };
        let is_missed_vote = |vote: &Vote| self.voter.misses_vote(vote) && self.signatures.verify_vote(vote);
        let misses_vote = response.vote.as_ref().is_some_and(is_missed_vote);
        let is_missed_head =
            |head: &ProposalHead| self.voter.misses_proposal(head) && self.signatures.verify_proposal(head);
        // It does not matter who sends it, and when: our signature is proof enough.
        if misses_vote || response.head.as_ref().is_some_and(is_missed_head) {
            self.fall_silent();
            return self.take_up_early();
        }
        let is_other = response.author != key && self.tip.set().contains(&response.author);
        let Some(check) = self.voter.check().filter(|check| is_other && check.awaits(response)) else { return };
        if !self.signatures.verify_response(response) {
            return;
        }
        check.add(response);
        if let Some(decided) = response.height.previous() {
            self.hear_of(decided);
        }
        if self.voter.heard() == Some(Heard::All) {
            self.end_double_sign_check();
            self.take_up_early();
        }
    }

    pub(super) fn last_vote_of(&self, author: &ValidatorKey) -> Option<Vote> {
        // During our own double-sign check, the messages of this height are among the early ones.
        let known = [self.state.log.last_vote_of(author), self.early.last_vote_of(author)];
        known.into_iter().flatten().max_by_key(|vote| (vote.height, vote.round, vote.step)).cloned()
    }

    pub(super) fn last_head_of(&self, author: &ValidatorKey) -> Option<ProposalHead> {
        let known = [self.state.log.last_head_of(author), self.early.last_head_of(author)];
        known.into_iter().flatten().max_by_key(|head| (head.height, head.round)).cloned()
    }
}
