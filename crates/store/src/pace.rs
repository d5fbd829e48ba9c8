//! How fast files are merged: in short steps with rests between them. Once files pile up, each write spares some rests.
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

/// The keys of one step, which takes a fraction of a millisecond.
const STEP_KEYS: u64 = 128;

/// With this, a merge gets through 12,000 keys a second; a record has three.
const REST: Duration = Duration::from_millis(10);

/// Files are counted after so many bytes: a column's buffer takes several times as many to become a file.
pub(crate) const COUNT_BYTES: usize = 1 << 20;

/// Merging is behind once a column has more new files.
pub(crate) const USUAL_FILES: u64 = 9;

/// The steps without a rest that a count allows for each further file: about as many keys as were written.
///
/// So merging keeps up with a flood, and the few records that follow one do not wait for what it has left to do.
const STEPS_FOR_A_FILE: u64 = 8;

/// With so many new files it never rests, since a write that RocksDB holds back allows no further steps.
const FAR_BEHIND_FILES: u64 = 25;

/// RocksDB slows writes down once a column has so many new files and older levels, of which there are six at most; with
/// the second number it stops them.
pub(crate) const SLOWED_FILES: i32 = 32;
pub(crate) const STOPPED_FILES: i32 = 40;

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
            // A full block is worth several counts.
            let steps = u64::try_from(bytes.div_ceil(COUNT_BYTES)).unwrap_or(u64::MAX).saturating_mul(STEPS_FOR_A_FILE);
            let hurried = match files() {
                Some(files @ ..FAR_BEHIND_FILES) => files.saturating_sub(USUAL_FILES).saturating_mul(steps),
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
    fn a_merge_skips_more_rests_the_more_is_written_and_the_more_files_wait() {
        //    files, the counts that a write is worth, the steps before the first rest
        for (files, counts, steps) in [
            (Some(1), 1, Some(0)),
            (Some(USUAL_FILES), 3, Some(0)),
            (Some(USUAL_FILES + 1), 1, Some(8)),
            (Some(USUAL_FILES + 1), 3, Some(24)),
            (Some(FAR_BEHIND_FILES - 1), 1, Some(120)),
            (Some(FAR_BEHIND_FILES), 1, None),
            (None, 1, None),
        ] {
            let mut merge = Merge { pace: Pace::default(), keys: 0 };
            merge.pace.before_write(counts * COUNT_BYTES, || files);
            let rested = (0..1_000).position(|_| (0..STEP_KEYS).filter(|_| merge.pass_key()).count() == 1);
            assert_eq!(rested, steps, "{files:?} {counts}");
        }
    }

    #[test]
    fn a_merge_that_was_far_behind_rests_again_when_fewer_files_are_counted() {
        let mut merge = Merge { pace: Pace::default(), keys: 0 };
        for (files, rests) in [(FAR_BEHIND_FILES, 0), (USUAL_FILES, 3)] {
            merge.pace.before_write(2 * COUNT_BYTES, || Some(files));
            assert_eq!((0..3 * STEP_KEYS).filter(|_| merge.pass_key()).count(), rests, "{files}");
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
