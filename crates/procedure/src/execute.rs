//! The one place where a block changes the ledger: what it was before and a
//! block in, what it is after out.
//!
//! The node, the simulator and the verifier all come through here. A block
//! that holds one unacceptable record is refused whole, so what stands in the
//! log was accepted by the rules of its time.

mod execution;
pub mod genesis;
pub mod memory;
mod trial;

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{
    Block, BlockId, Chain, Clock, Continuation, Digest, EntryError, Genesis, Header, Height, Moment, Nodes,
    Predecessor, Subject, TreeHead, TreeNodes, ValidatorKey, VerifiedRecord,
    block::{BLOCK_BYTES_MAX, LARGE_BLOCK_BYTES_MAX},
};
use thiserror::Error;

pub use self::trial::Trial;
pub use crate::act::context::ReadEntry;

use self::execution::Execution;
use crate::{
    act::context::Context,
    record::{RecordRefusal, Refusal},
    state::{Activations, Epoch, Noun as _, SubjectState, Validators},
    values::{Edition, MissingEdition},
};

/// What never changes in a ledger: its genesis line and what follows from it.
#[derive(Clone, Debug)]
pub struct Ledger {
    id: Digest,
    line: Vec<u8>,
    genesis: Genesis,
    /// What the ledger continues, with the line with which the log begins.
    continues: Option<(Continuation, Vec<u8>)>,
    newest: Edition,
}

impl Ledger {
    /// The ledger that a genesis line founds.
    pub fn found(line: &[u8]) -> Result<Self, EntryError> {
        let (id, genesis) = (Genesis::ledger(line), Genesis::from_line(line)?);
        let continues = match Continuation::of_line(line)? {
            Some(continuation) => {
                let first = continuation.founding.to_line()?;
                Some((continuation, first))
            }
            None => None,
        };
        Ok(Self { id, line: line.to_vec(), genesis, continues, newest: Edition::NEWEST })
    }

    /// The same ledger, judged by a program that has the editions of the rules up to `newest` alone.
    #[must_use]
    pub fn judged_up_to(self, newest: Edition) -> Self {
        Self { newest, ..self }
    }

    /// The newest edition of the rules that judges this ledger here.
    pub const fn newest(&self) -> Edition {
        self.newest
    }

    /// The ledger's identity: the leaf hash of its genesis line.
    pub const fn id(&self) -> Digest {
        self.id
    }

    /// The genesis line, with its line feed.
    pub fn line(&self) -> &[u8] {
        &self.line
    }

    /// The first entry of the log: the genesis line, unless the ledger continues others.
    pub fn first_entry(&self) -> &[u8] {
        self.continues.as_ref().map_or(&self.line, |(_, first)| first)
    }

    /// What that entry says.
    pub fn founding(&self) -> &Genesis {
        self.continues().map_or(&self.genesis, |continuation| &continuation.founding)
    }

    /// What the ledger goes on with, if it continues others.
    pub fn continues(&self) -> Option<&Continuation> {
        self.continues.as_ref().map(|(continuation, _)| continuation)
    }

    /// What another ledger goes on with that continues this one; `last` says up to where.
    pub fn continuation(&self, last: Predecessor) -> Continuation {
        let before = self.continues().map_or_default(|continuation| continuation.ledgers.clone());
        Continuation { founding: self.founding().clone(), ledgers: before.into_iter().chain([last]).collect() }
    }

    /// The ledger that decided the block at `height`: this one, or one that it continues.
    pub fn id_at(&self, height: Height) -> Digest {
        self.continues().and_then(|before| before.ledger_at(height)).map_or(self.id, |before| before.ledger)
    }

    /// Whether a ledger, this one or one that it continues, begins with the block at `height`: no validators decide it.
    pub fn begins_at(&self, height: Height) -> bool {
        height.previous().is_none_or(|before| self.id_at(before) != self.id_at(height))
    }

    /// What the genesis line says.
    pub const fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    /// How long an idle ledger waits before it closes an empty block, in milliseconds.
    pub const fn heartbeat_ms(&self) -> u64 {
        self.genesis.heartbeat_s.saturating_mul(1_000)
    }

    /// The context of a block at `height` and `time`, above one that left `activations`.
    pub(crate) fn context(
        &self,
        (height, time): (Height, Moment),
        activations: Option<&Activations>,
    ) -> Result<Context, MissingEdition> {
        Ok(Context {
            ledger: self.id_at(height),
            height,
            time,
            grace_ms: self.genesis.grace_s.saturating_mul(1_000),
            founded: self.founding().time,
            replays: self.genesis.clock == Clock::Replay,
            edition: activations.map_or(Ok(Edition::One), |activations| activations.edition_at(time, self.newest))?,
        })
    }
}

/// What a ledger is after a block.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Head {
    /// The block's height.
    pub height: Height,
    /// The block's ledger time.
    pub time: Moment,
    /// The block's name.
    pub block: BlockId,
    /// The validators' epoch.
    pub epoch: u64,
    /// SHA-256 of the epoch's policy text.
    pub policy: Digest,
    /// The log.
    pub log: TreeHead,
    /// The subjects' slots.
    pub slots: TreeHead,
    /// Leaf hash of the block's seal.
    pub seal: Digest,
}

impl Head {
    /// The head of the block at `height`, before anything is in it.
    fn above(self, height: Height, time: Moment, epoch: &Epoch) -> Self {
        Self { height, time, epoch: epoch.number, policy: epoch.policy_digest(), ..self }
    }
}

/// A subject's place in the tree of slots, and its chain.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Slot {
    /// Index of its leaf, by order of first appearance.
    pub index: u64,
    /// Its entries.
    pub chain: Chain,
}

/// A ledger as it is after its last block.
pub trait Base {
    /// Why something cannot be read.
    type Error;

    /// What the ledger is.
    fn head(&self) -> Head;

    /// What is known of a subject.
    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, Self::Error>;

    /// The same without a copy, from a ledger that keeps states decoded.
    fn shared_state(&self, subject: &Subject) -> Result<Option<Arc<SubjectState>>, Self::Error> {
        Ok(self.state(subject)?.map(Arc::new))
    }

    /// A subject's slot, if it has appeared.
    fn slot(&self, subject: &Subject) -> Result<Option<Slot>, Self::Error>;

    /// The index of a record's entry, if the record has been taken.
    fn record_index(&self, id: &Digest) -> Result<Option<u64>, Self::Error>;

    /// These records are about to be asked for, which a ledger may prepare for all at once. No answer depends on it.
    fn expect_records(&self, _ids: &[Digest]) {}

    /// An entry of the log, unless the log is shorter.
    fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, Self::Error>;

    /// The same read as a record's, which a ledger may keep from block to block.
    fn shared_entry(&self, index: u64) -> Result<Option<Arc<ReadEntry>>, Self::Error> {
        Ok(self.entry(index)?.and_then(|entry| ReadEntry::of(&entry)).map(Arc::new))
    }

    /// A node of the log's tree.
    fn log_node(&self, level: u8, index: u64) -> Result<Option<Digest>, Self::Error>;

    /// A node of the slots' tree.
    fn slot_node(&self, level: u8, index: u64) -> Result<Option<Digest>, Self::Error>;
}

/// Everything that a block adds or changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Delta {
    /// What the ledger is afterwards.
    pub head: Head,
    /// Index of the first new entry.
    pub first: u64,
    /// The new entries, the seal last.
    pub entries: Vec<Vec<u8>>,
    /// New nodes of the log's tree.
    pub log_nodes: Nodes,
    /// New and changed nodes of the slots' tree.
    pub slot_nodes: Nodes,
    /// New and changed slots.
    pub slots: BTreeMap<Subject, Slot>,
    /// New and changed states.
    pub states: BTreeMap<Subject, Arc<SubjectState>>,
    /// The records taken, by id, and the indexes of their entries.
    pub records: BTreeMap<Digest, u64>,
}

/// Why a block is refused.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum BlockRefusal {
    /// A field of the header is not what the ledger makes it.
    #[error("the header's {0} is wrong")]
    Header(&'static str),
    /// The header names another number or other bytes of records.
    #[error("the block's records are not those that its header names")]
    Records,
    /// The ledger time breaks the rule of the ledger's clock.
    #[error("the block's time {found} breaks the clock rule; the parent's is {parent}")]
    Time {
        /// The time in the header.
        found: Moment,
        /// The parent's time.
        parent: Moment,
    },
    /// The block is larger than the edition of the rules allows.
    #[error("the block has {found} bytes; {limit} are allowed")]
    TooLong {
        /// Its encoded length.
        found: usize,
        /// The limit.
        limit: usize,
    },
    /// The block is empty and none is due.
    #[error("the block is empty, and no heartbeat is due")]
    Empty,
    /// A record cannot be taken.
    #[error("record {id}: {refusal}")]
    Record {
        /// The record.
        id: Digest,
        /// Why it cannot be taken.
        refusal: Box<Refusal>,
    },
}

/// Why a block could not be executed.
#[derive(Debug, Error)]
pub enum ExecuteError<E> {
    /// The block is not acceptable.
    #[error(transparent)]
    Refused(#[from] BlockRefusal),
    /// The ledger could not be read.
    #[error("the ledger cannot be read")]
    Base(#[source] E),
    /// The ledger contradicts itself, or has reached the end of a number range.
    #[error("the stored ledger is unsound: {0}")]
    Unsound(&'static str),
    /// Another program is needed.
    #[error(transparent)]
    Edition(#[from] MissingEdition),
}

/// A block as its proposer builds it.
#[derive(Debug)]
pub struct Proposal {
    /// The block; none if there is nothing to close.
    pub block: Option<(Block, Delta)>,
    /// Candidates that cannot be taken on this base, and why.
    pub refused: Vec<(Digest, Refusal)>,
}

/// The validators as the ledger knows them after its last block.
pub fn validators<B: Base>(base: &B) -> Result<Validators, ExecuteError<B::Error>> {
    validators_of(|subject| base.state(subject))
}

fn validators_of<E>(
    state: impl FnOnce(&Subject) -> Result<Option<SubjectState>, E>,
) -> Result<Validators, ExecuteError<E>> {
    let missing = ExecuteError::Unsound("it has no validators");
    let Some(subject) = Validators::subject() else { return Err(missing) };
    state(&subject).map_err(ExecuteError::Base)?.and_then(Validators::take).ok_or(missing)
}

/// The editions of the rules that the ledger has put in force by its last block.
pub fn activations<B: Base>(base: &B) -> Result<Option<Activations>, ExecuteError<B::Error>> {
    let Some(subject) = Activations::subject() else { return Ok(None) };
    Ok(base.state(&subject).map_err(ExecuteError::Base)?.and_then(Activations::take))
}

/// The most bytes that the next block may have if its time is `time`.
pub fn block_bytes_max<B: Base>(ledger: &Ledger, base: &B, time: Moment) -> Result<usize, ExecuteError<B::Error>> {
    Ok(bytes_max(ledger.context((base.head().height, time), activations(base)?.as_ref())?.edition))
}

const fn bytes_max(edition: Edition) -> usize {
    match edition {
        Edition::One => BLOCK_BYTES_MAX,
        Edition::Two => LARGE_BLOCK_BYTES_MAX,
    }
}

/// The genesis block: the genesis line and a seal.
pub fn genesis(ledger: &Ledger) -> Result<Delta, ExecuteError<!>> {
    let genesis = ledger.founding();
    let empty = TreeHead { size: 0, root: Digest::of(b"") };
    let before = Head {
        height: Height::GENESIS,
        time: genesis.time,
        block: BlockId::from_digest(ledger.id_at(Height::GENESIS)),
        epoch: 0,
        policy: Digest::of(genesis.policy.as_bytes()),
        log: empty,
        slots: empty,
        seal: Digest::ZERO,
    };
    let base = Nothing(before);
    let mut execution = Execution::open(&base);
    let states = genesis::genesis_states(genesis);
    let states: Vec<_> = states.into_iter().map(|(subject, state)| (subject, Arc::new(state))).collect();
    execution.append(ledger.first_entry().to_vec(), states.iter().map(|(subject, state)| (subject, state)))?;
    let delta = execution.close(before, None)?;
    let header = genesis_header(ledger, &delta.head).ok_or(ExecuteError::Unsound("there are no validators"))?;
    Ok(Delta { head: Head { block: header.id(), ..delta.head }, ..delta })
}

/// The header of the genesis block, which is stored nowhere: `after` is the
/// ledger's head after that block. Nobody proposed it, so it names the first
/// validator; its parent is the ledger's identity.
pub fn genesis_header(ledger: &Ledger, after: &Head) -> Option<Header> {
    let proposer = ledger.founding().validators.first()?.key;
    let parent = Head { block: BlockId::from_digest(ledger.id_at(Height::GENESIS)), ..*after };
    Some(header(ledger, &parent, after, proposer, Block::digest_of::<&[u8]>(&[])))
}

/// Builds the next block from `candidates`, in their order, as many as fit.
///
/// `now` is the proposer's clock. A replay ledger takes its time from the records, and none that is signed later.
pub fn propose<B: Base>(
    ledger: &Ledger,
    base: &B,
    proposer: ValidatorKey,
    now: Moment,
    candidates: &[&VerifiedRecord],
) -> Result<Proposal, ExecuteError<B::Error>> {
    let parent = base.head();
    let height = parent.height.next().ok_or(ExecuteError::Unsound("no height is left"))?;
    let mut refused = Vec::new();
    let candidates = in_time(ledger, (parent.time, now), candidates, &mut refused);
    let time = match ledger.genesis().clock {
        Clock::Wall => now.max(parent.time.plus_ms(1)),
        Clock::Replay => replay_time(parent.time, &candidates),
    };
    let mut execution = Execution::open(base);
    let context = ledger.context((height, time), activations(base)?.as_ref())?;
    let mut files = Vec::new();
    // Room for the header and the lengths.
    let mut room = bytes_max(context.edition).saturating_sub(1_024);
    base.expect_records(&Vec::from_iter(candidates.iter().map(|record| record.raw().id())));
    for candidate in candidates {
        let bytes = candidate.raw().bytes();
        let Some(left) = room.checked_sub(bytes.len().saturating_add(8)) else {
            break;
        };
        match execution.take(candidate, &context)? {
            Ok(()) => {
                room = left;
                files.push(candidate.raw());
            }
            Err(refusal) => refused.push((candidate.raw().id(), refusal)),
        }
    }
    if files.is_empty() && !heartbeat_is_due(ledger, parent.time, time) {
        return Ok(Proposal { block: None, refused });
    }
    let validators = execution.validators()?;
    let epoch = validators.at(height);
    let name = epoch.seat_of(&proposer).map(|seat| seat.name.0.clone());
    let delta = execution.close(parent.above(height, time, epoch), name)?;
    let digest = Block::digest_of_files(files.iter().map(|file| file.digest()));
    let header = header(ledger, &parent, &delta.head, proposer, digest);
    let block = Block { header, records: files.iter().map(|file| file.bytes().to_vec()).collect() };
    let head = Head { block: block.id(), ..delta.head };
    Ok(Proposal { block: Some((block, Delta { head, ..delta })), refused })
}

/// Executes a block on the ledger that it extends.
///
/// `records` are the block's, in its order, with their signatures verified.
pub fn execute<B: Base>(
    ledger: &Ledger,
    base: &B,
    block: &Block,
    records: &[&VerifiedRecord],
) -> Result<Delta, ExecuteError<B::Error>> {
    let parent = base.head();
    let found = &block.header;
    check_frame(ledger, &parent, block, records)?;
    let mut execution = Execution::open(base);
    let context = ledger.context((found.height, found.time), activations(base)?.as_ref())?;
    let (bytes, limit) = (block.encoded_len(), bytes_max(context.edition));
    if limit < bytes {
        return Err(BlockRefusal::TooLong { found: bytes, limit }.into());
    }
    base.expect_records(&Vec::from_iter(records.iter().map(|record| record.raw().id())));
    for record in records {
        if let Err(refusal) = execution.take(record, &context)? {
            return Err(BlockRefusal::Record { id: record.raw().id(), refusal: refusal.into() }.into());
        }
    }
    let validators = execution.validators()?;
    let epoch = validators.at(found.height);
    let seat = epoch.seat_of(&found.proposer).ok_or(BlockRefusal::Header("proposer"))?;
    let above = parent.above(found.height, found.time, epoch);
    let delta = execution.close(above, Some(seat.name.0.clone()))?;
    // That they are the records was checked first.
    let expected = header(ledger, &parent, &delta.head, found.proposer, found.records);
    if let Some(field) = difference(found, &expected) {
        return Err(BlockRefusal::Header(field).into());
    }
    Ok(Delta { head: Head { block: block.id(), ..delta.head }, ..delta })
}

/// The least time that a replay ledger's block can have: after the parent's,
/// and not before any of its records was signed.
fn replay_time(parent: Moment, records: &[&VerifiedRecord]) -> Moment {
    let signed = records.iter().map(|record| record.raw().heading().signed).max();
    signed.unwrap_or_default().max(parent.plus_ms(1))
}

/// The candidates that the next block may hold together: all of them, or on a
/// replay ledger those signed no later than the earliest, so that history is
/// played in its order; one that is signed after `now` would end it, and is `refused`.
fn in_time<'a>(
    ledger: &Ledger,
    (parent, now): (Moment, Moment),
    candidates: &[&'a VerifiedRecord],
    refused: &mut Vec<(Digest, Refusal)>,
) -> Vec<&'a VerifiedRecord> {
    if ledger.genesis().clock == Clock::Wall {
        return candidates.to_vec();
    }
    let signed = |record: &VerifiedRecord| record.raw().heading().signed;
    let (past, future): (Vec<_>, Vec<_>) = candidates.iter().copied().partition(|record| signed(record) <= now);
    let later = |record: &VerifiedRecord| RecordRefusal::SignedLater { signed: signed(record), time: now };
    refused.extend(future.into_iter().map(|record| (record.raw().id(), later(record).into())));
    let limit = past.iter().map(|record| signed(record)).min().unwrap_or_default().max(parent.plus_ms(1));
    past.into_iter().filter(|record| signed(record) <= limit).collect()
}

fn heartbeat_is_due(ledger: &Ledger, parent: Moment, time: Moment) -> bool {
    ledger.genesis().clock == Clock::Wall && time.ms_since(parent) >= ledger.heartbeat_ms()
}

/// What can be judged of a block before its records are looked at.
fn check_frame(ledger: &Ledger, parent: &Head, block: &Block, records: &[&VerifiedRecord]) -> Result<(), BlockRefusal> {
    let header = &block.header;
    if Some(header.height) != parent.height.next() {
        return Err(BlockRefusal::Header("height"));
    }
    if header.parent != parent.block {
        return Err(BlockRefusal::Header("parent"));
    }
    let same = block.records.len() == records.len()
        && block.records.iter().zip(records).all(|(bytes, record)| bytes == record.raw().bytes());
    if !same || Block::digest_of_files(records.iter().map(|record| record.raw().digest())) != header.records {
        return Err(BlockRefusal::Records);
    }
    let in_time = match ledger.genesis().clock {
        Clock::Wall => parent.time < header.time,
        Clock::Replay => header.time == replay_time(parent.time, records),
    };
    if !in_time {
        return Err(BlockRefusal::Time { found: header.time, parent: parent.time });
    }
    if records.is_empty() && !heartbeat_is_due(ledger, parent.time, header.time) {
        return Err(BlockRefusal::Empty);
    }
    Ok(())
}

fn header(ledger: &Ledger, parent: &Head, after: &Head, proposer: ValidatorKey, records: Digest) -> Header {
    Header {
        version: Header::VERSION,
        ledger: ledger.id_at(after.height),
        height: after.height,
        time: after.time,
        proposer,
        parent: parent.block,
        epoch: after.epoch,
        policy: after.policy,
        log: after.log,
        slots: after.slots,
        records,
    }
}

/// The first field in which two headers differ.
fn difference(found: &Header, expected: &Header) -> Option<&'static str> {
    let fields = [
        ("version", found.version == expected.version),
        ("ledger", found.ledger == expected.ledger),
        ("height", found.height == expected.height),
        ("time", found.time == expected.time),
        ("proposer", found.proposer == expected.proposer),
        ("parent", found.parent == expected.parent),
        ("epoch", found.epoch == expected.epoch),
        ("policy", found.policy == expected.policy),
        ("log", found.log == expected.log),
        ("slots", found.slots == expected.slots),
    ];
    fields.into_iter().find(|(_, same)| !same).map(|(field, _)| field)
}

/// The ledger before the genesis block.
struct Nothing(Head);

impl Base for Nothing {
    type Error = !;

    fn head(&self) -> Head {
        self.0
    }

    fn state(&self, _: &Subject) -> Result<Option<SubjectState>, Self::Error> {
        Ok(None)
    }

    fn slot(&self, _: &Subject) -> Result<Option<Slot>, Self::Error> {
        Ok(None)
    }

    fn record_index(&self, _: &Digest) -> Result<Option<u64>, Self::Error> {
        Ok(None)
    }

    fn entry(&self, _: u64) -> Result<Option<Vec<u8>>, Self::Error> {
        Ok(None)
    }

    fn log_node(&self, _: u8, _: u64) -> Result<Option<Digest>, Self::Error> {
        Ok(None)
    }

    fn slot_node(&self, _: u8, _: u64) -> Result<Option<Digest>, Self::Error> {
        Ok(None)
    }
}

/// The nodes of a ledger's log.
pub(crate) struct LogNodes<'a, B>(pub(crate) &'a B);

impl<B: Base> TreeNodes for LogNodes<'_, B> {
    type Error = B::Error;

    fn node(&self, level: u8, index: u64) -> Result<Option<Digest>, Self::Error> {
        self.0.log_node(level, index)
    }
}

/// The nodes of a ledger's tree of slots.
pub(crate) struct SlotNodes<'a, B>(pub(crate) &'a B);

impl<B: Base> TreeNodes for SlotNodes<'_, B> {
    type Error = B::Error;

    fn node(&self, level: u8, index: u64) -> Result<Option<Digest>, Self::Error> {
        self.0.slot_node(level, index)
    }
}

#[cfg(test)]
mod tests;
