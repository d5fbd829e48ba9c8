//! `plenary verify ledger`: replays a whole ledger from a node that it does not trust.
//!
//! Every record's signatures are checked, every block is executed by the rules,
//! and the entries, seals and roots that come out are compared with the node's.
//! The last checkpoint that validators signed must be one of the resulting heads, and so must the heads that
//! the reader has seen before. The replay ends at the largest of them: no quorum has signed what comes after it.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    path::Path,
};

use plenary_core::{
    Block, Digest, Finding, Genesis, Header, Height, Outcome, RecordEntry, RecordFile, Seal, Tile, Tree, TreeHead,
    VerifiedRecord, merkle, record::id_of,
};
use plenary_procedure::{
    execute::{self, BlockRefusal, Delta, ExecuteError, Ledger, memory::Memory},
    state::Validators,
    validators::continuation::LedgerContinue,
    values::document,
};
use plenary_rpc::answer::DocumentCounts;
use plenary_verifier::{checks, verdict::Gap};

use crate::{
    client::{anchors, remote::Remote, session::Session},
    commands::verify::{
        epochs::Epochs,
        fork::{Fork, SignedHead},
        known_heads::KnownHeads,
        unverified::Unverified,
        verdict,
    },
    exit::Exit,
    problem::Problem,
    screen::Screen,
};

/// How many blocks are replayed between two messages on the progress.
const TALK_EVERY: u64 = 500;

/// What the verdict does not cover.
const NOT_CHECKED: [&str; 4] = [
    "that the validators' keys belong to the organisations named",
    "that the validators did not tell somebody else another story",
    "documents: the ledger holds their digests alone",
    "each block's own signatures: the last signed head covers them",
];

/// What a replay has counted.
#[derive(Debug, Default)]
struct Counts {
    blocks: u64,
    records: u64,
    signatures: u64,
    met: u64,
    waived: u64,
    broken: u64,
    /// The documents that the records name.
    documents: BTreeSet<Digest>,
}

/// The end of a verified replay.
#[derive(Debug)]
pub struct Replayed {
    counts: Counts,
    /// The largest head that validators have signed, where the replay ended.
    pub signed: SignedHead,
    /// The blocks that the node has after it.
    unsigned: u64,
    /// Heads that the reader knew before, and that this log began with.
    known: Vec<SignedHead>,
    /// The ledger that came out.
    pub memory: Memory,
}

/// What is to be replayed, and what the reader trusts.
#[derive(Clone, Copy, Debug)]
pub struct ReplayRequest<'a> {
    /// The node; that of all commands if absent.
    pub from: Option<&'a str>,
    /// A checkpoint that the log must have begun with.
    pub since: Option<&'a Path>,
    /// The ledger to trust, as it was typed.
    pub anchor: Option<&'a str>,
}

/// Replays a ledger, and writes the verdict.
pub fn run(request: ReplayRequest<'_>, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let remote = request.from.map(|url| session.remote.another(url)).transpose()?;
    let remote = remote.as_ref().unwrap_or(&session.remote);
    let (replayed, anchor, seen) = verify(remote, request, session, screen)?;
    // The verdict stands, whatever has become of the node since.
    let held = remote.ask(async |client| client.status().await).ok().and_then(|status| status.documents);
    verdict::show((Exit::Done, &verified(&replayed, held.as_ref())), anchor, &NOT_CHECKED, screen)?;
    seen.keep(&replayed.signed, screen)?;
    screen.done("plenary records list")
}

/// Replays a ledger and gives the result; the verdict is written only if the ledger is not verified.
pub fn replayed(
    request: ReplayRequest<'_>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Replayed, Problem> {
    let remote = request.from.map(|url| session.remote.another(url)).transpose()?;
    let (replayed, _, seen) = verify(remote.as_ref().unwrap_or(&session.remote), request, session, screen)?;
    seen.keep(&replayed.signed, screen)?;
    Ok(replayed)
}

/// The replay, the ledger that is trusted, and the heads that were seen before.
fn verify(
    remote: &Remote,
    request: ReplayRequest<'_>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<(Replayed, Option<Digest>, KnownHeads), Problem> {
    let genesis = remote.ask(async |client| client.genesis().await)?;
    let line = genesis.line.as_bytes();
    let found = Genesis::ledger(line);
    let anchor = anchors::choose(request.anchor, session.machine, found)?;
    let seen = KnownHeads::of(found, session.machine);
    let result = checks::genesis_is_trusted(line, anchor).map_err(Unverified::Gap).and_then(|trusted| {
        // Fetched first, so that the replay reaches this head.
        let (signed, epochs) = Epochs::fetch(remote, &trusted)?;
        let known = seen.heads(request.since, &epochs)?;
        replay(remote, screen, line, (signed, known))
    });
    let replayed = result.or_else(|unverified| unverified.tell(anchor, &NOT_CHECKED, Some(seen.evidence()), screen))?;
    Ok((replayed, anchor, seen))
}

fn verified(Replayed { counts, signed, unsigned, known, memory }: &Replayed, held: Option<&DocumentCounts>) -> String {
    let (head, SignedHead { checkpoint, .. }) = (memory.head, signed);
    let signed: Vec<String> = checkpoint.cosignatures.iter().map(|it| it.name.to_string()).collect();
    let held = held.map_or_else(
        || "the node does not say which it holds".to_owned(),
        |DocumentCounts { held, missing, erased, .. }| {
            format!("the node says that it holds {held}, misses {missing} and has erased {erased}")
        },
    );
    let known: String = known
        .iter()
        .map(|SignedHead { from, checkpoint }| {
            format!("  began with    the log of {} entries {from}\n", checkpoint.head.size)
        })
        .collect();
    let later = match unsigned {
        0 => String::new(),
        count => format!("  unsigned      what the node has after that, not looked at; blocks: {count}\n"),
    };
    format!(
        "VERIFIED   {} up to block {}\n\n  blocks        {} replayed by the rules\n  records       {} with {} \
         signatures, all of which hold\n  findings      {} met, {} waived, {} broken\n  documents     {} named by the \
         records; {held}\n  root          {} of {} entries\n  validators    signed the head of {} entries: {}\n{later}{known}",
        checkpoint.origin,
        head.height,
        counts.blocks,
        counts.records,
        counts.signatures,
        counts.met,
        counts.waived,
        counts.broken,
        counts.documents.len(),
        head.log.root,
        head.log.size,
        checkpoint.head.size,
        signed.join(", ")
    )
}

fn replay(
    remote: &Remote,
    screen: &mut Screen<'_>,
    line: &[u8],
    (signed, known): (SignedHead, Vec<SignedHead>),
) -> Result<Replayed, Unverified> {
    let end = remote.ask(async |client| client.head().await)?;
    let ledger = Ledger::found(line).map_err(|error| Unverified::Gap(Gap::Genesis(error)))?;
    let unsound = |_| Problem::Defect("the genesis block cannot be executed");
    let mut memory = Memory::founded(&ledger).map_err(unsound)?;
    let mut counts = Counts::default();
    let mut heads = BTreeMap::from([(memory.head.log.size, memory.head.log.root)]);
    let by_size = |head: &&SignedHead| head.checkpoint.head.size;
    let largest = known.iter().chain([&signed]).max_by_key(by_size).unwrap_or(&signed).clone();
    let mut open = Vec::new();
    for tile in Tile::entries(end.log.size.0.min(largest.checkpoint.head.size)) {
        let bytes = remote.ask(async |client| client.tile(&tile).await)?;
        let differs = |what| Unverified::Differs { height: memory.head.height, what };
        for entry in tile.split(&bytes).ok_or_else(|| differs("tile"))? {
            open.push(entry.to_vec());
            let Ok(seal) = Seal::from_line(entry) else { continue };
            let entries = mem::take(&mut open);
            if seal.height == Height::GENESIS {
                check_genesis(&memory, &entries)?;
                continue;
            }
            let delta = block(&ledger, &memory, &seal, &entries, &mut counts)?;
            heads.insert(delta.head.log.size, delta.head.log.root);
            memory.take(delta);
            if seal.height.as_u64().is_multiple_of(TALK_EVERY) {
                screen.say(&format!("blocks  {} of {}", seal.height, end.height));
            }
        }
    }
    for head in known.iter().chain([&signed]) {
        let found = head.checkpoint.head;
        if memory.head.log.size < found.size {
            return Err(Unverified::Behind { node: remote.url(), size: memory.head.log.size, signed: found.size });
        }
        if heads.get(&found.size) != Some(&found.root) {
            return Err(fork(&memory, head, &signed));
        }
    }
    let unsigned = end.height.0.saturating_sub(memory.head.height.as_u64());
    Ok(Replayed { counts, signed: largest, unsigned, known, memory })
}

/// A signed head that is none of this log, beside the one that the node shows for it.
fn fork(memory: &Memory, head: &SignedHead, signed: &SignedHead) -> Unverified {
    let mut heads = [head, signed];
    heads.sort_by_key(|head| head.checkpoint.head.size);
    let [first, second] = heads.map(SignedHead::clone);
    let (small, large) = (first.checkpoint.head.size, second.checkpoint.head.size);
    let path = merkle::consistency_path(&memory.log_nodes, small, large).unwrap_or_default();
    Unverified::Fork(Box::new(Fork { first, second, path }))
}

fn check_genesis(memory: &Memory, entries: &[Vec<u8>]) -> Result<(), Unverified> {
    let is_same = memory.entries == entries;
    if is_same { Ok(()) } else { Err(Unverified::Differs { height: Height::GENESIS, what: "genesis block" }) }
}

/// Executes the block that the node's next entries make, of which the last is its seal, and compares what comes out.
fn block(
    ledger: &Ledger,
    memory: &Memory,
    seal: &Seal,
    entries: &[Vec<u8>],
    counts: &mut Counts,
) -> Result<Delta, Unverified> {
    let height = memory.head.height.next().ok_or(Problem::Defect("no height is left"))?;
    let differs = |what| Unverified::Differs { height, what };
    let records = records(height, entries)?;
    let files: Vec<Vec<u8>> = records.iter().map(|record| record.file().bytes().to_vec()).collect();
    let validators = validators(ledger, memory, (height, &records))?;
    let seat = seal.proposer.as_ref().and_then(|proposer| validators.at(height).seat(proposer)?.validator_key());
    let header = Header {
        version: Header::VERSION,
        ledger: ledger.id_at(height),
        height: seal.height,
        time: seal.time,
        proposer: seat.ok_or_else(|| differs("proposer"))?,
        parent: memory.head.block,
        epoch: seal.epoch,
        policy: seal.policy,
        log: log_with(memory, entries).ok_or(Problem::Defect("the entries make no tree"))?,
        slots: seal.slots,
        records: Block::digest_of(&files),
    };
    let block = Block { header, records: files };
    let taken: Vec<&VerifiedRecord> = records.iter().collect();
    let delta = execute::execute(ledger, memory, &block, &taken).map_err(|error| match error {
        // The header says what the node's entries make.
        ExecuteError::Refused(BlockRefusal::Header(what)) => differs(what),
        ExecuteError::Refused(refusal) => Unverified::Block { height, refusal: Box::new(refusal) },
        ExecuteError::Base(never) => never,
        ExecuteError::Unsound(what) => Problem::Defect(what).into(),
        ExecuteError::Edition(missing) => Unverified::Edition { height, missing },
    })?;
    counts.blocks = counts.blocks.saturating_add(1);
    for (record, entry) in records.iter().zip(&delta.entries) {
        counts.add(record, entry);
    }
    Ok(delta)
}

/// The validators of a block: those that the ledger has, or those whom its first record seats.
fn validators(
    ledger: &Ledger,
    memory: &Memory,
    (height, records): (Height, &[VerifiedRecord]),
) -> Result<Validators, Unverified> {
    let first = records.first().filter(|_| ledger.begins_at(height));
    match first.and_then(|first| LedgerContinue::line_of(first.file().record(), &ledger.id_at(height))) {
        Some(line) => {
            let genesis = Genesis::from_line(line.as_bytes()).map_err(|error| Unverified::Gap(Gap::Genesis(error)))?;
            Ok(Validators::founded(&genesis))
        }
        None => execute::validators(memory).map_err(|_| Problem::Defect("the ledger has no validators").into()),
    }
}

/// The records of a block's entries, with their signatures verified.
fn records(height: Height, entries: &[Vec<u8>]) -> Result<Vec<VerifiedRecord>, Unverified> {
    let records = entries.split_last().map_or(&[][..], |(_, records)| records);
    let record = |entry: &Vec<u8>| {
        let parts = RecordEntry::split(entry).ok_or(Unverified::Differs { height, what: "entry" })?;
        let wrong = |error| Unverified::Record { height, id: id_of(parts.file), error };
        RecordFile::parse(parts.file).and_then(RecordFile::verify).map_err(wrong)
    };
    records.iter().map(record).collect()
}

/// The log with further entries.
fn log_with(memory: &Memory, entries: &[Vec<u8>]) -> Option<TreeHead> {
    let mut tree = Tree::open(&memory.log_nodes, memory.head.log.size);
    for entry in entries {
        tree.append(merkle::leaf_hash(entry)).ok()?;
    }
    tree.head().ok()
}

impl Counts {
    fn add(&mut self, record: &VerifiedRecord, entry: &[u8]) {
        self.records = self.records.saturating_add(1);
        let signatures = u64::try_from(record.file().signatures().len()).unwrap_or_default();
        self.signatures = self.signatures.saturating_add(signatures);
        let documents = document::named(&record.file().record().body);
        self.documents.extend(documents.into_iter().map(|document| document.digest.0));
        let outcome = RecordEntry::split(entry).and_then(|entry| Outcome::from_line(entry.outcome).ok());
        for finding in outcome.into_iter().flat_map(|outcome| outcome.findings) {
            let count = match finding.result {
                Finding::Met => &mut self.met,
                Finding::Waived => &mut self.waived,
                Finding::Broken => &mut self.broken,
                Finding::Noted => continue,
            };
            *count = count.saturating_add(1);
        }
    }
}
