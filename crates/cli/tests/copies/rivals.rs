//! Records that exclude each other, and wait at the same time.

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_core::record::id_of;
use plenary_net::Topic;
use plenary_rpc::answer::SubmissionState;
use serde_json::json;

use crate::{
    FIRST, LAST,
    author::Author,
    network::Network,
    reminders::{LACKING, message_of, note, until_answered},
    seat,
};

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
            let title = format!("Synthetic {node}");
            let body = json!({ "id": "rival", "title": title, "country": country, "category": "sector-member" });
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

#[tokio::test(flavor = "multi_thread")]
async fn a_validator_that_sends_a_line_first_under_its_own_key_keeps_it_from_nobody() {
    const GIVEN: &str = "operator-a";
    let network = Network::start().await;
    let (author, forger) = (Author::secretariat(&network), Author::unknown(&network, "tsb"));
    network.kill(LAST);
    let mut seat = seat::take(&network);
    let record = author.record("wanted");
    // Behind one that can be taken, the wrong file is not let go while there is no quorum.
    let (sent, right) = ([author.registers("older"), forger.file(&record)], [author.file(&record)]);
    // It comes after the one proposal that can be made until then, whose proposer would drop it.
    for (file, waiting) in sent.chunks(1).zip(1..) {
        for node in [FIRST, GIVEN] {
            let has_it = async || {
                seat.0.send(None, Topic::Records, message_of(file)).unwrap();
                network.client(node).status().await.unwrap().waiting.0 == waiting
            };
            network.until(&format!("{waiting} files wait at {node}"), has_it).await;
        }
    }
    seat::give(&network, GIVEN, &right).await;
    let lacking = note(LACKING, &vec![id_of(right[0].as_bytes())]);
    until_answered(&network, &mut seat, &lacking, |bytes| bytes == message_of(&right)).await;
    network.run(LAST);
    assert_eq!(seat::ends(&network, GIVEN, &right).await, [SubmissionState::Final]);
}
