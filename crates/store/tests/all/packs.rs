//! Entries that a block brings many of, and that are kept sixteen in a value.

use std::path::Path;

use plenary_core::Block;
use plenary_procedure::execute::{Base as _, Delta};
use plenary_store::{Column, EarlierLedger, Error, Fault, Store};
use tempfile::tempdir;

use crate::{
    corruption::{pairs, put, raw},
    directory::{put_with_sha256, state},
    ledger::{MEETING, certificate, commit, found},
};

/// With their seals the blocks end at the entries 3, 44, 47, 63 and 79: packs are at 31, 63 and 79.
const RECORDS: [usize; 5] = [1, 40, 2, 15, 15];

/// The blocks, and all entries of the log.
fn ledger(path: &Path) -> (Vec<(Block, Delta)>, Vec<Vec<u8>>) {
    let store = found(path);
    let mut entries = store.view().unwrap().entries(0..2).unwrap().entries;
    let blocks = RECORDS.map(|records| commit(&store, &vec![[MEETING].as_slice(); records]));
    entries.extend(blocks.iter().flat_map(|(_, delta)| delta.entries.clone()));
    (blocks.into(), entries)
}

#[test]
fn packed_entries_are_read_as_they_were_written() {
    let directory = tempdir().unwrap();
    let path = directory.path().join("ledger");
    let (blocks, entries) = ledger(&path);
    assert_eq!(pairs(&raw(&path), Column::Entries).len(), 80 - 3 * 15);
    let store = Store::open(&path).unwrap();
    let view = store.view().unwrap();
    for (at, index) in (0..80_usize).zip(0_u64..) {
        assert_eq!(view.entry(index).unwrap().as_ref(), entries.get(at));
        for length in [0, 1, 17] {
            let page = view.entries(index..index + u64::try_from(length).unwrap()).unwrap();
            assert!(page.entries == entries[at..entries.len().min(at + length)], "{length} from {index} on");
        }
    }
    assert_eq!(view.entry(80), Ok(None));
    for (block, _) in &blocks {
        assert_eq!(view.block(block.header.height).unwrap().as_ref(), Some(block));
    }
    assert_eq!(store.verify().unwrap().entries, 80);
}

#[test]
fn a_damaged_or_lost_value_is_named_and_its_neighbours_are_served() {
    let directory = tempdir().unwrap();
    let path = directory.path().join("ledger");
    let (_, entries) = ledger(&path);
    let (key, mut value) = pairs(&raw(&path), Column::Entries).remove(16);
    value[100] ^= 1;
    put(&path, Column::Entries, &key, &value);
    let db = raw(&path);
    for lost in [14_u64, 63] {
        db.delete_cf(db.cf_handle(Column::Entries.name()).unwrap(), lost.to_be_bytes()).unwrap();
    }
    drop(db);
    let store = Store::open(&path).unwrap();
    let view = store.view().unwrap();
    //    the entry that is asked for, the key that is named, what is wrong
    for (index, key, fault) in [(20, 31, Fault::Checksum), (14, 14, Fault::Missing), (50, 50, Fault::Missing)] {
        let corrupt = Error::Corrupt { column: Column::Entries, key: format!("{key:016x}"), fault };
        assert_eq!(view.entry(index), Err(corrupt.clone()));
        assert_eq!(view.entries(index..index + 1), Err(corrupt));
    }
    assert!(view.entries(32..48).unwrap().entries == entries[32..48]);
    assert!(store.verify().is_err());
}

#[test]
fn the_packs_of_layout_6_are_read() {
    let directory = tempdir().unwrap();
    let path = directory.path().join("ledger");
    let (blocks, _) = ledger(&path);
    let db = raw(&path);
    for column in Column::ALL {
        for (key, stored) in pairs(&db, column) {
            put_with_sha256(&db, column.name(), &key, &stored[..stored.len() - 8]);
        }
    }
    state(&db, "layout", &6_u64.to_be_bytes());
    drop(db);
    let (earlier, store) = (EarlierLedger::find(&path).unwrap().unwrap(), found(&directory.path().join("anew")));
    for (block, delta) in &blocks {
        assert_eq!(earlier.block_after(&store.view().unwrap()).unwrap(), Some((block.clone(), certificate(block))));
        store.commit_later(block, &certificate(block), delta).unwrap();
        assert!(earlier.has(&store.head()).unwrap());
    }
    assert_eq!(earlier.block_after(&store.view().unwrap()).unwrap(), None);
}

#[test]
fn chosen_entries_are_shown_whether_they_lie_together_or_apart() {
    let directory = tempdir().unwrap();
    let store = found(&directory.path().join("ledger"));
    for records in [150, 1, 150] {
        commit(&store, &vec![[MEETING].as_slice(); records]);
    }
    let view = store.view().unwrap();
    let (size, shown) = (view.head().log.size, |indexes: &[u64]| {
        let mut shown = Vec::new();
        view.visit_some(indexes, &mut |index, entry| shown.push((index, entry.to_vec()))).map(|()| shown)
    });
    let mixed = [0, 1].into_iter().chain((100..200).step_by(3)).chain([size - 1]);
    for indexes in [Vec::new(), vec![20], (0..size).collect(), (5..size).step_by(64).collect(), mixed.collect()] {
        let entries = Vec::from_iter(indexes.iter().map(|index| (*index, view.entry(*index).unwrap().unwrap())));
        assert!(shown(&indexes) == Ok(entries), "{indexes:?}");
    }
    assert_eq!(shown(&[1, size]), Err(Error::Beyond { size: size + 1, stored: size }));
}
