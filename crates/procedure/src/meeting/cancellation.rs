//! Meetings that are cancelled, and what becomes of their contributions.

use std::collections::BTreeSet;

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    meeting::{self, first_meeting},
    record::{MeetingRefusal, RecordRefusal, misstated},
    rules,
    state::{Cancellation, Meeting},
    values::{Document, Label, Text, worded},
};

record_types! {
    /// Cancels a meeting.
    MEETING_CANCEL "meeting.cancel" Group [[Chair Secretariat]] MeetingCancel => cancel;
}

/// Body of `meeting.cancel`: the secretariat in agreement with the chair (A.1 1.3.3).
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct MeetingCancel {
    /// The meeting, which was not opened.
    pub meeting: Text<Label>,
    /// Why.
    pub reason: CancelReason,
    /// The next meeting, for which its contributions are held; if it is not yet
    /// announced, its announcement says so with `takes_up`.
    #[schemars(example = &"2")]
    pub held_for: Option<Text<Label>>,
    /// The notice as it was sent.
    pub notice: Option<Document>,
}

worded! {
    /// Why a meeting is cancelled.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum CancelReason {
        /// Too few contributions were received.
        Contributions = "contributions",
        /// Too few participants registered.
        Attendance = "attendance",
        /// The host or the place can no longer be had.
        Place = "place",
        /// It clashes with another meeting.
        Calendar = "calendar",
        /// Travel or gathering became impossible.
        Circumstances = "circumstances",
        /// Another meeting takes over its work.
        Merged = "merged",
    }
}

/// The most cancelled meetings that one meeting takes up.
pub const TAKEN_UP_MAX: usize = 16;

pub(crate) fn is_cancelled(act: &mut Act<'_>, label: &Label) -> Result<bool, Stop> {
    Ok(act.require::<Meeting>(&act.meeting_subject(label)?)?.cancelled.is_some())
}

/// Rule R41: the meeting of this label, which is refused if it is cancelled.
pub(crate) fn not_cancelled(act: &mut Act<'_>, label: &Label) -> Result<Meeting, Stop> {
    let meeting = act.require::<Meeting>(&act.meeting_subject(label)?)?;
    if meeting.cancelled.is_some() {
        return Err(MeetingRefusal::MeetingCancelled(label.clone()).into());
    }
    Ok(meeting)
}

/// The meeting for which a contribution to `label` is held: that meeting, or what takes it up if it is cancelled.
pub(crate) fn next(act: &mut Act<'_>, label: &Text<Label>) -> Result<(Text<Label>, Meeting), Stop> {
    let mut label = label.clone();
    loop {
        let meeting = act.require::<Meeting>(&act.meeting_subject(&label.0)?)?;
        match &meeting.cancelled {
            None => return Ok((label, meeting)),
            // This ends: what takes a meeting up is not cancelled when it does so.
            Some(Cancellation { held_for: Some(next), .. }) => label = next.clone(),
            Some(Cancellation { held_for: None, .. }) => return Err(MeetingRefusal::MeetingCancelled(label.0).into()),
        }
    }
}

/// Rule R41.
pub(crate) fn cancel(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: MeetingCancel = act.body()?;
    let mut meeting = not_cancelled(act, &body.meeting.0)?;
    if meeting.opened.is_some() {
        return Err(MeetingRefusal::MeetingStep { meeting: body.meeting.0, needed: "not yet opened" }.into());
    }
    if let Some(next) = &body.held_for {
        let is_itself = *next == body.meeting;
        if is_itself || not_cancelled(act, &next.0)?.closed.is_some() {
            return Err(misstated("held_for", "is no meeting that is still to come"));
        }
        let next = act.meeting_subject(&next.0)?;
        act.join(next)?;
    }
    let held_for = body.held_for.as_ref().map_or_else(|| "the next meeting".to_owned(), ToString::to_string);
    act.find(
        &rules::R41,
        Finding::Met,
        [("reason", body.reason.as_str().into()), ("contributions_held_for", held_for.into())],
    );
    if first_meeting::may_be(act, &meeting) {
        first_meeting::cancelled(act, &body.meeting)?;
    }
    meeting::list::remove(act, &body.meeting)?;
    meeting.cancelled = Some(Cancellation { record: Text(act.id()), held_for: body.held_for });
    act.put(act.meeting_subject(&body.meeting.0)?, meeting);
    Ok(())
}

/// Rule R41: a new meeting takes up the contributions of cancelled ones, each once.
pub(crate) fn take_up(act: &mut Act<'_>, cancelled: &[Text<Label>], next: &Text<Label>) -> Result<(), Stop> {
    let different: BTreeSet<_> = cancelled.iter().collect();
    if different.len() != cancelled.len() || TAKEN_UP_MAX < cancelled.len() {
        return Err(RecordRefusal::List { field: "takes_up" }.into());
    }
    for label in cancelled {
        let subject = act.meeting_subject(&label.0)?;
        let mut meeting = act.require::<Meeting>(&subject)?;
        let Some(cancellation) = meeting.cancelled.as_mut().filter(|known| known.held_for.is_none()) else {
            return Err(misstated("takes_up", "names a meeting that is not cancelled, or is taken up already"));
        };
        cancellation.held_for = Some(next.clone());
        act.find(&rules::R41, Finding::Met, [("takes_up", label.to_string().into())]);
        act.put(subject, meeting);
    }
    Ok(())
}
