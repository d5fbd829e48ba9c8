//! The acts that are next for a deliverable, for its call, and for what was raised against it.

use plenary_core::Date;
use plenary_input::timezone;
use plenary_procedure::{
    record::{Capacity, RecordType as Act},
    state::{self, Ruleset},
};
use plenary_rpc::answer::{CallLine, ChallengeLine, Deliverable, ObjectionLine};

use crate::{
    deliverables::objection::{self, is_open, is_upheld},
    page::{
        Link, PageRequest,
        offer::{self, is_sitting, when},
    },
};

/// All of them.
pub(crate) fn all(request: &PageRequest<'_>, it: &Deliverable) -> Vec<Link> {
    let is = |standings: &[&str]| standings.contains(&it.standing.as_str());
    // Another text ends a call, so it is offered only where somebody asks for one.
    let is_opposed = is(&["called"]) && it.objections.iter().any(|it| is_open(it) || is_upheld(it));
    let is_draft = is(&["adopted", "drafting", "stable", "returned"]) || is_opposed;
    let is_agreed = is(&["approved", "transmitted", "disposed"]) && it.in_the_way.is_empty();
    let acts = [
        (is_draft && request.offices.holds(Capacity::Editor, &it.id), Act::BASELINE_PUBLISH),
        (is(&["stable"]), Act::CALL_OPEN),
        (is_agreed && is(&["approved"]), Act::TRANSMIT),
        (is_agreed && it.publication.is_none(), Act::DELIVERABLE_PUBLISH),
    ];
    let mut links = when(request, &format!("deliverable={0}&deliverables={0}", it.id), &acts);
    links.extend(of_parent(request, it));
    links.extend(answers(request, it));
    links.extend(it.call.iter().flat_map(|call| of_call(request, it, call)));
    links.extend(objection::shown(it, request).into_iter().flat_map(|objection| of_objection(request, it, objection)));
    links.extend(it.challenges.iter().flat_map(|challenge| of_challenge(request, challenge)));
    links
}

/// What the parent group does with a text that was sent to it.
pub(crate) fn of_parent(request: &PageRequest<'_>, it: &Deliverable) -> Vec<Link> {
    let is_sent = it.standing == "transmitted";
    let acts = [(is_sent && it.acknowledged.is_none(), Act::PARENT_ACKNOWLEDGE), (is_sent, Act::PARENT_DISPOSE)];
    when(request, &format!("deliverable={}", it.id), &acts)
}

/// The answers to its call, while that runs.
pub(crate) fn answers(request: &PageRequest<'_>, it: &Deliverable) -> Vec<Link> {
    let Some(call) = it.call.as_ref().filter(|call| is_running(request, it, call)) else { return Vec::new() };
    // An open objection is its author's position (R117).
    let is_free = !it.objections.iter().any(|it| is_open(it) && request.offices.is_or_was(&it.by));
    let answer = |label: &str, value: &str, act| {
        let link = when(request, &format!("call={}{value}", call.id), &[act]).pop()?;
        Some(Link { label: label.to_owned(), ..link })
    };
    let positions = [("Support", "&value=support"), ("Abstain", "&value=abstain")]
        .map(|(label, value)| answer(label, value, (is_free, Act::POSITION)));
    positions.into_iter().chain([answer("Object", "", (true, Act::OBJECTION_RAISE))]).flatten().collect()
}

pub(crate) fn of_objection(request: &PageRequest<'_>, text: &Deliverable, it: &ObjectionLine) -> Vec<Link> {
    let is_own = request.offices.speaks_for(&it.by);
    let is_due = (is_open(it) && !is_awaited(request, it)) || is_overtaken(request, text, it);
    let acts = [
        (is_open(it), Act::OBJECTION_RESPOND),
        ((is_open(it) || is_upheld(it)) && is_own, Act::OBJECTION_WITHDRAW),
        (is_due && !is_own && decides(request, text), Act::OBJECTION_DISPOSE),
    ];
    named(when(request, &format!("objection={}", it.id), &acts), &it.id)
}

/// The group's meeting answers a challenge, and the parent group an appeal against that answer (R107).
pub(crate) fn of_challenge(request: &PageRequest<'_>, it: &ChallengeLine) -> Vec<Link> {
    let by = if it.appeals.is_some() { Capacity::Parent } else { Capacity::Chair };
    let acts = [(it.result.is_none() && request.offices.holds(by, ""), Act::CHALLENGE_ANSWER)];
    named(when(request, &format!("challenge={}", it.id), &acts), &it.id)
}

/// Whether the objector still has time to answer, before which nobody disposes of the objection.
pub(crate) fn is_awaited(request: &PageRequest<'_>, it: &ObjectionLine) -> bool {
    it.answer_by.is_some_and(|until| request.now() <= until.0)
}

/// Whether an objection was upheld against a text that has changed since; it is in the way until it is disposed of anew.
pub(crate) fn is_overtaken(request: &PageRequest<'_>, text: &Deliverable, it: &ObjectionLine) -> bool {
    let has_changed = |text: state::Deliverable| {
        text.objections.iter().any(|own| own.number.0.as_str() == it.id && text.manifest() != Some(own.manifest.0))
    };
    is_upheld(it) && request.state(&format!("deliverable/{}", text.id)).is_some_and(has_changed)
}

/// Whether the visitor decides on a text: as its editor, as an objector or with a declared interest, a chair does not.
pub(crate) fn decides(request: &PageRequest<'_>, it: &Deliverable) -> bool {
    let has_interest = |who: &str| {
        let objections = request.state::<state::Deliverable>(&format!("deliverable/{}", it.id)).map(|it| it.objections);
        request.offices.holders_for(Capacity::Editor, &it.id).any(|editor| editor == who)
            || it.interests.iter().any(|it| it.who == who)
            || objections.iter().flatten().any(|it| it.signed_by.0.as_str() == who)
    };
    offer::decides(request, has_interest)
}

fn of_call(request: &PageRequest<'_>, it: &Deliverable, call: &CallLine) -> Vec<Link> {
    let (offices, is) = (&request.offices, |standing| call.standing == standing && !it.has_outdated_call());
    let (is_chair, is_running) = (offices.holds(Capacity::Chair, ""), is_running(request, it, call));
    // The chair may end a call in the meeting in which it was put (R116).
    let is_in_the_room = call.days_needed.0 == 0
        && call.extensions.is_empty()
        && call.meeting.as_ref().is_some_and(|meeting| is_sitting(request, meeting));
    let is_over = (is("open") && !is_running) || it.has_outdated_call();
    let closes = is_chair || offices.holds(Capacity::Secretariat, "");
    let acts = [
        (is("open"), Act::IPR_CALL),
        (is_running, Act::CALL_EXTEND),
        (is("suspended"), Act::CALL_RESUME),
        ((is_over && closes) || (is_running && is_in_the_room && is_chair), Act::CALL_CLOSE),
        (is("closed") && decides(request, it), Act::DETERMINE),
    ];
    when(request, &format!("call={}", call.id), &acts).into_iter().chain(challenge(request, it, call)).collect()
}

fn is_running(request: &PageRequest<'_>, it: &Deliverable, call: &CallLine) -> bool {
    call.standing == "open" && request.now() <= call.closes.0 && !it.has_outdated_call()
}

/// The way to challenge its determination, or to appeal against the meeting's answer: once each, and in time (R107).
fn challenge(request: &PageRequest<'_>, it: &Deliverable, call: &CallLine) -> Option<Link> {
    let own = it.challenges.iter().filter(|it| it.call == call.id && request.offices.speaks_for(&it.by));
    let (since, appeals) = match own.collect::<Vec<_>>().as_slice() {
        [] => (it.determined?, None),
        [first] => (first.answered?, Some(&first.id)),
        _ => return None,
    };
    let last = || {
        let (zone, rules) = (&request.group.as_ref()?.zone, request.state::<Ruleset>("ruleset")?);
        let day = Date::parse(timezone::local(zone, since.0)?.get(..10)?)?;
        timezone::end_of(zone, day.plus_days(rules.parameters.challenge_days?)?).ok()
    };
    // These have determined it, or would answer.
    let is_party =
        [Capacity::Chair, Capacity::Secretariat, Capacity::Parent].iter().any(|it| request.offices.holds(*it, ""));
    let is_due = !is_party && it.standing == "approved" && last().is_none_or(|last| request.now() <= last);
    let query = format!("call={}{}", call.id, appeals.map_or_default(|id| format!("&appeals={id}")));
    let link = when(request, &query, &[(is_due, Act::DETERMINATION_CHALLENGE)]).pop()?;
    Some(if appeals.is_some() { Link { label: "Appeal to the parent group".into(), ..link } } else { link })
}

/// A text may have several objections or challenges, so each link says which one it means.
fn named(links: Vec<Link>, id: &str) -> Vec<Link> {
    links.into_iter().map(|link| Link { label: format!("{} {id}", link.label), ..link }).collect()
}
