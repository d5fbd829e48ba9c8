//! One gossip protocol for each topic, tuned for a set that all know.
//!
//! An author sends its message to every peer itself, at once, so in a complete
//! network each message crosses each link once and is checked once. There is
//! no mesh: handing every message on to everybody would cost each node one
//! signature check for every peer, all of them in vain. Instead, every
//! heartbeat, peers announce the ids of what they hold and have accepted, and
//! a peer that has missed one asks for it. So a message goes round a broken link in
//! one heartbeat and one round trip for each hop.

use libp2p::{
    gossipsub::{
        self, ConfigBuilder, IdentTopic, IdentityTransform, MessageAuthenticity, MessageId, PeerScoreParams,
        PeerScoreThresholds, TopicScoreParams, ValidationMode, Version, WhitelistSubscriptionFilter,
    },
    identity::Keypair,
};
use plenary_core::Digest;

use crate::{
    error::Error,
    limits::{
        ANNOUNCED_IDS, ANNOUNCED_PEERS, ANNOUNCEMENTS_PER_HEARTBEAT, Budget, CONTROL_BYTES, GOSSIP_OVERHEAD_BYTES,
        MESSAGES_PER_FRAME, SEEN_TIME,
    },
    topic::Topic,
};

/// The behaviour that gossips on one topic.
pub(crate) type Behaviour = gossipsub::Behaviour<IdentityTransform, WhitelistSubscriptionFilter>;

/// Heartbeats during which a message is announced, and is kept to be asked for.
const ANNOUNCED_HEARTBEATS: usize = 6;
const KEPT_HEARTBEATS: usize = 20;

/// Heartbeats within which what was asked for must come; after them another peer still announces it.
const PROMISED_HEARTBEATS: u32 = 2;

/// After so many messages beyond its rate within some seconds, a peer is not heard until they are forgotten.
const FLOOD: f64 = 10_000.0;

/// Gossip on `topic` of the ledger `ledger`, whose name both the protocol and
/// the signed topic carry, so that nothing is replayed from another ledger.
pub(crate) fn behaviour(keypair: &Keypair, ledger: Digest, topic: Topic) -> Result<Behaviour, Error> {
    let name = topic_name(ledger, topic);
    let filter = WhitelistSubscriptionFilter([name.hash()].into_iter().collect());
    let mut behaviour = gossipsub::Behaviour::new_with_subscription_filter(
        MessageAuthenticity::Signed(keypair.clone()),
        config(ledger, topic)?,
        filter,
    )
    .map_err(|_| Error::Settings)?;
    let (scores, thresholds) = scoring(&name);
    behaviour.with_peer_score(scores, thresholds).map_err(|_| Error::Settings)?;
    behaviour.subscribe(&name).map_err(|_| Error::Settings)?;
    Ok(behaviour)
}

/// The name under which `topic` of `ledger` is gossiped.
pub(crate) fn topic_name(ledger: Digest, topic: Topic) -> IdentTopic {
    IdentTopic::new(format!("plenary/{}/{}", ledger.to_hex(), topic.name()))
}

/// Scores that count two things alone: announcements that are not made good, and messages beyond a rate.
///
/// Without scores the library never forgets what it has asked for, nor asks another peer for it. With them it remembers
/// each message for two minutes, so that a flood has to be stopped as well. Each count is squared. One broken promise
/// leaves a peer's announcements unread for a second or two; what it sends itself is heard as ever.
fn scoring(topic: &IdentTopic) -> (PeerScoreParams, PeerScoreThresholds) {
    let rejected = TopicScoreParams {
        topic_weight: 1.0,
        time_in_mesh_weight: 0.0,
        first_message_deliveries_weight: 0.0,
        mesh_message_deliveries_weight: 0.0,
        mesh_failure_penalty_weight: 0.0,
        invalid_message_deliveries_weight: -1.0,
        invalid_message_deliveries_decay: 0.9,
        ..TopicScoreParams::default()
    };
    let scores = PeerScoreParams {
        topics: [(topic.hash(), rejected)].into(),
        ip_colocation_factor_weight: 0.0,
        slow_peer_weight: 0.0,
        behaviour_penalty_weight: -1.0,
        behaviour_penalty_decay: 0.5,
        retain_score: SEEN_TIME,
        ..PeerScoreParams::default()
    };
    let unheard = -FLOOD * FLOOD;
    let usual = PeerScoreThresholds::default();
    (
        scores,
        PeerScoreThresholds {
            gossip_threshold: -0.1,
            publish_threshold: unheard,
            graylist_threshold: unheard,
            ..usual
        },
    )
}

fn config(ledger: Digest, topic: Topic) -> Result<gossipsub::Config, Error> {
    let budget = Budget::of(topic);
    let frame_bytes = budget.message_bytes.saturating_add(GOSSIP_OVERHEAD_BYTES);
    ConfigBuilder::default()
        .protocol_id(format!("/plenary/{}/{}/1", ledger.to_hex(), topic.name()), Version::V1_1)
        .validation_mode(ValidationMode::Strict)
        .validate_messages()
        .message_id_fn(message_id)
        .max_transmit_size(frame_bytes)
        .max_publish_messages(MESSAGES_PER_FRAME)
        .max_control_message_size(CONTROL_BYTES)
        .max_control_messages_sent(ANNOUNCED_IDS)
        .max_ihave_messages_heartbeat(ANNOUNCEMENTS_PER_HEARTBEAT)
        .flood_publish(true)
        .mesh_outbound_min(0)
        .mesh_n_low(0)
        .mesh_n(0)
        .mesh_n_high(0)
        .gossip_lazy(ANNOUNCED_PEERS)
        .gossip_factor(0.0)
        .history_gossip(ANNOUNCED_HEARTBEATS)
        .iwant_followup_time(budget.heartbeat.saturating_mul(PROMISED_HEARTBEATS))
        .history_length(KEPT_HEARTBEATS)
        .heartbeat_interval(budget.heartbeat)
        .heartbeat_initial_delay(budget.heartbeat)
        .duplicate_cache_time(SEEN_TIME)
        .connection_handler_queue_len(budget.peer_queue)
        .publish_queue_duration(budget.peer_queue_time)
        .forward_queue_duration(budget.peer_queue_time)
        .build()
        .map_err(|_| Error::Settings)
}

/// An id that neither the author nor a bearer can give to two contents, and
/// that differs when an author publishes the same content again.
fn message_id(message: &gossipsub::Message) -> MessageId {
    let author = message.source.map_or_default(|author| author.to_bytes());
    let number = message.sequence_number.unwrap_or_default().to_be_bytes();
    let digest = Digest::of_parts(&[b"plenary/gossip/v1\n", &author, &number, &message.data]);
    let (short, _) = digest.as_bytes().split_at(20);
    MessageId::new(short)
}
