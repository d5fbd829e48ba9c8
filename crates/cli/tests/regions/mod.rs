//! Every region of a stopped node's folder, damaged one at a time, before what an operator has to find it.
//!
//! The store's own files are damaged in `crates/store/tests/all/regions.rs`.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use plenary_core::{hash::Digest, record::Name};
use plenary_node::{
    config::{Config, FILE_NAME},
    home::Home,
    operations::inspection::{Inspected, inspect},
    quietly,
};
use plenary_procedure::{
    state::IdentityField,
    values::{Pid, Text},
};
use plenary_vault::vault::{self, Person, Vault};

/// What of a folder holds nothing of the ledger: settings, the file that is locked, the last process, the socket for
/// orders, what the node has told, and how far it has looked for approvals, which it looks for anew if that is damaged.
/// Nor do the guests, the key for attestations, or where the vault was, which the node reads when it starts.
/// Beginnings of documents are none either: their bytes count once all are there.
const DEAD: [&str; 9] =
    ["node.toml", "guests", "keys/attest", "last-vault", "lock", "pid", "admin", "log", "dossiers/looked"];

/// Documents that are damaged; all are read alike.
const DOCUMENTS: usize = 10;

/// How long a region of such a file is; a journal is mostly zeros that nothing was written over yet.
fn region(name: &str) -> usize {
    match name.split('/').next() {
        Some("genesis") => 128,
        Some("keys") => 24,
        Some("journal") => 1_024,
        Some("dossiers" | "documents") => 65_536,
        Some("vault") => 16,
        _ => panic!("{name}: is it live? then it needs a row here"),
    }
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// Entrusts the node with a vault: it holds something of one person of the ledger, and has erased another.
fn entrust(home: &Home, [held, erased]: [&Pid; 2]) {
    fs::remove_dir_all(home.path().join("vault")).unwrap();
    let mut config = Config::read(home.path()).unwrap();
    config.vault.organization = Some(Text(Name::parse("tsb").unwrap()));
    home.write(&home.path().join(FILE_NAME), config.to_toml().as_bytes()).unwrap();
    let (vault, group) = (Vault::open(&home.path().join("vault")).unwrap(), Name::parse("fg-dlt").unwrap());
    let (fields, name) = (IdentityField::ALL.into(), IdentityField::Name);
    let disclosure = vault::commit(&group, held, name, "Nobody".to_owned()).unwrap();
    // The demonstration's commitments open with nothing, so this is the vault of a node that is behind.
    let commitments = BTreeMap::from([(name, Text(disclosure.commitment()))]);
    let person = Person { group: &group, pid: held, commitments: &commitments, erased: None };
    vault.import(&person, &[disclosure]).unwrap();
    vault.erase(&Person { pid: erased, erased: Some(&fields), ..person }).unwrap();
}

/// Damages each region in turn. It is found, or nothing of what the folder says is another.
pub(crate) fn check(folder: &Path, people: [&Pid; 2]) {
    let home = Home::new(folder);
    entrust(&home, people);
    let dossier = b"a dossier";
    let name = format!("fg-dlt.D9.1.{}.tar", Digest::of(dossier).to_hex());
    home.write(&folder.join("dossiers").join(name), dossier).unwrap();
    let sound = inspect(&home, &mut quietly).unwrap();
    assert!(sound.dossiers > 0 && sound.cosigned.is_some() && sound.store.records > 100, "{sound:?}");
    assert!(sound.documents.held.len() > 10 && sound.vault.as_ref().is_some_and(|vault| vault.len() == 1), "{sound:?}");

    let mut silent: BTreeMap<String, (usize, usize)> = BTreeMap::new();
    for path in files(folder) {
        let name = path.strip_prefix(folder).unwrap().to_str().unwrap().to_owned();
        let is_dead = ["data/", "documents/arriving/"].iter().any(|folder| name.starts_with(folder));
        if is_dead || DEAD.contains(&name.as_str()) {
            continue;
        }
        let kind = name.split('/').next().unwrap().to_owned();
        if kind == "documents" && silent.get(&kind).is_some_and(|(_, tried)| *tried == DOCUMENTS) {
            continue;
        }
        let bytes = fs::read(&path).unwrap();
        let used = bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1;
        for start in (0..used).step_by(region(&name)) {
            let place = (start + start / 7 % region(&name)).min(used - 1);
            let mut damaged = bytes.clone();
            damaged[place] ^= 1 << (start % 7);
            fs::write(&path, damaged).unwrap();
            let count = silent.entry(kind.clone()).or_default();
            count.1 += 1;
            if let Ok(found) = inspect(&home, &mut quietly) {
                assert!(is_as_before(&found, &sound), "{name} at {place}: {found:?}");
                count.0 += 1;
            }
        }
        fs::write(&path, bytes).unwrap();
    }
    assert_eq!(inspect(&home, &mut quietly).unwrap(), sound);
    for kind in ["genesis", "dossiers", "documents", "vault"] {
        assert_eq!(silent[kind].0, 0, "{silent:?}");
    }
    // A key's file has a comment and a check number; what the key is shows in the ledger.
    assert!(silent["keys"].0 < silent["keys"].1 / 4, "{silent:?}");
    // The journal of a node that has stopped is of blocks that the store has. Without its guard it is of no use.
    let bytes = fs::read(home.journal()).unwrap();
    fs::write(home.journal(), [vec![0; 8_192], bytes[8_192..].to_vec()].concat()).unwrap();
    assert!(inspect(&home, &mut quietly).is_err());
}

/// The guard has two places for the last head that was cosigned; without the one, the head before it counts.
fn is_as_before(found: &Inspected, sound: &Inspected) -> bool {
    let size = |inspected: &Inspected| inspected.cosigned.map(|head| head.size);
    size(found) <= size(sound) && Inspected { cosigned: sound.cosigned, ..found.clone() } == *sound
}
