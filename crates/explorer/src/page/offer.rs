//! The acts that a page offers about its subject: those that are next, and that the visitor may sign.

use plenary_procedure::{
    record::{Capacity, RecordType as Act},
    state::{Mode, Registration},
};
use plenary_rpc::{
    answer::{CallLine, Contribution, Deliverable, Meeting, ObjectionLine, Record},
    reader::is_voidable,
};

use crate::page::{Link, PageRequest};

/// The acts whose conditions hold.
pub(crate) fn when(request: &PageRequest<'_>, query: &str, acts: &[(bool, Act)]) -> Vec<Link> {
    let acts: Vec<Act> = acts.iter().filter(|(is_due, _)| *is_due).map(|(_, act)| *act).collect();
    request.offices.links(&request.paths, &acts, query)
}

/// How somebody has registered for a meeting; the visitor, if nobody is named.
pub(crate) fn registration(request: &PageRequest<'_>, meeting: &str, who: Option<&str>) -> Option<Mode> {
    let who = who.or_else(|| request.offices.who())?;
    request.state::<Registration>(&format!("meeting/{meeting}/registration/{who}"))?.mode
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
        (is_on && !has_begun, Act::MEETING_CANCEL),
        (is_on && !has_begun, Act::MEETING_OPEN),
        (is_on && has_begun, Act::IPR_CALL),
        (is_on && has_begun, Act::DECISION_RECORD),
        (is_on && has_begun, Act::MEETING_CLOSE),
        (has_begun, Act::ATTENDANCE_SEAL),
        (has_begun && is_approved != Some(true), Act::REPORT_SUBMIT),
        (is_approved == Some(false), Act::REPORT_APPROVE),
    ];
    let list = request
        .offices
        .who()
        .map(|_| request.link("List of who has registered", &format!("lists/registrations/{}", meeting.id)));
    when(request, &format!("meeting={}", meeting.id), &acts).into_iter().chain(list).collect()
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
        &[
            (true, Act::ROLE_APPOINT),
            (is_own, Act::PARTICIPANT_RECTIFY),
            (true, Act::KEY_RECOVER),
            (request.offices.is(pid) || request.offices.holds(Capacity::PrivacyOfficer, ""), Act::ERASURE_REQUEST),
        ],
    )
}

/// The answers to a call, while it is open.
pub(crate) fn answers(request: &PageRequest<'_>, call: &CallLine) -> Vec<Link> {
    let is_open = call.standing == "open" && request.now() <= call.closes.0;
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

/// What the visitor can do about a slip in a record; `reason` is why it would be taken back.
pub(crate) fn of_record(request: &PageRequest<'_>, record: &Record, reason: &str) -> Vec<Link> {
    let (line, field) = (&record.line, |name: &str| record.body.get(name)?.as_str());
    let is_own = line.signers.first().is_some_and(|first| request.offices.is(&first.who));
    let part = match line.record_type.as_str() {
        "meeting.register" => field("participant").or_else(|| request.offices.who()),
        "meeting.announce" => field("meeting"),
        "group.establish" => Some("group"),
        _ => line.number.as_deref().or_else(|| field("number")).or_else(|| field("id")),
    };
    let begun = line.subjects.iter().find(|subject| subject.rsplit('/').next() == part);
    let Some(subject) = begun.or_else(|| line.subjects.first()).filter(|_| !request.is_void(line)) else {
        return Vec::new();
    };
    let pairs = [
        ("record", &line.id.to_string()[..]),
        ("subject", subject),
        ("reason", reason),
        ("title", field("title").unwrap_or_default()),
    ]
    .map(|(name, value)| (name, value.to_owned()));
    let acts = [
        (begun.is_some() && field("title").is_some(), Act::TITLE_CORRECT),
        (is_own, Act::RECORD_CORRECT),
        (is_own && is_voidable(&line.record_type), Act::RECORD_VOID),
    ];
    let mut links = when(request, &form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish(), &acts);
    let reads_lists =
        [Capacity::Secretariat, Capacity::Parent, Capacity::Chair].iter().any(|it| request.offices.holds(*it, ""));
    let list = record.body.get("list").and_then(|list| list.get("digest")?.as_str()).filter(|_| reads_lists);
    links.extend(list.map(|digest| request.link("Show the list", &format!("lists/recorded/{digest}"))));
    links
}
