//! What the rules have made of a record, in the form that a block needs; `Applied` is the same for everybody else.

use std::{collections::BTreeMap, ops::Range, sync::Arc};

use plenary_core::{Fact, Finding, FindingLine, JsonError, Subject, SubjectKey, entry::OutcomeWriter};

use crate::{
    act::context::{Applied, Context},
    rules::{citation::Citations, rule::Rule},
    state::SubjectState,
};

/// What few records have more of.
const USUAL_FINDINGS: usize = 8;
const USUAL_FACTS: usize = 20;

/// A record that the rules take.
pub(crate) struct Judgement {
    pub(super) number: Option<String>,
    pub(super) findings: Findings,
    /// Where the clauses of the findings come from.
    pub(super) citations: Citations,
    /// The subjects whose chains the record joins, in order.
    pub(super) subjects: Vec<Subject>,
    /// What was read or written. What stays as it is, is shared with the view that it was read from.
    pub(super) states: BTreeMap<SubjectKey, Option<Arc<SubjectState>>>,
}

/// A fact and its name.
pub(crate) type Named = (&'static str, Fact);

/// What the rules have found, in the order in which they were asked.
pub(super) struct Findings {
    /// Each with the place of its facts.
    results: Vec<(&'static Rule, Finding, Range<usize>)>,
    /// Those of one finding stand together in the order of their names, each once.
    facts: Vec<Named>,
}

impl Findings {
    pub(super) fn new() -> Self {
        Self { results: Vec::with_capacity(USUAL_FINDINGS), facts: Vec::with_capacity(USUAL_FACTS) }
    }

    /// Adds a finding without facts.
    pub(super) fn push(&mut self, rule: &'static Rule, result: Finding) {
        self.results.push((rule, result, self.facts.len()..self.facts.len()));
    }

    /// Adds a fact to the last finding, in the place of one with the same name.
    pub(super) fn add(&mut self, (name, fact): Named) {
        let Some((_, _, own)) = self.results.last_mut() else { return };
        // Names are short and mostly differ in their first letter, which is not worth a call.
        let is_before = |at: &usize| self.facts.get(*at).is_some_and(|(other, _)| other.bytes().lt(name.bytes()));
        let at = own.clone().find(|at| !is_before(at)).unwrap_or(own.end);
        match self.facts.get_mut(at) {
            Some((other, old)) if *other == name => *old = fact,
            Some(_) | None => self.facts.insert(at, (name, fact)),
        }
        own.end = self.facts.len();
    }

    fn iter(&self) -> impl Iterator<Item = (&'static Rule, Finding, &[Named])> {
        let facts = |own: &Range<usize>| self.facts.get(own.clone()).unwrap_or_default();
        self.results.iter().map(move |(rule, result, own)| (*rule, *result, facts(own)))
    }
}

impl Judgement {
    /// The outcome line.
    pub(crate) fn outcome(&self, context: &Context) -> Result<Vec<u8>, JsonError> {
        let mut line = OutcomeWriter::default();
        for (rule, result, facts) in self.findings.iter() {
            line.finding((rule.id, &self.citations.pieces(rule).0), result, facts)?;
        }
        line.finish((context.height, context.time), self.number.as_deref(), &self.subjects)
    }

    /// The subjects whose chains the record joins, with their states after it.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (&Subject, &Arc<SubjectState>)> {
        self.subjects.iter().filter_map(|subject| Some((subject, self.states.get(&SubjectKey::of(subject))?.as_ref()?)))
    }

    pub(crate) fn into_applied(self) -> Applied {
        let line = |(rule, result, facts): (&Rule, Finding, &[Named])| {
            let facts = facts.iter().map(|(name, fact)| ((*name).to_owned(), fact.clone().into_value())).collect();
            FindingLine { rule: rule.id.to_owned(), clause: self.citations.cite(rule).0, result, facts }
        };
        Applied {
            changes: self.changes().map(|(subject, state)| (subject.clone(), SubjectState::clone(state))).collect(),
            findings: self.findings.iter().map(line).collect(),
            number: self.number,
            subjects: self.subjects,
            reads: self.states.into_keys().map(SubjectKey::into_subject).collect(),
        }
    }
}
