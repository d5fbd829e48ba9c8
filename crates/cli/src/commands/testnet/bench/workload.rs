//! Synthetic participants and organisations, and the records that they sign before they are sent.

use std::{collections::BTreeSet, num::NonZero, ops::Range, thread};

use ed25519_dalek::SigningKey;
use plenary_core::{Digest, Genesis, MemberKey, Moment, Name, Object, Record, RecordFile, Signer};
use plenary_procedure::record::{Reach, RecordType};
use serde_json::{Value, json};

use super::sender::Quoted;
use crate::{commands::testnet::network::Testnet, problem::Problem};

/// The group's name.
pub const GROUP: &str = "fg-bench";

/// The meeting that contributions are for.
pub const MEETING: &str = "1";

/// How long a record's signatures last.
const VALIDITY_MS: u64 = 24 * 60 * 60 * 1_000;

/// A participant or an organisation, and their key.
pub struct Member {
    /// The pseudonym, or the organisation's id.
    pub who: Name,
    /// The key.
    pub key: SigningKey,
}

/// Where records come from.
pub struct Workload {
    ledger: Digest,
    /// All keys follow from its key, so that a kept network has the same members in each run.
    secretariat: Member,
    participants: Vec<Member>,
    organisations: Vec<Member>,
    signed: Moment,
    made: u64,
    /// What was made and not sent.
    spare: Vec<Quoted>,
}

impl Member {
    /// One whose key lies in the network's folder.
    pub fn of(network: &Testnet, who: &str) -> Result<Self, Problem> {
        Ok(Self { who: name(who)?, key: network.person(who)? })
    }

    /// The public key, as records state it.
    pub fn public(&self) -> String {
        MemberKey::of(&self.key).to_string()
    }
}

impl Workload {
    /// A supply of records for `network`, signed at `signed` and numbered from `made` on; it has no members yet.
    pub fn new(network: &Testnet, (signed, made): (Moment, u64)) -> Result<Self, Problem> {
        let (ledger, secretariat) = (Genesis::ledger(&network.genesis()?), Member::of(network, "tsb")?);
        let (participants, organisations, spare) = Default::default();
        Ok(Self { ledger, secretariat, participants, organisations, signed, made, spare })
    }

    /// From now on so many participants sign in turn, and so many organisations are named in turn.
    pub fn widen(&mut self, participants: u16, organisations: u16) -> Result<(), Problem> {
        let key = |kind: &str, number: u64| {
            let secret = Digest::of_parts(&[self.secretariat.key.as_bytes(), kind.as_bytes(), &number.to_be_bytes()]);
            SigningKey::from_bytes(secret.as_bytes())
        };
        self.participants = on_all_cores(0..participants.into(), |number| {
            let key = key("participant", number);
            Ok(Member { who: name(&format!("{:.32}", Digest::of(MemberKey::of(&key).as_bytes()).to_hex()))?, key })
        })?;
        self.organisations = on_all_cores(0..organisations.into(), |number| {
            Ok(Member { who: name(&format!("org-{number}"))?, key: key("organisation", number) })
        })?;
        self.spare.clear();
        Ok(())
    }

    /// The last participant, who edits the texts.
    pub fn editor(&self) -> Result<&Member, Problem> {
        self.participants.last().ok_or(Problem::Defect("nobody signs"))
    }

    /// The first participant, who is the chair.
    pub fn chair(&self) -> Result<&Member, Problem> {
        self.participants.first().ok_or(Problem::Defect("nobody signs"))
    }

    /// The records that register the organisations, but for those that are `known`.
    pub fn registrations(&self, known: &BTreeSet<String>) -> Result<Vec<String>, Problem> {
        self.entering(&self.organisations, known, |_, it| ("organization.register", registration(it)))
    }

    /// The records that enrol the participants, but for those that are `known`.
    pub fn enrolments(&self, known: &BTreeSet<String>) -> Result<Vec<String>, Problem> {
        self.entering(&self.participants, known, |number, it| {
            let body = json!({
                "pid": it.who.as_str(), "key": it.public(), "country": "CH", "category": "non-member", "commitments": {},
                "privacy_notice": Digest::of(b"notice").to_string(),
            });
            let organisation = in_turn(&self.organisations, number).map(|it| it.who.as_str().into());
            ("participant.enroll", with(body, "organization", organisation))
        })
    }

    fn entering(
        &self,
        members: &[Member],
        known: &BTreeSet<String>,
        record: impl Fn(u64, &Member) -> (&'static str, Value) + Sync,
    ) -> Result<Vec<String>, Problem> {
        let signed = on_all_cores(0..count(members), |number| {
            let new = in_turn(members, number).filter(|it| !known.contains(it.who.as_str()));
            let by_secretariat = |(record_type, body)| {
                sign(self.ledger, self.signed, record_type, &[("secretariat", &self.secretariat)], body)
            };
            new.map(|it| by_secretariat(record(number, it))).transpose()
        })?;
        Ok(signed.iter().flatten().map(ToString::to_string).collect())
    }

    /// The records by which the first participants, `most` at most, register for a meeting.
    pub fn attendances(&self, meeting: &str, most: u64) -> Result<Vec<String>, Problem> {
        on_all_cores(0..count(&self.participants).min(most), |number| {
            let who = in_turn(&self.participants, number).ok_or(Problem::Defect("nobody signs"))?;
            let body = json!({ "meeting": meeting, "mode": "remote" });
            Ok(sign(self.ledger, self.signed, "meeting.register", &[("participant", who)], body)?.to_string())
        })
    }

    /// The positions with these numbers in a call: each participant's, then each organisation's, then all once more.
    pub fn positions(&self, call: &str, numbers: Range<u64>) -> Result<Vec<String>, Problem> {
        let participants = self.participants.iter().map(|it| ("participant", it));
        let speakers: Vec<_> = participants.chain(self.organisations.iter().map(|it| ("organization", it))).collect();
        on_all_cores(numbers, |number| {
            let speaker = in_turn(&speakers, number).ok_or(Problem::Defect("nobody signs"))?;
            // Signed at the same moment, a second position would be the same record.
            let signed = self.signed.plus_ms(number.checked_div(count(&speakers)).unwrap_or(0));
            Ok(sign(self.ledger, signed, "position", &[*speaker], json!({ "call": call, "value": "support" }))?
                .to_string())
        })
    }

    /// Contributions that have not been sent before.
    pub fn make(&mut self, wanted: u64) -> Result<Vec<Quoted>, Problem> {
        let left = self.spare.len().saturating_sub(usize::try_from(wanted).unwrap_or(usize::MAX));
        let (mut records, first) = (self.spare.split_off(left), self.made);
        self.made = first.saturating_add(wanted.saturating_sub(count(&records)));
        records.extend(on_all_cores(first..self.made, |number| self.contribution(number).map(Quoted::of))?);
        Ok(records)
    }

    /// Takes back what was not sent.
    pub fn keep(&mut self, records: Vec<Quoted>) {
        self.spare.extend(records);
    }

    fn contribution(&self, number: u64) -> Result<String, Problem> {
        let title = format!("Synthetic contribution {number}");
        let body = json!({
            "meeting": MEETING, "title": title, "purpose": "information", "language": "en", "layout": "template",
            "documents": [document(&title)], "copyright": "acknowledged",
        });
        let body = with(body, "sources", in_turn(&self.organisations, number).map(|it| json!([it.who.as_str()])));
        let author = in_turn(&self.participants, number).ok_or(Problem::Defect("nobody signs"))?;
        Ok(sign(self.ledger, self.signed, "contribution.submit", &[("participant", author)], body)?.to_string())
    }
}

/// A record file; its signers are given with their roles.
pub fn sign(
    ledger: Digest,
    at: Moment,
    record_type: &str,
    signers: &[(&str, &Member)],
    body: Value,
) -> Result<RecordFile, Problem> {
    let body = match body {
        Value::Object(body) => body,
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => Object::new(),
    };
    let signer = |(role, it): &(&str, &Member)| Ok(Signer { role: name(role)?, who: it.who.clone() });
    let record = Record {
        at,
        body,
        expires: at.plus_ms(VALIDITY_MS),
        group: Name::parse(GROUP)
            .filter(|_| RecordType::parse(record_type).is_some_and(|it| it.reach() != Reach::Ledger)),
        ledger,
        signed: at,
        signers: signers.iter().map(signer).collect::<Result<_, Problem>>()?,
        record_type: record_type.to_owned(),
    };
    record
        .sign(signers.iter().map(|(_, it)| &it.key))
        .map_err(|_| Problem::Defect("a record of the benchmark is malformed"))
}

/// How a record names a file with this text.
pub fn document(text: &str) -> Value {
    json!({ "digest": Digest::of(text.as_bytes()).to_string(), "bytes": text.len(), "media_type": "text/plain" })
}

/// The body that registers an organisation with its key.
pub fn registration(it: &Member) -> Value {
    let title = format!("Synthetic organisation {}", it.who);
    json!({ "id": it.who.as_str(), "title": title, "country": "CH", "category": "non-member", "key": it.public() })
}

/// How many there are.
pub fn count<T>(items: &[T]) -> u64 {
    u64::try_from(items.len()).unwrap_or(u64::MAX)
}

fn name(text: &str) -> Result<Name, Problem> {
    Name::parse(text).ok_or(Problem::Defect("a signer of the benchmark has no name"))
}

/// The one whose turn it is; none of none.
fn in_turn<T>(all: &[T], number: u64) -> Option<&T> {
    all.get(usize::try_from(number.checked_rem(count(all))?).ok()?)
}

/// A body with one more field, if that has a value.
pub fn with(mut body: Value, field: &str, value: Option<Value>) -> Value {
    if let Some((fields, value)) = body.as_object_mut().zip(value) {
        fields.insert(field.to_owned(), value);
    }
    body
}

/// Makes one thing for each number, in their order.
fn on_all_cores<T: Send>(
    numbers: Range<u64>,
    make: impl Fn(u64) -> Result<T, Problem> + Sync,
) -> Result<Vec<T>, Problem> {
    let threads = u64::try_from(thread::available_parallelism().map_or(1, NonZero::get)).unwrap_or(1);
    let share = numbers.end.saturating_sub(numbers.start).div_ceil(threads).max(1);
    thread::scope(|scope| {
        let (mut workers, mut from, make) = (Vec::new(), numbers.start, &make);
        while from < numbers.end {
            let own = from..numbers.end.min(from.saturating_add(share));
            from = own.end;
            workers.push(scope.spawn(move || own.map(make).collect::<Vec<_>>()));
        }
        let lost = |_| Problem::Defect("a thread that signs was lost");
        let made = workers.into_iter().map(|worker| worker.join().map_err(lost)).collect::<Result<Vec<_>, _>>()?;
        made.into_iter().flatten().collect()
    })
}
