//! Keys that systemd hands to the service, which it uses in place of those in its home.
//!
//! The operator's commands must mean the same keys, so for the package's home they look where systemd does.

use std::{env, path::PathBuf};

use ed25519_dalek::SigningKey;

use super::{
    Home, HomeError,
    keyfile::{self, KeyFileError},
};

/// Where systemd takes them from; only root can look into it.
const STORE: &str = "/etc/credstore";

/// The keys that the service asks it for.
const PURPOSES: [&str; 3] = ["validator", "peer", "log"];

impl Home {
    /// Reads a key for one purpose: the one that systemd hands to the service, or the one in the home.
    pub(super) fn secret(&self, purpose: &str) -> Result<SigningKey, KeyFileError> {
        let handed = self.credential(purpose);
        handed.map_or_else(|| keyfile::read(&self.key(purpose)), |path| keyfile::read_credential(&path))
    }

    /// Whether there is such a key in either place, as far as the user of this process can see.
    pub fn has_key(&self, purpose: &str) -> bool {
        self.credential(purpose).is_some() || self.key(purpose).exists()
    }

    /// Refuses where a new key for this purpose would not be the one that the service uses.
    pub(super) fn check_replaceable(&self, purpose: &str) -> Result<(), HomeError> {
        self.credential(purpose).map_or(Ok(()), |path| Err(HomeError::Credential { path }))
    }

    /// The same of all keys of a new node.
    pub(crate) fn check_no_credentials(&self) -> Result<(), HomeError> {
        PURPOSES.into_iter().try_for_each(|purpose| self.check_replaceable(purpose))
    }

    fn credential(&self, purpose: &str) -> Option<PathBuf> {
        let handed = env::var_os("CREDENTIALS_DIRECTORY").map(PathBuf::from);
        let folder = handed.or_else(|| self.is_packaged().then(|| STORE.into()))?;
        Some(folder.join(format!("plenary.{purpose}"))).filter(|path| path.exists())
    }
}
