//! A meeting's agenda: its items, each with its documents and their sources.

use askama::Template;
use plenary_procedure::{
    meeting::agenda::{AgendaItem, AgendaPublish},
    record::RecordType,
};
use plenary_rpc::answer::{Contribution, Document, Meeting, Record};

use crate::{
    contributions::ContributionRow,
    page::{Layout, PageError, PageRequest, Version, filters, offer},
};

#[derive(Template)]
#[template(path = "agenda.html")]
struct AgendaPage {
    layout: Layout,
    meeting: Meeting,
    items: Vec<(AgendaItem, Vec<ContributionRow>, Vec<Document>)>,
    versions: Vec<Version>,
}

/// The record of a meeting's latest agenda, and its items.
pub(crate) fn latest(
    request: &PageRequest<'_>,
    meeting: &Meeting,
) -> Result<(Option<Record>, Vec<AgendaItem>), PageError> {
    let record = meeting.agenda.as_ref().map(|agenda| request.record(agenda.record)).transpose()?.flatten();
    let body = record.as_ref().and_then(|record| RecordType::AGENDA_PUBLISH.read::<AgendaPublish>(&record.body).ok());
    Ok((record, body.map_or_default(|body| body.items)))
}

/// The page.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let (meeting, names) = (request.noun::<Meeting>(id)?, request.names());
    let (record, items) = latest(request, &meeting)?;
    let with_documents = |item: AgendaItem| {
        let numbers = || item.documents.iter().map(|number| number.0.as_str());
        let contributions = numbers().filter_map(|number| request.noun::<Contribution>(number).ok()).collect();
        let others = numbers().filter_map(|number| request.noun::<Document>(number).ok()).collect();
        (item, ContributionRow::all(contributions, &names, request), others)
    };
    let version = record.map(|record| Version::by_source(&record, request)).transpose()?;
    let offers =
        offer::when(request, &format!("meeting={id}"), &[(meeting.closed.is_none(), RecordType::AGENDA_PUBLISH)]);
    let page = AgendaPage {
        layout: request.layout(&format!("Agenda of meeting {id}")).offering(offers),
        items: items.into_iter().map(with_documents).collect(),
        versions: version.into_iter().filter(|version| !version.files.is_empty()).collect(),
        meeting,
    };
    Ok(page.render()?)
}
