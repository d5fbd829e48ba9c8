//! What one validator spends on a block of the benchmark's records, stage by stage and without a network.
#![allow(clippy::unwrap_used, reason = "a measurement that fails may panic")]

use std::collections::BTreeSet;

use criterion::{BatchSize, Criterion, Throughput};
use plenary_cli::commands::testnet::bench::{setup, workload::Workload};
use plenary_core::{Block, Moment, RecordFile, VerifiedRecord};
use plenary_node::clock;
use plenary_procedure::execute::{self, Delta, Ledger};
use plenary_store::Store;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The records of a block.
const RECORDS: u64 = 250;

/// How far the ledger is ahead of the clock, so that the newest edition of the rules is in force without a wait.
const AHEAD_MS: u64 = 1_000;

fn parse(texts: &[String]) -> Vec<RecordFile> {
    texts.iter().map(|text| RecordFile::parse(text.as_bytes()).unwrap()).collect()
}

fn verify(files: Vec<RecordFile>) -> Vec<VerifiedRecord> {
    files.into_iter().map(|file| file.verify().unwrap()).collect()
}

fn propose_at(time: Moment, store: &Store, records: &[VerifiedRecord]) -> (Block, Delta) {
    let (proposer, records) = (store.ledger().genesis().validators.first().unwrap().key, Vec::from_iter(records));
    let proposal = execute::propose(store.ledger(), &store.view().unwrap(), proposer, time, &records).unwrap();
    assert_eq!(proposal.refused, []);
    proposal.block.unwrap()
}

fn main() {
    let (folder, now) = (tempfile::tempdir().unwrap(), clock::now());
    let network = setup::found(folder.path(), 4, now).unwrap();
    let ledger = Ledger::found(&network.genesis().unwrap()).unwrap();
    let store = Store::create(&folder.path().join("data"), &ledger, &execute::genesis(&ledger).unwrap()).unwrap();
    let commit = |(block, delta): (Block, Delta)| store.commit(&block, &[], &delta).unwrap();
    let from = now.plus_ms(AHEAD_MS);
    if let Some(activation) = setup::activation(&network, now, from).unwrap() {
        let records = [setup::operators(&network, now).unwrap(), vec![activation]].concat();
        commit(propose_at(now.plus_ms(1), &store, &verify(records)));
    }
    let propose = |store, records: &[VerifiedRecord]| propose_at(clock::now().plus_ms(AHEAD_MS), store, records);
    let mut workload = Workload::new(&network, (now, 0)).unwrap();
    workload.widen(64, 0).unwrap();
    commit(propose(&store, &verify(setup::founding(&network, now).unwrap())));
    commit(propose(&store, &verify(parse(&workload.enrolments(&BTreeSet::new()).unwrap()))));

    let texts = workload.make(RECORDS).unwrap();
    let records = verify(parse(&texts));
    let mut next = || propose(&store, &verify(parse(&workload.make(RECORDS).unwrap())));
    let mut criterion = Criterion::default().sample_size(20).configure_from_args();
    criterion
        .benchmark_group("block")
        .throughput(Throughput::Elements(RECORDS))
        .bench_function("parse", |it| it.iter(|| parse(&texts)))
        .bench_function("verify", |it| it.iter_batched(|| parse(&texts), verify, BatchSize::PerIteration))
        .bench_function("execute", |it| it.iter(|| propose(&store, &records)))
        .bench_function("commit", |it| it.iter_batched(&mut next, commit, BatchSize::PerIteration));
    criterion.final_summary();
}
