//! One contribution: whether it came in time, by which rule, and what the meeting did with it.

use askama::Template;
use plenary_rpc::answer::{Contribution, Page, RecordLine, Sequel};

use crate::page::{Finding, Layout, Link, PageError, PageRequest, RecordRow, Version, filters, offer};

#[derive(Template)]
#[template(path = "contribution.html")]
struct ContributionPage {
    layout: Layout,
    contribution: Contribution,
    sources: Vec<Link>,
    findings: Vec<Finding>,
    /// What later records say of its submission.
    sequel: Sequel,
    versions: Vec<Version>,
    timeline: Vec<RecordRow>,
    next: Option<String>,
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
    let timeline: Page<RecordLine> = request.part("contribution_listRevisions", request.of_id(id))?;
    let first: Page<RecordLine> = request.ask("contribution_listRevisions", &request.of_id(id))?;
    let records = first.items.iter().filter_map(|line| request.record(line.id).transpose());
    let versions = Version::all(&contribution.id, &records.collect::<Result<Vec<_>, _>>()?, request)?;
    let submission = first.items.into_iter().next();
    let sequel = submission.as_ref().map(|line| request.sequel(line)).transpose()?.unwrap_or_default();
    let findings = submission.map_or_default(|line| line.findings);
    let page = ContributionPage {
        layout: request.layout(id).offering(offer::of_contribution(request, &contribution)),
        sources: request.names().links(&contribution.sources, &request.paths),
        findings: findings.into_iter().map(Finding::from).collect(),
        sequel,
        versions,
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        contribution,
    };
    Ok(page.render()?)
}
