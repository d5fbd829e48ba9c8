//! The check of a dossier: its input, and its twelve steps in order.

use std::fmt;

use plenary_core::{Digest, Dossier, Object, ProvenSlot, Subject, TreeHead};
use serde_json::Value;

use crate::{
    account::{self, Account},
    checks::TrustedGenesis,
    file::FileIdentity,
    questions::{self, Documents, SignedEntries},
    receipt::{genesis_found, validators_found},
    report::{Columns, Report, Step},
    verdict::{NotChecked, Verdict},
};

/// The files of one dossier check.
#[derive(Clone, Copy, Debug)]
pub struct DossierBundle<'a> {
    /// The dossier.
    pub dossier: &'a [u8],
    /// Further documents of the reader.
    pub files: &'a [FileIdentity],
    /// An older checkpoint that the reader holds.
    pub since: Option<&'a [u8]>,
}

/// One of the twelve questions, numbered from one in this order.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Check {
    /// Is the container a dossier, with nothing missing?
    Container,
    /// Is the genesis the trusted one?
    Genesis,
    /// Did each epoch's validators put the next ones in office?
    Epochs,
    /// Did enough validators sign the log's head?
    Validators,
    /// Is each entry in the log?
    Inclusion,
    /// Is the last entry a seal of that epoch?
    Seal,
    /// Did the records' signers sign them?
    Signatures,
    /// Is nothing left out?
    Completeness,
    /// Do the rules give these outcomes?
    Rules,
    /// Are the documents the recorded ones?
    Documents,
    /// Do the disclosures open commitments in force?
    Disclosures,
    /// Did the log only grow since an older checkpoint?
    Since,
}

impl Check {
    /// All checks, in their order.
    pub const ALL: [Self; 12] = [
        Self::Container,
        Self::Genesis,
        Self::Epochs,
        Self::Validators,
        Self::Inclusion,
        Self::Seal,
        Self::Signatures,
        Self::Completeness,
        Self::Rules,
        Self::Documents,
        Self::Disclosures,
        Self::Since,
    ];

    /// The number and the word that reports show.
    const fn shown(self) -> (u8, &'static str) {
        match self {
            Self::Container => (1, "container"),
            Self::Genesis => (2, "genesis"),
            Self::Epochs => (3, "epochs"),
            Self::Validators => (4, "validators"),
            Self::Inclusion => (5, "inclusion"),
            Self::Seal => (6, "seal"),
            Self::Signatures => (7, "signatures"),
            Self::Completeness => (8, "completeness"),
            Self::Rules => (9, "rules"),
            Self::Documents => (10, "documents"),
            Self::Disclosures => (11, "disclosures"),
            Self::Since => (12, "since"),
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

/// The result of a dossier check.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct DossierReport {
    /// The verdict, the steps, and what was not checked.
    pub report: Report,
    /// The subject that the dossier claims to be about.
    pub subject: Option<Subject>,
    /// Subjects that the rules read and that the dossier holds nothing about.
    pub absent: Vec<Subject>,
    /// The summary of the records; none unless everything is verified.
    pub account: Option<Account>,
}

/// Checks a dossier against the genesis leaf hash that the reader trusts.
///
/// Stops at the first check that fails, since the later ones depend on it.
pub fn check_dossier(bundle: &DossierBundle<'_>, anchor: Option<Digest>) -> DossierReport {
    let mut progress = Progress::default();
    let verdict = match progress.take_steps(bundle, anchor) {
        Ok(()) => Verdict::Verified,
        Err((check, verdict)) => {
            progress.steps.push(check.step(verdict.reason().unwrap_or_default()));
            verdict
        }
    };
    let Progress { steps, subject, trusted, after, not_given, absent, account } = progress;
    let mut not_checked = Vec::from_iter(after);
    if !not_given.is_empty() {
        not_checked.push(NotChecked::Documents(not_given));
    }
    if !absent.is_empty() {
        not_checked.push(NotChecked::Absent(absent.len()));
    }
    not_checked.extend([NotChecked::OneSlot, NotChecked::Holders, NotChecked::SplitView]);
    not_checked.extend(trusted.as_ref().map_or_default(TrustedGenesis::unseen));
    let account = account.filter(|_| verdict == Verdict::Verified);
    DossierReport { report: Report { verdict, steps, anchor, not_checked }, subject, absent, account }
}

/// The results of the steps so far.
#[derive(Default)]
struct Progress {
    steps: Vec<Step>,
    subject: Option<Subject>,
    trusted: Option<TrustedGenesis>,
    after: Option<NotChecked>,
    not_given: Vec<Digest>,
    absent: Vec<Subject>,
    account: Option<Account>,
}

impl Progress {
    fn held(&mut self, check: Check, found: String) {
        self.steps.push(check.step(found));
    }

    fn take_steps(&mut self, bundle: &DossierBundle<'_>, anchor: Option<Digest>) -> Result<(), (Check, Verdict)> {
        let at = |check| move |verdict: Verdict| (check, verdict);

        let dossier = questions::container_is_whole(bundle.dossier).map_err(at(Check::Container))?;
        self.subject = Some(dossier.about.subject.clone());
        self.held(Check::Container, container_found(&dossier));

        let trusted = questions::genesis_is_trusted(&dossier, anchor).map_err(at(Check::Genesis))?;
        self.trusted = Some(trusted.clone());
        self.held(Check::Genesis, genesis_found(&trusted));

        let term = questions::epochs_follow(&trusted, &dossier.epochs).map_err(at(Check::Epochs))?;
        self.held(Check::Epochs, epochs_found(term.epoch));

        let checkpoint = questions::validators_signed(&dossier, &term.policy)
            .map_err(|failure| (Check::Validators, Verdict::NotVerified(failure)))?;
        self.held(Check::Validators, validators_found(&checkpoint, &term.policy));

        let head = checkpoint.head;
        questions::entries_are_in_log(&dossier, &head).map_err(|failure| (Check::Inclusion, failure.into()))?;
        self.held(Check::Inclusion, inclusion_found(&dossier, &head));

        let seal = questions::seal_is_of(&dossier, &head, &term).map_err(at(Check::Seal))?;
        self.after = Some(NotChecked::After(seal.height.as_u64(), seal.time));
        self.held(Check::Seal, format!("closes block {} at {}, in epoch {}", seal.height, seal.time, seal.epoch));

        let records = questions::records_are_held(&dossier, &trusted, head.size);
        let records = records.map_err(at(Check::Signatures))?;
        self.held(Check::Signatures, signatures_found(&records));

        questions::chains_are_complete(&dossier, &trusted, &records, &seal.slots)
            .map_err(|failure| (Check::Completeness, failure.into()))?;
        self.held(Check::Completeness, completeness_found(&dossier));

        let replayed = questions::rules_give(&dossier, &records).map_err(at(Check::Rules))?;
        self.absent = replayed.absent.iter().cloned().collect();
        self.held(Check::Rules, format!("give exactly what was recorded, in all {} records", records.len()));

        let documents = questions::documents_are_recorded(&dossier, &records, bundle.files);
        let documents = documents.map_err(|failure| (Check::Documents, failure.into()))?;
        self.held(Check::Documents, documents_found(&documents));
        self.not_given = documents.not_given;

        let opened = questions::disclosures_open(&dossier, &replayed);
        let opened = opened.map_err(|failure| (Check::Disclosures, failure.into()))?;
        self.held(
            Check::Disclosures,
            match opened.len() {
                0 => "none was given".to_owned(),
                count => format!("{count} open commitments that are in force"),
            },
        );

        let grown = questions::log_has_grown(&dossier, &checkpoint, &term, bundle.since).map_err(at(Check::Since))?;
        self.held(
            Check::Since,
            match grown {
                None => "no older checkpoint was given".to_owned(),
                Some(TreeHead { size, root }) => format!("the log of {size} entries with root {root} has only grown"),
            },
        );
        self.account = Some(account::tell(&dossier.about.subject, &seal, &records, &replayed.states, &opened));
        Ok(())
    }
}

impl DossierReport {
    /// The report as a JSON object; fields are only ever added.
    pub fn to_json(&self) -> Object {
        let mut object = self.report.to_json();
        object.extend(self.subject.iter().map(|subject| ("subject".to_owned(), subject.as_str().into())));
        object.insert("absent".to_owned(), self.absent.iter().map(Subject::as_str).collect());
        object.extend(self.account.iter().map(|account| ("account".to_owned(), Value::Object(account.to_json()))));
        object
    }
}

impl fmt::Display for DossierReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.report.write_steps(f, Columns { number: 2, name: 14 })?;
        self.report.write_next(f)?;
        self.account.as_ref().map_or(Ok(()), |account| account.write_text(f))
    }
}

fn container_found(dossier: &Dossier<'_>) -> String {
    let (entries, slots) = (dossier.entries.len(), dossier.slots.len());
    format!("is a dossier of {}: {entries} entries, {slots} chains", dossier.about.subject)
}

fn epochs_found(epoch: u64) -> String {
    match epoch {
        0 => "no change: the validators are those of genesis".to_owned(),
        changes => format!("{changes} changes of validators, each signed by the ones before"),
    }
}

fn inclusion_found(dossier: &Dossier<'_>, head: &TreeHead) -> String {
    format!("{} entries are in the log of {} with root {}", dossier.entries.len(), head.size, head.root)
}

fn signatures_found(records: &SignedEntries) -> String {
    let signatures: usize = records.values().map(|signed| signed.record.file().signatures().len()).sum();
    format!("hold: {signatures} under {} records", records.len())
}

fn completeness_found(dossier: &Dossier<'_>) -> String {
    let subject = &dossier.about.subject;
    let own = dossier.slots.values().find(|slot| slot.subject == *subject);
    let count = own.map_or(0, |ProvenSlot { chain, .. }| chain.count);
    format!("nothing is left out: all {count} entries about {subject}, and all of {} chains", dossier.slots.len())
}

fn documents_found(Documents { given, not_given }: &Documents) -> String {
    let named: Vec<String> = given.iter().map(|(digest, places)| format!("{digest} is named as {places}")).collect();
    match (named.is_empty(), not_given.len()) {
        (true, _) => "none was given".to_owned(),
        (false, 0) => named.join("; "),
        (false, missing) => format!("{}; not given: {missing}", named.join("; ")),
    }
}
