//! Methods about the ledger: its end, its blocks, and what it is founded on.

use plenary_core::{Clock, Height, TreeHead};
use plenary_procedure::execute::Head;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number, Time},
    methods::{
        Arguments, CURSOR, Cursor, Kind, LIMIT, Method, Order, Page, ledger::record::text, methods, optional, required,
    },
    reason::Reason,
    view::{self, BlockView, View},
};

pub mod completeness;
pub(crate) mod preview;
pub(crate) mod proof;
pub(crate) mod record;
pub(crate) mod record_type;
pub(crate) mod sequel;
pub(crate) mod submission;

/// Where ledger time comes from.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ClockWord {
    /// The validators' clocks.
    Wall,
    /// The records' own claims: history is replayed, and times prove nothing.
    Replay,
}

/// The size and root of an RFC 9162 tree.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Tree {
    /// Number of leaves.
    pub size: Number,
    /// Root hash.
    pub root: Hash,
}

/// The end of the ledger.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct LedgerHead {
    /// The last block.
    pub height: Number,
    /// Its ledger time.
    pub time: Time,
    /// Its name.
    pub block: Hash,
    /// The validators' epoch.
    pub epoch: Number,
    /// SHA-256 of the policy in force.
    pub policy: Hash,
    /// The log.
    pub log: Tree,
    /// The subjects' slots.
    pub slots: Tree,
    /// Leaf hash of the seal that closes the block.
    pub seal: Hash,
}

/// A block in a list.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct BlockLine {
    /// Its position.
    pub height: Number,
    /// Its ledger time.
    pub time: Time,
    /// Its name.
    pub id: Hash,
    /// Who built it; absent for genesis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposer: Option<String>,
    /// How many records it holds.
    pub records: Number,
}

/// A block.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Block {
    /// Its position.
    pub height: Number,
    /// Its ledger time.
    pub time: Time,
    /// Its name.
    pub id: Hash,
    /// The block before; absent for genesis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<Hash>,
    /// Who built it; absent for genesis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proposer: Option<String>,
    /// The validators' epoch.
    pub epoch: Number,
    /// SHA-256 of the policy in force.
    pub policy: Hash,
    /// The log after it.
    pub log: Tree,
    /// The subjects' slots after it.
    pub slots: Tree,
    /// Index of its first entry.
    pub first: Number,
    /// Index of the seal that closes it.
    pub seal: Number,
    /// Leaf hash of the seal before.
    pub previous_seal: Hash,
    /// Its records, in their order.
    pub records: Vec<Hash>,
    /// The validators whose signatures made it final.
    pub signers: Vec<String>,
}

/// A signed head of the log.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Checkpoint {
    /// The block that it closes.
    pub height: Number,
    /// The log's size.
    pub size: Number,
    /// The log's root.
    pub root: Hash,
    /// The C2SP tlog-checkpoint.
    pub text: String,
}

/// What the ledger is founded on.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Genesis {
    /// The ledger's identity: the leaf hash of the line.
    pub ledger: Hash,
    /// The genesis line, with its line feed.
    pub line: String,
    /// The policy in force (C2SP tlog-policy).
    pub policy: String,
    /// The origin of the checkpoints.
    pub origin: String,
    /// Where time comes from.
    pub clock: ClockWord,
    /// When the ledger begins.
    pub time: Time,
    /// What people should know of this ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<String>,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// The end of the ledger: its last block, and the roots after it.
        "ledger_getHead" [] [] => read head;
        /// A block, with the ids of its records.
        "ledger_getBlock" [required("height", Kind::Number, "The block's position; genesis is 0.")]
            [NO_SUCH_BLOCK, HISTORY_NOT_HERE] => read block;
        /// The blocks, page by page.
        "ledger_listBlocks" [
            optional("order", Kind::Order, "Which end comes first; the oldest if absent."),
            LIMIT,
            CURSOR,
        ] [PAGE_TOO_LARGE, BAD_CURSOR, HISTORY_NOT_HERE] => read list_blocks;
        /// The last head of the log that a quorum of validators has signed.
        "ledger_getCheckpoint" [] [NOT_COSIGNED] => read checkpoint;
        /// What the ledger is founded on, and the policy in force: an auditor's trust anchor.
        "ledger_getGenesis" [] [] => read genesis;
    }
}

fn head(view: &dyn View, _: &Arguments) -> Result<LedgerHead, Fault> {
    Ok(view.head()?.into())
}

fn block(view: &dyn View, arguments: &Arguments) -> Result<Block, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_BLOCK, "the ledger has no block at this height");
    let height = arguments.height("height").ok_or_else(absent)?;
    let BlockView { id, parent, log, seal, records, signers } = view.block(height)?.ok_or_else(absent)?;
    Ok(Block {
        height: seal.height.into(),
        time: Time(seal.time),
        id: Hash(*id.digest()),
        parent: parent.map(|parent| Hash(*parent.digest())),
        proposer: seal.proposer.map(|name| name.to_string()),
        epoch: Number(seal.epoch),
        policy: Hash(seal.policy),
        log: log.into(),
        slots: seal.slots.into(),
        first: Number(seal.first),
        seal: Number(seal.first.saturating_add(seal.count)),
        previous_seal: Hash(seal.prev),
        records: records.into_iter().map(Hash).collect(),
        signers: signers.iter().map(ToString::to_string).collect(),
    })
}

fn list_blocks(view: &dyn View, arguments: &Arguments) -> Result<Page<BlockLine>, Fault> {
    let order = arguments.order("order");
    let scope = match order {
        Order::Oldest => "blocks",
        Order::Newest => "blocks newest",
    };
    let cursor = Cursor::of(view, arguments, scope)?;
    let mut next = match order {
        Order::Oldest => cursor.number_or(0)?,
        Order::Newest => cursor.number_or(cursor.height)?,
    };
    let mut items = Vec::new();
    let mut more = next <= cursor.height;
    while more && items.len() < arguments.limit() {
        let unsound = || Fault::new(Reason::INTERNAL, "a block within the ledger cannot be found");
        let block = Height::new(next).map(|height| view.outline(height)).transpose()?.flatten().ok_or_else(unsound)?;
        items.push(block_line(block));
        more = match order {
            Order::Oldest => {
                next = next.saturating_add(1);
                next <= cursor.height
            }
            Order::Newest => {
                let more = next > 0;
                next = next.saturating_sub(1);
                more
            }
        };
    }
    Ok(cursor.page(items, more.then(|| next.to_string()), scope))
}

fn block_line(block: BlockView) -> BlockLine {
    BlockLine {
        height: block.seal.height.into(),
        time: Time(block.seal.time),
        id: Hash(*block.id.digest()),
        proposer: block.seal.proposer.map(|name| name.to_string()),
        records: Number(block.seal.count),
    }
}

fn checkpoint(view: &dyn View, _: &Arguments) -> Result<Checkpoint, Fault> {
    let checkpoint = view.checkpoint()?.ok_or(view::ViewError::NotCosigned)?;
    Ok(Checkpoint {
        height: checkpoint.height.into(),
        size: Number(checkpoint.head.size),
        root: Hash(checkpoint.head.root),
        text: checkpoint.text,
    })
}

fn genesis(view: &dyn View, _: &Arguments) -> Result<Genesis, Fault> {
    let ledger = view.ledger();
    let genesis = ledger.genesis();
    Ok(Genesis {
        ledger: Hash(ledger.id()),
        line: text(ledger.line().to_vec())?,
        policy: view.policy()?,
        origin: genesis.origin.clone(),
        clock: ClockWord::from(genesis.clock),
        time: Time(genesis.time),
        notice: genesis.notice.clone(),
    })
}

impl From<Clock> for ClockWord {
    fn from(clock: Clock) -> Self {
        match clock {
            Clock::Wall => Self::Wall,
            Clock::Replay => Self::Replay,
        }
    }
}

impl From<TreeHead> for Tree {
    fn from(head: TreeHead) -> Self {
        Self { size: Number(head.size), root: Hash(head.root) }
    }
}

impl From<Head> for LedgerHead {
    fn from(head: Head) -> Self {
        Self {
            height: head.height.into(),
            time: Time(head.time),
            block: Hash(*head.block.digest()),
            epoch: Number(head.epoch),
            policy: Hash(head.policy),
            log: head.log.into(),
            slots: head.slots.into(),
            seal: Hash(head.seal),
        }
    }
}
