//! The requests for documents among nodes: asking, answering, and which node may have which document.
//!
//! An answer has no form of its own: to `Have` it is a byte for each document,
//! and to `Read` the bytes that were asked for; none where there are none.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use plenary_core::{
    codec::{self, CodecError},
    hash::Digest,
};
use plenary_net::{Event as NetEvent, Handle, Misbehaviour, PeerName, QueryId, RequestKind, limits};
use plenary_office::Office;
use plenary_procedure::state::contribution::Visibility;
use plenary_rpc::{
    documents::readable::{Readable, are_lists_apart},
    view::View,
};
use serde::{Deserialize, Serialize};
use tokio::{
    sync::{mpsc, oneshot},
    task,
    time::timeout,
};
use tracing::{debug, warn};

use crate::{
    clock,
    documents::{Documents, MENTIONS_MAX, steps::Steps},
};

/// Documents that are asked for at once; a question about so many fits a request.
pub(crate) const ASKED_MAX: usize = 100;

/// How long an answer is waited for that the network may have lost.
const ANSWER_TIMEOUT: Duration = limits::REQUEST_TIME.saturating_add(Duration::from_secs(5));

/// What a node asks another about documents.
#[derive(Clone, Debug, Eq, PartialEq, Serialize, Deserialize)]
pub(crate) enum DocumentRequest {
    /// Which of these documents are there?
    Have(Vec<Digest>),
    /// What are the next bytes of this one?
    Read {
        /// The document.
        digest: Digest,
        /// The first byte.
        from: u64,
    },
    /// Which records are pending, and how far has each come? Only a node that says that it has some knows this question.
    ListPending,
    /// What is kept of this pending record?
    ReadPending(Digest),
    /// A question of one office to another. Only a program that has the second edition of the rules knows it.
    Office(Vec<u8>),
}

impl DocumentRequest {
    pub(crate) fn encode(&self) -> Result<Vec<u8>, CodecError> {
        codec::encode::<{ limits::REQUEST_BYTES }, Self>(self)
    }

    pub(crate) fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        codec::decode::<{ limits::REQUEST_BYTES }, Self>(bytes)
    }
}

/// Where the answers to requests go that are under way.
type Pending = BTreeMap<QueryId, oneshot::Sender<Option<Vec<u8>>>>;

/// The documents of this node and of others, over the network.
pub(crate) struct DocumentExchange {
    net: Handle,
    documents: Arc<Documents>,
    /// The ledger, whose records say who may read a document.
    view: Arc<dyn View>,
    office: Arc<Office>,
    pending: Mutex<Pending>,
    steps: Steps,
}

impl DocumentExchange {
    pub(crate) fn new(net: Handle, documents: Arc<Documents>, view: Arc<dyn View>, office: Arc<Office>) -> Self {
        Self { net, documents, view, office, pending: Mutex::default(), steps: Steps::default() }
    }

    /// Asks a node; none if it does not answer.
    pub(crate) async fn ask(&self, peer: PeerName, request: &DocumentRequest) -> Option<Vec<u8>> {
        let bytes = request.encode().ok()?;
        let (answer, answered) = oneshot::channel();
        let id = {
            // Held meanwhile, so that no answer is there before somebody waits for it.
            let mut pending = self.pending();
            let id = self.net.request(peer, RequestKind::Documents, bytes).ok()?;
            pending.insert(id, answer);
            id
        };
        let answer = timeout(ANSWER_TIMEOUT, answered).await;
        self.pending().remove(&id);
        answer.ok()?.ok()?
    }

    /// Answers other nodes one after the other, and passes on what they answer.
    pub(crate) async fn run(self: Arc<Self>, mut events: mpsc::Receiver<NetEvent>) {
        while let Some(event) = events.recv().await {
            match event {
                NetEvent::Request { peer, id, bytes } => {
                    let Ok(request) = DocumentRequest::decode(&bytes) else {
                        warn!(%peer, "a node of the set asks for documents in a way that has no meaning");
                        drop(self.net.report(peer, Misbehaviour::Unsound));
                        continue;
                    };
                    let exchange = Arc::clone(&self);
                    let answer = task::spawn_blocking(move || exchange.answer(peer, &request)).await;
                    if let Err(error) = self.net.respond(id, answer.unwrap_or_default()) {
                        debug!(%error, "a question about documents was not answered");
                    }
                }
                NetEvent::Response { id, bytes, .. } => self.settle(id, Some(bytes)),
                NetEvent::RequestFailed { id, .. } => self.settle(id, None),
                NetEvent::Listening { .. }
                | NetEvent::Connected { .. }
                | NetEvent::Disconnected { .. }
                | NetEvent::Incompatible { .. }
                | NetEvent::Message { .. }
                | NetEvent::Stated { .. } => {}
            }
        }
    }

    fn settle(&self, id: QueryId, answer: Option<Vec<u8>>) {
        let pending = self.pending().remove(&id);
        if let Some(pending) = pending {
            // The task that asked may have given up.
            drop(pending.send(answer));
        }
    }

    fn pending(&self) -> MutexGuard<'_, Pending> {
        self.pending.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn answer(&self, peer: PeerName, request: &DocumentRequest) -> Vec<u8> {
        let shelf = &self.documents.shelf;
        match request {
            DocumentRequest::Have(digests) => {
                // What nobody has, all nodes ask of all others each second while blocks come, so the disk is spared that.
                let is_here = |digest: &Digest| shelf.may_hold(digest) && shelf.size(digest).is_some();
                let has = |digest: &Digest| is_here(digest) && self.may_have(peer, digest);
                digests.iter().take(ASKED_MAX).map(|digest| u8::from(has(digest))).collect()
            }
            DocumentRequest::Read { digest, from } if self.may_have(peer, digest) => {
                self.steps.take(peer, clock::now(), |bytes_max| {
                    let read = shelf.read(digest, *from, bytes_max);
                    let read = read.inspect_err(|error| warn!(%digest, %error, "a document cannot be read"));
                    read.ok().flatten().unwrap_or_default()
                })
            }
            DocumentRequest::Office(question) => {
                let schedule = self.documents.shared.schedule();
                self.office.answer(
                    schedule
                        .current
                        .seats
                        .iter()
                        .find(|seat| seat.peer == peer)
                        .map(|seat| &seat.validator.organization),
                    question,
                )
            }
            DocumentRequest::ListPending if self.has_seat(peer) => self.pending_list(),
            DocumentRequest::ReadPending(id) if self.has_seat(peer) => {
                self.documents.pending.text(id).unwrap_or_default().into_bytes()
            }
            DocumentRequest::Read { .. } | DocumentRequest::ListPending | DocumentRequest::ReadPending(_) => Vec::new(),
        }
    }

    /// The pending records that are here: the id of each, and a byte for how far it has come.
    pub(crate) fn pending_list(&self) -> Vec<u8> {
        let progress = self.documents.pending.progress(&*self.view).unwrap_or_default();
        progress.iter().flat_map(|(id, progress)| id.as_bytes().iter().chain([progress]).copied()).collect()
    }

    fn has_seat(&self, peer: PeerName) -> bool {
        self.documents.shared.schedule().current.seats.iter().any(|seat| seat.peer == peer)
    }

    /// Validators keep the documents for the group, but for lists with names; a node without a seat gets what everybody may read.
    fn may_have(&self, peer: PeerName, digest: &Digest) -> bool {
        if !matches!(self.documents.erased_by(digest), Ok(None)) {
            return false;
        }
        let schedule = self.documents.shared.schedule();
        let seat = schedule.epochs().flat_map(|epoch| epoch.seats.iter()).find(|seat| seat.peer == peer);
        if seat.is_some() && matches!(are_lists_apart(&*self.view), Ok(false)) {
            return true;
        }
        // What no record names here yet may be such a list.
        let Ok(named) = self.documents.naming(digest, 0, MENTIONS_MAX) else { return false };
        let readable = Readable::find(&*self.view, digest, &named, self.documents.default_readers);
        let Ok(Some(readable)) = readable else {
            let is_enclosed = || self.documents.pending.documents().iter().any(|document| document.digest.0 == *digest);
            return seat.is_some() && named.is_empty() && is_enclosed();
        };
        match (seat, readable.keepers(&*self.view)) {
            (Some(seat), Ok(keepers)) => keepers.is_none_or(|keepers| keepers.contains(&seat.validator.organization)),
            (None, _) | (_, Err(_)) => readable.visibility == Visibility::Public,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_documents_fit_one_request() {
        let request = DocumentRequest::Have(vec![Digest::ZERO; ASKED_MAX]);
        assert_eq!(DocumentRequest::decode(&request.encode().unwrap()), Ok(request));
        assert!(DocumentRequest::Have(vec![Digest::ZERO; 200]).encode().is_err());
        assert!(DocumentRequest::decode(&[0xff; 12]).is_err());
    }
}
