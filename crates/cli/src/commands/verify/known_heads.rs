//! The largest verified head of each ledger, kept for the next time: a rewritten ledger cannot extend it.
//!
//! `~/.local/share/plenary/checkpoints/<ledger>` holds the largest head that was
//! verified; `evidence/<ledger>` beside it what contradicts it, if something ever did.

use std::path::{Path, PathBuf};

use plenary_core::Digest;
use plenary_node::home::BrokenLink;

use crate::{
    client::machine::Machine,
    commands::verify::{
        dossier::{OLDER, checkpoint_in},
        epochs::Epochs,
        fork::SignedHead,
        unverified::Unverified,
    },
    files::{make_folder, read_file, replace},
    problem::Problem,
    screen::Screen,
    text::quoted,
};

/// The longest checkpoint or receipt file, in bytes.
const BYTES_MAX: usize = 65_536;

/// Why a known head may fail. Nobody is told to delete it: it may be the proof that a node lies.
const DOUBT: &str = "the file is damaged, or the node does not know its signers; ask others before you put it aside";

/// Where the heads of one ledger are kept.
#[derive(Debug)]
pub struct KnownHeads {
    /// None without a home folder; then nothing is kept.
    folder: Option<PathBuf>,
    ledger: Digest,
}

impl KnownHeads {
    /// The heads of `ledger`.
    pub fn of(ledger: Digest, machine: &Machine) -> Self {
        Self { folder: machine.data().ok(), ledger }
    }

    fn path(&self) -> Option<PathBuf> {
        Some(self.folder.as_ref()?.join("checkpoints").join(self.ledger.to_hex()))
    }

    /// The head that was kept, and the one in the file `since` if there is one.
    ///
    /// Validators of an epoch in `epochs` must have signed them.
    pub fn heads(&self, since: Option<&Path>, epochs: &Epochs) -> Result<Vec<SignedHead>, Unverified> {
        let read = |text: &str, from, path: &Path| {
            let which = format!("the head in {}, not the node's: {DOUBT}", quoted(path));
            epochs.read(text, from).map_err(|why| why.about(which))
        };
        let mut heads = Vec::new();
        if let Some(path) = since {
            let older = checkpoint_in(path)?.map_or_else(|| text(path.to_path_buf()), Ok)?;
            heads.push(read(&older, format!("in {}", path.display()), path)?);
        }
        let kept = match self.kept() {
            // Other heads may still show a fork; if they do not, `keep` fails.
            Err(Problem::FileAway(_)) => None,
            kept => kept?,
        };
        if let Some((kept, path)) = kept.zip(self.path()) {
            heads.push(read(&kept, "seen before".to_owned(), &path)?);
        }
        Ok(heads)
    }

    /// The text of the checkpoint that was kept.
    pub fn kept(&self) -> Result<Option<String>, Problem> {
        match self.path().map(text) {
            None | Some(Err(Problem::FileMissing { .. })) => Ok(None),
            Some(other) => other.map(Some),
        }
    }

    /// Keeps a head that extends all known ones.
    pub fn keep(&self, head: &SignedHead, screen: &mut Screen<'_>) -> Result<(), Problem> {
        let Some(path) = self.path() else {
            screen.warn(&["no head is kept, so a later rewriting will not be found: set HOME or XDG_DATA_HOME".into()]);
            return Ok(());
        };
        if let Some(broken) = BrokenLink::on_the_way_to(&path).filter(|broken| broken.link == path) {
            return Err(Problem::FileAway(broken));
        }
        let made = path.parent().map_or(Ok(()), make_folder);
        let kept = made.and_then(|()| replace(&path, head.checkpoint.to_string().as_bytes()));
        kept.map_err(|problem| Problem::HeadNotKept(Box::new(problem)))?;
        screen.say(&format!("kept       the head of {} entries, for the next time", head.checkpoint.head.size));
        Ok(())
    }

    /// The folder for the evidence of a fork.
    pub fn evidence(&self) -> PathBuf {
        self.folder.clone().unwrap_or_default().join("evidence").join(self.ledger.to_hex())
    }
}

fn text(path: PathBuf) -> Result<String, Problem> {
    let bytes = read_file(&path, BYTES_MAX)?;
    String::from_utf8(bytes).map_err(|_| Problem::usage(format!("{} is no checkpoint", path.display()), OLDER))
}
