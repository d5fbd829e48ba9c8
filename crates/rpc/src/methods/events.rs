//! The ledger's events: the records of its log, read on from a place in it.
//!
//! No queue holds them. The log is the list of events and a cursor is a place
//! in it, so nothing is lost between two reads, and a slow reader reads from the
//! disk.

use plenary_core::{Digest, Seal};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::timeout_at;

use crate::{
    fault::Fault,
    limits,
    methods::{
        Arguments, Context, Kind, LIMIT, Method, MethodInfo, Param, Reply,
        events::filter::Filter,
        ledger::{
            record::{RecordLine, read_entry, record_line},
            submission::deadline,
        },
        optional, wait,
    },
    reason::Reason,
    view::View,
};

pub(crate) mod filter;
pub mod subscription;

/// What begins with the founding of the ledger.
const START: &str = "start";

/// How many digits of the ledger's identity stand in a cursor.
const LEDGER_DIGITS: usize = 16;

/// Where to go on.
pub(crate) const AFTER: Param = optional(
    "after",
    Kind::After,
    "The cursor of an earlier answer; \"start\" for everything since the founding; only what is still to come if absent.",
);

/// What is wanted.
pub(crate) const FILTER: Param =
    optional("filter", Kind::Filter, "Which records are wanted: those to which every member applies; all if absent.");

const LIST: MethodInfo = MethodInfo {
    name: "events_list",
    summary: "The records that became final after a place in the log. A page may hold fewer than there are, or none; \
              its cursor leads on.",
    params: &[AFTER, LIMIT, optional("wait_ms", Kind::Wait, "How long to wait for the first one."), FILTER],
    errors: &ERRORS,
};

/// What can go wrong wherever events are read.
pub(crate) const ERRORS: [Reason; 7] = [
    Reason::BAD_CURSOR,
    Reason::NO_SUCH_GROUP,
    Reason::NO_SUCH_MEETING,
    Reason::NO_SUCH_DELIVERABLE,
    Reason::NO_SUCH_ORGANIZATION,
    Reason::HISTORY_NOT_HERE,
    Reason::NODE_STOPPED,
];

/// A record that became final.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct LedgerEvent {
    /// The place after it: who has dealt with this event goes on from there.
    pub cursor: String,
    /// The record.
    pub record: RecordLine,
}

/// The events after a place in the log, in its order.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Events {
    /// The events.
    pub events: Vec<LedgerEvent>,
    /// Where to go on: after the last of them, and after what the filter left out.
    pub cursor: String,
    /// Whether more of the log can be read already.
    pub has_more: bool,
}

/// The method that reads events; `subscription` has those that send them.
pub(crate) fn methods() -> Vec<Method> {
    vec![wait(LIST, list)]
}

fn list(context: Context, arguments: Arguments) -> Reply<Events> {
    Box::pin(async move {
        let deadline = deadline(&arguments);
        let mut follower = Follower::open(&context, arguments).await?;
        let events = follower.read(&context).await?;
        let is_end = events.events.is_empty() && !events.has_more;
        let Some(deadline) = deadline.filter(|_| is_end) else { return Ok(events) };
        match timeout_at(deadline, follower.next(&context)).await {
            Ok(events) => events,
            Err(_) => Ok(follower.nothing()),
        }
    })
}

/// The cursor of a log's `entries`-th place, as `events_list` and `GET /events` take it.
///
/// A page that shows the ledger as it was with so many entries goes on from there.
pub fn cursor(ledger: Digest, entries: u64) -> String {
    let digits: String = ledger.to_hex().chars().take(LEDGER_DIGITS).collect();
    format!("{entries}-{digits}")
}

/// The entries that lie behind the place which `text` names.
fn parse_cursor(ledger: Digest, text: &str) -> Result<u64, Fault> {
    if text == START {
        return Ok(0);
    }
    let entries = text.split_once('-').and_then(|(entries, _)| entries.parse().ok());
    match entries {
        Some(entries) if text == cursor(ledger, entries) => Ok(entries),
        Some(_) => Err(Fault::new(Reason::BAD_CURSOR, "the cursor is a place in another ledger")),
        None => Err(Fault::new(Reason::BAD_CURSOR, "the cursor is no place in the log")),
    }
}

/// Somebody who reads events: what has been read, and what is wanted.
#[derive(Clone, Debug)]
pub(crate) struct Follower {
    ledger: Digest,
    /// The next entry to look at.
    next: u64,
    filter: Filter,
    limit: usize,
}

impl Follower {
    /// A follower as `after`, `filter` and `limit` ask for.
    pub(crate) async fn open(context: &Context, arguments: Arguments) -> Result<Self, Fault> {
        context
            .read(move |view| {
                let ledger = view.ledger().id();
                let next = match arguments.text(AFTER.name) {
                    Some(text) => parse_cursor(ledger, text)?,
                    None => view.head()?.log.size,
                };
                let filter = Filter::open(view, arguments.value(FILTER.name))?;
                Ok(Self { ledger, next, filter, limit: arguments.limit() })
            })
            .await
    }

    /// The next page, as far as it can be read now.
    pub(crate) async fn read(&mut self, context: &Context) -> Result<Events, Fault> {
        let mut reading = self.clone();
        let (events, next) = context
            .read(move |view| {
                let events = reading.page(view)?;
                Ok((events, reading.next))
            })
            .await?;
        self.next = next;
        Ok(events)
    }

    /// The next page; at the end of the log it waits until there is one.
    ///
    /// A page is without events where the filter left out all that was looked
    /// at; then there is more. A caller that stops waiting loses nothing.
    pub(crate) async fn next(&mut self, context: &Context) -> Result<Events, Fault> {
        let mut growth = context.view.growth();
        loop {
            let events = self.read(context).await?;
            if !events.events.is_empty() || events.has_more {
                return Ok(events);
            }
            let stopped = || Fault::new(Reason::NODE_STOPPED, "the node stops");
            growth.wait_for(|size| self.next < *size).await.map_err(|_| stopped())?;
        }
    }

    /// Whether a log of `size` entries has more to read.
    pub(crate) const fn is_behind(&self, size: u64) -> bool {
        self.next < size
    }

    /// How many entries have been read or left out.
    pub(crate) const fn position(&self) -> u64 {
        self.next
    }

    /// The place as a cursor.
    pub(crate) fn cursor(&self) -> String {
        cursor(self.ledger, self.next)
    }

    /// An answer without events that leads on from here.
    fn nothing(&self) -> Events {
        Events { events: Vec::new(), cursor: self.cursor(), has_more: false }
    }

    fn page(&mut self, view: &dyn View) -> Result<Events, Fault> {
        let size = view.head()?.log.size;
        let mut room = limits::EVENTS_BYTES_MAX;
        let mut events = Vec::new();
        for _ in 0..limits::EVENTS_SCAN_MAX {
            if size <= self.next || events.len() == self.limit {
                break;
            }
            let unsound = || Fault::new(Reason::INTERNAL, "an entry within the log cannot be found");
            let entry = view.entry(self.next)?.ok_or_else(unsound)?;
            let Some((file, outcome)) = read_entry(&entry) else {
                self.next = after_own(view, self.next, &entry)?.min(size);
                continue;
            };
            let record = record_line(self.next, file.raw(), outcome);
            if self.filter.admits(view, file.record(), &record)? {
                // The first one always fits.
                match room.checked_sub(entry.len()) {
                    Some(left) => room = left,
                    None if events.is_empty() => room = 0,
                    None => break,
                }
                events.push(LedgerEvent { cursor: cursor(self.ledger, self.next.saturating_add(1)), record });
            }
            self.next = self.next.saturating_add(1);
        }
        Ok(Events { events, cursor: self.cursor(), has_more: self.is_behind(size) })
    }
}

/// Where to read on after an entry that is the ledger's own: blocks without records are passed over.
fn after_own(view: &dyn View, index: u64, entry: &[u8]) -> Result<u64, Fault> {
    let next = index.saturating_add(1);
    let idle = Seal::from_line(entry).ok().filter(|seal| seal.count == 0);
    let Some(seal) = idle else { return Ok(next) };
    let records = view.records(seal.height.records_in(next), 1)?;
    Ok(records.first().copied().unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_is_a_place_in_one_ledger() {
        let [ledger, other] = [Digest::of(b"one"), Digest::of(b"two")];
        assert_eq!(parse_cursor(ledger, &cursor(ledger, 17)), Ok(17));
        assert_eq!(parse_cursor(ledger, "start"), Ok(0));
        for (text, message) in [
            (cursor(other, 17), "another ledger"),
            (format!("0{}", cursor(ledger, 17)), "another ledger"),
            ("17".to_owned(), "no place"),
            (String::new(), "no place"),
        ] {
            let fault = parse_cursor(ledger, &text).unwrap_err();
            assert!(fault.data.reason == "bad_cursor" && fault.data.message.contains(message), "{text}: {fault:?}");
        }
    }
}
