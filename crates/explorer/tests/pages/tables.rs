//! Every case of the rules' tables has sound pages, whose links lead somewhere.

use std::collections::BTreeSet;

use axum::Router;
use plenary_procedure::values::Edition;
use plenary_tests::{markup::Markup, tables::cases};

use crate::{get, open};

/// Parts of addresses that show nothing of a group's work, or that other tests follow.
const LEFT_OUT: [&str; 9] =
    ["/about", "/api", "/blocks", "/documents/", "/network", "/rules/", "/verify", ".tar", "as_of"];

/// The links of the page at an address, or of the one to which that sends on.
async fn links(router: &Router, path: &str, case: &str) -> Vec<String> {
    let mut reply = get(router, path).await;
    if reply.status == 303 {
        reply = get(router, &reply.headers["location"]).await;
    }
    assert_eq!(reply.status, 200, "{path} in {case}");
    if !reply.headers["content-type"].starts_with("text/html") {
        return Vec::new();
    }
    let markup = Markup::read(&reply.body);
    assert_eq!(markup.problems(), Vec::<String>::new(), "{path} in {case}");
    markup.links
}

/// Follows the links of the page of each case's last record.
async fn follow(edition: Edition) {
    let mut count = 0_usize;
    for case in cases::all(edition) {
        let router = open(&case.node);
        let mut found: BTreeSet<String> =
            links(&router, &format!("/records/{}", case.record), &case.name).await.into_iter().collect();
        found.retain(|link| link.starts_with('/') && LEFT_OUT.iter().all(|part| !link.contains(part)));
        for link in found {
            links(&router, &link, &case.name).await;
        }
        count = count.saturating_add(1);
    }
    assert!(800 < count, "only {count} cases were played");
}

#[tokio::test]
async fn under_the_first_edition() {
    follow(Edition::One).await;
}

#[tokio::test]
async fn under_the_second_edition() {
    follow(Edition::Two).await;
}
