//! Whom the files of a home belong to.
//!
//! The service has a user of its own, and its operator types `sudo plenary`. What root makes in the home is therefore
//! given to the home's owner. That user can make a link to any file of the machine, so links are never given away, and
//! root does not write in the service's home while one of that user's is there.

use std::{
    fs, io,
    os::unix::fs::{MetadataExt as _, lchown},
    path::{Path, PathBuf},
};

use rustix::process::{Uid, geteuid};

use super::{Home, HomeError, parent};
use crate::config::FILE_NAME;

/// The file system's own folder, where the home or its ledger has a disk to itself.
const LOST_AND_FOUND: &str = "lost+found";

/// Where the package's link in the home leads. That one may be the user's, as it is after `chown --recursive`.
const SETTINGS: &str = "/etc/plenary/node.toml";

impl Home {
    /// Refuses where root could be led out of the service's home. A link that is made after this is not seen.
    pub(super) fn check_links(&self) -> Result<(), HomeError> {
        let is_guarded = geteuid().is_root() && self.is_packaged();
        let mut folders = Vec::from_iter(is_guarded.then(|| self.path().to_path_buf()));
        while let Some(folder) = folders.pop() {
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                let path = entry.path();
                if entry.file_type().is_ok_and(|kind| kind.is_file()) {
                    continue;
                }
                if self.is_foreign_link(&path) {
                    return Err(HomeError::Link { path });
                }
                // Behind a link of root's own the user may write as well.
                folders.push(path);
            }
        }
        Ok(())
    }

    fn is_foreign_link(&self, path: &Path) -> bool {
        let Ok(target) = fs::read_link(path) else { return false };
        let is_the_packages = path == self.path().join(FILE_NAME) && target == Path::new(SETTINGS);
        !is_the_packages && !fs::symlink_metadata(path).is_ok_and(|link| is_roots(&link))
    }

    /// Gives new files of the store to the node's owner, also if an administrator has opened it; it must be closed.
    pub(crate) fn take_over_data(&self) -> Result<(), HomeError> {
        let path = self.data();
        let taken = if path.exists() { hand_over_all(&path) } else { Ok(()) };
        taken.map_err(|error| HomeError::Io { path, error })
    }

    /// Gives the home's owner all that a node has made which root ran; that node must have ended.
    pub fn take_over(&self) -> Result<(), HomeError> {
        if !geteuid().is_root() {
            return Ok(());
        }
        let give = |path: PathBuf| hand_over(&path).map_err(|error| HomeError::Io { path, error });
        self.made_by_root().into_iter().try_for_each(give)
    }

    /// What belongs to root in the home of another user, each folder before what is in it.
    pub fn made_by_root(&self) -> Vec<PathBuf> {
        let is_anothers = fs::metadata(self.path()).is_ok_and(|home| !is_roots(&home));
        let (mut made, mut folders) = (Vec::new(), Vec::from_iter(is_anothers.then(|| self.path().to_path_buf())));
        while let Some(folder) = folders.pop() {
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                let is_the_nodes = |found: &fs::Metadata| !found.is_symlink() && entry.file_name() != LOST_AND_FOUND;
                let Some(found) = entry.metadata().ok().filter(is_the_nodes) else { continue };
                made.extend(is_roots(&found).then(|| entry.path()));
                folders.extend(found.is_dir().then(|| entry.path()));
            }
        }
        made
    }
}

fn is_roots(found: &fs::Metadata) -> bool {
    found.uid() == Uid::ROOT.as_raw()
}

/// Gives a new file or folder to the owner of the folder that it is in.
pub(crate) fn hand_over(path: &Path) -> io::Result<()> {
    let (folder, found) = (fs::metadata(parent(path))?, fs::symlink_metadata(path)?);
    if found.is_symlink() || (found.uid(), found.gid()) == (folder.uid(), folder.gid()) {
        return Ok(());
    }
    match lchown(path, Some(folder.uid()), Some(folder.gid())) {
        // A user who is no administrator keeps what they make.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        done => done,
    }
}

/// Gives a folder and the files in it to the owner of the folder that it is in.
pub(crate) fn hand_over_all(folder: &Path) -> io::Result<()> {
    hand_over(folder)?;
    fs::read_dir(folder)?.try_for_each(|entry| match entry? {
        entry if entry.file_name() == LOST_AND_FOUND => Ok(()),
        entry => hand_over(&entry.path()),
    })
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::{chown, symlink};

    use super::*;

    const NOBODY: u32 = 65_534;

    /// A home of another user in which root has made files, and links to one of its own beside the home.
    ///
    /// Only root can give a file away; for other users there is nothing to see here.
    fn home_in(folder: &Path) -> Option<Home> {
        let home = Home::new(folder.join("home"));
        for name in ["home/data", "home/documents/ab", "home/lost+found", "etc"] {
            fs::create_dir_all(folder.join(name)).unwrap();
        }
        for name in ["home/data/CURRENT", "home/documents/ab/abcd", "etc/secret"] {
            fs::write(folder.join(name), "").unwrap();
        }
        symlink(folder.join("etc/secret"), home.data().join("file")).unwrap();
        symlink(folder.join("etc"), home.data().join("folder")).unwrap();
        assert_eq!(home.made_by_root(), [""; 0].map(PathBuf::from), "all is its owner's");
        chown(home.path(), Some(NOBODY), Some(NOBODY)).ok().map(|()| home)
    }

    #[test]
    fn what_root_makes_is_the_nodes_but_not_what_its_links_lead_to() {
        let folder = tempfile::tempdir().unwrap();
        let Some(home) = home_in(folder.path()) else { return };
        let owner = |name: &str| fs::metadata(folder.path().join(name)).unwrap().uid();
        home.take_over_data().unwrap();
        assert_eq!(["home/data", "home/data/CURRENT", "etc", "etc/secret"].map(owner), [NOBODY, NOBODY, 0, 0]);
        assert_eq!(home.made_by_root(), ["", "ab", "ab/abcd"].map(|name| home.documents().join(name)));
        home.take_over().unwrap();
        assert_eq!(["home/documents/ab/abcd", "home/lost+found", "etc/secret"].map(owner), [NOBODY, 0, 0]);
    }

    #[test]
    fn a_home_without_a_ledger_has_none_to_take_over() {
        Home::new(tempfile::tempdir().unwrap().path()).take_over_data().unwrap();
    }
}
