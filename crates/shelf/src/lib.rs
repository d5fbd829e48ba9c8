//! Documents on a node's disk: files that are named by their SHA-256.
//!
//! ```text
//! documents/2c26b46b…                      a whole document
//! documents/arriving/2c26b46b…             the beginning of one that was cut off
//! documents/arriving/2c26b46b….7           one that comes in now
//! documents/arriving/2c26b46b….destroyed   one that is being overwritten
//! ```
//!
//! A file has its name only once all its bytes are on the disk and have the
//! digest that the name says, so whatever cuts a node off leaves no half
//! document behind, and who sent the bytes does not matter. Documents are no
//! values of the database, since what is deleted there stays in its files for a
//! while. They stop before the disk is as full as the node minds.

mod error;
mod shelf;
mod stock;

pub use error::ShelfError;
pub use shelf::{Limits, Shelf, StoredDocument, arrival::Arrival};
pub use stock::{Condition, take_stock};
