//! `plenary testnet bench`: how fast a throw-away network is on this machine.
//!
//! The validators are processes, started as an operator starts them, with every
//! check and every sync. Participants' records come to all of them through
//! JSON-RPC: first few of them, then as many as the validators take, then seven
//! tenths of that, in batches and singly. Then the group and the ledger may grow.
//! The figures are shown; nothing decides whether they are good.

use std::{
    fs,
    path::{Path, PathBuf},
};

pub mod figures;
pub mod gauge;
pub mod group;
pub mod host;
pub mod latency;
pub mod load;
pub mod log;
pub mod metrics;
pub mod nodes;
pub mod pages;
pub mod proofs;
mod report;
pub mod saturation;
pub mod sender;
pub mod setup;
pub mod sitting;
pub mod trials;
pub mod visitor;
pub mod workload;

use self::{
    figures::{Crowd, Figures, Limit, Program, RecordSize, Saturation, Setting},
    host::Host,
    load::Load,
    nodes::Nodes,
    sender::Quoted,
    workload::Workload,
};
use crate::{
    args::{BenchArgs, BenchTrial},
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
    let verified = gauge::verified_per_second()?;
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
        let (recorded, _) = Nodes::of(network, network.names())?.committed().await?;
        let workload = Workload::new(network, (self.machine.now(), recorded))?;
        // Few networks come near the limit: verifying is not all that they do.
        let ceiling = self.limit.records_per_second.saturating_mul(3) / 5;
        let mut load = Load { args, network, workload, ceiling };
        if recorded == 0 {
            group::found(&load, self.machine).await?;
        }
        screen.say(&format!("enrolling {} participants", args.signers));
        group::widen(&mut load, args.signers, args.organisations.min(args.signers)).await?;

        let seconds = args.seconds;
        screen.say(&format!("sending {} records per second for {seconds} s", args.rate));
        let calm = load.steady((args.rate.into(), 1), seconds).await?;

        let record = RecordSize::of(load.workload.make(1)?.first().map(Quoted::file), args.signers);
        screen.say(&format!("sending records as fast as they are taken, for {seconds} s"));
        let saturation = load.saturate().await?;

        let rate = (saturation.records_per_second.saturating_mul(7) / 10).max(1);
        screen.say(&format!("sending {rate} records per second for {seconds} s, {} in a call", args.batch));
        let batched = load.steady((rate, args.batch), seconds).await?;
        // Last, since so many calls may be too many, and leave the nodes with work to catch up on.
        screen.say(&format!("sending as many for {seconds} s, each in a call of its own"));
        let brisk = load.steady((rate, 1), seconds).await?;

        let (crowd, called) = self.crowd(&mut load, screen).await?;
        let mut growth: Vec<Saturation> = Vec::new();
        loop {
            let (size, _) = load.nodes()?.committed().await?;
            if args.records <= Some(size) {
                break;
            }
            screen.say(&format!("the ledger has {size} records; sending more"));
            growth.push(load.saturate().await?);
        }
        let memory_peak_mib = load.nodes()?.memory_peak_mib()?;
        let meanwhile = Limit::new(saturation.verified_per_core_second, &self.host, network.names().len());
        Ok(Figures {
            host: self.host,
            program: Program::this(),
            setting: Setting { validators: network.names().len(), batch: args.batch, in_flight: args.in_flight },
            record,
            ratio: figures::ratio(saturation.records_per_second, self.limit.records_per_second),
            ratio_meanwhile: figures::ratio(saturation.records_per_second, meanwhile.records_per_second),
            limit: self.limit,
            trials: trials::run(&mut load, &called, screen).await?,
            crowd,
            memory_peak_mib,
            growth_ratio: figures::growth_ratio(&saturation, &growth, |_| 1.0),
            growth_ratio_verified: figures::growth_ratio(&saturation, &growth, Saturation::pace),
            saturation,
            latency: vec![calm, brisk, batched],
            growth,
        })
    }

    /// Lets the group grow and answer a call, as far as that is asked for; also gives the deliverable of the call.
    async fn crowd(&self, load: &mut Load<'_>, screen: &mut Screen<'_>) -> Result<(Crowd, String), Problem> {
        let BenchArgs { signers, organisations, positions, .. } = *self.args;
        let has_pages = self.args.also.contains(&BenchTrial::Pages);
        // A text is agreed for the pages, and its editor may not be the chair.
        let participants = self.args.participants.max(signers).max(if has_pages { 2 } else { 0 });
        let mut crowd = Crowd { participants, organisations, ..Crowd::default() };
        if signers < participants.max(organisations) {
            screen.say(&format!("going on with {participants} participants and {organisations} organisations"));
            crowd.enrolments = group::widen(load, participants, organisations).await?;
        }
        if positions == 0 && !has_pages {
            return Ok((crowd, String::new()));
        }
        screen.say(&format!("opening a call, and sending {positions} positions"));
        let called = group::ask(load, self.machine).await?;
        crowd.positions = group::answer(load, &called, positions.into()).await?;
        Ok((crowd, called))
    }
}
