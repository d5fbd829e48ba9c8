//! Dates by which something is due: a meeting's deadlines and a group's milestones.
//!
//! Where the terms of reference and a notice set different dates for the same
//! thing, both are told with their source, and none is picked.

use plenary_core::{Date, Name, RecordFile, Subject};
use plenary_procedure::{
    rules::{self, citation::Citations, rule::Rule},
    state::{Deliverable, DeliverableRegister, Group, Lifetime, Meeting, Parameters, Ruleset},
    values::Zone,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    methods::{
        Arguments, Found, GROUP, Lookup, Method, Shown as _, group::terms, ledger::record::read_entry, methods, noun,
        subjects,
    },
    view::View,
};

/// A date by which something is due.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct DueDate {
    /// The date, in the zone of the meeting or the group.
    pub date: String,
    /// What is due: `announcement`, `contributions`, `registration`, `meeting`, `first-meeting`, `end-of-lifetime`
    /// or `deliverable`.
    pub what: String,
    /// The meeting, the group or the deliverable that it is about.
    pub about: String,
    /// Who set it: the `terms` of reference, the `notice` of the meeting, the `parent` group, or the `group`.
    pub set_by: String,
    /// The rule that compares with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The clause of that rule, with its edition.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clause: Option<String>,
    /// The day on which it was done; absent where it has not been, or where many do it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub done: Option<String>,
    /// Whether the date has passed, by ledger time.
    pub is_past: bool,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// The dates of a meeting in their order, as its notice sets them and as the terms of reference do.
        "meeting_listDeadlines" [Meeting::ID] [NO_SUCH_GROUP, NO_SUCH_MEETING] => read deadlines;
        /// The dates that a group set out to meet, and when it did.
        "group_listMilestones" [GROUP] [NO_SUCH_GROUP] => read milestones;
    }
}

/// A list of dates in the making.
struct Calendar {
    about: String,
    citations: Citations,
    today: Option<Date>,
    dates: Vec<(Date, DueDate)>,
}

/// By whom a date was set, and the rule that compares with it.
#[derive(Clone, Copy)]
enum By {
    Terms(&'static Rule),
    Notice(Option<&'static Rule>),
    Parent(&'static Rule),
    Group,
}

impl Calendar {
    fn new(view: &dyn View, group: &Name, about: &str, zone: &Zone) -> Result<Self, Fault> {
        let citations = terms::citations(view, Some(group))?;
        Ok(Self { about: about.to_owned(), citations, today: zone.date(view.head()?.time), dates: Vec::new() })
    }

    /// Adds a date, if there is one.
    fn add(&mut self, what: &str, date: Option<Date>, by: By, done: Option<Date>) {
        let Some(date) = date else { return };
        let (set_by, rule) = match by {
            By::Terms(rule) => ("terms", Some(rule)),
            By::Notice(rule) => ("notice", rule),
            By::Parent(rule) => ("parent", Some(rule)),
            By::Group => ("group", None),
        };
        let line = DueDate {
            date: date.to_string(),
            what: what.to_owned(),
            about: self.about.clone(),
            set_by: set_by.to_owned(),
            rule: rule.map(|rule| rule.id.to_owned()),
            clause: rule.map(|rule| self.citations.cite(rule).0),
            done: done.map(|done| done.to_string()),
            is_past: self.today.is_some_and(|today| date < today),
        };
        self.dates.push((date, line));
    }

    fn in_order(mut self) -> Vec<DueDate> {
        self.dates.sort_by_key(|(date, _)| *date);
        self.dates.into_iter().map(|(_, line)| line).collect()
    }
}

fn deadlines(view: &dyn View, arguments: &Arguments) -> Result<Vec<DueDate>, Fault> {
    let Found { group, id, subject, state: meeting } = noun::find::<Meeting>(view, arguments)?;
    let mut calendar = Calendar::new(view, &group, &id, &meeting.zone)?;
    if let Some(parameters) = parameters(view, &group)? {
        let before = |days| meeting.starts.date.0.minus_days(days);
        let announced = announced(view, &subject, &meeting.zone)?;
        calendar.add("announcement", before(parameters.notice_days), By::Terms(&rules::R30), announced);
        calendar.add("contributions", before(parameters.contribution_days), By::Terms(&rules::R31), None);
        calendar.add("registration", before(parameters.registration_days), By::Terms(&rules::R23), None);
    }
    let registration = meeting.registration.and_then(|due| due.last());
    let opened = meeting.opened.and_then(|opened| meeting.zone.date(opened.0));
    calendar.add("contributions", meeting.contributions.last(), By::Notice(Some(&rules::R51)), None);
    calendar.add("registration", registration, By::Notice(None), None);
    calendar.add("meeting", Some(meeting.starts.date.0), By::Notice(None), opened);
    Ok(calendar.in_order())
}

/// The day on which the first record about a subject happened, as its signers say.
fn announced(view: &dyn View, subject: &Subject, zone: &Zone) -> Result<Option<Date>, Fault> {
    let first = view.chain(subject, 0, 1)?.into_iter().next();
    let entry = first.map(|index| view.entry(index)).transpose()?.flatten();
    let file: Option<RecordFile> = entry.and_then(|entry| read_entry(&entry)).map(|(file, _)| file);
    Ok(file.and_then(|file| zone.date(file.record().at)))
}

fn parameters(view: &dyn View, group: &Name) -> Result<Option<Parameters>, Fault> {
    let ruleset = Lookup { view, group, id: group.as_str() }.state::<Ruleset>("ruleset")?;
    Ok(ruleset.map(|ruleset| ruleset.parameters))
}

fn milestones(view: &dyn View, arguments: &Arguments) -> Result<Vec<DueDate>, Fault> {
    let (name, group) = subjects::group(view, arguments)?;
    let mut calendar = Calendar::new(view, &name, name.as_str(), &group.zone)?;
    let first = parameters(view, &name)?.and_then(|parameters| parameters.first_meeting_by.first().copied());
    let begun = group.lifetime.as_ref().map(|lifetime| lifetime.begins.0);
    calendar.add("first-meeting", first.map(|first| first.0), By::Terms(&rules::R08), begun);
    if let Some(lifetime) = &group.lifetime {
        let concluded = concluded(view, &group)?;
        let Lifetime { ends, extension, .. } = lifetime;
        calendar.add("end-of-lifetime", Some(ends.0), By::Terms(&rules::R07), concluded);
        calendar.add("end-of-lifetime", extension.map(|(to, _)| to.0), By::Parent(&rules::R07), concluded);
    }
    let lookup = Lookup { view, group: &name, id: name.as_str() };
    let register = lookup.state::<DeliverableRegister>("deliverables")?.unwrap_or_default();
    for number in &register.numbers {
        let number = number.to_string();
        if let Some(deliverable) = lookup.state::<Deliverable>(&format!("deliverable/{number}"))? {
            let determined = deliverable.determined.and_then(|determined| group.zone.date(determined.0));
            calendar.about = number;
            calendar.add("deliverable", deliverable.target.map(|target| target.0), By::Group, determined);
        }
    }
    Ok(calendar.in_order())
}

/// The day on which the group concluded its work, as the chair says.
fn concluded(view: &dyn View, group: &Group) -> Result<Option<Date>, Fault> {
    let index = group.conclusion.map(|record| view.record_index(&record.0)).transpose()?.flatten();
    let entry = index.map(|index| view.entry(index)).transpose()?.flatten();
    Ok(entry.and_then(|entry| read_entry(&entry)).and_then(|(file, _)| group.zone.date(file.record().at)))
}
