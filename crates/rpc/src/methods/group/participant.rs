//! Who takes part in a group.

use std::collections::BTreeMap;

use plenary_procedure::state::{self, Erasure, KeyPeriod};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Time, small_word, text, texts, word, words},
    methods::{Kind, Lookup, Param, Shown, named, required},
    reason::Reason,
};

/// A participant: a pseudonym and a key, never a name.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Participant {
    /// The group.
    pub group: String,
    /// The pseudonym.
    pub id: String,
    /// The country, by its two letters.
    pub country: String,
    /// The category of membership.
    pub category: String,
    /// The organisation; absent for individuals.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub organization: Option<String>,
    /// The keys, the first one first.
    pub keys: Vec<KeyLine>,
    /// The commitments to identity fields that stand, by field.
    #[serde(default)]
    pub commitments: BTreeMap<String, Hash>,
    /// The enrolment that this one was merged into; it signs no more.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub merged_into: Option<String>,
    /// What was asked to be erased of the identity, and who has done so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub erasure: Option<ErasureLine>,
    /// When they left the group, unless they have returned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub left: Option<Time>,
}

named!(Participant, "participant_list", "participant_get");

/// What was asked to be erased of an identity.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ErasureLine {
    /// The record of the last request.
    pub request: Hash,
    /// When it was taken, by ledger time.
    pub requested: Time,
    /// The fields that were ever erased.
    pub fields: Vec<String>,
    /// The organisations that must erase and have not said that they did.
    pub waiting: Vec<String>,
    /// Who has erased.
    pub acknowledged: Vec<ErasedLine>,
}

/// A node that has erased.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ErasedLine {
    /// The organisation that runs it.
    pub by: String,
    /// The node.
    pub node: String,
    /// When, as that organisation says.
    pub at: Time,
    /// What was destroyed.
    pub destroyed: Vec<String>,
}

/// A key, and when it was in force.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KeyLine {
    /// The key, as OpenSSH writes it.
    pub key: String,
    /// Since when.
    pub since: Time,
    /// Until when.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// Whether it was replaced or revoked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ending: Option<String>,
}

impl Shown for state::Participant {
    type Answer = Participant;
    const WORD: &'static str = "participant";
    const FOLDER: &'static str = "participant";
    const LIST: &'static str = "The participants of a group, by pseudonym.";
    const GET: &'static str =
        "A participant: category, organisation, keys, and what was erased. Names are never in the ledger.";
    const ID: Param = required("id", Kind::Id, "The pseudonym, with the group in front if the ledger has several.");
    const ABSENT: Reason = Reason::NO_SUCH_PARTICIPANT;

    fn describe(self, lookup: &Lookup<'_>) -> Result<Participant, Fault> {
        let erasure = lookup.state::<Erasure>(&format!("participant/{}/erasure", lookup.id))?;
        let leave = lookup.state::<state::Leave>(&format!("participant/{}/leave", lookup.id))?;
        Ok(Participant {
            group: lookup.group.to_string(),
            id: lookup.id.to_owned(),
            country: self.country.to_string(),
            category: word(&self.category),
            organization: text(self.organization.as_ref()),
            keys: self.keys.periods().iter().map(KeyLine::from).collect(),
            commitments: self.commitments.iter().map(|(field, commitment)| (word(field), Hash(commitment.0))).collect(),
            merged_into: text(self.merged_into.as_ref()),
            erasure: erasure.as_ref().map(ErasureLine::from),
            left: leave.filter(|leave| leave.returned.is_none()).map(|leave| Time(leave.left.0)),
        })
    }
}

impl From<&Erasure> for ErasureLine {
    fn from(erasure: &Erasure) -> Self {
        let has_erased = |holder: &&_| erasure.acknowledged.iter().any(|done| done.by == **holder);
        Self {
            request: Hash(erasure.request.0),
            requested: Time(erasure.requested.0),
            fields: words(&erasure.fields),
            waiting: texts(erasure.holders.iter().filter(|holder| !has_erased(holder))),
            acknowledged: erasure.acknowledged.iter().map(ErasedLine::from).collect(),
        }
    }
}

impl From<&state::Acknowledgement> for ErasedLine {
    fn from(done: &state::Acknowledgement) -> Self {
        Self {
            by: done.by.to_string(),
            node: done.node.to_string(),
            at: Time(done.at.0),
            destroyed: words(&done.destroyed),
        }
    }
}

impl From<&KeyPeriod> for KeyLine {
    fn from(period: &KeyPeriod) -> Self {
        Self {
            key: period.key.clone(),
            since: Time(period.from.0),
            until: period.end.as_ref().map(|(until, _)| Time(until.0)),
            ending: period.end.map(|(_, ending)| small_word(&ending)),
        }
    }
}
