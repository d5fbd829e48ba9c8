//! Proposals in outline, as the validator at the other end of a link sees them.

use std::collections::BTreeSet;

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_consensus::{Message, ProposalHead, Round, Signature, ValidatorSet, wire};
use plenary_core::{BlockId, Digest, Header, Height, TreeHead, ValidatorKey, codec, record::ids_of};
use plenary_net::Topic;
use plenary_rpc::answer::SubmissionState;
use tokio::time::timeout;

use crate::{
    FIRST, LAST,
    author::{Author, now},
    network::{Network, PATIENCE},
    reminders::{ALL_SENT, note},
    seat::{self, AGAIN_AFTER, next_over_link},
};

/// The first byte of the messages about outlines. Their form is spelled out here, since nodes of other versions read it.
const KIND: u8 = 128;
const BYTES_MAX: usize = 128 * 1_024;

/// Which of them follows.
const OUTLINE: u32 = 0;
const WANT: u32 = 1;

type Outline = (u32, ProposalHead, Header, Vec<Digest>);

fn want(block: BlockId) -> Vec<u8> {
    [vec![KIND], codec::encode::<BYTES_MAX, _>(&(WANT, block)).unwrap()].concat()
}

/// An outline of records that nobody has.
fn outline(head: ProposalHead, header: Header) -> Vec<u8> {
    let outline: Outline = (OUTLINE, head, header, Vec::from_iter((0..12).map(|number| Digest::of(&[number]))));
    [vec![KIND], codec::encode::<BYTES_MAX, _>(&outline).unwrap()].concat()
}

fn key(network: &Network, name: &str) -> ValidatorKey {
    ValidatorKey::of(&network.home(name).keys().unwrap().validator)
}

async fn next_height(network: &Network, node: &str) -> Height {
    network.client(node).head().await.unwrap().height.height().unwrap().next().unwrap()
}

/// Has blocks decided until `node` is the first to propose the next one, and `so` is true.
pub(crate) async fn decide_until_turn_of(network: &Network, node: &str, so: impl Fn() -> bool) {
    let set = ValidatorSet::new(Vec::from_iter(VALIDATORS.map(|name| key(network, name)))).unwrap();
    let author = Author::secretariat(network);
    for _ in 0..1_000 {
        let height = next_height(network, FIRST).await;
        if so() && set.proposer(height, Round::FIRST) == key(network, node) {
            return;
        }
        let file = author.registers(&format!("member-{height}"));
        assert_eq!(network.client(FIRST).submit(&file, PATIENCE).await.unwrap().state, SubmissionState::Final);
    }
    panic!("the turn of {node} does not come\n{}", network.logs());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_proposer_names_its_records_and_sends_them_to_who_asks_again_after_its_note() {
    let network = Network::start().await;
    let (net, mut events) = seat::take(&network);
    let (author, client) = (Author::secretariat(&network), network.client(FIRST));
    let sending = async {
        for batch in 0..100 {
            let files = Vec::from_iter((0..30).map(|number| author.registers(&format!("member-{batch}-{number}"))));
            client.submit_all(&Vec::from_iter(files.iter().map(String::as_str))).await.unwrap();
            let is_final = async || client.submit(&files[29], PATIENCE).await.unwrap().state == SubmissionState::Final;
            network.until("the records are final", is_final).await;
        }
    };
    let asking = async {
        let (mut asked, mut asked_again) = (Vec::<(ProposalHead, _)>::new(), Vec::new());
        loop {
            let (topic, proposer, bytes) = next_over_link(&mut events).await;
            if topic != Topic::Agreement {
                if let Some(at) = asked.iter().position(|(head, _)| bytes == note(ALL_SENT, &head.block)) {
                    net.send(Some(proposer), Topic::Agreement, want(asked[at].0.block)).unwrap();
                    asked_again.push(asked.remove(at));
                }
            } else if let Some(outline) = bytes.strip_prefix(&[KIND]) {
                let (kind, head, header, ids) = codec::decode::<BYTES_MAX, Outline>(outline).unwrap();
                assert_eq!((kind, header.id()), (OUTLINE, head.block));
                net.send(Some(proposer), Topic::Agreement, want(head.block)).unwrap();
                asked.push((head, ids));
            } else if let Message::Proposal(whole) = wire::decode(&bytes).unwrap()
                && let Some((_, ids)) = asked_again.iter().find(|(head, _)| *head == whole.head)
            {
                return assert_eq!(ids_of(&whole.block.records), *ids);
            }
        }
    };
    tokio::select! {
        () = asking => {}
        () = sending => panic!("no outline was followed by its proposal\n{}", network.logs()),
    }
}

/// An outline for the next block, of records that nobody has.
async fn outline_of_unknown_records(network: &Network) -> (BlockId, Vec<u8>) {
    let (height, author) = (next_height(network, FIRST).await, key(network, seat::NAME));
    let tree = TreeHead { size: 0, root: Digest::ZERO };
    let header = Header {
        version: Header::VERSION,
        ledger: network.ledger(),
        height,
        time: now(),
        proposer: author,
        parent: BlockId::from_digest(Digest::ZERO),
        epoch: 0,
        policy: Digest::ZERO,
        log: tree,
        slots: tree,
        records: Digest::ZERO,
    };
    let (block, signature) = (header.id(), Signature::from_bytes([0; 64]));
    let head = ProposalHead { height, round: Round::FIRST, valid_round: None, block, author, signature };
    (block, outline(head, header))
}

#[tokio::test(flavor = "multi_thread")]
async fn who_lacks_the_records_of_an_outline_asks_its_sender_and_again_after_its_note() {
    let network = Network::start().await;
    let (net, mut events) = seat::take(&network);
    let mut askers = BTreeSet::new();
    let all_ask = async {
        while askers.len() < 3 {
            let (block, outline) = outline_of_unknown_records(&network).await;
            net.send(None, Topic::Agreement, outline).unwrap();
            let mut told = BTreeSet::new();
            while askers.len() < 3
                && let Ok((_, asker, bytes)) = timeout(AGAIN_AFTER, next_over_link(&mut events)).await
            {
                if bytes == want(block) && told.insert(asker) {
                    net.send(Some(asker), Topic::Records, note(ALL_SENT, &block)).unwrap();
                } else if bytes == want(block) {
                    askers.insert(asker);
                }
            }
        }
    };
    timeout(PATIENCE, all_ask).await.unwrap_or_else(|_| panic!("not all have asked\n{}", network.logs()));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_outline_of_a_block_that_was_proposed_before_needs_no_records() {
    let network = Network::found();
    let author = Author::secretariat(&network);
    for node in VALIDATORS {
        network.run_telling(node, "info,plenary::heard=trace");
    }
    for node in VALIDATORS {
        network.until_ready(node).await;
        network.until_connected(node).await;
    }
    // The first node is to propose next, and then to lack a quorum, without which it could not begin to sign.
    let has_signed = || network.log(LAST).contains(&format!("author={}", key(&network, FIRST).to_hex()));
    decide_until_turn_of(&network, FIRST, has_signed).await;
    network.kill(LAST);
    let (net, mut events) = seat::take(&network);
    seat::give(&network, FIRST, &[author.registers("undecided")]).await;
    let proposed = async {
        loop {
            if let (Topic::Agreement, _, bytes) = next_over_link(&mut events).await
                && let Ok(Message::Proposal(proposal)) = wire::decode(&bytes)
            {
                return proposal;
            }
        }
    };
    let first = timeout(PATIENCE, proposed).await.unwrap_or_else(|_| panic!("no proposal\n{}", network.logs()));
    let again = ProposalHead { round: Round::new(77).unwrap(), valid_round: Some(Round::FIRST), ..first.head };
    let is_heard = async || {
        net.send(None, Topic::Agreement, outline(again.clone(), first.block.header.clone())).unwrap();
        network.log(FIRST).contains("round=77 step=proposal")
    };
    network.until("the first node has heard the proposal", is_heard).await;
}
