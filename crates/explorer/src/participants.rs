//! The participants, by organisation.

use std::collections::BTreeMap;

use askama::Template;
use plenary_procedure::state::Standing;
use plenary_rpc::{
    answer::{Page, Participant},
    participation::Participation,
};

use crate::{
    limits,
    page::{Crowd, Layout, Link, PageError, PageRequest, filters},
};

pub(crate) mod participant;

#[derive(Template)]
#[template(path = "participants.html")]
struct Participants {
    layout: Layout,
    groups: Vec<Members>,
    next: Option<String>,
}

/// The participants of one organisation.
struct Members {
    organization: Option<Link>,
    contributed: String,
    participants: Vec<(Participant, String)>,
}

/// A page of the participants.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let mut asked = request.of_group();
    asked.insert("limit".to_owned(), limits::PEOPLE_SHOWN.into());
    let Page::<Participant> { items, next_cursor: next, .. } = request.part("participant_list", asked)?;
    let contributions = Crowd::contributions(request)?;
    let sent = contributions.items.iter().filter(|(_, it)| it.standing != Standing::Withdrawn).map(|(_, it)| {
        (it.author.as_ref().map(ToString::to_string), it.sources.iter().map(ToString::to_string).collect())
    });
    let Participation { people, organizations } = Participation::of_senders(&items, sent);
    let in_words = |count: Option<&u64>| match count.copied().unwrap_or(0) {
        count if contributions.is_truncated => {
            format!("{count} of the latest {} contributions", contributions.items.len())
        }
        0 => "no contribution".to_owned(),
        1 => "1 contribution".to_owned(),
        count => format!("{count} contributions"),
    };
    // Only a page that has everybody can tell that a source has nobody in the group.
    let is_whole = next.is_none() && request.address.parameters.cursor.is_none();
    let sources = organizations.keys().filter(|_| is_whole).take(limits::PEOPLE_SHOWN);
    let mut groups: BTreeMap<_, Vec<_>> = sources.map(|id| (Some(id.clone()), Vec::new())).collect();
    for participant in items {
        let sent = in_words(people.get(&participant.id));
        groups.entry(participant.organization.clone()).or_default().push((participant, sent));
    }
    let members = |(id, participants): (Option<String>, _)| {
        let contributed = in_words(id.as_ref().and_then(|id| organizations.get(id)));
        let organization = id.map(|id| request.names().link(&id, &request.paths));
        Members { organization, contributed, participants }
    };
    let groups = groups.into_iter().map(members).collect();
    Ok(Participants { layout: request.layout("Participants"), groups, next }.render()?)
}
