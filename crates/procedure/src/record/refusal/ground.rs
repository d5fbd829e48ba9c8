//! What a refusal rests on.

use crate::rules::rule::Rule;

/// Whose matter a refusal is: the code of an answer over JSON-RPC.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Category {
    /// A signature or its key.
    Signature,
    /// A role that is missing.
    Role,
    /// A rule of the group or the ledger.
    Rule,
    /// Something that is recorded already, or has moved on.
    Conflict,
    /// A document.
    Document,
}

impl Category {
    /// The code of an answer over JSON-RPC.
    pub const fn code(self) -> i32 {
        match self {
            Self::Signature => 1_001,
            Self::Role => 1_002,
            Self::Rule => 1_003,
            Self::Conflict => 1_004,
            Self::Document => 1_005,
        }
    }
}

/// What a refusal rests on.
pub(super) struct Ground {
    /// A stable word for programs.
    pub(super) reason: &'static str,
    /// The rule that forbids the record.
    pub(super) rule: &'static Rule,
    /// Whose matter it is.
    pub(super) category: Category,
}

impl Ground {
    pub(super) const fn new(reason: &'static str, rule: &'static Rule, category: Category) -> Self {
        Self { reason, rule, category }
    }
}
