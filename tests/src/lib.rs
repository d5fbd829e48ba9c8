//! What the tests of all crates share: a ledger in memory and a node that shows it, a peer that keeps no limit, a
//! disk that loses its power, a browser, other people's programs, the rules' tables, and the simulator.
#![allow(
    clippy::arithmetic_side_effects,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::unwrap_used,
    reason = "a failing test may panic"
)]

pub mod chromium;
pub mod disk;
pub mod documents;
pub mod group;
pub mod hands;
pub mod keys;
pub mod ledger;
pub mod markup;
pub mod mutation;
pub mod node;
pub mod openssh;
pub mod others;
pub mod passkey;
pub mod peer;
pub mod ports;
pub mod random;
pub mod records;
pub mod schema;
pub mod simulator;
pub mod skip;
pub mod tables;
pub mod walk;
