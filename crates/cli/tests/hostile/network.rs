//! Four nodes as processes of their own, and what can be seen of them from outside.

use std::{
    collections::BTreeMap,
    fs::{self, OpenOptions},
    path::PathBuf,
    process::{Child, Command, ExitStatus, Stdio},
    sync::{Mutex, PoisonError},
    time::Duration,
};

use plenary_cli::commands::testnet::{
    network::{Founding, Testnet, VALIDATORS},
    ports::Ports,
};
use plenary_core::{
    genesis::{Clock, Genesis},
    hash::Digest,
    policy::Demand,
    time::Moment,
};
use plenary_node::home::Home;
use plenary_rpc::client::Client;
use plenary_tests::{
    peer::{Target, peer_id},
    ports::free,
};
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

/// Far more than anything here takes; a test that waits so long has failed.
pub(crate) const PATIENCE: Duration = Duration::from_secs(120);

/// How often something is looked at while it is waited for.
pub(crate) const LOOK_EVERY: Duration = Duration::from_millis(50);

/// A network in a folder of its own, gone when it is dropped.
pub(crate) struct Network {
    folder: TempDir,
    testnet: Testnet,
    running: Mutex<BTreeMap<String, Child>>,
}

impl Network {
    /// A network whose nodes have not been started.
    pub(crate) fn found() -> Self {
        Self::found_with(Clock::Wall, plenary_node::clock::now(), &VALIDATORS)
    }

    fn found_with(clock: Clock, time: Moment, names: &[&str]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let validators: Vec<String> = names.iter().map(ToString::to_string).collect();
        let founding = Founding {
            origin: "plenary.example/hostile",
            notice: "Synthetic: a network for a test.",
            clock,
            time,
            validators: &validators,
            demand: Demand::default(),
        };
        let testnet = Testnet::found(folder.path(), &founding).unwrap();
        // Another network would take the usual ports of a node that does not run just then.
        let ports = Vec::from_iter(names.iter().map(|_| Ports { web: free(), net: free(), ops: free() }));
        testnet.set_ports(&ports).unwrap();
        Self { folder, testnet, running: Mutex::default() }
    }

    /// A network whose nodes are ready.
    pub(crate) async fn start() -> Self {
        Self::start_prepared(|_| ()).await
    }

    /// The same with homes that `prepare` changes before their nodes start.
    pub(crate) async fn start_prepared(prepare: impl FnOnce(&Self)) -> Self {
        Self::start_with(Clock::Wall, plenary_node::clock::now(), &VALIDATORS, prepare).await
    }

    /// The same on a ledger that replays history from May 2017 on.
    pub(crate) async fn start_replay(prepare: impl FnOnce(&Self)) -> Self {
        Self::start_with(Clock::Replay, Moment::parse("2017-05-01T00:00:00Z").unwrap(), &VALIDATORS, prepare).await
    }

    pub(crate) async fn start_with(clock: Clock, time: Moment, names: &[&str], prepare: impl FnOnce(&Self)) -> Self {
        let network = Self::found_with(clock, time, names);
        prepare(&network);
        for name in names {
            network.run(name);
        }
        for name in names {
            network.until_ready(name).await;
            network.until_connected(name).await;
        }
        network
    }

    pub(crate) fn path(&self) -> PathBuf {
        self.folder.path().to_path_buf()
    }

    pub(crate) fn testnet(&self) -> &Testnet {
        &self.testnet
    }

    pub(crate) fn home(&self, name: &str) -> Home {
        self.testnet.node(name)
    }

    /// A node as a peer of the test's making calls it.
    pub(crate) fn target(&self, name: &str) -> Target {
        let address = self.testnet.config(name).unwrap().net.listen;
        Target { address, id: peer_id(&self.home(name).keys().unwrap().peer) }
    }

    pub(crate) fn ledger(&self) -> Digest {
        Genesis::ledger(&self.testnet.genesis().unwrap())
    }

    pub(crate) fn client(&self, name: &str) -> Client {
        Client::new(&self.testnet.url(name).unwrap()).unwrap()
    }

    /// Runs a node; its words go to `log` in its home.
    pub(crate) fn run(&self, name: &str) {
        self.run_telling(name, "info");
    }

    /// Runs a node that tells as `much` as this filter lets through.
    pub(crate) fn run_telling(&self, name: &str, much: &str) {
        self.run_with(name, &[("PLENARY_LOG", much)]);
    }

    /// Runs a node with these variables in its environment.
    pub(crate) fn run_with(&self, name: &str, variables: &[(&str, &str)]) {
        let home = self.home(name);
        let log = OpenOptions::new().create(true).append(true).open(home.path().join("log")).unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_plenary"));
        command.args(["start", "--home"]).arg(home.path()).envs(variables.iter().copied());
        let child = command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log).spawn().unwrap();
        self.children().insert(name.to_owned(), child);
    }

    /// Kills a node.
    pub(crate) fn kill(&self, name: &str) -> ExitStatus {
        let mut child = self.children().remove(name).unwrap();
        child.kill().unwrap();
        child.wait().unwrap()
    }

    pub(crate) async fn until_ready(&self, name: &str) {
        let client = self.client(name);
        self.until(&format!("{name} is ready"), async || client.health().await.is_ok_and(|health| health.ready)).await;
    }

    /// Waits until a node reaches all others, so that a test may kill one that a quorum does without.
    pub(crate) async fn until_connected(&self, name: &str) {
        let (client, others) = (self.client(name), self.testnet.names().len() - 1);
        let reaches_all = async || client.peers().await.is_ok_and(|peers| peers.len() == others);
        self.until(&format!("{name} reaches all others"), reaches_all).await;
    }

    /// Waits until a node has the blocks that `other` has now: they are final without it, and it may get them later.
    pub(crate) async fn until_level(&self, name: &str, other: &str) {
        let (client, wanted) = (self.client(name), self.client(other).head().await.unwrap().height);
        let has_come = async || client.head().await.is_ok_and(|head| wanted <= head.height);
        self.until(&format!("{name} has come to block {}", wanted.0), has_come).await;
    }

    /// Waits until `so` is true, while all nodes run.
    pub(crate) async fn until(&self, what: &str, so: impl AsyncFn() -> bool) {
        let waiting = async {
            while !so().await {
                self.check_running();
                sleep(LOOK_EVERY).await;
            }
        };
        if timeout(PATIENCE, waiting).await.is_err() {
            panic!("waited in vain until {what}\n{}", self.logs());
        }
    }

    /// Every node that was started and not killed runs.
    pub(crate) fn check_running(&self) {
        for (name, child) in self.children().iter_mut() {
            let ended = child.try_wait().unwrap();
            assert!(ended.is_none(), "{name} ended with {ended:?}\n{}", self.log(name));
        }
    }

    /// Kibibytes of memory of a node: now, and at the most.
    pub(crate) fn memory_kib(&self, name: &str) -> (u64, u64) {
        let pid = self.pid(name);
        let status = fs::read_to_string(format!("/proc/{pid}/status")).unwrap();
        let field = |field: &str| {
            let line = status.lines().find_map(|line| line.strip_prefix(field)).unwrap();
            line.trim().trim_end_matches(" kB").parse().unwrap()
        };
        (field("VmRSS:"), field("VmHWM:"))
    }

    /// The process of a node that runs.
    pub(crate) fn pid(&self, name: &str) -> u32 {
        self.children()[name].id()
    }

    pub(crate) fn log(&self, name: &str) -> String {
        fs::read_to_string(self.home(name).path().join("log")).unwrap_or_default()
    }

    /// The last words of every node.
    pub(crate) fn logs(&self) -> String {
        let tail = |name: &&str| {
            let log = self.log(name);
            let lines: Vec<&str> = log.lines().rev().take(20).collect();
            format!("{name}:\n{}\n", lines.into_iter().rev().collect::<Vec<_>>().join("\n"))
        };
        self.testnet.names().iter().map(|name| tail(&name.as_str())).collect()
    }

    fn children(&self) -> std::sync::MutexGuard<'_, BTreeMap<String, Child>> {
        self.running.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        for child in self.children().values_mut() {
            // One that has ended by itself is no trouble here.
            drop(child.kill());
            drop(child.wait());
        }
    }
}
