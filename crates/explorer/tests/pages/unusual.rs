//! What the pages say where things did not go the usual way; each ledger is made by rows as in `tests/rules`.

use plenary_core::hash::Digest;
use plenary_tests::{
    markup::Markup,
    tables::{cases::Case, rows::who},
};

use crate::{get, open};

/// The page at an address; `/records/TYPE` is that of the last record of a type.
async fn page(case: &Case, path: &str) -> Markup {
    let named = path.strip_prefix("/records/").map(|record_type| format!("/records/{}", case.last[record_type]));
    let reply = get(&open(&case.node), named.as_deref().unwrap_or(path)).await;
    assert_eq!(reply.status, 200, "{path} in {}", case.name);
    Markup::read(&reply.body)
}

/// Holds a page to words that it says, in this order, and to words after `not `, which it does not.
async fn says(case: &Case, path: &str, words: &[&str]) {
    let text = page(case, path).await.text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut rest = text.as_str();
    for words in words {
        match words.strip_prefix("not ") {
            Some(absent) => assert!(!text.contains(absent), "{path} says {absent:?}: {text}"),
            None => rest = rest.split_once(words).unwrap_or_else(|| panic!("{path} lacks {words:?}: {text}")).1,
        }
    }
}

/// The fingerprint of the file that rows call so.
fn file(name: &str) -> String {
    Digest::of(name.as_bytes()).to_hex()
}

/// Its first digits, as a certificate prints them.
fn printed(name: &str) -> String {
    file(name)[..8].to_owned()
}

#[tokio::test]
async fn a_deadline_before_a_day_ends_on_the_day_before() {
    let case = Case::after(
        "use founding
        2017-06-07 meeting.announce tsb contributions=\"before 2017-10-06\" registration=\"before 2017-10-11\"",
    );
    says(&case, "/", &["1 meeting ", "5 Oct 2017 Contributions are due", "10 Oct 2017 Registration ends"]).await;
}

#[tokio::test]
async fn where_a_notice_sets_no_day_for_registering_the_terms_do() {
    let case = Case::after("use founding\n2017-06-07 meeting.announce tsb -registration");
    says(&case, "/", &["10 Oct 2017 Registration ends"]).await;
    says(&case, "/meetings/1", &["10 Oct 2017 Registration ends Terms of reference (2017) In 125 days"]).await;
}

#[tokio::test]
async fn nothing_is_due_for_a_cancelled_meeting() {
    let case = Case::after("use founding\n2017-06-07 meeting.announce tsb\n2017-10-01 meeting.cancel chair+tsb");
    says(&case, "/meetings/1", &["Contributions are due", "Cancelled", "not In 4 days", "not In 16 days"]).await;
}

#[tokio::test]
async fn nothing_waits_in_a_closed_group() {
    let closed = "use challenges\n2018-03-04 action.open chair -meeting due=2021-01-01\n2020-02-15 group.close tsag";
    says(&Case::after(closed), "/", &["Waits for", "Action is due"]).await;
    let case = Case::after(&format!("{closed}\n2020-03-01 key.revoke anna"));
    says(&case, "/", &["The parent group closed it", "Nothing waits for anybody", "No date lies ahead"]).await;
    for (case, is_due) in [(Case::after(closed), true), (case, false)] {
        let calendar = get(&open(&case.node), "/calendar.ics").await.body;
        assert!(calendar.contains("Meeting 2") && calendar.contains("Action DLT-A001 is due") == is_due, "{calendar}");
        let work = get(&open(&case.node), &format!("/work/{}.json", who("chair"))).await.body;
        assert_eq!(work != "[]", is_due, "{work}");
    }
}

#[tokio::test]
async fn what_is_due_leads_to_its_own_page() {
    let case = Case::after(
        "use calls
        2018-01-11 action.open chair -meeting due=2018-01-12
        2018-01-11 action.open chair -meeting due=2018-03-01
        2018-01-13 liaison.record tsb sent=2018-01-12 received=2018-01-13T09:00:00Z
        10 times 2018-01-13 participant.enroll tsb pid=who:p% key=key:p%",
    );
    let links = page(&case, "/").await.links;
    for (link, times) in [("/actions/DLT-A001", 1), ("/actions/DLT-A002", 1), ("/liaisons/DLT-LS-I-001", 2)] {
        assert_eq!(links.iter().filter(|it| *it == link).count(), times, "{link}: {links:?}");
    }
}

#[tokio::test]
async fn a_correction_stands_beside_what_it_corrects() {
    let case = Case::after(
        "use founding
        2017-06-07 meeting.announce tsb
        2017-06-20 record.correct tsb record=id:meeting.announce subject=fg-dlt/group field=starts.date new.date=2017-10-18",
    );
    says(&case, "/records/meeting.announce", &["Corrected The field starts.date should read 2017-10-18", "2017-10-17"])
        .await;
    let correction = format!("/records/{}", case.record);
    assert!(page(&case, "/records/meeting.announce").await.links.contains(&correction));
    // The group's establishment stands in the same chain.
    says(&case, "/records/group.establish", &["not Corrected"]).await;
    says(&case, "/meetings/1", &["In its notice, the field starts.date should read 2017-10-18"]).await;
    says(&case, "/records", &["Says what is wrong", "Announces", "Corrected", "Appoints"]).await;

    let again = "2017-06-21 record.correct tsb record=id:meeting.announce subject=fg-dlt/group field=starts.date";
    let case = case.then(&format!("{again} new.date=2017-10-19"));
    says(&case, "/records/meeting.announce", &["should read 2017-10-19", "not should read 2017-10-18"]).await;
}

#[tokio::test]
async fn a_contribution_names_the_corrections_of_its_submission() {
    let case = Case::after(
        "use redactions
        2017-09-02 contribution.submit ben
        2017-09-03 record.correct tsb record=id:contribution.submit subject=fg-dlt/meeting/1 field=at new.moment=2017-08-30T15:00:00Z",
    );
    says(&case, "/contributions/DLT-I-002", &["In its submission, the field at should read 2017-08-30"]).await;
    says(&case, "/contributions/DLT-I-001", &["not Corrected"]).await;
}

#[tokio::test]
async fn a_void_record_is_marked() {
    let case = Case::after(
        "use founding
        2017-06-07 meeting.announce tsb
        2017-06-08 meeting.register anna
        2017-06-09 record.void anna+tsb record=id:meeting.register subject=fg-dlt/meeting/1/registration/who:anna",
    );
    says(&case, "/records/meeting.register", &["Void It counts for nothing"]).await;
    says(&case, "/records/meeting.announce", &["not Void"]).await;
    says(&case, "/records", &["Registers", "Void", "Announces"]).await;
}

/// A registration may be made again, after which its subject is no longer void.
#[tokio::test]
async fn a_void_record_stays_marked() {
    let case = Case::after(
        "use founding
        2017-06-07 meeting.announce tsb
        2017-06-08 meeting.register anna
        2017-06-09 record.void anna+tsb record=id:meeting.register subject=fg-dlt/meeting/1/registration/who:anna
        2017-06-10 meeting.register anna mode=remote",
    );
    says(&case, "/records/meeting.register", &["not Void"]).await;
    says(&case, "/records", &["Registers", "Registers", "Void", "Announces"]).await;
}

#[tokio::test]
async fn a_redaction_shows_the_text_that_stands_in() {
    let redacted =
        "use rescissions\n2017-09-02 contribution.revise anna\n2017-09-05 document.redact tsb+carla/privacy-officer";
    let [first, second, stand_in] = ["contribution", "revision", "redacted"].map(file);
    let files =
        ["Revision 2", &second, "Revision 1, redacted", &stand_in, "Revision 1", &first, "Replaced by a redaction"];
    says(&Case::after(redacted), "/contributions/DLT-I-001", &files).await;

    let again = "2017-09-06 document.redact tsb+carla/privacy-officer before=manifest:redacted after=docs:less";
    let files = ["Revision 1, redacted", &file("less"), "Revision 1", &first, &format!("not {stand_in}")];
    says(&Case::after(redacted).then(again), "/contributions/DLT-I-001", &files).await;

    let subject = "subject=fg-dlt/contribution/DLT-I-001";
    let case =
        Case::after(&format!("{redacted}\n2017-09-06 record.rescind tsag/parent record=id:document.redact {subject}"));
    says(&case, "/contributions/DLT-I-001", &["not , redacted", "not Replaced by", &format!("not {stand_in}")]).await;
    says(&case, "/records/document.redact", &["Taken back"]).await;
    says(&case, "/contributions/DLT-I-001", &["Redacts", "Taken back"]).await;
}

#[tokio::test]
async fn a_contribution_has_its_own_files_alone() {
    let case =
        Case::after("use redactions\n2017-09-02 contribution.submit anna merges=list:DLT-I-001 documents=docs:both");
    says(&case, "/contributions/DLT-I-001", &["Revision 1", "not Revision 2", &format!("not {}", file("both"))]).await;
    says(&case, "/contributions/DLT-I-002", &["Revision 1", &file("both")]).await;
}

#[tokio::test]
async fn a_late_contribution_has_no_revision_in_time() {
    let case = Case::after("use redactions\n2017-10-12 contribution.submit ben");
    says(&case, "/contributions/DLT-I-002", &["Late", "not revision 0"]).await;
}

#[tokio::test]
async fn a_contribution_says_on_whose_word_it_stands() {
    let entered = "use redactions\n2017-09-02 contribution.submit tsb author=who:ben received=2017-09-01T15:00:00Z";
    for (then, words) in [
        ("", "the author has not confirmed it"),
        ("2017-09-03 contribution.confirm ben contribution=DLT-I-002", "the author has confirmed it"),
        ("2017-09-03 contribution.dispute ben contribution=DLT-I-002", "the author disputes it"),
    ] {
        let case = Case::after(&format!("{entered}\n{then}"));
        says(&case, "/contributions/DLT-I-002", &[words]).await;
        says(&case, "/contributions/DLT-I-001", &["not Entered"]).await;
    }
}

#[tokio::test]
async fn an_agreed_text_is_shown_as_corrected_and_published() {
    let case = Case::after(
        "use challenges
        2018-03-04 editorial.fix chair+tsb
        2018-03-05 deliverable.publish tsb manifest=manifest:text-1-corrected",
    );
    let [agreed, corrected, published] = ["text-1", "text-1-corrected", "rendition"].map(file);
    let difference = format!("not {}", file("difference"));
    let files = ["Published", &published, "Version 1, corrected", &corrected, "Version 1", &agreed, &difference];
    says(&case, "/deliverables/D1.1", &files).await;
    let prints = ["corrected once", &printed("text-1"), "As it stands now", &printed("text-1-corrected")];
    says(&case, "/deliverables/D1.1/certificate", &prints).await;
}

#[tokio::test]
async fn a_certificate_has_the_text_that_stands_in_for_a_redacted_one() {
    let case = Case::after(
        "use publications
        2018-03-02 role.appoint tsb role=privacy-officer who=who:carla
        2018-03-02 document.redact tsb+carla/privacy-officer document=D1.1 before=manifest:text-1
        2018-03-03 determine chair+tsb",
    );
    let prints = [&printed("text-1"), "As it stands now: version 1, redacted", &printed("redacted")];
    says(&case, "/deliverables/D1.1/certificate", &prints).await;
    says(&Case::after("use challenges"), "/deliverables/D1.1/certificate", &["not As it stands now"]).await;
}

#[tokio::test]
async fn an_open_challenge_is_named_wherever_the_agreement_is() {
    let challenged = "use challenges\n2018-03-04 determination.challenge anna";
    let case = Case::after(challenged);
    says(&case, "/deliverables/D1.1/certificate", &["This is challenged (D1.1-CH-1)"]).await;
    says(&case, "/deliverables/D1.1", &["Agreed by the group, 1 challenge open"]).await;
    says(&case, "/deliverables", &["1 challenge open"]).await;

    let answered = format!("{challenged}\n2018-05-28 meeting.open chair meeting=2\n2018-05-28 challenge.answer chair");
    says(&Case::after(&answered), "/deliverables/D1.1/certificate", &["not challenge"]).await;
    let upheld = Case::after(&format!("{answered} result=upheld"));
    says(&upheld, "/deliverables/D1.1", &["What was determined in call D1.1-C1 stands no more."]).await;
}

const WAY: &str = "/deliverables/D1.1/provenance";

/// What stands before the rows of its table.
const TABLE: &str = "Builds on";

#[tokio::test]
async fn the_way_of_a_text_does_not_end_at_an_agreement_that_was_undone() {
    let agreed = Case::after("use challenges");
    let reopened = agreed.then("2018-04-04 deliverable.reopen chair");
    says(&reopened, WAY, &[TABLE, "Agreed by the group", "Reopened", "Ends what was agreed"]).await;

    let sitting = agreed.then("2018-03-04 determination.challenge anna\n2018-05-28 meeting.open chair meeting=2");
    says(&sitting, WAY, &[TABLE, "Challenge D1.1-CH-1", "Against what was agreed"]).await;
    let answer = "2018-05-28 challenge.answer chair";
    says(&sitting.then(answer), WAY, &[TABLE, "Challenge not upheld", "Settles D1.1-CH-1", "not Ends"]).await;
    let upheld = sitting.then(&format!("{answer} result=upheld"));
    says(&upheld, WAY, &[TABLE, "Challenge upheld", "Ends what was agreed, settles D1.1-CH-1"]).await;
}

#[tokio::test]
async fn the_way_of_a_text_says_what_has_ended_a_call() {
    let open = Case::after("use suspensions");
    for (rows, step, bond) in [
        ("2018-02-02 call.void chair+tsb", "Call void", "Ends D1.1-C1"),
        ("2018-02-03 baseline.publish editor version=2 documents=docs:text-2", "Version 2", "ends D1.1-C1"),
        ("2018-02-03 baseline.publish editor version=2", "Version 2", "not ends D1.1-C1"),
        (
            "2018-02-27 ruleset tsag edition=2018 supersedes=id:ruleset\n2018-02-28 call.close tsb",
            "Other rules in force",
            "Ends D1.1-C1",
        ),
        ("2018-03-02 call.close tsb", "Call D1.1-C1", "not Ends"),
    ] {
        says(&open.then(rows), WAY, &[TABLE, step, bond]).await;
    }
}

#[tokio::test]
async fn the_way_of_a_text_has_what_stands_and_nothing_that_was_taken_back() {
    let stable = Case::after("use calls");
    let ended = stable.then("2018-01-20 workitem.discontinue chair");
    says(&ended, WAY, &[TABLE, "Discontinued", "Ends version 1"]).await;

    let sent = stable.then("2018-01-20 contribution.submit anna deliverable=D1.1");
    says(&sent, WAY, &[TABLE, "DLT-I-001"]).await;
    let void = "2018-01-21 record.void anna+tsb record=id:contribution.submit subject=fg-dlt/contribution/DLT-I-001";
    says(&sent.then(void), WAY, &["not DLT-I-001"]).await;

    let redacted = stable.then(
        "2018-01-20 role.appoint tsb role=privacy-officer who=who:carla
        2018-01-21 document.redact tsb+carla/privacy-officer document=D1.1 before=manifest:text-1",
    );
    says(&redacted, WAY, &[TABLE, "Redaction", "Revises version 1"]).await;
    let rescission = "2018-01-22 record.rescind tsag/parent record=id:document.redact subject=fg-dlt/deliverable/D1.1";
    says(&redacted.then(rescission), WAY, &["not Redaction"]).await;
}

#[tokio::test]
async fn a_returned_text_is_worked_on_and_agreed_anew() {
    let returned = "use transmission\n2019-08-26 transmit chair+tsb\n2019-09-27 parent.dispose tsag outcome=returned";
    let case = Case::after(returned);
    says(&case, "/deliverables", &["Drafting", "D1.1", "returned by the parent group", "not No longer worked on"])
        .await;
    says(&case, "/deliverables/D1.1", &["The parent group returned it on 27 September 2019."]).await;

    let agreed = format!(
        "{returned}
        2019-10-01 baseline.publish editor version=2 documents=docs:text-2
        2019-10-01 call.open chair manifest=manifest:text-2 closes=2019-10-29T12:00:00Z
        2019-10-02 ipr.call chair call=D1.1-C2
        2019-10-30 call.close tsb call=D1.1-C2
        2019-10-30 determine chair+tsb call=D1.1-C2 manifest=manifest:text-2"
    );
    says(&Case::after(&agreed), "/deliverables/D1.1", &["not It was sent", "not returned it"]).await;
    let sent = Case::after(&format!("{agreed}\n2019-11-01 transmit chair+tsb parent_starts=2020-02-10"));
    says(&sent, "/deliverables/D1.1", &["It was sent to TSAG, Geneva on 1 November 2019.", "not returned it"]).await;
}

#[tokio::test]
async fn a_call_is_closed_or_suspended_since_its_own_record() {
    says(&Case::after("use publications"), "/deliverables/D1.1", &["Call closed Since 2 March 2018"]).await;
    let suspended = Case::after("use suspensions\n2018-02-10 call.suspend chair");
    says(&suspended, "/deliverables/D1.1", &["Call suspended Since 10 February 2018"]).await;
    let outdated =
        "use suspensions\n2018-02-27 ruleset tsag edition=2018 supersedes=id:ruleset\n2018-02-28 call.close tsb";
    says(&Case::after(outdated), "/deliverables/D1.1", &["Stable text Since 28 February 2018"]).await;
}

#[tokio::test]
async fn an_objection_that_is_open_again_has_not_ended() {
    let case = Case::after(
        "use suspensions
        2018-02-02 objection.raise anna
        2018-02-03 baseline.publish editor version=2 documents=docs:text-2
        2018-02-04 objection.dispose chair disposition=resolved-by-change
        2018-02-05 baseline.publish editor version=3",
    );
    says(&case, "/deliverables/D1.1", &["D1.1-OBJ-1", "Open", "not 4 February 2018, record"]).await;
}

#[tokio::test]
async fn what_somebody_did_before_they_moved_is_not_their_later_employers() {
    let moves = "2018-03-05 affiliation.change anna\n2018-03-06 key.rotate anna+anna/new-key~anna2";
    let attended = "2018-02-02 meeting.register anna\n2018-02-03 meeting.open chair\n2018-02-04 meeting.close chair";
    for (rows, path) in [
        ("2018-02-02 position anna", "/deliverables/D1.1"),
        ("2018-02-02 objection.raise anna", "/deliverables/D1.1"),
        ("2018-02-02 position ben", "/deliverables/D1.1"),
        (attended, "/meetings/1"),
    ] {
        let case = Case::after("use suspensions").then(rows);
        let employers = async |case: &Case| {
            let links = page(case, path).await.links;
            links.into_iter().filter(|link| link.starts_with("/organisations/")).collect::<Vec<_>>()
        };
        let before = employers(&case).await;
        assert!(before.contains(&"/organisations/caict".to_owned()), "{rows}: {before:?}");
        assert_eq!(employers(&case.then(moves)).await, before, "{rows}");
    }
}

#[tokio::test]
async fn an_organisation_answers_for_those_who_were_with_it_then() {
    let answered = Case::after("use suspensions\n2018-02-02 position carla/delegate");
    let own = format!("/participants/{}", who("anna"));
    for (moves, is_silent) in
        [("2018-02-03 affiliation.change anna", false), ("2018-03-05 affiliation.change anna", true)]
    {
        assert_eq!(page(&answered.then(moves), "/deliverables/D1.1").await.links.contains(&own), is_silent, "{moves}");
    }
}

#[tokio::test]
async fn a_former_officer_stands_with_the_organisation_of_their_time() {
    let moved = "use calls\n2018-01-20 affiliation.change vice/participant";
    says(&Case::after(moved), "/group", &["not CAICT"]).await;
    let former = "use calls\n2018-01-19 role.end vice/participant\n2018-01-20 affiliation.change vice/participant";
    says(&Case::after(former), "/group", &["CAICT"]).await;
}

#[tokio::test]
async fn what_a_role_is_for_keeps_its_spelling() {
    let case = Case::after(
        "use calls
        2018-01-20 organization.register tsb id=org-1
        2018-01-20 affiliation.change anna organization=org-1
        2018-01-21 role.appoint tsb role=delegate who=who:anna scope=org-1 decision.by=organization",
    );
    says(&case, &format!("/participants/{}", who("anna")), &["Delegate org-1, from"]).await;
}

#[tokio::test]
async fn who_had_left_was_not_asked() {
    let call = "2018-02-01 call.open chair";
    let stable = Case::after("use calls");
    let own = format!("/participants/{}", who("ben"));
    for (rows, is_asked) in [
        (call.to_owned(), true),
        (format!("2018-01-20 participant.leave ben participant=who:ben\n{call}"), false),
        (format!("{call}\n2018-02-02 participant.leave ben participant=who:ben"), true),
    ] {
        assert_eq!(page(&stable.then(&rows), "/deliverables/D1.1").await.links.contains(&own), is_asked, "{rows}");
    }
}

#[tokio::test]
async fn a_related_organisation_need_not_be_on_record() {
    let case = Case::after("use founding\n2017-05-07 organization.register tsb id=ntt related=list:caict,org-1");
    let markup = page(&case, "/organisations/ntt").await;
    assert!(markup.links.contains(&"/organisations/caict".to_owned()), "{:?}", markup.links);
    assert!(markup.text.contains("org-1") && !markup.links.contains(&"/organisations/org-1".to_owned()));
}

#[tokio::test]
async fn a_document_has_a_page_with_its_texts_and_its_outcome() {
    let case = Case::after(
        "use papers
        2017-10-02 document.submit editor deliverable=D1.1
        2017-10-03 document.revise editor
        2017-10-17 meeting.open chair
        2017-10-18 document.dispose chair disposition=agreed",
    );
    let (first, second) = (file("agenda"), file("agenda-2"));
    let words = ["Temporary document of meeting 1", "Agreed", "About D1.1", "R39", "Files Revision 2", &second, &first];
    says(&case, "/papers/DLT-TD-001", &words).await;
    says(&case, "/papers", &["DLT-TD-001 Agenda", "revision 2", "Agreed"]).await;
    says(&case, "/meetings/1", &["What came of it", "DLT-TD-001 Agenda Agreed"]).await;
    for path in ["/papers", "/meetings/1", "/records/document.revise", "/search?find=agenda"] {
        assert!(page(&case, path).await.links.iter().any(|link| link == "/papers/DLT-TD-001"), "{path}");
    }
}

#[tokio::test]
async fn what_a_meeting_has_put_another_text_in_the_place_of_is_found_as_superseded() {
    let case = Case::after(
        "use papers
        2017-09-01 contribution.submit anna title=Quokkas
        2017-10-02 document.submit tsb title=Numbats
        2017-10-02 document.submit tsb title=Wombats
        2017-10-17 meeting.open chair
        2017-10-18 contribution.submit anna
        2017-10-18 contribution.dispose chair disposition=superseded into=DLT-I-002
        2017-10-18 document.dispose chair disposition=superseded into=DLT-TD-002",
    );
    for (word, said) in [("quokkas", "Superseded"), ("numbats", "Superseded"), ("wombats", "not Superseded")] {
        says(&case, &format!("/search?find={word}"), &["1 result", said]).await;
    }
}

#[tokio::test]
async fn a_meeting_leads_to_the_files_of_its_last_report() {
    let case = Case::after(
        "use papers
        2017-10-17 meeting.open chair
        2017-10-18 report.submit tsb documents=docs:draft
        2017-10-19 report.submit tsb revision=2",
    );
    for case in [case.then("2017-10-19 report.approve chair"), case] {
        let links = page(&case, "/meetings/1").await.links;
        let has = |name| links.contains(&format!("/documents/sha256:{}", file(name)));
        assert!(has("report") && !has("draft"), "{links:?}");
    }
}

#[tokio::test]
async fn the_last_of_many_revisions_is_on_the_page() {
    let rows = (2..=60).map(|it| format!("2017-09-02 contribution.revise anna revision={it} documents=docs:text-{it}"));
    let case = Case::after("use redactions").then(&Vec::from_iter(rows).join("\n"));
    says(&case, "/contributions/DLT-I-001", &["Files Revision 60", &file("text-60")]).await;
}

#[tokio::test]
async fn a_deliverable_names_its_patents_also_those_that_came_after_the_agreement() {
    let agreed = Case::after("use challenges");
    says(&agreed, "/deliverables/D1.1", &["not Patents", "not Challenges", "not Declared interests"]).await;
    let disclosure = "2018-03-10 ipr.disclose tsb received=2018-03-09T12:00:00Z";
    for (rows, declared) in [
        (
            format!("{disclosure} licence.option=1 licence.conditions=list:reciprocity,charge-for-charge"),
            "(option 1); only to those who license their own; for a charge to those who charge",
        ),
        (format!("{disclosure} licence.option=2"), "to all alike (option 2)"),
        (format!("{disclosure} licence.option=3 patents=patents:EP1234567B1"), "the holder is unwilling"),
        ("2018-03-10 ipr.disclose ben claim=third-party -licence".to_owned(), "a third party has disclosed them"),
    ] {
        let words = ["Patents DLT-IPR-001 Since version 1", declared, "be held by", "After the agreement", "Files"];
        says(&agreed.then(&rows), "/deliverables/D1.1", &words).await;
    }
    let waived = agreed
        .then(&format!("{disclosure} licence.option=3 patents=patents:EP1234567B1"))
        .then("2018-03-11 deadline.waive chair rule=R71 deliverable=D1.1 reason=text-changed document=doc:reasons");
    says(&waived, "/deliverables/D1.1", &["(option 3); the chair has waived rule R71 for it"]).await;
}

#[tokio::test]
async fn a_contribution_names_its_patents() {
    let object = "-object.deliverable object.contribution.number=DLT-I-001 object.contribution.revision=1";
    let case =
        Case::after(&format!("use redactions\n2017-09-02 ipr.disclose tsb received=2017-09-01T12:00:00Z {object}"));
    says(&case, "/contributions/DLT-I-001", &["Patents DLT-IPR-001 Since revision 1", "(option 2)"]).await;
}

#[tokio::test]
async fn a_deliverable_names_who_has_declared_an_interest() {
    let case = Case::after(
        "use suspensions\n2018-02-02 objection.raise anna\n2018-02-04 coi.declare editor objection=D1.1-OBJ-1 nature=authorship",
    );
    let words = ["Declared interests Authorship In objection D1.1-OBJ-1 Declared by participant", &who("editor")[..8]];
    says(&case, "/deliverables/D1.1", &words).await;
}

#[tokio::test]
async fn a_deliverable_names_its_challenges_and_how_each_ended() {
    let raised = Case::after("use challenges\n2018-03-04 determination.challenge swisscom ground=interest");
    let answer = "2018-05-28 meeting.open chair meeting=2\n2018-05-28 challenge.answer chair";
    let upheld = raised.then(&format!("{answer} result=upheld"));
    let appealed = raised.then(answer).then("2018-05-29 determination.challenge swisscom appeals=D1.1-CH-1");
    let first =
        "Challenges D1.1-CH-1 Against the outcome of D1.1-C1, on the ground that who determined has an interest";
    says(&raised, "/deliverables/D1.1", &[first, "Raised by", "Open", "Files"]).await;
    says(&upheld, "/deliverables/D1.1", &[first, "Upheld", "Files"]).await;
    let words = [first, "Not upheld", "D1.1-CH-2", "it takes D1.1-CH-1 to the parent group", "Open", "Files"];
    says(&appealed, "/deliverables/D1.1", &words).await;
}

#[tokio::test]
async fn of_many_patents_those_without_licences_and_the_latest_are_shown() {
    let disclosure = "ipr.disclose tsb received=2018-03-09T12:00:00Z";
    let case = Case::after(&format!(
        "use challenges
        2018-03-10 {disclosure} licence.option=3 patents=patents:EP1234567B1
        41 times 2018-03-11 {disclosure} form=doc:%"
    ));
    let words = ["Patents DLT-IPR-001", "(option 3)", "not 003 Since", "DLT-IPR-004", "DLT-IPR-042", "There are more"];
    says(&case, "/deliverables/D1.1", &words).await;
}

#[tokio::test]
async fn what_has_a_register_leads_to_what_bears_on_it() {
    let case = Case::after(
        "use decisions
        2017-10-17 workitem.adopt chair
        2017-10-18 decision.record chair object=fg-dlt/deliverable/D1.1
        2017-10-18 action.open chair decision=M1-D001
        2017-11-03 liaison.record tsb
        2017-11-10 liaison.draft chair reply_to=DLT-LS-I-001",
    );
    says(&case, "/decisions/M1-D001", &["Taken at Meeting 1", "About D1.1"]).await;
    says(&case, "/actions/M1-A001", &["Given at Meeting 1", "Follows from M1-D001"]).await;
    says(&case, "/liaisons/DLT-LS-001", &["In reply to DLT-LS-I-001"]).await;
}

#[tokio::test]
async fn a_group_leads_to_its_guidelines_and_its_reports() {
    let case = Case::after("use reports\n2018-02-01 guideline.adopt chair\n2018-02-14 progress.report chair");
    let words = ["Working guidelines Version 1", "Progress report For its meeting from 26 February 2018"];
    says(&case, "/group", &words).await;
}

#[tokio::test]
async fn a_meeting_says_how_people_take_part() {
    for (participation, said) in [("remote", "; remote"), ("both", "; on-site or remote")] {
        let case = Case::after(&format!("use founding\n2017-06-07 meeting.announce tsb participation={participation}"));
        says(&case, "/meetings/1", &["Meeting 1, ", said, "Dates"]).await;
    }
}
