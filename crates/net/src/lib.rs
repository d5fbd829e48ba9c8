//! The network of a ledger: gossip and catch-up among the nodes of one set.
//!
//! Payloads are opaque bytes here; the node decodes and judges them. No node
//! outside the set of known peers opens a protocol, none is discovered, and
//! every queue, frame, rate and wait has its bound in `limits`.
//!
//! ```text
//! Handle ── commands, one bounded queue per topic ──▶ Driver (one task)
//! Events ◀── one bounded queue per topic ──────────── owns the swarm
//! ```
//!
//! Messages go over `links` where these reach everybody, and by `gossip` where not. Either way each topic has
//! streams of its own, so that a flood of records neither delays nor displaces what validators agree with.

mod behaviour;
mod bucket;
mod driver;
mod error;
mod event;
mod exchange;
mod gossip;
mod handle;
mod identity;
pub mod limits;
mod links;
mod members;
mod multiplexer;
mod network;
mod redial;
mod silence;
mod topic;
mod transport;

pub use error::{Error, Misbehaviour, RequestFailure};
pub use event::{Event, Events, MessageId, QueryId, RequestId};
pub use handle::{Counts, Handle, TopicCounts};
pub use identity::{Identity, Peer, PeerName};
pub use limits::PEERS;
pub use network::{Config, Network};
pub use topic::{RequestKind, Topic};
