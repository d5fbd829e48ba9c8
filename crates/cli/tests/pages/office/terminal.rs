//! The command line beside the pages: what waits, what is remembered, and one passphrase for several records.

use std::{fs, os::unix::fs::PermissionsExt as _, path::Path, process::Command};

use plenary_node::clock;
use serde_json::json;

use super::Stage;
use crate::{at_home, text};

/// Who is enrolled before the call is opened, and who after.
pub(super) const PID: &str = "000000000000000000000000000000ab";
const LATE: &str = "000000000000000000000000000000cd";

/// Runs a line of the shell; under `script` it has a terminal.
fn typed(stage: &Stage, program: &[&str], line: &str) -> (bool, String) {
    let mut command = Command::new(program[0]);
    at_home(&mut command, &stage.network.path());
    let path = format!(
        "{}:{}",
        Path::new(env!("CARGO_BIN_EXE_plenary")).parent().unwrap().display(),
        std::env::var("PATH").unwrap()
    );
    let done =
        command.args(&program[1..]).arg(line).env("PATH", path).current_dir(stage.network.path()).output().unwrap();
    (done.status.success(), text(&done))
}

pub(super) fn enrol(stage: &Stage, pid: &str) {
    let digest = plenary_core::Digest::ZERO.to_string();
    let enrolled = json!({ "pid": pid, "key": stage.key(pid), "country": "CH", "category": "academia", "commitments": {}, "privacy_notice": digest });
    stage.record_at(clock::now(), "participant.enroll", &[("secretariat", "tsb")], enrolled);
}

pub(super) fn check(stage: &Stage) {
    let node = stage.site("tsb");
    let at_terminal = |line: &str| {
        let (is_done, said) = typed(stage, &["script", "/dev/null", "-qec"], line);
        assert!(is_done, "{line}: {said}");
        said
    };
    let listed = at_terminal(&format!("plenary next --node {node} --group fg-demo --key people/{PID}"));
    for command in ["plenary register 3 --mode remote", "plenary deliverable support D2"] {
        assert!(listed.contains(&format!("  {command}\r\n")), "{listed}");
        at_terminal(command);
    }
    let left = at_terminal("plenary next");
    assert!(left.contains("nothing waits for you"), "{listed}{left}");
    enrol(stage, LATE);
    let listed = at_terminal(&format!("plenary next --key people/{LATE}"));
    assert!(listed.contains("Meeting 3") && !listed.contains("D2"), "{listed}");
    assert!(
        !typed(stage, &["sh", "-c"], &format!("plenary next --node {node}")).0,
        "a script has no key that it does not name"
    );

    // The secretariat's key, with a passphrase.
    let asks = stage.file("ask", "#!/bin/sh\necho >> asked\necho synthetic\n");
    fs::set_permissions(&asks, fs::Permissions::from_mode(0o700)).unwrap();
    let batch = format!(
        "export PLENARY_NODE={node} SSH_ASKPASS={asks} SSH_ASKPASS_REQUIRE=force; cp people/tsb locked; ssh-keygen -qp -P '' -N synthetic -f locked
        for id in a b c; do
          plenary organization register --example --set id=batch-$id > $id.toml; plenary organization register $id.toml --unsigned --who tsb
        done
        plenary record sign organization.register-*.record --key locked; plenary record submit organization.register-*.record"
    );
    let (is_done, said) = typed(stage, &["sh", "-ec"], &batch);
    assert!(is_done && fs::read(stage.path("asked")).unwrap().len() == 1, "{said}");
    assert_eq!(stage.must("organization list").matches("batch-").count(), 3);
}
