//! One contribution: whether it came in time, by which rule, and what the meeting did with it.

use askama::Template;
use plenary_rpc::answer::Contribution;

use crate::{
    deliverables::caveat::Caveats,
    page::{Layout, Link, PageError, PageRequest, Story, filters, offer},
};

#[derive(Template)]
#[template(path = "contribution.html")]
struct ContributionPage {
    layout: Layout,
    contribution: Contribution,
    sources: Vec<Link>,
    patents: Caveats,
    story: Story,
}

impl ContributionPage {
    /// What the author says of a text that the secretariat has entered for them.
    fn confirmation(&self) -> Option<&'static str> {
        match self.contribution.word.as_str() {
            "secretariat" => Some("the author has not confirmed it"),
            "confirmed" => Some("the author has confirmed it"),
            "disputed" => Some("the author disputes it"),
            _ => None,
        }
    }
}

/// The page of a contribution.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let contribution: Contribution = request.noun_or_records("contribution", id)?;
    let page = ContributionPage {
        layout: request.layout(id).offering(offer::of_contribution(request, &contribution)),
        sources: request.names().links(&contribution.sources, &request.paths),
        patents: Caveats::of_patents(&contribution.patents, "revision", request),
        story: Story::of("contribution", &contribution.id, request)?,
        contribution,
    };
    Ok(page.render()?)
}
