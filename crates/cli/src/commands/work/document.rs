//! `plenary document`: output documents, temporary documents and reports, and their files.

use std::path::{Path, PathBuf};

use plenary_core::Digest;
use plenary_hygiene::{
    finding::{Finding, Kind},
    report::BYTES_MAX,
};
use plenary_procedure::values::Document as File;
use plenary_rpc::answer::Document;
use serde_json::{Value, json};

use crate::{
    args::DocumentVerb,
    client::session::Session,
    commands::work::{
        contribution, current_text, erasure,
        listing::{self, Noun},
    },
    exit::Exit,
    files::read_file,
    problem::Problem,
    screen::Screen,
    submission::{
        document::{hash, read},
        hygiene::{examine, kinds},
        transfer::{self, fetch, send},
    },
    text::{headed, or_dash, plain, quoted, table},
};

/// Carries out a verb.
pub fn run(verb: &DocumentVerb, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    match verb {
        DocumentVerb::Recorded(verb) => {
            listing::run_of_meeting(verb, |it: &Document| Some(&it.meeting), session, screen)
        }
        DocumentVerb::Check { files } => check(files, screen),
        DocumentVerb::Hash { files } => show_digests(files, screen),
        DocumentVerb::Put { files } => put(files, session, screen),
        DocumentVerb::Get { document, out } if document.starts_with("sha256:") => {
            get(document, out.as_deref(), session, screen)
        }
        DocumentVerb::Get { document, out } => current_text::get::<Document>(document, out.as_deref(), session, screen),
        DocumentVerb::Erase(args) => erasure::erase(args, session, screen),
    }
}

impl Noun for Document {
    const HINT: &'static str = "document show NUMBER";
    const HEADING: &'static [&'static str] = &["number", "meeting", "title", "by", "revision", "withdrawn"];
    const FOLDER: &'static str = "document";

    fn row(self) -> Vec<String> {
        let revision = self.revision.to_string();
        vec![self.id, self.meeting, self.title, self.by, revision, or_dash(self.withdrawn)]
    }

    fn describe(&self) -> String {
        let below = [
            ("meeting", Some(self.meeting.clone())),
            ("by", Some(self.by.clone())),
            ("deliverable", self.deliverable.clone()),
            ("working group", self.working_group.clone()),
            ("revision", Some(self.revision.to_string())),
            ("manifest", Some(self.manifest.to_string())),
            ("readers", self.visibility.clone()),
            ("redacted", Some(self.redactions.0).filter(|times| *times > 0).map(|times| format!("{times} times"))),
            ("withdrawn", self.withdrawn.clone()),
            ("disposed of", self.disposal.as_ref().map(contribution::disposed)),
        ];
        headed(&self.id, &self.title, &below)
    }
}

/// Shows by which digests records name files.
fn show_digests(files: &[PathBuf], screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let documents = files.iter().map(|file| hash(file, screen)).collect::<Result<Vec<_>, _>>()?;
    let line = |(document, file): (&File, &PathBuf)| format!("{}  {}\n", document.digest, file.display());
    screen.show(&documents.iter().zip(files).map(line).collect::<String>())?;
    screen.json(&documents)?;
    screen.done("plenary document put FILE")
}

/// Sends files, whether a record names them yet or not.
fn put(files: &[PathBuf], session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let mut sent = Vec::new();
    for file in files {
        let digest = read(file, session, screen)?.digest.0;
        let holders = send(file, &digest, session, screen)?;
        screen.show(&format!("held       {digest} by {}\n", plain(&transfer::held_by(&holders))))?;
        sent.push(json!({ "file": file.display().to_string(), "document": digest.to_string(), "holders": holders }));
    }
    screen.json(&sent)?;
    screen.done("plenary document get sha256:… --out FILE")
}

/// Fetches the document with this digest.
fn get(digest: &str, out: Option<&Path>, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let wrong = || Problem::usage(format!("{digest:?} is no document"), "give sha256: and 64 hexadecimal digits");
    let digest = Digest::parse(digest).ok_or_else(wrong)?;
    let path = out.map_or_else(|| PathBuf::from(digest.to_hex()), Path::to_path_buf);
    let found = fetch(&digest, &path, session)?;
    let shown = path.display().to_string();
    screen.show(&format!("written    {shown}: {found}\n"))?;
    screen.json(&json!({ "file": shown, "document": digest.to_string(), "bytes": found.bytes }))?;
    screen.done(&format!("plenary verify {}", quoted(&shown)))
}

/// Checks files; this needs no node and no key.
fn check(files: &[PathBuf], screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let (mut checked, mut is_clean) = (Vec::with_capacity(files.len()), true);
    for file in files {
        let findings = examine(&read_file(file, BYTES_MAX)?);
        show_findings(file, &findings, screen)?;
        is_clean &= findings.is_empty();
        let findings: Vec<Value> = findings.iter().map(as_json).collect();
        checked.push(json!({ "file": file.display().to_string(), "findings": findings }));
    }
    screen.json(&json!({ "clean": is_clean, "files": checked }))?;
    screen.say("not looked at: pictures, and whatever does not look like what it is");
    if is_clean {
        return screen.done("plenary contribution submit FILE --meeting MEETING --title TITLE");
    }
    screen.next("plenary document check FILE    (once it is mended)");
    Ok(Exit::Refused)
}

/// Says what was found in a file.
fn show_findings(file: &Path, findings: &[Finding], screen: &mut Screen<'_>) -> Result<(), Problem> {
    let name = plain(&file.display().to_string());
    if findings.is_empty() {
        return screen.show(&format!("CLEAN      {name}: nothing was found\n"));
    }
    let is_unread = findings.iter().all(|finding| finding.kind == Kind::Unread);
    let word = if is_unread { "NOT READ" } else { "FOUND" };
    screen.show(&format!("{word:<10} {} in {name}\n", findings.len()))?;
    let rows = findings.iter().map(|one| vec![one.kind.as_str().to_owned(), one.shown.clone(), one.place.clone()]);
    screen.show(&table(&["what", "begins", "where"], rows))?;
    for kind in kinds(findings) {
        screen.say(&format!("{}: {}", kind.as_str(), kind.remedy()));
    }
    Ok(())
}

fn as_json(finding: &Finding) -> Value {
    let Finding { place, kind, shown } = finding;
    json!({ "kind": kind.as_str(), "where": place, "begins": shown, "remedy": kind.remedy() })
}
