//! Links: streams on which a node sends its own messages to a peer, unsigned, since Noise has shown whose they are.
//!
//! What comes this way proves nothing to a third node, and is passed on to none. So links are used only while nobody
//! depends on messages being passed on: every peer that is connected has a link, and none of them is connected with a
//! node that has not. Otherwise messages are gossiped, signed. A peer that lies about its neighbours gains nothing:
//! it could as well keep what it hears to itself.

pub(crate) mod lanes;
pub(crate) mod streams;

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    sync::Arc,
};

use libp2p::{Stream, swarm::ConnectionId};
use tokio::{
    sync::mpsc,
    task::{AbortHandle, JoinSet},
};

use self::{
    lanes::{Inbox, Neighbours, Outgoing},
    streams::Lane,
};
use crate::{
    exchange::claims_too_much,
    identity::PeerName,
    limits::{self, Budget},
    topic::Topic,
};

/// What the driver has to know of the links.
pub(crate) enum LinkEvent {
    /// A peer has named its neighbours.
    Heard,
    /// A stream has ended, and only a new connection brings another.
    Broken(ConnectionId),
    /// A peer has claimed a frame above the limit.
    TooLong(PeerName),
}

/// The links with all peers that are connected.
pub(crate) struct Links {
    own: PeerName,
    links: BTreeMap<PeerName, Link>,
    tasks: JoinSet<LinkEvent>,
    lists: (mpsc::Sender<Neighbours>, mpsc::Receiver<Neighbours>),
}

struct Link {
    connection: ConnectionId,
    outgoing: BTreeMap<Lane, Outgoing>,
    /// The peers that it is connected with, once it has said so.
    neighbours: Option<BTreeSet<PeerName>>,
    tasks: Vec<AbortHandle>,
}

impl Drop for Link {
    fn drop(&mut self) {
        self.tasks.iter().for_each(AbortHandle::abort);
    }
}

impl Links {
    pub(crate) fn new(own: PeerName) -> Self {
        Self { own, links: BTreeMap::new(), tasks: JoinSet::new(), lists: mpsc::channel(limits::PEERS) }
    }

    /// A connection has opened, whose link has no stream yet.
    pub(crate) fn connected(&mut self, peer: PeerName, connection: ConnectionId) {
        self.links.insert(peer, Link { connection, outgoing: BTreeMap::new(), neighbours: None, tasks: Vec::new() });
        self.tell_neighbours();
    }

    pub(crate) fn disconnected(&mut self, peer: PeerName) {
        self.links.remove(&peer);
        self.tell_neighbours();
    }

    /// Whether a stream of this connection still belongs to a link.
    pub(crate) fn has(&self, peer: PeerName, connection: ConnectionId) -> bool {
        self.links.get(&peer).is_some_and(|link| link.connection == connection)
    }

    /// Writes to `stream` from now on what is sent on a lane.
    pub(crate) fn write(&mut self, peer: PeerName, lane: Lane, stream: Stream) {
        let budget = match lane {
            Lane::Messages(topic) => Budget::of(topic),
            Lane::Neighbours => limits::NEIGHBOURS,
        };
        let (outgoing, writing) = Outgoing::to(stream, budget);
        if lane == Lane::Neighbours {
            outgoing.push(&self.neighbours());
        }
        self.links.get_mut(&peer).and_then(|link| link.outgoing.insert(lane, outgoing));
        self.spawn(peer, writing);
    }

    pub(crate) fn read_messages(&mut self, stream: Stream, inbox: Inbox) {
        self.spawn(inbox.author, lanes::read_messages(stream, inbox));
    }

    pub(crate) fn read_neighbours(&mut self, peer: PeerName, stream: Stream) {
        self.spawn(peer, lanes::read_neighbours(stream, peer, self.lists.0.clone()));
    }

    /// Whether what is sent on the links reaches every node that gossip would.
    pub(crate) fn reach_all(&self) -> bool {
        let is_reached = |peer: &PeerName| *peer == self.own || self.links.contains_key(peer);
        let is_whole = |link: &Link| {
            link.outgoing.len() == Lane::ALL.len()
                && link.neighbours.as_ref().is_some_and(|it| it.iter().all(is_reached))
        };
        !self.links.is_empty() && self.links.values().all(is_whole)
    }

    /// Sends a message to one peer, or to all; whether one of them had room for it.
    pub(crate) fn send(&self, to: Option<PeerName>, topic: Topic, bytes: Vec<u8>) -> bool {
        let frame = Arc::new(bytes);
        let links = self.links.iter().filter(|(peer, _)| to.is_none_or(|to| to == **peer));
        let lanes = links.filter_map(|(_, link)| link.outgoing.get(&Lane::Messages(topic)));
        lanes.fold(false, |is_sent, lane| lane.push(&frame) | is_sent)
    }

    /// Waits for the next thing that happens on a link.
    pub(crate) async fn next(&mut self) -> LinkEvent {
        tokio::select! {
            Some((peer, list)) = self.lists.1.recv() => {
                if let Some(link) = self.links.get_mut(&peer) {
                    link.neighbours = list.as_chunks().0.iter().map(|key| PeerName::of_key(key).ok()).collect();
                }
                LinkEvent::Heard
            }
            // A task that was aborted belonged to a connection that is gone.
            Some(ended) = self.tasks.join_next() => ended.unwrap_or(LinkEvent::Heard),
        }
    }

    fn spawn(&mut self, peer: PeerName, work: impl Future<Output = io::Result<()>> + Send + 'static) {
        let Some(link) = self.links.get_mut(&peer) else { return };
        let connection = link.connection;
        link.tasks.push(self.tasks.spawn(async move {
            match work.await {
                Err(error) if claims_too_much(&error) => LinkEvent::TooLong(peer),
                Ok(()) | Err(_) => LinkEvent::Broken(connection),
            }
        }));
    }

    /// The keys of the peers that are connected, one after the other.
    fn neighbours(&self) -> Arc<Vec<u8>> {
        Arc::new(self.links.keys().filter_map(|peer| peer.key().ok()).flatten().collect())
    }

    fn tell_neighbours(&mut self) {
        let list = self.neighbours();
        for link in self.links.values() {
            // A peer that has missed a list would go by an old one for good.
            if link.outgoing.get(&Lane::Neighbours).is_some_and(|lane| !lane.push(&list)) {
                self.tasks.spawn(std::future::ready(LinkEvent::Broken(link.connection)));
            }
        }
    }
}
