//! A ledger with two groups: each command is told which one is meant, and shows nothing of the other.

use plenary_cli::exit::Exit;
use plenary_core::signature::MemberKey;
use plenary_tests::{keys::secret, node::Node};
use serde_json::{Value, json};

use crate::{
    MEMBER, announce,
    desk::{Desk, june, october, serve},
    document, group,
};

/// A participant of the second group.
pub(crate) const OTHER: &str = "0000000000000000000000000000000b";

/// The one who chairs it with them.
pub(crate) const CO_CHAIR: &str = "0000000000000000000000000000000e";

/// A second, synthetic group: two co-chairs who sign together, vice-chairs by the parent, twelve months.
pub(crate) fn found_another(memory: &Node) {
    let parent = [("parent", "tsag")];
    let ruleset = json!({ "title": "Terms of an example", "edition": "2017", "document": document("terms-x"),
        "parameters": { "contribution_days": 10, "notice_days": 28, "registration_days": 7, "entry_days": 3,
            "lifetime_months": 12, "call_days": 28, "recall_days": 21, "transmission_days": 28, "vice_chairs": "parent",
            "chairs": "all", "language": "en" } });
    let ruleset = memory.record_of(("fg-x", "ruleset"), &parent, "2017-05-24T10:00:00Z", ruleset);
    let zone = json!({ "name": "Europe/Zurich", "offsets": [{ "from": "2017-03-26T01:00:00Z", "offset": "+02:00" }] });
    let establish = json!({ "title": "An example", "prefix": "EX", "secretariat": "tsb", "zone": zone,
        "ruleset": ruleset.to_string(), "decision": { "meeting": "TSAG, Geneva", "from": "2017-05-01", "to": "2017-05-04" } });
    memory.record_of(("fg-x", "group.establish"), &parent, "2017-05-24T11:00:00Z", establish);
    let chairs = [OTHER, CO_CHAIR];
    for pid in chairs {
        let enroll = json!({ "pid": pid, "key": MemberKey::of(&secret(pid)).to_string(), "country": "CN",
            "category": "non-member", "commitments": {}, "privacy_notice": document("notice")["digest"] });
        memory.record_of(("fg-x", "participant.enroll"), &[("secretariat", "tsb")], "2017-05-25T11:00:00Z", enroll);
    }
    for pid in chairs {
        let chair = json!({ "role": "chair", "who": pid, "membership": "member", "from": "2017-05-26T11:00:00Z",
            "decision": { "by": "parent", "basis": "consensus" } });
        memory.record_of(("fg-x", "role.appoint"), &parent, "2017-05-26T11:00:00Z", chair);
    }
}

#[test]
fn commands_keep_two_groups_apart() {
    let memory = group();
    let url = serve(&memory);
    found_another(&memory);
    announce(&Desk::new(&url, june).of("fg-dlt"));
    let desk = Desk::new(&url, june);
    let told = desk.fails("meeting list", Exit::Usage);
    assert!(told.contains("several groups: fg-dlt, fg-x") && told.contains("--group NAME or PLENARY_GROUP"), "{told}");
    assert!(desk.must("meeting list --group fg-dlt").data.contains("by 2017-10-05"));
    assert!(!desk.must("meeting list --group fg-x").data.contains("by 2017-10-05"));
    desk.fails("meeting list --group fg-y", Exit::NotFound);

    // The variable does what the flag does, and the flag wins.
    let other = Desk::new(&url, june).of("fg-x");
    announce(&other);
    let other = other.at(october);
    let (file, key) = (other.file("usecase.txt", "a use case of the second group"), other.key(OTHER));
    let sent = other.must(&format!("contribution submit {file} --meeting 1 --title Use_case --key {key}")).data;
    assert!(sent.contains("recorded   EX-I-001") && sent.contains("days needed 10"), "{sent}");
    assert!(other.must("contribution list").data.contains("EX-I-001"));
    assert!(!other.must("contribution list --group fg-dlt").data.contains("EX-I-001"));
    let people = other.must("participants list").data;
    assert!(people.contains(OTHER) && !people.contains(MEMBER), "{people}");
    let terms = other.must("group show").data;
    assert!(terms.contains("An example") && !terms.contains("FG DLT"), "{terms}");

    // Who signs is looked for in the group alone: a key of the one is unknown in the other.
    let told = other.fails(&format!("register 1 --mode remote --key {}", other.key(MEMBER)), Exit::Key);
    assert!(told.contains("knows nobody in fg-x"), "{told}");

    // Both have a meeting 1, and a list of all records says whose each is.
    let announced = other.must("records list --type meeting.announce").data;
    assert!(announced.contains("fg-dlt/1") && announced.contains("fg-x/1"), "{announced}");
    let of_meeting = |group: &str| -> Vec<String> {
        let typed = format!("records tail --since start --meeting 1 --limit 1 --json --group {group}");
        let event: Value = serde_json::from_str(&desk.must(&typed).data).unwrap();
        event["record"]["subjects"].as_array().unwrap().iter().map(|it| it.as_str().unwrap().to_owned()).collect()
    };
    assert!(of_meeting("fg-x").contains(&"fg-x/meeting/1".to_owned()));
    assert!(of_meeting("fg-dlt").contains(&"fg-dlt/meeting/1".to_owned()));
}
