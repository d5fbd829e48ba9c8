//! A meeting of today with one of all that a meeting brings about, so that no page is measured while it is empty.

use plenary_core::{Genesis, Moment, RecordFile};
use plenary_procedure::state::Agenda;
use plenary_rpc::{
    answer::{Contribution, Deliverable, Meeting},
    client::Part,
};
use serde_json::{Value, json};

use super::{
    group::{ids, record},
    load::Load,
    setup,
    workload::{MEETING, Member, document, sign},
};
use crate::problem::Problem;

/// How many register for it: more than any page shows.
const REGISTERED: u64 = 500;

/// The documents of one item of the agenda.
const OF_AN_ITEM: usize = 8;

/// Holds it, and publishes the longest agenda for the meeting of the contributions.
///
/// Gives the numbers of what it has brought about, each with the word that stands for it in the address of a page.
pub async fn hold(load: &Load<'_>, now: Moment) -> Result<Vec<(&'static str, String)>, Problem> {
    let (ledger, tsb) = (Genesis::ledger(&load.network.genesis()?), Member::of(load.network, "tsb")?);
    let (chair, editor) = (load.workload.chair()?, load.workload.editor()?);
    let holder = |role| match role {
        "secretariat" => &tsb,
        "chair" => chair,
        _ => editor,
    };
    let signed = |record_type, roles: &[&'static str], body| {
        sign(ledger, now, record_type, &Vec::from_iter(roles.iter().map(|&role| (role, holder(role)))), body)
    };
    let meeting = ids(load, |it: Meeting| it.id).await?.len().saturating_add(1).to_string();
    let agreed = format!("D{}", ids(load, |it: Deliverable| it.id).await?.len().saturating_add(1));

    record(load, &[signed("meeting.announce", &["secretariat"], setup::meeting(&meeting, 0, now)?)?]).await?;
    load.deliver(load.workload.attendances(&meeting, REGISTERED)?).await?;
    let mut files = vec![
        signed("agenda.publish", &["chair"], agenda(load).await?)?,
        signed("meeting.open", &["chair"], json!({ "meeting": meeting }))?,
    ];
    files.extend(setup::call(load.network, [chair, editor], (&agreed, Some(&meeting)), now)?);
    for (record_type, roles, body) in agreement(&agreed)? {
        files.push(signed(record_type, roles, body)?);
    }
    record(load, &files).await?;

    let (words, files): (Vec<_>, Vec<_>) = results(&meeting, now)
        .into_iter()
        .map(|(word, record_type, role, body)| (word, signed(record_type, &[role], body)))
        .unzip();
    let numbers = record(load, &files.into_iter().collect::<Result<Vec<RecordFile>, _>>()?).await?;
    Ok(words.into_iter().zip(numbers).chain([("SITTING", meeting), ("AGREED", agreed)]).collect())
}

/// The next revision of the agenda, with as many contributions as one may have.
async fn agenda(load: &Load<'_>) -> Result<Value, Problem> {
    let (client, first) = (load.nodes()?.client()?, Part { limit: Some(Agenda::DOCUMENTS_MAX), cursor: None });
    let current = client.noun::<Meeting>(MEETING).await?.agenda.map_or(0, |it| it.revision.0);
    let numbers = Vec::from_iter(client.nouns::<Contribution>(None, &first).await?.items.into_iter().map(|it| it.id));
    let item = |(all, at): (&[String], u8)| json!({ "item": at.to_string(), "title": "Synthetic", "documents": all });
    let items = Vec::from_iter(numbers.chunks(OF_AN_ITEM).zip(1..).map(item));
    Ok(json!({ "meeting": MEETING, "revision": current.saturating_add(1), "items": items }))
}

/// A record's type, the roles that sign it, and its body.
type Step = (&'static str, &'static [&'static str], Value);

/// What leads from the open call on a deliverable to its agreement, and a disclosure after it.
fn agreement(deliverable: &str) -> Result<[Step; 6], Problem> {
    let (call, manifest) = (format!("{deliverable}-C1"), setup::text(deliverable)?);
    let objection = json!({
        "call": call, "issue": "technical", "clause": "1", "reasons": document("reasons"), "remedy": "change",
        "change": document("change"),
    });
    let determination = json!({
        "call": call, "manifest": manifest, "result": "approved", "level": "consensus",
        "statement": document("statement"),
    });
    let disclosure = json!({
        "claim": "third-party", "form": document("form"),
        "object": { "deliverable": { "number": deliverable, "version": 1, "manifest": manifest } },
    });
    Ok([
        ("ipr.call", &["chair"], json!({ "call": call, "affirmative": 0 })),
        ("objection.raise", &["participant"], objection),
        ("objection.withdraw", &["participant"], json!({ "objection": format!("{deliverable}-OBJ-1") })),
        ("call.close", &["chair"], json!({ "call": call })),
        ("determine", &["chair", "secretariat"], determination),
        ("ipr.disclose", &["participant"], disclosure),
    ])
}

/// What else has a page of its own: its word in an address, its record's type, who signs that, and its body.
fn results(meeting: &str, now: Moment) -> [(&'static str, &'static str, &'static str, Value); 5] {
    let (title, now) = ("Synthetic result", now.to_string());
    let today = now.get(..10);
    let paper = json!({
        "series": "TD", "meeting": meeting, "title": title, "language": "en", "documents": [document("paper")],
    });
    let decision = json!({ "by": "group", "basis": "consensus", "meeting": meeting, "document": document("decision") });
    let action = json!({ "title": title, "role": "chair", "due": today, "meeting": meeting });
    let liaison = json!({
        "from": "Synthetic body", "external": format!("N {meeting}"), "title": title, "sent": today, "received": now,
        "purpose": "information", "document": document("liaison"),
    });
    let proposal = json!({
        "title": title, "kind": "technical-report", "scope": document("scope"), "task": "ToR 1", "target": today,
    });
    [
        ("PAPER", "document.submit", "secretariat", paper),
        ("DECISION", "decision.record", "chair", json!({ "title": title, "decision": decision })),
        ("ACTION", "action.open", "chair", action),
        ("LIAISON", "liaison.record", "secretariat", liaison),
        ("PROPOSAL", "workitem.propose", "participant", proposal),
    ]
}
