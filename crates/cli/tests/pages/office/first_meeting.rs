//! From a ledger without a group to the list of its first meeting, in browsers; then somebody has their name erased.

use std::{collections::BTreeSet, fs, path::Path, process::Command};

use super::{NODES, NOTICE, Stage, admit, post::Mail};
use crate::{
    pages::{client::between, person::Person, work::day},
    signatures, text,
};

/// Synthetic people; the last becomes the chair, and is erased in the end.
const NAMES: [&str; 12] = [
    "Amara",
    "Bodhi",
    "Chloé",
    "Dmitri",
    "Eshe",
    "Farid",
    "Greta",
    "Hiroshi",
    "Imani",
    "Joaquín",
    "Kaveh",
    "Zephyrine",
];

#[test]
fn a_group_comes_to_its_first_meeting_in_pages_alone() {
    let stage = Stage::new();
    let Some(mut parent) = stage.organization("tsag") else { return };
    found(&mut parent);
    stage.catch_up();
    let (mut office, mut phone) =
        (stage.organization("tsb").unwrap(), Person::of_site(stage.site("operator-a"), true).unwrap());
    let codes: Vec<String> = invite(&stage, &mut office).iter().map(|mail| join(&mut phone, mail)).collect();
    assert!(stage.stranger("tsb").get("participants").contains("Nobody is enrolled yet"));
    back_up(&stage, "invitations");
    assert_eq!(holding(&stage.network.path().join("nodes"), "zephyrine"), Vec::<String>::new());
    office.open("invitations");
    office.look("invitations");
    admit(&mut office, &codes);
    stage.post.wait("You are admitted", 12);
    // The parent group's node tells everybody; the secretariat's does not vouch for its own pages.
    let told = |from: &str| {
        let mails = stage.post.wait("You have signed participant.join", 12);
        mails.into_iter().filter(|it| it.from == from).collect::<Vec<_>>()
    };
    stage
        .until("both nodes have told", || (told("node@tsag.example").len(), told("node@tsb.example").len()) == (12, 6));
    let elsewhere = format!("signed this at {}", stage.site("operator-a"));
    assert!(told("node@tsb.example").iter().all(|it| it.text.contains(&elsewhere)));
    assert_eq!(stage.post.wait("You have signed participant.admit", 1)[0].from, "node@tsag.example");
    meet(&stage, [&mut parent, &mut office, &mut phone]);
    lose_the_phone(&stage, [&mut parent, &mut office, &mut phone]);
    audit(&stage);
    back_up(&stage, "keys");
    erase(&stage, [&mut parent, &mut office, &mut phone]);
    for mail in &stage.post.kept.lock().unwrap().mails {
        assert!(NAMES.iter().all(|name| !mail.subject.contains(name)) && !mail.subject.contains('@'), "{mail:?}");
    }
}

pub(super) fn found(parent: &mut Person) {
    let numbers = "contribution_days=12 notice_days=28 registration_days=7 entry_days=3 lifetime_months=24 call_days=28 \
        recall_days=21 transmission_days=28 vice_chairs=first-meeting language=en";
    let terms = format!(
        "title=SYNTHETIC terms|edition=1|document.text=SYNTHETIC|parameters.{}",
        numbers.replace(' ', "|parameters.")
    );
    let group = format!(
        "title=Focus Group on Trying (SYNTHETIC)|prefix=DEMO|secretariat=tsb|zone=UTC|decision.meeting=TSAG|decision.from={0}|decision.to={0}",
        day(0)
    );
    for (act, fields) in [("Bind a group to its terms", terms), ("Establish a group", group)] {
        parent.follow(act);
        parent.fill(&format!("_group=fg-demo|{fields}"));
        parent.follow("Check");
        parent.sign("It is final since");
        parent.follow("Back to my work");
    }
}

/// Half of them belong to an organisation with a node; gives their mails, by their addresses.
fn invite(stage: &Stage, office: &mut Person) -> Vec<Mail> {
    let row = |(at, name): (usize, &&str)| {
        let standing = if at % 2 == 1 { "Operator A;;" } else { ";Kenya;Non-member" };
        format!("{name} Synthetic;{}@people.example;{standing}\r\n", plenary_input::words::folded(name))
    };
    let rows: String = NAMES.iter().enumerate().map(row).collect();
    office.follow("Bring in a list");
    office.fill(&format!(
        "sheet={}",
        stage.file("people.csv", &format!("\u{feff}Name;E-mail;Organisation;Country;Category\r\n{rows}"))
    ));
    office.look("lists");
    office.follow("Compare");
    office.fill(&format!("notice={NOTICE}"));
    office.follow("Make 12 invitations");
    office.reads("Invitations made: 12. There is nothing to do.");
    let mut mails = stage.post.wait("You are invited", 12);
    mails.sort_by_key(|mail| mail.to.clone());
    office.open("invitations/print");
    for (mail, node) in mails.iter().zip(["tsb", "operator-a"].iter().cycle()) {
        office.reads(mail.link("#").strip_prefix(&format!("{}/join#", stage.site(node))).unwrap());
    }
    office.look("slips");
    mails
}

/// Gives the code that the person reads to the secretariat.
fn join(phone: &mut Person, mail: &Mail) -> String {
    phone.comes_anew();
    phone.browser.open(&mail.link("#"));
    phone.follow("Show the invitation");
    phone.reads(NOTICE);
    if mail.to.starts_with("amara") {
        phone.fill("affiliation=Independent");
        phone.look("join-phone");
    }
    phone.follow("Create your passkey");
    assert!(phone.text_of("line").contains(&plenary_core::Digest::of(NOTICE.as_bytes()).to_string()));
    phone.sign("waits for the secretariat");
    phone.text_of("code")
}

fn meet(stage: &Stage, [parent, office, chair]: [&mut Person; 3]) {
    let days = format!("starts={0}T00:00|ends={1}|contributions={0}", day(0), day(1));
    office.act(
        "me",
        "Announce a meeting",
        &format!("meeting=1|kind=face-to-face|place=Geneva|title=Hosted by Greta|participation=both|{days}"),
    );
    assert!(
        stage
            .post
            .wait("Meeting 1 is announced", 12)
            .iter()
            .all(|it| it.text.contains("Place: Geneva") && it.from == "node@tsb.example")
    );
    parent.open("participants");
    parent.follow("Zephyrine Synthetic");
    parent.follow("Appoint to a role");
    parent.fill(&format!("role=chair|membership=member|decision.by=parent|from={}T00:00", day(0)));
    parent.follow("Check");
    parent.sign("It is final since");
    stage.catch_up();
    chair.follow("sign in");
    chair.follow("Sign in with your passkey");
    chair.reads("Add a second device");
    chair.act("meetings/1", "Register", "mode=on-site");
    chair.act("meetings/1", "Open the meeting", "");
    stage.catch_up();
    let rows: String = NAMES.iter().map(|name| format!("\"SYNTHETIC, {name}\",In person,\n")).collect();
    let list = stage.file("present.csv", &format!("Name,Mode,Organisation\n{rows}Walt Walk-In,online,Some Firm\n"));
    office.prepare("meetings/1", "Record attendance", &format!("list={list}"));
    office.reads("\"walk_ins\":12");
    office.sign("It is final since");
    office.act("participants", "Report the list of participants", &format!("occasion=progress-report|list={list}"));
    stage.catch_up();
    parent.open("records");
    parent.follow("Reports the participant list");
    let digest =
        between(&stage.stranger("tsag").get(&format!("{}.json", here(parent))), "\"digest\":\"", "\"").to_owned();
    stage.until("the parent group's node has the list", || {
        has_file(&stage.network.home("tsag").documents(), &digest[9..])
    });
    parent.follow("Show the list");
    ["13 rows", "Zephyrine Synthetic", "Independent", "Walt Walk-In"].iter().for_each(|words| parent.reads(words));
    parent.look("list");
}

fn here(person: &mut Person) -> String {
    person.browser.evaluate("location.pathname").as_str().unwrap().to_owned()
}

fn has_file(folder: &Path, name: &str) -> bool {
    let mut paths = fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.path())
        .filter(|path| !path.ends_with("arriving"));
    paths.any(|path| path.to_string_lossy().ends_with(name) || has_file(&path, name))
}

/// The files below a folder that hold a word.
fn holding(folder: &Path, word: &str) -> Vec<String> {
    let found = Command::new("grep").args(["-rils", "-D", "skip", word]).arg(folder).output().unwrap();
    text(&found).lines().map(str::to_owned).collect()
}

/// The contents of the files below a folder.
fn contents(folder: &Path) -> BTreeSet<Vec<u8>> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { contents(&path) } else { [fs::read(path).unwrap()].into() }).collect()
}

/// Makes a backup while a part of the vault holds everybody. What is encrypted no search for a name would find in it.
fn back_up(stage: &Stage, part: &str) {
    stage.must(&format!("backup create nodes/with-{part} --home nodes/tsb"));
    let held = contents(&stage.network.home("tsb").path().join("vault").join(part));
    assert!(NAMES.len() <= held.len(), "{part}");
    assert!(held.is_disjoint(&contents(&stage.network.path().join(format!("nodes/with-{part}")))), "{part}");
}

fn own_mail(stage: &Stage) -> Mail {
    stage.post.wait("You are admitted", 12).into_iter().find(|it| it.to.starts_with("zephyrine")).unwrap()
}

fn pid(stage: &Stage) -> String {
    between(&own_mail(stage).text, "\nfg-demo/", "\n").to_owned()
}

fn lose_the_phone(stage: &Stage, [parent, office, chair]: [&mut Person; 3]) {
    chair.comes_anew();
    chair.follow("I have lost my device");
    chair.fill(&format!("member=fg-demo/{}", pid(stage)));
    chair.follow("Make a passkey");
    office.prepare(
        &format!("participants/{}", pid(stage)),
        "Replace a lost key",
        &format!("reason=lost|key={}", chair.text_of("key")),
    );
    office.reads(&chair.text_of("code"));
    office.sign("Waits for parent tsag");
    let id = here(office);
    stage.until("it waits at the other node", || {
        has_file(&stage.network.home("tsag").pending(), id.rsplit(':').next().unwrap())
    });
    parent.open("me");
    parent.follow("Check and sign");
    parent.sign("It is final since");
    stage.catch_up();
    chair.follow("Sign in");
    chair.follow("Sign in with your passkey");
    chair.reads("You are signed in as");
}

/// What people have signed by themselves is evidence as any enrolment is.
fn audit(stage: &Stage) {
    let anchor = stage.network.ledger();
    stage.must("participants dossier --out people.tar");
    assert!(stage.must(&format!("verify dossier people.tar --anchor {anchor}")).starts_with("VERIFIED"));
    let audited = Command::new("bash")
        .args([stage.file("audit.sh", plenary_verifier::DOSSIER_SCRIPT), stage.path("people.tar"), anchor.to_string()])
        .output()
        .unwrap();
    assert_eq!(audited.status.code(), Some(17), "{}", text(&audited));
    stage.must(&format!("export tiles log --anchor {anchor}"));
    stage.file("allowed_signers", &stage.must(&format!("export signers --quiet --anchor {anchor}")));
    assert!(25 < signatures::check_records(&stage.network.path()));
}

fn erase(stage: &Stage, [parent, office, chair]: [&mut Person; 3]) {
    parent.open("records");
    parent.follow("Reports the participant list");
    parent.follow("Show the list");
    let (own, list, height) = (
        format!("participants/{}", pid(stage)),
        here(parent).replace("/groups/fg-demo/", ""),
        between(&parent.text(), "As of block ", ",").to_owned(),
    );
    let past = format!("participants?as_of={height}");
    let named = [
        "participants",
        &past,
        &own,
        "meetings/1",
        "records",
        "search?find=synthetic",
        "lists/participants",
        "lists/participants?as=csv",
        "lists/registrations/1",
        &list,
    ];
    let has_name = |it: &mut Person, page: &str| {
        let fetched = format!(
            "fetch('/groups/fg-demo/{page}').then(async (it) => it.ok ? /zephyrine/i.test(await it.text()) : it.status)"
        );
        it.browser.evaluate(&fetched).as_bool().unwrap_or_else(|| panic!("{page}"))
    };
    for page in named {
        assert!(
            has_name(office, page) && has_name(parent, page) && !stage.stranger("tsb").get(page).contains("Zephyrine"),
            "{page}"
        );
    }
    parent.open("lists/participants");
    assert!(!parent.text().contains('@'), "addresses are for the secretariat");
    // A mail to them waits in the queue, and the server has repeated their address.
    stage.post.kept.lock().unwrap().refused = Some(own_mail(stage).to);
    chair.act("meetings/1", "Publish the agenda", "items.0.item=1|items.0.title=Opening");
    stage.until("a mail is refused", || stage.network.log("tsb").contains("with the code 450"));
    chair.act(&own, "Have personal data erased", "scope=all|ground=person-objects");
    stage.catch_up();
    for page in named.iter().chain(&["feed.atom", "calendar.ics", "me", "signed"]) {
        assert!(!has_name(office, page) && !has_name(parent, page), "{page}");
    }
    assert!(!has_name(office, "invitations"));
    for node in &NODES[..2] {
        let queue = || fs::read_to_string(stage.network.home(node).office().join("mail")).unwrap();
        stage.until("vault and queue are rid of them", || {
            stage.held(node, "keys") == 11 && !queue().contains(&format!("fg-demo/{}", pid(stage)))
        });
        stage.must(&format!("backup create nodes/{node}-backup --home nodes/{node}"));
    }
    stage.post.wait("has a new agenda", 11);
    assert_eq!(
        (holding(&stage.network.path().join("nodes"), "zephyrine"), stage.held("tsb", "invitations")),
        (Vec::new(), 0)
    );
    assert!(!holding(&stage.network.path().join("nodes"), "Walk-In").is_empty(), "the search finds what is there");
}
