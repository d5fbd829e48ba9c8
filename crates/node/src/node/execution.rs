//! Blocks that are proposed: what this node puts into its own, and what it finds of others'.

use std::{collections::BTreeMap, sync::Arc};

use plenary_consensus::{Round, Verdict};
use plenary_core::{
    Block, BlockId, Height, Moment, RecordError, ValidatorKey, VerifiedRecord, block::LARGE_BLOCK_BYTES_MAX,
    record::id_of,
};
use plenary_procedure::{
    execute::{self, Delta, ExecuteError, Proposal},
    state::Activations,
};
use tracing::warn;

use crate::{
    clock,
    error::NodeError,
    node::{
        inclusion::{self, Keep},
        mempool::Mempool,
        verification::{Batch, Pace, Verifiers},
    },
    shared::{Shared, stages::Stage},
};

/// Blocks of one height whose outcome is kept: one for each of the rounds that may still matter.
const DELTAS_MAX: usize = 16;

/// The execution of blocks on the state after the last one.
pub(crate) struct BlockExecutor {
    shared: Arc<Shared>,
    /// The key that this node proposes blocks with.
    validator: ValidatorKey,
    /// What executing the blocks of this height came to.
    deltas: BTreeMap<BlockId, Delta>,
    verifiers: Verifiers,
    /// The records of the blocks that were fetched last, verified while earlier ones are executed.
    ahead: BTreeMap<BlockId, BlockRecords>,
    /// The records of the block that was last made of an outline.
    outlined: Option<(BlockId, Vec<VerifiedRecord>)>,
}

/// The records of a block, while those are verified that do not wait here.
struct BlockRecords {
    /// In the block's order; none in the place of each that is verified.
    waiting: Vec<Option<VerifiedRecord>>,
    others: Arc<Batch>,
}

impl BlockRecords {
    fn begin(block: &Block, mempool: &Mempool, verifiers: &Verifiers) -> Self {
        // An id does not cover signatures.
        let find = |bytes: &Vec<u8>| mempool.get(&id_of(bytes)).filter(|it| it.raw().bytes() == bytes).cloned();
        let waiting = Vec::from_iter(block.records.iter().map(|it| if mempool.is_empty() { None } else { find(it) }));
        let others = block.records.iter().zip(&waiting).filter(|(_, found)| found.is_none());
        let others = Batch::of(others.map(|(bytes, _)| bytes.clone()));
        verifiers.begin(&others, Pace::Steady);
        Self { waiting, others }
    }

    /// All records in the block's order; `verified` is shown those that did not wait.
    fn finish(self, verified: impl FnMut(&VerifiedRecord)) -> Result<Vec<VerifiedRecord>, RecordError> {
        let mut others = self.others.finish()?.into_iter().inspect(verified);
        Ok(self.waiting.into_iter().filter_map(|found| found.or_else(|| others.next())).collect())
    }
}

impl BlockExecutor {
    /// Nothing was executed yet; `validator` proposes this node's blocks.
    pub(crate) const fn new(shared: Arc<Shared>, validator: ValidatorKey, verifiers: Verifiers) -> Self {
        Self { shared, validator, deltas: BTreeMap::new(), verifiers, ahead: BTreeMap::new(), outlined: None }
    }

    /// Keeps the records that a block was made of, so that they need not be looked for by their bytes.
    pub(crate) fn filled_in(&mut self, block: BlockId, records: Vec<VerifiedRecord>) {
        self.outlined = Some((block, records));
    }

    /// Has the records of fetched blocks verified ahead, and forgets those of all others.
    pub(crate) fn expect<'a>(&mut self, blocks: impl Iterator<Item = &'a Block>, mempool: &Mempool) {
        let mut begun = std::mem::take(&mut self.ahead);
        for block in blocks {
            let records = begun.remove(&block.id());
            self.ahead
                .insert(block.id(), records.unwrap_or_else(|| BlockRecords::begin(block, mempool, &self.verifiers)));
        }
    }

    /// Verifies a few records of a block that is expected; whether any may be left.
    pub(crate) fn verify_a_little(&self, block: &Block) -> bool {
        let _stage = self.shared.stages.enter(Stage::Receive);
        self.ahead.get(&block.id()).is_some_and(|records| records.others.work_a_little())
    }

    /// A node that lacks blocks, or whose clock is wrong, would refuse records that the others take.
    fn may_refuse(&self) -> bool {
        let status = self.shared.status.get();
        status.behind.is_none() && !self.shared.has_wrong_clock(&status)
    }

    /// Lets go of records that no block can take, and tells their senders; whether another waits, so that a height may
    /// begin.
    pub(crate) fn sift(&self, mempool: &mut Mempool, keep: Keep) -> Result<bool, NodeError> {
        let keep = if self.may_refuse() { keep } else { Keep::All };
        let view = self.shared.store.view()?;
        let sifted = match inclusion::sift(self.shared.store.ledger(), &view, mempool, (keep, clock::now())) {
            // What cannot be judged here waits for a program that can.
            Err(ExecuteError::Edition(_)) => return Ok(false),
            sifted => sifted.map_err(NodeError::from_execute)?,
        };
        // Another node may have taken its record in by a block that is not here yet.
        for (id, refusal) in sifted.refused.into_iter().filter(|(id, _)| self.shared.submissions.is_pending(id)) {
            self.shared.submissions.refused(id, refusal);
        }
        Ok(sifted.is_worth_a_block)
    }

    /// Builds the block that this node proposes; none if there is nothing to put into it.
    pub(crate) fn build(
        &mut self,
        (height, round, time): (Height, Round, Moment),
        mempool: &mut Mempool,
    ) -> Result<Option<Arc<Block>>, NodeError> {
        let _stage = self.shared.stages.enter(Stage::Execute);
        let block = loop {
            let proposal = match self.propose((height, round, time), mempool) {
                Err(NodeError::Edition(missing)) => {
                    warn!(%height, %missing, "this node proposes nothing");
                    return Ok(None);
                }
                proposal => proposal?,
            };
            if proposal.refused.is_empty() || !self.may_refuse() {
                break proposal.block;
            }
            // What cannot be taken makes room for what can, however much of it others have sent.
            for (id, refusal) in proposal.refused {
                mempool.remove(&id);
                self.shared.submissions.refused(id, refusal);
            }
            if proposal.block.is_some() {
                break proposal.block;
            }
        };
        Ok(block.map(|(block, delta)| {
            self.keep(block.id(), delta);
            Arc::new(block)
        }))
    }

    /// The next block, of as many waiting records as fit; in a late round, of the first that can be taken.
    fn propose(
        &self,
        (height, round, time): (Height, Round, Moment),
        mempool: &Mempool,
    ) -> Result<Proposal, NodeError> {
        let view = self.shared.store.view()?;
        let propose = |candidates: &[&VerifiedRecord]| {
            let proposed = execute::propose(self.shared.store.ledger(), &view, self.validator, time, candidates);
            proposed.map_err(NodeError::from_execute)
        };
        let enough = self.shared.schedule().at(height).set.some_correct();
        let mut proposal = propose(&mempool.candidates(height, enough, LARGE_BLOCK_BYTES_MAX))?;
        if !round.is_late() {
            return Ok(proposal);
        }
        // Journals keep the block of every round until the height ends.
        let taken = proposal.block.iter().flat_map(|(_, delta)| &delta.records);
        let first = taken.min_by_key(|(_, index)| **index).and_then(|(id, _)| mempool.get(id));
        if let Some(first) = first {
            let alone = propose(&[first])?;
            proposal.refused.extend(alone.refused);
            proposal.block = alone.block;
        }
        Ok(proposal)
    }

    /// Executes a block that was proposed, and judges whether it may be voted for.
    ///
    /// One that `is_decided` needs no vote. Nor could a node that is behind tell what it leaves out: the records that
    /// wait here may have come long after it.
    pub(crate) fn judge(
        &mut self,
        block: &Block,
        is_decided: bool,
        mempool: &mut Mempool,
    ) -> Result<Verdict, NodeError> {
        let _stage = self.shared.stages.enter(Stage::Execute);
        let Some(delta) = self.execute(block, mempool)? else { return Ok(Verdict::Refused) };
        // Validators that do not know editions of the rules would refuse it, and be left behind.
        let activates = Activations::subject().is_some_and(|subject| delta.states.contains_key(&subject));
        let is_early = activates && !self.shared.without(&self.shared.status.get(), |_| true).is_empty();
        let leaves_out = !is_decided && (is_early || self.leaves_out(block, &delta, mempool)?);
        self.keep(block.id(), delta);
        Ok(if leaves_out { Verdict::LeavesOut } else { Verdict::Accepted })
    }

    fn leaves_out(&self, block: &Block, delta: &Delta, mempool: &Mempool) -> Result<bool, NodeError> {
        let view = self.shared.store.view()?;
        let (ledger, schedule) = (self.shared.store.ledger(), self.shared.schedule());
        let set = &schedule.at(block.header.height).set;
        let leaves_out = inclusion::leaves_out(ledger, &view, mempool, set, (block, delta));
        let leaves_out = leaves_out.map_err(NodeError::from_execute)?;
        if leaves_out {
            let proposer = self.shared.name_of(&block.header.proposer);
            warn!(height = %block.header.height, %proposer, "a proposed block leaves out records that are overdue");
        }
        Ok(leaves_out)
    }

    /// What a block comes to that a quorum has decided, which is executed now if it was not before.
    pub(crate) fn finish(&mut self, block: &Block, mempool: &mut Mempool) -> Result<Delta, NodeError> {
        let id = block.id();
        let delta = match self.deltas.remove(&id) {
            Some(delta) => delta,
            None => self.execute(block, mempool)?.ok_or(NodeError::Diverged(id))?,
        };
        self.deltas.clear();
        Ok(delta)
    }

    /// What a block comes to on the ledger as it is; none if it is refused.
    fn execute(&mut self, block: &Block, mempool: &mut Mempool) -> Result<Option<Delta>, NodeError> {
        let records = match self.records_of(block, mempool) {
            Ok(records) => records,
            Err(error) => {
                warn!(height = %block.header.height, %error, "a proposed block holds a malformed record");
                return Ok(None);
            }
        };
        let records: Vec<&VerifiedRecord> = records.iter().collect();
        let view = self.shared.store.view()?;
        match execute::execute(self.shared.store.ledger(), &view, block, &records) {
            Ok(delta) => Ok(Some(delta)),
            Err(ExecuteError::Refused(refusal)) => {
                warn!(height = %block.header.height, %refusal, "a proposed block is refused");
                Ok(None)
            }
            // To judge it by other rules than the rest would be a fork.
            Err(ExecuteError::Edition(missing)) => {
                warn!(height = %block.header.height, %missing, "a proposed block cannot be judged");
                Ok(None)
            }
            Err(error) => Err(NodeError::from_execute(error)),
        }
    }

    fn records_of(&mut self, block: &Block, mempool: &mut Mempool) -> Result<Vec<VerifiedRecord>, RecordError> {
        let _stage = self.shared.stages.enter(Stage::Receive);
        if let Some((_, records)) = self.outlined.take_if(|(id, _)| *id == block.id()) {
            return Ok(records);
        }
        if let Some(records) = self.ahead.remove(&block.id()) {
            return records.finish(|_| ());
        }
        // A block may be here before its records; they are on their way, and are verified once.
        BlockRecords::begin(block, mempool, &self.verifiers).finish(|record| {
            if mempool.has_room_for_others(record.raw()) && self.shared.holds_back(record.raw()).is_none() {
                // It may wait already under other signatures.
                mempool.insert(record.clone(), block.header.height).ok();
            }
        })
    }

    /// Keeps what a block comes to until one of this height is committed, but not for ever more blocks.
    fn keep(&mut self, id: BlockId, delta: Delta) {
        if self.deltas.len() >= DELTAS_MAX {
            // One that is still wanted is made again.
            self.deltas.clear();
        }
        self.deltas.insert(id, delta);
    }
}
