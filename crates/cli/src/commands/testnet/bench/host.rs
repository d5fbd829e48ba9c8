//! The machine, and the processor time of its processes, from Linux's `/proc`.

use std::{fs, path::Path, thread, time::Duration};

use rustix::time::{ClockId, clock_gettime};
use serde::Serialize;

use crate::{files, problem::Problem};

/// Microseconds of a tick in `/proc/PID/stat`, which Linux fixes at a hundredth of a second.
const TICK_US: u64 = 10_000;

/// The machine.
#[derive(Clone, Debug, Serialize)]
pub struct Host {
    /// The processor's name.
    pub processor: String,
    /// Cores that this program may use.
    pub cores: u64,
    /// Main memory.
    pub memory_mib: u64,
    /// The file system of the network's folder.
    pub file_system: String,
    /// The kernel's release.
    pub kernel: String,
    /// Processes that wanted to run in the last minute, before anything was measured.
    pub load: String,
}

impl Host {
    /// This machine, and the file system that `home` is on.
    pub fn of(home: &Path) -> Result<Self, Problem> {
        let unknown = || "unknown".to_owned();
        let memory = field("/proc/meminfo", "MemTotal")?.and_then(|text| text.split(' ').next()?.parse::<u64>().ok());
        let first = |path: &str| read(path).map(|text| text.split_whitespace().next().map(str::to_owned));
        let cores = thread::available_parallelism().map_or(1, usize::from);
        Ok(Self {
            processor: field("/proc/cpuinfo", "model name")?.unwrap_or_else(unknown),
            cores: u64::try_from(cores).unwrap_or(1),
            memory_mib: memory.unwrap_or_default() / 1_024,
            file_system: file_system(&read("/proc/self/mounts")?, home).unwrap_or_else(unknown),
            kernel: first("/proc/sys/kernel/osrelease")?.unwrap_or_else(unknown),
            load: first("/proc/loadavg")?.unwrap_or_else(unknown),
        })
    }
}

/// Processor time that a process has used, in microseconds.
pub fn process_us(pid: u32) -> Result<u64, Problem> {
    let path = format!("/proc/{pid}/stat");
    let text = read(&path)?;
    ticks(&text)
        .map(|ticks| ticks.saturating_mul(TICK_US))
        .ok_or(Problem::Defect("the system tells the time of a process in another form"))
}

/// The part of it that is of those threads which still run, and whose names begin with `name`.
pub fn threads_us(pid: u32, name: &str) -> Result<u64, Problem> {
    let threads = files::entries(Path::new(&format!("/proc/{pid}/task")))?;
    // A thread may end between the two looks.
    let stats = threads.iter().filter_map(|thread| fs::read_to_string(thread.join("stat")).ok());
    let named = stats.filter(|stat| stat.split_once('(').is_some_and(|(_, rest)| rest.starts_with(name)));
    Ok(named.filter_map(|stat| ticks(&stat)).sum::<u64>().saturating_mul(TICK_US))
}

/// The memory that a process has now, in MiB.
pub fn process_mib(pid: u32) -> Result<u64, Problem> {
    status_mib(pid, "VmRSS")
}

/// The most that it has ever had.
pub fn process_peak_mib(pid: u32) -> Result<u64, Problem> {
    status_mib(pid, "VmHWM")
}

fn status_mib(pid: u32, name: &str) -> Result<u64, Problem> {
    let kib = field(&format!("/proc/{pid}/status"), name)?.and_then(|text| text.split(' ').next()?.parse::<u64>().ok());
    Ok(kib.unwrap_or_default() / 1_024)
}

/// The ticks of a process in user and in system mode. Its name, in brackets, may hold anything.
fn ticks(stat: &str) -> Option<u64> {
    let (_, rest) = stat.rsplit_once(')')?;
    let mut fields = rest.split_whitespace().skip(11);
    let (user, system) = (fields.next()?.parse::<u64>().ok()?, fields.next()?.parse::<u64>().ok()?);
    user.checked_add(system)
}

/// Processor time that this thread has used.
pub fn thread_time() -> Duration {
    Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).unwrap_or_default()
}

fn read(path: &str) -> Result<String, Problem> {
    fs::read_to_string(path).map_err(|error| Problem::file(path, error))
}

/// The text after the first `name` and its colon.
fn field(path: &str, name: &str) -> Result<Option<String>, Problem> {
    let text = read(path)?;
    let mut lines = text.lines().filter_map(|line| line.split_once(':'));
    Ok(lines.find(|(found, _)| found.trim() == name).map(|(_, value)| value.trim().to_owned()))
}

/// The type of the file system that holds `path`: the one mounted nearest to it.
fn file_system(mounts: &str, path: &Path) -> Option<String> {
    let mounted = mounts.lines().filter_map(|line| {
        let mut words = line.split(' ').skip(1);
        Some((words.next()?, words.next()?))
    });
    let holding = mounted.filter(|(point, _)| path.starts_with(point));
    holding.max_by_key(|(point, _)| point.len()).map(|(_, kind)| kind.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_may_have_any_name() {
        let stat = "7 (a ) b) S 1 7 7 0 -1 4194560 900 0 0 0 31 11 5 5 20 0 9 0 100 0 0";
        assert_eq!(ticks(stat), Some(42));
        assert_eq!(ticks("7 (short) S 1"), None);
    }

    #[test]
    fn threads_are_counted_by_their_names() {
        let work = || {
            while thread_time() < Duration::from_micros(5 * TICK_US) {}
            ["counted:", "counted:high", "low"].map(|name| threads_us(std::process::id(), name).unwrap())
        };
        let [own, others @ ..] = thread::Builder::new().name("counted:low".into()).spawn(work).unwrap().join().unwrap();
        assert_eq!((TICK_US <= own, others), (true, [0, 0]), "{own}");
    }

    #[test]
    fn the_nearest_mount_holds_a_file() {
        let mounts = "/dev/a / ext4 rw 0 0\nnone /run tmpfs rw 0 0\nnone /runner xfs rw 0 0\n";
        assert_eq!(file_system(mounts, Path::new("/run/x")).as_deref(), Some("tmpfs"));
        assert_eq!(file_system(mounts, Path::new("/runner/x")).as_deref(), Some("xfs"));
        assert_eq!(file_system(mounts, Path::new("/home")).as_deref(), Some("ext4"));
    }
}
