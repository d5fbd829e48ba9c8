//! Why what a node has given as evidence is not taken at its word.

use std::path::PathBuf;

use plenary_core::Digest;
use plenary_verifier::verdict::{Failure, Verdict};
use thiserror::Error;

use super::Explanation;
use crate::{exit::Exit, text::quoted};

/// What is wrong with a node's receipt or dossier.
#[derive(Debug, Error)]
pub enum EvidenceProblem {
    /// It is about something else than was asked for.
    #[error("the node's answer is about something else")]
    Other {
        /// What was asked for.
        asked: String,
        /// What the answer is about.
        found: String,
    },
    /// A receipt does not hold in the node's own ledger.
    #[error("the node's receipt is NOT VERIFIED")]
    False {
        /// The record.
        id: Digest,
        /// The check that did not hold.
        failure: Box<Failure>,
    },
    /// A receipt holds, and says otherwise than the node that gave it.
    #[error("the node has said what its own receipt disproves")]
    Belied {
        /// The record.
        id: Digest,
        /// What the node has said of it.
        said: String,
        /// What the receipt says.
        proven: String,
        /// Where the receipt is, if it is the one that was wanted.
        written: Option<PathBuf>,
    },
}

impl EvidenceProblem {
    pub(super) fn exit(&self) -> Exit {
        match self {
            Self::Other { .. } | Self::Belied { .. } => Exit::ContentDiffers,
            Self::False { failure, .. } => Exit::of_verdict(&Verdict::NotVerified(Failure::clone(failure))),
        }
    }

    pub(super) fn explanation(&self) -> Explanation {
        const ELSEWHERE: &str = "fetch it from another node with --node, and tell who runs this one";
        match self {
            Self::Other { asked, found } => Explanation::new(
                format!("{asked} was asked for, and that of {found} came\nit was not written"),
                ELSEWHERE,
            ),
            Self::False { id, failure } => Explanation::new(
                format!("{failure}\nit was not written"),
                format!("plenary receipt get {id} --node URL    (of another node; and tell who runs this one)"),
            ),
            Self::Belied { id, said, proven, written } => {
                let why = format!("by the node, {id} {said}\nby its receipt, it {proven}");
                match written.as_ref().map(quoted) {
                    Some(folder) => Explanation::new(
                        why,
                        format!("plenary receipt show {folder}    (the record is final; tell who runs the node)"),
                    ),
                    None => Explanation::new(format!("{why}\nit was not written"), ELSEWHERE),
                }
            }
        }
    }
}
