//! The acts that a page offers about its subject: those that are next, and that the visitor may sign.

use plenary_procedure::{
    record::{Capacity, RecordType as Act},
    state::{Mode, Registration},
};
use plenary_rpc::answer::{CallLine, Contribution, Deliverable, Meeting, ObjectionLine};

use crate::page::{Link, PageRequest};

/// The acts whose conditions hold.
pub(crate) fn when(request: &PageRequest<'_>, query: &str, acts: &[(bool, Act)]) -> Vec<Link> {
    let acts: Vec<Act> = acts.iter().filter(|(is_due, _)| *is_due).map(|(_, act)| *act).collect();
    request.offices.links(&request.paths, &acts, query)
}

/// How somebody has registered for a meeting; the visitor, if nobody is named.
pub(crate) fn registration(request: &PageRequest<'_>, meeting: &str, who: Option<&str>) -> Option<Mode> {
    let visitor = request.address.visitor.as_ref()?;
    let subject = request.id(&format!("meeting/{meeting}/registration/{}", who.unwrap_or_else(|| visitor.who())));
    visitor.workplace.state::<Registration>(&subject)?.mode
}

pub(crate) fn of_meeting(request: &PageRequest<'_>, meeting: &Meeting) -> Vec<Link> {
    let (is_on, has_begun) = (meeting.closed.is_none() && meeting.cancelled.is_none(), meeting.opened.is_some());
    let is_approved = meeting.report.as_ref().map(|report| report.approved.is_some());
    let acts = [
        (is_on, Act::MEETING_REGISTER),
        (is_on && registration(request, &meeting.id, None).is_some(), Act::MEETING_UNREGISTER),
        (is_on, Act::CONTRIBUTION_SUBMIT),
        (is_on, Act::AGENDA_PUBLISH),
        (is_on && !has_begun, Act::MEETING_AMEND),
        (is_on && !has_begun, Act::MEETING_OPEN),
        (is_on && has_begun, Act::IPR_CALL),
        (is_on && has_begun, Act::DECISION_RECORD),
        (is_on && has_begun, Act::MEETING_CLOSE),
        (meeting.closed.is_some(), Act::ATTENDANCE_SEAL),
        (has_begun && is_approved != Some(true), Act::REPORT_SUBMIT),
        (is_approved == Some(false), Act::REPORT_APPROVE),
    ];
    when(request, &format!("meeting={}", meeting.id), &acts)
}

pub(crate) fn of_contribution(request: &PageRequest<'_>, it: &Contribution) -> Vec<Link> {
    let (offices, is_open) = (&request.offices, it.disposal.is_none() && it.standing != "withdrawn");
    let is_own =
        it.author.as_ref().is_some_and(|author| offices.is(author)) || offices.holds(Capacity::Secretariat, "");
    let acts = [
        (is_open && is_own, Act::CONTRIBUTION_REVISE),
        (is_open && is_own, Act::CONTRIBUTION_WITHDRAW),
        (it.standing == "late", Act::CONTRIBUTION_LATE_ADMIT),
        (it.standing == "admitted", Act::CONTRIBUTION_LATE_DECIDE),
        (is_open, Act::CONTRIBUTION_DISPOSE),
    ];
    when(request, &format!("contribution={}", it.id), &acts)
}

pub(crate) fn of_participant(request: &PageRequest<'_>, pid: &str) -> Vec<Link> {
    let is_own = request.offices.is(pid) || request.offices.holds(Capacity::Secretariat, "");
    when(
        request,
        &format!("who={pid}&participant={pid}"),
        &[(true, Act::ROLE_APPOINT), (is_own, Act::PARTICIPANT_RECTIFY)],
    )
}

/// The answers to a call, while it is open.
pub(crate) fn answers(request: &PageRequest<'_>, call: &CallLine) -> Vec<Link> {
    let is_open = call.standing == "open"
        && request.address.visitor.as_ref().is_some_and(|it| it.workplace.view.now() <= call.closes.0);
    let answer = |label: &str, value: &str, act| {
        let link = when(request, &format!("call={}{value}", call.id), &[(is_open, act)]).pop()?;
        Some(Link { label: label.to_owned(), ..link })
    };
    let positions =
        [answer("Support", "&value=support", Act::POSITION), answer("Abstain", "&value=abstain", Act::POSITION)];
    positions.into_iter().chain([answer("Object", "", Act::OBJECTION_RAISE)]).flatten().collect()
}

pub(crate) fn of_objection(request: &PageRequest<'_>, it: &ObjectionLine) -> Vec<Link> {
    let is_open = it.standing == "raised";
    let is_own = request.offices.is(&it.by) || request.offices.holds(Capacity::Delegate, &it.by);
    let acts = [
        (is_open, Act::OBJECTION_RESPOND),
        (is_open && is_own, Act::OBJECTION_WITHDRAW),
        (is_open && !is_own, Act::OBJECTION_DISPOSE),
    ];
    let named = |link: Link| Link { label: format!("{} {}", link.label, it.id), ..link };
    when(request, &format!("objection={}", it.id), &acts).into_iter().map(named).collect()
}

pub(crate) fn of_deliverable(request: &PageRequest<'_>, it: &Deliverable) -> Vec<Link> {
    let is_draft = ["adopted", "drafting", "stable", "returned"].contains(&it.standing.as_str());
    let acts = [
        (is_draft && request.offices.holds(Capacity::Editor, &it.id), Act::BASELINE_PUBLISH),
        (it.standing == "stable", Act::CALL_OPEN),
        (it.standing == "approved", Act::TRANSMIT),
    ];
    let mut links = when(request, &format!("deliverable={0}&deliverables={0}", it.id), &acts);
    if let Some(call) = &it.call {
        let leads = call.standing == "open" && request.offices.holds(Capacity::Chair, "");
        let acts = [(leads, Act::IPR_CALL), (leads, Act::CALL_CLOSE), (call.standing == "closed", Act::DETERMINE)];
        links.extend(answers(request, call).into_iter().chain(when(request, &format!("call={}", call.id), &acts)));
    }
    links.extend(it.objections.iter().flat_map(|objection| of_objection(request, objection)));
    links
}
