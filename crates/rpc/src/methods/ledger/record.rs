//! Records: their methods, and how each is told.

use plenary_core::{
    Digest, Finding, FindingLine, Outcome, RawRecord, RecordEntry, RecordFile, Signer, Subject, record::line_of,
};
use plenary_procedure::record::RecordType;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::{
    fault::Fault,
    json::{Hash, Number, Time},
    methods::{Arguments, CURSOR, Cursor, EntryAt, Kind, LIMIT, Method, MethodInfo, Page, optional, read, required},
    reason::Reason,
    view::View,
};

/// Who signed a record, and in which role.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct SignerLine {
    /// The role.
    pub role: String,
    /// The participant or organisation.
    pub who: String,
}

/// How a rule came out.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FindingWord {
    /// The rule is met.
    Met,
    /// It is not met, and who may waive it has waived it.
    Waived,
    /// It is not met.
    Broken,
    /// There was nothing to compare; the finding explains something.
    Noted,
}

impl FindingWord {
    /// The word.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Met => "met",
            Self::Waived => "waived",
            Self::Broken => "broken",
            Self::Noted => "noted",
        }
    }
}

/// A rule, its clause, and what was compared.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RuleFinding {
    /// The rule's id.
    pub rule: String,
    /// The clause, with its edition.
    pub clause: String,
    /// How it came out.
    pub result: FindingWord,
    /// The dates, numbers and words compared, by name.
    pub facts: Map<String, Value>,
}

/// A record in a list.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct RecordLine {
    /// Its entry's place in the log.
    pub index: Number,
    /// Its id: SHA-256 of its line.
    pub id: Hash,
    /// Its type, such as `meeting.announce`.
    #[serde(rename = "type")]
    pub record_type: String,
    /// Its group; absent where it concerns the whole ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// When it happened, as the signers say.
    pub at: Time,
    /// Who signed.
    pub signers: Vec<SignerLine>,
    /// The block that took it.
    pub height: Number,
    /// Ledger time of that block.
    pub time: Time,
    /// The number that it was given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// The subjects that it is about.
    pub subjects: Vec<String>,
    /// What the rules found.
    pub findings: Vec<RuleFinding>,
}

impl RecordLine {
    /// The first text of this name among the facts of its findings.
    pub fn fact(&self, name: &str) -> Option<&str> {
        self.findings.iter().find_map(|finding| finding.facts.get(name)?.as_str())
    }
}

/// A record with all that it says.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Record {
    /// What a list says of it.
    #[serde(flatten)]
    pub line: RecordLine,
    /// When it was signed, as the signers say.
    pub signed: Time,
    /// When its signatures would have lapsed.
    pub expires: Time,
    /// The fields of its type.
    pub body: Map<String, Value>,
    /// The record file: the signed line, and the signatures under it.
    pub file: String,
    /// The line that the ledger put under the file.
    pub outcome: String,
}

/// Which records a list is of.
pub(crate) enum Choice {
    /// All.
    All,
    /// Those about a subject.
    About(Subject),
    /// Those that name a document.
    Naming(Digest),
}

pub(crate) const RECORD: MethodInfo = MethodInfo {
    name: "ledger_getRecord",
    summary: "A record: its file, and what the ledger found when it took it.",
    params: &[required("id", Kind::Entry, "The record's id, or its entry's place in the log.")],
    errors: &[Reason::NO_SUCH_RECORD, Reason::HISTORY_NOT_HERE],
};

pub(crate) const LIST_RECORDS: MethodInfo = MethodInfo {
    name: "ledger_listRecords",
    summary: "The records in the order of the log: all of them, those about one subject, or those that name one document.",
    params: &[
        optional("subject", Kind::Subject, "The subject that they are about."),
        LIMIT,
        CURSOR,
        optional("document", Kind::Digest, "SHA-256 of the document that they name."),
    ],
    errors: &[Reason::NO_SUCH_SUBJECT, Reason::PAGE_TOO_LARGE, Reason::BAD_CURSOR, Reason::HISTORY_NOT_HERE],
};

pub(crate) const LIST_LATEST: MethodInfo = MethodInfo {
    name: "ledger_listLatestRecords",
    summary: "The records from the newest to the oldest: all of them, those about one subject, or those that name one document.",
    params: LIST_RECORDS.params,
    errors: LIST_RECORDS.errors,
};

/// The methods.
pub(crate) fn methods() -> Vec<Method> {
    vec![read(RECORD, record), read(LIST_RECORDS, list_records), read(LIST_LATEST, list_latest)]
}

pub(crate) fn record(view: &dyn View, arguments: &Arguments) -> Result<Record, Fault> {
    let absent = || Fault::new(Reason::NO_SUCH_RECORD, "the ledger has no such record");
    let index = match arguments.entry("id").ok_or_else(absent)? {
        EntryAt::Record(id) => view.record_index(&id)?.ok_or_else(absent)?,
        EntryAt::Index(index) => index,
    };
    let entry = view.entry(index)?.ok_or_else(absent)?;
    let (file, outcome) =
        read_entry(&entry).ok_or_else(|| Fault::new(Reason::NO_SUCH_RECORD, "that entry is the ledger's own"))?;
    let outcome_line = RecordEntry::split(&entry).map_or_default(|entry| entry.outcome.to_vec());
    let record = file.record();
    Ok(Record {
        signed: Time(record.signed),
        expires: Time(record.expires),
        body: record.body.clone(),
        file: text(file.bytes().to_vec())?,
        outcome: text(outcome_line)?,
        line: record_line(index, file.raw(), outcome),
    })
}

pub(crate) fn list_records(view: &dyn View, arguments: &Arguments) -> Result<Page<RecordLine>, Fault> {
    page(view, arguments, &Choice::of(arguments)?)
}

/// A page of records, the oldest first.
pub(crate) fn page(view: &dyn View, arguments: &Arguments, choice: &Choice) -> Result<Page<RecordLine>, Fault> {
    let scope = choice.scope("oldest");
    let cursor = Cursor::of(view, arguments, &scope)?;
    let start = cursor.number_or(0)?;
    let limit = arguments.limit();
    let indexes = choice.indexes(view, start, limit.saturating_add(1))?;
    // The list grows with the log, so what lies below the bound comes first.
    let held: Vec<u64> = indexes.into_iter().filter(|index| *index < cursor.entries).collect();
    let more = limit < held.len();
    let mut items = Vec::new();
    for index in held.into_iter().take(limit) {
        items.extend(line_at(view, index)?);
    }
    let next = start.saturating_add(u64::try_from(limit).unwrap_or(u64::MAX));
    Ok(cursor.page(items, more.then(|| next.to_string()), &scope))
}

pub(crate) fn list_latest(view: &dyn View, arguments: &Arguments) -> Result<Page<RecordLine>, Fault> {
    let choice = Choice::of(arguments)?;
    let scope = choice.scope("newest");
    let cursor = Cursor::of(view, arguments, &scope)?;
    let count = choice.count(view, &cursor)?;
    let end = cursor.number_or(count)?.min(count);
    let limit = u64::try_from(arguments.limit()).unwrap_or(u64::MAX);
    let start = end.saturating_sub(limit);
    let length = usize::try_from(end.saturating_sub(start)).unwrap_or(usize::MAX);
    let mut items = Vec::new();
    for index in choice.indexes(view, start, length)?.into_iter().rev() {
        items.extend(line_at(view, index)?);
    }
    Ok(cursor.page(items, (0 < start).then(|| start.to_string()), &scope))
}

/// The record at `index`; none if the entry is the ledger's own.
pub(crate) fn line_at(view: &dyn View, index: u64) -> Result<Option<RecordLine>, Fault> {
    Ok(read_raw(&entry_at(view, index)?).map(|(file, outcome)| record_line(index, &file, outcome)))
}

/// An entry that is known to be there.
pub(crate) fn entry_at(view: &dyn View, index: u64) -> Result<Vec<u8>, Fault> {
    view.entry(index)?.ok_or_else(|| Fault::new(Reason::INTERNAL, "an entry within the log cannot be found"))
}

/// Reads a record's entry; none if the entry is the ledger's own.
pub(crate) fn read_entry(entry: &[u8]) -> Option<(RecordFile, Outcome)> {
    read_raw(entry).map(|(file, outcome)| (file.into(), outcome))
}

/// The same for who does not look into the body.
fn read_raw(entry: &[u8]) -> Option<(RawRecord, Outcome)> {
    let RecordEntry { file, outcome } = RecordEntry::split(entry)?;
    Some((RawRecord::parse(file).ok()?, Outcome::from_line(outcome).ok()?))
}

/// Whether an entry is that of a position, of which a call may have thousands.
///
/// It is not parsed: its line is canonical, so that the last member of this name is the record's own.
pub(crate) fn is_position(entry: &[u8]) -> bool {
    let line = str::from_utf8(line_of(entry)).unwrap_or_default();
    let word = line.rsplit_once("\"type\":\"").and_then(|(_, rest)| rest.split('"').next());
    word == Some(RecordType::POSITION.as_str())
}

/// A record as lists show it.
pub(crate) fn record_line(index: u64, file: &RawRecord, outcome: Outcome) -> RecordLine {
    let record = file.heading();
    RecordLine {
        index: Number(index),
        id: Hash(file.id()),
        record_type: record.record_type.clone(),
        group: record.group.as_ref().map(ToString::to_string),
        at: Time(record.at),
        signers: record.signers.iter().map(SignerLine::from).collect(),
        height: outcome.height.into(),
        time: Time(outcome.time),
        number: outcome.number,
        subjects: outcome.subjects.iter().map(ToString::to_string).collect(),
        findings: outcome.findings.into_iter().map(RuleFinding::from).collect(),
    }
}

/// What the ledger holds is text; anything else is a defect.
pub(crate) fn text(bytes: Vec<u8>) -> Result<String, Fault> {
    String::from_utf8(bytes).map_err(|_| Fault::new(Reason::INTERNAL, "an entry is not UTF-8 text"))
}

impl From<Finding> for FindingWord {
    fn from(finding: Finding) -> Self {
        match finding {
            Finding::Met => Self::Met,
            Finding::Waived => Self::Waived,
            Finding::Broken => Self::Broken,
            Finding::Noted => Self::Noted,
        }
    }
}

impl From<&Signer> for SignerLine {
    fn from(signer: &Signer) -> Self {
        Self { role: signer.role.to_string(), who: signer.who.to_string() }
    }
}

impl From<FindingLine> for RuleFinding {
    fn from(line: FindingLine) -> Self {
        Self { rule: line.rule, clause: line.clause, result: line.result.into(), facts: line.facts }
    }
}

impl Choice {
    fn of(arguments: &Arguments) -> Result<Self, Fault> {
        match (arguments.subject("subject"), arguments.digest("document")) {
            (None, None) => Ok(Self::All),
            (Some(subject), None) => Ok(Self::About(subject)),
            (None, Some(document)) => Ok(Self::Naming(document)),
            (Some(_), Some(_)) => Err(Fault::new(Reason::BAD_PARAM, "subject and document are not asked for together")),
        }
    }

    /// The name of the list, for its cursors.
    fn scope(&self, order: &str) -> String {
        match self {
            Self::All => format!("{order} records"),
            Self::About(subject) => format!("{order} about {subject}"),
            Self::Naming(document) => format!("{order} naming {document}"),
        }
    }

    /// Where the records stand, from the `from`-th on, at most `limit`.
    fn indexes(&self, view: &dyn View, from: u64, limit: usize) -> Result<Vec<u64>, Fault> {
        Ok(match self {
            Self::All => view.records(from, limit)?,
            Self::About(subject) => {
                let absent = || Fault::new(Reason::NO_SUCH_SUBJECT, "no record is about this subject");
                view.subject(subject)?.ok_or_else(absent)?;
                view.chain(subject, from, limit)?
            }
            Self::Naming(document) => view.naming(document, from, limit)?,
        })
    }

    /// How many there are.
    fn count(&self, view: &dyn View, cursor: &Cursor) -> Result<u64, Fault> {
        Ok(match self {
            Self::All => cursor.records(),
            Self::About(subject) => view.subject(subject)?.map_or(0, |found| found.slot.chain.count),
            Self::Naming(document) => u64::try_from(view.naming(document, 0, usize::MAX)?.len()).unwrap_or(u64::MAX),
        })
    }
}
