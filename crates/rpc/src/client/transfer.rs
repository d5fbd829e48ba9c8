//! The typed client for documents: their bytes come and go as a stream, and are never in memory whole.
//!
//! A transfer may take long, so only standing still is an error. One that was
//! cut off is gone on with from where it stopped. A file is sent once the node
//! wants it, and not while it still has something to be signed first.

use std::{
    fs::File,
    io::{self, Read as _, Seek as _, SeekFrom},
    ops::Range,
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    task::{Context, Poll, ready},
    time::Duration,
};

use base64::{Engine as _, prelude::BASE64_STANDARD};
use http_body_util::{BodyExt as _, Limited};
use hyper::{
    HeaderMap, Request, Response, StatusCode,
    body::{Body, Bytes, Frame, Incoming, SizeHint},
    ext::on_informational,
    header,
};
use plenary_core::Digest;
use tokio::{
    sync::Notify,
    time::{Instant, interval, timeout},
};

use crate::{
    answer::RefusalLine,
    challenge::{self, AuthenticationError, RequestLine, TEXT},
    client::{Client, ClientError, ProtocolProblem, web::busy},
    documents::{HOLDERS, UPLOAD_OFFSET},
    fault::Fault,
    reason::Reason,
};

/// How long a transfer may stand still.
const PATIENCE: Duration = Duration::from_secs(60);

/// How long it is waited until a node wants a file; what stands before it may not pass on that it does.
const WANTED_TIMEOUT: Duration = Duration::from_secs(1);

/// How often it is looked how far a transfer is.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// Bytes of a file that are read at once.
const STEP_BYTES: usize = 64 << 10;

/// The longest answer that is no document.
const ANSWER_BYTES_MAX: usize = 64 << 10;

/// What a node says of a document.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Standing {
    /// Its size, if it is there.
    pub size: Option<u64>,
    /// Its media type, if it is there and for the requester.
    pub media_type: Option<String>,
    /// How many of its bytes are there, if it was cut off while it came in.
    pub begun: u64,
    /// The validators that hold it, as far as the node has asked them.
    pub holders: Vec<String>,
    /// Whether the ledger erased it.
    pub is_erased: bool,
}

/// A document on its way to a node, from its `from`-th byte on.
#[derive(Debug)]
pub struct Outgoing<'a> {
    /// Its digest.
    pub digest: &'a Digest,
    /// The file.
    pub file: &'a File,
    /// The file's size.
    pub size: u64,
    /// The first byte to send.
    pub from: u64,
}

/// The bytes of a file, counted as they go.
struct FileBody {
    /// Ends when the node wants the file.
    wanted: Option<Pin<Box<dyn Future<Output = ()> + Send>>>,
    file: File,
    left: u64,
    sent: Arc<AtomicU64>,
}

impl Body for FileBody {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        if self.left == 0 {
            return Poll::Ready(None);
        }
        if let Some(wanted) = &mut self.wanted {
            ready!(wanted.as_mut().poll(context));
            self.wanted = None;
        }
        let mut step = vec![0; usize::try_from(self.left).unwrap_or(STEP_BYTES).min(STEP_BYTES)];
        let read = self.file.read(&mut step).and_then(|read| match read {
            0 => Err(io::ErrorKind::UnexpectedEof.into()),
            _ => Ok(read),
        });
        Poll::Ready(Some(read.map(|read| {
            step.truncate(read);
            let bytes = u64::try_from(read).unwrap_or_default();
            self.left = self.left.saturating_sub(bytes);
            self.sent.fetch_add(bytes, Ordering::Relaxed);
            Frame::data(Bytes::from(step))
        })))
    }

    fn is_end_stream(&self) -> bool {
        self.left == 0
    }

    fn size_hint(&self) -> SizeHint {
        SizeHint::with_exact(self.left)
    }
}

impl Client {
    /// `HEAD /documents/…`
    pub async fn document_standing(&self, digest: &Digest) -> Result<Standing, ClientError> {
        let path = path_of(digest);
        let request = self.request("HEAD", &path);
        let response = self.transfer(request.body(String::new()), &AtomicU64::new(0), &mut |_| {}).await?;
        if response.status() == StatusCode::UNAUTHORIZED {
            return Err(match response.headers().contains_key(TEXT) {
                true => self.refusal("HEAD", &path, response).await,
                // Such an answer has no body that could say so.
                false => {
                    let Fault { code, data } = Fault::new(Reason::NOT_SIGNED, AuthenticationError::Unnamed.to_string());
                    ClientError::Refused { code, data }
                }
            });
        }
        let text = |name: &str| response.headers().get(name).and_then(|value| value.to_str().ok());
        if response.status() == StatusCode::TOO_MANY_REQUESTS {
            return Err(busy(response.headers()));
        }
        let number = |name: &str| text(name).and_then(|value| value.parse().ok());
        let size = number(header::CONTENT_LENGTH.as_str()).filter(|_| response.status() == StatusCode::OK);
        let holders = text(HOLDERS).unwrap_or_default().split(", ").filter(|name| !name.is_empty());
        let holders = holders.map(str::to_owned).collect();
        let media_type = text(header::CONTENT_TYPE.as_str()).map(str::to_owned);
        let begun = number(UPLOAD_OFFSET).unwrap_or_default();
        Ok(Standing { size, media_type, begun, holders, is_erased: response.status() == StatusCode::GONE })
    }

    /// `PUT /documents/…`; `told` hears how many bytes are through.
    pub async fn put_document(&self, outgoing: &Outgoing<'_>, told: &mut dyn FnMut(u64)) -> Result<(), ClientError> {
        let Outgoing { digest, size, from, .. } = *outgoing;
        let broken = |_| self.broken();
        let mut file = outgoing.file.try_clone().map_err(broken)?;
        file.seek(SeekFrom::Start(from)).map_err(broken)?;
        let path = path_of(digest);
        let mut request = self.request("PUT", &path).header(header::EXPECT, "100-continue");
        if from > 0 {
            request = request.header(header::CONTENT_RANGE, format!("bytes {from}-{}/{size}", size.saturating_sub(1)));
        }
        let sent = Arc::new(AtomicU64::new(from));
        let go = Arc::new(Notify::new());
        let told_to_go = Arc::clone(&go);
        let wanted = Box::pin(async move { drop(timeout(WANTED_TIMEOUT, told_to_go.notified()).await) });
        let left = size.saturating_sub(from);
        let mut request = request.body(FileBody { wanted: Some(wanted), file, left, sent: Arc::clone(&sent) });
        if let Ok(request) = &mut request {
            on_informational(request, move |_| go.notify_one());
        }
        let response = self.transfer(request, &sent, told).await?;
        if response.status().is_success() { Ok(()) } else { Err(self.refusal("PUT", &path, response).await) }
    }

    /// `GET /documents/…`: what is missing of a file that has the bytes before `missing`; `keep` is given it in its order.
    ///
    /// More than `missing` is refused as it comes. A document that does not reach so far is done.
    pub async fn get_document(
        &self,
        digest: &Digest,
        missing: Range<u64>,
        keep: &mut dyn FnMut(&[u8]) -> io::Result<()>,
    ) -> Result<(), ClientError> {
        let path = path_of(digest);
        let mut request = self.request("GET", &path);
        if missing.start > 0 {
            request = request.header(header::RANGE, format!("bytes={}-", missing.start));
        }
        let response = self.transfer(request.body(String::new()), &AtomicU64::new(0), &mut |_| {}).await?;
        if missing.start > 0 && response.status() == StatusCode::RANGE_NOT_SATISFIABLE {
            return Ok(());
        }
        if !response.status().is_success() {
            return Err(self.refusal("GET", &path, response).await);
        }
        let (mut body, mut through) = (response.into_body(), missing.start);
        loop {
            let frame = timeout(PATIENCE, body.frame()).await.map_err(|_| self.stalled())?;
            let Some(frame) = frame else { return Ok(()) };
            if let Ok(bytes) = frame.map_err(|_| self.broken())?.into_data() {
                through = through.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
                if missing.end < through {
                    return Err(self.protocol(ProtocolProblem::TooLong));
                }
                keep(&bytes).map_err(|_| self.broken())?;
            }
        }
    }

    /// Sends a request over a connection of its own; waits as long as bytes go through.
    pub(crate) async fn transfer<B>(
        &self,
        request: hyper::http::Result<Request<B>>,
        sent: &AtomicU64,
        told: &mut dyn FnMut(u64),
    ) -> Result<Response<Incoming>, ClientError>
    where
        B: Body + Send + 'static,
        B::Data: Send,
        B::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    {
        let request = request.map_err(|_| ClientError::Address(self.url()))?;
        let mut sender = self.connect().await?;
        let response = sender.send_request(request);
        tokio::pin!(response);
        let (mut looks, mut last) = (interval(LOOK_EVERY), (Instant::now(), sent.load(Ordering::Relaxed)));
        loop {
            tokio::select! {
                response = &mut response => return response.map_err(|_| self.broken()),
                now = looks.tick() => {
                    let through = sent.load(Ordering::Relaxed);
                    if through != last.1 {
                        last = (now, through);
                        told(through);
                    } else if PATIENCE < now.saturating_duration_since(last.0) {
                        return Err(self.stalled());
                    }
                }
            }
        }
    }

    /// Why the node did not do what it was asked: it refuses, or wants a signature.
    pub(crate) async fn refusal(&self, method: &str, path: &str, response: Response<Incoming>) -> ClientError {
        let why = told_of_signature(response.headers());
        let in_header = response.headers().get(TEXT).and_then(|text| BASE64_STANDARD.decode(text).ok());
        let Ok(body) = Limited::new(response.into_body(), ANSWER_BYTES_MAX).collect().await else {
            return self.broken();
        };
        let body = body.to_bytes();
        let Some(why) = why else {
            return match serde_json::from_slice::<RefusalLine>(&body) {
                Ok(RefusalLine { code, data }) => ClientError::Refused { code, data: Box::new(data) },
                Err(_) => self.protocol(ProtocolProblem::Form),
            };
        };
        let target = self.credentials().target(path);
        let request = RequestLine { node: &self.authority(), method, target: &target };
        match String::from_utf8(in_header.unwrap_or_else(|| body.to_vec())) {
            Ok(text) if challenge::is_text_of(&text, &request) => ClientError::Unsigned { text, why },
            Ok(_) | Err(_) => self.protocol(ProtocolProblem::Text),
        }
    }

    fn stalled(&self) -> ClientError {
        ClientError::TimedOut { url: self.url(), seconds: PATIENCE.as_secs() }
    }
}

fn path_of(digest: &Digest) -> String {
    format!("/documents/{digest}")
}

/// Why a text is to be signed, if the answer has one.
fn told_of_signature(headers: &HeaderMap) -> Option<String> {
    let told = headers.get(header::WWW_AUTHENTICATE)?.to_str().ok()?;
    Some(told.split_once("message=\"")?.1.trim_end_matches('"').to_owned())
}
