//! What a node counts as it works.
//!
//! The loop only adds to numbers in memory, some ten times in a block; whatever
//! can be looked up is looked up when somebody asks, by `operations::metrics`. No person, no
//! document and no address is ever a label.

use std::{sync::atomic::AtomicU64, time::Duration};

use plenary_consensus::{CommitCertificate, Round, ValidatorSet};
use plenary_procedure::record::{RecordType, Refusal};
use plenary_rpc::view::Answered;
use prometheus_client::{
    encoding::EncodeLabelSet,
    metrics::{counter::Counter, family::Family, gauge::Gauge, histogram::Histogram},
    registry::{Registry, Unit},
};

use crate::shared::Shared;

/// Upper bounds of the times that a block or a vote takes to be on the disk, in seconds.
const WRITE_SECONDS: [f64; 11] = [0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 2.0, 10.0];

/// Upper bounds of the times that a call takes, in seconds; some wait until a record is final.
const CALL_SECONDS: [f64; 10] = [0.000_1, 0.000_5, 0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 2.0, 10.0];

/// The most rounds of one height that are counted: an hour and more without a block.
const ROUNDS_MAX: usize = 2_000;

#[derive(Clone, Debug, Eq, Hash, PartialEq, EncodeLabelSet)]
struct Ending {
    outcome: &'static str,
}

#[derive(Clone, Debug, Eq, Hash, PartialEq, EncodeLabelSet)]
struct Seat {
    validator: String,
}

#[derive(Clone, Debug, Eq, Hash, PartialEq, EncodeLabelSet)]
struct Kind {
    r#type: &'static str,
}

#[derive(Clone, Debug, Eq, Hash, PartialEq, EncodeLabelSet)]
struct Why {
    reason: &'static str,
}

#[derive(Clone, Debug, Eq, Hash, PartialEq, EncodeLabelSet)]
struct Call {
    method: &'static str,
    code: i32,
}

/// The numbers. Those of a set that is known begin at zero, so that their first step is seen.
#[derive(Clone)]
pub(crate) struct Counters {
    round: Gauge<u64, AtomicU64>,
    rounds: Family<Ending, Counter>,
    missed_rounds: Family<Seat, Counter>,
    contradictions: Family<Seat, Counter>,
    commits: Histogram,
    journal_syncs: Histogram,
    records: Family<Kind, Counter>,
    refused: Family<Why, Counter>,
    calls: Family<Call, Counter>,
    call_seconds: Histogram,
}

impl Counters {
    /// Nothing counted yet, for a ledger with these validators.
    pub(crate) fn new<'a>(validators: impl Iterator<Item = &'a str>) -> Self {
        let counters = Self {
            round: Gauge::default(),
            rounds: Family::default(),
            missed_rounds: Family::default(),
            contradictions: Family::default(),
            commits: Histogram::new(WRITE_SECONDS),
            journal_syncs: Histogram::new(WRITE_SECONDS),
            records: Family::default(),
            refused: Family::default(),
            calls: Family::default(),
            call_seconds: Histogram::new(CALL_SECONDS),
        };
        for outcome in ["decided", "passed"] {
            drop(counters.rounds.get_or_create(&Ending { outcome }));
        }
        counters.know(validators);
        for record_type in RecordType::all() {
            drop(counters.records.get_or_create(&Kind { r#type: record_type.as_str() }));
        }
        counters
    }

    /// Gives validators their counters at zero: an alert sees a first contradiction only as a rise from there.
    pub(crate) fn know<'a>(&self, validators: impl Iterator<Item = &'a str>) {
        for validator in validators {
            let seat = Seat { validator: validator.to_owned() };
            drop(self.missed_rounds.get_or_create(&seat));
            drop(self.contradictions.get_or_create(&seat));
        }
    }

    /// Registers the numbers under their names.
    pub(crate) fn register(&self, registry: &mut Registry) {
        let Self {
            round,
            rounds,
            missed_rounds,
            contradictions,
            commits,
            journal_syncs,
            records,
            refused,
            calls,
            call_seconds,
        } = self.clone();
        registry.register("consensus_round", "The round that the validators are in, from 0 on", round);
        registry.register("consensus_rounds", "Rounds that ended with a block, and those that passed without", rounds);
        registry.register(
            "validator_missed_rounds",
            "Rounds that passed without a block while it was this validator's turn to propose",
            missed_rounds,
        );
        registry.register("validator_contradictions", "Proofs that a validator contradicted itself", contradictions);
        let help = "How long the store took to have a block on the disk";
        registry.register_with_unit("block_commit_duration", help, Unit::Seconds, commits);
        let help = "How long the journal took to have on the disk what is about to be signed or sent";
        registry.register_with_unit("journal_sync_duration", help, Unit::Seconds, journal_syncs);
        registry.register("records", "Records that became final, by type", records);
        registry.register("records_refused", "Records that were sent to this node and refused, by reason", refused);
        registry.register("rpc_requests", "Calls that were answered, by method and JSON-RPC code, 0 if done", calls);
        let help = "How long calls took";
        registry.register_with_unit("rpc_request_duration", help, Unit::Seconds, call_seconds);
    }

    /// The replica is in this round.
    pub(crate) fn in_round(&self, round: Round) {
        self.round.set(round.as_u32().into());
    }

    /// A block with records of these types is on the disk, after so long.
    pub(crate) fn committed(&self, types: &[&str], took: Duration) {
        self.commits.observe(took.as_secs_f64());
        for alike in types.chunk_by(|one, next| one == next) {
            let Some(record_type) = alike.first().and_then(|first| RecordType::parse(first)) else { continue };
            let count = u64::try_from(alike.len()).unwrap_or(u64::MAX);
            self.records.get_or_create(&Kind { r#type: record_type.as_str() }).inc_by(count);
        }
    }

    /// Where the journal counts how long its syncs take.
    pub(crate) fn journal_syncs(&self) -> Histogram {
        self.journal_syncs.clone()
    }

    /// A record that was sent to this node is refused.
    pub(crate) fn refused(&self, refusal: &Refusal) {
        self.refused.get_or_create(&Why { reason: refusal.reason() }).inc();
    }

    /// A validator contradicted itself, and there is a proof.
    pub(crate) fn contradicted(&self, validator: String) {
        self.contradictions.get_or_create(&Seat { validator }).inc();
    }

    /// A call was answered.
    pub(crate) fn answered(&self, call: &Answered) {
        let Answered { method, code, took } = *call;
        self.calls.get_or_create(&Call { method, code: code.unwrap_or_default() }).inc();
        self.call_seconds.observe(took.as_secs_f64());
    }

    fn passed(&self, validator: String) {
        self.rounds.get_or_create(&Ending { outcome: "passed" }).inc();
        self.missed_rounds.get_or_create(&Seat { validator }).inc();
    }
}

impl Shared {
    /// A block was decided while this node was there: counts its round, and those that passed before.
    pub(crate) fn decided(&self, certificate: &CommitCertificate, set: &ValidatorSet) {
        self.counters.rounds.get_or_create(&Ending { outcome: "decided" }).inc();
        for round in (0..certificate.round.as_u32()).take(ROUNDS_MAX).filter_map(Round::new) {
            self.counters.passed(self.name_of(&set.proposer(certificate.height, round)));
        }
    }
}
