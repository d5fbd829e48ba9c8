//! A node's home: the folder that holds its configuration, keys and data.

mod broken_link;
mod credentials;
mod data;
pub mod journal;
pub mod keyfile;
mod new_node;
pub mod openssh;
mod ownership;

use std::{
    collections::BTreeMap,
    fs::{self, File, OpenOptions, TryLockError},
    io, iter,
    os::unix::fs::{FileExt as _, MetadataExt as _},
    path::{Path, PathBuf},
};

use ed25519_dalek::SigningKey;
use plenary_store::files::{CURRENT, is_of_a_store};
use thiserror::Error;

pub use self::broken_link::BrokenLink;
use self::keyfile::KeyFileError;
pub(crate) use self::ownership::{hand_over, hand_over_all};
use crate::{config::FILE_NAME, shell::quoted};

/// Why a home cannot be used.
#[derive(Debug, Error)]
pub enum HomeError {
    /// A file or folder cannot be used.
    #[error("{path} cannot be used: {error}\n  do: check the path, its permissions and the disk", path = path.display())]
    Io {
        /// The file or folder.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// Another process runs in this home.
    #[error("another process runs a node in {home}; two nodes with one key would contradict each other\n  do: stop it first", home = home.display())]
    Locked {
        /// The home.
        home: PathBuf,
    },
    /// A new key was to be made, and the service would go on with an old one.
    #[error("the service would use {path} in place of a new key\n  do: move that file out of its folder, and type this again; then the new key may take its place", path = path.display())]
    Credential {
        /// The old key.
        path: PathBuf,
    },
    /// Root was to work in the service's home, where somebody else has made a link.
    #[error("{path} is a link that root has not made, and could lead root to any file of this machine\n  do: if you have made it, sudo chown --no-dereference root {path}; if not, remove it and find out who has", path = quoted(path))]
    Link {
        /// The link.
        path: PathBuf,
    },
    /// A part of the home is out of reach.
    #[error("{0}\n  do: {remedy}", remedy = BrokenLink::REMEDY)]
    Away(#[from] BrokenLink),
    /// A key file cannot be used.
    #[error(transparent)]
    Key(#[from] KeyFileError),
}

/// The home that the Debian package makes.
pub const PACKAGED: &str = "/var/lib/plenary";

/// What the files of cosigning keys begin with, before their number.
const COSIGNER: &str = "cosigner-";

/// A cosigning key while it is overwritten.
const DESTROYING: &str = "cosigner.destroying";

/// The keys of a validator, each for one purpose.
pub struct Keys {
    /// Signs what makes blocks final.
    pub validator: SigningKey,
    /// Cosigns checkpoints: the latest of these keys, since each epoch has its own.
    pub cosigner: SigningKey,
    /// Signs the checkpoint's own line.
    pub log: SigningKey,
    /// Names the node to other nodes.
    pub peer: SigningKey,
}

/// Keeps other processes out of a home, until it is dropped.
#[derive(Debug)]
pub struct HomeLock(File);

impl Drop for HomeLock {
    fn drop(&mut self) {
        // To close the file is not enough: a program that another thread is just starting has it open as well.
        drop(self.0.unlock());
    }
}

/// The folder of one node.
#[derive(Clone, Debug)]
pub struct Home(PathBuf);

impl Home {
    /// The home in `folder`, which need not exist yet.
    pub fn new(folder: impl Into<PathBuf>) -> Self {
        Self(folder.into())
    }

    /// The folder.
    pub fn path(&self) -> &Path {
        &self.0
    }

    /// Whether this is the home that the package's service runs in.
    pub fn is_packaged(&self) -> bool {
        fs::canonicalize(PACKAGED).is_ok_and(|packaged| fs::canonicalize(&self.0).is_ok_and(|own| own == packaged))
    }

    /// Whether the file at `path` holds the settings, the genesis line or a part of the ledger of some node.
    pub fn is_vital(path: &Path) -> bool {
        let (home, name) =
            (Self::new(parent(path)), path.file_name().and_then(|name| name.to_str()).unwrap_or_default());
        // The ledger may be on a disk of its own, and the package keeps the settings apart.
        let is_ledger = is_of_a_store(name) && path.with_file_name(CURRENT).exists();
        let is_it = |part: PathBuf| fs::canonicalize(part).is_ok_and(|part| fs::canonicalize(path).ok() == Some(part));
        let needs_it = |home: &Self| {
            home.0.join("keys").is_dir()
                && home.0.join(FILE_NAME).exists()
                && (is_it(home.genesis()) || is_it(home.0.join(FILE_NAME)))
        };
        is_ledger || [home, Self::new(PACKAGED)].iter().any(needs_it)
    }

    /// The genesis line.
    pub fn genesis(&self) -> PathBuf {
        self.0.join("genesis")
    }

    /// RocksDB's folder.
    pub fn data(&self) -> PathBuf {
        self.0.join("data")
    }

    /// The folder of documents.
    pub fn documents(&self) -> PathBuf {
        self.0.join("documents")
    }

    /// The folder of the dossiers that were made at approvals.
    pub(crate) fn dossiers(&self) -> PathBuf {
        self.0.join("dossiers")
    }

    /// The folder of records that wait for a further signature.
    pub fn pending(&self) -> PathBuf {
        self.0.join("pending")
    }

    /// The mail that is owed, what members subscribe to, and privacy notices; no name or address.
    pub fn office(&self) -> PathBuf {
        self.0.join("office")
    }

    /// The note of where the node's vault was at its last start.
    pub(crate) fn last_vault(&self) -> PathBuf {
        self.0.join("last-vault")
    }

    /// The synthetic people as whom anybody may sign in to a demonstration.
    pub fn guests(&self) -> PathBuf {
        self.0.join("guests")
    }

    /// The signer guard and journal.
    pub fn journal(&self) -> PathBuf {
        self.0.join("journal")
    }

    /// The file of one key.
    pub fn key(&self, purpose: &str) -> PathBuf {
        self.0.join("keys").join(purpose)
    }

    /// Bytes that can still be written to the home's disk or the ledger's, whichever has less, and its folder.
    pub fn least_room(&self) -> Result<(u64, PathBuf), HomeError> {
        let own = (free_bytes(&self.0)?, self.0.clone());
        let is_apart = |data: &PathBuf| {
            fs::metadata(data).is_ok_and(|data| fs::metadata(&self.0).is_ok_and(|home| home.dev() != data.dev()))
        };
        let Some(data) = Some(self.data()).filter(is_apart) else { return Ok(own) };
        Ok(own.min((free_bytes(&data)?, data)))
    }

    /// Keeps other processes out for as long as the lock lives.
    pub fn lock(&self) -> Result<HomeLock, HomeError> {
        self.check_links()?;
        self.check_parts()?;
        let path = self.0.join("lock");
        let io = |error| HomeError::Io { path: path.clone(), error };
        let file = File::create(&path).map_err(io)?;
        hand_over(&path).map_err(io)?;
        match file.try_lock() {
            Ok(()) => Ok(HomeLock(file)),
            Err(TryLockError::WouldBlock) => Err(HomeError::Locked { home: self.0.clone() }),
            Err(TryLockError::Error(error)) => Err(io(error)),
        }
    }

    /// Reads the four keys.
    pub fn keys(&self) -> Result<Keys, HomeError> {
        Ok(Keys {
            validator: self.secret("validator")?,
            cosigner: match self.cosigners()?.pop() {
                Some((_, secret)) => secret,
                None => keyfile::read(&self.key("cosigner-0"))?,
            },
            log: self.secret("log")?,
            peer: self.secret("peer")?,
        })
    }

    /// The cosigning keys that there are, by the numbers of their files.
    pub fn cosigners(&self) -> Result<Vec<(PathBuf, SigningKey)>, HomeError> {
        let folder = self.0.join("keys");
        let io = |error| HomeError::Io { path: folder.clone(), error };
        let mut found: BTreeMap<u64, PathBuf> = BTreeMap::new();
        for entry in fs::read_dir(&folder).map_err(io)? {
            let path = entry.map_err(io)?.path();
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            let number = name.strip_prefix(COSIGNER).and_then(|number| number.parse().ok());
            if let Some(number) = number {
                found.insert(number, path);
            }
        }
        found.into_values().map(|path| Ok((path.clone(), keyfile::read(&path)?))).collect()
    }

    /// The file of the cosigning key with this number.
    pub fn cosigner(&self, number: u64) -> PathBuf {
        self.key(&format!("{COSIGNER}{number}"))
    }

    /// Makes the next cosigning key; gives its number too.
    pub(crate) fn add_cosigner(&self) -> Result<(u64, SigningKey), HomeError> {
        let number = |path: &Path| path.file_name()?.to_str()?.strip_prefix(COSIGNER)?.parse::<u64>().ok();
        let number =
            self.cosigners()?.last().and_then(|(path, _)| number(path)).map_or(0, |last| last.saturating_add(1));
        let (path, mut seed) = (self.cosigner(number), [0; 32]);
        getrandom::fill(&mut seed).map_err(|error| HomeError::Io { path: path.clone(), error: error.into() })?;
        let key = SigningKey::from_bytes(&seed);
        keyfile::create(&path, &key)?;
        Ok((number, key))
    }

    /// Overwrites a cosigning key and deletes it, lastingly.
    pub(crate) fn destroy_cosigner(&self, path: &Path) -> Result<(), HomeError> {
        // Zeros under a key's name would keep the node from starting.
        self.rename(path, &self.key(DESTROYING))?;
        self.finish_destruction()
    }

    /// Goes on with that, if it was begun.
    pub(crate) fn finish_destruction(&self) -> Result<(), HomeError> {
        let path = &self.key(DESTROYING);
        if !path.exists() {
            return Ok(());
        }
        let destroy = || {
            let file = OpenOptions::new().write(true).open(path)?;
            let length = usize::try_from(file.metadata()?.len()).unwrap_or_default();
            file.write_all_at(&vec![0; length], 0)?;
            file.sync_all()?;
            fs::remove_file(path)?;
            sync_parent(path)
        };
        destroy().map_err(|error| HomeError::Io { path: path.clone(), error })
    }

    /// Writes four new keys; existing ones stay as they are.
    pub fn create_keys(&self, keys: &Keys) -> Result<(), HomeError> {
        self.check_no_credentials()?;
        let folder = self.0.join("keys");
        make_folder(&folder).map_err(|error| HomeError::Io { path: folder, error })?;
        keyfile::create(&self.key("validator"), &keys.validator)?;
        keyfile::create(&self.key("cosigner-0"), &keys.cosigner)?;
        keyfile::create(&self.key("log"), &keys.log)?;
        keyfile::create(&self.key("peer"), &keys.peer)?;
        Ok(())
    }

    /// Writes a file of the home, all of it or nothing, and lasting.
    ///
    /// A package links settings to where a machine's settings are; the link stays.
    pub fn write(&self, path: &Path, bytes: &[u8]) -> Result<(), HomeError> {
        self.check_links()?;
        let path = &fs::read_link(path).map_or_else(|_| path.to_path_buf(), |target| parent(path).join(target));
        let partial = path.with_extension("partial");
        let write = || {
            make_folder(parent(path))?;
            fs::write(&partial, bytes)?;
            hand_over(&partial)?;
            File::open(&partial)?.sync_all()
        };
        write().map_err(|error| HomeError::Io { path: path.to_path_buf(), error })?;
        self.rename(&partial, path)
    }

    /// Gives a file or folder of the home another name, lastingly.
    pub(crate) fn rename(&self, from: &Path, to: &Path) -> Result<(), HomeError> {
        let renamed = fs::rename(from, to).and_then(|()| sync_parent(to));
        renamed.map_err(|error| HomeError::Io { path: to.to_path_buf(), error })
    }

    /// Gives a stopped node another key for blocks, which has no journal yet; where the old key is then, if there was one.
    ///
    /// What was put aside before stays: it may be the key that has the seat.
    pub fn replace_validator(&self, new: &SigningKey) -> Result<Option<PathBuf>, HomeError> {
        let _alone = self.lock()?;
        self.check_replaceable("validator")?;
        let key = self.key("validator");
        // Left in its place, a silenced journal would be taken for the new key's.
        let files = [key.clone(), self.journal(), journal::silenced(&self.journal())];
        let mut endings = iter::once("old".to_owned()).chain((2_u32..).map(|number| format!("old-{number}")));
        let is_free = |ending: &String| files.iter().all(|path| !path.with_added_extension(ending).exists());
        let ending = endings.find(is_free).unwrap_or_default();
        let old_key = key.exists().then(|| key.with_added_extension(&ending));
        for path in files.iter().filter(|path| path.exists()) {
            self.rename(path, &path.with_added_extension(&ending))?;
        }
        keyfile::create(&key, new)?;
        Ok(old_key)
    }
}

/// Bytes that can still be written to the disk of a folder.
pub(crate) fn free_bytes(folder: &Path) -> Result<u64, HomeError> {
    let free = rustix::fs::statvfs(folder);
    let free = free.map_err(|error| HomeError::Io { path: folder.to_path_buf(), error: error.into() })?;
    Ok(free.f_bavail.saturating_mul(free.f_frsize))
}

/// Waits until a new name in the folder of `path` outlives a power cut: syncing the file alone does not see to that.
pub fn sync_parent(path: &Path) -> io::Result<()> {
    File::open(parent(path))?.sync_all()
}

/// Makes a folder and those above it, lastingly; one that is there stays as it is.
pub fn make_folder(path: &Path) -> io::Result<()> {
    if path.is_dir() {
        return Ok(());
    }
    make_folder(parent(path))?;
    fs::create_dir(path)?;
    hand_over(path)?;
    sync_parent(path)
}

fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or_else(|| Path::new("."))
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use plenary_tests::disk::cut_before_each_sync;

    use super::*;

    #[test]
    fn a_power_cut_leaves_a_retired_key_whole_or_has_it_destroyed() {
        let prepare = |folder: &Path| {
            make_folder(&folder.join("keys")).unwrap();
            assert_eq!([(); 2].map(|()| Home::new(folder).add_cosigner().unwrap().0), [0, 1]);
        };
        let destroy = |folder: &Path| Home::new(folder).destroy_cosigner(&Home::new(folder).cosigner(0)).unwrap();
        cut_before_each_sync(prepare, destroy, |folder| {
            let home = Home::new(folder);
            let keys = home.cosigners().unwrap();
            assert_eq!(keys.last().unwrap().0, home.cosigner(1));
            home.finish_destruction().unwrap();
            assert_eq!(fs::read_dir(folder.join("keys")).unwrap().count(), keys.len());
        });
    }

    #[test]
    fn a_power_cut_loses_no_replaced_key_and_gives_its_journal_to_no_other() {
        let [old, new, newer] = [1, 2, 3].map(|seed| SigningKey::from_bytes(&[seed; 32]));
        let prepare = |folder: &Path| {
            let home = Home::new(folder);
            make_folder(&folder.join("keys")).unwrap();
            keyfile::create(&home.key("validator"), &old).unwrap();
            home.write(&home.journal(), b"votes").unwrap();
        };
        let replace = |folder: &Path| drop(Home::new(folder).replace_validator(&new).unwrap());
        cut_before_each_sync(prepare, replace, |folder| {
            let home = Home::new(folder);
            if let Ok(key) = home.secret("validator") {
                assert_eq!(home.journal().exists(), key == old);
            }
            home.replace_validator(&newer).unwrap();
            assert!(home.secret("validator").unwrap() == newer && !home.journal().exists());
            assert_eq!(home.secret("validator.old").unwrap(), old);
            let kept = ["journal.old", "journal.old-2"].into_iter().find_map(|name| fs::read(folder.join(name)).ok());
            assert_eq!(kept.unwrap(), b"votes");
        });
    }

    #[test]
    fn a_home_is_for_one_process() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let held = home.lock().unwrap();
        assert_matches!(home.lock(), Err(HomeError::Locked { .. }));
        let _inherited = held.0.try_clone().unwrap();
        drop(held);
        assert!(home.lock().is_ok());
    }

    #[test]
    fn every_key_for_blocks_is_kept_with_its_journal() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        make_folder(&folder.path().join("keys")).unwrap();
        let key = |number| SigningKey::from_bytes(&[number; 32]);
        for (number, old) in [(1, None), (2, Some("validator.old")), (3, Some("validator.old-2"))] {
            assert_eq!(home.replace_validator(&key(number)).unwrap(), old.map(|name| home.key(name)));
            assert!(!home.journal().exists());
            fs::write(home.journal(), [number]).unwrap();
        }
        for (number, ending) in [(1, "old"), (2, "old-2"), (3, "")] {
            assert_eq!(keyfile::read(&home.key("validator").with_extension(ending)).unwrap(), key(number));
            assert_eq!(fs::read(home.journal().with_extension(ending)).unwrap(), [number]);
        }
        fs::rename(home.journal(), journal::silenced(&home.journal())).unwrap();
        home.replace_validator(&key(4)).unwrap();
        assert!(!journal::silenced(&home.journal()).exists());
        assert_eq!(fs::read(folder.path().join("journal.silenced.old-3")).unwrap(), [3]);
    }

    #[test]
    fn settings_are_written_where_their_link_leads() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path().join("home"));
        fs::create_dir_all(home.path()).unwrap();
        fs::create_dir(folder.path().join("etc")).unwrap();
        let link = home.path().join("node.toml");
        std::os::unix::fs::symlink("../etc/node.toml", &link).unwrap();
        for text in ["one", "two"] {
            home.write(&link, text.as_bytes()).unwrap();
            assert_eq!(fs::read_to_string(folder.path().join("etc/node.toml")).unwrap(), text);
        }
        assert!(link.is_symlink());
    }
}
