//! Several keys at once: a passkey belongs to one host, and whoever has one key alone is locked out by its loss.

use plenary_core::{Finding, MemberKey, Name, Passkey, signature::passkey::LOCALHOST};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    people::key::Holder,
    record::{Capacity, RecordRefusal, misstated},
    rules,
    state::{Keys, SpareKeys},
    values::{Edition, Text},
};

record_types! {
    /// Puts a further key in force, beside those that are.
    KEY_ADD "key.add" Either [[Participant NewKey] [Organization NewKey]] KeyAdd => add { until: Until::Ever, since: Edition::Two };
}

/// How many keys a holder may have had and still add one: a thief must leave room for those that replace them.
const ADDED_MAX: usize = Keys::MAX - 16;

/// Body of `key.add`: a further key, such as a passkey, which signs as well as one that is in force.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct KeyAdd {
    /// Whose key: a participant's pid or an organisation's id.
    #[schemars(example = &"00000000000000000000000000000001")]
    pub who: Text<Name>,
    /// The new key, as OpenSSH writes it and without a comment.
    pub key: Text<MemberKey>,
}

/// Rule L22.
fn add(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: KeyAdd = act.body()?;
    let (who, key) = (&body.who.0, body.key.to_string());
    let mut holder = Holder::load(act, who)?;
    act.check_new_key(who, &body.key.0)?;
    for signatory in act.signatories().iter().filter(|signatory| signatory.capacity != Capacity::NewKey) {
        if signatory.who != *who {
            return Err(RecordRefusal::NotYours { who: signatory.who.clone() }.into());
        }
        // What a key added in its last day would outlive its replacement.
        if holder.keys().periods().iter().any(|period| period.key == signatory.key && period.end.is_some()) {
            return Err(RecordRefusal::NoFurtherKey("the key that signs is being replaced").into());
        }
    }
    if ADDED_MAX <= holder.keys().periods().len() {
        return Err(RecordRefusal::NoFurtherKey("its holder has had too many").into());
    }
    let now = act.time();
    if has_other_use(act, &holder, &key)? || !holder.keys().add(&body.key.0, now) {
        return Err(misstated("key", "was this holder's before"));
    }
    act.find(&rules::L22, Finding::Met, [("in_force_from", now.to_string().into())]);
    holder.store(act)
}

/// Whether it is a spare key, a node's, or one that waits: none of these becomes one for daily use.
fn has_other_use(act: &mut Act<'_>, holder: &Holder, key: &str) -> Result<bool, Stop> {
    let Holder::Organization(who, organization) = holder else { return Ok(false) };
    let behind = SpareKeys::subject(who).map(|subject| act.load::<SpareKeys>(&subject)).transpose()?;
    let SpareKeys { spares, waiting } = behind.flatten().unwrap_or_default();
    let waits = waiting.is_some_and(|waiting| waiting.key == key || waiting.spare == key);
    Ok(waits || spares.has(key) || organization.node_of(key).is_some())
}

/// Rule L21, for the keys that sign a record and for those that it names.
pub(crate) fn check_passkeys(act: &Act<'_>) -> Result<(), RecordRefusal> {
    let named = ["key", "spare"].into_iter().filter_map(|field| act.field(field));
    let signing = act.signatories().iter().map(|signatory| signatory.key.as_str());
    for passkey in signing.chain(named).filter_map(Passkey::parse) {
        if !act.since(Edition::Two) {
            return Err(RecordRefusal::PasskeyTooEarly);
        }
        if passkey.host() == LOCALHOST && !act.context().replays {
            return Err(RecordRefusal::LocalPasskey);
        }
    }
    Ok(())
}
