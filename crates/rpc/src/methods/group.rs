//! Methods about groups.

use plenary_core::{Digest, Name};
use plenary_procedure::{
    correction::rescission,
    state::{self, Guideline, Noun as _, Reports, Ruleset},
    values::Edition,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number, Time, count, hash, word},
    methods::{
        Arguments, CURSOR, Cursor, GROUP, LIMIT, Lookup, Method, Page,
        group::report::{ParentReports, ProgressLine},
        ledger::record,
        methods, subjects,
    },
    view::View,
};

pub(crate) mod activity;
pub(crate) mod affiliation;
pub mod calendar;
pub mod disclosure;
pub mod liaison;
pub mod organization;
pub(crate) mod participant;
pub(crate) mod plans;
pub(crate) mod report;
pub mod role;
pub mod rule;
pub mod terms;
pub mod working_group;

/// A group.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Group {
    /// Its id.
    pub id: String,
    /// Its name.
    pub title: String,
    /// The parent group.
    pub parent: String,
    /// The organisation that acts as its secretariat.
    pub secretariat: String,
    /// What contribution numbers begin with.
    pub prefix: String,
    /// The record of the rule set in force.
    pub ruleset: Hash,
    /// The zone of dates that belong to no meeting.
    pub zone: String,
    /// Its lifetime, once the first meeting is announced.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lifetime: Option<Lifetime>,
    /// How co-chairs sign: `any` one of them, or `all`.
    #[serde(default)]
    pub chairs: String,
    /// Since when the terms in force hold, if they are not those of the establishment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms: Option<Terms>,
    /// The working guidelines, once some are adopted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guidelines: Option<Guidelines>,
    /// The record by which the group concluded its work.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conclusion: Option<Hash>,
    /// The record by which the parent group closed it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closure: Option<Hash>,
    /// When it is closed, if that is not at once: until then the closing can be taken back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closes: Option<Time>,
}

impl Group {
    /// Whether the parent group has closed it by a time, so that none of its work can be done any more.
    pub fn is_closed(&self, time: Time) -> bool {
        self.closure.is_some() && self.closes.is_none_or(|closes| closes <= time)
    }
}

/// Terms that took the place of others.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Terms {
    /// The day, in the group's zone, from which records are judged by them.
    pub since: String,
    /// The record of the rule set before.
    pub before: Hash,
    /// The record that says by which decision of the parent group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amendment: Option<Hash>,
}

/// The working guidelines in force.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Guidelines {
    /// Their version.
    pub version: Number,
    /// The digest of the document.
    pub document: Hash,
    /// The record that adopted them.
    pub record: Hash,
}

/// A group's lifetime.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Lifetime {
    /// Its first day.
    pub begins: String,
    /// Its last day, by the terms of reference alone.
    pub ends: String,
    /// Its last day by the latest extension.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extended_to: Option<String>,
    /// The record of that extension.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub extension: Option<Hash>,
    /// Its last day, extensions included.
    #[serde(default)]
    pub last: String,
    /// Whether that day has passed, by ledger time and in the group's zone.
    #[serde(default)]
    pub is_over: bool,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// A group: its parent, its secretariat and its lifetime.
        "group_get" [GROUP] [NO_SUCH_GROUP] => read get;
        /// The groups whose records the ledger holds.
        "group_list" [LIMIT, CURSOR] [PAGE_TOO_LARGE, BAD_CURSOR] => read list;
        /// What a group reported to its parent group: progress, and the final report.
        "group_getReports" [GROUP] [NO_SUCH_GROUP] => read reports;
    }
}

fn get(view: &dyn View, arguments: &Arguments) -> Result<Group, Fault> {
    let (name, group) = subjects::group(view, arguments)?;
    describe(view, &name, group)
}

fn describe(view: &dyn View, name: &Name, group: state::Group) -> Result<Group, Fault> {
    let today = group.zone.date(view.head()?.time);
    let lifetime = group.lifetime.map(|lifetime| Lifetime {
        begins: lifetime.begins.to_string(),
        ends: lifetime.ends.to_string(),
        extended_to: lifetime.extension.map(|(to, _)| to.to_string()),
        extension: lifetime.extension.map(|(_, record)| Hash(record.0)),
        last: lifetime.last().to_string(),
        is_over: today.is_some_and(|today| lifetime.last() < today),
    });
    let lookup = Lookup { view, group: name, id: name.as_str() };
    Ok(Group {
        id: name.to_string(),
        title: group.title.to_string(),
        parent: group.parent.to_string(),
        secretariat: group.secretariat.to_string(),
        prefix: group.prefix.to_string(),
        ruleset: Hash(group.ruleset.0),
        zone: group.zone.name.to_string(),
        lifetime,
        chairs: word(&group.chairs),
        terms: lookup.state::<Ruleset>("ruleset")?.and_then(terms),
        guidelines: lookup.state::<Guideline>("guidelines")?.map(|guideline| Guidelines {
            version: count(guideline.version),
            document: Hash(guideline.document.0),
            record: Hash(guideline.record.0),
        }),
        conclusion: hash(group.conclusion.as_ref()),
        closure: hash(group.closure.as_ref()),
        closes: group.closure.map(|record| closes(view, &record.0)).transpose()?.flatten(),
    })
}

/// When the group is closed that `closing` closes; none where the edition of the rules in force closes it at once.
fn closes(view: &dyn View, closing: &Digest) -> Result<Option<Time>, Fault> {
    if !subjects::since(view, Edition::Two)? {
        return Ok(None);
    }
    let entry = view.record_index(closing)?.map(|index| view.entry(index)).transpose()?.flatten();
    let recorded = entry.and_then(|entry| record::read_entry(&entry)).map(|(_, outcome)| outcome.time);
    Ok(recorded.map(|recorded| Time(rescission::final_since(recorded))))
}

/// The terms in force, if they took the place of others.
fn terms(ruleset: Ruleset) -> Option<Terms> {
    Some(Terms {
        since: ruleset.since?.to_string(),
        before: Hash(ruleset.before?.0),
        amendment: hash(ruleset.amendment.as_ref()),
    })
}

fn reports(view: &dyn View, arguments: &Arguments) -> Result<ParentReports, Fault> {
    let (name, _) = subjects::group(view, arguments)?;
    let reports = Lookup { view, group: &name, id: name.as_str() }.state::<Reports>("reports")?.unwrap_or_default();
    let progress = reports.progress.iter();
    Ok(ParentReports {
        group: name.to_string(),
        progress: progress
            .map(|(date, record)| ProgressLine { parent_starts: date.to_string(), record: Hash(record.0) })
            .collect(),
        final_report: hash(reports.final_report.as_ref()),
        notes: count(reports.notes),
    })
}

fn list(view: &dyn View, arguments: &Arguments) -> Result<Page<Group>, Fault> {
    const SCOPE: &str = "groups";
    let cursor = Cursor::of(view, arguments, SCOPE)?;
    let after = Some(cursor.at.as_str()).filter(|at| !at.is_empty());
    let (found, more) = subjects::groups(view, after, arguments.limit())?;
    let last = found.last().map(|(name, _)| name.to_string());
    let mut items = Vec::new();
    for (name, found) in found {
        let group = (found.slot.index < cursor.slots).then_some(found.state).and_then(state::Group::take);
        items.extend(group.map(|group| describe(view, &name, group)).transpose()?);
    }
    Ok(cursor.page(items, last.filter(|_| more), SCOPE))
}
