//! Record files that other nodes have sent, read and verified beside the loop.
//!
//! Workers only get ahead of the loop: once it needs a batch, it does what is left of that itself. So nothing waits
//! for a worker, and what a file comes to does not depend on who looked at it. That lets workers give way to other
//! threads: on busy cores, the block that is being decided goes before the records of the next.

use std::{
    num::NonZero,
    sync::{
        Arc, Mutex, OnceLock, PoisonError,
        atomic::{AtomicUsize, Ordering},
        mpsc,
    },
    thread,
};

use bytes::Bytes;
use plenary_core::{RecordError, UnreadRecord, VerifiedRecord};
use tokio::sync::Notify;

use crate::{
    error::NodeError,
    process,
    shared::stages::{Stage, Stages},
};

/// The most workers: more would wait for the loop, which executes what they have verified.
const WORKERS_MAX: usize = 8;

/// Batches that wait for a worker: the blocks of an answer, each for several.
const QUEUE: usize = 1_024;

/// The files that are worth waking a worker for, and another one.
const FIRST_WORKER: usize = 32;
const FURTHER_WORKER: usize = 128;

/// The files that the loop verifies before it listens again: a few milliseconds.
const FEW_FILES: usize = 32;

type Verified = Result<VerifiedRecord, RecordError>;

/// How a worker goes through a batch.
#[derive(Clone, Copy)]
pub(crate) enum Pace {
    /// From one file to the next.
    Steady,
    /// It offers its core after each file. Whatever its priority, the system lets a thread that runs go on for some
    /// milliseconds, and a vote would wait so long at each thread that it passes.
    Yielding,
}

/// Files, and what they have come to so far.
pub(crate) struct Batch {
    files: Vec<(UnreadRecord<Bytes>, OnceLock<Verified>)>,
    /// The first file that nobody has taken.
    next: AtomicUsize,
}

impl Batch {
    pub(crate) fn of(files: impl IntoIterator<Item = impl Into<Bytes>>) -> Arc<Self> {
        Self::of_hashed(UnreadRecord::all(files.into_iter().map(Into::into).collect()))
    }

    pub(crate) fn of_hashed(files: impl IntoIterator<Item = UnreadRecord<Bytes>>) -> Arc<Self> {
        let files = files.into_iter().map(|file| (file, OnceLock::new())).collect();
        Arc::new(Self { files, next: AtomicUsize::new(0) })
    }

    pub(crate) fn is_done(&self) -> bool {
        self.files.iter().rev().all(|(_, verified)| verified.get().is_some())
    }

    /// All records in their order, or what is wrong with the first file that is none.
    pub(crate) fn finish(&self) -> Result<Vec<VerifiedRecord>, RecordError> {
        self.work(Pace::Steady);
        // A worker may have lost its core in the middle of a file.
        self.files.iter().map(|(file, verified)| verified.get().cloned().unwrap_or_else(|| verify(file))).collect()
    }

    /// Verifies a few of the files that nobody has taken; whether any may be left.
    pub(crate) fn work_a_little(&self) -> bool {
        (0..FEW_FILES).all(|_| self.verify_next())
    }

    /// Verifies the first file that nobody has taken, if there is one.
    fn verify_next(&self) -> bool {
        let next = self.files.get(self.next.fetch_add(1, Ordering::Relaxed));
        next.map(|(file, verified)| verified.get_or_init(|| verify(file))).is_some()
    }

    fn work(&self, pace: Pace) {
        while self.verify_next() {
            match pace {
                Pace::Steady => {}
                Pace::Yielding => thread::yield_now(),
            }
        }
    }
}

fn verify(file: &UnreadRecord<Bytes>) -> Verified {
    file.parse()?.verify()
}

/// The workers, which end when the last of these is dropped.
#[derive(Clone)]
pub(crate) struct Verifiers {
    queue: mpsc::SyncSender<(Arc<Batch>, Pace)>,
    workers: usize,
    progress: Arc<Notify>,
}

impl Verifiers {
    pub(crate) fn start(stages: &Stages) -> Result<Self, NodeError> {
        let workers = thread::available_parallelism().map_or(1, NonZero::get).min(WORKERS_MAX);
        let (queue, waiting) = mpsc::sync_channel::<(Arc<Batch>, Pace)>(QUEUE);
        let (waiting, progress) = (Arc::new(Mutex::new(waiting)), Arc::new(Notify::new()));
        for _ in 0..workers {
            let (waiting, progress, stages) = (Arc::clone(&waiting), Arc::clone(&progress), stages.clone());
            let next = move || waiting.lock().unwrap_or_else(PoisonError::into_inner).recv().ok();
            let work = move || {
                process::give_way();
                for (batch, pace) in std::iter::from_fn(next) {
                    let _stage = stages.enter(Stage::Receive);
                    batch.work(pace);
                    progress.notify_one();
                }
            };
            thread::Builder::new().name("verify".into()).spawn(work).map_err(|_| NodeError::Ended)?;
        }
        Ok(Self { queue, workers, progress })
    }

    /// Has workers begin with a batch; false if it is too small for that, or they have too much to do.
    pub(crate) fn begin(&self, batch: &Arc<Batch>, pace: Pace) -> bool {
        let files = batch.files.len();
        let wanted = if files < FIRST_WORKER { 0 } else { files.div_ceil(FURTHER_WORKER).min(self.workers) };
        0 < (0..wanted).filter(|_| self.queue.try_send((Arc::clone(batch), pace)).is_ok()).count()
    }

    /// Waits until a worker has done its part of a batch.
    pub(crate) async fn progress(&self) {
        self.progress.notified().await;
    }
}

#[cfg(test)]
mod tests {
    use std::{
        assert_matches,
        fs::{self, DirEntry},
        time::Duration,
    };

    use rustix::process::{Pid, getpriority_process};

    use super::*;
    use crate::testing::record;

    #[tokio::test]
    async fn a_batch_comes_to_the_same_whoever_works_on_it() {
        let verifiers = Verifiers::start(&Stages::default()).unwrap();
        let records: Vec<_> = (0..300).map(|number| record("a", number)).collect();
        let files = || records.iter().map(|record| record.file().bytes().to_vec());
        let (alone, helped, left) = (Batch::of(files()), Batch::of(files()), Batch::of(files()));
        assert!(!alone.is_done() && verifiers.begin(&helped, Pace::Steady) && verifiers.begin(&left, Pace::Yielding));
        assert_eq!((alone.finish().as_ref(), helped.finish().as_ref()), (Ok(&records), Ok(&records)));
        while !left.is_done() {
            verifiers.progress().await;
        }
        assert_eq!(left.finish().as_ref(), Ok(&records));
    }

    #[test]
    fn a_batch_is_got_through_a_little_at_a_time() {
        let records = Vec::from_iter((0..).map(|number| record("a", number)).take(2 * FEW_FILES + 1));
        let batch = Batch::of(records.iter().map(|record| record.file().bytes().to_vec()));
        let steps = [(); 4].map(|()| (batch.work_a_little(), batch.is_done()));
        assert_eq!(steps, [(true, false), (true, false), (false, true), (false, true)]);
        assert_eq!(batch.finish().unwrap(), records);
    }

    #[test]
    fn a_batch_is_finished_while_a_worker_stands_still_in_one_of_its_files() {
        let records = [1, 2].map(|number| record("a", number));
        let batch = Batch::of(records.iter().map(|record| record.file().bytes().to_vec()));
        let ((stand, stands), (finish, finished)) = (mpsc::channel(), mpsc::channel());
        let (file, verified) = &batch.files[batch.next.fetch_add(1, Ordering::Relaxed)];
        let slowly = move || {
            stand.send(()).unwrap();
            // The time only ends a test that would hang.
            finished.recv_timeout(Duration::from_secs(60)).expect("the worker is waited for");
            verify(file)
        };
        thread::scope(|scope| {
            scope.spawn(|| verified.get_or_init(slowly));
            stands.recv().unwrap();
            assert_eq!(batch.finish().unwrap(), records);
            finish.send(()).unwrap();
        });
    }

    #[tokio::test]
    async fn workers_give_way_and_the_loop_does_not() {
        let own = getpriority_process(None).unwrap();
        let verifiers = Verifiers::start(&Stages::default()).unwrap();
        assert!(verifiers.begin(&Batch::of([b"no record".as_slice(); FIRST_WORKER]), Pace::Steady));
        verifiers.progress().await;
        let niceness = |thread: DirEntry| {
            fs::read_to_string(thread.path().join("comm")).ok().filter(|name| name == "verify\n")?;
            getpriority_process(Some(Pid::from_raw(thread.file_name().to_str()?.parse().ok()?)?)).ok()
        };
        let workers = Vec::from_iter(fs::read_dir("/proc/self/task").unwrap().flatten().filter_map(niceness));
        assert!(workers.contains(&(own + 10).min(19)), "{workers:?}");
        assert_eq!(getpriority_process(None), Ok(own));
    }

    #[test]
    fn one_wrong_signature_spoils_a_batch() {
        let [one, two] = [1, 2].map(|number| record("a", number));
        let forged = [one.file().line(), &two.file().bytes()[two.file().line().len()..]].concat();
        let result = Batch::of([two.file().bytes().to_vec(), forged]).finish();
        assert_matches!(result, Err(RecordError::Signature { number: 1, .. }));
    }
}
