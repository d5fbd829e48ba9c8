//! The Debian package as `dpkg` takes it: installed, used, removed and purged in a copy of this machine.

use std::{
    collections::BTreeMap,
    fs,
    os::unix::fs::{MetadataExt as _, symlink},
    path::{Path, PathBuf},
    process::Command,
};

use plenary_tests::skip::skip;
use toml::{Table, Value};

use crate::{root, run, said};

/// A package around the program that the tests have built; none where there is nothing to make one with.
///
/// It is made of a manifest that says the same of the package, so that nothing is compiled.
fn package(stage: &Path) -> Option<PathBuf> {
    run("cargo-deb", &["--version"])?;
    let read = |path: &str| fs::read_to_string(root().join(path)).unwrap().parse::<Table>().unwrap();
    let (own, shared) = (read("crates/cli/Cargo.toml"), read("Cargo.toml"));
    let mut about = shared["workspace"]["package"].as_table().unwrap().clone();
    for name in ["name", "description", "metadata"] {
        about.insert(name.to_owned(), own["package"][name].clone());
    }
    let manifest =
        Table::from_iter([("package".to_owned(), Value::Table(about)), ("bin".to_owned(), own["bin"].clone())]);
    let made = stage.join("target/package");
    for folder in ["crates/cli/src", "target/release", "target/package/lib"] {
        fs::create_dir_all(stage.join(folder)).unwrap();
    }
    fs::write(stage.join("Cargo.toml"), "[workspace]\nresolver = \"3\"\nmembers = [\"crates/cli\"]\n").unwrap();
    fs::write(stage.join("crates/cli/Cargo.toml"), toml::to_string(&manifest).unwrap()).unwrap();
    fs::write(stage.join("crates/cli/src/main.rs"), "").unwrap();
    for folder in ["docs", "node-config"] {
        symlink(root().join(folder).canonicalize().unwrap(), stage.join(folder)).unwrap();
    }
    let program = env!("CARGO_BIN_EXE_plenary");
    symlink(program, stage.join("target/release/plenary")).unwrap();
    fs::copy(root().join("node-config/choose-build"), made.join("lib/choose-build")).unwrap();
    // A second build would take minutes, and which one is chosen does not depend on what is in it.
    fs::write(made.join("lib/plenary-x86-64-v4"), "#!/bin/sh\nexec /usr/lib/plenary/plenary-portable \"$@\"\n")
        .unwrap();
    assert!(run(program, &["man", made.join("man").to_str().unwrap()])?.status.success());
    for (shell, name) in [("bash", "plenary"), ("zsh", "_plenary"), ("fish", "plenary.fish")] {
        fs::write(made.join(name), run(program, &["completions", shell])?.stdout).unwrap();
    }
    let mut cargo = Command::new("cargo-deb");
    cargo.args(["--package", "plenary-cli", "--no-build", "--no-strip", "--fast", "--output", "plenary.deb"]);
    let output = cargo.current_dir(stage).env_remove("CARGO_TARGET_DIR").output().unwrap();
    assert!(output.status.success(), "{}", said(&output));
    Some(stage.join("plenary.deb"))
}

#[test]
fn a_purged_package_leaves_nothing_but_what_a_node_has_made() {
    if fs::metadata("/proc/self").unwrap().uid() != 0 {
        return skip("only root installs packages");
    }
    let folder = tempfile::tempdir().unwrap();
    let (stage, room) = (folder.path().join("stage"), folder.path().join("room"));
    fs::create_dir(&room).unwrap();
    let Some(package) = package(&stage) else { return };
    // What is mounted there goes with the process.
    let apart = ["--mount", "--propagation", "private"];
    if !run("unshare", &[apart.as_slice(), &["mount", "-t", "tmpfs", "tmpfs", room.to_str().unwrap()]].concat())
        .is_some_and(|output| output.status.success())
    {
        return skip("nothing can be mounted here");
    }
    let script = root().join("crates/cli/tests/packaging/install.sh");
    let words = [script.as_path(), &package, &room].map(|path| path.to_str().unwrap());
    let output = run("unshare", &[apart.as_slice(), &["sh"], &words].concat()).unwrap();
    assert!(output.status.success(), "{}", said(&output));

    let mut steps: BTreeMap<&str, BTreeMap<&str, &str>> = BTreeMap::new();
    let (text, mut step) = (str::from_utf8(&output.stdout).unwrap(), "");
    for line in text.lines().filter(|line| !line.starts_with('>')) {
        match line.split_once(' ').filter(|(_, path)| path.starts_with('/')) {
            Some((owner, path)) => drop(steps.entry(step).or_default().insert(path, owner)),
            None => step = line.trim_end_matches(':'),
        }
    }
    let installed = &steps["installed"];
    for path in [
        "/etc/plenary/node.toml",
        "/lib/systemd/system/plenary.service",
        "/usr/bin/plenary",
        "/usr/lib/sysusers.d/plenary.conf",
        "/usr/lib/tmpfiles.d/plenary.conf",
        "/usr/share/man/man1/plenary-status.1.gz",
        "/var/lib/plenary/node.toml",
    ] {
        assert!(installed.keys().any(|it| it.ends_with(path)), "{path} is not there: {text}");
    }
    //    the processor, the build that is chosen
    for (step, build) in [("without IFMA", "portable"), ("with IFMA", "x86-64-v4"), ("moved", "portable")] {
        let chosen = Vec::from_iter(steps[step].keys().copied());
        assert_eq!(chosen, [format!("/usr/lib/plenary/plenary-{build}")], "{step}");
    }
    assert!(!steps.contains_key("purged"), "something is left: {text}");
    let home = "/var/lib/plenary";
    let key = steps["in use"][format!("{home}/keys/validator").as_str()];
    assert!(key != "0" && key == steps["in use"][home], "the home is the node's: {text}");
    for said in [
        "> refetch: next: sudo systemctl start plenary",
        "> link: error: /var/lib/plenary/lock is a link that root has not made",
        "> behind the link: precious",
        "> further link: error: /var/lib/plenary/documents/ab is a link that root has not made",
        "> own link: next: sudo systemctl start plenary",
        "> credential:   ok    keys",
        "> open credential: error: the key file can be read by others",
        "> another home: created",
        "> new node: error: the service would use /etc/credstore/plenary.validator",
    ] {
        assert!(text.contains(said), "{said}\n{text}");
    }
    assert!(steps["removed"].contains_key("/etc/plenary/node.toml"), "{text}");
    let left = &steps["purged after use"];
    assert!(left.keys().all(|path| path.starts_with(home)), "{text}");
    assert!(left.contains_key(format!("{home}/journal").as_str()), "{text}");
    assert!(!left.contains_key(format!("{home}/node.toml").as_str()), "a link leads nowhere: {text}");
}
