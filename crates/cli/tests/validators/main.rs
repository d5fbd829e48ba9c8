//! Validators change while records come in: a fifth joins, one is replaced, one leaves; and a witness outlives them.
//!
//! Receipts of every epoch verify from the genesis line alone.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]
#![allow(clippy::arithmetic_side_effects, clippy::print_stdout, reason = "a test may do so")]

use std::{
    fs,
    sync::{Mutex, MutexGuard, PoisonError},
};

use plenary_tests::documents;

use crate::ledger::{FOUNDERS, Ledger};

mod dossiers;
mod ledger;
mod observer;
mod power;
#[path = "../typed/mod.rs"]
mod typed;
mod witness;

/// One network at a time: each looks for free ports.
static ALONE: Mutex<()> = Mutex::new(());

fn alone() -> MutexGuard<'static, ()> {
    ALONE.lock().unwrap_or_else(PoisonError::into_inner)
}

const COMMANDS: &str = include_str!("../../../../docs/commands.md");

#[allow(clippy::too_many_lines, reason = "a test tells one story")]
#[test]
fn validators_join_are_replaced_and_leave_under_load() {
    let _alone = alone();
    let mut ledger = Ledger::begin();
    let mut receipts = vec![ledger.load("operator-a")];
    let mut dossiers = vec![ledger.dossier("operator-a")];
    let keys = |ledger: &Ledger, name: &str| {
        let entries = fs::read_dir(ledger.home(name).join("keys")).unwrap();
        let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
        let mut names: Vec<String> = names.filter(|name| name.starts_with("cosigner-")).collect();
        names.sort();
        names
    };

    // A fifth joins.
    ledger.join("newcomer-d", "operator-a");
    let missing = |ledger: &Ledger| {
        let said = ledger.must(&format!("status --node {}", ledger.url("operator-a"))).data;
        said.lines().find_map(|line| line.strip_prefix("next-keys: ")?.split_once(": ")).map(|(_, who)| who.to_owned())
    };
    assert_eq!(missing(&ledger).unwrap(), FOUNDERS.join(", "));
    for name in FOUNDERS {
        ledger.prepare(name, "operator-a");
    }
    assert_eq!(missing(&ledger), None);
    let five = ["secretariat", "operator-a", "regulator-b", "university-c", "newcomer-d"];
    ledger.change(&five, Some("newcomer-d"), &["operator-a", "secretariat", "regulator-b"]);
    for name in FOUNDERS {
        receipts.push(ledger.load(name));
    }
    ledger.until("the closing checkpoint of epoch 0", |ledger| keys(ledger, "operator-a") == ["cosigner-1"]);
    receipts.push(ledger.load("newcomer-d"));
    dossiers.push(ledger.dossier("newcomer-d"));
    let status = ledger.must(&format!("status --node {}", ledger.url("newcomer-d"))).data;
    assert!(status.contains("of 5 validators"), "{status}");

    // One is replaced: university-c goes, newcomer-e comes.
    ledger.join("newcomer-e", "operator-a");
    for name in ["secretariat", "operator-a", "regulator-b", "newcomer-d"] {
        ledger.prepare(name, "operator-a");
    }
    let next = ["secretariat", "operator-a", "regulator-b", "newcomer-d", "newcomer-e"];
    let said = ledger.change(&next, Some("newcomer-e"), &["operator-a", "secretariat", "regulator-b", "newcomer-d"]);
    let told = "joins      newcomer-e\nleaves     university-c\nafterwards 4 of 5 validators must run";
    assert!(said.starts_with(told) && !said.contains("warn"), "{said}");
    for name in ["secretariat", "operator-a", "regulator-b", "newcomer-e"] {
        receipts.push(ledger.load(name));
    }
    ledger.until("the closing checkpoint of epoch 1", |ledger| keys(ledger, "operator-a") == ["cosigner-2"]);
    dossiers.push(ledger.dossier("newcomer-e"));

    // One leaves, and goes on answering as who left before it does.
    for name in ["secretariat", "operator-a", "newcomer-d", "newcomer-e"] {
        ledger.prepare(name, "operator-a");
    }
    let last = ["secretariat", "operator-a", "newcomer-d", "newcomer-e"];
    ledger.change(&last, None, &["operator-a", "secretariat", "regulator-b", "newcomer-d"]);
    for name in ["secretariat", "operator-a", "newcomer-d", "newcomer-e"] {
        receipts.push(ledger.load(name));
    }
    ledger.until("the closing checkpoint of epoch 2", |ledger| keys(ledger, "operator-a") == ["cosigner-3"]);
    ledger.must("testnet stop regulator-b");
    ledger.must("testnet stop operator-a");
    // Its ledger begins anew under the first validators, whose cosigning keys are deleted.
    ledger.must(&format!("node refetch --home {}", ledger.home("operator-a").display()));
    ledger.must("testnet start operator-a");
    receipts.push(ledger.load("newcomer-e"));
    dossiers.push(ledger.dossier("newcomer-e"));
    assert_eq!(ledger.epoch("newcomer-d"), 3);
    dossiers::check(&ledger, &dossiers);
    let height = ledger.height("newcomer-d");
    ledger.until("university-c follows", |ledger| ledger.height("university-c") >= height);
    ledger.tell_of_seats("university-c", "newcomer-e");
    ledger.must("testnet stop university-c");
    ledger.must("testnet start university-c");

    ledger.until("operator-a has its seat again", |ledger| {
        ledger.type_in(&format!("status --node {}", ledger.url("operator-a"))).data.contains("operator-a (validator")
    });

    // One has lost its journal, follows, and comes back under its name with a new key.
    ledger.must("testnet stop secretariat");
    fs::remove_file(ledger.home("secretariat").join("journal")).unwrap();
    let home = ledger.home("secretariat").display().to_string();
    let url = ledger.url("operator-a");
    let told = ledger.type_in(&format!("validators prepare --home {home} --out lost.toml --node {url}")).talk;
    assert!(told.contains("--new-key"), "{told}");
    ledger.must("testnet start secretariat");
    let status = ledger.type_in(&format!("status --node {}", ledger.url("secretariat")));
    assert!(status.data.contains("prepare --new-key"), "{}", status.data);
    ledger.must("testnet stop secretariat");
    let prepared = format!("validators prepare --home {home} --new-key --out keys-secretariat.toml --node {url}");
    ledger.must(&prepared);
    ledger.must(&format!(
        "record make validators.prepare keys-secretariat.toml --key key-secretariat --as operator --node {url}"
    ));
    ledger.must("testnet start secretariat");
    for name in ["operator-a", "newcomer-d", "newcomer-e"] {
        ledger.prepare(name, "operator-a");
    }
    let height = ledger.height("operator-a");
    ledger.until("secretariat follows", |ledger| ledger.height("secretariat") >= height);
    ledger.change(&last, Some("secretariat"), &["operator-a", "newcomer-d", "newcomer-e"]);
    for name in ["operator-a", "newcomer-d", "newcomer-e", "operator-a"] {
        receipts.push(ledger.load(name));
    }
    // Without it there is no quorum now.
    ledger.must("testnet stop operator-a");
    receipts.push(ledger.load("secretariat"));
    // A backup leads through all epochs.
    ledger.must(&format!("backup create backup --home {home}"));
    let height = ledger.height("secretariat");
    let verified = ledger.must("backup verify backup").data;
    assert!(verified.contains(&format!("block      {height}\n")) && !verified.contains("none yet"), "{verified}");

    let epochs: Vec<usize> = receipts.iter().map(|receipt| ledger.verify(receipt)).collect();
    println!("epochs of the receipts: {epochs:?}");
    assert!((0..=4).all(|epoch| epochs.contains(&epoch)), "{epochs:?}");

    for documents::Line { command, code } in documents::lines(COMMANDS, "## Changing the validators") {
        let words: Vec<&str> = command.split(' ').skip(1).take(2).collect();
        // Nodes are started as processes of their own.
        let is_typed = words[0] == "start" || ledger.typed.borrow().contains(&words.join(" "));
        assert!(is_typed && code == 0, "nobody has typed {command}");
    }
}
