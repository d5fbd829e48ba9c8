//! The client's own side of documents, before nodes that are slow, full or up to no good.

use std::{assert_matches, io::Write as _};

use plenary_core::hash::Digest;
use plenary_procedure::state::Visibility;
use plenary_rpc::client::{Client, ClientError, ProtocolProblem, transfer::Outgoing};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpListener,
    task::JoinHandle,
};

use crate::{documents::Node, transport::start_with};

/// Answers one request with these bytes; gives its head, and what came after it.
async fn answer(bytes: &'static [u8]) -> (Client, JoinHandle<(String, Vec<u8>)>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let client = Client::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
    let node = tokio::spawn(async move {
        let (mut stream, _) = listener.accept().await.unwrap();
        let (mut head, mut rest) = (Vec::new(), Vec::new());
        while !head.ends_with(b"\r\n\r\n") {
            head.push(stream.read_u8().await.unwrap());
        }
        stream.write_all(bytes).await.unwrap();
        stream.shutdown().await.unwrap();
        drop(stream.read_to_end(&mut rest).await);
        (String::from_utf8(head).unwrap().to_ascii_lowercase(), rest)
    });
    (client, node)
}

#[tokio::test]
async fn a_file_goes_to_a_node_and_comes_back() {
    let (node, text) = (Node::open(Visibility::Public), [7; 200_000]);
    let digest = node.name(&text, "circular.publish", ("secretariat", "tsb"));
    let running = start_with(node.router.clone()).await;
    let client = Client::new(&running.url()).unwrap();
    let mut file = tempfile::tempfile().unwrap();
    file.write_all(&text).unwrap();
    let outgoing = Outgoing { digest: &digest, file: &file, size: 200_000, from: 0 };
    client.put_document(&outgoing, &mut |_| {}).await.unwrap();
    let mut got = text[..100_000].to_vec();
    let mut keep = |bytes: &[u8]| {
        got.extend(bytes);
        Ok(())
    };
    client.get_document(&digest, 100_000..200_000, &mut keep).await.unwrap();
    assert_eq!(got, text);
}

#[tokio::test]
async fn a_busy_node_says_when_it_shows_a_page() {
    let (client, _node) = answer(b"HTTP/1.1 429 Too Many Requests\r\nretry-after: 3\r\n\r\nbusy").await;
    let busy = client.get("/meetings").await.unwrap_err();
    let ClientError::Refused { data, .. } = &busy else { panic!("{busy:?}") };
    assert_eq!((data.reason.as_str(), data.retry_after_ms), ("rate_limited", Some(3_000)));
    let (client, node) = answer(b"HTTP/1.1 303 See Other\r\nlocation: /meetings/1\r\n\r\n").await;
    let moved = client.get("/meetings/01").await.unwrap();
    assert_eq!((moved.status, moved.location.as_deref()), (303, Some("/meetings/1")));
    assert!(node.await.unwrap().0.starts_with("get /meetings/01 http/1.1\r\n"));
}

#[tokio::test]
async fn a_file_that_is_there_whole_is_done() {
    let (client, node) = answer(b"HTTP/1.1 416 Range Not Satisfiable\r\ncontent-length: 0\r\n\r\n").await;
    let got = client.get_document(&Digest::ZERO, 7..100, &mut |_| panic!("nothing comes")).await;
    assert_eq!(got, Ok(()));
    assert!(node.await.unwrap().0.contains("\r\nrange: bytes=7-\r\n"));
}

#[tokio::test]
async fn what_does_not_end_is_refused_as_it_comes() {
    let (client, _) = answer(b"HTTP/1.1 206 Partial Content\r\n\r\nthree, and more than was missing").await;
    let mut kept = 7;
    let mut keep = |bytes: &[u8]| {
        kept += bytes.len();
        Ok(())
    };
    let got = client.get_document(&Digest::ZERO, 7..12, &mut keep).await;
    assert_matches!(got, Err(ClientError::Protocol { problem: ProtocolProblem::TooLong, .. }));
    assert!(kept <= 12, "{kept}");
}

#[tokio::test]
async fn a_file_is_not_sent_before_the_node_wants_it() {
    let (client, node) = answer(b"HTTP/1.1 401 Unauthorized\r\ncontent-length: 0\r\n\r\n").await;
    let mut file = tempfile::tempfile().unwrap();
    file.write_all(&[7; 100_000]).unwrap();
    let outgoing = Outgoing { digest: &Digest::ZERO, file: &file, size: 100_000, from: 0 };
    assert!(client.put_document(&outgoing, &mut |_| {}).await.is_err());
    let (head, rest) = node.await.unwrap();
    assert!(head.contains("\r\nexpect: 100-continue\r\n"), "{head}");
    assert_eq!(rest.len(), 0);
}
