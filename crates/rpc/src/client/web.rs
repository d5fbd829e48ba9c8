//! What a node serves to browsers, as the typed client reads it: pages, and the files that belong to them.

use std::sync::atomic::AtomicU64;

use http_body_util::{BodyExt as _, Limited};
use hyper::{
    HeaderMap, StatusCode,
    body::Bytes,
    header,
    http::{request::Builder, response::Parts},
};

use crate::{
    client::{Client, ClientError},
    fault, limits,
    session::SIGN_IN,
};

/// How long to wait where a busy node does not say.
const PAUSE_S: u64 = 1;

/// What stands at an address.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Served {
    /// The status of HTTP.
    pub status: u16,
    /// What it is, such as `text/html; charset=utf-8`.
    pub media_type: String,
    /// The address at which it is, if that is another one.
    pub location: Option<String>,
    /// What is there.
    pub bytes: Bytes,
}

impl Client {
    /// `GET` of a page, or of a file that belongs to one.
    pub async fn get(&self, path: &str) -> Result<Served, ClientError> {
        self.page(self.request("GET", path)).await
    }

    /// The same for somebody who has signed in, and got `cookie`.
    pub async fn get_in_session(&self, path: &str, cookie: &str) -> Result<Served, ClientError> {
        self.page(self.request("GET", path).header(header::COOKIE, cookie)).await
    }

    /// Sends the form with which a page at `origin` signs somebody in; their cookie, unless they are refused.
    pub async fn sign_in(&self, origin: &str, form: String) -> Result<Option<String>, ClientError> {
        let (head, _) = self.fetch(self.request("POST", SIGN_IN).header(header::ORIGIN, origin), form).await?;
        Ok(text(&head.headers, header::SET_COOKIE).and_then(|set| set.split(';').next()).map(str::to_owned))
    }

    async fn page(&self, request: Builder) -> Result<Served, ClientError> {
        let (head, bytes) = self.fetch(request, String::new()).await?;
        if [StatusCode::TOO_MANY_REQUESTS, StatusCode::SERVICE_UNAVAILABLE].contains(&head.status) {
            return Err(busy(&head.headers));
        }
        Ok(Served {
            status: head.status.as_u16(),
            media_type: text(&head.headers, header::CONTENT_TYPE).unwrap_or_default().to_owned(),
            location: text(&head.headers, header::LOCATION).map(str::to_owned),
            bytes,
        })
    }

    /// `GET /readyz?verbose`, where machines watch over a node: a line for each check, whether it holds or not.
    pub async fn readiness(&self) -> Result<String, ClientError> {
        let (_, bytes) = self.fetch(self.request("GET", "/readyz?verbose"), String::new()).await?;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    async fn fetch(&self, request: Builder, body: String) -> Result<(Parts, Bytes), ClientError> {
        let response = self.transfer(request.body(body), &AtomicU64::new(0), &mut |_| {}).await?;
        let (head, body) = response.into_parts();
        let limit = usize::try_from(limits::ANSWER_BYTES_MAX).unwrap_or(usize::MAX);
        let body = Limited::new(body, limit).collect().await;
        Ok((head, body.map_err(|_| self.broken())?.to_bytes()))
    }
}

/// What a busy node's answer comes to, with the wait that it asks for.
pub(crate) fn busy(headers: &HeaderMap) -> ClientError {
    let wait_s = text(headers, header::RETRY_AFTER).and_then(|it| it.parse().ok()).unwrap_or(PAUSE_S);
    let fault = fault::rate_limited(u128::from(wait_s).saturating_mul(1_000));
    ClientError::Refused { code: fault.code, data: fault.data }
}

fn text(headers: &HeaderMap, name: header::HeaderName) -> Option<&str> {
    headers.get(name)?.to_str().ok()
}
