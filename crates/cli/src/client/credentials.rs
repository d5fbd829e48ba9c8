//! What a node needs to know of a reader if it answers members alone: a name, and a signature by their key.

use std::path::PathBuf;

use plenary_core::Name;
use plenary_procedure::values::Pid;
use plenary_rpc::challenge;

use crate::{
    client::{keyfile::KeyFile, machine::Machine, settings::Settings},
    problem::Problem,
};

/// The person or organisation at this keyboard, and their key.
#[derive(Clone, Debug, Default)]
pub struct Credentials {
    key: Option<PathBuf>,
    /// The home folder, if there is one.
    home: Option<PathBuf>,
    group: Option<Name>,
    who: Option<Name>,
    may_ask: bool,
}

impl Credentials {
    /// The credentials that the settings name.
    pub fn of(settings: &Settings, machine: &Machine) -> Self {
        let Settings { key, group, who, may_ask, .. } = settings.clone();
        Self { key, home: machine.home().ok(), group, who, may_ask }
    }

    /// The key that signs: the one that the settings name, or the first of the usual ones in `~/.ssh`.
    pub fn key(&self) -> Result<KeyFile, Problem> {
        if let Some(path) = &self.key {
            return KeyFile::open(path);
        }
        let folder = self.home.as_ref().ok_or(Problem::NoHome)?.join(".ssh");
        let of_group = self.group.as_ref().map(|group| format!("plenary_{group}_ed25519"));
        let names = of_group.into_iter().chain(["plenary_ed25519".to_owned(), "id_ed25519".to_owned()]);
        // One that is out of reach is still the one that is meant.
        let mut paths = names.map(|name| folder.join(name));
        let meant = paths.find(|path| path.symlink_metadata().is_ok());
        KeyFile::open(&meant.unwrap_or_else(|| folder.join("id_ed25519")))
    }

    /// The reader's name as a node expects it: an organisation, or a pid with its group. None if the settings name
    /// nobody.
    pub fn reader(&self) -> Option<String> {
        let who = self.who.as_ref()?;
        match Pid::parse(who.as_str()) {
            Some(_) => Some(format!("{}/{who}", self.group.as_ref()?)),
            None => Some(who.to_string()),
        }
    }

    /// Signs the text that a node gives for one request, and gives the header that the request must carry.
    pub fn sign(&self, key: &KeyFile, text: &str) -> Result<String, Problem> {
        let armour = key.sign_for(challenge::NAMESPACE, text.as_bytes(), self.may_ask)?;
        Ok(challenge::authorization(text, &armour))
    }
}
