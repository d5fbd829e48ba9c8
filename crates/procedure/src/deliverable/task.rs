//! Which tasks of the terms a deliverable serves, and which have none yet.

use std::collections::BTreeSet;

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::misstated,
    rules,
    state::{Assignments, Deliverable, Reports},
    values::{Edition, Label, Text, text::words},
};

record_types! {
    /// Says which tasks of the terms a work item serves.
    WORKITEM_ASSIGN "workitem.assign" Group [[Chair]] WorkItemAssign => assign { since: Edition::Two };
}

/// Body of `workitem.assign`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct WorkItemAssign {
    /// The deliverable.
    #[schemars(example = &"D1.1")]
    pub deliverable: Text<Label>,
    /// All tasks that it serves, by their labels in the annex of the rule set.
    #[schemars(example = vec!["A"])]
    pub tasks: BTreeSet<Text<Label>>,
}

/// Rule R47.
fn assign(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: WorkItemAssign = act.body()?;
    act.about::<Deliverable>(act.deliverable_subject(&body.deliverable.0)?)?;
    let tasks = act.annex()?.tasks;
    if !body.tasks.iter().all(|task| tasks.contains_key(task)) {
        return Err(misstated("tasks", "names one that the parent group has not stated in ruleset.annex"));
    }
    let subject = act.subject("tasks")?;
    act.begin_in_group(&subject)?;
    let mut assignments = act.load::<Assignments>(&subject)?.unwrap_or_default();
    assignments.tasks.insert(body.deliverable, body.tasks);
    let served = assignments.served(&mut |path| act.state(&act.subject(path)?))?;
    let open = tasks.keys().filter(|task| !served.contains_key(task)).take(Reports::SHOWN_MAX);
    act.find(&rules::R47, Finding::Noted, [("without_deliverable", words(open.map(ToString::to_string)).into())]);
    act.put(subject, assignments);
    Ok(())
}
