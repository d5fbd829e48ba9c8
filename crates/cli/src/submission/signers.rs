//! The signers of a record: they follow from its type, the key, and the people who hold roles now.

use plenary_core::{Name, Object, Signer};
use plenary_procedure::{
    people::role::RoleName,
    record::{Capacity, RecordType, Signing},
    state::ChairSigning,
    values::{Edition, Pid, text::deliverable_of},
};
use plenary_rpc::{answer::Role, json::Time};
use serde_json::Value;

use crate::{
    args::values::{parse, parse_role},
    client::{keyfile::KeyFile, lookup, session::Session},
    problem::{KeyProblem, Problem},
    submission::identity::{self, as_signer},
};

/// A record that is to be signed.
#[derive(Debug)]
pub struct SigningRequest<'a> {
    /// Its type.
    pub record_type: RecordType,
    /// The group that it names.
    pub group: Option<&'a Name>,
    /// Its body.
    pub body: &'a Object,
    /// The signers that were named beside the first.
    pub others: Vec<(Capacity, Option<Name>)>,
}

/// Reads signers as they are typed: `vice-chair`, or `vice-chair=ID`.
pub fn others(typed: &[String]) -> Result<Vec<(Capacity, Option<Name>)>, Problem> {
    let read = |text: &String| {
        let (role, who) = text.split_once('=').map_or((text.as_str(), None), |(role, who)| (role, Some(who)));
        Ok((parse_role("--with", role)?, who.map(|who| parse("--with", who)).transpose()?))
    };
    typed.iter().map(read).collect()
}

/// The signers: the first set of the type's signers that the holder of `key` can begin.
///
/// Without a key nobody signs yet, and the first signer is found as the others are.
pub fn signers(
    request: &SigningRequest<'_>,
    key: Option<&KeyFile>,
    session: &Session<'_>,
) -> Result<Vec<Signer>, Problem> {
    let mut sets = sets(request, session)?;
    // The secretariat and the parent group are organisations too, and sign in their own role where that has a place.
    if let Some(key) = key.filter(|_| sets.iter().any(|set| set.first() == Some(&Capacity::Organization))) {
        let holder = identity::find(session, Capacity::Organization, key.public())?;
        let offices = [session.authorities("secretariat")?, session.authorities("parent")?].concat();
        if session.settings.who.is_none() && holder.is_some_and(|holder| offices.contains(&holder)) {
            sets.sort_by_key(|set| set.first() == Some(&Capacity::Organization));
        }
    }
    begun(request, &sets, key, session)?.ok_or_else(|| nobody(request, &sets, key, session))
}

/// The signers of a record of the group that has a command of its own, which `usual` sign as a rule.
///
/// Whoever cannot sign in that role signs in another one of the type that needs as many signatures: an acting chair,
/// a vice-chair, an organisation.
pub fn of_command(
    record_type: RecordType,
    usual: Signing,
    key: &KeyFile,
    session: &Session<'_>,
) -> Result<Vec<Signer>, Problem> {
    let request = SigningRequest { record_type, group: Some(session.group()?), body: &Object::new(), others: vec![] };
    let instead = record_type.signing_in(Edition::One).filter(|set| set.len() == usual.len() && *set != usual);
    let sets: Vec<Signing> = [usual].into_iter().chain(instead).collect();
    let (role, who) = (session.settings.role, session.settings.who.clone());
    if role.is_none()
        && who.is_none()
        && let Some(signers) = begun(&request, &sets, Some(key), session)?
    {
        return Ok(signers);
    }
    // What was named is not corrected, and of a role that somebody lacks the ledger says more than is known here.
    let role = role.or_else(|| usual.first().copied()).ok_or(Problem::Defect("a record is signed by nobody"))?;
    let who = match who {
        Some(who) => who,
        None => find(&request, role, key, session)?.ok_or_else(|| nobody(&request, &sets, Some(key), session))?,
    };
    complete(&request, usual, as_signer(role, who)?, session)
}

/// The signers of the first set that can be begun.
fn begun(
    request: &SigningRequest<'_>,
    sets: &[Signing],
    key: Option<&KeyFile>,
    session: &Session<'_>,
) -> Result<Option<Vec<Signer>>, Problem> {
    for set in sets {
        let Some(needed) = set.first().copied() else { continue };
        let first = match (&session.settings.who, key) {
            (Some(who), _) => named(request, needed, who, session)?,
            (None, Some(key)) => match find(request, needed, key, session)? {
                Some(who) => in_role(request, needed, who, session)?,
                None => None,
            },
            (None, None) => Some(given_or_only(request, needed, session)?),
        };
        if let Some(first) = first {
            return complete(request, set, first, session).map(Some);
        }
    }
    Ok(None)
}

/// Why no set can be begun: the ledger knows the key in no role at all, or in none of theirs.
fn nobody(request: &SigningRequest<'_>, sets: &[Signing], key: Option<&KeyFile>, session: &Session<'_>) -> Problem {
    let is_known = |key| identity::KINDS.iter().any(|kind| matches!(find(request, *kind, key, session), Ok(Some(_))));
    match key {
        Some(key) if session.settings.who.is_none() && !is_known(key) => identity::unknown(session, key.public()),
        Some(_) | None => KeyProblem::NoRole { record_type: request.record_type, signers: describe(sets) }.into(),
    }
}

/// The sets that begin with the role that was named, and hold the others that were.
fn sets(request: &SigningRequest<'_>, session: &Session<'_>) -> Result<Vec<Signing>, Problem> {
    // A set that a later edition has brought is for who names its signers.
    let edition = if request.others.is_empty() { Edition::One } else { Edition::NEWEST };
    let all: &[Signing] = &request.record_type.signing_in(edition).collect::<Vec<_>>();
    let begins = |set: &Signing| match (session.settings.role, set.first()) {
        (Some(role), Some(first)) => role.serves_as(*first),
        (None, Some(_)) => true,
        (_, None) => false,
    };
    let holds = |set: &Signing| request.others.iter().all(|(role, _)| set.iter().any(|needed| role.serves_as(*needed)));
    let mut sets: Vec<Signing> = all.iter().copied().filter(|set| begins(set) && holds(set)).collect();
    // Who names the others has named all of them: a spare that may be lost is not asked for besides.
    if !request.others.is_empty() {
        sets.sort_by_key(|set| set.contains(&Capacity::Spare));
    }
    if !sets.is_empty() {
        return Ok(sets);
    }
    Err(Problem::usage(
        format!("{} is not signed by these roles", request.record_type),
        format!("it is signed by {}: correct --as and --with", describe(all)),
    ))
}

/// Sets in words: `participant; or chair and secretariat`.
fn describe(sets: &[Signing]) -> String {
    let set = |set: &Signing| set.iter().map(|capacity| capacity.as_str()).collect::<Vec<_>>().join(" and ");
    sets.iter().map(set).collect::<Vec<_>>().join("; or ")
}

/// The person or organisation that was named, if such a one can sign in this role.
fn named(
    request: &SigningRequest<'_>,
    needed: Capacity,
    who: &Name,
    session: &Session<'_>,
) -> Result<Option<Signer>, Problem> {
    let is_person = Pid::parse(who.as_str()).is_some();
    if ![Capacity::NewKey, Capacity::Spare, Capacity::NewSpare].contains(&needed) && is_person != is_personal(needed) {
        return Ok(None);
    }
    let role = match session.settings.role {
        Some(role) => role,
        // An acting chair signs as such.
        None if needed == Capacity::Chair && role_holders(request, Capacity::ActingChair, session)?.contains(who) => {
            Capacity::ActingChair
        }
        None => needed,
    };
    Ok(Some(as_signer(role, who.clone())?))
}

/// The holder of the key, as such a role would name it.
fn find(
    request: &SigningRequest<'_>,
    needed: Capacity,
    key: &KeyFile,
    session: &Session<'_>,
) -> Result<Option<Name>, Problem> {
    // Only groups have participants.
    if is_personal(needed) && request.group.is_none() {
        return Ok(None);
    }
    identity::find(session, needed, key.public())
}

/// Somebody as a signer in this role, if they hold it now.
fn in_role(
    request: &SigningRequest<'_>,
    needed: Capacity,
    who: Name,
    session: &Session<'_>,
) -> Result<Option<Signer>, Problem> {
    if let Some(role) = session.settings.role {
        return Ok(Some(as_signer(role, who)?));
    }
    if appointed_role(needed).is_none() {
        return Ok(Some(as_signer(needed, who)?));
    }
    let roles = if needed == Capacity::Chair { vec![Capacity::Chair, Capacity::ActingChair] } else { vec![needed] };
    for role in roles {
        if role_holders(request, role, session)?.contains(&who) {
            return Ok(Some(as_signer(role, who)?));
        }
    }
    Ok(None)
}

/// The first signer and the others of the set.
fn complete(
    request: &SigningRequest<'_>,
    set: Signing,
    first: Signer,
    session: &Session<'_>,
) -> Result<Vec<Signer>, Problem> {
    let mut signers = vec![first];
    for needed in set.iter().skip(1) {
        signers.push(given_or_only(request, *needed, session)?);
    }
    add_several(request, &mut signers)?;
    add_chairs(request, &mut signers, session)?;
    Ok(signers)
}

/// Adds all who were named in the role in which several sign, such as the operators of a quorum.
fn add_several(request: &SigningRequest<'_>, signers: &mut Vec<Signer>) -> Result<(), Problem> {
    let several = request.others.iter().filter(|(role, _)| Some(*role) == request.record_type.about().several);
    for (role, who) in several {
        let signer = who.clone().map(|who| as_signer(*role, who)).transpose()?;
        let new = signer.filter(|signer| !signers.contains(signer));
        signers.extend(new);
    }
    Ok(())
}

/// Adds the missing co-chairs, where all of them sign.
fn add_chairs(request: &SigningRequest<'_>, signers: &mut Vec<Signer>, session: &Session<'_>) -> Result<(), Problem> {
    let is_chair = |signer: &Signer| signer.role.as_str() == Capacity::Chair.as_str();
    let Some(at) = signers.iter().rposition(is_chair) else { return Ok(()) };
    if request.group.is_none() || lookup::parameters(session)?.chairs != ChairSigning::All {
        return Ok(());
    }
    let signed: Vec<Name> = signers.iter().filter(|signer| is_chair(signer)).map(|signer| signer.who.clone()).collect();
    for who in role_holders(request, Capacity::Chair, session)?.into_iter().filter(|who| !signed.contains(who)) {
        signers.insert(at.saturating_add(1), as_signer(Capacity::Chair, who)?);
    }
    Ok(())
}

/// The signer that was named for this role, or else the only one who can sign in it.
fn given_or_only(request: &SigningRequest<'_>, needed: Capacity, session: &Session<'_>) -> Result<Signer, Problem> {
    match request.others.iter().find(|(role, _)| role.serves_as(needed)) {
        Some((role, Some(who))) => as_signer(*role, who.clone()),
        Some((role, None)) => only(request, *role, session),
        None => only(request, needed, session),
    }
}

/// The only one who can sign in this role.
fn only(request: &SigningRequest<'_>, needed: Capacity, session: &Session<'_>) -> Result<Signer, Problem> {
    if needed == Capacity::Chair
        && let [acting] = role_holders(request, Capacity::ActingChair, session)?.as_slice()
    {
        return as_signer(Capacity::ActingChair, acting.clone());
    }
    let found = candidates(request, needed, session)?;
    match found.as_slice() {
        [who] => as_signer(needed, who.clone()),
        [] => Err(Problem::usage(
            format!("nobody is found who signs {} as {needed}", request.record_type),
            format!("name them with --with {needed}=ID"),
        )),
        several => {
            let ids: Vec<&str> = several.iter().map(Name::as_str).collect();
            Err(Problem::usage(
                format!("several can sign {} as {needed}: {}", request.record_type, ids.join(", ")),
                format!("name one with --with {needed}=ID"),
            ))
        }
    }
}

/// Everybody who can sign in this role.
fn candidates(request: &SigningRequest<'_>, needed: Capacity, session: &Session<'_>) -> Result<Vec<Name>, Problem> {
    let field = |name: &str| request.body.get(name).and_then(Value::as_str).and_then(Name::parse);
    if needed == Capacity::Parent || needed == Capacity::Secretariat {
        return identity::authorities(session, needed, request.group);
    }
    if appointed_role(needed).is_some() {
        let is_open = is_scoped(needed) && scope(request, needed).is_none();
        return if is_open { Ok(Vec::new()) } else { role_holders(request, needed, session) };
    }
    if let Some(who) = NAMING.iter().filter(|(role, _)| *role == needed).find_map(|(_, name)| field(name)) {
        return Ok(vec![who]);
    }
    match field("who").filter(|_| needed == Capacity::Organization && request.group.is_some()) {
        Some(who) => identity::organization_of(session, &who),
        None => Ok(Vec::new()),
    }
}

/// The fields of bodies that name the signer in a role.
const NAMING: [(Capacity, &str); 8] = [
    (Capacity::NewParent, "to"),
    (Capacity::NewKey, "pid"),
    (Capacity::NewKey, "who"),
    (Capacity::OtherKey, "who"),
    (Capacity::Spare, "who"),
    (Capacity::NewSpare, "who"),
    (Capacity::Participant, "participant"),
    (Capacity::Organization, "organization"),
];

/// The office of this name, if somebody is appointed to it.
fn appointed_role(capacity: Capacity) -> Option<RoleName> {
    serde_json::from_value(capacity.as_str().into()).ok()
}

fn is_personal(capacity: Capacity) -> bool {
    capacity == Capacity::Participant || appointed_role(capacity).is_some()
}

/// The fields of bodies that name what an office is for; of a number such as `D1.1-C2` the deliverable.
const SCOPES: [(Capacity, &str); 5] = [
    (Capacity::Editor, "deliverable"),
    (Capacity::Editor, "call"),
    (Capacity::Editor, "objection"),
    (Capacity::WorkingGroupLead, "working_group"),
    (Capacity::Delegate, "organization"),
];

fn is_scoped(capacity: Capacity) -> bool {
    SCOPES.iter().any(|(role, _)| *role == capacity)
}

fn scope<'a>(request: &SigningRequest<'a>, capacity: Capacity) -> Option<&'a str> {
    let field = |name: &str| request.body.get(name).and_then(Value::as_str);
    let named = SCOPES.iter().filter(|(role, _)| *role == capacity).find_map(|(_, name)| field(name))?;
    Some(if capacity == Capacity::Editor { deliverable_of(named) } else { named })
}

/// The holders of a role now. If the body does not say what the role is for, all who hold such a one: the ledger finds
/// out which of them it takes.
fn role_holders(request: &SigningRequest<'_>, capacity: Capacity, session: &Session<'_>) -> Result<Vec<Name>, Problem> {
    if request.group.is_none() || appointed_role(capacity).is_none() {
        return Ok(Vec::new());
    }
    let name = if capacity == Capacity::WorkingGroupLead { "wg-lead" } else { capacity.as_str() };
    let is_it = |role: &str| match (role.split_once('/'), scope(request, capacity)) {
        (Some((appointed_role, of)), Some(scope)) => appointed_role == name && of == scope,
        (Some((appointed_role, _)), None) => appointed_role == name,
        (None, _) => role == name,
    };
    Ok(holders(&roles(session)?, is_it, session))
}

/// All roles of the group, each with its present and past holders.
pub fn roles(session: &Session<'_>) -> Result<Vec<Role>, Problem> {
    let group = session.group()?;
    Ok(session.remote.all(async |client, part| client.roles(group, part).await)?.items)
}

/// The present holders of the roles that `is_it` picks by name, such as `chair` or `editor/D1.1`.
pub fn holders(roles: &[Role], is_it: impl Fn(&str) -> bool, session: &Session<'_>) -> Vec<Name> {
    let now = Time(session.machine.now());
    let holders = roles.iter().filter(|role| is_it(&role.role)).flat_map(|role| &role.holders);
    let mut names = Vec::new();
    for name in holders.filter(|holder| holder.is_in_office(now)).filter_map(|it| Name::parse(&it.participant)) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}
