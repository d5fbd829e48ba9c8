//! Roles: who is chair, vice-chair, editor or delegate, from when until when.

use plenary_core::{entry::Finding, record::Name, time::Moment};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    act::{Act, Stop, definition::record_types},
    group::working_group,
    meeting::basis::{Decision, find_basis, find_group_decision},
    people::presence,
    record::{
        capacity::Capacity,
        refusal::{Refusal, group::GroupRefusal, record::RecordRefusal},
    },
    rules,
    state::{
        deliverable::Deliverable,
        group::Appointer,
        meeting::Meeting,
        people::{Basis, Decider, Duties, Holder, Organization, Participant, Role},
    },
    values::{
        Edition,
        text::{Label, Number, Pid, Text},
    },
};

record_types! {
    /// Appoints somebody to a role.
    ROLE_APPOINT "role.appoint" Group [[Chair] [Parent] [Secretariat] [Organization]] RoleAppoint => appoint { is_work: true };
    /// Makes somebody acting chair.
    ROLE_ACT "role.act" Group [[Chair] [ViceChair Secretariat] [Parent]] RoleAct => act_as_chair;
    /// Ends somebody's role.
    ROLE_END "role.end" Group [[Chair] [Parent] [Participant] [Secretariat] [Organization]] RoleEnd => end;
}

/// Body of `role.appoint`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RoleAppoint {
    /// The role.
    pub role: RoleName,
    /// Whom: a participant.
    pub who: Text<Pid>,
    /// The deliverable of an editor, the working group of its lead, the organisation of a delegate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(example = &"D1.1")]
    pub scope: Option<Text<Number>>,
    /// Whether that is a member of ITU; vice-chairs need not be (circular 4).
    pub membership: Membership,
    /// The decision.
    pub decision: Decision,
    /// From when on, by ledger time.
    pub from: Text<Moment>,
    /// The first moment after it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(example = &"2020-10-01T12:00:00Z")]
    pub until: Option<Text<Moment>>,
}

/// Body of `role.act`: makes somebody acting chair for a stated time.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RoleAct {
    /// Whom: a participant, by the rules a vice-chair.
    pub who: Text<Pid>,
    /// From when on, by ledger time.
    pub from: Text<Moment>,
    /// The first moment after it; always stated.
    #[schemars(example = &"2019-12-01T12:00:00Z")]
    pub until: Text<Moment>,
    /// Why.
    #[schemars(example = &"unable")]
    pub reason: Absence,
}

/// Body of `role.end`.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RoleEnd {
    /// The role.
    pub role: RoleName,
    /// Whose.
    pub who: Text<Pid>,
    /// As in the appointment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(example = &"D1.1")]
    pub scope: Option<Text<Number>>,
    /// Why.
    pub reason: Absence,
    /// The decision of the group, without which the chair ends no vice-chair's role.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decision: Option<Decision>,
}

/// A role that somebody is appointed to.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoleName {
    /// The chair; more than one are co-chairs, who sign as the rule set says (R17).
    Chair,
    /// A vice-chair.
    ViceChair,
    /// Who stands in for the chair; by `role.act` alone.
    ActingChair,
    /// The lead of a working group.
    WorkingGroupLead,
    /// An editor of a deliverable.
    Editor,
    /// Who speaks for an organisation.
    Delegate,
    /// Who answers to people for their data, and asks for erasure in their name.
    PrivacyOfficer,
}

/// Whether somebody belongs to ITU's membership.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Membership {
    /// A member.
    Member,
    /// Not a member, which is no ground against an appointment.
    NonMember,
}

/// Why a role ends or is taken over.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Absence {
    /// Its holder resigned.
    Resigned,
    /// Its holder cannot attend.
    Unable,
    /// Its holder has an interest in the matter.
    Interest,
    /// Its holder changed the employer.
    Affiliation,
    /// Its term is over, or somebody else was appointed.
    Term,
}

impl Basis {
    /// Refuses what is no agreement of the group, which alone approves a text (ToR 2.12).
    pub(crate) const fn check_agreement(self) -> Result<(), RecordRefusal> {
        match self {
            Self::Unanimity | Self::Unopposed | Self::Consensus => Ok(()),
            Self::Chair | Self::Procedural => {
                let problem = "is no agreement of the group: a text needs unanimity, unopposed or consensus";
                Err(RecordRefusal::Field { field: "level", problem })
            }
            Self::Vote => Err(RecordRefusal::Counted),
        }
    }
}

pub(crate) fn lead_path(working_group: &Label) -> String {
    format!("role/wg-lead/{working_group}")
}

/// The subject of the role within the group.
pub(crate) const PRIVACY_OFFICER: &str = "role/privacy-officer";

/// Whether somebody chairs the group, or acts as chair, at ledger time.
pub(crate) fn is_chaired(act: &mut Act<'_>) -> Result<bool, Stop> {
    for path in ["role/chair", "role/acting-chair"] {
        let subject = act.subject(path)?;
        if act.load::<Role>(&subject)?.unwrap_or_default().held_at(act.time()).next().is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(crate) fn editor_path(deliverable: &Label) -> String {
    format!("role/editor/{deliverable}")
}

fn path(role: RoleName, scope: Option<&Text<Number>>) -> Result<String, Refusal> {
    let problem = match (role, scope) {
        (RoleName::Chair, None) => return Ok("role/chair".to_owned()),
        (RoleName::ViceChair, None) => return Ok("role/vice-chair".to_owned()),
        (RoleName::ActingChair, None) => return Ok("role/acting-chair".to_owned()),
        (RoleName::WorkingGroupLead, Some(scope)) => return Ok(format!("role/wg-lead/{scope}")),
        (RoleName::Editor, Some(scope)) => return Ok(format!("role/editor/{scope}")),
        (RoleName::Delegate, Some(scope)) => return Ok(format!("role/delegate/{scope}")),
        (RoleName::PrivacyOfficer, None) => return Ok(PRIVACY_OFFICER.to_owned()),
        (RoleName::Chair | RoleName::ViceChair | RoleName::ActingChair | RoleName::PrivacyOfficer, Some(_)) => {
            "belongs to no role of the group"
        }
        (RoleName::WorkingGroupLead | RoleName::Editor | RoleName::Delegate, None) => "is missing for this role",
    };
    Err(RecordRefusal::Field { field: "scope", problem }.into())
}

/// Rules R10, R11 and R40.
pub(crate) fn appoint(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: RoleAppoint = act.body()?;
    let path = path(body.role, body.scope.as_ref())?;
    let participant = act.participant(&body.who.0)?;
    check_scope(act, &body, &participant)?;
    check_appointer(act, &body)?;
    if body.role == RoleName::ViceChair && act.signed_as(Capacity::Parent).is_none() {
        find_group_decision(act, &body.decision, &[Decider::Group])?;
    } else {
        find_basis(act, &body.decision)?;
    }
    if body.until.is_some_and(|until| until <= body.from) {
        return Err(GroupRefusal::Order { earlier: "from", later: "until" }.into());
    }
    let by_parent = act.signed_as(Capacity::Parent).is_some();
    add(act, &path, Holder { who: body.who, from: body.from, until: body.until, by_parent })
}

fn add(act: &mut Act<'_>, path: &str, holder: Holder) -> Result<(), Stop> {
    presence::check_present(act, &holder.who.0)?;
    let subject = act.subject(path)?;
    let mut role = act.load::<Role>(&subject)?.unwrap_or_default();
    if role.is_held_by(&holder.who.0, holder.from.0) {
        return Err(RecordRefusal::AlreadyRecorded(subject).into());
    }
    if Role::HOLDERS_MAX <= role.holders.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    let who = holder.who.clone();
    role.holders.push(holder);
    act.put(subject, role);
    add_duty(act, &who.0, path)
}

/// Remembers that `pid` was appointed to the role at `path`.
///
/// The first appointment joins the participant's chain: whoever holds that one sees whether the roles were left out.
fn add_duty(act: &mut Act<'_>, pid: &Pid, path: &str) -> Result<(), Stop> {
    let subject = act.subject(&format!("participant/{pid}/roles"))?;
    let duties = act.load::<Duties>(&subject)?;
    if duties.is_none() {
        let participant = act.participant_subject(pid)?;
        act.join(participant)?;
    }
    let mut duties = duties.unwrap_or_default();
    if duties.paths.iter().any(|known| known == path) {
        return Ok(());
    }
    if Duties::MAX <= duties.paths.len() {
        return Err(RecordRefusal::Full(subject).into());
    }
    duties.paths.push(path.to_owned());
    act.put(subject, duties);
    Ok(())
}

fn duties(act: &mut Act<'_>, pid: &Pid) -> Result<Duties, Stop> {
    let subject = act.subject(&format!("participant/{pid}/roles"))?;
    Ok(act.load::<Duties>(&subject)?.unwrap_or_default())
}

fn name_of(path: &str) -> &str {
    path.trim_prefix("role/")
}

/// The roles that `pid` holds at ledger time, such as `chair` or `editor/D1.1`.
pub(crate) fn held_by(act: &mut Act<'_>, pid: &Pid) -> Result<Vec<String>, Stop> {
    let (now, mut held) = (act.time(), Vec::new());
    for path in duties(act, pid)?.paths {
        let subject = act.subject(&path)?;
        if act.load::<Role>(&subject)?.is_some_and(|role| role.is_held_by(pid, now)) {
            held.push(name_of(&path).to_owned());
        }
    }
    Ok(held)
}

/// Whether `pid` is chair, acting chair or vice-chair, or is appointed to be.
pub(crate) fn leads(act: &mut Act<'_>, pid: &Pid) -> Result<bool, Stop> {
    let now = act.time();
    for path in ["role/chair", "role/acting-chair", "role/vice-chair"] {
        let subject = act.subject(path)?;
        let role = act.load::<Role>(&subject)?.unwrap_or_default();
        if role.holders.iter().any(|holder| holder.is_to_serve(pid, now)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Ends what `pid` holds of the role at `path`; whether there was anything to end.
pub(crate) fn end_holding(act: &mut Act<'_>, pid: &Pid, path: &str) -> Result<bool, Stop> {
    let subject = act.subject(path)?;
    let now = act.time();
    let mut role = act.load::<Role>(&subject)?.unwrap_or_default();
    let mut is_held = false;
    for holder in role.holders.iter_mut().filter(|holder| holder.is_to_serve(pid, now)) {
        // An appointment that has not begun ends where it would begin.
        holder.until = Some(Text(now.max(holder.from.0)));
        is_held = true;
    }
    if is_held {
        act.put(subject, role);
    }
    Ok(is_held)
}

/// Ends whatever `pid` holds or is to hold; the roles, such as `chair`.
pub(crate) fn end_all(act: &mut Act<'_>, pid: &Pid) -> Result<Vec<String>, Stop> {
    let mut ended = Vec::new();
    for path in duties(act, pid)?.paths {
        if end_holding(act, pid, &path)? {
            ended.push(name_of(&path).to_owned());
        }
    }
    Ok(ended)
}

/// Makes the editors of a new work item.
pub(crate) fn add_editor(act: &mut Act<'_>, deliverable: &Label, who: &Text<Pid>) -> Result<(), Stop> {
    act.participant(&who.0)?;
    let from = Text(act.time());
    add(act, &editor_path(deliverable), Holder { who: who.clone(), from, until: None, by_parent: false })
}

fn check_scope(act: &mut Act<'_>, body: &RoleAppoint, participant: &Participant) -> Result<(), Stop> {
    let Some(scope) = &body.scope else {
        return Ok(());
    };
    let unknown =
        || Stop::from(RecordRefusal::Field { field: "scope", problem: "is not of the form that this role has" });
    match body.role {
        RoleName::Editor => {
            let subject = act.deliverable_subject(&Label::parse(scope.0.as_str()).ok_or_else(unknown)?)?;
            act.about::<Deliverable>(subject).map(|_| ())
        }
        RoleName::WorkingGroupLead => {
            let working_group = Label::parse(scope.0.as_str()).ok_or_else(unknown)?;
            working_group::given_work(act, &working_group)
        }
        RoleName::Delegate => {
            let organization = Name::parse(scope.0.as_str()).ok_or_else(unknown)?;
            if participant.organization.as_ref().map(|organization| &organization.0) != Some(&organization) {
                let problem = "is not the organisation that the participant is enrolled with";
                return Err(RecordRefusal::Field { field: "scope", problem }.into());
            }
            let subject = act.organization_subject(&organization)?;
            act.require::<Organization>(&subject).map(|_| ())
        }
        RoleName::Chair | RoleName::ViceChair | RoleName::ActingChair | RoleName::PrivacyOfficer => Ok(()),
    }
}

fn check_appointer(act: &mut Act<'_>, body: &RoleAppoint) -> Result<(), Stop> {
    let has = |act: &Act<'_>, capacity| act.signed_as(capacity).is_some();
    let refuse = |role, by| Err(GroupRefusal::OtherAppointer { role, by }.into());
    match body.role {
        RoleName::Chair => {
            if !has(act, Capacity::Parent) {
                return Err(GroupRefusal::NeedsParent.into());
            }
            act.find(&rules::R10, Finding::Met, [("decided_by", "parent".into())]);
            Ok(())
        }
        RoleName::ActingChair => refuse("an acting chair", "a record role.act, with its last day"),
        // A vice-chair may come to act as chair, and the secretariat countersigns what the chair determines.
        RoleName::ViceChair if !has(act, Capacity::Chair) && !has(act, Capacity::Parent) => {
            refuse("a vice-chair", "the group or its parent")
        }
        RoleName::ViceChair => find_vice_chair(act, body),
        RoleName::Editor | RoleName::WorkingGroupLead if !has(act, Capacity::Chair) => {
            refuse("an editor or lead", "the chair")
        }
        RoleName::Editor | RoleName::WorkingGroupLead => Ok(()),
        RoleName::PrivacyOfficer if has(act, Capacity::Secretariat) || has(act, Capacity::Parent) => Ok(()),
        RoleName::PrivacyOfficer => refuse("a privacy officer", "the secretariat, which keeps the list"),
        RoleName::Delegate => {
            let actor = act.actor()?;
            let is_own = body.scope.as_ref().is_some_and(|scope| scope.0.as_str() == actor.who.as_str());
            if has(act, Capacity::Secretariat) || (has(act, Capacity::Organization) && is_own) {
                return Ok(());
            }
            refuse("a delegate", "the organisation, or the secretariat for it")
        }
    }
}

/// Rule R11: by the group at its first meeting, or by the parent, as the rule set says.
fn find_vice_chair(act: &mut Act<'_>, body: &RoleAppoint) -> Result<(), Stop> {
    let appointer = act.parameters()?.vice_chairs;
    let by_parent = act.signed_as(Capacity::Parent).is_some();
    let begins = act.group()?.lifetime.as_ref().map(|lifetime| lifetime.begins);
    let at_first = match &body.decision.meeting {
        Some(meeting) => {
            let subject = act.meeting_subject(&meeting.0)?;
            let meeting = act.require::<Meeting>(&subject)?;
            Some(meeting.starts.date) == begins && (meeting.is_of_group() || !act.since(Edition::Two))
        }
        None => false,
    };
    let (result, needed) = match (appointer, by_parent) {
        (Appointer::Parent, true) => (Finding::Met, "parent"),
        (Appointer::Parent, false) => (Finding::Broken, "parent"),
        (Appointer::FirstMeeting, true) => (Finding::Waived, "first meeting"),
        (Appointer::FirstMeeting, false) if at_first => (Finding::Met, "first meeting"),
        (Appointer::FirstMeeting, false) => (Finding::Broken, "first meeting"),
    };
    let meeting = body.decision.meeting.as_ref().map_or_else(|| "none".to_owned(), ToString::to_string);
    let membership = match body.membership {
        Membership::Member => "member",
        Membership::NonMember => "non-member",
    };
    act.find(
        &rules::R11,
        result,
        [("appointer", needed.into()), ("meeting", meeting.into()), ("membership", membership.into())],
    );
    Ok(())
}

/// Rule R12.
pub(crate) fn act_as_chair(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: RoleAct = act.body()?;
    if body.until <= body.from || body.until.0 <= act.time() {
        return Err(GroupRefusal::Order { earlier: "from and ledger time", later: "until" }.into());
    }
    if act.signatories().iter().any(|signatory| signatory.capacity == Capacity::ActingChair) {
        let by = "the chair, a vice-chair with the secretariat, or the parent group";
        return Err(GroupRefusal::OtherAppointer { role: "an acting chair", by }.into());
    }
    act.participant(&body.who.0)?;
    let vice_chairs = act.subject("role/vice-chair")?;
    let vice_chairs = act.load::<Role>(&vice_chairs)?.unwrap_or_default();
    let is_vice_chair = vice_chairs.is_held_by(&body.who.0, act.time());
    let (result, role) = if is_vice_chair { (Finding::Met, "vice-chair") } else { (Finding::Broken, "participant") };
    act.find(&rules::R12, result, [("is", role.into()), ("until", body.until.to_string().into())]);
    let by_parent = act.signed_as(Capacity::Parent).is_some();
    let holder = Holder { who: body.who, from: body.from, until: Some(body.until), by_parent };
    add(act, "role/acting-chair", holder)
}

/// Who edits a deliverable or leads a working group no more is part of its history.
fn join_scope(act: &mut Act<'_>, body: &RoleEnd) -> Result<(), Stop> {
    let Some(label) = body.scope.as_ref().and_then(|scope| Label::parse(scope.0.as_str())) else {
        return Ok(());
    };
    let subject = match body.role {
        RoleName::Editor => act.deliverable_subject(&label)?,
        RoleName::WorkingGroupLead => act.working_group_subject(&label)?,
        RoleName::Chair
        | RoleName::ViceChair
        | RoleName::ActingChair
        | RoleName::Delegate
        | RoleName::PrivacyOfficer => return Ok(()),
    };
    act.join(subject)
}

/// Whom the parent group appointed it dismisses itself; of other vice-chairs the group decides, as it did before (R11).
fn check_chair_ends(act: &mut Act<'_>, body: &RoleEnd, role: &Role) -> Result<(), Stop> {
    if role.held_at(act.time()).any(|holder| holder.who == body.who && holder.by_parent) {
        return Err(GroupRefusal::OtherAppointer { role: "this holder", by: "the parent group" }.into());
    }
    match (body.role, &body.decision) {
        (RoleName::ViceChair, Some(decision)) => find_group_decision(act, decision, &[Decider::Group]),
        (RoleName::ViceChair, None) => Err(RecordRefusal::Field { field: "decision", problem: "is missing" }.into()),
        (_, _) => Ok(()),
    }
}

/// Rule R14.
pub(crate) fn end(act: &mut Act<'_>) -> Result<(), Stop> {
    let body: RoleEnd = act.body()?;
    let path = path(body.role, body.scope.as_ref())?;
    let actor = act.actor()?;
    let is_own = actor.who == *body.who.0.as_name();
    let may_end = match actor.capacity {
        Capacity::Parent => true,
        Capacity::Chair | Capacity::ActingChair => match body.role {
            RoleName::Chair => is_own,
            // An organisation speaks by its delegate, and people are answered by who is not the chair's choice.
            RoleName::Delegate | RoleName::PrivacyOfficer => false,
            RoleName::ViceChair | RoleName::ActingChair | RoleName::WorkingGroupLead | RoleName::Editor => true,
        },
        Capacity::Secretariat => matches!(body.role, RoleName::Delegate | RoleName::PrivacyOfficer),
        Capacity::Organization => body.scope.as_ref().is_some_and(|scope| scope.0.as_str() == actor.who.as_str()),
        Capacity::Participant => is_own,
        Capacity::NewParent
        | Capacity::ViceChair
        | Capacity::WorkingGroupLead
        | Capacity::Editor
        | Capacity::Delegate
        | Capacity::PrivacyOfficer
        | Capacity::OtherKey
        | Capacity::NewKey
        | Capacity::Spare
        | Capacity::NewSpare
        | Capacity::Operator
        | Capacity::Validator => false,
    };
    if !may_end {
        return Err(RecordRefusal::NotYours { who: actor.who }.into());
    }
    let subject = act.subject(&path)?;
    let role = act.require::<Role>(&subject)?;
    if !is_own && matches!(actor.capacity, Capacity::Chair | Capacity::ActingChair) {
        check_chair_ends(act, &body, &role)?;
    }
    if !end_holding(act, &body.who.0, &path)? {
        return Err(RecordRefusal::Field { field: "who", problem: "does not hold that role" }.into());
    }
    join_scope(act, &body)?;
    if matches!(body.role, RoleName::Chair | RoleName::ActingChair) {
        let (result, chaired) = if is_chaired(act)? { (Finding::Met, "yes") } else { (Finding::Broken, "no") };
        act.find(&rules::R14, result, [("chaired", chaired.into())]);
    }
    Ok(())
}
