//! The ledger on disk: founding, opening, committing.

use std::{
    path::Path,
    sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock},
};

use plenary_core::{Block, Digest, Seal, TreeHead, merkle};
use plenary_procedure::{
    execute::{self, Base, Delta, Head, Ledger},
    values::Edition,
};

use crate::{
    batch,
    cache::Cache,
    database::{Change, Database, Durability},
    error::{Cause, Error, Fault},
    page::{Evidence, Mention},
    pinned::PinnedView,
    schema::{Column, Key},
    trees::StoredTree,
    value,
    view::View,
};

/// A ledger on disk. One process has it at a time; its threads share it.
pub struct Store {
    database: Arc<Database>,
    ledger: Ledger,
    /// What the last commit led to; it moves once the block is written, and synced unless that is left for later.
    head: RwLock<Tip>,
    cache: Cache,
    /// Held while something is written: a block must extend the head that it was checked against.
    writer: Mutex<()>,
}

#[derive(Clone, Copy)]
struct Tip {
    head: Head,
    /// Whether the next block is being written, so that the database may be ahead of `head`.
    is_moving: bool,
    /// Whether the block of `head` is on the disk.
    is_synced: bool,
}

impl Tip {
    /// Where a store is that was just founded or opened; what RocksDB recovers, it syncs.
    const fn found(head: Head) -> Self {
        Self { head, is_moving: false, is_synced: true }
    }
}

impl Store {
    /// Founds a ledger in a directory that is empty or does not exist.
    ///
    /// `genesis` is what `plenary_procedure::execute::genesis` gives.
    pub fn create(path: &Path, ledger: &Ledger, genesis: &Delta) -> Result<Self, Error> {
        let database = Database::create(path)?;
        let changes = batch::genesis(&database.reader()?, ledger, genesis)?;
        database.write(&changes, Durability::Synced)?;
        Ok(Self {
            database: Arc::new(database),
            ledger: ledger.clone(),
            head: RwLock::new(Tip::found(genesis.head)),
            cache: Cache::new(genesis.head.block),
            writer: Mutex::new(()),
        })
    }

    /// Opens a ledger, whichever it is, and checks that its head is sound.
    pub fn open(path: &Path) -> Result<Self, Error> {
        let database = Database::open(path)?;
        let view = View::take(database.reader()?)?;
        let head = view.head();
        let ledger = view.reader().need(&Key::genesis(), |line| Ledger::found(line).ok())?;
        check_head(&view, &ledger)?;
        drop(view);
        Ok(Self {
            database: Arc::new(database),
            ledger,
            head: RwLock::new(Tip::found(head)),
            cache: Cache::new(head.block),
            writer: Mutex::new(()),
        })
    }

    /// The same store in a program that has the editions of the rules up to `newest` alone.
    #[must_use]
    pub fn judged_up_to(self, newest: Edition) -> Self {
        Self { ledger: self.ledger.judged_up_to(newest), ..self }
    }

    /// Refuses to go on unless the directory holds `expected`.
    pub fn require_ledger(&self, expected: &Digest) -> Result<(), Error> {
        let found = self.ledger.id();
        if found == *expected {
            return Ok(());
        }
        Err(Error::WrongLedger { path: self.path().to_owned(), found, expected: *expected })
    }

    /// Refuses to go on unless the stored log begins with one that was seen
    /// before: the last head that this node signed, from the signer's journal.
    pub fn require_head(&self, seen: &TreeHead) -> Result<(), Error> {
        let view = self.view()?;
        let found = view.head().log.size;
        if found < seen.size {
            return Err(Error::RolledBack { path: self.path().to_owned(), found, needed: seen.size });
        }
        if view.log_head(seen.size)? != *seen {
            return Err(Error::Forked { path: self.path().to_owned(), size: seen.size });
        }
        Ok(())
    }

    /// The directory.
    pub fn path(&self) -> &Path {
        self.database.path()
    }

    /// The ledger that is stored.
    pub const fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// What the ledger is after the last block that was committed.
    pub fn head(&self) -> Head {
        self.head.read().unwrap_or_else(PoisonError::into_inner).head
    }

    /// The ledger as it is now, for as long as the view lives.
    pub fn view(&self) -> Result<View<'_>, Error> {
        // No block begins to be written while this is held.
        let tip = self.head.read().unwrap_or_else(PoisonError::into_inner);
        let (reader, Tip { head, is_moving, .. }) = (self.database.reader()?, *tip);
        drop(tip);
        Ok(if is_moving { View::take(reader)? } else { View::at(reader, head) }.with(&self.cache))
    }

    /// Where a record stands in the log now. Nearly every new one is told without a view, which takes RocksDB's lock.
    pub fn record_index(&self, id: &Digest) -> Result<Option<u64>, Error> {
        if self.database.excludes(&Key::record(id))? { Ok(None) } else { self.view()?.record_index(id) }
    }

    /// Reads which records and subjects there are, for as long as it `goes_on`. Once it has read them all, to look for
    /// one that is not there takes no visit to the database. Blocks may be committed meanwhile.
    pub fn learn_keys(&self, goes_on: impl Fn() -> bool) -> Result<(), Error> {
        self.database.learn_keys(goes_on)
    }

    /// The ledger as it is now, to be kept while its head is cosigned.
    pub fn pin(&self) -> Result<PinnedView, Error> {
        PinnedView::take(&self.database)
    }

    /// Writes a block and all that it changes; on the disk when this returns.
    ///
    /// `certificate` shows that the block is final; its bytes are the consensus'
    /// own. After `Error::Write` the store is out of use and the node must stop.
    pub fn commit(&self, block: &Block, certificate: &[u8], delta: &Delta) -> Result<(), Error> {
        self.extend(block, certificate, delta, Durability::Synced)
    }

    /// Writes a block that can be had again: it is on the disk after the next sync, and not before all earlier ones.
    pub fn commit_later(&self, block: &Block, certificate: &[u8], delta: &Delta) -> Result<(), Error> {
        self.extend(block, certificate, delta, Durability::Later)
    }

    /// Waits until all that was written is on the disk.
    pub fn sync(&self) -> Result<(), Error> {
        self.database.sync()
    }

    /// Waits until all blocks are on the disk; that takes no time unless one was left for later.
    pub fn sync_blocks(&self) -> Result<(), Error> {
        if self.head.read().unwrap_or_else(PoisonError::into_inner).is_synced {
            return Ok(());
        }
        let writer = self.writer();
        self.database.sync()?;
        self.head.write().unwrap_or_else(PoisonError::into_inner).is_synced = true;
        drop(writer);
        Ok(())
    }

    fn extend(&self, block: &Block, certificate: &[u8], delta: &Delta, durability: Durability) -> Result<(), Error> {
        let writer = self.writer();
        let view = self.view()?;
        let changes = batch::next(view.reader(), &view.head(), block, certificate, delta)?;
        drop(view);
        self.head.write().unwrap_or_else(PoisonError::into_inner).is_moving = true;
        self.database.write(&changes, durability)?;
        self.cache.advance(delta);
        let tip = Tip { head: delta.head, is_moving: false, is_synced: matches!(durability, Durability::Synced) };
        *self.head.write().unwrap_or_else(PoisonError::into_inner) = tip;
        drop(writer);
        Ok(())
    }

    /// Keeps a complete checkpoint.
    ///
    /// `text` is the checkpoint of `head`. The first one of a size stays.
    /// It is not synced: what a power cut takes, other nodes cosign again, and
    /// the next checkpoint covers it.
    pub fn put_checkpoint(&self, head: &TreeHead, text: &[u8]) -> Result<(), Error> {
        let writer = self.writer();
        let view = self.view()?;
        check_is_head(&view, head)?;
        if view.checkpoint(head.size)?.is_none() {
            let change = Change::new(Key::checkpoint(head.size), text.to_vec());
            self.database.write(&[change], Durability::Later)?;
        }
        drop(writer);
        Ok(())
    }

    /// Keeps a proof of misbehaviour.
    ///
    /// It is not synced, lest a validator that contradicts itself slow down the others: other nodes have it too.
    pub fn put_evidence(&self, evidence: &Evidence) -> Result<(), Error> {
        let writer = self.writer();
        let change = Change::new(evidence.key(), evidence.bytes.clone());
        self.database.write(&[change], Durability::Later)?;
        drop(writer);
        Ok(())
    }

    /// Keeps what the entries before `read` say of documents, beside what is kept already.
    ///
    /// It is not synced: what a power cut takes is read from the entries again.
    pub fn put_mentions(&self, read: u64, mentions: &[Mention]) -> Result<(), Error> {
        let change = |mention: &Mention| {
            let key = Key::document(&mention.digest, mention.index);
            Change::new(key, value::write_mention(mention))
        };
        // In the order of their keys they are put in faster.
        let mut in_order = Vec::from_iter(mentions);
        in_order.sort_by_key(|mention| (mention.digest, mention.index));
        let mut changes: Vec<Change<'_>> = in_order.into_iter().map(change).collect();
        changes.push(Change::new(Key::documents_read(), read.to_be_bytes().to_vec()));
        let writer = self.writer();
        self.database.write(&changes, Durability::Later)?;
        drop(writer);
        Ok(())
    }

    /// Bytes that this process can still write to the directory's file system.
    pub fn free_bytes(&self) -> Result<u64, Error> {
        let free = rustix::fs::statvfs(self.path());
        let free = free.map_err(|error| Error::Read { path: self.path().to_owned(), cause: Cause::of(&error) })?;
        Ok(free.f_bavail.saturating_mul(free.f_frsize))
    }

    /// Copies the ledger as it is now to a directory that does not exist, while the node goes on.
    ///
    /// On the same file system the files are shared, which takes no space at first.
    pub fn copy_to(&self, path: &Path) -> Result<(), Error> {
        self.database.copy_to(path)
    }

    fn writer(&self) -> MutexGuard<'_, ()> {
        self.writer.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Checks that the head, the nodes, the last block and the last entry tell the same.
fn check_head(view: &View<'_>, ledger: &Ledger) -> Result<(), Error> {
    let head = view.head();
    if view.entry(0)?.as_deref() != Some(ledger.first_entry()) {
        return Err(Error::corrupt(&Key::genesis(), Fault::Contradicts));
    }
    if view.log_head(head.log.size)? != head.log {
        return Err(Error::Unsound("the log's nodes do not lead to the head's root"));
    }
    let slots = merkle::root(&StoredTree::slots(view.reader()), head.slots.size).map_err(Error::of_tree)?;
    if slots != head.slots.root {
        return Err(Error::Unsound("the slots' nodes do not lead to the head's root"));
    }
    let last = head.log.size.checked_sub(1).ok_or(Error::Unsound("the log is empty"))?;
    let entry = view.entry(last)?.ok_or(Error::Unsound("the log is empty"))?;
    let seal = Seal::from_line(&entry).map_err(|_| Error::corrupt(&Key::entry(last), Fault::Malformed))?;
    if merkle::leaf_hash(&entry) != head.seal || seal.height != head.height || seal.slots != head.slots {
        return Err(Error::Unsound("the last entry is not the seal of the last block"));
    }
    let end = view.reader().last(Column::Entries)?.and_then(|(key, _)| key.number());
    if end != Some(last) {
        return Err(Error::Unsound("entries follow the last seal"));
    }
    match view.header(head.height)? {
        Some(header) if header.id() != head.block || header.log != head.log || header.slots != head.slots => {
            Err(Error::Unsound("the last block and the head differ"))
        }
        None if execute::genesis_header(ledger, &head).is_none_or(|header| header.id() != head.block) => {
            Err(Error::Unsound("the last block and the head differ"))
        }
        Some(_) | None => Ok(()),
    }
}

/// Checks that the stored log had `head` at the end of a block.
fn check_is_head(view: &View<'_>, head: &TreeHead) -> Result<(), Error> {
    let not_a_head = Error::NotAHead { size: head.size };
    if view.head().log.size < head.size || view.log_head(head.size)? != *head {
        return Err(not_a_head);
    }
    view.seal(head.size)?.map(|_| ()).ok_or(not_a_head)
}

#[cfg(test)]
mod tests {
    use plenary_procedure::execute::Slot;
    use plenary_tests::ledger::Validators;

    use super::*;
    use crate::value::StoredSubject;

    #[test]
    fn verifying_finds_on_the_disk_what_the_cache_would_hide() {
        let ledger = Ledger::found(&Validators::of_vectors(&["a"]).genesis().to_line().unwrap()).unwrap();
        let (folder, genesis) = (tempfile::tempdir().unwrap(), execute::genesis(&ledger).unwrap());
        let store = Store::create(folder.path(), &ledger, &genesis).unwrap();
        let (subject, slot) = genesis.slots.first_key_value().unwrap();
        let state = store.view().unwrap().state(subject).unwrap().unwrap();
        let moved = StoredSubject::write(&Slot { index: slot.index + 1, ..*slot }, &state).unwrap();
        store.database.write(&[Change::new(Key::subject(subject), moved)], Durability::Later).unwrap();
        assert_eq!(store.view().unwrap().slot(subject), Ok(Some(*slot)));
        assert_eq!(store.verify(), Err(Error::corrupt(&Key::subject(subject), Fault::Contradicts)));
    }
}
