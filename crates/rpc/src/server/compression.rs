//! Large answers, packed for clients that ask for it.
//!
//! An answer is packed whole and not while it is sent, so that it has a length, by which `send_quota` counts it.

use std::io::Write as _;

use axum::{
    body::{Body, HttpBody as _, to_bytes},
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use flate2::{Compression, write::GzEncoder};
use tokio::sync::Semaphore;

/// Up to so many bytes packing saves no packet.
const SMALL_BYTES: u64 = 1_400;

/// How many answers are packed at once; further ones go as they are.
static PACKING: Semaphore = Semaphore::const_new(4);

/// Packs an answer, where that `is_wanted` and worth it.
pub(crate) async fn gzip(is_wanted: bool, answer: Response) -> Response {
    let (mut parts, body) = answer.into_parts();
    parts.headers.append(header::VARY, HeaderValue::from_static("accept-encoding"));
    let is_large = body.size_hint().exact().is_some_and(|bytes| SMALL_BYTES < bytes);
    let Some(Ok(turn)) = (is_large && is_wanted).then(|| PACKING.try_acquire()) else {
        return Response::from_parts(parts, body);
    };
    let bytes = to_bytes(body, usize::MAX).await;
    let packed = tokio::task::spawn_blocking(move || {
        let _turn = turn;
        let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(&bytes.ok()?).and_then(|()| encoder.finish()).ok()
    });
    let Ok(Some(packed)) = packed.await else { return StatusCode::INTERNAL_SERVER_ERROR.into_response() };
    parts.headers.remove(header::CONTENT_LENGTH);
    parts.headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    Response::from_parts(parts, Body::from(packed))
}

/// Whether a request with these headers wants it.
pub(crate) fn takes_gzip(headers: &HeaderMap) -> bool {
    let lists = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|list| list.to_str().ok());
    lists.flat_map(|list| list.split(',')).any(|coding| {
        let (name, weight) = coding.split_once(';').unwrap_or((coding, "q=1"));
        name.trim().eq_ignore_ascii_case("gzip") && weight.contains(|digit| matches!(digit, '1'..='9'))
    })
}
