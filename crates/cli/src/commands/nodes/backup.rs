//! `plenary backup`: makes, checks and restores backups of a node.

use std::path::Path;

use plenary_core::{Height, Name};
use plenary_node::{
    home::Home,
    operations::backup::{Backup, Contents},
};
use serde_json::json;

use crate::{
    args::{BackupVerb, Options},
    client::{machine::Machine, settings},
    commands::nodes::{keys, rebuild},
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text::quoted,
};

/// How many blocks are replayed between two messages on the progress.
const TALK_EVERY: u64 = 1_000;

/// Carries out a verb.
pub fn run(verb: &BackupVerb, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = Home::new(settings::home(options.home.as_deref(), machine)?);
    match verb {
        BackupVerb::Create { folder } => create(folder, &home, screen),
        BackupVerb::Verify { folder } => {
            let contents = Backup::at(folder).verify(&mut |height| tell(height, screen))?;
            screen.show("VERIFIED   every record, rule, signature and root, from the genesis line on")?;
            show(&contents, screen)?;
            screen.say(
                "not checked: whether this is your ledger, and how recent it is; compare both with another node\n\
                 not checked: the settings, which nobody signs",
            );
            screen.done(&format!("plenary backup restore {} --home NEW-FOLDER", quoted(folder)))
        }
        BackupVerb::Restore { folder } => restore(folder, &home, screen),
    }
}

fn create(folder: &Path, home: &Home, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    Backup::at(folder).create(home, &mut |now| rebuild::tell(now, screen))?;
    screen.show(&folder.display().to_string())?;
    screen.json(&json!({ "backup": folder.display().to_string() }))?;
    screen.say("it holds the ledger and the settings; no key, no journal, no document and no vault");
    screen.done(&format!("plenary backup verify {}", quoted(folder)))
}

fn restore(folder: &Path, home: &Home, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let backup = Backup::at(folder);
    let contents = backup.restore(home, &keys::new_keys()?, &mut |height| tell(height, screen))?;
    show(&contents, screen)?;
    let config = backup.config()?;
    let organization = contents.organization.or_else(|| config.vault.organization.as_ref().map(|own| own.0.clone()));
    let named = Name::parse(&config.name).zip(organization);
    let entrusted = named.map(|(name, organization)| keys::entrust(home, &name, &organization)).transpose()?;
    let home = home.path().display();
    screen.say(
        "this node has new keys, since nobody can know what the old ones have signed\n\
         the others let it in once these are published; it votes once the validators are changed",
    );
    if let Some(form) = entrusted {
        screen.say(&format!("later, plenary key entrust {} lets the node attest documents again", quoted(&form)));
    }
    if config.vault.organization.is_some() {
        screen.say(&format!(
            "its vault is in no backup: before it starts, make one, or take [vault] out of {home}/node.toml"
        ));
    }
    screen.done(&format!(
        "plenary validators prepare --home {} --out keys.toml --node URL    (of another node)",
        quoted(home.to_string())
    ))
}

/// Says from time to time how far a replay is.
pub(super) fn tell(height: Height, screen: &mut Screen<'_>) {
    if height.as_u64().is_multiple_of(TALK_EVERY) {
        screen.say(&format!("  replayed to block {height}"));
    }
}

fn show(contents: &Contents, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let Contents { ledger, height, log, signed, organization: _ } = contents;
    let head = signed.map_or_else(
        || "none yet".to_owned(),
        |head| format!("{} entries, which a quorum of the validators signed", head.size),
    );
    screen.show(&format!(
        "ledger     {ledger}\nblock      {height}\nlog        {} entries, {}\nhead       {head}",
        log.size, log.root
    ))?;
    screen.json(&json!({
        "ledger": ledger.to_string(),
        "height": height.as_u64(),
        "size": log.size,
        "root": log.root.to_string(),
        "signed_size": signed.map(|head| head.size),
    }))
}
