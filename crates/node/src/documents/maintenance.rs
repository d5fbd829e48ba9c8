//! The maintenance of a node's documents: those that the ledger names and that are missing here, or damaged, are
//! downloaded, erased ones are destroyed, those that no record names are forgotten, and the others are attested.
//!
//! The log says what there is, and the disk what is here; nothing else is kept.
//! A node that was stopped between any two steps goes on from there. What the
//! ledger has erased is taken by no node again, unless the redaction is taken back.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    mem,
    sync::Arc,
    time::{Duration, SystemTime},
};

use plenary_core::{genesis::Clock, hash::Digest, record::Name, time::Moment};
use plenary_procedure::execute::{Base as _, Head};
use plenary_rpc::{
    limits,
    view::{DocumentCounts, View as LedgerView},
};
use plenary_shelf::StoredDocument;
use plenary_store::{Error as StoreError, Fate, Mention, View};
use tokio::{
    sync::watch,
    task::{self, JoinSet},
    time::sleep,
};
use tracing::{error, info};

use crate::{
    clock,
    documents::{
        Documents, MENTIONS_MAX,
        attestations::{Attestations, PendingAttestation},
        download::{self, Downloader, Wanted},
        erasure::Erasure,
        exchange::{ASKED_MAX, DocumentExchange},
        mentions::AcceptedRecord,
        owner_of,
        quota::QuotaUsage,
        scrub::Scrubber,
    },
    shared::stages::Stage,
};

/// How often the log is looked at.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// Documents of a sweep that are looked at in one look, beside the new ones.
const SWEEP_MAX: usize = 1_000;

/// The same in a look that has found more new ones than this: they come first, and so do the blocks that name them.
const BUSY_SWEEP_MAX: usize = 50;

/// Parts of the log that are read in one look.
const PARTS_MAX: usize = 10;

/// Documents that are looked for at a time; the next sweep finds the others.
const WANTED_MAX: usize = 10_000;

/// How often a document is looked for until the next sweep.
const TRIES_MAX: u32 = 60;

/// How long after all documents were gone through they are gone through again, at least and at most.
const REST_MS: (u64, u64) = (5_000, 60_000);

/// What each document adds to that: the fewer there are, the sooner it is known what came of new ones.
const REST_OF_ONE_MS: u64 = 60;

/// The most attestations that are sent after one look.
const ATTESTATIONS_MAX: usize = 20;

/// Going through all documents, one part after the other.
#[derive(Default)]
struct Sweep {
    from: Digest,
    /// What was looked for as the present part began.
    wanted: BTreeSet<Digest>,
    counts: DocumentCounts,
    usage: QuotaUsage,
    /// When the next one begins, once this one is over.
    rests_until: Moment,
}

/// The task that looks after a node's documents.
pub(crate) struct DocumentMaintenance {
    documents: Arc<Documents>,
    ledger: Arc<dyn LedgerView>,
    /// The block up to which the last look has read the log, unless it left some of that unread.
    read: Option<Head>,
    /// Whether the other nodes were known to have no later block when that look began.
    had_all_blocks: bool,
    wanted: VecDeque<Wanted>,
    sweep: Sweep,
    scrubber: Scrubber,
    /// What the node attests, if it has a key to do so.
    attestations: Option<Attestations>,
    /// The last error that was logged.
    last_error: String,
}

impl DocumentMaintenance {
    pub(crate) fn new(
        documents: Arc<Documents>,
        ledger: Arc<dyn LedgerView>,
        attestations: Option<Attestations>,
    ) -> Self {
        Self {
            documents,
            ledger,
            read: None,
            had_all_blocks: false,
            wanted: VecDeque::new(),
            sweep: Sweep::default(),
            scrubber: Scrubber::default(),
            attestations,
            last_error: String::new(),
        }
    }

    /// Looks after the documents until it is told to stop.
    pub(crate) async fn run(mut self, exchange: Arc<DocumentExchange>, mut stop: watch::Receiver<bool>) {
        let documents = Arc::clone(&self.documents);
        let new = || Downloader::new(Arc::clone(&documents), Arc::clone(&exchange));
        // A download may take hours, and holds up nothing: what is erased meanwhile is destroyed at once.
        let (mut idle, mut downloads) = (Some(new()), JoinSet::new());
        loop {
            let looking = task::spawn_blocking(move || {
                let found = self.look();
                (self, found)
            });
            let Ok((maintenance, found)) = looking.await else {
                error!("documents are looked after no more; start the node again");
                return;
            };
            self = maintenance;
            let pending = self.log_error(found);
            if let Some(attestations) = &mut self.attestations {
                for attestation in &pending {
                    attestations.send(attestation).await;
                }
            }
            download::find_holders(&documents, &exchange).await;
            if let Some(done) = downloads.try_join_next() {
                let (rested, left): (Downloader, Vec<Wanted>) = done.unwrap_or_else(|_| (new(), Vec::new()));
                idle = Some(rested);
                let again = left.into_iter().map(|it| Wanted { tries: it.tries.saturating_add(1), ..it });
                self.wanted.extend(again.filter(|wanted| wanted.tries < TRIES_MAX));
            }
            // Blocks come before documents.
            let status = documents.shared.status.get();
            let may_download = status.behind.is_none() && status.disk_full.is_none() && !self.wanted.is_empty();
            if let Some(mut downloader) = idle.take_if(|_| may_download) {
                let wanted = self.wanted.drain(..self.wanted.len().min(ASKED_MAX)).collect();
                downloads.spawn(async move {
                    let left = downloader.download(wanted).await;
                    (downloader, left)
                });
            }
            tokio::select! {
                _ = stop.wait_for(|stop| *stop) => return,
                () = sleep(LOOK_EVERY) => {}
            }
        }
    }

    /// What was found; an error is logged once, and again when it is another one.
    fn log_error(&mut self, found: Result<Vec<PendingAttestation>, String>) -> Vec<PendingAttestation> {
        let (pending, error) = match found {
            Ok(pending) => (pending, String::new()),
            Err(error) => (Vec::new(), error),
        };
        if !error.is_empty() && error != self.last_error {
            error!(%error, "documents cannot be looked after");
        }
        self.last_error = error;
        pending
    }

    /// Looks at what is new, at what was missing, and at the next part of all documents.
    fn look(&mut self) -> Result<Vec<PendingAttestation>, String> {
        let _stage = self.documents.shared.stages.enter(Stage::Documents);
        let documents = Arc::clone(&self.documents);
        let unreadable = |error: StoreError| error.to_string();
        self.had_all_blocks = documents.shared.has_all_blocks();
        let (head, mut read) = (documents.shared.store.head(), None);
        for _ in 0..PARTS_MAX {
            if documents.read_on().map_err(unreadable)? {
                read = Some(head);
                break;
            }
        }
        let view = documents.shared.store.view().map_err(unreadable)?;
        let may_attest = match &self.attestations {
            Some(attestations) => attestations.are_entrusted(&view).map_err(unreadable)?,
            None => false,
        };
        let mut pending = BTreeMap::new();
        let mut found = documents.take_fresh(ASKED_MAX);
        let part = if BUSY_SWEEP_MAX < found.len() { BUSY_SWEEP_MAX } else { SWEEP_MAX };
        let shelf = &documents.shelf;
        found.extend(self.scrubber.go_on(shelf, clock::now()).map_err(|error| error.to_string())?);
        // What came in is missing no more; while it came, it may have been erased.
        let arrived = shelf.take_arrived();
        if mem::replace(&mut self.read, read) != Some(head) || !arrived.is_empty() {
            documents.shared.status.update(|status| status.document_changes = status.document_changes.wrapping_add(1));
        }
        self.wanted.retain(|wanted| !arrived.contains(&wanted.digest));
        found.extend(arrived);
        for digest in found {
            let pending = may_attest.then_some(&mut pending);
            if let (Availability::Held, Some((owner, bytes))) = self.maintain(&view, (digest, true), pending)? {
                documents.add_usage(owner, bytes);
            }
        }
        self.want_enclosed(&view).map_err(unreadable)?;
        self.sweep_on(&view, part, may_attest.then_some(&mut pending))?;
        Ok(pending.into_values().take(ATTESTATIONS_MAX).collect())
    }

    /// Looks for the files of pending records, which their next signers may want to read here.
    fn want_enclosed(&mut self, view: &View<'_>) -> Result<(), StoreError> {
        let shelf = &self.documents.shelf;
        for document in self.documents.pending.documents() {
            let (digest, bytes) = (document.digest.0, document.bytes);
            let is_missing = shelf.size(&digest).is_none() && bytes <= shelf.limits().document;
            let has_room = self.wanted.len() < ASKED_MAX && self.wanted.iter().all(|wanted| wanted.digest != digest);
            if is_missing && has_room && view.mentions(&digest, 1)?.is_empty() {
                // The next look finds it again.
                self.wanted.push_back(Wanted { digest, bytes, tries: TRIES_MAX });
            }
        }
        Ok(())
    }

    /// Goes on to the next `part` of all documents.
    fn sweep_on(
        &mut self,
        view: &View<'_>,
        part: usize,
        mut pending: Option<&mut PendingAttestations>,
    ) -> Result<(), String> {
        let now = clock::now();
        if now < self.sweep.rests_until {
            return Ok(());
        }
        let page = view.documents(&self.sweep.from, part).map_err(|error| error.to_string())?;
        let is_in_part = |digest: &Digest| self.sweep.from <= *digest && page.next.is_none_or(|next| *digest < next);
        self.sweep.wanted = self.wanted.iter().map(|wanted| wanted.digest).filter(is_in_part).collect();
        for digest in page.items {
            let (availability, owner) = self.maintain(view, (digest, false), pending.as_deref_mut())?;
            if let (Availability::Held, Some((owner, bytes))) = (availability, owner) {
                self.sweep.usage.add(owner, bytes);
            }
            let count = match availability {
                Availability::Held => &mut self.sweep.counts.held,
                Availability::Missing => &mut self.sweep.counts.missing,
                Availability::Erased => &mut self.sweep.counts.erased,
                Availability::Elsewhere => &mut self.sweep.counts.elsewhere,
            };
            *count = count.saturating_add(1);
        }
        match page.next {
            Some(next) => self.sweep.from = next,
            None => {
                let Sweep { counts, usage, .. } = mem::take(&mut self.sweep);
                let rest = counts.named().saturating_mul(REST_OF_ONE_MS).clamp(REST_MS.0, REST_MS.1);
                self.sweep.rests_until = now.plus_ms(rest);
                self.documents.set_counts(counts, usage);
                self.forget_unnamed()?;
            }
        }
        Ok(())
    }

    /// Does what is to be done about one document, which may be new; whether it is here, and whose it is.
    fn maintain(
        &mut self,
        view: &View<'_>,
        (digest, is_new): (Digest, bool),
        pending: Option<&mut PendingAttestations>,
    ) -> Result<(Availability, Option<(Name, u64)>), String> {
        let unreadable = |error: StoreError| error.to_string();
        let mentions = view.mentions(&digest, MENTIONS_MAX).map_err(unreadable)?;
        let erasure = Erasure::find(view, &mentions).map_err(unreadable)?;
        let named: Vec<u64> = mentions.iter().map(|mention| mention.index).collect();
        // To find that out, records are read; few are worth it.
        let is_kept_by_others = || {
            mentions.iter().any(|mention| mention.may_name_people)
                && self.documents.kept_by_others(&*self.ledger, &digest, &named).is_some()
        };
        let availability = match (&erasure, self.documents.shelf.size(&digest)) {
            (Some(_), _) => Availability::Erased,
            (None, Some(_)) => Availability::Held,
            (None, None) if is_kept_by_others() => Availability::Elsewhere,
            (None, None) => Availability::Missing,
        };
        let is_final = |erasure: &Erasure<'_>| erasure.destroyed_from <= view.head().time;
        let destroyed = erasure.filter(is_final);
        if destroyed.is_some() {
            match self.documents.shelf.destroy(&digest) {
                Ok(true) => info!(document = %digest, "what the ledger erased is destroyed"),
                Ok(false) => {}
                // The others are destroyed all the same, and this one is tried again.
                Err(error) => error!(document = %digest, %error, "what the ledger erased cannot be destroyed"),
            }
        }
        // To find the owner a record is read again; of what is missing it matters only once a quota is near.
        let fits =
            |mention: &Mention| matches!(mention.fate, Fate::Named { bytes } if self.documents.all_have_room(bytes));
        let is_counted = availability == Availability::Held || !mentions.iter().all(fits);
        let owner = if is_counted { owner_of(view, &mentions).map_err(unreadable)? } else { None };
        let has_room = |(owner, bytes): &(Name, u64)| self.documents.has_room(owner, *bytes);
        if availability == Availability::Missing && owner.as_ref().is_none_or(has_room) {
            self.want(digest, &mentions, is_new);
        }
        let (Some(pending), Some(attestations)) = (pending, &mut self.attestations) else {
            return Ok((availability, owner));
        };
        let naming =
            mentions.iter().filter(|mention| availability == Availability::Held && mention.fate != Fate::Erased);
        for mention in naming.chain(destroyed.as_ref().map(|erasure| erasure.by)) {
            let entry = view.entry(mention.index).map_err(unreadable)?.unwrap_or_default();
            let Some(record) = AcceptedRecord::read(&entry) else { continue };
            let attestation = match mention.fate {
                Fate::Erased => attestations.of_destroyed(view, &record),
                Fate::Named { .. } => attestations.of_held(view, &record),
            };
            pending.extend(attestation.map_err(unreadable)?.map(|attestation| (mention.index, attestation)));
        }
        Ok((availability, owner))
    }

    fn want(&mut self, digest: Digest, mentions: &[Mention], is_new: bool) {
        let sizes: BTreeSet<u64> = mentions
            .iter()
            .filter_map(|mention| match mention.fate {
                Fate::Named { bytes } => Some(bytes),
                Fate::Erased => None,
            })
            .collect();
        // To ask twice for a new one does no harm.
        if !is_new && self.sweep.wanted.contains(&digest) {
            return;
        }
        // Records may state different sizes, of which one is right. What is larger than this node keeps is not asked for.
        for bytes in sizes.into_iter().filter(|bytes| *bytes <= self.documents.shelf.limits().document) {
            let wanted = Wanted { digest, bytes, tries: 0 };
            if is_new {
                // However many are nowhere to be had, they do not stand in its way: the next sweep finds them again.
                self.wanted.truncate(WANTED_MAX.saturating_sub(1));
                self.wanted.push_front(wanted);
            } else if self.wanted.len() < WANTED_MAX {
                self.wanted.push_back(wanted);
            }
        }
    }

    /// Destroys documents that no record has come to name, and beginnings that were not gone on with.
    fn forget_unnamed(&self) -> Result<(), String> {
        // A block that is not here, or not read yet, may name any of them.
        let Some(read) = self.read.filter(|_| self.had_all_blocks) else { return Ok(()) };
        let clock = self.documents.shared.store.ledger().genesis().clock;
        let Some(oldest) = unnamed_since(clock, clock::now(), read.time) else { return Ok(()) };
        let shelf = &self.documents.shelf;
        let is_enclosed = |digest| self.documents.pending.documents().iter().any(|it| it.digest.0 == digest);
        let is_unwanted = |kept: &StoredDocument| {
            let is_unnamed = kept.since < oldest && !self.documents.is_named(&kept.digest)?;
            Ok::<_, StoreError>(is_unnamed && !is_enclosed(kept.digest))
        };
        for kept in shelf.kept().map_err(|error| error.to_string())? {
            // It may be sent again or named at any moment, so the shelf asks once more.
            if is_unwanted(&kept).map_err(|error| error.to_string())?
                && shelf.forget(&kept.digest, |it| is_unwanted(it) == Ok(true)).map_err(|error| error.to_string())?
            {
                info!(document = %kept.digest, "a document that no record names was forgotten");
            }
        }
        shelf.forget_beginnings(oldest).map_err(|error| error.to_string())
    }
}

/// Before when a document must have come that is forgotten, since no record has named it in time.
///
/// That is judged by the last block that was read: a node that is cut off has yet to find the records that name it.
/// A ledger that replays history knows no such time.
fn unnamed_since(clock: Clock, now: Moment, last_block: Moment) -> Option<SystemTime> {
    let now = match clock {
        Clock::Wall => now.min(last_block),
        Clock::Replay => now,
    };
    let since = Duration::from_millis(now.as_ms()).saturating_sub(limits::UNNAMED_TIME);
    SystemTime::UNIX_EPOCH.checked_add(since)
}

/// Attestations that are due, by the entry that they are about.
type PendingAttestations = BTreeMap<u64, PendingAttestation>;

/// Whether a document that the ledger names is here.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Availability {
    Held,
    Missing,
    Erased,
    /// It is not here, and is not meant to be.
    Elsewhere,
}

#[cfg(test)]
mod tests {
    use std::{fs::File, path::Path};

    use plenary_core::Height;

    use super::*;
    use crate::{
        testing::{moment, node, peer, register},
        view::NodeView,
    };

    /// A node that has held a document since 1 June 2017, which no record names.
    fn with_unnamed_document(home: &Path) -> Arc<NodeView> {
        let (node, digest) = (Arc::new(node(home)), Digest::of(b"text"));
        let mut arrival = node.documents.shelf.arrive(&digest, 4, 0).unwrap();
        arrival.write(b"text").and_then(|()| arrival.finish()).unwrap();
        let since = Duration::from_millis(moment("2017-06-01T00:00:00Z").as_ms());
        let since = SystemTime::UNIX_EPOCH.checked_add(since).unwrap();
        File::open(home.join("documents").join(digest.to_hex())).unwrap().set_modified(since).unwrap();
        node
    }

    fn start(node: &Arc<NodeView>) -> DocumentMaintenance {
        DocumentMaintenance::new(Arc::clone(&node.documents), node.clone(), None)
    }

    fn others_have(node: &NodeView, height: u64) {
        for other in 2..=4 {
            node.shared.status.heard_from(peer(other), Height::new(height), clock::now());
        }
    }

    #[test]
    fn a_document_is_not_forgotten_for_the_time_of_a_block_that_is_unread() {
        let home = tempfile::tempdir().unwrap();
        let node = with_unnamed_document(home.path());
        others_have(&node, 0);
        let mut early = start(&node);
        early.look().unwrap();
        register(&node.shared.store, "late");
        early.forget_unnamed().unwrap();
        assert_eq!(node.documents.shelf.bytes(), 4);
        start(&node).look().unwrap();
        assert_eq!(node.documents.shelf.bytes(), 0);
    }

    #[test]
    fn a_document_is_forgotten_only_by_a_node_that_knows_it_has_every_block() {
        let home = tempfile::tempdir().unwrap();
        let node = with_unnamed_document(home.path());
        let bytes_left = || start(&node).look().map(|_| node.documents.shelf.bytes()).unwrap();
        register(&node.shared.store, "first");
        assert_eq!(bytes_left(), 4, "nobody has been heard yet");
        others_have(&node, 2);
        assert_eq!(bytes_left(), 4, "the last block is missing");
        register(&node.shared.store, "second");
        node.shared.status.heard_from(peer(2), Some(Height::LAST), clock::now());
        assert_eq!(bytes_left(), 0, "one liar does not keep it");
    }

    #[test]
    fn time_passes_with_the_blocks_unless_the_ledger_replays_history() {
        //    today, the day of the last block, since when what is forgotten has been here
        check(Clock::Wall, 9, 9, 8);
        check(Clock::Wall, 9, 3, 2);
        check(Clock::Wall, 9, 0, 0);
        check(Clock::Replay, 9, 3, 8);
        fn check(clock: Clock, today: u32, last_block: u32, since: u32) {
            let at = |days: u32| {
                let ms = limits::UNNAMED_TIME.saturating_mul(days).as_millis();
                Moment::from_ms(u64::try_from(ms).unwrap()).unwrap()
            };
            let expected = SystemTime::UNIX_EPOCH + Duration::from_millis(at(since).as_ms());
            assert_eq!(unnamed_since(clock, at(today), at(last_block)), Some(expected), "{clock:?} {last_block}");
        }
    }
}
