//! A secretariat's work beside the ledger: it invites people, knows their names, and tells them what concerns them.
//!
//! Names and addresses stand in the vault and in the invitations beside it, and in no other file that is written here.
//! Nothing here decides anything: what counts is what people sign. All of it may block.

pub mod code;
pub mod dates;
pub mod error;
mod file;
pub mod invitation;
pub mod joining;
pub mod mail;
mod office;
pub mod peers;
pub mod subscription;

pub use office::{Office, Settings};

/// A day, in milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
