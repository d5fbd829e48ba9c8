//! The pages before a ledger in memory: each is read as a browser and a screen
//! reader would, and every link is followed.
//!
//! Nothing on a page comes from elsewhere, and what people write is shown as text.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]

mod agreement;
mod form;
mod hostile;
mod large;
mod member;
mod offers;
mod tables;
mod unusual;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use axum::{Router, body::Body, http::Request, response::Response};
use http_body_util::BodyExt as _;
use plenary_core::hash::Digest;
use plenary_rpc::view::{View as _, ViewError};
use plenary_tests::{
    markup::Markup,
    node::{Mood, Node},
    records::terms,
    walk::Walk,
};
use serde_json::Value;
use tower::ServiceExt as _;

/// What the ledger in memory names and does not hold: a record, and the parent group. And the verifier in one file,
/// which is no page of the site.
fn missing() -> Vec<String> {
    let record = format!("/records/{}", Digest::of(b"document"));
    let of = |group: &str| [format!("{group}{record}"), format!("{group}/organisations/tsag")];
    let named = ["", "/groups/fg-dlt", "/groups/fg-x"].into_iter().flat_map(of);
    named.chain(["/verify/offline.html".to_owned()]).collect()
}

/// What came back.
struct Reply {
    status: u16,
    headers: BTreeMap<String, String>,
    body: String,
    bytes: usize,
}

async fn get(router: &Router, path: &str) -> Reply {
    let request = Request::get(path).header("host", "ledger.example:8645").body(Body::empty()).unwrap();
    let response: Response = router.clone().oneshot(request).await.unwrap();
    let header = |(name, value): (&axum::http::HeaderName, &axum::http::HeaderValue)| {
        (name.to_string(), value.to_str().unwrap().to_owned())
    };
    let headers = response.headers().iter().map(header).collect();
    let status = response.status().as_u16();
    let body = response.into_body().collect().await.unwrap().to_bytes();
    Reply { status, headers, bytes: body.len(), body: String::from_utf8_lossy(&body).into_owned() }
}

/// The interface's routes and the pages, as a node serves them.
fn open(view: &Arc<Node>) -> Router {
    let rate = plenary_rpc::server::Rate { per_second: 100_000, burst: 100_000 };
    plenary_rpc::server::router(view.clone(), rate).merge(plenary_explorer::router(view.clone(), None))
}

/// Follows every link from the first page on, and gives what stands at each address.
async fn walk(router: &Router) -> BTreeMap<String, Markup> {
    let mut walk = Walk::begin(&missing());
    while let Some(path) = walk.step() {
        let reply = get(router, &path).await;
        assert_eq!(reply.status, 200, "{path}: {}", reply.body);
        walk.arrive(&path, &reply.headers["content-type"], &reply.body);
    }
    walk.end()
}

#[tokio::test]
async fn every_page_is_sound_and_every_link_leads_somewhere() {
    // More than fits one page of a list.
    let view = Node::with(55);
    let pages = walk(&open(&view)).await;
    let pid = format!("{}1", "0".repeat(31));
    for page in [
        "/",
        "/group",
        "/rules",
        "/rules/R31",
        "/meetings",
        "/meetings/10",
        "/participants",
        "/organisations",
        "/organisations/org-0000",
        "/contributions",
        "/contributions/DLT-I-001",
        "/deliverables",
        "/deliverables/D1.1",
        "/deliverables/D1.1/provenance",
        "/verify",
        "/records",
        "/blocks",
        "/blocks/0",
        "/network",
        "/api",
        "/about",
        &format!("/participants/{pid}"),
    ] {
        assert!(pages.contains_key(page), "nothing leads to {page}");
    }
    assert!(pages.keys().any(|path| path.starts_with("/records/sha256:")), "nothing leads to a record");
}

#[tokio::test]
async fn each_of_several_groups_has_its_own_pages() {
    let view = Node::with(3);
    view.plant_another_group();
    let router = open(&view);
    let pages = walk(&router).await;
    for group in ["fg-dlt", "fg-x"] {
        for page in ["", "group", "meetings/1", "contributions/DLT-I-001", "deliverables/D1.1", "participants"] {
            let path = format!("/groups/{group}/{page}");
            assert!(pages.contains_key(&path), "nothing leads to {path}");
        }
    }
    let first = &pages["/"];
    assert!(first.text.contains("several groups") && !first.links.contains(&"/meetings".to_owned()), "{}", first.text);
    let overview = &pages["/groups/fg-x/"];
    assert!(overview.text.contains("Another group") && overview.text.contains("All groups"), "{}", overview.text);
    // Of which group a page should be, nobody can guess; the first page lets people choose.
    let reply = get(&router, "/meetings").await;
    assert_eq!((reply.status, reply.headers["location"].as_str()), (303, "/"));
    let group: Value = serde_json::from_str(&get(&router, "/groups/fg-x/group.json").await.body).unwrap();
    assert_eq!(group["title"], "Another group");
}

#[tokio::test]
async fn what_is_not_there_is_said_on_a_page() {
    let view = Node::with(1);
    let router = open(&view);
    for (path, status) in [
        ("/nothing", 404),
        ("/meetings/99", 404),
        ("/meetings/1/2", 404),
        ("/records/x", 400),
        ("/blocks/x", 404),
        ("/blocks/99", 404),
        ("/?as_of=99", 404),
        ("/?as_of=x", 400),
        ("/records?cursor=x", 400),
        ("/groups/fg-ai/meetings", 404),
        ("/%3Cscript%3E", 404),
    ] {
        let reply = get(&router, path).await;
        assert_eq!(reply.status, status, "{path}: {}", reply.body);
        assert_eq!(Markup::read(&reply.body).problems(), Vec::<String>::new(), "{path}");
    }
    view.feel(Mood::Broken(ViewError::Unreadable));
    let reply = get(&router, "/").await;
    assert_eq!(reply.status, 500);
    assert_eq!(Markup::read(&reply.body).problems(), Vec::<String>::new());
}

#[tokio::test]
async fn a_browser_may_show_a_page_and_nothing_else() {
    let router = open(&Node::with(1));
    for path in ["/", "/nothing", "/assets/style.css", "/index.json"] {
        let reply = get(&router, path).await;
        let policy = &reply.headers["content-security-policy"];
        assert!(policy.starts_with("default-src 'none';") && !policy.contains("unsafe"), "{path}: {policy}");
        assert!(policy.contains("require-trusted-types-for 'script'"), "{path}: {policy}");
        assert_eq!(reply.headers["x-content-type-options"], "nosniff", "{path}");
        assert!(!reply.headers.contains_key("set-cookie"), "{path}");
    }
}

#[tokio::test]
async fn a_page_for_programs_is_the_methods_answer() {
    let view = Node::with(2);
    let router = open(&view);
    let meeting: Value = serde_json::from_str(&get(&router, "/meetings/1.json").await.body).unwrap();
    assert_eq!((meeting["id"].as_str(), meeting["group"].as_str()), (Some("1"), Some("fg-dlt")));
    let absent = get(&router, "/meetings/99.json").await;
    let fault: Value = serde_json::from_str(&absent.body).unwrap();
    assert_eq!((absent.status, fault["reason"].as_str()), (404, Some("no_such_meeting")));
}

#[tokio::test]
async fn a_deliverable_says_what_is_in_its_way_and_counts_nobody() {
    let router = open(&Node::with(2));
    let text = Markup::read(&get(&router, "/deliverables/D1.1").await.body).text;
    for words in ["Call open", "What stands in the way of a conclusion", "Considered and not followed", "Support"] {
        assert!(text.contains(words), "{words}: {text}");
    }
    // The objector's position stays what it was, whatever came of the objection.
    assert!(text.contains("Object") && !text.contains('%'), "{text}");
    let certificate = Markup::read(&get(&router, "/deliverables/D1.1/certificate").await.body).text;
    assert!(certificate.contains("there is no certificate"), "{certificate}");
}

#[tokio::test]
async fn the_network_leads_to_how_the_validators_changed() {
    let markup = Markup::read(&get(&open(&Node::with(1)), "/network").await.body);
    assert!(markup.links.iter().any(|link| link == "/records?subject=validators"), "{:?}", markup.links);
}

#[tokio::test]
async fn the_network_tells_which_validators_contradicted_themselves() {
    let view = Node::with(1);
    let router = open(&view);
    let text = Markup::read(&get(&router, "/network").await.body).text;
    assert!(text.contains("has seen no validator sign two statements"), "{text}");
    view.contradict("university-c", 3);
    let text = Markup::read(&get(&router, "/network").await.body).text;
    assert!(text.contains("Two prevotes for block 0, in round 3") && text.contains("No block"), "{text}");
}

#[tokio::test]
async fn the_network_tells_who_lags_and_when_each_was_heard_from() {
    let text = Markup::read(&get(&open(&Node::with(2)), "/network").await.body).text;
    for words in ["At block 0, 2 blocks behind this node", "Last heard from on 7 June 2017, 12:00 UTC"] {
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[tokio::test]
async fn the_past_has_the_validators_of_its_time() {
    let view = Node::with(2);
    let router = open(&view);
    view.replace("university-c", "operator-d");
    //    page, who is there, who is not
    for (path, there, absent) in
        [("/network", "operator-d", "university-c"), ("/network?as_of=1", "university-c", "operator-d")]
    {
        let text = Markup::read(&get(&router, path).await.body).text;
        assert!(text.contains(there) && !text.contains(absent), "{path}: {text}");
    }
    let text = Markup::read(&get(&router, "/network?as_of=1").await.body).text;
    assert!(text.contains("4 validators decided on block 1, and 3 of them had to agree."), "{text}");
}

#[tokio::test]
async fn a_contribution_is_found_by_its_number_title_or_source() {
    let router = open(&Node::with(2));
    let all = Markup::read(&get(&router, "/contributions").await.body).links;
    let numbers = |links: &[String]| links.iter().filter(|link| link.starts_with("/contributions/")).count();
    //    words, how many are found
    for (words, count) in [("dlt-i-001", 1), ("EXAMPLE", numbers(&all)), ("nowhere", 0)] {
        let found = Markup::read(&get(&router, &format!("/contributions?find={words}")).await.body);
        assert_eq!(numbers(&found.links), count, "{words}: {}", found.text);
    }
}

#[tokio::test]
async fn a_method_can_be_tried_without_a_script() {
    let router = open(&Node::with(1));
    //    method, parameters, what is shown
    for (method, params, words) in [
        ("meeting_get", "{\"id\":\"1\"}", "\"agenda\": {"),
        ("meeting_get", "{\"id\":\"99\"}", "no_such_meeting"),
        ("meeting_get", "\"><script>alert(1)</script>", "no JSON object"),
    ] {
        let sent: String = params.bytes().map(|byte| format!("%{byte:02x}")).collect();
        let reply = get(&router, &format!("/api?method={method}&params={sent}")).await;
        let markup = Markup::read(&reply.body);
        assert_eq!((reply.status, markup.problems()), (200, Vec::new()), "{method} {params}");
        assert!(markup.text.contains(words), "{method} {params}: {}", markup.text);
    }
}

#[tokio::test]
async fn positions_have_an_address_of_their_own() {
    let router = open(&Node::with(1));
    let reply = get(&router, "/deliverables/D1.1/positions?as_of=0").await;
    assert_eq!((reply.status, reply.headers["location"].as_str()), (303, "/deliverables/D1.1?as_of=0#positions"));
    assert!(Markup::read(&get(&router, "/deliverables/D1.1").await.body).ids.contains("positions"));
    let positions: Value = serde_json::from_str(&get(&router, "/deliverables/D1.1/positions.json").await.body).unwrap();
    assert_eq!(positions["items"][0]["value"], "support", "{positions}");
}

#[tokio::test]
async fn a_dossier_is_a_file_to_keep() {
    let router = open(&Node::with(1));
    let reply = get(&router, "/deliverables/D1.1/dossier.tar").await;
    assert_eq!((reply.status, reply.body.as_str()), (200, "fg-dlt/deliverable/D1.1 since 0\n"));
    assert_eq!(reply.headers["content-disposition"], "attachment; filename=\"D1.1.dossier.tar\"");
    assert_eq!(get(&router, "/deliverables/D9/dossier.tar").await.status, 404);
}

#[tokio::test]
async fn a_document_is_offered_where_the_node_hands_it_out() {
    let view = Node::with(1);
    let record = terms(view.id());
    view.take(&record);
    let (page, digest) = (format!("/records/{}", record.id()), Digest::of(b"terms"));
    let router = open(&view);
    let file = format!("/documents/{digest}");
    assert!(Markup::read(&get(&router, &page).await.body).links.contains(&file));
    let redaction = Digest::of(b"redaction");
    view.erase(digest, redaction);
    for page in [format!("{page}?as_of={}", view.head().unwrap().height), page] {
        let markup = Markup::read(&get(&router, &page).await.body);
        assert!(!markup.links.contains(&file) && markup.links.contains(&format!("/records/{redaction}")), "{page}");
        assert!(markup.text.contains("5 bytes; erased") && !markup.text.contains("document get"), "{}", markup.text);
    }
}

#[tokio::test]
async fn the_verifier_is_served_as_it_is() {
    let router = open(&Node::with(1));
    let page = get(&router, "/verify").await.body;
    let script = Markup::read(&page).resources.into_iter().find(|file| file == "/verify/node.js").unwrap();
    assert!(get(&router, &script).await.body.contains("from './page.js'"));
    for module in ["page.js", "receipt.js", "vendor/noble-hashes/sha2.js"] {
        let reply = get(&router, &format!("/verify/{module}")).await;
        assert_eq!((reply.status, reply.headers["content-type"].as_str()), (200, "text/javascript; charset=utf-8"));
    }
    // The one file brings a policy of its own, which this site's would contradict.
    let offline = get(&router, "/verify/offline.html").await;
    assert_eq!(offline.body, plenary_verifier::page::page());
    assert_eq!(offline.headers["content-security-policy"], "frame-ancestors 'none'");
}

#[tokio::test]
async fn a_fingerprint_that_no_record_names_proves_nothing() {
    let router = open(&Node::with(3));
    let reply = get(&router, &format!("/verify/{}.json", Digest::of(b"nowhere"))).await;
    assert_eq!((reply.status, reply.body.as_str()), (200, "null"));
    assert_eq!(get(&router, "/verify/sha256:12.json").await.status, 400);
}

#[tokio::test]
async fn the_past_holds_what_was_recorded_by_then_and_no_more() {
    // Blocks 1 to 3 register an organisation each.
    let router = open(&Node::with(3));
    for (height, there, absent) in [(1, "org-0000", "org-0001"), (2, "org-0001", "org-0002")] {
        let text = Markup::read(&get(&router, &format!("/organisations?as_of={height}")).await.body).text;
        assert!(text.contains(there) && !text.contains(absent), "{height}: {text}");
        assert!(text.contains("This is the past"), "{text}");
        assert_eq!(get(&router, &format!("/organisations/{absent}?as_of={height}")).await.status, 404);
    }
}

/// A group that has ended its work is looked up for years, in which its ledger grows by empty blocks alone.
#[tokio::test]
async fn years_without_a_record_hide_nothing() {
    let view = Node::with(3);
    let router = open(&view);
    let rules = Markup::read(&get(&router, "/rules").await.body).text;
    assert!(rules.contains("Counted over every record") && rules.contains("met 3 times"), "{rules}");
    view.idle(200_000);
    for path in ["/", "/records", "/organisations?as_of=199999"] {
        let reply = get(&router, path).await;
        assert!(reply.status == 200 && reply.body.contains("org-0002"), "{path}: {}", reply.body);
    }
    for router in [&router, &open(&view)] {
        let later = Markup::read(&get(router, "/rules").await.body).text;
        assert!(later.contains("Counted over every record") && later.contains("met 3 times"), "{later}");
    }
}

#[tokio::test]
async fn a_page_leads_to_itself_with_all_that_was_asked_for() {
    let router = open(&Node::with(60));
    let read = async |path: &str| Markup::read(&get(&router, path).await.body);
    let next = read("/records").await.links.into_iter().find(|link| link.contains("cursor=")).unwrap();
    let cursor = next.split_once('?').unwrap().1;
    //    page, what was asked for, whether a program can ask for it
    for (page, query, is_for_programs) in [
        ("/records", "subject=organization/org-0000", true),
        ("/records", cursor, true),
        ("/contributions", "find=a%26b", false),
    ] {
        let links = read(&format!("{page}?{query}")).await.links;
        let has = |link: &str| links.iter().any(|found| found == link);
        assert!(has(&format!("{page}?as_of=60&{query}")), "{page} {query}: {links:?}");
        assert_eq!(has(&format!("{page}.json?{query}")), is_for_programs, "{page} {query}: {links:?}");
        assert!(is_for_programs || !has(&format!("{page}.json")), "{page} {query}: {links:?}");
    }
    let then = read(&format!("/records?as_of=60&{cursor}")).await.text;
    assert!(then.contains("This is the past") && then.contains("org-0000"), "{then}");
}

#[tokio::test]
async fn the_first_page_is_light() {
    let router = open(&Node::with(60));
    let page = get(&router, "/").await.body;
    let markup = Markup::read(&page);
    let style = get(&router, "/assets/style.css").await.body;
    let fonts = style.split("url(\"").skip(1).map(|rest| rest.split('"').next().unwrap().to_owned());
    let files: BTreeSet<String> = markup.resources.into_iter().chain(fonts).collect();
    let mut bytes = page.len();
    for file in &files {
        let reply = get(&router, file).await;
        assert_eq!(reply.status, 200, "{file}");
        bytes += reply.bytes;
    }
    assert!(bytes < 100_000, "{bytes} bytes with {files:?}");
    assert!(files.len() < 9, "{files:?}");
}
