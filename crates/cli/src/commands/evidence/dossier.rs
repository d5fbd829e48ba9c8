//! `plenary dossier`: fetches a subject's dossier as one file, and checks it.
//!
//! Documents and disclosures that somebody holds are put into the file beside
//! what the node gave. It is written only if it is verified as it stands.

use std::path::{Path, PathBuf};

use plenary_core::{
    Checkpoint, Digest, Disclosure, Dossier, DossierError, Genesis, Subject, archive::ARCHIVE_BYTES_MAX,
    commitment::DISCLOSURE_BYTES_MAX,
};
use plenary_rpc::{answer, client::ClientError, reason::Reason};
use plenary_verifier::dossier::{DossierBundle, check_dossier};
use serde_json::json;

use crate::{
    args::{DossierArgs, DossierVerb},
    client::{anchors, session::Session},
    commands::verify::dossier::{is_one, read_older, unpacking},
    exit::Exit,
    files::{read_file, replace},
    problem::{EvidenceProblem, Problem},
    screen::Screen,
    submission::{document, receipt::of_another_log},
    text::quoted,
};

/// How often a node is asked for a dossier while its newest block is not cosigned; it waits a second each time.
const TRIES: usize = 3;

/// Carries out a verb.
pub fn run(verb: &DossierVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        DossierVerb::Get { subject, args } => get(&meant(subject, session)?, args, session, screen),
        DossierVerb::Explain { file, script } => explain(file, *script, screen),
    }
}

/// Says how a dossier is checked without this program, or prints the script that does it.
fn explain(file: &Path, is_script: bool, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let bytes = read_file(file, ARCHIVE_BYTES_MAX)?;
    let path = quoted(file);
    let unreadable = |error: DossierError| Problem::usage(format!("{path}: {error}"), "give a dossier");
    let dossier = Dossier::read(&bytes).map_err(unreadable)?;
    let command = format!("{path} sha256:ANCHOR");
    if is_script {
        screen.file("script", plenary_verifier::DOSSIER_SCRIPT)?;
        return screen.done(&format!("bash SCRIPT {command}"));
    }
    let (subject, entries) = (&dossier.about.subject, dossier.entries.len());
    let script = format!("plenary dossier explain {path} --script");
    screen.json(&json!({
        "subject": subject.as_str(), "entries": entries, "script": script, "arguments": command,
    }))?;
    let unpack = unpacking(file);
    screen.show(&format!(
        "{path} holds {entries} entries of the log, about {subject} and what its records rest on.\n\
         \nEach file in it can be checked by itself:\n\
         \n  {unpack}\n  (printf '\\0'; cat entries/0000000000000000) | sha256sum    # the ledger's name\n\
         \nAll of it but the group's rules, with bash, openssl and ssh-keygen alone (exit code 17 if it holds):\n\
         \n  {script} > verify-dossier.sh\n  bash verify-dossier.sh {command}\n\
         \nTake ANCHOR from a printed circular or another channel, and never from the dossier."
    ))?;
    screen.done(&format!("plenary verify dossier {path}"))
}

/// The subject that is meant: as the ledger has it, or one of the group such as `meeting/1`.
fn meant(text: &str, session: &Session<'_>) -> Result<Subject, Problem> {
    let remedy = "give a subject such as fg-dlt/deliverable/D1.1, organization/tsb or validators";
    let subject = Subject::parse(text).ok_or_else(|| Problem::usage(format!("{text:?} is no subject"), remedy))?;
    let is_of_ledger = text == "validators" || text.starts_with("organization/");
    let is_of_group = session.group().is_ok_and(|group| text.starts_with(&format!("{group}/")));
    if is_of_ledger || is_of_group { Ok(subject) } else { session.subject(text) }
}

/// Fetches the dossier of `subject`, checks it, and writes it to a file.
pub fn get(
    subject: &Subject,
    args: &DossierArgs,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let older = args.since.as_deref().map(read_older).transpose()?;
    let since = older.as_ref().map(|older| older.head.size);
    let answer = fetch(subject, args, since, session).map_err(|problem| naming(subject, problem))?;
    let unreadable = |error: DossierError| {
        Problem::not_found(
            format!("the node's dossier cannot be read: {error}"),
            "use a program of the node's version, or ask another node",
        )
    };
    let mut dossier = Dossier::read(&answer.file.0).map_err(unreadable)?;
    if dossier.about.subject != *subject {
        let (asked, found) = (format!("the dossier of {subject}"), dossier.about.subject.to_string());
        return Err(EvidenceProblem::Other { asked, found }.into());
    }
    for path in &args.documents {
        let content = read_file(path, document::BYTES_MAX)?;
        dossier.documents.insert(Digest::of(&content), content.into());
    }
    for path in &args.disclosures {
        let line = read_file(path, DISCLOSURE_BYTES_MAX)?;
        let wrong = |error| Problem::usage(format!("{}: {error}", path.display()), "give a disclosure of the vault");
        let disclosure = Disclosure::read_line(&line).map_err(wrong)?;
        dossier.disclosures.insert(disclosure.commitment(), line.into());
    }
    let bytes = dossier.write().map_err(unreadable)?;
    let since = older.map(|older| older.to_string());
    let bundle = DossierBundle { dossier: &bytes, files: &[], since: since.as_ref().map(String::as_bytes) };
    let ledger = session.genesis()?.ledger.0;
    let trusted = anchors::choose(None, session.machine, ledger)?;
    let report = check_dossier(&bundle, trusted.or(Some(ledger)));
    let exit = Exit::of_verdict(&report.report.verdict);
    if exit != Exit::Done {
        screen.json(&report.to_json())?;
        screen.show(&report.to_string())?;
        screen.say("nothing was written");
        return Ok(exit);
    }
    let path = args.out.clone().unwrap_or_else(|| PathBuf::from(format!("{}.tar", subject.as_str().replace('/', "."))));
    keep_earlier(&path, &dossier, session, screen)?;
    replace(&path, &bytes)?;
    let path = path.display().to_string();
    let digest = Digest::of(&bytes);
    screen.json(&json!({
        "subject": subject.as_str(), "file": path, "bytes": bytes.len(), "digest": digest.to_string(),
        "entries": dossier.entries.len(), "chains": dossier.slots.len(),
    }))?;
    screen.show(&format!("written    {path}"))?;
    let (entries, chains) = (dossier.entries.len(), dossier.slots.len());
    // Without an anchor the node alone has said which ledger this is.
    let told = trusted.map_or_else(|| format!("holds, if {ledger} is your ledger"), |_| "VERIFIED".to_owned());
    screen.say(&format!("dossier    of {subject}: {entries} entries, {chains} chains ({told})"));
    screen.next(&format!("plenary verify dossier {}", quoted(&path)));
    Ok(exit)
}

/// Copies the dossier at `path` beside it, unless it is shown to be of one log with the `next`.
///
/// Its checkpoint may be all that is left to show what validators had signed before they rewrote the ledger.
fn keep_earlier(
    path: &Path,
    next: &Dossier<'_>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<(), Problem> {
    let bytes = if path.is_file() && is_one(path) { read_file(path, ARCHIVE_BYTES_MAX)? } else { return Ok(()) };
    // One that this program cannot read may be of a later version, or have its checkpoint whole.
    let earlier = Dossier::read(&bytes).ok();
    let head = |it: &Dossier<'_>| Some(Checkpoint::parse(str::from_utf8(&it.checkpoint).ok()?).ok()?.head);
    let heads = earlier.as_ref().and_then(head).zip(head(next));
    if heads.is_some_and(|(earlier, next)| session.remote.shows_one_log(earlier, next)) {
        return Ok(());
    }
    let aside = path.with_extension(format!("earlier-{:.12}.tar", Digest::of(&bytes).to_hex()));
    replace(&aside, &bytes)?;
    screen.say(&format!("kept       the dossier that was there as {}", aside.display()));
    let ledger = |it: &Dossier<'_>| Some(Genesis::ledger(&it.entries.get(&0)?.entry));
    if heads.is_some() && earlier.as_ref().and_then(ledger) == ledger(next) {
        screen.warn(&[of_another_log(&aside)]);
    }
    Ok(())
}

/// Adds the subject to a node's word that there is no such one: it is not quite what the person has typed.
fn naming(subject: &Subject, mut problem: Problem) -> Problem {
    if let Problem::Node(ClientError::Refused { data, .. }) = &mut problem
        && data.reason == Reason::NO_SUCH_SUBJECT.as_str()
    {
        data.facts.insert("subject".to_owned(), subject.as_str().into());
    }
    problem
}

fn fetch(
    subject: &Subject,
    args: &DossierArgs,
    since: Option<u64>,
    session: &Session<'_>,
) -> Result<answer::Dossier, Problem> {
    let ask = || {
        session.remote.ask(async |client| {
            if args.approval { client.approval_dossier(subject).await } else { client.dossier(subject, since).await }
        })
    };
    for _ in 1..TRIES {
        match ask() {
            Err(problem) if problem.is_refusal("not_cosigned") => {}
            other => return other,
        }
    }
    ask()
}
