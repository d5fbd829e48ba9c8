//! Where a deliverable's text comes from, and what became of it: acts, and how each bears on others.

use std::collections::BTreeMap;

use plenary_core::{Name, Object, Subject};
use plenary_procedure::{record::RecordType, state::Deliverable};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    fault::Fault,
    json::{Hash, Number, Time},
    limits,
    methods::{
        Arguments, Found, Method, Shown as _,
        ledger::record::{RecordLine, SignerLine, is_position, read_entry, record_line},
        methods, noun,
    },
    reason::Reason,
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
    /// The chair determined whether the group agrees.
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
        /// determinations and transmissions, and how each bears on another.
        "deliverable_getProvenance" [Deliverable::ID] [NO_SUCH_GROUP, NO_SUCH_DELIVERABLE] => read provenance;
    }
}

fn provenance(view: &dyn View, arguments: &Arguments) -> Result<Provenance, Fault> {
    let Found { group, id, subject, .. } = noun::find::<Deliverable>(view, arguments)?;
    let (known, acts, links) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    let mut graph = Graph { view, group: &group, id: &id, known, acts, links };
    let chain = view.chain(&subject, 0, limits::PROVENANCE_MAX)?;
    let told = u64::try_from(chain.len()).unwrap_or(u64::MAX);
    for index in chain {
        graph.take(index)?;
    }
    let is_cut = !view.chain(&subject, told, 1)?.is_empty();
    let Graph { acts, links, .. } = graph;
    Ok(Provenance { group: group.to_string(), id, acts: acts.into_values().collect(), links, is_cut })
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
    key: String,
    /// What it does to earlier ones, each by what that is known by.
    bears: Vec<(&'static str, String)>,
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
        let unsound = || Fault::new(Reason::INTERNAL, "an entry within the log cannot be found");
        let entry = self.view.entry(index)?.ok_or_else(unsound)?;
        if is_position(&entry) {
            return Ok(());
        }
        let Some((file, outcome)) = read_entry(&entry) else { return Ok(()) };
        let line = record_line(index, file.raw(), outcome);
        let body = &file.record().body;
        let Some(part) = self.part(&line, body) else { return Ok(()) };
        for number in texts(body, "taken") {
            self.take_contribution(number)?;
        }
        for (verb, key) in part.bears {
            if let Some(earlier) = self.known.get(&key) {
                self.links.push(ProvenanceLink { later: line.index, verb: verb.to_owned(), earlier: Number(*earlier) });
            }
        }
        self.known.insert(part.key, index);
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

    fn part(&self, line: &RecordLine, body: &Object) -> Option<Part> {
        let number = || line.number.clone().unwrap_or_default();
        let text = |member: &str| body.get(member).and_then(Value::as_str).unwrap_or_default().to_owned();
        let part = |stage, label: String, key: &str, bears: &[(&'static str, &str)]| {
            let bears = bears.iter().map(|(verb, key)| (*verb, (*key).to_owned())).collect();
            Some(Part { stage, label, key: key.to_owned(), bears })
        };
        match RecordType::parse(&line.record_type)? {
            RecordType::CONTRIBUTION_SUBMIT => part(Stage::Contribution, number(), &number(), &[]),
            RecordType::BASELINE_PUBLISH => {
                let version = body.get("version").and_then(Value::as_u64).unwrap_or_default();
                let uses = texts(body, "taken").map(|number| ("uses", number));
                let bears: Vec<_> = [("revises", TEXT)].into_iter().chain(uses).collect();
                part(Stage::Draft, format!("{} version {version}", self.id), TEXT, &bears)
            }
            RecordType::EDITORIAL_FIX => part(Stage::Draft, text("kind"), TEXT, &[("revises", TEXT)]),
            RecordType::CALL_OPEN => part(Stage::Call, number(), &number(), &[("calls", TEXT)]),
            // One that was taken as a comment has no number.
            RecordType::OBJECTION_RAISE if line.number.is_some() => {
                part(Stage::Call, number(), &number(), &[("objects_to", &text("call"))])
            }
            RecordType::OBJECTION_RESPOND => {
                part(Stage::Call, text("objection"), "", &[("answers", &text("objection"))])
            }
            RecordType::OBJECTION_WITHDRAW => {
                part(Stage::Call, text("objection"), "", &[("withdraws", &text("objection"))])
            }
            RecordType::OBJECTION_DISPOSE => {
                part(Stage::Call, text("disposition"), "", &[("settles", &text("objection"))])
            }
            RecordType::DETERMINE => {
                let verb = if text("result") == "approved" { "adopts" } else { "declines" };
                part(Stage::Agreement, text("result"), AGREEMENT, &[(verb, TEXT), ("settles", &text("call"))])
            }
            RecordType::TRANSMIT => part(Stage::Transmission, text("parent_meeting"), SENDING, &[("sends", AGREEMENT)]),
            RecordType::PARENT_ACKNOWLEDGE => part(Stage::Transmission, text("received"), "", &[("receives", SENDING)]),
            RecordType::PARENT_DISPOSE => part(Stage::Transmission, text("outcome"), "", &[("disposes_of", SENDING)]),
            _ => None,
        }
    }
}

/// The texts of a list in a record's body.
fn texts<'b>(body: &'b Object, member: &str) -> impl Iterator<Item = &'b str> {
    body.get(member).and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str)
}
