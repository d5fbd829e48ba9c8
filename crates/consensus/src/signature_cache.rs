//! Remembers valid signatures, so that each is verified only once.
//!
//! Ed25519 takes nine tenths of a replica's time, and the engine asks for the
//! same vote several times: alone, and in each certificate.

use std::collections::BTreeMap;

use plenary_core::{Digest, ValidatorKey};

use crate::{
    limits::SIGNATURE_CACHE_MAX,
    message::{DoubleSignRequest, DoubleSignResponse, ProposalHead, Signature, Vote},
};

/// The valid signatures of this height and the one before.
#[derive(Debug)]
pub(crate) struct SignatureCache {
    ledger: Digest,
    recent: BTreeMap<Signature, Digest>,
    older: BTreeMap<Signature, Digest>,
}

impl SignatureCache {
    pub(crate) fn new(ledger: Digest) -> Self {
        Self { ledger, recent: BTreeMap::new(), older: BTreeMap::new() }
    }

    /// Whether the vote's signature is its author's.
    pub(crate) fn verify_vote(&mut self, vote: &Vote) -> bool {
        self.check(&vote.author, &vote.signed_bytes(&self.ledger), vote.signature)
    }

    /// Remembers a vote that was signed here, which the engine meets again in the certificate.
    pub(crate) fn add_own_vote(&mut self, vote: &Vote) {
        self.add(vote.signature, said(&vote.author, &vote.signed_bytes(&self.ledger)));
    }

    /// The same for a proposal, which the engine takes in like any other.
    pub(crate) fn add_own_proposal(&mut self, head: &ProposalHead) {
        self.add(head.signature, said(&head.author, &head.signed_bytes(&self.ledger)));
    }

    /// Whether the proposal's signature is its author's.
    pub(crate) fn verify_proposal(&mut self, head: &ProposalHead) -> bool {
        self.check(&head.author, &head.signed_bytes(&self.ledger), head.signature)
    }

    /// Whether the request's signature is its author's. Requests are rare, so they are not remembered.
    pub(crate) fn verify_request(&self, request: &DoubleSignRequest) -> bool {
        request.verify(&self.ledger)
    }

    /// Whether the response's signature is its author's. Its vote and its proposal are verified on their own.
    pub(crate) fn verify_response(&self, response: &DoubleSignResponse) -> bool {
        response.verify(&self.ledger)
    }

    /// Starts a new generation, as another height begins, and forgets the one before the last.
    pub(crate) fn age(&mut self) {
        self.older = std::mem::take(&mut self.recent);
    }

    fn check(&mut self, author: &ValidatorKey, bytes: &[u8], signature: Signature) -> bool {
        let said = said(author, bytes);
        if self.recent.get(&signature).or_else(|| self.older.get(&signature)) == Some(&said) {
            return true;
        }
        let valid = author.verify(bytes, signature.as_bytes());
        if valid {
            self.add(signature, said);
        }
        valid
    }

    fn add(&mut self, signature: Signature, said: Digest) {
        if self.recent.len() >= SIGNATURE_CACHE_MAX {
            self.age();
        }
        self.recent.insert(signature, said);
    }
}

/// What a signature is good for.
fn said(author: &ValidatorKey, bytes: &[u8]) -> Digest {
    Digest::of_parts(&[author.as_bytes(), bytes])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        message::Step,
        testing::{LEDGER, key, vote},
    };

    #[test]
    fn a_remembered_signature_vouches_for_one_message_only() {
        let mut signatures = SignatureCache::new(LEDGER);
        let sound = vote(1, 7, 3, Step::Prevote, Some(9));
        assert!(signatures.verify_vote(&sound));
        assert!(signatures.verify_vote(&sound));
        assert!(!signatures.verify_vote(&Vote { block: None, ..sound.clone() }));
        assert!(!signatures.verify_vote(&Vote { author: key(2), ..sound.clone() }));
        signatures.age();
        assert_eq!((signatures.recent.len(), signatures.older.len()), (0, 1));
        assert!(signatures.verify_vote(&sound));
    }
}
