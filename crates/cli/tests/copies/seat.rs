//! The test itself in the place of a validator that was stopped.

use std::time::Duration;

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_core::{Moment, record::id_of};
use plenary_net::{Config, Event, Events, Handle, Identity, Network as Net, Peer, PeerName, Topic};
use plenary_rpc::answer::SubmissionState;
use serde_json::Value;
use tokio::time::timeout;

use crate::{
    author::now,
    network::{Network, PATIENCE},
};

/// The validator whose keys it has.
pub(crate) const NAME: &str = "university-c";

/// A link that is still being opened loses what is sent.
pub(crate) const AGAIN_AFTER: Duration = Duration::from_secs(2);

/// Stops that validator, and calls the others under its name.
pub(crate) fn take(network: &Network) -> (Handle, Events) {
    network.kill(NAME);
    let peer = |name: &&str| Peer {
        name: peer_name(network, name),
        address: Some(network.testnet().config(name).unwrap().net.listen),
    };
    let identity = Identity::from_secret(network.home(NAME).keys().unwrap().peer.to_bytes()).unwrap();
    let config = Config {
        ledger: network.ledger(),
        listen: "127.0.0.1:0".parse().unwrap(),
        peers: VALIDATORS.iter().filter(|name| **name != NAME).map(peer).collect(),
        statement: Vec::new(),
    };
    Net::start(&identity, config).unwrap()
}

pub(crate) fn peer_name(network: &Network, name: &str) -> PeerName {
    PeerName::of_key(&network.home(name).keys().unwrap().peer.verifying_key().to_bytes()).unwrap()
}

/// The next message that comes over a link, with its topic and its author.
pub(crate) async fn next_over_link(events: &mut Events) -> (Topic, PeerName, Vec<u8>) {
    loop {
        if let Event::Message { topic, author, bytes, id } = events.next().await.unwrap()
            && id.is_direct()
        {
            return (topic, author, bytes);
        }
    }
}

/// Waits until `node`, whose clock is so far ahead, has tried the records that wait there now.
pub(crate) async fn until_tried(events: &mut Events, node: PeerName, ahead_ms: u64) {
    // It does so before each regular heartbeat; one more may greet this seat.
    for _ in 0..2 {
        let heard = until_heartbeat_after(events, node, now().plus_ms(ahead_ms));
        timeout(PATIENCE, heard).await.expect("no heartbeat comes");
    }
}

/// Waits for a heartbeat that `node` has sent after its clock said `moment`.
async fn until_heartbeat_after(events: &mut Events, node: PeerName, moment: Moment) {
    loop {
        if let Event::Stated { peer, bytes } = events.next().await.unwrap()
            && peer == node
            && let Some(clock) = serde_json::from_slice::<Value>(&bytes).unwrap()["heartbeat"]["clock"].as_str()
            && moment < Moment::parse(clock).unwrap()
        {
            return;
        }
    }
}

/// Gives a node records, once it reaches enough others to take them.
pub(crate) async fn give(network: &Network, node: &str, files: &[String]) {
    let (client, files) = (network.client(node), Vec::from_iter(files.iter().map(String::as_str)));
    let takes = async || client.submit_all(&files).await.is_ok_and(|answers| answers.iter().all(Result::is_ok));
    network.until(&format!("{node} takes the records"), takes).await;
}

/// What becomes of records that were given to a node, without their being sent again.
pub(crate) async fn ends(network: &Network, node: &str, files: &[String]) -> Vec<SubmissionState> {
    let (client, mut ends) = (network.client(node), Vec::new());
    let following = async {
        while let Some(file) = files.get(ends.len()) {
            let state = client.submission(id_of(file.as_bytes()), PATIENCE).await.unwrap().state;
            ends.extend((state != SubmissionState::Pending).then_some(state));
        }
    };
    let has_ended = timeout(PATIENCE, following).await.is_ok();
    assert!(has_ended, "record {} is still pending at {node}\n{}", ends.len(), network.logs());
    ends
}
