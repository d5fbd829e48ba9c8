//! What the rules have made of a record, in the form that a block needs; `Applied` is the same for everybody else.

use std::{collections::BTreeMap, sync::Arc};

use plenary_core::{Finding, FindingLine, JsonError, Subject, SubjectKey, entry::OutcomeWriter};
use serde_json::Value;

use crate::{
    act::context::{Applied, Context},
    rules::rule::Rule,
    state::SubjectState,
};

/// A record that the rules take.
pub(crate) struct Judgement {
    pub(super) number: Option<String>,
    pub(super) findings: Vec<Found>,
    /// The subjects whose chains the record joins, in order.
    pub(super) subjects: Vec<Subject>,
    /// What was read or written. What stays as it is, is shared with the view that it was read from.
    pub(super) states: BTreeMap<SubjectKey, Option<Arc<SubjectState>>>,
}

/// A finding.
pub(super) struct Found {
    rule: &'static Rule,
    clause: String,
    result: Finding,
    /// In the order of their names, each once.
    facts: Vec<(&'static str, Value)>,
}

impl Found {
    pub(super) fn new<const N: usize>(
        (rule, clause): (&'static Rule, String),
        result: Finding,
        facts: [(&'static str, Value); N],
    ) -> Self {
        let mut found = Self { rule, clause, result, facts: Vec::with_capacity(N) };
        facts.into_iter().for_each(|(name, fact)| found.add(name, fact));
        found
    }

    /// Adds a fact, in the place of one with the same name.
    pub(super) fn add(&mut self, name: &'static str, fact: Value) {
        // Names are short and mostly differ in their first letter, which is not worth a call.
        let at = self.facts.iter().take_while(|(other, _)| other.bytes().lt(name.bytes())).count();
        match self.facts.get_mut(at) {
            Some((other, old)) if *other == name => *old = fact,
            Some(_) | None => self.facts.insert(at, (name, fact)),
        }
    }

    fn into_line(self) -> FindingLine {
        let facts = self.facts.into_iter().map(|(name, fact)| (name.to_owned(), fact)).collect();
        FindingLine { rule: self.rule.id.to_owned(), clause: self.clause, result: self.result, facts }
    }
}

impl Judgement {
    /// The outcome line.
    pub(crate) fn outcome(&self, context: &Context) -> Result<Vec<u8>, JsonError> {
        let mut line = OutcomeWriter::default();
        for Found { rule, clause, result, facts } in &self.findings {
            line.finding((rule.id, clause), *result, facts.iter().map(|(name, fact)| (*name, fact)))?;
        }
        line.finish((context.height, context.time), self.number.as_deref(), &self.subjects)
    }

    /// The subjects whose chains the record joins, with their states after it.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (&Subject, &Arc<SubjectState>)> {
        self.subjects.iter().filter_map(|subject| Some((subject, self.states.get(&SubjectKey::of(subject))?.as_ref()?)))
    }

    pub(crate) fn into_applied(self) -> Applied {
        Applied {
            changes: self.changes().map(|(subject, state)| (subject.clone(), SubjectState::clone(state))).collect(),
            number: self.number,
            findings: self.findings.into_iter().map(Found::into_line).collect(),
            subjects: self.subjects,
            reads: self.states.into_keys().map(SubjectKey::into_subject).collect(),
        }
    }
}
