//! A node that only members read.

use std::assert_matches;

use axum::{Router, body::Body, http::Request, response::Response};
use http_body_util::BodyExt as _;
use plenary_core::{signature::sign, tile::Tile};
use plenary_rpc::{
    challenge::{NAMESPACE, authorization},
    client::{Client, ClientError},
    limits,
    server::{Rate, members::members_only},
};
use plenary_tests::{keys::secret, node::Node};
use tower::ServiceExt as _;

use crate::{generous, open, send, transport::start_with};

const CALL: &str = r#"{"jsonrpc":"2.0","id":1,"method":"ledger_getHead"}"#;

fn request(target: &str, authorization: Option<&str>) -> Request<Body> {
    let mut request = Request::post(target).header("host", "localhost:8645");
    if let Some(authorization) = authorization {
        request = request.header("authorization", authorization);
    }
    request.body(CALL.into()).unwrap()
}

#[tokio::test]
async fn who_signs_a_request_is_answered_once() {
    let view = Node::with(1);
    let router = members_only(open(&view), view, generous()).unwrap();
    let unnamed = send(&router, request("/rpc", None)).await;
    assert_eq!((unnamed.status, unnamed.body["reason"].as_str()), (401, Some("not_signed")));
    let target = "/rpc?as=tsb";
    let challenge = send(&router, request(target, None)).await;
    let text = challenge.body.as_str().unwrap().to_owned();
    assert!(challenge.status == 401 && text.contains("\nPOST /rpc?as=tsb\n"), "{text}");
    let signed = |who: &str| authorization(&text, &sign(&secret(who), text.as_bytes(), NAMESPACE).unwrap());
    assert_eq!(send(&router, request(target, Some(&signed("nobody")))).await.status, 401);
    let answered = send(&router, request(target, Some(&signed("tsb")))).await;
    assert_eq!((answered.status, answered.body["result"]["height"].as_u64()), (200, Some(1)));
    assert_eq!(send(&router, request(target, Some(&signed("tsb")))).await.status, 401, "a second time");
    let browser = Request::get("/").header("host", "localhost").header("accept", "text/html,*/*;q=0.8");
    let told = send(&router, browser.body(Body::empty()).unwrap()).await;
    assert!(told.status == 401 && told.body.as_str().unwrap().contains("Sign in at /sign-in"), "{}", told.body);
    for (path, status) in [("/openrpc.json", 200), ("/events", 401), ("/rpc/ws", 401)] {
        let get = Request::get(path).header("host", "localhost").body(Body::empty()).unwrap();
        assert_eq!(send(&router, get).await.status, status, "{path}");
    }
}

#[tokio::test]
async fn the_client_is_told_what_to_sign_for_each_call() {
    let view = Node::with(1);
    let running = start_with(members_only(open(&view), view, generous()).unwrap()).await;
    let client = Client::new(&running.url()).unwrap();
    let unnamed = client.head().await;
    assert_matches!(&unnamed, Err(ClientError::Refused { data, .. }) if data.reason == "not_signed");
    client.pass().name("tsb");
    for _ in 0..2 {
        let Err(ClientError::Unsigned { text, .. }) = client.head().await else { panic!("it was not signed") };
        client.pass().sign(&authorization(&text, &sign(&secret("tsb"), text.as_bytes(), NAMESPACE).unwrap()));
        assert_eq!(client.head().await.unwrap().height.0, 1);
    }
    let Err(ClientError::Unsigned { text, .. }) = client.head().await else { panic!("it was not signed") };
    client.pass().sign(&authorization(&text, &sign(&secret("nobody"), text.as_bytes(), NAMESPACE).unwrap()));
    let stranger = client.head().await.unwrap_err().to_string();
    assert_eq!(stranger, "the ledger knows nobody of that name who signs with this key");
}

#[tokio::test]
async fn strangers_count_as_callers() {
    let view = Node::with(1);
    let few = Rate { per_second: 1, burst: 100 };
    let router = members_only(open(&view), view, few).unwrap();
    for _ in 0..100 {
        assert_eq!(send(&router, request("/rpc?as=tsb", None)).await.status, 401);
    }
    let refused = send(&router, request("/rpc?as=tsb", None)).await;
    assert_eq!((refused.status, refused.error()), (429, (-32005, "rate_limited")));
}

/// Asks as a member does, who signs what is to be signed.
pub(crate) async fn signed<T>(
    client: &Client,
    ask: impl AsyncFn(&Client) -> Result<T, ClientError>,
) -> Result<T, ClientError> {
    let Err(ClientError::Unsigned { text, .. }) = ask(client).await else { panic!("it was not signed") };
    client.pass().sign(&authorization(&text, &sign(&secret("tsb"), text.as_bytes(), NAMESPACE).unwrap()));
    ask(client).await
}

#[tokio::test]
async fn who_signs_too_much_is_told_how_long_to_wait() {
    let view = Node::with(1);
    let running = start_with(members_only(open(&view), view, generous()).unwrap()).await;
    let client = Client::new(&running.url()).unwrap();
    client.pass().name("tsb");
    let tile = Tile::entries(4).next().unwrap();
    let bytes = signed(&client, async |client| client.tile(&tile).await).await.unwrap();
    assert_eq!(tile.split(&bytes).unwrap().len(), 4);
    for _ in 1..limits::READS_PER_KEY_MAX {
        signed(&client, Client::head).await.unwrap();
    }
    let most = u64::try_from(limits::READ_CHALLENGE_TIME.as_millis()).unwrap();
    for refused in [
        signed(&client, Client::head).await.unwrap_err(),
        signed(&client, async |client| client.tile(&tile).await).await.unwrap_err(),
    ] {
        let ClientError::Refused { data, .. } = &refused else { panic!("{refused:?}") };
        let wait = data.retry_after_ms.unwrap();
        assert!(data.reason == "rate_limited" && 0 < wait && wait <= most, "{refused:?}");
    }
}

/// Asks, signs what is to be signed, and asks again.
async fn get(router: &Router, target: &str) -> Response {
    let ask = async |authorization: &str| {
        let request = Request::get(target).header("host", "localhost").header("authorization", authorization);
        router.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap()
    };
    let text = ask("").await.into_body().collect().await.unwrap().to_bytes();
    let armour = sign(&secret("tsb"), &text, NAMESPACE).unwrap();
    ask(&authorization(str::from_utf8(&text).unwrap(), &armour)).await
}

#[tokio::test]
async fn who_signs_is_told_events_and_no_cache_keeps_an_answer() {
    let view = Node::with(1);
    let router = members_only(open(&view), view, generous()).unwrap();
    for target in [
        "/events?as=tsb",
        "/events?after=start&as=tsb&type=organization",
        "/checkpoint?as=tsb",
        "/tile/0/000.p/1?as=tsb",
    ] {
        let response = get(&router, target).await;
        let kept = response.headers()["cache-control"].to_str().unwrap();
        assert_eq!((response.status().as_u16(), kept), (200, "no-store"), "{target}");
    }
}
