//! Preparations: the keys that a validator publishes before the epoch in which they are used.
//!
//! Cosigning keys are fresh in every epoch, so that a checkpoint belongs to one
//! epoch alone and an old key, once deleted, can sign no other past. They are
//! published in advance, so that a change of validators waits for nobody.

use plenary_core::{
    entry::Finding,
    keys::ValidatorKey,
    note::{CosignerKey, LogKey},
    policy::Policy,
    record::Name,
    seat::{Proofs, SeatKeys},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::{
        capacity::Capacity,
        refusal::{Refusal, record::RecordRefusal, validators::ValidatorRefusal},
    },
    rules,
    state::validators::{Epoch, Prepared, Seat, Validators},
    values::{
        edition::Edition,
        fields::in_order,
        text::{PublicKey, RawSignature, Text},
    },
};

record_types! {
    /// Publishes a validator's keys for the next epoch.
    VALIDATORS_PREPARE "validators.prepare" Ledger [[Operator] [Organization Operator]] ValidatorsPrepare => prepare { later: Some((Edition::Two, &[Capacity::Validator])) };
}

/// Body of `validators.prepare`: a validator's keys for the next epoch, each of which signs for all.
///
/// Who runs a validator already signs as `operator`; another organisation signs as `organization`, with an operator.
/// From edition 2 of the rules on a validator in office signs for itself, and has only a new key for cosignatures.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ValidatorsPrepare {
    /// The validator's name.
    #[schemars(example = &"operator-b")]
    pub validator: Text<Name>,
    /// The organisation that runs it, which signs.
    #[schemars(example = &"operator-b")]
    pub organization: Text<Name>,
    /// The key that signs what makes blocks final; that of a validator in office may stay.
    #[schemars(example = &"84b435a9512d7c2eef6273e8091c29e31b8b9364e80c63287a91e2c8897c7b90")]
    pub key: Text<PublicKey>,
    /// The key that names the node to other nodes; it may stay.
    #[schemars(example = &"5a702a55c401c2f572104193a1f2447a7c6456dc5c544fc0cd84d7238ec293d2")]
    pub peer: Text<PublicKey>,
    /// The key of the checkpoint's own line, as a policy writes it; it may stay.
    #[schemars(example = &"plenary.example/ledger+b19285c0+AehJ0Hf4eMIBiSwEuT+qrROpA1xHn0Vu17MFWLEXsKVn")]
    pub log: Text<LogKey>,
    /// The key for cosignatures, as a policy writes it; a new one.
    #[schemars(example = &"plenary.example/ledger/validator/borealis+a3a33837+BALtSLlVALHfumrjlqqjfvves/7lqxt3KvZVhcyH0QAB")]
    pub cosigner: Text<CosignerKey>,
    /// The signature of each of the four keys over all of them.
    pub proofs: KeyProofs,
}

/// A signature of each key over all four, in base64.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct KeyProofs {
    /// Of `key`.
    pub key: Text<RawSignature>,
    /// Of `peer`.
    pub peer: Text<RawSignature>,
    /// Of `log`.
    pub log: Text<RawSignature>,
    /// Of `cosigner`.
    pub cosigner: Text<RawSignature>,
}

impl KeyProofs {
    /// The proofs that `SeatKeys` gives.
    pub fn of(proofs: Proofs) -> Self {
        let [key, peer, log, cosigner] = proofs.map(|proof| Text(RawSignature::from_bytes(proof)));
        Self { key, peer, log, cosigner }
    }

    /// The proofs, as `SeatKeys::unproven` takes them.
    pub fn raw(&self) -> Proofs {
        [&self.key, &self.peer, &self.log, &self.cosigner].map(|proof| *proof.0.as_bytes())
    }
}

impl ValidatorsPrepare {
    fn keys(&self) -> Option<SeatKeys> {
        Some(SeatKeys {
            name: self.validator.0.clone(),
            organization: self.organization.0.clone(),
            key: ValidatorKey::from_bytes(*self.key.0.as_bytes())?,
            peer: *self.peer.0.as_bytes(),
            log: self.log.0.clone(),
            cosigner: self.cosigner.0.clone(),
        })
    }

    fn prepared(self) -> Prepared {
        let Self { validator: name, organization, key, peer, log, cosigner, .. } = self;
        Prepared { seat: Seat { name, organization, key, peer }, log, cosigner }
    }
}

/// Rule L13.
pub(crate) fn prepare(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ValidatorsPrepare = act.body()?;
    let (subject, mut validators) = Validators::load(act)?;
    check_owner(act, &body, &validators)?;
    let unproven = |key| ValidatorRefusal::KeyUnproven { validator: body.validator.0.clone(), key };
    let keys = body.keys().ok_or_else(|| unproven("key"))?;
    if let Some(key) = keys.unproven(&act.context().ledger, &body.proofs.raw()) {
        return Err(unproven(key).into());
    }
    check_origin(&body, &validators.present)?;
    if validators.has_spent(body.cosigner.0.public()) {
        return Err(ValidatorRefusal::KeySpent { validator: body.validator.0 }.into());
    }
    check_own(&keys, &validators)?;
    let is_seated = |name: &Text<Name>| {
        let epochs = [Some(&validators.present), validators.next.as_ref()];
        epochs.into_iter().flatten().any(|epoch| epoch.seat(&name.0).is_some())
    };
    if !is_seated(&body.validator) && !validators.prepared.contains_key(&body.validator) {
        // There is room for every validator in office, whatever others publish: a change names new keys of each.
        let fresh = || validators.prepared.iter().filter(|(name, _)| !is_seated(name));
        let of_one = fresh().filter(|(_, prepared)| prepared.seat.organization == body.organization).count();
        if Validators::FRESH_MAX <= fresh().count() || Validators::FRESH_OF_ONE_MAX <= of_one {
            return Err(RecordRefusal::Full(subject).into());
        }
    }
    let facts =
        [("validator", body.validator.to_string().into()), ("cosigner", body.cosigner.0.name().as_str().into())];
    act.find(&rules::L13, Finding::Noted, facts);
    let name = body.validator.clone();
    validators.prepared.insert(name, body.prepared());
    act.put(subject, validators);
    Ok(())
}

/// A validator's keys are published by who runs it: nobody takes over another's name.
fn check_owner(act: &Act<'_>, body: &ValidatorsPrepare, validators: &Validators) -> Result<(), Stop> {
    if let Some(validator) = act.signed_as(Capacity::Validator) {
        let who = validator.who.clone();
        let seat = validators.present.seat(&who).filter(|_| who == body.validator.0);
        // Whoever has stolen a node's key gets no seat for another key with it.
        let is_as_before =
            |seat: &Seat| (&seat.organization, seat.key, seat.peer) == (&body.organization, body.key, body.peer);
        return if seat.is_some_and(is_as_before) { Ok(()) } else { Err(RecordRefusal::NotYours { who }.into()) };
    }
    let publisher = act.signed_as(Capacity::Organization).or_else(|| act.signed_as(Capacity::Operator));
    let publisher = publisher.map(|signatory| signatory.who.clone());
    let held = [Some(&validators.present), validators.next.as_ref()].into_iter().flatten();
    let mut owners: Vec<&Name> =
        held.filter_map(|epoch| epoch.seat(&body.validator.0)).map(|seat| &seat.organization.0).collect();
    owners.extend(validators.prepared.get(&body.validator).map(|prepared| &prepared.seat.organization.0));
    owners.push(&body.organization.0);
    match publisher {
        Some(who) if owners.iter().all(|owner| **owner == who) => Ok(()),
        Some(who) => Err(RecordRefusal::NotYours { who }.into()),
        None => {
            let needed = Capacity::Operator;
            Err(RecordRefusal::SignerMissing { record_type: act.record_type(), needed }.into())
        }
    }
}

/// Both keys can stand in a policy of this ledger.
fn check_origin(body: &ValidatorsPrepare, present: &Epoch) -> Result<(), Refusal> {
    let policy = present.policy();
    let origin = policy.as_ref().map(Policy::origin);
    if origin.is_some_and(|origin| origin != body.log.0.name()) {
        return Err(RecordRefusal::Field { field: "log", problem: "is not named as the log's origin" }.into());
    }
    if origin.is_some_and(|origin| origin == body.cosigner.0.name()) {
        return Err(RecordRefusal::Field { field: "cosigner", problem: "is named as the log's origin" }.into());
    }
    Ok(())
}

/// No two of the keys are one, and none is another validator's.
fn check_own(keys: &SeatKeys, validators: &Validators) -> Result<(), Refusal> {
    let shared = |key: &'static str| ValidatorRefusal::KeyShared { validator: keys.name.clone(), key };
    let publics = keys.publics();
    let names = ["key", "peer", "log", "cosigner"];
    for (at, (name, public)) in names.into_iter().zip(publics).enumerate() {
        if publics.iter().take(at).any(|other| *other == public) {
            return Err(shared(name).into());
        }
        if others_keys(&keys.name, validators).any(|other| other == *public) {
            return Err(shared(name).into());
        }
    }
    Ok(())
}

/// The public keys of all validators but `name`, in office or to be.
fn others_keys<'a>(name: &'a Name, validators: &'a Validators) -> impl Iterator<Item = [u8; 32]> + 'a {
    let epochs = [Some(&validators.present), validators.next.as_ref()].into_iter().flatten();
    let of_seat = |seat: &Seat| [*seat.key.0.as_bytes(), *seat.peer.0.as_bytes()];
    let of_policy = move |epoch: &Epoch| {
        let seats = epoch.policy().map_or_default(|policy| policy.seats().to_vec());
        let others = seats.into_iter().filter(move |seat| seat.name != name.as_str());
        others.flat_map(|seat| [*seat.log.public(), *seat.cosigner.public()]).collect::<Vec<_>>()
    };
    let in_office = epochs.flat_map(move |epoch| {
        let seats = epoch.seats.iter().filter(move |seat| seat.name.0 != *name).flat_map(of_seat);
        seats.chain(of_policy(epoch))
    });
    let prepared = validators.prepared.values().filter(move |prepared| prepared.seat.name.0 != *name);
    let to_be = prepared.flat_map(move |prepared| {
        let [key, peer] = of_seat(&prepared.seat);
        [key, peer, *prepared.log.0.public(), *prepared.cosigner.0.public()]
    });
    in_office.chain(to_be)
}
