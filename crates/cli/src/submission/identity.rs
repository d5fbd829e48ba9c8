//! The holder of a key, as the ledger knows them.

use plenary_core::{MemberKey, Name, Signer};
use plenary_procedure::record::Capacity;
use plenary_rpc::answer::{Organization, Participant};

use crate::{
    client::session::Session,
    problem::{KeyProblem, Problem},
};

/// As what the ledger can know the holder of a key.
pub const KINDS: [Capacity; 4] =
    [Capacity::Participant, Capacity::Secretariat, Capacity::Parent, Capacity::Organization];

/// A signer in a role.
pub fn as_signer(capacity: Capacity, who: Name) -> Result<Signer, Problem> {
    let role = Name::parse(capacity.as_str()).ok_or(Problem::Defect("a role's word is no name"))?;
    Ok(Signer { role, who })
}

/// The secretariat or the parent of a group, or those that the genesis line names.
pub fn authorities(session: &Session<'_>, capacity: Capacity, group: Option<&Name>) -> Result<Vec<Name>, Problem> {
    let founded = match group {
        Some(group) => session.remote.ask(async |client| client.group(Some(group)).await),
        None => return session.authorities(capacity.as_str()),
    };
    match founded {
        Ok(group) if capacity == Capacity::Parent => Ok(Name::parse(&group.parent).into_iter().collect()),
        Ok(group) => Ok(Name::parse(&group.secretariat).into_iter().collect()),
        // The group is only to be founded.
        Err(problem) if problem.is_refusal("no_such_group") => session.authorities(capacity.as_str()),
        Err(problem) => Err(problem),
    }
}

/// The organisation that a participant belongs to.
pub fn organization_of(session: &Session<'_>, who: &Name) -> Result<Vec<Name>, Problem> {
    let id = session.id(who.as_str())?;
    let participant = session.remote.ask(async |client| client.noun::<Participant>(&id).await)?;
    Ok(participant.organization.as_deref().and_then(Name::parse).into_iter().collect())
}

/// The problem that nobody is known to hold a key.
pub fn unknown(session: &Session<'_>, key: &MemberKey) -> Problem {
    let group = session.group().map_or_else(|_| "the ledger".to_owned(), ToString::to_string);
    KeyProblem::UnknownHolder { group, fingerprint: key.fingerprint() }.into()
}

/// The holder of the key, named as a signer in this role; whether they hold the role is not checked.
///
/// The genesis line names the authorities' keys, and the group's list those of participants.
pub fn find(session: &Session<'_>, capacity: Capacity, key: &MemberKey) -> Result<Option<Name>, Problem> {
    match capacity {
        Capacity::Parent | Capacity::Secretariat => authority(session, capacity, key),
        Capacity::NewParent => authority(session, Capacity::Parent, key),
        Capacity::Organization | Capacity::Operator => organization(session, key, |_| true),
        // A node signs so by itself.
        Capacity::Validator => Ok(None),
        // The record's body says whose it is.
        Capacity::Spare | Capacity::NewSpare => Ok(None),
        Capacity::Chair
        | Capacity::ActingChair
        | Capacity::ViceChair
        | Capacity::WorkingGroupLead
        | Capacity::Editor
        | Capacity::Participant
        | Capacity::Delegate
        | Capacity::PrivacyOfficer
        | Capacity::OtherKey
        | Capacity::NewKey => participant(session, key),
    }
}

/// The parent group or the secretariat whose key this is: by the genesis line, or since it has replaced that one.
fn authority(session: &Session<'_>, standing: Capacity, key: &MemberKey) -> Result<Option<Name>, Problem> {
    match session.authority(standing.as_str(), key)? {
        Some(who) => Ok(Some(who)),
        None => organization(session, key, |it| it.standing.iter().any(|role| role == standing.as_str())),
    }
}

/// The organisation whose key this is, or was: of one that has ended the ledger says more than that it is unknown.
fn organization(
    session: &Session<'_>,
    key: &MemberKey,
    is_meant: impl Fn(&Organization) -> bool,
) -> Result<Option<Name>, Problem> {
    let all = session.remote.all(async |client, part| client.nouns::<Organization>(None, part).await)?;
    let key = key.to_string();
    let holder = all.items.iter().find(|it| is_meant(it) && it.keys.iter().any(|line| line.key == key));
    Ok(holder.and_then(|organization| Name::parse(&organization.id)))
}

/// The participant for whom the key is in force.
fn participant(session: &Session<'_>, key: &MemberKey) -> Result<Option<Name>, Problem> {
    let group = session.group()?;
    let page = session.remote.all(async |client, part| client.nouns::<Participant>(Some(group), part).await)?;
    let key = key.to_string();
    let holds =
        |participant: &&Participant| participant.keys.iter().any(|line| line.key == key && line.until.is_none());
    Ok(page.items.iter().find(holds).and_then(|participant| Name::parse(&participant.id)))
}
