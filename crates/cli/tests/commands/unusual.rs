//! Commands where things did not go the usual way; each ledger is made by rows as in `tests/rules`.

use plenary_cli::exit::Exit;
use plenary_core::{record::NAMESPACE, signature::sign};
use plenary_procedure::values::document::manifest;
use plenary_rpc::limits::PROVENANCE_MAX;
use plenary_tests::{
    keys::secret,
    openssh::is_signed_by,
    tables::{
        cases::Case,
        rows::{document, who},
    },
};
use serde_json::Value;

use crate::desk::{Desk, october, serve};

/// The body of the record that would erase a text of the deliverable; `deliverable get` finds the current one alike.
fn erasure(case: &Case, flags: &str) -> Value {
    let desk = Desk::new(&serve(&case.node), october);
    let (instead, key) = (desk.file("instead.txt", "synthetic"), desk.key("tsb"));
    let done =
        desk.must(&format!("document erase D1.1{flags} --ground secret --instead {instead} --dry-run --key {key}"));
    serde_json::from_str::<Value>(done.data.lines().next().unwrap()).unwrap()["body"].take()
}

/// A redaction can be the work of stolen keys, and what it brought must not pass for the text once it is taken back.
#[test]
fn a_text_is_the_current_one_again_once_its_redaction_is_taken_back() {
    let redacted = "use rescissions
        2017-09-02 workitem.adopt chair
        2017-09-02 baseline.publish editor
        2017-09-05 document.redact tsb+carla/privacy-officer document=D1.1 before=manifest:text-1";
    let rescinded = format!(
        "{redacted}\n2017-09-06 record.rescind tsag/parent record=id:document.redact subject=fg-dlt/deliverable/D1.1"
    );
    for (rows, current) in [(redacted, "redacted"), (&rescinded, "text-1")] {
        assert_eq!(erasure(&Case::after(rows), "")["before"], manifest(&[document(current)]).to_string(), "{current}");
    }
}

/// The rules know a deliverable's earlier version only by the record that published it.
#[test]
fn an_earlier_version_of_a_deliverable_is_erased_by_its_manifest() {
    let case = Case::after(
        "use rescissions
        2017-09-02 workitem.adopt chair
        2017-09-02 baseline.publish editor",
    );
    let first = case.last["baseline.publish"];
    let case = case.then("2017-09-03 baseline.publish editor version=2 documents=docs:text-2");
    let body = erasure(&case, &format!(" --text {}", manifest(&[document("text-1")])));
    assert_eq!(body["published"], first.to_string());
    assert_eq!(erasure(&case, "").get("published"), None);
}

#[test]
fn a_record_is_shown_with_what_later_ones_say_of_it() {
    let before = Case::after("use rescissions\n2017-09-02 contribution.submit ben");
    let about = "record=id:contribution.submit subject=fg-dlt/contribution/DLT-I-002";
    let redacted = "2017-09-03 document.redact tsb+carla/privacy-officer";
    let rescinded =
        "2017-09-04 record.rescind tsag/parent record=id:document.redact subject=fg-dlt/contribution/DLT-I-001";
    //    rows, whose record is shown, what is said, where a program finds the later record
    for (rows, shown, said, pointer) in [
        (format!("2017-09-03 record.void ben+tsb {about}"), "contribution.submit", "void       by", "/voided_by"),
        (format!("{redacted}\n{rescinded}"), "document.redact", "taken back by", "/rescinded_by"),
        (
            format!("2017-09-03 record.correct tsb {about} field=at new.moment=2017-09-01T08:00:00Z"),
            "contribution.submit",
            "corrected  at should read 2017-09-01T08:00:00Z, by",
            "/corrections/0/record",
        ),
    ] {
        let case = before.then(&rows);
        let (desk, show) = (Desk::new(&serve(&case.node), october), format!("records show {}", case.last[shown]));
        let text = desk.must(&show).data;
        assert!(text.contains(&format!("\n{said} record {}\n", case.record)), "{text}");
        let json: Value = serde_json::from_str(&desk.must(&format!("{show} --json")).data).unwrap();
        assert_eq!(json["sequel"].pointer(pointer).unwrap(), &case.record.to_string(), "{json}");
        assert_eq!(json["type"], shown);
    }
}

#[test]
fn of_two_corrections_of_a_field_the_later_one_is_said() {
    let correction = "record.correct tsb record=id:contribution.submit subject=fg-dlt/contribution/DLT-I-001 field=at";
    let case = Case::after("use rescissions")
        .then(&format!("2017-09-03 {correction} new.moment=2017-08-30T08:00:00Z"))
        .then(&format!("2017-09-04 {correction} new.moment=2017-08-31T08:00:00Z"));
    let show = format!("records show {}", case.last["contribution.submit"]);
    let text = Desk::new(&serve(&case.node), october).must(&show).data;
    assert!(text.contains("should read 2017-08-31") && !text.contains("should read 2017-08-30"), "{text}");
}

#[test]
fn what_was_voided_is_not_said_never_to_have_been() {
    let void = "2017-09-03 record.void anna+tsb record=id:contribution.submit subject=fg-dlt/contribution/DLT-I-001";
    let case = Case::after("use rescissions").then(void);
    let said = Desk::new(&serve(&case.node), october).fails("contribution show DLT-I-001", Exit::NotFound);
    assert!(said.contains(&format!("it was voided by record {}", case.record)), "{said}");
}

fn exported(case: &Case, what: &str) -> String {
    Desk::new(&serve(&case.node), october).must(&format!("export {what} --anchor {}", case.node.id())).data
}

#[test]
fn what_somebody_did_before_they_moved_is_not_their_later_employers() {
    let case = Case::after("use suspensions\n2018-02-02 position anna\n2018-02-03 affiliation.change anna");
    let graph: Value =
        serde_json::from_str(&exported(&case.then("2018-02-04 position anna value=abstain"), "prov")).unwrap();
    let of = |name: &str| -> Vec<String> {
        let all = graph["actedOnBehalfOf"].as_object().unwrap().values();
        let own = all.filter(|it| it["prov:delegate"] == format!("ledger:fg-dlt/participant/{}", who(name)));
        let act = |it: &Value| {
            Some(graph["activity"][it["prov:activity"].as_str()?]["prov:startTime"].as_str()?[..10].to_owned())
        };
        let mut found: Vec<String> = own
            .map(|it| format!("{} {}", act(it).unwrap_or_default(), it["prov:responsible"].as_str().unwrap()))
            .collect();
        found.sort();
        found
    };
    let later = ["2018-02-03 ledger:organization/swisscom", "2018-02-04 ledger:organization/swisscom"];
    assert_eq!(of("anna"), [&["2018-02-02 ledger:organization/caict"], &later[..]].concat());
    // Who has stayed acts for their organisation throughout.
    assert_eq!(of("chair"), [" ledger:organization/swisscom"]);
}

/// A spare key signs for its organisation when the other one is replaced.
#[test]
fn spare_keys_are_among_the_signers() {
    let replace =
        "key.replace tsb/organization+tsag+tsb/new-key~tsb2+tsb/new-spare~safe who=tsb key=key:tsb2 spare=key:safe";
    let case = Case::after(&format!("use founding\n2018-02-05 {replace}\n2018-02-20 {replace}"));
    let desk = Desk::new(&serve(&case.node), october);
    desk.file("allowed_signers", &exported(&case, "signers"));
    desk.file("line", "SYNTHETIC\n");
    desk.file("signature", &sign(&secret("safe"), b"SYNTHETIC\n", NAMESPACE).unwrap());
    //    who, when, whether `ssh-keygen` takes it
    for (who, time, is_taken) in [
        ("tsb", "2018-02-21T12:00:01Z", true),
        ("tsb", "2018-02-21T11:59:59Z", false),
        ("tsag", "2018-02-21T12:00:01Z", false),
    ] {
        assert_eq!(is_signed_by(&desk.path(""), who, time), is_taken, "{who} at {time}");
    }
}

#[test]
fn a_document_is_shown_with_what_its_meeting_did_with_it() {
    let case = Case::after(
        "use papers
        2017-10-02 document.submit tsb
        2017-10-17 meeting.open chair
        2017-10-18 document.dispose chair disposition=agreed",
    );
    let desk = Desk::new(&serve(&case.node), october);
    let text = desk.must("document show DLT-TD-001").data;
    assert!(text.lines().any(|line| line.contains("disposed of") && line.ends_with(" agreed")), "{text}");
    let json: Value = serde_json::from_str(&desk.must("document show DLT-TD-001 --json").data).unwrap();
    assert_eq!(json["disposal"]["record"], case.record.to_string(), "{json}");
}

#[test]
fn a_deliverable_is_shown_with_what_came_after_its_agreement() {
    let case = Case::after(
        "use challenges
        2018-03-04 determination.challenge anna
        2018-03-10 ipr.disclose tsb received=2018-03-09T12:00:00Z licence.option=3 patents=patents:EP1234567B1
        2018-03-11 deadline.waive chair rule=R71 deliverable=D1.1 reason=text-changed document=doc:reasons
        2018-05-28 meeting.open chair meeting=2
        2018-05-28 challenge.answer chair
        2018-05-29 determination.challenge anna appeals=D1.1-CH-1",
    );
    let desk = Desk::new(&serve(&case.node), october);
    let shown = desk.must("deliverable show D1.1").data;
    for words in ["option 3, disclosed after the agreement, rule R71 waived", "taking D1.1-CH-1 to the parent group"] {
        assert!(shown.contains(words), "{words}: {shown}");
    }
}

#[test]
fn a_provenance_that_is_cut_says_so() {
    let case = Case::after("use determinations");
    let desk = Desk::new(&serve(&case.node), october);
    let is_said_to_be_cut = || desk.must("deliverable provenance D1.1").talk.contains("only its beginning");
    assert!(!is_said_to_be_cut());
    case.node.lengthen("fg-dlt/deliverable/D1.1", PROVENANCE_MAX + 2);
    assert!(is_said_to_be_cut());
}
