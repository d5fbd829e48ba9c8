//! Attendance and participant lists: counts and a commitment, never names (ToR 2.6).

use std::collections::BTreeMap;

use plenary_core::{Digest, Finding, Name};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    record::{GroupRefusal, MeetingRefusal, RecordRefusal, Refusal, misstated},
    rules,
    state::{Attendance, Category, Counts, Meeting, Mode, RegistrationRegister, Roster},
    values::{Country, Document, Edition, Label, Text},
};

record_types! {
    /// Seals a meeting's attendance.
    ATTENDANCE_SEAL "attendance.seal" Group [[Secretariat]] AttendanceSeal => seal { is_restricted: true };
    /// Reports the participant list to the parent group.
    PARTICIPANT_LIST_REPORT "participant-list.report" Group [[Secretariat]] ParticipantListReport => report { is_restricted: true };
}

/// Body of `attendance.seal`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct AttendanceSeal {
    /// The meeting.
    pub meeting: Text<Label>,
    /// How many took part.
    pub counts: Counts,
    /// How many of them had not registered.
    #[schemars(example = 0)]
    pub walk_ins: u32,
    /// Root of an RFC 9162 tree over the salted entries of the list.
    pub root: Text<Digest>,
    /// The list itself: a restricted document, whose digest confirms a right guess of all of it.
    pub list: Option<Document>,
}

/// Body of `participant-list.report`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParticipantListReport {
    /// To whom: the parent group.
    #[schemars(example = &"tsag")]
    pub addressee: Text<Name>,
    /// With which report.
    pub occasion: Occasion,
    /// How many participants there are.
    pub counts: Counts,
    /// Root of an RFC 9162 tree over the salted entries of the list.
    pub root: Text<Digest>,
    /// The list itself: a restricted document, whose digest confirms a right guess of all of it.
    pub list: Option<Document>,
}

/// The report that a participant list goes with.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Occasion {
    /// A report on progress.
    ProgressReport,
    /// The final report.
    FinalReport,
}

/// What a list says of somebody who took part; what it leaves open is counted as withheld.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Counted {
    /// How.
    pub mode: Mode,
    /// What they are to ITU.
    pub category: Option<Category>,
    /// From which country.
    pub country: Option<Text<Country>>,
    /// For which organisation.
    pub organization: Option<Text<Name>>,
}

impl Counts {
    /// Counts people, and withholds what rule R24 lets no record state where no cell counts fewer than `fewest`.
    pub fn of(people: &[Counted], fewest: u32) -> Self {
        let (by_mode, _) = count(people.iter().map(|one| Some(one.mode)), 0);
        let (by_category, category_suppressed) = count(people.iter().map(|one| one.category), fewest);
        let (by_country, country_suppressed) = count(people.iter().map(|one| one.country), fewest);
        let organizations = people.iter().map(|one| one.organization.clone());
        let (by_organization, organization_suppressed) = count(organizations, fewest);
        Self {
            total: by_mode.values().fold(0, |sum, count| sum.saturating_add(*count)),
            by_mode,
            by_category,
            category_suppressed,
            by_country,
            country_suppressed,
            by_organization,
            organization_suppressed,
        }
    }

    /// Rule R24, where no cell counts fewer than `fewest` people.
    fn check(&self, fewest: u32) -> Result<(), Refusal> {
        if Self::ROWS_MAX < self.by_organization.len() {
            return Err(RecordRefusal::List { field: "counts" }.into());
        }
        check_sum("mode", sum(&self.by_mode), self.total)?;
        self.check_cells(("category", fewest), &self.by_category, self.category_suppressed)?;
        self.check_cells(("country", fewest), &self.by_country, self.country_suppressed)?;
        self.check_cells(("organisation", fewest), &self.by_organization, self.organization_suppressed)
    }

    /// Each count is none or enough; so is what was withheld, unless that is everybody.
    fn check_cells<K>(
        &self,
        (by, fewest): (&'static str, u32),
        cells: &BTreeMap<K, u32>,
        withheld: u32,
    ) -> Result<(), Refusal> {
        check_sum(by, sum(cells).saturating_add(withheld.into()), self.total)?;
        let is_small = |count: &u32| (1..fewest).contains(count);
        let hidden = Some(withheld).filter(|withheld| *withheld != self.total);
        match cells.values().copied().chain(hidden).find(is_small) {
            None => Ok(()),
            Some(count) => Err(GroupRefusal::SmallCell { by, count: count.into(), fewest }.into()),
        }
    }
}

/// Counts cells, and moves the smallest to the number of those withheld until neither that nor any cell is small.
fn count<K: Clone + Ord>(cells: impl Iterator<Item = Option<K>>, fewest: u32) -> (BTreeMap<K, u32>, u32) {
    let (mut counts, mut withheld) = (BTreeMap::new(), 0_u32);
    for cell in cells {
        let count = match cell {
            Some(cell) => counts.entry(cell).or_insert(0),
            None => &mut withheld,
        };
        *count = count.saturating_add(1);
    }
    loop {
        let smallest = counts.iter().min_by_key(|(_, count)| **count).map(|(cell, count)| (cell.clone(), *count));
        match smallest {
            Some((cell, count)) if count < fewest || (1..fewest).contains(&withheld) => {
                counts.remove(&cell);
                withheld = withheld.saturating_add(count);
            }
            Some(_) | None => return (counts, withheld),
        }
    }
}

fn sum<K>(counts: &BTreeMap<K, u32>) -> u64 {
    counts.values().map(|count| u64::from(*count)).sum()
}

fn check_sum(by: &'static str, sum: u64, total: u32) -> Result<(), Refusal> {
    let total = u64::from(total);
    if sum == total { Ok(()) } else { Err(GroupRefusal::Counts { by, sum, total }.into()) }
}

/// Rule R21: a list tells who was there, so it is taken whatever it says.
fn find_countries(act: &mut Act<'_>, counts: &Counts) -> Result<(), Stop> {
    if act.since(Edition::Two) {
        let annex = act.annex()?;
        let others: Vec<_> = counts.by_country.keys().filter(|it| !annex.admits(it)).map(ToString::to_string).collect();
        if !others.is_empty() {
            act.find(&rules::R21, Finding::Noted, [("no_member", others.join(", ").into())]);
        }
    }
    Ok(())
}

/// Rule R24.
pub(crate) fn seal(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: AttendanceSeal = act.body()?;
    let fewest = act.parameters()?.smallest_cell;
    body.counts.check(fewest)?;
    find_countries(act, &body.counts)?;
    if body.counts.total < body.walk_ins {
        let (sum, total) = (body.walk_ins.into(), body.counts.total.into());
        return Err(GroupRefusal::Counts { by: "walk-in", sum, total }.into());
    }
    let meeting = act.meeting_subject(&body.meeting.0)?;
    let meeting = act.about::<Meeting>(meeting)?;
    if meeting.opened.is_none() {
        return Err(MeetingRefusal::MeetingStep { meeting: body.meeting.0, needed: "open" }.into());
    }
    let subject = act.subject(&format!("meeting/{}/attendance", body.meeting))?;
    if act.load::<Attendance>(&subject)?.is_some() {
        return Err(RecordRefusal::AlreadyRecorded(subject).into());
    }
    let register = act.subject(&format!("meeting/{}/registrations", body.meeting))?;
    let register = act.load::<RegistrationRegister>(&register)?.unwrap_or_default();
    let registered = register.on_site.saturating_add(register.remote);
    act.find(
        &rules::R24,
        Finding::Met,
        [
            ("total", body.counts.total.into()),
            ("registered", registered.into()),
            ("walk_ins", body.walk_ins.into()),
            ("smallest_cell", fewest.into()),
        ],
    );
    act.put(subject, Attendance { counts: body.counts, walk_ins: body.walk_ins, root: body.root });
    Ok(())
}

/// Rule R112.
pub(crate) fn report(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ParticipantListReport = act.body()?;
    let fewest = act.parameters()?.smallest_cell;
    body.counts.check(fewest)?;
    find_countries(act, &body.counts)?;
    let parent = act.group()?.parent.clone();
    if parent != body.addressee {
        return Err(misstated("addressee", "is not the parent group"));
    }
    let subject = act.subject("roster")?;
    let mut roster = act.load::<Roster>(&subject)?.unwrap_or_default();
    roster.reports = roster.reports.saturating_add(1);
    roster.last = Some((Text(act.time()), body.root));
    roster.total = body.counts.total;
    act.find(
        &rules::R24,
        Finding::Met,
        [("total", body.counts.total.into()), ("enrolled", roster.enrolled.into()), ("smallest_cell", fewest.into())],
    );
    act.find(&rules::R112, Finding::Met, [("reported_to", parent.to_string().into())]);
    act.put(subject, roster);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// People of whom so many are of each of three categories, and so many of none that is stated.
    fn people(of: [u32; 4]) -> Vec<Counted> {
        let cells = [Some(Category::MemberState), Some(Category::Academia), Some(Category::Itu), None];
        let one = |category| Counted { mode: Mode::OnSite, category, country: None, organization: None };
        let each = cells.into_iter().zip(of);
        each.flat_map(|(cell, count)| (0..count).map(move |_| one(cell))).collect()
    }

    #[test]
    fn small_counts_are_withheld_with_the_next_smallest() {
        //    counts, fewest, stated, withheld
        check([5, 4, 3, 0], 3, &[5, 4, 3], 0);
        check([5, 4, 2, 0], 3, &[5], 6);
        check([5, 1, 2, 0], 3, &[5], 3);
        check([5, 4, 3, 1], 3, &[5, 4], 4);
        check([1, 0, 0, 0], 3, &[], 1);
        check([1, 1, 1, 1], 1, &[1, 1, 1], 1);
        fn check(of: [u32; 4], fewest: u32, stated: &[u32], withheld: u32) {
            let counts = Counts::of(&people(of), fewest);
            let found: Vec<u32> = counts.by_category.values().copied().collect();
            assert_eq!((found.as_slice(), counts.category_suppressed), (stated, withheld), "{of:?}");
        }
    }

    /// What is counted here is never refused.
    #[test]
    fn a_record_may_state_whatever_was_counted() {
        for number in 0..7_u32.pow(4) {
            let of = [0, 1, 2, 3].map(|place| number / 7_u32.pow(place) % 7);
            for fewest in 1..=5 {
                let counts = Counts::of(&people(of), fewest);
                assert_eq!((counts.check(fewest), counts.total), (Ok(()), of.iter().sum()), "{of:?}, {fewest}");
            }
        }
    }
}
