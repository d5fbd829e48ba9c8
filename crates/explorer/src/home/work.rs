//! What a group works on: its meetings, contributions, deliverables, action items and liaison statements.

use std::collections::BTreeSet;

use plenary_procedure::state::{self, Standing, Visibility};
use plenary_rpc::answer::{Action, Contribution, Deliverable, Group, Liaison, Meeting};

use crate::{
    limits,
    page::{Crowd, PageError, PageRequest},
};

/// What the group works on.
pub(crate) struct Work {
    /// The group.
    pub(crate) group: Group,
    /// Whether the parent group has closed it, so that nothing more can be done (R99).
    pub(crate) is_closed: bool,
    /// Its meetings.
    pub(crate) meetings: Vec<Meeting>,
    /// Its contributions that came late, and those that the visitor may have to do with.
    pub(crate) contributions: Vec<Contribution>,
    /// How many contributions it has in all.
    pub(crate) contributed: usize,
    /// Its deliverables.
    pub(crate) deliverables: Vec<Deliverable>,
    /// Its action items.
    pub(crate) actions: Vec<Action>,
    /// Its liaison statements.
    pub(crate) liaisons: Vec<Liaison>,
    /// Whether there is more than one page reads.
    pub(crate) is_truncated: bool,
}

impl Work {
    /// Reads the work of `group`.
    pub(crate) fn read(request: &PageRequest<'_>, group: &Group) -> Result<Self, PageError> {
        let meetings = request.all()?;
        let all = Crowd::contributions(request)?;
        let (contributions, is_cut) = of_interest(request, &all)?;
        let deliverables = request.all()?;
        let actions = request.all()?;
        let liaisons = request.all()?;
        Ok(Self {
            group: group.clone(),
            is_closed: group.is_closed(request.node.head.time),
            is_truncated: meetings.is_truncated
                || all.is_truncated
                || is_cut
                || deliverables.is_truncated
                || actions.is_truncated
                || liaisons.is_truncated,
            meetings: meetings.items,
            contributions,
            contributed: all.count,
            deliverables: deliverables.items,
            actions: actions.items,
            liaisons: liaisons.items,
        })
    }

    /// The meeting with this label.
    pub(crate) fn meeting(&self, label: &str) -> Option<&Meeting> {
        self.meetings.iter().find(|meeting| meeting.id == label)
    }
}

/// The last of those that are late, of the visitor's own, and of the restricted ones; and whether there are more.
fn of_interest(
    request: &PageRequest<'_>,
    all: &Crowd<state::Contribution>,
) -> Result<(Vec<Contribution>, bool), PageError> {
    let (offices, mut ids, mut is_cut) = (&request.offices, BTreeSet::new(), false);
    let is_open = |it: &state::Contribution| it.disposal.is_none() && it.standing != Standing::Withdrawn;
    let kinds: [&dyn Fn(&state::Contribution) -> bool; 3] = [
        // One that is held becomes late at the next meeting.
        &|it| matches!(it.standing, Standing::Late | Standing::Admitted | Standing::Held),
        &|it| is_open(it) && it.author.as_ref().is_some_and(|pid| offices.is_or_was(pid.0.as_name().as_str())),
        &|it| is_open(it) && it.visibility == Some(Visibility::Restricted) && offices.who().is_some(),
    ];
    for is_of_kind in kinds {
        let mut found = all.items.iter().rev().filter(|(_, it)| is_of_kind(it)).map(|(id, _)| id);
        ids.extend(found.by_ref().take(limits::CONTRIBUTIONS_SHOWN));
        is_cut |= found.next().is_some();
    }
    Ok((ids.into_iter().map(|id| request.noun(id)).collect::<Result<_, _>>()?, is_cut))
}
