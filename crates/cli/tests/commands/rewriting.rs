//! What an auditor who comes back finds: the same history, an older one, or another.

use std::{fs, os::unix::fs::symlink, sync::Arc};

use plenary_cli::exit::Exit;
use plenary_core::{checkpoint::Checkpoint, signature::MemberKey};
use plenary_node::shell::quoted;
use plenary_tests::{
    keys::secret,
    node::{Mood, Node},
};
use serde_json::{Value, json};

use crate::{
    announce,
    desk::{Desk, june, serve},
    document, group,
};

/// Enrols one more participant, whom `group` does not have.
pub(crate) fn enrol(memory: &Node, pid: &str) {
    let key = MemberKey::of(&secret(pid)).to_string();
    memory.record(
        "participant.enroll",
        &[("secretariat", "tsb")],
        "2017-06-07T09:30:00Z",
        json!({ "pid": pid, "key": key, "country": "CH", "category": "non-member", "commitments": {},
            "privacy_notice": document("notice")["digest"] }),
    );
}

/// The group, with another record in the place of the one that `announce` makes.
pub(crate) fn rewritten() -> Arc<Node> {
    let memory = group();
    enrol(&memory, "0000000000000000000000000000000d");
    memory
}

/// A desk before a ledger that it trusts, with a meeting announced.
fn desk() -> (Desk, String) {
    let memory = group();
    let url = serve(&memory);
    let desk = Desk::new(&url, june);
    announce(&desk);
    desk.must(&format!("anchor add fg-dlt {}", memory.id()));
    (desk, url)
}

/// What was written down about a fork: two heads that differ.
fn evidence(desk: &Desk, said: &str) -> (Checkpoint, Checkpoint) {
    let folder = said.lines().find_map(|line| line.strip_prefix("written    ")?.split(':').next()).unwrap();
    let read =
        |name: &str| Checkpoint::parse(&fs::read_to_string(desk.path("").join(folder).join(name)).unwrap()).unwrap();
    (read("first"), read("second"))
}

#[test]
fn a_ledger_that_was_rewritten_is_found_by_whoever_comes_back() {
    let (desk, _) = desk();
    assert!(desk.must("anchor show fg-dlt").data.contains("none yet"));
    let first = desk.must("verify ledger");
    assert!(first.talk.contains("kept       the head of"), "{}", first.talk);
    assert!(desk.must("anchor show fg-dlt").data.contains("entries of ledger.example/fg-dlt"));
    assert!(desk.must("verify ledger").data.contains("began with"));
    let other = serve(&rewritten());
    let said = desk.fails(&format!("verify ledger --from {other}"), Exit::Contradiction);
    assert!(said.starts_with("NOT VERIFIED   validators have signed two logs"), "{said}");
    let (one, two) = evidence(&desk, &said);
    assert_eq!(one.head.size, two.head.size);
    assert_ne!(one.head.root, two.head.root);
    // A third story of that length does not take the place of the second, however often it is told.
    let third = group();
    enrol(&third, "0000000000000000000000000000000e");
    let line = format!("verify ledger --from {}", serve(&third));
    let told = [(); 2].map(|()| desk.fails(&line, Exit::Contradiction));
    assert_eq!(told[0], told[1]);
    assert_eq!(evidence(&desk, &said), (one, two));
    assert_ne!(evidence(&desk, &told[0]), evidence(&desk, &said));
    // What was found out does not take the place of what was seen.
    desk.must("verify ledger");
}

#[test]
fn a_fork_is_told_with_its_evidence_where_nothing_can_be_written() {
    let (desk, url) = desk();
    // A link that leads nowhere stops root as well.
    fs::remove_dir_all(desk.path(".local/share/plenary")).unwrap();
    symlink("nowhere", desk.path(".local/share/plenary")).unwrap();
    let other = serve(&rewritten());
    let said = desk.fails(&format!("verify node {url} {other} --quiet"), Exit::Contradiction);
    let head = |name: &str| {
        let (_, from) = said.split_once(&format!("--- {name}\n")).unwrap_or_else(|| panic!("{said}"));
        Checkpoint::parse(&from[..=from.find("\n---").unwrap()]).unwrap()
    };
    assert_ne!(head("first").head.root, head("second").head.root);
    assert!(said.starts_with("NOT VERIFIED") && said.contains("cannot be written ("), "{said}");
    let said = desk.fails("verify ledger", Exit::Conflict);
    assert!(said.contains("head cannot be kept") && said.contains("do: set XDG_DATA_HOME"), "{said}");
}

#[test]
fn damage_to_the_auditor_s_own_files_is_not_laid_at_the_ledger_s_door() {
    let (desk, url) = desk();
    desk.must("verify ledger");
    let kept = fs::read_dir(desk.path(".local/share/plenary/checkpoints")).unwrap().next().unwrap().unwrap().path();
    let sound = fs::read_to_string(&kept).unwrap();
    for damaged in [&sound.replacen("aurora", "cirrus", 1), &sound[..40]] {
        fs::write(&kept, damaged).unwrap();
        for command in ["verify ledger".to_owned(), format!("verify node {url}")] {
            let said = desk.fails(&command, Exit::NotEnoughValidators);
            assert!(said.contains(&format!("the head in {}, not the node's", quoted(&kept))), "{said}");
        }
    }
    assert!(desk.must("anchor show fg-dlt").data.contains("is damaged"));
    fs::write(desk.path(".config/plenary/anchors/fg-dlt"), "").unwrap();
    assert!(desk.fails("verify ledger", Exit::Usage).contains("do: move it out of that folder"));
    let given = desk.file("given", "");
    assert!(desk.fails(&format!("verify ledger --anchor {given}"), Exit::Usage).contains("do: give sha256:"));
}

#[test]
fn a_verdict_does_not_wait_for_the_node_s_word_on_itself() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    memory.feel(Mood::Unaware);
    let done = desk.must(&format!("verify ledger --anchor {}", memory.id()));
    assert!(done.data.contains("VERIFIED") && done.data.contains("does not say which it holds"), "{done:?}");
}

#[test]
fn a_log_that_is_shorter_than_it_was_is_not_taken_for_the_ledger() {
    let (desk, _) = desk();
    desk.must("verify ledger");
    let shorter = serve(&group());
    let said = desk.fails(&format!("verify ledger --from {shorter}"), Exit::CannotTell);
    assert!(said.contains("the node is behind"), "{said}");
    let said = desk.fails(&format!("verify node {shorter}"), Exit::CannotTell);
    assert!(said.contains("the node is behind"), "{said}");
}

/// A node can add blocks of its own to a log that validators signed, or hide what they have signed since.
#[test]
fn blocks_that_nobody_has_signed_are_not_verified() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    desk.must(&format!("anchor add fg-dlt {}", memory.id()));
    let verified = || {
        let said = desk.must("verify ledger").data;
        let block = said.lines().next().unwrap().rsplit_once(" block ").unwrap().1.parse::<u64>().unwrap();
        (block, said.contains("  unsigned      "))
    };
    memory.feel(Mood::Ahead);
    let (signed, is_told) = verified();
    assert!(is_told);
    let seen = |desk: &Desk| desk.must("anchor show fg-dlt").data;
    let before = seen(&desk);
    memory.feel(Mood::Well);
    assert_eq!(verified(), (signed + 1, false));
    let newest = seen(&desk);
    assert_ne!(newest, before);
    // What was seen once is looked for again, and stays.
    memory.feel(Mood::Ahead);
    assert_eq!(verified(), (signed + 1, false));
    assert_eq!(seen(&desk), newest);
}

#[test]
fn nodes_are_compared() {
    let (desk, url) = desk();
    let behind = serve(&group());
    let same = desk.must(&format!("verify node {url} {behind}")).data;
    assert!(same.starts_with("VERIFIED   2 heads are of one history"), "{same}");
    let other = serve(&rewritten());
    let said = desk.fails(&format!("verify node {url} {other}"), Exit::Contradiction);
    assert!(said.contains("both are signed by ledger.example/fg-dlt/aurora"), "{said}");
    evidence(&desk, &said);
    // Larger by one record, and still not of one history with the log that was seen.
    let larger = rewritten();
    enrol(&larger, "0000000000000000000000000000000e");
    let said = desk.fails(&format!("verify node {}", serve(&larger)), Exit::Contradiction);
    assert!(said.contains("nothing leads from the log of"), "{said}");
    let (one, two) = evidence(&desk, &said);
    assert!(one.head.size < two.head.size);
}

#[test]
fn of_several_nodes_the_one_at_fault_is_named() {
    let (desk, url) = desk();
    let (stranger, stuck) = (Node::honest_but(|genesis| genesis.notice = Some("Another.".to_owned())), group());
    stuck.feel(Mood::Stuck);
    for (node, words, next) in [(stranger, "the node is of another ledger", true), (stuck, "no quorum", false)] {
        let other = serve(&node);
        let said = desk.fails(&format!("verify node {url} {other} {url}"), Exit::CannotTell);
        assert!(said.contains(words) && said.contains(&format!("  about         {other}\n")), "{said}");
        assert_eq!(said.contains("next: plenary anchor add"), next, "{said}");
    }
}

#[test]
fn a_checkpoint_that_was_printed_holds_the_ledger_to_it() {
    let (desk, url) = desk();
    let group = group();
    let shown = desk.must(&format!("checkpoint show --node {}", serve(&group)));
    assert!(shown.talk.contains(&group.id().to_string()), "{}", shown.talk);
    let file = desk.file("head.checkpoint", &shown.data);
    assert!(desk.must(&format!("verify ledger --since {file}")).data.contains("head.checkpoint"));
    desk.must(&format!("verify node {url} --since {file}"));
    let forged = desk.file("forged.checkpoint", &shown.data.replacen("aurora", "cirrus", 1));
    let told = desk.fails(&format!("verify ledger --since {forged}"), Exit::NotEnoughValidators);
    assert!(told.contains("forged.checkpoint, not the node's"), "{told}");
    let empty = desk.file("empty.checkpoint", "");
    for command in [format!("verify node {url}"), "verify ledger".to_owned()] {
        let told = desk.fails(&format!("{command} --since {empty}"), Exit::NotEnoughValidators);
        assert!(told.contains("empty.checkpoint is no checkpoint"), "{told}");
        assert!(!desk.must(&format!("{command} --since {file}")).talk.contains("no checkpoint"));
    }
    desk.fails("verify ledger --since nowhere", Exit::NotFound);
}

#[test]
fn a_head_that_nobody_signed_is_none() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let shown = desk.fails("checkpoint show", Exit::CannotTell);
    assert!(shown.contains("next: plenary anchor add"), "{shown}");
    desk.must(&format!("anchor add fg-dlt {}", memory.id()));
    memory.feel(Mood::Stuck);
    desk.fails("checkpoint show", Exit::CannotTell);
}

#[test]
fn trust_is_given_once_and_by_name() {
    let (desk, _) = desk();
    let list: Value = serde_json::from_str(&desk.must("anchor list --json").data).unwrap();
    let anchor = list[0]["anchor"].as_str().unwrap();
    desk.must(&format!("anchor add fg-dlt {anchor}"));
    let other = format!("sha256:{}", "0".repeat(64));
    desk.fails(&format!("anchor add fg-dlt {other}"), Exit::Conflict);
    desk.fails("anchor add fg-dlt nowhere", Exit::NotFound);
    desk.fails(&format!("anchor add ../up {other}"), Exit::Usage);
    desk.fails("anchor show nobody", Exit::NotFound);
    desk.must(&format!("anchor add other {other}"));
    assert_eq!(desk.must("anchor list").data.lines().count(), 2);
    desk.must("anchor remove other");
    desk.fails("anchor remove other", Exit::NotFound);
    assert_eq!(desk.must("anchor list").data.lines().count(), 1);
}
