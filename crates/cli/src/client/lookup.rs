//! What was recorded, read from the node: chains of subjects and whole records.

use std::time::Duration;

use plenary_core::{Digest, Subject};
use plenary_procedure::{group::ruleset::RulesetBind, record::RecordType, rules::RULES, state::Parameters};
use plenary_rpc::answer::{Record, RecordLine, Rule};
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::{client::session::Session, problem::Problem};

/// All records about a subject, in order; none if it has not appeared.
pub fn chain(session: &Session<'_>, subject: &Subject) -> Result<Vec<RecordLine>, Problem> {
    match session.remote.all(async |client, part| client.records(Some(subject), part).await) {
        Err(problem) if problem.is_refusal("no_such_subject") => Ok(Vec::new()),
        other => Ok(other?.items),
    }
}

/// All records about a subject that must have appeared; `what` names it in the error.
pub fn chain_of(session: &Session<'_>, path: &str, what: &str) -> Result<Vec<RecordLine>, Problem> {
    let records = chain(session, &session.subject(path)?)?;
    if !records.is_empty() {
        return Ok(records);
    }
    Err(absent(session, path.split('/').next().unwrap_or_default(), what)?)
}

/// The problem that the group has no `what`, which a list of `noun` would show.
pub fn absent(session: &Session<'_>, noun: &str, what: &str) -> Result<Problem, Problem> {
    Ok(Problem::not_found(
        format!("{} has no {what}", session.group()?),
        format!("plenary {noun} list shows those that there are"),
    ))
}

/// All records of the ledger, in order.
pub fn all(session: &Session<'_>) -> Result<Vec<RecordLine>, Problem> {
    Ok(session.remote.all(async |client, part| client.records(None, part).await)?.items)
}

/// A record with all that it says.
pub fn record(session: &Session<'_>, id: Digest) -> Result<Record, Problem> {
    session.remote.ask(async |client| client.record(id).await)
}

/// Each record with all that it says.
pub fn records(session: &Session<'_>, lines: &[RecordLine]) -> Result<Vec<Record>, Problem> {
    lines.iter().map(|line| record(session, line.id.0)).collect()
}

/// Reads a record's body as that of its type.
pub fn body<T: DeserializeOwned>(record: &Record) -> Result<T, Problem> {
    serde_json::from_value(Value::Object(record.body.clone())).map_err(|_| {
        Problem::not_found(
            format!("record {} has a body that this program cannot read", record.line.id),
            "use a program of the node's version",
        )
    })
}

/// The numbers of the group's rule set in force.
pub fn parameters(session: &Session<'_>) -> Result<Parameters, Problem> {
    let lines = chain_of(session, "ruleset", "rule set")?;
    let bound = lines.iter().rfind(|line| line.record_type == RecordType::RULESET.as_str());
    let line = bound.ok_or(Problem::Defect("a rule set's chain holds no rule set"))?;
    let bound: RulesetBind = body(&record(session, line.id.0)?)?;
    Ok(bound.parameters)
}

/// The rules with the clauses of the group's own terms; with FG DLT's where no node tells them.
pub fn rules(session: &Session<'_>) -> Vec<Rule> {
    let told = session.group().and_then(|group| {
        let params = serde_json::json!({ "group": group.as_str() });
        session.remote.ask(async |client| client.call("rule_list", params.clone(), Duration::ZERO).await)
    });
    let told = told.ok().and_then(|told| serde_json::from_value(told).ok());
    told.unwrap_or_else(|| RULES.iter().copied().map(Rule::from).collect())
}

/// The record with an id, or at a place in the log.
pub fn find(session: &Session<'_>, id: &str) -> Result<Record, Problem> {
    if let Some(id) = Digest::parse(id) {
        return session.remote.ask(async |client| client.record(id).await);
    }
    match id.parse::<u64>() {
        Ok(index) => session.remote.ask(async |client| client.record_at(index).await),
        Err(_) => Err(Problem::usage(
            format!("{id:?} is no record"),
            "give its id, sha256: and 64 hexadecimal digits, or its place in the log",
        )),
    }
}
