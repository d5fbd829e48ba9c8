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
    sync::{mpsc, watch},
    task::{AbortHandle, JoinSet},
};

use self::{
    lanes::{Inbox, Outgoing},
    streams::Lane,
};
use crate::{exchange::claims_too_much, identity::PeerName, limits, topic::Topic};

/// What the driver has to know of the links.
pub(crate) enum LinkEvent {
    /// A peer has named its neighbours.
    Heard,
    /// A peer has said something of itself.
    Stated(PeerName),
    /// A stream has ended, and only a new connection brings another.
    Broken(ConnectionId),
    /// A peer has claimed a frame above the limit.
    TooLong(PeerName),
}

/// Where news of a peer has come.
type Source = (PeerName, ConnectionId, Lane);

/// The links with all peers that are connected.
pub(crate) struct Links {
    own: PeerName,
    /// What this node's program says of itself to a peer that has just connected.
    statement: Arc<Vec<u8>>,
    /// The keys of the peers that are connected, one after the other.
    neighbours: watch::Sender<Arc<Vec<u8>>>,
    links: BTreeMap<PeerName, Link>,
    tasks: JoinSet<LinkEvent>,
    news_sender: mpsc::Sender<(Source, Vec<u8>)>,
    news: mpsc::Receiver<(Source, Vec<u8>)>,
}

struct Link {
    connection: ConnectionId,
    outgoing: BTreeMap<Topic, Outgoing>,
    /// What this node says of itself to the peer.
    own_statement: watch::Sender<Arc<Vec<u8>>>,
    /// What the peer has last said of itself, until that is taken.
    statement: Option<Vec<u8>>,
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
    pub(crate) fn new(own: PeerName, statement: Vec<u8>) -> Self {
        let (news_sender, news) = mpsc::channel(limits::PEERS);
        let (neighbours, links, tasks) = Default::default();
        Self { own, statement: Arc::new(statement), neighbours, links, tasks, news_sender, news }
    }

    /// A connection has opened, whose link has no stream yet.
    pub(crate) fn connected(&mut self, peer: PeerName, connection: ConnectionId) {
        let own_statement = watch::Sender::new(Arc::clone(&self.statement));
        let (outgoing, statement, neighbours, tasks) = Default::default();
        self.links.insert(peer, Link { connection, outgoing, own_statement, statement, neighbours, tasks });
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
        let Some(link) = self.links.get_mut(&peer) else { return };
        let latest = match lane {
            Lane::Messages(topic) => {
                let (outgoing, writing) = Outgoing::to(stream, lane.budget());
                link.outgoing.insert(topic, outgoing);
                return self.spawn(peer, writing);
            }
            Lane::Neighbours => self.neighbours.subscribe(),
            Lane::Statements => link.own_statement.subscribe(),
        };
        self.spawn(peer, lanes::write_news(stream, lane.budget(), latest));
    }

    pub(crate) fn read_messages(&mut self, stream: Stream, inbox: Inbox) {
        self.spawn(inbox.author, lanes::read_messages(stream, inbox));
    }

    /// Reads a lane on which a peer tells of its neighbours, or of itself.
    pub(crate) fn read_news(&mut self, peer: PeerName, lane: Lane, stream: Stream) {
        let Some(link) = self.links.get(&peer) else { return };
        let inbox = ((peer, link.connection, lane), self.news_sender.clone());
        self.spawn(peer, lanes::read_news(stream, lane.budget(), inbox));
    }

    /// Tells one peer, or all, what this node now says of itself.
    pub(crate) fn state(&self, to: Option<PeerName>, statement: Vec<u8>) {
        let statement = Arc::new(statement);
        for link in self.of(to) {
            link.own_statement.send_replace(Arc::clone(&statement));
        }
    }

    /// What a peer has last said of itself, if that is new.
    pub(crate) fn take_statement(&mut self, peer: PeerName) -> Option<Vec<u8>> {
        self.links.get_mut(&peer)?.statement.take().filter(|statement| !statement.is_empty())
    }

    /// Whether what is sent on the links reaches every node that gossip would.
    pub(crate) fn reach_all(&self) -> bool {
        let is_reached = |peer: &PeerName| *peer == self.own || self.links.contains_key(peer);
        let is_whole = |link: &Link| {
            link.outgoing.len() == Topic::ALL.len()
                && link.neighbours.as_ref().is_some_and(|it| it.iter().all(is_reached))
        };
        !self.links.is_empty() && self.links.values().all(is_whole)
    }

    /// Sends a message to one peer, or to all; whether one of them had room for it.
    pub(crate) fn send(&self, to: Option<PeerName>, topic: Topic, bytes: Vec<u8>) -> bool {
        let frame = Arc::new(bytes);
        let lanes = self.of(to).filter_map(|link| link.outgoing.get(&topic));
        lanes.fold(false, |is_sent, lane| lane.push(&frame) | is_sent)
    }

    /// Waits for the next thing that happens on a link.
    pub(crate) async fn next(&mut self) -> LinkEvent {
        tokio::select! {
            Some((source, bytes)) = self.news.recv() => self.on_news(source, bytes),
            // A task that was aborted belonged to a connection that is gone.
            Some(ended) = self.tasks.join_next() => ended.unwrap_or(LinkEvent::Heard),
        }
    }

    fn on_news(&mut self, (peer, connection, lane): Source, bytes: Vec<u8>) -> LinkEvent {
        // After a new connection it may be another program, with other neighbours.
        let Some(link) = self.links.get_mut(&peer).filter(|link| link.connection == connection) else {
            return LinkEvent::Heard;
        };
        if lane == Lane::Statements {
            link.statement = Some(bytes);
            return LinkEvent::Stated(peer);
        }
        link.neighbours = bytes.as_chunks().0.iter().map(|key| PeerName::of_key(key).ok()).collect();
        LinkEvent::Heard
    }

    /// The link with one peer, or all.
    fn of(&self, to: Option<PeerName>) -> impl Iterator<Item = &Link> {
        self.links.iter().filter(move |(peer, _)| to.is_none_or(|to| to == **peer)).map(|(_, link)| link)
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

    fn tell_neighbours(&self) {
        self.neighbours
            .send_replace(Arc::new(self.links.keys().filter_map(|peer| peer.key().ok()).flatten().collect()));
    }
}
