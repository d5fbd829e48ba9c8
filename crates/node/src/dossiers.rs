//! The dossier of a subject, made of the stored ledger when somebody asks for it.
//!
//! A slot is proven under the newest block alone, so a dossier is made at a head
//! that a quorum has cosigned already, and is the same on every node that has the
//! same checkpoint. Making one never holds up the loop.

pub(crate) mod archive;

use plenary_core::{About, EpochChange, Height, Subject, TreeError};
use plenary_procedure::{
    execute::Base as _,
    replay::chains::{Chains, GatherError, gather},
};
use plenary_rpc::{
    limits,
    view::{ChangeView, ViewError},
};
use plenary_store::{Error as StoreError, View};
use tracing::error;

use crate::shared::Shared;

/// Links of a chain that are read at once.
const LINKS_AT_ONCE: usize = 1_000;

/// The longest chain that is read for a dossier: one entry for each kilobyte of its room. In the file each takes two.
const LINKS_MAX: u64 = 1 << 16;

/// A dossier and the block at whose end it was made.
#[derive(Debug)]
pub(crate) struct MadeDossier {
    pub(crate) height: Height,
    pub(crate) file: Vec<u8>,
}

/// Makes the dossier of `subject` at a cosigned head that has its records up to the block `asked`; none if it has none.
pub(crate) fn make(
    shared: &Shared,
    (subject, asked): (&Subject, Height),
    since: Option<u64>,
) -> Result<Option<MadeDossier>, ViewError> {
    let make = |view: &View<'_>, checkpoint| make_at(shared, view, checkpoint, (subject, since));
    let made = shared.cosigned.read(&shared.store, (subject, asked), make);
    made.map_err(unreadable)?.ok_or(ViewError::NotCosigned)?
}

fn make_at(
    shared: &Shared,
    view: &View<'_>,
    checkpoint: Vec<u8>,
    (subject, since): (&Subject, Option<u64>),
) -> Result<Option<MadeDossier>, ViewError> {
    let older = match since {
        Some(size) => {
            // It may have been completed after the view was taken.
            let older = shared.store.view().and_then(|now| now.checkpoint(size)).map_err(unreadable)?;
            let older = older.ok_or(ViewError::NotHeld)?;
            if view.head().log.size < size {
                return Err(ViewError::NotCosigned);
            }
            Some((older.text, size))
        }
        None => None,
    };
    let ledger = shared.store.ledger();
    let gathered =
        match gather(ledger, subject, &StoredChains { view, links_max: LINKS_MAX }, limits::DOSSIER_BYTES_MAX) {
            Ok(gathered) => gathered,
            Err(GatherError::Unknown) => return Ok(None),
            Err(GatherError::TooLarge(bytes)) => return Err(ViewError::TooLarge(bytes)),
            Err(GatherError::Ledger(error)) => return Err(error),
            Err(GatherError::Unsound(index)) => {
                error!(%subject, index, "an entry cannot be judged as it was");
                return Err(ViewError::Unreadable);
            }
        };
    let about = About { ledger: ledger.id(), subject: subject.clone() };
    let mut dossier =
        gathered.into_dossier(about, view, checkpoint, older).map_err(|error: TreeError<StoreError>| {
            error!(%error, "the trees cannot be read");
            ViewError::Unreadable
        })?;
    dossier.epochs = changes(shared, view)?;
    let file = dossier.write().map_err(|_| ViewError::TooLarge(limits::DOSSIER_BYTES_MAX))?;
    Ok(Some(MadeDossier { height: view.head().height, file }))
}

/// The changes of validators up to the epoch of the view's head.
fn changes(shared: &Shared, view: &View<'_>) -> Result<Vec<EpochChange<'static>>, ViewError> {
    let changes = shared.validator_changes.until(view, view.head().epoch).map_err(unreadable)?;
    // The last closing checkpoint is on its way.
    let changes = changes.ok_or(ViewError::NotCosigned)?;
    let files = |ChangeView { entry, proof }| EpochChange { entry: entry.into(), proof: proof.into_bytes().into() };
    Ok(changes.into_iter().map(files).collect())
}

fn unreadable(error: StoreError) -> ViewError {
    error!(%error, "the store cannot be read");
    ViewError::Unreadable
}

/// The chains of the stored ledger.
struct StoredChains<'a, 'v> {
    view: &'a View<'v>,
    links_max: u64,
}

impl Chains for StoredChains<'_, '_> {
    type Error = ViewError;

    fn chain(&self, subject: &Subject) -> Result<Vec<u64>, ViewError> {
        // Anybody may ask for a dossier, and to find this out by reading would fill all its room first.
        if self.view.slot(subject).map_err(unreadable)?.is_some_and(|slot| self.links_max < slot.chain.count) {
            return Err(ViewError::TooLarge(limits::DOSSIER_BYTES_MAX));
        }
        let mut indexes = Vec::new();
        let mut from = Some(0);
        while let Some(position) = from {
            let page = self.view.chain(subject, position, LINKS_AT_ONCE).map_err(unreadable)?;
            indexes.extend(page.items.iter().map(|link| link.index));
            from = page.next.map(|link| link.position);
        }
        Ok(indexes)
    }

    fn entry(&self, index: u64) -> Result<Vec<u8>, ViewError> {
        Ok(self.view.entry(index).map_err(unreadable)?.unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{node, register};

    #[test]
    fn a_chain_that_cannot_fit_is_refused_unread() {
        let home = tempfile::tempdir().unwrap();
        let node = node(home.path());
        register(&node.shared.store, "first");
        let (view, subject) = (node.shared.store.view().unwrap(), Subject::parse("organization/first").unwrap());
        let chain = |links_max| StoredChains { view: &view, links_max }.chain(&subject);
        assert_eq!([chain(1), chain(0)], [Ok(vec![2]), Err(ViewError::TooLarge(limits::DOSSIER_BYTES_MAX))]);
    }
}
