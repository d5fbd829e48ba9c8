//! The demonstration as a person runs it: four processes, the whole history, receipts.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]
#![allow(clippy::arithmetic_side_effects, reason = "a failing test may panic")]

mod clients;
mod members;
mod pages;
mod played;
mod regions;
mod signatures;

use std::{
    collections::BTreeSet,
    fs,
    io::{BufRead as _, BufReader, Read as _},
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Child, ChildStderr, Command, Output, Stdio},
    sync::{Mutex, MutexGuard},
    time::Duration,
};

use plenary_cli::commands::testnet::{demo::history, network::Testnet};
use plenary_core::signature::MemberKey;
use plenary_procedure::values::Pid;
use plenary_rpc::client::Client;
use plenary_tests::{documents, others};
use serde_json::{Value, json};

/// One demonstration at a time: each looks for free ports.
static ALONE: Mutex<()> = Mutex::new(());

fn alone() -> MutexGuard<'static, ()> {
    ALONE.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

fn plenary(home: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_plenary"));
    at_home(&mut command, home);
    command
}

fn at_home(command: &mut Command, home: &Path) {
    for variable in ["XDG_STATE_HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "PLENARY_NODE", "PLENARY_KEY"] {
        command.env_remove(variable);
    }
    command.env("HOME", home).stdin(Stdio::null());
}

/// A demonstration that runs until it is dropped.
struct Demo {
    child: Child,
    said: BufReader<ChildStderr>,
    lines: Vec<String>,
    url: String,
    ledger: String,
}

impl Demo {
    /// Where another of its nodes is reached.
    fn node(&self, home: &Path, name: &str) -> String {
        let list: Value =
            serde_json::from_slice(&plenary(home).args(["testnet", "list", "--json"]).output().unwrap().stdout)
                .unwrap();
        let nodes = list.as_array().unwrap();
        nodes.iter().find(|node| node["name"] == name).unwrap()["url"].as_str().unwrap().to_owned()
    }

    /// Starts on a history that has been played already.
    fn resume(home: &Path) -> Self {
        played::copy_to(home);
        Self::start(home)
    }

    fn start(home: &Path) -> Self {
        let mut child = plenary(home).arg("demo").stderr(Stdio::piped()).spawn().unwrap();
        let (mut url, mut ledger, mut lines) = (None, None, Vec::new());
        let mut said = BufReader::new(child.stderr.take().unwrap());
        for line in said.by_ref().lines() {
            let line = line.unwrap();
            let word = |at: usize| line.split_whitespace().nth(at).unwrap_or_default().to_owned();
            match line.split_whitespace().next() {
                Some("ledger") => ledger = Some(word(1)),
                Some("JSON-RPC") => url = Some(word(1).trim_end_matches("/rpc").to_owned()),
                _ => {}
            }
            lines.push(line.clone());
            if line.starts_with("next:") {
                break;
            }
        }
        let told = lines.join("\n");
        let url = url.unwrap_or_else(|| panic!("{told}"));
        let ledger = ledger.unwrap_or_else(|| panic!("{told}"));
        Self { child, said, lines, url, ledger }
    }

    fn ask(&self, home: &Path, words: &[&str]) -> Output {
        plenary(home).args(words).args(["--node", &self.url]).output().unwrap()
    }

    /// What a terminal sends when somebody presses Ctrl-C, and what is said then.
    fn interrupt(mut self) -> (Option<i32>, String) {
        signal(&self.child, "-INT");
        let mut rest = String::new();
        self.said.read_to_string(&mut rest).unwrap();
        (self.child.wait().unwrap().code(), rest)
    }
}

impl Drop for Demo {
    fn drop(&mut self) {
        if self.child.try_wait().unwrap().is_none() {
            signal(&self.child, "-TERM");
            self.child.wait().unwrap();
        }
    }
}

fn signal(child: &Child, signal: &str) {
    let asked = format!("kill {signal} {}", child.id());
    assert!(Command::new("sh").args(["-c", &asked]).status().unwrap().success());
}

fn text(output: &Output) -> String {
    [output.stdout.as_slice(), &output.stderr].iter().map(|bytes| String::from_utf8_lossy(bytes)).collect()
}

fn state(home: &Path) -> PathBuf {
    home.join(".local/state/plenary/demo")
}

#[test]
fn the_history_is_played_kept_and_verified() {
    let _alone = alone();
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path();
    let demo = Demo::start(home);
    let status = text(&demo.ask(home, &["status"]));
    assert!(status.starts_with("READY") && status.contains("replays history"), "{status}");
    assert!(status.contains("all records final, 4 of 4 validators reachable"), "{status}");
    let is_timed = |demo: &Demo| demo.lines.iter().any(|line| line.starts_with("  played ") && line.ends_with(" s"));
    assert!(is_timed(&demo), "{:?}", demo.lines);

    // Idle validators are told apart from those that lag.
    let is_level = |line: &str| {
        let words: Vec<&str> = line.split_whitespace().collect();
        words.get(2) == Some(&"connected") && words.get(4) == Some(&"0")
    };
    let are_level = || text(&demo.ask(home, &["status"])).lines().filter(|line| is_level(line)).count() == 3;
    assert!((0..1_000).any(|_| are_level()), "{}", text(&demo.ask(home, &["status"])));

    // The twelve days of ToR 2.10 and the seven of the notice, both with their numbers.
    let shown = text(&demo.ask(home, &["contribution", "show", "DLT-I-035"]));
    for words in ["waived  R31", "ToR 2.10", "days before 7; days needed 12", "met     R51", "by 2017-10-10"] {
        assert!(shown.contains(words), "{words}: {shown}");
    }
    // The lifetime ended on 17 April 2019, but for an extension of which nobody has the document.
    let shown = text(&demo.ask(home, &["deliverable", "show", "D3.3"]));
    for words in ["waived  R07", "extended to 2019-09-30; extension ", "withdrawn"] {
        assert!(shown.contains(words), "{words}: {shown}");
    }

    // The group ended when its home page says, and not when its lifetime did.
    let shown = text(&demo.ask(home, &["group", "show"]));
    assert!(shown.contains("concluded") && !shown.contains("2019-10-31"), "{shown}");

    // What the sources are silent about is shown at work by synthetic acts.
    let list = |record_type: &str| text(&demo.ask(home, &["records", "list", "--type", record_type]));
    for record_type in [
        "agenda.publish",
        "decision.record",
        "action.close",
        "report.approve",
        "liaison.send",
        "ipr.supersede",
        "progress.report",
        "lifetime.extend",
        "final.report",
        "erasure.acknowledge",
        "record.correct",
        "record.void",
    ] {
        assert!(list(record_type).contains(record_type), "{}", list(record_type));
    }

    let file = home.join("contribution-35.txt");
    fs::copy(state(home).join("documents/contribution-35.txt"), &file).unwrap();
    let receipt = home.join("contribution-35.txt.receipt");
    let got = demo.ask(home, &["receipt", "get", "DLT-I-035", "--out", receipt.to_str().unwrap()]);
    assert!(got.status.success(), "{}", text(&got));
    check(home, &demo.ledger, &file, &receipt, 0);
    others_take_what_is_exported(&demo, home, &receipt);
    fs::write(&file, fs::read_to_string(&file).unwrap().replace("SYNTHETIC", "synthetic")).unwrap();
    check(home, &demo.ledger, &file, &receipt, 10);
    senders_are_told_what_lists_say(&demo);
    members::check(&demo, home);
    goes_on(demo, home);
}

/// The answer to a sender is written by code of its own. One record of each type is asked for, with and without a waiver.
#[tokio::main(flavor = "current_thread")]
async fn senders_are_told_what_lists_say(demo: &Demo) {
    let client = Client::new(&demo.url).unwrap();
    let ask = async |method, params| client.call(method, params, Duration::ZERO).await.unwrap();
    let (mut asked, mut params) = (BTreeSet::new(), json!({ "limit": 100 }));
    loop {
        let page = ask("ledger_listRecords", params.clone()).await;
        for record in page["items"].as_array().unwrap() {
            let is_waived = record["findings"].as_array().unwrap().iter().any(|it| it["result"] == "waived");
            if asked.insert((record["type"].to_string(), is_waived)) {
                let told = ask("ledger_getSubmission", json!({ "id": record["id"] })).await;
                assert_eq!(told, json!({ "id": record["id"], "state": "final", "record": record }));
            }
        }
        let Some(cursor) = page["next_cursor"].as_str() else { break };
        params["cursor"] = cursor.into();
    }
    assert!(asked.len() > 30 && asked.iter().any(|(_, is_waived)| *is_waived), "{asked:?}");
}

/// Programs that others wrote take every signature of the history, and read who did what.
fn others_take_what_is_exported(demo: &Demo, home: &Path, receipt: &Path) {
    let folder = home.join("exports");
    fs::create_dir(&folder).unwrap();
    let path = |name: &str| folder.join(name).display().to_string();
    let must = |words: &[&str]| {
        let done = demo.ask(home, words);
        assert!(done.status.success(), "{words:?}: {}", text(&done));
        done.stdout
    };
    must(&["export", "tiles", &path("log"), "--anchor", &demo.ledger]);
    must(&["export", "keys", &path("keys"), "--anchor", &demo.ledger]);
    fs::write(path("allowed_signers"), must(&["export", "signers", "--anchor", &demo.ledger])).unwrap();
    let signatures = signatures::check_records(&folder);
    assert!(signatures > 100, "{signatures}");
    assert_eq!(signatures::check_cosignatures(&folder), 3);

    must(&["deliverable", "dossier", "D3.3", "--out", &path("D3.3.tar")]);
    let graph = must(&["export", "prov", "--dossier", &path("D3.3.tar"), "--anchor", &demo.ledger]);
    fs::write(path("D3.3.json"), graph).unwrap();
    if let Some(found) = others::run(env!("CARGO_TARGET_TMPDIR"), "provenance.py", &[path("D3.3.json").into()]) {
        let found: Vec<usize> = found.split(' ').map(|number| number.parse().unwrap()).collect();
        assert!(found.len() == 3 && found.iter().all(|number| *number > 5), "{found:?}");
    }
    for script in ["receipts.py", "receipts.cjs"] {
        assert!(
            others::run(env!("CARGO_TARGET_TMPDIR"), script, &[receipt.to_owned()])
                .is_none_or(|checked| checked == "1")
        );
    }
}

/// A folder in which another version has begun is shown as it is.
#[test]
fn another_versions_history_is_not_gone_on_with() {
    let _alone = alone();
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path();
    played::copy_to(home);
    fs::write(state(home).join("history"), format!("sha256:{}\n", "1".repeat(64))).unwrap();
    let shown = plenary(home).args(["demo", "--exit"]).output().unwrap();
    assert!(shown.status.success() && text(&shown).contains("as another version played it"), "{}", text(&shown));
    let network = Testnet::open(&state(home)).unwrap();
    let people = ["chair", "editor"].map(|name| {
        let who = history::who(name, &MemberKey::of(&network.person(name).unwrap())).unwrap();
        Pid::parse(who.as_str()).unwrap()
    });
    regions::check(&state(home).join("nodes/secretariat"), people.each_ref());
    fs::write(state(home).join("history"), "another\n").unwrap();
    let refused = plenary(home).args(["demo", "--exit"]).output().unwrap();
    assert_eq!(refused.status.code(), Some(7), "{}", text(&refused));
    assert!(text(&refused).contains("do: plenary testnet reset --home"), "{}", text(&refused));
}

#[test]
fn an_interrupted_replay_leaves_no_node_running_and_goes_on() {
    let _alone = alone();
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path();
    let mut child = plenary(home).arg("demo").stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(child.stderr.take().unwrap());
    assert!(said.by_ref().lines().any(|line| line.unwrap().starts_with("  replaying ")));
    let (code, said) = Demo { child, said, lines: Vec::new(), url: String::new(), ledger: String::new() }.interrupt();
    let listed = text(&plenary(home).args(["testnet", "list"]).output().unwrap());
    plenary(home).args(["testnet", "down"]).output().unwrap();
    assert_eq!((code, listed.matches("  stopped  ").count()), (Some(0), 4), "{said}{listed}");
    let again = plenary(home).args(["demo", "--exit"]).output().unwrap();
    assert!(again.status.success() && text(&again).contains("all records"), "{}", text(&again));
}

/// A second run finds everything where it was, though not its ports.
fn goes_on(demo: Demo, home: &Path) {
    let (ledger, url) = (demo.ledger.clone(), demo.url.clone());
    let twice = plenary(home).arg("demo").output().unwrap();
    assert_eq!(twice.status.code(), Some(7), "{}", text(&twice));
    assert!(text(&twice).contains("runs in") && text(&twice).contains("do: "), "{}", text(&twice));
    let (code, said) = demo.interrupt();
    assert_eq!((code, said.contains("all validators have stopped")), (Some(0), true), "{said}");
    let listed = text(&plenary(home).args(["testnet", "list"]).output().unwrap());
    assert_eq!(listed.matches("  stopped  ").count(), 4, "{listed}");

    let held = TcpListener::bind(url.trim_start_matches("http://")).unwrap();
    let again = Demo::start(home);
    let told = again.lines.join("\n");
    let port = held.local_addr().unwrap().port();
    assert!(told.contains(&format!("secretariat: port {port} is taken, ")) || port != 8_645, "{told}");
    assert_ne!(again.url, url);
    assert_eq!(again.ledger, ledger);
    let records = text(&again.ask(home, &["records", "list", "--limit", "1"]));
    assert!(records.contains("2017-05-01T09:00:00Z"), "{records}");
}

/// Rust and the shell script come to the same exit code.
fn check(home: &Path, ledger: &str, file: &Path, receipt: &Path, code: i32) {
    let verified = plenary(home).args(["verify", file.to_str().unwrap(), "--anchor", ledger]).output().unwrap();
    assert_eq!(verified.status.code(), Some(code), "{}", text(&verified));
    let script = plenary(home).args(["receipt", "explain", file.to_str().unwrap(), "--script"]).output().unwrap();
    let path = home.join("audit.sh");
    fs::write(&path, &script.stdout).unwrap();
    let parts = ["genesis", "entry", "proof"].map(|part| receipt.join(part));
    let audited = Command::new("bash").arg(&path).args(parts).arg(ledger).arg(file).output().unwrap();
    assert_eq!(audited.status.code(), Some(code), "{}", text(&audited));
}

/// How the logs of the nodes end, for whoever has to find out why one is gone.
fn last_words(home: &Path) -> String {
    let network = Testnet::open(&state(home)).unwrap();
    network.names().iter().map(|name| format!("{name}: {:#?}\n", network.last_words(name, 8).unwrap().1)).collect()
}

/// Types what a document shows, line by line, in a shell that knows `plenary`.
fn type_all(start: fn(&Path) -> Demo, document: &str, part: &str) {
    let _alone = alone();
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path();
    let demo = start(home);
    let bin = home.join("bin");
    fs::create_dir(&bin).unwrap();
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_plenary"), bin.join("plenary")).unwrap();
    let path = format!("{}:{}", bin.display(), std::env::var("PATH").unwrap());
    let mut exports = String::new();
    for documents::Line { command, code } in documents::lines(document, part) {
        if command == "plenary demo" {
            continue;
        }
        if command.starts_with("export ") {
            exports.push_str(&format!("{command}\n"));
        }
        let typed = command.replace("sha256:…", &demo.ledger).replace("http://localhost:8645", &demo.url);
        let typed = typed.replace("http://localhost:8646", &demo.node(home, "operator-a"));
        let mut shell = Command::new("bash");
        at_home(&mut shell, home);
        shell.args(["-euc", &format!("{exports}{typed}")]).current_dir(state(home).join("documents"));
        let output = shell.env("PATH", &path).env("PLENARY_NODE", &demo.url).output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{command}\n{}{}", text(&output), last_words(home));
        let is_done = code == 0 && command.starts_with("plenary ");
        let talk = String::from_utf8_lossy(&output.stderr);
        assert!(!is_done || talk.lines().last().is_some_and(|line| line.starts_with("next: ")), "{command}\n{talk}");
    }
}

#[test]
fn the_readme_s_commands_do_what_it_says() {
    type_all(Demo::start, include_str!("../../../README.md"), "## Look around");
}

#[test]
fn the_documented_commands_do_what_is_said() {
    type_all(Demo::resume, include_str!("../../../docs/commands.md"), "## With the demonstration");
}
