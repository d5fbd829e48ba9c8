//! Key files: OpenSSH private keys that only their owner can read.

use std::{
    fs,
    io::{self, Write as _},
    os::unix::fs::PermissionsExt as _,
    path::{Path, PathBuf},
};

use ed25519_dalek::SigningKey;
use plenary_input::saved;
use ssh_key::{
    LineEnding, PrivateKey,
    private::{Ed25519Keypair, Ed25519PrivateKey, KeypairData},
    public::Ed25519PublicKey,
};
use tempfile::NamedTempFile;
use thiserror::Error;
use zeroize::Zeroizing;

use crate::home::{
    hand_over,
    openssh::{self, Hold},
    parent, sync_parent,
};
use crate::shell::quoted;

/// Why a key file cannot be used.
#[derive(Debug, Error)]
pub enum KeyFileError {
    /// Someone else can read the file.
    #[error("the key file can be read by others\n  {path} has mode {mode:04o}\n  do: chmod 600 {path}", path = quoted(path))]
    Readable {
        /// The file.
        path: PathBuf,
        /// Its permission bits.
        mode: u32,
    },
    /// There is no such file.
    #[error("there is no key file {path}\n  do: put the file back where it was, readable by its owner alone; no backup has it", path = quoted(path))]
    Missing {
        /// The file.
        path: PathBuf,
    },
    /// The file cannot be read or written.
    #[error("the key file {path} cannot be used: {error}\n  do: check the path, its permissions and the disk", path = quoted(path))]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// The file holds no Ed25519 key in OpenSSH's format.
    #[error("{path} holds no OpenSSH Ed25519 private key\n  do: put the right file back; no backup has it", path = quoted(path))]
    Format {
        /// The file.
        path: PathBuf,
    },
    /// The key is protected by a passphrase.
    #[error("the key in {path} is protected by a passphrase, which a program that runs alone cannot be asked for\n  do: ssh-keygen -p -f {path} takes it off", path = quoted(path))]
    Passphrase {
        /// The file.
        path: PathBuf,
    },
}

/// Reads an unprotected key that nobody but its owner can read.
pub fn read(path: &Path) -> Result<SigningKey, KeyFileError> {
    read_unless(path, 0o077)
}

/// Reads a key that systemd hands to the service. From version 254 on it grants that by an access list, whose mask
/// looks like a right of the group: mode 0440.
pub(crate) fn read_credential(path: &Path) -> Result<SigningKey, KeyFileError> {
    read_unless(path, 0o037)
}

fn read_unless(path: &Path, forbidden: u32) -> Result<SigningKey, KeyFileError> {
    let io = |error| KeyFileError::Io { path: path.to_path_buf(), error };
    let metadata = fs::metadata(path).map_err(|error| {
        if error.kind() == io::ErrorKind::NotFound {
            KeyFileError::Missing { path: path.to_path_buf() }
        } else {
            io(error)
        }
    })?;
    let mode = metadata.permissions().mode() & 0o7777;
    if mode & forbidden != 0 {
        return Err(KeyFileError::Readable { path: path.to_path_buf(), mode });
    }
    let text = saved::decode(&fs::read(path).map_err(io)?).ok().map(Zeroizing::new);
    match text.and_then(|text| openssh::read_private(&text)) {
        Some((_, Hold::Memory(secret))) => Ok(*secret),
        Some((_, Hold::Protected)) => Err(KeyFileError::Passphrase { path: path.to_path_buf() }),
        Some((_, Hold::Elsewhere)) | None => Err(KeyFileError::Format { path: path.to_path_buf() }),
    }
}

/// Writes a key into a new file that only its owner can read; an existing file stays as it is.
pub fn create(path: &Path, secret: &SigningKey) -> Result<(), KeyFileError> {
    let io = |error| KeyFileError::Io { path: path.to_path_buf(), error };
    let format = || KeyFileError::Format { path: path.to_path_buf() };
    let pair = Ed25519Keypair {
        public: Ed25519PublicKey(secret.verifying_key().to_bytes()),
        private: Ed25519PrivateKey::from_bytes(secret.as_bytes()),
    };
    // The check number only tells a wrong passphrase; there is none here.
    let key = PrivateKey::new(KeypairData::Ed25519(pair), "").map_err(|_| format())?;
    let text = key.to_openssh(LineEnding::LF).map_err(|_| format())?;
    // It gets its name once it is whole: a running node reads its keys at any moment, and so does one that was killed.
    let mut file = NamedTempFile::with_prefix_in(".new-", parent(path)).map_err(io)?;
    let written = file.write_all(text.as_bytes()).and_then(|()| hand_over(file.path()));
    written.and_then(|()| file.as_file().sync_all()).map_err(io)?;
    file.persist_noclobber(path).map_err(|refused| io(refused.error))?;
    sync_parent(path).map_err(io)
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn a_key_is_read_as_it_was_written() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        let secret = SigningKey::from_bytes(&[7; 32]);
        create(&path, &secret).unwrap();
        assert_eq!(read(&path).unwrap(), secret);
        assert_matches!(create(&path, &secret), Err(KeyFileError::Io { .. }));
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
        let error = read(&path).unwrap_err().to_string();
        assert!(error.contains("has mode 0640") && error.contains("do: chmod 600"), "{error}");
        for (mode, is_read) in [(0o440, true), (0o444, false)] {
            fs::set_permissions(&path, fs::Permissions::from_mode(mode)).unwrap();
            assert_eq!(read_credential(&path).is_ok(), is_read, "{mode:o}");
        }
    }

    /// A node's loop reads its cosigning keys while the next one is made.
    #[test]
    fn a_key_file_is_whole_or_absent() {
        let folder = tempfile::tempdir().unwrap();
        let paths: Vec<PathBuf> = (0..200).map(|number| folder.path().join(number.to_string())).collect();
        let secret = SigningKey::from_bytes(&[7; 32]);
        std::thread::scope(|scope| {
            let maker = scope.spawn(|| paths.iter().for_each(|path| create(path, &secret).unwrap()));
            for path in &paths {
                while !path.exists() && !maker.is_finished() {}
                assert_eq!(read(path).unwrap(), secret);
            }
        });
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), paths.len());
    }

    #[test]
    fn a_file_that_is_no_key_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        assert_matches!(read(&path), Err(KeyFileError::Missing { .. }));
        fs::write(&path, "secret").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).unwrap();
        assert_matches!(read(&path), Err(KeyFileError::Format { .. }));
    }
}
