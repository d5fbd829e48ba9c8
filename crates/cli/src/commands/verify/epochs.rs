//! The validators of a ledger, epoch by epoch, verified from the genesis line on.

use std::collections::BTreeSet;

use plenary_core::{Checkpoint, Receipt};
use plenary_verifier::{
    checks::{self, TrustedGenesis},
    epochs::{self, Term, TipFiles},
    verdict::{Failure, Verdict},
};

use crate::{
    client::remote::Remote,
    commands::verify::{
        fork::SignedHead,
        unverified::{Unverified, not_cosigned},
    },
    submission::receipt_folder::{ProvenEntry, files, proven},
};

/// The changes of validators that were followed, and the epoch that they led to.
#[derive(Clone, Debug)]
pub struct Epochs {
    /// The entry and the proof of each change.
    pub changes: Vec<ProvenEntry>,
    /// The last epoch, and the policies of those before it.
    pub term: Term,
}

impl Epochs {
    /// Follows changes from the genesis line on.
    pub fn follow(trusted: &TrustedGenesis, changes: Vec<ProvenEntry>) -> Result<Self, Unverified> {
        let term = epochs::walk(trusted, &files(&changes)).map_err(Unverified::Head)?;
        Ok(Self { changes, term })
    }

    /// Asks a node for the changes so far, and follows them.
    pub fn ask(remote: &Remote, trusted: &TrustedGenesis) -> Result<Self, Unverified> {
        Self::follow(trusted, proven(remote.ask(async |client| client.changes().await)?))
    }

    /// Asks a node for its newest signed head, and follows the changes up to it.
    pub fn fetch(remote: &Remote, trusted: &TrustedGenesis) -> Result<(SignedHead, Self), Unverified> {
        let size = not_cosigned(remote.ask(async |client| client.checkpoint().await))?.size.0;
        let last = size.saturating_sub(1);
        let answer = not_cosigned(remote.ask(async |client| client.receipt_at(last).await))?;
        let checkpoint = Receipt::parse(&answer.proof).map_err(|error| {
            let failure = Failure::ProofForm(error);
            Unverified::Head(Verdict::NotVerified(failure))
        })?;
        let checkpoint = checkpoint.checkpoint;
        let changes = proven(answer.epochs);
        let tip = TipFiles { seal: answer.seal.as_bytes(), path: answer.seal_path.as_bytes() };
        let signed = epochs::head_is_signed(trusted, &checkpoint, &files(&changes), Some(&tip));
        let (term, _) = signed.map_err(Unverified::Head)?;
        Ok((SignedHead { from: format!("from {}", remote.url()), checkpoint }, Self { changes, term }))
    }

    /// Reads a checkpoint, or that of a receipt, which the validators of one of these epochs have signed.
    pub fn read(&self, text: &str, from: String) -> Result<SignedHead, Unverified> {
        let checkpoint = match Receipt::parse(text) {
            Ok(receipt) => receipt.checkpoint,
            Err(_) => Checkpoint::parse(text)
                .map_err(|error| Unverified::Head(Verdict::NotVerified(Failure::Cosignatures(error))))?,
        };
        if self.term.accepts(&checkpoint).is_err() {
            checks::quorum_signed(&checkpoint, &self.term.policy).map_err(Unverified::Head)?;
        }
        Ok(SignedHead { from, checkpoint })
    }

    /// The epoch whose validators have signed a head, and the head with their lines alone.
    pub fn of_validators(&self, checkpoint: &Checkpoint) -> Option<(usize, Checkpoint)> {
        let policies = self.term.earlier.iter().chain([&self.term.policy]);
        policies.enumerate().find_map(|(epoch, policy)| {
            let mut head = checkpoint.clone();
            let mut seen = BTreeSet::new();
            head.cosignatures
                .retain(|line| policy.cosigner(&line.name, line.id).is_some() && seen.insert(line.name.to_string()));
            head.cosignatures.truncate(policy.quorum());
            head.verify_validators(policy).ok()?;
            Some((epoch, head))
        })
    }
}
