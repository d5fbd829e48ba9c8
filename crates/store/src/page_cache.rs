//! Keeps what RocksDB writes out of the system's cache.
//!
//! Only a start reads the write-ahead log, and little of a new file is read soon. The system would keep all of both,
//! in pages that it has to get first, which is dear on a virtual machine whose host takes free memory back.

use std::{
    fs::{self, File},
    io,
    num::NonZeroU64,
    path::{Path, PathBuf},
    sync::atomic::{AtomicUsize, Ordering},
};

use rustix::fs::{Advice, Mode, OFlags, fadvise};

/// The log's pages are given back after so many bytes, and serve the next writes.
const TURN_BYTES: usize = 2 << 20;

/// The log's end stays, in bytes: the next write goes on in its last page, and would have to read that first.
const END_BYTES: u64 = 1 << 16;

/// What is written past the cache comes in such pieces.
#[repr(align(4096))]
struct Page([u8; 4_096]);

/// Whether files in `folder`, or where it will be made, can be written past the cache. Trying leaves no file.
pub(crate) fn takes_direct_writes(folder: &Path) -> bool {
    let folder = folder.ancestors().find(|folder| folder.is_dir()).unwrap_or_else(|| Path::new("."));
    let (page, flags) = (Page([0; _]), OFlags::TMPFILE | OFlags::WRONLY | OFlags::DIRECT | OFlags::CLOEXEC);
    rustix::fs::open(folder, flags, Mode::RUSR | Mode::WUSR).and_then(|file| rustix::io::write(file, &page.0))
        == Ok(page.0.len())
}

/// How much of the write-ahead log is in the cache. RocksDB cannot write that log past it.
#[derive(Default)]
pub(crate) struct CachedLog(AtomicUsize);

impl CachedLog {
    /// So many bytes more are in the log of the database in `folder`, and all of it is on the disk.
    pub(crate) fn after_sync(&self, folder: &Path, bytes: usize) {
        if TURN_BYTES <= self.0.fetch_add(bytes, Ordering::Relaxed).saturating_add(bytes) {
            self.0.store(0, Ordering::Relaxed);
            // Where the system takes no advice, it keeps the pages until the file is deleted.
            newest(folder, ".log").and_then(File::open).and_then(|log| give_back(&log)).ok();
        }
    }
}

fn give_back(file: &File) -> io::Result<()> {
    match NonZeroU64::new(file.metadata()?.len().saturating_sub(END_BYTES)) {
        Some(length) => Ok(fadvise(file, 0, Some(length), Advice::DontNeed)?),
        None => Ok(()),
    }
}

/// The last of a kind of files, which RocksDB numbers.
fn newest(folder: &Path, kind: &str) -> io::Result<PathBuf> {
    let numbered = fs::read_dir(folder)?.flatten().filter_map(|file| {
        let number: u64 = file.file_name().to_str()?.strip_suffix(kind)?.parse().ok()?;
        Some((number, file.path()))
    });
    numbered.max().map(|(_, path)| path).ok_or_else(|| io::ErrorKind::NotFound.into())
}

#[cfg(test)]
mod tests {
    use std::io::{Read as _, Write as _};

    use super::*;
    use crate::{
        database::{Change, Database, Durability},
        schema::{Column, Key, LAYOUT},
    };

    /// Whether the beginning of a file has to be fetched from the disk.
    fn is_fetched(path: &Path) -> bool {
        let fetched = || {
            let counts = fs::read_to_string("/proc/thread-self/io").ok()?;
            counts.lines().find(|line| line.starts_with("read_bytes")).map(str::to_owned)
        };
        let (mut file, before) = (File::open(path).unwrap(), fetched());
        file.read_exact(&mut [0; 8]).unwrap();
        fetched() != before
    }

    /// Whether that can be so here: a folder in memory has no disk, and not every system counts what is fetched.
    fn can_be_fetched(folder: &Path) -> bool {
        let mut file = tempfile::NamedTempFile::new_in(folder).unwrap();
        file.write_all(&vec![1; TURN_BYTES]).unwrap();
        file.as_file().sync_all().unwrap();
        fadvise(file.as_file(), 0, None, Advice::DontNeed).unwrap();
        is_fetched(file.path())
    }

    #[test]
    fn neither_the_log_nor_a_new_file_stays_in_the_cache() {
        let folder = tempfile::tempdir().unwrap();
        let (path, can_be) = (folder.path().join("ledger"), can_be_fetched(folder.path()));
        let (database, value) = (Database::create(&path).unwrap(), vec![1; TURN_BYTES / 2]);
        let key = |number: u8| Key::found(Column::Records, &[number]);
        database.write(&[Change::new(Key::layout(), LAYOUT.to_be_bytes().to_vec())], Durability::Later).unwrap();
        for number in 0..8 {
            database.write(&[Change::new(key(number), value.as_slice())], Durability::Synced).unwrap();
        }
        assert_eq!(is_fetched(&newest(&path, ".log").unwrap()), can_be);

        // A start makes a file of what the log holds.
        drop(database);
        let database = Database::open(&path).unwrap();
        assert!(is_fetched(&newest(&path, ".sst").unwrap()) || !can_be || !takes_direct_writes(&path));
        for number in 0..8 {
            assert!(database.reader().unwrap().need(&key(number), |bytes| Some(bytes == value)).unwrap());
        }
    }

    #[test]
    fn trying_direct_writes_leaves_nothing_and_tells_of_a_file_system_without_them() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(takes_direct_writes(&folder.path().join("not/yet")), takes_direct_writes(folder.path()));
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
        assert!(!takes_direct_writes(Path::new("/proc")));
    }
}
