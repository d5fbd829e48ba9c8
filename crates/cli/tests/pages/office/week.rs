//! A secretariat's week, counted; then what it has entered is searched, and corrected.

use plenary_node::clock;
use plenary_procedure::values::Text;
use rust_xlsxwriter::{ExcelDateTime, Format, Workbook};
use serde_json::{Value, json};

use super::{
    Stage,
    crowd::{compare, save},
};
use crate::pages::{
    client::{Client, between, comes, has_status},
    person::Person,
    work::day,
};

/// Records an act whose fields are written as `name=value|name=value`.
#[track_caller]
pub(super) fn does(it: &Client, act: &str, fields: &str) {
    has_status(&it.act(act, &fields.split('|').filter_map(|field| field.split_once('=')).collect::<Vec<_>>()), 303);
}

/// Sends a text, and gives what a form then holds of it.
fn sends(it: &Client, text: &str) -> String {
    let digest = plenary_core::Digest::of(text.as_bytes());
    has_status(
        &it.curl(
            &format!("/documents/{digest}"),
            &["-XPUT".into(), format!("-Hplenary-token: {}", it.token), format!("-d{text}")],
        ),
        201,
    );
    format!("{digest} text.txt")
}

pub(super) fn notice(meeting: u64, starts: u64, due: u64) -> String {
    format!(
        "meeting={meeting}|kind=face-to-face|title=SYNTHETIC meeting|place=Genève; salle “Popov”, au rez-de-chaussée du bâtiment à côté de l’entrée|participation=both|starts={}T00:00|ends={}|contributions={}",
        day(starts),
        day(starts + 2),
        day(due)
    )
}

/// What went before: a meeting at which a text was put to the group, and another text that is still out.
fn prepare(stage: &Stage, office: &mut Person, chair: &Client) {
    let appointed = json!({ "role": "chair", "who": chair.who(), "membership": "member", "decision": { "by": "parent", "basis": "consensus" }, "from": Text(clock::now()) });
    stage.record_at(clock::now(), "role.appoint", &[("parent", "tsag")], appointed);
    office.act("me", "Announce a meeting", &notice(1, 0, 0));
    does(chair, "meeting.open", "meeting=1");
    for number in ["D1", "D2"] {
        does(
            chair,
            "workitem.adopt",
            &format!(
                "number={number}|title=SYNTHETIC report|kind=technical-report|editors={}|decision.by=group|decision.basis=consensus|decision.meeting=1",
                chair.who()
            ),
        );
        does(
            chair,
            "baseline.publish",
            &format!("deliverable={number}|stability=stable|documents={}", sends(chair, number)),
        );
    }
    does(chair, "call.open", &format!("deliverable=D2|level=consensus|mode=electronic|closes={}T12:00", day(40)));
    // As soon as the rules take it: no clock can be put forward here.
    let closes = (1..)
        .map(|tries| plenary_cli::client::machine::Machine::current().now().plus_ms(tries * 5_000))
        .take(20)
        .find(|closes| {
            let fields = [
                ("deliverable", "D1"),
                ("level", "consensus"),
                ("mode", "meeting"),
                ("meeting", "1"),
                ("closes", &closes.to_string()),
            ];
            chair.act("call.open", &fields).starts_with("HTTP/1.1 303")
        });
    stage.until("the call is over", || closes.unwrap().plus_ms(1_000) < clock::now());
    does(chair, "meeting.close", "meeting=1");
}

/// What has come by mail, as the secretariat has noted it; gives the fields of the form.
fn inbox(stage: &Stage) -> String {
    let (mut book, today, shown) =
        (Workbook::new(), ExcelDateTime::parse_from_str(&day(0)).unwrap(), Format::new().set_num_format("dd/mm/yyyy"));
    let sheet = book.add_worksheet().write_row(0, 0, ["Name", "Participation", "Received"]).unwrap();
    for at in 1..=20 {
        sheet
            .write_row(at, 0, [&*format!("SYNTHETIC, Person{at:03}"), if at % 2 == 0 { "In person" } else { "Online" }])
            .unwrap()
            .write_with_format(at, 2, &today, &shown)
            .unwrap();
    }
    let (sheet, mut files) = (
        book.add_worksheet()
            .write_row(0, 0, ["Title", "Source", "File", "Template", "Copyright", "Author", "Received"])
            .unwrap(),
        Vec::new(),
    );
    for at in 1..=10 {
        files.push(stage.file(
            &format!("Idea {at}.txt"),
            &format!("SYNTHETIC: on {} and ledger {at}", if at == 1 { "quokkas" } else { "numbers" }),
        ));
        let cells = [
            &format!("SYNTHETIC idea {at}"),
            &format!("Université {at}, S.A.; Operator A"),
            &format!("idea {at}"),
            "yes",
            "Yes",
            &format!("Person{at:03} Synthetic"),
        ];
        sheet.write_row(at, 0, cells).unwrap().write_with_format(at, 6, &today, &shown).unwrap();
    }
    book.save(stage.path("inbox.xlsx")).unwrap();
    format!("sheet={}|files={}", stage.path("inbox.xlsx"), files.join(";"))
}

pub(super) fn play(stage: &Stage, office: &mut Person, people: &[Client]) {
    prepare(stage, office, &people[0]);
    let (inbox, before) = (inbox(stage), (office.pages, office.signatures()));
    let act = |office: &mut Person, act: &str, fields: &str| {
        office.follow(act);
        office.fill(fields);
        office.follow("Check");
        office.sign("It is final since");
        office.follow("Back to my work");
    };
    office.open("me");
    act(office, "Announce a meeting", &notice(2, 60, 48));
    compare(office, &inbox);
    office.follow("Check and sign the registrations");
    office.sign("Registrations: 0 new, 20 known");
    office.follow("Check and sign the contributions");
    (1..=10).for_each(|number| office.sign(&format!("is final, as DEMO-I-{number:03}")));
    office.reads("There is nothing to do");
    office.follow("Back to my work");
    act(office, "Close the call", "");
    act(
        office,
        "Record a statement that came in",
        &format!(
            "from=SG17|external=LS1|title=SYNTHETIC|sent={0}|received={0}T00:00|purpose=information|document.text=SYNTHETIC letter",
            day(0)
        ),
    );
    act(office, "Submit the report", &format!("documents={}", stage.file("report.txt", "SYNTHETIC report")));
    let (pages, signatures) = (office.pages - before.0, office.signatures() - before.1);
    assert!(pages <= 40 && signatures <= 15);
    let counted = format!("{pages} pages and {signatures} signatures");
    assert!(include_str!("../../../../../docs/pages.md").contains(&counted), "{counted}");
    let saved = save(stage, office, "contributions?as=csv");
    compare(office, &format!("sheet={saved}"));
    office.reads("0 new, 10 known, 0 wrong");
    filled_in(stage, &people[3]);
    wrong_rows(stage, office);
    correct(office, &people[1]);
    search(stage, office, people);
}

/// The third row of the sheet has become the third contribution.
fn filled_in(stage: &Stage, author: &Client) {
    let answer = stage.stranger("tsb").get("contributions/DEMO-I-003.json");
    let it: Value = serde_json::from_str(answer.split_once("\r\n\r\n").unwrap().1).unwrap();
    assert_eq!(
        json!([it["title"], it["author"], it["sources"], it["meeting"]]),
        json!(["SYNTHETIC idea 3", author.who(), ["operator-a", "universite-3-s-a"], "2"])
    );
    let file = plenary_core::Digest::of(b"SYNTHETIC: on numbers and ledger 3");
    assert!(author.get("contributions/DEMO-I-003").contains(&file.to_string()));
}

/// Lists of the other kinds than people, each row of which is wrong.
fn wrong_rows(stage: &Stage, office: &mut Person) {
    let organisations = [
        ("New Firm,,Academia", "it has no country; fill in the column country"),
        ("Operator A,Kenya,", "it is known with another country; correct the row"),
    ];
    let registrations = [
        ("Nobody Known,Online,2", "it means nobody who is admitted; invite and admit the person first"),
        ("Person030 Synthetic,Online,9", "its meeting is not announced; write the meeting's number"),
    ];
    let contributions = [
        ("SYNTHETIC stray,Nowhere Ltd,", "its organisation is not registered; bring in the organisations first"),
        ("SYNTHETIC bare,Operator A,lost.txt", "not exactly one of the files has its name; choose that file too"),
    ];
    for (headings, rows) in [
        ("Organisation,Country,Membership", organisations),
        ("Name,Participation,Meeting", registrations),
        ("Title,Source,File", contributions),
    ] {
        let sheet = stage.file("wrong.csv", &format!("{headings}\n{}\n{}\n", rows[0].0, rows[1].0));
        office.open("me");
        compare(office, &format!("sheet={sheet}"));
        office.reads("0 new, 0 known, 2 wrong");
        (2..).zip(rows).for_each(|(row, (_, told))| office.reads(&format!("Row {row}: {told}")));
    }
}

fn correct(office: &mut Person, author: &Client) {
    let text = format!(
        "meeting=2|title=SYNTHETIC wombta|purpose=proposal|language=en|layout=template|copyright=acknowledged|documents={}",
        sends(author, "On wombats")
    );
    (0..2).for_each(|_| does(author, "contribution.submit", &text));
    let own = author.get("signed");
    assert_eq!((own.matches("Sent twice").count(), own.matches("Joins the group").count()), (1, 1), "{own}");
    let offered =
        between(&own, "acts/record.void?", "\"").replace("&#38;", "|").replace("%3A", ":").replace("%2F", "/");
    does(author, "record.void", &offered);
    office.open("me");
    office.follow("Check and sign");
    office.reads("duplicate");
    office.sign("It is final since");
    office.open("contributions/DEMO-I-011");
    office.follow("Submits a contribution");
    office.follow("Correct the title");
    office.fill("title=SYNTHETIC wombat");
    office.follow("Check");
    office.sign("It is final since");
    assert!(author.get("signed").contains(">Void<"));
    office.open("signed");
    office.look("signed");
}

fn search(stage: &Stage, office: &mut Person, people: &[Client]) {
    does(
        &people[1],
        "contribution.revise",
        &format!("contribution=DEMO-I-001|documents={}", sends(&people[1], "On numbats")),
    );
    does(&people[2], "contribution.withdraw", "contribution=DEMO-I-002|reason=mistake");
    comes(|| !people[2].get("search?find=a").contains("has yet to read"));
    //    words, what is found, what is said of it, whether a stranger finds it
    for (words, found, said, is_public) in [
        ("demo+i+2", "DEMO-I-002", "Withdrawn", true),
        ("UNIVERSITE+7", "DEMO-I-007", "Université 7", true),
        ("wombta", "DEMO-I-012", "Void", true),
        ("numbat", "DEMO-I-001", "Found in a file", false),
        ("quokka", "DEMO-I-001", "Superseded", false),
    ] {
        let page = people[2].get(&format!("search?find={words}"));
        assert!(page.contains(">1 result<") && page.contains(found) && page.contains(said), "{words}: {page}");
        assert_eq!(stage.stranger("tsb").get(&format!("search?find={words}")).contains(found), is_public, "{words}");
    }
    assert!(people[2].get("search?find=person001").contains("Nothing has all"));
    office.open("search?find=ledger");
    office.look("search");
}
