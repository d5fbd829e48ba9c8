//! Nodes that are continents apart.

use std::{
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use plenary_net::{Event, Peer, limits::REDIAL_GREATER_NAME};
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
