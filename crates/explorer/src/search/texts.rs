//! The words of the files that records name, in memory alone. Whoever searches has the new ones read.
//!
//! Lists of people and letters are never read. Who may know of a file is asked for each that is found.

use std::{
    collections::BTreeMap,
    sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError},
    thread,
    time::Duration,
};

use plenary_core::{Digest, Outcome, Record, Subject};
use plenary_input::isolated;
use plenary_procedure::{record::RecordType as Act, values::document};
use plenary_rpc::{documents::Documents, reader::Reader, view::View};

use crate::page::{PageRequest, Workplace};

/// How long a search waits for files that are being read.
const PATIENCE: Duration = Duration::from_secs(2);

/// The largest file that is read, and the room for the words of all, in bytes: enough for some thousand long texts.
const FILE_BYTES_MAX: usize = 32 << 20;
const WORDS_BYTES_MAX: usize = 64 << 20;

/// The most times that files are named of which note is taken.
const MENTIONS_MAX: usize = 100_000;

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
    documents: Arc<Documents>,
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
    is_reading: bool,
}

/// What a search has found.
pub(super) struct Found {
    /// Each subject, and whether the file is one that no other has superseded.
    pub(super) subjects: BTreeMap<Subject, bool>,
    /// How many files are here and were not read.
    pub(super) unread: usize,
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
        self.mentions
            .extend(document::named(&record.body).iter().map(|file| (file.digest.0, subject.clone(), version)));
        Some(())
    }
}

impl Texts {
    pub(crate) fn new(workplace: &Workplace) -> Self {
        Self {
            view: Arc::clone(&workplace.view),
            documents: Arc::clone(&workplace.documents),
            index: Mutex::default(),
            has_ended: Condvar::new(),
        }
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
                || visitor.is_some_and(|it| self.documents.size_for(it.member(), file).is_some())
        };
        for (file, subject, version) in &index.mentions {
            if index.words.get(file).is_some_and(|words| has_all(words)) && may_read(file) {
                *subjects.entry(subject.clone()).or_default() |=
                    version.is_none_or(|entry| index.versions.get(subject) == Some(&entry));
            }
        }
        Found { subjects, unread: self.unread(&index).len().max(index.is_reading.into()) }
    }

    fn lock(&self) -> MutexGuard<'_, Index> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn unread(&self, index: &Index) -> Vec<Digest> {
        index
            .mentions
            .iter()
            .map(|(file, ..)| *file)
            .filter(|file| !index.words.contains_key(file) && self.documents.shelf().size(file).is_some())
            .collect()
    }

    /// Catches up with the log, and with the files that have come and gone.
    fn read(&self) {
        let (shelf, next) = (self.documents.shelf(), self.lock().next);
        let entries = (next..self.view.head().map_or(0, |head| head.log.size))
            .map_while(|at| Reader::new(&*self.view).entry(at).ok());
        for entry in entries {
            let mut index = self.lock();
            entry.and_then(|(file, outcome)| index.note(file.record(), &outcome));
            index.next = index.next.saturating_add(1);
        }
        self.lock().words.retain(|file, _| shelf.size(file).is_some());
        let unread = self.unread(&self.lock());
        for file in unread
            .into_iter()
            .rev()
            .take_while(|_| self.lock().words.values().map(String::len).sum::<usize>() < WORDS_BYTES_MAX)
        {
            let size =
                shelf.size(&file).and_then(|size| usize::try_from(size).ok()).filter(|size| *size <= FILE_BYTES_MAX);
            let words = size.and_then(|size| isolated::vocabulary(&shelf.read(&file, 0, size).ok()??));
            self.lock().words.insert(file, format!(" {} ", words.unwrap_or_default().join(" ")));
        }
        self.lock().is_reading = false;
        self.has_ended.notify_all();
    }
}
