//! Who holds which role in a group.

use plenary_core::Subject;
use plenary_procedure::state::{self, Duties, Noun as _};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::Time,
    limits,
    methods::{Arguments, CURSOR, Cursor, GROUP, LIMIT, Method, Page, methods, subjects},
    view::{SubjectView, View},
};

/// A role, and everybody who ever held it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Role {
    /// The role, such as `chair`; `editor/D1.1` where it is one within the group.
    pub role: String,
    /// The holders, in the order of appointment.
    pub holders: Vec<Holder>,
}

/// A holder of a role.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Holder {
    /// The participant's pseudonym.
    pub participant: String,
    /// From when on.
    pub since: Time,
    /// The first moment after it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

impl Holder {
    /// Whether the holder is in office at a time.
    pub fn is_in_office(&self, time: Time) -> bool {
        self.since <= time && self.until.is_none_or(|until| time < until)
    }
}

impl Role {
    fn of(found: SubjectView, prefix: &str) -> Option<Self> {
        let role = found.subject.as_str().strip_prefix(prefix)?.to_owned();
        Some(Self { role, holders: state::Role::take(found.state)?.holders.iter().map(Holder::from).collect() })
    }
}

/// A group's roles by name. Delegates are as many as organisations, so of theirs only those that `pid` was appointed to.
pub(crate) fn officers(view: &dyn View, group: &str, pid: Option<&str>) -> Result<Vec<Role>, Fault> {
    let (prefix, mut found, mut after) = (format!("{group}/role/"), Vec::new(), None);
    let delegates = format!("{prefix}delegate");
    let is_of_delegates = |it: &Subject| it.as_str().starts_with(&delegates);
    loop {
        let read = view.subjects(&prefix, after.as_ref(), limits::PAGE_DEFAULT)?;
        let Some(last) = read.last().map(|it| it.subject.clone()) else { break };
        after = subjects::last_under(&delegates).filter(|_| is_of_delegates(&last)).or(Some(last));
        found.extend(read.into_iter().filter(|it| !is_of_delegates(&it.subject)));
    }
    let duties = pid.map(|pid| subjects::state::<Duties>(view, &format!("{group}/participant/{pid}/roles")));
    let paths = duties.transpose()?.flatten().map_or_default(|(_, duties)| duties.paths);
    for subject in paths.iter().filter_map(|path| Subject::parse(&format!("{group}/{path}"))).filter(is_of_delegates) {
        found.extend(view.subject(&subject)?);
    }
    found.sort_by(|one, other| one.subject.cmp(&other.subject));
    Ok(found.into_iter().filter_map(|found| Role::of(found, &prefix)).collect())
}

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    methods! {
        /// Who holds which role in a group, and who held it before.
        "group_listRoles" [GROUP, LIMIT, CURSOR] [NO_SUCH_GROUP, PAGE_TOO_LARGE, BAD_CURSOR] => read list;
    }
}

/// Roles stand at two depths: the chair's under the group, an editor's under the deliverable.
fn list(view: &dyn View, arguments: &Arguments) -> Result<Page<Role>, Fault> {
    let (group, _) = subjects::group(view, arguments)?;
    let prefix = format!("{group}/role/");
    let cursor = Cursor::of(view, arguments, &prefix)?;
    let after = Subject::parse(&cursor.at);
    let mut found = view.subjects(&prefix, after.as_ref(), arguments.limit().saturating_add(1))?;
    let more = arguments.limit() < found.len();
    found.truncate(arguments.limit());
    let last = found.last().map(|last| last.subject.to_string());
    let held = found.into_iter().filter(|role| role.slot.index < cursor.slots);
    let items = held.filter_map(|found| Role::of(found, &prefix)).collect();
    Ok(cursor.page(items, last.filter(|_| more), &prefix))
}

impl From<&state::Holder> for Holder {
    fn from(holder: &state::Holder) -> Self {
        Self {
            participant: holder.who.to_string(),
            since: Time(holder.from.0),
            until: holder.until.as_ref().map(|until| Time(until.0)),
        }
    }
}
