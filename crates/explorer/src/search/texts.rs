//! The words of titles and of the files that records name, in memory alone. Whoever searches has the new ones read.
//!
//! Lists of people and letters are never read. Who may know of a file is asked for each that is found.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread,
    time::Duration,
};

use plenary_core::{Digest, Outcome, Record, Subject};
use plenary_input::isolated;
use plenary_procedure::{document::edition::Edition, record::RecordType as Act, values::document};
use plenary_rpc::{documents::Documents, reader::Reader, view::View};

use super::{
    title::{described, spaced},
    version::{Version, Versions},
};
use crate::page::{Names, PageRequest};

/// How long a search waits for files that are being read; nobody notices so little.
const PATIENCE: Duration = Duration::from_millis(25);

/// The largest file that is read, and the room for the words of all, in bytes: enough for some thousand long texts.
const FILE_BYTES_MAX: usize = 32 << 20;
const WORDS_BYTES_MAX: usize = 64 << 20;

/// The most times that files are named of which note is taken.
const MENTIONS_MAX: usize = 100_000;

/// The most titles that are kept, some 30 MB.
const TITLES_MAX: usize = 200_000;

/// How many of the files that were not here one search looks for again.
const RETRIED_MAX: usize = 1_000;

pub(crate) struct Texts {
    view: Arc<dyn View>,
    /// None where pages are only read.
    documents: Option<Arc<Documents>>,
    index: Mutex<Index>,
    has_ended: Condvar,
}

#[derive(Default)]
struct Index {
    /// The first entry of the log that was not looked at.
    next: u64,
    /// Each file with what it is about, and what it is to that.
    mentions: Vec<(Digest, Subject, Version)>,
    versions: Versions,
    /// The words of each file, with a space around each.
    words: BTreeMap<Digest, String>,
    /// The words of each title that was given, and of its sources; the subject's state says whether it still stands.
    titles: Vec<(Subject, Box<str>)>,
    /// The files that were not looked for yet, and those that were not here.
    fresh: Vec<Digest>,
    absent: VecDeque<Digest>,
    /// How many files are here and have no room.
    unread: usize,
    is_reading: bool,
}

/// What a search has found.
#[derive(Default)]
pub(super) struct Found {
    /// Each subject, and whether the file is one that no other has superseded.
    pub(super) subjects: BTreeMap<Subject, bool>,
    /// How many files are here and were not read.
    pub(super) unread: usize,
    /// Whether records or files are still being read.
    pub(super) is_reading: bool,
    /// Whether there are more of them than note is taken of.
    pub(super) is_full: bool,
}

impl Index {
    fn note(&mut self, record: &Record, outcome: &Outcome) -> Option<()> {
        let act = Act::parse(&record.record_type)
            .filter(|act| !act.about().is_restricted && !record.body.contains_key("named_by"))?;
        let of_kind = |kind| {
            outcome
                .subjects
                .iter()
                .find(|it| it.as_str().split('/').nth(1) == Some(kind) && it.as_str().split('/').count() == 3)
        };
        let named = ["deliverable", "contribution", "document"]
            .into_iter()
            .filter_map(|field| record.body.get(field)?.as_str());
        let own = outcome
            .number
            .as_deref()
            .into_iter()
            .chain(named)
            .find_map(|number| outcome.subjects.iter().find(|it| it.as_str().rsplit('/').next() == Some(number)));
        let subject = own
            .or_else(|| ["liaison", "deliverable", "meeting"].into_iter().find_map(of_kind))
            .filter(|_| self.mentions.len() < MENTIONS_MAX)?;
        let edition = Edition::of(act, &record.body, outcome.number.as_deref());
        let version = self.versions.note(subject, self.next, act, edition);
        for file in document::named(&record.body) {
            self.mentions.push((file.digest.0, subject.clone(), version));
            self.fresh.push(file.digest.0);
        }
        Some(())
    }
}

impl Texts {
    pub(crate) fn new(view: Arc<dyn View>, documents: Option<Arc<Documents>>) -> Self {
        Self { view, documents, index: Mutex::default(), has_ended: Condvar::new() }
    }

    /// The subjects with a file whose words `has_all` takes, and which the visitor may read.
    pub(super) fn find(self: &Arc<Self>, request: &PageRequest<'_>, has_all: &dyn Fn(&str) -> bool) -> Found {
        let (mut index, own) = (self.lock(), Arc::clone(self));
        index.is_reading =
            index.is_reading || thread::Builder::new().name("search".into()).spawn(move || own.read()).is_ok();
        let (index, _) = self
            .has_ended
            .wait_timeout_while(index, PATIENCE, |index| index.is_reading)
            .unwrap_or_else(PoisonError::into_inner);
        let (mut subjects, visitor) = (BTreeMap::new(), request.address.visitor.as_ref());
        let may_read = |file| {
            request.offers(file).unwrap_or(false)
                || visitor
                    .zip(self.documents.as_ref())
                    .is_some_and(|(it, all)| all.size_for(it.member(), file).is_some())
        };
        for (file, subject, version) in &index.mentions {
            if index.words.get(file).is_some_and(|words| has_all(words)) && may_read(file) {
                let is_current: &mut bool = subjects.entry(subject.clone()).or_default();
                *is_current = *is_current || index.versions.is_current(&*self.view, subject, *version);
            }
        }
        let is_full = TITLES_MAX <= index.titles.len() || MENTIONS_MAX <= index.mentions.len();
        Found { subjects, unread: index.unread, is_reading: index.is_reading, is_full }
    }

    /// The latest subjects that `is_meant` takes by their names and the words of their titles, at most `most`.
    pub(super) fn titled(&self, most: usize, is_meant: impl Fn(&Subject, &str) -> bool) -> Vec<Subject> {
        let index = self.lock();
        let meant = index.titles.iter().rev().filter(|(subject, words)| is_meant(subject, words));
        meant.take(most).map(|(subject, _)| subject.clone()).collect()
    }

    fn lock(&self) -> MutexGuard<'_, Index> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Catches up with the log, and with the files that have come and gone.
    fn read(&self) {
        let next = self.lock().next;
        let entries = (next..self.view.head().map_or(0, |head| head.log.size))
            .map_while(|at| Reader::new(&*self.view).entry(at).ok());
        for entry in entries {
            let has_room = self.lock().titles.len() < TITLES_MAX;
            let titled = entry.as_ref().filter(|(file, _)| has_room && file.record().body.contains_key("title"));
            let titles = titled.map_or_default(|(_, outcome)| self.titles(outcome));
            let mut index = self.lock();
            index.titles.extend(titles);
            entry.and_then(|(file, outcome)| index.note(file.record(), &outcome));
            index.next = index.next.saturating_add(1);
        }
        if let Some(documents) = &self.documents {
            self.read_files(documents);
        }
        self.lock().is_reading = false;
        self.has_ended.notify_all();
    }

    /// The titles that a record may have given: that of what it numbers, or else of all that it is about.
    fn titles(&self, outcome: &Outcome) -> Vec<(Subject, Box<str>)> {
        let numbered = outcome.subjects.iter().find(|it| it.as_str().rsplit('/').next() == outcome.number.as_deref());
        let title = |subject: &Subject| {
            let state = self.view.subject(subject).ok()??.state;
            let (title, sources, _) = described(state, &Names(Reader::new(&*self.view)))?;
            Some((subject.clone(), spaced(&title, &sources).into()))
        };
        outcome.subjects.iter().filter(|it| numbered.is_none_or(|own| own == *it)).filter_map(title).collect()
    }

    fn read_files(&self, documents: &Documents) {
        let (shelf, mut index) = (documents.shelf(), self.lock());
        let (known, retried) = (Vec::from_iter(index.words.keys().copied()), index.absent.len().min(RETRIED_MAX));
        let mut wanted: Vec<Digest> = index.absent.drain(..retried).collect();
        wanted.extend(std::mem::take(&mut index.fresh));
        let (mut bytes, mut unread) = (index.words.values().map(String::len).sum::<usize>(), 0_usize);
        // No search waits for the disk.
        drop(index);
        for gone in known.into_iter().filter(|file| shelf.size(file).is_none()) {
            self.lock().words.remove(&gone);
            wanted.push(gone);
        }
        for file in wanted.into_iter().rev().filter(|file| !self.lock().words.contains_key(file)) {
            let size = shelf.size(&file);
            if size.is_none() || WORDS_BYTES_MAX <= bytes {
                unread = unread.saturating_add(size.is_some().into());
                self.lock().absent.push_back(file);
                continue;
            }
            let size = size.and_then(|size| usize::try_from(size).ok()).filter(|size| *size <= FILE_BYTES_MAX);
            let words = size.and_then(|size| isolated::vocabulary(&shelf.read(&file, 0, size).ok()??));
            let words = format!(" {} ", words.unwrap_or_default().join(" "));
            bytes = bytes.saturating_add(words.len());
            self.lock().words.insert(file, words);
        }
        self.lock().unread = unread;
    }
}

#[cfg(test)]
mod tests {
    use plenary_tests::tables::cases::Case;

    use super::*;

    const REDACTION: &str = "document.redact tsb+carla/privacy-officer after=docs:quokka";
    const RESCISSION: &str = "record.rescind tsag/parent record=id:document.redact";

    /// Holds the files that rows call so to whether they are current; `-` stands before those that are superseded.
    fn check(case: &Case, files: &str) {
        let texts = Texts::new(case.node.clone(), None);
        texts.read();
        let index = texts.lock();
        for file in files.split(' ') {
            let own = index.mentions.iter().filter(|(it, ..)| *it == Digest::of(file.trim_prefix('-').as_bytes()));
            let found = own.map(|(_, subject, version)| index.versions.is_current(&*texts.view, subject, *version));
            assert_eq!(Vec::from_iter(found), [!file.starts_with('-')], "{file} in {}", case.name);
        }
    }

    #[test]
    fn an_addendum_is_superseded_with_its_revision() {
        let case = Case::after("use redactions\n2017-09-02 contribution.addendum anna");
        check(&case, "contribution addendum");
        let case =
            case.then("2017-09-03 contribution.revise anna\n2017-09-04 contribution.corrigendum anna revision=2");
        check(&case, "-contribution -addendum revision corrigendum");
    }

    #[test]
    fn what_stands_in_for_a_text_is_as_current_as_that() {
        let deliverable = "workitem.adopt chair\n2017-09-03 baseline.publish editor";
        //    rows, the text that they bring, its subject, what brings the next one
        for (rows, first, subject, next) in [
            ("circular.publish tsb", "contribution", "contribution/DLT-I-001", "contribution.revise anna"),
            ("document.submit tsb", "agenda", "document/DLT-TD-001", "document.revise tsb"),
            (deliverable, "text-1", "deliverable/D1.1", "baseline.publish editor version=2"),
        ] {
            let which = format!("document={} before=manifest:{first}", subject.split_once('/').unwrap().1);
            let case = Case::after(&format!("use redactions\n2017-09-02 {rows}\n2017-09-05 {REDACTION} {which}"));
            check(&case, "quokka");
            check(&case.then(&format!("2017-09-06 {next} documents=docs:numbat")), "-quokka numbat");
            let rescinded = case.then(&format!("2017-09-06 {RESCISSION} subject=fg-dlt/{subject}"));
            check(&rescinded, &format!("{first} -quokka"));
        }
    }

    #[test]
    fn agendas_and_reports_supersede_their_own_kind() {
        let case = Case::after(
            "use redactions
            2017-10-01 agenda.publish chair document=doc:quokka
            2017-10-02 agenda.publish chair revision=2 document=doc:numbat
            2017-10-17 meeting.open chair
            2017-10-20 report.submit tsb documents=docs:wombat
            2017-10-21 report.submit tsb revision=2 documents=docs:bilby",
        );
        check(&case, "-quokka numbat -wombat bilby");
    }
}
