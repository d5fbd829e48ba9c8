//! `plenary receipt`: fetches receipts, shows what they say, and explains how to check them.

use std::{path::Path, time::Duration};

use plenary_core::{Digest, Genesis, Outcome, Receipt, RecordEntry, RecordFile, Subject};
use plenary_rpc::answer::{RuleFinding, SubmissionState};
use plenary_verifier::{checks, receipt::FileIdentity};
use serde_json::json;

use crate::{
    args::ReceiptVerb,
    client::{lookup, session::Session},
    exit::Exit,
    files::read_file,
    problem::Problem,
    screen::{Screen, findings, record},
    submission::{
        document,
        receipt::{self, Claim},
        receipt_folder::{ReceiptFiles, ReceiptFolder},
    },
    text::{plain, quoted},
};

/// Carries out a verb.
pub fn run(verb: &ReceiptVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        ReceiptVerb::Get { what, out } => get(session, screen, what, out.as_deref()),
        ReceiptVerb::Show { file } => show(screen, file),
        ReceiptVerb::Explain { file, script } => explain(screen, file, *script),
    }
}

fn get(session: &Session<'_>, screen: &mut Screen<'_>, what: &str, out: Option<&Path>) -> Result<Exit, Problem> {
    let (id, claim, usual) = find(session, screen, what)?;
    let is_usual = out.is_none();
    let folder = out.map_or(usual, |path| ReceiptFolder::at(path.to_path_buf()));
    receipt::save_receipt(session, screen, (id, claim.as_ref()), &folder)?;
    let path = folder.path().display().to_string();
    screen.json(&json!({ "id": id.to_string(), "folder": path }))?;
    screen.show(&path)?;
    // Verifying a file finds the receipt beside it.
    let is_file = is_usual && Path::new(what).is_file();
    screen.done(&if is_file {
        format!("plenary verify {}", quoted(what))
    } else {
        format!("plenary verify receipt {}", quoted(&path))
    })
}

/// The record that `what` names, the node's word for that if it takes one, and the usual folder of its receipt.
fn find(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    what: &str,
) -> Result<(Digest, Option<Claim>, ReceiptFolder), Problem> {
    let path = Path::new(what);
    let folder = ReceiptFolder::beside(path);
    let kept = match folder.record()? {
        Some(record) => Some(RecordFile::parse(&record)?),
        None => folder.receipt()?.map(|held| read(&held)).transpose()?.map(|(record, ..)| record),
    };
    if path.is_file() {
        return Ok((of_file(session, screen, path, kept.as_ref())?, None, folder));
    }
    if let Some(kept) = kept {
        return Ok((kept.id(), None, folder));
    }
    let (id, claim) = match Digest::parse(what) {
        Some(id) => (id, None),
        None if what.bytes().all(|byte| byte.is_ascii_digit()) => {
            (lookup::find(session, what)?.line.id.0, what.parse().ok().map(Claim::At))
        }
        None => by_number(session, what).map(|(id, subject)| (id, Some(Claim::About(subject))))?,
    };
    Ok((id, claim, receipt::default_folder(session, id)?))
}

/// The record of a file, beside which one may be `kept` already.
///
/// That one may have been refused, or the file edited since, and the file have come in by another way.
fn of_file(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    path: &Path,
    kept: Option<&RecordFile>,
) -> Result<Digest, Problem> {
    let identity = FileIdentity::of(&read_file(path, document::BYTES_MAX)?);
    let Some(kept) = kept else { return by_content(session, screen, path, identity) };
    let named = checks::documents(&kept.record().body);
    // A form has its receipt beside it too, and is none of the documents that it names.
    let is_form = path.extension().is_some_and(|it| it.eq_ignore_ascii_case("toml"));
    let is_of_others = !is_form && !named.is_empty() && named.iter().all(|named| named.file != identity);
    if (is_of_others || is_lost(session, kept.id()))
        && let Ok(instead) = by_content(session, screen, path, identity)
    {
        return Ok(instead);
    }
    if is_of_others {
        screen.warn(&[format!("the record of this receipt does not name {} as it is now", path.display())]);
    }
    Ok(kept.id())
}

/// Whether the node says that a record is neither final nor on its way.
fn is_lost(session: &Session<'_>, id: Digest) -> bool {
    let told = session.remote.ask(async |client| client.submission(id, Duration::ZERO).await);
    told.is_ok_and(|it| matches!(it.state, SubmissionState::Refused | SubmissionState::Unknown))
}

/// The first record that names the file.
fn by_content(
    session: &Session<'_>,
    screen: &mut Screen<'_>,
    path: &Path,
    identity: FileIdentity,
) -> Result<Digest, Problem> {
    screen.say(&format!("hashed     {}: {identity}", path.display()));
    let naming = session.remote.all(async |client, part| client.naming(&identity.digest, part).await)?;
    for line in naming.items {
        let record = lookup::record(session, line.id.0)?;
        let file = RecordFile::parse(record.file.as_bytes())?;
        if checks::documents(&file.record().body).iter().any(|named| named.file == identity) {
            return Ok(file.id());
        }
    }
    Err(Problem::not_found(
        format!("no record names {}: {identity}", path.display()),
        "check that it is the file that was submitted, to the last byte",
    ))
}

/// The first record about the contribution, the deliverable or the meeting with this number, and which it is.
fn by_number(session: &Session<'_>, number: &str) -> Result<(Digest, Subject), Problem> {
    for kind in ["contribution", "deliverable", "meeting"] {
        let subject = session.subject(&format!("{kind}/{number}"))?;
        if let Some(first) = lookup::chain(session, &subject)?.first() {
            return Ok((first.id.0, subject));
        }
    }
    Err(Problem::not_found(
        format!("nothing was given the number {number}"),
        "plenary records list shows what was recorded",
    ))
}

/// The receipt of a file, or that in a folder.
pub fn held(file: &Path) -> Result<(ReceiptFolder, ReceiptFiles), Problem> {
    let folder = ReceiptFolder::beside(file);
    match folder.receipt()? {
        Some(held) => Ok((folder, held)),
        None => Err(Problem::not_found(
            format!("there is no receipt in {}", folder.path().display()),
            format!("plenary receipt get {} fetches it", quoted(file)),
        )),
    }
}

fn read(held: &ReceiptFiles) -> Result<(RecordFile, Outcome, Receipt), Problem> {
    let unreadable = |what: &'static str| {
        Problem::not_found(
            format!("the receipt's {what} cannot be read"),
            "plenary verify receipt FOLDER says what is wrong with it",
        )
    };
    let entry = RecordEntry::split(&held.entry).ok_or_else(|| unreadable("entry"))?;
    let file = RecordFile::parse(entry.file)?;
    let outcome = Outcome::from_line(entry.outcome).map_err(|_| unreadable("outcome"))?;
    let proof = str::from_utf8(&held.proof).ok().and_then(|text| Receipt::parse(text).ok());
    Ok((file, outcome, proof.ok_or_else(|| unreadable("proof"))?))
}

fn show(screen: &mut Screen<'_>, file: &Path) -> Result<Exit, Problem> {
    let (folder, held) = held(file)?;
    let (record, outcome, proof) = read(&held)?;
    let notice = Genesis::from_line(&held.genesis).ok().and_then(|genesis| genesis.notice);
    let findings: Vec<RuleFinding> = outcome.findings.iter().cloned().map(RuleFinding::from).collect();
    screen.json(&json!({
        "id": record.id().to_string(),
        "type": record.record().record_type,
        "body": record.record().body,
        "height": outcome.height.as_u64(),
        "time": outcome.time.to_string(),
        "number": outcome.number,
        "findings": findings,
        "index": proof.index,
        "origin": proof.checkpoint.origin.as_str(),
        "size": proof.checkpoint.head.size,
        "root": proof.checkpoint.head.root.to_string(),
        "notice": notice,
        "cosigned": proof.checkpoint.cosignatures.iter().map(|it| it.name.to_string()).collect::<Vec<_>>(),
    }))?;
    screen.show(&describe(&record, &outcome, &proof))?;
    screen.show(&findings::describe(&findings))?;
    if let Some(notice) = notice {
        screen.say(&format!("notice: {notice}"));
    }
    screen.say("nothing of this has been checked");
    screen.done(&format!("plenary verify receipt {}", quoted(folder.path())))
}

fn describe(file: &RecordFile, outcome: &Outcome, proof: &Receipt) -> String {
    let record = file.record();
    let signers: Vec<String> = record
        .signers
        .iter()
        .zip(file.signatures())
        .map(|(signer, signature)| format!("{} {} with {}", signer.role, signer.who, signature.key().fingerprint()))
        .collect();
    let cosigners: Vec<String> = proof.checkpoint.cosignatures.iter().map(|it| it.name.to_string()).collect();
    let number = outcome.number.as_deref().map_or_else(|| "none".to_owned(), plain);
    format!(
        "record     {}\ntype       {}\nsigned by  {}\nnumber     {number}\nin block   {} at {}\nentry      {} of {} in \
         {}\nroot       {}\ncosigned   {}\n{}",
        file.id(),
        plain(&record.record_type),
        signers.join(", "),
        outcome.height,
        outcome.time,
        proof.index,
        proof.checkpoint.head.size,
        proof.checkpoint.origin,
        proof.checkpoint.head.root,
        cosigners.join(", "),
        record::body(&record.body)
    )
}

fn explain(screen: &mut Screen<'_>, file: &Path, is_script: bool) -> Result<Exit, Problem> {
    let (folder, held) = held(file)?;
    let (record, _, proof) = read(&held)?;
    let document = if file.is_dir() { String::new() } else { format!(" {}", quoted(file)) };
    let path = quoted(folder.path());
    let (head, quorum) = (proof.checkpoint.head, proof.checkpoint.cosignatures.len());
    let lines = record.signatures().len();
    let command = format!("{path}/genesis {path}/entry {path}/proof sha256:ANCHOR{document}");
    if is_script {
        screen.file("script", plenary_verifier::SCRIPT)?;
        return screen.done(&format!("bash SCRIPT {command}"));
    }
    screen.json(&json!({
        "id": record.id().to_string(),
        "signatures": lines,
        "index": proof.index,
        "size": head.size,
        "root": head.root.to_string(),
        "script": "plenary receipt explain --script",
        "arguments": command,
    }))?;
    screen.show(&format!(
        "What the files say, and how to check it without this program:\n\
         \n  {path}/genesis   the ledger's first line; SHA-256 of a zero byte and this file is the ledger's name\n\
         \n      (printf '\\0'; cat {path}/genesis) | sha256sum\n\
         \n  {path}/entry     line 1 is the record, then {lines} SSH signature(s), and last what the ledger found\n\
         \n      head -n 1 {path}/entry | sha256sum        # {}\n\
         \n      ssh-keygen -Y check-novalidate -n plenary-record -s SIGNATURE < LINE-1\n\
         \n  {path}/proof     entry {} of {} is under the root {}, which {quorum} validators signed\n\
         \nAll of it at once, with bash, openssl and ssh-keygen alone:\n\
         \n  plenary receipt explain {} --script > verify-receipt.sh\n  \
         bash verify-receipt.sh {command}\n\
         \nTake ANCHOR from a printed circular or another channel, and never from the receipt.",
        record.id(),
        proof.index,
        head.size,
        head.root,
        quoted(file)
    ))?;
    screen.done(&format!("plenary verify receipt {path}"))
}
