//! Records at a node that lacks blocks.

use plenary_core::record::id_of;
use plenary_rpc::answer::SubmissionState;
use serde_json::json;

use crate::{
    FIRST,
    author::Author,
    named,
    network::{Network, PATIENCE},
    reminders::{LACKING, message_of, note, until_answered_by},
    seat,
};

const LAGGING: &str = "operator-a";

/// Makes records final without that node, and starts it with a disk that has no room for their blocks.
async fn leave_behind(network: &Network, files: &[String]) {
    network.kill(LAGGING);
    for file in files {
        assert_eq!(network.client(FIRST).submit(file, PATIENCE).await.unwrap().state, SubmissionState::Final);
    }
    network.run_with(LAGGING, &[("PLENARY_DISK_RESERVE_MIB", "999999999")]);
    let client = network.client(LAGGING);
    let knows = async || {
        client.health().await.is_ok_and(|health| health.checks.iter().any(|it| it.name == "ledger" && !it.holds))
    };
    network.until("it knows that it lacks blocks", knows).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn what_needs_a_block_that_is_not_there_yet_waits_on() {
    let network = Network::start().await;
    let author = Author::secretariat(&network);
    // To lack the last block alone is no lag.
    let registrations = ["member", "second", "third"].map(|id| author.registers(id));
    leave_behind(&network, &registrations).await;
    let body = json!({
        "record": id_of(registrations[0].as_bytes()).to_string(), "subject": "organization/member",
        "field": "country", "new": { "label": "LI" },
        "evidence": { "class": "statement", "document": named(b"Synthetic") },
    });
    let correction = [author.file(&author.record_of("record.correct", body))];

    let (message, question) = (message_of(&correction), note(LACKING, &vec![id_of(correction[0].as_bytes())]));
    // It is asked for by its id, since the registrations may have come there late, and wait too.
    let (mut seat, is_it) = (seat::take(&network), |bytes: &[u8]| bytes == message);
    until_answered_by(&network, (&mut seat, LAGGING), &[&message, &question], is_it).await;
    seat::until_tried(&mut seat.1, seat::peer_name(&network, LAGGING), 0).await;
    until_answered_by(&network, (&mut seat, LAGGING), &[&question], is_it).await;
    // Nothing else is wrong with it: a node that has the blocks takes it.
    seat::give(&network, FIRST, &correction).await;
}
