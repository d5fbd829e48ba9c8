//! What is redacted is given to nobody at once, comes back if the redaction is taken back, and is destroyed otherwise.

use std::{fs, path::PathBuf};

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_core::{hash::Digest, signature::MemberKey};
use plenary_procedure::values::text::Pid;
use plenary_rpc::client::{ClientError, transfer::Outgoing};
use serde_json::{Value, json};

use crate::{NEWER, OPERATORS, activate, key, network::Network, record};

/// The file that must go, and came with the terms of reference.
const TEXT: &[u8] = b"synthetic terms of reference";

/// Establishes the group with terms in a file, and appoints a privacy officer; gives the record that names the file.
pub(crate) async fn establish(network: &Network, officer: &Pid) -> Digest {
    let [tsag, tsb] = ["tsag", "tsb"].map(|who| network.testnet().person(who).unwrap());
    let parent = [("parent", "tsag", tsag)];
    let terms = json!({
        "title": "Synthetic terms of reference", "edition": "synthetic", "document": named(TEXT),
        "parameters": {
            "contribution_days": 12, "notice_days": 28, "registration_days": 7, "entry_days": 3,
            "lifetime_months": 18, "call_days": 28, "recall_days": 21, "transmission_days": 28,
            "vice_chairs": "first-meeting", "language": "en", "first_meeting_by": [],
        },
    });
    let ruleset = record(network, "2017-05-06T10:00:00Z", "ruleset", &parent, terms).await;
    let group = json!({
        "title": "Synthetic group", "prefix": "SYN", "secretariat": "tsb", "ruleset": ruleset.to_string(),
        "zone": { "name": "UTC", "offsets": [{ "from": "2017-01-01T00:00:00Z", "offset": "+00:00" }] },
        "decision": { "meeting": "Synthetic meeting", "from": "2017-05-01", "to": "2017-05-04" },
    });
    record(network, "2017-05-06T11:00:00Z", "group.establish", &parent, group).await;
    let secretariat = [("secretariat", "tsb", tsb)];
    let person = json!({
        "pid": officer.to_string(), "key": MemberKey::of(&key("officer")).to_string(), "country": "CH",
        "category": "sector-member", "commitments": { "name": Digest::of(b"synthetic").to_string() },
        "privacy_notice": Digest::of(b"notice").to_string(),
    });
    record(network, "2017-05-06T12:00:00Z", "participant.enroll", &secretariat, person).await;
    let role = json!({
        "role": "privacy-officer", "who": officer.to_string(), "membership": "member", "from": "2017-05-06T13:00:00Z",
        "decision": { "by": "parent", "basis": "consensus" },
    });
    record(network, "2017-05-06T13:00:00Z", "role.appoint", &secretariat, role).await;
    ruleset
}

pub(crate) fn named(text: &[u8]) -> Value {
    json!({ "digest": Digest::of(text).to_string(), "bytes": text.len(), "media_type": "text/plain" })
}

fn place(network: &Network, node: &str) -> PathBuf {
    network.home(node).documents().join(Digest::of(TEXT).to_hex())
}

/// Waits until every node has looked after its documents, and counts the file among those that are erased, or does not.
async fn until_erased(network: &Network, is_erased: bool) {
    for node in VALIDATORS {
        let client = network.client(node);
        let says = async || {
            let standing = client.document_standing(&Digest::of(TEXT)).await;
            let counts = client.status().await.ok().and_then(|status| status.documents);
            standing.is_ok_and(|standing| standing.is_erased == is_erased)
                && counts.is_some_and(|counts| counts.erased.0 == u64::from(is_erased))
        };
        network.until(&format!("{node} says whether the file is erased: {is_erased}"), says).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_redaction_is_taken_back_before_files_are_destroyed() {
    let network = Network::start_replay(|_| ()).await;
    activate(&network).await;
    let officer = Pid::parse("a0a1a2a3a4a5a6a7a8a9aaabacadaeaf").unwrap();
    let ruleset = establish(&network, &officer).await;
    let (path, digest) = (network.path().join("terms.txt"), Digest::of(TEXT));
    fs::write(&path, TEXT).unwrap();
    let (file, size) = (fs::File::open(path).unwrap(), u64::try_from(TEXT.len()).unwrap());
    let outgoing = Outgoing { digest: &digest, file: &file, size, from: 0 };
    network.client(NEWER).put_document(&outgoing, &mut |_| {}).await.unwrap();
    let all_hold = async || VALIDATORS.iter().all(|node| place(&network, node).exists());
    network.until("all hold the file", all_hold).await;

    // From the record on nobody gets the file, although every node has it still.
    let pid = officer.to_string();
    let tsb = network.testnet().person("tsb").unwrap();
    let both = [("secretariat", "tsb", tsb), ("privacy-officer", pid.as_str(), key("officer"))];
    let subject = "fg-synthetic/ruleset";
    let redaction = json!({
        "named_by": { "record": ruleset.to_string(), "subject": subject }, "before": digest.to_string(),
        "after": [named(b"a notice")], "ground": "secret",
    });
    let first = record(&network, "2017-05-07T10:00:00Z", "document.redact", &both, redaction.clone()).await;
    until_erased(&network, true).await;
    let refused = network.client(NEWER).get_document(&digest, 0..u64::MAX, &mut |_| Ok(())).await;
    assert!(
        matches!(&refused, Err(ClientError::Refused { data, .. }) if data.reason == "document_erased"),
        "{refused:?}"
    );
    assert!(all_hold().await);

    // Whoever runs a quorum of the seats takes that back within 14 days.
    let operators = OPERATORS.map(|operator| ("operator", operator, key(operator)));
    let rescission = json!({ "record": first.to_string(), "subject": subject });
    record(&network, "2017-05-20T10:00:00Z", "record.rescind", &operators, rescission).await;
    until_erased(&network, false).await;

    // A redaction that stands destroys the file on every node, 14 days later and not before.
    record(&network, "2017-05-21T10:00:00Z", "document.redact", &both, redaction).await;
    until_erased(&network, true).await;
    crate::register(&network, "2017-06-04T09:59:59Z", "org-a").await;
    assert!(all_hold().await);
    crate::register(&network, "2017-06-04T10:00:00Z", "org-b").await;
    let is_gone = async || VALIDATORS.iter().all(|node| !place(&network, node).exists());
    network.until("the file is nowhere", is_gone).await;
}
