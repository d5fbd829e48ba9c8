//! How a ledger comes into the folder `data`, and leaves it.
//!
//! The folder may be a disk of its own or a link to one, so it keeps its name, and the files move:
//!
//! ```text
//! ledger.new         a ledger that is being founded, restored or made anew
//! CURRENT.replaced   the ledger in `data` has given way: nothing opens it, and its files are deleted
//! ledger.whole       the new ledger after that, whose files move up
//! ledger.1           a ledger that was put aside
//! ```
//!
//! Whatever ends the process, these names tell the next one how to go on.

use std::{
    ffi::OsString,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
};

use plenary_store::files::{CURRENT, is_of_a_store};

use super::{Home, HomeError, hand_over, hand_over_all, make_folder, sync_parent};

const BEGUN: &str = "data.begun";
const NEW: &str = "ledger.new";
const REPLACED: &str = "CURRENT.replaced";
const WHOLE: &str = "ledger.whole";

impl Home {
    /// Whether there is anything of a ledger, sound or not.
    pub fn holds_ledger(&self) -> Result<bool, HomeError> {
        self.in_data(|data| Ok(!files(data)?.is_empty() || data.join(REPLACED).exists() || data.join(WHOLE).exists()))
    }

    /// Whether a start would found a ledger. It does not in a folder that is merely empty, since its disk may be away.
    pub(crate) fn awaits_ledger(&self) -> Result<bool, HomeError> {
        Ok(!self.holds_ledger()? && (!self.data().exists() || self.new_ledger().exists()))
    }

    /// Where a ledger is made.
    pub(crate) fn new_ledger(&self) -> PathBuf {
        self.data().join(NEW)
    }

    /// Gives that folder, without what an interrupted attempt has left there.
    pub(crate) fn begin_ledger(&self) -> Result<PathBuf, HomeError> {
        let new = self.new_ledger();
        self.in_data(|data| {
            if !data.exists() {
                // Left empty, `data` would be taken for the place of a disk that is away.
                let begun = data.with_file_name(BEGUN);
                make_folder(&begun.join(NEW))?;
                rename(&begun, data)?;
            }
            make_folder(&new)?;
            fs::read_dir(&new)?.try_for_each(|file| fs::remove_file(file?.path()))
        })?;
        Ok(new)
    }

    /// Puts the new ledger, which is whole and closed, in the place of the one that is there, if any.
    pub(crate) fn adopt_ledger(&self) -> Result<(), HomeError> {
        self.in_data(|data| {
            hand_over_all(&data.join(NEW))?;
            sync(data)?;
            let (from, to) = if data.join(CURRENT).exists() { (CURRENT, REPLACED) } else { (NEW, WHOLE) };
            rename(&data.join(from), &data.join(to))
        })?;
        self.finish_adoption()
    }

    /// Goes on with that, if it was begun.
    pub(crate) fn finish_adoption(&self) -> Result<(), HomeError> {
        self.in_data(|data| {
            let [new, replaced, whole] = [NEW, REPLACED, WHOLE].map(|name| data.join(name));
            if replaced.exists() && new.exists() {
                files(data)?.iter().try_for_each(|name| fs::remove_file(data.join(name)))?;
                sync(data)?;
                rename(&new, &whole)?;
            }
            if !whole.exists() {
                return Ok(());
            }
            if replaced.exists() {
                fs::remove_file(replaced)?;
            }
            files(&whole)?.iter().rev().try_for_each(|name| fs::rename(whole.join(name), data.join(name)))?;
            sync(data)?;
            fs::remove_dir_all(whole)?;
            sync(data)
        })
    }

    /// Puts the ledger of a stopped node aside, so that the node gets it from the others again; where it is then.
    pub fn set_ledger_aside(&self) -> Result<PathBuf, HomeError> {
        let _alone = self.lock()?;
        self.in_data(|data| {
            if !data.is_symlink() {
                let aside = numbered(data);
                match rename(data, &aside) {
                    // It is a disk of its own.
                    Err(error) if error.kind() == io::ErrorKind::ResourceBusy => {}
                    renamed => return renamed.map(|()| aside),
                }
            }
            // A new disk is root's.
            hand_over(data)?;
            let aside = numbered(&data.join("ledger"));
            make_folder(&aside)?;
            // After an interrupted upgrade the new ledger may be the only whole one.
            let begun = [NEW, WHOLE, REPLACED].map(OsString::from).into_iter().filter(|name| data.join(name).exists());
            files(data)?
                .into_iter()
                .chain(begun)
                .try_for_each(|name| fs::rename(data.join(&name), aside.join(name)))?;
            sync(&aside)?;
            sync(data)?;
            make_folder(&data.join(NEW)).map(|()| aside)
        })
    }

    fn in_data<T>(&self, work: impl FnOnce(&Path) -> io::Result<T>) -> Result<T, HomeError> {
        let path = self.data();
        work(&path).map_err(|error| HomeError::Io { path, error })
    }
}

/// The files of the store in a folder; the first is the one without which nothing opens it. Others may lie beside them.
fn files(folder: &Path) -> io::Result<Vec<OsString>> {
    let mut names: Vec<_> = match fs::read_dir(folder) {
        Err(error) if [io::ErrorKind::NotFound, io::ErrorKind::NotADirectory].contains(&error.kind()) => Vec::new(),
        entries => entries?.map(|entry| Ok(entry?.file_name())).collect::<io::Result<_>>()?,
    };
    names.retain(|name| name.to_str().is_some_and(is_of_a_store));
    names.sort_by_key(|name| name != CURRENT);
    Ok(names)
}

/// The path with the first number after it that is free.
fn numbered(path: &Path) -> PathBuf {
    (1_u32..).map(|number| path.with_extension(number.to_string())).find(|it| !it.exists()).unwrap_or_default()
}

fn rename(from: &Path, to: &Path) -> io::Result<()> {
    fs::rename(from, to).and_then(|()| sync_parent(to))
}

fn sync(folder: &Path) -> io::Result<()> {
    File::open(folder)?.sync_all()
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use plenary_tests::disk::cut_before_each_sync;

    use super::*;

    #[test]
    fn a_power_cut_loses_no_file_of_a_ledger_that_is_put_aside() {
        let names = [CURRENT, "000007.sst", "000009.log"];
        let prepare = |folder: &Path| {
            let home = Home::new(folder);
            names.iter().for_each(|name| home.write(&home.data().join(name), name.as_bytes()).unwrap());
        };
        let put_aside = |folder: &Path| drop(Home::new(folder).set_ledger_aside().unwrap());
        cut_before_each_sync(prepare, put_aside, |folder| {
            if !Home::new(folder).awaits_ledger().unwrap() {
                put_aside(folder);
            }
            assert_eq!(names.map(|name| fs::read_to_string(folder.join("data.1").join(name)).unwrap()), names);
        });
    }

    #[test]
    fn a_ledger_is_put_aside_as_often_as_it_must_be() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        for name in ["data.1", "data.2"] {
            fs::create_dir(home.data()).unwrap();
            assert_eq!(home.set_ledger_aside().unwrap(), folder.path().join(name));
            assert!(!home.data().exists() && folder.path().join(name).exists());
        }
        let held = home.lock().unwrap();
        assert_matches!(home.set_ledger_aside(), Err(HomeError::Locked { .. }), "the node runs");
        drop(held);
        assert_matches!(home.set_ledger_aside(), Err(HomeError::Io { .. }), "there is none");
    }

    #[test]
    fn a_ledger_on_another_disk_is_put_aside_there() {
        let [folder, disk] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let home = Home::new(folder.path());
        std::os::unix::fs::symlink(disk.path(), home.data()).unwrap();
        let moved = [CURRENT, "000007.sst", NEW, REPLACED, WHOLE];
        for name in moved.into_iter().chain(["notes.log"]) {
            fs::write(disk.path().join(name), name).unwrap();
        }
        assert_eq!(home.set_ledger_aside().unwrap(), home.data().join("ledger.1"));
        assert_eq!(moved.map(|name| fs::read_to_string(disk.path().join("ledger.1").join(name)).unwrap()), moved);
        assert!(disk.path().join("notes.log").exists());
        assert!(home.awaits_ledger().unwrap());
    }

    #[test]
    fn of_a_store_s_files_the_one_that_opens_it_comes_first() {
        let folder = tempfile::tempdir().unwrap();
        let names = ["000003.dbtmp", "000007.sst", "000009.log", CURRENT, "LOG.old.17", "OPTIONS-000005.dbtmp"];
        names.iter().for_each(|name| fs::write(folder.path().join(name), "").unwrap());
        let found = files(folder.path()).unwrap();
        assert_eq!((found.len(), found[0].to_str()), (names.len(), Some(CURRENT)));
    }

    #[test]
    fn a_ledger_is_founded_only_where_nothing_can_be_lost() {
        //    in the home,                            holds a ledger, awaits one
        check(&[], false, true);
        check(&["data"], false, false);
        check(&["data/lost+found"], false, false);
        check(&["data/ledger.new/CURRENT"], false, true);
        check(&["data/ledger.new", "data/000007.sst"], true, false);
        check(&["data/ledger.new", "data/CURRENT.replaced"], true, false);
        check(&["data/ledger.whole"], true, false);
        fn check(paths: &[&str], holds: bool, awaits: bool) {
            let folder = tempfile::tempdir().unwrap();
            let home = Home::new(folder.path());
            paths.iter().for_each(|path| fs::create_dir_all(folder.path().join(path)).unwrap());
            assert_eq!((home.holds_ledger().unwrap(), home.awaits_ledger().unwrap()), (holds, awaits), "{paths:?}");
        }
    }
}
