//! Why a record about the validators is refused.

use plenary_core::{Moment, Name, PolicyError, TipError};
use thiserror::Error;

use crate::{
    record::{Category, refusal::ground::Ground},
    rules,
};

/// Why a record about the validators is refused.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum ValidatorRefusal {
    /// Another change is under way.
    #[error("a change to epoch {epoch} is recorded, and in force from height {from} on")]
    ChangePending {
        /// The epoch to come.
        epoch: u64,
        /// Its first height.
        from: u64,
    },

    /// The closing checkpoint of the epoch before is missing.
    #[error("the closing checkpoint of epoch {epoch} is not recorded")]
    EpochOpen {
        /// The epoch.
        epoch: u64,
    },

    /// The record is for another epoch.
    #[error("it is for epoch {found}; {expected} is meant to follow")]
    OtherEpoch {
        /// The epoch that it names.
        found: u64,
        /// The epoch that belongs there.
        expected: u64,
    },

    /// Too few operators have signed.
    #[error("who signed runs {found} seats; {needed} are needed")]
    TooFewOperators {
        /// Seats of those who signed.
        found: usize,
        /// Seats that make a quorum.
        needed: usize,
    },

    /// The policy cannot be read.
    #[error("the new policy: {0}")]
    PolicyUnsound(PolicyError),

    /// The policy is that of another log.
    #[error("the new policy is for the log {found}")]
    OriginChanged {
        /// The origin that it names.
        found: String,
    },

    /// The policy and the list name different validators.
    #[error("the policy and the list of validators differ")]
    SeatsDiffer,

    /// A key serves twice.
    #[error("the {key} of {validator} is in use already")]
    KeyShared {
        /// The validator.
        validator: Name,
        /// Which of its keys.
        key: &'static str,
    },

    /// The keys in a change are not those that the validator has published.
    #[error("the {key} of {validator} is not one that it has published for this epoch")]
    NotPublished {
        /// The validator.
        validator: Name,
        /// Which of its keys.
        key: &'static str,
    },

    /// A policy had the cosigning key before.
    #[error("the cosigning key of {validator} stood in a policy before")]
    KeySpent {
        /// The validator.
        validator: Name,
    },

    /// A key's holder has not signed.
    #[error("the {key} of {validator} has not signed for these keys")]
    KeyUnproven {
        /// The validator.
        validator: Name,
        /// Which of its keys.
        key: &'static str,
    },

    /// A newcomer does not show that it follows the ledger.
    #[error("nothing shows that {validator} follows the ledger")]
    NotPresent {
        /// The newcomer.
        validator: Name,
    },

    /// The head that a newcomer cosigned is not one of this ledger's present epoch.
    #[error("the head that {validator} cosigned: {error}")]
    PresenceHead {
        /// The newcomer.
        validator: Name,
        /// What is wrong with it.
        error: TipError,
    },

    /// The newcomer's cosignature does not hold.
    #[error("the cosignature is not that of {validator} under the new policy")]
    PresenceSignature {
        /// The newcomer.
        validator: Name,
    },

    /// The head that a newcomer cosigned is too old.
    #[error("{validator} cosigned the head of height {height}; {oldest} is the oldest that counts")]
    PresenceOld {
        /// The newcomer.
        validator: Name,
        /// The height that it cosigned.
        height: u64,
        /// The oldest that counts.
        oldest: u64,
    },

    /// There is no epoch to close.
    #[error("the epoch before is closed, or there is none")]
    NothingToClose,

    /// The closing checkpoint is unsound.
    #[error("the closing checkpoint: {0}")]
    ClosingUnsound(TipError),

    /// The checkpoint is not that of the epoch's last block.
    #[error("the checkpoint is that of block {found}; the epoch's last block is {expected}")]
    NotTheLastBlock {
        /// The block that its seal closes.
        found: u64,
        /// The last block of the epoch.
        expected: u64,
    },

    /// The record is for another edition of the rules.
    #[error("it is for edition {found} of the rules; {expected} is meant to follow")]
    OtherEdition {
        /// The edition that it names.
        found: u64,
        /// The edition that belongs there.
        expected: u64,
    },

    /// The edition is still being written.
    #[error(
        "edition {edition} with these vectors is still being written, and only ledgers that replay the past take it"
    )]
    EditionOpen {
        /// The edition.
        edition: u64,
    },

    /// Validators would refuse the block that holds the record.
    #[error("these validators have not said that they know editions of the rules: {validators}")]
    OlderPrograms {
        /// Their names.
        validators: String,
    },

    /// Nodes have too little time to install a program that has the edition.
    #[error("the edition is to begin at {from}; {earliest} is the earliest")]
    ShortNotice {
        /// When it is to begin.
        from: Moment,
        /// The earliest moment.
        earliest: Moment,
    },
}

impl ValidatorRefusal {
    pub(super) fn ground(&self) -> Ground {
        match self {
            Self::ChangePending { .. } => Ground::new("change_pending", &rules::L10, Category::Conflict),
            Self::EpochOpen { .. } => Ground::new("epoch_open", &rules::L10, Category::Conflict),
            Self::OtherEpoch { .. } => Ground::new("other_epoch", &rules::L10, Category::Conflict),
            Self::TooFewOperators { .. } => Ground::new("needs_operators", &rules::L11, Category::Role),
            Self::PolicyUnsound(_) => Ground::new("policy_unsound", &rules::L12, Category::Rule),
            Self::OriginChanged { .. } => Ground::new("origin_changed", &rules::L12, Category::Rule),
            Self::SeatsDiffer => Ground::new("seats_differ", &rules::L12, Category::Rule),
            Self::KeyShared { .. } => Ground::new("key_shared", &rules::L12, Category::Rule),
            Self::NotPublished { .. } => Ground::new("not_published", &rules::L13, Category::Rule),
            Self::KeySpent { .. } => Ground::new("key_spent", &rules::L13, Category::Rule),
            Self::KeyUnproven { .. } => Ground::new("key_unproven", &rules::L13, Category::Signature),
            Self::NotPresent { .. } => Ground::new("not_present", &rules::L14, Category::Rule),
            Self::PresenceHead { .. } => Ground::new("presence_unsound", &rules::L14, Category::Rule),
            Self::PresenceSignature { .. } => Ground::new("presence_unsigned", &rules::L14, Category::Signature),
            Self::PresenceOld { .. } => Ground::new("presence_old", &rules::L14, Category::Rule),
            Self::NothingToClose => Ground::new("nothing_to_close", &rules::L15, Category::Conflict),
            Self::ClosingUnsound(_) => Ground::new("closing_unsound", &rules::L15, Category::Rule),
            Self::NotTheLastBlock { .. } => Ground::new("not_the_last_block", &rules::L15, Category::Rule),
            Self::OtherEdition { .. } => Ground::new("other_edition", &rules::L16, Category::Conflict),
            Self::EditionOpen { .. } => Ground::new("edition_open", &rules::L16, Category::Rule),
            Self::OlderPrograms { .. } => Ground::new("older_programs", &rules::L16, Category::Conflict),
            Self::ShortNotice { .. } => Ground::new("short_notice", &rules::L16, Category::Rule),
        }
    }

    /// What to do about it.
    pub(super) fn remedy(&self) -> &'static str {
        match self {
            Self::ChangePending { .. } => "wait until that change is in force, and make the next one",
            Self::EpochOpen { .. } => "wait for it: the validators record it in one of the next blocks",
            Self::OtherEpoch { .. } => "write it anew for that epoch",
            Self::TooFewOperators { .. } => "let more operators sign the same record: plenary record sign",
            Self::PolicyUnsound(_) => "write it as docs/protocol.md says",
            Self::OriginChanged { .. } => "leave the origin as it is: it names the ledger's log",
            Self::SeatsDiffer => "name the same validators in both, in one order",
            Self::KeyShared { .. } => "make a key of its own for each purpose and each validator",
            Self::NotPublished { .. } => "let its operator publish it first: plenary validators prepare",
            Self::KeySpent { .. } => "make a new one: plenary validators prepare",
            Self::KeyUnproven { .. } => "sign with all four keys: plenary validators prepare",
            Self::NotPresent { .. } => "add its cosignature of a recent head: plenary validators attend",
            Self::PresenceHead { .. } => "let the newcomer cosign a head of the present epoch",
            Self::PresenceSignature { .. } => "let the newcomer cosign with the key that it has published",
            Self::PresenceOld { .. } => "let the newcomer cosign a recent head",
            Self::NothingToClose => "nothing is to be done",
            Self::ClosingUnsound(_) => "quote the checkpoint and the seal that closed that epoch",
            Self::NotTheLastBlock { .. } => "quote the checkpoint of the epoch's last block",
            Self::OtherEdition { .. } => "name that one",
            Self::EditionOpen { .. } => "wait for the release that closes it, and name the digest of that one",
            Self::OlderPrograms { .. } => "install this version on them, start them, and send the record again",
            Self::ShortNotice { .. } => "name that moment or a later one",
        }
    }
}
