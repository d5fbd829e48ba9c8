//! The protocols that run on a connection with another node.
#![expect(unreachable_code, reason = "libp2p's macro passes on the events of protocols that have none")]

use libp2p::{StreamProtocol, ping, swarm::NetworkBehaviour};
use libp2p_allow_block_list::AllowedPeers;
use libp2p_connection_limits::ConnectionLimits;
use plenary_core::Digest;

use crate::{
    error::Error,
    exchange, gossip,
    identity::Identity,
    limits,
    links::streams,
    topic::{RequestKind, Topic},
};

/// Everything that runs on a connection. The first two refuse a connection
/// before any of the others hears of it.
#[derive(NetworkBehaviour)]
#[behaviour(prelude = "libp2p::swarm::derive_prelude")]
pub(crate) struct Behaviour {
    pub(crate) allowed: libp2p_allow_block_list::Behaviour<AllowedPeers>,
    pub(crate) connections: libp2p_connection_limits::Behaviour,
    pub(crate) agreement: gossip::Behaviour,
    pub(crate) cosignatures: gossip::Behaviour,
    pub(crate) records: gossip::Behaviour,
    pub(crate) links: streams::Behaviour,
    pub(crate) blocks: exchange::Behaviour,
    pub(crate) documents: exchange::Behaviour,
    pub(crate) ping: ping::Behaviour,
}

impl Behaviour {
    pub(crate) fn new(identity: &Identity, ledger: Digest) -> Result<Self, Error> {
        let connections = ConnectionLimits::default()
            .with_max_established_per_peer(Some(limits::CONNECTIONS_PER_PEER))
            .with_max_established(Some(limits::CONNECTIONS))
            .with_max_pending_incoming(Some(limits::INCOMING_HANDSHAKES));
        let gossip = |topic| gossip::behaviour(identity.keypair(), ledger, topic);
        let exchange = |kind: RequestKind| {
            let name = kind.name();
            let protocol = StreamProtocol::try_from_owned(format!("/plenary/{}/{name}/1", ledger.to_hex()));
            protocol.map(exchange::behaviour).map_err(|_| Error::Settings)
        };
        let ping = ping::Config::new().with_interval(limits::PING_INTERVAL).with_timeout(limits::PING_TIME);
        Ok(Self {
            allowed: libp2p_allow_block_list::Behaviour::default(),
            connections: libp2p_connection_limits::Behaviour::new(connections),
            agreement: gossip(Topic::Agreement)?,
            cosignatures: gossip(Topic::Cosignatures)?,
            records: gossip(Topic::Records)?,
            links: streams::Behaviour::new(ledger)?,
            blocks: exchange(RequestKind::Blocks)?,
            documents: exchange(RequestKind::Documents)?,
            ping: ping::Behaviour::new(ping),
        })
    }

    pub(crate) const fn gossip(&mut self, topic: Topic) -> &mut gossip::Behaviour {
        match topic {
            Topic::Agreement => &mut self.agreement,
            Topic::Cosignatures => &mut self.cosignatures,
            Topic::Records => &mut self.records,
        }
    }

    pub(crate) const fn exchange(&mut self, kind: RequestKind) -> &mut exchange::Behaviour {
        match kind {
            RequestKind::Blocks => &mut self.blocks,
            RequestKind::Documents => &mut self.documents,
        }
    }
}
