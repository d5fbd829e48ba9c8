//! What is pending: decisions to take, and acts that are due.

use plenary_procedure::record::{Capacity, RecordType as Act};
use plenary_rpc::{
    answer::{Action, ChallengeLine, Contribution, Deliverable, Liaison, Meeting, ObjectionLine},
    json::Time,
};

use crate::{
    deliverables::{next, objection},
    home::work::Work,
    page::{Link, PageRequest, format, offer},
};

/// A pending matter.
pub(crate) struct Pending {
    /// What.
    pub(crate) what: Link,
    /// What is so.
    pub(crate) summary: String,
    /// Who can settle it.
    pub(crate) who: String,
    /// The way to the act that settles it, if it waits for the visitor now.
    pub(crate) acts: Vec<Link>,
}

impl Pending {
    /// A matter that waits for those who sign an act by their office; `query` is what is filled in of its form.
    fn new(request: &PageRequest<'_>, what: Link, summary: impl Into<String>, (act, query): (Act, &str)) -> Self {
        let mut firsts = act.signing().iter().filter_map(|set| set.first());
        let is_own = firsts.any(|it| *it != Capacity::Participant && request.offices.own(*it).is_some());
        Self { what, summary: summary.into(), who: signers(act), acts: offer::when(request, query, &[(is_own, act)]) }
    }

    /// The same, which waits for the visitor only under a further condition.
    fn provided(self, holds: bool) -> Self {
        if holds { self } else { Self { acts: Vec::new(), ..self } }
    }
}

/// All that is pending in the group at `now`.
pub(crate) fn all(request: &PageRequest<'_>, work: &Work, now: Time) -> Vec<Pending> {
    if work.is_closed {
        return Vec::new();
    }
    let today = now.to_string();
    let mut pending: Vec<Pending> = Vec::new();
    for it in &work.deliverables {
        pending.extend(it.objections.iter().filter_map(|objection| of_objection(request, it, objection)));
        pending.extend(it.challenges.iter().filter_map(|challenge| of_challenge(request, it, challenge)));
        pending.extend(of_deliverable(request, it, now));
    }
    let is_on = |meeting: &Meeting| meeting.closed.is_none() && meeting.cancelled.is_none();
    let coming = work.contributions.iter().filter(|it| work.meeting(&it.meeting).is_some_and(is_on));
    pending.extend(coming.filter_map(|contribution| of_contribution(request, contribution)));
    pending.extend(work.meetings.iter().filter_map(|meeting| of_meeting(request, meeting)));
    pending.extend(work.actions.iter().filter_map(|action| of_action(request, action, &today)));
    pending.extend(work.liaisons.iter().filter_map(|liaison| of_liaison(request, liaison)));
    if let Some(lifetime) = &work.group.lifetime
        && lifetime.is_over
        && work.group.conclusion.is_none()
    {
        let ended = format::day(&lifetime.last);
        let summary = format!("its lifetime ended on {ended}, and it has not concluded its work");
        pending.push(Pending::new(request, request.link("The group", "group"), summary, (Act::GROUP_CONCLUDE, "")));
    }
    pending
}

/// The signers of a type of record, in words: the first of the sets that suffice.
fn signers(act: Act) -> String {
    let set = act.signing().first().copied().unwrap_or_default();
    let names: Vec<String> = set.iter().map(|capacity| format!("the {}", format::plain(capacity.as_str()))).collect();
    names.join(" and ")
}

fn link(request: &PageRequest<'_>, label: &str, (folder, id): (&str, &str)) -> Link {
    Link { label: label.to_owned(), path: request.paths.to(folder, id) }
}

fn of_objection(request: &PageRequest<'_>, text: &Deliverable, it: &ObjectionLine) -> Option<Pending> {
    let stands = if objection::is_open(it) {
        objection::answered(it.responses.0)
    } else if text.standing != "discontinued" && next::is_overtaken(request, text, it) {
        "upheld against a text that has changed since".into()
    } else {
        return None;
    };
    let (what, query) = (link(request, &it.id, ("deliverables", &text.id)), format!("objection={}", it.id));
    let summary = format!("a {} objection, {stands}", format::plain(&it.issue));
    let pending = Pending::new(request, what, summary, (Act::OBJECTION_DISPOSE, &query));
    Some(if next::is_awaited(request, it) {
        Pending { who: "the objector's answer".into(), acts: Vec::new(), ..pending }
    } else {
        pending.provided(next::decides(request, text))
    })
}

fn of_challenge(request: &PageRequest<'_>, text: &Deliverable, it: &ChallengeLine) -> Option<Pending> {
    it.result.is_none().then(|| Pending {
        what: link(request, &it.id, ("deliverables", &text.id)),
        summary: format!("the determination is challenged: {}", format::plain(&it.ground)),
        who: format!("the {}", if it.appeals.is_some() { Capacity::Parent } else { Capacity::Chair }),
        acts: next::of_challenge(request, it),
    })
}

fn of_deliverable(request: &PageRequest<'_>, it: &Deliverable, now: Time) -> Option<Pending> {
    let call = it.call.as_ref()?;
    let (summary, act) = match (it.standing.as_str(), call.standing.as_str()) {
        _ if it.has_outdated_call() => ("the group's rules have changed during its call".into(), Act::CALL_CLOSE),
        (_, "open") if call.closes < now => {
            let closed = format::second(&call.closes.to_string());
            (format!("its call ended on {closed}, and nobody has closed it"), Act::CALL_CLOSE)
        }
        (_, "closed") => ("its call is closed, and no outcome is determined".into(), Act::DETERMINE),
        (_, "suspended") => ("its call is suspended".into(), Act::CALL_RESUME),
        // A challenge is answered first, and is pending by itself.
        ("approved", _) if it.in_the_way.is_empty() => {
            ("agreed by the group, and not sent to the parent group yet".into(), Act::TRANSMIT)
        }
        _ => return None,
    };
    let query = if act == Act::TRANSMIT { format!("deliverables={}", it.id) } else { format!("call={}", call.id) };
    let pending = Pending::new(request, link(request, &it.id, ("deliverables", &it.id)), summary, (act, &query));
    Some(pending.provided(act != Act::DETERMINE || next::decides(request, it)))
}

fn of_contribution(request: &PageRequest<'_>, it: &Contribution) -> Option<Pending> {
    let (summary, act) = match it.standing.as_str() {
        "late" => ("came after the deadline", Act::CONTRIBUTION_LATE_ADMIT),
        "admitted" => ("came after the deadline; the meeting decides on it", Act::CONTRIBUTION_LATE_DECIDE),
        _ => return None,
    };
    let (what, query) = (link(request, &it.id, ("contributions", &it.id)), format!("contribution={}", it.id));
    let is_due = act == Act::CONTRIBUTION_LATE_ADMIT || offer::is_sitting(request, &it.meeting);
    Some(Pending::new(request, what, summary, (act, &query)).provided(is_due))
}

fn of_meeting(request: &PageRequest<'_>, it: &Meeting) -> Option<Pending> {
    it.closed?;
    let (summary, act) = match &it.report {
        None => ("is closed, and has no report", Act::REPORT_SUBMIT),
        Some(report) if report.approved.is_none() => ("its report is not approved", Act::REPORT_APPROVE),
        Some(_) => return None,
    };
    let what = link(request, &format!("Meeting {}", it.id), ("meetings", &it.id));
    Some(Pending::new(request, what, summary, (act, &format!("meeting={}", it.id))))
}

fn of_action(request: &PageRequest<'_>, it: &Action, today: &str) -> Option<Pending> {
    let is_due = it.outcome.is_none() && it.due.as_str() < today.get(..10).unwrap_or(today);
    is_due.then(|| {
        let (what, query) = (link(request, &it.id, ("actions", &it.id)), format!("action={}", it.id));
        let summary = format!("{}: was due on {}", it.title, format::day(&it.due));
        let who = it.role.as_ref().map_or_else(|| "a participant".into(), |it| format!("the {}", format::plain(it)));
        Pending { who, ..Pending::new(request, what, summary, (Act::ACTION_CLOSE, &query)) }
    })
}

fn of_liaison(request: &PageRequest<'_>, it: &Liaison) -> Option<Pending> {
    let (summary, act) = match (it.standing.as_str(), it.direction.as_str()) {
        ("draft", _) => ("a liaison statement that is not approved yet", Act::LIAISON_APPROVE),
        ("approved", _) => ("a liaison statement that is approved, and not sent yet", Act::LIAISON_SEND),
        ("open", "in") if it.reply_by.is_some() => ("a liaison statement that asks for a reply", Act::LIAISON_DRAFT),
        _ => return None,
    };
    let (what, query) = (link(request, &it.id, ("liaisons", &it.id)), format!("liaison={0}&reply_to={0}", it.id));
    let is_own = act != Act::LIAISON_APPROVE || offer::approves(request, it);
    Some(Pending::new(request, what, summary, (act, &query)).provided(is_own))
}
