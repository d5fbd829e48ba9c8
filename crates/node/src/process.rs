//! What the process asks of the system, and what it was started with.

use std::fs;

use rustix::process::{Resource, Rlimit, getrlimit, nice, setrlimit};

pub mod threads;

/// Enough open files for all that a node lets in at once: clients on both ports, a document for each, peers, and the
/// store's own. Linux allows so many unless it is told otherwise.
const OPEN_FILES_MIN: u64 = 4_096;

/// Sees to it that a crash writes no keys to the disk, as far as the system lets it.
pub fn forbid_core_dumps() {
    // A limit can always be lowered.
    setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) }).unwrap_or_default();
    // A collector that takes dumps through a pipe is not bound by that limit; this leaves all memory out of them.
    drop(fs::write("/proc/self/coredump_filter", "0"));
}

/// Lets the process open as many files as it may: a login begins with 1,024, for the sake of programs that `select`.
pub fn raise_open_files() {
    let maximum = getrlimit(Resource::Nofile).maximum;
    // Where that is refused, `open_files_max` tells what holds.
    setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }).unwrap_or_default();
}

/// How many files the process can have open, connections included.
pub fn open_files_max() -> u64 {
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

/// Warns if clients can leave the store without a file to write to, which ends the node.
pub(crate) fn warn_of_few_open_files() {
    let limit = open_files_max();
    if limit < OPEN_FILES_MIN {
        tracing::warn!(
            limit,
            "many clients can use up the limit of open files; raise the hard one to {OPEN_FILES_MIN}"
        );
    }
}

/// Lets the calling thread, and no other, run when those of usual priority leave it room, or a tenth as much as they.
pub(crate) fn give_way() {
    // Where the system does not allow it, the thread only competes as before.
    nice(10).ok();
}

/// Whether the process is meant to outlive its terminal, as under `nohup`.
pub fn ignores_hangup() -> bool {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored = status.lines().find_map(|line| u64::from_str_radix(line.strip_prefix("SigIgn:")?.trim(), 16).ok());
    // SIGHUP is the first signal.
    ignored.is_some_and(|signals| signals & 1 == 1)
}
