//! Participation "based on contributions" (ToR 2.6), counted from the lists that a node gives.
//!
//! The terms set no number, so nothing follows from these.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::answer::{Contribution, Participant};

/// How many contributions came from whom, but for those that were withdrawn.
#[derive(Clone, Debug, Default, Eq, PartialEq, Serialize)]
pub struct Participation {
    /// Those that each person sent, by pseudonym.
    pub people: BTreeMap<String, u64>,
    /// Those that name each organisation as a source.
    pub organizations: BTreeMap<String, u64>,
}

impl Participation {
    /// Counts them; whoever takes part without any stands with none.
    pub fn of(participants: &[Participant], contributions: &[Contribution]) -> Self {
        let standing = contributions.iter().filter(|contribution| contribution.standing != "withdrawn");
        Self::of_senders(participants, standing.map(|it| (it.author.clone(), it.sources.clone())))
    }

    /// The same, of the author and the sources of each contribution that counts.
    pub fn of_senders(participants: &[Participant], sent: impl Iterator<Item = (Option<String>, Vec<String>)>) -> Self {
        let (mut counts, mut merged) = (Self::default(), BTreeMap::new());
        for participant in participants {
            if let Some(into) = &participant.merged_into {
                merged.insert(&participant.id, into);
                continue;
            }
            counts.people.insert(participant.id.clone(), 0);
            counts.organizations.extend(participant.organization.clone().map(|id| (id, 0)));
        }
        for (author, sources) in sent {
            let names = std::iter::successors(author.as_ref(), |pid| merged.get(pid).copied());
            count(&mut counts.people, names.take(participants.len()).last());
            count(&mut counts.organizations, &sources);
        }
        counts
    }
}

fn count<'a>(counts: &mut BTreeMap<String, u64>, ids: impl IntoIterator<Item = &'a String>) {
    for id in ids {
        let count = counts.entry(id.clone()).or_default();
        *count = count.saturating_add(1);
    }
}
