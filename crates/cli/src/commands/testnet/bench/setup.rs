//! The synthetic group of the benchmark, as small as the procedure permits.

use std::{path::Path, time::Duration};

use plenary_core::{Clock, Date, Demand, Digest, Genesis, MemberKey, Moment, Name, RecordFile};
use plenary_procedure::values::{Deadline, Words, Zone};
use plenary_rpc::{answer::SubmissionState, client::Client};
use serde_json::{Value, json};

use super::{
    nodes::Nodes,
    workload::{self, Participant, Workload},
};
use crate::{
    commands::testnet::network::{Founding, Testnet, validators},
    problem::Problem,
};

/// The origin by which a network is known to be one for measuring.
const ORIGIN: &str = "plenary.example/bench";

/// The group's name.
pub const GROUP: &str = "fg-bench";

/// The meeting that contributions are for.
pub const MEETING: &str = "1";

/// Days until the meeting, so that every contribution is in time.
const DAYS_AHEAD: u32 = 60;

/// Days before the meeting at which contributions are due.
const CONTRIBUTION_DAYS: u32 = 12;

/// How long one record of the founding may take.
const PATIENCE: Duration = Duration::from_secs(9);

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

/// The records that establish the group and announce the meeting, and those that enrol everybody.
pub fn records(network: &Testnet, workload: &Workload, now: Moment) -> Result<[Vec<RecordFile>; 2], Problem> {
    let ledger = Genesis::ledger(&network.genesis()?);
    let parent = ("parent", &name("tsag")?, &network.person("tsag")?);
    let secretariat = ("secretariat", &name("tsb")?, &network.person("tsb")?);
    let sign = |signer, record_type, body| workload::sign(ledger, now, record_type, signer, body);
    let ruleset = sign(parent, "ruleset", ruleset())?;
    let group = sign(parent, "group.establish", group(ruleset.id(), now)?)?;
    let enrolments = workload.participants().iter().map(|it| sign(secretariat, "participant.enroll", enrolment(it)));
    Ok([
        vec![ruleset, group, sign(secretariat, "meeting.announce", meeting(now)?)?],
        enrolments.collect::<Result<_, _>>()?,
    ])
}

/// Sends those of them that the network lacks, one after the other.
pub async fn set(network: &Testnet, nodes: &Nodes, workload: &Workload, now: Moment) -> Result<(), Problem> {
    let client = Client::new(nodes.urls().first().ok_or(Problem::Defect("a network has no nodes"))?)?;
    let ([founding, enrolments], is_new) = (records(network, workload, now)?, nodes.committed().await?.0 == 0);
    for file in founding.iter().filter(|_| is_new).chain(&enrolments) {
        if client.submit(&file.to_string(), PATIENCE).await?.state != SubmissionState::Final {
            return Err(Problem::Pending { id: file.id(), later: "look at the nodes' logs".to_owned() });
        }
    }
    // A node that has not got the last of them yet would refuse that participant's record.
    for (url, last) in nodes.urls().iter().zip(enrolments.last().into_iter().cycle()) {
        Client::new(url)?.submission(last.id(), PATIENCE).await?;
    }
    Ok(())
}

fn name(text: &str) -> Result<Name, Problem> {
    Name::parse(text).ok_or(Problem::Defect("an organisation has no name"))
}

fn digest(text: &str) -> String {
    Digest::of(text.as_bytes()).to_string()
}

fn ruleset() -> Value {
    json!({
        "title": "Synthetic terms of reference", "edition": "synthetic",
        "document": { "digest": digest("terms"), "bytes": 5, "media_type": "text/plain" },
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

fn enrolment(participant: &Participant) -> Value {
    json!({
        "pid": participant.pid.as_str(), "key": MemberKey::of(&participant.key).to_string(), "country": "CH",
        "category": "non-member", "commitments": {}, "privacy_notice": digest("notice"),
    })
}

fn meeting(now: Moment) -> Result<Value, Problem> {
    let none = || Problem::Defect("the meeting has no date");
    let zone_table: Zone = serde_json::from_value(zone()).map_err(|_| none())?;
    let first = Date::at(now, 0).and_then(|today| today.plus_days(DAYS_AHEAD)).ok_or_else(none)?;
    let due = first.minus_days(CONTRIBUTION_DAYS).ok_or_else(none)?;
    let due = Deadline::resolve(Words::By, due, &zone_table).ok_or_else(none)?;
    let due = serde_json::to_value(due).map_err(|_| none())?;
    let opens = first.begins(0).ok_or_else(none)?;
    Ok(json!({
        "meeting": MEETING, "kind": "electronic", "title": "Synthetic meeting",
        "starts": { "date": first.to_string(), "instant": opens.to_string() }, "ends": first.to_string(),
        "participation": "remote", "zone": zone(), "contributions": due,
    }))
}
