//! Reservations: a contribution's number before the contribution.

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, clock::Arrival, definition::record_types},
    contribution,
    meeting::cancellation,
    people::participant,
    record::{MeetingRefusal, RecordRefusal, misstated},
    rules,
    state::{Meeting, Reservation, ReservationStanding},
    values::{Label, Number, Pid, Text},
};

record_types! {
    /// Reserves the number of a contribution.
    CONTRIBUTION_RESERVE "contribution.reserve" Group [[Participant]] ContributionReserve => reserve;
}

/// Body of `contribution.reserve`: gives a number, for which the contribution is submitted later.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ContributionReserve {
    /// The meeting that the contribution will be for; the number lapses with its deadline.
    pub meeting: Text<Label>,
}

/// Rules R50 and R54.
pub(crate) fn reserve(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ContributionReserve = act.body()?;
    let actor = act.actor()?.who;
    let unknown = || Stop::from(RecordRefusal::UnknownSigner(actor.clone()));
    let holder = Pid::parse(actor.as_str()).map(Text).ok_or_else(unknown)?;
    let meeting = cancellation::not_cancelled(act, &body.meeting.0)?;
    act.join(act.meeting_subject(&body.meeting.0)?)?;
    let time = act.time();
    let lapses = meeting.contributions.instant.0;
    if !meeting.contributions.is_met(time) {
        return Err(MeetingRefusal::ReservationLapsed { lapses, time }.into());
    }
    act.find(&rules::R50, Finding::Met, [("lapses", lapses.to_string().into())]);
    let number = contribution::next_number(act)?;
    let subject = act.reservation_subject(&number)?;
    act.put(subject, Reservation { meeting: body.meeting, holder, standing: ReservationStanding::Open });
    Ok(())
}

/// Takes up a reservation for the contribution of `author`, which has its number then.
pub(crate) fn take_up(
    act: &mut Act<'_>,
    number: &Number,
    author: Option<&Text<Pid>>,
    meeting: &Text<Label>,
) -> Result<(), Stop> {
    let subject = act.reservation_subject(number)?;
    let mut reservation = act.require::<Reservation>(&subject)?;
    let who = author.map_or(act.actor()?.who, |author| author.0.as_name().clone());
    if !participant::is_same(act, &who, reservation.holder.0.as_name())? {
        return Err(MeetingRefusal::OtherSource { number: number.clone(), who }.into());
    }
    if reservation.standing == ReservationStanding::Used {
        return Err(RecordRefusal::AlreadyRecorded(act.contribution_subject(number)?).into());
    }
    if reservation.meeting != *meeting {
        return Err(misstated("reservation", "is for another meeting"));
    }
    reservation.standing = ReservationStanding::Used;
    act.put(subject, reservation);
    Ok(())
}

/// Rule R50: a number lapses with the deadline, unless who waived that let the contribution come later.
pub(crate) fn find_lapse(
    act: &mut Act<'_>,
    number: &Number,
    meeting: &Meeting,
    arrival: &Arrival,
    is_on_time: bool,
) -> Result<(), Stop> {
    let judged = arrival.judge(act, &meeting.zone, &meeting.contributions)?;
    let lapses = meeting.contributions.instant.0;
    if !is_on_time {
        return Err(MeetingRefusal::ReservationLapsed { lapses, time: judged.moment }.into());
    }
    act.find(&rules::R50, Finding::Met, [("clock", judged.word), ("lapses", lapses.to_string().into())]);
    act.find(&rules::R54, Finding::Met, [("number", number.to_string().into())]);
    act.give_number(number.as_str());
    Ok(())
}
