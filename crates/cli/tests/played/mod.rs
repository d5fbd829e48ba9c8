//! The demonstration's history, played once for all tests that only need it to be there.

use std::{
    io::Write as _,
    path::Path,
    process::{Command, Stdio},
    sync::LazyLock,
};

use crate::{plenary, text};

/// An archive of a home folder in which it has run to its end. A folder would be left behind: no static is dropped.
static HOME: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let folder = tempfile::tempdir().unwrap();
    let played = plenary(folder.path()).args(["demo", "--exit"]).output().unwrap();
    assert!(played.status.success(), "{}", text(&played));
    let packed = tar("--create", folder.path()).arg(".").output().unwrap();
    assert!(packed.status.success(), "{}", String::from_utf8_lossy(&packed.stderr));
    packed.stdout
});

/// Makes an empty folder such a home.
pub(crate) fn copy_to(home: &Path) {
    let archive = HOME.as_slice();
    let mut unpacking = tar("--extract", home).stdin(Stdio::piped()).spawn().unwrap();
    unpacking.stdin.take().unwrap().write_all(archive).unwrap();
    assert!(unpacking.wait().unwrap().success());
}

fn tar(mode: &str, folder: &Path) -> Command {
    let mut command = Command::new("tar");
    command.args([mode, "--file=-"]).current_dir(folder);
    command
}
