//! One organisation: its people, its contributions, and the validators that it runs.

use askama::Template;
use plenary_rpc::{
    answer::{Organization, Page, RecordLine, Validators},
    reader::Params,
};

use crate::{
    contributions::Excerpt,
    limits,
    page::{Crowd, Layout, Link, PageError, PageRequest, RecordRow, filters, request::params},
};

#[derive(Template)]
#[template(path = "organization.html")]
struct OrganizationPage {
    layout: Layout,
    organization: Organization,
    /// Each with whether it is on record, which it need not be.
    related: Vec<(Link, bool)>,
    people: Vec<Link>,
    may_have_more: bool,
    validators: Vec<String>,
    contributions: Excerpt,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// The page of an organisation.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let organization: Organization = request.ask("organization_get", &params([("id", id.into())]))?;
    let names = request.names();
    let subject = format!("organization/{id}");
    let timeline: Page<RecordLine> =
        request.part("ledger_listRecords", params([("subject", subject.as_str().into())]))?;
    let validators: Validators = request.ask("validator_list", &Params::new())?;
    let everybody = Crowd::participants(request)?;
    let mut people =
        everybody.items.iter().filter(|(_, it)| it.organization.as_ref().is_some_and(|own| own.0.as_str() == id));
    let person =
        |(pid, _): &(String, _)| Link { label: request.paths.person(pid), path: request.paths.to("participants", pid) };
    let own = validators.validators.into_iter().filter(|validator| validator.organization == id);
    let page = OrganizationPage {
        layout: request.layout(&names.of(id)),
        related: organization.related.iter().map(|id| (names.link(id, &request.paths), names.has(id))).collect(),
        people: people.by_ref().take(limits::PEOPLE_SHOWN).map(person).collect(),
        may_have_more: everybody.is_truncated || people.next().is_some(),
        validators: own.map(|validator| validator.name).collect(),
        contributions: Excerpt::of(&subject, request)?,
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        organization,
    };
    Ok(page.render()?)
}
