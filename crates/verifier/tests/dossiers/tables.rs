//! Dossiers of the ledgers that the rules' tables leave behind, and what is told of the unusual ones.

use plenary_procedure::values::Edition;
use plenary_tests::{
    ledger::{Ledger, subjects},
    tables::cases::{self, Case},
};
use plenary_verifier::account::Fact;

use crate::{check, forgeries::DELIVERABLE};

/// What the verified dossier of a subject tells.
fn facts(ledger: &Ledger, of: &str, case: &str) -> Vec<Fact> {
    let checked = check(ledger, &ledger.dossier(of, None).write().unwrap());
    checked.account.unwrap_or_else(|| panic!("{of} in {case}: {}", checked.report.verdict)).facts
}

/// The lines of one kind in the account of the deliverable after some rows.
fn told(rows: &str, about: &str) -> Vec<String> {
    let facts = facts(&Case::after(rows).node.held(), DELIVERABLE, rows);
    facts.into_iter().filter(|fact| fact.about == about).map(|fact| fact.text).collect()
}

/// A dossier holds the chains of all subjects that its records name, so one subject of the last record stands for all.
#[test]
fn whatever_the_rules_take_has_a_dossier_that_is_verified() {
    let mut count = 0;
    for case in [Edition::One, Edition::Two].into_iter().flat_map(cases::all) {
        let ledger = case.node.held();
        let index = ledger.memory.records[&case.record];
        let of = subjects(&ledger.memory.entries[usize::try_from(index).unwrap()]).remove(0);
        let facts = facts(&ledger, of.as_str(), &case.name);
        assert!(facts.iter().any(|fact| fact.text.starts_with(&format!("{index} "))), "{}", case.name);
        count += 1;
    }
    assert!(1_600 < count, "only {count} cases were played");
}

#[test]
fn an_objection_is_told_with_its_last_disposal() {
    let rows = "use suspensions
        2018-02-02 objection.raise anna
        2018-02-03 baseline.publish editor version=2 documents=docs:text-2
        2018-02-03 objection.dispose chair disposition=resolved-by-change
        2018-02-04 baseline.publish editor version=3
        2018-02-05 objection.dispose chair disposition=rejected";
    let [line] = told(rows, "objection").try_into().unwrap();
    assert!(line.contains("disposed of as rejected") && line.ends_with("2018-02-05T12:00:00Z"), "{line}");
}

#[test]
fn an_earlier_call_is_told_with_the_time_that_it_was_given() {
    let rows = "use extensions
        2018-02-20 call.extend chair
        2018-03-10 call.void chair+tsb
        2018-03-11 call.open chair closes=2018-04-09T12:00:00Z";
    let [first, second] = told(rows, "call").try_into().unwrap();
    assert!(first.contains("until 2018-03-29T12:00:00Z") && second.contains("until 2018-04-09"), "{first}\n{second}");
}
