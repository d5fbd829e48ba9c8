//! More records than blocks take, from a program that does not wait for its answers.

use plenary_rpc::client::{Client, ClientError};
use plenary_tests::peer::Raw;
use tokio::task::JoinSet;

use crate::{author::Author, network::Network};

const NODE: &str = "secretariat";

/// So many records wait when a node begins to hold up their senders.
const CROWD: usize = 3_072;

/// Records in a call, and calls at once: together twice what a node holds up before it turns batches away.
const BATCH: usize = 32;
const SENDERS: usize = 32;

/// Why the first of so many texts is refused, none of which is a record.
async fn reason_for_nonsense(client: &Client, texts: usize) -> String {
    match client.submit_all(&vec!["no record"; texts]).await.unwrap().remove(0) {
        Err(ClientError::Refused { data, .. }) => data.reason,
        other => panic!("{other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_overloaded_node_reads_no_batch_but_a_lone_record() {
    // A quorum is there, but one of it never votes: no block takes what waits.
    let network = Network::start().await;
    for name in ["regulator-b", "university-c"] {
        network.kill(name);
    }
    let client = network.client(NODE);
    let reaches = async |count| client.peers().await.is_ok_and(|peers| peers.len() == count);
    network.until("two are gone", async || reaches(1).await).await;
    let mut mute = Raw::gossiping(&network.home("university-c").keys().unwrap().peer, network.ledger());
    mute.join(&network.target(NODE)).await;
    let mut beside = JoinSet::new();
    beside.spawn(async move { mute.until_closed().await });
    network.until("one is back", async || reaches(2).await).await;

    let author = Author::secretariat(&network);
    let files = Vec::from_iter((0..CROWD).map(|number| author.registers(&format!("crowd-{number}"))));
    for batch in Vec::from_iter(files.iter().map(String::as_str)).chunks(BATCH) {
        assert!(client.submit_all(batch).await.unwrap().iter().all(Result::is_ok));
    }
    assert_eq!(reason_for_nonsense(&client, 2).await, "malformed_record", "a crowd alone is no overload");

    let mut senders = JoinSet::new();
    for batch in files.chunks(BATCH).take(SENDERS) {
        let (client, batch) = (network.client(NODE), batch.to_vec());
        senders.spawn(async move {
            let batch = Vec::from_iter(batch.iter().map(String::as_str));
            while client.submit_all(&batch).await.is_ok() {}
        });
    }
    network.until("a batch is turned away", async || reason_for_nonsense(&client, 2).await == "queue_full").await;
    assert_eq!(reason_for_nonsense(&client, 1).await, "malformed_record");
    senders.shutdown().await;
    network.until("batches are read", async || reason_for_nonsense(&client, 2).await == "malformed_record").await;
}
