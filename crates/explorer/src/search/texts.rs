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
use plenary_procedure::{record::RecordType as Act, values::document};
use plenary_rpc::{documents::Documents, reader::Reader, view::View};

use super::title::{described, spaced};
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

/// The types whose files take the place of those before.
const VERSIONS: [Act; 7] = [
    Act::CONTRIBUTION_SUBMIT,
    Act::CONTRIBUTION_REVISE,
    Act::DOCUMENT_SUBMIT,
    Act::DOCUMENT_REVISE,
    Act::BASELINE_PUBLISH,
    Act::EDITORIAL_FIX,
    Act::REPORT_SUBMIT,
];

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
    /// Each file with what it is about, and its entry if it is a version of that.
    mentions: Vec<(Digest, Subject, Option<u64>)>,
    /// The entry of each subject's last version.
    versions: BTreeMap<Subject, u64>,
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
        let version = VERSIONS.contains(&act).then_some(self.next);
        self.versions.extend(version.map(|entry| (subject.clone(), entry)));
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
                *subjects.entry(subject.clone()).or_default() |=
                    version.is_none_or(|entry| index.versions.get(subject) == Some(&entry));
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
