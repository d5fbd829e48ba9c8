//! The change to the second edition of the rules in a run.
//!
//! Its ledger replays the past: the nth record is signed n milliseconds after the founding.

use plenary_core::{Moment, VerifiedRecord};
use plenary_procedure::{execute::Ledger, values::Edition};
use serde_json::json;

use super::{
    founding::{self, GENESIS_MS},
    succession,
};

/// With which record the edition begins.
const FIRST_JUDGED: usize = 12;

fn time_of(record: usize) -> Moment {
    Moment::from_ms(GENESIS_MS + 1 + u64::try_from(record).unwrap()).unwrap()
}

/// The moment from which on the edition judges.
pub(crate) fn begins() -> Moment {
    time_of(FIRST_JUDGED)
}

/// The record after `sent` others; the first one announces the edition.
pub(crate) fn record(ledger: &Ledger, sent: usize) -> VerifiedRecord {
    if 0 < sent {
        return founding::record(ledger, &format!("o{sent}"), time_of(sent));
    }
    let body = json!({ "edition": 2, "digest": Edition::Two.digest().map(|digest| digest.to_string()), "from": begins().to_string() });
    succession::record(ledger, "rules.activate", &body, time_of(sent))
}
