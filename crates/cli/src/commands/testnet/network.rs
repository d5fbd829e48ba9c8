//! A network of nodes on this machine: its folder, its processes.
//!
//! ```text
//! HOME/genesis                the genesis line that all share
//! HOME/people/NAME            the OpenSSH keys of those who sign records
//! HOME/nodes/NAME/            a node's home, its process id and its log
//! ```

use std::{
    fs::{self, OpenOptions},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use ed25519_dalek::SigningKey;
use plenary_core::{Authority, Clock, Demand, Genesis, MemberKey, Moment, Name, ValidatorKey};
use plenary_node::{
    config::{self, Config, setting::SETTINGS},
    error::NodeError,
    home::{Home, HomeError, HomeLock, journal::JournalFile, keyfile},
};
use rustix::process::{Pid, Signal, kill_process};
use tokio::time::sleep;

use crate::{
    client::started,
    commands::{
        nodes::{
            founding::{self, Foundation, Request},
            keys::{new_key, new_keys},
        },
        testnet::{
            folder::{self, io_of},
            ports::{Ports, Reservation},
        },
    },
    problem::{Problem, TestnetProblem},
};

/// The default validators; all are fictitious.
pub const VALIDATORS: [&str; 4] = ["secretariat", "operator-a", "regulator-b", "university-c"];

/// The signers that need no record: the parent group, and the secretariat.
const FOUNDERS: [(&str, &str); 2] = [("tsag", "parent"), ("tsb", "secretariat")];

/// How long a node may take to stop.
const STOPPED_WITHIN: Duration = Duration::from_secs(30);

/// How often its process is looked for meanwhile.
const LOOK_EVERY: Duration = Duration::from_millis(20);

/// The names of so many validators.
pub fn validators(count: u8) -> Vec<String> {
    let others = (VALIDATORS.len()..).map(|before| format!("member-{}", before.saturating_add(1)));
    VALIDATORS.iter().map(ToString::to_string).chain(others).take(count.into()).collect()
}

/// What a network is founded on.
pub struct Founding<'a> {
    /// The origin of its checkpoints.
    pub origin: &'a str,
    /// What people should know of it.
    pub notice: &'a str,
    /// Where ledger time comes from.
    pub clock: Clock,
    /// When it begins.
    pub time: Moment,
    /// Its validators.
    pub validators: &'a [String],
    /// The witnesses that must cosign checkpoints as well.
    pub demand: Demand,
}

/// A network in a folder.
pub struct Testnet {
    home: PathBuf,
    names: Vec<String>,
}

/// How a node's process is.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Process {
    /// It runs under this id.
    Running(u32),
    /// It does not run.
    Stopped,
}

impl Testnet {
    /// Opens the network in `home`.
    pub fn open(home: &Path) -> Result<Self, Problem> {
        if folder::is_another_s(home) {
            return Err(TestnetProblem::OfAnother { home: home.to_path_buf() }.into());
        }
        let absent = |_| TestnetProblem::Absent { home: home.to_path_buf() };
        let line = fs::read(home.join("genesis")).map_err(absent)?;
        let genesis = Genesis::from_line(&line).map_err(|error| TestnetProblem::Founding(error.to_string()))?;
        let names = genesis.validators.iter().map(|validator| validator.name.to_string()).collect();
        // The path must have one spelling: a node's process is recognised by it.
        Ok(Self { home: fs::canonicalize(home).map_err(absent)?, names })
    }

    /// Founds a network in `home`: keys, genesis line, and a home for each node.
    pub fn found(home: &Path, founding: &Founding<'_>) -> Result<Self, Problem> {
        Self::found_with(home, founding, |_| Ok(()))
    }

    /// The same for a network that is not whole before `furnish` has added to its folder.
    pub fn found_with(
        home: &Path,
        founding: &Founding<'_>,
        furnish: impl FnOnce(&Self) -> Result<(), Problem>,
    ) -> Result<Self, Problem> {
        let wrong = |what: &str| Problem::from(TestnetProblem::Founding(what.to_owned()));
        folder::begin(home)?;
        let mut authorities = Vec::new();
        for (founder, role) in FOUNDERS {
            let key = person(home, founder)?;
            let (who, role) = Name::parse(founder).zip(Name::parse(role)).ok_or_else(|| wrong("a name"))?;
            authorities.push(Authority { who, role, key: MemberKey::of(&key) });
        }
        let mut nodes = Vec::new();
        let mut requests = Vec::new();
        for name in founding.validators {
            let known = Name::parse(name).ok_or_else(|| wrong("a validator's name"))?;
            let keys = new_keys()?;
            requests.push(Request::of(known.clone(), known, None, &keys)?);
            nodes.push((name.clone(), keys));
        }
        let foundation = Foundation {
            continues: None,
            origin: founding.origin.to_owned(),
            notice: Some(founding.notice.to_owned()),
            clock: founding.clock,
            time: founding.time,
            authorities,
            demand: founding.demand.clone(),
        };
        let line = founding::found(foundation, &requests)?;
        let home = &fs::canonicalize(home).map_err(io_of(home))?;
        let network = Self { home: home.clone(), names: founding.validators.to_vec() };
        for (name, keys) in &nodes {
            let node = network.node(name);
            node.create_keys(keys)?;
            node.write(&node.genesis(), &line)?;
            JournalFile::create(&node.journal(), Genesis::ledger(&line), ValidatorKey::of(&keys.validator))?;
        }
        network.assign_ports()?;
        furnish(&network)?;
        // Written last: a network whose founding was interrupted is not taken for a whole one.
        Home::new(home).write(&home.join("genesis"), &line)?;
        folder::finish(home)?;
        Ok(network)
    }

    /// The names of the nodes.
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// The folder.
    pub fn home(&self) -> &Path {
        &self.home
    }

    /// The genesis line.
    pub fn genesis(&self) -> Result<Vec<u8>, Problem> {
        let path = self.home.join("genesis");
        fs::read(&path).map_err(io_of(&path))
    }

    /// The key of somebody who signs records, made if it is not there yet.
    pub fn person(&self, name: &str) -> Result<SigningKey, Problem> {
        person(&self.home, name)
    }

    /// A node's home.
    pub fn node(&self, name: &str) -> Home {
        Home::new(self.home.join("nodes").join(name))
    }

    /// A node's configuration.
    pub fn config(&self, name: &str) -> Result<Config, Problem> {
        self.check_name(name)?;
        Ok(Config::read(self.node(name).path()).map_err(NodeError::from)?)
    }

    /// The address for members of a node.
    pub fn url(&self, name: &str) -> Result<String, Problem> {
        Ok(format!("http://{}", self.config(name)?.web.listen))
    }

    /// Keeps other demonstrations out of the folder until the file is dropped.
    pub fn lock(&self) -> Result<HomeLock, Problem> {
        Home::new(&self.home).lock().map_err(|error| match error {
            HomeError::Locked { home } => TestnetProblem::Playing { home }.into(),
            HomeError::Io { .. }
            | HomeError::Credential { .. }
            | HomeError::Link { .. }
            | HomeError::Away(_)
            | HomeError::Key(_) => error.into(),
        })
    }

    /// Starts a node unless it runs; its output goes to its log.
    pub async fn start(&self, name: &str) -> Result<bool, Problem> {
        self.check_name(name)?;
        if let Process::Running(_) = self.process(name) {
            return Ok(false);
        }
        let node = self.node(name);
        let log_path = log_of(self, name);
        let log = OpenOptions::new().create(true).append(true).open(&log_path).map_err(io_of(&log_path))?;
        let errors = log.try_clone().map_err(io_of(&log_path))?;
        let program = std::env::current_exe().map_err(io_of(Path::new("this program")))?;
        let mut command = Command::new(&program);
        command.arg("start").arg("--home").arg(node.path()).stdin(Stdio::null()).stdout(log).stderr(errors);
        // Settings in the environment are meant for one node, and not for each of these.
        for setting in &SETTINGS {
            command.env_remove(setting.variable());
        }
        // A node goes on when the terminal that started it is interrupted.
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let mut child = command.spawn().map_err(io_of(&program))?;
        let pid_path = node.path().join("pid");
        fs::write(&pid_path, child.id().to_string()).map_err(io_of(&pid_path))?;
        // A new process is recognised by its arguments, which it has after a moment only.
        while self.process(name) == Process::Stopped && child.try_wait().map_err(io_of(&program))?.is_none() {
            sleep(LOOK_EVERY).await;
        }
        Ok(true)
    }

    /// Stops nodes and waits until all have ended; says of each whether it ran.
    pub async fn stop<'a>(&self, names: &'a [String]) -> Result<Vec<(&'a str, bool)>, Problem> {
        let mut stopped = Vec::new();
        for name in names {
            stopped.push((name.as_str(), self.signal(name, Signal::TERM)?));
            // A frozen process would not act on that.
            self.thaw(name)?;
        }
        for name in names {
            self.await_end(name).await?;
        }
        Ok(stopped)
    }

    /// Ends a node without a warning.
    pub async fn kill(&self, name: &str) -> Result<(), Problem> {
        self.signal(name, Signal::KILL)?;
        self.await_end(name).await
    }

    /// Has a node stand still, with its connections open.
    pub fn freeze(&self, name: &str) -> Result<(), Problem> {
        self.signal(name, Signal::STOP).map(drop)
    }

    /// Lets a node go on, if it is frozen.
    pub fn thaw(&self, name: &str) -> Result<(), Problem> {
        self.signal(name, Signal::CONT).map(drop)
    }

    fn signal(&self, name: &str, signal: Signal) -> Result<bool, Problem> {
        self.check_name(name)?;
        let Process::Running(pid) = self.process(name) else { return Ok(false) };
        let process = i32::try_from(pid).ok().and_then(Pid::from_raw);
        // It may have ended just now; if it goes on, that is told when its end is waited for.
        process.and_then(|process| kill_process(process, signal).ok());
        Ok(true)
    }

    async fn await_end(&self, name: &str) -> Result<(), Problem> {
        let mut left = STOPPED_WITHIN;
        while let Process::Running(pid) = self.process(name) {
            if left.is_zero() {
                return Err(TestnetProblem::StillRuns { name: name.to_owned(), pid }.into());
            }
            sleep(LOOK_EVERY).await;
            left = left.saturating_sub(LOOK_EVERY);
        }
        Ok(())
    }

    /// How a node's process is.
    pub fn process(&self, name: &str) -> Process {
        started::process(self.node(name).path()).map_or(Process::Stopped, Process::Running)
    }

    /// Reserves the ports of nodes that are to start; those that are taken are replaced, if no node runs.
    pub fn settle_ports(&self, names: &[String]) -> Result<Reservation, Problem> {
        let is_down = self.names.iter().all(|name| self.process(name) == Process::Stopped);
        // This is the last chance for the nodes that start later.
        for later in self.names.iter().filter(|name| is_down && !names.contains(name)) {
            if !Ports::of(&self.config(later)?).are_free() {
                return self.assign_ports();
            }
        }
        match self.reserve_ports(names)? {
            Ok(reserved) => Ok(reserved),
            Err(_) if is_down => self.assign_ports(),
            // The others know the node by this port, and some of them run.
            Err(taken) => Err(taken.into()),
        }
    }

    /// Whether another program has taken the port of a stopped node.
    pub fn has_lost_port(&self) -> Result<bool, Problem> {
        Ok(self.reserve_ports(&self.names)?.is_err())
    }

    /// The ports of those of the nodes that are stopped, or the first that is taken.
    fn reserve_ports(&self, names: &[String]) -> Result<Result<Reservation, TestnetProblem>, Problem> {
        let mut reserved = Reservation::default();
        for name in names.iter().filter(|name| self.process(name) == Process::Stopped) {
            if let Err(port) = reserved.keep(Ports::of(&self.config(name)?)) {
                return Ok(Err(TestnetProblem::PortTaken { name: name.clone(), port }));
            }
        }
        Ok(Ok(reserved))
    }

    /// Gives each node ports that are free now.
    fn assign_ports(&self) -> Result<Reservation, Problem> {
        let mut reserved = Reservation::default();
        self.set_ports(&reserved.find(&self.names)?).map(|()| reserved)
    }

    /// Gives each node its ports, in the order of their names, and tells the others where it is.
    pub fn set_ports(&self, all: &[Ports]) -> Result<(), Problem> {
        let nets = || self.names.iter().cloned().zip(all.iter().map(|ports| ports.net));
        for (name, ports) in self.names.iter().zip(all) {
            let node = self.node(name);
            let new = || Config::typed(node.path(), &[("name", name.clone())].into());
            let mut config = self.config(name).or_else(|_| new())?;
            config.net.listen = ports.net;
            config.net.peers = nets().filter(|(other, _)| other != name).collect();
            config.web.listen = ports.web;
            config.ops.listen = ports.ops;
            // The network is this machine's own, so no client is a stranger.
            config.web.calls_per_second = 1_000_000;
            node.write(&node.path().join(config::FILE_NAME), config.to_toml().as_bytes())?;
        }
        Ok(())
    }

    /// Deletes the network, which must not run; whether its folder is gone too, since it held nothing else.
    pub fn reset(self) -> Result<bool, Problem> {
        folder::clear(&self.home)
    }

    /// Where a node's output goes, and its last lines, at most `limit`.
    pub fn last_words(&self, name: &str, limit: usize) -> Result<(PathBuf, Vec<String>), Problem> {
        self.check_name(name)?;
        let log = log_of(self, name);
        let text = fs::read(&log).map_err(io_of(&log))?;
        let text = String::from_utf8_lossy(&text);
        let mut lines: Vec<String> = text.lines().rev().take(limit).map(str::to_owned).collect();
        lines.reverse();
        Ok((log, lines))
    }

    /// The problem of a node that ended or never answered, with the error at the end of its log, or the last line.
    pub fn ended(&self, name: &str) -> Problem {
        let log = log_of(self, name);
        let text = fs::read(&log).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let lines: Vec<&str> = text.lines().collect();
        let end = lines.iter().rev().take(ERROR_LINES);
        let count = end.clone().position(|line| line.starts_with("error: ")).map_or(1, |above| above.saturating_add(1));
        let said: Vec<&str> = end.take(count).rev().map(|line| line.trim()).collect();
        let (home, said) = (self.node(name).path().to_path_buf(), said.join("; "));
        match self.process(name) {
            Process::Running(_) => TestnetProblem::Late { name: name.to_owned(), said, home }.into(),
            Process::Stopped => TestnetProblem::Ended { name: name.to_owned(), said, log }.into(),
        }
    }

    fn check_name(&self, name: &str) -> Result<(), Problem> {
        if self.names.iter().any(|known| known == name) {
            return Ok(());
        }
        Err(TestnetProblem::NoSuchNode { name: name.to_owned(), known: self.names.join(", ") }.into())
    }
}

/// The most lines that an error at the end of a log has.
const ERROR_LINES: usize = 4;

fn person(home: &Path, name: &str) -> Result<SigningKey, Problem> {
    let folder = home.join("people");
    let path = folder.join(name);
    if !path.exists() {
        fs::create_dir_all(&folder).map_err(io_of(&folder))?;
        keyfile::create(&path, &new_key()?)?;
    }
    Ok(keyfile::read(&path)?)
}

fn log_of(network: &Testnet, name: &str) -> PathBuf {
    network.node(name).path().join("log")
}
