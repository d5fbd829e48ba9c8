//! How answers are sent: with the headers that tell a browser what it may not do with them.

use axum::{
    http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};

use crate::page::{Address, Form, PageError, error_page, format};

/// What a browser may do with a page: show it, with what this node serves, and nothing else.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; \
    connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'; \
    require-trusted-types-for 'script'";

/// The answer for an error, in the form that was asked for.
pub(crate) fn refuse(address: Option<&Address>, error: &PageError) -> Response {
    match (error, address.map(|address| address.form)) {
        (PageError::Moved(path), _) => (error.status(), [(header::LOCATION, path.as_str())]).into_response(),
        (PageError::Fault(fault), Some(Form::Json)) => {
            let text = serde_json::to_string(&fault.data).unwrap_or_default();
            send(error.status(), text, Form::Json)
        }
        _ => match error_page::page(address, error) {
            Ok(text) => send(error.status(), text, Form::Page),
            Err(_) => (error.status(), error.to_string()).into_response(),
        },
    }
}

/// A page, or its JSON.
pub(crate) fn send(status: StatusCode, text: String, form: Form) -> Response {
    let text = if form == Form::Page { format::straight(text) } else { text };
    let mut response = (status, text).into_response();
    let headers = response.headers_mut();
    harden(headers);
    let media_type = match form {
        Form::Page => "text/html; charset=utf-8",
        Form::Json => "application/json",
        Form::Calendar => "text/calendar; charset=utf-8",
        Form::Feed => "application/atom+xml",
    };
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(media_type));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
    response
}

/// An archive to download under a name.
pub(crate) fn hand_out(archive: Vec<u8>, name: &str) -> Response {
    let mut response = archive.into_response();
    let headers = response.headers_mut();
    harden(headers);
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/x-tar"));
    let disposition = HeaderValue::from_str(&format!("attachment; filename=\"{name}\""));
    headers.extend(disposition.map(|disposition| (header::CONTENT_DISPOSITION, disposition)));
    response
}

/// Tells a browser what it may not do with an answer.
pub(crate) fn harden(headers: &mut HeaderMap) {
    for (name, value) in [
        (header::CONTENT_SECURITY_POLICY, POLICY),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "no-referrer"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
        (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
    ] {
        headers.insert(name, HeaderValue::from_static(value));
    }
}
