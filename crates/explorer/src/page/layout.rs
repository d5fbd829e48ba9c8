//! What every page has around its content: the navigation, and the block as of which it is true.

use std::fmt::Display;

use plenary_core::Height;
use plenary_rpc::{
    answer::{ClockWord, Group, NodeStatus},
    reader,
};

use crate::{
    limits,
    page::{Address, Link, Paths, Query, format},
};

/// The pages that every page leads to, and what they are called there.
pub(crate) const PAGES: &[(&str, &str)] = &[
    ("group", "Group"),
    ("meetings", "Meetings"),
    ("contributions", "Contributions"),
    ("deliverables", "Deliverables"),
    ("participants", "Participants"),
    ("rules", "Rules"),
    ("records", "Records"),
    ("network", "Network"),
    ("verify", "Verify"),
    ("search", "Search"),
];

/// Those that show a group, and nothing where none is meant.
pub(crate) const OF_GROUP: [&str; 11] = [
    "search",
    "group",
    "papers",
    "decisions",
    "actions",
    "liaisons",
    "proposals",
    "meetings",
    "contributions",
    "deliverables",
    "participants",
];

/// The layout of a page.
pub(crate) struct Layout {
    /// What the page is called.
    pub(crate) title: String,
    /// The first part of its address, which the navigation marks.
    pub(crate) section: String,
    /// The group, if the page belongs to one.
    pub(crate) group: Option<Heading>,
    /// The status of the node and its ledger; none if it cannot be read.
    pub(crate) node: Option<NodeStatus>,
    /// The validators whose signatures made the block final.
    pub(crate) signers: Vec<String>,
    /// The page's own name, without what stands before and after it in its address.
    pub(crate) name: String,
    /// What it is asked for besides.
    query: Query,
    /// Whether it shows search results, for which the interface has no method.
    is_search: bool,
    /// Whether an earlier state of the ledger is shown.
    pub(crate) is_past: bool,
    /// Whether the address names one of several groups.
    pub(crate) is_named: bool,
    /// What the visitor can do here.
    pub(crate) offers: Vec<Link>,
    /// Whether people can sign in, and as which guest.
    pub(crate) entrance: Option<Option<String>>,
    /// Whether the page is one person's, and has neither a past nor a form for programs.
    pub(crate) is_personal: bool,
    pub(crate) paths: Paths,
}

/// The group in the head of a page.
#[derive(Clone, Debug)]
pub(crate) struct Heading {
    /// Its id.
    pub(crate) id: String,
    /// Its id as people write it, such as `FG DLT`.
    pub(crate) short: String,
}

impl From<&Group> for Heading {
    fn from(group: &Group) -> Self {
        Self { id: group.id.clone(), short: group.id.to_uppercase().replace('-', " ") }
    }
}

impl Layout {
    /// The layout of a page that the node has not been asked about yet.
    pub(crate) fn bare(address: Option<&Address>, title: &str) -> Self {
        let parts = address.map_or_default(|address| address.parts.clone());
        Self {
            title: title.to_owned(),
            section: parts.first().cloned().unwrap_or_default(),
            group: None,
            node: None,
            signers: Vec::new(),
            name: parts.join("/"),
            query: address.map_or_default(|address| address.query.clone()),
            is_search: address
                .and_then(|address| address.parameters.find.as_deref())
                .is_some_and(|find| !find.trim().is_empty()),
            is_past: false,
            is_named: address.is_some_and(|address| address.group.is_some()),
            offers: Vec::new(),
            entrance: address.and_then(|address| address.entrance.clone()),
            is_personal: false,
            paths: address.map_or_default(Address::paths),
        }
    }

    /// The same with what the visitor can do here.
    pub(crate) fn offering(self, offers: Vec<Link>) -> Self {
        Self { offers, ..self }
    }

    /// The same for a page that is one person's.
    pub(crate) fn personal(self) -> Self {
        Self { is_personal: true, ..self }
    }

    /// The visitor's own page, if they have signed in.
    pub(crate) fn my_work(&self) -> Option<String> {
        let (group, now) = (&self.paths.visitor.as_ref()?.member().group, self.paths.at(None));
        Some(group.as_ref().map_or_else(|| now.page("me"), |group| now.of(group.as_str(), None).page("me")))
    }

    /// What each form of a session sends along.
    pub(crate) fn token(&self) -> &str {
        self.paths.visitor.as_ref().map_or("", |visitor| &visitor.session.token)
    }

    /// The pages that this one leads to.
    pub(crate) fn pages(&self) -> impl Iterator<Item = &'static (&'static str, &'static str)> {
        let has_group = self.group.is_some() || self.node.is_none();
        PAGES.iter().filter(move |(page, _)| has_group || !OF_GROUP.contains(page))
    }

    /// The first page of a group, where the ledger has several.
    pub(crate) fn group_page(&self, group: &str) -> String {
        self.paths.of(group, None).page("")
    }

    /// The address of a page, such as `meetings`.
    pub(crate) fn page(&self, name: &str) -> String {
        self.paths.page(name)
    }

    /// The earlier block that is shown; a form has to pass it on.
    pub(crate) const fn height(&self) -> Option<u64> {
        self.paths.as_of()
    }

    /// The address of one of a kind, such as `meetings` and `1`.
    pub(crate) fn to(&self, folder: &str, id: impl Display) -> String {
        self.paths.to(folder, id)
    }

    /// The records about a subject of the group, such as `action` and `M1-A001`.
    pub(crate) fn about(&self, folder: &str, id: &str) -> String {
        let group = self.group.as_ref().map_or_default(|group| group.id.as_str());
        self.paths.with("records", "subject", format!("{group}/{folder}/{id}"))
    }

    /// The next part of this page.
    pub(crate) fn next(&self, cursor: &str) -> String {
        self.query.going_on(Some(cursor)).at(self.paths.page(&self.name))
    }

    /// The permanent address of this page; none once the ledger is too long to show its past.
    pub(crate) fn permalink(&self) -> Option<String> {
        let head = self.node.as_ref().map(|node| &node.head)?;
        let is_short = limits::can_derive(Height::new(head.height.0)?, head.log.size.0);
        (is_short && !self.is_personal).then(|| self.query.at(self.paths.at(Some(head.height.0)).page(&self.name)))
    }

    /// This page as of the latest block, with a list at its beginning.
    pub(crate) fn present(&self) -> String {
        self.query.going_on(None).at(self.paths.at(None).page(&self.name))
    }

    /// This page for programs. For a single item that is the whole item, whatever part of its timeline is shown.
    pub(crate) fn json(&self) -> Option<String> {
        let name = if self.name.is_empty() { "index" } else { &self.name };
        // These go on by a cursor that their methods do not know.
        let is_list = !name.contains('/') && !["group", "index", "meetings", "network"].contains(&name);
        let query = if is_list { self.query.clone() } else { self.query.going_on(None) };
        (!self.is_search && name != "search" && !self.is_personal)
            .then(|| query.at(self.paths.page(&format!("{name}.json"))))
    }

    /// The first sentence of the ledger's notice.
    pub(crate) fn notice(&self) -> Option<&str> {
        let notice = self.node.as_ref()?.notice.as_deref()?;
        Some(notice.split_inclusive(". ").next().unwrap_or(notice).trim())
    }

    /// Whether ledger time is what the records state.
    pub(crate) fn replays(&self) -> bool {
        self.node.as_ref().is_some_and(|node| node.clock == ClockWord::Replay)
    }

    /// The cursor after which events are newer than this page.
    pub(crate) fn place(&self) -> Option<String> {
        self.node.as_ref().map(|node| reader::cursor(node.ledger.0, node.head.log.size.0))
    }

    /// Today, in ledger time.
    pub(crate) fn today(&self) -> String {
        self.node.as_ref().map_or_default(|node| node.head.time.to_string())
    }

    /// The day of the last block, in words.
    pub(crate) fn as_of(&self) -> String {
        format::moment(&self.today())
    }
}

#[cfg(test)]
mod tests {
    use plenary_rpc::{json::Number, openrpc};
    use serde_json::Value;

    use super::*;
    use crate::limits::PAST_RECORDS_MAX;

    #[test]
    fn programs_get_a_cursor_only_where_their_method_takes_it() {
        for (page, query) in
            [("papers", "?cursor=1"), ("group", ""), ("meetings", ""), ("network", ""), ("index", ""), ("papers/1", "")]
        {
            let address = Address::read(&format!("/{page}?cursor=1").parse().unwrap());
            assert_eq!(Layout::bare(address.as_ref(), "").json(), Some(format!("/{page}.json{query}")));
        }
    }

    #[test]
    fn a_page_of_the_past_is_offered_where_there_is_one() {
        let document: Value = serde_json::from_str(&openrpc::document()).unwrap();
        let status = document["methods"].as_array().unwrap().iter().find(|method| method["name"] == "node_getStatus");
        let status = &status.unwrap()["examples"][0]["result"]["value"];
        let mut node: NodeStatus = serde_json::from_value(status.clone()).unwrap();
        // The genesis line and its seal are no records.
        node.head.height = Number(0);
        //    records, whether their past can be shown
        for (records, is_offered) in [(PAST_RECORDS_MAX, true), (PAST_RECORDS_MAX + 1, false)] {
            node.head.log.size = Number(records + 2);
            let layout = Layout { node: Some(node.clone()), ..Layout::bare(None, "") };
            assert_eq!(layout.permalink().is_some(), is_offered, "{records}");
        }
    }
}
