//! What the released program has stored opens in this one: a home, its backup and its vault; whatever happens meanwhile.

use std::{
    assert_matches,
    cell::RefCell,
    collections::BTreeSet,
    fs,
    ops::ControlFlow,
    os::unix::fs::{MetadataExt as _, symlink},
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use plenary_cli::commands::testnet::network::{Testnet, VALIDATORS};
use plenary_node::{
    Progress,
    error::NodeError,
    home::Home,
    operations::{
        backup::Backup,
        inspection::{Inspected, inspect},
    },
    quietly,
};
use plenary_store::files::is_of_a_store;
use plenary_tests::disk::{Disk, Shim, cuts};
use serde_json::Value;

use crate::machine::Machine;

/// The home, which its `make.sh` explains.
const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/stored/layout-2.tar.xz");

/// At how many places a power cut ends what was written last.
const CUTS: usize = 20;

/// Unpacks the network of the released program where `testnet up` looks for one; gives the home of its one node.
fn unpack(machine: &Machine) -> Home {
    let (network, folder) = (machine.network(), machine.path("."));
    let done = Command::new("tar").args(["--extract", "--file", STORED, "--directory"]).arg(&folder).status();
    assert!(done.unwrap().success());
    fs::create_dir_all(network.parent().unwrap()).unwrap();
    fs::rename(machine.path("stored"), network).unwrap();
    Home::new(machine.node("secretariat"))
}

/// What a program answers as JSON.
fn answer(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

/// Everything in a folder's files, by their names.
type Folder = Vec<(PathBuf, Vec<u8>)>;

/// The folders in a home that hold a store, whole or not, with what is in them.
fn stores(home: &Home) -> Vec<(PathBuf, Folder)> {
    let names = ["data", "data/ledger.new", "data/ledger.whole"].map(|name| home.path().join(name));
    let read = |folder: &PathBuf| -> Folder {
        let files = fs::read_dir(folder).unwrap().map(|file| file.unwrap().path());
        // RocksDB may delete one in this moment.
        let mut found: Folder = files.filter_map(|file| fs::read(&file).ok().map(|bytes| (file, bytes))).collect();
        found.sort();
        found
    };
    names.into_iter().filter(|folder| folder.exists()).map(|folder| (folder.clone(), read(&folder))).collect()
}

/// Puts these folders in the place of those that are there.
fn put(home: &Home, stores: &[(PathBuf, Folder)]) {
    fs::remove_dir_all(home.data()).unwrap();
    for (folder, files) in stores {
        fs::create_dir(folder).unwrap();
        files.iter().for_each(|(file, bytes)| fs::write(file, bytes).unwrap());
    }
}

/// A folder with the files of these, wherever they were.
fn folder(path: &Path, files: &[&[(PathBuf, Vec<u8>)]]) -> (PathBuf, Folder) {
    let moved = files.concat().into_iter().map(|(file, bytes)| (path.join(file.file_name().unwrap()), bytes));
    (path.to_path_buf(), moved.collect())
}

/// Opens the home, and compares all that it holds, and the blocks with their certificates, with what must be there.
fn check(machine: &Machine, home: &Home, expected: &Inspected, case: &str) {
    let found = inspect(home, &mut quietly).unwrap_or_else(|error| panic!("{case}: {error}"));
    assert_eq!(found, *expected, "{case}");
    let left: Vec<PathBuf> = stores(home).into_iter().map(|(folder, _)| folder).collect();
    assert_eq!(left, [home.data()], "{case}");
    assert!(!home.data().join("CURRENT.replaced").exists(), "{case}");
    let copy = machine.path("copy");
    Backup::at(&copy).create(home, &mut quietly).unwrap();
    let ledger = |folder: &Path| fs::read(folder.join("ledger")).unwrap();
    assert!(ledger(&copy) == ledger(&machine.network().join("backup")), "{case}: another ledger");
    fs::remove_dir_all(copy).unwrap();
}

#[test]
fn whatever_ends_an_upgrade_the_next_start_goes_on() {
    let machine = Machine::new();
    let home = unpack(&machine);
    let released = stores(&home);

    // What a process leaves that is killed after any of the blocks.
    let killed = RefCell::new(Vec::new());
    let mut look = |_: Progress| {
        killed.borrow_mut().push(stores(&home));
        ControlFlow::Continue(())
    };
    let expected = inspect(&home, &mut look).unwrap();
    check(&machine, &home, &expected, "nothing happened");
    let (made, killed) = (stores(&home), killed.into_inner());
    assert!(40 < killed.len() && u64::try_from(killed.len()) == Ok(expected.store.blocks));
    for (block, left) in killed.iter().enumerate().rev().step_by(2) {
        assert!(left[0] == released[0], "block {block}: the ledger of the earlier version was changed");
        put(&home, left);
        check(&machine, &home, &expected, &format!("killed after block {block}"));
    }

    // What a power cut leaves of the last of these: its log ends anywhere.
    let last = killed.last().unwrap();
    let (log, bytes) = last[1].1.iter().find(|(file, _)| file.extension().is_some_and(|it| it == "log")).unwrap();
    for end in (0..bytes.len()).step_by(bytes.len() / CUTS) {
        put(&home, last);
        fs::write(log, &bytes[..end]).unwrap();
        check(&machine, &home, &expected, &format!("only {end} bytes were on the disk"));
    }

    // Stopped after each block.
    put(&home, &released);
    for block in 1..5 {
        let mut stop = |now: Progress| {
            if now.height.as_u64() == block { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
        };
        assert_matches!(inspect(&home, &mut stop), Err(NodeError::Interrupted), "{block}");
    }
    check(&machine, &home, &expected, "stopped again and again");

    // After each step by which the one takes the other's place.
    let (data, old, new) = (&home.data(), &released[0].1, &made[0].1);
    let (mut old, current): (Folder, Folder) = old.iter().cloned().partition(|(file, _)| !file.ends_with("CURRENT"));
    let replaced = [(data.join("CURRENT.replaced"), current[0].1.clone())];
    let [waiting, whole] = ["ledger.new", "ledger.whole"].map(|name| folder(&data.join(name), &[new]));
    let mut steps = vec![[released[0].clone(), waiting.clone()]];
    for _ in 0..3 {
        steps.push([folder(data, &[&old, &replaced]), waiting.clone()]);
        old.truncate(old.len() / 4);
    }
    steps.push([folder(data, &[&replaced]), whole.clone()]);
    for moved in 0..=new.len() {
        steps.push([folder(data, &[&new[..moved]]), folder(&whole.0, &[&new[moved..]])]);
    }
    for (step, left) in steps.iter().enumerate() {
        put(&home, left);
        check(&machine, &home, &expected, &format!("step {step}"));
    }
}

#[test]
fn an_upgrade_may_lose_its_power_before_any_sync() {
    let machine = Machine::new();
    let home = Home::new(unpack(&machine).path().canonicalize().unwrap());
    let (released, shim) = (stores(&home), Shim::compile(&machine.path("."), None));
    let expected = inspect(&home, &mut quietly).unwrap();
    for (sync, cut) in cuts() {
        put(&home, &released);
        let disk = Disk::begin(&home.data(), &machine.path("disk")).failing_before(sync);
        let mut verify = Command::new(env!("CARGO_BIN_EXE_plenary"));
        shim.preload(verify.args(["verify", "home"]).arg(home.path()), &home.data(), &disk);
        let verified = verify.output().unwrap();
        assert_ne!(verified.status.success(), disk.has_failed(), "{verified:?}");
        assert_eq!(disk.cut(&home.data(), cut).complaints, "");
        check(&machine, &home, &expected, &format!("before sync {sync}: {cut:?}"));
        if verified.status.success() {
            assert!(10 < sync, "the disk has not seen the upgrade");
            break;
        }
    }
}

/// A folder that is a disk of its own cannot be renamed; tests cannot mount one, and see the same by a link.
#[test]
fn a_ledger_on_another_disk_is_taken_over_there() {
    let machine = Machine::new();
    let (home, disk) = (unpack(&machine), machine.path("disk"));
    fs::rename(home.data(), &disk).unwrap();
    symlink(&disk, home.data()).unwrap();
    let names = || fs::read_dir(&disk).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    assert!(names().all(|name| is_of_a_store(&name)), "{:?}", Vec::from_iter(names()));
    let own = ["2017", "notes.log", "LOG.txt", "OPTIONS-of-the-disk"].map(|name| disk.join(name));
    own.iter().for_each(|file| fs::write(file, "the operator's").unwrap());
    let (inode, released) = (fs::metadata(&disk).unwrap().ino(), stores(&home).remove(0).1);

    let expected = inspect(&home, &mut quietly).unwrap();
    check(&machine, &home, &expected, "behind a link");
    assert_eq!(fs::metadata(home.data()).unwrap().ino(), inode);
    assert!(own.iter().all(|file| file.exists()));
    let now = stores(&home).remove(0).1;
    assert!(!released.iter().any(|old| old.0.extension().is_some_and(|it| it == "sst") && now.contains(old)));
}

#[test]
fn a_ledger_that_cannot_be_taken_over_stays_as_it_is() {
    let machine = Machine::new();
    let home = unpack(&machine);
    let mut damaged = stores(&home);
    for (_, bytes) in damaged[0].1.iter_mut().filter(|(file, _)| file.extension().is_some_and(|it| it == "sst")) {
        let middle = bytes.len() / 4;
        bytes[middle] ^= 1;
    }
    put(&home, &damaged);
    let said = machine.fails(&format!("verify home {}", home.path().display()), 9);
    assert!(said.contains("plenary node refetch"), "{said}");
    assert!(stores(&home)[0] == damaged[0]);

    // The backup that the released program made is still of use.
    machine.must(&format!("backup restore {} --home restored", machine.network().join("backup").display()));
}

/// The node observes, so that no further block gives the proofs another head.
#[test]
fn receipts_and_dossiers_are_those_that_the_released_program_gave() {
    let machine = Machine::new();
    let node = unpack(&machine).path().display().to_string();
    let network = Testnet::open(&machine.network()).unwrap();
    let _reserved = network.settle_ports(network.names()).unwrap();
    let mut running =
        machine.command(&format!("start --observer --home {node}")).stderr(Stdio::null()).spawn().unwrap();
    fs::write(machine.node("secretariat").join("pid"), running.id().to_string()).unwrap();
    machine.until(&format!("status --home {node}"), "final up to block");
    let listed = answer(&machine.must(&format!("records list --limit 100 --json --home {node}")).data);
    let types: BTreeSet<&str> =
        listed["items"].as_array().unwrap().iter().map(|it| it["type"].as_str().unwrap()).collect();
    assert!(40 <= types.len(), "{types:?}");

    let given = machine.network().join("given");
    fs::create_dir(machine.path("given")).unwrap();
    for file in fs::read_dir(&given).unwrap() {
        let name = file.unwrap().file_name().into_string().unwrap();
        let (what, kind) = name.rsplit_once('.').unwrap();
        let noun = if kind == "tar" { "dossier" } else { "receipt" };
        machine.must(&format!("{noun} get {} --out given/{name} --home {node}", what.replace('@', "/")));
    }
    let compared = Command::new("diff").arg("--recursive").args([given, machine.path("given")]).output().unwrap();
    assert!(compared.status.success(), "{compared:?}");
    machine.must("testnet down");
    running.wait().unwrap();
}

/// Validators of the release before and of this one in every mixture, with a record between any two steps.
#[test]
#[ignore = "needs the program of the release before, whose path is RELEASED"]
fn validators_are_upgraded_one_by_one_while_records_come_in() {
    let machine = Machine::new();
    let mut released = Command::new(std::env::var_os("RELEASED").expect("RELEASED"));
    let up = released.args(["testnet", "up", "--home"]).arg(machine.network()).output().unwrap();
    assert!(up.status.success(), "{up:?}");
    let urls = VALIDATORS.map(|name| machine.url(name));
    let mut sent = 0;
    for (at, name) in VALIDATORS.iter().enumerate() {
        let (key, other) = (machine.network().join("people/tsb"), &urls[(at + 1) % urls.len()]);
        for verb in ["stop", "start"] {
            let mut step = machine.command(&format!("testnet {verb} {name}")).stderr(Stdio::null()).spawn().unwrap();
            loop {
                let ended = step.try_wait().unwrap();
                sent += 1;
                let form = format!("id = 'org-{sent}'\ntitle = 'Synthetic'\ncountry = 'CH'\ncategory = 'academia'");
                fs::write(machine.path("form.toml"), form).unwrap();
                machine.must(&format!("organization register form.toml --key {} --node {other}", key.display()));
                if ended.is_some() {
                    break;
                }
            }
            assert!(step.wait().unwrap().success(), "{verb} {name}");
        }
        machine.until(&format!("status --ready --node {}", urls[at]), "ok    ledger");
    }
    for url in &urls {
        machine.until(&format!("organization show org-{sent} --node {url}"), "Synthetic");
        machine.until(&format!("status --ready --node {url}"), "every validator keeps redacted files");
    }
    let genesis = answer(&machine.must(&format!("rpc call ledger_getGenesis --node {}", urls[0])).data);
    for url in &urls[1..] {
        machine.must(&format!("verify node {} {url} --anchor {}", urls[0], genesis["ledger"].as_str().unwrap()));
    }
}

#[test]
fn a_ledger_of_the_released_program_goes_on() {
    let machine = Machine::new();
    let home = unpack(&machine);
    let node = home.path().display();
    machine.must("testnet up");
    let ask = |line: &str| answer(&machine.must(&format!("{line} --home {node}")).data);
    let released = answer(&fs::read_to_string(machine.network().join("head.json")).unwrap());
    let block = ask(&format!("rpc call ledger_getBlock height:={}", released["height"]));
    assert_eq!([&block["id"], &block["log"], &block["slots"]], ["block", "log", "slots"].map(|root| &released[root]));
    machine.register("university-b", "");

    // An old record and a new one.
    let anchor = ask("rpc call ledger_getGenesis")["ledger"].as_str().unwrap().to_owned();
    let listed = ask("records list --type organization.register --json");
    let records: Vec<&str> = listed["items"].as_array().unwrap().iter().map(|it| it["id"].as_str().unwrap()).collect();
    assert_eq!(records.len(), 2, "{listed}");
    for record in records {
        let folder = format!("{}.receipt", &record[7..15]);
        machine.must(&format!("receipt get {record} --out {folder} --home {node}"));
        machine.must(&format!("verify receipt {folder} --anchor {anchor}"));
    }

    let vault = machine.network().join("vault");
    let person = fs::read_dir(vault.join("keys")).unwrap().next().unwrap().unwrap().file_name();
    let pid = person.to_str().unwrap().strip_prefix("fg-dlt.").unwrap().to_owned();
    let shown = machine.must(&format!("vault show {pid} --vault {} --home {node}", vault.display()));
    assert!(shown.said().contains("Ada Example"), "{shown:?}");
    machine.must("testnet down");
    assert!(machine.must(&format!("verify home {node}")).said().contains("SOUND"));
}

/// The day on which a quorum is lost may come before any node has started with this version.
#[test]
fn a_ledger_of_the_released_program_is_continued_by_others() {
    let machine = Machine::new();
    let home = unpack(&machine);
    machine.must("init --home next --name operator-x --org operator-x --address 127.0.0.1:1");
    let told = machine.must(&format!("network continue {} next/request.toml --out continued", home.path().display()));
    assert!(told.said().contains("goes on"), "{told:?}");
}
