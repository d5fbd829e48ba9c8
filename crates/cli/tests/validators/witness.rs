//! A witness that the policy demands: it outlives the validators, and while it is away only receipts wait for it.

use std::fs;

use plenary_tests::{documents, ports};

use crate::{
    COMMANDS,
    ledger::{FOUNDERS, Ledger, written},
    typed::Done,
};

/// The exit code of a command whose record is final, and has no receipt yet.
const NO_RECEIPT: Option<i32> = Some(9);

const DRAFTERS: [&str; 3] = ["operator-a", "secretariat", "regulator-b"];

/// Starts the witness, and waits until it cosigns.
fn serve(ledger: &mut Ledger, port: u16) {
    let (node, listen) = (ledger.url("operator-a"), format!("127.0.0.1:{port}"));
    let anchor = ledger.network().join("genesis").display().to_string();
    let words = ["witness", "serve", "--home", "observer", "--anchor", &anchor, "--listen", &listen, "--node", &node];
    ledger.start("observer", &words);
}

/// Types a command that records something while the witness is away; its record is final all the same.
fn without_receipt(ledger: &Ledger, line: &str) -> Done {
    let done = ledger.type_in(&format!("{line} --wait 5"));
    assert_eq!(done.code, NO_RECEIPT, "{line}\n{}", done.said());
    assert!(done.data.contains("recorded   "), "{}", done.data);
    done
}

/// The validators publish new keys, and a quorum of their operators puts them in office, while the witness is away.
fn change_without_witness(ledger: &Ledger) {
    let url = ledger.url("operator-a");
    for name in FOUNDERS {
        let home = ledger.home(name).display().to_string();
        ledger.must(&format!("validators prepare --home {home} --org {name} --out keys-{name}.toml --node {url}"));
        let line = format!("record make validators.prepare keys-{name}.toml --key key-{name} --as operator");
        without_receipt(ledger, &format!("{line} --node {url}"));
    }
    let said = ledger.must(&format!("validators change {} --out change.toml --node {url}", FOUNDERS.join(" "))).talk;
    assert!(said.contains("every witness is needed"), "{said}");
    let with: String = DRAFTERS[1..].iter().map(|signer| format!(" --with operator={signer}")).collect();
    let line = format!("record make validators.change change.toml --key key-operator-a --as operator{with}");
    let drafted = ledger.must(&format!("{line} --node {url}"));
    let record = written(&drafted);
    for signer in &DRAFTERS[1..] {
        ledger.must(&format!("record sign {record} --key key-{signer} --node {url}"));
    }
    without_receipt(ledger, &format!("record submit {record} --node {url}"));
}

#[allow(clippy::too_many_lines, reason = "a test tells one story")]
#[test]
fn a_demanded_witness_outlives_its_validators_and_stops_no_block() {
    let _alone = crate::alone();
    let mut ledger = Ledger::new();
    let made = ledger.must("witness init --home observer --name observer.example/witness").data;
    let key = made.lines().find_map(|line| line.strip_prefix("witness    ")).unwrap();
    let port = ports::free().port();
    ledger.must(&format!("testnet up --bare --witness {key} http://127.0.0.1:{port}"));
    serve(&mut ledger, port);
    ledger.enrol();
    let (url, genesis) = (ledger.url("operator-a"), ledger.network().join("genesis").display().to_string());
    let mut receipts = vec![ledger.load("secretariat")];
    let shown = ledger.must(&format!("verify receipt {} --anchor {genesis}", receipts[0].display())).data;
    assert!(shown.contains("witnesses: 1 of 1 signed, 1 needed: observer.example"), "{shown}");
    // Somebody whom nobody demands watches as well.
    ledger.must("witness init --home watcher --name watcher.example/witness");
    let watch = format!("witness cosign --home watcher --anchor {genesis} --node {url}");
    ledger.must(&watch);

    for name in FOUNDERS {
        ledger.prepare(name, "operator-a");
    }
    ledger.change(&FOUNDERS, None, &DRAFTERS);
    for name in FOUNDERS {
        receipts.push(ledger.load(name));
    }
    assert_eq!(ledger.epoch("operator-a"), 1);
    ledger.must(&watch);

    ledger.kill("observer");
    let height = ledger.height("operator-a");
    change_without_witness(&ledger);
    ledger.until("the change at another node", |ledger| ledger.epoch("university-c") == 2);
    assert!(height + 5 <= ledger.height("operator-a"));
    let status = ledger.must(&format!("status --ready --node {url}")).data;
    assert!(status.contains("0 of 1 witnesses cosign") && status.contains("receipts wait for them"), "{status}");
    let head = fs::read_to_string(ledger.path("observer/head")).unwrap();

    serve(&mut ledger, port);
    for name in FOUNDERS {
        receipts.push(ledger.load(name));
    }
    assert_ne!(fs::read_to_string(ledger.path("observer/head")).unwrap(), head);
    // What was recorded while the witness was away has its receipt now, too.
    let listed = ledger.json(&format!("records list --type validators.change --node {url}"));
    let id = listed["items"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap().to_owned();
    ledger.must(&format!("receipt get {id} --out away.receipt --node {url}"));
    receipts.push(ledger.path("away.receipt"));
    let epochs: Vec<usize> = receipts.iter().map(|receipt| ledger.verify(receipt)).collect();
    assert!((0..=2).all(|epoch| epochs.contains(&epoch)), "{epochs:?}");

    ledger.must(&watch);
    let other = ledger.url("university-c");
    let heads = ledger.must(&format!("verify node {url} {other} --anchor {genesis}")).data;
    assert!(heads.starts_with("VERIFIED   2 heads are of one history"), "{heads}");
    ledger.must(&format!("verify ledger --from {url} --anchor {genesis}"));

    for documents::Line { command, code } in documents::lines(COMMANDS, "## Witnesses") {
        let words: Vec<&str> = command.split(' ').skip(1).take(2).collect();
        assert!(ledger.typed.borrow().contains(&words.join(" ")) && code == 0, "nobody has typed {command}");
    }
}
