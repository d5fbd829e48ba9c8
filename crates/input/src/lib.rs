//! What people type and save, read in one way for commands and pages: texts, times, tables and lists of participants.
//!
//! Nothing is guessed, since what is misread stays in the ledger for ever. What is wrong in a table is told by its
//! place, never by what stands there.

pub mod attendance;
pub mod cell;
pub mod error;
pub mod export;
pub mod isolated;
pub mod list;
pub mod media_type;
pub mod personal_data;
pub mod random;
pub mod saved;
pub mod sheet;
pub mod timezone;
pub mod words;
