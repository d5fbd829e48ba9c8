//! A ledger in the layout of an earlier version: its log, and what no log tells.
//!
//! States, trees and indexes are made anew from these, block after block, as a
//! node makes them that has nothing yet. So a new layout costs its number, and
//! the columns that are read here stay as they are. Nothing is written.

use std::path::Path;

use plenary_core::{
    Genesis, RecordFile,
    block::{Block, Header, Height, TreeHead},
    checkpoint::Checkpoint,
    entry::{RecordEntry, Seal},
    merkle::{self, Tree},
};
use plenary_procedure::{
    execute::{self, Base as _, ExecuteError, Head, Ledger},
    state::validators::{Seat, Validators},
    validators::continuation::LedgerContinue,
};

use crate::{
    database::Database,
    error::{Error, Fault},
    packs,
    page::Evidence,
    schema::{Column, Key, LAYOUT},
    store::Store,
    trees::StoredTree,
    view::View,
};

/// A ledger in an earlier layout.
pub struct EarlierLedger {
    database: Database,
    layout: u64,
    ledger: Ledger,
    /// The last block.
    height: Height,
}

impl EarlierLedger {
    /// The ledger in a directory, if an earlier version has stored it.
    pub fn find(path: &Path) -> Result<Option<Self>, Error> {
        let layout = Database::layout(path)?;
        if layout == LAYOUT {
            return Ok(None);
        }
        let database = Database::read_only(path, &Column::LASTING)?;
        let reader = database.reader()?;
        let ledger = reader.need(&Key::genesis(), |line| Ledger::found(line).ok())?;
        let (last, _) = reader.last(Column::Entries)?.ok_or(Error::Unsound("the log is empty"))?;
        let entry = packs::need(&reader, last.number().ok_or_else(|| Error::corrupt(&last, Fault::Malformed))?)?;
        let seal = Seal::from_line(&entry).map_err(|_| Error::corrupt(&last, Fault::Malformed))?;
        drop(reader);
        Ok(Some(Self { database, layout, ledger, height: seal.height }))
    }

    /// The number of its layout.
    pub const fn layout(&self) -> u64 {
        self.layout
    }

    /// The ledger.
    pub const fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// The height of its last block.
    pub const fn height(&self) -> Height {
        self.height
    }

    /// Whether its log has the block that led to `head`, and with it all blocks before.
    pub fn has(&self, head: &Head) -> Result<bool, Error> {
        let reader = self.database.reader()?;
        let last = head.log.size.checked_sub(1).map(|last| packs::find(&reader, last)).transpose()?.flatten();
        Ok(last.is_some_and(|entry| merkle::leaf_hash(&entry) == head.seal))
    }

    /// The block that follows on those of `view`, and why it is final; none after the last.
    ///
    /// Its header is in no log. It follows from the entries and from the ledger before it, and its name shows that
    /// it is the one that the validators decided.
    pub fn block_after(&self, view: &View<'_>) -> Result<Option<(Block, Vec<u8>)>, Error> {
        let parent = view.head();
        if self.height <= parent.height {
            return Ok(None);
        }
        let reader = self.database.reader()?;
        let mut log = Tree::open(StoredTree::log(view.reader()), parent.log.size);
        let mut records = Vec::new();
        let seal = loop {
            let (key, entry) = (Key::entry(log.size()), packs::need(&reader, log.size())?);
            log.append(merkle::leaf_hash(&entry)).map_err(Error::of_tree)?;
            if let Ok(seal) = Seal::from_line(&entry) {
                break seal;
            }
            let split = RecordEntry::split(&entry).ok_or_else(|| Error::corrupt(&key, Fault::Malformed))?;
            records.push(split.file.to_vec());
        };
        let certificate = reader.need(&Key::certificate(seal.height), |bytes| Some(bytes.to_vec()))?;
        let header = self.header(view, &seal, log.head().map_err(Error::of_tree)?, &records)?;
        Ok(Some((Block { header, records }, certificate)))
    }

    /// The validators of the block at `height`; the one with which a ledger continues another names its own.
    fn validators(&self, view: &View<'_>, height: Height, records: &[Vec<u8>]) -> Result<Validators, Error> {
        if self.ledger.begins_at(height) {
            let file = records.first().and_then(|bytes| RecordFile::parse(bytes).ok());
            let line =
                file.as_ref().and_then(|file| LedgerContinue::line_of(file.record(), &self.ledger.id_at(height)));
            let genesis = line.and_then(|line| Genesis::from_line(line.as_bytes()).ok());
            return genesis.as_ref().map(Validators::founded).ok_or(Error::Unsound("a break has no genesis line"));
        }
        execute::validators(view).map_err(|error| match error {
            ExecuteError::Base(error) => error,
            ExecuteError::Refused(_) | ExecuteError::Unsound(_) | ExecuteError::Edition(_) => {
                Error::Unsound("it has no validators")
            }
        })
    }

    fn header(&self, view: &View<'_>, seal: &Seal, log: TreeHead, records: &[Vec<u8>]) -> Result<Header, Error> {
        let validators = self.validators(view, seal.height, records)?;
        let seat = seal.proposer.as_ref().and_then(|name| validators.at(seal.height).seat(name));
        let proposer = seat.and_then(Seat::validator_key).ok_or(Error::Unsound("a block's proposer has no seat"))?;
        Ok(Header {
            version: Header::VERSION,
            ledger: self.ledger.id_at(seal.height),
            height: seal.height,
            time: seal.time,
            proposer,
            parent: view.head().block,
            epoch: seal.epoch,
            policy: seal.policy,
            log,
            slots: seal.slots,
            records: Block::digest_of(records),
        })
    }

    /// Copies the checkpoint of the last block of `store`, if there is one and it speaks of that very head.
    pub fn copy_checkpoint(&self, store: &Store) -> Result<(), Error> {
        let key = Key::checkpoint(store.head().log.size);
        let text = self.database.reader()?.get(&key, |text| String::from_utf8(text.to_vec()).ok())?;
        let Some(text) = text else { return Ok(()) };
        let checkpoint = Checkpoint::parse(&text).map_err(|_| Error::corrupt(&key, Fault::Malformed))?;
        store.put_checkpoint(&checkpoint.head, text.as_bytes())
    }

    /// Copies all proofs of misbehaviour.
    pub fn copy_evidence(&self, store: &Store) -> Result<(), Error> {
        for step in self.database.reader()?.walk_all(Column::Evidence)? {
            let (key, bytes) = step?;
            let height = key.number().and_then(Height::new).ok_or_else(|| Error::corrupt(&key, Fault::Malformed))?;
            store.put_evidence(&Evidence { height, bytes })?;
        }
        Ok(())
    }
}
