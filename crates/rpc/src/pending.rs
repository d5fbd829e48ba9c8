//! Records that wait for a further signature, which nodes keep beside the ledger for those who have to sign.
//!
//! Each carries its own authority: the signatures so far, or the first signer's word that it is to be deleted. So a
//! node judges what another one hands it as it judges a member's, and nodes need not agree on them.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use plenary_core::{Digest, Moment, PartialError, PartialRecord, Signature};
use plenary_procedure::{
    preview::Unsigned,
    record::Capacity,
    values::{Document, Text, document},
};
use serde::{Deserialize, Serialize};

use crate::{challenge::Requester, fault::Fault, limits, methods::ledger::preview, reason::Reason, view::View};

/// What the first signer's word is made for, that a record is to be deleted.
pub const RECALL_NAMESPACE: &str = "plenary-recall";

/// How far a record has come that was deleted: further than by any number of signatures.
pub const RECALLED: u8 = u8::MAX;

/// How far a signer's clock may be ahead, in milliseconds.
const AHEAD_MS: u64 = 10 * 60 * 1_000;

/// The text with which the first signer has a record deleted.
pub fn recall_text(id: &Digest) -> String {
    format!("{RECALL_NAMESPACE}/v1\nrecord {id}\n")
}

/// The first one to have signed with a key that the ledger knows as theirs; anybody can make a new one.
pub fn first_signer(partial: &PartialRecord) -> Option<Requester> {
    let (record, new) = (partial.record(), [Capacity::NewKey, Capacity::NewSpare].map(Capacity::as_str));
    let signer =
        record.signers.iter().take(partial.keys().len()).find(|signer| !new.contains(&signer.role.as_str()))?;
    Some(Requester::of(signer, record.group.as_ref()))
}

/// What is kept under a record's id, as its file holds it.
#[derive(Deserialize, Serialize)]
struct Kept {
    first_signer: String,
    expires: Text<Moment>,
    /// The record as far as it is signed, or the signature that had it deleted.
    text: String,
    #[serde(skip)]
    record: Option<Arc<PartialRecord>>,
}

impl Kept {
    fn progress(&self) -> u8 {
        self.record.as_ref().and_then(|record| u8::try_from(record.keys().len()).ok()).unwrap_or(RECALLED)
    }
}

/// The pending records of one node.
pub struct PendingRecords {
    folder: PathBuf,
    kept: Mutex<BTreeMap<Digest, Kept>>,
}

impl PendingRecords {
    /// Reads those in `folder`, which is made with the first. One that cannot be read comes from another node again.
    pub fn open(folder: &Path) -> Self {
        let read = |entry: io::Result<fs::DirEntry>| {
            let path = entry.ok()?.path();
            let kept: Kept = serde_json::from_slice(&fs::read(&path).ok()?).ok()?;
            let record = PartialRecord::parse(kept.text.as_bytes()).ok().map(Arc::new);
            let is_sound = record.is_some() || Signature::parse(&kept.text, RECALL_NAMESPACE).is_ok();
            Some((Digest::from_hex(path.file_name()?.to_str()?).filter(|_| is_sound)?, Kept { record, ..kept }))
        };
        let kept = fs::read_dir(folder).into_iter().flatten().filter_map(read).collect();
        Self { folder: folder.to_owned(), kept: Mutex::new(kept) }
    }

    /// Keeps a record that the rules would take once the others have signed as well.
    pub fn deposit(&self, text: &str, view: &dyn View) -> Result<(), Fault> {
        let partial = PartialRecord::parse(text.as_bytes())?;
        let (id, record, now) = (partial.id(), partial.record(), view.now());
        let wrong = |message| Fault::new(Reason::MALFORMED_RECORD, message);
        let first_signer =
            first_signer(&partial).ok_or_else(|| wrong("no member has signed the record yet"))?.to_string();
        if partial.next_signer().is_none() || view.record_index(&id)?.is_some() {
            return Err(wrong("the record waits for no signature"));
        }
        if record.expires < now || now.plus_ms(AHEAD_MS) < record.signed {
            return Err(wrong("the record has expired, or says that it is signed in the future"));
        }
        let keys = partial.keys().iter().cloned().enumerate().collect();
        if let Some(refusal) = preview::judge(view, Unsigned { record, id, keys })?.refusal {
            return Err(Fault { code: refusal.code, data: Box::new(refusal.data) });
        }
        let new = Kept {
            first_signer,
            expires: Text(record.expires),
            text: text.to_owned(),
            record: Some(Arc::new(partial)),
        };
        let mut kept = self.current(view)?;
        let own = kept.values().filter(|it| it.first_signer == new.first_signer && it.record.is_some()).count();
        match kept.get(&id).map(Kept::progress) {
            Some(RECALLED) => Err(wrong("its first signer has had the record deleted")),
            Some(progress) if new.progress() <= progress => Ok(()),
            None if limits::PENDING_PER_MEMBER_MAX <= own || limits::PENDING_MAX <= kept.len() => Err(Fault::new(
                Reason::TOO_MANY_PENDING,
                format!("{own} records of this signer wait, and no more are kept"),
            )),
            Some(_) | None => self.keep(&mut kept, id, new),
        }
    }

    /// Deletes a record whose first signer has signed its `recall_text`.
    pub fn recall(&self, id: Digest, armour: &str, view: &dyn View) -> Result<(), Fault> {
        // Nobody else learns whether there is such a record.
        let unknown =
            || Fault::new(Reason::NO_SUCH_RECORD, "no record with this id waits here that this signer has begun");
        let signature = Signature::parse(armour, RECALL_NAMESPACE).map_err(|_| unknown())?;
        signature.verify(recall_text(&id).as_bytes(), RECALL_NAMESPACE).map_err(|_| unknown())?;
        let mut kept = self.lock();
        let (first_signer, expires) =
            kept.get(&id).map(|it| (it.first_signer.clone(), it.expires)).ok_or_else(unknown)?;
        if !Requester::parse(&first_signer).ok_or_else(unknown)?.has(signature.key(), view)? {
            return Err(unknown());
        }
        let own = || kept.iter().filter(|(_, it)| it.first_signer == first_signer && it.record.is_none());
        let oldest =
            own().min_by_key(|(_, it)| it.expires).filter(|_| limits::RECALLED_PER_MEMBER_MAX <= own().count());
        if let Some(oldest) = oldest.map(|(id, _)| *id) {
            self.forget(&mut kept, &oldest);
        }
        self.keep(&mut kept, id, Kept { first_signer, expires, text: armour.to_owned(), record: None })
    }

    /// Those that name `reader` among their signers.
    pub fn of(&self, reader: &Requester, view: &dyn View) -> Result<Vec<Arc<PartialRecord>>, Fault> {
        let is_theirs = |partial: &Arc<PartialRecord>| {
            let record = partial.record();
            record.signers.iter().any(|signer| Requester::of(signer, record.group.as_ref()) == *reader)
        };
        Ok(self.current(view)?.values().filter_map(|it| it.record.clone()).filter(is_theirs).collect())
    }

    /// The files that they name, which are kept as long as they are.
    pub fn documents(&self) -> Vec<Document> {
        let kept = self.lock();
        kept.values().filter_map(|it| it.record.as_ref()).flat_map(|it| document::named(&it.record().body)).collect()
    }

    /// For other nodes: how many have signed each, or that it was `RECALLED`.
    pub fn progress(&self, view: &dyn View) -> Result<BTreeMap<Digest, u8>, Fault> {
        Ok(self.current(view)?.iter().map(|(id, kept)| (*id, kept.progress())).collect())
    }

    /// For other nodes: what was deposited under an id, or what recalled it.
    pub fn text(&self, id: &Digest) -> Option<String> {
        self.lock().get(id).map(|kept| kept.text.clone())
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Digest, Kept>> {
        self.kept.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// All but those that have expired or are in the ledger, which are deleted.
    fn current(&self, view: &dyn View) -> Result<MutexGuard<'_, BTreeMap<Digest, Kept>>, Fault> {
        let (mut kept, now) = (self.lock(), view.now());
        for (id, expires) in kept.iter().map(|(id, it)| (*id, it.expires.0)).collect::<Vec<_>>() {
            if expires < now || view.record_index(&id)?.is_some() {
                self.forget(&mut kept, &id);
            }
        }
        Ok(kept)
    }

    fn keep(&self, kept: &mut BTreeMap<Digest, Kept>, id: Digest, new: Kept) -> Result<(), Fault> {
        let write = || {
            let partial = self.folder.join("partial");
            fs::create_dir_all(&self.folder)?;
            fs::write(&partial, serde_json::to_vec(&new)?)?;
            File::open(&partial)?.sync_all()?;
            fs::rename(partial, self.folder.join(id.to_hex()))?;
            [self.folder.clone(), self.folder.join("..")].iter().try_for_each(|folder| File::open(folder)?.sync_all())
        };
        write().map_err(|error| {
            Fault::new(Reason::INTERNAL, format!("the node's disk does not take the record: {error}"))
        })?;
        kept.insert(id, new);
        Ok(())
    }

    fn forget(&self, kept: &mut BTreeMap<Digest, Kept>, id: &Digest) {
        kept.remove(id);
        // What stays on the disk is forgotten again after the next start.
        drop(fs::remove_file(self.folder.join(id.to_hex())));
    }
}

impl From<PartialError> for Fault {
    fn from(error: PartialError) -> Self {
        match error {
            PartialError::Record(error) => error.into(),
            PartialError::SignedTwice(_) | PartialError::Missing(_) => {
                Self::new(Reason::MALFORMED_RECORD, error.to_string())
            }
        }
    }
}
