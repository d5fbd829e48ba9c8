//! The demonstration's living group does its work in pages alone, and stock tools check what it has signed.

use std::{fs, path::Path, process::Command};

use plenary_cli::client::machine::Machine;
use plenary_tests::hands;

use crate::{Demo, alone, pages::person::Person, signatures, state, text};

/// The date in so many days.
pub(super) fn day(days: u64) -> String {
    Machine::current().now().plus_ms(days * 86_400_000).to_string()[..10].to_owned()
}

pub(super) fn file(home: &Path, name: &str, text: &str) -> String {
    fs::write(home.join(name), text).unwrap();
    home.join(name).display().to_string()
}

#[test]
fn a_guest_with_a_phone_objects_and_verifies_the_record() {
    let (_alone, folder) = (alone(), tempfile::tempdir().unwrap());
    let demo = Demo::resume(folder.path());
    let Some(mut guest) = Person::at(&demo, true) else { return };
    assert!(demo.lines.contains(&format!("  pages       {}/", guest.site)), "{:?}", demo.lines);
    guest.browser.open(&guest.site);
    guest.follow("sign in as a delegate");
    guest.look("sign-in-phone");
    for words in ["Sign in as a delegate", "Sign: Add this passkey", "Sign out", "Sign in", "Sign in with your passkey"]
    {
        guest.follow(words);
    }
    guest.reads("You are signed in as Dana Synthetic");
    assert_eq!(guest.browser.evaluate("document.cookie"), "");
    guest.look("my-work-phone");

    guest.taps = 0;
    guest.follow("Register");
    guest.tap("Remote");
    guest.follow("Check");
    guest.reads("days left, by the deadline of");
    guest.sign("It is final since");
    assert!(guest.taps <= 5);

    guest.follow("Back to my work");
    guest.follow("Read the draft");
    guest.reads("Records are kept for one year");

    guest.taps = 0;
    guest.follow("Object");
    guest.fill(
        "clause=2|reasons.text=A standard is disputed for longer than a year.|change.text=Records are kept for ever.",
    );
    guest.look("object-phone");
    guest.tap("Change");
    guest.follow("Check");
    guest.sign("Recorded as D1-OBJ-1");
    assert!(guest.taps <= 5);
    guest.look("recorded-phone");
    guest.follow("Verify this record");
    hands::trust(&mut guest.browser, &demo.ledger);
    hands::judged(&mut guest.browser, "VERIFIED", "0");

    guest.open("keys");
    guest.follow("Add a passkey");
    guest.sign("Check and sign");
    guest.sign("It is final since");
    add_a_first_passkey(&mut guest, &demo, folder.path());
}

/// Who is no guest has the key of the command line sign for their passkey.
fn add_a_first_passkey(it: &mut Person, demo: &Demo, home: &Path) {
    it.comes_anew();
    it.fill("member=tsag");
    it.follow("Make a passkey");
    it.sign("One more signature");
    let half = it.browser.evaluate("document.getElementById('half').textContent");
    let (record, key) = (file(home, "passkey.record", half.as_str().unwrap()), state(home).join("people/tsag"));
    for verb in ["sign", "submit"] {
        let done = demo.ask(home, &["record", verb, &record, "--key", key.to_str().unwrap()]);
        assert!(done.status.success(), "{}", text(&done));
    }
    it.open("me");
    it.follow("Sign in with your passkey");
    it.reads("You are signed in as TSAG");
}

#[test]
fn a_group_works_by_keyboard_from_registration_to_transmission() {
    let (_alone, folder) = (alone(), tempfile::tempdir().unwrap());
    let (demo, home) = (Demo::resume(folder.path()), folder.path());
    let Some(mut person) = Person::at(&demo, false) else { return };
    contribute(&mut person, home);
    draft(&mut person, home);
    agree(&mut person);
    administer(&mut person, home);
    audit(&mut person, &demo, home);
}

fn contribute(it: &mut Person, home: &Path) {
    it.becomes("a delegate");
    it.act("meetings/1", "Register", "mode=on-site");
    it.prepare("meetings/2", "Submit a contribution", "title=Kept as typed");
    it.reads("Copyright: this is missing");
    it.look("form");
    for number in 1..=6 {
        let text =
            if number == 6 { "Write to someone@mail.test".to_owned() } else { format!("SYNTHETIC text {number}") };
        let fields = format!(
            "title=SYNTHETIC idea {number}|layout=template|copyright=acknowledged|documents={}",
            file(home, "idea.txt", &text)
        );
        it.prepare(if number == 6 { "meetings/1" } else { "meetings/2" }, "Submit a contribution", &fields);
        assert_eq!(it.text().contains("a search has found"), number == 6, "{}", it.text());
        if number == 6 {
            it.reads("days late, by the deadline of");
            it.look("check-and-sign");
        }
        it.sign(&format!("Recorded as DEMO-I-00{number}"));
    }
    it.act(
        "contributions/DEMO-I-001",
        "Revise",
        &format!("documents={}", file(home, "better.txt", "SYNTHETIC, revised")),
    );
    it.act("contributions/DEMO-I-002", "Withdraw", "reason=mistake");
}

fn draft(it: &mut Person, home: &Path) {
    it.becomes("the chair");
    let items = "items.0.item=1|items.0.title=Opening|items.1.item=2|items.1.title=Ideas|items.1.documents=DEMO-I-001\nDEMO-I-003";
    it.act("meetings/2", "Publish the agenda", items);
    it.open("meetings/2/agenda");
    it.reads("From Operator A");
    it.look("agenda");
    it.act("decisions", "Record a decision", "title=Work on retention|decision.document.text=The group takes it up.");
    it.open("acts/workitem.adopt");
    let editor = it.browser.evaluate(
        "[...document.getElementsByName('editors')].find((it) => it.labels[0].innerText.includes('Emil')).value",
    );
    it.act(
        "deliverables",
        "Adopt a work item",
        &format!("number=D2|title=SYNTHETIC report|kind=technical-report|editors={}", editor.as_str().unwrap()),
    );
    it.becomes("the editor");
    for stability in ["draft", "stable"] {
        let text = file(home, "D2.txt", &format!("SYNTHETIC report, {stability}"));
        it.act("deliverables/D2", "Publish a draft", &format!("stability={stability}|documents={text}"));
    }
}

fn agree(it: &mut Person) {
    const TEXT: &str = "deliverables/D2";
    it.becomes("the chair");
    it.act(TEXT, "Open a call", &format!("mode=meeting|meeting=1|closes={}T12:00", day(1)));
    it.becomes("a delegate");
    it.act(TEXT, "Object", "clause=1|reasons.text=It says too little.|remedy=none-possible");
    it.becomes("the editor");
    it.act(TEXT, "Support", "");
    it.act("me", "Answer D2-OBJ-1", "response.text=It says all that was proposed.");
    it.becomes("the chair");
    it.look("my-work");
    it.follow("Dispose of the objection");
    it.reads("It says all that was proposed.");
    it.fill("disposition=rejected|reason.text=Nothing more was proposed.");
    it.look("dispose");
    it.follow("Check");
    it.sign("It is final since");
    it.act(TEXT, "Close the call", "");
    it.prepare("me", "Determine the outcome", "result=not-approved|statement.text=A slip.");
    it.sign("stays usable until it expires");
    it.follow("Have it deleted");
    it.prepare("me", "Determine the outcome", "result=approved|statement.text=There is consensus.");
    it.sign("Waits for secretariat tsb");
    it.becomes("the secretariat");
    assert_eq!(it.text().matches("signs next").count(), 1);
    it.follow("Check and sign");
    it.reads("There is consensus.");
    it.look("second-signature");
    it.sign("It is final since");
    it.becomes("the chair");
    it.prepare("me", "Send to the parent group", &format!("parent_meeting=SYNTHETIC|parent_starts={}", day(60)));
    it.sign("Waits for secretariat tsb");
    it.act("meetings/1", "Close the meeting", "");
    it.becomes("the secretariat");
    it.follow("Check and sign");
    it.sign("It is final since");
}

fn administer(it: &mut Person, home: &Path) {
    let days = format!("starts={0}T09:30|ends={0}|contributions={1}", day(200), day(188));
    it.act(
        "meetings",
        "Announce a meeting",
        &format!("meeting=3|kind=electronic|title=Third|participation=remote|{days}"),
    );
    let key = plenary_tests::keys::key("new");
    let person = format!(
        "key={key} a comment|country=fr|category=academia|_identity.name=Nora Synthetic|privacy_notice.text=A notice."
    );
    it.act("participants", "Enrol a participant", &person);
    it.reads("participant Nora Synthetic");
    let list = file(home, "list.csv", "Name;Mode\r\nSYNTHETIC, Dana;On site\r\nWalt Synthetic;Remote\r\n");
    it.prepare("meetings/1", "Record attendance", &format!("list={list}"));
    it.reads("\"walk_ins\":1");
    it.sign("It is final since");
}

fn audit(it: &mut Person, demo: &Demo, home: &Path) {
    let path = |name: &str| home.join(name).display().to_string();
    let must = |words: &[&str]| {
        let done = demo.ask(home, words);
        assert!(done.status.success(), "{words:?}: {}", text(&done));
        String::from_utf8(done.stdout).unwrap()
    };
    must(&["deliverable", "dossier", "D2", "--group", "fg-demo", "--out", &path("D2.tar")]);
    assert!(must(&["verify", "dossier", &path("D2.tar"), "--anchor", &demo.ledger]).starts_with("VERIFIED"));
    let script = file(home, "audit.sh", plenary_verifier::DOSSIER_SCRIPT);
    let audited = Command::new("bash").args([&script, &path("D2.tar"), &demo.ledger]).output().unwrap();
    assert_eq!(audited.status.code(), Some(17), "{}", text(&audited));
    it.open("verify");
    hands::trust(&mut it.browser, &demo.ledger);
    hands::choose(&mut it.browser, "#files", &[home.join("D2.tar")]);
    hands::judged(&mut it.browser, "CANNOT TELL", "17");
    must(&["export", "tiles", &path("log"), "--anchor", &demo.ledger]);
    file(home, "allowed_signers", &must(&["export", "signers", "--anchor", &demo.ledger]));
    assert!(200 < signatures::check_records(home));
}
