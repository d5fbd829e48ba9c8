//! C2SP tlog-witness v1.0.0 over HTTP, both ends: what waits for the heads of a log, and what sends them.
//!
//! Its one call is `POST …/add-checkpoint`. `Answer` has a variant for each status.

use std::sync::Arc;

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
    routing,
};
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::body::Bytes;
use plenary_core::{AddCheckpoint, Cosignature, add_checkpoint::ADD_CHECKPOINT_BYTES_MAX};
use thiserror::Error;
use tokio::{
    sync::Semaphore,
    time::{Instant, timeout},
};

use crate::{
    client::address::Address,
    limits::{
        self, client,
        rate::{Rate, RateLimiter},
    },
    server::{body, response},
};

/// The media type of a size.
const SIZE: &str = "text/x.tlog.size";

/// The call, after the address of the witness.
const CALL: &str = "/add-checkpoint";

/// The longest request, in bytes: there is room for sixteen signatures of the longest kinds that others make.
const REQUEST_BYTES_MAX: usize = ADD_CHECKPOINT_BYTES_MAX + (128 << 10);

/// What a witness makes of a head.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Answer {
    /// It has cosigned the head (200).
    Cosigned(Vec<Cosignature>),
    /// It cannot read what was sent, or the old size is larger than the new one (400).
    Malformed(String),
    /// Nobody whom it knows of this log has signed the head (403).
    NotSigned(String),
    /// It does not know the log (404).
    OtherLog,
    /// The size that it has cosigned last is this one, and not the old one; or it was another root (409).
    Differs {
        /// The size.
        size: u64,
    },
    /// The path does not lead from the old size to the head (422).
    NotGrown,
    /// It cannot answer now (any other status).
    Unable(String),
}

/// Decides on heads, one after the other; it may block.
pub type Judge = Arc<dyn Fn(&AddCheckpoint) -> Answer + Send + Sync>;

struct Door {
    judge: Judge,
    limiter: RateLimiter,
    turn: Arc<Semaphore>,
}

/// The route of a witness; `server::serve` guards it as it does a node's.
pub fn router(judge: Judge, rate: Rate) -> Router {
    let door = Door { judge, limiter: RateLimiter::new(rate), turn: Arc::new(Semaphore::new(1)) };
    Router::new().route(CALL, routing::post(add)).with_state(Arc::new(door))
}

async fn add(State(door): State<Arc<Door>>, request: Request) -> Response {
    let (parts, body) = request.into_parts();
    let client = client::address(&parts.extensions);
    if let Err(wait) = door.limiter.take(client, 1, Instant::now()) {
        let seconds = wait.as_millis().div_ceil(1_000).max(1).to_string();
        let mut response = text(StatusCode::TOO_MANY_REQUESTS, format!("wait {seconds} s\n"));
        response.headers_mut().extend(HeaderValue::from_str(&seconds).ok().map(|value| (header::RETRY_AFTER, value)));
        return response;
    }
    let body = match body::read(body, REQUEST_BYTES_MAX).await {
        Ok(body) => body,
        Err(error) => return text(error.status(), format!("{error}\n")),
    };
    let growth = str::from_utf8(&body).map_err(|_| "the body is no text".to_owned());
    match growth.and_then(|text| AddCheckpoint::readings(text).map_err(|error| error.to_string())) {
        Ok(growth) => door.judge(growth).await.into_response(),
        Err(fault) => Answer::Malformed(fault).into_response(),
    }
}

impl Door {
    async fn judge(&self, readings: Vec<AddCheckpoint>) -> Answer {
        let busy = || Answer::Unable("too many heads wait".to_owned());
        let Ok(Ok(turn)) = timeout(limits::REQUEST_TIMEOUT, Arc::clone(&self.turn).acquire_owned()).await else {
            return busy();
        };
        let judge = Arc::clone(&self.judge);
        let judged = tokio::task::spawn_blocking(move || {
            let mut answer = Answer::OtherLog;
            for reading in &readings {
                answer = judge(reading);
                if !matches!(answer, Answer::NotSigned(_)) {
                    break;
                }
            }
            // Held until the end, even if the client has gone.
            drop(turn);
            answer
        });
        judged.await.unwrap_or_else(|_| busy())
    }
}

impl IntoResponse for Answer {
    fn into_response(self) -> Response {
        match self {
            Self::Cosigned(lines) => text(StatusCode::OK, lines.iter().map(|line| format!("{line}\n")).collect()),
            Self::Malformed(why) => text(StatusCode::BAD_REQUEST, format!("{why}\n")),
            Self::NotSigned(why) => text(StatusCode::FORBIDDEN, format!("{why}\n")),
            Self::OtherLog => text(StatusCode::NOT_FOUND, "this witness does not know the log\n".to_owned()),
            Self::Differs { size } => {
                let mut response = text(StatusCode::CONFLICT, format!("{size}\n"));
                response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(SIZE));
                response
            }
            Self::NotGrown => {
                let why = "the path does not lead from the old size to this head\n";
                text(StatusCode::UNPROCESSABLE_ENTITY, why.to_owned())
            }
            Self::Unable(why) => text(StatusCode::SERVICE_UNAVAILABLE, format!("{why}\n")),
        }
    }
}

fn text(status: StatusCode, text: String) -> Response {
    let mut response = (status, text).into_response();
    response::harden(response.headers_mut());
    response
}

/// Why a witness gave no answer.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum AskError {
    /// The address is not one that this client can use.
    #[error("{0:?} is not an address such as http://witness.example:8700")]
    Address(String),
    /// Nothing answers there.
    #[error("nothing answers there")]
    Unreachable,
    /// The witness took too long.
    #[error("no answer came within {} s", limits::WITNESS_TIMEOUT.as_secs())]
    TimedOut,
    /// What answers is no witness.
    #[error("what answers there is no witness")]
    Protocol,
}

/// Sends a head to the witness at `url`, over a connection of its own.
///
/// What it answers is its word alone: the caller checks the cosignature.
pub async fn ask(url: &str, growth: &AddCheckpoint) -> Result<Answer, AskError> {
    timeout(limits::WITNESS_TIMEOUT, exchange(url, growth)).await.unwrap_or(Err(AskError::TimedOut))
}

async fn exchange(url: &str, growth: &AddCheckpoint) -> Result<Answer, AskError> {
    let wrong = || AskError::Address(url.to_owned());
    // TLS would add nothing here, and what it needs can lapse: docs/decisions/0013-witnesses.md.
    let (address, path) = Address::parse(url).filter(|(address, _)| !address.is_secure).ok_or_else(wrong)?;
    let request = hyper::Request::post(format!("{}{CALL}", path.trim_end_matches('/')))
        .header(header::HOST, address.authority())
        .body(Full::new(Bytes::from(growth.to_string())))
        .map_err(|_| wrong())?;
    let mut sender = address.connect().await.map_err(|_| AskError::Unreachable)?;
    let (parts, body) = sender.send_request(request).await.map_err(|_| AskError::Protocol)?.into_parts();
    let body = Limited::new(body, limits::WITNESS_BYTES_MAX).collect().await.map_err(|_| AskError::Protocol)?;
    let text = String::from_utf8(body.to_bytes().to_vec()).map_err(|_| AskError::Protocol)?;
    let said = || text.trim_end().to_owned();
    Ok(match parts.status {
        StatusCode::OK => Answer::Cosigned(text.lines().filter_map(|line| Cosignature::parse(line).ok()).collect()),
        StatusCode::BAD_REQUEST => Answer::Malformed(said()),
        StatusCode::FORBIDDEN => Answer::NotSigned(said()),
        StatusCode::NOT_FOUND => Answer::OtherLog,
        StatusCode::CONFLICT => Answer::Differs { size: said().parse().map_err(|_| AskError::Protocol)? },
        StatusCode::UNPROCESSABLE_ENTITY => Answer::NotGrown,
        status => Answer::Unable(format!("{status}: {}", said())),
    })
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use ed25519_dalek::SigningKey;
    use plenary_core::{Checkpoint, Digest, KeyName, LogSignature, Moment, TreeHead, checkpoint::body};
    use tokio::net::TcpListener;

    use super::*;
    use crate::server::{self, host::Hosts};

    fn growth(old: u64) -> AddCheckpoint {
        let (origin, secret) = (KeyName::parse("plenary.example/ledger").unwrap(), SigningKey::from_bytes(&[1; 32]));
        let head = TreeHead { size: 7, root: Digest::ZERO };
        let log = LogSignature::sign(&origin, &secret, &body(&origin, &head));
        AddCheckpoint { old, path: Vec::new(), checkpoint: Checkpoint { origin, head, log, cosignatures: Vec::new() } }
    }

    /// What a witness can say, by the old size that it is asked with.
    fn answer(old: u64) -> Answer {
        let (name, secret) = (KeyName::parse("a.example/witness").unwrap(), SigningKey::from_bytes(&[2; 32]));
        let line = Cosignature::sign(&name, &secret, Moment::default(), &growth(old).checkpoint.body());
        match old {
            0 => Answer::Cosigned(vec![line]),
            1 => Answer::Malformed("no".to_owned()),
            2 => Answer::NotSigned("nobody".to_owned()),
            3 => Answer::OtherLog,
            4 => Answer::Differs { size: 9 },
            5 => Answer::NotGrown,
            _ => Answer::Unable("503 Service Unavailable: busy".to_owned()),
        }
    }

    async fn serve() -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let judge: Judge = Arc::new(|growth| match growth.old {
            0..=5 => answer(growth.old),
            6.. => Answer::Unable("busy".to_owned()),
        });
        let router = Router::new().nest("/of/a", router(judge, Rate::default()));
        tokio::spawn(server::serve(listener, router, Hosts::new(port, None, "").unwrap(), pending()));
        format!("http://127.0.0.1:{port}")
    }

    #[tokio::test]
    async fn an_answer_is_heard_as_it_was_given() {
        let url = serve().await;
        for old in 0..=6 {
            assert_eq!(ask(&format!("{url}/of/a/"), &growth(old)).await, Ok(answer(old)), "{old}");
        }
        assert_eq!(ask(&url, &growth(0)).await, Ok(Answer::OtherLog));
        assert_eq!(ask("http://127.0.0.1:1", &growth(0)).await, Err(AskError::Unreachable));
        let other = "https://a.example";
        assert_eq!(ask(other, &growth(0)).await, Err(AskError::Address(other.to_owned())));
    }

    #[tokio::test]
    async fn a_body_is_a_head_and_no_longer_than_one() {
        let url = serve().await;
        let (address, _) = Address::parse(&url).unwrap();
        for (body, status) in [
            (growth(0).to_string(), StatusCode::OK),
            (growth(0).to_string().replace("old 0", "old 00"), StatusCode::BAD_REQUEST),
            (String::new(), StatusCode::BAD_REQUEST),
            ("a".repeat(REQUEST_BYTES_MAX + 1), StatusCode::PAYLOAD_TOO_LARGE),
        ] {
            let request = hyper::Request::post("/of/a/add-checkpoint").header(header::HOST, address.authority());
            let request = request.body(Full::new(Bytes::from(body))).unwrap();
            let mut sender = address.connect().await.unwrap();
            assert_eq!(sender.send_request(request).await.unwrap().status(), status);
        }
    }
}
