//! A new node is made whole or not at all: half of one could neither start nor be made again.

use std::{fs, io, path::PathBuf};

use super::{Home, HomeError};
use crate::config::FILE_NAME;

impl Home {
    /// Has `make` put a new node into this folder, which is there; `besides` are further files that it writes.
    ///
    /// If it fails, what it has made is taken away. Those keys have signed nothing, since the home was locked all
    /// along; a file or a folder that was there before stays.
    pub fn make_node<T, E: From<HomeError>>(
        &self,
        besides: &[PathBuf],
        make: impl FnOnce() -> Result<T, E>,
    ) -> Result<T, E> {
        let _alone = self.lock()?;
        let parts = [self.0.join("keys"), self.journal(), self.data(), self.0.join(FILE_NAME), self.genesis()];
        // No path below a folder: if that became a link meanwhile, root would delete elsewhere.
        let mut new = [&parts, besides].concat();
        new.retain(|path| fs::symlink_metadata(path).is_err_and(|error| error.kind() == io::ErrorKind::NotFound));
        make().inspect_err(|_| {
            for path in &new {
                // The reason for the failure is what matters.
                drop(fs::remove_file(path).or_else(|_| fs::remove_dir_all(path)));
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn only_what_a_failed_attempt_has_made_is_taken_away() {
        let folder = tempfile::tempdir().unwrap();
        let home = Home::new(folder.path());
        let [request, notes] = ["request.toml", "notes"].map(|name| home.path().join(name));
        home.write(&home.journal(), b"earlier").unwrap();
        let made = [home.key("peer"), home.data().join("CURRENT"), request.clone()];
        let failed = home.make_node(&[request], || {
            made.iter().chain([&notes]).try_for_each(|path| home.write(path, b"new"))?;
            home.lock()
        });
        assert_matches!(failed, Err(HomeError::Locked { .. }));
        assert!(made.iter().all(|path| !path.exists()) && !home.data().exists());
        assert!(home.journal().exists() && notes.exists());
    }

    #[test]
    fn nothing_is_taken_away_behind_a_link() {
        let [folder, elsewhere] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let (home, log) = (Home::new(folder.path()), elsewhere.path().join("log"));
        fs::write(&log, "the system's").unwrap();
        let failed = home.make_node(&[], || {
            std::os::unix::fs::symlink(elsewhere.path(), folder.path().join("keys")).unwrap();
            home.lock()
        });
        assert!(failed.is_err() && log.exists());
    }
}
