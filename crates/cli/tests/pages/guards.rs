//! What a session does not open, tried with requests that no honest page would make.

use std::{fs, sync::MutexGuard};

use base64::{Engine as _, prelude::BASE64_STANDARD};
use plenary_procedure::record::RecordType;
use plenary_tests::passkey::Authenticator;
use tempfile::TempDir;

use crate::{
    Demo, alone,
    pages::{
        client::{Client, between, comes, has_status, line, signed},
        person::Person,
    },
    plenary, state,
};

const REGISTER: [(&str, &str); 2] = [("meeting", "2"), ("mode", "remote")];
const DELEGATE: usize = 0;
const CHAIR: usize = 2;
const SECRETARIAT: usize = 3;

struct Stage {
    demo: Demo,
    folder: TempDir,
    _alone: MutexGuard<'static, ()>,
}

impl Stage {
    fn new() -> Self {
        let (_alone, folder) = (alone(), tempfile::tempdir().unwrap());
        Self { demo: Demo::resume(folder.path()), folder, _alone }
    }

    fn guest(&self, node: &str, guest: usize) -> Client {
        let site = self.demo.node(self.folder.path(), node).replace("127.0.0.1", "localhost");
        let guests = fs::read_to_string(state(self.folder.path()).join("nodes/secretariat/guests")).unwrap();
        let member = guests.lines().nth(guest).unwrap().split(' ').nth(2).unwrap().to_owned();
        let mut it = Client::at(&site, &member, &format!("{node}/{guest}"));
        let mut fields = vec![("member", member), ("public", BASE64_STANDARD.encode(it.passkey.point()))];
        it.token = it.challenge();
        let line = line(&it.post("/sign-in/passkey", &fields));
        fields.push(("signed", between(&line, "\"signed\":\"", "\"").to_owned()));
        fields.extend(signed(&it.passkey, &line));
        let mut entered = String::new();
        comes(|| {
            entered = it.post("/sign-in/passkey", &fields);
            !entered.starts_with("HTTP/1.1 503")
        });
        assert!(
            entered.contains("set-cookie: __Host-") && entered.contains("Secure; HttpOnly; SameSite=Lax"),
            "{entered}"
        );
        it.enter(&entered);
        it
    }

    fn restart(&self, node: &str, change: impl Fn(String) -> String) {
        let (home, settings) =
            (self.folder.path(), state(self.folder.path()).join("nodes").join(node).join("node.toml"));
        fs::write(&settings, change(fs::read_to_string(&settings).unwrap())).unwrap();
        for verb in ["stop", "start"] {
            assert!(plenary(home).args(["testnet", verb, node]).output().unwrap().status.success());
        }
    }
}

/// They share a demonstration, which takes longer to start than they take together.
#[test]
fn a_session_opens_nothing_to_others() {
    let stage = Stage::new();
    let it = stage.guest("secretariat", DELEGATE);
    a_missing_or_foreign_origin_writes_nothing(&it);
    another_site_reads_nothing(&it);
    a_changed_form_records_nothing(&it);
    a_copied_cookie_signs_nothing(&it);
    a_frame_shows_and_signs_nothing(&stage, &it);
    assert!(!it.is_registered());
    has_status(&it.act("meeting.register", &REGISTER), 303);
    assert!(it.is_registered());
    let secretariat = stage.guest("secretariat", SECRETARIAT);
    alternatives_are_taken_one_at_a_time(&secretariat);
    a_text_and_a_file_are_not_taken_together(&it);
    a_script_in_any_field_stays_text(&[it.clone(), stage.guest("secretariat", CHAIR), secretariat]);
    a_session_ends_by_signing_out_and_with_its_key(&stage, &it);
}

fn a_missing_or_foreign_origin_writes_nothing(it: &Client) {
    let form = it.prepared("meeting.register", &REGISTER);
    for origin in ["Origin:", "Origin: null", "Origin: https://other.example", "Origin: http://localhost:1"] {
        has_status(&it.with(&[origin]).post("sign", &form), 403);
        has_status(&Client { token: it.challenge(), ..it.with(&[origin]) }.post("/sign-in", &form), 403);
    }
    for token in [String::new(), it.challenge()] {
        has_status(&Client { token, ..it.clone() }.post("sign", &form), 403);
    }
    has_status(
        &it.curl(&format!("/documents/{}", plenary_core::Digest::of(b"a")), &["-XPUT".into(), "-da".into()]),
        401,
    );
}

fn another_site_reads_nothing(it: &Client) {
    let own = it.get("participants");
    for words in ["Emil Synthetic", "cache-control: private, no-store", "cross-origin-resource-policy: same-origin"] {
        assert!(own.contains(words) && !own.contains("access-control-allow"), "{words}: {own}");
    }
    let embedded = it.with(&["Sec-Fetch-Site: same-site", "Sec-Fetch-Dest: script"]);
    for other in [embedded, Client { cookie: String::new(), ..it.clone() }] {
        let seen = other.get("participants");
        assert!(!seen.contains("Emil") && !seen.contains("set-cookie"), "{seen}");
        has_status(&other.get("me"), 303);
    }
}

fn a_changed_form_records_nothing(it: &Client) {
    let mut form = it.prepared("meeting.register", &REGISTER);
    form[0].1 = form[0].1.replace("remote", "on-site");
    has_status(&it.post("sign", &form), 422);
    let usurped = form[0]
        .1
        .replace("participant", "chair")
        .replace("meeting.register", "meeting.open")
        .replace(",\"mode\":\"on-site\"", "");
    has_status(&it.post("sign", &[signed(&it.passkey, &usurped), vec![("record", usurped)]].concat()), 422);
    // Naming a list of people as one's own file does not show it.
    let seal = it.get("/records.json?subject=fg-dlt/meeting/1/attendance");
    let list = between(&it.get(&format!("/records/{}.json", between(&seal, "\"id\":\"", "\""))), "\"digest\":\"", "\"")
        .to_owned();
    let named =
        it.post("acts/position", &[("call", "D1-C1"), ("value", "reservation"), ("text", &format!("{list} a.txt"))]);
    assert!(named.contains("the file is not here for you"), "{named}");
    has_status(&it.get(&format!("/documents/{list}")), 403);
}

fn a_copied_cookie_signs_nothing(it: &Client) {
    let mut thief = Client { passkey: Authenticator::of("thief@localhost"), ..it.clone() };
    thief.passkey.origin.clone_from(&it.site);
    has_status(&thief.act("meeting.register", &REGISTER), 422);
    has_status(&thief.post("sign", &thief.prepared("meeting.register", &REGISTER)[..1]), 422);
    has_status(
        &thief.act("key.add", &[("who", it.member.rsplit('/').next().unwrap()), ("key", &thief.passkey.key())]),
        422,
    );
}

fn a_frame_shows_and_signs_nothing(stage: &Stage, it: &Client) {
    let mut framed = it.clone();
    framed.passkey.tail = r#","crossOrigin":true}"#.into();
    has_status(&framed.act("meeting.register", &REGISTER), 422);
    let Some(Person { mut browser, .. }) = Person::at(&stage.demo, false) else { return };
    let page = stage.folder.path().join("other.html");
    fs::write(&page, format!("<iframe src='{}/sign-in'></iframe>", it.site)).unwrap();
    browser.call("Network.enable", &serde_json::json!({}));
    browser.open(&format!("file://{}", page.display()));
    browser
        .hear("the refusal of the frame", |message| message["params"]["errorText"] == "net::ERR_BLOCKED_BY_RESPONSE");
}

fn alternatives_are_taken_one_at_a_time(it: &Client) {
    let said = it.post("acts/record.correct", &[("new.date", "2017-10-17"), ("new.count", "3")]);
    assert!(said.contains("New: Date and Count are filled in; keep one of them."), "{said}");
    let said = it.post("acts/record.correct", &[("new.date", "soon")]);
    assert!(said.contains("Date: this cannot be read") && !said.contains("New: "), "{said}");
}

fn a_text_and_a_file_are_not_taken_together(it: &Client) {
    let file = format!("{} reasons.pdf", plenary_core::Digest::of(b"synthetic"));
    let said = it.post("acts/objection.raise", &[("reasons.text", "synthetic"), ("reasons", &file)]);
    assert!(said.contains("Reasons: there is a text and a file; keep one of them."), "{said}");
}

fn a_script_in_any_field_stays_text(clients: &[Client]) {
    const SCRIPT: &str = "\"></textarea></pre><script>alert(1)</script>";
    let is_text = |page: &str| assert!(page.contains("alert(1)") && !page.contains("<script>"), "{page}");
    let mut forms = 0;
    for page in RecordType::all().map(|act| format!("acts/{act}")) {
        let mut shown = clients.iter().map(|it| (it, it.get(&page))).inspect(|(_, form)| has_status(form, 200));
        let Some((it, form)) = shown.find(|(_, form)| form.contains("id=\"act\"")) else { continue };
        let names = form.split(" name=\"").skip(1).map(|rest| rest.split('"').next().unwrap());
        is_text(&it.post(
            &page,
            &names.filter(|name| !["token", "_again"].contains(name)).map(|name| (name, SCRIPT)).collect::<Vec<_>>(),
        ));
        forms += 1;
    }
    assert!(95 < forms, "{forms}");
    let fields = [
        ("call", "D1-C1"),
        ("issue", "legal"),
        ("clause", SCRIPT),
        ("reasons.text", SCRIPT),
        ("remedy", "none-possible"),
    ];
    is_text(&clients[0].post("acts/objection.raise", &fields));
    has_status(&clients[0].act("objection.raise", &fields), 303);
    ["deliverables/D1", "acts/objection.dispose?objection=D1-OBJ-1"]
        .iter()
        .for_each(|page| is_text(&clients[1].get(page)));
}

fn a_session_ends_by_signing_out_and_with_its_key(stage: &Stage, it: &Client) {
    let (mut second, who) = (it.clone(), it.who());
    let form = [second.signing_in(&stage.demo.ledger), vec![("next", "//other.example".into())]].concat();
    let entered = second.post("/sign-in", &form);
    assert!(entered.contains("location: /groups/fg-demo/me"), "{entered}");
    has_status(&second.post("/sign-in", &form), 422);
    second.enter(&entered);
    has_status(&second.post("sign-out", &REGISTER), 303);
    has_status(&second.get("me"), 303);
    has_status(&it.act("key.revoke", &[("who", who), ("key", &it.passkey.key()), ("reason", "lost")]), 303);
    has_status(&it.get("me"), 303);
}

#[test]
fn a_record_waits_at_every_node_for_its_signers_alone() {
    let stage = Stage::new();
    stage.restart("operator-a", |settings| settings.replace("[web]\n", "[web]\nreaders = \"members\"\n"));
    stage.restart("secretariat", |settings| settings.replace("readers = \"members\"", ""));
    let (mut chair, delegate) = (stage.guest("operator-a", CHAIR), stage.guest("secretariat", DELEGATE));
    let stranger = Client { cookie: String::new(), ..chair.with(&["Accept: text/html"]) }.get("meetings");
    assert!(stranger.starts_with("HTTP/1.1 401") && stranger.contains("url=/sign-in"), "{stranger}");
    let names = delegate.get("participants");
    assert!(names.contains("Dana Synthetic") && !names.contains("Emil"), "{names}");

    let cancel =
        || chair.act("meeting.cancel", &[("meeting", "2"), ("reason", "place"), ("notice.text", "The hall is gone.")]);
    let pages: Vec<String> = (0..10).map(|_| between(&cancel(), "location: ", "\r").to_owned()).collect();
    assert!(cancel().contains("10 records of this signer wait"));
    let mut office = stage.guest("secretariat", SECRETARIAT);
    comes(|| office.get(&pages[0]).contains("The hall is gone."));
    has_status(&delegate.get(&pages[0]), 404);
    has_status(&delegate.get(&format!("/documents/{}", plenary_core::Digest::of(b"The hall is gone.\n"))), 404);

    let recall = format!("plenary-recall/v1\nrecord {}\n", pages[0].rsplit('/').next().unwrap());
    for (it, status) in [(&mut office, 422), (&mut chair, 303)] {
        it.passkey.namespace = "plenary-recall";
        has_status(&it.post(&pages[0], &signed(&it.passkey, &recall)), status);
    }
    comes(|| office.get(&pages[0]).starts_with("HTTP/1.1 404") && office.get("me").matches("signs next").count() == 9);
    let kept =
        plenary_rpc::pending::PendingRecords::open(&state(stage.folder.path()).join("nodes/secretariat/pending"));
    assert_eq!(kept.documents().len(), 9, "they outlast a restart");
}
