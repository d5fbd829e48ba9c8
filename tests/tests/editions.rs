//! A ledger whose rules change, before a program that has the next edition and one that lacks it.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]

use std::assert_matches;

use plenary_core::{block::Block, hash::Digest, record::VerifiedRecord};
use plenary_procedure::{
    execute::{self, ExecuteError, memory::Memory},
    replay::{Found, Replay, ReplayError},
    values::{Edition, MissingEdition},
};
use plenary_tests::{
    keys::{key, moment},
    ledger::{Ledger, Validators},
    records::sign,
};
use serde_json::json;

const VALIDATORS: Validators = Validators::of_vectors(&["aurora", "borealis", "cirrus", "dune"]);

/// Records of a few days: the second edition is in force with the last two.
fn records(ledger: Digest) -> Vec<VerifiedRecord> {
    let register = |at, id: &str| {
        let body = json!({"id": id, "title": id, "country": "CH", "category": "sector-member", "key": key(id)});
        sign(ledger, at, "organization.register", &[("secretariat", "tsb", "tsb")], body)
    };
    let operators = ["aurora", "borealis", "cirrus"];
    let activation =
        json!({"edition": 2, "digest": Edition::Two.digest().unwrap().to_string(), "from": "2017-05-04T09:00:00Z"});
    let files = [
        register("2017-05-02T09:00:00Z", "aurora"),
        register("2017-05-02T10:00:00Z", "borealis"),
        register("2017-05-02T11:00:00Z", "cirrus"),
        sign(ledger, "2017-05-02T12:00:00Z", "rules.activate", &operators.map(|it| ("operator", it, it)), activation),
        register("2017-05-03T09:00:00Z", "org-a"),
        register("2017-05-04T09:00:00Z", "org-b"),
        register("2017-05-04T10:00:00Z", "org-c"),
    ];
    files.into_iter().map(|file| file.verify().unwrap()).collect()
}

/// It follows the ledger up to the last block that it can judge, and neither votes for the next one nor proposes another.
#[test]
fn a_program_that_lacks_an_edition_stops_before_a_fork() {
    let mut ledger = Ledger::found(VALIDATORS);
    let proposer = ledger.ledger.genesis().validators[0].key;
    let older = ledger.ledger.clone().judged_up_to(Edition::One);
    let mut behind = Memory::founded(&older).unwrap();
    let missing =
        MissingEdition { number: 2, digest: Edition::Two.digest().unwrap(), from: moment("2017-05-04T09:00:00Z") };
    let mut followed = 0;
    for record in records(ledger.ledger.id()) {
        let now = record.file().record().signed;
        let proposal = execute::propose(&ledger.ledger, &ledger.memory, proposer, now, &[&record]).unwrap();
        let (block, delta): (Block, _) = proposal.block.unwrap();
        match execute::execute(&older, &behind, &block, &[&record]) {
            Ok(same) => {
                assert_eq!(same, delta);
                behind.take(same);
                followed += 1;
            }
            Err(ExecuteError::Edition(found)) => {
                assert_eq!(found, missing);
                let own = execute::propose(&older, &behind, proposer, now, &[&record]);
                assert_matches!(own, Err(ExecuteError::Edition(_)));
                break;
            }
            Err(error) => panic!("{error}"),
        }
        ledger.memory.take(delta);
    }
    assert_eq!(followed, 5);
}

/// Each record is judged by the edition of its own time, however much later that is.
#[test]
fn records_are_replayed_by_the_edition_that_judged_them() {
    let mut ledger = Ledger::found(VALIDATORS);
    for record in records(ledger.ledger.id()) {
        ledger.append(&record).unwrap();
    }
    let entries: Vec<&Vec<u8>> = ledger.memory.entries[1..]
        .iter()
        .filter(|entry| plenary_core::entry::RecordEntry::split(entry).is_some())
        .collect();
    let mut replay = Replay::found(&ledger.ledger);
    for entry in &entries {
        assert_eq!(replay.take(entry).unwrap().found, Found::Same);
    }
    let mut older = Replay::found(&ledger.ledger.clone().judged_up_to(Edition::One));
    let taken = entries.iter().take_while(|entry| older.take(entry).is_ok()).count();
    assert_eq!(taken, 5);
    assert_matches!(older.take(entries[5]), Err(ReplayError::Edition(missing)) if missing.number == 2);
}

/// The secretariat alone could otherwise give itself the keys of a quorum of the operators.
#[test]
fn an_operator_gets_its_first_key_with_its_validator() {
    let mut ledger = Ledger::found(VALIDATORS);
    for record in records(ledger.ledger.id()) {
        ledger.append(&record).unwrap();
    }
    let id = ledger.ledger.id();
    let mut tried = |at, record_type, signers: &[(&str, &str, &str)], body| {
        let record = sign(id, at, record_type, signers, body).verify().unwrap();
        ledger.append(&record).map(drop).map_err(|refusal| refusal.reason())
    };
    let tsb = ("secretariat", "tsb", "tsb");
    let dune = json!({"id": "dune", "title": "dune", "country": "CH", "category": "sector-member"});
    let mut with_key = dune.clone();
    with_key["key"] = key("dune").into();
    assert_eq!(tried("2017-05-05T09:00:00Z", "organization.register", &[tsb], with_key), Err("one_key"));
    assert_eq!(tried("2017-05-05T09:00:00Z", "organization.register", &[tsb], dune), Ok(()));
    let body = json!({"who": "dune", "key": key("dune"), "spare": key("dune/safe"), "reason": "routine"});
    let new = [("new-key", "dune", "dune"), ("new-spare", "dune", "dune/safe")];
    let signed_with = |validator| [&[tsb, validator][..], &new].concat();
    let other = signed_with(("validator", "aurora", "aurora/validator"));
    assert_eq!(tried("2017-05-05T10:00:00Z", "key.replace", &other, body.clone()), Err("not_yours"));
    let own = signed_with(("validator", "dune", "dune/validator"));
    assert_eq!(tried("2017-05-05T10:00:00Z", "key.replace", &own, body.clone()), Ok(()));
    let again = json!({"who": "dune", "key": key("thief"), "spare": key("thief/safe"), "reason": "lost"});
    let new = [("new-key", "dune", "thief"), ("new-spare", "dune", "thief/safe")];
    let again_signed = [&[tsb, ("validator", "dune", "dune/validator")][..], &new].concat();
    assert_eq!(tried("2017-05-05T11:00:00Z", "key.replace", &again_signed, again), Err("not_yours"));
}
