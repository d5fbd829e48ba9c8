//! One field for all that a group has: numbers, titles and sources, then the texts and the names that the visitor may read.

use std::{collections::BTreeMap, sync::Arc};

use askama::Template;
use plenary_input::words;
use plenary_procedure::state::{DeliverableStanding, ProposalStanding, Standing, SubjectState};

use self::texts::{Found, Texts};
use crate::{
    limits::FOUND_MAX,
    page::{Layout, Link, Names, PageError, PageRequest, filters, link},
};

pub(crate) mod texts;

/// The kinds of subjects that are searched.
const KINDS: [&str; 9] =
    ["deliverable", "contribution", "document", "meeting", "decision", "action", "liaison", "proposal", "participant"];

/// The most subjects of a kind that are looked at, and the most words that are looked for.
const SUBJECTS_MAX: usize = 20_000;
const WORDS_MAX: usize = 16;

#[derive(Template)]
#[template(path = "search.html")]
struct Search {
    layout: Layout,
    find: String,
    hits: Vec<Hit>,
    count: usize,
    /// The files that were not read yet.
    unread: usize,
    is_truncated: bool,
}

struct Hit {
    what: Link,
    title: String,
    sources: String,
    place: Place,
    mark: Option<&'static str>,
}

/// Where the words stand, the best first.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
enum Place {
    Number,
    Title,
    Text,
    EarlierText,
}

/// Whether a word that is looked for is among those of a text, which has a space around each.
fn has(text: &str, word: &str) -> bool {
    match word.chars().next() {
        Some('0'..='9') => text.contains(&format!(" {word} ")),
        Some('a'..='z') => text.contains(&format!(" {word}")),
        // Not every script has spaces.
        _ => text.contains(word),
    }
}

fn spaced(words: &[String]) -> String {
    format!(" {} ", words.join(" "))
}

/// Whether the words are a number: whole or its end, with the group before it or a revision after it.
fn is_number(asked: &[String], number: &str) -> bool {
    let asked = match asked {
        [number @ .., word, _] if !number.is_empty() && ["r", "rev", "v", "add", "corr"].contains(&word.as_str()) => {
            number
        }
        whole => whole,
    };
    let own = words::of(number);
    let run_on = |words: &[String]| {
        words
            .iter()
            .map(|it| if it.starts_with(char::is_numeric) { format!("{it}.") } else { it.clone() })
            .collect::<String>()
    };
    own.ends_with(asked) || run_on(asked).ends_with(&run_on(&own))
}

/// A subject's title and sources, and what has become of it.
#[expect(clippy::wildcard_enum_match_arm, reason = "most kinds of subjects have no title")]
fn described(state: SubjectState, names: &Names) -> Option<(String, String, Option<&'static str>)> {
    let (title, mark) = match state {
        SubjectState::Voided(it) => {
            return described(*it.was, names).map(|(title, sources, _)| (title, sources, Some("void")));
        }
        SubjectState::Contribution(it) => {
            let sources: Vec<&str> = it.sources.iter().map(|id| names.of(id.0.as_str())).collect();
            let withdrawn = (it.standing == Standing::Withdrawn).then_some("withdrawn");
            return Some((
                it.title.to_string(),
                sources.join(", "),
                it.merged_into.map(|_| "superseded").or(withdrawn),
            ));
        }
        SubjectState::Paper(it) => (it.title, it.withdrawn.map(|_| "withdrawn")),
        SubjectState::Meeting(it) => (it.title, it.cancelled.map(|_| "cancelled")),
        SubjectState::Deliverable(it) => {
            (it.title, (it.standing == DeliverableStanding::Discontinued).then_some("discontinued"))
        }
        SubjectState::Proposal(it) => (it.title, (it.standing == ProposalStanding::Withdrawn).then_some("withdrawn")),
        SubjectState::Decision(it) => (it.title, None),
        SubjectState::Action(it) => (it.title, None),
        SubjectState::Liaison(it) => (it.title, None),
        _ => return None,
    };
    Some((title.to_string(), String::new(), mark))
}

pub(crate) fn page(request: &PageRequest<'_>, texts: Option<&Arc<Texts>>) -> Result<String, PageError> {
    let (group, find) = (request.group_name()?, request.address.parameters.find.clone().unwrap_or_default());
    let asked: Vec<String> = words::of(&find).into_iter().take(WORDS_MAX).collect();
    let mut page =
        Search { layout: request.layout("Search"), find, hits: Vec::new(), count: 0, unread: 0, is_truncated: false };
    if asked.is_empty() {
        return Ok(page.render()?);
    }
    let has_all = |text: &str| asked.iter().all(|word| has(text, word));
    let mut within = BTreeMap::new();
    if let Some(texts) = texts {
        Found { subjects: within, unread: page.unread } = texts.find(request, &has_all);
    }
    let names = request.names()?;
    for kind in KINDS {
        let all = request.reader.view().subjects(&format!("{group}/{kind}/"), None, SUBJECTS_MAX)?;
        page.is_truncated |= all.len() == SUBJECTS_MAX;
        for it in all {
            let id = it.subject.as_str().rsplit('/').next().unwrap_or_default();
            let name = || Some((request.address.visitor.as_ref()?.name(group.as_str(), id)?, String::new(), None));
            let Some((title, sources, mark)) =
                (if kind == "participant" { name() } else { described(it.state, &names) })
            else {
                continue;
            };
            let number =
                if ["meeting", "participant"].contains(&kind) { format!("{kind} {id}") } else { id.to_owned() };
            let place = match within.get(&it.subject) {
                _ if kind != "participant" && is_number(&asked, &number) => Place::Number,
                _ if has_all(&spaced(&words::of(&format!("{title} {sources}")))) => Place::Title,
                Some(true) => Place::Text,
                Some(false) => Place::EarlierText,
                None => continue,
            };
            let what = link::to_subject(it.subject.as_str(), &request.paths, Some(group.as_str()));
            let mark = mark.or_else(|| (place == Place::EarlierText).then_some("superseded"));
            page.hits.push(Hit { what, title, sources, place, mark });
        }
    }
    page.hits.sort_by_key(|hit| (hit.place, hit.mark.is_some()));
    page.count = page.hits.len();
    page.hits.truncate(FOUND_MAX);
    Ok(page.render()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_found_in_any_spelling() {
        let is = |asked, number| is_number(&words::of(asked), number);
        for asked in ["DLT-I-007", "dlt i 7", "DLTI007", "I-7", "7", "FG DLT–I–007", "DLT-I-007-R1", "DLT-I-007 Rev.2"]
        {
            assert!(is(asked, "DLT-I-007") && !is(asked, "DLT-I-017") && !is(asked, "DLT-I-070"), "{asked}");
        }
        assert!(is("d 1.1 v3", "D1.1") && !is("D11", "D1.1"));
    }
}
