//! Why the ledger does not take a record.
//!
//! The refusals are listed by what they are about, each with its message, the ground that it rests on, and a remedy.

use thiserror::Error;

use crate::{
    record::{
        Category, DeliverableRefusal, GroupRefusal, MeetingRefusal, RecordRefusal, ValidatorRefusal,
        refusal::ground::Ground,
    },
    rules::{citation::Citations, rule::Rule},
};

pub mod deliverable;
pub mod ground;
pub mod group;
pub mod meeting;
pub mod record;
pub mod validators;

/// A refusal: the rule that forbids the record, with the facts that were compared.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum Refusal {
    /// Of any record, for its ledger, its times, its form or its signatures.
    #[error(transparent)]
    Record(#[from] RecordRefusal),

    /// Of a record about a group, its people or its rules.
    #[error(transparent)]
    Group(#[from] GroupRefusal),

    /// Of a record about a meeting or what is brought to it.
    #[error(transparent)]
    Meeting(#[from] MeetingRefusal),

    /// Of a record about a deliverable, a call or what follows it.
    #[error(transparent)]
    Deliverable(#[from] DeliverableRefusal),

    /// Of a record about the validators.
    #[error(transparent)]
    Validator(#[from] ValidatorRefusal),

    /// One of these, where another clause is cited than edition 1 cites.
    #[error("{0}")]
    Cited(Box<Self>, String),
}

impl Refusal {
    fn ground(&self) -> Ground {
        match self {
            Self::Record(refusal) => refusal.ground(),
            Self::Group(refusal) => refusal.ground(),
            Self::Meeting(refusal) => refusal.ground(),
            Self::Deliverable(refusal) => refusal.ground(),
            Self::Validator(refusal) => refusal.ground(),
            Self::Cited(refusal, _) => refusal.ground(),
        }
    }

    /// The rule that forbids the record.
    pub fn rule(&self) -> &'static Rule {
        self.ground().rule
    }

    /// The clause of that rule, with its edition.
    pub fn clause(&self) -> String {
        if let Self::Cited(_, clause) = self { clause.clone() } else { Citations::First.cite(self.rule()).0 }
    }

    /// The same refusal with the clause that these citations give it.
    pub fn cited(self, citations: &Citations) -> Self {
        let (clause, _) = citations.cite(self.rule());
        if clause == self.clause() { self } else { Self::Cited(Box::new(self), clause) }
    }

    /// A stable word for programs.
    pub fn reason(&self) -> &'static str {
        self.ground().reason
    }

    /// Whose matter it is.
    pub fn category(&self) -> Category {
        self.ground().category
    }

    /// What to do about it.
    pub fn remedy(&self) -> &'static str {
        match self {
            Self::Record(refusal) => refusal.remedy(),
            Self::Group(refusal) => refusal.remedy(),
            Self::Meeting(refusal) => refusal.remedy(),
            Self::Deliverable(refusal) => refusal.remedy(),
            Self::Validator(refusal) => refusal.remedy(),
            Self::Cited(refusal, _) => refusal.remedy(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        record::{Capacity, RecordType},
        values::Number,
    };

    #[test]
    fn a_refusal_names_rule_reason_and_remedy() {
        let refusal = Refusal::from(DeliverableRefusal::ObjectionOpen(Number::parse("D1.1-OBJ-1").unwrap()));
        assert_eq!(refusal.to_string(), "objection D1.1-OBJ-1 has not been disposed of");
        assert_eq!(refusal.clause(), "ToR 2.12 (2017)");
        assert_eq!((refusal.reason(), refusal.category().code()), ("objection_open", 1_003));
        let missing =
            Refusal::from(RecordRefusal::SignerMissing { record_type: RecordType::DETERMINE, needed: Capacity::Chair });
        assert_eq!((missing.reason(), missing.category()), ("needs_chair", Category::Role));
    }
}
