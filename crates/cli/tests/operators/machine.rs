//! A machine with a home folder of its own, at whose keyboard `plenary` is typed; its network ends with it.

use std::{
    fs,
    path::PathBuf,
    process::{Command, Stdio},
    sync::{Mutex, MutexGuard, PoisonError},
};

use plenary_node::config::Config;
use tempfile::TempDir;

use crate::typed::Done;

/// How often something is asked before a test gives up; each time takes a process.
pub(crate) const PATIENCE: u32 = 20_000;

/// One network at a time: each looks for free ports.
static ALONE: Mutex<()> = Mutex::new(());

/// The machine.
pub(crate) struct Machine {
    folder: TempDir,
    _alone: MutexGuard<'static, ()>,
}

impl Machine {
    pub(crate) fn new() -> Self {
        let alone = ALONE.lock().unwrap_or_else(PoisonError::into_inner);
        Self { folder: TempDir::new().unwrap(), _alone: alone }
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// The folder of the network that `testnet up` makes.
    pub(crate) fn network(&self) -> PathBuf {
        self.path(".local/state/plenary/demo")
    }

    /// The home of one of its nodes.
    pub(crate) fn node(&self, name: &str) -> PathBuf {
        self.network().join("nodes").join(name)
    }

    /// What a node that `testnet` has started has written.
    pub(crate) fn log(&self, name: &str) -> String {
        fs::read_to_string(self.node(name).join("log")).unwrap()
    }

    pub(crate) fn pid(&self, name: &str) -> String {
        fs::read_to_string(self.node(name).join("pid")).unwrap()
    }

    pub(crate) fn signal(&self, name: &str, signal: &str) {
        assert!(
            Command::new("sh").args(["-c", &format!("kill -{signal} {}", self.pid(name))]).status().unwrap().success()
        );
    }

    pub(crate) fn url(&self, name: &str) -> String {
        format!("http://{}", Config::read(&self.node(name)).unwrap().web.listen)
    }

    /// What a node answers its operator at `path`, and the status code.
    pub(crate) fn ops(&self, name: &str, path: &str) -> String {
        let url = format!("http://{}/{path}", Config::read(&self.node(name)).unwrap().ops.listen);
        Done::of(Command::new("curl").args(["--silent", "--write-out", "%{http_code}", &url])).data
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_plenary"));
        command.env_clear().env("PATH", std::env::var_os("PATH").unwrap()).env("HOME", self.folder.path());
        command.args(line.split(' ')).current_dir(self.folder.path()).stdin(Stdio::null());
        command
    }

    pub(crate) fn type_in(&self, line: &str) -> Done {
        Done::of(&mut self.command(line))
    }

    /// Types a command that must be done.
    pub(crate) fn must(&self, line: &str) -> Done {
        let done = self.type_in(line);
        assert_eq!(done.code, Some(0), "{line}: {done:?}");
        done
    }

    /// Types a command that must fail, and gives what is said.
    pub(crate) fn fails(&self, line: &str, code: i32) -> String {
        let done = self.type_in(line);
        assert!(done.code == Some(code) && done.talk.contains("\n  do: "), "{line}: {done:?}");
        done.talk
    }

    /// Types a command that must fail since no file can have more than 16 MiB, and gives what is said.
    pub(crate) fn runs_out_of_room(&self, line: &str) -> String {
        let mut limited = Command::new("bash");
        limited.args(["-c", "trap '' XFSZ; ulimit -f 16384; exec \"$0\" \"$@\"", env!("CARGO_BIN_EXE_plenary")]);
        limited.env_clear().env("PATH", std::env::var_os("PATH").unwrap()).env("HOME", self.folder.path());
        let done = Done::of(limited.args(line.split(' ')).current_dir(self.folder.path()).stdin(Stdio::null()));
        assert!(done.talk.contains("File too large"), "{line}: {done:?}");
        done.talk
    }

    /// Types a command until it says these words.
    pub(crate) fn until(&self, line: &str, words: &str) -> Done {
        let mut done = self.type_in(line);
        for _ in 0..PATIENCE {
            if done.said().contains(words) {
                return done;
            }
            done = self.type_in(line);
        }
        panic!("{line} never says {words:?}: {done:?}");
    }

    /// The secretariat registers an organisation, which makes a block.
    pub(crate) fn register(&self, id: &str, more: &str) {
        let done = self.try_register(id, "Example", more);
        assert_eq!(done.code, Some(0), "{id}: {done:?}");
    }

    pub(crate) fn try_register(&self, id: &str, title: &str, more: &str) -> Done {
        let form =
            format!("id = \"{id}\"\ntitle = \"{title}\"\ncountry = \"CH\"\ncategory = \"sector-member\"\n{more}");
        fs::write(self.path("form.toml"), form).unwrap();
        let (key, url) = (self.network().join("people/tsb"), self.url("secretariat"));
        self.type_in(&format!("organization register form.toml --key {} --node {url}", key.display()))
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        drop(self.command("testnet down").output());
    }
}
