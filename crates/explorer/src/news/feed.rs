//! The newest records as Atom (RFC 4287). An entry's id is its record's, and so the same at every node.

use std::{cmp::Reverse, collections::BTreeSet};

use askama::Template;
use plenary_rpc::{
    answer::{Group, Page, RecordLine},
    json::Time,
};

use crate::{
    limits::FOUND_MAX,
    page::{PageError, PageRequest, Paths, RecordRow, filters, request::params},
};

#[derive(Template)]
#[template(path = "feed.xml")]
struct Feed<'a> {
    id: String,
    title: String,
    pages: &'a str,
    updated: Time,
    /// Each with the title that its record states.
    entries: Vec<(RecordRow, String)>,
}

pub(super) fn write(
    request: &PageRequest<'_>,
    (group, pages): (&Group, &str),
    who: Option<&str>,
) -> Result<String, PageError> {
    let words = who.map_or_else(|| format!("\"group\":\"{}\"", group.id), |who| format!("\"{who}\""));
    let found = request.holding(&words, None)?.0.into_iter().map(|record| record.line);
    let mut lines: Vec<RecordLine> = found.filter(|line| line.group.as_ref() == Some(&group.id)).collect();
    // A member also follows what others do about the texts that they have worked on.
    let is_text = |subject: &&String| {
        matches!(subject.split('/').nth(1), Some("contribution" | "deliverable" | "action" | "proposal" | "liaison"))
    };
    let followed: BTreeSet<String> =
        lines.iter().filter(|_| who.is_some()).flat_map(|line| &line.subjects).filter(is_text).cloned().collect();
    for subject in followed.into_iter().take(FOUND_MAX) {
        lines.extend(
            request.ask::<Page<RecordLine>>("ledger_listLatestRecords", &params([("subject", subject.into())]))?.items,
        );
    }
    lines.sort_by_key(|line| Reverse(line.index.0));
    lines.dedup_by_key(|line| line.index.0);
    let mut entries = Vec::new();
    for line in lines.into_iter().take(FOUND_MAX) {
        let title =
            request.record(line.id)?.and_then(|record| Some(format!("“{}”. ", record.body.get("title")?.as_str()?)));
        entries.push((RecordRow::of(line, &Paths::default(), Some(&group.id)), title.unwrap_or_default()));
    }
    let feed = Feed {
        id: format!("{}/{}/{}", request.node.ledger, group.id, who.unwrap_or_default()),
        title: format!("{}{}", group.title, who.map_or("", |_| ": my work")),
        updated: entries.first().map_or(request.node.head.time, |(row, _)| row.time),
        pages,
        entries,
    };
    // XML has no way to write these two, and one title would make the whole feed unreadable.
    Ok(feed.render()?.replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}"))
}
