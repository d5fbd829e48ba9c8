//! Clients that keep no rule of HTTP, before a whole node.

use std::time::Duration;

use plenary_rpc::{answer::SubmissionState, limits};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::{TcpSocket, TcpStream},
    time::timeout,
};

use crate::{
    author::Author,
    network::{Network, PATIENCE},
};

/// The node that is asked; alone, since no record is sent.
const NODE: &str = "secretariat";

/// What all of this may cost.
const MEMORY_KIB: u64 = 64 * 1_024;

/// Bytes of calls that are sent without reading an answer.
const FLOOD_BYTES: usize = 256 << 20;

pub(crate) struct Door {
    pub(crate) network: Network,
    pub(crate) address: String,
}

impl Door {
    async fn open() -> Self {
        // A crowd has more connections than a login may have open files.
        plenary_node::process::raise_open_files();
        let network = Network::found();
        network.run(NODE);
        let client = network.client(NODE);
        network.until("the node answers", async || client.status().await.is_ok()).await;
        Self::before(network)
    }

    /// The door of a node that runs.
    pub(crate) fn before(network: Network) -> Self {
        let address = network.testnet().config(NODE).unwrap().web.listen.to_string();
        Self { network, address }
    }

    async fn connect(&self) -> TcpStream {
        TcpStream::connect(&self.address).await.unwrap()
    }

    fn post(&self, host: &str, body: &str) -> String {
        format!(
            "POST /rpc HTTP/1.1\r\nhost: {host}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        )
    }

    pub(crate) async fn send(&self, host: &str, body: &str) -> String {
        let mut stream = self.connect().await;
        // A node that has read enough may close before it has all.
        drop(stream.write_all(self.post(host, body).as_bytes()).await);
        read_to_end(&mut stream).await
    }

    /// The node's memory now, in kibibytes.
    pub(crate) fn memory_kib(&self) -> u64 {
        self.network.memory_kib(NODE).0
    }

    /// So many connections from where honest clients call as well: some are idle,
    /// and some have sent half a header or half a body.
    async fn crowd(&self, size: usize) -> Vec<TcpStream> {
        let body = self.post(&self.address, "{}");
        let halves = ["", "POST /rpc HTTP/1.1\r\nhost: loc", &body[..body.len() - 1]];
        let mut crowd = Vec::new();
        for half in halves.into_iter().cycle().take(size) {
            let mut stream = self.connect().await;
            // The first ones have given way before the last ones come.
            drop(stream.write_all(half.as_bytes()).await);
            crowd.push(stream);
        }
        crowd
    }

    /// A connection from another address of this machine, which counts as somebody else's.
    async fn connect_from(&self, stranger: u8) -> std::io::Result<TcpStream> {
        let socket = TcpSocket::new_v4()?;
        socket.bind(([127, 0, 0, stranger], 0).into())?;
        socket.connect(self.address.parse().unwrap()).await
    }

    pub(crate) async fn is_serving(&self) {
        let answer = self.send(&self.address, r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead"}"#).await;
        assert!(answer.starts_with("HTTP/1.1 200") && answer.contains("\"height\""), "{answer}");
    }
}

async fn read_to_end(stream: &mut TcpStream) -> String {
    let mut answer = Vec::new();
    let end = timeout(PATIENCE, stream.read_to_end(&mut answer)).await;
    // It may also end by a reset.
    drop(end.expect("the node closes the connection"));
    String::from_utf8_lossy_owned(answer)
}

#[tokio::test(flavor = "multi_thread")]
async fn each_wrong_request_has_its_reason() {
    let door = Door::open().await;
    let call = r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead"}"#;
    let nested = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
    let large = format!("{call}{}", " ".repeat(limits::BODY_BYTES_MAX));
    let batch = format!("[{}]", vec![call; limits::BATCH_MAX + 1].join(","));
    let own = door.address.clone();
    //  host, body, status, reason
    for (host, body, status, reason) in [
        (own.as_str(), nested.as_str(), "400", "too_deep"),
        (&own, &large, "413", "body_too_large"),
        (&own, &batch, "400", "batch_too_large"),
        (&own, "[]", "400", "empty_batch"),
        (&own, "{", "400", "parse"),
        (&own, "\u{0}", "400", "parse"),
        (&own, "7", "400", "invalid_request"),
        ("evil.example", call, "421", "unknown_host"),
        ("", call, "421", "unknown_host"),
    ] {
        let answer = door.send(host, body).await;
        assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{reason}: {answer}");
        assert!(answer.contains(&format!("\"reason\":\"{reason}\"")), "{reason}: {answer}");
        assert!(answer.contains("\"remedy\":"), "{reason}: {answer}");
    }
    door.is_serving().await;
}

/// Clients that hold on to connections, trickle, and do not read: others are
/// served meanwhile, the places come free again, and memory stays.
#[tokio::test(flavor = "multi_thread")]
async fn who_stalls_holds_up_nobody() {
    let door = Door::open().await;
    door.is_serving().await;
    let before = door.network.memory_kib(NODE).1;
    let mut slow = door.crowd(limits::CONNECTIONS_MAX * 2).await;
    door.is_serving().await;
    // The node cuts them all by itself.
    for stream in &mut slow {
        read_to_end(stream).await;
    }
    door.is_serving().await;
    let sent = flood_websocket(&door).await;
    door.is_serving().await;
    let most = door.network.memory_kib(NODE).1;
    eprintln!("{sent} bytes were taken; {before} KiB, then at most {most} KiB");
    assert!(sent < FLOOD_BYTES, "the node goes on reading from who does not read");
    assert!(most < before + MEMORY_KIB, "{before} KiB became {most} KiB");
    let log = door.network.log(NODE);
    assert!(log.lines().count() < 50 && !log.contains("panicked"), "{log}");
}

/// Connections of those who send nothing, or half of it.
const CROWD: usize = 2_000;

/// Bytes of one body.
const BODY_BYTES: usize = 64 << 20;

/// Sends calls as fast as it goes until it is stopped; how many were turned away.
async fn flood(door: &Door, stranger: u8) -> usize {
    let mut refused = 0;
    loop {
        let Ok(mut stream) = door.connect_from(stranger).await else { continue };
        let call = door.post(&door.address, r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead"}"#);
        drop(stream.write_all(call.as_bytes()).await);
        if read_to_end(&mut stream).await.starts_with("HTTP/1.1 429") {
            refused += 1;
        }
        if 500 < refused {
            return refused;
        }
    }
}

/// Sends a body that is larger than any may be, as far as it is taken.
async fn pour(door: &Door, stranger: u8) -> String {
    let mut stream = door.connect_from(stranger).await.unwrap();
    let head = format!("POST /rpc HTTP/1.1\r\nhost: {}\r\ncontent-length: {BODY_BYTES}\r\n\r\n", door.address);
    stream.write_all(head.as_bytes()).await.unwrap();
    let part = vec![b' '; 1 << 20];
    for _ in 0..BODY_BYTES / part.len() {
        if stream.write_all(&part).await.is_err() {
            break;
        }
    }
    read_to_end(&mut stream).await
}

/// Masses of idle and slow connections, bodies without end and more calls than anybody may
/// make: blocks are made meanwhile, and whoever is honest is served.
#[tokio::test(flavor = "multi_thread")]
async fn masses_leave_blocks_and_an_honest_client_going() {
    let network = Network::start_prepared(|network| {
        let home = network.home(NODE);
        let config = home.path().join(plenary_node::config::FILE_NAME);
        let text = std::fs::read_to_string(&config).unwrap();
        let slowed = text.replace("calls_per_second = 1000000", "calls_per_second = 50");
        assert_ne!(slowed, text);
        std::fs::write(config, slowed).unwrap();
    })
    .await;
    let author = Author::secretariat(&network);
    let door = Door::before(network);
    let _crowd = door.crowd(CROWD).await;
    let honest = async {
        let client = door.network.client(NODE);
        for number in 0..20 {
            let sent = client.submit(&author.registers(&format!("meanwhile-{number}")), PATIENCE).await.unwrap();
            assert_eq!(sent.state, SubmissionState::Final);
        }
    };
    let (refused, poured, ()) = tokio::join!(flood(&door, 3), pour(&door, 4), honest);
    assert!(500 < refused);
    // The answer may be lost with the connection that the rest of the body was sent to.
    assert!(poured.is_empty() || poured.starts_with("HTTP/1.1 413"), "{poured}");
    door.network.check_running();
}

/// Sends calls over a websocket and reads no answer; how many bytes the node took.
async fn flood_websocket(door: &Door) -> usize {
    let mut stream = door.connect().await;
    let upgrade = format!(
        "GET /rpc/ws HTTP/1.1\r\nhost: {}\r\nupgrade: websocket\r\nconnection: upgrade\r\n\
         sec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\nsec-websocket-version: 13\r\n\r\n",
        door.address
    );
    stream.write_all(upgrade.as_bytes()).await.unwrap();
    // The largest message there may be: a call for a large answer, and blanks.
    let mut text = r#"{"jsonrpc":"2.0","id":1,"method":"rpc.discover"}"#.to_owned();
    text.push_str(&" ".repeat(limits::BODY_BYTES_MAX - text.len()));
    let length = u64::try_from(text.len()).unwrap().to_be_bytes();
    let message = [[0x81, 0x80 | 127].as_slice(), &length, &[0; 4], text.as_bytes()].concat();
    let mut sent = 0;
    while sent < FLOOD_BYTES {
        match timeout(Duration::from_secs(5), stream.write_all(&message)).await {
            Ok(Ok(())) => sent += message.len(),
            // It takes no more, or has closed.
            Ok(Err(_)) | Err(_) => break,
        }
    }
    sent
}
