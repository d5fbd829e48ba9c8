//! `plenary export prov`: who did what with which documents, as W3C PROV in its JSON form (PROV-JSON).
//!
//! | PROV | the ledger |
//! | --- | --- |
//! | activity | a record: `ledger:entry/18` |
//! | agent | who signed it, in a role |
//! | delegation | a person acts for the organisation that the ledger has for them at that record |
//! | entity | a subject, what it was after each record (`ledger:fg-dlt/deliverable/D1.1@18`), and each document |
//! | generation, derivation | a record makes what its subjects are next, and first names a document |
//! | usage | a record names a document that an earlier one has named |
//!
//! Names are those of RFC 6920, from the ledger's and the documents' own hashes.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Digest, Genesis, Name, Object, Record, Signer, Subject, note};
use plenary_procedure::{
    record::{Capacity, RecordType as Act},
    values::Pid,
};
use serde_json::{Value, json};

use super::Checked;
use crate::{exit::Exit, problem::Problem, screen::Screen};

/// Writes the document.
pub fn write(checked: &Checked, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let document = Graph::of(checked)?.into_json();
    let text = serde_json::to_string_pretty(&document).map_err(|error| Problem::Output(error.into()))?;
    screen.file("prov", &format!("{text}\n"))?;
    screen.say(&format!("exported   {} records as PROV-JSON", checked.records.len()));
    screen.done("plenary verify dossier DOSSIER    (this text proves nothing by itself)")
}

/// The statements, by their kind and their names.
struct Graph {
    prefixes: Value,
    statements: BTreeMap<&'static str, Object>,
    /// What each subject was after the last record about it.
    latest: BTreeMap<Subject, String>,
    documents: BTreeSet<String>,
    /// The organisation of each person so far, if they have one.
    employers: BTreeMap<String, Option<String>>,
}

impl Graph {
    fn of(checked: &Checked) -> Result<Self, Problem> {
        let line = checked.genesis.to_line().map_err(|_| Problem::Defect("a genesis line cannot be written"))?;
        let mut graph = Self {
            prefixes: json!({
                "file": "ni:///sha-256;",
                "ledger": format!("ni:///sha-256;{}#", named(&Genesis::ledger(&line))),
                "plenary": "tag:plenary.example,2026:",
            }),
            statements: BTreeMap::new(),
            latest: BTreeMap::new(),
            documents: BTreeSet::new(),
            employers: BTreeMap::new(),
        };
        let records = checked.records.values().map(|(file, _)| file.record());
        let moves = records.filter(|record| record.record_type == Act::AFFILIATION_CHANGE.as_str());
        let moved: BTreeSet<String> = moves.filter_map(affiliated).collect();
        for (index, (file, outcome)) in &checked.records {
            let record = file.record();
            let (act, at) = (format!("ledger:entry/{index}"), record.at.to_string());
            let mut facts = json!({
                "prov:type": name(&format!("plenary:{}", record.record_type)), "prov:startTime": at, "prov:endTime": at,
                "plenary:taken": { "$": outcome.time.to_string(), "type": "xsd:dateTime" },
            });
            if let (Some(facts), Some(number)) = (facts.as_object_mut(), &outcome.number) {
                facts.insert("plenary:number".to_owned(), number.as_str().into());
            }
            graph.state("activity", &act, facts);
            if let Some(person) = affiliated(record) {
                graph
                    .employers
                    .insert(person, record.body.get("organization").and_then(|it| Some(it.as_str()?.into())));
            }
            for signer in &record.signers {
                let agent = graph.agent(signer, record.group.as_ref(), (&act, &moved));
                let role = name(&format!("plenary:{}", signer.role));
                graph.relate(
                    "wasAssociatedWith",
                    json!({ "prov:activity": act, "prov:agent": agent, "prov:role": role }),
                );
            }
            for subject in &outcome.subjects {
                graph.go_on(subject, *index, &act);
            }
            graph.name_documents(&Value::Object(record.body.clone()), &act);
        }
        Ok(graph)
    }

    /// Describes a thing; describing it again changes nothing.
    fn state(&mut self, kind: &'static str, thing: &str, facts: Value) {
        self.statements.entry(kind).or_default().insert(thing.to_owned(), facts);
    }

    /// Relates things to each other, in a statement with a made-up name.
    fn relate(&mut self, kind: &'static str, facts: Value) {
        let statements = self.statements.entry(kind).or_default();
        let number = statements.len().saturating_add(1);
        statements.insert(format!("_:{kind}{number}"), facts);
    }

    /// States the signer of an act as an agent, and gives its name. Of who has ever moved, each act says for whom.
    fn agent(&mut self, signer: &Signer, group: Option<&Name>, (act, moved): (&str, &BTreeSet<String>)) -> String {
        let who = &signer.who;
        let Some((group, _)) = group.zip(Pid::parse(who.as_str())) else {
            let is_validator = signer.role.as_str() == Capacity::Validator.as_str();
            let (path, kind) =
                if is_validator { ("validator", "SoftwareAgent") } else { ("organization", "Organization") };
            let agent = format!("ledger:{path}/{who}");
            self.state("agent", &agent, json!({ "prov:type": name(&format!("prov:{kind}")) }));
            return agent;
        };
        let agent = format!("ledger:{group}/participant/{who}");
        let is_new = self.statements.get("agent").is_none_or(|agents| !agents.contains_key(&agent));
        self.state("agent", &agent, json!({ "prov:type": name("prov:Person") }));
        let has_moved = moved.contains(&agent);
        if let Some(Some(organization)) = self.employers.get(&agent).filter(|_| is_new || has_moved) {
            let organization = format!("ledger:organization/{organization}");
            self.state("agent", &organization, json!({ "prov:type": name("prov:Organization") }));
            let facts = [("prov:delegate", agent.as_str()), ("prov:responsible", &organization)];
            self.relate(
                "actedOnBehalfOf",
                facts.into_iter().chain(has_moved.then_some(("prov:activity", act))).collect(),
            );
        }
        agent
    }

    /// A record makes a new version of a subject.
    fn go_on(&mut self, subject: &Subject, index: u64, act: &str) {
        let (whole, now) = (format!("ledger:{subject}"), format!("ledger:{subject}@{index}"));
        self.state("entity", &whole, json!({}));
        self.state("entity", &now, json!({}));
        self.relate("specializationOf", json!({ "prov:specificEntity": now, "prov:generalEntity": whole }));
        self.relate("wasGeneratedBy", json!({ "prov:entity": now, "prov:activity": act }));
        if let Some(before) = self.latest.insert(subject.clone(), now.clone()) {
            let revision = name("prov:Revision");
            self.relate(
                "wasDerivedFrom",
                json!({ "prov:generatedEntity": now, "prov:usedEntity": before, "prov:type": revision }),
            );
        }
    }

    /// Every object with a digest and a number of bytes is a document.
    fn name_documents(&mut self, value: &Value, act: &str) {
        let digest = |field: &Value| Digest::parse(field.as_str()?);
        if let (Some(digest), Some(bytes)) = (value.get("digest").and_then(digest), value.get("bytes")) {
            let file = format!("file:{}", named(&digest));
            self.state("entity", &file, json!({ "plenary:bytes": bytes }));
            let kind = if self.documents.insert(file.clone()) { "wasGeneratedBy" } else { "used" };
            self.relate(kind, json!({ "prov:entity": file, "prov:activity": act }));
        }
        let inner = value.as_object().into_iter().flat_map(Object::values);
        for value in inner.chain(value.as_array().into_iter().flatten()) {
            self.name_documents(value, act);
        }
    }

    fn into_json(self) -> Value {
        let statements = self.statements.into_iter().map(|(kind, facts)| (kind.to_owned(), Value::Object(facts)));
        Value::Object([("prefix".to_owned(), self.prefixes)].into_iter().chain(statements).collect())
    }
}

/// The agent whose organisation a record states, or that they have none.
fn affiliated(record: &Record) -> Option<String> {
    let who = match Act::parse(&record.record_type)? {
        act if act == Act::AFFILIATION_CHANGE => {
            record.signers.iter().find(|it| it.role.as_str() == Capacity::Participant.as_str())?.who.as_str()
        }
        act if [Act::PARTICIPANT_ENROLL, Act::PARTICIPANT_JOIN].contains(&act) => record.body.get("pid")?.as_str()?,
        _ => return None,
    };
    Some(format!("ledger:{}/participant/{who}", record.group.as_ref()?))
}

/// A name as a value.
fn name(text: &str) -> Value {
    json!({ "$": text, "type": "prov:QUALIFIED_NAME" })
}

/// A digest as names of RFC 6920 have it.
fn named(digest: &Digest) -> String {
    note::write_bytes(digest.as_bytes()).trim_end_matches('=').replace('+', "-").replace('/', "_")
}
