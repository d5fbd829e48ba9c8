//! A backup is made while the node runs, checked, and made a node of that can contradict nobody.

use std::{
    ffi::OsString,
    fs,
    ops::ControlFlow,
    os::unix::fs::{PermissionsExt as _, symlink},
    path::Path,
    process::Command,
    thread,
};

use plenary_node::{
    home::{Home, Keys},
    operations::backup::Backup,
};
use plenary_tests::documents;

use crate::machine::Machine;

const OPERATIONS: &str = include_str!("../../../../docs/operations.md");

/// One byte of so many is damaged, each in a backup of its own: less than a signature has.
const STEP: usize = 61;

/// Up to where two files are the same.
fn common(one: &[u8], other: &[u8]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// What is in a folder.
fn names(folder: &Path) -> Vec<OsString> {
    let mut names: Vec<_> = fs::read_dir(folder).unwrap().map(|it| it.unwrap().file_name()).collect();
    names.sort();
    names
}

/// The public halves of all keys in a home.
fn keys(home: &Path) -> Vec<[u8; 32]> {
    let Keys { validator, cosigner, log, peer } = Home::new(home).keys().unwrap();
    [validator, cosigner, log, peer].map(|key| key.verifying_key().to_bytes()).to_vec()
}

#[test]
fn a_restored_node_follows_with_keys_that_have_signed_nothing() {
    let machine = Machine::new();
    machine.must("testnet up --bare");
    let mut keygen = Command::new("ssh-keygen");
    keygen.args(["-q", "-t", "ed25519", "-N", "", "-C", "", "-f"]).arg(machine.path("operator-a"));
    assert!(keygen.status().unwrap().success());
    machine.register("operator-a", "key = { key_of = \"operator-a.pub\" }\n");
    machine.register("two", "");
    let home = machine.node("operator-a");
    symlink(&home, machine.path("node")).unwrap();
    let url = machine.url("secretariat");
    let mut lines = documents::lines(OPERATIONS, "## Backups").into_iter();
    let mut typed = |home: &str| {
        let line = lines.next().unwrap();
        assert_eq!(line.code, 0);
        line.with_home(home).replace("$URL", &url).replace("$NAME", "operator-a").replacen("plenary ", "", 1)
    };

    // A block is final without this node, which may get it a little later.
    let status = format!("status --home {}", home.display());
    machine.until(&status, "final up to block 2");
    machine.must(&typed("node"));
    let verified = machine.must(&typed("node")).said();
    assert!(verified.contains("VERIFIED") && verified.contains("block      2"), "{verified}");
    assert_eq!(names(&machine.path("backup")), ["genesis", "ledger", "node.toml"]);
    assert!(machine.fails("backup create backup --home node", 7).contains("is there already"));

    // The node is lost after more was recorded, and what is restored takes its place.
    machine.register("three", "");
    machine.until(&status, "final up to block 3");
    machine.must("testnet stop operator-a");
    machine.must("backup create stopped --home node");
    assert!(machine.must("backup verify stopped").said().contains("block      3"));
    for _ in 0..3 {
        machine.must(&typed("restored"));
    }
    let old = keys(&home);
    assert!(keys(&machine.path("restored")).iter().all(|key| !old.contains(key)));
    assert_eq!(typed("restored"), "start --home restored");
    // What lets it attest documents is made as for a new node.
    let entrusted = fs::read_to_string(machine.path("restored/entrust.toml")).unwrap();
    assert!(entrusted.contains("who = \"operator-a\"") && machine.path("restored/keys/attest").exists(), "{entrusted}");
    fs::rename(&home, machine.path("lost")).unwrap();
    fs::rename(machine.path("restored"), &home).unwrap();
    machine.must("testnet start operator-a");
    machine.until(&status, "final up to block 4");
    machine.register("five", "");
    machine.until(&status, "final up to block 5");
    let said = machine.type_in(&status).said();
    assert!(said.contains("operator-a (observer of "), "{said}");
}

#[test]
fn what_is_damaged_or_in_the_way_is_not_restored() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 1");
    machine.register("one", "");
    let home = machine.node("secretariat");
    machine.must(&format!("backup create backup --home {}", home.display()));
    let path = machine.path("backup/ledger");
    let ledger = fs::read(&path).unwrap();
    let mut damaged = vec![[ledger.as_slice(), b"\n"].concat()];
    for at in (0..ledger.len()).step_by(STEP) {
        let mut flipped = ledger.clone();
        flipped[at] ^= 1;
        damaged.extend([flipped, ledger[..at].to_vec()]);
    }
    for bytes in &damaged {
        fs::write(&path, bytes).unwrap();
        let found = Backup::at(machine.path("backup")).verify(&mut |_| ());
        assert!(found.is_err(), "{found:?}, though it differs from byte {} on", common(bytes, &ledger));
    }
    assert!(machine.fails("backup restore backup --home restored", 10).contains("do: use another backup"));
    assert_eq!(names(&machine.path("restored")), ["lock"]);
    fs::write(&path, &ledger).unwrap();

    // With an old key and without its journal a node could contradict itself.
    let restored = machine.path("restored");
    fs::create_dir(restored.join("keys")).unwrap();
    fs::copy(home.join("keys/cosigner-0"), restored.join("keys/cosigner-7")).unwrap();
    assert!(machine.fails("backup restore backup --home restored", 7).contains("restored/keys is there already"));
    assert!(
        machine
            .fails(&format!("backup restore backup --home {}", home.display()), 7)
            .contains("node.toml is there already")
    );
    fs::remove_dir_all(restored.join("keys")).unwrap();
    for (folder, lacks) in [(&home, "ledger"), (&restored, "node.toml")] {
        let said = machine.fails(&format!("backup verify {}", folder.display()), 5);
        assert!(said.contains(&format!("{lacks} is missing\n  do: name the folder")), "{said}");
    }
    machine.must("backup restore backup --home restored");
}

#[test]
fn a_backup_has_its_name_once_it_is_whole() {
    let machine = Machine::new();
    let (home, shelf) = (Home::new(machine.path("node")), machine.path("shelf"));
    home.write(&home.genesis(), b"a line\n").unwrap();
    fs::create_dir(&shelf).unwrap();
    // A pipe in place of the settings holds the backup up midway.
    let settings = home.path().join("node.toml");
    assert!(Command::new("mkfifo").arg(&settings).status().unwrap().success());
    thread::scope(|scope| {
        let making = scope.spawn(|| Backup::at(shelf.join("monday")).create(&home, &mut |_| ControlFlow::Continue(())));
        let pipe = fs::OpenOptions::new().write(true).open(&settings).unwrap();
        let midway = names(&shelf);
        drop(pipe);
        assert_eq!(Path::new(&midway[0]).extension(), Some("partial".as_ref()), "{midway:?}");
        assert!(making.join().unwrap().is_err(), "the home has no ledger");
    });
    assert_eq!(names(&shelf), [""; 0]);
}

#[test]
fn a_backup_is_checked_by_several_at_once_and_where_nothing_can_be_added_to_it() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 1");
    machine.register("one", "");
    machine.must(&format!("backup create backup/ --home {}", machine.node("secretariat").display()));
    let (folder, scratch) = (machine.path("backup"), machine.path("backup/check.partial"));
    fs::create_dir_all(folder.join("check/by-hand")).unwrap();
    fs::create_dir_all(scratch.join("interrupted")).unwrap();
    let mut meanwhile = Vec::new();
    let verified = Backup::at(&folder).verify(&mut |_| {
        let is_verified = machine.type_in("backup verify backup").said().contains("VERIFIED");
        meanwhile.push((is_verified, fs::metadata(&scratch).unwrap().permissions().mode() & 0o777));
    });
    assert_eq!((verified.unwrap().height.as_u64(), meanwhile), (1, vec![(true, 0o700)]));
    assert_eq!(names(&folder), ["check", "genesis", "ledger", "node.toml"]);
    // Permissions would not keep root from making its folder.
    fs::write(&scratch, "").unwrap();
    machine.must("backup verify backup");
}
