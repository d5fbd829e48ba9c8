//! The two ends of a lane. Its frames are those of `exchange`: a length, then so many bytes.
//!
//! Nothing is dropped on the way in: whoever sends more than its budget is read no faster, and fills its own queue.

use std::{io, sync::Arc};

use libp2p::{
    Stream,
    futures::{AsyncWrite, AsyncWriteExt as _, io::BufWriter},
};
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch},
    time::{Instant, sleep_until},
};

use crate::{
    bucket::Bucket,
    event::{Delivery, Event, MessageId},
    exchange::{read_frame, write_frame},
    handle::{Counters, count},
    identity::PeerName,
    limits::Budget,
    topic::Topic,
};

/// The frames that wait to be written to a stream.
pub(super) struct Outgoing {
    frames: mpsc::Sender<(Arc<Vec<u8>>, OwnedSemaphorePermit)>,
    bytes: Arc<Semaphore>,
}

impl Outgoing {
    /// A queue, and the work of writing it to `stream`.
    pub(super) fn to(stream: impl AsyncWrite + Unpin, budget: Budget) -> (Self, impl Future<Output = io::Result<()>>) {
        let (frames, mut waiting) = mpsc::channel::<(Arc<Vec<u8>>, _)>(budget.peer_queue);
        let writing = async move {
            // Frames that wait, such as a proposal and its vote, then cross the network together.
            let mut stream = BufWriter::new(stream);
            while let Some((frame, _permit)) = waiting.recv().await {
                write_frame(&mut stream, &frame, budget.message_bytes).await?;
                if waiting.is_empty() {
                    stream.flush().await?;
                }
            }
            Ok(())
        };
        (Self { frames, bytes: Arc::new(Semaphore::new(budget.author_queue_bytes)) }, writing)
    }

    /// Whether there was room for the frame.
    pub(super) fn push(&self, frame: &Arc<Vec<u8>>) -> bool {
        let bytes = u32::try_from(frame.len()).unwrap_or(u32::MAX);
        let permit = Arc::clone(&self.bytes).try_acquire_many_owned(bytes);
        permit.is_ok_and(|permit| self.frames.try_send((Arc::clone(frame), permit)).is_ok())
    }
}

/// A stream that is read no faster than a budget allows.
struct Incoming {
    stream: Stream,
    budget: Budget,
    rate: Bucket,
}

impl Incoming {
    fn new(stream: Stream, budget: Budget) -> Self {
        let rate = Bucket::new(budget.received_bytes_per_second, budget.received_burst_bytes, Instant::now());
        Self { stream, budget, rate }
    }

    async fn next(&mut self) -> io::Result<Vec<u8>> {
        if let Some(free) = self.rate.free_at(Instant::now()) {
            sleep_until(free).await;
        }
        let frame = read_frame(&mut self.stream, self.budget.message_bytes).await?;
        self.rate.owe(Instant::now(), self.budget.cost(frame.len()));
        Ok(frame)
    }
}

/// Where the messages of one author and topic go.
pub(crate) struct Inbox {
    pub(crate) author: PeerName,
    pub(crate) topic: Topic,
    /// The bytes of the author that may still wait for the node, gossiped ones too.
    pub(crate) room: Arc<Semaphore>,
    pub(crate) node: mpsc::Sender<Delivery>,
    pub(crate) counters: Arc<Counters>,
}

/// Hands the messages of a stream to the node.
pub(super) async fn read_messages(stream: Stream, inbox: Inbox) -> io::Result<()> {
    let Inbox { author, topic, room, node, counters } = inbox;
    let mut incoming = Incoming::new(stream, Budget::of(topic));
    loop {
        let bytes = incoming.next().await?;
        let cost = u32::try_from(incoming.budget.cost(bytes.len())).unwrap_or(u32::MAX);
        let Ok(permit) = Arc::clone(&room).acquire_many_owned(cost).await else { return Ok(()) };
        let Ok(place) = node.reserve().await else { return Ok(()) };
        count(&counters.topics.of(topic).delivered);
        let event = Event::Message { topic, author, bytes, id: MessageId { topic, forwarder: author, gossip: None } };
        place.send(Delivery { event, _permit: permit });
    }
}

/// Writes what `latest` holds, and again whenever that changes. What is outdated before its turn is left out.
pub(super) async fn write_news(
    stream: impl AsyncWrite + Unpin,
    budget: Budget,
    mut latest: watch::Receiver<Arc<Vec<u8>>>,
) -> io::Result<()> {
    let mut stream = BufWriter::new(stream);
    latest.mark_changed();
    while latest.changed().await.is_ok() {
        let frame = Arc::clone(&latest.borrow_and_update());
        write_frame(&mut stream, &frame, budget.message_bytes).await?;
        stream.flush().await?;
    }
    Ok(())
}

/// Hands on each frame of a stream, with where it is `from`.
pub(super) async fn read_news<F: Copy>(
    stream: Stream,
    budget: Budget,
    (from, news): (F, mpsc::Sender<(F, Vec<u8>)>),
) -> io::Result<()> {
    let mut incoming = Incoming::new(stream, budget);
    while news.send((from, incoming.next().await?)).await.is_ok() {}
    Ok(())
}

#[cfg(test)]
mod tests {
    use libp2p::futures::{FutureExt as _, io::AllowStdIo};

    use super::*;

    /// A stream that keeps each write apart.
    struct Writes<'a>(&'a mut Vec<Vec<u8>>);

    impl io::Write for Writes<'_> {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.push(bytes.to_vec());
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn frames_that_wait_leave_together_and_wait_for_no_further_one() {
        let mut writes = Vec::new();
        let (lane, writing) = Outgoing::to(AllowStdIo::new(Writes(&mut writes)), Budget::of(Topic::Agreement));
        let mut writing = Box::pin(writing);
        for frames in [["proposal", "vote"].as_slice(), &["later"]] {
            assert!(frames.iter().all(|frame| lane.push(&Arc::new(frame.as_bytes().to_vec()))));
            assert!(writing.as_mut().now_or_never().is_none());
        }
        drop(writing);
        assert_eq!(writes, [b"\0\0\0\x08proposal\0\0\0\x04vote".as_slice(), b"\0\0\0\x05later"]);
    }

    #[test]
    fn of_news_the_latest_leaves_and_once_only() {
        let (mut writes, latest) = (Vec::new(), watch::Sender::new(Arc::new(b"first".to_vec())));
        let stream = AllowStdIo::new(Writes(&mut writes));
        let mut writing = Box::pin(write_news(stream, Budget::of(Topic::Agreement), latest.subscribe()));
        for news in [[].as_slice(), &["outdated", "last"], &[]] {
            news.iter().for_each(|frame| drop(latest.send_replace(Arc::new(frame.as_bytes().to_vec()))));
            assert!(writing.as_mut().now_or_never().is_none());
        }
        drop(writing);
        assert_eq!(writes, [b"\0\0\0\x05first".as_slice(), b"\0\0\0\x04last"]);
    }
}
