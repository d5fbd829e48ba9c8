//! `plenary doctor`: finds out why something does not work, and says what helps.
//!
//! First it examines the home, as the node does when it starts. If the node runs, it
//! then asks for its health, and tries the addresses of the validators that are missing.

use std::{
    collections::BTreeMap,
    net::{SocketAddr, TcpListener, TcpStream},
    time::Duration,
};

use plenary_core::{Genesis, Moment};
use plenary_node::{
    clock,
    config::{
        self, Config,
        setting::{Kind, ValueSource},
    },
    home::Home,
    operations::preflight::{Outlook, examine},
};
use plenary_rpc::{
    answer::{ClockWord, Contradiction, HealthCheck, NodeStatus, PhaseWord},
    client::Part,
    view::Reach,
};
use serde::Serialize;
use serde_json::Value;

use crate::{
    args::{DoctorArgs, Options},
    client::{
        credentials::Credentials,
        machine::Machine,
        remote::Remote,
        settings::{self, Settings},
    },
    commands::nodes::{config::gather, rebuild, start},
    exit::Exit,
    files::read_file,
    problem::Problem,
    screen::Screen,
    text::{plain, quoted},
};

/// How long another node may take to accept a connection.
const CALL_WITHIN: Duration = Duration::from_secs(2);

/// What helps against a wrong clock.
const SET_CLOCK: &str = "set the clock, and keep it right: timedatectl set-ntp true";

/// The largest genesis file, in bytes.
const GENESIS_BYTES_MAX: usize = 65_536;

/// A mebibyte, in bytes.
const MIB: u64 = 1 << 20;

/// What helps against what a healthy node warns of, by the name and the words of its check.
pub fn warning(check: &str, words: &str) -> Option<&'static str> {
    match check {
        "operators" => Some(
            "the secretariat registers who runs them, with a key: plenary network register writes the forms; who is \
             registered without one gets it while it has no seat",
        ),
        "waiting-keys" => Some(
            "ask the holder, at a number that you knew before, whether it wants them; if not, it signs plenary key \
             replace with its spare, or who has vouched signs plenary key withdraw",
        ),
        "spares" => Some("each names one with plenary key replace, and keeps it in a safe"),
        "agreement" if words.contains("not voting") => {
            Some("who runs them asks plenary doctor there why they do not vote")
        }
        "participation" if words.contains("took it away") => {
            Some("nothing, unless this node should have kept its seat")
        }
        "edition" => Some(
            "once the founders are registered, operators of a quorum put the newest one in force: plenary network \
             edition writes the form",
        ),
        "settings" => Some("correct node.toml and start the node anew, or have what it names recorded"),
        "next-edition" => Some("install a newer version of plenary on this machine before then"),
        "next-keys" => Some(
            "each operator publishes their own: plenary validators prepare, then plenary record make \
             validators.prepare",
        ),
        _ => None,
    }
}

/// The result of one check.
#[derive(Debug, Serialize)]
struct Finding {
    name: String,
    /// None, if all is well.
    #[serde(skip)]
    exit: Option<Exit>,
    state: &'static str,
    words: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
}

impl Finding {
    fn well(name: &str, words: impl Into<String>) -> Self {
        Self { name: name.to_owned(), exit: None, state: "ok", words: words.into(), remedy: None }
    }

    /// Something that is wrong, but stops nothing from working.
    fn odd(name: &str, words: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { state: "warn", remedy: Some(remedy.into()), ..Self::well(name, words) }
    }

    fn ill(name: &str, exit: Exit, words: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { exit: Some(exit), state: "FAIL", remedy: Some(remedy.into()), ..Self::well(name, words) }
    }

    /// The message of a command that would fail for this reason.
    fn of(name: &str, problem: &Problem) -> Self {
        let told = problem.to_json();
        let part = |part: &str| told.get("error").and_then(|error| error.get(part)).and_then(Value::as_str);
        let words = [part("message"), part("why")].into_iter().flatten().collect::<Vec<_>>().join("\n");
        let remedy = part("remedy").map(str::to_owned);
        Self { exit: Some(problem.exit()), state: "FAIL", remedy, ..Self::well(name, words) }
    }

    fn message(&self) -> String {
        let mut words = self.words.lines();
        let mut text =
            format!("  {:<5} {:<14} {}\n", self.state, plain(&self.name), plain(words.next().unwrap_or_default()));
        let remedy = self.remedy.iter().flat_map(|remedy| remedy.lines()).map(|line| format!("do: {line}"));
        for line in words.map(str::to_owned).chain(remedy) {
            text.push_str(&format!("{:<23}{}\n", "", plain(&line)));
        }
        text
    }
}

/// Makes all checks, and ends with the exit code of the first one that failed.
pub fn run(args: &DoctorArgs, options: &Options, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = settings::home(options.home.as_deref(), machine)?;
    let is_named = options.home.is_some() || machine.variable("PLENARY_HOME").is_some();
    let mut findings = Vec::new();
    let is_up = match is_named || home.exists() {
        true => at_home(&Home::new(home), (args, options, machine), &mut findings, screen),
        // Without a home there may still be a node to ask, such as one of the demonstration.
        false => Some(None),
    };
    if let Some(config) = is_up {
        let mut settings = Settings::gather(options, machine)?;
        // Ask the node of this home, even if the operator's settings name another one.
        if let (Some(config), None) = (&config, &options.node) {
            settings.node = settings::reached(config.web.listen);
        }
        let remote = Remote::new(&settings.node, Credentials::of(&settings, machine));
        let asked = remote.and_then(|remote| ask(&remote, config.as_ref(), machine.now(), &mut findings));
        match (asked, &config) {
            (Err(Problem::Node(error)), Some(config)) if error.wants_member() => {
                findings.extend(ask_as_machine(config).unwrap_or_else(|problem| vec![Finding::of("node", &problem)]));
            }
            (Err(problem), _) => findings.push(Finding::of("node", &problem)),
            (Ok(()), _) => {}
        }
    }
    for finding in &findings {
        screen.show(&finding.message())?;
    }
    screen.json(&findings)?;
    let exit = findings.iter().find_map(|finding| finding.exit).unwrap_or(Exit::Done);
    screen.next(if exit == Exit::Done { "plenary status" } else { "do what is said above, then plenary doctor again" });
    Ok(exit)
}

/// Examines a home; gives its settings if its node runs and can be asked.
fn at_home(
    home: &Home,
    (args, options, machine): (&DoctorArgs, &Options, &Machine),
    findings: &mut Vec<Finding>,
    screen: &mut Screen<'_>,
) -> Option<Option<Config>> {
    let settings = match gather(&args.settings, options, machine) {
        Ok(settings) => settings,
        Err(problem) => {
            findings.push(Finding::of("settings", &problem));
            return None;
        }
    };
    let given = settings.each().filter(|(_, _, place)| **place != ValueSource::Default).count();
    findings.push(Finding::well("settings", format!("{given} are given, the others have their defaults")));
    findings.push(match home.keys() {
        Ok(_) => Finding::well("keys", "only their owner can read them"),
        Err(error) => Finding::of("keys", &error.into()),
    });
    findings.push(genesis(home));
    if findings.iter().any(|finding| finding.exit.is_some()) {
        return None;
    }
    findings.push(disk(home, settings.config.disk_reserve()));
    match plenary_node::check_mail(home, &settings.config) {
        Ok(is_set) => {
            findings.extend(is_set.then(|| Finding::well("mail", "its server answers, and lets this node in")))
        }
        Err(error) => findings.push(Finding::of("mail", &error.into())),
    }
    match examine(home, &settings, &mut |now| rebuild::tell(now, screen)) {
        Ok(Outlook::Well) => {}
        Ok(Outlook::Returns(lead)) => findings.push(Finding::odd(
            "journal",
            "it tells of blocks that this node has lost",
            format!("start the node: it fetches them from the others, {lead}, and then takes part again"),
        )),
        Ok(Outlook::Follows(loss)) => {
            findings.push(Finding::ill(
                "journal",
                Exit::Key,
                format!("{loss}; nobody knows what this node has signed, so that it will only follow"),
                "plenary validators prepare --new-key, start the node, and have the validators changed; put no old journal back",
            ));
        }
        Err(error) if error.is_running() => return Some(Some(settings.config)),
        Err(error) => {
            findings.push(Finding::of("start", &Problem::from(error)));
            return None;
        }
    }
    findings.extend(owner(home));
    findings.extend(ports(&settings));
    findings.push(Finding::ill("node", Exit::Unreachable, "it does not run", start::command(home)));
    None
}

/// Root can read whatever there is, so nothing else tells it what the service cannot.
fn owner(home: &Home) -> Option<Finding> {
    let path = quoted(home.made_by_root().first()?);
    let words = format!("{path} belongs to root, so that the node's own user may be unable to use it");
    Some(Finding::odd("owner", words, format!("sudo chown --recursive --reference={0} {0}", quoted(home.path()))))
}

/// Tries to listen on all addresses of the node at the same time, as the node does.
fn ports(settings: &config::Settings) -> Vec<Finding> {
    let (mut taken, mut findings) = (Vec::new(), Vec::new());
    for (setting, value, place) in settings.each().filter(|(setting, _, _)| setting.kind == Kind::Address) {
        let (name, address) = (setting.name, Kind::write(value));
        match TcpListener::bind(&address) {
            Ok(listener) => taken.push(listener),
            Err(error) => {
                let remedy = format!("stop what uses the port, or change {name}, which {place} says");
                findings.push(Finding::ill("port", Exit::Conflict, format!("{name}: {address}: {error}"), remedy));
            }
        }
    }
    findings
}

fn genesis(home: &Home) -> Finding {
    let name = "genesis";
    match read_file(&home.genesis(), GENESIS_BYTES_MAX) {
        Ok(line) if Genesis::from_line(&line).is_ok() => {
            Finding::well(name, format!("the ledger is {}", Genesis::ledger(&line)))
        }
        Ok(_) => Finding::ill(
            name,
            Exit::Configuration,
            format!("{} is malformed", home.genesis().display()),
            "copy the genesis file of another node of the network",
        ),
        Err(Problem::FileMissing { path }) => Finding::ill(
            name,
            Exit::NotFound,
            format!("{} is not there, so that the node does not know its network", path.display()),
            "plenary network join INVITATION; the secretariat has the invitation",
        ),
        Err(problem) => Finding::of(name, &problem),
    }
}

fn disk(home: &Home, reserve: u64) -> Finding {
    let name = "disk";
    let (free, full) = match home.least_room() {
        Ok(room) => room,
        Err(error) => return Finding::of(name, &error.into()),
    };
    let words = format!("{} MiB are free, {} are kept free", free / MIB, reserve / MIB);
    if reserve <= free {
        return Finding::well(name, words);
    }
    let remedy = format!("make room on the disk of {}; the node then goes on by itself", full.display());
    Finding::ill(name, Exit::NotReady, words, remedy)
}

/// Asks a node that answers members alone on the port for health and figures, which needs no membership.
fn ask_as_machine(config: &Config) -> Result<Vec<Finding>, Problem> {
    let remote = Remote::new(&settings::reached(config.ops.listen), Credentials::default())?;
    let text = remote.ask(async |client| client.readiness().await)?;
    let checks = text.lines().filter_map(|line| {
        let (word, rest) = line.split_once(' ')?;
        let (name, words) = rest.split_once(": ")?;
        match word {
            "ok" => Some(match warning(name, words) {
                Some(remedy) => Finding::odd(name, words, remedy),
                None => Finding::well(name, words),
            }),
            "FAIL" => Some(Finding { remedy: None, ..Finding::ill(name, Exit::NotReady, words, "") }),
            _ => None,
        }
    });
    let words = "it answers members alone: what it says of other validators is not known here";
    let remedy = "name a member's key, or an organisation's, with --who and --key";
    Ok(std::iter::once(Finding::odd("node", words, remedy)).chain(checks).collect())
}

/// Asks a node for its health, and tries to reach the validators that it misses.
fn ask(remote: &Remote, config: Option<&Config>, now: Moment, findings: &mut Vec<Finding>) -> Result<(), Problem> {
    let status = remote.ask(async |client| client.status().await)?;
    let health = remote.ask(async |client| client.health().await)?;
    let validators = remote.ask(async |client| client.validators().await)?;
    findings.push(Finding::well("node", format!("{} answers at {}", plain(&status.name), remote.url())));
    // The node compares its clock with those of others, which tells more than the last block does.
    let is_clock = |check: &&HealthCheck| check.name == "clock";
    let wrong = health.checks.iter().find(is_clock).filter(|check| !check.holds);
    findings.extend(match wrong {
        Some(check) => Some(Finding::ill("clock", Exit::NotReady, &*check.words, SET_CLOCK)),
        None => clock(&status, now),
    });
    for check in health.checks.iter().filter(|check| !is_clock(check)) {
        findings.push(match (check.holds, warning(&check.name, &check.words)) {
            (true, Some(remedy)) => Finding::odd(&check.name, &*check.words, remedy),
            (true, None) => Finding::well(&check.name, &*check.words),
            (false, _) => Finding { remedy: None, ..Finding::ill(&check.name, Exit::NotReady, &*check.words, "") },
        });
    }
    if let (PhaseWord::Syncing, Some(target)) = (status.phase, status.target_height) {
        let words = format!("the node is at block {} of {target}", status.head.height);
        findings.push(Finding::odd("behind", words, "wait: it catches up by itself; plenary status shows how far"));
    }
    for validator in validators.validators.iter().filter(|validator| validator.reach == Reach::Unreachable) {
        findings.push(missing(&validator.name, config));
    }
    let proofs = remote.ask(async |client| client.contradictions(&Part::default()).await)?;
    // One proof for each validator is enough to act on.
    let of_each: BTreeMap<&str, &Contradiction> = proofs.items.iter().map(|it| (it.validator.as_str(), it)).collect();
    findings.extend(of_each.into_values().map(contradiction));
    Ok(())
}

/// Names a validator that signed two statements which exclude each other.
fn contradiction(proof: &Contradiction) -> Finding {
    let words = format!("contradicted itself at block {}, in round {}", proof.height, proof.round);
    let remedy = "ask who runs it whether it runs twice; plenary rpc call node_listContradictions has the proof";
    Finding::odd(&proof.validator, words, remedy)
}

/// Compares this machine's clock with the last block, whose time a quorum has found right.
fn clock(status: &NodeStatus, now: Moment) -> Option<Finding> {
    let head = status.head.time.0;
    if status.clock == ClockWord::Replay {
        return None;
    }
    let behind = if now < head { head.ms_since(now) } else { 0 };
    if behind <= clock::BOUND_MS {
        return Some(Finding::well("clock", format!("{now}, after the last block")));
    }
    let words = format!("this machine says {now}, and the last block was made at {head}: {} s later", behind / 1_000);
    Some(Finding::ill("clock", Exit::NotReady, words, SET_CLOCK))
}

/// Tries to reach a validator that is not connected.
fn missing(name: &str, config: Option<&Config>) -> Finding {
    let started = format!("ask who runs {name} to start it; nothing is lost meanwhile");
    let Some(config) = config else { return Finding::odd(name, "not connected", started) };
    let Some(address) = config.net.peers.get(name) else {
        let words = "not connected, and node.toml does not say where it is";
        return Finding::odd(name, words, format!("write its address into [net.peers]: {name} = \"IP:PORT\""));
    };
    match call(address) {
        Ok(()) => Finding::odd(
            name,
            format!("not connected, though something answers at {address}"),
            format!(
                "compare plenary network genesis show with who runs {name}, and the versions of both programs; \
 plenary validators show on their node says whether this one is still among the validators"
            ),
        ),
        Err(error) => {
            let words = format!("not connected: {address}: {error}");
            Finding::odd(name, words, format!("{started}; if it is elsewhere now, correct net.peers in node.toml"))
        }
    }
}

fn call(address: &SocketAddr) -> std::io::Result<()> {
    TcpStream::connect_timeout(address, CALL_WITHIN).map(drop)
}
