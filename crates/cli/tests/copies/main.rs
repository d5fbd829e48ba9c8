//! Documents on whole nodes: sent to one, copied by all, whoever is killed, lies, or has no room.
//!
//! Only those who may read a document get it.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::arithmetic_side_effects,
    reason = "a failing test may panic"
)]

#[path = "../hostile/author.rs"]
mod author;
mod backlog;
mod lagging;
mod liar;
mod missing;
#[path = "../hostile/network.rs"]
#[expect(dead_code, reason = "a part of it is shared")]
mod network;
mod outlines;
mod reminders;
mod rivals;
mod seat;
mod slow_lines;
mod wrong_clock;

use std::{fs, path::PathBuf, slice, time::Duration};

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_core::{hash::Digest, signature};
use plenary_node::{
    config,
    operations::inspection::{InspectedDocuments, inspect},
    quietly,
};
use plenary_rpc::{
    answer::SubmissionState,
    challenge,
    client::{ClientError, transfer::Outgoing},
};
use serde_json::{Value, json};

use crate::{
    author::{Author, name},
    network::{Network, PATIENCE},
};

const GROUP: &str = "fg-synthetic";

/// Who speaks for the parent group, and in which role.
const PARENT: (&str, &str) = ("tsag", "parent");

/// The node that documents are sent to, and another.
const FIRST: &str = "secretariat";
const LAST: &str = "regulator-b";

/// So many bytes that a node can be killed while it copies them.
const LARGE: usize = 48 << 20;

fn bytes(seed: u8, count: usize) -> Vec<u8> {
    Digest::of(&[seed]).as_bytes().iter().copied().cycle().take(count).collect()
}

fn named(text: &[u8]) -> Value {
    json!({ "digest": Digest::of(text).to_string(), "bytes": text.len(), "media_type": "text/plain" })
}

/// Records terms of reference that are this text, which any group may begin with.
async fn record(network: &Network, group: &str, text: &[u8]) -> Digest {
    submit(network, group, PARENT, "ruleset", terms(text)).await;
    Digest::of(text)
}

fn terms(text: &[u8]) -> Value {
    json!({
        "title": "Synthetic terms of reference", "edition": "synthetic", "document": named(text),
        "parameters": {
            "contribution_days": 12, "notice_days": 28, "registration_days": 7, "entry_days": 3,
            "lifetime_months": 18, "call_days": 28, "recall_days": 21, "transmission_days": 28,
            "vice_chairs": "first-meeting", "language": "en", "first_meeting_by": [],
        },
    })
}

fn signed(network: &Network, group: &str, (who, role): (&str, &str), record_type: &str, body: Value) -> String {
    let secret = network.testnet().person(who).unwrap();
    let author = Author { ledger: network.ledger(), who: name(who), role: name(role), secret };
    let mut record = author.record_of(record_type, body);
    record.group = Some(name(group));
    author.file(&record)
}

async fn submit(network: &Network, group: &str, signer: (&str, &str), record_type: &str, body: Value) {
    let file = signed(network, group, signer, record_type, body);
    let sent = network.client(FIRST).submit(&file, PATIENCE).await.unwrap();
    assert_eq!(sent.state, SubmissionState::Final, "{record_type}: {sent:?}");
}

/// Sends a document to a node, once that has come to the records which the first one has taken.
async fn put(network: &Network, node: &str, text: &[u8]) -> Result<(), ClientError> {
    network.until_level(node, FIRST).await;
    let digest = Digest::of(text);
    let path = network.path().join(digest.to_hex());
    fs::write(&path, text).unwrap();
    let (file, size) = (fs::File::open(path).unwrap(), u64::try_from(text.len()).unwrap());
    network.client(node).put_document(&Outgoing { digest: &digest, file: &file, size, from: 0 }, &mut |_| {}).await
}

/// Reads a document at a node, as somebody with a key if that is asked for; what the node says if it refuses.
async fn get(network: &Network, node: &str, digest: &Digest, who: &str) -> Result<Vec<u8>, String> {
    let mut found = Vec::new();
    let mut keep = |step: &[u8]| {
        found.extend_from_slice(step);
        Ok(())
    };
    let client = network.client(node);
    client.pass().name(who);
    let text = match client.get_document(digest, 0..u64::MAX, &mut keep).await {
        Ok(()) => return Ok(found),
        Err(ClientError::Unsigned { text, .. }) => text,
        Err(error) => return Err(error.to_string()),
    };
    let armour =
        signature::sign(&network.testnet().person(who).unwrap(), text.as_bytes(), challenge::NAMESPACE).unwrap();
    let header = challenge::authorization(&text, &armour);
    client.pass().sign(&header);
    client.get_document(digest, 0..u64::MAX, &mut keep).await.map_err(|error| error.to_string())?;
    // What was good here once is good nowhere any more.
    for node in VALIDATORS {
        let client = network.client(node);
        client.pass().name(who);
        client.pass().sign(&header);
        let again = client.get_document(digest, 0..u64::MAX, &mut |_| panic!("{node} hands it out")).await;
        let is_refused = matches!(
            again,
            Err(ClientError::Unsigned { .. } | ClientError::Unreachable(_) | ClientError::Refused { .. })
        );
        assert!(is_refused, "{node}: {again:?}");
    }
    Ok(found)
}

fn place(network: &Network, node: &str, digest: &Digest) -> PathBuf {
    network.home(node).documents().join(digest.to_hex())
}

/// Waits until these nodes have a document on their disks.
async fn until_held(network: &Network, nodes: &[&str], digest: &Digest) {
    for node in nodes {
        let is_there = async || place(network, node, digest).exists();
        network.until(&format!("{node} holds {digest}"), is_there).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn what_is_sent_to_one_node_is_read_at_another_by_those_who_may() {
    let network = Network::start().await;
    let digest = record(&network, GROUP, b"synthetic terms").await;
    put(&network, FIRST, b"synthetic terms").await.unwrap();
    until_held(&network, &VALIDATORS, &digest).await;
    let client = network.client(FIRST);
    let all_hold = async || client.document_standing(&digest).await.is_ok_and(|standing| standing.holders.len() == 4);
    network.until("the first node knows that all hold it", all_hold).await;
    // The group's usual arrangement is that members read, and here the parent group is one.
    assert_eq!(get(&network, LAST, &digest, "tsag").await.unwrap(), b"synthetic terms");
    assert!(get(&network, LAST, &digest, "nobody").await.unwrap_err().contains("the ledger knows nobody"));
    // Nobody may send another text under this name, nor one that no record names.
    let told = put(&network, LAST, b"another text").await.unwrap_err().to_string();
    assert!(told.contains("does not say who asks"), "{told}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_sender_whose_wait_has_ended_may_send_the_document_before_the_block() {
    let network = Network::start().await;
    // Enough validators can be reached, and too few vote.
    let (_net, _events) = seat::take(&network);
    network.kill(LAST);
    let (client, file) = (network.client(FIRST), signed(&network, GROUP, PARENT, "ruleset", terms(b"early")));
    let waits = async || {
        let sent = client.submit(&file, Duration::from_millis(1)).await;
        sent.is_ok_and(|sent| sent.state == SubmissionState::Pending)
    };
    network.until("the record waits", waits).await;
    put(&network, FIRST, b"early").await.unwrap();
    network.run(LAST);
    assert_eq!(seat::ends(&network, FIRST, slice::from_ref(&file)).await, [SubmissionState::Final]);
    until_held(&network, &[LAST], &Digest::of(b"early")).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_is_killed_while_it_copies_goes_on() {
    let network = Network::start().await;
    let text = bytes(1, LARGE);
    network.kill(LAST);
    let digest = record(&network, GROUP, &text).await;
    put(&network, FIRST, &text).await.unwrap();
    network.run(LAST);
    let arriving = network.home(LAST).documents().join("arriving");
    let begun = || {
        let files = fs::read_dir(&arriving).into_iter().flatten().filter_map(Result::ok);
        files.filter_map(|file| Some(file.metadata().ok()?.len())).max().unwrap_or_default()
    };
    network.until("a part of the document is there", async || begun() > 0).await;
    network.kill(LAST);
    let before = begun();
    assert!(before > 0 && !place(&network, LAST, &digest).exists(), "it was faster than the test");
    network.run(LAST);
    until_held(&network, &[LAST], &digest).await;
    assert_eq!(Digest::of(&fs::read(place(&network, LAST, &digest)).unwrap()), digest);
    eprintln!("killed after {before} of {LARGE} bytes");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_document_that_the_disk_has_damaged_is_copied_anew() {
    let network = Network::start().await;
    let digest = record(&network, GROUP, b"synthetic terms").await;
    put(&network, FIRST, b"synthetic terms").await.unwrap();
    until_held(&network, &VALIDATORS, &digest).await;
    network.kill(LAST);
    let place = place(&network, LAST, &digest);
    let documents = network.home(LAST).documents();
    let [unnamed, begun] = [&b"of nobody"[..], b"half of it"].map(Digest::of);
    fs::write(documents.join(unnamed.to_hex()), b"of nobody").unwrap();
    fs::write(documents.join("arriving").join(begun.to_hex()), b"half").unwrap();
    let found = inspect(&network.home(LAST), &mut quietly).unwrap().documents;
    let expected = InspectedDocuments {
        held: [digest].into(),
        unnamed: [unnamed].into(),
        begun: [begun].into(),
        ..InspectedDocuments::default()
    };
    assert_eq!(found, expected);
    fs::write(&place, b"synthetic germs").unwrap();
    let told = inspect(&network.home(LAST), &mut quietly).unwrap_err().to_string();
    assert!(told.contains(place.to_str().unwrap()) && told.contains("do: start the node"), "{told}");
    network.run(LAST);
    let is_whole = async || fs::read(&place).is_ok_and(|bytes| bytes == b"synthetic terms");
    network.until("the document is copied anew", is_whole).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_peer_that_lies_about_a_document_is_not_believed() {
    let network = Network::start().await;
    let liar = liar::Liar::begin(&network);
    let honest: Vec<&str> = VALIDATORS.into_iter().filter(|name| *name != seat::NAME).collect();
    let mut documents = Vec::new();
    for number in 0..6 {
        let text = bytes(number, 3 << 20);
        let digest = record(&network, &format!("{GROUP}-{number}"), &text).await;
        documents.push((digest, text));
    }
    // For a while the liar alone says that it has them.
    network
        .until("a lie was found out", async || {
            honest.iter().any(|node| network.log(node).contains("its bytes are those of something else"))
        })
        .await;
    for (digest, text) in &documents {
        assert!(honest.iter().all(|node| !place(&network, node, digest).exists()));
        put(&network, FIRST, text).await.unwrap();
    }
    for (digest, text) in &documents {
        until_held(&network, &honest, digest).await;
        assert_eq!(get(&network, LAST, digest, "tsag").await.unwrap(), *text);
    }
    assert!(liar.lies() > 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_without_room_refuses_documents_and_goes_on_with_blocks() {
    let full = |network: &Network| {
        let mut config = network.testnet().config(FIRST).unwrap();
        config.documents.quota_mib = 1;
        let home = network.home(FIRST);
        home.write(&home.path().join(config::FILE_NAME), config.to_toml().as_bytes()).unwrap();
    };
    let network = Network::start_prepared(full).await;
    let text = bytes(1, 2 << 20);
    let digest = record(&network, GROUP, &text).await;
    match put(&network, FIRST, &text).await {
        Err(ClientError::Refused { data, .. }) => assert_eq!(data.reason, "no_room"),
        other => panic!("{other:?}"),
    }
    put(&network, LAST, &text).await.unwrap();
    until_held(&network, &["operator-a", "university-c"], &digest).await;
    assert!(!place(&network, FIRST, &digest).exists());
    record(&network, "fg-another", b"small").await;
    put(&network, LAST, b"small").await.unwrap();
    until_held(&network, &VALIDATORS, &Digest::of(b"small")).await;
}
