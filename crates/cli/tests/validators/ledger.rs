//! The nodes of a ledger on this machine, and what is typed to them.

use std::{
    cell::RefCell,
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    time::Duration,
};

use plenary_node::config::Config;
use plenary_tests::ports;
use serde_json::Value;
use tempfile::TempDir;
use tokio::time::Instant;

use crate::typed::Done;

/// How long it is asked for what must come; a number of tries would be over at once where a folder is all that is read.
pub(crate) const PATIENCE: Duration = Duration::from_secs(90);

pub(crate) const FOUNDERS: [&str; 4] = ["secretariat", "operator-a", "regulator-b", "university-c"];

/// The nodes of a ledger on this machine, and the people who run them.
pub(crate) struct Ledger {
    pub(crate) folder: TempDir,
    newcomers: Vec<(String, Child)>,
    registered: u32,
    /// The nouns and verbs that were typed.
    pub(crate) typed: RefCell<BTreeSet<String>>,
}

/// The file of a record that a command has written for further signers.
pub(crate) fn written(done: &Done) -> &str {
    let written = done.data.lines().find_map(|line| line.strip_prefix("written    "));
    written.unwrap_or_else(|| panic!("{}", done.said()))
}

impl Drop for Ledger {
    fn drop(&mut self) {
        for (_, child) in &mut self.newcomers {
            drop(child.kill());
            drop(child.wait());
        }
        drop(self.command(&["testnet", "down"]).output());
    }
}

impl Ledger {
    pub(crate) fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_plenary"));
        for variable in ["XDG_STATE_HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "PLENARY_NODE", "PLENARY_LOG"] {
            command.env_remove(variable);
        }
        command.env("HOME", self.folder.path()).current_dir(self.folder.path());
        command.args(words).stdin(Stdio::null());
        command
    }

    pub(crate) fn type_in(&self, line: &str) -> Done {
        self.typed.borrow_mut().insert(line.split(' ').take(2).collect::<Vec<_>>().join(" "));
        Done::of(&mut self.command(&line.split(' ').collect::<Vec<_>>()))
    }

    pub(crate) fn must(&self, line: &str) -> Done {
        let done = self.type_in(line);
        assert_eq!(done.code, Some(0), "{line}\n{}", done.said());
        done
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub(crate) fn network(&self) -> PathBuf {
        self.path(".local/state/plenary/demo")
    }

    pub(crate) fn home(&self, name: &str) -> PathBuf {
        if FOUNDERS.contains(&name) { self.network().join("nodes").join(name) } else { self.path(name) }
    }

    /// The address at which a node answers, from its configuration.
    pub(crate) fn url(&self, name: &str) -> String {
        format!("http://{}", Config::read(&self.home(name)).unwrap().web.listen)
    }

    /// A validator that was removed says so wherever it is asked, and counts for one that came after its start.
    pub(crate) fn tell_of_seats(&self, removed: &str, added: &str) {
        let home = self.home(removed);
        let ops = Config::read(&home).unwrap().ops.listen;
        let get = |path| Done::of(Command::new("curl").args(["--silent", &format!("http://{ops}/{path}")])).data;
        let typed = |command| self.type_in(&format!("{command} --home {}", home.display())).said();
        for said in [typed("status --ready"), typed("doctor"), get("readyz?verbose")] {
            assert!(said.contains("took it away"), "{said}");
        }
        let metrics = get("metrics");
        assert!(metrics.contains("plenary_seat 0\n"), "{metrics}");
        assert!(metrics.contains(&format!("contradictions_total{{validator=\"{added}\"}} 0")), "{metrics}");
    }

    pub(crate) fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.must(&format!("{line} --json")).data).unwrap()
    }

    /// A folder with nothing in it yet.
    pub(crate) fn new() -> Self {
        Self { folder: TempDir::new().unwrap(), newcomers: Vec::new(), registered: 0, typed: RefCell::default() }
    }

    pub(crate) fn begin() -> Self {
        let ledger = Self::new();
        ledger.must("testnet up --bare");
        ledger.enrol();
        ledger
    }

    /// Makes the keys of the organisations that run validators, and registers them.
    pub(crate) fn enrol(&self) {
        for name in FOUNDERS.into_iter().chain(["newcomer-d", "newcomer-e"]) {
            let key = self.path(&format!("key-{name}"));
            let made =
                Command::new("ssh-keygen").args(["-q", "-t", "ed25519", "-N", "", "-C", "", "-f"]).arg(&key).status();
            assert!(made.unwrap().success());
            let form = format!(
                "id = \"{name}\"\ntitle = \"Example\"\ncountry = \"CH\"\ncategory = \"sector-member\"\n\
                 key = {{ key_of = \"key-{name}.pub\" }}\n"
            );
            self.register(&form);
        }
    }

    /// Starts a command that goes on until it is killed, under a name; its words go to a log.
    pub(crate) fn start(&mut self, name: &str, words: &[&str]) {
        self.typed.borrow_mut().insert(words.iter().take(2).copied().collect::<Vec<_>>().join(" "));
        self.spawn(name, self.command(words));
    }

    pub(crate) fn spawn(&mut self, name: &str, mut command: Command) {
        let log = fs::File::options().create(true).append(true).open(self.path(&format!("{name}.log"))).unwrap();
        let child = command.stdout(Stdio::null()).stderr(log).spawn().unwrap();
        self.newcomers.push((name.to_owned(), child));
    }

    /// Kills what was started under a name.
    pub(crate) fn kill(&mut self, name: &str) {
        let at = self.newcomers.iter().position(|(other, _)| other == name).unwrap();
        let (_, mut child) = self.newcomers.remove(at);
        child.kill().unwrap();
        child.wait().unwrap();
    }

    /// The secretariat registers an organisation.
    pub(crate) fn register(&self, form: &str) {
        fs::write(self.path("organization.toml"), form).unwrap();
        let key = self.network().join("people/tsb");
        let (key, url) = (key.display().to_string(), self.url("operator-a"));
        self.must(&format!("organization register organization.toml --key {key} --node {url}"));
    }

    /// A record that has nothing to do with validators, so that blocks follow each other; the folder of its receipt.
    pub(crate) fn load(&mut self, name: &str) -> PathBuf {
        self.registered += 1;
        let id = format!("org-{}", self.registered);
        let file = format!("{id}.toml");
        let form = format!("id = \"{id}\"\ntitle = \"Example\"\ncountry = \"CH\"\ncategory = \"sector-member\"\n");
        fs::write(self.path(&file), form).unwrap();
        let key = self.network().join("people/tsb");
        self.must(&format!("organization register {file} --key {} --node {}", key.display(), self.url(name)));
        self.path(&format!("{file}.receipt"))
    }

    /// A dossier as the node makes it now.
    pub(crate) fn dossier(&self, name: &str) -> PathBuf {
        let path = self.path(&format!("{}.tar", self.registered));
        self.must(&format!("dossier get organization/org-1 --out {} --node {}", path.display(), self.url(name)));
        path
    }

    pub(crate) fn epoch(&self, name: &str) -> u64 {
        self.json(&format!("validators show --node {}", self.url(name)))["epoch"].as_u64().unwrap()
    }

    pub(crate) fn height(&self, name: &str) -> u64 {
        let done = self.type_in(&format!("status --node {} --json", self.url(name)));
        let status: Value = serde_json::from_str(&done.data).unwrap_or_default();
        status["head"]["height"].as_u64().unwrap_or_default()
    }

    /// Publishes the next keys of a founder's validator.
    pub(crate) fn prepare(&self, name: &str, by: &str) {
        let (home, url) = (self.home(name).display().to_string(), self.url(by));
        self.must(&format!("validators prepare --home {home} --org {name} --out keys-{name}.toml --node {url}"));
        self.must(&format!(
            "record make validators.prepare keys-{name}.toml --key key-{name} --as operator --node {url}"
        ));
    }

    /// Signs a record of several signers one after the other; the last one sends it.
    pub(crate) fn pass_on(&self, done: &Done, keys: &[&str], url: &str) {
        let written = written(done);
        for key in keys {
            self.must(&format!("record sign {written} --key key-{key} --node {url}"));
        }
        self.must(&format!("record submit {written} --node {url}"));
    }

    /// Makes a node's home, publishes its keys together with an operator, and starts it as an observer.
    pub(crate) fn join(&mut self, name: &str, sponsor: &str) {
        let url = self.url(sponsor);
        let home = self.home(name);
        self.must(&format!("init --home {} --name {name} --org {name}", home.display()));
        fs::copy(self.network().join("genesis"), home.join("genesis")).unwrap();
        let shown = self.json(&format!("validators show --node {url}"));
        let mut entries = String::new();
        for validator in shown["validators"].as_array().unwrap() {
            let other = validator["name"].as_str().unwrap();
            let address = Config::read(&self.home(other)).unwrap().net.listen;
            let peer = validator["peer"].as_str().unwrap();
            entries.push_str(&format!("\"{peer}\" = \"{address}\"\n"));
        }
        let config = format!(
            "name = \"{name}\"\ndisk_reserve_mib = 1\n[net]\nlisten = \"{}\"\n[net.entries]\n{entries}[web]\nlisten = \"{}\"\n\
             [ops]\nlisten = \"{}\"\n",
            ports::free(),
            ports::free(),
            ports::free()
        );
        fs::write(home.join("node.toml"), config).unwrap();
        self.must(&format!(
            "validators prepare --home {} --org {name} --out keys-{name}.toml --node {url}",
            home.display()
        ));
        let made = self.must(&format!(
            "record make validators.prepare keys-{name}.toml --key key-{name} --as organization --with operator={sponsor} --node {url}"
        ));
        self.pass_on(&made, &[sponsor], &url);
        self.start(name, &["start", "--home", &home.display().to_string()]);
        let wanted = self.height(sponsor);
        self.until(&format!("{name} follows"), |ledger| ledger.height(name) >= wanted);
    }

    pub(crate) fn until(&self, what: &str, holds: impl Fn(&Self) -> bool) {
        let begun = Instant::now();
        while begun.elapsed() < PATIENCE {
            if holds(self) {
                return;
            }
        }
        let logs: Vec<String> = self
            .newcomers
            .iter()
            .map(|(name, _)| {
                let log = fs::read_to_string(self.path(&format!("{name}.log"))).unwrap_or_default();
                log.lines().rev().take(20).map(|line| format!("{name}: {line}\n")).collect()
            })
            .collect();
        panic!("{what} does not come\n{}", logs.concat());
    }

    /// Puts `names` in office; `signers` are the operators who sign, the first one drafts, and is told this.
    pub(crate) fn change(&self, names: &[&str], newcomer: Option<&str>, signers: &[&str]) -> String {
        let said = self.draft_change(names, newcomer, signers[0]);
        self.sign_change(signers);
        said
    }

    pub(crate) fn draft_change(&self, names: &[&str], newcomer: Option<&str>, by: &str) -> String {
        let url = self.url(by);
        let mut line = format!("validators change {} --out change.toml --node {url}", names.join(" "));
        if let Some(name) = newcomer {
            let own = self.url(name);
            self.must(&format!("validators attend --home {} --out presence --node {own}", self.home(name).display()));
            line.push_str(" --presence presence");
        }
        self.must(&line).talk
    }

    pub(crate) fn sign_change(&self, signers: &[&str]) {
        let url = self.url(signers[0]);
        let with: String = signers[1..].iter().map(|signer| format!(" --with operator={signer}")).collect();
        let made = self.must(&format!(
            "record make validators.change change.toml --key key-{} --as operator{with} --node {url}",
            signers[0]
        ));
        self.pass_on(&made, &signers[1..], &url);
    }

    /// Verifies a receipt with nothing but the genesis line; the epochs that came with it.
    pub(crate) fn verify(&self, folder: &Path) -> usize {
        let genesis = self.network().join("genesis");
        let done = self.must(&format!("verify receipt {} --anchor {}", folder.display(), genesis.display()));
        assert!(done.data.starts_with("VERIFIED"), "{}", done.data);
        fs::read_dir(folder.join("epochs")).map_or(0, |entries| entries.count() / 2)
    }
}
