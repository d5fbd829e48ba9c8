//! Records that are tried on the ledger as it is, of which nothing is kept.

use plenary_core::{Clock, Height, Moment, VerifiedRecord};

use super::{Base, ExecuteError, Execution, Ledger, replay_time};
use crate::{
    act::context::Context,
    record::{RecordRefusal, Refusal},
    state::Activations,
    values::MissingEdition,
};

/// The next block as a proposer would find it, for as many records as there are to try: what one reads of the ledger,
/// the others need not read again.
pub struct Trial<'a, B: Base> {
    ledger: &'a Ledger,
    execution: Execution<'a, B>,
    now: Moment,
    parent: Moment,
    height: Height,
    activations: Option<Activations>,
}

impl<'a, B: Base> Trial<'a, B> {
    /// A trial at `now`.
    pub fn open(ledger: &'a Ledger, base: &'a B, now: Moment) -> Result<Self, ExecuteError<B::Error>> {
        let parent = base.head();
        let height = parent.height.next().ok_or(ExecuteError::Unsound("no height is left"))?;
        let activations = super::activations(base)?;
        Ok(Self { ledger, execution: Execution::open(base), now, parent: parent.time, height, activations })
    }

    /// Why `record` cannot be taken, after those that were.
    pub fn refusal(&self, record: &VerifiedRecord) -> Result<Option<Refusal>, ExecuteError<B::Error>> {
        match self.time(record) {
            Ok(time) => Ok(self.execution.judge(record, &self.context(time)?)?.err()),
            Err(refusal) => Ok(Some(refusal)),
        }
    }

    /// Takes `record` before the next is tried, or says why that cannot be.
    pub fn take(&mut self, record: &VerifiedRecord) -> Result<Option<Refusal>, ExecuteError<B::Error>> {
        match self.time(record) {
            Ok(time) => {
                let context = self.context(time)?;
                Ok(self.execution.take(record, &context)?.err())
            }
            Err(refusal) => Ok(Some(refusal)),
        }
    }

    fn context(&self, time: Moment) -> Result<Context, MissingEdition> {
        self.ledger.context((self.height, time), self.activations.as_ref())
    }

    /// The time of the block in which a proposer would put `record`.
    ///
    /// A replay ledger takes its time from the records: one that is signed later than `now` would end it.
    fn time(&self, record: &VerifiedRecord) -> Result<Moment, Refusal> {
        let signed = record.raw().heading().signed;
        match self.ledger.genesis().clock {
            Clock::Wall => Ok(self.now.max(self.parent.plus_ms(1))),
            Clock::Replay if self.now < signed => Err(RecordRefusal::SignedLater { signed, time: self.now }.into()),
            Clock::Replay => Ok(replay_time(self.parent, &[record])),
        }
    }
}
