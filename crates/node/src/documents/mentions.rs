//! The mentions of documents in the ledger: which entry names a document, and which erases it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use memchr::memmem::Finder;
use plenary_core::{
    entry::{Outcome, RecordEntry},
    hash::Digest,
    record::{Record, line_of, type_of},
    subject::Subject,
};
use plenary_procedure::{
    document::{edition::Edition, redaction::DocumentRedact},
    execute::Base as _,
    record::record_type::RecordType,
    values::document::Document,
};
use plenary_store::{Error as StoreError, Fate, Mention, Store, View};

/// Entries that are read at once for documents, and at most before a question is answered.
pub(super) const ENTRIES_AT_ONCE: u64 = 2_000;

/// Links of a chain that are read at once.
const PAGE: usize = 500;

/// A record that the ledger has taken, without its signatures.
pub(crate) struct AcceptedRecord {
    pub(crate) id: Digest,
    pub(crate) record_type: RecordType,
    pub(crate) record: Record,
    pub(crate) outcome: Outcome,
}

impl AcceptedRecord {
    /// Reads an entry; none if it is no record's.
    pub(crate) fn read(entry: &[u8]) -> Option<Self> {
        let parts = RecordEntry::split(entry)?;
        let line = line_of(parts.file);
        let record = Record::from_line(line).ok()?;
        let outcome = Outcome::from_line(parts.outcome).ok()?;
        Some(Self { id: Digest::of(line), record_type: RecordType::parse(&record.record_type)?, record, outcome })
    }

    /// The text that it published, if it did.
    pub(crate) fn edition(&self) -> Option<Edition> {
        Edition::of(self.record_type, &self.record.body, self.outcome.number.as_deref())
    }

    /// The subject of a contribution, document or deliverable that it is about.
    pub(crate) fn subject(&self, number: &str) -> Option<&Subject> {
        let folders = ["contribution", "document", "deliverable"];
        let group = self.record.group.as_ref()?;
        let is_it = |subject: &&Subject| folders.iter().any(|it| subject.as_str() == format!("{group}/{it}/{number}"));
        self.outcome.subjects.iter().find(is_it)
    }
}

/// The documents that a record's line names, with their sizes.
///
/// Every record passes here, so the line is not parsed: it is canonical, and in
/// no text of it can these quotes stand without a backslash.
pub(crate) fn named(line: &[u8]) -> Vec<(Digest, u64)> {
    const BYTES: &str = "{\"bytes\":";
    const DIGEST: &str = ",\"digest\":\"sha256:";
    static FINDER: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new(DIGEST));
    let line = str::from_utf8(line).unwrap_or_default();
    let document = |at| {
        let (before, after) = line.split_at_checked(at)?;
        let number = before.trim_end_matches(|it: char| it.is_ascii_digit());
        let bytes = before.get(number.len()..).filter(|_| number.ends_with(BYTES))?.parse().ok()?;
        let digits = after.strip_prefix(DIGEST)?.split('"').next()?;
        Some((Digest::from_hex(digits)?, bytes))
    };
    FINDER.find_iter(line.as_bytes()).filter_map(document).collect()
}

/// What was read of the log at once.
pub(crate) struct Reading {
    /// What it says of documents.
    pub(crate) found: Vec<Mention>,
    /// The first entry that is left.
    pub(super) until: u64,
    /// Whether all of the log is read now.
    pub(crate) is_whole: bool,
}

impl Reading {
    /// Looks through the next entries that the store's index knows nothing of, if there are any.
    pub(crate) fn next(store: &Store) -> Result<Option<Self>, StoreError> {
        let view = store.view()?;
        let (from, end) = (view.mentions_read()?, view.head().log.size);
        if from == end {
            return Ok(None);
        }
        let (until, mut found) = (end.min(from.saturating_add(ENTRIES_AT_ONCE)), Vec::new());
        view.visit_entries(from..until, |index, entry| of_entry(&view, index, entry).map(|more| found.extend(more)))?;
        Ok(Some(Self { found, until, is_whole: until == end }))
    }

    /// Adds it to that index.
    pub(crate) fn keep(&self, store: &Store) -> Result<(), StoreError> {
        store.put_mentions(self.until, &self.found)
    }
}

/// What the entry at `index` says of documents.
pub(crate) fn of_entry(view: &View<'_>, index: u64, entry: &[u8]) -> Result<Vec<Mention>, StoreError> {
    let line = line_of(entry);
    let named: BTreeMap<Digest, u64> = named(line).into_iter().collect();
    if named.is_empty() {
        return Ok(Vec::new());
    }
    let record_type = type_of(line).and_then(RecordType::parse);
    let is_redaction = record_type == Some(RecordType::DOCUMENT_REDACT);
    let may_name_people = is_redaction || record_type.is_some_and(|it| it.about().is_restricted);
    let redaction = if is_redaction { AcceptedRecord::read(entry) } else { None };
    let erased = redaction.map(|redaction| redacted(view, &redaction)).transpose()?.unwrap_or_default();
    let gone = erased.into_iter().filter(|digest| !named.contains_key(digest));
    let gone = gone.map(|digest| Mention { digest, may_name_people, index, fate: Fate::Erased });
    let kept = named.iter().map(|(digest, bytes)| Mention {
        digest: *digest,
        may_name_people,
        index,
        fate: Fate::Named { bytes: *bytes },
    });
    Ok(kept.chain(gone).collect())
}

/// The files of the text that a record redacted, or the one that is of no text; those that stay are named anew.
fn redacted(view: &View<'_>, redaction: &AcceptedRecord) -> Result<BTreeSet<Digest>, StoreError> {
    let Ok(body) = RecordType::DOCUMENT_REDACT.read::<DocumentRedact>(&redaction.record.body) else {
        return Ok(BTreeSet::new());
    };
    let Some(document) = body.document else { return Ok(BTreeSet::from([body.before.0])) };
    let Some(subject) = redaction.subject(&document.to_string()).cloned() else { return Ok(BTreeSet::new()) };
    let (mut found, mut from) = (BTreeSet::new(), Some(0));
    while let Some(position) = from {
        let page = view.chain(&subject, position, PAGE)?;
        for link in &page.items {
            let entry = view.entry(link.index)?.unwrap_or_default();
            let edition = AcceptedRecord::read(&entry).and_then(|record| record.edition());
            let before = edition.filter(|edition| edition.manifest() == body.before.0);
            found.extend(before.iter().flat_map(|edition| digests(&edition.documents)));
        }
        from = page.next.map(|link| link.position);
    }
    Ok(found)
}

fn digests(documents: &[Document]) -> BTreeSet<Digest> {
    documents.iter().map(|document| document.digest.0).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documents_are_found_in_a_line_and_not_in_its_texts() {
        let digest = |text: &str| Digest::of(text.as_bytes());
        let document = |text: &str| format!("{{\"bytes\":7,\"digest\":\"{}\",\"media_type\":\"a/b\"}}", digest(text));
        let title = document("in a title").replace('"', "\\\"");
        let other = format!("{{\"count\":7,\"digest\":\"{}\"}}", digest("no document"));
        let line = format!(
            "{{\"body\":{{\"documents\":[{},{}],\"form\":{other},\"title\":\"{title}\"}}}}\n",
            document("one"),
            document("two")
        );
        assert_eq!(named(line.as_bytes()), [(digest("one"), 7), (digest("two"), 7)]);
    }
}
