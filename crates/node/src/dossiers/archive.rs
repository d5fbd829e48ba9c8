//! The dossiers of approved deliverables: made once a deliverable is approved, and kept in the node's home.
//!
//! That of an approval is made at the first head after it that a quorum has cosigned:
//!
//! ```text
//! dossiers/fg-dlt.D1.1.38.<SHA-256>.tar    the deliverable's dossier at block 38
//! dossiers/looked                          the height up to which approvals were looked for, and its SHA-256
//! ```
//!
//! A file that is not what its digest says is not handed out.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use plenary_core::{Digest, Height, Outcome, RecordEntry, RecordFile, Subject, record::type_of};
use plenary_procedure::{execute::Base as _, record::RecordType};
use plenary_rpc::view::ViewError;
use plenary_store::Error as StoreError;
use tokio::{sync::watch, task, time::sleep};
use tracing::{error, info};

use crate::{
    dossiers::{MadeDossier, make},
    home::{Home, HomeError},
    shared::{Shared, stages::Stage},
};

/// How often approvals are looked for.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// Blocks that are read at once, and after which the height is kept.
const BLOCKS_AT_ONCE: usize = 1_000;

/// Entries after which it is kept although the blocks are fewer: a start reads all since then.
const ENTRIES_UNKEPT_MAX: u64 = 50_000;

/// What is said of a file that is not what its name says.
const DAMAGED: &str = "it is damaged\n  do: delete it; plenary deliverable dossier makes one that is as good";

/// The dossiers that a node keeps.
#[derive(Clone, Debug)]
pub(crate) struct DossierArchive(Home);

impl DossierArchive {
    /// Those in `home`.
    pub(crate) const fn of(home: Home) -> Self {
        Self(home)
    }

    fn folder(&self) -> PathBuf {
        self.0.dossiers()
    }

    /// The last dossier of `subject` that was kept.
    pub(crate) fn read(&self, subject: &Subject) -> Result<Option<Vec<u8>>, ViewError> {
        let found = self.find(subject).and_then(|found| found.map(|(_, path)| read_sound(&path)).transpose());
        found.map_err(|error| {
            error!(%error, "a dossier that was kept cannot be handed out");
            ViewError::Unreadable
        })
    }

    /// The height of the last one, and where it is.
    fn find(&self, subject: &Subject) -> Result<Option<(Height, PathBuf)>, HomeError> {
        let Some(stem) = stem(subject) else { return Ok(None) };
        let found = self.files()?.into_iter().filter_map(|path| {
            let (height, _) = path.file_name()?.to_str()?.strip_prefix(&stem)?.split_once('.')?;
            digest_of(&path)?;
            Some((height.parse().ok().and_then(Height::new)?, path))
        });
        Ok(found.max())
    }

    fn files(&self) -> Result<Vec<PathBuf>, HomeError> {
        let io = |error| HomeError::Io { path: self.folder(), error };
        let mut paths: Vec<PathBuf> = match fs::read_dir(self.folder()) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            entries => entries.and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect()).map_err(io)?,
        };
        paths.retain(|path| digest_of(path).is_some());
        Ok(paths)
    }

    /// Reads all that are kept; their number, or the first that is damaged.
    pub(crate) fn check(&self) -> Result<usize, HomeError> {
        let files = self.files()?;
        files.iter().try_for_each(|path| read_sound(path).map(drop))?;
        Ok(files.len())
    }

    fn looked(&self) -> Height {
        let text = fs::read_to_string(self.folder().join("looked")).unwrap_or_default();
        let height = text.split(' ').next().and_then(|height| height.parse().ok()).and_then(Height::new);
        height.filter(|height| looked(*height) == text).unwrap_or(Height::GENESIS)
    }

    fn write(&self, name: &str, bytes: &[u8]) -> bool {
        let path: &Path = &self.folder().join(name);
        let written = self.0.write(path, bytes);
        if let Err(error) = &written {
            error!(%error, "a dossier could not be kept");
        }
        written.is_ok()
    }
}

/// The digest that the name of a file of dossiers gives.
fn digest_of(path: &Path) -> Option<Digest> {
    let (_, digest) = path.file_name()?.to_str()?.strip_suffix(".tar")?.rsplit_once('.')?;
    Digest::from_hex(digest)
}

/// Reads a dossier that is what its name says.
fn read_sound(path: &Path) -> Result<Vec<u8>, HomeError> {
    let sound = fs::read(path).and_then(|bytes| {
        let is_sound = digest_of(path) == Some(Digest::of(&bytes));
        is_sound.then_some(bytes).ok_or_else(|| io::Error::new(io::ErrorKind::InvalidData, DAMAGED))
    });
    sound.map_err(|error| HomeError::Io { path: path.to_path_buf(), error })
}

/// The content of `looked`.
fn looked(height: Height) -> String {
    format!("{height} {}\n", Digest::of(height.to_string().as_bytes()))
}

/// What the names of a deliverable's dossiers begin with.
fn stem(subject: &Subject) -> Option<String> {
    let (group, label) = subject.as_str().split_once("/deliverable/").filter(|(_, label)| !label.contains('/'))?;
    Some(format!("{group}.{label}."))
}

/// The task that adds the dossier of each approval to the archive.
pub(crate) struct ApprovalArchiver {
    shared: Arc<Shared>,
    archive: DossierArchive,
    /// The height up to which approvals were looked for.
    looked: Height,
    /// The same, as it was last written down.
    written: Height,
    /// The size of the log from which on that is done again.
    write_at: u64,
}

impl ApprovalArchiver {
    /// Goes on where the node stopped.
    pub(crate) fn new(shared: Arc<Shared>, archive: DossierArchive) -> Self {
        let looked = archive.looked();
        Self { shared, archive, looked, written: looked, write_at: ENTRIES_UNKEPT_MAX }
    }

    /// Keeps dossiers until it is told to stop.
    pub(crate) async fn run(mut self, mut stop: watch::Receiver<bool>) {
        loop {
            let looking = task::spawn_blocking(move || {
                self.look();
                self
            });
            let Ok(archiver) = looking.await else {
                error!("no dossiers are kept any more; start the node again");
                return;
            };
            self = archiver;
            tokio::select! {
                _ = stop.wait_for(|stop| *stop) => return,
                () = sleep(LOOK_EVERY) => {}
            }
        }
    }

    /// Looks for approvals since the last look; what fails is logged, and never in anybody's way.
    fn look(&mut self) {
        let _stage = self.shared.stages.enter(Stage::Documents);
        let (due, last) = match self.approvals() {
            Ok(found) => found,
            Err(error) => {
                error!(%error, "approvals cannot be looked for");
                return;
            }
        };
        for (subject, approved) in &due {
            let is_kept = matches!(self.archive.find(subject), Ok(Some((height, _))) if *approved <= height);
            if is_kept {
                continue;
            }
            match make(&self.shared, (subject, *approved), None) {
                Ok(Some(MadeDossier { height, file })) => {
                    let digest = Digest::of(&file).to_hex();
                    let name = format!("{}{height}.{digest}.tar", stem(subject).unwrap_or_default());
                    if self.archive.write(&name, &file) {
                        info!(%subject, %height, bytes = file.len(), "the dossier of an approval is kept");
                    }
                }
                Ok(None) => {}
                // The next look finds it again.
                Err(ViewError::NotCosigned) => return,
                Err(error) => error!(%subject, %error, "the dossier of an approval cannot be made"),
            }
        }
        self.looked = last;
        let since = last.as_u64().saturating_sub(self.written.as_u64());
        let size = self.shared.store.head().log.size;
        let is_long_ago = usize::try_from(since).is_ok_and(|since| BLOCKS_AT_ONCE <= since) || self.write_at <= size;
        if !due.is_empty() || is_long_ago {
            self.archive.write("looked", looked(last).as_bytes());
            (self.written, self.write_at) = (last, size.saturating_add(ENTRIES_UNKEPT_MAX));
        }
    }

    /// The deliverables that were approved in the next blocks, each with its block, and the last of these.
    fn approvals(&self) -> Result<(BTreeMap<Subject, Height>, Height), StoreError> {
        let view = self.shared.store.view()?;
        let mut last = self.looked;
        let mut approved = BTreeMap::new();
        if *self.shared.determined.borrow() <= last {
            return Ok((approved, last.max(view.head().height)));
        }
        for _ in 0..BLOCKS_AT_ONCE {
            let Some(header) = last.next().map(|next| view.header(next)).transpose()?.flatten() else { break };
            last = header.height;
            let Some(seal) = view.seal(header.log.size)? else { continue };
            view.visit_entries(seal.first..header.log.size, |_, entry| {
                approved.extend(approval(entry).map(|subject| (subject, last)));
                Ok(())
            })?;
        }
        Ok((approved, last))
    }
}

/// The deliverable that an entry approves, if it does.
fn approval(entry: &[u8]) -> Option<Subject> {
    // Every entry passes here, and few are worth reading.
    type_of(entry).filter(|word| *word == RecordType::DETERMINE.as_str())?;
    let RecordEntry { file, outcome } = RecordEntry::split(entry)?;
    RecordFile::parse(file).ok()?.record().body.get("result").filter(|result| *result == "approved")?;
    Outcome::from_line(outcome).ok()?.subjects.into_iter().find(|subject| stem(subject).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{node, register};

    #[test]
    fn how_far_it_was_looked_is_kept_after_many_entries_in_few_blocks() {
        let home = tempfile::tempdir().unwrap();
        let node = node(home.path());
        // The ledger begins with two entries, and each block brings two.
        let start = ApprovalArchiver::new(Arc::clone(&node.shared), node.dossiers.clone());
        let mut archiver = ApprovalArchiver { write_at: 6, ..start };
        let kept = ["first", "second", "third"].map(|id| {
            register(&node.shared.store, id);
            archiver.look();
            node.dossiers.looked().as_u64()
        });
        assert_eq!(kept, [0, 2, 2]);
    }

    #[test]
    fn the_last_dossier_of_a_deliverable_is_found() {
        let folder = tempfile::tempdir().unwrap();
        let kept = DossierArchive::of(Home::new(folder.path()));
        let subject = |text: &str| Subject::parse(text).unwrap();
        let read = |text: &str| kept.read(&subject(text)).unwrap();
        assert_eq!((read("fg-dlt/deliverable/D1"), kept.looked()), (None, Height::GENESIS));
        for (stem, content) in [
            ("fg-dlt.D1.9", "first"),
            ("fg-dlt.D1.10", "second"),
            ("fg-dlt.D1.1.38", "of D1.1"),
            ("fg-dlt.D1.x", "of nobody"),
        ] {
            let digest = Digest::of(content.as_bytes()).to_hex();
            assert!(kept.write(&format!("{stem}.{digest}.tar"), content.as_bytes()));
        }
        assert!(kept.write("looked", looked(Height::new(38).unwrap()).as_bytes()));
        assert_eq!(read("fg-dlt/deliverable/D1"), Some(b"second".to_vec()));
        assert_eq!(read("fg-dlt/deliverable/D1.1"), Some(b"of D1.1".to_vec()));
        assert_eq!(read("fg-dlt/deliverable/D2"), None);
        assert_eq!(read("fg-dlt/meeting/1"), None);
        assert_eq!(read("fg-dlt/deliverable/D1/corrections"), None);
        assert_eq!((kept.looked(), kept.check().unwrap()), (Height::new(38).unwrap(), 4));

        let (_, path) = kept.find(&subject("fg-dlt/deliverable/D1")).unwrap().unwrap();
        fs::write(path, "sekond").unwrap();
        assert_eq!(kept.read(&subject("fg-dlt/deliverable/D1")), Err(ViewError::Unreadable));
        assert!(kept.check().is_err());
        assert!(kept.write("looked", looked(Height::new(38).unwrap()).replace("38", "39").as_bytes()));
        assert_eq!(kept.looked(), Height::GENESIS);
    }

    #[test]
    fn a_folder_that_cannot_be_read_is_not_taken_for_empty() {
        let folder = tempfile::tempdir().unwrap();
        let kept = DossierArchive::of(Home::new(folder.path()));
        fs::write(kept.folder(), "in the way").unwrap();
        assert_eq!(kept.read(&Subject::parse("fg-dlt/deliverable/D1").unwrap()), Err(ViewError::Unreadable));
        assert!(kept.check().is_err());
    }
}
