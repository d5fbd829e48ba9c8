//! Pending records among validators: each says in its heartbeat what it holds, and fetches what others have more.
//!
//! So people sign at their own organisation's node, and what they are to sign outlasts the node where it was left.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use plenary_core::{Digest, Moment};
use plenary_net::PeerName;
use plenary_rpc::{limits::PENDING_MAX, pending::RECALLED, view::View};
use tokio::{task, time::sleep};
use tracing::debug;

use crate::{
    clock,
    documents::{
        Documents, download,
        exchange::{DocumentExchange, DocumentRequest},
    },
};

/// How long until a node with the same list is asked again: what was refused may rest on a block that had not come.
const AGAIN_MS: u64 = 10_000;

/// The pause between two turns; out of step with the look at documents, since a node answers one question at a time.
const TURN: Duration = Duration::from_millis(700);

/// The records that are fetched from one node in a turn.
const FETCHED_MAX: usize = 8;

/// What this node has asked the others for.
pub(crate) struct PendingSync {
    documents: Arc<Documents>,
    exchange: Arc<DocumentExchange>,
    view: Arc<dyn View>,
    /// The list of each node that was last gone through, and when.
    seen: BTreeMap<PeerName, (Digest, Moment)>,
    /// What is left of going through one.
    left: BTreeMap<PeerName, Vec<(Digest, u8)>>,
}

fn entries(list: &[u8]) -> impl Iterator<Item = (Digest, u8)> {
    list.as_chunks::<33>().0.iter().take(PENDING_MAX).map(|[id @ .., progress]| (Digest::from_bytes(*id), *progress))
}

impl PendingSync {
    pub(crate) const fn new(documents: Arc<Documents>, exchange: Arc<DocumentExchange>, view: Arc<dyn View>) -> Self {
        Self { documents, exchange, view, seen: BTreeMap::new(), left: BTreeMap::new() }
    }

    /// Keeps up with the others for as long as the node runs.
    pub(crate) async fn run(mut self) {
        loop {
            self.take_turn().await;
            sleep(TURN).await;
        }
    }

    /// Says what is here, and fetches some of what is not.
    async fn take_turn(&mut self) {
        let exchange = Arc::clone(&self.exchange);
        let list = task::spawn_blocking(move || exchange.pending_list()).await.unwrap_or_default();
        let digest = (!list.is_empty()).then(|| Digest::of(&list));
        self.documents.shared.status.update(|status| status.pending = digest);
        let (own, status) = (entries(&list).collect(), self.documents.shared.status.get());
        for peer in download::peers(&self.documents) {
            let theirs = status.peers.get(&peer).and_then(|seen| seen.program.as_ref()?.heartbeat?.pending);
            if let Some(theirs) = theirs.filter(|theirs| Some(theirs.0) != digest) {
                self.fetch(peer, theirs.0, &own).await;
            }
        }
    }

    async fn fetch(&mut self, peer: PeerName, theirs: Digest, own: &BTreeMap<Digest, u8>) -> Option<()> {
        let (left, now) = (self.left.entry(peer).or_default(), clock::now());
        let is_seen = self.seen.get(&peer).is_some_and(|(list, at)| *list == theirs && now < at.plus_ms(AGAIN_MS));
        if left.is_empty() && !is_seen {
            left.extend(entries(&self.exchange.ask(peer, &DocumentRequest::ListPending).await?));
            self.seen.insert(peer, (theirs, now));
        }
        left.retain(|(id, progress)| own.get(id).map_or(*progress != RECALLED, |own| own < progress));
        for _ in 0..FETCHED_MAX {
            let (id, progress) = *left.last()?;
            let text = self.exchange.ask(peer, &DocumentRequest::ReadPending(id)).await?;
            left.pop();
            let text = String::from_utf8(text).ok()?;
            let (pending, view) = (Arc::clone(&self.documents.pending), Arc::clone(&self.view));
            let take = move || match progress {
                RECALLED => pending.recall(id, &text, &*view),
                _ => pending.deposit(&text, &*view),
            };
            if let Err(fault) = task::spawn_blocking(take).await.ok()? {
                debug!(%peer, reason = fault.data.reason, "a pending record was not taken");
            }
        }
        Some(())
    }
}
