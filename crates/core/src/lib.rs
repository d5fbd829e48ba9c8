//! Records, blocks, the log's tree, checkpoints and receipts of a Plenary ledger.
//!
//! Nothing here reads a file, a socket or a clock. What an auditor touches is
//! text (`record`, `entry`, `checkpoint`, `policy`, `receipt`, `dossier`); what
//! only nodes exchange is bincode (`block`, through `codec`).

pub mod add_checkpoint;
pub mod archive;
pub mod block;
pub mod checkpoint;
pub mod codec;
pub mod commitment;
pub mod dossier;
pub mod entry;
pub mod genesis;
pub mod hash;
pub mod inclusion;
pub mod json;
pub mod keys;
pub mod merkle;
pub mod note;
pub mod policy;
pub mod receipt;
pub mod record;
pub mod seat;
pub mod signature;
pub mod subject;
pub mod tile;
pub mod time;
pub mod tip;

pub use self::{
    add_checkpoint::AddCheckpoint,
    archive::ArchiveError,
    block::{Block, BlockId, Header, Height, TreeHead},
    checkpoint::{Checkpoint, CheckpointError, Cosignature, LogSignature},
    codec::CodecError,
    commitment::{CommitmentError, Disclosure, Salt},
    dossier::{About, Dossier, DossierError, EpochChange, FileName, ProvenEntry, ProvenSlot, Since},
    entry::{EntryError, Fact, Finding, FindingLine, Outcome, RecordEntry, Seal},
    genesis::{Authority, Clock, Continuation, Genesis, GenesisValidator, Predecessor},
    hash::Digest,
    inclusion::InclusionProof,
    json::{JsonError, Object},
    keys::ValidatorKey,
    merkle::{NodeId, Nodes, ProofError, Tree, TreeError, TreeNodes},
    note::{CosignerKey, KeyName, LogKey},
    policy::{Demand, Policy, PolicyError, Seat, Witness},
    receipt::{Receipt, ReceiptError},
    record::{
        Name, Record, RecordError, RecordFile, Signer, VerifiedRecord,
        partial::{PartialError, PartialRecord},
        raw::{Heading, RawRecord, UnreadRecord},
    },
    seat::{SeatKeys, SeatSecrets},
    signature::{MemberKey, Signature, SignatureError, passkey::Passkey},
    subject::{Chain, Subject, SubjectKey},
    tile::Tile,
    time::{Date, Moment},
    tip::TipError,
};

/// `inclusion` by the names under which other programs import it.
pub mod place {
    pub use crate::inclusion::{INCLUSION_PROOF_BYTES_MAX as PLACE_BYTES_MAX, InclusionProof as Place};
}

/// `add_checkpoint` by the names under which other programs import it.
pub mod growth {
    pub use crate::add_checkpoint::{
        ADD_CHECKPOINT_BYTES_MAX as GROWTH_BYTES_MAX, AddCheckpoint as Growth, AddCheckpointError as GrowthError,
    };
}
