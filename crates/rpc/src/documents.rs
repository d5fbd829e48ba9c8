//! Documents over HTTP: `PUT`, `GET` and `HEAD` of `/documents/sha256:…`.
//!
//! A document that a record names is taken from anybody who has its bytes, which
//! are compared with its digest. What no record names yet is taken from members,
//! who sign for it (`challenge`); nothing else makes a node keep a document.
//! Nothing is ever in memory whole, and nothing is handed out as a page of this node.

use std::{
    io,
    sync::Arc,
    time::{Duration, SystemTime},
};

use axum::{
    Router,
    body::{Body, Bytes, HttpBody as _},
    extract::{Path, Request, State},
    http::{HeaderMap, HeaderValue, StatusCode, header, request::Parts},
    response::{IntoResponse as _, Response},
    routing,
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use futures_util::stream;
use http_body_util::BodyExt as _;
use plenary_core::{Digest, Name};
use plenary_procedure::{
    state::Visibility,
    values::{Document, document},
};
use plenary_shelf::{Arrival, Shelf, ShelfError};
use tokio::{
    task,
    time::{Instant, timeout, timeout_at},
};

use crate::{
    challenge::{Challenges, Requester},
    documents::{
        range::{ByteRange, RequestedRange},
        readable::Readable,
        upload_quota::UploadQuota,
    },
    fault::{self, Fault},
    limits::{
        self, client,
        quota::{Permit, Quota},
        rate::{Limit, RateLimiter},
    },
    pending::PendingRecords,
    reason::Reason,
    server::{
        conditions, members,
        response::{self, refusal, set_header},
    },
    view::{DocumentView, View},
};

mod drafts;
pub(crate) mod range;
pub mod readable;
pub(crate) mod upload_quota;

/// Where the bytes of a document end that was cut off while it came in.
pub const UPLOAD_OFFSET: &str = "upload-offset";

/// The validators that hold a document, as far as the node has asked them.
pub const HOLDERS: &str = "plenary-holders";

/// What a browser may do with a document that it shows after all: nothing.
const SANDBOX: HeaderValue = HeaderValue::from_static("default-src 'none'; sandbox");

/// The documents of a node.
pub struct Documents {
    view: Arc<dyn View>,
    shelf: Arc<Shelf>,
    /// The readers of a document where no record names them.
    usual: Visibility,
    challenges: Challenges,
    limiter: Arc<RateLimiter>,
    /// What members have signed for.
    uploads: UploadQuota,
    /// The documents that strangers send.
    arriving: Quota<Digest>,
    pending: Option<Arc<PendingRecords>>,
}

/// A document that comes in.
struct Upload {
    arrival: Arrival,
    /// The member who has signed for it.
    signer: Option<Requester>,
    _permit: Option<Permit<Digest>>,
}

/// An answer, or what is refusal.
type Answered = Result<Response, Box<Response>>;

/// The route of documents, to be merged with the others of a node.
pub fn router(
    view: Arc<dyn View>,
    shelf: Arc<Shelf>,
    usual: Visibility,
    limit: impl Into<Limit>,
) -> io::Result<Router> {
    Ok(Arc::new(Documents::new(view, shelf, usual, limit.into())?).router())
}

async fn get(State(documents): State<Arc<Documents>>, Path(name): Path<String>, request: Request) -> Response {
    let (parts, _) = request.into_parts();
    either(documents.get(&name, parts).await)
}

async fn head(State(documents): State<Arc<Documents>>, Path(name): Path<String>, request: Request) -> Response {
    let (parts, _) = request.into_parts();
    either(documents.head(&name, &parts).await)
}

async fn put(State(documents): State<Arc<Documents>>, Path(name): Path<String>, request: Request) -> Response {
    let (parts, body) = request.into_parts();
    either(documents.put(&name, parts, body).await)
}

fn either(answered: Answered) -> Response {
    let mut response = answered.unwrap_or_else(|refusal| *refusal);
    response::harden(response.headers_mut());
    response
}

impl Documents {
    /// The documents on `shelf`; `usual` are their readers where no record says who.
    pub fn new(view: Arc<dyn View>, shelf: Arc<Shelf>, usual: Visibility, limit: Limit) -> io::Result<Self> {
        let challenges = Challenges::new(view.ledger().id())?;
        let (uploads, arriving) = (UploadQuota::default(), Quota::new(limits::CONNECTIONS_MAX));
        Ok(Self { view, shelf, usual, challenges, limiter: limit.limiter, uploads, arriving, pending: None })
    }

    /// The same, of which those that these records name are read by their signers.
    pub fn with_pending(self, pending: Arc<PendingRecords>) -> Self {
        Self { pending: Some(pending), ..self }
    }

    /// Their route.
    pub fn router(self: Arc<Self>) -> Router {
        Router::new().route("/documents/{name}", routing::get(get).head(head).put(put)).with_state(self)
    }

    /// `GET`
    async fn get(self: Arc<Self>, name: &str, parts: Parts) -> Answered {
        let digest = self.admit(name, &parts)?;
        let headers = parts.headers.clone();
        let found = self.work(move |documents| documents.readable(&digest, &parts)).await?;
        let (document, size) = found;
        let tag = format!("\"{digest}\"");
        if let Some(status) = conditions::unmet(&headers, &tag) {
            return Ok((status, [(header::ETAG, tag)]).into_response());
        }
        let is_its = conditions::is_range_of(&headers, &tag);
        let part = match if is_its { ByteRange::of(&headers, size) } else { RequestedRange::Whole } {
            RequestedRange::Whole => ByteRange { from: 0, length: size },
            RequestedRange::Part(part) => part,
            RequestedRange::Beyond => {
                let mut response = StatusCode::RANGE_NOT_SATISFIABLE.into_response();
                set_header(response.headers_mut(), header::CONTENT_RANGE.as_str(), &format!("bytes */{size}"));
                return Err(Box::new(response));
            }
        };
        let mut response = Response::new(self.stream(digest, part));
        if part.length < size {
            *response.status_mut() = StatusCode::PARTIAL_CONTENT;
            set_header(response.headers_mut(), header::CONTENT_RANGE.as_str(), &part.content_range(size));
        }
        describe_file(response.headers_mut(), &document, part.length);
        Ok(response)
    }

    /// `HEAD`: whether it is here is no secret, since the ledger says that it exists; its name may be one.
    async fn head(self: Arc<Self>, name: &str, parts: &Parts) -> Answered {
        let digest = self.admit(name, parts)?;
        let (known, size, begun, document) = self
            .work(move |documents| {
                let known = documents
                    .view
                    .document(&digest)
                    .map_err(|error| refusal(StatusCode::SERVICE_UNAVAILABLE, error.into()))?;
                let readable = documents.find(&digest, &known)?;
                let is_named = readable.is_some() || known.awaited.is_some();
                let size = documents.shelf.size(&digest).filter(|_| is_named);
                let public = readable.filter(|readable| readable.visibility == Visibility::Public);
                Ok((known, size, documents.shelf.begun(&digest), public.map(|readable| readable.document)))
            })
            .await?;
        let mut response = match (known.erased_by.is_some(), size) {
            (true, _) => StatusCode::GONE.into_response(),
            (false, Some(_)) => {
                conditions::unmet(&parts.headers, &format!("\"{digest}\"")).unwrap_or(StatusCode::OK).into_response()
            }
            (false, None) => StatusCode::NOT_FOUND.into_response(),
        };
        let headers = response.headers_mut();
        match (size.filter(|_| known.erased_by.is_none()), &document) {
            (Some(size), Some(document)) => describe_file(headers, document, size),
            (Some(size), None) => set_header(headers, header::CONTENT_LENGTH.as_str(), &size.to_string()),
            (None, _) => set_header(headers, UPLOAD_OFFSET, &begun.to_string()),
        }
        let holders: Vec<&str> = known.holders.iter().map(Name::as_str).collect();
        set_header(headers, HOLDERS, &holders.join(", "));
        Ok(response)
    }

    /// `PUT`
    async fn put(self: Arc<Self>, name: &str, parts: Parts, body: Body) -> Answered {
        let digest = self.admit(name, &parts)?;
        let told = body.size_hint().exact();
        let range = ContentRange::of(&parts.headers, told).ok_or_else(|| {
            let message = "Content-Range is not of the form bytes 100-199/200, or does not fit Content-Length";
            refusal(StatusCode::BAD_REQUEST, Fault::new(Reason::BAD_PARAM, message))
        })?;
        let upload = self.work(move |documents| documents.begin(&digest, &parts, &range)).await?;
        let Some(upload) = upload else { return Ok(StatusCode::OK.into_response()) };
        let upload = self.receive(upload, body).await?;
        self.work(move |documents| upload.arrival.finish().map_err(|error| documents.cannot_keep(&digest, &error)))
            .await?;
        let mut response = StatusCode::CREATED.into_response();
        set_header(response.headers_mut(), header::LOCATION.as_str(), &format!("/documents/{digest}"));
        Ok(response)
    }

    /// What every request must be: one for a document, and not one too many.
    fn admit(&self, name: &str, parts: &Parts) -> Result<Digest, Box<Response>> {
        self.limiter
            .take(client::address(&parts.extensions), 1, Instant::now())
            .map_err(|wait| refusal(StatusCode::TOO_MANY_REQUESTS, fault::rate_limited(wait.as_millis())))?;
        Digest::parse(name).ok_or_else(|| {
            let message = "a document is named by sha256: and 64 lower-case hexadecimal digits";
            refusal(StatusCode::BAD_REQUEST, Fault::new(Reason::BAD_PARAM, message))
        })
    }

    /// Works on a thread that may block.
    async fn work<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Box<Response>> + Send + 'static,
    ) -> Result<T, Box<Response>> {
        let documents = Arc::clone(self);
        let lost =
            |_| refusal(StatusCode::INTERNAL_SERVER_ERROR, Fault::new(Reason::INTERNAL, "the work was given up"));
        task::spawn_blocking(move || work(&documents)).await.map_err(lost)?
    }

    fn find(&self, digest: &Digest, known: &DocumentView) -> Result<Option<Readable>, Box<Response>> {
        let found = Readable::find(self.view.as_ref(), digest, &known.named, self.usual);
        found.map_err(|fault| refusal(StatusCode::SERVICE_UNAVAILABLE, fault))
    }

    /// What the ledger says of a document, unless that was erased.
    fn known(&self, digest: &Digest) -> Result<DocumentView, Box<Response>> {
        let known = self.view.document(digest);
        let known = known.map_err(|error| refusal(StatusCode::SERVICE_UNAVAILABLE, error.into()))?;
        if let Some(record) = known.erased_by {
            let mut fault = Fault::new(Reason::DOCUMENT_ERASED, "the document was erased by a record");
            fault.data.facts.insert("record".to_owned(), record.to_string().into());
            return Err(refusal(StatusCode::GONE, fault));
        }
        Ok(known)
    }

    /// The requester who has signed, also where that was seen to before it came here.
    fn requester(&self, parts: &Parts) -> Result<Requester, Box<Response>> {
        members::requester(&self.challenges, parts, self.view.as_ref(), refusal)
    }

    /// The document that is asked for and its size, if it is here and for the requester.
    fn readable(&self, digest: &Digest, parts: &Parts) -> Result<(Document, u64), Box<Response>> {
        let known = self.known(digest)?;
        let Some(readable) = self.find(digest, &known)? else {
            let fault = Fault::new(Reason::NO_SUCH_FILE, "no record names such a document");
            let enclosed = self.enclosed(digest, parts)?.zip(self.shelf.size(digest));
            return enclosed.ok_or_else(|| refusal(StatusCode::NOT_FOUND, fault));
        };
        if readable.visibility != Visibility::Public {
            let reader = self.requester(parts)?;
            let may = readable.may_be_read_by(&reader, self.view.as_ref());
            if !may.map_err(|fault| refusal(StatusCode::SERVICE_UNAVAILABLE, fault))? {
                let fault = Fault::new(Reason::NOT_A_READER, format!("{} may not read this document", reader.who));
                return Err(refusal(StatusCode::FORBIDDEN, fault));
            }
        }
        // The first look compares all bytes with the digest.
        let is_here = self.shelf.read(digest, 0, 0).map_err(|error| self.cannot_keep(digest, &error))?;
        let size = self.shelf.size(digest).filter(|_| is_here.is_some()).ok_or_else(|| {
            let fault = Fault::new(Reason::DOCUMENT_MISSING, "the ledger names the document, and it is not here");
            refusal(StatusCode::NOT_FOUND, fault)
        })?;
        Ok((readable.document, size))
    }

    /// A document as a pending record names it, of which the requester is a signer.
    fn enclosed(&self, digest: &Digest, parts: &Parts) -> Result<Option<Document>, Box<Response>> {
        let is_it = |document: &Document| document.digest.0 == *digest;
        let Some(pending) = self.pending.as_ref().filter(|pending| pending.documents().iter().any(is_it)) else {
            return Ok(None);
        };
        let theirs = pending.of(&self.requester(parts)?, self.view.as_ref()).unwrap_or_default();
        Ok(theirs.iter().flat_map(|partial| document::named(&partial.record().body)).find(is_it))
    }

    /// The bytes of a document, as fast as they are taken.
    fn stream(self: &Arc<Self>, digest: Digest, part: ByteRange) -> Body {
        let shelf = Arc::clone(&self.shelf);
        Body::from_stream(stream::try_unfold((shelf, part), move |(shelf, part)| async move {
            if part.length == 0 {
                return Ok(None);
            }
            let limit = usize::try_from(part.length).unwrap_or(usize::MAX).min(limits::DOCUMENT_STEP_BYTES);
            let reading = task::spawn_blocking(move || (shelf.read(&digest, part.from, limit), shelf));
            let (step, shelf) = reading.await.map_err(io::Error::other)?;
            // A document that is erased meanwhile ends in the middle.
            let step = step.map_err(io::Error::other)?.filter(|step| !step.is_empty());
            let step = step.ok_or_else(|| io::Error::from(io::ErrorKind::UnexpectedEof))?;
            let rest = part.after(step.len());
            Ok::<_, io::Error>(Some((Bytes::from(step), (shelf, rest))))
        }))
    }

    /// Lets a document come in, if it may; none if it is here already.
    fn begin(&self, digest: &Digest, parts: &Parts, range: &ContentRange) -> Result<Option<Upload>, Box<Response>> {
        let known = self.known(digest)?;
        let readable = self.find(digest, &known)?;
        let stated: Vec<u64> = readable.into_iter().flat_map(|readable| readable.sizes).chain(known.awaited).collect();
        let largest = stated.iter().max().copied();
        if let Some((total, largest)) = range.total.zip(largest).filter(|(total, _)| !stated.contains(total)) {
            let message = format!("the record says that the document has {largest} bytes, and not {total}");
            return Err(refusal(StatusCode::UNPROCESSABLE_ENTITY, Fault::new(Reason::HASH_MISMATCH, message)));
        }
        let told = range.total.or(largest);
        let size = told.unwrap_or_else(|| self.shelf.limits().document);
        let mut signer = if stated.is_empty() { Some(self.requester(parts)?) } else { None };
        if self.holds(digest, signer.as_ref()).map_err(|error| self.cannot_keep(digest, &error))? {
            return Ok(None);
        }
        if let Some(keeper) = known.kept_by_others.first() {
            let message = format!("the document has people's names, and is not kept here: the node {keeper} takes it");
            return Err(refusal(StatusCode::FORBIDDEN, Fault::new(Reason::NOT_A_KEEPER, message)));
        }
        if known.is_beyond_share {
            let message = "the documents of the organisation that it comes from use up their share of the room";
            return Err(refusal(StatusCode::INSUFFICIENT_STORAGE, Fault::new(Reason::NO_ROOM, message)));
        }
        let permit = if signer.is_none() { self.arriving.try_acquire(*digest, 1, limits::ARRIVALS_MAX) } else { None };
        if permit.is_none() && signer.is_none() {
            signer = Some(self.requester(parts)?);
        }
        if let Some(signer) = &signer {
            self.check_allowance(signer, told.unwrap_or_default().saturating_sub(range.from))?;
        }
        let arrival = self.shelf.arrive(digest, size, range.from);
        let arrival = arrival.map_err(|error| self.cannot_keep(digest, &error))?;
        Ok(Some(Upload { arrival, signer, _permit: permit }))
    }

    /// Whether a document that is sent need not come in.
    ///
    /// The `signer` of one that no record names gets the whole time to write that record, if their allowance has room.
    fn holds(&self, digest: &Digest, signer: Option<&Requester>) -> Result<bool, ShelfError> {
        let Some(stored) = self.shelf.stored(digest) else { return Ok(false) };
        let now = SystemTime::UNIX_EPOCH.checked_add(Duration::from_millis(self.view.now().as_ms()));
        let Some((who, now)) = signer.zip(now) else { return Ok(true) };
        let is_old = now.duration_since(stored.since).is_ok_and(|age| limits::RENEWED_AFTER <= age);
        if is_old && self.uploads.allows(who, stored.bytes, Instant::now()) {
            if !self.shelf.renew(digest, now)? {
                return Ok(false);
            }
            self.uploads.count(who, stored.bytes, Instant::now());
        }
        Ok(true)
    }

    /// Refuses what a member may not send any more without a record that names it.
    fn check_allowance(&self, who: &Requester, more: u64) -> Result<(), Box<Response>> {
        if self.uploads.allows(who, more, Instant::now()) {
            return Ok(());
        }
        let message = format!("{} has sent as much as a node keeps in a day without a record", who.who);
        Err(refusal(StatusCode::INSUFFICIENT_STORAGE, Fault::new(Reason::NO_ROOM, message)))
    }

    /// Writes a body as it comes. What is cut off can be gone on with.
    async fn receive(self: &Arc<Self>, mut upload: Upload, mut body: Body) -> Result<Upload, Box<Response>> {
        let slow = || {
            let fault = Fault::new(Reason::TIMED_OUT, "the document comes too slowly; go on from Upload-Offset");
            refusal(StatusCode::REQUEST_TIMEOUT, fault)
        };
        let allowed = self.shelf.limits().document.checked_div(limits::BYTES_PER_SECOND_MIN).unwrap_or_default();
        let now = Instant::now();
        let end = now.checked_add(limits::BODY_TIMEOUT.saturating_add(Duration::from_secs(allowed))).unwrap_or(now);
        loop {
            let next = timeout_at(end, timeout(limits::BODY_TIMEOUT, body.frame())).await;
            let frame = match next.map_err(|_| slow())?.map_err(|_| slow())? {
                None => return Ok(upload),
                Some(Ok(frame)) => frame,
                Some(Err(_)) => {
                    let fault = Fault::new(Reason::UPLOAD_GAP, "the document ended before its end");
                    return Err(refusal(StatusCode::BAD_REQUEST, fault));
                }
            };
            let Ok(bytes) = frame.into_data() else { continue };
            upload = self.work(move |documents| documents.write(upload, &bytes)).await?;
        }
    }

    /// Writes the next bytes of a document, and counts them for the member who has signed for it.
    fn write(&self, mut upload: Upload, bytes: &[u8]) -> Result<Upload, Box<Response>> {
        if let Some(signer) = &upload.signer {
            let more = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
            self.check_allowance(signer, more)?;
            self.uploads.count(signer, more, Instant::now());
        }
        match upload.arrival.write(bytes) {
            Ok(()) => Ok(upload),
            Err(error) => Err(self.cannot_keep(upload.arrival.digest(), &error)),
        }
    }

    /// Why a document is not kept or read.
    fn cannot_keep(&self, digest: &Digest, error: &ShelfError) -> Box<Response> {
        let message = error.to_string();
        let (status, reason) = match error {
            ShelfError::Full(_) => (StatusCode::INSUFFICIENT_STORAGE, Reason::NO_ROOM),
            ShelfError::TooLong { .. } => (StatusCode::PAYLOAD_TOO_LARGE, Reason::DOCUMENT_TOO_LARGE),
            ShelfError::Gap { .. } => (StatusCode::CONFLICT, Reason::UPLOAD_GAP),
            ShelfError::Differs { .. } => (StatusCode::UNPROCESSABLE_ENTITY, Reason::HASH_MISMATCH),
            ShelfError::Io { .. } => {
                tracing::error!(%digest, %error, "the disk fails for a document");
                let fault = Fault::new(Reason::INTERNAL, "the node's disk fails for this document");
                return refusal(StatusCode::INTERNAL_SERVER_ERROR, fault);
            }
        };
        let mut response = refusal(status, Fault::new(reason, message));
        if let ShelfError::Gap { begun } = error {
            set_header(response.headers_mut(), UPLOAD_OFFSET, &begun.to_string());
        }
        response
    }
}

/// Which bytes of a document a request brings.
struct ContentRange {
    from: u64,
    /// The size of the whole, if the client says it.
    total: Option<u64>,
}

impl ContentRange {
    fn of(headers: &HeaderMap, length: Option<u64>) -> Option<Self> {
        let Some(range) = headers.get(header::CONTENT_RANGE) else { return Some(Self { from: 0, total: length }) };
        let (part, total) = range.to_str().ok()?.strip_prefix("bytes ")?.split_once('/')?;
        let (first, last) = part.split_once('-')?;
        let (from, last, total): (u64, u64, u64) = (first.parse().ok()?, last.parse().ok()?, total.parse().ok()?);
        let fits = length.is_none_or(|length| from.checked_add(length) == Some(total));
        (last.checked_add(1) == Some(total) && from <= last && fits).then_some(Self { from, total: Some(total) })
    }
}

/// What is said of a file that is handed out: it is saved, and never shown as a page of this node.
///
/// It is kept in no cache, since it may have to be erased.
fn describe_file(headers: &mut HeaderMap, document: &Document, length: u64) {
    let digest = BASE64_STANDARD.encode(document.digest.0.as_bytes());
    let name = document.name.as_ref().map_or_default(|name| {
        let encode = |byte: u8| {
            if byte.is_ascii_alphanumeric() || b"-._".contains(&byte) {
                char::from(byte).to_string()
            } else {
                format!("%{byte:02X}")
            }
        };
        format!("; filename*=UTF-8''{}", name.to_string().bytes().map(encode).collect::<String>())
    });
    headers.insert(header::CONTENT_TYPE, media_type(&document.media_type.to_string()));
    headers.insert(header::CONTENT_SECURITY_POLICY, SANDBOX);
    for (header, value) in [
        (header::CONTENT_LENGTH.as_str(), length.to_string()),
        (header::CONTENT_DISPOSITION.as_str(), format!("attachment{name}")),
        (header::ACCEPT_RANGES.as_str(), "bytes".to_owned()),
        (header::ETAG.as_str(), format!("\"{}\"", document.digest)),
        ("repr-digest", format!("sha-256=:{digest}:")),
    ] {
        set_header(headers, header, &value);
    }
}

/// The media type that a record states, if it is of the usual form; it comes from the submitter of the text.
fn media_type(stated: &str) -> HeaderValue {
    let is_token = |part: &str| {
        !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.+_".contains(&byte))
    };
    let is_plain = stated.split_once('/').is_some_and(|(kind, form)| is_token(kind) && is_token(form));
    let known = HeaderValue::from_str(stated).ok().filter(|_| is_plain);
    known.unwrap_or_else(|| HeaderValue::from_static("application/octet-stream"))
}
