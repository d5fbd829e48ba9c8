//! The deadlines and the open work of the groups, in numbers: what is due next, what was not done in time, and what is open.
//!
//! It is read as any client reads it, so that a figure and a page say the same.

use std::collections::BTreeMap;

use plenary_core::{Date, Moment, Subject};
use plenary_procedure::{
    state::{Noun as _, group},
    values::Zone,
};
use plenary_rpc::{
    answer::{Action, Deliverable, Group, Liaison, Meeting, Named, Page},
    fault::Fault,
    limits::PAGE_MAX,
    reader::{Params, Reader},
    view::View,
};
use serde::de::DeserializeOwned;

/// What can be due.
const KINDS: [&str; 8] =
    ["contributions", "registration", "meeting", "call", "deliverable", "action", "reply", "conclusion"];

/// The most of one kind that are looked at in a group, so that looking costs a bounded time.
const ITEMS_MAX: usize = 2_000;

/// Where a deliverable stands as long as its text is worked on.
const IN_WORK: [&str; 5] = ["adopted", "drafting", "stable", "called", "returned"];

/// The work of all groups that have not concluded it.
#[derive(Debug, PartialEq)]
pub(crate) struct OpenWork {
    /// What is due, by its kind.
    pub(crate) due: BTreeMap<&'static str, Due>,
    /// Objections that are neither withdrawn nor disposed of.
    pub(crate) objections: u64,
    /// Calls that are open.
    pub(crate) calls: u64,
}

/// What is due of one kind.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub(crate) struct Due {
    /// The next time; none if nothing lies ahead.
    pub(crate) next: Option<Moment>,
    /// How much was due before now, and is not done.
    pub(crate) missed: u64,
}

impl OpenWork {
    /// Nothing yet.
    fn new() -> Self {
        Self { due: KINDS.map(|kind| (kind, Due::default())).into(), objections: 0, calls: 0 }
    }

    /// Reads the ledger, and compares its dates with `now`.
    pub(crate) fn read(view: &dyn View, now: Moment) -> Result<Self, Fault> {
        let reader = Reader::new(view);
        let groups: Page<Group> = reader.ask("group_list", &Params::new())?;
        let mut work = Self::new();
        for group in groups.items.iter().filter(|group| group.conclusion.is_none()) {
            let subject = Subject::parse(&format!("{}/group", group.id));
            let state = subject.map(|subject| view.subject(&subject)).transpose()?.flatten();
            let Some(state) = state.and_then(|found| group::Group::take(found.state)) else { continue };
            work.add(&reader, group, &Calendar { now, zone: &state.zone })?;
        }
        Ok(work)
    }

    fn add(&mut self, reader: &Reader<'_>, group: &Group, calendar: &Calendar<'_>) -> Result<(), Fault> {
        for meeting in all::<Meeting>(reader, group)?.iter().filter(|meeting| meeting.cancelled.is_none()) {
            // A participant who sends nothing or stays away has missed nothing.
            self.comes("contributions", calendar, Some(meeting.contributions.instant.0));
            self.comes("registration", calendar, meeting.registration.as_ref().map(|due| due.instant.0));
            self.owes("meeting", calendar, meeting.opened.is_none().then_some(meeting.starts_at.0));
        }
        for deliverable in all::<Deliverable>(reader, group)? {
            let call = deliverable.call.filter(|call| call.standing == "open");
            self.owes("call", calendar, call.as_ref().map(|call| call.closes.0));
            self.calls = self.calls.saturating_add(call.is_some().into());
            let open = deliverable.objections.iter().filter(|objection| objection.standing == "raised").count();
            self.objections = self.objections.saturating_add(u64::try_from(open).unwrap_or(u64::MAX));
            let target = deliverable.target.filter(|_| IN_WORK.contains(&deliverable.standing.as_str()));
            self.owes("deliverable", calendar, calendar.end_of(target.as_deref()));
        }
        for action in all::<Action>(reader, group)?.iter().filter(|action| action.outcome.is_none()) {
            self.owes("action", calendar, calendar.end_of(Some(&action.due)));
        }
        let is_asked = |liaison: &&Liaison| liaison.direction == "in" && liaison.standing == "open";
        for liaison in all::<Liaison>(reader, group)?.iter().filter(is_asked) {
            self.owes("reply", calendar, calendar.end_of(liaison.reply_by.as_deref()));
        }
        let last = group.lifetime.as_ref().map(|lifetime| lifetime.last.as_str());
        self.owes("conclusion", calendar, calendar.end_of(last));
        Ok(())
    }

    /// Takes note of a time that is nothing but a time once it has passed.
    fn comes(&mut self, kind: &'static str, calendar: &Calendar<'_>, at: Option<Moment>) {
        let due = self.due.entry(kind).or_default();
        let ahead = at.filter(|at| calendar.now <= *at);
        due.next = [due.next, ahead].into_iter().flatten().min();
    }

    /// Takes note of a time by which something has to be done that is not done yet.
    fn owes(&mut self, kind: &'static str, calendar: &Calendar<'_>, at: Option<Moment>) {
        self.comes(kind, calendar, at);
        let due = self.due.entry(kind).or_default();
        due.missed = due.missed.saturating_add(at.is_some_and(|at| at < calendar.now).into());
    }
}

/// The present, and what days are in a group.
struct Calendar<'a> {
    now: Moment,
    zone: &'a Zone,
}

impl Calendar<'_> {
    /// The end of a day.
    fn end_of(&self, date: Option<&str>) -> Option<Moment> {
        self.zone.ends(Date::parse(date?)?)
    }
}

/// Everything of one kind in a group, as far as it is looked at.
fn all<T: Named + DeserializeOwned>(reader: &Reader<'_>, group: &Group) -> Result<Vec<T>, Fault> {
    let mut params =
        Params::from_iter([("group".to_owned(), group.id.as_str().into()), ("limit".to_owned(), PAGE_MAX.into())]);
    let mut items = Vec::new();
    loop {
        let page = reader.nouns::<T>(&params)?;
        items.extend(page.items);
        match page.next_cursor.filter(|_| items.len() < ITEMS_MAX) {
            Some(cursor) => params.insert("cursor".to_owned(), cursor.into()),
            None => return Ok(items),
        };
    }
}

#[cfg(test)]
mod tests {
    use plenary_procedure::values::{Change, Offset, Spelled as _, Text, Title};

    use super::*;

    #[test]
    fn what_lies_ahead_comes_next_and_what_was_not_done_is_missed() {
        let summer = Change { from: Text(Moment::default()), offset: Text(Offset::from_minutes(120).unwrap()) };
        let zone = Zone { name: Text(Title::read("Europe/Zurich").unwrap()), offsets: vec![summer] };
        let calendar = Calendar { now: Moment::parse("2017-10-10T12:00:00Z").unwrap(), zone: &zone };
        let mut work = OpenWork::new();
        for date in ["2017-10-12", "2017-10-10", "2017-10-09", "2017-10-01"] {
            work.owes("action", &calendar, calendar.end_of(Some(date)));
            work.comes("registration", &calendar, calendar.end_of(Some(date)));
        }
        work.owes("call", &calendar, None);
        let next = Moment::parse("2017-10-10T21:59:59Z");
        assert_eq!(work.due["action"], Due { next, missed: 2 });
        assert_eq!(work.due["registration"], Due { next, missed: 0 });
        assert_eq!(work.due["call"], Due::default());
    }
}
