//! The maintenance of the vault that a node is entrusted with: what the ledger has erased or
//! replaced of a person is destroyed here, and the ledger is told of what was erased.
//!
//! The ledger says what is asked, the vault what it holds, and the records
//! what was acknowledged; nothing else is kept. A node that was stopped between
//! any two of these looks again when it is started, and goes on from there.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::PathBuf,
    sync::Arc,
    time::Duration,
};

use plenary_core::{Digest, Moment, Name, Outcome, Record, RecordEntry, RecordFile, Subject, VerifiedRecord};
use plenary_procedure::{
    execute::Base as _,
    people::erasure::ErasureAcknowledge,
    record::RecordType,
    state::{Destroyed, Erasure, Participant},
    values::{Pid, Text},
};
use plenary_rpc::view::{Submission, View as LedgerView};
use plenary_store::{Error as StoreError, View};
use plenary_vault::{
    error::VaultError,
    vault::{People, Person, Vault},
};
use thiserror::Error;
use tokio::{sync::watch, task, time::sleep};
use tracing::{error, info, warn};

use crate::{
    attestor::{self, Attestor},
    config::{Config, VaultConfig},
    error::NodeError,
    home::{Home, HomeError, keyfile},
    shared::Shared,
    states::state,
};

/// How often the ledger and the vault are compared.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// Subjects or links of a chain that are read at once.
const PAGE: usize = 500;

/// A person, by group and pid.
pub(crate) type PersonId = (Name, Pid);

/// Why the vault cannot be looked after.
#[derive(Debug, Error)]
enum VaultMaintenanceError {
    #[error(transparent)]
    Vault(#[from] VaultError),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error("the stored ledger is unsound: {0}")]
    Unsound(&'static str),
}

/// An acknowledgement that the ledger waits for.
#[derive(Clone, Debug)]
struct PendingAcknowledgement {
    person_id: PersonId,
    request: Digest,
    requested: Moment,
    destroyed: BTreeSet<Destroyed>,
}

/// An acknowledgement that was signed, and why the ledger did not take it.
struct SignedAcknowledgement {
    record: VerifiedRecord,
    refusal: Option<&'static str>,
}

/// A vault, and the node and the organisation that answer for it.
pub(crate) struct EntrustedVault {
    vault: Vault,
    /// This node, as the ledger is told.
    node: Name,
    attestor: Attestor,
}

impl EntrustedVault {
    /// Opens the vault that the node is entrusted with, if any; the key in `keys/attest` acknowledges.
    pub(crate) fn open(home: &Home, config: &Config) -> Result<Option<Self>, NodeError> {
        let entrusted = config.vault.organization.clone().zip(folder(home, &config.vault)?);
        let Some((Text(organization), folder)) = entrusted else { return Ok(None) };
        let key = keyfile::read(&home.key("attest")).map_err(HomeError::from)?;
        let node = Name::parse(&config.name).ok_or_else(|| NodeError::Nameless(config.name.clone()))?;
        let is_new = !Vault::lies_in(&folder);
        let vault = Vault::open(&folder)?;
        vault.check_writable()?;
        if is_new {
            // Erasures are acknowledged from this one, whatever another holds.
            warn!(vault = %folder.display(), "an empty vault is begun; if there is one already, correct vault.folder");
        }
        let place = config.vault.folder.as_os_str().as_encoded_bytes();
        if fs::read(home.last_vault()).ok().as_deref() != Some(place) {
            home.write(&home.last_vault(), place)?;
        }
        info!(vault = %folder.display(), %organization, "this node is entrusted with a vault");
        Ok(Some(Self { vault, node, attestor: Attestor { organization, key } }))
    }
}

/// The folder of the node's vault, if it is entrusted with one.
///
/// A node that has had a vault begins no other by itself: with a disk that is not mounted, or a mistyped folder, it
/// would acknowledge erasures from an empty one while the names are still held.
pub(crate) fn folder(home: &Home, config: &VaultConfig) -> Result<Option<PathBuf>, NodeError> {
    if config.organization.is_none() {
        return Ok(None);
    }
    let (folder, note) = (home.path().join(&config.folder), home.last_vault());
    if Vault::lies_in(&folder) || !note.exists() {
        return Ok(Some(folder));
    }
    let last = fs::read(&note).map_err(|error| HomeError::Io { path: note.clone(), error })?;
    Err(NodeError::VaultGone { folder, last: home.path().join(&*String::from_utf8_lossy(&last)), note })
}

/// The task that looks after a node's vault.
pub(crate) struct VaultMaintenance {
    entrusted: EntrustedVault,
    shared: Arc<Shared>,
    /// The way into the ledger.
    view: Arc<dyn LedgerView>,
    /// How much of the log was read; none before the first look.
    read: Option<u64>,
    /// What the vault held at the last look.
    held: People,
    /// The people about whom something is still to be done.
    open: BTreeSet<PersonId>,
    /// The acknowledgements that were sent, by request.
    signed: BTreeMap<Digest, SignedAcknowledgement>,
}

impl VaultMaintenance {
    /// Nothing was looked at yet.
    pub(crate) fn new(entrusted: EntrustedVault, shared: Arc<Shared>, view: Arc<dyn LedgerView>) -> Self {
        let (held, open, signed) = (People::new(), BTreeSet::new(), BTreeMap::new());
        Self { entrusted, shared, view, read: None, held, open, signed }
    }

    /// Looks after the vault until it is told to stop.
    pub(crate) async fn run(mut self, mut stop: watch::Receiver<bool>) {
        let mut last_error = String::new();
        loop {
            let looking = task::spawn_blocking(move || {
                let found = self.look();
                (self, found)
            });
            let Ok((maintenance, (due, errors))) = looking.await else {
                error!("the vault is looked after no more; start the node again");
                return;
            };
            self = maintenance;
            for due in due {
                self.acknowledge(&due).await;
            }
            // Said once, and again when it changes.
            let error = errors.join("; ");
            if !error.is_empty() && error != last_error {
                error!(%error, "the vault cannot be looked after");
            }
            last_error = error;
            tokio::select! {
                _ = stop.wait_for(|stop| *stop) => return,
                () = sleep(LOOK_EVERY) => {}
            }
        }
    }

    /// Destroys what is to be destroyed; gives what is to be acknowledged, and what went wrong.
    fn look(&mut self) -> (Vec<PendingAcknowledgement>, Vec<String>) {
        let (mut due, mut errors) = (Vec::new(), Vec::new());
        match self.concerned() {
            Ok(concerned) => self.open.extend(concerned),
            Err(error) => errors.push(error.to_string()),
        }
        // What is wrong with one person's files does not hold up the others.
        for person_id in std::mem::take(&mut self.open) {
            match self.settle(&person_id) {
                Ok(None) => continue,
                Ok(Some(one)) => due.push(one),
                Err(error) => errors.push(error.to_string()),
            }
            self.open.insert(person_id);
        }
        (due, errors)
    }

    /// The people that the ledger or an import into the vault has brought up since the last look.
    fn concerned(&mut self) -> Result<BTreeSet<PersonId>, VaultMaintenanceError> {
        let view = self.shared.store.view()?;
        let mut concerned = match self.read {
            // Everybody of whom anything was ever asked to be erased.
            None => people(&view, |subject| subject.as_str().ends_with("/erasure"))?,
            Some(from) => changed(&view, from)?,
        };
        let held = self.entrusted.vault.people()?;
        let is_new = |(person_id, files): &(&PersonId, &BTreeSet<String>)| self.held.get(*person_id) != Some(*files);
        concerned.extend(held.iter().filter(is_new).map(|(person_id, _)| person_id.clone()));
        self.read = Some(view.head().log.size);
        self.held = held;
        Ok(concerned)
    }

    /// Destroys what the ledger has erased or replaced of a person; an acknowledgement, if one is due.
    fn settle(&mut self, person_id: &PersonId) -> Result<Option<PendingAcknowledgement>, VaultMaintenanceError> {
        let (group, pid) = person_id;
        let view = self.shared.store.view()?;
        let path = format!("{group}/participant/{pid}");
        // The person may have been imported with the help of a node that was ahead of this one.
        let Some(participant) = state::<Participant>(&view, &path)? else { return Ok(None) };
        let erasure = state::<Erasure>(&view, &format!("{path}/erasure"))?;
        let erased = erasure.as_ref().map(|erasure| &erasure.fields);
        let person = Person { group, pid, commitments: &participant.commitments, erased };
        let is_held = self.held.contains_key(person_id);
        let destroyed = if erased.is_some() { self.entrusted.vault.erase(&person)? } else { BTreeSet::new() };
        if is_held && self.entrusted.vault.forget(&person, &replaced(&view, person_id, &participant)?)? {
            info!(participant = %path, "what a correction replaced is destroyed");
        }
        let Some(erasure) = erasure else { return Ok(None) };
        let (request, by) = (erasure.request.0, &self.entrusted.attestor.organization);
        if is_held && !self.signed.contains_key(&request) {
            info!(participant = %path, %request, "what the ledger erased is destroyed");
        }
        // A node that held nothing speaks only if no other node of the organisation has.
        let has_said = |node: &Name| *node == self.entrusted.node || destroyed.is_empty();
        let is_done = erasure.acknowledged.iter().any(|done| done.by.0 == *by && has_said(&done.node.0));
        if is_done || !erasure.holders.contains(&Text(by.clone())) {
            if self.signed.remove(&request).is_some() {
                info!(participant = %path, %request, "the erasure is acknowledged");
            }
            return Ok(None);
        }
        Ok(Some(PendingAcknowledgement {
            person_id: person_id.clone(),
            request,
            requested: erasure.requested.0,
            destroyed,
        }))
    }

    /// Sends the acknowledgement in, once more if it is not in a block yet.
    async fn acknowledge(&mut self, due: &PendingAcknowledgement) {
        let before = self.signed.remove(&due.request);
        let told = before.as_ref().and_then(|signed| signed.refusal);
        let is_good = |signed: &SignedAcknowledgement| {
            signed.refusal.is_none() && attestor::now(&self.shared) < signed.record.file().record().expires
        };
        let record = match before.filter(is_good) {
            Some(signed) => Some(signed.record),
            None => self.sign(due),
        };
        let Some(record) = record else {
            error!(request = %due.request, "the acknowledgement cannot be signed");
            return;
        };
        let refusal = match self.view.submit(record.clone()).await {
            Ok(Submission::Refused(refusal)) => {
                if told != Some(refusal.reason()) {
                    let (pid, remedy) = (&due.person_id.1, refusal.remedy());
                    warn!(participant = %pid, %refusal, remedy, "the ledger does not take the acknowledgement");
                }
                Some(refusal.reason())
            }
            // It is in a block soon, or cannot be taken now: either shows at the next look.
            Ok(Submission::Final { .. } | Submission::Pending | Submission::Unknown) | Err(_) => None,
        };
        self.signed.insert(due.request, SignedAcknowledgement { record, refusal });
    }

    fn sign(&self, due: &PendingAcknowledgement) -> Option<VerifiedRecord> {
        let (group, pid) = &due.person_id;
        let acknowledge = ErasureAcknowledge {
            participant: Text(pid.clone()),
            request: Text(due.request),
            node: Text(self.entrusted.node.clone()),
            destroyed: due.destroyed.iter().copied().collect(),
        };
        let about = (group, RecordType::ERASURE_ACKNOWLEDGE);
        self.entrusted.attestor.sign(&self.shared, about, due.requested, &acknowledge)
    }
}

/// The people that these subjects are about.
pub(crate) fn people(view: &View<'_>, is_one: impl Fn(&Subject) -> bool) -> Result<BTreeSet<PersonId>, StoreError> {
    let (mut found, mut from) = (BTreeSet::new(), None);
    loop {
        let page = view.subjects("", from.as_ref(), PAGE)?;
        found.extend(page.items.iter().filter(|subject| is_one(subject)).filter_map(person_id));
        match page.next {
            Some(next) => from = Some(next),
            None => return Ok(found),
        }
    }
}

/// The people that the entries from `from` on are about.
fn changed(view: &View<'_>, mut from: u64) -> Result<BTreeSet<PersonId>, VaultMaintenanceError> {
    let mut found = BTreeSet::new();
    loop {
        let page = view.entries(from..view.head().log.size)?;
        // What is no record's entry is a seal.
        for entry in page.entries.iter().filter_map(|entry| RecordEntry::split(entry)) {
            let subjects =
                Outcome::subjects_of(entry.outcome).map_err(|_| VaultMaintenanceError::Unsound("an outcome"))?;
            found.extend(subjects.iter().filter_map(person_id));
        }
        match page.next {
            Some(next) => from = next,
            None => return Ok(found),
        }
    }
}

/// The person that a subject is about, if it is an enrolment or its erasure.
fn person_id(subject: &Subject) -> Option<PersonId> {
    let (group, rest) = subject.as_str().split_once("/participant/")?;
    let pid = rest.split('/').next().and_then(Pid::parse)?;
    Some((Name::parse(group)?, pid))
}

/// The commitments of a person that were recorded once and are in force no more.
fn replaced(
    view: &View<'_>,
    (group, pid): &PersonId,
    participant: &Participant,
) -> Result<BTreeSet<Digest>, VaultMaintenanceError> {
    let subject =
        Subject::parse(&format!("{group}/participant/{pid}")).ok_or(VaultMaintenanceError::Unsound("a subject"))?;
    let (mut found, mut from) = (BTreeSet::new(), 0);
    loop {
        let page = view.chain(&subject, from, PAGE)?;
        for link in &page.items {
            let entry = view.entry(link.index)?.ok_or(VaultMaintenanceError::Unsound("an entry is missing"))?;
            let file = RecordEntry::split(&entry).and_then(|entry| RecordFile::parse(entry.file).ok());
            found.extend(commitments(file.ok_or(VaultMaintenanceError::Unsound("a record"))?.record(), pid));
        }
        match page.next {
            Some(next) => from = next.position,
            None => break,
        }
    }
    for commitment in participant.commitments.values() {
        found.remove(&commitment.0);
    }
    Ok(found)
}

/// What a record commits this person's fields to, if it is of a type that does.
fn commitments(record: &Record, pid: &Pid) -> Vec<Digest> {
    let named = match RecordType::parse(&record.record_type) {
        Some(RecordType::PARTICIPANT_ENROLL | RecordType::PARTICIPANT_JOIN) => record.body.get("pid"),
        Some(RecordType::PARTICIPANT_RECTIFY) => record.body.get("participant"),
        Some(_) | None => None,
    };
    let is_theirs = named.and_then(|named| named.as_str()) == Some(pid.as_name().as_str());
    let fields = record.body.get("commitments").filter(|_| is_theirs).and_then(|fields| fields.as_object());
    fields.into_iter().flat_map(|fields| fields.values()).filter_map(|value| Digest::parse(value.as_str()?)).collect()
}
