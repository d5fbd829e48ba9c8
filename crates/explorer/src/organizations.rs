//! The organisations on record.

use askama::Template;
use plenary_rpc::{
    answer::{Organization, Page},
    reader::Params,
};

use crate::page::{Layout, Names, PageError, PageRequest, filters};

pub(crate) mod organization;

#[derive(Template)]
#[template(path = "organizations.html")]
struct Organizations<'a> {
    layout: Layout,
    organizations: Vec<Organization>,
    names: Names<'a>,
    next: Option<String>,
}

/// A page of the organisations.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let Page { items, next_cursor, .. } = request.part("organization_list", Params::new())?;
    let layout = request.layout("Organisations");
    Ok(Organizations { layout, organizations: items, names: request.names(), next: next_cursor }.render()?)
}
