//! What is said before a record is signed, and after one was sent whose end is not known.

use std::{
    fs,
    io::{Read as _, Write as _},
    process::{Command, Stdio},
};

use plenary_cli::exit::Exit;
use plenary_node::shell::quoted;
use plenary_rpc::view::View as _;
use plenary_tests::ports;

use crate::{
    CHAIR, MEMBER, announce, deliverable,
    desk::{Desk, june, late, october, serve, ssh_keygen},
    group, november,
};

/// The command with which the member sends a contribution to the first meeting.
pub(crate) fn submit(desk: &Desk, title: &str) -> String {
    let (file, key) = (desk.file("paper.txt", "synthetic"), desk.key(MEMBER));
    format!("contribution submit {file} --meeting 1 --title {title} --key {key}")
}

/// Types a line at a terminal with a display, and answers the question that ends in `asked`; gives exit code and screen.
pub(crate) fn at_a_keyboard(desk: &Desk, line: &str, (asked, answer): (&str, &str)) -> (Option<i32>, String) {
    let line = format!("{} {line} --node {}", quoted(env!("CARGO_BIN_EXE_plenary")), desk.url());
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", &line, "/dev/null"]).env_clear();
    script.env("HOME", desk.path("")).env("PATH", std::env::var_os("PATH").unwrap()).env("DISPLAY", ":0");
    let mut running = script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let (mut keyboard, mut screen) = (running.stdin.take().unwrap(), Vec::new());
    for byte in std::io::BufReader::new(running.stdout.take().unwrap()).bytes() {
        screen.push(byte.unwrap());
        if screen.ends_with(asked.as_bytes()) {
            writeln!(keyboard, "{answer}").unwrap();
        }
    }
    (running.wait().unwrap().code(), String::from_utf8(screen).unwrap())
}

#[test]
fn a_dry_run_tells_what_the_rules_will_find() {
    let desk = Desk::new(&serve(&group()), june);
    let said = desk.must(&format!("{} --dry-run", submit(&desk, "Early"))).talk;
    assert!(said.contains("it would be REFUSED: fg-dlt/meeting/1 is not recorded"), "{said}");
    assert!(said.ends_with("next: the same, once that is put right\n"), "{said}");
    announce(&desk);
    let desk = desk.at(late);
    let said = desk.must(&format!("{} --dry-run", submit(&desk, "Late"))).talk;
    assert!(said.contains("broken  R31") && said.ends_with("next: the same without --dry-run\n"), "{said}");
}

#[test]
fn a_script_is_told_what_may_not_be_meant() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    let said = desk.must(&submit(&desk, "Visa,_passport_X1234567")).talk;
    assert!(said.contains("the field title seems to hold personal data") && !said.contains("X1234567"), "{said}");
    assert!(said.contains("in your name that it may be distributed"), "{said}");
    let line = format!("{} --acknowledge-copyright", submit(&desk, "Re\u{301}sume\u{301}"));
    assert!(!desk.must(&line).talk.contains("warn"));
    assert!(desk.must("contribution show DLT-I-002").data.contains("Résumé"));
    let said = desk.at(october).must(&line).talk;
    assert!(said.contains("as DLT-I-002; this would be a second one"), "{said}");
}

#[test]
fn a_slip_is_told_before_it_stands_for_ever() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    let line = format!("{} --conditions --dry-run", submit(&desk, "Pasted_Title_"));
    assert!(desk.must(&line).data.contains("\"title\":\"Pasted Title\""));
    for (language, is_told) in [("English", true), ("EN", true), ("en", false), ("fr", false)] {
        let said = desk.must(&format!("{line} --language {language}")).talk;
        assert_eq!(said.contains("another one than the group's"), is_told, "{said}");
    }
    assert!(!desk.must(&line).talk.contains("is empty"));
    desk.file("paper.txt", "");
    assert!(desk.must(&line).talk.contains("file 1 is empty"));
}

#[test]
fn an_objection_says_that_nothing_helps_only_if_it_is_told_to() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    deliverable(&memory);
    let desk = desk.at(november);
    desk.must(&format!("deliverable call D1.1 --key {}", desk.key(CHAIR)));
    let (reasons, key) = (desk.file("reasons.txt", "synthetic"), desk.key(MEMBER));
    let line = format!("deliverable object D1.1 --clause 6 --reasons {reasons} --key {key}");
    assert!(!desk.must(&format!("{line} --no-remedy --dry-run")).talk.contains("in your name"));
    let (code, screen) = at_a_keyboard(&desk, &line, ("[y/N] ", "n"));
    assert!(code == Some(Exit::Interrupted.code().into()) && screen.contains("no change would resolve"), "{screen}");
}

#[test]
fn a_person_is_asked_and_may_say_no() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    let before = memory.head().unwrap();
    for line in [submit(&desk, "Paper"), format!("{} --conditions", submit(&desk, "a@example.org"))] {
        let (_, screen) = at_a_keyboard(&desk, &line, ("[y/N] ", "n"));
        assert!(screen.contains("nothing was signed") && memory.head().unwrap() == before, "{screen}");
    }
    let (code, screen) = at_a_keyboard(&desk, &submit(&desk, "Paper"), ("[y/N] ", "y"));
    assert!(code == Some(0) && screen.contains("DLT-I-001"), "{screen}");
}

#[test]
fn a_passphrase_is_asked_for_at_the_terminal_although_there_is_a_display() {
    let desk = Desk::new(&serve(&group()), june);
    let (form, key) = (desk.file("form.toml", &desk.must("organization register --example").data), desk.key("tsb"));
    ssh_keygen(&["-p", "-P", "", "-N", "synthetic", "-f", &key]);
    let (code, screen) =
        at_a_keyboard(&desk, &format!("organization register {form} --key {key}"), ("passphrase", "synthetic"));
    assert_eq!(code, Some(0), "{screen}");
}

#[test]
fn another_key_is_refused_before_it_signs() {
    let desk = Desk::new(&serve(&group()), june);
    let form = desk.file("form.toml", &desk.must("organization register --example").data);
    let shown = desk.must(&format!("organization register {form} --dry-run --key {}", desk.key("tsb"))).data;
    let unsigned = format!("{}\r\n", shown.lines().next().unwrap());
    let file = desk.file("passed.record", &unsigned);
    let said = desk.fails(&format!("record sign {file} --key {}", desk.key(MEMBER)), Exit::Key);
    assert!(said.contains("never belonged to tsb") && fs::read_to_string(&file).unwrap() == unsigned, "{said}");
    desk.must(&format!("record sign {file} --key {}", desk.key("tsb")));
}

#[test]
fn a_clock_that_is_far_behind_is_named_as_the_cause() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    let desk = desk.at(october);
    desk.must(&submit(&desk, "Paper"));
    let desk = desk.at(june);
    let said = desk.fails(&submit(&desk, "Behind"), Exit::Refused);
    assert!(said.contains("do: set this machine's clock, which says 2017-06-07T09:30:00Z"), "{said}");
    assert!(said.contains("this has lapsed already"), "who passes a record on is told before signing: {said}");
}

/// The group's table has the summer of 2017 alone.
#[test]
fn a_day_that_the_ledger_will_miscount_is_told() {
    let desk = Desk::new(&serve(&group()), november);
    desk.file("document.pdf", "synthetic");
    let form = desk.must("liaison record --example").data.replace("2019-10-01T12:00:00Z", "2017-10-30T23:30:00+01:00");
    let form = desk.file("form.toml", &form);
    let said = desk.must(&format!("liaison record {form} --dry-run --key {}", desk.key("tsb"))).talk;
    assert!(said.contains("2017-10-30 23:30 +01:00 in Europe/Zurich will count as 2017-10-31"), "{said}");
    assert!(said.contains("plenary zone renew"), "{said}");
}

#[test]
fn a_record_whose_end_is_not_known_is_recorded_once() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    let line = submit(&desk, "Paper");
    desk.must(&line);
    let (head, folder) = (memory.head().unwrap(), desk.path("paper.txt.receipt"));
    let again = format!("record submit {}/record", folder.display());
    let gone = ports::free();
    let said = desk.fails(&format!("{again} --node http://{gone}"), Exit::Unreachable);
    assert!(said.contains("not known whether the record was recorded") && said.contains(&again), "{said}");
    fs::remove_file(folder.join("proof")).unwrap();
    desk.must(&again);
    fs::remove_file(folder.join("proof")).unwrap();
    let desk = desk.at(october);
    desk.must(&line);
    assert!(folder.join("proof").exists() && memory.head().unwrap() == head);
}

#[test]
fn who_had_registered_is_told_by_the_vault_or_not_at_all() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    desk.must(&format!("register 1 --mode remote --key {}", desk.key(MEMBER)));
    let list = desk.file("list.csv", "name,mode\nSYNTHETIC Zoé,remote\nAl Synthetic,on-site\n");
    let count =
        |out: &str| desk.must(&format!("participants count {list} --meeting 1 --out {}", desk.path(out).display()));
    let unknown = count("without");
    assert!(unknown.talk.contains("cannot be told") && !unknown.data.contains("\nwalk_ins"), "{unknown:?}");

    let (identity, here) = (desk.path("identity.toml"), desk.path(""));
    let commit = format!("vault commit {} --for-participant {MEMBER} --out {}", identity.display(), here.display());
    fs::write(&identity, b"name = 'Zo\xeb Synthetic'").unwrap();
    assert!(desk.fails(&commit, Exit::Usage).contains("Windows-1252"));
    fs::write(&identity, b"name = 'Zo\xe9 Synthetic'").unwrap();
    let form = desk.file("form.toml", &desk.must(&commit).data.replace("pid =", "participant ="));
    desk.must(&format!("participant rectify {form} --key {}", desk.key("tsb")));
    desk.must(&format!("vault import {}{MEMBER}.name.disclosure", here.display()));
    assert!(count("with").data.contains("\nwalk_ins = 1\n"));
}
