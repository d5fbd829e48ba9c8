//! The other nodes of the network: which ones belong to it, what all of them are sent, and which of them send what is invalid.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    sync::Arc,
};

use plenary_core::{CodecError, Moment, ValidatorKey};
use plenary_net::{Handle, Misbehaviour, PeerName, Topic};
use plenary_procedure::values::Text;
use tracing::{debug, error, warn};

use crate::{
    clock,
    shared::{
        Shared,
        statement::{Heartbeat, Statement},
    },
};

/// How often at most the errors of one node are logged.
const LOGGED_EVERY_MS: u64 = 10_000;

/// The other nodes, as the loop has to do with them.
pub(crate) struct Peers {
    shared: Arc<Shared>,
    net: Handle,
    errors: PeerErrors,
    /// The validators of whom nothing was expected last.
    absent: BTreeSet<ValidatorKey>,
    /// Whether the network has yet to be told which nodes belong to it.
    is_outdated: bool,
}

impl Peers {
    /// The nodes that the network was started with.
    pub(crate) fn new(shared: Arc<Shared>, net: Handle) -> Self {
        Self { shared, net, errors: PeerErrors::default(), absent: BTreeSet::new(), is_outdated: false }
    }

    /// Tells the network which nodes belong to it after the schedule has changed.
    pub(crate) fn change(&mut self) {
        self.is_outdated = true;
        self.update();
    }

    /// Tells the network which nodes belong to it, unless it knows already.
    pub(crate) fn update(&mut self) {
        if !self.is_outdated {
            return;
        }
        match self.net.set_peers(self.shared.peers()) {
            Ok(()) => self.is_outdated = false,
            Err(error) => debug!(%error, "the network was not told of its nodes yet"),
        }
    }

    /// Tells one of the others, or all, that the loop moves, and whether this node votes.
    pub(crate) fn send_heartbeat(&self, to: Option<PeerName>) {
        let status = self.shared.status.get();
        let heartbeat = Heartbeat {
            votes: self.shared.votes(&status),
            abstains: self.shared.abstains(&status),
            clock: Text(clock::now()),
            decided: self.shared.store.head().height,
            document_changes: status.document_changes,
            pending: status.pending.map(Text),
        };
        let statement = Statement { heartbeat: Some(heartbeat), ..Statement::own(self.shared.store.ledger().newest()) };
        if let Err(error) = self.net.state(to, statement.encode()) {
            debug!(%error, "a heartbeat was not sent");
        }
    }

    /// The validators of whom nothing is to be expected.
    ///
    /// One that is only slow is not among them: without the waits at its turns it would fall behind ever further, and
    /// could not step in when another fails.
    pub(crate) fn absent(&mut self) -> BTreeSet<ValidatorKey> {
        let (status, schedule, now) = (self.shared.status.get(), self.shared.schedule(), clock::now());
        let others = schedule.current.seats.iter().filter(|seat| !self.shared.is_own(seat));
        let absent = others.filter(|seat| status.peers.get(&seat.peer).is_none_or(|seen| seen.is_absent(now)));
        let absent: BTreeSet<ValidatorKey> = absent.map(|seat| seat.validator.key).collect();
        if absent != self.absent {
            let validators = Vec::from_iter(absent.iter().map(|validator| self.shared.name_of(validator)));
            debug!(?validators, "proposals are not waited for");
            self.absent.clone_from(&absent);
        }
        absent
    }

    /// Has a node of the set cut off that sent something invalid.
    pub(crate) fn report(&mut self, peer: PeerName, kind: &'static str, why: &dyn fmt::Display) {
        if let Some(count) = self.errors.count(peer, clock::now()) {
            warn!(%peer, kind, %why, count, "a node of the set sends what is unsound");
        }
        if let Err(error) = self.net.report(peer, Misbehaviour::Unsound) {
            debug!(%error, "what is unsound was not reported");
        }
    }
}

/// Sends a message to all other nodes.
pub(crate) fn publish(net: &Handle, topic: Topic, bytes: Vec<u8>) {
    if let Err(error) = net.publish(topic, bytes) {
        debug!(topic = topic.name(), %error, "a message was not sent");
    }
}

/// The same for one that may have had no encoding.
pub(crate) fn publish_encoded(net: &Handle, topic: Topic, encoded: Result<Vec<u8>, CodecError>) {
    match encoded {
        Ok(bytes) => publish(net, topic, bytes),
        Err(error) => error!(topic = topic.name(), %error, "a message cannot be encoded"),
    }
}

/// Sends what older programs cannot read to one node, or to all that have a link.
pub(crate) fn send_over_link(net: &Handle, to: Option<PeerName>, topic: Topic, encoded: Result<Vec<u8>, CodecError>) {
    match encoded.map(|bytes| net.send(to, topic, bytes)) {
        Ok(Ok(())) => {}
        Ok(Err(error)) => debug!(topic = topic.name(), %error, "a message was not sent"),
        Err(error) => error!(topic = topic.name(), %error, "a message cannot be encoded"),
    }
}

/// How many invalid messages each node of the set has sent; nodes outside of it are not heard.
#[derive(Debug, Default)]
struct PeerErrors(BTreeMap<PeerName, ErrorCount>);

#[derive(Debug)]
struct ErrorCount {
    count: u64,
    logged: Moment,
}

impl PeerErrors {
    /// Counts one more of `peer`; how many there are, if it is time to log that.
    fn count(&mut self, peer: PeerName, now: Moment) -> Option<u64> {
        let Some(errors) = self.0.get_mut(&peer) else {
            self.0.insert(peer, ErrorCount { count: 1, logged: now });
            return Some(1);
        };
        errors.count = errors.count.saturating_add(1);
        // After the clock was set back nothing is logged for a while; the count goes on.
        if errors.logged.plus_ms(LOGGED_EVERY_MS) > now {
            return None;
        }
        errors.logged = now;
        Some(errors.count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flood_is_counted_and_seldom_logged() {
        let name = |seed| plenary_net::Identity::from_secret([seed; 32]).unwrap().peer_name();
        let start = Moment::parse("2019-08-01T12:00:00Z").unwrap();
        let mut errors = PeerErrors::default();
        let logged: Vec<u64> = (0..30_000).filter_map(|ms| errors.count(name(1), start.plus_ms(ms))).collect();
        assert_eq!(logged, [1, 10_001, 20_001]);
        // Another node is another matter.
        assert_eq!(errors.count(name(2), start), Some(1));
    }
}
