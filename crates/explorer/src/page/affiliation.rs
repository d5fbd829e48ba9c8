//! Where somebody of the page's group belonged at a time.

use plenary_core::Moment;
use plenary_rpc::{answer::Meeting, reader};

use crate::page::{PageError, PageRequest};

/// The organisation that the ledger had for a participant then, if it tells.
pub(crate) fn at(request: &PageRequest<'_>, pid: &str, time: Moment) -> Result<Option<String>, PageError> {
    Ok(reader::affiliation(request.reader.view(), request.group_name()?.as_str(), pid, time)?)
}

/// The same for a meeting: when it was closed, or now.
pub(crate) fn at_meeting(request: &PageRequest<'_>, pid: &str, meeting: &Meeting) -> Result<Option<String>, PageError> {
    at(request, pid, meeting.closed.map_or(Moment::LAST, |closed| closed.0))
}
