//! The processor time that a node spends on each stage of a record's way.

use std::{cell::Cell, sync::atomic::AtomicU64, time::Duration};

use prometheus_client::{
    metrics::{counter::Counter, family::Family},
    registry::{Registry, Unit},
};
use rustix::time::{ClockId, clock_gettime};

/// A stage. What is none of these is the network, the interface, and the store's own threads.
#[derive(Clone, Copy)]
pub(crate) enum Stage {
    /// Trying what members send.
    Admit,
    /// Reading and verifying the records that other nodes send.
    Receive,
    /// Building and executing blocks.
    Execute,
    /// Writing them.
    Store,
    /// Checkpoints.
    Cosign,
    /// Looking after documents and dossiers.
    Documents,
    /// The rest of the loop: proposals, votes and the journal.
    Agree,
}

type Seconds = Counter<f64, AtomicU64>;

#[derive(Clone, Default)]
pub(crate) struct Stages(Family<[(&'static str, &'static str); 1], Seconds>);

/// A stage that this thread is in until this is dropped; one that is entered meanwhile has its time to itself.
pub(crate) struct Entered {
    seconds: Seconds,
    begun: Duration,
}

thread_local! {
    static COUNTED: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// The processor time of this thread that no stage has got.
fn uncounted() -> Duration {
    Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).unwrap_or_default().saturating_sub(COUNTED.get())
}

impl Stages {
    pub(crate) fn register(&self, registry: &mut Registry) {
        registry.register_with_unit(
            "stage_cpu",
            "Processor time, by the stage of a record's way",
            Unit::Seconds,
            self.0.clone(),
        );
    }

    #[must_use]
    pub(crate) fn enter(&self, stage: Stage) -> Entered {
        Entered { seconds: self.seconds(stage), begun: uncounted() }
    }

    /// Gives `stage` all time of this thread that none has got; the thread must be in none.
    ///
    /// To read that clock is a call of the system, which is too much for each vote.
    pub(crate) fn count_rest(&self, stage: Stage) {
        drop(Entered { seconds: self.seconds(stage), begun: Duration::ZERO });
    }

    fn seconds(&self, stage: Stage) -> Seconds {
        let word = match stage {
            Stage::Admit => "admit",
            Stage::Receive => "receive",
            Stage::Execute => "execute",
            Stage::Store => "store",
            Stage::Cosign => "cosign",
            Stage::Documents => "documents",
            Stage::Agree => "agree",
        };
        self.0.get_or_create_owned(&[("stage", word)])
    }
}

impl Drop for Entered {
    fn drop(&mut self) {
        let spent = uncounted().saturating_sub(self.begun);
        COUNTED.set(COUNTED.get().saturating_add(spent));
        self.seconds.inc_by(spent.as_secs_f64());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn worked() -> Duration {
        Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).unwrap()
    }

    /// Works until this thread's clock has gone on; it then shows so many seconds.
    fn work() -> f64 {
        let until = worked().saturating_add(Duration::from_millis(2));
        std::iter::repeat_with(worked).find(|now| until <= *now).unwrap().as_secs_f64()
    }

    #[test]
    fn the_rest_is_what_no_stage_has_got_and_counts_once() {
        let stages = Stages::default();
        let before = work();
        let entered = stages.enter(Stage::Store);
        work();
        drop(entered);
        stages.count_rest(Stage::Agree);
        stages.count_rest(Stage::Agree);
        let [store, rest] = [Stage::Store, Stage::Agree].map(|stage| stages.seconds(stage).get());
        assert!(0.0 < store && before <= rest && store + rest <= worked().as_secs_f64(), "{store} {rest}");
    }
}
