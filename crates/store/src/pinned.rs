//! A view that may be kept: proofs of slots exist only under a view's own head, and cosigning that takes a moment.

use std::sync::Arc;

use crate::{database::Database, error::Error, view::View};

self_cell::self_cell!(
    struct Cell {
        owner: Arc<Database>,
        #[covariant]
        dependent: View,
    }
);

/// The ledger as it was when this was taken. It keeps the database open, and holds back the space of what is overwritten.
pub struct PinnedView(Cell);

impl PinnedView {
    pub(crate) fn take(database: &Arc<Database>) -> Result<Self, Error> {
        Cell::try_new(Arc::clone(database), |database| View::take(database.reader()?)).map(Self)
    }

    /// The view.
    pub fn view(&self) -> &View<'_> {
        self.0.borrow_dependent()
    }
}
