//! What was measured.

use std::{collections::BTreeMap, time::Duration};

use plenary_core::RecordFile;
use serde::Serialize;

use super::host::Host;

/// Everything that was measured.
#[derive(Clone, Debug, Serialize)]
pub struct Figures {
    /// The machine.
    pub host: Host,
    /// The program.
    pub program: Program,
    /// How it was asked to work.
    pub setting: Setting,
    /// What was sent.
    pub record: RecordSize,
    /// What verifying alone would permit.
    pub limit: Limit,
    /// What the validators took when there was always more.
    pub saturation: Saturation,
    /// Committed records as a part of the limit.
    pub ratio: f64,
    /// The same of the limit as it was while they flowed.
    pub ratio_meanwhile: f64,
    /// How long records took.
    pub latency: Vec<Latency>,
    /// What it cost that the group grew, after those measurements.
    pub crowd: Crowd,
    /// The most memory that a node had until the ledger had grown.
    pub memory_peak_mib: u64,
    /// The cost of a record in the last quarter of the growth, as a part of that at saturation before.
    pub growth_ratio: Option<f64>,
    /// The same with each cost counted in the verifications of its own time.
    pub growth_ratio_verified: Option<f64>,
    /// The saturation, one stretch after the other, where the ledger was to grow to a size.
    pub growth: Vec<Saturation>,
    /// The further measurements that were asked for.
    #[serde(flatten)]
    pub trials: Trials,
}

/// What it cost that the group grew.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Crowd {
    /// Its participants from then on.
    pub participants: u16,
    /// Its organisations.
    pub organisations: u16,
    /// The enrolments that were added.
    pub enrolments: Option<Settled>,
    /// The positions in one call, one part after the other.
    pub positions: Vec<Settled>,
}

/// What records cost from before the first was sent until the nodes had done all that follows from the last.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Settled {
    /// How many they were.
    pub records: u64,
    /// The records of the ledger after them.
    pub ledger_records: u64,
    /// Processor time of all validators together for one, in microseconds.
    pub cpu_us_per_record: f64,
    /// How long after the last block every node had receipts for all, in milliseconds.
    pub receipts_ms: u64,
    /// The memory of the node that had the most then.
    pub memory_mib: u64,
}

/// The further measurements.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Trials {
    /// With twice as much offered.
    pub overload: Option<Overload>,
    /// From the moment at which a validator was killed.
    pub dead: Option<Saturation>,
    /// From the moment at which one stood still.
    pub frozen: Option<Saturation>,
    /// After a start.
    pub pages: Option<Pages>,
    /// The records that a node without a ledger got in a second.
    pub catch_up_per_second: Option<u64>,
    /// The signatures that a core verified in a second meanwhile.
    pub catch_up_verified_per_core_second: Option<u64>,
}

/// What became of more records than the validators take.
#[derive(Clone, Debug, Serialize)]
pub struct Overload {
    /// Saturation just before.
    pub before: Saturation,
    /// How long records took in each of the last seconds before the overload, measured as `after` is.
    pub usual: Vec<Latency>,
    /// The records that were due in a second.
    pub due_per_second: u64,
    /// Those that were sent in one, whether they were taken or turned away.
    pub sent_per_second: u64,
    /// What was committed meanwhile.
    pub taken: Saturation,
    /// How long after it nothing waited any more, in milliseconds.
    pub drained_ms: u64,
    /// How long records took in the last second that was measured.
    pub after: Latency,
    /// How long after the overload that second ended, in milliseconds.
    pub after_ms: u64,
    /// Saturation once more. The ledger grows all the while, so the overload lies between this and `before`.
    pub afterwards: Saturation,
}

/// The pages of a node that has just started.
#[derive(Clone, Debug, Serialize)]
pub struct Pages {
    /// How long it took until it answered, in milliseconds.
    pub start_ms: u64,
    /// Its memory then.
    pub started_mib: u64,
    /// How long after the first calls its search knew the whole ledger, in milliseconds.
    pub searchable_ms: u64,
    /// The longest that one of the further calls took, in milliseconds.
    pub slowest_ms: u64,
    /// Each page at its first call: address, bytes and milliseconds.
    pub first: Vec<(String, usize, u64)>,
    /// How many pages were called for after these.
    pub calls: usize,
    /// Its memory before those and after them.
    pub memory_mib: (u64, u64),
}

/// The program that was measured.
#[derive(Clone, Debug, Serialize)]
pub struct Program {
    /// Its version.
    pub version: &'static str,
    /// How it was built.
    pub build: &'static str,
    /// For which processors.
    pub target: &'static str,
}

/// How the network was used.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Setting {
    /// Validators, each a process on this machine.
    pub validators: usize,
    /// Records in one call while the validators were saturated.
    pub batch: u16,
    /// Records on their way at once while they were.
    pub in_flight: u32,
}

/// What was sent.
#[derive(Clone, Debug, Serialize)]
pub struct RecordSize {
    /// The type of the records.
    pub record_type: String,
    /// Bytes of the signed line.
    pub line_bytes: usize,
    /// Bytes of the line and its signature.
    pub file_bytes: usize,
    /// How many participants signed.
    pub signers: u16,
}

/// What verifying alone would permit.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Limit {
    /// Signatures that one core verifies in a second of its time.
    pub verified_per_core_second: u64,
    /// Records per second if validators did nothing but verify each record once.
    pub records_per_second: u64,
}

/// What the validators took when there was always more.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Saturation {
    /// Records that were committed in each second.
    pub records_per_second: u64,
    /// How long this was measured.
    pub seconds: f64,
    /// Records that were committed meanwhile.
    pub records: u64,
    /// Signatures that one core verified in a second of its time meanwhile.
    pub verified_per_core_second: u64,
    /// Blocks that held them.
    pub blocks: u64,
    /// Processor time of all validators together for one record, in microseconds.
    pub cpu_us_per_record: f64,
    /// The part of it that RocksDB's own threads took.
    pub rocksdb_us_per_record: f64,
    /// Processor time of the senders for one record, in microseconds.
    pub sender_cpu_us_per_record: f64,
    /// How often a node had no room for a record; but for an overload, it was then sent again.
    pub turned_away: u64,
    /// The part of a record's processor time that the nodes count for each stage.
    pub stage_us_per_record: BTreeMap<String, f64>,
    /// The longest time in which no new block was seen, in milliseconds.
    pub gap_ms: u64,
    /// The records of the ledger at the end.
    pub ledger_records: u64,
    /// The memory of the node that had the most then.
    pub memory_mib: u64,
    /// The same at each second while records flowed, from the beginning of the warm-up on.
    pub memory_each_second_mib: Vec<u64>,
    /// The cost of all records of the run, with their receipts and their documents.
    pub settled: Option<Settled>,
}

/// How long records took at a rate, from the moment they were due to be sent until they were known to be final.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Latency {
    /// Records that were sent in each second.
    pub rate: u64,
    /// Records in one call; of several, one is followed until it is final, and the times are of those.
    pub batch: u16,
    /// Records that became final in each second.
    pub final_per_second: u64,
    /// Half of the records took no longer, in milliseconds.
    pub p50_ms: f64,
    /// 99 of 100 records took no longer.
    pub p99_ms: f64,
    /// Signatures that one core verified in a second of its time meanwhile.
    pub verified_per_core_second: u64,
    /// `p50_ms`, as the strict verifications that one core made in that time.
    pub p50_verifications: f64,
    /// The same of `p99_ms`.
    pub p99_verifications: f64,
    /// No record took longer.
    pub max_ms: f64,
    /// Records that were not final in time.
    pub unfinished: u64,
    /// Processor time of all validators together for one record, in microseconds.
    pub cpu_us_per_record: f64,
    /// The part of it that RocksDB's own threads took.
    pub rocksdb_us_per_record: f64,
    /// The longest that a node waited until a vote or a block was on the disk, in milliseconds.
    pub slowest_write_ms: Option<Between>,
}

/// A figure of which only bounds are known.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Between {
    /// It is more than this.
    pub from: u64,
    /// It is this at most.
    pub to: Option<u64>,
}

impl Program {
    /// The program that runs.
    pub const fn this() -> Self {
        Self {
            version: env!("CARGO_PKG_VERSION"),
            build: if cfg!(debug_assertions) { "debug" } else { "release" },
            target: if cfg!(target_feature = "avx512ifma") {
                "a processor with AVX-512 IFMA"
            } else if cfg!(target_feature = "avx2") {
                "a newer processor"
            } else {
                "any processor"
            },
        }
    }
}

impl RecordSize {
    /// The size of `record`, as one of many.
    pub fn of(record: Option<String>, signers: u16) -> Self {
        let file = record.and_then(|record| RecordFile::parse(record.as_bytes()).ok());
        Self {
            record_type: file.as_ref().map_or_default(|file| file.record().record_type.clone()),
            line_bytes: file.as_ref().map_or(0, |file| file.line().len()),
            file_bytes: file.as_ref().map_or(0, |file| file.bytes().len()),
            signers,
        }
    }
}

impl Limit {
    /// The limit of validators that share the machine's cores.
    pub fn new(verified_per_core_second: u64, host: &Host, validators: usize) -> Self {
        let all = verified_per_core_second.saturating_mul(host.cores);
        let records_per_second = u64::try_from(validators).ok().and_then(|count| all.checked_div(count)).unwrap_or(0);
        Self { verified_per_core_second, records_per_second }
    }
}

impl Saturation {
    /// How fast the machine was meanwhile: the verifications of a core in a microsecond.
    pub fn pace(&self) -> f64 {
        real(self.verified_per_core_second) / 1e6
    }
}

/// What a record cost in the last quarter of `growth`, as a part of what it cost at `first`.
///
/// One stretch would not do: the store merges its files in some of them and not in others.
/// Each cost is multiplied by the `weight` of its stretch.
pub fn growth_ratio(first: &Saturation, growth: &[Saturation], weight: fn(&Saturation) -> f64) -> Option<f64> {
    let cost = |it: &Saturation| it.settled.map(|settled| (settled.records, settled.cpu_us_per_record * weight(it)));
    let last = || growth.iter().rev().take(growth.len().div_ceil(4)).filter_map(cost);
    let records = last().map(|(records, _)| records).reduce(u64::saturating_add)?;
    let all: f64 = last().map(|(records, cost)| cost * real(records)).sum();
    let (_, first) = cost(first).filter(|(_, cost)| 0.0 < *cost)?;
    Some((all / real(records.max(1)) / first * 100.0).round() / 100.0)
}

/// A time in whole milliseconds.
pub fn ms(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// A count as a real number.
pub fn real(count: u64) -> f64 {
    count.to_be_bytes().into_iter().fold(0.0, |high: f64, byte| high.mul_add(256.0, byte.into()))
}

/// `part` of `whole`, to two digits after the point; zero if there is no whole.
pub fn ratio(part: u64, whole: u64) -> f64 {
    if whole == 0 { 0.0 } else { (real(part) / real(whole) * 100.0).round() / 100.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_microseconds_of_a_long_run_are_all_counted() {
        assert_eq!(real(7_200_000_001).to_string(), "7200000001");
    }
}
