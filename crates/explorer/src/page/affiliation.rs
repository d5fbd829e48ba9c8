//! Where somebody belonged at a time: what they said or attended then is not their later employer's.

use plenary_core::{Moment, RecordFile, Subject};
use plenary_procedure::{record::RecordType as Act, state::Participant};
use plenary_rpc::answer::Meeting;

use crate::{
    limits,
    page::{PageError, PageRequest},
};

/// The organisation that the ledger had for a participant at a time; none if there was none, or if that is too far back.
pub(crate) fn at(request: &PageRequest<'_>, pid: &str, time: Moment) -> Result<Option<String>, PageError> {
    let (view, path) = (request.reader.view(), format!("participant/{pid}"));
    let Some(subject) = Subject::parse(&request.id(&path)) else { return Ok(None) };
    let length = view.subject(&subject)?.map_or(0, |it| it.slot.chain.count);
    let mut has_moved = false;
    // Most people have one record, which has enrolled them.
    if 1 < length {
        let from = length.saturating_sub(limits::MOVES_READ.try_into().unwrap_or(u64::MAX));
        for index in view.chain(&subject, from, limits::MOVES_READ)?.into_iter().rev() {
            let Some((file, outcome)) = request.reader.entry(index)? else { continue };
            match (outcome.time <= time, states_it(&file)) {
                (true, true) => {
                    return Ok(file.record().body.get("organization").and_then(|it| Some(it.as_str()?.into())));
                }
                (true, false) if !has_moved => break,
                (false, true) => has_moved = true,
                (_, false) => {}
            }
        }
    }
    let present = request.state::<Participant>(&path).and_then(|it| it.organization);
    Ok(present.filter(|_| !has_moved).map(|id| id.to_string()))
}

/// The same for a meeting: when it was closed, or now.
pub(crate) fn at_meeting(request: &PageRequest<'_>, pid: &str, meeting: &Meeting) -> Result<Option<String>, PageError> {
    at(request, pid, meeting.closed.map_or(Moment::LAST, |closed| closed.0))
}

fn states_it(file: &RecordFile) -> bool {
    [Act::PARTICIPANT_ENROLL, Act::PARTICIPANT_JOIN, Act::AFFILIATION_CHANGE]
        .map(Act::as_str)
        .contains(&file.record().record_type.as_str())
}
