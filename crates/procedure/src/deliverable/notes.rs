//! What is noted of the positions in a call: who has a reservation, and of which organisations several spoke.
//!
//! From edition 2 on that stands beside the call, in subjects that do not grow with the positions. A call that was
//! opened before goes on from the names that it holds.

use plenary_core::{Name, Subject};

use crate::{
    act::{Act, Stop},
    state::{Call, CallNotes, PositionState, PositionValue, Reserved, Speakers},
    values::{Edition, Text},
};

/// What is noted of a call.
pub(crate) fn load(act: &mut Act<'_>, call: &Call) -> Result<CallNotes, Stop> {
    let noted = if act.since(Edition::Two) { act.load(&subject(act, call)?)? } else { None };
    Ok(noted.unwrap_or_else(|| CallNotes::first(call)))
}

/// Notes that the position of `who` was `before` and is `after`.
pub(crate) fn change(
    act: &mut Act<'_>,
    call: &mut Call,
    who: &Name,
    [before, after]: [Option<&PositionState>; 2],
) -> Result<(), Stop> {
    let reserves = |position: Option<&PositionState>| position.is_some_and(|it| it.value == PositionValue::Reservation);
    // What an organisation says itself is another matter than what its people say.
    let [from, to] = [before, after].map(|position| position?.organization.as_ref().filter(|it| it.0 != *who));
    let was_in_call = call.reservations.remove(&Text(who.clone()));
    if !act.since(Edition::Two) {
        call.reservations.extend(reserves(after).then(|| Text(who.clone())));
        call.note_speaker(to, who);
        return Ok(());
    }
    if (reserves(before) && !was_in_call) != reserves(after) {
        reserve(act, call, who, reserves(after))?;
    }
    if from != to {
        from.map(|organization| count(act, call, organization, -1)).transpose()?;
        to.map(|organization| count(act, call, organization, 1)).transpose()?;
    }
    Ok(())
}

fn reserve(act: &mut Act<'_>, call: &Call, who: &Name, stands: bool) -> Result<(), Stop> {
    let mut notes = load(act, call)?;
    notes.reservations = notes.reservations.saturating_add_signed(if stands { 1 } else { -1 });
    act.put(subject(act, call)?, notes);
    act.put(act.subject(&format!("{}{who}", Reserved::folder(call)))?, Reserved { stands });
    Ok(())
}

/// One more of an organisation's people has a position, or one fewer.
fn count(act: &mut Act<'_>, call: &Call, organization: &Text<Name>, step: i32) -> Result<(), Stop> {
    let own = act.subject(&format!("call/{}/speakers/{organization}", call.number))?;
    let before = act.load::<Speakers>(&own)?.map_or_else(|| call.speakers_of(organization), |speakers| speakers.count);
    let count = before.saturating_add_signed(step);
    act.put(own, Speakers { count });
    if 1 < before.max(count) {
        let mut notes = load(act, call)?;
        if notes.show(organization, count) {
            act.put(subject(act, call)?, notes);
        }
    }
    Ok(())
}

fn subject(act: &Act<'_>, call: &Call) -> Result<Subject, Stop> {
    act.subject(&CallNotes::path(call))
}
