//! A file that cannot be looked at is not taken for absent, as when its disk is not mounted.

use std::{fs, os::unix::fs::symlink};

use plenary_cli::exit::Exit;
use serde_json::Value;

use crate::{
    MEMBER, announce,
    desk::{Desk, june, serve},
    group,
};

/// What a command says while `name` is a link to nowhere; then it is put back.
fn without(desk: &Desk, name: &str, line: &str, exit: Exit) -> String {
    let (link, away) = (desk.path(name), desk.path("away"));
    fs::rename(&link, &away).unwrap();
    symlink(desk.path("disk"), &link).unwrap();
    let said = desk.fails(line, exit);
    fs::remove_file(&link).unwrap();
    fs::rename(away, &link).unwrap();
    said
}

/// The same, where the link must be named.
fn names_the_link(desk: &Desk, name: &str, line: &str, exit: Exit) {
    let said = without(desk, name, line, exit);
    let words = format!("{} is a link to {}, which", desk.path(name).display(), desk.path("disk").display());
    assert!(said.contains(&words) && said.contains("do: mount its disk"), "{said}");
}

#[test]
fn nothing_is_signed_while_the_trusted_ledgers_are_not_known() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    desk.must(&format!("anchor add own {}", memory.id()));
    desk.file(".config/plenary/config.toml", "");
    let line = format!("register 1 --mode remote --key {}", desk.key(MEMBER));
    for name in [".config/plenary/anchors/own", ".config/plenary/anchors", ".config/plenary/config.toml", ".config"] {
        names_the_link(&desk, name, &line, Exit::NotFound);
    }
    let anchors = desk.path(".config/plenary/anchors");
    fs::remove_dir_all(&anchors).unwrap();
    // Nobody can read a link to itself, not even root.
    symlink(&anchors, &anchors).unwrap();
    desk.fails(&line, Exit::Key);
    fs::remove_file(&anchors).unwrap();
    fs::write(&anchors, memory.id().to_string()).unwrap();
    assert!(desk.fails(&line, Exit::Usage).contains("plenary anchor add NAME FILE"));
    assert!(!desk.must("records list").data.contains("meeting.register"));
}

#[test]
fn no_other_key_signs_for_one_that_is_away() {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    fs::create_dir(desk.path(".ssh")).unwrap();
    fs::rename(desk.key(MEMBER), desk.path(".ssh/plenary_ed25519")).unwrap();
    fs::rename(desk.key("tsb"), desk.path(".ssh/id_ed25519")).unwrap();
    for name in [".ssh/plenary_ed25519", ".ssh"] {
        names_the_link(&desk, name, "register 1 --mode remote", Exit::Key);
    }
    names_the_link(&desk, ".ssh", "key list", Exit::NotFound);
    desk.must("register 1 --mode remote");
}

#[test]
fn who_has_a_key_that_cannot_be_read_is_not_told_to_make_a_new_one() {
    let desk = Desk::new(&serve(&group()), june);
    let (key, disk) = (desk.path(".ssh/plenary_ed25519"), desk.path("disk"));
    fs::create_dir_all(desk.path(".ssh/plenary-folder")).unwrap();
    for (target, words) in [(&disk, format!("out of reach at {}", disk.display())), (&key, "cannot be read".into())] {
        symlink(target, &key).unwrap();
        let listed = desk.must("key list");
        assert!(listed.data.contains(&words) && !listed.data.contains("plenary-folder"), "{}", listed.data);
        assert!(!listed.talk.contains("key new"), "{}", listed.talk);
        fs::remove_file(&key).unwrap();
    }
}

#[test]
fn a_replay_fails_while_the_head_that_was_seen_is_away() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let line = format!("verify ledger --anchor {}", memory.id());
    desk.must(&line);
    let kept = format!(".local/share/plenary/checkpoints/{}", memory.id().to_hex());
    names_the_link(&desk, &kept, &line, Exit::NotFound);
}

#[test]
fn a_receipt_of_which_a_part_cannot_be_read_gets_no_verdict_on_its_signers() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let listed: Value = serde_json::from_str(&desk.must("records list --json").data).unwrap();
    let receipt = desk.path("receipt");
    desk.must(&format!("receipt get {} --out {}", listed["items"][0]["id"].as_str().unwrap(), receipt.display()));
    let line = format!("verify receipt {} --anchor {}", receipt.display(), memory.id());
    desk.must(&line);
    assert!(without(&desk, "receipt/proof", &line, Exit::CannotTell).contains("proof is missing"));
    symlink("epochs", receipt.join("epochs")).unwrap();
    assert!(desk.fails(&line, Exit::Key).contains("epochs"));
}
