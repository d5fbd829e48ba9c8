//! One document of a group's series: an output document, a temporary document or a report.
//!
//! Its page is below `papers`, since `documents` is where a node hands out files.

use askama::Template;
use plenary_rpc::answer::Document;

use crate::{
    deliverables::speaker::Speaker,
    page::{Layout, Link, PageError, PageRequest, Story, filters, offer},
};

#[derive(Template)]
#[template(path = "paper.html")]
struct PaperPage {
    layout: Layout,
    paper: Document,
    source: Link,
    story: Story,
}

/// The page of a document.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let paper: Document = request.noun(id)?;
    let page = PaperPage {
        layout: request.layout(id).offering(offer::of_paper(request, &paper)),
        source: Speaker::of(&paper.by, request).who,
        story: Story::of("document", &paper.id, request)?,
        paper,
    };
    Ok(page.render()?)
}

/// What a document of its series is called.
pub(crate) fn kind(paper: &Document) -> &'static str {
    match paper.series.as_str() {
        "O" => "Output document",
        "R" => "Report",
        _ => "Temporary document",
    }
}

/// How it stands, in a word.
pub(crate) fn standing(paper: &Document) -> &str {
    let usual = if paper.withdrawn.is_some() { "withdrawn" } else { "submitted" };
    paper.disposal.as_ref().map_or(usual, |it| &it.disposition)
}
