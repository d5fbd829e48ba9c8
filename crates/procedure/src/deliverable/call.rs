//! Consensus calls: the question put on one frozen text, for a stated time.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Digest, Finding, Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, clock, definition::record_types},
    deliverable,
    record::{Capacity, DeliverableRefusal, GroupRefusal, MeetingRefusal, RecordRefusal, misstated},
    rules,
    state::{
        Basis, Call, CallMode, CallStanding, Deliverable, DeliverableStanding, Grant, Meeting, correction::granting,
    },
    values::{Document, Edition, Label, Number, Text},
};

/// The fact that names the call which a record has ended without an outcome (rules R04 and R101).
pub const ABORTED: &str = "call_aborted";

record_types! {
    /// Records that the patent question was asked.
    IPR_CALL "ipr.call" Group [[Chair]] IprCall => ask_patents;
    /// Opens a consensus call.
    CALL_OPEN "call.open" Group [[Chair]] CallOpen => open { is_work: true, until: Until::Conclusion };
    /// Says that a call should not have been opened.
    CALL_VOID "call.void" Group [[Chair Secretariat]] CallVoid => void { is_work: true };
    /// Closes a call.
    CALL_CLOSE "call.close" Group [[Chair] [Secretariat] [Participant]] CallClose => close;
}

/// Body of `call.open`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct CallOpen {
    /// The deliverable.
    #[schemars(example = &"D1.1")]
    pub deliverable: Text<Label>,
    /// The manifest of the text that is called: its current, stable version.
    #[schemars(extend("x-form" = "{ manifest_of = [\"text.docx\", \"data.csv\"] }"))]
    pub manifest: Text<Digest>,
    /// The level of agreement that is sought.
    #[schemars(example = &"consensus")]
    pub level: Basis,
    /// Whether it is put in a meeting or electronically.
    pub mode: CallMode,
    /// The meeting, which is open; for a call in a meeting. One that is over, or of a working group, gives no call its days.
    pub meeting: Option<Text<Label>>,
    /// Its last moment, by ledger time.
    #[schemars(example = &"2019-10-29T22:59:59Z")]
    pub closes: Text<Moment>,
    /// The question as it is put.
    #[schemars(extend("x-usual" = true))]
    pub question: Option<Document>,
}

/// Body of `call.close`; anybody may close a call whose time is over, and from edition 2 on the chair one in the room.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct CallClose {
    /// The call's number, such as `D1.1-C1`.
    #[schemars(example = &"D1.1-C1")]
    pub call: Text<Number>,
}

/// Body of `call.void`: the call should not have been opened. It stays visible, and so do its objections.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct CallVoid {
    /// The call's number.
    #[schemars(example = &"D1.1-C1")]
    pub call: Text<Number>,
    /// Why.
    pub reason: VoidReason,
    /// The document that explains it.
    pub document: Option<Document>,
}

/// Body of `ipr.call`: the patent question was asked. Exactly one of `meeting` and `call` is stated.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct IprCall {
    /// The meeting in which it was asked.
    #[schemars(extend("x-usual" = true))]
    pub meeting: Option<Text<Label>>,
    /// The call in which it was asked.
    #[schemars(example = &"D1.1-C1")]
    pub call: Option<Text<Number>>,
    /// How many answered that they know of patents.
    #[schemars(example = 0)]
    pub affirmative: u32,
    /// Their statements.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub answers: Vec<Document>,
}

/// Why a call is void.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum VoidReason {
    /// It was opened by mistake.
    Mistake,
    /// It was on the wrong text.
    WrongText,
    /// The question was put wrongly.
    WrongQuestion,
    /// The way in which it was put or run was not in order.
    Procedure,
}

/// Whether a call takes what is stated now.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Window {
    /// It does.
    Running,
    /// Its time is over: what is stated is a comment.
    Over,
}

impl Call {
    /// Whether its time is over; refuses if it has ended otherwise.
    ///
    /// In edition 1, who signed before the close has the grace; no call closes earlier than that.
    pub(crate) fn window(&self, act: &Act<'_>) -> Result<Window, Stop> {
        match self.standing {
            CallStanding::Open => {}
            CallStanding::Closed => return Ok(Window::Over),
            CallStanding::Aborted | CallStanding::Determined | CallStanding::Suspended | CallStanding::Voided => {
                return Err(self.step(self.standing.as_str()).into());
            }
        }
        self.check_ruleset(act.group()?)?;
        let (time, closes) = (act.time(), self.closes.0);
        if act.since(Edition::Two) {
            return Ok(if time.as_seconds() <= closes.as_seconds() { Window::Running } else { Window::Over });
        }
        let in_grace = act.record().signed <= closes && time <= closes.plus_ms(act.context().grace_ms);
        Ok(if time <= closes || in_grace { Window::Running } else { Window::Over })
    }

    /// Refuses unless its time runs.
    pub(crate) fn check_running(&self, act: &Act<'_>) -> Result<(), Stop> {
        match (self.window(act)?, self.standing) {
            (Window::Running, _) => Ok(()),
            (Window::Over, CallStanding::Closed) => Err(self.step(self.standing.as_str()).into()),
            (Window::Over, _) => Err(self.step("over").into()),
        }
    }
}

/// The deliverable of a call, and the call, which must be its latest.
pub(crate) fn load(act: &mut Act<'_>, number: &Number) -> Result<(Label, Deliverable, Call), Stop> {
    let problem = "is not the number of a call, such as D1.1-C1";
    let label = number.deliverable().ok_or(RecordRefusal::Field { field: "call", problem })?;
    let deliverable = act.require::<Deliverable>(&act.deliverable_subject(&label)?)?;
    match deliverable.call.clone().filter(|call| call.number.0 == *number) {
        Some(call) => Ok((label, deliverable, call)),
        None => {
            let standing = "not the latest of its deliverable";
            Err(DeliverableRefusal::CallStep { call: number.clone(), standing }.into())
        }
    }
}

/// Stores a call in its deliverable.
pub(crate) fn store(act: &mut Act<'_>, label: &Label, deliverable: Deliverable, call: Call) -> Result<(), Stop> {
    act.put(act.deliverable_subject(label)?, Deliverable { call: Some(call), ..deliverable });
    Ok(())
}

/// Rules R100 and R101.
pub(crate) fn open(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: CallOpen = act.body()?;
    body.level.check_agreement()?;
    let label = body.deliverable.0.clone();
    let subject = act.deliverable_subject(&label)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    if deliverable.standing != DeliverableStanding::Stable {
        return Err(deliverable::step(label, &deliverable).into());
    }
    if deliverable.manifest() != Some(body.manifest.0) {
        let called = deliverable.manifest().unwrap_or(Digest::ZERO);
        return Err(DeliverableRefusal::TextChanged { called, found: body.manifest.0 }.into());
    }
    if body.closes.0 <= act.time() {
        return Err(GroupRefusal::Order { earlier: "ledger time", later: "closes" }.into());
    }
    act.find(&rules::R101, Finding::Met, [("manifest", body.manifest.to_string().into())]);
    let (days, days_needed) = find_length(act, &body, &deliverable)?;
    deliverable.calls = deliverable.calls.saturating_add(1);
    let number = Number::parse(&format!("{label}-C{}", deliverable.calls)).ok_or(RecordRefusal::Full(subject))?;
    act.find(&rules::R54, Finding::Met, [("number", number.to_string().into())]);
    act.give_number(number.as_str());
    deliverable.standing = DeliverableStanding::Called;
    let call = Call {
        number: Text(number),
        manifest: body.manifest,
        ruleset: act.group()?.ruleset,
        mode: body.mode,
        meeting: body.meeting,
        opened: Text(act.time()),
        closes: body.closes,
        days,
        days_needed,
        standing: CallStanding::Open,
        patent_calls: 0,
        reservations: BTreeSet::new(),
        speakers: BTreeMap::new(),
        extensions: BTreeSet::new(),
        suspended: None,
        reopens: deliverable.reopens.take().or_else(|| unfinished(deliverable.call.as_ref())),
    };
    if let Some(reopened) = &call.reopens {
        act.find(&rules::R108, Finding::Noted, [("reopens", reopened.to_string().into())]);
    }
    store(act, &label, deliverable, call)
}

/// The call that was reopened by one that came to no determination; the next one reopens it still.
fn unfinished(before: Option<&Call>) -> Option<Text<Number>> {
    before.filter(|call| call.standing != CallStanding::Determined).and_then(|call| call.reopens.clone())
}

/// Rule R100: the days of the call, and the days that it needs; none while the group meets.
fn find_length(act: &mut Act<'_>, body: &CallOpen, deliverable: &Deliverable) -> Result<(u32, u32), Stop> {
    match (body.mode, &body.meeting) {
        (CallMode::Meeting, Some(meeting)) => {
            if !act.about::<Meeting>(act.meeting_subject(&meeting.0)?)?.is_open() {
                return Err(MeetingRefusal::MeetingStep { meeting: meeting.0.clone(), needed: "open" }.into());
            }
            if is_in_session(act, Some(meeting))? {
                act.find(&rules::R100, Finding::Met, [("meeting", meeting.to_string().into())]);
                return Ok((0, 0));
            }
        }
        (CallMode::Electronic, None) => {}
        (CallMode::Meeting, None) => return Err(misstated("meeting", "is missing")),
        (CallMode::Electronic, Some(_)) => return Err(misstated("meeting", "belongs to no electronic call")),
    }
    let parameters = act.parameters()?;
    let was_determined = deliverable.call.as_ref().map(|call| call.standing) == Some(CallStanding::Determined);
    // What was agreed once is called anew at full length; what was not is called again.
    let is_recall = was_determined && deliverable.reopens.is_none();
    let needed = if is_recall { parameters.recall_days } else { parameters.call_days };
    let days = act.date(body.closes.0)?.days_since(act.date(act.time())?);
    let days = u32::try_from(days).unwrap_or(0);
    find_days(act, &deliverable.waivers, (days, needed), body.closes);
    Ok((days, needed))
}

/// Whether the group meets today, in this meeting: then who would answer is there.
///
/// Nobody need have closed a meeting that is over: who would answer in it has left.
pub(crate) fn is_in_session(act: &mut Act<'_>, meeting: Option<&Text<Label>>) -> Result<bool, Stop> {
    let Some(meeting) = meeting else { return Ok(false) };
    let held = act.require::<Meeting>(&act.meeting_subject(&meeting.0)?)?;
    Ok(held.is_open() && held.is_of_group() && held.has_day(clock::date(&held.zone, act.time())?))
}

/// Rule R100: whether the days of a call, the first of the two, are those that it needs.
pub(crate) fn find_days(act: &mut Act<'_>, waivers: &[Grant], (days, needed): (u32, u32), closes: Text<Moment>) {
    let result = if needed <= days {
        Finding::Met
    } else if granting(waivers, &rules::R100, days.into()).is_some() {
        Finding::Waived
    } else {
        Finding::Broken
    };
    let facts = [("days", days.into()), ("days_needed", needed.into()), ("closes", closes.to_string().into())];
    act.find(&rules::R100, result, facts);
}

/// A call closes by ledger time, or in the room.
///
/// Under another rule set than its own it ends at once, without an outcome (rule R04).
pub(crate) fn close(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: CallClose = act.body()?;
    let (label, mut deliverable, mut call) = load(act, &body.call.0)?;
    if call.is_undetermined() && call.check_ruleset(act.group()?).is_err() {
        act.find(&rules::R04, Finding::Noted, [(ABORTED, call.number.to_string().into())]);
        call.standing = CallStanding::Aborted;
        deliverable.standing = DeliverableStanding::Stable;
        return store(act, &label, deliverable, call);
    }
    if call.standing != CallStanding::Open {
        return Err(call.step(call.standing.as_str()).into());
    }
    let closes = call.closes.0.plus_ms(if act.since(Edition::Two) { 0 } else { act.context().grace_ms });
    if act.time() <= closes || call.window(act)? == Window::Running {
        if !is_in_the_room(act, &call)? {
            return Err(DeliverableRefusal::CallRunning { call: body.call.0, closes, time: act.time() }.into());
        }
        act.find(&rules::R116, Finding::Noted, [("in_the_room_before", call.closes.to_string().into())]);
        call.closes = Text(act.time().minus_ms(act.time().as_ms() % 1_000));
    }
    act.find(&rules::R100, Finding::Noted, [("closed", call.closes.to_string().into())]);
    call.standing = CallStanding::Closed;
    store(act, &label, deliverable, call)
}

/// Rule R116: whether the chair ends a call in the meeting in which it was put; more time that was given stays.
fn is_in_the_room(act: &mut Act<'_>, call: &Call) -> Result<bool, Stop> {
    let may = act.since(Edition::Two) && act.signed_as(Capacity::Chair).is_some();
    Ok(may && call.days_needed == 0 && call.extensions.is_empty() && is_in_session(act, call.meeting.as_ref())?)
}

/// A void call leaves the text as it was, and every objection where it stands (rule R103).
pub(crate) fn void(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: CallVoid = act.body()?;
    let (label, mut deliverable, mut call) = load(act, &body.call.0)?;
    if !call.is_undetermined() {
        return Err(call.step(call.standing.as_str()).into());
    }
    call.standing = CallStanding::Voided;
    deliverable.standing = DeliverableStanding::Stable;
    act.find(&rules::R103, Finding::Noted, [("objections_kept", deliverable.objections.len().into())]);
    act.give_number(call.number.0.as_str());
    store(act, &label, deliverable, call)
}

/// Rule R36: the question was asked, and what was answered.
pub(crate) fn ask_patents(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: IprCall = act.body()?;
    if 64 < body.answers.len() || usize::try_from(body.affirmative).is_ok_and(|count| count < body.answers.len()) {
        return Err(RecordRefusal::List { field: "answers" }.into());
    }
    match (&body.meeting, &body.call) {
        (Some(meeting), None) => ask_in_meeting(act, &meeting.0)?,
        (None, Some(call)) => ask_in_call(act, &call.0)?,
        (Some(_), Some(_)) | (None, None) => return Err(misstated("meeting", "or call is stated, and not both")),
    }
    act.find(&rules::R36, Finding::Met, [("affirmative_answers", body.affirmative.into())]);
    Ok(())
}

fn ask_in_meeting(act: &mut Act<'_>, label: &Label) -> Result<(), Stop> {
    let subject = act.meeting_subject(label)?;
    let mut meeting = act.require::<Meeting>(&subject)?;
    if !meeting.is_open() {
        return Err(MeetingRefusal::MeetingStep { meeting: label.clone(), needed: "open" }.into());
    }
    meeting.patent_calls = meeting.patent_calls.saturating_add(1);
    act.put(subject, meeting);
    Ok(())
}

fn ask_in_call(act: &mut Act<'_>, number: &Number) -> Result<(), Stop> {
    let (label, deliverable, mut call) = load(act, number)?;
    match call.standing {
        CallStanding::Open | CallStanding::Closed => {}
        CallStanding::Aborted | CallStanding::Determined | CallStanding::Suspended | CallStanding::Voided => {
            return Err(call.step(call.standing.as_str()).into());
        }
    }
    call.patent_calls = call.patent_calls.saturating_add(1);
    store(act, &label, deliverable, call)
}
