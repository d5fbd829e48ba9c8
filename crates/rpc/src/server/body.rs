//! Bodies of requests and answers: how one is read, and what its end means for the connection.
//!
//! A connection that is closed with bytes unread cuts its client off, which may
//! then never see the answer: that a document is too long, or what to sign. So the
//! rest of a request is read although nobody wants it any more; hyper tries that
//! once, and closes the connection if more is to come.

use std::{
    mem,
    pin::Pin,
    task::{Context, Poll, ready},
};

use axum::{
    body::{Body, Bytes, HttpBody},
    http::{Request, StatusCode, header},
    response::Response,
};
use http_body_util::{BodyExt as _, LengthLimitError, Limited};
use hyper::body::{Frame, Incoming, SizeHint};
use thiserror::Error;
use tokio::{runtime::Handle, time::timeout};

use crate::{limits, server::idle::IdleClock};

/// Why a body was not read.
#[derive(Clone, Copy, Debug, Error)]
pub enum BodyError {
    /// It has more bytes than this.
    #[error("the body has more than {0} bytes")]
    TooLarge(usize),
    /// The connection broke.
    #[error("the body ended before its end")]
    Cut,
    /// It took too long.
    #[error("the body took more than {} s", limits::BODY_TIMEOUT.as_secs())]
    Slow,
}

impl BodyError {
    /// What HTTP calls it.
    pub(crate) const fn status(self) -> StatusCode {
        match self {
            Self::TooLarge(_) => StatusCode::PAYLOAD_TOO_LARGE,
            Self::Cut => StatusCode::BAD_REQUEST,
            Self::Slow => StatusCode::REQUEST_TIMEOUT,
        }
    }
}

/// Reads a body of `limit` bytes at most, for as long as a body may take.
pub async fn read(body: Body, limit: usize) -> Result<Bytes, BodyError> {
    match timeout(limits::BODY_TIMEOUT, Limited::new(body, limit).collect()).await {
        Ok(Ok(body)) => Ok(body.to_bytes()),
        Ok(Err(error)) if error.is::<LengthLimitError>() => Err(BodyError::TooLarge(limit)),
        Ok(Err(_)) => Err(BodyError::Cut),
        Err(_) => Err(BodyError::Slow),
    }
}

/// The body of a request, whose rest is read when it is dropped.
pub(crate) struct RequestBody {
    body: Body,
    is_coming: bool,
    idle: IdleClock,
}

impl RequestBody {
    /// A request with such a body, which tells the clock whether more of it is to come.
    pub(crate) fn of(request: Request<Incoming>, idle: IdleClock) -> Request<Body> {
        // A client that waits to be asked for a body sends none before.
        let is_coming = !request.headers().contains_key(header::EXPECT);
        idle.await_request(request.body().is_end_stream());
        request.map(|body| Body::new(Self { body: Body::new(body), is_coming, idle }))
    }
}

impl HttpBody for RequestBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        self.is_coming = true;
        let frame = ready!(Pin::new(&mut self.body).poll_frame(context));
        self.idle.await_request(frame.is_none() || self.body.is_end_stream());
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

impl Drop for RequestBody {
    fn drop(&mut self) {
        let Ok(runtime) = Handle::try_current() else { return };
        if self.is_coming && !self.body.is_end_stream() {
            let mut body = mem::take(&mut self.body);
            let rest = async move { while let Some(Ok(_)) = body.frame().await {} };
            runtime.spawn(timeout(limits::BODY_TIMEOUT, rest));
        }
    }
}

/// The body of an answer, after whose last byte the next request is awaited.
pub(crate) struct ResponseBody {
    body: Body,
    idle: IdleClock,
}

impl ResponseBody {
    /// An answer with such a body.
    pub(crate) fn of(answer: Response, idle: IdleClock) -> Response {
        answer.map(|body| Body::new(Self { body, idle }))
    }
}

impl HttpBody for ResponseBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        Pin::new(&mut self.body).poll_frame(context)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

impl Drop for ResponseBody {
    fn drop(&mut self) {
        self.idle.await_request(false);
    }
}
