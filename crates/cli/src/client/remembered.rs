//! Node, group and key as a person first typed them. Without a terminal none is kept or used.

use std::{collections::BTreeMap, fs, path::PathBuf};

use serde::{Deserialize, Serialize};

use crate::{args::Options, client::machine::Machine, files, problem::Problem};

/// What is remembered.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Remembered {
    /// The node.
    pub node: Option<String>,
    /// By the addresses of nodes: another one may be of another ledger.
    #[serde(default)]
    at: BTreeMap<String, Usual>,
}

/// What somebody works with at one node.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct Usual {
    /// The group.
    pub group: Option<String>,
    /// The file of the key.
    pub key: Option<String>,
}

fn path(machine: &Machine) -> Result<PathBuf, Problem> {
    Ok(machine.state()?.join("remembered.toml"))
}

impl Remembered {
    /// What is remembered for who types this.
    pub fn read(typed: &Options, machine: &Machine) -> Self {
        let read = || toml::from_str(&fs::read_to_string(path(machine).ok()?).ok()?).ok();
        typed.is_attended.then(read).flatten().unwrap_or_default()
    }

    /// What is usual at a node; a key is for one group, and so not for another that is named.
    pub fn at(&self, node: &str, group: Option<&str>) -> Usual {
        let usual = self.at.get(node).cloned().unwrap_or_default();
        if usual.is_for(group) { usual } else { Usual::default() }
    }

    /// Takes note of what was typed for a command that went well at `node`; gives the file if any of it is new.
    pub fn note(
        typed: &Options,
        (node, group): (&str, Option<&str>),
        machine: &Machine,
    ) -> Result<Option<PathBuf>, Problem> {
        let before = Self::read(typed, machine);
        let mut after = Self { node: before.node.clone().or_else(|| typed.node.clone()), at: before.at.clone() };
        let key = typed
            .key
            .as_deref()
            .and_then(|key| Some(fs::canonicalize(machine.path(key).ok()?).ok()?.to_str()?.to_owned()));
        if key.is_some() || typed.group.is_some() {
            let usual = after.at.entry(node.to_owned()).or_default();
            if usual.is_for(group) {
                *usual =
                    Usual { group: usual.group.take().or_else(|| typed.group.clone()), key: usual.key.take().or(key) };
            }
        }
        if after == before {
            return Ok(None);
        }
        files::make_folder(&machine.state()?)?;
        files::replace(&path(machine)?, toml::to_string(&after).unwrap_or_default().as_bytes())?;
        path(machine).map(Some)
    }
}

impl Usual {
    fn is_for(&self, group: Option<&str>) -> bool {
        group.zip(self.group.as_deref()).is_none_or(|(named, own)| named == own)
    }
}
