//! Documents that are fetched after an interruption, or twice at once.

use std::fs;

use plenary_cli::exit::Exit;
use plenary_core::Digest;

use crate::{
    MEMBER, announce,
    desk::{Desk, june, serve},
    group,
    review::submit,
};

/// A desk before a node that holds the text `synthetic`, and the command that fetches it into `copy.txt`.
fn before_a_document() -> (Desk, String) {
    let desk = Desk::new(&serve(&group()), june);
    announce(&desk);
    desk.must(&submit(&desk, "Paper"));
    let (digest, copy, key) = (Digest::of(b"synthetic"), desk.path("copy.txt"), desk.key(MEMBER));
    (desk, format!("document get {digest} --out {} --key {key}", copy.display()))
}

#[test]
fn a_document_comes_whole_whatever_an_interrupted_attempt_has_left() {
    let (desk, get) = before_a_document();
    for left in ["", "syn", "synthetic", "other", "a longer revision"] {
        desk.file("copy.txt.partial", left);
        desk.must(&get);
        assert_eq!(fs::read_to_string(desk.path("copy.txt")).unwrap(), "synthetic", "{left}");
        fs::remove_file(desk.path("copy.txt")).unwrap();
    }
}

#[test]
fn a_document_is_fetched_by_one_command_at_a_time() {
    let (desk, get) = before_a_document();
    let other = fs::File::open(desk.file("copy.txt.partial", "syn")).unwrap();
    other.lock().unwrap();
    let said = desk.fails(&get, Exit::Conflict);
    assert!(said.contains("another command is fetching"), "{said}");
    assert_eq!(fs::read_to_string(desk.path("copy.txt.partial")).unwrap(), "syn");
}
