//! Another edition of the rules comes into force while records come in, and one validator's program lacks it; what it
//! brings to whole nodes.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a failing test may panic"
)]

#[path = "../hostile/network.rs"]
#[expect(dead_code, reason = "a part of it is shared")]
mod network;
mod offices;
mod redaction;
mod terms;

use std::{collections::BTreeSet, path::Path, process::Command, thread::JoinHandle};

use ed25519_dalek::SigningKey;
use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_core::{
    hash::Digest,
    record::{Name, Record, Signer},
    signature::MemberKey,
    subject::Subject,
    time::Moment,
};
use plenary_node::{
    Mode,
    config::{Outside, Settings},
    error::NodeError,
    home::Home,
};
use plenary_procedure::{
    record::{Reach, RecordType},
    values::Edition,
};
use plenary_rpc::{
    answer::{HealthCheck, RecordLine, SubmissionState},
    client::Part,
};
use plenary_verifier::{
    dossier::{DossierBundle, check_dossier},
    verdict::Verdict,
};
use serde_json::{Value, json};
use tokio::{runtime, sync::watch};

use crate::network::{Network, PATIENCE};

/// The node whose program lacks the second edition, and one that has it.
const OLDER: &str = "regulator-b";
const NEWER: &str = "secretariat";

/// The group that a record is about, where its type concerns one.
const GROUP: &str = "fg-synthetic";

/// The organisations that run the validators and sign together, and their keys.
const OPERATORS: [&str; 3] = ["secretariat", "operator-a", "university-c"];

fn key(of: &str) -> SigningKey {
    SigningKey::from_bytes(Digest::of(of.as_bytes()).as_bytes())
}

/// A node in this process, whose program has the first edition of the rules alone.
struct OlderNode {
    stop: watch::Sender<bool>,
    ended: JoinHandle<Result<(), NodeError>>,
}

impl OlderNode {
    fn start(home: &Path) -> Self {
        let (stop, stopped) = watch::channel(false);
        let home = Home::new(home.to_path_buf());
        let settings = Settings::gather(home.path(), &Outside::default()).unwrap().judging_up_to(Edition::One);
        let ended = std::thread::spawn(move || {
            let runtime = runtime::Builder::new_multi_thread().enable_all().build().unwrap();
            runtime.block_on(plenary_node::run(&home, settings, Mode::Validator, stopped, Box::new(|_| ())))
        });
        Self { stop, ended }
    }

    fn end(self) {
        self.stop.send_replace(true);
        self.ended.join().unwrap().unwrap();
    }
}

/// Signs a record at a time of the past, sends it to a node, and waits until it is final.
///
/// It is about the group where its type concerns one.
async fn record(
    network: &Network,
    at: &str,
    record_type: &str,
    signers: &[(&str, &str, SigningKey)],
    body: Value,
) -> Digest {
    let (Value::Object(body), at) = (body, Moment::parse(at).unwrap()) else { panic!("a body is an object") };
    let is_group_s = matches!(RecordType::parse(record_type).unwrap().reach(), Reach::Group | Reach::Founding);
    let signer = |(role, who, _): &(&str, &str, SigningKey)| Signer {
        role: Name::parse(role).unwrap(),
        who: Name::parse(who).unwrap(),
    };
    let record = Record {
        at,
        body,
        expires: at.plus_ms(24 * 3_600_000),
        group: is_group_s.then(|| Name::parse(GROUP).unwrap()),
        ledger: network.ledger(),
        signed: at,
        signers: signers.iter().map(signer).collect(),
        record_type: record_type.to_owned(),
    };
    let file = record.sign(signers.iter().map(|(_, _, key)| key)).unwrap();
    let text = str::from_utf8(file.bytes()).unwrap();
    let sent = network.client(NEWER).submit(text, PATIENCE).await.unwrap();
    assert_eq!(sent.state, SubmissionState::Final, "{record_type}: {sent:?}");
    file.id()
}

async fn register(network: &Network, at: &str, id: &str) -> Digest {
    let tsb = network.testnet().person("tsb").unwrap();
    let key = MemberKey::of(&key(id)).to_string();
    let body = json!({ "id": id, "title": "Synthetic", "country": "CH", "category": "sector-member", "key": key });
    record(network, at, "organization.register", &[("secretariat", "tsb", tsb)], body).await
}

/// Fetches the receipt of a record, and has it verified by the program and by the script that needs nothing of ours.
fn check_receipt(network: &Network, id: &Digest) {
    let (folder, anchor) = (network.path().join(id.to_hex()), network.ledger().to_string());
    let out = folder.display().to_string();
    let url = network.testnet().url(NEWER).unwrap();
    for words in [
        &["receipt", "get", &id.to_string(), "--out", &out, "--node", &url][..],
        &["verify", "receipt", &out, "--anchor", &anchor],
    ] {
        let done =
            Command::new(env!("CARGO_BIN_EXE_plenary")).args(words).env("HOME", network.path()).output().unwrap();
        assert!(done.status.success(), "{words:?}: {done:?}");
    }
    let files = ["genesis", "entry", "proof"].map(|file| folder.join(file));
    let script = ["-c", plenary_verifier::SCRIPT, "script"];
    let done = Command::new("bash").args(script).args(files).arg(anchor).output().unwrap();
    assert!(done.status.success(), "{done:?}");
}

/// Registers the operators, and puts the second edition in force on 5 May 2017.
async fn activate(network: &Network) {
    for (hour, operator) in (10..).zip(OPERATORS) {
        register(network, &format!("2017-05-02T{hour}:00:00Z"), operator).await;
    }
    let operators = OPERATORS.map(|operator| ("operator", operator, key(operator)));
    let body =
        json!({ "edition": 2, "digest": Edition::Two.digest().unwrap().to_string(), "from": "2017-05-05T00:00:00Z" });
    record(network, "2017-05-02T13:00:00Z", "rules.activate", &operators, body).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_lacks_an_edition_stops_and_says_what_to_install() {
    let network = Network::start_replay(|_| ()).await;
    network.kill(OLDER);
    let older = OlderNode::start(network.home(OLDER).path());
    network.until_ready(OLDER).await;
    activate(&network).await;
    let said = async |name: &str| {
        let checks = network.client(name).health().await.unwrap().checks;
        let is_of_rules = |check: &HealthCheck| ["rules", "next-edition"].contains(&check.name.as_str());
        checks.into_iter().find(is_of_rules).map(|check| (check.holds, check.words))
    };
    network.until("the older node has heard", async || said(OLDER).await.is_some()).await;
    let (holds, words) = said(OLDER).await.unwrap();
    assert!(holds && words.contains("install a newer one before"), "{words}");
    let (_, words) = said(NEWER).await.unwrap();
    assert!(words.contains(OLDER), "{words}");

    // Up to the last moment it takes part; then the others go on without it.
    let before = register(&network, "2017-05-04T23:00:00Z", "org-a").await;
    let last = network.client(NEWER).head().await.unwrap().height;
    network.until_level(OLDER, NEWER).await;
    let after = register(&network, "2017-05-05T00:00:00Z", "org-b").await;
    register(&network, "2017-05-06T00:00:00Z", "org-c").await;
    network.until("the older node stops", async || said(OLDER).await.is_some_and(|(holds, _)| !holds)).await;
    let (_, words) = said(OLDER).await.unwrap();
    assert!(words.contains("edition 2") && words.contains("install a newer one"), "{words}");
    let client = network.client(OLDER);
    assert_eq!(client.head().await.unwrap().height, last, "it judged a block by other rules");

    // With a program that has the edition it catches up, and its ledger is that of the others.
    older.end();
    network.run(OLDER);
    network.until_ready(OLDER).await;
    let heads = async || (network.client(NEWER).head().await.unwrap(), network.client(OLDER).head().await.unwrap());
    network.until("it catches up", async || matches!(heads().await, (newer, older) if newer == older)).await;

    // Each validator has published the keys for the next change by itself, without any operator's hand.
    let subject = Subject::parse("validators").unwrap();
    let publishers = async || -> BTreeSet<String> {
        let records = network.client(NEWER).records(Some(&subject), &Part::default()).await.unwrap().items;
        let is_it = |line: &&RecordLine| line.record_type == "validators.prepare";
        records.iter().filter(is_it).flat_map(|line| &line.signers).map(|signer| signer.who.clone()).collect()
    };
    let all: BTreeSet<String> = VALIDATORS.iter().map(ToString::to_string).collect();
    network.until("all have published their next keys", async || publishers().await == all).await;

    // What was recorded on either side of the change verifies; vectors of the verifiers hold such a dossier for all three.
    [before, after].iter().for_each(|id| check_receipt(&network, id));
    for subject in ["organization/org-a", "organization/org-c"] {
        let dossier = network.client(OLDER).dossier(&Subject::parse(subject).unwrap(), None).await.unwrap();
        let bundle = DossierBundle { dossier: &dossier.file.0, files: &[], since: None };
        assert_eq!(check_dossier(&bundle, Some(network.ledger())).report.verdict, Verdict::Verified, "{subject}");
    }
}
