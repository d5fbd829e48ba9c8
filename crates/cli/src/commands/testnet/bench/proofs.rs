//! `plenary testnet weigh`: how large receipts and a dossier are, and what it costs to verify them, as the log grows.

use plenary_core::{Genesis, Subject};
use plenary_verifier::{
    dossier::{DossierBundle, check_dossier},
    epochs::TipFiles,
    receipt::{ReceiptBundle, check_receipt},
    verdict::Verdict,
};
use serde::Serialize;

use super::{
    figures::{self, Program},
    host::{self, Host},
    log::{Files, Log},
};
use crate::{exit::Exit, problem::Problem, screen::Screen, text};

/// The dossier that is weighed: that of a deliverable which was approved.
const SUBJECT: &str = "fg-dlt/deliverable/D1.1";

/// How long each measurement takes at least, in nanoseconds of the core's time.
const MEASURED_NS: u64 = 1_000_000_000;

/// What was weighed.
#[derive(Clone, Debug, Serialize)]
struct Weights {
    host: Host,
    program: Program,
    logs: Vec<Weight>,
}

/// The size of proofs and the cost of verifying them, in a log of some size.
#[derive(Clone, Copy, Debug, Serialize)]
struct Weight {
    /// Entries of the log.
    entries: u64,
    /// Bytes of the tlog-proof.
    proof_bytes: usize,
    /// Bytes of the proof, the entry, and the seal with its path.
    receipt_bytes: usize,
    /// Receipts that one core verifies in a second.
    receipts_per_second: u64,
    /// Bytes of the dossier.
    dossier_bytes: usize,
    /// What verifying the dossier takes, in milliseconds of a core's time.
    dossier_ms: f64,
}

/// Weighs proofs in logs of these sizes, one after the other.
pub fn run(sizes: &[u64], screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let home = super::make_home(None)?;
    screen.say("playing FG DLT's history to the rules alone");
    let founded = Host::of(&home).and_then(|host| Ok((host, Log::found(&home)?)));
    // It goes before the long part, which people interrupt.
    std::fs::remove_dir_all(&home).map_err(|error| Problem::file(&home, error))?;
    let weights = weigh(sizes, founded?, screen)?;
    screen.show(&weights.text())?;
    screen.json(&weights)?;
    screen.done("plenary testnet weigh 1000000    (a long log takes minutes, and half a GiB of memory)")
}

fn weigh(sizes: &[u64], (host, mut log): (Host, Log), screen: &mut Screen<'_>) -> Result<Weights, Problem> {
    let mut sizes = sizes.to_vec();
    sizes.sort_unstable();
    let mut logs = Vec::new();
    for size in sizes {
        screen.say(&format!("making the log {size} entries long"));
        log.grow(size)?;
        logs.push(Weight::of(&log)?);
    }
    Ok(Weights { host, program: Program::this(), logs })
}

impl Weight {
    fn of(log: &Log) -> Result<Self, Problem> {
        let refused = Problem::Defect("what was made for the benchmark is not verified");
        let checkpoint = log.checkpoint()?;
        let anchor = Some(Genesis::ledger(log.genesis()));
        let receipts = log.receipts(&checkpoint)?;
        let is_verified = |files: &Files| {
            let Files { entry, proof, seal, seal_path } = files;
            let tip = Some(TipFiles { seal, path: seal_path.as_bytes() });
            let bundle =
                ReceiptBundle { genesis: log.genesis(), entry, proof: proof.as_bytes(), file: None, epochs: &[], tip };
            check_receipt(&bundle, anchor).verdict == Verdict::Verified
        };
        let first = receipts.first().ok_or(Problem::Defect("a log has no records"))?;
        let Some(receipt_ns) = cost(&receipts, is_verified) else { return Err(refused) };

        let subject = Subject::parse(SUBJECT).ok_or(Problem::Defect("a subject has no name"))?;
        let dossier = log.dossier(&subject, &checkpoint)?;
        let check = |dossier: &Vec<u8>| {
            let report = check_dossier(&DossierBundle { dossier, files: &[], since: None }, anchor);
            report.report.verdict == Verdict::Verified
        };
        let Some(dossier_ns) = cost(std::slice::from_ref(&dossier), check) else { return Err(refused) };
        let Files { entry, proof, seal, seal_path } = first;
        let beside =
            [entry.len(), seal.len(), seal_path.len()].iter().fold(0, |sum: usize, it| sum.saturating_add(*it));
        Ok(Self {
            entries: log.size(),
            proof_bytes: proof.len(),
            receipt_bytes: proof.len().saturating_add(beside),
            receipts_per_second: 1_000_000_000_u64.checked_div(receipt_ns).unwrap_or_default(),
            dossier_bytes: dossier.len(),
            dossier_ms: figures::ratio(dossier_ns, 1_000_000),
        })
    }

    fn row(&self) -> Vec<String> {
        vec![
            self.entries.to_string(),
            self.proof_bytes.to_string(),
            self.receipt_bytes.to_string(),
            self.receipts_per_second.to_string(),
            self.dossier_bytes.to_string(),
            self.dossier_ms.to_string(),
        ]
    }
}

/// What a check takes for each of these, in nanoseconds of the core's time; none if one fails.
fn cost<T>(items: &[T], check: impl Fn(&T) -> bool) -> Option<u64> {
    let begun = host::thread_time();
    let (mut checked, mut spent) = (0_u64, 0);
    while spent < MEASURED_NS {
        for item in items {
            if !check(item) {
                return None;
            }
            checked = checked.saturating_add(1);
        }
        spent = u64::try_from(host::thread_time().saturating_sub(begun).as_nanos()).unwrap_or(u64::MAX);
    }
    spent.checked_div(checked)
}

impl Weights {
    fn text(&self) -> String {
        let Self { host, program, logs } = self;
        let mut text = format!(
            "machine     {}, {} cores, load {} before\nprogram     plenary {}, {} build for {}\nlog         FG DLT's \
             history, then registrations of synthetic organisations\ndossier     of {SUBJECT}\n",
            host.processor, host.cores, host.load, program.version, program.build, program.target
        );
        let heading = ["ENTRIES", "PROOF B", "RECEIPT B", "RECEIPTS/s/core", "DOSSIER B", "DOSSIER ms"];
        text.push_str(&text::table(&heading, logs.iter().map(Weight::row)));
        text
    }
}
