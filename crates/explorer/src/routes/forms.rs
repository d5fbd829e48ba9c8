//! The way of a request to the desk: a form is taken from this node's own pages alone, and a record is waited for.

use std::sync::Arc;

use axum::{
    extract::Request,
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use plenary_core::Digest;
use plenary_input::error::InputError;
use plenary_rpc::{
    limits::BODY_BYTES_MAX,
    reader::Reader,
    server::body,
    session::{SIGN_IN, keep_private},
    view::Submission,
};
use tokio::time::Instant;

use super::{PAGE_TIMEOUT, Site};
use crate::{
    desk::{self, entrance, join, reply::Reply, sent::Sent, subscriptions, typed::Typed},
    page::{Address, Form, PageError, PageRequest, Workplace, error::told},
    response::{harden, refuse, send},
};

/// What shows that a form is meant.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Door {
    /// The token of a session.
    Session,
    /// A fresh challenge.
    SignIn,
    /// The code of an invitation, in the form.
    Join,
    /// A secret, in the address.
    Private,
}

pub(super) async fn answer(site: &Site, workplace: &Arc<Workplace>, address: &Address, request: Request) -> Response {
    let replied = reply(site, Arc::clone(workplace), address.clone(), request).await;
    let mut response = replied.unwrap_or_else(|error| refuse(Some(address), &error));
    harden(response.headers_mut());
    keep_private(response.headers_mut());
    response
}

async fn reply(
    site: &Site,
    workplace: Arc<Workplace>,
    address: Address,
    request: Request,
) -> Result<Response, PageError> {
    let door = match address.parts.first().map(String::as_str) {
        Some("sign-in") => Door::SignIn,
        Some("join") => Door::Join,
        Some("private") => Door::Private,
        _ => Door::Session,
    };
    let target = request.uri().to_string();
    let sent = admit(&workplace, &address, door, request).await?;
    let (permit, tally) = (site.permits.take(false).await.map_err(|_| PageError::Busy)?, Arc::clone(&site.tally));
    let working = site.context.read(move |view| {
        let _permit = permit;
        Ok(match &address.visitor {
            _ if door == Door::SignIn => entrance::answer(&address, &workplace, sent),
            _ if door == Door::Join => join::answer(&address, &workplace, &sent).map(Reply::Page),
            _ if door == Door::Private => subscriptions::private(&address, &workplace, &sent),
            Some(visitor) => PageRequest::begin(Reader::new(view), &address, &tally)
                .and_then(|request| desk::answer(&request, visitor, sent)),
            None => Ok(Reply::to(format!(
                "{SIGN_IN}?next={}",
                form_urlencoded::byte_serialize(target.as_bytes()).collect::<String>()
            ))),
        })
    });
    respond(site, working.await??).await
}

/// What a request brings: its query, or a form that has the exact origin and a token.
async fn admit(workplace: &Workplace, address: &Address, door: Door, request: Request) -> Result<Sent, PageError> {
    let (parts, body) = request.into_parts();
    let (sessions, is_post) = (&workplace.sessions, !parts.method.is_safe());
    let origin = sessions.origin(&parts.headers);
    let is_at_origin = parts.headers.get(header::HOST).and_then(|host| host.to_str().ok()) == origin.rsplit('/').next();
    if !is_post {
        return Ok(Sent {
            typed: Typed::read(parts.uri.query().unwrap_or_default().as_bytes())?,
            is_post,
            origin,
            is_at_origin,
        });
    }
    // A mail program unsubscribes from no page.
    if door != Door::Private && !sessions.is_own(&parts.headers) {
        return Err(PageError::Foreign);
    }
    let typed = Typed::read(&body::read(body, BODY_BYTES_MAX).await.map_err(|_| {
        InputError::new("the form has more than 1 MB, or was cut off", "go back, and send less at once")
    })?)?;
    let has_token = match door {
        Door::SignIn => Digest::from_hex(typed.one("token")).is_some_and(|challenge| sessions.is_fresh(&challenge)),
        Door::Session => address.visitor.as_ref().is_some_and(|visitor| visitor.session.has_token(typed.one("token"))),
        Door::Join | Door::Private => true,
    };
    has_token.then_some(Sent { typed, is_post, origin, is_at_origin }).ok_or(PageError::Foreign)
}

async fn respond(site: &Site, mut reply: Reply) -> Result<Response, PageError> {
    loop {
        let (record, then) = match reply {
            Reply::Submit(record, then) => (record, then),
            Reply::Page(text) => return Ok(send(StatusCode::OK, text, Form::Page)),
            Reply::Elsewhere(text, url) => {
                return Ok(([(header::REFRESH, format!("0; url={url}"))], send(StatusCode::OK, text, Form::Page))
                    .into_response());
            }
            Reply::File(name, text) => {
                return Ok(
                    ([(header::CONTENT_DISPOSITION, format!("attachment; filename={name}"))], text).into_response()
                );
            }
            Reply::News(text, form) => return Ok(send(StatusCode::OK, text, form)),
            Reply::Repeat(path) => {
                return Ok((StatusCode::TEMPORARY_REDIRECT, [(header::LOCATION, path)]).into_response());
            }
            Reply::Go { path, cookie } => {
                let mut response = (StatusCode::SEE_OTHER, [(header::LOCATION, path)]).into_response();
                response
                    .headers_mut()
                    .extend(cookie.and_then(|it| Some((header::SET_COOKIE, HeaderValue::from_str(&it).ok()?))));
                return Ok(response);
            }
        };
        let (id, now) = (record.file().id(), Instant::now());
        let mut state = site.view.submit(record).await?;
        if state == Submission::Pending {
            state = site.view.settled(id, now.checked_add(PAGE_TIMEOUT.saturating_mul(3)).unwrap_or(now)).await?;
        }
        if let Submission::Refused(refusal) = state {
            return Err(told(refusal.into()).into());
        }
        reply = site.context.read(move |_| Ok(then())).await??;
    }
}
