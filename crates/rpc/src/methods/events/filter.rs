//! Which records a reader of events wants.

use plenary_core::{Name, Record, Subject};
use plenary_procedure::{
    record::RecordType,
    state::{Deliverable, Meeting, Organization},
};
use serde_json::Value;

use crate::{
    fault::Fault,
    methods::{group::affiliation, ledger::record::RecordLine, noun, subjects},
    reason::Reason,
    view::View,
};

/// What a record must meet; an empty filter admits all.
#[derive(Clone, Debug, Default)]
pub(crate) struct Filter {
    /// Subjects that it is about, or that stand under these.
    about: Vec<Subject>,
    /// An organisation that has to do with it.
    organization: Option<Name>,
    /// Its type, or the first part of it.
    record_type: Option<String>,
}

impl Filter {
    /// Reads a filter; what it names must be on record, since a slip would be answered by silence.
    pub(crate) fn open(view: &dyn View, given: Option<&Value>) -> Result<Self, Fault> {
        let mut filter = Self::default();
        for (name, value) in given.and_then(Value::as_object).into_iter().flatten() {
            let wrong = |words: &str| Fault::new(Reason::BAD_PARAM, format!("filter: {words}"));
            let text = value.as_str().ok_or_else(|| wrong("each member is a text"))?;
            match name.as_str() {
                "meeting" => filter.about.push(noun::find_id::<Meeting>(view, text)?.subject),
                "deliverable" => filter.about.push(noun::find_id::<Deliverable>(view, text)?.subject),
                "organization" => filter.organization = Some(organization(view, text)?),
                "type" if is_type(text) => filter.record_type = Some(text.to_owned()),
                "type" => return Err(wrong("type is one such as meeting.announce, or its first part")),
                _ => return Err(wrong("it may have meeting, deliverable, organization and type")),
            }
        }
        Ok(filter)
    }

    /// Whether a record is wanted.
    pub(crate) fn admits(&self, view: &dyn View, record: &Record, line: &RecordLine) -> Result<bool, Fault> {
        let is_about = |subject: &Subject| line.subjects.iter().any(|own| is_under(own, subject.as_str()));
        let is_wanted = self.record_type.as_ref().is_none_or(|wanted| is_of(&line.record_type, wanted))
            && self.about.iter().all(is_about);
        match &self.organization {
            Some(organization) if is_wanted => concerns(view, record, line, organization),
            Some(_) | None => Ok(is_wanted),
        }
    }
}

fn organization(view: &dyn View, text: &str) -> Result<Name, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_ORGANIZATION, "the ledger has no such organisation");
    let name = Name::parse(text).ok_or_else(absent)?;
    subjects::state::<Organization>(view, &format!("organization/{name}"))?.ok_or_else(absent)?;
    Ok(name)
}

fn is_type(text: &str) -> bool {
    RecordType::all().any(|record_type| is_of(record_type.as_str(), text))
}

/// Whether a type is the wanted one, or begins with it as its first part.
fn is_of(record_type: &str, wanted: &str) -> bool {
    record_type.strip_prefix(wanted).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

fn is_under(subject: &str, above: &str) -> bool {
    subject.strip_prefix(above).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether the organisation or somebody who then belonged to it signed a record, or the record is about it or from it.
fn concerns(view: &dyn View, record: &Record, line: &RecordLine, organization: &Name) -> Result<bool, Fault> {
    let own = format!("organization/{organization}");
    let sources = record.body.get("sources").and_then(Value::as_array).into_iter().flatten();
    if line.subjects.contains(&own)
        || record.signers.iter().any(|signer| signer.who == *organization)
        || sources.filter_map(Value::as_str).any(|source| source == organization.as_str())
    {
        return Ok(true);
    }
    let Some(group) = &record.group else { return Ok(false) };
    for signer in &record.signers {
        let belonged = affiliation::at(view, group.as_str(), signer.who.as_str(), line.time.0)?;
        if belonged.as_deref() == Some(organization.as_str()) {
            return Ok(true);
        }
    }
    Ok(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_is_whole_or_none() {
        assert!(is_of("meeting.announce", "meeting") && is_of("meeting.announce", "meeting.announce"));
        assert!(!is_of("meeting.announce", "meet") && !is_of("meeting.announce", "meeting.announce.x"));
        assert!(is_under("fg-dlt/meeting/1/registrations", "fg-dlt/meeting/1"));
        assert!(!is_under("fg-dlt/meeting/10", "fg-dlt/meeting/1"));
        assert!(is_type("objection") && !is_type("object") && !is_type(""));
    }
}
