//! Documents that the log has named or erased, until they are looked at.

use std::collections::{BTreeSet, VecDeque};

use plenary_core::Digest;
use plenary_store::{Fate, Mention};

/// The most that wait of either kind; what does not fit is found when all documents are gone through.
const WAITING_MAX: usize = 10_000;

#[derive(Default)]
pub(super) struct Fresh {
    /// Those that are erased or may be here, so that they are to be destroyed, counted or attested.
    pressing: BTreeSet<Digest>,
    /// The others, the newest first. They can only be asked for, and so wait until that can be done.
    absent: VecDeque<Digest>,
}

impl Fresh {
    pub(super) fn add(&mut self, mention: &Mention, may_be_here: bool) {
        if mention.fate != Fate::Erased && !may_be_here {
            self.absent.truncate(WAITING_MAX - 1);
            self.absent.push_front(mention.digest);
        } else if self.pressing.len() < WAITING_MAX {
            self.pressing.insert(mention.digest);
        }
    }

    /// All that are pressing, and the newest `most` of the others.
    pub(super) fn take(&mut self, most: usize) -> BTreeSet<Digest> {
        let mut taken = std::mem::take(&mut self.pressing);
        taken.extend(self.absent.drain(..self.absent.len().min(most)));
        taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMED: Fate = Fate::Named { bytes: 1 };

    fn digest(number: usize) -> Digest {
        Digest::of(&number.to_be_bytes())
    }

    fn mention(number: usize, fate: Fate) -> Mention {
        Mention { digest: digest(number), may_name_people: false, index: 1, fate }
    }

    #[test]
    fn a_flood_of_absent_documents_holds_up_no_erasure_and_nothing_that_is_here() {
        let (mut fresh, last) = (Fresh::default(), 2 * WAITING_MAX);
        fresh.add(&mention(0, Fate::Erased), false);
        fresh.add(&mention(1, NAMED), true);
        (2..=last).for_each(|number| fresh.add(&mention(number, NAMED), false));
        assert_eq!(fresh.take(2), [0, 1, last - 1, last].map(digest).into());
        assert_eq!(fresh.take(1), [digest(last - 2)].into());
        assert_eq!(fresh.take(usize::MAX).len(), WAITING_MAX - 3);
    }
}
