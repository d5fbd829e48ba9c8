//! Fetches receipts, and checks each before anybody relies on it.

use std::{path::Path, time::Duration};

use plenary_core::{Digest, Genesis, Outcome, Subject};
use plenary_rpc::answer::{Receipt, RecordLine, RuleFinding};
use plenary_verifier::verdict::Verdict;

use crate::{
    client::{anchors, session::Session},
    problem::{EvidenceProblem, Problem},
    screen::Screen,
    submission::receipt_folder::{ReceiptFiles, ReceiptFolder},
    text::{plain, quoted},
};

/// How often a receipt is asked for that validators have not signed for yet, unless less patience is asked for.
const RECEIPT_TRIES: u32 = 20;

/// How long to wait in between.
pub const RECEIPT_PAUSE: Duration = Duration::from_millis(500);

/// What the node has said of a record, and its receipt must bear out.
#[derive(Clone, Debug)]
pub enum Claim {
    /// It is the entry at this place in the log.
    At(u64),
    /// It is about this subject.
    About(Subject),
    /// It was recorded as this line says.
    Recorded(Box<RecordLine>),
}

impl Claim {
    /// What was said and what is proven instead, if the entry at `index` with this outcome belies it.
    fn belied(&self, index: u64, outcome: &Outcome) -> Option<(String, String)> {
        let differ = |said: String, proven: String| (said != proven).then_some((said, proven));
        match self {
            Self::At(place) => differ(format!("is entry {place}"), format!("is entry {index}")),
            Self::About(subject) => {
                let is_about = outcome.subjects.contains(subject);
                (!is_about).then(|| (format!("is about {subject}"), "is not".to_owned()))
            }
            Self::Recorded(line) => {
                let numbered = |number: Option<&str>| format!("has the number {}", number.unwrap_or("none"));
                let found: Vec<RuleFinding> = outcome.findings.iter().cloned().map(RuleFinding::from).collect();
                Self::At(line.index.0)
                    .belied(index, outcome)
                    .or_else(|| differ(numbered(line.number.as_deref()), numbered(outcome.number.as_deref())))
                    .or_else(|| {
                        differ(format!("is in block {}", line.height), format!("is in block {}", outcome.height))
                    })
                    .or_else(|| differ(format!("is of {}", line.time), format!("is of {}", outcome.time)))
                    .or_else(|| {
                        (line.findings != found).then(|| ("has the findings above".to_owned(), "has others".to_owned()))
                    })
            }
        }
    }
}

/// The folder of the receipt of a record without a document.
pub fn default_folder(session: &Session<'_>, id: Digest) -> Result<ReceiptFolder, Problem> {
    let name = format!("{}.receipt", short(id));
    Ok(ReceiptFolder::at(session.machine.data()?.join("receipts").join(name)))
}

/// Fetches a receipt, checks it, and writes it unless it is false or of another record than was meant.
pub fn save_receipt(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    (id, claim): (Digest, Option<&Claim>),
    folder: &ReceiptFolder,
) -> Result<(), Problem> {
    let receipt = fetch(session, id, folder)?;
    let held = ReceiptFiles::of(&session.genesis()?.line, receipt);
    if let Verdict::NotVerified(failure) = held.by_itself() {
        return Err(EvidenceProblem::False { id, failure: Box::new(failure) }.into());
    }
    if let Some(found) = held.id().filter(|found| *found != id) {
        return Err(EvidenceProblem::Other { asked: format!("the receipt of {id}"), found: found.to_string() }.into());
    }
    let belied = claim.zip(held.recorded()).and_then(|(claim, (index, outcome))| claim.belied(index, &outcome));
    let Some((said, proven)) = belied else { return write(session, screen, &held, folder) };
    // Of one's own record it is the right receipt, whatever the node has said before.
    let is_own = matches!(claim, Some(Claim::Recorded(_)));
    if is_own {
        write(session, screen, &held, folder)?;
    }
    let (said, proven) = (plain(&said), plain(&proven));
    Err(EvidenceProblem::Belied { id, said, proven, written: is_own.then(|| folder.path().to_path_buf()) }.into())
}

fn fetch(session: &Session<'_>, id: Digest, folder: &ReceiptFolder) -> Result<Receipt, Problem> {
    let later = format!("plenary receipt get {} fetches the receipt in some seconds", quoted(folder.path()));
    let patience = u32::try_from(session.settings.wait_s.saturating_mul(2)).unwrap_or(u32::MAX);
    let mut tries = RECEIPT_TRIES.min(patience).max(1);
    loop {
        match session.remote.ask(async |client| client.receipt(id).await) {
            Err(problem) if problem.is_refusal("not_cosigned") => {
                tries = tries.saturating_sub(1);
                if tries == 0 {
                    return Err(Problem::NotCosigned { later });
                }
                session.remote.pause(RECEIPT_PAUSE);
            }
            other => return other,
        }
    }
}

fn write(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    held: &ReceiptFiles,
    folder: &ReceiptFolder,
) -> Result<(), Problem> {
    let of_this_ledger = folder.receipt().ok().flatten().filter(|earlier| earlier.genesis == held.genesis);
    let heads = of_this_ledger.and_then(|earlier| earlier.head()).zip(held.head());
    let is_in_doubt = heads.is_some_and(|(earlier, next)| !session.remote.shows_one_log(earlier, next));
    if let Some(aside) = folder.keep_earlier(held, is_in_doubt)? {
        screen.say(&format!("kept       the receipt that was there as {}", aside.path().display()));
        if is_in_doubt {
            screen.warn(&[of_another_log(&aside.path().join("proof"))]);
        }
    }
    folder.write_receipt(held)?;
    let ledger = Genesis::ledger(&held.genesis);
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

/// What is said of a receipt's proof or a dossier that was kept because the node does not bear it out.
pub fn of_another_log(kept: &Path) -> String {
    let check = format!("plenary verify ledger --since {}", quoted(kept));
    format!("the node does not show that both are of one log; this tells whether it is behind, or worse: {check}")
}

/// The first digits of a record's id, for a file's name.
pub fn short(id: Digest) -> String {
    id.to_hex().chars().take(12).collect()
}

#[cfg(test)]
mod tests {
    use plenary_core::{Height, Moment};
    use serde_json::json;

    use super::*;

    #[test]
    fn a_submission_s_place_in_the_log_is_held_against_its_proof() {
        let time = "2017-06-07T09:30:00Z";
        let line = json!({ "index": 7, "id": Digest::ZERO.to_string(), "type": "meeting.open", "at": time,
            "signers": [], "height": 0, "time": time, "subjects": [], "findings": [] });
        let claim = Claim::Recorded(serde_json::from_value(line).unwrap());
        let time = Moment::parse(time).unwrap();
        let outcome =
            Outcome { height: Height::GENESIS, time, number: None, subjects: Vec::new(), findings: Vec::new() };
        assert_eq!(claim.belied(7, &outcome), None);
        assert_eq!(claim.belied(8, &outcome), Some(("is entry 7".to_owned(), "is entry 8".to_owned())));
    }
}
