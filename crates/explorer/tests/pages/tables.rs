//! The cases of the rules' tables that a node takes have sound pages, whose links lead somewhere.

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
    let mut are_activated = Vec::new();
    for case in cases::all(edition) {
        let router = open(&case.node);
        let mut found: BTreeSet<String> =
            links(&router, &format!("/records/{}", case.record), &case.name).await.into_iter().collect();
        found.retain(|link| link.starts_with('/') && LEFT_OUT.iter().all(|part| !link.contains(part)));
        for link in found {
            links(&router, &link, &case.name).await;
        }
        are_activated.push(case.last.contains_key("rules.activate"));
    }
    // A refused activation would leave all to the first edition; a few tables put the second in force themselves.
    let count = are_activated.into_iter().filter(|is_activated| *is_activated == (edition == Edition::Two)).count();
    assert!(700 < count, "only {count} cases were played under {edition:?}");
}

#[tokio::test]
async fn under_the_first_edition() {
    follow(Edition::One).await;
}

#[tokio::test]
async fn under_the_second_edition() {
    follow(Edition::Two).await;
}
