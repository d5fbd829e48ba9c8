//! Omissions: whoever leaves out a chain that a rule reads is found out.
//!
//! A dossier holds whole chains, and those of all subjects that its entries
//! name. So one chain can be left out only with all that share an entry with
//! it. The rules take what is not there for none, at times rightly: so some
//! chain that the record needs in any case must be among those.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{
    hash::Digest,
    record::{Record, RecordFile},
    subject::Subject,
};
use plenary_procedure::{
    act::context::Context,
    apply::{View, apply},
    replay::founding_subjects,
    state::SubjectState,
};
use plenary_tests::tables::rows::genesis;

/// The type of a record, and a subject that can be left out beside it.
pub(crate) type Omission = (String, Subject);

/// The records that were taken, each with the subjects whose chains it joined.
pub(crate) type Joined = BTreeMap<Digest, Vec<Subject>>;

/// A ledger as it looks to whom some chains were not given.
struct Without<'a, V> {
    view: &'a V,
    subjects: BTreeSet<Subject>,
    records: BTreeSet<Digest>,
}

impl<V: View<Error = !>> View for Without<'_, V> {
    type Error = !;

    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, !> {
        if self.subjects.contains(subject) { Ok(None) } else { self.view.state(subject) }
    }

    fn entry(&self, record: &Digest) -> Result<Option<Vec<u8>>, !> {
        if self.records.contains(record) { Ok(None) } else { self.view.entry(record) }
    }

    fn chain_length(&self, subject: &Subject) -> Result<u64, !> {
        if self.subjects.contains(subject) { Ok(0) } else { self.view.chain_length(subject) }
    }
}

impl<'a, V> Without<'a, V> {
    /// Leaves out the chain of `subject`, and all that share an entry with one that is left out.
    fn chain(view: &'a V, subject: &Subject, joined: &Joined) -> Self {
        let mut without = Self { view, subjects: BTreeSet::from([subject.clone()]), records: BTreeSet::new() };
        loop {
            let before = without.records.len();
            for (record, subjects) in joined {
                if subjects.iter().any(|subject| without.subjects.contains(subject)) {
                    without.records.insert(*record);
                    without.subjects.extend(subjects.iter().cloned());
                }
            }
            if without.records.len() == before {
                return without;
            }
        }
    }
}

/// The subjects among `asked` that can be left out, so that the record is taken and nothing that it needs is missing.
pub(crate) fn unnoticed<V: View<Error = !>>(
    (file, context): (&RecordFile, &Context),
    view: &V,
    joined: &Joined,
    asked: &BTreeSet<Subject>,
) -> BTreeSet<Omission> {
    let recorded: BTreeSet<&Subject> = joined.values().flatten().collect();
    let mut found = BTreeSet::new();
    for subject in asked.iter().filter(|subject| recorded.contains(subject)) {
        let without = Without::chain(view, subject, joined);
        let Ok(applied) = apply(file, context, &without) else { continue };
        let mut needed: BTreeSet<Subject> = applied.subjects.into_iter().collect();
        needed.extend(founding_subjects(&genesis()));
        needed.extend(of_signers(file.record()));
        if needed.is_disjoint(&without.subjects) {
            found.insert((file.record().record_type.clone(), subject.clone()));
        }
    }
    found
}

/// The chains by which signers are judged, which check 8 of a dossier asks for.
fn of_signers(record: &Record) -> Vec<Subject> {
    let group = record.group.as_ref().map_or_default(ToString::to_string);
    let names = record.signers.iter().flat_map(|signer| {
        let (role, who) = (&signer.role, &signer.who);
        [format!("organization/{who}"), format!("{group}/participant/{who}"), format!("{group}/role/{role}")]
    });
    names.filter_map(|name| Subject::parse(&name)).collect()
}
