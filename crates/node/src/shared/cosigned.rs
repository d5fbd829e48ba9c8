//! The ledger at a head that a quorum has cosigned: slots can be proven under no other.

use std::sync::{Arc, Mutex, PoisonError};

use plenary_core::{Height, Subject};
use plenary_procedure::execute::Base as _;
use plenary_store::{Error, PinnedView, Store, View};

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

    /// Reads the ledger under a checkpoint that has all that it said about `subject` by the block `asked`; none if
    /// there is none yet.
    ///
    /// `read` gets the view and the checkpoint's text.
    pub(crate) fn read<T>(
        &self,
        store: &Store,
        (subject, asked): (&Subject, Height),
        read: impl FnOnce(&View<'_>, Vec<u8>) -> T,
    ) -> Result<Option<T>, Error> {
        let (last, now) = (self.get(), store.view()?);
        if let Some(checkpoint) = now.checkpoint(now.head().log.size)? {
            return Ok(Some(read(&now, checkpoint.text)));
        }
        let Some(then) = last.as_deref().map(PinnedView::view) else { return Ok(None) };
        let is_busy = then.head().height.as_u64().saturating_add(BUSY_BLOCKS) <= now.head().height.as_u64();
        let is_whole = asked <= then.head().height || (is_busy && then.slot(subject)? == now.slot(subject)?);
        if !is_whole {
            return Ok(None);
        }
        Ok(now.checkpoint(then.head().log.size)?.map(|checkpoint| read(then, checkpoint.text)))
    }
}

#[cfg(test)]
mod tests {
    use plenary_procedure::execute;

    use super::*;
    use crate::testing::{ledger, register};

    #[test]
    fn the_last_checkpoint_proves_what_had_not_changed_since_when_it_was_asked_for() {
        let (ledger, folder, last) = (ledger(), tempfile::tempdir().unwrap(), LastCosigned::default());
        let store = Store::create(&folder.path().join("data"), &ledger, &execute::genesis(&ledger).unwrap()).unwrap();
        let register = |id| register(&store, id);
        let cosign = |text: &str| {
            last.set(store.pin().unwrap());
            store.put_checkpoint(&store.head().log, text.as_bytes()).unwrap();
        };
        let read_for = |id: &str, asked| {
            let subject = Subject::parse(&format!("organization/{id}")).unwrap();
            let found = |view: &View<'_>, text| format!("{} {}", view.head().height, String::from_utf8(text).unwrap());
            last.read(&store, (&subject, asked), found).unwrap()
        };
        let read = |id: &str| read_for(id, store.head().height);
        register("a");
        assert_eq!(read("a"), None);
        cosign("first");
        assert_eq!(read("a").as_deref(), Some("1 first"));
        register("b");
        assert_eq!(read("a"), None, "the next checkpoint is worth waiting for");
        register("c");
        assert_eq!((read("a").as_deref(), read("b")), (Some("1 first"), None));
        cosign("second");
        assert_eq!([read("a"), read("b")].map(Option::unwrap), ["3 second", "3 second"]);
        let asked = store.head().height;
        register("d");
        assert_eq!(read_for("d", asked).as_deref(), Some("3 second"), "what came after the question is not waited for");
        assert_eq!(read("d"), None);
    }
}
