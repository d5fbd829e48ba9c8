//! Documents come in, are cut off, gone on with, read, damaged and destroyed.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, reason = "a failing test may panic")]

use std::{
    assert_matches,
    collections::BTreeMap,
    fs,
    path::Path,
    sync::{Arc, Barrier},
    thread,
    time::{Duration, SystemTime},
};

use plenary_core::hash::Digest;
use plenary_shelf::{Condition, Limits, Shelf, ShelfError, take_stock};

const LIMITS: Limits = Limits { document: 1_000, quota: 2_000, reserve: 0 };

fn open(folder: &Path) -> Arc<Shelf> {
    Arc::new(Shelf::open(folder, LIMITS).unwrap())
}

fn put(shelf: &Arc<Shelf>, text: &[u8]) -> Digest {
    let digest = Digest::of(text);
    let mut arrival = shelf.arrive(&digest, u64::try_from(text.len()).unwrap(), 0).unwrap();
    arrival.write(text).unwrap();
    arrival.finish().unwrap();
    digest
}

fn read(shelf: &Arc<Shelf>, digest: &Digest) -> Option<Vec<u8>> {
    shelf.read(digest, 0, 1_000).unwrap()
}

#[test]
fn what_is_not_here_is_told_without_the_disk() {
    let folder = tempfile::tempdir().unwrap();
    let (shelf, digest) = (open(folder.path()), Digest::of(b"a use case"));
    assert!(!shelf.may_hold(&digest));
    put(&shelf, b"a use case");
    for shelf in [shelf, open(folder.path())] {
        assert!(shelf.may_hold(&digest) && !shelf.may_hold(&Digest::of(b"another")));
    }
}

#[test]
fn what_is_put_here_by_hand_counts_once_it_was_found() {
    let folder = tempfile::tempdir().unwrap();
    let (shelf, digest) = (open(folder.path()), Digest::of(b"a use case"));
    assert_eq!((shelf.size(&digest), shelf.may_hold(&digest)), (None, false));
    put(&open(folder.path()), b"a use case");
    assert_eq!((shelf.size(&digest), shelf.may_hold(&digest)), (Some(10), true));
}

#[test]
fn a_document_is_read_as_it_came_in() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = put(&shelf, b"a use case");
    assert_eq!(read(&shelf, &digest).unwrap(), b"a use case");
    assert_eq!(shelf.read(&digest, 2, 3).unwrap().unwrap(), b"use");
    assert_eq!(shelf.read(&digest, 99, 3).unwrap().unwrap(), b"");
    assert_eq!((shelf.size(&digest), shelf.bytes()), (Some(10), 10));
    // Once more is as good as once.
    put(&shelf, b"a use case");
    assert_eq!(shelf.bytes(), 10);
    assert_eq!(read(&shelf, &Digest::of(b"another")), None);
    let kept = open(folder.path()).kept().unwrap();
    assert_eq!(kept.iter().map(|kept| (kept.digest, kept.bytes)).collect::<Vec<_>>(), [(digest, 10)]);
}

#[test]
fn what_was_cut_off_is_gone_on_with_also_after_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = Digest::of(b"one two");
    let mut arrival = shelf.arrive(&digest, 7, 0).unwrap();
    arrival.write(b"one ").unwrap();
    assert_eq!((shelf.begun(&digest), arrival.bytes()), (0, 4));
    // A node that is killed drops nothing.
    std::mem::forget(arrival);
    let shelf = open(folder.path());
    assert_eq!((shelf.begun(&digest), shelf.size(&digest), shelf.bytes()), (4, None, 4));
    assert_matches!(shelf.arrive(&digest, 7, 3), Err(ShelfError::Gap { begun: 4 }));
    let mut arrival = shelf.arrive(&digest, 7, 4).unwrap();
    // Whoever goes on does so alone, and whoever begins anew is not disturbed.
    assert_matches!(shelf.arrive(&digest, 7, 4), Err(ShelfError::Gap { begun: 0 }));
    drop(shelf.arrive(&digest, 7, 0).unwrap());
    arrival.write(b"two").unwrap();
    arrival.finish().unwrap();
    assert_eq!(read(&shelf, &digest).unwrap(), b"one two");
    assert_eq!((shelf.begun(&digest), shelf.bytes()), (0, 7));
}

#[test]
fn wrong_bytes_leave_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = Digest::of(b"right");
    let mut arrival = shelf.arrive(&digest, 5, 0).unwrap();
    arrival.write(b"wrong").unwrap();
    let found = Digest::of(b"wrong");
    assert_matches!(arrival.finish(), Err(ShelfError::Differs { found: differs }) if differs == found);
    let mut arrival = shelf.arrive(&digest, 5, 0).unwrap();
    assert_matches!(arrival.write(b"longer"), Err(ShelfError::TooLong { limit: 5 }));
    drop(arrival);
    assert_eq!((shelf.size(&digest), shelf.begun(&digest), shelf.bytes()), (None, 0, 0));
}

#[test]
fn nothing_comes_in_beyond_the_limits() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = Digest::of(b"large");
    assert_matches!(shelf.arrive(&digest, 1_001, 0), Err(ShelfError::TooLong { limit: 1_000 }));
    put(&shelf, &[1; 1_000]);
    put(&shelf, &[2; 999]);
    assert_matches!(shelf.arrive(&digest, 2, 0), Err(ShelfError::Full(_)));
    put(&shelf, &[3; 1]);
    let full = Limits { quota: u64::MAX, reserve: u64::MAX - 1_000, ..LIMITS };
    let shelf = Arc::new(Shelf::open(folder.path(), full).unwrap());
    assert_matches!(shelf.arrive(&digest, 1, 0), Err(ShelfError::Full("the disk is nearly full")));
}

#[test]
fn what_the_disk_has_damaged_is_not_handed_out() {
    let folder = tempfile::tempdir().unwrap();
    let digest = put(&open(folder.path()), b"as it was");
    fs::write(folder.path().join(digest.to_hex()), b"as it is!").unwrap();
    let shelf = open(folder.path());
    assert_eq!(shelf.size(&digest), Some(9));
    assert_eq!(shelf.read(&digest, 1, 1).unwrap(), None);
    assert_eq!((shelf.size(&digest), shelf.bytes()), (None, 0));
}

#[test]
fn a_destroyed_document_is_gone_with_its_beginnings() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = put(&shelf, b"personal");
    let mut arrival = shelf.arrive(&digest, 8, 0).unwrap();
    arrival.write(b"pers").unwrap();
    drop(arrival);
    assert_eq!(shelf.begun(&digest), 4);
    assert!(shelf.destroy(&digest).unwrap());
    assert!(!shelf.destroy(&digest).unwrap());
    assert_eq!((shelf.begun(&digest), shelf.size(&digest), shelf.bytes()), (0, None, 0));
}

#[test]
fn a_document_that_is_being_destroyed_is_read_whole_or_not_at_all() {
    let (folder, text) = (tempfile::tempdir().unwrap(), vec![b'a'; 4_000_000]);
    let shelf = Arc::new(Shelf::open(folder.path(), Limits { document: u64::MAX, quota: u64::MAX, ..LIMITS }).unwrap());
    for _ in 0..20 {
        let digest = put(&shelf, &text);
        thread::scope(|scope| {
            scope.spawn(|| shelf.destroy(&digest).unwrap());
            while let Some(read) = shelf.read(&digest, 0, text.len()).unwrap() {
                assert!(read == text, "zeros were handed out");
            }
        });
    }
}

#[test]
fn destroying_that_was_cut_off_is_finished() {
    let (folder, digest) = (tempfile::tempdir().unwrap(), Digest::of(b"personal"));
    let (shelf, witness) = (open(folder.path()), folder.path().join("witness"));
    let aside = folder.path().join("arriving").join(digest.to_hex()).with_extension("destroyed");
    let at_a_start = || drop(open(folder.path()));
    let ways: [&dyn Fn(); 2] = [&at_a_start, &|| assert!(shelf.destroy(&digest).unwrap())];
    for finish in ways {
        fs::write(&witness, b"\0\0\0\0onal").unwrap();
        fs::hard_link(&witness, &aside).unwrap();
        finish();
        assert_eq!((fs::read(&witness).unwrap(), aside.exists(), shelf.begun(&digest)), (vec![0; 8], false, 0));
    }
}

#[test]
fn nobody_is_promised_a_document_that_was_found_unwanted() {
    let folder = tempfile::tempdir().unwrap();
    let (shelf, digest) = (open(folder.path()), Digest::of(b"a draft"));
    let is_stored = || shelf.stored(&digest).is_some();
    let is_renewed = || shelf.renew(&digest, SystemTime::UNIX_EPOCH).unwrap();
    let is_sent_again = || put(&shelf, b"a draft") == digest;
    let asks: [&(dyn Fn() -> bool + Sync); 3] = [&is_stored, &is_renewed, &is_sent_again];
    for ask in asks.repeat(20) {
        put(&shelf, b"a draft");
        assert!(!shelf.forget(&digest, |_| false).unwrap() && ask());
        let is_found = Barrier::new(2);
        let is_promised = thread::scope(|scope| {
            let asker = scope.spawn(|| (is_found.wait(), ask()).1);
            assert!(shelf.forget(&digest, |stored| (is_found.wait(), stored.bytes == 7).1).unwrap());
            asker.join().unwrap()
        });
        assert_eq!(is_promised, read(&shelf, &digest).is_some());
    }
}

#[test]
fn beginnings_that_nobody_goes_on_with_are_forgotten() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = Digest::of(b"forgotten");
    shelf.arrive(&digest, 9, 0).unwrap().write(b"for").unwrap();
    shelf.forget_beginnings(SystemTime::UNIX_EPOCH).unwrap();
    assert_eq!(shelf.begun(&digest), 3);
    let later = fs::metadata(folder.path().join("arriving").join(digest.to_hex())).unwrap().modified().unwrap();
    shelf.forget_beginnings(later + Duration::from_secs(1)).unwrap();
    assert_eq!((shelf.begun(&digest), shelf.bytes()), (0, 0));
}

#[test]
fn stock_is_taken_of_every_file_and_nothing_is_changed() {
    let folder = tempfile::tempdir().unwrap();
    let documents = folder.path().join("documents");
    assert_eq!(take_stock(&documents).unwrap(), BTreeMap::new());
    assert!(!documents.exists());
    let shelf = open(&documents);
    let [whole, damaged] = [&b"a use case"[..], b"terms"].map(|text| put(&shelf, text));
    let begun = Digest::of(b"one two");
    shelf.arrive(&begun, 7, 0).unwrap().write(b"one ").unwrap();
    fs::write(documents.join(damaged.to_hex()), b"Terms").unwrap();
    fs::write(documents.join("README"), b"no document").unwrap();
    let stock = [(whole, Condition::Whole), (damaged, Condition::Damaged), (begun, Condition::Begun)].into();
    for _ in 0..2 {
        assert_eq!(take_stock(&documents).unwrap(), stock);
    }
}

#[test]
fn what_the_disk_cannot_read_any_more_is_dropped() {
    let folder = tempfile::tempdir().unwrap();
    let shelf = open(folder.path());
    let digest = put(&shelf, b"terms");
    assert!(shelf.reread(&digest).unwrap());
    let place = folder.path().join(digest.to_hex());
    fs::remove_file(&place).unwrap();
    // Nothing is at the first address of a process: to read it is an error of input and output.
    std::os::unix::fs::symlink("/proc/self/mem", &place).unwrap();
    assert!(!shelf.reread(&digest).unwrap());
    assert!(!place.is_symlink());
}
