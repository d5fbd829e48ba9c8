//! The lifecycle of a deliverable: its records, and its status after each of them.

use plenary_core::{Date, Subject};
use plenary_procedure::deliverable::call::ABORTED;
use plenary_rpc::{
    answer::{Deliverable, Record},
    json::{Hash, Time},
    reader::Acts,
};
use serde_json::Value;

use crate::page::{PageError, PageRequest, Version};

/// The records that are read at the end of a story which is too long to be read through.
const END: u64 = 1_000;

/// The steps, and the statuses that belong to each.
pub(crate) const STEPS: [(&str, &[&str]); 5] = [
    ("Planned", &["adopted"]),
    ("Drafting", &["drafting", "stable", "returned"]),
    ("In a call", &["called"]),
    ("Agreed", &["approved"]),
    ("Transmitted", &["transmitted", "disposed"]),
];

/// A deliverable and the records about it.
pub(crate) struct Lifecycle {
    /// The deliverable.
    pub(crate) deliverable: Deliverable,
    /// The records, the oldest first. Positions are left out: they are many, and a method tells which stand.
    pub(crate) records: Vec<Record>,
    /// Whether there are more than one page reads.
    pub(crate) is_truncated: bool,
    transitions: Vec<Transition>,
}

/// The time of an event, and the record that proves it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    /// When.
    pub(crate) time: Time,
    /// The record.
    pub(crate) record: Hash,
}

impl Event {
    /// The event that a record stands for, at the time when the ledger took it.
    pub(crate) fn of(record: &Record) -> Self {
        Self { time: record.line.time, record: record.line.id }
    }
}

/// A change of status.
struct Transition {
    standing: &'static str,
    begun: Event,
}

/// A step on the way from a plan to the parent group.
pub(crate) struct Step {
    /// What it is called.
    pub(crate) title: &'static str,
    /// `done`, `now` or `ahead`.
    pub(crate) place: &'static str,
    /// When it was last begun, and by which record.
    pub(crate) begun: Option<Event>,
}

impl Lifecycle {
    /// Reads a deliverable and its records.
    pub(crate) fn read(request: &PageRequest<'_>, id: &str) -> Result<Self, PageError> {
        let deliverable: Deliverable = request.noun_or_records("deliverable", id)?;
        let view = request.reader.view();
        let subject =
            Subject::parse(&request.id(&format!("deliverable/{}", deliverable.id))).ok_or(PageError::NoSuchPage)?;
        let (Acts { mut indexes, next }, mut is_truncated) = (Acts::read(view, &subject, 0)?, false);
        if let Some(next) = next {
            let goes_on = view.subject(&subject)?.map_or(0, |it| it.slot.chain.count).saturating_sub(END).max(next);
            indexes.extend(Acts::read(view, &subject, goes_on)?.indexes);
            is_truncated = next < goes_on;
        }
        let records = indexes.into_iter().filter_map(|index| request.record_at(index).transpose());
        let records = records.collect::<Result<Vec<_>, _>>()?;
        let transitions = transitions(&records, &deliverable.id);
        Ok(Self { deliverable, records, is_truncated, transitions })
    }

    /// The time since which it has its status, or its call has; none if its records do not tell.
    pub(crate) fn since(&self) -> Option<Time> {
        if let Some(call) = self.deliverable.call.as_ref().filter(|_| self.deliverable.standing == "called") {
            match call.standing.as_str() {
                "closed" => return self.of_type("call.close").next_back().map(|record| record.line.time),
                "suspended" => return call.suspended,
                _ => {}
            }
        }
        let last = self.transitions.last().filter(|transition| transition.standing == self.deliverable.standing);
        last.map(|transition| transition.begun.time)
    }

    /// Its steps, and how far it has come.
    pub(crate) fn steps(&self) -> Vec<Step> {
        let is_at = |standings: &[&str]| standings.contains(&self.deliverable.standing.as_str());
        let now = STEPS.iter().position(|(_, standings)| is_at(standings));
        let step = |(index, &(title, standings)): (usize, &(&'static str, &[&str]))| {
            let begun = self.begun(standings);
            let place = match now {
                Some(now) if now == index => "now",
                Some(now) if index < now => "done",
                None if begun.is_some() => "done",
                Some(_) | None => "ahead",
            };
            Step { title, place, begun: begun.filter(|_| place != "ahead") }
        };
        STEPS.iter().enumerate().map(step).collect()
    }

    /// When it last came to one of these statuses from another.
    fn begun(&self, standings: &[&str]) -> Option<Event> {
        let mut begun = None;
        let mut was_there = false;
        for transition in &self.transitions {
            let is_there = standings.contains(&transition.standing);
            if is_there && !was_there {
                begun = Some(transition.begun);
            }
            was_there = is_there;
        }
        begun
    }

    /// The records of a type, the oldest first.
    pub(crate) fn of_type<'a>(&'a self, record_type: &'a str) -> impl DoubleEndedIterator<Item = &'a Record> {
        self.records.iter().filter(move |record| record.line.record_type == record_type)
    }

    /// Every version of its text, the newest first.
    pub(crate) fn versions(&self, request: &PageRequest<'_>) -> Result<Vec<Version>, PageError> {
        Version::all(&self.deliverable.id, &self.records, request)
    }

    /// The last record of a type, unless the group has determined on the text since.
    pub(crate) fn after_determination(&self, record_type: &str) -> Option<&Record> {
        let mut later = self.records.iter().rev().take_while(|record| record.line.record_type != "determine");
        later.find(|record| record.line.record_type == record_type)
    }
}

/// A text in a record's body; empty if there is none of this name.
pub(crate) fn text<'a>(record: &'a Record, name: &str) -> &'a str {
    record.body.get(name).and_then(Value::as_str).unwrap_or_default()
}

/// How long something has lasted, such as `for 9 days`.
pub(crate) fn lasting(since: Time, today: &str) -> String {
    let date = |text: &str| text.get(..10).and_then(Date::parse);
    let days = date(today).zip(date(&since.to_string())).map(|(today, since)| today.days_since(since));
    match days {
        Some(1) => "for 1 day".to_owned(),
        Some(days @ 2..) => format!("for {days} days"),
        Some(_) | None => "since today".to_owned(),
    }
}

fn transitions(records: &[Record], id: &str) -> Vec<Transition> {
    let mut transitions: Vec<Transition> = Vec::new();
    let mut documents = None;
    for record in records {
        let before = transitions.last().map_or("", |transition| transition.standing);
        let is_same_text = documents.is_some() && documents == record.body.get("documents");
        if let Some(standing) = leads_to(record, id, before, is_same_text).filter(|standing| *standing != before) {
            transitions.push(Transition { standing, begun: Event::of(record) });
        }
        if record.line.record_type == "baseline.publish" {
            documents = record.body.get("documents");
        }
    }
    transitions
}

/// The status after a record, if the record changes it.
fn leads_to(record: &Record, id: &str, before: &str, is_same_text: bool) -> Option<&'static str> {
    let has = |name, word| text(record, name) == word;
    match record.line.record_type.as_str() {
        "workitem.adopt" => Some("adopted"),
        // The text that is called may be published again, and the call goes on.
        "baseline.publish" if before == "called" && is_same_text => None,
        "baseline.publish" if has("stability", "stable") => Some("stable"),
        "baseline.publish" => Some("drafting"),
        "call.open" => Some("called"),
        "call.void" | "deliverable.reopen" => Some("stable"),
        "call.close" if record.line.fact(ABORTED).is_some() => Some("stable"),
        "challenge.answer" if before == "approved" && has("result", "upheld") => Some("stable"),
        "determine" if has("result", "approved") => Some("approved"),
        "determine" => Some("drafting"),
        "transmit" => Some("transmitted"),
        "parent.dispose" if has("outcome", "acknowledged") => None,
        "parent.dispose" if has("outcome", "returned") => Some("returned"),
        "parent.dispose" => Some("disposed"),
        "workitem.discontinue" if has("deliverable", id) => Some("discontinued"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn record(record_type: &str, day: u8, body: Value) -> Record {
        let digest = format!("sha256:{}", "0".repeat(64));
        let time = format!("2019-06-{day:02}T12:00:00Z");
        serde_json::from_value(json!({
            "index": day, "id": digest, "type": record_type, "at": time, "signers": [], "height": day, "time": time,
            "subjects": [], "findings": [], "signed": time, "expires": time, "body": body, "file": "", "outcome": "",
        }))
        .unwrap()
    }

    #[test]
    fn records_tell_where_a_deliverable_stood() {
        let text = |name: &str, stability: &str| json!({ "documents": [name], "stability": stability });
        let records = [
            record("workitem.adopt", 1, json!({ "number": "D1.1" })),
            record("baseline.publish", 2, text("a", "draft")),
            record("baseline.publish", 3, text("b", "draft")),
            record("baseline.publish", 4, text("c", "stable")),
            record("call.open", 5, json!({})),
            // The same text again leaves the call as it is; another one ends it.
            record("baseline.publish", 6, text("c", "stable")),
            record("baseline.publish", 7, text("d", "stable")),
            record("call.open", 8, json!({})),
            record("determine", 9, json!({ "result": "not-approved" })),
            // Another work item ended, which names this one as what takes it up.
            record("workitem.discontinue", 10, json!({ "deliverable": "D1.2", "successor": "D1.1" })),
        ];
        let transitions = transitions(&records, "D1.1");
        let told: Vec<(&str, String)> =
            transitions.iter().map(|it| (it.standing, it.begun.time.to_string()[8..10].to_owned())).collect();
        let expected = [
            ("adopted", "01"),
            ("drafting", "02"),
            ("stable", "04"),
            ("called", "05"),
            ("stable", "07"),
            ("called", "08"),
            ("drafting", "09"),
        ];
        assert_eq!(told, expected.map(|(standing, day)| (standing, day.to_owned())));
    }

    #[test]
    fn days_are_counted_by_the_calendar() {
        let since = record("call.open", 4, json!({})).line.time;
        for (today, words) in [
            ("2019-06-04T23:00:00Z", "since today"),
            ("2019-06-05T01:00:00Z", "for 1 day"),
            ("2019-06-13T01:00:00Z", "for 9 days"),
        ] {
            assert_eq!(lasting(since, today), words);
        }
    }
}
