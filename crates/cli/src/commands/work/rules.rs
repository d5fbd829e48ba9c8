//! `plenary group rules`: the rules that records are judged by.

use plenary_rpc::answer::Rule;
use serde::Serialize;

use crate::{
    client::{lookup, session::Session},
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::table,
};

/// A rule, for programs.
#[derive(Serialize)]
struct Line<'a> {
    rule: &'a str,
    says: &'a str,
    clause: &'a str,
    edition: &'a str,
    source: &'a str,
    severity: &'a str,
    waived_by: &'a str,
}

/// Lists them.
pub fn list(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let rules = lookup::rules(session);
    let (mut rows, mut lines) = (Vec::new(), Vec::new());
    for Rule { id, says, clause, source, severity, waived_by } in &rules {
        rows.push([id, clause, severity, waived_by, says].map(String::clone).to_vec());
        let parts = clause.rsplit_once(')').and_then(|(cited, _)| cited.rsplit_once(" ("));
        let (clause, edition) = parts.unwrap_or((clause, ""));
        lines.push(Line { rule: id, says, clause, edition, source, severity, waived_by });
    }
    screen.show(&table(&["rule", "clause", "severity", "waived by", "says"], rows))?;
    screen.json(&lines)?;
    screen.done("plenary deadline waive --example    (the form with which a rule is waived)")
}
