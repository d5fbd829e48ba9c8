//! Which receipt lies beside a file, and what becomes of the one that was there.

use std::fs;

use plenary_cli::exit::Exit;
use plenary_tests::node::{Mood, Node};

use crate::{
    announce,
    desk::{Desk, Done, june, serve},
    group, group_on,
    review::submit,
    rewriting::{enrol, rewritten},
};

/// Where a command says that it has kept an earlier receipt or dossier.
fn kept(done: &Done) -> Option<&str> {
    done.talk.lines().find_map(|line| Some(line.strip_prefix("kept ")?.split_once(" that was there as ")?.1))
}

#[test]
fn a_refused_attempt_does_not_hide_a_file_s_receipt() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    let line = submit(&desk, "Paper");
    desk.fails(&line.replace("--meeting 1", "--meeting 9"), Exit::Refused);
    let file = desk.path("paper.txt").display().to_string();
    desk.must(&line.replace(&file, &desk.file("copy.txt", "synthetic")));
    desk.must(&format!("receipt get {file}"));
    assert!(desk.must(&format!("receipt show {file}")).data.contains("DLT-I-001"));
}

#[test]
fn an_edited_file_gets_the_receipt_of_what_it_is_now() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    let line = submit(&desk, "Paper");
    desk.must(&line);
    let file = desk.path("paper.txt").display().to_string();
    let (get, show) = (format!("receipt get {file}"), format!("receipt show {file}"));
    assert!(!desk.must(&get).talk.contains("does not name"));
    desk.file("paper.txt", "synthetic, and edited");
    let said = desk.must(&get).talk;
    assert!(said.contains(&format!("does not name {file} as it is now")), "{said}");
    assert!(desk.must(&show).data.contains("DLT-I-001"));
    desk.must(&line.replace(&file, &desk.file("copy.txt", "synthetic, and edited")).replace("Paper", "Edited"));
    assert!(!desk.must(&get).talk.contains("does not name"));
    assert!(desk.must(&show).data.contains("DLT-I-002"));
    let form = desk.file("paper.toml", "title = \"Edited\"");
    fs::rename(format!("{file}.receipt"), format!("{form}.receipt")).unwrap();
    assert!(!desk.must(&format!("receipt get {form}")).talk.contains("does not name"), "a form is no document");
}

#[test]
fn the_receipt_of_a_file_s_earlier_version_is_kept() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    let line = submit(&desk, "Paper");
    assert_eq!(kept(&desk.must(&line)), None);
    let (first, file) = (desk.file("first.txt", "synthetic"), desk.file("paper.txt", "synthetic, and edited"));
    let second = desk.must(&line.replace("Paper", "Edited"));
    desk.must(&format!("anchor add fg-dlt {}", memory.id()));
    desk.must(&format!("verify {file}"));
    let earlier = format!("verify {first} --receipt {}", kept(&second).unwrap());
    desk.must(&earlier);
    let said = desk.fails(&format!("verify {first} --receipt {file}.receipt"), Exit::ContentDiffers);
    assert!(said.contains(&earlier), "{said}");
    let never = desk.file("never.txt", "never submitted");
    let said = desk.fails(&format!("verify {never} --receipt {file}.receipt"), Exit::ContentDiffers);
    assert!(!said.contains("/earlier/"), "{said}");
    // Back at the first version, the folder stays with that one.
    desk.file("paper.txt", "synthetic");
    desk.must(&format!("receipt get {file}"));
    desk.must(&format!("receipt get {file}.receipt"));
    desk.must(&format!("verify {file}"));
    desk.fails(&format!("receipt get {file} --out {first}"), Exit::Conflict);
}

#[test]
fn a_receipt_outlives_the_rewriting_of_its_ledger() {
    let (memory, other) = (group(), Desk::new(&serve(&rewritten()), june));
    let desk = Desk::new(&serve(&memory), june);
    for (desk, title) in [(&desk, "Paper"), (&other, "Rewritten")] {
        announce(desk);
        desk.must(&submit(desk, title));
    }
    let file = desk.path("paper.txt").display().to_string();
    let got = other.must(&format!("receipt get {file}"));
    let earlier = kept(&got).unwrap();
    assert!(desk.must(&format!("receipt show {earlier}")).data.contains("Paper"));
    desk.must(&format!("verify {file} --receipt {earlier} --anchor {}", memory.id()));
}

#[test]
fn a_receipt_that_is_renewed_or_repaired_leaves_no_copy() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    desk.must(&submit(&desk, "Paper"));
    enrol(&memory, "0000000000000000000000000000000d");
    let file = desk.path("paper.txt").display().to_string();
    assert_eq!(kept(&desk.must(&format!("receipt get {file}"))), None);
    let entry = fs::read_to_string(desk.path("paper.txt.receipt/entry")).unwrap();
    desk.file("paper.txt.receipt/entry", &entry.replace("DLT-I-001", "DLT-I-007"));
    assert_eq!(kept(&desk.must(&format!("receipt get {file}"))), None);
    desk.must(&format!("verify {file} --anchor {}", memory.id()));
}

#[test]
fn a_false_receipt_is_not_written() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let folder = desk.path("second").display().to_string();
    desk.must(&format!("receipt get 2 --out {folder}"));
    memory.feel(Mood::Lying);
    let said = desk.fails(&format!("receipt get {folder}"), Exit::NotInLedger);
    assert!(said.contains("the node's receipt is NOT VERIFIED"), "{said}");
    desk.must(&format!("verify receipt {folder} --anchor {}", memory.id()));
}

#[test]
fn true_evidence_of_something_else_is_not_taken() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    memory.feel(Mood::Confused);
    let said = desk.fails(&submit(&desk, "Paper"), Exit::ContentDiffers);
    assert!(said.contains("the receipt of sha256:") && !desk.path("paper.txt.receipt/entry").exists(), "{said}");
    let out = desk.path("meeting.tar");
    let said = desk.fails(&format!("meeting dossier 1 --out {}", out.display()), Exit::ContentDiffers);
    assert!(said.contains("that of organization/tsb came") && !out.exists(), "{said}");
}

#[test]
fn a_number_or_a_place_gets_no_other_record_s_receipt() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    desk.must(&submit(&desk, "Paper"));
    let out = desk.path("wanted");
    for (what, claim) in [("DLT-I-001", "is about fg-dlt/contribution/DLT-I-001\n"), ("3", "is entry 3\n")] {
        memory.feel(Mood::Mistaken);
        let said = desk.fails(&format!("receipt get {what} --out {}", out.display()), Exit::ContentDiffers);
        assert!(said.contains(claim) && !out.exists(), "{said}");
    }
    memory.feel(Mood::Well);
    desk.must(&format!("receipt get DLT-I-001 --out {}", out.display()));
}

#[test]
fn what_a_node_says_of_a_submission_is_held_against_its_receipt() {
    //    the ledger has, the node tells, what the person reads
    check("DLT-I-001", "DLT-I-007", "by its receipt, it has the number DLT-I-001");
    check("\"height\":", "\"height\":9", "is in block 9");
    check("\"time\":\"20", "\"time\":\"21", "is of 21");
    check("\"result\":\"met\"", "\"result\":\"noted\"", "has the findings above");
    fn check(what: &'static str, with: &'static str, read: &str) {
        let memory = group();
        let desk = Desk::new(&serve(&memory), june);
        announce(&desk);
        memory.feel(Mood::Misquoting(what, with));
        let said = desk.fails(&submit(&desk, "Paper"), Exit::ContentDiffers);
        assert!(said.contains(read) && said.contains("the record is final"), "{said}");
        desk.must(&format!("verify {} --anchor {}", desk.path("paper.txt").display(), memory.id()));
    }
}

/// Two ledgers that agree on their first entries, among them those about the secretariat.
fn forked() -> (Desk, String) {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    desk.must(&format!("anchor add fg-dlt {}", memory.id()));
    let longer = rewritten();
    enrol(&longer, "0000000000000000000000000000000e");
    (desk, serve(&longer))
}

#[test]
fn what_was_signed_before_a_rewriting_is_kept_although_it_came_after_the_entry() {
    for (fetch, out) in [("receipt get 2", "second"), ("dossier get organization/tsb", "tsb.tar")] {
        let (desk, other) = forked();
        let fetch = format!("{fetch} --out {}", desk.path(out).display());
        desk.must(&fetch);
        let said = desk.must(&format!("{fetch} --node {other}")).talk;
        let check = said.lines().find_map(|line| Some(line.split_once("or worse: plenary ")?.1)).expect(&said);
        let found = desk.fails(&format!("{check} --node {other}"), Exit::Contradiction);
        assert!(found.contains("validators have signed two histories"), "{found}");
    }
}

#[test]
fn a_dossier_that_is_renewed_leaves_no_copy() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let fetch = format!("dossier get organization/tsb --out {}", desk.path("tsb.tar").display());
    desk.must(&fetch);
    announce(&desk);
    let said = desk.must(&fetch).talk;
    assert!(!said.contains("kept "), "{said}");
}

#[test]
fn a_dossier_that_cannot_be_read_is_kept_and_accuses_nobody() {
    let desk = Desk::new(&serve(&group()), june);
    let file = desk.path("tsb.tar");
    let fetch = format!("dossier get organization/tsb --out {}", file.display());
    desk.must(&fetch);
    let whole = fs::read(&file).unwrap();
    let half = &whole[..whole.len() / 2];
    fs::write(&file, half).unwrap();
    let done = desk.must(&fetch);
    assert_eq!((fs::read(kept(&done).unwrap()).unwrap().as_slice(), &fs::read(&file).unwrap()), (half, &whole));
    assert!(!done.talk.contains("warn"), "{}", done.talk);
}

#[test]
fn evidence_of_another_ledger_is_kept_and_accuses_nobody() {
    for (fetch, out) in [("receipt get 2", "second"), ("dossier get organization/tsb", "tsb.tar")] {
        let desk = Desk::new(&serve(&group()), june);
        let fetch = format!("{fetch} --out {}", desk.path(out).display());
        desk.must(&fetch);
        let other = group_on(Node::honest_but(|genesis| genesis.grace_s = 601));
        let done = Desk::new(&serve(&other), june).must(&fetch);
        assert!(kept(&done).is_some() && !done.talk.contains("warn"), "{}", done.talk);
    }
}

#[test]
fn a_submission_is_completed_although_its_output_finds_no_room() {
    for flags in ["", " --json"] {
        let memory = group();
        let desk = Desk::new(&serve(&memory), june);
        announce(&desk);
        let words = (submit(&desk, "Paper") + flags).split(' ').map(str::to_owned).collect();
        let (exit, said) = desk.type_before(words, &mut [0_u8; 0].as_mut_slice());
        assert!(exit == Exit::Unexpected && said.contains("the output could not be written"), "{said}");
        let file = desk.path("paper.txt").display().to_string();
        desk.must(&format!("verify {file} --anchor {}", memory.id()));
    }
}
