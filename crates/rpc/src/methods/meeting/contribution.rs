//! Methods about contributions.

use plenary_procedure::{
    state::{self, Allocation, Disposal, Part, PartRole},
    values::Edition,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    fault::Fault,
    json::{Hash, Number, count, small_word, text, texts, word},
    methods::{
        Arguments, CURSOR, Kind, LIMIT, Lookup, Method, Page, Param, Shown,
        group::{disclosure::PatentLine, rule::WaiverLine},
        ledger::record::{self, Choice, RecordLine},
        methods, named, noun, required, subjects,
    },
    reason::Reason,
    view::View,
};

/// A contribution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Contribution {
    /// The group.
    pub group: String,
    /// Its number.
    pub id: String,
    /// The meeting that it is for.
    pub meeting: String,
    /// Its title.
    pub title: String,
    /// Who sent it, if enrolled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The organisations that it comes from.
    pub sources: Vec<String>,
    /// Its current revision.
    pub revision: Number,
    /// The last revision that met the deadline; 0 if none did.
    pub revision_on_time: Number,
    /// The digest over the documents of the current revision.
    pub manifest: Hash,
    /// The date by which it was judged.
    pub received: String,
    /// Where it stands.
    pub standing: String,
    /// The rules that were waived for it.
    pub waivers: Vec<WaiverLine>,
    /// The date by which the current revision was judged.
    #[serde(default)]
    pub revised: String,
    /// On whose word the current revision stands: `author`, `secretariat`, `confirmed` or `disputed`.
    #[serde(default)]
    pub word: String,
    /// Its other texts: earlier revisions, addenda and corrigenda, the oldest first.
    #[serde(default)]
    pub parts: Vec<PartLine>,
    /// Where the meeting deals with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allocation: Option<AllocationLine>,
    /// What the meeting did with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disposal: Option<DisposalLine>,
    /// The meeting that it was for before it was carried to this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub carried_from: Option<String>,
    /// The contribution that merges it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub merged_into: Option<String>,
    /// Who may read it, if that is not the group's usual arrangement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub visibility: Option<String>,
    /// How often one of its texts was redacted.
    #[serde(default)]
    pub redactions: Number,
    /// The patents that were disclosed about it.
    #[serde(default)]
    pub patents: Vec<PatentLine>,
}

named!(Contribution, "contribution_list", "contribution_get");

/// A text that belongs to a contribution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PartLine {
    /// Its number.
    pub id: String,
    /// A `revision` that another one replaced, an `addendum` or a `corrigendum`.
    pub kind: String,
    /// The digest over its documents.
    pub manifest: Hash,
    /// The date by which it was judged.
    pub received: String,
    /// Whether it met the deadline.
    pub is_on_time: bool,
}

/// Where a meeting deals with a contribution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AllocationLine {
    /// The item of the agenda.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub item: Option<String>,
    /// The working group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub working_group: Option<String>,
}

/// What a meeting did with a contribution, or with a document of a series.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct DisposalLine {
    /// What was done.
    pub disposition: String,
    /// What it was merged into, or what supersedes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub into: Option<String>,
    /// The record.
    pub record: Hash,
}

const ID: Param =
    required("id", Kind::Id, "The contribution's number, with the group in front if the ledger has several.");

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    let mut methods = noun::methods::<state::Contribution>();
    methods.extend(methods! {
        /// The records about a contribution, the oldest first: what was sent, revised, admitted and withdrawn.
        "contribution_listRevisions" [ID, LIMIT, CURSOR]
            [NO_SUCH_GROUP, NO_SUCH_CONTRIBUTION, PAGE_TOO_LARGE, BAD_CURSOR] => read revisions;
    });
    methods
}

fn revisions(view: &dyn View, arguments: &Arguments) -> Result<Page<RecordLine>, Fault> {
    record::page(view, arguments, &Choice::About(noun::find::<state::Contribution>(view, arguments)?.subject))
}

fn part_line(number: &str, part: &Part) -> PartLine {
    let kind = match part.role {
        PartRole::Revision(_) => "revision",
        PartRole::Addendum(_) => "addendum",
        PartRole::Corrigendum(_) => "corrigendum",
    };
    PartLine {
        id: format!("{number}-{}", part.role),
        kind: kind.to_owned(),
        manifest: Hash(part.manifest.0),
        received: part.received.to_string(),
        is_on_time: part.is_on_time,
    }
}

impl Shown for state::Contribution {
    type Answer = Contribution;
    const WORD: &'static str = "contribution";
    const FOLDER: &'static str = "contribution";
    const LIST: &'static str = "The contributions of a group, by number.";
    const GET: &'static str = "A contribution: its sources, its revisions and other texts, what the meeting did with it, and where it stands.";
    const ID: Param = ID;
    const ABSENT: Reason = Reason::NO_SUCH_CONTRIBUTION;

    fn describe(self, lookup: &Lookup<'_>) -> Result<Contribution, Fault> {
        let held = if subjects::since(lookup.view, Edition::Two)? {
            self.placed(lookup.view.head()?.time, &mut |path| lookup.any(path))?
        } else {
            self
        };
        Ok(Contribution {
            group: lookup.group.to_string(),
            id: lookup.id.to_owned(),
            meeting: held.meeting.to_string(),
            title: held.title.to_string(),
            author: text(held.author.as_ref()),
            sources: texts(&held.sources),
            revision: count(held.revision),
            revision_on_time: count(held.revision_on_time),
            manifest: Hash(held.manifest.0),
            received: held.received.to_string(),
            standing: small_word(&held.standing),
            waivers: held.waivers.iter().map(WaiverLine::from).collect(),
            revised: held.revised.to_string(),
            word: small_word(&held.word),
            parts: held.parts.iter().map(|part| part_line(lookup.id, part)).collect(),
            allocation: held.allocation.as_ref().map(AllocationLine::from),
            disposal: held.disposal.as_ref().map(DisposalLine::from),
            carried_from: text(held.carried_from.as_ref()),
            merged_into: text(held.merged_into.as_ref()),
            visibility: held.visibility.as_ref().map(word),
            redactions: count(held.redactions),
            patents: held.patents.iter().map(PatentLine::from).collect(),
        })
    }
}

impl From<&Allocation> for AllocationLine {
    fn from(allocation: &Allocation) -> Self {
        Self { item: text(allocation.item.as_ref()), working_group: text(allocation.working_group.as_ref()) }
    }
}

impl From<&Disposal> for DisposalLine {
    fn from(disposal: &Disposal) -> Self {
        Self {
            disposition: word(&disposal.disposition),
            into: text(disposal.into.as_ref()),
            record: Hash(disposal.record.0),
        }
    }
}
