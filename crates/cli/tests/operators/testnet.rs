//! `plenary init`, `start` and `testnet` as somebody types them: real processes of this machine.

use std::{
    fs,
    io::{BufRead as _, BufReader},
    net::TcpListener,
    os::unix::fs::PermissionsExt as _,
    process::{Command, Stdio},
};

use plenary_cli::commands::testnet::network::Testnet;
use plenary_node::shell::quoted;
use serde_json::Value;

use crate::{machine::Machine, typed::Done};

impl Machine {
    /// The one JSON document that a command writes.
    fn json(&self, line: &str) -> Value {
        let done = self.must(&format!("{line} --json"));
        assert_eq!(done.talk, "", "{line}");
        serde_json::from_str(&done.data).unwrap_or_else(|error| panic!("{line}: {error}\n{}", done.data))
    }

    /// Asks the secretariat's node until its status has these words, and gives the exit code.
    fn status_until(&self, words: &str) -> Option<i32> {
        self.until(&format!("status --node {}", self.url("secretariat")), words).code
    }
}

#[test]
fn a_network_is_started_stopped_and_deleted() {
    let machine = Machine::new();
    let home = machine.network();
    assert!(machine.fails("testnet list", 5).contains("plenary testnet up"));
    let up = machine.must("testnet up");
    assert_eq!(up.data.matches("runs (").count(), 4, "{up:?}");
    assert!(up.talk.contains("next: plenary status"), "{up:?}");
    assert_eq!(machine.status_until("all records final, 4 of 4 validators reachable"), Some(0));
    let checks = machine.must("status --ready").data;
    assert!(checks.contains("edition 2 of the rules is in force") && !checks.contains("urgent"), "{checks}");

    // A second process in one home could contradict the first.
    let first = machine.node("secretariat");
    let told = machine.fails(&format!("start --home {}", first.display()), 7);
    assert!(told.contains("another process runs a node in") && told.contains("stop it first"), "{told}");

    let stopped = machine.must("testnet stop university-c");
    assert!(stopped.talk.starts_with("stopped university-c\nnext: plenary status"), "{stopped:?}");
    assert_eq!(machine.status_until("3 needed; missing: university-c\n"), Some(0));
    machine.must("testnet stop regulator-b");
    assert_eq!(machine.status_until("3 needed; missing: regulator-b, university-c\n"), Some(9));
    let listed = machine.json("testnet list");
    assert!(listed[1]["pid"].is_u64() && listed[2]["pid"].is_null() && listed[3]["pid"].is_null(), "{listed}");
    let again = machine.must("testnet start university-c regulator-b operator-a");
    assert!(again.talk.contains("started regulator-b\nruns already: operator-a\n"), "{again:?}");
    assert_eq!(machine.status_until("4 of 4 validators reachable"), Some(0));
    machine.fails("testnet stop nobody", 5);

    let url = machine.url("secretariat");
    machine.must("testnet down");
    assert!(machine.must("testnet list").data.matches("  stopped  ").count() == 4);
    machine.fails(&format!("status --node {url}"), 8);
    assert!(machine.fails("testnet reset", 2).contains("--yes"), "nobody can be asked");
    let reset = format!("{} testnet reset", quoted(env!("CARGO_BIN_EXE_plenary")));
    // `script` is a terminal, and somebody there says no.
    let asked = ["-c", "echo n | script -qec \"$0\" /dev/null", &reset];
    let refused = Done::of(Command::new("bash").args(asked).env("HOME", machine.path("")));
    assert_eq!(refused.code, Some(130), "{refused:?}");
    assert!(refused.data.contains("delete ") && refused.data.contains("[y/N]"), "{refused:?}");
    assert!(refused.data.contains("nothing was deleted") && home.exists(), "{refused:?}");
    assert_eq!(
        machine.json("testnet reset --yes")["deleted"],
        home.canonicalize().unwrap_or_else(|_| home.clone()).to_str().unwrap()
    );
    assert!(!home.exists());
}

#[test]
fn a_network_for_trials_neither_takes_nor_deletes_what_is_not_its_own() {
    let machine = Machine::new();
    fs::create_dir_all(machine.path("mine/documents")).unwrap();
    assert!(machine.fails("testnet up --home mine", 7).contains("holds documents, and no network"));
    fs::rename(machine.path("mine/documents"), machine.path("mine/papers")).unwrap();
    machine.must("testnet up --bare --validators 1 --home mine");
    machine.must("testnet down --home mine");
    machine.must("backup create backup --home mine/nodes/secretariat");
    machine.must("init --home new --name operator-d --org operator-d");
    for (folder, file) in [("mine/nodes/secretariat", "keys"), ("backup", "ledger"), ("new", "keys")] {
        for command in ["testnet reset --yes", "testnet up", "demo --exit"] {
            let told = machine.fails(&format!("{command} --home {folder}"), 5);
            assert!(told.contains("no network for trials") && machine.path(folder).join(file).exists(), "{told}");
        }
    }
    fs::create_dir_all(machine.path("other/data")).unwrap();
    assert!(machine.fails("node refetch --home other", 5).contains("there is no ledger"));
    assert!(machine.must("testnet reset --yes --home mine").talk.contains("the folder stays"));
    let left: Vec<_> = fs::read_dir(machine.path("mine")).unwrap().map(|file| file.unwrap().file_name()).collect();
    assert_eq!(left, ["papers"]);
}

#[test]
fn taken_ports_are_replaced_and_said() {
    let machine = Machine::new();
    machine.must("testnet up --validators 2");
    let url = machine.url("operator-a");
    machine.must("testnet stop operator-a");
    let held = TcpListener::bind(url.trim_start_matches("http://")).unwrap();
    let port = held.local_addr().unwrap().port();
    // The other node runs, and knows this one by its ports.
    let told = machine.fails("testnet start operator-a", 7);
    assert!(told.contains(&format!("its port {port} back")), "{told}");
    machine.must("testnet down");
    let up = machine.must("testnet up");
    assert!(up.talk.contains("is taken, ") && up.talk.contains(" is used"), "{up:?}");
    assert_ne!(machine.url("operator-a"), url);
    drop(held);
}

#[test]
fn a_node_that_starts_later_gets_its_port_before_the_first_starts() {
    let machine = Machine::new();
    machine.must("testnet up --validators 2 --bare");
    machine.must("testnet down");
    let url = machine.url("operator-a");
    let _held = TcpListener::bind(url.trim_start_matches("http://")).unwrap();
    machine.must("testnet start secretariat");
    machine.must("testnet start operator-a");
    assert_ne!(machine.url("operator-a"), url);
}

#[test]
fn a_founding_that_was_interrupted_begins_anew() {
    let machine = Machine::new();
    let home = machine.network();
    fs::create_dir_all(home.join("nodes/secretariat/keys")).unwrap();
    fs::write(home.join("nodes/secretariat/keys/validator"), "half a key").unwrap();
    // What is no trace of a founding is not touched.
    machine.fails("testnet up --validators 1", 7);
    machine.fails("testnet up --validators 1", 7);
    assert!(home.join("nodes/secretariat/keys/validator").exists());
    fs::write(home.join("founding"), "").unwrap();
    machine.must("testnet up --validators 1");
    assert_eq!(machine.status_until("1 of 1 validators reachable"), Some(0));
    assert!(!home.join("founding").exists());
}

#[test]
fn a_demonstration_that_is_half_prepared_is_no_network() {
    let machine = Machine::new();
    let home = machine.network();
    fs::create_dir_all(home.join("people/vault")).unwrap();
    fs::write(home.join("founding"), "").unwrap();
    assert!(machine.fails("demo --exit", 4).contains("people/vault"));
    assert!(machine.fails("testnet list", 5).contains("there is no network"));
    // What a later interruption would have left must not pass for the next network's.
    fs::write(home.join("history"), format!("sha256:{}\n", "1".repeat(64))).unwrap();
    machine.must("testnet up --bare --validators 1");
    assert!(machine.fails("demo --exit", 7).contains("testnet up has founded it"));
}

#[test]
fn a_first_start_that_ended_before_the_newest_edition_is_told() {
    let machine = Machine::new();
    let failed = machine.command("testnet up --validators 1").env("PLENARY_LOG", "a=b=c").output().unwrap();
    assert_eq!(failed.status.code(), Some(9), "{failed:?}");
    let told = machine.must("testnet up").talk;
    assert!(told.contains("ended before edition 2") && told.contains("do: plenary testnet reset"), "{told}");
    for founding in ["testnet up --validators 1", "testnet up --validators 1 --bare"] {
        machine.must("testnet reset --yes");
        assert!(!machine.network().exists());
        for line in [founding, "testnet up"] {
            assert!(!machine.must(line).talk.contains("ended before"), "{line}");
        }
    }
}

#[test]
fn a_job_without_a_home_folder_is_told_that_no_head_is_kept() {
    let machine = Machine::new();
    machine.must("testnet up --validators 1");
    let (url, genesis) = (machine.url("secretariat"), machine.network().join("genesis"));
    let line = format!("verify node {url} --anchor {}", genesis.display());
    assert!(!machine.until(&line, "VERIFIED   ").talk.contains("no head is kept"));
    let output = machine.command(&line).env_clear().output().unwrap();
    assert!(
        output.status.success() && String::from_utf8_lossy(&output.stderr).contains("no head is kept"),
        "{output:?}"
    );
}

#[test]
fn a_node_that_cannot_run_is_told_with_its_last_words() {
    let machine = Machine::new();
    machine.must("testnet up --bare --validators 2");
    let late = Testnet::open(&machine.network()).unwrap().ended("secretariat").to_string();
    assert!(late.contains("secretariat runs, and is still not ready") && late.contains("do: plenary doctor"), "{late}");
    machine.must("testnet down");
    let key = machine.node("operator-a").join("keys/validator");
    fs::set_permissions(&key, fs::Permissions::from_mode(0o644)).unwrap();
    let told = machine.fails("testnet up", 9);
    assert!(told.contains("operator-a does not run") && told.contains("chmod 600"), "{told}");
    let home = machine.node("operator-a");
    let told = machine.fails(&format!("start --home {}", home.display()), 4);
    assert!(told.contains("has mode 0644"), "{told}");
}

#[test]
fn a_home_is_made_once_and_needs_its_network() {
    let machine = Machine::new();
    let told = machine.fails("start --home node", 5);
    assert!(told.contains("plenary init --home node"), "{told}");
    let made = machine.must("init --home node --name operator-d --org operator-d");
    assert_eq!(made.data, "node/request.toml\n", "{made:?}");
    assert!(made.talk.contains("next: plenary network join INVITATION --home node"), "{made:?}");
    let mode = |name: &str| fs::metadata(machine.path(name)).unwrap().permissions().mode() & 0o777;
    assert_eq!(mode("node/keys/validator"), 0o600);
    assert!(machine.fails("init --home node --name operator-d --org operator-d", 7).contains("node/node.toml"));
    let told = machine.fails("start --home node", 5);
    assert!(
        told.contains("node/genesis is not there") && told.contains("the secretariat has the invitation"),
        "{told}"
    );
    let request = machine.json("init --home other --name operator-e --org operator-e");
    let public: Vec<usize> =
        ["key", "peer", "cosigner", "log"].iter().map(|part| request[part].as_str().unwrap().len()).collect();
    assert_eq!(public, [64; 4]);
}

#[test]
fn data_that_is_lost_is_a_failure() {
    let machine = Machine::new();
    let full = fs::OpenOptions::new().write(true).open("/dev/full").unwrap();
    let output = machine.command("meeting announce --example").stdout(full).output().unwrap();
    let talk = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(1), "{talk}");
    assert!(talk.contains("error: the output could not be written"), "{talk}");
}

#[test]
fn a_reader_who_stops_reading_stops_nothing() {
    let machine = Machine::new();
    for line in ["meeting announce --example", "--help", "key list", "status --node http://127.0.0.1:1"] {
        let mut child = machine.command(line).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        // Both ends are closed before or while it writes; either is a closed pipe to it.
        drop((child.stdout.take(), child.stderr.take()));
        let expected = if line.starts_with("status") { 8 } else { 0 };
        assert_eq!(child.wait().unwrap().code(), Some(expected), "{line}");
    }
}

#[test]
fn weighing_that_is_interrupted_leaves_nothing() {
    let machine = Machine::new();
    let scratch = machine.path("scratch");
    fs::create_dir(&scratch).unwrap();
    let mut command = machine.command("testnet weigh 1000000");
    let mut weighing = command.env("TMPDIR", &scratch).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(weighing.stderr.take().unwrap()).lines();
    let is_under_way = lines.any(|line| line.unwrap().starts_with("making the log"));
    weighing.kill().unwrap();
    weighing.wait().unwrap();
    assert!(is_under_way);
    assert_eq!(fs::read_dir(scratch).unwrap().count(), 0);
}
