//! The streams of a connection, carried by a task of their own.
//!
//! libp2p asks every protocol of a connection for news whenever the connection's task wakes. If that task also carried
//! the bytes, each vote on a link would wake it, at both ends, and the asking would cost as much as the sending. This
//! way it wakes when a stream opens, when the connection ends, and for what its own protocols read.

use std::{
    future::{self, Ready, poll_fn},
    io,
    pin::Pin,
    task::{Context, Poll, ready},
};

use libp2p::{
    core::{
        muxing::{StreamMuxer, StreamMuxerEvent},
        upgrade::{InboundConnectionUpgrade, OutboundConnectionUpgrade, UpgradeInfo},
    },
    futures::{AsyncRead, AsyncWrite, FutureExt as _},
};
use tokio::{
    sync::{mpsc, oneshot},
    task::JoinSet,
};
use yamux::{Config, Connection, ConnectionError, Mode, Stream};

use crate::limits::{CONNECTION_WINDOW_BYTES, STREAMS};

/// The wish for a new stream, and where it goes.
type Order = oneshot::Sender<Stream>;

/// What libp2p's own Yamux is to a peer. That one cannot be set, and lets a peer fill a gibibyte.
#[derive(Clone, Copy)]
pub(crate) struct Yamux;

impl UpgradeInfo for Yamux {
    type Info = &'static str;
    type InfoIter = [Self::Info; 1];

    fn protocol_info(&self) -> Self::InfoIter {
        ["/yamux/1.0.0"]
    }
}

impl<C: AsyncRead + AsyncWrite + Send + Unpin + 'static> InboundConnectionUpgrade<C> for Yamux {
    type Output = Multiplexer;
    type Error = !;
    type Future = Ready<Result<Multiplexer, !>>;

    fn upgrade_inbound(self, socket: C, _: Self::Info) -> Self::Future {
        future::ready(Ok(Multiplexer::start(socket, Mode::Server)))
    }
}

impl<C: AsyncRead + AsyncWrite + Send + Unpin + 'static> OutboundConnectionUpgrade<C> for Yamux {
    type Output = Multiplexer;
    type Error = !;
    type Future = Ready<Result<Multiplexer, !>>;

    fn upgrade_outbound(self, socket: C, _: Self::Info) -> Self::Future {
        future::ready(Ok(Multiplexer::start(socket, Mode::Client)))
    }
}

/// What libp2p has of a connection. The task ends when this is dropped.
pub(crate) struct Multiplexer {
    inbound: mpsc::Receiver<Stream>,
    /// None once the connection is to be closed.
    orders: Option<mpsc::Sender<Order>>,
    ordered: Option<oneshot::Receiver<Stream>>,
    task: JoinSet<yamux::Result<()>>,
}

impl Multiplexer {
    /// Has a task of the current runtime carry streams over `socket`.
    fn start(socket: impl AsyncRead + AsyncWrite + Send + Unpin + 'static, mode: Mode) -> Self {
        let mut config = Config::default();
        config.set_max_num_streams(STREAMS).set_max_connection_receive_window(Some(CONNECTION_WINDOW_BYTES));
        // A connection has no more streams than that, so there is room for each.
        let (opened, inbound) = mpsc::channel(STREAMS);
        let (orders, taken) = mpsc::channel(1);
        let mut task = JoinSet::new();
        task.spawn(carry(Connection::new(socket, config, mode), opened, taken));
        Self { inbound, orders: Some(orders), ordered: None, task }
    }

    /// How the task has ended.
    fn poll_end(&mut self, cx: &mut Context<'_>) -> Poll<yamux::Result<()>> {
        self.task.poll_join_next(cx).map(|ended| ended.transpose().map_err(io::Error::from)?.unwrap_or(Ok(())))
    }

    /// Why the connection gives no more streams.
    fn poll_failure<T>(&mut self, cx: &mut Context<'_>) -> Poll<yamux::Result<T>> {
        self.poll_end(cx).map(|ended| ended.and(Err(ConnectionError::Closed)))
    }
}

impl StreamMuxer for Multiplexer {
    type Substream = Stream;
    type Error = ConnectionError;

    fn poll_inbound(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<yamux::Result<Stream>> {
        ready!(self.inbound.poll_recv(cx)).map_or_else(|| self.poll_failure(cx), |stream| Poll::Ready(Ok(stream)))
    }

    fn poll_outbound(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<yamux::Result<Stream>> {
        let own = self.get_mut();
        let ordered = own.ordered.get_or_insert_with(|| {
            let (order, ordered) = oneshot::channel();
            // An order that nobody takes is dropped, which is its answer.
            drop(own.orders.as_ref().map(|orders| orders.try_send(order)));
            ordered
        });
        let answer = ready!(ordered.poll_unpin(cx));
        own.ordered = None;
        answer.map_or_else(|_| own.poll_failure(cx), |stream| Poll::Ready(Ok(stream)))
    }

    fn poll_close(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<yamux::Result<()>> {
        self.orders = None;
        self.poll_end(cx)
    }

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<yamux::Result<StreamMuxerEvent>> {
        self.poll_failure(cx)
    }
}

/// Moves the bytes of all streams, and hands over new ones, until the orders end.
async fn carry(
    mut connection: Connection<impl AsyncRead + AsyncWrite + Unpin>,
    opened: mpsc::Sender<Stream>,
    mut orders: mpsc::Receiver<Order>,
) -> yamux::Result<()> {
    let mut order: Option<Order> = None;
    let carrying = poll_fn(|cx| -> Poll<yamux::Result<()>> {
        loop {
            match orders.poll_recv(cx) {
                Poll::Ready(Some(next)) => order = Some(next),
                Poll::Ready(None) => return Poll::Ready(Ok(())),
                Poll::Pending => {
                    if order.is_some()
                        && let Poll::Ready(stream) = connection.poll_new_outbound(cx)?
                    {
                        drop(order.take().map(|order| order.send(stream)));
                    }
                    // Yamux does all its work while it is asked for the next stream of the peer.
                    let stream = ready!(connection.poll_next_inbound(cx)).ok_or(ConnectionError::Closed)??;
                    drop(opened.try_send(stream));
                }
            }
        }
    });
    carrying.await?;
    poll_fn(|cx| connection.poll_close(cx)).await
}

#[cfg(test)]
mod tests {
    use std::{
        sync::{
            Arc,
            atomic::{AtomicUsize, Ordering},
        },
        task::{Wake, Waker},
        time::Duration,
    };

    use libp2p::{
        Transport as _,
        core::{
            Endpoint,
            muxing::{StreamMuxerBox, StreamMuxerExt as _, SubstreamBox},
            transport::{DialOpts, ListenerId, PortUse},
        },
        futures::{AsyncReadExt as _, AsyncWriteExt as _, StreamExt as _},
        tcp,
    };
    use tokio::{
        net::{TcpListener, TcpStream},
        time::{sleep, timeout},
    };

    use super::*;
    use crate::{
        identity::Identity,
        transport::{multiaddr, transport},
    };

    /// Only ends a test that would hang.
    const PATIENCE: Duration = Duration::from_secs(60);

    /// Both ends of a connection, as libp2p gets them.
    async fn connection() -> (StreamMuxerBox, StreamMuxerBox) {
        let [mut one, mut other] = [1, 2].map(|seed| transport(&Identity::from_secret([seed; 32]).unwrap()).unwrap());
        other.listen_on(ListenerId::next(), multiaddr("127.0.0.1:0".parse().unwrap())).unwrap();
        let address = other.select_next_some().await.into_new_address().unwrap();
        let dialled = one.dial(address, DialOpts { role: Endpoint::Dialer, port_use: PortUse::New }).unwrap();
        let accepted = async { other.select_next_some().await.into_incoming().unwrap().0.await };
        let ((_, one), (_, other)) = tokio::try_join!(dialled, accepted).unwrap();
        (one, other)
    }

    /// Both ends of a stream that `one` opens.
    async fn stream(one: &mut StreamMuxerBox, other: &mut StreamMuxerBox) -> (SubstreamBox, SubstreamBox) {
        let mut near = poll_fn(|cx| one.poll_outbound_unpin(cx)).await.unwrap();
        near.write_all(b"!").await.unwrap();
        let mut far = timeout(PATIENCE, poll_fn(|cx| other.poll_inbound_unpin(cx))).await.unwrap().unwrap();
        far.read_exact(&mut [0]).await.unwrap();
        (near, far)
    }

    #[derive(Default)]
    struct Wakes(AtomicUsize);

    impl Wake for Wakes {
        fn wake(self: Arc<Self>) {
            self.0.fetch_add(1, Ordering::Relaxed);
        }
    }

    #[tokio::test]
    async fn bytes_cross_a_stream_and_libp2p_is_not_woken() {
        let (mut one, mut other) = connection().await;
        let (mut near, mut far) = stream(&mut one, &mut other).await;
        let wakes = Arc::new(Wakes::default());
        let waker = Waker::from(Arc::clone(&wakes));
        for end in [&mut one, &mut other] {
            let cx = &mut Context::from_waker(&waker);
            assert!(end.poll_unpin(cx).is_pending() && end.poll_inbound_unpin(cx).is_pending());
        }
        // More than the peer takes before it has granted room.
        let (sent, mut came) = (vec![7; 1 << 20], vec![0; 1 << 20]);
        let crossing = async { tokio::try_join!(near.write_all(&sent), far.read_exact(&mut came)) };
        timeout(PATIENCE, crossing).await.unwrap().unwrap();
        assert_eq!((came == sent, wakes.0.load(Ordering::Relaxed)), (true, 0));
    }

    #[tokio::test]
    async fn a_connection_that_is_closed_or_dropped_ends_at_the_peer() {
        for is_closed in [true, false] {
            let (mut one, mut other) = connection().await;
            let (_near, mut far) = stream(&mut one, &mut other).await;
            let ending = async {
                if is_closed {
                    one.close().await.unwrap()
                } else {
                    drop(one)
                }
                poll_fn(|cx| other.poll_unpin(cx)).await.unwrap_err();
                poll_fn(|cx| other.poll_inbound_unpin(cx)).await.unwrap_err();
                poll_fn(|cx| other.poll_outbound_unpin(cx)).await.unwrap_err();
                far.read(&mut [0]).await.unwrap()
            };
            assert_eq!(timeout(PATIENCE, ending).await, Ok(0), "closed: {is_closed}");
        }
    }

    /// Both ends of a connection, the first of which takes the other to be on another continent.
    async fn long_connection() -> (StreamMuxerBox, StreamMuxerBox) {
        const ROUND_TRIP: Duration = Duration::from_millis(500);
        let start = |socket: TcpStream, mode| {
            socket.set_nodelay(true).unwrap();
            StreamMuxerBox::new(Multiplexer::start(tcp::tokio::TcpStream(socket), mode))
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let one = start(TcpStream::connect(listener.local_addr().unwrap()).await.unwrap(), Mode::Client);
        let (other, _) = listener.accept().await.unwrap();
        // The first thing that Yamux sends is the probe by which it measures the distance.
        other.peek(&mut [0]).await.unwrap();
        sleep(ROUND_TRIP).await;
        (one, start(other, Mode::Server))
    }

    #[tokio::test]
    async fn a_distant_peer_may_send_ahead_of_what_is_read_up_to_a_bound() {
        let (mut one, mut other) = long_connection().await;
        let (mut reading, mut writing) = stream(&mut one, &mut other).await;
        let (sent, mut came) = (vec![7; 1 << 20], vec![0; 1 << 20]);
        // Without a bound, the window would double until it held half of this.
        for _ in 0..256 {
            tokio::try_join!(writing.write_all(&sent), reading.read_exact(&mut came)).unwrap();
        }
        let (mut unread, mut before) = (0_usize, None);
        while before.replace(unread) != Some(unread) {
            // What is on its way has arrived once a further stream has gone there, and one has come back.
            drop((stream(&mut one, &mut other).await, stream(&mut other, &mut one).await));
            while let Some(written) = writing.write(&sent).now_or_never() {
                unread = unread.saturating_add(written.unwrap());
            }
        }
        assert!((sent.len()..=CONNECTION_WINDOW_BYTES).contains(&unread), "{unread}");
    }
}
