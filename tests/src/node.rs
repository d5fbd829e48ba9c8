//! A node as its interface and its pages see it, over a ledger in memory.

use std::{
    collections::{BTreeMap, BTreeSet},
    future::pending,
    sync::{Arc, Mutex},
    thread::{self, ThreadId},
};

use ed25519_dalek::SigningKey;
use plenary_core::{
    block::{BlockId, Height, TreeHead},
    checkpoint::Checkpoint,
    entry::{FindingLine, Outcome, RecordEntry, Seal},
    genesis::Genesis,
    hash::Digest,
    inclusion::InclusionProof,
    keys::{self, ValidatorKey},
    merkle::{self, Tree, TreeNodes as _},
    receipt::Receipt,
    record::{Record, RecordFile, VerifiedRecord},
    subject::{Chain, Subject},
    tile::Tile,
};
use plenary_procedure::{
    execute::{self, Delta, Head, Slot, memory::Memory},
    record::{DeliverableRefusal, Refusal},
    state::SubjectState,
    values::{Number, document},
};
use plenary_rpc::view::{
    Answer, BlockView, ChangeView, Check, CheckpointView, ContradictionView, DocumentCounts, DocumentView, NodeStatus,
    Peer, Phase, Reach, ReceiptView, Seat, SeenAt, SlotView, Software, StatementKind, StatementView, SubjectView,
    Submission, ValidatorView, View, ViewError,
};
use serde_json::{Value, json};
use tokio::{sync::watch, time::Instant};

pub use self::mood::Mood;
use self::mood::misquoted;
use crate::{
    keys::{moment, name, secret, subject},
    ledger::{Ledger, Validators, subjects},
    records::record,
};

mod mood;

/// The most items that a node's store gives at once, however many are asked for.
const ITEMS_MAX: usize = 1_000;

/// What stays as it is on a node.
#[derive(Clone, Copy, Debug)]
pub struct Profile {
    /// The node's name.
    pub name: &'static str,
    /// The validators that it cannot reach.
    pub unreachable: &'static [&'static str],
    /// The seed of the key that signs the log's own line.
    pub log: &'static str,
    /// The validators that hold every document.
    pub holders: &'static [&'static str],
    /// How many documents it holds.
    pub held: u64,
    /// How many it misses.
    pub missing: u64,
    /// Whether it holds up its last entry as a change of validators, so that there is one.
    pub shows_change: bool,
    /// Whether it has the documents for everybody to read, unless they were erased.
    pub offers_documents: bool,
    /// Whether a sentence stands in for each dossier, which an example in the documentation has room for.
    pub tells_of_dossiers: bool,
}

#[derive(Debug)]
struct Inner {
    ledger: Ledger,
    chains: BTreeMap<Subject, Vec<u64>>,
    blocks: Vec<BlockView>,
    mood: Mood,
    erased: BTreeSet<Digest>,
    contradictions: Vec<ContradictionView>,
    /// The validators that are in force.
    in_force: Vec<&'static str>,
    /// The subjects whose states no record has made.
    planted: BTreeSet<Subject>,
    /// How many records it was handed at a time.
    handed: Vec<usize>,
    /// How many of them came from patient senders.
    patient: usize,
    /// The thread that has last looked for a record.
    seeker: Option<ThreadId>,
}

/// A node.
#[derive(Debug)]
pub struct Node {
    ledger: execute::Ledger,
    validators: Validators,
    profile: Profile,
    inner: Mutex<Inner>,
    growth: watch::Sender<u64>,
}

/// The validators of `Node::honest`.
const HONEST: Validators = Validators {
    origin: "ledger.example/fg-dlt",
    folder: "/",
    names: &["aurora", "borealis", "cirrus", "dune"],
    at: "2017-10-17T00:00:00Z",
};

impl Node {
    /// A node of a new ledger whose receipts and dossiers are verified.
    pub fn honest() -> Arc<Self> {
        Self::honest_but(|_| {})
    }

    /// The same, of a ledger that is founded otherwise.
    pub fn honest_but(change: impl FnOnce(&mut Genesis)) -> Arc<Self> {
        let profile = Profile {
            name: HONEST.names[0],
            unreachable: &[],
            log: "aurora/log",
            holders: HONEST.names,
            held: 2,
            missing: 1,
            shows_change: false,
            offers_documents: false,
            tells_of_dossiers: false,
        };
        let mut genesis = Genesis { notice: None, ..HONEST.genesis_of("tsb") };
        change(&mut genesis);
        Self::new(&genesis, HONEST, profile)
    }

    /// A node of a new ledger.
    pub fn new(genesis: &Genesis, validators: Validators, profile: Profile) -> Arc<Self> {
        let ledger = Ledger::of(genesis, validators);
        let delta = execute::genesis(&ledger.ledger).unwrap();
        let founded = ledger.ledger.clone();
        let inner = Inner {
            ledger,
            chains: BTreeMap::new(),
            blocks: Vec::new(),
            mood: Mood::Well,
            erased: BTreeSet::new(),
            contradictions: Vec::new(),
            in_force: validators.names.to_vec(),
            planted: BTreeSet::new(),
            handed: Vec::new(),
            patient: 0,
            seeker: None,
        };
        let node =
            Self { ledger: founded, validators, profile, inner: Mutex::new(inner), growth: watch::Sender::new(0) };
        node.show(&mut node.inner.lock().unwrap(), &delta, None);
        Arc::new(node)
    }

    /// The ledger's identity.
    pub fn id(&self) -> Digest {
        self.ledger.id()
    }

    /// Makes the node behave in this way from now on.
    pub fn feel(&self, mood: Mood) {
        self.inner.lock().unwrap().mood = mood;
    }

    /// How many records it was handed at a time so far.
    pub fn handed(&self) -> Vec<usize> {
        self.inner.lock().unwrap().handed.clone()
    }

    /// How many records came from patient senders so far.
    pub fn patient(&self) -> usize {
        self.inner.lock().unwrap().patient
    }

    /// The thread that has last looked for a record.
    pub fn seeker(&self) -> Option<ThreadId> {
        self.inner.lock().unwrap().seeker
    }

    fn mood(&self) -> Mood {
        self.inner.lock().unwrap().mood.clone()
    }

    /// The entry at `index`, as a receipt holds it.
    fn stored(&self, index: u64) -> Result<Option<Vec<u8>>, ViewError> {
        self.read(|inner| {
            let entry = inner.ledger.memory.entries.get(usize::try_from(index).unwrap())?.clone();
            let is_false = inner.mood == Mood::Lying && index == 2;
            Some(if is_false { misquoted(entry, "\"result\":\"noted\"", "\"result\":\"met\"") } else { entry })
        })
    }

    /// Closes a block with a record.
    pub fn append(&self, record: &VerifiedRecord) -> Result<(), Refusal> {
        let mut inner = self.inner.lock().unwrap();
        let parent = inner.ledger.memory.head.block;
        let delta = inner.ledger.append(record)?;
        self.show(&mut inner, &delta, Some(parent));
        Ok(())
    }

    /// Closes a block with a record that no rule may refuse.
    pub fn take(&self, file: &RecordFile) {
        self.append(&file.clone().verify().unwrap()).unwrap();
    }

    /// Signs a record with the keys of its signers' names and closes a block with it; gives its id.
    pub fn record(&self, record_type: &str, signers: &[(&str, &str)], at: &str, body: Value) -> Digest {
        self.record_of(("fg-dlt", record_type), signers, at, body)
    }

    /// The same in another group.
    pub fn record_of(
        &self,
        (group, record_type): (&str, &str),
        signers: &[(&str, &str)],
        at: &str,
        body: Value,
    ) -> Digest {
        let record = record(self.id(), at, record_type, signers, body);
        let record = Record { group: record.group.as_ref().map(|_| name(group)), ..record };
        let keys: Vec<SigningKey> = signers.iter().map(|(_, who)| secret(who)).collect();
        let file = record.sign(&keys).unwrap();
        self.append(&file.clone().verify().unwrap()).unwrap_or_else(|refusal| panic!("{record_type}: {refusal}"));
        file.id()
    }

    /// Closes so many blocks without a record, as a ledger does that nobody writes to.
    pub fn idle(&self, blocks: u64) {
        for _ in 0..blocks {
            let mut inner = self.inner.lock().unwrap();
            let parent = inner.ledger.memory.head;
            let (height, time) = (parent.height.next().unwrap(), parent.time.plus_ms(1));
            let seal = Seal {
                height,
                time,
                proposer: Some(name(self.validators.names[0])),
                epoch: parent.epoch,
                policy: parent.policy,
                first: parent.log.size,
                count: 0,
                prev: parent.seal,
                slots: parent.slots,
            };
            let line = seal.to_line().unwrap();
            let leaf = merkle::leaf_hash(&line);
            let mut tree = Tree::open(&inner.ledger.memory.log_nodes, parent.log.size);
            tree.append(leaf).unwrap();
            let (log, log_nodes) = (tree.head().unwrap(), tree.into_changes());
            let head = Head { height, time, log, seal: leaf, block: BlockId::from_digest(leaf), ..parent };
            let (slots, states, records) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
            let (first, entries, slot_nodes) = (parent.log.size, vec![line], BTreeMap::new());
            let delta = Delta { head, first, entries, log_nodes, slot_nodes, slots, states, records };
            inner.ledger.memory.take(delta.clone());
            self.show(&mut inner, &delta, Some(parent.block));
        }
    }

    /// Refuses unless the block at `height` is cosigned.
    fn check_cosigned(&self, height: Height) -> Result<(), ViewError> {
        let is_cosigned = if self.mood() == Mood::Busy {
            self.idle(1);
            height.as_u64() + 2 <= self.head()?.height.as_u64()
        } else {
            self.mood() != Mood::Stuck
        };
        if is_cosigned { Ok(()) } else { Err(ViewError::NotCosigned) }
    }

    /// Notes what a block's entries are about, and what is shown of it.
    fn show(&self, inner: &mut Inner, delta: &Delta, parent: Option<BlockId>) {
        for (index, entry) in (delta.first..).zip(&delta.entries) {
            for subject in subjects(entry) {
                inner.chains.entry(subject).or_default().push(index);
            }
        }
        let signers = if parent.is_some() { &self.validators.names[..3] } else { &[] };
        let block = BlockView {
            id: delta.head.block,
            parent,
            log: delta.head.log,
            seal: Seal::from_line(delta.entries.last().unwrap()).unwrap(),
            records: delta.records.keys().copied().collect(),
            signers: signers.iter().map(|validator| name(validator)).collect(),
        };
        inner.blocks.push(block);
        self.growth.send_replace(delta.head.log.size);
    }

    /// Puts a record about `subjects` into the log without asking the rules, which are said to have found this.
    pub fn put(&self, subjects: &[&str], file: &RecordFile, findings: Vec<FindingLine>) {
        let subjects: Vec<Subject> = subjects.iter().map(|text| subject(text)).collect();
        let (height, time) = (Height::GENESIS, moment("2017-06-07T12:00:00Z"));
        let outcome = Outcome { height, time, number: None, subjects: subjects.clone(), findings };
        let entry = RecordEntry { file: file.bytes(), outcome: &outcome.to_line().unwrap() }.join().unwrap();
        let mut inner = self.inner.lock().unwrap();
        let memory = &mut inner.ledger.memory;
        let mut tree = Tree::open(&memory.log_nodes, memory.head.log.size);
        let index = tree.append(merkle::leaf_hash(&entry)).unwrap();
        let (head, nodes) = (tree.head().unwrap(), tree.into_changes());
        memory.log_nodes.extend(nodes);
        memory.head.log = head;
        memory.records.insert(file.id(), index);
        memory.entries.push(entry);
        for subject in subjects {
            inner.chains.entry(subject).or_default().push(index);
        }
    }

    /// Puts a subject into the state without a record.
    pub fn plant(&self, text: &str, kind: &str, state: Value) {
        let state: SubjectState = serde_json::from_value(json!({ kind: state })).unwrap();
        let subject = subject(text);
        let mut inner = self.inner.lock().unwrap();
        let memory = &mut inner.ledger.memory;
        // Its chain is taken to be the first record, whatever that is about.
        let chain = Chain::default().with(&Digest::ZERO).unwrap();
        let mut tree = Tree::open(&memory.slot_nodes, memory.head.slots.size);
        let index = tree.append(merkle::leaf_hash(&chain.slot_leaf(&subject))).unwrap();
        let (head, nodes) = (tree.head().unwrap(), tree.into_changes());
        memory.slot_nodes.extend(nodes);
        memory.head.slots = head;
        memory.slots.insert(subject.clone(), Slot { index, chain });
        memory.states.insert(subject.clone(), state);
        inner.chains.insert(subject.clone(), vec![2]);
        inner.planted.insert(subject);
    }

    /// Makes a subject's chain so long by telling its first entry again and again.
    pub fn lengthen(&self, text: &str, entries: usize) {
        let mut inner = self.inner.lock().unwrap();
        let chain = inner.chains.get_mut(&subject(text)).unwrap();
        chain.resize(entries, chain[0]);
    }

    /// Puts one validator in the place of another, as if by a record.
    pub fn replace(&self, old: &str, new: &'static str) {
        let mut inner = self.inner.lock().unwrap();
        *inner.in_force.iter_mut().find(|validator| **validator == old).unwrap() = new;
    }

    /// Erases a document.
    pub fn erase(&self, digest: Digest) {
        self.inner.lock().unwrap().erased.insert(digest);
    }

    /// Has a validator sign two prevotes in this round.
    pub fn contradict(&self, validator: &str, round: u32) {
        let secret = secret(validator);
        let statement = |block: Option<&str>| {
            let signed = format!("prevote for {} in round {round}", block.unwrap_or("none")).into_bytes();
            let signature = keys::sign(&secret, &signed);
            let block = block.map(|block| BlockId::from_digest(Digest::of(block.as_bytes())));
            StatementView { block, signed, signature }
        };
        let mut inner = self.inner.lock().unwrap();
        let proof = Digest::of(format!("{validator} {round}").as_bytes());
        let seen = SeenAt { height: inner.ledger.memory.head.height, proof };
        inner.contradictions.push(ContradictionView {
            seen,
            validator: validator.to_owned(),
            key: ValidatorKey::of(&secret),
            height: Height::GENESIS,
            round,
            kind: StatementKind::Prevote,
            statements: [statement(Some("one")), statement(None)],
        });
        inner.contradictions.sort_by_key(|one| one.seen);
    }

    fn read<T>(&self, read: impl FnOnce(&Inner) -> T) -> Result<T, ViewError> {
        let inner = self.inner.lock().unwrap();
        if let Mood::Broken(fault) = &inner.mood { Err(fault.clone()) } else { Ok(read(&inner)) }
    }

    /// The newest head that it shows as signed.
    fn signed_head(&self) -> Result<(Height, TreeHead), ViewError> {
        let hidden = usize::from(self.mood() == Mood::Ahead);
        self.read(|inner| match inner.blocks.iter().rev().nth(hidden).filter(|_| hidden > 0) {
            Some(block) => (block.seal.height, block.log),
            None => (inner.ledger.memory.head.height, inner.ledger.memory.head.log),
        })
    }

    fn checkpoint_of(&self, head: TreeHead) -> Checkpoint {
        self.validators.sign_with(self.profile.log, head)
    }
}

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
            DocumentView { named, holders, is_erased: inner.erased.contains(digest), ..DocumentView::default() }
        })
    }

    fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, ViewError> {
        let named = self.document(digest)?.named;
        Ok(named.into_iter().skip(usize::try_from(from).unwrap()).take(limit).collect())
    }

    fn offers(&self, digest: &Digest) -> Result<bool, ViewError> {
        self.read(|inner| self.profile.offers_documents && !inner.erased.contains(digest))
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

    fn submit_and_wait(&self, record: VerifiedRecord, deadline: Instant) -> Answer<'_, Submission> {
        self.inner.lock().unwrap().patient += 1;
        Box::pin(async move {
            let id = record.raw().id();
            match self.submit(record).await? {
                Submission::Pending | Submission::Unknown => self.settled(id, deadline).await,
                ended @ (Submission::Final { .. } | Submission::Refused(_)) => Ok(ended),
            }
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

/// The refusal of a node that refuses every record.
pub fn refusal() -> Refusal {
    DeliverableRefusal::ObjectionOpen(Number::parse("D1.1-OBJ-1").unwrap()).into()
}
