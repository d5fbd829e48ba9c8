//! Trust anchors: the ledgers that the person at the keyboard trusts.
//!
//! An anchor is the leaf hash of a ledger's genesis line, `sha256:…`, or a file
//! that holds either. `~/.config/plenary/anchors` holds one such file for each ledger.

use std::path::{Path, PathBuf};

use plenary_core::{Digest, Genesis, Name};
use plenary_input::saved;

use crate::{
    args::values::parse,
    client::machine::Machine,
    files::{entries, read_text},
    problem::Problem,
};

/// The largest anchor file, in bytes: a genesis line.
const BYTES_MAX: usize = 65_536;

/// The anchor for the ledger `found`: what was typed, or else what the folder of anchors holds.
///
/// Nothing if no ledger is trusted. Where ledgers are trusted but not `found`,
/// one of them, so that the verdict says that it is another.
pub fn choose(typed: Option<&str>, machine: &Machine, found: Digest) -> Result<Option<Digest>, Problem> {
    match typed {
        Some("none") => Ok(None),
        Some(text) => match spelled(text)? {
            Some(anchor) => Ok(Some(anchor)),
            None => read(&machine.path(text)?).map(Some),
        },
        None => {
            let trusted = trusted(machine)?;
            Ok(trusted.iter().copied().find(|anchor| *anchor == found).or_else(|| trusted.first().copied()))
        }
    }
}

/// An anchor as it is copied out of a circular: with `sha256:` or without, in either case, in groups. None if the text
/// is something else, such as a path.
pub fn spelled(text: &str) -> Result<Option<Digest>, Problem> {
    let joined = text.split_whitespace().collect::<String>().to_ascii_lowercase();
    let digits = joined.trim_start_matches("sha256:");
    let is_meant = digits != joined || (32 < digits.len() && digits.bytes().all(|digit| digit.is_ascii_hexdigit()));
    match Digest::parse(&format!("sha256:{digits}")) {
        None if is_meant => Err(Problem::usage(
            format!("the anchor is not 64 hexadecimal digits; it has {} characters", digits.chars().count()),
            "copy all of it from where it was published",
        )),
        anchor => Ok(anchor),
    }
}

/// Refuses a ledger that is not among the trusted ones, before something is signed for it: the record would count for
/// nothing in the ledger that the person trusts.
pub fn admit(ledger: Digest, machine: &Machine) -> Result<(), Problem> {
    match choose(None, machine, ledger)? {
        Some(trusted) if trusted != ledger => Err(Problem::OtherLedger { found: ledger, trusted }),
        Some(_) | None => Ok(()),
    }
}

fn trusted(machine: &Machine) -> Result<Vec<Digest>, Problem> {
    paths(machine)?.iter().map(|path| read(path)).collect()
}

/// The anchor files, by name. What cannot be looked at is an error: without anchors, any ledger is signed for.
pub fn paths(machine: &Machine) -> Result<Vec<PathBuf>, Problem> {
    let Ok(folder) = machine.config().map(|config| config.join("anchors")) else { return Ok(Vec::new()) };
    if folder.is_file() {
        let what = format!("{} is a file, and not the folder of trust anchors", folder.display());
        return Err(Problem::usage(what, "give it another name; then plenary anchor add NAME FILE"));
    }
    let mut paths = entries(&folder)?;
    paths.retain(|path| !path.is_dir() && path.extension().is_none_or(|it| it != "part"));
    paths.retain(|path| !path.file_name().and_then(|name| name.to_str()).is_some_and(saved::is_clutter));
    Ok(paths)
}

/// The anchor file of a ledger with this name.
pub fn path(name: &str, machine: &Machine) -> Result<PathBuf, Problem> {
    let name: Name = parse("the ledger's name", name)?;
    Ok(machine.config()?.join("anchors").join(name.as_str()))
}

/// Reads an anchor file: a hash, or the genesis line itself.
pub fn read(path: &Path) -> Result<Digest, Problem> {
    let text = read_text(path, BYTES_MAX)?;
    let genesis = || Genesis::from_line(text.as_bytes()).ok().map(|_| Genesis::ledger(text.as_bytes()));
    spelled(&text)?.or_else(genesis).ok_or_else(|| {
        let remedy = if path.parent().is_some_and(|folder| folder.ends_with("plenary/anchors")) {
            "move it out of that folder; then plenary anchor add NAME sha256:… if a ledger is missing"
        } else {
            "give sha256:… of the ledger, or its genesis line as a file"
        };
        Problem::usage(format!("{} is no trust anchor", path.display()), remedy)
    })
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeMap, fs};

    use plenary_core::Moment;

    use super::*;
    use crate::exit::Exit;

    #[test]
    fn what_was_typed_wins_over_the_folder() {
        let folder = tempfile::tempdir().unwrap();
        let config = ("XDG_CONFIG_HOME".to_owned(), folder.path().to_str().unwrap().to_owned());
        let machine = Machine { variables: BTreeMap::from([config]), now: Moment::default };
        let [one, two] = [Digest::of(b"one"), Digest::of(b"two")];
        assert_eq!(choose(None, &machine, one).unwrap(), None);
        let anchors = folder.path().join("plenary/anchors");
        fs::create_dir_all(&anchors).unwrap();
        fs::write(anchors.join("a"), format!("{one}\n")).unwrap();
        fs::write(anchors.join("b"), two.to_string()).unwrap();
        assert_eq!(choose(None, &machine, two).unwrap(), Some(two));
        assert_eq!(choose(None, &machine, Digest::ZERO).unwrap(), Some(one));
        assert_eq!(choose(Some("none"), &machine, one).unwrap(), None);
        assert_eq!(choose(Some(&two.to_string()), &machine, one).unwrap(), Some(two));
        assert_eq!(choose(Some(anchors.join("b").to_str().unwrap()), &machine, one).unwrap(), Some(two));
        assert_eq!(choose(Some("/nowhere"), &machine, one).unwrap_err().exit(), Exit::NotFound);
        fs::write(anchors.join("c"), "trust me").unwrap();
        assert_eq!(choose(None, &machine, one).unwrap_err().exit(), Exit::Usage);
    }
}
