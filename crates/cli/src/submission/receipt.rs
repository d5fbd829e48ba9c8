//! Fetches receipts, and checks each before anybody relies on it.

use std::time::Duration;

use plenary_core::Digest;
use plenary_verifier::verdict::Verdict;

use crate::{
    client::{anchors, session::Session},
    problem::Problem,
    screen::Screen,
    submission::receipt_folder::{ReceiptFiles, ReceiptFolder},
    text::quoted,
};

/// How often a receipt is asked for that validators have not signed for yet, unless less patience is asked for.
const RECEIPT_TRIES: u32 = 20;

/// How long to wait in between.
pub const RECEIPT_PAUSE: Duration = Duration::from_millis(500);

/// The folder of the receipt of a record without a document.
pub fn default_folder(session: &Session<'_>, id: Digest) -> Result<ReceiptFolder, Problem> {
    let name = format!("{}.receipt", short(id));
    Ok(ReceiptFolder::at(session.machine.data()?.join("receipts").join(name)))
}

/// Fetches a receipt, checks it, and writes it unless it is false or of another record.
pub fn save_receipt(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    id: Digest,
    folder: &ReceiptFolder,
) -> Result<(), Problem> {
    let later = format!("plenary receipt get {} fetches the receipt in some seconds", quoted(folder.path()));
    let patience = u32::try_from(session.settings.wait_s.saturating_mul(2)).unwrap_or(u32::MAX);
    let mut tries = RECEIPT_TRIES.min(patience).max(1);
    let receipt = loop {
        match session.remote.ask(async |client| client.receipt(id).await) {
            Err(problem) if problem.is_refusal("not_cosigned") => {
                tries = tries.saturating_sub(1);
                if tries == 0 {
                    return Err(Problem::NotCosigned { later });
                }
                session.remote.pause(RECEIPT_PAUSE);
            }
            other => break other?,
        }
    };
    let genesis = session.genesis()?;
    let held = ReceiptFiles::of(&genesis.line, receipt);
    if let Verdict::NotVerified(failure) = held.by_itself() {
        return Err(Problem::FalseReceipt { id, failure: Box::new(failure) });
    }
    if let Some(found) = held.id().filter(|found| *found != id) {
        return Err(Problem::OtherEvidence { asked: format!("the receipt of {id}"), found: found.to_string() });
    }
    if let Some(aside) = folder.keep_earlier(&held)? {
        screen.say(&format!("kept       the receipt that was there as {}", aside.path().display()));
    }
    folder.write_receipt(&held)?;
    let ledger = genesis.ledger.0;
    let trusted = anchors::choose(None, session.machine, ledger)?;
    let verdict = held.check(None, trusted.or(Some(ledger))).verdict;
    let told = match (trusted, &verdict) {
        // The node alone has said which ledger this is.
        (None, Verdict::Verified) => format!("holds, if {ledger} is your ledger"),
        _ => verdict.as_str().to_owned(),
    };
    screen.say(&format!("receipt    {} ({told})", folder.path().display()));
    Ok(())
}

/// The first digits of a record's id, for a file's name.
pub fn short(id: Digest) -> String {
    id.to_hex().chars().take(12).collect()
}
