//! Activations: the record that puts another edition of the rules in force.
//!
//! It is judged alike by all editions, so that a better one can always follow. A program need not have the edition that
//! it names: one that lacks it stops at that moment, and does not judge by other rules than the rest.

use plenary_core::{entry::Finding, hash::Digest, time::Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::{
        capacity::Capacity,
        refusal::{record::RecordRefusal, validators::ValidatorRefusal},
    },
    rules,
    state::{
        rules::{Activation, Activations},
        validators::Validators,
    },
    validators,
    values::{
        document::{Document, PACKAGE_MAX},
        edition::Edition,
        text::Text,
    },
};

record_types! {
    /// Puts an edition of the rules in force; operators of a quorum of the seats sign.
    RULES_ACTIVATE "rules.activate" Ledger [[Operator]] RulesActivate => activate { several: Some(Capacity::Operator) };
}

/// How long before its first moment an edition is announced, in milliseconds: nodes install a program that has it.
pub const NOTICE_MS: u64 = 14 * 24 * 60 * 60 * 1_000;

/// Body of `rules.activate`: an edition of the rules, and when it begins.
///
/// Until then another record for the same edition takes its place: so it is put off.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RulesActivate {
    /// Its number, the next one.
    #[schemars(example = 2)]
    pub edition: u64,
    /// The digest of its vectors, which names what it says of records; the release that has it states it.
    pub digest: Text<Digest>,
    /// The ledger time from which on it judges records, at least 14 days ahead.
    #[schemars(example = &"2018-02-01T00:00:00Z")]
    pub from: Text<Moment>,
    /// The program's source and the vectors, which all nodes then keep.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub documents: Vec<Document>,
}

/// The first moment at which an edition can begin whose activation becomes final at `time`.
pub fn earliest(founded: Moment, time: Moment) -> Moment {
    time.plus_ms(NOTICE_MS.min(time.ms_since(founded)))
}

/// Rules L11 and L16.
pub(crate) fn activate(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: RulesActivate = act.body()?;
    if PACKAGE_MAX < body.documents.len() {
        return Err(RecordRefusal::List { field: "documents" }.into());
    }
    let (chain, validators) = Validators::load(act)?;
    let signed = validators::check_operators(act, &validators.present)?;
    let subject = Activations::subject().ok_or_else(|| RecordRefusal::UnknownType(act.record_type().to_string()))?;
    let mut activations = act.load::<Activations>(&subject)?.unwrap_or_default();
    let (now, founded) = (act.time(), act.context().founded);
    if activations.pending_at(now).is_some() {
        activations.editions.pop();
    }
    if Activations::MAX <= activations.editions.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    let newest = activations.editions.last().map_or(Edition::One.number(), |last| last.edition);
    let expected = newest.saturating_add(1);
    if body.edition != expected {
        return Err(ValidatorRefusal::OtherEdition { found: body.edition, expected }.into());
    }
    if body.digest.0 == Edition::OPEN && !act.context().replays {
        return Err(ValidatorRefusal::EditionOpen { edition: body.edition }.into());
    }
    let earliest = earliest(founded, now);
    if body.from.0 < earliest {
        return Err(ValidatorRefusal::ShortNotice { from: body.from.0, earliest }.into());
    }
    let facts =
        [("edition", body.edition.into()), ("from", body.from.to_string().into()), ("seats_signed", signed.into())];
    act.find(&rules::L16, Finding::Met, facts);
    let Activations { editions } = &mut activations;
    editions.push(Activation { edition: body.edition, digest: body.digest, from: body.from, record: Text(act.id()) });
    // Every dossier holds the validators' chain whole, and so shows by which edition its records were judged.
    act.join(chain)?;
    act.put(subject, activations);
    Ok(())
}
