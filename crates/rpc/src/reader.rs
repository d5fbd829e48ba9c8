//! The methods that read, called from within a node: what its pages are made of.
//!
//! A page asks as any client does, by the method's name and with parameters by
//! name, so that what it shows is what the interface answers.

use std::sync::LazyLock;

use plenary_core::{Digest, Outcome, RecordFile, Subject};
use plenary_procedure::state::Noun;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, value::RawValue};

use crate::{
    answer::{Dossier, Group, Named, Page, Role},
    fault::Fault,
    methods::{self, Arguments, Handler, Method, deliverable},
    reason::Reason,
    view::{SubjectView, View},
};

pub use crate::methods::{
    deliverable::acts::Acts,
    events::cursor,
    group::affiliation::at as affiliation,
    ledger::{
        preview::judge as preview,
        sequel::{is_voidable, of as sequel},
    },
    method::Context,
    node::validator::epoch,
};

static METHODS: LazyLock<Vec<Method>> = LazyLock::new(methods::all);

/// Parameters, by name.
pub type Params = Map<String, Value>;

/// Reads a view through the methods.
#[derive(Clone, Copy)]
pub struct Reader<'a> {
    view: &'a dyn View,
}

/// Whether there is a method of this name that only reads, so that a reader can call it.
pub fn reads(method: &str) -> bool {
    METHODS.iter().any(|known| known.info.name == method && matches!(known.handler, Handler::Read(_)))
}

impl<'a> Reader<'a> {
    /// A reader of `view`.
    pub const fn new(view: &'a dyn View) -> Self {
        Self { view }
    }

    /// What it reads.
    pub const fn view(&self) -> &'a dyn View {
        self.view
    }

    /// The state of a subject, such as `fg-dlt/group`, if it is recorded and of that kind.
    pub fn state<T: Noun>(&self, subject: &str) -> Result<Option<T>, Fault> {
        Ok(methods::subjects::state(self.view, subject)?.map(|(_, state)| state))
    }

    /// The subjects directly under a prefix such as `fg-dlt/meeting/`, after `after`, at most `most`; and whether it
    /// has more. To look through many, these cost a fraction of a list's answers.
    pub fn children(
        &self,
        prefix: &str,
        after: Option<Subject>,
        most: usize,
    ) -> Result<(Vec<SubjectView>, bool), Fault> {
        methods::subjects::children(self.view, prefix, after, most)
    }

    /// What a list holds, page by page until `most` are there; and whether it has more.
    pub fn walk<T: DeserializeOwned>(
        &self,
        method: &str,
        mut params: Params,
        most: usize,
    ) -> Result<(Vec<T>, bool), Fault> {
        params.insert("limit".to_owned(), crate::limits::PAGE_MAX.into());
        let mut items = Vec::new();
        loop {
            let page: Page<T> = self.ask(method, &params)?;
            items.extend(page.items);
            match page.next_cursor {
                Some(cursor) if items.len() < most => params.insert("cursor".to_owned(), cursor.into()),
                next => return Ok((items, next.is_some())),
            };
        }
    }

    /// All of one kind that a group has.
    pub fn all<T: Named + DeserializeOwned>(&self, group: &str) -> Result<Vec<T>, Fault> {
        Ok(self.walk(T::LIST, Params::from_iter([("group".to_owned(), group.into())]), usize::MAX)?.0)
    }

    /// A group's roles, but of those of delegates only the ones that `pid` holds or held.
    pub fn officers(&self, group: &str, pid: Option<&str>) -> Result<Vec<Role>, Fault> {
        methods::group::role::officers(self.view, group, pid)
    }

    /// All groups.
    pub fn groups(&self) -> Result<Vec<Group>, Fault> {
        Ok(self.walk("group_list", Params::new(), usize::MAX)?.0)
    }

    /// The record whose entry has this index in the log; none if that is the ledger's own.
    pub fn entry(&self, index: u64) -> Result<Option<(RecordFile, Outcome)>, Fault> {
        Ok(self.view.entry(index)?.and_then(|entry| methods::ledger::record::read_entry(&entry)))
    }

    /// What a method answers, as it would be sent.
    pub fn call(&self, method: &str, params: &Params) -> Result<Box<RawValue>, Fault> {
        let unknown = || Fault::new(Reason::UNKNOWN_METHOD, "there is no method of this name that only reads");
        let found = METHODS.iter().find(|known| known.info.name == method).ok_or_else(unknown)?;
        let Handler::Read(handler) = &found.handler else { return Err(unknown()) };
        let params = Value::Object(params.clone()).to_string();
        handler(self.view, &Arguments::read(found.info.params, Some(&params))?)
    }

    /// What a method answers, in its type.
    pub fn ask<T: DeserializeOwned>(&self, method: &str, params: &Params) -> Result<T, Fault> {
        let other = |_| Fault::new(Reason::INTERNAL, "the answer has another form than was expected");
        serde_json::from_str(self.call(method, params)?.get()).map_err(other)
    }

    /// Whether the node hands a document to everybody.
    pub fn offers(&self, document: &Digest) -> Result<bool, Fault> {
        Ok(self.view.offers(document)?)
    }

    /// One of a kind, such as `reader.noun::<Meeting>("1")`.
    pub fn noun<T: Named + DeserializeOwned>(&self, id: &str) -> Result<T, Fault> {
        self.ask(T::GET, &Params::from_iter([("id".to_owned(), id.into())]))
    }

    /// A page of those of one kind.
    pub fn nouns<T: Named + DeserializeOwned>(&self, params: &Params) -> Result<Page<T>, Fault> {
        self.ask(T::LIST, params)
    }
}

/// A deliverable's dossier, as `deliverable_getDossier` answers it.
pub async fn dossier(context: &Context, params: &Params) -> Result<Dossier, Fault> {
    let params = Value::Object(params.clone()).to_string();
    deliverable::dossier(context.clone(), Arguments::read(deliverable::DOSSIER.params, Some(&params))?).await
}
