//! The current text of a contribution, another document or a deliverable, found by its number.

use std::{
    fs,
    path::{Path, PathBuf},
};

use plenary_core::{Digest, Object};
use plenary_input::media_type::ending;
use plenary_procedure::{
    correction::rescission::RecordRescind,
    document::redaction::DocumentRedact,
    record::RecordType,
    values::{Document as File, Label, document},
};
use plenary_rpc::answer::{Contribution, Deliverable, Document, Named};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::{
    client::{lookup, session::Session},
    exit::Exit,
    problem::Problem,
    screen::Screen,
    submission::transfer,
    text::{plain, quoted},
};

/// The current text of something that has a number.
#[derive(Clone, Debug)]
pub struct CurrentText {
    /// The subject that it belongs to, such as `contribution/DLT-I-001`.
    pub path: String,
    /// The digest over its files.
    pub manifest: Digest,
}

impl CurrentText {
    /// The text with this number.
    pub fn of(id: &str, session: &Session<'_>) -> Result<Self, Problem> {
        let named = session.id(id)?;
        let text = |noun: &str, manifest| Self { path: format!("{noun}/{id}"), manifest };
        if Label::parse(id).is_some() {
            let deliverable = session.remote.ask(async |client| client.noun::<Deliverable>(&named).await)?;
            let manifest = deliverable.manifest.ok_or_else(|| {
                Problem::not_found(
                    format!("{id} has no text yet"),
                    format!("plenary deliverable show {id} tells where it stands"),
                )
            })?;
            let mut current = text("deliverable", manifest.0);
            // It keeps the manifest that was agreed to; redactions say what stands in for that text.
            for redaction in redactions(&current.path, session)? {
                if redaction.before.0 == current.manifest {
                    current.manifest = document::manifest(&redaction.after);
                }
            }
            return Ok(current);
        }
        match session.remote.ask(async |client| client.noun::<Contribution>(&named).await) {
            Ok(contribution) => Ok(text("contribution", contribution.manifest.0)),
            Err(problem) if problem.is_refusal("no_such_contribution") => {
                let document = session.remote.ask(async |client| client.noun::<Document>(&named).await)?;
                Ok(text("document", document.manifest.0))
            }
            Err(problem) => Err(problem),
        }
    }

    /// Its files, from the record that brought them.
    fn files(&self, session: &Session<'_>) -> Result<Vec<File>, Problem> {
        for line in lookup::chain(session, &session.subject(&self.path)?)?.iter().rev() {
            let found = package(&lookup::record(session, line.id.0)?.body, &self.manifest);
            if let Some(files) = found {
                return Ok(files);
            }
        }
        Err(Problem::not_found(
            format!("no record about {} brings its text", self.path),
            "ask another node with --node",
        ))
    }
}

/// The redactions of a subject's texts that were not taken back, the oldest first.
fn redactions(path: &str, session: &Session<'_>) -> Result<Vec<DocumentRedact>, Problem> {
    let mut standing = Vec::new();
    for line in lookup::chain(session, &session.subject(path)?)? {
        let record = || lookup::record(session, line.id.0);
        if line.record_type == RecordType::DOCUMENT_REDACT.as_str() {
            standing.push((line.id.0, lookup::body::<DocumentRedact>(&record()?)?));
        } else if line.record_type == RecordType::RECORD_RESCIND.as_str() {
            let rescission: RecordRescind = lookup::body(&record()?)?;
            standing.retain(|(id, _)| *id != rescission.record.0);
        }
    }
    // One of another file, such as the reasons of an objection, stands in the same chain.
    Ok(standing.into_iter().map(|(_, redaction)| redaction).filter(|it| it.document.is_some()).collect())
}

/// The record that published a text of a deliverable; none of another kind of text, or of one that stands in for another.
pub fn publisher(id: &str, manifest: &Digest, session: &Session<'_>) -> Result<Option<Digest>, Problem> {
    if Label::parse(id).is_none() {
        return Ok(None);
    }
    let publishing = [RecordType::BASELINE_PUBLISH, RecordType::EDITORIAL_FIX].map(RecordType::as_str);
    for line in lookup::chain(session, &session.subject(&format!("deliverable/{id}"))?)? {
        if publishing.contains(&line.record_type.as_str())
            && package(&lookup::record(session, line.id.0)?.body, manifest).is_some()
        {
            return Ok(Some(line.id.0));
        }
    }
    Ok(None)
}

/// The files with this manifest, among those that a record names.
fn package(body: &Object, manifest: &Digest) -> Option<Vec<File>> {
    let lists = body.values().filter(|value| value.is_array());
    let mut packages = lists.filter_map(|list| serde_json::from_value::<Vec<File>>(Value::clone(list)).ok());
    packages.find(|files| document::manifest(files) == *manifest)
}

/// The text with this number, of whatever kind. If there is none, a `T` is said to be missing, as the person meant.
fn asked_for<T: Named + DeserializeOwned>(id: &str, session: &Session<'_>) -> Result<CurrentText, Problem> {
    let is_absent = |problem: &Problem| problem.exit() == Exit::NotFound;
    match CurrentText::of(id, session) {
        Err(problem) if is_absent(&problem) => {
            let named = session.id(id)?;
            let meant = session.remote.ask(async |client| client.noun::<T>(&named).await);
            Err(meant.err().filter(is_absent).unwrap_or(problem))
        }
        found => found,
    }
}

/// Fetches the files of a text into a folder; they are named by its number, since other names may be those of people.
pub fn get<T: Named + DeserializeOwned>(
    id: &str,
    folder: Option<&Path>,
    session: &Session<'_>,
    screen: &mut Screen<'_>,
) -> Result<Exit, Problem> {
    let files = asked_for::<T>(id, session)?.files(session)?;
    let folder = folder.unwrap_or_else(|| Path::new(""));
    if !folder.as_os_str().is_empty() {
        fs::create_dir_all(folder).map_err(|error| Problem::file(folder, error))?;
    }
    let mut written = Vec::new();
    for (place, file) in (1_usize..).zip(&files) {
        let number = if files.len() > 1 { format!("{id}-{place}") } else { id.to_owned() };
        let path = folder.join(format!("{number}{}", ending(&file.media_type.to_string())));
        let found = transfer::fetch(&file.digest.0, &path, session)?;
        screen.show(&format!("written    {}: {found}\n", plain(&path.display().to_string())))?;
        written.push(path);
    }
    let shown = |(file, path): (&File, &PathBuf)| json!({ "file": path.display().to_string(), "document": file.digest.to_string(), "bytes": file.bytes });
    screen.json(&files.iter().zip(&written).map(shown).collect::<Vec<_>>())?;
    let first = written.first().map_or_default(quoted);
    screen.done(&format!("plenary receipt get {first}"))
}
