//! Documents beside the contributions, and what happens to the files of all of them.

pub mod disposal;
pub mod edition;
pub mod holding;
pub mod paper;
pub mod redaction;
pub mod sharing;
