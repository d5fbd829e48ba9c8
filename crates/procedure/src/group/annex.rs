//! The annex of a rule set: the secretariat's calendar, the clauses of the terms, and the group's tasks.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Date, Digest};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, context::Terms, definition::record_types},
    group::ruleset::RulesetBind,
    record::{GroupRefusal, RecordType, misstated},
    rules::{citation::Citations, rule::Rule},
    state::{Annex, Weekday},
    values::{Country, Edition, Label, Text, Title},
};

record_types! {
    /// States the calendar, the clauses and the tasks of a group's terms.
    RULESET_ANNEX "ruleset.annex" Group [[Parent]] RulesetAnnex => annex { since: Edition::Two };
}

/// Body of `ruleset.annex`. What it states takes the place of what was stated before; the rest stays.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RulesetAnnex {
    /// The secretariat's days off in each week (R38); Saturday and Sunday, until others are stated.
    #[schemars(extend("x-form" = r#"["saturday", "sunday"]"#))]
    pub days_off: Option<BTreeSet<Weekday>>,
    /// Its holidays.
    #[schemars(extend("x-form" = r#"["2019-12-25", "2020-01-01"]"#, "x-usual" = true))]
    pub holidays: Option<BTreeSet<Text<Date>>>,
    /// The clause of the terms in force for each rule that rests on one; findings and refusals cite it.
    #[schemars(extend("x-form" = r#"{ R30 = "ToR 2.9", R31 = "ToR 2.10" }"#, "x-usual" = true))]
    pub clauses: Option<BTreeMap<String, Text<Title>>>,
    /// The tasks that the terms give the group, each under a label (R47).
    #[schemars(extend("x-form" = r#"{ A = "Terms and definitions", B = "A roadmap" }"#, "x-usual" = true))]
    pub tasks: Option<BTreeMap<Text<Label>, Text<Title>>>,
    /// Countries whose people take part, beside the Member States of 2024 (R21).
    #[schemars(extend("x-form" = r#"["PS"]"#))]
    pub countries: Option<BTreeSet<Text<Country>>>,
}

fn annex(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: RulesetAnnex = act.body()?;
    // The ledger's own rules are no group's to claim.
    let is_unknown = |id: &&String| id.starts_with('L') || Rule::find(id).is_none();
    if let Some(id) = body.clauses.iter().flat_map(BTreeMap::keys).find(is_unknown) {
        return Err(GroupRefusal::UnknownRule(id.clone()).into());
    }
    if body.days_off.as_ref().is_some_and(|days| !(1..Weekday::ALL.len()).contains(&days.len())) {
        return Err(misstated("days_off", "are one to six days of the week"));
    }
    let before = act.annex()?;
    let annex = Annex {
        ruleset: if body.clauses.is_some() { Some(act.group()?.ruleset) } else { before.ruleset },
        days_off: body.days_off.unwrap_or(before.days_off),
        holidays: body.holidays.unwrap_or(before.holidays),
        clauses: body.clauses.unwrap_or(before.clauses),
        tasks: body.tasks.unwrap_or(before.tasks),
        countries: body.countries.unwrap_or(before.countries),
    };
    act.join(act.subject("ruleset")?)?;
    act.put(act.subject(Annex::PATH)?, annex);
    Ok(())
}

/// The citations of a group whose rule set has this record and this body.
pub fn citations(record: Text<Digest>, bound: RulesetBind, annex: Annex) -> Citations {
    cited(record, (bound.title, bound.edition), annex)
}

fn cited(record: Text<Digest>, (title, edition): Terms, annex: Annex) -> Citations {
    let clauses = if annex.ruleset == Some(record) { annex.clauses } else { BTreeMap::new() };
    Citations::Terms { title, edition, clauses }
}

/// Has a record of a group judged in the words of that group's terms.
pub(crate) fn cite(act: &mut Act<'_>) -> Result<(), Stop> {
    let ruleset = act.group().ok().map(|group| group.ruleset).filter(|_| act.since(Edition::Two));
    if let Some(record) = ruleset {
        let taken = act.entry(&record.0, &act.subject("ruleset")?)?;
        let bound = || RecordType::RULESET.read::<RulesetBind>(&taken.file.record().body);
        let terms = taken.terms.get_or_init(|| bound().map(|bound| (bound.title, bound.edition))).clone()?;
        act.citations = cited(record, terms, act.annex()?);
    }
    Ok(())
}
