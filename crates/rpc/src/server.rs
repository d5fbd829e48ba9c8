//! The routes of the interface, and the server that all of a node's routes share.

use std::{
    net::{IpAddr, Ipv4Addr},
    sync::Arc,
    time::Duration,
};

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, StatusCode, header},
    middleware::{self, Next},
    response::{IntoResponse as _, Response},
    routing,
};
use hyper::{server::conn::http1, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use serde_json::value::RawValue;
use tokio::{
    net::{TcpListener, TcpStream},
    sync::watch,
    time::{Instant, sleep, timeout},
};

use crate::{
    fault::{self, Fault},
    limits::{self, client, quota::Quota},
    methods::{self, Context},
    openrpc,
    reason::Reason,
    server::{
        body::{RequestBody, ResponseBody},
        connection::{Common, Connection, Stop},
        connections::Connections,
        endpoint::Endpoint,
        guard::Guard,
        host::Hosts,
        send_quota::SendQuota,
    },
    view::View,
};

pub use crate::limits::{
    client::Client,
    rate::{Limit, Rate},
};

pub mod body;
pub(crate) mod compression;
pub mod conditions;
pub(crate) mod connection;
pub(crate) mod connections;
pub(crate) mod depth;
pub(crate) mod dispatch;
pub(crate) mod endpoint;
pub(crate) mod event_stream;
pub mod guard;
pub mod host;
pub(crate) mod idle;
pub(crate) mod ids;
pub mod members;
pub mod pending;
pub(crate) mod response;
pub(crate) mod send_quota;
pub(crate) mod submissions;
pub(crate) mod tiles;
pub(crate) mod websocket;

/// How long to wait after the machine could not give another connection.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// The routes: `/rpc`, `/rpc/ws`, `/events`, `/openrpc.json`, `/checkpoint` and `/tile/…`.
///
/// Other routes may be merged with them; `serve` guards all alike.
pub fn router(view: Arc<dyn View>, limit: impl Into<Limit>) -> Router {
    let document: Arc<str> = openrpc::document().into();
    let (mut context, limit) = (Context::new(view), limit.into());
    context.rate = limit.rate;
    let raw = RawValue::from_string(document.to_string()).unwrap_or_default();
    let endpoint = Arc::new(Endpoint::new(context.clone(), methods::all(), raw, limit.limiter));
    let tiles = tiles::routes(context, Arc::clone(&endpoint));
    let rpc = Router::new()
        .route("/rpc", routing::post(endpoint::post))
        .route("/rpc/ws", routing::get(websocket::open))
        .route("/events", routing::get(event_stream::open))
        .with_state(endpoint);
    let documents = Router::new().route("/openrpc.json", routing::get(describe)).with_state(document);
    rpc.merge(tiles).merge(documents)
}

/// The routes of a node that cannot answer yet: whatever is asked, `words` say why.
pub fn waiting(words: impl Fn() -> String + Clone + Send + Sync + 'static) -> Router {
    Router::new().fallback(async move |request: Request| {
        let fault = Fault::new(Reason::NODE_SYNCING, words()).retry_after(1_000);
        response::refuse_at(request.uri().path(), StatusCode::SERVICE_UNAVAILABLE, fault)
    })
}

/// How many calls a request for a path counts as.
type Weight = fn(&str) -> usize;

/// `router`, whose requests are calls within `limit`; each counts as many as `weight` says.
pub fn limited(router: Router, limit: Limit, weight: Weight) -> Router {
    router.layer(middleware::from_fn_with_state((limit, weight), count))
}

async fn count(State((limit, weight)): State<(Limit, Weight)>, request: Request, next: Next) -> Response {
    let calls = weight(request.uri().path());
    let Err(wait) = limit.limiter.take(client::address(request.extensions()), calls, Instant::now()) else {
        return next.run(request).await;
    };
    let fault = fault::rate_limited(wait.as_millis());
    response::refuse_at(request.uri().path(), StatusCode::TOO_MANY_REQUESTS, fault)
}

/// Serves `router` on `listener` until `shutdown`, then lets open requests end.
///
/// Connections are bounded in number, in the time that a request's headers may
/// take, and in how slowly a client may read; answers that are being sent, in
/// what they take up together. Where there is no room for one more, the client
/// that has kept the server waiting longest is cut off. HTTP/1.1 only, which
/// every browser and tool speaks without TLS.
pub async fn serve(listener: TcpListener, router: Router, hosts: Hosts, shutdown: impl Future<Output = ()> + Send) {
    let (proxy, guard) = (hosts.proxy, Guard::new(router, hosts));
    let (mut connections, sending) = (Connections::new(), Quota::new(limits::SENDING_BYTES_MAX));
    let (stop, stopped) = watch::channel(());
    let mut shutdown = std::pin::pin!(shutdown);
    loop {
        let accepted = tokio::select! {
            () = &mut shutdown => break,
            accepted = listener.accept() => accepted,
            // Ended connections are taken out as they end.
            () = connections.ended() => continue,
        };
        match accepted {
            Ok((stream, peer)) => {
                let client = peer.ip().to_canonical();
                // The proxy has as large a share as what calls from this machine.
                let holder = if proxy == Some(client) { Ipv4Addr::LOCALHOST.into() } else { client::network(client) };
                match connections.admit(holder).await {
                    Some(permit) => {
                        let connection = Connection::new(stream, permit);
                        let stop = Stop(Some(stopped.clone()));
                        let quota = SendQuota::new(sending.clone(), holder);
                        begin(&mut connections, connection, (guard.clone(), client), quota, stop);
                    }
                    None => refuse(stream),
                }
            }
            Err(error) => {
                tracing::warn!(%error, "a connection could not be accepted");
                sleep(ACCEPT_PAUSE).await;
            }
        }
    }
    drop((listener, stopped));
    stop.send_replace(());
    // Websockets outlive their connections' tasks, and keep their `Stop`.
    if timeout(limits::DRAIN_TIMEOUT, stop.closed()).await.is_err() {
        tracing::debug!("connections were still open at the end");
    }
}

/// Closes a connection for which there is no room.
fn refuse(stream: TcpStream) {
    tracing::debug!("a connection was refused: there are too many");
    drop(stream);
}

/// Not generic as `serve` is, so that hyper's server is compiled once, with this crate.
fn begin(
    connections: &mut Connections,
    connection: Connection,
    (guard, client): (Guard, IpAddr),
    quota: SendQuota,
    stop: Stop,
) {
    let (holder, idle) = (connection.permit.holder, connection.idle.clone());
    connections.serve(holder, idle, attend(connection, guard, client, quota, stop));
}

async fn attend(connection: Connection, guard: Guard, client: IpAddr, quota: SendQuota, mut stop: Stop) {
    let (common, idle) = (Arc::new(Common { stop: stop.clone(), quota }), connection.idle.clone());
    let service = service_fn(move |request: hyper::Request<hyper::body::Incoming>| {
        let mut request = RequestBody::of(request, idle.clone());
        request.extensions_mut().insert(Client(client));
        request.extensions_mut().insert(Arc::clone(&common));
        let (common, idle, path) = (Arc::clone(&common), idle.clone(), request.uri().path().to_owned());
        let answer = guard.clone().answer(request);
        async move {
            let refuse = |fault| response::refuse_at(&path, response::status_of(&fault), fault);
            let answer = common.quota.hold(answer.await).unwrap_or_else(refuse);
            Ok::<_, !>(ResponseBody::of(answer, idle))
        }
    });
    let mut served = std::pin::pin!(
        http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(limits::HEADER_TIMEOUT)
            .max_buf_size(limits::HEADER_BYTES_MAX)
            .serve_connection(TokioIo::new(connection), service)
            .with_upgrades()
    );
    let result = tokio::select! {
        result = served.as_mut() => result,
        () = stop.wait() => {
            served.as_mut().graceful_shutdown();
            served.await
        }
    };
    if let Err(error) = result {
        tracing::debug!(%error, "a connection ended early");
    }
}

async fn describe(State(document): State<Arc<str>>, asked: HeaderMap) -> Response {
    let mut headers = HeaderMap::new();
    response::harden(&mut headers);
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    compression::gzip(compression::takes_gzip(&asked), (headers, document.to_string()).into_response()).await
}
