//! The group: its terms of reference, officers, lifetime and records.

use askama::Template;
use plenary_core::Moment;
use plenary_rpc::{
    answer::{Group, Page, ParentReports, Plans, RecordLine},
    json::{Hash, Time},
};

use crate::{
    home::summary,
    page::{
        Layout, Link, Names, PageError, PageRequest, RecordRow, affiliation, filters, finding::written, format, link,
        request::params,
    },
    rules::{self, Judged},
};

#[derive(Template)]
#[template(path = "group.html")]
struct GroupPage {
    layout: Layout,
    group: Group,
    summary: String,
    secretariat: Link,
    parent: Link,
    officers: Vec<Officer>,
    terms: Option<TermsOfReference>,
    plans: Plans,
    reports: ParentReports,
    judged: Vec<Judged>,
    counted: String,
    timeline: Vec<RecordRow>,
    next: Option<String>,
}

/// A present or former holder of a role.
struct Officer {
    role: String,
    /// The deliverables or working groups that it is about, where it is one of several.
    of: Vec<String>,
    who: Link,
    organization: Option<String>,
    from: Time,
    until: Option<Time>,
    is_in_office: bool,
}

/// The document that binds the group, and the numbers in it.
struct TermsOfReference {
    title: String,
    edition: String,
    record: Hash,
    numbers: Vec<(String, String)>,
}

/// The group's page.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let group = request.group.clone().ok_or(PageError::NoSuchPage)?;
    let names = request.names();
    let subject = format!("{}/group", group.id);
    let timeline: Page<RecordLine> = request.part("ledger_listRecords", params([("subject", subject.into())]))?;
    let (judged, counted) = rules::judged(request)?;
    let page = GroupPage {
        layout: request.layout("The group"),
        summary: summary(request, &group)?,
        secretariat: names.link(&group.secretariat, &request.paths),
        parent: names.link(&group.parent, &request.paths),
        officers: officers(request, &names)?,
        terms: terms(request, group.ruleset)?,
        judged: judged.into_iter().filter(|judged| judged.rule.source == "binding").collect(),
        plans: request.ask("group_getPlans", &request.of_group())?,
        reports: request.ask("group_getReports", &request.of_group())?,
        counted,
        timeline: request.rows(timeline.items),
        next: timeline.next_cursor,
        group,
    };
    Ok(page.render()?)
}

/// The chair and the other officers, those in office first.
///
/// Delegates are left out: there are as many as organisations, and each has a page that names the role.
fn officers(request: &PageRequest<'_>, names: &Names<'_>) -> Result<Vec<Officer>, PageError> {
    let now = request.node.head.time;
    let mut officers: Vec<Officer> = Vec::new();
    for role in request.officers(None)? {
        let (name, about) = role.role.split_once('/').unwrap_or((&role.role, ""));
        for holder in role.holders {
            let who = link::to_signer("participant", &holder.participant, &request.paths);
            let is_same = |known: &&mut Officer| {
                (known.role.as_str(), &known.who.path, format::day(&known.from.to_string()), known.until)
                    == (name, &who.path, format::day(&holder.since.to_string()), holder.until)
            };
            if let Some(known) = officers.iter_mut().find(is_same) {
                known.of.push(about.to_owned());
                continue;
            }
            let until = holder.until.map_or(Moment::LAST, |until| until.0);
            officers.push(Officer {
                role: name.to_owned(),
                of: if about.is_empty() { Vec::new() } else { vec![about.to_owned()] },
                organization: affiliation::at(request, &holder.participant, until)?.map(|id| names.of(&id)),
                who,
                is_in_office: holder.is_in_office(now),
                from: holder.since,
                until: holder.until,
            });
        }
    }
    officers.sort_by_key(|officer| !officer.is_in_office);
    Ok(officers)
}

fn terms(request: &PageRequest<'_>, id: Hash) -> Result<Option<TermsOfReference>, PageError> {
    let Some(record) = request.record(id)? else { return Ok(None) };
    let text = |field: &str| record.body.get(field).map_or_default(written);
    let numbers = record.body.get("parameters").and_then(|parameters| parameters.as_object());
    let numbers = numbers.into_iter().flatten().map(|(name, value)| (format::title(name), written(value)));
    Ok(Some(TermsOfReference {
        title: text("title"),
        edition: text("edition"),
        record: id,
        numbers: numbers.collect(),
    }))
}
