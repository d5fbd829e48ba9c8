//! How many calls each client address may make: a token bucket for each.
//!
//! A call that turns out to be dear is paid for afterwards, and one that was not
//! made is given back; `governor` and tower's limits can do neither, nor bound
//! how many clients they remember.

use std::{
    collections::BTreeMap,
    net::IpAddr,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use tokio::time::Instant;

use crate::limits::{self, client::network};

/// So many buckets make room at once, since all are looked at for that while other clients wait.
const FORGOTTEN_AT_ONCE: usize = limits::CLIENTS_MAX / 8;

/// How many calls one client address may make.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Rate {
    /// Calls per second, for as long as it likes.
    pub per_second: u32,
    /// Calls at once; a full batch at least.
    pub burst: u32,
}

impl Default for Rate {
    fn default() -> Self {
        Self { per_second: limits::CALLS_PER_SECOND, burst: limits::CALLS_BURST }
    }
}

/// The limit of a node: what a client address asks of one of its routers counts for the others, too.
#[derive(Clone, Debug)]
pub struct Limit {
    /// How many calls one address may make.
    pub(crate) rate: Rate,
    /// What each address has left.
    pub(crate) limiter: Arc<RateLimiter>,
}

impl From<Rate> for Limit {
    fn from(rate: Rate) -> Self {
        Self { rate, limiter: Arc::new(RateLimiter::new(rate)) }
    }
}

/// A token bucket for each client, whose tokens are calls.
#[derive(Debug)]
pub(crate) struct RateLimiter {
    /// Thousandths of a call that a bucket gains in a millisecond.
    gain: i64,
    /// Thousandths of a call that a bucket holds.
    full: i64,
    buckets: Mutex<BTreeMap<IpAddr, Bucket>>,
}

/// The bucket of one client, from which it pays for what a call turns out to cost.
#[derive(Clone, Debug)]
pub(crate) struct ClientBucket {
    pub(crate) limiter: Arc<RateLimiter>,
    pub(crate) client: IpAddr,
}

impl ClientBucket {
    /// Counts further calls for work that takes long: otherwise a few dear ones, within the limit, would take all cores.
    pub(crate) fn charge_for(&self, worked: Duration) {
        let calls = worked.as_micros().checked_div(limits::CALL_WORK.as_micros()).unwrap_or_default();
        self.limiter.charge(self.client, usize::try_from(calls).unwrap_or(usize::MAX), Instant::now());
    }
}

#[derive(Clone, Copy, Debug)]
struct Bucket {
    /// Thousandths of a call left at `at`; below zero, what is owed.
    left: i64,
    at: Instant,
}

impl RateLimiter {
    /// Buckets that are filled at `rate`.
    pub(crate) fn new(rate: Rate) -> Self {
        let batch = u32::try_from(limits::BATCH_MAX).unwrap_or(u32::MAX);
        Self {
            gain: rate.per_second.max(1).into(),
            full: i64::from(rate.burst.max(batch)).saturating_mul(1_000),
            buckets: Mutex::new(BTreeMap::new()),
        }
    }

    /// Takes `calls` from the client's bucket, or says how long to wait for them.
    pub(crate) fn take(&self, client: IpAddr, calls: usize, now: Instant) -> Result<(), Duration> {
        let (needed, client) = (thousandths(calls), network(client));
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        if limits::CLIENTS_MAX <= buckets.len() && !buckets.contains_key(&client) {
            self.make_room(&mut buckets, now);
        }
        let bucket = buckets.entry(client).or_insert(Bucket { left: self.full, at: now });
        *bucket = Bucket { left: self.left(*bucket, now), at: now };
        let left = bucket.left.saturating_sub(needed);
        if left < 0 {
            let gain = self.gain.unsigned_abs();
            return Err(Duration::from_millis(left.unsigned_abs().div_ceil(gain)));
        }
        bucket.left = left;
        Ok(())
    }

    /// Takes calls that were made already; nobody comes to owe more than a bucket holds.
    pub(crate) fn charge(&self, client: IpAddr, calls: usize, now: Instant) {
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bucket) = buckets.get_mut(&network(client)) {
            let left = self.left(*bucket, now).saturating_sub(thousandths(calls));
            *bucket = Bucket { left: left.max(self.full.saturating_neg()), at: now };
        }
    }

    /// Puts calls back that were taken and not made.
    pub(crate) fn refund(&self, client: IpAddr, calls: usize) {
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bucket) = buckets.get_mut(&network(client)) {
            bucket.left = bucket.left.saturating_add(thousandths(calls)).min(self.full);
        }
    }

    /// Forgets the fullest buckets, whose clients gain least by a new one.
    fn make_room(&self, buckets: &mut BTreeMap<IpAddr, Bucket>, now: Instant) {
        let mut by_left = Vec::from_iter(buckets.iter().map(|(client, bucket)| (self.left(*bucket, now), *client)));
        by_left.sort_unstable();
        for (_, client) in by_left.iter().rev().take(FORGOTTEN_AT_ONCE) {
            buckets.remove(client);
        }
    }

    fn left(&self, bucket: Bucket, now: Instant) -> i64 {
        let ms = i64::try_from(now.saturating_duration_since(bucket.at).as_millis()).unwrap_or(i64::MAX);
        bucket.left.saturating_add(ms.saturating_mul(self.gain)).min(self.full)
    }
}

fn thousandths(calls: usize) -> i64 {
    i64::try_from(calls).unwrap_or(i64::MAX).saturating_mul(1_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(last: u8) -> IpAddr {
        IpAddr::from([192, 0, 2, last])
    }

    #[tokio::test(start_paused = true)]
    async fn a_bucket_empties_and_fills_again() {
        let limiter = RateLimiter::new(Rate { per_second: 10, burst: 100 });
        let now = Instant::now();
        assert_eq!(limiter.take(client(1), 99, now), Ok(()));
        assert_eq!(limiter.take(client(1), 2, now), Err(Duration::from_millis(100)));
        // A refused call costs nothing, and another client is not concerned.
        assert_eq!(limiter.take(client(1), 1, now), Ok(()));
        assert_eq!(limiter.take(client(2), 100, now), Ok(()));
        limiter.refund(client(2), 1);
        assert_eq!(limiter.take(client(2), 1, now), Ok(()));
        let later = now + Duration::from_millis(100);
        assert_eq!(limiter.take(client(1), 1, later), Ok(()));
        assert_eq!(limiter.take(client(1), 1, later), Err(Duration::from_millis(100)));
    }

    #[tokio::test(start_paused = true)]
    async fn a_dear_call_is_paid_for_by_waiting() {
        let (limiter, now) = (Arc::new(RateLimiter::new(Rate { per_second: 10, burst: 100 })), Instant::now());
        let bucket = ClientBucket { limiter: Arc::clone(&limiter), client: client(1) };
        assert_eq!(limiter.take(client(1), 1, now), Ok(()));
        bucket.charge_for(limits::CALL_WORK / 2);
        assert_eq!(limiter.take(client(1), 89, now), Ok(()));
        bucket.charge_for(limits::CALL_WORK * 20);
        assert_eq!(limiter.take(client(1), 1, now), Err(Duration::from_millis(1_100)));
        bucket.charge_for(limits::CALL_WORK * 1_000_000);
        assert_eq!(limiter.take(client(1), 1, now), Err(Duration::from_millis(10_100)));
        assert_eq!(limiter.take(client(2), 100, now), Ok(()));
    }

    #[tokio::test(start_paused = true)]
    async fn buckets_are_bounded_and_a_crowd_does_not_fill_an_empty_one() {
        let limiter = RateLimiter::new(Rate { per_second: 1, burst: 100 });
        let now = Instant::now();
        let address = |number: u32| IpAddr::from(number.to_be_bytes());
        let emptied = [0, u32::MAX].map(address);
        assert_eq!(emptied.map(|client| limiter.take(client, 100, now)), [Ok(()); 2]);
        for number in 1..20_000 {
            assert_eq!(limiter.take(address(number), 1, now), Ok(()));
            assert!(limiter.buckets.lock().unwrap().len() <= limits::CLIENTS_MAX);
        }
        assert_eq!(emptied.map(|client| limiter.take(client, 1, now)), [Err(Duration::from_secs(1)); 2]);
    }
}
