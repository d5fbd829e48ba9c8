//! The measurements that are made when they are asked for: too much load, a dead validator, pages, and catching up.

use std::{fs, slice, time::Duration};

use plenary_rpc::client::Client;
use tokio::time::{Instant, sleep};

use super::{
    figures::{Overload, Pages, Saturation, Trials, ms},
    load::Load,
    nodes::Nodes,
    saturation::WARM_UP,
};
use crate::{
    args::BenchTrial,
    commands::testnet::network::{Process, Testnet},
    problem::Problem,
    screen::Screen,
};

/// The pages that there are of the benchmark's group.
const PAGES: [&str; 14] = [
    "/",
    "/group",
    "/rules",
    "/meetings",
    "/meetings/1",
    "/contributions",
    "/contributions/BEN-I-001",
    "/participants",
    "/organisations/tsb",
    "/records",
    "/blocks",
    "/network",
    "/feed.atom",
    "/search?find=synthetic",
];

/// How many of them are called for, for each second of a measurement and at most.
const CALLS: (usize, usize) = (70, 1_000);

/// How often a node is asked how far it is, and for how long it may stand still.
const LOOK_EVERY: Duration = Duration::from_millis(20);
const PATIENCE: Duration = Duration::from_secs(60);

/// Makes those that are asked for, on a network that takes `rate` records in a second.
pub async fn run(load: &mut Load<'_>, rate: u64, screen: &mut Screen<'_>) -> Result<Trials, Problem> {
    let (network, mut trials) = (load.network, Trials::default());
    let (last, others) = network.names().split_last().ok_or(Problem::Defect("a network has no nodes"))?;
    for trial in &load.args.also {
        match trial {
            BenchTrial::Overload => {
                screen.say("offering twice as many records as are taken");
                trials.overload = Some(overload(load, rate.saturating_mul(2)).await?);
            }
            BenchTrial::Dead => {
                screen.say(&format!("killing {last} while records flow"));
                trials.dead = Some(dead(load, last, others).await?);
            }
            BenchTrial::Pages => {
                screen.say(&format!("starting {last} again, and reading its pages"));
                trials.pages = Some(pages(load, last).await?);
            }
            BenchTrial::CatchUp => {
                screen.say(&format!("letting {last} fetch the ledger"));
                let (records, height) = load.nodes()?.committed().await?;
                network.stop(slice::from_ref(last)).await?;
                let aside = network.node(last).set_ledger_aside()?;
                fs::remove_dir_all(&aside).map_err(|error| Problem::file(&aside, error))?;
                trials.catch_up_per_second =
                    records.saturating_mul(1_000).checked_div(start(network, last, height).await?);
            }
        }
    }
    Ok(trials)
}

async fn overload(load: &mut Load<'_>, due_per_second: u64) -> Result<Overload, Problem> {
    let (run, nodes) = (load.prepare(Some(due_per_second))?, load.nodes()?);
    let (signed, seconds) = (run.records.len(), run.window.saturating_add(WARM_UP).as_secs());
    let (taken, unsent) = run.run(&nodes, async || Ok(())).await?;
    let (ended, sent) = (Instant::now(), u64::try_from(signed.saturating_sub(unsent.len())).unwrap_or(0));
    load.workload.keep(unsent);
    nodes.await_rest().await?;
    let (drained_ms, after) = (ms(ended.elapsed()), load.steady(load.args.rate.into(), 1).await?);
    Ok(Overload { due_per_second, sent_per_second: sent.checked_div(seconds).unwrap_or(0), taken, drained_ms, after })
}

async fn dead(load: &mut Load<'_>, name: &str, others: &[String]) -> Result<Saturation, Problem> {
    let (run, nodes) = (load.prepare(None)?, Nodes::of(load.network, others)?);
    let (taken, unsent) = run.run(&nodes, async || load.network.kill(name).await).await?;
    load.workload.keep(unsent);
    nodes.await_rest().await?;
    start(load.network, name, nodes.committed().await?.1).await?;
    Ok(taken)
}

async fn pages(load: &Load<'_>, name: &String) -> Result<Pages, Problem> {
    let (network, names) = (load.network, slice::from_ref(name));
    network.stop(names).await?;
    let start_ms = start(network, name, 0).await?;
    let (client, node) = (Client::new(&network.url(name)?)?, Nodes::of(network, names)?);
    let call = async |path: &str| {
        let (begun, page) = (Instant::now(), client.get(path).await?);
        let measured = (path.to_owned(), page.bytes.len(), ms(begun.elapsed()));
        if page.status == 200 { Ok(measured) } else { Err(Problem::Defect("a page of the benchmark is not there")) }
    };
    let mut first = Vec::new();
    for path in PAGES {
        first.push(call(path).await?);
    }
    let (before, calls) = (node.memory_mib()?, CALLS.0.saturating_mul(load.args.seconds.into()).min(CALLS.1));
    for path in PAGES.iter().cycle().take(calls) {
        call(path).await?;
    }
    Ok(Pages { start_ms, first, calls, memory_mib: (before, node.memory_mib()?) })
}

/// Starts a node; after how many milliseconds it answers that it has the block at `height`.
async fn start(network: &Testnet, name: &str, height: u64) -> Result<u64, Problem> {
    let (begun, client) = (Instant::now(), Client::new(&network.url(name)?)?);
    network.start(name).await?;
    let (mut reached, mut since) = (None, begun);
    while reached < Some(height) {
        if network.process(name) == Process::Stopped || PATIENCE < since.elapsed() {
            return Err(network.ended(name));
        }
        sleep(LOOK_EVERY).await;
        let found = client.head().await.ok().map(|head| head.height.0);
        if reached < found {
            (reached, since) = (found, Instant::now());
        }
    }
    Ok(ms(begun.elapsed()))
}
