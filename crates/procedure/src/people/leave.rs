//! Leaving the group, and coming back: participation is open, so that needs nobody's consent.

use plenary_core::Finding;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    people::{
        presence::{check_present, last, subject},
        role,
    },
    record::{Capacity, RecordRefusal, RecordType, misstated},
    rules,
    state::Leave,
    values::{Edition, Pid, Text, text::words},
};

record_types! {
    /// Records that a participant has left the group.
    PARTICIPANT_LEAVE "participant.leave" Group [[Participant] [Secretariat]] ParticipantStep => leave { since: Edition::Two };
    /// Takes part again after leaving.
    PARTICIPANT_RETURN "participant.return" Group [[Participant]] ParticipantStep => come_back { since: Edition::Two };
}

/// Body of `participant.leave` and of `participant.return`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParticipantStep {
    /// Who: the signer. The secretariat says it of those who leave without a word, and hold no role.
    pub participant: Text<Pid>,
}

/// Rules R14 and R28.
fn leave(act: &mut Act<'_>) -> Result<(), Stop> {
    let pid = concerned(act)?;
    check_present(act, &pid)?;
    let (actor, was_chaired) = (act.actor()?, role::is_chaired(act)?);
    let (roles, is_own) = (role::end_all(act, &pid)?, actor.capacity == Capacity::Participant);
    if !is_own && !roles.is_empty() {
        return Err(RecordRefusal::NotYours { who: actor.who }.into());
    }
    act.find(&rules::R28, Finding::Met, [("roles_ended", words(roles).into())]);
    if was_chaired && !role::is_chaired(act)? {
        act.find(&rules::R14, Finding::Broken, [("chaired", "no".into())]);
    }
    act.put(subject(act, &pid)?, Leave { left: Text(act.time()), is_own, returned: None });
    Ok(())
}

fn come_back(act: &mut Act<'_>) -> Result<(), Stop> {
    let pid = concerned(act)?;
    let Some(leave) = last(act, &pid)?.filter(|leave| leave.returned.is_none()) else {
        return Err(misstated("participant", "has not left"));
    };
    act.find(&rules::R28, Finding::Met, [("left", leave.left.to_string().into())]);
    act.put(subject(act, &pid)?, Leave { returned: Some(Text(act.time())), ..leave });
    Ok(())
}

/// Whom the record is about; it joins their chain.
fn concerned(act: &mut Act<'_>) -> Result<Pid, Stop> {
    let pid = act.body::<ParticipantStep>()?.participant.0;
    if let Some(other) = act.signed_as(Capacity::Participant).filter(|signer| signer.who != *pid.as_name()) {
        return Err(RecordRefusal::NotYours { who: other.who.clone() }.into());
    }
    act.participant(&pid)?;
    act.join(act.participant_subject(&pid)?)?;
    Ok(pid)
}

/// Rule R28, for a signer: whoever has left still looks after their keys and data, and may take an objection back.
pub(crate) fn check_signer(act: &mut Act<'_>, pid: &Pid) -> Result<(), Stop> {
    let record_type = act.record_type();
    let is_theirs = [RecordType::PARTICIPANT_RETURN, RecordType::OBJECTION_WITHDRAW].contains(&record_type);
    if is_theirs || record_type.about().until == Until::Ever { Ok(()) } else { check_present(act, pid) }
}
