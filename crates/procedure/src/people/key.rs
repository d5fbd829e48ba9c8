//! Members' keys: which key is in force when, its replacement and its revocation.

use std::collections::BTreeMap;

use plenary_core::{entry::Finding, record::Name, signature::MemberKey, time::Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    people::role,
    record::{capacity::Capacity, refusal::record::RecordRefusal},
    rules,
    state::{
        people::{Ending, Keys, Organization, Participant},
        validators::Validators,
    },
    values::{
        edition::Edition,
        text::{Pid, Text},
    },
};

record_types! {
    /// Puts a new key in force.
    KEY_ROTATE "key.rotate" Either [[Participant NewKey] [Organization NewKey] [Secretariat NewKey] [Parent NewKey]] KeyRotate => rotate { until: Until::Ever };
    /// Ends a key.
    KEY_REVOKE "key.revoke" Either [[Participant] [Organization] [Secretariat] [Parent]] KeyRevoke => revoke { until: Until::Ever, later: Some((Edition::Two, &[Capacity::Participant, Capacity::OtherKey])) };
    /// Puts a new key in force for who lost the old one.
    KEY_RECOVER "key.recover" Group [[Secretariat Organization] [Secretariat NewKey] [Secretariat Parent]] KeyRecover => recover { until: Until::Ever };
    /// Puts the key of a node in force, which signs for its organisation what the node attests.
    KEY_ENTRUST "key.entrust" Ledger [[Organization NewKey] [Secretariat NewKey] [Parent NewKey]] KeyEntrust => entrust;
}

/// How long a key has been in force before it helps to end another, in milliseconds: 14 days.
const SETTLED_MS: u64 = 14 * 24 * 60 * 60 * 1_000;

/// Body of `key.rotate`: puts a new key in force, which signs as well.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRotate {
    /// Whose key: a participant's pid or an organisation's id.
    #[schemars(example = &"00000000000000000000000000000001")]
    pub who: Text<Name>,
    /// The new key, as OpenSSH writes it and without a comment.
    pub key: Text<MemberKey>,
    /// Why.
    pub reason: KeyReason,
}

/// Body of `key.revoke`: ends a key.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRevoke {
    /// Whose key: a participant's pid or an organisation's id.
    #[schemars(example = &"00000000000000000000000000000001")]
    pub who: Text<Name>,
    /// The key to end.
    pub key: Text<MemberKey>,
    /// Why.
    #[schemars(example = &"lost")]
    pub reason: KeyReason,
}

/// Body of `key.recover`: puts a new key in force for a participant who lost the old one.
///
/// The organisation that the participant belongs to confirms who asks. Where
/// there is none, or it has no key, the holder of the new key signs instead.
/// For who chairs the group or may come to, the parent group confirms: the
/// secretariat, which signs here, countersigns what the chair determines.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyRecover {
    /// Whose key; the pid stays.
    pub who: Text<Pid>,
    /// The new key, as OpenSSH writes it and without a comment.
    pub key: Text<MemberKey>,
    /// `lost` or `compromised`; what is planned is a `key.rotate`.
    #[schemars(example = &"lost")]
    pub reason: KeyReason,
}

/// Body of `key.entrust`: puts the key of a node in force in place of the one before.
///
/// It signs for the organisation what the node attests, such as that it erased,
/// and nothing else: a node that is broken into lends nobody the organisation's voice.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyEntrust {
    /// The organisation that runs the node.
    #[schemars(example = &"swisscom")]
    pub who: Text<Name>,
    /// The node, by the name that its operator gives it.
    #[schemars(example = &"geneva-1")]
    pub node: Text<Name>,
    /// The node's key, as OpenSSH writes it and without a comment.
    pub key: Text<MemberKey>,
}

/// Why a key ends.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum KeyReason {
    /// As planned.
    Routine,
    /// It is lost.
    Lost,
    /// Somebody else may hold it.
    Compromised,
    /// Its holder has left.
    Left,
}

/// A participant or an organisation, as the holder of keys.
pub(crate) enum Holder {
    Participant(Pid, Participant),
    Organization(Name, Organization),
}

impl Holder {
    pub(crate) fn load(act: &mut Act<'_>, who: &Name) -> Result<Self, Stop> {
        match Pid::parse(who.as_str()) {
            Some(pid) => {
                let subject = act.participant_subject(&pid)?;
                Ok(Self::Participant(pid, act.require(&subject)?))
            }
            None => {
                let subject = act.organization_subject(who)?;
                Ok(Self::Organization(who.clone(), act.require(&subject)?))
            }
        }
    }

    pub(crate) fn keys(&mut self) -> &mut Keys {
        match self {
            Self::Participant(_, participant) => &mut participant.keys,
            Self::Organization(_, organization) => &mut organization.keys,
        }
    }

    /// Revokes a key, also that of a node; whether it was in force.
    fn end(&mut self, key: &str, at: Moment) -> bool {
        let nodes = match self {
            Self::Participant(..) => None,
            Self::Organization(_, organization) => Some(&mut organization.nodes),
        };
        let mut ended = false;
        for keys in nodes.into_iter().flat_map(BTreeMap::values_mut) {
            ended |= keys.end(Some(key), at, Ending::Revoked);
        }
        self.keys().end(Some(key), at, Ending::Revoked) || ended
    }

    pub(crate) fn store(self, act: &mut Act<'_>) -> Result<(), Stop> {
        match self {
            Self::Participant(pid, participant) => {
                let subject = act.participant_subject(&pid)?;
                act.put(subject, participant);
            }
            Self::Organization(who, organization) => {
                let subject = act.organization_subject(&who)?;
                act.put(subject, organization);
            }
        }
        Ok(())
    }
}

/// The holder signs for itself; the secretariat may sign for a participant or an
/// organisation without a standing role, but puts no participant's key in force
/// by itself: that is `key.recover`. Nor does it touch the key of who runs a
/// validator: with the keys of others it could change the validators alone.
fn check_signer(act: &mut Act<'_>, who: &Name, holder: &Holder) -> Result<(), Stop> {
    let is_standing = match holder {
        Holder::Organization(_, organization) => !organization.standing.is_empty() || runs_a_validator(act, who)?,
        Holder::Participant(..) => false,
    };
    for signatory in act.signatories().iter().filter(|signatory| signatory.capacity != Capacity::NewKey) {
        let is_secretariat = signatory.capacity == Capacity::Secretariat && !is_standing;
        if signatory.who != *who && !is_secretariat {
            return Err(RecordRefusal::NotYours { who: signatory.who.clone() }.into());
        }
    }
    Ok(())
}

/// From edition 2 on, whoever has stolen an organisation's key, or the secretariat's, puts no other one in its place.
///
/// An organisation that has no key yet gets its first one from the secretariat, unless it runs a validator.
fn check_alone(act: &mut Act<'_>, who: &Name, holder: &Holder) -> Result<(), Stop> {
    let Holder::Organization(_, organization) = holder else { return Ok(()) };
    if !act.since(Edition::Two) || (organization.keys.periods().is_empty() && !runs_a_validator(act, who)?) {
        return Ok(());
    }
    Err(RecordRefusal::OneKey(who.clone()).into())
}

/// Whether a key that an organisation has added is ended by itself, or by the key that it was added to.
fn ends_further_key(act: &Act<'_>, holder: &Holder, key: &str) -> bool {
    let Holder::Organization(who, Organization { keys, .. }) = holder else { return false };
    let Some(first) = keys.in_force(act.time()).next() else { return false };
    let is_further = keys.in_force(act.time()).any(|period| period.key == key && first.from < period.from);
    is_further && act.signatories().iter().all(|it| it.who == *who && (it.key == key || it.key == first.key))
}

/// Rule L22: whoever has stolen one key of a person, and added a second, does not lock that person out.
fn check_two_keys(act: &Act<'_>, holder: &Holder, key: &str) -> Result<(), RecordRefusal> {
    let (Holder::Participant(_, Participant { keys, .. }), Some(own)) = (holder, act.signed_as(Capacity::Participant))
    else {
        return Ok(());
    };
    let now = act.time();
    if !act.since(Edition::Two) || own.key == key || !keys.is_in_force(key, now) {
        return Ok(());
    }
    let signing = keys.in_force(now).filter(|period| act.signatories().iter().any(|it| it.key == period.key));
    let settled = signing.filter(|period| period.from.0.plus_ms(SETTLED_MS) <= now);
    if settled.count() < 2 { Err(RecordRefusal::TwoKeys) } else { Ok(()) }
}

pub(crate) fn runs_a_validator(act: &mut Act<'_>, who: &Name) -> Result<bool, Stop> {
    let (_, validators) = Validators::load(act)?;
    Ok(validators.present.seats_run_by(who) > 0)
}

pub(crate) fn rotate(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyRotate = act.body()?;
    let mut holder = Holder::load(act, &body.who.0)?;
    check_signer(act, &body.who.0, &holder)?;
    check_alone(act, &body.who.0, &holder)?;
    if let (Holder::Participant(..), Some(secretariat)) = (&holder, act.signed_as(Capacity::Secretariat)) {
        return Err(RecordRefusal::NotYours { who: secretariat.who.clone() }.into());
    }
    act.check_new_key(&body.who.0, &body.key.0)?;
    let is_node_s = match &holder {
        Holder::Participant(..) => false,
        Holder::Organization(_, organization) => organization.node_of(&body.key.to_string()).is_some(),
    };
    let now = act.time();
    // A key replaces itself, and none of the others that its holder has.
    let own = act.signed_as(Capacity::Participant).filter(|_| act.since(Edition::Two));
    let keys = holder.keys();
    keys.end(own.map(|signatory| signatory.key.as_str()), now, Ending::Replaced);
    if is_node_s || !keys.add(&body.key.0, now) {
        return Err(RecordRefusal::Field { field: "key", problem: "was this holder's before" }.into());
    }
    act.find(&rules::R22, Finding::Noted, [("in_force_from", now.to_string().into())]);
    holder.store(act)
}

pub(crate) fn revoke(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyRevoke = act.body()?;
    let mut holder = Holder::load(act, &body.who.0)?;
    check_signer(act, &body.who.0, &holder)?;
    // The key of a node attests, and nothing else.
    let is_node_s = matches!(&holder, Holder::Organization(_, it) if it.node_of(&body.key.to_string()).is_some());
    if !is_node_s && !ends_further_key(act, &holder, &body.key.to_string()) {
        check_alone(act, &body.who.0, &holder)?;
    }
    check_two_keys(act, &holder, &body.key.to_string())?;
    let now = act.time();
    if !holder.end(&body.key.to_string(), now) {
        return Err(RecordRefusal::Field { field: "key", problem: "is not in force" }.into());
    }
    act.find(&rules::R22, Finding::Noted, [("in_force_until", now.to_string().into())]);
    holder.store(act)
}

/// Rule R22; the organisation's own keys stay as they are.
pub(crate) fn entrust(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyEntrust = act.body()?;
    let subject = act.organization_subject(&body.who.0)?;
    let mut organization = act.require::<Organization>(&subject)?;
    check_signer(act, &body.who.0, &Holder::Organization(body.who.0.clone(), organization.clone()))?;
    act.check_new_key(&body.who.0, &body.key.0)?;
    let key = body.key.to_string();
    if organization.keys.has(&key) || organization.node_of(&key).is_some() {
        return Err(RecordRefusal::Field { field: "key", problem: "was this holder's before" }.into());
    }
    let is_one_more = !organization.nodes.contains_key(&body.node);
    let keys: usize = organization.nodes.values().map(|keys| keys.periods().len()).sum();
    if (Organization::NODES_MAX <= organization.nodes.len() && is_one_more) || Organization::NODE_KEYS_MAX <= keys {
        return Err(RecordRefusal::Full(subject).into());
    }
    let now = act.time();
    let keys = organization.nodes.entry(body.node.clone()).or_default();
    keys.end(None, now, Ending::Replaced);
    if !keys.add(&body.key.0, now) {
        return Err(RecordRefusal::Full(subject).into());
    }
    let facts = [("node", body.node.to_string().into()), ("in_force_from", now.to_string().into())];
    act.find(&rules::R22, Finding::Noted, facts);
    act.put(subject, organization);
    Ok(())
}

/// Rule R22; the old keys end, and the pid stays.
pub(crate) fn recover(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyRecover = act.body()?;
    if !matches!(body.reason, KeyReason::Lost | KeyReason::Compromised) {
        let problem = "is neither lost nor compromised: who holds the key signs key.rotate";
        return Err(RecordRefusal::Field { field: "reason", problem }.into());
    }
    let mut participant = act.participant(&body.who.0)?;
    let confirmed_by = check_confirmation(act, &body, &participant)?;
    let now = act.time();
    participant.keys.end(None, now, Ending::Replaced);
    if !participant.keys.add(&body.key.0, now) {
        return Err(RecordRefusal::Field { field: "key", problem: "was this holder's before" }.into());
    }
    let facts = [("confirmed_by", confirmed_by.to_string().into()), ("in_force_from", now.to_string().into())];
    act.find(&rules::R22, Finding::Met, facts);
    let subject = act.participant_subject(&body.who.0)?;
    act.put(subject, participant);
    Ok(())
}

/// Who confirms, beside the secretariat: the parent group, which alone does for who leads the group; else the
/// organisation, or who holds the new key where no organisation could.
fn check_confirmation(act: &mut Act<'_>, body: &KeyRecover, participant: &Participant) -> Result<Name, Stop> {
    if let Some(parent) = act.signed_as(Capacity::Parent) {
        return Ok(parent.who.clone());
    }
    if role::leads(act, &body.who.0)? {
        return Err(RecordRefusal::SignerMissing { record_type: act.record_type(), needed: Capacity::Parent }.into());
    }
    let mut could_confirm = None;
    if let Some(organization) = &participant.organization {
        let subject = act.organization_subject(&organization.0)?;
        let is_secretariat = organization == &act.group()?.secretariat;
        let keys = act.require::<Organization>(&subject)?.keys;
        // The secretariat gives a first key alone, and a thief of its key would confirm with that one.
        let first = keys.periods().first().map(|period| period.from.0);
        let is_newer = participant.keys.periods().last().map(|period| period.from.0) < first;
        let is_doubtful = is_newer && act.since(Edition::Two);
        could_confirm = (keys.is_held() && !is_secretariat && !is_doubtful).then_some(organization);
    }
    match (act.signed_as(Capacity::Organization), could_confirm) {
        (Some(signatory), Some(organization)) if signatory.who == organization.0 => Ok(signatory.who.clone()),
        (Some(signatory), _) => Err(RecordRefusal::NotYours { who: signatory.who.clone() }.into()),
        (None, Some(_)) => {
            let needed = Capacity::Organization;
            Err(RecordRefusal::SignerMissing { record_type: act.record_type(), needed }.into())
        }
        // The secretariat and whoever holds the new key may be one.
        (None, None) if act.since(Edition::Two) => {
            Err(RecordRefusal::SignerMissing { record_type: act.record_type(), needed: Capacity::Parent }.into())
        }
        (None, None) => {
            act.check_new_key(body.who.0.as_name(), &body.key.0)?;
            Ok(body.who.0.as_name().clone())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(number: u8) -> MemberKey {
        MemberKey::of(&ed25519_dalek::SigningKey::from_bytes(&[number; 32]))
    }

    fn moment(text: &str) -> Moment {
        Moment::parse(text).unwrap()
    }

    #[test]
    fn a_key_signs_until_it_ends() {
        let (who, end) = (Name::parse("caict").unwrap(), moment("2018-01-01T00:00:00Z"));
        let mut keys = Keys::new(&key(1), moment("2017-01-01T00:00:00Z"));
        assert!(keys.end(None, end, Ending::Replaced));
        let check = |time: &str| keys.check(&who, &key(1).to_string(), moment(time));
        assert_eq!(check("2017-12-31T23:59:59Z"), Ok(()));
        assert_eq!(
            check("2018-01-01T00:00:00Z"),
            Err(RecordRefusal::KeyReplaced { who: who.clone(), since: end }.into())
        );
    }

    #[test]
    fn a_holder_has_so_many_keys() {
        let from = moment("2017-01-01T00:00:00Z");
        let mut keys = Keys::default();
        let taken = (0..=64).filter(|number| keys.add(&key(*number), from)).count();
        assert_eq!((taken, keys.periods().len()), (64, 64));
    }
}
