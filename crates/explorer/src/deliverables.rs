//! The deliverables as a board, by step.

use askama::Template;
use plenary_rpc::answer::{Deliverable, ObjectionLine, Page};

use crate::{
    deliverables::lifecycle::STEPS,
    limits,
    page::{Layout, PageError, PageRequest, filters},
};

pub(crate) mod caveat;
pub(crate) mod certificate;
pub(crate) mod deliverable;
pub(crate) mod diagram;
pub(crate) mod dossier;
pub(crate) mod lifecycle;
pub(crate) mod next;
pub(crate) mod objection;
pub(crate) mod position;
pub(crate) mod provenance;
pub(crate) mod qr_code;
pub(crate) mod speaker;

#[derive(Template)]
#[template(path = "deliverables.html")]
struct Deliverables {
    layout: Layout,
    columns: Vec<Column>,
    ended: Vec<Deliverable>,
    /// Whether the group has others beside these.
    is_part: bool,
    next: Option<String>,
}

/// A step on the way of a deliverable, with those that stand there.
struct Column {
    title: &'static str,
    deliverables: Vec<Deliverable>,
}

/// The board.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let mut asked = request.of_group();
    asked.insert("limit".to_owned(), limits::BOARD_SHOWN.into());
    let Page { items: mut rest, next_cursor: next, .. } = request.part("deliverable_list", asked)?;
    let is_part = next.is_some() || request.address.parameters.cursor.is_some();
    let mut columns = Vec::new();
    for (title, standings) in STEPS {
        let (here, others) =
            rest.into_iter().partition(|deliverable: &Deliverable| standings.contains(&deliverable.standing.as_str()));
        rest = others;
        columns.push(Column { title, deliverables: here });
    }
    Ok(Deliverables { layout: request.layout("Deliverables"), columns, ended: rest, is_part, next }.render()?)
}

/// What nobody may overlook, in words: objections and challenges that are open, and for ever what was overruled.
pub(crate) fn remark(deliverable: &Deliverable) -> Option<String> {
    let told = |count: usize, noun: &str, word: &str| {
        let ending = if count == 1 { "" } else { "s" };
        (count > 0).then(|| format!("{count} {noun}{ending} {word}"))
    };
    let objections = |is_so: fn(&ObjectionLine) -> bool| deliverable.objections.iter().filter(|it| is_so(it)).count();
    let remarks = [
        told(objections(objection::is_open), "objection", "open"),
        told(objections(objection::is_overruled), "objection", "overruled"),
        told(open_challenges(deliverable).len(), "challenge", "open"),
    ];
    Some(remarks.into_iter().flatten().collect::<Vec<_>>().join(", ")).filter(|remarks| !remarks.is_empty())
}

/// The numbers of the challenges that await an answer, of the agreement that stands.
pub(crate) fn open_challenges(deliverable: &Deliverable) -> Vec<&str> {
    let call = deliverable.approval.and(deliverable.call.as_ref()).map(|call| &call.id);
    let open = deliverable.challenges.iter().filter(|it| it.result.is_none() && Some(&it.call) == call);
    open.map(|it| it.id.as_str()).collect()
}
