//! What is kept where: the table of columns, and the keys in them.
//!
//! Numbers in keys are big endian, so that a column is walked in their order.
//! Every value is followed by its checksum (`value`).

use std::fmt;

use plenary_core::{Digest, Height, Subject};

/// The layout that this version reads and writes. Whoever changes what is kept where gives it the next number:
/// then a ledger of an earlier layout is made anew from its log (`earlier`).
pub(crate) const LAYOUT: u64 = 7;

/// The first layout whose log this version reads.
pub(crate) const FIRST_LAYOUT: u64 = 2;

/// The version of this program, with its commit where that is known.
pub(crate) fn version() -> String {
    let version = env!("CARGO_PKG_VERSION");
    option_env!("PLENARY_COMMIT").map_or_else(|| version.to_owned(), |commit| format!("{version}, commit {commit}"))
}

/// A column of the database.
///
/// What no log tells is read alike in every layout, name, keys, values and checksums: `Entries` itself,
/// `Certificates`, `Checkpoints`, `Evidence`, and in `Meta` the layout, the version and the genesis line.
/// A log without packs, as layouts before the fifth have it, is read as one of small blocks.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Column {
    /// What the ledger is.
    Meta,
    /// Headers.
    Blocks,
    /// Proofs that blocks are final.
    Certificates,
    /// The log.
    Entries,
    /// The log's tree.
    LogNodes,
    /// The tree of slots.
    SlotNodes,
    /// Where a subject stands, and what the rules know of it.
    Subjects,
    /// Entries by record.
    Records,
    /// Entries by subject.
    Chains,
    /// Entries by document; made from the log after the blocks.
    Documents,
    /// Heads that a quorum has signed.
    Checkpoints,
    /// Proofs of misbehaviour.
    Evidence,
}

/// A line of the schema.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Row {
    /// The column's name in the database.
    pub name: &'static str,
    /// The key's parts; numbers have eight bytes unless another width is given.
    pub key: &'static str,
    /// The value.
    pub value: &'static str,
    /// What it is for.
    pub meaning: &'static str,
    /// What the values are made of.
    pub content: Content,
}

/// What values are made of, which decides how they are packed.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Content {
    /// Text or encoded structures: large blocks, compressed.
    Text,
    /// Digests and numbers: small blocks, not compressed.
    Digests,
}

impl Column {
    /// All columns.
    pub const ALL: [Self; 12] = [
        Self::Meta,
        Self::Blocks,
        Self::Certificates,
        Self::Entries,
        Self::LogNodes,
        Self::SlotNodes,
        Self::Subjects,
        Self::Records,
        Self::Chains,
        Self::Documents,
        Self::Checkpoints,
        Self::Evidence,
    ];

    /// The schema, a line for each column.
    #[rustfmt::skip]
    pub const fn row(self) -> Row {
        match self {
            //                            name             key                      value                       meaning
            Self::Meta         => text(   "default",       "name of the fact",      "text, number or head",     "layout, version and genesis line, and how far it goes"),
            Self::Blocks       => text(   "blocks",        "height",                "first index, header",      "blocks; their records are read from the entries"),
            Self::Certificates => text(   "certificates",  "height",                "bytes of the consensus",   "why a block is final, for nodes that catch up"),
            Self::Entries      => text(   "entries",       "log index",             "entry, or 16 up to it",    "the log: genesis line, records with outcomes, seals"),
            Self::LogNodes     => digests("log_nodes",     "level (1), tile",       "up to 16 digests",         "complete subtrees of the log's tree"),
            Self::SlotNodes    => digests("slot_nodes",    "level (1), tile",       "up to 16 digests",         "complete subtrees of the tree of slots, as of the head"),
            Self::Subjects     => text(   "subjects",      "subject",               "slot, chain, state",       "where each stands and what the rules know of it, as of the head"),
            Self::Records      => digests("records",       "record id (32)",        "log index",                "a record is taken once, and found by its id"),
            Self::Chains       => digests("chains",        "slot, last position",   "up to 128 log indexes",    "the entries about a subject, in runs"),
            Self::Documents    => digests("documents",     "digest (32), index",    "flag, size; none: erased", "the entries that name a document, or by which it was erased"),
            Self::Checkpoints  => text(   "checkpoints",   "log size",              "checkpoint",               "heads with the signatures of a quorum"),
            Self::Evidence     => text(   "evidence",      "height, digest (32)",   "bytes of the consensus",   "validators that signed two things"),
        }
    }

    /// The columns of every layout.
    pub(crate) const LASTING: [Self; 5] =
        [Self::Meta, Self::Entries, Self::Certificates, Self::Checkpoints, Self::Evidence];

    /// The column's name in the database.
    pub const fn name(self) -> &'static str {
        self.row().name
    }
}

impl fmt::Display for Column {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

const fn text(name: &'static str, key: &'static str, value: &'static str, meaning: &'static str) -> Row {
    Row { name, key, value, meaning, content: Content::Text }
}

const fn digests(name: &'static str, key: &'static str, value: &'static str, meaning: &'static str) -> Row {
    Row { name, key, value, meaning, content: Content::Digests }
}

/// A key and the column that it belongs to.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Key {
    column: Column,
    bytes: Vec<u8>,
}

impl Key {
    /// The number of the layout. Its place and checksum are the same in every layout.
    pub(crate) fn layout() -> Self {
        Self::new(Column::Meta, b"layout")
    }

    /// The version of the program that has made this database, for those that do not know its layout.
    pub(crate) fn version() -> Self {
        Self::new(Column::Meta, b"version")
    }

    /// The genesis line.
    pub(crate) fn genesis() -> Self {
        Self::new(Column::Meta, b"genesis")
    }

    /// The head.
    pub(crate) fn head() -> Self {
        Self::new(Column::Meta, b"head")
    }

    pub(crate) fn block(height: Height) -> Self {
        Self::numbered(Column::Blocks, height.as_u64())
    }

    pub(crate) fn certificate(height: Height) -> Self {
        Self::numbered(Column::Certificates, height.as_u64())
    }

    pub(crate) fn entry(index: u64) -> Self {
        Self::numbered(Column::Entries, index)
    }

    pub(crate) fn tile(tree: Column, level: u8, tile: u64) -> Self {
        Self::joined(tree, &[&[level], &tile.to_be_bytes()])
    }

    pub(crate) fn subject(subject: &Subject) -> Self {
        Self::subjects_from(subject.as_str())
    }

    /// Where subjects that begin with `prefix` begin.
    pub(crate) fn subjects_from(prefix: &str) -> Self {
        Self::new(Column::Subjects, prefix.as_bytes())
    }

    pub(crate) fn record(id: &Digest) -> Self {
        Self::new(Column::Records, id.as_bytes())
    }

    pub(crate) fn run(list: u64, position: u64) -> Self {
        Self::joined(Column::Chains, &[&list.to_be_bytes(), &position.to_be_bytes()])
    }

    /// The position with which such a key ends.
    pub(crate) fn position(&self) -> Option<u64> {
        self.bytes.last_chunk().map(|bytes| u64::from_be_bytes(*bytes))
    }

    /// How many entries were looked through for documents.
    pub(crate) fn documents_read() -> Self {
        Self::new(Column::Documents, b"read")
    }

    pub(crate) fn document(digest: &Digest, index: u64) -> Self {
        Self::joined(Column::Documents, &[digest.as_bytes(), &index.to_be_bytes()])
    }

    /// The document and the entry that such a key is about.
    pub(crate) fn mention(&self) -> Option<(Digest, u64)> {
        let (digest, index) = self.bytes.split_first_chunk()?;
        Some((Digest::from_bytes(*digest), u64::from_be_bytes(index.try_into().ok()?)))
    }

    pub(crate) fn checkpoint(size: u64) -> Self {
        Self::numbered(Column::Checkpoints, size)
    }

    pub(crate) fn evidence(height: Height, digest: &Digest) -> Self {
        Self::joined(Column::Evidence, &[&height.as_u64().to_be_bytes(), digest.as_bytes()])
    }

    /// A key as it was found while walking a column.
    pub(crate) fn found(column: Column, bytes: &[u8]) -> Self {
        Self::new(column, bytes)
    }

    pub(crate) const fn column(&self) -> Column {
        self.column
    }

    pub(crate) fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The number that a key of eight bytes is, or with which a longer one begins.
    pub(crate) fn number(&self) -> Option<u64> {
        self.bytes.first_chunk().map(|bytes| u64::from_be_bytes(*bytes))
    }

    pub(crate) fn to_hex(&self) -> String {
        let digits = |byte: &u8| format!("{byte:02x}");
        self.bytes.iter().map(digits).collect()
    }

    fn new(column: Column, bytes: &[u8]) -> Self {
        Self { column, bytes: bytes.to_vec() }
    }

    fn numbered(column: Column, number: u64) -> Self {
        Self::new(column, &number.to_be_bytes())
    }

    fn joined(column: Column, parts: &[&[u8]]) -> Self {
        Self { column, bytes: parts.concat() }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_column_is_listed_once() {
        let names: BTreeSet<&str> = Column::ALL.iter().map(|column| column.name()).collect();
        assert_eq!(names.len(), Column::ALL.len());
        let sorted: BTreeSet<Column> = Column::ALL.into_iter().collect();
        assert_eq!(sorted.into_iter().collect::<Vec<_>>(), Column::ALL);
        assert_eq!(Column::ALL.last(), Some(&Column::Evidence), "the last of the enumeration");
    }

    #[test]
    fn keys_are_in_the_order_of_their_numbers() {
        for (low, high) in [(0, 1), (255, 256), (u64::from(u32::MAX), 1 << 40)] {
            assert!(Key::entry(low).bytes() < Key::entry(high).bytes());
            assert!(Key::run(7, low).bytes() < Key::run(7, high).bytes());
            assert!(Key::run(low, high).bytes() < Key::run(high, 0).bytes());
            assert_eq!(Key::run(low, high).number(), Some(low));
        }
    }
}
