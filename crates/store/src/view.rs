//! The ledger as it was at one moment, for queries and for executing blocks.

use std::{ops::Range, sync::Arc};

use plenary_core::{Block, Digest, Header, Height, NodeId, RecordEntry, Seal, Subject, TreeHead, TreeNodes, merkle};
use plenary_procedure::{
    execute::{Base, Head, ReadEntry, Slot},
    state::SubjectState,
};

use crate::{
    cache::Cache,
    database::Reader,
    error::{Error, Fault},
    packs,
    page::{ChainLink, Checkpoint, Entries, Evidence, Fate, Mention, PAGE_BYTES_MAX, Page},
    runs::List,
    schema::{Column, Key},
    trees::StoredTree,
    value::{self, StoredHeader, StoredSubject},
};

/// The ledger as it was when the view was taken.
///
/// Blocks that are committed meanwhile do not show. A view holds back the
/// space of what is overwritten, so it should not live for longer than a query
/// takes.
pub struct View<'a> {
    reader: Reader<'a>,
    head: Head,
    cache: Option<&'a Cache>,
}

impl<'a> View<'a> {
    pub(crate) fn take(reader: Reader<'a>) -> Result<Self, Error> {
        let head = reader.need(&Key::head(), value::read_head)?;
        Ok(Self::at(reader, head))
    }

    /// The view of a reader whose head is known.
    pub(crate) const fn at(reader: Reader<'a>, head: Head) -> Self {
        Self { reader, head, cache: None }
    }

    pub(crate) fn with(self, cache: &'a Cache) -> Self {
        Self { cache: Some(cache), ..self }
    }

    pub(crate) const fn reader(&self) -> &Reader<'a> {
        &self.reader
    }

    /// A block, with its records, unless it is genesis or has not been committed.
    pub fn block(&self, height: Height) -> Result<Option<Block>, Error> {
        let Some(StoredHeader { first, header }) = self.stored_header(height)? else {
            return Ok(None);
        };
        let mut records = Vec::new();
        packs::walk(&self.reader, first..header.log.size.saturating_sub(1), |index, entry| {
            let split =
                RecordEntry::split(entry).ok_or_else(|| Error::corrupt(&Key::entry(index), Fault::Malformed))?;
            records.push(split.file.to_vec());
            Ok(true)
        })?;
        if Block::digest_of(&records) != header.records {
            return Err(Error::corrupt(&Key::block(height), Fault::Contradicts));
        }
        Ok(Some(Block { header, records }))
    }

    /// A block's header, unless it is genesis or has not been committed.
    pub fn header(&self, height: Height) -> Result<Option<Header>, Error> {
        Ok(self.stored_header(height)?.map(|stored| stored.header))
    }

    pub(crate) fn stored_header(&self, height: Height) -> Result<Option<StoredHeader>, Error> {
        if height == Height::GENESIS || self.head.height < height {
            return Ok(None);
        }
        let key = Key::block(height);
        let stored = self.reader.need(&key, StoredHeader::read)?;
        if stored.header.height != height {
            return Err(Error::corrupt(&key, Fault::Contradicts));
        }
        Ok(Some(stored))
    }

    /// Why a block is final, unless it is genesis or has not been committed.
    pub fn certificate(&self, height: Height) -> Result<Option<Vec<u8>>, Error> {
        if height == Height::GENESIS || self.head.height < height {
            return Ok(None);
        }
        self.reader.need(&Key::certificate(height), bytes).map(Some)
    }

    /// An entry of the log, unless the log is shorter.
    pub fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, Error> {
        if self.head.log.size <= index {
            return Ok(None);
        }
        packs::need(&self.reader, index).map(Some)
    }

    /// The entries of `range` that there are and that fit a page.
    pub fn entries(&self, range: Range<u64>) -> Result<Entries, Error> {
        let mut page = Entries { first: range.start, entries: Vec::new(), next: None };
        let mut room = PAGE_BYTES_MAX;
        packs::walk(&self.reader, range.start..range.end.min(self.head.log.size), |index, entry| {
            match room.checked_sub(entry.len()) {
                Some(left) if page.entries.len() < Page::<Vec<u8>>::room(usize::MAX) => {
                    room = left;
                    page.entries.push(entry.to_vec());
                }
                Some(_) | None => page.next = Some(index),
            }
            Ok(page.next.is_none())
        })?;
        Ok(page)
    }

    /// Shows `visit` the entries of `range` that there are, with their indexes; none is copied for that.
    pub fn visit_entries(
        &self,
        range: Range<u64>,
        mut visit: impl FnMut(u64, &[u8]) -> Result<(), Error>,
    ) -> Result<(), Error> {
        let range = range.start..range.end.min(self.head.log.size);
        packs::walk(&self.reader, range, |index, entry| visit(index, entry).map(|()| true))
    }

    /// The same for the entries at `indexes`, which rise; all must be there.
    pub fn visit_some(&self, indexes: &[u64], visit: &mut dyn FnMut(u64, &[u8])) -> Result<(), Error> {
        indexes.last().map_or(Ok(()), |last| self.check_size(last.saturating_add(1)))?;
        packs::pick(&self.reader, indexes, visit)
    }

    /// The records' indexes in the log, from the `from`-th record on (counted from zero), at most `limit`.
    ///
    /// Headers tell how many records there were by then, so that no column lists
    /// them, and blocks without one are passed over.
    pub fn records(&self, from: u64, limit: usize) -> Result<Vec<u64>, Error> {
        let all = self.head.height.records_in(self.head.log.size);
        let end = all.min(from.saturating_add(u64::try_from(limit).unwrap_or(u64::MAX)));
        let (mut found, mut next, mut height) = (Vec::new(), from, Height::GENESIS);
        while next < end {
            let header = self.header_with(next, height)?;
            height = header.height;
            // The last record stands before the seal.
            let (count, seal) = (height.records_in(header.log.size), header.log.size.saturating_sub(1));
            let stop = count.min(end);
            found.extend((next..stop).map(|number| seal.saturating_sub(count.saturating_sub(number))));
            next = stop;
        }
        Ok(found)
    }

    /// The header of the block that holds the `number`-th record, which comes after the one at `height`.
    fn header_with(&self, number: u64, height: Height) -> Result<Header, Error> {
        let contradiction = || Error::corrupt(&Key::head(), Fault::Contradicts);
        let header = |height| -> Result<Header, Error> {
            Height::new(height).map(|height| self.header(height)).transpose()?.flatten().ok_or_else(contradiction)
        };
        let has_it = |header: &Header| number < header.height.records_in(header.log.size);
        let (mut low, mut high) = (height.as_u64().saturating_add(1), self.head.height.as_u64());
        // Mostly it is the next one.
        let mut tried = low;
        while low < high {
            if has_it(&header(tried)?) {
                high = tried;
            } else {
                low = tried.saturating_add(1);
            }
            tried = low.midpoint(high);
        }
        Some(header(low)?).filter(has_it).ok_or_else(contradiction)
    }

    /// The entries about a subject, from position `from` on; empty if there are none.
    pub fn chain(&self, subject: &Subject, from: u64, limit: usize) -> Result<Page<ChainLink>, Error> {
        let mut page = Page::empty();
        let Some(slot) = self.slot(subject)? else {
            return Ok(page);
        };
        // One more tells where the next page begins.
        let room = u64::try_from(Page::<ChainLink>::room(limit)).unwrap_or(u64::MAX);
        let end = slot.chain.count.min(from.saturating_add(room).saturating_add(1));
        let beginning = slot.index..slot.index.saturating_add(u64::from(from == 0));
        let first = List::Beginnings.read(&self.reader, beginning)?;
        let further = List::Chain(slot.index).read(&self.reader, from.max(1)..end)?;
        for (index, position) in first.into_iter().chain(further).zip(from..end) {
            if page.is_full(limit, ChainLink { position, index }) {
                break;
            }
        }
        Ok(page)
    }

    /// The subjects whose names begin with `prefix`, in the order of their
    /// names, from `from` on.
    pub fn subjects(&self, prefix: &str, from: Option<&Subject>, limit: usize) -> Result<Page<Subject>, Error> {
        let start = match from {
            Some(from) if prefix < from.as_str() => Key::subject(from),
            Some(_) | None => Key::subjects_from(prefix),
        };
        let mut page = Page::empty();
        for step in self.reader.walk(&start)? {
            let (key, _) = step?;
            if !key.bytes().starts_with(prefix.as_bytes()) {
                break;
            }
            let subject = value::read_subject(key.bytes()).ok_or_else(|| Error::corrupt(&key, Fault::Malformed))?;
            if page.is_full(limit, subject) {
                break;
            }
        }
        Ok(page)
    }

    /// How many entries were looked through for documents.
    pub fn mentions_read(&self) -> Result<u64, Error> {
        Ok(self.reader.get(&Key::documents_read(), value::read_number)?.unwrap_or_default())
    }

    /// What the entries say of a document, in their order: the first `limit`, and of the others whatever erases it.
    ///
    /// So an erasure is found however often records have named the document.
    pub fn mentions(&self, digest: &Digest, limit: usize) -> Result<Vec<Mention>, Error> {
        let mut found = Vec::new();
        for step in self.reader.walk_document(digest)? {
            let Some(mention) = mention(step?)?.filter(|mention| mention.digest == *digest) else { break };
            if found.len() < limit || mention.fate == Fate::Erased {
                found.push(mention);
            }
        }
        Ok(found)
    }

    /// The entries that name a document, from the `from`-th on (counted from zero), in order, at most `limit`.
    pub fn naming(&self, digest: &Digest, from: u64, limit: usize) -> Result<Vec<u64>, Error> {
        let named = self.mentions(digest, usize::MAX)?.into_iter().filter(|mention| mention.fate != Fate::Erased);
        let from = usize::try_from(from).unwrap_or(usize::MAX);
        Ok(named.map(|mention| mention.index).skip(from).take(limit).collect())
    }

    /// The documents that entries mention, in the order of their digests, from `from` on.
    pub fn documents(&self, from: &Digest, limit: usize) -> Result<Page<Digest>, Error> {
        let mut page = Page::empty();
        for step in self.reader.walk(&Key::document(from, 0))? {
            // Beside them the column says how far the log was read.
            let Some(Mention { digest, .. }) = mention(step?)? else { continue };
            if page.items.last() != Some(&digest) && page.is_full(limit, digest) {
                break;
            }
        }
        Ok(page)
    }

    /// The path that proves an entry to be in the log of `size` entries.
    pub fn inclusion_path(&self, index: u64, size: u64) -> Result<Vec<Digest>, Error> {
        self.check_size(size)?;
        merkle::inclusion_path(&StoredTree::log(&self.reader), index, size).map_err(Error::of_tree)
    }

    /// The path that proves the log of `new` entries to begin with the one of `old`.
    pub fn consistency_path(&self, old: u64, new: u64) -> Result<Vec<Digest>, Error> {
        self.check_size(new)?;
        merkle::consistency_path(&StoredTree::log(&self.reader), old, new).map_err(Error::of_tree)
    }

    /// The path that proves a slot under the slots' root of this view's head.
    pub fn slot_path(&self, slot: u64) -> Result<Vec<Digest>, Error> {
        merkle::inclusion_path(&StoredTree::slots(&self.reader), slot, self.head.slots.size).map_err(Error::of_tree)
    }

    /// The log's head when it had `size` entries.
    pub fn log_head(&self, size: u64) -> Result<TreeHead, Error> {
        self.check_size(size)?;
        let root = merkle::root(&StoredTree::log(&self.reader), size).map_err(Error::of_tree)?;
        Ok(TreeHead { size, root })
    }

    /// The seal that is the last of the first `size` entries, if one is.
    pub fn seal(&self, size: u64) -> Result<Option<Seal>, Error> {
        let entry = size.checked_sub(1).map(|index| self.entry(index)).transpose()?.flatten();
        Ok(entry.and_then(|entry| Seal::from_line(&entry).ok()))
    }

    /// The checkpoint of the log at `size` entries, if it is complete.
    pub fn checkpoint(&self, size: u64) -> Result<Option<Checkpoint>, Error> {
        Ok(self.reader.get(&Key::checkpoint(size), bytes)?.map(|text| Checkpoint { size, text }))
    }

    /// The largest checkpoint.
    pub fn latest_checkpoint(&self) -> Result<Option<Checkpoint>, Error> {
        self.reader.last(Column::Checkpoints)?.map(checkpoint).transpose()
    }

    /// The smallest checkpoint that covers an entry.
    pub fn checkpoint_covering(&self, index: u64) -> Result<Option<Checkpoint>, Error> {
        let from = Key::checkpoint(index.saturating_add(1));
        self.reader.walk(&from)?.next().transpose()?.map(checkpoint).transpose()
    }

    /// Proofs of misbehaviour, by height and then by the digest of their bytes, from `height` and `digest` on.
    pub fn evidence(&self, height: Height, digest: &Digest, limit: usize) -> Result<Page<Evidence>, Error> {
        let mut page = Page::empty();
        for step in self.reader.walk(&Key::evidence(height, digest))? {
            let (key, bytes) = step?;
            let height = key.number().and_then(Height::new).ok_or_else(|| Error::corrupt(&key, Fault::Malformed))?;
            if page.is_full(limit, Evidence { height, bytes }) {
                break;
            }
        }
        Ok(page)
    }

    fn check_size(&self, size: u64) -> Result<(), Error> {
        if self.head.log.size < size {
            return Err(Error::Beyond { size, stored: self.head.log.size });
        }
        Ok(())
    }

    /// A node that executing a block asks for.
    fn node(&self, tree: &StoredTree<'_>, id: NodeId) -> Result<Option<Digest>, Error> {
        self.reader.check_usable()?;
        let read = || tree.node(id.level, id.index);
        self.cache.map_or_else(read, |cache| cache.node((self.head.block, (tree.column, id)), read))
    }
}

impl Base for View<'_> {
    type Error = Error;

    fn head(&self) -> Head {
        self.head
    }

    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, Error> {
        Ok(self.shared_state(subject)?.map(Arc::unwrap_or_clone))
    }

    fn shared_state(&self, subject: &Subject) -> Result<Option<Arc<SubjectState>>, Error> {
        self.reader.check_usable()?;
        let read = || self.reader.get(&Key::subject(subject), |bytes| Some((StoredSubject::read(bytes)?, bytes.len())));
        match self.cache {
            Some(cache) => cache.state((self.head.block, subject), read),
            None => Ok(read()?.map(|(stored, _)| stored.state)),
        }
    }

    fn slot(&self, subject: &Subject) -> Result<Option<Slot>, Error> {
        self.reader.check_usable()?;
        let read = || self.reader.get(&Key::subject(subject), |bytes| Some(StoredSubject::split(bytes)?.0));
        match self.cache {
            Some(cache) => cache.slot((self.head.block, subject), read),
            None => read(),
        }
    }

    fn record_index(&self, id: &Digest) -> Result<Option<u64>, Error> {
        self.reader.check_usable()?;
        match self.cache.and_then(|cache| cache.record_index(id)) {
            // It may have come after this view was taken.
            Some(index) => Ok((index < self.head.log.size).then_some(index)),
            None => self.reader.get(&Key::record(id), value::read_number),
        }
    }

    fn expect_records(&self, ids: &[Digest]) {
        self.reader.expect_records(ids);
    }

    fn entry(&self, index: u64) -> Result<Option<Vec<u8>>, Error> {
        // The inherent one, which comes first.
        Self::entry(self, index)
    }

    fn shared_entry(&self, index: u64) -> Result<Option<Arc<ReadEntry>>, Error> {
        match self.cache.filter(|_| index < self.head.log.size) {
            Some(cache) => cache.entry(index, || self.entry(index)),
            None => Ok(self.entry(index)?.and_then(|entry| ReadEntry::of(&entry)).map(Arc::new)),
        }
    }

    fn log_node(&self, level: u8, index: u64) -> Result<Option<Digest>, Error> {
        self.node(&StoredTree::log(&self.reader), NodeId { level, index })
    }

    fn slot_node(&self, level: u8, index: u64) -> Result<Option<Digest>, Error> {
        self.node(&StoredTree::slots(&self.reader), NodeId { level, index })
    }
}

fn bytes(value: &[u8]) -> Option<Vec<u8>> {
    Some(value.to_vec())
}

fn mention((key, value): (Key, Vec<u8>)) -> Result<Option<Mention>, Error> {
    let read = |about| value::read_mention(about, &value).ok_or_else(|| Error::corrupt(&key, Fault::Malformed));
    key.mention().map(read).transpose()
}

fn checkpoint((key, text): (Key, Vec<u8>)) -> Result<Checkpoint, Error> {
    let size = key.number().ok_or_else(|| Error::corrupt(&key, Fault::Malformed))?;
    Ok(Checkpoint { size, text })
}
