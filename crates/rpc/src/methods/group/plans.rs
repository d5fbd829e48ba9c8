//! What a group has set out to do: its tasks, its meetings, and its relations with other bodies.

use plenary_procedure::state::{Annex, Assignments, Plan, PlannedMeeting, Relations};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{texts, word},
    methods::{Arguments, GROUP, Lookup, Method, methods, subjects},
    view::View,
};

/// What a group has set out to do; edition 1 of the rules records none of it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Plans {
    /// The tasks of its terms.
    pub tasks: Vec<TaskLine>,
    /// The meetings that it has planned.
    pub meetings: Vec<PlannedLine>,
    /// Those of its parent group.
    pub parent_meetings: Vec<PlannedLine>,
    /// Its standing relations.
    pub relations: Vec<RelationLine>,
}

/// A task of the terms.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskLine {
    /// Its label.
    pub id: String,
    /// What it is.
    pub title: String,
    /// The deliverables that serve it, but for those that were discontinued.
    pub deliverables: Vec<String>,
}

/// A meeting that is planned.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PlannedLine {
    /// What it is, and where.
    pub title: String,
    /// Its first day, or that of the weeks in which it is to begin.
    pub starts: String,
    /// The last such day.
    pub ends: String,
}

/// A standing relation.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RelationLine {
    /// The other body.
    pub body: String,
    /// `close-collaboration`, `coordination`, `collaboration` or `earlier-work`.
    pub kind: String,
    /// The day on which it was recorded.
    pub since: String,
}

/// The method.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// A group's tasks with their deliverables, the meetings that are planned, and its standing relations.
        "group_getPlans" [GROUP] [NO_SUCH_GROUP] => read get;
    }
}

fn get(view: &dyn View, arguments: &Arguments) -> Result<Plans, Fault> {
    let (name, _) = subjects::group(view, arguments)?;
    let lookup = Lookup { view, group: &name, id: name.as_str() };
    let served = lookup.state::<Assignments>("tasks")?.unwrap_or_default().served(&mut |path| lookup.any(path))?;
    let tasks = lookup.state::<Annex>(Annex::PATH)?.unwrap_or_default().tasks.into_iter().map(|(id, title)| TaskLine {
        id: id.to_string(),
        title: title.to_string(),
        deliverables: texts(served.get(&id).into_iter().flatten()),
    });
    let relations = lookup.state::<Relations>("relations")?.unwrap_or_default().bodies.into_iter();
    let relations = relations.map(|(body, (kind, since))| RelationLine {
        body: body.to_string(),
        kind: word(&kind),
        since: since.to_string(),
    });
    Ok(Plans {
        tasks: tasks.collect(),
        meetings: planned(&lookup, Plan::OWN)?,
        parent_meetings: planned(&lookup, Plan::PARENT)?,
        relations: relations.collect(),
    })
}

fn planned(lookup: &Lookup<'_>, path: &str) -> Result<Vec<PlannedLine>, Fault> {
    let line = |PlannedMeeting { from, to, title }| PlannedLine {
        title: title.to_string(),
        starts: from.to_string(),
        ends: to.to_string(),
    };
    Ok(lookup.state::<Plan>(path)?.unwrap_or_default().meetings.into_iter().map(line).collect())
}
