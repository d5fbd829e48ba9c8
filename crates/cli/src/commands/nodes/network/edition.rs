//! `plenary network edition`: the form with which operators put the newest edition of the rules in force.
//!
//! The form names the first moment, which depends on when the record becomes final: so it allows for the signing.

use std::{collections::BTreeSet, path::Path};

use plenary_core::{Moment, policy::quorum_of};
use plenary_procedure::{
    execute::Ledger,
    record::RecordType,
    state::rules::Activations,
    validators::activation::{RulesActivate, earliest},
    values::Edition,
};
use serde_json::json;

use crate::{
    client::{lookup, session::Session},
    commands::nodes::validators::Register,
    exit::Exit,
    files::replace,
    problem::Problem,
    screen::Screen,
    text::quoted,
};

/// A minute, in milliseconds.
const MINUTE_MS: u64 = 60 * 1_000;

/// Writes the form, for a record that is final within so many minutes.
pub(super) fn write(minutes: u32, out: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let ledger = Ledger::found(session.genesis()?.line.as_bytes());
    let founded = ledger.map_err(|_| Problem::Defect("the genesis line cannot be read"))?.founding().time;
    let now = session.machine.now();
    let sent_by =
        now.minus_ms(now.as_ms() % MINUTE_MS).plus_ms(u64::from(minutes).saturating_add(1).saturating_mul(MINUTE_MS));
    let from = earliest(founded, sent_by).plus_ms(MINUTE_MS);
    let from = from.minus_ms(from.as_ms() % MINUTE_MS);
    let edition = Edition::NEWEST.number();
    let digest = Edition::NEWEST.digest().ok_or(Problem::Defect("the newest edition has no digest"))?;
    let operators = operators(&Register::read(session)?);
    screen.warn(announced(edition, session)?.as_slice());
    replace(out, format!("edition = {edition}\ndigest = \"{digest}\"\nfrom = \"{from}\"\n").as_bytes())?;
    screen.show(&format!("{}\nedition    {edition}\nbegins     {from}\nsend by    {sent_by}", out.display()))?;
    screen.json(&json!({
        "file": out.display().to_string(),
        "edition": edition,
        "from": from.to_string(),
        "send_by": sent_by.to_string(),
    }))?;
    screen.say("register every founder before it begins: from then on, who has a seat gets no first key");
    let with: Vec<String> = operators.iter().skip(1).map(|who| format!(" --with operator={who}")).collect();
    let (first, with) = (operators.first().map_or("", String::as_str), with.concat());
    screen.done(&format!("plenary rules activate {} --key KEY --as operator{with}    ({first})", quoted(out)))
}

/// What the form would come to, if a record has named this edition or a later one already.
fn announced(edition: u64, session: &Session<'_>) -> Result<Option<String>, Problem> {
    let Some(subject) = Activations::subject() else { return Ok(None) };
    let chain = lookup::chain(session, &subject)?;
    let last = chain.iter().rfind(|line| line.record_type == RecordType::RULES_ACTIVATE.as_str());
    let Some(last) = last else { return Ok(None) };
    let RulesActivate { edition: named, from, .. } = lookup::body(&lookup::record(session, last.id.0)?)?;
    Ok(warning(edition, (named, from.0), session.machine.now()))
}

/// The same, where the last such record has `named` an edition that begins at `from`.
fn warning(edition: u64, (named, from): (u64, Moment), now: Moment) -> Option<String> {
    if named < edition {
        None
    } else if named == edition && now < from {
        Some(format!("edition {edition} is announced for {from} already: this form moves its beginning"))
    } else {
        Some(format!("edition {edition} is in force already: the ledger will refuse this form"))
    }
}

/// Organisations that run a quorum of the seats.
fn operators(register: &Register) -> Vec<String> {
    let seats = register.operators();
    let quorum = quorum_of(seats.len());
    seats.take(quorum).map(ToString::to_string).collect::<BTreeSet<_>>().into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edition_that_is_named_already_is_warned_of() {
        //    named, begins, what is said of edition 2 at 1,000
        check(1, 500, None);
        check(2, 1_001, Some("is announced"));
        check(2, 1_000, Some("is in force"));
        check(3, 1_001, Some("is in force"));
        fn check(named: u64, begins: u64, words: Option<&str>) {
            let said = warning(2, (named, Moment::from_ms(begins).unwrap()), Moment::from_ms(1_000).unwrap());
            assert_eq!(said.is_some(), words.is_some(), "{said:?}");
            assert!(said.iter().zip(words).all(|(said, words)| said.contains(words)), "{said:?}");
        }
    }
}
