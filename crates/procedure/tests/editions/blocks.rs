//! Whole blocks, one after the other, as a proposer builds them and the others execute them.

use std::collections::{BTreeMap, BTreeSet};

use plenary_core::{keys::ValidatorKey, merkle::leaf_hash, record::VerifiedRecord, time::Moment};
use plenary_procedure::execute::{Ledger, Proposal, execute, memory::Memory, propose};

use crate::{
    records::{Given, refused, secret, short, stored},
    text::Text,
};

/// What the rules say to the records of a file, and to each block.
///
/// A genesis line founds a ledger. Records wait for the line `block one 2017-05-05T12:00:00Z`, which says who proposes
/// the block that they go into, and when. After `back 12` the ledger is as the block at that height left it.
pub(crate) fn say(text: &Text) -> Vec<String> {
    let lines = text.cases.iter().map(|case| case.given.as_str());
    let returns: BTreeSet<&str> = lines.clone().filter_map(|line| line.strip_prefix("back ")).collect();
    let mut said = Vec::new();
    let mut present: Option<(Ledger, Memory)> = None;
    let mut earlier: BTreeMap<String, Memory> = BTreeMap::new();
    let mut waiting: Vec<VerifiedRecord> = Vec::new();
    for line in lines {
        if line.starts_with('{') {
            let ledger = Ledger::found(format!("{line}\n").as_bytes()).unwrap();
            let memory = Memory::founded(&ledger).unwrap();
            said.push(format!("{}\n", memory.head.block));
            present = Some((ledger, memory));
            continue;
        }
        let (ledger, memory) = present.as_mut().unwrap();
        if let Some(height) = line.strip_prefix("back ") {
            memory.clone_from(&earlier[height]);
            said.push(String::new());
        } else if let Some(block) = line.strip_prefix("block ") {
            said.extend(close(ledger, memory, block, &std::mem::take(&mut waiting)));
            let height = memory.head.height.to_string();
            if returns.contains(height.as_str()) {
                earlier.insert(height, memory.clone());
            }
        } else {
            waiting.push(Given::parse(line).file(&ledger.id()).verify().unwrap());
        }
    }
    said
}

/// Closes a block, and says what became of each record and of the ledger.
fn close(ledger: &Ledger, memory: &mut Memory, block: &str, waiting: &[VerifiedRecord]) -> Vec<String> {
    let (proposer, time) = block.split_once(' ').unwrap();
    let (proposer, time) = (ValidatorKey::of(&secret(proposer)), Moment::parse(time).unwrap());
    let candidates: Vec<&VerifiedRecord> = waiting.iter().collect();
    let proposal = propose(ledger, memory, proposer, time, &candidates).unwrap();
    let Proposal { block, refused: left } = proposal;
    let mut left = left.into_iter();
    let Some((block, delta)) = block else {
        let refusals = left.map(|(_, refusal)| refused(&refusal));
        return refusals.chain(["nothing\n".to_owned()]).collect();
    };
    let mut entries = block.records.iter().zip(&delta.entries).peekable();
    let (mut said, mut taken) = (Vec::new(), Vec::new());
    for candidate in candidates {
        // The same record may stand there twice: the first one is taken.
        if let Some((_, entry)) = entries.next_if(|(record, _)| *record == candidate.file().bytes()) {
            said.push(format!("accepted {}\n", short(&leaf_hash(entry))));
            taken.push(candidate);
        } else {
            said.push(refused(&left.next().unwrap().1));
        }
    }
    assert_eq!(execute(ledger, memory, &block, &taken).unwrap(), delta);
    said.push(format!(
        "{} states {}\n",
        delta.head.block,
        stored(delta.states.iter().map(|(subject, state)| (subject, &**state)))
    ));
    memory.take(delta);
    said
}
