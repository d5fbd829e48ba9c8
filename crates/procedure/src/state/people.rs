//! People and organisations as the ledger knows them: their keys, their roles, and what was erased.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Digest, MemberKey, Moment, Name, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    record::{RecordRefusal, Refusal},
    values::{Country, Number, Pid, Text, Title, text::words, worded},
};

worded! {
    /// What a node destroyed.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Destroyed {
        /// The values.
        Values = "values",
        /// The salts, without which no commitment opens.
        Salts = "salts",
        /// The key under which they were kept, and with it every copy in a backup.
        Key = "key",
        /// Lists and files that held them.
        Exports = "exports",
    }
}

/// What was asked to be erased of one participant, and who has erased it.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Erasure {
    /// The last request.
    pub request: Text<Digest>,
    /// Its ledger time.
    pub requested: Text<Moment>,
    /// The fields that were ever erased.
    pub fields: BTreeSet<IdentityField>,
    /// The organisations that must erase.
    pub holders: BTreeSet<Text<Name>>,
    /// Who has, since the last request, in the order of the records.
    pub acknowledged: Vec<Acknowledgement>,
}

/// That one node erased.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Acknowledgement {
    /// The organisation that runs the node, and signed.
    pub by: Text<Name>,
    /// The node.
    pub node: Text<Name>,
    /// When it erased, as it says.
    pub at: Text<Moment>,
    /// What it destroyed.
    pub destroyed: BTreeSet<Destroyed>,
}

impl Destroyed {
    /// Reads the word in a record.
    pub fn parse(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|part| part.as_str() == text)
    }
}

impl Erasure {
    /// The most organisations that hold a vault.
    pub const HOLDERS_MAX: usize = 32;

    /// The most nodes that acknowledge one request.
    pub const NODES_MAX: usize = 128;

    /// The organisations of which no node has acknowledged yet.
    pub fn waiting_for(&self) -> impl Iterator<Item = &Text<Name>> {
        self.holders.iter().filter(|holder| self.acknowledged.iter().all(|one| one.by != **holder))
    }

    /// Those organisations, as a fact of a finding.
    pub(crate) fn waiting_list(&self) -> String {
        words(self.waiting_for().map(ToString::to_string))
    }
}

worded! {
    /// The kind of an interest; more is not asked.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum InterestNature {
        /// The employer's, or a client's.
        Employer = "employer",
        /// A patent or another right in the text.
        Patent = "patent",
        /// Money.
        Financial = "financial",
        /// A part in the text or in what it competes with.
        Authorship = "authorship",
        /// Something personal, which the ledger need not know.
        Personal = "personal",
    }
}

/// An interest as its deliverable or liaison statement remembers it; it stays.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Interest {
    /// Who declared it.
    pub who: Text<Name>,
    /// The objection that it is about; none where it is about the whole.
    pub objection: Option<Text<Number>>,
    /// What kind of interest it is.
    pub nature: InterestNature,
    /// The record.
    pub record: Text<Digest>,
}

impl Interest {
    pub(crate) fn bars(&self, who: &Name, objection: Option<&Number>) -> bool {
        let is_about = match (&self.objection, objection) {
            (None, _) | (Some(_), None) => true,
            (Some(declared), Some(asked)) => declared.0 == *asked,
        };
        self.who.0 == *who && is_about
    }
}

/// How a key ended.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Ending {
    /// Another key took its place.
    Replaced,
    /// It was revoked.
    Revoked,
    /// Others vouch for new keys of its holder, and until these are in force it signs nothing.
    Suspended,
}

/// A key, and when it is in force.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct KeyPeriod {
    /// The key as OpenSSH writes it.
    pub key: String,
    /// From when on.
    pub from: Text<Moment>,
    /// The first moment at which it is in force no more, and how it ended.
    pub end: Option<(Text<Moment>, Ending)>,
}

/// The keys of a participant or an organisation, oldest first.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Keys(Vec<KeyPeriod>);

impl Keys {
    /// The most keys that one holder has over the years.
    pub const MAX: usize = 64;

    /// One key, in force from `from` on.
    pub fn new(key: &MemberKey, from: Moment) -> Self {
        Self(vec![KeyPeriod { key: key.to_string(), from: Text(from), end: None }])
    }

    /// Every key, oldest first.
    pub fn periods(&self) -> &[KeyPeriod] {
        &self.0
    }

    /// Whether `key` is, or was, one of these.
    pub fn has(&self, key: &str) -> bool {
        self.0.iter().any(|period| period.key == key)
    }

    /// Whether `who` may sign with `key` at `time`.
    pub fn check(&self, who: &Name, key: &str, time: Moment) -> Result<(), Refusal> {
        let period = self.0.iter().rev().find(|period| period.key == key && period.from.0 <= time);
        match period.map(|period| period.end) {
            None => Err(RecordRefusal::UnknownKey(who.clone()).into()),
            Some(None) => Ok(()),
            Some(Some((since, _))) if time < since.0 => Ok(()),
            Some(Some((since, Ending::Replaced))) => {
                Err(RecordRefusal::KeyReplaced { who: who.clone(), since: since.0 }.into())
            }
            Some(Some((since, Ending::Revoked | Ending::Suspended))) => {
                Err(RecordRefusal::KeyRevoked { who: who.clone(), since: since.0 }.into())
            }
        }
    }

    /// Whether there is a key in force.
    pub fn is_held(&self) -> bool {
        self.0.iter().any(|period| period.end.is_none())
    }

    /// Whether `key` is in force at `time`.
    pub fn is_in_force(&self, key: &str, time: Moment) -> bool {
        let is_it = |period: &&KeyPeriod| period.key == key && period.from.0 <= time;
        self.0.iter().rfind(is_it).is_some_and(|period| period.end.is_none_or(|(end, _)| time < end.0))
    }

    /// The keys that are in force at `time`, oldest first.
    pub fn in_force(&self, time: Moment) -> impl Iterator<Item = &KeyPeriod> {
        self.0.iter().filter(move |period| period.from.0 <= time && period.end.is_none_or(|(end, _)| time < end.0))
    }

    /// Takes back that keys ended at `at` in this way, and those that came into force then.
    pub(crate) fn undo(&mut self, at: Moment, ending: Ending) {
        self.0.retain(|period| ending != Ending::Replaced || period.from.0 != at);
        for period in self.0.iter_mut().filter(|period| period.end == Some((Text(at), ending))) {
            period.end = None;
        }
    }

    /// Adds a key in force from `from` on; false if it was there before or they are too many.
    #[must_use]
    pub fn add(&mut self, key: &MemberKey, from: Moment) -> bool {
        self.add_up_to(Self::MAX, key, from)
    }

    /// The same for a holder who may have `most` keys.
    #[must_use]
    pub(crate) fn add_up_to(&mut self, most: usize, key: &MemberKey, from: Moment) -> bool {
        let key = key.to_string();
        if most <= self.0.len() || self.0.iter().any(|period| period.key == key) {
            return false;
        }
        self.0.push(KeyPeriod { key, from: Text(from), end: None });
        true
    }

    /// Ends `key`, or every key that is in force; whether there was one.
    pub(crate) fn end(&mut self, key: Option<&str>, at: Moment, ending: Ending) -> bool {
        let mut ended = false;
        for period in &mut self.0 {
            if period.end.is_none() && key.is_none_or(|key| key == period.key) {
                period.end = Some((Text(at), ending));
                ended = true;
            }
        }
        ended
    }
}

/// What somebody is to ITU (circular 5).
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Category {
    /// A Member State.
    MemberState,
    /// A Sector Member.
    SectorMember,
    /// An Associate.
    Associate,
    /// An academic member.
    Academia,
    /// Somebody from a member country who is no member: participation is open to them.
    NonMember,
    /// Another standards organisation.
    StandardsBody,
    /// The parent group, the secretariat or another part of ITU.
    Itu,
}

/// The state of an organisation.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Organization {
    /// Its name; none for an authority that only the genesis line names.
    pub title: Option<Text<Title>>,
    /// Its country.
    pub country: Option<Text<Country>>,
    /// What it is to ITU.
    pub category: Category,
    /// Since when it is on record, by ledger time.
    pub registered: Text<Moment>,
    /// Its keys.
    pub keys: Keys,
    /// The roles that the genesis line gives it: `parent`, `secretariat`.
    pub standing: BTreeSet<Text<Name>>,
    /// Related organisations.
    pub related: BTreeSet<Text<Name>>,
    /// The keys of its nodes, which sign attestations alone.
    pub nodes: BTreeMap<Text<Name>, Keys>,
}

impl Organization {
    /// The most related organisations.
    pub const RELATED_MAX: usize = 32;

    /// The most nodes of one organisation that have keys.
    pub const NODES_MAX: usize = 32;

    /// The most keys that its nodes have together over the years: they leave room to revoke each.
    pub const NODE_KEYS_MAX: usize = 256;

    /// The node that has, or had, this key.
    pub fn node_of(&self, key: &str) -> Option<&Name> {
        self.nodes.iter().find(|(_, keys)| keys.has(key)).map(|(node, _)| &node.0)
    }
}

worded! {
    /// A field of a person's identity, to which the ledger holds a commitment.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum IdentityField {
        /// The name.
        Name = "name",
        /// The title.
        Title = "title",
        /// The address for mail at work.
        Email = "email",
        /// The employer as the person states it.
        Affiliation = "affiliation",
    }
}

impl IdentityField {
    /// Reads that word.
    pub fn parse(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|field| field.as_str() == text)
    }
}

/// The state of a participant.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Participant {
    /// The keys.
    pub keys: Keys,
    /// The country.
    pub country: Text<Country>,
    /// What the person is to ITU.
    pub category: Category,
    /// The organisation.
    pub organization: Option<Text<Name>>,
    /// The commitments to identity fields; those that were erased are gone.
    pub commitments: BTreeMap<IdentityField, Text<Digest>>,
    /// The enrolment that this one was merged into.
    pub merged_into: Option<Text<Pid>>,
    /// The enrolments that were merged into this one, also by way of another: what they did, this person did.
    pub merged: BTreeSet<Text<Pid>>,
}

impl Participant {
    /// The most enrolments that are merged into one.
    pub const MERGED_MAX: usize = 64;

    /// An enrolment that was merged into another one acts no more.
    pub fn check_current(&self, pid: &Pid) -> Result<(), Refusal> {
        match &self.merged_into {
            None => Ok(()),
            Some(into) => {
                Err(RecordRefusal::Merged { who: pid.as_name().clone(), into: into.0.as_name().clone() }.into())
            }
        }
    }
}

/// Who decided.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Decider {
    /// The parent group.
    Parent,
    /// The group.
    Group,
    /// A working group.
    WorkingGroup,
    /// The chair alone.
    Chair,
    /// An organisation about its own delegate.
    Organization,
}

worded! {
    /// The basis of a decision: three different levels of agreement, and two without any.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Basis {
        /// Everybody agreed.
        Unanimity = "unanimity",
        /// Nobody was against it.
        Unopposed = "unopposed",
        /// No sustained opposition to substantial issues, as the chair judges.
        Consensus = "consensus",
        /// The chair decided.
        Chair = "chair",
        /// A step of procedure.
        Procedural = "procedural",
        /// Votes were counted, which decides nothing here: a record that states it is refused with the reason.
        #[schemars(skip)]
        Vote = "vote",
    }
}

/// A holder of a role.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Holder {
    /// The participant.
    pub who: Text<Pid>,
    /// From when on.
    pub from: Text<Moment>,
    /// The first moment after it.
    pub until: Option<Text<Moment>>,
    /// Whether the parent group appointed, which then ends it too.
    pub by_parent: bool,
}

impl Holder {
    /// Whether this is `pid`, whose time is not over at `now`; it may still have to begin.
    pub(crate) fn is_to_serve(&self, pid: &Pid, now: Moment) -> bool {
        self.who.0 == *pid && self.until.is_none_or(|until| now < until.0)
    }
}

/// The state of a role: everybody who ever held it, in the order of appointment.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Role {
    /// The holders.
    pub holders: Vec<Holder>,
}

impl Role {
    /// The most appointments to one role.
    pub const HOLDERS_MAX: usize = 256;

    /// Whether `pid` holds the role at `time`.
    pub fn is_held_by(&self, pid: &Pid, time: Moment) -> bool {
        self.held_at(time).any(|holder| holder.who.0 == *pid)
    }

    /// Who holds the role at `time`.
    pub fn held_at(&self, time: Moment) -> impl Iterator<Item = &Holder> {
        self.holders
            .iter()
            .filter(move |holder| holder.from.0 <= time && holder.until.is_none_or(|until| time < until.0))
    }
}

/// What one participant was ever appointed to, so that a change of affiliation finds it.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Duties {
    /// The subjects of the roles within the group, such as `role/editor/D1.1`, in the order of appointment.
    pub paths: Vec<String>,
}

impl Duties {
    /// The most roles that one participant is appointed to over the years.
    pub const MAX: usize = 128;
}

/// What stands behind the key with which an organisation signs: the state of `organization/<id>/keys`.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct SpareKeys {
    /// The spare keys, oldest first.
    pub spares: Keys,
    /// New keys that are not in force yet.
    pub waiting: Option<WaitingKeys>,
}

/// New keys for which too few have signed to put them in force at once.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct WaitingKeys {
    /// The key to come.
    pub key: String,
    /// The spare key to come.
    pub spare: String,
    /// Who vouches for them, beside their holder.
    pub vouching: BTreeSet<Text<Name>>,
    /// Whether the holder's own keys are suspended until then.
    pub suspends: bool,
    /// When they were asked for.
    pub asked: Text<Moment>,
    /// When they come into force, once they were confirmed.
    pub from: Option<Text<Moment>>,
}

impl SpareKeys {
    /// The subject, for the organisation `who`.
    pub fn subject(who: &Name) -> Option<Subject> {
        Subject::parse(&format!("organization/{who}/keys"))
    }

    /// The new keys that are not in force at `time`, and can still be stopped.
    pub fn waiting_at(&self, time: Moment) -> Option<&WaitingKeys> {
        self.waiting.as_ref().filter(|waiting| waiting.from.is_none_or(|from| time < from.0))
    }
}

/// The last time that somebody left the group.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Leave {
    /// When, by ledger time.
    pub left: Text<Moment>,
    /// Whether they said so themselves.
    pub is_own: bool,
    /// When they came back.
    pub returned: Option<Text<Moment>>,
}

/// The secretariat's word that a joining record may be taken.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Admission {
    /// The record that has admitted it.
    pub by: Text<Digest>,
}

impl Admission {
    /// Where that of a joining record stands within its group.
    pub fn path(joining: &Digest) -> String {
        format!("admission/{}", joining.to_hex())
    }
}
