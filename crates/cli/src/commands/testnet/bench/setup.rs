//! The synthetic group of the benchmark, as small as the procedure permits.

use std::path::Path;

use plenary_core::{Clock, Date, Demand, Digest, Genesis, Moment, RecordFile};
use plenary_procedure::values::{Deadline, Document, Words, Zone, document::manifest};
use serde_json::{Value, json};

use super::workload::{MEETING, Member, document, sign, with};
use crate::{
    commands::testnet::network::{Founding, Testnet, validators},
    problem::Problem,
};

/// The origin by which a network is known to be one for measuring.
const ORIGIN: &str = "plenary.example/bench";

/// Days until the meeting, so that every contribution is in time.
const DAYS_AHEAD: u32 = 60;

/// Days before the meeting at which contributions are due.
const CONTRIBUTION_DAYS: u32 = 12;

/// How long a call is open, in milliseconds: longer than the terms ask for.
const CALL_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// Founds the network in `home`.
pub fn found(home: &Path, count: u8, now: Moment) -> Result<Testnet, Problem> {
    let founding = Founding {
        origin: ORIGIN,
        notice: "A network for a measurement; all of its records are synthetic.",
        clock: Clock::Wall,
        time: now,
        validators: &validators(count),
        demand: Demand::default(),
    };
    Testnet::found(home, &founding)
}

/// Opens the network that an earlier run has left in `home`; no other is filled with synthetic records.
pub fn reopen(home: &Path) -> Result<Testnet, Problem> {
    let network = Testnet::open(home)?;
    if Genesis::from_line(&network.genesis()?).is_ok_and(|genesis| genesis.origin == ORIGIN) {
        return Ok(network);
    }
    Err(Problem::not_found(
        format!("the network in {} is not that of a benchmark", home.display()),
        "name a new folder, and leave out --kept",
    ))
}

/// The records that establish the group and announce the meeting.
pub fn founding(network: &Testnet, now: Moment) -> Result<Vec<RecordFile>, Problem> {
    let (ledger, tsag, tsb) =
        (Genesis::ledger(&network.genesis()?), Member::of(network, "tsag")?, Member::of(network, "tsb")?);
    let ruleset = sign(ledger, now, "ruleset", &[("parent", &tsag)], ruleset())?;
    let group = sign(ledger, now, "group.establish", &[("parent", &tsag)], group(ruleset.id(), now)?)?;
    let notice = meeting(MEETING, DAYS_AHEAD, now)?;
    Ok(vec![ruleset, group, sign(ledger, now, "meeting.announce", &[("secretariat", &tsb)], notice)?])
}

/// The record that appoints the chair.
pub fn appointment(network: &Testnet, chair: &Member, now: Moment) -> Result<RecordFile, Problem> {
    let body = json!({
        "role": "chair", "who": chair.who.as_str(), "membership": "member", "from": now.to_string(),
        "decision": { "by": "parent", "basis": "consensus" },
    });
    sign(Genesis::ledger(&network.genesis()?), now, "role.appoint", &[("parent", &Member::of(network, "tsag")?)], body)
}

/// The records that adopt a deliverable, publish its text and open a call on it, in a meeting if one is given.
pub fn call(
    network: &Testnet,
    [chair, editor]: [&Member; 2],
    (deliverable, meeting): (&str, Option<&str>),
    now: Moment,
) -> Result<Vec<RecordFile>, Problem> {
    let (ledger, documents) = (Genesis::ledger(&network.genesis()?), [document(deliverable)]);
    let item = json!({
        "number": deliverable, "title": "Synthetic report", "kind": "technical-report",
        "editors": [editor.who.as_str()], "decision": { "by": "group", "basis": "consensus" },
    });
    let version = json!({ "deliverable": deliverable, "version": 1, "documents": documents, "stability": "stable" });
    let call = json!({
        "deliverable": deliverable, "manifest": text(deliverable)?, "level": "consensus",
        "mode": meeting.map_or("electronic", |_| "meeting"), "closes": now.plus_ms(CALL_MS).to_string(),
    });
    let call = with(call, "meeting", meeting.map(Value::from));
    let (chair, editor) = (("chair", chair), ("editor", editor));
    [("workitem.adopt", chair, item), ("baseline.publish", editor, version), ("call.open", chair, call)]
        .into_iter()
        .map(|(record_type, signer, body)| sign(ledger, now, record_type, &[signer], body))
        .collect()
}

/// The manifest of a deliverable's text.
pub fn text(deliverable: &str) -> Result<String, Problem> {
    let text: Document =
        serde_json::from_value(document(deliverable)).map_err(|_| Problem::Defect("a text is malformed"))?;
    Ok(manifest(&[text]).to_string())
}

fn ruleset() -> Value {
    json!({
        "title": "Synthetic terms of reference", "edition": "synthetic", "document": document("terms"),
        "parameters": {
            "contribution_days": CONTRIBUTION_DAYS, "notice_days": 28, "registration_days": 7, "entry_days": 3,
            "lifetime_months": 18, "call_days": 28, "recall_days": 21, "transmission_days": 28,
            "vice_chairs": "first-meeting", "language": "en", "first_meeting_by": [],
        },
    })
}

fn zone() -> Value {
    json!({ "name": "UTC", "offsets": [{ "from": "2017-01-01T00:00:00Z", "offset": "+00:00" }] })
}

fn group(ruleset: Digest, now: Moment) -> Result<Value, Problem> {
    let today = Date::at(now, 0).ok_or(Problem::Defect("today has no date"))?.to_string();
    Ok(json!({
        "title": "Synthetic group", "prefix": "BEN", "secretariat": "tsb", "ruleset": ruleset.to_string(),
        "zone": zone(), "decision": { "meeting": "Synthetic meeting", "from": today, "to": today },
    }))
}

/// The notice of a meeting of two days that begins in so many.
pub fn meeting(label: &str, days_ahead: u32, now: Moment) -> Result<Value, Problem> {
    let none = || Problem::Defect("the meeting has no date");
    let zone_table: Zone = serde_json::from_value(zone()).map_err(|_| none())?;
    let first = Date::at(now, 0).and_then(|today| today.plus_days(days_ahead)).ok_or_else(none)?;
    let due = first.minus_days(CONTRIBUTION_DAYS).ok_or_else(none)?;
    let due = Deadline::resolve(Words::By, due, &zone_table).ok_or_else(none)?;
    let due = serde_json::to_value(due).map_err(|_| none())?;
    let (opens, last) = first.begins(0).zip(first.plus_days(1)).ok_or_else(none)?;
    Ok(json!({
        "meeting": label, "kind": "electronic", "title": "Synthetic meeting",
        "starts": { "date": first.to_string(), "instant": opens.to_string() }, "ends": last.to_string(),
        "participation": "remote", "zone": zone(), "contributions": due,
    }))
}
