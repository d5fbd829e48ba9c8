//! What is exported is read by what others wrote.

use std::{
    collections::BTreeSet,
    fs,
    io::{Read as _, Write as _},
    net::TcpStream,
    path::{Path, PathBuf},
};

use plenary_cli::exit::Exit;
use plenary_core::{hash::Digest, signature::MemberKey};
use plenary_procedure::state::Visibility;
use plenary_tests::{
    keys::secret,
    node::{Mood, Node},
    records::registration,
};
use serde_json::{Value, json};
use tlog_tiles::{HashReader as _, Tile, TileHashReader, TileReader};

use crate::{
    MEMBER, announce, deliverable,
    desk::{Desk, june, october, serve, serve_to},
    document, group,
};

/// Where the files of a log are.
enum Place {
    /// In a folder.
    Folder(PathBuf),
    /// With a node, at this address.
    Node(String),
}

impl Place {
    fn read(&self, path: &str) -> Vec<u8> {
        match self {
            Self::Folder(folder) => fs::read(folder.join(path)).unwrap_or_else(|error| panic!("{path}: {error}")),
            Self::Node(address) => {
                let mut stream = TcpStream::connect(address).unwrap();
                write!(stream, "GET /{path} HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n").unwrap();
                let mut answer = Vec::new();
                stream.read_to_end(&mut answer).unwrap();
                let end = answer.windows(4).position(|bytes| bytes == b"\r\n\r\n").unwrap();
                assert!(answer.starts_with(b"HTTP/1.1 200"), "{path}: {}", String::from_utf8_lossy(&answer[..end]));
                answer.split_off(end).split_off(4)
            }
        }
    }
}

/// The reader that others wrote.
impl TileReader for Place {
    fn height(&self) -> u8 {
        8
    }

    fn read_tiles(&self, tiles: &[Tile]) -> Result<Vec<Vec<u8>>, tlog_tiles::Error> {
        let read = |tile: &Tile| {
            // The reader's paths name the height of a tile, which the specification has fixed.
            Self::read(self, &tile.path().replacen("tile/8/", "tile/", 1))
        };
        Ok(tiles.iter().map(read).collect())
    }

    fn save_tiles(&self, _tiles: &[Tile], _data: &[Vec<u8>]) {}
}

/// The entries of the bundles in their order.
fn entries(place: &Place, size: u64) -> Vec<Vec<u8>> {
    let paths = plenary_core::tile::Tile::all(size).map(|tile| tile.to_string());
    let bytes: Vec<u8> =
        paths.filter(|path| path.starts_with("tile/entries/")).flat_map(|path| place.read(&path)).collect();
    let (mut rest, mut entries) = (bytes.as_slice(), Vec::new());
    while let [high, low, tail @ ..] = rest {
        let (entry, tail) = tail.split_at(usize::from(u16::from_be_bytes([*high, *low])));
        entries.push(entry.to_vec());
        rest = tail;
    }
    entries
}

#[test]
fn another_program_reads_the_tiles_and_finds_every_entry() {
    let memory = group();
    // More than a full tile.
    for number in 0..150 {
        let pid = format!("{number:032x}");
        let key = MemberKey::of(&secret(&pid)).to_string();
        let body = json!({ "pid": pid, "key": key, "country": "CH", "category": "non-member", "commitments": {},
            "privacy_notice": document("notice")["digest"] });
        if number > 12 {
            memory.record("participant.enroll", &[("secretariat", "tsb")], "2017-06-01T11:00:00Z", body);
        }
    }
    let url = serve(&memory);
    let desk = Desk::new(&url, june);
    let folder = desk.path("log");
    let said = desk.must(&format!("export tiles {} --anchor {}", folder.display(), memory.id())).data;
    assert!(said.contains("entries in"), "{said}");
    for place in [Place::Folder(folder), Place::Node(url.trim_start_matches("http://").to_owned())] {
        check(&place);
    }
}

/// Cloudflare's reader finds each entry in the tiles, under the checkpoint beside them.
fn check(place: &Place) {
    let checkpoint = String::from_utf8(place.read("checkpoint")).unwrap();
    let head = tlog_tiles::Checkpoint::from_reader(&mut checkpoint.as_bytes(), false).unwrap();
    let (size, root) = (head.size(), *head.hash());
    assert!(size > 256);
    let reader = TileHashReader::new(size, root, place);
    assert_eq!(tlog_tiles::tree_hash(size, &reader).unwrap(), root);
    let entries = entries(place, size);
    assert_eq!(u64::try_from(entries.len()).unwrap(), size);
    for (index, entry) in (0..).zip(&entries) {
        let hash = reader.read_hashes(&[tlog_tiles::stored_hash_index(0, index)]).unwrap()[0];
        assert_eq!(hash, tlog_tiles::record_hash(entry), "{index}");
        let proof = tlog_tiles::prove_record(size, index, &reader).unwrap();
        tlog_tiles::check_record(&proof, size, root, index, hash).unwrap();
    }
}

#[test]
fn records_are_exported_as_they_were_signed() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let lines = desk.must(&format!("export records --anchor {}", memory.id())).data;
    assert_eq!(lines.lines().count(), 5, "{lines}");
    for line in lines.lines() {
        let line: Value = serde_json::from_str(line).unwrap();
        let signed = format!("{}\n", line["record"]);
        assert_eq!(line["id"], Digest::of(signed.as_bytes()).to_string(), "{signed}");
        let shown: Value =
            serde_json::from_str(&desk.must(&format!("records show {} --json", line["index"])).data).unwrap();
        assert_eq!((&shown["id"], &shown["height"]), (&line["id"], &line["outcome"]["height"]));
    }
}

/// The files in a folder, by the ways to them from `top`.
fn files(top: &Path, folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let found = entries.flat_map(|path| if path.is_dir() { files(top, &path) } else { vec![path] });
    found.map(|path| path.trim_prefix(top).to_path_buf()).collect()
}

#[test]
fn pages_lead_to_each_other_without_a_node() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    deliverable(&memory);
    let folder = desk.path("site");
    let said = desk.must(&format!("export pages {}", folder.display()));
    assert!(said.data.contains("pages and their files"), "{said:?}");
    let files = files(&folder, &folder);
    let has = |path: &str| files.iter().any(|file| file == Path::new(path));
    for page in
        ["index.html", "meetings/1.html", "deliverables/D1.1.html", "rules/R31.html", "verify.html", "assets/style.css"]
    {
        assert!(has(page), "{page}: {files:?}");
    }
    assert!(files.iter().any(|file| file.starts_with("records") && file.ends_with("receipt.tar")), "{files:?}");
    for file in
        files.iter().filter(|file| file.extension().is_some_and(|it| it == "html") && !file.starts_with("verify.html"))
    {
        let page = fs::read_to_string(folder.join(file)).unwrap();
        assert!(!page.contains("<script") && !page.contains("<form"), "{}", file.display());
        for part in [" href=\"", " src=\""].iter().flat_map(|name| page.split(name).skip(1)) {
            let target = part.split(['"', '#']).next().unwrap();
            let is_there = target.is_empty() || folder.join(file).parent().unwrap().join(target).is_file();
            assert!(is_there, "{} leads to {target}", file.display());
        }
    }
    let closed = Desk::new(&serve_to(&memory, Visibility::Members), june);
    let told = closed.fails(&format!("export pages {}", closed.path("site").display()), Exit::NotFound);
    assert!(told.contains("does not show / to everybody"), "{told}");
}

#[test]
fn a_copy_over_an_earlier_one_is_as_a_new_one() {
    let memory = Node::with(55);
    let desk = Desk::new(&serve(&memory), june);
    let copy = |name: &str| {
        let folder = desk.path(name);
        desk.must(&format!("export pages {}", folder.display()));
        BTreeSet::from_iter(files(&folder, &folder))
    };
    let earlier = copy("site");
    desk.file("site/own.html", "SYNTHETIC");
    memory.take(&registration(memory.id(), "another"));
    let mut new = copy("new");
    assert!(!earlier.is_subset(&new), "no list has other parts: {earlier:?}");
    new.insert("own.html".into());
    assert_eq!(Vec::from_iter(copy("site").symmetric_difference(&new)), Vec::<&PathBuf>::new());
}

#[test]
fn a_document_that_is_withdrawn_leaves_the_pages() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    announce(&desk);
    let desk = desk.at(october);
    let key = desk.key(MEMBER);
    let file = desk.file("usecase.txt", "number portability");
    desk.must(&format!("contribution submit {file} --meeting 1 --title Use_case --key {key}"));
    let documents = desk.path("site").join("documents");
    fs::create_dir_all(&documents).unwrap();
    // The first is for members; of the other, which the node does not know, this may be the last copy.
    let places = ["number portability", "unknown"].map(|text| documents.join(Digest::of(text.as_bytes()).to_hex()));
    places.iter().for_each(|place| fs::write(place, "").unwrap());
    desk.must(&format!("export pages {}", desk.path("site").display()));
    assert_eq!(places.map(|place| place.exists()), [false, true]);
}

#[test]
fn a_ledger_that_does_not_follow_from_its_records_is_not_exported() {
    let memory = group();
    let desk = Desk::new(&serve(&memory), june);
    let folder = desk.path("log");
    desk.fails(&format!("export tiles {} --anchor none", folder.display()), Exit::CannotTell);
    memory.feel(Mood::Lying);
    desk.fails(&format!("export tiles {} --anchor {}", folder.display(), memory.id()), Exit::Contradiction);
    assert!(!folder.exists());
}
