//! What a validator signs with, and the journal that keeps it from contradicting itself.
//!
//! Without its journal a key signs nothing: it may have signed anything before.
//! Which heads a validator cosigns is decided by `checkpoints`, and which votes by
//! the replica; here is what both of them need for it.

use std::sync::Arc;

use ed25519_dalek::SigningKey;
use plenary_consensus::journal::Entry;
use plenary_core::{Height, KeyName, Policy, Record, RecordFile, TreeHead, ValidatorKey, VerifiedRecord};
use tracing::{error, info};

use crate::{
    error::NodeError,
    home::{
        Home,
        journal::{JournalFile, silenced},
    },
    shared::Shared,
    validators::{EpochValidators, Schedule},
};

/// What a validator signs with, apart from its cosigning keys.
pub(crate) struct SigningKeys {
    /// What makes blocks final, and what it attests about the ledger itself.
    pub(crate) validator: SigningKey,
    /// The checkpoint's own line.
    pub(crate) log: SigningKey,
}

/// What a validator signs checkpoints with, in one epoch.
#[derive(Clone)]
pub(crate) struct Cosigner {
    /// The name of its key in the policy.
    pub(crate) name: KeyName,
    /// The epoch's cosigning key.
    pub(crate) secret: SigningKey,
    /// The key of the log's own line.
    pub(crate) log: SigningKey,
}

/// An epoch whose heads are cosigned: its policy, and this node's keys if it has a seat.
#[derive(Clone)]
pub(crate) struct EpochKeys {
    /// The epoch.
    pub(crate) epoch: u64,
    /// Its policy.
    pub(crate) policy: Policy,
    /// This node's keys.
    pub(crate) cosigner: Option<Cosigner>,
}

/// The keys and the journal of a node.
pub(crate) struct Signer {
    shared: Arc<Shared>,
    home: Home,
    validator: ValidatorKey,
    /// A node that has lost it has none, nor has one whose store is behind it.
    journal: Option<JournalFile>,
    /// The keys that it signs with when it has a seat, unless it only follows.
    keys: Option<SigningKeys>,
    /// Whether the other validators have yet to tell what this key has signed.
    is_asking: bool,
}

impl Signer {
    /// The signer of the node in `home`, as yet without journal and keys.
    pub(crate) const fn new(shared: Arc<Shared>, home: Home, validator: ValidatorKey) -> Self {
        Self { shared, home, validator, journal: None, keys: None, is_asking: false }
    }

    /// Takes up the journal, at the start or once it can be read; without keys, the node only follows.
    pub(crate) fn resume(&mut self, journal: Option<JournalFile>, keys: Option<SigningKeys>) {
        let syncs = self.shared.counters.journal_syncs();
        (self.journal, self.keys) = (journal.map(|journal| journal.timed_by(syncs)), keys);
    }

    /// The key that blocks are signed with.
    pub(crate) const fn validator(&self) -> ValidatorKey {
        self.validator
    }

    /// Whether there is a journal, without which nothing is signed.
    pub(crate) const fn has_journal(&self) -> bool {
        self.journal.is_some()
    }

    /// Whether this node signs once it has a seat.
    pub(crate) const fn has_keys(&self) -> bool {
        self.keys.is_some()
    }

    /// Whether the other validators have yet to tell what this key has signed.
    pub(crate) const fn is_asking(&self) -> bool {
        self.is_asking
    }

    /// Takes note of whether the replica still asks the others.
    pub(crate) const fn set_asking(&mut self, is_asking: bool) {
        self.is_asking = is_asking;
    }

    /// The journal, once the store's last block is on the disk.
    ///
    /// Fetched blocks may have been left to a later sync, and nothing is signed on top of what a power cut can take.
    fn journal(&mut self) -> Result<Option<&mut JournalFile>, NodeError> {
        if self.journal.is_some() {
            self.shared.store.sync_blocks()?;
        }
        Ok(self.journal.as_mut())
    }

    /// Appends an entry of the replica to the journal; it counts once `sync` has returned.
    pub(crate) fn append(&mut self, height: Height, entry: &Entry) -> Result<(), NodeError> {
        Ok(self.journal()?.map_or(Ok(()), |journal| journal.append(height, entry))?)
    }

    /// Waits until all entries are on the disk.
    pub(crate) fn sync(&mut self) -> Result<(), NodeError> {
        Ok(self.journal()?.map_or(Ok(()), JournalFile::sync)?)
    }

    /// Writes down that a head may be cosigned from now on; it counts once `sync` or `sync_guard` has returned.
    ///
    /// A validator that only observes for a while takes note, too, so that its journal stays of use.
    pub(crate) fn note_head(&mut self, head: TreeHead) -> Result<(), NodeError> {
        Ok(self.journal()?.map_or(Ok(()), |journal| journal.note(head))?)
    }

    /// Waits until the last head that was noted is on the disk: before it is cosigned, and before the next block is stored.
    pub(crate) fn sync_guard(&mut self) -> Result<(), NodeError> {
        Ok(self.journal.as_mut().map_or(Ok(()), JournalFile::sync_guard)?)
    }

    /// Signs nothing any more, also after the next start: then the journal is lost.
    pub(crate) fn silence(&mut self) -> Result<(), NodeError> {
        if self.journal.take().is_some() {
            self.home.rename(&self.home.journal(), &silenced(&self.home.journal()))?;
        }
        self.keys = None;
        Ok(())
    }

    /// Signs a record of this validator about the ledger itself, unless the node only follows.
    pub(crate) fn attest(&self, record: Record) -> Option<VerifiedRecord> {
        record.sign([&self.keys.as_ref()?.validator]).and_then(RecordFile::verify).ok()
    }

    /// The epochs whose heads may still be cosigned, with this node's keys in them.
    pub(crate) fn epoch_keys(&self, schedule: &Schedule) -> Result<Vec<EpochKeys>, NodeError> {
        let secrets = if self.keys.is_some() { self.home.cosigners()? } else { Vec::new() };
        let keys = |epoch: &Arc<EpochValidators>| {
            let cosigner = self.cosigner(epoch, secrets.iter().map(|(_, secret)| secret));
            EpochKeys { epoch: epoch.number, policy: epoch.policy.clone(), cosigner }
        };
        Ok(schedule.epochs().map(keys).collect())
    }

    /// What this node cosigns with in an epoch, if it has a seat in it and the key.
    fn cosigner<'a>(
        &self,
        epoch: &EpochValidators,
        mut secrets: impl Iterator<Item = &'a SigningKey>,
    ) -> Option<Cosigner> {
        let (keys, line) = self.keys.as_ref().zip(epoch.policy_seat(&self.validator))?;
        let secret = secrets.find(|secret| secret.verifying_key().as_bytes() == line.cosigner.public());
        if secret.is_none() {
            error!(
                epoch = epoch.number,
                "the cosigning key of this epoch is not in the folder keys: no head is cosigned"
            );
        }
        Some(Cosigner { name: line.cosigner.name().clone(), secret: secret?.clone(), log: keys.log.clone() })
    }

    /// Deletes the cosigning keys that no head needs any more, so that nobody can sign another past with them.
    pub(crate) fn delete_retired_keys(&self, schedule: &Schedule) -> Result<(), NodeError> {
        self.home.finish_destruction()?;
        if self.keys.is_none() {
            return Ok(());
        }
        for (path, secret) in self.home.cosigners()? {
            if schedule.is_retired(secret.verifying_key().as_bytes()) {
                // A validator that was removed has no later one, and a home without any does not open.
                if self.home.cosigners()?.len() == 1 {
                    self.home.add_cosigner()?;
                }
                self.home.destroy_cosigner(&path)?;
                info!(key = %path.display(), "a cosigning key of an epoch that is closed was deleted");
            }
        }
        Ok(())
    }
}
