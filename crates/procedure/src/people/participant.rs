//! Participants: a random pid, a key, a category and a country; never a name.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{entry::Finding, hash::Digest, record::Name, signature::MemberKey};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    people::{erasure, role},
    record::{
        capacity::Capacity,
        refusal::{Refusal, group::GroupRefusal, record::RecordRefusal},
    },
    rules,
    state::{
        meeting::Roster,
        people::{Category, Ending, IdentityField, Keys, Organization, Participant},
    },
    values::{
        Edition,
        text::{Country, Pid, Text, words},
    },
};

record_types! {
    /// Enrols a participant.
    PARTICIPANT_ENROLL "participant.enroll" Group [[Secretariat] [Secretariat NewKey]] ParticipantEnroll => enroll { until: Until::Ever };
    /// Corrects what a participant's identity is committed to.
    PARTICIPANT_RECTIFY "participant.rectify" Group [[Participant] [Secretariat] [PrivacyOfficer]] ParticipantRectify => rectify { until: Until::Ever };
    /// Merges a second enrolment of one person into the first.
    PARTICIPANT_MERGE "participant.merge" Group [[Participant Secretariat]] ParticipantMerge => merge { several: Some(Capacity::Participant) };
}

/// Body of `participant.enroll`.
///
/// There is no field for a name, an address or anything else that identifies a
/// person, and fields that are not listed here are refused (rule R20).
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParticipantEnroll {
    /// Sixteen random bytes in hexadecimal digits, fresh for each person and group.
    pub pid: Text<Pid>,
    /// The key, as OpenSSH writes it and without a comment; one for each group.
    pub key: Text<MemberKey>,
    /// A country that is a member of ITU, as the secretariat attests (circular 5).
    pub country: Text<Country>,
    /// What the person, or the organisation, is to ITU.
    pub category: Category,
    /// The organisation, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub organization: Option<Text<Name>>,
    /// HMAC-SHA-256 of each identity field under a fresh 32-byte salt, written like a digest.
    /// The fields are `name`, `title`, `email` and `affiliation`.
    #[schemars(extend("x-form" = "{ name = \"sha256:1111111111111111111111111111111111111111111111111111111111111111\" }"))]
    pub commitments: BTreeMap<IdentityField, Text<Digest>>,
    /// The privacy notice that the person was shown, by its digest.
    pub privacy_notice: Text<Digest>,
}

/// Body of `participant.rectify`: commits to corrected fields of an identity.
///
/// The nodes that hold the vault destroy the value and the salt that the
/// earlier commitment of each field opens with.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParticipantRectify {
    /// Whose identity.
    pub participant: Text<Pid>,
    /// The new commitment to each field that is corrected or added, under a fresh salt.
    /// The fields are `name`, `title`, `email` and `affiliation`.
    #[schemars(extend("x-form" = "{ name = \"sha256:1111111111111111111111111111111111111111111111111111111111111111\" }"))]
    pub commitments: BTreeMap<IdentityField, Text<Digest>>,
}

/// Body of `participant.merge`: one person was enrolled twice.
///
/// The person signs with the key of each, and the secretariat confirms: neither can end somebody else's enrolment.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ParticipantMerge {
    /// The enrolment that stays.
    pub participant: Text<Pid>,
    /// The enrolment that is superseded, and signs no more.
    #[schemars(example = &"00000000000000000000000000000002")]
    pub supersedes: Text<Pid>,
}

pub(crate) fn enroll(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ParticipantEnroll = act.body()?;
    let subject = act.participant_subject(&body.pid.0)?;
    if act.load::<Participant>(&subject)?.is_some() {
        erasure::check_fields(act, &body.pid.0, body.commitments.keys())?;
        return Err(RecordRefusal::AlreadyRecorded(subject).into());
    }
    if let Some(organization) = &body.organization {
        let subject = act.organization_subject(&organization.0)?;
        act.require::<Organization>(&subject)?;
    }
    if body.country.0.is_nobody_s() {
        return Err(GroupRefusal::NoCountry(body.country.0).into());
    }
    if act.since(Edition::Two) && !act.annex()?.admits(&body.country) {
        return Err(GroupRefusal::NoMember(body.country.0).into());
    }
    if act.signed_as(Capacity::NewKey).is_some() {
        act.check_new_key(body.pid.0.as_name(), &body.key.0)?;
    }
    act.find(&rules::R20, Finding::Met, [("commitments", body.commitments.len().into())]);
    act.find(&rules::R21, Finding::Met, [("country", body.country.to_string().into())]);
    let roster_subject = act.subject("roster")?;
    let mut roster = act.load::<Roster>(&roster_subject)?.unwrap_or_default();
    roster.enrolled = roster.enrolled.saturating_add(1);
    act.put(roster_subject, roster);
    act.put(
        subject,
        Participant {
            keys: Keys::new(&body.key.0, act.time()),
            country: body.country,
            category: body.category,
            organization: body.organization,
            commitments: body.commitments,
            merged_into: None,
            merged: BTreeSet::new(),
        },
    );
    Ok(())
}

/// Rule R27.
pub(crate) fn rectify(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ParticipantRectify = act.body()?;
    let mut participant = act.participant(&body.participant.0)?;
    let actor = act.actor()?;
    if actor.capacity == Capacity::Participant && actor.who != *body.participant.0.as_name() {
        return Err(RecordRefusal::NotYours { who: actor.who }.into());
    }
    if body.commitments.is_empty() {
        return Err(RecordRefusal::List { field: "commitments" }.into());
    }
    erasure::check_fields(act, &body.participant.0, body.commitments.keys())?;
    if body.commitments.iter().any(|(field, commitment)| participant.commitments.get(field) == Some(commitment)) {
        let problem = "is what is recorded: a fresh salt gives another one, also for the same value";
        return Err(RecordRefusal::Field { field: "commitments", problem }.into());
    }
    let fields = erasure::list(body.commitments.keys());
    act.find(&rules::R27, Finding::Met, [("corrected", fields.into()), ("signed_as", actor.capacity.as_str().into())]);
    participant.commitments.extend(body.commitments);
    let subject = act.participant_subject(&body.participant.0)?;
    act.put(subject, participant);
    Ok(())
}

/// The names under which somebody has acted: the present one, and those of enrolments that were merged into it.
pub(crate) fn names(act: &mut Act<'_>, who: &Name) -> Result<Vec<Name>, Stop> {
    let mut names = vec![who.clone()];
    if let Some(pid) = Pid::parse(who.as_str()) {
        let merged = act.participant(&pid)?.merged;
        names.extend(merged.iter().map(|pid| pid.0.as_name().clone()));
    }
    Ok(names)
}

/// Whether `who` is whoever acted as `before`, perhaps under an enrolment that was merged since.
pub(crate) fn is_same(act: &mut Act<'_>, who: &Name, before: &Name) -> Result<bool, Stop> {
    Ok(who == before || names(act, who)?.contains(before))
}

/// Rule L07: one person has one enrolment.
pub(crate) fn merge(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: ParticipantMerge = act.body()?;
    let (kept, superseded) = (&body.participant.0, &body.supersedes.0);
    if kept == superseded {
        return Err(RecordRefusal::Field { field: "supersedes", problem: "is the enrolment that stays" }.into());
    }
    check_both_sign(act, [kept, superseded])?;
    let mut person_s = act.participant(kept)?;
    let mut other = act.participant(superseded)?;
    person_s.merged.insert(body.supersedes.clone());
    person_s.merged.extend(other.merged.iter().cloned());
    if Participant::MERGED_MAX < person_s.merged.len() {
        return Err(RecordRefusal::Full(act.participant_subject(kept)?).into());
    }
    other.keys.end(None, act.time(), Ending::Replaced);
    other.merged_into = Some(body.participant.clone());
    let roles = role::end_all(act, superseded)?;
    act.find(
        &rules::L07,
        Finding::Met,
        [
            ("merged", superseded.to_string().into()),
            ("into", kept.to_string().into()),
            ("roles_ended", words(roles).into()),
        ],
    );
    let roster_subject = act.subject("roster")?;
    let mut roster = act.load::<Roster>(&roster_subject)?.unwrap_or_default();
    roster.enrolled = roster.enrolled.saturating_sub(1);
    act.put(roster_subject, roster);
    // The chain of the enrolment that stays shows what was merged into it.
    for (pid, participant) in [(kept, person_s), (superseded, other)] {
        let subject = act.participant_subject(pid)?;
        act.put(subject, participant);
    }
    Ok(())
}

fn check_both_sign(act: &Act<'_>, pair: [&Pid; 2]) -> Result<(), Refusal> {
    let signed = || act.signatories().iter().filter(|signatory| signatory.capacity == Capacity::Participant);
    let is_of_pair = |who: &Name| pair.iter().any(|pid| pid.as_name() == who);
    if let Some(stranger) = signed().find(|signatory| !is_of_pair(&signatory.who)) {
        return Err(RecordRefusal::NotYours { who: stranger.who.clone() }.into());
    }
    match pair.iter().find(|pid| !signed().any(|signatory| signatory.who == *pid.as_name())) {
        Some(missing) => Err(RecordRefusal::EnrolmentUnsigned(missing.as_name().clone()).into()),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_read_as_it_is_written() {
        for field in IdentityField::ALL {
            assert_eq!(IdentityField::parse(field.as_str()), Some(field));
        }
        assert_eq!(IdentityField::parse("passport"), None);
    }
}
