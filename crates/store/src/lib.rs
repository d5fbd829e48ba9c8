//! The ledger on disk.
//!
//! A block is one atomic batch, synced before `Store::commit` returns: header,
//! certificate, entries, nodes of both trees, slots, states and head stand
//! together or not at all. Every value carries a checksum bound to its column
//! and key, and is never handed out without it. Queries run on a `View`, which
//! does not move while blocks are committed.
//!
//! What is kept where is the table in `schema`; why RocksDB is set as it is
//! stands in `settings`. No other crate sees RocksDB.

mod batch;
mod cache;
mod database;
mod earlier;
mod error;
pub mod files;
mod key_filter;
mod merging;
mod pace;
mod packs;
mod page;
mod page_cache;
mod pinned;
mod runs;
mod schema;
mod settings;
mod store;
mod trees;
mod unpacked;
mod value;
mod verify;
mod view;

pub use earlier::EarlierLedger;
pub use error::{Cause, Error, Fault};
pub use merging::start_threads;
pub use page::{ChainLink, Checkpoint, Entries, Evidence, Fate, Mention, Page};
pub use pinned::PinnedView;
pub use schema::{Column, Content, Row};
pub use store::Store;
pub use verify::Verified;
pub use view::View;
