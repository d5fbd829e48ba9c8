//! What an honest set does.

use std::assert_matches;

use plenary_core::hash::Digest;
use plenary_net::{Error, Event, RequestFailure, RequestKind, Topic, limits::STATEMENTS};

use crate::nodes::{Node, connected, ledger};

/// Four nodes publish on every topic as soon as they are connected, and
/// everyone gets everything.
#[tokio::test]
async fn everyone_hears_everyone_on_every_topic() {
    let mut nodes = connected(&[1, 2, 3, 4]).await;
    let names: Vec<_> = nodes.iter().map(|node| node.name).collect();
    for node in &nodes {
        for topic in Topic::ALL {
            node.handle.publish(topic, format!("{} of {}", topic.name(), node.name).into_bytes()).unwrap();
        }
    }
    for node in &mut nodes {
        let own = node.name;
        for name in names.iter().filter(|name| **name != own) {
            for topic in Topic::ALL {
                node.until_message(topic, *name, format!("{} of {name}", topic.name()).as_bytes()).await;
            }
        }
        let counts = node.handle.counts();
        assert_eq!((counts.agreement.published, counts.agreement.unsent, counts.agreement.delivered), (1, 0, 3));
    }
}

/// A message as long as the limit arrives; a longer one is not even taken.
#[tokio::test]
async fn the_longest_message_arrives() {
    let mut nodes = connected(&[11, 12]).await;
    let sender = nodes[0].name;
    for topic in Topic::ALL {
        let limit = plenary_net::limits::Budget::of(topic).message_bytes;
        nodes[0].handle.publish(topic, vec![7; limit]).unwrap();
        nodes[1].until_message(topic, sender, &vec![7; limit]).await;
        let refused = nodes[0].handle.publish(topic, vec![7; limit + 1]);
        assert_eq!(refused, Err(Error::TooLong { found: limit + 1, limit }));
    }
}

/// Two nodes that cannot reach each other hear each other through a third,
/// which passes on what it has accepted and nothing else.
#[tokio::test]
async fn a_message_goes_round_a_broken_link() {
    let (mut one, mut middle, mut two) = (Node::start(21).await, Node::start(22).await, Node::start(23).await);
    one.handle.set_peers(vec![middle.peer(), two.peer_without_address()]).unwrap();
    two.handle.set_peers(vec![middle.peer(), one.peer_without_address()]).unwrap();
    middle.handle.set_peers(vec![one.peer(), two.peer()]).unwrap();
    middle.until_connected(one.name).await;
    middle.until_connected(two.name).await;
    one.until_connected(middle.name).await;

    one.handle.publish(Topic::Agreement, b"bad".to_vec()).unwrap();
    let rejected = middle
        .until("has the bad message", |event| match event {
            Event::Message { bytes, id, .. } if bytes == b"bad" => Some(id.clone()),
            _ => None,
        })
        .await;
    middle.handle.reject(rejected).unwrap();
    one.handle.publish(Topic::Agreement, b"good".to_vec()).unwrap();
    middle.until_message(Topic::Agreement, one.name, b"good").await;
    let first = two
        .until("has a message", |event| match event {
            Event::Message { author, bytes, .. } => Some((*author, bytes.clone())),
            _ => None,
        })
        .await;
    assert_eq!(first, (one.name, b"good".to_vec()));
}

#[tokio::test]
async fn a_request_is_answered() {
    let mut nodes = connected(&[31, 32]).await;
    let [asking, asked] = [nodes[0].name, nodes[1].name];
    let id = nodes[0].handle.request(asked, RequestKind::Blocks, b"blocks 7 to 9".to_vec()).unwrap();
    // One at a time: the second is refused here, before it goes out.
    let second = nodes[0].handle.request(asked, RequestKind::Blocks, b"blocks 8 to 9".to_vec()).unwrap();
    nodes[0]
        .until("is refused", |event| {
            let refused = Event::RequestFailed { peer: asked, id: second, reason: RequestFailure::Outstanding };
            (*event == refused).then_some(())
        })
        .await;
    let (request, bytes) = nodes[1]
        .until("is asked", |event| match event {
            Event::Request { peer, id, bytes } if *peer == asking => Some((*id, bytes.clone())),
            _ => None,
        })
        .await;
    assert_eq!(bytes, b"blocks 7 to 9");
    let longest = vec![9; plenary_net::limits::RESPONSE_BYTES];
    assert!(nodes[1].handle.respond(request, vec![9; longest.len() + 1]).is_err());
    nodes[1].handle.respond(request, longest.clone()).unwrap();
    nodes[0]
        .until("is answered", |event| {
            (*event == Event::Response { peer: asked, id, bytes: longest.clone() }).then_some(())
        })
        .await;

    let stranger = Node::start(33).await.name;
    let id = nodes[0].handle.request(stranger, RequestKind::Blocks, Vec::new()).unwrap();
    let failed = Event::RequestFailed { peer: stranger, id, reason: RequestFailure::NotConnected };
    nodes[0].until("fails", |event| (*event == failed).then_some(())).await;
}

/// Documents have their own queue, and are asked for while a request for blocks is open.
#[tokio::test]
async fn documents_hold_up_no_blocks() {
    let mut nodes = connected(&[34, 35]).await;
    let [asking, asked] = [nodes[0].name, nodes[1].name];
    nodes[0].handle.request(asked, RequestKind::Blocks, b"blocks".to_vec()).unwrap();
    nodes[0].handle.request(asked, RequestKind::Documents, b"a document".to_vec()).unwrap();
    let [mut answers, mut questions] = [0, 1].map(|node| nodes[node].events.documents().unwrap());
    let Some(Event::Request { peer, id, bytes }) = questions.recv().await else { panic!("nobody asks") };
    assert_eq!((peer, bytes.as_slice()), (asking, b"a document".as_slice()));
    nodes[1].handle.respond(id, b"its bytes".to_vec()).unwrap();
    match answers.recv().await {
        Some(Event::Response { peer, bytes, .. }) => {
            assert_eq!((peer, bytes.as_slice()), (asked, b"its bytes".as_slice()))
        }
        other => panic!("{other:?}"),
    }
    nodes[1].until("is asked for blocks", |event| matches!(event, Event::Request { .. }).then_some(())).await;
}

/// A node that stops is missed, and found again when it is back.
#[tokio::test]
async fn a_restarted_node_is_connected_again() {
    let mut nodes = connected(&[41, 42, 43]).await;
    let peers: Vec<_> = nodes.iter().map(Node::peer).collect();
    for round in 0..3 {
        let gone = nodes.pop().unwrap();
        let (name, address) = (gone.name, gone.address);
        gone.stop().await;
        for node in &mut nodes {
            node.until_disconnected(name).await;
        }
        let mut back = Node::start_at(43, ledger(), address).await;
        assert_eq!(back.name, name);
        back.handle.set_peers(peers.clone()).unwrap();
        for node in &mut nodes {
            back.until_connected(node.name).await;
            node.until_connected(name).await;
        }
        let payload = format!("back for the {round}th time").into_bytes();
        back.handle.publish(Topic::Agreement, payload.clone()).unwrap();
        for node in &mut nodes {
            node.until_message(Topic::Agreement, name, &payload).await;
        }
        nodes.push(back);
    }
}

/// Who leaves the set is disconnected, and the others are not.
#[tokio::test]
async fn a_peer_that_leaves_the_set_is_disconnected() {
    let mut nodes = connected(&[51, 52, 53]).await;
    let [one, two, three] = [nodes[0].name, nodes[1].name, nodes[2].name];
    let keep = vec![nodes[0].peer(), nodes[1].peer()];
    nodes[0].handle.set_peers(keep.clone()).unwrap();
    nodes[1].handle.set_peers(keep).unwrap();
    nodes[0].until_disconnected(three).await;
    nodes[1].until_disconnected(three).await;
    nodes[2].until_disconnected(one).await;
    nodes[2].until_disconnected(two).await;
    nodes[0].handle.publish(Topic::Records, b"still here".to_vec()).unwrap();
    nodes[1].until_message(Topic::Records, one, b"still here").await;
    assert!(!nodes[0].has_seen(two), "the connection that stays was not touched");
}

#[tokio::test]
async fn a_node_of_another_ledger_is_incompatible() {
    let mut one = Node::start(61).await;
    let other = Node::start_at(62, Digest::of(b"another"), "127.0.0.1:0".parse().unwrap()).await;
    one.handle.set_peers(vec![other.peer()]).unwrap();
    other.handle.set_peers(vec![one.peer()]).unwrap();
    let found = Event::Incompatible { peer: other.name };
    one.until("knows the other ledger", |event| (*event == found).then_some(())).await;
}

/// Each node hears what the other's program says of itself.
#[tokio::test]
async fn programs_say_what_they_are() {
    let mut nodes = connected(&[91, 92]).await;
    let other = nodes[0].name;
    let said = nodes[1].until("hears a statement", |event| match event {
        Event::Stated { peer, bytes } if *peer == other => Some(bytes.clone()),
        _ => None,
    });
    assert_eq!(said.await, b"statement");
}

#[tokio::test]
async fn a_statement_reaches_whom_it_is_for() {
    let mut nodes = connected(&[93, 94, 95]).await;
    let stated = |peer, bytes: &[u8]| Event::Stated { peer, bytes: bytes.to_vec() };
    let (for_one, for_all) = (stated(nodes[0].name, b"one"), stated(nodes[0].name, b"all"));
    nodes[0].handle.state(Some(nodes[1].name), b"one".to_vec()).unwrap();
    nodes[1].until("hears what is for it", |event| (*event == for_one).then_some(())).await;
    nodes[0].handle.state(None, b"all".to_vec()).unwrap();
    for node in &mut nodes[1..] {
        let first = |event: &Event| [&for_one, &for_all].iter().position(|it| *it == event);
        assert_eq!(node.until("hears what is for all", first).await, 1);
    }
}

/// A node forgets what it knows of a peer as that connects.
#[tokio::test]
async fn a_statement_comes_after_the_news_of_its_connection() {
    let mut node = Node::start(96).await;
    let mut others = Vec::new();
    for seed in 150..158 {
        others.push(Node::start(seed).await);
    }
    node.handle.set_peers(others.iter().map(Node::peer).collect()).unwrap();
    others.iter().for_each(|other| other.handle.set_peers(vec![node.peer_without_address()]).unwrap());
    for other in &others {
        let is_connection = |event: &Event| match event {
            Event::Connected { peer } if *peer == other.name => Some(true),
            Event::Stated { peer, .. } if *peer == other.name => Some(false),
            _ => None,
        };
        assert!(node.until("is connected", is_connection).await);
        assert!(!node.until("hears a statement", is_connection).await);
    }
}

#[tokio::test]
async fn the_last_of_many_statements_is_heard_and_none_after_a_later_one() {
    let mut nodes = connected(&[97, 98]).await;
    let number = |event: &Event| match event {
        Event::Stated { bytes, .. } if bytes.len() == 1 => Some(bytes[0]),
        _ => None,
    };
    (0..=200).for_each(|number| nodes[0].handle.state(None, vec![number]).unwrap());
    let mut last = None;
    while last != Some(200) {
        let next = Some(nodes[1].until("hears a statement", number).await);
        assert!(last < next, "{next:?} after {last:?}");
        last = next;
    }
}

/// Peers would cut off whoever sent it.
#[tokio::test]
async fn a_statement_that_is_too_long_does_not_leave() {
    let (mut nodes, limit) = (connected(&[99, 100]).await, STATEMENTS.message_bytes);
    assert_matches!(nodes[0].handle.state(None, vec![7; limit + 1]), Err(Error::TooLong { .. }));
    nodes[0].handle.state(None, vec![7; limit]).unwrap();
    let longest = Event::Stated { peer: nodes[0].name, bytes: vec![7; limit] };
    nodes[1].until("hears the longest", |event| (*event == longest).then_some(())).await;
}
