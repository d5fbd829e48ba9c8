//! The script that runs the tests, on a project of a few lines: it may lose no test, and no failure.

use std::{fs, process::Command};

use crate::{root, said};

const PROGRAMS: [&str; 8] =
    ["all", "dictionary", "dossiers", "exploration", "receipts", "rules", "simulation", "simulation_of_nodes"];

/// A test that needs more open files than a login begins with.
const MANY_FILES: &str = r#"
    #[test] fn files() { drop([(); 1500].map(|()| std::fs::File::open("Cargo.toml").unwrap())) }
"#;

/// A test that asks a server of its own with curl, and finds that what else goes without the proxy still does.
const OWN_SERVER: &str = r#"
    #[test] fn curl() {
        use std::io::{Read, Write};
        let server = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let port = server.local_addr().unwrap().port();
        std::thread::spawn(move || for mut caller in server.incoming().map(Result::unwrap) {
            caller.read(&mut [0; 4096]).unwrap();
            caller.write_all(b"HTTP/1.0 200 OK\r\n\r\n").unwrap();
        });
        for host in ["localhost", "127.0.0.1"] {
            assert!(std::process::Command::new("curl").arg(format!("{host}:{port}")).status().unwrap().success());
        }
        assert!(std::env::var("no_proxy").unwrap().ends_with(",packages.example"));
    }
"#;

#[test]
fn each_test_runs_once_and_any_failure_counts() {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    ["src", "tests"].into_iter().for_each(|name| fs::create_dir(folder.path().join(name)).unwrap());
    write("Cargo.toml", "[package]\nname = \"few\"\nversion = \"1.0.0\"\nedition = \"2024\"\n[workspace]\n");
    write("Cargo.lock", "version = 4\n\n[[package]]\nname = \"few\"\nversion = \"1.0.0\"\n");
    write("src/lib.rs", "/// ```\n/// few::example();\n/// ```\npub fn example() {}");
    write("tests/files.rs", MANY_FILES);
    write("tests/curl.rs", OWN_SERVER);
    for name in PROGRAMS {
        let test = format!(r#"#[test] fn {name}() {{ assert_ne!(std::env::var("FAILING").unwrap(), "{name}") }}"#);
        write(&format!("tests/{name}.rs"), &test);
    }
    for failing in ["none", "simulation", "simulation_of_nodes"] {
        let mut script = Command::new("prlimit");
        script.args(["--nofile=1024:", "bash"]);
        script.arg(root().join("tests/run.sh")).current_dir(folder.path()).env("FAILING", failing);
        script.env_remove("CARGO_BUILD_BUILD_DIR").env_remove("no_proxy").env("NO_PROXY", "packages.example");
        script.env("http_proxy", "no-such-kind://localhost");
        let output = script.env("CARGO_TARGET_DIR", folder.path().join("target")).output().unwrap();
        let said = said(&output);
        assert_eq!(output.status.success(), failing == "none", "{said}");
        for name in PROGRAMS.into_iter().chain(["files", "curl", "src/lib.rs - example (line 1)"]) {
            let result = if name == failing { "FAILED" } else { "ok" };
            assert_eq!(said.matches(&format!("test {name} ... {result}")).count(), 1, "{name}: {said}");
        }
    }
}
