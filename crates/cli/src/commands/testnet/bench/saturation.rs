//! The highest rate that the validators sustain: more records are always on their way than they can commit.

use std::{
    sync::{
        Arc,
        atomic::{AtomicU64, AtomicUsize, Ordering},
    },
    time::Duration,
};

use plenary_rpc::client::ClientError;
use tokio::{
    sync::{Mutex, watch},
    task::JoinSet,
    time::{Instant, sleep},
};

use super::{
    figures::{Saturation, ms},
    gauge::Gauge,
    nodes::{Nodes, REST_WITHIN, late},
    sender::{Quoted, Sender},
    workload::count,
};
use crate::problem::Problem;

/// How long records flow before the measurement begins, at least.
pub const WARM_UP: Duration = Duration::from_secs(3);

/// Connections to each node.
const CONNECTIONS: usize = 16;

/// The same where records are offered at a rate: so many that a call need not wait for one.
const OFFERING_CONNECTIONS: usize = 128;

/// How often the committed records are counted.
const LOOK_EVERY: Duration = Duration::from_millis(20);

/// The pause before a record is sent again that a node had no room for.
pub const PAUSE: Duration = Duration::from_millis(20);

/// Records to be sent without a pause.
pub struct SaturationRun {
    /// The records.
    pub records: Vec<Quoted>,
    /// How many are in one call.
    pub batch: usize,
    /// How many are sent and not yet committed.
    pub in_flight: u64,
    /// How long it is measured.
    pub window: Duration,
    /// How many are offered in a second, whatever is on its way; what is turned away is then not sent again.
    pub offered: Option<u64>,
}

/// What the connections share.
struct Flow {
    saturation: SaturationRun,
    /// How many records may have been sent by now. Connections wait for it in line, or hundreds would be woken to send
    /// a few calls, on the cores that are being measured.
    room: Mutex<watch::Receiver<u64>>,
    next: AtomicUsize,
    turned_away: AtomicU64,
}

/// What a look at the ledger has found, so long `after` the first record was sent.
#[derive(Debug)]
struct Look {
    after: Duration,
    committed: u64,
    found_block: bool,
}

/// What the looks have found so far.
#[derive(Default)]
struct Progress {
    committed: u64,
    last_block: Duration,
    /// The longest time without a block. The one in which the measurement begins counts whole.
    gap: Duration,
}

impl Progress {
    fn look(&mut self, after: Duration, committed: u64, is_measured: bool) -> Look {
        if is_measured {
            self.gap = self.gap.max(after.saturating_sub(self.last_block));
        }
        let found_block = self.committed < committed;
        if found_block {
            (self.committed, self.last_block) = (committed, after);
        }
        Look { after, committed, found_block }
    }
}

/// The connections that send.
type Pumps = JoinSet<Result<(), ClientError>>;

impl SaturationRun {
    /// Opens the connections; they send as many records as they are told may have been sent.
    fn begin(self, nodes: &Nodes) -> (Arc<Flow>, watch::Sender<u64>, Pumps) {
        let connections = nodes.connections(if self.offered.is_some() { OFFERING_CONNECTIONS } else { CONNECTIONS });
        let (told, room) = watch::channel(0_u64);
        let flow = Arc::new(Flow { saturation: self, room: room.into(), next: 0.into(), turned_away: 0.into() });
        let mut pumps = JoinSet::new();
        for url in nodes.urls().iter().cycle().take(nodes.urls().len().saturating_mul(connections)) {
            pumps.spawn(pump(Sender::new(url), Arc::clone(&flow)));
        }
        (flow, told, pumps)
    }

    /// Whether the measurement begins.
    ///
    /// The records that are sent at once in the beginning are all verified before they are committed, which takes many
    /// validators on few cores longer than `WARM_UP`. What is offered at a rate has no such beginning.
    fn begins(&self, look: &Look) -> bool {
        let is_steady = look.found_block && self.in_flight <= look.committed;
        WARM_UP <= look.after && (self.offered.is_some() || is_steady || REST_WITHIN <= look.after)
    }

    /// Whether the one ends that has gone on `since`.
    ///
    /// What began with a block ends with one, or work on the last would count without its records.
    fn ends(&self, since: Duration, look: &Look) -> bool {
        let (since, beyond) = match self.offered {
            Some(_) => (WARM_UP, Duration::ZERO),
            None => (since, if look.found_block { Duration::ZERO } else { REST_WITHIN }),
        };
        since.saturating_add(self.window).saturating_add(beyond) <= look.after
    }

    /// Sends all of the records however long that takes, and waits until as many are committed.
    pub async fn deliver(self, nodes: &Nodes) -> Result<(), Problem> {
        let (all, in_flight, (before, _)) = (count(&self.records), self.in_flight, nodes.committed().await?);
        let (flow, told, mut pumps) = self.begin(nodes);
        let (mut done, mut since) = (0, Instant::now());
        while done < all || !pumps.is_empty() {
            if REST_WITHIN < since.elapsed() {
                return Err(late("commit another record"));
            }
            // Once all is taken, the other connections are let through to their end.
            told.send_replace(if flow.is_dry() { u64::MAX } else { done.saturating_add(in_flight) });
            sleep(LOOK_EVERY).await;
            while let Some(ended) = pumps.try_join_next() {
                ended.map_err(|_| Problem::Defect("a sender was lost"))??;
            }
            let committed = nodes.committed().await?.0.saturating_sub(before);
            if done < committed {
                (done, since) = (committed, Instant::now());
            }
        }
        Ok(())
    }

    /// Sends the records, and counts what is committed while they flow; gives back those that were not sent.
    ///
    /// `event` happens as the measurement begins. If the records run out before its end, nothing is measured.
    pub async fn run(
        self,
        nodes: &Nodes,
        event: impl AsyncFn() -> Result<(), Problem>,
    ) -> Result<Option<(Saturation, Vec<Quoted>)>, Problem> {
        let (planned, mut memory_each_second_mib) = (WARM_UP.saturating_add(self.window), Vec::new());
        let (flow, told, mut pumps) = self.begin(nodes);
        let (before, _) = nodes.committed().await?;
        let (start, mut begun, mut progress) = (Instant::now(), None, Progress::default());
        let (begun, gauge) = loop {
            if flow.is_dry() {
                return Ok(None);
            }
            if count(&memory_each_second_mib) <= start.elapsed().as_secs() {
                memory_each_second_mib.push(nodes.memory_mib()?);
            }
            let done = nodes.committed().await?.0.saturating_sub(before);
            let look = progress.look(start.elapsed(), done, begun.is_some());
            if let Some((_, begun)) = begun.take_if(|(since, _)| flow.saturation.ends(*since, &look)) {
                break begun;
            }
            if begun.is_none() && flow.saturation.begins(&look) {
                begun = Some((look.after, (nodes.mark().await?, Gauge::start())));
                event().await?;
            }
            told.send_replace(match flow.saturation.offered {
                Some(rate) => rate.saturating_mul(ms(look.after.min(planned))) / 1_000,
                None => done.saturating_add(flow.saturation.in_flight),
            });
            tokio::select! {
                () = sleep(LOOK_EVERY) => (),
                Some(ended) = pumps.join_next() => {
                    ended.map_err(|_| Problem::Defect("a sender was lost"))??;
                }
            }
        };
        let ended = nodes.mark().await?;
        let verified_per_core_second = gauge.read()?;
        pumps.shutdown().await;
        let unsent = flow.saturation.records.iter().skip(flow.next.load(Ordering::Relaxed)).cloned().collect();
        let measured = begun.until(&ended, flow.turned_away.load(Ordering::Relaxed));
        let gap_ms = ms(progress.gap);
        Ok(Some((Saturation { gap_ms, verified_per_core_second, memory_each_second_mib, ..measured }, unsent)))
    }
}

impl Flow {
    /// Whether everything has been taken to be sent.
    fn is_dry(&self) -> bool {
        self.saturation.records.len() <= self.next.load(Ordering::Relaxed)
    }
}

/// Sends one call after the other, as there is room.
async fn pump(mut sender: Sender, flow: Arc<Flow>) -> Result<(), ClientError> {
    let SaturationRun { records, batch, offered, .. } = &flow.saturation;
    loop {
        let sent = || u64::try_from(flow.next.load(Ordering::Relaxed)).unwrap_or(u64::MAX);
        let mut room = flow.room.lock().await;
        let has_room = room.wait_for(|room| sent() < *room).await.is_ok();
        let first = flow.next.fetch_add(*batch, Ordering::Relaxed);
        drop(room);
        let mut rest = Vec::from_iter(records.iter().skip(first).take(*batch));
        if rest.is_empty() || !has_room {
            return Ok(());
        }
        while !rest.is_empty() {
            let answers = sender.submit_all(&rest).await?;
            rest =
                rest.into_iter().zip(answers).filter_map(|(record, taken)| taken.is_none().then_some(record)).collect();
            if !rest.is_empty() {
                flow.turned_away.fetch_add(u64::try_from(rest.len()).unwrap_or(u64::MAX), Ordering::Relaxed);
                if offered.is_some() {
                    break;
                }
                sleep(PAUSE).await;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(offered: Option<u64>) -> SaturationRun {
        SaturationRun { records: Vec::new(), batch: 1, in_flight: 100, window: Duration::from_secs(10), offered }
    }

    #[test]
    fn saturation_begins_with_a_block_once_the_first_records_are_committed() {
        for (offered, second, committed, found_block, begins) in [
            (None, 2, 100, true, false),
            (None, 3, 99, true, false),
            (None, 3, 100, false, false),
            (None, 3, 100, true, true),
            (None, 60, 0, false, true),
            (Some(1), 2, 0, false, false),
            (Some(1), 3, 0, false, true),
        ] {
            let look = Look { after: Duration::from_secs(second), committed, found_block };
            assert_eq!(run(offered).begins(&look), begins, "{offered:?} {look:?}");
        }
    }

    #[test]
    fn a_gap_counts_from_the_block_before_the_measurement_and_before_it_has_ended() {
        let mut progress = Progress::default();
        for (second, committed, is_measured, gap) in
            [(9, 1, false, 0), (10, 1, false, 0), (12, 2, true, 3), (13, 3, true, 3), (17, 3, true, 4)]
        {
            progress.look(Duration::from_secs(second), committed, is_measured);
            assert_eq!(progress.gap.as_secs(), gap, "after {second} s");
        }
    }

    #[test]
    fn saturation_ends_with_a_block_and_an_offer_when_its_records_do() {
        for (offered, second, found_block, ends) in [
            (None, 14, true, false),
            (None, 15, false, false),
            (None, 15, true, true),
            (None, 75, false, true),
            (Some(1), 12, true, false),
            (Some(1), 13, false, true),
        ] {
            let look = Look { after: Duration::from_secs(second), committed: 0, found_block };
            assert_eq!(run(offered).ends(Duration::from_secs(5), &look), ends, "{offered:?} {look:?}");
        }
    }
}
