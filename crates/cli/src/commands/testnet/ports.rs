//! The ports of a network's nodes: the usual ones or, where those are taken, others.

use std::{
    io::ErrorKind,
    net::{Ipv4Addr, SocketAddr, TcpListener, UdpSocket},
};

use plenary_node::config::Config;

use crate::problem::TestnetProblem;

/// The usual port of the first node for members; that of the next one follows.
const WEB: u16 = 8_645;

/// The usual port of the first node for other nodes.
const NET: u16 = 26_701;

/// The usual port where the first node is watched.
const OPS: u16 = 9_645;

/// How many other ports are tried before the search is given up.
const TRIES: u16 = 200;

/// Where a node listens, on this machine alone.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Ports {
    /// For members.
    pub web: SocketAddr,
    /// For other nodes.
    pub net: SocketAddr,
    /// For health and figures.
    pub ops: SocketAddr,
}

impl Ports {
    /// The usual ones of the node at a place, counted from 0.
    pub fn usual(at: u16) -> Self {
        let port = |first: u16| address(first.saturating_add(at));
        Self { web: port(WEB), net: port(NET), ops: port(OPS) }
    }

    /// Those of a node.
    pub fn of(config: &Config) -> Self {
        Self { web: config.web.listen, net: config.net.listen, ops: config.ops.listen }
    }

    /// Whether nothing listens on any of them.
    pub fn are_free(self) -> bool {
        self.numbers().all(is_free)
    }

    fn numbers(self) -> impl Iterator<Item = u16> {
        [self.web, self.net, self.ops].into_iter().map(|address| address.port())
    }
}

/// Ports that were found free, and that no other network finds free until this is dropped.
///
/// A node listens some time after its port was chosen. Until then the UDP port of the same number is held for it: that
/// is in no node's way, holds for all users of the machine, and ends with this process.
#[derive(Default)]
pub struct Reservation {
    /// Without a socket where the system allows none.
    held: Vec<(u16, Option<UdpSocket>)>,
    moved: Vec<String>,
}

impl Reservation {
    /// A line on each port that was found in the place of a usual one.
    pub fn moved(&self) -> &[String] {
        &self.moved
    }

    /// Reserves a node's ports, or names the first that is taken.
    pub fn keep(&mut self, ports: Ports) -> Result<(), u16> {
        // Nodes at different addresses may have the same number.
        ports.numbers().find(|port| !self.has(*port) && !self.reserve(*port)).map_or(Ok(()), Err)
    }

    /// Reserves ports for each node.
    pub fn find(&mut self, names: &[String]) -> Result<Vec<Ports>, TestnetProblem> {
        let mut found = Vec::new();
        for (at, name) in (0..).zip(names) {
            let usual = Ports::usual(at);
            let mut near = |port| self.near(port, name);
            found.push(Ports { web: near(usual.web)?, net: near(usual.net)?, ops: near(usual.ops)? });
        }
        Ok(found)
    }

    /// The usual port or, if that is taken, one well above it that is free.
    fn near(&mut self, usual: SocketAddr, name: &str) -> Result<SocketAddr, TestnetProblem> {
        let usual = usual.port();
        let mut candidates = (0..TRIES).map(|step| usual.saturating_add(step.saturating_mul(10)));
        let free = candidates.find(|port| !self.has(*port) && self.reserve(*port));
        let port = free.ok_or(TestnetProblem::NoPort(usual))?;
        if port != usual {
            self.moved.push(format!("{name}: port {usual} is taken, {port} is used"));
        }
        Ok(address(port))
    }

    fn has(&self, port: u16) -> bool {
        self.held.iter().any(|(held, _)| *held == port)
    }

    fn reserve(&mut self, port: u16) -> bool {
        // First, since to try the port itself would take it from a node that is just beginning to listen.
        let socket = UdpSocket::bind(address(port));
        let is_taken = socket.as_ref().is_err_and(|error| error.kind() == ErrorKind::AddrInUse) || !is_free(port);
        if !is_taken {
            self.held.push((port, socket.ok()));
        }
        !is_taken
    }
}

fn is_free(port: u16) -> bool {
    TcpListener::bind(address(port)).is_ok()
}

fn address(port: u16) -> SocketAddr {
    SocketAddr::from((Ipv4Addr::LOCALHOST, port))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_is_replaced_and_said() {
        let held = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let usual = held.local_addr().unwrap();
        let mut search = Reservation::default();
        let found = search.near(usual, "operator-a").unwrap();
        assert!(found.port() != usual.port() && is_free(found.port()));
        let said = format!("operator-a: port {} is taken, {} is used", usual.port(), found.port());
        assert_eq!(search.moved, [said]);
        assert_ne!(search.near(usual, "regulator-b").unwrap(), found, "a port is given once");
        assert_eq!(search.keep(Ports { web: found, net: usual, ops: found }), Err(usual.port()));
    }

    #[test]
    fn a_port_is_no_other_networks_before_its_node_listens() {
        let (mut first, mut second) = (Reservation::default(), Reservation::default());
        // Apart from the ports of nodes and of other tests.
        let port = first.near(address(7_000), "secretariat").unwrap();
        assert_eq!(second.keep(Ports { web: port, net: port, ops: port }), Err(port.port()));
        assert_ne!(second.near(port, "secretariat").unwrap(), port);
    }
}
