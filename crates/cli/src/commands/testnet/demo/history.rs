//! FG DLT's history as records: what is known, from `fg-dlt.toml`, and around it
//! synthetic records of fictitious people, so that the procedure can be seen at work.

use std::collections::BTreeMap;

use plenary_core::{Digest, MemberKey, Moment, Name};
use plenary_input::{
    attendance::{List, rows::Row},
    timezone,
};
use plenary_procedure::{
    meeting::report::ReportContent,
    state::Mode,
    values::{Deadline, Document, Pid, Text, Words, Zone, document::manifest},
};
use serde_json::{Value, json};

use super::{
    facts::{Facts, Meeting},
    synthetic::{self, Synthetic, SyntheticRecord},
};
use crate::problem::Problem;

mod founding;

/// The id of FG DLT.
pub const GROUP: &str = "fg-dlt";

/// A record that is to be signed: when, of which type, by whom, saying what.
#[derive(Clone, Debug)]
pub struct PlannedRecord {
    /// When it happens and is signed.
    pub at: Moment,
    /// Its group, if its type has one.
    pub group: &'static str,
    /// Its type.
    pub record_type: String,
    /// The roles and people that sign; `tsb~vault` is `tsb` with the key `vault`.
    pub signers: Vec<(String, String)>,
    /// The word under which later records name this one.
    pub label: Option<String>,
    /// Its body, in which `record WORD` stands for the id of the record of that word.
    pub body: Value,
}

/// A document that a record names.
pub struct PlannedDocument {
    /// The file's name.
    pub name: String,
    /// Its text, which says that it is synthetic.
    pub text: String,
}

/// The records and the documents that they name.
#[derive(Default)]
pub struct History {
    /// In the order of their time.
    pub records: Vec<PlannedRecord>,
    /// The documents.
    pub documents: Vec<PlannedDocument>,
}

/// Fictitious people: the name of the key, the organisation, its country and its category.
const PEOPLE: [(&str, &str, &str, &str); 8] = [
    ("chair", "swisscom", "CH", "sector-member"),
    ("vice-caict", "caict", "CN", "sector-member"),
    ("vice-bank", "bank-of-russia", "RU", "member-state"),
    ("editor", "university-c", "ES", "academia"),
    ("delegate-a", "operator-a", "KR", "sector-member"),
    ("delegate-b", "regulator-b", "BR", "member-state"),
    ("delegate-c", "university-c", "ES", "academia"),
    ("delegate-d", "operator-a", "KR", "sector-member"),
];

/// The chair's role and key.
const CHAIR: (&str, &str) = ("chair", "chair");

/// The role and key of the acting chair, at the end.
const ACTING: (&str, &str) = ("acting-chair", "vice-caict");

const MINUTE_MS: u64 = 60 * 1_000;

/// The one contribution of meeting 1 whose title is known; translated from a report in Chinese (S23).
const KNOWN_TITLE: &str = "Trusted Blockchain: an assessment framework for distributed ledger technologies";

const UNKNOWN_TEXT: Problem = Problem::Defect("a synthetic act names the text of an unknown deliverable");

const NOTICE: &str = "SYNTHETIC: made for a demonstration; the real text is not reproduced here.";

/// Everything that signs, by name.
pub struct People<'a>(pub &'a dyn Fn(&str) -> Result<MemberKey, Problem>);

/// A participant's pseudonym, which is drawn from the key here so that a second run finds the same.
fn pid(key: &MemberKey) -> String {
    Digest::of(key.as_bytes()).to_hex().chars().take(32).collect()
}

struct Writer<'a> {
    facts: &'a Facts,
    keys: BTreeMap<&'static str, MemberKey>,
    history: History,
    /// The manifest of each deliverable's text, by number.
    manifests: BTreeMap<String, String>,
}

/// Writes the history down.
pub fn write(facts: &Facts, people: &People<'_>) -> Result<History, Problem> {
    let mut keys = BTreeMap::new();
    for (name, ..) in PEOPLE {
        keys.insert(name, (people.0)(name)?);
    }
    let mut writer = Writer { facts, keys, history: History::default(), manifests: BTreeMap::new() };
    writer.activate(people)?;
    writer.found()?;
    writer.annex()?;
    writer.enroll()?;
    writer.first_meeting()?;
    writer.work_items()?;
    writer.later_meetings()?;
    writer.approvals()?;
    writer.transmit()?;
    writer.synthetic()?;
    Ok(writer.history)
}

fn moment(text: &str) -> Result<Moment, Problem> {
    Moment::parse(text).ok_or(Problem::Defect("a time of the demonstration is malformed"))
}

/// The manifest of a text in these documents.
pub(super) fn text_of(documents: &[Value]) -> Result<String, Problem> {
    let read: Result<Vec<Document>, _> = documents.iter().cloned().map(serde_json::from_value).collect();
    let read = read.map_err(|_| Problem::Defect("a document of the demonstration is malformed"))?;
    Ok(Text(manifest(&read)).to_string())
}

/// The members of a body that was written as an object.
fn object(body: Value) -> serde_json::Map<String, Value> {
    match body {
        Value::Object(members) => members,
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => serde_json::Map::new(),
    }
}

fn group_decision(meeting: &str) -> Value {
    json!({"by": "group", "basis": "consensus", "meeting": meeting})
}

impl Writer<'_> {
    fn record(&mut self, at: &str, record_type: &str, signers: &[(&str, &str)], body: Value) -> Result<(), Problem> {
        let at = moment(at)?;
        let signers = signers.iter().map(|(role, who)| ((*role).to_owned(), (*who).to_owned())).collect();
        self.history.records.push(PlannedRecord {
            at,
            group: GROUP,
            record_type: record_type.to_owned(),
            signers,
            label: None,
            body,
        });
        Ok(())
    }

    /// Gives the last record a word under which others name it.
    fn label(&mut self, word: &str) {
        if let Some(record) = self.history.records.last_mut() {
            record.label = Some(word.to_owned());
        }
    }

    /// The synthetic records, among the others in the order of time.
    fn synthetic(&mut self) -> Result<(), Problem> {
        for SyntheticRecord { at, record_type, by, label, body } in Synthetic::read()?.records {
            let body = synthetic::fill_in(body, &mut |value| self.fill_in(value))?;
            let signers: Option<Vec<(&str, &str)>> = by.iter().map(|signer| signer.split_once(' ')).collect();
            let signers = signers.ok_or(Problem::Defect("a signer of a synthetic act has no role"))?;
            self.record(&at, &record_type, &signers, body)?;
            if let Some(record) = self.history.records.last_mut() {
                record.label = label;
            }
        }
        self.history.records.sort_by_key(|record| record.at);
        Ok(())
    }

    fn fill_in(&mut self, value: Value) -> Result<Value, Problem> {
        if let (Some(Value::String(name)), Some(Value::String(says))) = (value.get("file"), value.get("says")) {
            let document = self.document(name, says);
            self.manifests.insert(name.clone(), text_of(std::slice::from_ref(&document))?);
            return Ok(document);
        }
        let word = |prefix: &str| value.as_str().and_then(|text| text.strip_prefix(prefix));
        if let Some(name) = word("pid ") {
            return Ok(self.pid(name)?.into());
        }
        match word("manifest ") {
            Some(number) => self.manifests.get(number).cloned().map(Value::String).ok_or(UNKNOWN_TEXT),
            None => Ok(value),
        }
    }

    /// The digest and size of a synthetic document, which is kept beside the ledger.
    fn document(&mut self, name: &str, what: &str) -> Value {
        self.keep(&format!("{name}.txt"), "text/plain", format!("{what}\n\n{NOTICE}\n"))
    }

    fn keep(&mut self, name: &str, media_type: &str, text: String) -> Value {
        let document = json!({
            "digest": Digest::of(text.as_bytes()).to_string(),
            "bytes": text.len(),
            "media_type": media_type,
            "name": format!("{name} (synthetic)"),
        });
        self.history.documents.push(PlannedDocument { name: name.to_owned(), text });
        document
    }

    fn pid(&self, name: &str) -> Result<String, Problem> {
        self.keys.get(name).map(pid).ok_or(Problem::Defect("the demonstration names an unknown person"))
    }

    fn zone(&self, name: &str, first: &str, last: &str) -> Result<Zone, Problem> {
        Ok(timezone::table(name, moment(first)?, moment(last)?)?)
    }

    fn enroll(&mut self) -> Result<(), Problem> {
        let notice = Digest::of(b"privacy notice of the demonstration").to_string();
        for (at, (name, organization, country, category)) in (0..).zip(PEOPLE) {
            let key = self.keys.get(name).map_or_default(ToString::to_string);
            // A real commitment is made with a random salt; nobody stands behind this one.
            let commitment = Digest::of(format!("synthetic identity of {name}, {key}").as_bytes()).to_string();
            let body = json!({
                "pid": self.pid(name)?, "key": key, "country": country, "category": category,
                "organization": organization, "commitments": {"name": commitment}, "privacy_notice": notice,
            });
            self.record(&format!("2017-05-04T12:03:{at:02}Z"), "participant.enroll", &[("secretariat", "tsb")], body)?;
        }
        let chair = json!({
            "role": "chair", "who": self.pid("chair")?, "membership": "member",
            "decision": {"by": "parent", "basis": "consensus"}, "from": "2017-05-04T12:00:00Z",
        });
        self.record("2017-05-04T12:04:00Z", "role.appoint", &[("parent", "tsag")], chair)?;
        let circular = self.document("circular-33", "TSB Circular 33: creation of FG DLT and its first meeting");
        let body = json!({
            "number": "33", "title": "Creation of FG DLT and first meeting", "date": self.facts.group.circular.date,
            "addressees": ["member-states", "sector-members", "associates", "academia", "attendees"],
            "document": circular,
        });
        self.record("2017-06-07T09:00:00Z", "circular.publish", &[("secretariat", "tsb")], body)
    }

    /// The announcement of a meeting whose dates are known. A notice that gives
    /// contributions less time than the terms of reference is the chair's to sign as well.
    fn announce(&mut self, meeting: &Meeting, signed: &str, chair: (&'static str, &str)) -> Result<(), Problem> {
        let unknown = || Problem::Defect("a meeting of the demonstration has no date");
        let (first, last) = meeting.first_day.as_deref().zip(meeting.last_day.as_deref()).ok_or_else(unknown)?;
        let name = meeting.zone.as_deref().ok_or_else(unknown)?;
        let zone = self.zone(name, signed, &format!("{last}T00:00:00Z"))?;
        let starts = timezone::instant(name, &format!("{first} 09:30"))?;
        let resolve = |words: &str, date: &str| -> Result<Value, Problem> {
            let words = if words == "before" { Words::Before } else { Words::By };
            let date = plenary_core::time::Date::parse(date).ok_or_else(unknown)?;
            let deadline = Deadline::resolve(words, date, &zone).ok_or_else(unknown)?;
            serde_json::to_value(deadline).map_err(|_| unknown())
        };
        let first_date = plenary_core::time::Date::parse(first).ok_or_else(unknown)?;
        let usual = first_date.minus_days(self.facts.parameters.contribution_days.value).ok_or_else(unknown)?;
        let contributions = match &meeting.contributions {
            Some(deadline) => resolve(&deadline.words, &deadline.date)?,
            None => resolve("by", &usual.to_string())?,
        };
        let mut body = object(json!({
            "meeting": meeting.number.to_string(), "kind": "face-to-face",
            "title": format!("Meeting {} of FG DLT", meeting.number),
            "starts": {"date": first, "instant": starts.to_string()}, "ends": last,
            "participation": "both", "zone": zone, "contributions": contributions,
        }));
        if let Some(place) = &meeting.place {
            body.insert("place".to_owned(), json!(place));
        }
        if let Some(registration) = &meeting.registration {
            body.insert("registration".to_owned(), resolve(&registration.words, &registration.date)?);
        }
        let mut signers = vec![("secretariat", "tsb")];
        if meeting.contributions.is_some() {
            body.insert("departures".to_owned(), json!([{"rule": "R31", "reason": "notice"}]));
            signers.push(chair);
        }
        self.record(signed, "meeting.announce", &signers, Value::Object(body))
    }

    fn meeting(&self, number: u32) -> Result<Meeting, Problem> {
        let found = self.facts.meetings.iter().find(|meeting| meeting.number == number);
        found.cloned().ok_or(Problem::Defect("the demonstration names an unknown meeting"))
    }

    fn first_meeting(&mut self) -> Result<(), Problem> {
        let meeting = self.meeting(1)?;
        self.announce(&meeting, "2017-06-07T09:30:00Z", CHAIR)?;
        for (day, (name, ..)) in (1..).zip(PEOPLE) {
            // The one remote participant registers in the last second of the last day.
            let (mode, at) = match name {
                "delegate-d" => ("remote", "2017-10-10T21:59:59Z".to_owned()),
                _ => ("on-site", format!("2017-09-{day:02}T08:00:00Z")),
            };
            let body = json!({"meeting": "1", "mode": mode});
            self.record(&at, "meeting.register", &[("participant", name)], body)?;
        }
        self.contributions(meeting.contribution_count.map_or(0, |count| count.value))?;
        self.begin(1, "2017-10-17T07:30:00Z", CHAIR)?;
        let groups = self.facts.working_groups.clone();
        for (at, group) in (0..).zip(groups) {
            let body = json!({"id": group.id, "title": group.title, "decision": group_decision("1")});
            self.record(&format!("2017-10-18T10:00:{at:02}Z"), "wg.create", &[CHAIR], body)?;
        }
        let what = "Decision on the vice-chairs: they were chosen at meeting 1; no source says on which of its days";
        let mut decision = object(group_decision("1"));
        decision.insert("document".to_owned(), self.document("day-of-the-vice-chairs", what));
        for (at, name) in (0..).zip(["vice-caict", "vice-bank"]) {
            let body = json!({
                "role": "vice-chair", "who": self.pid(name)?, "membership": "member",
                "decision": decision, "from": "2017-10-19T09:00:00Z",
            });
            self.record(&format!("2017-10-19T09:00:{at:02}Z"), "role.appoint", &[CHAIR], body)?;
        }
        Ok(())
    }

    /// As many contributions as a report counts; all but one title are synthetic.
    fn contributions(&mut self, count: u32) -> Result<(), Problem> {
        for number in 1..=count {
            let (who, title) = if number == 1 {
                ("vice-caict", format!("{KNOWN_TITLE} (title translated)"))
            } else {
                let who = match number.rem_euclid(4) {
                    0 => "delegate-a",
                    1 => "delegate-b",
                    2 => "delegate-c",
                    _ => "delegate-d",
                };
                (who, format!("SYNTHETIC contribution {number}"))
            };
            // The first ones meet the twelve days of ToR 2.10; the last one comes in the last second.
            let at = match number {
                1..=4 => format!("2017-10-0{number}T15:00:00Z"),
                _ if number == count => "2017-10-10T21:59:59Z".to_owned(),
                5..=19 => format!("2017-10-06T08:{number:02}:00Z"),
                _ => format!("2017-10-09T08:{number:02}:00Z"),
            };
            let own = PEOPLE.iter().filter(|(name, ..)| *name == who).map(|(_, organization, ..)| *organization);
            // The one that is known was a joint one (S23).
            let sources: Vec<&str> = own.chain((number == 1).then_some("pboc-dci")).collect();
            let document = self.document(&format!("contribution-{number:02}"), &title);
            let body = json!({
                "meeting": "1", "title": title, "purpose": "proposal", "language": "en", "layout": "template",
                "documents": [document], "copyright": "acknowledged", "sources": sources,
            });
            self.record(&at, "contribution.submit", &[("participant", who)], body)?;
        }
        // Numbers are given in the order of time.
        self.history.records.sort_by_key(|record| record.at);
        Ok(())
    }

    fn work_items(&mut self) -> Result<(), Problem> {
        let editor = self.pid("editor")?;
        let what = "Decision on the work items: no source says when and on what basis the group took them up";
        let mut decision = object(group_decision("1"));
        decision.insert("document".to_owned(), self.document("work-items", what));
        let deliverables = self.facts.deliverables.clone();
        for (at, item) in (0..).zip(&deliverables) {
            let mut body = object(json!({
                "number": item.number,
                "title": item.title.as_deref().unwrap_or("Title not found (absent from the final set; when and why it ended is synthetic here)"),
                "kind": item.kind.as_deref().unwrap_or("other"), "editors": [editor],
                "decision": decision,
            }));
            if let Some(group) = &item.working_group {
                body.insert("working_group".to_owned(), json!(group));
            }
            let at = format!("2017-10-19T13:00:{at:02}Z");
            self.record(&at, "workitem.adopt", &[CHAIR], Value::Object(body))?;
        }
        self.end(1, "2017-10-19T15:00:00Z", CHAIR)?;
        self.attendance()
    }

    /// The list of those who came to meeting 1, and its progress report and final report to the parent group.
    ///
    /// One source says "more than" so many representatives, and no more is
    /// known: one more is the least number that fits. Categories, countries
    /// and organisations stay unstated; the modes that a list must state, and
    /// its entries, are synthetic and marked so.
    fn attendance(&mut self) -> Result<(), Problem> {
        const FEWEST: u32 = 3;
        let more_than = self.meeting(1)?.representatives_more_than.map_or(0, |count| count.value);
        let mut rows = Vec::new();
        for number in 0..=more_than {
            let person = usize::try_from(number).ok().and_then(|at| PEOPLE.get(at)).map(|(name, ..)| *name);
            // Drawn from the number, so that a second run finds the same list.
            let drawn = |what: &str| Digest::of(format!("synthetic {what} {number}").as_bytes()).to_hex();
            let pid = person.map_or_else(|| Ok(drawn("pid").chars().take(32).collect()), |name| self.pid(name))?;
            rows.push(Row {
                pid: Some(Text(Pid::parse(&pid).ok_or(Problem::Defect("a synthetic participant has no pid"))?)),
                name: Some(format!("SYNTHETIC participant {}", number.saturating_add(1))),
                affiliation: None,
                mode: if person == Some("delegate-d") { Mode::Remote } else { Mode::OnSite },
                category: None,
                country: None,
                organization: None,
                salt: Some(drawn("salt")),
            });
        }
        let list = List::of(rows)?;
        let (counts, (root, _)) = (list.counts(FEWEST), list.prove()?);
        let list = self.keep("participants-of-meeting-1.csv", "text/csv", list.to_csv()?);
        let root = root.to_string();
        let seal = json!({"meeting": "1", "counts": counts, "walk_ins": 0, "root": root, "list": list});
        self.record("2017-10-20T09:00:00Z", "attendance.seal", &[("secretariat", "tsb")], seal)?;
        for (at, occasion) in [("2017-11-01T09:00:00Z", "progress-report"), ("2019-09-02T09:00:00Z", "final-report")] {
            let report =
                json!({"addressee": "tsag", "occasion": occasion, "counts": counts, "root": root, "list": list});
            self.record(at, "participant-list.report", &[("secretariat", "tsb")], report)?;
        }
        Ok(())
    }

    /// Opens a meeting, where the first thing asked is whether anybody knows of patents.
    fn begin(&mut self, number: u32, at: &str, chair: (&str, &str)) -> Result<(), Problem> {
        let meeting = number.to_string();
        self.record(at, "meeting.open", &[chair], json!({"meeting": meeting}))?;
        let asked = moment(at)?.plus_ms(10 * MINUTE_MS).to_string();
        self.record(&asked, "ipr.call", &[chair], json!({"meeting": meeting, "affirmative": 0}))
    }

    /// Closes a meeting, which has approved its report in its last hour.
    fn end(&mut self, number: u32, at: &str, chair: (&str, &str)) -> Result<(), Problem> {
        let (meeting, closed) = (number.to_string(), moment(at)?);
        let before = |minutes: u64| closed.minus_ms(minutes.saturating_mul(MINUTE_MS)).to_string();
        let document = self.document(&format!("report-of-meeting-{number}"), &format!("Report of meeting {number}"));
        let text = text_of(std::slice::from_ref(&document))?;
        let report = json!({
            "meeting": meeting, "revision": 1, "documents": [document],
            "contents": ReportContent::ALL.map(ReportContent::as_str),
        });
        self.record(&before(60), "report.submit", &[("secretariat", "tsb")], report)?;
        let approval = json!({"meeting": meeting, "manifest": text, "decision": group_decision(&meeting)});
        self.record(&before(30), "report.approve", &[chair], approval)?;
        self.record(at, "meeting.close", &[chair], json!({"meeting": meeting}))
    }

    /// Announces a meeting after the first one, and registers the fictitious people for it.
    fn convene(&mut self, number: u32, at: &str) -> Result<(), Problem> {
        self.announce(&self.meeting(number)?, at, CHAIR)?;
        for (hours, name) in (1_u64..).zip(["editor", "delegate-a", "delegate-b", "delegate-c"]) {
            let registered = moment(at)?.plus_ms(hours.saturating_mul(60 * MINUTE_MS)).to_string();
            let body = json!({"meeting": number.to_string(), "mode": "on-site"});
            self.record(&registered, "meeting.register", &[("participant", name)], body)?;
        }
        Ok(())
    }

    /// Meetings 2 to 4 have no known date, so nothing is recorded of them.
    fn later_meetings(&mut self) -> Result<(), Problem> {
        self.convene(5, "2018-11-15T09:00:00Z")?;
        self.begin(5, "2019-01-14T11:30:00Z", CHAIR)?;
        // Why D3.2 is absent is not known; a record must give one of the reasons that there are.
        let what = "Decision on D3.2: no source says when or why it ended; the reason in the record is synthetic";
        let mut decision = object(group_decision("5"));
        decision.insert("document".to_owned(), self.document("D3.2-discontinuation", what));
        let gap = json!({"deliverable": "D3.2", "reason": "unneeded", "decision": decision});
        self.record("2019-01-17T15:00:00Z", "workitem.discontinue", &[CHAIR], gap)?;
        self.end(5, "2019-01-17T19:00:00Z", CHAIR)?;
        self.convene(6, "2019-02-15T09:00:00Z")?;
        self.begin(6, "2019-04-01T07:30:00Z", CHAIR)?;
        self.end(6, "2019-04-04T15:00:00Z", CHAIR)?;
        // Eighteen months have passed on 17 April 2019: what follows rests on an extension that no document shows.
        self.convene(7, "2019-06-14T09:00:00Z")?;
        // That somebody acted as chair is known of September 2019 alone. A record must give days and one of the
        // reasons that there are, so these are synthetic.
        let acting = json!({
            "who": self.pid("vice-caict")?, "from": "2019-07-29T00:00:00Z", "until": "2019-10-01T00:00:00Z",
            "reason": "unable",
        });
        self.record("2019-07-26T09:00:00Z", "role.act", &[CHAIR], acting)
    }

    fn approved(&self) -> Vec<super::facts::Deliverable> {
        self.facts.deliverables.iter().filter(|item| item.adopted.is_some()).cloned().collect()
    }

    fn approvals(&mut self) -> Result<(), Problem> {
        self.begin(7, "2019-07-29T07:30:00Z", ACTING)?;
        for (at, item) in (0..).zip(self.approved()) {
            let mut documents = Vec::new();
            for part in &item.parts {
                documents.push(self.document(
                    &format!("{}-{}", item.number, part.replace(' ', "-")),
                    &format!("{} {part}", item.number),
                ));
            }
            let text = text_of(&documents)?;
            let body = json!({"deliverable": item.number, "version": 1, "documents": documents, "stability": "stable"});
            self.record(&format!("2019-07-29T08:00:{at:02}Z"), "baseline.publish", &[("editor", "editor")], body)?;
            let call = json!({
                "deliverable": item.number, "manifest": text, "level": "consensus", "mode": "meeting",
                "meeting": "7", "closes": "2019-08-01T09:00:00Z",
            });
            self.record(&format!("2019-07-29T09:00:{at:02}Z"), "call.open", &[ACTING], call)?;
            self.manifests.insert(item.number.clone(), text);
        }
        self.positions()?;
        for (at, (number, text)) in (0..).zip(self.manifests.clone()) {
            let close = json!({"call": format!("{number}-C1")});
            self.record(&format!("2019-08-01T09:15:{at:02}Z"), "call.close", &[ACTING], close)?;
            let statement = self.document(&format!("{number}-determination"), &format!("Determination on {number}"));
            let body = json!({
                "call": format!("{number}-C1"), "manifest": text, "result": "approved", "level": "consensus",
                "statement": statement,
            });
            let at = format!("2019-08-01T10:00:{at:02}Z");
            self.record(&at, "determine", &[ACTING, ("secretariat", "tsb")], body)?;
        }
        let concluded = format!("{}T14:45:00Z", self.facts.group.concluded.date);
        self.record(&concluded, "group.conclude", &[ACTING], json!({"decision": group_decision("7")}))?;
        self.end(7, "2019-08-01T15:00:00Z", ACTING)
    }

    /// Synthetic positions, and an objection that is raised, answered and withdrawn.
    fn positions(&mut self) -> Result<(), Problem> {
        for (at, name) in (0..).zip(["delegate-a", "delegate-c"]) {
            let body = json!({"call": "D3.3-C1", "value": "support"});
            self.record(&format!("2019-07-30T08:00:{at:02}Z"), "position", &[("participant", name)], body)?;
        }
        let reasons = self.document("objection-reasons", "Reasons of the objection to D3.3, clause 6");
        let change = self.document("objection-change", "Change that would settle the objection to D3.3");
        let raise = json!({
            "call": "D3.3-C1", "issue": "technical", "clause": "6", "reasons": reasons, "remedy": "change",
            "change": change,
        });
        self.record("2019-07-30T09:00:00Z", "objection.raise", &[("participant", "delegate-b")], raise)?;
        let response = self.document("objection-response", "Answer of the editor to the objection to D3.3");
        let respond = json!({"objection": "D3.3-OBJ-1", "response": response});
        self.record("2019-07-30T14:00:00Z", "objection.respond", &[("participant", "editor")], respond)?;
        let withdraw = json!({"objection": "D3.3-OBJ-1"});
        self.record("2019-07-31T09:00:00Z", "objection.withdraw", &[("participant", "delegate-b")], withdraw)
    }

    fn transmit(&mut self) -> Result<(), Problem> {
        let numbers: Vec<String> = self.approved().into_iter().map(|item| item.number).collect();
        let transmission = &self.facts.transmission;
        let body = json!({
            "deliverables": numbers,
            "parent_meeting": format!("TSAG, {}", transmission.parent_meeting.place),
            "parent_starts": transmission.parent_meeting.first_day,
        });
        self.record("2019-08-19T09:00:00Z", "transmit", &[ACTING, ("secretariat", "tsb")], body)?;
        for (at, disposal) in (0..).zip(&self.facts.disposals.clone()) {
            let body = json!({
                "deliverable": disposal.deliverable, "outcome": "transferred",
                "destination": format!("{} (SYNTHETIC record: no source says who passed it on, or when)", disposal.destination),
                "became": format!("{} of {}, dated {}", disposal.became, disposal.destination, disposal.date),
            });
            self.record(&format!("2019-10-18T12:00:{at:02}Z"), "parent.dispose", &[("parent", "tsag")], body)?;
        }
        Ok(())
    }
}

/// The id under which `name` signs: an organisation's own name, or a person's pseudonym.
pub fn who(name: &str, key: &MemberKey) -> Option<Name> {
    if name.starts_with("today-") || PEOPLE.iter().any(|(person, ..)| *person == name) {
        Name::parse(&pid(key))
    } else {
        Name::parse(name)
    }
}
