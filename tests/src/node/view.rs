//! What such a node shows, in each of its moods.

use std::{collections::BTreeSet, future::pending, thread};

use plenary_core::{
    block::{Height, TreeHead},
    entry::RecordEntry,
    hash::Digest,
    inclusion::InclusionProof,
    keys::ValidatorKey,
    merkle::{self, TreeNodes as _},
    receipt::Receipt,
    record::{RecordFile, VerifiedRecord},
    subject::Subject,
    tile::Tile,
};
use plenary_procedure::{
    execute::{self, Head, memory::Memory},
    state::SubjectState,
    values::document,
};
use plenary_rpc::view::{
    Answer, BlockView, ChangeView, Check, CheckpointView, ContradictionView, DocumentCounts, DocumentView, NodeStatus,
    Peer, Phase, Reach, ReceiptView, Seat, SeenAt, SlotView, Software, SubjectView, Submission, ValidatorView, View,
    ViewError, Waited,
};
use tokio::{sync::watch, time::Instant};

use super::{Inner, Mood, Node, Profile, mood::misquoted, refusal};
use crate::{
    keys::{moment, name, secret, subject},
    ledger::Ledger,
};

/// The most items that a node's store gives at once, however many are asked for.
const ITEMS_MAX: usize = 1_000;

impl Inner {
    /// Where an entry stands in the log of a head.
    fn place(&self, index: u64, head: TreeHead) -> InclusionProof {
        let path = merkle::inclusion_path(&self.ledger.memory.log_nodes, index, head.size).unwrap();
        InclusionProof { index, path }
    }

    /// The last entry under a head, which is a seal, and where it stands.
    fn seal(&self, head: TreeHead) -> (Vec<u8>, String) {
        let last = head.size.saturating_sub(1);
        (self.ledger.memory.entries[usize::try_from(last).unwrap()].clone(), self.place(last, head).to_string())
    }
}

impl View for Node {
    fn ledger(&self) -> &execute::Ledger {
        &self.ledger
    }

    fn software(&self) -> Software {
        Software { version: "0.1.0", protocol: 1 }
    }

    fn status(&self) -> Result<NodeStatus, ViewError> {
        if self.mood() == Mood::Unaware {
            return Err(ViewError::NotHeld);
        }
        self.read(|inner| NodeStatus {
            name: self.profile.name.into(),
            seat: Seat::Validator,
            phase: Phase::Live,
            head: inner.ledger.memory.head,
            waiting: 0,
            document_bytes_max: 1_000_000,
            checks: vec![
                Check { name: "disk", holds: true, words: "41 GiB free".into(), since: None },
                Check {
                    name: "agreement",
                    holds: inner.mood != Mood::Short,
                    words: "3 of 4 validators answer, 3 are needed".into(),
                    since: Some(moment("2017-06-07T12:00:00Z")),
                },
            ],
        })
    }

    fn peers(&self) -> Result<Vec<Peer>, ViewError> {
        let peer = Peer {
            id: "12D3KooWExample".into(),
            validator: Some(name(self.validators.names[0])),
            height: Some(Height::GENESIS),
            since: moment("2017-06-07T12:00:00Z"),
        };
        self.read(|_| vec![peer])
    }

    fn validators(&self) -> Result<Vec<ValidatorView>, ViewError> {
        self.read(|inner| {
            let missing =
                if inner.mood == Mood::Short { &self.validators.names[2..] } else { self.profile.unreachable };
            let seen = |validator: &&str| ValidatorView {
                name: name(validator),
                organization: name("tsb"),
                key: ValidatorKey::of(&secret(validator)),
                reach: if missing.contains(validator) { Reach::Unreachable } else { Reach::Connected },
                last_height: Some(Height::GENESIS),
                last_seen: Some(moment("2017-06-07T12:00:00Z")),
                version: Some("0.1.0".into()),
            };
            inner.in_force.iter().map(seen).collect()
        })
    }

    fn contradictions(&self, from: SeenAt, limit: usize) -> Result<Vec<ContradictionView>, ViewError> {
        self.read(|inner| inner.contradictions.iter().filter(|one| from <= one.seen).take(limit).cloned().collect())
    }

    fn policy(&self) -> Result<String, ViewError> {
        self.read(|_| self.ledger.genesis().policy.clone())
    }

    fn head(&self) -> Result<Head, ViewError> {
        self.read(|inner| inner.ledger.memory.head)
    }

    fn growth(&self) -> watch::Receiver<u64> {
        self.growth.subscribe()
    }

    fn block(&self, height: Height) -> Result<Option<BlockView>, ViewError> {
        self.read(|inner| inner.blocks.get(usize::try_from(height.as_u64()).unwrap()).cloned())
    }

    fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, ViewError> {
        let entry = self.stored(if self.mood() == Mood::Mistaken && index == 3 { 2 } else { index })?;
        let Mood::Misquoting(what, with) = self.mood() else { return Ok(entry) };
        Ok(entry.map(|entry| misquoted(entry, what, with)))
    }

    fn records(&self, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        let all: BTreeSet<u64> = self.read(|inner| inner.ledger.memory.records.values().copied().collect())?;
        Ok(all.into_iter().skip(usize::try_from(from).unwrap()).take(limit).collect())
    }

    fn record_index(&self, id: &Digest) -> Result<Option<u64>, ViewError> {
        self.inner.lock().unwrap().seeker = Some(thread::current().id());
        self.read(|inner| inner.ledger.memory.records.get(id).copied())
    }

    fn subject(&self, subject: &Subject) -> Result<Option<SubjectView>, ViewError> {
        self.read(|inner| {
            let Memory { states, slots, .. } = &inner.ledger.memory;
            let state = states.get(subject)?.clone();
            Some(SubjectView { subject: subject.clone(), slot: slots[subject], state })
        })
    }

    fn chain(&self, subject: &Subject, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        if self.mood() == Mood::Mistaken {
            return Ok(vec![2]);
        }
        let (from, limit) = (usize::try_from(from).unwrap(), limit.min(ITEMS_MAX));
        self.read(|inner| inner.chains.get(subject).into_iter().flatten().skip(from).take(limit).copied().collect())
    }

    fn subjects(&self, prefix: &str, after: Option<&Subject>, limit: usize) -> Result<Vec<SubjectView>, ViewError> {
        self.read(|inner| {
            let Memory { states, slots, .. } = &inner.ledger.memory;
            let found = states.iter().filter(|(subject, _)| {
                subject.as_str().starts_with(prefix) && after.is_none_or(|after| after < *subject)
            });
            let view = |(subject, state): (&Subject, &SubjectState)| SubjectView {
                subject: subject.clone(),
                slot: slots[subject],
                state: state.clone(),
            };
            found.take(limit.min(ITEMS_MAX)).map(view).collect()
        })
    }

    fn checkpoint(&self) -> Result<Option<CheckpointView>, ViewError> {
        if self.mood() == Mood::Stuck {
            return Ok(None);
        }
        let (height, head) = self.signed_head()?;
        Ok(Some(CheckpointView { height, head, text: self.checkpoint_of(head).to_string() }))
    }

    fn receipt(&self, index: u64) -> Result<Option<ReceiptView>, ViewError> {
        let index = if self.mood() == Mood::Confused { 2 } else { index };
        let (_, head) = self.signed_head()?;
        let Some(entry) = self.stored(index)? else { return Ok(None) };
        if [Mood::Stuck, Mood::Unwitnessed].contains(&self.mood()) || head.size <= index {
            return Err(ViewError::NotCosigned);
        }
        self.read(|inner| {
            let InclusionProof { path, .. } = inner.place(index, head);
            let proof = Receipt { index, path, checkpoint: self.checkpoint_of(head) }.to_string();
            let (seal, seal_path) = inner.seal(head);
            Some(ReceiptView { index, entry, proof, epochs: Vec::new(), seal, seal_path })
        })
    }

    fn slot_proof(&self, subject: &Subject, asked: Height) -> Result<Option<SlotView>, ViewError> {
        self.check_cosigned(asked)?;
        self.read(|inner| {
            let Memory { head, slots, slot_nodes, .. } = &inner.ledger.memory;
            let slot = *slots.get(subject)?;
            let path = merkle::inclusion_path(slot_nodes, slot.index, head.slots.size).unwrap();
            let (seal, seal_path) = inner.seal(head.log);
            Some(SlotView { slot, path, seal, seal_path, checkpoint: self.checkpoint_of(head.log).to_string() })
        })
    }

    fn changes(&self) -> Result<Vec<ChangeView>, ViewError> {
        let last = self.read(|inner| inner.ledger.memory.entries.last().cloned())?;
        let change =
            last.filter(|_| self.profile.shows_change).map(|entry| ChangeView { entry, proof: "…\n".into() });
        Ok(change.into_iter().collect())
    }

    fn consistency(&self, old: u64, new: u64) -> Result<Vec<Digest>, ViewError> {
        self.read(|inner| merkle::consistency_path(&inner.ledger.memory.log_nodes, old, new).unwrap())
    }

    fn tile(&self, tile: &Tile) -> Result<Option<Vec<u8>>, ViewError> {
        let node = |level, index| self.read(|inner| inner.ledger.memory.log_nodes.node(level, index).unwrap());
        tile.content(node, |index| self.entry(index))
    }

    fn dossier(&self, subject: &Subject, asked: Height, since: Option<u64>) -> Result<Option<Vec<u8>>, ViewError> {
        self.check_cosigned(asked)?;
        let other = self::subject("organization/tsb");
        let subject = if self.mood() == Mood::Confused { &other } else { subject };
        self.read(|inner| {
            // What no record has made has no dossier, and a text stands in for it.
            let is_known = inner.ledger.memory.slots.contains_key(subject);
            if (self.profile.tells_of_dossiers && is_known) || inner.planted.contains(subject) {
                return Some(format!("{subject} since {}\n", since.unwrap_or_default()).into_bytes());
            }
            let Ledger { memory, .. } = &inner.ledger;
            let older = |size| TreeHead { size, root: merkle::root(&memory.log_nodes, size).unwrap() };
            let since = since.map(|size| self.checkpoint_of(older(size)));
            let gathered = inner.ledger.gather(subject)?;
            Some(inner.ledger.assemble(gathered, subject, since.as_ref()).write().unwrap())
        })
    }

    fn approval_dossier(&self, subject: &Subject) -> Result<Option<Vec<u8>>, ViewError> {
        match self.read(|inner| inner.planted.contains(subject))? {
            true => Ok((subject.as_str() == "fg-dlt/deliverable/D1.1").then(|| b"approved\n".to_vec())),
            false => self.dossier(subject, Height::GENESIS, None),
        }
    }

    fn document(&self, digest: &Digest) -> Result<DocumentView, ViewError> {
        self.read(|inner| {
            let names = |entry: &Vec<u8>| {
                let file = RecordEntry::split(entry).and_then(|entry| RecordFile::parse(entry.file).ok());
                file.is_some_and(|file| document::named(&file.record().body).iter().any(|it| it.digest.0 == *digest))
            };
            let entries = (0..).zip(&inner.ledger.memory.entries);
            let named = entries.filter(|(_, entry)| names(entry)).map(|(index, _)| index).collect();
            let holders = self.profile.holders.iter().map(|validator| name(validator)).collect();
            DocumentView { named, holders, erased_by: inner.erased.get(digest).copied(), ..DocumentView::default() }
        })
    }

    fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        let named = self.document(digest)?.named;
        Ok(named.into_iter().skip(usize::try_from(from).unwrap()).take(limit).collect())
    }

    fn offers(&self, digest: &Digest) -> Result<bool, ViewError> {
        self.read(|inner| self.profile.offers_documents && !inner.erased.contains_key(digest))
    }

    fn erased_by(&self, digest: &Digest) -> Result<Option<Digest>, ViewError> {
        self.read(|inner| inner.erased.get(digest).copied())
    }

    fn documents(&self) -> Result<Option<DocumentCounts>, ViewError> {
        let Profile { held, missing, .. } = self.profile;
        let erased = self.read(|inner| inner.erased.len().try_into().unwrap())?;
        Ok(Some(DocumentCounts { held, missing, erased, elsewhere: 0 }))
    }

    fn is_overloaded(&self) -> bool {
        self.mood() == Mood::Overloaded
    }

    fn submit_all(&self, records: Vec<VerifiedRecord>) -> Answer<'_, Vec<Result<Submission, ViewError>>> {
        self.inner.lock().unwrap().handed.push(records.len());
        Box::pin(async move {
            let mut answers = Vec::new();
            for record in records {
                let id = record.file().id();
                answers.push(match self.mood().takes_records().then(|| self.append(&record)) {
                    Some(Ok(())) => self.record_index(&id).map(|index| Submission::Final { index: index.unwrap() }),
                    Some(Err(refusal)) => Ok(Submission::Refused(refusal)),
                    None => self.submission(id).await,
                });
            }
            Ok(answers)
        })
    }

    fn submit_and_wait(&self, record: VerifiedRecord, deadline: Instant) -> Answer<'_, Waited> {
        self.inner.lock().unwrap().patient += 1;
        Box::pin(async move {
            let id = record.raw().id();
            Ok(match self.submit(record).await? {
                Submission::Pending | Submission::Unknown => Waited::Known(self.settled(id, deadline).await?),
                Submission::Final { index } => Waited::Entered { index, entry: self.entry(index)?.unwrap() },
                refused @ Submission::Refused(_) => Waited::Known(refused),
            })
        })
    }

    fn submission(&self, _: Digest) -> Answer<'_, Submission> {
        Box::pin(async move {
            match self.mood() {
                Mood::Slow | Mood::Stuck => Ok(Submission::Pending),
                Mood::Strict => Ok(Submission::Refused(refusal())),
                Mood::Silent(error) | Mood::Broken(error) => Err(error),
                Mood::Hanging => pending().await,
                Mood::Well
                | Mood::Unaware
                | Mood::Unwitnessed
                | Mood::Ahead
                | Mood::Busy
                | Mood::Overloaded
                | Mood::Short
                | Mood::Lying
                | Mood::Mistaken
                | Mood::Misquoting(..)
                | Mood::Confused => Ok(Submission::Unknown),
            }
        })
    }

    fn settled(&self, id: Digest, deadline: Instant) -> Answer<'_, Submission> {
        Box::pin(async move {
            let known = self.submission(id).await?;
            if matches!(known, Submission::Pending | Submission::Unknown) {
                tokio::time::sleep_until(deadline).await;
            }
            Ok(known)
        })
    }
}
