//! The threads that serve members and do whatever else is beside the loop.
//!
//! A call that is served the moment it comes takes the core from a block, and finds the caches cold: that doubles what
//! it costs. So where cores are busy these threads let calls gather, for some milliseconds. On an idle core, nothing here
//! delays anybody.

use std::{io, thread};

use thread_priority::{
    NormalThreadSchedulePolicy, ThreadPriority, ThreadSchedulePolicy, set_thread_priority_and_policy, thread_native_id,
};
use tokio::runtime::{Builder, Handle, Runtime};

/// In the library's scale a niceness of 5, which leaves a thread a third of what the loop gets.
const PRIORITY: u8 = 35;

/// With so many tasks, most of which are connections, further calls are sure to come. A lone client would only wait.
const MANY_TASKS: usize = 32;

/// The runtime in which [`crate::run`] is best run, on the thread that calls this.
pub fn runtime() -> io::Result<Runtime> {
    // The store is opened in one of these threads, whose priority its own would inherit.
    plenary_store::start_threads();
    Builder::new_multi_thread().on_thread_start(wait_for_turns).on_thread_park(let_calls_gather).enable_all().build()
}

/// When the calling thread is woken, the one that has the core may finish its turn.
fn wait_for_turns() {
    let policy = ThreadSchedulePolicy::Normal(NormalThreadSchedulePolicy::Batch);
    // Where the system does not allow it, the thread only competes as before.
    if let Ok(priority) = PRIORITY.try_into().map(ThreadPriority::Crossplatform) {
        drop(set_thread_priority_and_policy(thread_native_id(), priority, policy));
    }
}

/// A thread that has run out of work offers its core before it listens again.
fn let_calls_gather() {
    if Handle::try_current().is_ok_and(|runtime| MANY_TASKS <= runtime.metrics().num_alive_tasks()) {
        thread::yield_now();
    }
}

#[cfg(test)]
mod tests {
    use rustix::process::getpriority_process;
    use thread_priority::thread_schedule_policy;
    use tokio::task::{spawn, spawn_blocking};

    use super::*;

    /// The loop and the network are started from the caller's thread, and inherit what it has.
    #[test]
    fn tasks_wait_for_their_turn_and_the_caller_does_not() {
        let standing = || (thread_schedule_policy().unwrap(), getpriority_process(None).unwrap());
        let own = standing();
        let waits = (ThreadSchedulePolicy::Normal(NormalThreadSchedulePolicy::Batch), own.1.max(5));
        runtime().unwrap().block_on(async {
            assert_eq!(spawn(async move { standing() }).await.unwrap(), waits);
            assert_eq!(spawn_blocking(standing).await.unwrap(), waits);
            assert_eq!(standing(), own);
        });
    }
}
