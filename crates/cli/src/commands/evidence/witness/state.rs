//! What a witness must not forget: its key, the ledger that it trusts, and the last head that it cosigned.
//!
//! ```text
//! keys/witness          the private key, which only its owner can read (OpenSSH)
//! witness.vkey          its name and public half (C2SP signed-note)
//! head                  the last head that it cosigned, lasting before the cosignature leaves
//! genesis               the ledger that it trusts, from the first head on
//! epochs/0001.entry     a change of validators that it has followed …
//! epochs/0001.proof     … and its proof; so for every change
//! evidence/             two heads that contradict each other, if it was ever shown any
//! lock                  keeps a second process out
//! ```

use std::{
    io,
    path::{Path, PathBuf},
};

use ed25519_dalek::SigningKey;
use plenary_core::{Checkpoint, Cosignature, CosignerKey, Genesis, KeyName, Moment};
use plenary_node::home::{Home, HomeLock, keyfile};
use plenary_verifier::checks::{self, TrustedGenesis};

use crate::{
    client::{anchors, session::Session},
    commands::{
        nodes::keys,
        verify::{epochs::Epochs, fork::SignedHead, unverified::Unverified},
    },
    files::read_file,
    problem::Problem,
    submission::receipt_folder::{ProvenEntry, ReceiptFolder},
};

/// The name of the key's file.
const KEY: &str = "witness";

/// The largest file of a home that is read, in bytes: a genesis line.
const BYTES_MAX: usize = 65_536;

/// What `head` says of a key that has cosigned nothing; a missing file says nothing.
const NO_HEAD: &str = "no head was cosigned yet\n";

/// The state of a witness, locked against other processes.
pub struct WitnessState {
    home: Home,
    secret: SigningKey,
    /// Its name and public half.
    pub key: CosignerKey,
    /// The ledger.
    pub trusted: TrustedGenesis,
    /// The changes of validators so far.
    pub epochs: Epochs,
    /// The last head that it cosigned, with the lines of validators alone.
    pub last: Option<SignedHead>,
    _lock: HomeLock,
}

impl WitnessState {
    /// Makes a witness with a new key, which knows no ledger yet.
    pub fn create(home: &Home, name: KeyName) -> Result<CosignerKey, Problem> {
        std::fs::create_dir_all(home.path()).map_err(|error| Problem::file(home.path(), error))?;
        let _lock = home.lock()?;
        if home.key(KEY).exists() {
            return Err(Problem::FileExists { path: home.key(KEY) });
        }
        let secret = keys::new_key()?;
        let key = CosignerKey::of(name, &secret);
        // The key comes last: without the head that it starts from it is of no use.
        for (file, text) in [("head", NO_HEAD.to_owned()), ("witness.vkey", format!("{key}\n"))] {
            home.write(&home.path().join(file), text.as_bytes())?;
        }
        let path = home.key(KEY);
        let folder = path.parent().unwrap_or(&path);
        std::fs::create_dir_all(folder).map_err(|error| Problem::file(folder, error))?;
        keyfile::create(&path, &secret)?;
        Ok(key)
    }

    /// Opens the state. A new witness takes the ledger of the node, which must be a trusted one.
    pub fn open(home: Home, anchor: Option<&str>, session: &Session<'_>) -> Result<Self, Unverified> {
        let secret = keyfile::read(&home.key(KEY)).map_err(Problem::from)?;
        let lock = home.lock().map_err(Problem::from)?;
        let key = key(&home, &secret)?;
        let head = read_text(&home.path().join("head"));
        let has_cosigned = head != NO_HEAD;
        let trusted = if home.genesis().exists() || has_cosigned {
            let line = read_file(&home.genesis(), BYTES_MAX)?;
            checks::genesis_is_trusted(&line, Some(Genesis::ledger(&line))).map_err(Unverified::Gap)?
        } else {
            let line = session.genesis()?.line.as_bytes();
            let anchor = anchors::choose(anchor, session.machine, Genesis::ledger(line))?;
            let trusted = checks::genesis_is_trusted(line, anchor).map_err(Unverified::Gap)?;
            home.write(&home.genesis(), line).map_err(Problem::from)?;
            trusted
        };
        let changes = ReceiptFolder::at(home.path().to_path_buf()).epochs()?;
        let epochs = Epochs::follow(&trusted, changes)?;
        let last = if has_cosigned { Some(last(&home, &head, &epochs)?) } else { None };
        Ok(Self { home, secret, key, trusted, epochs, last, _lock: lock })
    }

    /// The size that it has cosigned last; 0 if it has cosigned nothing.
    pub fn size(&self) -> u64 {
        self.last.as_ref().map_or(0, |last| last.checkpoint.head.size)
    }

    /// Cosigns a head that extends the last one; the head is on the disk before the signature exists.
    ///
    /// `epochs` leads to its validators, where they are not known yet.
    pub fn cosign(&mut self, head: &Checkpoint, epochs: Option<Epochs>, now: Moment) -> Result<Cosignature, Problem> {
        if let Some(epochs) = epochs.filter(|new| self.epochs.changes.len() <= new.changes.len()) {
            self.learn(&epochs.changes)?;
            self.epochs = epochs;
        }
        if self.last.as_ref().is_none_or(|last| last.checkpoint.head != head.head) {
            self.home.write(&self.home.path().join("head"), head.to_string().as_bytes())?;
            self.last = Some(SignedHead { from: BEFORE.to_owned(), checkpoint: head.clone() });
        }
        Ok(Cosignature::sign(self.key.name(), &self.secret, now, &head.body()))
    }

    /// Writes new changes of validators to the disk.
    fn learn(&self, changes: &[ProvenEntry]) -> Result<(), Problem> {
        let known = &self.epochs.changes;
        let new = changes.iter().enumerate().filter(|(at, change)| known.get(*at) != Some(*change));
        for (at, (entry, proof)) in new {
            let number = at.saturating_add(1);
            for (ending, bytes) in [("entry", entry), ("proof", proof)] {
                let path = self.home.path().join(format!("epochs/{number:04}.{ending}"));
                self.home.write(&path, bytes)?;
            }
        }
        Ok(())
    }

    /// The folder for the evidence of a fork.
    pub fn evidence(&self) -> PathBuf {
        self.home.path().join("evidence")
    }
}

/// Where the last head comes from.
const BEFORE: &str = "cosigned before";

/// The last head, which validators must have signed: a damaged one says nothing of what was cosigned.
fn last(home: &Home, text: &str, epochs: &Epochs) -> Result<SignedHead, Problem> {
    let head = Checkpoint::parse(text).ok().and_then(|head| epochs.of_validators(&head));
    let why = "it holds no head that a quorum signed, so what was cosigned before is not known; \
        begin a new witness with a new key in another home: plenary witness init";
    let (_, checkpoint) = head.ok_or_else(|| damaged(&home.path().join("head"), why))?;
    Ok(SignedHead { from: BEFORE.to_owned(), checkpoint })
}

/// The name and public half, which must be those of the private half.
fn key(home: &Home, secret: &SigningKey) -> Result<CosignerKey, Problem> {
    let path = home.path().join("witness.vkey");
    let text = read_text(&path);
    let key = CosignerKey::parse(text.trim_end()).ok().filter(|key| *key.public() == secret.verifying_key().to_bytes());
    key.ok_or_else(|| damaged(&path, "it is not the public half of keys/witness; restore it from a backup"))
}

/// A file's text; nothing if it is missing or no text.
fn read_text(path: &Path) -> String {
    read_file(path, BYTES_MAX).ok().and_then(|bytes| String::from_utf8(bytes).ok()).unwrap_or_default()
}

fn damaged(path: &Path, why: &str) -> Problem {
    Problem::file(path, io::Error::new(io::ErrorKind::InvalidData, why))
}
