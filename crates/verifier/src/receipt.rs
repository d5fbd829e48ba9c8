//! The check of a receipt: its input, and its six steps in order.

use plenary_core::{Checkpoint, CosignerKey, Demand, Digest, Finding, Policy, Receipt, Record, VerifiedRecord};

pub use crate::file::FileIdentity;
use crate::{
    checks::{self, ReadEntry, TrustedGenesis},
    epochs::{self, EpochFiles, TipFiles},
    report::{Report, Step, plain},
    verdict::{Gap, NotChecked, Verdict},
};

/// The files of one receipt check.
#[derive(Clone, Copy, Debug)]
pub struct ReceiptBundle<'a> {
    /// The genesis line, with its line feed.
    pub genesis: &'a [u8],
    /// The record file and its outcome line.
    pub entry: &'a [u8],
    /// The C2SP tlog-proof.
    pub proof: &'a [u8],
    /// The document that the reader holds, if it is to be checked as well.
    pub file: Option<FileIdentity>,
    /// The changes of validators up to the proof's epoch, in their order.
    pub epochs: &'a [EpochFiles<'a>],
    /// The seal under the proof's checkpoint, which shows that epoch.
    pub tip: Option<TipFiles<'a>>,
}

/// One of the six questions, numbered from one in this order.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Check {
    /// Is the genesis the trusted one?
    Genesis,
    /// Is the entry a record of this ledger?
    Entry,
    /// Is the file the recorded one?
    File,
    /// Did the record's signers sign it?
    Signatures,
    /// Is the entry in the log?
    Inclusion,
    /// Did enough validators sign the log's head?
    Validators,
}

impl Check {
    /// All checks, in their order.
    pub const ALL: [Self; 6] =
        [Self::Genesis, Self::Entry, Self::File, Self::Signatures, Self::Inclusion, Self::Validators];

    /// The number and the word that reports show.
    const fn shown(self) -> (u8, &'static str) {
        match self {
            Self::Genesis => (1, "genesis"),
            Self::Entry => (2, "entry"),
            Self::File => (3, "file"),
            Self::Signatures => (4, "signatures"),
            Self::Inclusion => (5, "inclusion"),
            Self::Validators => (6, "validators"),
        }
    }

    /// The number that reports show.
    pub const fn number(self) -> u8 {
        self.shown().0
    }

    /// The word that reports show.
    pub const fn as_str(self) -> &'static str {
        self.shown().1
    }

    const fn step(self, found: String) -> Step {
        let (number, check) = self.shown();
        Step { number, check, found }
    }
}

/// Checks a receipt against the genesis leaf hash that the reader trusts.
///
/// Stops at the first check that fails, since the later ones depend on it.
pub fn check_receipt(bundle: &ReceiptBundle<'_>, anchor: Option<Digest>) -> Report {
    let mut steps = Vec::new();
    let mut trusted = None;
    let verdict = match take_steps(bundle, anchor, &mut steps, &mut trusted) {
        Ok(()) => Verdict::Verified,
        Err((check, verdict)) => {
            steps.push(check.step(verdict.reason().unwrap_or_default()));
            verdict
        }
    };
    let mut not_checked = vec![NotChecked::File];
    not_checked.retain(|_| bundle.file.is_none());
    not_checked.extend([NotChecked::Roles, NotChecked::Rules, NotChecked::Later]);
    not_checked.extend(bundle.tip.is_none().then_some(NotChecked::Epochs));
    not_checked.extend([NotChecked::Holders, NotChecked::SplitView]);
    not_checked.extend(trusted.as_ref().map_or_default(TrustedGenesis::unseen));
    Report { verdict, steps, anchor, not_checked }
}

fn take_steps(
    bundle: &ReceiptBundle<'_>,
    anchor: Option<Digest>,
    steps: &mut Vec<Step>,
    known: &mut Option<TrustedGenesis>,
) -> Result<(), (Check, Verdict)> {
    let mut held = |check: Check, found| steps.push(check.step(found));

    let cannot_tell = |gap: Gap| (Check::Genesis, Verdict::CannotTell(gap));
    let trusted = checks::genesis_is_trusted(bundle.genesis, anchor).map_err(cannot_tell)?;
    *known = Some(trusted.clone());
    held(Check::Genesis, genesis_found(&trusted));

    let entry = checks::entry_is_held(bundle.entry, &trusted).map_err(|verdict| (Check::Entry, verdict))?;
    held(Check::Entry, entry_found(&entry, &trusted));

    let file = match bundle.file {
        Some(file) => {
            let differs = |failure| (Check::File, Verdict::NotVerified(failure));
            let fields = checks::file_is_recorded(file, &entry.record).map_err(differs)?;
            format!("is what the record names as {fields}: {file}")
        }
        None => "none was given".to_owned(),
    };
    held(Check::File, file);

    let refused = |failure| (Check::Signatures, Verdict::NotVerified(failure));
    let signed = checks::signatures_hold(entry.file).map_err(refused)?;
    held(Check::Signatures, signatures_found(&signed));

    let not_in_log = |failure| (Check::Inclusion, Verdict::NotVerified(failure));
    let receipt = checks::entry_is_in_log(bundle.entry, bundle.proof, &trusted.policy).map_err(not_in_log)?;
    let head = receipt.checkpoint.head;
    held(Check::Inclusion, format!("entry {} of {} is in the log with root {}", receipt.index, head.size, head.root));

    let found = validators_signed(bundle, &receipt, &trusted).map_err(|verdict| (Check::Validators, verdict))?;
    held(Check::Validators, found);
    Ok(())
}

pub(crate) fn genesis_found(trusted: &TrustedGenesis) -> String {
    let TrustedGenesis { policy, genesis, .. } = trusted;
    let notice = genesis.notice.as_ref().map_or(String::new(), |notice| format!("; notice: {}", plain(notice)));
    let before = trusted.before().map_or(String::new(), |before| {
        let mut runners: Vec<&str> = Vec::new();
        for validator in &genesis.validators {
            let organization = validator.organization.as_str();
            if !runners.contains(&organization) {
                runners.push(organization);
            }
        }
        let last = before.size.saturating_sub(1);
        format!("; continues {} after entry {last}, by {}", before.ledger, runners.join(", "))
    });
    format!("is the one that you trust: {}, {} validators{notice}{before}", policy.origin(), policy.seats().len())
}

fn entry_found(entry: &ReadEntry<'_>, trusted: &TrustedGenesis) -> String {
    let ReadEntry { record, outcome, .. } = entry;
    let number = outcome.number.as_ref().map_or(String::new(), |number| format!(" as {}", plain(number)));
    let (what, height, time) = (plain(&record.record_type), outcome.height, outcome.time);
    let then = if record.ledger == trusted.ledger { String::new() } else { format!(", when it was {}", record.ledger) };
    let broken = outcome.findings.iter().filter(|finding| finding.result == Finding::Broken);
    let broken: String =
        broken.map(|finding| format!("; it broke {}, {}", plain(&finding.rule), plain(&finding.clause))).collect();
    format!("is a record {what} that the ledger took{number} in block {height} at {time}{then}{broken}")
}

fn signatures_found(signed: &VerifiedRecord) -> String {
    let Record { signers, .. } = signed.file().record();
    let signed = signers.iter().zip(signed.file().signatures());
    let each = signed.map(|(signer, it)| format!("{} {} with {}", signer.role, signer.who, it.key().fingerprint()));
    format!("hold: {}", each.collect::<Vec<_>>().join(", "))
}

/// A quorum of the validators who were in office has signed the log's head.
fn validators_signed(
    bundle: &ReceiptBundle<'_>,
    receipt: &Receipt,
    trusted: &TrustedGenesis,
) -> Result<String, Verdict> {
    let checkpoint = &receipt.checkpoint;
    let (term, seal) = epochs::head_is_signed(trusted, checkpoint, bundle.epochs, bundle.tip.as_ref())?;
    let found = validators_found(checkpoint, &term.policy);
    Ok(match seal {
        Some(seal) => format!("{found}; in office in epoch {} at block {}", term.epoch, seal.height),
        None => found,
    })
}

pub(crate) fn validators_found(checkpoint: &Checkpoint, policy: &Policy) -> String {
    let found = |cosigners: Vec<(&str, &CosignerKey)>, needed: usize| {
        let has_signed = |key: &CosignerKey| checkpoint.cosignatures.iter().any(|it| it.name == *key.name());
        let signed = cosigners.iter().filter(|(_, key)| has_signed(key));
        let names: Vec<&str> = signed.map(|(name, _)| *name).collect();
        format!("{} of {} signed, {needed} needed: {}", names.len(), cosigners.len(), names.join(", "))
    };
    let seats = policy.seats().iter().map(|seat| (seat.name.as_str(), &seat.cosigner));
    let validators = found(seats.collect(), policy.quorum());
    let Demand { needed, witnesses } = policy.demand();
    if witnesses.is_empty() {
        return validators;
    }
    let beside = witnesses.iter().map(|witness| (witness.name.as_str(), &witness.cosigner));
    format!("{validators}; witnesses: {}", found(beside.collect(), *needed))
}
