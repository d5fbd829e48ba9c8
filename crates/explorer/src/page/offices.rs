//! Who holds which office of a group today, and so what a visitor may sign.

use plenary_procedure::{
    record::{Capacity, RecordType},
    state::Organization,
};
use plenary_rpc::{
    answer::{Group, Role},
    challenge::Requester,
    json::Time,
    reader::Reader,
};

use crate::page::{Link, Paths, wording};

/// The offices of a group; none are known where nobody has signed in.
#[derive(Clone, Default)]
pub(crate) struct Offices {
    /// Each office, what it is for, and who holds it.
    held: Vec<(Capacity, String, String)>,
    visitor: Option<String>,
}

impl Offices {
    pub(crate) fn of(member: &Requester, reader: Reader<'_>, group: Option<&Group>, roles: Vec<Role>) -> Self {
        let (who, now) = (member.who.as_str(), Time(reader.view().now()));
        let whole = |capacity, who: &str| (capacity, String::new(), who.to_owned());
        let mut held = match &member.group {
            None => vec![whole(Capacity::Organization, who)],
            Some(own) if group.is_some_and(|group| group.id == own.as_str()) => vec![whole(Capacity::Participant, who)],
            Some(_) => return Self::default(),
        };
        if let Some(group) = group {
            held.extend([whole(Capacity::Secretariat, &group.secretariat), whole(Capacity::Parent, &group.parent)]);
        } else if let Ok(Some(own)) = reader.state::<Organization>(&format!("organization/{who}")) {
            held.extend(own.standing.iter().filter_map(|role| Some(whole(Capacity::parse(role.0.as_str())?, who))));
        }
        for Role { role, holders } in roles {
            let (word, scope) = role.split_once('/').unwrap_or((&role, ""));
            let Some(capacity) = Capacity::parse(&word.replace("wg-", "working-group-")) else { continue };
            held.extend(
                holders
                    .into_iter()
                    .filter(|it| it.is_in_office(now))
                    .map(|it| (capacity, scope.to_owned(), it.participant)),
            );
        }
        Self { held, visitor: Some(who.to_owned()) }
    }

    /// Who can sign where `needed` is asked for, and as what.
    pub(crate) fn holders(&self, needed: Capacity) -> impl Iterator<Item = (Capacity, &str)> {
        self.held.iter().filter(move |(it, ..)| it.serves_as(needed)).map(|(it, _, who)| (*it, who.as_str()))
    }

    /// As what the visitor signs where `needed` is asked for.
    pub(crate) fn own(&self, needed: Capacity) -> Option<Capacity> {
        self.holders(needed).find(|(_, who)| self.is(who)).map(|(capacity, _)| capacity)
    }

    /// The visitor's pid, or their organisation's id.
    pub(crate) fn who(&self) -> Option<&str> {
        self.visitor.as_deref()
    }

    /// Whether this is the visitor.
    pub(crate) fn is(&self, who: &str) -> bool {
        self.visitor.as_deref() == Some(who)
    }

    /// Whether the visitor holds an office for this, such as the editor's for a deliverable.
    pub(crate) fn holds(&self, capacity: Capacity, scope: &str) -> bool {
        self.held.iter().any(|(it, of, who)| it.serves_as(capacity) && of == scope && self.is(who))
    }

    /// Whether the visitor can be the first to sign such a record.
    pub(crate) fn may_begin(&self, act: RecordType) -> bool {
        act.signing().iter().filter_map(|set| set.first()).any(|first| self.own(*first).is_some())
    }

    /// The ways to those of these acts that the visitor may begin, with what `query` fills in.
    pub(crate) fn links(&self, paths: &Paths, acts: &[RecordType], query: &str) -> Vec<Link> {
        let path = |act| format!("{}?{query}", paths.to("acts", act)).trim_end_matches('?').to_owned();
        acts.iter()
            .filter(|act| self.may_begin(**act))
            .map(|act| Link { label: wording::verb(*act).to_owned(), path: path(*act) })
            .collect()
    }
}
