//! The events that the network tells the node of, and their queues.

use std::net::SocketAddr;

use tokio::sync::{OwnedSemaphorePermit, mpsc};

use crate::{
    error::RequestFailure,
    identity::PeerName,
    limits,
    topic::{PerTopic, Topic},
};

/// Which message a verdict is about.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct MessageId {
    pub(crate) topic: Topic,
    /// The peer that handed the message to us, which need not be its author.
    pub(crate) forwarder: PeerName,
    /// Its id in gossip; none if it came over a link.
    pub(crate) gossip: Option<Vec<u8>>,
}

impl MessageId {
    /// Whether the message came from its author over a link, and so is passed on to nobody.
    pub const fn is_direct(&self) -> bool {
        self.gossip.is_none()
    }
}

/// A request of a peer, to be answered with this number.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct RequestId(pub(crate) u64);

/// A request of ours, whose response comes with this number.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct QueryId(pub(crate) u64);

/// What happened on the network.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Event {
    /// The network listens on `address`.
    Listening {
        /// The address, with the port that the system chose if it was told 0.
        address: SocketAddr,
    },
    /// `peer` has joined every topic: what is published from now on reaches it.
    Connected {
        /// The peer.
        peer: PeerName,
    },
    /// The connection with `peer` is gone; it is dialled again while it is in
    /// the set.
    Disconnected {
        /// The peer.
        peer: PeerName,
    },
    /// `peer` speaks for another ledger, or another version of the protocol.
    Incompatible {
        /// The peer.
        peer: PeerName,
    },
    /// `peer` is connected, and its program now says this of itself; an older one says nothing.
    Stated {
        /// The peer.
        peer: PeerName,
        /// The statement.
        bytes: Vec<u8>,
    },
    /// `author`, which is in the set, has published `bytes`: signed, or over its own link.
    ///
    /// Others get the message from us only after `Handle::accept`.
    Message {
        /// The topic.
        topic: Topic,
        /// The node that published the message. Blame for its content belongs to it alone.
        author: PeerName,
        /// The payload.
        bytes: Vec<u8>,
        /// What to name when accepting or rejecting the message.
        id: MessageId,
    },
    /// `peer` asks us something.
    Request {
        /// The peer.
        peer: PeerName,
        /// What to name when responding.
        id: RequestId,
        /// The payload.
        bytes: Vec<u8>,
    },
    /// `peer` answered the request `id`.
    Response {
        /// The peer.
        peer: PeerName,
        /// The request.
        id: QueryId,
        /// The payload.
        bytes: Vec<u8>,
    },
    /// The request `id` will not be answered.
    RequestFailed {
        /// The peer that was asked.
        peer: PeerName,
        /// The request.
        id: QueryId,
        /// Why.
        reason: RequestFailure,
    },
}

/// A message on its way to the node, with what it takes of its author's quota.
#[derive(Debug)]
pub(crate) struct Delivery {
    pub(crate) event: Event,
    pub(crate) _permit: OwnedSemaphorePermit,
}

/// The receiving end of the network's events.
///
/// Events other than messages come first, then messages by the urgency of
/// their topic. Within one topic the order is that of arrival; between topics
/// there is none, so a message may come after its author's `Disconnected`.
#[derive(Debug)]
pub struct Events {
    control: mpsc::Receiver<Event>,
    documents: Option<mpsc::Receiver<Event>>,
    messages: PerTopic<mpsc::Receiver<Delivery>>,
}

impl Events {
    /// Requests and responses of the kind `Documents`, for another task to see to; given once.
    ///
    /// What finds the queue full is refused or lost, and asked for again.
    pub const fn documents(&mut self) -> Option<mpsc::Receiver<Event>> {
        self.documents.take()
    }

    /// Whether a message of records is here, which comes after every other event.
    pub fn has_records(&self) -> bool {
        !self.messages.records.is_empty()
    }

    /// The next event, or `None` once the network has stopped and let go of
    /// its port.
    pub async fn next(&mut self) -> Option<Event> {
        let delivery = tokio::select! {
            biased;
            Some(event) = self.control.recv() => return Some(event),
            Some(delivery) = self.messages.agreement.recv() => delivery,
            Some(delivery) = self.messages.cosignatures.recv() => delivery,
            Some(delivery) = self.messages.records.recv() => delivery,
            else => return None,
        };
        Some(delivery.event)
    }
}

/// The sending end of the network's events.
#[derive(Debug)]
pub(crate) struct EventSenders {
    pub(crate) control: mpsc::Sender<Event>,
    pub(crate) documents: mpsc::Sender<Event>,
    pub(crate) messages: PerTopic<mpsc::Sender<Delivery>>,
}

/// The two ends of the network's events.
pub(crate) fn event_queues() -> (EventSenders, Events) {
    let (control, control_receiver) = mpsc::channel(limits::CONTROL_EVENTS);
    let (documents, documents_receiver) = mpsc::channel(limits::DOCUMENT_EVENTS);
    let [agreement, cosignatures, records] =
        Topic::ALL.map(|topic| mpsc::channel(limits::Budget::of(topic).event_queue));
    let senders = PerTopic { agreement: agreement.0, cosignatures: cosignatures.0, records: records.0 };
    let receivers = PerTopic { agreement: agreement.1, cosignatures: cosignatures.1, records: records.1 };
    let events = Events { control: control_receiver, documents: Some(documents_receiver), messages: receivers };
    (EventSenders { control, documents, messages: senders }, events)
}

#[cfg(test)]
mod tests {
    use std::{assert_matches, sync::Arc};

    use libp2p::PeerId;
    use tokio::sync::Semaphore;

    use super::*;

    #[tokio::test]
    async fn records_are_overtaken_and_known_to_be_here() {
        let ((senders, mut events), author) = (event_queues(), PeerName::from_id(PeerId::random()));
        for topic in [Topic::Records, Topic::Agreement] {
            let id = MessageId { topic, forwarder: author, gossip: None };
            let event = Event::Message { topic, author, bytes: Vec::new(), id };
            let permit = Arc::new(Semaphore::new(1)).try_acquire_owned().unwrap();
            senders.messages.of(topic).try_send(Delivery { event, _permit: permit }).unwrap();
        }
        for (next, has_records) in [(Topic::Agreement, true), (Topic::Records, false)] {
            assert_matches!(events.next().await, Some(Event::Message { topic, .. }) if topic == next);
            assert_eq!(events.has_records(), has_records);
        }
    }
}
