//! The readers of a document: they follow from the record that named it first.
//!
//! Anybody who knows a digest can name it in a record. So a later record opens a
//! document to more people only if a signer of the first has signed it, or an
//! office that may read it; and none takes it from anybody.

use plenary_core::{Digest, Name, Outcome, Record, RecordEntry, Signer, Subject, record::line_of};
use plenary_procedure::{
    document::edition::Edition,
    record::{Capacity, RecordType},
    state::{Group, Role, SubjectState, Visibility},
    values::{self, Document, Pid, document},
};

use crate::{challenge::Requester, fault::Fault, methods::subjects, view::View};

/// The most records that are looked at for one document.
const RECORDS_MAX: usize = 64;

/// The offices that read every text of the group, and so may open one to more people.
const READERS: [Capacity; 4] = [Capacity::Secretariat, Capacity::Chair, Capacity::ActingChair, Capacity::Parent];

/// A document that a record names, and who may read it.
#[derive(Clone, Debug, PartialEq)]
pub struct Readable {
    /// How the first record names it.
    pub document: Document,
    /// The sizes that records state for it, of which one is right.
    pub sizes: Vec<u64>,
    /// Its readers.
    pub visibility: Visibility,
    /// The group of that record.
    group: Option<Name>,
    /// Its signers, and the author of the text.
    of: Vec<Name>,
    /// Whether an office signed it that reads every text.
    is_reader_s: bool,
    /// Whether it is a list of people or a letter, or stands in for one.
    has_names: bool,
}

impl Readable {
    /// What the records at `named` make of a document; `usual` holds where none says who may read it.
    pub fn find(view: &dyn View, digest: &Digest, named: &[u64], usual: Visibility) -> Result<Option<Self>, Fault> {
        let mut found: Option<Self> = None;
        for index in named.iter().take(RECORDS_MAX) {
            let entry = view.entry(*index)?.unwrap_or_default();
            let Some(later) = Self::of_entry(view, digest, &entry, usual)? else { continue };
            let Some(first) = &mut found else {
                found = Some(later);
                continue;
            };
            if first.is_opened_by(&later) {
                first.visibility = first.visibility.min(later.visibility);
            }
            first.sizes.extend(later.sizes);
        }
        Ok(found)
    }

    /// Whether somebody who has shown who they are may read it.
    pub fn may_be_read_by(&self, reader: &Requester, view: &dyn View) -> Result<bool, Fault> {
        let is_participant = reader.group.is_some() && reader.group == self.group;
        // A pid is somebody else's in another group.
        let is_own = self.of.contains(&reader.who) && (is_participant || reader.group.is_none());
        if self.visibility == Visibility::Public || is_own {
            return Ok(true);
        }
        let Some(group) = &self.group else { return Ok(self.visibility == Visibility::Members) };
        if is_participant {
            return Ok(self.visibility == Visibility::Members || is_chair(view, group, &reader.who)?);
        }
        let known = subjects::state::<Group>(view, &format!("{group}/group"))?;
        let is_its = |group: &Group| [&group.parent.0, &group.secretariat.0].contains(&&reader.who);
        Ok(reader.group.is_none() && known.is_some_and(|(_, group)| is_its(&group)))
    }

    /// The organisations whose validators alone keep it; none where every validator does.
    pub fn keepers(&self, view: &dyn View) -> Result<Option<[Name; 2]>, Fault> {
        let is_theirs = self.has_names && self.visibility == Visibility::Restricted && are_lists_apart(view)?;
        let Some(group) = self.group.as_ref().filter(|_| is_theirs) else { return Ok(None) };
        let known = subjects::state::<Group>(view, &format!("{group}/group"))?;
        Ok(known.map(|(_, group)| [group.secretariat.0, group.parent.0]))
    }

    fn of_entry(view: &dyn View, digest: &Digest, entry: &[u8], usual: Visibility) -> Result<Option<Self>, Fault> {
        let read = RecordEntry::split(entry).and_then(|parts| {
            Some((Record::from_line(line_of(parts.file)).ok()?, Outcome::from_line(parts.outcome).ok()?))
        });
        let Some((record, outcome)) = read else { return Ok(None) };
        let document = document::named(&record.body).into_iter().find(|document| document.digest.0 == *digest);
        let Some((document, record_type)) = document.zip(RecordType::parse(&record.record_type)) else {
            return Ok(None);
        };
        let visibility = match Visibility::by_type(record_type) {
            Some(visibility) => visibility,
            None => stated(view, (record_type, &record), &outcome, usual)?,
        };
        let author = record.body.get("author").and_then(|author| author.as_str()).and_then(Name::parse);
        Ok(Some(Self {
            sizes: vec![document.bytes],
            document,
            visibility,
            group: record.group.clone(),
            of: record.signers.iter().map(|signer| signer.who.clone()).chain(author).collect(),
            is_reader_s: is_signed_in(&record.signers, &READERS),
            has_names: record_type.about().is_restricted
                || (record_type == RecordType::DOCUMENT_REDACT && record.body.contains_key("named_by")),
        }))
    }

    fn is_opened_by(&self, later: &Self) -> bool {
        self.group == later.group && (later.is_reader_s || later.of.iter().any(|who| self.of.contains(who)))
    }
}

/// Whether lists with names stay with the secretariat and the parent group: from edition 2 of the rules on.
pub fn are_lists_apart(view: &dyn View) -> Result<bool, Fault> {
    subjects::since(view, values::Edition::Two)
}

/// Whether an office of the group signed a record, and not members alone.
pub fn is_of_office(signers: &[Signer]) -> bool {
    is_signed_in(signers, &READERS) || is_signed_in(signers, &[Capacity::Editor])
}

fn is_signed_in(signers: &[Signer], offices: &[Capacity]) -> bool {
    let is_in = |signer: &Signer| Capacity::parse(signer.role.as_str()).is_some_and(|role| offices.contains(&role));
    signers.iter().any(is_in)
}

/// What the contribution, document or redacted file says that a record is about; the strictest of several.
fn stated(
    view: &dyn View,
    (record_type, record): (RecordType, &Record),
    outcome: &Outcome,
    usual: Visibility,
) -> Result<Visibility, Fault> {
    let edition = Edition::of(record_type, &record.body, outcome.number.as_deref());
    let is_its = |subject: &&Subject| {
        edition.as_ref().is_none_or(|edition| subject.as_str().rsplit('/').next() == Some(&edition.number))
    };
    let mut strictest = None;
    for subject in outcome.subjects.iter().filter(is_its) {
        // What was voided stays for whom it was.
        let state = view
            .subject(subject)?
            .map(|found| if let SubjectState::Voided(voided) = found.state { *voided.was } else { found.state });
        let stated = match state {
            Some(SubjectState::Contribution(contribution)) => contribution.visibility,
            Some(SubjectState::Paper(paper)) => paper.visibility,
            // What stands in for a list of people is read by whom that was.
            Some(SubjectState::RedactedFile(file)) => file.visibility,
            Some(_) | None => continue,
        };
        strictest = strictest.max(Some(stated.unwrap_or(usual)));
    }
    Ok(strictest.unwrap_or(usual))
}

fn is_chair(view: &dyn View, group: &Name, who: &Name) -> Result<bool, Fault> {
    let (Some(pid), time) = (Pid::parse(who.as_str()), view.head()?.time) else { return Ok(false) };
    for role in ["chair", "acting-chair"] {
        let role = subjects::state::<Role>(view, &format!("{group}/role/{role}"))?;
        if role.is_some_and(|(_, role)| role.is_held_by(&pid, time)) {
            return Ok(true);
        }
    }
    Ok(false)
}
