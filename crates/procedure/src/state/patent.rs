//! Patents that were disclosed, what their holders are prepared to do, and which promise may follow which.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Digest, Name};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    record::{Refusal, misstated},
    values::{Label, Number, Text, fields::in_order},
};

/// Who discloses.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Claim {
    /// The holder.
    Own,
    /// Somebody who knows of another's patents.
    ThirdParty,
}

/// The text that patents may bear on, and its revision.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum PatentObject {
    /// A contribution.
    Contribution {
        /// Its number.
        number: Text<Number>,
        /// Its revision; the first text is 1.
        revision: u32,
    },
    /// A deliverable.
    Deliverable {
        /// Its number.
        number: Text<Label>,
        /// Its version.
        version: u32,
        /// The manifest of that version.
        manifest: Text<Digest>,
    },
}

/// The state of a disclosure.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Disclosure {
    /// Who disclosed.
    pub claim: Claim,
    /// Whose patents they are.
    pub holder: Option<Text<Name>>,
    /// The text; none for a general declaration.
    pub object: Option<PatentObject>,
    /// What the holder declares now.
    pub licence: Option<Licence>,
    /// The numbers of the patents that were named.
    pub patents: BTreeSet<Text<Label>>,
    /// The form in force.
    pub form: Text<Digest>,
    /// How often it was stated: first, superseded, corrected.
    pub statements: u32,
    /// How often the secretariat asked the holder.
    pub contacts: u32,
}

impl Disclosure {
    /// The most patents of one disclosure.
    pub const PATENTS_MAX: usize = 64;
}

/// The numbers of disclosures that were given.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct DisclosureRegister {
    /// How many.
    pub given: u32,
    /// The general declaration of each organisation that made one under edition 1.
    pub general: BTreeMap<Text<Name>, Text<Number>>,
}

impl DisclosureRegister {
    /// The most organisations with a general declaration in edition 1.
    pub const GENERAL_MAX: usize = 1_024;
}

/// Which general declaration is an organisation's, from edition 2 on.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct GeneralDeclaration {
    /// Its number; none once it has gone to another holder.
    pub number: Option<Text<Number>>,
}

impl PatentObject {
    /// The revision or version.
    pub const fn revision(&self) -> u32 {
        match self {
            Self::Contribution { revision, .. } => *revision,
            Self::Deliverable { version, .. } => *version,
        }
    }

    /// Whether both are revisions of one text.
    pub(crate) fn is_same_text(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Contribution { number, .. }, Self::Contribution { number: other, .. }) => number == other,
            (Self::Deliverable { number, .. }, Self::Deliverable { number: other, .. }) => number == other,
            (Self::Contribution { .. }, Self::Deliverable { .. })
            | (Self::Deliverable { .. }, Self::Contribution { .. }) => false,
        }
    }
}

/// What a holder declares. There is nothing beyond what the form offers.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct Licence {
    /// The option of the form: 1, 2 or 3.
    #[schemars(example = 1)]
    pub option: LicensingOption,
    /// The boxes that are ticked beside it.
    #[serde(default)]
    pub conditions: BTreeSet<Condition>,
}

/// The option of a declaration, by its number in the form; the smaller one is the more favourable.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(try_from = "u8", into = "u8")]
pub enum LicensingOption {
    /// 1: licences free of charge.
    FreeOfCharge,
    /// 2: licences on reasonable terms that discriminate against nobody.
    Reasonable,
    /// 3: neither.
    Unwilling,
}

/// A box of the form beside its option.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    /// Only to those who license their own patents on the same text.
    Reciprocity,
    /// Under option 1: for a charge to those who charge for theirs.
    ChargeForCharge,
}

impl LicensingOption {
    /// Its number in the form.
    pub const fn number(self) -> u8 {
        match self {
            Self::FreeOfCharge => 1,
            Self::Reasonable => 2,
            Self::Unwilling => 3,
        }
    }
}

impl TryFrom<u8> for LicensingOption {
    type Error = &'static str;

    fn try_from(number: u8) -> Result<Self, Self::Error> {
        match number {
            1 => Ok(Self::FreeOfCharge),
            2 => Ok(Self::Reasonable),
            3 => Ok(Self::Unwilling),
            _ => Err("an option of the form is 1, 2 or 3"),
        }
    }
}

impl Licence {
    /// Refuses boxes that the form does not have beside this option.
    pub(crate) fn check(&self) -> Result<(), Refusal> {
        let has = |condition| self.conditions.contains(&condition);
        let fits = match self.option {
            LicensingOption::FreeOfCharge => true,
            LicensingOption::Reasonable => !has(Condition::ChargeForCharge),
            LicensingOption::Unwilling => self.conditions.is_empty(),
        };
        let problem = "are not among those that the form has for this option";
        if fits { Ok(()) } else { Err(misstated("licence.conditions", problem)) }
    }

    /// Rule R70: whether this takes nothing back of `earlier`.
    ///
    /// A better option may come with any of its boxes; within one option boxes can only be cleared.
    pub fn keeps(&self, earlier: &Self) -> bool {
        self.option < earlier.option
            || (self.option == earlier.option && self.conditions.is_subset(&earlier.conditions))
    }
}

/// A disclosure, as the text that it is about remembers it.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct PatentMark {
    /// Its number, such as `DLT-IPR-001`.
    pub disclosure: Text<Number>,
    /// Who disclosed: a participant, or an organisation; none if the secretariat entered the form.
    pub by: Option<Text<Name>>,
    /// Whose patents they are, if that is known.
    pub holder: Option<Text<Name>>,
    /// The option in force; none if a third party disclosed them.
    pub option: Option<LicensingOption>,
    /// The revision or version of the text that it names; of a contribution's, the version that first takes that in.
    pub revision: u32,
    /// Whether the group had agreed to the text before.
    pub after_approval: bool,
    /// How often the secretariat asked the holder; for a third party's disclosure.
    pub contacts: u32,
    /// The record by which the chair waived rule R71 for it.
    pub waiver: Option<Text<Digest>>,
}

impl From<LicensingOption> for u8 {
    fn from(option: LicensingOption) -> Self {
        option.number()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn licence(text: &str) -> Licence {
        let conditions = text.chars().filter_map(|letter| match letter {
            'r' => Some(Condition::Reciprocity),
            'c' => Some(Condition::ChargeForCharge),
            _ => None,
        });
        let number = text.get(..1).unwrap().parse::<u8>().unwrap();
        Licence { option: number.try_into().unwrap(), conditions: conditions.collect() }
    }

    #[test]
    fn a_declaration_only_becomes_more_favourable() {
        //    now, earlier, keeps
        check("2", "3", true);
        check("1", "3", true);
        check("1", "2", true);
        check("3", "2", false);
        check("3", "1", false);
        check("2", "1", false);
        check("3", "3", true);
        // Clearing a box is more favourable, ticking one is less.
        check("2", "2r", true);
        check("2r", "2", false);
        check("1r", "1rc", true);
        check("1r", "1c", false);
        // The better option counts, with the boxes that the form has beside it.
        check("1rc", "2", true);
        fn check(now: &str, earlier: &str, keeps: bool) {
            assert_eq!(licence(now).keeps(&licence(earlier)), keeps, "{now} after {earlier}");
        }
    }

    #[test]
    fn boxes_fit_the_option() {
        for (text, fits) in [("1rc", true), ("2r", true), ("2c", false), ("3", true), ("3r", false)] {
            assert_eq!(licence(text).check().is_ok(), fits, "{text}");
        }
    }
}
