//! The meetings, the latest first.

use askama::Template;
use plenary_rpc::answer::Meeting;

use crate::{
    limits,
    page::{Layout, PageError, PageRequest, Portion, filters},
};

pub(crate) mod agenda;
pub(crate) mod meeting;
pub(crate) mod report;
pub(crate) mod schedule;

#[derive(Template)]
#[template(path = "meetings.html")]
struct Meetings {
    layout: Layout,
    meetings: Vec<Meeting>,
    next: Option<String>,
    is_truncated: bool,
}

/// How a meeting stands.
pub(crate) const fn standing(meeting: &Meeting) -> &'static str {
    match (&meeting.cancelled, meeting.closed, meeting.opened) {
        (Some(_), ..) => "cancelled",
        (None, Some(_), _) => "closed",
        (None, None, Some(_)) => "open",
        (None, None, None) => "announced",
    }
}

/// All meetings.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let mut all = request.all::<Meeting>()?;
    all.items.sort_by(|one, other| other.starts.cmp(&one.starts).then_with(|| one.id.cmp(&other.id)));
    let Portion { items: meetings, next, .. } = Portion::of(all.items, limits::ROWS_SHOWN, request)?;
    Ok(Meetings { layout: request.layout("Meetings"), meetings, next, is_truncated: all.is_truncated }.render()?)
}
