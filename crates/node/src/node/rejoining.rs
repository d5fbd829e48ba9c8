//! The way back of a validator whose store has lost blocks that its journal tells of.
//!
//! A disk may forget what it was told to keep, and an operator may put a damaged
//! ledger aside. The journal then still tells at which height this key has signed
//! last, and each height before that one was committed. So the node signs nothing
//! and takes the blocks from the others, until the store has come to where the
//! journal is. From there on it goes on as at any start: what the journal holds of
//! the height is replayed, and the others are asked before the first vote
//! (`docs/decisions/0019-validators-ask-before-they-sign.md`).

use plenary_core::ValidatorKey;

use crate::{
    error::NodeError,
    home::{
        Home,
        journal::{Lead, Loss, Opened},
    },
    opening::{Unusable, read_journal},
    shared::Shared,
    signer::SigningKeys,
};

/// A node that waits until its store has made up the lead of its journal.
pub(crate) struct Rejoining {
    /// Where the journal is.
    pub(crate) home: Home,
    /// Whose journal it is.
    pub(crate) validator: ValidatorKey,
    /// What the node signs with from then on; none if it was told to observe.
    pub(crate) keys: Option<SigningKeys>,
    /// How far the journal is ahead, as far as that is known.
    pub(crate) lead: Lead,
}

impl Rejoining {
    /// The journal, or why it cannot be used, once the store has come to where it is.
    pub(crate) fn journal(&mut self, shared: &Shared) -> Result<Option<Result<Opened, Loss>>, NodeError> {
        if !self.lead.is_made_up(&shared.store.head()) {
            return Ok(None);
        }
        match read_journal(&self.home, self.validator, (&shared.store, &shared.schedule()))? {
            Ok(opened) => Ok(Some(Ok(opened))),
            Err(Unusable::Lost(loss)) => Ok(Some(Err(loss))),
            Err(Unusable::Ahead(lead)) => {
                self.lead = lead;
                Ok(None)
            }
        }
    }
}
