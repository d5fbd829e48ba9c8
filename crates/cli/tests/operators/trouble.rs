//! What an operator meets: a lost journal, lost blocks, few open files, and a disk that fills up.

use std::{fs, os::unix::fs::FileExt as _, path::PathBuf, process::Command};

use plenary_core::{genesis::Genesis, keys::ValidatorKey};
use plenary_node::home::{Home, journal::JournalFile};

use crate::{
    machine::{Machine, PATIENCE},
    typed::Done,
};

impl Machine {
    /// Waits until the status of a node says `words`.
    fn wait_for(&self, name: &str, words: &str) {
        self.until(&format!("status --home {}", self.node(name).display()), words);
    }

    fn restart(&self, name: &str) {
        self.must(&format!("testnet stop {name}"));
        self.must(&format!("testnet start {name}"));
    }
}

#[test]
fn a_validator_without_its_journal_follows_and_says_why() {
    let machine = Machine::new();
    machine.must("testnet up --bare");
    let journal = machine.node("operator-a").join("journal");
    machine.wait_for("operator-a", "READY   operator-a");
    let sound = fs::read(&journal).unwrap();

    fs::remove_file(&journal).unwrap();
    machine.restart("operator-a");
    machine.wait_for("operator-a", "its journal cannot be used (it is missing)");
    assert!(!journal.exists(), "a new one would have forgotten what was signed");

    fs::write(&journal, &sound).unwrap();
    fs::OpenOptions::new().write(true).open(&journal).unwrap().write_all_at(&[0xff; 64], 0).unwrap();
    machine.restart("operator-a");
    machine.wait_for("operator-a", "its journal cannot be used (the signer's guard is damaged or missing)");
    machine.must("testnet stop operator-a");
    let (home, node) = (machine.node("operator-a").display().to_string(), machine.url("secretariat"));
    for line in [format!("verify home {home}"), format!("validators prepare --home {home} --out k.toml --node {node}")]
    {
        let said = machine.fails(&line, 4);
        assert!(said.contains("guard is damaged") && said.contains("prepare --new-key"), "{line}: {said}");
    }

    fs::write(&journal, &sound).unwrap();
    machine.must("testnet start operator-a");
    machine.wait_for("operator-a", "READY   operator-a");
}

#[test]
fn a_journal_older_than_the_ledger_is_not_used() {
    let machine = Machine::new();
    machine.must("demo --exit");

    let home = Home::new(machine.node("operator-a"));
    let ledger = Genesis::ledger(&fs::read(home.genesis()).unwrap());
    let validator = ValidatorKey::of(&home.keys().unwrap().validator);
    fs::rename(home.journal(), machine.path("kept")).unwrap();
    JournalFile::create(&home.journal(), ledger, validator).unwrap();
    machine.must("testnet start secretariat operator-a regulator-b university-c");
    machine.wait_for("operator-a", "its journal cannot be used (it is older than the ledger in the store)");
    machine.must("testnet stop operator-a");
    fs::rename(machine.path("kept"), home.journal()).unwrap();
    machine.must("testnet start operator-a");
    machine.wait_for("operator-a", "READY   operator-a");
}

#[test]
fn a_validator_that_has_lost_blocks_fetches_them_and_votes_again() {
    let machine = Machine::new();
    machine.must("testnet up");
    for id in ["one", "two", "three", "four"] {
        machine.register(id, "");
    }
    let node = machine.node("operator-a");
    let cut_short = || {
        let files = fs::read_dir(node.join("data")).unwrap().map(|file| file.unwrap().path());
        let log = files.filter(|path| path.extension().is_some_and(|kind| kind == "log"));
        let log = log.max_by_key(|path| fs::metadata(path).unwrap().len()).unwrap();
        let file = fs::OpenOptions::new().write(true).open(log).unwrap();
        file.set_len(file.metadata().unwrap().len() / 2).unwrap();
    };
    let deleted = || fs::remove_dir_all(node.join("data")).unwrap();
    let on_a_new_disk = || {
        deleted();
        let disk = machine.path("disk");
        let is_refused = |words: &str| {
            let done = machine.type_in("testnet start operator-a");
            assert!(done.code != Some(0) && done.talk.contains(words), "{done:?}");
        };
        std::os::unix::fs::symlink(&disk, node.join("data")).unwrap();
        is_refused("mount its disk");
        fs::create_dir(&disk).unwrap();
        is_refused("plenary node refetch");
        machine.must(&format!("node refetch --home {}", node.display()));
    };
    let losses: [&dyn Fn(); 3] = [&cut_short, &deleted, &on_a_new_disk];
    for (number, lose) in losses.into_iter().enumerate() {
        machine.must("testnet stop operator-a");
        lose();
        let told = machine.type_in(&format!("doctor --home {}", node.display())).said();
        assert!(told.contains("it tells of blocks that this node has lost"), "{told}");
        machine.must("testnet start operator-a");
        machine.wait_for("operator-a", "READY   operator-a (validator");
        // Without its vote nothing becomes final now.
        machine.must("testnet stop regulator-b");
        machine.register(&format!("needed-{number}"), "");
        machine.must("testnet start regulator-b");
        machine.wait_for("regulator-b", "READY   regulator-b (validator");
    }
    assert!(machine.path("disk/CURRENT").exists());
}

#[test]
fn a_backup_is_restored_onto_a_disk_that_holds_no_ledger() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 1");
    machine.must(&format!("backup create backup --home {}", machine.node("secretariat").display()));
    fs::create_dir_all(machine.path("disk/lost+found")).unwrap();
    for home in ["one", "two"] {
        fs::create_dir(machine.path(home)).unwrap();
        std::os::unix::fs::symlink(machine.path("disk"), machine.path(home).join("data")).unwrap();
    }
    machine.runs_out_of_room("backup restore backup --home one");
    machine.must("backup restore backup --home one");
    assert!(machine.path("disk/CURRENT").exists());
    machine.fails("backup restore backup --home two", 7);
    machine.must("verify home one");
}

#[test]
fn a_node_takes_the_open_files_that_it_may_have_and_warns_of_too_few() {
    let machine = Machine::new();
    for (hard, warns) in [("4096", false), ("4095", true)] {
        let mut limited = Command::new("prlimit");
        limited.arg(format!("--nofile=1024:{hard}")).arg(env!("CARGO_BIN_EXE_plenary"));
        let done = Done::of(limited.args(["testnet", "up", "--bare", "--home"]).arg(machine.network()));
        assert_eq!(done.code, Some(0), "{done:?}");
        let log = machine.log("operator-a");
        assert_eq!(log.contains("limit of open files; raise the hard one to 4096"), warns, "{log}");
        assert_eq!(log.contains(&format!("limit={hard}")), warns, "{log}");
        machine.must("testnet down");
    }
}

#[test]
fn a_node_that_found_no_room_is_made_by_the_next_attempt() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 1");
    machine.must(&format!("backup create backup --home {}", machine.node("secretariat").display()));
    for line in ["init --home new --name new --org new", "backup restore backup --home restored"] {
        let said = machine.runs_out_of_room(line);
        assert!(said.contains("the journal"), "its keys were there by then: {said}");
        machine.must(line);
    }
    let prepare = format!("validators prepare --home restored --out keys.toml --node {}", machine.url("secretariat"));
    machine.runs_out_of_room(&format!("{prepare} --new-key"));
    machine.must(&prepare);
}

/// A network of which regulator-b has paused, and the file that fills its disk.
fn with_a_full_disk() -> (Machine, PathBuf) {
    const MARGIN: u64 = 1 << 30;
    let machine = Machine::new();
    machine.must("testnet up");
    let node = machine.node("regulator-b");
    let free = {
        let said = Done::of(Command::new("df").args(["--output=avail", "-B1"]).arg(&node));
        said.data.split_whitespace().last().unwrap().parse::<u64>().unwrap()
    };
    assert!(free > 3 * MARGIN, "this test needs 3 GiB on the disk of {}", machine.path("").display());
    let config = fs::read_to_string(node.join("node.toml")).unwrap();
    let reserve = (free - MARGIN) >> 20;
    fs::write(node.join("node.toml"), format!("disk_reserve_mib = {reserve}\n{config}")).unwrap();
    machine.restart("regulator-b");
    machine.wait_for("regulator-b", "READY   regulator-b");

    let filler = machine.path("filler");
    let filled = Command::new("fallocate").args(["-l", &(2 * MARGIN).to_string()]).arg(&filler).status().unwrap();
    assert!(filled.success());
    machine.wait_for("regulator-b", "MiB are free on the disk; it takes part again once there is room");
    (machine, filler)
}

#[test]
fn a_node_pauses_before_the_disk_is_full_and_goes_on_by_itself() {
    let (machine, filler) = with_a_full_disk();
    (0..20).for_each(|number| machine.register(&format!("meanwhile-{number}"), ""));
    fs::remove_file(&filler).unwrap();
    machine.until(&format!("organization show meanwhile-19 --node {}", machine.url("regulator-b")), "Example");
    machine.wait_for("regulator-b", "READY   regulator-b");
    // It has heard of the last record long before it came to the blocks that could not have had it.
    let log = machine.log("regulator-b");
    assert!(log.contains("there is room on the disk again") && !log.contains("leaves out"), "{log}");
}

/// Cut off, it does not get the record; paused, it does not take the certificate that comes with each new connection.
#[test]
fn a_node_that_has_missed_the_last_block_of_an_idle_ledger_fetches_it() {
    let (machine, filler) = with_a_full_disk();
    let others = ["secretariat", "operator-a", "university-c"];
    let await_peers = |count| {
        for name in others {
            let figure = format!("\nplenary_peers_connected {count}\n");
            assert!((0..PATIENCE).any(|_| machine.ops(name, "metrics").contains(&figure)), "{name}: {figure}");
        }
    };
    machine.signal("regulator-b", "STOP");
    await_peers(2);
    machine.register("missed", "");
    machine.signal("regulator-b", "CONT");
    await_peers(3);
    machine.wait_for("regulator-b", "4 of 4 validators reachable");
    let show = format!("organization show missed --node {}", machine.url("regulator-b"));
    assert_ne!(machine.type_in(&show).code, Some(0));
    fs::remove_file(&filler).unwrap();
    machine.until(&show, "Example");
}

#[test]
fn a_home_with_keys_and_no_settings_has_a_way_out() {
    const INIT: &str = "init --home node --name one --org one";
    let machine = Machine::new();
    // The limit's signal kills it in the middle of its journal, even if whoever runs the test ignores that signal.
    let mut limited = Command::new("prlimit");
    limited.args(["--fsize=1000000", "--core=0", "env", "--default-signal=XFSZ"]);
    limited.arg(env!("CARGO_BIN_EXE_plenary")).args(INIT.split(' '));
    assert_eq!(limited.current_dir(machine.path("")).output().unwrap().status.code(), None);
    let told = machine.fails(INIT, 7);
    assert!(told.contains("move keys and journal out of node and type this again"), "{told}");
    for part in ["keys", "journal"] {
        fs::rename(machine.path("node").join(part), machine.path(part)).unwrap();
    }
    machine.must(INIT);

    fs::remove_file(machine.path("node/node.toml")).unwrap();
    fs::create_dir(machine.path("node/data")).unwrap();
    for of_a_ledger in ["node/genesis", "node/data/CURRENT"].map(|name| machine.path(name)) {
        fs::write(&of_a_ledger, "").unwrap();
        let told = machine.fails(INIT, 7);
        assert!(told.contains("do: keep the keys and the journal; put node/node.toml back"), "{told}");
        fs::remove_file(of_a_ledger).unwrap();
    }
}
