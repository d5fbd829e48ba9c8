//! A record as a row of a list: its time, signers, type and subjects, and the rules that it does not meet.

use plenary_procedure::record::RecordType;
use plenary_rpc::{
    answer::{FindingWord, RecordLine},
    json::{Hash, Number, Time},
};

use crate::{
    limits,
    page::{Link, Paths, link},
};

/// A record in a list.
pub(crate) struct RecordRow {
    /// The index of its entry in the log.
    pub(crate) index: Number,
    /// When the ledger took it.
    pub(crate) time: Time,
    /// What it does, such as `announces a meeting`.
    pub(crate) summary: String,
    /// The number that it was given, unless what it is about has that name.
    pub(crate) number: Option<String>,
    /// Who signed.
    pub(crate) signers: Vec<Link>,
    /// What it is about.
    pub(crate) about: Vec<Link>,
    /// Whether it is about more than that.
    pub(crate) is_about_more: bool,
    /// The rules that it does not meet.
    pub(crate) remarks: Vec<Remark>,
    /// That it is void, taken back or corrected; only `PageRequest::rows` looks.
    pub(crate) mark: Option<&'static str>,
    /// The record.
    pub(crate) id: Hash,
}

/// A rule that a record does not meet.
pub(crate) struct Remark {
    /// `waived` or `broken`.
    pub(crate) word: &'static str,
    /// The rule's id.
    pub(crate) rule: String,
    /// Its clause.
    pub(crate) clause: String,
}

impl RecordRow {
    /// The line for a record; `own` is the group whose page it is on.
    pub(crate) fn of(line: RecordLine, paths: &Paths, own: Option<&str>) -> Self {
        let mut about: Vec<Link> = Vec::new();
        for link in line.subjects.iter().map(|subject| link::to_subject(subject, paths, own)) {
            // One act may join several chains that have the same page, and those that have none say little.
            if !about.contains(&link) && !link.path.contains("subject=") {
                about.push(link);
            }
        }
        if about.len() > 1 {
            about.retain(|link| link.label != link::GROUP);
        }
        let is_about_more = limits::SUBJECTS_SHOWN < about.len();
        about.truncate(limits::SUBJECTS_SHOWN);
        let home = line.group.as_deref().map_or_else(|| paths.clone(), |group| paths.of(group, own));
        let remarks = line.findings.into_iter().filter_map(|finding| {
            let is_remark = matches!(finding.result, FindingWord::Waived | FindingWord::Broken);
            is_remark.then(|| Remark { word: finding.result.as_str(), rule: finding.rule, clause: finding.clause })
        });
        Self {
            index: line.index,
            time: line.time,
            summary: summary(&line.record_type),
            number: line.number.filter(|number| about.iter().all(|link| !link.label.ends_with(number.as_str()))),
            signers: line.signers.iter().map(|signer| link::to_signer(&signer.role, &signer.who, &home)).collect(),
            about,
            is_about_more,
            remarks: remarks.collect(),
            mark: None,
            id: line.id,
        }
    }
}

/// What a type of record does, as the end of a sentence; the name of the type if this program does not know it.
pub(crate) fn summary(record_type: &str) -> String {
    let Some(known) = RecordType::parse(record_type) else {
        return record_type.to_owned();
    };
    let mut letters = known.says().trim_end_matches('.').chars();
    letters.next().into_iter().flat_map(char::to_lowercase).chain(letters).collect()
}
