//! The checkpoints of the log: this node cosigns its heads, and keeps those that the others have cosigned, too.
//!
//! A head is cosigned after its block is on the disk, and only if the journal could
//! take note of it. While blocks follow each other closely, not every head is: a later checkpoint covers it.
//! All nodes then choose the same heads, by what stands in the blocks, since a quorum has to cosign one and the same.
//! A checkpoint is kept once it has every line that the policy of
//! its epoch demands. A cosigning key is deleted only when the closing checkpoint of
//! its epoch stands in the ledger (`docs/decisions/0010-closing-checkpoints-are-records.md`).

mod choice;
pub(crate) mod closing;
pub(crate) mod cosigning;
pub(crate) mod witness_requests;
pub(crate) mod witnesses;

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

use plenary_core::{Checkpoint, Demand, Height, Moment, TreeHead, VerifiedRecord};
use plenary_net::{Handle, PeerName, Topic};
use plenary_procedure::execute::Base as _;
use plenary_store::PinnedView;
use tracing::{debug, error};

use self::{
    choice::{Uncosigned, begins_stretch},
    closing::EpochClosing,
    cosigning::{Came, CosignatureCollector, CosigningError, CosigningMessage},
    witnesses::{WitnessReply, Witnesses},
};
use crate::{
    clock,
    error::NodeError,
    peers::publish,
    shared::{Shared, stages::Stage},
    signer::Signer,
};

/// Heads that wait for their quorum.
const AWAITED_MAX: usize = 4;

/// The checkpoints of a node at work.
pub(crate) struct Checkpoints {
    shared: Arc<Shared>,
    net: Handle,
    cosignatures: CosignatureCollector,
    witnesses: Witnesses,
    closing: EpochClosing,
    /// Whether a head is to be cosigned once the others have told what this node has signed.
    is_deferred: bool,
    /// A checkpoint that others have completed, of a head that this node has yet to come to.
    early: Option<Checkpoint>,
    /// The last head that each other node has cosigned.
    cosigned: BTreeMap<PeerName, TreeHead>,
    uncosigned: Option<Uncosigned>,
    /// The ledger at the heads that were chosen and have no checkpoint yet, the oldest first.
    awaited: VecDeque<PinnedView>,
}

impl Checkpoints {
    /// Begins where the store's checkpoints end.
    pub(crate) fn new(shared: Arc<Shared>, net: Handle, witnesses: Witnesses) -> Result<Self, NodeError> {
        let done = shared.store.view()?.latest_checkpoint()?.map_or(0, |checkpoint| checkpoint.size);
        Ok(Self {
            shared,
            net,
            cosignatures: CosignatureCollector::new(Vec::new(), done),
            witnesses,
            closing: EpochClosing::default(),
            is_deferred: false,
            early: None,
            cosigned: BTreeMap::new(),
            uncosigned: None,
            awaited: VecDeque::new(),
        })
    }

    /// Cosigns the head that the store was found with once more.
    ///
    /// All may have been killed before a quorum had heard each other, and until
    /// the next block nobody would give a receipt for the last one.
    pub(crate) fn cosign_again(&mut self, signer: &mut Signer) -> Result<(), NodeError> {
        self.enter_epochs(signer)?;
        if self.shared.store.head().height == Height::GENESIS {
            return Ok(());
        }
        self.cosign(signer)
    }

    /// Cosigns the head that was put off, once the others have told what this node has signed.
    pub(crate) fn cosign_deferred(&mut self, signer: &mut Signer) -> Result<(), NodeError> {
        if !self.is_deferred || signer.is_asking() {
            return Ok(());
        }
        self.is_deferred = false;
        self.cosign_again(signer)
    }

    /// Goes on with the keys of the epochs of now, and does away with those that are over.
    pub(crate) fn enter_epochs(&mut self, signer: &Signer) -> Result<(), NodeError> {
        let schedule = self.shared.schedule();
        let closing = closing::last_head(&self.shared)?;
        self.cosignatures.set_epochs(signer.epoch_keys(&schedule)?, closing);
        if let Some((epoch, head)) = closing {
            let view = self.shared.store.view()?;
            // As long as it is the ledger's last head, it is cosigned as any other, once the journal tells of it.
            let is_kept = view.checkpoint(head.size)?.is_some() || self.shared.store.head().log == head;
            drop(view);
            // It is the last head of those keys, so a validator that has signed it may do so again.
            if !is_kept && signer.has_journal() {
                self.say_cosigned(signer, head, epoch);
            }
        }
        signer.delete_retired_keys(&schedule)
    }

    /// Takes note of a block that was committed; `parent` is the time of the one before, unless this node catches up.
    pub(crate) fn committed(&mut self, signer: &mut Signer, parent: Option<Moment>) -> Result<(), NodeError> {
        let _stage = self.shared.stages.enter(Stage::Cosign);
        let here = self.shared.store.head();
        // Nodes that were faster have said so already.
        for (peer, _) in self.cosigned.iter().filter(|(_, theirs)| **theirs == here.log) {
            self.shared.status.heard_from(*peer, Some(here.height), clock::now());
        }
        // An epoch's last head must not be passed over, and witnesses set a pace of their own.
        let is_needed = self.shared.schedule().upcoming.is_some()
            || self.cosignatures.closing().is_some()
            || !self.cosignatures.demand(here.epoch).witnesses.is_empty();
        if is_needed {
            return self.cosign(signer);
        }
        let is_chosen = parent.is_some_and(|parent| begins_stretch(parent, &here));
        self.uncosigned = Some(Uncosigned { since: clock::now(), is_chosen });
        signer.note_head(here.log)
    }

    /// Cosigns the last head if it is one that all nodes cosign; to be asked before the next block is stored.
    pub(crate) fn cosign_if_chosen(&mut self, signer: &mut Signer) -> Result<(), NodeError> {
        if self.uncosigned.is_some_and(|head| head.is_chosen) { self.cosign(signer) } else { Ok(()) }
    }

    /// When the last head is to be cosigned while so many records are `waiting`, unless another block comes first.
    pub(crate) fn due(&self, waiting: usize) -> Option<Moment> {
        self.uncosigned.map(|head| head.due(waiting))
    }

    /// Cosigns it if that moment has come.
    pub(crate) fn cosign_if_due(&mut self, signer: &mut Signer, waiting: usize, now: Moment) -> Result<(), NodeError> {
        if self.uncosigned.is_some_and(|head| head.is_due(waiting, now)) { self.cosign(signer) } else { Ok(()) }
    }

    /// Cosigns the log's head, which has been committed, and says so.
    fn cosign(&mut self, signer: &mut Signer) -> Result<(), NodeError> {
        let _stage = self.shared.stages.enter(Stage::Cosign);
        let here = self.shared.store.head();
        self.uncosigned = None;
        self.awaited.retain(|awaited| awaited.view().head() != here);
        self.awaited.drain(..self.awaited.len().saturating_sub(AWAITED_MAX - 1));
        self.awaited.push_back(self.shared.store.pin()?);
        signer.note_head(here.log)?;
        signer.sync_guard()?;
        if signer.has_journal() {
            self.say_cosigned(signer, here.log, here.epoch);
        }
        self.keep_complete()
    }

    /// Cosigns a head and says so, unless this node may have cosigned later ones that its home has forgotten.
    fn say_cosigned(&mut self, signer: &Signer, head: TreeHead, epoch: u64) {
        self.is_deferred = signer.is_asking();
        if self.is_deferred {
            return;
        }
        if let Some(message) = self.cosignatures.cosign(head, epoch, clock::now()) {
            debug!(size = head.size, "the log was cosigned");
            publish(&self.net, Topic::Cosignatures, message);
        }
    }

    /// Keeps the checkpoints that are complete: of the heads that were chosen, the last one, and the last of an epoch.
    fn keep_complete(&mut self) -> Result<(), NodeError> {
        let here = self.shared.store.head();
        if let Some(early) = self.early.take_if(|early| early.head.size <= here.log.size) {
            // What is wrong with it now was checked before, or is told there.
            drop(self.receive_checkpoint(early)?);
        }
        let closing = self.cosignatures.closing();
        let earlier = self.awaited.iter().map(|awaited| awaited.view().head()).filter(|head| *head != here);
        // Witnesses are asked about the newest.
        let earlier = earlier.filter(|head| self.cosignatures.demand(head.epoch).witnesses.is_empty());
        let heads: Vec<_> = earlier.chain([here]).map(|head| (head.epoch, head.log)).chain(closing).collect();
        for (epoch, head) in heads {
            let demand = self.cosignatures.demand(epoch);
            // Witnesses go on to an epoch once the ledger holds the close of the one before: a witness that
            // cosigns later heads cosigns that one no more.
            if !demand.witnesses.is_empty() && closing.is_some_and(|(of, _)| of != epoch) {
                continue;
            }
            if let Some(checkpoint) = self.cosignatures.complete(head, epoch) {
                self.keep_or_request(checkpoint, &demand)?;
            }
        }
        self.witnesses.ask()
    }

    /// Keeps a head that a quorum has cosigned, or has it cosigned by witnesses first.
    fn keep_or_request(&mut self, checkpoint: Checkpoint, demand: &Demand) -> Result<(), NodeError> {
        if demand.witnesses.is_empty() {
            return self.keep(&checkpoint);
        }
        if self.shared.store.view()?.checkpoint(checkpoint.head.size)?.is_none() {
            self.witnesses.request(checkpoint, demand);
        }
        Ok(())
    }

    fn keep(&mut self, checkpoint: &Checkpoint) -> Result<(), NodeError> {
        self.shared.store.put_checkpoint(&checkpoint.head, checkpoint.to_string().as_bytes())?;
        while let Some(view) = self.awaited.pop_front_if(|it| it.view().head().log.size <= checkpoint.head.size) {
            if view.view().head().log == checkpoint.head {
                self.shared.cosigned.set(view);
            }
        }
        Ok(())
    }

    /// Does again what may have got lost.
    pub(crate) fn keep_house(&mut self) -> Result<(), NodeError> {
        self.witnesses.retry_failed();
        self.witnesses.ask()?;
        self.cosign_for_the_late()
    }

    /// The record that closes the epoch before, with its number, if it is this node's turn to send one.
    pub(crate) fn closing_record(&mut self, signer: &Signer) -> Result<Option<(u64, VerifiedRecord)>, NodeError> {
        let Some(closing @ (epoch, _)) = self.cosignatures.closing() else { return Ok(None) };
        let record = self.closing.record(&self.shared, signer, closing)?;
        Ok(record.map(|record| (epoch, record)))
    }

    /// Says again what others may not have heard, while it is not covered.
    fn cosign_for_the_late(&self) -> Result<(), NodeError> {
        let view = self.shared.store.view()?;
        let closing = self.cosignatures.closing().map(|(_, head)| head.size);
        for size in [Some(self.shared.store.head().log.size), closing].into_iter().flatten() {
            if view.checkpoint(size)?.is_none() {
                self.repeat();
                return Ok(());
            }
        }
        Ok(())
    }

    /// Says again what this node has said last, for peers that were not there.
    pub(crate) fn repeat(&self) {
        for message in self.cosignatures.own() {
            publish(&self.net, Topic::Cosignatures, message);
        }
    }

    /// Takes what another node says of the heads that it has cosigned, or of a whole checkpoint.
    pub(crate) fn receive(
        &mut self,
        author: PeerName,
        bytes: &[u8],
        came: Came,
    ) -> Result<Result<(), CosigningError>, NodeError> {
        let _stage = self.shared.stages.enter(Stage::Cosign);
        let head = match self.cosignatures.receive(bytes, came) {
            Ok(CosigningMessage::Cosigned(head)) => head,
            Ok(CosigningMessage::Whole(checkpoint)) => return self.receive_checkpoint(*checkpoint),
            // A node that is behind does not know the keys of the epochs to come.
            Err(CosigningError::NoSeat) => return Ok(Ok(())),
            Err(error) => return Ok(Err(error)),
        };
        self.cosigned.insert(author, head);
        let here = self.shared.store.head();
        self.shared.status.heard_from(author, (here.log == head).then_some(here.height), clock::now());
        self.keep_complete()?;
        Ok(Ok(()))
    }

    /// Takes a checkpoint that another node has completed with the lines of witnesses.
    fn receive_checkpoint(&mut self, checkpoint: Checkpoint) -> Result<Result<(), CosigningError>, NodeError> {
        let head = checkpoint.head;
        let view = self.shared.store.view()?;
        let latest = view.latest_checkpoint()?.map_or(0, |latest| latest.size);
        let closes = self.cosignatures.closing().is_some_and(|(_, closing)| closing == head);
        if head.size <= latest && !(closes && view.checkpoint(head.size)?.is_none()) {
            return Ok(Ok(()));
        }
        match self.cosignatures.accepts(&checkpoint) {
            Ok(()) => {}
            // A node that is behind does not know the keys of the epochs to come.
            Err(CosigningError::NoSeat) => return Ok(Ok(())),
            Err(error) => return Ok(Err(error)),
        }
        if self.shared.store.head().log.size < head.size {
            self.early = Some(checkpoint);
            return Ok(Ok(()));
        }
        if view.log_head(head.size)? != head {
            error!(size = head.size, "validators and witnesses have signed another log than this node's");
            return Ok(Ok(()));
        }
        drop(view);
        self.keep(&checkpoint)?;
        self.witnesses.cover(head.size);
        Ok(Ok(()))
    }

    /// Takes the reply of a witness; what it completes is kept, and shown to the others.
    pub(crate) fn receive_reply(&mut self, signer: &Signer, reply: &WitnessReply) -> Result<(), NodeError> {
        if let Some(checkpoint) = self.witnesses.receive(reply) {
            self.keep(&checkpoint)?;
            // A witness may have been shown a later head by the time that others ask.
            if let Some(message) = self.cosignatures.show(&checkpoint).filter(|_| signer.has_keys()) {
                publish(&self.net, Topic::Cosignatures, message);
            }
        }
        self.witnesses.ask()
    }
}
