//! A validator that takes part in agreeing on the next block, or an observer that follows.
//!
//! A height begins when a record waits, when a message about it comes in, or when
//! the heartbeat is due. From then on the engine decides what to do, and this
//! file does it. Each part of the replica keeps its own rule: `voter` and
//! `signer` what may be signed, `outbox` that the journal is synced before a
//! message leaves, `candidates` that the engine gets executed blocks alone, and
//! `receive` that nothing unverified comes in from the network.
//!
//! Comments such as `L49` are lines of Algorithm 1 in the Tendermint paper (arXiv
//! 1807.04938), beside the code that does them. The engine does the others.

use std::{collections::VecDeque, sync::Arc};

use ed25519_dalek::SigningKey;
use plenary_core::{Block, BlockId, Header, Height, Moment, ValidatorKey};

use crate::{
    config::Config,
    engine::{Engine, EngineInput, EngineOutput, SigningProvider, Timeout},
    event::{Effect, Input, Start, Verdict},
    journal::Entry,
    limits::ROUNDS_AHEAD_MAX,
    message::{CommitCertificate, Message, Proposal},
    participation::{Halt, Participation, Silence},
    replica::{
        candidates::{Candidates, Fate},
        catch_up::CatchUp,
        double_sign_check::{Answers, DoubleSignCheck, Heard},
        early_messages::EarlyMessages,
        message_log::MessageLog,
        outbox::Outbox,
        previous_height::PreviousHeight,
        timers::{Timer, Timers},
        tip::Tip,
        voter::Voter,
    },
    round::Round,
    signature_cache::SignatureCache,
    signer::Signer,
    validators::ValidatorSet,
};

mod candidates;
mod catch_up;
mod double_sign_check;
mod early_messages;
mod message_log;
mod outbox;
mod previous_height;
mod receive;
mod timers;
mod tip;
mod voter;

/// A validator or an observer, as a deterministic state machine.
#[derive(Debug)]
pub struct Replica {
    tip: Tip,
    voter: Voter,
    phase: Phase,
    state: HeightState,
    previous: Option<PreviousHeight>,
    early: EarlyMessages,
    answers: Answers,
    catch_up: CatchUp,
    signatures: SignatureCache,
    timers: Timers,
    outbox: Outbox,
}

/// What the replica is doing at its height.
#[derive(Debug)]
enum Phase {
    /// Nothing is to be decided yet.
    Idle,
    /// The engine is running.
    Voting(Box<Engine>),
    /// The store is committing this block.
    Committing(Box<(Header, CommitCertificate)>),
    /// The replica has stopped for good.
    Halted(Halt),
}

/// The state that each height begins anew.
#[derive(Debug)]
struct HeightState {
    log: MessageLog,
    candidates: Candidates,
    /// A block that others have decided, while it is being executed.
    certified: Option<(Arc<Block>, CommitCertificate)>,
    /// Our own last proposal, which is sent again if the round takes long.
    own_proposal: Option<Proposal>,
    building: Option<Building>,
}

/// Whether there is a block to propose in a round.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Building {
    /// It is being built.
    Asked(Round),
    /// There was nothing to put in it.
    Nothing(Round),
}

impl HeightState {
    fn new(set: &Arc<ValidatorSet>) -> Self {
        Self {
            log: MessageLog::new(Arc::clone(set)),
            candidates: Candidates::default(),
            certified: None,
            own_proposal: None,
            building: None,
        }
    }

    /// Restores an entry from the journal of the validator `me`.
    fn recall(&mut self, entry: &Entry, me: ValidatorKey) {
        match entry {
            Entry::Vote(vote) => {
                self.log.add_vote(vote, Round::LAST);
            }
            Entry::Proposal(proposal) => {
                self.log.add_proposal(&proposal.head);
                self.candidates.accept(&proposal.block);
                if proposal.head.author == me {
                    self.own_proposal = Some(proposal.clone());
                }
            }
            Entry::Withheld(proposal) => {
                self.log.add_proposal(&proposal.head);
                self.candidates.accept(&proposal.block);
                self.candidates.withhold(proposal.clone());
            }
            Entry::Polka(_) | Entry::Timeout { .. } => {}
        }
    }
}

impl Replica {
    /// A replica that decides the height after `start.tip`. Without `secret` it only observes.
    ///
    /// `now` is always the time of the node's clock. The clock should not go back, but if it does, no timeout
    /// becomes longer.
    pub fn start(config: Config, secret: Option<SigningKey>, start: Start, now: Moment) -> (Self, Vec<Effect>) {
        let tip = Tip::new(&config, &start, now);
        let (height, set) = (tip.next_height(), Arc::clone(tip.set()));
        let mut state = HeightState::new(&set);
        let voter = match secret.map(|secret| Signer::new(config.ledger, secret, height)) {
            Some(mut signer) => {
                let me = signer.key();
                for entry in start.entries.iter().filter(|_| set.contains(&me)) {
                    signer.recall(entry);
                    state.recall(entry, me);
                }
                Voter::validator(height, set, signer, DoubleSignCheck::new(now, start.entries))
            }
            None => Voter::observer(height, set),
        };
        let mut replica = Self {
            tip,
            voter,
            phase: Phase::Idle,
            state,
            previous: None,
            early: EarlyMessages::default(),
            answers: Answers::default(),
            catch_up: CatchUp::default(),
            signatures: SignatureCache::new(config.ledger),
            timers: Timers::new(now, config.timeouts),
            outbox: Outbox::default(),
        };
        replica.check_double_sign();
        let effects = replica.finish();
        (replica, effects)
    }

    /// Reacts to one input. The same replica, time and input always lead to the same effects.
    pub fn handle(&mut self, now: Moment, input: Input) -> Vec<Effect> {
        if self.timers.set_clock(now) {
            self.outbox.forget_wake();
        }
        if matches!(self.phase, Phase::Halted(_)) {
            return Vec::new();
        }
        match input {
            Input::Received(message) => self.receive(message),
            Input::Wake => self.wake(),
            Input::RecordsWaiting => self.on_records(),
            Input::Unreachable(validators) => self.timers.set_unreachable(validators),
            Input::Built { height, round, block } => self.on_built(height, round, block),
            Input::Executed { block, verdict } => self.on_executed(block, verdict),
            Input::Committed { height, next } => self.on_committed(height, next),
            Input::Certified { block, certificate } => self.on_certified(block, certificate),
        }
        self.finish()
    }

    /// The height to be decided next.
    pub fn height(&self) -> Height {
        self.tip.next_height()
    }

    /// The round that the engine is in, if it is running.
    pub fn round(&self) -> Option<Round> {
        match &self.phase {
            Phase::Voting(engine) => Some(engine.round()),
            Phase::Idle | Phase::Committing(..) | Phase::Halted(_) => None,
        }
    }

    /// Whether a quorum has decided on `block`, which only waits to be executed.
    pub fn has_certificate_for(&self, block: BlockId) -> bool {
        self.state.certified.as_ref().is_some_and(|(_, certificate)| certificate.block == block)
    }

    /// A block that was proposed at this height, in any round, unless it was refused.
    pub fn proposed_block(&self, block: BlockId) -> Option<Arc<Block>> {
        self.state.candidates.block(&block).cloned()
    }

    /// Whether this replica takes part in deciding the height, and if not, why.
    pub fn participation(&self) -> Participation {
        match &self.phase {
            Phase::Halted(halt) => Participation::Halted { halt: *halt, unchecked: self.checks_double_sign() },
            Phase::Idle | Phase::Voting(_) | Phase::Committing(..) => self.voter.participation(),
        }
    }

    /// Forgets what was signed. Only for the simulator, which shows what goes wrong without this guard.
    #[doc(hidden)]
    pub fn drop_guard(&mut self) {
        self.voter.drop_guard();
    }

    /// Ends the double-sign check without waiting for answers. Only for the simulator, which shows what goes wrong
    /// then.
    #[doc(hidden)]
    pub fn skip_double_sign_check(&mut self) -> Vec<Effect> {
        self.end_double_sign_check();
        self.finish()
    }

    fn wake(&mut self) {
        self.outbox.forget_wake();
        let is_due = self.tip.heartbeat().is_some_and(|due| due <= self.timers.now());
        if is_due {
            self.begin();
        }
        while let Some(timer) = self.timers.take_due() {
            match timer {
                Timer::Timeout(timeout) => self.on_timeout(timeout),
                Timer::CatchUp => self.ask_for_blocks(),
                Timer::DoubleSignCheck => self.check_double_sign(),
            }
        }
    }

    fn on_timeout(&mut self, timeout: Timeout) {
        let own = self.state.own_proposal.as_ref();
        let own = own.filter(|proposal| timeout == Timeout::Rebroadcast(proposal.head.round));
        if let Some(proposal) = own.filter(|proposal| Some(proposal.head.round) == self.round()) {
            self.outbox.broadcast(Message::Proposal(proposal.clone()));
        }
        // L57, L61, L65
        self.feed(EngineInput::TimeoutElapsed(timeout));
    }

    fn on_records(&mut self) {
        self.begin();
        let Phase::Voting(engine) = &self.phase else { return };
        let round = engine.round();
        if engine.awaits_proposal() && self.state.building == Some(Building::Nothing(round)) {
            self.build(round);
        }
    }

    fn on_built(&mut self, height: Height, round: Round, block: Option<Arc<Block>>) {
        if height != self.height() || self.state.building != Some(Building::Asked(round)) {
            return;
        }
        let Some(block) = block.filter(|block| self.tip.admits(block)) else {
            self.state.building = Some(Building::Nothing(round));
            return;
        };
        self.state.candidates.accept(&block);
        self.feed(EngineInput::Propose { round, block });
    }

    fn on_executed(&mut self, block: BlockId, verdict: Verdict) {
        for fate in self.state.candidates.judge(block, verdict) {
            self.settle(fate);
        }
        let certified = self.state.certified.take_if(|(_, certificate)| certificate.block == block);
        if let Some((block, certificate)) = certified {
            self.certify(block, certificate);
        }
    }

    fn on_certified(&mut self, block: Arc<Block>, certificate: CommitCertificate) {
        let is_next = block.header.height == self.height() && certificate.height == self.height();
        if is_next && self.verify_certificate(&certificate) && block.id() == certificate.block {
            self.certify(block, certificate);
        }
    }

    fn on_committed(&mut self, height: Height, next: Arc<ValidatorSet>) {
        if height != self.height() {
            return;
        }
        let Phase::Committing(decided) = std::mem::replace(&mut self.phase, Phase::Idle) else {
            // The store cannot have committed what it was not asked to.
            return self.halt(Halt::Diverged(self.tip.id()));
        };
        let (header, certificate) = *decided;
        let horizon = certificate.round.plus(ROUNDS_AHEAD_MAX);
        // L52
        self.tip.advance(header, certificate, next, self.timers.now());
        // L53
        let HeightState { log, .. } = std::mem::replace(&mut self.state, HeightState::new(self.tip.set()));
        self.previous = Some(PreviousHeight::new(log, horizon));
        self.signatures.age();
        self.outbox.end_height();
        self.voter.begin_height(self.height(), Arc::clone(self.tip.set()));
        if self.checks_double_sign()
            && (self.voter.heard() == Some(Heard::All) || !self.timers.is_running(Timer::DoubleSignCheck))
        {
            self.check_double_sign();
        }
        self.take_up_early();
    }

    /// Begins the height, unless it has begun.
    fn begin(&mut self) {
        if !matches!(self.phase, Phase::Idle) {
            return;
        }
        if self.checks_double_sign()
            && let Some(check) = self.voter.check()
        {
            return check.want_height();
        }
        let mut engine = Engine::new(self.height(), self.tip.set(), self.voter.key());
        let mut signing = SigningProvider { signer: self.voter.signer(), signatures: &mut self.signatures };
        // L54
        let outputs = engine.start(&mut signing);
        self.phase = Phase::Voting(Box::new(engine));
        let inputs = self.perform(outputs);
        self.feed_all(inputs);
    }

    /// Continues the height from the journal. Its entries have already been restored.
    fn recover(&mut self, entries: &[Entry]) {
        let mut engine = Engine::new(self.height(), self.tip.set(), self.voter.key());
        let mut signing = SigningProvider { signer: self.voter.signer(), signatures: &mut self.signatures };
        let mut outputs = engine.start(&mut signing);
        match engine.replay(&mut signing, entries) {
            Ok(more) => outputs.extend(more),
            Err(_) => return self.halt(Halt::Replay),
        }
        self.phase = Phase::Voting(Box::new(engine));
        self.outbox.distrust_disk();
        let inputs = self.perform(outputs);
        self.feed_all(inputs);
    }

    fn feed(&mut self, input: EngineInput) {
        self.feed_all(VecDeque::from([input]));
    }

    /// Gives the engine `inputs` one after the other, followed by those that its outputs lead to.
    fn feed_all(&mut self, mut inputs: VecDeque<EngineInput>) {
        while let Some(input) = inputs.pop_front() {
            let Phase::Voting(engine) = &mut self.phase else { return };
            let mut signing = SigningProvider { signer: self.voter.signer(), signatures: &mut self.signatures };
            let outputs = engine.handle(&mut signing, input);
            inputs.extend(self.perform(outputs));
        }
    }

    /// Does what the engine wants, and returns further inputs for it.
    fn perform(&mut self, outputs: Vec<EngineOutput>) -> VecDeque<EngineInput> {
        let mut inputs = VecDeque::new();
        for output in outputs {
            match output {
                EngineOutput::Journal(entry) => self.journal(entry),
                EngineOutput::Broadcast(message) => self.broadcast(message),
                EngineOutput::ScheduleTimeout(timeout) => self.timers.schedule(timeout),
                EngineOutput::CancelTimeout(timeout) => self.timers.cancel(Timer::Timeout(timeout)),
                EngineOutput::CancelAllTimeouts => self.timers.cancel_timeouts(),
                EngineOutput::BuildBlock(round) => self.on_block_wanted(round),
                EngineOutput::EnteredRound => {
                    let votes = self.state.log.extend_horizon(self.horizon());
                    inputs.extend(votes.into_iter().map(EngineInput::Vote));
                }
                EngineOutput::Decided { certificate, block } => self.commit(block, certificate),
            }
        }
        inputs
    }

    fn journal(&mut self, entry: Entry) {
        if self.voter.key().is_some() {
            self.outbox.journal(self.height(), entry);
        }
    }

    fn broadcast(&mut self, message: Message) {
        match &message {
            Message::Vote(vote) if Some(vote.author) == self.voter.key() => {
                self.state.log.add_vote(vote, self.horizon());
            }
            Message::Proposal(proposal) if Some(proposal.head.author) == self.voter.key() => {
                self.state.log.add_proposal(&proposal.head);
                self.state.own_proposal = Some(proposal.clone());
            }
            Message::Vote(_)
            | Message::Proposal(_)
            | Message::Bundle(_)
            | Message::Commit(_)
            | Message::DoubleSignRequest(_)
            | Message::DoubleSignResponse(_) => {}
        }
        self.outbox.broadcast(message);
    }

    /// The engine asks for a block to propose. While the journal is replayed, that may be long done.
    fn on_block_wanted(&mut self, round: Round) {
        let Phase::Voting(engine) = &self.phase else { return };
        if engine.round() == round && engine.awaits_proposal() && self.voter.may_propose(round) {
            self.build(round);
        }
    }

    fn build(&mut self, round: Round) {
        self.state.building = Some(Building::Asked(round));
        let time = self.tip.time_of_next(self.timers.now());
        // L18
        self.outbox.push(Effect::Build { height: self.height(), round, time });
    }

    /// Acts on a proposal that was executed and judged.
    fn settle(&mut self, fate: Fate) {
        match fate {
            Fate::Accept(proposal) => self.feed(EngineInput::Proposal(proposal)),
            Fate::Withhold(proposal) => self.journal(Entry::Withheld(proposal)),
        }
    }

    /// Whether a quorum of this height's validators has signed `certificate`.
    fn verify_certificate(&mut self, certificate: &CommitCertificate) -> bool {
        certificate.verify_by(self.tip.set(), |vote| self.signatures.verify_vote(vote)).is_ok()
    }

    /// Commits a certified block, if executing it gives the same result here (L49).
    fn certify(&mut self, block: Arc<Block>, certificate: CommitCertificate) {
        match &self.phase {
            Phase::Committing(..) | Phase::Halted(_) => return,
            Phase::Idle | Phase::Voting(_) => {}
        }
        if !self.tip.links(&block.header) {
            return self.halt(Halt::Diverged(certificate.block));
        }
        if certificate.votes().any(|vote| self.voter.misses_vote(&vote)) {
            self.fall_silent();
        }
        // L50
        match self.state.candidates.verdict(&certificate.block) {
            Some(Verdict::Accepted | Verdict::LeavesOut) => self.commit(block, certificate),
            Some(Verdict::Refused) => self.halt(Halt::Diverged(certificate.block)),
            None => {
                if self.state.candidates.admit(&block) {
                    self.outbox.push(Effect::Execute(Arc::clone(&block)));
                }
                self.state.certified = Some((block, certificate));
            }
        }
    }

    /// The height is decided (L51).
    fn commit(&mut self, block: Arc<Block>, certificate: CommitCertificate) {
        self.phase = Phase::Committing(Box::new((block.header.clone(), certificate.clone())));
        self.timers.end_height(certificate.round, block.records.len());
        self.outbox.commit(block, certificate);
    }

    fn halt(&mut self, halt: Halt) {
        self.phase = Phase::Halted(halt);
        self.outbox.push(Effect::Halted(halt));
    }

    /// Somebody else signs with our key, so this replica never signs again.
    fn fall_silent(&mut self) {
        if self.voter.silence(Silence::Impostor) {
            self.outbox.push(Effect::Silenced(Silence::Impostor));
        }
    }

    /// Others have decided `height`.
    fn hear_of(&mut self, height: Height) {
        if height < self.height() {
            return;
        }
        self.catch_up.hear_of(height);
        if !self.timers.is_running(Timer::CatchUp) {
            // Wait a moment, since we may be about to decide it ourselves.
            self.timers.start(Timer::CatchUp, self.timers.timeouts().behind_ms);
        }
    }

    fn ask_for_blocks(&mut self) {
        let Some(height) = self.catch_up.target(self.height()) else { return };
        let is_being_stored = matches!(self.phase, Phase::Committing(..)) && height == self.height();
        if !is_being_stored {
            self.catch_up.count_ask();
            self.outbox.push(Effect::Behind(height));
        }
        self.timers.start(Timer::CatchUp, self.timers.timeouts().rebroadcast_ms.max(1));
    }

    fn checks_double_sign(&self) -> bool {
        self.voter.participation() == Participation::ChecksDoubleSign
    }

    /// Asks the others what this validator has signed, and asks again until enough have answered.
    fn check_double_sign(&mut self) {
        let Some(heard) = self.voter.heard() else { return };
        if heard != Heard::TooFew {
            self.end_double_sign_check();
            return self.take_up_early();
        }
        if let Some(request) = self.voter.request() {
            self.outbox.broadcast(Message::DoubleSignRequest(request));
            self.timers.start(Timer::DoubleSignCheck, self.timers.timeouts().behind_ms.max(1));
        }
    }

    /// Ends the double-sign check: from now on, this validator may vote. The height continues from the journal.
    fn end_double_sign_check(&mut self) {
        // While a block is being stored, the check goes on. It ends with the height.
        if !matches!(self.phase, Phase::Idle) {
            return;
        }
        self.timers.cancel(Timer::DoubleSignCheck);
        let Some((entries, is_wanted)) = self.voter.end_check().map(DoubleSignCheck::into_parts) else { return };
        if !entries.is_empty() && self.voter.key().is_some() {
            self.recover(&entries);
        } else if is_wanted {
            self.begin();
        }
    }

    /// Receives again the messages that came too early.
    fn take_up_early(&mut self) {
        for message in self.early.take() {
            self.receive(message);
        }
    }

    /// The last round of which the engine accepts single votes.
    fn horizon(&self) -> Round {
        self.round().unwrap_or_default().plus(ROUNDS_AHEAD_MAX)
    }

    /// The effects of this turn, in order.
    fn finish(&mut self) -> Vec<Effect> {
        self.timers.cut_short(self.tip.next_height(), self.tip.set(), &self.state.log);
        let is_idle = matches!(self.phase, Phase::Idle) && !self.checks_double_sign();
        let heartbeat = self.tip.heartbeat().filter(|_| is_idle);
        self.outbox.take(self.timers.earliest().into_iter().chain(heartbeat).min())
    }
}

#[cfg(test)]
mod tests;
