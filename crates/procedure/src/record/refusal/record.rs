//! Why any record is refused: its ledger, its times, its form and its signatures.

use plenary_core::{Digest, Moment, Name, Subject};
use thiserror::Error;

use crate::{
    record::{Capacity, Category, RecordType, refusal::ground::Ground},
    rules,
};

/// Why any record is refused: its ledger, its times, its form and its signatures.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum RecordRefusal {
    /// The record names another ledger.
    #[error("the record is for the ledger {found}; this is {expected}")]
    WrongLedger {
        /// The ledger that the record names.
        found: Digest,
        /// This ledger.
        expected: Digest,
    },

    /// The signature is from the future.
    #[error("signed {signed}, which is after ledger time {time}")]
    SignedLater {
        /// When it was signed, as it says.
        signed: Moment,
        /// Ledger time.
        time: Moment,
    },

    /// The signatures have lapsed.
    #[error("the signatures lapsed {expires}; ledger time is {time}")]
    Expired {
        /// When the signatures lapse.
        expires: Moment,
        /// Ledger time.
        time: Moment,
    },

    /// The record says that it was signed before it happened.
    #[error("it happened {at}, after it was signed {signed}")]
    HappenedLater {
        /// When it happened, as it says.
        at: Moment,
        /// When it was signed, as it says.
        signed: Moment,
    },

    /// The receipt that the secretariat attests lies after the signature.
    #[error("received {received}, after the record was signed {signed}")]
    ReceivedLater {
        /// When it was received, as the secretariat says.
        received: Moment,
        /// When it was signed.
        signed: Moment,
    },

    /// The type is unknown.
    #[error("{0:?} is no type of record")]
    UnknownType(String),

    /// A group is named, or not, against the type.
    #[error("a record {0} names no group")]
    NamesGroup(RecordType),

    /// The group is missing.
    #[error("a record {0} names its group")]
    NamesNoGroup(RecordType),

    /// The body does not have the form of its type.
    #[error("the body of {record_type}: {problem}")]
    Form {
        /// The type.
        record_type: RecordType,
        /// What is wrong, by the name of the field.
        problem: String,
    },

    /// The body has a field that its type does not list.
    #[error("the body of {record_type}: {problem}")]
    UnknownField {
        /// The type.
        record_type: RecordType,
        /// The field, and those that the type lists.
        problem: String,
    },

    /// A decision does not say on what basis it was taken.
    #[error("the decision does not state its basis")]
    NoBasis,

    /// Somebody counted votes.
    #[error("a count of votes decides nothing in a focus group")]
    Counted,

    /// A list of the body is too long, empty or repeats itself.
    #[error("the list {field} has no entry, too many, or the same one twice")]
    List {
        /// The field.
        field: &'static str,
    },

    /// A field is missing that this signer must fill, or filled where the signer may not.
    #[error("field {field}: {problem}")]
    Field {
        /// The field.
        field: &'static str,
        /// What is wrong with it.
        problem: &'static str,
    },

    /// One of two enrolments that are merged has not signed.
    #[error("{0} has not signed, and both enrolments do that are merged")]
    EnrolmentUnsigned(Name),

    /// Nobody of that name can sign.
    #[error("{0} is neither enrolled nor registered")]
    UnknownSigner(Name),

    /// The key is not the signer's.
    #[error("the signature's key never belonged to {0}")]
    UnknownKey(Name),

    /// The key is that of a node, and the record says what no node attests.
    #[error("that key is of a node of {0}, and signs as organization what the node attests, nothing else")]
    NodeKey(Name),

    /// The key was replaced by another.
    #[error("that key of {who} was replaced {since}")]
    KeyReplaced {
        /// The signer.
        who: Name,
        /// When the next key came into force.
        since: Moment,
    },

    /// The key was revoked.
    #[error("that key of {who} was revoked {since}")]
    KeyRevoked {
        /// The signer.
        who: Name,
        /// When it was revoked.
        since: Moment,
    },

    /// The enrolment was merged into another one.
    #[error("the enrolment {who} was merged into {into}")]
    Merged {
        /// The enrolment.
        who: Name,
        /// The one that stands for it.
        into: Name,
    },

    /// What is to be entered was erased.
    #[error("the {field} of {who} was erased at the request {request}")]
    Erased {
        /// Whose.
        who: Name,
        /// Which field.
        field: &'static str,
        /// The record that asked for it.
        request: Digest,
    },

    /// The `as` of a signer is no role that signs.
    #[error("nobody signs as {0}")]
    UnknownRole(Name),

    /// The signers are not those whom the type asks for.
    #[error("a record {record_type} needs the signature of the {needed}")]
    SignerMissing {
        /// The type.
        record_type: RecordType,
        /// The first role that is missing.
        needed: Capacity,
    },

    /// There are more signers than the type asks for.
    #[error("a record {record_type} has no place for this signature as {surplus}")]
    SignerSurplus {
        /// The type.
        record_type: RecordType,
        /// The role that is not asked for.
        surplus: Capacity,
    },

    /// Co-chairs sign together, and one has not signed.
    #[error("the co-chairs sign together; {0} has not signed")]
    CoChairMissing(Name),

    /// The signer does not hold the role.
    #[error("{who} is not {capacity} at {time}")]
    RoleNotHeld {
        /// The signer.
        who: Name,
        /// The role.
        capacity: Capacity,
        /// Ledger time.
        time: Moment,
    },

    /// The signer may not do this for somebody else.
    #[error("{who} does not sign for this")]
    NotYours {
        /// The signer.
        who: Name,
    },

    /// One key alone replaces none of an organisation's.
    #[error("one key alone neither replaces nor ends a key of {0}")]
    OneKey(Name),

    /// Edition 1 knows no passkeys.
    #[error("this ledger takes no passkeys before edition 2 of the rules is in force")]
    PasskeyTooEarly,

    /// Every program of a computer can have such a key sign.
    #[error("a passkey of localhost is for demonstrations alone")]
    LocalPasskey,

    /// A person's key ends no other one by itself.
    #[error("another key is ended by two own keys, of which neither was added within 14 days")]
    TwoKeys,

    /// A joining record comes before its admission.
    #[error("the secretariat has not admitted this joining record")]
    NotAdmitted,

    /// No key can be added.
    #[error("no key can be added: {0}")]
    NoFurtherKey(&'static str),

    /// New keys wait, and it is too early to confirm them.
    #[error("new keys of {who} wait; they can be confirmed from {earliest} on")]
    KeysWait {
        /// Whose keys.
        who: Name,
        /// The earliest moment.
        earliest: Moment,
    },

    /// Something that the record refers to is not recorded.
    #[error("{0} is not recorded")]
    Unknown(Subject),

    /// The record does not stand in the subject's chain.
    #[error("the record {record} does not stand in the chain of {subject}")]
    NotInChain {
        /// The record.
        record: Digest,
        /// The subject.
        subject: Subject,
    },

    /// What the record refers to was voided.
    #[error("{0} was voided")]
    Voided(Subject),

    /// Something is recorded already.
    #[error("{0} is recorded already")]
    AlreadyRecorded(Subject),

    /// This very record is in the ledger.
    #[error("the record {0} is in the ledger already")]
    SameRecord(Digest),

    /// The record and what the ledger found fill more than an entry of the log.
    #[error("the record and its findings fill more than an entry of the log")]
    EntryTooLong,

    /// A list in the ledger is full.
    #[error("{0} can hold no more")]
    Full(Subject),
}

/// The refusal of a field, with what is wrong with it.
pub(crate) fn misstated<E: From<RecordRefusal>>(field: &'static str, problem: &'static str) -> E {
    RecordRefusal::Field { field, problem }.into()
}

impl RecordRefusal {
    pub(super) fn ground(&self) -> Ground {
        match self {
            Self::WrongLedger { .. } => Ground::new("wrong_ledger", &rules::L01, Category::Rule),
            Self::SignedLater { .. } => Ground::new("signed_later", &rules::L02, Category::Rule),
            Self::Expired { .. } => Ground::new("expired", &rules::L02, Category::Rule),
            Self::HappenedLater { .. } => Ground::new("happened_later", &rules::L02, Category::Rule),
            Self::ReceivedLater { .. } => Ground::new("received_later", &rules::L02, Category::Rule),
            Self::UnknownType(_) => Ground::new("unknown_type", &rules::L05, Category::Rule),
            Self::NamesGroup(_) => Ground::new("names_group", &rules::L05, Category::Rule),
            Self::NamesNoGroup(_) => Ground::new("names_no_group", &rules::L05, Category::Rule),
            Self::Form { .. } => Ground::new("malformed_body", &rules::L05, Category::Rule),
            Self::UnknownField { .. } => Ground::new("unknown_field", &rules::R20, Category::Rule),
            Self::NoBasis => Ground::new("no_basis", &rules::R40, Category::Rule),
            Self::Counted => Ground::new("counted", &rules::R105, Category::Rule),
            Self::List { .. } => Ground::new("malformed_list", &rules::L05, Category::Rule),
            Self::Field { .. } => Ground::new("malformed_field", &rules::L05, Category::Rule),
            Self::EnrolmentUnsigned(_) => Ground::new("enrolment_unsigned", &rules::L07, Category::Role),
            Self::UnknownSigner(_) => Ground::new("unknown_signer", &rules::L03, Category::Signature),
            Self::UnknownKey(_) => Ground::new("unknown_key", &rules::L03, Category::Signature),
            Self::NodeKey(_) => Ground::new("node_key", &rules::L04, Category::Signature),
            Self::KeyReplaced { .. } => Ground::new("key_replaced", &rules::R22, Category::Signature),
            Self::KeyRevoked { .. } => Ground::new("key_revoked", &rules::R22, Category::Signature),
            Self::Merged { .. } => Ground::new("enrolment_merged", &rules::L07, Category::Conflict),
            Self::Erased { .. } => Ground::new("erased", &rules::R27, Category::Conflict),
            Self::UnknownRole(_) => Ground::new("unknown_role", &rules::L04, Category::Role),
            Self::SignerMissing { needed: Capacity::Parent, .. } => {
                Ground::new("needs_parent", &rules::R02, Category::Role)
            }
            Self::SignerMissing { needed, .. } => Ground::new(needed.needs(), &rules::L04, Category::Role),
            Self::SignerSurplus { .. } => Ground::new("signer_surplus", &rules::L04, Category::Role),
            Self::CoChairMissing(_) => Ground::new("needs_co_chair", &rules::R17, Category::Role),
            Self::RoleNotHeld { capacity: Capacity::Parent, .. } => {
                Ground::new("role_not_held", &rules::R02, Category::Role)
            }
            Self::RoleNotHeld { .. } => Ground::new("role_not_held", &rules::L04, Category::Role),
            Self::NotYours { .. } => Ground::new("not_yours", &rules::L04, Category::Role),
            Self::OneKey(_) => Ground::new("one_key", &rules::L17, Category::Signature),
            Self::PasskeyTooEarly => Ground::new("passkey_too_early", &rules::L21, Category::Signature),
            Self::LocalPasskey => Ground::new("local_passkey", &rules::L21, Category::Signature),
            Self::NotAdmitted => Ground::new("not_admitted", &rules::L23, Category::Role),
            Self::TwoKeys => Ground::new("two_keys", &rules::L22, Category::Signature),
            Self::NoFurtherKey(_) => Ground::new("no_further_key", &rules::L22, Category::Conflict),
            Self::KeysWait { .. } => Ground::new("keys_wait", &rules::L17, Category::Conflict),
            Self::Unknown(_) => Ground::new("not_recorded", &rules::L06, Category::Rule),
            Self::NotInChain { .. } => Ground::new("not_in_chain", &rules::L06, Category::Rule),
            Self::Voided(_) => Ground::new("voided", &rules::R92, Category::Conflict),
            Self::AlreadyRecorded(_) => Ground::new("already_recorded", &rules::L07, Category::Conflict),
            Self::SameRecord(_) => Ground::new("same_record", &rules::L07, Category::Conflict),
            Self::EntryTooLong => Ground::new("too_large", &rules::L06, Category::Document),
            Self::Full(_) => Ground::new("full", &rules::L05, Category::Rule),
        }
    }

    /// What to do about it.
    pub(super) fn remedy(&self) -> &'static str {
        match self {
            Self::WrongLedger { .. } => "sign it again for this ledger",
            Self::SignedLater { .. } => "set the clock of the signing machine, and sign again",
            Self::Expired { .. } => "sign it again",
            Self::HappenedLater { .. } => "state in `at` when it happened, and sign after it",
            Self::ReceivedLater { .. } => "state in `received` when it arrived, and sign after it",
            Self::UnknownType(_) => "use a type of docs/rules.md",
            Self::NamesGroup(_) => "leave `group` out",
            Self::NamesNoGroup(_) => "state `group`",
            Self::Form { .. } => "correct the field",
            Self::UnknownField { .. } => "leave it out: text about people belongs into a document",
            Self::NoBasis => "state the basis of the decision",
            Self::Counted => "dispose of what speaks against it, and state the agreement that the chair then finds",
            Self::List { .. } => "state each entry once, within the limit",
            Self::Field { .. } => "correct the field",
            Self::EnrolmentUnsigned(_) => {
                "let the person sign with the key of each enrolment; one that was lost is recovered first"
            }
            Self::UnknownSigner(_) => "ask the secretariat to enrol the signer first",
            Self::UnknownKey(_) => {
                "sign with the key that was enrolled, or ask the secretariat to put a new one in force"
            }
            Self::NodeKey(_) => "sign with the organisation's own key",
            Self::KeyReplaced { .. } => "sign with the new key",
            Self::KeyRevoked { .. } => "ask the secretariat to put a new key in force",
            Self::Merged { .. } => "use the enrolment that it was merged into",
            Self::Erased { .. } => "nothing can be done: what was erased does not come back",
            Self::UnknownRole(_) => "sign in a role of docs/rules.md",
            Self::SignerMissing { needed: Capacity::Parent, .. } => "let the parent group sign",
            Self::SignerMissing { .. } => "let them sign as well, or sign in that role",
            Self::SignerSurplus { .. } => "leave that signer out",
            Self::CoChairMissing(_) => "let every co-chair in office sign the same record",
            Self::RoleNotHeld { capacity: Capacity::Parent, .. } => "let the parent group sign",
            Self::RoleNotHeld { .. } => "sign in a role that is in force, or have it recorded first",
            Self::NotYours { .. } => "let the person concerned sign, or the secretariat where it may",
            Self::OneKey(_) => "replace its keys with a second signature: plenary key replace",
            Self::PasskeyTooEarly => "sign with an SSH key until the operators have put that edition in force",
            Self::LocalPasskey => "make the passkey at a node's public address",
            Self::NotAdmitted => "give its id to the secretariat, and send it again after their participant.admit",
            Self::TwoKeys => "let that key end itself, sign with two older keys, or ask the secretariat to end it",
            Self::NoFurtherKey(_) => "go on with the keys that are in force, or with those that replace them",
            Self::KeysWait { .. } => "let the same people sign it once more then",
            Self::Unknown(_) => "record it first, or correct the reference",
            Self::NotInChain { .. } => "name the record by its id, and a subject that its outcome names",
            Self::Voided(_) => "record it anew, under a number that was never given",
            Self::AlreadyRecorded(_) => "nothing is to be done, unless it should be superseded",
            Self::SameRecord(_) => "nothing is to be done: ask for its receipt",
            Self::EntryTooLong => "put long text into a document, and name fewer things",
            Self::Full(_) => "tell the operators; this limit guards every node",
        }
    }
}
