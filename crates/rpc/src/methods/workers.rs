//! Threads that take short jobs one after the other.
//!
//! To wake a thread for each record, and its sender after each, costs about as much as to verify it.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use tokio::{sync::oneshot, task::spawn_blocking};

use crate::limits::RECORDS_AT_ONCE;

/// Work, which leaves the handing over of its result.
type Job = Box<dyn FnOnce() -> Box<dyn FnOnce()> + Send>;

/// Its users bound how many jobs wait.
pub(super) struct Workers(Mutex<Queue>);

struct Queue {
    /// Each with the number of records that it is about.
    jobs: VecDeque<(usize, Job)>,
    /// How many more threads may work.
    idle: usize,
}

impl Queue {
    /// The jobs that are done next, before their results are handed over.
    fn take(&mut self) -> Vec<Job> {
        let (mut jobs, mut records) = (Vec::new(), 0_usize);
        while let Some((more, job)) = self.jobs.pop_front_if(|_| records < RECORDS_AT_ONCE) {
            records = records.saturating_add(more);
            jobs.push(job);
        }
        jobs
    }
}

impl Workers {
    pub(super) const fn new(threads: usize) -> Self {
        Self(Mutex::new(Queue { jobs: VecDeque::new(), idle: threads }))
    }

    pub(super) fn run<T: Send + 'static>(
        self: &Arc<Self>,
        records: usize,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> oneshot::Receiver<T> {
        let ((sender, receiver), mut queue) = (oneshot::channel(), self.queue());
        queue.jobs.push_back((
            records,
            Box::new(move || {
                let result = work();
                Box::new(move || drop(sender.send(result)))
            }),
        ));
        if let Some(idle) = queue.idle.checked_sub(1) {
            queue.idle = idle;
            let own = Arc::clone(self);
            spawn_blocking(move || own.work());
        }
        receiver
    }

    fn work(&self) {
        loop {
            let mut queue = self.queue();
            let jobs = queue.take();
            if jobs.is_empty() {
                queue.idle = queue.idle.saturating_add(1);
                return;
            }
            drop(queue);
            let done: Vec<_> = jobs.into_iter().map(|job| job()).collect();
            done.into_iter().for_each(|hand_over| hand_over());
        }
    }

    fn queue(&self) -> MutexGuard<'_, Queue> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
