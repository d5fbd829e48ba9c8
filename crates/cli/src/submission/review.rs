//! A last look at a record before it is signed: what the rules will find, and what its signer may not mean.

use std::collections::BTreeSet;

use plenary_core::{MemberKey, Moment, PartialRecord, Record};
use plenary_input::{personal_data, timezone};
use plenary_procedure::{
    record::RecordType,
    rules,
    values::{Change, Offset, Spelled as _, Text, Title, Zone, document::named},
};
use plenary_rpc::{
    answer::{FindingWord, Preview, RefusalLine},
    client::ClientError,
    fault::FaultData,
};

use crate::{
    client::session::Session,
    problem::Problem,
    screen::{Screen, findings},
};

/// The reasons for which a signature is lost labour.
const WRONG_KEY: [&str; 3] = ["unknown_key", "key_replaced", "key_revoked"];

/// How long before its end the secretariat hears that a table of offsets runs out, in milliseconds.
const RENEWAL_MS: u64 = 90 * 24 * 60 * 60 * 1_000;

/// What is known of a record before it is signed.
pub struct Review {
    /// What the node says; none where it is older than that, is of another ledger, or cannot be asked.
    pub preview: Option<Preview>,
    /// What its signer may not mean.
    pub doubts: Vec<String>,
    /// What is worth knowing, and changes nothing of this record.
    pub notes: Vec<String>,
}

impl Review {
    /// Looks at a record whose next signature is by `key`.
    pub fn of(partial: &PartialRecord, key: Option<&MemberKey>, session: &Session<'_>) -> Self {
        let record = partial.record();
        let next = record.signers.iter().position(|signer| Some(signer) == partial.next_signer());
        // A record that goes from hand to hand is signed without a network as well, and is shown to no other ledger.
        let is_its = session.genesis().is_ok_and(|genesis| genesis.ledger.0 == record.ledger);
        let line = str::from_utf8(partial.line()).ok().filter(|_| is_its);
        let preview =
            line.and_then(|line| session.remote.ask(async |client| client.preview(line, next.zip(key)).await).ok());
        let texts = personal_data::texts(record);
        let (mut doubts, mut notes) = (personal_data::doubts(record), Vec::new());
        doubts.extend(empty_files(record));
        if let Some(preview) = &preview {
            doubts.extend(misspelt_language(preview));
            let remedy = preview.refusal.as_ref().and_then(|it| slow_clock(&it.data, record, session.machine.now()));
            doubts.extend(remedy.map(|remedy| format!("by the ledger's time this has lapsed already: {remedy}")));
            // New keys are confirmed by saying the same again.
            let same = preview.same.as_ref().filter(|_| record.record_type != RecordType::KEY_REPLACE.as_str());
            doubts.extend(same.map(|same| {
                let name = same.number.clone().unwrap_or_else(|| same.id.to_string());
                format!("the same was recorded at {} as {name}; this would be a second one", same.time)
            }));
            if let Some(zone) = zone_of(preview).filter(|_| record.record_type != RecordType::ZONE_RENEW.as_str()) {
                doubts.extend(wrong_days(&zone, record, &texts));
                notes.extend(renewal(&zone, record));
            }
        }
        Self { preview, doubts, notes }
    }

    /// Refuses a key that the ledger will refuse, before others sign after it.
    pub fn check_key(&self) -> Result<(), Problem> {
        match self.preview.as_ref().and_then(|preview| preview.refusal.clone()) {
            Some(RefusalLine { code, data }) if WRONG_KEY.contains(&data.reason.as_str()) => {
                Err(ClientError::Refused { code, data: Box::new(data) }.into())
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Whether the rules would refuse it.
    pub fn is_refused(&self) -> bool {
        self.preview.as_ref().is_some_and(|preview| preview.refusal.is_some())
    }

    /// What the rules would say, in lines.
    pub fn outlook(&self) -> String {
        match &self.preview {
            None => "no node of this ledger has said what the rules would find\n".to_owned(),
            Some(Preview { refusal: Some(RefusalLine { data, .. }), .. }) => {
                format!("it would be REFUSED: {}\n  do: {}\n", data.message, data.remedy)
            }
            Some(preview) => format!("it would be recorded\n{}", findings::describe(&preview.findings)),
        }
    }
}

/// Asks about a statement that a record must hold and that none of `flags` has made.
pub fn unsaid(statement: &str, flags: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let doubt = [format!("this says in your name that {statement}; {flags} states what you mean")];
    if session.settings.is_dry_run {
        screen.warn(&doubt);
        return Ok(());
    }
    screen.ask_back(&doubt)
}

/// What helps if a record has lapsed for the ledger and not by this machine's clock: signing again alone would not.
pub fn slow_clock(refusal: &FaultData, record: &Record, now: Moment) -> Option<String> {
    let is_behind = refusal.reason == "expired" && now <= record.expires;
    is_behind.then(|| format!("set this machine's clock, which says {now}, and sign again"))
}

/// The files with nothing in them, as a failed save or a placeholder of a synchronised folder leaves them.
fn empty_files(record: &Record) -> impl Iterator<Item = String> {
    let empty = (1_u32..).zip(named(&record.body)).filter(|(_, file)| file.bytes == 0);
    empty.map(|(number, _)| format!("file {number} is empty: it has 0 bytes, and may not have been saved"))
}

/// A language that is given by its name, which the rules do not know as that of its tag.
fn misspelt_language(preview: &Preview) -> Option<String> {
    let broken = preview.findings.iter().find(|it| it.rule == rules::R52.id && it.result == FindingWord::Broken)?;
    let (given, working) = (broken.facts.get("language")?.as_str()?, broken.facts.get("working_language")?.as_str()?);
    let is_tag = given.split(['-', '_']).next()?.len() <= 3 && !given.eq_ignore_ascii_case(working);
    (!is_tag).then(|| format!("the language {given:?} will be recorded as another one than the group's, {working:?}"))
}

fn zone_of(preview: &Preview) -> Option<Zone> {
    let change = |(from, offset): (&String, &String)| {
        Some(Change { from: Text(Moment::parse(from)?), offset: Text(Offset::read(offset)?) })
    };
    let offsets = preview.offsets.iter().map(change).collect::<Option<_>>()?;
    Some(Zone { name: Text(Title::parse(preview.zone.as_deref()?)?), offsets })
}

/// The record's moments that the ledger's table puts on another day than the clocks do.
fn wrong_days(zone: &Zone, record: &Record, texts: &[(&str, &str)]) -> Vec<String> {
    // A deadline's instant follows from a table of its own.
    let stated = texts.iter().filter(|(field, _)| *field != "instant").filter_map(|(_, text)| Moment::parse(text));
    let moments: BTreeSet<Moment> = stated.chain([record.at, record.signed]).collect();
    let wrong = |moment| {
        let (local, counted) = (timezone::local(zone.name.0.as_str(), moment)?, zone.date(moment)?.to_string());
        let words =
            format!("{local} in {} will count as {counted}: the group's table of offsets is out of date", zone.name);
        (!local.starts_with(&counted)).then_some(words)
    };
    moments.into_iter().filter_map(wrong).collect()
}

fn renewal(zone: &Zone, record: &Record) -> Option<String> {
    let end = timezone::departs(zone, record.signed).filter(|end| *end < record.signed.plus_ms(RENEWAL_MS))?;
    let is_secretariat = record.signers.iter().any(|signer| signer.role.as_str() == "secretariat");
    is_secretariat.then(|| {
        format!("the group's table of offsets is wrong from {end} on; from edition 2 of the rules on, plenary zone renew adds to it")
    })
}
