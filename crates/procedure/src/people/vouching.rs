//! New keys of organisations: two of three sign for them, since whoever has one key may have stolen it.
//!
//! The three are the key that an organisation signs with, its spare, which lies in a safe, and a surety: the secretariat,
//! for the secretariat the parent group, and for the parent group operators of a quorum of the seats. With the spare
//! among them new keys are in force at once. Without it the holder has 15 days to object, and where both own keys are
//! lost or stolen, surety and operators vouch together.

use std::collections::BTreeSet;

use plenary_core::{entry::Finding, record::Name, signature::MemberKey, subject::Subject, time::Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    people::key::KeyReason,
    record::{
        capacity::Capacity,
        refusal::{Refusal, record::RecordRefusal},
    },
    rules,
    state::{
        people::{Ending, Keys, Organization, SpareKeys, WaitingKeys},
        validators::Validators,
    },
    validators,
    values::{
        edition::Edition,
        text::{Text, words},
    },
};

record_types! {
    /// Replaces the keys of an organisation, for which two of three sign.
    KEY_REPLACE "key.replace" Ledger [
        [Organization Spare NewKey NewSpare] [Secretariat Spare NewKey NewSpare] [Parent Spare NewKey NewSpare]
        [Operator Spare NewKey NewSpare] [Organization Secretariat NewKey NewSpare] [Organization Parent NewKey NewSpare]
        [Organization Operator NewKey NewSpare] [Secretariat Operator NewKey NewSpare] [Parent Operator NewKey NewSpare]
        [Operator NewKey NewSpare] [Secretariat Validator NewKey NewSpare]
    ] KeyReplace => replace { several: Some(Capacity::Operator), since: Edition::Two };
    /// Takes back that one vouched for new keys that are not in force yet.
    KEY_WITHDRAW "key.withdraw" Ledger [[Secretariat] [Parent] [Operator]] KeyWithdraw => withdraw { since: Edition::Two };
}

/// How long new keys wait before they can be confirmed, in milliseconds: longer than an office is closed over a holiday.
pub const WAIT_MS: u64 = 14 * DAY_MS;

/// How long confirmed keys wait, so that no wait runs out while the ledger stands still.
pub const CONFIRMED_MS: u64 = DAY_MS;

/// The most keys of an organisation whose surety and operators vouch for another: a thief may have used up its own share.
const RESTORED_MAX: usize = 2 * Keys::MAX;

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// Body of `key.replace`: new keys of an organisation, both of which sign as well.
///
/// Where the spare is not among those who sign, the same record is signed and sent once more, 14 days later at the
/// earliest, and the keys are in force a day after that one.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyReplace {
    /// The organisation.
    #[schemars(example = &"swisscom")]
    pub who: Text<Name>,
    /// The new key, as OpenSSH writes it and without a comment.
    pub key: Text<MemberKey>,
    /// The new spare key, whose file belongs into a safe: the one before has left it.
    pub spare: Text<MemberKey>,
    /// Why.
    #[schemars(example = &"lost")]
    pub reason: KeyReason,
}

/// Body of `key.withdraw`: the signer vouches no more for the new keys of an organisation.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyWithdraw {
    /// The organisation whose new keys wait.
    #[schemars(example = &"swisscom")]
    pub who: Text<Name>,
}

/// What those who signed can do together.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Force {
    /// The keys are in force at once.
    Now,
    /// They wait, and the present ones sign meanwhile.
    Later,
    /// They wait, and the present ones sign nothing: a thief may have put them there.
    LaterAndSuspends,
}

/// The state of the organisation's spare keys.
fn spare_keys(act: &mut Act<'_>, who: &Name) -> Result<(Subject, SpareKeys), Stop> {
    let organization = act.organization_subject(who)?;
    let subject = SpareKeys::subject(who).ok_or(RecordRefusal::Unknown(organization))?;
    let state = act.load::<SpareKeys>(&subject)?.unwrap_or_default();
    Ok((subject, state))
}

/// Rule L17.
pub(crate) fn replace(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyReplace = act.body()?;
    let who = &body.who.0;
    let subject = act.organization_subject(who)?;
    let mut organization = act.require::<Organization>(&subject)?;
    let (spare_subject, mut behind) = spare_keys(act, who)?;
    act.check_new_key(who, &body.key.0)?;
    if !act.is_proven(Capacity::NewSpare, who, &body.spare.0) {
        return Err(RecordRefusal::Field { field: "spare", problem: "is not the key that signs as new-spare" }.into());
    }
    let (key, spare) = (body.key.to_string(), body.spare.to_string());
    let is_known =
        |key: &str| organization.keys.has(key) || organization.node_of(key).is_some() || behind.spares.has(key);
    let is_it = |waiting: &WaitingKeys| waiting.from.is_none() && waiting.key == key && waiting.spare == spare;
    let is_awaited = behind.waiting.as_ref().is_some_and(is_it);
    if key == spare || (!is_awaited && (is_known(&key) || is_known(&spare))) {
        return Err(RecordRefusal::Field { field: "key", problem: "was this holder's before" }.into());
    }
    let force = force(act, who, &organization, &behind)?;
    let now = act.time();
    let vouching: BTreeSet<Text<Name>> =
        act.signatories().iter().filter(|signatory| signatory.who != *who).map(|it| Text(it.who.clone())).collect();
    let from = match force {
        Force::Now => {
            take_back(&mut organization, &mut behind, now);
            Some(now)
        }
        Force::Later | Force::LaterAndSuspends => {
            let suspends = force == Force::LaterAndSuspends;
            confirm(
                &mut organization,
                &mut behind,
                WaitingKeys { key, spare, vouching: vouching.clone(), suspends, asked: Text(now), from: None },
                who,
            )?
        }
    };
    if let Some(from) = from {
        organization.keys.end(None, from, Ending::Replaced);
        behind.spares.end(None, from, Ending::Replaced);
        let most = if force == Force::LaterAndSuspends { RESTORED_MAX } else { Keys::MAX };
        if !organization.keys.add_up_to(most, &body.key.0, from) || !behind.spares.add_up_to(most, &body.spare.0, from)
        {
            return Err(RecordRefusal::Full(subject).into());
        }
    }
    let vouching = words(vouching.iter().map(ToString::to_string));
    let from = from.map_or_else(|| "not before they are confirmed".to_owned(), |from| from.to_string());
    act.find(&rules::L17, Finding::Met, [("in_force_from", from.into()), ("vouched_by", vouching.into())]);
    act.put(subject, organization);
    act.put(spare_subject, behind);
    Ok(())
}

/// What those who signed can do for the keys of `who`.
fn force(act: &mut Act<'_>, who: &Name, organization: &Organization, behind: &SpareKeys) -> Result<Force, Stop> {
    let now = act.time();
    let signed = |capacity| act.signed_as(capacity).cloned();
    let spare = signed(Capacity::Spare);
    if let Some(spare) = &spare
        && (spare.who != *who || !behind.spares.is_in_force(&spare.key, now))
    {
        return Err(RecordRefusal::UnknownKey(spare.who.clone()).into());
    }
    let own = signed(Capacity::Organization);
    if let Some(own) = own.as_ref().filter(|own| own.who != *who) {
        return Err(RecordRefusal::NotYours { who: own.who.clone() }.into());
    }
    let (_, validators) = Validators::load(act)?;
    if let Some(validator) = act.signed_as(Capacity::Validator) {
        let is_its = validators.present.seat(&validator.who).is_some_and(|seat| seat.organization.0 == *who);
        let is_first = organization.keys.periods().is_empty();
        return if is_its && is_first {
            Ok(Force::Now)
        } else {
            Err(RecordRefusal::NotYours { who: validator.who.clone() }.into())
        };
    }
    let surety = surety_of(organization);
    let is_vouched = act.signed_as(surety).is_some();
    let has_operators = act.signed_as(Capacity::Operator).is_some();
    if has_operators {
        if act.signatories().iter().any(|signatory| signatory.capacity == Capacity::Operator && signatory.who == *who) {
            return Err(RecordRefusal::NotYours { who: who.clone() }.into());
        }
        validators::check_operators(act, &validators.present)?;
    }
    match (spare.is_some(), own.is_some(), is_vouched, has_operators) {
        (true, true, _, _) | (true, _, true, _) => Ok(Force::Now),
        (false, true, true, _) => Ok(Force::Later),
        (false, false, true, true) => Ok(Force::LaterAndSuspends),
        _ => Err(RecordRefusal::SignerMissing { record_type: act.record_type(), needed: surety }.into()),
    }
}

/// Who vouches for an organisation's keys.
fn surety_of(organization: &Organization) -> Capacity {
    let stands = |capacity: Capacity| organization.standing.iter().any(|role| role.0.as_str() == capacity.as_str());
    if stands(Capacity::Parent) {
        Capacity::Operator
    } else if stands(Capacity::Secretariat) {
        Capacity::Parent
    } else {
        Capacity::Secretariat
    }
}

/// When keys that wait come into force, if this record confirms them; otherwise they begin to wait.
fn confirm(
    organization: &mut Organization,
    behind: &mut SpareKeys,
    asked: WaitingKeys,
    who: &Name,
) -> Result<Option<Moment>, Refusal> {
    let now = asked.asked.0;
    if let Some(waiting) = behind.waiting_at(now) {
        let is_same = waiting.key == asked.key
            && waiting.spare == asked.spare
            && waiting.vouching == asked.vouching
            && waiting.suspends == asked.suspends;
        let earliest = waiting.asked.0.plus_ms(WAIT_MS);
        if is_same && waiting.from.is_none() && earliest <= now {
            let from = now.plus_ms(CONFIRMED_MS);
            behind.waiting = Some(WaitingKeys { from: Some(Text(from)), ..waiting.clone() });
            return Ok(Some(from));
        }
        // Nobody puts off by new requests what others have vouched for against the organisation's own keys.
        if is_same || (waiting.suspends && !asked.suspends) {
            return Err(RecordRefusal::KeysWait { who: who.clone(), earliest }.into());
        }
    }
    take_back(organization, behind, now);
    if asked.suspends {
        organization.keys.end(None, now, Ending::Suspended);
        behind.spares.end(None, now, Ending::Suspended);
    }
    behind.waiting = Some(asked);
    Ok(None)
}

/// Takes back what waits, unless it is in force.
fn take_back(organization: &mut Organization, behind: &mut SpareKeys, now: Moment) {
    let Some(waiting) = behind.waiting.take() else { return };
    match waiting.from {
        Some(from) if from.0 <= now => return,
        Some(from) => {
            organization.keys.undo(from.0, Ending::Replaced);
            behind.spares.undo(from.0, Ending::Replaced);
        }
        None => {}
    }
    if waiting.suspends {
        organization.keys.undo(waiting.asked.0, Ending::Suspended);
        behind.spares.undo(waiting.asked.0, Ending::Suspended);
    }
}

/// Rule L17.
pub(crate) fn withdraw(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyWithdraw = act.body()?;
    let subject = act.organization_subject(&body.who.0)?;
    let mut organization = act.require::<Organization>(&subject)?;
    let (spare_subject, mut behind) = spare_keys(act, &body.who.0)?;
    let (now, signer) = (act.time(), act.actor()?.who);
    if !behind.waiting_at(now).is_some_and(|waiting| waiting.vouching.contains(&Text(signer.clone()))) {
        return Err(RecordRefusal::NotYours { who: signer }.into());
    }
    take_back(&mut organization, &mut behind, now);
    act.find(&rules::L17, Finding::Noted, [("withdrawn_by", signer.to_string().into())]);
    act.put(subject, organization);
    act.put(spare_subject, behind);
    Ok(())
}
