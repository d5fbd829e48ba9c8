//! Why a record about a deliverable, a call or what follows it is refused.

use plenary_core::{Digest, Moment, Name};
use thiserror::Error;

use crate::{
    record::{Category, refusal::ground::Ground},
    rules::{self, rule::Rule},
    values::{Label, Number},
};

/// What a refusal says of somebody who declared an interest.
pub(crate) const DECLARED: &str = "has declared an interest in";

/// Why a record about a deliverable, a call or what follows it is refused.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum DeliverableRefusal {
    /// A text would be approved without the group.
    #[error("the level {0} is no agreement of the group")]
    NoConsensus(&'static str),

    /// An objector states another position.
    #[error("objection {0} is your position")]
    Objecting(Number),

    /// The deliverable is not at the step that this needs.
    #[error("deliverable {number} is {standing}")]
    DeliverableStep {
        /// The deliverable.
        number: Label,
        /// Where it stands.
        standing: &'static str,
    },

    /// A number of a deliverable was given before.
    #[error("the number {0} was given before and is never given again")]
    NumberTaken(Label),

    /// The proposal is not at the step that this needs.
    #[error("proposal {number} is {standing}")]
    ProposalStep {
        /// The proposal.
        number: Label,
        /// Where it stands.
        standing: &'static str,
    },

    /// The call is not the one that is open.
    #[error("call {call} is {standing}")]
    CallStep {
        /// The call.
        call: Number,
        /// Where it stands.
        standing: &'static str,
    },

    /// The call has not been closed.
    #[error("call {call} is not closed; its last moment is {closes}")]
    CallUnclosed {
        /// The call.
        call: Number,
        /// Its last moment.
        closes: Moment,
    },

    /// The call is still running.
    #[error("call {call} runs until {closes}; ledger time is {time}")]
    CallRunning {
        /// The call.
        call: Number,
        /// From when on it can be closed.
        closes: Moment,
        /// Ledger time.
        time: Moment,
    },

    /// The call was too short and nobody waived it.
    #[error("call {call} ran {days} days; {needed} are needed")]
    CallShort {
        /// The call.
        call: Number,
        /// Its days.
        days: u64,
        /// The days of the rule set.
        needed: u64,
    },

    /// Somebody was given more time before.
    #[error("{who} was given more time in call {call} already")]
    MoreTimeTaken {
        /// The call.
        call: Number,
        /// Who asked.
        who: Name,
    },

    /// More time is asked than one request gives.
    #[error("call {call} would run {days} days more; a request gives {allowed}")]
    MoreTimeLong {
        /// The call.
        call: Number,
        /// The days asked.
        days: u32,
        /// The days of the rule set.
        allowed: u32,
    },

    /// The secretariat suspends a call although somebody chairs.
    #[error("call {0} is the chair's to suspend: somebody chairs")]
    Chaired(Number),

    /// The text is not the one that was called.
    #[error("the call was on {called}; this is {found}")]
    TextChanged {
        /// The manifest of the call.
        called: Digest,
        /// The manifest of the record.
        found: Digest,
    },

    /// The rules changed while the call ran.
    #[error("the group's rule set changed after call {0} was opened")]
    RulesetChanged(Number),

    /// An objection without grounds.
    #[error("an objection needs {what}")]
    GroundsMissing {
        /// The field that would state them.
        field: &'static str,
        /// What is missing, in words.
        what: &'static str,
    },

    /// The objection is not at the step that this needs.
    #[error("objection {objection} is {standing}")]
    ObjectionStep {
        /// The objection.
        objection: Number,
        /// Where it stands.
        standing: &'static str,
    },

    /// An objection has not been disposed of.
    #[error("objection {0} has not been disposed of")]
    ObjectionOpen(Number),

    /// The objector still has time to answer.
    #[error("who raised objection {objection} is asked to answer by {until}; ledger time is {time}")]
    AnswerAwaited {
        /// The objection.
        objection: Number,
        /// Until when.
        until: Moment,
        /// Ledger time.
        time: Moment,
    },

    /// An objection is upheld.
    #[error("objection {0} is upheld")]
    ObjectionUpheld(Number),

    /// The patent question was not asked.
    #[error("the patent question was not asked for call {0}")]
    PatentsUnasked(Number),

    /// A declaration on patents takes back what an earlier one gave.
    #[error("declaration {disclosure} stands at option {stands}; option {found} as declared is not more favourable")]
    LessFavourable {
        /// The earlier declaration.
        disclosure: Number,
        /// Its option.
        stands: u8,
        /// The option declared now.
        found: u8,
    },

    /// A declaration of option 3 stands against the text.
    #[error("declaration {disclosure} of option 3 stands against {deliverable}")]
    LicenceRefused {
        /// The deliverable.
        deliverable: Label,
        /// The declaration.
        disclosure: Number,
    },

    /// A declaration of option 3 does not say which patents it is about.
    #[error("option 3 needs {0}")]
    PatentsUnnamed(&'static str),

    /// A general declaration of option 3.
    #[error("option 3 is declared on a single text, with its patents, and not in general")]
    GeneralUnwilling,

    /// A liaison statement for action without a date.
    #[error("a liaison statement for action needs a reply date")]
    NoReplyDate,

    /// A liaison statement that nobody entitled to it has approved.
    #[error("liaison statement {0} is not approved by a meeting that is named, or by the chair after a consultation")]
    LiaisonUnapproved(Number),

    /// The liaison statement is not at the step that this needs.
    #[error("liaison statement {number} is {standing}")]
    LiaisonStep {
        /// The statement.
        number: Number,
        /// Where it stands.
        standing: &'static str,
    },

    /// A report after the final one.
    #[error("the group has made its final report")]
    ReportedFinally,

    /// Reservations were stated and are not annexed.
    #[error("reservations that were stated in call {call} and are not annexed: {count}")]
    ReservationsMissing {
        /// The call.
        call: Number,
        /// How many were stated.
        count: u64,
    },

    /// The signer has an interest in the matter.
    #[error("{who} {interest} {matter} and does not decide on it")]
    Conflict {
        /// The signer.
        who: Name,
        /// Editor, objector, or who declared an interest, in words.
        interest: &'static str,
        /// The deliverable or the liaison statement.
        matter: String,
    },

    /// A vice-chair signs although the chair could.
    #[error("a vice-chair stands in only where the chair has an interest; the chair has none")]
    ChairAvailable,

    /// The determination was made too long ago.
    #[error(
        "call {call} was determined or its challenge answered {days} days ago; a challenge follows within {allowed}"
    )]
    ChallengeLate {
        /// The call.
        call: Number,
        /// The days since.
        days: u32,
        /// The days of the rule set.
        allowed: u32,
    },

    /// The challenge is not at the step that this needs.
    #[error("challenge {challenge} is {standing}")]
    ChallengeStep {
        /// The challenge.
        challenge: Number,
        /// Where it stands.
        standing: &'static str,
    },

    /// A challenge awaits its answer.
    #[error("challenge {0} has not been answered")]
    ChallengeOpen(Number),

    /// A text is reopened without new information.
    #[error("deliverable {0} is approved, and there is no new information")]
    NothingNew(Label),

    /// The text named is not the current one.
    #[error("the text named is {found}; the current one is {current}")]
    OtherText {
        /// The rule that asks for the current text.
        rule: &'static Rule,
        /// The manifest of the current text.
        current: Digest,
        /// The manifest that was named.
        found: Digest,
    },

    /// Only approved texts are sent.
    #[error("deliverable {number} is {standing}, not approved")]
    NotApproved {
        /// The deliverable.
        number: Label,
        /// Where it stands.
        standing: &'static str,
    },
}

impl DeliverableRefusal {
    pub(super) fn ground(&self) -> Ground {
        match self {
            Self::DeliverableStep { .. } => Ground::new("deliverable_step", &rules::L09, Category::Rule),
            Self::NumberTaken(_) => Ground::new("number_taken", &rules::R54, Category::Conflict),
            Self::ProposalStep { .. } => Ground::new("proposal_step", &rules::L09, Category::Rule),
            Self::CallStep { .. } => Ground::new("call_step", &rules::L09, Category::Rule),
            Self::CallUnclosed { .. } => Ground::new("call_unclosed", &rules::L09, Category::Rule),
            Self::CallRunning { .. } => Ground::new("call_window_running", &rules::R100, Category::Rule),
            Self::CallShort { .. } => Ground::new("call_too_short", &rules::R100, Category::Rule),
            Self::MoreTimeTaken { .. } => Ground::new("more_time_taken", &rules::R100, Category::Conflict),
            Self::MoreTimeLong { .. } => Ground::new("more_time_long", &rules::R100, Category::Rule),
            Self::Chaired(_) => Ground::new("chaired", &rules::R14, Category::Role),
            Self::TextChanged { .. } => Ground::new("text_changed", &rules::R101, Category::Rule),
            Self::RulesetChanged(_) => Ground::new("ruleset_changed", &rules::R04, Category::Rule),
            Self::GroundsMissing { .. } => Ground::new("grounds_missing", &rules::R102, Category::Rule),
            Self::ObjectionStep { .. } => Ground::new("objection_step", &rules::L09, Category::Rule),
            Self::NoConsensus(_) => Ground::new("no_consensus", &rules::R115, Category::Rule),
            Self::Objecting(_) => Ground::new("objecting", &rules::R117, Category::Conflict),
            Self::ObjectionOpen(_) => Ground::new("objection_open", &rules::R103, Category::Rule),
            Self::AnswerAwaited { .. } => Ground::new("answer_awaited", &rules::R103, Category::Rule),
            Self::ObjectionUpheld(_) => Ground::new("objection_upheld", &rules::R103, Category::Rule),
            Self::PatentsUnasked(_) => Ground::new("patents_unasked", &rules::R36, Category::Rule),
            Self::LessFavourable { .. } => Ground::new("less_favourable", &rules::R70, Category::Rule),
            Self::LicenceRefused { .. } => Ground::new("licence_refused", &rules::R71, Category::Rule),
            Self::PatentsUnnamed(_) => Ground::new("patents_unnamed", &rules::R72, Category::Rule),
            Self::GeneralUnwilling => Ground::new("general_unwilling", &rules::R73, Category::Rule),
            Self::NoReplyDate => Ground::new("no_reply_date", &rules::R80, Category::Rule),
            Self::LiaisonUnapproved(_) => Ground::new("liaison_unapproved", &rules::R81, Category::Rule),
            Self::LiaisonStep { .. } => Ground::new("liaison_step", &rules::L09, Category::Rule),
            Self::ReportedFinally => Ground::new("reported_finally", &rules::L09, Category::Conflict),
            Self::ReservationsMissing { .. } => Ground::new("reservations_missing", &rules::R106, Category::Document),
            Self::Conflict { interest: DECLARED, .. } => Ground::new("interest_declared", &rules::R16, Category::Role),
            Self::Conflict { .. } => Ground::new("conflict_of_interest", &rules::R104, Category::Role),
            Self::ChairAvailable => Ground::new("chair_available", &rules::R104, Category::Role),
            Self::ChallengeLate { .. } => Ground::new("challenge_late", &rules::R107, Category::Rule),
            Self::ChallengeStep { .. } => Ground::new("challenge_step", &rules::L09, Category::Conflict),
            Self::ChallengeOpen(_) => Ground::new("challenge_open", &rules::R111, Category::Rule),
            Self::NothingNew(_) => Ground::new("nothing_new", &rules::R108, Category::Rule),
            Self::OtherText { rule, .. } => Ground::new("other_text", rule, Category::Conflict),
            Self::NotApproved { .. } => Ground::new("not_approved", &rules::R111, Category::Rule),
        }
    }

    /// What to do about it.
    pub(super) fn remedy(&self) -> &'static str {
        match self {
            Self::DeliverableStep { .. } => "see where the deliverable stands; record the step before this one first",
            Self::NumberTaken(_) => "give a number that was never given",
            Self::ProposalStep { .. } => "see where the proposal stands, or propose anew",
            Self::CallStep { standing: "suspended", .. } => "its time goes on with call.resume",
            Self::CallStep { .. } => {
                "see where the call stands; a comment that comes later can be a position or a contribution"
            }
            Self::CallUnclosed { .. } => "close it with call.close once its time is over; anybody may",
            Self::CallRunning { .. } => "wait until the call's time is over",
            Self::CallShort { .. } => {
                "record who waived the length, or determine that it is not agreed, and call again for longer"
            }
            Self::MoreTimeTaken { .. } => {
                "state a position or an objection within the call; others who have not asked yet may ask"
            }
            Self::MoreTimeLong { .. } => "state an earlier close, within the days of the rule set",
            Self::Chaired(_) => "let the chair or the acting chair sign",
            Self::TextChanged { .. } => "open a call on the new text",
            Self::RulesetChanged(_) => "end the call with call.close, and open a new one under the rule set in force",
            Self::GroundsMissing { .. } => {
                "state the clause, the reasons, and the change that would resolve it, or that none would"
            }
            Self::ObjectionStep { .. } => "see where the objection stands",
            Self::NoConsensus(_) => {
                "state unanimity, unopposed or consensus if there was that, or else that it is not approved"
            }
            Self::Objecting(_) => "withdraw it first, if you object no more",
            Self::ObjectionOpen(_) => {
                "dispose of it with a reason, or let the objector withdraw it; nothing is agreed before"
            }
            Self::AnswerAwaited { .. } => "wait for the objector's response, or until the time for it is over",
            Self::ObjectionUpheld(_) => "change the text and call again, or dispose of it anew with a reason",
            Self::PatentsUnasked(_) => "ask, and record with ipr.call that it was asked and what was answered",
            Self::LessFavourable { .. } => {
                "declare a better option or one condition less; an obvious error is put right with ipr.correct"
            }
            Self::LicenceRefused { .. } => {
                "let the holder supersede it, or let the chair waive the rule with the reasons"
            }
            Self::PatentsUnnamed(_) => "name each patent with its number and a document",
            Self::GeneralUnwilling => {
                "declare option 1 or 2, or disclose the patents with ipr.disclose for the text concerned"
            }
            Self::NoReplyDate => "state `reply_by`",
            Self::LiaisonUnapproved(_) => {
                "record the meeting's decision, or the chair's with the record of the consultation"
            }
            Self::LiaisonStep { .. } => "see where the statement stands; record the step before this one first",
            Self::ReportedFinally => "nothing is to be done: the final report is the last",
            Self::ReservationsMissing { .. } => "annex them as a document in `reservations`",
            Self::Conflict { .. } => "let a vice-chair stand in; as acting chair (role.act) where only the chair signs",
            Self::ChairAvailable => "let the chair sign",
            Self::ChallengeLate { .. } => "nothing can be done but deliverable.reopen, if there is new information",
            Self::ChallengeStep { .. } => "see where the challenge stands",
            Self::ChallengeOpen(_) => "let the meeting or the parent group answer it first",
            Self::NothingNew(_) => {
                "name the document that holds the new information, which was not used for this before"
            }
            Self::OtherText { .. } => "fetch the current text, and name its manifest",
            Self::NotApproved { .. } => "send it when the group has agreed to it",
        }
    }
}
