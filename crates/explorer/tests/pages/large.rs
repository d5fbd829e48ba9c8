//! More than one page reads: pages stay small, and nothing is out of reach.

use plenary_tests::{
    keys::key,
    records::any_record,
    tables::{cases::Case, rows::who},
};
use serde_json::json;

use super::{member::Member, *};

/// Where the link with these words leads.
fn link(page: &str, words: &str) -> Option<String> {
    let (before, _) = page.split_once(&format!("\">{words}</a>"))?;
    Some(before.rsplit('"').next()?.replace("&#38;", "&").replace("&amp;", "&"))
}

/// Plants a contribution for the first meeting; gives its subject.
fn contribute(view: &Node, number: usize, title: &str, source: &str) -> String {
    let state = json!({
        "meeting": "1", "title": title, "sources": [source], "revision": 1, "revision_on_time": 1,
        "manifest": Digest::ZERO.to_string(), "received": "2017-10-05", "revised": "2017-10-05", "standing": "OnTime",
        "parts": [], "patents": [], "word": "Author", "redactions": 0, "taken_into": [], "waivers": [],
    });
    let subject = format!("fg-dlt/contribution/DLT-I-{number:03}");
    view.plant(&subject, "Contribution", state);
    subject
}

/// The pseudonym of one of many.
fn pid(number: usize) -> String {
    format!("f{number:031x}")
}

/// So many more participants, who all have registered for the first meeting and supported the text.
fn crowd(view: &Node, count: usize) {
    let key = key("member");
    for pid in (0..count).map(pid) {
        view.enrol(&format!("fg-dlt/{pid}"), &key);
        view.plant(&format!("fg-dlt/meeting/1/registration/{pid}"), "Registration", json!({ "mode": "remote" }));
        let position = json!({ "value": "support", "statements": 1 });
        view.plant(&format!("fg-dlt/call/D1.1-C1/position/{pid}"), "Position", position);
    }
}

#[tokio::test]
async fn a_crowd_makes_no_page_large_and_nobody_is_out_of_reach() {
    let view = Node::with(3);
    crowd(&view, 2_100);
    let router = open(&view);
    for (path, words) in [
        ("/", "participants"),
        ("/meetings/1", "this is not all of it"),
        ("/deliverables/D1.1", "More have answered"),
        ("/organisations/org-0000", "There may be more"),
    ] {
        let page = get(&router, path).await;
        assert!(page.status == 200 && page.body.contains(words), "{path}: {}", page.body);
        assert!(page.bytes <= 150_000, "{path}: {}", page.bytes);
    }
    let (mut next, mut found) = (Some("/participants".to_owned()), BTreeSet::new());
    while let Some(path) = next {
        let page = get(&router, &path).await;
        assert!(page.bytes <= 150_000, "{path}: {}", page.bytes);
        found.extend(Markup::read(&page.body).links.into_iter().filter(|link| link.starts_with("/participants/f")));
        next = link(&page.body, "Go on");
    }
    assert_eq!(found.len(), 2_100);
    // Registrations stand between the meetings, by their names.
    assert!(get(&router, "/search?find=meeting+2").await.body.contains("href=\"/meetings/2\""));
}

#[tokio::test]
async fn the_last_of_many_who_has_answered_is_not_asked_again() {
    let view = Node::with(3);
    crowd(&view, 2_600);
    view.enrol(&format!("fg-dlt/{}", pid(2_600)), &key("member"));
    let router = open(&view);
    for (number, is_asked) in [(2_599, false), (2_600, true)] {
        let work = get(&router, &format!("/work/{}.json", pid(number))).await.body;
        assert_eq!(work.contains("The group is asked"), is_asked, "{work}");
    }
}

#[tokio::test]
async fn the_latest_of_many_contributions_are_shown_counted_and_found() {
    let view = Node::with(3);
    for number in 4..2_500 {
        contribute(&view, number, "One of many", "org-0001");
    }
    let last = contribute(&view, 2_500, "On quokkas", "org-0002");
    view.plant("fg-dlt/contributions", "Contributions", json!({ "given": 2_500, "sources": {} }));
    let record = any_record(view.id(), "contribution.submit", ("secretariat", "tsb"), json!({ "title": "On quokkas" }));
    view.put(&[&last], &record, Vec::new());
    let router = open(&view);
    assert!(get(&router, "/").await.body.contains("<b>2500</b> contributions"));
    assert!(get(&router, "/organisations/org-0002").await.body.contains("On quokkas"));
    for words in ["quokka", "dlt+i+2500"] {
        let mut page = String::new();
        // Each search waits a moment for what is being read.
        for _ in 0..10_000 {
            page = get(&router, &format!("/search?find={words}")).await.body;
            if !page.contains("has yet to read") {
                break;
            }
        }
        assert!(page.contains(">1 result<") && page.contains("On quokkas"), "{words}: {page}");
    }
}

#[tokio::test]
async fn every_contribution_is_reached_from_its_meeting_and_its_source() {
    let view = Node::with(3);
    for at in 1_000..3_500 {
        contribute(&view, at, "One of many", if at < 3_490 { "org-0001" } else { "org-0002" });
    }
    let router = open(&view);
    for (path, count) in [("/meetings/1", 2_500), ("/organisations/org-0002", 10)] {
        let first = get(&router, path).await;
        let (mut next, mut found) = (link(&first.body, "All of them"), 0);
        while let Some(path) = next {
            let page = get(&router, &path).await;
            assert!(page.bytes.max(first.bytes) <= 150_000, "{path}");
            found += page.body.matches("One of many").count();
            next = link(&page.body, "Go on");
        }
        assert_eq!(found, count, "{path}");
    }
}

#[tokio::test]
async fn what_one_look_cannot_count_the_next_one_does() {
    let router = open(&Node::with(2_100));
    let rules = async || Markup::read(&get(&router, "/rules").await.body).text.replace(',', "");
    assert!(rules().await.contains("Counted since"));
    for whole in [rules().await, rules().await] {
        assert!(whole.contains("Counted over every record") && whole.contains("met 2100 times"), "{whole}");
    }
}

/// A page and those to which it goes on, none of which is large.
async fn parts(router: &Router, first: &str) -> Vec<Markup> {
    let page = async |path: &str| {
        let page = get(router, path).await;
        assert_eq!(page.status, 200, "{path}");
        page.body
    };
    parts_by(page, first).await
}

/// The same of pages that come in another way.
async fn parts_by(page: impl AsyncFn(&str) -> String, first: &str) -> Vec<Markup> {
    let (mut next, mut parts) = (Some(first.to_owned()), Vec::new());
    while let Some(path) = next {
        let page = page(&path).await;
        assert!(page.len() <= 150_000, "{path}: {} bytes", page.len());
        next = link(&page, "Go on");
        parts.push(Markup::read(&page));
    }
    parts
}

/// Where these pages lead, below a folder.
fn below(pages: &[Markup], folder: &str) -> BTreeSet<String> {
    pages.iter().flat_map(|page| &page.links).filter(|link| link.starts_with(folder)).cloned().collect()
}

/// So many rows, each a second after the one before.
fn each_second(count: u32, day: &str, row: &str) -> String {
    Vec::from_iter((0..count).map(|at| format!("{day}T12:{:02}:{:02}Z {row}", at / 60, at % 60))).join("\n")
}

#[tokio::test]
async fn what_happened_between_thousands_of_positions_is_told() {
    let case = Case::after("use determinations")
        .then(&each_second(1_100, "2018-02-03", "position ben"))
        .then(
            "2018-02-04 objection.raise carla
            2018-02-05 objection.withdraw carla
            2018-02-06 baseline.publish editor version=2 documents=docs:text-2
            2018-02-07 call.open chair manifest=manifest:text-2 closes=2018-03-10T12:00:00Z",
        )
        .then(&each_second(1_100, "2018-02-08", "position ben call=D1.1-C2"))
        .then(
            "2018-02-09 ipr.call chair call=D1.1-C2
            2018-03-11 call.close tsb call=D1.1-C2
            2018-03-12 determine chair+tsb call=D1.1-C2 manifest=manifest:text-2",
        );
    let (router, agreed) = (open(&case.node), Digest::of(b"text-2").to_hex());
    for (page, words) in [
        ("", &["against clause 3.2", "Version 2", &agreed][..]),
        ("/certificate", &[&agreed[..8]]),
        ("/provenance", &["Objection D1.1-OBJ-1", "Version 2", "Agreed by the group"]),
    ] {
        let text = Markup::read(&get(&router, &format!("/deliverables/D1.1{page}")).await.body).text;
        assert!(words.iter().all(|it| text.contains(it)) && !text.contains("not all of it"), "{page}: {text}");
    }
}

#[tokio::test]
async fn of_a_story_that_is_too_long_the_end_is_read_too() {
    let case = Case::after("use determinations\n2018-02-03 objection.raise carla")
        .then(&each_second(2_100, "2018-02-04", "objection.respond editor"))
        .then("2018-02-06 baseline.publish editor version=2 documents=docs:text-2");
    let text = Markup::read(&get(&open(&case.node), "/deliverables/D1.1").await.body).text;
    assert!(["against clause 3.2", "Version 2", "not all of it"].iter().all(|it| text.contains(it)), "{text}");
}

#[tokio::test]
async fn a_way_with_more_positions_than_are_passed_says_that_it_is_cut() {
    // Its adoption, its text, the call and a position.
    let case = Case::after("use determinations");
    let position = any_record(case.node.id(), "position", ("secretariat", "tsb"), json!({}));
    for (more, is_cut) in [(50_000 - 4, false), (1, true)] {
        (0..more).for_each(|_| case.node.put(&["fg-dlt/deliverable/D1.1"], &position, Vec::new()));
        let page = get(&open(&case.node), "/deliverables/D1.1/provenance").await.body;
        assert_eq!((page.contains("Call D1.1-C1"), page.contains("not all of it")), (true, is_cut));
    }
}

#[tokio::test]
async fn a_long_provenance_goes_on_from_page_to_page() {
    let case = Case::after("use determinations\n2018-02-03 objection.raise carla");
    let case = case.then(&each_second(250, "2018-02-04", "objection.respond editor"));
    let router = open(&case.node);
    // Its text, the call, the objection, and the answers.
    assert_eq!(below(&parts(&router, "/deliverables/D1.1/provenance").await, "/records/").len(), 253);
    // Each answer leads to the objection, which only the first page has.
    for (query, lines) in [("", 119), ("?cursor=120", 0)] {
        let page = get(&router, &format!("/deliverables/D1.1/provenance{query}")).await.body;
        assert_eq!(page.matches("<path class=\"line\"").count(), lines, "{query}");
    }
    assert_eq!(get(&router, "/deliverables/D1.1/provenance?cursor=x").await.status, 400);
}

#[tokio::test]
async fn every_meeting_and_all_of_a_long_agenda_are_reached() {
    let title = format!("title={}", "Long-title".repeat(24));
    let case = Case::after(&format!(
        "use founding
        2017-06-07 meeting.announce tsb
        256 times 2017-10-01 contribution.submit anna {title} documents=docs:text-%
        2017-10-06 agenda.publish chair items=items:DLT-I-001..256
        400 times 2017-10-07 meeting.announce tsb meeting=E% {title}"
    ));
    let router = open(&case.node);
    let agenda = parts(&router, "/meetings/1/agenda").await;
    assert_eq!((agenda.len(), below(&agenda, "/contributions/").len()), (3, 256));
    assert!(agenda[0].text.contains("1 Opening") && agenda.iter().all(|page| page.text.contains("4.2 Use cases")));
    assert_eq!(below(&parts(&router, "/meetings").await, "/meetings/E").len(), 400);
}

#[tokio::test]
async fn a_full_meeting_has_a_small_page_that_leads_to_all_that_came_of_it() {
    let case = Case::after(
        "use founding
        2017-06-07 meeting.announce tsb
        120 times 2017-10-01 contribution.submit anna documents=docs:text-%
        2017-10-17T07:30:00Z meeting.open chair
        2100 times 2017-10-18 document.submit tsb documents=docs:paper-%
        130 times 2017-10-18 decision.record chair decision.document=doc:decision-%
        130 times 2017-10-18 action.open chair title=Action-%
        2017-10-19 meeting.announce tsb meeting=2 starts=2018-05-28 ends=2018-05-30
        2017-10-20 document.submit tsb meeting=2",
    );
    crowd(&case.node, 200);
    let router = open(&case.node);
    for (meeting, words, folder, count) in [
        (1, "All documents", "/papers/", 2_100),
        (1, "All decisions", "/decisions/", 130),
        (1, "All actions", "/actions/", 130),
        (2, "All documents", "/papers/", 1),
    ] {
        let page = get(&router, &format!("/meetings/{meeting}")).await;
        assert!(page.bytes <= 150_000, "{}", page.bytes);
        let list = link(&page.body, words).unwrap_or_else(|| panic!("meeting {meeting} lacks {words}"));
        assert_eq!(below(&parts(&router, &list).await, folder).len(), count, "{list}");
    }
}

#[tokio::test]
async fn nobody_loses_an_office_among_thousands_of_delegates() {
    let case = Case::after("use calls\n2018-02-01 call.open chair");
    let holder = json!({ "who": pid(0), "from": "2017-06-07T12:00:00Z", "until": null, "by_parent": false });
    for number in 0..2_100 {
        case.node.plant(&format!("fg-dlt/role/delegate/org-{number}"), "Role", json!({ "holders": [holder] }));
    }
    let (router, page_of) = (open(&case.node), |name| format!("/participants/{}", who(name)));
    for (path, name) in [("/group", "vice"), ("/group", "editor"), ("/deliverables/D1.1", "editor")] {
        let page = get(&router, path).await.body;
        let (above_its_records, _) = page.split_once("id=\"story\"").unwrap();
        assert!(above_its_records.contains(&page_of(name)), "{path} lacks {name}");
    }
    assert!(get(&router, &page_of("carla")).await.body.contains("Delegate swisscom, from"));
    let offered = async |name, path| Member::sign_in(&case.node, name).unwrap().page(path, None).await;
    assert!(offered("editor", "/acts").await.contains("/acts/baseline.publish"));
    assert!(offered("carla", "/acts").await.contains("/acts/ipr.general"));
}

#[tokio::test]
async fn a_call_names_more_reservations_than_a_node_reads_at_once() {
    let case = Case::after("use determinations\n2018-02-03 position ben value=reservation text=doc:reservation");
    for pid in (0..1_200).map(pid) {
        case.node.plant(&format!("fg-dlt/call/D1.1-C1/reserved/{pid}"), "Reserved", json!({ "stands": true }));
    }
    let answer: Value = serde_json::from_str(&get(&open(&case.node), "/deliverables/D1.1.json").await.body).unwrap();
    assert_eq!(answer["call"]["reservations"].as_array().unwrap().len(), 1_201);
}

#[tokio::test]
async fn a_text_with_hundreds_of_objections_has_a_small_page_that_hides_nothing_against_it() {
    let raised = ["anna", "ben", "carla", "vice/participant", "editor/participant"]
        .map(|by| format!("32 times 2018-02-04 objection.raise {by} clause=3.%"));
    let case = Case::after(
        "use calls\n2018-02-01 call.open chair\n2018-02-02 position swisscom value=reservation text=doc:why",
    )
    .then(&raised.join("\n"));
    crowd(&case.node, 220);
    for pid in (160..220).map(pid) {
        case.node.plant(&format!("fg-dlt/call/D1.1-C1/reserved/{pid}"), "Reserved", json!({ "stands": true }));
    }
    let own = async |name| Member::sign_in(&case.node, name).unwrap().page("/deliverables/D1.1", None).await;
    let (chair, anna) = (own("chair").await, own("anna").await);
    assert!(chair.len().max(anna.len()) <= 150_000, "{} and {} bytes", chair.len(), anna.len());
    assert!(anna.contains("/acts/objection.withdraw?objection=D1.1-OBJ-1\""));
    assert_eq!(chair.matches("/acts/objection.dispose").count(), 40);
    assert_eq!(
        ["Object", "Reservation", "Support"].map(|it| chair.matches(&format!(">{it}</span>")).count()),
        [5, 50, 155]
    );
    let text = Markup::read(&chair).text;
    for words in ["160 objections open", "These are 40 of 160,", "These are 40 of 162;", "R36"] {
        assert!(text.contains(words), "{words}: {text}");
    }
    // Its text, the call, and the objections.
    assert_eq!(below(&parts(&open(&case.node), "/deliverables/D1.1/provenance").await, "/records/").len(), 162);

    let withdrawn = |(by, first): (&str, usize)| {
        Vec::from_iter(
            (first..first + 32).map(|it| format!("2018-02-06 objection.withdraw {by} objection=D1.1-OBJ-{it}")),
        )
    };
    let case = case.then("2018-02-05 objection.dispose chair objection=D1.1-OBJ-2");
    let case = case.then(
        &[("ben", 33), ("carla", 65), ("vice/participant", 97), ("editor/participant", 129)]
            .map(withdrawn)
            .concat()
            .join("\n"),
    );
    let page = get(&open(&case.node), "/deliverables/D1.1").await.body;
    for (number, is_shown) in [(1, true), (2, true), (32, true), (33, false), (152, false), (153, true)] {
        assert_eq!(page.contains(&format!("\"key\">D1.1-OBJ-{number}<")), is_shown, "{number}");
    }
}

#[tokio::test]
async fn of_hundreds_of_versions_the_latest_are_shown_and_all_are_reached() {
    let rows =
        |last: usize, row: &str| Vec::from_iter((2..=last).map(|it| row.replace('%', &it.to_string()))).join("\n");
    let case = Case::after("use founding\n2017-06-07 meeting.announce tsb\n2017-09-01 contribution.submit anna")
        .then(&rows(60, "2017-09-02 contribution.revise anna revision=% documents=docs:revision-%"))
        .then("2017-10-17 workitem.adopt chair\n2018-01-10 baseline.publish editor")
        .then(&rows(300, "2018-01-11 baseline.publish editor version=% documents=docs:text-%"));
    let router = open(&case.node);
    for (path, word, all, records) in
        [("/deliverables/D1.1", "Version", 300, "/provenance"), ("/contributions/DLT-I-001", "Revision", 60, "")]
    {
        let page = get(&router, path).await;
        assert!(page.bytes <= 150_000, "{path}: {}", page.bytes);
        assert!(page.body.contains(&format!("Not shown: {} earlier", all - 40)), "{path}");
        assert_eq!(
            [0, 39, 40].map(|back| page.body.contains(&format!(">{word} {}<", all - back))),
            [true, true, false]
        );
        let records = below(&parts(&router, &format!("{path}{records}")).await, "/records/");
        assert_eq!(records.iter().filter(|link| !link.contains("/receipt")).count(), all);
    }
}

#[tokio::test]
async fn the_board_and_what_waits_go_on_from_page_to_page() {
    let title = format!("title={}%", "Long-title".repeat(23));
    let case = Case::after(&format!(
        "use founding
        2017-06-07 meeting.announce tsb
        2017-10-17T07:30:00Z meeting.open chair
        400 times 2017-10-18 action.open chair {title} role=secretariat
        150 times 2017-10-19 meeting.announce tsb meeting=E% starts=2018-05-28 ends=2018-05-30
        450 times 2017-12-01 workitem.adopt chair number=TR% {title} editors=list:"
    ));
    let (router, secretariat) = (open(&case.node), Member::sign_in(&case.node, "tsb").unwrap());
    let board = parts(&router, "/deliverables").await;
    assert_eq!(below(&board, "/deliverables/TR").len(), 450);
    assert!(board.iter().all(|part| part.text.contains("None in this part")));
    assert_eq!(below(&parts(&router, "/").await, "/actions/M1").len(), 400);
    let own = parts_by(async |path: &str| secretariat.page(path, None).await, "/me").await;
    assert_eq!(below(&own, "/actions/M1").len(), 400);
    // The last part has meetings alone, and must not say that nothing waits.
    assert!(own.last().is_some_and(|part| part.text.contains("Meeting E") && !part.text.contains("Waits for you")));
    // Who follows a link from before most of them were closed still gets the last ones.
    assert!(get(&router, "/?cursor=480").await.body.contains("M1-A400"));
}

#[tokio::test]
async fn what_somebody_has_signed_is_found_once_among_thousands_of_records() {
    let signed = async |case: &Case| {
        let member = Member::sign_in(&case.node, "tsb").unwrap();
        let pages = parts_by(async |path: &str| member.page(path, None).await, "/signed").await;
        let each: usize = pages.chunks(1).map(|page| below(page, "/records/").len()).sum();
        assert_eq!(each, below(&pages, "/records/").len());
        each
    };
    let mut case =
        Case::after("use founding\n2017-06-07 meeting.announce tsb\n2017-10-17T07:30:00Z meeting.open chair");
    let before = signed(&case).await;
    for round in 0..3 {
        case = case.then(&format!(
            "30 times 2017-10-18 document.submit tsb documents=docs:paper-{round}-%
            700 times 2017-10-18 action.open chair title=Action-{round}-%"
        ));
    }
    assert_eq!(signed(&case).await, before + 90);
}
