//! Meetings: their notice, their deadlines, and whether they are open.

use plenary_core::{Date, Finding};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, clock, definition::record_types, judgement::Named},
    record::{Capacity, GroupRefusal, MeetingRefusal, RecordRefusal, Refusal},
    rules::{self, rule::Rule},
    state::{Meeting, MeetingKind, Participation, Start, WaiverReason, correction::granting},
    values::{Deadline, Document, Label, Text, Title, Zone, fields::in_order},
};

pub mod action;
pub mod agenda;
pub mod amendment;
pub mod attendance;
pub mod attendee;
pub mod basis;
pub mod cancellation;
pub mod claim;
pub mod decision;
pub mod event;
pub mod first_meeting;
pub mod lateness;
pub mod lifetime;
pub(crate) mod list;
pub mod minutes;
pub mod plan;
pub mod registration;
pub mod report;

record_types! {
    /// Announces a meeting.
    MEETING_ANNOUNCE "meeting.announce" Group [[Secretariat] [Chair Secretariat]] MeetingAnnounce => announce;
    /// Opens a meeting.
    MEETING_OPEN "meeting.open" Group [[Chair]] MeetingStep => open { is_work: true };
    /// Closes a meeting.
    MEETING_CLOSE "meeting.close" Group [[Chair]] MeetingStep => close;
}

/// Body of `meeting.announce`: the notice of a meeting.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct MeetingAnnounce {
    /// Its label, such as `1`.
    pub meeting: Text<Label>,
    /// What kind of meeting it is.
    pub kind: MeetingKind,
    /// Its title.
    pub title: Text<Title>,
    /// Its place; none for an electronic meeting.
    #[schemars(example = &"Geneva", extend("x-usual" = true))]
    pub place: Option<Text<Title>>,
    /// When it starts.
    pub starts: Start,
    /// Its last day, in its zone.
    #[schemars(example = &"2019-10-03")]
    pub ends: Text<Date>,
    /// How one can take part.
    #[schemars(example = &"both")]
    pub participation: Participation,
    /// The zone of all its dates.
    pub zone: Zone,
    /// Until when contributions are due (ToR 2.10).
    pub contributions: Deadline,
    /// Until when participants register (circular 10).
    #[schemars(extend("x-form" = "{ by = \"2019-09-24\", zone = \"Europe/Zurich\" }", "x-usual" = true))]
    pub registration: Option<Deadline>,
    /// The rules that the notice departs from, by decision of the chair, who then signs as well.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub departures: Vec<Departure>,
    /// The cancelled meetings whose contributions it takes up.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(example = vec!["2"])]
    pub takes_up: Vec<Text<Label>>,
    /// The notice as it was sent.
    pub notice: Option<Document>,
}

/// A rule that a notice departs from.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct Departure {
    /// The rule: R30 or R31.
    #[schemars(example = &"R31")]
    pub rule: String,
    /// Why.
    pub reason: WaiverReason,
}

/// Body of `meeting.open` and of `meeting.close`; `at` says when that was.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct MeetingStep {
    /// The meeting.
    pub meeting: Text<Label>,
}

/// A fact about days: before the start, or after it, since facts are not negative.
pub(crate) fn days_fact(days: i64) -> Named {
    (if days < 0 { "days_after" } else { "days_before" }, days.unsigned_abs().into())
}

/// Rules L08, R30, R31 and R08.
pub(crate) fn announce(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: MeetingAnnounce = act.body()?;
    let subject = act.meeting_subject(&body.meeting.0)?;
    if act.load::<Meeting>(&subject)?.is_some() {
        return Err(RecordRefusal::AlreadyRecorded(subject).into());
    }
    let meeting = Meeting {
        kind: body.kind,
        title: body.title,
        place: body.place,
        starts: body.starts,
        ends: body.ends,
        participation: body.participation,
        zone: body.zone,
        contributions: body.contributions,
        registration: body.registration,
        departures: departures(act, &body.departures)?,
        notice: Text(act.id()),
        cancelled: None,
        opened: None,
        closed: None,
        patent_calls: 0,
        waivers: Vec::new(),
    };
    check_dates(&meeting)?;
    find_notice(act, &meeting)?;
    find_contribution_days(act, &meeting)?;
    plan::find_planned(act, &meeting)?;
    if first_meeting::may_be(act, &meeting) {
        first_meeting::announced(act, &body.meeting, meeting.starts.date)?;
    }
    lifetime::find_lifetime(act, meeting.ends.0)?;
    cancellation::take_up(act, &body.takes_up, &body.meeting)?;
    list::add(act, &body.meeting)?;
    act.find(&rules::R54, Finding::Met, [("number", body.meeting.to_string().into())]);
    act.give_number(body.meeting.0.as_str());
    act.put(subject, meeting);
    Ok(())
}

/// Rule L08.
pub(crate) fn check_dates(meeting: &Meeting) -> Result<(), Stop> {
    let zone = &meeting.zone;
    if !zone.is_sound() {
        return Err(GroupRefusal::Zone.into());
    }
    let starts = clock::date(zone, meeting.starts.instant.0)?;
    if starts != meeting.starts.date.0 {
        let (words, expected) = (meeting.starts.date.to_string(), starts.to_string());
        return Err(GroupRefusal::Instant { field: "starts.date", words, expected }.into());
    }
    if meeting.ends < meeting.starts.date {
        return Err(GroupRefusal::Order { earlier: "starts", later: "ends" }.into());
    }
    check_instant("contributions.instant", &meeting.contributions, zone)?;
    if let Some(registration) = &meeting.registration {
        check_instant("registration.instant", registration, zone)?;
    }
    Ok(())
}

fn check_instant(field: &'static str, deadline: &Deadline, zone: &Zone) -> Result<(), Refusal> {
    if deadline.is_resolved(zone) {
        return Ok(());
    }
    let resolved = Deadline::resolve(deadline.words, deadline.date.0, zone).ok_or(GroupRefusal::Zone)?;
    Err(GroupRefusal::Instant { field, words: deadline.to_string(), expected: resolved.instant.to_string() }.into())
}

/// Rule R33: the secretariat alone cannot depart from the terms.
pub(crate) fn departures(act: &Act<'_>, stated: &[Departure]) -> Result<Vec<String>, Stop> {
    let mut departures = Vec::new();
    for departure in stated {
        let rule = [&rules::R30, &rules::R31].into_iter().find(|rule| rule.id == departure.rule);
        let rule = rule.ok_or_else(|| GroupRefusal::UnknownRule(departure.rule.clone()))?;
        if act.signed_as(Capacity::Chair).is_none() {
            return Err(GroupRefusal::NoWaiver { rule: rule.id, by: rule.waiver.as_str() }.into());
        }
        if departures.contains(&departure.rule) {
            return Err(RecordRefusal::List { field: "departures" }.into());
        }
        departures.push(departure.rule.clone());
    }
    Ok(departures)
}

/// Rule R30, for a notice that is sent with this record.
pub(crate) fn find_notice(act: &mut Act<'_>, meeting: &Meeting) -> Result<(), Stop> {
    let needed = act.parameters()?.notice_days;
    let at = act.record().at;
    let judged = clock::attested(act, &meeting.zone, at)?;
    let announced = clock::date(&meeting.zone, judged.moment)?;
    let days = meeting.days_before(announced);
    find_days(
        act,
        meeting,
        (&rules::R30, days, needed),
        [
            ("announced", announced.to_string().into()),
            ("clock", judged.word),
            days_fact(days),
            ("days_needed", needed.into()),
            ("starts", meeting.starts.date.to_string().into()),
        ],
    );
    Ok(())
}

/// Rule R31, for the deadline of a notice.
pub(crate) fn find_contribution_days(act: &mut Act<'_>, meeting: &Meeting) -> Result<(), Stop> {
    let needed = act.parameters()?.contribution_days;
    let last = meeting.contributions.last().ok_or(GroupRefusal::Zone)?;
    let days = meeting.days_before(last);
    find_days(
        act,
        meeting,
        (&rules::R31, days, needed),
        [
            days_fact(days),
            ("days_needed", needed.into()),
            ("deadline", meeting.contributions.to_string().into()),
            ("starts", meeting.starts.date.to_string().into()),
        ],
    );
    Ok(())
}

/// Finds that `rule` asks for `needed` days and the notice leaves `days`.
fn find_days<const N: usize>(
    act: &mut Act<'_>,
    meeting: &Meeting,
    (rule, days, needed): (&'static Rule, i64, u32),
    facts: [Named; N],
) {
    if i64::from(needed) <= days {
        act.find(rule, Finding::Met, facts);
    } else if let Some(waiver) = granting(&meeting.waivers, rule, days) {
        act.find(rule, Finding::Waived, facts);
        act.add_fact("waiver", waiver.record.to_string().into());
    } else if meeting.departures.iter().any(|departure| departure == rule.id) {
        act.find(rule, Finding::Waived, facts);
    } else {
        act.find(rule, Finding::Broken, facts);
    }
}

/// Rule R35.
pub(crate) fn open(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: MeetingStep = act.body()?;
    let subject = act.meeting_subject(&body.meeting.0)?;
    let mut meeting = cancellation::not_cancelled(act, &body.meeting.0)?;
    if meeting.opened.is_some() {
        return Err(MeetingRefusal::MeetingStep { meeting: body.meeting.0, needed: "not yet opened" }.into());
    }
    let at = act.record().at;
    let date = clock::date(&meeting.zone, at)?;
    act.find(
        &rules::R35,
        if meeting.has_day(date) { Finding::Met } else { Finding::Noted },
        [("announced", meeting.starts.date.to_string().into()), ("opened", date.to_string().into())],
    );
    meeting.opened = Some(Text(at));
    act.put(subject, meeting);
    Ok(())
}

/// Rules R35 and R36.
pub(crate) fn close(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: MeetingStep = act.body()?;
    let subject = act.meeting_subject(&body.meeting.0)?;
    let mut meeting = act.require::<Meeting>(&subject)?;
    let at = act.record().at;
    if !meeting.is_open() {
        return Err(MeetingRefusal::MeetingStep { meeting: body.meeting.0, needed: "open" }.into());
    }
    if meeting.opened.is_some_and(|opened| at < opened.0) {
        return Err(GroupRefusal::Order { earlier: "the opening", later: "at" }.into());
    }
    let closed = clock::date(&meeting.zone, at)?;
    act.find(&rules::R35, Finding::Met, [("closed", closed.to_string().into())]);
    let result = if meeting.patent_calls == 0 { Finding::Broken } else { Finding::Met };
    act.find(&rules::R36, result, [("times_asked", meeting.patent_calls.into())]);
    meeting.closed = Some(Text(at));
    act.put(subject, meeting);
    Ok(())
}
