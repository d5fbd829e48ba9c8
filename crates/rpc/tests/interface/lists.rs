//! Lists, page by page, while the ledger grows.

use std::collections::BTreeSet;

use plenary_core::hash::Digest;
use plenary_rpc::limits::PROVENANCE_MAX;
use plenary_tests::{
    node::Node,
    records::{registration, terms},
};
use serde_json::{Value, json};

use crate::{ask, call, open};

/// Walks a list, doing something between its pages.
async fn walk(router: &axum::Router, method: &str, mut params: Value, mut between: impl FnMut()) -> Vec<Value> {
    let mut items = Vec::new();
    let mut as_of = None;
    loop {
        let page = ask(router, method, params.clone()).await;
        let height = page["as_of_height"].as_u64().unwrap();
        assert_eq!(*as_of.get_or_insert(height), height);
        items.extend(page["items"].as_array().unwrap().iter().cloned());
        assert_eq!(page["has_more"].as_bool().unwrap(), !page["next_cursor"].is_null());
        match page["next_cursor"].as_str() {
            Some(cursor) => params["cursor"] = cursor.into(),
            None => return items,
        }
        between();
    }
}

#[tokio::test]
async fn each_record_is_seen_once_while_new_ones_arrive() {
    let view = Node::with(40);
    let router = open(&view);
    let mut number = 1_000;
    let items = walk(&router, "ledger_listRecords", json!({ "limit": 7 }), || {
        number += 1;
        view.take(&registration(view.id(), &format!("org-{number}")));
    })
    .await;
    let indexes: Vec<u64> = items.iter().map(|item| item["index"].as_u64().unwrap()).collect();
    let expected: Vec<u64> = (0..40).map(|number| 2 + 2 * number).collect();
    assert_eq!(indexes, expected);
    assert!(number > 1_000, "nothing arrived meanwhile");
}

#[tokio::test]
async fn a_way_that_is_too_long_to_be_told_says_so() {
    let view = Node::with(1);
    let router = open(&view);
    //    acts, whether the way is cut
    for (acts, is_cut) in [(PROVENANCE_MAX, false), (PROVENANCE_MAX + 1, true)] {
        view.lengthen("fg-dlt/deliverable/D1.1", acts);
        let told = ask(&router, "deliverable_getProvenance", json!({ "id": "D1.1" })).await;
        assert_eq!(told["is_cut"], is_cut, "{acts}");
    }
}

#[tokio::test]
async fn each_subject_is_seen_once_while_new_ones_appear() {
    let view = Node::with(1);
    let router = open(&view);
    let mut number = 4;
    let contribution = |meeting: &str| {
        json!({
            "meeting": meeting, "title": "T", "author": null, "sources": [], "revision": 1, "revision_on_time": 1,
            "manifest": Digest::ZERO.to_string(), "received": "2017-10-05", "revised": "2017-10-05",
            "standing": "OnTime", "parts": [], "patents": [], "word": "Author", "redactions": 0, "taken_into": [],
            "waivers": [],
        })
    };
    let items = walk(&router, "contribution_list", json!({ "limit": 1 }), || {
        // One name before all others, and one after them.
        view.plant(&format!("fg-dlt/contribution/A-{number}"), "Contribution", contribution("1"));
        view.plant(&format!("fg-dlt/contribution/Z-{number}"), "Contribution", contribution("1"));
        number += 1;
    })
    .await;
    let ids: Vec<&str> = items.iter().map(|item| item["id"].as_str().unwrap()).collect();
    assert_eq!(ids, ["DLT-I-001", "DLT-I-002", "DLT-I-003"]);
    assert!(number > 4, "nothing appeared meanwhile");
    let again = walk(&router, "contribution_list", json!({ "limit": 2 }), || {}).await;
    assert_eq!(again.len(), 3 + 2 * (number - 4));
}

#[tokio::test]
async fn each_contradiction_is_seen_once_while_new_ones_are_found() {
    let view = Node::with(1);
    let router = open(&view);
    (0..7).for_each(|round| view.contradict("university-c", round));
    let mut round = 7;
    let items = walk(&router, "node_listContradictions", json!({ "limit": 2 }), || {
        view.take(&registration(view.id(), &format!("org-{round}")));
        view.contradict("university-c", round);
        round += 1;
    })
    .await;
    let rounds: BTreeSet<u64> = items.iter().map(|item| item["round"].as_u64().unwrap()).collect();
    assert_eq!((items.len(), rounds), (7, (0..7).collect()));
    assert!(round > 7, "nothing was found meanwhile");
}

#[tokio::test]
async fn what_stands_under_a_meeting_is_not_among_the_meetings() {
    let router = open(&Node::with(1));
    for limit in 1..=4 {
        let items = walk(&router, "meeting_list", json!({ "limit": limit }), || {}).await;
        let ids: Vec<&str> = items.iter().map(|item| item["id"].as_str().unwrap()).collect();
        assert_eq!(ids, ["1", "10", "2"], "{limit} at a time");
        let items = walk(&router, "meeting_listDocuments", json!({ "id": "1", "limit": limit }), || {}).await;
        assert_eq!(items.len(), 2, "{limit} at a time");
        let items = walk(&router, "report_list", json!({ "limit": limit }), || {}).await;
        let meetings: Vec<&str> = items.iter().map(|item| item["meeting"].as_str().unwrap()).collect();
        assert_eq!(meetings, ["1", "10"], "{limit} at a time");
        let items = walk(&router, "group_list", json!({ "limit": limit }), || {}).await;
        assert_eq!(items.len(), 1, "{limit} at a time");
    }
}

#[tokio::test]
async fn blocks_are_listed_from_either_end() {
    let view = Node::with(9);
    let router = open(&view);
    for limit in [1, 3, 10, 500] {
        let heights = |items: Vec<Value>| items.iter().map(|item| item["height"].as_u64().unwrap()).collect::<Vec<_>>();
        let oldest = heights(walk(&router, "ledger_listBlocks", json!({ "limit": limit }), || {}).await);
        assert_eq!(oldest, (0..=9).collect::<Vec<_>>());
        let params = json!({ "limit": limit, "order": "newest" });
        let newest = heights(walk(&router, "ledger_listBlocks", params, || {}).await);
        assert_eq!(newest, (0..=9).rev().collect::<Vec<_>>());
    }
}

#[tokio::test]
async fn the_latest_records_are_the_list_backwards() {
    let view = Node::with(9);
    let router = open(&view);
    let mut number = 1_000;
    for (subject, limit) in
        [(json!(null), 1), (json!(null), 4), (json!("organization/org-0003"), 1), (json!(null), 500)]
    {
        let params = json!({ "subject": subject, "limit": limit });
        let mut expected = walk(&router, "ledger_listRecords", params.clone(), || {}).await;
        expected.reverse();
        let latest = walk(&router, "ledger_listLatestRecords", params, || {
            number += 1;
            view.take(&registration(view.id(), &format!("org-{number}")));
        })
        .await;
        assert!(!latest.is_empty());
        assert_eq!(latest, expected, "{subject}, {limit} at a time");
    }
}

/// Years without a record are blocks without records, which no page is spent on.
#[tokio::test]
async fn an_idle_ledger_hides_no_record() {
    let view = Node::with(9);
    view.idle(6_000);
    view.take(&registration(view.id(), "late"));
    view.idle(6_000);
    let router = open(&view);
    for method in ["ledger_listRecords", "ledger_listLatestRecords"] {
        let page = ask(&router, method, json!({})).await;
        assert_eq!((page["items"].as_array().unwrap().len(), &page["has_more"]), (10, &json!(false)), "{method}");
        assert_eq!(walk(&router, method, json!({ "limit": 3 }), || view.idle(1)).await.len(), 10, "{method}");
    }
    let events = ask(&router, "events_list", json!({ "after": "start", "limit": 500 })).await;
    assert_eq!((events["events"].as_array().unwrap().len(), &events["has_more"]), (10, &json!(false)));
}

#[tokio::test]
async fn the_records_that_name_a_document_are_a_list() {
    let view = Node::with(3);
    let record = terms(view.id());
    view.take(&record);
    let router = open(&view);
    let document = Digest::of(b"terms").to_string();
    for (method, document, found) in [
        ("ledger_listRecords", &document, vec![record.id().to_string()]),
        ("ledger_listLatestRecords", &document, vec![record.id().to_string()]),
        ("ledger_listRecords", &Digest::of(b"another").to_string(), vec![]),
    ] {
        let items = walk(&router, method, json!({ "document": document, "limit": 1 }), || {}).await;
        let ids: Vec<&str> = items.iter().map(|item| item["id"].as_str().unwrap()).collect();
        assert_eq!(ids, found, "{method}");
    }
    let both = json!({ "document": document, "subject": "fg-dlt/group" });
    assert_eq!(call(&router, "ledger_listRecords", both).await.error(), (-32602, "bad_param"));
}

#[tokio::test]
async fn a_page_holds_fifty_items_and_five_hundred_at_most() {
    let router = open(&Node::with(60));
    let page = ask(&router, "ledger_listRecords", json!({})).await;
    assert_eq!((page["items"].as_array().unwrap().len(), page["has_more"].as_bool()), (50, Some(true)));
    let page = ask(&router, "ledger_listRecords", json!({ "limit": 500 })).await;
    assert_eq!((page["items"].as_array().unwrap().len(), page["has_more"].as_bool()), (60, Some(false)));
    assert_eq!(call(&router, "ledger_listRecords", json!({ "limit": 501 })).await.error(), (-32005, "page_too_large"));
    assert_eq!(call(&router, "ledger_listRecords", json!({ "limit": 0 })).await.error(), (-32602, "bad_param"));
}

#[tokio::test]
async fn a_cursor_is_good_for_its_own_list_only() {
    let router = open(&Node::with(5));
    let page = ask(&router, "ledger_listRecords", json!({ "limit": 1 })).await;
    let cursor = &page["next_cursor"];
    let refused = [
        call(&router, "ledger_listBlocks", json!({ "cursor": cursor })).await,
        call(&router, "ledger_listRecords", json!({ "subject": "organization/org-0001", "cursor": cursor })).await,
        call(&router, "ledger_listRecords", json!({ "cursor": "AAAA" })).await,
        call(&router, "meeting_list", json!({ "cursor": cursor })).await,
    ];
    for reply in refused {
        assert_eq!(reply.error(), (-32602, "bad_cursor"));
    }
}

#[tokio::test]
async fn a_chain_is_listed_as_far_as_it_reached() {
    let view = Node::with(2);
    let router = open(&view);
    let subject = json!({ "subject": "organization/org-0001", "limit": 1 });
    let items = walk(&router, "ledger_listRecords", subject, || {}).await;
    let ids: BTreeSet<&str> = items.iter().map(|item| item["subjects"][0].as_str().unwrap()).collect();
    assert_eq!((items.len(), ids.into_iter().collect::<Vec<_>>()), (1, vec!["organization/org-0001"]));
}

/// Whatever is asked of a group: where there are several, one is named, and nothing of another comes.
#[tokio::test]
async fn groups_are_kept_apart() {
    let view = Node::with(1);
    view.plant_another_group();
    let router = open(&view);
    let groups = walk(&router, "group_list", json!({ "limit": 1 }), || {}).await;
    assert_eq!(groups.iter().map(|group| &group["id"]).collect::<Vec<_>>(), ["fg-dlt", "fg-x"]);

    let document: Value = serde_json::from_str(&plenary_rpc::openrpc::document()).unwrap();
    let takes_group = |method: &&Value| method["params"].as_array().unwrap().iter().any(|it| it["name"] == "group");
    let mut listed = 0;
    for method in document["methods"].as_array().unwrap().iter().filter(takes_group) {
        let name = method["name"].as_str().unwrap();
        // Rules are all groups'; a group only says whose clauses are cited.
        if name.starts_with("rule_") {
            continue;
        }
        assert_eq!(call(&router, name, json!({})).await.error(), (-32602, "missing_param"), "{name}");
        assert_eq!(call(&router, name, json!({ "group": "fg-y" })).await.error(), (-32001, "no_such_group"), "{name}");
        if name.ends_with("_list") {
            let items = walk(&router, name, json!({ "group": "fg-x" }), || {}).await;
            assert!(!items.is_empty() && items.iter().all(|item| item["group"] == "fg-x"), "{name}: {items:?}");
            listed += 1;
        }
    }
    assert!(listed > 10, "{listed}");
    assert_eq!(call(&router, "meeting_get", json!({ "id": "1" })).await.error(), (-32602, "missing_param"));
    assert_eq!(ask(&router, "meeting_get", json!({ "id": "fg-x/1" })).await["group"], "fg-x");
}
