//! The one place that calls RocksDB: open, read, write.

use std::{
    borrow::Cow,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    sync::atomic::{AtomicBool, Ordering},
};

use plenary_core::Digest;
use rocksdb::{
    ColumnFamily, DB, Direction, ErrorKind, IteratorMode, Options, ReadOptions, Snapshot, WriteBatch, checkpoint,
    properties,
};

use crate::{
    error::{Cause, Error, Fault},
    files::CURRENT,
    key_filter::{FILTERED, KeyFilter},
    pace::Pace,
    page_cache::{CachedLog, takes_direct_writes},
    schema::{Column, FIRST_LAYOUT, Key, LAYOUT},
    settings,
    unpacked::RecentPacks,
    value::{self, RecentTiles},
};

/// What a key, a checksum and their lengths usually take of a batch.
const CHANGE_BYTES: usize = 64;

/// A key and its new value; nothing is ever deleted.
pub(crate) struct Change<'a>(Key, Cow<'a, [u8]>);

impl<'a> Change<'a> {
    pub(crate) fn new(key: Key, value: impl Into<Cow<'a, [u8]>>) -> Self {
        Self(key, value.into())
    }
}

/// When a write is on the disk.
#[derive(Clone, Copy, Eq, PartialEq)]
pub(crate) enum Durability {
    /// When the call returns.
    Synced,
    /// With the next write that is synced.
    Later,
}

/// An open database with all columns.
pub(crate) struct Database {
    db: DB,
    path: PathBuf,
    failed: AtomicBool,
    packs: RecentPacks,
    keys: KeyFilter,
    pace: Pace,
    log: CachedLog,
}

impl Database {
    /// Makes a database in a directory that is empty or does not exist.
    pub(crate) fn create(path: &Path) -> Result<Self, Error> {
        match fs::read_dir(path).map(|mut files| files.next().is_some()) {
            Ok(false) => {}
            Ok(true) if path.join(CURRENT).is_file() => return Err(Error::Exists { path: path.to_owned() }),
            Ok(true) => return Err(Error::Foreign { path: path.to_owned() }),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) if error.kind() == io::ErrorKind::NotADirectory => {
                return Err(Error::Foreign { path: path.to_owned() });
            }
            Err(error) => return Err(read_error(path, &error)),
        }
        let mut options = settings::database();
        options.create_if_missing(true);
        options.create_missing_column_families(true);
        options.set_error_if_exists(true);
        let database = Self::start(path, options)?;
        database.keys.set_whole();
        // Or a power cut may take the directory itself.
        let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or_else(|| Path::new("."));
        File::open(parent).and_then(|parent| parent.sync_all()).map_err(|error| read_error(path, &error))?;
        Ok(database)
    }

    /// Opens a database of this layout.
    pub(crate) fn open(path: &Path) -> Result<Self, Error> {
        // Read first: to open a database for writing already changes it.
        let found = Self::layout(path)?;
        if found != LAYOUT {
            return Err(Error::Earlier { path: path.to_owned(), found });
        }
        check_columns(path)?;
        Self::start(path, settings::database())
    }

    /// The layout of the database in a directory, unless this version cannot read it.
    pub(crate) fn layout(path: &Path) -> Result<u64, Error> {
        let meta = Self::read_only(path, &[Column::Meta])?;
        let reader = meta.reader()?;
        match reader.get(&Key::layout(), value::read_number)? {
            Some(found) if (FIRST_LAYOUT..=LAYOUT).contains(&found) => Ok(found),
            Some(found) => {
                let version = reader.get(&Key::version(), |bytes| String::from_utf8(bytes.to_vec()).ok())?;
                Err(Error::Layout { path: path.to_owned(), found, version })
            }
            None => Err(match check_columns(path) {
                Ok(()) => Error::Unfinished { path: path.to_owned() },
                Err(_) => Error::Foreign { path: path.to_owned() },
            }),
        }
    }

    /// Opens columns that are the same in every layout; nothing in the directory changes.
    pub(crate) fn read_only(path: &Path, columns: &[Column]) -> Result<Self, Error> {
        if !path.exists() {
            return Err(Error::Absent { path: path.to_owned() });
        }
        if !path.join(CURRENT).is_file() {
            return Err(Error::Foreign { path: path.to_owned() });
        }
        let (options, columns) = (settings::database(), settings::read_columns(columns));
        let db = DB::open_cf_descriptors_read_only(&options, path, columns, false);
        Ok(Self::of(db.map_err(|error| open_error(path, &error))?, path, Pace::default()))
    }

    /// The directory.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// What is stored now, for as long as the reader lives.
    pub(crate) fn reader(&self) -> Result<Reader<'_>, Error> {
        self.check_usable()?;
        let (snapshot, mut lookups) = (self.db.snapshot(), ReadOptions::default());
        lookups.set_snapshot(&snapshot);
        Ok(Reader { database: self, snapshot, lookups, tiles: RecentTiles::default() })
    }

    /// Whether it is certain, without a look at the disk, that nothing is stored under `key`.
    pub(crate) fn excludes(&self, key: &Key) -> Result<bool, Error> {
        self.check_usable()?;
        Ok(self.keys.excludes(key.column(), key.bytes()))
    }

    /// Makes all changes or none.
    ///
    /// After a failure nobody knows what is on the disk, and a second sync may
    /// report success for what the first one lost. So nothing is tried again.
    pub(crate) fn write(&self, changes: &[Change<'_>], durability: Durability) -> Result<(), Error> {
        self.check_usable()?;
        let bytes = changes.iter().map(|Change(_, bytes)| bytes.len().saturating_add(CHANGE_BYTES)).sum();
        let (mut batch, mut stored) = (WriteBatch::with_capacity_bytes(bytes), Vec::new());
        self.keys.add(changes.iter().map(|Change(key, _)| (key.column(), key.bytes())));
        for Change(key, bytes) in changes {
            value::with_checksum(key, bytes, &mut stored);
            batch.put_cf(self.column(key.column())?, key.bytes(), &stored);
        }
        self.pace.before_write(bytes, || self.most_new_files());
        let written = match durability {
            Durability::Synced => self.db.write_opt(batch, &settings::synced()),
            Durability::Later => self.db.write(batch),
        };
        written.map_err(|error| self.fail(&error))?;
        if durability == Durability::Synced {
            self.log.after_sync(&self.path, bytes);
        }
        Ok(())
    }

    /// The most files that wait in one column. One thread merges all, so each waits for the others' merges too.
    fn most_new_files(&self) -> Option<u64> {
        let new_files = properties::num_files_at_level(0);
        Column::ALL.into_iter().try_fold(0, |most: u64, column| {
            let files = self.db.property_int_value_cf(self.column(column).ok()?, &new_files);
            Some(most.max(files.ok()??))
        })
    }

    /// Lets the filter learn the keys that are stored, for as long as it `goes_on`; it is asked once it has them all.
    pub(crate) fn learn_keys(&self, goes_on: impl Fn() -> bool) -> Result<(), Error> {
        for column in FILTERED {
            let mut keys = self.db.raw_iterator_cf_opt(self.column(column)?, settings::walk_once());
            keys.seek_to_first();
            while let Some(key) = keys.key() {
                if !goes_on() {
                    return Ok(());
                }
                self.keys.add([(column, key)]);
                keys.next();
            }
            keys.status().map_err(|error| self.read_error(&Key::found(column, &[]), &error))?;
        }
        self.keys.set_whole();
        Ok(())
    }

    /// Waits until all that was written is on the disk.
    pub(crate) fn sync(&self) -> Result<(), Error> {
        self.check_usable()?;
        self.db.flush_wal(true).map_err(|error| self.fail(&error))
    }

    fn fail(&self, error: &rocksdb::Error) -> Error {
        self.failed.store(true, Ordering::SeqCst);
        tracing::error!(path = %self.path.display(), %error, "the store failed to write and is out of use");
        Error::Write { path: self.path.clone(), cause: Cause::of(error) }
    }

    /// Copies the database as it is now to `path`, which must not exist.
    pub(crate) fn copy_to(&self, path: &Path) -> Result<(), Error> {
        self.check_usable()?;
        checkpoint::Checkpoint::new(&self.db)
            .and_then(|copy| copy.create_checkpoint(path))
            .map_err(|error| Error::Copy { path: path.to_owned(), cause: Cause::of(&error) })
    }

    fn start(path: &Path, mut options: Options) -> Result<Self, Error> {
        options.set_use_direct_io_for_flush_and_compaction(takes_direct_writes(path));
        let pace = Pace::default();
        let db = DB::open_cf_descriptors(&options, path, settings::columns(&pace));
        Ok(Self::of(db.map_err(|error| open_error(path, &error))?, path, pace))
    }

    fn of(db: DB, path: &Path, pace: Pace) -> Self {
        let (failed, packs, log) = Default::default();
        Self { db, path: path.to_owned(), failed, packs, keys: KeyFilter::new(), pace, log }
    }

    fn read_error(&self, key: &Key, error: &rocksdb::Error) -> Error {
        if error.kind() == ErrorKind::Corruption {
            return Error::corrupt(key, Fault::Unreadable);
        }
        Error::Read { path: self.path.clone(), cause: Cause::of(error) }
    }

    fn check_usable(&self) -> Result<(), Error> {
        if self.failed.load(Ordering::SeqCst) {
            return Err(Error::Failed { path: self.path.clone() });
        }
        Ok(())
    }

    fn column(&self, column: Column) -> Result<&ColumnFamily, Error> {
        let missing = || vec![column.name().to_owned()];
        self.db.cf_handle(column.name()).ok_or_else(|| Error::Columns {
            path: self.path.clone(),
            missing: missing(),
            unknown: Vec::new(),
        })
    }
}

/// What was stored at one moment.
pub(crate) struct Reader<'a> {
    database: &'a Database,
    snapshot: Snapshot<'a>,
    /// How single values are read from the snapshot; it would make these anew for each.
    lookups: ReadOptions,
    pub(crate) tiles: RecentTiles,
}

impl Reader<'_> {
    /// Refuses to go on after a write has failed.
    pub(crate) fn check_usable(&self) -> Result<(), Error> {
        self.database.check_usable()
    }

    pub(crate) const fn packs(&self) -> &RecentPacks {
        &self.database.packs
    }

    /// These records are about to be looked for.
    pub(crate) fn expect_records(&self, ids: &[Digest]) {
        self.database.keys.expect(ids.iter().map(|id| (Column::Records, id.as_bytes().as_slice())));
    }

    /// The value under `key`, if there is one.
    pub(crate) fn get<T>(&self, key: &Key, read: impl FnOnce(&[u8]) -> Option<T>) -> Result<Option<T>, Error> {
        if self.database.excludes(key)? {
            return Ok(None);
        }
        let column = self.database.column(key.column())?;
        let stored = self.database.db.get_pinned_cf_opt(column, key.bytes(), &self.lookups);
        match stored.map_err(|error| self.database.read_error(key, &error))? {
            Some(stored) => {
                let value = read(value::checked(key, &stored)?);
                value.map(Some).ok_or_else(|| Error::corrupt(key, Fault::Malformed))
            }
            None => Ok(None),
        }
    }

    /// The value under `key`, where there must be one.
    pub(crate) fn need<T>(&self, key: &Key, read: impl FnOnce(&[u8]) -> Option<T>) -> Result<T, Error> {
        self.get(key, read)?.ok_or_else(|| Error::corrupt(key, Fault::Missing))
    }

    /// The values of a column from `key` on, in the order of their keys.
    pub(crate) fn walk(&self, from: &Key) -> Result<impl Iterator<Item = Result<(Key, Vec<u8>), Error>>, Error> {
        let column = from.column();
        self.steps(column, IteratorMode::From(from.bytes(), Direction::Forward), settings::walk(column))
    }

    /// The values about one document, in the order of their entries.
    pub(crate) fn walk_document(
        &self,
        digest: &Digest,
    ) -> Result<impl Iterator<Item = Result<(Key, Vec<u8>), Error>>, Error> {
        let first = Key::document(digest, 0);
        self.steps(first.column(), IteratorMode::From(first.bytes(), Direction::Forward), settings::walk_document())
    }

    /// All values of a column, in the order of their keys.
    pub(crate) fn walk_all(
        &self,
        column: Column,
    ) -> Result<impl Iterator<Item = Result<(Key, Vec<u8>), Error>>, Error> {
        self.steps(column, IteratorMode::Start, settings::walk(column))
    }

    /// The value with the last key of a column.
    pub(crate) fn last(&self, column: Column) -> Result<Option<(Key, Vec<u8>)>, Error> {
        self.steps(column, IteratorMode::End, settings::walk(column))?.next().transpose()
    }

    fn steps(
        &self,
        column: Column,
        mode: IteratorMode<'_>,
        options: ReadOptions,
    ) -> Result<impl Iterator<Item = Result<(Key, Vec<u8>), Error>> + use<'_>, Error> {
        self.database.check_usable()?;
        let steps = self.snapshot.iterator_cf_opt(self.database.column(column)?, options, mode);
        Ok(steps.map(move |step| {
            let (key, stored) = step.map_err(|error| self.database.read_error(&Key::found(column, &[]), &error))?;
            let key = Key::found(column, &key);
            let value = value::checked(&key, &stored)?.to_vec();
            Ok((key, value))
        }))
    }
}

/// Refuses a database that has not got the columns of this layout.
fn check_columns(path: &Path) -> Result<(), Error> {
    let names = DB::list_cf(&settings::database(), path).map_err(|error| open_error(path, &error))?;
    let known = |name: &String| Column::ALL.iter().any(|column| column.name() == name);
    let needed = Column::ALL.iter().map(|column| column.name().to_owned());
    let missing: Vec<String> = needed.filter(|name| !names.contains(name)).collect();
    let unknown: Vec<String> = names.iter().filter(|name| !known(name)).cloned().collect();
    if missing.is_empty() && unknown.is_empty() {
        return Ok(());
    }
    Err(Error::Columns { path: path.to_owned(), missing, unknown })
}

fn open_error(path: &Path, error: &rocksdb::Error) -> Error {
    let text = error.as_ref();
    // RocksDB has no kind for this; a test holds the words.
    if text.contains("While lock file") || text.contains("lock hold by current process") {
        return Error::Locked { path: path.to_owned() };
    }
    if error.kind() == ErrorKind::Corruption {
        return Error::Damaged { path: path.to_owned(), cause: Cause::of(error) };
    }
    Error::Read { path: path.to_owned(), cause: Cause::of(error) }
}

fn read_error(path: &Path, error: &io::Error) -> Error {
    Error::Read { path: path.to_owned(), cause: Cause::of(error) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pace::{COUNT_BYTES, USUAL_FILES};

    #[test]
    fn a_merge_has_its_pace_and_keeps_every_key() {
        let folder = tempfile::tempdir().unwrap();
        let database = Database::create(folder.path()).unwrap();
        let (db, handle) = (&database.db, database.column(Column::Records).unwrap());
        let key = |number: u64| Key::record(&Digest::of(&number.to_be_bytes()));
        for numbers in [0..200, 200..400] {
            let changes: Vec<_> =
                numbers.map(|number| Change::new(key(number), number.to_string().into_bytes())).collect();
            database.write(&changes, Durability::Later).unwrap();
            db.flush_cf(handle).unwrap();
        }
        db.compact_range_cf(handle, None::<&[u8]>, None::<&[u8]>);
        assert_eq!(db.live_files().unwrap().len(), 1);
        for number in 0..400 {
            let stored = database.reader().unwrap().need(&key(number), |bytes| Some(bytes.to_vec()));
            assert_eq!(stored.unwrap(), number.to_string().as_bytes());
        }
        drop(database);
        assert!(fs::read_to_string(folder.path().join("LOG")).unwrap().contains("compaction_filter_factory: pace"));
    }

    #[test]
    fn merges_learn_of_files_that_pile_up_in_any_column() {
        for column in [Column::Entries, Column::Records] {
            let folder = tempfile::tempdir().unwrap();
            let database = Database::create(folder.path()).unwrap();
            let (db, handle) = (&database.db, database.column(column).unwrap());
            db.set_options_cf(handle, &[("disable_auto_compactions", "true")]).unwrap();
            let changes = [Change::new(Key::found(column, b"key"), vec![0; COUNT_BYTES])];
            let is_behind =
                || database.write(&changes, Durability::Later).map(|()| 0 < *database.pace.hurried()).unwrap();
            for files in 0..=USUAL_FILES + 1 {
                assert_eq!(is_behind(), USUAL_FILES < files, "{files} in {column}");
                db.flush_cf(handle).unwrap();
            }
            db.compact_range_cf(handle, None::<&[u8]>, None::<&[u8]>);
            assert!(!is_behind());
        }
    }
}
