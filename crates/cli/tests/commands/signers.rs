//! Who signs where a record has a command of its own: it follows from the key and who is in office, as with a form.

use plenary_cli::exit::Exit;
use serde_json::{Value, json};

use crate::{
    CHAIR, MEMBER, announce, deliverable,
    desk::{self, Desk, june, october, serve},
    document,
    forms::{VICE, vice_chair},
    group,
    groups::{CO_CHAIR, OTHER, found_another},
};

/// The signers that a command would name with the key of `who`.
fn signers(desk: &Desk, line: &str, who: &str) -> Vec<String> {
    desk.signers(&format!("{line} --key {}", desk.key(who)))
}

#[test]
fn the_secretariat_enters_for_somebody_with_its_own_key() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    let entered = format!("--for-participant {MEMBER} --received 2017-06-07T08:00:00Z --key {}", desk.key("tsb"));
    let said = desk.must(&format!("register 1 --mode remote {entered}")).talk;
    assert!(said.contains("as secretariat tsb"), "{said}");
    let file = desk.file("paper.txt", "synthetic");
    desk.must(&format!("contribution submit {file} --meeting 1 --title Paper {entered}"));
    assert!(desk.must("contribution show DLT-I-001").data.contains("by the secretariat"));
    assert_eq!(signers(&desk, "contribution withdraw DLT-I-001 --reason mistake", "tsb"), ["secretariat tsb"]);
}

#[test]
fn who_stands_in_for_the_chair_signs_as_what_they_are() {
    let memory = group();
    vice_chair(&memory);
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    deliverable(&memory);
    let desk = desk.at(october);
    let dispose = format!("deliverable dispose D1.1-OBJ-1 --as-being rejected --reason {}", desk.file("why.txt", "so"));
    assert_eq!(signers(&desk, &dispose, VICE), [format!("vice-chair {VICE}")]);
    // No vice-chair opens a call, and the ledger says so.
    let call = format!("deliverable call D1.1 --key {}", desk.key(VICE));
    assert!(desk.fails(&call, Exit::Refused).contains("is not chair"));

    let acts =
        json!({ "who": VICE, "from": "2017-10-02T09:00:00Z", "until": "2017-11-01T09:00:00Z", "reason": "unable" });
    memory.record("role.act", &[("chair", CHAIR)], "2017-10-02T09:00:00Z", acts);
    assert!(desk.must(&call).talk.contains("as acting-chair"));
    let transmit = "deliverable transmit D1.1 --to TSAG --starts 2018-02-26";
    assert_eq!(signers(&desk, transmit, VICE), [format!("acting-chair {VICE}"), "secretariat tsb".to_owned()]);
    assert_eq!(signers(&desk, "deliverable support D1.1", VICE), [format!("participant {VICE}")]);
    assert_eq!(signers(&desk, "deliverable support D1.1", "tsag"), ["organization tsag"]);
    assert_eq!(signers(&desk, &format!("{dispose} --as vice-chair"), VICE), [format!("vice-chair {VICE}")]);
}

#[test]
fn co_chairs_who_sign_together_open_a_call() {
    let memory = group();
    found_another(&memory);
    let adopt = json!({ "number": "D1", "title": "Terms", "kind": "technical-specification", "editors": [OTHER],
        "decision": { "by": "group", "basis": "consensus" } });
    let chairs = [("chair", OTHER), ("chair", CO_CHAIR)];
    memory.record_of(("fg-x", "workitem.adopt"), &chairs, "2017-06-08T10:00:00Z", adopt);
    let text = json!({ "deliverable": "D1", "version": 1, "documents": [document("text")], "stability": "stable" });
    memory.record_of(("fg-x", "baseline.publish"), &[("editor", OTHER)], "2017-06-09T10:00:00Z", text);
    let desk = Desk::new(&serve(&memory), october).of("fg-x");
    let written = desk.must(&format!("deliverable call D1 --key {} --json", desk.key(OTHER))).data;
    let written: Value = serde_json::from_str(&written).unwrap();
    assert_eq!(written["missing"], json!({ "as": "chair", "who": CO_CHAIR }));
    let file = desk.path("call.record").display().to_string();
    desk::hand_over(written["file"].as_str().unwrap(), &file);
    desk.must(&format!("record sign {file} --key {}", desk.key(CO_CHAIR)));
    assert!(desk.must(&format!("record submit {file}")).data.contains("D1-C1"));
}

#[test]
fn a_key_that_the_ledger_knows_is_not_called_unknown() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    deliverable(&memory);
    let notice = desk.path("notice.toml").display().to_string();
    let form = desk.file("open.toml", "meeting = \"1\"\n");
    for (line, key, roles) in [
        ("deliverable call D1.1".to_owned(), "tsb", "chair"),
        (format!("meeting announce {notice} --yes"), MEMBER, "secretariat"),
        (format!("meeting open {form}"), "tsb", "chair"),
    ] {
        let told = desk.fails(&format!("{line} --key {}", desk.key(key)), Exit::Key);
        assert!(told.contains(&format!("it is signed by {roles}\n")) && !told.contains("knows nobody"), "{told}");
        assert!(desk.fails(&format!("{line} --key {}", desk.key("stranger")), Exit::Key).contains("knows nobody"));
    }
}
