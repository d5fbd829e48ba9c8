//! Why a record about a group, its people or its rules is refused.

use plenary_core::{Digest, Moment, Name, Subject};
use thiserror::Error;

use crate::{
    record::{Category, refusal::ground::Ground},
    rules,
    values::{Country, Label},
};

/// Why a record about a group, its people or its rules is refused.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum GroupRefusal {
    /// Somebody has left the group.
    #[error("{0} has left the group")]
    Left(Name),

    /// A country is no member.
    #[error("{0} is not the code of a member of ITU")]
    NoMember(Country),

    /// A renewal of the offsets renews nothing.
    #[error("the table is of another zone than the group's, or adds nothing to it")]
    NoRenewal,

    /// A title is changed by more than a typing error.
    #[error("{changed} characters of the title are changed; a typing error is {most} at most")]
    OtherTitle {
        /// How many characters differ.
        changed: usize,
        /// How many may.
        most: usize,
    },

    /// The rule set that is named is not the one recorded.
    #[error("the rule set named is {found}; recorded is {expected}")]
    OtherRuleset {
        /// The record that was named.
        found: Digest,
        /// The record that is in force.
        expected: Digest,
    },

    /// No rule set has superseded the one that the group was established with.
    #[error("the rule set is the one that the group was established with")]
    TermsUnchanged,

    /// A deliverable is in a call.
    #[error("deliverable {0} is in a call whose outcome is not determined")]
    StillCalled(Label),

    /// A deliverable without an agreed text is not among the open items.
    #[error("deliverable {0} has no agreed text, and is not among the open items")]
    OpenItemMissing(Label),

    /// The group has concluded.
    #[error("the group {0} has concluded its work")]
    GroupConcluded(Name),

    /// The group is closed.
    #[error("the group {0} is closed")]
    GroupClosed(Name),

    /// The letters are no country's, and so no member's of ITU.
    #[error("{0} is no country")]
    NoCountry(Country),

    /// A correction does not fit the record that it corrects.
    #[error("the correction {0}")]
    Correction(&'static str),

    /// The field was corrected under another subject of the record: two lists would tell two values.
    #[error("that field was corrected before, which {0} lists")]
    CorrectedElsewhere(Subject),

    /// Records of that type are not voided, or not by this subject.
    #[error("a record {0} is not voided by that subject")]
    NotVoidable(String),

    /// Something depends on the record that is to be voided.
    #[error("what is recorded in {on} depends on the record {record}")]
    Depended {
        /// The record.
        record: Digest,
        /// What depends on it.
        on: Subject,
    },

    /// Records of that type are not taken back.
    #[error("a record {0} is not taken back")]
    NotRescindable(String),

    /// The time in which a record can be taken back is over.
    #[error("the record is final since {since}")]
    Final {
        /// Since when.
        since: Moment,
    },

    /// What a record did does not stand any more.
    #[error("what the record {0} did does not stand as it was recorded")]
    Superseded(Digest),

    /// A group is established once.
    #[error("the group {0} is established already")]
    GroupExists(Name),

    /// The table of offsets is out of order.
    #[error("the table of offsets is empty, too long or out of order")]
    Zone,

    /// An instant does not follow from the words and the table.
    #[error("{field} is not the instant that {words} means in the zone of the notice; that is {expected}")]
    Instant {
        /// The field.
        field: &'static str,
        /// The words.
        words: String,
        /// The instant that follows from them.
        expected: String,
    },

    /// Dates or times are in the wrong order.
    #[error("{later} does not come after {earlier}")]
    Order {
        /// What must come first.
        earlier: &'static str,
        /// What must come after it.
        later: &'static str,
    },

    /// The chair is the parent group's to appoint.
    #[error("the parent group appoints the chair")]
    NeedsParent,

    /// The appointing authority is another.
    #[error("{role} is appointed by {by}")]
    OtherAppointer {
        /// The role.
        role: &'static str,
        /// Who appoints it.
        by: &'static str,
    },

    /// The counts of a participant list do not add up.
    #[error("the counts by {by} add up to {sum}; the total is {total}")]
    Counts {
        /// What is counted by.
        by: &'static str,
        /// Their sum.
        sum: u64,
        /// The total stated.
        total: u64,
    },

    /// A count is so small that it points at somebody.
    #[error("{count} by {by} are fewer than {fewest}, which points at somebody")]
    SmallCell {
        /// What is counted by.
        by: &'static str,
        /// The count; what is withheld in all is one too.
        count: u64,
        /// The fewest that may be stated.
        fewest: u32,
    },

    /// The rule cannot be waived, or not by these signers.
    #[error("{rule} is waived by {by}")]
    NoWaiver {
        /// The rule.
        rule: &'static str,
        /// Who may waive it.
        by: &'static str,
    },

    /// No such rule.
    #[error("{0:?} is no rule")]
    UnknownRule(String),
}

impl GroupRefusal {
    pub(super) fn ground(&self) -> Ground {
        match self {
            Self::NoRenewal => Ground::new("no_renewal", &rules::L19, Category::Rule),
            Self::OtherTitle { .. } => Ground::new("other_title", &rules::L20, Category::Rule),
            Self::OtherRuleset { .. } => Ground::new("other_ruleset", &rules::L07, Category::Conflict),
            Self::TermsUnchanged => Ground::new("terms_unchanged", &rules::R04, Category::Rule),
            Self::StillCalled(_) => Ground::new("call_open", &rules::R06, Category::Rule),
            Self::OpenItemMissing(_) => Ground::new("open_item_missing", &rules::R06, Category::Rule),
            Self::GroupConcluded(_) => Ground::new("group_concluded", &rules::R06, Category::Rule),
            Self::GroupClosed(_) => Ground::new("group_closed", &rules::R99, Category::Rule),
            Self::Left(_) => Ground::new("has_left", &rules::R28, Category::Role),
            Self::NoCountry(_) | Self::NoMember(_) => Ground::new("no_country", &rules::R21, Category::Rule),
            Self::Correction(_) => Ground::new("wrong_correction", &rules::R90, Category::Rule),
            Self::CorrectedElsewhere(_) => Ground::new("corrected_elsewhere", &rules::R91, Category::Conflict),
            Self::NotVoidable(_) => Ground::new("not_voidable", &rules::R92, Category::Rule),
            Self::Depended { .. } => Ground::new("depended_on", &rules::R92, Category::Conflict),
            Self::NotRescindable(_) => Ground::new("not_rescindable", &rules::L18, Category::Rule),
            Self::Final { .. } => Ground::new("final", &rules::L18, Category::Rule),
            Self::Superseded(_) => Ground::new("superseded", &rules::L18, Category::Conflict),
            Self::GroupExists(_) => Ground::new("group_exists", &rules::R01, Category::Conflict),
            Self::Zone => Ground::new("malformed_zone", &rules::L08, Category::Rule),
            Self::Instant { .. } => Ground::new("instant_differs", &rules::L08, Category::Rule),
            Self::Order { .. } => Ground::new("wrong_order", &rules::L05, Category::Rule),
            Self::NeedsParent => Ground::new("needs_parent", &rules::R10, Category::Role),
            Self::OtherAppointer { .. } => Ground::new("other_appointer", &rules::R11, Category::Role),
            Self::Counts { .. } => Ground::new("counts_differ", &rules::R24, Category::Rule),
            Self::SmallCell { .. } => Ground::new("small_cell", &rules::R24, Category::Rule),
            Self::NoWaiver { .. } => Ground::new("no_waiver", &rules::R33, Category::Role),
            Self::UnknownRule(_) => Ground::new("unknown_rule", &rules::R33, Category::Rule),
        }
    }

    /// What to do about it.
    pub(super) fn remedy(&self) -> &'static str {
        match self {
            Self::NoRenewal => "name the group's zone, and later years",
            Self::OtherTitle { .. } => "another title is for those to give who gave this one",
            Self::OtherRuleset { .. } => "name the rule set that is recorded",
            Self::TermsUnchanged => {
                "record the new terms in full first, with a record ruleset that supersedes the one in force"
            }
            Self::StillCalled(_) => "determine the outcome of its call first, and conclude then",
            Self::OpenItemMissing(_) => "name it in `open_items`, or discontinue it first",
            Self::GroupConcluded(_) => {
                "let the parent group charter it anew with group.recharter, or leave the text to the parent group"
            }
            Self::GroupClosed(_) => {
                "record a correction, an erasure or a key; other work belongs to the parent group or to another group"
            }
            Self::Left(_) => "let them sign a record participant.return first",
            Self::NoMember(_) => {
                "state the Member State by its two letters (ISO 3166-1), also for a territory of it; the parent group adds a country with ruleset.annex"
            }
            Self::NoCountry(_) => "state the country that the person is from by its two letters (ISO 3166-1)",
            Self::Correction(_) => "name a field that the original has, and another value of the same kind",
            Self::CorrectedElsewhere(_) => "name the subject under which it was corrected first",
            Self::NotVoidable(_) => "record what makes up for it: correct it, or supersede, cancel, withdraw or end it",
            Self::Depended { .. } => {
                "record what makes up for it: correct it, or supersede, cancel, withdraw or end it"
            }
            Self::NotRescindable(_) => {
                "name a redaction, or the closing of a group; other records are corrected or voided"
            }
            Self::Final { .. } => "record the text anew, or let the parent group establish another group",
            Self::Superseded(_) => "take back first what was recorded after it, if it was not taken back already",
            Self::GroupExists(_) => "choose another id, or amend the group's rule set",
            Self::Zone => "list each offset once, in the order of time",
            Self::Instant { .. } => "correct the instant, the words or the table, so that they agree",
            Self::Order { .. } => "correct the dates",
            Self::NeedsParent => "let the parent group sign the appointment",
            Self::OtherAppointer { .. } => "let the appointing authority sign",
            Self::Counts { .. } => "correct the counts; what is suppressed to protect people is stated as suppressed",
            Self::SmallCell { .. } => {
                "withhold that count and, until enough are withheld together, the next smallest ones"
            }
            Self::NoWaiver { .. } => "let who may waive the rule sign the waiver",
            Self::UnknownRule(_) => "name a rule of docs/rules.md",
        }
    }
}
