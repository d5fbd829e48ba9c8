//! Methods about the node and the validators.

use plenary_core::{policy::quorum_of, record::FILE_BYTES_MAX};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number, Time, length},
    limits,
    methods::{
        Arguments, Context, Method, Reply,
        ledger::{ClockWord, LedgerHead},
        methods,
    },
    view::{self, Check, Phase, Reach, Seat, View},
};

pub mod contradiction;
pub mod validator;

/// What a node is doing.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PhaseWord {
    /// It has every block that it knows to be final.
    Live,
    /// It fetches blocks.
    Syncing,
    /// It has stopped taking part and serves reads.
    Halted,
}

/// What a node says of itself.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct NodeStatus {
    /// The node's name.
    pub name: String,
    /// Whether it has a seat.
    pub seat: Seat,
    /// What it is doing.
    pub phase: PhaseWord,
    /// The block up to which it catches up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target_height: Option<Number>,
    /// Whether all checks of `node_getHealth` hold.
    pub ready: bool,
    /// Records that were sent here and wait for a block.
    pub waiting: Number,
    /// The ledger's identity.
    pub ledger: Hash,
    /// The origin of its checkpoints.
    pub origin: String,
    /// Where its time comes from.
    pub clock: ClockWord,
    /// What people should know of this ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<String>,
    /// Validators in force.
    pub validators: Number,
    /// How many of them must agree.
    pub quorum: Number,
    /// How many of them are reachable from here, this node among them.
    pub reachable: Number,
    /// The end of the ledger.
    pub head: LedgerHead,
    /// The documents that the ledger names, once the node has gone through them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub documents: Option<DocumentCounts>,
    /// The size of the largest document that the node keeps, in bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub document_bytes_max: Option<Number>,
    /// The version of the software.
    pub version: String,
}

/// How many documents the ledger names, and how they fare on the node.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct DocumentCounts {
    /// All of them, also lists with names that other validators keep.
    pub named: Number,
    /// Those that the node holds.
    pub held: Number,
    /// Those that it should hold, and does not.
    pub missing: Number,
    /// Those that the ledger has erased.
    pub erased: Number,
}

/// Whether a node is of use, and why not.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Health {
    /// Whether every check holds.
    pub ready: bool,
    /// What is looked at.
    pub checks: Vec<HealthCheck>,
}

/// One thing that must hold for a node to be of use.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HealthCheck {
    /// A short name.
    pub name: String,
    /// Whether it holds.
    pub holds: bool,
    /// What is so, in words.
    pub words: String,
    /// Since when.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Time>,
}

/// Which software a node runs.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Version {
    /// The version of the program.
    pub version: String,
    /// The version of the protocol between nodes.
    pub protocol: Number,
}

/// How much a node takes and gives at once, and the ledger's own times.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ConfigSummary {
    /// Calls per second that one address may make for as long as it likes; each of a batch counts, and one that takes
    /// much work counts as several.
    pub calls_per_second: Number,
    /// Calls that one address may make at once.
    pub calls_at_once: Number,
    /// The most calls in one batch.
    pub batch_max: Number,
    /// The most bytes of a call or a batch.
    pub body_bytes_max: Number,
    /// The most bytes of a record file.
    pub record_bytes_max: Number,
    /// The most items on a page.
    pub page_max: Number,
    /// The longest wait that a call may ask for, in milliseconds.
    pub wait_ms_max: Number,
    /// The most subscriptions of one websocket.
    pub subscriptions_max: Number,
    /// How often an idle ledger closes an empty block, in seconds.
    pub heartbeat_s: Number,
    /// How long after a deadline what was signed in time is on time, in seconds.
    pub grace_s: Number,
}

/// A node that is connected to this one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Peer {
    /// The identity that its connection has shown.
    pub id: String,
    /// The validator that it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub validator: Option<String>,
    /// The last height that it says it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub height: Option<Number>,
    /// Since when it is connected.
    pub since: Time,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// What the node says of itself: its seat, what it is doing, where its ledger ends, and how many documents it
        /// holds.
        "node_getStatus" [] [] => read status;
        /// Whether the node is of use, check by check.
        "node_getHealth" [] [] => read health;
        /// Which software and which protocol the node runs.
        "node_getVersion" [] [] => read version;
        /// The nodes that are connected to this one.
        "node_listPeers" [] [] => read peers;
        /// The validators in force, and how this node sees each of them.
        "validator_list" [] [] => read validator::list;
        /// What a client needs to know of the node's settings: how much it takes and gives at once.
        "node_getConfigSummary" [] [] => wait config;
    }
}

fn status(view: &dyn View, _: &Arguments) -> Result<NodeStatus, Fault> {
    let status = view.status()?;
    let genesis = view.ledger().genesis();
    let validators = view.validators()?;
    let (phase, target_height) = match status.phase {
        Phase::Live => (PhaseWord::Live, None),
        Phase::Syncing { target } => (PhaseWord::Syncing, Some(target.into())),
        Phase::Halted => (PhaseWord::Halted, None),
    };
    let reachable = validators.iter().filter(|validator| validator.reach != Reach::Unreachable).count();
    Ok(NodeStatus {
        name: status.name,
        seat: status.seat,
        phase,
        target_height,
        ready: status.checks.iter().all(|check| check.holds),
        waiting: Number(status.waiting),
        ledger: Hash(view.ledger().id()),
        origin: genesis.origin.clone(),
        clock: ClockWord::from(genesis.clock),
        notice: genesis.notice.clone(),
        validators: length(validators.len()),
        quorum: length(quorum_of(validators.len())),
        reachable: length(reachable),
        head: status.head.into(),
        documents: view.documents()?.map(documents),
        document_bytes_max: Some(Number(status.document_bytes_max)),
        version: view.software().version.to_owned(),
    })
}

fn documents(counts: view::DocumentCounts) -> DocumentCounts {
    let [named, held, missing, erased] = [counts.named(), counts.held, counts.missing, counts.erased].map(Number);
    DocumentCounts { named, held, missing, erased }
}

/// Whether the node is of use, check by check.
fn health(view: &dyn View, _: &Arguments) -> Result<Health, Fault> {
    let checks = view.status()?.checks;
    let ready = checks.iter().all(|check| check.holds);
    let line = |check: Check| HealthCheck {
        name: check.name.to_owned(),
        holds: check.holds,
        words: check.words,
        since: check.since.map(Time),
    };
    Ok(Health { ready, checks: checks.into_iter().map(line).collect() })
}

#[expect(clippy::unnecessary_wraps, reason = "methods share one signature")]
fn version(view: &dyn View, _: &Arguments) -> Result<Version, Fault> {
    let software = view.software();
    Ok(Version { version: software.version.to_owned(), protocol: Number(software.protocol.into()) })
}

fn config(context: Context, _: Arguments) -> Reply<ConfigSummary> {
    Box::pin(async move {
        let genesis = context.view.ledger().genesis();
        Ok(ConfigSummary {
            calls_per_second: Number(context.rate.per_second.into()),
            calls_at_once: Number(context.rate.burst.into()),
            batch_max: length(limits::BATCH_MAX),
            body_bytes_max: length(limits::BODY_BYTES_MAX),
            record_bytes_max: length(FILE_BYTES_MAX),
            page_max: length(limits::PAGE_MAX),
            wait_ms_max: Number(limits::WAIT_MS_MAX),
            subscriptions_max: length(limits::SUBSCRIPTIONS_MAX),
            heartbeat_s: Number(genesis.heartbeat_s),
            grace_s: Number(genesis.grace_s),
        })
    })
}

fn peers(view: &dyn View, _: &Arguments) -> Result<Vec<Peer>, Fault> {
    let peers = view.peers()?.into_iter().map(|peer| Peer {
        id: peer.id,
        validator: peer.validator.map(|name| name.to_string()),
        height: peer.height.map(Number::from),
        since: Time(peer.since),
    });
    Ok(peers.collect())
}
