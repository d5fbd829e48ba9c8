//! Files as this program reads and writes them: no further than a limit, and never half.

use std::{
    collections::{BTreeMap, BTreeSet},
    ffi::OsString,
    fs::{self, File, OpenOptions},
    io::{self, Read as _, Write as _},
    os::unix::fs::OpenOptionsExt as _,
    path::{Path, PathBuf},
};

use plenary_input::saved::{self, SavedError};
use plenary_node::home::{self, Home, journal::is_journal, sync_parent};
use tempfile::{Builder, TempPath};

use crate::problem::Problem;

/// How files begin that this program never writes in place of another, and that may be the only copy.
const PRECIOUS: [(&[u8], &str); 4] = [
    (b"-----BEGIN OPENSSH PRIVATE KEY", "a private key"),
    (b"%PDF-", "a document"),
    (b"PK\x03\x04", "a document or a ZIP archive"),
    (b"\xD0\xCF\x11\xE0", "a document"),
];

/// Reads a file of `limit` bytes at most.
pub fn read_file(path: &Path, limit: usize) -> Result<Vec<u8>, Problem> {
    read_within(path, limit).map_err(|error| Problem::file(path, error))
}

/// Reads a text that a person may have saved.
pub fn read_text(path: &Path, limit: usize) -> Result<String, Problem> {
    decode(path, &read_file(path, limit)?)
}

/// The text in the bytes of the file at `path`.
pub fn decode(path: &Path, bytes: &[u8]) -> Result<String, Problem> {
    saved::decode(bytes)
        .map_err(|error| Problem::usage(format!("{} cannot be read: {error}", path.display()), SavedError::REMEDY))
}

/// The file that a text names, from `folder` on: the text has its accents composed, and macOS names files otherwise.
pub fn named(folder: &Path, name: &str) -> PathBuf {
    Path::new(name).iter().fold(folder.to_path_buf(), |found, part| {
        let is_it = |other: &OsString| other.to_str().is_some_and(|other| *part == *saved::composed(other));
        let others = || fs::read_dir(found.join(".")).ok()?.flatten().map(|entry| entry.file_name()).find(is_it);
        let exact = found.join(part);
        if exact.exists() { exact } else { others().map_or(exact, |other| found.join(other)) }
    })
}

/// What is in a folder, by name; nothing if there is no such folder.
pub fn entries(folder: &Path) -> Result<Vec<PathBuf>, Problem> {
    let read = || fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<BTreeSet<_>>>();
    match read().map_err(|error| Problem::file(folder, error)) {
        Err(Problem::FileMissing { .. }) => Ok(Vec::new()),
        paths => paths.map(Vec::from_iter),
    }
}

/// Reads a file of `limit` bytes at most, and leaves the error to the caller.
///
/// The length that a file states is not relied on: a link may lead to a device, which has no end.
pub fn read_within(path: &Path, limit: usize) -> io::Result<Vec<u8>> {
    let file = File::open(path)?;
    // With room for all of it from the start, no copies of a secret are left behind as the bytes grow.
    let size = usize::try_from(file.metadata()?.len()).unwrap_or(limit).min(limit);
    let mut bytes = Vec::with_capacity(size.saturating_add(1));
    let one_more = u64::try_from(limit).unwrap_or(u64::MAX).saturating_add(1);
    if limit < file.take(one_more).read_to_end(&mut bytes)? {
        let words = format!("more than {limit} bytes, which are read at most");
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, words));
    }
    Ok(bytes)
}

/// Puts a file in place as a whole and on the disk, so that neither a reader nor a power cut leaves half of it.
pub fn replace(path: &Path, bytes: &[u8]) -> Result<(), Problem> {
    replace_all(&[(path, bytes)])
}

/// The same for files that belong together: none is put in place before all are on the disk, which may fill up.
pub fn replace_all(files: &[(impl AsRef<Path>, &[u8])]) -> Result<(), Problem> {
    let mut parts = Vec::new();
    for (path, bytes) in files {
        let path = path.as_ref();
        if let Some(kind) = irreplaceable(path) {
            let what = format!("{} is {kind}, and stays as it is", path.display());
            return Err(Problem::taken(what, "name another file"));
        }
        parts.push((path, write_beside(path, bytes).map_err(|error| Problem::file(path, error))?));
    }
    let one_in_each_folder: BTreeMap<_, _> = parts.iter().map(|(path, _)| (path.parent(), *path)).collect();
    for (path, part) in parts {
        part.persist(path).map_err(|failed| Problem::file(path, failed.error))?;
    }
    one_in_each_folder.into_values().try_for_each(|path| sync_parent(path).map_err(|error| Problem::file(path, error)))
}

/// Writes a file under a name of its own, which neither a command that runs meanwhile nor a browser's download has.
fn write_beside(path: &Path, bytes: &[u8]) -> io::Result<TempPath> {
    let folder = path.parent().unwrap_or(path);
    let mut part = Builder::new().prefix("plenary-").suffix(".part").make_in(folder, |part| File::create_new(part))?;
    part.as_file_mut().write_all(bytes)?;
    part.as_file().sync_all()?;
    Ok(part.into_temp_path())
}

/// What is at `path`, if nobody can have meant to write in its place.
fn irreplaceable(path: &Path) -> Option<&'static str> {
    let there = fs::metadata(path).ok().filter(|there| !there.is_dir())?;
    // Root would put a file in place of /dev/null, or of the link /dev/stdout wherever that leads.
    if !there.is_file() || path.parent() == Some(Path::new("/dev")) {
        return Some("a device or a pipe");
    }
    if Home::is_vital(path) {
        return Some("a file that a node needs");
    }
    let (file, mut beginning) = (File::open(path).ok()?, Vec::new());
    // No backup has it, and without it a validator's key never signs again.
    if is_journal(&file) {
        return Some("a validator's journal");
    }
    file.take(64).read_to_end(&mut beginning).ok()?;
    let beginning = beginning.trim_prefix("\u{feff}".as_bytes());
    PRECIOUS.into_iter().find(|(mark, _)| beginning.starts_with(mark)).map(|(_, kind)| kind)
}

/// Makes a folder and those above it, so that they outlive a power cut.
pub fn make_folder(path: &Path) -> Result<(), Problem> {
    home::make_folder(path).map_err(|error| Problem::file(path, error))
}

/// Puts a file of an export in its place in a folder, which is made if it is not there.
///
/// Nobody waits for the disk: an export has thousands of files, and can be made again. A part has the same name each
/// time, so that what an interrupted export has left is gone after the next.
pub fn write_into(folder: &Path, name: &str, bytes: &[u8]) -> Result<(), Problem> {
    let path = folder.join(name);
    let (parent, part) = (path.parent().unwrap_or(folder), path.with_added_extension("part"));
    fs::create_dir_all(parent).map_err(|error| Problem::file(parent, error))?;
    fs::write(&part, bytes).and_then(|()| fs::rename(&part, &path)).map_err(|error| Problem::file(path, error))
}

/// Writes new files that only their owner can read: all or none, so that nothing is in the way of another attempt.
pub fn write_own(files: &[(PathBuf, Vec<u8>)]) -> Result<(), Problem> {
    let mut made = Vec::new();
    let written = files.iter().try_for_each(|(path, bytes)| {
        let new = OpenOptions::new().write(true).create_new(true).mode(0o600).open(path).inspect(|_| made.push(path));
        new.and_then(|mut file| file.write_all(bytes).and_then(|()| file.sync_all()))
            .map_err(|error| Problem::file(path, error))
    });
    written.inspect_err(|_| made.into_iter().for_each(|path| drop(fs::remove_file(path))))
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use ed25519_dalek::SigningKey;
    use plenary_consensus::journal::{self, Owner};
    use plenary_core::{Digest, ValidatorKey};

    use super::*;

    #[test]
    fn a_file_is_read_up_to_its_limit() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("file");
        fs::write(&file, "abc").unwrap();
        assert_eq!(read_file(&file, 3).unwrap(), b"abc");
        assert!(read_file(&file, 2).is_err());
    }

    #[test]
    fn keys_documents_and_journals_are_not_replaced() {
        //    what is there, stays
        check(b"edition = 2\n", false);
        check(b"", false);
        check(b"-----BEGIN OPENSSH PRIVATE KEY-----\n", true);
        check(b"\xEF\xBB\xBF-----BEGIN OPENSSH PRIVATE KEY-----\r\n", true);
        check(b"%PDF-1.7", true);
        check(b"PK\x03\x04word", true);
        check(b"\xD0\xCF\x11\xE0\xA1", true);
        let validator = ValidatorKey::of(&SigningKey::from_bytes(&[1; 32]));
        let mut journal = journal::blank(Owner { ledger: Digest::ZERO, validator }).unwrap();
        check(&journal, true);
        // A power cut may leave only the second slot of its guard whole.
        journal.rotate_right(4_096);
        check(&journal, true);
        check(&[b'a'; 10_000], false);
        fn check(there: &[u8], stays: bool) {
            let file = tempfile::NamedTempFile::new().unwrap();
            fs::write(&file, there).unwrap();
            assert_eq!(replace(file.path(), b"new").is_err(), stays, "{there:?}");
            assert_eq!(fs::read(&file).unwrap(), if stays { there } else { b"new" });
        }
    }

    #[test]
    fn what_a_node_needs_is_not_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let needed = ["node/node.toml", "node/genesis", "disk/CURRENT", "disk/000014.log"];
        let others = ["node/request.toml", "node/keys/notes", "disk/report.html", "genesis", "node.toml", "2027.log"];
        let all = || needed.into_iter().chain(others);
        all().for_each(|name| write_into(folder.path(), name, b"earlier").unwrap());
        let refused = all().filter(|name| replace(&folder.path().join(name), b"new").is_err());
        assert_eq!(Vec::from_iter(refused), needed);
    }

    #[test]
    fn no_other_file_is_touched_and_none_is_left() {
        let folder = tempfile::tempdir().unwrap();
        let (file, download) = (folder.path().join("a.tar"), folder.path().join("a.tar.part"));
        fs::write(&download, "a browser's").unwrap();
        replace(&file, b"new").unwrap();
        assert_eq!(fs::read(&download).unwrap(), b"a browser's");
        assert_eq!(fs::metadata(&file).unwrap().permissions(), fs::metadata(&download).unwrap().permissions());
        fs::create_dir(folder.path().join("folder")).unwrap();
        assert!(replace(&folder.path().join("folder"), b"new").is_err());
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 3);
    }

    #[test]
    fn of_several_writers_at_once_each_leaves_a_whole_file() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("file");
        let write = |byte: u8| {
            for _ in 0..20 {
                replace(&file, &[byte; 4_096]).unwrap();
                let there = fs::read(&file).unwrap();
                assert_eq!(there, [there[0]; 4_096]);
            }
        };
        std::thread::scope(|scope| (0..4).for_each(|byte| drop(scope.spawn(move || write(byte)))));
    }

    #[test]
    fn of_secrets_that_belong_together_all_are_written_or_none() {
        let folder = tempfile::tempdir().unwrap();
        let files = ["name", "email"].map(|name| (folder.path().join(name), b"new".to_vec()));
        fs::write(&files[1].0, "earlier").unwrap();
        assert_matches!(write_own(&files), Err(Problem::FileExists { .. }));
        assert!(!files[0].0.exists());
        assert_eq!(fs::read(&files[1].0).unwrap(), b"earlier");
    }

    #[test]
    fn what_is_no_file_is_not_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let socket = folder.path().join("socket");
        let _listener = std::os::unix::net::UnixListener::bind(&socket).unwrap();
        assert!(replace(&socket, b"new").is_err() && !socket.is_file());
    }
}
