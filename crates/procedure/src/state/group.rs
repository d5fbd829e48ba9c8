//! A group as the ledger knows it: its terms, its lifetime and its reports.

use std::collections::BTreeMap;

use plenary_core::{hash::Digest, record::Name, time::Date};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    state::meeting::Candidate,
    values::{
        fields::in_order,
        text::{Label, Text, Title},
        zone::Zone,
    },
};

/// The state of a circular.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Circular {
    /// The date that it bears.
    pub date: Text<Date>,
    /// The circular's digest.
    pub document: Text<Digest>,
}

/// The state of a group.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Group {
    /// Its name.
    pub title: Text<Title>,
    /// The parent group.
    pub parent: Text<Name>,
    /// The secretariat.
    pub secretariat: Text<Name>,
    /// What contribution numbers begin with.
    pub prefix: Text<Label>,
    /// The zone of dates that belong to no meeting.
    pub zone: Zone,
    /// The record of the rule set in force.
    pub ruleset: Text<Digest>,
    /// How co-chairs sign, as the rule set in force says.
    pub chairs: ChairSigning,
    /// The last day of the meeting of the parent group that established it.
    pub decided: Text<Date>,
    /// The first day of the parent group's next meeting, as far as its latest decision told.
    pub parent_meets: Option<Text<Date>>,
    /// The lifetime, which the first meeting begins.
    pub lifetime: Option<Lifetime>,
    /// The meetings that are the first one or could become it.
    pub first_meetings: Vec<Candidate>,
    /// The record of its conclusion.
    pub conclusion: Option<Text<Digest>>,
    /// The record that closed it.
    pub closure: Option<Text<Digest>>,
}

/// A group's lifetime.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Lifetime {
    /// The first day of the first meeting.
    pub begins: Text<Date>,
    /// The last day, by the terms alone.
    pub ends: Text<Date>,
    /// The last day by the latest extension, and its record.
    pub extension: Option<(Text<Date>, Text<Digest>)>,
}

impl Lifetime {
    /// The last day, extensions included; a first meeting that was put off can outlast one.
    pub fn last(&self) -> Date {
        self.extension.map_or(self.ends.0, |(to, _)| to.0.max(self.ends.0))
    }
}

/// The state of a group's reports to its parent.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Reports {
    /// The progress report for each meeting of the parent group, by that meeting's first day.
    pub progress: BTreeMap<Text<Date>, Text<Digest>>,
    /// How many participant lists had been reported when the last report was sent.
    pub lists: u32,
    /// The final report, without which the group is not closed.
    pub final_report: Option<Text<Digest>>,
    /// How often the parent group concluded on reports.
    pub notes: u32,
}

impl Reports {
    /// The most meetings of the parent group that one group reports to.
    pub const PROGRESS_MAX: usize = 256;

    /// The most entries of one list of a report.
    pub const LIST_MAX: usize = 256;

    /// The most that a finding names.
    pub(crate) const SHOWN_MAX: usize = 64;
}

/// The numbers of a rule set. Days are calendar days, counted by dates.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct Parameters {
    /// Days between a contribution and the meeting (R31; FG DLT: 12).
    #[schemars(example = 12)]
    pub contribution_days: u32,
    /// Days between the announcement of a meeting and its start (R30; FG DLT: 28).
    #[schemars(example = 28)]
    pub notice_days: u32,
    /// Days between registration and the start of the meeting (R23; FG DLT: 7).
    #[schemars(example = 7)]
    pub registration_days: u32,
    /// Days within which the secretariat enters what it received (R38).
    #[schemars(example = 3)]
    pub entry_days: u32,
    /// Months of the group's life, from the first day of its first meeting (R07; FG DLT: 18).
    #[schemars(example = 18)]
    pub lifetime_months: u32,
    /// Days of an electronic call (R100).
    #[schemars(example = 28)]
    pub call_days: u32,
    /// Days of a further electronic call on the same deliverable (R100).
    #[schemars(example = 21)]
    pub recall_days: u32,
    /// Days between transmission and the parent group's meeting (R110; FG DLT: 28).
    #[schemars(example = 28)]
    pub transmission_days: u32,
    /// The fewest people that a count by category, country or organisation may state (R24).
    ///
    /// No source gives a number; left out, it is 3. With 1, nothing needs to be withheld.
    #[serde(default = "smallest_cell")]
    #[schemars(example = 3)]
    pub smallest_cell: u32,
    /// The operators that hold a text before it counts as available (R62).
    ///
    /// No source gives a number; left out, it is 2: of four validators one may fail.
    #[serde(default = "document_holders")]
    #[schemars(example = 2)]
    pub document_holders: u32,
    /// Days between a report and the parent group's meeting (R86).
    ///
    /// The terms give no number; left out, it is 7, as for documents of a meeting (A.1 3.3.3, by analogy).
    #[serde(default = "report_days")]
    pub report_days: u32,
    /// Who appoints vice-chairs (R11).
    pub vice_chairs: Appointer,
    /// The working language, such as `en` (R52).
    #[schemars(example = &"en")]
    pub language: Text<Title>,
    /// Days of more time in a call, for each who asks (R100); 28 if none are stated.
    #[serde(default)]
    #[schemars(example = 28)]
    pub more_time_days: Option<u32>,
    /// Days within which a determination is challenged (R107); at any time before it is sent if none are stated.
    #[serde(default)]
    #[schemars(example = 14)]
    pub challenge_days: Option<u32>,
    /// Until when the first meeting should take place (R08); one date or none.
    #[serde(default)]
    pub first_meeting_by: Vec<Text<Date>>,
    /// How co-chairs sign (R17); a single chair signs alone either way.
    #[serde(default)]
    pub chairs: ChairSigning,
}

/// How co-chairs sign what the chair signs.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ChairSigning {
    /// Any one of them.
    #[default]
    Any,
    /// All who are in office.
    All,
}

pub(crate) const fn report_days() -> u32 {
    7
}

pub(crate) const fn smallest_cell() -> u32 {
    3
}

pub(crate) const fn document_holders() -> u32 {
    2
}

impl Parameters {
    /// The days of more time in a call; A.8 5.6 gives four weeks.
    pub fn more_time_days(&self) -> u32 {
        const FOUR_WEEKS: u32 = 28;
        self.more_time_days.unwrap_or(FOUR_WEEKS)
    }
}

/// Who appoints vice-chairs.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Appointer {
    /// The group, at its first meeting.
    FirstMeeting,
    /// The parent group.
    Parent,
}

/// The state of a rule set.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Ruleset {
    /// The record that holds it.
    pub record: Text<Digest>,
    /// The parent group that gave it, or that the group was transferred to.
    pub by: Text<Name>,
    /// The numbers.
    pub parameters: Parameters,
    /// The record of the rule set before this one.
    pub before: Option<Text<Digest>>,
    /// The date on which this one came into force, in the group's zone; none before the group's establishment.
    pub since: Option<Text<Date>>,
    /// The record by which the parent group amended the terms so.
    pub amendment: Option<Text<Digest>>,
}

/// The state of a group's working guidelines; the chain holds every version.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Guideline {
    /// The version in force.
    pub version: u32,
    /// Its digest.
    pub document: Text<Digest>,
    /// The record that adopted it.
    pub record: Text<Digest>,
}

/// The state of a working group.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct WorkingGroup {
    /// Its title.
    pub title: Text<Title>,
    /// The digest of its terms of reference.
    pub terms: Option<Text<Digest>>,
    /// The working group that it belongs to.
    pub parent: Option<Text<Label>>,
    /// The record that closed it.
    pub closed: Option<Text<Digest>>,
}
