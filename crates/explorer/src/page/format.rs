//! How values are written for people: dates in words, and what a word of the ledger means for its colour.

use std::ops::RangeInclusive;

use plenary_core::Date;
use plenary_procedure::values::Pid;

const MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

/// The year, the month's name and the day of a text that begins with a date.
fn parts(date: &str) -> Option<(&str, &'static str, &str)> {
    let (year, rest) = date.split_at_checked(4)?;
    let month: usize = rest.get(1..3)?.parse().ok()?;
    let day = rest.get(4..6)?;
    Some((year, MONTHS.get(month.checked_sub(1)?)?, day.trim_prefix('0')))
}

/// `2017-10-17` as `17 October 2017`; what begins with no date stays as it is.
pub(crate) fn day(date: &str) -> String {
    parts(date).map_or_else(|| date.to_owned(), |(year, month, day)| format!("{day} {month} {year}"))
}

/// The same with the month's first three letters.
pub(crate) fn short_day(date: &str) -> String {
    let short =
        |(year, month, day): (&str, &'static str, &str)| format!("{day} {} {year}", month.get(..3).unwrap_or(month));
    parts(date).map_or_else(|| date.to_owned(), short)
}

/// `2017-10-17T09:30:00Z` as `17 October 2017, 09:30 UTC`.
pub(crate) fn moment(time: &str) -> String {
    match time.get(11..16) {
        Some(clock) => format!("{}, {clock} UTC", day(time)),
        None => day(time),
    }
}

/// The same to the second, where that decides.
pub(crate) fn second(time: &str) -> String {
    time.get(11..19).map_or_else(|| day(time), |clock| format!("{}, {clock} UTC", day(time)))
}

/// From one day to another, such as `17–19 October 2017`.
pub(crate) fn days(from: &str, to: &str) -> String {
    match (parts(from), parts(to)) {
        (Some(first), Some(last)) if first == last => day(from),
        (Some((year, month, first)), Some((last_year, last_month, _))) if year == last_year => {
            if month == last_month {
                format!("{first}–{}", day(to))
            } else {
                format!("{first} {month} – {}", day(to))
            }
        }
        _ => format!("{} – {}", day(from), day(to)),
    }
}

/// How far a date is from another, such as `in 5 days`.
pub(crate) fn distance(today: &str, date: &str) -> String {
    let read = |text: &str| text.get(..10).and_then(Date::parse);
    let Some(days) = read(date).zip(read(today)).map(|(date, today)| date.days_since(today)) else {
        return String::new();
    };
    match days {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        -1 => "yesterday".to_owned(),
        2.. => format!("in {days} days"),
        _ => format!("{} days ago", days.unsigned_abs()),
    }
}

/// A word of the ledger as people write it: `technical-specification` as `technical specification`.
pub(crate) fn plain(word: &str) -> String {
    word.replace(['-', '_'], " ")
}

/// The same at the beginning of a line.
pub(crate) fn title(word: &str) -> String {
    // The one abbreviation among the ledger's words.
    if word == "itu" { word.to_uppercase() } else { capital(&plain(word)) }
}

/// A text with a capital letter first, unless it begins with a subject or a pid, which would be another one so.
pub(crate) fn capital(text: &str) -> String {
    if text.split(' ').next().is_some_and(|first| first.contains('/') || Pid::parse(first).is_some()) {
        return text.to_owned();
    }
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// A page on which nobody's words turn the direction of those around them.
pub(crate) fn straight(page: String) -> String {
    const TURNS: [RangeInclusive<char>; 2] = ['\u{202a}'..='\u{202e}', '\u{2066}'..='\u{2069}'];
    page.replace(|letter| TURNS.iter().any(|turns| turns.contains(&letter)), "\u{fffd}")
}

/// A digest or a pseudonym, cut to what one remembers.
pub(crate) fn short(text: &str) -> &str {
    let digits = text.trim_prefix("sha256:");
    digits.get(..8).unwrap_or(digits)
}

/// Whether a status is good or bad; the style sheet gives each tone a shape and a colour.
pub(crate) fn tone(word: &str) -> &'static str {
    match word {
        "met" | "on-time" | "admitted" | "accepted" | "approved" | "transmitted" | "disposed" | "agreed"
        | "adopted" | "done" | "connected" | "this node" | "in office" | "holds" => "good",
        "waived"
        | "not applied"
        | "late"
        | "held"
        | "called"
        | "open"
        | "raised"
        | "suspended"
        | "returned"
        | "proposed"
        | "sent twice"
        | "corrected"
        | "void"
        | "taken back"
        | "after the agreement" => "care",
        "broken" | "unreachable" | "refused" | "upheld" | "disputed" | "fails" => "bad",
        _ => "quiet",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_written_in_words() {
        assert_eq!(day("2017-10-07"), "7 October 2017");
        assert_eq!(short_day("2017-06-17T09:30:00Z"), "17 Jun 2017");
        assert_eq!(moment("2017-06-07T09:30:00.001Z"), "7 June 2017, 09:30 UTC");
        // What is no date is shown as it came.
        assert_eq!(day("soon"), "soon");
        assert_eq!(day("2017-13-01"), "2017-13-01");
        assert_eq!(day("é–é–é–"), "é–é–é–");
    }

    #[test]
    fn a_sentence_leaves_an_id_as_it_is() {
        assert_eq!(capital("meeting 1 is open/closed"), "Meeting 1 is open/closed");
        for text in ["fg-dlt/meeting/1 is recorded", "b98f46457a8f93c6c8936d27af6a0e02 does not sign"] {
            assert_eq!(capital(text), text);
        }
    }

    #[test]
    fn spans_say_nothing_twice() {
        assert_eq!(days("2017-10-17", "2017-10-19"), "17–19 October 2017");
        assert_eq!(days("2019-07-29", "2019-08-01"), "29 July – 1 August 2019");
        assert_eq!(days("2018-12-31", "2019-01-02"), "31 December 2018 – 2 January 2019");
        assert_eq!(days("2019-07-29", "2019-07-29"), "29 July 2019");
    }

    #[test]
    fn distances_are_counted_in_days_of_the_calendar() {
        for (date, words) in [
            ("2019-08-01", "today"),
            ("2019-08-02", "tomorrow"),
            ("2019-07-31", "yesterday"),
            ("2019-08-06", "in 5 days"),
            ("2019-06-02", "60 days ago"),
        ] {
            assert_eq!(distance("2019-08-01T23:00:00Z", date), words);
        }
    }
}
