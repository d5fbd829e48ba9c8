//! What `ssh-keygen` says of a record's signature.

use std::{
    fs::File,
    path::Path,
    process::{Command, Stdio},
};

/// Whether it takes the file `signature` in a folder for one of `line` by `who` at a time, by its `allowed_signers`.
pub fn is_signed_by(folder: &Path, who: &str, time: &str) -> bool {
    let digits: String = time.chars().filter(char::is_ascii_digit).take(14).collect();
    let mut command = Command::new("ssh-keygen");
    command.args(["-Y", "verify", "-f", "allowed_signers", "-I", who, "-n", "plenary-record", "-s", "signature"]);
    command.args(["-O", &format!("verify-time={digits}Z")]).current_dir(folder);
    let line = File::open(folder.join("line")).unwrap();
    command.stdin(line).stdout(Stdio::null()).stderr(Stdio::null()).status().unwrap().success()
}
