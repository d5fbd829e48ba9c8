//! Methods about meetings.

use plenary_procedure::{
    state::{self, Agenda, Minutes, Noun as _, SubjectState},
    values::Deadline,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number, Time, count, text, word},
    methods::{
        Arguments, CURSOR, Folder, Found, Kind, LIMIT, Lookup, Method, Page, Param, Shown,
        group::rule::WaiverLine,
        meeting::{contribution::Contribution, report::MeetingReport},
        methods, named, noun, required, subjects,
    },
    reason::Reason,
    view::View,
};

pub mod action;
pub(crate) mod contribution;
pub mod decision;
pub mod document;
pub mod event;
pub(crate) mod report;

/// A date by which something is due.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct DeadlineLine {
    /// The date.
    pub date: String,
    /// How the notice puts it: `by` the date, or `before` it.
    pub words: String,
    /// The last moment in UTC.
    pub instant: Time,
}

/// A meeting.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Meeting {
    /// The group.
    pub group: String,
    /// Its label.
    pub id: String,
    /// What kind of meeting it is.
    pub kind: String,
    /// Its title.
    pub title: String,
    /// Its first day.
    pub starts: String,
    /// When it starts, in UTC.
    pub starts_at: Time,
    /// Its last day.
    pub ends: String,
    /// The zone of its dates.
    pub zone: String,
    /// Until when contributions are due.
    pub contributions: DeadlineLine,
    /// Until when participants register.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub registration: Option<DeadlineLine>,
    /// The rules that its notice departs from.
    pub departures: Vec<String>,
    /// The record of its notice: the announcement, or the last amendment.
    pub notice: Hash,
    /// When it was opened, as the chair says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub opened: Option<Time>,
    /// When it was closed, as the chair says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closed: Option<Time>,
    /// How often the patent question was asked.
    pub patent_calls: Number,
    /// The rules that were waived for it.
    pub waivers: Vec<WaiverLine>,
    /// Its place; absent for an electronic meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// How one can take part: on site, remote or both.
    #[serde(default)]
    pub participation: String,
    /// Its cancellation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cancelled: Option<CancellationLine>,
    /// Its agenda.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub agenda: Option<AgendaLine>,
    /// Its report.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report: Option<MeetingReport>,
    /// How many decisions of it were recorded.
    #[serde(default)]
    pub decisions: Number,
    /// How many action items it gave.
    #[serde(default)]
    pub actions: Number,
}

named!(Meeting, "meeting_list", "meeting_get");

/// The cancellation of a meeting.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CancellationLine {
    /// The record.
    pub record: Hash,
    /// The meeting for which its contributions are held.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held_for: Option<String>,
}

/// The agenda of a meeting.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AgendaLine {
    /// Its current revision.
    pub revision: Number,
    /// The record of that, which holds the items.
    pub record: Hash,
}

/// Somebody who registered for a meeting.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Registrant {
    /// The participant's pseudonym.
    pub participant: String,
    /// On site or remote.
    pub mode: String,
}

/// The label of a meeting.
pub(crate) const ID: Param =
    required("id", Kind::Id, "The meeting's label, with the group in front if the ledger has several.");

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    let mut methods = noun::methods::<state::Meeting>();
    methods.extend(methods! {
        /// Who registered for a meeting, by pseudonym.
        "meeting_listParticipants" [ID, LIMIT, CURSOR]
            [NO_SUCH_GROUP, NO_SUCH_MEETING, PAGE_TOO_LARGE, BAD_CURSOR] => read participants;
        /// The contributions for a meeting, by number. A page may hold fewer items than asked for.
        "meeting_listDocuments" [ID, LIMIT, CURSOR]
            [NO_SUCH_GROUP, NO_SUCH_MEETING, PAGE_TOO_LARGE, BAD_CURSOR] => read documents;
    });
    methods
}

fn participants(view: &dyn View, arguments: &Arguments) -> Result<Page<Registrant>, Fault> {
    let subject = noun::find::<state::Meeting>(view, arguments)?.subject;
    let item = |id: &str, state: SubjectState| {
        let mode = state::Registration::take(state).and_then(|registration| registration.mode);
        Ok(mode.map(|mode| Registrant { participant: id.to_owned(), mode: word(&mode) }))
    };
    subjects::page(view, arguments, Folder::prefix(&format!("{subject}/registration/")), item)
}

fn documents(view: &dyn View, arguments: &Arguments) -> Result<Page<Contribution>, Fault> {
    let Found { group, id: meeting, .. } = noun::find::<state::Meeting>(view, arguments)?;
    let item = |id: &str, state: SubjectState| {
        let shown = state::Contribution::take(state).map(|held| held.describe(&Lookup { view, group: &group, id }));
        Ok(shown.transpose()?.filter(|contribution| contribution.meeting == meeting))
    };
    subjects::page(view, arguments, Folder::prefix(&format!("{group}/contribution/")), item)
}

impl Meeting {
    /// How one can take part, as people say it.
    pub fn participation_in_words(&self) -> &str {
        if self.participation == "both" { "on-site or remote" } else { &self.participation }
    }
}

impl Shown for state::Meeting {
    type Answer = Meeting;
    const WORD: &'static str = "meeting";
    const FOLDER: &'static str = "meeting";
    const LIST: &'static str = "The meetings of a group.";
    const GET: &'static str = "A meeting: its days, its deadlines, its agenda and report, and where it stands.";
    const ID: Param = ID;
    const ABSENT: Reason = Reason::NO_SUCH_MEETING;

    fn describe(self, lookup: &Lookup<'_>) -> Result<Meeting, Fault> {
        let own = format!("meeting/{}", lookup.id);
        let agenda = lookup.state::<Agenda>(&format!("{own}/agenda"))?;
        let report = lookup.state::<state::MeetingReport>(&format!("{own}/report"))?;
        let minutes = lookup.state::<Minutes>(&format!("{own}/minutes"))?.unwrap_or_default();
        Ok(Meeting {
            group: lookup.group.to_string(),
            id: lookup.id.to_owned(),
            kind: word(&self.kind),
            title: self.title.to_string(),
            starts: self.starts.date.to_string(),
            starts_at: Time(self.starts.instant.0),
            ends: self.ends.to_string(),
            zone: self.zone.name.to_string(),
            contributions: DeadlineLine::from(&self.contributions),
            registration: self.registration.as_ref().map(DeadlineLine::from),
            departures: self.departures,
            notice: Hash(self.notice.0),
            opened: self.opened.as_ref().map(|opened| Time(opened.0)),
            closed: self.closed.as_ref().map(|closed| Time(closed.0)),
            patent_calls: count(self.patent_calls),
            waivers: self.waivers.iter().map(WaiverLine::from).collect(),
            place: text(self.place.as_ref()),
            participation: word(&self.participation),
            cancelled: self.cancelled.map(|cancelled| CancellationLine {
                record: Hash(cancelled.record.0),
                held_for: text(cancelled.held_for.as_ref()),
            }),
            agenda: agenda.map(|agenda| AgendaLine { revision: count(agenda.revision), record: Hash(agenda.record.0) }),
            report: report.map(|report| report.describe(lookup)).transpose()?,
            decisions: count(minutes.decisions),
            actions: count(minutes.actions),
        })
    }
}

impl From<&Deadline> for DeadlineLine {
    fn from(deadline: &Deadline) -> Self {
        Self { date: deadline.date.to_string(), words: word(&deadline.words), instant: Time(deadline.instant.0) }
    }
}
