//! The contributions, by number, or the results of a search.

use std::collections::BTreeMap;

use askama::Template;
use plenary_core::Subject;
use plenary_procedure::state::{self, SubjectState};
use plenary_rpc::answer::{Contribution, Page};

use crate::{
    limits,
    page::{Crowd, Layout, Link, Names, PageError, PageRequest, filters, link},
};

pub(crate) mod contribution;

#[derive(Template)]
#[template(path = "contributions.html")]
struct Contributions {
    layout: Layout,
    find: String,
    contributions: Vec<ContributionRow>,
    next: Option<String>,
    is_continued: bool,
    /// Whose they are, if not the whole group's.
    of: Option<Link>,
}

/// A contribution in a list, with its sources.
pub(crate) struct ContributionRow {
    /// The contribution.
    pub(crate) contribution: Contribution,
    /// The organisations that it names as its sources, or else its author.
    pub(crate) sources: Vec<Link>,
}

impl ContributionRow {
    /// The rows for contributions.
    pub(crate) fn all(contributions: Vec<Contribution>, names: &Names<'_>, request: &PageRequest<'_>) -> Vec<Self> {
        let author = |pid: &String| link::to_signer("participant", pid, &request.paths);
        let line = |contribution: Contribution| {
            let mut sources = names.links(&contribution.sources, &request.paths);
            if sources.is_empty() {
                sources.extend(contribution.author.as_ref().map(author));
            }
            Self { contribution, sources }
        };
        contributions.into_iter().map(line).collect()
    }

    /// Whether its number, title or a source contains `words`, which are in lower case.
    pub(crate) fn has(&self, words: &str) -> bool {
        let sources = self.sources.iter().map(|source| &source.label);
        [&self.contribution.id, &self.contribution.title]
            .into_iter()
            .chain(sources)
            .any(|it| it.to_lowercase().contains(words))
    }
}

/// The first contributions of a meeting, a person or an organisation.
pub(crate) struct Excerpt {
    pub(crate) rows: Vec<ContributionRow>,
    /// Where all of them are, if there may be more.
    pub(crate) all: Option<String>,
}

impl Excerpt {
    /// Those of `subject`, out of as many as one page looks through.
    pub(crate) fn of(subject: &str, request: &PageRequest<'_>) -> Result<Self, PageError> {
        let (read, mut own) = (Crowd::contributions(request)?, Vec::new());
        let mut meetings = BTreeMap::new();
        for (id, it) in read.items {
            let is_candidate = match parts(subject) {
                Some((label, "meeting")) => {
                    it.meeting.0.as_str() == label || moves_to(it, request, &mut meetings)? == label
                }
                Some((pid, "participant")) => it.author.is_some_and(|author| author.0.as_name().as_str() == pid),
                Some((id, "organization")) => it.sources.iter().any(|source| source.0.as_str() == id),
                _ => false,
            };
            if is_candidate {
                own.extend(Some(request.noun(&id)?).filter(|it| belongs(it, subject)));
            }
            if limits::CONTRIBUTIONS_SHOWN < own.len() {
                break;
            }
        }
        let has_more = read.is_truncated || limits::CONTRIBUTIONS_SHOWN < own.len();
        own.truncate(limits::CONTRIBUTIONS_SHOWN);
        let rows = ContributionRow::all(own, &request.names(), request);
        Ok(Self { rows, all: has_more.then(|| request.paths.with("contributions", "subject", subject)) })
    }
}

/// The meeting that takes a contribution up if its own does not; `known` spares reading a meeting for each.
fn moves_to(
    contribution: state::Contribution,
    request: &PageRequest<'_>,
    known: &mut BTreeMap<String, Option<SubjectState>>,
) -> Result<String, PageError> {
    let mut read = |path: &str| -> Result<_, PageError> {
        if !known.contains_key(path) {
            let found = Subject::parse(&request.id(path)).map(|it| request.reader.view().subject(&it)).transpose()?;
            known.insert(path.to_owned(), found.flatten().map(|it| it.state));
        }
        Ok(known.get(path).cloned().flatten())
    };
    Ok(contribution.placed(request.node.head.time.0, &mut read)?.meeting.to_string())
}

/// The id and the kind of a subject.
fn parts(subject: &str) -> Option<(&str, &str)> {
    let mut parts = subject.rsplit('/');
    parts.next().zip(parts.next())
}

/// Whether a contribution is for this meeting, or from this participant or organisation.
fn belongs(contribution: &Contribution, subject: &str) -> bool {
    match parts(subject) {
        Some((id, "meeting")) => contribution.meeting == id,
        Some((id, "participant")) => contribution.author.as_deref() == Some(id),
        Some((id, "organization")) => contribution.sources.iter().any(|source| source == id),
        _ => false,
    }
}

/// A page of the contributions; of those that are looked for, as many as one page finds.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let (names, asked) = (request.names(), &request.address.parameters);
    let (find, subject) = (asked.find.as_deref().unwrap_or_default().trim(), asked.subject.as_deref());
    let mut page = Contributions {
        layout: request.layout("Contributions"),
        find: find.to_owned(),
        contributions: Vec::new(),
        next: asked.cursor.clone(),
        is_continued: asked.cursor.is_some(),
        of: subject.map(|subject| link::to_subject(subject, &request.paths, request.paths.usual.as_deref())),
    };
    let (words, mut read) = (find.to_lowercase(), 0_usize);
    loop {
        let mut params = request.of_group();
        params.extend(page.next.map(|cursor| ("cursor".to_owned(), cursor.into())));
        let Page { mut items, next_cursor, .. } = request.ask("contribution_list", &params)?;
        (read, page.next) = (read.saturating_add(items.len().max(1)), next_cursor);
        items.retain(|it| subject.is_none_or(|subject| belongs(it, subject)));
        page.contributions
            .extend(ContributionRow::all(items, &names, request).into_iter().filter(|row| row.has(&words)));
        let is_full = limits::CONTRIBUTIONS_SHOWN <= page.contributions.len() || limits::PART <= read;
        if is_full || page.next.is_none() || (find.is_empty() && subject.is_none()) {
            return Ok(page.render()?);
        }
    }
}
