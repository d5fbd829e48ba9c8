//! Positions in a call: what a participant or an organisation thinks of a text.

use plenary_core::{Fact, Finding, Moment, Name, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Signatory, Stop, definition::record_types},
    deliverable::{
        call::{self, Window},
        notes,
    },
    people::{participant, presence, speaker::speaker},
    record::{DeliverableRefusal, RecordRefusal, misstated},
    rules,
    state::{Call, Deliverable, ObjectionStanding, Organization, Participant, PositionState, PositionValue, Replaced},
    values::{Document, Edition, Number, Pid, Text},
};

record_types! {
    /// States a position in a call.
    POSITION "position" Group [[Participant] [Delegate] [Organization]] Position => state;
}

/// Body of `position`. The last one before the close stands; a later one is a comment, and silence is none.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Position {
    /// The call's number, such as `D1.1-C1`.
    #[schemars(example = &"D1.1-C1")]
    pub call: Text<Number>,
    /// The position. Opposition is stated with `objection.raise`, with its grounds.
    pub value: PositionValue,
    /// The text of a reservation.
    pub text: Option<Document>,
}

/// Rules R105, R114, R116 and R117.
pub(crate) fn state(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: Position = act.common_body()?;
    let is_reservation = body.value == PositionValue::Reservation;
    if is_reservation != body.text.is_some() {
        return Err(misstated("text", "is the text of a reservation, and of nothing else"));
    }
    let (label, deliverable, mut call) = call::load(act, &body.call.0)?;
    let window = call.window(act)?;
    let speaker = speaker(act)?;
    let since = since(act, &speaker, &call)?;
    let organization = organization(act, &speaker)?;
    let subject = act.subject(&format!("call/{}/position/{}", body.call, speaker.who))?;
    act.find(&rules::R105, Finding::Noted, [("speaks_as", speaker.capacity.as_str().into())]);
    if let Some(organization) = &organization {
        act.add_fact("organization", organization.to_string().into());
    }
    if find_comment(act, &call, since, window) {
        join(act, subject)?;
        return call::store(act, &label, deliverable, call);
    }
    check_not_objecting(act, &deliverable, &speaker.who)?;
    let before = act.load::<PositionState>(&subject)?;
    let statements = before.as_ref().map_or(1, |before| before.statements.saturating_add(1));
    let position =
        PositionState { value: body.value, text: body.text.map(|text| text.digest), statements, organization };
    notes::change(act, &mut call, &speaker.who, [before.as_ref(), Some(&position)])?;
    act.put(subject, position);
    call::store(act, &label, deliverable, call)
}

/// Rules R114 and R116: whether what is stated is a comment, which the finding before them then says.
pub(crate) fn find_comment(act: &mut Act<'_>, call: &Call, since: Text<Moment>, window: Window) -> bool {
    let (is_eligible, is_in_time) = (since <= call.opened, window == Window::Running);
    let is_comment = !is_in_time || !is_eligible;
    if is_comment {
        act.add_fact("taken_as", "comment".into());
    }
    let result = |is_met| if is_met { Finding::Met } else { Finding::Broken };
    let facts = [("since", since.to_string().into()), ("opened", call.opened.to_string().into())];
    act.find(&rules::R114, result(is_eligible), facts);
    if act.since(Edition::Two) {
        act.find(&rules::R116, result(is_in_time), [("closes", call.closes.to_string().into())]);
    }
    is_comment
}

/// Rule R117.
fn check_not_objecting(act: &mut Act<'_>, deliverable: &Deliverable, who: &Name) -> Result<(), Stop> {
    for objection in &deliverable.objections {
        let is_open = act.since(Edition::Two) && objection.standing == ObjectionStanding::Raised;
        if is_open && participant::is_same(act, who, &objection.by.0)? {
            return Err(DeliverableRefusal::Objecting(objection.number.0.clone()).into());
        }
    }
    Ok(())
}

/// Rule R117: an objection takes the place of what its speaker stated in the call.
pub(crate) fn replace(act: &mut Act<'_>, call: &mut Call, who: &Name, objection: &Number) -> Result<(), Stop> {
    let subject = act.subject(&format!("call/{}/position/{who}", call.number))?;
    if let Some(before) = act.load::<PositionState>(&subject)? {
        act.find(&rules::R117, Finding::Met, [("replaces", Fact::Json(serde_json::json!(before.value)))]);
        notes::change(act, call, who, [Some(&before), None])?;
        act.put(subject, Replaced { by: Text(objection.clone()) });
    }
    Ok(())
}

/// Since when a speaker takes part: an organisation since its registration, a person since the enrolment, or since the
/// return if they were away of their own will when the call was opened.
pub(crate) fn since(act: &mut Act<'_>, speaker: &Signatory, call: &Call) -> Result<Text<Moment>, Stop> {
    let Some(pid) = Pid::parse(speaker.who.as_str()) else {
        return Ok(act.require::<Organization>(&act.organization_subject(&speaker.who)?)?.registered);
    };
    let away = presence::last(act, &pid)?.filter(|leave| leave.is_own && leave.left <= call.opened);
    if let Some(returned) = away.and_then(|leave| leave.returned) {
        return Ok(returned);
    }
    let keys = act.require::<Participant>(&act.participant_subject(&pid)?)?.keys;
    let first = keys.periods().first().map(|period| period.from);
    first.ok_or_else(|| RecordRefusal::UnknownSigner(speaker.who.clone()).into())
}

/// A comment joins the chain of the position that stands, if there is one, and changes nothing.
fn join(act: &mut Act<'_>, subject: Subject) -> Result<(), Stop> {
    if let Some(position) = act.load::<PositionState>(&subject)? {
        act.put(subject, position);
    }
    Ok(())
}

/// The organisation that a speaker belongs to or speaks for.
fn organization(act: &mut Act<'_>, speaker: &Signatory) -> Result<Option<Text<Name>>, Stop> {
    let Some(pid) = Pid::parse(speaker.who.as_str()) else {
        return Ok(Some(Text(speaker.who.clone())));
    };
    Ok(act.require::<Participant>(&act.participant_subject(&pid)?)?.organization)
}
