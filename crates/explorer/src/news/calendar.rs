//! Meetings and deadlines as iCalendar (RFC 5545): whole days and UTC, so that no table of a zone is needed.

use plenary_core::{Date, Moment};
use plenary_office::dates::{self, When};
use plenary_rpc::answer::Group;

use crate::page::{Heading, PageError, PageRequest};

/// The most bytes of a line.
const LINE_MAX: usize = 75;

/// The offset of the zone in which a day ends last, in minutes.
const WESTMOST: i32 = -12 * 60;

pub(super) fn write(
    request: &PageRequest<'_>,
    (group, pages): (&Group, &str),
    who: Option<&str>,
) -> Result<String, PageError> {
    let (short, now) = (Heading::from(group).short, request.now());
    let mut lines: Vec<String> =
        ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Plenary//Calendar//EN"].map(str::to_owned).into();
    lines.push(format!("X-WR-CALNAME:{short}{}", who.map_or("", |_| ": my work")));
    for it in dates::of(request.reader, group)? {
        // What is cancelled says so until it would have been over, and then goes.
        if (it.is_cancelled && end(it.when) < Some(now))
            || !who.map_or(Ok(true), |who| it.concerns(request.reader, who))?
        {
            continue;
        }
        // Not every calendar shows the status.
        let (status, mark) = if it.is_cancelled { ("CANCELLED", "Cancelled: ") } else { ("CONFIRMED", "") };
        lines.extend([
            "BEGIN:VEVENT".to_owned(),
            format!("UID:{}/{}@{:.32}", group.id, it.id, request.node.ledger.0.to_hex()),
            format!("DTSTAMP:{}", instant(request.node.head.time.0)),
            format!("SEQUENCE:{}", it.revision),
            format!("STATUS:{status}"),
            format!("SUMMARY:{mark}{short}: {}", escaped(&it.summary)),
            format!("DESCRIPTION:{}", escaped(&it.title)),
            format!("URL:{pages}/{}", it.page),
        ]);
        lines.extend(it.place.map(|place| format!("LOCATION:{}", escaped(&place))));
        lines.extend(match it.when {
            When::Days(first, last) => [day("DTSTART", first), day("DTEND", last.plus_days(1).unwrap_or(last))],
            When::Due(due) => [format!("DTSTART:{}", instant(due)), "TRANSP:TRANSPARENT".to_owned()],
        });
        lines.push("END:VEVENT".to_owned());
    }
    lines.push("END:VCALENDAR".to_owned());
    Ok(lines.iter().map(|line| folded(line)).collect())
}

fn end(when: When) -> Option<Moment> {
    match when {
        When::Days(_, last) => last.plus_days(1)?.begins(WESTMOST),
        When::Due(due) => Some(due),
    }
}

fn day(name: &str, day: Date) -> String {
    format!("{name};VALUE=DATE:{}", day.to_string().replace('-', ""))
}

fn instant(moment: Moment) -> String {
    format!("{:.15}Z", moment.to_string().replace(['-', ':'], ""))
}

fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,").replace(char::is_control, " ")
}

/// A line that goes on after a space on the next one, and never within a letter.
fn folded(mut rest: &str) -> String {
    let mut parts = Vec::new();
    while !rest.is_empty() {
        let part;
        (part, rest) = rest.split_at(rest.floor_char_boundary(LINE_MAX - 1));
        parts.push(part);
    }
    parts.join("\r\n ") + "\r\n"
}
