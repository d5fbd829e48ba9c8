//! Threads that take short jobs one after the other.
//!
//! To wake a thread for each record, and its sender after each, costs about as much as to verify it.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use tokio::{runtime::Handle, sync::oneshot, task::spawn_blocking};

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
            self.start_thread();
        }
        receiver
    }

    /// Does `work` that takes less time than to wake a thread and to be woken by it, or gives it back.
    ///
    /// The caller takes the place of an idle thread. These are fewer than the runtime's, so one is left for all else.
    pub(super) fn run_here<T, F: FnOnce() -> T>(self: &Arc<Self>, work: F) -> Result<T, F> {
        let mut queue = self.queue();
        let has_another = 1 < Handle::current().metrics().num_workers();
        let Some(idle) = queue.idle.checked_sub(1).filter(|_| has_another) else { return Err(work) };
        queue.idle = idle;
        drop(queue);
        let result = work();
        let mut queue = self.queue();
        if queue.jobs.is_empty() {
            queue.idle = queue.idle.saturating_add(1);
        } else {
            self.start_thread();
        }
        Ok(result)
    }

    fn start_thread(self: &Arc<Self>) {
        let own = Arc::clone(self);
        spawn_blocking(move || own.work());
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

#[cfg(test)]
mod tests {
    use std::{thread, time::Duration};

    use tokio::time::timeout;

    use super::*;

    /// Only ends a test that would hang.
    const PATIENCE: Duration = Duration::from_secs(30);

    #[tokio::test(flavor = "multi_thread", worker_threads = 1)]
    async fn a_runtime_s_only_thread_does_no_work() {
        assert!(Arc::new(Workers::new(1)).run_here(|| ()).is_err());
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn work_that_is_done_here_counts_as_a_thread() {
        let workers = Arc::new(Workers::new(1));
        for _ in 0..2 {
            let is_another_refused = workers.run_here(|| workers.run_here(|| ()).is_err());
            assert_eq!(is_another_refused.ok(), Some(true));
        }
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_job_that_comes_meanwhile_gets_a_thread() {
        let workers = Arc::new(Workers::new(1));
        let job = workers.run_here(|| workers.run(1, || thread::current().id())).ok().unwrap();
        assert_ne!(timeout(PATIENCE, job).await.unwrap().unwrap(), thread::current().id());
    }
}
