//! What the interface asks of a node: one trait, in the ledger's own types.
//!
//! A node implements it over its store, tests in memory. Reads may block, and
//! are therefore called on threads that may; what waits for the replica is a
//! future.

use std::{future::Future, pin::Pin, time::Duration};

use plenary_core::{
    BlockId, Digest, Height, Moment, Name, Seal, Subject, Tile, TreeHead, ValidatorKey, VerifiedRecord,
};
use plenary_procedure::{
    execute::{Head, Ledger, Slot},
    record::Refusal,
    state::SubjectState,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use tokio::{sync::watch, time::Instant};

/// Why a node cannot answer.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum ViewError {
    /// The node is catching up, and does not know yet.
    #[error("the node is at block {at} and catches up to block {target}")]
    Syncing {
        /// The last block here.
        at: Height,
        /// The last block known to be final.
        target: Height,
    },
    /// The node does not keep that part of history.
    #[error("this node does not hold that part of the ledger")]
    NotHeld,
    /// The last block has not been cosigned by a quorum yet.
    #[error("a quorum has not cosigned this part of the log yet")]
    NotCosigned,
    /// A dossier has more bytes than a node hands out.
    #[error("the dossier has more than {0} bytes")]
    TooLarge(usize),
    /// As many records wait as there is room for.
    #[error("as many records wait as there is room for")]
    Full,
    /// Too few validators answer for anything to become final.
    #[error("{} of {needed} validators needed are reachable", reachable.len())]
    NoQuorum {
        /// Who can be reached, this node among them.
        reachable: Vec<Name>,
        /// Who cannot.
        missing: Vec<Name>,
        /// How many must agree.
        needed: usize,
    },
    /// The node shuts down, or has stopped for its operator to look at.
    #[error("the node has stopped taking part")]
    Stopped,
    /// The node takes no records for now, for a cause of its own.
    #[error("this node takes no records now, since {0}; other nodes may")]
    Unable(&'static str),
    /// The store cannot be read.
    #[error("the store cannot be read")]
    Unreadable,
}

/// An answer that is waited for.
pub type Answer<'a, T> = Pin<Box<dyn Future<Output = Result<T, ViewError>> + Send + 'a>>;

/// Whether a node has a seat.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Seat {
    /// It agrees on blocks.
    Validator,
    /// It follows.
    Observer,
}

/// What a node is doing.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Phase {
    /// It has every block that it knows to be final.
    Live,
    /// It fetches blocks up to `target`.
    Syncing {
        /// The last block known to be final.
        target: Height,
    },
    /// It has stopped taking part and serves reads; its checks say why.
    Halted,
}

/// One thing that must hold for a node to be of use.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Check {
    /// A short name, such as `agreement`.
    pub name: &'static str,
    /// Whether it holds.
    pub holds: bool,
    /// What is so, in words that an operator can act on.
    pub words: String,
    /// Since when.
    pub since: Option<Moment>,
}

/// What a node says of itself.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeStatus {
    /// Its name.
    pub name: String,
    /// Whether it has a seat.
    pub seat: Seat,
    /// What it is doing.
    pub phase: Phase,
    /// The end of the ledger, as this node has it.
    pub head: Head,
    /// Records that were sent here and wait for a block.
    pub waiting: u64,
    /// What must hold for it to be ready.
    pub checks: Vec<Check>,
    /// The size of the largest document that it keeps, in bytes.
    pub document_bytes_max: u64,
}

/// Which software a node runs.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Software {
    /// The version of the program.
    pub version: &'static str,
    /// The version of the protocol between nodes.
    pub protocol: u16,
}

/// How another node is seen from here.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Reach {
    /// It is this node.
    Own,
    /// There is a connection.
    Connected,
    /// There is none.
    Unreachable,
}

/// A validator of the epoch in force, as this node sees it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ValidatorView {
    /// Its name.
    pub name: Name,
    /// The organisation that runs it.
    pub organization: Name,
    /// The key with which it makes blocks final.
    pub key: ValidatorKey,
    /// How it is seen from here.
    pub reach: Reach,
    /// The last height for which a message of its was seen.
    pub last_height: Option<Height>,
    /// When it was last heard from, by this node's clock.
    pub last_seen: Option<Moment>,
    /// The version that it says it runs.
    pub version: Option<String>,
}

/// A node that is connected to this one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Peer {
    /// The identity that its connection has shown, as libp2p writes it.
    pub id: String,
    /// The validator that it is.
    pub validator: Option<Name>,
    /// The last height that it says it has.
    pub height: Option<Height>,
    /// Since when it is connected.
    pub since: Moment,
}

/// A block, without its records' bytes.
#[derive(Clone, Debug, PartialEq)]
pub struct BlockView {
    /// Its name.
    pub id: BlockId,
    /// The block before; none before genesis.
    pub parent: Option<BlockId>,
    /// The log after it.
    pub log: TreeHead,
    /// The entry that closes it.
    pub seal: Seal,
    /// Its records, in their order.
    pub records: Vec<Digest>,
    /// The validators whose precommits made it final; none for genesis.
    pub signers: Vec<Name>,
}

/// A subject that has appeared in the ledger.
#[derive(Clone, Debug, PartialEq)]
pub struct SubjectView {
    /// Its name.
    pub subject: Subject,
    /// Its place by order of first appearance, and its chain.
    pub slot: Slot,
    /// What is known of it.
    pub state: SubjectState,
}

/// A signed head of the log.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct CheckpointView {
    /// The block that it closes.
    pub height: Height,
    /// The log's size and root.
    pub head: TreeHead,
    /// The C2SP tlog-checkpoint.
    pub text: String,
}

/// A receipt: an entry, and the proof that it is in the log.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ReceiptView {
    /// The entry's place in the log.
    pub index: u64,
    /// The entry.
    pub entry: Vec<u8>,
    /// The C2SP tlog-proof.
    pub proof: String,
    /// After the first epoch, every change of validators with its proof, in their order.
    pub epochs: Vec<ChangeView>,
    /// The seal under the proof's checkpoint.
    pub seal: Vec<u8>,
    /// Where the seal stands: its index and its path.
    pub seal_path: String,
}

/// How many records a subject has, with the proof that these are all.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct SlotView {
    /// Its slot at the end of the ledger.
    pub slot: Slot,
    /// The path from the slot to the root in the seal.
    pub path: Vec<Digest>,
    /// The seal that is the last entry.
    pub seal: Vec<u8>,
    /// Where the seal stands: its index and its path.
    pub seal_path: String,
    /// The C2SP tlog-checkpoint of the log's end.
    pub checkpoint: String,
}

/// A change of validators, and the proof that it is in the log of the epoch before it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ChangeView {
    /// The entry of its record.
    pub entry: Vec<u8>,
    /// The C2SP tlog-proof.
    pub proof: String,
}

/// Where a proof stands among those that a node has seen: by its height, then by its digest.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct SeenAt {
    /// The last block that the node had then.
    pub height: Height,
    /// SHA-256 of the proof.
    pub proof: Digest,
}

impl SeenAt {
    /// Before every proof.
    pub const START: Self = Self { height: Height::GENESIS, proof: Digest::ZERO };
}

/// What a validator signs about a height and a round.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum StatementKind {
    /// It proposes a block.
    Proposal,
    /// It finds the proposal acceptable, or none.
    Prevote,
    /// It saw that a quorum found it acceptable, or that none did.
    Precommit,
}

/// A statement of a validator, with its signature.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct StatementView {
    /// The block that it is for; none if it is for no block.
    pub block: Option<BlockId>,
    /// The bytes that were signed.
    pub signed: Vec<u8>,
    /// The Ed25519 signature over them.
    pub signature: [u8; 64],
}

/// A proof that a validator contradicted itself.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ContradictionView {
    /// Where it stands among all.
    pub seen: SeenAt,
    /// The validator's name, or its key where this node knows no name for it.
    pub validator: String,
    /// The key that signed both statements.
    pub key: ValidatorKey,
    /// The height that both are about.
    pub height: Height,
    /// The round that both are about, from zero on.
    pub round: u32,
    /// What both are.
    pub kind: StatementKind,
    /// The two statements, of which a correct validator signs only one.
    pub statements: [StatementView; 2],
}

/// What the ledger and the network say of a document.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct DocumentView {
    /// The entries that name it, in their order.
    pub named: Vec<u64>,
    /// The redaction that has erased it, unless that was taken back.
    pub erased_by: Option<Digest>,
    /// Its size, if a record names it that was sent here and waits for a block.
    pub awaited: Option<u64>,
    /// The validators that hold it, as far as this node has asked them.
    pub holders: Vec<Name>,
    /// Whether it is not taken, since its organisation's documents use up their share of the room.
    pub is_beyond_share: bool,
    /// The validators that keep it, if it is a list with names and this node is not among them.
    pub kept_by_others: Vec<Name>,
    /// Whether the log has entries that were not read for documents yet, and may say more.
    pub is_partial: bool,
}

/// How many documents the ledger names.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct DocumentCounts {
    /// Those that are here.
    pub held: u64,
    /// Those that should be here, and are not.
    pub missing: u64,
    /// Those that were erased by a record.
    pub erased: u64,
    /// Lists with names that other validators keep.
    pub elsewhere: u64,
}

impl DocumentCounts {
    /// All of them, which is the same on every node.
    pub const fn named(&self) -> u64 {
        self.held.saturating_add(self.missing).saturating_add(self.erased).saturating_add(self.elsewhere)
    }
}

/// What became of a record that was sent in.
#[derive(Clone, Debug, PartialEq)]
pub enum Submission {
    /// This node has not seen it, or has forgotten it. It may still become
    /// final until it expires.
    Unknown,
    /// It waits for a block.
    Pending,
    /// It is in the ledger.
    Final {
        /// The entry's place in the log.
        index: u64,
    },
    /// It was looked at and cannot be taken as things stand.
    Refused(Refusal),
}

/// What became of a record that was waited for.
#[derive(Clone, Debug, PartialEq)]
pub enum Waited {
    /// It became final meanwhile.
    Entered {
        /// The entry's place in the log.
        index: u64,
        /// The entry, which thus need not be read.
        entry: Vec<u8>,
    },
    /// Anything else; it may be final too.
    Known(Submission),
}

/// A call that was answered.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Answered {
    /// The method, or `unknown`.
    pub method: &'static str,
    /// The JSON-RPC code of its error; none if there was none.
    pub code: Option<i32>,
    /// How long it took.
    pub took: Duration,
}

/// What a node can show, and the one thing that it can be asked to do.
pub trait View: Send + Sync + 'static {
    /// The ledger: its genesis line and identity.
    fn ledger(&self) -> &Ledger;

    /// The software that runs.
    fn software(&self) -> Software;

    /// Takes note of a call that was answered, without waiting; a view that counts none leaves this out.
    fn answered(&self, _call: &Answered) {}

    /// The group that is meant where the ledger has several and none is named.
    fn usual_group(&self) -> Option<&Name> {
        None
    }

    /// The time by the node's clock; a view without one has that of the last block.
    fn now(&self) -> Moment {
        self.head().map_or_default(|head| head.time)
    }

    /// What the node says of itself.
    fn status(&self) -> Result<NodeStatus, ViewError>;

    /// The nodes connected to this one, by their identity.
    fn peers(&self) -> Result<Vec<Peer>, ViewError>;

    /// The validators of the epoch in force, in the policy's order.
    fn validators(&self) -> Result<Vec<ValidatorView>, ViewError>;

    /// The proofs that validators contradicted themselves which this node has seen, from `from` on, at most `limit`.
    fn contradictions(&self, from: SeenAt, limit: usize) -> Result<Vec<ContradictionView>, ViewError>;

    /// The text of the policy in force (C2SP tlog-policy).
    fn policy(&self) -> Result<String, ViewError>;

    /// The end of the ledger.
    fn head(&self) -> Result<Head, ViewError>;

    /// The size of the log, told anew whenever it has grown.
    fn growth(&self) -> watch::Receiver<u64>;

    /// A block.
    fn block(&self, height: Height) -> Result<Option<BlockView>, ViewError>;

    /// A block whose `records` may be left out, since each has to be read for its id; its seal says how many they are.
    fn outline(&self, height: Height) -> Result<Option<BlockView>, ViewError> {
        self.block(height)
    }

    /// An entry of the log, byte for byte.
    fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, ViewError>;

    /// Shows `visit` the entries at `indexes`, which rise and are within the log. Thousands come sooner so than one by one.
    fn visit_entries(&self, indexes: &[u64], visit: &mut dyn FnMut(u64, &[u8])) -> Result<(), ViewError> {
        for index in indexes {
            visit(*index, &self.entry(*index)?.ok_or(ViewError::Unreadable)?);
        }
        Ok(())
    }

    /// The records from the `from`-th on (counted from zero), in order, at most
    /// `limit`: their indexes in the log.
    fn records(&self, from: u64, limit: usize) -> Result<Vec<u64>, ViewError>;

    /// Where a record's entry is.
    fn record_index(&self, id: &Digest) -> Result<Option<u64>, ViewError>;

    /// A subject.
    fn subject(&self, subject: &Subject) -> Result<Option<SubjectView>, ViewError>;

    /// The entries about a subject, from the `from`-th on (counted from zero),
    /// in order, at most `limit` and never above a thousand: their indexes in the log.
    fn chain(&self, subject: &Subject, from: u64, limit: usize) -> Result<Vec<u64>, ViewError>;

    /// The subjects whose names begin with `prefix`, by name, after `after`,
    /// at most `limit` and never above a thousand.
    fn subjects(&self, prefix: &str, after: Option<&Subject>, limit: usize) -> Result<Vec<SubjectView>, ViewError>;

    /// The last checkpoint that a quorum has cosigned.
    fn checkpoint(&self) -> Result<Option<CheckpointView>, ViewError>;

    /// An entry with its proof; none if there is no such entry.
    fn receipt(&self, index: u64) -> Result<Option<ReceiptView>, ViewError>;

    /// The slot of a subject under a cosigned head that has all its records up to the block `asked`; none if it was
    /// never recorded.
    fn slot_proof(&self, subject: &Subject, asked: Height) -> Result<Option<SlotView>, ViewError>;

    /// The changes of validators, in their order, after which the last head of those before is in the ledger.
    fn changes(&self) -> Result<Vec<ChangeView>, ViewError>;

    /// The RFC 9162 path from the log of `old` leaves to that of `new`; the
    /// caller has seen that `0 < old <= new` and that the log has `new` leaves.
    fn consistency(&self, old: u64, new: u64) -> Result<Vec<Digest>, ViewError>;

    /// A tile of the log; none where the log ends before it does.
    fn tile(&self, tile: &Tile) -> Result<Option<Vec<u8>>, ViewError>;

    /// The dossier of a subject with all its records up to the block `asked`, as a file; none if it was never recorded.
    /// With the path from the log of `since` leaves, whose checkpoint the node holds, if that is given.
    fn dossier(&self, subject: &Subject, asked: Height, since: Option<u64>) -> Result<Option<Vec<u8>>, ViewError>;

    /// The dossier of a deliverable that was kept when its last approval was final.
    fn approval_dossier(&self, subject: &Subject) -> Result<Option<Vec<u8>>, ViewError>;

    /// What the ledger and the network say of a document.
    fn document(&self, digest: &Digest) -> Result<DocumentView, ViewError>;

    /// The records that name a document, from the `from`-th on (counted from zero),
    /// in order, at most `limit`: their indexes in the log.
    fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, ViewError>;

    /// Whether a document is here, and for everybody to read.
    fn offers(&self, digest: &Digest) -> Result<bool, ViewError>;

    /// The redaction that has erased a document; unlike `document`, this has the node ask nobody who holds it.
    fn erased_by(&self, digest: &Digest) -> Result<Option<Digest>, ViewError>;

    /// How many documents the ledger names, when they were last counted; none before that.
    fn documents(&self) -> Result<Option<DocumentCounts>, ViewError>;

    /// Sends a record in. One that is known already is not sent again.
    fn submit(&self, record: VerifiedRecord) -> Answer<'_, Submission> {
        Box::pin(async move { self.submit_all(vec![record]).await?.pop().unwrap_or(Err(ViewError::Stopped)) })
    }

    /// Sends records in, in their order; what became of each, unless none can be taken now.
    fn submit_all(&self, records: Vec<VerifiedRecord>) -> Answer<'_, Vec<Result<Submission, ViewError>>>;

    /// Sends a record in, and waits as [`View::settled`] does.
    fn submit_and_wait(&self, record: VerifiedRecord, deadline: Instant) -> Answer<'_, Waited>;

    /// Whether more records come than the node can take.
    fn is_overloaded(&self) -> bool {
        false
    }

    /// What became of a record.
    fn submission(&self, id: Digest) -> Answer<'_, Submission>;

    /// What became of a record once that is final or refused, or what is known
    /// at `deadline`.
    fn settled(&self, id: Digest, deadline: Instant) -> Answer<'_, Submission>;
}
