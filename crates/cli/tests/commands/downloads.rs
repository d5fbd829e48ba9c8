//! Documents that are fetched after an interruption, or twice at once.

use std::{
    fs,
    io::{BufRead as _, BufReader, Write as _},
    net::TcpListener,
    thread,
};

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
fn only_what_is_missing_of_a_document_is_fetched() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let desk = Desk::new(&format!("http://{}", listener.local_addr().unwrap()), june);
    // It answers once, and has only the document's end.
    let node = thread::spawn(move || {
        let (mut line, _) = listener.accept().unwrap();
        let request: Vec<_> =
            BufReader::new(&line).lines().map(Result::unwrap).take_while(|it| !it.is_empty()).collect();
        line.write_all(b"HTTP/1.1 206 \r\ncontent-range: bytes 3-8/9\r\ncontent-length: 6\r\n\r\nthetic").unwrap();
        request
    });
    desk.file("copy.txt.partial", "syn");
    desk.must(&format!("document get {} --out {}", Digest::of(b"synthetic"), desk.path("copy.txt").display()));
    assert_eq!(fs::read_to_string(desk.path("copy.txt")).unwrap(), "synthetic");
    assert!(node.join().unwrap().contains(&"range: bytes=3-".to_owned()));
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
