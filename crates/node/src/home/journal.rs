//! The signer's guard and journal on disk: one preallocated file.
//!
//! What is written where is `plenary_consensus::journal`'s; here is the IO. A
//! failed write or sync is final: the caller stops the node.
//!
//! A validator whose journal is missing, damaged or older than its store
//! observes and says so; it never starts to vote. One whose store is older than
//! its journal fetches the missing blocks first (`node/rejoining.rs`).

use std::{
    fmt,
    fs::{self, File, OpenOptions},
    io,
    os::unix::fs::FileExt as _,
    path::{Path, PathBuf},
};

use plenary_consensus::journal::{self, Entry, JournalError, Owner, Write, Writer};
use plenary_core::{Digest, Height, TreeHead, ValidatorKey};
use plenary_procedure::execute::Head;
use prometheus_client::metrics::histogram::Histogram;
use rustix::fs::{Advice, fadvise};
use thiserror::Error;
use tokio::time::Instant;

use crate::home::{hand_over, sync_parent};

/// The size of a new file, and by how much it grows when it is full. It holds
/// one height; only many rounds with large blocks fill it.
const FILE_BYTES: u64 = 64 * 1_048_576;

/// The largest size of the file.
const FILE_BYTES_MAX: u64 = 16 * FILE_BYTES;

/// Why the journal cannot be used.
#[derive(Debug, Error)]
pub enum JournalFileError {
    /// The file cannot be read or written.
    #[error("the journal {path} cannot be used: {error}\n  do: check the path, its permissions and the disk", path = path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// Without it this validator could contradict what it has signed.
    #[error("the journal {path}: {loss}\n  do: put no old journal back; plenary validators prepare --new-key makes a new key with a journal, and before a node has joined a ledger, plenary init in another folder does", path = path.display())]
    Lost {
        /// The file.
        path: PathBuf,
        /// What is wrong.
        loss: Loss,
    },
    /// The journal is sound, and something does not go into it.
    #[error("the journal {path}: {error}\n  do: keep the journal, which knows what this key has signed, and start the node again", path = path.display())]
    Unwritten {
        /// The file.
        path: PathBuf,
        /// Why not.
        error: JournalError,
    },
}

/// What keeps a validator from knowing what it has signed.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub enum Loss {
    /// There is no file.
    #[error("it is missing")]
    Missing,
    /// It was put aside, since its key had signed what it does not know.
    #[error("it was put aside when its key had signed elsewhere, as from a copy of this home")]
    Silenced,
    /// The file is of an earlier block than the ledger.
    #[error("it is older than the ledger in the store")]
    Stale,
    /// The file's content is not what it must be.
    #[error(transparent)]
    Content(#[from] JournalError),
}

/// How far a journal is ahead of the store beside it, which has lost what was committed.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Lead {
    /// Something was signed at this height, so every height before it was committed.
    Height(Height),
    /// A head of so many entries was cosigned.
    Entries(u64),
}

impl Lead {
    /// Whether a store that ends with `head` has come to where the journal is.
    pub(crate) fn is_made_up(self, head: &Head) -> bool {
        match self {
            Self::Height(height) => head.height.next().is_none_or(|next| height <= next),
            Self::Entries(size) => size <= head.log.size,
        }
    }
}

impl fmt::Display for Lead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Height(height) => write!(f, "up to block {}", height.previous().unwrap_or(*height)),
            Self::Entries(size) => write!(f, "up to {size} entries"),
        }
    }
}

/// An open journal.
pub struct JournalFile {
    path: PathBuf,
    file: File,
    writer: Writer,
    /// The frames since the last sync. Nothing depends on them before the next, which writes them at once.
    held: Option<Write>,
    /// Whether the journal may hold what is not on the disk: appended since the last sync, or left in the page cache by
    /// an earlier process.
    unsynced: bool,
    /// The same of the guard alone.
    unsynced_guard: bool,
    /// The head that the guard holds.
    noted: Option<TreeHead>,
    /// How long its syncs took, where somebody wants to know.
    syncs: Option<Histogram>,
}

/// A journal as it was found.
pub struct Opened {
    /// The file.
    pub file: JournalFile,
    /// What it holds of the height that is to be decided.
    pub entries: Vec<Entry>,
    /// The last head that was cosigned.
    pub cosigned: Option<TreeHead>,
}

impl JournalFile {
    /// Makes the journal of a new validator; an existing file stays as it is.
    pub fn create(path: &Path, ledger: Digest, validator: ValidatorKey) -> Result<(), JournalFileError> {
        let io = |error| JournalFileError::Io { path: path.to_path_buf(), error };
        let head = journal::blank(Owner { ledger, validator }).map_err(|error| unwritten(path, error))?;
        let file = OpenOptions::new().write(true).create_new(true).open(path).map_err(io)?;
        let write = || {
            fill(&file, 0, FILE_BYTES)?;
            file.write_all_at(&head, 0)?;
            hand_over(path)?;
            file.sync_all().and_then(|()| sync_parent(path))
        };
        // Half of a new journal would be taken for a damaged one, whose key may have signed anything.
        write().inspect_err(|_| drop(fs::remove_file(path))).map_err(io)
    }

    /// Makes the journal that a key is born with, when its ledger is not known yet.
    ///
    /// Later there is no making one: a key without a journal may have signed anything.
    pub fn begin(path: &Path, validator: ValidatorKey) -> Result<(), JournalFileError> {
        Self::create(path, Digest::ZERO, validator)
    }

    /// Gives the journal that a key was born with to its ledger; one that has it already stays as it is.
    pub fn assign(path: &Path, ledger: Digest, validator: ValidatorKey) -> Result<(), JournalFileError> {
        // The owner of a journal does not depend on how far the ledger is.
        let open = |ledger| Self::open(path, Owner { ledger, validator }, Height::LAST);
        match open(ledger) {
            Err(JournalFileError::Lost { loss: Loss::Content(JournalError::Foreign(_)), .. }) => {
                open(Digest::ZERO)?;
                let partial = path.with_extension("partial");
                let io = |error| JournalFileError::Io { path: path.to_path_buf(), error };
                if partial.exists() {
                    fs::remove_file(&partial).map_err(io)?;
                }
                Self::create(&partial, ledger, validator)?;
                fs::rename(&partial, path).and_then(|()| sync_parent(path)).map_err(io)
            }
            opened => opened.map(drop),
        }
    }

    /// Opens the journal of `owner`, which is about to decide `height`.
    pub fn open(path: &Path, owner: Owner, height: Height) -> Result<Opened, JournalFileError> {
        let io = |error| JournalFileError::Io { path: path.to_path_buf(), error };
        let opened = OpenOptions::new().read(true).write(true).open(path);
        let file = match opened {
            Ok(file) => file,
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Err(lost(path, if silenced(path).exists() { Loss::Silenced } else { Loss::Missing }));
            }
            Err(error) => return Err(io(error)),
        };
        let size = file.metadata().map_err(io)?.len().min(FILE_BYTES_MAX);
        let mut bytes = vec![0; usize::try_from(size).unwrap_or_default()];
        file.read_exact_at(&mut bytes, 0).map_err(io)?;
        leave_cache(&file);
        let recovered = journal::recover(&bytes, owner, height).map_err(|error| lost(path, error))?;
        let file = Self {
            path: path.to_path_buf(),
            file,
            writer: recovered.writer,
            held: None,
            unsynced: true,
            unsynced_guard: true,
            noted: recovered.cosigned,
            syncs: None,
        };
        Ok(Opened { file, entries: recovered.entries, cosigned: recovered.cosigned })
    }

    /// The same journal, which counts in `syncs` the seconds that each sync takes.
    pub(crate) fn timed_by(self, syncs: Histogram) -> Self {
        Self { syncs: Some(syncs), ..self }
    }

    /// Appends an entry; it counts once `sync` has returned.
    pub fn append(&mut self, height: Height, entry: &Entry) -> Result<(), JournalFileError> {
        let write = match self.writer.append(height, entry) {
            Err(JournalError::Full) => {
                self.grow()?;
                self.writer.append(height, entry)
            }
            written => written,
        };
        let write = write.map_err(|error| unwritten(&self.path, error))?;
        self.held = Some(joined(self.held.take(), write));
        self.unsynced = true;
        Ok(())
    }

    fn write_held(&mut self) -> Result<(), JournalFileError> {
        self.held.take().map_or(Ok(()), |held| self.write(&held))
    }

    /// Makes the file larger, so that the height at hand can go on.
    fn grow(&mut self) -> Result<(), JournalFileError> {
        let size = self.file.metadata().map_err(|error| self.io(error))?.len();
        let grown = size.saturating_add(FILE_BYTES).min(FILE_BYTES_MAX);
        fill(&self.file, size, grown).map_err(|error| self.io(error))?;
        self.writer.extend(usize::try_from(grown).unwrap_or(usize::MAX));
        Ok(())
    }

    /// Waits until all entries are on the disk.
    pub fn sync(&mut self) -> Result<(), JournalFileError> {
        if !self.unsynced {
            return Ok(());
        }
        self.write_held()?;
        self.sync_data()?;
        (self.unsynced, self.unsynced_guard) = (false, false);
        let note = match self.writer.synced() {
            Err(JournalError::Full) => {
                self.grow()?;
                self.writer.synced()
            }
            note => note,
        };
        let note = note.map_err(|error| unwritten(&self.path, error))?;
        self.write(&note)
    }

    /// Remembers a cosigned head, on the disk when this returns.
    pub fn cosigned(&mut self, head: TreeHead) -> Result<(), JournalFileError> {
        self.note(head)?;
        self.sync_guard()
    }

    /// Remembers a head, on the disk with the next sync: mostly that of a vote, so that it needs none of its own.
    pub(crate) fn note(&mut self, head: TreeHead) -> Result<(), JournalFileError> {
        if self.noted == Some(head) {
            return Ok(());
        }
        // One of the guard's two slots must be whole on the disk while the other is written.
        self.sync_guard()?;
        let write = self.writer.cosigned(head).map_err(|error| unwritten(&self.path, error))?;
        self.write(&write)?;
        (self.noted, self.unsynced_guard) = (Some(head), true);
        Ok(())
    }

    /// Waits until the guard is on the disk.
    pub(crate) fn sync_guard(&mut self) -> Result<(), JournalFileError> {
        if self.unsynced_guard {
            self.sync_data()?;
            self.unsynced_guard = false;
        }
        Ok(())
    }

    fn sync_data(&self) -> Result<(), JournalFileError> {
        let begun = Instant::now();
        self.file.sync_data().map_err(|error| self.io(error))?;
        if let Some(syncs) = &self.syncs {
            syncs.observe(begun.elapsed().as_secs_f64());
        }
        Ok(())
    }

    fn write(&self, write: &Write) -> Result<(), JournalFileError> {
        let offset = u64::try_from(write.offset).unwrap_or(u64::MAX);
        self.file.write_all_at(&write.bytes, offset).map_err(|error| self.io(error))
    }

    fn io(&self, error: io::Error) -> JournalFileError {
        JournalFileError::Io { path: self.path.clone(), error }
    }
}

/// The frames that are `held` and the `next` one, as one write.
fn joined(held: Option<Write>, next: Write) -> Write {
    // A frame that is not behind them begins a later height, and those of a decided one are of no use.
    let Some(mut held) = held.filter(|held| held.offset < next.offset) else { return next };
    held.bytes.resize(next.offset.saturating_sub(held.offset), 0);
    held.bytes.extend(next.bytes);
    held
}

/// Has the system forget the file's pages. What was read or written in large pieces it keeps in large ones, and each
/// sync of a vote would go through a megabyte of them.
fn leave_cache(file: &File) {
    for advice in [Advice::DontNeed, Advice::Random] {
        // Where it takes no advice, syncs are only slower.
        fadvise(file, 0, None, advice).ok();
    }
}

/// Writes zeros, and does not only reserve the space, so that a later sync has no metadata to write.
fn fill(file: &File, from: u64, to: u64) -> io::Result<()> {
    let zeros = vec![0; 1_048_576];
    let mut offset = from;
    while offset < to {
        file.write_all_at(&zeros, offset)?;
        offset = offset.saturating_add(1_048_576);
    }
    file.sync_all()
}

/// Whether `file` is some validator's journal, whatever its name.
pub fn is_journal(file: &File) -> bool {
    let mut guard = [0; journal::FRAMES_START];
    file.read_exact_at(&mut guard, 0).is_ok() && journal::is_journal(&guard)
}

/// Where a journal is put when its key has signed elsewhere.
pub(crate) fn silenced(journal: &Path) -> PathBuf {
    journal.with_extension("silenced")
}

fn unwritten(path: &Path, error: JournalError) -> JournalFileError {
    JournalFileError::Unwritten { path: path.to_path_buf(), error }
}

fn lost(path: &Path, loss: impl Into<Loss>) -> JournalFileError {
    JournalFileError::Lost { path: path.to_path_buf(), loss: loss.into() }
}

#[cfg(test)]
mod tests {
    use ed25519_dalek::SigningKey;
    use plenary_consensus::Round;

    use super::*;

    fn owner(seed: u8) -> Owner {
        Owner { ledger: Digest::of(b"ledger"), validator: ValidatorKey::of(&SigningKey::from_bytes(&[seed; 32])) }
    }

    fn create(path: &Path) -> Result<(), JournalFileError> {
        JournalFile::create(path, owner(1).ledger, owner(1).validator)
    }

    #[test]
    fn a_journal_is_never_made_anew_by_opening() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        let one = Height::new(1).unwrap();
        assert!(matches!(
            JournalFile::open(&path, owner(1), one),
            Err(JournalFileError::Lost { loss: Loss::Missing, .. })
        ));
        create(&path).unwrap();
        assert!(matches!(create(&path), Err(JournalFileError::Io { .. })));
        let opened = JournalFile::open(&path, owner(1), one).unwrap();
        assert!(opened.entries.is_empty() && opened.cosigned.is_none());
        let foreign = JournalFile::open(&path, owner(2), one);
        assert!(matches!(foreign, Err(JournalFileError::Lost { loss: Loss::Content(JournalError::Foreign(_)), .. })));
    }

    #[test]
    fn a_journal_is_given_to_one_ledger() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        let Owner { ledger, validator } = owner(1);
        assert!(matches!(JournalFile::assign(&path, ledger, validator), Err(JournalFileError::Lost { .. })));
        JournalFile::begin(&path, validator).unwrap();
        let one = Height::new(1).unwrap();
        assert!(JournalFile::open(&path, owner(1), one).is_err());
        JournalFile::assign(&path, ledger, validator).unwrap();
        let head = TreeHead { size: 2, root: Digest::of(&[1]) };
        JournalFile::open(&path, owner(1), one).unwrap().file.cosigned(head).unwrap();
        JournalFile::assign(&path, ledger, validator).unwrap();
        assert_eq!(JournalFile::open(&path, owner(1), one).unwrap().cosigned, Some(head));
        // Also while its node decides later blocks.
        let entry = Entry::Timeout { round: Default::default(), kind: journal::TimeoutKind::Propose };
        let mut later = JournalFile::open(&path, owner(1), Height::new(8).unwrap()).unwrap().file;
        later.append(Height::new(8).unwrap(), &entry).unwrap();
        later.sync().unwrap();
        JournalFile::assign(&path, ledger, validator).unwrap();
        assert!(JournalFile::assign(&path, Digest::of(b"other"), validator).is_err());
        assert!(JournalFile::assign(&path, ledger, owner(2).validator).is_err());
    }

    #[test]
    fn what_was_cosigned_is_remembered() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        let one = Height::new(1).unwrap();
        create(&path).unwrap();
        for size in [2, 5, 9] {
            let head = TreeHead { size, root: Digest::of(&[1]) };
            JournalFile::open(&path, owner(1), one).unwrap().file.cosigned(head).unwrap();
            assert_eq!(JournalFile::open(&path, owner(1), one).unwrap().cosigned, Some(head));
        }
    }

    #[test]
    fn a_sync_keeps_every_entry_of_the_last_height_and_no_other() {
        const SYNC: u64 = 0;
        let timeout = |round| Entry::Timeout { round: Round::FIRST.plus(round), kind: journal::TimeoutKind::Propose };
        //    the heights of the entries, and the places of those that are found
        for (steps, found) in [
            ([1, 1, 1, SYNC].as_slice(), [0, 1, 2].as_slice()),
            (&[1, SYNC, 1, 1, SYNC], &[0, 2, 3]),
            (&[1, 1, 2, 2, SYNC], &[2, 3]),
            (&[1, SYNC, 1, 1, 2, 2, 2, 2, 2, SYNC], &[4, 5, 6, 7, 8]),
            // Nothing is written for an entry that no sync follows.
            (&[1, SYNC, 1], &[0]),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let (path, mut height) = (folder.path().join("journal"), Height::new(1).unwrap());
            create(&path).unwrap();
            let mut journal = JournalFile::open(&path, owner(1), height).unwrap().file;
            for (place, step) in (0..).zip(steps) {
                if *step == SYNC {
                    journal.sync().unwrap();
                } else {
                    height = Height::new(*step).unwrap();
                    journal.append(height, &timeout(place)).unwrap();
                }
            }
            let entries = JournalFile::open(&path, owner(1), height).unwrap().entries;
            assert_eq!(entries, Vec::from_iter(found.iter().copied().map(timeout)), "{steps:?}");
        }
    }

    #[test]
    fn what_an_earlier_process_wrote_is_synced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        let one = Height::new(1).unwrap();
        create(&path).unwrap();
        let entry = Entry::Timeout { round: Default::default(), kind: journal::TimeoutKind::Propose };
        let mut killed = JournalFile::open(&path, owner(1), one).unwrap().file;
        killed.append(one, &entry).unwrap();
        // Within its sync.
        killed.write_held().unwrap();
        JournalFile::open(&path, owner(1), one).unwrap().file.sync().unwrap();
        // From then on the entry may not be missing.
        let file = OpenOptions::new().write(true).open(&path).unwrap();
        file.write_all_at(&[0; 64], u64::try_from(journal::FRAMES_START).unwrap()).unwrap();
        let opened = JournalFile::open(&path, owner(1), one);
        let damaged = JournalError::Damaged(0);
        assert!(matches!(opened, Err(JournalFileError::Lost { loss: Loss::Content(error), .. }) if error == damaged));
    }

    #[test]
    fn a_damaged_guard_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        create(&path).unwrap();
        OpenOptions::new().write(true).open(&path).unwrap().write_all_at(&[0xff; 64], 0).unwrap();
        let opened = JournalFile::open(&path, owner(1), Height::new(1).unwrap());
        assert!(matches!(opened, Err(JournalFileError::Lost { loss: Loss::Content(JournalError::NoGuard), .. })));
    }

    #[test]
    fn a_full_journal_grows_and_is_recovered() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("journal");
        let one = Height::new(1).unwrap();
        create(&path).unwrap();
        // The writer is told that there is room for two entries.
        let mut bytes = fs::read(&path).unwrap();
        bytes.truncate(journal::FRAMES_START + 256);
        let entry = Entry::Timeout { round: Default::default(), kind: journal::TimeoutKind::Propose };
        let writer = journal::recover(&bytes, owner(1), one).unwrap().writer;
        let file = OpenOptions::new().read(true).write(true).open(&path).unwrap();
        let mut journal = JournalFile {
            path: path.clone(),
            file,
            writer,
            held: None,
            unsynced: false,
            unsynced_guard: false,
            noted: None,
            syncs: None,
        };
        for _ in 0..5 {
            journal.append(one, &entry).unwrap();
        }
        journal.sync().unwrap();
        assert_eq!(fs::metadata(&path).unwrap().len(), 2 * FILE_BYTES);
        assert_eq!(JournalFile::open(&path, owner(1), one).unwrap().entries.len(), 5);
    }
}
