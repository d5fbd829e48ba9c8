//! Editions of the rules: each block is judged by the one in force at its time, so that what was judged stays so.
//!
//! An edition is closed once a released program has it: what it says of any record never changes again, and a rule that
//! becomes another one asks which edition is in force, in the line that differs.

use plenary_core::{Digest, Moment};
use thiserror::Error;

/// An edition of the rules that this program has.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Edition {
    /// The one that every ledger begins with.
    One,
    /// The one that operators put in force once their ledger is founded.
    Two,
}

impl Edition {
    /// Every edition, oldest first.
    pub const ALL: [Self; 2] = [Self::One, Self::Two];

    /// The newest one.
    pub const NEWEST: Self = Self::Two;

    /// What stands for the digest of an edition that is still being written; no closed one has it.
    pub const OPEN: Digest = Digest::ZERO;

    /// Its number.
    pub const fn number(self) -> u64 {
        match self {
            Self::One => 1,
            Self::Two => 2,
        }
    }

    /// The digest of its vectors, SHA-256 over what `sha256sum` says of their files; none of the first, which no record
    /// puts in force.
    pub fn digest(self) -> Option<Digest> {
        match self {
            Self::One => None,
            Self::Two => Digest::from_hex("7602af5505418641cc452e66043cd65f82cf77374d103768c25fb045c0d338a1"),
        }
    }

    /// The edition with this number and these vectors, if this program has it.
    pub fn find(number: u64, digest: Digest) -> Option<Self> {
        Self::ALL.into_iter().find(|edition| edition.number() == number && edition.digest() == Some(digest))
    }
}

/// An edition is in force that this program does not have, or has with other vectors.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
#[error(
    "edition {number} of the rules is in force since {from}, and this program does not have it: install a newer one"
)]
pub struct MissingEdition {
    /// Its number.
    pub number: u64,
    /// The digest of its vectors.
    pub digest: Digest,
    /// The ledger time from which on it judges.
    pub from: Moment,
}
