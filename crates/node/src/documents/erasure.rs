//! Erasures: a redacted file is out of use at once, and destroyed 14 days later unless the redaction is taken back.

use plenary_core::{hash::Digest, time::Moment};
use plenary_procedure::{correction::rescission, execute::Base as _, state::correction::Rescission};
use plenary_store::{Error as StoreError, Fate, Mention, View};

use crate::documents::mentions::AcceptedRecord;

/// That a redaction takes a document out of use.
pub(crate) struct Erasure<'m> {
    /// The redaction.
    pub(crate) by: &'m Mention,
    /// Its id.
    pub(crate) record: Digest,
    /// The ledger time from which on the file is destroyed.
    pub(crate) destroyed_from: Moment,
}

impl<'m> Erasure<'m> {
    /// The first redaction among what the log says of a document that was not taken back, if there is one.
    pub(crate) fn find(view: &View<'_>, mentions: &'m [Mention]) -> Result<Option<Self>, StoreError> {
        for by in mentions.iter().filter(|mention| mention.fate == Fate::Erased) {
            let entry = view.entry(by.index)?.unwrap_or_default();
            let Some(redaction) = AcceptedRecord::read(&entry) else { continue };
            if !is_rescinded(view, &redaction)? {
                let destroyed_from = rescission::final_since(redaction.outcome.time);
                return Ok(Some(Self { by, record: redaction.id, destroyed_from }));
            }
        }
        Ok(None)
    }
}

fn is_rescinded(view: &View<'_>, redaction: &AcceptedRecord) -> Result<bool, StoreError> {
    let group = redaction.record.group.as_ref();
    let subject = group.and_then(|group| Rescission::subject(group, &redaction.id));
    Ok(subject.map(|subject| view.state(&subject)).transpose()?.flatten().is_some())
}
