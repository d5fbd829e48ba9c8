//! A long list that is given to a node while one validator's program has no links.

use std::time::Duration;

use plenary_core::Height;
use plenary_rpc::answer::SubmissionState;
use plenary_tests::peer::{Gossiping, Raw};
use serde_json::json;

use crate::{FIRST, LAST, author::Author, network::Network, seat};

/// What may be under way at first with four validators.
const FIRST_BYTES: usize = 64 * 1_024;

/// A validator without links that never votes; the other three go on deciding.
async fn without_links(network: &Network) -> Raw<Gossiping> {
    network.kill(seat::NAME);
    let client = network.client(FIRST);
    let reaches = async |count| client.peers().await.is_ok_and(|peers| peers.len() == count);
    network.until("one is gone", async || reaches(2).await).await;
    let mut raw = Raw::gossiping(&network.home(seat::NAME).keys().unwrap().peer, network.ledger());
    raw.join(&network.target(FIRST)).await;
    tokio::select! {
        () = network.until("it is back", async || reaches(3).await) => {}
        () = raw.until_closed() => panic!("{}", network.logs()),
    }
    raw
}

/// What becomes of records that were given to the first node, without their being sent again.
async fn ends(network: &Network, raw: &mut Raw<Gossiping>, files: &[String]) -> Vec<SubmissionState> {
    tokio::select! {
        ends = seat::ends(network, FIRST, files) => ends,
        () = raw.until_closed() => panic!("{}", network.logs()),
    }
}

/// A registration of which a hundred are well over `FIRST_BYTES`.
fn registers(author: &Author, id: &str, number: usize) -> String {
    let title = format!("Synthetic {number:0>220}");
    let body = json!({ "id": id, "title": title, "country": "CH", "category": "sector-member" });
    author.file(&author.record_of("organization.register", body))
}

#[tokio::test(flavor = "multi_thread")]
async fn all_of_a_list_becomes_final_in_blocks_that_begin_small() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let (author, client) = (Author::secretariat(&network), network.client(FIRST));
    let files = Vec::from_iter((100..600).map(|number| registers(&author, &format!("member-{number}"), number)));
    // So that all of it is there before any block takes some.
    network.kill(LAST);
    for batch in files.chunks(100) {
        seat::give(&network, FIRST, batch).await;
    }
    network.run(LAST);
    assert_eq!(ends(&network, &mut raw, &files).await, [SubmissionState::Final; 500]);

    let portion = u64::try_from(FIRST_BYTES.div_ceil(files[0].len())).unwrap();
    let mut before = 0;
    for height in 1..=client.head().await.unwrap().height.0 {
        let block = client.block(Height::new(height).unwrap()).await.unwrap();
        let records = block.seal.0 - block.first.0;
        // While blocks keep it waiting for very long, a node lets out a further portion.
        assert!(records <= 3 * portion + before, "{records} records after {before}");
        before += records;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn records_that_have_lost_to_a_rival_hold_back_no_other() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let author = Author::secretariat(&network);
    let mut files = Vec::from_iter((0..99).map(|number| registers(&author, "rival", number)));
    files.push(registers(&author, "next", 0));
    network.kill(LAST);
    seat::give(&network, FIRST, &files).await;
    network.run(LAST);
    let ends = ends(&network, &mut raw, &files).await;
    let count = |state| ends.iter().filter(|end| **end == state).count();
    assert_eq!((count(SubmissionState::Refused), ends[99]), (98, SubmissionState::Final));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stranger_who_signs_the_line_of_a_held_record_does_not_end_its_wait() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let (author, forger) = (Author::secretariat(&network), Author::unknown(&network, "tsb"));
    let (list, last) =
        ((0..100).map(|number| registers(&author, &format!("member-{number}"), number)), author.record("last"));
    network.kill(LAST);
    seat::give(&network, FIRST, &Vec::from_iter(list)).await;
    seat::give(&network, FIRST, &[author.file(&last)]).await;
    let answer = network.client(FIRST).submit(&forger.file(&last), Duration::ZERO).await;
    network.run(LAST);
    assert_eq!(ends(&network, &mut raw, &[author.file(&last)]).await, [SubmissionState::Final], "{answer:?}");
}
