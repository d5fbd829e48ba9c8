//! Meetings as the ledger knows them: the notice, who takes part, and what was decided.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Date, Digest, Moment, Name, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    state::{Basis, Category, Decider, Grant},
    values::{Country, Deadline, Label, Number, Pid, Text, Title, Zone, fields::in_order, worded},
};

/// A role that owns an action.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum OwnerRole {
    /// The chair.
    Chair,
    /// The vice-chairs.
    ViceChair,
    /// The secretariat.
    Secretariat,
    /// The lead of the working group in `scope`.
    WorkingGroupLead,
    /// The editors of the deliverable in `scope`.
    Editor,
}

worded! {
    /// What became of an action.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum ActionOutcome {
        /// It was done.
        Done = "done",
        /// It is not needed any more.
        Dropped = "dropped",
        /// Another action takes its place.
        Replaced = "replaced",
    }
}

/// The state of an action.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Action {
    /// What is to be done.
    pub title: Text<Title>,
    /// Who does it.
    pub owner: Owner,
    /// The last day for it.
    pub due: Text<Date>,
    /// The meeting that asked for it.
    pub meeting: Option<Text<Label>>,
    /// The decision that it follows from.
    pub decision: Option<Text<Number>>,
    /// What became of it, and the day on which that was recorded.
    pub closed: Option<(ActionOutcome, Text<Date>)>,
}

/// Who does it.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Owner {
    /// Who holds a role, with its deliverable or working group.
    Role(OwnerRole, Option<Text<Label>>),
    /// A participant.
    Participant(Text<Pid>),
}

/// The state of a meeting's agenda; its chain holds every revision.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Agenda {
    /// The current revision.
    pub revision: u32,
    /// Its record.
    pub record: Text<Digest>,
}

impl Agenda {
    /// The most items.
    pub const ITEMS_MAX: usize = 64;

    /// The most documents, each counted once.
    pub const DOCUMENTS_MAX: usize = 256;
}

/// Counts of people, which always add up to the total.
///
/// A count of fewer than the rule set's `smallest_cell` would point at somebody:
/// it is withheld, and stands only in the number of people who are counted
/// nowhere. That number must not be small either, since it would give away the
/// one count in it; so the next smallest counts are withheld as well.
///
/// Modes are counted whatever their size: of two counts, to withhold one would
/// withhold both, and how somebody took part in a meeting says nothing of who.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct Counts {
    /// Everybody.
    #[schemars(example = 40)]
    pub total: u32,
    /// By mode of taking part: `on-site` or `remote`.
    #[schemars(extend("x-form" = "{ on-site = 30, remote = 10 }"))]
    pub by_mode: BTreeMap<Mode, u32>,
    /// By what they are to ITU: `member-state`, `sector-member`, `associate`, `academia`, `non-member`,
    /// `standards-body` or `itu`.
    #[schemars(extend("x-form" = "{ member-state = 15, sector-member = 20, academia = 5 }"))]
    pub by_category: BTreeMap<Category, u32>,
    /// Not counted by category, to protect them.
    #[serde(default)]
    pub category_suppressed: u32,
    /// By country.
    #[schemars(extend("x-form" = "{ CH = 10, JP = 25 }"))]
    pub by_country: BTreeMap<Text<Country>, u32>,
    /// Not counted by country, to protect them.
    #[schemars(example = 5)]
    pub country_suppressed: u32,
    /// By organisation.
    #[schemars(extend("x-form" = "{ university-a = 6 }"))]
    pub by_organization: BTreeMap<Text<Name>, u32>,
    /// Not counted by organisation, to protect them or because they have none.
    #[schemars(example = 34)]
    pub organization_suppressed: u32,
}

/// The state of a meeting's attendance.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Attendance {
    /// How many took part.
    pub counts: Counts,
    /// How many of them had not registered.
    pub walk_ins: u32,
    /// Root over the salted entries.
    pub root: Text<Digest>,
}

/// The state of the participant list.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Roster {
    /// How many people were ever enrolled; two enrolments that were merged are one.
    pub enrolled: u32,
    /// How often the list was reported.
    pub reports: u32,
    /// The ledger time and the root of the last report.
    pub last: Option<(Text<Moment>, Text<Digest>)>,
    /// How many the last report counts.
    pub total: u32,
}

impl Counts {
    /// The most organisations of one list; of countries there are no more than codes of two letters.
    pub const ROWS_MAX: usize = 512;
}

/// A cancellation as its meeting remembers it.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Cancellation {
    /// The record.
    pub record: Text<Digest>,
    /// The meeting for which the contributions are held; none until it is known.
    pub held_for: Option<Text<Label>>,
}

/// The state of a claim; it is the participant's own word.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Claim {
    /// How the participant took part.
    pub mode: Mode,
}

/// How many claim to have attended a meeting; its chain holds every claim.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct ClaimRegister {
    /// At its place.
    pub on_site: u32,
    /// From afar.
    pub remote: u32,
}

/// The state of a decision.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct RecordedDecision {
    /// What it is about.
    pub title: Text<Title>,
    /// Who decided.
    pub by: Decider,
    /// On what basis.
    pub basis: Basis,
    /// The meeting in which it was taken.
    pub meeting: Option<Text<Label>>,
    /// The subject that it is about.
    pub object: Option<Text<Subject>>,
    /// The digest of its text.
    pub text: Text<Digest>,
    /// The record.
    pub record: Text<Digest>,
}

/// The kind of an event.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum EventKind {
    /// A workshop.
    Workshop,
    /// A forum, or another public event.
    Forum,
    /// A training.
    Training,
}

/// The state of an event.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Event {
    /// What kind of event it is.
    pub kind: EventKind,
    /// Its title.
    pub title: Text<Title>,
    /// Who hosts it.
    pub host: Text<Name>,
    /// Its first day.
    pub from: Text<Date>,
    /// Its last day.
    pub to: Text<Date>,
    /// The manifest of its outcome.
    pub outcome: Option<Text<Digest>>,
}

/// A meeting that is the group's first, or becomes it if those before it move or are cancelled.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Candidate {
    /// The meeting.
    pub meeting: Text<Label>,
    /// Its first day.
    pub starts: Text<Date>,
}

/// When a meeting starts.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(extend("x-form" = r#"{ starts = "2019-10-01 09:30", zone = "Europe/Zurich" }"#), transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct Start {
    /// The first day, in the meeting's zone.
    pub date: Text<Date>,
    /// The opening.
    pub instant: Text<Moment>,
}

/// The kind of a meeting.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum MeetingKind {
    /// A meeting of the group at a place; the first one begins its lifetime.
    FaceToFace,
    /// A meeting of the group without a place.
    Electronic,
    /// A meeting of a working group.
    WorkingGroup,
    /// A meeting before the first one.
    Preparatory,
}

/// How one can take part in a meeting.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Participation {
    /// At its place only.
    OnSite,
    /// From afar only.
    Remote,
    /// Both ways.
    Both,
}

/// The meetings of a group, or a page of them that was put aside; the chain of the list holds every announcement.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct MeetingList {
    /// Those that were neither cancelled nor announced in error; on a page, as that was when it was put aside.
    pub meetings: BTreeSet<Text<Label>>,
}

impl MeetingList {
    /// The most meetings of one group in edition 1.
    pub const MAX: usize = 4_096;

    /// How many fill a page, from edition 2 on.
    pub const PAGE: usize = 64;

    /// Where the newest ones stand within a group.
    pub(crate) const PATH: &str = "meetings";

    /// Where a page stands that was put aside; they are counted from one.
    pub(crate) fn page(number: u32) -> String {
        format!("{}/{number}", Self::PATH)
    }
}

/// The state of a meeting.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Meeting {
    /// What kind of meeting it is.
    pub kind: MeetingKind,
    /// Its title.
    pub title: Text<Title>,
    /// Its place; none for an electronic meeting.
    pub place: Option<Text<Title>>,
    /// When it starts.
    pub starts: Start,
    /// Its last day.
    pub ends: Text<Date>,
    /// How one can take part.
    pub participation: Participation,
    /// The zone of all its dates.
    pub zone: Zone,
    /// Until when contributions are due.
    pub contributions: Deadline,
    /// Until when participants register.
    pub registration: Option<Deadline>,
    /// The rules that its notice departs from.
    pub departures: Vec<String>,
    /// The record of its notice: the announcement, or the last amendment.
    pub notice: Text<Digest>,
    /// Its cancellation.
    pub cancelled: Option<Cancellation>,
    /// When it was opened, as the chair says.
    pub opened: Option<Text<Moment>>,
    /// When it was closed, as the chair says.
    pub closed: Option<Text<Moment>>,
    /// How often the patent question was asked.
    pub patent_calls: u32,
    /// The rules that were waived for it.
    pub waivers: Vec<Grant>,
}

impl Meeting {
    /// Whether it has begun and not ended.
    pub const fn is_open(&self) -> bool {
        self.opened.is_some() && self.closed.is_none()
    }

    /// Whether it is a meeting of the whole group, which alone agrees to texts and answers challenges.
    pub const fn is_of_group(&self) -> bool {
        match self.kind {
            MeetingKind::FaceToFace | MeetingKind::Electronic => true,
            MeetingKind::WorkingGroup | MeetingKind::Preparatory => false,
        }
    }

    /// Whether `date` is one of its days.
    pub fn has_day(&self, date: Date) -> bool {
        self.starts.date.0 <= date && date <= self.ends.0
    }

    /// Whether it goes on after `moment`: not beyond its last day, though nobody has closed it.
    pub fn sits_after(&self, moment: Moment) -> bool {
        let is_closed = self.closed.is_some_and(|closed| closed.0 <= moment);
        !is_closed && self.zone.date(moment).is_some_and(|date| date <= self.ends.0)
    }

    /// Calendar days from `date` to the first day of the meeting.
    pub fn days_before(&self, date: Date) -> i64 {
        self.starts.date.0.days_since(date)
    }
}

/// The state of a meeting's report.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct MeetingReport {
    /// Its current revision.
    pub revision: u32,
    /// The manifest of that.
    pub manifest: Text<Digest>,
    /// When it was approved, by ledger time, and the record.
    pub approved: Option<(Text<Moment>, Text<Digest>)>,
}

/// How many numbers were given in a meeting, or between meetings; the chain holds the records.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Minutes {
    /// To decisions.
    pub decisions: u32,
    /// To action items.
    pub actions: u32,
}

worded! {
    /// How somebody takes part in a meeting.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Mode {
        /// At its place.
        OnSite = "on-site",
        /// From afar.
        Remote = "remote",
    }
}

/// The state of one registration.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Registration {
    /// How the participant will take part; none once the registration is cancelled.
    pub mode: Option<Mode>,
}

/// How many have registered for a meeting; its chain holds every registration.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct RegistrationRegister {
    /// For its place.
    pub on_site: u32,
    /// From afar.
    pub remote: u32,
}
