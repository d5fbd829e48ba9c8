//! Records at a node that lacks blocks.

use plenary_core::record::id_of;
use plenary_net::Topic;
use plenary_rpc::answer::SubmissionState;
use serde_json::json;

use crate::{
    FIRST,
    author::Author,
    named,
    network::{Network, PATIENCE},
    reminders::message_of,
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

    let (client, name) = (network.client(LAGGING), seat::peer_name(&network, LAGGING));
    let (net, mut events) = seat::take(&network);
    let waits = async || {
        net.send(Some(name), Topic::Records, message_of(&correction)).unwrap();
        client.status().await.unwrap().waiting.0 == 1
    };
    network.until("the correction waits there", waits).await;
    seat::until_tried(&mut events, name, 0).await;
    assert_eq!(client.status().await.unwrap().waiting.0, 1, "{}", network.logs());
    // Nothing else is wrong with it: a node that has the blocks takes it.
    seat::give(&network, FIRST, &correction).await;
}
