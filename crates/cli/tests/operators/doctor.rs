//! `plenary doctor` before staged failures: it names each, and what helps.

use std::{
    fs::{self, Permissions},
    net::TcpListener,
    os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown},
    path::Path,
    process::{Command, Stdio},
};

use plenary_core::{genesis::Genesis, keys::ValidatorKey};
use plenary_node::{
    clock,
    config::Config,
    home::{Home, journal::JournalFile},
};

use plenary_tests::skip::skip;
use serde_json::Value;

use crate::machine::Machine;

/// Whose node fails.
const PATIENT: &str = "operator-a";

/// How often something is asked before the test gives up; each time takes a process.
const PATIENCE: u32 = 2_000;

/// How many blocks are proposed before a node must know what time it is.
const PROPOSALS: usize = 100;

impl Machine {
    /// What the doctor says of the patient; `more` are flags.
    fn doctor(&self, more: &str) -> (i32, String) {
        let line = format!("doctor --home {}{more}", self.node(PATIENT).display());
        let done = self.type_in(&line);
        (done.code.unwrap(), done.said())
    }

    /// The doctor ends with `code` and says all of `words`, at once or soon.
    fn says(&self, more: &str, code: i32, words: &[&str]) {
        let mut last = (0, String::new());
        for _ in 0..PATIENCE {
            last = self.doctor(more);
            if last.0 == code && words.iter().all(|word| last.1.contains(word)) {
                return;
            }
        }
        panic!("never {code} with {words:?}, but {}: {}", last.0, last.1);
    }

    /// The same at once, while a file of the patient is as `alter` makes it.
    fn says_with(&self, file: &str, alter: impl FnOnce(&Path), code: i32, words: &[&str]) {
        let path = self.node(PATIENT).join(file);
        let kept = (fs::read(&path).unwrap(), fs::metadata(&path).unwrap().permissions());
        alter(&path);
        let (found, said) = self.doctor("");
        assert!(found == code && words.iter().all(|word| said.contains(word)), "{code} {words:?}: {found} {said}");
        fs::write(&path, kept.0).unwrap();
        fs::set_permissions(&path, kept.1).unwrap();
    }
}

fn replace(path: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(path).unwrap();
    assert!(text.contains(from), "{from} in {text}");
    fs::write(path, text.replacen(from, to, 1)).unwrap();
}

#[test]
fn each_failure_is_named_with_its_remedy() {
    let machine = Machine::new();
    machine.must("testnet up --bare");
    for id in ["one", "two", "three"] {
        machine.register(id, "");
    }
    // Later checks count on its having all three.
    machine.until(&format!("status --home {}", machine.node(PATIENT).display()), "final up to block 3");
    machine.says("", 0, &["ok    settings", "ok    keys", "ok    genesis", "ok    disk", "ok    clock"]);
    check_others(&machine);
    check_clock(&machine);
    machine.must(&format!("testnet stop {PATIENT}"));
    check_home(&machine);
    check_journal(&machine);
    check_disk(&machine);
    check_clock_ahead(&machine);
}

#[test]
fn a_node_that_root_has_run_leaves_its_home_to_the_owner() {
    const NOBODY: u32 = 65_534;
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 2");
    machine.must(&format!("testnet stop {PATIENT}"));
    let home = Home::new(machine.node(PATIENT));
    if chown(home.path(), Some(NOBODY), Some(NOBODY)).is_err() {
        return skip("only root gives files away");
    }
    let (_, said) = machine.doctor("");
    assert!(said.contains("warn  owner") && said.contains("do: sudo chown --recursive --reference="), "{said}");
    machine.must(&format!("testnet start {PATIENT}"));
    machine.register("one", "");
    machine.must(&format!("node stop --home {}", home.path().display()));
    for path in [home.journal(), home.data().join("CURRENT"), home.documents()] {
        assert_eq!(fs::metadata(&path).unwrap().uid(), NOBODY, "{}", path.display());
    }
    assert!(!machine.doctor("").1.contains("warn  owner"));
}

#[test]
fn a_node_can_be_asked_wherever_it_listens() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 2");
    machine.must(&format!("testnet stop {PATIENT}"));
    let (home, port) = (machine.node(PATIENT), Config::read(&machine.node(PATIENT)).unwrap().web.listen.port());
    // The second is not written as a loopback address, and needs no network.
    for host in ["0.0.0.0", "[::ffff:127.0.0.1]"] {
        if TcpListener::bind(format!("{host}:0")).is_err() {
            return skip("this machine has no IPv6");
        }
        let at = format!("--home {} --web.listen {host}:{port}", home.display());
        let mut node = machine.command(&format!("start --json {at}"));
        let mut node = node.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let mut told = serde_json::Deserializer::from_reader(node.stdout.take().unwrap()).into_iter::<Value>();
        let url = told.next().unwrap().unwrap()["url"].as_str().unwrap().to_owned();
        let (status, doctor) =
            (machine.type_in(&format!("status --ready --node {url}")), machine.type_in(&format!("doctor {at}")));
        machine.must(&format!("node stop --home {}", home.display()));
        node.wait().unwrap();
        assert!(status.said().contains("warn  edition"), "{url}: {status:?}");
        assert!(doctor.said().contains(&format!("{PATIENT} answers at {url}")), "{url}: {doctor:?}");
    }
}

#[test]
fn what_the_settings_name_is_looked_up_on_the_ledger() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 2");
    machine.register("acme", "");
    let home = Home::new(machine.node(PATIENT));
    machine.must(&format!("key new --file {} --no-passphrase", home.key("attest").display()));
    let path = home.path().join("node.toml");
    let sound = fs::read_to_string(&path).unwrap();
    let start_with = |text: &str| {
        machine.must(&format!("testnet stop {PATIENT}"));
        fs::write(&path, text).unwrap();
        machine.must(&format!("testnet start {PATIENT}"));
    };
    let named = |(organization, sender): (&str, &str), holder: &str| {
        format!(
            "{sound}\n[web.sites]\n{organization} = \"https://ledger.example.org\"\n\
             [vault]\norganization = \"{holder}\"\nshared_with = \"{organization}\"\n\
             [mail]\nsender = \"{sender}\"\n[mail.organizations]\n{organization} = \"office@example.org\"\n"
        )
    };

    let mistyped = named(("amce", "secretary"), "tbs").replace("\"operator-a\"", "\"operator\"");
    start_with(&mistyped.replace("[web]", "[web]\ngroup = \"fgdlt\""));
    let slips = [
        "warn  settings",
        "name is \"operator\", and this node's seat is operator-a",
        "web.group names \"fgdlt\"",
        "vault.organization names \"tbs\"",
        "vault.shared_with names \"amce\"",
        "web.sites names \"amce\"",
        "mail.organizations names \"amce\"",
        "mail.sender names \"secretary\"",
        "do: correct node.toml",
    ];
    machine.says("", 0, &slips);

    start_with(&named(("acme", "secretariat"), "tsb"));
    let alone =
        "settings       tsb has entrusted no key to a node \"operator-a\", so that it acknowledges no erasure\n";
    machine.says("", 0, &[alone]);
}

#[test]
fn a_node_whose_vault_is_gone_begins_no_other_by_itself() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 2");
    machine.must(&format!("testnet stop {PATIENT}"));
    let home = Home::new(machine.node(PATIENT));
    machine.must(&format!("key new --file {} --no-passphrase", home.key("attest").display()));
    let (settings, vault, moved) =
        (home.path().join("node.toml"), home.path().join("vault"), home.path().join("moved"));
    replace(&settings, "[web]", "[vault]\norganization = \"tsb\"\nfolder = \"vault\"\n[web]");
    let run = || ["start", "stop"].map(|verb| machine.must(&format!("testnet {verb} {PATIENT}")));
    run();

    // As with a disk that is not mounted, the folder is there and empty.
    fs::rename(&vault, &moved).unwrap();
    fs::create_dir(&vault).unwrap();
    for command in ["doctor --home", "verify home", "start --home"] {
        let done = machine.type_in(&format!("{command} {}", home.path().display()));
        assert!(done.code == Some(3) && done.said().contains("no vault is found in"), "{command}: {}", done.said());
    }
    assert_eq!(fs::read_dir(&vault).unwrap().count(), 0);

    replace(&settings, "folder = \"vault\"", "folder = \"moved\"");
    run();
    fs::remove_dir_all(&moved).unwrap();
    machine.says("", 3, &[&format!("had one in {}", moved.display()), "last-vault"]);
    fs::remove_file(home.path().join("last-vault")).unwrap();
    run();
    assert!(moved.join("records").is_dir());
}

/// Validators that are away, and a port where nobody is.
fn check_others(machine: &Machine) {
    machine.must("testnet stop university-c");
    let gone = Config::read(&machine.node("university-c")).unwrap().net.listen.to_string();
    machine.says("", 0, &["warn  university-c", &gone, "refused", "do: ask who runs university-c to start it"]);
    machine.must("testnet stop regulator-b");
    machine.says("", 9, &["FAIL  agreement", "2 of 4", "3 are needed", "warn  regulator-b", "warn  university-c"]);
    machine.must("testnet start university-c regulator-b");
    machine.says(
        "",
        0,
        &["4 of 4 validators are reachable", "warn  next-keys", "warn  edition", "plenary network edition"],
    );
}

/// The machine's clock is what the doctor is told; the node's own stays right.
fn check_clock(machine: &Machine) {
    let home = machine.node(PATIENT).display().to_string();
    let variables = [("HOME".to_owned(), machine.path("").display().to_string())].into();
    let late = plenary_cli::client::machine::Machine { variables, now: || clock::now().minus_ms(3_600_000) };
    let typed = ["plenary", "doctor", "--home", &home].map(str::to_owned);
    let (mut data, mut talk) = (Vec::new(), Vec::new());
    let exit = plenary_cli::run(&typed, &late, &mut data, &mut talk);
    let said = String::from_utf8(data).unwrap();
    assert!(exit.code() == 9 && said.contains("FAIL  clock") && said.contains("timedatectl"), "{said}");
}

/// The whole node lives an hour ahead, and hears from the others what time it is.
fn check_clock_ahead(machine: &Machine) {
    machine.must(&format!("testnet stop {PATIENT}"));
    let plenary = machine.command(&format!("start --home {}", machine.node(PATIENT).display()));
    let mut command = Command::new("faketime");
    command.args(["-f", "+3600s"]).arg(plenary.get_program()).args(plenary.get_args());
    command.env("FAKETIME_DONT_FAKE_MONOTONIC", "1").stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    let mut node = command.spawn().unwrap_or_else(|_| panic!("node-config/run.sh packages installs faketime"));
    // It hears a clock with each block that another validator proposes.
    let mut said = String::new();
    for number in 0..PROPOSALS {
        machine.register(&format!("ahead-{number}"), "");
        said = machine.doctor("").1;
        if said.contains("FAIL  clock") {
            break;
        }
    }
    assert!(said.contains("s ahead of those of other validators") && said.contains("do: set the clock"), "{said}");
    machine.must(&format!("node stop --home {}", machine.node(PATIENT).display()));
    node.wait().unwrap();
}

/// What keeps a node from starting.
fn check_home(machine: &Machine) {
    machine.says("", 8, &["FAIL  node", "it does not run", "do: plenary start --home"]);
    let unknown = |path: &Path| replace(path, "[web]", "[web]\npubic_url = \"x\"");
    machine.says_with("node.toml", unknown, 3, &["FAIL  settings", "\"web.pubic_url\"", "do you mean web.public_url?"]);
    let bare = |path: &Path| replace(path, "[web]", "[web]\npublic_url = \"ledger.example.org\"");
    machine.says_with("node.toml", bare, 3, &["FAIL  settings", "web.public_url", "do: give http:// or https://"]);
    let copied = |path: &Path| replace(path, "name = \"operator-a\"", "name = \"secretariat\"");
    machine.says_with("node.toml", copied, 3, &["FAIL  start", "another validator's", "write name = \"operator-a\""]);
    let open = |path: &Path| fs::set_permissions(path, Permissions::from_mode(0o644)).unwrap();
    machine.says_with("keys/validator", open, 4, &["FAIL  keys", "has mode 0644", "do: chmod 600"]);
    let other = |path: &Path| replace(path, "for trials", "for trifles");
    machine.says_with("genesis", other, 9, &["holds the ledger", "the genesis file"]);
    let cut = |path: &Path| fs::write(path, "{").unwrap();
    machine.says_with("genesis", cut, 3, &["FAIL  genesis", "is malformed", "another node of the network"]);

    let config = Config::read(&machine.node(PATIENT)).unwrap();
    for (name, address) in
        [("web.listen", config.web.listen), ("ops.listen", config.ops.listen), ("net.listen", config.net.listen)]
    {
        let _taken = TcpListener::bind(address).unwrap();
        let remedy = format!("stop what uses the port, or change {name}");
        machine.says("", 7, &["FAIL  port", &address.to_string(), &remedy]);
    }
}

/// A journal that is missing, or older than the ledger.
fn check_journal(machine: &Machine) {
    let home = Home::new(machine.node(PATIENT));
    let kept = machine.path("kept");
    fs::rename(home.journal(), &kept).unwrap();
    machine.says("", 4, &["FAIL  journal", "it is missing", "prepare --new-key"]);
    let ledger = Genesis::ledger(&fs::read(home.genesis()).unwrap());
    JournalFile::create(&home.journal(), ledger, ValidatorKey::of(&home.keys().unwrap().validator)).unwrap();
    machine.says("", 4, &["FAIL  journal", "older than the ledger"]);
    fs::rename(&kept, home.journal()).unwrap();
}

/// A disk without enough room, and a node that stays behind for that reason.
fn check_disk(machine: &Machine) {
    machine.says(" --disk-reserve-mib 4000000000", 9, &["FAIL  disk", "are free", "do: make room"]);
    for id in ["four", "five", "six"] {
        machine.register(id, "");
    }
    let config = machine.node(PATIENT).join("node.toml");
    let text = fs::read_to_string(&config).unwrap();
    fs::write(&config, format!("disk_reserve_mib = 4000000000\n{text}")).unwrap();
    machine.must(&format!("testnet start {PATIENT}"));
    machine.says("", 9, &["FAIL  disk", "the node is at block 3 of"]);
    machine.must(&format!("testnet stop {PATIENT}"));
    fs::write(&config, text).unwrap();
    machine.must(&format!("testnet start {PATIENT}"));
    machine.says("", 0, &["ok    disk", "4 of 4 validators are reachable"]);
}
