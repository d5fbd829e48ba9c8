//! A ledger in memory: the rules execute its records, and its validators sign its heads.

use plenary_core::{
    block::TreeHead,
    checkpoint::{self, Checkpoint, Cosignature, LogSignature},
    dossier::{About, Dossier},
    entry::{Outcome, RecordEntry},
    genesis::{Authority, Clock, Genesis, GenesisValidator, Predecessor},
    hash::Digest,
    keys::ValidatorKey,
    note::{CosignerKey, KeyName, LogKey},
    policy::{Policy, Seat},
    record::{Signer, VerifiedRecord},
    signature::MemberKey,
    subject::Subject,
    time::Moment,
};
use plenary_procedure::{
    execute::{self, Delta, memory::Memory},
    record::Refusal,
    replay::{
        chains::{Chains, Gathered, gather},
        founding_subjects,
    },
    validators::continuation::LedgerContinue,
};
use serde_json::Value;

use crate::{
    keys::{key_name, moment, name, secret, subject},
    records::sign,
};

/// The most that a dossier holds.
const DOSSIER_BYTES_MAX: usize = 1 << 20;

/// The validators of a ledger; a quorum of them, the first ones, sign its heads.
#[derive(Clone, Copy, Debug)]
pub struct Validators {
    /// The name of the log.
    pub origin: &'static str,
    /// What stands between that name and a validator's in the name of a cosigning key.
    pub folder: &'static str,
    /// The names of the validators.
    pub names: &'static [&'static str],
    /// When they sign.
    pub at: &'static str,
}

impl Validators {
    /// The validators of the vectors in `tests/vectors`.
    pub const fn of_vectors(names: &'static [&'static str]) -> Self {
        Self { origin: "plenary.example/ledger", folder: "/validator/", names, at: "2019-01-01T00:00:00Z" }
    }

    /// The name of a validator's cosigning key.
    pub fn cosigner(&self, validator: &str) -> KeyName {
        key_name(&format!("{}{}{validator}", self.origin, self.folder))
    }

    /// The policy that names them.
    pub fn policy(&self) -> Policy {
        let seat = |validator: &&str| Seat {
            name: (*validator).to_owned(),
            log: LogKey::of(key_name(self.origin), &secret(&format!("{validator}/log"))),
            cosigner: CosignerKey::of(self.cosigner(validator), &secret(&format!("{validator}/cosigner"))),
            url: None,
        };
        Policy::new(self.names.iter().map(seat).collect()).unwrap()
    }

    /// The genesis of their ledger.
    pub fn genesis(&self) -> Genesis {
        let seat = |validator: &&str| GenesisValidator {
            name: name(validator),
            organization: name(validator),
            key: ValidatorKey::of(&secret(&format!("{validator}/validator"))),
            peer: secret(&format!("{validator}/peer")).verifying_key().to_bytes(),
        };
        let authority =
            |who: &str, role: &str| Authority { who: name(who), role: name(role), key: MemberKey::of(&secret(who)) };
        Genesis {
            authorities: vec![authority("tsag", "parent"), authority("tsb", "secretariat")],
            clock: Clock::Replay,
            grace_s: 600,
            heartbeat_s: 600,
            notice: Some("made for tests; its keys are public".into()),
            origin: self.origin.into(),
            policy: self.policy().to_string(),
            time: moment("2017-05-01T00:00:00Z"),
            validators: self.names.iter().map(seat).collect(),
        }
    }

    /// The same where one organisation runs all of them, and each signs blocks with the key of its name.
    pub fn genesis_of(&self, organization: &str) -> Genesis {
        let mut genesis = self.genesis();
        for (validator, text) in genesis.validators.iter_mut().zip(self.names) {
            validator.organization = name(organization);
            validator.key = ValidatorKey::of(&secret(text));
        }
        genesis
    }

    /// A validator's signature over the body of a checkpoint.
    pub fn cosign(&self, validator: &str, body: &str) -> Cosignature {
        let secret = secret(&format!("{validator}/cosigner"));
        Cosignature::sign(&self.cosigner(validator), &secret, moment(self.at), body)
    }

    /// A head that a quorum of them has signed.
    pub fn sign(&self, head: TreeHead) -> Checkpoint {
        self.sign_with(&format!("{}/log", self.names[0]), head)
    }

    /// The same with another key for the log's own line.
    pub fn sign_with(&self, log: &str, head: TreeHead) -> Checkpoint {
        let origin = key_name(self.origin);
        let body = checkpoint::body(&origin, &head);
        let quorum = self.names.iter().take(plenary_core::policy::quorum_of(self.names.len()));
        Checkpoint {
            log: LogSignature::sign(&origin, &secret(log), &body),
            cosignatures: quorum.map(|validator| self.cosign(validator, &body)).collect(),
            origin,
            head,
        }
    }
}

/// A ledger.
#[derive(Clone, Debug)]
pub struct Ledger {
    /// What it is founded on.
    pub ledger: execute::Ledger,
    /// What it is after its last block.
    pub memory: Memory,
    /// Who signs its heads.
    pub validators: Validators,
}

impl Ledger {
    /// The ledger of these validators.
    pub fn found(validators: Validators) -> Self {
        Self::of(&validators.genesis(), validators)
    }

    /// A ledger with this genesis.
    pub fn of(genesis: &Genesis, validators: Validators) -> Self {
        let ledger = execute::Ledger::found(&genesis.to_line().unwrap()).unwrap();
        let memory = Memory::founded(&ledger).unwrap();
        Self { ledger, memory, validators }
    }

    /// The ledger that goes on with this log under other validators; `survivor` is one of these.
    pub fn continued(self, survivor: &str, validators: Validators) -> Self {
        let head = self.memory.head;
        let last = Predecessor {
            ledger: self.ledger.id(),
            height: head.height,
            size: head.log.size,
            checkpoint: self.checkpoint(),
        };
        let genesis = Genesis { authorities: Vec::new(), ..validators.genesis() };
        let line = self.ledger.continuation(last).to_line(&genesis).unwrap();
        let signer = Signer { role: name("validator"), who: name(survivor) };
        let record = LedgerContinue::record(&line, signer, head.time.plus_ms(1));
        let record = record.sign([&secret(&format!("{survivor}/validator"))]).unwrap().verify().unwrap();
        let mut ledger = Self { ledger: execute::Ledger::found(&line).unwrap(), validators, ..self };
        ledger.append(&record).unwrap_or_else(|refusal| panic!("{refusal}"));
        ledger
    }

    /// Closes a block with a record; gives what it changes.
    pub fn append(&mut self, record: &VerifiedRecord) -> Result<Delta, Refusal> {
        let proposer = self.ledger.genesis().validators[0].key;
        let proposal = execute::propose(&self.ledger, &self.memory, proposer, Moment::LAST, &[record]).unwrap();
        if let Some((_, refusal)) = proposal.refused.into_iter().next() {
            return Err(refusal);
        }
        let (_, delta) = proposal.block.unwrap();
        self.memory.take(delta.clone());
        Ok(delta)
    }

    /// Signs a record and closes a block with it; gives its id. Each signer is a role, a name, and whose key it is.
    pub fn take(&mut self, at: &str, record_type: &str, signers: &[(&str, &str, &str)], body: Value) -> Digest {
        let file = sign(self.ledger.id(), at, record_type, signers, body);
        let (id, record) = (file.id(), file.verify().unwrap());
        self.append(&record).unwrap_or_else(|refusal| panic!("{record_type}: {refusal}"));
        id
    }

    /// The checkpoint of its last block.
    pub fn checkpoint(&self) -> Checkpoint {
        self.validators.sign(self.memory.head.log)
    }

    /// The dossier of a subject, as a node makes it.
    pub fn dossier(&self, of: &str, since: Option<&Checkpoint>) -> Dossier<'static> {
        let of = subject(of);
        self.assemble(self.gather(&of).unwrap(), &of, since)
    }

    /// What the dossier of a subject holds; none where the ledger knows of no such subject.
    pub fn gather(&self, of: &Subject) -> Option<Gathered> {
        gather(&self.ledger, of, self, DOSSIER_BYTES_MAX).ok()
    }

    /// A dossier of these entries, whatever they are.
    pub fn assemble(&self, gathered: Gathered, of: &Subject, since: Option<&Checkpoint>) -> Dossier<'static> {
        let older = since.map(|older| (older.to_string().into_bytes(), older.head.size));
        let about = About { ledger: self.ledger.id(), subject: of.clone() };
        gathered.into_dossier(about, &self.memory, self.checkpoint().to_string().into_bytes(), older).unwrap()
    }
}

impl Chains for Ledger {
    type Error = !;

    fn chain(&self, subject: &Subject) -> Result<Vec<u64>, !> {
        let names = |(index, entry): &(u64, &Vec<u8>)| match index {
            0 => founding_subjects(self.ledger.founding()).contains(subject),
            _ => subjects(entry).contains(subject),
        };
        Ok((0..).zip(&self.memory.entries).filter(names).map(|(index, _)| index).collect())
    }

    fn entry(&self, index: u64) -> Result<Vec<u8>, !> {
        Ok(self.memory.entries[usize::try_from(index).unwrap()].clone())
    }
}

/// The subjects that an entry is about: none for a seal.
pub fn subjects(entry: &[u8]) -> Vec<Subject> {
    let outcome = RecordEntry::split(entry).and_then(|entry| Outcome::from_line(entry.outcome).ok());
    outcome.map_or_default(|outcome| outcome.subjects)
}
