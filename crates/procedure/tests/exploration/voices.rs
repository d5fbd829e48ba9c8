//! Who takes part and what each has stated in a call, as the records say, and what must be true by these notes.

use std::collections::BTreeMap;

use plenary_core::{entry::Finding, record::Record, time::Moment};
use plenary_procedure::{
    act::context::{Applied, Context},
    values::Edition,
};
use serde_json::Value;

use crate::{
    minutes::{CallNote, text},
    violation::Violation,
};

/// What somebody who has left may still sign.
const FROM_OUTSIDE: [&str; 6] =
    ["participant.return", "objection.withdraw", "record.void", "erasure.request", "key.add", "key.rotate"];

#[derive(Clone, Debug)]
struct Person {
    enrolled: Moment,
    organization: Option<String>,
    /// The last one: edition 2 asks about no other.
    absence: Option<Absence>,
}

#[derive(Clone, Debug)]
struct Absence {
    left: Moment,
    returned: Option<Moment>,
    /// Whether they said so themselves: the secretariat's word takes nobody's voice.
    is_own: bool,
}

#[derive(Clone, Debug)]
struct Stated {
    is_reservation: bool,
    /// The speaker's at that time.
    organization: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Voices {
    people: BTreeMap<String, Person>,
    /// The positions that stand, by call and speaker.
    positions: BTreeMap<String, BTreeMap<String, Stated>>,
}

impl Person {
    fn is_away(&self) -> bool {
        self.absence.as_ref().is_some_and(|absence| absence.returned.is_none())
    }

    fn took_part(&self, time: Moment) -> bool {
        let covers = |it: &Absence| it.is_own && it.left <= time && it.returned.is_none_or(|returned| time < returned);
        self.enrolled <= time && !self.absence.as_ref().is_some_and(covers)
    }
}

/// A fact of the finding on a rule.
fn fact<'a>(applied: &'a Applied, rule: &str, name: &str) -> Option<&'a Value> {
    applied.findings.iter().filter(|finding| finding.rule == rule).find_map(|finding| finding.facts.get(name))
}

impl Voices {
    /// Somebody who has left, and is not back.
    pub(crate) fn is_away(&self, who: &str) -> bool {
        self.people.get(who).is_some_and(Person::is_away)
    }

    /// Notes what an accepted record says, and what must not have been accepted or found so.
    pub(crate) fn note(
        &mut self,
        record: &Record,
        context: &Context,
        applied: &Applied,
        calls: &BTreeMap<String, CallNote>,
    ) -> Vec<Violation> {
        let record_type = record.record_type.as_str();
        let is_absent = record.signers.iter().any(|signer| self.is_away(signer.who.as_str()));
        let absent = (is_absent && !FROM_OUTSIDE.contains(&record_type)).then_some(Violation::Absent);
        let call = text(&record.body, "call").unwrap_or_default();
        let of_call = match record_type {
            "position" | "objection.raise" => self.statement(record, context, applied, &calls[call]),
            "determine" => self.counts(call, applied),
            _ => None,
        };
        self.keep_people(record, context.time);
        absent.into_iter().chain(of_call).collect()
    }

    /// Who took part when the call was opened is heard, and nobody else; edition 1 hears every objection.
    fn statement(
        &mut self,
        record: &Record,
        context: &Context,
        applied: &Applied,
        call: &CallNote,
    ) -> Option<Violation> {
        let (who, value) = (record.signers[0].who.as_str(), text(&record.body, "value"));
        if value.is_none() && context.edition == Edition::One {
            return applied.number.is_none().then_some(Violation::Misheard);
        }
        let person = &self.people[who];
        let took_part = person.took_part(call.opened);
        let is_comment = applied.findings.iter().any(|finding| finding.facts.contains_key("taken_as"));
        let is_found = applied.findings.iter().any(|finding| finding.rule == "R114" && finding.result == Finding::Met);
        let is_sound = if is_comment { !took_part || call.closes < context.time } else { took_part };
        let positions = self.positions.entry(text(&record.body, "call").unwrap().to_owned()).or_default();
        match value {
            _ if is_comment => {}
            Some(value) => {
                let stated =
                    Stated { is_reservation: value == "reservation", organization: person.organization.clone() };
                positions.insert(who.to_owned(), stated);
            }
            None => drop(positions.remove(who)),
        }
        (!is_sound || is_found != took_part).then_some(Violation::Misheard)
    }

    /// A determination counts the reservations that stand, and the people of one organisation who have spoken.
    fn counts(&self, call: &str, applied: &Applied) -> Option<Violation> {
        let stated = || self.positions.get(call).into_iter().flat_map(BTreeMap::values);
        let mut speakers = BTreeMap::<&str, usize>::new();
        for organization in stated().filter_map(|stated| stated.organization.as_deref()) {
            *speakers.entry(organization).or_default() += 1;
        }
        let several = speakers.iter().filter(|(_, count)| 1 < **count).map(|(name, count)| format!("{name} {count}"));
        let several = Some(several.collect::<Vec<_>>().join(", ")).filter(|words| !words.is_empty());
        let reservations = stated().filter(|stated| stated.is_reservation).count();
        let is_right = fact(applied, "R105", "of_one_organization").unwrap() == several.as_deref().unwrap_or("none")
            && fact(applied, "R106", "reservations").is_none_or(|found| *found == reservations);
        (!is_right).then_some(Violation::Miscounted)
    }

    fn keep_people(&mut self, record: &Record, time: Moment) {
        let named = |field: &str| text(&record.body, field).map(str::to_owned);
        let signer = record.signers[0].who.to_string();
        let concerned = self.people.get_mut(&named("participant").unwrap_or_else(|| signer.clone()));
        match (record.record_type.as_str(), concerned) {
            ("participant.enroll", _) => {
                let person = Person { enrolled: time, organization: named("organization"), absence: None };
                self.people.insert(named("pid").unwrap(), person);
            }
            ("affiliation.change", Some(person)) => person.organization = named("organization"),
            ("participant.leave", Some(person)) => {
                let is_own = named("participant") == Some(signer);
                person.absence = Some(Absence { left: time, returned: None, is_own });
            }
            ("participant.return", Some(person)) => person.absence.as_mut().unwrap().returned = Some(time),
            _ => {}
        }
    }
}
