//! `plenary verify dossier`: checks a dossier with nothing but what the person trusts.

use std::path::Path;

use plenary_core::{
    Checkpoint, Digest, Dossier, Genesis, Receipt, archive::ARCHIVE_BYTES_MAX, receipt::RECEIPT_BYTES_MAX,
};
use plenary_verifier::{
    dossier::{DossierBundle, check_dossier},
    receipt::FileIdentity,
};

use crate::{
    args::VerifyDossier,
    client::{anchors, session::Session},
    commands::verify::mishap,
    exit::Exit,
    files::{decode, read_file, read_text},
    problem::Problem,
    screen::Screen,
    submission::document,
    text::quoted,
};

/// What is said of a file that `--since` cannot read.
pub const OLDER: &str = "give a checkpoint, the proof of a receipt, or a dossier";

/// A checkpoint that somebody has kept: its text, a receipt's proof, or a dossier.
pub fn read_older(path: &Path) -> Result<Checkpoint, Problem> {
    let text = checkpoint_in(path)?.map_or_else(|| read_text(path, RECEIPT_BYTES_MAX), Ok)?;
    Receipt::parse(&text)
        .map(|receipt| receipt.checkpoint)
        .or_else(|_| Checkpoint::parse(&text))
        .map_err(|error| Problem::usage(format!("{} is no checkpoint: {error}", path.display()), OLDER))
}

/// The text of a dossier's checkpoint; none if the file is no dossier.
pub fn checkpoint_in(path: &Path) -> Result<Option<String>, Problem> {
    // A pipe can be read only once.
    if !path.is_file() || !is_one(path) {
        return Ok(None);
    }
    let bytes = read_file(path, ARCHIVE_BYTES_MAX)?;
    let dossier =
        Dossier::read(&bytes).map_err(|error| Problem::usage(format!("{}: {error}", path.display()), OLDER))?;
    decode(path, &dossier.checkpoint).map(Some)
}

/// Whether a file looks like a dossier, so that it is checked as one.
pub fn is_one(path: &Path) -> bool {
    mishap::is_archive_from(path, b"about\0")
}

/// The command that unpacks a dossier.
pub fn unpacking(path: &Path) -> String {
    // GNU tar takes what stands before a colon for another machine, and calls it, unless a slash comes first.
    let looks_remote = path.to_string_lossy().split('/').next().is_some_and(|first| first.contains(':'));
    format!("tar -xf {}", if looks_remote { quoted(Path::new(".").join(path)) } else { quoted(path) })
}

/// The anchor for a dossier: what was typed, or else one of the ledgers that the person trusts.
pub fn anchor_of(bytes: &[u8], typed: Option<&str>, session: &Session<'_>) -> Result<Option<Digest>, Problem> {
    let founded = Dossier::read(bytes).ok().and_then(|dossier| {
        let genesis = dossier.entries.get(&0)?;
        Some(Genesis::ledger(&genesis.entry))
    });
    anchors::choose(typed, session.machine, founded.unwrap_or(Digest::ZERO))
}

/// Checks a dossier, with nothing but what the person trusts.
pub fn verify(
    args: &VerifyDossier,
    anchor: Option<&str>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let bytes = read_file(&args.dossier, ARCHIVE_BYTES_MAX)?;
    let anchor = anchor_of(&bytes, anchor, session)?;
    let mut files = Vec::with_capacity(args.files.len());
    for path in &args.files {
        files.push(FileIdentity::of(&read_file(path, document::BYTES_MAX)?));
    }
    let since = args.since.as_deref().map(read_older).transpose()?.map(|older| older.to_string());
    let bundle = DossierBundle { dossier: &bytes, files: &files, since: since.as_ref().map(String::as_bytes) };
    let report = check_dossier(&bundle, anchor);
    let exit = Exit::of_verdict(&report.report.verdict);
    if let Some(mishap) = mishap::packed(&args.dossier) {
        return mishap.tell(exit, report.to_json(), screen);
    }
    screen.json(&report.to_json())?;
    screen.show(&report.to_string())?;
    if exit == Exit::Done {
        screen.next(&format!("{}    (each file can be checked by itself)", unpacking(&args.dossier)));
    }
    Ok(exit)
}
