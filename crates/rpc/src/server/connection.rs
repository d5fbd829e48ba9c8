//! Connections: how slowly a client may read, and when they end.

use std::{
    future::pending,
    io,
    net::IpAddr,
    pin::Pin,
    sync::Arc,
    task::{Context, Poll, ready},
    time::Duration,
};

use axum::http::Extensions;
use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::TcpStream,
    sync::watch,
    time::{Instant, Sleep, sleep_until},
};

use crate::{
    limits::{
        self, client,
        quota::{Permit, Quota},
    },
    server::{idle::IdleClock, send_quota::SendQuota},
};

/// A connection that ends when its client does not take what is sent to it.
///
/// It holds its permit until it is gone, also when it has become a websocket.
///
/// Timeouts for a stream, such as those of `tokio-io-timeout`, begin anew with each byte: they would wait for ever for a
/// client that takes one now and then.
#[derive(Debug)]
pub(crate) struct Connection {
    stream: TcpStream,
    /// How long the client may still keep the server waiting.
    patience: Duration,
    /// Since when it does, and when the patience ends.
    waiting: Option<(Instant, Pin<Box<Sleep>>)>,
    /// Since when it waits for its client.
    pub(crate) idle: IdleClock,
    /// Its part of all connections.
    pub(crate) permit: Permit<IpAddr>,
}

impl Connection {
    /// A connection with its permit.
    pub(crate) fn new(stream: TcpStream, permit: Permit<IpAddr>) -> Self {
        Self { stream, patience: limits::WRITE_STALL, waiting: None, idle: IdleClock::new(), permit }
    }

    /// Passes on a write. Waiting uses up patience and bytes restore it, so that a client which reads too slowly is cut as well.
    fn watch(&mut self, written: Poll<io::Result<usize>>, context: &mut Context<'_>) -> Poll<io::Result<usize>> {
        let now = Instant::now();
        if let Poll::Ready(written) = written {
            self.idle.await_reading(None);
            let waited = self.waiting.take().map_or_default(|(since, _)| now.saturating_duration_since(since));
            let restored = written.as_ref().map_or_default(|bytes| slowest(*bytes));
            self.patience = self.patience.saturating_sub(waited).saturating_add(restored).min(limits::WRITE_STALL);
            return Poll::Ready(written);
        }
        let end = now.checked_add(self.patience).unwrap_or(now);
        let (since, end) = self.waiting.get_or_insert_with(|| (now, Box::pin(sleep_until(end))));
        self.idle.await_reading(Some(*since));
        ready!(end.as_mut().poll(context));
        Poll::Ready(Err(io::ErrorKind::TimedOut.into()))
    }
}

/// How long so many bytes may take.
fn slowest(bytes: usize) -> Duration {
    let bytes = u64::try_from(bytes).unwrap_or(u64::MAX);
    Duration::from_micros(bytes.saturating_mul(1_000_000).checked_div(limits::BYTES_PER_SECOND_MIN).unwrap_or_default())
}

impl AsyncRead for Connection {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl AsyncWrite for Connection {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.watch(written, context)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffers: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write_vectored(context, buffers);
        self.watch(written, context)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}

/// What the requests of one connection have in common.
pub(crate) struct Common {
    pub(crate) stop: Stop,
    pub(crate) quota: SendQuota,
}

impl Common {
    /// That of the connection that a request came over; none if no server has brought it.
    fn of(extensions: &Extensions) -> Option<&Self> {
        extensions.get::<Arc<Self>>().map(Arc::as_ref)
    }

    /// The quota of the connection that a request came over.
    pub(crate) fn quota(extensions: &Extensions) -> SendQuota {
        let alone = || SendQuota::new(Quota::new(limits::SENDING_BYTES_MAX), client::address(extensions));
        Self::of(extensions).map_or_else(alone, |common| common.quota.clone())
    }
}

/// Tells what is open for long that the server stops, and waits for whatever keeps one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stop(pub(crate) Option<watch::Receiver<()>>);

impl Stop {
    /// The one of the connection that a request came over.
    pub(crate) fn of(extensions: &Extensions) -> Self {
        Common::of(extensions).map_or_default(|common| common.stop.clone())
    }

    /// Waits until the server stops.
    pub(crate) async fn wait(&mut self) {
        match &mut self.0 {
            // It ends with the server as well.
            Some(stopped) => drop(stopped.changed().await),
            None => pending().await,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future::poll_fn;

    use tokio::{io::AsyncReadExt as _, net::TcpListener};

    use super::*;

    #[tokio::test]
    async fn a_client_that_does_not_read_is_idle() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut client = TcpStream::connect(listener.local_addr().unwrap()).await.unwrap();
        let (stream, peer) = listener.accept().await.unwrap();
        let mut connection = Connection::new(stream, Quota::new(1).try_acquire(peer.ip(), 1, 1).unwrap());
        assert!(connection.idle.idle_since().is_some());
        connection.idle.await_request(true);
        let (part, mut sent) = ([0; 64 << 10], 0);
        while let Poll::Ready(written) =
            poll_fn(|context| Poll::Ready(Pin::new(&mut connection).poll_write(context, &part))).await
        {
            assert_eq!(connection.idle.idle_since(), None);
            sent += written.unwrap();
        }
        assert!(connection.idle.idle_since().is_some());
        client.read_exact(&mut vec![0; sent]).await.unwrap();
        assert!(poll_fn(|context| Pin::new(&mut connection).poll_write(context, &part)).await.is_ok());
        assert_eq!(connection.idle.idle_since(), None);
    }
}
