//! `plenary verify`: checks a file, a receipt, a dossier or a whole ledger against what the person trusts.
//!
//! A file, a receipt and a dossier are checked without a network; the verdict is the verifier's.

use std::path::Path;

use plenary_core::{Digest, Genesis, Object};
use plenary_node::home::BrokenLink;
use plenary_verifier::{page, receipt::FileIdentity};
use serde_json::json;

use crate::{
    args::{VerifyArgs, VerifyDossier, VerifyWhat},
    client::{anchors, session::Session},
    commands::verify::{ledger::ReplayRequest, mishap::Mishap},
    exit::Exit,
    files::{read_file, replace},
    problem::Problem,
    screen::Screen,
    submission::{
        document,
        receipt_folder::{ReceiptFiles, ReceiptFolder},
    },
    text::quoted,
};

pub mod dossier;
pub mod epochs;
pub mod fork;
pub mod home;
pub mod known_heads;
pub mod ledger;
pub mod mishap;
pub mod node;
pub mod unverified;
pub mod verdict;

/// Carries out what was asked.
pub fn run(args: &VerifyArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    if let Some(path) = &args.write_page {
        return write_page(path, screen);
    }
    // The verdict on such a file reads as one on the ledger. A pipe is left alone: it can be read only once.
    if let Some(VerifyWhat::Ledger { since: Some(path), .. } | VerifyWhat::Node { since: Some(path), .. }) = &args.what
        && path.is_file()
        && dossier::read_older(path).is_err()
    {
        screen.warn(&[format!("{} is no checkpoint; plenary checkpoint show writes one", quoted(path))]);
    }
    let anchor = args.anchor.as_deref();
    match (&args.what, &args.file) {
        (Some(VerifyWhat::Ledger { from, since }), _) => {
            ledger::run(ReplayRequest { from: from.as_deref(), since: since.as_deref(), anchor }, session, screen)
        }
        (Some(VerifyWhat::Node { urls, since }), _) => node::run(urls, since.as_deref(), anchor, session, screen),
        (Some(VerifyWhat::Home { folder }), _) => home::run(folder, screen),
        (Some(VerifyWhat::Receipt { folder }), _) => {
            check(&ReceiptFolder::at(folder.clone()), None, anchor, (session, screen))
        }
        (Some(VerifyWhat::Dossier(args)), _) => dossier::verify(args, anchor, session, screen),
        (None, Some(file)) if args.receipt.is_none() && dossier::is_one(file) => {
            let args = VerifyDossier { dossier: file.clone(), files: Vec::new(), since: None };
            dossier::verify(&args, anchor, session, screen)
        }
        (None, Some(file)) if args.receipt.is_none() && (file.is_dir() || mishap::is_receipt_archive(file)) => {
            check(&ReceiptFolder::at(file.clone()), None, anchor, (session, screen))
        }
        (None, Some(file)) => {
            let document = read_file(file, document::BYTES_MAX)?;
            let downloaded = file.with_added_extension("receipt.tar");
            let downloaded = Some(downloaded).filter(|it| it.exists() && !ReceiptFolder::beside(file).path().exists());
            let folder =
                args.receipt.clone().or(downloaded).map_or_else(|| ReceiptFolder::beside(file), ReceiptFolder::at);
            check(&folder, Some((file.as_path(), FileIdentity::of(&document))), anchor, (session, screen))
        }
        (None, None) => {
            Err(Problem::usage("nothing is given to check", "give a file, or receipt FOLDER, dossier FILE, or ledger"))
        }
    }
}

/// Writes the page that verifies files in a browser; one version always writes the same bytes.
fn write_page(path: &Path, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let page = page::page();
    replace(path, page.as_bytes())?;
    let (path, digest) = (path.display().to_string(), Digest::of(page.as_bytes()));
    screen.json(&json!({ "page": path, "digest": digest.to_string() }))?;
    screen.show(&format!("written    {path}, {digest}"))?;
    screen.say("open it in a browser; whoever writes it with this version gets the same hash");
    screen.done(&format!("sha256sum {}", quoted(&path)))
}

fn check(
    folder: &ReceiptFolder,
    document: Option<(&Path, FileIdentity)>,
    anchor: Option<&str>,
    (session, screen): (&Session<'_>, &mut Screen<'_>),
) -> Result<Exit, Problem> {
    let file = document.map(|(file, _)| file);
    let held = match read(folder) {
        Err(Problem::FileMissing { path } | Problem::FileAway(BrokenLink { link: path, .. })) => {
            return missing(folder, &path, file, screen);
        }
        held => held?,
    };
    let own = mishap::own_anchor(anchor, folder.path(), session.machine);
    let anchor = anchors::choose(anchor, session.machine, Genesis::ledger(&held.genesis))?.filter(|_| own.is_none());
    let report = held.check(document.map(|(_, identity)| identity), anchor);
    let exit = Exit::of_verdict(&report.verdict);
    if let Some(mishap) = own.or_else(|| mishap::line_ends(&held)).filter(|_| exit != Exit::Done) {
        return mishap.tell(exit, report.to_json(), screen);
    }
    screen.json(&report.to_json())?;
    screen.show(&report.to_string())?;
    if exit == Exit::Done && folder.path().is_dir() {
        screen.next(&format!("plenary receipt show {}", quoted(folder.path())));
    } else if let Some((file, identity)) = document
        && let Some(earlier) = folder.earlier_of(identity, anchor)
    {
        screen.say("a receipt that was in this folder before names the file");
        screen.next(&format!("plenary verify {} --receipt {}", quoted(file), quoted(earlier.path())));
    }
    Ok(exit)
}

/// The files of a receipt, out of its folder or its archive.
fn read(receipt: &ReceiptFolder) -> Result<ReceiptFiles, Problem> {
    let path = receipt.path();
    if !path.is_file() {
        return receipt.whole();
    }
    let scratch = tempfile::tempdir().map_err(|error| Problem::file(std::env::temp_dir(), error))?;
    let unpacked = ReceiptFolder::unpack(&read_file(path, document::BYTES_MAX)?, scratch.path())?;
    let what = format!("{} is neither the folder of a receipt nor its archive as a node gives it", path.display());
    unpacked
        .ok_or_else(|| Problem::usage(what, "if it is packed, unpack it; give the folder that holds the file proof"))?
        .whole()
}

/// Shows that a receipt lacks a `part`, which is a verdict and not an error.
fn missing(folder: &ReceiptFolder, part: &Path, file: Option<&Path>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut reason = format!("there is no whole receipt in {}", folder.path().display());
    if folder.path().exists() {
        reason.push_str(&format!(": {} is missing", part.file_name().unwrap_or_default().display()));
    }
    let next = format!("plenary receipt get {}", quoted(file.unwrap_or_else(|| folder.path())));
    let mishap = match file.filter(|_| !folder.path().exists()).and_then(mishap::packed) {
        Some(packed) => Mishap {
            reason: format!("{reason}, and {}", packed.reason),
            next: format!("{next}    (or {})", packed.next),
        },
        None => Mishap { reason, next },
    };
    mishap.tell(Exit::CannotTell, Object::from_iter([("steps".to_owned(), json!([]))]), screen)
}
