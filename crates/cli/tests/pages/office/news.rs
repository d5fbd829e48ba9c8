//! Mail through a kill, and calendars and feeds as other people's libraries read them.

use std::{collections::BTreeSet, fs};

use atom_syndication::Feed;
use icalendar::{Calendar, Component as _, Event, EventLike as _, EventStatus};

use super::{
    Stage,
    week::{does, notice},
};
use crate::pages::{
    client::{Client, between, has_status},
    person::Person,
    work::day,
};

fn body(answer: &str) -> &str {
    has_status(answer, 200);
    answer.split_once("\r\n\r\n").unwrap().1
}

fn events(it: &Client, page: &str) -> Vec<Event> {
    let answer = it.get(page);
    assert!(body(&answer).split("\r\n").all(|line| line.len() <= 75), "{answer}");
    body(&answer).parse::<Calendar>().unwrap().events().cloned().collect()
}

fn event(events: &[Event], id: &str) -> Option<Event> {
    events.iter().find(|it| it.get_uid().unwrap().starts_with(&format!("fg-demo/{id}@"))).cloned()
}

pub(super) fn check(stage: &Stage, office: &mut Person, people: &[Client]) {
    stage.post.wait("The call on D2 is open", 150);
    does(
        &people[1],
        "objection.raise",
        "call=D2-C1|issue=technical|clause=1|reasons.text=Too short.|remedy=none-possible",
    );
    does(
        &people[0],
        "objection.respond",
        &format!("objection=D2-OBJ-1|response.text=It is not.|answer_by={}T12:00", day(2)),
    );
    for subject in ["Your objection D2-OBJ-1 has an answer", "Reminder: The objector's answer is due"] {
        assert_eq!(stage.post.wait(subject, 1)[0].to, "p001@people.example");
    }
    let signed = &stage.post.wait("You have signed objection.raise", 1)[0];
    assert!(
        signed.from == "node@tsag.example"
            && signed.text.contains("clause: 1")
            && signed.text.contains("void the record"),
        "{signed:?}"
    );
    follow(stage, people);
    let before = event(&events(&stage.stranger("tsb"), "calendar.ics"), "meeting/2").unwrap();
    does(&people[0], "meeting.cancel", "meeting=2|reason=place|notice.text=The hall is gone.");
    office.open("me");
    office.follow("Check and sign");
    office.sign("It is final since");
    let after = event(&events(&stage.stranger("tsb"), "calendar.ics"), "meeting/2").unwrap();
    assert_eq!((before.get_status(), after.get_status()), (Some(EventStatus::Confirmed), Some(EventStatus::Cancelled)));
    assert!(before.get_uid() == after.get_uid() && before.get_sequence() < after.get_sequence());
    assert!(notice(2, 0, 0).contains(&format!("|place={}|", after.get_location().unwrap())), "{after:?}");
    assert_eq!(after.property_value("DTEND").unwrap().len(), 8);
    assert_eq!((after.get_end().unwrap().date_naive() - after.get_start().unwrap().date_naive()).num_days(), 3);
    turn_off(stage, office);
    kill(stage, office, people);
}

fn follow(stage: &Stage, people: &[Client]) {
    stage.catch_up();
    let (anybody, feed) =
        (stage.stranger("tsb"), |it: &Client, page: &str| body(&it.get(page)).parse::<Feed>().unwrap());
    let ids = |feed: Feed| feed.entries.into_iter().map(|entry| entry.id).collect::<Vec<_>>();
    let all = ids(feed(&anybody, "feed.atom"));
    assert!(all.len() == 50 && all == ids(feed(&stage.stranger("operator-a"), "feed.atom")));
    let own =
        |it: &Client, name: &str| format!("/private/{}{name}", between(&it.get("news"), "/private/", "calendar.ics"));
    let titles: Vec<String> =
        feed(&anybody, &own(&people[1], "feed.atom")).entries.into_iter().map(|entry| entry.title.value).collect();
    assert!(
        titles[0].ends_with("D2")
            && titles.iter().any(|it| it.contains("DEMO-I-001"))
            && titles.iter().all(|it| !it.contains("DEMO-I-003")),
        "{titles:?}"
    );
    // One has registered and answered the call, and the other has not.
    let [objector, chair] = [&people[1], &people[0]].map(|it| events(&anybody, &own(it, "calendar.ics")));
    for (id, is_objector_s) in [("meeting/2/registration", false), ("call/D2-C1", false), ("objection/D2-OBJ-1", true)]
    {
        assert_eq!(
            (event(&objector, id).is_some(), event(&chair, id).is_none()),
            (is_objector_s, is_objector_s),
            "{id}"
        );
    }
    let old = own(&people[1], "feed.atom");
    has_status(&anybody.get(&old.replace("fg-demo/feed.atom", "mail")), 404);
    has_status(&people[1].post("news", &[("", "")]), 303);
    has_status(&anybody.get(&old), 404);
}

/// One by the button of a mail program, and one on the page; a third one's link is only looked at.
fn turn_off(stage: &Stage, browser: &mut Person) {
    let mut mails = stage.post.wait("Meeting 2 is cancelled", 150);
    mails.sort_by_key(|mail| mail.to.clone());
    let (program, path) =
        (stage.stranger("tsb").with(&[]), |at: usize| mails[at].unsubscribe.replace(&stage.site("tsb"), ""));
    has_status(&program.post(&path(100), &[("List-Unsubscribe", "One-Click")]), 200);
    has_status(&program.get(&path(102)), 200);
    browser.browser.open(&mails[101].link("/private/"));
    browser.browser.evaluate("document.getElementsByName('on').forEach((it) => it.click())");
    browser.follow("Save");
    browser.reads("Your choice is saved");
    browser.open("news");
    browser.look("news");
}

fn kill(stage: &Stage, office: &mut Person, people: &[Client]) {
    const SUBJECT: &str = "Meeting 3 is announced";
    stage.post.kept.lock().unwrap().silent_at = Some((SUBJECT, 25));
    office.act("me", "Announce a meeting", &format!("{}|registration={}", notice(3, 30, 18), day(1)));
    stage.until("the server falls silent", || stage.post.kept.lock().unwrap().silent_at.is_none());
    stage.network.kill("tsb");
    // Meanwhile somebody registers at another node, and so is not reminded.
    let mut prompt = people[9].clone();
    let form = prompt.signing_in(&stage.network.ledger().to_string());
    prompt.enter(&prompt.post("/sign-in", &form));
    does(&prompt, "meeting.register", "meeting=3|mode=remote");
    stage.network.run("tsb");
    let reminded = || stage.post.wait("Reminder: Registration ends for meeting 3", 148);
    reminded();
    stage.until("all is sent", || {
        fs::read_to_string(stage.network.home("tsb").office().join("mail")).unwrap().contains("\"entries\":[]")
    });
    let told = stage.post.wait(SUBJECT, 148);
    assert!(
        148 < told.len() && told.iter().map(|it| &it.id).collect::<BTreeSet<_>>().len() == 148,
        "what came twice has one id"
    );
    assert!(
        told.iter().all(|it| !["p100", "p101"].contains(&&it.to[..4]))
            && reminded().iter().all(|it| !["p009", "p101"].contains(&&it.to[..4]))
    );
    stage.runtime.block_on(stage.network.until_ready("tsb"));
    assert!(stage.must("doctor --home nodes/tsb").contains("its server answers"));
}
