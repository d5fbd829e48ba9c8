//! Synthetic contributions, signed by many participants before they are sent.

use std::{num::NonZero, thread};

use ed25519_dalek::SigningKey;
use plenary_core::{Digest, MemberKey, Moment, Name, Object, Record, RecordFile, Signer};
use serde_json::{Value, json};

use super::setup::{GROUP, MEETING};
use crate::{commands::nodes::keys, problem::Problem};

/// How long a record's signatures last.
const VALIDITY_MS: u64 = 24 * 60 * 60 * 1_000;

/// A signer and their key.
pub struct Participant {
    /// The pseudonym.
    pub pid: Name,
    /// The key.
    pub key: SigningKey,
}

/// Where records come from.
pub struct Workload {
    ledger: Digest,
    participants: Vec<Participant>,
    signed: Moment,
    made: u64,
    /// What was made and not sent.
    spare: Vec<String>,
}

impl Workload {
    /// A supply of records for `ledger`, signed at `signed` by so many participants in turn, and numbered from `made` on.
    pub fn new(ledger: Digest, signers: u16, (signed, made): (Moment, u64)) -> Result<Self, Problem> {
        let participants = (0..signers).map(|_| {
            let key = keys::new_key()?;
            let digits: String = Digest::of(MemberKey::of(&key).as_bytes()).to_hex().chars().take(32).collect();
            let pid = Name::parse(&digits).ok_or(Problem::Defect("a pseudonym is no name"))?;
            Ok(Participant { pid, key })
        });
        Ok(Self {
            ledger,
            participants: participants.collect::<Result<_, Problem>>()?,
            signed,
            made,
            spare: Vec::new(),
        })
    }

    /// The signers.
    pub fn participants(&self) -> &[Participant] {
        &self.participants
    }

    /// Record files that have not been sent before.
    pub fn make(&mut self, count: u64) -> Result<Vec<String>, Problem> {
        let left = self.spare.len().saturating_sub(usize::try_from(count).unwrap_or(usize::MAX));
        let mut records = self.spare.split_off(left);
        records.extend(self.sign(count.saturating_sub(u64::try_from(records.len()).unwrap_or(u64::MAX)))?);
        Ok(records)
    }

    /// Takes back what was not sent.
    pub fn keep(&mut self, records: Vec<String>) {
        self.spare.extend(records);
    }

    /// Makes new ones, on all cores.
    fn sign(&mut self, count: u64) -> Result<Vec<String>, Problem> {
        let first = self.made;
        self.made = first.saturating_add(count);
        let threads = u64::try_from(thread::available_parallelism().map_or(1, NonZero::get)).unwrap_or(1);
        let share = count.div_ceil(threads).max(1);
        let workload = &*self;
        thread::scope(|scope| {
            let mut workers = Vec::new();
            let mut from = first;
            while from < workload.made {
                let numbers = from..workload.made.min(from.saturating_add(share));
                from = numbers.end;
                workers.push(scope.spawn(move || numbers.map(|number| workload.record(number)).collect::<Vec<_>>()));
            }
            let lost = |_| Problem::Defect("a thread that signs was lost");
            let made = workers.into_iter().map(|worker| worker.join().map_err(lost)).collect::<Result<Vec<_>, _>>()?;
            made.into_iter().flatten().collect()
        })
    }

    fn record(&self, number: u64) -> Result<String, Problem> {
        let title = format!("Synthetic contribution {number}");
        let document = json!({
            "digest": Digest::of(title.as_bytes()).to_string(), "bytes": title.len(), "media_type": "text/plain",
        });
        let body = json!({
            "meeting": MEETING, "title": title, "purpose": "information", "language": "en", "layout": "template",
            "documents": [document], "copyright": "acknowledged",
        });
        let count = u64::try_from(self.participants.len()).unwrap_or(u64::MAX);
        let place = number.checked_rem(count).and_then(|place| usize::try_from(place).ok());
        let participant = place.and_then(|place| self.participants.get(place));
        let Participant { pid, key } = participant.ok_or(Problem::Defect("nobody signs"))?;
        sign(self.ledger, self.signed, "contribution.submit", ("participant", pid, key), body)
            .map(|file| file.to_string())
    }
}

/// A record file of one signer, given by role, name and key.
pub fn sign(
    ledger: Digest,
    at: Moment,
    record_type: &str,
    (role, who, key): (&str, &Name, &SigningKey),
    body: Value,
) -> Result<RecordFile, Problem> {
    let role = Name::parse(role).ok_or(Problem::Defect("a role has no name"))?;
    let body = match body {
        Value::Object(body) => body,
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => Object::new(),
    };
    let record = Record {
        at,
        body,
        expires: at.plus_ms(VALIDITY_MS),
        group: Name::parse(GROUP),
        ledger,
        signed: at,
        signers: vec![Signer { role, who: who.clone() }],
        record_type: record_type.to_owned(),
    };
    record.sign([key]).map_err(|_| Problem::Defect("a record of the benchmark is malformed"))
}
