//! `plenary export signers`: whose key was in force when, as `ssh-keygen -Y verify -f` reads it.
//!
//! ```text
//! tsb namespaces="plenary-record",valid-after="20170501000000Z" ssh-ed25519 AAAAC3Nz…
//! 0ae6f566… namespaces="plenary-record",valid-after="20170505090600Z",valid-before="20180301120000Z" ssh-ed25519 …
//! ```
//!
//! Times are the ledger's, in whole seconds. A validator signs as `validator/NAME`, and the
//! rules alone say when: its seat depends on the block.

use std::collections::BTreeSet;

use plenary_core::{Genesis, MemberKey, Moment, record::NAMESPACE};
use plenary_procedure::{
    record::RecordType,
    state::{KeyPeriod, Keys, Seat, SubjectState},
};

use super::Checked;
use crate::{exit::Exit, problem::Problem, screen::Screen};

/// Writes the file.
///
/// OpenSSH before 9.1 refuses a time that says it is UTC, and every version takes one that does not for local time.
pub fn write(checked: &Checked, is_for_old: bool, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let lines = lines(checked);
    let text = if is_for_old { lines.concat().replace("Z\"", "\"") } else { lines.concat() };
    screen.file("allowed_signers", &text)?;
    if !is_for_old {
        screen.say("its times need OpenSSH 9.1; for 8.7 to 9.0 give --old-openssh");
    }
    screen.say(&format!("signers    {} keys", lines.len()));
    screen.done("TZ=UTC ssh-keygen -Y verify -f FILE -I WHO -n plenary-record -O verify-time=TIME -s SIGNATURE < LINE")
}

fn lines(checked: &Checked) -> Vec<String> {
    let mut lines = Vec::new();
    for (subject, state) in &checked.states {
        // The subject of spare keys stands below that of their organisation.
        let below = usize::from(matches!(state, SubjectState::SpareKeys(_)));
        let who = subject.as_str().rsplit('/').nth(below).unwrap_or_default();
        let mut add = |keys: &Keys| lines.extend(keys.periods().iter().map(|period| line(who, period)));
        if let SubjectState::Participant(participant) = state {
            add(&participant.keys);
        } else if let SubjectState::Organization(organization) = state {
            add(&organization.keys);
            organization.nodes.values().for_each(add);
        } else if let SubjectState::SpareKeys(keys) = state {
            add(&keys.spares);
        }
    }
    lines.extend(validators(checked));
    lines
}

fn line(who: &str, period: &KeyPeriod) -> String {
    let KeyPeriod { key, from, end } = period;
    // A record that ends a key may be signed with it, so its last second counts.
    let before = end.map_or_default(|(end, _)| format!(",valid-before=\"{}\"", seconds(end.0)));
    format!("{who} namespaces=\"{NAMESPACE}\",valid-after=\"{}\"{before} {key}\n", seconds(from.0))
}

/// A time as OpenSSH reads it, in whole seconds.
fn seconds(time: Moment) -> String {
    let digits: String = time.to_string().chars().filter(char::is_ascii_digit).take(14).collect();
    format!("{digits}Z")
}

/// The keys of all validators that ever had a seat.
fn validators(checked: &Checked) -> BTreeSet<String> {
    let line = |name: &str, public: &[u8; 32]| {
        let key = MemberKey::of_public(public)?;
        Some(format!("validator/{name} namespaces=\"{NAMESPACE}\" {key}\n"))
    };
    let of_type = |kind: RecordType| {
        checked.records.values().map(|(file, _)| file.record()).filter(move |it| it.record_type == kind.as_str())
    };
    // A ledger that continues another one seats its validators by its genesis line.
    let lines = of_type(RecordType::LEDGER_CONTINUE).filter_map(|record| record.body.get("genesis")?.as_str());
    let later: Vec<Genesis> = lines.filter_map(|line| Genesis::from_line(line.as_bytes()).ok()).collect();
    let founders = later.iter().chain([&checked.genesis]).flat_map(|genesis| &genesis.validators);
    let founders = founders.filter_map(|it| line(it.name.as_str(), it.key.as_bytes()));
    let changes = of_type(RecordType::VALIDATORS_CHANGE);
    let seats = changes.filter_map(|record| record.body.get("validators")?.as_array()).flatten();
    let seats = seats.filter_map(|seat| serde_json::from_value::<Seat>(seat.clone()).ok());
    founders.chain(seats.filter_map(|seat| line(seat.name.0.as_str(), seat.key.0.as_bytes()))).collect()
}

#[cfg(test)]
mod tests {
    use plenary_core::{Height, Outcome, Signer, keys::ValidatorKey};
    use plenary_procedure::{state::Ending, validators::continuation::LedgerContinue, values::Text};
    use plenary_tests::{
        keys::{name, secret},
        tables::rows,
    };

    use super::*;

    #[test]
    fn the_validators_of_a_continued_ledger_are_among_the_signers() {
        let mut next = rows::genesis();
        (next.validators[0].name, next.validators[0].key) = (name("new"), ValidatorKey::of(&secret("new")));
        let signer = Signer { role: name("validator"), who: name("two") };
        let file = LedgerContinue::record(&next.to_line().unwrap(), signer, next.time).sign([&secret("two")]).unwrap();
        let (height, time) = (Height::GENESIS, next.time);
        let outcome = Outcome { height, time, number: None, subjects: Vec::new(), findings: Vec::new() };
        let checked = Checked { genesis: rows::genesis(), records: [(1, (file, outcome))].into(), states: [].into() };
        for who in ["one", "new"] {
            let line = format!("validator/{who} namespaces=\"{NAMESPACE}\" {}\n", MemberKey::of(&secret(who)));
            assert!(lines(&checked).contains(&line), "{who}");
        }
    }

    #[test]
    fn a_key_is_in_force_for_whole_seconds() {
        let moment = |text| Text(Moment::parse(text).unwrap());
        let from = moment("2017-05-05T09:06:00.250Z");
        let mut period = KeyPeriod { key: "ssh-ed25519 AAAA".to_owned(), from, end: None };
        let always = "tsb namespaces=\"plenary-record\",valid-after=\"20170505090600Z\"";
        assert_eq!(line("tsb", &period), format!("{always} ssh-ed25519 AAAA\n"));
        period.end = Some((moment("2018-03-01T12:00:00Z"), Ending::Replaced));
        assert_eq!(line("tsb", &period), format!("{always},valid-before=\"20180301120000Z\" ssh-ed25519 AAAA\n"));
    }
}
