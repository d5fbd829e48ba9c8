//! What a group's terms say beside their numbers: the calendar, the clauses, the tasks and the countries.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Date, Digest, Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::values::{Country, Label, Text, Title, worded};

/// The 194 Member States of ITU at the end of 2024, by ISO 3166-1: those of the United Nations, and the Vatican.
const MEMBER_STATES: &str = "\
    AD AE AF AG AL AM AO AR AT AU AZ BA BB BD BE BF BG BH BI BJ BN BO BR BS BT BW BY BZ CA CD CF CG CH CI CL CM CN \
    CO CR CU CV CY CZ DE DJ DK DM DO DZ EC EE EG ER ES ET FI FJ FM FR GA GB GD GE GH GM GN GQ GR GT GW GY HN HR HT \
    HU ID IE IL IN IQ IR IS IT JM JO JP KE KG KH KI KM KN KP KR KW KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME \
    MG MH MK ML MM MN MR MT MU MV MW MX MY MZ NA NE NG NI NL NO NP NR NZ OM PA PE PG PH PK PL PT PW PY QA RO RS RU \
    RW SA SB SC SD SE SG SI SK SL SM SN SO SR SS ST SV SY SZ TD TG TH TJ TL TM TN TO TR TT TV TZ UA UG US UY UZ VA \
    VC VE VN VU WS YE ZA ZM ZW";

worded! {
    /// A day of the week.
    #[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum Weekday {
        /// Monday.
        Monday = "monday",
        /// Tuesday.
        Tuesday = "tuesday",
        /// Wednesday.
        Wednesday = "wednesday",
        /// Thursday.
        Thursday = "thursday",
        /// Friday.
        Friday = "friday",
        /// Saturday.
        Saturday = "saturday",
        /// Sunday.
        Sunday = "sunday",
    }
}

impl Weekday {
    fn of(date: Date) -> Option<Self> {
        // Time begins on a Thursday.
        let since_monday = date.days_since(Date::at(Moment::from_ms(0)?, 0)?).saturating_add(3);
        Self::ALL.get(usize::try_from(since_monday.rem_euclid(7)).ok()?).copied()
    }
}

/// The state of a rule set's annex.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Annex {
    /// The rule set whose clauses it names.
    pub ruleset: Option<Text<Digest>>,
    /// The secretariat's days off in each week; Saturday and Sunday if there are none.
    pub days_off: BTreeSet<Weekday>,
    /// Its holidays.
    pub holidays: BTreeSet<Text<Date>>,
    /// The clause for each rule that has one.
    pub clauses: BTreeMap<String, Text<Title>>,
    /// The group's tasks.
    pub tasks: BTreeMap<Text<Label>, Text<Title>>,
    /// The countries that count beside the Member States.
    pub countries: BTreeSet<Text<Country>>,
}

impl Annex {
    /// Its subject within the group.
    pub const PATH: &str = "ruleset/annex";

    /// Whether people from a country take part.
    pub fn admits(&self, country: &Text<Country>) -> bool {
        self.countries.contains(country) || MEMBER_STATES.contains(&country.to_string())
    }

    /// The working days after `from`, up to and with `to`.
    pub fn working_days(&self, from: Date, to: Date) -> i64 {
        let days = u32::try_from(to.days_since(from)).unwrap_or(0);
        let is_usual = |date: &Date| Weekday::of(*date).is_some_and(|day| self.works_on(day));
        let in_first = |days: u32| (1..=days).filter_map(|day| from.plus_days(day)).filter(is_usual).count();
        let weeks = usize::try_from(days / 7).unwrap_or(usize::MAX);
        let holidays = self.holidays.iter().filter(|day| from < day.0 && day.0 <= to && is_usual(&day.0)).count();
        let working = weeks.saturating_mul(in_first(7)).saturating_add(in_first(days % 7)).saturating_sub(holidays);
        i64::try_from(working).unwrap_or(i64::MAX)
    }

    fn works_on(&self, day: Weekday) -> bool {
        if self.days_off.is_empty() { day < Weekday::Saturday } else { !self.days_off.contains(&day) }
    }
}
