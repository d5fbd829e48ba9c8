//! What a request asks for, and how the addresses of pages are written.
//!
//! An address is `/meetings/1`; where the ledger has several groups it is
//! `/groups/fg-ai/meetings/1`. `.json` at its end asks for the answer of the method that
//! the page reads, `?as_of=` for the page as it was after a block.

use std::{fmt::Display, sync::Arc};

use axum::{extract, http::Uri};
use serde::Deserialize;

use crate::page::{Visitor, format};

/// In which form an answer is asked for.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Form {
    /// For people.
    Page,
    /// For programs.
    Json,
    /// For calendars.
    Calendar,
    /// For readers of feeds.
    Feed,
}

/// What stands after the question mark.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Parameters {
    /// The block after which the ledger is looked at.
    pub(crate) as_of: Option<u64>,
    /// Where a list goes on.
    pub(crate) cursor: Option<String>,
    /// The subject whose records are listed.
    pub(crate) subject: Option<String>,
    /// What somebody looks for in a list.
    pub(crate) find: Option<String>,
    /// The method of the interface that somebody tries.
    pub(crate) method: Option<String>,
    /// Its parameters, as JSON.
    pub(crate) params: Option<String>,
}

/// The words of a query that make another page of the same name; `as_of` is written by `Paths`.
const OWN: [&str; 5] = ["subject", "find", "method", "params", CURSOR];

/// The parameter for the next part of a list.
const CURSOR: &str = "cursor";

/// An address, taken apart.
#[derive(Clone, Debug)]
pub(crate) struct Address {
    /// The group that is named, if one is.
    pub(crate) group: Option<String>,
    /// The parts of the page's name.
    pub(crate) parts: Vec<String>,
    /// The form asked for.
    pub(crate) form: Form,
    /// What stands after the question mark.
    pub(crate) parameters: Parameters,
    /// The same as it was written, without the time.
    pub(crate) query: Query,
    /// What stands before the page's name where people reach this node, such as `http://localhost:8645`, if that is known.
    pub(crate) origin: Option<String>,
    /// Who asks, if they have signed in.
    pub(crate) visitor: Option<Arc<Visitor>>,
    /// Where people can sign in, as whom a guest can first: nobody, outside a demonstration.
    pub(crate) entrance: Option<Option<String>>,
}

impl Address {
    /// Reads an address; none if what stands after the question mark has another form.
    pub(crate) fn read(uri: &Uri) -> Option<Self> {
        let extract::Query(parameters) = extract::Query::<Parameters>::try_from_uri(uri).ok()?;
        // Of the characters of an id, this is the one that programs escape when they put it into an address.
        let path = uri.path().replace("%3A", ":").replace("%3a", ":");
        let path = path.trim_matches('/');
        let (path, form) = path.strip_suffix(".json").map_or((path, Form::Page), |path| (path, Form::Json));
        let mut parts: Vec<String> = path.split('/').filter(|part| !part.is_empty()).map(str::to_owned).collect();
        // The first page has no name of its own, so that its answer has this one.
        parts.pop_if(|last| form == Form::Json && last.as_str() == "index");
        let mut group = None;
        if parts.first().is_some_and(|first| first == "groups") && parts.len() > 1 {
            let rest = parts.split_off(2);
            group = parts.pop();
            parts = rest;
        }
        Some(Self {
            group,
            parts,
            form,
            parameters,
            query: Query::of(uri),
            origin: None,
            visitor: None,
            entrance: None,
        })
    }

    /// The parts, to be matched.
    pub(crate) fn parts(&self) -> Vec<&str> {
        self.parts.iter().map(String::as_str).collect()
    }

    /// How addresses are written on this page.
    pub(crate) fn paths(&self) -> Paths {
        Paths { group: self.group.clone(), as_of: self.parameters.as_of, visitor: self.visitor.clone(), usual: None }
    }
}

/// What a page is asked for beside its name and time, each word as it was written.
#[derive(Clone, Debug, Default)]
pub(crate) struct Query(Vec<(&'static str, String)>);

impl Query {
    fn of(uri: &Uri) -> Self {
        let pairs = uri.query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
        let own = |(field, value): (&str, &str)| Some((*OWN.iter().find(|own| **own == field)?, value.to_owned()));
        Self(pairs.filter_map(own).collect())
    }

    /// The same where a list goes on at `cursor`; without one, at its beginning.
    pub(crate) fn going_on(&self, cursor: Option<&str>) -> Self {
        let others = self.0.iter().filter(|(field, _)| *field != CURSOR).cloned();
        Self(others.chain(cursor.map(|cursor| (CURSOR, cursor.to_owned()))).collect())
    }

    /// An address with this query.
    pub(crate) fn at(&self, address: String) -> String {
        self.0.iter().fold(address, |address, (field, value)| more(&address, field, value))
    }
}

/// How the addresses on a page are written: they stay in its group and in its time.
#[derive(Clone, Debug, Default)]
pub(crate) struct Paths {
    group: Option<String>,
    as_of: Option<u64>,
    /// For whom they are written.
    pub(crate) visitor: Option<Arc<Visitor>>,
    /// The group that is meant where the address names none.
    pub(crate) usual: Option<String>,
}

impl Paths {
    /// A participant's name for who may see it, and the beginning of the pseudonym for everybody else.
    pub(crate) fn person(&self, pid: &str) -> String {
        let name = || self.visitor.as_ref()?.name(self.group.as_ref().or(self.usual.as_ref())?, pid);
        name().unwrap_or_else(|| format::short(pid).to_owned())
    }

    /// The address of a page by its name, such as `meetings`; empty for the first page.
    pub(crate) fn page(&self, name: &str) -> String {
        let group = self.group.as_ref().map_or_default(|group| format!("/groups/{group}"));
        let as_of = self.as_of.map_or_default(|height| format!("?as_of={height}"));
        format!("{group}/{name}{as_of}")
    }

    /// The address of one of a kind, such as `meetings` and `1`.
    pub(crate) fn to(&self, folder: &str, id: impl Display) -> String {
        self.page(&format!("{folder}/{id}"))
    }

    /// The same address with one more word after the question mark.
    pub(crate) fn with(&self, name: &str, field: &str, value: impl Display) -> String {
        more(&self.page(name), field, value)
    }

    /// The block after which the ledger is looked at, if that is not its end.
    pub(crate) const fn as_of(&self) -> Option<u64> {
        self.as_of
    }

    /// How addresses are written after the block at `height`; without one, at the ledger's end.
    pub(crate) fn at(&self, height: Option<u64>) -> Self {
        Self { as_of: height, ..self.clone() }
    }

    /// How the addresses of `group` are written, which may be another one.
    pub(crate) fn of(&self, group: &str, own: Option<&str>) -> Self {
        let is_own = own == Some(group);
        Self { group: if is_own { self.group.clone() } else { Some(group.to_owned()) }, ..self.clone() }
    }
}

/// An address with one more word after its question mark.
fn more(address: &str, field: &str, value: impl Display) -> String {
    let sign = if address.contains('?') { '&' } else { '?' };
    format!("{address}{sign}{field}={value}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(uri: &str) -> Address {
        Address::read(&uri.parse().unwrap()).unwrap()
    }

    #[test]
    fn an_address_names_a_page_a_group_and_a_form() {
        //    address, group, parts, form
        for (uri, group, parts, form) in [
            ("/", None, vec![], Form::Page),
            ("/index.json", None, vec![], Form::Json),
            ("/meetings/", None, vec!["meetings"], Form::Page),
            ("/deliverables/D1.1", None, vec!["deliverables", "D1.1"], Form::Page),
            ("/deliverables/D1.1.json", None, vec!["deliverables", "D1.1"], Form::Json),
            ("/records/sha256%3Aab.json", None, vec!["records", "sha256:ab"], Form::Json),
            ("/records/sha256%3aab%2F", None, vec!["records", "sha256:ab%2F"], Form::Page),
            ("/groups/fg-ai", Some("fg-ai"), vec![], Form::Page),
            ("/groups/fg-ai/index.json", Some("fg-ai"), vec![], Form::Json),
            ("/groups/fg-ai/meetings/1", Some("fg-ai"), vec!["meetings", "1"], Form::Page),
        ] {
            let address = read(uri);
            assert_eq!((address.group.as_deref(), address.parts(), address.form), (group, parts, form), "{uri}");
        }
        assert!(Address::read(&"/?as_of=soon".parse().unwrap()).is_none());
    }

    #[test]
    fn what_was_asked_for_is_written_as_it_was() {
        let query = read("/records?find=a%26b&as_of=7&cursor=x&other=1").query;
        assert_eq!(query.at("/records?as_of=8".to_owned()), "/records?as_of=8&find=a%26b&cursor=x");
        assert_eq!(query.going_on(Some("y")).at("/records".to_owned()), "/records?find=a%26b&cursor=y");
        assert_eq!(query.going_on(None).at("/records".to_owned()), "/records?find=a%26b");
    }

    #[test]
    fn links_stay_in_their_group_and_time() {
        let paths = read("/groups/fg-ai/meetings?as_of=7").paths();
        assert_eq!(paths.to("meetings", 1), "/groups/fg-ai/meetings/1?as_of=7");
        assert_eq!(paths.with("records", "cursor", "x"), "/groups/fg-ai/records?as_of=7&cursor=x");
        assert_eq!(paths.at(None).page("rules"), "/groups/fg-ai/rules");
        let paths = read("/").paths();
        assert_eq!(paths.of("fg-dlt", Some("fg-dlt")).page("group"), "/group");
        assert_eq!(paths.of("fg-ai", Some("fg-dlt")).page("group"), "/groups/fg-ai/group");
    }
}
