//! A websocket: calls one message after the other, and what was subscribed to.
//!
//! The next message is read when the last one has been answered, and the next
//! events when the client has taken the last, so a client that does not read
//! fills its own queue and not this machine's memory.

use std::{future::ready, net::IpAddr, sync::Arc};

use axum::{
    body::Bytes,
    extract::{
        FromRequestParts as _, Request, State, WebSocketUpgrade,
        ws::{CloseFrame, Message, Utf8Bytes, WebSocket, close_code},
    },
    http::Extensions,
    response::{IntoResponse as _, Response},
};
use http_body_util::BodyExt as _;
use tokio::{
    sync::{OwnedSemaphorePermit, watch},
    time::{Instant, sleep_until},
};

use crate::{
    limits::{self, client},
    methods::events::subscription::Subscriptions,
    server::{
        connection::{Common, Stop},
        endpoint::{self, Endpoint},
        response,
        send_quota::SendQuota,
    },
};

/// The most bytes of a reason for closing, which a control frame has room for.
const REASON_BYTES_MAX: usize = 100;

/// `GET /rpc/ws`: calls over a websocket.
pub(crate) async fn open(State(endpoint): State<Arc<Endpoint>>, request: Request) -> Response {
    let (mut parts, _) = request.into_parts();
    if let Err(refusal) = endpoint::check_origin(&parts.headers) {
        return *refusal;
    }
    match WebSocketUpgrade::from_request_parts(&mut parts, &()).await {
        Ok(upgrade) => match endpoint.stream_permit() {
            Ok(permit) => answer(upgrade, endpoint, &parts.extensions, permit),
            Err(fault) => response::refuse(response::status_of(&fault), fault, None),
        },
        Err(rejection) => rejection.into_response(),
    }
}

/// Answers an upgrade, and serves the websocket, which holds its `permit` until it ends.
fn answer(
    upgrade: WebSocketUpgrade,
    endpoint: Arc<Endpoint>,
    extensions: &Extensions,
    permit: OwnedSemaphorePermit,
) -> Response {
    let (client, stop, quota) = (client::address(extensions), Stop::of(extensions), Common::quota(extensions));
    upgrade.max_message_size(limits::BODY_BYTES_MAX).max_frame_size(limits::BODY_BYTES_MAX).on_upgrade(
        move |mut socket| async move {
            let _permit = permit;
            let growth = endpoint.context.view.growth();
            let subscriptions = Subscriptions::default();
            let heard = Instant::now();
            let session = Session { endpoint, client, subscriptions, growth, stop, quota, heard, is_pinged: false };
            if let Some((code, reason)) = session.serve(&mut socket).await {
                let reason = reason.chars().take(REASON_BYTES_MAX).collect::<String>().into();
                // A client that broke the protocol may not read it.
                drop(socket.send(Message::Close(Some(CloseFrame { code, reason }))).await);
            }
        },
    )
}

/// Why the server closes a websocket: a code and its words.
type CloseReason = (u16, String);

/// The server's side of one websocket.
struct Session {
    endpoint: Arc<Endpoint>,
    client: IpAddr,
    subscriptions: Subscriptions,
    growth: watch::Receiver<u64>,
    stop: Stop,
    quota: SendQuota,
    /// When the client was heard last, or asked whether it is there.
    heard: Instant,
    is_pinged: bool,
}

impl Session {
    /// Serves until the client goes, or there is a reason to close.
    async fn serve(mut self, socket: &mut WebSocket) -> Option<CloseReason> {
        loop {
            let size = *self.growth.borrow_and_update();
            if self.subscriptions.are_behind(size) {
                self.endpoint.throttle(self.client).await;
                if let Some(notification) = self.subscriptions.read(&self.endpoint.context, size).await {
                    socket.send(Message::Text(notification.into())).await.ok()?;
                }
            }
            let is_behind = self.subscriptions.are_behind(size);
            let silent = self.heard.checked_add(limits::PING_INTERVAL).unwrap_or(self.heard);
            // In no order, so that neither calls nor events keep the other waiting.
            tokio::select! {
                message = socket.recv() => match message? {
                    Ok(message) => self.handle(socket, message).await?,
                    Err(error) => return Some((close_code::POLICY, error.to_string())),
                },
                () = ready(()), if is_behind => {}
                _ = self.growth.changed(), if !is_behind => {}
                () = sleep_until(silent) => self.ping(socket).await?,
                () = self.stop.wait() => return Some((close_code::AWAY, "the node stops".to_owned())),
            }
        }
    }

    /// Answers a message; none if the client has gone.
    async fn handle(&mut self, socket: &mut WebSocket, message: Message) -> Option<()> {
        (self.heard, self.is_pinged) = (Instant::now(), false);
        let call = match message {
            Message::Text(text) => Bytes::from(text),
            Message::Binary(bytes) => bytes,
            Message::Ping(_) | Message::Pong(_) => return Some(()),
            Message::Close(_) => return None,
        };
        let answer = self.endpoint.answer(call, self.client, &self.quota, Some(&self.subscriptions)).await;
        let answer = self.quota.hold(answer);
        let answer = answer.unwrap_or_else(|fault| response::refuse(response::status_of(&fault), fault, None));
        let Some(answer) = text(answer).await else { return Some(()) };
        // The socket sends a copy, for which the permit is held.
        let held = answer.clone();
        let sent = socket.send(Message::Text(answer)).await;
        drop(held);
        sent.ok()
    }

    /// Asks a silent client whether it is there; none if it was asked before.
    async fn ping(&mut self, socket: &mut WebSocket) -> Option<()> {
        if self.is_pinged {
            return None;
        }
        (self.heard, self.is_pinged) = (Instant::now(), true);
        socket.send(Message::Ping(Bytes::new())).await.ok()
    }
}

/// The text of an answer, if there is something to say.
async fn text(response: Response) -> Option<Utf8Bytes> {
    let body = response.into_body().collect().await.ok()?.to_bytes();
    Utf8Bytes::try_from(body).ok().filter(|text| !text.is_empty())
}
