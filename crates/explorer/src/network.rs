//! The validators as this node sees them, and its own health.

use askama::Template;
use plenary_rpc::{
    answer::{Contradiction, Health, NodeStatus, Page, Validator, Validators},
    reader::Params,
    view::{Reach, StatementKind},
};

use crate::page::{Layout, Names, PageError, PageRequest, filters};

#[derive(Template)]
#[template(path = "network.html")]
struct Network<'a> {
    layout: Layout,
    node: NodeStatus,
    summary: String,
    validators: Vec<Validator>,
    /// Where the changes of validators are listed.
    changes: String,
    contradictions: Vec<Contradiction>,
    next: Option<String>,
    health: Health,
    names: Names<'a>,
}

/// The network's page.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let Validators { validators, .. } = request.ask("validator_list", &Params::new())?;
    let Page { items, next_cursor, .. } = request.part("node_listContradictions", Params::new())?;
    let layout = request.layout("Network");
    let page = Network {
        summary: if layout.is_past { said(&request.node) } else { summary(&request.node, &validators) },
        layout,
        node: request.node.clone(),
        validators,
        changes: request.paths.with("records", "subject", "validators"),
        contradictions: items,
        next: next_cursor,
        health: request.ask("node_getHealth", &Params::new())?,
        names: request.names(),
    };
    Ok(page.render()?)
}

/// Whether records become final, and which validators are missing.
fn summary(node: &NodeStatus, validators: &[Validator]) -> String {
    let missing: Vec<&str> = validators
        .iter()
        .filter(|validator| validator.reach == Reach::Unreachable)
        .map(|validator| validator.name.as_str())
        .collect();
    let needed =
        format!("{} of {} validators can be reached, and {} are needed", node.reachable, node.validators, node.quorum);
    match (node.reachable >= node.quorum, missing.as_slice()) {
        (true, []) => format!("All is well: {needed}."),
        (true, missing) => format!("Records become final: {needed}. Missing: {}.", missing.join(", ")),
        (false, missing) => format!(
            "No record becomes final at present: {needed}. Missing: {}. Nothing is lost; it goes on as soon as enough are back.",
            missing.join(", ")
        ),
    }
}

/// How many validators decided on an earlier block.
fn said(node: &NodeStatus) -> String {
    format!(
        "{} validators decided on block {}, and {} of them had to agree.",
        node.validators, node.head.height, node.quorum
    )
}

/// What a validator has signed twice, in a word.
pub(crate) const fn kind(kind: &StatementKind) -> &'static str {
    match kind {
        StatementKind::Proposal => "proposals",
        StatementKind::Prevote => "prevotes",
        StatementKind::Precommit => "precommits",
    }
}

/// How a validator is seen, in a word.
pub(crate) const fn reach(reach: &Reach) -> &'static str {
    match reach {
        Reach::Own => "this node",
        Reach::Connected => "connected",
        Reach::Unreachable => "unreachable",
    }
}
