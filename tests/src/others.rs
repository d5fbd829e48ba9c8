//! Programs that others wrote, installed from their registries once and kept beside the build.
//!
//! Cargo names that place, `CARGO_TARGET_TMPDIR`, only to the tests themselves, so they pass it in as `kept_in`.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Output},
    sync::OnceLock,
};

use crate::skip::skip;

/// Where programs come from.
#[derive(Clone, Copy)]
pub enum Registry {
    /// Those of `package.json` go into `node_modules`, and nothing of them runs meanwhile.
    Npm,
    /// Those of `requirements.txt` go into the environment `tools`.
    PyPi,
}

impl Registry {
    /// A folder with the files of `tests/{scripts}` and what they list; none, and a skipped test, if that is not to be had.
    pub fn install(self, kept_in: &str, scripts: &str) -> Option<PathBuf> {
        let (ending, list, steps): (_, _, &[&str]) = match self {
            Self::Npm => ("npm", "package.json", &["npm install --ignore-scripts --no-audit --no-fund"]),
            Self::PyPi => (
                "pypi",
                "requirements.txt",
                &[
                    "python3 -m venv tools",
                    "tools/bin/python -m pip install --retries 1 --timeout 20 -r requirements.txt",
                ],
            ),
        };
        let (from, place) = (Path::new(env!("CARGO_MANIFEST_DIR")).join(scripts), format!("{scripts}-{ending}"));
        let (place, wanted) = (Path::new(kept_in).join(place), fs::read(from.join(list)).unwrap());
        let is_installed = fs::read(place.join("installed")).is_ok_and(|installed| installed == wanted);
        if !is_installed && place.exists() {
            // What an earlier list has left could stand in the way.
            fs::remove_dir_all(&place).unwrap();
        }
        fs::create_dir_all(&place).unwrap();
        for file in fs::read_dir(from).unwrap().map(Result::unwrap) {
            fs::copy(file.path(), place.join(file.file_name())).unwrap();
        }
        let succeeds = |step: &&str| {
            let mut words = step.split(' ');
            let output = Command::new(words.next().unwrap()).args(words).current_dir(&place).output();
            output.is_ok_and(|output| output.status.success())
        };
        if !is_installed && !steps.iter().all(succeeds) {
            skip(&format!("what tests/{scripts}/{list} names is not to be had"));
            return None;
        }
        fs::write(place.join("installed"), wanted).unwrap();
        Some(place)
    }
}

/// Runs a script of `tests/cross` on files, and gives the words that it ends with; none if what it needs is not to be had.
pub fn run(kept_in: &str, name: &str, files: &[PathBuf]) -> Option<String> {
    static PYTHON: OnceLock<Option<PathBuf>> = OnceLock::new();
    static NODE: OnceLock<Option<PathBuf>> = OnceLock::new();
    let (place, program) = if name.ends_with(".py") {
        let place = PYTHON.get_or_init(|| Registry::PyPi.install(kept_in, "cross")).as_ref()?;
        (place, place.join("tools/bin/python"))
    } else {
        (NODE.get_or_init(|| Registry::Npm.install(kept_in, "cross")).as_ref()?, "node".into())
    };
    let Output { status, stdout, stderr } = Command::new(program).arg(place.join(name)).args(files).output().unwrap();
    assert!(status.success(), "{name}: {}", String::from_utf8_lossy(&stderr));
    Some(String::from_utf8(stdout).unwrap().trim().to_owned())
}
