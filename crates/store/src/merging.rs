//! The thread in which RocksDB merges files. On busy cores it gives way to those that decide a block.

use std::{sync::Once, thread};

use rocksdb::Env;
use rustix::process::nice;

/// It gets a tenth of what another thread does. RocksDB's own way to lower it leaves it a seventieth; but a merge holds
/// locks that a block needs, and writing stops once merging has fallen far behind.
const NICENESS: i32 = 10;

/// Starts the threads that all databases of a process share, as opening the first does: the one that writes buffers out
/// with the caller's priority, and the one that merges below it.
pub fn start_threads() {
    static STARTED: Once = Once::new();
    STARTED.call_once(|| {
        // A thread has the priority of the one that starts it. If any of this fails, merging has the usual one.
        if let Ok(mut env) = Env::new() {
            env.set_high_priority_background_threads(1);
        }
        let starter = thread::Builder::new().spawn(|| {
            if let (Ok(_), Ok(mut env)) = (nice(NICENESS), Env::new()) {
                env.set_low_priority_background_threads(1);
            }
        });
        drop(starter.map(thread::JoinHandle::join));
    });
}

#[cfg(test)]
mod tests {
    use std::fs::{self, DirEntry};

    use rustix::process::{Pid, getpriority_process};

    use super::*;
    use crate::database::Database;

    /// The niceness of each thread of that name.
    fn niceness(name: &str) -> Vec<i32> {
        let of = |thread: DirEntry| {
            fs::read_to_string(thread.path().join("comm")).ok().filter(|found| found.trim() == name)?;
            getpriority_process(Some(Pid::from_raw(thread.file_name().to_str()?.parse().ok()?)?)).ok()
        };
        fs::read_dir("/proc/self/task").unwrap().flatten().filter_map(of).collect()
    }

    /// The benchmark knows these threads by their names too.
    #[test]
    fn merging_gives_way_and_writing_does_not() {
        let (folder, own) = (tempfile::tempdir().unwrap(), getpriority_process(None).unwrap());
        start_threads();
        let open_meekly = || nice(5).map(|_| Database::create(folder.path()).unwrap());
        let _database = thread::scope(|scope| scope.spawn(open_meekly).join()).unwrap().unwrap();
        assert_eq!(niceness("rocksdb:low"), [(own + 10).min(19)]);
        assert_eq!(niceness("rocksdb:high"), [own]);
        assert_eq!(getpriority_process(None), Ok(own));
    }
}
