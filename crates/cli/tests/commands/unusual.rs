//! Commands where things did not go the usual way; each ledger is made by rows as in `tests/rules`.

use plenary_procedure::values::document::manifest;
use plenary_tests::tables::{cases::Case, rows::document};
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
