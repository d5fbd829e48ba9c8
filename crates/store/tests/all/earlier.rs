//! A ledger in an earlier layout: everything of it can be had again from what is the same in every layout.

use std::fs;

use plenary_core::{Moment, RecordFile, entry::RecordEntry};
use plenary_procedure::execute;
use plenary_store::{Column, EarlierLedger, Evidence, Store};
use plenary_tests::ledger::{Ledger, Validators};
use tempfile::tempdir;

use crate::{
    corruption::{pairs, raw},
    directory::state,
    ledger::{certificate, commit, commit_many, found},
    regions::files,
};

#[test]
fn every_block_and_proof_is_read_and_nothing_is_written() {
    let directory = tempdir().unwrap();
    let (path, anew) = (directory.path().join("ledger"), directory.path().join("anew"));
    let store = found(&path);
    let blocks = commit_many(&store, 7);
    for (_, delta) in blocks.iter().step_by(2) {
        let checkpoint = Validators::of_vectors(&["a"]).sign(delta.head.log).to_string();
        store.put_checkpoint(&delta.head.log, checkpoint.as_bytes()).unwrap();
    }
    for text in ["one", "two"] {
        store.put_evidence(&Evidence { height: blocks[3].1.head.height, bytes: text.into() }).unwrap();
    }
    drop(store);
    assert!(EarlierLedger::find(&path).unwrap().is_none());
    let db = raw(&path);
    let content: Vec<_> = Column::ALL.into_iter().map(|column| pairs(&db, column)).collect();
    state(&db, "layout", &2_u64.to_be_bytes());
    drop(db);

    let bytes = || files(&path).into_iter().map(|file| (fs::read(&file).unwrap(), file)).collect::<Vec<_>>();
    let before = bytes();
    let earlier = EarlierLedger::find(&path).unwrap().unwrap();
    assert_eq!((earlier.layout(), earlier.height()), (2, blocks[6].0.header.height));
    let store = found(&anew);
    for (block, delta) in &blocks {
        assert!(earlier.has(&store.head()).unwrap());
        assert_eq!(earlier.block_after(&store.view().unwrap()).unwrap(), Some((block.clone(), certificate(block))));
        store.commit_later(block, &certificate(block), delta).unwrap();
        earlier.copy_checkpoint(&store).unwrap();
    }
    assert_eq!(earlier.block_after(&store.view().unwrap()).unwrap(), None);
    earlier.copy_evidence(&store).unwrap();
    store.sync().unwrap();
    drop(store);
    let db = raw(&anew);
    assert!(content == Column::ALL.into_iter().map(|column| pairs(&db, column)).collect::<Vec<_>>());
    drop((db, earlier));
    assert!(before == bytes(), "the earlier ledger was changed");

    // One that goes on in another way is not taken for the same.
    let store = Store::open(&anew).unwrap();
    commit(&store, &[]);
    assert!(!EarlierLedger::find(&path).unwrap().unwrap().has(&store.head()).unwrap());
}

/// Its proposer has no seat before it.
#[test]
fn the_block_that_continues_a_ledger_is_read() {
    let before = Ledger::found(Validators::of_vectors(&["a"]));
    let Ledger { ledger, memory, .. } =
        before.continued("a", Validators { origin: "ledger.example/2", ..Validators::of_vectors(&["b"]) });
    let directory = tempdir().unwrap();
    let path = |name: &str| directory.path().join(name);
    let found = |name| Store::create(&path(name), &ledger, &execute::genesis(&ledger).unwrap()).unwrap();
    let file = RecordEntry::split(&memory.entries[2]).unwrap().file;
    let record = RecordFile::parse(file).unwrap().verify().unwrap();
    let (store, proposer) = (found("ledger"), ledger.genesis().validators[0].key);
    let proposal = execute::propose(&ledger, &store.view().unwrap(), proposer, Moment::LAST, &[&record]);
    let (block, delta) = proposal.unwrap().block.unwrap();
    store.commit(&block, &certificate(&block), &delta).unwrap();
    drop(store);
    state(&raw(&path("ledger")), "layout", &2_u64.to_be_bytes());

    let earlier = EarlierLedger::find(&path("ledger")).unwrap().unwrap();
    assert_eq!(earlier.block_after(&found("anew").view().unwrap()).unwrap().unwrap().0, block);
}
