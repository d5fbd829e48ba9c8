//! The test itself in the place of a validator that was stopped.

use std::time::Duration;

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_net::{Config, Event, Events, Handle, Identity, Network as Net, Peer, PeerName, Topic};

use crate::network::Network;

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

/// Gives a node records, once it reaches enough others to take them.
pub(crate) async fn give(network: &Network, node: &str, files: &[String]) {
    let (client, files) = (network.client(node), Vec::from_iter(files.iter().map(String::as_str)));
    let takes = async || client.submit_all(&files).await.is_ok_and(|answers| answers.iter().all(Result::is_ok));
    network.until(&format!("{node} takes the records"), takes).await;
}
