//! What a block writes, once it is known to extend what is stored.
//!
//! The delta was executed from the same ledger, and a quorum has voted on its
//! roots. It is checked again all the same, from its bytes: what is damaged in
//! memory between execution and here must not reach the disk.
#![expect(clippy::disallowed_types, reason = "the table is looked into, and never walked")]

use std::collections::HashMap;

use plenary_core::{
    Block, Digest, Height, NodeId, Nodes, Outcome, RecordEntry, TreeHead, TreeNodes, merkle, record::ids_of,
};
use plenary_procedure::execute::{self, Delta, Head, Ledger};

use crate::{
    database::{Change, Reader},
    error::Error,
    packs,
    runs::List,
    schema::{self, Key, LAYOUT},
    trees::StoredTree,
    value::{self, StoredHeader, StoredSubject},
};

/// What does not fit, or the changes to make.
type Checked<T> = Result<T, &'static str>;

/// The indexes of the new entries, by subject.
type Touched<'a> = HashMap<&'a str, Vec<u64>>;

/// What founds a ledger in an empty database.
pub(crate) fn genesis<'a>(reader: &Reader<'_>, ledger: &Ledger, delta: &'a Delta) -> Result<Vec<Change<'a>>, Error> {
    let fits = if delta.entries.first().is_none_or(|line| line != ledger.first_entry()) {
        Err("the first entry is not the genesis line")
    } else if delta.first != 0 || !is_genesis(ledger, &delta.head) {
        Err("it is not a genesis block")
    } else {
        check_sizes(delta, &delta.head)
    };
    let mut changes = vec![
        Change::new(Key::layout(), LAYOUT.to_be_bytes().to_vec()),
        Change::new(Key::version(), schema::version().into_bytes()),
        Change::new(Key::genesis(), ledger.line().to_vec()),
    ];
    changes.extend(fits.and_then(|()| contents(delta)).map_err(|mismatch| not_next(delta, mismatch))?);
    changes.extend(trees(reader, delta)?);
    Ok(changes)
}

fn is_genesis(ledger: &Ledger, head: &Head) -> bool {
    let header = execute::genesis_header(ledger, head);
    head.height == Height::GENESIS && header.is_some_and(|header| header.id() == head.block)
}

/// What a block writes on top of `head`.
pub(crate) fn next<'a>(
    reader: &Reader<'_>,
    head: &Head,
    block: &Block,
    certificate: &[u8],
    delta: &'a Delta,
) -> Result<Vec<Change<'a>>, Error> {
    let checked = check_block(head, block, delta).and_then(|()| {
        let stored = StoredHeader { first: delta.first, header: block.header.clone() };
        let header = stored.write().ok_or("its header cannot be encoded")?;
        let mut changes = contents(delta)?;
        changes.push(Change::new(Key::block(delta.head.height), header));
        changes.push(Change::new(Key::certificate(delta.head.height), certificate.to_vec()));
        Ok(changes)
    });
    let mut changes = checked.map_err(|mismatch| not_next(delta, mismatch))?;
    changes.extend(trees(reader, delta)?);
    Ok(changes)
}

const fn not_next(delta: &Delta, mismatch: &'static str) -> Error {
    Error::NotNext { height: delta.head.height, mismatch }
}

fn check_block(head: &Head, block: &Block, delta: &Delta) -> Checked<()> {
    let header = &block.header;
    let Head { height, time, block: id, epoch, policy, log, slots, .. } = delta.head;
    if Some(height) != head.height.next() {
        return Err("its height is not the next one");
    }
    if header.parent != head.block {
        return Err("its parent is not the last block");
    }
    if delta.first != head.log.size {
        return Err("its entries do not begin where the log ends");
    }
    if block.id() != id
        || (header.height, header.time, header.epoch, header.policy) != (height, time, epoch, policy)
        || (header.log, header.slots) != (log, slots)
    {
        return Err("its header and what it leads to differ");
    }
    check_sizes(delta, &delta.head)?;
    // The block's records are kept in the entries alone.
    let files = record_entries(delta).map(|(_, entry)| RecordEntry::split(entry).map(|split| split.file));
    if !files.eq(block.records.iter().map(|record| Some(record.as_slice()))) {
        return Err("its records are not those of the new entries");
    }
    Ok(())
}

fn check_sizes(delta: &Delta, head: &Head) -> Checked<()> {
    let count = u64::try_from(delta.entries.len()).unwrap_or(u64::MAX);
    if delta.first.checked_add(count) != Some(head.log.size) {
        return Err("its entries do not end where its log does");
    }
    if delta.entries.last().is_none_or(|seal| merkle::leaf_hash(seal) != head.seal) {
        return Err("its last entry is not its seal");
    }
    Ok(())
}

/// What a delta changes beside the trees, whichever block it is of.
fn contents(delta: &Delta) -> Checked<Vec<Change<'_>>> {
    let touched = read_entries(delta)?;
    let mut changes = packs::append(delta.first, &delta.entries);
    changes.reserve(delta.records.len().saturating_add(delta.slots.len().saturating_mul(2)));
    for (id, index) in &delta.records {
        changes.push(Change::new(Key::record(id), index.to_be_bytes().to_vec()));
    }
    subjects(delta, touched, &mut changes)?;
    changes.push(Change::new(Key::head(), value::write_head(&delta.head).ok_or("its head cannot be encoded")?));
    Ok(changes)
}

/// The slots, chains and states of the subjects that the new entries are about.
fn subjects(delta: &Delta, mut touched: Touched<'_>, changes: &mut Vec<Change<'_>>) -> Checked<()> {
    const LENGTH: &str = "a chain is not as long as its entries are many";
    const STATES: &str = "its states are not those of its slots' subjects";
    let mut begun = Vec::new();
    let mut states = delta.states.iter();
    let texts = Vec::from_iter(delta.slots.iter().map(|(subject, slot)| slot.chain.slot_leaf(subject)));
    for ((subject, slot), leaf) in delta.slots.iter().zip(merkle::leaf_hashes(&texts)) {
        if delta.slot_nodes.get(&NodeId { level: 0, index: slot.index }) != Some(&leaf) {
            return Err("a slot is not the leaf that it should be");
        }
        let indexes = touched.remove(subject.as_str()).ok_or(LENGTH)?;
        let before = u64::try_from(indexes.len()).ok().and_then(|count| slot.chain.count.checked_sub(count));
        let (position, further) = match (before.ok_or(LENGTH)?, indexes.as_slice()) {
            (0, [first, further @ ..]) => {
                begun.push((slot.index, *first));
                (1, further)
            }
            all => all,
        };
        changes.extend(List::Chain(slot.index).append(position, further));
        let (_, state) = states.next().filter(|(of, _)| *of == subject).ok_or(STATES)?;
        let stored = StoredSubject::write(slot, state).ok_or("a state cannot be encoded")?;
        changes.push(Change::new(Key::subject(subject), stored));
    }
    begun.sort_unstable();
    let (slots, beginnings): (Vec<u64>, Vec<u64>) = begun.into_iter().unzip();
    let first = slots.first().copied().unwrap_or(delta.head.slots.size);
    if !slots.into_iter().eq(first..delta.head.slots.size) {
        return Err("its new slots are not the last ones");
    }
    changes.extend(List::Beginnings.append(first, &beginnings));
    if !touched.is_empty() {
        return Err("an entry is about a subject without a slot");
    }
    if states.next().is_none() { Ok(()) } else { Err(STATES) }
}

/// Checks each new entry, and finds its subjects.
fn read_entries(delta: &Delta) -> Checked<Touched<'_>> {
    const RECORDS: &str = "its records are not those of the new entries";
    let mut touched = Touched::with_capacity(delta.slots.len());
    if delta.first == 0 {
        // The genesis line is about every subject that it founds.
        touched.extend(delta.slots.keys().map(|subject| (subject.as_str(), vec![0])));
    }
    let mut records = record_entries(delta).map(|(index, _)| index).peekable();
    let digests = merkle::leaf_hashes(&delta.entries).into_iter().zip(ids_of(&delta.entries));
    for ((index, entry), (leaf, id)) in (delta.first..).zip(&delta.entries).zip(digests) {
        if delta.log_nodes.get(&NodeId { level: 0, index }) != Some(&leaf) {
            return Err("an entry is not the leaf of the log that it should be");
        }
        if records.next_if_eq(&index).is_none() {
            continue;
        }
        if delta.records.get(&id) != Some(&index) {
            return Err(RECORDS);
        }
        let split = RecordEntry::split(entry).ok_or("an entry is no record with an outcome")?;
        for subject in Outcome::subjects_in(split.outcome).ok_or("an outcome cannot be read")? {
            touched.entry(subject).or_default().push(index);
        }
    }
    if record_entries(delta).count() == delta.records.len() { Ok(touched) } else { Err(RECORDS) }
}

/// The new entries but the genesis line and the seal, with their indexes.
fn record_entries(delta: &Delta) -> impl Iterator<Item = (u64, &Vec<u8>)> {
    let records = delta.entries.len().saturating_sub(1);
    (delta.first..).zip(delta.entries.iter().take(records)).filter(|(index, _)| *index != 0)
}

/// The tiles that a delta changes, if both roots follow from what is stored and what is new.
fn trees(reader: &Reader<'_>, delta: &Delta) -> Result<Vec<Change<'static>>, Error> {
    let log = Overlay { new: &delta.log_nodes, stored: StoredTree::log(reader) };
    let slots = Overlay { new: &delta.slot_nodes, stored: StoredTree::slots(reader) };
    let same = |found: Digest, head: &TreeHead| found == head.root;
    let Head { log: log_head, slots: slots_head, .. } = &delta.head;
    if !same(merkle::root(&log, log_head.size).map_err(Error::of_tree)?, log_head) {
        return Err(not_next(delta, "its entries do not lead to its log's root"));
    }
    if !same(merkle::root(&slots, slots_head.size).map_err(Error::of_tree)?, slots_head) {
        return Err(not_next(delta, "its slots do not lead to their root"));
    }
    Ok(log.stored.changes(log.new)?.into_iter().chain(slots.stored.changes(slots.new)?).collect())
}

/// New nodes over stored ones.
struct Overlay<'a, N> {
    new: &'a Nodes,
    stored: N,
}

impl<N: TreeNodes> TreeNodes for Overlay<'_, N> {
    type Error = N::Error;

    fn node(&self, level: u8, index: u64) -> Result<Option<Digest>, Self::Error> {
        match self.new.get(&NodeId { level, index }) {
            Some(hash) => Ok(Some(*hash)),
            None => self.stored.node(level, index),
        }
    }
}
