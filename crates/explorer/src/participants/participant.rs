//! One participant: a pseudonym with its keys and its acts.

use askama::Template;
use plenary_rpc::answer::{Page, Participant, RecordLine};

use crate::{
    contributions::Excerpt,
    page::{Layout, Link, PageError, PageRequest, RecordRow, filters, format, offer, request::params},
};

#[derive(Template)]
#[template(path = "participant.html")]
struct ParticipantPage {
    layout: Layout,
    participant: Participant,
    organization: Option<Link>,
    roles: Vec<String>,
    contributions: Excerpt,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// The page of a participant.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let participant: Participant = request.noun(id)?;
    let names = request.names();
    let subject = format!("{}/participant/{id}", participant.group);
    let timeline: Page<RecordLine> =
        request.part("ledger_listRecords", params([("subject", subject.as_str().into())]))?;
    let page = ParticipantPage {
        layout: request
            .layout(&format!("Participant {}", request.paths.person(id)))
            .offering(offer::of_participant(request, &participant)),
        organization: participant.organization.as_ref().map(|id| names.link(id, &request.paths)),
        roles: roles(request, id)?,
        contributions: Excerpt::of(&subject, request)?,
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        participant,
    };
    Ok(page.render()?)
}

/// The roles that somebody holds or held, each with its time.
fn roles(request: &PageRequest<'_>, id: &str) -> Result<Vec<String>, PageError> {
    let mut roles = Vec::new();
    for role in request.officers(Some(id))? {
        for holder in role.holders.iter().filter(|holder| holder.participant == id) {
            let until = holder.until.map(|until| format!(" to {}", format::day(&until.to_string())));
            let from = format::day(&holder.since.to_string());
            let name = match role.role.split_once('/') {
                Some((name, scope)) => format!("{} {scope}", format::title(name)),
                None => format::title(&role.role),
            };
            roles.push(format!("{name}, from {from}{}", until.unwrap_or_default()));
        }
    }
    Ok(roles)
}
