//! How the tests come by their Node.js, from a mirror in a folder.

use std::{env, fs, os::unix::fs::PermissionsExt as _, path::Path, process::Command};

use plenary_core::Digest;

use crate::{root, said};

/// Writes a `node` and an `npm` below `folder` that say `version`.
fn programs(folder: &Path, version: &str) {
    fs::create_dir_all(folder.join("bin")).unwrap();
    for path in ["bin/node", "bin/npm"].map(|name| folder.join(name)) {
        fs::write(&path, format!("#!/bin/sh\necho {version}\n")).unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
}

#[test]
fn it_is_installed_only_if_it_is_needed_and_has_its_digest() {
    //    the version in PATH, whether the archive is sound, whether it is installed, the exit code, what is said
    for (there, is_sound, is_installed, code, says) in [
        ("v26.0.0", true, false, 0, ""),
        ("v100.1.0", true, false, 0, ""),
        ("v18.20.4", true, true, 0, "installing Node.js 26"),
        ("", true, true, 0, "installing Node.js 26"),
        ("v18.20.4", false, false, 1, "has not the digest that is listed; put Node.js 26 or newer into PATH"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let (home, release) = (folder.path(), folder.path().join("latest-v26.x"));
        programs(&home.join("system"), there);
        programs(&release.join("node"), "v26.1.0");
        let mut listed = String::new();
        for archive in ["x64", "arm64"].map(|processor| format!("node-v26.1.0-linux-{processor}.tar.xz")) {
            assert!(
                Command::new("tar").args(["-cJf", &archive, "node"]).current_dir(&release).status().unwrap().success()
            );
            let digest = if is_sound { Digest::of(&fs::read(release.join(&archive)).unwrap()) } else { Digest::ZERO };
            listed += &format!("{}  {archive}\n", digest.to_hex());
        }
        fs::write(release.join("SHASUMS256.txt"), listed).unwrap();

        let mut script = Command::new("bash");
        script.arg(root().join("tests/nodejs.sh")).arg(home.join("my cache/nodejs"));
        script.env("PATH", format!("{}/system/bin:{}", home.display(), env::var("PATH").unwrap()));
        let output = script.env("NODEJS_ORG_MIRROR", format!("file://{}", home.display())).output().unwrap();
        assert!(output.status.code() == Some(code) && said(&output).contains(says), "{there}: {}", said(&output));
        assert_eq!(home.join("my cache/nodejs/bin/node").exists(), is_installed, "{there}");
        let left = fs::read_dir(home.join("my cache")).map_or(0, Iterator::count);
        assert_eq!(left, usize::from(is_installed), "{there}");
    }
}
