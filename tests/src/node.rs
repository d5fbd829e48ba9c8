//! A node as its interface and its pages see it, over a ledger in memory.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    thread::ThreadId,
};

use ed25519_dalek::SigningKey;
use plenary_core::{
    block::{BlockId, Height, TreeHead},
    checkpoint::Checkpoint,
    entry::{FindingLine, Outcome, RecordEntry, Seal},
    genesis::Genesis,
    hash::Digest,
    keys::{self, ValidatorKey},
    merkle::{self, Tree},
    record::{Record, RecordFile, VerifiedRecord},
    subject::{Chain, Subject},
};
use plenary_procedure::{
    execute::{self, Delta, Head, Slot},
    record::{DeliverableRefusal, Refusal},
    state::SubjectState,
    values::Number,
};
use plenary_rpc::view::{BlockView, ContradictionView, SeenAt, StatementKind, StatementView, View, ViewError};
use serde_json::{Value, json};
use tokio::sync::watch;

pub use self::mood::Mood;
use self::mood::misquoted;
use crate::{
    keys::{moment, name, secret, subject},
    ledger::{Ledger, Validators, subjects},
    records::record,
};

mod mood;
mod view;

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

#[derive(Clone, Debug)]
struct Inner {
    ledger: Ledger,
    chains: BTreeMap<Subject, Vec<u64>>,
    blocks: Vec<BlockView>,
    mood: Mood,
    erased: BTreeMap<Digest, Digest>,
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
            erased: BTreeMap::new(),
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

    /// Another node with the same ledger, which goes its own way from here on.
    pub fn branch(&self) -> Arc<Self> {
        let inner = self.inner.lock().unwrap().clone();
        let growth = watch::Sender::new(inner.ledger.memory.head.log.size);
        Arc::new(Self { ledger: self.ledger.clone(), inner: Mutex::new(inner), growth, ..*self })
    }

    /// The ledger as it is now.
    pub fn held(&self) -> Ledger {
        self.inner.lock().unwrap().ledger.clone()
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

    /// Erases a document, as a node does once it has read the redaction with the id `by`.
    pub fn erase(&self, digest: Digest, by: Digest) {
        self.inner.lock().unwrap().erased.insert(digest, by);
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

/// The refusal of a node that refuses every record.
pub fn refusal() -> Refusal {
    DeliverableRefusal::ObjectionOpen(Number::parse("D1.1-OBJ-1").unwrap()).into()
}
