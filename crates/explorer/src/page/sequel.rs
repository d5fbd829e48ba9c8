//! What later records say of a record: that it is void, taken back or corrected. The record itself never changes.

use plenary_core::{Name, Subject};
use plenary_procedure::{
    correction::voiding::RecordVoid,
    record::RecordType,
    state::{Corrections, Rescission},
};
use plenary_rpc::{answer::RecordLine, json::Hash, reader::Reader};

use crate::page::PageError;

/// The types that can be voided, each with the kind of subject that it begins.
const VOIDABLE: [(RecordType, &str); 5] = [
    (RecordType::CIRCULAR_PUBLISH, "circular"),
    (RecordType::CONTRIBUTION_SUBMIT, "contribution"),
    (RecordType::DECISION_RECORD, "decision"),
    (RecordType::MEETING_ANNOUNCE, "meeting"),
    (RecordType::MEETING_REGISTER, "registration"),
];

/// What one later record says.
pub(crate) struct Sequel {
    /// In a word.
    pub(crate) word: &'static str,
    /// In a sentence.
    pub(crate) says: String,
    /// That record.
    pub(crate) record: Hash,
}

/// All that was said of a record.
pub(crate) fn of(line: &RecordLine, reader: Reader<'_>) -> Result<Vec<Sequel>, PageError> {
    let ended = |word, record| Sequel { word, says: "It counts for nothing".to_owned(), record };
    let mut sequels = Vec::new();
    sequels.extend(voiding(line, reader)?.map(|record| ended("void", record)));
    sequels.extend(rescission(line, reader)?.map(|record| ended("taken back", record)));
    // A correction is listed under one subject of the record, which its author chooses.
    for subject in &line.subjects {
        let corrections = reader.state::<Corrections>(&format!("{subject}/corrections"))?.unwrap_or_default();
        sequels.extend(corrections.lines.into_iter().filter(|it| it.record.0 == line.id.0).map(|it| Sequel {
            word: "corrected",
            says: format!("{} should read {}", it.field, it.new),
            record: Hash(it.correction.0),
        }));
    }
    Ok(sequels)
}

/// Whether records of this type can be voided.
pub(crate) fn is_voidable(record_type: &str) -> bool {
    VOIDABLE.iter().any(|(it, _)| it.as_str() == record_type)
}

/// The record that voided this one.
///
/// Only a record that is alone in its subject's chain can be voided, so the voiding is the second there. The state does
/// not tell, since a registration may be made again.
pub(crate) fn voiding(line: &RecordLine, reader: Reader<'_>) -> Result<Option<Hash>, PageError> {
    let Some((_, kind)) = VOIDABLE.iter().find(|(it, _)| it.as_str() == line.record_type) else { return Ok(None) };
    let begun = line.subjects.iter().filter(|subject| subject.rsplit('/').nth(1) == Some(kind));
    for subject in begun.filter_map(|subject| Subject::parse(subject)) {
        let second = reader.view().chain(&subject, 1, 1)?.into_iter().find(|index| line.index.0 < *index);
        let Some((file, _)) = second.map(|index| reader.entry(index)).transpose()?.flatten() else { continue };
        let record = file.record();
        if record.record_type == RecordType::RECORD_VOID.as_str()
            && RecordType::RECORD_VOID.read::<RecordVoid>(&record.body).is_ok_and(|body| body.record.0 == line.id.0)
        {
            return Ok(Some(Hash(file.id())));
        }
    }
    Ok(None)
}

/// The record that took this one back.
pub(crate) fn rescission(line: &RecordLine, reader: Reader<'_>) -> Result<Option<Hash>, PageError> {
    let subject = line.group.as_deref().and_then(Name::parse).and_then(|group| Rescission::subject(&group, &line.id.0));
    let found = subject.map(|subject| reader.state::<Rescission>(subject.as_str())).transpose()?.flatten();
    Ok(found.map(|it| Hash(it.by.0)))
}
