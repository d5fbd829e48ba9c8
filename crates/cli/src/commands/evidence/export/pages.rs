//! `plenary export pages`: a node's pages as files, which any web server hands out and a browser opens from a disk.
//!
//! Pages need no script, so each is copied as it is, and its links lead from one
//! file to the other. What only a node can do is left out: searching, the past,
//! calling methods, and telling who is connected. Documents that everybody may
//! read come along, with the receipts and dossiers that prove them, and with the
//! page on which a browser checks them.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    fs,
    path::{Path, PathBuf},
};

use plenary_core::Digest;
use plenary_input::media_type;
use plenary_rpc::client::web::Served;
use plenary_verifier::page;
use serde_json::json;

use crate::{
    client::session::Session, exit::Exit, files::write_into, problem::Problem, screen::Screen, submission::transfer,
};

/// Pages that are about the node, or that grow with every block; a single block has a page.
const LEFT_OUT: [&str; 7] = ["api", "blocks", "calendar.ics", "feed.atom", "network", "search", "sign-in"];

/// The page on which files are verified; the copy has the one that needs no node.
const VERIFY: &str = "/verify";

/// What the name of a file holds that is a further part of a long list.
const PART: &str = "+cursor+";

/// The most addresses that lead on to each other.
const MOVES_MAX: usize = 3;

/// How many files are written between two messages on the progress.
const TALK_EVERY: usize = 500;

/// A copy that is being made.
struct Copy<'a> {
    folder: &'a Path,
    session: &'a Session<'a>,
    /// Addresses that are not copied yet.
    waiting: VecDeque<String>,
    seen: BTreeSet<String>,
    /// The documents that are there, by their addresses.
    documents: BTreeMap<String, String>,
}

/// Copies the pages.
pub fn run(folder: &Path, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let (documents, seen) = (BTreeMap::new(), BTreeSet::new());
    let mut copy = Copy { folder, session, waiting: VecDeque::new(), seen, documents };
    copy.lead_to("/")?;
    while let Some(address) = copy.waiting.pop_front() {
        copy.take(&address)?;
        let done = copy.seen.len().saturating_sub(copy.waiting.len());
        if done.is_multiple_of(TALK_EVERY) {
            screen.say(&format!("copied     {done} of {} files that were found so far", copy.seen.len()));
        }
    }
    copy.forget_documents()?;
    copy.forget_parts()?;
    let (pages, documents) = (copy.seen.len(), copy.documents.len());
    screen.show(&format!("written    {}: {pages} pages and their files, {documents} documents", folder.display()))?;
    screen.json(&json!({ "folder": folder.display().to_string(), "pages": pages, "documents": documents }))?;
    screen.say("the pages are as the node shows them; their page Verify checks a document with its receipt");
    screen
        .done(&format!("open {} in a browser, or put the folder on a web server", folder.join("index.html").display()))
}

impl Copy<'_> {
    /// The file that an address leads to, which is copied if it is not there yet; none if it is left out.
    fn lead_to(&mut self, address: &str) -> Result<Option<String>, Problem> {
        if let Some(digest) = address.strip_prefix("/documents/").and_then(Digest::parse) {
            return self.document(address, &digest).map(Some);
        }
        let file = file_of(address);
        if file.is_some() && self.seen.insert(address.to_owned()) {
            self.waiting.push_back(address.to_owned());
        }
        Ok(file)
    }

    fn document(&mut self, address: &str, digest: &Digest) -> Result<String, Problem> {
        if let Some(file) = self.documents.get(address) {
            return Ok(file.clone());
        }
        let standing = self.session.remote.ask(async |client| client.document_standing(digest).await)?;
        let ending = media_type::ending(standing.media_type.as_deref().unwrap_or_default());
        let file = format!("documents/{}{ending}", digest.to_hex());
        let path = self.folder.join(&file);
        if !path.exists() {
            let parent = self.folder.join("documents");
            fs::create_dir_all(&parent).map_err(|error| Problem::file(parent, error))?;
            transfer::fetch(digest, &path, self.session)?;
        }
        self.documents.insert(address.to_owned(), file.clone());
        Ok(file)
    }

    /// Deletes documents of an earlier copy that have been erased since, or are not public any more. Documents that
    /// this node merely lacks are kept.
    fn forget_documents(&self) -> Result<(), Problem> {
        let folder = self.folder.join("documents");
        let Ok(entries) = fs::read_dir(&folder) else { return Ok(()) };
        let kept: BTreeSet<PathBuf> = self.documents.values().map(|file| self.folder.join(file)).collect();
        for path in entries.filter_map(|entry| Some(entry.ok()?.path())) {
            let digits = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
            let Some(digest) = Digest::from_hex(digits).filter(|_| !kept.contains(&path)) else { continue };
            let is_withdrawn = match self.session.remote.ask(async |client| client.document_standing(&digest).await) {
                Ok(standing) => standing.is_erased || standing.size.is_some(),
                Err(Problem::Node(error)) if error.wants_member() => true,
                Err(problem) => return Err(problem),
            };
            if is_withdrawn {
                fs::remove_file(&path).map_err(|error| Problem::file(&path, error))?;
            }
        }
        Ok(())
    }

    /// Deletes the parts of an earlier copy's lists. They begin elsewhere once a list has grown, so each copy would add
    /// a whole list to the folder.
    fn forget_parts(&self) -> Result<(), Problem> {
        let kept: BTreeSet<PathBuf> = self.seen.iter().filter_map(|it| Some(self.folder.join(file_of(it)?))).collect();
        let is_part = |name: &str| name.contains(PART) && name.ends_with(".html");
        for folder in kept.iter().filter_map(|path| path.parent()).collect::<BTreeSet<_>>() {
            for entry in fs::read_dir(folder).map_err(|error| Problem::file(folder, error))?.flatten() {
                let path = entry.path();
                if entry.file_name().to_str().is_some_and(is_part) && !kept.contains(&path) {
                    fs::remove_file(&path).map_err(|error| Problem::file(&path, error))?;
                }
            }
        }
        Ok(())
    }

    /// Copies what stands at an address.
    fn take(&mut self, address: &str) -> Result<(), Problem> {
        let file = file_of(address).ok_or(Problem::Defect("a page is copied that is left out"))?;
        if address.ends_with(VERIFY) {
            return write_into(self.folder, &file, page::page().as_bytes());
        }
        let Served { media_type, bytes, .. } = self.get(address)?;
        if media_type.starts_with("text/html") {
            let above = "../".repeat(file.matches('/').count());
            let page = String::from_utf8_lossy(&bytes);
            let page = rewrite(&page, &mut |address| Ok(self.lead_to(address)?.map(|file| format!("{above}{file}"))))?;
            return write_into(self.folder, &file, page.as_bytes());
        }
        if media_type.starts_with("text/css") {
            // Its fonts lie beside it.
            let style = String::from_utf8_lossy(&bytes).replace("url(\"/assets/", "url(\"");
            return write_into(self.folder, &file, style.as_bytes());
        }
        write_into(self.folder, &file, &bytes)
    }

    fn get(&self, address: &str) -> Result<Served, Problem> {
        let mut address = address.to_owned();
        for _ in 0..MOVES_MAX {
            let served = self.session.remote.ask(async |client| client.get(&address).await)?;
            match (served.status, &served.location) {
                (300..400, Some(location)) => location.split('#').next().unwrap_or_default().clone_into(&mut address),
                // A missing page is copied too: it says what is missing.
                (200 | 404, _) => return Ok(served),
                _ => break,
            }
        }
        let url = self.session.remote.url();
        Err(Problem::not_found(
            format!("{url} does not show {address} to everybody"),
            "ask a node whose web.readers is public, such as one on your own machine, with --node",
        ))
    }
}

/// The file for an address; none for what only a node can show, and for what would lie outside of the folder.
fn file_of(address: &str) -> Option<String> {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let path = path.strip_prefix('/')?;
    if path.starts_with('/') || path.split('/').any(|part| part.starts_with('.')) {
        return None;
    }
    let page = path.strip_prefix("groups/").map_or(path, |rest| rest.split_once('/').map_or("", |(_, page)| page));
    if LEFT_OUT.contains(&page) || page.ends_with(".json") || query.contains("as_of=") {
        return None;
    }
    // These letters mean nothing special to any file system or web server.
    let plain = |text: &str, also: char| -> String {
        let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-._".contains(letter) || letter == also;
        text.chars().map(|letter| if is_plain(letter) { letter } else { '+' }).collect()
    };
    let path = plain(path, '/');
    Some(match (page, query) {
        ("", "") if path.is_empty() || path.ends_with('/') => format!("{path}index.html"),
        ("", "") => format!("{path}/index.html"),
        (_, "") if path.starts_with("assets/") || path.ends_with(".tar") => path,
        (_, "") => format!("{path}.html"),
        (_, query) => format!("{path}+{}.html", plain(query, '+')),
    })
}

/// Rewrites the links of a page as `lead` says. Links that lead nowhere become text; scripts and forms go.
fn rewrite(page: &str, lead: &mut dyn FnMut(&str) -> Result<Option<String>, Problem>) -> Result<String, Problem> {
    let mut written = String::with_capacity(page.len());
    let mut rest = page;
    while let Some((before, after)) = rest.split_once('<') {
        written.push_str(before);
        let (tag, after) = after.split_once('>').unwrap_or((after, ""));
        rest = after;
        let name = tag.split(' ').next().unwrap_or_default();
        if ["form", "script"].contains(&name) {
            rest = rest.split_once(&format!("</{name}>")).map_or("", |(_, after)| after);
            continue;
        }
        let Some((begin, target, end)) = link(tag) else {
            written.push_str(&format!("<{tag}>"));
            continue;
        };
        let (address, mark) = target.split_once('#').unwrap_or((target, ""));
        let mark = if mark.is_empty() { String::new() } else { format!("#{mark}") };
        let file =
            if address.starts_with('/') { lead(&address.replace("&#38;", "&"))? } else { Some(address.to_owned()) };
        if tag.contains("rel=\"preload\"") {
            // A browser refuses to preload from a disk, and finds the file without it.
            continue;
        }
        match (file, rest.split_once("</a></li>")) {
            (Some(file), _) => written.push_str(&format!("<{begin}{file}{mark}\"{end}>")),
            // An item of a list that is nothing but this link.
            (None, Some((label, after))) if written.ends_with("<li>") && !label.contains('<') => {
                written.truncate(written.len().saturating_sub("<li>".len()));
                rest = after;
            }
            (None, _) => written.push_str(&format!("<{name}>")),
        }
    }
    written.push_str(rest);
    Ok(written)
}

/// A tag that links to something, taken apart: what stands before the target, the target, and what stands behind it.
fn link(tag: &str) -> Option<(&str, &str, &str)> {
    let begins = |name: &&str| Some(tag.find(*name)?.saturating_add(name.len()));
    let (begin, rest) = tag.split_at_checked([" href=\"", " src=\""].iter().find_map(begins)?)?;
    let (target, end) = rest.split_once('"')?;
    Some((begin, target, end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_a_file_unless_only_a_node_can_show_it() {
        //    address, file
        for (address, file) in [
            ("/", Some("index.html")),
            ("/meetings/1", Some("meetings/1.html")),
            ("/deliverables/D1.1", Some("deliverables/D1.1.html")),
            ("/deliverables/D1.1/dossier.tar", Some("deliverables/D1.1/dossier.tar")),
            ("/records/sha256:0a", Some("records/sha256+0a.html")),
            ("/records?subject=fg-dlt/action/M1-A001", Some("records+subject+fg-dlt+action+M1-A001.html")),
            ("/groups/fg-ai", Some("groups/fg-ai/index.html")),
            ("/groups/fg-ai/", Some("groups/fg-ai/index.html")),
            ("/groups/fg-ai/blocks/7", Some("groups/fg-ai/blocks/7.html")),
            ("/assets/style.css", Some("assets/style.css")),
            ("/blocks", None),
            ("/groups/fg-ai/network", None),
            ("/meetings/1.json", None),
            ("/meetings/1?as_of=7", None),
            // A node that lies must not choose where files are written.
            ("/assets/../../.ssh/authorized_keys", None),
            ("//etc/passwd", None),
        ] {
            assert_eq!(file_of(address).as_deref(), file, "{address}");
        }
    }

    #[test]
    fn a_page_is_left_with_what_needs_no_node() {
        let lead = |address: &str| Ok(file_of(address).map(|file| format!("../{file}")));
        //    page, as it is written
        for (page, written) in [
            ("<a class=\"k\" href=\"/meetings/1#x\">1</a>", "<a class=\"k\" href=\"../meetings/1.html#x\">1</a>"),
            ("<a href=\"#x\">here</a>", "<a href=\"#x\">here</a>"),
            ("<ul><li><a href=\"/api\">Interface</a></li><li>b</li></ul>", "<ul><li>b</li></ul>"),
            ("<p><a href=\"/blocks\">Blocks</a></p>", "<p><a>Blocks</a></p>"),
            ("<p>a<script src=\"/assets/live.js\"></script><form action=\"/x\"><b>c</b></form>d</p>", "<p>ad</p>"),
        ] {
            assert_eq!(rewrite(page, &mut { lead }).unwrap(), written);
        }
    }
}
