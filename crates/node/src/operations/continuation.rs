//! Continuing a ledger whose validators are gone for good, from the home of one node.
//!
//! Everything that a quorum decided goes on, also blocks after the last signed
//! head: each has its certificate. What was proposed and not decided does not.
//! The home is read, and stays as it is; what comes out is a backup of another
//! ledger, which begins where this one ends.

use std::fs;

use plenary_consensus::{
    CommitCertificate, Round,
    journal::{Entry, Owner},
};
use plenary_core::{Checkpoint, Continuation, Height, Moment, Name, Predecessor, RecordFile, Signer, ValidatorKey};
use plenary_procedure::{
    execute::{self, Ledger},
    validators::continuation::LedgerContinue,
};
use plenary_store::Store;

use crate::{
    config::Config,
    error::NodeError,
    home::{Home, HomeLock, Keys, journal::JournalFile},
    node::block_messages::{ANSWER_BYTES_MAX, Answer},
    opening::rebuild::{Listener, rebuild},
    operations::backup::{Backup, BackupError, write_log},
    validators::Schedule,
};

/// What a stopped node has of a ledger that another one shall continue.
pub struct Remains {
    home: Home,
    /// Keeps a node from starting there meanwhile.
    _alone: HomeLock,
    store: Store,
    keys: Keys,
    last: Predecessor,
}

impl Remains {
    /// Reads the home of a stopped node.
    ///
    /// A ledger that an earlier version has stored is first made anew, of which `told` hears.
    pub fn read(home: &Home, told: Listener<'_>) -> Result<Self, BackupError> {
        // Without a ledger nothing is to be made there.
        let path = home.data();
        fs::metadata(&path).map_err(|error| BackupError::Io { path, error })?;
        let alone = home.lock()?;
        rebuild(home, told)?;
        let (keys, store) = (home.keys()?, Store::open(&home.data())?);
        let signed = store.view()?.latest_checkpoint()?.ok_or(BackupError::Unsigned)?;
        let text = String::from_utf8_lossy(&signed.text).into_owned();
        let checkpoint = Checkpoint::parse(&text).map_err(|error| BackupError::Head(error.to_string()))?;
        let (ledger, head) = (store.ledger().id(), store.head());
        let last = Predecessor { ledger, height: head.height, size: head.log.size, checkpoint };
        Ok(Self { home: home.clone(), _alone: alone, store, keys, last })
    }

    /// The ledger that ends here.
    pub fn ledger(&self) -> &Ledger {
        self.store.ledger()
    }

    /// What the genesis line of the next ledger says of this one.
    pub fn continuation(&self) -> Continuation {
        self.ledger().continuation(self.last.clone())
    }

    /// The records that validators had proposed for the next block, as far as this node has noted them.
    ///
    /// They are not on the ledger, so their signers must sign them again for the next one.
    pub fn undecided(&self) -> Vec<RecordFile> {
        let owner = Owner { ledger: self.last.ledger, validator: ValidatorKey::of(&self.keys.validator) };
        let height = self.last.height.next().unwrap_or(Height::LAST);
        // Without a sound journal there is nothing to tell.
        let journal = JournalFile::open(&self.home.journal(), owner, height);
        let entries = journal.map_or_default(|opened| opened.entries);
        let mut found: Vec<RecordFile> = Vec::new();
        for entry in &entries {
            let (Entry::Proposal(proposal) | Entry::Withheld(proposal)) = entry else { continue };
            let files = proposal.block.records.iter().filter_map(|bytes| RecordFile::parse(bytes).ok());
            for file in files {
                if found.iter().all(|known| known.id() != file.id()) {
                    found.push(file);
                }
            }
        }
        found
    }

    /// Writes the log that the ledger of `line` begins with, as a backup; the home stays as it is.
    pub fn hand_over(&self, line: &[u8], now: Moment, to: &Backup) -> Result<(), BackupError> {
        let begins = self.first_block(line, now)?;
        to.begin(line, |out| write_log(&self.store, Some(&begins), out))
    }

    /// Closes the home, and leaves it to its owner as it was.
    pub fn close(self) -> Result<(), BackupError> {
        let Self { home, store, .. } = self;
        drop(store);
        Ok(home.take_over_data()?)
    }

    /// The block that holds the record with which the next ledger begins. Nobody decides it: its validators have yet
    /// to meet, so its certificate has no signatures.
    fn first_block(&self, line: &[u8], now: Moment) -> Result<Answer, BackupError> {
        let path = self.home.genesis();
        let ledger = Ledger::found(line).map_err(|error| NodeError::Genesis { path, error })?;
        let record = LedgerContinue::record(line, self.signer()?, now).sign([&self.keys.validator]);
        let record = record.and_then(RecordFile::verify).map_err(|error| BackupError::Refused(error.to_string()))?;
        let proposer = ledger.genesis().validators.first().ok_or(NodeError::Founding("it has no validators"))?.key;
        let view = self.store.view()?;
        let proposal = execute::propose(&ledger, &view, proposer, now, &[&record]);
        let proposal = proposal.map_err(NodeError::from_execute)?;
        if let Some((_, refusal)) = proposal.refused.first() {
            return Err(BackupError::Refused(refusal.to_string()));
        }
        let (block, _) = proposal.block.ok_or(NodeError::Unsound("its last block cannot be followed"))?;
        let (height, id) = (block.header.height, block.id());
        let certificate = CommitCertificate { height, round: Round::FIRST, block: id, signatures: Vec::new() };
        let encoded = block.encode().and_then(|block| Ok((block, certificate.encode()?)));
        let (block, certificate) = encoded.map_err(|error| BackupError::Refused(error.to_string()))?;
        let mut begins = Answer::default();
        begins.push(block, certificate, ANSWER_BYTES_MAX);
        Ok(begins)
    }

    /// Who says that the ledger goes on: the validator whose home this is, or a node without a seat, by its name if
    /// its settings are still there.
    fn signer(&self) -> Result<Signer, BackupError> {
        let schedule = Schedule::read(&self.store.view()?)?;
        let seat = schedule.current.seat(&ValidatorKey::of(&self.keys.validator));
        let (role, who) = match seat {
            Some(seat) => ("validator", Some(seat.validator.name.clone())),
            None => {
                let config = Config::read(self.home.path()).ok();
                ("new-key", config.and_then(|config| Name::parse(&config.name)).or_else(|| Name::parse("observer")))
            }
        };
        let signer = Name::parse(role).zip(who).map(|(role, who)| Signer { role, who });
        Ok(signer.ok_or(NodeError::Unsound("the node has no name that a record can have"))?)
    }
}
