//! The mail that is owed, and how far the log was read for it: one file, so that the two never disagree.

use std::{collections::BTreeMap, path::PathBuf};

use plenary_core::Moment;
use plenary_procedure::values::Text;
use serde::{Deserialize, Serialize};

use crate::{Office, error::OfficeError, file};

/// With so many entries no more of the log is read until some have gone; the log forgets nothing meanwhile.
const FULL: usize = 20_000;

/// The longest pause before an entry is tried again, in milliseconds.
const PAUSE_MS_MAX: u64 = 60 * 60 * 1_000;

/// What somebody is told of; records by the indexes of their entries.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Event {
    Invited,
    Signed(u64),
    Recorded(u64),
    /// A deadline by its id, and when it is: one that is moved is told of again.
    Near(String, Text<Moment>),
}

#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(super) struct Entry {
    /// `GROUP/PID`, or an organisation's id.
    pub(super) to: String,
    pub(super) event: Event,
    pub(super) since: Text<Moment>,
    #[serde(skip)]
    not_before: Moment,
}

#[derive(Deserialize, Serialize)]
pub(super) struct Queue {
    /// Nothing older is told of, also where a node fetches the ledger anew.
    pub(super) begun: Text<Moment>,
    /// The first entry of the log that was not looked at.
    pub(super) read: u64,
    /// The invitations and deadlines that were entered, each until it is over.
    entered: BTreeMap<String, Text<Moment>>,
    entries: Vec<Entry>,
    #[serde(skip)]
    path: PathBuf,
    /// The value of `read` in the file; none if the file lacks something else.
    #[serde(skip)]
    saved: Option<u64>,
}

impl Queue {
    pub(super) fn open(office: &Office) -> Result<Self, OfficeError> {
        let (path, begun, read) =
            (office.settings.folder.join("mail"), Text(office.view.now()), office.view.head()?.log.size);
        let mut queue = match file::load::<Self>(&path)? {
            Some(queue) => Self { path, saved: Some(queue.read), ..queue },
            None => Self { begun, read, entered: BTreeMap::new(), entries: Vec::new(), path, saved: None },
        };
        queue.save()?;
        Ok(queue)
    }

    pub(super) fn save(&mut self) -> Result<(), OfficeError> {
        if self.saved != Some(self.read) {
            file::save(&self.path, self)?;
            self.saved = Some(self.read);
        }
        Ok(())
    }

    pub(super) const fn is_full(&self) -> bool {
        FULL <= self.entries.len()
    }

    pub(super) fn add(&mut self, to: String, event: Event, now: Moment) {
        self.entries.push(Entry { to, event, since: Text(now), not_before: now });
        self.saved = None;
    }

    pub(super) fn has_entered(&self, name: &str) -> bool {
        self.entered.contains_key(name)
    }

    /// Whether something is to be entered now, and then not again before it is over.
    pub(super) fn enters(&mut self, name: String, over: Moment, now: Moment) -> bool {
        if self.is_full() || self.has_entered(&name) {
            return false;
        }
        self.entered.retain(|_, over| now <= over.0);
        self.entered.insert(name, Text(over));
        true
    }

    pub(super) fn due(&self, now: Moment, most: usize) -> Vec<Entry> {
        self.entries.iter().filter(|entry| entry.not_before <= now).take(most).cloned().collect()
    }

    pub(super) fn remove(&mut self, entry: &Entry) {
        self.entries.retain(|it| it != entry);
        self.saved = None;
    }

    /// The longer an entry has waited, the longer it waits again.
    pub(super) fn postpone(&mut self, entry: &Entry, now: Moment) {
        for it in self.entries.iter_mut().filter(|it| *it == entry) {
            it.not_before = now.plus_ms(now.ms_since(it.since.0).div_euclid(4).clamp(1_000, PAUSE_MS_MAX));
        }
    }
}
