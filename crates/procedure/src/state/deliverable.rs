//! Deliverables, their calls and what was said in them, as the ledger knows them.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Date, Digest, Moment, Name};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    record::{DeliverableRefusal, Refusal},
    state::{Basis, Grant, Group, Interest, PatentMark},
    values::{Label, Number, Text, Title, text::words, worded},
};

/// How a call is put.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CallMode {
    /// In a meeting.
    Meeting,
    /// Electronically, between meetings.
    Electronic,
}

worded! {
    /// Where a call stands.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
    pub enum CallStanding {
        /// Positions and objections are taken.
        Open = "open",
        /// Its time is over.
        Closed = "closed",
        /// The text or the rule set was changed before it was determined.
        Aborted = "ended, because the text or the rule set was changed",
        /// The chair has determined its outcome.
        Determined = "determined",
        /// Its time stands still.
        Suspended = "suspended",
        /// It should not have been opened.
        Voided = "void",
    }
}

/// The state of a call. It holds no counts: nothing is decided by them.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Call {
    /// Its number.
    pub number: Text<Number>,
    /// The manifest of the text.
    pub manifest: Text<Digest>,
    /// The rule set in force when it was opened.
    pub ruleset: Text<Digest>,
    /// How it was put.
    pub mode: CallMode,
    /// The meeting in which it was put.
    pub meeting: Option<Text<Label>>,
    /// When it was opened, by ledger time: who took part in the group then states positions.
    pub opened: Text<Moment>,
    /// Its last moment.
    pub closes: Text<Moment>,
    /// Its calendar days.
    pub days: u32,
    /// The calendar days that the rule set asks for.
    pub days_needed: u32,
    /// Where it stands.
    pub standing: CallStanding,
    /// How often the patent question was asked in it.
    pub patent_calls: u32,
    /// Who stated a reservation under edition 1 that stands; later ones are `Reserved`.
    pub reservations: BTreeSet<Text<Name>>,
    /// Who stated a position for himself or herself, by organisation, as edition 1 left it; `Speakers` count on.
    pub speakers: BTreeMap<Text<Name>, BTreeSet<Text<Name>>>,
    /// Who was given more time.
    pub extensions: BTreeSet<Text<Name>>,
    /// Since when it is suspended.
    pub suspended: Option<Text<Moment>>,
    /// The call whose determination it reopens.
    pub reopens: Option<Text<Number>>,
}

impl Call {
    /// Remembers for which organisation's people `who` is counted, if for any.
    pub(crate) fn note_speaker(&mut self, organization: Option<&Text<Name>>, who: &Name) {
        for speakers in self.speakers.values_mut() {
            speakers.retain(|speaker| speaker.0 != *who);
        }
        if let Some(organization) = organization {
            self.speakers.entry(organization.clone()).or_default().insert(Text(who.clone()));
        }
    }

    /// How many of an organisation's people it remembers.
    pub(crate) fn speakers_of(&self, organization: &Text<Name>) -> u32 {
        self.speakers.get(organization).map_or(0, |speakers| u32::try_from(speakers.len()).unwrap_or(u32::MAX))
    }

    /// Rule R04: a call is judged by the rule set under which it was opened, or not at all.
    pub(crate) fn check_ruleset(&self, group: &Group) -> Result<(), Refusal> {
        if group.ruleset == self.ruleset {
            Ok(())
        } else {
            Err(DeliverableRefusal::RulesetChanged(self.number.0.clone()).into())
        }
    }

    /// Whether the chair can still determine its outcome, now or later.
    pub(crate) fn is_undetermined(&self) -> bool {
        matches!(self.standing, CallStanding::Open | CallStanding::Suspended | CallStanding::Closed)
    }

    pub(crate) fn step(&self, standing: &'static str) -> Refusal {
        DeliverableRefusal::CallStep { call: self.number.0.clone(), standing }.into()
    }
}

/// What a determination shows of the positions in a call; it decides nothing.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct CallNotes {
    /// How many reservations stand, beside those that the call itself holds.
    pub reservations: u32,
    /// The first organisations by name of which several spoke for themselves, with the number of them.
    pub clusters: BTreeMap<Text<Name>, u32>,
}

impl CallNotes {
    const CLUSTERS_SHOWN: usize = 64;

    /// Where they stand within the call's group.
    pub fn path(call: &Call) -> String {
        format!("call/{}/notes", call.number)
    }

    /// What they begin with: that which edition 1 left in the call.
    pub(crate) fn first(call: &Call) -> Self {
        let counts = call.speakers.keys().map(|organization| (organization.clone(), call.speakers_of(organization)));
        Self { reservations: 0, clusters: counts.filter(|(_, count)| 1 < *count).take(Self::CLUSTERS_SHOWN).collect() }
    }

    /// Takes in how many of an organisation spoke; says whether that changes what is shown.
    pub(crate) fn show(&mut self, organization: &Text<Name>, count: u32) -> bool {
        if count <= 1 {
            return self.clusters.remove(organization).is_some();
        }
        self.clusters.insert(organization.clone(), count);
        if Self::CLUSTERS_SHOWN < self.clusters.len() {
            self.clusters.pop_last();
        }
        self.clusters.contains_key(organization)
    }

    /// The clusters, as a finding says them.
    pub(crate) fn words(&self) -> String {
        words(self.clusters.iter().map(|(organization, count)| format!("{organization} {count}")))
    }
}

/// How many of an organisation's people have a position of their own in a call.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Speakers {
    /// Their number.
    pub count: u32,
}

/// That somebody stated a reservation in a call, so that those are found without reading all positions.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Reserved {
    /// Whether it is their position still.
    pub stands: bool,
}

impl Reserved {
    /// What stands before the speaker's name within the call's group.
    pub fn folder(call: &Call) -> String {
        format!("call/{}/reserved/", call.number)
    }
}

/// On what ground a determination is challenged.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChallengeGround {
    /// The procedure was not followed.
    Procedure,
    /// An objection was not considered on its merits.
    Objection,
    /// Who determined has an interest in the matter.
    Interest,
    /// The group has no authority over the matter.
    Authority,
}

/// What becomes of a determination that was challenged.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChallengeResult {
    /// It stands.
    Confirmed,
    /// The challenge is upheld: it stands no more, and the text is called again.
    Upheld,
}

/// Where a challenge stands.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum ChallengeStanding {
    /// It awaits its answer, and the text is neither sent nor published.
    Open,
    /// It was answered.
    Answered(ChallengeResult),
}

impl ChallengeStanding {
    /// The word for it.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Answered(ChallengeResult::Confirmed) => "answered: the determination stands",
            Self::Answered(ChallengeResult::Upheld) => "upheld",
        }
    }
}

/// The state of a challenge.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Challenge {
    /// Its number.
    pub number: Text<Number>,
    /// The call whose determination is challenged.
    pub call: Text<Number>,
    /// Who challenges it: a participant or an organisation.
    pub by: Text<Name>,
    /// On what ground.
    pub ground: ChallengeGround,
    /// The challenge that goes on to the parent group with this one.
    pub appeals: Option<Text<Number>>,
    /// When it was raised, by ledger time.
    pub raised: Text<Moment>,
    /// Where it stands.
    pub standing: ChallengeStanding,
    /// When it was answered, and by which record.
    pub answer: Option<(Text<Moment>, Text<Digest>)>,
}

/// The kind of a deliverable.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeliverableKind {
    /// A Technical Report.
    TechnicalReport,
    /// A Technical Specification.
    TechnicalSpecification,
    /// Something else.
    Other,
}

worded! {
    /// Where a deliverable stands.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
    pub enum DeliverableStanding {
        /// Adopted as a work item.
        Adopted = "adopted without a text",
        /// There is a version that is not stable.
        Drafting = "a draft",
        /// There is a stable version.
        Stable = "stable",
        /// A call on it is open, or closed and not determined.
        Called = "in a call",
        /// The group has agreed to it.
        Approved = "approved",
        /// It was sent to the parent group.
        Transmitted = "sent to the parent group",
        /// The parent group has dealt with it.
        Disposed = "dealt with by the parent group",
        /// The parent group returned it.
        Returned = "returned by the parent group",
        /// It was discontinued.
        Discontinued = "discontinued",
    }
}

/// The numbers of deliverables that were given.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct DeliverableRegister {
    /// Every number, also of what was discontinued.
    pub numbers: BTreeSet<Text<Label>>,
}

impl DeliverableRegister {
    /// The most deliverables of one group.
    pub const NUMBERS_MAX: usize = 4_096;
}

/// The state of a deliverable.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Deliverable {
    /// Its title.
    pub title: Text<Title>,
    /// Its kind.
    pub kind: DeliverableKind,
    /// The working group that does the work.
    pub working_group: Option<Text<Label>>,
    /// The digest of the document that states its scope.
    pub scope: Option<Text<Digest>>,
    /// When it should be done.
    pub target: Option<Text<Date>>,
    /// Where it stands.
    pub standing: DeliverableStanding,
    /// The current version; 0 before the first.
    pub version: u32,
    /// The manifest of the current version, and the record that published it.
    pub text: Option<(Text<Digest>, Text<Digest>)>,
    /// How many calls were opened on it.
    pub calls: u32,
    /// The latest call.
    pub call: Option<Call>,
    /// Every objection ever raised, oldest first.
    pub objections: Vec<Objection>,
    /// The interests that were declared in it.
    pub interests: Vec<Interest>,
    /// The rules that were waived for it.
    pub waivers: Vec<Grant>,
    /// The determination by which the group agreed, and its level.
    pub approval: Option<(Text<Digest>, Basis)>,
    /// When the chair determined so, by ledger time.
    pub determined: Option<Text<Moment>>,
    /// Every challenge of a determination, oldest first.
    pub challenges: Vec<Challenge>,
    /// The call whose determination stands no more, until the next call is opened.
    pub reopens: Option<Text<Number>>,
    /// The information for which it was ever reopened.
    pub information: Vec<Text<Digest>>,
    /// How many times an obvious error was corrected in the text that was agreed.
    pub fixes: u32,
    /// The record by which it was last published.
    pub publication: Option<Text<Digest>>,
    /// The day on which the parent group received it.
    pub acknowledged: Option<Text<Date>>,
    /// The record by which it was sent.
    pub transmission: Option<Text<Digest>>,
    /// The patents that were disclosed about it, in any version.
    pub patents: Vec<PatentMark>,
    /// The texts that were redacted, by their manifests, and what stands in for each.
    pub redactions: BTreeMap<Text<Digest>, Text<Digest>>,
    /// How often one of its texts was redacted.
    pub redacted: u32,
}

impl Deliverable {
    /// The manifest of the current version.
    pub fn manifest(&self) -> Option<Digest> {
        self.text.map(|(manifest, _)| manifest.0)
    }

    /// Whether this is the manifest of the current version, or of what stands in for that.
    pub fn is_current(&self, manifest: &Digest) -> bool {
        self.text.is_some_and(|(own, _)| self.redactions.get(&own).unwrap_or(&own).0 == *manifest)
    }
}

/// What an objection is about.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Issue {
    /// The substance.
    Technical,
    /// The way in which the text came about.
    Procedural,
    /// Law or patents.
    Legal,
}

worded! {
    /// What becomes of an objection. Only what is upheld stands against the text.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Disposition {
        /// The text was changed so that it is resolved.
        ResolvedByChange = "resolved-by-change",
        /// It is no objection to this text.
        Invalid = "invalid",
        /// It was considered and not followed.
        Rejected = "rejected",
        /// It was considered, and other interests weigh more.
        Outweighed = "outweighed",
        /// It stands.
        Upheld = "upheld",
    }
}

/// Where an objection stands.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum ObjectionStanding {
    /// It awaits its disposition.
    Raised,
    /// The objector withdrew it.
    Withdrawn,
    /// It was disposed of.
    Disposed(Disposition),
}

impl ObjectionStanding {
    /// The word for it.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Raised => "open",
            Self::Withdrawn => "withdrawn",
            Self::Disposed(disposition) => disposition.as_str(),
        }
    }
}

/// The state of an objection.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Objection {
    /// Its number.
    pub number: Text<Number>,
    /// The call in which it was raised.
    pub call: Text<Number>,
    /// Who raised it: a participant, or an organisation.
    pub by: Text<Name>,
    /// Who signed it.
    pub signed_by: Text<Name>,
    /// What it is about.
    pub issue: Issue,
    /// The manifest of the text that it is against.
    pub manifest: Text<Digest>,
    /// How often it was answered.
    pub responses: u32,
    /// Until when the objector is asked to answer, and has not yet.
    pub answer_by: Option<Text<Moment>>,
    /// Where it stands.
    pub standing: ObjectionStanding,
    /// The version that satisfied the objector, who withdrew it for that.
    pub satisfied_by: Option<u32>,
    /// The record of its disposition.
    pub disposed_by: Option<Text<Digest>>,
}

impl Objection {
    /// Whether it was against `text`, and ended because that was changed.
    pub(crate) fn ended_by_changing(&self, text: Digest) -> bool {
        let by_change = match self.standing {
            ObjectionStanding::Withdrawn => self.satisfied_by.is_some(),
            ObjectionStanding::Disposed(disposition) => disposition == Disposition::ResolvedByChange,
            ObjectionStanding::Raised => false,
        };
        by_change && self.manifest.0 == text
    }
}

/// A position.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum PositionValue {
    /// For the text.
    Support,
    /// Not against it.
    NoObjection,
    /// As if not present.
    Abstain,
    /// Not against it, with a concern that is to be annexed.
    Reservation,
}

/// The state of somebody's position in a call.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct PositionState {
    /// The position that counts.
    pub value: PositionValue,
    /// The digest of a reservation's text.
    pub text: Option<Text<Digest>>,
    /// How often it was stated.
    pub statements: u32,
    /// The organisation that the speaker belongs to, for information alone.
    pub organization: Option<Text<Name>>,
}

/// A position that gave way to an objection.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Replaced {
    /// The objection.
    pub by: Text<Number>,
}

/// The proposals of a group.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct ProposalRegister {
    /// How many were made.
    pub given: u32,
}

/// The state of a proposal.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Proposal {
    /// The title of the work item.
    pub title: Text<Title>,
    /// Its kind.
    pub kind: DeliverableKind,
    /// Who proposed it: a participant or an organisation.
    pub by: Text<Name>,
    /// The digest of the document that states its scope.
    pub scope: Text<Digest>,
    /// When it should be done.
    pub target: Option<Text<Date>>,
    /// Where it stands.
    pub standing: ProposalStanding,
}

/// Where a proposal stands.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum ProposalStanding {
    /// It awaits the group's decision.
    Proposed,
    /// It is the work item of this number.
    Adopted(Text<Label>),
    /// Its proposer took it back.
    Withdrawn,
}

impl ProposalStanding {
    /// The word for it.
    pub const fn as_str(&self) -> &'static str {
        match self {
            Self::Proposed => "proposed",
            Self::Adopted(_) => "adopted",
            Self::Withdrawn => "withdrawn",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_clusters_by_name_are_kept_however_many_there_are() {
        let name = |number: usize| Text(Name::parse(&format!("org-{number:04}")).unwrap());
        let mut notes = CallNotes { reservations: 0, clusters: BTreeMap::new() };
        for number in (0..5_000).rev() {
            assert!(notes.show(&name(number), 2));
        }
        assert!(!notes.show(&name(64), 3), "what no finding shows is not written");
        assert!(notes.clusters.into_keys().eq((0..64).map(name)));
    }
}
