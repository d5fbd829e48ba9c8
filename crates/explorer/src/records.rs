//! The records, the newest first: all of them, or those about one subject.

use askama::Template;
use plenary_rpc::{
    answer::{Page, RecordLine},
    reader::Params,
};

use crate::page::{Layout, Link, PageError, PageRequest, RecordRow, filters, link, request::params};

pub(crate) mod receipt;
pub(crate) mod record;

#[derive(Template)]
#[template(path = "records.html")]
struct Records {
    layout: Layout,
    subject: Option<Link>,
    rows: Vec<RecordRow>,
    next: Option<String>,
}

/// The parameter that names the subject, if the address does.
pub(crate) fn of_subject(request: &PageRequest<'_>) -> Params {
    let subject = request.address.parameters.subject.as_deref();
    subject.map_or_default(|subject| params([("subject", subject.into())]))
}

/// A page of the records.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let Page { items, next_cursor, .. }: Page<RecordLine> =
        request.part("ledger_listLatestRecords", of_subject(request))?;
    let own = request.group.as_ref().map(|group| group.id.as_str());
    let subject = request.address.parameters.subject.as_deref();
    let page = Records {
        layout: request.layout("Records"),
        subject: subject.map(|subject| link::to_subject(subject, &request.paths, own)),
        rows: request.rows(items),
        next: next_cursor,
    };
    Ok(page.render()?)
}
