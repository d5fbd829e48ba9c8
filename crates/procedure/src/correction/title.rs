//! Typing errors in a title, or in an organisation's name.

use plenary_core::{Finding, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::{GroupRefusal, RecordRefusal},
    rules,
    state::SubjectState,
    values::{Edition, Text, Title},
};

record_types! {
    /// Corrects a typing error in a title, or in an organisation's name.
    TITLE_CORRECT "title.correct" Either [[Secretariat]] TitleCorrect => correct { until: Until::Ever, since: Edition::Two };
}

/// Body of `title.correct`; the record with the error stays as it is.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct TitleCorrect {
    /// What has the title, such as `fg-dlt/contribution/DLT-I-001` or `organization/caict`.
    pub subject: Text<Subject>,
    /// The title as it is right.
    pub title: Text<Title>,
}

/// Rule L20.
fn correct(act: &mut Act<'_>) -> Result<(), Stop> {
    let TitleCorrect { subject: Text(subject), title } = act.body()?;
    super::check_scope(act, &subject)?;
    let mut state = act.state(&subject)?.ok_or_else(|| RecordRefusal::Unknown(subject.clone()))?;
    let place = title_of(&mut state).ok_or(GroupRefusal::Correction("names a subject that has no title"))?;
    let (new, stood) = (title.to_string(), std::mem::replace(place, title).to_string());
    let (changed, most) = (strsim::osa_distance(&stood, &new), (stood.chars().count() / 4).max(3));
    if changed == 0 {
        return Err(GroupRefusal::Correction("names the value that stands").into());
    }
    if most < changed {
        return Err(GroupRefusal::OtherTitle { changed, most }.into());
    }
    act.find(&rules::L20, Finding::Met, [("stood", stood.into()), ("corrected", new.into())]);
    act.put_state(subject, state);
    Ok(())
}

#[expect(clippy::wildcard_enum_match_arm, reason = "most kinds of subjects have no title")]
fn title_of(state: &mut SubjectState) -> Option<&mut Text<Title>> {
    match state {
        SubjectState::Organization(it) => it.title.as_mut(),
        SubjectState::Group(it) => Some(&mut it.title),
        SubjectState::WorkingGroup(it) => Some(&mut it.title),
        SubjectState::Meeting(it) => Some(&mut it.title),
        SubjectState::Contribution(it) => Some(&mut it.title),
        SubjectState::Paper(it) => Some(&mut it.title),
        SubjectState::Proposal(it) => Some(&mut it.title),
        SubjectState::Deliverable(it) => Some(&mut it.title),
        SubjectState::Liaison(it) => Some(&mut it.title),
        SubjectState::Action(it) => Some(&mut it.title),
        SubjectState::Decision(it) => Some(&mut it.title),
        SubjectState::Event(it) => Some(&mut it.title),
        _ => None,
    }
}
