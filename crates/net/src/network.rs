//! Starting the network: from a configuration to its two ends.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use libp2p::{Swarm, TransportError, swarm};
use plenary_core::Digest;

use crate::{
    behaviour::Behaviour,
    driver::Driver,
    error::Error,
    event::{Events, event_queues},
    gossip,
    handle::{Counters, Handle, check_set, check_statement, command_queues},
    identity::{Identity, Peer},
    limits,
    topic::PerTopic,
    transport::{multiaddr, transport},
};

/// What a node's network needs to know.
#[derive(Clone, Debug)]
pub struct Config {
    /// The ledger's identity; nodes of another ledger share no protocol.
    pub ledger: Digest,
    /// Where to listen. With port 0 the system chooses one.
    pub listen: SocketAddr,
    /// The set: validators and observers. The node itself may be among them.
    pub peers: Vec<Peer>,
    /// What this node's program says of itself to every node that connects.
    pub statement: Vec<u8>,
}

/// The network of a node.
#[derive(Debug)]
pub struct Network;

impl Network {
    /// Starts the network as one task of the current tokio runtime.
    ///
    /// It stops when every `Handle`, or the `Events`, are gone.
    pub fn start(identity: &Identity, config: Config) -> Result<(Handle, Events), Error> {
        check_set(&config.peers)?;
        check_statement(&config.statement)?;
        let behaviour = Behaviour::new(identity, config.ledger)?;
        let mut swarm = Swarm::new(transport(identity)?, behaviour, identity.peer_name().id(), swarm_config());
        swarm
            .listen_on(multiaddr(config.listen))
            .map_err(|error| Error::Listen { address: config.listen, kind: kind(&error) })?;
        let counters = Arc::new(Counters::new());
        let (handle, commands) = command_queues(Arc::clone(&counters));
        let (senders, events) = event_queues();
        let topics = PerTopic::each(|topic| gossip::topic_name(config.ledger, topic).hash());
        let mut driver = Driver::new(swarm, commands, senders, (topics, counters), config.statement);
        driver.set_peers(&config.peers);
        tokio::spawn(driver.run());
        Ok((handle, events))
    }
}

/// A connection stays open while its peer is heard, also when idle.
fn swarm_config() -> swarm::Config {
    swarm::Config::with_tokio_executor()
        .with_idle_connection_timeout(Duration::from_secs(u64::MAX))
        .with_per_connection_event_buffer_size(limits::CONNECTION_EVENTS)
        .with_max_negotiating_inbound_streams(limits::STREAMS_NEGOTIATING)
}

fn kind(error: &TransportError<std::io::Error>) -> std::io::ErrorKind {
    match error {
        TransportError::MultiaddrNotSupported(_) => std::io::ErrorKind::Unsupported,
        TransportError::Other(error) => error.kind(),
    }
}
