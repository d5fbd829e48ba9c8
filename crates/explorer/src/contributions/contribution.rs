//! One contribution: whether it came in time, by which rule, and what the meeting did with it.

use askama::Template;
use plenary_rpc::answer::{Contribution, Page, RecordLine};

use crate::page::{Finding, Layout, Link, PageError, PageRequest, RecordRow, Version, filters, format, offer};

#[derive(Template)]
#[template(path = "contribution.html")]
struct ContributionPage {
    layout: Layout,
    contribution: Contribution,
    sources: Vec<Link>,
    findings: Vec<Finding>,
    versions: Vec<Version>,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// The page of a contribution.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let contribution: Contribution = request.noun_or_records("contribution", id)?;
    let timeline: Page<RecordLine> = request.part("contribution_listRevisions", request.of_id(id))?;
    let first: Page<RecordLine> = request.ask("contribution_listRevisions", &request.of_id(id))?;
    let versions = versions(&first.items, request)?;
    let findings = first.items.into_iter().next().map_or_default(|line| line.findings);
    let page = ContributionPage {
        layout: request.layout(id).offering(offer::of_contribution(request, &contribution)),
        sources: request.names().links(&contribution.sources, &request.paths),
        findings: findings.into_iter().map(Finding::from).collect(),
        versions,
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        contribution,
    };
    Ok(page.render()?)
}

/// Every text that the records about a contribution brought, the newest first.
fn versions(timeline: &[RecordLine], request: &PageRequest<'_>) -> Result<Vec<Version>, PageError> {
    let mut revision: u32 = 0;
    let mut versions = Vec::new();
    for line in timeline {
        let title = match line.record_type.as_str() {
            "contribution.submit" | "contribution.revise" => {
                revision = revision.saturating_add(1);
                format!("Revision {revision}")
            }
            "contribution.addendum" | "contribution.corrigendum" => {
                format::title(line.record_type.trim_start_matches("contribution."))
            }
            _ => continue,
        };
        if let Some(record) = request.record(line.id)? {
            versions.push(Version::of(title, &record, request)?);
        }
    }
    versions.reverse();
    Ok(versions)
}
