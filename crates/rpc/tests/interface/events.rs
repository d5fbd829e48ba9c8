//! Events: each is told once, whoever is cut off and whoever is slow.

use std::{sync::Arc, time::Duration};

use http_body_util::BodyExt as _;
use plenary_core::{
    entry::{Finding, FindingLine},
    hash::Digest,
};
use plenary_rpc::{limits, reader::cursor};
use plenary_tests::{
    node::Node,
    records::{any_record, registration},
    tables::cases::Case,
};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines},
    net::TcpStream,
    time::{sleep, timeout},
};
use tower::ServiceExt as _;

use crate::{
    ask, call, open, send,
    transport::{Running, frame, receive, start, upgrade},
};

/// How often the reader is cut off.
const CUTS: usize = 100;

/// A websocket, from the client's side.
pub(crate) struct Socket(TcpStream);

impl Socket {
    pub(crate) async fn open(running: &Running) -> Self {
        Self(upgrade(running, "").await.1)
    }

    async fn call(&mut self, method: &str, params: Value) -> Value {
        let call = json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params });
        self.0.write_all(&frame(&call.to_string())).await.unwrap();
        loop {
            let message = receive(&mut self.0).await;
            if message.get("id").is_some() {
                return message;
            }
        }
    }

    pub(crate) async fn ask(&mut self, method: &str, params: Value) -> Value {
        self.call(method, params).await["result"].take()
    }

    /// What the next notification says.
    async fn told(&mut self) -> Value {
        let mut message = receive(&mut self.0).await;
        assert_eq!((message.get("id"), message["method"].as_str()), (None, Some("events_notification")), "{message}");
        message["params"].take()
    }
}

/// A stream of Server-Sent Events.
struct Stream(Lines<BufReader<TcpStream>>);

/// An event as it was sent: the place after it, its name, and its data.
#[derive(Debug, Default)]
struct Sent {
    id: String,
    event: String,
    data: Value,
}

impl Stream {
    async fn open(running: &Running, query: &str, last: Option<&str>) -> Self {
        let mut stream = running.connect().await;
        let last = last.map_or_default(|last| format!("last-event-id: {last}\r\n"));
        let request = format!("GET /events{query} HTTP/1.1\r\nhost: {}\r\n{last}\r\n", running.address);
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut lines = BufReader::new(stream).lines();
        assert_eq!(lines.next_line().await.unwrap().unwrap(), "HTTP/1.1 200 OK");
        while !lines.next_line().await.unwrap().unwrap().is_empty() {}
        Self(lines)
    }

    /// What is sent up to the next empty line; none at the end. Lengths of chunks stand between.
    async fn next(&mut self) -> Option<Sent> {
        let mut sent = Sent::default();
        while let Some(line) = self.0.next_line().await.ok().flatten() {
            match line.split_once(": ") {
                Some(("id", id)) => sent.id = id.to_owned(),
                Some(("event", event)) => sent.event = event.to_owned(),
                Some(("data", data)) => sent.data = serde_json::from_str(data).unwrap(),
                None if line.is_empty() && (!sent.id.is_empty() || !sent.event.is_empty()) => return Some(sent),
                _ => {}
            }
        }
        None
    }
}

fn indexes(events: &Value) -> Vec<u64> {
    let events = events["events"].as_array().unwrap();
    events.iter().map(|event| event["record"]["index"].as_u64().unwrap()).collect()
}

/// Where the records of `Memory::with` stand.
fn places(records: u64) -> Vec<u64> {
    (0..records).map(|number| 2 + 2 * number).collect()
}

/// Lets records arrive until it is dropped.
fn load(view: &Arc<Node>, records: usize) -> tokio::task::JoinHandle<()> {
    let view = Arc::clone(view);
    tokio::spawn(async move {
        for number in 0..records {
            view.take(&registration(view.id(), &format!("new-{number}")));
            sleep(Duration::from_millis(1)).await;
        }
    })
}

/// The place after the last event is all that a reader keeps when it is killed.
#[tokio::test(flavor = "multi_thread")]
async fn who_is_cut_off_a_hundred_times_misses_nothing_and_sees_nothing_twice() {
    const NEW: usize = 400;
    let view = Node::with(50);
    let running = start(&view).await;
    let load = load(&view, NEW);
    let (mut seen, mut last) = (Vec::new(), "start".to_owned());
    for cut in 0.. {
        let mut stream = Stream::open(&running, "?after=start", Some(&last)).await;
        // Some are cut before anything came, some amid a page.
        let mut left = if cut < CUTS { cut % 7 } else { usize::MAX };
        while left > 0 && seen.len() < 50 + NEW {
            let sent = timeout(Duration::from_secs(60), stream.next()).await.unwrap().unwrap();
            if let Some(index) = sent.data["record"]["index"].as_u64() {
                assert_eq!(sent.data["cursor"], sent.id);
                seen.push(index);
                left -= 1;
            }
            last = sent.id;
        }
        if CUTS <= cut {
            break;
        }
    }
    load.await.unwrap();
    assert_eq!(seen, places(450));
}

#[tokio::test(flavor = "multi_thread")]
async fn each_event_is_listed_once_while_new_ones_arrive() {
    let view = Node::with(50);
    let router = open(&view);
    let load = load(&view, 100);
    let (mut seen, mut after) = (Vec::new(), json!("start"));
    while seen.len() < 150 {
        let page = ask(&router, "events_list", json!({ "after": after, "limit": 7, "wait_ms": 9_000 })).await;
        seen.extend(indexes(&page));
        after = page["cursor"].clone();
    }
    load.await.unwrap();
    assert_eq!(seen, places(150));
}

#[tokio::test(start_paused = true)]
async fn a_list_begins_now_and_waits() {
    let view = Node::with(3);
    let router = open(&view);
    let now = ask(&router, "events_list", json!({})).await;
    assert_eq!((indexes(&now), now["has_more"].as_bool()), (vec![], Some(false)));
    assert_eq!(now["cursor"], cursor(view.id(), 8));
    // Nothing comes: the wait ends, and leads on from the same place.
    assert_eq!(ask(&router, "events_list", json!({ "wait_ms": 9_000 })).await, now);
    let waiting = ask(&router, "events_list", json!({ "after": now["cursor"], "wait_ms": 9_000 }));
    let arriving = async {
        sleep(Duration::from_secs(1)).await;
        view.take(&registration(view.id(), "new"));
    };
    let (page, ()) = tokio::join!(waiting, arriving);
    assert_eq!(indexes(&page), [8]);
}

#[tokio::test]
async fn a_filter_admits_what_meets_all_of_it() {
    let router = open(&Node::with(3));
    //  filter, what is told of three registrations signed by tsb
    for (filter, told) in [
        (json!({}), places(3)),
        (json!({ "type": "organization" }), places(3)),
        (json!({ "type": "organization.register", "organization": "org-0001" }), vec![4]),
        (json!({ "type": "meeting" }), vec![]),
        (json!({ "meeting": "1" }), vec![]),
        (json!({ "deliverable": "fg-dlt/D1.1", "organization": "org-0001" }), vec![]),
    ] {
        let page = ask(&router, "events_list", json!({ "after": "start", "filter": filter })).await;
        assert_eq!(indexes(&page), told, "{filter}");
        assert_eq!(page["has_more"], false);
    }
    let foreign = cursor(Digest::of(b"another ledger"), 3);
    for (params, reason) in [
        (json!({ "filter": { "type": "meetings" } }), "bad_param"),
        (json!({ "filter": { "type": 1 } }), "bad_param"),
        (json!({ "filter": { "subject": "x" } }), "bad_param"),
        (json!({ "filter": "meeting" }), "bad_param"),
        (json!({ "filter": { "meeting": "99" } }), "no_such_meeting"),
        (json!({ "filter": { "deliverable": "D9.9" } }), "no_such_deliverable"),
        (json!({ "filter": { "organization": "nobody" } }), "no_such_organization"),
        (json!({ "after": "7" }), "bad_cursor"),
        (json!({ "after": foreign }), "bad_cursor"),
    ] {
        assert_eq!(call(&router, "events_list", params.clone()).await.error().1, reason, "{params}");
    }
}

#[tokio::test]
async fn a_websocket_is_told_without_asking() {
    let view = Node::with(2);
    let running = start(&view).await;
    let mut socket = Socket::open(&running).await;
    let all = socket.ask("events_subscribe", json!({ "after": "start" })).await;
    assert_eq!(all, json!({ "subscription": 1, "cursor": cursor(view.id(), 0) }));
    let told = socket.told().await;
    assert_eq!((told["subscription"].as_u64(), indexes(&told["next"])), (Some(1), places(2)));
    let meetings = socket.ask("events_subscribe", json!({ "filter": { "type": "meeting" } })).await;
    assert_eq!(meetings["subscription"], 2);
    view.take(&registration(view.id(), "new"));
    assert_eq!(indexes(&socket.told().await["next"]), [6]);
    // What was not wanted has been read as well.
    let ended = socket.ask("events_unsubscribe", json!([2])).await;
    assert_eq!(ended, json!({ "subscription": 2, "cursor": cursor(view.id(), 8) }));
    let again = socket.call("events_unsubscribe", json!([2])).await;
    assert_eq!(again["error"]["data"]["reason"], "no_such_subscription");
    for _ in 1..limits::SUBSCRIPTIONS_MAX {
        assert!(socket.ask("events_subscribe", json!({})).await["subscription"].is_u64());
    }
    let one_more = socket.call("events_subscribe", json!({})).await;
    assert_eq!(one_more["error"]["data"]["reason"], "too_many_subscriptions");
    let reply = call(&open(&view), "events_subscribe", json!({})).await;
    assert_eq!(reply.error(), (-32600, "needs_websocket"));
}

/// A stop ends what would stay open for ever, and says so.
#[tokio::test]
async fn who_listens_when_the_node_stops_is_told() {
    let view = Node::with(1);
    let running = start(&view).await;
    let mut stream = Stream::open(&running, "", None).await;
    assert_eq!(stream.next().await.unwrap().id, cursor(view.id(), 4));
    let mut socket = Socket::open(&running).await;
    running.stop.send(()).unwrap();
    let end = stream.next().await.unwrap();
    assert_eq!((end.event.as_str(), end.data["reason"].as_str()), ("end", Some("node_stopped")));
    assert!(stream.next().await.is_none());
    assert_eq!(receive(&mut socket.0).await, "the node stops");
    drop(socket);
    running.task.await.unwrap();
}

/// The place moves on without events, so that who comes back need not have all of it read again.
#[tokio::test(start_paused = true)]
async fn a_quiet_stream_tells_how_far_the_log_was_read() {
    let view = Node::with(1);
    let running = start(&view).await;
    let mut stream = Stream::open(&running, "?type=meeting", None).await;
    assert_eq!(stream.next().await.unwrap().id, cursor(view.id(), 4));
    view.take(&registration(view.id(), "new"));
    let ping = stream.next().await.unwrap();
    assert_eq!((ping.id, ping.data), (cursor(view.id(), 6), Value::Null));
}

/// Markup, and the end of an event with another one after it. Other control characters are in no record.
const HOSTILE: &str = "</script><script>alert(1)</script>\"\n\nevent: end\ndata: {}\n\n";

#[tokio::test]
async fn what_people_write_is_text_wherever_events_are_told() {
    let view = Node::with(0);
    let document =
        json!({ "digest": Digest::of(b"x").to_string(), "bytes": 1, "media_type": HOSTILE, "name": HOSTILE });
    let body = json!({ "title": HOSTILE, "reason": HOSTILE, "document": document });
    let record = any_record(view.id(), "meeting.cancel", ("secretariat", "tsb"), body);
    let facts = json!({ "words": HOSTILE }).as_object().unwrap().clone();
    let finding = FindingLine { rule: "R51".into(), clause: HOSTILE.into(), result: Finding::Met, facts };
    view.put(&["fg-dlt/meeting/1"], &record, vec![finding]);
    let get = axum::http::Request::get("/events?after=start").body(axum::body::Body::empty()).unwrap();
    let mut body = open(&view).oneshot(get).await.unwrap().into_body();
    let mut sent = String::new();
    while !sent.contains("data: ") {
        sent.push_str(str::from_utf8(&body.frame().await.unwrap().unwrap().into_data().unwrap()).unwrap());
    }
    assert!(sent.chars().all(|letter| letter == '\n' || !letter.is_control()), "{sent:?}");
    assert!(sent.matches("\ndata: ").count() == 1 && !sent.contains("\nevent: "), "{sent:?}");
    let running = start(&view).await;
    let mut stream = Stream::open(&running, "?after=start", None).await;
    stream.next().await.unwrap();
    let mut socket = Socket::open(&running).await;
    socket.ask("events_subscribe", json!({ "after": "start" })).await;
    for event in [
        stream.next().await.unwrap().data,
        socket.told().await["next"]["events"][0].take(),
        ask(&open(&view), "events_list", json!({ "after": "start", "wait_ms": 9_000 })).await["events"][0].take(),
    ] {
        assert_eq!(event["record"]["findings"][0]["facts"]["words"], HOSTILE, "{event}");
    }
}

#[tokio::test]
async fn a_stream_is_refused_with_its_reason() {
    let router = open(&Node::with(1));
    let get = |query: &str, origin: &str| {
        let request = axum::http::Request::get(format!("/events{query}")).header("host", "localhost");
        request.header("origin", origin).body(axum::body::Body::empty()).unwrap()
    };
    let own = "http://localhost";
    for (query, origin, status, reason) in [
        ("?after=7", own, 400, "bad_cursor"),
        ("?subject=x", own, 400, "bad_param"),
        ("?meeting=99", own, 404, "no_such_meeting"),
        ("", "https://evil.example", 403, "foreign_origin"),
    ] {
        let reply = send(&router, get(query, origin)).await;
        assert_eq!((reply.status, reply.error().1), (status, reason), "{query}");
    }
}

#[tokio::test]
async fn what_somebody_has_signed_stays_with_the_organisation_of_that_time() {
    let case = Case::after("use suspensions\n2018-02-02 position anna\n2018-02-03 affiliation.change anna");
    let router = open(&case.then("2018-02-04 position anna value=abstain").node);
    for (organization, day) in [("caict", "2018-02-02"), ("swisscom", "2018-02-04")] {
        let filter = json!({ "type": "position", "organization": organization });
        let page = ask(&router, "events_list", json!({ "after": "start", "filter": filter })).await;
        let days: Vec<&str> =
            page["events"].as_array().unwrap().iter().map(|it| &it["record"]["time"].as_str().unwrap()[..10]).collect();
        assert_eq!(days, [day], "{organization}");
    }
}
