//! Records that exclude each other, and wait at the same time.

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_rpc::answer::SubmissionState;
use serde_json::json;

use crate::{LAST, author::Author, network::Network, seat};

#[tokio::test(flavor = "multi_thread")]
async fn who_loses_is_told_so_though_no_further_block_comes() {
    let network = Network::start().await;
    let author = Author::secretariat(&network);
    // Without a quorum all are taken in.
    network.kill(LAST);
    let _seat = seat::take(&network);
    let others = VALIDATORS.into_iter().filter(|node| *node != seat::NAME);
    // A proposer refuses what it has tried, so each of two nodes is given a loser.
    let mut given = Vec::new();
    for node in others.clone().filter(|node| *node != LAST) {
        let files = ["CH", "FR"].map(|country| {
            let body = json!({ "id": "rival", "title": format!("Synthetic {node}"), "country": country, "category": "sector-member" });
            author.file(&author.record_of("organization.register", body))
        });
        seat::give(&network, node, &files).await;
        given.push((node, files));
    }
    network.run(LAST);
    let mut ends = Vec::new();
    for (node, files) in &given {
        ends.extend(seat::ends(&network, node, files).await);
    }
    let count = |state| ends.iter().filter(|end| **end == state).count();
    assert_eq!([SubmissionState::Final, SubmissionState::Refused].map(count), [1, 3]);
    for node in others {
        network.until_ready(node).await;
        let has_none = async || network.client(node).status().await.unwrap().waiting.0 == 0;
        network.until(&format!("no loser waits at {node} for another chance"), has_none).await;
    }
}
