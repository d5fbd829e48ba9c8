//! When messages go over links, and what a peer can do with one.

use plenary_net::{Event, Topic, limits::Budget};

use crate::{
    hostile::{assert_untouched, pair_with, raw},
    nodes::{Node, connected},
};

/// Has the first node publish until the second gets a message over a link, or by gossip.
async fn until_direct(nodes: &mut [Node], is_direct: bool) {
    let sender = nodes[0].name;
    for number in 0..10_000_u32 {
        let payload = format!("{is_direct} {number}").into_bytes();
        nodes[0].handle.publish(Topic::Cosignatures, payload.clone()).unwrap();
        let came = nodes[1].until("has the message", |event| match event {
            Event::Message { author, bytes, id, .. } if *author == sender && *bytes == payload => Some(id.is_direct()),
            _ => None,
        });
        if came.await == is_direct {
            return;
        }
    }
    panic!("no message has taken the other way");
}

/// A node of the set that is away is no reason to sign.
#[tokio::test]
async fn links_carry_every_topic_and_what_is_for_one_peer() {
    let mut nodes = connected(&[201, 202, 203, 204]).await;
    nodes.pop().unwrap().stop().await;
    let [one, two, three] = [0, 1, 2].map(|at| nodes[at].name);
    until_direct(&mut nodes, true).await;
    for topic in Topic::ALL {
        let longest = vec![7; Budget::of(topic).message_bytes];
        nodes[0].handle.send(Some(two), topic, b"for two".to_vec()).unwrap();
        nodes[0].handle.send(None, topic, longest.clone()).unwrap();
        nodes[1].until_message(topic, one, b"for two").await;
        nodes[1].until_message(topic, one, &longest).await;
        nodes[2].until_message(topic, one, &longest).await;
    }
    assert!(!nodes[2].has_seen_message(|bytes| bytes == b"for two"), "{three} has got what is not for it");
}

/// The third node is connected with the second alone, which can pass on only what is signed.
#[tokio::test]
async fn messages_are_gossiped_while_a_node_depends_on_another() {
    let mut nodes = connected(&[211, 212]).await;
    until_direct(&mut nodes, true).await;
    let mut far = Node::start(213).await;
    nodes[0].handle.set_peers(vec![nodes[1].peer(), far.peer_without_address()]).unwrap();
    nodes[1].handle.set_peers(vec![nodes[0].peer(), far.peer()]).unwrap();
    far.handle.set_peers(vec![nodes[0].peer_without_address(), nodes[1].peer()]).unwrap();
    nodes[1].until_connected(far.name).await;
    until_direct(&mut nodes, false).await;
    let sender = nodes[0].name;
    nodes[0].handle.publish(Topic::Agreement, b"for all".to_vec()).unwrap();
    nodes[1].until_message(Topic::Agreement, sender, b"for all").await;
    far.until_message(Topic::Agreement, sender, b"for all").await;
    far.stop().await;
    until_direct(&mut nodes, true).await;
}

#[tokio::test]
async fn messages_are_gossiped_while_a_program_without_links_is_there() {
    let (mut raw, name) = raw(223);
    let mut nodes = pair_with(name, [221, 222]).await;
    until_direct(&mut nodes, true).await;
    raw.join(&nodes[0].target()).await;
    let running = tokio::spawn(async move { raw.until_closed().await });
    nodes[0].until_connected(name).await;
    assert!(!nodes[0].handle.is_linked());
    until_direct(&mut nodes, false).await;
    running.abort();
    until_direct(&mut nodes, true).await;
}

#[tokio::test]
async fn a_length_bomb_on_a_link_is_cut_off() {
    let (mut raw, name) = raw(233);
    let mut nodes = pair_with(name, [231, 232]).await;
    raw.join(&nodes[0].target()).await;
    raw.write_on_link(&nodes[0].target(), b"\0\0\0\x05sound\xff\xff\xff\xff");
    raw.until_closed().await;
    nodes[0].until_message(Topic::Agreement, name, b"sound").await;
    nodes[0].until_disconnected(name).await;
    assert_eq!(nodes[0].handle.counts().cuts, 1);
    assert_untouched(&mut nodes).await;
}
