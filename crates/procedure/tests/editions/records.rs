//! Records one by one, each on the state that those before it have left.

use std::{collections::BTreeMap, rc::Rc};

use ed25519_dalek::SigningKey;
use plenary_core::{
    block::Height,
    entry::{Outcome, RecordEntry},
    genesis::{Clock, Genesis},
    hash::Digest,
    json::{self, Object},
    record::{NAMESPACE, RecordFile},
    signature::sign,
    subject::Subject,
    time::Moment,
};
use plenary_procedure::{
    act::context::{Applied, Context},
    apply::{ApplyError, View, apply},
    execute::genesis::genesis_states,
    record::Refusal,
    state::SubjectState,
    values::Edition,
};
use plenary_tests::passkey::Authenticator;

use crate::text::Text;

const DAY_MS: u64 = 24 * 3_600_000;

/// What the ledger holds after some records, as a store keeps it.
#[derive(Clone, Default)]
struct Held {
    states: BTreeMap<Subject, Rc<Vec<u8>>>,
    lengths: BTreeMap<Subject, u64>,
    entries: BTreeMap<Digest, Rc<Vec<u8>>>,
}

impl View for Held {
    type Error = !;

    fn state(&self, subject: &Subject) -> Result<Option<SubjectState>, !> {
        Ok(self.states.get(subject).map(|bytes| SubjectState::decode(bytes).unwrap()))
    }

    fn entry(&self, record: &Digest) -> Result<Option<Vec<u8>>, !> {
        Ok(self.entries.get(record).map(|entry| entry.to_vec()))
    }

    fn chain_length(&self, subject: &Subject) -> Result<u64, !> {
        Ok(self.lengths.get(subject).copied().unwrap_or_default())
    }
}

impl Held {
    fn put(&mut self, changes: Vec<(Subject, SubjectState)>) {
        for (subject, state) in changes {
            *self.lengths.entry(subject.clone()).or_default() += 1;
            self.states.insert(subject, Rc::new(state.encode().unwrap()));
        }
    }

    /// Takes a record, and says what the ledger writes of it.
    fn take(&mut self, file: &RecordFile, context: &Context, applied: Applied) -> String {
        let Applied { number, findings, subjects, changes, reads } = applied;
        let outcome = Outcome { height: context.height, time: context.time, number, subjects, findings };
        let entry = RecordEntry { file: file.bytes(), outcome: &outcome.to_line().unwrap() }.join().unwrap();
        self.entries.insert(file.id(), Rc::new(entry));
        let mut said = format!("accepted {}", outcome.number.as_deref().unwrap_or_default()).trim_end().to_owned();
        for finding in &outcome.findings {
            let facts = serde_json::to_string(&finding.facts).unwrap();
            said += &format!("\n{} {}, {}: {facts}", finding.rule, finding.clause, finding.result.as_str());
        }
        let (joined, read) = (names(&outcome.subjects), Digest::of(names(&reads).as_bytes()));
        said += &format!(
            "\nsubjects{joined}\nstates {} reads {}\n",
            stored(changes.iter().map(|(subject, state)| (subject, state))),
            short(&read)
        );
        self.put(changes);
        said
    }
}

fn names<'a>(subjects: impl IntoIterator<Item = &'a Subject>) -> String {
    subjects.into_iter().map(|subject| format!(" {subject}")).collect()
}

/// Enough of a digest to tell a change by.
pub(crate) fn short(digest: &Digest) -> String {
    digest.to_hex()[..8].to_owned()
}

/// The digest of states as a store keeps them.
pub(crate) fn stored<'a>(states: impl Iterator<Item = (&'a Subject, &'a SubjectState)>) -> String {
    let bytes = states.map(|(subject, state)| [subject.as_str().as_bytes(), b" ", &state.encode().unwrap()].concat());
    short(&Digest::of(&bytes.collect::<Vec<_>>().concat()))
}

/// The key of somebody.
pub(crate) fn secret(name: &str) -> SigningKey {
    SigningKey::from_bytes(Digest::of(format!("key/{name}").as_bytes()).as_bytes())
}

/// What a program is told of a refusal.
pub(crate) fn refused(refusal: &Refusal) -> String {
    let (code, reason, rule) = (refusal.category().code(), refusal.reason(), refusal.rule().id);
    format!("refused {code} {reason}, {rule} {}\n{refusal}\n{}\n", refusal.clause(), refusal.remedy())
}

/// A record as a line gives it: `tsb+chair 2017-05-05T12:00:00Z {…}`.
///
/// Where the line of JSON does not state them, the record was signed at the
/// time before it, when it also happened, and its signatures lapse a day later.
/// The keys follow from their names; one with `@` and a host is a passkey.
pub(crate) struct Given<'a> {
    keys: &'a str,
    pub(crate) time: Moment,
    line: Object,
}

impl<'a> Given<'a> {
    pub(crate) fn parse(text: &'a str) -> Self {
        let mut words = text.splitn(3, ' ');
        let mut next = || words.next().unwrap_or_else(|| panic!("{text} is no record"));
        let (keys, time, line) = (next(), next(), next());
        Self { keys, time: Moment::parse(time).unwrap(), line: serde_json::from_str(line).unwrap() }
    }

    /// The signed file.
    pub(crate) fn file(mut self, ledger: &Digest) -> RecordFile {
        let signed = self.line.get("signed").map_or(self.time, |text| Moment::parse(text.as_str().unwrap()).unwrap());
        let usual = [
            ("at", signed.to_string().into()),
            ("expires", signed.plus_ms(DAY_MS).to_string().into()),
            ("kind", "record".into()),
            ("ledger", ledger.to_string().into()),
            ("signed", signed.to_string().into()),
            ("v", 1.into()),
        ];
        for (field, value) in usual {
            self.line.entry(field).or_insert(value);
        }
        let line = json::write_line(&self.line).unwrap();
        let by = |name: &str| {
            if name.contains('@') {
                Authenticator::of(name).sign(&line)
            } else {
                sign(&secret(name), &line, NAMESPACE).unwrap()
            }
        };
        let signatures: Vec<String> = self.keys.split('+').map(by).collect();
        RecordFile::assemble(&line, &signatures).unwrap()
    }
}

/// The type of the record in a line of `say`.
pub(crate) fn type_of(line: &str) -> String {
    let given = Given::parse(line.splitn(3, ' ').last().unwrap());
    given.line["type"].as_str().unwrap().to_owned()
}

/// What the rules say to each record of a file.
///
/// A record begins with a number and the height of its block. The number says
/// how many records come before it: they are the last ones above it with each smaller number.
/// A line `edition 2` says which edition judges those below it, and `edition 2 wall` that the ledger has a real clock.
pub(crate) fn say(text: &Text) -> Vec<String> {
    let mut cases = text.cases.iter();
    let genesis = cases.next().unwrap().given.clone() + "\n";
    let (ledger, genesis) = (Genesis::ledger(genesis.as_bytes()), Genesis::from_line(genesis.as_bytes()).unwrap());
    let (mut founded, states) = (Held::default(), genesis_states(&genesis));
    let mut said = vec![format!("states {}\n", stored(states.iter().map(|(subject, state)| (subject, state))))];
    founded.put(states);
    let mut held = vec![founded];
    let (mut edition, mut clock) = (Edition::One, genesis.clock);
    for case in cases {
        if let Some(words) = case.given.strip_prefix("edition ") {
            let (number, wall) = words.split_once(' ').unwrap_or((words, ""));
            edition = Edition::ALL.into_iter().find(|edition| edition.number().to_string() == number).unwrap();
            clock = if wall == "wall" { Clock::Wall } else { genesis.clock };
            said.push(String::new());
            continue;
        }
        let mut words = case.given.splitn(3, ' ');
        let mut number = || words.next().unwrap().parse::<u64>().unwrap();
        let (before, height) = (usize::try_from(number()).unwrap(), number());
        let given = Given::parse(words.next().unwrap());
        held.truncate(before + 1);
        let mut next = held[before].clone();
        let time = given.time;
        let context = Context {
            ledger,
            height: Height::new(height).unwrap(),
            time,
            grace_ms: genesis.grace_s * 1_000,
            founded: genesis.time,
            replays: clock == Clock::Replay,
            edition,
        };
        let file = given.file(&ledger);
        said.push(match apply(&file, &context, &next) {
            Ok(applied) => {
                let said = next.take(&file, &context, applied);
                held.push(next);
                said
            }
            Err(ApplyError::Refused(refusal)) => refused(&refusal),
            Err(ApplyError::View(never)) => never,
        });
    }
    said
}
