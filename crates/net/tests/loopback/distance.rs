//! Nodes that are continents apart, or have a slow line between them, or a dead one.

use std::{
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
    time::Duration,
};

use plenary_net::{Event, Peer, Topic, limits::REDIAL_GREATER_NAME};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::{
        TcpListener, TcpStream,
        tcp::{OwnedReadHalf, OwnedWriteHalf},
    },
    sync::mpsc,
    time::sleep,
};

use crate::nodes::Node;

/// How long bytes are on their way: so long that the first calls of two nodes cross.
const ONE_WAY: Duration = REDIAL_GREATER_NAME.saturating_add(Duration::from_millis(80));

/// An address at which `node` is far away; `calls` counts those to it.
async fn far(node: SocketAddr, calls: Arc<AtomicUsize>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let (Ok((caller, _)), Ok(called)) = (listener.accept().await, TcpStream::connect(node).await) {
            calls.fetch_add(1, Ordering::Relaxed);
            let (caller, called) = (caller.into_split(), called.into_split());
            carry(caller.0, called.1);
            carry(called.0, caller.1);
        }
    });
    address
}

/// Passes bytes on late, and their end as well.
fn carry(mut from: OwnedReadHalf, mut to: OwnedWriteHalf) {
    let (leave, mut arrive) = mpsc::channel(1_024);
    tokio::spawn(async move {
        loop {
            let mut bytes = Vec::with_capacity(4_096);
            let is_end = from.read_buf(&mut bytes).await.unwrap_or(0) == 0;
            if leave.send((sleep(ONE_WAY), bytes)).await.is_err() || is_end {
                return;
            }
        }
    });
    tokio::spawn(async move {
        while let Some((way, bytes)) = arrive.recv().await {
            way.await;
            if to.write_all(&bytes).await.is_err() {
                return;
            }
        }
    });
}

/// Two connected nodes whose line carries 8 KiB a second each way, and nothing once it `is_cut`.
async fn on_a_slow_line(seeds: [u8; 2], is_cut: Arc<AtomicBool>) -> [Node; 2] {
    let mut nodes = [Node::start(seeds[0]).await, Node::start(seeds[1]).await];
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let called = Peer { name: nodes[1].name, address: Some(listener.local_addr().unwrap()) };
    let peers = vec![nodes[0].peer_without_address(), called];
    nodes.iter().rev().for_each(|node| node.handle.set_peers(peers.clone()).unwrap());
    let address = nodes[1].address;
    tokio::spawn(async move {
        while let (Ok((caller, _)), Ok(called)) = (listener.accept().await, TcpStream::connect(address).await) {
            let (caller, called) = (caller.into_split(), called.into_split());
            tokio::spawn(trickle(caller.0, called.1, Arc::clone(&is_cut)));
            tokio::spawn(trickle(called.0, caller.1, Arc::clone(&is_cut)));
        }
    });
    for (node, other) in nodes.iter_mut().zip(peers.iter().rev()) {
        node.until_connected(other.name).await;
    }
    nodes
}

async fn trickle(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, is_cut: Arc<AtomicBool>) {
    let mut bytes = [0; 1_024];
    loop {
        let count = from.read(&mut bytes).await.unwrap_or(0);
        if is_cut.load(Ordering::Relaxed) {
            // Not even the end of the connection gets through.
            return std::future::pending().await;
        }
        sleep(Duration::from_millis(u64::try_from(count / 8).unwrap())).await;
        if count == 0 || to.write_all(bytes.get(..count).unwrap()).await.is_err() {
            return;
        }
    }
}

#[tokio::test]
async fn a_connection_is_kept_while_its_probes_wait_on_a_full_line() {
    let [mut sender, mut receiver] = on_a_slow_line([113, 114], Arc::default()).await;
    let messages = [1, 2, 3].map(|byte| vec![byte; 64 << 10]);
    messages.iter().for_each(|message| sender.handle.publish(Topic::Records, message.clone()).unwrap());
    for message in &messages {
        receiver.until_message(Topic::Records, sender.name, message).await;
    }
    // An answer shows that the sender has not closed it either, with the messages on their way.
    receiver.handle.publish(Topic::Records, b"all here".to_vec()).unwrap();
    sender.until_message(Topic::Records, receiver.name, b"all here").await;
    assert!(!sender.has_seen_event(&Event::Disconnected { peer: receiver.name }));
}

#[tokio::test]
async fn a_line_that_is_cut_without_a_word_is_noticed_at_both_ends() {
    let is_cut = Arc::new(AtomicBool::new(false));
    let [mut one, mut other] = on_a_slow_line([115, 116], Arc::clone(&is_cut)).await;
    is_cut.store(true, Ordering::Relaxed);
    one.until_disconnected(other.name).await;
    other.until_disconnected(one.name).await;
}

#[tokio::test]
async fn calls_that_cross_cost_one_more_and_blame_nobody() {
    let (mut nodes, calls) = ([Node::start(111).await, Node::start(112).await], Arc::new(AtomicUsize::new(0)));
    let mut peers = Vec::new();
    for node in &nodes {
        peers.push(Peer { name: node.name, address: Some(far(node.address, Arc::clone(&calls)).await) });
    }
    nodes.iter().for_each(|node| node.handle.set_peers(peers.clone()).unwrap());
    for (node, other) in nodes.iter_mut().zip(peers.iter().rev()) {
        node.until_connected(other.name).await;
        assert!(!node.has_seen_event(&Event::Incompatible { peer: other.name }));
    }
    assert!(calls.load(Ordering::Relaxed) <= 3, "{calls:?} calls");
}
