//! More than one page reads: pages stay small, and nothing is out of reach.

use serde_json::json;

use super::*;

/// Where the link with these words leads.
fn link(page: &str, words: &str) -> Option<String> {
    let (before, _) = page.split_once(&format!("\">{words}</a>"))?;
    Some(before.rsplit('"').next()?.replace("&#38;", "&").replace("&amp;", "&"))
}

#[tokio::test]
async fn every_contribution_is_reached_from_its_meeting_and_its_source() {
    let view = Node::with(3);
    for at in 1_000..3_500 {
        let state = json!({
            "meeting": "1", "title": "One of many", "sources": [if at < 3_490 { "org-0001" } else { "org-0002" }],
            "revision": 1, "revision_on_time": 1, "manifest": Digest::ZERO.to_string(), "received": "2017-10-05",
            "revised": "2017-10-05", "standing": "OnTime", "parts": [], "patents": [], "word": "Author",
            "redactions": 0, "taken_into": [], "waivers": [],
        });
        view.plant(&format!("fg-dlt/contribution/DLT-I-{at}"), "Contribution", state);
    }
    let router = open(&view);
    for (path, count) in [("/meetings/1", 2_500), ("/organisations/org-0002", 10)] {
        let first = get(&router, path).await;
        let (mut next, mut found) = (link(&first.body, "All of them"), 0);
        while let Some(path) = next {
            let page = get(&router, &path).await;
            assert!(page.bytes.max(first.bytes) <= 150_000, "{path}");
            found += page.body.matches("One of many").count();
            next = link(&page.body, "Go on");
        }
        assert_eq!(found, count, "{path}");
    }
}

#[tokio::test]
async fn what_one_look_cannot_count_the_next_one_does() {
    let router = open(&Node::with(4_100));
    let rules = async || Markup::read(&get(&router, "/rules").await.body).text.replace(',', "");
    assert!(rules().await.contains("Counted since"));
    for whole in [rules().await, rules().await] {
        assert!(whole.contains("Counted over every record") && whole.contains("met 4100 times"), "{whole}");
    }
}
