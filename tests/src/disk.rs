//! A disk that keeps only what was synced, under a node's home, and power cuts.
//!
//! `kill -9` keeps what the kernel holds, so it shows nothing about syncs. Here
//! `unsynced.c`, preloaded into the node, keeps beside the home what a disk
//! would hold for certain; a power cut kills the node and puts that in the
//! home's place.

use std::{
    collections::BTreeMap,
    env,
    fs::{self, File, Permissions},
    os::unix::fs::{FileExt as _, FileTypeExt as _, MetadataExt as _, PermissionsExt as _},
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use crate::random::Random;

/// What a disk writes as a whole.
const PAGE: usize = 4_096;

/// The compiled shim.
pub struct Shim {
    library: PathBuf,
    lies: Option<Lie>,
}

/// What a disk only says that it keeps.
#[derive(Clone, Copy)]
pub struct Lie {
    /// The end of the paths of these files and folders.
    pub end: &'static str,
    /// From which byte on.
    pub from: u32,
}

impl Shim {
    /// Compiles the shim into `folder`.
    pub fn compile(folder: &Path, lies: Option<Lie>) -> Self {
        let library = folder.join("unsynced.so");
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/disk/unsynced.c");
        let mut compiler = Command::new("cc");
        compiler.args(["-shared", "-fPIC", "-O2", "-Wall", "-Wextra", "-o"]).arg(&library).arg(&source);
        let done = compiler.args(["-ldl", "-pthread"]).status();
        assert!(
            done.as_ref().is_ok_and(std::process::ExitStatus::success),
            "{} was not compiled ({done:?}); this test needs cc, on Debian from the package g++, and Linux",
            source.display()
        );
        Self { library, lies }
    }

    /// Has a node run above `disk`.
    pub fn preload(&self, command: &mut Command, home: &Path, disk: &Disk) {
        command.env("LD_PRELOAD", &self.library).env("UNSYNCED_HOME", home).env("UNSYNCED_DISK", &disk.folder);
        if let Some(lie) = self.lies {
            command.env("UNSYNCED_LIES", lie.end).env("UNSYNCED_LIES_FROM", lie.from.to_string());
        }
        if let Some((end, syncs)) = disk.fails_after {
            command.env("UNSYNCED_FAILS", end).env("UNSYNCED_FAILS_AFTER", syncs.to_string());
        }
        if let Some(sync) = disk.fails_before {
            command.env("UNSYNCED_FAILS_BEFORE", sync.to_string());
        }
    }
}

/// What a power cut leaves of what was not synced.
#[derive(Clone, Copy, Debug)]
pub enum Cut {
    /// Nothing of it.
    Nothing,
    /// Some pages and some entries of folders, in no order, as this seed has it.
    ///
    /// Two things hold, as in a file system with a journal. What was renamed has its old name or its new one. And a
    /// file takes another's place no sooner than synced files beside it get their names; RocksDB relies on that.
    Some(u64),
}

/// A file or a folder, by its inode.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
struct Item {
    inode: u64,
    mode: u32,
    is_folder: bool,
}

/// What the disk under one home holds for certain.
pub struct Disk {
    folder: PathBuf,
    root: u64,
    fails_after: Option<(&'static str, u32)>,
    fails_before: Option<u32>,
}

/// What a disk has seen of its node.
pub struct Seen {
    /// How often the node has synced its journal, write-ahead logs, tables, folders and other files.
    pub syncs: BTreeMap<String, u64>,
    /// What the node did that the shim cannot follow.
    pub complaints: String,
}

/// Where what is being put together comes from, and by which chance.
struct Rebuilding<'a> {
    disk: &'a Disk,
    chance: Option<Random>,
    /// By inode, where a file or folder was at the end.
    places: BTreeMap<u64, PathBuf>,
    /// By inode, whether the last change of its name has reached the disk.
    named: BTreeMap<u64, bool>,
}

impl Disk {
    /// A disk that holds all of `home`, kept in `folder`.
    pub fn begin(home: &Path, folder: &Path) -> Self {
        for part in ["files", "dirs", "kept"] {
            fs::create_dir_all(folder.join(part)).unwrap();
        }
        let root = fs::metadata(home).unwrap().ino();
        let disk = Self { folder: folder.to_path_buf(), root, fails_after: None, fails_before: None };
        disk.take(home, disk.root);
        disk
    }

    /// The same disk, whose node is killed the moment that so many syncs of paths with this end are done.
    #[must_use]
    pub fn failing_after(self, syncs: u32, end: &'static str) -> Self {
        Self { fails_after: Some((end, syncs)), ..self }
    }

    /// The same disk, whose node is killed when it asks for this sync, counted from 1: most is at stake then.
    #[must_use]
    pub fn failing_before(self, sync: u32) -> Self {
        Self { fails_before: Some(sync), ..self }
    }

    /// Whether that moment has come.
    pub fn has_failed(&self) -> bool {
        self.folder.join("failed").exists()
    }

    fn take(&self, path: &Path, inode: u64) {
        let mut listing = String::new();
        for (name, Item { inode, mode, is_folder }) in live(path) {
            let path = path.join(&name);
            if is_folder {
                self.take(&path, inode);
            } else {
                write(&self.file(inode), &fs::read(&path).unwrap());
            }
            listing.push_str(&format!("{} {inode} {mode:o} {name}\n", if is_folder { 'd' } else { 'f' }));
        }
        fs::write(self.folder.join("dirs").join(inode.to_string()), listing).unwrap();
    }

    /// Puts what the disk holds in the place of `home`, whose node has been killed.
    pub fn cut(self, home: &Path, cut: Cut) -> Seen {
        let seen = Seen { syncs: self.syncs(), complaints: self.complaints() };
        let chance = match cut {
            Cut::Nothing => None,
            Cut::Some(seed) => Some(Random::new(seed)),
        };
        let after = home.with_extension("after");
        Rebuilding { disk: &self, chance, places: places(self.root, home), named: BTreeMap::new() }
            .folder(self.root, &after);
        fs::remove_dir_all(home).unwrap();
        fs::rename(&after, home).unwrap();
        fs::remove_dir_all(&self.folder).unwrap();
        seen
    }

    fn syncs(&self) -> BTreeMap<String, u64> {
        let counts = fs::read_to_string(self.folder.join("counts")).unwrap_or_default();
        let count = |line: &str| line.split_once(' ').map(|(what, count)| (what.to_owned(), count.parse().unwrap()));
        counts.lines().filter_map(count).collect()
    }

    fn complaints(&self) -> String {
        fs::read_to_string(self.folder.join("complaints")).unwrap_or_default()
    }

    fn file(&self, inode: u64) -> PathBuf {
        self.folder.join("files").join(inode.to_string())
    }

    fn listing(&self, inode: u64) -> BTreeMap<String, Item> {
        let text = fs::read_to_string(self.folder.join("dirs").join(inode.to_string())).unwrap_or_default();
        let item = |line: &str| {
            let words: Vec<&str> = line.splitn(4, ' ').collect();
            let [kind, inode, mode, name] = words[..] else { panic!("{line}") };
            let (inode, mode) = (inode.parse().unwrap(), u32::from_str_radix(mode, 8).unwrap());
            (name.to_owned(), Item { inode, mode, is_folder: kind == "d" })
        };
        text.lines().map(item).collect()
    }
}

impl Rebuilding<'_> {
    fn coin(&mut self) -> bool {
        self.chance.as_mut().is_some_and(Random::coin)
    }

    fn has_last_name(&mut self, item: &Item) -> bool {
        let coin = self.coin();
        *self.named.entry(item.inode).or_insert(coin)
    }

    /// Puts a folder together from its synced entries and, as chance has it, from those it had at the end.
    fn folder(&mut self, inode: u64, target: &Path) {
        fs::create_dir(target).unwrap();
        let synced = self.disk.listing(inode);
        let last = self.places.get(&inode).map_or_default(|place| live(place));
        let mut replacing = last.iter().filter(|(name, item)| synced.get(*name).is_some_and(|old| old != *item));
        if replacing.any(|(_, item)| self.has_last_name(item)) {
            let new = last.iter().filter(|(name, _)| !synced.contains_key(*name)).map(|(_, item)| item.inode);
            self.named.extend(new.filter(|inode| self.disk.file(*inode).exists()).map(|inode| (inode, true)));
        }
        let names: std::collections::BTreeSet<&String> = synced.keys().chain(last.keys()).collect();
        for name in names {
            let (synced, last) = (synced.get(name), last.get(name));
            let is_changed = synced != last && last.or(synced).is_some_and(|item| self.has_last_name(item));
            let Some(chosen) = (if is_changed { last } else { synced }) else { continue };
            let target = target.join(name);
            if chosen.is_folder {
                self.folder(chosen.inode, &target);
            } else {
                write(&target, &self.content(chosen.inode));
            }
            fs::set_permissions(target, Permissions::from_mode(chosen.mode)).unwrap();
        }
    }

    /// The synced bytes of a file, with some of the pages that it had at the end.
    fn content(&mut self, inode: u64) -> Vec<u8> {
        let mut bytes = fs::read(self.disk.file(inode)).unwrap_or_default();
        let Some(place) = self.places.get(&inode).filter(|_| self.chance.is_some()) else { return bytes };
        let last = fs::read(place).unwrap();
        if bytes.len() != last.len() && self.coin() {
            bytes.resize(last.len(), 0);
        }
        for (page, last) in bytes.chunks_mut(PAGE).zip(last.chunks(PAGE)) {
            let length = page.len().min(last.len());
            if page[..length] != last[..length] && self.coin() {
                page[..length].copy_from_slice(&last[..length]);
            }
        }
        bytes
    }
}

/// Each sync's number, once with each kind of cut; `PLENARY_SEED` gives other cuts.
pub fn cuts() -> impl Iterator<Item = (u32, Cut)> {
    let mut random = Random::new(env::var("PLENARY_SEED").map_or(0, |seed| seed.parse().unwrap()));
    (1..).flat_map(move |sync| [(sync, Cut::Nothing), (sync, Cut::Some(random.number()))])
}

/// Cuts the power before each sync of `work`, and after its end. Each time, `prepare` fills a new folder, and `check`
/// gets what is left of it.
///
/// `work` is done in a process that runs the calling test again, so a test calls this once.
pub fn cut_before_each_sync(prepare: impl Fn(&Path), work: impl Fn(&Path), check: impl Fn(&Path)) {
    if let Some(home) = env::var_os("UNSYNCED_HOME") {
        return work(Path::new(&home));
    }
    let folder = tempfile::tempdir().unwrap();
    let (home, shim) = (folder.path().canonicalize().unwrap().join("home"), Shim::compile(folder.path(), None));
    for (sync, cut) in cuts() {
        eprintln!("before sync {sync}: {cut:?}");
        fs::create_dir(&home).unwrap();
        prepare(&home);
        let disk = Disk::begin(&home, &folder.path().join("disk")).failing_before(sync);
        let mut test = Command::new(env::current_exe().unwrap());
        shim.preload(test.args(["--exact", thread::current().name().unwrap()]), &home, &disk);
        let done = test.output().unwrap();
        assert_ne!(done.status.success(), disk.has_failed(), "{done:?}");
        assert_eq!(disk.cut(&home, cut).complaints, "");
        check(&home);
        if done.status.success() {
            return assert!(1 < sync, "the disk has seen nothing of the work");
        }
        fs::remove_dir_all(&home).unwrap();
    }
}

/// Copies a folder with its permissions, as an operator does.
pub fn copy_folder(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-a").args([from, to]).status().unwrap().success());
}

/// The paths of a file or folder and of all that is in it, by inode.
fn places(inode: u64, path: &Path) -> BTreeMap<u64, PathBuf> {
    let entries = path.is_dir().then(|| live(path)).into_iter().flatten();
    entries.flat_map(|(name, item)| places(item.inode, &path.join(name))).chain([(inode, path.to_owned())]).collect()
}

/// The entries of a folder as they are, without the socket that a node makes anew at each start.
fn live(folder: &Path) -> BTreeMap<String, Item> {
    let entry = |entry: std::io::Result<fs::DirEntry>| {
        let entry = entry.unwrap();
        let data = entry.metadata().unwrap();
        let item = Item { inode: data.ino(), mode: data.mode() & 0o7777, is_folder: data.is_dir() };
        (!data.file_type().is_socket()).then(|| (entry.file_name().into_string().unwrap(), item))
    };
    fs::read_dir(folder).unwrap().filter_map(entry).collect()
}

/// Writes a file whose empty pages need no room.
fn write(path: &Path, bytes: &[u8]) {
    let file = File::create(path).unwrap();
    file.set_len(u64::try_from(bytes.len()).unwrap()).unwrap();
    for (number, page) in (0_u64..).zip(bytes.chunks(PAGE)) {
        if ![0; PAGE].starts_with(page) {
            file.write_all_at(page, number * u64::try_from(PAGE).unwrap()).unwrap();
        }
    }
}
