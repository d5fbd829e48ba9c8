//! What is known of people who are invited, before the ledger commits to it: each under a key of its own.
//!
//! ```text
//! invitations/<pid>.key   32 bytes
//! invitations/<pid>       the invitation, encrypted under that key
//! ```

use std::{collections::BTreeSet, fs, io, path::PathBuf};

use plenary_procedure::values::Pid;
use zeroize::Zeroizing;

use crate::{error::VaultError, file, sealed::RecordKey};

/// The folder, which is made with the first invitation. One caller changes it at a time.
#[derive(Debug)]
pub struct Invitations {
    pub(crate) folder: PathBuf,
}

impl Invitations {
    /// Everybody of whom anything is here, be it what a crash left.
    pub fn people(&self) -> Result<BTreeSet<Pid>, VaultError> {
        let pid = |entry: io::Result<fs::DirEntry>| Pid::parse(entry.ok()?.path().file_stem()?.to_str()?);
        match fs::read_dir(&self.folder) {
            Ok(entries) => Ok(entries.filter_map(pid).collect()),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(BTreeSet::new()),
            Err(error) => Err(VaultError::Io { path: self.folder.clone(), error }),
        }
    }

    /// What was written of somebody, if that is here and opens.
    pub fn read(&self, pid: &Pid) -> Result<Option<Zeroizing<Vec<u8>>>, VaultError> {
        let found = self.key(pid)?.zip(file::read(&self.path(pid, ""))?);
        Ok(found.and_then(|(key, sealed)| key.open(pid.as_name().as_str(), &sealed)))
    }

    /// Puts `text` in the place of what was there, in one step.
    pub fn write(&self, pid: &Pid, text: &[u8]) -> Result<(), VaultError> {
        file::create_folder(&self.folder)?;
        let key = if let Some(key) = self.key(pid)? {
            key
        } else {
            let key = RecordKey::fresh().map_err(VaultError::Randomness)?;
            file::write(&self.path(pid, "key"), key.as_slice())?;
            key
        };
        file::write(&self.path(pid, "new"), &key.seal(pid.as_name().as_str(), text).map_err(VaultError::Randomness)?)?;
        file::replace(&self.path(pid, ""), &self.path(pid, "new"))
    }

    /// Destroys all of somebody; the key first.
    pub fn destroy(&self, pid: &Pid) -> Result<(), VaultError> {
        ["key", "new", ""].into_iter().try_for_each(|ending| file::shred(&self.path(pid, ending)).map(drop))
    }

    fn key(&self, pid: &Pid) -> Result<Option<RecordKey>, VaultError> {
        Ok(file::read(&self.path(pid, "key"))?.and_then(|bytes| RecordKey::from_slice(&bytes)))
    }

    fn path(&self, pid: &Pid, ending: &str) -> PathBuf {
        self.folder.join(pid.as_name().as_str()).with_extension(ending)
    }
}
