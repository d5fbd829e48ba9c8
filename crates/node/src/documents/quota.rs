//! The quota of each organisation for documents, so that none fills the disk alone.
//!
//! A document counts for the organisation of the person who signed the first
//! record that names it, and for the person where there is none. A document that an
//! office of the group has signed for is the group's own, and counts for nobody.

use std::collections::BTreeMap;

use plenary_core::{
    record::{Name, raw::Heading},
    subject::Subject,
};
use plenary_procedure::{
    execute::Base as _,
    state::{Noun as _, people::Participant},
};
use plenary_rpc::documents::readable;
use plenary_store::{Error as StoreError, View};

/// The bytes of the documents that are here, by their owners.
#[derive(Debug, Default)]
pub(crate) struct QuotaUsage {
    owners: BTreeMap<Name, u64>,
    most: u64,
}

impl QuotaUsage {
    /// Counts a document that is here.
    pub(crate) fn add(&mut self, owner: Name, bytes: u64) {
        let sum = self.owners.entry(owner).or_default();
        *sum = sum.saturating_add(bytes);
        self.most = self.most.max(*sum);
    }

    /// The bytes of the owner who has the most.
    pub(crate) const fn most(&self) -> u64 {
        self.most
    }

    /// Whether so many more bytes of an owner fit into `quota`.
    pub(crate) fn has_room(&self, owner: &Name, bytes: u64, quota: u64) -> bool {
        self.owners.get(owner).copied().unwrap_or_default().saturating_add(bytes) <= quota
    }
}

/// The owner of the documents that a record names; none if they are the group's own.
pub(crate) fn owner(view: &View<'_>, record: &Heading) -> Result<Option<Name>, StoreError> {
    let Some(signer) = record.signers.first().filter(|_| !readable::is_of_office(&record.signers)) else {
        return Ok(None);
    };
    let in_group = |group: &Name| Subject::concat([group.as_str(), "/participant/", signer.who.as_str()]);
    let subject = record.group.as_ref().and_then(in_group);
    let person = subject.map(|subject| view.shared_state(&subject)).transpose()?.flatten();
    let organization = person.as_deref().and_then(Participant::of).and_then(|person| person.organization.as_ref());
    Ok(Some(organization.map_or(&signer.who, |organization| &organization.0).clone()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quota_is_used_up_by_its_owner_alone() {
        let name = |text| Name::parse(text).unwrap();
        let mut usage = QuotaUsage::default();
        usage.add(name("a"), 6);
        usage.add(name("a"), 3);
        //    whose, more bytes, fit into ten
        for (owner, bytes, fits) in [("a", 1, true), ("a", 2, false), ("b", 10, true), ("b", 11, false)] {
            assert_eq!(usage.has_room(&name(owner), bytes, 10), fits, "{owner} {bytes}");
        }
    }
}
