//! Members' key files: read with care, and used to sign.
//!
//! An unprotected key signs in memory. One with a passphrase, in an agent or
//! in hardware signs through `ssh-keygen -Y sign`, which asks for what it needs.

use std::{
    env,
    fs::{self, File},
    io::{self, Write as _},
    os::unix::fs::PermissionsExt as _,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use ed25519_dalek::SigningKey;
use plenary_core::{MemberKey, record::NAMESPACE, signature};
use plenary_input::saved;
use plenary_node::home::{
    BrokenLink,
    keyfile::{self, KeyFileError},
    openssh::{self, Hold},
};
use tempfile::NamedTempFile;
use zeroize::Zeroizing;

use crate::{
    files::{read_within, replace},
    problem::{KeyProblem, Problem},
};

/// The largest key file that is read, in bytes; real ones have less than 1,000.
const BYTES_MAX: usize = 16_384;

/// A key that can sign.
#[derive(Debug)]
pub struct KeyFile {
    path: PathBuf,
    public: MemberKey,
    hold: Hold,
}

impl KeyFile {
    /// Opens a private key, or a `.pub` file whose private half an agent holds.
    pub fn open(path: &Path) -> Result<Self, Problem> {
        let form = || KeyProblem::Form { path: path.to_path_buf() };
        if path.extension().is_some_and(|extension| extension == "pub") {
            let public = openssh::read_public(&read_text(path)?).ok_or_else(form)?;
            return Ok(Self { path: path.to_path_buf(), public, hold: Hold::Elsewhere });
        }
        check_mode(path)?;
        let text = Zeroizing::new(read_text(path)?);
        let (public, hold) = openssh::read_private(&text).ok_or_else(form)?;
        Ok(Self { path: path.to_path_buf(), public, hold })
    }

    /// Writes a new unprotected key that only its owner can read.
    pub fn create(path: &Path) -> Result<Self, Problem> {
        let mut seed = Zeroizing::new([0; 32]);
        getrandom::fill(seed.as_mut_slice()).map_err(|_| KeyProblem::NoRandom)?;
        create_folder(path)?;
        match keyfile::create(path, &SigningKey::from_bytes(&seed)) {
            Err(KeyFileError::Io { error, .. }) => return Err(exists_or(path, error)),
            written => written?,
        }
        let opened = Self::open(path)?;
        let written = replace(&path.with_added_extension("pub"), format!("{}\n", opened.public).as_bytes());
        // Nobody knows of the key yet, and it would be in the way of the next attempt.
        written.inspect_err(|_| drop(fs::remove_file(path)))?;
        Ok(opened)
    }

    /// Lets `ssh-keygen` make a new key, which asks for its passphrase.
    pub fn create_protected(path: &Path) -> Result<Self, Problem> {
        if path.exists() {
            return Err(KeyProblem::Exists { path: path.to_path_buf() }.into());
        }
        create_folder(path)?;
        let made = Command::new("ssh-keygen").args(["-q", "-t", "ed25519", "-C", "", "-f"]).arg(path).status();
        match made {
            Ok(status) if status.success() => Self::open(path),
            Ok(status) => Err(KeyProblem::SshKeygen { task: "make a key", said: status.to_string() }.into()),
            Err(error) => Err(KeyProblem::SshKeygen { task: "start", said: error.to_string() }.into()),
        }
    }

    /// The file.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The public half.
    pub const fn public(&self) -> &MemberKey {
        &self.public
    }

    /// Where the private half is, in words.
    pub const fn hold(&self) -> &'static str {
        match self.hold {
            Hold::Memory(_) => "not protected",
            Hold::Protected => "passphrase",
            Hold::Elsewhere => "agent or hardware",
        }
    }

    /// Whether it signs without asking the person for a passphrase or a touch.
    pub const fn is_unattended(&self) -> bool {
        matches!(self.hold, Hold::Memory(_))
    }

    /// Signs a record's line.
    ///
    /// `may_ask` says whether `ssh-keygen` may ask for a passphrase.
    pub fn sign(&self, line: &[u8], may_ask: bool) -> Result<String, Problem> {
        self.sign_for(NAMESPACE, line, may_ask)
    }

    /// Signs the lines of several records; `ssh-keygen` gets them as files, and so asks for the passphrase once.
    pub fn sign_all(&self, lines: &[&[u8]], may_ask: bool) -> Result<Vec<String>, Problem> {
        if lines.len() < 2 || !may_ask || self.is_unattended() {
            return lines.iter().map(|line| self.sign(line, may_ask)).collect();
        }
        let folder = tempfile::tempdir().map_err(|error| Problem::file(env::temp_dir(), error))?;
        let failed = |error| Problem::file(folder.path(), error);
        let files: Vec<PathBuf> = (0..lines.len()).map(|at| folder.path().join(at.to_string())).collect();
        files.iter().zip(lines).try_for_each(|(file, line)| fs::write(file, line)).map_err(failed)?;
        self.sign_by_ssh_keygen(NAMESPACE, b"", &files)?;
        files.iter().map(|file| fs::read_to_string(file.with_extension("sig")).map_err(failed)).collect()
    }

    /// Signs a text for another purpose than a record.
    pub fn sign_for(&self, namespace: &'static str, text: &[u8], may_ask: bool) -> Result<String, Problem> {
        match &self.hold {
            Hold::Memory(secret) => signature::sign(secret, text, namespace)
                .map_err(|_| Problem::Defect("a signature could not be written")),
            Hold::Protected if !may_ask => Err(KeyProblem::Passphrase { path: self.path.clone() }.into()),
            Hold::Protected | Hold::Elsewhere => self.sign_by_ssh_keygen(namespace, text, &[]),
        }
    }

    /// A copy that `ssh-keygen` reads, where an editor or a mail has changed the file's lines; it is protected as that is.
    fn tidy_copy(&self) -> io::Result<Option<NamedTempFile>> {
        let bytes = read_within(&self.path, BYTES_MAX)?;
        let text = saved::decode(&bytes).unwrap_or_default();
        let tidy = openssh::tidied(&text).unwrap_or_else(|| format!("{}\n", self.public));
        if bytes.starts_with(tidy.as_bytes()) || bytes.starts_with(self.public.to_string().as_bytes()) {
            return Ok(None);
        }
        let mut copy = NamedTempFile::new()?;
        copy.write_all(tidy.as_bytes())?;
        Ok(Some(copy))
    }

    fn sign_by_ssh_keygen(&self, namespace: &str, text: &[u8], files: &[PathBuf]) -> Result<String, Problem> {
        let failed = |said: String| KeyProblem::SshKeygen { task: "sign", said };
        let tidy = self.tidy_copy().map_err(|error| failed(error.to_string()))?;
        let mut command = Command::new("ssh-keygen");
        command.args(["-q", "-Y", "sign", "-n", namespace, "-f"]);
        command.arg(tidy.as_ref().map_or(self.path.as_path(), NamedTempFile::path)).args(files);
        // With the text on its input and DISPLAY set it would ask in a window, for which there may be no program.
        if env::var_os("SSH_ASKPASS_REQUIRE").is_none() && File::open("/dev/tty").is_ok() {
            command.env("SSH_ASKPASS_REQUIRE", "never");
        }
        let child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut child = child.map_err(|error| failed(error.to_string()))?;
        if let Some(mut stdin) = child.stdin.take() {
            stdin.write_all(text).map_err(|error| failed(error.to_string()))?;
        }
        let output = child.wait_with_output().map_err(|error| failed(error.to_string()))?;
        if !output.status.success() {
            return Err(failed(output.status.to_string()).into());
        }
        String::from_utf8(output.stdout).map_err(|_| failed("it wrote no text".to_owned()).into())
    }
}

fn check_mode(path: &Path) -> Result<(), Problem> {
    let mode = fs::metadata(path).map_err(|error| missing_or(path, error))?.permissions().mode() & 0o7777;
    if mode & 0o077 != 0 {
        return Err(KeyProblem::Readable { path: path.to_path_buf(), mode }.into());
    }
    Ok(())
}

fn read_text(path: &Path) -> Result<String, Problem> {
    let form = || KeyProblem::Form { path: path.to_path_buf() };
    let bytes = match read_within(path, BYTES_MAX) {
        Err(error) if error.kind() == io::ErrorKind::FileTooLarge => return Err(form().into()),
        read => read.map_err(|error| missing_or(path, error))?,
    };
    saved::decode(&Zeroizing::new(bytes)).map_err(|_| form().into())
}

/// Reads the public key of somebody who is named in a record; its comment stays in the file.
pub fn read_public(path: &Path) -> Result<MemberKey, Problem> {
    if path.try_exists().is_ok_and(|exists| !exists) {
        return Err(KeyProblem::MissingPublic { path: path.to_path_buf() }.into());
    }
    openssh::read_public(&read_text(path)?).ok_or_else(|| KeyProblem::Form { path: path.to_path_buf() }.into())
}

fn create_folder(path: &Path) -> Result<(), Problem> {
    let Some(folder) = path.parent().filter(|folder| !folder.as_os_str().is_empty() && !folder.exists()) else {
        return Ok(());
    };
    fs::create_dir_all(folder)
        .and_then(|()| fs::set_permissions(folder, fs::Permissions::from_mode(0o700)))
        .map_err(|error| Problem::file(folder, error))
}

fn missing_or(path: &Path, error: io::Error) -> Problem {
    if error.kind() == io::ErrorKind::NotFound {
        let missing = KeyProblem::Missing { path: path.to_path_buf() };
        return BrokenLink::on_the_way_to(path).map_or(missing, KeyProblem::Away).into();
    }
    Problem::file(path, error)
}

fn exists_or(path: &Path, error: io::Error) -> Problem {
    if error.kind() == io::ErrorKind::AlreadyExists {
        return KeyProblem::Exists { path: path.to_path_buf() }.into();
    }
    Problem::file(path, error)
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use base64::{Engine as _, prelude::BASE64_STANDARD};
    use plenary_core::Signature;
    use plenary_tests::mutation::mutations;

    use super::*;
    use crate::exit::Exit;

    fn keygen(path: &Path, passphrase: &str) {
        let made = Command::new("ssh-keygen")
            .args(["-q", "-t", "ed25519", "-C", "a.person@example.org", "-N", passphrase, "-f"])
            .arg(path)
            .status();
        assert!(made.unwrap().success());
    }

    #[test]
    fn a_key_signs_in_memory_as_ssh_keygen_does() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        keygen(&path, "");
        let key = KeyFile::open(&path).unwrap();
        assert_eq!(key.hold(), "not protected");
        assert!(!key.public().to_string().contains("example"), "the comment stays in the file");
        let line = b"{\"a\":1}\n";
        let ours = key.sign(line, false).unwrap();
        let theirs = key.sign_by_ssh_keygen(NAMESPACE, line, &[]).unwrap();
        assert_eq!(ours, theirs);
        assert!(Signature::parse(&ours, NAMESPACE).unwrap().verify(line, NAMESPACE).is_ok());
    }

    #[test]
    fn a_key_that_others_can_read_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        KeyFile::create(&path).unwrap();
        for (mode, is_refused) in [(0o600, false), (0o400, false), (0o640, true), (0o604, true), (0o644, true)] {
            fs::set_permissions(&path, fs::Permissions::from_mode(mode)).unwrap();
            match KeyFile::open(&path) {
                Ok(_) => assert!(!is_refused, "{mode:o}"),
                Err(problem) => {
                    assert!(is_refused, "{mode:o}");
                    assert_eq!(problem.exit(), Exit::Key);
                    assert!(problem.message().contains(&format!("do: chmod 600 {}", path.display())));
                }
            }
        }
    }

    #[test]
    fn a_new_key_has_no_comment_and_takes_no_ones_place() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("keys/key");
        let key = KeyFile::create(&path).unwrap();
        assert_eq!(fs::metadata(&path).unwrap().permissions().mode() & 0o7777, 0o600);
        let public = fs::read_to_string(folder.path().join("keys/key.pub")).unwrap();
        assert_eq!(public, format!("{}\n", key.public()));
        assert_eq!(public.split_whitespace().count(), 2);
        assert_matches!(KeyFile::create(&path), Err(Problem::Key(KeyProblem::Exists { .. })));
        assert_matches!(KeyFile::create_protected(&path), Err(Problem::Key(KeyProblem::Exists { .. })));
    }

    #[test]
    fn a_new_key_comes_with_its_public_half_or_not_at_all() {
        let folder = tempfile::tempdir().unwrap();
        let (path, public) = (folder.path().join("key"), folder.path().join("key.pub"));
        fs::create_dir(&public).unwrap();
        assert!(KeyFile::create(&path).is_err());
        fs::remove_dir(&public).unwrap();
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    }

    #[test]
    fn a_protected_key_is_not_asked_for_where_that_is_forbidden() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        keygen(&path, "a passphrase");
        let key = KeyFile::open(&path).unwrap();
        assert_eq!(key.hold(), "passphrase");
        let problem = key.sign(b"x", false).unwrap_err();
        assert!(problem.message().contains("ssh-add"), "{}", problem.message());
        let public = KeyFile::open(&folder.path().join("key.pub")).unwrap();
        assert_eq!(public.public(), key.public());
    }

    #[test]
    fn a_key_signs_whatever_wrote_its_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        let made = KeyFile::create(&path).unwrap();
        let text = fs::read_to_string(&path).unwrap();
        let lines: Vec<&str> = text.lines().collect();
        let mut bytes = BASE64_STANDARD.decode(lines[1..lines.len() - 1].concat()).unwrap();
        // PuTTYgen pads the private part, whose length ends at this byte, to 16 bytes and not to 8.
        bytes[97] += 8;
        bytes.extend(6..14);
        let armoured =
            |bytes: &[u8]| format!("{}\n{}\n{}", lines[0], BASE64_STANDARD.encode(bytes), lines[lines.len() - 1]);
        for saved in [armoured(&bytes), format!("\n{text}\n"), format!("\u{feff}{}", text.replace('\n', "\r\n"))] {
            fs::write(&path, &saved).unwrap();
            let (key, expected) = (KeyFile::open(&path).unwrap(), made.sign(b"x", false).unwrap());
            assert_eq!(key.sign(b"x", false).unwrap(), expected);
            assert_eq!(key.sign_by_ssh_keygen(NAMESPACE, b"x", &[]).unwrap(), expected);
        }
        let exported = Command::new("ssh-keygen").args(["-e", "-f"]).arg(path.with_extension("pub")).output().unwrap();
        assert_eq!(openssh::read_public(str::from_utf8(&exported.stdout).unwrap()).as_ref(), Some(made.public()));
        for damaged in mutations(&bytes, 1_000) {
            if let Some((_, Hold::Memory(secret))) = openssh::read_private(&armoured(&damaged)) {
                assert_eq!(MemberKey::of(&secret), *made.public(), "a damaged file gave another key");
            }
        }
    }

    #[test]
    fn what_is_no_key_is_named() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        assert_matches!(KeyFile::open(&path), Err(Problem::Key(KeyProblem::Missing { .. })));
        let said = read_public(&path).unwrap_err().message();
        assert!(said.contains("put the .pub file there") && !said.contains("--key"), "{said}");
        fs::write(&path, "no key").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).unwrap();
        assert_matches!(KeyFile::open(&path), Err(Problem::Key(KeyProblem::Form { .. })));
    }
}
