//! READY means that records become final; `status`, `/readyz`, `doctor` and the figures say the same of each trouble.

use std::{
    fs::{self, DirEntry},
    process::{Child, Command, Stdio},
};

use crate::machine::Machine;

/// The node that is asked, the one in trouble, and another one.
const ASKED: &str = "secretariat";
const PATIENT: &str = "operator-a";
const OTHER: &str = "regulator-b";

impl Machine {
    /// Waits until a node says `words`; then all four say that `check` fails.
    fn all_say(&self, name: &str, check: &str, words: &str) {
        let home = format!("--home {}", self.node(name).display());
        self.until(&format!("status --ready {home}"), &format!("FAIL  {check}"));
        self.until(&format!("status --ready {home}"), words);
        for command in ["status", "doctor"] {
            let done = self.type_in(&format!("{command} {home}"));
            assert!(done.code == Some(9) && done.data.contains(words), "{command}: {done:?}");
        }
        let ready = self.ops(name, "readyz");
        assert!(ready.ends_with("503") && ready.contains(words), "{ready}");
        assert!(self.ops(name, "metrics").contains(&format!("plenary_check{{check=\"{check}\"}} 0")));
    }

    /// Starts the patient anew, with `before` ahead of the program on its line.
    fn restart_under(&self, before: &str) -> Child {
        self.must(&format!("testnet stop {PATIENT}"));
        let line = format!("exec {before} \"$0\" start --home \"$1\"");
        let mut shell = Command::new("bash");
        shell.args(["-c", &line, env!("CARGO_BIN_EXE_plenary")]).arg(self.node(PATIENT));
        let node = shell.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
        fs::write(self.node(PATIENT).join("pid"), node.id().to_string()).unwrap();
        node
    }

    /// What the patient says to a record that it does not take.
    fn turns_away(&self) -> String {
        fs::write(self.path("form.toml"), self.must("organization register --example").data).unwrap();
        let (key, url) = (self.network().join("people/tsb"), self.url(PATIENT));
        self.fails(&format!("organization register form.toml --key {} --node {url}", key.display()), 9)
    }
}

#[test]
fn a_validator_that_does_not_vote_is_not_counted() {
    let machine = Machine::new();
    machine.must("testnet up");
    machine.signal(OTHER, "KILL");
    let idle = "not reachable: regulator-b; reachable, and not voting: operator-a";
    let behind =
        "env FAKETIME=-60 FAKETIME_DONT_FAKE_MONOTONIC=1 LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketimeMT.so.1)";
    for (under, check, words, to_members) in [
        ("env PLENARY_DISK_RESERVE_MIB=999999999", "disk", "as disk_reserve_mib says", "its disk is nearly full"),
        (behind, "clock", "behind those of other validators", "its clock is wrong"),
    ] {
        let mut node = machine.restart_under(under);
        machine.all_say(PATIENT, check, words);
        machine.all_say(ASKED, "agreement", idle);
        machine.until(&format!("status --node {}", machine.url(PATIENT)), "3 of 4 validators reachable");
        let said = machine.turns_away();
        assert!(said.contains(to_members), "{said}");
        machine.must(&format!("testnet stop {PATIENT}"));
        node.wait().unwrap();
    }

    let journal = machine.node(PATIENT).join("journal");
    for (aside, words) in
        [("lost", "(it is missing); it only follows. Stop it"), ("silenced", "another process uses it")]
    {
        fs::rename(&journal, journal.with_extension(aside)).unwrap();
        machine.must(&format!("testnet start {PATIENT}"));
        machine.all_say(PATIENT, "participation", words);
        machine.all_say(ASKED, "agreement", idle);
        assert!(machine.ops(ASKED, "metrics").contains("plenary_validators_voting 2\n"));
        machine.must(&format!("testnet stop {PATIENT}"));
        fs::rename(journal.with_extension(aside), &journal).unwrap();
    }
}

#[test]
fn a_validator_that_is_there_and_takes_no_part_is_not_waited_for() {
    let machine = Machine::new();
    machine.must("testnet up");
    let home = format!("--home {}", machine.node(ASKED).display());
    machine.must(&format!("node log info,plenary_node::peers=debug {home}"));
    let mut node = machine.restart_under("env PLENARY_DISK_RESERVE_MIB=999999999");
    machine.until(&format!("status --ready {home}"), "reachable, and not voting: operator-a");
    // After the first block at the latest, the node has told its replica.
    ["one", "two"].into_iter().for_each(|id| machine.register(id, ""));
    let log = machine.log(ASKED);
    let last = log.lines().rfind(|line| line.contains("proposals are not waited for"));
    assert!(last.is_some_and(|line| line.contains(PATIENT)), "{log}");
    machine.must("testnet down");
    node.wait().unwrap();
}

#[test]
fn a_frozen_validator_is_missed_and_records_wait_for_it() {
    let machine = Machine::new();
    machine.must("testnet up");
    machine.signal(OTHER, "KILL");
    fs::write(machine.path("form.toml"), machine.must("organization register --example").data).unwrap();
    machine.signal(PATIENT, "STOP");
    let line =
        format!("organization register form.toml --wait 0 --key {}", machine.network().join("people/tsb").display());
    let said = machine.type_in(&line).said();
    assert!(said.contains("not final yet"), "{said}");
    machine.all_say(ASKED, "agreement", "not reachable: operator-a, regulator-b");
    machine.all_say(ASKED, "progress", "records wait, and no block comes");
    machine.signal(PATIENT, "CONT");
    machine.until("status --ready", "ok    progress");
    machine.must("organization show university-a");
    machine.signal(PATIENT, "STOP");
    machine.must(&format!("testnet stop {PATIENT}"));
}

#[test]
fn a_node_under_nohup_outlives_its_terminal_and_leaves_no_core() {
    let machine = Machine::new();
    machine.must("testnet up --validators 2");
    let mut node = machine.restart_under("nohup");
    machine.until("status --ready", "ok    agreement");
    machine.signal(PATIENT, "HUP");
    machine.register("afterwards", "");
    let of_process = |file: &str| fs::read_to_string(format!("/proc/{}/{file}", machine.pid(PATIENT))).unwrap();
    assert!(of_process("limits").split_whitespace().collect::<String>().contains("Maxcorefilesize00bytes"));
    assert_eq!(of_process("coredump_filter"), "00000000\n");
    machine.must("testnet down");
    node.wait().unwrap();
}

#[test]
fn what_a_block_waits_for_keeps_the_priority_of_the_process() {
    let machine = Machine::new();
    machine.must("testnet up --validators 2");
    // Documents are counted once their index has been written.
    machine.until(&format!("status --home {}", machine.node(PATIENT).display()), "named by the ledger");
    let threads = Vec::from_iter(fs::read_dir(format!("/proc/{}/task", machine.pid(PATIENT))).unwrap().flatten());
    let of = |name: &str, file: &str| {
        let read = |thread: &DirEntry, file: &str| fs::read_to_string(thread.path().join(file)).unwrap_or_default();
        read(threads.iter().find(|thread| read(thread, "comm").trim() == name).expect(name), file)
    };
    // It is the nineteenth field, and the name is the second.
    let niceness = |stat: &str| stat.rsplit_once(") ").unwrap().1.split(' ').nth(16).unwrap().parse::<i32>().unwrap();
    let own = niceness(&fs::read_to_string("/proc/thread-self/stat").unwrap());
    for name in ["replica", "network", "index", "rocksdb:high"] {
        assert_eq!(niceness(&of(name, "stat")), own, "{name}");
    }
    // Not every system counts what a thread writes.
    let has_written = |name| of(name, "io").lines().any(|line| line.starts_with("wchar") && line != "wchar: 0");
    assert_eq!(has_written("index"), has_written("replica"));
    machine.must("testnet down");
}

#[test]
fn commands_mean_the_network_that_was_started_last() {
    let machine = Machine::new();
    machine.must("testnet up --validators 1 --home first");
    machine.must("testnet up --validators 2 --home second");
    machine.must(&format!("testnet stop {PATIENT}"));
    let (second, first) = (machine.until("status", "NOT READY"), machine.type_in("status --home first"));
    machine.must("testnet down --home first");
    assert!(second.data.contains("missing: operator-a") && second.talk.contains("asked      http://"), "{second:?}");
    assert!(first.code == Some(0) && first.data.contains("1 of 1 validators"), "{first:?}");
}
