//! The benchmark as it is typed, as short as it can be: that it measures, not what.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]

use std::{
    fs,
    process::{Command, Stdio},
};

use serde_json::Value;

/// One network at a time: each looks for free ports.
static ALONE: std::sync::Mutex<()> = std::sync::Mutex::new(());

/// The command, with fewer open files than an overload would like to have connections.
fn bench(words: &[&str]) -> Command {
    let mut command = Command::new("prlimit");
    command.args(["--nofile=200", env!("CARGO_BIN_EXE_plenary"), "testnet", "bench"]).args(words).stdin(Stdio::null());
    command
}

#[test]
fn the_benchmark_measures_and_cleans_up() {
    let _alone = ALONE.lock();
    let folder = tempfile::tempdir().unwrap();
    let words = ["--seconds", "1", "--rate", "20", "--signers", "3", "--in-flight", "200", "--json"];
    let output = bench(&words).env("TMPDIR", folder.path()).output().unwrap();
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{said}");
    let figures: Value = serde_json::from_slice(&output.stdout).unwrap();
    let number =
        |pointer: &str| figures.pointer(pointer).and_then(Value::as_f64).unwrap_or_else(|| panic!("{pointer}"));
    for pointer in [
        "/host/cores",
        "/host/memory_mib",
        "/record/line_bytes",
        "/limit/verified_per_core_second",
        "/limit/records_per_second",
        "/saturation/records_per_second",
        "/saturation/verified_per_core_second",
        "/saturation/blocks",
        "/saturation/cpu_us_per_record",
        "/saturation/stage_us_per_record/execute",
        "/saturation/settled/cpu_us_per_record",
        "/latency/0/p50_ms",
        "/latency/0/p50_verifications",
        "/latency/1/p99_ms",
        "/latency/2/p50_ms",
    ] {
        assert!(number(pointer) > 0.0, "{pointer}: {figures}");
    }
    for (ratio, pace) in [("/ratio", "/limit"), ("/ratio_meanwhile", "/saturation")] {
        let limit = (number(&format!("{pace}/verified_per_core_second")) * number("/host/cores") / 4.0).floor();
        let expected = number("/saturation/records_per_second") / limit;
        assert!((number(ratio) - expected).abs() <= 0.005_1, "{ratio}: {figures}");
    }
    for row in ["/latency/0", "/latency/1", "/latency/2"] {
        let [ms, pace, verifications] =
            ["p50_ms", "verified_per_core_second", "p50_verifications"].map(|it| number(&format!("{row}/{it}")));
        assert!((verifications - ms * pace / 1_000.0).abs() <= 0.51, "{row} has its own pace: {figures}");
        assert!(figures.pointer(&format!("{row}/slowest_write_ms/from")).is_some(), "{row} has written: {figures}");
    }
    assert_eq!(number("/setting/validators").to_bits(), 4.0_f64.to_bits());
    assert_eq!(number("/latency/0/rate").to_bits(), 20.0_f64.to_bits());
    assert_eq!([0, 1, 2].map(|row| figures["latency"][row]["batch"].as_u64()), [1, 1, 20].map(Some));
    assert!(number("/saturation/records") < number("/saturation/settled/records"), "it counts the warm-up too");
    let left: Vec<_> = fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().path()).collect();
    assert!(left.is_empty(), "{left:?}");
}

#[test]
fn a_folder_that_exists_is_left_alone() {
    let folder = tempfile::tempdir().unwrap();
    let output = bench(&["--home", folder.path().to_str().unwrap()]).output().unwrap();
    assert_eq!(output.status.code(), Some(7), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
}

#[test]
fn a_kept_network_is_gone_on_with_and_put_to_every_trial() {
    let _alone = ALONE.lock();
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path().join("kept");
    let run = |words: &str| {
        let words = format!("--seconds 1 --rate 20 --signers 3 --in-flight 200 --json {words}");
        let output = bench(&Vec::from_iter(words.split(' '))).arg("--home").arg(&home).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        serde_json::from_slice::<Value>(&output.stdout).unwrap()
    };
    let first = run("--validators 5 --participants 20 --organisations 10 --positions 50");
    assert_eq!(first["crowd"]["enrolments"]["records"], 17, "{first}");
    // Thirty speak, and so twenty of them a second time.
    let positions = first["crowd"]["positions"].as_array().unwrap();
    assert_eq!(Vec::from_iter(positions.iter().map(|part| &part["records"])), [10; 5], "{first}");
    let size = positions[4]["ledger_records"].as_u64();
    let figures = run("--kept --participants 25 --organisations 10 --also overload,dead,frozen,pages,catch-up");
    assert_eq!(figures["crowd"]["enrolments"]["records"], 5, "the others are known: {figures}");
    assert!(figures["setting"]["validators"] == 5 && size < figures["saturation"]["ledger_records"].as_u64());
    for pointer in [
        "/overload/usual/0/verified_per_core_second",
        "/overload/sent_per_second",
        "/overload/taken/memory_each_second_mib/1",
        "/overload/after_ms",
        "/overload/afterwards/verified_per_core_second",
        "/dead/gap_ms",
        "/frozen/gap_ms",
        "/catch_up_per_second",
        "/catch_up_verified_per_core_second",
        "/pages/start_ms",
    ] {
        assert!(Some(0) < figures.pointer(pointer).and_then(Value::as_u64), "{pointer}: {figures}");
    }
    let [due, before] = ["due_per_second", "before/records_per_second"]
        .map(|figure| figures["overload"].pointer(&format!("/{figure}")).and_then(Value::as_u64).unwrap());
    assert_eq!(due, 2 * before);
    let pages = figures["pages"]["first"].as_array().unwrap();
    assert!(pages.iter().all(|page| page[1].as_u64().unwrap() <= 150_000), "{pages:?}");
    let bytes = |name: &str| pages.iter().find(|page| page[0] == name).and_then(|page| page[1].as_u64());
    for name in ["/me (chair)", "/acts/meeting.announce (secretariat)", "/papers/BEN-TD-001", "/actions/M2-A001"] {
        assert!(bytes(name).is_some(), "{name}: {pages:?}");
    }
    // The first has no certificate, and its page says no more than that.
    let [called, agreed] = ["D2", "D3"].map(|id| bytes(&format!("/deliverables/{id}/certificate")).unwrap());
    assert!(called + 1_000 < agreed && Some(20_000) < bytes("/meetings/1/agenda"), "{pages:?}");
}
