//! Puts load on a network that runs: signs records, then sends them.

use std::time::Duration;

use super::{
    figures::{Latency, Saturation, Settled},
    latency::LatencyRun,
    nodes::Nodes,
    saturation::{SaturationRun, WARM_UP},
    sender::Quoted,
    workload::Workload,
};
use crate::{args::BenchArgs, commands::testnet::network::Testnet, problem::Problem};

/// For how many seconds after a block a node may be looking after its documents.
const LAG_SECONDS: u16 = 5;

/// How many records of one signer are on their way at once: fewer than a node lets wait.
const OF_ONE_SIGNER: u64 = 2_000;

/// A network, and what it is sent.
pub struct Load<'a> {
    /// What was asked for.
    pub args: &'a BenchArgs,
    /// The network.
    pub network: &'a Testnet,
    /// Where records come from.
    pub workload: Workload,
    /// More records than the validators are thought to take in a second; it is raised if they take them all.
    pub ceiling: u64,
}

impl Load<'_> {
    /// All nodes.
    pub fn nodes(&self) -> Result<Nodes, Problem> {
        Nodes::of(self.network, self.network.names())
    }

    /// Sends records at a steady rate, `batch` of them in a call.
    pub async fn steady(&mut self, (rate, batch): (u64, u16), seconds: u16) -> Result<Latency, Problem> {
        let records = self.workload.make(rate.saturating_mul(seconds.into()))?;
        LatencyRun { records, rate, batch }.run(&self.nodes()?).await
    }

    /// Signs enough for so many to be `offered` in a second, or else for as many as are taken.
    pub fn prepare(&mut self, offered: Option<u64>) -> Result<SaturationRun, Problem> {
        let (window, in_flight) = (Duration::from_secs(self.args.seconds.into()), self.args.in_flight.into());
        let within = |time: Duration| offered.unwrap_or(self.ceiling).saturating_mul(time.as_secs());
        let count = within(WARM_UP).max(in_flight).saturating_add(within(window));
        // The last call may begin just before the end, and takes a whole batch.
        let records = self.workload.make(count.saturating_add(in_flight).saturating_add(self.args.batch.into()))?;
        Ok(SaturationRun { records, batch: self.args.batch.into(), in_flight, window, offered })
    }

    /// Keeps all nodes saturated, and waits until they have done all that follows from it.
    pub async fn saturate(&mut self) -> Result<Saturation, Problem> {
        // A measurement that is shorter than the lag is a try of the command, and is not held up.
        let lag = Duration::from_secs(self.args.seconds.min(LAG_SECONDS).into());
        loop {
            let (run, nodes) = (self.prepare(None)?, self.nodes()?);
            let begun = nodes.mark().await?;
            let measured = run.run(&nodes, async || Ok(())).await?;
            let settled = Some(nodes.settle(&begun, lag).await?);
            if let Some(saturation) = self.take(measured) {
                return Ok(Saturation { settled, ..saturation });
            }
        }
    }

    /// What a run has measured; if it went dry, the next one gets twice as many records.
    pub fn take(&mut self, measured: Option<(Saturation, Vec<Quoted>)>) -> Option<Saturation> {
        let Some((saturation, unsent)) = measured else {
            self.ceiling = self.ceiling.saturating_mul(2).max(1);
            return None;
        };
        self.workload.keep(unsent);
        Some(saturation)
    }

    /// Sends records that name no documents, in batches; what they cost until each had its receipt, if there are any.
    pub async fn deliver(&self, records: Vec<String>) -> Result<Option<Settled>, Problem> {
        if records.is_empty() {
            return Ok(None);
        }
        let (nodes, in_flight) = (self.nodes()?, u64::from(self.args.in_flight).clamp(1, OF_ONE_SIGNER));
        let records = records.into_iter().map(Quoted::of).collect();
        let run =
            SaturationRun { records, batch: self.args.batch.into(), in_flight, window: Duration::ZERO, offered: None };
        let begun = nodes.mark().await?;
        run.deliver(&nodes).await?;
        nodes.settle(&begun, Duration::ZERO).await.map(Some)
    }
}
