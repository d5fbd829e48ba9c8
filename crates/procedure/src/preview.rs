//! What the rules would say to a record that is not signed yet. It decides nothing, and nothing of it is kept.

use std::collections::BTreeMap;

use plenary_core::{Digest, Heading, MemberKey, Moment, Record, Signer, Subject};

use crate::{
    act::{Signed, body::Body, context::Applied, judgement::Judgement},
    apply::{ApplyError, View, apply_signed},
    execute::{ExecuteError, Head, Ledger},
    record::{Capacity, Refusal},
    state::{Activations, Keys, Noun, Organization, Participant, SpareKeys, Validators},
    values::Pid,
};

/// A record that people are about to sign.
#[derive(Debug)]
pub struct Unsigned<'a> {
    /// The record.
    pub record: &'a Record,
    /// Its id.
    pub id: Digest,
    /// The keys of some of its signers, counted from zero; the others are taken to sign with their oldest keys in force.
    pub keys: BTreeMap<usize, MemberKey>,
}

/// Applies a record as the block after `head` would, if it were closed when the record is signed.
pub fn preview<V: View>(
    (ledger, head): (&Ledger, &Head),
    view: &V,
    Unsigned { record, id, keys: given }: Unsigned<'_>,
) -> Result<Result<Applied, Refusal>, ExecuteError<V::Error>> {
    let height = head.height.next().ok_or(ExecuteError::Unsound("no height is left"))?;
    let time = record.signed.max(head.time.plus_ms(1));
    let activations = state::<Activations, V>(view, Activations::subject()).map_err(ExecuteError::Base)?;
    let context = ledger.context((height, time), activations.as_ref())?;
    let mut keys = Vec::new();
    for (at, signer) in record.signers.iter().enumerate() {
        keys.push(match given.get(&at) {
            Some(key) => key.to_string(),
            None => key_in_force(view, record, signer, (time, &keys)).map_err(ExecuteError::Base)?.unwrap_or_default(),
        });
    }
    let signed = Signed { record: &Heading::of(record), body: &Body::Unsigned(&record.body), id, keys };
    match apply_signed(signed, &context, view).map(Judgement::into_applied) {
        Ok(applied) => Ok(Ok(applied)),
        Err(ApplyError::Refused(refusal)) => Ok(Err(*refusal)),
        Err(ApplyError::View(error)) => Err(ExecuteError::Base(error)),
    }
}

fn key_in_force<V: View>(
    view: &V,
    record: &Record,
    signer: &Signer,
    (time, used): (Moment, &[String]),
) -> Result<Option<String>, V::Error> {
    let (who, stated) = (&signer.who, |field| Some(record.body.get(field)?.as_str()?.to_owned()));
    let keys: Option<Keys> = match (Capacity::parse(signer.role.as_str()), Pid::parse(who.as_str()), &record.group) {
        (Some(Capacity::NewKey), ..) => return Ok(stated("key")),
        (Some(Capacity::NewSpare), ..) => return Ok(stated("spare")),
        (Some(Capacity::Validator), ..) => {
            let validators = state::<Validators, V>(view, Validators::subject())?;
            let seat = validators.as_ref().and_then(|validators| validators.present.seat(who));
            return Ok(seat.and_then(|seat| MemberKey::of_public(seat.key.0.as_bytes())).map(|key| key.to_string()));
        }
        (Some(Capacity::Spare), ..) => state::<SpareKeys, V>(view, SpareKeys::subject(who))?.map(|it| it.spares),
        (_, Some(pid), Some(group)) => {
            state::<Participant, V>(view, Subject::parse(&format!("{group}/participant/{pid}")))?.map(|it| it.keys)
        }
        _ => state::<Organization, V>(view, Subject::parse(&format!("organization/{who}")))?.map(|it| it.keys),
    };
    let keys = keys.unwrap_or_default();
    let last = || keys.periods().iter().rfind(|period| period.from.0 <= time);
    let found = keys.in_force(time).min_by_key(|period| used.contains(&period.key)).or_else(last);
    Ok(found.map(|period| period.key.clone()))
}

fn state<T: Noun, V: View>(view: &V, subject: Option<Subject>) -> Result<Option<T>, V::Error> {
    Ok(subject.map(|subject| view.state(&subject)).transpose()?.flatten().and_then(T::take))
}
