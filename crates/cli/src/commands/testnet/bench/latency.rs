//! Records at a steady rate, and how long each took.
//!
//! Each record has a moment at which it is due, however long the earlier ones take,
//! and its latency counts from then. So a network that stalls for a while cannot
//! hide the delay by holding up the senders. A call of several leaves when its last
//! record is due, so the time that the others wait for it counts too. What a node has
//! no room for is sent again, and that time counts as well.

use std::{
    mem,
    sync::{Arc, Mutex, PoisonError},
    thread,
    time::Duration,
};

use plenary_rpc::answer::SubmissionState;
use tokio::{
    sync::Semaphore,
    task::{JoinSet, spawn_blocking},
    time::{Instant, sleep, sleep_until},
};

use super::{
    figures::{Latency, real},
    gauge::Gauge,
    nodes::{Nodes, REST_WITHIN, late},
    saturation::PAUSE,
    sender::{Progress, Quoted, Sender},
};
use crate::problem::Problem;

/// The most connections to one node.
const CONNECTIONS: usize = 256;

/// How often a node is asked to wait for a record.
const ASKED_MAX: u32 = 3;

/// Up to this rate, a thread waits for each record's moment.
const PUNCTUAL_RATE_MAX: u64 = 250;

/// Records to be sent at a steady rate.
pub struct LatencyRun {
    /// The records.
    pub records: Vec<Quoted>,
    /// How many are due in each second.
    pub rate: u64,
    /// How many are in one call.
    pub batch: u16,
}

/// Connections to one node.
struct Pool {
    url: String,
    idle: Mutex<Vec<Sender>>,
    room: Semaphore,
}

impl LatencyRun {
    /// Sends the records when they are due, each call to the next node.
    pub async fn run(self, nodes: &Nodes) -> Result<Latency, Problem> {
        let connections = nodes.connections(CONNECTIONS);
        let pool = |url: &String| {
            Arc::new(Pool { url: url.clone(), idle: Mutex::default(), room: Semaphore::new(connections) })
        };
        let pools: Vec<Arc<Pool>> = nodes.urls().iter().map(pool).collect();
        let gauge = Gauge::start();
        let before = nodes.mark().await?;
        let begun = Instant::now();
        let mut sendings = JoinSet::new();
        let mut taken = Vec::with_capacity(self.records.len());
        let due = |number: usize| {
            let ns = u64::try_from(number).unwrap_or(u64::MAX).saturating_mul(1_000_000_000).checked_div(self.rate);
            begun.checked_add(Duration::from_nanos(ns.unwrap_or_default())).unwrap_or(begun)
        };
        let (batch, mut records) = (usize::from(self.batch.max(1)), self.records.into_iter());
        for (call, pool) in (0_usize..records.len().div_ceil(batch)).zip(pools.iter().cycle()) {
            let (first, records) = (call.saturating_mul(batch), Vec::from_iter(records.by_ref().take(batch)));
            let leaves = due(first.saturating_add(records.len().saturating_sub(1)));
            if self.rate <= PUNCTUAL_RATE_MAX {
                punctually(leaves).await?
            } else {
                sleep_until(leaves).await
            }
            // Each place in a call has its turn.
            let followed = call.checked_rem(records.len()).unwrap_or_default();
            sendings.spawn(Arc::clone(pool).send(records, followed, due(first.saturating_add(followed))));
            while let Some(ended) = sendings.try_join_next() {
                taken.push(ended.map_err(|_| Problem::Defect("a sender was lost"))??);
            }
        }
        while let Some(ended) = sendings.join_next().await {
            taken.push(ended.map_err(|_| Problem::Defect("a sender was lost"))??);
        }
        let verified = gauge.read()?;
        let after = nodes.mark().await?;
        let done = before.until(&after, 0);
        let mut known: Vec<Duration> = taken.iter().copied().flatten().collect();
        known.sort_unstable();
        let verifications = |percent| (at(&known, percent) * real(verified) / 1_000.0).round();
        Ok(Latency {
            rate: self.rate,
            batch: self.batch,
            final_per_second: done.records_per_second,
            p50_ms: at(&known, 50),
            p99_ms: at(&known, 99),
            verified_per_core_second: verified,
            p50_verifications: verifications(50),
            p99_verifications: verifications(99),
            max_ms: at(&known, 100),
            unfinished: u64::try_from(taken.len().saturating_sub(known.len())).unwrap_or(u64::MAX),
            cpu_us_per_record: done.cpu_us_per_record,
            rocksdb_us_per_record: done.rocksdb_us_per_record,
            slowest_write_ms: before.slowest_write_ms(&after),
        })
    }
}

impl Pool {
    /// Sends records, and tells how long after `due` the `followed` one was known to be final; none if it is not yet.
    async fn send(
        self: Arc<Self>,
        records: Vec<Quoted>,
        followed: usize,
        due: Instant,
    ) -> Result<Option<Duration>, Problem> {
        let place = self.room.acquire().await.map_err(|_| Problem::Defect("a sender was closed"))?;
        let idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner).pop();
        let mut sender = idle.unwrap_or_else(|| Sender::new(&self.url));
        let progress = hand_in(&mut sender, &records, followed, due).await?;
        let is_final = follow(&mut sender, progress).await?;
        let taken = due.elapsed();
        self.idle.lock().unwrap_or_else(PoisonError::into_inner).push(sender);
        drop(place);
        Ok(is_final.then_some(taken))
    }
}

/// Waits until `due`. The runtime's timers are late by a millisecond or two, which would count as the network's.
async fn punctually(due: Instant) -> Result<(), Problem> {
    let wait = move || {
        while let Some(rest) = due.checked_duration_since(Instant::now()) {
            thread::park_timeout(rest);
        }
    };
    spawn_blocking(wait).await.map_err(|_| Problem::Defect("a sender was lost"))
}

/// Sends records until the node has taken each, or for too long after `due`; its answer about the `followed` one.
async fn hand_in(sender: &mut Sender, records: &[Quoted], followed: usize, due: Instant) -> Result<Progress, Problem> {
    let (mut rest, mut progress) = (Vec::from_iter(records.iter().enumerate()), None);
    loop {
        let answers = match records {
            [record] => vec![sender.submit(record).await?],
            _ => sender.submit_all(&Vec::from_iter(rest.iter().map(|(_, record)| *record))).await?,
        };
        for ((place, record), answer) in mem::take(&mut rest).into_iter().zip(answers) {
            match answer {
                Some(_) if place == followed => progress = answer,
                Some(_) => {}
                None => rest.push((place, record)),
            }
        }
        if rest.is_empty() {
            return progress.ok_or(Problem::Defect("no record of a call was followed"));
        }
        if REST_WITHIN <= due.elapsed() {
            return Err(late("take a record"));
        }
        sleep(PAUSE).await;
    }
}

/// Whether a record that was taken became final while it was waited for.
async fn follow(sender: &mut Sender, mut progress: Progress) -> Result<bool, Problem> {
    for _ in 1..ASKED_MAX {
        if progress.state == SubmissionState::Final {
            break;
        }
        progress = sender.follow(progress.id).await?.unwrap_or(progress);
    }
    Ok(progress.state == SubmissionState::Final)
}

/// The time that `percent` of 100 took no longer than, in milliseconds.
fn at(sorted: &[Duration], percent: usize) -> f64 {
    let place = sorted.len().saturating_mul(percent).div_ceil(100).saturating_sub(1);
    let ms = sorted.get(place).map_or(0.0, Duration::as_secs_f64) * 1_000.0;
    (ms * 100.0).round() / 100.0
}

#[cfg(test)]
mod tests {
    use std::slice;

    use plenary_core::Digest;
    use serde_json::{Value, json};
    use tokio::{
        io::{AsyncReadExt as _, AsyncWriteExt as _},
        net::TcpListener,
        task::JoinHandle,
    };

    use super::*;

    #[test]
    fn a_percentile_is_a_time_that_was_taken() {
        let sorted: Vec<Duration> = (1..=200).map(Duration::from_millis).collect();
        //    percent, milliseconds
        check(50, 100.0);
        check(99, 198.0);
        check(100, 200.0);
        fn check(percent: usize, ms: f64) {
            let sorted: Vec<Duration> = (1..=200).map(Duration::from_millis).collect();
            assert_eq!(at(&sorted, percent).to_bits(), ms.to_bits(), "{percent}");
        }
        assert_eq!(at(&sorted[..1], 99).to_bits(), 1.0_f64.to_bits());
        assert_eq!(at(&[], 99).to_bits(), 0.0_f64.to_bits());
    }

    /// A node that gives these answers, one to each call; it tells the records of each call in the end.
    async fn node(answers: Vec<Value>) -> (Sender, JoinHandle<Vec<String>>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let sender = Sender::new(&format!("http://{}", listener.local_addr().unwrap()));
        let serve = async move {
            let (mut stream, mut calls) = (listener.accept().await.unwrap().0, Vec::new());
            for answer in answers {
                let mut request = String::new();
                let body = loop {
                    request.push(stream.read_u8().await.unwrap().into());
                    if let Some(Ok(body)) = request.split_once("\r\n\r\n").map(|(_, it)| it.parse::<Value>()) {
                        break body;
                    }
                };
                let all = body.as_array().map_or_else(|| slice::from_ref(&body), Vec::as_slice);
                calls.push(all.iter().map(|call| call["params"]["record"].as_str().unwrap()).collect());
                let answer = answer.to_string();
                let response = format!("HTTP/1.1 200 OK\r\ncontent-length: {}\r\n\r\n{answer}", answer.len());
                stream.write_all(response.as_bytes()).await.unwrap();
            }
            calls
        };
        (sender, tokio::spawn(serve))
    }

    fn taken(record: &str) -> Value {
        json!({"result": {"id": Digest::of(record.as_bytes()).to_string(), "state": "pending"}})
    }

    fn refused(reason: &str) -> Value {
        let data = json!({"reason": reason, "message": reason, "remedy": "", "rule": "", "docs": ""});
        json!({"error": {"code": -1, "message": reason, "data": data}})
    }

    #[tokio::test]
    async fn what_a_node_has_no_room_for_is_sent_again() {
        let full = || refused("queue_full");
        //    the records, the answers, the calls
        for (records, answers, calls) in [
            ("b", vec![full(), taken("b")], vec!["b", "b"]),
            (
                "abc",
                vec![full(), json!([taken("a"), full(), full()]), json!([taken("b"), taken("c")])],
                vec!["abc", "abc", "bc"],
            ),
        ] {
            let ((mut sender, node), followed) = (node(answers).await, records.find('b').unwrap());
            let records = Vec::from_iter(records.chars().map(String::from).map(Quoted::of));
            let progress = hand_in(&mut sender, &records, followed, Instant::now()).await.unwrap();
            assert_eq!(progress.id.0, Digest::of(b"b"));
            assert_eq!(node.await.unwrap(), calls);
        }
    }

    #[tokio::test]
    async fn nothing_is_sent_again_that_a_rule_refuses_or_that_was_due_long_ago() {
        for (reason, since, says) in [
            ("expired", Duration::ZERO, "the node refused: expired"),
            ("queue_full", REST_WITHIN, "the network did not take a record within 60 s"),
        ] {
            let (mut sender, _node) = node(vec![refused(reason), taken("a")]).await;
            let error = hand_in(&mut sender, &[Quoted::of("a".into())], 0, Instant::now() - since).await.unwrap_err();
            assert_eq!(error.to_string(), says);
        }
    }
}
