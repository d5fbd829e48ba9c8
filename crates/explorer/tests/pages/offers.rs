//! Pages offer the acts that are next, and the rules take what comes of each; ledgers are made by rows of `tests/rules`.

use std::collections::BTreeSet;

use plenary_procedure::record::RecordType;
use plenary_tests::{
    markup::Markup,
    tables::{
        cases::Case,
        rows::{document, who},
    },
};

use crate::{form::Form, member::Member};

/// What is typed into the form of an act where the first choice, or any text, will not do.
const ANSWERS: [(&str, &str); 12] = [
    ("agenda.publish", "items.0.item=1|items.0.title=SYNTHETIC"),
    ("call.extend", "requester=swisscom|closes=2018-03-08T12:00"),
    ("call.open", "mode=electronic"),
    ("deliverable.publish", "address=https://www.example.org/d1-1"),
    ("key.recover", "reason=lost"),
    ("liaison.approve", "decision.meeting=1"),
    ("liaison.draft", "addressees.0.to=SG16|addressees.0.purpose=information"),
    ("meeting.amend", "ends=2017-10-20"),
    ("objection.dispose", "disposition=rejected"),
    ("objection.raise", "clause=1|reasons.text=SYNTHETIC|remedy=change|change.text=SYNTHETIC"),
    ("parent.dispose", "outcome=noted"),
    ("title.correct", "title=An assessment frame"),
];

const TEXT: &str = "/deliverables/D1.1";
const PAPER: &str = "/contributions/DLT-I-001";

fn type_of(link: &str) -> Option<&str> {
    link.split_once("/acts/")?.1.split('?').next()
}

fn words(page: &str) -> String {
    Markup::read(page).text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Holds a page to the types that it offers somebody, and to those after `-`, which it does not.
///
/// Each of the first is filled in up to its signature.
async fn offers(case: &Case, (name, path): (&str, &str), types: &str) {
    let member = Member::sign_in(&case.node, name).unwrap();
    let links = Markup::read(&member.page(path, None).await).links;
    let offered: BTreeSet<&str> = links.iter().filter_map(|link| type_of(link)).collect();
    for word in types.split(' ') {
        let absent = word.strip_prefix('-');
        // What is misspelled is never offered.
        assert!(RecordType::parse(absent.unwrap_or(word)).is_some(), "{word} is no type");
        let is_there = offered.contains(absent.unwrap_or(word));
        assert_eq!(is_there, absent.is_none(), "{word} for {name} at {path}: {offered:?} in {}", case.name);
        for link in links.iter().filter(|link| type_of(link) == Some(word)) {
            let page = member.fill(link, ANSWERS.iter().find(|it| it.0 == word).map_or("", |it| it.1)).await;
            assert!(page.contains("<title>Check and sign"), "{link} for {name}: {} in {}", words(&page), case.name);
        }
    }
}

async fn reads(case: &Case, (name, path): (&str, &str)) -> String {
    words(&Member::sign_in(&case.node, name).unwrap().page(path, None).await)
}

#[tokio::test]
async fn a_contribution_is_dealt_with_once_its_meeting_has_begun() {
    let case = Case::after("use redactions");
    offers(&case, ("chair", PAPER), "-contribution.dispose").await;
    offers(&case, ("anna", PAPER), "contribution.withdraw contribution.revise -contribution.confirm").await;
    let case = case.then("2017-10-17 meeting.open chair");
    offers(&case, ("chair", PAPER), "contribution.dispose").await;
    offers(&case, ("chair", "/meetings/1"), "meeting.amend -meeting.cancel").await;
    offers(&case.then("2017-10-19 meeting.close chair"), ("anna", PAPER), "-contribution.withdraw").await;
}

#[tokio::test]
async fn a_late_contribution_waits_for_its_meeting() {
    let late = "/contributions/DLT-I-002";
    let admitted = "2017-10-11 contribution.submit ben\n2017-10-12 contribution.late-admit tsb contribution=DLT-I-002";
    let case = Case::after("use redactions").then(admitted);
    offers(&case, ("chair", late), "-contribution.late-decide -contribution.dispose").await;
    offers(&case, ("chair", "/me"), "-contribution.late-decide").await;
    let case = case.then("2017-10-17 meeting.open chair");
    offers(&case, ("chair", late), "contribution.late-decide -contribution.dispose").await;
    offers(&case, ("chair", "/me"), "contribution.late-decide").await;
    let case = case.then("2017-10-17 contribution.late-decide chair contribution=DLT-I-002");
    offers(&case, ("chair", late), "contribution.dispose").await;
    offers(&case, ("ben", late), "-contribution.withdraw").await;
}

#[tokio::test]
async fn an_author_answers_for_what_was_entered_in_their_name() {
    let entered = "2017-09-02 contribution.submit tsb author=who:ben received=2017-09-01T15:00:00Z";
    let (case, path) = (Case::after("use redactions").then(entered), "/contributions/DLT-I-002");
    for place in [("ben", path), ("ben", "/me")] {
        offers(&case, place, "contribution.confirm contribution.dispute").await;
    }
    offers(&case, ("anna", path), "-contribution.confirm -contribution.dispute").await;
    let case = case.then("2017-09-03 contribution.dispute ben contribution=DLT-I-002");
    offers(&case, ("ben", path), "contribution.confirm -contribution.dispute").await;
}

#[tokio::test]
async fn a_call_is_closed_once_its_time_is_over() {
    let case = Case::after("use suspensions");
    offers(&case, ("chair", TEXT), "call.extend position -call.close -call.resume").await;
    offers(&case.then("2018-02-10 call.suspend chair"), ("chair", TEXT), "call.resume -position -call.extend").await;
    let case = case.then("2018-03-02 circular.publish tsb");
    for place in [("chair", TEXT), ("tsb", TEXT), ("tsb", "/me")] {
        offers(&case, place, "call.close -position -call.extend").await;
    }
}

#[tokio::test]
async fn a_call_under_earlier_rules_can_only_be_ended() {
    let case = Case::after("use suspensions\n2018-02-05 ruleset tsag edition=2018 supersedes=id:ruleset");
    for path in [TEXT, "/me"] {
        offers(&case, ("anna", path), "-position -objection.raise").await;
        offers(&case, ("chair", path), "call.close").await;
    }
    assert!(!reads(&case, ("anna", "/me")).await.contains("The group is asked"));
}

#[tokio::test]
async fn an_objection_waits_for_whose_turn_it_is() {
    let before = Case::after("use suspensions");
    offers(&before, ("editor", TEXT), "-baseline.publish").await;
    let case = before.then("2018-02-02 objection.raise anna");
    offers(&case, ("anna", TEXT), "objection.withdraw objection.raise -position").await;
    offers(&case, ("editor", TEXT), "baseline.publish objection.respond position").await;
    offers(&case, ("chair", "/me"), "objection.dispose").await;
    // A delegate who objects for an organisation still has a position of their own.
    let delegated = "2018-02-02 role.appoint tsb role=delegate who=who:anna scope=caict";
    offers(&before.then(delegated).then("2018-02-03 objection.raise anna/delegate"), ("anna", TEXT), "position").await;

    let asked = case.then("2018-02-03 objection.respond chair answer_by=2018-02-17T12:00:00Z");
    offers(&asked, ("chair", TEXT), "-objection.dispose").await;
    offers(&asked, ("chair", "/me"), "-objection.dispose").await;
    assert!(reads(&asked, ("chair", "/")).await.contains("Waits for the objector"));

    let upheld = case.then("2018-02-03 objection.dispose chair disposition=upheld");
    offers(&upheld, ("chair", TEXT), "-objection.dispose").await;
    offers(&upheld, ("anna", TEXT), "objection.withdraw").await;
    let changed = upheld.then("2018-02-04 baseline.publish editor version=2 documents=docs:text-2");
    for path in [TEXT, "/me"] {
        offers(&changed, ("chair", path), "objection.dispose").await;
    }
}

#[tokio::test]
async fn a_vice_chair_is_asked_where_the_chair_has_an_interest() {
    let case = Case::after(
        "use suspensions
        2018-02-02 objection.raise anna
        2018-02-02 liaison.draft chair",
    );
    let declared = case.then("2018-02-03 coi.declare chair deliverable=D1.1");
    for path in [TEXT, "/me"] {
        offers(&case, ("vice", path), "-objection.dispose").await;
        offers(&declared, ("vice", path), "objection.dispose").await;
    }
    let of_statement = case.then("2018-02-03 meeting.open chair\n2018-02-03 coi.declare chair liaison=DLT-LS-001");
    for path in ["/liaisons/DLT-LS-001", "/me"] {
        offers(&declared, ("vice", path), "-liaison.approve").await;
        offers(&of_statement, ("vice", path), "liaison.approve").await;
    }
}

#[tokio::test]
async fn a_challenge_is_answered_before_the_text_goes_on() {
    let agreed = Case::after("use challenges");
    offers(&agreed, ("anna", TEXT), "determination.challenge").await;
    offers(&agreed, ("chair", TEXT), "transmit -determination.challenge").await;
    offers(&agreed, ("tsb", TEXT), "deliverable.publish").await;

    let case = agreed.then("2018-03-04 determination.challenge anna\n2018-05-28 meeting.open chair meeting=2");
    offers(&case, ("anna", TEXT), "-determination.challenge").await;
    offers(&case, ("tsb", TEXT), "-deliverable.publish").await;
    let answered = case.then("2018-05-28 challenge.answer chair");
    offers(&answered, ("anna", TEXT), "determination.challenge").await;
    let appealed = answered.then("2018-05-29 determination.challenge anna appeals=D1.1-CH-1");
    offers(&appealed, ("anna", TEXT), "-determination.challenge").await;
    for path in [TEXT, "/me"] {
        offers(&case, ("chair", path), "challenge.answer -transmit").await;
        offers(&case, ("tsag", path), "-challenge.answer").await;
        offers(&appealed, ("chair", path), "-challenge.answer").await;
        offers(&appealed, ("tsag", path), "challenge.answer").await;
    }
}

#[tokio::test]
async fn a_challenge_is_offered_until_the_last_day_that_the_rules_allow() {
    let case = Case::after(
        "use challenges
        2018-03-04 deliverable.reopen chair
        2018-03-05 ruleset tsag edition=2018 supersedes=id:ruleset parameters.challenge_days=14
        2018-03-06 call.open chair closes=2018-04-03T12:00:00Z
        2018-03-07 ipr.call chair call=D1.1-C2
        2018-04-04 call.close tsb call=D1.1-C2
        2018-04-05 determine chair+tsb call=D1.1-C2",
    );
    // The day ends in Geneva.
    for (time, types) in [("21:59:00", "determination.challenge"), ("22:00:00", "-determination.challenge")] {
        offers(&case.then(&format!("2018-04-19T{time}Z circular.publish tsb")), ("anna", TEXT), types).await;
    }
}

#[tokio::test]
async fn what_was_sent_waits_for_the_parent_group() {
    let case = Case::after("use transmission\n2019-08-26 transmit chair+tsb");
    for path in [TEXT, "/me"] {
        offers(&case, ("tsag", path), "parent.acknowledge parent.dispose").await;
    }
    offers(&case.then("2019-08-27 parent.acknowledge tsag"), ("tsag", TEXT), "-parent.acknowledge").await;
    offers(&case.then("2019-09-27 parent.dispose tsag"), ("tsag", "/me"), "-parent.dispose").await;
}

#[tokio::test]
async fn a_group_that_has_ended_offers_what_outlives_it() {
    let stable = "use founding\n2017-12-01 workitem.adopt chair\n2018-01-01 baseline.publish editor";
    let case = Case::after(stable);
    offers(&case, ("chair", TEXT), "call.open").await;
    offers(&case.then("2018-01-15 group.conclude chair open_items=list:D1.1"), ("chair", TEXT), "-call.open").await;

    let closed = case.then("2020-02-15 group.close tsag\n2020-03-01 key.revoke ben who=who:ben key=key:ben");
    offers(&closed, ("editor", TEXT), "-baseline.publish").await;
    offers(&closed, ("tsb", "/me"), "-meeting.announce").await;
    offers(&closed, ("anna", "/acts"), "-contribution.submit").await;
    offers(&closed, ("anna", &format!("/participants/{}", who("anna"))), "erasure.request").await;
    let form = reads(&closed, ("tsb", "/acts/meeting.announce")).await;
    assert!(form.contains("The group is closed") && !form.contains("plenary record make"), "{form}");
}

#[tokio::test]
async fn who_has_left_is_asked_for_nothing_and_can_return() {
    let (case, own) = (Case::after("use suspensions"), format!("/participants/{}", who("anna")));
    let left = case.then("2018-02-02 participant.leave anna");
    offers(&left, ("anna", "/me"), "participant.return -position -meeting.register -contribution.submit").await;
    offers(&left, ("anna", &own), "participant.return erasure.request").await;
    offers(&left, ("chair", &own), "-role.appoint").await;
    let page = reads(&left, ("anna", "/me")).await;
    assert!(page.contains("have left the group") && page.contains("Waits for you Nothing."), "{page}");
    offers(&left.then("2018-02-03 participant.return anna"), ("anna", "/me"), "-participant.return position").await;
}

#[tokio::test]
async fn what_an_earlier_enrolment_did_is_its_owners() {
    let case = Case::after(
        "use privacy
        2017-06-07 meeting.announce tsb
        2017-06-08 contribution.submit stranger
        2017-06-09 participant.merge anna+stranger+tsb",
    );
    let earlier = format!("/participants/{}", who("stranger"));
    offers(&case, ("anna", PAPER), "contribution.withdraw").await;
    offers(&case, ("anna", &earlier), "erasure.request").await;
    offers(&case, ("tsb", &earlier), "-role.appoint -key.recover -participant.rectify").await;
    let erased = case.then("2017-06-10 erasure.request anna");
    offers(&erased, ("anna", &format!("/participants/{}", who("anna"))), "-erasure.request").await;
}

#[tokio::test]
async fn a_liaison_statement_is_drafted_by_who_holds_an_office() {
    let case = Case::after("use founding\n2017-11-03 liaison.record tsb\n2017-11-10 liaison.draft chair");
    offers(&case, ("chair", "/liaisons/DLT-LS-I-001"), "liaison.draft").await;
    offers(&case, ("anna", "/liaisons/DLT-LS-I-001"), "-liaison.draft").await;
    offers(&case, ("chair", "/liaisons/DLT-LS-001"), "liaison.close").await;
}

#[tokio::test]
async fn a_record_is_corrected_in_its_own_group() {
    let case = Case::after("use redactions");
    let record = format!("/records/{}", case.last["contribution.submit"]);
    offers(&case, ("tsb", &record), "title.correct").await;
    let circular = case.then("2017-09-02 circular.publish tsb");
    offers(&circular, ("tsb", &format!("/records/{}", circular.record)), "-title.correct record.void").await;

    let two = case.then(
        "2017-09-02 ruleset tsag @group=fg-x
        2017-09-02 group.establish tsag ruleset=id:ruleset @group=fg-x decision.next=2018-02-26",
    );
    offers(&two, ("tsb", &format!("/groups/fg-dlt{record}")), "title.correct").await;
    for elsewhere in [record.clone(), format!("/groups/fg-x{record}")] {
        offers(&two, ("tsb", &elsewhere), "-title.correct").await;
    }
}

#[tokio::test]
async fn a_refusal_of_a_field_is_said_at_that_field() {
    let case = Case::after("use redactions");
    let member = Member::sign_in(&case.node, "tsb").unwrap();
    // The first of the lists of signers fails as well: Anna's organisation has no key.
    let page = member.fill(&format!("/acts/key.recover?who={}", who("anna")), "reason=routine").await;
    assert_eq!(Form::read(&page).unwrap().wrong, ["reason"], "{}", words(&page));
    assert!(words(&page).contains("is neither lost nor compromised"), "{}", words(&page));
}

#[tokio::test]
async fn a_reopening_without_new_information_is_refused_at_that_field() {
    let member = Member::sign_in(&Case::after("use challenges").node, "chair").unwrap();
    let page = member.fill("/acts/deliverable.reopen?deliverable=D1.1", "information.text=").await;
    assert_eq!(Form::read(&page).unwrap().wrong, ["information"], "{}", words(&page));
    assert!(words(&page).contains("there is no new information"), "{}", words(&page));
}

#[tokio::test]
async fn what_an_objection_lacks_is_said_at_its_field() {
    let member = Member::sign_in(&Case::after("use suspensions").node, "anna").unwrap();
    let mut form = Form::read(&member.page("/acts/objection.raise?call=D1.1-C1", None).await).unwrap();
    for (name, value, next) in [
        ("issue", "technical", "clause"),
        ("clause", "1", "reasons"),
        ("reasons.text", "SYNTHETIC", "remedy"),
        ("remedy", "change", "change"),
    ] {
        form.controls.iter_mut().find(|it| it.name == name).unwrap().values = vec![value.to_owned()];
        let page = member.page("/acts/objection.raise", Some(&form)).await;
        form = Form::read(&page).unwrap();
        assert_eq!(form.wrong, [next], "{}", words(&page));
    }
}

#[tokio::test]
async fn the_list_of_a_past_meeting_has_the_organisations_of_its_time() {
    let case = Case::after(
        "use redactions
        2017-10-01 meeting.register anna
        2017-10-17 meeting.open chair
        2017-10-18 affiliation.change anna since=2017-10-18
        2017-10-19 meeting.close chair
        2018-01-01 affiliation.change anna organization=caict",
    );
    let list = reads(&case, ("tsb", "/lists/registrations/1")).await;
    assert!(list.contains("Swisscom") && !list.contains("CAICT"), "{list}");
}

#[tokio::test]
async fn a_registration_is_late_by_the_terms_where_the_notice_sets_no_day() {
    let case = Case::after("use founding\n2017-06-07 meeting.announce tsb -registration");
    assert!(reads(&case, ("anna", "/me")).await.contains("Until 10 October 2017, 23:59:59"));
    let member = Member::sign_in(&case.then("2017-10-13 circular.publish tsb").node, "anna").unwrap();
    let page = words(&member.fill("/acts/meeting.register?meeting=1", "").await);
    assert!(page.contains("2 days late, by the deadline of 10 October 2017"), "{page}");
}

#[tokio::test]
async fn a_document_is_continued_by_its_source_and_dealt_with_by_its_meeting() {
    const DOCUMENT: &str = "/papers/DLT-TD-001";
    let case = Case::after("use papers\n2017-10-02 document.submit editor deliverable=D1.1");
    for path in ["/papers", "/meetings/1"] {
        offers(&case, ("chair", path), "document.submit").await;
        offers(&case, ("anna", path), "-document.submit").await;
    }
    for name in ["editor", "chair", "tsb"] {
        offers(&case, (name, DOCUMENT), "document.revise document.withdraw -document.dispose").await;
    }
    offers(&case, ("vice", DOCUMENT), "-document.revise -document.withdraw").await;
    let case = case.then("2017-10-17 meeting.open chair");
    offers(&case, ("chair", DOCUMENT), "document.dispose").await;
    let (done, gone) = (case.then("2017-10-18 document.dispose chair"), case.then("2017-10-18 document.withdraw tsb"));
    offers(&done, ("chair", DOCUMENT), "document.revise -document.withdraw -document.dispose").await;
    offers(&gone, ("chair", DOCUMENT), "-document.revise -document.withdraw -document.dispose").await;
}

#[tokio::test]
async fn who_approves_a_report_is_shown_it() {
    let case = Case::after("use papers\n2017-10-17 meeting.open chair\n2017-10-18 report.submit tsb");
    let page = Member::sign_in(&case.node, "chair").unwrap().page("/acts/report.approve?meeting=1", None).await;
    assert!(page.contains(&format!("href=\"/documents/{}\"", document("report").digest)), "{page}");
}
