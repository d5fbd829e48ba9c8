//! Catching up: the certified blocks that this node asks others for, and those that others ask it for.

use std::{collections::BTreeSet, sync::Arc};

use plenary_consensus::CommitCertificate;
use plenary_core::{Block, CodecError, Height};
use plenary_net::{Handle, PEERS, PeerName, QueryId, RequestFailure, RequestId, RequestKind};
use tokio::{runtime, sync::Semaphore};
use tracing::{debug, error};

use crate::{
    clock,
    node::{
        answers::{Answers, Next},
        block_messages::{Answer, Request},
        portions::Portions,
    },
    shared::Shared,
};

/// Requests for blocks that are answered at once: one of each peer.
static ANSWERING: Semaphore = Semaphore::const_new(PEERS);

/// A block that others have decided, and what makes it final.
pub(crate) type CertifiedBlock = (Block, CommitCertificate);

/// The blocks on the way from other nodes, and to them.
pub(crate) struct BlockSync {
    shared: Arc<Shared>,
    net: Handle,
    /// Where others are answered.
    runtime: runtime::Handle,
    portions: Arc<Portions>,
    connected: BTreeSet<PeerName>,
    search: PeerSearch,
    /// The request under way.
    asked: Option<(QueryId, PeerName)>,
    answers: Answers<CertifiedBlock>,
}

impl BlockSync {
    /// No peer is connected yet; others are answered on `runtime`.
    pub(crate) fn new(shared: Arc<Shared>, net: Handle, runtime: runtime::Handle) -> Self {
        Self {
            shared,
            net,
            runtime,
            portions: Arc::default(),
            connected: BTreeSet::new(),
            search: PeerSearch::default(),
            asked: None,
            answers: Answers::new(),
        }
    }

    /// Takes note that a peer can be asked.
    pub(crate) fn connected(&mut self, peer: PeerName) {
        self.connected.insert(peer);
        self.fetch();
    }

    /// Takes note that a peer can no more be asked.
    pub(crate) fn disconnected(&mut self, peer: PeerName) {
        self.connected.remove(&peer);
    }

    /// Goes for the blocks up to `height`, which others have decided.
    pub(crate) fn aim(&mut self, height: Height) {
        self.search.aim(height);
        self.fetch();
    }

    /// Aims at the height that others have told of, if that is more than the block after the last: while its disk was
    /// full, this node heard of none, and on an idle ledger nobody speaks of them again.
    ///
    /// Votes tell only of the block before theirs, so one that has missed the very last one learns so from heartbeats.
    pub(crate) fn aim_at_others(&mut self) {
        let (status, head) = (self.shared.status.get(), self.shared.store.head().height);
        self.search.compare(head, status.stated_by(self.some_correct()));
        let (reached, next) = (status.reached_by(self.some_correct()), head.next());
        if let Some(reached) = reached.filter(|reached| next.is_some_and(|next| next < *reached)) {
            self.search.aim(reached);
        }
        self.fetch();
    }

    /// Whether blocks of another node's answer are being committed.
    pub(crate) const fn is_catching_up(&self) -> bool {
        !self.answers.is_empty()
    }

    /// Whether further blocks of that answer follow.
    pub(crate) fn has_more(&self) -> bool {
        self.answers.has_more()
    }

    /// Takes note that this node has committed `height`.
    pub(crate) fn committed(&mut self, height: Height) {
        self.search.reached(height);
        self.note_target();
    }

    /// The fetched block that follows on the last one here; the replica has dealt with the one before.
    pub(crate) fn next_block(&mut self) -> Option<CertifiedBlock> {
        match self.answers.next(self.shared.store.head().height)? {
            Next::Block(block) => return Some(block),
            Next::Served => self.search.served(),
            Next::Failed(peer) => {
                debug!(%peer, "a peer sent no blocks, or none that can be used");
                self.search.failed(peer);
            }
        }
        self.fetch();
        None
    }

    /// Has a request for blocks answered beside the loop, since no vote shall wait while they are read.
    pub(crate) fn answer(&self, peer: PeerName, id: RequestId, bytes: &[u8]) -> Result<(), CodecError> {
        let request = Request::decode(bytes)?;
        // A peer that connects anew may ask again while its last request is still worked on.
        let Ok(turn) = ANSWERING.try_acquire() else { return Ok(()) };
        let (shared, net, portions) = (Arc::clone(&self.shared), self.net.clone(), Arc::clone(&self.portions));
        self.runtime.spawn_blocking(move || {
            respond(&net, id, &read(&shared, &portions, peer, request));
            drop(turn);
        });
        Ok(())
    }

    /// Takes the answer of a peer.
    pub(crate) fn receive(&mut self, peer: PeerName, id: QueryId, bytes: &[u8]) -> Result<(), CodecError> {
        if self.asked.take_if(|(asked, _)| *asked == id).is_none() {
            return Ok(());
        }
        let blocks = Answer::decode(bytes).inspect_err(|_| self.search.failed(peer))?;
        let blocks = blocks.into_iter().map(|certified| (certified.0.header.height, certified));
        self.answers.add(peer, blocks, self.shared.store.head().height);
        self.fetch();
        Ok(())
    }

    /// The fetched blocks that are still to come.
    pub(crate) fn fetched(&self) -> impl Iterator<Item = &Block> {
        self.answers.blocks().map(|(block, _)| block)
    }

    /// Asks another peer after a request has failed.
    pub(crate) fn request_failed(&mut self, peer: PeerName, id: QueryId, reason: RequestFailure) {
        if self.asked.take_if(|(asked, _)| *asked == id).is_some() {
            debug!(%peer, ?reason, "a request for blocks failed");
            self.search.failed(peer);
            self.fetch();
        }
    }

    /// Asks a peer for the blocks that this node has not got; the next answer travels while others are worked off.
    fn fetch(&mut self) {
        if let Some(height) = self.answers.wanted_after(self.shared.store.head().height) {
            self.ask_after(height);
        }
        self.note_target();
    }

    /// Asks a peer for the blocks after `height`, unless there are none or a question is under way.
    fn ask_after(&mut self, height: Height) {
        let is_busy = self.asked.is_some() || self.shared.status.is_disk_full();
        if is_busy || self.search.target.is_none_or(|target| target <= height) {
            return;
        }
        let (Some(from), Some(peer)) = (height.next(), self.search.choose(&self.connected)) else { return };
        let asked =
            Request { from }.encode().ok().and_then(|bytes| self.net.request(peer, RequestKind::Blocks, bytes).ok());
        self.asked = asked.map(|id| (id, peer));
    }

    /// Writes down how far the others are, if this node is more than the last block behind.
    fn note_target(&self) {
        let (target, last) = (self.search.target, self.shared.store.head().height.next());
        let enough = self.some_correct();
        self.shared.status.update(|status| {
            let reached = status.reached_by(enough);
            // With a full disk the replica hears nothing, and so aims at nothing.
            let reached = if status.disk_full.is_some() { reached } else { reached.min(target) };
            let behind = reached.filter(|reached| last.is_some_and(|last| last < *reached));
            let since = status.behind.map_or_else(clock::now, |(_, since)| since);
            status.behind = behind.map(|target| (target, since));
        });
    }

    /// So many validators that one of them is correct.
    fn some_correct(&self) -> usize {
        self.shared.schedule().current.set.some_correct()
    }
}

/// The blocks that `peer` gets for its request.
fn read(shared: &Shared, portions: &Portions, peer: PeerName, Request { from }: Request) -> Answer {
    let now = clock::now();
    let bytes_max = portions.bytes_max(peer, from, now);
    match shared.store.view().and_then(|view| Answer::of(&view, from, bytes_max)) {
        Ok((answer, after)) => {
            portions.sent(peer, (from..after.unwrap_or(Height::LAST), bytes_max), now);
            answer
        }
        Err(error) => {
            // The other node gets the block elsewhere; that is no reason to stop.
            error!(%error, height = %from, "a block cannot be read: run plenary verify home");
            Answer::default()
        }
    }
}

fn respond(net: &Handle, id: RequestId, answer: &Answer) {
    match answer.encode() {
        Ok(bytes) => {
            if let Err(error) = net.respond(id, bytes) {
                debug!(%error, "a request for blocks was not answered");
            }
        }
        Err(error) => error!(%error, "an answer cannot be encoded"),
    }
}

/// The search for a peer that has the blocks which this node lacks.
#[derive(Debug, Default)]
struct PeerSearch {
    /// The last height that others are known to have decided.
    target: Option<Height>,
    /// This node's height when it last compared itself with the others.
    compared: Option<Height>,
    /// The peer that was chosen last.
    last: Option<PeerName>,
    /// Peers that were of no use since another one was.
    failed: BTreeSet<PeerName>,
}

impl PeerSearch {
    /// Takes note that others have decided `height`.
    fn aim(&mut self, height: Height) {
        self.target = self.target.max(Some(height));
    }

    /// Aims at the height of `others` if this node has stood still below it; one that moves decides the blocks itself.
    fn compare(&mut self, own: Height, others: Option<Height>) {
        if self.compared.replace(own) == Some(own) && Some(own) < others {
            self.target = self.target.max(others);
        }
    }

    /// Takes note that this node has `height`.
    fn reached(&mut self, height: Height) {
        self.target = self.target.filter(|target| *target > height);
    }

    /// The peer to ask next: each in turn, so that one that answers slowly costs
    /// no more than its turns. Once all were of no use the search is over: the
    /// height was a lie, or the replica will hear of it again.
    fn choose(&mut self, connected: &BTreeSet<PeerName>) -> Option<PeerName> {
        let useful = || connected.iter().filter(|peer| !self.failed.contains(*peer)).copied();
        let next = useful().find(|peer| Some(*peer) > self.last).or_else(|| useful().next());
        if next.is_none() && !connected.is_empty() {
            self.failed.clear();
            self.target = None;
        }
        self.last = next.or(self.last);
        next
    }

    /// Takes note that a peer was of use: the others may be again, too.
    fn served(&mut self) {
        self.failed.clear();
    }

    /// Takes note that `peer` was of no use.
    fn failed(&mut self, peer: PeerName) {
        self.failed.insert(peer);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(seed: u8) -> PeerName {
        plenary_net::Identity::from_secret([seed; 32]).unwrap().peer_name()
    }

    #[test]
    fn peers_are_asked_in_turn() {
        let peers = BTreeSet::from([1, 2, 3].map(name));
        let order: Vec<PeerName> = peers.iter().copied().collect();
        let mut search = PeerSearch::default();
        let mut next = || search.choose(&peers).unwrap();
        assert_eq!([next(), next(), next(), next()], [order[0], order[1], order[2], order[0]]);
        // A peer that failed is passed over until another one was of use.
        search.failed(order[1]);
        assert_eq!(search.choose(&peers), Some(order[2]));
        assert_eq!(search.choose(&peers), Some(order[0]));
        search.served();
        assert_eq!(search.choose(&peers), Some(order[1]));
    }

    #[test]
    fn a_single_block_is_fetched_by_a_node_that_stands_still_without_it() {
        let mut search = PeerSearch::default();
        //    its own height, that of the others, the one aimed at
        for (own, others, target) in [(5, 5, None), (5, 5, None), (6, 7, None), (7, 8, None), (7, 8, Some(8))] {
            search.compare(Height::new(own).unwrap(), Height::new(others));
            assert_eq!(search.target, target.and_then(Height::new), "{own} {others}");
        }
    }

    #[test]
    fn a_height_that_nobody_has_is_searched_for_once() {
        let peers = BTreeSet::from([name(1), name(2)]);
        let mut search = PeerSearch::default();
        search.aim(Height::LAST);
        // Nobody is there to be asked, which tells nothing about the height.
        assert_eq!(search.choose(&BTreeSet::new()), None);
        assert_eq!(search.target, Some(Height::LAST));
        for _ in 0..peers.len() {
            let peer = search.choose(&peers).unwrap();
            search.failed(peer);
        }
        assert_eq!(search.choose(&peers), None);
        assert_eq!(search.target, None);
        search.aim(Height::LAST);
        assert!(search.choose(&peers).is_some());
    }
}
