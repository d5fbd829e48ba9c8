//! A summary of the records of a verified dossier.
//!
//! Every line repeats what a record or an outcome says, with its date. Positions
//! are neither counted nor weighed. All dates are ledger
//! time.

use std::{collections::BTreeMap, fmt};

use plenary_core::{Disclosure, Finding, FindingLine, Moment, Object, Seal, Subject};
use plenary_procedure::{
    document::edition::Edition,
    record::RecordType,
    state::{Call, Deliverable, ObjectionStanding, Participant, SubjectState},
    values::Document,
};
use serde_json::Value;

use crate::{
    questions::{SignedEntries, SignedEntry},
    report::plain,
};

/// A line of the summary.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Fact {
    /// What it is about, such as `objection`.
    pub about: &'static str,
    /// What the records say about it, as a sentence without a full stop.
    pub text: String,
}

/// The summary of the records about a subject.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Account {
    /// The subject.
    pub subject: Subject,
    /// The last block that the dossier covers, and its time.
    pub until: String,
    /// The lines, in the order of the report.
    pub facts: Vec<Fact>,
}

/// Summarises the records about `subject` up to the block that `seal` closes.
pub fn tell(
    subject: &Subject,
    seal: &Seal,
    records: &SignedEntries,
    states: &BTreeMap<Subject, SubjectState>,
    disclosures: &[Disclosure],
) -> Account {
    let chain: Vec<ChainRecord<'_>> = records
        .iter()
        .filter(|(_, signed)| signed.outcome.subjects.contains(subject))
        .map(|(index, signed)| ChainRecord { index: *index, signed })
        .collect();
    let mut facts = Vec::new();
    if let Some(SubjectState::Deliverable(deliverable)) = states.get(subject) {
        facts.extend(deliverable_facts(deliverable, &chain));
    }
    if let Some(SubjectState::Roster(_)) = states.get(subject) {
        facts.extend(participants(subject, states));
    }
    facts.extend(disclosures.iter().map(|disclosure| Fact {
        about: "identity",
        text: format!("{} of {}: {}", disclosure.field(), disclosure.pid(), plain(disclosure.value())),
    }));
    for record in &chain {
        facts.push(Fact { about: "record", text: record.describe() });
        let findings = record.signed.outcome.findings.iter();
        facts.extend(findings.filter(|line| is_remarkable(line)).map(|line| finding_fact(record, line)));
    }
    Account { subject: subject.clone(), until: format!("block {} at {}", seal.height, seal.time), facts }
}

impl Account {
    /// Writes the account as people read it.
    pub fn write_text(&self, out: &mut dyn fmt::Write) -> fmt::Result {
        writeln!(out, "\nWhat the records show of {}, up to {}:\n", self.subject, self.until)?;
        self.facts.iter().try_for_each(|Fact { about, text }| writeln!(out, "  {about:<15}{text}"))
    }

    /// The account as a JSON object.
    pub fn to_json(&self) -> Object {
        let facts = self.facts.iter().map(|Fact { about, text }| {
            Value::Object(Object::from_iter([
                ("about".to_owned(), (*about).into()),
                ("text".to_owned(), text.as_str().into()),
            ]))
        });
        Object::from_iter([
            ("facts".to_owned(), facts.collect()),
            ("subject".to_owned(), self.subject.as_str().into()),
            ("until".to_owned(), self.until.as_str().into()),
        ])
    }
}

/// A record of the subject's chain.
#[derive(Clone, Copy)]
struct ChainRecord<'a> {
    index: u64,
    signed: &'a SignedEntry,
}

impl ChainRecord<'_> {
    fn record_type(&self) -> &str {
        &self.signed.record.file().record().record_type
    }

    fn time(&self) -> Moment {
        self.signed.outcome.time
    }

    /// A text of the record's body.
    fn text(&self, field: &str) -> &str {
        let body = &self.signed.record.file().record().body;
        body.get(field).and_then(Value::as_str).unwrap_or_default()
    }

    /// A fact of the record's findings.
    fn found(&self, name: &str) -> Option<&str> {
        self.signed.outcome.fact(name)
    }

    fn number(&self) -> &str {
        self.signed.outcome.number.as_deref().unwrap_or_default()
    }

    fn signers(&self) -> String {
        let signers = self.signed.record.file().record().signers.iter();
        signers.map(|signer| format!("{} {}", signer.role, signer.who)).collect::<Vec<_>>().join(", ")
    }

    fn describe(&self) -> String {
        let number = self.signed.outcome.number.as_ref().map_or(String::new(), |number| format!(" {}", plain(number)));
        let Self { index, .. } = self;
        format!("{index} {}{number} at {} by {}", plain(self.record_type()), self.time(), self.signers())
    }
}

/// Whether a finding deserves a line of its own: a rule was broken or waived.
const fn is_remarkable(line: &FindingLine) -> bool {
    match line.result {
        Finding::Broken | Finding::Waived => true,
        Finding::Met | Finding::Noted => false,
    }
}

fn finding_fact(record: &ChainRecord<'_>, line: &FindingLine) -> Fact {
    let facts = line.facts.iter().map(|(name, fact)| match fact.as_str() {
        Some(text) => format!("{name} {text}"),
        None => format!("{name} {fact}"),
    });
    let facts = facts.collect::<Vec<_>>().join(", ");
    let FindingLine { rule, clause, result, .. } = line;
    let text = format!("rule {rule} {} in entry {} ({clause}): {facts}", result.as_str(), record.index);
    Fact { about: "finding", text: plain(&text) }
}

/// The participants of the group that the roster belongs to.
fn participants(roster: &Subject, states: &BTreeMap<Subject, SubjectState>) -> Vec<Fact> {
    let group = roster.as_str().strip_suffix("roster").unwrap_or_default();
    let mut facts = Vec::new();
    for (subject, state) in states {
        let pid = subject.as_str().strip_prefix(group).and_then(|rest| rest.strip_prefix("participant/"));
        let (Some(pid), SubjectState::Participant(participant)) = (pid, state) else { continue };
        let Participant { country, category, organization, commitments, merged_into, .. } = participant;
        let of = organization.as_ref().map_or(String::new(), |organization| format!(" of {organization}"));
        let into = merged_into.as_ref().map_or(String::new(), |into| format!(", enrolled once more as {into}"));
        let fields: Vec<&str> = commitments.keys().map(|field| field.as_str()).collect();
        let identity = if fields.is_empty() { "nothing any more".to_owned() } else { fields.join(", ") };
        let category = serde_json::to_value(category).unwrap_or_default();
        let category = category.as_str().unwrap_or_default();
        let text = format!("{pid}{of}, {country}, {category}{into}; identity committed to: {identity}");
        facts.push(Fact { about: "participant", text });
    }
    facts
}

fn deliverable_facts(deliverable: &Deliverable, chain: &[ChainRecord<'_>]) -> Vec<Fact> {
    let mut facts = Vec::new();
    let mut fact = |about, text: String| facts.push(Fact { about, text: plain(&text) });
    let since = chain.last().map_or_default(|record| format!(", last changed at {}", record.time()));
    let standing = deliverable.standing.as_str();
    fact("title", format!("{}, version {}", deliverable.title, deliverable.version));
    fact("standing", format!("{standing}{since}"));
    for record in chain.iter().filter(|record| record.record_type() == "call.open") {
        let is_latest = deliverable.call.as_ref().filter(|call| call.number.to_string() == record.number());
        fact("call", describe_call(record, is_latest, chain));
    }
    for record in chain.iter().filter(|record| record.record_type() == "position") {
        let mut text = format!("{} in {} by {}", record.text("value"), record.text("call"), record.signers());
        text.extend(record.found("organization").map(|it| format!(", of {it}")));
        text.extend(record.found("taken_as").map(|it| format!(", taken as {it}")));
        fact("position", format!("{text}, at {}", record.time()));
    }
    for record in chain.iter().filter(|record| record.record_type() == "objection.raise") {
        let replaces = record.found("replaces").map(|it| format!("in place of {it}"));
        if let Some(how) = replaces.or_else(|| record.found("taken_as").map(|it| format!("taken as {it}"))) {
            let (call, by) = (record.text("call"), record.signers());
            fact("position", format!("objection in {call} by {by}, {how}, at {}", record.time()));
        }
    }
    for objection in &deliverable.objections {
        let number = objection.number.to_string();
        let raised = chain.iter().find(|record| record.record_type() == "objection.raise" && record.number() == number);
        let end = match objection.standing {
            ObjectionStanding::Raised => "open".to_owned(),
            ObjectionStanding::Withdrawn => format!("withdrawn{}", ended(chain, "objection.withdraw", &number)),
            ObjectionStanding::Disposed(disposition) => {
                format!("disposed of as {}{}", disposition.as_str(), ended(chain, "objection.dispose", &number))
            }
        };
        let clause = raised.map_or_default(|record| record.text("clause"));
        let by = raised.map_or_default(|record| format!("by {} at {}", record.signers(), record.time()));
        let answered = match objection.responses {
            0 => "not answered".to_owned(),
            1 => "answered once".to_owned(),
            times => format!("answered {times} times"),
        };
        fact("objection", format!("{number} against clause {clause} {by}, {answered}: {end}"));
    }
    for record in chain.iter().filter(|record| record.record_type() == "determine") {
        let (result, level, call) = (record.text("result"), record.text("level"), record.text("call"));
        fact(
            "determination",
            format!("{result} by {level} in {call} at {}, signed by {}", record.time(), record.signers()),
        );
        // Readers can compare the digest of a file, not the manifest, which is a digest over all of them.
        for file in files_of(record.text("manifest"), chain) {
            fact("text", format!("{} of {} bytes, {result} in {call}", file.digest, file.bytes));
        }
    }
    facts
}

/// A consensus call: its beginning, its deadline and its end.
fn describe_call(opened: &ChainRecord<'_>, latest: Option<&Call>, chain: &[ChainRecord<'_>]) -> String {
    let number = opened.number();
    // The state knows the latest call alone.
    let moves = ["call.extend", "call.resume"];
    let moved = chain.iter().rfind(|record| moves.contains(&record.record_type()) && record.text("call") == number);
    let closes =
        latest.map_or_else(|| moved.unwrap_or(opened).text("closes").to_owned(), |call| call.closes.to_string());
    let ends = ["call.close", "call.void"];
    let end = chain.iter().find(|record| ends.contains(&record.record_type()) && record.text("call") == number);
    let end = end.map_or_default(|record| format!(", {} at {}", record.record_type(), record.time()));
    format!("{number} on {} from {} until {closes}{end}", opened.text("manifest"), opened.time())
}

/// The files behind a manifest, as a record of the chain published them.
fn files_of(manifest: &str, chain: &[ChainRecord<'_>]) -> Vec<Document> {
    let mut editions = chain.iter().filter_map(|record| {
        let body = &record.signed.record.file().record().body;
        Edition::of(RecordType::parse(record.record_type())?, body, record.signed.outcome.number.as_deref())
    });
    let found = editions.find(|edition| edition.manifest().to_string() == manifest);
    found.map_or_default(|edition| edition.documents)
}

/// By whom and when an objection was last ended so: it is open again once the text that it was against is back.
fn ended(chain: &[ChainRecord<'_>], record_type: &str, objection: &str) -> String {
    let mut records = chain.iter().filter(|record| record.record_type() == record_type);
    let end = records.rfind(|record| record.text("objection") == objection);
    end.map_or_default(|record| format!(" by {} at {}", record.signers(), record.time()))
}
