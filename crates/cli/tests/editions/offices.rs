//! Operators put the second edition in force, and a secretariat that has lost its key gets another: as the manual says.

use std::process::Command;

use plenary_node::{home::keyfile, shell::quoted};
use plenary_tests::documents;

use crate::{NEWER, OPERATORS, key, network::Network, register};

const OPERATIONS: &str = include_str!("../../../../docs/operations.md");
const COMMANDS: &str = include_str!("../../../../docs/commands.md");

/// Types a line at a time of the past, among the keys of all who sign; gives its exit code, and all that it says.
pub(crate) fn type_in(network: &Network, time: &str, line: &str) -> (Option<i32>, String) {
    let program = quoted(env!("CARGO_BIN_EXE_plenary"));
    let plenary = format!("plenary() {{ faketime -m '{time} UTC' {program} \"$@\"; }}");
    let mut shell = Command::new("bash");
    shell.args(["-ec", &format!("exec 2>&1; {plenary}; {line}")]).current_dir(network.path().join("people"));
    shell.env("HOME", network.path()).env("PLENARY_NODE", network.testnet().url(NEWER).unwrap());
    let done = shell.env("FAKETIME_DONT_FAKE_MONOTONIC", "1").output().unwrap();
    (done.status.code(), String::from_utf8(done.stdout).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_secretariat_gets_new_keys_by_the_manual() {
    let network = Network::start_replay(|_| ()).await;
    let must = |time: &str, line: &str| {
        let (code, said) = type_in(&network, time, line);
        assert_eq!(code, Some(0), "{line}\n{said}");
        said
    };
    for operator in OPERATORS {
        register(&network, "2017-05-02T10:00:00Z", operator).await;
        keyfile::create(&network.path().join(format!("people/key-{operator}")), &key(operator)).unwrap();
    }
    for line in documents::lines(OPERATIONS, "## Another edition of the rules") {
        must("2018-01-10", &line.command);
    }

    let lines = documents::lines(COMMANDS, "## The keys of an organisation");
    for line in &lines {
        must("2018-03-01", &line.command.replace("key new", "key new --no-passphrase"));
    }
    let said = must("2018-03-02", "plenary status");
    assert!(said.contains("new keys wait to come into force for tsb") && said.contains("spares: "), "{said}");
    let register = "plenary organization register --example > form.toml; plenary organization register form.toml --key";
    let (code, said) = type_in(&network, "2018-03-02", &format!("{register} tsb"));
    assert!(code != Some(0) && said.contains("was revoked"), "{said}");

    must("2018-03-16", "rm -r key.replace-*");
    for line in lines.iter().filter(|line| !line.command.contains("key new")) {
        must("2018-03-16", &line.command);
    }
    must("2018-03-18", &format!("{register} daily"));
    let said = must("2018-03-18", "plenary status");
    assert!(!said.contains("new keys wait"), "{said}");

    // With the spare it takes one record.
    let again = "rm -r key.replace-*; sed -i 's/.pub/2.pub/' keys.toml
        for key in daily2 spare2; do plenary key new --no-passphrase --file $key; done
        plenary key replace keys.toml --as organization --with spare --key daily
        for key in spare daily2 spare2; do plenary record sign key.replace-*.record --key $key; done
        plenary record submit key.replace-*.record";
    let said = must("2018-03-19", again);
    assert!(said.contains("in force from 2018-03-19"), "{said}");
}
