//! What a type of record is, for who signs one and for who reads it.

use std::{cmp::Ordering, fmt};

use crate::{record::Capacity, values::Edition};

/// Whether a record concerns a group.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Reach {
    /// It names a group that exists.
    Group,
    /// It names a group that may not exist yet.
    Founding,
    /// It names no group.
    Ledger,
    /// It names a group, or none where it is about an organisation.
    Either,
}

/// Until when a group takes records of a type.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Until {
    /// Until it concludes its work.
    Conclusion,
    /// Until its parent group closes it.
    Closure,
    /// Always: keys, people's data and mistakes outlive a group.
    Ever,
}

/// The signers that a type asks for: one capacity each, all of them.
pub type Signing = &'static [Capacity];

/// The text of a contribution, a document or a deliverable, in the body that publishes it.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct PublishedText {
    /// The field that holds its number; none where the ledger gives it.
    pub number: Option<&'static str>,
    /// The field that holds its files.
    pub files: &'static str,
}

/// What is said of a type of record, once, beside the function that applies it.
#[derive(Debug, Eq, PartialEq)]
pub struct About {
    /// The word in a record's `type`.
    pub word: &'static str,
    /// What a record of this type does, in a sentence.
    pub says: &'static str,
    /// Whether it concerns a group.
    pub reach: Reach,
    /// The sets of signers of which one must have signed; the acting chair serves as the chair.
    pub signing: &'static [Signing],
    /// Another set, from an edition of the rules on.
    pub later: Option<(Edition, Signing)>,
    /// The capacity in which several may sign together.
    pub several: Option<Capacity>,
    /// Whether it is work of the group, which is done within its lifetime (rule R07).
    pub is_work: bool,
    /// The edition from which on it is such work, where an earlier one overlooks that.
    pub work_since: Option<Edition>,
    /// Until when a group takes it (rules R06 and R99).
    pub until: Until,
    /// Whether it says what a node has done or holds, so that a node may sign it.
    pub is_attestation: bool,
    /// Whether the files that it names are lists of people or letters, which are not for everybody.
    pub is_restricted: bool,
    /// The text that it publishes.
    pub text: Option<PublishedText>,
    /// The edition of the rules that brought it.
    pub since: Edition,
}

impl About {
    /// What holds of a type that says nothing else.
    pub(crate) const USUAL: Self = Self {
        word: "",
        says: "",
        reach: Reach::Group,
        signing: &[],
        later: None,
        several: None,
        is_work: false,
        work_since: None,
        until: Until::Closure,
        is_attestation: false,
        is_restricted: false,
        text: None,
        since: Edition::One,
    };
}

/// A type of record.
///
/// Each stands as a constant beside the rules that it follows; `types` lists them all.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct RecordType(&'static About);

impl RecordType {
    pub(crate) const fn new(about: &'static About) -> Self {
        Self(about)
    }

    /// What is said of it.
    pub const fn about(self) -> &'static About {
        self.0
    }

    /// The word in a record's `type`.
    pub const fn as_str(self) -> &'static str {
        self.0.word
    }

    /// What a record of this type does, in a sentence.
    pub const fn says(self) -> &'static str {
        self.0.says.trim_ascii()
    }

    /// Whether records of this type concern a group.
    pub const fn reach(self) -> Reach {
        self.0.reach
    }

    /// The sets of signers of which one must have signed; the acting chair serves as the chair.
    pub const fn signing(self) -> &'static [Signing] {
        self.0.signing
    }

    /// The same in an edition of the rules, which may have brought another.
    pub fn signing_in(self, edition: Edition) -> impl Iterator<Item = Signing> {
        let later = self.0.later.filter(|(since, _)| *since <= edition).map(|(_, signing)| signing);
        self.0.signing.iter().copied().chain(later)
    }
}

impl Ord for RecordType {
    fn cmp(&self, other: &Self) -> Ordering {
        self.as_str().cmp(other.as_str())
    }
}

impl PartialOrd for RecordType {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for RecordType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}
