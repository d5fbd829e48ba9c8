//! What templates write values with, such as `{{ meeting.starts|day }}`.
#![expect(unreachable_pub, reason = "askama's macro writes public methods for private filters")]

use std::fmt::Display;

use askama::{Result, Values, filter_fn};

use crate::page::format;

/// A date in words.
#[filter_fn]
pub(crate) fn day(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::day(&value.to_string()))
}

/// A date in short words, for tables.
#[filter_fn]
pub(crate) fn short_day(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::short_day(&value.to_string()))
}

/// A time in words.
#[filter_fn]
pub(crate) fn moment(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::moment(&value.to_string()))
}

/// A time in words, to the second.
#[filter_fn]
pub(crate) fn second(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::second(&value.to_string()))
}

/// How far a date is from today.
#[filter_fn]
pub(crate) fn from_now(value: impl Display, _: &dyn Values, today: &str) -> Result<String> {
    Ok(format::distance(today, &value.to_string()))
}

/// A word of the ledger as people write it.
#[filter_fn]
pub(crate) fn plain(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::plain(&value.to_string()))
}

/// The same, at the beginning of a line.
#[filter_fn]
pub(crate) fn heading(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::title(&value.to_string()))
}

/// A text with a capital letter first.
#[filter_fn]
pub(crate) fn capital(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::capital(&value.to_string()))
}

/// The first digits of a digest or a pseudonym.
#[filter_fn]
pub(crate) fn short(value: impl Display, _: &dyn Values) -> Result<String> {
    Ok(format::short(&value.to_string()).to_owned())
}

/// How a state is coloured.
#[filter_fn]
pub(crate) fn tone(value: impl Display, _: &dyn Values) -> Result<&'static str> {
    Ok(format::tone(&value.to_string()))
}

/// `1 meeting`, `2 meetings`.
#[filter_fn]
pub(crate) fn counted(value: impl Display, _: &dyn Values, noun: &str) -> Result<String> {
    let number = value.to_string();
    let ending = if number == "1" { "" } else { "s" };
    Ok(format!("{number} {noun}{ending}"))
}

/// `once`, `2 times`.
#[filter_fn]
pub(crate) fn times(value: impl Display, _: &dyn Values) -> Result<String> {
    let number = value.to_string();
    Ok(if number == "1" { "once".to_owned() } else { format!("{number} times") })
}
