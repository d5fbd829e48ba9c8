//! Methods about the validators of one epoch or another.

use plenary_core::{Height, policy::quorum_of};
use plenary_procedure::{
    record::RecordType,
    state::{Noun as _, Seat, Validators as State},
    validators::succession::ValidatorsChange,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    fault::Fault,
    json::{Bytes, Hash, Number, Time, length},
    limits,
    methods::{Arguments, Kind, Method, ledger::record::read_entry, methods, required},
    reason::Reason,
    view::{Reach, ValidatorView, View},
};

/// The validators of one epoch.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ValidatorSet {
    /// The epoch.
    pub epoch: Number,
    /// SHA-256 of its policy.
    pub digest: Hash,
    /// Its policy (C2SP tlog-policy).
    pub policy: String,
    /// How many must agree.
    pub quorum: Number,
    /// The validators, in the policy's order.
    pub seats: Vec<SeatLine>,
}

/// A seat of an epoch.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SeatLine {
    /// The validator's name.
    pub name: String,
    /// The organisation that runs it.
    pub organization: String,
    /// The Ed25519 key with which it makes blocks final.
    pub key: Bytes,
}

/// A validator in force, as this node sees it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Validator {
    /// Its name.
    pub name: String,
    /// The organisation that runs it.
    pub organization: String,
    /// The Ed25519 key with which it makes blocks final.
    pub key: Bytes,
    /// How it is seen from here.
    pub reach: Reach,
    /// The last height for which a message of its was seen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_height: Option<Number>,
    /// When it was last heard from, by this node's clock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_seen: Option<Time>,
    /// Blocks between that height and this node's head.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lag: Option<Number>,
    /// The version that it says it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
}

/// The validators in force.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Validators {
    /// The epoch.
    pub epoch: Number,
    /// How many must agree.
    pub quorum: Number,
    /// The validators, in the policy's order.
    pub validators: Vec<Validator>,
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// A validator in force, and how this node sees it.
        "validator_get" [required("name", Kind::Name, "Its name.")] [NO_SUCH_VALIDATOR] => read get;
        /// The validators that decided on a block, and their policy, by which checkpoints of that time are judged.
        "validator_getSetAt" [required("height", Kind::Number, "The block's position; genesis is 0.")]
            [NO_SUCH_BLOCK, HISTORY_NOT_HERE] => read set_at;
    }
}

fn get(view: &dyn View, arguments: &Arguments) -> Result<Validator, Fault> {
    let name = arguments.text("name").unwrap_or_default();
    let found = view.validators()?.into_iter().find(|validator| validator.name.as_str() == name);
    let absent = || Fault::new(Reason::NO_SUCH_VALIDATOR, "no validator in force has this name");
    Ok(validator_line(found.ok_or_else(absent)?, view.head()?.height))
}

fn set_at(view: &dyn View, arguments: &Arguments) -> Result<ValidatorSet, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_BLOCK, "the ledger has no block at this height");
    let height: Height = arguments.height("height").ok_or_else(absent)?;
    let seal = view.block(height)?.ok_or_else(absent)?.seal;
    let (policy, seats) = epoch(view, seal.epoch)?;
    Ok(ValidatorSet {
        epoch: Number(seal.epoch),
        digest: Hash(seal.policy),
        policy,
        quorum: length(quorum_of(seats.len())),
        seats: seats.iter().map(SeatLine::from).collect(),
    })
}

/// The policy and the seats of an epoch: from the genesis line, or from the record that began it.
pub fn epoch(view: &dyn View, number: u64) -> Result<(String, Vec<Seat>), Fault> {
    if number == 0 {
        let present = State::founded(view.ledger().genesis()).present;
        return Ok((present.policy, present.seats));
    }
    let unsound = || Fault::new(Reason::INTERNAL, "the record that began an epoch cannot be found");
    let subject = State::subject().ok_or_else(unsound)?;
    // The latest epochs are asked for most, and stand in the state.
    if let Some(state) = view.subject(&subject)?.and_then(|found| State::take(found.state)) {
        let known = [state.next, Some(state.present), state.previous].into_iter().flatten();
        if let Some(epoch) = known.into_iter().find(|epoch| epoch.number == number) {
            return Ok((epoch.policy, epoch.seats));
        }
    }
    let mut from = 0_u64;
    loop {
        let chain = view.chain(&subject, from, limits::PAGE_MAX)?;
        if chain.is_empty() {
            return Err(unsound());
        }
        for index in &chain {
            let entry = view.entry(*index)?.ok_or_else(unsound)?;
            let record = read_entry(&entry).map(|(file, _)| file.record().clone());
            let change = record.filter(|record| record.record_type == RecordType::VALIDATORS_CHANGE.as_str());
            let change =
                change.and_then(|record| serde_json::from_value::<ValidatorsChange>(Value::Object(record.body)).ok());
            if let Some(change) = change.filter(|change| change.epoch == number) {
                return Ok((change.policy, change.validators));
            }
        }
        from = from.saturating_add(u64::try_from(chain.len()).unwrap_or(u64::MAX));
    }
}

pub(crate) fn list(view: &dyn View, _: &Arguments) -> Result<Validators, Fault> {
    let head = view.head()?;
    let validators = view.validators()?;
    let quorum = length(quorum_of(validators.len()));
    let lines = validators.into_iter().map(|validator| validator_line(validator, head.height));
    Ok(Validators { epoch: Number(head.epoch), quorum, validators: lines.collect() })
}

/// A validator as this node sees it, whose ledger ends at `height`.
pub(crate) fn validator_line(validator: ValidatorView, height: Height) -> Validator {
    Validator {
        name: validator.name.to_string(),
        organization: validator.organization.to_string(),
        key: Bytes(validator.key.as_bytes().to_vec()),
        reach: validator.reach,
        last_height: validator.last_height.map(Number::from),
        last_seen: validator.last_seen.map(Time),
        lag: validator.last_height.map(|last| Number(height.as_u64().saturating_sub(last.as_u64()))),
        version: validator.version,
    }
}

impl From<&Seat> for SeatLine {
    fn from(seat: &Seat) -> Self {
        Self {
            name: seat.name.to_string(),
            organization: seat.organization.to_string(),
            key: Bytes(seat.key.0.as_bytes().to_vec()),
        }
    }
}
