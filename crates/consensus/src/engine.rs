//! The consensus engine at one height, with inputs and outputs in our own types.
//!
//! Each height gets a new engine, so no state of one height can leak into the
//! next. It has no clock and does no IO. It signs through `signer`, which guards
//! against double signs, and verifies through `signature_cache`.

use std::{fmt, sync::Arc};

use arc_malachitebft_core_consensus as core;
use arc_malachitebft_core_types as types;
use core::{Effect, Error, Input, Resumable as _, Resume, SignedConsensusMsg};
use plenary_core::{Block, Height, ValidatorKey};
use types::{CertificateError, SignedMessage};

use crate::{
    engine::context::{
        Address, EngineHeight, EngineProposal, EngineValidatorSet, EngineValue, EngineVote, LedgerContext,
    },
    journal::{Entry, TimeoutKind},
    message::{CommitCertificate, Message, Proposal, Signature, Step, Vote},
    round::Round,
    signature_cache::SignatureCache,
    signer::{Kind, Signer},
    validators::ValidatorSet,
};

mod context;

/// The log targets of the engine, which writes about ten lines for each vote. A node sets them to `warn`.
pub const NOISY_LOG_TARGETS: [&str; 4] = [
    "arc_malachitebft_core_consensus",
    "arc_malachitebft_core_driver",
    "arc_malachitebft_core_state_machine",
    "arc_malachitebft_core_votekeeper",
];

/// An input of the engine.
#[derive(Clone, Debug)]
pub(crate) enum EngineInput {
    Vote(Vote),
    Proposal(Proposal),
    /// Prevotes of a quorum for one block.
    Polka(Vec<Vote>),
    /// Votes of one round by more validators than can be faulty.
    SkipRound(Vec<Vote>),
    Propose {
        round: Round,
        block: Arc<Block>,
    },
    TimeoutElapsed(Timeout),
}

/// A timeout that the engine sets. Of two that elapse at the same moment, the lesser one comes first.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Timeout {
    /// The end of a step of a round.
    Step(TimeoutKind, Round),
    /// The time to repeat messages that may have been lost.
    Rebroadcast(Round),
}

/// Something that the engine wants done.
#[derive(Clone, Debug)]
pub(crate) enum EngineOutput {
    Journal(Entry),
    Broadcast(Message),
    ScheduleTimeout(Timeout),
    CancelTimeout(Timeout),
    CancelAllTimeouts,
    /// Build a block to propose in this round.
    BuildBlock(Round),
    /// A new round has begun, so the engine accepts votes of later rounds than before.
    EnteredRound,
    Decided {
        certificate: CommitCertificate,
        block: Arc<Block>,
    },
}

/// What the engine signs and verifies with.
pub(crate) struct SigningProvider<'a> {
    pub(crate) signer: Option<&'a mut Signer>,
    pub(crate) signatures: &'a mut SignatureCache,
}

/// While replaying the journal, the engine came to another message than the one that the journal holds.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct ReplayDivergence;

/// The engine at one height.
pub(crate) struct Engine {
    state: core::State<LedgerContext>,
}

/// Why the engine did not process an input.
enum ProcessError {
    /// A replay came to another result than the journal.
    Diverged,
    /// It was refused a signature, or the input did not fit its state. It goes on with the next input.
    Dropped,
}

impl From<Error<LedgerContext>> for ProcessError {
    fn from(error: Error<LedgerContext>) -> Self {
        if matches!(error, Error::ReplayDivergence(..)) { Self::Diverged } else { Self::Dropped }
    }
}

/// The handler refuses a signature, and the engine gives up this step.
#[derive(Debug)]
struct Refused;

struct Handler<'a, 'b> {
    signing: &'a mut SigningProvider<'b>,
    set: EngineValidatorSet,
    /// Whether the journal is being replayed. Then its entries are not written again.
    replaying: bool,
    /// What was signed for the first time in this run.
    fresh: Vec<(Round, Kind)>,
    outputs: Vec<EngineOutput>,
    decided: Option<CommitCertificate>,
}

impl Engine {
    /// An engine for `height`. Without `me` it only follows, and sends nothing.
    pub(crate) fn new(height: Height, set: &ValidatorSet, me: Option<ValidatorKey>) -> Self {
        let thresholds = |least: usize| {
            let (least, size) = (u64::try_from(least).unwrap_or(u64::MAX), u64::try_from(set.size()).unwrap_or(1));
            // The engine checks `weight * size > numerator * size`, so `least` is the lowest weight that is enough.
            types::ThresholdParam::new(least.saturating_sub(1), size)
        };
        let params = core::Params {
            address: Address(me.unwrap_or_else(|| set.proposer(height, Round::FIRST))),
            threshold_params: types::ThresholdParams {
                quorum: thresholds(set.quorum()),
                honest: thresholds(set.some_correct()),
            },
            value_payload: types::ValuePayload::ProposalOnly,
            enabled: me.is_some(),
        };
        // Messages of other heights never reach this engine, so its queue stays empty.
        Self {
            state: core::State::new(LedgerContext, EngineHeight(height), EngineValidatorSet::new(set), params, 1, 1),
        }
    }

    /// Starts the height. Called once.
    pub(crate) fn start(&mut self, signing: &mut SigningProvider<'_>) -> Vec<EngineOutput> {
        let (height, set) = (self.state.height(), self.state.validator_set().clone());
        let policy = types::VoteExtensionPolicy::Disabled;
        self.run(signing, Input::StartHeight(height, set, false, None, policy), false).0
    }

    /// Gives the engine one input.
    pub(crate) fn handle(&mut self, signing: &mut SigningProvider<'_>, input: EngineInput) -> Vec<EngineOutput> {
        let input = self.to_engine(input);
        self.run(signing, input, false).0
    }

    /// Replays the entries of the journal.
    pub(crate) fn replay(
        &mut self,
        signing: &mut SigningProvider<'_>,
        entries: &[Entry],
    ) -> Result<Vec<EngineOutput>, ReplayDivergence> {
        let inputs: Vec<_> = entries.iter().filter_map(|entry| self.recorded(entry)).collect();
        self.state.index_wal_entries(inputs.iter());
        let mut outputs = Vec::new();
        for input in inputs {
            let (wanted, result) = self.run(signing, input, true);
            outputs.extend(wanted);
            if let Err(ProcessError::Diverged) = result {
                return Err(ReplayDivergence);
            }
        }
        self.state.reset_entries_index();
        Ok(outputs)
    }

    /// The round that the engine is in.
    pub(crate) fn round(&self) -> Round {
        context::from_engine_round(self.state.round()).unwrap_or_default()
    }

    /// Whether the engine still waits for a proposal of its round.
    pub(crate) fn awaits_proposal(&self) -> bool {
        self.state.driver.step_is_propose()
    }

    fn run(
        &mut self,
        signing: &mut SigningProvider<'_>,
        input: Input<LedgerContext>,
        replaying: bool,
    ) -> (Vec<EngineOutput>, Result<(), ProcessError>) {
        let set = self.state.validator_set().clone();
        let mut handler = Handler { signing, set, replaying, fresh: Vec::new(), outputs: Vec::new(), decided: None };
        let result = process(&mut self.state, input, &mut handler);
        let Handler { mut outputs, decided, .. } = handler;
        if let (Some(certificate), Some((_, value))) = (decided, self.state.decided_value()) {
            outputs.push(EngineOutput::Decided { certificate, block: value.block });
        }
        (outputs, result)
    }

    fn to_engine(&self, input: EngineInput) -> Input<LedgerContext> {
        let height = self.state.height();
        match input {
            EngineInput::Vote(vote) => Input::Vote(context::to_engine_vote(&vote)),
            EngineInput::Proposal(proposal) => Input::Proposal(context::to_engine_proposal(&proposal)),
            EngineInput::Polka(votes) => Input::PolkaCertificate(polka(height, &votes)),
            EngineInput::SkipRound(votes) => Input::RoundCertificate(types::RoundCertificate::new_from_votes(
                height,
                votes.first().map_or(types::Round::Nil, |vote| context::to_engine_round(vote.round)),
                types::RoundCertificateType::Skip,
                votes.iter().map(context::to_engine_vote).collect(),
            )),
            EngineInput::Propose { round, block } => Input::Propose(core::LocallyProposedValue::new(
                height,
                context::to_engine_round(round),
                EngineValue::new(block),
            )),
            EngineInput::TimeoutElapsed(timeout) => Input::TimeoutElapsed(match timeout {
                Timeout::Step(kind, round) => to_engine_timeout(kind, round),
                Timeout::Rebroadcast(round) => types::Timeout::rebroadcast(context::to_engine_round(round)),
            }),
        }
    }

    /// The input that `entry` stands for. A withheld proposal was never given to the engine.
    fn recorded(&self, entry: &Entry) -> Option<Input<LedgerContext>> {
        match entry {
            Entry::Vote(vote) => Some(self.to_engine(EngineInput::Vote(vote.clone()))),
            Entry::Proposal(proposal) => Some(self.to_engine(EngineInput::Proposal(proposal.clone()))),
            Entry::Polka(votes) => Some(self.to_engine(EngineInput::Polka(votes.clone()))),
            Entry::Timeout { round, kind } => {
                Some(self.to_engine(EngineInput::TimeoutElapsed(Timeout::Step(*kind, *round))))
            }
            Entry::Withheld(_) => None,
        }
    }
}

impl fmt::Debug for Engine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Engine").field("height", &self.state.height()).field("round", &self.round()).finish()
    }
}

fn process(
    state: &mut core::State<LedgerContext>,
    input: Input<LedgerContext>,
    handler: &mut Handler<'_, '_>,
) -> Result<(), ProcessError> {
    core::process!(input: input, state: state, metrics: &(), with: effect => handler.handle(effect))
}

fn to_engine_timeout(kind: TimeoutKind, round: Round) -> types::Timeout {
    let round = context::to_engine_round(round);
    match kind {
        TimeoutKind::Propose => types::Timeout::propose(round),
        TimeoutKind::Prevote => types::Timeout::prevote(round),
        TimeoutKind::Precommit => types::Timeout::precommit(round),
    }
}

/// The engine's timeout as ours. It sets none before it finalizes a height, since heights have no target time.
fn from_engine_timeout(timeout: types::Timeout) -> Option<Timeout> {
    let round = context::from_engine_round(timeout.round)?;
    match timeout.kind {
        types::TimeoutKind::Propose => Some(Timeout::Step(TimeoutKind::Propose, round)),
        types::TimeoutKind::Prevote => Some(Timeout::Step(TimeoutKind::Prevote, round)),
        types::TimeoutKind::Precommit => Some(Timeout::Step(TimeoutKind::Precommit, round)),
        types::TimeoutKind::Rebroadcast => Some(Timeout::Rebroadcast(round)),
        types::TimeoutKind::FinalizeHeight(_) => None,
    }
}

fn polka(height: EngineHeight, votes: &[Vote]) -> types::PolkaCertificate<LedgerContext> {
    let named = votes.first().and_then(|vote| vote.block.map(|block| (vote.round, block)));
    let (round, block) = named.unzip();
    types::PolkaCertificate {
        height,
        round: round.map_or(types::Round::Nil, context::to_engine_round),
        value_id: block.unwrap_or_else(|| plenary_core::block::BlockId::from_digest(Default::default())),
        polka_signatures: votes
            .iter()
            .filter(|vote| vote.step == Step::Prevote && vote.block == block)
            .map(|vote| types::PolkaSignature::new(Address(vote.author), vote.signature))
            .collect(),
    }
}

impl Handler<'_, '_> {
    /// Answers one effect. On an error the engine gives up the step that caused the effect, and goes on.
    fn handle(&mut self, effect: Effect<LedgerContext>) -> Result<Resume<LedgerContext>, Refused> {
        match effect {
            Effect::CancelAllTimeouts(resume) => self.output(Some(EngineOutput::CancelAllTimeouts), resume),
            Effect::CancelTimeout(timeout, resume) => {
                self.output(from_engine_timeout(timeout).map(EngineOutput::CancelTimeout), resume)
            }
            Effect::ScheduleTimeout(timeout, resume) => {
                self.output(from_engine_timeout(timeout).map(EngineOutput::ScheduleTimeout), resume)
            }
            Effect::StartRound(_, _, _, _, resume) => self.output(Some(EngineOutput::EnteredRound), resume),
            Effect::PublishConsensusMsg(message, resume) => self.output(said(&message), resume),
            Effect::PublishLivenessMsg(message, resume) => self.output(said_for_liveness(&message), resume),
            Effect::RepublishVote(vote, resume) => self.output(said_vote(&vote), resume),
            Effect::RepublishRoundCertificate(certificate, resume) => {
                self.output(bundle(certificate.votes(&LedgerContext)), resume)
            }
            Effect::GetValue(_, round, _, resume) => {
                self.output(context::from_engine_round(round).map(EngineOutput::BuildBlock), resume)
            }
            // The proposal is sent again with its block, so there is nothing to add.
            Effect::RestreamProposal(_, _, _, _, _, resume) => self.output(None, resume),
            // The replica commits certified blocks without the engine.
            Effect::CertVerifiedSyncValue(_, _, resume) => self.output(None, resume),
            Effect::CertRejectedSyncValue(_, _, _, resume) => self.output(None, resume),
            Effect::Decide(certificate, _, resume) => {
                self.decided = decided(certificate);
                self.output(None, resume)
            }
            Effect::Finalize(_, _, _, resume) => self.output(None, resume),
            Effect::WalAppend(_, input, resume) => {
                let entry = self.entry(&input).map(EngineOutput::Journal);
                self.output(entry, resume)
            }
            Effect::SignVote(vote, resume) => {
                let signature = self.sign_vote(&vote).ok_or(Refused)?;
                Ok(resume.resume_with(SignedMessage::new(vote, signature)))
            }
            Effect::SignProposal(proposal, resume) => {
                let signature = self.sign_proposal(&proposal).ok_or(Refused)?;
                Ok(resume.resume_with(SignedMessage::new(proposal, signature)))
            }
            Effect::VerifySignature(message, _, resume) => {
                let valid = match &message.message {
                    core::ConsensusMsg::Vote(vote) => self.is_valid(vote, message.signature),
                    core::ConsensusMsg::Proposal(proposal) => context::from_engine_head(proposal, message.signature)
                        .is_some_and(|head| self.signing.signatures.verify_proposal(&head)),
                };
                Ok(resume.resume_with(valid))
            }
            Effect::VerifyCommitCertificate(certificate, _, _, resume) => {
                let votes: Vec<_> = decided(certificate).iter().flat_map(CommitCertificate::votes).collect();
                self.check(&votes, self.set.ours().quorum(), resume)
            }
            Effect::VerifyPolkaCertificate(certificate, _, _, resume) => {
                let votes = ours_of(certificate.votes(&LedgerContext));
                self.check(&votes, self.set.ours().quorum(), resume)
            }
            Effect::VerifyRoundCertificate(certificate, _, _, resume) => {
                let needed = match certificate.cert_type {
                    types::RoundCertificateType::Skip => self.set.ours().some_correct(),
                    types::RoundCertificateType::Precommit => self.set.ours().quorum(),
                };
                let votes = ours_of(certificate.votes(&LedgerContext));
                self.check(&votes, needed, resume)
            }
            // Extensions of votes are disabled.
            Effect::VerifyExtendedCommitCertificate(_, _, _, _, resume) => {
                Ok(resume.resume_with(Err(CertificateError::VerificationError(None))))
            }
            Effect::ExtendVote(_, _, _, _, resume) => Ok(resume.resume_with(None)),
            Effect::VerifyVoteExtension(_, _, _, _, _, _, resume) => {
                Ok(resume.resume_with(Err(core::VoteExtensionError::InvalidVoteExtension)))
            }
        }
    }

    fn output<R: core::Resumable<LedgerContext, Value = ()>>(
        &mut self,
        output: Option<EngineOutput>,
        resume: R,
    ) -> Result<Resume<LedgerContext>, Refused> {
        self.outputs.extend(output);
        Ok(resume.resume_with(()))
    }

    fn sign_vote(&mut self, vote: &EngineVote) -> Option<Signature> {
        let vote = context::from_engine_vote(vote, Signature::from_bytes([0; 64]))?;
        let signer = self.signing.signer.as_mut()?;
        if !signer.has_signed(vote.height, vote.round, Kind::Vote(vote.step)) {
            self.fresh.push((vote.round, Kind::Vote(vote.step)));
        }
        let vote = signer.vote(vote)?;
        self.signing.signatures.add_own_vote(&vote);
        Some(vote.signature)
    }

    fn sign_proposal(&mut self, proposal: &EngineProposal) -> Option<Signature> {
        let head = context::from_engine_head(proposal, Signature::from_bytes([0; 64]))?;
        let signer = self.signing.signer.as_mut()?;
        if !signer.has_signed(head.height, head.round, Kind::Proposal) {
            self.fresh.push((head.round, Kind::Proposal));
        }
        let head = signer.proposal(head)?;
        self.signing.signatures.add_own_proposal(&head);
        Some(head.signature)
    }

    fn is_valid(&mut self, vote: &EngineVote, signature: Signature) -> bool {
        context::from_engine_vote(vote, signature).is_some_and(|vote| self.signing.signatures.verify_vote(&vote))
    }

    /// Checks the votes of a certificate: at least `needed` validators, all with valid signatures.
    fn check<R: core::Resumable<LedgerContext, Value = Result<(), CertificateError<LedgerContext>>>>(
        &mut self,
        votes: &[Vote],
        needed: usize,
        resume: R,
    ) -> Result<Resume<LedgerContext>, Refused> {
        let mut signers: Vec<ValidatorKey> = votes.iter().map(|vote| vote.author).collect();
        signers.sort();
        signers.dedup();
        let known = signers.iter().all(|signer| self.set.ours().contains(signer));
        let enough = needed <= signers.len();
        let valid = known && enough && votes.iter().all(|vote| self.signing.signatures.verify_vote(vote));
        Ok(resume.resume_with(valid.ok_or(CertificateError::VerificationError(None))))
    }

    /// The journal entry for `input`, unless the journal holds it already.
    fn entry(&self, input: &Input<LedgerContext>) -> Option<Entry> {
        match input {
            Input::Vote(vote) => {
                let vote = context::from_engine_vote(&vote.message, vote.signature)?;
                self.is_unrecorded(vote.author, vote.round, Kind::Vote(vote.step)).then_some(Entry::Vote(vote))
            }
            Input::Proposal(proposal) => {
                let proposal = context::from_engine_proposal(&proposal.message, proposal.signature)?;
                let (author, round) = (proposal.head.author, proposal.head.round);
                self.is_unrecorded(author, round, Kind::Proposal).then_some(Entry::Proposal(proposal))
            }
            Input::PolkaCertificate(certificate) if !self.replaying => {
                Some(Entry::Polka(ours_of(certificate.votes(&LedgerContext))))
            }
            Input::TimeoutElapsed(timeout) if !self.replaying => match from_engine_timeout(*timeout)? {
                Timeout::Step(kind, round) => Some(Entry::Timeout { round, kind }),
                Timeout::Rebroadcast(_) => None,
            },
            // Our own block is journaled with its proposal, which follows in the same step.
            Input::ProposedValue(..)
            | Input::PolkaCertificate(_)
            | Input::TimeoutElapsed(_)
            | Input::StartHeight(..)
            | Input::RoundCertificate(_)
            | Input::Propose(_)
            | Input::SyncValueResponse(_) => None,
        }
    }

    /// Whether the journal lacks a message. During a replay, it lacks only our own messages that a crash kept from
    /// being written, and these are signed again.
    fn is_unrecorded(&self, author: ValidatorKey, round: Round, kind: Kind) -> bool {
        let own = self.signing.signer.as_ref().is_some_and(|signer| signer.key() == author);
        !self.replaying || (own && self.fresh.contains(&(round, kind)))
    }
}

fn said(message: &SignedConsensusMsg<LedgerContext>) -> Option<EngineOutput> {
    let message = match message {
        SignedConsensusMsg::Vote(vote) => Message::Vote(context::from_engine_vote(&vote.message, vote.signature)?),
        SignedConsensusMsg::Proposal(proposal) => {
            Message::Proposal(context::from_engine_proposal(&proposal.message, proposal.signature)?)
        }
    };
    Some(EngineOutput::Broadcast(message))
}

fn said_vote(vote: &SignedMessage<LedgerContext, EngineVote>) -> Option<EngineOutput> {
    context::from_engine_vote(&vote.message, vote.signature).map(Message::Vote).map(EngineOutput::Broadcast)
}

fn said_for_liveness(message: &core::LivenessMsg<LedgerContext>) -> Option<EngineOutput> {
    match message {
        core::LivenessMsg::Vote(vote) => said_vote(vote),
        core::LivenessMsg::PolkaCertificate(certificate) => bundle(certificate.votes(&LedgerContext)),
        core::LivenessMsg::SkipRoundCertificate(certificate) => bundle(certificate.votes(&LedgerContext)),
    }
}

fn bundle(votes: impl Iterator<Item = SignedMessage<LedgerContext, EngineVote>>) -> Option<EngineOutput> {
    Some(ours_of(votes)).filter(|votes| !votes.is_empty()).map(Message::Bundle).map(EngineOutput::Broadcast)
}

fn ours_of(votes: impl Iterator<Item = SignedMessage<LedgerContext, EngineVote>>) -> Vec<Vote> {
    votes.filter_map(|vote| context::from_engine_vote(&vote.message, vote.signature)).collect()
}

fn decided(certificate: types::CommitCertificate<LedgerContext>) -> Option<CommitCertificate> {
    let mut signatures: Vec<_> =
        certificate.commit_signatures.into_iter().map(|signature| (signature.address.0, signature.signature)).collect();
    signatures.sort();
    Some(CommitCertificate {
        height: certificate.height.0,
        round: context::from_engine_round(certificate.round)?,
        block: certificate.value_id,
        signatures,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::ROUNDS_AHEAD_MAX;

    #[test]
    fn we_follow_as_many_rounds_ahead_as_the_engine_does() {
        assert_eq!(ROUNDS_AHEAD_MAX, core::MAX_FUTURE_ROUND_LOOKAHEAD);
    }

    #[test]
    fn obligation_13_the_engines_log_can_be_kept_quiet() {
        let module = std::any::type_name::<core::State<LedgerContext>>();
        assert!(NOISY_LOG_TARGETS.iter().any(|target| module.starts_with(target)), "{module}");
    }

    #[test]
    fn quorums_are_ours() {
        for size in 1..=21 {
            let set = crate::testing::set(size);
            let engine = Engine::new(crate::testing::height(1), &set, None);
            let thresholds = engine.state.params.threshold_params;
            let total = u64::from(size);
            let least = |threshold: types::ThresholdParam| (0..=total).find(|weight| threshold.is_met(*weight, total));
            assert_eq!(least(thresholds.quorum), u64::try_from(set.quorum()).ok(), "{size}");
            assert_eq!(least(thresholds.honest), u64::try_from(set.some_correct()).ok(), "{size}");
        }
    }
}
