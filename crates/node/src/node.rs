//! The loop: the next event, the replica's reaction, and its effects in order.
//!
//! One thread owns the replica, the journal and the waiting records, and is
//! the only one that writes blocks and checkpoints. Everything that can move it
//! is in `Event`. What it keeps in mind is in the parts of `Node`, each of which
//! alone changes its own state.

mod admission;
mod answers;
mod arrivals;
mod backlog;
pub(crate) mod beginning;
pub(crate) mod block_messages;
mod execution;
mod inclusion;
mod mempool;
mod message_log;
mod messages;
mod outlines;
mod pacing;
mod portions;
mod record_gossip;
mod record_notes;
pub(crate) mod rejoining;
mod repeats;
mod sync;
mod timers;
mod verification;

use std::{collections::VecDeque, future::ready, sync::Arc, time::Duration};

use plenary_consensus::{CommitCertificate, Effect, Input, Message, Replica, Round};
use plenary_core::{Block, Height, Moment, record::type_of};
use plenary_net::{Event as NetEvent, Events, Handle, PeerName};
use plenary_procedure::{execute::Delta, record::RecordType, state::Validators};
use tokio::{
    runtime,
    sync::{mpsc, watch},
    time::{Instant, sleep},
};
use tracing::{debug, error, info, warn};

use self::{
    arrivals::Arrival,
    backlog::Backlog,
    beginning::{replica_config, replica_start},
    execution::BlockExecutor,
    inclusion::Keep,
    mempool::Mempool,
    outlines::Outlines,
    pacing::{Pacing, RecordsHere},
    record_gossip::RecordGossip,
    record_notes::NoteQuota,
    rejoining::Rejoining,
    repeats::Repeats,
    sync::BlockSync,
    timers::Timers,
    verification::Verifiers,
};
use crate::{
    checkpoints::{
        Checkpoints,
        witnesses::{WitnessReply, Witnesses},
    },
    clock,
    error::NodeError,
    home::journal::Loss,
    peers::Peers,
    shared::{
        Shared,
        intake::{Submit, Submitted},
        stages::Stage,
        statement::Statement,
        status::Trouble,
    },
    signer::Signer,
    validators::Schedule,
};

/// Everything that can move a node.
enum Event {
    /// Something happened on the network.
    Net(Box<NetEvent>),
    /// Members sent records.
    Submit(Vec<Submit>),
    /// Records of another node have been verified.
    Verified,
    /// Blocks that were fetched wait for their turn.
    Fetched,
    /// A witness has answered, or did not.
    Witness(Box<WitnessReply>),
    /// A moment has come that the replica or another part waits for.
    Wake,
    /// The operator wants the node to stop.
    Stop,
}

/// Where events come from.
pub(crate) struct Sources {
    pub(crate) net: Events,
    pub(crate) submit: Submitted,
    pub(crate) witnesses: mpsc::Receiver<WitnessReply>,
    pub(crate) stop: watch::Receiver<bool>,
}

/// A node at work.
pub(crate) struct Node {
    shared: Arc<Shared>,
    net: Handle,
    sources: Sources,
    replica: Replica,
    /// What the replica has yet to be told.
    inputs: VecDeque<Input>,
    signer: Signer,
    /// Present while the journal tells of blocks that the store has lost.
    rejoining: Option<Rejoining>,
    executor: BlockExecutor,
    mempool: Mempool,
    backlog: Backlog,
    gossip: RecordGossip,
    notes: NoteQuota,
    repeats: Repeats,
    verifiers: Verifiers,
    /// Messages whose records are being verified, the oldest first.
    arrivals: VecDeque<Arrival>,
    outlines: Outlines,
    pacing: Pacing,
    sync: BlockSync,
    checkpoints: Checkpoints,
    peers: Peers,
    timers: Timers,
}

impl Node {
    /// A node around `replica`; what needs not be done by the loop itself is done on `runtime`.
    pub(crate) fn new(
        shared: Arc<Shared>,
        (net, sources, runtime): (Handle, Sources, runtime::Handle),
        (replica, signer, rejoining): (Replica, Signer, Option<Rejoining>),
        witnesses: Witnesses,
    ) -> Result<Self, NodeError> {
        let verifiers = Verifiers::start(&shared.stages)?;
        Ok(Self {
            replica,
            inputs: VecDeque::new(),
            executor: BlockExecutor::new(Arc::clone(&shared), signer.validator(), verifiers.clone()),
            signer,
            rejoining,
            mempool: Mempool::default(),
            backlog: Backlog::default(),
            gossip: RecordGossip::new(net.clone()),
            notes: NoteQuota::default(),
            repeats: Repeats::default(),
            verifiers,
            arrivals: VecDeque::new(),
            outlines: Outlines::default(),
            pacing: Pacing::default(),
            sync: BlockSync::new(Arc::clone(&shared), net.clone(), runtime),
            checkpoints: Checkpoints::new(Arc::clone(&shared), net.clone(), witnesses)?,
            peers: Peers::new(Arc::clone(&shared), net.clone()),
            timers: Timers::new(clock::now()),
            shared,
            net,
            sources,
        })
    }

    /// Works until it is told to stop, or must.
    ///
    /// `effects` are those with which the replica has begun.
    pub(crate) async fn run(mut self, effects: Vec<Effect>) -> Result<(), NodeError> {
        self.carry_out(effects)?;
        self.carry_on()?;
        self.checkpoints.cosign_again(&mut self.signer)?;
        loop {
            self.shared.watchdog.beat();
            match self.next().await {
                Event::Net(event) => self.on_net(*event)?,
                Event::Submit(submits) => self.on_submit(submits)?,
                Event::Verified => self.take_arrivals(usize::MAX)?,
                Event::Fetched => self.on_fetched(),
                Event::Witness(reply) => self.checkpoints.receive_reply(&self.signer, &reply)?,
                Event::Wake => self.on_wake()?,
                Event::Stop => return Ok(()),
            }
            // Before the replica, which may sync: the proposer waits for these.
            self.pass_records_on()?;
            self.fill_in_outlines()?;
            if self.pacing.releases(self.records_here(), clock::now()) {
                self.admit_patient()?;
                self.inputs.push_back(Input::RecordsWaiting);
            }
            self.carry_on()?;
        }
    }

    /// The next event. However much there is to hear, what is due happens.
    async fn next(&mut self) -> Event {
        let (now, sources) = (clock::now(), &mut self.sources);
        let Some(due) = self.timers.next(now) else { return Event::Wake };
        let others =
            [self.gossip.due(), self.outlines.due(), self.pacing.due(), self.checkpoints.due(self.mempool.len())];
        let wake = others.into_iter().flatten().fold(due, Ord::min);
        // In no order, so that neither members nor other nodes can be kept from being heard.
        tokio::select! {
            _ = sources.stop.wait_for(|stop| *stop) => Event::Stop,
            event = sources.net.next() => event.map_or(Event::Stop, |event| Event::Net(Box::new(event))),
            Some(submits) = sources.submit.next(self.gossip.due().is_some()) => Event::Submit(submits),
            () = self.verifiers.progress(), if !self.arrivals.is_empty() => Event::Verified,
            () = ready(()), if self.sync.is_catching_up() => Event::Fetched,
            Some(reply) = sources.witnesses.recv() => Event::Witness(Box::new(reply)),
            () = sleep(Duration::from_millis(wake.ms_since(now))) => Event::Wake,
        }
    }

    /// Tells the replica what has come up, and carries out what it wants, until nothing is left.
    fn carry_on(&mut self) -> Result<(), NodeError> {
        while let Some(input) = self.inputs.pop_front() {
            self.shared.watchdog.beat();
            let effects = self.replica.handle(clock::now(), input);
            self.carry_out(effects)?;
            // Before the next block: the journal has to tell of each from then on.
            self.rejoin()?;
        }
        self.shared.counters.in_round(self.replica.round().unwrap_or(Round::FIRST));
        let participation = self.replica.participation();
        self.shared.status.update(|status| {
            if status.participation.is_none_or(|(last, _)| last != participation) {
                status.participation = Some((participation, clock::now()));
            }
        });
        // Not before a proposal that is about to be made: one sync serves both.
        if self.pacing.due().is_none() {
            self.checkpoints.cosign_if_chosen(&mut self.signer)?;
        }
        self.checkpoints.cosign_deferred(&mut self.signer)
    }

    /// Takes part again, once the store has every block that the journal tells of.
    fn rejoin(&mut self) -> Result<(), NodeError> {
        let Some(rejoining) = &mut self.rejoining else { return Ok(()) };
        let Some(found) = rejoining.journal(&self.shared)? else { return Ok(()) };
        let keys = self.rejoining.take().and_then(|rejoining| rejoining.keys);
        let opened = match found {
            Ok(opened) => opened,
            Err(loss) => {
                error!(%loss, "the journal cannot be used: this node only follows");
                self.trouble(Trouble::JournalLost(loss));
                return Ok(());
            }
        };
        let secret = keys.as_ref().map(|keys| keys.validator.clone());
        if secret.is_some() {
            info!("the store has come to where the journal is: this node takes part again");
            self.shared.begin_signing(self.signer.validator());
            self.shared.status.update(|status| status.trouble = None);
        }
        self.signer.resume(Some(opened.file), keys);
        let start = replica_start(&self.shared, opened.entries)?;
        let (replica, effects) =
            Replica::start(replica_config(self.shared.store.ledger()), secret, start, clock::now());
        self.replica = replica;
        self.carry_out(effects)?;
        self.checkpoints.cosign_again(&mut self.signer)
    }

    fn carry_out(&mut self, effects: Vec<Effect>) -> Result<(), NodeError> {
        self.signer.set_asking(!self.replica.participation().is_checked());
        effects.into_iter().try_for_each(|effect| self.carry_out_one(effect))
    }

    fn carry_out_one(&mut self, effect: Effect) -> Result<(), NodeError> {
        match effect {
            Effect::Journal { height, entry } => self.signer.append(height, &entry)?,
            Effect::Sync => self.signer.sync()?,
            Effect::Send(message) => self.send(&message),
            Effect::Build { height, round, time } => {
                let block = self.build(height, round, time)?;
                self.inputs.push_back(Input::Built { height, round, block });
            }
            Effect::Execute(block) => {
                let is_decided = self.replica.has_certificate_for(block.id());
                let verdict = self.executor.judge(&block, is_decided, &mut self.mempool)?;
                self.inputs.push_back(Input::Executed { block: block.id(), verdict });
            }
            Effect::Commit { block, certificate } => self.commit(&block, &certificate)?,
            Effect::WakeAt(moment) => self.timers.set_replica(moment),
            Effect::Behind(height) => self.sync.aim(height),
            Effect::Misbehaved(evidence) => {
                let validator = self.shared.name_of(&evidence.author());
                error!(%validator, "a validator contradicted itself");
                self.shared.counters.contradicted(validator);
                self.shared.keep_evidence(&evidence)?;
            }
            Effect::Silenced(silence) => {
                error!(
                    ?silence,
                    "this node's key has signed what its journal does not know: this node observes from now on"
                );
                self.signer.silence()?;
                self.checkpoints.enter_epochs(&self.signer)?;
            }
            Effect::Halted(halt) => {
                error!(?halt, "this node has stopped taking part; it goes on answering questions");
            }
        }
        Ok(())
    }

    /// The block that this node proposes; none while it pauses, or has nothing to put into one.
    fn build(&mut self, height: Height, round: Round, time: Moment) -> Result<Option<Arc<Block>>, NodeError> {
        // Records that are here, but whose worker has given way, would wait for a whole further block.
        while self.pacing.wants_more(self.mempool.len(), clock::now())
            && let Some(oldest) = self.arrivals.pop_front()
        {
            self.take_arrival(oldest)?;
        }
        if self.pacing.holds(self.records_here(), clock::now()) {
            return Ok(None);
        }
        self.executor.build((height, round, time), &mut self.mempool)
    }

    fn records_here(&self) -> RecordsHere {
        RecordsHere { waiting: self.mempool.len(), has_unread: self.sources.net.has_records() }
    }

    fn commit(&mut self, block: &Block, certificate: &CommitCertificate) -> Result<(), NodeError> {
        self.shared.stages.count_rest(Stage::Agree);
        let _stage = self.shared.stages.enter(Stage::Store);
        let delta = self.executor.finish(block, &mut self.mempool)?;
        let bytes = certificate.encode().map_err(|_| NodeError::Unsound("a certificate cannot be encoded"))?;
        let types: Vec<&str> = block.records.iter().filter_map(|file| type_of(file)).collect();
        if types.contains(&RecordType::DETERMINE.as_str()) {
            self.shared.determined.send_replace(block.header.height);
        }
        self.checkpoints.cosign_if_chosen(&mut self.signer)?;
        self.signer.sync_guard()?;
        let (begun, parent) = (Instant::now(), self.shared.store.head());
        let shares_sync = self.may_share_sync(&delta);
        if shares_sync {
            self.shared.store.commit_later(block, &bytes, &delta)?;
        } else {
            self.shared.store.commit(block, &bytes, &delta)?;
        }
        self.shared.counters.committed(&types, begun.elapsed());
        let height = block.header.height;
        if !self.sync.is_catching_up() {
            self.shared.decided(certificate, &self.shared.schedule().at(height).set);
        }
        self.shared.growth.send_replace(delta.head.log.size);
        debug!(%height, records = block.records.len(), "committed");
        // In the block's order they lie near each other in the mempool.
        let mut records = Vec::from_iter(&delta.records);
        records.sort_unstable_by_key(|(_, index)| **index);
        let entry = |index: u64| delta.entries.get(usize::try_from(index.checked_sub(delta.first)?).ok()?);
        let entries = records.iter().filter_map(|(id, index)| Some((**id, **index, entry(**index)?.as_slice())));
        self.shared.submissions.entered(entries);
        for (record, _) in records {
            self.mempool.remove(record);
        }
        for lapsed in self.mempool.expire(block.header.time) {
            self.shared.submissions.lapsed(&lapsed);
        }
        self.note_waiting();
        self.pacing.committed(block.records.len(), clock::now());
        self.shared.status.update(|status| status.waiting_since = None);
        self.sync.committed(height);
        self.follow_schedule(&delta)?;
        if !shares_sync {
            self.checkpoints.committed(&mut self.signer, (!self.sync.is_catching_up()).then_some(parent.time))?;
        }
        let after_next = height.next().and_then(Height::next).unwrap_or(Height::LAST);
        let next = Arc::clone(&self.shared.schedule().at(after_next).set);
        self.inputs.push_back(Input::Unreachable(self.peers.absent()));
        self.inputs.push_back(Input::Committed { height, next });
        self.backlog.committed(|id| delta.records.contains_key(id), clock::now());
        self.admit_backlog()?;
        self.offer_records()
    }

    /// Whether a block may reach the disk with a later one of the same answer.
    ///
    /// Most blocks of a ledger are small, so a node that fetches them all would wait for nothing but its disk. Whoever
    /// can sign does wait: its journal has to keep step with its store. So do all while validators change, since the
    /// journal has to be in step from the block before a seat begins.
    fn may_share_sync(&self, delta: &Delta) -> bool {
        let schedule = self.shared.schedule();
        let can_sign = self.signer.has_journal() && schedule.current.seat(&self.signer.validator()).is_some();
        let is_changing = schedule.upcoming.is_some() || schedule.unclosed.is_some() || concerns_validators(delta);
        self.sync.has_more() && !can_sign && !is_changing
    }

    /// Takes note of what a block changes about the validators, and of epochs that begin or end.
    fn follow_schedule(&mut self, delta: &Delta) -> Result<(), NodeError> {
        let (next, upcoming) = (delta.head.height.next(), self.shared.schedule().upcoming.clone());
        let begins = upcoming.is_some_and(|upcoming| next.is_some_and(|next| upcoming.from <= next));
        if !concerns_validators(delta) && !begins {
            return Ok(());
        }
        let before = self.shared.seat();
        self.shared.set_schedule(Schedule::read(&self.shared.store.view()?)?);
        if begins {
            let (schedule, after) = (self.shared.schedule(), self.shared.seat());
            let epoch = schedule.current.number;
            info!(epoch, "another epoch begins");
            match (&before, &after) {
                (Some(_), None) => warn!(epoch, "this node has no seat any more: it follows and goes on answering"),
                (None, Some(name)) => info!(epoch, %name, "this node has a seat now, and takes part"),
                (Some(_), Some(_)) | (None, None) => {}
            }
            let observes = matches!(self.shared.status.get().trouble, Some((Trouble::Observes, _)));
            let has_seat = schedule.current.seat(&self.signer.validator()).is_some();
            if observes && has_seat && !self.signer.has_journal() && self.rejoining.is_none() {
                warn!("this node has a seat and no journal: it only follows");
                self.trouble(Trouble::JournalLost(Loss::Missing));
            }
        }
        self.peers.change();
        self.checkpoints.enter_epochs(&self.signer)
    }

    /// Helps to verify the next of the fetched blocks, and gives it to the replica once there is no more to do.
    ///
    /// The loop listens in between. If it heard one answer for each block, answers of one block would never get ahead
    /// of it, and the workers would have nothing to verify while it executes.
    fn on_fetched(&mut self) {
        let height = self.shared.store.head().height.next();
        let next = self.sync.fetched().find(|block| Some(block.header.height) == height);
        if !next.is_some_and(|block| self.executor.verify_a_little(block))
            && let Some((block, certificate)) = self.sync.next_block()
        {
            self.inputs.push_back(Input::Certified { block: Arc::new(block), certificate });
        }
    }

    fn on_wake(&mut self) -> Result<(), NodeError> {
        let now = clock::now();
        if self.timers.take_replica(now) {
            self.inputs.push_back(Input::Unreachable(self.peers.absent()));
            self.inputs.push_back(Input::Wake);
        }
        self.checkpoints.cosign_if_due(&mut self.signer, self.mempool.len(), now)?;
        if self.timers.take_housekeeping(now) { self.keep_house() } else { Ok(()) }
    }

    fn keep_house(&mut self) -> Result<(), NodeError> {
        self.shared.stages.count_rest(Stage::Agree);
        // The loser of two records that exclude each other would else wait until this node proposes, maybe never.
        self.executor.sift(&mut self.mempool, Keep::Nothing)?;
        self.note_waiting();
        self.peers.update();
        self.inputs.push_back(Input::Unreachable(self.peers.absent()));
        self.checkpoints.keep_house()?;
        if let Some((epoch, record)) = self.checkpoints.closing_record(&self.signer)? {
            // A refusal means that another validator was faster.
            let answer = self.admit(vec![record])?;
            debug!(epoch, ?answer, "the closing checkpoint was sent");
        }
        self.look_at_disk()?;
        if !self.shared.status.is_disk_full() {
            self.offer_records()?;
            self.admit_backlog()?;
        }
        self.shared.note_agreement();
        self.peers.send_heartbeat(None);
        self.notes.renew();
        self.remind();
        self.sync.aim_at_others();
        Ok(())
    }

    /// Reminds the others of waiting records that they may not have.
    fn remind(&mut self) {
        let (now, peers) = ((self.replica.height(), clock::now()), self.other_validators());
        // The link of a newcomer may have yet to open.
        let by_id = self.net.is_linked() && !self.repeats.has_newcomer();
        self.gossip.remind(&self.repeats.take_reminder(&self.mempool, now, peers), by_id);
    }

    fn other_validators(&self) -> usize {
        self.shared.schedule().current.seats.len().saturating_sub(1)
    }

    /// Pauses this node before the disk is full, and lets it go on once there is room.
    fn look_at_disk(&self) -> Result<(), NodeError> {
        let free = self.shared.store.free_bytes()?;
        let is_full = free < self.shared.disk_reserve;
        if is_full != self.shared.status.is_disk_full() {
            if is_full {
                warn!(free, "the disk is nearly full: this node does not take part until there is room");
            } else {
                info!(free, "there is room on the disk again: this node takes part");
            }
        }
        self.shared.status.update(|status| {
            let since = status.disk_full.map_or_else(clock::now, |(_, since)| since);
            status.disk_full = is_full.then_some((free, since));
        });
        Ok(())
    }

    fn trouble(&self, trouble: Trouble) {
        self.shared.status.update(|status| status.trouble = Some((trouble, clock::now())));
    }

    /// Tells the replica that records wait, unless a height would begin of which no block can come.
    fn offer_records(&mut self) -> Result<(), NodeError> {
        let is_due = self.replica.round().is_some() || self.executor.sift(&mut self.mempool, Keep::Few)?;
        if is_due {
            self.inputs.push_back(Input::RecordsWaiting);
        }
        let now = (is_due && !self.mempool.is_empty()).then(|| (clock::now(), Instant::now()));
        self.shared.status.update(|status| status.waiting_since = now.and(status.waiting_since).or(now));
        Ok(())
    }

    /// Writes down how many records wait.
    fn note_waiting(&self) {
        let waiting = self.mempool.len().saturating_add(self.backlog.len());
        self.shared.status.update(|status| status.waiting = waiting);
        self.shared.intake.note_waiting(waiting);
    }

    fn on_net(&mut self, event: NetEvent) -> Result<(), NodeError> {
        match event {
            NetEvent::Listening { address } => info!(%address, "listening for other nodes"),
            NetEvent::Connected { peer } => self.on_connected(peer)?,
            NetEvent::Disconnected { peer } => {
                self.sync.disconnected(peer);
                self.shared.status.disconnected(peer);
                self.inputs.push_back(Input::Unreachable(self.peers.absent()));
            }
            NetEvent::Incompatible { peer } => {
                let schedule = self.shared.schedule();
                let seat = schedule.known.iter().find(|seat| seat.peer == peer);
                let validator = seat.map(|seat| seat.validator.name.as_str());
                warn!(%peer, validator, "a node of the set speaks for another ledger or version of the protocol");
            }
            NetEvent::Stated { peer, bytes } => {
                self.shared.status.stated(peer, Statement::decode(&bytes), clock::now())
            }
            NetEvent::Message { topic, author, bytes, id } => self.on_message((topic, author), &bytes.into(), id)?,
            NetEvent::Request { peer, id, bytes } => {
                if let Err(error) = self.sync.answer(peer, id, &bytes) {
                    self.peers.report(peer, "request", &error);
                }
            }
            NetEvent::Response { peer, id, bytes } => match self.sync.receive(peer, id, &bytes) {
                Ok(()) => self.executor.expect(self.sync.fetched(), &self.mempool),
                Err(error) => self.peers.report(peer, "answer", &error),
            },
            NetEvent::RequestFailed { peer, id, reason } => self.sync.request_failed(peer, id, reason),
        }
        Ok(())
    }

    fn on_connected(&mut self, peer: PeerName) -> Result<(), NodeError> {
        self.shared.status.connected(peer, clock::now());
        self.inputs.push_back(Input::Unreachable(self.peers.absent()));
        // Many connect at once, and one for each would be more than a connection has streams for.
        self.peers.send_heartbeat(Some(peer));
        // The newcomer may have missed the end of the last height.
        let view = self.shared.store.view()?;
        let certificate = view.certificate(self.shared.store.head().height)?;
        drop(view);
        if let Some(certificate) = certificate.and_then(|bytes| CommitCertificate::decode(&bytes).ok()) {
            self.send(&Message::Commit(certificate));
        }
        self.checkpoints.repeat();
        // Nor has it heard what was sent while nobody was there to hear it.
        self.repeats.connected();
        self.remind();
        self.sync.connected(peer);
        Ok(())
    }
}

fn concerns_validators(delta: &Delta) -> bool {
    Validators::subject().is_some_and(|subject| delta.states.contains_key(&subject))
}
