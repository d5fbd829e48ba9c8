//! Determinations: the chair says whether the group agreed, and the ledger
//! checks that the chair may say so.

use plenary_core::{Digest, Finding};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    deliverable::{call, notes},
    patent,
    people::interest,
    record::{DeliverableRefusal, Refusal, misstated},
    rules,
    state::{
        Basis, Call, CallNotes, CallStanding, Deliverable, DeliverableStanding, Grant, Group, Meeting, Objection,
        ObjectionStanding, correction::granting, deliverable::Disposition,
    },
    values::{Document, Edition, Label, Number, Text},
};

record_types! {
    /// Determines the outcome of a call.
    DETERMINE "determine" Group [[Chair Secretariat] [ViceChair Secretariat]] Determine => determine { is_work: true };
}

/// Body of `determine`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Determine {
    /// The call's number, such as `D1.1-C1`.
    #[schemars(example = &"D1.1-C1")]
    pub call: Text<Number>,
    /// The manifest of the text, which is the one that was called.
    #[schemars(extend("x-form" = "{ manifest_of = [\"text.docx\", \"data.csv\"] }"))]
    pub manifest: Text<Digest>,
    /// What the chair determines.
    pub result: DeterminationResult,
    /// The level of agreement; what the chair decides, or a step of procedure, approves no text.
    #[schemars(example = &"consensus")]
    pub level: Basis,
    /// What is decided, the significant objections and their disposition, and what would reopen it.
    pub statement: Document,
    /// The reservations, annexed to the text.
    pub reservations: Option<Document>,
}

/// What the chair determines.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeterminationResult {
    /// The group agrees to the text.
    Approved,
    /// It does not; the objections stay on record.
    NotApproved,
}

/// Rules R04, R36, R71, R74, R100, R101, R103 to R106.
///
/// Nothing here looks at how many stated which position (rule R105).
pub(crate) fn determine(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: Determine = act.body()?;
    let (label, mut deliverable, mut call) = call::load(act, &body.call.0)?;
    check_closed(&call)?;
    call.check_ruleset(act.group()?)?;
    interest::check(act, &label, &deliverable, None)?;
    if call.manifest != body.manifest {
        return Err(DeliverableRefusal::TextChanged { called: call.manifest.0, found: body.manifest.0 }.into());
    }
    let notes = notes::load(act, &call)?;
    role_find(act, &body, &notes);
    match body.result {
        DeterminationResult::NotApproved => deliverable.standing = DeliverableStanding::Drafting,
        DeterminationResult::Approved => {
            find_consensus(act, body.level)?;
            let meeting = meeting_of(act, &call)?;
            let refusals = in_the_way(&label, &deliverable, &call, act.group()?, meeting.as_ref());
            if let Some(refusal) = refusals.into_iter().next() {
                return Err(refusal.into());
            }
            act.find(&rules::R101, Finding::Met, [("manifest", call.manifest.to_string().into())]);
            find_length(act, &deliverable, &call);
            act.find(&rules::R36, Finding::Met, [("times_asked", times_asked(&call, meeting.as_ref()).into())]);
            patent::find_approval(act, &deliverable.patents);
            find_objections(act, &deliverable, body.level)?;
            find_reservations(act, &call, &notes, body.reservations.is_some())?;
            deliverable.standing = DeliverableStanding::Approved;
            deliverable.approval = Some((Text(act.id()), body.level));
            deliverable.determined = Some(Text(act.time()));
        }
    }
    // Who waived the length waived it for this call; the next one is another matter.
    deliverable.waivers.retain(|grant| grant.rule != rules::R100.id);
    call.standing = CallStanding::Determined;
    act.give_number(call.number.0.as_str());
    call::store(act, &label, deliverable, call)
}

/// Rule R115.
fn find_consensus(act: &mut Act<'_>, level: Basis) -> Result<(), Stop> {
    if act.since(Edition::Two) {
        if matches!(level, Basis::Chair | Basis::Procedural) {
            return Err(DeliverableRefusal::NoConsensus(level.as_str()).into());
        }
        act.find(&rules::R115, Finding::Met, [("level", level.as_str().into())]);
    }
    Ok(level.check_agreement()?)
}

/// Rule R105; what several people of one organisation stated is shown beside it, and counts for nothing.
fn role_find(act: &mut Act<'_>, body: &Determine, notes: &CallNotes) {
    let result = match body.result {
        DeterminationResult::Approved => "approved",
        DeterminationResult::NotApproved => "not approved",
    };
    let level = body.level.as_str();
    act.find(
        &rules::R105,
        Finding::Met,
        [("determined", result.into()), ("level", level.into()), ("of_one_organization", notes.words().into())],
    );
}

/// What stands in the way of an approval: all that the ledger would refuse it for, in the order in which it looks.
///
/// `meeting` is the one in which the call was put. What only the determination itself can be wrong in is not among it.
pub fn in_the_way(
    label: &Label,
    deliverable: &Deliverable,
    call: &Call,
    group: &Group,
    meeting: Option<&Meeting>,
) -> Vec<Refusal> {
    let of_call = [
        check_closed(call),
        call.check_ruleset(group),
        check_text(deliverable, call),
        check_length(deliverable, call),
        check_patents(call, meeting),
    ];
    let of_call = of_call.into_iter().filter_map(Result::err);
    let of_objections = deliverable.objections.iter().filter_map(|objection| check_objection(objection).err());
    of_call.chain(patent::in_the_way(label, &deliverable.patents)).chain(of_objections).collect()
}

fn check_closed(call: &Call) -> Result<(), Refusal> {
    match call.standing {
        CallStanding::Closed => Ok(()),
        CallStanding::Open => {
            Err(DeliverableRefusal::CallUnclosed { call: call.number.0.clone(), closes: call.closes.0 }.into())
        }
        CallStanding::Aborted | CallStanding::Determined | CallStanding::Suspended | CallStanding::Voided => {
            Err(call.step(call.standing.as_str()))
        }
    }
}

/// Rule R101.
fn check_text(deliverable: &Deliverable, call: &Call) -> Result<(), Refusal> {
    let (called, found) = (call.manifest.0, deliverable.manifest().unwrap_or(Digest::ZERO));
    if found == called { Ok(()) } else { Err(DeliverableRefusal::TextChanged { called, found }.into()) }
}

/// Rule R100.
fn check_length(deliverable: &Deliverable, call: &Call) -> Result<(), Refusal> {
    if call.days_needed <= call.days || waiver_of_length(deliverable, call).is_some() {
        return Ok(());
    }
    let (days, needed) = (call.days.into(), call.days_needed.into());
    Err(DeliverableRefusal::CallShort { call: call.number.0.clone(), days, needed }.into())
}

fn waiver_of_length<'a>(deliverable: &'a Deliverable, call: &Call) -> Option<&'a Grant> {
    granting(&deliverable.waivers, &rules::R100, call.days.into())
}

/// Rule R36.
fn check_patents(call: &Call, meeting: Option<&Meeting>) -> Result<(), Refusal> {
    if times_asked(call, meeting) == 0 {
        Err(DeliverableRefusal::PatentsUnasked(call.number.0.clone()).into())
    } else {
        Ok(())
    }
}

/// How often the patent question was asked, in the call and in its meeting.
fn times_asked(call: &Call, meeting: Option<&Meeting>) -> u32 {
    call.patent_calls.saturating_add(meeting.map_or(0, |meeting| meeting.patent_calls))
}

/// Rule R103.
fn check_objection(objection: &Objection) -> Result<(), Refusal> {
    let number = || objection.number.0.clone();
    match objection.standing {
        ObjectionStanding::Raised => Err(DeliverableRefusal::ObjectionOpen(number()).into()),
        ObjectionStanding::Disposed(Disposition::Upheld) => Err(DeliverableRefusal::ObjectionUpheld(number()).into()),
        ObjectionStanding::Withdrawn
        | ObjectionStanding::Disposed(
            Disposition::Rejected | Disposition::Outweighed | Disposition::ResolvedByChange | Disposition::Invalid,
        ) => Ok(()),
    }
}

/// The meeting in which the call was put.
fn meeting_of(act: &mut Act<'_>, call: &Call) -> Result<Option<Meeting>, Stop> {
    let Some(meeting) = &call.meeting else { return Ok(None) };
    act.require(&act.meeting_subject(&meeting.0)?).map(Some)
}

/// Rule R100.
fn find_length(act: &mut Act<'_>, deliverable: &Deliverable, call: &Call) {
    let facts = [("days", call.days.into()), ("days_needed", call.days_needed.into())];
    if call.days_needed <= call.days {
        act.find(&rules::R100, Finding::Met, facts);
        return;
    }
    act.find(&rules::R100, Finding::Waived, facts);
    if let Some(waiver) = waiver_of_length(deliverable, call) {
        act.add_fact("waiver", waiver.record.to_string().into());
    }
}

/// Rule R103, and that the level stated is not contradicted by an objection.
fn find_objections(act: &mut Act<'_>, deliverable: &Deliverable, level: Basis) -> Result<(), Stop> {
    let is_overruled = |objection: &&Objection| {
        matches!(objection.standing, ObjectionStanding::Disposed(Disposition::Rejected | Disposition::Outweighed))
    };
    let overruled = deliverable.objections.iter().filter(is_overruled).count();
    let claims_no_opposition = matches!(level, Basis::Unanimity | Basis::Unopposed);
    if claims_no_opposition && 0 < overruled {
        let problem = "says that nobody was against it, while an objection was rejected or outweighed";
        return Err(misstated("level", problem));
    }
    act.find(
        &rules::R103,
        Finding::Met,
        [("objections", deliverable.objections.len().into()), ("overruled", overruled.into())],
    );
    Ok(())
}

/// Rule R106.
fn find_reservations(act: &mut Act<'_>, call: &Call, notes: &CallNotes, are_annexed: bool) -> Result<(), Stop> {
    let count = u64::try_from(call.reservations.len()).unwrap_or(u64::MAX).saturating_add(notes.reservations.into());
    if 0 < count && !are_annexed {
        return Err(DeliverableRefusal::ReservationsMissing { call: call.number.0.clone(), count }.into());
    }
    act.find(&rules::R106, Finding::Met, [("reservations", count.into())]);
    Ok(())
}
