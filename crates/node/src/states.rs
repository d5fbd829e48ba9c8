//! The state of a subject that is named by its path.

use plenary_core::Subject;
use plenary_procedure::{execute::Base as _, state::Noun};
use plenary_store::{Error as StoreError, View};

/// None if the ledger has no such state, or `path` is that of no subject.
pub(crate) fn state<T: Noun>(view: &View<'_>, path: &str) -> Result<Option<T>, StoreError> {
    let state = Subject::parse(path).map(|subject| view.state(&subject)).transpose()?.flatten();
    Ok(state.and_then(T::take))
}
