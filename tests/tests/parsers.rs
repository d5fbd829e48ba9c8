//! Our own parsers, fed with sound inputs that are changed a little: none panics, and whatever one accepts it reads the
//! same once it is written.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a failing test may panic")]

use std::{
    fmt::{Debug, Display},
    fs,
    path::Path,
};

use plenary_core::{
    Checkpoint, CosignerKey, Date, Digest, Dossier, Genesis, InclusionProof, LogKey, MemberKey, Moment, Name, Outcome,
    Policy, Receipt, Record, RecordEntry, RecordFile, Seal, Subject, add_checkpoint::AddCheckpoint, archive,
    commitment::Disclosure, json, record::line_of, tile::Tile,
};
use plenary_input::saved;
use plenary_procedure::{
    meeting::attendee::Listed,
    state::correction::FieldPath,
    values::{Country, Label, Number, Offset, Pid, Spelled, Title, text::PublicKey},
};
use plenary_tests::mutation::mutations;

const CASES: usize = 2_000;

const PROTOCOL: &str = include_str!("../../docs/protocol.md");

fn vector(name: &str) -> Vec<u8> {
    fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors").join(name)).unwrap()
}

fn part(name: &str) -> Vec<u8> {
    vector(&format!("receipts/honest-epoch-after-one-change/{name}"))
}

/// The line of JSON of this kind that the protocol shows.
fn shown(kind: &str) -> &'static [u8] {
    let is_it = |line: &&str| line.starts_with('{') && line.contains(&format!("\"kind\":\"{kind}\""));
    PROTOCOL.split_inclusive('\n').find(is_it).unwrap().as_bytes()
}

#[track_caller]
fn check<T: Debug + PartialEq>(sound: &[u8], read: impl Fn(&[u8]) -> Option<T>, write: impl Fn(&T) -> Vec<u8>) {
    assert!(read(sound).is_some(), "{} is not sound", sound.escape_ascii());
    for input in mutations(sound, CASES) {
        if let Some(value) = read(&input) {
            assert_eq!(read(&write(&value)), Some(value), "{}", input.escape_ascii());
        }
    }
}

#[track_caller]
fn check_text<T: Debug + Display + PartialEq>(sound: impl AsRef<[u8]>, read: impl Fn(&str) -> Option<T>) {
    check(sound.as_ref(), |bytes| read(str::from_utf8(bytes).ok()?), |value| value.to_string().into_bytes());
}

#[test]
fn values() {
    check_text("2017-10-17", Date::read);
    check_text("2017-10-17T07:30:00.250Z", Moment::read);
    check_text(Digest::of(b"").to_string(), Digest::read);
    check_text(plenary_tests::keys::key("a"), MemberKey::read);
    check_text("university-a", Name::read);
    check_text("fg-dlt/deliverable/D1.1", Subject::read);
    check_text("CH", Country::read);
    check_text("D1.1", Label::read);
    check_text("DLT-I-001", Number::read);
    check_text("-03:30", Offset::read);
    check_text("0a".repeat(16), Pid::read);
    check_text("Réunion 1", Title::read);
    check_text("decision.from", FieldPath::read);
    check_text(PublicKey::EXAMPLE, PublicKey::read);
    check_text(LogKey::EXAMPLE, LogKey::read);
    check_text(CosignerKey::EXAMPLE, CosignerKey::read);
    check_text("tile/1/x001/234.p/7", Tile::parse);
}

#[test]
fn lines_of_the_log() {
    let entry = part("entry");
    let RecordEntry { file, outcome } = RecordEntry::split(&entry).unwrap();
    check(line_of(file), |line| json::read_line(line, 65_535).ok(), |it| json::write_line(it).unwrap());
    check(line_of(file), |line| Record::from_line(line).ok(), |it| it.to_line().unwrap());
    check(file, |file| RecordFile::parse(file).ok(), |it| it.to_string().into_bytes());
    for input in mutations(file, CASES) {
        if let Ok(read) = RecordFile::parse(&input) {
            assert_eq!(Record::from_line(read.line()).as_ref(), Ok(read.record()), "{}", input.escape_ascii());
        }
    }
    check(outcome, |line| Outcome::from_line(line).ok(), |it| it.to_line().unwrap());
    check(&part("seal"), |line| Seal::from_line(line).ok(), |it| it.to_line().unwrap());
    check(&part("genesis"), |line| Genesis::from_line(line).ok(), |it| it.to_line().unwrap());
    check(shown("disclosure"), |line| Disclosure::read_line(line).ok()?.to_line().ok(), Clone::clone);
    check(shown("attendee"), |line| Listed::read_line(line).ok(), |it| it.to_line().unwrap());
}

#[test]
fn proofs() {
    let checkpoint = String::from_utf8(vector("dossiers/checkpoint")).unwrap();
    check_text(&checkpoint, |text| Checkpoint::parse(text).ok());
    check_text(format!("old 0\n\n{checkpoint}"), |text| AddCheckpoint::readings(text).ok()?.pop());
    check_text(part("proof"), |text| Receipt::parse(text).ok());
    check_text(part("seal.path"), |text| InclusionProof::parse(text).ok());
    check_text(Genesis::from_line(&part("genesis")).unwrap().policy, |text| Policy::parse(text).ok());
}

/// C2SP lets a client send signatures of unknown keys and kinds, in any order.
#[test]
fn a_witness_finds_the_signatures_that_it_knows_among_others() {
    let plain = format!("old 0\n\n{}", String::from_utf8(vector("dossiers/checkpoint")).unwrap());
    let (head, signatures) = plain.rsplit_once("\n\n").unwrap();
    let (log, cosignatures) = signatures.split_once('\n').unwrap();
    let unknown = format!("{} {}=", log.rsplit_once(' ').unwrap().0, "A".repeat(91));
    let crowded = format!("{head}\n\n\u{2014} other.example {}\n{cosignatures}{unknown}\n{log}\n", "A".repeat(9_000));
    let expected = AddCheckpoint::parse(&plain).unwrap();
    assert!(AddCheckpoint::readings(&crowded).unwrap().contains(&expected));
    let extended = AddCheckpoint::readings(&format!("{head}\nextension\n\n{signatures}")).unwrap();
    assert!(extended[0].checkpoint.cosignatures.is_empty(), "nobody has signed the head with that line");
}

/// An archive has one spelling, so it is written as it was read.
#[test]
fn archives() {
    for input in mutations(&vector("dossiers/editions.tar"), CASES) {
        assert!(archive::read(&input).ok().is_none_or(|files| archive::write(files).unwrap() == input));
        assert!(Dossier::read(&input).ok().is_none_or(|dossier| dossier.write().unwrap() == input));
    }
}

#[test]
fn saved_texts() {
    let wide: Vec<u8> = "\u{feff}Zoe\u{301}\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for sound in [&wide[..], b"name = 'Zo\xe9'\r\n", "name = 'Zoé'\n".as_bytes()] {
        check(sound, |bytes| saved::decode(bytes).ok(), |text| text.clone().into_bytes());
    }
}
