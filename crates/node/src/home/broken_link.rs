//! What lies behind a link that leads nowhere is out of reach, which is not the same as absent.

use std::{
    fs,
    path::{Path, PathBuf},
};

use thiserror::Error;

use super::{Home, HomeError};

/// A link that leads nowhere, as to a disk that is not mounted.
#[derive(Debug, Error)]
#[error("{link} is a link to {target}, which is not there", link = link.display(), target = target.display())]
pub struct BrokenLink {
    /// The link.
    pub link: PathBuf,
    /// Where it should lead.
    pub target: PathBuf,
}

impl BrokenLink {
    /// What to do about one.
    pub const REMEDY: &str = "mount its disk, or correct the link; if what it led to is lost for good, delete the link";

    /// The one that `path` is, or leads through.
    pub fn on_the_way_to(path: &Path) -> Option<Self> {
        path.ancestors().find_map(|link| {
            let target = fs::read_link(link).ok()?;
            link.try_exists().is_ok_and(|is_there| !is_there).then(|| Self { link: link.to_path_buf(), target })
        })
    }
}

impl Home {
    /// Refuses a home of which a part is out of reach: a node would take its journal for lost, or its office for new.
    pub(super) fn check_parts(&self) -> Result<(), HomeError> {
        let parts = [self.journal(), self.data(), self.documents(), self.dossiers(), self.pending(), self.office()];
        parts.iter().find_map(|part| BrokenLink::on_the_way_to(part)).map_or(Ok(()), |broken| Err(broken.into()))
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn a_home_is_not_used_while_a_part_of_it_is_out_of_reach() {
        for part in ["journal", "data", "documents", "dossiers", "pending", "office"] {
            let folder = tempfile::tempdir().unwrap();
            let (home, link, disk) = (Home::new(folder.path()), folder.path().join(part), folder.path().join("disk"));
            symlink(&disk, &link).unwrap();
            let said = home.lock().expect_err(part).to_string();
            assert!(said.starts_with(&format!("{} is a link to {},", link.display(), disk.display())), "{said}");
            fs::create_dir(disk).unwrap();
            home.lock().expect(part);
        }
    }
}
