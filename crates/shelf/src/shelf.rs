//! The folder of documents: what is there, how much more fits, and what must go.

pub(crate) mod arrival;

use std::{
    collections::BTreeSet,
    fs::{self, File, OpenOptions, Permissions},
    hash::RandomState,
    io::{self, Read as _, Seek as _, SeekFrom, Write as _},
    os::unix::fs::PermissionsExt as _,
    path::{Path, PathBuf},
    sync::{
        Arc, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::SystemTime,
};

use fastbloom::AtomicBloomFilter;
use plenary_core::{Digest, hash::Sha256};
use rustix::io::Errno;

use self::arrival::Arrival;
use crate::error::ShelfError;

/// The bits of the filter of documents, and those of one: with 100,000 of them, one other in 400 passes too.
const SEEN_BITS: usize = 1 << 22;
const SEEN_HASHES: u32 = 2;

/// Bytes that are hashed or overwritten at once.
const STEP_BYTES: usize = 1 << 18;

/// The ending of a file that is being overwritten.
const DESTROYED: &str = "destroyed";

/// How much a shelf takes.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Limits {
    /// The most bytes of one document.
    pub document: u64,
    /// The most bytes of all documents.
    pub quota: u64,
    /// Bytes that stay free on the disk, for what needs them more.
    pub reserve: u64,
}

/// A whole document on the disk.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct StoredDocument {
    /// Its digest.
    pub digest: Digest,
    /// Its size.
    pub bytes: u64,
    /// When it came in, or was last renewed.
    pub since: SystemTime,
}

/// The documents in a folder.
#[derive(Debug)]
pub struct Shelf {
    folder: PathBuf,
    limits: Limits,
    /// The bytes of all files.
    bytes: AtomicU64,
    /// The number of the next arrival.
    next: AtomicU64,
    /// Documents whose bytes were found right since the start.
    sound: Mutex<BTreeSet<Digest>>,
    /// Those that have come in since `take_arrived` was last called.
    arrived: Mutex<BTreeSet<Digest>>,
    /// Those that were here at the start, or have come in or been found since.
    seen: AtomicBloomFilter<RandomState>,
    /// Held from the moment at which a document is found unwanted until it is gone, and by whoever promises to keep one.
    names: Mutex<()>,
}

impl Shelf {
    /// Opens a folder, which is made if it is not there; what was coming in when
    /// the node ended can be gone on with.
    pub fn open(folder: &Path, limits: Limits) -> Result<Self, ShelfError> {
        let arriving = folder.join("arriving");
        fs::create_dir_all(&arriving).map_err(ShelfError::of(&arriving))?;
        // Some documents are for few people, and not for the others of this machine.
        fs::set_permissions(folder, Permissions::from_mode(0o700)).map_err(ShelfError::of(folder))?;
        let shelf = Self {
            folder: folder.to_path_buf(),
            limits,
            bytes: AtomicU64::new(0),
            next: AtomicU64::new(0),
            sound: Mutex::default(),
            arrived: Mutex::default(),
            seen: AtomicBloomFilter::with_num_bits(SEEN_BITS).hasher(RandomState::new()).hashes(SEEN_HASHES),
            names: Mutex::default(),
        };
        for path in files(&arriving)? {
            // A beginning has no ending to its name; one that was cut off has a number.
            match (digest_of(&path), path.extension()) {
                (_, Some(ending)) if ending == DESTROYED => shelf.wipe(&path)?,
                (Some(digest), Some(_)) => shelf.put_back(&digest, &path)?,
                _ => {}
            }
        }
        let all = [files(folder)?, files(&arriving)?].concat();
        for digest in all.iter().filter_map(|path| digest_of(path)) {
            shelf.seen.insert(digest.as_bytes());
        }
        let bytes = all.iter().map(|path| length(path)).fold(0, u64::saturating_add);
        shelf.bytes.store(bytes, Ordering::Relaxed);
        Ok(shelf)
    }

    /// How much it takes.
    pub const fn limits(&self) -> Limits {
        self.limits
    }

    /// The bytes of all files.
    pub fn bytes(&self) -> u64 {
        self.bytes.load(Ordering::Relaxed)
    }

    /// The size of a whole document, if it is here.
    pub fn size(&self, digest: &Digest) -> Option<u64> {
        let data = fs::metadata(self.place(digest)).ok()?;
        self.seen.insert(digest.as_bytes());
        Some(data.len())
    }

    /// False if a document is not here; the disk is not asked.
    ///
    /// One that is put into the folder by hand counts once its size has been asked for.
    pub fn may_hold(&self, digest: &Digest) -> bool {
        self.seen.contains(digest.as_bytes())
    }

    /// How many bytes there are of a document that was cut off.
    pub fn begun(&self, digest: &Digest) -> u64 {
        length(&self.beginning(digest))
    }

    /// Bytes of a whole document from `from` on, at most `limit`; none if it is not here.
    ///
    /// Before the first are handed out, all are compared with the digest.
    pub fn read(&self, digest: &Digest, from: u64, limit: usize) -> Result<Option<Vec<u8>>, ShelfError> {
        if !self.is_sound(digest) && !self.reread(digest)? {
            return Ok(None);
        }
        let path = self.place(digest);
        let Some(mut file) = open(&path)? else { return Ok(None) };
        let mut bytes = Vec::new();
        let limit = u64::try_from(limit).unwrap_or(u64::MAX);
        file.seek(SeekFrom::Start(from))
            .and_then(|_| file.take(limit).read_to_end(&mut bytes))
            .map_err(ShelfError::of(&path))?;
        // One that has lost its name meanwhile may have been overwritten.
        Ok(path.exists().then_some(bytes))
    }

    /// Compares all bytes of a whole document with its digest; whether it is here.
    ///
    /// One that the disk has damaged, or cannot read any more, is dropped, to be had from others.
    pub fn reread(&self, digest: &Digest) -> Result<bool, ShelfError> {
        let path = self.place(digest);
        let Some(mut file) = open(&path)? else { return Ok(false) };
        let is_sound = match hash(&mut file) {
            Ok(found) => found == *digest,
            Err(error) if error.raw_os_error() == Some(Errno::IO.raw_os_error()) => false,
            Err(error) => return Err(ShelfError::of(&path)(error)),
        };
        if is_sound {
            self.note_sound(*digest);
        } else {
            self.remove(&path)?;
        }
        Ok(is_sound)
    }

    /// Lets a document of at most `size` bytes come in, from its `from`-th byte on.
    ///
    /// From the first byte on, an arrival disturbs no other of the same document,
    /// and none disturbs it. One that goes on takes over the beginning that is here.
    pub fn arrive(self: &Arc<Self>, digest: &Digest, size: u64, from: u64) -> Result<Arrival, ShelfError> {
        if self.limits.document < size {
            return Err(ShelfError::TooLong { limit: self.limits.document });
        }
        self.check_room(size.saturating_sub(from))?;
        let number = self.next.fetch_add(1, Ordering::Relaxed);
        let path = self.beginning(digest).with_extension(number.to_string());
        if from > 0 {
            let begun = self.begun(digest);
            if begun != from || fs::rename(self.beginning(digest), &path).is_err() {
                return Err(ShelfError::Gap { begun });
            }
        }
        let file = OpenOptions::new().create(true).append(true).read(true).open(&path);
        let file = file.map_err(ShelfError::of(&path))?;
        Ok(Arrival::new(Arc::clone(self), *digest, (path, file), (from, size)))
    }

    /// Overwrites and deletes a document and every beginning of it; whether there was anything.
    pub fn destroy(&self, digest: &Digest) -> Result<bool, ShelfError> {
        self.destroy_holding(&self.names(), digest)
    }

    /// Destroys a whole document if `is_unwanted` finds it so; whether it did.
    ///
    /// Nobody is told that the document is [stored](Self::stored) between that finding and its end.
    pub fn forget(
        &self,
        digest: &Digest,
        is_unwanted: impl FnOnce(&StoredDocument) -> bool,
    ) -> Result<bool, ShelfError> {
        let names = self.names();
        if !stored_at(&self.place(digest)).as_ref().is_some_and(is_unwanted) {
            return Ok(false);
        }
        self.destroy_holding(&names, digest)
    }

    fn destroy_holding(&self, _names: &MutexGuard<'_, ()>, digest: &Digest) -> Result<bool, ShelfError> {
        let (aside, mut found) = (self.beginning(digest).with_extension(DESTROYED), false);
        for path in [aside.clone(), self.place(digest), self.beginning(digest)] {
            if path.exists() {
                // Half overwritten, it must not pass for the document. A full disk may have no room for the new name.
                let is_aside = fs::rename(&path, &aside).is_ok();
                self.sync_names()?;
                self.wipe(if is_aside { &aside } else { &path })?;
                found = true;
            }
        }
        if found {
            self.sync_names()?;
        }
        Ok(found)
    }

    /// Overwrites and deletes a file; one that cannot be overwritten is deleted all the same.
    fn wipe(&self, path: &Path) -> Result<(), ShelfError> {
        drop(overwrite(path));
        self.remove(path)
    }

    fn sync_names(&self) -> Result<(), ShelfError> {
        sync(&self.folder).and_then(|()| sync(&self.folder.join("arriving")))
    }

    /// All whole documents.
    pub fn kept(&self) -> Result<Vec<StoredDocument>, ShelfError> {
        Ok(files(&self.folder)?.iter().filter_map(|path| stored_at(path)).collect())
    }

    /// One of them, if it is here and not being forgotten.
    pub fn stored(&self, digest: &Digest) -> Option<StoredDocument> {
        let _names = self.names();
        stored_at(&self.place(digest))
    }

    /// Lets a whole document count as one that came in `now`; whether it is still here.
    pub fn renew(&self, digest: &Digest, now: SystemTime) -> Result<bool, ShelfError> {
        let (_names, path) = (self.names(), self.place(digest));
        let Some(file) = open(&path)? else { return Ok(false) };
        file.set_modified(now).map(|()| true).map_err(ShelfError::of(&path))
    }

    /// Deletes the beginnings that were not gone on with since `time`.
    pub fn forget_beginnings(&self, time: SystemTime) -> Result<(), ShelfError> {
        for path in files(&self.folder.join("arriving"))? {
            let is_old = fs::metadata(&path).and_then(|data| data.modified()).is_ok_and(|since| since < time);
            if is_old && path.extension().is_none() {
                self.remove(&path)?;
            }
        }
        Ok(())
    }

    /// Refuses what would leave too little room.
    pub(crate) fn check_room(&self, more: u64) -> Result<(), ShelfError> {
        if self.limits.quota < self.bytes().saturating_add(more) {
            return Err(ShelfError::Full("the quota for documents is used up"));
        }
        let free = rustix::fs::statvfs(&self.folder).map_err(|error| ShelfError::of(&self.folder)(error.into()))?;
        let free = free.f_bavail.saturating_mul(free.f_frsize);
        if free < self.limits.reserve.saturating_add(more) {
            return Err(ShelfError::Full("the disk is nearly full"));
        }
        Ok(())
    }

    pub(crate) fn count(&self, more: usize) {
        self.bytes.fetch_add(u64::try_from(more).unwrap_or_default(), Ordering::Relaxed);
    }

    /// Gives an arrival whose bytes are right the name of its document, lastingly.
    pub(crate) fn keep(&self, digest: &Digest, path: &Path) -> Result<(), ShelfError> {
        let (names, place) = (self.names(), self.place(digest));
        let twice = length(&place);
        self.seen.insert(digest.as_bytes());
        fs::rename(path, &place).map_err(ShelfError::of(&place))?;
        drop(names);
        self.bytes.fetch_sub(twice, Ordering::Relaxed);
        self.note_sound(*digest);
        sync(&self.folder)?;
        self.arrived.lock().unwrap_or_else(PoisonError::into_inner).insert(*digest);
        Ok(())
    }

    /// The documents that have come in whole since this was last asked.
    pub fn take_arrived(&self) -> BTreeSet<Digest> {
        std::mem::take(&mut *self.arrived.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Keeps what has come in, if no other arrival has got further, so that it can be gone on with.
    pub(crate) fn put_back(&self, digest: &Digest, path: &Path) -> Result<(), ShelfError> {
        let beginning = self.beginning(digest);
        let (here, there) = (length(path), length(&beginning));
        if here <= there {
            return self.remove(path);
        }
        fs::rename(path, &beginning).map_err(ShelfError::of(&beginning))?;
        self.bytes.fetch_sub(there.min(self.bytes()), Ordering::Relaxed);
        Ok(())
    }

    pub(crate) fn remove(&self, path: &Path) -> Result<(), ShelfError> {
        let bytes = length(path);
        match fs::remove_file(path) {
            Ok(()) => {
                self.bytes.fetch_sub(bytes.min(self.bytes()), Ordering::Relaxed);
                Ok(())
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            Err(error) => Err(ShelfError::of(path)(error)),
        }
    }

    fn place(&self, digest: &Digest) -> PathBuf {
        self.folder.join(digest.to_hex())
    }

    fn beginning(&self, digest: &Digest) -> PathBuf {
        self.folder.join("arriving").join(digest.to_hex())
    }

    fn names(&self) -> MutexGuard<'_, ()> {
        self.names.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn is_sound(&self, digest: &Digest) -> bool {
        self.sound.lock().unwrap_or_else(PoisonError::into_inner).contains(digest)
    }

    fn note_sound(&self, digest: Digest) {
        self.sound.lock().unwrap_or_else(PoisonError::into_inner).insert(digest);
    }
}

/// Opens a file, if it is there.
fn open(path: &Path) -> Result<Option<File>, ShelfError> {
    match File::open(path) {
        Ok(file) => Ok(Some(file)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(ShelfError::of(path)(error)),
    }
}

/// The digest of a whole file, as its bytes are read back.
pub(crate) fn hash(file: &mut File) -> io::Result<Digest> {
    file.seek(SeekFrom::Start(0))?;
    let (mut hasher, mut step) = (Sha256::default(), vec![0; STEP_BYTES]);
    loop {
        let read = file.read(&mut step)?;
        if read == 0 {
            return Ok(Digest::from_bytes(hasher.finish()));
        }
        hasher.update(step.get(..read).unwrap_or_default());
    }
}

/// Waits until the names in a folder outlive a power cut.
fn sync(folder: &Path) -> Result<(), ShelfError> {
    File::open(folder).and_then(|folder| folder.sync_all()).map_err(ShelfError::of(folder))
}

/// A file system may keep the old blocks all the same; it is done and not relied on.
fn overwrite(path: &Path) -> io::Result<()> {
    let mut file = OpenOptions::new().write(true).open(path)?;
    let mut left = file.metadata()?.len();
    let zeros = vec![0; STEP_BYTES];
    while left > 0 {
        let step = usize::try_from(left).unwrap_or(STEP_BYTES).min(STEP_BYTES);
        file.write_all(zeros.get(..step).unwrap_or_default())?;
        left = left.saturating_sub(u64::try_from(step).unwrap_or(left));
    }
    file.sync_all()
}

fn stored_at(path: &Path) -> Option<StoredDocument> {
    let (digest, data) = (digest_of(path)?, fs::metadata(path).ok()?);
    Some(StoredDocument { digest, bytes: data.len(), since: data.modified().ok()? })
}

fn length(path: &Path) -> u64 {
    fs::metadata(path).map_or(0, |data| data.len())
}

/// The files of a folder whose names are digests, with or without a number.
pub(crate) fn files(folder: &Path) -> Result<Vec<PathBuf>, ShelfError> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).map_err(ShelfError::of(folder))? {
        let path = entry.map_err(ShelfError::of(folder))?.path();
        if digest_of(&path).is_some() {
            found.push(path);
        }
    }
    Ok(found)
}

pub(crate) fn digest_of(path: &Path) -> Option<Digest> {
    Digest::from_hex(path.file_stem()?.to_str()?)
}
