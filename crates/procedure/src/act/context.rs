//! What is the same for all records of a block, what one record does, and what an earlier one did.

use std::{collections::BTreeSet, sync::OnceLock};

use plenary_core::{Digest, FindingLine, Height, Moment, Outcome, RecordEntry, RecordFile, Subject};

use crate::{
    record::RecordRefusal,
    state::SubjectState,
    values::{Edition, Text, Title},
};

/// What is the same for all records of a block.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Context {
    /// The ledger's identity.
    pub ledger: Digest,
    /// The height of the block.
    pub height: Height,
    /// Ledger time, the only clock.
    pub time: Moment,
    /// How long after a deadline a submission that was signed in time is still on time, in milliseconds.
    pub grace_ms: u64,
    /// When the ledger was founded.
    pub founded: Moment,
    /// Whether the ledger replays the past, and takes its time from the records.
    pub replays: bool,
    /// The edition of the rules that judges them.
    pub edition: Edition,
}

/// What a record does.
#[derive(Clone, Debug, PartialEq)]
pub struct Applied {
    /// The number that was given, such as `DLT-I-001`.
    pub number: Option<String>,
    /// What the rules found, in the order in which they were asked.
    pub findings: Vec<FindingLine>,
    /// The subjects whose chains the record joins, in order and each once.
    pub subjects: Vec<Subject>,
    /// The new states of those subjects.
    pub changes: Vec<(Subject, SubjectState)>,
    /// The subjects that were read: what a dossier needs in order to replay the record.
    pub reads: BTreeSet<Subject>,
}

/// The title and the edition of a group's terms.
pub(crate) type Terms = (Text<Title>, Text<Title>);

/// The entry of a record that was taken.
#[derive(Clone, Debug)]
pub struct ReadEntry {
    pub(crate) file: RecordFile,
    pub(crate) outcome: Outcome,
    /// If it binds a rule set: its terms, which every record of the group cites.
    pub(crate) terms: OnceLock<Result<Terms, RecordRefusal>>,
}

impl ReadEntry {
    /// Reads an entry; none if it is no record's.
    pub fn of(entry: &[u8]) -> Option<Self> {
        let RecordEntry { file, outcome } = RecordEntry::split(entry)?;
        Some(Self {
            file: RecordFile::parse(file).ok()?,
            outcome: Outcome::from_line(outcome).ok()?,
            terms: OnceLock::new(),
        })
    }
}
