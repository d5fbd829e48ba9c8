//! What became of the records that were sent to this node, for the members who wait to hear.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::{Mutex, PoisonError},
};

use plenary_core::Digest;
use plenary_procedure::record::Refusal;
use tokio::sync::oneshot;

/// Refusals that are remembered; older ones are forgotten.
const REFUSALS_MAX: usize = 10_000;

/// The most watches at a time.
const WATCHED_MAX: usize = 50_000;

/// The end of a record's way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Settled {
    /// It is in the ledger.
    Final {
        /// Index of its entry.
        index: u64,
        /// The entry.
        entry: Vec<u8>,
    },
    /// It cannot be taken.
    Refused(Refusal),
}

/// The memory of submissions, shared between the loop and those who ask.
#[derive(Default)]
pub(crate) struct Submissions(Mutex<Memory>);

#[derive(Default)]
struct Memory {
    refused: BTreeMap<Digest, Refusal>,
    refused_order: VecDeque<Digest>,
    pending: BTreeSet<Digest>,
    /// By the record, and by how many watches there were before.
    watched: BTreeMap<(Digest, u64), oneshot::Sender<Settled>>,
    watches: u64,
}

impl Memory {
    fn settle(&mut self, id: Digest, settled: impl Fn() -> Settled) {
        self.pending.remove(&id);
        for (_, sender) in self.watched.extract_if((id, 0)..=(id, u64::MAX), |_, _| true) {
            drop(sender.send(settled()));
        }
    }
}

/// A watch on the end of a record's way, which has its place until it is dropped.
pub(crate) struct Watch<'a> {
    submissions: &'a Submissions,
    place: (Digest, u64),
    settled: oneshot::Receiver<Settled>,
}

impl Watch<'_> {
    /// Waits for that end.
    pub(crate) async fn end(mut self) -> Option<Settled> {
        (&mut self.settled).await.ok()
    }
}

impl Drop for Watch<'_> {
    fn drop(&mut self) {
        if !self.settled.is_terminated() {
            self.submissions.memory().watched.remove(&self.place);
        }
    }
}

impl Submissions {
    /// Why a record was refused here, if it was and is remembered.
    pub(crate) fn refusal(&self, id: &Digest) -> Option<Refusal> {
        self.memory().refused.get(id).cloned()
    }

    /// Takes note that a record waits for a block.
    pub(crate) fn pending(&self, id: Digest) {
        self.memory().pending.insert(id);
    }

    /// Whether a record that came in here waits for a block.
    pub(crate) fn is_pending(&self, id: &Digest) -> bool {
        self.memory().pending.contains(id)
    }

    /// Takes note that a record has lapsed while it waited.
    pub(crate) fn lapsed(&self, id: &Digest) {
        self.memory().pending.remove(id);
    }

    /// A watch on the end of a record's way; none if too many are watched.
    pub(crate) fn watch(&self, id: Digest) -> Option<Watch<'_>> {
        let ((sender, settled), mut memory) = (oneshot::channel(), self.memory());
        if WATCHED_MAX <= memory.watched.len() {
            return None;
        }
        let place = (id, memory.watches);
        memory.watches = memory.watches.wrapping_add(1);
        memory.watched.insert(place, sender);
        Some(Watch { submissions: self, place, settled })
    }

    /// Tells those who wait for any of a block's records its index and its entry.
    pub(crate) fn entered<'a>(&self, records: impl Iterator<Item = (Digest, u64, &'a [u8])>) {
        let mut memory = self.memory();
        for (id, index, entry) in records {
            memory.refused.remove(&id);
            memory.settle(id, || Settled::Final { index, entry: entry.to_vec() });
        }
    }

    /// Tells those who wait for a record that it cannot be taken, and remembers why.
    pub(crate) fn refused(&self, id: Digest, refusal: Refusal) {
        let mut memory = self.memory();
        memory.settle(id, || Settled::Refused(refusal.clone()));
        if memory.refused.insert(id, refusal).is_none() {
            memory.refused_order.push_back(id);
        }
        if memory.refused_order.len() > REFUSALS_MAX
            && let Some(oldest) = memory.refused_order.pop_front()
        {
            memory.refused.remove(&oldest);
        }
    }

    fn memory(&self) -> std::sync::MutexGuard<'_, Memory> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::{
        pin::pin,
        task::{Context, Poll, Waker},
    };

    use super::*;

    fn id(number: usize) -> Digest {
        Digest::of(&number.to_le_bytes())
    }

    #[test]
    fn who_waits_no_longer_makes_room() {
        let submissions = Submissions::default();
        let mut watches: Vec<_> = (0..WATCHED_MAX).map(|number| submissions.watch(id(number)).unwrap()).collect();
        assert!(submissions.watch(id(WATCHED_MAX)).is_none());
        watches.pop();
        assert!(submissions.watch(id(WATCHED_MAX)).is_some());
        drop(watches);
        assert!(submissions.memory().watched.is_empty());
    }

    #[test]
    fn all_who_wait_for_a_record_hear_of_its_end_and_nobody_else() {
        let submissions = Submissions::default();
        let [first, gone, second, other] = [1, 1, 1, 2].map(|number| submissions.watch(id(number)).unwrap());
        drop(gone);
        submissions.entered([(id(3), 6, b"other".as_slice()), (id(1), 7, b"entry")].into_iter());
        let heard = [first, second, other].map(|watch| pin!(watch.end()).poll(&mut Context::from_waker(Waker::noop())));
        let end = Poll::Ready(Some(Settled::Final { index: 7, entry: b"entry".to_vec() }));
        assert_eq!(heard, [end.clone(), end, Poll::Pending]);
    }
}
