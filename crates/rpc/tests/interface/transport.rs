//! What the server bears: other hosts' names, floods, and clients that stall.

use std::{assert_matches, future::pending, net::SocketAddr, sync::Arc, time::Duration};

use axum::{Router, body::Body, http::Request};
use futures_util::future::join_all;
use plenary_rpc::{
    answer::{Contribution, Deliverable, Liaison, Meeting, MeetingReport, Participant},
    client::{Client, ClientError, Part, ProtocolProblem},
    limits::{CONNECTIONS_PER_CLIENT_MAX, STREAMS_MAX},
    server::{self, Limit, Rate, host::Hosts},
};
use plenary_tests::{
    keys::name,
    node::{Mood, Node},
    records::registration,
};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::{TcpListener, TcpSocket, TcpStream},
    sync::oneshot,
    task::JoinHandle,
};

use crate::{call, generous, open, post, send};

/// A server on a free port, until `stop` is used or dropped.
pub(crate) struct Running {
    pub(crate) address: SocketAddr,
    pub(crate) stop: oneshot::Sender<()>,
    pub(crate) task: JoinHandle<()>,
}

pub(crate) async fn start(view: &Arc<Node>) -> Running {
    start_with(server::router(view.clone(), generous())).await
}

pub(crate) async fn start_with(router: Router) -> Running {
    start_at(TcpListener::bind("127.0.0.1:0").await.unwrap(), router)
}

fn start_at(listener: TcpListener, router: Router) -> Running {
    let address = listener.local_addr().unwrap();
    let hosts = Hosts::new(address.port(), None, "node.toml line 12").unwrap();
    let (stop, stopped) = oneshot::channel::<()>();
    let task = tokio::spawn(server::serve(listener, router, hosts, async move {
        if stopped.await.is_err() {
            pending::<()>().await;
        }
    }));
    Running { address, stop, task }
}

impl Running {
    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    pub(crate) async fn connect(&self) -> TcpStream {
        TcpStream::connect(self.address).await.unwrap()
    }
}

/// Sends bytes and reads until the server closes.
async fn exchange(mut stream: TcpStream, bytes: &str) -> String {
    stream.write_all(bytes.as_bytes()).await.unwrap();
    let mut answer = Vec::new();
    // A connection may also end by a reset.
    drop(stream.read_to_end(&mut answer).await);
    String::from_utf8(answer).unwrap()
}

#[tokio::test]
async fn a_full_batch_counts_as_a_hundred_calls() {
    let view = Node::with(0);
    let router = server::router(view, Rate { per_second: 1, burst: 150 });
    let head = r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead"}"#;
    let batch = format!("[{}]", vec![head; 100].join(","));
    assert_eq!(post(&router, batch.clone()).await.status, 200);
    let reply = post(&router, batch).await;
    assert_eq!((reply.status, reply.error()), (429, (-32005, "rate_limited")));
    let wait = reply.body["error"]["data"]["retry_after_ms"].as_u64().unwrap();
    assert!((1..=50_000).contains(&wait), "{wait}");
    assert_eq!(reply.retry_after.unwrap(), wait.div_ceil(1_000).to_string());
    assert_eq!(call(&router, "ledger_getHead", json!({})).await.status, 200);
}

#[tokio::test]
async fn pages_and_calls_share_a_limit() {
    let limit = Limit::from(Rate { per_second: 1, burst: 100 });
    let pages = Router::new().route("/page", axum::routing::get(async || "page"));
    let pages = server::limited(pages, limit.clone(), |path| if path == "/page" { 99 } else { 1 });
    let router = server::router(Node::with(0), limit).merge(pages);
    let page = || Request::get("/page").body(Body::empty()).unwrap();
    assert_eq!(send(&router, page()).await.status, 200);
    let reply = send(&router, page()).await;
    assert_eq!((reply.status, reply.retry_after.as_deref()), (429, Some("98")));
    assert_eq!(call(&router, "ledger_getHead", json!({})).await.status, 200);
    assert_eq!(call(&router, "ledger_getHead", json!({})).await.status, 429, "the page was paid for");
}

/// `router` behind its guard.
fn guarded(router: Router, hosts: Hosts) -> Router {
    let guard = server::guard::Guard::new(router, hosts);
    Router::new().fallback(async move |request| guard.answer(request).await)
}

#[tokio::test]
async fn a_proxy_alone_is_believed_for_whom_it_calls() {
    let pages = Router::new().route("/page", axum::routing::get(async || "page"));
    let pages = server::limited(pages, Limit::from(Rate { per_second: 1, burst: 100 }), |_| 100);
    let hosts = Hosts::new(8645, None, "").unwrap().behind("192.0.2.1".parse().ok());
    let router = guarded(pages, hosts);
    //  who calls, X-Forwarded-For, status: each visitor may see one page
    for (caller, headers, status) in [
        ("192.0.2.1", ["198.51.100.1"].as_slice(), 200),
        ("192.0.2.1", &["198.51.100.1"], 429),
        ("192.0.2.1", &["198.51.100.2"], 200),
        // What a visitor has written himself stands before the proxy's word.
        ("192.0.2.1", &["203.0.113.1, 198.51.100.2"], 429),
        ("192.0.2.1", &["203.0.113.1", "198.51.100.2"], 429),
        // Without a word that can be read, it is the proxy that calls.
        ("192.0.2.1", &["203.0.113.1, unknown"], 200),
        ("192.0.2.1", &[], 429),
        // Somebody else is who he is, whatever he writes.
        ("203.0.113.9", &["203.0.113.2"], 200),
        ("203.0.113.9", &["203.0.113.3"], 429),
    ] {
        let mut request = Request::get("/page").header("host", "localhost");
        for header in headers {
            request = request.header("x-forwarded-for", *header);
        }
        let request = request.extension(server::Client(caller.parse().unwrap())).body(Body::empty()).unwrap();
        assert_eq!(send(&router, request).await.status, status, "{caller} {headers:?}");
    }
}

#[tokio::test]
async fn an_unknown_host_is_taught() {
    let hosts = Hosts::new(8645, None, "/etc/plenary/node.toml line 12").unwrap();
    let router = Router::new().route("/", axum::routing::get(async || "page")).merge(open(&Node::with(0)));
    let router = guarded(router, hosts);
    let get = |path: &str, host: &str| Request::get(path).header("host", host).body(Body::empty()).unwrap();
    let words = "this node answers to localhost:8645 only; to allow ledger.example.org set web.public_url \
                 (now from /etc/plenary/node.toml line 12)";
    let reply = send(&router, get("/", "ledger.example.org")).await;
    assert_eq!((reply.status, reply.body), (421, format!("{words}\n").into()));
    let reply = send(&router, get("/rpc", "ledger.example.org")).await;
    assert_eq!((reply.status, reply.error()), (421, (-32600, "unknown_host")));
    assert_eq!(reply.body["error"]["message"], words);
    assert_eq!(send(&router, get("/", "localhost:8645")).await.status, 200);
    let none = Request::get("/").body(Body::empty()).unwrap();
    assert_eq!(send(&router, none).await.status, 421);
    let two = Request::get("/").header("host", "localhost").header("host", "localhost").body(Body::empty()).unwrap();
    assert_eq!(send(&router, two).await.status, 421);
    let absolute = Request::get("http://evil.example/").header("host", "localhost").body(Body::empty()).unwrap();
    assert_eq!(send(&router, absolute).await.status, 421);
}

#[tokio::test]
async fn no_header_opens_the_node_to_other_sites() {
    let running = start(&Node::with(0)).await;
    let request = format!(
        "OPTIONS /rpc HTTP/1.1\r\nhost: {}\r\norigin: https://a.example\r\nconnection: close\r\n\r\n",
        running.address
    );
    let answer = exchange(running.connect().await, &request).await.to_ascii_lowercase();
    assert!(answer.starts_with("http/1.1 405"), "{answer}");
    assert!(!answer.contains("access-control"), "{answer}");
}

#[tokio::test]
async fn the_client_reads_what_the_server_writes() {
    let view = Node::with(3);
    let running = start(&view).await;
    let client = Client::new(&format!("{}/rpc", running.url())).unwrap();
    let status = client.status().await.unwrap();
    assert_eq!((status.name.as_str(), status.quorum.0, status.reachable.0), ("secretariat", 3, 3));
    assert!(client.health().await.unwrap().ready);
    view.feel(Mood::Short);
    let health = client.health().await.unwrap();
    assert!(!health.ready && health.checks[0].holds && !health.checks[1].holds);
    assert_eq!(client.version().await.unwrap().protocol.0, 1);
    assert_eq!(client.peers().await.unwrap().len(), 1);
    assert_eq!(client.validators().await.unwrap().validators.len(), 4);
    let head = client.head().await.unwrap();
    let block = client.block(head.height.height().unwrap()).await.unwrap();
    assert_eq!(block.id, head.block);
    assert_eq!(client.blocks(&Part::default()).await.unwrap().items.len(), 4);
    let record = client.record(block.records[0].0).await.unwrap();
    assert_eq!(client.record_at(record.line.index.0).await.unwrap(), record);
    assert_eq!(client.checkpoint().await.unwrap().size, head.log.size);
    assert_eq!(client.genesis().await.unwrap().ledger.0, view.id());
    assert_eq!(client.receipt(record.line.id.0).await.unwrap(), client.receipt_at(record.line.index.0).await.unwrap());
    assert_eq!(client.consistency(1, 3).await.unwrap().size.0, 3);
    assert_eq!(client.discover().await.unwrap()["info"]["title"], "Plenary");
    let mut part = Part { limit: Some(2), cursor: None };
    let first = client.records(None, &part).await.unwrap();
    part.cursor = first.next_cursor;
    let second = client.records(None, &part).await.unwrap();
    assert_eq!((first.items.len(), second.items.len(), second.has_more), (2, 1, false));
}

#[tokio::test]
async fn the_client_reads_a_group() {
    let running = start(&Node::with(3)).await;
    let client = Client::new(&running.url()).unwrap();
    let part = Part::default();
    assert_eq!(client.group(None).await.unwrap().id, "fg-dlt");
    assert_eq!(client.groups(&part).await.unwrap().items.len(), 1);
    assert_eq!(client.nouns::<Meeting>(None, &part).await.unwrap().items.len(), 3);
    assert_eq!(client.noun::<Meeting>("1").await.unwrap().starts, "2017-10-17");
    assert_eq!(client.meeting_participants("1", &part).await.unwrap().items.len(), 2);
    assert_eq!(client.meeting_documents("2", &part).await.unwrap().items.len(), 1);
    let participants = client.nouns::<Participant>(None, &part).await.unwrap().items;
    assert_eq!(client.noun::<Participant>(&participants[0].id).await.unwrap(), participants[0]);
    assert_eq!(client.nouns::<Contribution>(None, &part).await.unwrap().items.len(), 3);
    assert_eq!(client.noun::<Contribution>("DLT-I-001").await.unwrap().standing, "on-time");
    assert_eq!(client.revisions("DLT-I-001", &part).await.unwrap().items.len(), 1);
    assert_eq!(client.nouns::<Deliverable>(None, &part).await.unwrap().items.len(), 1);
    let deliverable = client.noun::<Deliverable>("fg-dlt/D1.1").await.unwrap();
    assert_eq!(deliverable.objections[0].disposition.as_deref(), Some("rejected"));
    assert_eq!(client.positions("D1.1", &part).await.unwrap().items.len(), 2);
    assert_eq!(client.timeline("D1.1", &part).await.unwrap().items.len(), 1);
    assert_eq!(client.nouns::<Liaison>(None, &part).await.unwrap().items.len(), 1);
    assert_eq!(client.noun::<MeetingReport>("10").await.unwrap().meeting, "10");
    assert_eq!(client.reports(&name("fg-dlt")).await.unwrap().progress.len(), 1);
}

#[tokio::test]
async fn the_client_says_why_there_is_no_answer() {
    let view = Node::with(0);
    let running = start(&view).await;
    let client = Client::new(&running.url()).unwrap();
    let file = registration(view.id(), "org-1");
    let text = file.to_string();
    view.feel(Mood::Strict);
    match client.submit(&text, Duration::from_millis(10)).await {
        Err(ClientError::Refused { code: 1_003, data }) => assert_eq!(data.reason, "objection_open"),
        other => panic!("{other:?}"),
    }
    view.feel(Mood::Well);
    let taken = client.submit(&text, Duration::ZERO).await.unwrap();
    assert_eq!(client.submission(file.id(), Duration::ZERO).await.unwrap(), taken);
    running.stop.send(()).unwrap();
    running.task.await.unwrap();
    let url = client.url();
    assert_eq!(client.head().await, Err(ClientError::Unreachable(url)));
    for url in ["localhost:8645", "http://", "http://u@localhost", "http://a/b"] {
        assert_matches!(Client::new(url), Err(ClientError::Address(_)), "{url}");
    }
}

/// Reads a call, whose body ends with a brace.
async fn read_call(stream: &mut TcpStream) -> String {
    let mut call = Vec::new();
    while !call.ends_with(b"}}") {
        call.push(stream.read_u8().await.unwrap());
    }
    String::from_utf8(call).unwrap()
}

async fn answer_call(stream: &mut TcpStream) -> String {
    let (call, body) = (read_call(stream).await, r#"{"jsonrpc":"2.0","id":1,"result":7}"#);
    let answer = format!("HTTP/1.1 200 OK\r\ncontent-length: {}\r\n\r\n{body}", body.len());
    stream.write_all(answer.as_bytes()).await.unwrap();
    call
}

#[tokio::test]
async fn a_call_that_meets_the_end_of_a_kept_connection_is_sent_once_more() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let client = Client::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
    let server = tokio::spawn(async move {
        let accept = async || listener.accept().await.unwrap().0;
        let mut kept = accept().await;
        answer_call(&mut kept).await;
        let lost = read_call(&mut kept).await;
        drop(kept);
        let mut kept = accept().await;
        assert_eq!(answer_call(&mut kept).await, lost);
        // The third call is cut off twice, and the fourth, on a new connection, once.
        read_call(&mut kept).await;
        drop(kept);
        for _ in 0..2 {
            read_call(&mut accept().await).await;
        }
        // The node ends during the sixth.
        let mut kept = accept().await;
        answer_call(&mut kept).await;
        drop(listener);
        read_call(&mut kept).await;
    });
    let broken = Err(ClientError::Protocol { url: client.url(), problem: ProtocolProblem::Broken });
    let answered = Ok(json!(7));
    for (place, expected) in [&answered, &answered, &broken, &broken, &answered, &broken].into_iter().enumerate() {
        client.credentials().sign(&format!("signature {place}"));
        assert_eq!(&client.call("ledger_getHead", json!({}), Duration::ZERO).await, expected, "{place}");
    }
    server.await.unwrap();
}

#[tokio::test]
async fn the_client_sends_many_records_at_once() {
    let view = Node::with(1);
    let running = start(&view).await;
    let client = Client::new(&running.url()).unwrap();
    let texts = ["org-0000", "org-1", "org-2"].map(|name| registration(view.id(), name).to_string());
    let altered = texts[1].replace("org-1", "org-3");
    let answers = client.submit_all(&[&texts[0], &altered, &texts[2]]).await.unwrap();
    let ids: Vec<_> = answers.iter().map(|answer| answer.as_ref().map(|taken| taken.id.0).ok()).collect();
    let id = |name| Some(registration(view.id(), name).id());
    assert_eq!(ids, [id("org-0000"), None, id("org-2")]);
    let whole = client.submit_all(&[texts[1].as_str(); 101]).await;
    assert_matches!(&whole, Err(ClientError::Refused { data, .. }) if data.reason == "batch_too_large");
}

#[tokio::test]
async fn what_is_no_node_is_named_so() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let router = Router::new().route("/rpc", axum::routing::post(async || "hello"));
    let server = tokio::spawn(async move { axum::serve(listener, router).await });
    let failed = Client::new(&url).unwrap().head().await.unwrap_err();
    assert_eq!(
        failed.to_string(),
        format!("what answers at {url} is no node that this program understands: the answer is not JSON-RPC 2.0")
    );
    server.abort();
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_share_the_server() {
    let view = Node::with(3);
    let running = start(&view).await;
    let clients = (0..64).map(|_| {
        let url = running.url();
        tokio::spawn(async move {
            let client = Client::new(&url).unwrap();
            for _ in 0..20 {
                assert_eq!(client.head().await.unwrap().height.0, 3);
            }
        })
    });
    for client in join_all(clients).await {
        client.unwrap();
    }
}

/// A connection from another address of this machine, which counts as somebody else's.
async fn connect_from_afar(running: &Running) -> TcpStream {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.2:0".parse().unwrap()).unwrap();
    socket.connect(running.address).await.unwrap()
}

#[tokio::test]
async fn who_keeps_the_server_waiting_gives_way() {
    let running = start(&Node::with(1)).await;
    let request = |line: &str, more: &str| format!("{line} HTTP/1.1\r\nhost: {}\r\n{more}\r\n", running.address);
    let call = request("GET /checkpoint", "connection: close\r\n");
    let slow = ["".to_owned(), "GET / HTTP".to_owned(), request("POST /rpc", "content-length: 9\r\n")];
    let mut crowd = Vec::new();
    for opening in slow {
        for _ in 0..3 * CONNECTIONS_PER_CLIENT_MAX {
            let mut stream = connect_from_afar(&running).await;
            stream.write_all(opening.as_bytes()).await.unwrap();
            crowd.push(stream);
        }
        let answer = exchange(connect_from_afar(&running).await, &call).await;
        assert!(answer.starts_with("HTTP/1.1 200"), "{opening:?}: {answer:?}");
    }
    // Who waits for the server keeps his place, and then there is no other.
    let mut subscribers = Vec::new();
    for _ in 0..CONNECTIONS_PER_CLIENT_MAX {
        let mut stream = connect_from_afar(&running).await;
        stream.write_all(request("GET /events", "").as_bytes()).await.unwrap();
        assert_eq!(stream.read_u8().await.unwrap(), b'H');
        subscribers.push(stream);
    }
    let mut end = Vec::new();
    drop(connect_from_afar(&running).await.read_to_end(&mut end).await);
    assert!(end.is_empty());
    let answer = exchange(running.connect().await, &call).await;
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    running.stop.send(()).unwrap();
    for mut stream in subscribers {
        let mut events = String::new();
        stream.read_to_string(&mut events).await.unwrap();
        assert!(events.contains("node_stopped"), "{events}");
    }
}

// With the clock paused, time leaps to the next timer as soon as nothing else
// can go on: who stalls is found out at once.

#[tokio::test(start_paused = true)]
async fn who_sends_half_a_header_is_cut() {
    let running = start(&Node::with(0)).await;
    assert_eq!(exchange(running.connect().await, "POST /rpc HTTP/1.1\r\nhost: loc").await, "");
    assert_eq!(exchange(running.connect().await, "").await, "");
}

#[tokio::test(start_paused = true)]
async fn who_sends_half_a_body_is_told_and_cut() {
    let running = start(&Node::with(0)).await;
    let request = format!("POST /rpc HTTP/1.1\r\nhost: {}\r\ncontent-length: 100\r\n\r\n{{", running.address);
    let answer = exchange(running.connect().await, &request).await;
    assert!(answer.starts_with("HTTP/1.1 408"), "{answer}");
    assert!(answer.contains("timed_out"), "{answer}");
}

#[tokio::test(start_paused = true)]
async fn an_idle_connection_is_closed() {
    let running = start(&Node::with(0)).await;
    let request = format!("GET /nowhere HTTP/1.1\r\nhost: {}\r\n\r\n", running.address);
    let answer = exchange(running.connect().await, &request).await;
    assert!(answer.starts_with("HTTP/1.1 404"), "{answer}");
}

/// Asks for a long answer; a number of bytes that it surely has more of.
async fn ask_for_much(running: &Running, stream: &mut TcpStream) -> usize {
    let call = r#"{"jsonrpc":"2.0","id":1,"method":"ledger_listRecords","params":{"limit":500}}"#;
    let batch = format!("[{}]", vec![call; 50].join(","));
    let request =
        format!("POST /rpc HTTP/1.1\r\nhost: {}\r\ncontent-length: {}\r\n\r\n{batch}", running.address, batch.len());
    stream.write_all(request.as_bytes()).await.unwrap();
    50 * 500 * 300
}

#[tokio::test(start_paused = true)]
async fn who_does_not_read_is_cut() {
    let running = start(&Node::with(500)).await;
    let mut stream = running.connect().await;
    let whole = ask_for_much(&running, &mut stream).await;
    // Nothing is read until the server has given up, which its end shows.
    tokio::time::sleep(Duration::from_secs(120)).await;
    let mut answer = Vec::new();
    drop(stream.read_to_end(&mut answer).await);
    assert!(answer.starts_with(b"HTTP/1.1 200") && answer.len() < whole, "{} bytes", answer.len());
}

/// Ten kilobytes in a second are progress, and too little of it.
#[tokio::test(start_paused = true)]
async fn who_reads_a_little_at_a_time_is_cut() {
    let [server, client] = [(); 2].map(|()| TcpSocket::new_v4().unwrap());
    // Buffers of the system, so small that each step is seen on the other side.
    server.set_send_buffer_size(64 << 10).unwrap();
    client.set_recv_buffer_size(256 << 10).unwrap();
    server.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let running = start_at(server.listen(1).unwrap(), open(&Node::with(500)));
    let mut stream = client.connect(running.address).await.unwrap();
    let whole = ask_for_much(&running, &mut stream).await;
    let (mut step, mut taken) = (vec![0; 256 << 10], 0);
    while stream.read_exact(&mut step).await.is_ok() {
        taken += step.len();
        tokio::time::sleep(Duration::from_secs(25)).await;
    }
    assert!(taken < whole, "{taken} bytes");
}

/// A page of 8 MiB is one that a node does not read, and whose client writes all of it before it reads.
#[tokio::test]
async fn who_sends_too_much_is_told_so() {
    let running = start(&Node::with(0)).await;
    let body = " ".repeat(8 << 20);
    let request = format!(
        "POST /rpc HTTP/1.1\r\nhost: {}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
        running.address,
        body.len()
    );
    let answer = exchange(running.connect().await, &request).await;
    assert!(answer.starts_with("HTTP/1.1 413") && answer.contains("body_too_large"), "{answer}");
}

/// One text message from a client, masked as RFC 6455 asks, with a mask of zeros.
pub(crate) fn frame(text: &str) -> Vec<u8> {
    let length = u16::try_from(text.len()).unwrap();
    let mut frame = vec![0x81];
    if length < 126 {
        frame.push(0x80 | u8::try_from(length).unwrap());
    } else {
        frame.push(0x80 | 126);
        frame.extend(length.to_be_bytes());
    }
    frame.extend([0; 4]);
    frame.extend(text.as_bytes());
    frame
}

/// The next text message, or why the server closes; pings before it are passed over.
pub(crate) async fn receive(stream: &mut TcpStream) -> Value {
    loop {
        let mut head = [0; 2];
        stream.read_exact(&mut head).await.unwrap();
        let length = match head[1] {
            126 => u64::from(stream.read_u16().await.unwrap()),
            127 => stream.read_u64().await.unwrap(),
            short => u64::from(short),
        };
        let mut text = vec![0; usize::try_from(length).unwrap()];
        stream.read_exact(&mut text).await.unwrap();
        match head[0] {
            0x81 => return serde_json::from_slice(&text).unwrap(),
            0x88 => return String::from_utf8_lossy(&text[2..]).into(),
            0x89 => {}
            other => panic!("a frame {other:#x}"),
        }
    }
}

pub(crate) async fn upgrade(running: &Running, origin: &str) -> (String, TcpStream) {
    let mut stream = running.connect().await;
    let request = format!(
        "GET /rpc/ws HTTP/1.1\r\nhost: {}\r\nupgrade: websocket\r\nconnection: upgrade\r\n\
         sec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\nsec-websocket-version: 13\r\n{origin}\r\n",
        running.address
    );
    stream.write_all(request.as_bytes()).await.unwrap();
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        head.push(stream.read_u8().await.unwrap());
    }
    (String::from_utf8(head).unwrap(), stream)
}

/// Who sends calls over a websocket and does not read the answers is not read
/// any more, so that nothing piles up, and then cut.
#[tokio::test(start_paused = true)]
async fn who_floods_a_websocket_and_does_not_read_is_cut() {
    const ENOUGH: usize = 64 << 20;
    let running = start(&Node::with(500)).await;
    let (_, mut stream) = upgrade(&running, "").await;
    let blanks = " ".repeat(60_000);
    let call = r#"{"jsonrpc":"2.0","id":1,"method":"ledger_listRecords","params":{"limit":500}}"#;
    let message = frame(&format!("{call}{blanks}"));
    let mut sent = 0;
    while sent < ENOUGH && stream.write_all(&message).await.is_ok() {
        sent += message.len();
    }
    assert!(sent < ENOUGH, "{sent} bytes were taken");
}

#[tokio::test]
async fn websockets_leave_room_for_calls() {
    let running = start(&Node::with(1)).await;
    let mut open = Vec::new();
    for _ in 0..STREAMS_MAX {
        let (head, stream) = upgrade(&running, "").await;
        assert!(head.starts_with("HTTP/1.1 101"), "{head}");
        open.push(stream);
    }
    let (head, _) = upgrade(&running, "").await;
    assert!(head.starts_with("HTTP/1.1 503"), "{head}");
}

#[tokio::test]
async fn a_websocket_ends_with_a_reason() {
    let running = start(&Node::with(1)).await;
    let (_, mut stream) = upgrade(&running, "").await;
    // A message that claims a byte more than a body may have.
    let length = u64::try_from(plenary_rpc::limits::BODY_BYTES_MAX).unwrap() + 1;
    let head = [[0x81, 0x80 | 127].as_slice(), &length.to_be_bytes(), &[0; 4]].concat();
    stream.write_all(&head).await.unwrap();
    let mut end = Vec::new();
    drop(stream.read_to_end(&mut end).await);
    assert_eq!(end[0], 0x88, "{end:?}");
    assert!(String::from_utf8_lossy(&end).contains("too long"), "{end:?}");
}

#[tokio::test]
async fn a_websocket_carries_the_same_calls_and_limits() {
    let view = Node::with(1);
    let running = start(&view).await;
    let (head, mut stream) = upgrade(&running, "").await;
    assert!(head.starts_with("HTTP/1.1 101"), "{head}");
    let nested = format!("{}{}", "[".repeat(40), "]".repeat(40));
    let head = r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead"}"#;
    //  message, where the reason stands, reason
    for (message, reason) in [
        (r#"{"jsonrpc":"2.0","id":1,"method":"nothing"}"#.to_owned(), "unknown_method"),
        (r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead","params":{"a":1}}"#.to_owned(), "unknown_param"),
        (format!(r#"{{"jsonrpc":"2.0","id":1,"method":"ledger_getHead","params":{nested}}}"#), "too_deep"),
        (format!("[{}]", vec![head; 101].join(",")), "batch_too_large"),
        ("[]".to_owned(), "empty_batch"),
    ] {
        stream.write_all(&frame(&message)).await.unwrap();
        let answer = receive(&mut stream).await;
        assert_eq!(answer["error"]["data"]["reason"], reason, "{answer}");
    }
    stream.write_all(&frame(head)).await.unwrap();
    assert_eq!(receive(&mut stream).await["result"]["height"], 1);
    let (head, _) = upgrade(&running, "origin: https://evil.example\r\n").await;
    assert!(head.starts_with("HTTP/1.1 403"), "{head}");
    let (head, _) = upgrade(&running, &format!("origin: {}\r\n", running.url())).await;
    assert!(head.starts_with("HTTP/1.1 101"), "{head}");
}

#[tokio::test]
async fn a_large_answer_is_packed_for_who_asks() {
    let router = open(&Node::with(0));
    let get = async |accepted: &str| {
        let call = Body::from(r#"{"jsonrpc":"2.0","id":1,"method":"rpc.discover"}"#);
        let request = Request::post("/rpc").header("accept-encoding", accepted).body(call).unwrap();
        let (parts, body) = tower::ServiceExt::oneshot(router.clone(), request).await.unwrap().into_parts();
        (parts.headers.contains_key("content-encoding"), axum::body::to_bytes(body, usize::MAX).await.unwrap())
    };
    let ((is_packed, packed), (is_forced, plain)) = (get("br, GZIP;q=0.5").await, get("gzip;q=0").await);
    assert!(is_packed && !is_forced && packed.len() < plain.len() / 3);
    assert!(std::io::read_to_string(flate2::read::GzDecoder::new(&packed[..])).unwrap() == plain);
}
