//! Records at a node whose clock is wrong.

use std::{fs, time::Duration};

use plenary_consensus::{Message, wire};
use plenary_core::{Record, record::id_of};
use plenary_net::{Events, PeerName, Topic};
use plenary_rpc::answer::SubmissionState;
use tokio::time::timeout;

use crate::{
    FIRST, LAST,
    author::{Author, now},
    network::{Network, PATIENCE},
    outlines::decide_until_turn_of,
    reminders::message_of,
    seat::{self, next_over_link},
};

const AHEAD: &str = "operator-a";

/// Not so far that an empty block seems due, on which the node would spend its turn.
const AHEAD_MS: u64 = 480_000;

async fn until_vote(events: &mut Events, node: PeerName) {
    loop {
        if let (Topic::Agreement, author, bytes) = next_over_link(events).await
            && author == node
            && matches!(wire::decode(&bytes), Ok(Message::Vote(_)))
        {
            return;
        }
    }
}

/// Starts that node anew, and waits until it has heard that its clock is wrong.
async fn put_clock_forward(network: &Network) {
    network.kill(AHEAD);
    let by = format!("+{}", AHEAD_MS / 1_000);
    // The loader knows what `$LIB` stands for.
    let library = "/usr/$LIB/faketime/libfaketimeMT.so.1";
    network.run_with(AHEAD, &[("LD_PRELOAD", library), ("FAKETIME", &by), ("FAKETIME_DONT_FAKE_MONOTONIC", "1")]);
    let client = network.client(AHEAD);
    let knows = async || {
        client.health().await.is_ok_and(|health| health.checks.iter().any(|it| it.name == "clock" && !it.holds))
    };
    network.until("it knows that its clock is wrong", knows).await;
    // A killed process would leave these behind, and `faketime` fails when it is given the same number later.
    for name in ["sem.faketime_sem", "faketime_shm"] {
        drop(fs::remove_file(format!("/dev/shm/{name}_{}", network.pid(AHEAD))));
    }
    for node in [AHEAD, LAST] {
        network.until_level(node, FIRST).await;
    }
}

/// Whether a deadline has passed is in doubt there too, so it is the same with every rule.
#[tokio::test(flavor = "multi_thread")]
async fn a_member_is_told_of_that_clock_and_of_no_rule() {
    let network = Network::start().await;
    put_clock_forward(&network).await;
    let file = Author::unknown(&network, "nobody").registers("refused");
    // Who waits for the record's end takes another way through the node.
    for wait in [Duration::ZERO, PATIENCE] {
        let said = network.client(AHEAD).submit(&file, wait).await.unwrap_err().to_string();
        assert!(said.contains("its clock is wrong"), "{wait:?}: {said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn what_has_expired_by_that_clock_alone_waits_on() {
    let network = Network::start().await;
    decide_until_turn_of(&network, AHEAD, || true).await;
    put_clock_forward(&network).await;
    let (client, name) = (network.client(AHEAD), seat::peer_name(&network, AHEAD));

    // Without a quorum no block takes the record.
    let (net, mut events) = seat::take(&network);
    let author = Author::secretariat(&network);
    let record = Record { expires: now().plus_ms(AHEAD_MS / 2), ..author.record("short-lived") };
    let files = [author.file(&record)];
    let waits = async || {
        net.send(Some(name), Topic::Records, message_of(&files)).unwrap();
        client.status().await.unwrap().waiting.0 == 1
    };
    network.until("the record waits there before a height begins", waits).await;
    seat::give(&network, FIRST, &files).await;

    // It votes once it has had its turn to propose.
    timeout(PATIENCE, until_vote(&mut events, name)).await.expect("no vote comes");
    seat::until_tried(&mut events, name, AHEAD_MS).await;
    assert_eq!(client.status().await.unwrap().waiting.0, 1, "{}", network.logs());
    // A reminder would bring back what was dropped, but not undo a refusal.
    let asked = client.submission(id_of(files[0].as_bytes()), Duration::ZERO).await.unwrap();
    assert_ne!(asked.state, SubmissionState::Refused, "{asked:?}");
}
