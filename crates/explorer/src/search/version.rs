//! Which text of its subject a file belongs to, and whether another has taken its place.

use std::collections::BTreeMap;

use plenary_core::{Digest, Subject};
use plenary_procedure::{document::edition::Edition, record::RecordType as Act, state::SubjectState};
use plenary_rpc::view::View;

/// What the files of one record are to their subject.
#[derive(Clone, Copy)]
pub(super) enum Version {
    /// A text with a number, by its manifest. Only the subject's state knows of redactions that were taken back.
    Numbered(Digest),
    /// An agenda or a report of a meeting, by its entry.
    OfMeeting(Act, u64),
    /// Something that nothing supersedes, such as the reasons of an objection.
    Only,
}

/// The entries of each meeting's last agenda and last report.
#[derive(Default)]
pub(super) struct Versions(BTreeMap<(Subject, &'static str), u64>);

impl Versions {
    /// Takes note of the record at an entry of the log, which comes after all others.
    pub(super) fn note(&mut self, subject: &Subject, entry: u64, act: Act, edition: Option<Edition>) -> Version {
        if [Act::AGENDA_PUBLISH, Act::REPORT_SUBMIT].contains(&act) {
            self.0.insert((subject.clone(), act.as_str()), entry);
            return Version::OfMeeting(act, entry);
        }
        edition.map_or(Version::Only, |edition| Version::Numbered(edition.manifest()))
    }

    pub(super) fn is_current(&self, view: &dyn View, subject: &Subject, version: Version) -> bool {
        match version {
            Version::Numbered(manifest) => {
                view.subject(subject).ok().flatten().is_some_and(|it| has_now(&it.state, &manifest))
            }
            Version::OfMeeting(act, entry) => self.0.get(&(subject.clone(), act.as_str())) == Some(&entry),
            Version::Only => true,
        }
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "most kinds of subjects have no text")]
fn has_now(state: &SubjectState, manifest: &Digest) -> bool {
    match state {
        SubjectState::Voided(it) => has_now(&it.was, manifest),
        SubjectState::Contribution(it) => it.is_current(manifest),
        SubjectState::Paper(it) => it.manifest.0 == *manifest,
        SubjectState::Deliverable(it) => it.is_current(manifest),
        _ => true,
    }
}
