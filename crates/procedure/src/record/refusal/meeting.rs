//! Why a record about a meeting, a contribution or another paper is refused.

use plenary_core::{Digest, Moment, Name};
use thiserror::Error;

use crate::{
    record::{Capacity, Category, refusal::ground::Ground},
    rules,
    values::{Label, Number},
};

/// Why a record about a meeting, a contribution or another paper is refused.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum MeetingRefusal {
    /// The meeting is not at the step that this needs.
    #[error("for this, meeting {meeting} would have to be {needed}")]
    MeetingStep {
        /// The meeting.
        meeting: Label,
        /// What it would have to be.
        needed: &'static str,
    },

    /// The meeting was cancelled.
    #[error("meeting {0} is cancelled")]
    MeetingCancelled(Label),

    /// Attendance is not claimed now.
    #[error("attendance cannot be claimed: meeting {meeting} is {standing}")]
    ClaimWindow {
        /// The meeting.
        meeting: Label,
        /// Where it stands.
        standing: &'static str,
    },

    /// The report of a meeting is not at the step that this needs.
    #[error("the report of meeting {meeting} {problem}")]
    ReportStep {
        /// The meeting.
        meeting: Label,
        /// What stands against it.
        problem: &'static str,
    },

    /// The working group is closed.
    #[error("working group {0} is closed")]
    WorkingGroupClosed(Label),

    /// The revision does not continue the current one.
    #[error("{number} stands at revision {current}; {found} is not the next one")]
    StaleRevision {
        /// The contribution or deliverable.
        number: Number,
        /// Its current revision.
        current: u32,
        /// The revision that the record states.
        found: u32,
    },

    /// The contribution is not at the step that this needs.
    #[error("contribution {number} is {standing}")]
    ContributionStep {
        /// The contribution.
        number: Number,
        /// Where it stands.
        standing: &'static str,
    },

    /// A contribution or document is continued by somebody who did not send it.
    #[error("{number} does not come from {who}")]
    OtherSource {
        /// The contribution.
        number: Number,
        /// The signer.
        who: Name,
    },

    /// The meeting has decided on the contribution already.
    #[error("the meeting has dealt with contribution {0}")]
    AlreadyDecided(Number),

    /// The deadline with which reservations lapse is over.
    #[error("a number reserved for that meeting lapses {lapses}; this came {time}")]
    ReservationLapsed {
        /// The meeting's deadline.
        lapses: Moment,
        /// The moment by which the record is judged.
        time: Moment,
    },

    /// A document is not at the step that this needs.
    #[error("document {number} is {standing}")]
    DocumentStep {
        /// The document.
        number: Number,
        /// Where it stands.
        standing: &'static str,
    },

    /// Others submit documents of that series.
    #[error("documents of series {series} are not submitted as {capacity}")]
    OtherSeries {
        /// The series.
        series: &'static str,
        /// The role of the signer.
        capacity: Capacity,
    },

    /// A text is named that the document never had, or has no longer.
    #[error("{number} has no text {found}")]
    NoSuchText {
        /// The contribution, document or deliverable.
        number: Number,
        /// The manifest that was named.
        found: Digest,
    },

    /// A record is said to name a file that it does not.
    #[error("the record {record} names no file {found}")]
    NoSuchFile {
        /// The record.
        record: Digest,
        /// The digest that was named.
        found: Digest,
    },

    /// A redaction changes nothing.
    #[error("the text of {0} before and after the redaction is the same")]
    NothingRedacted(Number),

    /// Only who runs a validator attests to hold texts.
    #[error("{0} runs no validator")]
    NoOperator(Name),

    /// The secretariat and the chair correct obvious errors alone.
    #[error("errors of contribution {0} that are not obvious are its source's to correct")]
    NotObvious(Number),

    /// No meeting that deals with the contribution is open.
    #[error("{number} was not before meeting {meeting}, or not after its opening")]
    NotSitting {
        /// The contribution.
        number: Number,
        /// The meeting.
        meeting: Label,
    },

    /// Contributions are returned for other rules.
    #[error("a contribution is not returned for {0:?}")]
    NoGroundToReturn(String),

    /// A late contribution was not admitted to the meeting's decision.
    #[error("contribution {number} is {standing}, not admitted to the meeting's decision")]
    NotAdmitted {
        /// The contribution.
        number: Number,
        /// Where it stands.
        standing: &'static str,
    },
}

impl MeetingRefusal {
    pub(super) fn ground(&self) -> Ground {
        match self {
            Self::MeetingStep { .. } => Ground::new("meeting_step", &rules::R35, Category::Rule),
            Self::MeetingCancelled(_) => Ground::new("meeting_cancelled", &rules::R41, Category::Rule),
            Self::ClaimWindow { .. } => Ground::new("claim_window", &rules::R25, Category::Rule),
            Self::ReportStep { .. } => Ground::new("report_step", &rules::R37, Category::Rule),
            Self::WorkingGroupClosed(_) => Ground::new("working_group_closed", &rules::R45, Category::Rule),
            Self::StaleRevision { .. } => Ground::new("stale_revision", &rules::R55, Category::Conflict),
            Self::ContributionStep { .. } => Ground::new("contribution_step", &rules::L09, Category::Rule),
            Self::OtherSource { .. } => Ground::new("other_source", &rules::R55, Category::Role),
            Self::AlreadyDecided(_) => Ground::new("already_decided", &rules::R58, Category::Rule),
            Self::ReservationLapsed { .. } => Ground::new("reservation_lapsed", &rules::R50, Category::Rule),
            Self::DocumentStep { .. } => Ground::new("document_step", &rules::L09, Category::Rule),
            Self::OtherSeries { .. } => Ground::new("other_series", &rules::L04, Category::Role),
            Self::NoSuchText { .. } => Ground::new("no_such_text", &rules::L06, Category::Document),
            Self::NoSuchFile { .. } => Ground::new("no_such_file", &rules::L06, Category::Document),
            Self::NothingRedacted(_) => Ground::new("nothing_redacted", &rules::R61, Category::Document),
            Self::NoOperator(_) => Ground::new("no_operator", &rules::R62, Category::Role),
            Self::NotObvious(_) => Ground::new("not_obvious", &rules::R57, Category::Role),
            Self::NotSitting { .. } => Ground::new("not_sitting", &rules::R60, Category::Rule),
            Self::NoGroundToReturn(_) => Ground::new("no_ground_to_return", &rules::R66, Category::Rule),
            Self::NotAdmitted { .. } => Ground::new("late_not_admitted", &rules::R59, Category::Rule),
        }
    }

    /// What to do about it.
    pub(super) fn remedy(&self) -> &'static str {
        match self {
            Self::MeetingStep { .. } => "record the step before this one first",
            Self::MeetingCancelled(_) => "name the next meeting, for which its contributions are held",
            Self::ClaimWindow { .. } => {
                "claim it once the meeting has begun; when it is over and its report approved, ask the secretariat to correct the list"
            }
            Self::ReportStep { .. } => "see which revision of the report stands, and who approves it",
            Self::WorkingGroupClosed(_) => "name a working group that is open, or the group itself",
            Self::StaleRevision { .. } => "fetch the current revision, and continue from it",
            Self::ContributionStep { .. } => "see where the contribution stands; record the step before this one first",
            Self::OtherSource { .. } => "let its author revise it, or submit a contribution of your own",
            Self::AlreadyDecided(_) => "nothing can be done: it stays with the meeting's documents",
            Self::ReservationLapsed { .. } => "submit it without the reservation; it gets the next number",
            Self::DocumentStep { .. } => "see where the document stands; submit a new one",
            Self::OtherSeries { .. } => "let an officer of docs/rules.md submit it, or choose another series",
            Self::NoSuchText { .. } => "name the manifest of one of its texts as it is now",
            Self::NoSuchFile { .. } => "name the digest of one of the files in that record's body",
            Self::NothingRedacted(_) => "name the text without what must go in `after`",
            Self::NoOperator(_) => "let an organisation of the validators attest, with a key of its own",
            Self::NotObvious(_) => {
                "let its source sign, or the secretariat alone for the source with the day of receipt"
            }
            Self::NotSitting { .. } => {
                "wait for the opening, or name in `decision.meeting` the electronic meeting that dealt with it"
            }
            Self::NoGroundToReturn(_) => "name the rule of form that it does not meet: R20, R52, R53 or R67",
            Self::NotAdmitted { .. } => "record first that it is admitted, with contribution.late-admit",
        }
    }
}
