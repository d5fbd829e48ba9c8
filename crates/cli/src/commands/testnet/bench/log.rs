//! A log that grows without validators: FG DLT's history, followed by any number of synthetic records.
//!
//! Each record is signed, verified and judged by the rules as in a network. Of those
//! that only make the log longer, all but the last are forgotten once they are in its
//! trees, so that a long log takes little memory.

use std::{collections::BTreeMap, path::Path};

use ed25519_dalek::SigningKey;
use plenary_core::{
    About, Checkpoint, Clock, Cosignature, Demand, InclusionProof, LogSignature, MemberKey, Moment, Name, Object,
    Outcome, Policy, Receipt, Record, RecordEntry, RecordFile, Signer, Subject, ValidatorKey, VerifiedRecord,
    checkpoint::body, merkle,
};
use plenary_node::home::Keys;
use plenary_procedure::{
    execute::{self, Delta, Ledger, memory::Memory},
    replay::{
        chains::{Chains, gather},
        founding_subjects,
    },
};

use crate::{
    commands::testnet::{
        demo::{
            self,
            facts::Facts,
            history::{self, People},
        },
        network::{Founding, Testnet, VALIDATORS},
    },
    problem::Problem,
};

/// Records in a block that only makes the log longer.
const BLOCK_RECORDS: u64 = 200;

/// How many of the last entries are kept.
pub const KEPT: usize = 2_000;

/// What the names of organisations begin with that are registered to make the log longer.
const FILLER: &str = "organization/filler-";

/// How long a record's signatures last.
const VALIDITY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The log, and the keys of those who sign.
pub struct Log {
    ledger: Ledger,
    memory: Memory,
    /// The entries of each subject of the history.
    chains: BTreeMap<Subject, Vec<u64>>,
    policy: Policy,
    validators: Vec<Keys>,
    secretariat: SigningKey,
    /// Entries before this one are of the history.
    history: usize,
    registered: u64,
}

/// A receipt's files, as a reader has them.
pub struct Files {
    /// The entry.
    pub entry: Vec<u8>,
    /// The C2SP tlog-proof.
    pub proof: String,
    /// The seal under the proof's checkpoint.
    pub seal: Vec<u8>,
    /// Where the seal stands.
    pub seal_path: String,
}

fn unsound<E>(_: E) -> Problem {
    Problem::Defect("a record of the benchmark cannot be taken")
}

impl Log {
    /// Plays the history; the keys are made in `home`.
    pub fn found(home: &Path) -> Result<Self, Problem> {
        let founding = Founding {
            origin: "plenary.example/bench",
            notice: "A log for a measurement: FG DLT's history, synthetic in part, and synthetic registrations.",
            clock: Clock::Replay,
            time: Moment::parse("2017-05-01T00:00:00Z").unwrap_or_default(),
            validators: &VALIDATORS.map(str::to_owned),
            demand: Demand::default(),
        };
        let network = Testnet::found(home, &founding)?;
        let ledger = Ledger::found(&network.genesis()?).map_err(unsound)?;
        let keys = network.names().iter().map(|name| network.node(name).keys().map_err(unsound));
        let mut log = Self {
            memory: Memory::founded(&ledger).map_err(unsound)?,
            chains: founding_subjects(ledger.genesis()).into_iter().map(|subject| (subject, vec![0])).collect(),
            policy: Policy::parse(&ledger.genesis().policy).map_err(unsound)?,
            validators: keys.collect::<Result<_, _>>()?,
            secretariat: network.person("tsb")?,
            history: usize::MAX,
            registered: 0,
            ledger,
        };
        let member = |name: &str| network.person(name).map(|key| MemberKey::of(&key));
        let mut ids = BTreeMap::new();
        for planned in &history::write(&Facts::read()?, &People(&member))?.records {
            let file = demo::signed(&network, log.ledger.id(), planned, &ids)?;
            let id = file.id();
            let record = file.verify().map_err(unsound)?;
            let delta = log.close(&[record])?;
            log.index(&delta)?;
            log.memory.take(delta);
            ids.extend(planned.label.clone().map(|label| (label, id)));
        }
        log.history = log.memory.entries.len();
        Ok(log)
    }

    /// Notes which subjects the entries of a block are about.
    fn index(&mut self, delta: &Delta) -> Result<(), Problem> {
        for (index, entry) in (delta.first..).zip(&delta.entries) {
            let Some(parts) = RecordEntry::split(entry) else { continue };
            for subject in Outcome::subjects_of(parts.outcome).map_err(unsound)? {
                self.chains.entry(subject).or_default().push(index);
            }
        }
        Ok(())
    }

    /// Closes a block with these records, all of which the rules must allow.
    fn close(&self, records: &[VerifiedRecord]) -> Result<Delta, Problem> {
        let proposer = self.validators.first().map(|keys| ValidatorKey::of(&keys.validator));
        let proposer = proposer.ok_or(Problem::Defect("a network has no nodes"))?;
        let records: Vec<&VerifiedRecord> = records.iter().collect();
        let proposal = execute::propose(&self.ledger, &self.memory, proposer, Moment::LAST, &records);
        let proposal = proposal.map_err(unsound)?;
        let (block, delta) = proposal.block.ok_or_else(|| unsound(()))?;
        if block.records.len() == records.len() { Ok(delta) } else { Err(unsound(())) }
    }

    /// How many entries there are.
    pub const fn size(&self) -> u64 {
        self.memory.head.log.size
    }

    /// Registers organisations until the log has `size` entries or a block more.
    pub fn grow(&mut self, size: u64) -> Result<(), Problem> {
        while self.size() < size {
            let count = BLOCK_RECORDS.min(size.saturating_sub(self.size()));
            let records = (0..count).map(|_| self.registration()).collect::<Result<Vec<_>, _>>()?;
            let mut delta = self.close(&records)?;
            delta.states.retain(|subject, _| !subject.as_str().starts_with(FILLER));
            delta.slots.retain(|subject, _| !subject.as_str().starts_with(FILLER));
            delta.records.clear();
            let added = delta.entries.len();
            self.memory.take(delta);
            let end = self.memory.entries.len().saturating_sub(KEPT).max(self.history);
            let start = end.saturating_sub(added).max(self.history);
            for entry in self.memory.entries.get_mut(start..end).into_iter().flatten() {
                *entry = Vec::new();
            }
        }
        Ok(())
    }

    fn registration(&mut self) -> Result<VerifiedRecord, Problem> {
        self.registered = self.registered.saturating_add(1);
        let name = |text: &str| Name::parse(text).ok_or(Problem::Defect("an organisation has no name"));
        let body = [("category", "academia"), ("country", "CH"), ("title", "Synthetic organisation")];
        let mut body: Object = body.into_iter().map(|(field, value)| (field.to_owned(), value.into())).collect();
        body.insert("id".to_owned(), format!("filler-{}", self.registered).into());
        let signed = self.memory.head.time;
        let record = Record {
            at: signed,
            body,
            expires: signed.plus_ms(VALIDITY_MS),
            group: None,
            ledger: self.ledger.id(),
            signed,
            signers: vec![Signer { role: name("secretariat")?, who: name("tsb")? }],
            record_type: "organization.register".to_owned(),
        };
        record.sign([&self.secretariat]).and_then(RecordFile::verify).map_err(unsound)
    }

    /// The log's head with the signatures of a quorum.
    pub fn checkpoint(&self) -> Result<Checkpoint, Problem> {
        let (head, origin) = (self.memory.head.log, self.policy.origin());
        let (text, at) = (body(origin, &head), self.memory.head.time);
        let seats = self.policy.seats().iter().zip(&self.validators).take(self.policy.quorum());
        let first = self.validators.first().ok_or(Problem::Defect("a network has no nodes"))?;
        Ok(Checkpoint {
            origin: origin.clone(),
            head,
            log: LogSignature::sign(origin, &first.log, &text),
            cosignatures: seats
                .map(|(seat, keys)| Cosignature::sign(seat.cosigner.name(), &keys.cosigner, at, &text))
                .collect(),
        })
    }

    /// The genesis line.
    pub fn genesis(&self) -> &[u8] {
        self.ledger.line()
    }

    /// The receipts of the last records, under one checkpoint.
    pub fn receipts(&self, checkpoint: &Checkpoint) -> Result<Vec<Files>, Problem> {
        let size = checkpoint.head.size;
        let path = |index| merkle::inclusion_path(&self.memory.log_nodes, index, size).map_err(unsound);
        let seal = self.memory.entries.last().cloned().unwrap_or_default();
        let last = size.saturating_sub(1);
        let seal_path = InclusionProof { index: last, path: path(last)? }.to_string();
        let start = self.memory.entries.len().saturating_sub(KEPT);
        let kept = (0_u64..).zip(&self.memory.entries).skip(start);
        let records = kept.filter(|(_, entry)| RecordEntry::split(entry).is_some());
        let receipt = |(index, entry): (u64, &Vec<u8>)| {
            let proof = Receipt { index, path: path(index)?, checkpoint: checkpoint.clone() }.to_string();
            Ok(Files { entry: entry.clone(), proof, seal: seal.clone(), seal_path: seal_path.clone() })
        };
        records.map(receipt).collect()
    }

    /// The dossier of a subject of the history, as a file.
    pub fn dossier(&self, subject: &Subject, checkpoint: &Checkpoint) -> Result<Vec<u8>, Problem> {
        let gathered = gather(&self.ledger, subject, self, usize::MAX).map_err(unsound)?;
        let about = About { ledger: self.ledger.id(), subject: subject.clone() };
        let dossier = gathered.into_dossier(about, &self.memory, checkpoint.to_string().into_bytes(), None);
        dossier.map_err(unsound)?.write().map_err(unsound)
    }
}

impl Chains for Log {
    type Error = !;

    fn chain(&self, subject: &Subject) -> Result<Vec<u64>, !> {
        Ok(self.chains.get(subject).cloned().unwrap_or_default())
    }

    fn entry(&self, index: u64) -> Result<Vec<u8>, !> {
        Ok(usize::try_from(index).ok().and_then(|index| self.memory.entries.get(index)).cloned().unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, sync::LazyLock};

    use super::*;
    use crate::text::fact;

    /// Where the history shows a rule as broken or waived. The people who took part will read this of their group, so
    /// each line has its source, and no synthetic record adds one.
    const DEPARTURES: [(&str, &str); 8] = [
        // The first meeting was planned for the third quarter of 2017 (S01: ToR 2.16, circular).
        ("meeting.announce", "R08 broken"),
        // Meeting 1 and Rio de Janeiro gave contributions less than twelve days (S01, S21).
        ("meeting.announce", "R31 waived"),
        ("contribution.submit", "R31 waived"),
        // The last meeting was 18 months and more after the first (S16, S20), and no decision on more was found.
        ("meeting.announce", "R07 waived"),
        ("meeting.open", "R07 waived"),
        ("baseline.publish", "R07 waived"),
        ("call.open", "R07 waived"),
        ("determine", "R07 waived"),
    ];

    /// What the rules found in the records of each type.
    static FINDINGS: LazyLock<BTreeSet<(String, String)>> = LazyLock::new(|| {
        let folder = tempfile::tempdir().unwrap();
        findings(&Log::found(&folder.path().join("network")).unwrap())
    });

    fn findings(log: &Log) -> BTreeSet<(String, String)> {
        let mut findings = BTreeSet::new();
        for entry in log.memory.entries.iter().filter_map(|entry| RecordEntry::split(entry)) {
            let file = RecordFile::parse(entry.file).unwrap();
            for finding in Outcome::from_line(entry.outcome).unwrap().findings {
                let facts: Vec<String> = finding.facts.iter().map(|(name, value)| fact(name, value)).collect();
                let text = format!("{} {}: {}", finding.rule, finding.result.as_str(), facts.join("; "));
                findings.insert((file.record().record_type.clone(), text));
            }
        }
        findings
    }

    /// FG DLT's own record against its own rules, as its public history has it.
    ///
    /// Its request for visas by 17 September 2017 is not among them: people who asked
    /// for one sent passport data, and no record may hold or name any (rule R20).
    #[test]
    fn the_history_is_judged_by_the_terms() {
        let rows = [
            // The first meeting: 17 days after the third quarter, announced in good time, and with seven days for
            // contributions.
            ("meeting.announce", "R08 broken", "first meeting 2017-10-17; milestone 2017-09-30"),
            ("meeting.announce", "R30 met", "days before 132; days needed 28; starts 2017-10-17"),
            ("meeting.announce", "R31 waived", "days before 7; days needed 12; deadline by 2017-10-10"),
            ("meeting.register", "R23 met", "days before 7; days needed 7; deadline by 2017-10-10"),
            // Rio de Janeiro.
            ("meeting.announce", "R31 waived", "days before 11; days needed 12; deadline before 2019-01-04"),
            // The last meeting ended after the lifetime, which was extended without any evidence.
            ("lifetime.extend", "R93 noted", "document none named"),
            ("meeting.announce", "R07 waived", "day 2019-08-01; days beyond 0; extended to 2019-09-30"),
            ("transmit", "R110 met", "days before 35; days needed 28; parent starts 2019-09-23"),
            ("role.appoint", "R10 met", ""),
            ("role.appoint", "R11 met", "appointer first meeting"),
            ("role.act", "R12 met", "is vice-chair; until 2019-10-01"),
            // D3.2 had its number before D3.3 had one, and the group ended it.
            ("workitem.adopt", "R64 met", "number before D3.2"),
            ("workitem.discontinue", "R40 met", "basis consensus"),
        ];
        for (record_type, rule, words) in rows {
            let of_type: Vec<_> = FINDINGS.iter().filter(|(found, _)| found == record_type).collect();
            let is_said =
                |(_, text): &&(String, String)| text.starts_with(&format!("{rule}: ")) && text.contains(words);
            assert!(of_type.iter().any(is_said), "{record_type}, {rule}, {words}: {of_type:#?}");
        }
    }

    #[test]
    fn the_group_is_accused_of_nothing_that_no_source_knows() {
        let of = |(record_type, text): &'static (String, String)| {
            let (found, _) = text.split_once(':')?;
            let is_departure = found.ends_with(" broken") || found.ends_with(" waived");
            is_departure.then_some((record_type.as_str(), found))
        };
        assert_eq!(FINDINGS.iter().filter_map(of).collect::<BTreeSet<_>>(), BTreeSet::from(DEPARTURES));
    }
}
