//! Backups of a node: what the others would send to one that has nothing, and its settings.
//!
//! ```text
//! genesis      the genesis line
//! node.toml    the node's settings
//! ledger       blocks with what makes them final, and the last signed head
//! ```
//!
//! No key is in a backup, and no journal: a restored node gets new ones, so that
//! it cannot repeat, let alone contradict, what was once signed. Documents and the
//! vault are not in it either: others have them, less what was erased since.
//!
//! `ledger` is a file of frames, each a length of four bytes, little endian, and
//! as many bytes. The first ones are answers to a node that catches up; after an
//! empty one comes the text of the last checkpoint, empty if there is none.

use std::{
    env,
    fs::{self, File, OpenOptions, Permissions},
    io::{self, BufReader, BufWriter, Read, Write},
    os::unix::{
        fs::{OpenOptionsExt as _, PermissionsExt as _},
        net::UnixStream,
    },
    path::{Path, PathBuf},
    sync::Arc,
};

use plenary_consensus::CommitCertificate;
use plenary_core::{Block, Digest, Genesis, Height, Name, TreeHead, ValidatorKey};
use plenary_procedure::execute::{Base as _, Ledger};
use plenary_store::Store;
use tempfile::Builder;
use thiserror::Error;
use tokio::sync::watch;

use crate::{
    config::{self, Config, FILE_NAME},
    error::NodeError,
    home::{Home, HomeError, Keys, journal::JournalFile, make_folder, sync_parent},
    node::block_messages::{ANSWER_BYTES_MAX, Answer},
    opening::{
        rebuild::{Listener, rebuild},
        replay::{self, Replay, ReplayError},
    },
    operations::admin::{self, AdminError},
    shared::Shared,
};

/// The longest file of a backup beside the ledger, in bytes.
const FILE_BYTES_MAX: u64 = 1 << 20;

/// The folder in a backup into which its ledger is played for a check.
const SCRATCH: &str = "check.partial";

/// How often a node waits for a reader of its ledger that reads nothing at the moment.
const READER_WAITS: u32 = 24;

/// Why a backup cannot be made, checked or restored.
#[derive(Debug, Error)]
pub enum BackupError {
    /// A file or folder cannot be used.
    #[error("{path} cannot be used: {error}\n  do: check the path, its permissions and the disk", path = path.display())]
    Io {
        /// The file or folder.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// The folder lacks a file of a backup.
    #[error("{path} is missing\n  do: name the folder as plenary has written it, with all its files; a node's home is no backup", path = path.display())]
    Incomplete {
        /// The file.
        path: PathBuf,
    },
    /// Something is there already.
    #[error("{path} is there already\n  do: give another path, or move that away", path = path.display())]
    Exists {
        /// The file or folder.
        path: PathBuf,
    },
    /// The node runs, and gives nothing out.
    #[error("{error}\n  do: look at the node's log, or stop it and try again")]
    Silent {
        /// What came of asking it.
        error: AdminError,
    },
    /// The file ends before its end, or is no such file.
    #[error("{path} is cut off or damaged\n  do: use another backup", path = path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
    },
    /// A block is not what the validators decided.
    #[error("block {height} of the backup is not sound: {why}\n  do: use another backup")]
    Block {
        /// Its height.
        height: Height,
        /// What is wrong with it.
        why: String,
    },
    /// The last signed head is not one of this ledger.
    #[error("the backup's signed head is not sound: {0}\n  do: use another backup")]
    Head(String),
    /// The log is that of another ledger.
    #[error("{path} holds the log of another ledger\n  do: take the log that came with the invitation", path = path.display())]
    OtherLedger {
        /// The folder.
        path: PathBuf,
    },
    /// No quorum has ever signed a head of the ledger that is to be continued.
    #[error("no head of this ledger was ever signed, so nobody has a receipt of it\n  do: found a new ledger")]
    Unsigned,
    /// The rules refuse the record that continues a ledger.
    #[error("the ledger cannot be continued so: {0}\n  do: ask for new requests; plenary init makes the keys for them")]
    Refused(String),
    /// A part of the node that is also used when it runs cannot be used.
    #[error(transparent)]
    Node(#[from] NodeError),
}

impl From<plenary_store::Error> for BackupError {
    fn from(error: plenary_store::Error) -> Self {
        Self::Node(error.into())
    }
}

impl From<ReplayError> for BackupError {
    fn from(error: ReplayError) -> Self {
        match error {
            ReplayError::Block { height, why } => Self::Block { height, why },
            ReplayError::Head(why) => Self::Head(why),
            ReplayError::Node(error) => Self::Node(error),
        }
    }
}

impl From<HomeError> for BackupError {
    fn from(error: HomeError) -> Self {
        Self::Node(error.into())
    }
}

/// What a backup holds.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Contents {
    /// The ledger.
    pub ledger: Digest,
    /// Its last block.
    pub height: Height,
    /// The log after it.
    pub log: TreeHead,
    /// The last head that a quorum has signed, and that this log began with.
    pub signed: Option<TreeHead>,
    /// Who runs the node whose settings are there, if the ledger knows it as a validator.
    pub organization: Option<Name>,
}

/// The folder of a backup.
#[derive(Clone, Debug)]
pub struct Backup(PathBuf);

impl Backup {
    /// The backup in `folder`, which need not exist yet.
    pub fn at(folder: impl Into<PathBuf>) -> Self {
        Self(folder.into())
    }

    /// Makes a backup of the node in `home`, which may run meanwhile.
    ///
    /// A ledger that an earlier version has stored is first made anew, of which `told` hears.
    pub fn create(&self, home: &Home, told: Listener<'_>) -> Result<(), BackupError> {
        self.make(|partial| partial.fill(home, told))
    }

    /// Has `fill` write a folder, which gets its name once it is whole: half a backup must not be taken for one.
    fn make(&self, fill: impl FnOnce(&Self) -> Result<(), BackupError>) -> Result<(), BackupError> {
        absent(&self.0)?;
        let number = getrandom::u32().map_err(|error| io_of(&self.0)(error.into()))?;
        let partial = Self(self.0.with_added_extension(format!("{number:08x}.partial")));
        fs::create_dir(&partial.0).map_err(io_of(&self.0))?;
        let name = || File::open(&partial.0)?.sync_all().and_then(|()| fs::rename(&partial.0, &self.0));
        let made = fill(&partial).and_then(|()| absent(&self.0)).and_then(|()| name().map_err(io_of(&self.0)));
        // The reason for the failure is what matters.
        made.inspect_err(|_| drop(fs::remove_dir_all(&partial.0)))?;
        sync_parent(&self.0).map_err(io_of(&self.0))
    }

    fn fill(&self, home: &Home, told: Listener<'_>) -> Result<(), BackupError> {
        self.write("genesis", &read(&home.genesis())?)?;
        self.write(FILE_NAME, &read(&home.path().join(FILE_NAME))?)?;
        let path = self.0.join("ledger");
        let mut file = BufWriter::new(new_file(&path)?);
        match home.lock() {
            Ok(_alone) => {
                rebuild(home, told)?;
                write_ledger(&Store::open(&home.data())?, &mut file).map_err(|error| error.of(&path))?;
                home.take_over_data()?;
            }
            Err(HomeError::Locked { .. }) => {
                admin::copy_ledger(home, &mut file).map_err(|error| BackupError::Silent { error })?;
            }
            Err(error) => return Err(error.into()),
        }
        let file = file.into_inner().map_err(|error| io_of(&path)(error.into_error()))?;
        file.sync_all().map_err(io_of(&path))?;
        // A node that stopped meanwhile has sent a part.
        let mut reader = self.ledger()?;
        while reader.blocks()?.is_some() {}
        reader.checkpoint().map(drop)
    }

    /// The genesis line.
    pub fn genesis(&self) -> Result<Vec<u8>, BackupError> {
        read(&self.part("genesis")?)
    }

    /// The node's settings.
    pub fn config(&self) -> Result<Config, BackupError> {
        read(&self.part(FILE_NAME)?)?;
        Ok(Config::read(&self.0).map_err(NodeError::from)?)
    }

    /// One of its files, unless that is known to be missing.
    fn part(&self, name: &str) -> Result<PathBuf, BackupError> {
        let path = self.0.join(name);
        if path.try_exists().unwrap_or(true) { Ok(path) } else { Err(BackupError::Incomplete { path }) }
    }

    /// Checks everything that is in the backup: the ledger is played again into a folder that is removed afterwards.
    pub fn verify(&self, told: &mut dyn FnMut(Height)) -> Result<Contents, BackupError> {
        self.config()?;
        self.verify_log(told)
    }

    /// Checks the ledger alone.
    pub fn verify_log(&self, told: &mut dyn FnMut(Height)) -> Result<Contents, BackupError> {
        let mut private = Builder::new();
        private.prefix("plenary-").permissions(Permissions::from_mode(0o700));
        // The backup's disk is likelier than any other to have room, but it may be read-only, or in use for this.
        let alone = File::open(&self.0).ok().filter(|folder| folder.try_lock().is_ok());
        let within = alone.as_ref().and_then(|_| {
            // What a check has left that was interrupted.
            drop(fs::remove_dir_all(self.0.join(SCRATCH)));
            private.clone().prefix(SCRATCH).rand_bytes(0).tempdir_in(&self.0).ok()
        });
        let scratch = within.map_or_else(|| private.tempdir(), Ok).map_err(io_of(&env::temp_dir()))?;
        self.replay(scratch.path(), told)
    }

    /// Makes a home out of the backup, with new keys; `told` hears of each block.
    ///
    /// Where a key or a journal is left of an earlier node, nothing is restored:
    /// what that key has signed is not in the backup.
    pub fn restore(&self, home: &Home, new: &Keys, told: &mut dyn FnMut(Height)) -> Result<Contents, BackupError> {
        self.config()?;
        let settings = home.path().join(FILE_NAME);
        if config::vacant(home.path()).is_none() {
            return Err(BackupError::Exists { path: settings });
        }
        for path in [home.path().join("keys"), home.journal(), home.genesis()] {
            absent(&path)?;
        }
        home.check_no_credentials()?;
        make_folder(home.path()).map_err(io_of(home.path()))?;
        home.make_node(&[], || {
            let contents = self.replay_to(home, told)?;
            home.create_keys(new)?;
            let validator = ValidatorKey::of(&new.validator);
            JournalFile::create(&home.journal(), contents.ledger, validator).map_err(NodeError::from)?;
            home.write(&settings, &read(&self.0.join(FILE_NAME))?)?;
            // This late, so that a failure leaves no ledger in the way on a disk that was there before.
            home.adopt_ledger()?;
            home.take_over_data()?;
            // Written last: without it a node does not start.
            home.write(&home.genesis(), &self.genesis()?)?;
            Ok(contents)
        })
    }

    /// Gives the log to a node that has keys and settings, and is about to join `ledger`.
    pub fn bring(&self, home: &Home, ledger: &Digest, told: &mut dyn FnMut(Height)) -> Result<Contents, BackupError> {
        if Genesis::ledger(&self.genesis()?) != *ledger {
            return Err(BackupError::OtherLedger { path: self.0.clone() });
        }
        let _alone = home.lock()?;
        let contents = self.replay_to(home, told)?;
        home.adopt_ledger()?;
        home.take_over_data()?;
        Ok(contents)
    }

    /// Makes the home's new ledger, which it has yet to adopt.
    fn replay_to(&self, home: &Home, told: &mut dyn FnMut(Height)) -> Result<Contents, BackupError> {
        if home.holds_ledger()? {
            return Err(BackupError::Exists { path: home.data() });
        }
        let new = home.begin_ledger()?;
        self.replay(&new, told).inspect_err(|_| {
            // The reason for the failure is what matters.
            drop(fs::remove_dir_all(&new).and_then(|()| fs::remove_dir(home.data())));
        })
    }

    /// Plays the ledger again into a new store in `folder`.
    fn replay(&self, folder: &Path, told: &mut dyn FnMut(Height)) -> Result<Contents, BackupError> {
        let line = self.genesis()?;
        let path = self.0.join("genesis");
        let ledger = Ledger::found(&line).map_err(|error| NodeError::Genesis { path, error })?;
        let mut replay = Replay::of(replay::found(folder, &ledger)?);
        let mut reader = self.ledger()?;
        while let Some(blocks) = reader.blocks()? {
            for (block, certificate) in blocks {
                replay.append(&block, &certificate)?;
                told(block.header.height);
            }
        }
        let signed = reader.checkpoint()?.map(|text| replay.sign_off(&text)).transpose()?;
        replay.store.sync()?;
        let (head, schedule) = (replay.store.head(), replay.schedule()?);
        // The log that a continued ledger begins with has no settings beside it.
        let name = if self.0.join(FILE_NAME).exists() { Some(self.config()?.name) } else { None };
        let seat = schedule.known.iter().find(|seat| name.as_deref() == Some(seat.validator.name.as_str()));
        let organization = seat.map(|seat| seat.validator.organization.clone());
        Ok(Contents { ledger: ledger.id(), height: head.height, log: head.log, signed, organization })
    }

    fn ledger(&self) -> Result<Frames, BackupError> {
        let path = self.part("ledger")?;
        let file = File::open(&path).map_err(io_of(&path))?;
        Ok(Frames { file: BufReader::new(file), path })
    }

    /// Makes the folder for a ledger that begins with `line` now, without settings; `write` writes its log.
    pub(super) fn begin(
        &self,
        line: &[u8],
        write: impl FnOnce(&mut dyn Write) -> Result<(), WriteError>,
    ) -> Result<(), BackupError> {
        self.make(|partial| {
            partial.write("genesis", line)?;
            let path = partial.0.join("ledger");
            let mut file = new_file(&path)?;
            write(&mut BufWriter::new(&mut file)).map_err(|error| error.of(&path))?;
            file.sync_all().map_err(io_of(&path))
        })
    }

    fn write(&self, name: &str, bytes: &[u8]) -> Result<(), BackupError> {
        let path = self.0.join(name);
        let mut file = new_file(&path)?;
        file.write_all(bytes).and_then(|()| file.sync_all()).map_err(io_of(&path))
    }
}

/// The frames of a ledger's file.
struct Frames {
    file: BufReader<File>,
    path: PathBuf,
}

impl Frames {
    /// The next blocks, or nothing once the last were read.
    fn blocks(&mut self) -> Result<Option<Vec<(Block, CommitCertificate)>>, BackupError> {
        let bytes = self.frame()?;
        if bytes.is_empty() {
            return Ok(None);
        }
        Answer::decode(&bytes).map(Some).map_err(|_| self.damaged())
    }

    /// The checkpoint after the last blocks, if there is one; nothing comes after it.
    fn checkpoint(&mut self) -> Result<Option<String>, BackupError> {
        let text = String::from_utf8(self.frame()?).map_err(|_| self.damaged())?;
        match self.file.read(&mut [0]) {
            Ok(0) => Ok(Some(text).filter(|text| !text.is_empty())),
            Ok(_) | Err(_) => Err(self.damaged()),
        }
    }

    fn frame(&mut self) -> Result<Vec<u8>, BackupError> {
        let mut length = [0; 4];
        self.file.read_exact(&mut length).map_err(|_| self.damaged())?;
        let length = usize::try_from(u32::from_le_bytes(length)).unwrap_or(usize::MAX);
        if length > ANSWER_BYTES_MAX {
            return Err(self.damaged());
        }
        let mut bytes = vec![0; length];
        self.file.read_exact(&mut bytes).map_err(|_| self.damaged())?;
        Ok(bytes)
    }

    fn damaged(&self) -> BackupError {
        BackupError::Damaged { path: self.path.clone() }
    }
}

/// Why a ledger cannot be written: it cannot be read, or its reader does not take it.
#[derive(Debug, Error)]
pub(crate) enum WriteError {
    /// The store cannot be read.
    #[error(transparent)]
    Store(#[from] plenary_store::Error),
    /// The bytes cannot be written.
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl WriteError {
    fn of(self, path: &Path) -> BackupError {
        match self {
            Self::Store(error) => error.into(),
            Self::Io(error) => io_of(path)(error),
        }
    }
}

/// Writes the ledger as it is now; blocks may be committed meanwhile.
pub(crate) fn write_ledger(store: &Store, out: &mut dyn Write) -> Result<(), WriteError> {
    write_log(store, None, out)
}

/// Writes the ledger, or the log of another that continues it and `begins` with that block.
pub(super) fn write_log(store: &Store, begins: Option<&Answer>, out: &mut dyn Write) -> Result<(), WriteError> {
    let view = store.view()?;
    let mut frame = |bytes: &[u8]| {
        let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
        out.write_all(&length.to_le_bytes()).and_then(|()| out.write_all(bytes))
    };
    let mut next = Height::GENESIS.next();
    while let Some(from) = next.filter(|from| *from <= view.head().height) {
        let (answer, after) = Answer::of(&view, from, ANSWER_BYTES_MAX)?;
        if after == Some(from) {
            return Err(plenary_store::Error::Unsound("a block cannot be encoded").into());
        }
        frame(&answer.encode().map_err(io::Error::other)?)?;
        next = after;
    }
    let mut checkpoint = view.latest_checkpoint()?.map_or_default(|checkpoint| checkpoint.text);
    if let Some(begins) = begins {
        frame(&begins.encode().map_err(io::Error::other)?)?;
        // Its own validators have signed nothing yet.
        checkpoint.clear();
    }
    frame(&[])?;
    frame(&checkpoint)?;
    Ok(out.flush()?)
}

/// What writes the ledger of a running node to an operator who has asked for it, until the node stops.
pub(crate) fn ledger_writer(
    shared: Arc<Shared>,
    stop: watch::Receiver<bool>,
) -> impl Fn(UnixStream) -> Result<(), WriteError> + Clone {
    move |stream| write_ledger(&shared.store, &mut BufWriter::new(LedgerReader { stream, stop: stop.clone() }))
}

/// The reader of a ledger, as long as the node does not stop.
struct LedgerReader {
    stream: UnixStream,
    stop: watch::Receiver<bool>,
}

impl Write for LedgerReader {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for _ in 0..READER_WAITS {
            if *self.stop.borrow() {
                return Err(io::Error::other("the node stops"));
            }
            match self.stream.write(bytes) {
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                written => return written,
            }
        }
        Err(io::ErrorKind::TimedOut.into())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.stream.flush()
    }
}

fn absent(path: &Path) -> Result<(), BackupError> {
    if path.exists() { Err(BackupError::Exists { path: path.to_path_buf() }) } else { Ok(()) }
}

/// A new file that only its owner can read.
fn new_file(path: &Path) -> Result<File, BackupError> {
    OpenOptions::new().write(true).create_new(true).mode(0o600).open(path).map_err(io_of(path))
}

fn read(path: &Path) -> Result<Vec<u8>, BackupError> {
    let mut bytes = Vec::new();
    let file = File::open(path).map_err(io_of(path))?;
    let length = file.take(FILE_BYTES_MAX).read_to_end(&mut bytes).map_err(io_of(path))?;
    if u64::try_from(length).is_ok_and(|length| length < FILE_BYTES_MAX) {
        Ok(bytes)
    } else {
        Err(BackupError::Damaged { path: path.to_path_buf() })
    }
}

fn io_of(path: &Path) -> impl FnOnce(io::Error) -> BackupError {
    let path = path.to_path_buf();
    move |error| BackupError::Io { path, error }
}
