//! What a package brings beside the program: the service, the alerts, the pages.
//!
//! `systemd-analyze` and `promtool` judge them where they are installed. The Debian
//! package itself is tried where root runs the tests and `cargo-deb` is there.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic, reason = "a failing test may panic")]

mod compiler;
mod deb;
mod demonstration;
mod nodejs;
mod runner;

use std::{
    collections::BTreeSet,
    fs, io,
    path::{Path, PathBuf},
    process::{Command, Output, Stdio},
};

use plenary_tests::skip::skip;

/// Ten times the exposure that `systemd-analyze security` may find, on its scale from 0 to 10.
const EXPOSURE_MAX: &str = "--threshold=20";

const TROUBLE: &str = include_str!("trouble.yml");

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn config(name: &str) -> String {
    fs::read_to_string(root().join("node-config").join(name)).unwrap()
}

/// Runs a program, or says that it is not there.
fn run(program: &str, words: &[&str]) -> Option<Output> {
    match Command::new(program).args(words).stdin(Stdio::null()).output() {
        Ok(output) => Some(output),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            skip(&format!("there is no {program} to check node-config with"));
            None
        }
        Err(error) => panic!("{program}: {error}"),
    }
}

fn said(output: &Output) -> String {
    [output.stdout.as_slice(), &output.stderr].iter().map(|bytes| String::from_utf8_lossy(bytes)).collect()
}

#[test]
fn the_service_is_sound_and_exposes_little() {
    let folder = tempfile::tempdir().unwrap();
    let unit = folder.path().join("plenary.service");
    // The program is not installed where the tests run.
    let program = folder.path().join("plenary");
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_plenary"), &program).unwrap();
    fs::write(&unit, config("plenary.service").replace("/usr/bin/plenary", program.to_str().unwrap())).unwrap();
    let unit = unit.to_str().unwrap();
    for words in [vec!["verify", "--man=no", unit], vec!["security", "--offline=yes", EXPOSURE_MAX, unit]] {
        let Some(output) = run("systemd-analyze", &words) else { return };
        assert!(output.status.success(), "{words:?}: {}", said(&output));
    }
}

#[test]
fn every_alert_fires_when_it_should_and_has_its_remedy() {
    let rules = root().join("node-config/alerts.yml");
    let alerts = config("alerts.yml");
    let names: BTreeSet<&str> = alerts.lines().filter_map(|line| line.trim().strip_prefix("- alert: ")).collect();
    let page = fs::read_to_string(root().join("docs/operations.md")).unwrap();
    let (_, table) = page.split_once("\n## Alerts\n").unwrap();
    let rows = table.lines().filter_map(|line| line.strip_prefix("| ")?.split(" |").next());
    let described: BTreeSet<&str> = rows.filter(|name| !["alert", "---"].contains(name)).collect();
    assert_eq!(names, described, "docs/operations.md says what to do about each");
    let folder = tempfile::tempdir().unwrap();
    let scenario = folder.path().join("trouble.yml");
    for name in names {
        // Nothing is wrong for ten minutes, and everything an hour later.
        for (time, fires) in [("9m", false), ("85m", true)] {
            let rules = rules.canonicalize().unwrap();
            let text = TROUBLE.replace("RULES", rules.to_str().unwrap()).replace("TIME", time).replace("ALERT", name);
            fs::write(&scenario, text).unwrap();
            let Some(output) = run("promtool", &["test", "rules", scenario.to_str().unwrap()]) else { return };
            let said = said(&output);
            assert_eq!(said.contains(&format!("alertname=\"{name}\"")), fires, "{name} after {time}: {said}");
            assert_eq!(output.status.success(), !fires, "{said}");
        }
    }
}

#[test]
fn what_the_package_holds_is_there_or_made() {
    let manifest: toml::Table = include_str!("../../Cargo.toml").parse().unwrap();
    let assets = manifest["package"]["metadata"]["deb"]["assets"].as_array().unwrap();
    let sources = assets.iter().map(|asset| asset[0].as_str().unwrap());
    for source in sources.filter(|source| !source.contains("target/")) {
        assert!(Path::new(env!("CARGO_MANIFEST_DIR")).join(source).is_file(), "{source}");
    }
    for ending in ["service", "sysusers", "tmpfile", "postinst", "prerm", "postrm"] {
        assert!(!config(&format!("plenary.{ending}")).is_empty());
    }
}

/// Every file below a folder that is a source of Rust.
fn sources(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let found = entries.flat_map(|path| if path.is_dir() { sources(&path) } else { vec![path] });
    found.filter(|path| path.extension().is_some_and(|ending| ending == "rs")).collect()
}

/// A container is built of what its file copies, and of nothing else.
#[test]
fn the_container_has_all_that_the_program_includes() {
    let file = config("Containerfile");
    let copies = file.lines().filter_map(|line| line.strip_prefix("COPY ")).filter(|line| !line.starts_with("--"));
    let copied: Vec<PathBuf> = copies
        .flat_map(|line| line.rsplit_once(' ').unwrap().0.split(' '))
        .map(|path| root().join(path).canonicalize().unwrap())
        .collect();
    let crates = fs::read_dir(root().join("crates")).unwrap().map(|entry| entry.unwrap().path().join("src"));
    let included: Vec<PathBuf> = crates.flat_map(|folder| sources(&folder)).flat_map(|file| included(&file)).collect();
    assert!(included.len() > 20, "{included:?}");
    for file in included {
        assert!(copied.iter().any(|folder| file.starts_with(folder)), "{} is not copied", file.display());
    }
}

/// The files that a source brings into the program; of a path that a macro puts together, its folder.
fn included(source: &Path) -> Vec<PathBuf> {
    let text = fs::read_to_string(source).unwrap();
    let program = text.split("#[cfg(test)]").next().unwrap();
    let calls = ["include_str!(", "include_bytes!("].into_iter().flat_map(|call| program.split(call).skip(1));
    let paths = calls.map(|rest| rest.split('"').nth(1).unwrap());
    paths.map(|path| source.parent().unwrap().join(path).canonicalize().unwrap()).collect()
}

/// The package lays settings into `/etc`, which say nothing of a node yet, and a link to them into the home.
#[test]
fn a_node_is_made_in_the_home_that_the_package_prepares() {
    let folder = tempfile::tempdir().unwrap();
    let (settings, home) = (folder.path().join("node.toml"), folder.path().join("home"));
    fs::write(&settings, config("node.toml")).unwrap();
    fs::create_dir(&home).unwrap();
    std::os::unix::fs::symlink(&settings, home.join("node.toml")).unwrap();
    let plenary = |words: &[&str]| {
        let words = [words, &["--home", home.to_str().unwrap()]].concat();
        run(env!("CARGO_BIN_EXE_plenary"), &words).unwrap()
    };
    let made = plenary(&["init", "--name", "operator-a", "--org", "operator-a", "--address", "192.0.2.1:26701"]);
    assert!(made.status.success(), "{}", said(&made));
    let written = fs::read_to_string(&settings).unwrap();
    assert!(written.starts_with(&config("node.toml")) && written.contains("name = \"operator-a\""), "{written}");
    assert!(plenary(&["config", "check"]).status.success());
    let again = plenary(&["init", "--name", "operator-b", "--org", "operator-b", "--address", "192.0.2.1:26701"]);
    assert!(!again.status.success(), "a home belongs to one node");
}

#[test]
fn every_command_has_a_page_and_shells_complete_it() {
    let folder = tempfile::tempdir().unwrap();
    let plenary = |words: &[&str]| {
        let output = run(env!("CARGO_BIN_EXE_plenary"), words).unwrap();
        assert!(output.status.success(), "{}", said(&output));
        String::from_utf8(output.stdout).unwrap()
    };
    plenary(&["man", folder.path().to_str().unwrap()]);
    for name in ["plenary", "plenary-status", "plenary-meeting-announce", "plenary-node-log"] {
        let page = fs::read_to_string(folder.path().join(format!("{name}.1"))).unwrap();
        assert!(page.contains(".SH SYNOPSIS"), "{name}: {page}");
    }
    for shell in ["bash", "zsh", "fish"] {
        assert!(plenary(&["completions", shell]).contains("announce"), "{shell}");
    }
    let script = folder.path().join("completions");
    fs::write(&script, plenary(&["completions", "bash"])).unwrap();
    let typed = format!(
        "source {}; COMP_WORDS=(plenary meeting ann); COMP_CWORD=2; _plenary plenary ann meeting; echo \"${{COMPREPLY[@]}}\"",
        script.display()
    );
    let completed = run("bash", &["-c", &typed]).unwrap();
    assert_eq!(said(&completed).trim(), "announce");
}
