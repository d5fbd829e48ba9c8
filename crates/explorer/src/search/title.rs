//! What a subject is called, and the words of that as a search compares them.

use plenary_input::words;
use plenary_procedure::state::{DeliverableStanding, Disposal, ProposalStanding, Standing, SubjectState};

use crate::page::Names;

/// A subject's title and sources, and what has become of it.
#[expect(clippy::wildcard_enum_match_arm, reason = "most kinds of subjects have no title")]
pub(super) fn described(state: SubjectState, names: &Names<'_>) -> Option<(String, String, Option<&'static str>)> {
    let superseded = |disposal: Option<Disposal>| disposal?.into.map(|_| "superseded");
    let (title, mark) = match state {
        SubjectState::Voided(it) => {
            return described(*it.was, names).map(|(title, sources, _)| (title, sources, Some("void")));
        }
        SubjectState::Contribution(it) => {
            let sources: Vec<String> = it.sources.iter().map(|id| names.of(id.0.as_str())).collect();
            let withdrawn = (it.standing == Standing::Withdrawn).then_some("withdrawn");
            let merged = it.merged_into.map(|_| "superseded");
            return Some((it.title.to_string(), sources.join(", "), superseded(it.disposal).or(merged).or(withdrawn)));
        }
        SubjectState::Paper(it) => (it.title, superseded(it.disposal).or_else(|| it.withdrawn.map(|_| "withdrawn"))),
        SubjectState::Meeting(it) => (it.title, it.cancelled.map(|_| "cancelled")),
        SubjectState::Deliverable(it) => {
            (it.title, (it.standing == DeliverableStanding::Discontinued).then_some("discontinued"))
        }
        SubjectState::Proposal(it) => (it.title, (it.standing == ProposalStanding::Withdrawn).then_some("withdrawn")),
        SubjectState::Decision(it) => (it.title, None),
        SubjectState::Action(it) => (it.title, None),
        SubjectState::Liaison(it) => (it.title, None),
        _ => return None,
    };
    Some((title.to_string(), String::new(), mark))
}

/// The words of a title and its sources, with a space around each.
pub(super) fn spaced(title: &str, sources: &str) -> String {
    format!(" {} ", words::of(&format!("{title} {sources}")).join(" "))
}
