//! The documents that other nodes have said they lack. What nobody has would else be asked of everybody each second.
//!
//! An answer holds for as long as its node's heartbeats tell of no change. One without heartbeats is always asked.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Digest, Moment};
use plenary_net::PeerName;

use crate::shared::status::Status;

/// The most documents that are remembered of one node: as many as are looked for at a time.
const LACKING_MAX: usize = 10_000;

/// How long an answer holds at most: a node that could not read its disk has said no as well.
const HOLDS_MS: u64 = 10 * 60 * 1_000;

/// What a node's answers about documents depend on. While this is the same, so are they.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Holdings {
    /// It counts its changes anew after each start.
    connected: Moment,
    changes: u64,
    pending: Option<Digest>,
}

impl Holdings {
    /// Those that `peer` has told of last.
    pub(super) fn of(status: &Status, peer: PeerName) -> Option<Self> {
        let seen = status.peers.get(&peer)?;
        let heartbeat = seen.program.as_ref()?.heartbeat?;
        Some(Self {
            connected: seen.since?,
            changes: heartbeat.document_changes,
            pending: heartbeat.pending.map(|digest| digest.0),
        })
    }
}

struct Answers {
    holdings: Holdings,
    since: Moment,
    lacking: BTreeSet<Digest>,
}

#[derive(Default)]
pub(super) struct Lacking(BTreeMap<PeerName, Answers>);

impl Lacking {
    /// Forgets the answers that may hold no longer.
    pub(super) fn renew(&mut self, holdings: impl Fn(PeerName) -> Option<Holdings>, now: Moment) {
        self.0.retain(|peer, answers| {
            holdings(*peer) == Some(answers.holdings) && (answers.since..answers.since.plus_ms(HOLDS_MS)).contains(&now)
        });
    }

    /// A node that had told of `holdings` before it was asked has said that it lacks a document.
    pub(super) fn add(&mut self, (peer, holdings): (PeerName, Holdings), digest: Digest, now: Moment) {
        let answers = self.0.entry(peer).or_insert(Answers { holdings, since: now, lacking: BTreeSet::new() });
        if answers.lacking.len() < LACKING_MAX {
            answers.lacking.insert(digest);
        }
    }

    pub(super) fn contains(&self, peer: PeerName, digest: &Digest) -> bool {
        self.0.get(&peer).is_some_and(|answers| answers.lacking.contains(digest))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{NOW, peer};

    const HOLDINGS: Holdings = Holdings { connected: NOW, changes: 7, pending: None };

    #[test]
    fn an_answer_holds_for_a_while_unless_anything_changes() {
        for (holdings, now, holds) in [
            (Some(HOLDINGS), NOW.plus_ms(HOLDS_MS - 1), true),
            (Some(HOLDINGS), NOW.plus_ms(HOLDS_MS), false),
            (Some(HOLDINGS), NOW.minus_ms(1), false),
            (Some(Holdings { changes: 8, ..HOLDINGS }), NOW, false),
            (None, NOW, false),
        ] {
            let mut lacking = Lacking::default();
            lacking.add((peer(1), HOLDINGS), Digest::ZERO, NOW);
            lacking.renew(|_| holdings, now);
            assert_eq!(lacking.contains(peer(1), &Digest::ZERO), holds, "{holdings:?} {now}");
            assert!(!lacking.contains(peer(2), &Digest::ZERO) && !lacking.contains(peer(1), &Digest::of(b"other")));
        }
    }

    #[test]
    fn what_is_remembered_of_a_node_is_bounded() {
        let (mut lacking, peer) = (Lacking::default(), peer(1));
        let digests = Vec::from_iter((0..=LACKING_MAX).map(|number| Digest::of(&number.to_be_bytes())));
        digests.iter().for_each(|digest| lacking.add((peer, HOLDINGS), *digest, NOW));
        assert_eq!(digests.iter().position(|digest| !lacking.contains(peer, digest)), Some(LACKING_MAX));
    }
}
