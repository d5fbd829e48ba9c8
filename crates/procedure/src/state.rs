//! What the ledger knows about each subject.

use plenary_core::{CodecError, Name, codec};
use serde::{Deserialize, Serialize};

pub mod annex;
pub mod contribution;
pub mod correction;
pub mod deliverable;
pub mod document;
pub mod group;
pub mod liaison;
pub mod meeting;
pub mod patent;
pub mod people;
pub mod placement;
pub mod plans;
pub mod rules;
pub mod validators;

pub use self::{
    annex::{Annex, Weekday},
    contribution::{
        Allocation, Contribution, ContributionRegister, Disposal, Part, PartRole, Reservation, ReservationStanding,
        Standing, Visibility, Withdrawal, Word,
    },
    correction::{CorrectionLine, Corrections, FieldPath, Grant, Rescission, Voided, WaiverReason},
    deliverable::{
        Call, CallMode, CallNotes, CallStanding, Challenge, ChallengeGround, ChallengeResult, ChallengeStanding,
        Deliverable, DeliverableKind, DeliverableRegister, DeliverableStanding, Issue, Objection, ObjectionStanding,
        PositionState, PositionValue, Proposal, ProposalRegister, ProposalStanding, Replaced, Reserved, Speakers,
    },
    document::{Holding, Paper, PaperRegister, RedactedFile},
    group::{
        Appointer, ChairSigning, Circular, Group, Guideline, Lifetime, Parameters, Reports, Ruleset, WorkingGroup,
    },
    liaison::{Direction, Liaison, LiaisonPurpose, LiaisonRegister, LiaisonStanding},
    meeting::{
        Action, ActionOutcome, Agenda, Attendance, Cancellation, Candidate, Claim, ClaimRegister, Counts, Event,
        EventKind, Meeting, MeetingKind, MeetingList, MeetingReport, Minutes, Mode, Owner, OwnerRole, Participation,
        RecordedDecision, Registration, RegistrationRegister, Roster, Start,
    },
    patent::{Disclosure, DisclosureRegister, GeneralDeclaration, Licence, LicensingOption, PatentMark, PatentObject},
    people::{
        Acknowledgement, Admission, Basis, Category, Decider, Destroyed, Duties, Ending, Erasure, Holder,
        IdentityField, Interest, KeyPeriod, Keys, Leave, Organization, Participant, Role, SpareKeys,
    },
    plans::{Assignments, Plan, PlannedMeeting, RelationKind, Relations},
    rules::Activations,
    validators::{Epoch, Seat, Validators},
};

/// The largest encoded state of one subject, in bytes.
pub const STATE_BYTES_MAX: usize = 262_144;

/// The state of one kind of subject.
pub trait Noun: Clone {
    /// Finds it in `state`, if that is of this kind.
    fn of(state: &SubjectState) -> Option<&Self>;

    /// Takes it out of `state`, if that is of this kind.
    fn take(state: SubjectState) -> Option<Self>;

    /// Wraps it.
    fn wrap(self) -> SubjectState;
}

/// Makes the states of subjects out of one table: the subject, the variant, and the state.
macro_rules! nouns {
    ($($(#[$doc:meta])* $name:ident($($noun:ident)+);)+) => {
        /// The state of one subject.
        #[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
        pub enum SubjectState {
            $($(#[$doc])* $name(nouns!(@held $($noun)+)),)+
        }

        $(nouns!(@impl $name $($noun)+);)+
    };
    (@held boxed $noun:ident) => { Box<$noun> };
    (@held $noun:ident) => { $noun };
    (@impl $name:ident boxed $noun:ident) => { nouns!(@noun $name $noun, held, *held, Box::new); };
    (@impl $name:ident $noun:ident) => { nouns!(@noun $name $noun, held, held, std::convert::identity); };
    (@noun $name:ident $noun:ident, $held:ident, $taken:expr, $wrap:expr) => {
        impl Noun for $noun {
            fn of(state: &SubjectState) -> Option<&Self> {
                if let SubjectState::$name(held) = state { Some(held) } else { None }
            }

            fn take(state: SubjectState) -> Option<Self> {
                if let SubjectState::$name($held) = state { Some($taken) } else { None }
            }

            fn wrap(self) -> SubjectState {
                SubjectState::$name($wrap(self))
            }
        }
    };
}

nouns! {
    /// `organization/<id>`
    Organization(Organization);
    /// `<group>/group`
    Group(boxed Group);
    /// `<group>/ruleset`
    Ruleset(Ruleset);
    /// `<group>/circular/<number>`
    Circular(Circular);
    /// `<group>/participant/<pid>`
    Participant(Participant);
    /// `<group>/role/<role>`, or `<group>/role/<role>/<scope>`
    Role(Role);
    /// `<group>/roster`
    Roster(Roster);
    /// `<group>/working-group/<id>`
    WorkingGroup(WorkingGroup);
    /// `<group>/meeting/<label>`
    Meeting(boxed Meeting);
    /// `<group>/meeting/<label>/registrations`
    Registrations(RegistrationRegister);
    /// `<group>/meeting/<label>/registration/<pid>`
    Registration(Registration);
    /// `<group>/meeting/<label>/attendance`
    Attendance(Attendance);
    /// `<group>/contributions`
    Contributions(ContributionRegister);
    /// `<group>/contribution/<number>`
    Contribution(Contribution);
    /// `<group>/deliverables`
    Deliverables(DeliverableRegister);
    /// `<group>/deliverable/<number>`
    Deliverable(boxed Deliverable);
    /// `<group>/call/<number>/position/<who>`
    Position(PositionState);
    /// `<group>/participant/<pid>/roles`
    Duties(Duties);
    /// `<group>/participant/<pid>/erasure`
    Erasure(Erasure);
    /// `<group>/guidelines`
    Guideline(Guideline);
    /// `<group>/reservation/<number>`
    Reservation(Reservation);
    /// `<group>/documents`
    Papers(PaperRegister);
    /// `<group>/document/<number>`
    Paper(Paper);
    /// `<group>/ipr`
    Disclosures(DisclosureRegister);
    /// `<group>/ipr/<number>`
    Disclosure(Disclosure);
    /// `<group>/proposals`
    Proposals(ProposalRegister);
    /// `<group>/proposal/<number>`
    Proposal(Proposal);
    /// `<group>/holding/<manifest>`
    Holding(Holding);
    /// `<group>/liaisons`
    Liaisons(LiaisonRegister);
    /// `<group>/liaison/<number>`
    Liaison(Liaison);
    /// `<group>/reports`
    Reports(Reports);
    /// `<group>/meeting/<label>/agenda`
    Agenda(Agenda);
    /// `<group>/meeting/<label>/minutes`, or `<group>/minutes`
    Minutes(Minutes);
    /// `<group>/decision/<number>`
    Decision(RecordedDecision);
    /// `<group>/action/<number>`
    Action(Action);
    /// `<group>/meeting/<label>/report`
    MeetingReport(MeetingReport);
    /// `<group>/meeting/<label>/claims`
    Claims(ClaimRegister);
    /// `<group>/meeting/<label>/claim/<pid>`
    Claim(Claim);
    /// `<group>/event/<label>`
    Event(Event);
    /// `<subject>/corrections`
    Corrections(Corrections);
    /// A subject whose only record was voided.
    Voided(Voided);
    /// `<group>/meetings`, or `<group>/meetings/<page>`
    Meetings(MeetingList);
    /// `validators`
    Validators(boxed Validators);
    /// `<group>/redaction/<digest>`
    RedactedFile(RedactedFile);
    /// `rules`
    Rules(Activations);
    /// `organization/<id>/keys`
    SpareKeys(SpareKeys);
    /// `<group>/rescission/<record>`
    Rescission(Rescission);
    /// `<group>/ruleset/annex`
    Annex(Annex);
    /// `<group>/plan`, or `<group>/parent-plan`
    Plan(Plan);
    /// `<group>/relations`
    Relations(Relations);
    /// `<group>/tasks`
    Assignments(Assignments);
    /// `<group>/participant/<pid>/leave`
    Leave(Leave);
    /// `<group>/call/<number>/position/<who>`, once an objection has taken its place
    Replaced(Replaced);
    /// `<group>/admission/<record>`
    Admission(Admission);
    /// `<group>/call/<number>/notes`
    CallNotes(CallNotes);
    /// `<group>/call/<number>/speakers/<organization>`
    Speakers(Speakers);
    /// `<group>/call/<number>/reserved/<who>`
    Reserved(Reserved);
    /// `<group>/general-declaration/<holder>`
    GeneralDeclaration(GeneralDeclaration);
}

impl SubjectState {
    /// Encodes the state, or fails if it exceeds `STATE_BYTES_MAX`.
    pub fn encode(&self) -> Result<Vec<u8>, CodecError> {
        codec::encode::<STATE_BYTES_MAX, Self>(self)
    }

    /// Whether a store can keep the state and read it again.
    pub(crate) fn is_storable(&self) -> bool {
        // Every contribution changes this one, whose size can be counted: a name, its length and a number for each source.
        if let Self::Contributions(register) = self
            && register.sources.len() < STATE_BYTES_MAX / (Name::BYTES_MAX + 16)
        {
            return true;
        }
        if let Self::Contribution(contribution) = self
            && contribution.is_small()
        {
            return true;
        }
        codec::reads_back::<STATE_BYTES_MAX, Self>(self)
    }

    /// Decodes a state from exactly `bytes`.
    pub fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        codec::decode::<STATE_BYTES_MAX, Self>(bytes)
    }
}
