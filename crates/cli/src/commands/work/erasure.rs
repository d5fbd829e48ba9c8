//! `plenary document erase`: has a text or another file redacted, whose files every node then destroys.

use std::{fs, path::PathBuf};

use plenary_core::Digest;
use plenary_procedure::{
    document::redaction::{DocumentRedact, RedactionGround},
    meeting::decision::Reference,
    record::RecordType,
    values::{Document, Text, body},
};

use crate::{
    args::{
        EraseArgs,
        forms::FormArgs,
        values::{parse, parse_word},
    },
    client::session::Session,
    commands::work::current_text::{self, CurrentText},
    exit::Exit,
    forms::record,
    problem::Problem,
    screen::Screen,
    submission::document,
};

/// Writes the record, which the secretariat and the privacy officer sign.
pub fn erase(args: &EraseArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let (document, named_by, before) = match (&args.named_by, &args.text) {
        (Some(record), _) => (None, Some(reference(record, session)?), parse("the file", &args.id)?),
        (None, Some(manifest)) => (Some(parse("the document", &args.id)?), None, parse("--text", manifest)?),
        (None, None) => (Some(parse("the document", &args.id)?), None, current(&args.id, session)?),
    };
    // The rules know a deliverable's earlier version only by the record that published it.
    let is_earlier = document.is_some() && args.text.is_some();
    let published = if is_earlier { current_text::publisher(&args.id, &before, session)? } else { None };
    let after = match args.instead.as_slice() {
        [] => vec![notice(&args.id, before, session, screen)?],
        files => document::read_all(files, session, screen)?,
    };
    let record = DocumentRedact {
        document: document.map(Text),
        published: published.map(Text),
        named_by,
        before: Text(before),
        after,
        ground: parse_word::<RedactionGround>("--ground", &args.ground)?,
    };
    let body = body::to_object(&record).ok_or(Problem::Defect("a redaction is no object"))?;
    let form = FormArgs {
        form: None,
        example: false,
        values: Vec::new(),
        at: None,
        others: args.others.clone(),
        unsigned: args.unsigned,
    };
    screen.say("no node gives out or takes what is erased; 14 days later every node destroys it");
    record::write((RecordType::DOCUMENT_REDACT, body), &form, session, screen)
}

/// The manifest of the text with this number, which may be of any kind.
fn current(id: &str, session: &Session<'_>) -> Result<Digest, Problem> {
    match CurrentText::of(id, session) {
        Err(problem) if problem.is_refusal("no_such_document") => Err(Problem::not_found(
            format!("{} has no contribution or other document {id}", session.group()?),
            "plenary contribution list and plenary document list show those that there are",
        )),
        found => Ok(found?.manifest),
    }
}

/// Writes the notice that takes the place of an erased text.
///
/// The notice names the text, so that no two texts share one: if a shared notice were erased in turn, it would be
/// gone for all of them. Its file has a name of its own as well, once there are several.
fn notice(id: &str, before: Digest, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Document, Problem> {
    let text = format!("The text {before} was erased by a record of the ledger.\n");
    let is_other = |path: &PathBuf| fs::read(path).is_ok_and(|there| there != text.as_bytes());
    let mut path = PathBuf::from(format!("{}-erased.txt", id.trim_start_matches("sha256:")));
    if is_other(&path) {
        path = PathBuf::from(format!("{}-erased.txt", before.to_hex()));
    }
    if is_other(&path) {
        return Err(Problem::FileExists { path });
    }
    if !session.settings.is_dry_run {
        fs::write(&path, &text).map_err(|error| Problem::file(&path, error))?;
    }
    document::take(&path, text.as_bytes(), session, screen)
}

/// The record that names a file, by the first subject that it is about.
fn reference(record: &str, session: &Session<'_>) -> Result<Reference, Problem> {
    let id = parse("--named-by", record)?;
    let found = session.remote.ask(async |client| client.record(id).await)?;
    let subject = found.line.subjects.first().ok_or(Problem::Defect("a record is about nothing"))?;
    Ok(Reference { record: Text(id), subject: Text(parse("its subject", subject)?) })
}
