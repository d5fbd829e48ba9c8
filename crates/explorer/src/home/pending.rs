//! What is pending: decisions to take, and acts that are due.

use plenary_procedure::record::{Capacity, RecordType};
use plenary_rpc::{
    answer::{Action, CallLine, Contribution, Deliverable, Liaison, Meeting},
    json::Time,
};

use crate::{
    deliverables::objection,
    home::work::Work,
    page::{Link, Paths, format},
};

/// A pending matter.
pub(crate) struct Pending {
    /// What.
    pub(crate) what: Link,
    /// What is so.
    pub(crate) summary: String,
    /// Who can settle it.
    pub(crate) who: String,
    /// The act that settles it, and what is filled in of its form.
    pub(crate) act: (RecordType, String),
}

/// All that is pending in the group at the time of the latest block, `now`.
pub(crate) fn all(work: &Work, paths: &Paths, now: Time) -> Vec<Pending> {
    if work.is_closed {
        return Vec::new();
    }
    let today = now.to_string();
    let mut pending: Vec<Pending> = Vec::new();
    for deliverable in &work.deliverables {
        pending.extend(of_deliverable(deliverable, paths, now));
    }
    let is_on = |meeting: &Meeting| meeting.closed.is_none() && meeting.cancelled.is_none();
    for contribution in &work.contributions {
        let is_of_interest = work.meeting(&contribution.meeting).is_some_and(is_on);
        pending.extend(of_contribution(contribution, paths).filter(|_| is_of_interest));
    }
    pending.extend(work.meetings.iter().filter_map(|meeting| of_meeting(meeting, paths)));
    pending.extend(work.actions.iter().filter_map(|action| of_action(action, paths, &today)));
    pending.extend(work.liaisons.iter().filter_map(|liaison| of_liaison(liaison, paths)));
    if let Some(lifetime) = &work.group.lifetime
        && lifetime.is_over
        && work.group.conclusion.is_none()
    {
        pending.push(Pending {
            what: Link { label: "The group".into(), path: paths.page("group") },
            summary: format!(
                "its lifetime ended on {}, and it has not concluded its work",
                format::day(&lifetime.last)
            ),
            who: signers(RecordType::GROUP_CONCLUDE),
            act: (RecordType::GROUP_CONCLUDE, String::new()),
        });
    }
    pending
}

/// The signers of a type of record, in words: the first of the sets that suffice.
fn signers(record_type: RecordType) -> String {
    let set = record_type.signing().first().copied().unwrap_or_default();
    let names: Vec<String> = set.iter().map(|capacity| format!("the {}", format::plain(capacity.as_str()))).collect();
    names.join(" and ")
}

fn of_deliverable(deliverable: &Deliverable, paths: &Paths, now: Time) -> Vec<Pending> {
    let what = |label: &str| Link { label: label.to_owned(), path: paths.to("deliverables", &deliverable.id) };
    let mut pending = Vec::new();
    for objection in deliverable.objections.iter().filter(|line| objection::is_open(line)) {
        let answered = objection::answered(objection.responses.0);
        pending.push(Pending {
            what: what(&objection.id),
            summary: format!("a {} objection, {answered}", format::plain(&objection.issue)),
            who: signers(RecordType::OBJECTION_DISPOSE),
            act: (RecordType::OBJECTION_DISPOSE, format!("objection={}", objection.id)),
        });
    }
    for challenge in deliverable.challenges.iter().filter(|challenge| challenge.result.is_none()) {
        let who = if challenge.appeals.is_some() { Capacity::Parent } else { Capacity::Chair };
        pending.push(Pending {
            what: what(&challenge.id),
            summary: format!("the determination is challenged: {}", format::plain(&challenge.ground)),
            who: format!("the {who}"),
            act: (RecordType::CHALLENGE_ANSWER, format!("challenge={}", challenge.id)),
        });
    }
    if let Some(call) = &deliverable.call
        && let Some((summary, record_type)) = of_call(call, now)
    {
        pending.push(Pending {
            what: what(&deliverable.id),
            summary,
            who: signers(record_type),
            act: (record_type, format!("call={}", call.id)),
        });
    }
    if deliverable.standing == "approved" {
        pending.push(Pending {
            what: what(&deliverable.id),
            summary: "agreed by the group, and not sent to the parent group yet".into(),
            who: signers(RecordType::TRANSMIT),
            act: (RecordType::TRANSMIT, format!("deliverables={}", deliverable.id)),
        });
    }
    pending
}

fn of_call(call: &CallLine, now: Time) -> Option<(String, RecordType)> {
    match call.standing.as_str() {
        "open" if call.closes < now => {
            let closed = format::second(&call.closes.to_string());
            Some((format!("its call ended on {closed}, and nobody has closed it"), RecordType::CALL_CLOSE))
        }
        "closed" => Some(("its call is closed, and no outcome is determined".into(), RecordType::DETERMINE)),
        "suspended" => Some(("its call is suspended".into(), RecordType::CALL_RESUME)),
        _ => None,
    }
}

fn of_contribution(contribution: &Contribution, paths: &Paths) -> Option<Pending> {
    let (summary, record_type) = match contribution.standing.as_str() {
        "late" => ("came after the deadline", RecordType::CONTRIBUTION_LATE_ADMIT),
        "admitted" => ("came after the deadline; the meeting decides on it", RecordType::CONTRIBUTION_LATE_DECIDE),
        _ => return None,
    };
    let what = Link { label: contribution.id.clone(), path: paths.to("contributions", &contribution.id) };
    Some(Pending {
        what,
        summary: summary.into(),
        who: signers(record_type),
        act: (record_type, format!("contribution={}", contribution.id)),
    })
}

fn of_meeting(meeting: &Meeting, paths: &Paths) -> Option<Pending> {
    meeting.closed?;
    let (summary, record_type) = match &meeting.report {
        None => ("is closed, and has no report", RecordType::REPORT_SUBMIT),
        Some(report) if report.approved.is_none() => ("its report is not approved", RecordType::REPORT_APPROVE),
        Some(_) => return None,
    };
    let what = Link { label: format!("Meeting {}", meeting.id), path: paths.to("meetings", &meeting.id) };
    Some(Pending {
        what,
        summary: summary.into(),
        who: signers(record_type),
        act: (record_type, format!("meeting={}", meeting.id)),
    })
}

fn of_action(action: &Action, paths: &Paths, today: &str) -> Option<Pending> {
    let is_due = action.outcome.is_none() && action.due.as_str() < today.get(..10).unwrap_or(today);
    let who = action.role.as_ref().map(|role| format!("the {}", format::plain(role)));
    is_due.then(|| Pending {
        what: Link { label: action.id.clone(), path: paths.to("actions", &action.id) },
        summary: format!("{}: was due on {}", action.title, format::day(&action.due)),
        who: who.unwrap_or_else(|| "a participant".into()),
        act: (RecordType::ACTION_CLOSE, format!("action={}", action.id)),
    })
}

fn of_liaison(liaison: &Liaison, paths: &Paths) -> Option<Pending> {
    let (summary, record_type) = match (liaison.standing.as_str(), liaison.direction.as_str()) {
        ("draft", _) => ("a liaison statement that is not approved yet", RecordType::LIAISON_APPROVE),
        ("approved", _) => ("a liaison statement that is approved, and not sent yet", RecordType::LIAISON_SEND),
        ("open", "in") if liaison.reply_by.is_some() => {
            ("a liaison statement that asks for a reply", RecordType::LIAISON_DRAFT)
        }
        _ => return None,
    };
    let what = Link { label: liaison.id.clone(), path: paths.to("liaisons", &liaison.id) };
    Some(Pending {
        what,
        summary: summary.into(),
        who: signers(record_type),
        act: (record_type, format!("liaison={0}&reply_to={0}", liaison.id)),
    })
}
