//! `plenary deliverable`: shows where deliverables stand, and what is missing for their approval.
//!
//! Nothing is approved by a count: positions are shown, and never added up.

use std::collections::BTreeMap;

use plenary_procedure::{deliverable::objection::ObjectionRaise, record::RecordType};
use plenary_rpc::answer::{Deliverable, ObjectionLine, Obstacle, PositionLine, RecordLine};
use serde::Serialize;
use serde_json::json;

use crate::{
    args::DeliverableVerb,
    client::{lookup, session::Session},
    commands::{
        answer::{self, Answer, Part},
        evidence::dossier,
        work::{consensus, current_text, ipr},
    },
    exit::Exit,
    problem::Problem,
    screen::{Screen, record},
    text::{Fact, facts, or_dash, plain, table},
};

/// Carries out a verb.
pub fn run(verb: &DeliverableVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        DeliverableVerb::List => list(session, screen),
        DeliverableVerb::Show { id, objections } => show(id, *objections, session, screen),
        DeliverableVerb::Get { id, out } => current_text::get::<Deliverable>(id, out.as_deref(), session, screen),
        DeliverableVerb::Certificate { id } => certificate(id, session, screen),
        DeliverableVerb::Provenance { id } => {
            answer::show(&PROVENANCE, [("id", session.id(id)?.into())], session, screen)
        }
        DeliverableVerb::Dossier { id, args } => {
            dossier::get(&session.subject(&format!("deliverable/{id}"))?, args, session, screen)
        }
        DeliverableVerb::Call(args) => consensus::open_call(args, session, screen),
        DeliverableVerb::Support { id, reservation } => consensus::support(id, reservation.as_deref(), session, screen),
        DeliverableVerb::Abstain { id } => consensus::abstain(id, session, screen),
        DeliverableVerb::Object(args) => consensus::object(args, session, screen),
        DeliverableVerb::OnObjection(verb) => consensus::on_objection(verb, session, screen),
        DeliverableVerb::Patents { id, affirmative } => consensus::ask_patents(id, *affirmative, session, screen),
        DeliverableVerb::Close { id } => consensus::close_call(id, session, screen),
        DeliverableVerb::Conclude(args) => consensus::conclude(args, session, screen),
        DeliverableVerb::Transmit(args) => consensus::transmit(args, session, screen),
    }
}

/// Shows the address of the certificate, a page to print.
fn certificate(id: &str, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let deliverable = consensus::fetch(id, session)?;
    if deliverable.approval.is_none() {
        return Err(Problem::not_found(
            format!("{id} is not approved, so there is no certificate"),
            format!("plenary deliverable show {id} tells what is missing"),
        ));
    }
    let url = format!("{}/groups/{}/deliverables/{id}/certificate", session.remote.url(), session.group()?);
    screen.show(&url)?;
    screen.json(&json!({ "url": url }))?;
    screen.done(&format!("plenary deliverable dossier {id}"))
}

fn list(session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let group = session.group()?;
    let page = session.remote.all(async |client, part| client.nouns::<Deliverable>(Some(group), part).await)?;
    screen.json(&page)?;
    let mut rows = Vec::new();
    for deliverable in page.items {
        let in_the_way: Vec<String> = deliverable.in_the_way.into_iter().map(|obstacle| obstacle.message).collect();
        let in_the_way = Some(in_the_way.join("; ")).filter(|all| !all.is_empty());
        let version = deliverable.version.to_string();
        rows.push(vec![deliverable.id, deliverable.title, version, deliverable.standing, or_dash(in_the_way)]);
    }
    screen.show(&table(&["deliverable", "title", "version", "standing", "in the way"], rows))?;
    session.show_notice(screen)?;
    screen.done("plenary deliverable show ID")
}

/// A deliverable with its records and what the rules found in them.
#[derive(Serialize)]
struct Shown {
    #[serde(flatten)]
    deliverable: Deliverable,
    records: Vec<RecordLine>,
}

fn show(id: &str, is_short: bool, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let records = lookup::chain_of(session, &format!("deliverable/{id}"), &format!("deliverable {id}"))?;
    let deliverable = consensus::fetch(id, session)?;
    let named = session.id(id)?;
    let positions = session.remote.all(async |client, part| client.positions(&named, part).await)?.items;
    let clauses = clauses(&records, session)?;
    screen.show(&describe(&deliverable, &positions, &clauses))?;
    screen.show(&facts(&more(&deliverable)))?;
    if !is_short {
        screen.show(&record::chain(&records))?;
    }
    screen.json(&Shown { deliverable, records })?;
    session.show_notice(screen)?;
    screen.done(&format!("plenary receipt get {}", plain(id)))
}

/// The clause that each objection is against, by the objection's number.
fn clauses(records: &[RecordLine], session: &Session<'_>) -> Result<BTreeMap<String, String>, Problem> {
    let mut clauses = BTreeMap::new();
    for line in records.iter().filter(|line| line.record_type == RecordType::OBJECTION_RAISE.as_str()) {
        let body: ObjectionRaise = lookup::body(&lookup::record(session, line.id.0)?)?;
        clauses.extend(line.number.clone().zip(body.clause.map(|clause| clause.to_string())));
    }
    Ok(clauses)
}

fn describe(deliverable: &Deliverable, positions: &[PositionLine], clauses: &BTreeMap<String, String>) -> String {
    let Deliverable { id, title, standing, version, .. } = deliverable;
    let mut text = format!("{}   {}\n  {}, version {version}\n", plain(id), plain(title), plain(standing));
    if let Some(call) = &deliverable.call {
        text.push_str(&format!("  call {} until {}: {}\n", plain(&call.id), call.closes, plain(&call.standing)));
        for position in positions {
            text.push_str(&format!("    {}: {}\n", plain(&position.by), plain(&position.value)));
        }
    }
    for objection in &deliverable.objections {
        text.push_str(&describe_objection(objection, clauses.get(&objection.id)));
    }
    text.push_str(match (deliverable.in_the_way.as_slice(), standing.as_str()) {
        ([], "called") => "  nothing is in the way of a determination\n",
        ([], _) => "",
        _ => "  in the way\n",
    });
    for Obstacle { message, remedy, .. } in &deliverable.in_the_way {
        text.push_str(&format!("    {}\n      do: {}\n", plain(message), plain(remedy)));
    }
    text
}

fn describe_objection(objection: &ObjectionLine, clause: Option<&String>) -> String {
    let ObjectionLine { id, by, standing, disposition, responses, .. } = objection;
    let clause = clause.map_or_default(|clause| format!(" to clause {}", plain(clause)));
    let ending = plain(disposition.as_ref().unwrap_or(standing));
    format!("  objection {}{clause} by {}: {ending}, {responses} replies\n", plain(id), plain(by))
}

/// What was recorded of a deliverable beside its calls and objections.
fn more(deliverable: &Deliverable) -> Vec<Fact> {
    let Deliverable { call, challenges, interests, patents, .. } = deliverable;
    let suspended = call.as_ref().and_then(|call| call.suspended);
    let mut facts = vec![
        ("target", deliverable.target.clone()),
        ("suspended", suspended.map(|since| format!("the call, since {since}"))),
        ("reopens", deliverable.reopens.clone()),
        ("corrected", Some(deliverable.fixes.0).filter(|times| *times > 0).map(|times| format!("{times} times"))),
        ("published", deliverable.publication.map(|record| format!("by record {record}"))),
        ("received", deliverable.acknowledged.as_ref().map(|day| format!("by the parent group on {day}"))),
    ];
    facts.extend(challenges.iter().map(|it| {
        let result = it.result.as_deref().unwrap_or("not answered yet");
        let appeal = it.appeals.as_ref().map_or_default(|earlier| format!(", taking {earlier} to the parent group"));
        ("challenge", Some(format!("{} of {} by {} ({}){appeal}: {result}", it.id, it.call, it.by, it.ground)))
    }));
    facts.extend(interests.iter().map(|it| {
        let about = it.objection.as_ref().map_or_default(|objection| format!(", in {objection}"));
        ("interest", Some(format!("{}: {}{about}", it.who, it.nature)))
    }));
    facts.extend(patents.iter().map(|patent| ("patents", Some(ipr::declared(patent)))));
    facts
}

/// The records that led to a deliverable's text, and the links between them.
pub const PROVENANCE: Answer = Answer {
    method: "deliverable_getProvenance",
    parts: &[
        Part {
            at: "/acts",
            members: &[
                ("entry", "/index"),
                ("happened", "/at"),
                ("stage", "/stage"),
                ("act", "/type"),
                ("known as", "/label"),
                ("record", "/record"),
            ],
        },
        Part { at: "/links", members: &[("entry", "/later"), ("does", "/verb"), ("to entry", "/earlier")] },
    ],
    next: "plenary records show ENTRY",
};
