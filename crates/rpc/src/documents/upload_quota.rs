//! How much each member may send that no record names yet, within a day.

use std::{
    collections::BTreeMap,
    sync::{Mutex, PoisonError},
};

use tokio::time::Instant;

use crate::{challenge::Requester, limits};

/// What members have sent, and since when it is counted.
#[derive(Debug, Default)]
pub(crate) struct UploadQuota(Mutex<BTreeMap<Requester, (Instant, u64)>>);

impl UploadQuota {
    /// Whether a member may send so many bytes more.
    pub(crate) fn allows(&self, who: &Requester, more: u64, now: Instant) -> bool {
        let mut sent = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        sent.retain(|_, (since, _)| now.saturating_duration_since(*since) < limits::UNNAMED_TIME);
        let sum = sent.get(who).map_or_default(|(_, sum)| *sum);
        sum.saturating_add(more) <= limits::UNNAMED_BYTES_MAX
    }

    /// Counts bytes that have come in.
    pub(crate) fn count(&self, who: &Requester, bytes: u64, now: Instant) {
        let mut sent = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (_, sum) = sent.entry(who.clone()).or_insert((now, 0));
        *sum = sum.saturating_add(bytes);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn an_allowance_is_one_members_and_lasts_a_day() {
        let (uploads, now) = (UploadQuota::default(), Instant::now());
        let pid = "00000000000000000000000000000001";
        let [one, other] = ["fg-dlt", "fg-ai"].map(|group| Requester::parse(&format!("{group}/{pid}")).unwrap());
        uploads.count(&one, 2, now);
        uploads.count(&one, 3, now);
        let left = limits::UNNAMED_BYTES_MAX - 5;
        assert!(uploads.allows(&one, left, now) && !uploads.allows(&one, left + 1, now));
        assert!(uploads.allows(&other, left + 1, now));
        assert!(uploads.allows(&one, left + 1, now + limits::UNNAMED_TIME));
    }
}
