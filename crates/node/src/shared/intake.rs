//! The way of members' records into the loop, and what happens there when they are too many.
//!
//! First senders are slowed down, which costs nothing. If they do not wait for their answers, the node says that it is
//! overloaded, and their batches are turned away before they are verified.
//!
//! Who waits for a record's end gains nothing if the loop looks at it before the next message to the other nodes leaves.
//! Such records have a queue of their own, so that the loop is woken for several at once. Nor is their sender woken to
//! hear that they wait.

use std::{sync::Arc, time::Duration};

use plenary_core::VerifiedRecord;
use plenary_rpc::view::{Submission, ViewError};
use tokio::{
    sync::{Notify, OwnedSemaphorePermit, Semaphore, mpsc, oneshot, watch},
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

/// Once so many records that members sent were looked at in one turn of the loop, further ones wait for the next.
const AT_ONCE: usize = 32;

/// What became of each of some records that were sent in.
pub(crate) type Admissions = Vec<Result<Submission, ViewError>>;

/// Records that were sent in together, and where to say what became of them.
pub(crate) struct Submit {
    /// The records; their signatures have been verified.
    pub(crate) records: Vec<VerifiedRecord>,
    /// Where the answer goes.
    pub(crate) answer: Answer,
    _room: OwnedSemaphorePermit,
}

/// The way back to a sender.
pub(crate) struct Answer {
    admissions: oneshot::Sender<Admissions>,
    surprise: Arc<Notify>,
}

impl Answer {
    /// Says what became of the records.
    pub(crate) fn send(self, admissions: Admissions) {
        let all_wait = admissions.iter().all(|admission| matches!(admission, Ok(Submission::Pending)));
        // The member may have gone.
        drop(self.admissions.send(admissions));
        if !all_wait {
            self.surprise.notify_one();
        }
    }
}

/// Records that were given to the loop, as their sender sees them.
pub(crate) struct Handed {
    admissions: oneshot::Receiver<Admissions>,
    surprise: Arc<Notify>,
}

impl Handed {
    /// Waits until the loop has found that one of them will not wait for a block; for ever if all do.
    pub(crate) async fn surprise(&self) {
        self.surprise.notified().await;
    }

    /// Waits until the loop has looked at them.
    pub(crate) async fn admissions(self) -> Result<Admissions, ViewError> {
        self.admissions.await.map_err(|_| ViewError::Stopped)
    }
}

/// How soon a sender needs to know that its records were taken.
#[derive(Clone, Copy)]
pub(crate) enum Urgency {
    /// At once: it may send no further ones before.
    Prompt,
    /// When they leave for the other nodes: it goes on to wait for their end.
    Patient,
}

/// The loop's end of that way.
pub(crate) struct Submitted {
    prompt: mpsc::Receiver<Submit>,
    patient: mpsc::Receiver<Submit>,
}

impl Submitted {
    /// Waits for the records of one turn; while a message `is_held` for its time, a few patient ones are no reason.
    pub(crate) async fn next(&mut self, is_held: bool) -> Option<Vec<Submit>> {
        let hears_patient = !is_held || AT_ONCE <= self.patient.len();
        let first = tokio::select! {
            first = self.prompt.recv() => first,
            first = self.patient.recv(), if hears_patient => first,
        };
        first.map(|first| self.behind(first))
    }

    /// Those of one turn, if a patient sender is among them.
    pub(crate) fn take_patient(&mut self) -> Option<Vec<Submit>> {
        self.patient.try_recv().ok().map(|first| self.behind(first))
    }

    /// Whether a sender waits who is not patient.
    pub(crate) fn is_pressing(&self) -> bool {
        !self.prompt.is_empty()
    }

    /// `first`, and some that wait behind it.
    fn behind(&mut self, first: Submit) -> Vec<Submit> {
        let (mut records, mut submits) = (first.records.len(), vec![first]);
        while records < AT_ONCE
            && let Ok(submit) = self.patient.try_recv().or_else(|_| self.prompt.try_recv())
        {
            records = records.saturating_add(submit.records.len());
            submits.push(submit);
        }
        submits
    }
}

/// The senders' end of that way.
pub(crate) struct Intake {
    prompt: mpsc::Sender<Submit>,
    patient: mpsc::Sender<Submit>,
    /// How many more records may be in the queues, or held up before them.
    room: Arc<Semaphore>,
    is_crowded: watch::Sender<bool>,
}

impl Intake {
    /// Both ends.
    pub(crate) fn new() -> (Self, Submitted) {
        let (prompt, patient) = (mpsc::channel(QUEUE), mpsc::channel(QUEUE));
        let (room, is_crowded) = (Arc::new(Semaphore::new(QUEUE)), watch::Sender::new(false));
        let intake = Self { prompt: prompt.0, patient: patient.0, room, is_crowded };
        (intake, Submitted { prompt: prompt.1, patient: patient.1 })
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

    /// Gives records to the loop.
    pub(crate) async fn submit(&self, records: Vec<VerifiedRecord>, urgency: Urgency) -> Result<Handed, ViewError> {
        // A full queue is answered at once, so that nobody waits behind a flood.
        let count = u32::try_from(records.len()).map_err(|_| ViewError::Full)?;
        let room = Arc::clone(&self.room).try_acquire_many_owned(count).map_err(|_| ViewError::Full)?;
        if *self.is_crowded.borrow() {
            drop(timeout(HELD_UP_MAX, self.is_crowded.subscribe().wait_for(|is_crowded| !is_crowded)).await);
        }
        let ((sender, admissions), surprise) = (oneshot::channel(), Arc::new(Notify::new()));
        let answer = Answer { admissions: sender, surprise: Arc::clone(&surprise) };
        let queue = match urgency {
            Urgency::Prompt => &self.prompt,
            Urgency::Patient => &self.patient,
        };
        queue.try_send(Submit { records, answer, _room: room }).map_err(|_| ViewError::Full)?;
        Ok(Handed { admissions, surprise })
    }
}

#[cfg(test)]
mod tests {
    use std::{
        pin::{Pin, pin},
        task::{Context, Poll, Waker},
    };

    use tokio::time::advance;

    use super::*;
    use crate::testing::record;

    fn waits(sent: Pin<&mut impl Future>) -> bool {
        sent.poll(&mut Context::from_waker(Waker::noop())).is_pending()
    }

    fn crowded() -> (Intake, Submitted) {
        let (intake, submitted) = Intake::new();
        intake.note_waiting(CROWDED);
        (intake, submitted)
    }

    #[tokio::test(start_paused = true)]
    async fn records_are_held_up_until_there_is_room_but_not_for_ever() {
        for gets_room in [true, false] {
            let (intake, submitted) = crowded();
            let mut sent = pin!(intake.submit(vec![record("a", 1)], Urgency::Prompt));
            assert!(waits(sent.as_mut()) && !submitted.is_pressing());
            if gets_room {
                intake.note_waiting(CROWDED - 1)
            } else {
                advance(HELD_UP_MAX).await
            }
            assert!(!waits(sent.as_mut()));
            assert!(submitted.is_pressing());
        }
    }

    #[tokio::test]
    async fn a_few_patient_senders_wait_for_a_message_that_is_held() {
        //    whether one is held, patient senders, prompt ones, how many the loop is woken for, patient ones that are left
        for (is_held, patient, prompt, heard, left) in [
            (false, 1, 0, Some(1), None),
            (true, AT_ONCE - 1, 0, None, Some(AT_ONCE - 1)),
            (true, AT_ONCE + 2, 0, Some(AT_ONCE), Some(2)),
            (true, 2, 1, Some(3), None),
        ] {
            let (intake, mut submitted) = Intake::new();
            let urgencies = [vec![Urgency::Patient; patient], vec![Urgency::Prompt; prompt]].concat();
            for urgency in urgencies {
                intake.submit(vec![record("a", 1)], urgency).await.unwrap();
            }
            let next = pin!(submitted.next(is_held)).poll(&mut Context::from_waker(Waker::noop()));
            assert_eq!(next.map(|next| next.unwrap().len()), heard.map_or(Poll::Pending, Poll::Ready), "{patient}");
            assert_eq!(submitted.take_patient().map(|left| left.len()), left, "{patient}");
        }
    }

    #[tokio::test]
    async fn that_a_record_waits_is_no_surprise() {
        for (admission, is_surprise) in
            [(Ok(Submission::Pending), false), (Ok(Submission::Final { index: 7 }), true), (Err(ViewError::Full), true)]
        {
            let (intake, mut submitted) = Intake::new();
            let handed = intake.submit(vec![record("a", 1)], Urgency::Patient).await.unwrap();
            submitted.take_patient().unwrap().remove(0).answer.send(vec![admission]);
            assert_eq!(!waits(pin!(handed.surprise())), is_surprise);
            assert_eq!(handed.admissions().await.unwrap().len(), 1);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_is_overloaded_while_it_is_crowded_and_holds_up_many() {
        let ((intake, _submitted), records) = (crowded(), vec![record("a", 1); OVERLOADED]);
        let (mut many, mut last) = (
            pin!(intake.submit(records[1..].to_vec(), Urgency::Prompt)),
            Box::pin(intake.submit(records[..1].to_vec(), Urgency::Prompt)),
        );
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
