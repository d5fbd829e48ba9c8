//! Downloads documents from other nodes: one file at a time, from one node, and used once its digest is right.

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{hash::Digest, time::Moment};
use plenary_net::PeerName;
use plenary_shelf::{Arrival, ShelfError};
use tokio::task;
use tracing::{debug, info, warn};

use crate::{
    clock,
    documents::{
        Documents,
        exchange::{ASKED_MAX, DocumentExchange, DocumentRequest},
        lacking::{Holdings, Lacking},
    },
};

/// How long a node is not asked again for a document that it had wrong.
const AVOIDED_MS: u64 = 5 * 60 * 1_000;

/// The same for one that came slowly: the node may be the only one that has it, and may be sending it to all.
const SLOW_AVOIDED_MS: u64 = 10_000;

/// The slowest speed at which a document is taken from one node without asking the others.
const BYTES_PER_SECOND_MIN: u64 = 64 * 1_024;

/// The time that a download may take beyond what that speed allows.
const GRACE_MS: u64 = 20_000;

/// How often a document is looked for whatever the others have answered: it may be just on its way to one of them.
const EAGER_TRIES: u32 = 3;

/// A document that is not here.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wanted {
    pub(crate) digest: Digest,
    pub(crate) bytes: u64,
    /// How often it was looked for.
    pub(crate) tries: u32,
}

/// What came of downloading a document from a node.
enum Downloaded {
    Whole,
    /// It was cut off, and can be gone on with.
    CutOff,
    /// It has had its time, and can be gone on with.
    Slow,
    /// The node's bytes are those of something else.
    Wrong,
    /// There is no room for it here.
    NoRoom,
}

/// Downloads documents from other nodes.
pub(crate) struct Downloader {
    documents: Arc<Documents>,
    exchange: Arc<DocumentExchange>,
    /// Which node is not asked for which document, and until when.
    avoided: BTreeMap<(PeerName, Digest, u64), Moment>,
    lacking: Lacking,
    /// The node that is asked first, which is another one each time, so that none bears it all.
    turn: usize,
}

impl Downloader {
    pub(crate) fn new(documents: Arc<Documents>, exchange: Arc<DocumentExchange>) -> Self {
        Self { documents, exchange, avoided: BTreeMap::new(), lacking: Lacking::default(), turn: 0 }
    }

    /// Downloads what others have of `wanted`; what is left of it.
    pub(crate) async fn download(&mut self, mut wanted: Vec<Wanted>) -> Vec<Wanted> {
        let now = clock::now();
        self.avoided.retain(|_, until| now < *until);
        let (status, peers) = (self.documents.shared.status.get(), peers(&self.documents));
        self.lacking.renew(|peer| Holdings::of(&status, peer), now);
        self.turn = self.turn.wrapping_add(1);
        for at in 0..peers.len() {
            let turn = self.turn.wrapping_add(at).checked_rem(peers.len()).unwrap_or_default();
            let Some(peer) = peers.get(turn).copied() else { break };
            let asked: Vec<Wanted> = wanted
                .iter()
                .filter(|wanted| !self.avoided.contains_key(&(peer, wanted.digest, wanted.bytes)))
                .filter(|wanted| !self.lacking.contains(peer, &wanted.digest))
                .take(ASKED_MAX)
                .copied()
                .collect();
            for one in self.which_has((peer, Holdings::of(&status, peer)), &asked).await {
                // It was here already by another size that a record states.
                if wanted.iter().all(|wanted| wanted.digest != one.digest) {
                    continue;
                }
                match self.download_from(peer, one).await {
                    Downloaded::Whole => {
                        info!(document = %one.digest, bytes = one.bytes, %peer, "a document was copied");
                        self.documents.held_by(&one.digest, peer);
                        wanted.retain(|wanted| wanted.digest != one.digest);
                    }
                    // Where there is no room for one, there may be for a smaller one.
                    Downloaded::CutOff | Downloaded::NoRoom => {}
                    Downloaded::Slow => {
                        info!(document = %one.digest, %peer, "a document comes slowly; others are asked meanwhile");
                        self.avoided.insert((peer, one.digest, one.bytes), clock::now().plus_ms(SLOW_AVOIDED_MS));
                    }
                    Downloaded::Wrong => {
                        let why = "its bytes are those of something else";
                        warn!(document = %one.digest, %peer, why, "a node's copy of a document is of no use");
                        self.avoided.insert((peer, one.digest, one.bytes), clock::now().plus_ms(AVOIDED_MS));
                    }
                }
            }
        }
        wanted
    }

    /// Those of the `asked` documents that a node has, whose `holdings` were known before the question.
    async fn which_has(&mut self, (peer, holdings): (PeerName, Option<Holdings>), asked: &[Wanted]) -> Vec<Wanted> {
        if asked.is_empty() {
            return Vec::new();
        }
        let request = DocumentRequest::Have(asked.iter().map(|wanted| wanted.digest).collect());
        let answer = self.exchange.ask(peer, &request).await.unwrap_or_default();
        let mut held = Vec::new();
        for (wanted, has) in asked.iter().zip(answer) {
            if has == 1 {
                held.push(*wanted);
            } else if let Some(holdings) = holdings.filter(|_| EAGER_TRIES <= wanted.tries) {
                self.lacking.add((peer, holdings), wanted.digest, clock::now());
            }
        }
        held
    }

    async fn download_from(&self, peer: PeerName, wanted: Wanted) -> Downloaded {
        let Wanted { digest, bytes: size, .. } = wanted;
        let shelf = Arc::clone(&self.documents.shelf);
        let begun = task::spawn_blocking(move || {
            let begun = shelf.begun(&digest);
            shelf.arrive(&digest, size, begun).map(|arrival| (arrival, begun))
        });
        let (mut arrival, begun) = match begun.await {
            Ok(Ok(begun)) => begun,
            Ok(Err(error)) => return refused(&digest, &error, false),
            Err(_) => return Downloaded::CutOff,
        };
        let allowed = size.checked_div(BYTES_PER_SECOND_MIN).unwrap_or_default().saturating_mul(1_000);
        let end = clock::now().plus_ms(allowed.saturating_add(GRACE_MS));
        while arrival.bytes() < size {
            if end < clock::now() {
                return Downloaded::Slow;
            }
            let request = DocumentRequest::Read { digest, from: arrival.bytes() };
            let Some(bytes) = self.exchange.ask(peer, &request).await.filter(|bytes| !bytes.is_empty()) else {
                return Downloaded::CutOff;
            };
            arrival = match written(arrival, bytes).await {
                Ok(arrival) => arrival,
                Err(error) => return refused(&digest, &error, begun == 0),
            };
        }
        match task::spawn_blocking(move || arrival.finish()).await {
            Ok(Ok(())) => Downloaded::Whole,
            // Where several nodes have sent a part, nobody can tell which part is wrong: it is begun anew.
            Ok(Err(error)) => refused(&digest, &error, begun == 0),
            Err(_) => Downloaded::CutOff,
        }
    }
}

/// Finds out which nodes hold the documents that somebody asks about.
pub(crate) async fn find_holders(documents: &Documents, exchange: &DocumentExchange) {
    for peer in peers(documents) {
        let watched = documents.watched_without(peer);
        if watched.is_empty() {
            continue;
        }
        let answer = exchange.ask(peer, &DocumentRequest::Have(watched.clone())).await.unwrap_or_default();
        for (digest, _) in watched.iter().zip(answer).filter(|(_, has)| *has == 1) {
            documents.held_by(digest, peer);
        }
    }
}

/// The other validators that are connected.
pub(crate) fn peers(documents: &Documents) -> Vec<PeerName> {
    let (status, schedule) = (documents.shared.status.get(), documents.shared.schedule());
    let is_there = |peer: &PeerName| status.peers.get(peer).is_some_and(|seen| seen.since.is_some());
    schedule.current.seats.iter().map(|seat| seat.peer).filter(is_there).collect()
}

async fn written(mut arrival: Arrival, bytes: Vec<u8>) -> Result<Arrival, ShelfError> {
    let writing = task::spawn_blocking(move || arrival.write(&bytes).map(|()| arrival));
    writing.await.unwrap_or(Err(ShelfError::Full("the node ends")))
}

fn refused(digest: &Digest, error: &ShelfError, is_of_one: bool) -> Downloaded {
    match error {
        ShelfError::Differs { .. } | ShelfError::TooLong { .. } if is_of_one => Downloaded::Wrong,
        ShelfError::Differs { .. } | ShelfError::TooLong { .. } | ShelfError::Gap { .. } => Downloaded::CutOff,
        ShelfError::Full(_) | ShelfError::Io { .. } => {
            debug!(document = %digest, %error, "a document cannot be copied");
            Downloaded::NoRoom
        }
    }
}
