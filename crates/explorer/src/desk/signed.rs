//! All that a member has signed, the newest first, each with the ways to correct it or to take it back.

use askama::Template;
use plenary_rpc::answer::Record;

use crate::page::{Layout, Link, PageError, PageRequest, RecordRow, Visitor, filters, offer};

#[derive(Template)]
#[template(path = "signed.html")]
struct Signed {
    layout: Layout,
    records: Vec<(RecordRow, Option<&'static str>, Vec<Link>)>,
    next: Option<String>,
}

pub(super) fn page(request: &PageRequest<'_>, visitor: &Visitor) -> Result<String, PageError> {
    let end = request
        .address
        .parameters
        .cursor
        .as_ref()
        .map(|cursor| cursor.parse().map_err(|_| PageError::Address))
        .transpose()?;
    let (mut own, next) = request.holding(&format!("\"who\":\"{}\"", visitor.who()), end)?;
    let group = request.group.as_ref().map(|group| group.id.as_str());
    own.retain(|it| {
        it.line.signers.iter().any(|signer| signer.who == visitor.who())
            && it.line.group.as_deref().is_none_or(|of| Some(of) == group)
    });
    let row = |it: &Record| {
        // Only what gets a number makes a second thing when it is sent again.
        let repeats = |first: &Record| {
            first.line.index.0 < it.line.index.0
                && first.line.number != it.line.number
                && (&first.line.record_type, &first.body) == (&it.line.record_type, &it.body)
                && !request.is_void(&first.line)
        };
        let is_twice = own.iter().any(repeats);
        let mark = request.mark(&it.line).or_else(|| is_twice.then_some("sent twice"));
        (
            RecordRow::of(it.line.clone(), &request.paths, group),
            mark,
            offer::of_record(request, it, if is_twice { "duplicate" } else { "mistake" }),
        )
    };
    Ok(Signed {
        layout: request.layout("What I have signed").personal(),
        records: own.iter().map(row).collect(),
        next: next.map(|next| next.to_string()),
    }
    .render()?)
}
