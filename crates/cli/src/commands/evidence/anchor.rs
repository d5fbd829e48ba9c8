//! `plenary anchor`: the ledgers that the person at the keyboard trusts.

use std::fs;

use plenary_core::Checkpoint;
use serde_json::{Value, json};

use crate::{
    args::AnchorVerb,
    client::{
        anchors::{path, paths, read, spelled},
        machine::Machine,
        session::Session,
    },
    commands::verify::known_heads::KnownHeads,
    exit::Exit,
    files::{make_folder, replace},
    problem::Problem,
    screen::Screen,
};

/// Carries out a verb.
pub fn run(verb: &AnchorVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let machine = session.machine;
    match verb {
        AnchorVerb::Add { name, anchor } => add(name, anchor, machine, screen),
        AnchorVerb::List => list(machine, screen),
        AnchorVerb::Show { name } => show(name, machine, screen),
        AnchorVerb::Remove { name } => remove(name, machine, screen),
    }
}

fn add(name: &str, anchor: &str, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let path = path(name, machine)?;
    let anchor = match spelled(anchor)? {
        Some(anchor) => anchor,
        None => read(&machine.path(anchor)?)?,
    };
    match read(&path) {
        Ok(there) if there != anchor => return Err(Problem::FileExists { path }),
        Ok(_) => {}
        Err(Problem::FileMissing { .. }) => {
            let folder = path.parent().unwrap_or(&path);
            make_folder(folder)?;
            replace(&path, format!("{anchor}\n").as_bytes())?;
        }
        Err(problem) => return Err(problem),
    }
    screen.json(&json!({ "name": name, "anchor": anchor.to_string() }))?;
    screen.show(&format!("trusted    {name}: {anchor}"))?;
    screen.done("plenary verify ledger")
}

fn list(machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut rows = Vec::new();
    for path in paths(machine)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        rows.push((name, read(&path)?));
    }
    let lines: String = rows.iter().map(|(name, anchor)| format!("{name:<24} {anchor}\n")).collect();
    screen.show(&lines)?;
    screen.json(&rows.iter().map(|(name, it)| json!({ "name": name, "anchor": it.to_string() })).collect::<Value>())?;
    screen.done(
        match rows.first() {
            Some((name, _)) => format!("plenary anchor show {name}"),
            None => "plenary anchor add NAME sha256:…    (with the ledger's name from a printed circular)".to_owned(),
        }
        .as_str(),
    )
}

fn show(name: &str, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let anchor = read(&path(name, machine)?)?;
    let kept = KnownHeads::of(anchor, machine).kept()?;
    let seen = kept.as_ref().and_then(|text| Checkpoint::parse(text).ok());
    let head = seen.as_ref().map_or_else(
        || if kept.is_some() { "one whose file is damaged" } else { "none yet" }.to_owned(),
        |seen| format!("{} entries of {}, {}", seen.head.size, seen.origin, seen.head.root),
    );
    screen.show(&format!("name       {name}\nanchor     {anchor}\nhead seen  {head}"))?;
    screen.json(&json!({
        "name": name,
        "anchor": anchor.to_string(),
        "checkpoint": seen.map(|seen| seen.to_string()),
    }))?;
    screen.done("plenary verify ledger")
}

fn remove(name: &str, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let path = path(name, machine)?;
    fs::remove_file(&path).map_err(|error| Problem::file(&path, error))?;
    screen.show(&format!("removed    {name}, which is trusted no longer"))?;
    screen.json(&json!({ "removed": name }))?;
    screen.done("plenary anchor list")
}
