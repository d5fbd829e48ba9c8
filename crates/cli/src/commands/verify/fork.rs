//! Two signed heads that contradict each other, and how they are written down as evidence.

use std::{
    fs,
    path::{Path, PathBuf},
};

use plenary_core::{Checkpoint, Digest};
use thiserror::Error;

use crate::files::{make_folder, replace_all};

/// Two signed heads of which one should extend the other, and does not.
#[derive(Clone, Debug, Error)]
#[error("{}", self.words())]
pub struct Fork {
    /// The head of the smaller log.
    pub first: SignedHead,
    /// The head of the larger log.
    pub second: SignedHead,
    /// The path from one to the other that a node gave, if it gave any.
    pub path: Vec<Digest>,
}

impl Fork {
    fn words(&self) -> String {
        let Self { first, second, .. } = self;
        let (small, large) = (first.checkpoint.head.size, second.checkpoint.head.size);
        let what = if small == large {
            format!("validators have signed two logs of {small} entries, one {} and one {}", first.from, second.from)
        } else {
            format!(
                "nothing leads from the log of {small} entries {} to that of {large} entries {}: validators have \
                 signed two histories, or the node that was asked does not show the path",
                first.from, second.from
            )
        };
        format!("{what}; both are signed by {}", self.both())
    }

    /// Those who have signed both heads.
    fn both(&self) -> String {
        let signers = &self.second.checkpoint.cosignatures;
        let both = self.first.checkpoint.cosignatures.iter().filter(|it| signers.iter().any(|other| other.id == it.id));
        let names: Vec<String> = both.map(|it| it.name.to_string()).collect();
        if names.is_empty() { "nobody".to_owned() } else { names.join(", ") }
    }

    /// Its own folder among those of all forks.
    ///
    /// Other heads of the same sizes get another: a node could show harmless ones to have the evidence replaced.
    fn place(&self, all: &Path) -> PathBuf {
        let (first, second) = (self.first.checkpoint.head, self.second.checkpoint.head);
        let sizes = format!("{}-{}", first.size, second.size);
        let is_other = |name: &str, head| {
            let there = fs::read_to_string(all.join(&sizes).join(name)).ok();
            there.and_then(|text| Checkpoint::parse(&text).ok()).is_some_and(|there| there.head != head)
        };
        if is_other("first", first) || is_other("second", second) {
            let roots = Digest::of(format!("{}{}", first.root, second.root).as_bytes());
            return all.join(format!("{sizes}-{}", roots.to_hex()));
        }
        all.join(sizes)
    }

    /// Writes the evidence for others into files, both heads and the path between them, and says where they are.
    ///
    /// If they cannot be written, the message says why and holds all of it: nobody may be shown these heads again.
    pub fn write_down(&self, folder: &Path) -> Result<String, String> {
        let Self { first, second, path } = self;
        let folder = self.place(folder);
        let path: String = path.iter().map(|hash| format!("{hash}\n")).collect();
        let texts =
            [("first", first.checkpoint.to_string()), ("second", second.checkpoint.to_string()), ("path", path)];
        let files = texts.each_ref().map(|(name, text)| (folder.join(name), text.as_bytes()));
        match make_folder(&folder).and_then(|()| replace_all(&files)) {
            Ok(()) => {
                Ok(format!("written    {}: both heads with their signatures; show them to others", folder.display()))
            }
            Err(problem) => {
                let all = texts.map(|(name, text)| format!("--- {name}\n{text}")).concat();
                Err(format!("the evidence cannot be written ({}), so keep these lines:\n{all}---\n\n", problem.cause()))
            }
        }
    }
}

/// A head that a quorum has signed, and where it comes from, such as `from http://…` or `seen before`.
#[derive(Clone, Debug)]
pub struct SignedHead {
    /// Where it comes from.
    pub from: String,
    /// The head, with signatures that hold.
    pub checkpoint: Checkpoint,
}
