//! `plenary verify home`: checks all that the folder of a stopped node holds, and compares it with the ledger.
//!
//! Documents are named by their digests, and people by their pseudonyms; no value of a vault is shown.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

use plenary_core::{Digest, Subject};
use plenary_node::{
    home::Home,
    operations::inspection::{Inspected, InspectedDocuments, inspect},
};
use plenary_procedure::state::IdentityField;
use plenary_vault::vault::Holding;
use serde_json::{Value, json};

use crate::{
    commands::nodes::{rebuild, start},
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// Names that are shown of each kind; JSON has them all.
const SHOWN_MAX: usize = 10;

/// Checks the folder; damage is reported in the words of the node.
pub fn run(folder: &Path, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let found = inspect(&Home::new(folder), &mut |now| rebuild::tell(now, screen)).map_err(Problem::from)?;
    let Inspected { ledger, store, journal, cosigned, dossiers, documents, vault } = found;
    let journal = journal.map_or_else(|| "none: this node has no seat".to_owned(), |count| format!("{count} entries"));
    let cosigned = cosigned.map_or_else(|| "no head yet".to_owned(), |head| format!("a head of {} entries", head.size));
    screen.show(&format!(
        "SOUND      {}\n\n  ledger      {ledger}\n  store       {} blocks, {} entries, {} records, {} subjects, {} \
         checkpoints\n  journal     {journal}\n  cosigned    {cosigned}\n  dossiers    {dossiers} of approvals\n{}{}  \
         not judged  whether the records follow the rules: plenary verify ledger does it\n",
        folder.display(),
        store.blocks,
        store.entries,
        store.records,
        store.subjects,
        store.checkpoints,
        describe_documents(&documents),
        describe_vault(vault.as_ref())
    ))?;
    screen.json(&json!({
        "blocks": store.blocks, "checkpoints": store.checkpoints, "documents": documents_as_json(&documents),
        "dossiers": dossiers, "entries": store.entries, "ledger": ledger.to_string(), "records": store.records,
        "subjects": store.subjects, "vault": vault.as_ref().map(vault_as_json),
    }))?;
    screen.done(&start::command(&Home::new(folder)))
}

fn describe_documents(InspectedDocuments { held, missing, erased, unnamed, begun }: &InspectedDocuments) -> String {
    let mut told = format!("  documents   {} that the ledger names, as their digests say\n", held.len());
    for (digests, label, what) in [
        (missing, "missing", "that the ledger names; the node copies what is not too large for it once it runs"),
        (begun, "begun", "of which a part is here; the node goes on with them"),
        (erased, "erased", "by the ledger and still here; the node destroys them 14 days after that"),
        (unnamed, "unnamed", "that no record names; the node destroys them when none comes"),
    ] {
        if !digests.is_empty() {
            told.push_str(&format!("  {label:<11} {} {what}\n", digests.len()));
            told.push_str(&listed(&digests.iter().map(Digest::to_string).collect::<Vec<_>>()));
        }
    }
    told
}

fn describe_vault(vault: Option<&BTreeMap<Subject, Holding>>) -> String {
    let Some(people) = vault else { return "  vault       none\n".to_owned() };
    let open: usize = people.values().map(|holding| holding.open.len()).sum();
    let idle = people.iter().filter(|(_, holding)| !holding.idle.is_empty());
    let idle: Vec<String> = idle.map(|(who, holding)| format!("{who}: {}", words(&holding.idle).join(", "))).collect();
    let locked = people.values().flat_map(|holding| &holding.locked);
    let locked: Vec<String> = locked.map(|path| path.display().to_string()).collect();
    let mut told =
        format!("  vault       {open} values that open commitments in force; participants: {}\n", people.len());
    for (names, label, what) in [
        (idle, "idle", "people with values that open none; the node destroys what was replaced or erased"),
        (locked, "locked", "files that no key opens; import these people again"),
    ] {
        if !names.is_empty() {
            told.push_str(&format!("  {label:<11} {} {what}\n", names.len()));
            told.push_str(&listed(&names));
        }
    }
    told
}

/// The first of these, on a line each.
fn listed(names: &[String]) -> String {
    let mut lines: String = names.iter().take(SHOWN_MAX).map(|name| format!("              {name}\n")).collect();
    let more = names.len().saturating_sub(SHOWN_MAX);
    if more > 0 {
        lines.push_str(&format!("              and {more} more, which --json names\n"));
    }
    lines
}

fn documents_as_json(InspectedDocuments { held, missing, erased, unnamed, begun }: &InspectedDocuments) -> Value {
    let names = |digests: &BTreeSet<Digest>| digests.iter().map(Digest::to_string).collect::<Vec<_>>();
    json!({
        "begun": names(begun), "erased": names(erased), "held": held.len(), "missing": names(missing),
        "unnamed": names(unnamed),
    })
}

fn vault_as_json(people: &BTreeMap<Subject, Holding>) -> Value {
    let person = |(person, holding): (&Subject, &Holding)| {
        json!({
            "idle": words(&holding.idle), "locked": holding.locked, "opens": words(&holding.open),
            "participant": person.as_str(),
        })
    };
    people.iter().map(person).collect()
}

fn words(fields: &BTreeSet<IdentityField>) -> Vec<&'static str> {
    fields.iter().map(|field| field.as_str()).collect()
}
