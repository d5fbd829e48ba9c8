//! One connection over which records are sent in, as cheaply as HTTP allows.
//!
//! The senders share the cores with the nodes. `plenary_rpc::client` takes a task, a channel and several copies for each
//! call, which the nodes would lack; they get the same requests either way. Nothing but a node of the benchmark's own
//! answers here, so TLS, signing in and answers without a length are not understood.

use std::{borrow::Cow, io::Write as _, ops::Range, time::Duration};

use plenary_rpc::{
    answer::SubmissionState,
    client::{ClientError, ProtocolProblem},
    fault::FaultData,
    json::Hash,
};
use serde::Deserialize;
use serde_json::Value;
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpStream,
    time::timeout,
};

/// The longest wait that a node is asked for at once.
const WAIT_MS: &str = "9000";

/// How long a call may take, that wait included.
const CALL_TIMEOUT: Duration = Duration::from_secs(24);

/// The reasons of refusals after which a record is sent again.
const PASSING: [&str; 5] = ["queue_full", "node_syncing", "no_quorum", "rate_limited", "timed_out"];

/// More headers than any answer has.
const HEADERS_MAX: usize = 16;

/// The room that there is for each read, at least.
const READ_BYTES: usize = 4_096;

/// A record file as a JSON text, which it is made before any clock runs.
#[derive(Clone, Debug)]
pub struct Quoted(Box<str>);

impl Quoted {
    /// That of a file.
    pub fn of(file: String) -> Self {
        Self(Value::from(file).to_string().into())
    }

    /// The file.
    pub fn file(&self) -> String {
        serde_json::from_str(&self.0).unwrap_or_default()
    }
}

/// What is read of a node's answer about a record.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Progress {
    /// The record's id.
    pub id: Hash,
    /// How far it has come.
    pub state: SubmissionState,
}

/// The answer to one call.
#[derive(Deserialize)]
struct Reply<'a> {
    result: Option<Progress>,
    #[serde(borrow)]
    error: Option<Refusal<'a>>,
}

#[derive(Deserialize)]
struct Refusal<'a> {
    code: i32,
    #[serde(borrow)]
    data: Words<'a>,
}

#[derive(Deserialize)]
struct Words<'a> {
    reason: &'a str,
    #[serde(borrow)]
    message: Cow<'a, str>,
    #[serde(borrow)]
    remedy: Cow<'a, str>,
}

/// A connection to a node, which is opened when it is needed.
pub struct Sender {
    url: String,
    stream: Option<TcpStream>,
    /// The last answer.
    read: Vec<u8>,
}

impl Sender {
    /// One to the node at `url`, such as `http://127.0.0.1:8645`.
    pub fn new(url: &str) -> Self {
        Self { url: url.to_owned(), stream: None, read: Vec::new() }
    }

    /// Sends a record in a call of its own, which waits until it is final; none if it is to be sent again.
    pub async fn submit(&mut self, record: &Quoted) -> Result<Option<Progress>, ClientError> {
        self.call("ledger_submitRecord", ("record", &record.0)).await
    }

    /// Waits until a record that was taken is final, or for `WAIT_MS`; none if the node is to be asked again.
    pub async fn follow(&mut self, Hash(id): Hash) -> Result<Option<Progress>, ClientError> {
        self.call("ledger_getSubmission", ("id", &format!(r#""{id}""#))).await
    }

    /// Sends records in one batch, which waits for none; none for each that is to be sent again.
    pub async fn submit_all(&mut self, records: &[&Quoted]) -> Result<Vec<Option<Progress>>, ClientError> {
        let mut body = Vec::new();
        for record in records {
            let call = r#"{"id":1,"jsonrpc":"2.0","method":"ledger_submitRecord","params":{"record":"#;
            body.extend([if body.is_empty() { "[" } else { "," }, call, &record.0, "}}"]);
        }
        body.push("]");
        let again = || vec![None; records.len()];
        let Some(answer) = self.exchange(&body).await? else { return Ok(again()) };
        match self.decode::<Vec<Reply<'_>>>(answer.clone()) {
            // Answers come in the order of the calls.
            Ok(replies) if replies.len() == records.len() => replies.into_iter().map(|it| self.judge(it)).collect(),
            // A batch that is refused as a whole has one answer.
            Ok(_) | Err(_) => match self.judge(self.decode(answer)?)? {
                Some(_) => Err(self.protocol(ProtocolProblem::Form)),
                None => Ok(again()),
            },
        }
    }

    /// Makes a call that waits, and has one more parameter.
    async fn call(&mut self, method: &str, (name, value): (&str, &str)) -> Result<Option<Progress>, ClientError> {
        let (begin, wait) = (r#"{"id":1,"jsonrpc":"2.0","method":""#, r#","wait_ms":"#);
        let body = [begin, method, r#"","params":{""#, name, r#"":"#, value, wait, WAIT_MS, "}}"];
        let Some(answer) = self.exchange(&body).await? else { return Ok(None) };
        self.judge(self.decode(answer)?)
    }

    fn decode<'a, T: Deserialize<'a>>(&'a self, body: Range<usize>) -> Result<T, ClientError> {
        let text = self.read.get(body).and_then(|body| str::from_utf8(body).ok());
        text.and_then(|text| serde_json::from_str(text).ok()).ok_or_else(|| self.protocol(ProtocolProblem::NotJsonRpc))
    }

    fn judge(&self, reply: Reply<'_>) -> Result<Option<Progress>, ClientError> {
        let Some(Refusal { code, data: Words { reason, message, remedy } }) = reply.error else {
            return reply.result.map(Some).ok_or_else(|| self.protocol(ProtocolProblem::NotJsonRpc));
        };
        if PASSING.contains(&reason) {
            return Ok(None);
        }
        let (reason, message, remedy) = (reason.into(), message.into(), remedy.into());
        Err(ClientError::Refused { code, data: FaultData { reason, message, remedy, ..FaultData::default() }.into() })
    }

    /// Posts a body that is given in parts; where that of the answer lies, unless it takes too long.
    async fn exchange(&mut self, body: &[&str]) -> Result<Option<Range<usize>>, ClientError> {
        let (host, length) = (self.host(), body.iter().map(|part| part.len()).sum::<usize>());
        let mut request = Vec::with_capacity(length.saturating_add(128));
        let head = "content-type: application/json\r\ncontent-length";
        write!(request, "POST /rpc HTTP/1.1\r\nhost: {host}\r\n{head}: {length}\r\n\r\n")
            .map_err(|_| ClientError::Address(self.url.clone()))?;
        body.iter().for_each(|part| request.extend_from_slice(part.as_bytes()));
        timeout(CALL_TIMEOUT, self.ask(&request)).await.ok().transpose()
    }

    /// A node may have closed a connection that was idle; a record does no harm if it arrives twice.
    async fn ask(&mut self, request: &[u8]) -> Result<Range<usize>, ClientError> {
        if let Some(idle) = self.stream.take()
            && let Some(body) = self.ask_over(idle, request).await
        {
            return Ok(body);
        }
        let stream = TcpStream::connect(self.host()).await.and_then(|it| it.set_nodelay(true).map(|()| it));
        let stream = stream.map_err(|_| ClientError::Unreachable(self.url.clone()))?;
        self.ask_over(stream, request).await.ok_or_else(|| self.protocol(ProtocolProblem::Broken))
    }

    /// The connection is kept only once it has given a whole answer.
    async fn ask_over(&mut self, mut stream: TcpStream, request: &[u8]) -> Option<Range<usize>> {
        stream.write_all(request).await.ok()?;
        self.read.clear();
        loop {
            self.read.reserve(READ_BYTES);
            stream.read_buf(&mut self.read).await.ok().filter(|bytes| 0 < *bytes)?;
            let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
            let mut answer = httparse::Response::new(&mut headers);
            let httparse::Status::Complete(begin) = answer.parse(&self.read).ok()? else { continue };
            let length = answer.headers.iter().find(|header| header.name.eq_ignore_ascii_case("content-length"))?;
            let end = begin.checked_add(str::from_utf8(length.value).ok()?.parse().ok()?)?;
            if end <= self.read.len() {
                self.stream = Some(stream);
                return Some(begin..end);
            }
        }
    }

    fn host(&self) -> &str {
        self.url.trim_start_matches("http://")
    }

    fn protocol(&self, problem: ProtocolProblem) -> ClientError {
        ClientError::Protocol { url: self.url.clone(), problem }
    }
}

#[cfg(test)]
mod tests {
    use plenary_core::Digest;
    use serde_json::json;
    use tokio::net::TcpListener;

    use super::*;

    #[test]
    fn a_file_is_quoted_whole() {
        let file = "{\"a\":\"\\\"}\n\u{2014} line\n";
        assert_eq!(Quoted::of(file.to_owned()).file(), file);
    }

    #[tokio::test]
    async fn a_long_answer_is_read_whole_and_a_closed_connection_is_opened_anew() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut sender = Sender::new(&format!("http://{}", listener.local_addr().unwrap()));
        let ids = [b"one", b"two"].map(|text| Digest::of(text));
        let node = tokio::spawn(async move {
            for id in ids {
                let (mut stream, mut request) = (listener.accept().await.unwrap().0, Vec::new());
                while !request.ends_with(b"}}") {
                    request.push(stream.read_u8().await.unwrap());
                }
                let result = json!({ "findings": "x".repeat(9 * READ_BYTES), "id": id.to_string(), "state": "final" });
                let body = json!({ "result": result }).to_string();
                let answer = format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{body}", body.len());
                stream.write_all(answer.as_bytes()).await.unwrap();
            }
        });
        let record = Quoted::of("record".to_owned());
        for id in ids {
            assert_eq!(sender.submit(&record).await.unwrap().unwrap().id.0, id);
        }
        node.await.unwrap();
    }
}
