//! Applies one record to the state before it.

use std::sync::Arc;

use plenary_core::{Digest, Finding, Heading, RawRecord, RecordFile, Subject};
use thiserror::Error;

use crate::{
    act::{
        Act, Signed, Source, Stop,
        body::Body,
        context::{Applied, Context, ReadEntry},
        definition::Apply,
        judgement::Judgement,
    },
    group::{annex, ending, offsets},
    meeting::lifetime,
    record::{Capacity, Reach, RecordRefusal, Refusal},
    rules, signing,
    state::{Group, SubjectState},
    types,
    validators::continuation,
};

/// The state before the record.
pub trait View {
    /// Why a state cannot be read.
    type Error;

    /// The state of `subject`, if it was ever recorded.
    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, Self::Error>;

    /// The same without a copy, from a view that many records read.
    fn shared_state(&self, subject: &Subject) -> Result<Option<Arc<SubjectState>>, Self::Error> {
        Ok(self.state(subject)?.map(Arc::new))
    }

    /// The entry of the log that holds the record with this id, if it was taken.
    ///
    /// It is asked for records in the chain of a subject that is read as well.
    fn entry(&self, record: &Digest) -> Result<Option<Vec<u8>>, Self::Error>;

    /// The same entry read, which a view that many records read does once.
    fn shared_entry(&self, record: &Digest) -> Result<Option<Arc<ReadEntry>>, Self::Error> {
        Ok(self.entry(record)?.and_then(|entry| ReadEntry::of(&entry)).map(Arc::new))
    }

    /// How many entries the chain of `subject` has; none if it was never recorded.
    fn chain_length(&self, subject: &Subject) -> Result<u64, Self::Error>;
}

/// A view, and the error that it gave if it failed.
struct Viewed<'v, V: View> {
    view: &'v V,
    failure: Option<V::Error>,
}

impl<V: View> Viewed<'_, V> {
    fn note<T>(&mut self, result: Result<T, V::Error>) -> Result<T, Stop> {
        result.map_err(|error| {
            self.failure = Some(error);
            Stop::View
        })
    }
}

impl<V: View> Source for Viewed<'_, V> {
    fn state(&mut self, subject: &Subject) -> Result<Option<Arc<SubjectState>>, Stop> {
        self.note(self.view.shared_state(subject))
    }

    fn entry(&mut self, record: &Digest) -> Result<Option<Arc<ReadEntry>>, Stop> {
        self.note(self.view.shared_entry(record))
    }

    fn chain_length(&mut self, subject: &Subject) -> Result<u64, Stop> {
        self.note(self.view.chain_length(subject))
    }
}

/// Why a record was not applied.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum ApplyError<E> {
    /// A rule forbids the record.
    #[error("{0}")]
    Refused(Box<Refusal>),
    /// The state could not be read.
    #[error("the state could not be read")]
    View(E),
}

/// Applies the record in `file`, whose signatures have been verified, to the state in `view`.
pub fn apply<V: View>(file: &RecordFile, context: &Context, view: &V) -> Result<Applied, ApplyError<V::Error>> {
    apply_in_block(file.raw(), context, view).map(Judgement::into_applied)
}

/// The same for a block.
pub(crate) fn apply_in_block<V: View>(
    file: &RawRecord,
    context: &Context,
    view: &V,
) -> Result<Judgement, ApplyError<V::Error>> {
    let keys = file.signatures().iter().map(|signature| signature.key().to_string()).collect();
    apply_signed(Signed { record: file.heading(), body: &Body::of(file), id: file.id(), keys }, context, view)
}

pub(crate) fn apply_signed<V: View>(
    signed: Signed<'_>,
    context: &Context,
    view: &V,
) -> Result<Judgement, ApplyError<V::Error>> {
    let mut viewed = Viewed { view, failure: None };
    let result = run(signed, context, &mut viewed);
    match (result, viewed.failure) {
        (_, Some(error)) => Err(ApplyError::View(error)),
        (Ok(applied), None) => Ok(applied),
        (Err(Stop::Refused(refusal)), None) => Err(ApplyError::Refused(refusal)),
        (Err(Stop::View), None) => unreachable!("only a failing view stops so"),
    }
}

fn run<'a>(signed: Signed<'a>, context: &'a Context, source: &'a mut (dyn Source + 'a)) -> Result<Judgement, Stop> {
    let record = signed.record;
    if record.ledger != context.ledger {
        return Err(RecordRefusal::WrongLedger { found: record.ledger, expected: context.ledger }.into());
    }
    check_times(record, context)?;
    let definition = types::find(&record.record_type)
        .filter(|definition| definition.record_type.about().since <= context.edition)
        .or_else(|| continuation::definition(&record.record_type, signed.body.tree(), context))
        .ok_or_else(|| Stop::from(RecordRefusal::UnknownType(record.record_type.clone())))?;
    let mut act = Act::new(signed, (definition.record_type, types::type_of), context, source)?;
    enter_group(&mut act)?;
    annex::cite(&mut act)?;
    match judge(&mut act, definition.apply) {
        Ok(()) => Ok(act.finish()),
        Err(Stop::Refused(refusal)) => Err(refusal.cited(&act.citations).into()),
        Err(Stop::View) => Err(Stop::View),
    }
}

/// The rules of every record, around those of its type.
fn judge(act: &mut Act<'_>, apply: Apply) -> Result<(), Stop> {
    signing::check(act)?;
    ending::check(act)?;
    // In a closed group nobody works any more: who is appointed then answers for people's data.
    if !ending::is_closed(act)? {
        lifetime::check_lifetime(act)?;
    }
    apply(act)?;
    find_parent(act);
    offsets::find_end(act);
    Ok(())
}

/// Rule L02.
fn check_times(record: &Heading, context: &Context) -> Result<(), Refusal> {
    let time = context.time;
    if record.signed < record.at {
        return Err(RecordRefusal::HappenedLater { at: record.at, signed: record.signed }.into());
    }
    if time < record.signed {
        return Err(RecordRefusal::SignedLater { signed: record.signed, time }.into());
    }
    if record.expires < time {
        return Err(RecordRefusal::Expired { expires: record.expires, time }.into());
    }
    Ok(())
}

fn enter_group(act: &mut Act<'_>) -> Result<(), Stop> {
    let names_group = act.record().group.is_some();
    match (act.record_type().reach(), names_group) {
        (Reach::Ledger, true) => Err(RecordRefusal::NamesGroup(act.record_type()).into()),
        (Reach::Group | Reach::Founding, false) => Err(RecordRefusal::NamesNoGroup(act.record_type()).into()),
        (Reach::Ledger | Reach::Either, false) => Ok(()),
        (Reach::Group | Reach::Either | Reach::Founding, true) => {
            let subject = act.subject("group")?;
            match act.load::<Group>(&subject)? {
                Some(group) => act.set_group(group),
                None if act.record_type().reach() == Reach::Founding => {}
                None => return Err(RecordRefusal::Unknown(subject).into()),
            }
            Ok(())
        }
    }
}

/// Rule R02: what the parent group signs is its own.
fn find_parent(act: &mut Act<'_>) {
    if let Some(parent) = act.signed_as(Capacity::Parent) {
        let who = parent.who.to_string();
        act.find(&rules::R02, Finding::Met, [("signed_by", who.into())]);
    }
}

#[cfg(test)]
mod tests {
    use ed25519_dalek::SigningKey;
    use plenary_core::{Height, Moment, Name, Object, Record, Signer};

    use super::*;
    use crate::values::Edition;

    struct Broken;

    impl View for Broken {
        type Error = &'static str;

        fn state(&self, _subject: &Subject) -> Result<Option<SubjectState>, Self::Error> {
            Err("the disk is gone")
        }

        fn entry(&self, _record: &Digest) -> Result<Option<Vec<u8>>, Self::Error> {
            Err("the disk is gone")
        }

        fn chain_length(&self, _subject: &Subject) -> Result<u64, Self::Error> {
            Err("the disk is gone")
        }
    }

    /// A state that cannot be read is nobody's fault, and no refusal.
    #[test]
    fn an_unreadable_state_is_no_refusal() {
        let time = Moment::parse("2017-06-07T09:30:00Z").unwrap();
        let record = Record {
            at: time,
            body: Object::new(),
            expires: time.plus_ms(1_000),
            group: Name::parse("fg-dlt"),
            ledger: Digest::ZERO,
            signed: time,
            signers: vec![Signer { role: Name::parse("chair").unwrap(), who: Name::parse("tsb").unwrap() }],
            record_type: "wg.create".to_owned(),
        };
        let file = record.sign([&SigningKey::from_bytes(&[1; 32])]).unwrap();
        let context = Context {
            ledger: Digest::ZERO,
            height: Height::GENESIS,
            time,
            grace_ms: 0,
            founded: time,
            replays: false,
            edition: Edition::One,
        };
        assert_eq!(apply(&file, &context, &Broken), Err(ApplyError::View("the disk is gone")));
    }
}
