//! Interests in a matter: declared by whom they concern, who then does not decide on it.

use plenary_core::{entry::Finding, record::Name, subject::Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Signatory, Stop, definition::record_types},
    people::{participant, role},
    record::{
        capacity::Capacity,
        refusal::{
            Refusal,
            deliverable::{DECLARED, DeliverableRefusal},
            record::RecordRefusal,
        },
    },
    rules,
    state::{
        deliverable::Deliverable,
        group::ChairSigning,
        liaison::Liaison,
        people::{Interest, InterestNature, Role},
    },
    values::{
        document::Document,
        text::{Label, Number, Text},
    },
};

record_types! {
    /// Declares an interest.
    COI_DECLARE "coi.declare" Group [[Participant] [Editor] [Chair] [ViceChair]] CoiDeclare => declare;
}

/// Body of `coi.declare`. Exactly one of `deliverable`, `objection` and `liaison` is stated.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct CoiDeclare {
    /// The deliverable in which the signer has an interest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(example = &"D1.1", extend("x-usual" = true))]
    pub deliverable: Option<Text<Label>>,
    /// The objection in which the signer has an interest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(example = &"D1.1-OBJ-1")]
    pub objection: Option<Text<Number>>,
    /// The liaison statement in which the signer has an interest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(example = &"DLT-LS-001")]
    pub liaison: Option<Text<Number>>,
    /// What kind of interest it is.
    pub nature: InterestNature,
    /// The document that explains it, which names no other person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub document: Option<Document>,
}

/// The most interests in one deliverable or liaison statement.
pub const INTERESTS_MAX: usize = 256;

/// Rule R16. Who declares again says what kind of interest it is now.
pub(crate) fn declare(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: CoiDeclare = act.body()?;
    let interest = Interest {
        who: Text(act.actor()?.who),
        objection: body.objection.clone(),
        nature: body.nature,
        record: Text(act.id()),
    };
    match (&body.deliverable, &body.objection, &body.liaison) {
        (Some(deliverable), None, None) => declare_in_deliverable(act, &deliverable.0, interest)?,
        (None, Some(number), None) => {
            let problem = "is not the number of an objection, such as D1.1-OBJ-1";
            let label = number.0.deliverable().ok_or(RecordRefusal::Field { field: "objection", problem })?;
            declare_in_deliverable(act, &label, interest)?;
        }
        (None, None, Some(number)) => {
            let subject = act.liaison_subject(&number.0)?;
            let mut liaison = act.require::<Liaison>(&subject)?;
            add(&mut liaison.interests, interest, &subject)?;
            act.put(subject, liaison);
        }
        _ => {
            let problem = "or objection or liaison is stated, and one alone";
            return Err(RecordRefusal::Field { field: "deliverable", problem }.into());
        }
    }
    act.find(&rules::R16, Finding::Met, [("nature", body.nature.as_str().into())]);
    Ok(())
}

fn declare_in_deliverable(act: &mut Act<'_>, label: &Label, interest: Interest) -> Result<(), Stop> {
    let subject = act.deliverable_subject(label)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    if let Some(number) = &interest.objection
        && deliverable.objections.iter().all(|objection| objection.number != *number)
    {
        return Err(DeliverableRefusal::ObjectionStep { objection: number.0.clone(), standing: "not recorded" }.into());
    }
    add(&mut deliverable.interests, interest, &subject)?;
    act.put(subject, deliverable);
    Ok(())
}

fn add(interests: &mut Vec<Interest>, interest: Interest, subject: &Subject) -> Result<(), Refusal> {
    interests.retain(|known| known.who != interest.who || known.objection != interest.objection);
    if INTERESTS_MAX <= interests.len() {
        return Err(RecordRefusal::Full(subject.clone()).into());
    }
    interests.push(interest);
    Ok(())
}

/// Rules R16 and R104: the chair, unless the chair has an interest; then a vice-chair who has none.
///
/// An interest in one objection bars from that one, and from determining on the text (no `objection`).
pub(crate) fn check(
    act: &mut Act<'_>,
    label: &Label,
    deliverable: &Deliverable,
    objection: Option<&Number>,
) -> Result<(), Stop> {
    let editors = act.subject(&role::editor_path(label))?;
    let editors = act.load::<Role>(&editors)?.unwrap_or_default();
    let interest = |who: &Name| {
        if editors.holders.iter().any(|holder| holder.who.0.as_name() == who) {
            Some("is editor of")
        } else if deliverable.objections.iter().any(|objection| objection.signed_by.0 == *who) {
            Some("is objector of")
        } else if deliverable.interests.iter().any(|interest| interest.bars(who, objection)) {
            Some(DECLARED)
        } else {
            None
        }
    };
    if let Some(by) = check_free(act, label.as_str(), &interest)? {
        act.find(&rules::R104, Finding::Met, [("by", by.as_str().into())]);
    }
    Ok(())
}

/// Rule R16: who declared an interest in a liaison statement does not approve it.
pub(crate) fn check_liaison(act: &mut Act<'_>, number: &Number, liaison: &Liaison) -> Result<(), Stop> {
    let interest = |who: &Name| liaison.interests.iter().any(|known| known.who.0 == *who).then_some(DECLARED);
    if let Some(by) = check_free(act, number.as_str(), &interest)? {
        act.find(&rules::R16, Finding::Met, [("by", by.as_str().into())]);
    }
    Ok(())
}

/// Who decides, if chair or vice-chair does; none of those who sign so has an interest in the matter.
///
/// Of co-chairs who sign together each must be free of interests, and a
/// vice-chair stands in where one is not.
fn check_free(
    act: &mut Act<'_>,
    matter: &str,
    interest: &impl Fn(&Name) -> Option<&'static str>,
) -> Result<Option<Capacity>, Stop> {
    let signed = |capacity: Capacity| -> Vec<Signatory> {
        act.signatories().iter().filter(|signatory| signatory.capacity.serves_as(capacity)).cloned().collect()
    };
    let by_chairs = signed(Capacity::Chair);
    let by_vice_chair = by_chairs.is_empty();
    let signatories = if by_vice_chair { signed(Capacity::ViceChair) } else { by_chairs };
    let Some(by) = signatories.first().map(|signatory| signatory.capacity) else {
        return Ok(None);
    };
    for signatory in &signatories {
        if let Some(interest) = participant::names(act, &signatory.who)?.iter().find_map(interest) {
            let who = signatory.who.clone();
            return Err(DeliverableRefusal::Conflict { who, interest, matter: matter.to_owned() }.into());
        }
    }
    if by_vice_chair {
        let together = act.group()?.chairs == ChairSigning::All;
        for path in ["role/chair", "role/acting-chair"] {
            let subject = act.subject(path)?;
            let chairs = act.load::<Role>(&subject)?.unwrap_or_default();
            let (mut all, mut free) = (0_u32, 0_u32);
            for holder in chairs.held_at(act.time()) {
                let is_free = participant::names(act, holder.who.0.as_name())?.iter().find_map(interest).is_none();
                (all, free) = (all.saturating_add(1), free.saturating_add(u32::from(is_free)));
            }
            if 0 < free && (free == all || !together) {
                return Err(DeliverableRefusal::ChairAvailable.into());
            }
        }
    }
    Ok(Some(by))
}
