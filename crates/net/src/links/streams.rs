//! Opens the streams of a link on every connection, and hands them over with those that the peer opens.

use std::{
    collections::VecDeque,
    future::{Ready, ready},
    sync::Arc,
    task::{Context, Poll},
};

use libp2p::{
    Multiaddr, PeerId, Stream, StreamProtocol,
    core::{Endpoint, InboundUpgrade, OutboundUpgrade, UpgradeInfo, transport::PortUse},
    swarm::{
        ConnectionDenied, ConnectionHandler, ConnectionHandlerEvent, ConnectionId, FromSwarm, NetworkBehaviour,
        StreamUpgradeError, SubstreamProtocol, ToSwarm,
        handler::{ConnectionEvent, DialUpgradeError, FullyNegotiatedInbound, FullyNegotiatedOutbound},
    },
};
use plenary_core::Digest;

use crate::{
    error::Error,
    identity::PeerName,
    limits::{self, Budget},
    topic::Topic,
};

/// What a stream carries. Each has its own, so that records hold up no votes.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Lane {
    /// The messages of a topic.
    Messages(Topic),
    /// The peers that the sender is connected with, whenever they change.
    Neighbours,
    /// What the sender says of itself.
    Statements,
}

impl Lane {
    pub(crate) const ALL: [Self; 5] = [
        Self::Messages(Topic::Agreement),
        Self::Messages(Topic::Cosignatures),
        Self::Messages(Topic::Records),
        Self::Neighbours,
        Self::Statements,
    ];

    const fn name(self) -> &'static str {
        match self {
            Self::Messages(topic) => topic.name(),
            Self::Neighbours => "neighbours",
            Self::Statements => "statements",
        }
    }

    pub(crate) const fn budget(self) -> Budget {
        match self {
            Self::Messages(topic) => Budget::of(topic),
            Self::Neighbours => limits::NEIGHBOURS,
            Self::Statements => limits::STATEMENTS,
        }
    }

    /// Nodes that would not understand each other on a lane do not open it, and gossip.
    const fn version(self) -> u8 {
        match self {
            Self::Messages(Topic::Records) => 2,
            Self::Messages(Topic::Agreement | Topic::Cosignatures) | Self::Neighbours | Self::Statements => 1,
        }
    }
}

/// Who writes to a stream; the other one reads.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Writer {
    Own,
    Peer,
}

/// A stream whose protocol is agreed.
#[derive(Debug)]
pub(crate) struct Opened {
    pub(crate) peer: PeerName,
    pub(crate) connection: ConnectionId,
    pub(crate) lane: Lane,
    pub(crate) writer: Writer,
    pub(crate) stream: Stream,
}

/// A lane and the name of its protocol.
#[derive(Clone, Debug)]
pub(crate) struct Protocol(Lane, StreamProtocol);

impl AsRef<str> for Protocol {
    fn as_ref(&self) -> &str {
        self.1.as_ref()
    }
}

/// The protocols that a stream may have.
#[derive(Clone, Debug)]
pub(crate) struct Protocols(Arc<[Protocol]>);

impl UpgradeInfo for Protocols {
    type Info = Protocol;
    type InfoIter = Vec<Protocol>;

    fn protocol_info(&self) -> Vec<Protocol> {
        self.0.to_vec()
    }
}

impl InboundUpgrade<Stream> for Protocols {
    type Output = (Lane, Stream);
    type Error = !;
    type Future = Ready<Result<Self::Output, !>>;

    fn upgrade_inbound(self, stream: Stream, Protocol(lane, _): Protocol) -> Self::Future {
        ready(Ok((lane, stream)))
    }
}

impl OutboundUpgrade<Stream> for Protocols {
    type Output = (Lane, Stream);
    type Error = !;
    type Future = Ready<Result<Self::Output, !>>;

    fn upgrade_outbound(self, stream: Stream, Protocol(lane, _): Protocol) -> Self::Future {
        ready(Ok((lane, stream)))
    }
}

/// The behaviour that does so.
pub(crate) struct Behaviour {
    protocols: Protocols,
    opened: VecDeque<Opened>,
}

impl Behaviour {
    pub(crate) fn new(ledger: Digest) -> Result<Self, Error> {
        let protocol = |lane: Lane| {
            let name = format!("/plenary/{}/link/{}/{}", ledger.to_hex(), lane.name(), lane.version());
            StreamProtocol::try_from_owned(name).map(|name| Protocol(lane, name)).map_err(|_| Error::Settings)
        };
        let protocols = Protocols(Lane::ALL.into_iter().map(protocol).collect::<Result<_, _>>()?);
        Ok(Self { protocols, opened: VecDeque::new() })
    }

    fn handler(&self, connection: ConnectionId, peer: PeerId) -> Handler {
        Handler {
            peer: PeerName::from_id(peer),
            connection,
            unopened: self.protocols.0.to_vec(),
            awaited: self.protocols.clone(),
            opened: VecDeque::new(),
        }
    }
}

impl NetworkBehaviour for Behaviour {
    type ConnectionHandler = Handler;
    type ToSwarm = Opened;

    fn handle_established_inbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        _: &Multiaddr,
        _: &Multiaddr,
    ) -> Result<Handler, ConnectionDenied> {
        Ok(self.handler(connection, peer))
    }

    fn handle_established_outbound_connection(
        &mut self,
        connection: ConnectionId,
        peer: PeerId,
        _: &Multiaddr,
        _: Endpoint,
        _: PortUse,
    ) -> Result<Handler, ConnectionDenied> {
        Ok(self.handler(connection, peer))
    }

    fn on_connection_handler_event(&mut self, _: PeerId, _: ConnectionId, opened: Opened) {
        self.opened.push_back(opened);
    }

    fn on_swarm_event(&mut self, _: FromSwarm<'_>) {}

    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Opened, !>> {
        self.opened.pop_front().map_or(Poll::Pending, |opened| Poll::Ready(ToSwarm::GenerateEvent(opened)))
    }
}

/// Its part on one connection.
pub(crate) struct Handler {
    peer: PeerName,
    connection: ConnectionId,
    unopened: Vec<Protocol>,
    /// The lanes that the peer has yet to open. It opens each once: another stream would bring a budget of its own.
    awaited: Protocols,
    opened: VecDeque<Opened>,
}

impl ConnectionHandler for Handler {
    type FromBehaviour = !;
    type ToBehaviour = Opened;
    type InboundProtocol = Protocols;
    type OutboundProtocol = Protocols;
    type InboundOpenInfo = ();
    type OutboundOpenInfo = Protocol;

    fn listen_protocol(&self) -> SubstreamProtocol<Protocols> {
        SubstreamProtocol::new(self.awaited.clone(), ())
    }

    fn on_behaviour_event(&mut self, event: !) {
        match event {}
    }

    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ConnectionHandlerEvent<Protocols, Protocol, Opened>> {
        if let Some(opened) = self.opened.pop_front() {
            return Poll::Ready(ConnectionHandlerEvent::NotifyBehaviour(opened));
        }
        let Some(protocol) = self.unopened.pop() else { return Poll::Pending };
        let protocol = SubstreamProtocol::new(Protocols([protocol.clone()].into()), protocol);
        Poll::Ready(ConnectionHandlerEvent::OutboundSubstreamRequest { protocol })
    }

    /// An older program refuses every lane, and goes on hearing gossip.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the library may add events; none of them concerns us")]
    fn on_connection_event(&mut self, event: ConnectionEvent<'_, Protocols, Protocols, (), Protocol>) {
        let (writer, (lane, stream)) = match event {
            ConnectionEvent::FullyNegotiatedOutbound(FullyNegotiatedOutbound { protocol, .. }) => {
                (Writer::Own, protocol)
            }
            ConnectionEvent::FullyNegotiatedInbound(FullyNegotiatedInbound { protocol, .. })
                if self.awaited.0.iter().any(|awaited| awaited.0 == protocol.0) =>
            {
                self.awaited.0 = self.awaited.0.iter().filter(|awaited| awaited.0 != protocol.0).cloned().collect();
                (Writer::Peer, protocol)
            }
            // The line is full. Without this lane the node would gossip, and fill it, for as long as it is connected.
            ConnectionEvent::DialUpgradeError(DialUpgradeError { info, error: StreamUpgradeError::Timeout }) => {
                tracing::debug!(peer = %self.peer, lane = info.0.name(), "a lane has not opened in time");
                return self.unopened.push(info);
            }
            _ => return,
        };
        self.opened.push_back(Opened { peer: self.peer, connection: self.connection, lane, writer, stream });
    }
}

#[cfg(test)]
mod tests {
    use std::{iter, task::Waker};

    use super::*;

    /// The lanes that the handler asks to open now.
    fn asked(handler: &mut Handler) -> Vec<Protocol> {
        let next = || {
            let event = handler.poll(&mut Context::from_waker(Waker::noop()));
            let Poll::Ready(ConnectionHandlerEvent::OutboundSubstreamRequest { protocol }) = event else { return None };
            Some(protocol.into_upgrade().1)
        };
        iter::from_fn(next).collect()
    }

    #[test]
    fn a_lane_that_was_late_is_opened_again_and_one_that_was_refused_is_not() {
        let behaviour = Behaviour::new(Digest::ZERO).unwrap();
        let mut handler = behaviour.handler(ConnectionId::new_unchecked(0), PeerId::random());
        let [late, refused, ..]: [Protocol; Lane::ALL.len()] = asked(&mut handler).try_into().unwrap();
        let lane = late.0;
        for (info, error) in [(late, StreamUpgradeError::Timeout), (refused, StreamUpgradeError::NegotiationFailed)] {
            handler.on_connection_event(ConnectionEvent::DialUpgradeError(DialUpgradeError { info, error }));
        }
        assert_eq!(Vec::from_iter(asked(&mut handler).iter().map(|protocol| protocol.0)), [lane]);
    }
}
