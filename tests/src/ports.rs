//! Ports for programs that a test starts.
//!
//! A port that the system has chosen is free again until the program takes it, and the system may give it to another
//! test meanwhile. So they are counted out, below those that it chooses from.

use std::{
    net::{Ipv4Addr, SocketAddr, TcpListener},
    process,
    sync::atomic::{AtomicU32, Ordering},
};

/// Above the usual ports of nodes for members and watchers, below those for other nodes.
const FIRST: u32 = 12_000;
const PORTS: u32 = 14_000;

/// How far apart processes begin that run at once.
const OF_A_PROCESS: u32 = 200;

static GIVEN: AtomicU32 = AtomicU32::new(0);

/// An address on this machine where nothing listens, and that no other test of this process gets.
pub fn free() -> SocketAddr {
    let address = |_| {
        let number = process::id() % PORTS * OF_A_PROCESS + GIVEN.fetch_add(1, Ordering::Relaxed);
        SocketAddr::from((Ipv4Addr::LOCALHOST, u16::try_from(FIRST + number % PORTS).unwrap()))
    };
    (0..PORTS).map(address).find(|address| TcpListener::bind(address).is_ok()).expect("a free port")
}
