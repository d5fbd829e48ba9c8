//! The measurements that are made when they are asked for: too much load, a lost validator, pages, and catching up.

use std::{fs, slice};

use tokio::time::Instant;

use super::{
    figures::{Overload, Saturation, Trials, ms},
    gauge::Gauge,
    load::Load,
    nodes::{Nodes, start},
    pages,
    saturation::WARM_UP,
};
use crate::{args::BenchTrial, problem::Problem, screen::Screen};

/// How soon after an overload latency is to be as usual.
const RECOVERY_SECONDS: u16 = 5;

/// Makes those that are asked for; `called` is the deliverable of the group's call.
pub async fn run(load: &mut Load<'_>, called: &str, screen: &mut Screen<'_>) -> Result<Trials, Problem> {
    let (network, mut trials) = (load.network, Trials::default());
    let (last, others) = network.names().split_last().ok_or(Problem::Defect("a network has no nodes"))?;
    for trial in &load.args.also {
        match trial {
            BenchTrial::Overload => {
                screen.say("offering twice as many records as are taken");
                trials.overload = Some(overload(load).await?);
            }
            BenchTrial::Dead => {
                screen.say(&format!("killing {last} while records flow"));
                trials.dead = Some(without(load, (last, others), async || network.kill(last).await).await?);
            }
            BenchTrial::Frozen => {
                screen.say(&format!("freezing {last} while records flow"));
                trials.frozen = Some(without(load, (last, others), async || network.freeze(last)).await?);
            }
            BenchTrial::Pages => {
                screen.say(&format!("starting {last} again, and reading its pages"));
                trials.pages = Some(pages::measure(load, last, called).await?);
            }
            BenchTrial::CatchUp => {
                screen.say(&format!("letting {last} fetch the ledger"));
                let (records, height) = load.nodes()?.committed().await?;
                network.stop(slice::from_ref(last)).await?;
                let aside = network.node(last).set_ledger_aside()?;
                fs::remove_dir_all(&aside).map_err(|error| Problem::file(&aside, error))?;
                let gauge = Gauge::start();
                trials.catch_up_per_second =
                    records.saturating_mul(1_000).checked_div(start(network, last, height).await?);
                trials.catch_up_verified_per_core_second = Some(gauge.read()?);
            }
        }
    }
    Ok(trials)
}

async fn overload(load: &mut Load<'_>) -> Result<Overload, Problem> {
    // The ledger has grown since the first measurement, and the machine may have changed its pace.
    let before = load.saturate().await?;
    let due_per_second = before.records_per_second.saturating_mul(2);
    let (run, nodes) = (load.prepare(Some(due_per_second))?, load.nodes()?);
    let (signed, seconds) = (run.records.len(), run.window.saturating_add(WARM_UP).as_secs());
    // The usual latency is taken anew as well, and several times, since one second differs much from the next.
    let (rate, within) = ((load.args.rate.into(), 1), u64::from(load.args.seconds.min(RECOVERY_SECONDS)));
    let mut usual = Vec::new();
    for _ in 0..within {
        usual.push(load.steady(rate, 1).await?);
    }
    let (taken, unsent) =
        run.run(&nodes, async || Ok(())).await?.ok_or(Problem::Defect("more was sent than was due"))?;
    let (ended, sent) = (Instant::now(), u64::try_from(signed.saturating_sub(unsent.len())).unwrap_or(0));
    load.workload.keep(unsent);
    nodes.await_rest().await?;
    let drained_ms = ms(ended.elapsed());
    let mut after = load.steady(rate, 1).await?;
    // Second after second, as long as the next one ends in time.
    while ended.elapsed().as_secs().saturating_add(1) < within {
        after = load.steady(rate, 1).await?;
    }
    let after_ms = ms(ended.elapsed());
    let sent_per_second = sent.checked_div(seconds).unwrap_or(0);
    let afterwards = load.saturate().await?;
    Ok(Overload { before, usual, due_per_second, sent_per_second, taken, drained_ms, after, after_ms, afterwards })
}

/// What the `others` commit from the moment at which a validator is made to `fail`; it is back with them afterwards.
async fn without(
    load: &mut Load<'_>,
    (name, others): (&str, &[String]),
    fail: impl AsyncFn() -> Result<(), Problem>,
) -> Result<Saturation, Problem> {
    loop {
        let (run, nodes) = (load.prepare(None)?, Nodes::of(load.network, others)?);
        let measured = run.run(&nodes, &fail).await?;
        nodes.await_rest().await?;
        load.network.thaw(name)?;
        start(load.network, name, nodes.committed().await?.1).await?;
        if let Some(taken) = load.take(measured) {
            return Ok(taken);
        }
    }
}
