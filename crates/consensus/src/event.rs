//! The inputs and effects of a replica.

use std::{collections::BTreeSet, sync::Arc};

use plenary_core::{Block, BlockId, Header, Height, Moment, ValidatorKey};

use crate::{
    journal::Entry,
    message::{CommitCertificate, Evidence, Message},
    participation::{Halt, Silence},
    round::Round,
    validators::ValidatorSet,
};

/// Where a replica begins: after the block that the store holds last.
#[derive(Clone, Debug)]
pub struct Start {
    /// The header of the last block in the store.
    pub tip: Header,
    /// The certificate of that block; genesis has none.
    pub certificate: Option<CommitCertificate>,
    /// The validators of the height after the tip.
    pub set: Arc<ValidatorSet>,
    /// The validators of the height after that, which the tip has fixed already.
    pub next: Arc<ValidatorSet>,
    /// What the journal holds of the height after the tip.
    pub entries: Vec<Entry>,
}

/// An input of the replica.
#[derive(Clone, Debug)]
pub enum Input {
    /// A message came in, and `wire` has decoded it. The sender may be lying.
    Received(Message),
    /// The moment that `WakeAt` named has come. Waking it at any other moment does no harm.
    Wake,
    /// Records wait for a block. Sent when the first one comes in, and again after a commit if some are left.
    RecordsWaiting,
    /// The validators of whom nothing is expected from now on. It only shortens timeouts, so it may be wrong.
    Unreachable(BTreeSet<ValidatorKey>),
    /// The answer to `Build`.
    Built {
        /// The height asked for.
        height: Height,
        /// The round asked for.
        round: Round,
        /// The block, which is already executed, or none if there is nothing to put in it.
        block: Option<Arc<Block>>,
    },
    /// The answer to `Execute`.
    Executed {
        /// The block executed.
        block: BlockId,
        /// The result.
        verdict: Verdict,
    },
    /// The store holds the block that `Commit` named, synced.
    Committed {
        /// Its height.
        height: Height,
        /// The validators in force two heights later, which this block determines.
        next: Arc<ValidatorSet>,
    },
    /// A block that others have decided, received while catching up.
    Certified {
        /// The block.
        block: Arc<Block>,
        /// Its certificate, not yet verified.
        certificate: CommitCertificate,
    },
}

/// The result of executing a block on its parent's state.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Verdict {
    /// All records are acceptable, and the header matches their result.
    Accepted,
    /// As `Accepted`, but the block leaves out overdue records. Nodes may differ on this, since each knows only the
    /// records that it has seen.
    LeavesOut,
    /// The block is invalid. Every correct node comes to the same result.
    Refused,
}

/// Something that the replica wants done. Effects are carried out in order.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Append to the journal. A failure stops the node.
    Journal {
        /// The height that the entry belongs to.
        height: Height,
        /// The entry.
        entry: Entry,
    },
    /// Sync the journal before doing anything that follows. A failure stops the node.
    Sync,
    /// Send to all other nodes.
    Send(Message),
    /// Build a block for this node to propose; answered by `Built`.
    Build {
        /// Its height: the tip is its parent.
        height: Height,
        /// The round to propose it in.
        round: Round,
        /// Its time on a wall clock; on a replay clock, the latest that it may have.
        time: Moment,
    },
    /// Execute on the tip's state; answered by `Executed`. Several may be under way.
    Execute(Arc<Block>),
    /// Store the block and its certificate, synced; answered by `Committed`. A block that was not
    /// executed since the start is executed now.
    Commit {
        /// The block decided.
        block: Arc<Block>,
        /// The certificate that makes it final.
        certificate: CommitCertificate,
    },
    /// Send `Wake` at this moment, and no longer at the one named before.
    WakeAt(Moment),
    /// Others have decided this height: ask them for the certified blocks up to it.
    Behind(Height),
    /// A validator contradicted itself, and this is the proof.
    Misbehaved(Box<Evidence>),
    /// This replica signs nothing any more, but still follows.
    Silenced(Silence),
    /// This replica stopped for good. An operator has to find out why.
    Halted(Halt),
}
