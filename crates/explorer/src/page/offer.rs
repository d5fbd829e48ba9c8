//! The acts that a page offers about its subject: those that are next, and that the visitor may sign.

use plenary_procedure::{
    record::{Capacity, RecordType as Act},
    state::{self, IdentityField, Mode, Registration},
};
use plenary_rpc::{
    answer::{Contribution, Document, Liaison, Meeting, Participant, Record},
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
        (meeting.cancelled.is_none(), Act::DOCUMENT_SUBMIT),
        (is_on, Act::AGENDA_PUBLISH),
        (is_on, Act::MEETING_AMEND),
        (is_on && !has_begun, Act::MEETING_CANCEL),
        (is_on && !has_begun, Act::MEETING_OPEN),
        (is_on && has_begun, Act::IPR_CALL),
        (is_on && has_begun && is_approved != Some(true), Act::DECISION_RECORD),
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
    let (is_open, is) = (it.disposal.is_none() && it.standing != "withdrawn", |standing| it.standing == standing);
    let is_own = is_author(request, it) || request.offices.holds(Capacity::Secretariat, "");
    let meeting = request.state::<state::Meeting>(&format!("meeting/{}", it.meeting));
    let is_over = meeting.as_ref().is_some_and(|it| it.closed.is_some());
    // What came for a cancelled meeting is dealt with by the next one.
    let has_begun = meeting.is_some_and(|it| it.opened.is_some() || it.cancelled.is_some());
    let acts = [
        (is_open && is_own, Act::CONTRIBUTION_REVISE),
        (is_open && is_own && !(is("accepted") || (is("on-time") && is_over)), Act::CONTRIBUTION_WITHDRAW),
        (is("late"), Act::CONTRIBUTION_LATE_ADMIT),
        (is("admitted") && is_sitting(request, &it.meeting), Act::CONTRIBUTION_LATE_DECIDE),
        (is_open && has_begun && (is("on-time") || is("accepted")), Act::CONTRIBUTION_DISPOSE),
    ];
    [to_author(request, it), when(request, &format!("contribution={}", it.id), &acts)].concat()
}

/// A document is continued by who submitted it, the chair or the secretariat (R55).
pub(crate) fn of_paper(request: &PageRequest<'_>, it: &Document) -> Vec<Link> {
    let (offices, stands) = (&request.offices, it.withdrawn.is_none());
    let is_own = offices.is(&it.by) || [Capacity::Chair, Capacity::Secretariat].iter().any(|it| offices.holds(*it, ""));
    let has_begun =
        request.state::<state::Meeting>(&format!("meeting/{}", it.meeting)).is_some_and(|it| it.opened.is_some());
    let acts = [
        (stands && is_own, Act::DOCUMENT_REVISE),
        (stands && is_own && it.disposal.is_none(), Act::DOCUMENT_WITHDRAW),
        (stands && has_begun && it.disposal.is_none(), Act::DOCUMENT_DISPOSE),
    ];
    when(request, &format!("document={}", it.id), &acts)
}

/// What its author says of a contribution that the secretariat has entered (R69).
pub(crate) fn to_author(request: &PageRequest<'_>, it: &Contribution) -> Vec<Link> {
    let is = |word| is_author(request, it) && it.word == word;
    let acts = [
        (is("secretariat") || is("disputed"), Act::CONTRIBUTION_CONFIRM),
        (is("secretariat"), Act::CONTRIBUTION_DISPUTE),
    ];
    when(request, &format!("contribution={}", it.id), &acts)
}

pub(crate) fn is_author(request: &PageRequest<'_>, it: &Contribution) -> bool {
    it.author.as_ref().is_some_and(|author| request.offices.is_or_was(author))
}

/// Whether a meeting is opened, and not closed yet.
pub(crate) fn is_sitting(request: &PageRequest<'_>, meeting: &str) -> bool {
    request.state::<state::Meeting>(&format!("meeting/{meeting}")).is_some_and(|it| it.is_open())
}

pub(crate) fn of_liaison(request: &PageRequest<'_>, it: &Liaison) -> Vec<Link> {
    let is = |standing| it.standing == standing;
    let acts = [
        (is("draft") && approves(request, it), Act::LIAISON_APPROVE),
        (is("approved"), Act::LIAISON_SEND),
        (is("open") && it.direction == "in", Act::LIAISON_DRAFT),
        (is("open"), Act::LIAISON_CLOSE),
    ];
    let (query, unsent) =
        (format!("liaison={0}&reply_to={0}", it.id), [(is("draft") || is("approved"), Act::LIAISON_CLOSE)]);
    [when(request, &query, &acts), when(request, &format!("{query}&outcome=dropped"), &unsent)].concat()
}

/// Whether the visitor decides on a liaison statement.
pub(crate) fn approves(request: &PageRequest<'_>, it: &Liaison) -> bool {
    decides(request, |who| {
        let statement = request.state::<state::Liaison>(&format!("liaison/{}", it.id));
        statement.iter().flat_map(|it| &it.interests).any(|it| it.who.0.as_str() == who)
    })
}

/// Whether a decision is the visitor's: a chair's, and a vice-chair's where a chair has an interest (R16, R104).
///
/// A chair who has one is still asked, since the refusal says who stands in.
pub(crate) fn decides(request: &PageRequest<'_>, has_interest: impl Fn(&str) -> bool) -> bool {
    let is_barred = |(_, who): (Capacity, &str)| {
        let person = request.state::<state::Participant>(&format!("participant/{who}"));
        has_interest(who) || person.iter().flat_map(|it| &it.merged).any(|earlier| has_interest(&earlier.to_string()))
    };
    let (offices, chairs) = (&request.offices, || request.offices.holders(Capacity::Chair));
    offices.own(Capacity::Chair).is_some()
        || (offices.own(Capacity::ViceChair).is_some() && (chairs().next().is_none() || chairs().any(is_barred)))
}

pub(crate) fn of_participant(request: &PageRequest<'_>, it: &Participant) -> Vec<Link> {
    let (offices, is_current) = (&request.offices, it.merged_into.is_none());
    let is_erased = it.erasure.as_ref().is_some_and(|it| it.fields.len() == IdentityField::ALL.len());
    let may_erase = offices.is_or_was(&it.id) || offices.holds(Capacity::PrivacyOfficer, "");
    let is_own = offices.is(&it.id) || offices.holds(Capacity::Secretariat, "");
    let acts = [
        (offices.is(&it.id) && it.left.is_some(), Act::PARTICIPANT_RETURN),
        (is_current && it.left.is_none(), Act::ROLE_APPOINT),
        (is_current && is_own && !is_erased, Act::PARTICIPANT_RECTIFY),
        (is_current, Act::KEY_RECOVER),
        (may_erase && !is_erased, Act::ERASURE_REQUEST),
    ];
    when(request, &format!("who={0}&participant={0}", it.id), &acts)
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
    // The forms of these pages make records of their own group.
    let is_here = line.group.is_none() || line.group.as_ref() == request.group.as_ref().map(|group| &group.id);
    let Some(subject) = begun.or_else(|| line.subjects.first()).filter(|_| is_here && !request.is_void(line)) else {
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
        // The ledger keeps the title of a circular in its record alone.
        (begun.is_some() && field("title").is_some() && line.record_type != "circular.publish", Act::TITLE_CORRECT),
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
