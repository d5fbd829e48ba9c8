//! Puts load on a network that runs: signs records, then sends them.

use std::time::Duration;

use super::{
    figures::{Latency, Saturation},
    latency::LatencyRun,
    nodes::Nodes,
    saturation::{SaturationRun, WARM_UP},
    workload::Workload,
};
use crate::{args::BenchArgs, commands::testnet::network::Testnet, problem::Problem};

/// A network, and what it is sent.
pub struct Load<'a> {
    /// What was asked for.
    pub args: &'a BenchArgs,
    /// The network.
    pub network: &'a Testnet,
    /// Where records come from.
    pub workload: Workload,
    /// More records than the validators take in a second.
    pub ceiling: u64,
}

impl Load<'_> {
    /// All nodes.
    pub fn nodes(&self) -> Result<Nodes, Problem> {
        Nodes::of(self.network, self.network.names())
    }

    /// Sends records at a steady rate.
    pub async fn steady(&mut self, rate: u64, seconds: u16) -> Result<Latency, Problem> {
        let records = self.workload.make(rate.saturating_mul(seconds.into()))?;
        LatencyRun { records, rate }.run(&self.nodes()?).await
    }

    /// Signs enough for so many to be `offered` in a second, or else for as many as are taken.
    pub fn prepare(&mut self, offered: Option<u64>) -> Result<SaturationRun, Problem> {
        let (window, in_flight) = (Duration::from_secs(self.args.seconds.into()), self.args.in_flight.into());
        let count = offered.unwrap_or(self.ceiling).saturating_mul(window.saturating_add(WARM_UP).as_secs());
        let records = self.workload.make(count.saturating_add(in_flight))?;
        Ok(SaturationRun { records, batch: self.args.batch.into(), in_flight, window, offered })
    }

    /// Sends what is prepared to all nodes, and waits until they are at rest.
    pub async fn saturate(&mut self, run: SaturationRun) -> Result<Saturation, Problem> {
        let nodes = self.nodes()?;
        let (saturation, unsent) = run.run(&nodes, async || Ok(())).await?;
        self.workload.keep(unsent);
        nodes.await_rest().await?;
        Ok(saturation)
    }
}
