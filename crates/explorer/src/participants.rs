//! The participants, by organisation.

use std::collections::BTreeMap;

use askama::Template;
use plenary_rpc::{
    answer::{Contribution, Participant},
    participation::Participation,
};

use crate::page::{Layout, Link, PageError, PageRequest, filters};

pub(crate) mod participant;

#[derive(Template)]
#[template(path = "participants.html")]
struct Participants {
    layout: Layout,
    groups: Vec<Members>,
    is_truncated: bool,
}

/// The participants of one organisation.
struct Members {
    organization: Option<Link>,
    contributed: String,
    participants: Vec<(Participant, String)>,
}

/// All participants.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let names = request.names()?;
    let all = request.all::<Participant>()?;
    let contributions = request.all::<Contribution>()?;
    let Participation { people, organizations } = Participation::of(&all.items, &contributions.items);
    let in_words = |count: Option<&u64>| match count.copied().unwrap_or(0) {
        count if contributions.is_truncated => {
            format!("{count} of the first {} contributions", contributions.items.len())
        }
        0 => "no contribution".to_owned(),
        1 => "1 contribution".to_owned(),
        count => format!("{count} contributions"),
    };
    let mut groups: BTreeMap<_, Vec<_>> = organizations.keys().map(|id| (Some(id.clone()), Vec::new())).collect();
    for participant in all.items {
        let sent = in_words(people.get(&participant.id));
        groups.entry(participant.organization.clone()).or_default().push((participant, sent));
    }
    let members = |(id, participants): (Option<String>, _)| {
        let contributed = in_words(id.as_ref().and_then(|id| organizations.get(id)));
        let organization = id.map(|id| names.link(&id, &request.paths));
        Members { organization, contributed, participants }
    };
    let groups = groups.into_iter().map(members).collect();
    Ok(Participants { layout: request.layout("Participants"), groups, is_truncated: all.is_truncated }.render()?)
}
