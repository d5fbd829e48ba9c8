//! The founders' registrations: the records that put the keys of who runs the first validators on the ledger.
//!
//! Without its key on the ledger, an organisation can neither sign a change of the
//! validators nor publish new keys for one. The genesis line names its node's keys alone,
//! so the secretariat registers each founder as soon as the ledger runs.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use plenary_core::{Genesis, MemberKey, Name};
use serde_json::json;

use crate::{client::keyfile, exit::Exit, files::write_into, problem::Problem, screen::Screen, text::quoted};

/// Writes a form of `organization.register` for each organisation that runs a validator and has no key yet.
pub fn write(genesis: &Genesis, keys: &[PathBuf], out: &Path, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let keys: BTreeMap<&str, &PathBuf> =
        keys.iter().filter_map(|path| Some((path.file_stem()?.to_str()?, path))).collect();
    let mut forms = BTreeMap::new();
    for organization in genesis.validators.iter().map(|validator| &validator.organization) {
        // The genesis line has the keys of the parent group and the secretariat.
        if genesis.authorities.iter().any(|authority| authority.who == *organization) {
            continue;
        }
        let path = keys.get(organization.as_str()).ok_or_else(|| {
            let remedy = format!("ask {organization} for it: plenary key new --file {organization} writes it");
            Problem::not_found(format!("{organization}.pub is not among the keys"), remedy)
        })?;
        forms.insert(format!("{organization}.toml"), form(organization, &keyfile::read_public(path)?));
    }
    for (name, form) in &forms {
        write_into(out, name, form.as_bytes())?;
        screen.show(&out.join(name).display().to_string())?;
    }
    screen.json(&json!({ "forms": forms.keys().map(|name| out.join(name)).collect::<Vec<_>>() }))?;
    screen.say("write the name, the country and the category of each organisation into its form");
    screen.say("once all are registered, they put the newest rules in force: plenary network edition writes that form");
    screen.next(&format!("plenary organization register {}/FORM --key SECRETARIAT    (each)", quoted(out)));
    Ok(Exit::Done)
}

/// The form of one organisation; what nobody but a person knows is left empty, and refused until it is filled in.
fn form(organization: &Name, key: &MemberKey) -> String {
    format!(
        "id = \"{organization}\"\n\
         title = \"\"       # its name\n\
         country = \"\"     # two letters, such as CH\n\
         category = \"\"    # member-state, sector-member, associate, academia, non-member, standards-body or itu\n\
         key = \"{key}\"\n"
    )
}
