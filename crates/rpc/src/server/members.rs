//! A node that is read by members alone: every request is signed, as `challenge` says, or is of a session.

use std::{io, sync::Arc};

use axum::{
    Router,
    extract::{Request, State},
    http::{Method, StatusCode, header, request::Parts},
    middleware::{self, Next},
    response::{IntoResponse as _, Response},
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use tokio::time::Instant;

use crate::{
    challenge::{AuthenticationError, Challenges, RequestLine, Requester, SCHEME, TEXT},
    fault::{self, Fault},
    limits::{
        client,
        rate::{Limit, RateLimiter},
    },
    methods::Context,
    reason::Reason,
    server::response::{self, refusal, set_header},
    session::{SIGN_IN, Session},
    view::View,
};

/// What is open to everybody: how the node is called.
const OPEN: &str = "/openrpc.json";

/// What a browser shows of what is for members.
const NO_BROWSER: &str = "This is for members. Sign in at /sign-in, or use the program plenary: plenary --help\n";

struct Authentication {
    context: Context,
    challenges: Challenges,
    limiter: Arc<RateLimiter>,
}

/// `router`, open only to requests that members have signed.
///
/// A signature is good for one request, which goes on with a [`Requester`] among its extensions. A websocket is one:
/// the member who has signed for it calls over it as long as it is open. A request that is refused counts as a call within
/// `limit`; `router` counts the others.
pub fn members_only(router: Router, view: Arc<dyn View>, limit: impl Into<Limit>) -> io::Result<Router> {
    let challenges = Challenges::new(view.ledger().id())?;
    let authentication = Authentication { context: Context::new(view), challenges, limiter: limit.into().limiter };
    Ok(router.layer(middleware::from_fn_with_state(Arc::new(authentication), admit)))
}

async fn admit(State(authentication): State<Arc<Authentication>>, request: Request, next: Next) -> Response {
    if OPEN == request.uri().path() || request.extensions().get::<Session>().is_some() {
        return next.run(request).await;
    }
    let client = client::address(request.extensions());
    if let Err(wait) = authentication.limiter.take(client, 1, Instant::now()) {
        return response::refuse(StatusCode::TOO_MANY_REQUESTS, fault::rate_limited(wait.as_millis()), None);
    }
    let (parts, body) = request.into_parts();
    let (asked, own) = (parts.clone(), Arc::clone(&authentication));
    let refuse = |status, fault| Box::new(response::refuse(status, fault, None));
    let signed = authentication.context.check(move |view| Ok(requester(&own.challenges, &asked, view, refuse)));
    let mut response = match signed.await {
        Ok(Ok(requester)) => {
            authentication.limiter.refund(client, 1);
            let mut request = Request::from_parts(parts, body);
            request.extensions_mut().insert(requester);
            next.run(request).await
        }
        Ok(Err(refusal)) => *refusal,
        Err(fault) => response::refuse(response::status_of(&fault), fault, None),
    };
    // What is kept by a cache on the way would be handed to people who have signed nothing.
    response::harden(response.headers_mut());
    response
}

/// An answer that says why something is refused, in the form of what was asked for.
type Refuse = fn(StatusCode, Fault) -> Box<Response>;

/// The requester who has signed a request; one without a signature is given what to sign.
///
/// That is told in one form, and by `refuse` what has nothing to do with the signature.
pub(crate) fn requester(
    challenges: &Challenges,
    parts: &Parts,
    view: &dyn View,
    refuse: Refuse,
) -> Result<Requester, Box<Response>> {
    if let Some(known) = parts.extensions.get::<Requester>() {
        return Ok(known.clone());
    }
    let request = RequestLine::of(parts)
        .ok_or_else(|| refuse(StatusCode::BAD_REQUEST, Fault::new(Reason::BAD_PARAM, "the request names no host")))?;
    let authorization = parts.headers.get(header::AUTHORIZATION).map(|value| value.to_str().unwrap_or_default());
    challenges.requester(&request, authorization, view).map_err(|error| match error {
        AuthenticationError::View(error) => refuse(StatusCode::SERVICE_UNAVAILABLE, error.into()),
        AuthenticationError::Unnamed => {
            let mut response = match is_browser(parts) {
                true => Box::new(to_sign_in(parts.uri.path())),
                false => refusal(StatusCode::UNAUTHORIZED, Fault::new(Reason::NOT_SIGNED, error.to_string())),
            };
            // Without a message, by which clients know that a text to be signed comes with it.
            let told = format!("{SCHEME} reason=\"{}\"", error.reason());
            set_header(response.headers_mut(), header::WWW_AUTHENTICATE.as_str(), &told);
            response
        }
        AuthenticationError::TooMany { wait_ms } => {
            let fault = Fault::new(Reason::RATE_LIMITED, error.to_string()).retry_after(wait_ms);
            refuse(StatusCode::TOO_MANY_REQUESTS, fault)
        }
        AuthenticationError::Unsigned
        | AuthenticationError::Form
        | AuthenticationError::Other
        | AuthenticationError::Foreign
        | AuthenticationError::Expired
        | AuthenticationError::Repeated
        | AuthenticationError::Signature
        | AuthenticationError::Stranger => {
            let text = challenges.text(&request);
            let told = format!("{SCHEME} reason=\"{}\", message=\"{error}\"", error.reason());
            let in_header = (parts.method == Method::HEAD).then(|| BASE64_STANDARD.encode(&text));
            let mut response = (StatusCode::UNAUTHORIZED, text).into_response();
            set_header(response.headers_mut(), header::WWW_AUTHENTICATE.as_str(), &told);
            if let Some(text) = in_header {
                set_header(response.headers_mut(), TEXT, &text);
            }
            Box::new(response)
        }
    })
}

/// Refuses a browser, and leads it on to where people sign in.
fn to_sign_in(path: &str) -> Response {
    let mut response = response::plain(StatusCode::UNAUTHORIZED, NO_BROWSER.to_owned());
    set_header(response.headers_mut(), header::REFRESH.as_str(), &format!("0; url={SIGN_IN}?next={path}"));
    response
}

/// Whether a browser asks, which would rather show a page.
fn is_browser(parts: &Parts) -> bool {
    let accepted = parts.headers.get(header::ACCEPT).and_then(|value| value.to_str().ok());
    accepted.is_some_and(|accepted| accepted.contains("text/html"))
}
