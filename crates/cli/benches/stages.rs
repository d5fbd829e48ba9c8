//! What one validator spends on a block of the benchmark's records, stage by stage and without a network.
#![allow(clippy::unwrap_used, reason = "a measurement that fails may panic")]

use std::collections::BTreeSet;

use criterion::{BatchSize, Criterion, Throughput};
use plenary_cli::commands::testnet::{
    bench::{
        sender::Quoted,
        setup,
        workload::{Member, Workload, registration, sign},
    },
    network::Testnet,
};
use plenary_core::{Block, Moment, RecordFile, VerifiedRecord};
use plenary_node::clock;
use plenary_procedure::{
    execute::{self, Delta, Ledger},
    values::{Edition, Text},
};
use plenary_store::Store;
use serde_json::json;

#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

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

/// The records that put the newest edition of the rules in force.
fn activation(network: &Testnet, ledger: &Ledger, now: Moment) -> Vec<RecordFile> {
    let member = |name: &str| Member::of(network, name).unwrap();
    let (tsb, operators) = (member("tsb"), Vec::from_iter(network.names().iter().map(|name| member(name))));
    let register = |it| sign(ledger.id(), now, "organization.register", &[("secretariat", &tsb)], registration(it));
    let (edition, digest) = (Edition::NEWEST.number(), Edition::NEWEST.digest().map(Text));
    let body = json!({ "edition": edition, "digest": digest, "from": Text(now.plus_ms(AHEAD_MS)) });
    let signers = Vec::from_iter(operators.iter().map(|it| ("operator", it)));
    let activate = sign(ledger.id(), now, "rules.activate", &signers, body);
    operators.iter().map(register).chain([activate]).map(Result::unwrap).collect()
}

fn main() {
    let (folder, now) = (tempfile::tempdir().unwrap(), clock::now());
    let network = setup::found(folder.path(), 4, now).unwrap();
    let ledger = Ledger::found(&network.genesis().unwrap()).unwrap();
    let store = Store::create(&folder.path().join("data"), &ledger, &execute::genesis(&ledger).unwrap()).unwrap();
    let commit = |(block, delta): (Block, Delta)| store.commit(&block, &[], &delta).unwrap();
    commit(propose_at(now.plus_ms(1), &store, &verify(activation(&network, &ledger, now))));
    let propose = |store, records: &[VerifiedRecord]| propose_at(clock::now().plus_ms(AHEAD_MS), store, records);
    let mut workload = Workload::new(&network, (now, 0)).unwrap();
    workload.widen(64, 0).unwrap();
    commit(propose(&store, &verify(setup::founding(&network, now).unwrap())));
    commit(propose(&store, &verify(parse(&workload.enrolments(&BTreeSet::new()).unwrap()))));

    let mut make = || Vec::from_iter(workload.make(RECORDS).unwrap().iter().map(Quoted::file));
    let texts = make();
    let records = verify(parse(&texts));
    let mut next = || propose(&store, &verify(parse(&make())));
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
