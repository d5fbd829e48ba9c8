//! Proposals in outline, as the validator at the other end of a link sees them.

use std::{collections::BTreeSet, time::Duration};

use plenary_consensus::{Message, ProposalHead, Round, Signature, wire};
use plenary_core::{BlockId, Digest, Header, TreeHead, ValidatorKey, codec, record::ids_of};
use plenary_net::{Event, Events, PeerName, Topic};
use plenary_rpc::answer::SubmissionState;
use tokio::time::timeout;

use crate::{
    FIRST,
    author::{Author, now},
    network::{Network, PATIENCE},
    seat,
};

/// The first byte of the messages about outlines. Their form is spelled out here, since nodes of other versions read it.
const KIND: u8 = 128;
const BYTES_MAX: usize = 128 * 1_024;

/// Which of them follows.
const OUTLINE: u32 = 0;
const WANT: u32 = 1;

type Outline = (u32, ProposalHead, Header, Vec<Digest>);

/// A link that is still being opened loses what is sent.
const AGAIN_AFTER: Duration = Duration::from_secs(2);

fn want(block: BlockId) -> Vec<u8> {
    [vec![KIND], codec::encode::<BYTES_MAX, _>(&(WANT, block)).unwrap()].concat()
}

/// The next message about agreement that comes over a link, and its author.
async fn next_over_link(events: &mut Events) -> (PeerName, Vec<u8>) {
    loop {
        if let Event::Message { topic: Topic::Agreement, author, bytes, id } = events.next().await.unwrap()
            && id.is_direct()
        {
            return (author, bytes);
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_proposer_names_its_records_and_sends_them_to_who_asks() {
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
        let mut asked = Vec::new();
        loop {
            let (proposer, bytes) = next_over_link(&mut events).await;
            if let Some(outline) = bytes.strip_prefix(&[KIND]) {
                let (kind, head, header, ids) = codec::decode::<BYTES_MAX, Outline>(outline).unwrap();
                assert_eq!((kind, header.id()), (OUTLINE, head.block));
                net.send(Some(proposer), Topic::Agreement, want(head.block)).unwrap();
                asked.push((head, ids));
            } else if let Message::Proposal(whole) = wire::decode(&bytes).unwrap()
                && let Some((_, ids)) = asked.iter().find(|(head, _)| *head == whole.head)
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
    let height = network.client(FIRST).head().await.unwrap().height.height().unwrap().next().unwrap();
    let author = ValidatorKey::of(&network.home(seat::NAME).keys().unwrap().validator);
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
    let outline: Outline = (OUTLINE, head, header, Vec::from_iter((0..12).map(|number| Digest::of(&[number]))));
    (block, [vec![KIND], codec::encode::<BYTES_MAX, _>(&outline).unwrap()].concat())
}

#[tokio::test(flavor = "multi_thread")]
async fn who_lacks_the_records_of_an_outline_asks_its_sender() {
    let network = Network::start().await;
    let (net, mut events) = seat::take(&network);
    let mut askers = BTreeSet::new();
    let all_ask = async {
        while askers.len() < 3 {
            let (block, outline) = outline_of_unknown_records(&network).await;
            net.send(None, Topic::Agreement, outline).unwrap();
            while askers.len() < 3
                && let Ok((asker, bytes)) = timeout(AGAIN_AFTER, next_over_link(&mut events)).await
            {
                askers.extend((bytes == want(block)).then_some(asker));
            }
        }
    };
    timeout(PATIENCE, all_ask).await.unwrap_or_else(|_| panic!("not all have asked\n{}", network.logs()));
}
