//! One rule, with the records in which it was waived or broken.

use askama::Template;
use plenary_rpc::answer;

use crate::{
    limits,
    page::{Layout, PageError, PageRequest, RecordRow, filters, request::params},
    rules::Judged,
};

#[derive(Template)]
#[template(path = "rule.html")]
struct RulePage {
    layout: Layout,
    judged: Judged,
    evidence: Vec<RecordRow>,
    is_truncated: bool,
}

/// The page of a rule.
pub(crate) fn page(request: &PageRequest<'_>, id: &str) -> Result<String, PageError> {
    let mut asked = request.of_group();
    asked.extend(params([("id", id.into())]));
    let rule: answer::Rule = request.ask("rule_get", &asked)?;
    let group = request.group.as_ref().map(|group| group.id.as_str());
    let outcomes = request.tally()?.of(group, &rule.id);
    let mut lines = Vec::new();
    for index in outcomes.evidence.iter().rev() {
        lines.extend(request.record_at(*index)?.map(|record| record.line));
    }
    let page = RulePage {
        layout: request.layout(&rule.id),
        is_truncated: limits::EVIDENCE <= lines.len(),
        evidence: request.rows(lines),
        judged: Judged { rule, outcomes },
    };
    Ok(page.render()?)
}
