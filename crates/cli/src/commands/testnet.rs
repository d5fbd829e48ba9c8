//! `plenary testnet`: starts, stops and lists the nodes of a network on this machine.

use std::{
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use plenary_core::{Clock, Genesis};
use plenary_procedure::values::Edition;
use plenary_rpc::{
    answer::NodeStatus,
    client::{Client, ClientError},
};
use serde_json::{Value, json};
use tokio::{
    runtime::{Builder, Runtime},
    time::{Instant, sleep, timeout},
};

use crate::{
    args::{DemandArgs, Options, TestnetArgs, TestnetVerb},
    client::{machine::Machine, settings, started},
    commands::{
        nodes::demand,
        testnet::network::{Founding, Process, Testnet},
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
    text,
    text::quoted,
};

pub mod bench;
pub mod demo;
pub mod edition;
pub mod folder;
pub mod network;
pub mod ports;

/// How often all nodes are started with other ports.
const START_TRIES: u32 = 3;

/// How long a node may take until it answers.
const LIVE_WITHIN: Duration = Duration::from_secs(60);

/// How long nodes may take to find each other.
const SETTLED_WITHIN: Duration = Duration::from_secs(10);

/// How often they are asked.
const ASK_EVERY: Duration = Duration::from_millis(50);

/// How many lines of a log are shown.
const LOG_LINES: usize = 100;

/// Carries out a verb.
pub fn run(args: &TestnetArgs, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let open = || -> Result<Testnet, Problem> {
        let last = started::network(machine).filter(|_| options.home.is_none());
        Testnet::open(&last.map_or_else(|| home_of(options, machine), Ok)?)
    };
    match &args.verb {
        TestnetVerb::Up { validators, bare, demand } => {
            up(&home_of(options, machine)?, (*validators, demand), *bare, (machine, screen))
        }
        TestnetVerb::Down => {
            let network = open()?;
            stop(&network, network.names(), screen)
        }
        TestnetVerb::Stop { names } => stop(&open()?, names, screen),
        TestnetVerb::Start { names } => start(&open()?, names, screen),
        TestnetVerb::List => list(&open()?, screen),
        TestnetVerb::Logs { name } => logs(&open()?, name, screen),
        TestnetVerb::Bench(args) => {
            let home = options.home.as_deref().map(|home| machine.path(home)).transpose()?;
            bench::run(args, home.as_deref(), machine, screen)
        }
        TestnetVerb::Weigh { entries } => bench::proofs::run(entries, screen),
        TestnetVerb::Reset { yes } => {
            // What is deleted is named, or the usual folder: never whichever was started last.
            let network = Testnet::open(&home_of(options, machine)?)?;
            if !yes {
                let question =
                    format!("delete the network in {} and everything recorded in it?", network.home().display());
                screen.confirm(&question, !options.no_input, "nothing was deleted")?;
            }
            reset(network, screen)
        }
    }
}

/// The folder that was named, or the one of the demonstration.
pub fn home_of(options: &Options, machine: &Machine) -> Result<PathBuf, Problem> {
    options.home.as_ref().map_or_else(|| Ok(machine.state()?.join("demo")), |home| machine.path(home))
}

/// Lets commands in other terminals mean this network.
pub fn note_start(network: &Testnet, machine: &Machine, screen: &mut Screen<'_>) {
    if started::note(network.home(), machine).is_err() {
        screen.say(&format!("other commands find this network only with --home {}", quoted(network.home())));
    }
}

/// The runtime for calls to nodes.
pub fn runtime() -> Result<Runtime, Problem> {
    Builder::new_current_thread().enable_all().build().map_err(|_| Problem::Defect("no runtime could be started"))
}

/// Starts the nodes that do not run, and waits until each is ready and reaches all others.
///
/// Another program can take a port between the moment that it is found free and the moment
/// that a node listens on it; then all begin again with other ports.
pub async fn start_all(network: &Testnet, screen: &mut Screen<'_>) -> Result<(), Problem> {
    let is_whole = |status: &NodeStatus| status.ready && status.reachable == status.validators;
    let mut tries = START_TRIES;
    loop {
        let reserved = network.settle_ports(network.names())?;
        for moved in reserved.moved() {
            screen.say(&format!("  ports       {moved}"));
        }
        for name in network.names() {
            network.start(name).await?;
        }
        tries = tries.saturating_sub(1);
        let started = await_up(network, network.names(), is_whole).await;
        drop(reserved);
        match started {
            Err(_) if 0 < tries && network.has_lost_port()? => network.stop(network.names()).await.map(drop)?,
            result => return result,
        }
    }
}

/// Waits until each of the nodes answers and `is_up`.
///
/// One that takes over the ledger of an earlier version says so, and has time again.
async fn await_up(network: &Testnet, names: &[String], is_up: impl Fn(&NodeStatus) -> bool) -> Result<(), Problem> {
    // A node without a genesis line ends, and says why.
    let ledger_of = |name| fs::read(network.node(name).genesis()).ok().map(|line| Genesis::ledger(&line));
    let answers = |name, answer: Result<NodeStatus, _>| match answer {
        // A node that was started by hand at the same moment may have got the port.
        Ok(status) => ledger_of(name).is_none_or(|ledger| ledger == status.ledger.0) && is_up(&status),
        // It answers members alone, and tells strangers nothing else.
        Err(ClientError::Refused { data, .. }) => data.reason == "not_signed",
        Err(_) => false,
    };
    for name in names {
        let client = Client::new(&network.url(name)?)?;
        let mut since = Instant::now();
        loop {
            let answer = client.status().await;
            if matches!(&answer, Err(ClientError::Refused { data, .. }) if data.reason == "node_syncing") {
                since = Instant::now();
            }
            if answers(name, answer) {
                break;
            }
            // This one may be waiting for another, which has ended.
            if let Some(ended) = names.iter().find(|name| network.process(name) == Process::Stopped) {
                return Err(network.ended(ended));
            }
            if LIVE_WITHIN < since.elapsed() {
                return Err(network.ended(name));
            }
            sleep(ASK_EVERY).await;
        }
    }
    Ok(())
}

/// Waits for the running nodes to connect, so that the next command finds them together.
///
/// It gives up after a while: observers are not counted by the others.
async fn settle(network: &Testnet) {
    let runs = |name: &&String| network.process(name) != Process::Stopped;
    let running: Vec<String> = network.names().iter().filter(runs).cloned().collect();
    let count = u64::try_from(running.len()).unwrap_or(u64::MAX);
    let together = await_up(network, &running, |status| count <= status.reachable.0);
    drop(timeout(SETTLED_WITHIN, together).await);
}

/// The option that names the node at `url`; empty for the default node.
pub fn at(url: &str) -> String {
    let usual = settings::NODE.replace("localhost", "127.0.0.1");
    if url == usual { String::new() } else { format!(" --node {url}") }
}

fn up(
    home: &Path,
    founding: (u8, &DemandArgs),
    is_bare: bool,
    (machine, screen): (&Machine, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let is_new = !home.join("genesis").exists();
    let network = if is_new { found(home, founding, is_bare, machine)? } else { Testnet::open(home)? };
    note_start(&network, machine, screen);
    // The nodes go on when this process ends.
    let runtime = runtime()?;
    runtime.block_on(start_all(&network, screen))?;
    if is_new && !is_bare {
        runtime.block_on(edition::activate(&network))?;
        screen.say(&format!("the operators have put edition {} of the rules in force", Edition::NEWEST.number()));
    }
    // To go on with it could take days, since an edition's notice is as long as the ledger is old.
    if runtime.block_on(edition::is_cut_short(&network))? {
        screen.warn(&[format!(
            "its first start ended before edition {} of the rules was put in force\n  \
             do: plenary testnet reset --home {}, and begin anew",
            Edition::NEWEST.number(),
            quoted(home)
        )]);
    }
    list(&network, screen)
}

fn found(
    home: &Path,
    (validators, demand): (u8, &DemandArgs),
    is_bare: bool,
    machine: &Machine,
) -> Result<Testnet, Problem> {
    let founding = Founding {
        origin: "plenary.example/testnet",
        notice: "A network for trials on one machine.",
        clock: Clock::Wall,
        time: machine.now(),
        validators: &network::validators(validators),
        demand: demand::read(demand)?.unwrap_or_default(),
    };
    Testnet::found_with(home, &founding, |network| if is_bare { Ok(()) } else { edition::intend(network) })
}

fn start(network: &Testnet, names: &[String], screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let _reserved = network.settle_ports(names)?;
    runtime()?.block_on(async {
        for name in names {
            let word = if network.start(name).await? { "started" } else { "runs already:" };
            screen.say(&format!("{word} {name}"));
        }
        await_up(network, names, |_| true).await?;
        settle(network).await;
        Ok::<(), Problem>(())
    })?;
    screen.json(&described(network)?)?;
    next(network, screen)
}

fn stop(network: &Testnet, names: &[String], screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    for (name, ran) in runtime()?.block_on(network.stop(names))? {
        let word = if ran { "stopped" } else { "does not run:" };
        screen.say(&format!("{word} {name}"));
    }
    screen.json(&described(network)?)?;
    next(network, screen)
}

fn reset(network: Testnet, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    runtime()?.block_on(network.stop(network.names()))?;
    let home = network.home().to_path_buf();
    let is_gone = network.reset()?;
    screen.say(&format!("deleted the network in {} and everything recorded in it", home.display()));
    if !is_gone {
        screen.say("the folder stays, with the files that the network did not make");
    }
    screen.json(&json!({ "deleted": home.display().to_string() }))?;
    screen.done(&format!("plenary testnet up --home {}", quoted(&home)))
}

fn list(network: &Testnet, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut rows = Vec::new();
    for name in network.names() {
        let process = match network.process(name) {
            Process::Running(pid) => format!("runs ({pid})"),
            Process::Stopped => "stopped".to_owned(),
        };
        rows.push(vec![name.clone(), process, network.url(name)?]);
    }
    screen.show(&text::table(&["node", "process", "address"], rows))?;
    screen.json(&described(network)?)?;
    next(network, screen)
}

fn logs(network: &Testnet, name: &str, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let (log, lines) = network.last_words(name, LOG_LINES)?;
    screen.show(&lines.join("\n"))?;
    screen.json(&json!({ "file": log.display().to_string(), "lines": lines }))?;
    screen.say(&format!("all of it is in {}", log.display()));
    next(network, screen)
}

/// The nodes, for programs.
fn described(network: &Testnet) -> Result<Vec<Value>, Problem> {
    let each = network.names().iter().map(|name| {
        let pid = match network.process(name) {
            Process::Running(pid) => Some(pid),
            Process::Stopped => None,
        };
        Ok(json!({ "name": name, "pid": pid, "url": network.url(name)? }))
    });
    each.collect()
}

/// The next step: to ask a node that runs, or to start them.
fn next(network: &Testnet, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let running = network.names().iter().find(|name| network.process(name) != Process::Stopped);
    match running {
        Some(name) => screen.done(&format!("plenary status{}", at(&network.url(name)?))),
        None => screen.done(&format!("plenary testnet up --home {}", quoted(network.home()))),
    }
}
