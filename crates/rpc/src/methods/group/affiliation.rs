//! Where somebody belonged at a time: what they said or attended then is not their later employer's.

use plenary_core::{Moment, RecordFile, Subject};
use plenary_procedure::{
    record::RecordType,
    state::{Noun as _, Participant},
};

use crate::{fault::Fault, limits, methods::ledger::record::read_entry, view::View};

/// The organisation that the ledger had for a participant at a time; none if there was none, or if that is too far back.
pub fn at(view: &dyn View, group: &str, pid: &str, time: Moment) -> Result<Option<String>, Fault> {
    let subject = Subject::parse(&format!("{group}/participant/{pid}"));
    let Some(found) = subject.map(|subject| view.subject(&subject)).transpose()?.flatten() else { return Ok(None) };
    let (length, mut has_moved) = (found.slot.chain.count, false);
    // Most people have one record, which has enrolled them.
    if 1 < length {
        let from = length.saturating_sub(limits::MOVES_READ.try_into().unwrap_or(u64::MAX));
        for index in view.chain(&found.subject, from, limits::MOVES_READ)?.into_iter().rev() {
            let Some((file, outcome)) = view.entry(index)?.and_then(|entry| read_entry(&entry)) else { continue };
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
    let present = Participant::take(found.state).and_then(|it| it.organization);
    Ok(present.filter(|_| !has_moved).map(|id| id.to_string()))
}

fn states_it(file: &RecordFile) -> bool {
    [RecordType::PARTICIPANT_ENROLL, RecordType::PARTICIPANT_JOIN, RecordType::AFFILIATION_CHANGE]
        .map(RecordType::as_str)
        .contains(&file.record().record_type.as_str())
}
