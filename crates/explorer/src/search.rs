//! One field for all that a group has: numbers, titles and sources, then the texts and the names that the visitor may read.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use askama::Template;
use plenary_core::Subject;
use plenary_input::words;
use plenary_rpc::view::SubjectView;

use self::{
    texts::{Found, Texts},
    title::{described, spaced},
};
use crate::{
    limits::{FOUND_MAX, PART},
    page::{Layout, Link, PageError, PageRequest, filters, link},
};

pub(crate) mod texts;
mod title;
mod version;

/// The kinds of subjects that have titles.
const KINDS: [&str; 8] =
    ["deliverable", "contribution", "document", "meeting", "decision", "action", "liaison", "proposal"];

/// The most words that are looked for.
const WORDS_MAX: usize = 16;

/// The most subjects that are read because their words were found in memory.
const CANDIDATES_MAX: usize = 200;

#[derive(Template)]
#[template(path = "search.html")]
struct Search {
    layout: Layout,
    find: String,
    hits: Vec<Hit>,
    count: usize,
    /// The files that were not read yet.
    unread: usize,
    /// Whether the node is reading new records and files.
    is_reading: bool,
    is_truncated: bool,
    /// The last participant whose name was looked at, if there are more.
    next: Option<String>,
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

/// A word that is looked for, as it stands in a text that has a space around each of its own.
fn needle(word: &String) -> String {
    match word.chars().next() {
        Some('0'..='9') => format!(" {word} "),
        Some('a'..='z') => format!(" {word}"),
        // Not every script has spaces.
        _ => word.clone(),
    }
}

/// The words of a number without a revision after it.
fn unrevised(asked: &[String]) -> &[String] {
    match asked {
        [number @ .., word, _] if !number.is_empty() && ["r", "rev", "v", "add", "corr"].contains(&word.as_str()) => {
            number
        }
        whole => whole,
    }
}

/// Whether the words are a number: whole or its end, with the group before it or a revision after it.
fn is_number(asked: &[String], number: &str) -> bool {
    let asked = unrevised(asked);
    // Most of many numbers fail here, where it costs nothing.
    let ends_otherwise = |last: &String| match (last.starts_with(char::is_numeric), last.ends_with(char::is_numeric)) {
        (true, _) => !number.ends_with(last),
        (false, ends_with_digit) => !ends_with_digit && number.ends_with(char::is_numeric),
    };
    if asked.last().is_some_and(ends_otherwise) {
        return false;
    }
    let own = words::of(number);
    let run_on = |words: &[String]| {
        words
            .iter()
            .map(|it| if it.starts_with(char::is_numeric) { format!("{it}.") } else { it.clone() })
            .collect::<String>()
    };
    own.ends_with(asked) || run_on(asked).ends_with(&run_on(&own))
}

/// The kind and the id of a subject of a group.
fn parts(subject: &Subject) -> (&str, &str) {
    let mut parts = subject.as_str().rsplit('/');
    let id = parts.next().unwrap_or_default();
    (parts.next().unwrap_or_default(), id)
}

/// What is looked for, and where.
struct Question<'a> {
    request: &'a PageRequest<'a>,
    group: &'a str,
    asked: Vec<String>,
    needles: Vec<String>,
}

impl Question<'_> {
    fn has_all(&self, text: &str) -> bool {
        self.needles.iter().all(|needle| text.contains(needle))
    }

    fn is_number(&self, subject: &Subject) -> bool {
        match parts(subject) {
            ("participant", _) => false,
            ("meeting", id) => is_number(&self.asked, &format!("meeting {id}")),
            (_, id) => is_number(&self.asked, id),
        }
    }

    /// The first subjects of each kind, and of the others those whose words the node has found in its memory.
    fn titled(&self, texts: Option<&Texts>, found: &Found, page: &mut Search) -> Result<Vec<SubjectView>, PageError> {
        let (reader, mut read, mut rests) = (self.request.reader, Vec::new(), Vec::new());
        for kind in KINDS {
            let prefix = format!("{}/{kind}/", self.group);
            let (first, has_more) = reader.children(&prefix, None, PART)?;
            rests.extend(first.last().filter(|_| has_more).map(|last| (prefix, last.subject.clone())));
            read.extend(first);
        }
        let Some(texts) = texts.filter(|_| !rests.is_empty()) else {
            page.is_truncated = !rests.is_empty();
            return Ok(read);
        };
        let is_unread = |it: &Subject| rests.iter().any(|(prefix, last)| last < it && it.as_str().starts_with(prefix));
        let most = CANDIDATES_MAX + 1;
        let numbers = texts.titled(most, |it, _| self.is_number(it) && is_unread(it));
        let titles = texts.titled(most, |it, words| self.has_all(words) && is_unread(it));
        let mut seen = BTreeSet::new();
        let within = found.subjects.keys().filter(|it| is_unread(it));
        let mut candidates = numbers.iter().chain(&titles).chain(within).filter(|it| seen.insert(*it));
        for subject in candidates.by_ref().take(CANDIDATES_MAX) {
            read.extend(reader.view().subject(subject)?);
        }
        page.is_truncated = candidates.next().is_some() || found.is_full;
        Ok(read)
    }

    /// A part of the participants. Their names are kept in no memory, so that an erasure leaves none behind.
    fn people(&self, page: &mut Search) -> Result<Vec<SubjectView>, PageError> {
        if self.request.address.visitor.is_none() {
            return Ok(Vec::new());
        }
        let prefix = format!("{}/participant/", self.group);
        let after =
            self.request.address.parameters.cursor.as_ref().and_then(|pid| Subject::parse(&format!("{prefix}{pid}")));
        let (people, has_more) = self.request.reader.children(&prefix, after, PART)?;
        page.next = people.last().filter(|_| has_more).map(|last| parts(&last.subject).1.to_owned());
        Ok(people)
    }

    fn hit(&self, it: SubjectView, within: &BTreeMap<Subject, bool>) -> Option<Hit> {
        let request = self.request;
        let (title, sources, mark) = match parts(&it.subject) {
            ("participant", pid) => (request.address.visitor.as_ref()?.name(self.group, pid)?, String::new(), None),
            _ => described(it.state, &request.names())?,
        };
        let place = match within.get(&it.subject) {
            _ if self.is_number(&it.subject) => Place::Number,
            _ if self.has_all(&spaced(&title, &sources)) => Place::Title,
            Some(true) => Place::Text,
            Some(false) => Place::EarlierText,
            None => return None,
        };
        let what = link::to_subject(it.subject.as_str(), &request.paths, Some(self.group));
        let mark = mark.or_else(|| (place == Place::EarlierText).then_some("superseded"));
        Some(Hit { what, title, sources, place, mark })
    }
}

pub(crate) fn page(request: &PageRequest<'_>, texts: Option<&Arc<Texts>>) -> Result<String, PageError> {
    let (group, find) = (request.group_name()?, request.address.parameters.find.clone().unwrap_or_default());
    let asked: Vec<String> = words::of(&find).into_iter().take(WORDS_MAX).collect();
    let mut page = Search {
        layout: request.layout("Search"),
        find,
        hits: Vec::new(),
        count: 0,
        unread: 0,
        is_reading: false,
        is_truncated: false,
        next: None,
    };
    if asked.is_empty() {
        return Ok(page.render()?);
    }
    let question = Question { request, group: group.as_str(), needles: asked.iter().map(needle).collect(), asked };
    // A search goes on among people alone.
    let (mut found, mut read) = (Found::default(), Vec::new());
    if request.address.parameters.cursor.is_none() {
        found = texts.map_or_default(|texts| texts.find(request, &|text| question.has_all(text)));
        read = question.titled(texts.map(Arc::as_ref), &found, &mut page)?;
    }
    read.extend(question.people(&mut page)?);
    page.hits = read.into_iter().filter_map(|it| question.hit(it, &found.subjects)).collect();
    page.hits.sort_by_key(|hit| (hit.place, hit.mark.is_some()));
    (page.count, page.unread, page.is_reading) = (page.hits.len(), found.unread, found.is_reading);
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
