//! `plenary testnet bench`: how fast a throw-away network is on this machine.
//!
//! The validators are processes, started as an operator starts them, with every
//! check and every sync. Participants' records come to all of them through
//! JSON-RPC: first few of them, then as many as the validators take, then seven
//! tenths of that. The figures are shown; nothing decides whether they are good.

use std::{
    fs,
    path::{Path, PathBuf},
};

use plenary_core::Genesis;

pub mod figures;
pub mod host;
pub mod latency;
pub mod load;
pub mod log;
pub mod nodes;
pub mod proofs;
pub mod saturation;
pub mod setup;
pub mod trials;
pub mod workload;

use self::{
    figures::{Figures, Limit, Program, RecordSize, Setting},
    host::Host,
    load::Load,
    nodes::Nodes,
    workload::Workload,
};
use crate::{
    args::BenchArgs,
    client::machine::Machine,
    commands::{
        nodes::start,
        testnet::{self, network::Testnet},
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// Runs the measurements and tells their figures.
///
/// `kept` is the network's folder, which must not exist unless it is gone on with; without it, the folder is a
/// temporary one.
pub fn run(args: &BenchArgs, kept: Option<&Path>, machine: &Machine, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let earlier = match (args.kept, kept) {
        (false, _) => None,
        (true, Some(home)) => Some(setup::reopen(home)?),
        (true, None) => {
            return Err(Problem::not_found("--kept names no network", "add --home with the folder of an earlier run"));
        }
    };
    let home = earlier.as_ref().map_or_else(|| make_home(kept), |network| Ok(network.home().to_owned()))?;
    let host = Host::of(&home)?;
    screen.say("measuring how many signatures a core verifies");
    let verified = host::verified_per_second()?;
    let network = match earlier {
        Some(network) => network,
        None => {
            screen.say(&format!("founding a network in {}", home.display()));
            setup::found(&home, args.validators, machine.now())?
        }
    };
    let limit = Limit::new(verified, &host, network.names().len());
    let bench = Bench { args, network: &network, machine, limit, host };
    let runtime = testnet::runtime()?;
    let measured = runtime.block_on(async {
        let stop = start::stop_signal()?;
        tokio::select! {
            measured = bench.measure(screen) => measured.map(Some),
            () = stop => Ok(None),
        }
    });
    runtime.block_on(network.stop(network.names()))?;
    if measured.is_err() {
        screen.say(&format!("the nodes' logs are in {}", home.display()));
    }
    let measured = measured?;
    if kept.is_none() {
        network.reset()?;
    }
    let Some(figures) = measured else { return Ok(Exit::Interrupted) };
    screen.show(&figures.text())?;
    screen.json(&figures)?;
    screen.done("plenary testnet bench --json > FILE    (to compare with later ones)")
}

/// Makes the folder of the network, which must be a new one.
fn make_home(asked: Option<&Path>) -> Result<PathBuf, Problem> {
    let usual = || std::env::temp_dir().join(format!("plenary-bench-{}", std::process::id()));
    let home = asked.map_or_else(usual, Path::to_path_buf);
    fs::create_dir(&home).map_err(|error| Problem::file(&home, error))?;
    home.canonicalize().map_err(|error| Problem::file(&home, error))
}

struct Bench<'a> {
    args: &'a BenchArgs,
    network: &'a Testnet,
    machine: &'a Machine,
    limit: Limit,
    host: Host,
}

impl Bench<'_> {
    async fn measure(self, screen: &mut Screen<'_>) -> Result<Figures, Problem> {
        let (args, network) = (self.args, self.network);
        testnet::start_all(network, screen).await?;
        let nodes = Nodes::of(network, network.names())?;
        let ledger = Genesis::ledger(&network.genesis()?);
        let workload = Workload::new(ledger, args.signers, (self.machine.now(), nodes.committed().await?.0))?;
        screen.say(&format!("enrolling {} participants", args.signers));
        setup::set(network, &nodes, &workload, self.machine.now()).await?;
        // No network comes near the limit: verifying is not all that it does.
        let mut load = Load { args, network, workload, ceiling: self.limit.records_per_second.saturating_mul(3) / 5 };

        let seconds = args.seconds;
        screen.say(&format!("sending {} records per second for {seconds} s", args.rate));
        let calm = load.steady(args.rate.into(), seconds).await?;

        let run = load.prepare(None)?;
        let record = RecordSize::of(run.records.first(), args.signers);
        screen.say(&format!("sending records as fast as they are taken, for {seconds} s"));
        let saturation = load.saturate(run).await?;

        let rate = (saturation.records_per_second.saturating_mul(7) / 10).max(1);
        screen.say(&format!("sending {rate} records per second for {seconds} s"));
        let brisk = load.steady(rate, seconds).await?;

        let mut growth = Vec::new();
        while let Some(size) =
            Some(growth.last().unwrap_or(&saturation).ledger_records).filter(|size| Some(*size) < args.records)
        {
            screen.say(&format!("the ledger has {size} records; sending more"));
            let run = load.prepare(None)?;
            growth.push(load.saturate(run).await?);
        }
        Ok(Figures {
            host: self.host,
            program: Program::this(),
            setting: Setting { validators: network.names().len(), batch: args.batch, in_flight: args.in_flight },
            record,
            ratio: figures::ratio(saturation.records_per_second, self.limit.records_per_second),
            limit: self.limit,
            trials: trials::run(&mut load, growth.last().unwrap_or(&saturation).records_per_second, screen).await?,
            saturation,
            latency: vec![calm, brisk],
            growth,
        })
    }
}
