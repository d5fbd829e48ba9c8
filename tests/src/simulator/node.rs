//! One process of a validator: the replica, and what a node puts around it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use ed25519_dalek::SigningKey;
use plenary_consensus::{
    Clock, CommitCertificate, Config, Effect, Replica, Start, Timeouts, ValidatorSet,
    journal::{self, JournalError, Owner, Writer},
};
use plenary_core::{
    block::{Block, BlockId, Header, Height},
    genesis,
    hash::Digest,
    keys::ValidatorKey,
    record::VerifiedRecord,
    time::Moment,
};
use plenary_procedure::{
    execute::{self, Delta, Ledger, memory::Memory},
    values::Edition,
};

use super::{
    disk::{Crash, Disk},
    executor::{self, Known},
    founding::{Founding, GENESIS_MS, secret},
    plan::Cut,
};
use crate::random::Random;

const JOURNAL_BYTES: usize = 4_194_304;

/// How far a block's time may be from a voter's clock.
pub(crate) const BOUND_MS: u64 = 10_000;

/// A validator's process, or one of the two that a liar runs with one key.
#[derive(Debug)]
pub(crate) struct Node {
    pub(crate) validator: usize,
    pub(crate) secret: SigningKey,
    pub(crate) key: ValidatorKey,
    /// The face that a two-faced liar shows here.
    pub(crate) face: Option<usize>,
    /// Whether the checks apply.
    pub(crate) honest: bool,
    /// The ledger, with the editions of the rules that its program has.
    pub(crate) ledger: Ledger,
    pub(crate) replica: Option<Replica>,
    /// How often it was started; what belongs to an earlier life is void.
    pub(crate) life: u32,
    pub(crate) disk: Disk,
    pub(crate) writer: Option<Writer>,
    /// What the store holds, from height one.
    pub(crate) chain: Vec<(Arc<Block>, CommitCertificate)>,
    /// What the store knows after that chain.
    pub(crate) state: Memory,
    /// What the blocks that were executed in this life change.
    pub(crate) deltas: BTreeMap<BlockId, Delta>,
    pub(crate) committing: Option<(Arc<Block>, CommitCertificate)>,
    /// The records that wait, by id.
    pub(crate) pool: BTreeMap<Digest, Arc<VerifiedRecord>>,
    /// How far its clock is ahead.
    pub(crate) skew_ms: u64,
    /// When it wants to be woken.
    pub(crate) wake_ms: u64,
    /// Up to where it has to catch up.
    pub(crate) target: Option<Height>,
}

impl Node {
    pub(crate) fn new(founding: &Founding, validator: usize, face: Option<usize>, honest: bool) -> Self {
        let secret = secret(validator);
        let key = ValidatorKey::of(&secret);
        let owner = Owner { ledger: founding.ledger.id(), validator: key };
        Self {
            validator,
            secret,
            key,
            face,
            honest,
            ledger: founding.ledger.clone(),
            replica: None,
            life: 0,
            disk: Disk::new(journal::blank(owner).unwrap(), JOURNAL_BYTES),
            writer: None,
            chain: Vec::new(),
            state: Memory::founded(&founding.ledger).unwrap(),
            deltas: BTreeMap::new(),
            committing: None,
            pool: BTreeMap::new(),
            skew_ms: 0,
            wake_ms: 0,
            target: None,
        }
    }

    /// Whether its program lacks an edition of the rules.
    pub(crate) fn is_older(&self) -> bool {
        self.ledger.newest() < Edition::NEWEST
    }

    /// The height of the last block in the store.
    pub(crate) fn height(&self) -> Height {
        self.state.head.height
    }

    /// The header of the last block in the store.
    pub(crate) fn tip(&self, founding: &Founding) -> Header {
        self.chain.last().map_or_else(|| founding.genesis.clone(), |(block, _)| block.header.clone())
    }

    /// The validators so many heights after the last block: one or two.
    pub(crate) fn set_after(&self, heights: u64) -> Arc<ValidatorSet> {
        let validators = execute::validators(&self.state).unwrap();
        let height = Height::new(self.height().as_u64() + heights).unwrap();
        let keys = validators.at(height).seats.iter().map(|seat| seat.validator_key().unwrap()).collect();
        Arc::new(ValidatorSet::new(keys).unwrap())
    }

    pub(crate) fn clock(&self, now_ms: u64) -> Moment {
        Moment::from_ms(GENESIS_MS + 1_000 + now_ms + self.skew_ms).unwrap()
    }

    /// Starts a new life from what the disk and the store hold.
    pub(crate) fn start(&mut self, founding: &Founding, now_ms: u64, cut: Cut) -> Result<Vec<Effect>, JournalError> {
        self.life += 1;
        let ledger = founding.ledger.id();
        let owner = Owner { ledger, validator: self.key };
        let tip = self.tip(founding);
        let recovered = journal::recover(&self.disk.read(), owner, tip.height.next().unwrap())?;
        self.writer = Some(recovered.writer);
        let forgets = cut == Cut::Replay || (cut == Cut::Journal && self.validator == 0);
        let start = Start {
            tip,
            certificate: self.chain.last().map(|(_, certificate)| certificate.clone()),
            set: self.set_after(1),
            next: self.set_after(2),
            entries: if forgets { Vec::new() } else { recovered.entries },
        };
        let config = Config {
            ledger,
            clock: match founding.ledger.genesis().clock {
                genesis::Clock::Wall => {
                    Clock::Wall { bound_ms: BOUND_MS, heartbeat_ms: founding.ledger.heartbeat_ms() }
                }
                genesis::Clock::Replay => Clock::Replay,
            },
            timeouts: Timeouts::default(),
        };
        let (mut replica, mut effects) = Replica::start(config, Some(self.secret.clone()), start, self.clock(now_ms));
        // A liar does not care what it has signed.
        if self.face.is_some() || matches!(cut, Cut::Replay | Cut::Sync) {
            effects.extend(replica.skip_double_sign_check());
        }
        self.replica = Some(replica);
        Ok(effects)
    }

    /// A block of `most` records at most. As in a real node, those that cannot be taken make room for those that can;
    /// they are added to `refused`.
    pub(crate) fn build(&mut self, time: Moment, most: usize, refused: &mut BTreeSet<Digest>) -> Option<Arc<Block>> {
        // The second face proposes something else.
        let is_second = self.face == Some(1);
        let time = time.plus_ms(is_second.into());
        let (block, delta) = loop {
            let mut candidates: Vec<&VerifiedRecord> = self.pool.values().map(Arc::as_ref).collect();
            if is_second {
                candidates.reverse();
            }
            candidates.truncate(most);
            let proposal = executor::build(&self.state, &self.ledger, self.key, time, &candidates);
            for (id, _) in &proposal.refused {
                self.pool.remove(id);
                refused.insert(*id);
            }
            if proposal.block.is_some() || proposal.refused.is_empty() {
                break proposal.block?;
            }
        };
        self.deltas.insert(block.id(), delta);
        Some(Arc::new(block))
    }

    /// Ends this life. A commit under way may have reached the disk.
    pub(crate) fn crash(&mut self, known: &mut Known, how: Crash, random: &mut Random) {
        self.life += 1;
        self.replica = None;
        self.writer = None;
        self.target = None;
        self.pool.clear();
        self.disk.crash(how, random);
        if self.committing.is_some() && random.chance(500_000) {
            self.store(known);
        }
        self.committing = None;
        self.deltas.clear();
    }

    /// The block that was to be committed is on the disk. It may not have been executed in this life.
    pub(crate) fn store(&mut self, known: &mut Known) {
        let (block, certificate) = self.committing.take().unwrap();
        let delta = self.deltas.remove(&block.id());
        let delta = delta.or_else(|| executor::execute(&self.state, &self.ledger, &block, known)).unwrap();
        self.pool.retain(|id, _| !delta.records.contains_key(id));
        self.state.take(delta);
        self.deltas.clear();
        self.chain.push((block, certificate));
    }
}
