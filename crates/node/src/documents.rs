//! The documents of a node: what the ledger says of them, which are here, and which other nodes have them.

pub(crate) mod attestations;
pub(crate) mod download;
pub(crate) mod erasure;
pub(crate) mod exchange;
mod fresh;
mod index_writer;
mod lacking;
pub(crate) mod maintenance;
pub(crate) mod mentions;
pub(crate) mod pending;
pub(crate) mod quota;
pub(crate) mod scrub;
mod steps;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use plenary_core::{
    hash::Digest,
    record::{
        Name, Record, line_of,
        raw::{Heading, RawRecord},
    },
    time::Moment,
};
use plenary_net::PeerName;
use plenary_procedure::state::contribution::Visibility;
use plenary_rpc::{
    documents::readable::{Readable, are_lists_apart},
    pending::PendingRecords,
    view::{DocumentCounts, DocumentView, View as LedgerView},
};
use plenary_shelf::Shelf;
use plenary_store::{Error as StoreError, Fate, Mention, View};

use self::{erasure::Erasure, fresh::Fresh, index_writer::IndexWriter, mentions::Reading, quota::QuotaUsage};
use crate::{
    clock,
    config::DocumentsConfig,
    error::NodeError,
    shared::{Shared, awaited::Awaited},
};

/// The most records that are looked at for one document.
pub(crate) const MENTIONS_MAX: usize = 64;

/// Documents whose holders are asked for at a time.
pub(crate) const WATCHED_MAX: usize = 100;

/// How long the holders of a document are looked for after somebody has asked.
const WATCHED_MS: u64 = 10 * 60 * 1_000;

/// What is known of documents beside the store and the disk.
#[derive(Default)]
struct Memory {
    fresh: Fresh,
    /// Documents whose holders somebody wants to know: when that was asked last, and which nodes they are.
    watched: BTreeMap<Digest, (Moment, BTreeSet<PeerName>)>,
    counts: Option<DocumentCounts>,
    usage: QuotaUsage,
}

impl Memory {
    /// Takes note that somebody asks for a document; the one that was asked for the longest time ago gives way.
    fn watch(&mut self, digest: &Digest, now: Moment) {
        if WATCHED_MAX <= self.watched.len() && !self.watched.contains_key(digest) {
            let oldest = self.watched.iter().min_by_key(|(_, (asked, _))| *asked).map(|(digest, _)| *digest);
            oldest.and_then(|oldest| self.watched.remove(&oldest));
        }
        self.watched.entry(*digest).or_default().0 = now;
    }
}

/// The documents of a node.
pub(crate) struct Documents {
    shared: Arc<Shared>,
    pub(crate) shelf: Arc<Shelf>,
    /// The records that wait for a further signature, whose files are kept and copied too.
    pub(crate) pending: Arc<PendingRecords>,
    /// Who may read a document of which no record says it.
    pub(crate) default_readers: Visibility,
    /// The most bytes for the documents of one organisation.
    quota_per_owner: u64,
    memory: Mutex<Memory>,
    /// Held while the log is read, so that each entry is read once.
    index: Mutex<IndexWriter>,
}

impl Documents {
    /// The documents on `shelf`, for the node's settings. The caller must have the priority of the loop.
    pub(crate) fn start(
        shared: Arc<Shared>,
        shelf: Shelf,
        pending: PendingRecords,
        config: &DocumentsConfig,
    ) -> Result<Self, NodeError> {
        Ok(Self {
            shared,
            shelf: Arc::new(shelf),
            pending: Arc::new(pending),
            default_readers: config.readers,
            quota_per_owner: config.share(),
            memory: Mutex::default(),
            index: Mutex::new(IndexWriter::start()?),
        })
    }

    /// Reads what the log says of documents since it was last read; whether all of it is read now.
    pub(crate) fn read_on(&self) -> Result<bool, StoreError> {
        let index = self.index.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(reading) = Reading::next(&self.shared.store)?.map(Arc::new) else { return Ok(true) };
        index.keep(&self.shared, &reading)?;
        drop(index);
        let mut memory = self.memory();
        for mention in &reading.found {
            memory.fresh.add(mention, self.shelf.may_hold(&mention.digest));
        }
        Ok(reading.is_whole)
    }

    /// What the ledger and the network say of a document.
    pub(crate) fn describe(&self, digest: &Digest) -> Result<DocumentView, StoreError> {
        let is_partial = !self.read_on()?;
        let (awaited, view) = self.awaited_and_view(digest)?;
        let mentions = view.mentions(digest, MENTIONS_MAX)?;
        let named_by = owner_of(&view, &mentions)?;
        let erased_by = Erasure::find(&view, &mentions)?.map(|erasure| erasure.record);
        drop(view);
        let named = mentions.iter().filter(|mention| mention.fate != Fate::Erased).map(|mention| mention.index);
        let now = clock::now();
        let mut memory = self.memory();
        let (awaited, owner) = awaited.map(|it| (it.bytes, it.owner)).unzip();
        let waits_for = owner.flatten().zip(awaited);
        let is_beyond = |(owner, bytes): (Name, u64)| !memory.usage.has_room(&owner, bytes, self.quota_per_owner);
        let is_beyond_share = named_by.or(waits_for).is_some_and(is_beyond);
        let is_wanted = !mentions.is_empty() && erased_by.is_none();
        if is_wanted {
            memory.watch(digest, now);
        }
        let holders = memory.watched.get(digest).map_or_default(|(_, holders)| holders.clone());
        drop(memory);
        let schedule = self.shared.schedule();
        let seats = schedule.current.seats.iter();
        let names = seats.filter(|seat| holders.contains(&seat.peer)).map(|seat| seat.validator.name.clone());
        let (named, holders, kept_by_others) = (named.collect(), names.collect(), Vec::new());
        Ok(DocumentView { named, erased_by, awaited, holders, is_beyond_share, kept_by_others, is_partial })
    }

    /// The validators that keep a list with names, if that is what `named` name and this node is not among them.
    ///
    /// There may be no such validator: then the list stays at the node that the secretariat sends it to.
    pub(crate) fn kept_by_others(&self, ledger: &dyn LedgerView, digest: &Digest, named: &[u64]) -> Option<Vec<Name>> {
        if !are_lists_apart(ledger).ok()? {
            return None;
        }
        let keepers = Readable::find(ledger, digest, named, self.default_readers).ok()??.keepers(ledger).ok()??;
        let schedule = self.shared.schedule();
        let theirs = || schedule.current.seats.iter().filter(|seat| keepers.contains(&seat.validator.organization));
        let is_own = theirs().any(|seat| self.shared.is_own(seat));
        (!is_own).then(|| theirs().map(|seat| seat.validator.name.clone()).collect())
    }

    /// The redaction that has erased a document, which is then given to nobody; it may still be here.
    pub(crate) fn erased_by(&self, digest: &Digest) -> Result<Option<Digest>, StoreError> {
        self.read_on()?;
        let view = self.shared.store.view()?;
        Ok(Erasure::find(&view, &view.mentions(digest, 0)?)?.map(|erasure| erasure.record))
    }

    /// The entries that name a document, from the `from`-th on, at most `limit`.
    pub(crate) fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, StoreError> {
        self.read_on()?;
        self.shared.store.view()?.naming(digest, from, limit)
    }

    /// Whether a record names the document, be it one that waits for its block: then it must not be forgotten.
    pub(crate) fn is_named(&self, digest: &Digest) -> Result<bool, StoreError> {
        let (awaited, view) = self.awaited_and_view(digest)?;
        Ok(awaited.is_some() || !view.mentions(digest, 1)?.is_empty())
    }

    /// What a waiting record says of a document, and the ledger after that.
    ///
    /// A document is awaited until the index has it. In the other order, one that moves meanwhile is found in neither.
    fn awaited_and_view(&self, digest: &Digest) -> Result<(Option<Awaited>, View<'_>), StoreError> {
        let awaited = self.shared.awaited().get(digest, clock::now()).cloned();
        Ok((awaited, self.shared.store.view()?))
    }

    /// Whether an owner's quota has room for so many more bytes.
    pub(crate) fn has_room(&self, owner: &Name, bytes: u64) -> bool {
        self.memory().usage.has_room(owner, bytes, self.quota_per_owner)
    }

    /// Whether every owner's has.
    pub(crate) fn all_have_room(&self, bytes: u64) -> bool {
        self.memory().usage.most().saturating_add(bytes) <= self.quota_per_owner
    }

    /// Counts a document that has come in.
    pub(crate) fn add_usage(&self, owner: Name, bytes: u64) {
        self.memory().usage.add(owner, bytes);
    }

    /// Documents that the log has named or erased lately; of those that are not here, no more than `most`.
    pub(crate) fn take_fresh(&self, most: usize) -> BTreeSet<Digest> {
        self.memory().fresh.take(most)
    }

    /// The documents whose holders somebody wants to know, except those that `peer` is known to hold.
    pub(crate) fn watched_without(&self, peer: PeerName) -> Vec<Digest> {
        let (mut memory, now) = (self.memory(), clock::now());
        memory.watched.retain(|_, (since, _)| now < since.plus_ms(WATCHED_MS));
        let is_open = |(_, (_, holders)): &(&Digest, &(Moment, BTreeSet<PeerName>))| !holders.contains(&peer);
        memory.watched.iter().filter(is_open).map(|(digest, _)| *digest).collect()
    }

    /// Takes note that `peer` holds a document.
    pub(crate) fn held_by(&self, digest: &Digest, peer: PeerName) {
        if let Some((_, holders)) = self.memory().watched.get_mut(digest) {
            holders.insert(peer);
        }
    }

    pub(crate) fn counts(&self) -> Option<DocumentCounts> {
        self.memory().counts
    }

    /// Takes over what all documents were counted to be.
    pub(crate) fn set_counts(&self, counts: DocumentCounts, usage: QuotaUsage) {
        let mut memory = self.memory();
        (memory.counts, memory.usage) = (Some(counts), usage);
    }

    fn memory(&self) -> MutexGuard<'_, Memory> {
        self.memory.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Takes note of what a record names that waits for a block.
pub(crate) fn expect(shared: &Shared, view: &View<'_>, record: &RawRecord) -> Result<(), StoreError> {
    let named = mentions::named(record.line());
    if named.is_empty() {
        return Ok(());
    }
    let (owner, lapses) = (quota::owner(view, record.heading())?, record.heading().expires);
    let (mut awaited, now) = (shared.awaited(), clock::now());
    for (digest, bytes) in named {
        awaited.add(digest, Awaited { bytes, lapses, owner: owner.clone() }, now);
    }
    Ok(())
}

/// The owner of a document that records name, and its size; none if it is the group's own, or erased.
fn owner_of(view: &View<'_>, mentions: &[Mention]) -> Result<Option<(Name, u64)>, StoreError> {
    let named = mentions.iter().find_map(|mention| match mention.fate {
        Fate::Named { bytes } => Some((mention.index, bytes)),
        Fate::Erased => None,
    });
    let Some((index, bytes)) = named else { return Ok(None) };
    let entry = view.entry(index)?.unwrap_or_default();
    let owner = Record::from_line(line_of(&entry))
        .ok()
        .map(|record| quota::owner(view, &Heading::of(&record)))
        .transpose()?
        .flatten();
    Ok(owner.map(|owner| (owner, bytes)))
}

#[cfg(test)]
mod tests {
    use std::{
        sync::atomic::{AtomicU64, Ordering},
        thread,
    };

    use plenary_core::ValidatorKey;
    use plenary_procedure::execute;
    use plenary_rpc::server::Rate;

    use super::*;
    use crate::testing::{moment, node, registration, secret};

    #[test]
    fn a_file_is_not_discarded_while_an_unread_entry_may_name_it() {
        let (home, digest) = (tempfile::tempdir().unwrap(), Digest::of(b"text"));
        let node = Arc::new(node(home.path()));
        let (store, shelf) = (&node.shared.store, &node.documents.shelf);
        while store.head().log.size <= mentions::ENTRIES_AT_ONCE {
            let (ledger, first, now) = (store.ledger(), store.head().log.size, moment("2017-06-07T00:00:00Z"));
            let records = Vec::from_iter((0..500).map(|number| registration(ledger, &format!("o-{first}-{number}"))));
            let (proposer, now) = (ValidatorKey::of(&secret(1)), now.plus_ms(first));
            let proposal = execute::propose(ledger, &store.view().unwrap(), proposer, now, &Vec::from_iter(&records));
            let (block, delta) = proposal.unwrap().block.unwrap();
            store.commit(&block, b"certificate", &delta).unwrap();
        }
        let mut arrival = shelf.arrive(&digest, 4, 0).unwrap();
        arrival.write(b"text").and_then(|()| arrival.finish()).unwrap();
        let limit = Rate::default().into();
        let pages = plenary_rpc::documents::Documents::new(node.clone(), Arc::clone(shelf), Visibility::Public, limit);
        let pages = pages.unwrap();
        for bytes_left in [4, 0] {
            pages.discard(&digest);
            assert_eq!(shelf.bytes(), bytes_left);
        }
    }

    #[test]
    fn a_document_is_never_unknown_between_its_waiting_record_and_the_index() {
        let (home, moving) = (tempfile::tempdir().unwrap(), AtomicU64::new(0));
        let (documents, digest) = (node(home.path()).documents, |number: u64| Digest::of(&number.to_be_bytes()));
        let (shared, awaited) = (&documents.shared, Awaited { bytes: 1, lapses: Moment::LAST, owner: None });
        assert!(documents.read_on().unwrap() && !documents.is_named(&digest(0)).unwrap());
        let expect = |number| shared.awaited().add(digest(number), awaited.clone(), clock::now());
        let reading = |number| {
            let (digest, fate) = (digest(number), Fate::Named { bytes: 1 });
            let found = vec![Mention { digest, may_name_people: false, index: 0, fate }];
            Arc::new(Reading { found, until: shared.store.head().log.size, is_whole: true })
        };
        expect(0);
        thread::scope(|scope| {
            let mover = scope.spawn(|| {
                let writer = IndexWriter::start().unwrap();
                for number in 0..20_000 {
                    expect(number + 1);
                    writer.keep(shared, &reading(number)).unwrap();
                    moving.store(number + 1, Ordering::SeqCst);
                }
            });
            while !mover.is_finished() {
                let known = documents.describe(&digest(moving.load(Ordering::SeqCst))).unwrap();
                assert!(known.awaited.is_some() || !known.named.is_empty());
                assert!(documents.is_named(&digest(moving.load(Ordering::SeqCst))).unwrap());
            }
        });
        assert_eq!(documents.describe(&digest(0)).map(|known| (known.named, known.awaited)), Ok((vec![0], None)));
    }
}
