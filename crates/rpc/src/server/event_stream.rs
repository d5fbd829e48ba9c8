//! `GET /events`: events as they become final, for browsers and `curl`.
//!
//! Server-Sent Events, where each has the place after it as its id: a browser
//! that was cut off comes back with the last one, and the log is read from there.

use std::{net::IpAddr, sync::Arc};

use axum::{
    body::{Body, Bytes},
    extract::{Query, Request, State},
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use futures_util::stream;
use serde_json::{Map, Value, json};
use tokio::{sync::OwnedSemaphorePermit, time::timeout};

use crate::{
    answer::Events,
    challenge::REQUESTER,
    fault::Fault,
    limits::{self, client},
    methods::{
        Arguments,
        events::{AFTER, FILTER, Follower},
    },
    reason::Reason,
    server::{
        connection::Stop,
        endpoint::{self, Endpoint},
        response,
    },
};

/// The header with which a browser says where it was cut off.
const LAST: &str = "last-event-id";

/// How long a browser waits before it comes back, in milliseconds.
const RETRY_MS: u32 = 1_000;

/// Answers with the events after `Last-Event-ID`, or after `after` of the query.
pub(crate) async fn open(
    State(endpoint): State<Arc<Endpoint>>,
    Query(query): Query<Map<String, Value>>,
    request: Request,
) -> Response {
    let (parts, _) = request.into_parts();
    if let Err(refusal) = endpoint::check_origin(&parts.headers) {
        return *refusal;
    }
    let client = client::address(&parts.extensions);
    let stop = Stop::of(&parts.extensions);
    match EventStream::open(endpoint, client, stop, wanted(query, &parts.headers)).await {
        Ok(stream) => stream.respond(),
        Err(fault) => response::refuse(response::status_of(&fault), fault, None),
    }
}

/// The parameters of `events_subscribe`, as a query has them.
fn wanted(mut query: Map<String, Value>, headers: &HeaderMap) -> Value {
    let after = query.remove(AFTER.name);
    // The name of the requester is no filter.
    query.remove(REQUESTER);
    // A browser repeats the query as it was when it comes back.
    let last = headers.get(LAST).map(|last| last.to_str().unwrap_or_default().into());
    json!({ AFTER.name: last.or(after), FILTER.name: query })
}

/// Events for one client, as long as it takes them.
struct EventStream {
    endpoint: Arc<Endpoint>,
    client: IpAddr,
    stop: Stop,
    follower: Follower,
    has_ended: bool,
    _permit: OwnedSemaphorePermit,
}

impl EventStream {
    async fn open(endpoint: Arc<Endpoint>, client: IpAddr, stop: Stop, wanted: Value) -> Result<Self, Fault> {
        endpoint.count(client, 1)?;
        let permit = endpoint.stream_permit()?;
        let arguments = Arguments::read(&[AFTER, FILTER], Some(&wanted.to_string()))?;
        let follower = Follower::open(&endpoint.context, arguments).await?;
        Ok(Self { endpoint, client, stop, follower, has_ended: false, _permit: permit })
    }

    fn respond(self) -> Response {
        // The place comes first, so that a client that is cut off before the first event misses nothing.
        let begin = format!("retry: {RETRY_MS}\nid: {}\n\n", self.follower.cursor());
        let begin = stream::iter([Ok::<_, !>(Bytes::from(begin))]);
        let body = Body::from_stream(stream::StreamExt::chain(begin, stream::unfold(self, Self::tell)));
        let mut response = (StatusCode::OK, body).into_response();
        response::harden(response.headers_mut());
        response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("text/event-stream"));
        // Else a proxy collects events until it has enough of them.
        response.headers_mut().insert("x-accel-buffering", HeaderValue::from_static("no"));
        response
    }

    /// What is sent next. It is asked for when the client has taken what came before.
    async fn tell(mut self) -> Option<(Result<Bytes, !>, Self)> {
        if self.has_ended {
            return None;
        }
        let next = async {
            self.endpoint.throttle(self.client).await;
            self.follower.next(&self.endpoint.context).await
        };
        let next = tokio::select! {
            () = self.stop.wait() => Ok(Err(Fault::new(Reason::NODE_STOPPED, "the node stops"))),
            next = timeout(limits::PING_INTERVAL, next) => next,
        };
        let text = match next {
            Ok(Ok(events)) if !events.events.is_empty() => describe(&events),
            // An id without data is no event, and moves the client's place on.
            Ok(Ok(_)) | Err(_) => format!("id: {}\n\n", self.follower.cursor()),
            Ok(Err(fault)) => {
                self.has_ended = true;
                format!("event: end\ndata: {}\n\n", json!(fault.data))
            }
        };
        Some((Ok(text.into()), self))
    }
}

fn describe(events: &Events) -> String {
    let each = events.events.iter().map(|event| format!("id: {}\ndata: {}\n\n", event.cursor, json!(event)));
    each.collect()
}
