//! The ledger at a head that a quorum has cosigned: slots can be proven under no other.

use std::sync::{Arc, Mutex, PoisonError};

use plenary_core::Subject;
use plenary_procedure::execute::Base as _;
use plenary_store::{Error, PinnedView, View};

use crate::shared::Shared;

/// With so many blocks after the last checkpoint the ledger is busy, and the next one is not worth waiting for.
const BUSY_BLOCKS: u64 = 2;

/// The ledger as it was at its last checkpoint, if this node saw it so.
#[derive(Default)]
pub(crate) struct LastCosigned(Mutex<Option<Arc<PinnedView>>>);

impl LastCosigned {
    pub(crate) fn set(&self, view: PinnedView) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(view));
    }

    fn get(&self) -> Option<Arc<PinnedView>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Shared {
    /// Reads the ledger under a checkpoint that has all that it says about `subject` by now; none if there is none yet.
    ///
    /// `read` gets the view and the checkpoint's text.
    pub(crate) fn read_cosigned<T>(
        &self,
        subject: &Subject,
        read: impl FnOnce(&View<'_>, Vec<u8>) -> T,
    ) -> Result<Option<T>, Error> {
        let (last, now) = (self.cosigned.get(), self.store.view()?);
        if let Some(checkpoint) = now.checkpoint(now.head().log.size)? {
            return Ok(Some(read(&now, checkpoint.text)));
        }
        let Some(then) = last.as_deref().map(PinnedView::view) else { return Ok(None) };
        let is_busy = then.head().height.as_u64().saturating_add(BUSY_BLOCKS) <= now.head().height.as_u64();
        if !is_busy || then.slot(subject)? != now.slot(subject)? {
            return Ok(None);
        }
        Ok(now.checkpoint(then.head().log.size)?.map(|checkpoint| read(then, checkpoint.text)))
    }
}
