//! The one task that owns the swarm: commands in, events out.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::{Arc, atomic::Ordering},
};

use libp2p::{
    Swarm,
    futures::StreamExt as _,
    gossipsub::{self, MessageAcceptance, TopicHash},
    ping,
    request_response::{self, InboundRequestId, OutboundFailure, OutboundRequestId, ResponseChannel},
    swarm::{
        DialError, ListenError, SwarmEvent,
        dial_opts::{DialOpts, PeerCondition},
    },
};
use tokio::time::{Instant, sleep_until};

use crate::{
    behaviour::{Behaviour, BehaviourEvent},
    bucket::Bucket,
    error::{Misbehaviour, RequestFailure},
    event::{Delivery, Event, EventSenders, MessageId, QueryId, RequestId},
    exchange::{self, claims_too_much},
    handle::{Commands, Control, Counters, Publication, Route, Verdict, count},
    identity::{Peer, PeerName},
    limits::{self, Budget},
    links::{
        LinkEvent, Links,
        lanes::Inbox,
        streams::{Lane, Opened, Writer},
    },
    members::{Connections, Members},
    redial::{Caller, DialSchedule},
    topic::{PerTopic, RequestKind, Topic},
    transport::{multiaddr, socket_address},
};

type ExchangeEvent = request_response::Event<exchange::Request, Vec<u8>>;

/// A request of a peer that waits for the node's answer.
struct Inbound {
    peer: PeerName,
    kind: RequestKind,
    stream: InboundRequestId,
    channel: ResponseChannel<Vec<u8>>,
}

/// The state of a node's network.
pub(crate) struct Driver {
    swarm: Swarm<Behaviour>,
    commands: Commands,
    events: EventSenders,
    /// Events other than messages that found their queue full.
    outbox: VecDeque<Event>,
    topics: PerTopic<TopicHash>,
    counters: Arc<Counters>,
    members: Members,
    connections: Connections,
    /// Peers whose last connection seemed to be of another protocol.
    doubted: BTreeSet<PeerName>,
    links: Links,
    dials: DialSchedule,
    published: PerTopic<Bucket>,
    /// Requests of peers that the node has not answered.
    inbound: BTreeMap<RequestId, Inbound>,
    /// Requests of ours that have not been answered.
    outbound: BTreeMap<(RequestKind, OutboundRequestId), (PeerName, QueryId)>,
    next_request: u64,
}

impl Driver {
    /// A driver with an empty set.
    pub(crate) fn new(
        swarm: Swarm<Behaviour>,
        commands: Commands,
        events: EventSenders,
        (topics, counters): (PerTopic<TopicHash>, Arc<Counters>),
        statement: Vec<u8>,
    ) -> Self {
        let now = Instant::now();
        let own = PeerName::from_id(*swarm.local_peer_id());
        let published = PerTopic::each(|topic| {
            let budget = Budget::of(topic);
            Bucket::new(budget.published_bytes_per_second, budget.published_burst_bytes, now)
        });
        Self {
            swarm,
            commands,
            events,
            outbox: VecDeque::new(),
            topics,
            counters,
            members: Members::new(own),
            connections: Connections::default(),
            doubted: BTreeSet::new(),
            links: Links::new(own, statement),
            dials: DialSchedule::new(own),
            published,
            inbound: BTreeMap::new(),
            outbound: BTreeMap::new(),
            next_request: 0,
        }
    }

    /// Replaces the set.
    pub(crate) fn set_peers(&mut self, peers: &[Peer]) {
        let now = Instant::now();
        let change = self.members.keep(peers, now);
        let allowed = &mut self.swarm.behaviour_mut().allowed;
        for peer in change.left {
            allowed.disallow_peer(peer.id());
            self.doubted.remove(&peer);
        }
        for peer in change.joined {
            allowed.allow_peer(peer.id());
        }
        self.dials.keep(peers, now);
    }

    /// Runs until the node lets go of either end.
    pub(crate) async fn run(mut self) {
        let control = self.events.control.clone();
        loop {
            let now = Instant::now();
            let free = PerTopic::each(|topic| self.published.of_mut(topic).free_at(now).is_none());
            let timer = self.next_timer(now);
            let wakes = sleep_until(timer.unwrap_or(now));
            tokio::select! {
                command = self.commands.control.recv() => match command {
                    Some(command) => self.on_control(command),
                    None => break,
                },
                Some(message) = self.commands.publish.agreement.recv(), if free.agreement =>
                    self.publish(Topic::Agreement, message),
                Some(message) = self.commands.publish.cosignatures.recv(), if free.cosignatures =>
                    self.publish(Topic::Cosignatures, message),
                Some(message) = self.commands.publish.records.recv(), if free.records =>
                    self.publish(Topic::Records, message),
                event = self.links.next() => self.on_link(event),
                Some(verdict) = self.commands.verdicts.recv() => self.on_verdict(verdict),
                event = self.swarm.select_next_some(), if self.outbox.len() < limits::CONTROL_EVENTS =>
                    self.on_swarm(event),
                permit = control.reserve(), if !self.outbox.is_empty() => match (permit, self.outbox.pop_front()) {
                    (Ok(permit), Some(event)) => permit.send(event),
                    (Ok(_), None) => {}
                    (Err(_), _) => break,
                },
                () = control.closed() => break,
                () = wakes, if timer.is_some() => self.on_timer(),
            }
        }
        // The port is free and the connections closed before the node's
        // `Events` end, so that it may start again at once.
        drop(self.links);
        drop(self.swarm);
        drop(self.events);
    }

    fn next_timer(&mut self, now: Instant) -> Option<Instant> {
        let paced = Topic::ALL.into_iter().filter_map(|topic| self.published.of_mut(topic).free_at(now)).min();
        [paced, self.dials.next(), self.members.next_return(), self.connections.next_overdue()]
            .into_iter()
            .flatten()
            .min()
    }

    fn on_timer(&mut self) {
        let now = Instant::now();
        for peer in self.members.take_returned(now) {
            self.swarm.behaviour_mut().allowed.allow_peer(peer.id());
        }
        for peer in self.connections.take_overdue(now) {
            tracing::debug!(%peer, "has not joined every topic, dialling afresh");
            self.disconnect(peer);
        }
        for (peer, address) in self.dials.take_due(now) {
            if let Some(until) = self.members.cut_until(peer) {
                self.dials.pause(peer, until);
                continue;
            }
            let options = DialOpts::peer_id(peer.id())
                .condition(PeerCondition::DisconnectedAndNotDialing)
                .addresses(vec![multiaddr(address)])
                .allocate_new_port()
                .build();
            if self.swarm.dial(options).is_err() {
                self.dials.failed(peer, now);
            }
        }
    }

    fn on_control(&mut self, command: Control) {
        match command {
            Control::Request { peer, kind, id, bytes } => self.request(peer, kind, (id, bytes)),
            Control::Respond { id, bytes } => {
                if let Some(Inbound { kind, channel, .. }) = self.inbound.remove(&id) {
                    // Fails only if the peer has gone, which then needs no answer.
                    drop(self.swarm.behaviour_mut().exchange(kind).send_response(channel, bytes));
                }
            }
            Control::SetPeers(peers) => self.set_peers(&peers),
            Control::State { to, statement } => self.links.state(to, statement),
            Control::Report { peer, misbehaviour } => self.cut(peer, misbehaviour),
        }
    }

    fn publish(&mut self, topic: Topic, Publication { bytes, route }: Publication) {
        let cost = Budget::of(topic).cost(bytes.len());
        self.published.of_mut(topic).owe(Instant::now(), cost);
        let is_sent = match route {
            Route::All if !self.counters.is_linked.load(Ordering::Relaxed) => {
                let name = self.topics.of(topic).clone();
                self.swarm.behaviour_mut().gossip(topic).publish(name, bytes).is_ok()
            }
            Route::All | Route::Links => self.links.send(None, topic, bytes),
            Route::Link(peer) => self.links.send(Some(peer), topic, bytes),
        };
        let counters = self.counters.topics.of(topic);
        count(if is_sent { &counters.published } else { &counters.unsent });
    }

    /// Gives a stream to the link of its connection.
    fn on_opened(&mut self, Opened { peer, connection, lane, writer, stream }: Opened) {
        match (writer, lane) {
            _ if !self.links.has(peer, connection) => {}
            (Writer::Own, _) => self.links.write(peer, lane, stream),
            (Writer::Peer, Lane::Neighbours | Lane::Statements) => self.links.read_news(peer, lane, stream),
            (Writer::Peer, Lane::Messages(topic)) => {
                let Some(room) = self.members.quota(peer, topic).map(|quota| Arc::clone(&quota.queue)) else { return };
                let (node, counters) = (self.events.messages.of(topic).clone(), Arc::clone(&self.counters));
                self.links.read_messages(stream, Inbox { author: peer, topic, room, node, counters });
            }
        }
        self.choose_route();
    }

    fn on_link(&mut self, event: LinkEvent) {
        match event {
            LinkEvent::Heard => self.choose_route(),
            LinkEvent::Stated(peer) => self.tell_statement(peer),
            LinkEvent::Broken(connection) => {
                self.swarm.close_connection(connection);
            }
            LinkEvent::TooLong(peer) => self.cut(peer, Misbehaviour::FrameTooLong),
        }
    }

    /// Goes over to links, or back to gossip, after something has changed about them.
    fn choose_route(&self) {
        let is_linked = self.links.reach_all();
        if self.counters.is_linked.swap(is_linked, Ordering::Relaxed) != is_linked {
            tracing::debug!(is_linked, "messages take another way");
        }
    }

    fn on_verdict(&mut self, verdict: Verdict) {
        match verdict {
            Verdict::Accept(id) => self.judge(&id, MessageAcceptance::Accept),
            Verdict::Reject(id) => self.judge(&id, MessageAcceptance::Reject),
        }
    }

    fn judge(&mut self, id: &MessageId, acceptance: MessageAcceptance) {
        let Some(message) = id.gossip.as_deref().map(gossipsub::MessageId::new) else { return };
        let gossip = self.swarm.behaviour_mut().gossip(id.topic);
        gossip.report_message_validation_result(&message, &id.forwarder.id(), acceptance);
    }

    fn request(&mut self, peer: PeerName, kind: RequestKind, (id, bytes): (QueryId, Vec<u8>)) {
        let is_open = |((of, _), (asked, _)): (&(RequestKind, _), &(PeerName, _))| *of == kind && *asked == peer;
        let reason = if !self.connections.is_joined(peer) {
            RequestFailure::NotConnected
        } else if self.outbound.iter().any(is_open) {
            RequestFailure::Outstanding
        } else {
            let sent = self.swarm.behaviour_mut().exchange(kind).send_request(&peer.id(), Ok(bytes));
            self.outbound.insert((kind, sent), (peer, id));
            return;
        };
        self.tell_of(kind, Event::RequestFailed { peer, id, reason });
    }

    /// Keeps `peer` out for a while.
    fn cut(&mut self, peer: PeerName, misbehaviour: Misbehaviour) {
        if self.members.cut(peer, Instant::now()) {
            tracing::warn!(%peer, %misbehaviour, "cut off for a while");
            count(&self.counters.cuts);
            self.swarm.behaviour_mut().allowed.disallow_peer(peer.id());
        }
    }

    fn disconnect(&mut self, peer: PeerName) {
        if self.swarm.disconnect_peer_id(peer.id()).is_err() {
            tracing::trace!(%peer, "was not connected");
        }
    }

    fn tell(&mut self, event: Event) {
        self.outbox.push_back(event);
    }

    /// Tells the node what comes of a request; `false` if its queue is full.
    fn tell_of(&mut self, kind: RequestKind, event: Event) -> bool {
        match kind {
            RequestKind::Blocks => self.tell(event),
            RequestKind::Documents => return self.events.documents.try_send(event).is_ok(),
        }
        true
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the library may add events; none of them concerns us")]
    fn on_swarm(&mut self, event: SwarmEvent<BehaviourEvent>) {
        match event {
            SwarmEvent::Behaviour(event) => self.on_behaviour(event),
            SwarmEvent::NewListenAddr { address, .. } => {
                if let Some(address) = socket_address(&address) {
                    self.tell(Event::Listening { address });
                }
            }
            SwarmEvent::ConnectionEstablished { peer_id, connection_id, endpoint, .. } => {
                let peer = PeerName::from_id(peer_id);
                self.connections.opened(peer, Instant::now());
                self.members.reconnected(peer);
                self.dials.connected(peer, if endpoint.is_dialer() { Caller::Own } else { Caller::Peer });
                self.links.connected(peer, connection_id);
                self.choose_route();
            }
            SwarmEvent::ConnectionClosed { peer_id, num_established: 0, .. } => {
                let peer = PeerName::from_id(peer_id);
                self.links.disconnected(peer);
                self.choose_route();
                if self.connections.closed(peer) {
                    self.tell(Event::Disconnected { peer });
                }
                self.dials.lost(peer, Instant::now());
            }
            SwarmEvent::IncomingConnectionError { peer_id: Some(peer), error: ListenError::Denied { .. }, .. } => {
                self.on_refused(PeerName::from_id(peer));
            }
            SwarmEvent::OutgoingConnectionError { peer_id: Some(peer), error, .. } => {
                let peer = PeerName::from_id(peer);
                if matches!(error, DialError::Denied { .. }) {
                    self.on_refused(peer);
                }
                self.dials.failed(peer, Instant::now());
            }
            _ => {}
        }
    }

    /// A connection was refused: the peer is a stranger, or connected already.
    fn on_refused(&mut self, peer: PeerName) {
        if !self.members.contains(peer) {
            count(&self.counters.strangers);
        } else if self.connections.is_stale(peer, Instant::now()) {
            tracing::debug!(%peer, "connects again, closing its old connection");
            self.disconnect(peer);
        }
    }

    fn on_behaviour(&mut self, event: BehaviourEvent) {
        match event {
            BehaviourEvent::Agreement(event) => self.on_gossip(Topic::Agreement, event),
            BehaviourEvent::Cosignatures(event) => self.on_gossip(Topic::Cosignatures, event),
            BehaviourEvent::Records(event) => self.on_gossip(Topic::Records, event),
            BehaviourEvent::Links(opened) => self.on_opened(opened),
            BehaviourEvent::Blocks(event) => self.on_exchange(RequestKind::Blocks, event),
            BehaviourEvent::Documents(event) => self.on_exchange(RequestKind::Documents, event),
            BehaviourEvent::Ping(ping::Event { connection, result, .. }) => {
                // One that is late may wait on a full line; `silence` finds out who is dead.
                if matches!(result, Err(ping::Failure::Unsupported)) {
                    self.swarm.close_connection(connection);
                }
            }
        }
    }

    fn on_gossip(&mut self, topic: Topic, event: gossipsub::Event) {
        match event {
            gossipsub::Event::Message { propagation_source, message_id, message } => {
                let forwarder = PeerName::from_id(propagation_source);
                let id = MessageId { topic, forwarder, gossip: Some(message_id.0) };
                if let Err(acceptance) = self.deliver(&id, message) {
                    self.judge(&id, acceptance);
                }
            }
            gossipsub::Event::Subscribed { peer_id, .. } => {
                let peer = PeerName::from_id(peer_id);
                if self.connections.join(peer, topic) {
                    self.dials.joined(peer);
                    self.doubted.remove(&peer);
                    self.tell(Event::Connected { peer });
                    self.tell_statement(peer);
                }
            }
            gossipsub::Event::Unsubscribed { peer_id, .. } => self.disconnect(PeerName::from_id(peer_id)),
            gossipsub::Event::GossipsubNotSupported { peer_id } => {
                let peer = PeerName::from_id(peer_id);
                // A peer that hangs up at once looks the same, as it does when calls cross; so once is not enough.
                if self.connections.mark_incompatible(peer, Instant::now()) && !self.doubted.insert(peer) {
                    self.tell(Event::Incompatible { peer });
                }
                self.disconnect(peer);
            }
            gossipsub::Event::SlowPeer { peer_id, .. } => {
                tracing::debug!(peer = %peer_id, topic = topic.name(), "does not take messages in time");
            }
        }
    }

    /// Hands a message to the node, or counts why not; it is rejected where that is the fault of who sent it.
    fn deliver(&mut self, id: &MessageId, message: gossipsub::Message) -> Result<(), MessageAcceptance> {
        let counters = self.counters.topics.of(id.topic);
        let author = message.source.map(PeerName::from_id);
        let Some((author, quota)) = author.and_then(|author| Some((author, self.members.quota(author, id.topic)?)))
        else {
            count(&counters.unknown_author);
            return Err(MessageAcceptance::Reject);
        };
        let cost = Budget::of(id.topic).cost(message.data.len());
        if !quota.take(message.sequence_number.unwrap_or_default(), Instant::now(), cost) {
            count(&counters.over_rate);
            return Err(if author == id.forwarder { MessageAcceptance::Reject } else { MessageAcceptance::Ignore });
        }
        let permits = u32::try_from(cost).unwrap_or(u32::MAX);
        let Ok(held) = Arc::clone(&quota.queue).try_acquire_many_owned(permits) else {
            count(&counters.over_queue);
            return Err(MessageAcceptance::Ignore);
        };
        let event = Event::Message { topic: id.topic, author, bytes: message.data, id: id.clone() };
        if self.events.messages.of(id.topic).try_send(Delivery { event, _permit: held }).is_err() {
            count(&counters.over_queue);
            return Err(MessageAcceptance::Ignore);
        }
        count(&counters.delivered);
        Ok(())
    }

    /// Tells the node what a peer has last said of itself, but not before it knows of the connection.
    fn tell_statement(&mut self, peer: PeerName) {
        // A node that has so much to hear does without it: the next one comes in a second.
        if self.connections.is_joined(peer)
            && self.outbox.len() < limits::CONTROL_EVENTS
            && let Some(bytes) = self.links.take_statement(peer)
        {
            self.tell(Event::Stated { peer, bytes });
        }
    }

    fn on_exchange(&mut self, kind: RequestKind, event: ExchangeEvent) {
        match event {
            ExchangeEvent::Message { peer, message, .. } => {
                let peer = PeerName::from_id(peer);
                match message {
                    request_response::Message::Request { request_id, request: Ok(bytes), channel } => {
                        self.on_request(Inbound { peer, kind, stream: request_id, channel }, bytes);
                    }
                    request_response::Message::Request { request: Err(_), .. } => {
                        self.cut(peer, Misbehaviour::FrameTooLong);
                    }
                    request_response::Message::Response { request_id, response } => {
                        if let Some((peer, id)) = self.outbound.remove(&(kind, request_id)) {
                            self.tell_of(kind, Event::Response { peer, id, bytes: response });
                        }
                    }
                }
            }
            ExchangeEvent::OutboundFailure { request_id, error, .. } => {
                let Some((peer, id)) = self.outbound.remove(&(kind, request_id)) else { return };
                let reason = failure(&error);
                self.tell_of(kind, Event::RequestFailed { peer, id, reason });
                if reason == RequestFailure::TooLong {
                    self.cut(peer, Misbehaviour::FrameTooLong);
                }
            }
            ExchangeEvent::InboundFailure { request_id, .. } => {
                self.inbound.retain(|_, open| (open.kind, open.stream) != (kind, request_id));
            }
            ExchangeEvent::ResponseSent { .. } => {}
        }
    }

    /// Takes a request, or drops its channel, which tells the peer that it is
    /// refused.
    fn on_request(&mut self, request: Inbound, bytes: Vec<u8>) {
        let (peer, kind) = (request.peer, request.kind);
        self.inbound.retain(|_, open| open.channel.is_open());
        let open = self.inbound.values().filter(|open| (open.peer, open.kind) == (peer, kind)).count();
        if limits::REQUESTS_PER_PEER <= open || !self.members.take_request(peer, Instant::now()) {
            tracing::debug!(%peer, "asks too often");
            return;
        }
        let id = RequestId(self.next_request);
        self.next_request = self.next_request.wrapping_add(1);
        if self.tell_of(kind, Event::Request { peer, id, bytes }) {
            self.inbound.insert(id, request);
        }
    }
}

fn failure(error: &OutboundFailure) -> RequestFailure {
    match error {
        OutboundFailure::DialFailure | OutboundFailure::ConnectionClosed => RequestFailure::NotConnected,
        OutboundFailure::Timeout => RequestFailure::Late,
        OutboundFailure::UnsupportedProtocols => RequestFailure::Refused,
        OutboundFailure::Io(error) if claims_too_much(error) => RequestFailure::TooLong,
        OutboundFailure::Io(_) => RequestFailure::Refused,
    }
}
