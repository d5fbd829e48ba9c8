//! A meeting's agenda: its items, each with its documents and their sources.

use askama::Template;
use plenary_procedure::{
    meeting::agenda::{AgendaItem, AgendaPublish},
    record::RecordType,
};
use plenary_rpc::answer::{Contribution, Document, Meeting, Record};

use crate::{
    contributions::ContributionRow,
    limits,
    page::{Layout, PageError, PageRequest, Portion, Version, filters, offer},
};

#[derive(Template)]
#[template(path = "agenda.html")]
struct AgendaPage {
    layout: Layout,
    meeting: Meeting,
    items: Vec<(AgendaItem, Vec<ContributionRow>, Vec<Document>)>,
    next: Option<String>,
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
    let Portion { items, next, .. } = portion(&items, request)?;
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
        next,
        versions: version.into_iter().filter(|version| !version.files.is_empty()).collect(),
        meeting,
    };
    Ok(page.render()?)
}

/// The items that the address asks for; one with many documents goes on from page to page.
fn portion(items: &[AgendaItem], request: &PageRequest<'_>) -> Result<Portion<AgendaItem>, PageError> {
    let rows = items.iter().flat_map(|item| (0..item.documents.len().max(1)).map(move |at| (item, at)));
    let Portion { first, items: rows, next } = Portion::of(rows.collect(), limits::ROWS_SHOWN, request)?;
    let item = |rows: &[(&AgendaItem, usize)]| {
        let &(item, from) = rows.first()?;
        let documents = item.documents.iter().skip(from).take(rows.len()).cloned().collect();
        Some(AgendaItem { documents, ..item.clone() })
    };
    let items = rows.chunk_by(|(one, _), (other, _)| one.item == other.item).filter_map(item).collect();
    Ok(Portion { first, items, next })
}
