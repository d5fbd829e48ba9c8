//! 150 people and 30 organisations come in from one workbook. The secretariat has a browser; the people are clients.

use base64::{Engine as _, prelude::BASE64_STANDARD};
use plenary_vault::vault::Vault;
use rust_xlsxwriter::Workbook;

use super::{NOTICE, Stage, admit, first_meeting::found, news, terminal, week};
use crate::pages::{
    client::{Client, between, has_status, line, signed, unescaped},
    person::Person,
};

/// Rows that are wrong, and what is said of each.
const WRONG: [([&str; 5], &str); 6] = [
    (["No", "Address", "none at all", "Operator A", ""], "Row 154: its email cannot be read; write one address"),
    (
        ["No", "Firm", "firm@people.example", "Nowhere Ltd", ""],
        "Row 155: its organisation is not registered; bring in the organisations first",
    ),
    (
        ["No", "Country", "land@people.example", "Operator A", "Atlantis"],
        "Row 156: its country cannot be read; write its name",
    ),
    (
        ["No", "Member", "ice@people.example", "Operator A", "Antarctica"],
        "Row 157: its country is no member of ITU (R21); write the member state",
    ),
    (["", "", "nameless@people.example", "Operator A", ""], "Row 158: it has no name; fill in the column name"),
    (
        ["Person001", "Synthetic", "P001@people.example", "Université 1, S.A.", ""],
        "Row 159: it repeats row 5; delete one",
    ),
];

/// With a title above the headings, columns of no use, and names as people write them.
fn workbook(stage: &Stage, wrong: &[([&str; 5], &str)]) -> String {
    let mut book = Workbook::new();
    let people = book.add_worksheet().write(0, 0, "SYNTHETIC participants").unwrap();
    people.write_row(2, 0, ["First name", "Surname", "E-mail address", "Company", "Country", "Hotel"]).unwrap();
    for at in 0..150 {
        let company = if at % 10 == 9 { "OPERATOR A".to_owned() } else { format!("Universite {}, S.A. ", at % 30) };
        people
            .write_row(
                at + 3,
                0,
                [
                    &*format!("Person{at:03}"),
                    "SYNTHETIC",
                    &format!(" p{at:03}@People.example"),
                    &company,
                    if at % 7 == 0 { "UK" } else { "-" },
                    "yes",
                ],
            )
            .unwrap();
    }
    people.write_row_matrix(153, 0, wrong.iter().map(|(cells, _)| *cells)).unwrap();
    let firms = book.add_worksheet().write_row(0, 0, ["Organisation", "Country", "Membership"]).unwrap();
    for (at, country) in (0..30).zip(["Switzerland", "cn", "Korea (Rep. of)", "USA"].iter().cycle()) {
        firms
            .write_row(
                at + 1,
                0,
                [&*format!("Université {at}, S.A."), *country, if at % 2 == 0 { "Sector Member" } else { "Academia" }],
            )
            .unwrap();
    }
    let path = stage.path(&format!("members-{}.xlsx", wrong.len()));
    book.save(&path).unwrap();
    path
}

pub(super) fn compare(office: &mut Person, fields: &str) {
    office.follow("Bring in a list");
    office.fill(fields);
    office.follow("Compare");
}

/// Answers an invitation; gives who has, and the code of their key.
fn join(link: &str, address: &str) -> (Client, String) {
    let (site, code) = link.split_once("/join#").unwrap();
    let mut it = Client::at(site, "", address);
    let mut fields = vec![
        ("code", code.to_owned()),
        ("public", BASE64_STANDARD.encode(it.passkey.point())),
        ("name", format!("Person{} Synthetic", &address[1..4])),
        ("email", address.to_owned()),
    ];
    let page = it.post("/join", &fields);
    let line = line(&page);
    fields.extend(
        page.split("name=\"disclosure\" value=\"")
            .skip(1)
            .map(|rest| ("disclosure", unescaped(rest.split('"').next().unwrap()))),
    );
    fields.extend(
        signed(&it.passkey, &line).into_iter().chain([("signed", between(&line, "\"signed\":\"", "\"").to_owned())]),
    );
    it.member = format!("fg-demo/{}", between(&line, "\"pid\":\"", "\""));
    let code = between(&it.post("/join", &fields), "id=\"code\">", "<").to_owned();
    (it, code)
}

#[test]
fn a_secretariat_runs_a_group_of_150() {
    let stage = Stage::new();
    let Some(mut parent) = stage.organization("tsag") else { return };
    found(&mut parent);
    drop(parent);
    stage.catch_up();
    let mut office = stage.organization("tsb").unwrap();
    let before = office.signatures();
    let mut people = bring_in(&stage, &mut office);
    assert_eq!(office.signatures() - before, 3);
    for it in &mut people[..3] {
        let form = it.signing_in(&stage.network.ledger().to_string());
        it.enter(&it.post("/sign-in", &form));
    }
    ["invitations", "invitations/print", "lists"].iter().for_each(|page| has_status(&people[1].get(page), 422));
    let seen = people[1].get("lists/participants?as=csv");
    assert!(seen.contains("Person001") && !seen.contains("Person002") && !seen.contains("p002@"), "{seen}");
    invitations_end(&stage, &mut office);
    terminal::enrol(&stage, terminal::PID);
    week::play(&stage, &mut office, &people);
    news::check(&stage, &mut office, &people);
    terminal::check(&stage);
    // Every name and every title of this group has one of these words.
    for mail in &stage.post.kept.lock().unwrap().mails {
        assert!(
            ["person", "synthetic", "@"].iter().all(|word| !mail.subject.to_lowercase().contains(word)),
            "{mail:?}"
        );
    }
}

fn bring_in(stage: &Stage, office: &mut Person) -> Vec<Client> {
    compare(office, &format!("sheet={}", workbook(stage, &WRONG)));
    office.follow("Check and sign the organisations");
    office.sign("People: 150 new, 0 known, 6 wrong");
    WRONG.iter().for_each(|(_, told)| office.reads(told));
    office.look("compared");
    office.fill(&format!("notice={NOTICE}"));
    office.follow("Make 150 invitations");
    let mut mails = stage.post.wait("You are invited", 150);
    mails.sort_by_key(|mail| mail.to.clone());
    stage.catch_up();
    // Somebody has read a mail that was not theirs, and answers first.
    let (mut thief, stolen) = join(&mails[9].link("#"), "t009@thief.example");
    office.open("invitations");
    office.reads("Invited as Person009 SYNTHETIC, p009@people.example");
    let opened = thief.post("/join", &[("code", mails[9].link("#"))]);
    assert!(opened.contains(NOTICE) && !opened.contains(&stolen), "{opened}");
    let (people, codes): (Vec<_>, Vec<_>) = mails.iter().map(|mail| join(&mail.link("#"), &mail.to)).unzip();
    codes.chunks(100).for_each(|codes| admit(office, codes));
    stage.post.wait("You are admitted", 150);
    stage.catch_up();
    let form = thief.signing_in(&stage.network.ledger().to_string());
    has_status(&thief.post("/sign-in", &form), 422);
    assert!(thief.post("/join", &[("code", mails[9].link("#"))]).contains("You are in"));
    assert!(super::NODES.iter().all(|node| !stage.network.log(node).contains(between(&mails[9].text, "#", "\n"))));
    // The same file again, and what goes out.
    let saved =
        ["participants?as=xlsx", "participants?as=csv", "organisations?as=xlsx"].map(|name| save(stage, office, name));
    for (file, known) in [workbook(stage, &[])].iter().chain(&saved).zip([150, 150, 150, 33]) {
        office.open("me");
        compare(office, &format!("sheet={file}"));
        [&format!("0 new, {known} known, 0 wrong"), "There is nothing to do"]
            .iter()
            .for_each(|words| office.reads(words));
    }
    people
}

pub(super) fn save(stage: &Stage, office: &mut Person, name: &str) -> String {
    let bytes = office.browser.evaluate(&format!(
        "fetch('/groups/fg-demo/lists/{name}').then(async (it) => [...new Uint8Array(await it.arrayBuffer())])"
    ));
    let path = stage.path(&name.replace("?as=", "."));
    std::fs::write(&path, serde_json::from_value::<Vec<u8>>(bytes).unwrap()).unwrap();
    path
}

/// One is renewed and declined, and one runs out.
fn invitations_end(stage: &Stage, office: &mut Person) {
    let invite = |office: &mut Person| {
        office.open("invitations");
        office.fill("one.name=Late Comer|one.organization=Operator A");
        ["Check", "Make 1 invitation", "Invitations"].iter().for_each(|words| office.follow(words));
    };
    let code = |office: &mut Person| between(&office.text(), "/join#", "\n").to_owned();
    let opens = |code: &str| stage.stranger("operator-a").post("/join", &[("code", code)]).contains("Late Comer");
    invite(office);
    let first = code(office);
    office.browser.evaluate("document.getElementsByName('pid')[0].selectedIndex = 1");
    office.follow("Give a new code");
    assert!(!opens(&first) && opens(&code(office)));
    assert!(
        stage
            .stranger("operator-a")
            .post("/join", &[("code", code(office)), ("decline", "it".into())])
            .contains("You have declined")
    );
    assert_eq!(stage.held("tsb", "invitations"), 0);
    invite(office);
    let kept = Vault::open(&stage.network.home("tsb").path().join("vault")).unwrap().invitations();
    let pid = kept.people().unwrap().pop_first().unwrap();
    let text = String::from_utf8(kept.read(&pid).unwrap().unwrap().to_vec()).unwrap();
    let expires = between(&text, "\"expires\":\"", "\"");
    assert!(*expires < *crate::pages::work::day(30));
    kept.write(&pid, text.replace(expires, "2020-01-01T00:00:00Z").as_bytes()).unwrap();
    assert!(!opens(&code(office)));
    stage.until("what has run out is destroyed", || stage.held("tsb", "invitations") == 0);
}
