//! Decisions, actions, liaison statements and proposals: a list of each, and a page of each one with its documents.
//!
//! The documents of the series have such a list too, and a page of their own kind.

use askama::Template;
use plenary_procedure::record::RecordType as Act;
use plenary_rpc::answer::{Action, Decision, Document, Liaison, Named, Page, Proposal, RecordLine};
use serde::de::DeserializeOwned;

use crate::{
    limits,
    page::{Layout, Link, PageError, PageRequest, RecordRow, Version, filters, format, link, offer, request::params},
};

pub(crate) mod paper;

/// What is said of one of them.
pub(crate) struct Entry {
    id: String,
    title: String,
    standing: String,
    detail: String,
    offers: Vec<Link>,
}

/// What has a register.
pub(crate) trait Registered: Named + DeserializeOwned {
    /// Its word in subjects, and the heading of its list.
    const WORDS: (&'static str, &'static str);

    fn entry(self, request: &PageRequest<'_>) -> Entry;

    /// The meeting of which it is.
    fn meeting(&self) -> Option<&str> {
        None
    }

    /// What it leads to: how that bears on it, and its subject within the group.
    fn related(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }
}

impl Registered for Document {
    const WORDS: (&'static str, &'static str) = ("document", "Documents");

    fn entry(self, _: &PageRequest<'_>) -> Entry {
        let (standing, kind) = (paper::standing(&self).to_owned(), paper::kind(&self));
        let detail = format!("{kind} of meeting {}, revision {}", self.meeting, self.revision);
        Entry { id: self.id, title: self.title, standing, detail, offers: Vec::new() }
    }

    fn meeting(&self) -> Option<&str> {
        Some(&self.meeting)
    }
}

impl Registered for Decision {
    const WORDS: (&'static str, &'static str) = ("decision", "Decisions");

    fn entry(self, _: &PageRequest<'_>) -> Entry {
        let meeting = self.meeting.map_or_default(|meeting| format!(", at meeting {meeting}"));
        let detail = format!("Decided by the {}{meeting}", format::plain(&self.by));
        Entry { id: self.id, title: self.title, standing: self.basis, detail, offers: Vec::new() }
    }

    fn meeting(&self) -> Option<&str> {
        self.meeting.as_deref()
    }

    fn related(&self) -> Vec<(&'static str, String)> {
        let object = self
            .object
            .iter()
            .filter_map(|it| Some(("About", it.strip_prefix(&format!("{}/", self.group))?.to_owned())));
        self.meeting.iter().map(|it| ("Taken at", format!("meeting/{it}"))).chain(object).collect()
    }
}

impl Registered for Action {
    const WORDS: (&'static str, &'static str) = ("action", "Actions");

    fn entry(self, request: &PageRequest<'_>) -> Entry {
        let owner = self.owner.map(|pid| format!("participant {}", request.paths.person(&pid)));
        let owner = owner.unwrap_or_else(|| format!("the {}", format::plain(&self.role.unwrap_or_default())));
        let offers =
            offer::when(request, &format!("action={}", self.id), &[(self.outcome.is_none(), Act::ACTION_CLOSE)]);
        let detail = format!("For {owner}, due on {}", format::day(&self.due));
        Entry {
            id: self.id,
            title: self.title,
            standing: self.outcome.unwrap_or_else(|| "open".into()),
            detail,
            offers,
        }
    }

    fn meeting(&self) -> Option<&str> {
        self.meeting.as_deref()
    }

    fn related(&self) -> Vec<(&'static str, String)> {
        let decision = self.decision.iter().map(|it| ("Follows from", format!("decision/{it}")));
        self.meeting.iter().map(|it| ("Given at", format!("meeting/{it}"))).chain(decision).collect()
    }
}

impl Registered for Liaison {
    const WORDS: (&'static str, &'static str) = ("liaison", "Liaison statements");

    fn entry(self, request: &PageRequest<'_>) -> Entry {
        let has_come = self.direction == "in";
        let offers = offer::of_liaison(request, &self);
        let reply = self.reply_by.map_or_default(|day| format!("; a reply is asked for by {}", format::day(&day)));
        let detail = format!("{}, for {}{reply}", if has_come { "Incoming" } else { "Outgoing" }, self.purpose);
        Entry { id: self.id, title: self.title, standing: self.standing, detail, offers }
    }

    fn related(&self) -> Vec<(&'static str, String)> {
        let replies = self.replies.iter().map(|it| ("Reply", format!("liaison/{it}")));
        self.reply_to.iter().map(|it| ("In reply to", format!("liaison/{it}"))).chain(replies).collect()
    }
}

impl Registered for Proposal {
    const WORDS: (&'static str, &'static str) = ("proposal", "Proposals");

    fn entry(self, request: &PageRequest<'_>) -> Entry {
        let is_open = self.deliverable.is_none() && self.standing != "withdrawn";
        let acts = [
            (is_open, Act::WORK_ITEM_ADOPT),
            (is_open && request.offices.speaks_for(&self.by), Act::WORK_ITEM_WITHDRAW),
        ];
        let offers = offer::when(request, &format!("proposal={}&kind={}", self.id, self.kind), &acts);
        let adopted = self.deliverable.map_or_default(|number| format!(", adopted as {number}"));
        Entry {
            id: self.id,
            title: self.title,
            standing: self.standing,
            detail: format::title(&self.kind) + &adopted,
            offers,
        }
    }

    fn related(&self) -> Vec<(&'static str, String)> {
        self.deliverable.iter().map(|it| ("Adopted as", format!("deliverable/{it}"))).collect()
    }
}

#[derive(Template)]
#[template(path = "register.html")]
struct Register {
    layout: Layout,
    /// The meeting whose they are, if not the whole group's.
    of: Option<Link>,
    entries: Vec<Entry>,
    next: Option<String>,
}

#[derive(Template)]
#[template(path = "registered.html")]
struct EntryPage {
    layout: Layout,
    heading: &'static str,
    entry: Entry,
    related: Vec<(&'static str, Link)>,
    versions: Vec<Version>,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// The first of one kind that a meeting has.
pub(crate) struct Results<T> {
    pub(crate) items: Vec<T>,
    /// Where all of them are, if there may be more.
    pub(crate) all: Option<Link>,
}

impl<T: Registered> Results<T> {
    /// Those of the meeting with this subject; `list` is the name of their list's page.
    pub(crate) fn of(subject: &str, list: &str, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let Page { mut items, next_cursor, .. } = of_meeting(subject, None, request)?;
        let all = (next_cursor.is_some() || limits::RESULTS_SHOWN < items.len()).then(|| Link {
            label: format!("All {}", T::WORDS.1.to_lowercase()),
            path: request.paths.with(list, "subject", subject),
        });
        items.truncate(limits::RESULTS_SHOWN);
        Ok(Self { items, all })
    }
}

/// Those of a meeting from a cursor on, until more are found than its page shows, or as many are read as a page may.
fn of_meeting<T: Registered>(
    subject: &str,
    mut cursor: Option<String>,
    request: &PageRequest<'_>,
) -> Result<Page<T>, PageError> {
    let label = subject.strip_prefix(&request.id("meeting/")).ok_or(PageError::Address)?;
    let (mut items, mut read) = (Vec::new(), 0_usize);
    loop {
        let mut params = request.of_group();
        params.extend(cursor.map(|cursor| ("cursor".to_owned(), cursor.into())));
        let mut part: Page<T> = request.ask(T::LIST, &params)?;
        read = read.saturating_add(part.items.len().max(1));
        items.extend(part.items.drain(..).filter(|it| it.meeting() == Some(label)));
        if part.next_cursor.is_none() || limits::RESULTS_SHOWN < items.len() || limits::ITEMS_MAX <= read {
            return Ok(Page { items, ..part });
        }
        cursor = part.next_cursor;
    }
}

/// The list, or the page of the one that the rest of the address names.
pub(crate) fn page<T: Registered>(request: &PageRequest<'_>, rest: &[&str]) -> Result<String, PageError> {
    let (word, heading) = T::WORDS;
    match rest {
        [] => {
            let (asked, group) = (&request.address.parameters, request.paths.usual.as_deref());
            let part: Page<T> = match &asked.subject {
                Some(subject) => of_meeting(subject, asked.cursor.clone(), request)?,
                None => request.part(T::LIST, request.of_group())?,
            };
            let of = asked.subject.as_ref().map(|subject| link::to_subject(subject, &request.paths, group));
            let entries = part.items.into_iter().map(|item| item.entry(request)).collect();
            Ok(Register { layout: request.layout(heading), of, entries, next: part.next_cursor }.render()?)
        }
        [id] => {
            let (item, group) = (request.noun_or_records::<T>(word, id)?, request.group_name()?);
            let to = |own: String| link::to_subject(&request.id(&own), &request.paths, Some(group.as_str()));
            let related = item.related().into_iter().map(|(how, own)| (how, to(own))).collect();
            let entry = item.entry(request);
            let subject = request.id(&format!("{word}/{id}"));
            let lines: Page<RecordLine> = request.part("ledger_listRecords", params([("subject", subject.into())]))?;
            let mut versions = Vec::new();
            for line in &lines.items {
                versions
                    .extend(request.record(line.id)?.map(|record| Version::by_source(&record, request)).transpose()?);
            }
            versions.retain(|version| !version.files.is_empty());
            let layout = request.layout(id).offering(entry.offers.clone());
            Ok(EntryPage {
                layout,
                heading,
                entry,
                related,
                versions,
                timeline: request.rows(lines.items),
                next: lines.next_cursor,
            }
            .render()?)
        }
        _ => Err(PageError::NoSuchPage),
    }
}
