//! What is cited for a rule: that depends on the edition of the rules, and on the terms that bind the group.

use std::collections::BTreeMap;

use crate::{
    rules::{
        self,
        rule::{Rule, Source},
    },
    values::{Text, Title},
};

/// Where citations come from.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Citations {
    /// Edition 1, which cites FG DLT's terms to every group.
    First,
    /// A later edition, outside any group.
    Ledger,
    /// A later edition, in a group with these terms.
    Terms {
        /// Their title.
        title: Text<Title>,
        /// Their edition.
        edition: Text<Title>,
        /// Their clause for each rule that has one.
        clauses: BTreeMap<String, Text<Title>>,
    },
}

impl Citations {
    /// What is cited for a rule, and how that bears on the group.
    pub fn cite(&self, rule: &Rule) -> (String, Source) {
        let (pieces, source) = self.pieces(rule);
        (pieces.concat(), source)
    }

    /// The same in pieces.
    pub(crate) fn pieces(&self, rule: &Rule) -> ([&str; 4], Source) {
        let own = match self {
            Self::First => return first(rule),
            Self::Ledger => None,
            Self::Terms { title, edition, clauses } => {
                let clause = clauses.get(rule.id).or_else(|| rule.is_stated.then_some(title));
                clause.map(|clause| [clause.0.as_str(), " (", edition.0.as_str(), ")"])
            }
        };
        match (own, rule.source) {
            (Some(own), _) => (own, Source::Binding),
            // Nobody has said that the group's terms ask for it.
            (None, Source::Binding) => (rules::L01.pieces(), Source::Ledger),
            (None, source) => (rule.pieces(), source),
        }
    }
}

fn first(rule: &Rule) -> ([&'static str; 4], Source) {
    match rule.first {
        Some(first) if first.ends_with("by analogy") => ([first, "", "", ""], Source::Analogy),
        Some(first) => ([first, "", "", ""], Source::Binding),
        None => (rule.pieces(), rule.source),
    }
}
