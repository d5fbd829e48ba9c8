//! Moments in UTC and civil dates; nothing here reads a clock or a time-zone table.

use std::fmt::{self, Write as _};

use arrayvec::ArrayString;
use jiff::{SignedDuration, Timestamp, civil, tz::Offset};
use serde::{Deserialize, Serialize};

/// A moment: milliseconds since 1970-01-01T00:00:00Z.
///
/// Written as RFC 3339 in UTC, with three digits of a second's fraction only
/// where it is not zero, so that a moment has one spelling.
#[derive(Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize, Deserialize)]
pub struct Moment(u64);

impl Moment {
    /// The last moment that can be written, 9999-12-30T22:00:00Z: beyond what any
    /// record needs, and far from the end of `u64`.
    pub const LAST: Self = Self(253_402_207_200_000);

    /// The moment `ms` milliseconds after the epoch, if it can be written.
    pub const fn from_ms(ms: u64) -> Option<Self> {
        if ms <= Self::LAST.0 { Some(Self(ms)) } else { None }
    }

    /// Milliseconds since the epoch.
    pub const fn as_ms(self) -> u64 {
        self.0
    }

    /// Whole seconds since the epoch.
    pub const fn as_seconds(self) -> u64 {
        self.0 / 1_000
    }

    /// This moment and `ms` milliseconds, or the last moment there is.
    pub fn plus_ms(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms).min(Self::LAST.0))
    }

    /// This moment less `ms` milliseconds, or the epoch.
    pub fn minus_ms(self, ms: u64) -> Self {
        Self(self.0.saturating_sub(ms))
    }

    /// Milliseconds from `earlier` to this moment, zero if there are none.
    pub fn ms_since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }

    /// Reads the one spelling that `Display` writes.
    pub fn parse(text: &str) -> Option<Self> {
        let (whole, fraction) = text.strip_suffix('Z')?.as_bytes().split_first_chunk()?;
        let [y1, y2, y3, y4, b'-', m1, m2, b'-', d1, d2, b'T', h1, h2, b':', n1, n2, b':', s1, s2] = *whole else {
            return None;
        };
        let ms = match *fraction {
            [] => 0,
            [b'.', f1, f2, f3] => number(&[f1, f2, f3]).filter(|ms| 0 < *ms)?,
            _ => return None,
        };
        let two = |tens, ones| i8::try_from(number(&[tens, ones])?).ok();
        let date = civil::Date::new(number(&[y1, y2, y3, y4])?, two(m1, m2)?, two(d1, d2)?).ok()?;
        let time = civil::Time::new(two(h1, h2)?, two(n1, n2)?, two(s1, s2)?, 0).ok()?;
        let second = Offset::UTC.to_timestamp(date.to_datetime(time)).ok()?;
        Self::from_ms(u64::try_from(second.as_millisecond().checked_add(ms.into())?).ok()?)
    }
}

/// The number that so many decimal digits are.
fn number(digits: &[u8]) -> Option<i16> {
    let digit = |digit: &u8| i16::try_from(char::from(*digit).to_digit(10)?).ok();
    digits.iter().try_fold(0_i16, |number, next| number.checked_mul(10)?.checked_add(digit(next)?))
}

/// Whether `text` is how a date is written.
fn is_spelled(date: Date, text: &str) -> bool {
    let mut written = ArrayString::<32>::new();
    write!(written, "{date}").is_ok() && written.as_str() == text
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let stamp = i64::try_from(self.0).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
        match stamp {
            Some(stamp) if self.0.checked_rem(1_000) == Some(0) => write!(f, "{stamp:.0}"),
            Some(stamp) => write!(f, "{stamp:.3}"),
            None => write!(f, "{} ms", self.0),
        }
    }
}

/// A civil date, written `2017-10-17`.
#[derive(Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd)]
pub struct Date(civil::Date);

impl Date {
    /// Reads the one spelling that `Display` writes.
    pub fn parse(text: &str) -> Option<Self> {
        if text.len() != 10 {
            return None;
        }
        Self::of(text.parse().ok()?).filter(|date| is_spelled(*date, text))
    }

    /// A date that can be read again: those before 1970 have no moments.
    fn of(date: civil::Date) -> Option<Self> {
        (date.year() >= 1970).then_some(Self(date))
    }

    /// Calendar days from `earlier` to this date; negative if it is later.
    pub fn days_since(self, earlier: Self) -> i64 {
        self.0.duration_since(earlier.0).as_hours() / 24
    }

    /// The date `days` calendar days earlier, if there is one.
    pub fn minus_days(self, days: u32) -> Option<Self> {
        self.0.checked_sub(length(days)?).ok().and_then(Self::of)
    }

    /// The date `days` calendar days later, if there is one.
    pub fn plus_days(self, days: u32) -> Option<Self> {
        self.0.checked_add(length(days)?).ok().map(Self)
    }

    /// The same day of the month `months` later, or that month's last day.
    pub fn plus_months(self, months: u32) -> Option<Self> {
        self.0.checked_add(jiff::Span::new().try_months(i64::from(months)).ok()?).ok().map(Self)
    }

    /// The moment at which this date begins where clocks are `minutes` ahead of UTC.
    pub fn begins(self, minutes: i32) -> Option<Moment> {
        let utc = Offset::UTC.to_timestamp(self.0.into()).ok()?.as_millisecond();
        let shift = i64::from(minutes).checked_mul(60_000)?;
        Moment::from_ms(u64::try_from(utc.checked_sub(shift)?).ok()?)
    }

    /// The date on which `moment` falls where clocks are `minutes` ahead of UTC.
    pub fn at(moment: Moment, minutes: i32) -> Option<Self> {
        let shift = i64::from(minutes).checked_mul(60_000)?;
        let local = i64::try_from(moment.as_ms()).ok()?.checked_add(shift)?;
        let stamp = Timestamp::from_millisecond(local).ok()?;
        Self::of(Offset::UTC.to_datetime(stamp).date())
    }
}

/// The length of so many civil days, which no zone changes.
fn length(days: u32) -> Option<SignedDuration> {
    i64::from(days).checked_mul(24).map(SignedDuration::from_hours)
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_has_one_spelling() {
        //    text, is read
        check("2017-06-07T09:30:00Z", true);
        check("2017-06-07T09:30:00.001Z", true);
        check("1970-01-01T00:00:00Z", true);
        check("2017-06-07T09:30:00.000Z", false);
        check("2017-06-07T09:30:00.0010Z", false);
        check("2017-06-07T09:30:00+00:00", false);
        check("2017-06-07 09:30:00Z", false);
        check("2017-06-07t09:30:00z", false);
        check("2017-02-29T09:30:00Z", false);
        check("1969-12-31T23:59:59Z", false);
        fn check(text: &str, is_read: bool) {
            assert_eq!(
                Moment::parse(text).map(|moment| moment.to_string()),
                is_read.then(|| text.to_owned()),
                "{text}"
            );
        }
    }

    #[test]
    fn a_text_is_a_moment_if_the_library_reads_it_and_writes_it_so() {
        let expected = |text: &str| {
            let ms = u64::try_from(text.parse::<Timestamp>().ok()?.as_millisecond()).ok()?;
            Moment::from_ms(ms).filter(|moment| moment.to_string() == text)
        };
        let sound =
            ["1970-01-01T00:00:00Z", "2000-02-29T23:59:50.100Z", "9999-12-30T22:00:00Z", "9999-12-30T21:00:00.001Z"];
        for (text, at) in sound.into_iter().flat_map(|text| (0..text.len()).map(move |at| (text, at))) {
            let (before, after) = text.split_at(at);
            for new in "0123456789+-.,:TtZz é".chars().map(String::from).chain([String::new()]) {
                for text in [format!("{before}{new}{after}"), format!("{before}{new}{}", &after[1..])] {
                    assert_eq!(Moment::parse(&text), expected(&text), "{text}");
                }
            }
        }
    }

    #[test]
    fn days_are_counted_as_the_calendar_does_up_to_both_ends() {
        let dates = ["1970-01-01", "2000-02-28", "2019-03-31", "9999-12-30", "9999-12-31"];
        for date in dates.map(|text| Date::parse(text).unwrap()) {
            for days in [0, 1, 2, 366, 11_015, 2_932_896, 2_932_897, 7_304_485, u32::MAX] {
                let span = jiff::Span::new().try_days(days).ok();
                let (later, earlier) = (date.plus_days(days), date.minus_days(days));
                assert_eq!(later, span.and_then(|span| date.0.checked_add(span).ok()).map(Date));
                assert_eq!(earlier, span.and_then(|span| date.0.checked_sub(span).ok()).and_then(Date::of));
                assert!(later.is_none_or(|later| later.days_since(date) == i64::from(days)));
            }
            let midnight =
                date.0.to_zoned_datetime(jiff::tz::TimeZone::UTC).ok().map(|it| it.timestamp().as_millisecond());
            assert_eq!(date.begins(0).map(|it| i64::try_from(it.as_ms()).unwrap()), midnight);
        }
    }

    #[test]
    fn the_last_moment_can_be_written() {
        let text = Moment::LAST.to_string();
        assert_eq!(Moment::parse(&text), Some(Moment::LAST));
        assert_eq!(Moment::from_ms(Moment::LAST.as_ms() + 1), None);
    }

    #[test]
    fn days_are_dates_not_hours() {
        let date = |text| Date::parse(text).unwrap();
        //    Madrid 2019: summer time began on 31 March, between the two.
        assert_eq!(date("2019-04-01").days_since(date("2019-03-20")), 12);
        assert_eq!(date("2017-10-17").minus_days(12), Some(date("2017-10-05")));
        assert_eq!(date("2017-10-17").plus_months(18), Some(date("2019-04-17")));
        assert_eq!(date("2017-08-31").plus_months(6), Some(date("2018-02-28")));
        assert_eq!(date("2017-10-05").days_since(date("2017-10-17")), -12);
        assert_eq!(date("2017-10-11").begins(120), Moment::parse("2017-10-10T22:00:00Z"));
        let last = Moment::parse("2017-10-10T21:59:59Z").unwrap();
        assert_eq!(Date::at(last, 120), Some(date("2017-10-10")));
        assert_eq!(Date::at(last.plus_ms(1_000), 120), Some(date("2017-10-11")));
        // What cannot be read again is no date.
        assert_eq!((Date::at(Moment::default(), 0), Date::at(Moment::default(), -1)), (Some(date("1970-01-01")), None));
        assert_eq!(date("1970-01-01").minus_days(1), None);
    }
}
