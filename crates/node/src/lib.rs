//! A Plenary node: one loop over the replica, the store, the network and the RPC.
//!
//! It pauses before its disk is full (`disk_reserve_mib` in `node.toml`), and goes
//! on by itself once there is room.

mod attestor;
mod checkpoints;
pub mod clock;
pub mod config;
mod documents;
mod dossiers;
pub mod error;
pub mod home;
pub mod log;
mod node;
mod office;
mod opening;
pub mod operations;
mod peers;
pub mod process;
mod shared;
pub mod shell;
mod signer;
mod start;
mod states;
#[cfg(test)]
mod testing;
mod validators;
mod vault;
mod view;

pub use office::check_mail;
pub use opening::{
    Mode,
    rebuild::{Listener, Progress, quietly},
};
pub use start::{Started, run};
pub use validators::preparation::prepare;

/// The name on the network of the node with this public key, unless it is no sound one.
pub fn peer_name(key: &[u8; 32]) -> Option<String> {
    plenary_net::PeerName::of_key(key).ok().map(|name| name.to_string())
}
