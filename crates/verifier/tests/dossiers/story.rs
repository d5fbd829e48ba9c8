//! The group whose dossiers the vectors are: made up from the first word to the last.

use plenary_core::{commitment::Disclosure, commitment::Salt, hash::Digest};
use plenary_procedure::values::{Document, Edition, document::manifest};
use plenary_tests::{
    keys::{key, name, pid},
    ledger::{Ledger, Validators},
};
use serde_json::{Value, json};

pub(crate) const VALIDATORS: &[&str] = &["aurora", "borealis", "cirrus", "dune"];

/// The documents that the records name, by what they are.
pub(crate) fn document(what: &str) -> Vec<u8> {
    format!("The {what}, made up for tests.\n").into_bytes()
}

fn named(what: &str) -> Value {
    let content = document(what);
    json!({"bytes": content.len(), "digest": Digest::of(&content).to_string(), "media_type": "text/plain"})
}

fn text() -> String {
    let document: Document = serde_json::from_value(named("text")).unwrap();
    manifest(&[document]).to_string()
}

/// What opens the commitment to the name of somebody.
pub(crate) fn disclosure(who: &str) -> Disclosure {
    let salt = Salt::from_bytes(*Digest::of(format!("salt/{who}").as_bytes()).as_bytes());
    Disclosure::new(name("fg-dlt"), name(&pid(who)), "name", format!("{who} of the tests"), salt).unwrap()
}

fn enroll(ledger: &mut Ledger, at: &str, who: &str) {
    let commitment = disclosure(who).commitment().to_string();
    ledger.take(
        at,
        "participant.enroll",
        &[("secretariat", "tsb", "tsb")],
        json!({
            "pid": pid(who), "key": key(who), "country": "CH", "category": "sector-member",
            "organization": "org-a", "commitments": {"name": commitment},
            "privacy_notice": Digest::of(b"notice").to_string(),
        }),
    );
}

/// The group with its chair, an editor and two participants, and a deliverable that was adopted.
pub(crate) fn founded() -> Ledger {
    let mut founded = Ledger::found(Validators::of_vectors(VALIDATORS));
    let ledger = &mut founded;
    let (tsb, tsag) = (&[("secretariat", "tsb", "tsb")], &[("parent", "tsag", "tsag")]);
    ledger.take(
        "2017-05-05T09:00:00Z",
        "organization.register",
        tsb,
        json!({"id": "org-a", "title": "Organisation A", "country": "CH", "category": "sector-member", "key": key("org-a")}),
    );
    let ruleset = ledger.take(
        "2017-05-05T09:01:00Z",
        "ruleset",
        tsag,
        json!({
            "title": "Terms of reference", "edition": "2017", "document": named("terms"),
            "parameters": {
                "contribution_days": 12, "notice_days": 28, "registration_days": 7, "entry_days": 3,
                "lifetime_months": 18, "call_days": 28, "recall_days": 21, "transmission_days": 28,
                "vice_chairs": "first-meeting", "language": "en", "first_meeting_by": ["2017-09-30"],
            },
        }),
    );
    ledger.take(
        "2017-05-05T09:02:00Z",
        "group.establish",
        tsag,
        json!({
            "title": "Application of Distributed Ledger Technology", "prefix": "DLT", "secretariat": "tsb",
            "ruleset": ruleset.to_string(),
            "zone": {"name": "Etc/UTC", "offsets": [{"from": "2017-01-01T00:00:00Z", "offset": "+00:00"}]},
            "decision": {"meeting": "Parent group, Geneva", "from": "2017-05-01", "to": "2017-05-04"},
        }),
    );
    for (minute, who) in [("03", "chair"), ("04", "editor"), ("05", "anna"), ("06", "ben")] {
        enroll(ledger, &format!("2017-05-05T09:{minute}:00Z"), who);
    }
    ledger.take(
        "2017-05-06T09:00:00Z",
        "role.appoint",
        tsag,
        json!({
            "role": "chair", "who": pid("chair"), "membership": "member",
            "decision": {"by": "parent", "basis": "consensus"}, "from": "2017-05-04T00:00:00Z",
        }),
    );
    founded
}

/// The deliverable is drafted and called, somebody objects, is answered and withdraws.
pub(crate) fn called() -> Ledger {
    let mut ledger = founded();
    let [chair_id, editor_id, anna_id, ben_id] = ["chair", "editor", "anna", "ben"].map(pid);
    let chair = &[("chair", chair_id.as_str(), "chair")];
    let editor = &[("editor", editor_id.as_str(), "editor")];
    let ben = &[("participant", ben_id.as_str(), "ben")];
    let decision = json!({"by": "group", "basis": "consensus"});
    ledger.take(
        "2017-10-17T12:00:00Z",
        "workitem.adopt",
        chair,
        json!({
            "number": "D1.1", "title": "Terms and definitions", "kind": "technical-specification",
            "editors": [editor_id], "decision": decision,
        }),
    );
    ledger.take(
        "2018-01-10T12:00:00Z",
        "baseline.publish",
        editor,
        json!({"deliverable": "D1.1", "version": 1, "documents": [named("text")], "stability": "stable"}),
    );
    ledger.take(
        "2018-02-09T12:00:00Z",
        "deadline.waive",
        &[("chair", chair_id.as_str(), "chair"), ("secretariat", "tsb", "tsb")],
        json!({"reason": "importance", "rule": "R100", "deliverable": "D1.1", "days": 19}),
    );
    ledger.take(
        "2018-02-10T12:00:00Z",
        "call.open",
        chair,
        json!({
            "deliverable": "D1.1", "manifest": text(), "level": "consensus", "mode": "electronic",
            "closes": "2018-03-01T12:00:00Z",
        }),
    );
    ledger.take(
        "2018-02-11T12:00:00Z",
        "position",
        &[("participant", anna_id.as_str(), "anna")],
        json!({"call": "D1.1-C1", "value": "support"}),
    );
    ledger.take(
        "2018-02-12T12:00:00Z",
        "objection.raise",
        ben,
        json!({
            "call": "D1.1-C1", "issue": "technical", "clause": "3.2", "reasons": named("reasons"),
            "remedy": "change", "change": named("change"),
        }),
    );
    ledger.take(
        "2018-02-13T12:00:00Z",
        "objection.respond",
        editor,
        json!({"objection": "D1.1-OBJ-1", "response": named("response")}),
    );
    ledger.take("2018-02-14T12:00:00Z", "ipr.call", chair, json!({"call": "D1.1-C1", "affirmative": 0}));
    ledger
}

/// The objection is withdrawn, and the chair determines that the group agrees.
pub(crate) fn approved() -> Ledger {
    determined_by("chair", "chair", called())
}

/// Twice the validators are lost before the chair determines, and others go on.
pub(crate) fn continued() -> Ledger {
    let second =
        Validators { origin: "plenary.example/ledger/2", ..Validators::of_vectors(&["echo", "fjord", "gale", "haze"]) };
    let third = Validators { origin: "plenary.example/ledger/3", ..Validators::of_vectors(&["iris"]) };
    determined_by("chair", "chair", called().continued("aurora", second).continued("fjord", third))
}

/// The chair has an interest, somebody acts as chair for some days, and after them a vice-chair determines.
pub(crate) fn deputised() -> Ledger {
    let mut ledger = called();
    for (minute, who) in [("01", "vice"), ("02", "deputy")] {
        enroll(&mut ledger, &format!("2018-02-15T09:{minute}:00Z"), who);
    }
    let tsag = &[("parent", "tsag", "tsag")];
    ledger.take(
        "2018-02-15T10:00:00Z",
        "role.appoint",
        tsag,
        json!({
            "role": "vice-chair", "who": pid("vice"), "membership": "member",
            "decision": {"by": "parent", "basis": "consensus"}, "from": "2018-02-15T00:00:00Z",
        }),
    );
    ledger.take(
        "2018-02-15T11:00:00Z",
        "coi.declare",
        &[("chair", pid("chair").as_str(), "chair")],
        json!({"deliverable": "D1.1", "nature": "employer"}),
    );
    ledger.take(
        "2018-02-15T12:00:00Z",
        "role.act",
        tsag,
        json!({
            "who": pid("deputy"), "from": "2018-02-15T00:00:00Z", "until": "2018-02-19T00:00:00Z",
            "reason": "interest",
        }),
    );
    determined_by("vice-chair", "vice", ledger)
}

fn determined_by(role: &str, who: &str, mut ledger: Ledger) -> Ledger {
    let [who_id, ben_id] = [who, "ben"].map(pid);
    ledger.take(
        "2018-02-20T12:00:00Z",
        "objection.withdraw",
        &[("participant", ben_id.as_str(), "ben")],
        json!({"objection": "D1.1-OBJ-1"}),
    );
    ledger.take("2018-03-02T12:00:00Z", "call.close", &[("secretariat", "tsb", "tsb")], json!({"call": "D1.1-C1"}));
    ledger.take(
        "2018-03-03T12:00:00Z",
        "determine",
        &[(role, who_id.as_str(), who), ("secretariat", "tsb", "tsb")],
        json!({
            "call": "D1.1-C1", "manifest": text(), "result": "approved", "level": "consensus",
            "statement": named("statement"),
        }),
    );
    ledger
}

/// The identity of one participant is to be erased.
pub(crate) fn erased() -> Ledger {
    let mut ledger = founded();
    ledger.take(
        "2017-06-06T09:00:00Z",
        "erasure.request",
        &[("participant", pid("ben").as_str(), "ben")],
        json!({"participant": pid("ben"), "scope": "all", "ground": "unneeded"}),
    );
    ledger
}

/// Another edition of the rules comes into force, and an organisation's keys are replaced by it.
pub(crate) fn judged_anew() -> Ledger {
    let mut ledger = founded();
    let operators = &VALIDATORS[..3];
    for operator in operators {
        ledger.take(
            "2017-06-06T09:00:00Z",
            "organization.register",
            &[("secretariat", "tsb", "tsb")],
            json!({"id": operator, "title": operator, "country": "CH", "category": "sector-member", "key": key(operator)}),
        );
    }
    ledger.take(
        "2017-06-06T10:00:00Z",
        "rules.activate",
        &[0, 1, 2].map(|at| ("operator", operators[at], operators[at])),
        json!({"edition": 2, "digest": Edition::Two.digest().unwrap().to_string(), "from": "2017-06-20T10:00:00Z"}),
    );
    let signers = [
        ("organization", "org-a", "org-a"),
        ("secretariat", "tsb", "tsb"),
        ("new-key", "org-a", "org-a/2"),
        ("new-spare", "org-a", "org-a/safe"),
    ];
    for at in ["2017-06-20T10:00:00Z", "2017-07-04T10:00:00Z"] {
        ledger.take(
            at,
            "key.replace",
            &signers,
            json!({"who": "org-a", "key": key("org-a/2"), "spare": key("org-a/safe"), "reason": "routine"}),
        );
    }
    ledger
}
