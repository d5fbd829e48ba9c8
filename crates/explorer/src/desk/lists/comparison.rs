//! Each row of a list is new, known, or wrong in a way that is told with its remedy.

use std::collections::BTreeMap;

use plenary_core::{Date, Digest, Name};
use plenary_input::{
    cell,
    error::InputError,
    list::{Kind, List, Row},
    sheet::word,
    timezone, words,
};
use plenary_office::invitation::{self, Invitee};
use plenary_procedure::{
    state::{Annex, Category, IdentityField},
    values::{Country, Spelled as _, Text, Title},
};
use plenary_rpc::answer::{Contribution, Meeting, Organization};

use crate::{
    desk::directory::{Directory, Person},
    page::{PageError, PageRequest, Visitor, finding::written, offer},
};

const COUNTRY: &str = "its name in English, or its two letters, such as CH,";

/// A row that is not there yet.
#[derive(Default)]
pub(super) struct New {
    pub(super) row: u64,
    /// What was read of it.
    pub(super) words: String,
    pub(super) meeting: String,
    /// What it fills in of a form.
    pub(super) fields: Vec<(&'static str, String)>,
    pub(super) invitee: Option<Invitee>,
    /// What no other row may have.
    marks: Vec<String>,
}

/// What a list holds.
pub(super) struct Compared {
    pub(super) kind: Kind,
    pub(super) new: Vec<New>,
    pub(super) known: usize,
    /// The numbers of the rows, by what is wrong with them and what to do.
    pub(super) wrong: BTreeMap<(String, String), Vec<u64>>,
    pub(super) unused: String,
}

/// What rows are compared with.
pub(super) struct Comparison<'a> {
    request: &'a PageRequest<'a>,
    directory: Directory,
    contributions: Vec<(Vec<String>, Contribution)>,
    annex: Annex,
    /// Why nobody can be invited at this node.
    obstacle: Result<(), InputError>,
    meeting: &'a str,
    files: &'a [String],
}

fn needed<T>(column: &str, value: Option<T>) -> Result<T, InputError> {
    value.ok_or_else(|| InputError::new(format!("it has no {column}"), format!("fill in the column {column}")))
}

fn standing(row: &Row) -> Result<(Option<Country>, Option<Category>), InputError> {
    Ok((row.read("country", cell::country, COUNTRY)?, row.read("category", cell::category, cell::CATEGORIES)?))
}

fn standing_of(it: &Organization) -> (Option<Country>, Option<Category>) {
    (it.country.as_deref().and_then(Country::read), cell::category(&it.category))
}

fn spelled(category: Category) -> String {
    written(&serde_json::json!(category))
}

/// Refuses a cell that says something else than what is there.
fn agrees<T: PartialEq>(column: &str, stated: Option<T>, known: Option<T>, remedy: &str) -> Result<(), InputError> {
    if stated.is_none() || stated == known {
        return Ok(());
    }
    Err(InputError::new(format!("it is known with another {column}"), remedy))
}

impl<'a> Comparison<'a> {
    pub(super) fn begin(
        request: &'a PageRequest<'a>,
        visitor: &Visitor,
        (meeting, files): (&'a str, &'a [String]),
    ) -> Result<Self, PageError> {
        let (group, office) = (request.group_name()?, &visitor.workplace.office);
        // These first: somebody who gets into the vault meanwhile is then in both, and not in neither.
        let invited: Vec<Person> =
            office.invitations()?.into_iter().filter(|it| it.group.0 == group).map(Person::from).collect();
        let mut directory = Directory::read(request, visitor)?;
        directory.people.retain(|it| invited.iter().all(|other| other.pid != it.pid));
        directory.people.extend(invited);
        let contributions = request
            .reader
            .all::<Contribution>(group.as_str())?
            .into_iter()
            .map(|it| (words::of(&it.title), it))
            .collect();
        let (annex, obstacle) = (
            request.state(Annex::PATH).unwrap_or_default(),
            office.check_secretariat(&group).map_err(|error| error.told()),
        );
        Ok(Self { request, directory, contributions, annex, obstacle, meeting, files })
    }

    pub(super) fn of(&self, list: &List) -> Compared {
        let mut compared = Compared {
            kind: list.kind,
            new: Vec::new(),
            known: 0,
            wrong: BTreeMap::new(),
            unused: list.unused.join(", "),
        };
        for row in &list.rows {
            match self.row(list.kind, row, &compared.new) {
                Ok(Some(new)) => compared.new.push(new),
                Ok(None) => compared.known = compared.known.saturating_add(1),
                Err(InputError { what, remedy }) => compared.wrong.entry((what, remedy)).or_default().push(row.number),
            }
        }
        compared
    }

    fn row(&self, kind: Kind, row: &Row, above: &[New]) -> Result<Option<New>, InputError> {
        if row.overflows {
            return Err(InputError::new(
                "it has more cells than there are headings",
                "give each column a heading, and put a cell with a comma between quotation marks",
            ));
        }
        let new = match kind {
            Kind::Organisations => self.organization(row),
            Kind::People => self.invitee(row),
            Kind::Registrations => self.registration(row),
            Kind::Contributions => self.contribution(row),
        };
        let Some(new) = new? else { return Ok(None) };
        match above.iter().find(|it| it.meeting == new.meeting && it.marks.iter().any(|mark| new.marks.contains(mark)))
        {
            Some(first) => {
                Err(InputError::new(format!("it repeats row {}", first.row), "delete one of them, or make them differ"))
            }
            None => Ok(Some(New { row: row.number, ..new })),
        }
    }

    fn organization(&self, row: &Row) -> Result<Option<New>, InputError> {
        let title = needed("organisation", row.read("organization", Title::read, Title::FORM)?)?.to_string();
        let (country, category) = standing(row)?;
        if let Some(known) = self.directory.organization(&title)? {
            let remedy = "correct the row; another organisation needs another name";
            agrees("country", country.filter(|_| known.country.is_some()), standing_of(known).0, remedy)?;
            return agrees("category", category, standing_of(known).1, remedy).map(|()| None);
        }
        let unusable = |what| InputError::new(what, "write a short name in Latin letters into a column id");
        let id = cell::id(row.cell("id").unwrap_or(&title))
            .ok_or_else(|| unusable("no id follows from its name"))?
            .to_string();
        if self.directory.organization(&id)?.is_some_and(|it| it.title.is_some()) {
            return Err(unusable("an organisation of another name has its id"));
        }
        let (country, category) = (needed("country", country)?.to_string(), spelled(needed("category", category)?));
        Ok(Some(New {
            words: format!("{title} ({id}), {country}, {category}"),
            marks: vec![id.clone(), words::of(&title).join(" ")],
            fields: vec![("id", id), ("title", title), ("country", country), ("category", category)],
            ..New::default()
        }))
    }

    fn registered(&self, called: &str) -> Result<&Organization, InputError> {
        self.directory.organization(called)?.ok_or_else(|| {
            InputError::new(
                "its organisation is not registered",
                "bring in the organisations first, or spell it as that list does",
            )
        })
    }

    /// Whom a row means: by pid, by address, or by a name that is one person's in the organisation.
    fn person(&self, row: &Row) -> Result<Option<&Person>, InputError> {
        if let Some(pid) = row.cell("pid") {
            return self
                .directory
                .person(pid)
                .map(Some)
                .ok_or_else(|| InputError::new("nobody has its pid", "correct it, or leave it empty"));
        }
        let email = row.read("email", cell::email, "one address, such as name@example.org,")?;
        let has_it = |it: &&Person| {
            it.email.as_ref().zip(email.as_ref()).is_some_and(|(one, other)| one.eq_ignore_ascii_case(other))
        };
        let mut found: Vec<&Person> = self.directory.people.iter().filter(has_it).collect();
        if found.is_empty() {
            let organization = row.cell("organization").map(|called| self.registered(called)).transpose()?;
            found = row.name().map_or_default(|name| self.directory.named(&name));
            found.retain(|it| organization.is_none_or(|own| it.organization.as_ref() == Some(&own.id)));
        }
        match found.as_slice() {
            [] => Ok(None),
            [only] if email.is_none() || has_it(only) => Ok(Some(only)),
            [_] => Err(InputError::new(
                "somebody of this name is known with another address",
                "write that one, or add an initial to the name if this is somebody else",
            )),
            _ => Err(InputError::new("it may mean several people", "add the pid, from the list of participants")),
        }
    }

    fn invitee(&self, row: &Row) -> Result<Option<New>, InputError> {
        self.obstacle.clone()?;
        let (country, category) = standing(row)?;
        let stated = row.cell("organization").map(|called| self.registered(called)).transpose()?;
        if let Some(known) = self.person(row)? {
            let remedy = if known.is_invited {
                "correct the row, or withdraw the invitation"
            } else {
                "correct the row, or record a change of affiliation"
            };
            agrees("organisation", stated.map(|it| &it.id), known.organization.as_ref(), remedy)?;
            agrees("country", country, known.country, remedy)?;
            return agrees("category", category, known.category, remedy).map(|()| None);
        }
        let organization = stated.or_else(|| self.directory.organization(row.cell("affiliation")?).ok()?);
        let usual = organization.map_or_default(standing_of);
        let (country, category) =
            (Text(needed("country", country.or(usual.0))?), needed("category", category.or(usual.1))?);
        if !self.annex.admits(&country) {
            return Err(InputError::new(
                "its country is no member of ITU (R21)",
                "write the member state from which the person takes part",
            ));
        }
        let (name, email) = (needed("name", row.name())?, row.cell("email").and_then(cell::email));
        let (id, affiliation) = (
            organization.map(|it| it.id.as_str()),
            row.cell("affiliation").map(str::to_owned).or_else(|| organization?.title.clone()),
        );
        let words = format!(
            "{name}, {}, {}, {country}, {}",
            email.as_deref().unwrap_or("no address"),
            id.unwrap_or("no organisation"),
            spelled(category)
        );
        let marks =
            email.iter().map(|it| it.to_lowercase()).chain([format!("{:?} {id:?}", words::of_name(&name))]).collect();
        let fields = [
            (IdentityField::Name, Some(name)),
            (IdentityField::Email, email),
            (IdentityField::Affiliation, affiliation),
        ];
        let identity = fields.into_iter().filter_map(|(field, value)| Some((field, value?))).collect();
        invitation::check(&identity)?;
        let invitee = Invitee { identity, organization: id.and_then(Name::parse).map(Text), country, category };
        Ok(Some(New { words, marks, invitee: Some(invitee), ..New::default() }))
    }

    fn meeting(&self, row: &Row) -> Result<Meeting, InputError> {
        let label = row.cell("meeting").unwrap_or(self.meeting);
        self.request
            .noun(label)
            .map_err(|_| InputError::new("its meeting is not announced", "write the meeting's number, such as 1"))
    }

    /// When a row was received: a day alone means its end, and nothing means now. So nothing is earlier than it is known to be.
    fn received(&self, row: &Row, meeting: &Meeting) -> Result<String, InputError> {
        let (now, zone) = (self.request.now(), self.request.group.as_ref().map_or(&meeting.zone, |group| &group.zone));
        let read = |text: &str| match Date::parse(&timezone::dashed(text)) {
            // Its end where the meeting is, since that is where the deadline ends.
            Some(day) => {
                timezone::instant(zone, &format!("{day} 00:00")).ok().zip(timezone::end_of(&meeting.zone, day).ok())
            }
            None => timezone::instant(zone, text).ok().map(|moment| (moment, moment)),
        };
        let (first, last) =
            row.read("received", read, "a day or a time, such as 2017-10-05 09:30,")?.unwrap_or((now, now));
        if now < first {
            return Err(InputError::new("it is received in the future", "correct the day"));
        }
        // As a form's field has it, which a browser can show; with an offset in the hour that comes twice.
        let moment = last.min(now);
        let local = timezone::local(zone, moment)
            .and_then(|local| Some(format!("{local:.16}{}", moment.to_string().get(16..19)?).replace(' ', "T")));
        Ok(local.filter(|local| timezone::instant(zone, local).is_ok()).unwrap_or_else(|| moment.to_string()))
    }

    fn registration(&self, row: &Row) -> Result<Option<New>, InputError> {
        let person = self.person(row)?.filter(|it| !it.is_invited);
        let person = person.ok_or_else(|| {
            InputError::new("it means nobody who is admitted", "invite and admit the person first, or correct the name")
        })?;
        let (meeting, mode) = (self.meeting(row)?, needed("mode", row.read("mode", cell::mode, cell::MODES)?)?);
        let before = offer::registration(self.request, &meeting.id, Some(&person.pid));
        if before == Some(mode) {
            return Ok(None);
        }
        let mut fields = vec![
            ("participant", person.pid.clone()),
            ("mode", mode.as_str().into()),
            ("received", self.received(row, &meeting)?),
        ];
        fields.extend(before.map(|mode| ("instead_of", mode.as_str().into())));
        let change = before.map_or_default(|mode| format!(" instead of {}", mode.as_str()));
        let words =
            format!("{}, {}{change}, meeting {}", self.request.paths.person(&person.pid), mode.as_str(), meeting.id);
        Ok(Some(New { words, meeting: meeting.id, fields, marks: vec![person.pid.clone()], ..New::default() }))
    }

    /// The ids of a row's sources; a name may have a comma in it.
    fn sources(&self, row: &Row) -> Result<Vec<String>, InputError> {
        let mut ids = Vec::new();
        for part in row
            .cell("source")
            .or_else(|| row.cell("organization"))
            .into_iter()
            .flat_map(|cell| cell.split_terminator(';'))
        {
            let each = || part.split(',').map(|called| self.registered(called)).collect();
            ids.extend(
                self.registered(part)
                    .map(|whole| vec![whole])
                    .or_else(|_| each())?
                    .into_iter()
                    .map(|it: &Organization| it.id.clone()),
            );
        }
        ids.sort();
        ids.dedup();
        Ok(ids)
    }

    /// The file that was sent along under a name, perhaps without its ending.
    fn file(&self, name: &str) -> Result<String, InputError> {
        let is_it = |sent: &&String| {
            sent.split_once(' ').is_some_and(|(_, own)| {
                [own, own.rsplit_once('.').map_or(own, |(stem, _)| stem)]
                    .iter()
                    .any(|it| it.eq_ignore_ascii_case(name.trim()))
            })
        };
        match self.files.iter().filter(is_it).collect::<Vec<_>>().as_slice() {
            [only] => Ok((*only).clone()),
            _ => Err(InputError::new(
                "not exactly one of the files has its name",
                "choose that file too, or empty the cell and choose it in the form",
            )),
        }
    }

    fn contribution(&self, row: &Row) -> Result<Option<New>, InputError> {
        let title = needed("title", row.read("title", Title::read, Title::FORM)?)?.to_string();
        let (meeting, sources, spelling) = (self.meeting(row)?, self.sources(row)?, words::of(&title));
        let is_it = |it: &Contribution| {
            (it.meeting == meeting.id || it.carried_from.as_ref() == Some(&meeting.id))
                && sources.iter().all(|id| it.sources.contains(id))
        };
        if self.contributions.iter().any(|(words, it)| *words == spelling && is_it(it)) {
            return Ok(None);
        }
        let files = row
            .cell("file")
            .into_iter()
            .flat_map(|cell| cell.split_terminator(';'))
            .map(|name| self.file(name))
            .collect::<Result<Vec<_>, _>>()?;
        if let Some(first) = files.first().and_then(|sent| {
            self.request.naming(&Digest::parse(sent.split(' ').next()?)?).ok()?.into_iter().find_map(|line| line.number)
        }) {
            return Err(InputError::new(
                format!("its file is recorded as {first}"),
                "delete the row, or name another file",
            ));
        }
        let among = |column, all: &[&str]| {
            row.read(
                column,
                |cell| Some(word(cell).replace("yes", all.first()?)).filter(|it| all.contains(&it.as_str())),
                &all.join(" or "),
            )
        };
        let (words, marks) = (
            format!("{title}; from {}, for meeting {}", sources.join(", "), meeting.id),
            vec![format!("{spelling:?} {sources:?}")],
        );
        let stated = [
            (
                "purpose",
                among("purpose", &["proposal", "discussion", "information", "administrative", "other"])?
                    .or_else(|| Some("proposal".into())),
            ),
            // What the sheet does not say of these two, the form asks.
            (
                "layout",
                row.cell("layout")
                    .filter(|cell| word(cell) == "no")
                    .map_or_else(|| among("layout", &["template", "free"]), |_| Ok(Some("free".into())))?,
            ),
            ("copyright", among("copyright", &["acknowledged", "conditions"])?),
            ("language", Some(row.cell("language").unwrap_or("en").to_lowercase().replace("english", "en"))),
            ("author", self.person(row)?.filter(|it| !it.is_invited).map(|it| it.pid.clone())),
            ("received", Some(self.received(row, &meeting)?)),
            ("title", Some(title)),
        ];
        let several =
            sources.into_iter().map(|id| ("sources", id)).chain(files.into_iter().map(|file| ("documents", file)));
        let fields = stated.into_iter().filter_map(|(name, value)| Some((name, value?))).chain(several).collect();
        Ok(Some(New { words, meeting: meeting.id, fields, marks, ..New::default() }))
    }
}
