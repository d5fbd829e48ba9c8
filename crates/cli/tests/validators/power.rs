//! A newcomer that fetches the blocks in which it gets its seat, and loses its power after each that it syncs.

use plenary_store::Store;
use plenary_tests::disk::{Cut, Disk, Shim};

use crate::{
    alone,
    ledger::{FOUNDERS, Ledger},
};

const NEWCOMER: &str = "newcomer-d";

/// Far more starts than there are blocks to be fetched.
const STARTS_MAX: usize = 100;

#[test]
fn a_newcomer_that_loses_its_power_while_it_fetches_its_seat_comes_to_vote() {
    let _alone = alone();
    let mut ledger = Ledger::begin();
    ledger.join(NEWCOMER, "operator-a");
    for name in FOUNDERS {
        ledger.prepare(name, "operator-a");
    }
    ledger.draft_change(&[&FOUNDERS[..], &[NEWCOMER]].concat(), Some(NEWCOMER), "operator-a");
    ledger.kill(NEWCOMER);
    ledger.sign_change(&["operator-a", "secretariat", "regulator-b"]);
    for name in FOUNDERS {
        ledger.load(name);
    }
    assert_eq!(ledger.epoch("university-c"), 1);
    let last = ledger.height("university-c");

    let (home, shim) = (ledger.home(NEWCOMER), Shim::compile(ledger.folder.path(), None));
    let start = ["start", "--home", home.to_str().unwrap()];
    let stored = || Store::open(&home.join("data")).unwrap().head().height.as_u64();
    let (mut heights, mut syncs) = (vec![stored()], 1);
    while let Some(before) = heights.last().copied().filter(|height| *height < last) {
        assert!(heights.len() < STARTS_MAX, "{heights:?} of {last}");
        let disk = Disk::begin(&home, &ledger.path("disk")).failing_after(syncs, ".log");
        let mut command = ledger.command(&start);
        shim.preload(&mut command, &home, &disk);
        ledger.spawn(NEWCOMER, command);
        ledger.until("the power cut", |ledger| disk.has_failed() || last <= ledger.height(NEWCOMER));
        ledger.kill(NEWCOMER);
        assert_eq!(disk.cut(&home, Cut::Nothing).complaints, "");
        heights.push(stored());
        // RocksDB syncs its log when it is opened, too.
        syncs += u32::from(heights.last() == Some(&before));
    }
    println!("the store after each cut: {heights:?}");

    ledger.start(NEWCOMER, &start);
    ledger.until("the newcomer's vote", |ledger| {
        let status = ledger.type_in(&format!("status --node {}", ledger.url(NEWCOMER))).data;
        assert!(!status.contains("--new-key"), "its journal is of no use after {heights:?}: {status}");
        status.starts_with("READY") && status.contains("5 of 5 validators reachable")
    });
    // Without it there is no quorum now.
    ledger.must("testnet stop regulator-b");
    ledger.load(NEWCOMER);
}
