//! The page before a signature: what is recorded for ever, what the rules will find, and the very line.

use std::collections::BTreeSet;

use askama::Template;
use plenary_core::{MemberKey, Moment, PartialRecord, Record, Signer};
use plenary_input::{isolated, personal_data};
use plenary_office::{code, dates};
use plenary_procedure::{
    preview::Unsigned,
    record::{Capacity, RecordType},
    values::{Pid, document},
};
use plenary_rpc::{
    answer::{FindingWord, Meeting, Preview, RuleFinding},
    challenge::Requester,
    pending::first_signer,
    reader,
};
use serde_json::Value;

use crate::{
    desk::{
        invitations,
        sent::malformed,
        typed::{LISTS, Typed},
    },
    page::{File, Finding, Layout, PageError, PageRequest, Visitor, filters, finding::written, format, link, wording},
};

/// The largest file that is searched for personal data while a page waits, in bytes, and how many are.
const SEARCHED_MAX: (usize, usize) = (16 << 20, 4);

/// More findings than these would hide the few that matter.
const FINDINGS_MAX: usize = 16;

#[derive(Template)]
#[template(path = "review.html")]
struct Review<'a> {
    layout: Layout,
    verb: &'static str,
    consequence: &'static str,
    partial: &'a PartialRecord,
    line: &'a str,
    facts: Vec<(String, String)>,
    files: Vec<File>,
    findings: Vec<Finding>,
    doubts: Vec<String>,
    next: String,
    credential: &'a str,
    is_own_turn: bool,
    is_kept: bool,
    may_recall: bool,
    typed: Vec<(&'a str, &'a str)>,
    disclosures: Vec<String>,
    lists: &'a str,
    /// What became of the record before, where several are signed one after the other.
    before: &'a str,
}

/// The next signer, if that is the visitor.
pub(super) fn own_turn<'a>(visitor: &Visitor, partial: &'a PartialRecord) -> Option<&'a Signer> {
    partial.next_signer().filter(|next| Requester::of(next, partial.record().group.as_ref()) == *visitor.member())
}

/// Whether a signer signs with another key than the one of their session.
fn needs_other_key(signer: &Signer) -> bool {
    [Capacity::NewKey, Capacity::OtherKey, Capacity::Spare, Capacity::NewSpare]
        .map(Capacity::as_str)
        .contains(&signer.role.as_str())
}

/// What the rules would find once all have signed.
pub(super) fn preview(visitor: &Visitor, partial: &PartialRecord) -> Result<Preview, PageError> {
    let own = own_turn(visitor, partial).filter(|next| !needs_other_key(next)).map(|_| &visitor.session.key);
    let keys = partial.keys().iter().chain(own).cloned().enumerate().collect();
    Ok(reader::preview(&*visitor.workplace.view, Unsigned { record: partial.record(), id: partial.id(), keys })?)
}

/// The page; `form` is what the record was just made of, and what opens its commitments.
pub(super) fn page(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    partial: &PartialRecord,
    form: Option<(&Typed, Vec<String>)>,
) -> Result<String, PageError> {
    let (record, preview) = (partial.record(), preview(visitor, partial)?);
    let act = RecordType::parse(&record.record_type).ok_or_else(|| malformed("the record is of no known type"))?;
    let called = |signer: &Signer| link::to_signer(signer.role.as_str(), signer.who.as_str(), &request.paths).label;
    let is_file = |value: &Value| value.get(0).unwrap_or(value).get("digest").is_some();
    let stated = record.body.iter().filter(|(_, value)| !is_file(value) && act != RecordType::PARTICIPANT_ADMIT);
    let mut facts: Vec<_> = stated.map(|(name, value)| (format::title(name), words(request, value))).collect();
    facts.extend(codes(request, visitor, record));
    facts.extend((record.at != record.signed).then(|| ("Happened".into(), request.local(record.at))));
    facts.push(("Signed by".into(), record.signers.iter().map(called).collect::<Vec<_>>().join(", then ")));
    facts.extend((1 < record.signers.len()).then(|| ("Expires".into(), request.local(record.expires))));
    let mut doubts = personal_data::doubts(record);
    doubts.extend(
        preview.refusal.iter().map(|it| format!("the rules refuse it now: {}; {}", it.data.message, it.data.remedy)),
    );
    doubts.extend(preview.same.iter().map(|it| format!("you have recorded the same on {}", request.local(it.time.0))));
    match timing(request, record, &preview) {
        Some((true, words)) => doubts.push(words),
        Some((false, words)) => facts.push(("In time".into(), words)),
        None => {}
    }
    if form.is_some() && !act.about().is_restricted {
        doubts.extend(searched(visitor, record));
    }
    let next = own_turn(visitor, partial);
    let page = Review {
        layout: request.layout("Check and sign").personal(),
        verb: wording::verb(act),
        consequence: wording::consequence(act),
        line: str::from_utf8(partial.line()).map_err(malformed)?,
        files: document::named(&record.body).iter().map(|it| File::of(it, request)).collect::<Result<_, _>>()?,
        findings: worth_showing(preview.findings),
        next: partial.next_signer().map_or_else(|| "nobody".into(), called),
        credential: match next {
            Some(next) if next.role.as_str() == Capacity::NewKey.as_str() => "new",
            Some(next) if !needs_other_key(next) => &visitor.session.credential,
            Some(_) | None => "",
        },
        is_own_turn: next.is_some() && preview.refusal.is_none(),
        lists: form.as_ref().map_or("", |(typed, _)| typed.one(LISTS)),
        before: form.as_ref().map_or("", |(typed, _)| typed.one("_before")),
        is_kept: form.is_none(),
        may_recall: first_signer(partial).as_ref() == Some(visitor.member()),
        typed: form.as_ref().map_or_default(|(typed, _)| typed.pairs().collect()),
        disclosures: form.map_or_default(|(_, disclosures)| disclosures),
        partial,
        facts,
        doubts,
    };
    Ok(page.render()?)
}

/// The codes of the keys that a record puts in force, and whose they are where it admits people.
fn codes(request: &PageRequest<'_>, visitor: &Visitor, record: &Record) -> Vec<(String, String)> {
    let Some(ids) = record.body.get("joinings").and_then(Value::as_array) else {
        let key = record.body.get("key").and_then(|key| MemberKey::parse(key.as_str()?).ok());
        return key.iter().map(|key| ("Code of the key".into(), code::of_key(key))).collect();
    };
    let joined = invitations::joined(request, visitor).unwrap_or_default();
    let fact = |id: &Value| {
        joined
            .iter()
            .find(|it| *id == it.id.to_string())
            .map_or_else(|| ("Not known here".into(), written(id)), |it| (it.code.clone(), it.stated.clone()))
    };
    ids.iter().map(fact).collect()
}

fn words(request: &PageRequest<'_>, value: &Value) -> String {
    match value {
        Value::String(text) if Pid::parse(text).is_some() => request.paths.person(text),
        Value::String(text) if let Some(moment) = Moment::parse(text) => request.local(moment),
        Value::Array(items) if items.iter().all(Value::is_object) => {
            let fields = |item: &Value| {
                item.as_object()
                    .into_iter()
                    .flatten()
                    .map(|(name, it)| format!("{} {}", format::plain(name), words(request, it)))
                    .collect::<Vec<_>>()
                    .join(", ")
            };
            items.iter().map(fields).collect::<Vec<_>>().join("\n")
        }
        Value::Array(items) => items.iter().map(|it| words(request, it)).collect::<Vec<_>>().join("; "),
        Value::Object(fields) if let Some(instant) = fields.get("instant") => words(request, instant),
        Value::Object(fields) if fields.contains_key("offsets") => fields.get("name").map_or_default(written),
        Value::String(_) | Value::Object(_) | Value::Null | Value::Bool(_) | Value::Number(_) => written(value),
    }
}

/// Of a long list, one finding of each rule that is met, and all others.
fn worth_showing(findings: Vec<RuleFinding>) -> Vec<Finding> {
    let (is_short, mut met) = (findings.len() <= FINDINGS_MAX, BTreeSet::new());
    findings
        .into_iter()
        .filter(|it| is_short || it.result != FindingWord::Met || met.insert(it.rule.clone()))
        .map(Finding::from)
        .collect()
}

/// Whether the rules find a registration or a contribution late, and how far it is from its deadline.
fn timing(request: &PageRequest<'_>, record: &Record, preview: &Preview) -> Option<(bool, String)> {
    let field = |name| record.body.get(name)?.as_str();
    let meeting: Meeting = request.noun(field("meeting")?).ok()?;
    let (rule, deadline) = match record.record_type.as_str() {
        "meeting.register" => ("R23", dates::registration_ends(request.reader, &meeting).ok()??.0),
        "contribution.submit" => ("R51", meeting.contributions.instant.0),
        _ => return None,
    };
    let came = field("received").and_then(Moment::parse).unwrap_or(record.signed);
    let is_late = preview.findings.iter().find(|finding| finding.rule == rule)?.result == FindingWord::Broken;
    let (far, how) = (span(came.as_ms().abs_diff(deadline.as_ms())), if is_late { "late" } else { "left" });
    (is_late == (deadline < came))
        .then(|| (is_late, format!("{far} {how}, by the deadline of {}", request.local(deadline))))
}

fn span(ms: u64) -> String {
    match ms.div_euclid(60_000) {
        0..2 => "about a minute".to_owned(),
        minutes @ 2..120 => format!("{minutes} minutes"),
        minutes @ 120..2_880 => format!("{} hours", minutes.div_euclid(60)),
        minutes => format!("{} days", minutes.div_euclid(1_440)),
    }
}

/// What the record's files seem to hold that should not be handed round.
fn searched(visitor: &Visitor, record: &Record) -> Vec<String> {
    let search = |(number, file): (usize, document::Document)| {
        let read = || visitor.workplace.documents.read_for(visitor.member(), &file.digest.0, SEARCHED_MAX.0);
        let Some(bytes) = (number <= SEARCHED_MAX.1).then(read).flatten() else {
            return Some(format!("file {number} was not searched for personal data"));
        };
        let kinds = Vec::from_iter(isolated::findings(&bytes));
        (!kinds.is_empty())
            .then(|| format!("look at file {number} again, in which a search has found: {}", kinds.join(", ")))
    };
    (1..).zip(document::named(&record.body)).filter_map(search).collect()
}
