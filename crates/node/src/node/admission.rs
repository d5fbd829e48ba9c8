//! How the records that members send come to wait here, or are refused at once.

use std::sync::Arc;

use plenary_consensus::Input;
use plenary_core::VerifiedRecord;
use plenary_procedure::execute::{Base, ExecuteError, Trial};
use plenary_rpc::view::{Submission, ViewError};
use plenary_store::View;

use super::{Node, inclusion, mempool::MempoolError};
use crate::{
    clock, documents,
    error::NodeError,
    shared::{
        intake::{Admissions, Submit},
        stages::Stage,
    },
};

impl Node {
    /// Answers who has sent these records.
    pub(super) fn on_submit(&mut self, submits: Vec<Submit>) -> Result<(), NodeError> {
        let _stage = self.shared.stages.enter(Stage::Admit);
        let (mut records, mut senders) = (Vec::new(), Vec::new());
        for submit in submits {
            senders.push((submit.answer, submit.records.len()));
            records.extend(submit.records);
        }
        let mut admissions = self.admit(records)?.into_iter();
        for (answer, count) in senders {
            answer.send(admissions.by_ref().take(count).collect());
        }
        Ok(())
    }

    /// Sends the others the message of records once it is due, with those that have waited for it.
    pub(super) fn pass_records_on(&mut self) -> Result<(), NodeError> {
        let now = clock::now();
        if self.gossip.is_full() || (self.gossip.is_due(now) && !self.sources.submit.is_pressing()) {
            self.admit_patient()?;
            self.gossip.flush(now);
        }
        Ok(())
    }

    /// Looks at records for which the loop was not woken.
    pub(super) fn admit_patient(&mut self) -> Result<(), NodeError> {
        self.sources.submit.take_patient().map_or(Ok(()), |submits| self.on_submit(submits))
    }

    /// Lets records wait for a block, unless they can be refused at once; what becomes of each.
    pub(super) fn admit(&mut self, records: Vec<VerifiedRecord>) -> Result<Admissions, NodeError> {
        let shared = Arc::clone(&self.shared);
        let view = shared.store.view()?;
        let trial = Trial::open(shared.store.ledger(), &view, clock::now()).map_err(NodeError::from_execute)?;
        let admit = |record| {
            let may_send = self.backlog.is_empty() && self.may_send();
            self.admit_one(record, may_send, (&view, &trial))
        };
        let admissions = records.into_iter().map(admit).collect();
        self.note_waiting();
        admissions
    }

    /// Admits those records of the backlog that there is room for now. Blocks have come since, so each is tried again.
    pub(super) fn admit_backlog(&mut self) -> Result<(), NodeError> {
        self.backlog.make_room(|id| self.mempool.get(id).is_some(), clock::now());
        if self.backlog.is_empty() || !self.may_send() {
            return Ok(());
        }
        let shared = Arc::clone(&self.shared);
        let _stage = shared.stages.enter(Stage::Admit);
        let view = shared.store.view()?;
        let trial = Trial::open(shared.store.ledger(), &view, clock::now()).map_err(NodeError::from_execute)?;
        for record in self.backlog.in_turns() {
            let id = record.raw().id();
            if !self.may_send() {
                break;
            }
            // Its sender was told that it waits, so it stays while this node is unable to take it.
            if self.admit_one(record, true, (&view, &trial))?.is_ok() {
                self.backlog.remove(&id);
            }
        }
        self.note_waiting();
        Ok(())
    }

    /// What becomes of a record. Unless this node `may_send` it now, it waits in the backlog.
    fn admit_one(
        &mut self,
        record: VerifiedRecord,
        may_send: bool,
        (view, trial): (&View<'_>, &Trial<'_, View<'_>>),
    ) -> Result<Result<Submission, ViewError>, NodeError> {
        let id = record.raw().id();
        if !self.make_way_for(&record, trial).map_err(NodeError::from_execute)? {
            // It may have come from another node.
            return self.note_pending(&record, view).map(Ok);
        }
        if self.shared.status.is_disk_full() {
            return Ok(Err(ViewError::Unable("its disk is nearly full")));
        }
        let tried = trial.refusal(&record);
        // No trial takes a record that the ledger has.
        if !matches!(tried, Ok(None))
            && let Some(index) = view.record_index(&id)?
        {
            return Ok(Ok(Submission::Final { index }));
        }
        let refusal = match tried {
            Err(ExecuteError::Edition(_)) => return Ok(Err(ViewError::Unable("its program lacks the rules in force"))),
            refusal => refusal.map_err(NodeError::from_execute)?.or_else(|| self.shared.holds_back(record.raw())),
        };
        if let Some(refusal) = refusal {
            // The signer would be told to set a clock that is right, or that a deadline has passed which has not.
            if self.shared.has_wrong_clock(&self.shared.status.get()) {
                return Ok(Err(ViewError::Unable("its clock is wrong")));
            }
            self.backlog.remove(&id);
            self.shared.counters.refused(&refusal);
            self.shared.submissions.refused(id, refusal.clone());
            return Ok(Ok(Submission::Refused(refusal)));
        }
        let waits = if may_send { self.send_and_keep(&record) } else { self.backlog.hold(record.clone()) };
        if waits.is_err() {
            return Ok(Err(ViewError::Full));
        }
        self.note_pending(&record, view).map(Ok)
    }

    /// Its documents come first: whoever hears that a record waits may send them in.
    fn note_pending(&self, record: &VerifiedRecord, view: &View<'_>) -> Result<Submission, NodeError> {
        documents::expect(&self.shared, view, record.raw())?;
        self.shared.submissions.pending(record.raw().id());
        Ok(Submission::Pending)
    }

    /// Lets go of the files that `record` displaces; false if one with its line stays.
    fn make_way_for<B: Base>(
        &mut self,
        record: &VerifiedRecord,
        trial: &Trial<'_, B>,
    ) -> Result<bool, ExecuteError<B::Error>> {
        let id = record.raw().id();
        if let Some(held) = self.backlog.other_than(record) {
            if !inclusion::displaces(trial, record, held)? {
                return Ok(false);
            }
            self.backlog.remove(&id);
        }
        if let Some(waiting) = self.mempool.get(&id) {
            if !inclusion::displaces(trial, record, waiting)? {
                return Ok(false);
            }
            self.mempool.remove(&id);
        }
        Ok(true)
    }

    /// Whether a further record may go to the others now.
    fn may_send(&self) -> bool {
        self.net.is_linked() || self.backlog.has_room(self.other_validators())
    }

    /// Lets a record wait for a block, here and at the others.
    fn send_and_keep(&mut self, record: &VerifiedRecord) -> Result<(), MempoolError> {
        self.mempool.insert(record.clone(), self.replica.height())?;
        self.gossip.add(record.clone());
        if !self.net.is_linked() {
            self.backlog.sent(record, clock::now());
        }
        let is_told = matches!(self.inputs.back(), Some(Input::RecordsWaiting));
        if !is_told && (self.mempool.len() == 1 || self.replica.round().is_none()) {
            self.inputs.push_back(Input::RecordsWaiting);
        }
        Ok(())
    }
}
