//! `run.sh` in a checkout whose path has a blank, on a project of a few lines that minds one as jemalloc does.

use std::{fs, os::unix::fs::PermissionsExt as _, path::Path, process::Command};

use crate::{config, said};

/// Runs the demonstration of such a project in `checkout`; gives its exit code, and what it says.
fn demonstrate(checkout: &Path, cache: &Path) -> (Option<i32>, String) {
    let manifest = "[package]\nname = \"few\"\nversion = \"1.0.0\"\nedition = \"2024\"\nrust-version = \"1.85\"\n";
    for (name, text) in [
        ("Cargo.toml", format!("{manifest}[workspace]\n").as_str()),
        ("Cargo.lock", "version = 4\n\n[[package]]\nname = \"few\"\nversion = \"1.0.0\"\n"),
        ("build.rs", r#"fn main() { assert!(!std::env::var("OUT_DIR").unwrap().contains(' ')) }"#),
        ("src/main.rs", "fn main() {}"),
        ("node-config/run.sh", &config("run.sh")),
        // That folder comes first in `PATH`, so this test installs nothing.
        ("node-config/compiler/dpkg-query", "#!/bin/sh\necho ok installed\n"),
    ] {
        let path = checkout.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    let mut script = Command::new("bash");
    script.arg(checkout.join("node-config/run.sh")).arg("demo").env("XDG_CACHE_HOME", cache);
    let output = script.env_remove("CARGO_TARGET_DIR").env_remove("CARGO_BUILD_BUILD_DIR").output().unwrap();
    (output.status.code(), said(&output))
}

#[test]
fn a_checkout_with_a_blank_in_its_path_is_built_elsewhere() {
    for (name, is_elsewhere) in [("work/few", false), ("my work/few", true)] {
        let folder = tempfile::tempdir().unwrap();
        let (checkout, cache) = (folder.path().join(name), folder.path().join("cache"));
        let (code, said) = demonstrate(&checkout, &cache);
        assert!(code == Some(0) && checkout.join("target/release/few").exists(), "{said}");
        assert_eq!((cache.exists(), said.contains("building in")), (is_elsewhere, is_elsewhere), "{said}");
    }
}

#[test]
fn without_a_folder_to_build_in_one_is_asked_for_at_once() {
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path().join("my home");
    let (code, said) = demonstrate(&home.join("few"), &home.join(".cache"));
    assert!(code == Some(2) && said.contains("name one in CARGO_BUILD_BUILD_DIR"), "{said}");
}
