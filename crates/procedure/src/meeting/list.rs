//! The list of a group's meetings.
//!
//! From edition 2 on it is written in pages, so that an announcement costs no more for the meetings before it. A page
//! that was put aside stays as it is: what was cancelled or voided since is known from the meeting itself.

use std::collections::BTreeSet;

use crate::{
    act::{Act, Stop},
    record::RecordRefusal,
    state::{Meeting, MeetingList, Noun as _},
    values::{Edition, Label, Text},
};

/// Puts a meeting on the list; the record joins its chain.
pub(crate) fn add(act: &mut Act<'_>, label: &Text<Label>) -> Result<(), Stop> {
    let subject = act.subject(MeetingList::PATH)?;
    let mut list = act.load::<MeetingList>(&subject)?.unwrap_or_default();
    if act.since(Edition::Two) && MeetingList::PAGE <= list.meetings.len() {
        let mut page = 1_u32;
        while act.is_recorded(&act.subject(&MeetingList::page(page))?)? {
            page = page.checked_add(1).ok_or_else(|| RecordRefusal::Full(subject.clone()))?;
        }
        act.put(act.subject(&MeetingList::page(page))?, std::mem::take(&mut list));
    }
    list.meetings.insert(label.clone());
    if MeetingList::MAX < list.meetings.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    act.put(subject, list);
    Ok(())
}

/// Takes a meeting off the list; the record joins its chain.
pub(crate) fn remove(act: &mut Act<'_>, label: &Text<Label>) -> Result<(), Stop> {
    let subject = act.subject(MeetingList::PATH)?;
    let mut list = act.load::<MeetingList>(&subject)?.unwrap_or_default();
    list.meetings.remove(label);
    act.put(subject, list);
    Ok(())
}

/// The meetings that were neither cancelled nor announced in error.
pub(crate) fn all(act: &mut Act<'_>) -> Result<BTreeSet<Text<Label>>, Stop> {
    let mut meetings = act.load::<MeetingList>(&act.subject(MeetingList::PATH)?)?.unwrap_or_default().meetings;
    if act.since(Edition::Two) {
        for label in MeetingList::earlier(&mut |path| act.state(&act.subject(path)?))? {
            let meeting = act.state(&act.meeting_subject(&label.0)?)?.and_then(Meeting::take);
            if meeting.is_some_and(|meeting| meeting.cancelled.is_none()) {
                meetings.insert(label);
            }
        }
    }
    Ok(meetings)
}
