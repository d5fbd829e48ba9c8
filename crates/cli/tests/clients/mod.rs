//! The interface as others see it: clients that were generated from its document, and each of its examples.
//!
//! The clients must compile, read, and submit what `ssh-keygen` alone has signed.
//! The generators come from npm and PyPI the first time, and stay beside the
//! build. Where they are not to be had, the test is left out.

use std::{fs, path::Path, process::Command, time::Duration};

use plenary_cli::{
    client::{credentials::Credentials, remote::Remote},
    problem::Problem,
};
use plenary_rpc::client::ClientError;
use plenary_tests::{others::Registry, schema::difference};
use serde_json::{Map, Value};

use crate::{Demo, alone, state, text};

/// What a client says that has read a deliverable and submitted a record.
const SAID: &str = "D1.1 transmitted, organization.register final\n";

/// How many calls hypothesis makes of the document: a few of each method.
const CALLS: &str = "1440";

/// Runs a tool in `place` that must succeed; what it prints.
fn must(place: &Path, program: &str, args: &[&str]) -> String {
    let output = Command::new(program).args(args).current_dir(place).output().unwrap();
    assert!(output.status.success(), "{program} {args:?}: {}", text(&output));
    String::from_utf8(output.stdout).unwrap()
}

fn typescript(demo: &Demo, document: &str, key: &str) {
    let Some(place) = Registry::Npm.install(env!("CARGO_TARGET_TMPDIR"), "clients") else { return };
    fs::write(place.join("openrpc.json"), document).unwrap();
    let methods: Value = serde_json::from_str(document).unwrap();
    let count = methods["methods"].as_array().unwrap().len();
    assert_eq!(must(&place, "node", &["check.mjs", "openrpc.json"]).trim(), count.to_string());
    let generate =
        ["generate", "-t", "client", "-l", "typescript", "-n", "plenary", "-d", "openrpc.json", "-o", "made"];
    must(&place, "node_modules/.bin/open-rpc-generator", &generate);
    let compile = ["--skipLibCheck", "--rootDir", "made/client/typescript/src", "-p", "made/client/typescript"];
    must(&place, "node_modules/.bin/tsc", &compile);
    let client = place.join("made/client/typescript/build/index.js");
    let port = demo.url.rsplit(':').next().unwrap();
    let said = must(&place, "node", &["use.mjs", client.to_str().unwrap(), port, key, "synthetic-npm"]);
    assert_eq!(said, SAID);
}

fn python(demo: &Demo, key: &str) {
    let Some(place) = Registry::PyPi.install(env!("CARGO_TARGET_TMPDIR"), "clients") else { return };
    let url = format!("{}/rpc", demo.url);
    must(&place, "tools/bin/orpc", &["python", &url, "made"]);
    fs::copy(place.join("use.py"), place.join("made/python/plenary-http-client/use.py")).unwrap();
    let said =
        must(&place, "tools/bin/python", &["made/python/plenary-http-client/use.py", &url, key, "synthetic-pypi"]);
    assert_eq!(said, SAID);
    let port = demo.url.rsplit(':').next().unwrap();
    assert!(must(&place, "tools/bin/python", &["drive.py", port, CALLS]).ends_with(" methods\n"));
}

/// Each example is answered as the document says: with its type, or with one of the method's errors
/// where the example's ledger has something that this one has not.
fn examples(demo: &Demo, document: &Value) {
    let remote = Remote::new(&demo.url, Credentials::default()).unwrap();
    let mut answered = Vec::new();
    for method in document["methods"].as_array().unwrap() {
        let name = method["name"].as_str().unwrap();
        let given = method["examples"][0]["params"].as_array().unwrap().iter();
        let params: Map<String, Value> =
            given.map(|param| (param["name"].as_str().unwrap().to_owned(), param["value"].clone())).collect();
        let wait = Duration::from_secs(9);
        match remote.ask(async |client| client.call(name, Value::Object(params.clone()), wait).await) {
            Ok(result) => {
                answered.push(name);
                assert_eq!(difference(document, &method["result"]["schema"], &result, name), None);
            }
            Err(Problem::Node(ClientError::Refused { code, data })) => {
                let errors = method["errors"].as_array().unwrap();
                // A record is refused in the words of the group's rules.
                let is_told = errors.iter().any(|error| error["message"] == data.reason.as_str()) || code > 1_000;
                assert!(is_told, "{name}: {}: {}", data.reason, data.message);
            }
            Err(problem) => panic!("{name}: {}", problem.message()),
        }
    }
    assert!(answered.len() > 50, "only these were answered: {answered:?}");
}

#[test]
fn generated_clients_read_and_submit() {
    let _alone = alone();
    let folder = tempfile::tempdir().unwrap();
    let demo = Demo::resume(folder.path());
    let document = demo.ask(folder.path(), &["rpc", "discover", "--quiet"]);
    let document = String::from_utf8(document.stdout).unwrap();
    examples(&demo, &serde_json::from_str(&document).unwrap());
    let key = state(folder.path()).join("people/tsb");
    typescript(&demo, &document, key.to_str().unwrap());
    python(&demo, key.to_str().unwrap());
}
