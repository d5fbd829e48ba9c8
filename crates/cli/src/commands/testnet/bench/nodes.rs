//! The validators' processes: where they answer, and what they have done and used so far.

use std::time::Duration;

use plenary_node::process::open_files_max;
use plenary_rpc::client::Client;
use tokio::time::{Instant, sleep, timeout};

use super::{
    figures::{Between, Saturation, Settled, ms, real},
    host,
    metrics::Counted,
};
use crate::{
    commands::testnet::network::{Process, Testnet},
    problem::Problem,
};

/// How long waiting records may take to be committed once no more are sent.
pub const REST_WITHIN: Duration = Duration::from_secs(60);

/// How often the nodes are asked meanwhile.
const LOOK_EVERY: Duration = Duration::from_millis(20);

/// How RocksDB's names begin for its threads, which write buffers out and merge files. No stage of a node counts them.
const ROCKSDB_THREADS: &str = "rocksdb:";

/// The validators' processes.
pub struct Nodes {
    urls: Vec<String>,
    pids: Vec<u32>,
    /// Where their metrics are.
    watched: Vec<String>,
    probe: Client,
}

/// What had been done and used at a moment.
#[derive(Clone, Debug)]
pub struct Mark {
    at: Instant,
    records: u64,
    blocks: u64,
    nodes_us: u64,
    rocksdb_us: u64,
    own_us: u64,
    counted: Counted,
    memory_mib: u64,
}

impl Nodes {
    /// These nodes of `network`, which run.
    pub fn of(network: &Testnet, names: &[String]) -> Result<Self, Problem> {
        let (mut urls, mut pids, mut watched) = (Vec::new(), Vec::new(), Vec::new());
        for name in names {
            watched.push(format!("http://{}", network.config(name)?.ops.listen));
            urls.push(network.url(name)?);
            pids.push(match network.process(name) {
                Process::Running(pid) => pid,
                Process::Stopped => return Err(network.ended(name)),
            });
        }
        let first = urls.first().ok_or(Problem::Defect("a network has no nodes"))?;
        let probe = Client::new(first)?;
        Ok(Self { urls, pids, watched, probe })
    }

    /// Where the nodes answer.
    pub fn urls(&self) -> &[String] {
        &self.urls
    }

    /// How many connections to each there may be, of those `wanted`: together they take half of the open files at most.
    pub fn connections(&self, wanted: usize) -> usize {
        let files = usize::try_from(open_files_max() / 2).unwrap_or(usize::MAX);
        wanted.min(files.checked_div(self.urls.len()).unwrap_or_default()).max(1)
    }

    /// A new connection to the first of them.
    pub fn client(&self) -> Result<Client, Problem> {
        Ok(Client::new(self.urls.first().ok_or(Problem::Defect("a network has no nodes"))?)?)
    }

    /// How many records have been committed, and in how many blocks.
    pub async fn committed(&self) -> Result<(u64, u64), Problem> {
        let head = self.probe.head().await?;
        // Every block ends with a seal, which is an entry of the log like the records and the genesis line.
        Ok((head.log.size.0.saturating_sub(head.height.0).saturating_sub(2), head.height.0))
    }

    /// What has been done and used until now.
    pub async fn mark(&self) -> Result<Mark, Problem> {
        let counted = self.counted().await?;
        let (records, blocks) = self.committed().await?;
        let (mut nodes_us, mut rocksdb_us) = (0_u64, 0_u64);
        for pid in &self.pids {
            nodes_us = nodes_us.saturating_add(host::process_us(*pid)?);
            rocksdb_us = rocksdb_us.saturating_add(host::threads_us(*pid, ROCKSDB_THREADS)?);
        }
        let (own_us, memory_mib) = (host::process_us(std::process::id())?, self.memory_mib()?);
        Ok(Mark { at: Instant::now(), records, blocks, nodes_us, rocksdb_us, own_us, counted, memory_mib })
    }

    /// The memory of the node that has the most.
    pub fn memory_mib(&self) -> Result<u64, Problem> {
        self.pids.iter().try_fold(0, |most, pid| Ok(host::process_mib(*pid)?.max(most)))
    }

    /// The most memory that any of them has had since it started.
    pub fn memory_peak_mib(&self) -> Result<u64, Problem> {
        self.pids.iter().try_fold(0, |most, pid| Ok(host::process_peak_mib(*pid)?.max(most)))
    }

    /// What all nodes together have counted.
    async fn counted(&self) -> Result<Counted, Problem> {
        let mut counted = Counted::default();
        for url in &self.watched {
            counted.add(&String::from_utf8_lossy(&Client::new(url)?.get("/metrics").await?.bytes));
        }
        Ok(counted)
    }

    /// Waits until no record waits any more.
    pub async fn await_rest(&self) -> Result<(), Problem> {
        self.await_all("commit the waiting records", async |client| Ok(client.status().await?.waiting.0 == 0)).await
    }

    /// Waits until each node can give a receipt for all that any of them has now.
    pub async fn await_receipts(&self) -> Result<(), Problem> {
        let mut height = 0;
        for url in &self.urls {
            height = height.max(Client::new(url)?.head().await?.height.0);
        }
        let is_cosigned = async |client: &Client| Ok(client.checkpoint().await.is_ok_and(|it| height <= it.height.0));
        self.await_all("cosign its last block", is_cosigned).await
    }

    async fn await_all(
        &self,
        what: &str,
        is_done: impl AsyncFn(&Client) -> Result<bool, Problem>,
    ) -> Result<(), Problem> {
        let all = async {
            for url in &self.urls {
                let client = Client::new(url)?;
                while !is_done(&client).await? {
                    sleep(LOOK_EVERY).await;
                }
            }
            Ok(())
        };
        timeout(REST_WITHIN, all).await.map_err(|_| late(what))?
    }

    /// Waits until all that was sent has its receipt, and `lag` after its last block; what was used since `begun`.
    pub async fn settle(&self, begun: &Mark, lag: Duration) -> Result<Settled, Problem> {
        self.await_rest().await?;
        let rested = Instant::now();
        self.await_receipts().await?;
        let receipts_ms = ms(rested.elapsed());
        sleep(lag.saturating_sub(rested.elapsed())).await;
        let Saturation { records, ledger_records, cpu_us_per_record, memory_mib, .. } =
            begun.until(&self.mark().await?, 0);
        Ok(Settled { records, ledger_records, cpu_us_per_record, receipts_ms, memory_mib })
    }
}

/// Starts a node unless it runs; after how many milliseconds it answers that it has the block at `height`.
pub async fn start(network: &Testnet, name: &str, height: u64) -> Result<u64, Problem> {
    let (begun, client) = (Instant::now(), Client::new(&network.url(name)?)?);
    network.start(name).await?;
    let (mut reached, mut since) = (None, begun);
    while reached < Some(height) {
        if network.process(name) == Process::Stopped || REST_WITHIN < since.elapsed() {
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

/// The problem of a network that stands still.
pub fn late(what: &str) -> Problem {
    Problem::not_found(
        format!("the network did not {what} within {} s", REST_WITHIN.as_secs()),
        "look at the nodes' logs",
    )
}

impl Mark {
    /// How long the slowest write of any node took from this mark to a later one.
    pub fn slowest_write_ms(&self, later: &Self) -> Option<Between> {
        self.counted.slowest_write_ms(&later.counted)
    }

    /// What was done from this mark to a later one.
    pub fn until(&self, later: &Self, turned_away: u64) -> Saturation {
        let passed = later.at.duration_since(self.at);
        let records = later.records.saturating_sub(self.records);
        let per_second = u128::from(records).saturating_mul(1_000_000);
        let per_second = per_second.checked_div(passed.as_micros()).unwrap_or_default();
        let each = |us: u64| (real(us) / real(records.max(1))).round();
        let stage = |(name, seconds): (&String, &f64)| {
            (
                name.clone(),
                ((seconds - self.counted.stages.get(name).copied().unwrap_or(0.0)) * 1e6 / real(records.max(1)))
                    .round(),
            )
        };
        Saturation {
            stage_us_per_record: later.counted.stages.iter().map(stage).collect(),
            ledger_records: later.records,
            memory_mib: later.memory_mib,
            records_per_second: u64::try_from(per_second).unwrap_or_default(),
            seconds: (passed.as_secs_f64() * 100.0).round() / 100.0,
            records,
            blocks: later.blocks.saturating_sub(self.blocks),
            cpu_us_per_record: each(later.nodes_us.saturating_sub(self.nodes_us)),
            rocksdb_us_per_record: each(later.rocksdb_us.saturating_sub(self.rocksdb_us)),
            sender_cpu_us_per_record: each(later.own_us.saturating_sub(self.own_us)),
            turned_away,
            ..Saturation::default()
        }
    }
}
