//! Documents that only waiting records name: they may be sent in before their block, and must not be forgotten.

use std::collections::BTreeMap;

use plenary_core::{Digest, Moment, Name};

/// The most that are remembered.
const AWAITED_MAX: usize = 20_000;

/// A document that a waiting record names.
#[derive(Clone)]
pub(crate) struct Awaited {
    pub(crate) bytes: u64,
    /// When the record lapses.
    pub(crate) lapses: Moment,
    /// The owner whose quota it counts for.
    pub(crate) owner: Option<Name>,
}

#[derive(Default)]
pub(crate) struct AwaitedDocuments {
    all: BTreeMap<Digest, Awaited>,
    /// None lapses before this. One record may name hundreds, and a full table must not be gone through for each.
    lasting: Moment,
}

impl AwaitedDocuments {
    /// Remembers a document, if there is room or one that has lapsed makes it.
    pub(crate) fn add(&mut self, digest: Digest, awaited: Awaited, now: Moment) {
        if AWAITED_MAX <= self.all.len() && self.lasting <= now {
            self.all.retain(|_, awaited| now < awaited.lapses);
            self.lasting = self.all.values().map(|awaited| awaited.lapses).min().unwrap_or(Moment::LAST);
        }
        if self.all.len() < AWAITED_MAX && now < awaited.lapses {
            self.lasting = self.lasting.min(awaited.lapses);
            self.all.insert(digest, awaited);
        }
    }

    /// What is known of a document, unless its record has lapsed.
    pub(crate) fn get(&self, digest: &Digest, now: Moment) -> Option<&Awaited> {
        self.all.get(digest).filter(|awaited| now < awaited.lapses)
    }

    /// The log names a document.
    pub(crate) fn remove(&mut self, digest: &Digest) {
        self.all.remove(digest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(ms: u64) -> Moment {
        Moment::from_ms(ms).unwrap()
    }

    fn digest(number: usize) -> Digest {
        Digest::of(&number.to_be_bytes())
    }

    /// Whether a document is remembered that comes at `now`.
    fn takes(documents: &mut AwaitedDocuments, number: usize, (now, lapses): (u64, u64)) -> bool {
        documents.add(digest(number), Awaited { bytes: 1, lapses: at(lapses), owner: None }, at(now));
        documents.get(&digest(number), at(now)).is_some()
    }

    #[test]
    fn a_full_table_is_gone_through_only_when_one_has_lapsed() {
        let (mut documents, new) = (AwaitedDocuments::default(), AWAITED_MAX);
        assert!((0..AWAITED_MAX).all(|number| takes(&mut documents, number, (0, if number == 7 { 10 } else { 99 }))));
        assert!(!takes(&mut documents, new, (9, 50)));
        assert_eq!(documents.lasting, at(10));
        assert!(documents.get(&digest(7), at(10)).is_none());
        assert!(!takes(&mut documents, new, (10, 10)));
        assert_eq!(documents.lasting, at(99), "what comes lapsed is no reason to look again");
        assert!(takes(&mut documents, new, (10, 50)));
        assert!(!takes(&mut documents, new + 1, (49, 99)));
        assert!(takes(&mut documents, new + 1, (50, 99)), "the one that came last has lapsed first");
        // Only going through the table would find this one.
        documents.all.get_mut(&digest(0)).unwrap().lapses = at(0);
        assert!(!takes(&mut documents, new + 2, (51, 99)));
    }
}
