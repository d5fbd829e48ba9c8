//! Why the history of a ledger is not verified: what `verify ledger` and `verify node` say instead.

use std::path::PathBuf;

use plenary_core::{Digest, Height, RecordError};
use plenary_procedure::{execute::BlockRefusal, values::MissingEdition};
use plenary_verifier::verdict::{Gap, Verdict};
use thiserror::Error;

use crate::{
    commands::verify::{fork::Fork, verdict},
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// Why a ledger's history is not verified.
#[derive(Debug, Error)]
pub enum Unverified {
    /// The genesis is not one that the reader trusts, or data is missing.
    #[error("{}", words_of(.0))]
    Gap(Gap),
    /// Validators have not signed any head that can be asked for.
    #[error("no quorum of validators has signed a head of this log yet")]
    NoCheckpoint,
    /// The log is shorter than one that validators have signed.
    #[error(
        "the log of {node} has {size} entries, and validators have signed one of {signed}: the node is behind, or \
         shows what the ledger once was"
    )]
    Behind {
        /// The node.
        node: String,
        /// How many entries it has.
        size: u64,
        /// How many entries were signed for.
        signed: u64,
    },
    /// A record's signatures do not hold.
    #[error("record {id} in block {height}: {error}")]
    Record {
        /// Its block.
        height: Height,
        /// The record.
        id: Digest,
        /// What is wrong.
        error: RecordError,
    },
    /// A block is not one that the rules allow.
    #[error("block {height}: {refusal}")]
    Block {
        /// The block.
        height: Height,
        /// What is wrong.
        refusal: Box<BlockRefusal>,
    },
    /// The rules that judged a block are unknown here.
    #[error("block {height}: {missing}")]
    Edition {
        /// The block.
        height: Height,
        /// What is unknown.
        missing: MissingEdition,
    },
    /// The node says something else than what comes out.
    #[error("block {height}: the node's {what} is not the one that follows from the records")]
    Differs {
        /// The block.
        height: Height,
        /// What differs.
        what: &'static str,
    },
    /// Validators have signed two heads that are not of one log.
    #[error("{0}")]
    Fork(Box<Fork>),
    /// The head is not signed as it should be.
    #[error("{0}")]
    Head(Verdict),
    /// One of several nodes or files is at fault, and perhaps not the ledger.
    #[error("{why}")]
    About {
        /// Which one.
        which: String,
        /// What is wrong with it.
        why: Box<Self>,
    },
    /// The node could not be asked, or the program failed.
    #[error("{0}")]
    Problem(Problem),
}

impl From<Problem> for Unverified {
    fn from(problem: Problem) -> Self {
        Self::Problem(problem)
    }
}

impl Unverified {
    /// The same with which node or file it is about; a problem says that by itself.
    #[must_use]
    pub fn about(self, which: String) -> Self {
        if let Self::Problem(_) = self { self } else { Self::About { which, why: Box::new(self) } }
    }

    /// Whether it would help to trust another ledger.
    fn lacks_anchor(&self) -> bool {
        if let Self::About { why, .. } = self { why.lacks_anchor() } else { matches!(self, Self::Gap(_)) }
    }

    /// The exit code.
    pub fn exit(&self) -> Exit {
        match self {
            Self::Gap(_) | Self::NoCheckpoint | Self::Behind { .. } | Self::Edition { .. } => Exit::CannotTell,
            Self::Record { .. } => Exit::WrongAuthor,
            Self::Block { .. } | Self::Differs { .. } | Self::Fork(_) => Exit::Contradiction,
            Self::Head(verdict) => Exit::of_verdict(verdict),
            Self::About { why, .. } => why.exit(),
            Self::Problem(problem) => problem.exit(),
        }
    }

    /// The verdict, as people read it.
    fn message(&self) -> String {
        if let Self::About { which, why } = self {
            return format!("{}  about         {which}\n", why.message());
        }
        if let Self::Head(verdict) = self {
            return format!("{verdict}\n\n");
        }
        format!("{}   {self}\n\n", verdict::word(self.exit()))
    }

    /// Writes the verdict, and ends the command with it; that of a fork with its evidence in a folder.
    pub fn tell<T>(
        self,
        anchor: Option<Digest>,
        not_checked: &[&str],
        evidence: Option<PathBuf>,
        screen: &mut Screen<'_>,
    ) -> Result<T, Problem> {
        let (exit, mut text) = (self.exit(), self.message());
        if let Self::Problem(problem) = self {
            return Err(problem);
        }
        let mut written = String::new();
        if let (Self::Fork(fork), Some(evidence)) = (&self, evidence) {
            match fork.write_down(&evidence) {
                Ok(place) => written = place,
                // As a part of the verdict it reaches those too who have asked for JSON, or for quiet.
                Err(unwritten) => text.push_str(&unwritten),
            }
        }
        verdict::show((exit, &text), anchor, not_checked, screen)?;
        screen.say(&written);
        if self.lacks_anchor() {
            screen.next("plenary anchor add NAME sha256:…    (with the ledger's name from a printed circular)");
        }
        Err(Problem::Told(exit))
    }
}

/// What the verifier says, which speaks of a receipt where here there is a node.
fn words_of(gap: &Gap) -> String {
    if let Gap::OtherLedger { found } = gap {
        return format!("the node is of another ledger, {found}, than the one that you trust");
    }
    gap.to_string()
}

/// A node's answer, where there may be no signed head to answer with.
pub fn not_cosigned<T>(answer: Result<T, Problem>) -> Result<T, Unverified> {
    match answer {
        Err(problem) if problem.is_refusal("not_cosigned") => Err(Unverified::NoCheckpoint),
        other => Ok(other?),
    }
}
