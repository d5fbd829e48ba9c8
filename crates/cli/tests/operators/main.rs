//! What operators do and meet, typed at a machine of their own: real processes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a failing test may panic")]
#![allow(clippy::indexing_slicing, clippy::arithmetic_side_effects, reason = "a test may do so")]

mod backup;
mod doctor;
mod machine;
mod readiness;
mod testnet;
mod trouble;
#[path = "../typed/mod.rs"]
mod typed;
mod upgrade;
mod watching;
