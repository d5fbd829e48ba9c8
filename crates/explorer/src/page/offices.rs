//! Who holds which office of a group today, and so what a visitor may sign.

use plenary_procedure::{
    record::{Capacity, Reach, RecordType, record_type::Until},
    state::{Leave, Organization, Participant},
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
    /// Each office, what it is for, and who holds it; of the delegates, the visitor alone.
    held: Vec<(Capacity, String, String)>,
    visitor: Option<String>,
    /// The visitor's earlier enrolments, which were merged into this one.
    merged: Vec<String>,
    has_left: bool,
    is_concluded: bool,
    is_closed: bool,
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
        let own = member.group.as_ref().map(|group| format!("{group}/participant/{who}"));
        let person = own.as_ref().and_then(|own| reader.state::<Participant>(own).ok()?);
        let leave = own.and_then(|own| reader.state::<Leave>(&format!("{own}/leave")).ok()?);
        Self {
            held,
            visitor: Some(who.to_owned()),
            merged: person.iter().flat_map(|it| &it.merged).map(ToString::to_string).collect(),
            has_left: leave.is_some_and(|it| it.returned.is_none()),
            is_concluded: group.is_some_and(|group| group.conclusion.is_some()),
            is_closed: group.is_some_and(|group| group.is_closed(now)),
        }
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

    /// The same, also of an earlier enrolment.
    pub(crate) fn is_or_was(&self, who: &str) -> bool {
        self.is(who) || self.merged.iter().any(|it| it == who)
    }

    /// Whether what stands in this name is the visitor's, or that of the organisation whose delegate they are.
    pub(crate) fn speaks_for(&self, who: &str) -> bool {
        self.is_or_was(who) || self.holds(Capacity::Delegate, who)
    }

    /// Whether the visitor has left the group, and not returned.
    pub(crate) const fn has_left(&self) -> bool {
        self.has_left
    }

    /// Whether the visitor holds an office for this, such as the editor's for a deliverable.
    pub(crate) fn holds(&self, capacity: Capacity, scope: &str) -> bool {
        self.holders_for(capacity, scope).any(|who| self.is(who))
    }

    /// All who hold it.
    pub(crate) fn holders_for(&self, capacity: Capacity, scope: &str) -> impl Iterator<Item = &str> {
        let held = self.held.iter().filter(move |(it, of, _)| it.serves_as(capacity) && of == scope);
        held.map(|(.., who)| who.as_str())
    }

    /// Whether the visitor can be the first to sign such a record.
    pub(crate) fn may_begin(&self, act: RecordType) -> bool {
        // Of the participants, those who lead a working group draft its statements.
        let is_lead = || self.own(Capacity::WorkingGroupLead).is_some();
        let counts = |first| act != RecordType::LIAISON_DRAFT || first != Capacity::Participant || is_lead();
        act.signing().iter().filter_map(|set| set.first()).any(|first| self.own(*first).is_some() && counts(*first))
    }

    /// Why no such record is taken from the visitor any more, whatever it says (R06, R28, R99).
    pub(crate) fn obstacle(&self, act: RecordType) -> Option<&'static str> {
        let until = act.about().until;
        // A closed group still has somebody who answers for people's data.
        let is_role = [RecordType::ROLE_APPOINT, RecordType::ROLE_END].contains(&act);
        let is_for_absent = [RecordType::PARTICIPANT_RETURN, RecordType::OBJECTION_WITHDRAW].contains(&act);
        if until == Until::Ever || act.reach() == Reach::Ledger {
            None
        } else if self.has_left && !is_for_absent {
            Some("You have left the group. Return to it first, under “My work”.")
        } else if self.is_closed && !is_role && act.reach() != Reach::Founding {
            Some("The group is closed, and records this no more.")
        } else if self.is_concluded && until == Until::Conclusion {
            Some("The group has concluded its work, and records this no more.")
        } else {
            None
        }
    }

    /// Whether the visitor may begin such a record, and nothing is in the way of all of them.
    pub(crate) fn can(&self, act: RecordType) -> bool {
        self.may_begin(act) && self.obstacle(act).is_none()
    }

    /// The ways to those of these acts that the visitor can begin, with what `query` fills in.
    pub(crate) fn links(&self, paths: &Paths, acts: &[RecordType], query: &str) -> Vec<Link> {
        let path = |act| format!("{}?{query}", paths.to("acts", act)).trim_end_matches('?').to_owned();
        acts.iter()
            .filter(|act| self.can(**act))
            .map(|act| Link { label: wording::verb(*act).to_owned(), path: path(*act) })
            .collect()
    }
}
