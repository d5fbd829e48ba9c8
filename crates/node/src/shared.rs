//! What the loop shares with the threads and tasks beside it: the ledger, the schedule of validators, and how the node is.

pub(crate) mod awaited;
mod cosigned;
pub(crate) mod counters;
pub(crate) mod evidence;
pub(crate) mod health;
pub(crate) mod intake;
mod named;
mod office_keys;
pub(crate) mod programs;
pub(crate) mod stages;
pub(crate) mod statement;
pub(crate) mod status;
pub(crate) mod submissions;
mod succession;
pub(crate) mod watchdog;

use std::{
    collections::BTreeMap,
    net::SocketAddr,
    sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, RwLock},
};

use plenary_core::{Height, Moment, Name, ValidatorKey};
use plenary_net::{PEERS, Peer, PeerName};
use plenary_store::Store;
use tokio::sync::watch;

use crate::{
    clock,
    config::Config,
    shared::{
        awaited::AwaitedDocuments,
        cosigned::LastCosigned,
        counters::Counters,
        intake::{Intake, Submitted},
        stages::Stages,
        status::StatusCell,
        submissions::Submissions,
        watchdog::Watchdog,
    },
    validators::{Schedule, ValidatorSeat, changes::ValidatorChanges},
};

/// What many threads use.
pub(crate) struct Shared {
    /// The name of this node.
    pub(crate) name: String,
    /// The ledger on disk.
    pub(crate) store: Store,
    /// Free bytes on the disk below which this node does not take part.
    pub(crate) disk_reserve: u64,
    /// When the node started.
    pub(crate) started: Moment,
    /// Whether the loop moves.
    pub(crate) watchdog: Watchdog,
    /// How the node is.
    pub(crate) status: StatusCell,
    /// What it has counted.
    pub(crate) counters: Counters,
    /// Where its processor time goes.
    pub(crate) stages: Stages,
    /// The proofs that validators have changed.
    pub(crate) validator_changes: ValidatorChanges,
    /// The size of the log, for tasks that wait for it to grow.
    pub(crate) growth: watch::Sender<u64>,
    /// What became of records.
    pub(crate) submissions: Submissions,
    /// No later block holds a determination. It is set before that block is in the store.
    pub(crate) determined: watch::Sender<Height>,
    /// The ledger at its last checkpoint.
    pub(crate) cosigned: LastCosigned,
    /// The way of members' records into the loop.
    pub(crate) intake: Intake,
    awaited: Mutex<AwaitedDocuments>,
    /// The key that this node signs blocks with when it has a seat, unless it only follows.
    signs: OnceLock<ValidatorKey>,
    schedule: RwLock<Arc<Schedule>>,
    /// The settings that the node was started with.
    config: Config,
    /// Nodes that the ledger as it is here may not know yet, and where they are.
    entries: BTreeMap<PeerName, SocketAddr>,
}

impl Shared {
    /// What a node that has just started shares, and the records that come in.
    pub(crate) fn new(
        config: &Config,
        store: Store,
        (schedule, entries): (Schedule, BTreeMap<PeerName, SocketAddr>),
        signs: Option<ValidatorKey>,
    ) -> (Arc<Self>, Submitted) {
        let (intake, submitted) = Intake::new();
        let validators = schedule.current.seats.iter().map(|seat| seat.validator.name.as_str());
        let shared = Self {
            name: config.name.clone(),
            disk_reserve: config.disk_reserve(),
            started: clock::now(),
            watchdog: Watchdog::default(),
            status: StatusCell::default(),
            counters: Counters::new(validators),
            stages: Stages::default(),
            validator_changes: ValidatorChanges::default(),
            growth: watch::Sender::new(store.head().log.size),
            determined: watch::Sender::new(store.head().height),
            submissions: Submissions::default(),
            cosigned: LastCosigned::default(),
            intake,
            awaited: Mutex::default(),
            store,
            signs: signs.map_or_else(OnceLock::new, OnceLock::from),
            schedule: RwLock::new(Arc::new(schedule)),
            config: config.clone(),
            entries,
        };
        (Arc::new(shared), submitted)
    }

    /// The validators of the epochs that matter after the last block.
    pub(crate) fn schedule(&self) -> Arc<Schedule> {
        Arc::clone(&self.schedule.read().unwrap_or_else(PoisonError::into_inner))
    }

    /// Takes over the schedule that a new block has brought.
    pub(crate) fn set_schedule(&self, schedule: Schedule) {
        *self.schedule.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(schedule);
    }

    /// The documents that members' waiting records name.
    pub(crate) fn awaited(&self) -> MutexGuard<'_, AwaitedDocuments> {
        self.awaited.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether this node signs once it has a seat, and does not only follow.
    pub(crate) fn signs(&self) -> bool {
        self.signs.get().is_some()
    }

    /// Takes note that this node signs from now on.
    pub(crate) fn begin_signing(&self, key: ValidatorKey) {
        // A node that signs already goes on with the same key.
        self.signs.get_or_init(|| key);
    }

    /// Whether a seat is that of this node, which signs for it.
    pub(crate) fn is_own(&self, seat: &ValidatorSeat) -> bool {
        self.signs.get() == Some(&seat.validator.key)
    }

    /// The seat that this node has at the next height, if it takes part.
    pub(crate) fn seat(&self) -> Option<Name> {
        let schedule = self.schedule();
        schedule.current.seat(self.signs.get()?).map(|seat| seat.validator.name.clone())
    }

    /// The name of the validator with this key, or the key.
    pub(crate) fn name_of(&self, key: &ValidatorKey) -> String {
        let schedule = self.schedule();
        let seat = schedule.known.iter().find(|seat| seat.validator.key == *key);
        seat.map_or_else(|| key.to_hex(), |seat| seat.validator.name.to_string())
    }

    /// Where a node is, if this one was told.
    fn address(&self, seat: &ValidatorSeat) -> Option<SocketAddr> {
        let named = self.config.net.peers.get(seat.validator.name.as_str());
        named.or_else(|| self.entries.get(&seat.peer)).copied()
    }

    /// The nodes that belong to the network.
    pub(crate) fn peers(&self) -> Vec<Peer> {
        let schedule = self.schedule();
        let known = schedule.known.iter().map(|seat| Peer { name: seat.peer, address: self.address(seat) });
        let entries = self.entries.iter().map(|(name, address)| Peer { name: *name, address: Some(*address) });
        let mut peers: Vec<Peer> = Vec::new();
        for peer in known.chain(entries) {
            if peers.iter().all(|other| other.name != peer.name) {
                peers.push(peer);
            }
        }
        peers.truncate(PEERS);
        peers
    }
}
