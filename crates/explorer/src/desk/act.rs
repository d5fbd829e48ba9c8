//! The form of an act, and the record that comes of it.

use askama::Template;
use plenary_core::{Moment, Name, Object, PartialRecord, Record};
use plenary_input::error::InputError;
use plenary_procedure::{
    form,
    record::{Category, Reach, RecordType},
    values::Pid,
};
use plenary_rpc::answer::{Meeting, RefusalLine};

use crate::{
    deliverables::lifecycle::{Lifecycle, text},
    desk::{
        completion,
        control::Filled,
        field::Field,
        questions,
        reading::{DAY_MS, Problems, Reading},
        review,
        sent::{Sent, malformed},
        signers,
        typed::{LISTS, Typed},
    },
    meetings::report,
    page::{Layout, PageError, PageRequest, Version, Visitor, error::told, filters, format::capital, wording},
};

/// How many days a record can be signed, unless its first signer says otherwise.
pub(super) const DAYS: u64 = 7;

#[derive(Template)]
#[template(path = "act.html")]
struct ActPage {
    layout: Layout,
    act: RecordType,
    verb: &'static str,
    /// Why there is no form for the visitor.
    obstacle: Option<String>,
    /// Whether the command line can make such a record all the same.
    has_command: bool,
    problems: Problems,
    controls: Vec<String>,
    more: Vec<String>,
    is_more_open: bool,
    beside: Vec<Version>,
    limit: u64,
    lists: String,
}

/// What the rules say to a form that is filled in.
enum Composed {
    /// The record, and what opens its commitments.
    Taken(PartialRecord, Vec<String>),
    Refused(RefusalLine),
}

/// The form; or, once it is filled in and the rules take it, the page on which it is signed.
pub(super) fn page(request: &PageRequest<'_>, visitor: &Visitor, word: &str, sent: Sent) -> Result<String, PageError> {
    let (act, mut typed) = (RecordType::parse(word).ok_or(PageError::NoSuchPage)?, sent.typed);
    let obstacle = if wording::needs_command(act) {
        Some("This is done on the command line, which prints its form.".to_owned())
    } else if request.offices.may_begin(act) {
        request.offices.obstacle(act).map(str::to_owned)
    } else {
        Some(format!("This is signed by {}.", form::signers(act)))
    };
    let (fields, mut problems) = (questions::of(request, visitor, act), Problems::new());
    if !sent.is_post {
        questions::suggest(request, visitor, (act, &fields), &mut typed)?;
    }
    let zone = zone(request, act, &typed);
    // The button that asks for the form again has no namesake among the fields of a body.
    if sent.is_post && obstacle.is_none() && !typed.has("_again") {
        let mut reading = Reading { typed: &typed, visitor, zone: &zone, problems };
        let body = reading.table(&fields, "");
        problems = reading.problems;
        match problems.is_empty().then(|| compose(request, visitor, (act, body), &mut typed)) {
            Some(Ok(Composed::Taken(record, disclosures))) => {
                return review::page(request, visitor, &record, Some((&typed, disclosures)));
            }
            Some(Ok(Composed::Refused(refusal))) => problems.extend([problem(&refusal, &fields)]),
            Some(Err(error @ PageError::Refused(_))) => {
                drop(problems.insert(String::new(), format!("{error} {}", error.remedy())))
            }
            Some(Err(error)) => drop(problems.insert(String::new(), error.to_string())),
            None => {}
        }
    }
    let filled = Filled { typed: &typed, problems: &problems, zone: &zone };
    let is_wrong = |field: &Field| problems.keys().any(|name| is_within(name, field));
    let (usual, more): (Vec<&Field>, Vec<&Field>) =
        fields.iter().partition(|it| it.is_usual || typed.has(&it.name) || is_wrong(it));
    let show =
        |fields: Vec<&Field>| fields.iter().map(|field| filled.show(field, &field.name)).collect::<Result<_, _>>();
    let verb = wording::verb(act);
    let page = ActPage {
        layout: request.layout(&format!("{}{verb}", if problems.is_empty() { "" } else { "Error: " })).personal(),
        is_more_open: more.iter().any(|field| field.name == typed.one("_again")),
        controls: show(usual)?,
        more: show(more)?,
        lists: typed.one(LISTS).to_owned(),
        beside: beside(request, act, &typed).unwrap_or_default(),
        limit: request.node.document_bytes_max.map_or(u64::MAX, |limit| limit.0),
        has_command: request.offices.obstacle(act).is_none(),
        act,
        verb,
        obstacle,
        problems,
    };
    Ok(page.render()?)
}

/// The zone of a form's times: the one that it states, that of the meeting which it amends, or the group's.
fn zone(request: &PageRequest<'_>, act: RecordType, typed: &Typed) -> String {
    let amended = || {
        request
            .noun::<Meeting>(typed.get("meeting").filter(|_| act == RecordType::MEETING_AMEND)?)
            .ok()
            .map(|it| it.zone)
    };
    let usual = || request.group.as_ref().map_or_else(|| "UTC".to_owned(), |group| group.zone.clone());
    typed.get("zone").map(str::to_owned).or_else(amended).unwrap_or_else(usual)
}

/// The exchange about an objection, or else the text in question.
fn beside(request: &PageRequest<'_>, act: RecordType, typed: &Typed) -> Option<Vec<Version>> {
    if act == RecordType::REPORT_APPROVE {
        return Some(vec![report::latest(request, &request.noun(typed.get("meeting")?).ok()?).ok()??]);
    }
    let lifecycle = Lifecycle::read(request, completion::deliverable(typed)?).ok()?;
    let Some(id) = typed.get("objection") else {
        return Some(lifecycle.versions(request).ok()?.into_iter().take(1).collect());
    };
    let records =
        lifecycle.records.iter().filter(|it| it.line.number.as_deref() == Some(id) || text(it, "objection") == id);
    records.map(|record| Version::by_source(record, request).ok()).collect()
}

/// A refusal in words, and the field at which it is said: none, unless it is about one that the form has.
fn problem(refusal: &RefusalLine, fields: &[Field]) -> (String, String) {
    let data = &refusal.data;
    let name = data.facts.get("field").and_then(|name| name.as_str());
    let name = name.filter(|name| fields.iter().any(|field| is_within(name, field))).unwrap_or_default();
    (name.to_owned(), format!("{} ({}). {}.", capital(&data.message), data.rule, capital(&data.remedy)))
}

/// Whether a name, such as `decision.by`, is that of a field or of a part of it.
fn is_within(name: &str, field: &Field) -> bool {
    name.split('.').next() == Some(&field.name)
}

/// The record with the first list of signers that the rules take.
fn compose(
    request: &PageRequest<'_>,
    visitor: &Visitor,
    (act, mut body): (RecordType, Object),
    typed: &mut Typed,
) -> Result<Composed, PageError> {
    let is_of_organization = typed.get("who").is_some_and(|who| Pid::parse(who).is_none())
        || typed.one("subject").starts_with("organization/");
    let group = match act.reach() {
        Reach::Ledger => None,
        Reach::Either if is_of_organization => None,
        Reach::Founding => Name::parse(typed.one("_group")),
        Reach::Group | Reach::Either => request.group.as_ref().and_then(|group| Name::parse(&group.id)),
    };
    completion::derive(request, act, typed, &mut body)?;
    completion::count(request, visitor, typed, &mut body)?;
    let disclosures = completion::commit(group.as_ref(), &mut body)?;
    let signed = visitor.workplace.view.now();
    let at = body.get("_happened").and_then(|at| Moment::parse(at.as_str()?)).unwrap_or(signed);
    let expires = signed.plus_ms(typed.one("_days_to_sign").parse().unwrap_or(DAYS).saturating_mul(DAY_MS));
    body.retain(|name, _| !name.starts_with('_'));
    act.check(&body).map_err(|refusal| told(refusal.into()))?;
    let mut record = Record {
        at,
        body,
        expires,
        group,
        ledger: request.node.ledger.0,
        signed,
        signers: Vec::new(),
        record_type: act.to_string(),
    };
    let mut refusals = Vec::new();
    // A person's data do not travel with a record that waits for others.
    for signers in signers::candidates(request, visitor, act, typed)
        .into_iter()
        .filter(|it| disclosures.is_empty() || it.len() == 1)
    {
        record.signers = signers;
        let partial = PartialRecord::unsigned(record.to_line().map_err(malformed)?).map_err(malformed)?;
        match review::preview(visitor, &partial)?.refusal {
            None => return Ok(Composed::Taken(partial, disclosures)),
            Some(refusal) => refusals.push(refusal),
        }
    }
    // Nobody chose these lists, so one that got past its signers tells what is really wrong.
    let is_of_signers = |it: &RefusalLine| [Category::Signature, Category::Role].map(Category::code).contains(&it.code);
    let unsigned =
        || InputError::new(format!("this is signed by {}", form::signers(act)), "name the other signers under More");
    Ok(Composed::Refused(refusals.into_iter().min_by_key(is_of_signers).ok_or_else(unsigned)?))
}
