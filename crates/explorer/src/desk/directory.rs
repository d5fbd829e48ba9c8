//! The people and organisations that are there, as the rows of a spreadsheet are compared with them.

use plenary_core::Name;
use plenary_input::{
    attendance::rows::{self, Row},
    cell,
    error::InputError,
    sheet::{Sheet, word},
    words,
};
use plenary_office::invitation::Invitation;
use plenary_procedure::{
    state::{Category, IdentityField},
    values::{Country, Pid, Spelled as _, Text},
};
use plenary_rpc::answer::{Organization, Participant};

use crate::page::{PageError, PageRequest, Visitor, request::params};

/// Somebody, as far as the visitor may know them.
pub(super) struct Person {
    pub(super) pid: String,
    pub(super) name: Option<String>,
    /// The words of that, as they are compared.
    words: Option<Vec<String>>,
    pub(super) email: Option<String>,
    pub(super) organization: Option<String>,
    pub(super) country: Option<Country>,
    pub(super) category: Option<Category>,
    /// Whether they are only invited so far.
    pub(super) is_invited: bool,
}

pub(super) struct Directory {
    pub(super) people: Vec<Person>,
    /// Each with the words of its name and of its id.
    organizations: Vec<(Organization, [Vec<String>; 2])>,
}

impl From<Invitation> for Person {
    fn from(Invitation { pid, mut invitee, .. }: Invitation) -> Self {
        let name = invitee.identity.remove(&IdentityField::Name);
        Self {
            pid: pid.to_string(),
            words: name.as_deref().map(words::of_name),
            name,
            email: invitee.identity.remove(&IdentityField::Email),
            organization: invitee.organization.map(|id| id.to_string()),
            country: Some(invitee.country.0),
            category: Some(invitee.category),
            is_invited: true,
        }
    }
}

impl Directory {
    /// All of them, however many: whoever was left out would be taken for new.
    pub(super) fn read(request: &PageRequest<'_>, visitor: &Visitor) -> Result<Self, PageError> {
        let person = |it: Participant| {
            let name = visitor.name(&it.group, &it.id);
            Person {
                words: name.as_deref().map(words::of_name),
                name,
                email: visitor.disclose(&it.group, &it.id, IdentityField::Email),
                pid: it.id,
                organization: it.organization,
                country: Country::read(&it.country),
                category: cell::category(&it.category),
                is_invited: false,
            }
        };
        let people = request
            .reader
            .all::<Participant>(request.group_name()?.as_str())?
            .into_iter()
            .filter(|it| it.merged_into.is_none());
        let (organizations, _) = request.reader.walk::<Organization>("organization_list", params([]), usize::MAX)?;
        let spelled = |it: Organization| {
            let words = [it.title.as_ref().unwrap_or(&it.id), &it.id].map(|text| words::of(text));
            (it, words)
        };
        Ok(Self {
            people: people.map(person).collect(),
            organizations: organizations.into_iter().map(spelled).collect(),
        })
    }

    pub(super) fn person(&self, pid: &str) -> Option<&Person> {
        self.people.iter().find(|it| it.pid.eq_ignore_ascii_case(pid))
    }

    /// Those of this name.
    pub(super) fn named(&self, name: &str) -> Vec<&Person> {
        let words = Some(words::of_name(name));
        self.people.iter().filter(|it| it.words == words).collect()
    }

    /// The organisation with this id, or the only one of this name.
    pub(super) fn organization(&self, called: &str) -> Result<Option<&Organization>, InputError> {
        let words = words::of(called);
        match self
            .organizations
            .iter()
            .filter(|(_, own)| own.contains(&words))
            .map(|(it, _)| it)
            .collect::<Vec<_>>()
            .as_slice()
        {
            [] => Ok(None),
            [only] => Ok(Some(only)),
            several => several.iter().find(|it| it.id == called).map(|it| Some(*it)).ok_or_else(|| {
                InputError::new("several organisations have this name", "write the id of the one that is meant")
            }),
        }
    }

    /// Puts the ids of organisations in the place of their names, in a list of who took part.
    pub(super) fn put_ids(&self, sheet: &mut Sheet) {
        let column = sheet
            .headings
            .iter()
            .find(|(_, heading)| ["organisation", "organization"].contains(&word(heading).as_str()));
        for cell in sheet.rows.values_mut().filter_map(|cells| cells.get_mut(column?.0)) {
            let known = self.organization(cell).ok().flatten().map(|it| it.id.clone());
            *cell = known.or_else(|| Some(cell::id(cell)?.to_string())).unwrap_or_else(|| cell.clone());
        }
    }

    /// Puts pids in the place of names there, so that an erasure reaches the list; whether no name was in doubt.
    pub(super) fn put_pids(&self, rows: &mut [Row]) -> bool {
        rows.sort_by_key(|row| row.pid.is_none());
        let (known, open) = rows.split_at_mut(rows.partition_point(|row| row.pid.is_some()));
        let names = self.people.iter().filter_map(|it| Pid::parse(&it.pid).zip(it.name.clone()));
        let others: Vec<_> =
            names.filter(|(pid, _)| known.iter().flat_map(|row| &row.pid).all(|it| it.0 != *pid)).collect();
        let is_sure = rows::match_names(open, &others);
        for row in rows {
            let Some(person) = row.pid.as_ref().and_then(|pid| self.person(&pid.to_string())) else { continue };
            (row.name, row.affiliation) = (None, None);
            (row.country, row.category) =
                (row.country.or_else(|| person.country.map(Text)), row.category.or(person.category));
            row.organization = row.organization.take().or_else(|| Name::parse(person.organization.as_ref()?).map(Text));
        }
        is_sure
    }
}
