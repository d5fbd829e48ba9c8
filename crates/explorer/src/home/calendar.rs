//! The upcoming dates of the group.

use plenary_core::Date;
use plenary_input::timezone;
use plenary_office::dates::registration_ends;
use plenary_rpc::answer::DeadlineLine;

use crate::{
    home::work::Work,
    page::{Link, PageError, PageRequest},
};

/// A date on which something ends or begins.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct UpcomingDate {
    /// The day.
    pub(crate) date: String,
    /// The last second, where a day does not say it.
    pub(crate) clock: Option<String>,
    /// What is due or begins.
    pub(crate) summary: &'static str,
    /// Of what.
    pub(crate) what: Link,
}

/// The dates from today on, the next one first.
pub(crate) fn upcoming(request: &PageRequest<'_>, work: &Work) -> Result<Vec<UpcomingDate>, PageError> {
    let (mut dates, paths, today) = (Vec::new(), &request.paths, request.today());
    if work.is_closed {
        return Ok(dates);
    }
    let mut add = |date: &str, summary, label: String, path: String| {
        let clock = date.get(11..19).map(str::to_owned);
        let date = date.get(..10).unwrap_or(date).to_owned();
        dates.push(UpcomingDate { date, clock, summary, what: Link { label, path } });
    };
    for meeting in work.meetings.iter().filter(|meeting| meeting.cancelled.is_none()) {
        let (label, path) = (format!("meeting {}", meeting.id), paths.to("meetings", &meeting.id));
        add(&last_day(&meeting.contributions), "Contributions are due for", label.clone(), path.clone());
        if let Some(registration) = &meeting.registration {
            add(&last_day(registration), "Registration ends for", label.clone(), path.clone());
        } else if let Some(ends) = registration_ends(request.reader, meeting)?
            && let Some(local) = timezone::local(&meeting.zone, ends.0)
        {
            add(&format!("{local:.10}"), "Registration ends for", label.clone(), path.clone());
        }
        add(&meeting.starts, "Beginning of", label, path);
    }
    for deliverable in &work.deliverables {
        if let Some(call) = deliverable.call.as_ref().filter(|call| call.standing == "open") {
            let path = paths.to("deliverables", &deliverable.id);
            add(&call.closes.to_string(), "End of the call on", deliverable.id.clone(), path);
        }
    }
    for action in work.actions.iter().filter(|action| action.outcome.is_none()) {
        add(&action.due, "Action is due:", action.title.clone(), paths.to("actions", &action.id));
    }
    for liaison in work.liaisons.iter().filter(|liaison| liaison.standing == "open") {
        if let Some(date) = &liaison.reply_by {
            add(date, "A reply is asked for to", liaison.id.clone(), paths.to("liaisons", &liaison.id));
        }
    }
    if let Some(lifetime) = work.group.lifetime.as_ref().filter(|_| work.group.conclusion.is_none()) {
        add(&lifetime.last, "Last day of", "the group's lifetime".into(), paths.page("group"));
    }
    let today = today.get(..10).unwrap_or(&today);
    dates.retain(|coming| today <= coming.date.as_str());
    dates.sort();
    Ok(dates)
}

/// The last day that is in time: what is due before a day is late on it.
fn last_day(deadline: &DeadlineLine) -> String {
    let before = Date::parse(&deadline.date).filter(|_| deadline.words == "before").and_then(|date| date.minus_days(1));
    before.map_or_else(|| deadline.date.clone(), |date| date.to_string())
}
