//! One organisation: its people, its contributions, and the validators that it runs.

use askama::Template;
use plenary_rpc::{
    answer::{Organization, Page, Participant, RecordLine, Validators},
    reader::Params,
};

use crate::{
    contributions::Excerpt,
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
    contributions: Excerpt,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// The page of an organisation.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let organization: Organization = request.ask("organization_get", &params([("id", id.into())]))?;
    let names = request.names()?;
    let subject = format!("organization/{id}");
    let timeline: Page<RecordLine> =
        request.part("ledger_listRecords", params([("subject", subject.as_str().into())]))?;
    let validators: Validators = request.ask("validator_list", &Params::new())?;
    let is_of_it = |participant: &Participant| participant.organization.as_deref() == Some(id);
    let person = |participant: Participant| Link {
        label: request.paths.person(&participant.id),
        path: request.paths.to("participants", &participant.id),
    };
    let own = validators.validators.into_iter().filter(|validator| validator.organization == id);
    let page = OrganizationPage {
        layout: request.layout(names.of(id)),
        related: names.links(&organization.related, &request.paths),
        people: request.all::<Participant>()?.items.into_iter().filter(is_of_it).map(person).collect(),
        validators: own.map(|validator| validator.name).collect(),
        contributions: Excerpt::of(&subject, request.all()?, &names, request),
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        organization,
    };
    Ok(page.render()?)
}
