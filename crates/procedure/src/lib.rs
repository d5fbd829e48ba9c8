//! The group's procedure: what a record changes, what the rules find, and why one is refused.
//!
//! `apply` takes one record file and a view of the state before it, and gives
//! the outcome or a refusal. Ledger time comes with the context; nothing here
//! reads a clock, a file or a time-zone table, and every collection is ordered,
//! so that every validator and every verifier finds the same.
//!
//! `state` is what the ledger knows of each noun, and depends on no rule. The
//! folders above it hold what records do, by subject; each type of record is
//! described once, beside the function that applies it (`act::definition`), and
//! `types` lists them. `rules` is the table of rules that findings cite.

pub mod act;
pub mod apply;
pub mod contribution;
pub mod correction;
pub mod deliverable;
pub mod document;
pub mod execute;
pub mod form;
pub mod group;
pub mod liaison;
pub mod meeting;
pub mod parent;
pub mod patent;
pub mod people;
pub mod preview;
pub mod record;
pub mod replay;
pub mod rules;
mod signing;
pub mod state;
pub mod types;
pub mod validators;
pub mod values;
