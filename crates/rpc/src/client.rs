//! The typed client: one method for each method of the interface.
//!
//! It speaks HTTP/1.1 over one connection that it keeps. Everything that it is
//! told can be checked without trusting the node; checking is the caller's matter.

use std::{collections::BTreeMap, pin::Pin, time::Duration};

use http_body_util::{BodyExt as _, Full, Limited};
use hyper::{
    Request, StatusCode,
    body::{Body, Bytes, Incoming},
    client::conn::http1::SendRequest,
    header,
};
use plenary_core::{Digest, Height, MemberKey, Name, Subject, Tile};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Map, Value, json, value::RawValue};
use thiserror::Error;
use tokio::{
    sync::Mutex,
    time::{Instant, timeout_at},
};

use crate::{
    answer::{
        Block, BlockLine, Change, Checkpoint, Consistency, Contradiction, Contribution, Dossier, Events, Genesis,
        Group, Health, LedgerHead, Named, NodeStatus, Page, ParentReports, Peer, PositionLine, Preview, Receipt,
        Record, RecordLine, Registrant, Role, Sequel, Submission, Validators, Version,
    },
    client::{
        address::{Address, ConnectError},
        credentials::Credentials,
    },
    fault::FaultData,
    limits,
    reason::Reason,
};

pub(crate) mod address;
pub mod credentials;
mod pending;
pub mod transfer;
pub mod web;

/// How long a call may take, before the wait that the caller asks for.
const CALL_TIMEOUT: Duration = Duration::from_secs(15);

/// A call on its way.
type Exchange<'a> = Pin<Box<dyn Future<Output = Result<(StatusCode, Bytes), ClientError>> + Send + 'a>>;

/// A request.
struct Sent {
    method: &'static str,
    path: String,
    body: String,
}

impl Sent {
    fn call(call: &impl Serialize) -> Self {
        // Calls are made of texts, numbers and JSON, all of which can be written.
        Self { method: "POST", path: "/rpc".to_owned(), body: serde_json::to_string(call).unwrap_or_default() }
    }

    fn submissions(records: &[&str]) -> Self {
        let call = |record| Call::new("ledger_submitRecord", BTreeMap::from([("record", record)]));
        Self::call(&records.iter().map(call).collect::<Vec<_>>())
    }
}

#[derive(Serialize)]
struct Call<'a, P> {
    id: u8,
    jsonrpc: &'static str,
    method: &'a str,
    params: P,
}

impl<'a, P> Call<'a, P> {
    const fn new(method: &'a str, params: P) -> Self {
        Self { id: 1, jsonrpc: "2.0", method, params }
    }
}

/// Why a call gave no answer.
#[derive(Clone, Debug, Error, PartialEq)]
pub enum ClientError {
    /// The address is not one that this client can use.
    #[error("{0:?} is not an address such as http://localhost:8645")]
    Address(String),
    /// Nothing answers there.
    #[error("no node answers at {0}")]
    Unreachable(String),
    /// What answers does not show that it is who was called.
    #[error("{url} shows no certificate that this machine trusts: {why}")]
    Untrusted {
        /// The address.
        url: String,
        /// What is wrong with the certificate.
        why: String,
    },
    /// The node took too long.
    #[error("the node at {url} did not answer within {seconds} s")]
    TimedOut {
        /// The node's address.
        url: String,
        /// How long was waited.
        seconds: u64,
    },
    /// The node refused.
    #[error("{}", data.message)]
    Refused {
        /// The JSON-RPC code.
        code: i32,
        /// Why, by which rule, and what to do.
        data: Box<FaultData>,
    },
    /// The node wants a member's signature first, or another one.
    #[error("{why}")]
    Unsigned {
        /// The text to sign, for this very request.
        text: String,
        /// What the node says about an earlier signature, or that there was none.
        why: String,
    },
    /// What answers is no node of a version that this client understands.
    #[error("what answers at {url} is no node that this program understands: {problem}")]
    Protocol {
        /// The address.
        url: String,
        /// What was wrong.
        problem: ProtocolProblem,
    },
}

impl ClientError {
    /// Whether the node answers members alone, and who asks has shown to be none.
    pub fn wants_member(&self) -> bool {
        match self {
            Self::Unsigned { .. } => true,
            Self::Refused { data, .. } => data.reason == Reason::NOT_SIGNED.as_str(),
            Self::Address(_)
            | Self::Unreachable(_)
            | Self::Untrusted { .. }
            | Self::TimedOut { .. }
            | Self::Protocol { .. } => false,
        }
    }

    /// Whether the node may answer the same call soon: it is away, or about to be.
    pub fn is_passing(&self) -> bool {
        match self {
            Self::Unreachable(_) | Self::TimedOut { .. } => true,
            Self::Protocol { problem, .. } => *problem == ProtocolProblem::Broken,
            Self::Refused { data, .. } => {
                [Reason::NODE_STOPPED, Reason::NODE_SYNCING].iter().any(|reason| data.reason == reason.as_str())
            }
            Self::Address(_) | Self::Untrusted { .. } | Self::Unsigned { .. } => false,
        }
    }
}

/// What was wrong with an answer.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
pub enum ProtocolProblem {
    /// The connection broke, or what came is not HTTP.
    #[error("the connection broke")]
    Broken,
    /// The answer is longer than any node's.
    #[error("the answer is too long")]
    TooLong,
    /// The answer is not JSON-RPC.
    #[error("the answer is not JSON-RPC 2.0")]
    NotJsonRpc,
    /// The result is not of the form that belongs to the method.
    #[error("the result has another form")]
    Form,
    /// The text to sign names another request or another node.
    #[error("it wants something else signed than this request; a proxy before it must pass on the header Host")]
    Text,
}

/// Which part of a list is asked for.
#[derive(Clone, Debug, Default)]
pub struct Part {
    /// How many items; the node's default if none.
    pub limit: Option<usize>,
    /// The cursor that the page before gave.
    pub cursor: Option<String>,
}

/// A client of one node.
#[derive(Debug)]
pub struct Client {
    address: Address,
    idle: Mutex<Option<SendRequest<Full<Bytes>>>>,
    credentials: Credentials,
}

#[derive(Deserialize)]
struct Answer<T> {
    result: Option<T>,
    error: Option<ErrorMember>,
}

#[derive(Deserialize)]
struct ErrorMember {
    code: i32,
    message: String,
    data: Option<FaultData>,
}

impl Client {
    /// A client of the node at `url`, such as `http://localhost:8645`.
    pub fn new(url: &str) -> Result<Self, ClientError> {
        let (address, path) = Address::parse(url).ok_or_else(|| ClientError::Address(url.to_owned()))?;
        if !["", "/", "/rpc", "/rpc/"].contains(&path) {
            return Err(ClientError::Address(url.to_owned()));
        }
        Ok(Self { address, idle: Mutex::new(None), credentials: Credentials::default() })
    }

    /// The address that is called.
    pub fn url(&self) -> String {
        self.address.to_string()
    }

    /// The host and port that are called, as the header `Host` has them.
    pub(crate) fn authority(&self) -> String {
        self.address.authority()
    }

    /// The name of the requester, and what was signed.
    pub const fn credentials(&self) -> &Credentials {
        &self.credentials
    }

    /// Calls any method with parameters by name.
    pub async fn call(&self, method: &str, params: Value, wait: Duration) -> Result<Value, ClientError> {
        self.call_for(method, params, wait).await
    }

    /// `GET /tile/…`: a tile of the log, byte for byte
    pub async fn tile(&self, tile: &Tile) -> Result<Bytes, ClientError> {
        let sent = Sent { method: "GET", path: format!("/{tile}"), body: String::new() };
        match self.send(sent, CALL_TIMEOUT).await? {
            (StatusCode::OK, body) => Ok(body),
            // Whatever is refused is refused as a call is.
            (_, body) => self.answer(&body).and(Err(self.protocol(ProtocolProblem::Form))),
        }
    }

    /// `node_getStatus`
    pub async fn status(&self) -> Result<NodeStatus, ClientError> {
        self.ask("node_getStatus", []).await
    }

    /// `node_getHealth`
    pub async fn health(&self) -> Result<Health, ClientError> {
        self.ask("node_getHealth", []).await
    }

    /// `node_getVersion`
    pub async fn version(&self) -> Result<Version, ClientError> {
        self.ask("node_getVersion", []).await
    }

    /// `node_listPeers`
    pub async fn peers(&self) -> Result<Vec<Peer>, ClientError> {
        self.ask("node_listPeers", []).await
    }

    /// `node_listContradictions`
    pub async fn contradictions(&self, part: &Part) -> Result<Page<Contradiction>, ClientError> {
        self.list("node_listContradictions", None, part).await
    }

    /// `validator_list`
    pub async fn validators(&self) -> Result<Validators, ClientError> {
        self.ask("validator_list", []).await
    }

    /// `ledger_getHead`
    pub async fn head(&self) -> Result<LedgerHead, ClientError> {
        self.ask("ledger_getHead", []).await
    }

    /// `ledger_getBlock`
    pub async fn block(&self, height: Height) -> Result<Block, ClientError> {
        self.ask("ledger_getBlock", [("height", height.as_u64().into())]).await
    }

    /// `ledger_listBlocks`, the oldest first
    pub async fn blocks(&self, part: &Part) -> Result<Page<BlockLine>, ClientError> {
        self.list("ledger_listBlocks", None, part).await
    }

    /// `ledger_getRecord`, by its id
    pub async fn record(&self, id: Digest) -> Result<Record, ClientError> {
        self.ask("ledger_getRecord", [("id", id.to_string().into())]).await
    }

    /// `ledger_getSequel`
    pub async fn sequel(&self, id: Digest) -> Result<Sequel, ClientError> {
        self.ask("ledger_getSequel", [("id", id.to_string().into())]).await
    }

    /// `ledger_getRecord`, by its entry's place in the log
    pub async fn record_at(&self, index: u64) -> Result<Record, ClientError> {
        self.ask("ledger_getRecord", [("id", index.into())]).await
    }

    /// `ledger_listRecords`, of the whole ledger or about one subject
    pub async fn records(&self, subject: Option<&Subject>, part: &Part) -> Result<Page<RecordLine>, ClientError> {
        let subject = subject.map(|subject| ("subject", subject.to_string()));
        self.list("ledger_listRecords", subject, part).await
    }

    /// `ledger_listRecords`, of those that name a document
    pub async fn naming(&self, document: &Digest, part: &Part) -> Result<Page<RecordLine>, ClientError> {
        self.list("ledger_listRecords", Some(("document", document.to_string())), part).await
    }

    /// `events_list`: what became final after `after`, as far as `filter` admits it; waits for the first event as
    /// long as `wait`, nine seconds at most
    pub async fn events(
        &self,
        after: Option<&str>,
        filter: &Map<String, Value>,
        wait: Duration,
    ) -> Result<Events, ClientError> {
        let params = json!({ "after": after, "wait_ms": wait_ms(wait), "filter": filter });
        self.call_for("events_list", params, wait).await
    }

    /// `ledger_getCheckpoint`
    pub async fn checkpoint(&self) -> Result<Checkpoint, ClientError> {
        self.ask("ledger_getCheckpoint", []).await
    }

    /// `ledger_getGenesis`
    pub async fn genesis(&self) -> Result<Genesis, ClientError> {
        self.ask("ledger_getGenesis", []).await
    }

    /// `ledger_submitRecord`; waits for finality as long as `wait`, nine seconds at most
    pub async fn submit(&self, record: &str, wait: Duration) -> Result<Submission, ClientError> {
        let params = json!({ "record": record, "wait_ms": wait_ms(wait) });
        self.call_for("ledger_submitRecord", params, wait).await
    }

    /// What the rules would find of a record's line; `key` is that of one of its signers, counted from zero.
    pub async fn preview(&self, line: &str, key: Option<(usize, &MemberKey)>) -> Result<Preview, ClientError> {
        let params = match key {
            Some((signer, key)) => json!({ "record": line, "key": key.to_string(), "signer": signer }),
            None => json!({ "record": line }),
        };
        self.call_for("ledger_previewRecord", params, Duration::ZERO).await
    }

    /// `ledger_submitRecord` for many records in one batch, none of which is waited for; an answer for each
    pub async fn submit_all(&self, records: &[&str]) -> Result<Vec<Result<Submission, ClientError>>, ClientError> {
        let (_, body) = self.send(Sent::submissions(records), CALL_TIMEOUT).await?;
        let Ok(answers) = serde_json::from_slice::<Vec<Answer<&RawValue>>>(&body) else {
            // A batch that is refused as a whole has one answer.
            return self.answer(&body).and_then(|_| Err(self.protocol(ProtocolProblem::Form)));
        };
        if answers.len() != records.len() {
            return Err(self.protocol(ProtocolProblem::Form));
        }
        // Answers come in the order of the calls.
        Ok(answers.into_iter().map(|answer| self.read(self.result(answer)?)).collect())
    }

    /// `ledger_getSubmission`; waits for finality as long as `wait`, nine seconds at most
    pub async fn submission(&self, id: Digest, wait: Duration) -> Result<Submission, ClientError> {
        let params = json!({ "id": id.to_string(), "wait_ms": wait_ms(wait) });
        self.call_for("ledger_getSubmission", params, wait).await
    }

    /// `group_get`; the ledger's only group if none is named
    pub async fn group(&self, name: Option<&Name>) -> Result<Group, ClientError> {
        let mut params = Map::new();
        params.extend(name.map(|name| ("group".to_owned(), name.as_str().into())));
        self.call_for("group_get", Value::Object(params), Duration::ZERO).await
    }

    /// `group_list`
    pub async fn groups(&self, part: &Part) -> Result<Page<Group>, ClientError> {
        self.list("group_list", None, part).await
    }

    /// A noun's `…_list`: all of a group of one kind, such as `client.nouns::<Meeting>(None, &part)`
    pub async fn nouns<T: Named + DeserializeOwned>(
        &self,
        group: Option<&Name>,
        part: &Part,
    ) -> Result<Page<T>, ClientError> {
        self.list(T::LIST, of_group(group), part).await
    }

    /// A noun's `…_get`
    pub async fn noun<T: Named + DeserializeOwned>(&self, id: &str) -> Result<T, ClientError> {
        self.ask(T::GET, [("id", id.into())]).await
    }

    /// `group_getReports`
    pub async fn reports(&self, group: &Name) -> Result<ParentReports, ClientError> {
        self.ask("group_getReports", [("group", group.as_str().into())]).await
    }

    /// `group_listRoles`
    pub async fn roles(&self, group: &Name, part: &Part) -> Result<Page<Role>, ClientError> {
        self.list("group_listRoles", of_group(Some(group)), part).await
    }

    /// `meeting_listParticipants`
    pub async fn meeting_participants(&self, id: &str, part: &Part) -> Result<Page<Registrant>, ClientError> {
        self.list("meeting_listParticipants", of_id(id), part).await
    }

    /// `meeting_listDocuments`
    pub async fn meeting_documents(&self, id: &str, part: &Part) -> Result<Page<Contribution>, ClientError> {
        self.list("meeting_listDocuments", of_id(id), part).await
    }

    /// `contribution_listRevisions`
    pub async fn revisions(&self, id: &str, part: &Part) -> Result<Page<RecordLine>, ClientError> {
        self.list("contribution_listRevisions", of_id(id), part).await
    }

    /// `deliverable_listPositions`
    pub async fn positions(&self, id: &str, part: &Part) -> Result<Page<PositionLine>, ClientError> {
        self.list("deliverable_listPositions", of_id(id), part).await
    }

    /// `deliverable_getTimeline`
    pub async fn timeline(&self, id: &str, part: &Part) -> Result<Page<RecordLine>, ClientError> {
        self.list("deliverable_getTimeline", of_id(id), part).await
    }

    /// `proof_getReceipt`, by the record's id
    pub async fn receipt(&self, id: Digest) -> Result<Receipt, ClientError> {
        self.ask("proof_getReceipt", [("id", id.to_string().into())]).await
    }

    /// `proof_getReceipt`, by the entry's place in the log
    pub async fn receipt_at(&self, index: u64) -> Result<Receipt, ClientError> {
        self.ask("proof_getReceipt", [("id", index.into())]).await
    }

    /// `proof_listChanges`
    pub async fn changes(&self) -> Result<Vec<Change>, ClientError> {
        self.ask("proof_listChanges", []).await
    }

    /// `proof_getConsistency`
    pub async fn consistency(&self, old: u64, new: u64) -> Result<Consistency, ClientError> {
        self.ask("proof_getConsistency", [("old", old.into()), ("size", new.into())]).await
    }

    /// `proof_getDossier`, at the end of the ledger; with the growth from `since` leaves on, if asked for
    pub async fn dossier(&self, subject: &Subject, since: Option<u64>) -> Result<Dossier, ClientError> {
        let mut params = Map::from_iter([("subject".to_owned(), subject.to_string().into())]);
        params.extend(since.map(|since| ("since".to_owned(), since.into())));
        self.call_for("proof_getDossier", Value::Object(params), Duration::ZERO).await
    }

    /// `proof_getDossier`, as it was kept when the last approval was final
    pub async fn approval_dossier(&self, subject: &Subject) -> Result<Dossier, ClientError> {
        self.ask("proof_getDossier", [("subject", subject.to_string().into()), ("at", "approval".into())]).await
    }

    /// `rpc.discover`
    pub async fn discover(&self) -> Result<Value, ClientError> {
        self.ask("rpc.discover", []).await
    }

    /// Calls a method for a result of a known form.
    async fn call_for<T: DeserializeOwned>(
        &self,
        method: &str,
        params: Value,
        wait: Duration,
    ) -> Result<T, ClientError> {
        let (_, body) = self.send(Sent::call(&Call::new(method, params)), CALL_TIMEOUT.saturating_add(wait)).await?;
        // Nearly every answer is as it should be, which one reading tells.
        match str::from_utf8(&body).map(serde_json::from_str) {
            Ok(Ok(Answer { result: Some(result), error: None })) => Ok(result),
            _ => self.read(self.answer(&body)?),
        }
    }

    async fn ask<T: DeserializeOwned, const N: usize>(
        &self,
        method: &str,
        params: [(&str, Value); N],
    ) -> Result<T, ClientError> {
        let params = params.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        self.call_for(method, Value::Object(params), Duration::ZERO).await
    }

    async fn list<T: DeserializeOwned>(
        &self,
        method: &str,
        of: Option<(&str, String)>,
        part: &Part,
    ) -> Result<Page<T>, ClientError> {
        let mut params = Map::new();
        params.extend(of.map(|(name, value)| (name.to_owned(), value.into())));
        params.extend(part.limit.map(|limit| ("limit".to_owned(), limit.into())));
        params.extend(part.cursor.as_ref().map(|cursor| ("cursor".to_owned(), cursor.as_str().into())));
        self.call_for(method, Value::Object(params), Duration::ZERO).await
    }

    fn read<T: DeserializeOwned>(&self, result: &RawValue) -> Result<T, ClientError> {
        serde_json::from_str(result.get()).map_err(|_| self.protocol(ProtocolProblem::Form))
    }

    pub(crate) fn protocol(&self, problem: ProtocolProblem) -> ClientError {
        ClientError::Protocol { url: self.url(), problem }
    }

    fn broken(&self) -> ClientError {
        self.protocol(ProtocolProblem::Broken)
    }

    fn answer<'a>(&self, body: &'a [u8]) -> Result<&'a RawValue, ClientError> {
        self.result(serde_json::from_slice(body).map_err(|_| self.protocol(ProtocolProblem::NotJsonRpc))?)
    }

    fn result<'a>(&self, answer: Answer<&'a RawValue>) -> Result<&'a RawValue, ClientError> {
        match answer {
            Answer { error: Some(error), .. } => Err(refused(error)),
            Answer { result: Some(result), .. } => Ok(result),
            Answer { result: None, error: None } => Err(self.protocol(ProtocolProblem::NotJsonRpc)),
        }
    }

    /// Sends a request and reads the answer within `limit`.
    ///
    /// Boxed, so that hyper's client is compiled once, with this crate, and not with each that calls it.
    fn send(&self, sent: Sent, limit: Duration) -> Exchange<'_> {
        Box::pin(async move {
            let now = Instant::now();
            let deadline = now.checked_add(limit).unwrap_or(now);
            match timeout_at(deadline, self.exchange(sent)).await {
                Ok(answer) => answer,
                Err(_) => Err(ClientError::TimedOut { url: self.url(), seconds: limit.as_secs() }),
            }
        })
    }

    /// Sends a request and reads the answer, over the idle connection if it still lives.
    ///
    /// A node may close an idle connection while a request is on its way, which is then sent over a new one. None does
    /// harm if it arrives twice: a record is known by its id.
    async fn exchange(&self, Sent { method, path, body }: Sent) -> Result<(StatusCode, Bytes), ClientError> {
        let (mut sender, was_idle) = match self.idle.lock().await.take() {
            Some(sender) if !sender.is_closed() => (sender, true),
            Some(_) | None => (self.connect().await?, false),
        };
        let request = self.request(method, &path).header(header::CONTENT_TYPE, "application/json");
        let request = request.body(Full::new(Bytes::from(body))).map_err(|_| ClientError::Address(self.url()))?;
        let response = match sender.try_send_request(request.clone()).await {
            Ok(response) => response,
            Err(error) => {
                let has_left = error.message().is_none();
                if has_left && !was_idle {
                    return Err(self.broken());
                }
                // "Unreachable" would tell the caller that nothing has arrived.
                sender = self.connect().await.map_err(|silent| if has_left { self.broken() } else { silent })?;
                sender.send_request(request).await.map_err(|_| self.broken())?
            }
        };
        let answer = match response.status() {
            StatusCode::UNAUTHORIZED => Err(self.refusal(method, &path, response).await),
            status => Ok((status, self.read_body(response.into_body()).await?)),
        };
        *self.idle.lock().await = Some(sender);
        answer
    }

    async fn read_body(&self, body: Incoming) -> Result<Bytes, ClientError> {
        let limit = usize::try_from(limits::ANSWER_BYTES_MAX).unwrap_or(usize::MAX);
        match Limited::new(body, limit).collect().await {
            Ok(body) => Ok(body.to_bytes()),
            Err(error) if error.is::<http_body_util::LengthLimitError>() => {
                Err(self.protocol(ProtocolProblem::TooLong))
            }
            Err(_) => Err(self.broken()),
        }
    }

    /// A request that says who asks, if that is known.
    pub(crate) fn request(&self, method: &str, path: &str) -> hyper::http::request::Builder {
        let request = Request::builder().method(method).uri(self.credentials.target(path));
        let request = request.header(header::HOST, self.authority());
        match self.credentials.take_signature() {
            Some(signature) => request.header(header::AUTHORIZATION, signature),
            None => request,
        }
    }

    /// A connection to the node.
    pub(crate) async fn connect<B>(&self) -> Result<SendRequest<B>, ClientError>
    where
        B: Body + Send + 'static,
        B::Data: Send,
        B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        self.address.connect().await.map_err(|error| match error {
            ConnectError::Silent => ClientError::Unreachable(self.url()),
            ConnectError::Untrusted(why) => ClientError::Untrusted { url: self.url(), why },
        })
    }
}

fn of_group(group: Option<&Name>) -> Option<(&'static str, String)> {
    group.map(|group| ("group", group.to_string()))
}

fn of_id(id: &str) -> Option<(&'static str, String)> {
    Some(("id", id.to_owned()))
}

fn wait_ms(wait: Duration) -> u64 {
    u64::try_from(wait.as_millis()).unwrap_or(u64::MAX).min(limits::WAIT_MS_MAX)
}

fn refused(error: ErrorMember) -> ClientError {
    let ErrorMember { code, message, data } = error;
    let data = data.unwrap_or_else(|| FaultData {
        reason: "unexplained".into(),
        message,
        remedy: "look at the node's version; this answer is not of ours".into(),
        rule: "JSON-RPC 2.0, 5.1".into(),
        ..FaultData::default()
    });
    ClientError::Refused { code, data: Box::new(data) }
}
