//! How fast files are merged: in short steps with rests between them, unless files pile up while more are written.
//!
//! A merge at full speed delays blocks on busy cores at any priority, and all validators merge at about the same time.
//! RocksDB's own limit on the rate would hold back the writing out of buffers too, for which a block may wait.

use std::{
    ffi::CStr,
    sync::{
        Arc, Condvar, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use rocksdb::{
    compaction_filter::{CompactionFilter, Decision},
    compaction_filter_factory::{CompactionFilterContext, CompactionFilterFactory},
};

/// The keys of one step, which takes about half a millisecond.
const STEP_KEYS: u64 = 128;

/// With this, a merge takes about a twentieth of a core, and gets through 12,000 keys a second; a record has three.
const REST: Duration = Duration::from_millis(10);

/// Merging is behind once a column has so many new files. It then goes without rests for as long as much is written:
/// once a flood has ended, the few records that follow it should not wait for what it has left to do.
pub(crate) const BEHIND_FILES: u64 = 11;

/// The steps without a rest that each count of such files allows: more than fit between two counts at saturation.
const HURRIED_STEPS: u64 = 512;

/// With so many, it never rests. Six older levels may lie below them, and RocksDB holds writes back at twenty of both.
const FAR_BEHIND_FILES: u64 = 13;

/// Files are counted after so many bytes: a column's buffer takes several times as many to become a file.
pub(crate) const COUNT_BYTES: usize = 1 << 20;

/// What the writer of a database tells its merges.
#[derive(Clone, Default)]
pub(crate) struct Pace(Arc<Backlog>);

#[derive(Default)]
struct Backlog {
    /// How many steps follow each other without a rest.
    hurried: Mutex<u64>,
    counted: Condvar,
    bytes_until_count: AtomicUsize,
}

impl Pace {
    /// Comes before each write, which may have to wait for a merge. `files` counts the most new files of any column;
    /// where it cannot, merges do not rest.
    pub(crate) fn before_write(&self, bytes: usize, files: impl FnOnce() -> Option<u64>) {
        let left = self.0.bytes_until_count.load(Ordering::Relaxed).checked_sub(bytes);
        self.0.bytes_until_count.store(left.unwrap_or(COUNT_BYTES), Ordering::Relaxed);
        if left.is_none() {
            let hurried = match files() {
                Some(..BEHIND_FILES) => 0,
                Some(..FAR_BEHIND_FILES) => HURRIED_STEPS,
                Some(_) | None => u64::MAX,
            };
            *self.hurried() = hurried;
            self.0.counted.notify_all();
        }
    }

    pub(crate) fn hurried(&self) -> MutexGuard<'_, u64> {
        self.0.hurried.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Waits until merging has to hurry, for the time of a rest at most; whether it was a whole one.
    fn rest(&self) -> bool {
        let waited = self.0.counted.wait_timeout_while(self.hurried(), REST, |steps| *steps == 0);
        waited.is_ok_and(|(mut steps, end)| {
            *steps = steps.saturating_sub(1);
            end.timed_out()
        })
    }
}

impl CompactionFilterFactory for Pace {
    type Filter = Merge;

    fn create(&mut self, _: CompactionFilterContext) -> Merge {
        Merge { pace: self.clone(), keys: 0 }
    }

    fn name(&self) -> &CStr {
        c"pace"
    }
}

/// One merge. A filter is the only code of ours that RocksDB runs during it; this one keeps every key.
pub(crate) struct Merge {
    pace: Pace,
    keys: u64,
}

impl Merge {
    /// Counts a key, and rests after the last of a step; whether it has rested.
    fn pass_key(&mut self) -> bool {
        self.keys = self.keys.wrapping_add(1);
        self.keys.is_multiple_of(STEP_KEYS) && self.pace.rest()
    }
}

impl CompactionFilter for Merge {
    fn filter(&mut self, _level: u32, _key: &[u8], _value: &[u8]) -> Decision {
        self.pass_key();
        Decision::Keep
    }

    fn name(&self) -> &CStr {
        self.pace.name()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_merge_rests_after_each_step_unless_files_pile_up() {
        let pace = Pace::default();
        let mut merge = Merge { pace: pace.clone(), keys: 0 };
        for (files, rests) in [(Some(BEHIND_FILES - 1), 3), (Some(BEHIND_FILES), 0), (Some(1), 3), (None, 0)] {
            pace.before_write(2 * COUNT_BYTES, || files);
            assert_eq!((0..3 * STEP_KEYS).filter(|_| merge.pass_key()).count(), rests, "{files:?}");
        }
    }

    #[test]
    fn a_merge_rests_again_when_writing_ends_unless_a_write_may_wait_for_it() {
        let pace = Pace::default();
        let mut merge = Merge { pace: pace.clone(), keys: 0 };
        for (files, rests) in [(BEHIND_FILES, 2), (FAR_BEHIND_FILES - 1, 2), (FAR_BEHIND_FILES, 0)] {
            pace.before_write(2 * COUNT_BYTES, || Some(files));
            assert_eq!((0..(HURRIED_STEPS + 2) * STEP_KEYS).filter(|_| merge.pass_key()).count(), rests, "{files}");
        }
    }

    #[test]
    fn a_key_that_is_merged_counts_for_a_step() {
        let mut merge = Merge { pace: Pace::default(), keys: STEP_KEYS - 2 };
        merge.filter(0, b"key", b"value");
        assert!(merge.pass_key());
    }

    #[test]
    fn files_are_counted_before_the_first_write_and_then_as_small_ones_add_up() {
        let (pace, mut counted) = (Pace::default(), Vec::new());
        for write in 0..12 {
            pace.before_write(COUNT_BYTES / 4, || {
                counted.push(write);
                None
            });
        }
        assert_eq!(counted, [0, 5, 10]);
    }
}
