//! Offsets of a zone, taken from the time-zone database once, when a notice is made.
//!
//! The ledger never looks into that database: a notice carries its own table,
//! so that a verifier of any age computes the same dates.

use jiff::{Timestamp, fmt::temporal::Pieces, tz::TimeZone};
use plenary_core::Moment;
use plenary_procedure::values::{Change, Offset, Text, Title, Zone};

use crate::error::InputError;

/// How long before the first and after the last moment the table reaches: half a year.
const MARGIN_MS: u64 = 183 * 24 * 60 * 60 * 1_000;

/// Names of standard or summer time, and the place that is mostly meant by them.
const SEASONS: [(&[&str], &str); 5] = [
    (&["EST", "EDT"], "America/New_York"),
    (&["MST", "MDT"], "America/Denver"),
    (&["PST", "PDT"], "America/Los_Angeles"),
    (&["CEST"], "Europe/Zurich"),
    (&["BST"], "Europe/London"),
];

/// The table of `name` that covers the time from `first` to `last` and some around it.
pub fn table(name: &str, first: Moment, last: Moment) -> Result<Zone, InputError> {
    let zone = find(name)?;
    let (from, to) = (first.minus_ms(MARGIN_MS), last.plus_ms(MARGIN_MS));
    let wrong = || {
        InputError::new(
            format!("the zone {name} has offsets that no table holds"),
            "give another zone, or six years at most",
        )
    };
    let stamp = timestamp(from)?;
    let mut offsets = vec![change(from, zone.to_offset(stamp)).ok_or_else(wrong)?];
    for transition in zone.following(stamp) {
        let ms = u64::try_from(transition.timestamp().as_millisecond()).ok();
        let moment = ms.and_then(Moment::from_ms).ok_or_else(wrong)?;
        if to < moment {
            break;
        }
        let next = change(moment, transition.offset()).ok_or_else(wrong)?;
        // A transition may change the name alone.
        if offsets.last().is_none_or(|last| last.offset != next.offset) {
            offsets.push(next);
        }
    }
    let table = Zone { name: Text(Title::parse(name).ok_or_else(wrong)?), offsets };
    if table.is_sound() { Ok(table) } else { Err(wrong()) }
}

/// The moment of a time in a zone, such as `2017-10-17 09:30`; one that states its own offset means that.
pub fn instant(name: &str, local: &str) -> Result<Moment, InputError> {
    let local = &dashed(local);
    let wrong = |what: &str, remedy: &str| InputError::new(format!("{local:?} {what}"), remedy);
    let (zone, example) = (find(name)?, "write it like 2017-10-17 09:30");
    let pieces = Pieces::parse(local.trim()).map_err(|_| wrong("is no local time", example))?;
    let time = pieces.time().ok_or_else(|| wrong("has no time of day", example))?;
    if pieces.offset().is_some() {
        return moment(local);
    }
    if pieces.time_zone_annotation().is_some() {
        return Err(wrong("names a zone of its own", example));
    }
    let stamp = zone.to_ambiguous_timestamp(pieces.date().to_datetime(time)).unambiguous().map_err(|_| {
        let what = format!("comes twice in {name}, or not at all: the clocks change then");
        wrong(&what, "add the offset that is meant, like 2017-10-29 02:30+02:00")
    })?;
    moment(&stamp.to_string())
}

/// The last second of a day in a zone.
pub fn end_of(name: &str, day: plenary_core::Date) -> Result<Moment, InputError> {
    instant(name, &format!("{day} 23:59:59"))
}

/// A text whose date at the beginning is written like `2017-10-17`, if that has one reading; `7/6/2017` has two.
pub fn dashed(text: &str) -> String {
    let dashed = ["%Y/%m/%d", "%d.%m.%Y", "%d %B %Y", "%d %b %Y", "%B %d, %Y"].into_iter().find_map(|form| {
        let (read, length) = jiff::fmt::strtime::BrokenDownTime::parse_prefix(form, text).ok()?;
        let date = read.to_date().ok().filter(|date| 1970 <= date.year())?;
        Some(format!("{date}{}", text.get(length..)?))
    });
    dashed.unwrap_or_else(|| text.to_owned())
}

/// What the clocks of a zone show at a moment, with their offset: `2017-10-17 09:30 +02:00`.
pub fn local(name: &str, moment: Moment) -> Option<String> {
    let zoned = timestamp(moment).ok()?.to_zoned_datetime(TimeZone::get(name).ok()?);
    Some(zoned.strftime("%Y-%m-%d %H:%M %:z").to_string())
}

/// The first moment from `from` on at which `table` has another offset than the time-zone database.
pub fn departs(table: &Zone, from: Moment) -> Option<Moment> {
    let (zone, stamp) = (TimeZone::get(table.name.0.as_str()).ok()?, timestamp(from).ok()?);
    let later = zone.following(stamp).take(table.offsets.len()).map(|transition| transition.timestamp());
    let moments = [stamp].into_iter().chain(later).filter_map(|stamp| {
        change(Moment::from_ms(u64::try_from(stamp.as_millisecond()).ok()?)?, zone.to_offset(stamp))
    });
    moments.filter(|right| right.offset.0.minutes() != table.offset(right.from.0)).map(|right| right.from.0).next()
}

/// The moment that a time with its offset names, such as `2017-10-17T09:30:00+02:00`.
pub fn moment(text: &str) -> Result<Moment, InputError> {
    let stamp: Option<Timestamp> = text.trim().parse().ok();
    let ms = stamp.and_then(|stamp| u64::try_from(stamp.as_millisecond()).ok());
    ms.and_then(Moment::from_ms).ok_or_else(|| {
        InputError::new(
            format!("{text:?} is no time"),
            "write it like 2017-10-17T07:30:00Z or 2017-10-17T09:30:00+02:00",
        )
    })
}

fn find(name: &str) -> Result<TimeZone, InputError> {
    if let Some((_, place)) = SEASONS.iter().find(|(words, _)| words.iter().any(|word| word.eq_ignore_ascii_case(name)))
    {
        let what = format!("{name} is the time of one season, and an hour off in the other: is {place} meant?");
        return Err(InputError::new(what, format!("name the zone by a place, such as {place}")));
    }
    TimeZone::get(name).map_err(|_| {
        InputError::new(format!("{name:?} is no zone"), "give a name of the IANA database, such as Europe/Zurich")
    })
}

fn timestamp(moment: Moment) -> Result<Timestamp, InputError> {
    let ms = i64::try_from(moment.as_ms()).ok();
    ms.and_then(|ms| Timestamp::from_millisecond(ms).ok()).ok_or_else(|| InputError::defect("a moment is out of range"))
}

/// Offsets are whole minutes in every zone that is in use.
fn change(from: Moment, offset: jiff::tz::Offset) -> Option<Change> {
    let minutes = offset.seconds().checked_div(60).filter(|_| offset.seconds().checked_rem(60) == Some(0))?;
    Some(Change { from: Text(from), offset: Text(Offset::from_minutes(minutes)?) })
}

#[cfg(test)]
mod tests {
    use plenary_core::Date;
    use plenary_procedure::values::{Deadline, Words};

    use super::*;

    fn moment(text: &str) -> Moment {
        Moment::parse(text).unwrap()
    }

    fn resolved(zone: &str, words: Words, date: &str) -> String {
        let date = Date::parse(date).unwrap();
        let around = date.begins(0).unwrap();
        let table = table(zone, around, around).unwrap();
        Deadline::resolve(words, date, &table).unwrap().instant.to_string()
    }

    #[test]
    fn a_table_gives_the_instants_of_the_database() {
        assert_eq!(resolved("Europe/Zurich", Words::By, "2017-10-10"), "2017-10-10T21:59:59Z");
        assert_eq!(resolved("America/Sao_Paulo", Words::Before, "2019-01-04"), "2019-01-04T01:59:59Z");
        assert_eq!(resolved("Europe/Madrid", Words::By, "2019-03-31"), "2019-03-31T21:59:59Z");
        assert_eq!(resolved("Asia/Kathmandu", Words::By, "2019-03-31"), "2019-03-31T18:14:59Z");
        assert_eq!(resolved("UTC", Words::By, "2019-03-31"), "2019-03-31T23:59:59Z");
    }

    #[test]
    fn a_local_time_is_an_instant() {
        assert_eq!(instant("Europe/Zurich", "2017-10-17 09:30").unwrap(), moment("2017-10-17T07:30:00Z"));
        for stated in [
            "2017-10-17T07:30:00+00:00",
            "2017-10-17T07:30Z",
            "2017-10-17 03:30-04:00",
            "17 Oct 2017 09:30",
            "17.10.2017 09:30",
            "2017/10/17 09:30",
        ] {
            assert_eq!(instant("Europe/Zurich", stated).unwrap(), moment("2017-10-17T07:30:00Z"), "{stated}");
        }
        for (zone, time, words) in [
            ("Europe/Zurich", "2017-10-29 02:30", "comes twice"),
            ("Europe/Zurich", "2018-03-25 02:30", "or not at all"),
            ("Europe/Zurich", "2017-10-17", "has no time of day"),
            ("Europe/Zurich", "2017-10-17T09:30[Asia/Tokyo]", "a zone of its own"),
            ("Europe/Zurich", "7/6/2017 09:30", "write it like"),
            ("Europe/Zurich", "7.6.17 09:30", "write it like"),
            ("EST", "2017-07-17 09:30", "is America/New_York meant?"),
        ] {
            assert!(instant(zone, time).unwrap_err().to_string().contains(words), "{time}");
        }
        assert!(instant("Europe/Zurich", "17 October").is_err());
        assert!(instant("Europe/Atlantis", "2017-10-17 09:30").is_err());
    }

    #[test]
    fn a_table_begins_before_and_ends_after_what_it_covers() {
        let table = table("Europe/Zurich", moment("2017-06-07T00:00:00Z"), moment("2017-10-19T00:00:00Z")).unwrap();
        assert_eq!(departs(&table, moment("2017-06-07T00:00:00Z")), Some(moment("2018-10-28T01:00:00Z")));
        let changes: Vec<String> =
            table.offsets.iter().map(|change| format!("{} {}", change.from, change.offset)).collect();
        assert_eq!(
            changes,
            [
                "2016-12-06T00:00:00Z +01:00",
                "2017-03-26T01:00:00Z +02:00",
                "2017-10-29T01:00:00Z +01:00",
                "2018-03-25T01:00:00Z +02:00"
            ]
        );
    }
}
