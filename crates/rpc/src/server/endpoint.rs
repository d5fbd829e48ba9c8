//! The endpoint `/rpc`: bodies are bounded and their calls counted here, and
//! whatever is wrong with one as a whole is refused here.

use std::{net::IpAddr, sync::Arc};

use axum::{
    body::{Body, Bytes},
    extract::{Request, State},
    http::{Extensions, HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use hyper::body::Body as _;
use jsonrpsee::{
    core::middleware::RpcServiceBuilder,
    server::{
        BatchRequestConfig, Server, ServerConfig, ServerHandle, StopHandle, TowerService, http::response::ok_response,
        stop_channel,
    },
    types,
};
use serde::Deserialize;
use serde_json::value::RawValue;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::{Instant, sleep},
};
use tower::{
    Layer, Service as _,
    layer::util::{Identity, Stack},
};

use crate::{
    fault::{self, Fault},
    limits::{
        self, client,
        rate::{ClientBucket, RateLimiter},
    },
    methods::{Caller, Context, Json, Method, events::subscription::Subscriptions},
    reason::Reason,
    server::{
        body::{self, BodyError},
        compression,
        connection::Common,
        depth,
        dispatch::{self, CallService, Table},
        host, ids,
        response::{harden, refuse},
        send_quota::SendQuota,
        submissions::Submissions,
    },
};

/// The length of the answer `null`; no JSON-RPC answer is so short.
const NULL_BYTES: u64 = 4;

/// Takes calls, over HTTP or a websocket, and answers them.
pub(crate) struct Endpoint {
    /// Where calls are carried out.
    pub(crate) context: Context,
    streams: Arc<Semaphore>,
    table: Arc<Table>,
    service: TowerService<Stack<CallLayer, Identity>, Identity>,
    limiter: Arc<RateLimiter>,
    /// The service ends when this is dropped.
    _handle: ServerHandle,
}

/// Puts a `CallService` before jsonrpsee's own dispatch.
#[derive(Clone)]
pub(crate) struct CallLayer(Arc<Table>);

impl<S> Layer<S> for CallLayer {
    type Service = CallService<S>;

    fn layer(&self, inner: S) -> CallService<S> {
        CallService { inner, table: Arc::clone(&self.0) }
    }
}

impl Endpoint {
    /// An endpoint for the methods of the table.
    pub(crate) fn new(context: Context, methods: Vec<Method>, document: Json, limiter: Arc<RateLimiter>) -> Self {
        let table = Arc::new(Table::new(context.clone(), &methods));
        let (stop, handle): (StopHandle, ServerHandle) = stop_channel();
        let config = ServerConfig::builder()
            .max_request_body_size(u32::try_from(limits::BODY_BYTES_MAX).unwrap_or(u32::MAX))
            .max_response_body_size(limits::ANSWER_BYTES_MAX)
            // Connections are counted where they are accepted, batches before they come here.
            .max_connections(u32::MAX)
            .set_batch_request_config(BatchRequestConfig::Unlimited)
            .http_only()
            .build();
        let service = Server::builder()
            .set_config(config)
            .set_rpc_middleware(RpcServiceBuilder::new().layer(CallLayer(Arc::clone(&table))))
            .to_service_builder()
            .build(dispatch::registry(context.clone(), methods, document), stop);
        let streams = Arc::new(Semaphore::new(limits::STREAMS_MAX));
        Self { context, streams, table, service, limiter, _handle: handle }
    }

    /// The answer to a body that came from `client`; without content if there is nothing to answer.
    ///
    /// `quota` is for what waits to be sent, and `subscriptions` are those of the websocket that it came over.
    pub(crate) async fn answer(
        &self,
        body: Bytes,
        client: IpAddr,
        quota: &SendQuota,
        subscriptions: Option<&Subscriptions>,
    ) -> Response {
        let bucket = ClientBucket { limiter: Arc::clone(&self.limiter), client };
        let mut caller = Caller { bucket, socket: Extensions::new() };
        if let Some(subscriptions) = subscriptions {
            caller.socket.insert(subscriptions.clone());
        }
        let Some(hidden) = ids::hide(&body) else { return self.pass_on(body, caller, quota).await };
        let (mut parts, answer) = Box::pin(self.pass_on(hidden.into(), caller, quota)).await.into_parts();
        let answer = axum::body::to_bytes(answer, usize::MAX).await.unwrap_or_default();
        parts.headers.remove(header::CONTENT_LENGTH);
        Response::from_parts(parts, ids::restore(&answer).map_or(answer, Bytes::from).into())
    }

    async fn pass_on(&self, body: Bytes, caller: Caller, quota: &SendQuota) -> Response {
        if depth::exceeds(&body, limits::DEPTH_MAX) {
            return refuse(StatusCode::BAD_REQUEST, dispatch::too_deep(), None);
        }
        // A future is as large as its largest branch, and is copied several times; boxes keep a lone record's small.
        let answer = match Submissions::read(&body, &self.table) {
            Some(submissions) => self.submit(submissions, caller).await,
            None => Box::pin(self.forward(body.clone(), caller, quota)).await,
        };
        let mut response = match answer {
            Ok(response) => response,
            Err(refusal) => return *refusal,
        };
        // Notifications have no answer, for which jsonrpsee writes `null`.
        if response.body().size_hint().exact() == Some(NULL_BYTES) {
            response = StatusCode::NO_CONTENT.into_response();
        }
        harden(response.headers_mut());
        response
    }

    async fn submit(&self, submissions: Submissions<'_>, caller: Caller) -> Admitted {
        self.count(caller.bucket.client, submissions.count()).map_err(too_many)?;
        let body = submissions.answer(&self.table, caller).await.map_err(|_| lost())?;
        Ok(ok_response(body).map(Body::new))
    }

    /// Hands a body to jsonrpsee, unless it is wrong as a whole, or one too many.
    async fn forward(&self, body: Bytes, caller: Caller, quota: &SendQuota) -> Admitted {
        let Calls { number, body } = count(body).map_err(|(fault, id)| refuse(StatusCode::BAD_REQUEST, fault, id))?;
        self.count(caller.bucket.client, number).map_err(too_many)?;
        let mut request = Request::new(Body::from(body));
        *request.method_mut() = axum::http::Method::POST;
        request.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
        request.extensions_mut().insert(caller);
        request.extensions_mut().insert(quota.clone());
        Ok(self.service.clone().call(request).await.map_err(|_| lost())?.map(Body::new))
    }

    /// Counts calls of `client`, unless they are too many.
    pub(crate) fn count(&self, client: IpAddr, calls: usize) -> Result<(), Fault> {
        let taken = self.limiter.take(client, calls, Instant::now());
        taken.map_err(|wait| fault::rate_limited(wait.as_millis()))
    }

    /// A permit for a stream of events or a websocket, which holds it until it ends.
    pub(crate) fn stream_permit(&self) -> Result<OwnedSemaphorePermit, Fault> {
        let full = "as many streams of events and websockets are open as there is room for";
        self.streams.clone().try_acquire_owned().map_err(|_| Fault::new(Reason::TOO_MANY_SUBSCRIPTIONS, full))
    }

    /// Counts one call of `client`, and waits until it may be made.
    pub(crate) async fn throttle(&self, client: IpAddr) {
        while let Err(wait) = self.limiter.take(client, 1, Instant::now()) {
            sleep(wait).await;
        }
    }
}

/// The answer to a body, or why none of its calls was made.
type Admitted = Result<Response, Box<Response>>;

fn too_many(fault: Fault) -> Response {
    refuse(StatusCode::TOO_MANY_REQUESTS, fault, None)
}

fn lost() -> Response {
    refuse(StatusCode::INTERNAL_SERVER_ERROR, Fault::new(Reason::INTERNAL, "the call was lost"), None)
}

/// `POST /rpc`: a call or a batch of calls.
pub(crate) async fn post(State(endpoint): State<Arc<Endpoint>>, request: Request) -> Response {
    let (client, quota) = (client::address(request.extensions()), Common::quota(request.extensions()));
    let takes_gzip = compression::takes_gzip(request.headers());
    let answer = match admit(request).await {
        Ok(body) => endpoint.answer(body, client, &quota, None).await,
        Err(refusal) => *refusal,
    };
    compression::gzip(takes_gzip, answer).await
}

/// Reads the body of a request that may be read.
async fn admit(request: Request) -> Result<Bytes, Box<Response>> {
    check_origin(request.headers())?;
    if request.headers().get(header::CONTENT_ENCODING).is_some_and(|encoding| encoding != "identity") {
        let fault = Fault::new(Reason::ENCODED_BODY, "the body is compressed");
        return Err(Box::new(refuse(StatusCode::UNSUPPORTED_MEDIA_TYPE, fault, None)));
    }
    body::read(request.into_body(), limits::BODY_BYTES_MAX).await.map_err(|error| {
        let reason = match error {
            BodyError::TooLarge(_) => Reason::BODY_TOO_LARGE,
            BodyError::Cut => Reason::PARSE,
            BodyError::Slow => Reason::TIMED_OUT,
        };
        Box::new(refuse(error.status(), Fault::new(reason, error.to_string()), None))
    })
}

/// The calls of a body that is sound as a whole.
struct Calls {
    /// How many there are.
    number: usize,
    /// The body to pass on.
    body: Bytes,
}

/// What is wrong with a body, and the id of the call if that can be told.
type Unsound = (Fault, Option<Json>);

/// Counts the calls of a body.
fn count(body: Bytes) -> Result<Calls, Unsound> {
    let parse = || (Fault::new(Reason::PARSE, "the body is not JSON"), None);
    let text = str::from_utf8(&body).map_err(|_| parse())?;
    // Nearly every body is a call, or a batch of nothing else, which one reading tells.
    let usual = match body.first() {
        Some(b'{') => serde_json::from_str::<types::Request<'_>>(text).ok().map(|_| 1),
        Some(b'[') => serde_json::from_str::<Vec<types::Request<'_>>>(text).ok().map(|calls| calls.len()),
        Some(_) | None => None,
    };
    if let Some(number) = usual {
        dispatch::check_batch(number).map_err(|fault| (fault, None))?;
        return Ok(Calls { number, body });
    }
    let value: &RawValue = serde_json::from_str(text).map_err(|_| parse())?;
    if !value.get().starts_with('[') {
        let is_sound = is_call(value);
        let refused = || (dispatch::invalid_request(), id_of(value.get()));
        return if is_sound { Ok(Calls { number: 1, body }) } else { Err(refused()) };
    }
    let calls: Vec<&RawValue> = serde_json::from_str(value.get()).map_err(|_| parse())?;
    dispatch::check_batch(calls.len()).map_err(|fault| (fault, None))?;
    // A call with an id that is no id would be taken for a notification and
    // never be answered; a number in its place is answered as what it is.
    let calls: Vec<&str> = calls.into_iter().map(|call| if is_call(call) { call.get() } else { "0" }).collect();
    Ok(Calls { number: calls.len(), body: format!("[{}]", calls.join(",")).into() })
}

#[derive(Deserialize)]
struct Identified<'a> {
    #[serde(borrow)]
    id: Option<&'a RawValue>,
}

/// Whether a JSON text is a call, or a notification without an id.
fn is_call(value: &RawValue) -> bool {
    if serde_json::from_str::<types::Request<'_>>(value.get()).is_ok() {
        return true;
    }
    let has_no_id = serde_json::from_str::<Identified<'_>>(value.get()).is_ok_and(|call| call.id.is_none());
    has_no_id && serde_json::from_str::<types::Notification<'_, Option<&RawValue>>>(value.get()).is_ok()
}

/// The id of what failed to be a call, if it has one that can be repeated.
fn id_of(text: &str) -> Option<Json> {
    let invalid: types::InvalidRequest<'_> = serde_json::from_str(text).ok()?;
    serde_json::value::to_raw_value(&invalid.id).ok()
}

/// Pages of other sites may not call: a browser tells their origin.
pub(crate) fn check_origin(headers: &HeaderMap) -> Result<(), Box<Response>> {
    let Some(origin) = headers.get(header::ORIGIN) else {
        return Ok(());
    };
    let host = headers.get(header::HOST).and_then(|host| host.to_str().ok());
    let is_own = origin.to_str().ok().zip(host).is_some_and(|(origin, host)| host::is_own_origin(origin, host));
    if is_own {
        return Ok(());
    }
    let fault = Fault::new(Reason::FOREIGN_ORIGIN, "the call comes from a page of another site");
    Err(Box::new(refuse(StatusCode::FORBIDDEN, fault, None)))
}
