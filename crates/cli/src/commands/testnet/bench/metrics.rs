//! What the nodes have counted, from the texts at their `/metrics`.

use std::{collections::BTreeMap, time::Duration};

use super::figures::{Between, ms};

const STAGE: &str = "plenary_stage_cpu_seconds_total{stage=\"";

/// How long votes and blocks took to be on the disk; both have the same bounds.
const WRITES: [&str; 2] =
    ["plenary_journal_sync_duration_seconds_bucket{le=\"", "plenary_block_commit_duration_seconds_bucket{le=\""];

/// The bound of the bucket that takes everything.
const UNBOUNDED: u64 = u64::MAX;

/// The counts of all nodes together.
#[derive(Clone, Debug, Default)]
pub struct Counted {
    /// The seconds of processor time of each stage.
    pub stages: BTreeMap<String, f64>,
    /// How many writes took no longer than so many milliseconds.
    writes: BTreeMap<u64, u64>,
}

impl Counted {
    /// Adds those of one node.
    pub fn add(&mut self, metrics: &str) {
        for line in metrics.lines() {
            let sample = |name: &str| line.strip_prefix(name)?.split_once("\"} ");
            if let Some((stage, seconds)) = sample(STAGE) {
                *self.stages.entry(stage.to_owned()).or_default() += seconds.parse().unwrap_or(0.0);
            }
            if let Some((bound, count)) = WRITES.into_iter().find_map(sample) {
                let all = self.writes.entry(bound_ms(bound)).or_default();
                *all = all.saturating_add(count.parse().unwrap_or_default());
            }
        }
    }

    /// The bounds around the slowest write between these counts and `later` ones; none if nothing was written.
    pub fn slowest_write_ms(&self, later: &Self) -> Option<Between> {
        let since = |bound: u64| {
            let count = |counted: &Self| counted.writes.get(&bound).copied().unwrap_or_default();
            count(later).saturating_sub(count(self))
        };
        let all = Some(since(UNBOUNDED)).filter(|all| 0 < *all)?;
        let to = later.writes.keys().copied().find(|bound| since(*bound) == all)?;
        let from = later.writes.range(..to).next_back().map_or(0, |(bound, _)| *bound);
        Some(Between { from, to: (to != UNBOUNDED).then_some(to) })
    }
}

fn bound_ms(seconds: &str) -> u64 {
    let bound = seconds.parse().ok().and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
    bound.map_or(UNBOUNDED, ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Two nodes; the journal of the one and the store of the other have these counts in their buckets.
    fn counted(journal: [u64; 4], store: [u64; 4]) -> Counted {
        let mut counted = Counted::default();
        for (name, counts) in WRITES.into_iter().zip([journal, store]) {
            let buckets = ["0.001", "0.025", "2.0", "+Inf"].into_iter().zip(counts);
            counted.add(&String::from_iter(buckets.map(|(bound, count)| format!("{name}{bound}\"}} {count}\n"))));
        }
        counted
    }

    #[test]
    fn the_slowest_write_is_one_of_those_since_the_earlier_counts() {
        let before = counted([5, 5, 5, 6], [1, 1, 2, 2]);
        //    journal, store, the slowest
        for (journal, store, expected) in [
            ([5, 5, 5, 6], [1, 1, 2, 2], None),
            ([9, 9, 9, 10], [1, 1, 2, 2], Some("0-1")),
            ([9, 10, 10, 11], [2, 2, 3, 3], Some("1-25")),
            ([9, 10, 10, 11], [1, 1, 3, 3], Some("25-2000")),
            ([9, 9, 9, 11], [1, 1, 2, 2], Some("2000-")),
        ] {
            let slowest = before.slowest_write_ms(&counted(journal, store)).map(|it| it.to_string());
            assert_eq!(slowest.as_deref(), expected, "{journal:?} {store:?}");
        }
    }
}
