//! The test itself in the place of a validator that was stopped.

use plenary_cli::commands::testnet::network::VALIDATORS;
use plenary_net::{Config, Events, Handle, Identity, Network as Net, Peer, PeerName};

use crate::network::Network;

/// The validator whose keys it has.
pub(crate) const NAME: &str = "university-c";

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
