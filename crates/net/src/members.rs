//! The members of the set, what each may still use, and which are connected.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use tokio::{sync::Semaphore, time::Instant};

use crate::{
    bucket::Bucket,
    identity::{Peer, PeerName},
    limits::{self, Budget},
    topic::{PerTopic, Topic},
};

/// The set without the node itself.
#[derive(Debug)]
pub(crate) struct Members {
    own: PeerName,
    members: BTreeMap<PeerName, Member>,
}

#[derive(Debug)]
struct Member {
    cut_until: Option<Instant>,
    requests: Bucket,
    quotas: PerTopic<AuthorQuota>,
}

/// What an author may use of a topic: bytes per second, and bytes that wait.
#[derive(Debug)]
pub(crate) struct AuthorQuota {
    rate: Bucket,
    /// What may pass of old messages in its name.
    repeated: Bucket,
    pub(crate) queue: Arc<Semaphore>,
    /// The highest number that a message of it had since it connected last.
    newest: u64,
}

impl AuthorQuota {
    /// Whether the message of this number may pass, which counts for so many bytes.
    ///
    /// Every node can repeat what an author has signed, and must not use up what the author has to say now. Authors
    /// number their messages from their clocks on, so one that is far behind is old, unless a clock was set back.
    pub(crate) fn take(&mut self, number: u64, now: Instant, bytes: usize) -> bool {
        self.newest = self.newest.max(number);
        let is_old = limits::NUMBERS_BEHIND_MAX < self.newest.saturating_sub(number);
        if is_old { self.repeated.take(now, bytes) } else { self.rate.take(now, bytes) }
    }
}

/// The members that came and went when the set was replaced.
#[derive(Debug, Default)]
pub(crate) struct MemberChange {
    pub(crate) joined: Vec<PeerName>,
    pub(crate) left: Vec<PeerName>,
}

impl Members {
    /// An empty set of the node `own`.
    pub(crate) const fn new(own: PeerName) -> Self {
        Self { own, members: BTreeMap::new() }
    }

    /// Keeps `peers` and no others. A member that is cut off stays so.
    pub(crate) fn keep(&mut self, peers: &[Peer], now: Instant) -> MemberChange {
        let own = self.own;
        let wanted: BTreeSet<PeerName> = peers.iter().map(|peer| peer.name).filter(|name| *name != own).collect();
        let mut change = MemberChange::default();
        self.members.retain(|name, _| {
            let stays = wanted.contains(name);
            if !stays {
                change.left.push(*name);
            }
            stays
        });
        for name in wanted {
            self.members.entry(name).or_insert_with(|| {
                change.joined.push(name);
                Member::new(now)
            });
        }
        change
    }

    pub(crate) fn contains(&self, peer: PeerName) -> bool {
        self.members.contains_key(&peer)
    }

    /// What `author` may use of `topic`, or `None` if it is not in the set.
    pub(crate) fn quota(&mut self, author: PeerName, topic: Topic) -> Option<&mut AuthorQuota> {
        Some(self.members.get_mut(&author)?.quotas.of_mut(topic))
    }

    /// `author` has connected anew, and may have begun to count anew.
    pub(crate) fn reconnected(&mut self, author: PeerName) {
        for topic in Topic::ALL {
            if let Some(quota) = self.quota(author, topic) {
                quota.newest = 0;
            }
        }
    }

    /// Whether `peer` may make one more request now.
    pub(crate) fn take_request(&mut self, peer: PeerName, now: Instant) -> bool {
        self.members.get_mut(&peer).is_some_and(|member| member.requests.take(now, 1))
    }

    /// Keeps `peer` out from now on; `false` if it is out already.
    pub(crate) fn cut(&mut self, peer: PeerName, now: Instant) -> bool {
        let member = self.members.get_mut(&peer).filter(|member| member.cut_until.is_none());
        let Some(member) = member else { return false };
        member.cut_until = now.checked_add(limits::CUT_TIME);
        true
    }

    pub(crate) fn cut_until(&self, peer: PeerName) -> Option<Instant> {
        self.members.get(&peer)?.cut_until
    }

    /// When the first of the members that were cut off may come back.
    pub(crate) fn next_return(&self) -> Option<Instant> {
        self.members.values().filter_map(|member| member.cut_until).min()
    }

    /// The members that may come back by now.
    pub(crate) fn take_returned(&mut self, now: Instant) -> Vec<PeerName> {
        let returned = self.members.iter_mut().filter(|(_, member)| member.cut_until.is_some_and(|until| until <= now));
        returned
            .map(|(name, member)| {
                member.cut_until = None;
                *name
            })
            .collect()
    }
}

impl Member {
    fn new(now: Instant) -> Self {
        let quotas = PerTopic::each(|topic| {
            let budget = Budget::of(topic);
            AuthorQuota {
                rate: Bucket::new(budget.received_bytes_per_second, budget.received_burst_bytes, now),
                repeated: Bucket::new(
                    budget.received_bytes_per_second / limits::REPEATED_PART,
                    budget.received_burst_bytes / limits::REPEATED_PART,
                    now,
                ),
                queue: Arc::new(Semaphore::new(budget.author_queue_bytes)),
                newest: 0,
            }
        });
        let requests = Bucket::new(limits::REQUESTS_PER_SECOND, limits::REQUESTS_PER_SECOND, now);
        Self { cut_until: None, requests, quotas }
    }
}

/// The connections that are open.
#[derive(Debug, Default)]
pub(crate) struct Connections(BTreeMap<PeerName, Connection>);

#[derive(Debug)]
struct Connection {
    since: Instant,
    topics: BTreeSet<Topic>,
    reported: bool,
}

impl Connections {
    /// A connection with `peer` has opened.
    pub(crate) fn opened(&mut self, peer: PeerName, now: Instant) {
        self.0.insert(peer, Connection { since: now, topics: BTreeSet::new(), reported: false });
    }

    /// The connection with `peer` has closed. Says whether it had joined.
    pub(crate) fn closed(&mut self, peer: PeerName) -> bool {
        self.0.remove(&peer).is_some_and(|connection| connection.is_joined())
    }

    /// `peer` has joined `topic`. Says whether this was the last one missing.
    pub(crate) fn join(&mut self, peer: PeerName, topic: Topic) -> bool {
        self.0.get_mut(&peer).is_some_and(|connection| connection.topics.insert(topic) && connection.is_joined())
    }

    pub(crate) fn is_joined(&self, peer: PeerName) -> bool {
        self.0.get(&peer).is_some_and(Connection::is_joined)
    }

    /// Whether a connection with `peer` is old enough to give way to another.
    pub(crate) fn is_stale(&self, peer: PeerName, now: Instant) -> bool {
        self.0
            .get(&peer)
            .is_some_and(|connection| limits::STALE_CONNECTION_AGE <= now.saturating_duration_since(connection.since))
    }

    /// A stream to `peer` has ended before its protocol was agreed. Says whether that looks like a refusal, once for
    /// each connection.
    ///
    /// A refusal comes at once, and for every topic. On a full line a peer hangs up because this node is late.
    pub(crate) fn mark_incompatible(&mut self, peer: PeerName, now: Instant) -> bool {
        !self.is_stale(peer, now)
            && self
                .0
                .get_mut(&peer)
                .is_some_and(|it| it.topics.is_empty() && !std::mem::replace(&mut it.reported, true))
    }

    /// When the first connection is overdue that has not joined every topic.
    pub(crate) fn next_overdue(&self) -> Option<Instant> {
        self.0.values().filter_map(Connection::overdue_at).min()
    }

    /// The connections that are overdue; each is named once.
    pub(crate) fn take_overdue(&mut self, now: Instant) -> Vec<PeerName> {
        let overdue = self.0.iter_mut().filter(|(_, connection)| connection.overdue_at().is_some_and(|at| at <= now));
        overdue
            .map(|(name, connection)| {
                connection.since = now;
                *name
            })
            .collect()
    }
}

impl Connection {
    fn is_joined(&self) -> bool {
        self.topics.len() == Topic::ALL.len()
    }

    fn overdue_at(&self) -> Option<Instant> {
        if self.is_joined() { None } else { self.since.checked_add(limits::JOIN_TIME) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::identity::Identity;

    fn peers(seeds: &[u8]) -> Vec<Peer> {
        let name = |seed: &u8| Identity::from_secret([*seed; 32]).unwrap().peer_name();
        seeds.iter().map(|seed| Peer { name: name(seed), address: None }).collect()
    }

    #[tokio::test]
    async fn an_author_uses_up_its_own_quota_only() {
        let now = Instant::now();
        let set = peers(&[1, 2, 3]);
        let mut members = Members::new(set[0].name);
        members.keep(&set, now);
        let burst = usize::try_from(Budget::of(Topic::Records).received_burst_bytes).unwrap();
        let quota = members.quota(set[1].name, Topic::Records).unwrap();
        assert!(quota.take(1, now, burst));
        assert!(!quota.take(2, now, 1));
        // Neither its votes nor another's records suffer.
        assert!(members.quota(set[1].name, Topic::Agreement).unwrap().take(1, now, burst));
        assert!(members.quota(set[2].name, Topic::Records).unwrap().take(1, now, burst));
        assert!(members.quota(set[0].name, Topic::Records).is_none(), "a node is no author to itself");
    }

    #[test]
    fn who_hangs_up_late_or_has_joined_a_topic_has_refused_nothing() {
        let (now, peer) = (Instant::now(), peers(&[1])[0].name);
        let mut connections = Connections::default();
        connections.opened(peer, now);
        assert!(!connections.mark_incompatible(peer, now + limits::STALE_CONNECTION_AGE));
        assert_eq!([now; 2].map(|now| connections.mark_incompatible(peer, now)), [true, false]);
        connections.opened(peer, now);
        connections.join(peer, Topic::Records);
        assert!(!connections.mark_incompatible(peer, now));
    }

    #[tokio::test]
    async fn repeating_an_author_uses_up_none_of_its_quota() {
        let (now, set) = (Instant::now(), peers(&[1, 2]));
        let mut members = Members::new(set[0].name);
        members.keep(&set, now);
        let burst = usize::try_from(Budget::of(Topic::Records).received_burst_bytes).unwrap();
        let take = |members: &mut Members, number, bytes| {
            members.quota(set[1].name, Topic::Records).unwrap().take(number, now, bytes)
        };
        let newest = 1_000_000 + limits::NUMBERS_BEHIND_MAX;
        assert!(take(&mut members, newest, 1));
        assert!(!take(&mut members, 999_999, burst), "too much for what is old");
        assert!(take(&mut members, 999_999, 1) && take(&mut members, 1_000_000, burst - 1));
        assert!(!take(&mut members, newest + 1, 1));
        members.reconnected(set[1].name);
        assert!(!take(&mut members, 7, 1), "its clock was set back, and this is new");
    }

    #[tokio::test]
    async fn a_member_that_stays_in_the_set_stays_cut_off() {
        let now = Instant::now();
        let set = peers(&[1, 2, 3]);
        let mut members = Members::new(set[0].name);
        assert_eq!(members.keep(&set, now).joined.len(), 2);
        assert!(members.cut(set[1].name, now) && !members.cut(set[1].name, now));
        let change = members.keep(&set[..2], now);
        assert_eq!((change.joined, change.left), (vec![], vec![set[2].name]));
        let back = now + limits::CUT_TIME;
        assert_eq!(members.next_return(), Some(back));
        assert_eq!(members.take_returned(now), []);
        assert_eq!(members.take_returned(back), [set[1].name]);
        assert_eq!(members.cut_until(set[1].name), None);
    }
}
