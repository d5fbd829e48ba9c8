//! What a rule is: where it comes from, what happens when it is not met, and who may waive it.

use crate::{rules::RULES, values::worded};

worded! {
    /// Where a rule comes from.
    #[derive(Clone, Copy, Debug, Eq, PartialEq)]
    pub enum Source {
        /// A text that binds the group.
        Binding = "binding",
        /// A text that governs other groups, taken over where the group's own is silent.
        Analogy = "analogy",
        /// The ledger itself: without it, a record could not be judged at all.
        Ledger = "ledger",
    }
}

worded! {
    /// What happens when a rule is not met.
    #[derive(Clone, Copy, Debug, Eq, PartialEq)]
    pub enum Severity {
        /// The record is refused.
        Hard = "hard",
        /// The record is taken with a finding, which cites a waiver if there is one.
        Waivable = "waivable",
        /// The record is taken, and the finding shows it.
        Flag = "flag",
    }
}

worded! {
    /// Who may waive a rule.
    #[derive(Clone, Copy, Debug, Eq, PartialEq)]
    pub enum Waiver {
        /// Nobody.
        Nobody = "nobody",
        /// The chair, or who acts as chair.
        Chair = "the chair",
        /// The chair together with the secretariat.
        ChairAndSecretariat = "the chair with the secretariat",
        /// The parent group.
        Parent = "the parent group",
    }
}

/// One rule.
#[derive(Debug, Eq, PartialEq)]
pub struct Rule {
    /// Its id, such as `R51`.
    pub id: &'static str,
    /// What it says, in a sentence.
    pub title: &'static str,
    /// The clause that it comes from.
    pub clause: &'static str,
    /// The edition of that text.
    pub edition: &'static str,
    /// How that text bears on the group.
    pub source: Source,
    /// What happens when it is not met.
    pub severity: Severity,
    /// Who may waive it.
    pub waiver: Waiver,
    /// What edition 1 cites for it, where that is something else: its outcomes hold those words for ever.
    pub first: Option<&'static str>,
    /// Whether every rule set states its measure, such as the twelve days.
    pub is_stated: bool,
}

impl Rule {
    /// The clause with its edition, such as `ToR 2.10 (2017)`.
    pub fn cite(&self) -> String {
        self.pieces().concat()
    }

    /// The same in pieces.
    pub(crate) const fn pieces(&self) -> [&'static str; 4] {
        let end = match self.source {
            Source::Analogy => "), by analogy",
            Source::Binding | Source::Ledger => ")",
        };
        [self.clause, " (", self.edition, end]
    }

    /// The rule with this id.
    pub fn find(id: &str) -> Option<&'static Self> {
        RULES.iter().copied().find(|rule| rule.id == id)
    }

    pub(crate) const fn ledger(id: &'static str, title: &'static str) -> Self {
        Self {
            id,
            title,
            clause: "Plenary",
            edition: "2026",
            source: Source::Ledger,
            severity: Severity::Hard,
            waiver: Waiver::Nobody,
            first: None,
            is_stated: false,
        }
    }

    pub(crate) const fn from(self, clause: &'static str, edition: &'static str) -> Self {
        Self { clause, edition, source: Source::Binding, ..self }
    }

    pub(crate) const fn first(self, citation: &'static str) -> Self {
        Self { first: Some(citation), ..self }
    }

    pub(crate) const fn stated(self) -> Self {
        Self { is_stated: true, ..self }
    }

    pub(crate) const fn analogy(self) -> Self {
        Self { source: Source::Analogy, ..self }
    }

    pub(crate) const fn flag(self) -> Self {
        Self { severity: Severity::Flag, ..self }
    }

    pub(crate) const fn waived_by(self, waiver: Waiver) -> Self {
        Self { severity: Severity::Waivable, waiver, ..self }
    }
}
