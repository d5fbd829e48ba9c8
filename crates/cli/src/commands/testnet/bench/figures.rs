//! What was measured, and how it is told.

use std::{collections::BTreeMap, fmt, time::Duration};

use plenary_core::RecordFile;
use serde::Serialize;

use super::host::Host;
use crate::text;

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
#[derive(Clone, Copy, Debug, Serialize)]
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

impl fmt::Display for Between {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-", self.from)?;
        self.to.map_or(Ok(()), |to| write!(f, "{to}"))
    }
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
    pub fn of(record: Option<&String>, signers: u16) -> Self {
        let file = record.and_then(|record| RecordFile::parse(record.as_bytes()).ok());
        Self {
            record_type: file.as_ref().map(|file| file.record().record_type.clone()).unwrap_or_default(),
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

impl Figures {
    /// The figures as people read them.
    pub fn text(&self) -> String {
        let Self { host, program, setting, record, limit, saturation, ratio, latency, growth, trials, .. } = self;
        let validators = setting.validators;
        let facts = [
            ("machine", format!("{}, {} cores, {} MiB", host.processor, host.cores, host.memory_mib)),
            ("", format!("Linux {}, {}, load {} before", host.kernel, host.file_system, host.load)),
            ("program", format!("plenary {}, {} build for {}", program.version, program.build, program.target)),
            (
                "network",
                format!("{} validators on this machine, every block synced; senders on it too", setting.validators),
            ),
            (
                "records",
                format!(
                    "{}: line {} bytes, file {} bytes, {} signers",
                    record.record_type, record.line_bytes, record.file_bytes, record.signers
                ),
            ),
            (
                "limit",
                format!(
                    "{} records/s: {} strict verifications/s and core, {} cores, {validators} validators",
                    limit.records_per_second, limit.verified_per_core_second, host.cores
                ),
            ),
            (
                "saturation",
                format!(
                    "{} records/s committed: {} in {} blocks in {} s, {} at once, {} in a call",
                    saturation.records_per_second,
                    saturation.records,
                    saturation.blocks,
                    saturation.seconds,
                    setting.in_flight,
                    setting.batch
                ),
            ),
            ("", format!("{ratio} of the limit; {} records turned away and sent again", saturation.turned_away)),
            ("", self.meanwhile()),
            (
                "cost",
                format!(
                    "{} us of processor time for a record, {validators} validators together; senders {} us",
                    saturation.cpu_us_per_record, saturation.sender_cpu_us_per_record
                ),
            ),
            ("stages", saturation.stages()),
            ("in all", saturation.settled.as_ref().map(Settled::text).unwrap_or_default()),
        ];
        let mut text: String = facts.iter().map(|(label, fact)| format!("{label:<12}{fact}\n")).collect();
        let rows = latency.iter().map(|it| it.row(saturation));
        text.push_str("latency\n");
        let heading = [
            "SENT/s",
            "FINAL/s",
            "p50 ms",
            "p99 ms",
            "max ms",
            "CPU us",
            "UNFINISHED",
            "p50 VERIFIED",
            "p99 VERIFIED",
            "IN A CALL",
            "LOAD",
            "DISK ms",
        ];
        text.push_str(&text::table(&heading, rows));
        text + &self.grown() + &trials.text(growth.last().unwrap_or(saturation))
    }

    fn meanwhile(&self) -> String {
        let (ratio, verified) = (self.ratio_meanwhile, self.saturation.verified_per_core_second);
        format!("{ratio} of the limit as it was meanwhile: {verified} strict verifications/s and core")
    }

    /// What a record cost as the ledger and the group grew; nothing if they were not to.
    fn grown(&self) -> String {
        let Crowd { participants, organisations, enrolments, positions } = &self.crowd;
        if self.growth.is_empty() && enrolments.is_none() && positions.is_empty() {
            return String::new();
        }
        let stretch = |it: &Saturation| Some(it.settled?.row("contributions", it.records_per_second.to_string()));
        let enrolled = enrolments.iter().map(|it| it.row("enrolments", "-".to_owned()));
        let stated = positions.iter().map(|it| it.row("positions", "-".to_owned()));
        let rows = stretch(&self.saturation)
            .into_iter()
            .chain(enrolled)
            .chain(stated)
            .chain(self.growth.iter().filter_map(stretch));
        let ratio = self
            .growth_ratio
            .zip(self.growth_ratio_verified)
            .map(|(us, verified)| {
                format!("; in the last quarter a record costs {us} of the first, {verified} in verifications")
            })
            .unwrap_or_default();
        format!(
            "growth      {participants} participants, {organisations} organisations; at most {} MiB{ratio}\n{}",
            self.memory_peak_mib,
            text::table(&["WHAT", "FROM", "RECORDS", "FINAL/s", "CPU us", "RECEIPTS ms", "MiB"], rows)
        )
    }
}

impl Settled {
    fn text(&self) -> String {
        format!(
            "{} us for a record with its receipt and its documents; the last receipts after {} ms",
            self.cpu_us_per_record, self.receipts_ms
        )
    }

    fn row(&self, what: &str, rate: String) -> Vec<String> {
        vec![
            what.to_owned(),
            self.ledger_records.saturating_sub(self.records).to_string(),
            self.ledger_records.to_string(),
            rate,
            self.cpu_us_per_record.to_string(),
            self.receipts_ms.to_string(),
            self.memory_mib.to_string(),
        ]
    }
}

impl Saturation {
    /// How fast the machine was meanwhile: the verifications of a core in a microsecond.
    pub fn pace(&self) -> f64 {
        real(self.verified_per_core_second) / 1e6
    }

    fn stages(&self) -> String {
        let counted: String = self.stage_us_per_record.iter().map(|(stage, us)| format!("{stage} {us}, ")).collect();
        let rocksdb = self.rocksdb_us_per_record;
        let rest = self.cpu_us_per_record - rocksdb - self.stage_us_per_record.values().sum::<f64>();
        format!("{counted}RocksDB's threads {rocksdb}, network and interface {rest}")
    }

    /// The most memory in each sixth of the run.
    fn memory(&self) -> String {
        let parts = self.memory_each_second_mib.chunks(self.memory_each_second_mib.len().div_ceil(6).max(1));
        parts.filter_map(|part| part.iter().max()).map(u64::to_string).collect::<Vec<_>>().join(", ")
    }
}

impl Overload {
    fn text(&self) -> String {
        let Self { before, usual, due_per_second: due, sent_per_second: sent, taken, drained_ms, after, after_ms } =
            self;
        let (rate, most) = (taken.records_per_second, before.records_per_second);
        let share = |it: &Saturation| real(it.records_per_second) / it.pace();
        let Latency { p50_ms, p99_ms, p50_verifications, p99_verifications, .. } = after;
        let each =
            |figure: fn(&Latency) -> f64| Vec::from_iter(usual.iter().map(|it| figure(it).to_string())).join(", ");
        let [earlier, during, later] = [
            (before.rocksdb_us_per_record, before.cpu_us_per_record),
            (taken.rocksdb_us_per_record, taken.cpu_us_per_record),
            (after.rocksdb_us_per_record, after.cpu_us_per_record),
        ]
        .map(|(rocksdb, all)| format!("{rocksdb} of {all} us"));
        [
            format!("overload    {rate} records/s, {} of the {most} of saturation just before\n", ratio(rate, most)),
            format!("            {:.2} of it at the same pace of verifying\n", share(taken) / share(before)),
            format!("            with {due} due and {sent} sent in a second; {} turned away\n", taken.turned_away),
            format!("            {} MiB before, then {}\n", before.memory_mib, taken.memory()),
            format!("            nothing waits after {drained_ms} ms\n"),
            format!("            p50 {p50_ms} ms and p99 {p99_ms} ms in the second that ends after {after_ms} ms\n"),
            format!("            or {p50_verifications} and {p99_verifications} verifications\n"),
            format!("            p50 {} ms in such seconds just before the overload\n", each(|it| it.p50_ms)),
            format!("            or {} verifications\n", each(|it| it.p50_verifications)),
            format!("            RocksDB's threads took {earlier} before, {during} during, {later} in that second\n"),
        ]
        .concat()
    }
}

impl Trials {
    fn text(&self, usual: &Saturation) -> String {
        let rate = |rate: u64| format!("{rate} records/s, {} of saturation", ratio(rate, usual.records_per_second));
        let mut lines = Vec::from_iter(self.overload.as_ref().map(Overload::text));
        let without = |it: &Saturation| format!("{}; longest gap {} ms", rate(it.records_per_second), it.gap_ms);
        lines.extend(self.dead.iter().map(|it| format!("one dead    {}\n", without(it))));
        lines.extend(self.frozen.iter().map(|it| format!("one frozen  {}\n", without(it))));
        lines.extend(self.catch_up_per_second.map(|it| format!("catching up {}\n", rate(it))));
        lines.extend(self.pages.as_ref().map(Pages::text));
        lines.concat()
    }
}

impl Pages {
    /// Of the many forms, the largest and the slowest are shown.
    fn text(&self) -> String {
        let Self { start_ms, started_mib, first, searchable_ms, calls, slowest_ms, memory_mib: (before, after) } = self;
        let (forms, others): (Vec<_>, Vec<_>) = first.iter().partition(|(path, ..)| path.starts_with("/acts/"));
        let worst = [forms.iter().max_by_key(|(_, bytes, _)| bytes), forms.iter().max_by_key(|(.., ms)| ms)];
        let rows = others.iter().chain(worst.into_iter().flatten());
        let rows = rows.map(|(path, bytes, ms)| vec![path.clone(), bytes.div_ceil(1_000).to_string(), ms.to_string()]);
        let lines = [
            format!(
                "pages       started in {start_ms} ms with {started_mib} MiB; its search had read all after {searchable_ms} ms\n"
            ),
            format!(
                "            from {before} to {after} MiB in {calls} further calls, the slowest in {slowest_ms} ms\n"
            ),
            format!("            the last two rows are the largest and the slowest of {} forms\n", forms.len()),
        ];
        lines.concat() + &text::table(&["PAGE", "kB", "FIRST ms"], rows)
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

impl Latency {
    fn row(&self, saturation: &Saturation) -> Vec<String> {
        let sent = (self.rate, self.verified_per_core_second);
        let load = load(sent, (saturation.records_per_second, saturation.verified_per_core_second));
        vec![
            self.rate.to_string(),
            self.final_per_second.to_string(),
            self.p50_ms.to_string(),
            self.p99_ms.to_string(),
            self.max_ms.to_string(),
            self.cpu_us_per_record.to_string(),
            self.unfinished.to_string(),
            self.p50_verifications.to_string(),
            self.p99_verifications.to_string(),
            self.batch.to_string(),
            load.to_string(),
            self.slowest_write_ms.map_or_else(|| "-".to_owned(), |it| it.to_string()),
        ]
    }
}

/// One rate as a part of another, had the machine been as fast for both; each comes with its pace of verifying.
fn load((rate, pace): (u64, u64), (most, its_pace): (u64, u64)) -> f64 {
    ratio(rate, most.saturating_mul(pace).checked_div(its_pace).unwrap_or_default())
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
    fn the_network_is_not_charged_with_what_rocksdb_does() {
        let cost = Saturation {
            cpu_us_per_record: 500.0,
            rocksdb_us_per_record: 30.0,
            stage_us_per_record: [("store".to_owned(), 70.0)].into(),
            ..Saturation::default()
        };
        assert_eq!(cost.stages(), "store 70, RocksDB's threads 30, network and interface 400");
    }

    #[test]
    fn the_microseconds_of_a_long_run_are_all_counted() {
        assert_eq!(real(7_200_000_001).to_string(), "7200000001");
    }

    #[test]
    fn a_rate_is_a_greater_load_on_a_machine_that_has_slowed_down() {
        //    the pace now, the pace at saturation, the load
        for (now, then, expected) in
            [(20_000, 20_000, "0.7"), (10_000, 20_000, "1.4"), (20_000, 10_000, "0.35"), (20_000, 0, "0")]
        {
            assert_eq!(load((2_800, now), (4_000, then)).to_string(), expected, "{now} {then}");
        }
    }
}
