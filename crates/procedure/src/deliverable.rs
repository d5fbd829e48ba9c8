//! Deliverables: work items, their numbers, their versions and where they stand.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{Finding, Subject};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    group::working_group,
    meeting::basis::{self, Decision},
    patent,
    people::role,
    record::{DeliverableRefusal, MeetingRefusal, RecordRefusal, Refusal, misstated},
    rules,
    state::{
        CallStanding, Contribution, Decider, Deliverable, DeliverableKind, DeliverableRegister, DeliverableStanding,
        Meeting,
    },
    values::{Document, Label, Number, PACKAGE_MAX, Pid, Text, Title, document::manifest, fields::in_order},
};

pub mod call;
pub mod challenge;
pub mod determination;
pub mod extension;
mod notes;
pub mod objection;
pub mod position;
pub mod proposal;
pub mod publication;
pub mod reopening;
pub mod scope;
pub mod suspension;
pub mod task;

record_types! {
    /// Adopts a work item and gives it its number.
    WORK_ITEM_ADOPT "workitem.adopt" Group [[Chair]] WorkItemAdopt => adopt { is_work: true };
    /// Discontinues a work item.
    WORK_ITEM_DISCONTINUE "workitem.discontinue" Group [[Chair]] WorkItemDiscontinue => discontinue;
    /// Publishes a version of a deliverable.
    BASELINE_PUBLISH "baseline.publish" Group [[Editor]] BaselinePublish => publish { is_work: true, text: Some(PublishedText { number: Some("deliverable"), files: "documents" }) };
}

/// Body of `workitem.adopt`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct WorkItemAdopt {
    /// The number of the deliverable, such as `D1.1`: given once, and never again.
    #[schemars(example = &"D1.1")]
    pub number: Text<Label>,
    /// Its title.
    pub title: Text<Title>,
    /// Its kind.
    pub kind: DeliverableKind,
    /// The proposal that is adopted, such as `P1`.
    #[schemars(example = &"P1")]
    pub proposal: Option<Text<Label>>,
    /// The working group that does the work.
    #[schemars(example = &"WG1")]
    pub working_group: Option<Text<Label>>,
    /// Its first editors; more are appointed with `role.appoint`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(extend("x-usual" = true))]
    pub editors: Vec<Text<Pid>>,
    /// The group's decision, which is none on any content.
    pub decision: Decision,
}

/// Body of `workitem.discontinue`; the number stays taken.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct WorkItemDiscontinue {
    /// The deliverable.
    #[schemars(example = &"D1.1")]
    pub deliverable: Text<Label>,
    /// Why.
    pub reason: Discontinuation,
    /// The deliverable that takes up its content.
    #[schemars(example = &"D1.2")]
    pub successor: Option<Text<Label>>,
    /// The meetings that brought no contribution to it, if it is dormant.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(example = vec!["3", "4"])]
    pub idle_meetings: Vec<Text<Label>>,
    /// The group's decision.
    pub decision: Decision,
}

/// Body of `baseline.publish`: a version of a deliverable.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct BaselinePublish {
    /// The deliverable.
    #[schemars(example = &"D1.1")]
    pub deliverable: Text<Label>,
    /// The version: the current one and one; the first is 1.
    pub version: u32,
    /// Everything that belongs to it.
    pub documents: Vec<Document>,
    /// Whether it can be called.
    #[schemars(example = &"stable")]
    pub stability: Stability,
    /// The contributions that it takes in.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub taken: Vec<Text<Number>>,
    /// The contributions that it leaves out, with the reasons.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub left: Vec<LeftOut>,
}

/// A contribution that a version leaves out.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct LeftOut {
    /// The contribution.
    pub contribution: Text<Number>,
    /// The document that says why.
    pub reason: Document,
}

/// Why a work item is discontinued.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Discontinuation {
    /// Another deliverable takes it up.
    Merged,
    /// Nobody contributes to it (A.1 1.4.7).
    Dormant,
    /// It is not needed any more.
    Unneeded,
}

/// Whether a version can be called.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stability {
    /// Not yet.
    Draft,
    /// It can.
    Stable,
}

/// Rules R40, R54 and R64.
pub(crate) fn adopt(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: WorkItemAdopt = act.body()?;
    let register_subject = act.subject("deliverables")?;
    act.begin_in_group(&register_subject)?;
    let mut register = act.load::<DeliverableRegister>(&register_subject)?.unwrap_or_default();
    if register.numbers.contains(&body.number) {
        return Err(DeliverableRefusal::NumberTaken(body.number.0).into());
    }
    if DeliverableRegister::NUMBERS_MAX <= register.numbers.len() {
        return Err(RecordRefusal::Full(register_subject).into());
    }
    if let Some(working_group) = &body.working_group {
        working_group::given_work(act, &working_group.0)?;
    }
    basis::find_group_decision(act, &body.decision, &[Decider::Group, Decider::WorkingGroup])?;
    act.find(&rules::R54, Finding::Met, [("number", body.number.to_string().into())]);
    if let Some(before) = number_before(&body.number.0) {
        let result = if register.numbers.contains(&Text(before.clone())) { Finding::Met } else { Finding::Broken };
        act.find(&rules::R64, result, [("number_before", before.to_string().into())]);
    }
    for editor in &body.editors {
        role::add_editor(act, &body.number.0, editor)?;
    }
    let proposal = match &body.proposal {
        Some(proposal) => Some(proposal::adopt(act, &proposal.0, &body.number)?),
        None => None,
    };
    let (scope, target) = proposal.map_or((None, None), |proposal| (Some(proposal.scope), proposal.target));
    act.give_number(body.number.0.as_str());
    let subject = act.deliverable_subject(&body.number.0)?;
    register.numbers.insert(body.number);
    act.put(register_subject, register);
    act.put(
        subject,
        Deliverable {
            title: body.title,
            kind: body.kind,
            working_group: body.working_group,
            scope,
            target,
            standing: DeliverableStanding::Adopted,
            version: 0,
            text: None,
            calls: 0,
            call: None,
            objections: Vec::new(),
            interests: Vec::new(),
            waivers: Vec::new(),
            approval: None,
            determined: None,
            challenges: Vec::new(),
            reopens: None,
            information: Vec::new(),
            fixes: 0,
            publication: None,
            acknowledged: None,
            transmission: None,
            patents: Vec::new(),
            redactions: BTreeMap::new(),
            redacted: 0,
        },
    );
    Ok(())
}

/// The number before this one: `D3.2` for `D3.3`, none for `D3.1`.
fn number_before(number: &Label) -> Option<Label> {
    let text = number.as_str();
    let digits = text.trim_start_matches(|character: char| !character.is_ascii_digit());
    let last = digits.rsplit('.').next()?;
    let before = last.parse::<u32>().ok()?.checked_sub(1).filter(|before| 0 < *before)?;
    Label::parse(&format!("{}{before}", text.strip_suffix(last)?))
}

/// Rules R40 and R63.
pub(crate) fn discontinue(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: WorkItemDiscontinue = act.body()?;
    let subject = act.deliverable_subject(&body.deliverable.0)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    match deliverable.standing {
        DeliverableStanding::Adopted | DeliverableStanding::Drafting | DeliverableStanding::Stable => {}
        DeliverableStanding::Called
        | DeliverableStanding::Approved
        | DeliverableStanding::Transmitted
        | DeliverableStanding::Disposed
        | DeliverableStanding::Returned
        | DeliverableStanding::Discontinued => return Err(step(body.deliverable.0, &deliverable).into()),
    }
    if let Some(successor) = &body.successor {
        let successor = act.deliverable_subject(&successor.0)?;
        let taking_up = act.about::<Deliverable>(successor.clone())?.standing;
        if successor == subject || taking_up == DeliverableStanding::Discontinued {
            let problem = "is this item itself or one that was discontinued, and takes nothing up";
            return Err(misstated("successor", problem));
        }
    } else if body.reason == Discontinuation::Merged {
        return Err(misstated("successor", "is missing: what was it merged into?"));
    }
    basis::find_group_decision(act, &body.decision, &[Decider::Group])?;
    if body.reason == Discontinuation::Dormant {
        find_dormant(act, &body.idle_meetings)?;
    }
    deliverable.standing = DeliverableStanding::Discontinued;
    act.put(subject, deliverable);
    Ok(())
}

/// Rule R63.
fn find_dormant(act: &mut Act<'_>, idle_meetings: &[Text<Label>]) -> Result<(), Stop> {
    const NEEDED: usize = 2;
    let different: BTreeSet<_> = idle_meetings.iter().collect();
    if different.len() != idle_meetings.len() || 16 < different.len() {
        return Err(RecordRefusal::List { field: "idle_meetings" }.into());
    }
    for meeting in idle_meetings {
        act.about::<Meeting>(act.meeting_subject(&meeting.0)?)?;
    }
    let result = if NEEDED <= different.len() { Finding::Met } else { Finding::Broken };
    act.find(&rules::R63, result, [("idle_meetings", idle_meetings.len().into()), ("meetings_needed", NEEDED.into())]);
    Ok(())
}

/// Rule R101: a changed text ends the call on the old one.
pub(crate) fn publish(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: BaselinePublish = act.body()?;
    let number = body.deliverable.0;
    let subject = act.deliverable_subject(&number)?;
    let mut deliverable = act.require::<Deliverable>(&subject)?;
    if !(1..=PACKAGE_MAX).contains(&body.documents.len()) {
        return Err(RecordRefusal::List { field: "documents" }.into());
    }
    check_contributions(act, &body.taken, &body.left)?;
    if deliverable.version.checked_add(1) != Some(body.version) {
        let number = Number::parse(number.as_str()).ok_or(RecordRefusal::List { field: "deliverable" })?;
        return Err(MeetingRefusal::StaleRevision { number, current: deliverable.version, found: body.version }.into());
    }
    let manifest = manifest(&body.documents);
    let standing = match body.stability {
        Stability::Draft => DeliverableStanding::Drafting,
        Stability::Stable => DeliverableStanding::Stable,
    };
    match deliverable.standing {
        DeliverableStanding::Adopted
        | DeliverableStanding::Drafting
        | DeliverableStanding::Stable
        | DeliverableStanding::Returned => deliverable.standing = standing,
        DeliverableStanding::Called => {
            if deliverable.manifest() != Some(manifest) {
                abort_call(act, &mut deliverable);
                deliverable.standing = standing;
            }
        }
        DeliverableStanding::Approved
        | DeliverableStanding::Transmitted
        | DeliverableStanding::Disposed
        | DeliverableStanding::Discontinued => return Err(step(number, &deliverable).into()),
    }
    deliverable.version = body.version;
    take_in(act, &subject, &mut deliverable, (&number, &body.taken))?;
    deliverable.fixes = 0;
    deliverable.text = Some((Text(manifest), Text(act.id())));
    objection::reopen(act, &mut deliverable.objections, manifest);
    act.give_number(&format!("{number}v{}", body.version));
    act.put(subject, deliverable);
    Ok(())
}

fn check_contributions(act: &mut Act<'_>, taken: &[Text<Number>], left: &[LeftOut]) -> Result<(), Stop> {
    const MAX: usize = 64;
    if MAX < taken.len() || MAX < left.len() {
        return Err(RecordRefusal::List { field: "taken or left" }.into());
    }
    for number in taken.iter().chain(left.iter().map(|left| &left.contribution)) {
        act.about::<Contribution>(act.contribution_subject(&number.0)?)?;
    }
    Ok(())
}

/// The patents that are disclosed about a contribution are those of the text that takes it in, now and later (R71).
fn take_in(
    act: &mut Act<'_>,
    text: &Subject,
    deliverable: &mut Deliverable,
    (label, taken): (&Label, &[Text<Number>]),
) -> Result<(), Stop> {
    for number in taken {
        let subject = act.contribution_subject(&number.0)?;
        let mut contribution = act.require::<Contribution>(&subject)?;
        patent::take_over(text, deliverable, &contribution.patents)?;
        contribution.taken_into.insert(Text(label.clone()));
        if Contribution::TAKEN_MAX < contribution.taken_into.len() {
            return Err(RecordRefusal::Full(subject).into());
        }
        act.put(subject, contribution);
    }
    Ok(())
}

/// Takes the agreement away; the text stands, and the next call names the one that it reopens.
pub(crate) fn put_back(deliverable: &mut Deliverable) {
    deliverable.standing = DeliverableStanding::Stable;
    deliverable.approval = None;
    deliverable.determined = None;
    deliverable.reopens = deliverable.call.as_ref().map(|call| call.number.clone());
}

fn abort_call(act: &mut Act<'_>, deliverable: &mut Deliverable) {
    if let Some(call) = &mut deliverable.call {
        call.standing = CallStanding::Aborted;
        let number = call.number.to_string();
        act.find(&rules::R101, Finding::Noted, [(call::ABORTED, number.into())]);
    }
}

pub(crate) fn step(number: Label, deliverable: &Deliverable) -> Refusal {
    DeliverableRefusal::DeliverableStep { number, standing: deliverable.standing.as_str() }.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gap_shows_in_the_number_before() {
        check("D3.3", Some("D3.2"));
        check("D3.1", None);
        check("D10", Some("D9"));
        check("D", None);
        check("TR2", Some("TR1"));
        fn check(number: &str, before: Option<&str>) {
            let before = before.and_then(Label::parse);
            assert_eq!(number_before(&Label::parse(number).unwrap()), before, "{number}");
        }
    }
}
