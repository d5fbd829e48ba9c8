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
        let word = match stage {
            Stage::Admit => "admit",
            Stage::Receive => "receive",
            Stage::Execute => "execute",
            Stage::Store => "store",
            Stage::Cosign => "cosign",
            Stage::Documents => "documents",
            Stage::Agree => "agree",
        };
        Entered { seconds: self.0.get_or_create_owned(&[("stage", word)]), begun: uncounted() }
    }
}

impl Drop for Entered {
    fn drop(&mut self) {
        let spent = uncounted().saturating_sub(self.begun);
        COUNTED.set(COUNTED.get().saturating_add(spent));
        self.seconds.inc_by(spent.as_secs_f64());
    }
}
