//! What an operator's machines see of a node that runs, what systemd hears of it, and what its operator changes.

use std::{
    collections::BTreeSet,
    fs,
    io::{Read as _, Write as _},
    net::TcpStream,
    os::unix::{
        fs::{MetadataExt as _, PermissionsExt as _},
        net::UnixDatagram,
    },
    process::{Command, Stdio},
    thread,
    time::Duration,
};

use plenary_node::config::Config;
use plenary_tests::documents;

use crate::{machine::Machine, typed::Done};

const OPERATIONS: &str = include_str!("../../../../docs/operations.md");
const ALERTS: &str = include_str!("../../../../node-config/alerts.yml");
const DASHBOARD: &str = include_str!("../../../../node-config/dashboard.json");
const BENCHMARK: &str = include_str!("../../src/commands/testnet/bench/metrics.rs");

/// The labels that there are: none of them can hold a person, a document or an address.
const LABELS: [&str; 13] = [
    "check",
    "code",
    "commit",
    "kind",
    "le",
    "method",
    "outcome",
    "protocol",
    "reason",
    "stage",
    "type",
    "validator",
    "version",
];

/// What stands in for programs that need a whole machine: the service runs as systemd would run it.
const MACHINE: [(&str, &str); 4] = [
    ("sudo", "exec \"$@\""),
    ("apt", "test \"$1\" = install && systemctl restart plenary"),
    ("journalctl", "test \"$1 $2\" = \"--unit plenary\" && cat \"$PLENARY_HOME/journal.txt\""),
    (
        "systemctl",
        "test \"${*: -1}\" = plenary
plenary node stop || true
plenary start --home \"$PLENARY_HOME\" </dev/null >>\"$PLENARY_HOME/journal.txt\" 2>&1 &
echo $! >\"$PLENARY_HOME/pid\"
until curl --silent --fail \"$OPS/readyz\"; do kill -0 $!; done",
    ),
];

/// How often a node is asked for what must come.
const PATIENCE: u32 = 1_000;

impl Machine {
    /// A machine on which two validators run.
    fn with_two() -> Self {
        let machine = Self::new();
        machine.must("testnet up --bare --validators 2");
        machine
    }

    fn config(&self, name: &str) -> Config {
        Config::read(&self.node(name)).unwrap()
    }

    /// What the node answers to a machine: the status and the text.
    fn get(&self, name: &str, path: &str) -> (u16, String) {
        let address = self.config(name).ops.listen;
        let mut stream = TcpStream::connect(address).unwrap();
        write!(stream, "GET {path} HTTP/1.1\r\nhost: {address}\r\nconnection: close\r\n\r\n").unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        let (head, body) = answer.split_once("\r\n\r\n").unwrap();
        (head.split(' ').nth(1).unwrap().parse().unwrap(), body.to_owned())
    }
}

/// The names of metrics in a text.
fn named(text: &str) -> BTreeSet<&str> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    words.filter(|word| word.starts_with("plenary_")).collect()
}

#[test]
fn every_figure_that_is_named_exists_and_names_nobody() {
    let machine = Machine::with_two();
    machine.register("example-org", "");
    assert_ne!(machine.try_register("example-org", "Another", "").code, Some(0), "there is one of this id");
    let (status, figures) = machine.get("secretariat", "/metrics");
    assert_eq!(status, 200, "{figures}");
    assert!(figures.ends_with("# EOF\n"), "{figures}");
    let samples: Vec<&str> = figures.lines().filter(|line| !line.starts_with('#')).collect();
    let exist: BTreeSet<&str> = samples.iter().filter_map(|line| line.split(['{', ' ']).next()).collect();
    for (file, text) in [("alerts.yml", ALERTS), ("dashboard.json", DASHBOARD), ("the benchmark", BENCHMARK)] {
        let missing: Vec<&str> = named(text).difference(&exist).copied().collect();
        assert!(missing.is_empty(), "{file} names {missing:?}, which this node has not:\n{figures}");
    }
    for wanted in [
        "plenary_ledger_height 1",
        "plenary_records_total{type=\"organization.register\"} 1",
        "plenary_consensus_rounds_total{outcome=\"decided\"} 1",
        "plenary_validators_reachable 2",
        "plenary_validator_connected{validator=\"operator-a\"} 1",
        "plenary_check{check=\"agreement\"} 1",
        "plenary_rpc_requests_total{method=\"ledger_submitRecord\",code=\"0\"} 1",
    ] {
        assert!(samples.contains(&wanted), "{wanted}\n{figures}");
    }
    let syncs = samples.iter().find_map(|line| line.strip_prefix("plenary_journal_sync_duration_seconds_count "));
    assert!(2 <= syncs.unwrap().parse::<u32>().unwrap(), "a block takes two votes:\n{figures}");
    for line in &samples {
        let labels = line.split_once('{').and_then(|(_, rest)| rest.rsplit_once('}')).map_or("", |(labels, _)| labels);
        for label in labels.split(',').filter(|label| !label.is_empty()) {
            assert!(LABELS.contains(&label.split('=').next().unwrap()), "{line}");
        }
        assert!(!line.contains("example-org") && !line.contains("127.0.0.1"), "{line}");
    }
}

#[test]
fn a_node_says_what_it_lacks() {
    let machine = Machine::with_two();
    assert_eq!(machine.get("secretariat", "/livez"), (200, "live\n".to_owned()));
    assert_eq!(machine.get("secretariat", "/readyz"), (200, "ready\n".to_owned()));
    let (_, checks) = machine.get("secretariat", "/readyz?verbose");
    for check in ["loop", "ledger", "agreement", "disk", "participation"] {
        assert!(checks.contains(&format!("\nok {check}: ")), "{checks}");
    }
    machine.must("testnet stop operator-a");
    let mut answer = (200, String::new());
    for _ in 0..PATIENCE {
        answer = machine.get("secretariat", "/readyz");
        if answer.0 == 503 {
            break;
        }
    }
    assert_eq!(answer.0, 503);
    let why = "FAIL agreement: 1 of 2 validators are reachable, 2 are needed; not reachable: operator-a, since 2";
    assert!(answer.1.starts_with("not ready\n") && answer.1.contains(why), "{}", answer.1);
    assert_eq!(machine.get("secretariat", "/livez").0, 200, "it lives, though it is of no use");
}

#[test]
fn an_operator_changes_a_node_while_it_runs() {
    let machine = Machine::with_two();
    let home = machine.node("operator-a").display().to_string();
    assert!(machine.must(&format!("node log --home {home}")).data.contains("info"));
    assert!(machine.must(&format!("node log verbose --home {home}")).talk.contains("\"verbose\" is no level"));
    assert!(!machine.must(&format!("node log info,plenary_rpc=debug --home {home}")).talk.contains("no level"));
    assert!(machine.must(&format!("node log --home {home}")).data.contains("plenary_rpc=debug"));
    let wrong = machine.type_in(&format!("node log plenary=loud --home {home}"));
    assert_eq!(wrong.code, Some(2), "{wrong:?}");

    machine.must(&format!("node stop --home {home}"));
    assert!(machine.must("testnet list").data.contains("stopped"), "nothing is left of it when the command ends");
    let silent = machine.type_in(&format!("node log --home {home}"));
    assert_eq!(silent.code, Some(8), "{silent:?}");
    assert!(silent.talk.contains("do: start the node"), "{silent:?}");
}

#[test]
fn systemd_hears_how_the_node_is_and_the_journal_how_urgent_a_line_is() {
    let machine = Machine::with_two();
    machine.must("testnet stop operator-a");
    let socket = machine.path("notify");
    let supervisor = UnixDatagram::bind(&socket).unwrap();
    supervisor.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
    let log = fs::File::create(machine.path("journal")).unwrap();
    let journal = format!("{}:{}", log.metadata().unwrap().dev(), log.metadata().unwrap().ino());
    let mut command = machine.command(&format!("start --home {}", machine.node("operator-a").display()));
    command.env("NOTIFY_SOCKET", &socket).env("WATCHDOG_USEC", "300000").env("JOURNAL_STREAM", journal);
    let mut node = command.stdout(Stdio::null()).stderr(log).spawn().unwrap();
    let mut heard = Vec::new();
    let mut hear = || {
        let mut message = [0; 512];
        let length = supervisor.recv(&mut message).unwrap();
        heard.push(String::from_utf8_lossy(&message[..length]).into_owned());
        heard.last().unwrap().clone()
    };
    assert_eq!(hear(), "READY=1");
    assert!(hear().starts_with("STATUS="));
    assert_eq!(hear(), "WATCHDOG=1");
    assert!(hear().starts_with("STATUS="), "it is told again and again");
    // A supervisor always listens: what it does not take in is lost once ten messages wait.
    thread::scope(|scope| {
        scope.spawn(|| machine.must(&format!("node stop --home {}", machine.node("operator-a").display())));
        while hear() != "STOPPING=1" {}
    });
    assert!(node.wait().unwrap().success());
    let written = fs::read_to_string(machine.path("journal")).unwrap();
    let started = written.lines().find(|line| line.contains("started")).unwrap_or_else(|| panic!("{written}"));
    assert!(started.starts_with("<6> INFO plenary_node::start: started node=operator-a"), "{started}");
}

#[test]
fn what_operators_are_told_to_type_does_what_it_says() {
    let machine = Machine::with_two();
    let home = fs::canonicalize(machine.node("operator-a")).unwrap();
    let config = machine.config("operator-a");
    let bin = machine.path("bin");
    fs::create_dir(&bin).unwrap();
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_plenary"), bin.join("plenary")).unwrap();
    for (program, script) in MACHINE {
        fs::write(bin.join(program), format!("#!/bin/bash\nset -e\n{script}\n")).unwrap();
        fs::set_permissions(bin.join(program), fs::Permissions::from_mode(0o755)).unwrap();
    }
    let path = format!("{}:{}", bin.display(), std::env::var("PATH").unwrap());
    let ops = format!("http://{}", config.ops.listen);
    for part in ["## Installing", "## Running", "## Watching", "## Upgrading"] {
        for documents::Line { command, code } in documents::lines(OPERATIONS, part) {
            let typed = command.replace("http://127.0.0.1:9645", &ops);
            let mut shell = Command::new("bash");
            shell.args(["-euc", &typed]).env("PATH", &path).env("PLENARY_HOME", &home).env("OPS", &ops);
            shell.env("PLENARY_NODE", format!("http://{}", config.web.listen)).env("HOME", machine.path(""));
            let done = Done::of(shell.current_dir(machine.path("")).stdin(Stdio::null()));
            assert_eq!(done.code, Some(code), "{command}\n{}", done.said());
        }
    }
}
