//! Lists to print or to save, made when they are asked for: with the names that the visitor may see, and that are not erased.

use std::path::Path;

use askama::Template;
use plenary_core::Digest;
use plenary_input::{attendance::rows, export, isolated};
use plenary_procedure::state::IdentityField;
use plenary_rpc::answer::{Contribution, Organization, Participant, Registrant};

use crate::{
    desk::{completion::LIST_BYTES_MAX, reply::Reply, sent::Sent},
    page::{Layout, Names, PageError, PageRequest, Visitor, filters, format, request::params},
};

const OF_PERSON: [&str; 7] = ["Name", "E-mail", "Affiliation", "Organisation", "Country", "Category", "Pid"];

type Row = Vec<String>;

#[derive(Template)]
#[template(path = "table.html")]
struct Table {
    layout: Layout,
    headings: Row,
    rows: Vec<Row>,
}

struct Lists<'a> {
    request: &'a PageRequest<'a>,
    visitor: &'a Visitor,
    names: Names,
}

pub(super) fn answer(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    name: &[&str],
    sent: &Sent,
) -> Result<Reply, PageError> {
    let (group, lists) = (request.group_name()?, Lists { request, visitor, names: request.names()? });
    let with = |more| [&OF_PERSON[..], &[more]].concat();
    let (title, headings, mut rows) = match name {
        ["participants"] => ("Participants".to_owned(), with("Left"), lists.participants(group.as_str())?),
        ["registrations", meeting] => {
            (format!("Registered for meeting {meeting}"), with("Mode"), lists.registrations(meeting)?)
        }
        ["recorded", digest] => ("Recorded list".to_owned(), with("Mode"), lists.recorded(digest)?),
        ["organisations"] => {
            ("Organisations".to_owned(), vec!["Organisation", "Id", "Country", "Category"], lists.organizations()?)
        }
        ["contributions"] => (
            "Contributions".to_owned(),
            vec!["Number", "Title", "Source", "Meeting", "Received", "Standing"],
            lists.contributions(group.as_str())?,
        ),
        _ => return Err(PageError::NoSuchPage),
    };
    rows.sort();
    let is_used: Vec<bool> = (0..headings.len())
        .map(|at| at == 0 || rows.iter().any(|row| row.get(at).is_some_and(|cell| !cell.is_empty())))
        .collect();
    let used =
        |row: Row| row.into_iter().zip(&is_used).filter_map(|(cell, is_used)| is_used.then_some(cell)).collect::<Row>();
    let (headings, rows) =
        (used(headings.into_iter().map(str::to_owned).collect()), rows.into_iter().map(used).collect());
    let (ending, bytes) = match sent.typed.one("as") {
        "csv" => ("csv", export::csv(&[vec![headings], rows].concat())?),
        "xlsx" => ("xlsx", export::xlsx(&[vec![headings], rows].concat())?),
        _ => return Ok(Reply::Page(Table { layout: request.layout(&title).personal(), headings, rows }.render()?)),
    };
    Ok(Reply::File(format!("{group}-{}.{ending}", title.to_lowercase().replace(' ', "-")), bytes))
}

impl Lists<'_> {
    fn person(&self, it: Participant, more: &str) -> Row {
        let held = [IdentityField::Name, IdentityField::Email, IdentityField::Affiliation]
            .map(|field| self.visitor.disclose(&it.group, &it.id, field).unwrap_or_default());
        let organization = it.organization.as_deref().map_or("", |id| self.names.of(id)).to_owned();
        held.into_iter()
            .chain([organization, it.country, format::title(&it.category), it.id, more.to_owned()])
            .collect()
    }

    fn participants(&self, group: &str) -> Result<Vec<Row>, PageError> {
        let all = self.request.reader.all::<Participant>(group)?.into_iter().filter(|it| it.merged_into.is_none());
        Ok(all
            .map(|it| (it.left.map(|left| format!("{:.10}", left.to_string())), it))
            .map(|(left, it)| self.person(it, &left.unwrap_or_default()))
            .collect())
    }

    fn registrations(&self, meeting: &str) -> Result<Vec<Row>, PageError> {
        let (all, _) = self.request.reader.walk::<Registrant>(
            "meeting_listParticipants",
            self.request.of_id(meeting),
            usize::MAX,
        )?;
        all.iter().map(|it| Ok(self.person(self.request.noun(&it.participant)?, &it.mode))).collect()
    }

    /// A list that a record names, as it was then, with the names of who is enrolled out of the vault.
    fn recorded(&self, digest: &str) -> Result<Vec<Row>, PageError> {
        let bytes = Digest::parse(digest)
            .and_then(|it| self.visitor.workplace.documents.read_for(self.visitor.member(), &it, LIST_BYTES_MAX));
        let (rows, _) = rows::of(
            Path::new(isolated::FILE),
            &isolated::sheet(&bytes.ok_or(PageError::NoSuchPage)?, rows::HEADING)?,
        )?;
        let row = |it: rows::Row| {
            let pid = it.pid.map(|pid| pid.to_string()).unwrap_or_default();
            let enrolled = self.request.noun::<Participant>(&pid).ok();
            let own =
                |field, listed| enrolled.as_ref().map_or(listed, |it| self.visitor.disclose(&it.group, &it.id, field));
            let cells = [
                own(IdentityField::Name, it.name),
                None,
                own(IdentityField::Affiliation, it.affiliation),
                it.organization.map(|id| self.names.of(id.0.as_str()).to_owned()),
                it.country.map(|country| country.to_string()),
                serde_json::json!(it.category).as_str().map(format::title),
                Some(pid),
                Some(it.mode.as_str().to_owned()),
            ];
            cells.map(Option::unwrap_or_default).into()
        };
        Ok(rows.into_iter().map(row).collect())
    }

    fn organizations(&self) -> Result<Vec<Row>, PageError> {
        let (all, _) = self.request.reader.walk::<Organization>("organization_list", params([]), usize::MAX)?;
        Ok(all
            .into_iter()
            .map(|it| {
                vec![
                    it.title.unwrap_or_else(|| it.id.to_uppercase()),
                    it.id,
                    it.country.unwrap_or_default(),
                    format::title(&it.category),
                ]
            })
            .collect())
    }

    fn contributions(&self, group: &str) -> Result<Vec<Row>, PageError> {
        let row = |it: Contribution| {
            let sources = it.sources.iter().map(|id| self.names.of(id)).collect::<Vec<_>>().join("; ");
            vec![it.id, it.title, sources, it.meeting, it.received, format::plain(&it.standing)]
        };
        Ok(self.request.reader.all(group)?.into_iter().map(row).collect())
    }
}
