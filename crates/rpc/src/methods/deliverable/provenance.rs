//! Where a deliverable's text comes from, and what became of it: acts, and how each bears on others.

use std::collections::BTreeMap;

use plenary_core::{Name, Object, Subject};
use plenary_procedure::{
    deliverable::call::ABORTED, document::edition::Edition, record::RecordType, state::Deliverable,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    fault::Fault,
    json::{Hash, Number, Time},
    methods::{
        Arguments, Found, Method, Shown as _,
        deliverable::acts::Acts,
        ledger::{
            record::{RecordLine, SignerLine, entry_at, read_entry, record_line},
            sequel,
        },
        methods, noun,
    },
    view::View,
};

/// A graph of acts; what stands later bears on what stands before.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Provenance {
    /// The group.
    pub group: String,
    /// The deliverable's number.
    pub id: String,
    /// The acts, in the order of the log.
    pub acts: Vec<ProvenanceAct>,
    /// How they bear on each other.
    pub links: Vec<ProvenanceLink>,
    /// Whether there are more acts than are told.
    pub is_cut: bool,
}

/// The part that an act has in a deliverable's way.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// Somebody contributed.
    Contribution,
    /// A text was published.
    Draft,
    /// The text was called, objected to, answered.
    Call,
    /// The chair determined whether the group agrees, or that was challenged or reopened.
    Agreement,
    /// It went to the parent group, and what came back.
    Transmission,
}

/// One act.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ProvenanceAct {
    /// What links name it by: its entry's place in the log.
    pub index: Number,
    /// Its part.
    pub stage: Stage,
    /// What it is known by, such as `DLT-I-001`, `D1.1 version 2` or `D1.1-C1`.
    pub label: String,
    /// The record's type.
    #[serde(rename = "type")]
    pub record_type: String,
    /// The record.
    pub record: Hash,
    /// When it happened, as the signers say.
    pub at: Time,
    /// Who signed.
    pub signers: Vec<SignerLine>,
}

/// How one act bears on an earlier one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ProvenanceLink {
    /// The later act.
    pub later: Number,
    /// What it does: `uses`, `revises`, `calls`, `objects_to`, `answers`, `withdraws`, `settles`, `adopts`, `declines`,
    /// `sends`, `receives` or `disposes_of`.
    pub verb: String,
    /// The earlier act.
    pub earlier: Number,
}

/// The method.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// Where a deliverable's text comes from and what became of it: contributions, versions, calls, objections,
        /// determinations, what has undone them, and transmissions, and how each bears on another.
        "deliverable_getProvenance" [Deliverable::ID] [NO_SUCH_GROUP, NO_SUCH_DELIVERABLE] => read provenance;
    }
}

fn provenance(view: &dyn View, arguments: &Arguments) -> Result<Provenance, Fault> {
    let Found { group, id, subject, .. } = noun::find::<Deliverable>(view, arguments)?;
    let (known, acts, links) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    let mut graph = Graph { view, group: &group, id: &id, known, acts, links };
    let Acts { indexes, next } = Acts::read(view, &subject, 0)?;
    indexes.into_iter().try_for_each(|index| graph.take(index))?;
    let Graph { acts, links, .. } = graph;
    Ok(Provenance { group: group.to_string(), id, acts: acts.into_values().collect(), links, is_cut: next.is_some() })
}

/// What the latest text, determination and transmission are known by.
const TEXT: &str = "text";
const AGREEMENT: &str = "determination";
const SENDING: &str = "transmission";

/// The part that a record has in the way of a deliverable.
struct Part {
    stage: Stage,
    label: String,
    /// What later acts know it by.
    keys: Vec<String>,
    /// What it does to earlier ones, each by what that is known by.
    bears: Vec<(&'static str, String)>,
}

impl Part {
    fn new(stage: Stage, label: impl Into<String>) -> Self {
        Self { stage, label: label.into(), keys: Vec::new(), bears: Vec::new() }
    }

    fn known_as(mut self, key: impl Into<String>) -> Self {
        self.keys.push(key.into());
        self
    }

    fn that(mut self, verb: &'static str, key: impl Into<String>) -> Self {
        self.bears.push((verb, key.into()));
        self
    }
}

/// A graph in the making.
struct Graph<'a> {
    view: &'a dyn View,
    group: &'a Name,
    id: &'a str,
    /// The latest act that is known by each key.
    known: BTreeMap<String, u64>,
    acts: BTreeMap<u64, ProvenanceAct>,
    links: Vec<ProvenanceLink>,
}

impl Graph<'_> {
    /// Takes in a record, if it has a part in the way.
    fn take(&mut self, index: u64) -> Result<(), Fault> {
        let Some((file, outcome)) = read_entry(&entry_at(self.view, index)?) else { return Ok(()) };
        let line = record_line(index, file.raw(), outcome);
        let body = &file.record().body;
        let Some(part) = self.part(&line, body) else { return Ok(()) };
        if self.counts_for_nothing(&line)? {
            return Ok(());
        }
        for number in texts(body, "taken") {
            self.take_contribution(number)?;
        }
        for (verb, key) in part.bears {
            if let Some(earlier) = self.known.get(&key) {
                self.links.push(ProvenanceLink { later: line.index, verb: verb.to_owned(), earlier: Number(*earlier) });
            }
        }
        self.known.extend(part.keys.into_iter().map(|key| (key, index)));
        let RecordLine { index: number, id: record, record_type, at, signers, .. } = line;
        let act =
            ProvenanceAct { index: number, stage: part.stage, label: part.label, record_type, record, at, signers };
        self.acts.insert(index, act);
        Ok(())
    }

    /// Takes in the record by which a contribution was sent, which need not name the deliverable.
    fn take_contribution(&mut self, number: &str) -> Result<(), Fault> {
        if self.known.contains_key(number) {
            return Ok(());
        }
        let subject = Subject::parse(&format!("{}/contribution/{number}", self.group));
        let chain = subject.map(|subject| self.view.chain(&subject, 0, 1)).transpose()?;
        chain.into_iter().flatten().try_for_each(|index| self.take(index))
    }

    fn counts_for_nothing(&self, line: &RecordLine) -> Result<bool, Fault> {
        let sequel = sequel::of(self.view, line)?;
        Ok(sequel.voided_by.or(sequel.rescinded_by).is_some())
    }

    fn part(&self, line: &RecordLine, body: &Object) -> Option<Part> {
        let record_type = RecordType::parse(&line.record_type)?;
        match Edition::of(record_type, body, None).filter(|edition| edition.number == self.id) {
            Some(edition) => Some(self.part_of_text(record_type, line, body)?.known_as(edition.manifest().to_string())),
            None => self.part_of_act(record_type, line, body),
        }
    }

    /// The part of a record that brings a text of the deliverable.
    fn part_of_text(&self, record_type: RecordType, line: &RecordLine, body: &Object) -> Option<Part> {
        let revision = |label: &str| Part::new(Stage::Draft, label).known_as(TEXT).that("revises", TEXT);
        Some(match record_type {
            RecordType::BASELINE_PUBLISH => {
                let version = body.get("version").and_then(Value::as_u64).unwrap_or_default();
                let mut part = revision(&format!("{} version {version}", self.id));
                part.bears.extend(texts(body, "taken").map(|number| ("uses", number.to_owned())));
                part.bears.extend(line.fact(ABORTED).map(|call| ("withdraws", call.to_owned())));
                part
            }
            RecordType::EDITORIAL_FIX => revision(text(body, "kind")),
            // Calls and later versions go on from the text that it stands in for.
            RecordType::DOCUMENT_REDACT => Part::new(Stage::Draft, "redaction").that("revises", text(body, "before")),
            _ => return None,
        })
    }

    fn part_of_act(&self, record_type: RecordType, line: &RecordLine, body: &Object) -> Option<Part> {
        let (text, part) = (|member| text(body, member), |stage, label: &str| Part::new(stage, label));
        // An objection that was taken as a comment has no number.
        let numbered = |stage| line.number.as_deref().map(|number| part(stage, number).known_as(number));
        let outcome_of = |call: &str| format!("{AGREEMENT} of {call}");
        Some(match record_type {
            RecordType::CONTRIBUTION_SUBMIT => numbered(Stage::Contribution)?,
            // It is about the successor too.
            RecordType::WORK_ITEM_DISCONTINUE if text("deliverable") == self.id => {
                part(Stage::Draft, "discontinued").that("withdraws", TEXT)
            }
            RecordType::CALL_OPEN => numbered(Stage::Call)?.that("calls", TEXT),
            RecordType::CALL_VOID => part(Stage::Call, "void").that("withdraws", text("call")),
            RecordType::CALL_CLOSE => part(Stage::Call, "aborted").that("withdraws", line.fact(ABORTED)?),
            RecordType::OBJECTION_RAISE => numbered(Stage::Call)?.that("objects_to", text("call")),
            RecordType::OBJECTION_RESPOND => part(Stage::Call, text("objection")).that("answers", text("objection")),
            RecordType::OBJECTION_WITHDRAW => part(Stage::Call, text("objection")).that("withdraws", text("objection")),
            RecordType::OBJECTION_DISPOSE => part(Stage::Call, text("disposition")).that("settles", text("objection")),
            RecordType::DETERMINE => {
                let verb = if text("result") == "approved" { "adopts" } else { "declines" };
                let it = part(Stage::Agreement, text("result")).known_as(AGREEMENT).known_as(outcome_of(text("call")));
                it.that(verb, TEXT).that("settles", text("call"))
            }
            RecordType::DETERMINATION_CHALLENGE => numbered(Stage::Agreement)?.that("objects_to", AGREEMENT),
            RecordType::CHALLENGE_ANSWER => {
                let answer = part(Stage::Agreement, text("result"));
                // Another call may have been determined since the challenge was raised.
                let undone = line.fact("call").filter(|_| text("result") == "upheld").map(outcome_of);
                let answer = undone.into_iter().fold(answer, |answer, outcome| answer.that("withdraws", outcome));
                answer.that("settles", text("challenge"))
            }
            RecordType::DELIVERABLE_REOPEN => part(Stage::Agreement, "reopened").that("withdraws", AGREEMENT),
            RecordType::TRANSMIT => {
                part(Stage::Transmission, text("parent_meeting")).known_as(SENDING).that("sends", AGREEMENT)
            }
            RecordType::PARENT_ACKNOWLEDGE => part(Stage::Transmission, text("received")).that("receives", SENDING),
            RecordType::PARENT_DISPOSE => part(Stage::Transmission, text("outcome")).that("disposes_of", SENDING),
            _ => return None,
        })
    }
}

/// A text in a record's body.
fn text<'b>(body: &'b Object, member: &str) -> &'b str {
    body.get(member).and_then(Value::as_str).unwrap_or_default()
}

/// The texts of a list in a record's body.
fn texts<'b>(body: &'b Object, member: &str) -> impl Iterator<Item = &'b str> {
    body.get(member).and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
}
