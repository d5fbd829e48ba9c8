//! A chair who concludes: what the ledger would take is sent, and what it would refuse is told before anybody signs.

use plenary_core::time::Moment;
use plenary_tests::keys::moment;
use serde_json::{Value, json};

use crate::{
    CHAIR, MEMBER, announce, deliverable,
    desk::{Desk, june, serve},
    document,
    forms::opening,
    group,
};

/// The morning after the first meeting's first day.
fn next_morning() -> Moment {
    moment("2017-10-18T08:00:00Z")
}

/// Why the ledger would refuse the next step.
fn in_the_way(desk: &Desk) -> Vec<String> {
    let shown: Value = serde_json::from_str(&desk.must("deliverable show D1.1 --json").data).unwrap();
    let obstacles = shown["in_the_way"].as_array().unwrap();
    obstacles.iter().map(|obstacle| obstacle["reason"].as_str().unwrap().to_owned()).collect()
}

/// The chair need not ask about patents once more for each text that the meeting agrees to.
#[test]
fn a_text_is_agreed_in_a_meeting_that_was_asked_about_patents() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    deliverable(&memory);
    let desk = desk.at(opening);
    let (chair, tsb) = (desk.key(CHAIR), desk.key("tsb"));
    memory.record("meeting.open", &[("chair", CHAIR)], "2017-10-17T07:30:00Z", json!({ "meeting": "1" }));
    desk.must(&format!("deliverable call D1.1 --meeting 1 --key {chair}"));
    assert_eq!(in_the_way(&desk), ["call_unclosed", "patents_unasked"]);
    let asked = desk.file("asked.toml", "meeting = \"1\"\naffirmative = 0\n");
    desk.must(&format!("ipr call {asked} --key {chair}"));

    let desk = desk.at(next_morning);
    assert_eq!(in_the_way(&desk), ["call_unclosed"]);
    desk.must(&format!("deliverable close D1.1 --key {}", desk.key(MEMBER)));
    assert_eq!(in_the_way(&desk), [""; 0]);
    let statement = desk.file("statement.txt", "The meeting agreed.");
    let written = desk.must(&format!("deliverable conclude D1.1 --statement {statement} --key {chair} --json"));
    let written: Value = serde_json::from_str(&written.data).unwrap();
    let file = desk.path("determination.record").display().to_string();
    crate::desk::hand_over(written["file"].as_str().unwrap(), &file);
    desk.must(&format!("record sign {file} --key {tsb}"));
    desk.must(&format!("record submit {file}"));
    assert_eq!(in_the_way(&desk), [""; 0]);

    let challenge = json!({ "call": "D1.1-C1", "ground": "procedure", "reasons": document("reasons") });
    memory.record("determination.challenge", &[("participant", MEMBER)], "2017-10-19T08:00:00Z", challenge);
    assert_eq!(in_the_way(&desk), ["challenge_open"]);
}
