//! A meeting's report, as it was submitted last.

use plenary_procedure::record::RecordType;
use plenary_rpc::answer::{Meeting, RecordLine};

use crate::{
    limits,
    page::{PageError, PageRequest, Version, request::params},
};

/// Its files, if the meeting has a report.
pub(crate) fn latest(request: &PageRequest<'_>, meeting: &Meeting) -> Result<Option<Version>, PageError> {
    let Some(report) = &meeting.report else { return Ok(None) };
    let about = params([("subject", request.id(&format!("meeting/{}/report", meeting.id)).into())]);
    let lines = request.first::<RecordLine>("ledger_listLatestRecords", about, limits::PART)?.items;
    let submission = lines.iter().find(|line| line.record_type == RecordType::REPORT_SUBMIT.as_str());
    let record = submission.map(|line| request.record(line.id)).transpose()?.flatten();
    record.map(|record| Version::of(format!("Revision {}", report.revision), &record, request)).transpose()
}
