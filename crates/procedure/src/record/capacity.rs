//! In which capacity somebody signs.

use std::fmt;

use crate::values::{Edition, worded};

worded! {
    /// In which role somebody signs: the `as` of a signer.
    #[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
    pub enum Capacity {
        /// The parent group.
        Parent = "parent",
        /// The parent group that takes the group over.
        NewParent = "new-parent",
        /// The secretariat.
        Secretariat = "secretariat",
        /// The chair.
        Chair = "chair",
        /// Who acts as chair for a time.
        ActingChair = "acting-chair",
        /// A vice-chair.
        ViceChair = "vice-chair",
        /// The lead of the working group that the record is about.
        WorkingGroupLead = "working-group-lead",
        /// An editor of the deliverable that the record is about.
        Editor = "editor",
        /// A participant, for himself or herself.
        Participant = "participant",
        /// A participant who speaks for an organisation.
        Delegate = "delegate",
        /// An organisation with a key of its own.
        Organization = "organization",
        /// Who answers to people for their data, and asks for erasure in their name.
        PrivacyOfficer = "privacy-officer",
        /// The holder of the key that the record puts in force: proof of possession.
        NewKey = "new-key",
        /// The same participant once more, with another key of theirs.
        OtherKey = "other-key",
        /// An organisation's spare key, which lies in a safe and signs for new keys alone.
        Spare = "spare",
        /// The holder of the spare key that the record names: proof of possession.
        NewSpare = "new-spare",
        /// An organisation that runs a validator.
        Operator = "operator",
        /// A validator, with the key that makes blocks final: for what it attests about the ledger itself.
        Validator = "validator",
    }
}

impl Capacity {
    /// The reason of a refusal for want of this signature.
    pub(crate) const fn needs(self) -> &'static str {
        match self {
            Self::Parent => "needs_parent",
            Self::NewParent => "needs_new_parent",
            Self::Secretariat => "needs_secretariat",
            Self::Chair => "needs_chair",
            Self::ActingChair => "needs_acting_chair",
            Self::ViceChair => "needs_vice_chair",
            Self::WorkingGroupLead => "needs_working_group_lead",
            Self::Editor => "needs_editor",
            Self::Participant => "needs_participant",
            Self::Delegate => "needs_delegate",
            Self::Organization => "needs_organization",
            Self::PrivacyOfficer => "needs_privacy_officer",
            Self::NewKey => "needs_new_key",
            Self::OtherKey => "needs_other_key",
            Self::Spare => "needs_spare",
            Self::NewSpare => "needs_new_spare",
            Self::Operator => "needs_operator",
            Self::Validator => "needs_validator",
        }
    }

    /// Reads a signer's `as`.
    pub fn parse(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|capacity| capacity.as_str() == text)
    }

    /// The edition of the rules that brought it.
    pub const fn since(self) -> Edition {
        match self {
            Self::OtherKey | Self::Spare | Self::NewSpare => Edition::Two,
            Self::Parent
            | Self::NewParent
            | Self::Secretariat
            | Self::Chair
            | Self::ActingChair
            | Self::ViceChair
            | Self::WorkingGroupLead
            | Self::Editor
            | Self::Participant
            | Self::Delegate
            | Self::Organization
            | Self::PrivacyOfficer
            | Self::NewKey
            | Self::Operator
            | Self::Validator => Edition::One,
        }
    }

    /// Whether this capacity does where `needed` is asked for.
    pub fn serves_as(self, needed: Self) -> bool {
        self == needed || (self == Self::ActingChair && needed == Self::Chair)
    }
}

impl fmt::Display for Capacity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}
