//! The provenance of a deliverable, as a diagram and as a table.

use std::collections::BTreeMap;

use askama::Template;
use plenary_rpc::answer::{Provenance, ProvenanceAct};

use crate::{
    deliverables::diagram::{self, Diagram, Step},
    limits,
    page::{Layout, PageError, PageRequest, Portion, filters, format, link},
};

#[derive(Template)]
#[template(path = "provenance.html")]
struct ProvenancePage {
    layout: Layout,
    id: String,
    steps: Vec<Step>,
    diagram: Diagram,
    next: Option<String>,
    is_truncated: bool,
}

/// The page of a deliverable's provenance.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let told: Provenance = request.ask("deliverable_getProvenance", &request.of_id(id))?;
    let Portion { first, items: mut steps, next } = Portion::of(steps(&told, request), limits::ROWS_SHOWN, request)?;
    // No line leads to a step of an earlier page; the table names it.
    for step in &mut steps {
        step.earlier = step.earlier.iter().filter_map(|at| at.checked_sub(first)).collect();
    }
    let page = ProvenancePage {
        layout: request.layout(&format!("How {id} came about")),
        diagram: diagram::draw(&steps),
        steps,
        id: told.id,
        is_truncated: told.is_cut && next.is_none(),
        next,
    };
    Ok(page.render()?)
}

fn steps(told: &Provenance, request: &PageRequest<'_>) -> Vec<Step> {
    let places: BTreeMap<u64, usize> = told.acts.iter().enumerate().map(|(at, act)| (act.index.0, at)).collect();
    let step = |act: &ProvenanceAct| {
        let links = told.links.iter().filter(|link| link.later == act.index);
        let found = links.filter_map(|link| Some((link.verb.as_str(), *places.get(&link.earlier.0)?)));
        let (mut bonds, mut earlier) = (Vec::new(), Vec::new());
        for (verb, at) in found {
            let called = told.acts.get(at).map_or_default(|act| called(act, &told.id));
            let verb = match verb {
                "calls" => "asks about".to_owned(),
                "disposes_of" => "answers".to_owned(),
                "objects_to" if act.record_type == "determination.challenge" => "against".to_owned(),
                "withdraws" if act.record_type != "objection.withdraw" => "ends".to_owned(),
                verb => format::plain(verb),
            };
            bonds.push(format!("{verb} {called}"));
            earlier.push(at);
        }
        let is_contribution = act.record_type == "contribution.submit";
        Step {
            lane: act.stage.into(),
            name: name(act, &told.id),
            day: act.at.to_string(),
            by: act.signers.iter().map(|it| link::to_signer(&it.role, &it.who, &request.paths)).collect(),
            path: if is_contribution {
                request.paths.to("contributions", &act.label)
            } else {
                request.paths.to("records", act.record)
            },
            bond: bonds.join(", "),
            earlier,
        }
    };
    told.acts.iter().map(step).collect()
}

/// What an act is called on its own.
fn name(act: &ProvenanceAct, id: &str) -> String {
    match act.record_type.as_str() {
        "contribution.submit" => act.label.clone(),
        "baseline.publish" => format::capital(&called(act, id)),
        "editorial.fix" => "Correction".to_owned(),
        "call.open" => format!("Call {}", act.label),
        "call.void" => "Call void".to_owned(),
        "call.close" => "Other rules in force".to_owned(),
        "objection.raise" => format!("Objection {}", act.label),
        "objection.respond" => "Answer".to_owned(),
        "objection.withdraw" => "Withdrawal".to_owned(),
        "determine" if act.label == "approved" => "Agreed by the group".to_owned(),
        "determine" => "Not agreed".to_owned(),
        "determination.challenge" => format!("Challenge {}", act.label),
        "challenge.answer" if act.label == "upheld" => "Challenge upheld".to_owned(),
        "challenge.answer" => "Challenge not upheld".to_owned(),
        "transmit" => "Sent".to_owned(),
        "parent.acknowledge" => "Received".to_owned(),
        _ => format::title(&act.label),
    }
}

/// What later steps call it.
fn called(act: &ProvenanceAct, id: &str) -> String {
    match act.record_type.as_str() {
        // Within the deliverable's own page, its number is known.
        "baseline.publish" => act.label.strip_prefix(id).unwrap_or(&act.label).trim().to_owned(),
        "editorial.fix" => "the corrected text".to_owned(),
        "document.redact" => "the redacted text".to_owned(),
        "determine" => "what was agreed".to_owned(),
        "transmit" => "what was sent".to_owned(),
        _ => act.label.clone(),
    }
}
