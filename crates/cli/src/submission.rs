//! A record's way from a draft to the ledger: shown, signed, sent, waited for.

use std::{
    path::{Path, PathBuf},
    time::Duration,
};

use plenary_core::{Digest, PartialRecord, Record, RecordFile, Signer};
use plenary_procedure::record::{RecordType, Signing};
use plenary_rpc::{
    answer::{Submission, SubmissionState},
    client::ClientError,
};
use serde::Serialize;
use serde_json::json;

use crate::{
    client::{keyfile::KeyFile, session::Session},
    exit::Exit,
    files,
    problem::Problem,
    screen::{Screen, record::recorded},
    submission::{
        draft::Draft,
        receipt::{Claim, RECEIPT_PAUSE, default_folder, save_receipt, short},
        receipt_folder::ReceiptFolder,
        review::{Review, slow_clock},
    },
    text::{plain, quoted},
};

pub mod document;
pub mod draft;
pub mod enclosures;
pub mod hygiene;
pub mod identity;
pub mod receipt;
pub mod receipt_folder;
pub mod review;
pub mod signers;
pub mod transfer;

/// The longest wait that a node is asked for at once.
const ASK: Duration = Duration::from_secs(9);

/// Where the files of a submission go, and what the person can do next.
#[derive(Clone, Debug)]
pub struct FollowUp {
    /// The document that was submitted, beside which its receipt is put.
    pub document: Option<PathBuf>,
    /// The next command, in which `{number}` is the number that the ledger gave.
    pub next: String,
}

impl FollowUp {
    /// No document; `next` is the next command.
    pub fn then(next: impl Into<String>) -> Self {
        Self { document: None, next: next.into() }
    }
}

/// Who begins a record of the group: their key, and all its signers.
pub struct Author {
    key: KeyFile,
    record_type: RecordType,
    signers: Vec<Signer>,
}

impl Author {
    /// The holder of the person's key: in the role that was named, or else as the first of `usual` if they can.
    pub fn find(record_type: RecordType, usual: Signing, session: &Session<'_>) -> Result<Self, Problem> {
        let key = session.key()?;
        let signers = signers::of_command(record_type, usual, &key, session)?;
        Ok(Self { key, record_type, signers })
    }

    /// Signs the record, and sends it or passes it on.
    pub fn send<T: Serialize>(
        self,
        body: &T,
        follow_up: &FollowUp,
        (session, screen): (&Session<'_>, &mut Screen<'_>),
    ) -> Result<Exit, Problem> {
        let draft = Draft::new(self.record_type, session.group()?, body, self.signers)?;
        send(session, screen, &self.key, &draft, follow_up)
    }
}

/// Signs and sends a draft, or only shows it.
///
/// A draft of several signers is signed by the first, and written to a file
/// that is passed on.
pub fn send(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    key: &KeyFile,
    draft: &Draft,
    follow_up: &FollowUp,
) -> Result<Exit, Problem> {
    let line = draft.line(session.ledger()?, session.machine.now())?;
    let mut partial = PartialRecord::unsigned(line)?;
    if session.settings.is_dry_run {
        return show_dry_run(session, screen, &partial, "nothing was signed (dry run)");
    }
    if let Some(sent) = unsettled(session, partial.record(), follow_up)? {
        screen.say("this was sent before, and has no receipt yet: it is sent again as it was signed then");
        return submit(session, screen, &sent, follow_up);
    }
    sign(session, screen, key, &mut partial)?;
    if partial.next_signer().is_some() {
        enclosures::enclose(&path(&partial), &draft.body, session, screen)?;
        enclosures::leave(&draft.body, session, screen);
        return pass_on(screen, &partial, &path(&partial));
    }
    submit(session, screen, &partial.complete()?, follow_up)
}

/// The same record from an earlier attempt whose end is not known: signed anew, it could be recorded twice.
fn unsettled(session: &Session<'_>, record: &Record, follow_up: &FollowUp) -> Result<Option<RecordFile>, Problem> {
    let Some(folder) = follow_up.document.as_deref().map(ReceiptFolder::beside) else { return Ok(None) };
    let Some(sent) = folder.record()?.and_then(|bytes| RecordFile::parse(&bytes).ok()) else { return Ok(None) };
    let has_receipt = folder.receipt()?.is_some_and(|receipt| receipt.entry.starts_with(sent.bytes()));
    let Record { at, signed, expires, .. } = *record;
    if has_receipt || *record != (Record { at, signed, expires, ..sent.record().clone() }) {
        return Ok(None);
    }
    let state = session.remote.ask(async |client| client.submission(sent.id(), Duration::ZERO).await)?.state;
    Ok(matches!(state, SubmissionState::Pending | SubmissionState::Final).then_some(sent))
}

/// Shows the line that would be signed or sent, and what the rules would find; `not_done` is said of it.
pub fn show_dry_run(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    partial: &PartialRecord,
    not_done: &str,
) -> Result<Exit, Problem> {
    let line = String::from_utf8_lossy(partial.line()).into_owned();
    screen.show(&format!("{}\nrecord {}\n", plain(line.trim_end()), partial.id()))?;
    let review = Review::of(partial, None, session);
    screen.json(
        &json!({ "id": partial.id().to_string(), "line": line, "preview": review.preview, "doubts": review.doubts }),
    )?;
    screen.say(&review.outlook());
    let next = if review.is_refused() { "the same, once that is put right" } else { "the same without --dry-run" };
    screen.warn(&[review.notes, review.doubts].concat());
    screen.say(not_done);
    screen.done(next)
}

/// Adds the next signature.
pub fn sign(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    key: &KeyFile,
    partial: &mut PartialRecord,
) -> Result<(), Problem> {
    sign_all(session, screen, key, std::slice::from_mut(partial))
}

/// The same for several records, with one passphrase.
pub fn sign_all(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    key: &KeyFile,
    partials: &mut [PartialRecord],
) -> Result<(), Problem> {
    let mut signers = Vec::new();
    for partial in partials.iter() {
        signers.push(partial.next_signer().cloned().ok_or_else(all_signed)?);
        let review = Review::of(partial, Some(key.public()), session);
        review.check_key()?;
        screen.warn(&review.notes);
        screen.ask_back(&review.doubts)?;
    }
    let armours =
        key.sign_all(&partials.iter().map(PartialRecord::line).collect::<Vec<_>>(), session.settings.may_ask)?;
    for ((partial, armour), Signer { role, who }) in partials.iter_mut().zip(armours).zip(signers) {
        partial.add(armour)?;
        screen.say(&format!("signed     as {role} {who} with {}", key.public().fingerprint()));
    }
    Ok(())
}

/// The problem that nobody is left to sign.
pub fn all_signed() -> Problem {
    Problem::RecordStep {
        what: "all signers of the record have signed".to_owned(),
        remedy: "plenary record submit FILE sends it".to_owned(),
    }
}

/// The file of a record that is passed from hand to hand.
pub fn path(partial: &PartialRecord) -> PathBuf {
    PathBuf::from(format!("{}-{}.record", partial.record().record_type, short(partial.id())))
}

/// Writes a record that others have to sign, too.
pub fn pass_on(screen: &mut Screen<'_>, partial: &PartialRecord, path: &Path) -> Result<Exit, Problem> {
    files::replace(path, &partial.bytes())?;
    let (shown, typed) = (path.display(), quoted(path));
    match partial.next_signer() {
        Some(Signer { role, who }) => {
            screen.show(&format!("written    {shown}\nmissing    the signature of the {role} {who}\n"))?;
            screen.json(&json!({ "id": partial.id().to_string(), "file": shown.to_string(),
                "missing": { "as": role.as_str(), "who": who.as_str() } }))?;
            screen.say(&format!("pass it on, or leave it with the nodes: plenary record deposit {typed}"));
            screen.done(&format!("plenary record sign {typed}    (by the {role}, before {})", partial.record().expires))
        }
        None => {
            screen.show(&format!("written    {shown}\ncomplete   all have signed\n"))?;
            screen.json(&json!({ "id": partial.id().to_string(), "file": shown.to_string() }))?;
            screen.done(&format!("plenary record submit {typed}"))
        }
    }
}

/// Sends a record, waits until it is final, and saves its receipt.
pub fn submit(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    file: &RecordFile,
    follow_up: &FollowUp,
) -> Result<Exit, Problem> {
    file.clone().verify()?;
    let folder = folder(session, file.id(), follow_up)?;
    folder.write_record(file.bytes())?;
    let submission = match wait_for(session, file.id(), &file.to_string(), &folder) {
        Err(pending @ Problem::Pending { .. }) => {
            // Nodes keep what a waiting record names, and nobody else may have it.
            if let Err(problem) = transfer::put_waiting(&file.record().body, session, screen) {
                screen.say(&problem.message());
            }
            return Err(pending);
        }
        // Whether it arrived before the line broke, nobody here knows.
        Err(Problem::Node(
            error @ (ClientError::Unreachable(_) | ClientError::TimedOut { .. } | ClientError::Protocol { .. }),
        )) => {
            return Err(Problem::Unsettled { error, record: folder.path().join("record") });
        }
        Err(Problem::Node(ClientError::Refused { code, mut data })) => {
            if let Some(remedy) = slow_clock(&data, file.record(), session.machine.now()) {
                data.remedy = remedy;
            }
            return Err(ClientError::Refused { code, data }.into());
        }
        submission => submission?,
    };
    let printed = screen.json(&submission);
    let line = submission.record.ok_or(Problem::Defect("a final record came without its entry"))?;
    // The record is final whether or not that can be printed, so its files and its receipt follow all the same.
    let printed = printed.and_then(|()| screen.show(&recorded(&line)));
    // The receipt may not be there yet, and the files need not wait for it.
    let sent = transfer::put_named(file.record(), session, screen);
    let number = line.number.as_deref().map_or_default(plain);
    let saved = save_receipt(session, screen, (file.id(), Some(&Claim::Recorded(Box::new(line)))), &folder);
    if let (Err(_), Err(problem)) = (&sent, &saved) {
        screen.say(&problem.message());
    }
    sent.and(saved).and(printed)?;
    screen.done(&follow_up.next.replace("{number}", &number))
}

fn folder(session: &Session<'_>, id: Digest, follow_up: &FollowUp) -> Result<ReceiptFolder, Problem> {
    match &follow_up.document {
        Some(document) => Ok(ReceiptFolder::beside(document)),
        None => default_folder(session, id),
    }
}

fn wait_for(session: &Session<'_>, id: Digest, text: &str, folder: &ReceiptFolder) -> Result<Submission, Problem> {
    let mut left = Duration::from_secs(session.settings.wait_s);
    let mut step = left.min(ASK);
    let mut submission = session.remote.ask(async |client| client.submit(text, step).await)?;
    loop {
        left = left.saturating_sub(step);
        step = left.min(ASK);
        match (submission.state, submission.refusal) {
            (SubmissionState::Final, _) => return Ok(Submission { refusal: None, ..submission }),
            (SubmissionState::Refused, Some(refusal)) => {
                let (code, data) = (refusal.code, Box::new(refusal.data));
                return Err(ClientError::Refused { code, data }.into());
            }
            (SubmissionState::Pending | SubmissionState::Unknown | SubmissionState::Refused, _) if step.is_zero() => {
                let later =
                    format!("plenary receipt get {} fetches its receipt once it is final", quoted(folder.path()));
                return Err(Problem::Pending { id, later });
            }
            (SubmissionState::Pending | SubmissionState::Unknown | SubmissionState::Refused, _) => {
                submission = session.remote.ask(async |client| client.submission(id, step).await)?;
                // A node that does not know it answers at once; it is not asked in haste.
                if submission.state == SubmissionState::Unknown {
                    session.remote.pause(step.min(RECEIPT_PAUSE));
                }
            }
        }
    }
}
