//! A request for a page: its parameters, and how the page reads the ledger.

use std::sync::{Mutex, PoisonError};

use plenary_core::{Digest, Height, Moment, Name};
use plenary_input::timezone;
use plenary_procedure::{
    record::{Capacity, RecordType},
    state::{Noun, Organization, Ruleset},
};
use plenary_rpc::{
    answer::{Group, Named, NodeStatus, Page, Record, RecordLine, Role, Sequel},
    challenge::Requester,
    json::Hash,
    reader::{self, Params, Reader},
    reason::Reason,
};
use serde::de::DeserializeOwned;
use serde_json::{Value, value::RawValue};

use crate::{
    limits,
    page::{Address, Form, Heading, Layout, Link, PageError, Paths, RecordRow, format, offices::Offices, wording},
    tally::Tally,
};

/// A request for a page.
#[derive(Clone)]
pub(crate) struct PageRequest<'a> {
    /// What it asks for.
    pub(crate) address: &'a Address,
    /// How links on the page are written.
    pub(crate) paths: Paths,
    /// The group that the page is about, if there is one.
    pub(crate) group: Option<Group>,
    /// The node, and the ledger's end.
    pub(crate) node: NodeStatus,
    /// In which capacities the visitor signs.
    pub(crate) offices: Offices,
    /// The ledger at the page's time.
    pub(crate) reader: Reader<'a>,
    signers: Vec<String>,
    tally: &'a Mutex<Tally>,
}

/// All that there are of a kind, or as many as one page reads.
pub(crate) struct All<T> {
    /// The items.
    pub(crate) items: Vec<T>,
    /// Whether there are more.
    pub(crate) is_truncated: bool,
}

/// The names of organisations, each looked up when a page shows it.
#[derive(Clone, Copy)]
pub(crate) struct Names<'a>(pub(crate) Reader<'a>);

impl Names<'_> {
    fn find(&self, id: &str) -> Option<Organization> {
        self.0.state(&format!("organization/{id}")).ok().flatten()
    }

    /// The name of an organisation, or its id if it is not on record; the ledger's founders have abbreviations alone.
    pub(crate) fn of(&self, id: &str) -> String {
        match self.find(id) {
            Some(found) => found.title.map_or_else(|| id.to_uppercase(), |title| title.to_string()),
            None => id.to_owned(),
        }
    }

    /// Whether an organisation is registered; the operator of a validator need not be.
    pub(crate) fn has(&self, id: &str) -> bool {
        self.find(id).is_some()
    }

    /// The link to the page of an organisation.
    pub(crate) fn link(&self, id: &str, paths: &Paths) -> Link {
        Link { label: self.of(id), path: paths.to("organisations", id) }
    }

    /// The organisations as links.
    pub(crate) fn links(&self, ids: &[String], paths: &Paths) -> Vec<Link> {
        ids.iter().map(|id| self.link(id, paths)).collect()
    }
}

/// Parameters by name.
pub(crate) fn params<const N: usize>(members: [(&str, Value); N]) -> Params {
    members.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

/// Where a page is shown of a group that has its terms and is not established yet; their record leads to such pages.
fn unestablished(reader: Reader<'_>, address: &Address) -> Option<PageError> {
    let (group, paths) = (address.group.as_ref()?, Paths::default().at(address.parameters.as_of));
    let terms = format!("{group}/ruleset");
    reader.state::<Ruleset>(&terms).ok()??;
    match address.parts().as_slice() {
        _ if address.form != Form::Page => None,
        ["organisations", id] => Some(PageError::Moved(paths.to("organisations", id))),
        _ => Some(PageError::Moved(paths.with("records", "subject", terms))),
    }
}

impl<'a> PageRequest<'a> {
    /// Reads what every page shows.
    pub(crate) fn begin(reader: Reader<'a>, address: &'a Address, tally: &'a Mutex<Tally>) -> Result<Self, PageError> {
        let node: NodeStatus = reader.ask("node_getStatus", &Params::new())?;
        let last = Height::new(node.head.height.0).map(|height| reader.view().outline(height)).transpose()?.flatten();
        let signers = last.iter().flat_map(|block| &block.signers).map(ToString::to_string).collect();
        let named = address.group.as_deref().map_or(Value::Null, Value::from);
        let group = match reader.ask::<Group>("group_get", &params([("group", named)])) {
            Ok(group) => Some(group),
            // A ledger without a group, or with several of which none is named, has pages as well.
            Err(fault)
                if address.group.is_none()
                    && [Reason::NO_SUCH_GROUP, Reason::MISSING_PARAM]
                        .iter()
                        .any(|reason| fault.data.reason == reason.as_str()) =>
            {
                None
            }
            Err(fault) => return Err(unestablished(reader, address).unwrap_or_else(|| fault.into())),
        };
        let mut paths = address.paths();
        paths.usual = group.as_ref().map(|group| group.id.clone());
        let mut request = Self { address, paths, group, node, offices: Offices::default(), reader, signers, tally };
        if let (Some(visitor), None) = (&address.visitor, address.parameters.as_of) {
            request.offices = request.offices_of(visitor.member())?;
        }
        Ok(request)
    }

    /// In which capacities somebody signs.
    pub(crate) fn offices_of(&self, member: &Requester) -> Result<Offices, PageError> {
        Ok(Offices::of(member, self.reader, self.group.as_ref(), self.officers(Some(member.who.as_str()))?))
    }

    /// The group's roles, but of those of delegates only the ones that `pid` holds or held.
    pub(crate) fn officers(&self, pid: Option<&str>) -> Result<Vec<Role>, PageError> {
        Ok(self.group.as_ref().map(|group| self.reader.officers(&group.id, pid)).transpose()?.unwrap_or_default())
    }

    /// The id of the group, on a page that is nothing without one.
    pub(crate) fn group_name(&self) -> Result<Name, PageError> {
        self.group.as_ref().and_then(|group| Name::parse(&group.id)).ok_or_else(|| PageError::Moved("/".into()))
    }

    /// The state of a subject within the group, such as `ruleset`.
    pub(crate) fn state<T: Noun>(&self, path: &str) -> Option<T> {
        self.reader.state(&self.id(path)).ok().flatten()
    }

    /// The time by the node's clock.
    pub(crate) fn now(&self) -> Moment {
        self.reader.view().now()
    }

    /// A moment on the clocks of the group, to the second.
    pub(crate) fn local(&self, moment: Moment) -> String {
        let (zone, utc) = (self.group.as_ref().map_or("UTC", |group| &group.zone), moment.to_string());
        let words = |local: String| {
            Some(format!("{}, {}{} ({zone})", format::day(&local), local.get(11..16)?, utc.get(16..19)?))
        };
        timezone::local(zone, moment).and_then(words).unwrap_or_else(|| format::second(&utc))
    }

    /// The layout of the page.
    pub(crate) fn layout(&self, title: &str) -> Layout {
        let mut layout = Layout::bare(Some(self.address), title);
        layout.group = self.group.as_ref().map(Heading::from);
        layout.paths = self.paths.clone();
        layout.offers = self.offices.links(&self.paths, wording::of_list(&layout.name), "");
        if self.address.visitor.is_some() && self.group.is_some() && self.paths.as_of().is_none() {
            let pages = wording::beside_list(&layout.name, self.offices.holds(Capacity::Secretariat, ""));
            layout.offers.extend(pages.map(|(label, page)| self.link(label, page)));
        }
        layout.node = Some(self.node.clone());
        layout.signers.clone_from(&self.signers);
        layout.is_past = self.address.parameters.as_of.is_some();
        layout
    }

    /// A link to a page of the group.
    pub(crate) fn link(&self, label: &str, page: &str) -> Link {
        Link { label: label.to_owned(), path: self.paths.page(page) }
    }

    /// Today, in ledger time.
    pub(crate) fn today(&self) -> String {
        self.node.head.time.to_string()
    }

    /// The id of something within the group.
    pub(crate) fn id(&self, id: &str) -> String {
        self.group.as_ref().map_or_else(|| id.to_owned(), |group| format!("{}/{id}", group.id))
    }

    /// The parameter that names the group.
    pub(crate) fn of_group(&self) -> Params {
        self.group.iter().map(|group| ("group".to_owned(), group.id.as_str().into())).collect()
    }

    /// The parameter that names something within the group.
    pub(crate) fn of_id(&self, id: &str) -> Params {
        params([("id", self.id(id).into())])
    }

    /// The JSON that a method answers; of a list, the part that the address asks for.
    pub(crate) fn raw(&self, method: &str, mut params: Params) -> Result<Box<RawValue>, PageError> {
        params.extend(self.cursor());
        Ok(self.reader.call(method, &params)?)
    }

    fn cursor(&self) -> Option<(String, Value)> {
        self.address.parameters.cursor.as_ref().map(|cursor| ("cursor".to_owned(), cursor.as_str().into()))
    }

    /// What any method answers.
    pub(crate) fn ask<T: DeserializeOwned>(&self, method: &str, params: &Params) -> Result<T, PageError> {
        Ok(self.reader.ask(method, params)?)
    }

    /// One of a kind within the group, such as `request.noun::<Meeting>("1")`.
    pub(crate) fn noun<T: Named + DeserializeOwned>(&self, id: &str) -> Result<T, PageError> {
        Ok(self.reader.noun(&self.id(id))?)
    }

    /// One of a kind. An item that was voided has nothing left but its records, so the visitor is sent there.
    pub(crate) fn noun_or_records<T: Named + DeserializeOwned>(&self, folder: &str, id: &str) -> Result<T, PageError> {
        let subject = self.id(&format!("{folder}/{id}"));
        self.noun(id).map_err(|error| {
            let records = self.reader.call("ledger_listRecords", &params([("subject", subject.as_str().into())]));
            let is_missing = matches!(&error, PageError::Fault(fault) if fault.code == -32_001);
            if is_missing && records.is_ok() {
                PageError::Moved(self.paths.with("records", "subject", subject))
            } else {
                error
            }
        })
    }

    /// The part of a list that the address asks for.
    pub(crate) fn part<T: DeserializeOwned>(&self, method: &str, mut params: Params) -> Result<Page<T>, PageError> {
        params.extend(self.cursor());
        self.ask(method, &params)
    }

    /// All of the group's of one kind.
    pub(crate) fn all<T: Named + DeserializeOwned>(&self) -> Result<All<T>, PageError> {
        match &self.group {
            Some(group) => self.walk(T::LIST, params([("group", group.id.as_str().into())])),
            None => Ok(All { items: Vec::new(), is_truncated: false }),
        }
    }

    /// All that a list holds, page by page.
    pub(crate) fn walk<T: DeserializeOwned>(&self, method: &str, params: Params) -> Result<All<T>, PageError> {
        let (items, is_truncated) = self.reader.walk(method, params, limits::ITEMS_MAX)?;
        Ok(All { items, is_truncated })
    }

    /// The beginning of a list, in one call.
    pub(crate) fn first<T: DeserializeOwned>(
        &self,
        method: &str,
        mut params: Params,
        most: usize,
    ) -> Result<All<T>, PageError> {
        params.insert("limit".to_owned(), most.into());
        let Page { items, has_more, .. } = self.ask(method, &params)?;
        Ok(All { items, is_truncated: has_more })
    }

    /// The newest records before the `end`-th whose entries hold `words`, and where to go on.
    ///
    /// The store has no list by signer or group; few entries have to be parsed, so that many can be looked at.
    pub(crate) fn holding(&self, words: &str, end: Option<u64>) -> Result<(Vec<Record>, Option<u64>), PageError> {
        let (view, mut found) = (self.reader.view(), Vec::new());
        let count = view.head().map(|head| head.height.records_in(head.log.size))?;
        let end = end.unwrap_or(count).min(count);
        let first = end.saturating_sub(limits::SCANNED_MAX);
        let indexes = view.records(first, (first..end).count())?;
        // What nodes attest by themselves is nobody's work.
        let is_work =
            |it: &Record| RecordType::parse(&it.line.record_type).is_some_and(|it| !it.about().is_attestation);
        let mut places = (first..end).rev();
        for part in indexes.rchunks(limits::PART) {
            let mut holds = Vec::new();
            view.visit_entries(part, &mut |_, entry| {
                holds.push(str::from_utf8(entry).is_ok_and(|it| it.contains(words)))
            })?;
            for ((index, _), place) in part.iter().zip(holds).rev().zip(&mut places).filter(|((_, holds), _)| *holds) {
                found.extend(self.record_at(*index)?.filter(is_work));
                if limits::FOUND_MAX <= found.len() {
                    return Ok((found, Some(place).filter(|next| 0 < *next)));
                }
            }
        }
        Ok((found, Some(first).filter(|next| 0 < *next)))
    }

    /// A record; none if the ledger has no such record.
    pub(crate) fn record(&self, id: Hash) -> Result<Option<Record>, PageError> {
        self.record_by(id.to_string().into())
    }

    /// The records that name a document, the first of them first.
    pub(crate) fn naming(&self, document: &Digest) -> Result<Vec<RecordLine>, PageError> {
        Ok(self.walk("ledger_listRecords", params([("document", document.to_string().into())]))?.items)
    }

    /// Whether this node hands a document to everybody.
    pub(crate) fn offers(&self, document: &Digest) -> Result<bool, PageError> {
        Ok(self.reader.offers(document)?)
    }

    /// The record whose entry has this index in the log.
    pub(crate) fn record_at(&self, index: u64) -> Result<Option<Record>, PageError> {
        self.record_by(index.into())
    }

    fn record_by(&self, id: Value) -> Result<Option<Record>, PageError> {
        match self.reader.ask("ledger_getRecord", &params([("id", id)])) {
            Ok(record) => Ok(Some(record)),
            Err(fault) if fault.data.reason == Reason::NO_SUCH_RECORD.as_str() => Ok(None),
            Err(fault) => Err(fault.into()),
        }
    }

    /// How the rules came out, up to now.
    pub(crate) fn tally(&self) -> Result<Tally, PageError> {
        let mut tally = self.tally.lock().unwrap_or_else(PoisonError::into_inner);
        tally.catch_up(self.reader.view())?;
        Ok(tally.clone())
    }

    /// The names of the organisations.
    pub(crate) const fn names(&self) -> Names<'a> {
        Names(self.reader)
    }

    /// Records as lines of a list.
    pub(crate) fn rows(&self, lines: Vec<RecordLine>) -> Vec<RecordRow> {
        let own = self.group.as_ref().map(|group| group.id.as_str());
        let row = |line| RecordRow { mark: self.mark(&line), ..RecordRow::of(line, &self.paths, own) };
        lines.into_iter().map(row).collect()
    }

    /// What later records say of a record.
    pub(crate) fn sequel(&self, line: &RecordLine) -> Result<Sequel, PageError> {
        Ok(reader::sequel(self.reader.view(), line)?)
    }

    /// The same in a word, if they say anything.
    pub(crate) fn mark(&self, line: &RecordLine) -> Option<&'static str> {
        match self.sequel(line).ok()? {
            Sequel { voided_by: Some(_), .. } => Some("void"),
            Sequel { rescinded_by: Some(_), .. } => Some("taken back"),
            Sequel { corrections, .. } => (!corrections.is_empty()).then_some("corrected"),
        }
    }

    /// Whether a record was voided.
    pub(crate) fn is_void(&self, line: &RecordLine) -> bool {
        self.sequel(line).is_ok_and(|sequel| sequel.voided_by.is_some())
    }
}
