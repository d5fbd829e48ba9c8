//! Contributions as the ledger knows them.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
};

use plenary_core::{Date, Digest, Name};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    record::{MeetingRefusal, RecordType, Refusal},
    state::{Grant, PatentMark},
    values::{Label, Number, Pid, Text, Title, worded},
};

/// On whose word a contribution's current revision stands.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Word {
    /// The author signed it.
    Author,
    /// The secretariat entered it.
    Secretariat,
    /// The secretariat entered it, and the author confirmed it.
    Confirmed,
    /// The secretariat entered it, and the author disputes it.
    Disputed,
}

worded! {
    /// Where a contribution stands.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
    pub enum Standing {
        /// It met the deadline of the notice, or that was waived.
        OnTime = "on time",
        /// It did not: it is not on the agenda, and held for the next meeting.
        Late = "late",
        /// It is late, and the meeting is asked to decide on it.
        Admitted = "late and admitted",
        /// It is late, and the meeting took it up.
        Accepted = "late and taken up by the meeting",
        /// It is late, and the meeting held it for the next one.
        Held = "late and held for the next meeting",
        /// It was withdrawn.
        Withdrawn = "withdrawn",
        /// It was returned to its source, which may bring it into line.
        Returned = "returned to its source",
    }
}

/// The register that gives contributions their numbers.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct ContributionRegister {
    /// How many numbers were given.
    pub given: u64,
    /// How many contributions came from each organisation; not those that were voided.
    ///
    /// From edition 2 on only of those that a report shows, the first ones by name.
    pub sources: BTreeMap<Text<Name>, u32>,
}

/// The state of a contribution.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Contribution {
    /// The meeting that it is for.
    pub meeting: Text<Label>,
    /// Its title.
    pub title: Text<Title>,
    /// Who sent it, if enrolled.
    pub author: Option<Text<Pid>>,
    /// The organisations that it comes from.
    pub sources: Vec<Text<Name>>,
    /// The current revision; the first text is 1.
    pub revision: u32,
    /// The last revision that met the deadline; 0 if none did.
    pub revision_on_time: u32,
    /// The manifest of the current revision.
    pub manifest: Text<Digest>,
    /// The date by which it was judged, in the meeting's zone.
    pub received: Text<Date>,
    /// The same for the current revision.
    pub revised: Text<Date>,
    /// Where it stands.
    pub standing: Standing,
    /// The rules that were waived for it.
    pub waivers: Vec<Grant>,
    /// Its other texts: earlier revisions, addenda and corrigenda, oldest first.
    pub parts: Vec<Part>,
    /// Where the meeting deals with it.
    pub allocation: Option<Allocation>,
    /// How the meeting disposed of it.
    pub disposal: Option<Disposal>,
    /// The meeting that it was for before it was carried to this one.
    pub carried_from: Option<Text<Label>>,
    /// The patents that were disclosed about it, in any revision.
    pub patents: Vec<PatentMark>,
    /// The deliverables that take it in, and with it the patents that are disclosed about it.
    pub taken_into: BTreeSet<Text<Label>>,
    /// The contribution that merges it, the latest of several.
    pub merged_into: Option<Text<Number>>,
    /// Who may read it.
    pub visibility: Option<Visibility>,
    /// On whose word the current revision stands.
    pub word: Word,
    /// How often one of its texts was redacted.
    pub redactions: u32,
}

impl Contribution {
    /// Whether it is as it comes in, with a few kilobytes at most, and all of types that hold nothing but what they read.
    pub(super) fn is_small(&self) -> bool {
        let has_lists = !(self.waivers.is_empty()
            && self.parts.is_empty()
            && self.patents.is_empty()
            && self.taken_into.is_empty());
        !has_lists && self.allocation.is_none() && self.disposal.is_none() && self.sources.len() <= Self::SOURCES_MAX
    }

    /// Whether this is the manifest of its current revision, or of an addendum or a corrigendum to that.
    pub fn is_current(&self, manifest: &Digest) -> bool {
        let mut since = self.parts.iter().rev().take_while(|part| !matches!(part.role, PartRole::Revision(_)));
        self.manifest.0 == *manifest || since.any(|part| part.manifest.0 == *manifest)
    }

    /// The manifests of all its texts.
    pub(crate) fn manifests(&mut self) -> impl Iterator<Item = &mut Text<Digest>> {
        self.parts.iter_mut().map(|part| &mut part.manifest).chain([&mut self.manifest])
    }

    /// The refusal of what this contribution is not at the step for.
    pub(crate) fn step(&self, number: &Number) -> Refusal {
        MeetingRefusal::ContributionStep { number: number.clone(), standing: self.words() }.into()
    }

    /// The most source organisations.
    pub const SOURCES_MAX: usize = 16;

    /// The most deliverables that take one in.
    pub const TAKEN_MAX: usize = 64;

    /// Counts every text that it has now as on time.
    pub(crate) fn put_on_time(&mut self) {
        self.standing = Standing::OnTime;
        self.revision_on_time = self.revision;
        for part in &mut self.parts {
            part.is_on_time = true;
        }
    }

    /// Counts as on time what came until `last`, beside what was on time already.
    pub(crate) fn judge_anew(&mut self, last: Date) {
        for part in &mut self.parts {
            part.is_on_time |= part.received.0 <= last;
            if let (true, PartRole::Revision(revision)) = (part.is_on_time, part.role) {
                self.revision_on_time = self.revision_on_time.max(revision);
            }
        }
        if self.revised.0 <= last {
            self.revision_on_time = self.revision;
        }
    }

    /// Where it stands, in words: how it was disposed of, if it was.
    pub fn words(&self) -> &'static str {
        self.disposal.as_ref().map_or(self.standing.as_str(), |disposal| disposal.disposition.as_str())
    }
}

/// A text that belongs to a contribution or document.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Part {
    /// What it is.
    pub role: PartRole,
    /// Its manifest.
    pub manifest: Text<Digest>,
    /// The date by which it was judged.
    pub received: Text<Date>,
    /// Whether it met the deadline; a corrigendum is what the revision is that it corrects.
    pub is_on_time: bool,
}

/// What a part is to the whole; each kind is counted from one.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum PartRole {
    /// A revision that another one replaced.
    Revision(u32),
    /// An addendum.
    Addendum(u32),
    /// A corrigendum.
    Corrigendum(u32),
}

impl PartRole {
    /// The number of this part of `base`, such as `DLT-I-001-A01`.
    pub(crate) fn number(self, base: &Number) -> Option<Number> {
        Number::parse(&format!("{base}-{self}"))
    }
}

impl fmt::Display for PartRole {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Revision(count) => write!(f, "R{count:02}"),
            Self::Addendum(count) => write!(f, "A{count:02}"),
            Self::Corrigendum(count) => write!(f, "C{count:02}"),
        }
    }
}

/// The state of a reservation; where no contribution has its number, this explains the gap.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Reservation {
    /// The meeting.
    pub meeting: Text<Label>,
    /// Who reserved it.
    pub holder: Text<Pid>,
    /// What became of it.
    pub standing: ReservationStanding,
}

/// What became of a reservation.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum ReservationStanding {
    /// Nothing was submitted for it; after the deadline nothing can be.
    Open,
    /// A contribution has the number.
    Used,
}

worded! {
    /// What a meeting does with a contribution.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Disposition {
        /// It was noted.
        Noted = "noted",
        /// It was agreed.
        Agreed = "agreed",
        /// It was agreed with changes.
        AgreedWithChanges = "agreed with changes",
        /// It was merged into another one.
        Merged = "merged",
        /// It was postponed to a later meeting.
        Postponed = "postponed",
        /// There was no time for it.
        NotTreated = "not treated",
        /// It was rejected.
        Rejected = "rejected",
        /// Another one supersedes it.
        Superseded = "superseded",
    }
}

/// Why a contribution is withdrawn.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Withdrawal {
    /// Another contribution replaces it.
    Replaced,
    /// It was sent by mistake.
    Mistake,
    /// Its source no longer supports it.
    Unsupported,
}

/// Where a meeting deals with a contribution.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Allocation {
    /// The item of the agenda.
    pub item: Option<Text<Label>>,
    /// The working group.
    pub working_group: Option<Text<Label>>,
}

/// How a contribution was disposed of.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Disposal {
    /// What was done; never `postponed`, since that leaves it for the later meeting.
    pub disposition: Disposition,
    /// What it was merged into, or what supersedes it.
    pub into: Option<Text<Number>>,
    /// The record.
    pub record: Text<Digest>,
}

/// Who may read something.
///
/// Files are named by their plain digests whoever may read them, so a digest
/// tells who guesses the whole content of a short one that it is right.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Visibility {
    /// Everybody.
    Public,
    /// Those who take part.
    Members,
    /// Those whom the group's decision names.
    Restricted,
}

impl Visibility {
    /// Who may read what records of a type name, where that follows from the type: lists of people and letters.
    pub const fn by_type(record_type: RecordType) -> Option<Self> {
        if record_type.about().is_restricted { Some(Self::Restricted) } else { None }
    }
}
