//! Reminders of waiting records, as the validator at the other end of a link sees them.

use std::cell::Cell;

use plenary_core::{Digest, codec, record::id_of};
use plenary_net::{Events, Handle, Topic};
use plenary_rpc::answer::SubmissionState;
use serde::Serialize;
use tokio::time::{Instant, timeout, timeout_at};

use crate::{
    FIRST, LAST,
    author::Author,
    network::{Network, PATIENCE},
    seat::{self, AGAIN_AFTER, next_over_link},
};

/// The first bytes of a note about records. Its form is spelled out here, since nodes of other versions read it.
const KIND: [u8; 8] = [u8::MAX; 8];
const BYTES_MAX: usize = 128 * 1_024;

/// Which note follows.
const WAITING: u32 = 0;
pub(crate) const LACKING: u32 = 1;
pub(crate) const ALL_SENT: u32 = 2;

pub(crate) fn note(kind: u32, about: &impl Serialize) -> Vec<u8> {
    [KIND.to_vec(), codec::encode::<BYTES_MAX, _>(&(kind, about)).unwrap()].concat()
}

/// The ids in a note of this kind.
fn ids_in(bytes: &[u8], kind: u32) -> Option<Vec<Digest>> {
    let (found, ids): (u32, _) = codec::decode::<BYTES_MAX, _>(bytes.strip_prefix(&KIND)?).ok()?;
    (found == kind).then_some(ids)
}

pub(crate) fn message_of(files: &[String]) -> Vec<u8> {
    codec::encode::<BYTES_MAX, _>(&files).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn records_that_blocks_pass_by_are_named_and_not_sent_again() {
    let network = Network::start().await;
    let (_net, mut events) = seat::take(&network);
    let (author, client) = (Author::secretariat(&network), network.client(FIRST));
    let send = async |files: &[String]| {
        for batch in files.chunks(30) {
            drop(client.submit_all(&Vec::from_iter(batch.iter().map(String::as_str))).await);
        }
    };
    let sending = async {
        // The last ones wait for several blocks only if they come faster than those: signed before, and in four streams.
        for flood in 0..5 {
            let [one, two, three, four] = [1, 2, 3, 4].map(|stream| {
                Vec::from_iter((0..1_500).map(|number| author.registers(&format!("member-{flood}-{stream}-{number}"))))
            });
            tokio::join!(send(&one), send(&two), send(&three), send(&four));
        }
    };
    let listening = async {
        loop {
            if let (Topic::Records, _, bytes) = next_over_link(&mut events).await
                && let Some(ids) = ids_in(&bytes, WAITING)
            {
                return assert!(!ids.is_empty());
            }
        }
    };
    tokio::select! {
        () = listening => {}
        () = sending => panic!("no records were named\n{}", network.logs()),
    }
}

/// Sends the first node a note until it answers with what `is_answer` takes.
pub(crate) async fn until_answered(
    network: &Network,
    seat: &mut (Handle, Events),
    note: &[u8],
    is_answer: impl Fn(&[u8]) -> bool,
) {
    until_answered_by(network, (seat, FIRST), &[note], is_answer).await;
}

/// The same for any node, and several messages.
pub(crate) async fn until_answered_by(
    network: &Network,
    ((net, events), node): (&mut (Handle, Events), &str),
    messages: &[&[u8]],
    is_answer: impl Fn(&[u8]) -> bool,
) {
    let answered = async {
        loop {
            for message in messages {
                net.send(Some(seat::peer_name(network, node)), Topic::Records, message.to_vec()).unwrap();
            }
            let again = Instant::now() + AGAIN_AFTER;
            while let Ok((_, _, bytes)) = timeout_at(again, next_over_link(events)).await {
                if is_answer(&bytes) {
                    return;
                }
            }
        }
    };
    timeout(PATIENCE, answered).await.unwrap_or_else(|_| panic!("no answer has come\n{}", network.logs()));
}

#[tokio::test(flavor = "multi_thread")]
async fn who_is_reminded_asks_for_what_it_lacks_and_for_nothing_else() {
    let network = Network::start().await;
    let author = Author::secretariat(&network);
    let is_final = author.registers("final");
    assert_eq!(network.client(FIRST).submit(&is_final, PATIENCE).await.unwrap().state, SubmissionState::Final);
    let mut seat = seat::take(&network);
    // Once that is answered, the link loses nothing.
    let probe = vec![Digest::of(b"probe")];
    until_answered(&network, &mut seat, &note(WAITING, &probe), |bytes| bytes == note(LACKING, &probe)).await;

    let just_sent = Vec::from_iter((0..100).map(|number| author.registers(&format!("member-{number}"))));
    let unknown = Digest::of(b"unknown");
    let ids = Vec::from_iter(just_sent.iter().chain([&is_final]).map(|file| id_of(file.as_bytes())).chain([unknown]));
    seat.0.send(None, Topic::Records, message_of(&just_sent)).unwrap();
    let asks = |bytes: &[u8]| {
        let lacking = ids_in(bytes, LACKING).filter(|lacking| *lacking != probe);
        lacking.inspect(|lacking| assert_eq!(*lacking, [unknown])).is_some()
    };
    until_answered(&network, &mut seat, &note(WAITING, &ids), asks).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn of_a_flood_of_reminders_few_are_acted_on_and_later_ones_again() {
    let network = Network::start().await;
    let mut seat = seat::take(&network);
    let [first, flood, last] = [&b"first"[..], b"flood", b"last"].map(|text| vec![Digest::of(text)]);
    until_answered(&network, &mut seat, &note(WAITING, &first), |bytes| bytes == note(LACKING, &first)).await;
    for _ in 0..200 {
        seat.0.send(Some(seat::peer_name(&network, FIRST)), Topic::Records, note(WAITING, &flood)).unwrap();
    }
    let answers = Cell::new(0);
    let is_last = |bytes: &[u8]| {
        answers.set(answers.get() + usize::from(bytes == note(LACKING, &flood)));
        bytes == note(LACKING, &last)
    };
    until_answered(&network, &mut seat, &note(WAITING, &last), is_last).await;
    assert!(answers.get() < 100, "{answers:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn who_asks_for_a_waiting_record_gets_it() {
    let network = Network::start().await;
    // Without a quorum records go on waiting.
    network.kill(LAST);
    let mut seat = seat::take(&network);
    let author = Author::secretariat(&network);
    let files = ["one", "wanted", "another"].map(|id| author.registers(id));
    seat::give(&network, FIRST, &files).await;
    let lacking = note(LACKING, &vec![Digest::of(b"unknown"), id_of(files[1].as_bytes())]);
    until_answered(&network, &mut seat, &lacking, |bytes| bytes == message_of(&files[1..2])).await;
}
