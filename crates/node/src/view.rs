//! What the interface for members shows of a node: the `View` of the rpc crate, made of the ledger, the documents and the status.

use std::sync::Arc;

use plenary_consensus::{CommitCertificate, Participation};
use plenary_core::{
    Checkpoint, Digest, Header, Height, InclusionProof, Moment, Name, Receipt, Seal, Subject, Tile, VerifiedRecord,
    record::id_of,
};
use plenary_procedure::{
    execute::{Base as _, Head, Ledger},
    state::Visibility,
};
use plenary_rpc::{
    documents::readable::Readable,
    view::{
        Answer, Answered, BlockView, ChangeView, CheckpointView, ContradictionView, DocumentCounts, DocumentView,
        NodeStatus, Peer, Phase, Reach, ReceiptView, Seat, SeenAt, SlotView, Software, SubjectView, Submission,
        ValidatorView, View, ViewError, Waited,
    },
};
use plenary_store::Error as StoreError;
use tokio::{
    sync::watch,
    time::{Instant, timeout_at},
};
use tracing::error;

use crate::{
    clock,
    documents::{Documents, MENTIONS_MAX},
    dossiers::{self, archive::DossierArchive},
    shared::{
        Shared, evidence,
        intake::{Handed, Urgency},
        status::PeerStatus,
        submissions::Settled,
    },
    validators::ValidatorSeat,
};

/// The version of what nodes say to each other.
pub(crate) const PROTOCOL: u16 = 1;

/// The node as members see it.
pub(crate) struct NodeView {
    pub(crate) shared: Arc<Shared>,
    pub(crate) documents: Arc<Documents>,
    pub(crate) dossiers: DossierArchive,
    pub(crate) usual_group: Option<Name>,
}

fn unreadable(error: StoreError) -> ViewError {
    error!(%error, "the store cannot be read");
    ViewError::Unreadable
}

impl NodeView {
    fn read<T>(&self, read: impl FnOnce(&plenary_store::View<'_>) -> Result<T, StoreError>) -> Result<T, ViewError> {
        self.shared.store.view().and_then(|view| read(&view)).map_err(unreadable)
    }

    fn checkpoint_view(
        &self,
        view: &plenary_store::View<'_>,
        size: u64,
        text: Vec<u8>,
    ) -> Result<Option<CheckpointView>, StoreError> {
        let height = view.seal(size)?.map(|seal| seal.height);
        let head = view.log_head(size)?;
        let text = String::from_utf8(text).ok();
        Ok(height.zip(text).map(|(height, text)| CheckpointView { height, head, text }))
    }

    fn known(&self, id: Digest) -> Result<Option<Submission>, ViewError> {
        if let Some(index) = self.record_index(&id)? {
            return Ok(Some(Submission::Final { index }));
        }
        if self.shared.submissions.is_pending(&id) {
            return Ok(Some(Submission::Pending));
        }
        Ok(self.shared.submissions.refusal(&id).map(Submission::Refused))
    }

    /// Gives records to the loop, unless no block can take them now.
    async fn hand_in(&self, records: Vec<VerifiedRecord>, urgency: Urgency) -> Result<Handed, ViewError> {
        let at = self.shared.store.head().height;
        if let Some((target, _)) = self.shared.status.get().behind.filter(|(target, _)| *target > at) {
            return Err(ViewError::Syncing { at, target });
        }
        self.shared.check_reach()?;
        self.shared.intake.submit(records, urgency).await
    }
}

impl View for NodeView {
    fn usual_group(&self) -> Option<&Name> {
        self.usual_group.as_ref()
    }

    fn now(&self) -> Moment {
        clock::now()
    }

    fn ledger(&self) -> &Ledger {
        self.shared.store.ledger()
    }

    fn software(&self) -> Software {
        Software { version: env!("CARGO_PKG_VERSION"), protocol: PROTOCOL }
    }

    fn answered(&self, call: &Answered) {
        self.shared.counters.answered(call);
    }

    fn status(&self) -> Result<NodeStatus, ViewError> {
        let status = self.shared.status.get();
        let head = self.shared.store.head();
        let phase = match (status.participation, status.behind) {
            (Some((Participation::Halted { .. }, _)), _) => Phase::Halted,
            (_, Some((target, _))) if target > head.height => Phase::Syncing { target },
            (_, _) => Phase::Live,
        };
        Ok(NodeStatus {
            name: self.shared.name.clone(),
            seat: if self.shared.seat().is_some() { Seat::Validator } else { Seat::Observer },
            phase,
            head,
            waiting: u64::try_from(status.waiting).unwrap_or(u64::MAX),
            checks: self.shared.checks(),
            document_bytes_max: self.documents.shelf.limits().document,
        })
    }

    fn peers(&self) -> Result<Vec<Peer>, ViewError> {
        let status = self.shared.status.get();
        let schedule = self.shared.schedule();
        let peers = status.peers.iter().filter_map(|(peer, seen)| {
            let known = schedule.known.iter().find(|seat| seat.peer == *peer);
            Some(Peer {
                id: peer.to_string(),
                validator: known.map(|seat| seat.validator.name.clone()),
                height: seen.height,
                since: seen.since?,
            })
        });
        Ok(peers.collect())
    }

    fn validators(&self) -> Result<Vec<ValidatorView>, ViewError> {
        let status = self.shared.status.get();
        let view = |seat: &ValidatorSeat| {
            let seen = status.peers.get(&seat.peer).cloned().unwrap_or_default();
            let is_own = self.shared.is_own(seat);
            let own = PeerStatus {
                height: Some(self.shared.store.head().height),
                at: Some(clock::now()),
                ..PeerStatus::default()
            };
            let seen = if is_own { own } else { seen };
            let reach = match (is_own, seen.is_reachable()) {
                (true, _) => Reach::Own,
                (false, true) => Reach::Connected,
                (false, false) => Reach::Unreachable,
            };
            ValidatorView {
                name: seat.validator.name.clone(),
                organization: seat.validator.organization.clone(),
                key: seat.validator.key,
                reach,
                last_height: seen.height,
                last_seen: seen.at,
                version: is_own.then(|| env!("CARGO_PKG_VERSION").to_owned()),
            }
        };
        Ok(self.shared.schedule().current.seats.iter().map(view).collect())
    }

    fn contradictions(&self, from: SeenAt, limit: usize) -> Result<Vec<ContradictionView>, ViewError> {
        let proofs = self.read(|view| view.evidence(from.height, &from.proof, limit))?.items;
        let shown = |proof| evidence::show(proof, &self.shared.store.ledger().id(), |key| self.shared.name_of(key));
        proofs.iter().map(|proof| shown(proof).ok_or(ViewError::Unreadable)).collect()
    }

    fn policy(&self) -> Result<String, ViewError> {
        Ok(self.shared.schedule().current.policy.to_string())
    }

    fn head(&self) -> Result<Head, ViewError> {
        Ok(self.shared.store.head())
    }

    fn growth(&self) -> watch::Receiver<u64> {
        self.shared.growth.subscribe()
    }

    fn block(&self, height: Height) -> Result<Option<BlockView>, ViewError> {
        let Some(outline) = self.outline(height)? else { return Ok(None) };
        let records = self.read(|view| view.block(height))?.map_or_default(|block| block.records);
        Ok(Some(BlockView { records: records.iter().map(|record| id_of(record)).collect(), ..outline }))
    }

    fn outline(&self, height: Height) -> Result<Option<BlockView>, ViewError> {
        let found = self.read(|view| {
            let head = view.head();
            if head.height < height {
                return Ok(None);
            }
            let header = view.header(height)?;
            // The genesis block is the genesis line and its seal.
            let log = match &header {
                Some(header) => header.log,
                None => view.log_head(2)?,
            };
            let first = Height::GENESIS.next().map(|first| view.header(first)).transpose()?.flatten();
            let genesis = first.map_or(head.block, |first| first.parent);
            let seal = view.seal(log.size)?;
            Ok(Some((header, genesis, log, seal, view.certificate(height)?)))
        })?;
        let Some((header, genesis, log, Some(seal), certificate)) = found else { return Ok(None) };
        let signers = certificate.and_then(|bytes| CommitCertificate::decode(&bytes).ok()).map(|certificate| {
            certificate.votes().filter_map(|vote| Name::parse(&self.shared.name_of(&vote.author))).collect()
        });
        Ok(Some(BlockView {
            id: header.as_ref().map_or(genesis, Header::id),
            parent: header.map(|header| header.parent),
            log,
            seal,
            records: Vec::new(),
            signers: signers.unwrap_or_default(),
        }))
    }

    fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, ViewError> {
        self.read(|view| view.entry(index))
    }

    fn visit_entries(&self, indexes: &[u64], visit: &mut dyn FnMut(u64, &[u8])) -> Result<(), ViewError> {
        self.read(|view| view.visit_some(indexes, visit))
    }

    fn records(&self, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        self.read(|view| view.records(from, limit))
    }

    fn record_index(&self, id: &Digest) -> Result<Option<u64>, ViewError> {
        self.shared.store.record_index(id).map_err(unreadable)
    }

    fn subject(&self, subject: &Subject) -> Result<Option<SubjectView>, ViewError> {
        self.read(|view| {
            let (slot, state) = (view.slot(subject)?, view.state(subject)?);
            Ok(slot.zip(state).map(|(slot, state)| SubjectView { subject: subject.clone(), slot, state }))
        })
    }

    fn chain(&self, subject: &Subject, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        self.read(|view| Ok(view.chain(subject, from, limit)?.items.into_iter().map(|link| link.index).collect()))
    }

    fn subjects(&self, prefix: &str, after: Option<&Subject>, limit: usize) -> Result<Vec<SubjectView>, ViewError> {
        self.read(|view| {
            // One more, since the page begins with the subject that it is asked to come after.
            let page = view.subjects(prefix, after, limit.saturating_add(1))?;
            let mut found = Vec::new();
            for subject in page.items.into_iter().filter(|subject| Some(subject) != after).take(limit) {
                if let (Some(slot), Some(state)) = (view.slot(&subject)?, view.state(&subject)?) {
                    found.push(SubjectView { subject, slot, state });
                }
            }
            Ok(found)
        })
    }

    fn checkpoint(&self) -> Result<Option<CheckpointView>, ViewError> {
        self.read(|view| match view.latest_checkpoint()? {
            Some(checkpoint) => self.checkpoint_view(view, checkpoint.size, checkpoint.text),
            None => Ok(None),
        })
    }

    fn receipt(&self, index: u64) -> Result<Option<ReceiptView>, ViewError> {
        let found = self.read(|view| {
            let Some(entry) = view.entry(index)? else { return Ok(None) };
            let Some(checkpoint) = view.checkpoint_covering(index)? else { return Ok(Some((entry, None))) };
            let path = view.inclusion_path(index, checkpoint.size)?;
            let Some(last) = checkpoint.size.checked_sub(1) else { return Ok(None) };
            let seal_path = InclusionProof { index: last, path: view.inclusion_path(last, checkpoint.size)? };
            let seal = view.entry(last)?.unwrap_or_default();
            let epoch = Seal::from_line(&seal).map_or(0, |seal| seal.epoch);
            let epochs = self.shared.validator_changes.until(view, epoch)?;
            Ok(Some((entry, Some((path, checkpoint.text)).zip(epochs).zip(Some((seal, seal_path))))))
        })?;
        let Some((entry, proof)) = found else { return Ok(None) };
        let (((path, text), epochs), (seal, seal_path)) = proof.ok_or(ViewError::NotCosigned)?;
        let checkpoint = String::from_utf8(text).ok().and_then(|text| Checkpoint::parse(&text).ok());
        let receipt = Receipt { index, path, checkpoint: checkpoint.ok_or(ViewError::Unreadable)? };
        let seal_path = seal_path.to_string();
        Ok(Some(ReceiptView { index, entry, proof: receipt.to_string(), epochs, seal, seal_path }))
    }

    fn slot_proof(&self, subject: &Subject, asked: Height) -> Result<Option<SlotView>, ViewError> {
        if self.read(|view| view.slot(subject))?.is_none() {
            return Ok(None);
        }
        let prove = |view: &plenary_store::View<'_>, checkpoint: Vec<u8>| {
            let Some(slot) = view.slot(subject)? else { return Ok(None) };
            let size = view.head().log.size;
            let last = size.saturating_sub(1);
            let seal_path = InclusionProof { index: last, path: view.inclusion_path(last, size)? }.to_string();
            let (path, seal) = (view.slot_path(slot.index)?, view.entry(last)?.unwrap_or_default());
            let checkpoint = String::from_utf8_lossy(&checkpoint).into_owned();
            Ok(Some(SlotView { slot, path, seal, seal_path, checkpoint }))
        };
        let proven = self.shared.cosigned.read(&self.shared.store, (subject, asked), prove).map_err(unreadable)?;
        proven.ok_or(ViewError::NotCosigned)?.map_err(unreadable)
    }

    fn changes(&self) -> Result<Vec<ChangeView>, ViewError> {
        self.read(|view| self.shared.validator_changes.closed(view))
    }

    fn consistency(&self, old: u64, new: u64) -> Result<Vec<Digest>, ViewError> {
        self.read(|view| view.consistency_path(old, new))
    }

    fn tile(&self, tile: &Tile) -> Result<Option<Vec<u8>>, ViewError> {
        self.read(|view| tile.content(|level, index| view.log_node(level, index), |index| view.entry(index)))
    }

    fn dossier(&self, subject: &Subject, asked: Height, since: Option<u64>) -> Result<Option<Vec<u8>>, ViewError> {
        Ok(dossiers::make(&self.shared, (subject, asked), since)?.map(|made| made.file))
    }

    fn approval_dossier(&self, subject: &Subject) -> Result<Option<Vec<u8>>, ViewError> {
        self.dossiers.read(subject)
    }

    fn document(&self, digest: &Digest) -> Result<DocumentView, ViewError> {
        let found = self.documents.describe(digest).map_err(unreadable)?;
        let own = self.shared.seat().filter(|_| self.documents.shelf.size(digest).is_some());
        let kept_by_others = self.documents.kept_by_others(self, digest, &found.named).unwrap_or_default();
        Ok(DocumentView { holders: found.holders.into_iter().chain(own).collect(), kept_by_others, ..found })
    }

    fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        self.documents.naming(digest, from, limit).map_err(unreadable)
    }

    fn offers(&self, digest: &Digest) -> Result<bool, ViewError> {
        let documents = &self.documents;
        if documents.shelf.size(digest).is_none() || self.erased_by(digest)?.is_some() {
            return Ok(false);
        }
        let named = documents.naming(digest, 0, MENTIONS_MAX).map_err(unreadable)?;
        let found =
            Readable::find(self, digest, &named, documents.default_readers).map_err(|_| ViewError::Unreadable)?;
        Ok(found.is_some_and(|found| found.visibility == Visibility::Public))
    }

    fn erased_by(&self, digest: &Digest) -> Result<Option<Digest>, ViewError> {
        self.documents.erased_by(digest).map_err(unreadable)
    }

    fn documents(&self) -> Result<Option<DocumentCounts>, ViewError> {
        Ok(self.documents.counts())
    }

    fn is_overloaded(&self) -> bool {
        self.shared.intake.is_overloaded()
    }

    fn submit_all(&self, records: Vec<VerifiedRecord>) -> Answer<'_, Vec<Result<Submission, ViewError>>> {
        Box::pin(async move { self.hand_in(records, Urgency::Prompt).await?.admissions().await })
    }

    fn submit_and_wait(&self, record: VerifiedRecord, deadline: Instant) -> Answer<'_, Waited> {
        Box::pin(async move {
            let id = record.raw().id();
            let watch = self.shared.submissions.watch(id).ok_or(ViewError::Full)?;
            let handed = self.hand_in(vec![record], Urgency::Patient).await?;
            // The usual end wakes the sender once. A refusal that is heard here may be that of an earlier file.
            let end = tokio::select! {
                end = timeout_at(deadline, watch.end()) => end.ok().flatten(),
                () = handed.surprise() => None,
            };
            if let Some(Settled::Final { index, entry }) = end {
                return Ok(Waited::Entered { index, entry });
            }
            Ok(Waited::Known(match handed.admissions().await?.pop().ok_or(ViewError::Stopped)?? {
                Submission::Pending | Submission::Unknown => self.settled(id, deadline).await?,
                ended @ (Submission::Final { .. } | Submission::Refused(_)) => ended,
            }))
        })
    }

    fn submission(&self, id: Digest) -> Answer<'_, Submission> {
        Box::pin(async move { Ok(self.known(id)?.unwrap_or(Submission::Unknown)) })
    }

    fn settled(&self, id: Digest, deadline: Instant) -> Answer<'_, Submission> {
        Box::pin(async move {
            // The watch comes first, so that nothing is missed in between.
            let watch = self.shared.submissions.watch(id).ok_or(ViewError::Full)?;
            match self.known(id)? {
                Some(Submission::Pending) | None => {}
                Some(known) => return Ok(known),
            }
            match timeout_at(deadline, watch.end()).await {
                Ok(Some(Settled::Final { index, .. })) => Ok(Submission::Final { index }),
                Ok(Some(Settled::Refused(refusal))) => Ok(Submission::Refused(refusal)),
                Ok(None) => Err(ViewError::Stopped),
                Err(_) => Ok(self.known(id)?.unwrap_or(Submission::Unknown)),
            }
        })
    }
}
