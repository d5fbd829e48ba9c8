//! What an operator's machines ask a node: whether it lives, whether it is of use, and its metrics.

use std::{sync::Arc, time::Duration};

use axum::{
    Router,
    extract::{Query, State},
    http::{HeaderName, StatusCode, header},
    response::{IntoResponse as _, Response},
    routing,
};
use plenary_rpc::view::Check;
use serde::Deserialize;
use tokio::{task::spawn_blocking, time::timeout};

use crate::{operations::metrics, view::NodeView};

/// How long the disk may take to answer: less than monitoring is willing to wait.
const DISK_TIMEOUT: Duration = Duration::from_secs(5);

const TEXT: &str = "text/plain; charset=utf-8";
const OPENMETRICS: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// The routes: `/livez`, `/readyz` and `/metrics`.
pub(crate) fn router(node: Arc<NodeView>) -> Router {
    Router::new()
        .route("/livez", routing::get(live))
        .route("/readyz", routing::get(ready))
        .route("/metrics", routing::get(measure))
        .with_state(node)
}

/// The same routes of a node that lives and has no ledger yet; `words` say why.
pub(crate) fn waiting(words: impl Fn() -> String + Clone + Send + Sync + 'static) -> Router {
    let ledger = move || Check { name: "ledger", holds: false, words: words(), since: None };
    Router::new()
        .route("/livez", routing::get(async || judge("live", &[], false)))
        .route("/readyz", routing::get(async move || judge("ready", &[ledger()], false)))
        // No figure, in its format.
        .route("/metrics", routing::get(async || answer(StatusCode::OK, OPENMETRICS, "# EOF\n".to_owned())))
}

#[derive(Deserialize)]
struct Verbosity {
    verbose: Option<String>,
}

async fn live(State(node): State<Arc<NodeView>>) -> Response {
    judge("live", &[node.shared.watchdog.check()], false)
}

/// With `?verbose` every check is listed, and without it those that do not hold.
async fn ready(State(node): State<Arc<NodeView>>, Query(query): Query<Verbosity>) -> Response {
    match look(node, |node| node.shared.checks()).await {
        Some(checks) => judge("ready", &checks, query.verbose.is_some()),
        None => answer(StatusCode::SERVICE_UNAVAILABLE, TEXT, "not ready\nFAIL disk: it does not answer\n".to_owned()),
    }
}

async fn measure(State(node): State<Arc<NodeView>>) -> Response {
    match look(node, |node| metrics::text(node)).await {
        Some(Ok(text)) => answer(StatusCode::OK, OPENMETRICS, text),
        Some(Err(_)) | None => answer(StatusCode::SERVICE_UNAVAILABLE, TEXT, "the disk does not answer\n".to_owned()),
    }
}

/// Looks at what may wait for the disk; none if that takes too long.
async fn look<T: Send + 'static>(node: Arc<NodeView>, look: fn(&Arc<NodeView>) -> T) -> Option<T> {
    timeout(DISK_TIMEOUT, spawn_blocking(move || look(&node))).await.ok()?.ok()
}

fn judge(word: &str, checks: &[Check], is_verbose: bool) -> Response {
    let holds = checks.iter().all(|check| check.holds);
    let status = if holds { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    answer(status, TEXT, describe(word, checks, is_verbose))
}

fn describe(word: &str, checks: &[Check], is_verbose: bool) -> String {
    let holds = checks.iter().all(|check| check.holds);
    let mut text = format!("{}{word}\n", if holds { "" } else { "not " });
    for check in checks.iter().filter(|check| is_verbose || !check.holds) {
        let word = if check.holds { "ok" } else { "FAIL" };
        let since = check.since.map_or_default(|since| format!(", since {since}"));
        text.push_str(&format!("{word} {}: {}{since}\n", check.name, check.words));
    }
    text
}

fn answer(status: StatusCode, kind: &'static str, text: String) -> Response {
    let headers: [(HeaderName, &str); 3] = [
        (header::CONTENT_TYPE, kind),
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    (status, headers, text).into_response()
}

#[cfg(test)]
mod tests {
    use plenary_core::Moment;

    use super::*;

    #[test]
    fn health_is_told_in_words() {
        let since = Moment::parse("2017-06-07T12:00:00Z");
        let check = |name, holds, since| Check { name, holds, words: "in words".to_owned(), since };
        let well = [check("disk", true, None)];
        assert_eq!(describe("live", &well, false), "live\n");
        assert_eq!(describe("ready", &well, true), "ready\nok disk: in words\n");
        let ill = [check("disk", true, None), check("agreement", false, since)];
        let failing = "FAIL agreement: in words, since 2017-06-07T12:00:00Z\n";
        assert_eq!(describe("ready", &ill, false), format!("not ready\n{failing}"));
        assert_eq!(describe("ready", &ill, true), format!("not ready\nok disk: in words\n{failing}"));
        assert_eq!(judge("ready", &ill, false).status(), 503);
    }
}
