//! A meeting's dates in their order, each with the text that it comes from.
//!
//! Two texts may state different dates for the same thing, as the terms of
//! reference and the first circular of FG DLT did. Both are shown, and which one
//! was applied. Today is taken from ledger time, so that a page of an earlier block
//! stays the same.

use std::collections::BTreeSet;

use plenary_core::Date;
use plenary_rpc::answer::{DueDate, Meeting};

use crate::page::format;

/// A date of a meeting.
pub(crate) struct Due {
    /// The date.
    pub(crate) date: Date,
    /// What happens or ends then.
    pub(crate) summary: &'static str,
    /// The text that it comes from.
    pub(crate) source: String,
    /// Whether it was met or has passed, or how far ahead it lies; or that another text's date was applied.
    pub(crate) stands: String,
    /// How far that is from the meeting.
    pub(crate) distance: String,
}

/// A tick on the ruler.
pub(crate) struct Tick {
    /// Where it stands, of `WIDTH`.
    pub(crate) x: i64,
    /// Where its label stands.
    pub(crate) y: i64,
    /// The day in short, or `Today`.
    pub(crate) label: String,
    /// Whether it is today.
    pub(crate) is_today: bool,
}

/// A meeting's dates.
pub(crate) struct Schedule {
    /// The dates, the first one first.
    pub(crate) dates: Vec<Due>,
    /// The same on a ruler, each day once, and today if it lies among them.
    pub(crate) ticks: Vec<Tick>,
    /// Where the meeting begins on it, and how long it lasts.
    pub(crate) lasts: (i64, i64),
    /// Whether two texts differ.
    pub(crate) is_contradictory: bool,
}

/// The length of the ruler, in units of its drawing.
const WIDTH: i64 = 1_000;

/// What a label needs.
const LABEL: i64 = 76;

/// Where labels stand: near the line, or further from it where they would touch.
const LEVELS: [i64; 3] = [46, 26, 92];

/// What sets a meeting's own dates.
const NOTICE: &str = "the meeting's notice";

impl Schedule {
    /// The dates of `meeting`, given those that its notice and the terms of reference `set`.
    pub(crate) fn of(meeting: &Meeting, set: &[DueDate], today: &str) -> Option<Self> {
        let today = Date::parse(today.get(..10)?)?;
        let (starts, ends) = (Date::parse(&meeting.starts)?, Date::parse(&meeting.ends)?);
        let stands = |date, is_past: bool| match meeting.cancelled {
            Some(_) if !is_past => "cancelled".to_owned(),
            _ => stands(date, is_past, today),
        };
        let own = |date, summary| Due {
            date,
            summary,
            source: NOTICE.to_owned(),
            stands: stands(date, date < today),
            distance: distance(starts, date),
        };
        let find = |what: &str, by: &str| set.iter().find(|due| due.what == what && due.set_by == by);
        let mut dates = vec![own(starts, "The meeting begins")];
        dates.extend((ends != starts).then(|| own(ends, "The meeting ends")));
        if let Some(asked) = find("announcement", "terms")
            && let Some(date) = asked.done.as_deref().and_then(Date::parse)
        {
            let source = format!("{} asks for it by {}", clause(asked), format::day(&asked.date));
            let stands = if date <= Date::parse(&asked.date)? { "met" } else { "late" }.to_owned();
            dates.push(Due { source, stands, ..own(date, "Announced") });
        }
        let mut is_contradictory = false;
        for (what, summary) in [("contributions", "Contributions are due"), ("registration", "Registration ends")] {
            let Some(notice) = find(what, "notice") else {
                // Where the notice is silent, the terms judge.
                let Some(terms) = find(what, "terms") else { continue };
                let date = Date::parse(&terms.date)?;
                dates.push(Due { source: clause(terms), stands: stands(date, terms.is_past), ..own(date, summary) });
                continue;
            };
            let date = Date::parse(&notice.date)?;
            let mut due = Due { stands: stands(date, notice.is_past), ..own(date, summary) };
            // A notice may ask for more than the terms do, and contradicts them only where it asks for less.
            match find(what, "terms").map(|terms| Some((terms, Date::parse(&terms.date)?))) {
                Some(Some((terms, by_terms))) if by_terms < date => {
                    is_contradictory = true;
                    let (source, stands) = (clause(terms), "not applied".to_owned());
                    dates.push(Due { source, stands, ..own(by_terms, summary) });
                }
                Some(Some((terms, by_terms))) if by_terms == date => {
                    due.source = format!("{NOTICE}, and {}", clause(terms));
                }
                _ => {}
            }
            dates.push(due);
        }
        dates.sort_by_key(|due| due.date);
        let (ticks, lasts) = ruler(&dates, (starts, ends), today);
        Some(Self { dates, ticks, lasts, is_contradictory })
    }
}

fn clause(due: &DueDate) -> String {
    due.clause.clone().unwrap_or_default()
}

/// That a date has passed, or how far ahead it lies.
///
/// It passes when the day ends where the meeting is, which may be before or after the ledger's own midnight.
fn stands(date: Date, is_past: bool, today: Date) -> String {
    if is_past { "passed".to_owned() } else { format::distance(&today.to_string(), &date.max(today).to_string()) }
}

fn distance(starts: Date, date: Date) -> String {
    match starts.days_since(date) {
        0 => String::new(),
        1 => "1 day before".to_owned(),
        days @ 2.. => format!("{days} days before"),
        days => format!("on day {}", days.unsigned_abs().saturating_add(1)),
    }
}

/// Places each day on a line from the first to the last.
fn ruler(dates: &[Due], (starts, ends): (Date, Date), today: Date) -> (Vec<Tick>, (i64, i64)) {
    let first = dates.first().map_or(starts, |due| due.date);
    let last = dates.last().map_or(ends, |due| due.date);
    let span = last.days_since(first).max(1);
    let room = WIDTH.saturating_sub(LABEL);
    let x = |date: Date| {
        let along = date.days_since(first).saturating_mul(room).checked_div(span).unwrap_or_default();
        along.saturating_add(LABEL / 2)
    };
    let mut days: BTreeSet<Date> = dates.iter().map(|due| due.date).collect();
    days.extend((first..=last).contains(&today).then_some(today));
    let mut taken = [i64::MIN; LEVELS.len()];
    let mut ticks: Vec<Tick> = Vec::new();
    for date in days {
        let at = x(date);
        let free = taken.iter_mut().zip(LEVELS).find(|(taken, _)| taken.saturating_add(LABEL) <= at);
        let y = free.map_or(LEVELS[0], |(taken, level)| {
            *taken = at;
            level
        });
        let day = format::short_day(&date.to_string());
        let label = day.rsplit_once(' ').map_or(day.as_str(), |(day, _)| day).to_owned();
        let is_today = date == today;
        ticks.push(Tick { x: at, y, label: if is_today { "Today".to_owned() } else { label }, is_today });
    }
    (ticks, (x(starts), x(ends).saturating_sub(x(starts)).max(6)))
}

#[cfg(test)]
mod tests {
    use plenary_core::Digest;
    use serde_json::json;

    use super::*;

    /// A meeting from 17 to 19 October 2017, whose contributions are due by `notice`, and by 5 October as the terms say.
    fn schedule(notice: &str, today: &str) -> Schedule {
        let digest = Digest::ZERO.to_string();
        let meeting = json!({
            "group": "fg-dlt", "id": "1", "kind": "face-to-face", "title": "Meeting", "starts": "2017-10-17",
            "starts_at": "2017-10-17T07:00:00Z", "ends": "2017-10-19", "zone": "Europe/Zurich", "departures": [],
            "contributions": { "date": notice, "words": "by", "instant": "2017-10-10T21:59:59Z" }, "notice": digest,
            "patent_calls": 0, "waivers": [],
        });
        let due = |date: &str, what: &str, by: &str, done: Option<&str>| {
            json!({
                "date": date, "what": what, "about": "1", "set_by": by, "clause": "ToR", "done": done,
                "is_past": date < today,
            })
        };
        let set = json!([
            due("2017-09-19", "announcement", "terms", Some("2017-06-07")),
            due("2017-10-05", "contributions", "terms", None),
            due(notice, "contributions", "notice", None),
        ]);
        let (meeting, set) = (serde_json::from_value(meeting).unwrap(), serde_json::from_value::<Vec<_>>(set).unwrap());
        Schedule::of(&meeting, &set, today).unwrap()
    }

    #[test]
    fn a_notice_contradicts_the_terms_where_it_asks_for_less() {
        for (notice, contradicts) in [("2017-10-10", true), ("2017-10-05", false), ("2017-09-01", false)] {
            let schedule = schedule(notice, "2017-10-01");
            let by_terms =
                schedule.dates.iter().find(|due| due.stands == "not applied").map(|due| due.date.to_string());
            let expected = contradicts.then(|| "2017-10-05".to_owned());
            assert_eq!((schedule.is_contradictory, by_terms), (contradicts, expected), "{notice}");
        }
    }

    #[test]
    fn each_date_says_how_it_stands_today() {
        //    today, how the dates stand, whether today is on the ruler
        for (today, expected, is_on_it) in [
            ("2017-10-05", ["met", "not applied", "in 5 days", "in 12 days", "in 14 days"], true),
            ("2017-10-10", ["met", "not applied", "today", "in 7 days", "in 9 days"], true),
            ("2017-10-18", ["met", "not applied", "passed", "passed", "tomorrow"], true),
            ("2019-08-01", ["met", "not applied", "passed", "passed", "passed"], false),
        ] {
            let schedule = schedule("2017-10-10", today);
            let stand: Vec<&str> = schedule.dates.iter().map(|due| due.stands.as_str()).collect();
            assert_eq!(stand, expected, "{today}");
            assert_eq!(schedule.ticks.iter().any(|tick| tick.is_today), is_on_it, "{today}");
        }
    }

    #[test]
    fn a_day_ends_where_the_meeting_is() {
        let date = |text| Date::parse(text).unwrap();
        let (due, next) = (date("2017-10-10"), date("2017-10-11"));
        assert_eq!((stands(due, true, due), stands(due, false, next)), ("passed".into(), "today".into()));
    }
}
