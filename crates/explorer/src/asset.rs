//! Style sheet, scripts and fonts: they are part of the program.

use std::sync::LazyLock;

use axum::{
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use plenary_core::Digest;
use plenary_rpc::server::conditions;
use plenary_verifier::page::{self, CHECK_STYLE};

use crate::response;

/// A file.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Asset {
    /// Its media type.
    pub(crate) media_type: &'static str,
    /// What is in it.
    pub(crate) bytes: &'static [u8],
    /// What a browser may do with it.
    pub(crate) policy: Policy,
}

/// Which content security policy a file is sent with.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Policy {
    /// The site's, as for every page.
    Site,
    /// Its own, which is stricter: it names its one script by a hash.
    Own,
}

/// The same verifier in one file, to be kept and opened without a node.
static OFFLINE: LazyLock<String> = LazyLock::new(page::page);

/// The file at an address.
pub(crate) fn find(path: &str) -> Option<Asset> {
    if let Some(name) = path.strip_prefix("/verify/") {
        return of_verifier(name);
    }
    let (media_type, bytes): (_, &[u8]) = match path {
        "/assets/style.css" => ("text/css; charset=utf-8", include_bytes!("../assets/style.css")),
        "/assets/source-sans-3.woff2" => ("font/woff2", include_bytes!("../assets/source-sans-3.woff2")),
        "/assets/source-serif-4.woff2" => ("font/woff2", include_bytes!("../assets/source-serif-4.woff2")),
        "/assets/live.js" => ("text/javascript; charset=utf-8", include_bytes!("../assets/live.js")),
        "/assets/desk.css" => ("text/css; charset=utf-8", include_bytes!("../assets/desk.css")),
        "/assets/passkey.js" => ("text/javascript; charset=utf-8", include_bytes!("../assets/passkey.js")),
        "/assets/form.js" => ("text/javascript; charset=utf-8", include_bytes!("../assets/form.js")),
        "/assets/receipt.js" => ("text/javascript; charset=utf-8", include_bytes!("../assets/receipt.js")),
        "/assets/icon.svg" => ("image/svg+xml", include_bytes!("../assets/icon.svg")),
        _ => return None,
    };
    Some(Asset { media_type, bytes, policy: Policy::Site })
}

/// A file of the verifier, by its name under `/verify/`.
fn of_verifier(name: &str) -> Option<Asset> {
    let (media_type, text, policy) = match name {
        "offline.html" => ("text/html; charset=utf-8", OFFLINE.as_str(), Policy::Own),
        "check.css" => ("text/css; charset=utf-8", CHECK_STYLE, Policy::Site),
        "node.js" => ("text/javascript; charset=utf-8", include_str!("../assets/node.js"), Policy::Site),
        module => ("text/javascript; charset=utf-8", page::module(module)?, Policy::Site),
    };
    Some(Asset { media_type, bytes: text.as_bytes(), policy })
}

/// Sends a file, unless the browser has it already.
pub(crate) fn send(asset: Asset, asked: &HeaderMap) -> Response {
    let tag = format!("\"{}\"", Digest::of(asset.bytes).to_hex());
    let unmet = conditions::unmet(asked, &tag);
    let mut response = unmet.map_or_else(|| asset.bytes.into_response(), StatusCode::into_response);
    let headers = response.headers_mut();
    response::harden(headers);
    if asset.policy == Policy::Own {
        let policy = HeaderValue::from_static("frame-ancestors 'none'");
        headers.insert(header::CONTENT_SECURITY_POLICY, policy);
    }
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(asset.media_type));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
    headers.extend(HeaderValue::from_str(&tag).map(|tag| (header::ETAG, tag)));
    response
}
