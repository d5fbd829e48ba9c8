//! One organisation: its people, its contributions, and the validators that it runs.

use askama::Template;
use plenary_rpc::{
    answer::{Contribution, Organization, Page, Participant, RecordLine, Validators},
    reader::Params,
};

use crate::{
    contributions::ContributionRow,
    page::{Layout, Link, PageError, PageRequest, RecordRow, filters, request::params},
};

#[derive(Template)]
#[template(path = "organization.html")]
struct OrganizationPage {
    layout: Layout,
    organization: Organization,
    related: Vec<Link>,
    people: Vec<Link>,
    validators: Vec<String>,
    contributions: Vec<ContributionRow>,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// The page of an organisation.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let organization: Organization = request.ask("organization_get", &params([("id", id.into())]))?;
    let names = request.names()?;
    let subject = format!("organization/{id}");
    let timeline: Page<RecordLine> = request.part("ledger_listRecords", params([("subject", subject.into())]))?;
    let validators: Validators = request.ask("validator_list", &Params::new())?;
    let is_of_it = |participant: &Participant| participant.organization.as_deref() == Some(id);
    let person = |participant: Participant| Link {
        label: request.paths.person(&participant.id),
        path: request.paths.to("participants", &participant.id),
    };
    let is_from_it = |contribution: &Contribution| contribution.sources.iter().any(|source| source == id);
    let contributions = request.all::<Contribution>()?.items.into_iter().filter(is_from_it).collect();
    let own = validators.validators.into_iter().filter(|validator| validator.organization == id);
    let page = OrganizationPage {
        layout: request.layout(names.of(id)),
        related: names.links(&organization.related, &request.paths),
        people: request.all::<Participant>()?.items.into_iter().filter(is_of_it).map(person).collect(),
        validators: own.map(|validator| validator.name).collect(),
        contributions: ContributionRow::all(contributions, &names, request),
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        organization,
    };
    Ok(page.render()?)
}
