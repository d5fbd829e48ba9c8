//! The figures as people read them.

use std::fmt;

use super::figures::{Between, Crowd, Figures, Latency, Overload, Pages, Saturation, Settled, Trials, ratio, real};
use crate::text;

impl Figures {
    /// The whole report.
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
            ("in all", saturation.settled.as_ref().map_or_default(Settled::text)),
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
        let ratio = self.growth_ratio.zip(self.growth_ratio_verified).map_or_default(|(us, verified)| {
            format!("; in the last quarter a record costs {us} of the first, {verified} in verifications")
        });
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

    /// The records that were committed while a core verified a signature.
    fn share(&self) -> f64 {
        real(self.records_per_second) / real(self.verified_per_core_second.max(1))
    }
}

impl Overload {
    fn text(&self) -> String {
        let Self { before, usual, taken, drained_ms, after, after_ms, afterwards, .. } = self;
        let (due, sent) = (self.due_per_second, self.sent_per_second);
        let [rate, most, again] = [taken, before, afterwards].map(|it| it.records_per_second);
        let of_mean = ratio(rate, most.midpoint(again));
        let at_same_pace = taken.share() / before.share().midpoint(afterwards.share());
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
            format!("            {:.2} of it at the same pace of verifying\n", taken.share() / before.share()),
            format!("            {of_mean} of the mean of that and the {again} of saturation afterwards\n"),
            format!("            {at_same_pace:.2} of the mean at the same pace of verifying\n"),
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
        if let Some((records, pace)) = self.catch_up_per_second.zip(self.catch_up_verified_per_core_second) {
            let times = real(records) / real(pace.max(1)) / usual.share();
            lines.push(format!("catching up {}\n", rate(records)));
            lines.push(format!("            {times:.2} of it at the same pace of verifying\n"));
        }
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

impl fmt::Display for Between {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-", self.from)?;
        self.to.map_or(Ok(()), |to| write!(f, "{to}"))
    }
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
    fn each_trial_is_told_beside_what_it_is_compared_with() {
        let run = |records_per_second, verified_per_core_second, gap_ms| Saturation {
            records_per_second,
            verified_per_core_second,
            gap_ms,
            ..Saturation::default()
        };
        let second = |p50_ms, p50_verifications| Latency { p50_ms, p50_verifications, ..Latency::default() };
        let overload = Overload {
            before: run(2_000, 10_000, 0),
            usual: vec![second(8.0, 80.0), second(9.5, 95.0)],
            due_per_second: 4_000,
            sent_per_second: 4_000,
            taken: run(1_500, 8_000, 0),
            drained_ms: 2_000,
            after: second(11.0, 88.0),
            after_ms: 4_100,
            afterwards: run(1_080, 6_000, 0),
        };
        let trials = Trials {
            overload: Some(overload),
            dead: Some(run(3_000, 0, 400)),
            frozen: Some(run(2_250, 0, 900)),
            pages: None,
            catch_up_per_second: Some(9_000),
            catch_up_verified_per_core_second: Some(8_000),
        };
        let text = trials.text(&run(2_500, 10_000, 0));
        for line in [
            "overload    1500 records/s, 0.75 of the 2000 of saturation just before",
            "0.94 of it at the same pace of verifying",
            "0.97 of the mean of that and the 1080 of saturation afterwards",
            "0.99 of the mean at the same pace of verifying",
            "p50 8, 9.5 ms in such seconds just before the overload",
            "or 80, 95 verifications",
            "one dead    3000 records/s, 1.2 of saturation; longest gap 400 ms",
            "one frozen  2250 records/s, 0.9 of saturation; longest gap 900 ms",
            "catching up 9000 records/s, 3.6 of saturation",
            "4.50 of it at the same pace of verifying",
        ] {
            assert!(text.lines().any(|told| told.trim() == line), "{line}:\n{text}");
        }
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
