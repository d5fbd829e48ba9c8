//! The schedule of validators, as the ledger has it after its last block, and the nodes that belong to its network.

pub(crate) mod changes;
pub(crate) mod preparation;

use std::sync::Arc;

use plenary_consensus::ValidatorSet;
use plenary_core::{Digest, GenesisValidator, Height, Name, Policy, ValidatorKey};
use plenary_net::PeerName;
use plenary_procedure::{
    execute::{self, Base},
    state::{Epoch, Seat, Validators},
};

use crate::error::NodeError;

/// A validator's seat in an epoch.
#[derive(Clone)]
pub(crate) struct ValidatorSeat {
    /// The validator that holds it.
    pub(crate) validator: GenesisValidator,
    /// The name of its node on the network.
    pub(crate) peer: PeerName,
}

/// The validators of one epoch.
pub(crate) struct EpochValidators {
    /// The epoch's number.
    pub(crate) number: u64,
    /// Its first height.
    pub(crate) from: Height,
    /// Its seats, in the order of the policy.
    pub(crate) seats: Vec<ValidatorSeat>,
    /// The keys that make blocks final.
    pub(crate) set: Arc<ValidatorSet>,
    /// The policy in force.
    pub(crate) policy: Policy,
}

/// The epochs that matter after the last block, and all validators that are known.
pub(crate) struct Schedule {
    /// The epoch before, until its closing checkpoint is recorded.
    pub(crate) unclosed: Option<Arc<EpochValidators>>,
    /// The epoch of the next height.
    pub(crate) current: Arc<EpochValidators>,
    /// The epoch that a change has put in force, and that has not begun.
    pub(crate) upcoming: Option<Arc<EpochValidators>>,
    /// Present, future and former validators, each by its latest keys first.
    pub(crate) known: Vec<ValidatorSeat>,
    /// The validators that have had a seat, and have none now.
    pub(crate) former: Vec<Name>,
    /// The validators of the last epoch that is settled which have yet to publish keys for one after it.
    pub(crate) unprepared: Vec<Name>,
    spent: Vec<Digest>,
}

impl ValidatorSeat {
    fn of(seat: &Seat) -> Option<Self> {
        let validator = GenesisValidator {
            name: seat.name.0.clone(),
            organization: seat.organization.0.clone(),
            key: seat.validator_key()?,
            peer: *seat.peer.0.as_bytes(),
        };
        Some(Self { peer: PeerName::of_key(&validator.peer).ok()?, validator })
    }
}

impl EpochValidators {
    fn of(epoch: &Epoch) -> Result<Self, NodeError> {
        let policy = Policy::parse(&epoch.policy)?;
        let seats: Option<Vec<ValidatorSeat>> = epoch.seats.iter().map(ValidatorSeat::of).collect();
        let seats = seats.ok_or(NodeError::Founding("a validator has a key that is none"))?;
        if !policy
            .seats()
            .iter()
            .map(|seat| seat.name.as_str())
            .eq(seats.iter().map(|seat| seat.validator.name.as_str()))
        {
            return Err(NodeError::Founding("its validators and its policy name different seats"));
        }
        let keys = seats.iter().map(|seat| seat.validator.key).collect();
        let set = ValidatorSet::new(keys).map_err(|_| NodeError::Founding("its validators make no set"))?;
        Ok(Self { number: epoch.number, from: epoch.from, seats, set: Arc::new(set), policy })
    }

    /// The seat of the validator that signs blocks with `key`.
    pub(crate) fn seat(&self, key: &ValidatorKey) -> Option<&ValidatorSeat> {
        self.seats.iter().find(|seat| seat.validator.key == *key)
    }

    /// The policy's line for the validator that signs blocks with `key`.
    pub(crate) fn policy_seat(&self, key: &ValidatorKey) -> Option<&plenary_core::policy::Seat> {
        let at = self.seats.iter().position(|seat| seat.validator.key == *key)?;
        self.policy.seats().get(at)
    }
}

impl Schedule {
    /// Reads the schedule that holds for the height after the last block.
    pub(crate) fn read<B>(base: &B) -> Result<Self, NodeError>
    where
        B: Base<Error = plenary_store::Error>,
    {
        let validators = execute::validators(base).map_err(NodeError::from_execute)?;
        let next = base.head().height.next().ok_or(NodeError::Unsound("no height is left"))?;
        Self::of(&validators, next)
    }

    fn of(validators: &Validators, height: Height) -> Result<Self, NodeError> {
        let epoch = |epoch: Option<&Epoch>| epoch.map(EpochValidators::of).transpose().map(|epoch| epoch.map(Arc::new));
        let (unclosed, upcoming) = (validators.unclosed_at(height), validators.pending_at(height));
        let current = validators.at(height);
        let epochs = [upcoming, Some(current), unclosed].into_iter().flatten();
        let seats = epochs.flat_map(|epoch| &epoch.seats);
        let others = validators.prepared.values().map(|prepared| &prepared.seat).chain(&validators.former);
        let mut known: Vec<ValidatorSeat> = Vec::new();
        for seat in seats.chain(others).filter_map(ValidatorSeat::of) {
            if known.iter().all(|other| other.validator != seat.validator) {
                known.push(seat);
            }
        }
        let seats = upcoming.unwrap_or(current).seats.iter().map(|seat| &seat.name);
        let unprepared = seats.filter(|name| !validators.prepared.contains_key(*name)).map(|name| name.0.clone());
        Ok(Self {
            unprepared: unprepared.collect(),
            unclosed: epoch(unclosed)?,
            current: Arc::new(EpochValidators::of(current)?),
            upcoming: epoch(upcoming)?,
            known,
            former: validators.former.iter().map(|seat| seat.name.0.clone()).collect(),
            spent: validators.spent.clone(),
        })
    }

    /// The epoch of `height`, which is one of the next two heights or the last.
    pub(crate) fn at(&self, height: Height) -> &Arc<EpochValidators> {
        if let Some(upcoming) = self.upcoming.as_ref().filter(|upcoming| upcoming.from <= height) {
            return upcoming;
        }
        match &self.unclosed {
            Some(unclosed) if height < self.current.from => unclosed,
            Some(_) | None => &self.current,
        }
    }

    /// The epochs whose heads may still be cosigned.
    pub(crate) fn epochs(&self) -> impl Iterator<Item = &Arc<EpochValidators>> {
        self.unclosed.iter().chain([&self.current]).chain(&self.upcoming)
    }

    /// Whether a cosigning key was in a policy, and no head can need it any more.
    pub(crate) fn is_retired(&self, public: &[u8; 32]) -> bool {
        let serves =
            |epoch: &Arc<EpochValidators>| epoch.policy.seats().iter().any(|seat| seat.cosigner.public() == public);
        self.spent.contains(&Digest::of(public)) && !self.epochs().any(serves)
    }
}
