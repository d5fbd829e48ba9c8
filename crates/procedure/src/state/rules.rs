//! The editions of the rules as the ledger knows them: which one judges records from when on.

use plenary_core::{hash::Digest, subject::Subject, time::Moment};
use serde::{Deserialize, Serialize};

use crate::values::{
    edition::{Edition, MissingEdition},
    text::Text,
};

/// That an edition is put in force.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Activation {
    /// The edition's number.
    pub edition: u64,
    /// The digest of its vectors.
    pub digest: Text<Digest>,
    /// The ledger time from which on it judges.
    pub from: Text<Moment>,
    /// The record.
    pub record: Text<Digest>,
}

/// The editions that were put in force, oldest first; each ledger begins with the first one, which none names.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Activations {
    /// One for each edition.
    pub editions: Vec<Activation>,
}

impl Activations {
    /// The most editions of one ledger.
    pub const MAX: usize = 1_024;

    /// The subject.
    pub fn subject() -> Option<Subject> {
        Subject::parse("rules")
    }

    /// The number of the edition in force at `time`.
    pub fn number_at(&self, time: Moment) -> u64 {
        self.at(time).map_or(Edition::One.number(), |activation| activation.edition)
    }

    /// The edition that is announced and not in force at `time`.
    pub fn pending_at(&self, time: Moment) -> Option<&Activation> {
        self.editions.last().filter(|last| time < last.from.0)
    }

    /// The edition in force at `time`, if a program with those up to `newest` has it.
    pub fn edition_at(&self, time: Moment, newest: Edition) -> Result<Edition, MissingEdition> {
        let Some(Activation { edition: number, digest, from, .. }) = self.at(time) else { return Ok(Edition::One) };
        let known = Edition::find(*number, digest.0).filter(|edition| *edition <= newest);
        known.ok_or(MissingEdition { number: *number, digest: digest.0, from: from.0 })
    }

    fn at(&self, time: Moment) -> Option<&Activation> {
        self.editions.iter().rev().find(|activation| activation.from.0 <= time)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edition_judges_from_its_moment_on() {
        let moment = |text: &str| Moment::parse(text).unwrap();
        let activation = |edition, digest, from: &str| Activation {
            edition,
            digest: Text(digest),
            from: Text(moment(from)),
            record: Text(Digest::ZERO),
        };
        let state = Activations {
            editions: vec![
                activation(2, Edition::Two.digest().unwrap(), "2018-01-01T00:00:00Z"),
                activation(3, Digest::of(b"vectors"), "2019-01-01T00:00:00Z"),
            ],
        };
        let missing = |number, digest, from| Err(MissingEdition { number, digest, from: moment(from) });
        let third = missing(3, Digest::of(b"vectors"), "2019-01-01T00:00:00Z");
        //           time, newest edition of the program, in force
        for (time, newest, expected) in [
            ("2017-12-31T23:59:59.999Z", Edition::One, Ok(Edition::One)),
            ("2018-01-01T00:00:00Z", Edition::Two, Ok(Edition::Two)),
            ("2018-01-01T00:00:00Z", Edition::One, missing(2, Edition::Two.digest().unwrap(), "2018-01-01T00:00:00Z")),
            ("2018-12-31T23:59:59.999Z", Edition::Two, Ok(Edition::Two)),
            ("2019-01-01T00:00:00Z", Edition::Two, third),
        ] {
            assert_eq!(state.edition_at(moment(time), newest), expected, "{time}");
        }
        assert_eq!(state.number_at(moment("2020-01-01T00:00:00Z")), 3);
        assert_eq!(state.pending_at(moment("2018-06-01T00:00:00Z")).map(|activation| activation.edition), Some(3));
        assert_eq!(state.pending_at(moment("2019-01-01T00:00:00Z")), None);
    }
}
