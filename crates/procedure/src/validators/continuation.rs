//! Continuations: the record with which a ledger begins that goes on with the log of others.
//!
//! The validators of the ledger before are gone, so no quorum can put others in
//! their place. Whoever has a copy of its log founds another ledger on it. The
//! first block of that one holds this record and nothing else; a ledger that is
//! alive has no such type.

use plenary_core::{
    entry::Finding,
    genesis::{Continuation, Genesis},
    hash::Digest,
    json::Object,
    policy::Policy,
    record::{Record, Signer},
    time::Moment,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{
        Act, Stop,
        context::Context,
        definition::{Definition, record_types},
    },
    record::{
        record_type::RecordType,
        refusal::{Refusal, record::RecordRefusal, validators::ValidatorRefusal},
    },
    rules,
    state::validators::Validators,
};

record_types! {
    /// Begins a ledger with the log of another whose validators are gone.
    LEDGER_CONTINUE "ledger.continue" Ledger [[Validator] [NewKey]] LedgerContinue => seat;
}

/// Body of `ledger.continue`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct LedgerContinue {
    /// The genesis line of the ledger that begins here, with its line feed.
    pub genesis: String,
}

/// The ledger that a genesis line in such a record founds, and the line.
fn founded<'a>(record_type: &str, body: &'a Object) -> Option<(Digest, &'a str)> {
    let line = body.get("genesis")?.as_str().filter(|_| record_type == RecordType::LEDGER_CONTINUE.as_str())?;
    Some((Genesis::ledger(line.as_bytes()), line))
}

/// The definition of the type, where a record of it stands in the one block that may hold it.
pub(crate) fn definition(record_type: &str, body: &Object, context: &Context) -> Option<&'static Definition> {
    let (_, line) = founded(record_type, body).filter(|(ledger, _)| *ledger == context.ledger)?;
    let continuation = Continuation::of_line(line.as_bytes()).ok()??;
    let before = continuation.ledgers.last()?;
    TYPES.first().filter(|_| before.height.next() == Some(context.height))
}

impl LedgerContinue {
    /// How long the record is valid, in milliseconds: it is taken at once.
    const VALID_MS: u64 = 24 * 60 * 60 * 1_000;

    /// The record that begins the ledger of this genesis line, to be signed by `signer`.
    ///
    /// That is a validator of the ledger before. Where none is left somebody signs as `new-key`, for whom nobody vouches.
    pub fn record(line: &[u8], signer: Signer, now: Moment) -> Record {
        let genesis = String::from_utf8_lossy(line).into_owned();
        Record {
            at: now,
            body: [("genesis".to_owned(), genesis.into())].into_iter().collect(),
            expires: now.plus_ms(Self::VALID_MS),
            group: None,
            ledger: Genesis::ledger(line),
            signed: now,
            signers: vec![signer],
            record_type: RecordType::LEDGER_CONTINUE.as_str().to_owned(),
        }
    }

    /// The genesis line in `record`, if it begins the ledger with this identity.
    pub fn line_of<'r>(record: &'r Record, ledger: &Digest) -> Option<&'r str> {
        founded(&record.record_type, &record.body).filter(|(found, _)| found == ledger).map(|(_, line)| line)
    }
}

/// Seats the validators of the genesis line, from this very block on.
///
/// They are held to what a change of validators is held to, but for the quorum that nobody can ask any more.
fn seat(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: LedgerContinue = act.body()?;
    let (subject, before) = Validators::load(act)?;
    // `definition` has read the line already.
    let unread = |_| ValidatorRefusal::SeatsDiffer;
    let genesis = Genesis::from_line(body.genesis.as_bytes()).map_err(unread)?;
    let continuation = Continuation::of_line(body.genesis.as_bytes()).map_err(unread)?;
    let last = continuation.as_ref().and_then(|continuation| continuation.ledgers.last());
    let last = last.ok_or(ValidatorRefusal::SeatsDiffer)?;
    check_policy(&genesis, &before)?;
    let mut validators = Validators::founded(&genesis);
    validators.present.from = act.context().height;
    validators.spent.splice(..0, before.spent);
    if Validators::SPENT_MAX < validators.spent.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    let facts = [
        ("continues", last.ledger.to_string().into()),
        ("entries", last.size.into()),
        ("signed", last.checkpoint.head.size.into()),
        ("validators", genesis.validators.len().into()),
    ];
    act.find(&rules::L12, Finding::Met, facts);
    act.put(subject, validators);
    Ok(())
}

/// Rules L12 and L13, as far as they hold of a first policy.
fn check_policy(genesis: &Genesis, before: &Validators) -> Result<(), Refusal> {
    let policy = Policy::parse(&genesis.policy).map_err(ValidatorRefusal::PolicyUnsound)?;
    if policy.origin().as_str() != genesis.origin {
        return Err(ValidatorRefusal::OriginChanged { found: policy.origin().to_string() }.into());
    }
    let names = policy.seats().iter().map(|seat| seat.name.as_str());
    if !names.eq(genesis.validators.iter().map(|validator| validator.name.as_str())) {
        return Err(ValidatorRefusal::SeatsDiffer.into());
    }
    let spent =
        policy.seats().iter().zip(&genesis.validators).find(|(seat, _)| before.has_spent(seat.cosigner.public()));
    match spent {
        Some((_, validator)) => Err(ValidatorRefusal::KeySpent { validator: validator.name.clone() }.into()),
        None => Ok(()),
    }
}
