//! Replays the vectors of `tests/vectors/rules`: what each edition of the rules says to records, bodies and blocks.
//!
//! A released edition never changes, neither its vectors nor what the rules say
//! to them: a ledger names the edition by which its records are judged. Each
//! file says at its top how it is read.
//!
//! A next edition begins as a folder with lines to which the rules have yet to say something:
//!
//! ```text
//! DRAFT=edition-3 cargo test --release -p plenary-procedure --test editions draft -- --ignored
//! ```

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]
#![allow(clippy::arithmetic_side_effects, reason = "a test may do so")]

mod blocks;
mod forms;
mod records;
mod text;

use std::{collections::BTreeSet, fs, path::PathBuf};

use plenary_core::hash::Digest;
use plenary_procedure::{record::RecordType, values::Edition};

use text::{Case, Text};

/// The files of the first edition, and their SHA-256; a later one has its digest in the program.
const FIRST: [(&str, &str); 4] = [
    ("edition-1/records.txt", "sha256:ca9eef619a03e7a4ab9902d9d92f9d209f2b486c2fc7f5f257ced9486237c116"),
    ("edition-1/forms.txt", "sha256:4b5085a573c1c0164292982847944fd55a1f606ce70b75f92105028fa1c32e98"),
    ("edition-1/blocks.txt", "sha256:d5d2975fe34d5c6e9d99a37419e072d43d9e8e45497b7978d4679200ee71e1d2"),
    ("edition-1/sequences.txt", "sha256:c54ef8c5a6c6ce2aac8c877404a7654f29953e73f7404ffb2cf8c2efcc434990"),
];

/// The most differences that are shown of one file.
const SHOWN_MAX: usize = 10;

type Say = fn(&Text) -> Vec<String>;

/// What the rules say to the lines of each file of an edition.
const FILES: [(&str, Say); 4] =
    [("records", records::say), ("forms", forms::say), ("blocks", blocks::say), ("sequences", blocks::say)];

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../tests/vectors/rules").join(name)
}

fn read(name: &str) -> Text {
    Text::parse(&fs::read_to_string(path(name)).unwrap_or_else(|error| panic!("{name}: {error}")))
}

fn folder(edition: Edition) -> String {
    format!("edition-{}", edition.number())
}

/// Replays a file of an edition, and compares what the rules say with what stands there.
fn replay(edition: Edition, at: usize) {
    let (file, say) = FILES[at];
    let text = read(&format!("{}/{file}.txt", folder(edition)));
    let said = say(&text);
    assert_eq!(text.cases.len(), said.len());
    let differs = |(case, said): &(&Case, &String)| case.expected != **said;
    let differences: Vec<_> = text.cases.iter().zip(&said).filter(differs).collect();
    let show = |(case, said): &(&Case, &String)| {
        let Case { line, title, given, expected } = case;
        format!("{file}.txt:{line}: {title}\n{given}\n---- expected\n{expected}---- found\n{said}")
    };
    let shown: Vec<String> = differences.iter().take(SHOWN_MAX).map(show).collect();
    assert!(shown.is_empty(), "{} cases differ, among them\n\n{}", differences.len(), shown.join("\n"));
}

#[test]
fn records_have_the_same_outcomes() {
    replay(Edition::One, 0);
}

#[test]
fn bodies_have_the_same_forms() {
    replay(Edition::One, 1);
}

#[test]
fn blocks_have_the_same_bytes() {
    replay(Edition::One, 2);
}

#[test]
fn random_sequences_have_the_same_bytes() {
    replay(Edition::One, 3);
}

#[test]
fn records_have_the_same_outcomes_in_edition_two() {
    replay(Edition::Two, 0);
}

#[test]
fn bodies_have_the_same_forms_in_edition_two() {
    replay(Edition::Two, 1);
}

/// Ledgers name an edition by this digest, and auditors find it in the manual.
#[test]
fn a_closed_edition_has_the_digest_of_its_vectors() {
    let manual = fs::read_to_string(path("../../../docs/protocol.md")).unwrap();
    for edition in Edition::ALL {
        let Some(digest) = edition.digest().filter(|digest| *digest != Edition::OPEN) else { continue };
        let files = fs::read_dir(path(&folder(edition))).unwrap().map(|entry| entry.unwrap().path());
        let line = |file: PathBuf| {
            let sum = Digest::of(&fs::read(&file).unwrap());
            format!("{}  {}\n", sum.to_hex(), file.file_name().unwrap().display())
        };
        let sums: String = files.collect::<BTreeSet<_>>().into_iter().map(line).collect();
        assert_eq!(Digest::of(sums.as_bytes()), digest, "{} has changed", folder(edition));
        assert!(manual.contains(&digest.to_string()), "docs/protocol.md lacks {digest}");
    }
}

/// Vectors that are changed or left out belong to another edition.
#[test]
fn a_released_edition_stays_as_it_is() {
    for (name, digest) in FIRST {
        assert_eq!(Digest::of(&fs::read(path(name)).unwrap()).to_string(), digest, "{name} has changed");
    }
}

/// A type comes with an edition that has vectors of it, once that is closed; what puts editions in force is judged alike by
/// all, and stands in `tests/rules/editions.txt`.
#[test]
fn every_type_is_accepted_in_its_edition() {
    for edition in Edition::ALL.into_iter().filter(|edition| edition.digest() != Some(Edition::OPEN)) {
        let text = read(&format!("{}/records.txt", folder(edition)));
        let (mut seen, mut judging) = (BTreeSet::new(), "1");
        for case in &text.cases {
            judging = case.given.strip_prefix("edition ").unwrap_or(judging);
            if judging == edition.number().to_string() && case.expected.starts_with("accepted") {
                seen.insert(records::type_of(&case.given));
            }
        }
        let missing: Vec<_> = RecordType::all()
            .filter(|record_type| record_type.about().since <= edition && *record_type != RecordType::RULES_ACTIVATE)
            .filter(|record_type| !seen.contains(record_type.as_str()))
            .collect();
        assert!(missing.is_empty(), "no vector of {} has {missing:?}", folder(edition));
    }
}

/// Writes what the rules say to the lines of an edition that is not released.
#[test]
#[ignore = "it writes files"]
fn a_draft_is_filled_in() {
    let edition = std::env::var("DRAFT").expect("DRAFT names a folder of tests/vectors/rules");
    let is_closed = |known: Edition| folder(known) == edition && known.digest() != Some(Edition::OPEN);
    assert!(!Edition::ALL.into_iter().any(is_closed), "{edition} is closed");
    for (file, say) in FILES {
        let name = format!("{edition}/{file}.txt");
        if path(&name).exists() {
            let text = read(&name);
            fs::write(path(&name), text.with(&say(&text))).unwrap();
        }
    }
}
