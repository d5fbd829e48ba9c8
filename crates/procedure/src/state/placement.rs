//! Where a contribution stands once its meeting has moved, was cancelled, or went by without it.
//!
//! That follows from the meetings whenever a contribution is read. A record that moves a meeting could not change
//! each of its contributions: there may be more of them than an outcome can name.

use plenary_core::Moment;

use crate::{
    rules,
    state::{Contribution, Meeting, MeetingList, Noun as _, Standing, SubjectState, correction::granting},
    values::{Label, Text},
};

/// Reads the state of a subject by its path within the group.
pub type Read<'a, E> = &'a mut dyn FnMut(&str) -> Result<Option<SubjectState>, E>;

impl Contribution {
    /// The contribution as it stands at `now`, from edition 2 of the rules on.
    pub fn placed<E>(mut self, now: Moment, read: Read<'_, E>) -> Result<Self, E> {
        if self.disposal.is_some() || self.standing == Standing::Withdrawn {
            return Ok(self);
        }
        let mut meetings = Vec::new();
        // This ends: what takes a meeting up was not cancelled before that one, and a next meeting is a later one.
        while let Some(meeting) = meeting(&self.meeting, read)? {
            self.judge_by(&meeting);
            let mut next = match &meeting.cancelled {
                Some(cancellation) => cancellation.held_for.clone(),
                None if self.is_left_by(&meeting, now) => None,
                None => break,
            };
            if next.is_none() {
                if meetings.is_empty() {
                    meetings = of_group(read)?;
                }
                let later = meetings.partition_point(|(starts, _)| *starts <= meeting.starts.instant.0);
                next = meetings.get(later).map(|(_, label)| label.clone());
            }
            let Some(next) = next else { break };
            self.carried_from = Some(std::mem::replace(&mut self.meeting, next));
            self.allocation = None;
            if matches!(self.standing, Standing::Admitted | Standing::Held) {
                self.standing = Standing::Late;
            }
        }
        Ok(self)
    }

    /// What was on time stays so: nobody is made late by a date that they could not know.
    fn judge_by(&mut self, meeting: &Meeting) {
        let Some(last) = meeting.contributions.last() else { return };
        // What was returned is judged by the revision that brought it into line.
        let came = if self.revision_on_time == 0 { self.received.0 } else { self.revised.0 };
        let is_waived = granting(&meeting.waivers, &rules::R51, meeting.days_before(came)).is_some();
        if matches!(self.standing, Standing::Late | Standing::Admitted) && (came <= last || is_waived) {
            self.standing = Standing::OnTime;
            self.judge_anew(came);
        }
        self.judge_anew(last);
    }

    /// Whether the meeting will not deal with it any more.
    fn is_left_by(&self, meeting: &Meeting, now: Moment) -> bool {
        match self.standing {
            Standing::Held => true,
            Standing::Late => !meeting.sits_after(now),
            // The decision on it may be recorded after the last day.
            Standing::Admitted => meeting.closed.is_some(),
            Standing::OnTime | Standing::Accepted | Standing::Withdrawn | Standing::Returned => false,
        }
    }
}

impl MeetingList {
    /// The meetings on the pages that were put aside, whatever has become of them.
    pub(crate) fn earlier<E>(read: Read<'_, E>) -> Result<Vec<Text<Label>>, E> {
        let mut labels = Vec::new();
        for number in 1..=u32::MAX {
            let Some(page) = read(&Self::page(number))?.and_then(Self::take) else { break };
            labels.extend(page.meetings);
        }
        Ok(labels)
    }
}

fn meeting<E>(label: &Text<Label>, read: Read<'_, E>) -> Result<Option<Meeting>, E> {
    Ok(read(&format!("meeting/{label}"))?.and_then(Meeting::take))
}

/// The meetings of the whole group that are not cancelled, the earliest first.
fn of_group<E>(read: Read<'_, E>) -> Result<Vec<(Moment, Text<Label>)>, E> {
    let mut meetings = Vec::new();
    let newest = read(MeetingList::PATH)?.and_then(MeetingList::take).unwrap_or_default().meetings;
    for label in MeetingList::earlier(read)?.into_iter().chain(newest) {
        let held = meeting(&label, read)?.filter(|meeting| meeting.is_of_group() && meeting.cancelled.is_none());
        meetings.extend(held.map(|meeting| (meeting.starts.instant.0, label)));
    }
    meetings.sort();
    Ok(meetings)
}
