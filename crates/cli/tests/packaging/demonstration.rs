//! How `run.sh` builds the demonstration, on a project of a few lines.

use std::{fs, os::unix::fs::PermissionsExt as _, path::Path, process::Command};

use crate::{config, root, said};

/// Its tests want more of a library than its program does, as ours do of tokio.
const MANIFEST: &str = r#"
package = { name = "plenary", version = "1.0.0", edition = "2024" }
dependencies.library = { path = "library" }
dev-dependencies.library = { path = "library", features = ["for-tests"] }
workspace = {}
"#;

const LIBRARY: &str = r#"
package = { name = "library", version = "1.0.0", edition = "2024" }
features.for-tests = []
"#;

const LOCK: &str = r#"version = 4
package = [{ name = "library", version = "1.0.0" }, { name = "plenary", version = "1.0.0", dependencies = ["library"] }]
"#;

/// Runs a script with one argument in `checkout`; gives its exit code, and what it says.
fn run(checkout: &Path, cache: &Path, script: &Path, argument: &str) -> (Option<i32>, String) {
    let mut shell = Command::new("bash");
    shell.arg(script).arg(argument).current_dir(checkout).env("XDG_CACHE_HOME", cache);
    let output = shell.env_remove("CARGO_TARGET_DIR").env_remove("CARGO_BUILD_BUILD_DIR").output().unwrap();
    (output.status.code(), said(&output))
}

/// Writes the project into `checkout`, and runs its demonstration.
fn demonstrate(checkout: &Path, cache: &Path) -> (Option<i32>, String) {
    demonstrate_with(checkout, cache, &[])
}

/// The same with `further` files, which may take the place of the project's.
fn demonstrate_with(checkout: &Path, cache: &Path, further: &[(&str, &str)]) -> (Option<i32>, String) {
    let project = [
        ("Cargo.toml", MANIFEST),
        ("Cargo.lock", LOCK),
        // It minds a blank as jemalloc does.
        ("build.rs", r#"fn main() { assert!(!std::env::var("OUT_DIR").unwrap().contains(' ')) }"#),
        ("src/main.rs", r#"fn main() { println!("given {}", std::env::args().nth(1).unwrap()) }"#),
        ("library/Cargo.toml", LIBRARY),
        ("library/src/lib.rs", ""),
        ("node-config/run.sh", &config("run.sh")),
        // That folder comes first in `PATH`, so this test installs nothing.
        ("node-config/compiler/dpkg-query", "#!/bin/sh\necho ok installed\n"),
    ];
    for (name, text) in project.iter().chain(further) {
        let path = checkout.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    run(checkout, cache, Path::new("node-config/run.sh"), "demo")
}

#[test]
fn the_tests_go_on_with_its_libraries() {
    let folder = tempfile::tempdir().unwrap();
    let (checkout, cache) = (folder.path().join("plenary"), folder.path().join("cache"));
    let (_, said) = demonstrate(&checkout, &cache);
    assert!(said.contains("Compiling library") && said.contains("given demo"), "{said}");
    let (code, said) = run(&checkout, &cache, &root().join("tests/run.sh"), "--bins");
    assert!(code == Some(0) && said.contains("Compiling plenary") && !said.contains("Compiling library"), "{said}");
}

#[test]
fn a_checkout_with_a_blank_in_its_path_is_built_elsewhere() {
    for (name, is_elsewhere) in [("work/plenary", false), ("my work/plenary", true)] {
        let folder = tempfile::tempdir().unwrap();
        let (checkout, cache) = (folder.path().join(name), folder.path().join("cache"));
        let (code, said) = demonstrate(&checkout, &cache);
        assert!(code == Some(0) && checkout.join("target/release/plenary").exists(), "{said}");
        assert_eq!((cache.exists(), said.contains("building in")), (is_elsewhere, is_elsewhere), "{said}");
    }
}

#[test]
fn without_a_folder_to_build_in_one_is_asked_for_at_once() {
    let folder = tempfile::tempdir().unwrap();
    let home = folder.path().join("my home");
    let (code, said) = demonstrate(&home.join("plenary"), &home.join(".cache"));
    assert!(code == Some(2) && said.contains("name one in CARGO_BUILD_BUILD_DIR"), "{said}");
}

#[test]
fn a_rust_that_is_too_old_is_renewed_by_the_rustup_that_is_there() {
    for (there, is_renewed) in [("1.95.0", true), ("1.100.0", false)] {
        let folder = tempfile::tempdir().unwrap();
        let cargo = format!("#!/bin/sh\necho cargo {there}\necho \"$1 with $RUSTUP_TOOLCHAIN.\" >&2\n");
        let further = [
            ("Cargo.toml", "rust-version = \"1.100\"\n"),
            ("node-config/compiler/cargo", &cargo),
            ("node-config/compiler/rustup", "#!/bin/sh\necho rustup \"$@\"\n"),
        ];
        let (_, said) = demonstrate_with(&folder.path().join("plenary"), &folder.path().join("cache"), &further);
        assert_eq!(said.contains("rustup toolchain install stable"), is_renewed, "{said}");
        assert!(said.contains(if is_renewed { "build with stable." } else { "build with " }), "{said}");
    }
}
