//! Lists to print or to save, made when they are asked for: with the names that the visitor may see, and that are not erased.

use std::{cell::Cell, path::Path};

use askama::Template;
use plenary_core::Digest;
use plenary_input::{attendance::rows, export, isolated};
use plenary_procedure::state::IdentityField;
use plenary_rpc::{
    answer::{Contribution, Organization, Participant, Registrant},
    reader::Params,
};
use serde::de::DeserializeOwned;

use crate::{
    desk::{completion::LIST_BYTES_MAX, reply::Reply, sent::Sent},
    limits,
    page::{Layout, Names, PageError, PageRequest, Visitor, affiliation, filters, format, request::params},
};

const OF_PERSON: [&str; 7] = ["Name", "E-mail", "Affiliation", "Organisation", "Country", "Category", "Pid"];

type Row = Vec<String>;

#[derive(Template)]
#[template(path = "table.html")]
struct Table {
    layout: Layout,
    headings: Row,
    rows: Vec<Row>,
    is_truncated: bool,
}

struct Lists<'a> {
    request: &'a PageRequest<'a>,
    visitor: &'a Visitor,
    names: Names<'a>,
    /// Whether the list is saved, and so has all rows.
    is_saved: bool,
    is_truncated: Cell<bool>,
}

pub(super) fn answer(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    name: &[&str],
    sent: &Sent,
) -> Result<Reply, PageError> {
    let (group, is_saved) = (request.group_name()?, ["csv", "xlsx"].contains(&sent.typed.one("as")));
    let lists = Lists { request, visitor, names: request.names(), is_saved, is_truncated: Cell::default() };
    let with = |more| [&OF_PERSON[..], &[more]].concat();
    let (title, headings, mut rows) = match name {
        ["participants"] => ("Participants".to_owned(), with("Left"), lists.participants()?),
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
            lists.contributions()?,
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
        _ => {
            let (layout, is_truncated) = (request.layout(&title).personal(), lists.is_truncated.get());
            return Ok(Reply::Page(Table { layout, headings, rows, is_truncated }.render()?));
        }
    };
    Ok(Reply::File(format!("{group}-{}.{ending}", title.to_lowercase().replace(' ', "-")), bytes))
}

impl Lists<'_> {
    /// All that a list holds, or as much as one page shows.
    fn read<T: DeserializeOwned>(&self, method: &str, params: Params) -> Result<Vec<T>, PageError> {
        if self.is_saved {
            return Ok(self.request.reader.walk(method, params, usize::MAX)?.0);
        }
        let first = self.request.first(method, params, limits::PRINTED_MAX)?;
        self.is_truncated.set(first.is_truncated);
        Ok(first.items)
    }

    fn person(&self, it: Participant, more: &str) -> Row {
        let held = [IdentityField::Name, IdentityField::Email, IdentityField::Affiliation]
            .map(|field| self.visitor.disclose(&it.group, &it.id, field).unwrap_or_default());
        let organization = it.organization.as_deref().map_or_default(|id| self.names.of(id));
        held.into_iter()
            .chain([organization, it.country, format::title(&it.category), it.id, more.to_owned()])
            .collect()
    }

    fn participants(&self) -> Result<Vec<Row>, PageError> {
        let all = self
            .read::<Participant>("participant_list", self.request.of_group())?
            .into_iter()
            .filter(|it| it.merged_into.is_none());
        Ok(all
            .map(|it| (it.left.map(|left| format!("{:.10}", left.to_string())), it))
            .map(|(left, it)| self.person(it, &left.unwrap_or_default()))
            .collect())
    }

    fn registrations(&self, meeting: &str) -> Result<Vec<Row>, PageError> {
        let all = self.read::<Registrant>("meeting_listParticipants", self.request.of_id(meeting))?;
        let meeting = self.request.noun(meeting)?;
        let row = |it: &Registrant| {
            let organization = affiliation::at_meeting(self.request, &it.participant, &meeting)?;
            Ok(self.person(Participant { organization, ..self.request.noun(&it.participant)? }, &it.mode))
        };
        all.iter().map(row).collect()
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
            let pid = it.pid.map_or_default(|pid| pid.to_string());
            let enrolled = self.request.noun::<Participant>(&pid).ok();
            let own =
                |field, listed| enrolled.as_ref().map_or(listed, |it| self.visitor.disclose(&it.group, &it.id, field));
            let cells = [
                own(IdentityField::Name, it.name),
                None,
                own(IdentityField::Affiliation, it.affiliation),
                it.organization.map(|id| self.names.of(id.0.as_str())),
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
        let all = self.read::<Organization>("organization_list", params([]))?;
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

    fn contributions(&self) -> Result<Vec<Row>, PageError> {
        let row = |it: Contribution| {
            let sources = it.sources.iter().map(|id| self.names.of(id)).collect::<Vec<_>>().join("; ");
            vec![it.id, it.title, sources, it.meeting, it.received, format::plain(&it.standing)]
        };
        Ok(self.read("contribution_list", self.request.of_group())?.into_iter().map(row).collect())
    }
}
