//! The outcomes of the rules, counted over the records of the ledger.
//!
//! Records never change, so each is counted once. A request counts the new ones, and then earlier ones for which there
//! was no time before.

use std::{collections::BTreeMap, ops::Range};

use plenary_core::{RecordEntry, record::line_of};
use plenary_rpc::{
    answer::FindingWord,
    fault::Fault,
    json::Time,
    view::{View, ViewError},
};
use serde::Deserialize;

use crate::limits;

/// How one rule came out.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub(crate) struct Outcomes {
    /// How often it was met.
    pub(crate) met: u64,
    /// How often it was waived.
    pub(crate) waived: u64,
    /// How often it was broken.
    pub(crate) broken: u64,
    /// The records in which it was waived or broken, the newest last, by their index in the log.
    pub(crate) evidence: Vec<u64>,
}

/// The rules that were looked at, by group and id.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    rules: BTreeMap<(Option<String>, String), Outcomes>,
    /// The records that are counted, by their places among all.
    counted: Range<u64>,
    /// The time of the first record that is counted, where earlier ones are left out.
    pub(crate) since: Option<Time>,
}

/// As much of a record's line, and of its outcome, as is counted.
#[derive(Deserialize)]
struct Line {
    group: Option<String>,
}

#[derive(Deserialize)]
struct Outcome {
    findings: Vec<Finding>,
    time: Time,
}

#[derive(Deserialize)]
struct Finding {
    rule: String,
    result: FindingWord,
}

impl Tally {
    /// Counts what is not counted yet, as far as one request may.
    pub(crate) fn catch_up(&mut self, view: &dyn View) -> Result<(), Fault> {
        let all = view.head().map(|head| head.height.records_in(head.log.size))?;
        // What a failure leaves half counted is dropped.
        let mut tally = std::mem::take(self);
        if limits::TALLIED_MAX < all.saturating_sub(tally.counted.end) {
            tally = Self { counted: all..all, ..Self::default() };
        }
        let Range { start, end } = tally.counted;
        let from = start.saturating_sub(limits::TALLIED_MAX.saturating_sub(all.saturating_sub(end)));
        tally.count(view, end..all)?;
        let since = tally.count(view, from..start)?.or(tally.since).filter(|_| 0 < from);
        *self = Self { counted: from..all.max(end), since, ..tally };
        Ok(())
    }

    /// Counts the records at these places; the time of the first.
    fn count(&mut self, view: &dyn View, places: Range<u64>) -> Result<Option<Time>, ViewError> {
        let read = |entry: &[u8]| -> Option<(Line, Outcome)> {
            serde_json::from_slice(line_of(entry))
                .ok()
                .zip(serde_json::from_slice(RecordEntry::split(entry)?.outcome).ok())
        };
        let (indexes, mut records, mut first) = (view.records(places.start, places.count())?, Vec::new(), None);
        view.visit_entries(&indexes, &mut |index, entry| records.push((index, read(entry))))?;
        for (index, record) in records {
            let (line, outcome) = record.ok_or(ViewError::Unreadable)?;
            first = first.or(Some(outcome.time));
            for finding in outcome.findings {
                let outcomes = self.rules.entry((line.group.clone(), finding.rule)).or_default();
                let count = match finding.result {
                    FindingWord::Met => &mut outcomes.met,
                    FindingWord::Waived => &mut outcomes.waived,
                    FindingWord::Broken => &mut outcomes.broken,
                    FindingWord::Noted => continue,
                };
                *count = count.saturating_add(1);
                if finding.result != FindingWord::Met {
                    outcomes.evidence.insert(outcomes.evidence.partition_point(|other| *other < index), index);
                    if limits::EVIDENCE < outcomes.evidence.len() {
                        outcomes.evidence.remove(0);
                    }
                }
            }
        }
        Ok(first)
    }

    /// How a rule came out in a group, or in all of them, and in records that belong to none.
    pub(crate) fn of(&self, group: Option<&str>, rule: &str) -> Outcomes {
        let is_meant = |of: &Option<String>| of.is_none() || group.is_none() || of.as_deref() == group;
        let mut sum = Outcomes::default();
        for (_, own) in self.rules.iter().filter(|((of, id), _)| id == rule && is_meant(of)) {
            sum.met = sum.met.saturating_add(own.met);
            sum.waived = sum.waived.saturating_add(own.waived);
            sum.broken = sum.broken.saturating_add(own.broken);
            sum.evidence.extend(&own.evidence);
        }
        sum.evidence.sort_unstable();
        sum.evidence.drain(..sum.evidence.len().saturating_sub(limits::EVIDENCE));
        sum
    }
}
