//! The office of one node: the ledger, the vault if it has one, and a folder.

use std::{
    collections::BTreeMap,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use plenary_core::{Disclosure, Name};
use plenary_procedure::{
    state::{Group, IdentityField, Participant},
    values::Pid,
};
use plenary_rpc::{reader::Reader, view::View};
use plenary_vault::{
    error::VaultError,
    vault::{Person, Vault},
};

use crate::error::OfficeError;

/// What the node's operator says.
#[derive(Clone, Debug)]
pub struct Settings {
    /// Where the office keeps its files; it is made with the first.
    pub folder: PathBuf,
    /// Where people reach this node, such as `https://ledger.example.org`.
    pub origin: String,
    /// Where they reach the nodes of other organisations, by the ids of those.
    pub sites: BTreeMap<String, String>,
    /// Whose vault this node has.
    pub organization: Option<Name>,
    /// Whose validators may copy it.
    pub shared_with: Option<Name>,
    /// Whether this node sends mail.
    pub sends_mail: bool,
}

/// The office of one node.
pub struct Office {
    /// What its operator says.
    pub settings: Settings,
    pub(crate) view: Arc<dyn View>,
    pub(crate) vault: Option<Vault>,
    changing: Mutex<()>,
}

impl Office {
    /// Nothing is read or written yet.
    pub fn new(view: Arc<dyn View>, vault: Option<Vault>, settings: Settings) -> Self {
        Self { settings, view, vault, changing: Mutex::default() }
    }

    /// Whether this node has a vault.
    pub const fn has_vault(&self) -> bool {
        self.vault.is_some()
    }

    /// What opens a field of somebody's identity, if the vault holds it and the ledger still commits to it.
    pub fn disclose(&self, group: &Name, pid: &Pid, field: IdentityField) -> Result<Option<Disclosure>, OfficeError> {
        let (Some(vault), Some(participant)) = (&self.vault, self.participant(group, pid)?) else { return Ok(None) };
        // An erasure takes the commitment away, before the vault has heard of it.
        match vault.disclose(&Person { group, pid, commitments: &participant.commitments, erased: None }, &[field]) {
            Ok(mut found) => Ok(found.pop()),
            Err(
                VaultError::NotHeld { .. }
                | VaultError::NotCommitted { .. }
                | VaultError::Erased { .. }
                | VaultError::Commitment(_),
            ) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// Gives the vault those of these lines that open what the ledger commits to; whether all of them do.
    pub fn import(&self, lines: &[String]) -> Result<bool, OfficeError> {
        let mut disclosures = disclosures(lines)?;
        let Some((group, pid)) =
            disclosures.first().and_then(|it| Some((it.group().clone(), Pid::parse(it.pid().as_str())?)))
        else {
            return Ok(lines.is_empty());
        };
        let (Some(vault), Some(participant)) = (&self.vault, self.participant(&group, &pid)?) else { return Ok(false) };
        let person = Person { group: &group, pid: &pid, commitments: &participant.commitments, erased: None };
        disclosures.retain(|it| person.check(it).is_ok());
        if !disclosures.is_empty() {
            vault.import(&person, &disclosures)?;
        }
        Ok(disclosures.len() == lines.len())
    }

    pub(crate) fn reader(&self) -> Reader<'_> {
        Reader::new(&*self.view)
    }

    pub(crate) fn group(&self, group: &Name) -> Result<Group, OfficeError> {
        self.reader()
            .state(&format!("{group}/group"))?
            .ok_or_else(|| OfficeError::refused(format!("this node knows no group {group}"), "try again later"))
    }

    pub(crate) fn participant(&self, group: &Name, pid: &Pid) -> Result<Option<Participant>, OfficeError> {
        Ok(self.reader().state(&format!("{group}/participant/{pid}"))?)
    }

    /// Held from reading a file until it is written again.
    pub(crate) fn lock(&self) -> MutexGuard<'_, ()> {
        self.changing.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Reads disclosures, whose line ends a form may have taken away.
pub(crate) fn disclosures(lines: &[String]) -> Result<Vec<Disclosure>, OfficeError> {
    let read = |line: &String| Disclosure::read_line(format!("{}\n", line.trim_end()).as_bytes());
    lines
        .iter()
        .map(read)
        .collect::<Result<_, _>>()
        .map_err(|_| OfficeError::refused("the personal data cannot be read", "fill in the form again"))
}

pub(crate) fn line(disclosure: &Disclosure) -> Result<String, OfficeError> {
    Ok(String::from_utf8_lossy_owned(disclosure.to_line().map_err(VaultError::Commitment)?))
}
