//! The encoding of the journal and the signer's guard, which share one preallocated file. The node does the IO.
//!
//! ```text
//!      0  slot A: owner, number, last cosigned head, checksum
//!   4096  slot B: the same; the intact slot with the higher number is valid
//!   8192  frames of the height being decided, from the first on; each is aligned
//!         to 64 bytes and names the height, its sequence, how many frames before
//!         it were synced when it was written, and the checksum of its predecessor
//! ```
//!
//! A new height overwrites the journal from the first frame on: the old height is
//! in the store by then, and its frames are not needed any more. The journal ends
//! at a frame that did not reach the disk whole. That is safe, since no message
//! that depends on it was sent. But if a later frame shows that it had been
//! synced, the file is damaged, and a node that went on could contradict itself.
//!
//! A proposal's block follows its frame, outside the checksum: the frame has the
//! block's id, which is a SHA-256 over all of it already. A frame whose block does
//! not have that id is not whole. A program that expects the block within the
//! frame finds a sound frame that it cannot read, and so signs nothing.

use std::sync::Arc;

use plenary_core::{Block, CodecError, Digest, Height, TreeHead, ValidatorKey, block::LARGE_BLOCK_BYTES_MAX, codec};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{
    limits::VOTE_BYTES_MAX,
    message::{Message, Proposal, ProposalHead, Vote},
    round::Round,
    wire,
};

/// Bytes before the first frame: the two slots of the guard.
pub const FRAMES_START: usize = 8_192;

const SLOTS: [usize; 2] = [0, 4_096];
const SLOT_BYTES_MAX: usize = 256;
const FRAME_ALIGNMENT: usize = 64;
const FRAME_MAGIC: [u8; 4] = *b"plnF";
const FRAME_HEAD: usize = 96;
const DOMAIN: &[u8] = b"plenary/journal/v1\n";

/// The owner of a journal: a validator of one ledger.
#[derive(Clone, Copy, Debug, Eq, PartialEq, Serialize, Deserialize)]
pub struct Owner {
    /// Leaf hash of the genesis line.
    pub ledger: Digest,
    /// The validator whose key signs.
    pub validator: ValidatorKey,
}

/// The timeouts of a round.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize, Deserialize)]
pub enum TimeoutKind {
    /// For the proposal.
    Propose,
    /// For more prevotes, once a quorum disagrees.
    Prevote,
    /// For more precommits, once a quorum disagrees.
    Precommit,
}

/// An event that changed the state of the engine, or of a proposal, at the height being decided.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Entry {
    /// A vote, the validator's own or another's.
    Vote(Vote),
    /// A proposal, the validator's own or another's, that was found acceptable.
    Proposal(Proposal),
    /// Prevotes of a quorum for one block.
    Polka(Vec<Vote>),
    /// A timeout has elapsed.
    Timeout {
        /// Its round.
        round: Round,
        /// Which of the round's timeouts.
        kind: TimeoutKind,
    },
    /// A valid proposal that is untimely or leaves records out. A restart does not judge it again.
    Withheld(Proposal),
}

/// Bytes to write at an offset of the file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Write {
    /// Where the bytes begin.
    pub offset: usize,
    /// The bytes.
    pub bytes: Vec<u8>,
}

/// Why a journal cannot be used. The node must then observe and tell the operator what to do, and never vote.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum JournalError {
    /// Neither slot of the guard is intact.
    #[error("the signer's guard is damaged or missing")]
    NoGuard,
    /// The file belongs to another key or another ledger.
    #[error("the journal belongs to {0:?}")]
    Foreign(ValidatorKey),
    /// The journal is of a later height than the store: the store lost what was committed.
    #[error("the journal is at height {journal}, the store is at {store}")]
    StoreBehind {
        /// Height of the journal.
        journal: Height,
        /// Height that the store says is to be decided.
        store: Height,
    },
    /// A part that had been synced is missing or damaged.
    #[error("frame {0} had been synced and is damaged")]
    Damaged(u64),
    /// No room is left at this height: preallocate more and `extend`.
    #[error("the journal is full")]
    Full,
    /// An entry is larger than any message may be.
    #[error("the entry cannot be encoded: {0}")]
    Entry(#[from] CodecError),
}

/// The contents of a journal.
#[derive(Debug)]
pub struct Recovered {
    /// The entries of the requested height, in order.
    pub entries: Vec<Entry>,
    /// The last head of the log that was cosigned.
    pub cosigned: Option<TreeHead>,
    /// Writes the entries that follow.
    pub writer: Writer,
}

/// Writes a journal, from the next free frame on.
#[derive(Debug)]
pub struct Writer {
    owner: Owner,
    capacity: usize,
    height: Height,
    offset: usize,
    sequence: u64,
    synced: u64,
    previous: Digest,
    slot: Slot,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct Slot {
    owner: Owner,
    number: u64,
    cosigned: Option<TreeHead>,
}

struct Frame<'a> {
    height: Height,
    sequence: u64,
    synced: u64,
    previous: Digest,
    digest: Digest,
    payload: &'a [u8],
    /// The rest of the file.
    behind: &'a [u8],
}

/// What the frame of a proposal holds.
#[derive(Serialize, Deserialize)]
struct Proposed {
    head: ProposalHead,
    is_withheld: bool,
    /// The length of the block behind the frame.
    block_bytes: usize,
}

/// The bytes before the first frame of a new journal. The rest of the file is zero.
pub fn blank(owner: Owner) -> Result<Vec<u8>, JournalError> {
    let mut bytes = Slot { owner, number: 0, cosigned: None }.encode()?;
    bytes.resize(FRAMES_START, 0);
    Ok(bytes)
}

/// Whether a file that begins with `bytes` is some validator's journal; [`FRAMES_START`] of them are enough.
pub fn is_journal(bytes: &[u8]) -> bool {
    Slot::valid(bytes).is_some()
}

/// Reads a journal whose owner is about to decide `height`.
pub fn recover(bytes: &[u8], owner: Owner, height: Height) -> Result<Recovered, JournalError> {
    let slot = Slot::valid(bytes).ok_or(JournalError::NoGuard)?;
    if slot.owner != owner {
        return Err(JournalError::Foreign(slot.owner.validator));
    }
    let mut writer = Writer {
        owner,
        capacity: bytes.len(),
        height,
        offset: FRAMES_START,
        sequence: 0,
        synced: 0,
        previous: Digest::ZERO,
        slot,
    };
    let mut entries = Vec::new();
    while let Some(frame) = writer.read(bytes, writer.offset).filter(|frame| writer.is_next(frame)) {
        let damaged = |_| JournalError::Damaged(frame.sequence);
        let (entry, block_bytes) = match frame.payload {
            [] => (None, 0),
            [Entry::PROPOSED, body @ ..] => {
                let proposed = codec::decode::<VOTE_BYTES_MAX, Proposed>(body).map_err(damaged)?;
                let Some(entry) = proposed.with_block(frame.behind) else { break };
                (Some(entry), proposed.block_bytes)
            }
            payload => (Some(Entry::decode(payload).map_err(damaged)?), 0),
        };
        entries.extend(entry);
        writer.pass(&frame, block_bytes);
    }
    writer.look_beyond(bytes)?;
    Ok(Recovered { entries, cosigned: slot.cosigned, writer })
}

impl Writer {
    /// Appends `entry` of `height`. A later height than before overwrites the journal.
    pub fn append(&mut self, height: Height, entry: &Entry) -> Result<Write, JournalError> {
        if height != self.height {
            self.height = height;
            self.offset = FRAMES_START;
            self.sequence = 0;
            self.synced = 0;
            self.previous = Digest::ZERO;
        }
        self.frame(&entry.encode()?, entry.block())
    }

    /// The file has been preallocated up to `capacity` bytes.
    pub fn extend(&mut self, capacity: usize) {
        self.capacity = self.capacity.max(capacity);
    }

    /// All writes so far are on the disk. The write that is returned need not be
    /// synced: it tells a later recovery what to expect.
    pub fn synced(&mut self) -> Result<Write, JournalError> {
        self.synced = self.sequence;
        self.frame(&[], None)
    }

    /// Remembers a cosigned head. The write must be synced before the cosignature is sent.
    pub fn cosigned(&mut self, head: TreeHead) -> Result<Write, JournalError> {
        self.slot.number = self.slot.number.saturating_add(1);
        self.slot.cosigned = Some(head);
        let [even, odd] = SLOTS;
        let offset = if self.slot.number.is_multiple_of(2) { even } else { odd };
        Ok(Write { offset, bytes: self.slot.encode()? })
    }

    /// The next frame, and the block behind it.
    fn frame(&mut self, payload: &[u8], block: Option<&Block>) -> Result<Write, JournalError> {
        let length = u32::try_from(payload.len()).map_err(|_| JournalError::Full)?;
        let head = [
            FRAME_MAGIC.as_slice(),
            &length.to_le_bytes(),
            &self.height.as_u64().to_le_bytes(),
            &self.sequence.to_le_bytes(),
            &self.synced.to_le_bytes(),
            self.previous.as_bytes(),
        ]
        .concat();
        let digest = self.digest(&head, payload);
        let mut bytes = [head.as_slice(), digest.as_bytes(), payload].concat();
        if let Some(block) = block {
            bytes.reserve(block.encoded_len());
            codec::append::<LARGE_BLOCK_BYTES_MAX, Block>(block, &mut bytes)?;
        }
        let end = self.offset.saturating_add(aligned(bytes.len()));
        if end > self.capacity {
            return Err(JournalError::Full);
        }
        let write = Write { offset: self.offset, bytes };
        self.offset = end;
        self.sequence = self.sequence.saturating_add(1);
        self.previous = digest;
        Ok(write)
    }

    fn digest(&self, head: &[u8], payload: &[u8]) -> Digest {
        Digest::of_parts(&[DOMAIN, self.owner.ledger.as_bytes(), self.owner.validator.as_bytes(), head, payload])
    }

    /// The frame at `offset`, if it is whole.
    fn read<'a>(&self, bytes: &'a [u8], offset: usize) -> Option<Frame<'a>> {
        let rest = bytes.get(offset..)?;
        let rest_after_magic = rest.strip_prefix(FRAME_MAGIC.as_slice())?;
        let (length, tail) = rest_after_magic.split_first_chunk()?;
        let (height, tail) = tail.split_first_chunk()?;
        let (sequence, tail) = tail.split_first_chunk()?;
        let (synced, tail) = tail.split_first_chunk()?;
        let (previous, tail) = tail.split_first_chunk()?;
        let (digest, tail) = tail.split_first_chunk()?;
        let (payload, behind) = tail.split_at_checked(usize::try_from(u32::from_le_bytes(*length)).ok()?)?;
        let digest = Digest::from_bytes(*digest);
        let head = rest.get(..FRAME_HEAD.checked_sub(32)?)?;
        (self.digest(head, payload) == digest).then_some(Frame {
            height: Height::new(u64::from_le_bytes(*height))?,
            sequence: u64::from_le_bytes(*sequence),
            synced: u64::from_le_bytes(*synced),
            previous: Digest::from_bytes(*previous),
            digest,
            payload,
            behind,
        })
    }

    fn is_next(&self, frame: &Frame<'_>) -> bool {
        (frame.height, frame.sequence, frame.previous) == (self.height, self.sequence, self.previous)
    }

    fn pass(&mut self, frame: &Frame<'_>, block_bytes: usize) {
        let length = FRAME_HEAD.saturating_add(frame.payload.len()).saturating_add(block_bytes);
        self.offset = self.offset.saturating_add(aligned(length));
        self.sequence = self.sequence.saturating_add(1);
        self.previous = frame.digest;
    }

    /// Searches behind the last frame for one that shows that more had been synced.
    fn look_beyond(&self, bytes: &[u8]) -> Result<(), JournalError> {
        for offset in (self.offset..bytes.len()).step_by(FRAME_ALIGNMENT) {
            let Some(frame) = self.read(bytes, offset) else { continue };
            if frame.height > self.height {
                return Err(JournalError::StoreBehind { journal: frame.height, store: self.height });
            }
            if frame.height == self.height && frame.synced > self.sequence {
                return Err(JournalError::Damaged(self.sequence));
            }
        }
        Ok(())
    }
}

impl Slot {
    fn valid(journal: &[u8]) -> Option<Self> {
        SLOTS.iter().filter_map(|offset| Self::decode(journal.get(*offset..)?)).max_by_key(|slot| slot.number)
    }

    fn encode(&self) -> Result<Vec<u8>, JournalError> {
        let body = codec::encode::<SLOT_BYTES_MAX, Self>(self)?;
        let digest = Digest::of_parts(&[DOMAIN, &body]);
        let length = u16::try_from(body.len()).map_err(|_| JournalError::Full)?;
        Ok([length.to_le_bytes().as_slice(), digest.as_bytes(), &body].concat())
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (length, tail) = bytes.split_first_chunk()?;
        let (digest, tail) = tail.split_first_chunk()?;
        let body = tail.get(..usize::from(u16::from_le_bytes(*length)))?;
        if Digest::of_parts(&[DOMAIN, body]) != Digest::from_bytes(*digest) {
            return None;
        }
        codec::decode::<SLOT_BYTES_MAX, Self>(body).ok()
    }
}

impl Proposed {
    /// The entry, if `bytes` begin with the very block that the head names.
    fn with_block(&self, bytes: &[u8]) -> Option<Entry> {
        let block = Arc::new(Block::decode(bytes.get(..self.block_bytes)?).ok()?);
        let proposal = Some(Proposal { head: self.head.clone(), block }).filter(Proposal::is_coherent)?;
        Some(if self.is_withheld { Entry::Withheld(proposal) } else { Entry::Proposal(proposal) })
    }
}

impl Entry {
    const VOTE: u8 = 1;
    const POLKA: u8 = 3;
    const TIMEOUT: u8 = 4;
    const PROPOSED: u8 = 6;
    /// Frames with the block inside, as the program of store layout 2 leaves them.
    const PROPOSAL: u8 = 2;
    const WITHHELD: u8 = 5;

    /// What its frame holds.
    fn encode(&self) -> Result<Vec<u8>, CodecError> {
        let (kind, body) = match self {
            Self::Vote(vote) => (Self::VOTE, wire::encode(&Message::Vote(vote.clone()))?),
            Self::Polka(votes) => (Self::POLKA, wire::encode(&Message::Bundle(votes.clone()))?),
            Self::Timeout { round, kind } => (Self::TIMEOUT, codec::encode::<16, _>(&(*round, *kind))?),
            Self::Proposal(Proposal { head, block }) | Self::Withheld(Proposal { head, block }) => {
                let is_withheld = matches!(self, Self::Withheld(_));
                let proposed = Proposed { head: head.clone(), is_withheld, block_bytes: block.encoded_len() };
                (Self::PROPOSED, codec::encode::<VOTE_BYTES_MAX, _>(&proposed)?)
            }
        };
        Ok([&[kind], body.as_slice()].concat())
    }

    /// What follows its frame.
    fn block(&self) -> Option<&Block> {
        match self {
            Self::Proposal(proposal) | Self::Withheld(proposal) => Some(&proposal.block),
            Self::Vote(_) | Self::Polka(_) | Self::Timeout { .. } => None,
        }
    }

    /// Reads a frame that no block follows.
    fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        let (kind, body) = bytes.split_first().ok_or(CodecError::Malformed)?;
        if *kind == Self::TIMEOUT {
            let (round, kind) = codec::decode::<16, (Round, TimeoutKind)>(body)?;
            return Ok(Self::Timeout { round, kind });
        }
        match (*kind, wire::decode(body)?) {
            (Self::VOTE, Message::Vote(vote)) => Ok(Self::Vote(vote)),
            (Self::PROPOSAL, Message::Proposal(proposal)) => Ok(Self::Proposal(proposal)),
            (Self::POLKA, Message::Bundle(votes)) => Ok(Self::Polka(votes)),
            (Self::WITHHELD, Message::Proposal(proposal)) => Ok(Self::Withheld(proposal)),
            (
                _,
                Message::Vote(_)
                | Message::Proposal(_)
                | Message::Bundle(_)
                | Message::Commit(_)
                | Message::DoubleSignRequest(_)
                | Message::DoubleSignResponse(_),
            ) => Err(CodecError::Malformed),
        }
    }
}

fn aligned(length: usize) -> usize {
    length.next_multiple_of(FRAME_ALIGNMENT)
}

#[cfg(test)]
mod tests;
