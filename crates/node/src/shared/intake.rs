//! The way of members' records into the loop, and what happens there when they are too many.
//!
//! First senders are slowed down, which costs nothing. If they do not wait for their answers, the node says that it is
//! overloaded, and their batches are turned away before they are verified.

use std::{sync::Arc, time::Duration};

use plenary_core::VerifiedRecord;
use plenary_rpc::view::{Submission, ViewError};
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot, watch},
    time::timeout,
};

/// Records that members have sent and the loop has not looked at yet.
const QUEUE: usize = 4_096;

/// While so many records wait for a block, a member's is held up. It is enough for the next two blocks, and less than
/// other nodes keep, who thus have what a block names.
pub(crate) const CROWDED: usize = 3_072;

/// Not for longer, since another node may have crowded this one with records that no block takes.
const HELD_UP_MAX: Duration = Duration::from_secs(1);

/// With so many records in that queue or held up before it, a crowded node is overloaded.
const OVERLOADED: usize = 512;

/// What became of each of some records that were sent in.
pub(crate) type Admissions = Vec<Result<Submission, ViewError>>;

/// Records that were sent in together, and where to say what became of them.
pub(crate) struct Submit {
    /// The records; their signatures have been verified.
    pub(crate) records: Vec<VerifiedRecord>,
    /// Where the answer goes.
    pub(crate) answer: oneshot::Sender<Admissions>,
    _room: OwnedSemaphorePermit,
}

/// The senders' end of that way.
pub(crate) struct Intake {
    queue: mpsc::Sender<Submit>,
    /// How many more records may be in the queue, or held up before it.
    room: Arc<Semaphore>,
    is_crowded: watch::Sender<bool>,
}

impl Intake {
    /// Both ends.
    pub(crate) fn new() -> (Self, mpsc::Receiver<Submit>) {
        let (queue, submitted) = mpsc::channel(QUEUE);
        (Self { queue, room: Arc::new(Semaphore::new(QUEUE)), is_crowded: watch::Sender::new(false) }, submitted)
    }

    /// Takes note of how many records wait for a block.
    pub(crate) fn note_waiting(&self, waiting: usize) {
        let is_crowded = CROWDED <= waiting;
        self.is_crowded.send_if_modified(|was| std::mem::replace(was, is_crowded) != is_crowded);
    }

    /// Whether more records come than blocks take, although their senders are held up.
    pub(crate) fn is_overloaded(&self) -> bool {
        *self.is_crowded.borrow() && OVERLOADED <= QUEUE.saturating_sub(self.room.available_permits())
    }

    /// Gives records to the loop, and waits until it has looked at them.
    pub(crate) async fn submit(&self, records: &[VerifiedRecord]) -> Result<Admissions, ViewError> {
        // A full queue is answered at once, so that nobody waits behind a flood.
        let count = u32::try_from(records.len()).map_err(|_| ViewError::Full)?;
        let room = Arc::clone(&self.room).try_acquire_many_owned(count).map_err(|_| ViewError::Full)?;
        if *self.is_crowded.borrow() {
            drop(timeout(HELD_UP_MAX, self.is_crowded.subscribe().wait_for(|is_crowded| !is_crowded)).await);
        }
        let (answer, answered) = oneshot::channel();
        self.queue.try_send(Submit { records: records.to_vec(), answer, _room: room }).map_err(|_| ViewError::Full)?;
        answered.await.map_err(|_| ViewError::Stopped)
    }
}

#[cfg(test)]
mod tests {
    use std::{
        pin::{Pin, pin},
        task::{Context, Waker},
    };

    use tokio::time::advance;

    use super::*;
    use crate::testing::record;

    fn waits(sent: Pin<&mut impl Future>) -> bool {
        sent.poll(&mut Context::from_waker(Waker::noop())).is_pending()
    }

    fn crowded() -> (Intake, mpsc::Receiver<Submit>) {
        let (intake, submitted) = Intake::new();
        intake.note_waiting(CROWDED);
        (intake, submitted)
    }

    #[tokio::test(start_paused = true)]
    async fn records_are_held_up_until_there_is_room_but_not_for_ever() {
        for gets_room in [true, false] {
            let ((intake, submitted), records) = (crowded(), [record("a", 1)]);
            let mut sent = pin!(intake.submit(&records));
            assert!(waits(sent.as_mut()) && submitted.is_empty());
            if gets_room {
                intake.note_waiting(CROWDED - 1)
            } else {
                advance(HELD_UP_MAX).await
            }
            assert!(waits(sent.as_mut()));
            assert_eq!(submitted.len(), 1);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_is_overloaded_while_it_is_crowded_and_holds_up_many() {
        let ((intake, _submitted), records) = (crowded(), vec![record("a", 1); OVERLOADED]);
        let (mut many, mut last) = (pin!(intake.submit(&records[1..])), Box::pin(intake.submit(&records[..1])));
        assert!(waits(many.as_mut()) && !intake.is_overloaded());
        assert!(waits(last.as_mut()) && intake.is_overloaded());
        intake.note_waiting(CROWDED - 1);
        assert!(!intake.is_overloaded(), "a burst at a node with room");
        intake.note_waiting(CROWDED);
        assert!(intake.is_overloaded());
        drop(last);
        assert!(!intake.is_overloaded(), "a sender has left");
    }
}
