//! The measurements that are made when they are asked for: too much load, a dead validator, pages, and catching up.

use std::{fs, slice, time::Duration};

use plenary_core::Height;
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

/// The pages that anybody can read of the benchmark's group. Searching comes last, since a node reads on after it.
const PAGES: [&str; 42] = [
    "/",
    "/group",
    "/rules",
    "/rules/R51",
    "/meetings",
    "/meetings/1",
    "/meetings/1/agenda",
    "/contributions",
    "/contributions/BEN-I-001",
    "/contributions?find=nowhere",
    "/contributions?subject=fg-bench/meeting/1",
    "/participants",
    "/participants/PID",
    "/organisations",
    "/organisations/SOURCE",
    "/deliverables",
    "/deliverables/CALLED",
    "/deliverables/CALLED/provenance",
    "/deliverables/CALLED/certificate",
    "/deliverables/CALLED/positions.json",
    "/decisions",
    "/actions",
    "/liaisons",
    "/proposals",
    "/records",
    "/records?subject=fg-bench/meeting/1",
    "/records/ENTRY",
    "/blocks",
    "/blocks/HEIGHT",
    "/network",
    "/verify",
    "/api",
    "/about",
    "/sign-in",
    "/join",
    "/work/PID.json",
    "/work/tsb.json",
    "/calendar.ics",
    "/feed.atom",
    "/search?find=synthetic",
    "/search?find=BEN-I-001",
    "/search?find=nowhere",
];

/// What the page of a search says while the node reads the ledger for it.
const READS_ON: &str = "has yet to read";

/// How many of them are called for, for each second of a measurement and at most.
const CALLS: (usize, usize) = (70, 1_000);

/// Among how many blocks the largest is looked for.
const BLOCKS_COMPARED: u64 = 50;

/// How long a node may read the ledger for its search.
const READ_WITHIN: Duration = Duration::from_secs(600);

/// How often a node is asked how far it is, and for how long it may stand still.
const LOOK_EVERY: Duration = Duration::from_millis(20);
const PATIENCE: Duration = Duration::from_secs(60);

/// Makes those that are asked for, on a network that takes `rate` records in a second; `called` is its deliverable.
pub async fn run(load: &mut Load<'_>, (rate, called): (u64, &str), screen: &mut Screen<'_>) -> Result<Trials, Problem> {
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
                trials.pages = Some(pages(load, last, called).await?);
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
    let (taken, unsent) =
        run.run(&nodes, async || Ok(())).await?.ok_or(Problem::Defect("more was sent than was due"))?;
    let (ended, sent) = (Instant::now(), u64::try_from(signed.saturating_sub(unsent.len())).unwrap_or(0));
    load.workload.keep(unsent);
    nodes.await_rest().await?;
    let (drained_ms, after) = (ms(ended.elapsed()), load.steady(load.args.rate.into(), 1).await?);
    Ok(Overload { due_per_second, sent_per_second: sent.checked_div(seconds).unwrap_or(0), taken, drained_ms, after })
}

async fn dead(load: &mut Load<'_>, name: &str, others: &[String]) -> Result<Saturation, Problem> {
    loop {
        let (run, nodes) = (load.prepare(None)?, Nodes::of(load.network, others)?);
        let measured = run.run(&nodes, async || load.network.kill(name).await).await?;
        nodes.await_rest().await?;
        start(load.network, name, nodes.committed().await?.1).await?;
        if let Some(taken) = load.take(measured) {
            return Ok(taken);
        }
    }
}

/// The addresses of the pages, with the largest of the last blocks and its first record.
async fn addresses(load: &Load<'_>, called: &str) -> Result<Vec<String>, Problem> {
    let client = load.nodes()?.client()?;
    let (last, mut largest) = (client.head().await?.height.0, (0, 0, 0));
    for height in (last.saturating_sub(BLOCKS_COMPARED)..=last).filter_map(Height::new) {
        let block = client.block(height).await?;
        largest = largest.max((block.records.len(), block.height.0, block.first.0));
    }
    let (_, height, entry) = largest;
    let source = if load.args.organisations == 0 { "tsb" } else { "org-0" };
    let pid = load.workload.chair()?.who.to_string();
    let words = [
        ("PID", pid),
        ("SOURCE", source.into()),
        ("CALLED", called.into()),
        ("ENTRY", entry.to_string()),
        ("HEIGHT", height.to_string()),
    ];
    let filled = |page: &str| words.iter().fold(page.to_owned(), |page, (word, value)| page.replace(word, value));
    Ok(PAGES.map(filled).into())
}

async fn pages(load: &Load<'_>, name: &String, called: &str) -> Result<Pages, Problem> {
    let (network, names, paths) = (load.network, slice::from_ref(name), addresses(load, called).await?);
    let (_, height) = load.nodes()?.committed().await?;
    network.stop(names).await?;
    let start_ms = start(network, name, height).await?;
    let (client, node) = (Client::new(&network.url(name)?)?, Nodes::of(network, names)?);
    let call = async |path: &str| {
        let page = client.get(path).await?;
        if page.status == 200 {
            return Ok(page.bytes);
        }
        Err(Problem::not_found(format!("{path} is answered with {}", page.status), "look at the nodes' logs"))
    };
    let (mut first, started_mib) = (Vec::new(), node.memory_mib()?);
    for path in &paths {
        let begun = Instant::now();
        first.push((path.clone(), call(path).await?.len(), ms(begun.elapsed())));
    }
    let searched = Instant::now();
    while String::from_utf8_lossy(&call("/search?find=nowhere").await?).contains(READS_ON) {
        if READ_WITHIN < searched.elapsed() {
            return Err(Problem::not_found("the node's search does not come to the ledger's end", "look at its log"));
        }
        sleep(LOOK_EVERY.saturating_mul(10)).await;
    }
    let (searchable_ms, before) = (ms(searched.elapsed()), node.memory_mib()?);
    let (calls, mut slowest_ms) = (CALLS.0.saturating_mul(load.args.seconds.into()).min(CALLS.1), 0);
    for path in paths.iter().cycle().take(calls) {
        let begun = Instant::now();
        call(path).await?;
        slowest_ms = slowest_ms.max(ms(begun.elapsed()));
    }
    Ok(Pages {
        start_ms,
        started_mib,
        first,
        searchable_ms,
        calls,
        slowest_ms,
        memory_mib: (before, node.memory_mib()?),
    })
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
