//! Bringing in a spreadsheet: its rows are compared with what is there and shown, and the new ones signed in turn.
//!
//! The file has names in it, and so is kept nowhere: what was read of it goes along in the forms, and is compared
//! anew at each step. That is also why the same file again finds nothing to do.

use std::path::Path;

use askama::Template;
use plenary_core::Digest;
use plenary_input::{
    error::InputError,
    export, isolated,
    list::{self, Kind, List},
};
use plenary_office::{invitation::Invitee, mail::letter::Letter};
use plenary_procedure::{
    meeting::registration::RegistrationList, people::organization::OrganizationList, record::RecordType as Act,
};
use plenary_rpc::{answer::Meeting, json::Hash};
use serde::{Deserialize, Serialize};

use self::comparison::{Compared, Comparison, New};
use crate::{
    desk::{
        act, invitations,
        reply::Reply,
        sent::{Sent, malformed},
        typed::{LISTS, Typed},
    },
    page::{Layout, PageError, PageRequest, Visitor, filters},
};

mod comparison;

/// What goes along.
#[derive(Deserialize, Serialize)]
struct Brought {
    lists: Vec<List>,
    /// The files of contributions, each as its digest and its name.
    files: Vec<String>,
    /// The meeting of rows that name none.
    meeting: String,
    /// The list and the row at which it goes on after a signature.
    next: Option<(usize, u64)>,
}

#[derive(Template)]
#[template(path = "lists.html")]
struct Choice {
    layout: Layout,
    meetings: Vec<Meeting>,
    problem: Option<InputError>,
    pasted: String,
    limit: u64,
}

#[derive(Template)]
#[template(path = "compared.html")]
struct Preview {
    layout: Layout,
    before: String,
    lists: Vec<Compared>,
    brought: String,
    notice: String,
    letter: Option<Letter>,
}

impl Preview {
    fn is_done(&self) -> bool {
        self.lists.iter().all(|list| list.new.is_empty() && list.wrong.is_empty())
    }
}

impl Brought {
    fn read(sent: &Sent) -> Result<Self, InputError> {
        let typed = &sent.typed;
        if let Some(text) = typed.get(LISTS) {
            let is_bounded =
                |it: &Self| it.lists.iter().map(|list| list.rows.len().max(1)).sum::<usize>() <= 2 * list::ROWS_MAX;
            return serde_json::from_str(text)
                .ok()
                .filter(is_bounded)
                .ok_or_else(|| malformed("the list was damaged on its way"));
        }
        let lists = if typed.has("one") {
            let (headings, cells) = typed
                .pairs()
                .filter_map(|(name, cell)| Some((name.strip_prefix("one.")?.to_owned(), cell.to_owned())))
                .unzip();
            list::read(Path::new("the form"), &export::csv(&[headings, cells])?)?
        } else {
            isolated::lists(
                &typed.get("pasted").filter(|_| !typed.has("sheet")).map_or_else(|| sent.bytes("sheet"), Vec::from),
            )?
        };
        Ok(Self { lists, files: typed.all("files").to_vec(), meeting: typed.one("meeting").to_owned(), next: None })
    }

    fn to_text(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }
}

pub(super) fn answer(request: &PageRequest<'_>, visitor: &Visitor, sent: Sent) -> Result<Reply, PageError> {
    let (group, office) = (invitations::of_secretariat(request)?, &visitor.workplace.office);
    let mut brought = match sent.is_post.then(|| Brought::read(&sent)).transpose() {
        Ok(Some(brought)) => brought,
        unread => return choice(request, &sent, unread.err()).map(Reply::Page),
    };
    let compare = |brought: &Brought| -> Result<Vec<Compared>, PageError> {
        let comparison = Comparison::begin(request, visitor, (&brought.meeting, &brought.files))?;
        Ok(brought.lists.iter().map(|list| comparison.of(list)).collect())
    };
    let (mut lists, mut before) = (compare(&brought)?, recorded(request, &sent).unwrap_or_default());
    let pressed =
        sent.typed.one("begin").split_once(' ').and_then(|(list, row)| list.parse().ok().zip(row.parse().ok()));
    if let Some((at, row)) = brought.next.take().or(pressed)
        && let Some(list) = lists.get(at)
    {
        if list.kind == Kind::People {
            office.invite(&group, invitees(list).cloned().collect(), sent.typed.one("notice"))?;
            before = format!("Invitations made: {}.", list.new.len());
            lists = compare(&brought)?;
        } else if let Some((act, mut typed, next)) = form(list, row) {
            brought.next = Some((at, next));
            for (name, value) in [(LISTS, &brought.to_text()), ("_before", &before), ("token", &visitor.session.token)]
            {
                typed.add(name, value);
            }
            return act::page(request, visitor, act.as_str(), Sent { typed, ..sent }).map(Reply::Page);
        }
    }
    let first = lists.iter().flat_map(invitees).next().filter(|_| office.settings.sends_mail);
    let letter =
        first.map(|it| Letter::of_invitation(office, &office.draft(&group, it.clone(), Digest::ZERO)?)).transpose()?;
    let (layout, notice) =
        (request.layout("What the list holds").personal(), office.last_notice(&group)?.unwrap_or_default());
    Ok(Reply::Page(Preview { layout, before, lists, brought: brought.to_text(), notice, letter }.render()?))
}

fn choice(request: &PageRequest<'_>, sent: &Sent, problem: Option<InputError>) -> Result<String, PageError> {
    let mut meetings = request.all::<Meeting>()?.items;
    meetings.retain(|it| it.closed.is_none() && it.cancelled.is_none());
    meetings.sort_by_key(|it| (it.opened.is_some(), it.starts_at));
    let (pasted, limit) =
        (sent.typed.one("pasted").to_owned(), request.node.document_bytes_max.map_or(u64::MAX, |limit| limit.0));
    Ok(Choice { layout: request.layout("Bring in a list").personal(), meetings, problem, pasted, limit }.render()?)
}

/// What became of the record that was signed on the way here.
fn recorded(request: &PageRequest<'_>, sent: &Sent) -> Option<String> {
    let line = request.record(Hash(sent.record().ok()?.id())).ok()??.line;
    Some(format!("What you signed last is final{}.", line.number.map_or_default(|number| format!(", as {number}"))))
}

fn invitees(list: &Compared) -> impl Iterator<Item = &Invitee> {
    list.new.iter().filter_map(|new| new.invitee.as_ref())
}

/// The next act for the new rows from `row` on, its form filled in, and the row at which it goes on after that.
fn form(list: &Compared, row: u64) -> Option<(Act, Typed, u64)> {
    let (first, mut typed) = (list.new.iter().find(|new| row <= new.row)?, Typed::default());
    typed.add("meeting", &first.meeting);
    let (act, field, most) = match list.kind {
        Kind::Organisations => (Act::ORGANIZATION_REGISTER_LIST, "organizations", OrganizationList::MAX),
        Kind::Registrations => (Act::MEETING_REGISTER_LIST, "registrations", RegistrationList::MAX),
        Kind::Contributions => {
            first.fields.iter().for_each(|(name, value)| typed.add(name, value));
            return Some((Act::CONTRIBUTION_SUBMIT, typed, first.row.saturating_add(1)));
        }
        Kind::People => return None,
    };
    for (at, New { fields, .. }) in list.new.iter().filter(|new| new.meeting == first.meeting).take(most).enumerate() {
        fields.iter().for_each(|(name, value)| typed.add(&format!("{field}.{at}.{name}"), value));
    }
    Some((act, typed, 0))
}
