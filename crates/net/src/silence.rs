//! A socket that fails once nothing has come from its peer for long.
//!
//! Whether a probe is answered in time does not tell a dead peer from a full line, on which it waits behind all else.
//! To close connections then loses what they carry, and has messages passed on instead, which fills more lines.

use std::{
    io,
    pin::Pin,
    task::{Context, Poll, ready},
};

use libp2p::futures::{AsyncRead, AsyncWrite, FutureExt as _};
use tokio::time::{Instant, Sleep, sleep};

use crate::limits::SILENCE_TIME;

/// A socket, and when it last had bytes.
pub(crate) struct Watched<S> {
    socket: S,
    heard: Instant,
    /// Set anew when it ends, and not for each read.
    timer: Pin<Box<Sleep>>,
}

impl<S: Unpin> Watched<S> {
    pub(crate) fn new(socket: S) -> Self {
        Self { socket, heard: Instant::now(), timer: Box::pin(sleep(SILENCE_TIME)) }
    }

    /// What a call comes to that has to wait. Writes end so too, since Yamux reads nothing while it owes an answer.
    fn poll_silence<T>(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<T>> {
        loop {
            ready!(self.timer.poll_unpin(cx));
            match self.heard.checked_add(SILENCE_TIME).filter(|end| self.timer.deadline() < *end) {
                Some(end) => self.timer.as_mut().reset(end),
                None => return Poll::Ready(Err(io::ErrorKind::TimedOut.into())),
            }
        }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Watched<S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &mut [u8]) -> Poll<io::Result<usize>> {
        let Poll::Ready(read) = Pin::new(&mut self.socket).poll_read(cx, bytes) else { return self.poll_silence(cx) };
        self.heard = Instant::now();
        Poll::Ready(read)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Watched<S> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.socket).poll_write(cx, bytes);
        if written.is_ready() { written } else { self.poll_silence(cx) }
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_flush(cx)
    }

    fn poll_close(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_close(cx)
    }
}
