//! What a group has set out to do: its plan of meetings, its relations with other bodies, and its tasks.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::Date;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    state::{Deliverable, DeliverableStanding, Noun as _, placement::Read},
    values::{Label, Text, Title, fields::in_order, worded},
};

/// The meetings that a group or its parent has planned.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Plan {
    /// The earliest first.
    pub meetings: Vec<PlannedMeeting>,
}

impl Plan {
    /// The subject of the group's own plan.
    pub const OWN: &str = "plan";

    /// The subject of the parent group's.
    pub const PARENT: &str = "parent-plan";
}

/// A meeting that is planned.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct PlannedMeeting {
    /// Its first day, or that of the weeks in which it is to begin.
    pub from: Text<Date>,
    /// Its last day, or that of those weeks.
    pub to: Text<Date>,
    /// What it is, and where.
    #[schemars(example = &"Second meeting, Geneva")]
    pub title: Text<Title>,
}

worded! {
    /// How a group stands to another body.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum RelationKind {
        /// They work closely together.
        CloseCollaboration = "close collaboration",
        /// They keep their work from overlapping.
        Coordination = "coordination",
        /// They work together as the matter requires.
        Collaboration = "collaboration",
        /// The group builds on the other's earlier work.
        EarlierWork = "earlier work",
        /// There is no relation any more.
        Ended = "ended",
    }
}

/// The standing relations of a group; its chain holds those that ended as well.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Relations {
    /// Each body, with the kind of relation and the day on which that was recorded.
    pub bodies: BTreeMap<Text<Title>, (RelationKind, Text<Date>)>,
}

/// Which deliverables serve which tasks.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Assignments {
    /// The tasks of each deliverable.
    pub tasks: BTreeMap<Text<Label>, BTreeSet<Text<Label>>>,
}

/// The deliverables of each task.
pub type Served = BTreeMap<Text<Label>, Vec<Text<Label>>>;

impl Assignments {
    /// The tasks that have deliverables; one that was discontinued serves none.
    pub fn served<E>(&self, read: Read<'_, E>) -> Result<Served, E> {
        let mut served = Served::new();
        for (number, tasks) in &self.tasks {
            let deliverable = read(&format!("deliverable/{number}"))?.and_then(Deliverable::take);
            if deliverable.is_some_and(|deliverable| deliverable.standing != DeliverableStanding::Discontinued) {
                tasks.iter().for_each(|task| served.entry(task.clone()).or_default().push(number.clone()));
            }
        }
        Ok(served)
    }
}
