//! Conditional requests (RFC 9110, 13) for what has an entity tag and no date.

use axum::http::{HeaderMap, HeaderName, StatusCode, header};

/// The status that takes the place of the answer to a `GET` or `HEAD` of what has `tag`, if a condition says so.
pub fn unmet(asked: &HeaderMap, tag: &str) -> Option<StatusCode> {
    if lists(asked, &header::IF_MATCH, |listed| listed == tag) == Some(false) {
        return Some(StatusCode::PRECONDITION_FAILED);
    }
    // A proxy that packs an answer makes its tag a weak one.
    let is_known = lists(asked, &header::IF_NONE_MATCH, |listed| listed.trim_start_matches("W/") == tag)?;
    is_known.then_some(StatusCode::NOT_MODIFIED)
}

/// Whether a range that is asked for is one of what has `tag`; otherwise the whole is sent.
pub(crate) fn is_range_of(asked: &HeaderMap, tag: &str) -> bool {
    asked.get(header::IF_RANGE).is_none_or(|held| held == tag)
}

/// Whether a header lists a tag that `is_it`; none without that header.
fn lists(asked: &HeaderMap, name: &HeaderName, is_it: impl Fn(&str) -> bool) -> Option<bool> {
    let lines = asked.get_all(name).iter().filter_map(|line| line.to_str().ok());
    let mut tags = lines.flat_map(|line| line.split(',')).map(str::trim);
    asked.contains_key(name).then(|| tags.any(|tag| tag == "*" || is_it(tag)))
}
