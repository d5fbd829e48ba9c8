//! The limits of the replica, each with its reason.

use plenary_core::{block::LARGE_BLOCK_BYTES_MAX, policy::VALIDATORS_MAX};

/// How many rounds ahead of its own a replica hands votes to the engine, which drops those beyond.
/// Beyond that, it skips rounds only once more than a third of the validators have reached a later one.
pub const ROUNDS_AHEAD_MAX: u32 = 10;

/// Rounds after which a height is late, and its blocks hold one record each, since every round's block stays in the
/// journal until the height ends. By then each of 21 validators has had its turn.
pub const ROUNDS_UNTIL_LATE: u32 = 32;

/// Proposals accepted in one round. A correct proposer makes one; a second one proves that it is faulty.
pub const PROPOSALS_PER_ROUND_MAX: usize = 2;

/// Messages of the next height kept for one validator: two votes a round for six rounds.
pub const EARLY_MESSAGES_MAX: usize = 12;

/// Proposals among them, which are large.
pub const EARLY_PROPOSALS_MAX: usize = 2;

/// Proposals that are kept although they are untimely or leave records out. The oldest are dropped first.
pub const WITHHELD_MAX: usize = 8;

/// Proven contradictions of one validator at one height; more would prove nothing new.
pub const EVIDENCE_MAX: usize = 3;

/// Valid signatures in each generation of the cache: 21 validators, three messages, a hundred rounds.
pub const SIGNATURE_CACHE_MAX: usize = 6_300;

/// The largest encoded vote.
pub const VOTE_BYTES_MAX: usize = 256;

/// The largest encoded proposal: a block and what is signed about it.
pub const PROPOSAL_BYTES_MAX: usize = LARGE_BLOCK_BYTES_MAX + 512;

/// Votes in one bundle: two steps of every validator.
pub const BUNDLE_VOTES_MAX: usize = 2 * VALIDATORS_MAX;

/// The largest encoded bundle of votes.
pub const BUNDLE_BYTES_MAX: usize = BUNDLE_VOTES_MAX * VOTE_BYTES_MAX;

/// The largest encoded commit certificate.
pub const CERTIFICATE_BYTES_MAX: usize = 128 + VALIDATORS_MAX * 96;

/// The largest encoded request of the double-sign check, and the largest response.
pub const DOUBLE_SIGN_BYTES_MAX: usize = 1_024;

/// The largest encoded proof of a contradiction.
pub const EVIDENCE_BYTES_MAX: usize = 1_024;

/// How often peers are asked for a height that somebody claims to have decided. The claim may be a lie.
pub const ASKS_MAX: u8 = 10;
