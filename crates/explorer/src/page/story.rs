//! What the records tell of a contribution, or of a document of a series: how it was judged, and its texts.

use plenary_procedure::record::RecordType;
use plenary_rpc::answer::{Page, RecordLine, Sequel};

use crate::page::{Finding, PageError, PageRequest, RecordRow, Version, Versions, request::params};

pub(crate) struct Story {
    /// What the rules found in its submission, and what later records say of that.
    pub(crate) findings: Vec<Finding>,
    pub(crate) sequel: Sequel,
    pub(crate) versions: Versions,
    /// The part of its records that the address asks for, and where they go on.
    pub(crate) timeline: Vec<RecordRow>,
    pub(crate) next: Option<String>,
}

impl Story {
    /// That of a number in a folder of subjects, such as `contribution`.
    pub(crate) fn of(folder: &str, number: &str, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let about = || params([("subject", request.id(&format!("{folder}/{number}")).into())]);
        let timeline: Page<RecordLine> = request.part("ledger_listRecords", about())?;
        let lines: Vec<RecordLine> = request.walk("ledger_listRecords", about())?.items;
        let has_text =
            |line: &&RecordLine| RecordType::parse(&line.record_type).is_some_and(|it| it.about().text.is_some());
        let records = lines.iter().filter(has_text).filter_map(|line| request.record(line.id).transpose());
        let versions = Version::all(number, &records.collect::<Result<Vec<_>, _>>()?, request)?;
        let submission = lines.into_iter().next();
        Ok(Self {
            sequel: submission.as_ref().map(|line| request.sequel(line)).transpose()?.unwrap_or_default(),
            findings: submission.map_or_default(|line| line.findings.into_iter().map(Finding::from).collect()),
            versions: Versions::latest(versions),
            timeline: request.rows(timeline.items),
            next: timeline.next_cursor,
        })
    }
}
