//! A group's meetings and deadlines, and whom each still concerns: what calendars show, and reminders tell.

use std::collections::BTreeSet;

use plenary_core::{Date, Moment, Subject};
use plenary_input::timezone;
use plenary_procedure::{
    state::{self, ObjectionStanding},
    values::Pid,
};
use plenary_rpc::{
    answer::{Action, Deliverable, Group, Meeting, Role},
    fault::Fault,
    json::Time,
    reader::Reader,
};

/// When something is.
#[derive(Clone, Copy, Debug)]
pub enum When {
    /// From a first day to a last one.
    Days(Date, Date),
    /// The last moment that is in time.
    Due(Moment),
}

/// Whom a date concerns. That is looked up for one member at a time, since a group may have thousands.
#[derive(Clone, Debug)]
enum Concern {
    Everybody,
    /// Those who have not registered for the meeting of this subject.
    Unregistered(String),
    /// Those who are asked in this deliverable's call, and have not answered.
    Silent(Box<Deliverable>),
    Only(BTreeSet<String>),
}

/// A meeting or a deadline.
#[derive(Clone, Debug)]
pub struct Appointment {
    /// What it is within the group, for ever, such as `meeting/1/registration`.
    pub id: String,
    /// What it is, in words of our own.
    pub summary: String,
    /// The title of what it is about.
    pub title: String,
    /// Where it is.
    pub place: Option<String>,
    /// When it is.
    pub when: When,
    /// The page about it, within the group.
    pub page: String,
    /// A number that grows with each change.
    pub revision: u64,
    /// Whether it does not take place.
    pub is_cancelled: bool,
    concern: Concern,
}

impl Appointment {
    /// Whether somebody has yet to see to it.
    pub fn concerns(&self, reader: Reader<'_>, who: &str) -> Result<bool, Fault> {
        Ok(match &self.concern {
            Concern::Everybody => true,
            Concern::Unregistered(meeting) => {
                let found = reader.state::<state::Registration>(&format!("{meeting}/registration/{who}"))?;
                found.is_none_or(|it| it.mode.is_none())
            }
            Concern::Silent(deliverable) => owes_answer(reader, deliverable, who)?,
            Concern::Only(some) => some.contains(who),
        })
    }
}

/// All of a group's.
pub fn of(reader: Reader<'_>, group: &Group) -> Result<Vec<Appointment>, Fault> {
    let mut dates = Dates { reader, group, roles: reader.officers(&group.id, None)?, found: Vec::new() };
    reader.all(&group.id)?.iter().try_for_each(|it| dates.meeting(it))?;
    reader.all(&group.id)?.iter().try_for_each(|it| dates.deliverable(it))?;
    reader.all(&group.id)?.iter().try_for_each(|it| dates.action(it))?;
    // Nobody is reminded of what the ledger would refuse.
    if group.is_closed(Time(reader.view().now())) {
        dates.found.retain(|it| matches!(it.when, When::Days(..)));
    }
    Ok(dates.found)
}

/// The last moment at which people register in time. Where a notice sets no day for that, the terms do (R23).
pub fn registration_ends(reader: Reader<'_>, meeting: &Meeting) -> Result<Option<Time>, Fault> {
    if let Some(deadline) = &meeting.registration {
        return Ok(Some(deadline.instant));
    }
    let rules = reader.state::<state::Ruleset>(&format!("{}/ruleset", meeting.group))?;
    let day = rules.and_then(|rules| Date::parse(&meeting.starts)?.minus_days(rules.parameters.registration_days));
    Ok(day.and_then(|day| timezone::end_of(&meeting.zone, day).ok()).map(Time))
}

/// Whether somebody is asked in a deliverable's latest call, and has answered neither alone nor as a delegate.
pub fn owes_answer(reader: Reader<'_>, deliverable: &Deliverable, who: &str) -> Result<bool, Fault> {
    let (group, call) = (&deliverable.group, deliverable.call.as_ref().filter(|_| !deliverable.has_outdated_call()));
    let Some(call) = call else { return Ok(false) };
    let organization = delegated_by(reader, group, who)?;
    for by in [who].into_iter().chain(organization.as_deref()) {
        if deliverable.objections.iter().any(|it| it.call == call.id && it.by == by)
            || reader.state::<state::PositionState>(&format!("{group}/call/{}/position/{by}", call.id))?.is_some()
        {
            return Ok(false);
        }
    }
    Ok(!came_later(reader, deliverable, who, organization.as_deref())?)
}

/// The organisation whose delegate somebody is.
fn delegated_by(reader: Reader<'_>, group: &str, who: &str) -> Result<Option<String>, Fault> {
    let person = reader.state::<state::Participant>(&format!("{group}/participant/{who}"))?;
    let Some((id, pid)) = person.and_then(|it| it.organization).zip(Pid::parse(who)) else { return Ok(None) };
    let role = reader.state::<state::Role>(&format!("{group}/role/delegate/{id}"))?;
    Ok(role.filter(|role| role.is_held_by(&pid, reader.view().now())).map(|_| id.to_string()))
}

/// Whether somebody has come after the deliverable's call was opened, and can only comment on it (R114).
fn came_later(
    reader: Reader<'_>,
    deliverable: &Deliverable,
    pid: &str,
    delegated_by: Option<&str>,
) -> Result<bool, Fault> {
    let (group, own) = (&deliverable.group, format!("{}/participant/{pid}", deliverable.group));
    let call =
        reader.state::<state::Deliverable>(&format!("{group}/deliverable/{}", deliverable.id))?.and_then(|it| it.call);
    let Some((call, person)) = call.zip(reader.state::<state::Participant>(&own)?) else { return Ok(false) };
    // A delegate speaks for an organisation, which may have been there before.
    if let Some(id) = delegated_by
        && reader
            .state::<state::Organization>(&format!("organization/{id}"))?
            .is_some_and(|it| it.registered <= call.opened)
    {
        return Ok(false);
    }
    let away = reader.state::<state::Leave>(&format!("{own}/leave"))?.filter(|it| it.is_own && it.left <= call.opened);
    Ok(Some(call.opened) < away.and_then(|it| it.returned).or_else(|| person.keys.periods().first().map(|it| it.from)))
}

struct Dates<'a> {
    reader: Reader<'a>,
    group: &'a Group,
    roles: Vec<Role>,
    found: Vec<Appointment>,
}

impl Dates<'_> {
    /// An appointment for everybody, about the one of a kind that has this id and title.
    fn about(&self, (kind, id, title): (&str, &str, &str), summary: String, when: When) -> Result<Appointment, Fault> {
        let subject = Subject::parse(&format!("{}/{kind}/{id}", self.group.id));
        let found = subject.map(|subject| self.reader.view().subject(&subject)).transpose()?.flatten();
        Ok(Appointment {
            id: format!("{kind}/{id}"),
            summary,
            title: title.to_owned(),
            place: None,
            when,
            page: format!("{kind}s/{id}"),
            revision: found.map_or(0, |it| it.slot.chain.count),
            is_cancelled: false,
            concern: Concern::Everybody,
        })
    }

    fn holders(&self, role: &str) -> Vec<String> {
        let holders = self.roles.iter().filter(|it| it.role == role).flat_map(|it| &it.holders);
        holders.filter(|it| it.is_in_office(Time(self.reader.view().now()))).map(|it| it.participant.clone()).collect()
    }

    fn meeting(&mut self, it: &Meeting) -> Result<(), Fault> {
        let Some((first, last)) = Date::parse(&it.starts).zip(Date::parse(&it.ends)) else { return Ok(()) };
        let mut meeting =
            self.about(("meeting", &it.id, &it.title), format!("Meeting {}", it.id), When::Days(first, last))?;
        meeting.is_cancelled = it.cancelled.is_some();
        let due = |word: &str, summary: &str, time: Time| Appointment {
            id: format!("{}/{word}", meeting.id),
            summary: format!("{summary} for meeting {}", it.id),
            when: When::Due(time.0),
            ..meeting.clone()
        };
        self.found.push(due("contributions", "Contributions are due", it.contributions.instant));
        if it.closed.is_none() {
            let concern = Concern::Unregistered(format!("{}/meeting/{}", it.group, it.id));
            let ends = registration_ends(self.reader, it)?;
            self.found
                .extend(ends.map(|ends| Appointment { concern, ..due("registration", "Registration ends", ends) }));
        }
        self.found.push(Appointment { place: it.place.clone(), ..meeting });
        Ok(())
    }

    fn deliverable(&mut self, it: &Deliverable) -> Result<(), Fault> {
        let about = ("deliverable", it.id.as_str(), it.title.as_str());
        if let Some(call) = it.call.as_ref().filter(|call| call.standing == "open") {
            let concern = Concern::Silent(Box::new(it.clone()));
            let ends = self.about(about, format!("Call {} ends", call.id), When::Due(call.closes.0))?;
            self.found.push(Appointment { id: format!("call/{}", call.id), concern, ..ends });
        }
        let state = self.reader.state::<state::Deliverable>(&format!("{}/deliverable/{}", it.group, it.id))?;
        for objection in
            state.iter().flat_map(|it| &it.objections).filter(|it| it.standing == ObjectionStanding::Raised)
        {
            let Some(due) = objection.answer_by else { continue };
            let asked =
                self.about(about, format!("The objector's answer is due on {}", objection.number), When::Due(due.0))?;
            let concern = Concern::Only([objection.signed_by.to_string()].into());
            self.found.push(Appointment { id: format!("objection/{}", objection.number), concern, ..asked });
        }
        Ok(())
    }

    fn action(&mut self, it: &Action) -> Result<(), Fault> {
        let due = Date::parse(&it.due)
            .filter(|_| it.outcome.is_none())
            .and_then(|day| timezone::end_of(&self.group.zone, day).ok());
        let Some(due) = due else { return Ok(()) };
        let role =
            it.role.iter().chain(&it.scope).cloned().collect::<Vec<_>>().join("/").replace("working-group-", "wg-");
        let office = (role == "secretariat").then(|| self.group.secretariat.clone());
        let concern = Concern::Only(self.holders(&role).into_iter().chain(it.owner.clone()).chain(office).collect());
        let action = self.about(("action", &it.id, &it.title), format!("Action {} is due", it.id), When::Due(due))?;
        self.found.push(Appointment { concern, ..action });
        Ok(())
    }
}
