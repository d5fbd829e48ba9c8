//! What the process asks of the system, and what it was started with.

use std::fs;

use rustix::process::{Resource, Rlimit, nice, setrlimit};

/// Sees to it that a crash writes no keys to the disk, as far as the system lets it.
pub fn forbid_core_dumps() {
    // A limit can always be lowered.
    setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) }).unwrap_or_default();
    // A collector that takes dumps through a pipe is not bound by that limit; this leaves all memory out of them.
    drop(fs::write("/proc/self/coredump_filter", "0"));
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
