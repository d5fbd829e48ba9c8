//! Honest evidence after mail programs, file managers and people have handled it.

use std::{fs, path::Path, process::Command};

use plenary_cli::exit::Exit;
use plenary_core::archive;

use crate::{
    MEMBER, announce,
    desk::{Desk, june, late, serve},
    group,
};

/// A desk with a late contribution and its receipt; gives the file, with `_` for its blank, and the anchor.
fn desk() -> (Desk, String, String) {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    let desk = desk.at(late);
    let file = desk.file("use case.txt", "synthetic");
    let typed = file.replace(' ', "_");
    let said =
        desk.must(&format!("contribution submit {typed} --meeting 1 --title Paper --key {}", desk.key(MEMBER))).talk;
    assert!(said.ends_with(&format!("next: plenary verify '{file}'\n")), "{said}");
    (desk, typed, memory.id().to_string())
}

#[test]
fn an_anchor_is_taken_as_people_copy_it_and_not_from_the_receipt() {
    let (desk, file, anchor) = desk();
    desk.must(&format!("verify {file} --anchor {}", anchor[7..].to_uppercase()));
    assert!(desk.fails(&format!("verify {file} --anchor {}", &anchor[..70]), Exit::Usage).contains("63 characters"));
    let said = desk.fails(&format!("verify {file} --anchor {file}.receipt/genesis"), Exit::CannotTell);
    assert!(said.contains("proves nothing"), "{said}");
    desk.must(&format!("anchor add fg-dlt {}", &anchor[7..]));
    for clutter in [".DS_Store", "desktop.ini"] {
        desk.file(&format!(".config/plenary/anchors/{clutter}"), "\0");
    }
    desk.must(&format!("verify {file}"));
}

#[test]
fn what_happened_to_a_receipt_is_named() {
    let (desk, file, anchor) = desk();
    let (verify, folder) = (format!("verify {file} --anchor {anchor}"), desk.path("use case.txt.receipt"));
    assert!(desk.must(&verify).data.contains("; it broke R31, ToR 2.10"));
    let parts = ["entry", "genesis", "proof", "seal", "seal.path"]
        .map(|name| (name, fs::read_to_string(folder.join(name)).unwrap()));
    parts.iter().for_each(|(name, text)| fs::write(folder.join(name), text.replace('\n', "\r\n")).unwrap());
    assert!(desk.fails(&verify, Exit::CannotTell).contains("line ends"));

    fs::remove_dir_all(&folder).unwrap();
    let packed = archive::write(parts.iter().map(|(name, text)| (*name, text.as_bytes()))).unwrap();
    fs::write(folder.with_added_extension("tar"), packed).unwrap();
    desk.must(&verify);
    desk.must(&format!("verify {file}.receipt.tar --anchor {anchor}"));
}

#[test]
fn a_packed_dossier_is_called_so() {
    let (desk, _, anchor) = desk();
    let dossier = desk.path("meeting.tar").display().to_string();
    desk.must(&format!("meeting dossier 1 --out {dossier}"));
    assert!(Command::new("gzip").arg(&dossier).status().unwrap().success());
    for verb in ["verify", "verify dossier"] {
        let done = desk.type_in(&format!("{verb} {dossier}.gz --anchor {anchor}"));
        assert!(done.exit != Exit::Done && done.talk.contains("unpack it with gunzip"), "{done:?}");
    }
}

/// The program reads the files of a receipt itself, and so could differ from the verifier within it.
#[test]
fn the_program_ends_as_each_vector_of_receipts_expects() {
    let desk = Desk::new("http://localhost:1", june);
    let vectors = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors/receipts");
    for folder in fs::read_dir(vectors).unwrap().map(|entry| entry.unwrap().path()) {
        let [anchor, expected] = ["anchor", "expected"].map(|name| fs::read_to_string(folder.join(name)).unwrap());
        // The program takes the name of a genesis file as well, and says that there is none of this one.
        if anchor.starts_with(['$', 'S']) {
            continue;
        }
        let [receipt, file] = [folder.clone(), folder.join("file")].map(|path| path.display().to_string());
        let what =
            if folder.join("file").exists() { vec![&file, "--receipt", &receipt] } else { vec!["receipt", &receipt] };
        let words = [&["verify"], &what[..], &["--anchor", anchor.trim()]].concat();
        let done = desk.type_words(words.into_iter().map(str::to_owned).collect());
        assert_eq!(Some(done.exit.code().to_string().as_str()), expected.lines().nth(1), "{receipt}: {done:?}");
    }
}

#[test]
fn signers_are_written_for_an_old_openssh_as_well() {
    let (desk, _, anchor) = desk();
    let written = |flag: &str| desk.must(&format!("export signers --anchor {anchor}{flag}")).data;
    assert!(written("").contains("valid-after=\"20170520110000Z\""));
    assert!(written(" --old-openssh").contains("valid-after=\"20170520110000\""));
}
