//! A proposal: a block, and what its proposer signs about it.

use std::sync::Arc;

use ed25519_dalek::SigningKey;
use plenary_core::{Block, BlockId, Digest, Height, ValidatorKey, keys};
use serde::{Deserialize, Serialize};

use crate::{message::signature::Signature, round::Round};

/// The signed part of a proposal.
#[derive(Clone, Debug, Eq, PartialEq, Serialize, Deserialize)]
pub struct ProposalHead {
    /// The height proposed for.
    pub height: Height,
    /// The round of the proposal.
    pub round: Round,
    /// The earlier round in which a quorum prevoted this block, if the proposer knows of one.
    pub valid_round: Option<Round>,
    /// The block proposed.
    pub block: BlockId,
    /// The proposer.
    pub author: ValidatorKey,
    /// The author's signature over `signed_bytes`.
    pub signature: Signature,
}

impl ProposalHead {
    const DOMAIN: &'static [u8] = b"plenary/proposal/v1\n";

    /// The bytes that the author signs: fixed in size, and bound to one ledger.
    pub fn signed_bytes(&self, ledger: &Digest) -> Vec<u8> {
        [
            Self::DOMAIN,
            ledger.as_bytes(),
            &self.height.as_u64().to_le_bytes(),
            &self.round.as_u32().to_le_bytes(),
            &[u8::from(self.valid_round.is_some())],
            &self.valid_round.unwrap_or_default().as_u32().to_le_bytes(),
            self.block.digest().as_bytes(),
        ]
        .concat()
    }

    /// This head with `secret`'s signature.
    pub fn sign(mut self, ledger: &Digest, secret: &SigningKey) -> Self {
        self.signature = Signature::from_bytes(keys::sign(secret, &self.signed_bytes(ledger)));
        self
    }

    /// Whether the signature is the author's.
    pub fn verify(&self, ledger: &Digest) -> bool {
        self.author.verify(&self.signed_bytes(ledger), self.signature.as_bytes())
    }
}

/// A signed proposal and the block that it names.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Proposal {
    /// The signed part.
    pub head: ProposalHead,
    /// The block; its id is the head's.
    pub block: Arc<Block>,
}

impl Proposal {
    /// Whether the head is about this block, and names no later round as an earlier one.
    pub fn is_coherent(&self) -> bool {
        let Self { head, block } = self;
        let names_block = head.block == block.id() && head.height == block.header.height;
        names_block && head.valid_round.is_none_or(|valid_round| valid_round < head.round)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{LEDGER, round, secret};

    #[test]
    fn a_valid_round_is_signed() {
        let head = ProposalHead {
            height: Height::new(7).unwrap(),
            round: round(3),
            valid_round: Some(round(0)),
            block: BlockId::from_digest(Digest::of(b"block")),
            author: ValidatorKey::of(&secret(1)),
            signature: Signature::from_bytes([0; 64]),
        };
        let head = head.sign(&LEDGER, &secret(1));
        assert!(head.verify(&LEDGER));
        //    round zero is not the same as none
        assert!(!ProposalHead { valid_round: None, ..head.clone() }.verify(&LEDGER));
        assert!(!ProposalHead { valid_round: Some(round(1)), ..head }.verify(&LEDGER));
    }
}
