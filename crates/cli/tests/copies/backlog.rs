//! A long list that is given to a node while one validator's program has no links.

use std::{ops::Range, time::Duration};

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

/// Registrations of one length, which exclude no other.
fn list(author: &Author, numbers: Range<usize>) -> Vec<String> {
    numbers.map(|number| registers(author, &format!("member-{number:05}"), number)).collect()
}

/// Gives the first node all of these before any block takes some.
async fn give_at_once(network: &Network, files: &[String]) {
    network.kill(LAST);
    for batch in files.chunks(100) {
        seat::give(network, FIRST, batch).await;
    }
    network.run(LAST);
}

/// How many records each block holds.
async fn blocks(network: &Network) -> Vec<usize> {
    let (client, mut blocks) = (network.client(FIRST), Vec::new());
    for height in 1..=client.head().await.unwrap().height.0 {
        let block = client.block(Height::new(height).unwrap()).await.unwrap();
        blocks.push(usize::try_from(block.seal.0 - block.first.0).unwrap());
    }
    blocks
}

#[tokio::test(flavor = "multi_thread")]
async fn all_of_a_list_becomes_final_in_blocks_that_begin_small() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let files = list(&Author::secretariat(&network), 0..500);
    give_at_once(&network, &files).await;
    assert_eq!(ends(&network, &mut raw, &files).await, [SubmissionState::Final; 500]);

    let (portion, mut before) = (FIRST_BYTES.div_ceil(files[0].len()), 0);
    for records in blocks(&network).await {
        // While blocks keep it waiting for very long, a node lets out a further portion.
        assert!(records <= 3 * portion + before, "{records} records after {before}");
        before += records;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn blocks_outgrow_the_first_portion_on_a_fast_line() {
    const LIST: usize = 1_000;
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let author = Author::secretariat(&network);
    // A busy machine is a slow line for a while.
    for first in (0..10).map(|number| number * LIST) {
        let files = list(&author, first..first + LIST);
        for batch in files.chunks(100) {
            seat::give(&network, FIRST, batch).await;
        }
        assert_eq!(ends(&network, &mut raw, &files).await, [SubmissionState::Final; LIST]);
        if blocks(&network).await.into_iter().any(|records| FIRST_BYTES.div_ceil(files[0].len()) < records) {
            return;
        }
    }
    panic!("{:?}", blocks(&network).await);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_record_that_has_lost_while_it_was_held_is_sent_to_nobody() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let author = Author::secretariat(&network);
    let [winner, loser] = [0, 1].map(|number| registers(&author, "rival", number));
    let files = [vec![winner], list(&author, 0..300), vec![loser.clone()], list(&author, 300..600)].concat();
    give_at_once(&network, &files).await;
    let mut heard = String::new();
    let ends = tokio::select! {
        ends = seat::ends(&network, FIRST, &files) => ends,
        () = raw.hear_records(|bytes| heard.push_str(&String::from_utf8_lossy(&bytes))) => panic!("{}", network.logs()),
    };
    assert_eq!(ends[300..303], [SubmissionState::Final, SubmissionState::Refused, SubmissionState::Final]);
    assert_eq!([&files[300], &loser, &files[302]].map(|file| heard.contains(file)), [true, false, true]);
}

#[tokio::test(flavor = "multi_thread")]
async fn records_that_have_lost_to_a_rival_hold_back_no_other() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let author = Author::secretariat(&network);
    let mut files = Vec::from_iter((0..99).map(|number| registers(&author, "rival", number)));
    files.push(registers(&author, "next", 0));
    give_at_once(&network, &files).await;
    let ends = ends(&network, &mut raw, &files).await;
    let count = |state| ends.iter().filter(|end| **end == state).count();
    assert_eq!((count(SubmissionState::Refused), ends[99]), (98, SubmissionState::Final));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_stranger_who_signs_the_line_of_a_held_record_does_not_end_its_wait() {
    let network = Network::start().await;
    let mut raw = without_links(&network).await;
    let (author, forger) = (Author::secretariat(&network), Author::unknown(&network, "tsb"));
    let last = author.record("last");
    network.kill(LAST);
    seat::give(&network, FIRST, &list(&author, 0..100)).await;
    seat::give(&network, FIRST, &[author.file(&last)]).await;
    let answer = network.client(FIRST).submit(&forger.file(&last), Duration::ZERO).await;
    network.run(LAST);
    assert_eq!(ends(&network, &mut raw, &[author.file(&last)]).await, [SubmissionState::Final], "{answer:?}");
}
