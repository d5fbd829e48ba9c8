//! Office files: a zip of XML parts, with tracked changes, comments and properties.

use std::io::Cursor;

use quick_xml::{
    Reader,
    events::{BytesStart, Event},
};
use zip::ZipArchive;

use crate::{
    finding::Kind,
    report::{CheckError, Report},
    text,
};

/// The most parts of one file.
const PARTS_MAX: usize = 4_096;

/// Elements that hold a name, in Office's and in OpenDocument's properties.
const AUTHORS: [&str; 6] = ["printed-by", "creator", "lastModifiedBy", "Manager", "initial-creator", "author"];

/// Elements of tracked changes that name nobody themselves: OpenDocument's, and the revisions of a shared workbook.
///
/// Those of WordprocessingML need no list: all derive from `CT_TrackChange` (ECMA-376), which demands an `author`.
const CHANGES: [&str; 2] = ["changed-region", "revisions"];

/// Elements of comments: in texts and workbooks, in threads, on slides, and in OpenDocument.
const COMMENTS: [&str; 4] = ["comment", "threadedComment", "cm", "annotation"];

/// Elements that list who has commented or changed something, also when that is long deleted, and the attribute with
/// the name.
const PEOPLE: [(&str, &str); 9] = [
    ("person", "author"),
    ("person", "displayName"),
    ("presenceInfo", "userId"),
    ("author", "name"),
    ("cmAuthor", "name"),
    ("chgData", "name"),
    ("userInfo", "name"),
    ("header", "userName"),
    ("fileSharing", "userName"),
];

/// Elements between whose two sides words do not run on.
const GAPS: [&str; 7] = ["tab", "br", "cr", "s", "line-break", "c", "property"];

/// Elements at whose end a paragraph ends.
const PARAGRAPHS: [&str; 3] = ["p", "h", "si"];

/// Pictures, which are not looked at.
const PICTURES: [&str; 8] = [".png", ".jpg", ".jpeg", ".gif", ".emf", ".wmf", ".svg", ".tiff"];

pub(crate) fn check(document: &[u8], report: &mut Report) -> Result<(), CheckError> {
    let damaged = CheckError::Damaged("its table of parts cannot be read");
    let mut archive = ZipArchive::new(Cursor::new(document)).map_err(|_| damaged)?;
    if PARTS_MAX < archive.len() {
        return Err(CheckError::Inflated);
    }
    for index in 0..archive.len() {
        let Ok(part) = archive.by_index(index) else {
            report.unread(&format!("part {index}"), "is encrypted, or packed in a way that is not read here");
            continue;
        };
        let (name, is_folder) = (printable(&part.name().unwrap_or_default()), part.is_dir());
        let lower = name.to_ascii_lowercase();
        if is_folder || PICTURES.iter().any(|ending| lower.ends_with(ending)) {
            continue;
        }
        let Ok(bytes) = report.inflate(part)? else {
            return Err(CheckError::Damaged("a part cannot be unpacked"));
        };
        match text::decode(&bytes).as_deref() {
            Some(text) if lower.ends_with(".xml") || lower.ends_with(".rels") => parts(&name, text, report),
            Some(text) if !text.starts_with("%PDF-") => text.lines().for_each(|line| report.text(&name, line)),
            Some(_) | None => report.unread(&name, "is a file within the file, and not text"),
        }
    }
    Ok(())
}

/// A name as it can be shown: the author of the file chose it.
fn printable(name: &str) -> String {
    name.chars().filter(|letter| !letter.is_control()).take(120).collect()
}

/// Searches the paragraphs, attributes and properties of one part.
pub(crate) fn parts(name: &str, text: &str, report: &mut Report) {
    let mut reader = Reader::from_str(text);
    let (mut paragraph, mut number, mut author) = (String::new(), 1_u32, false);
    loop {
        let place = format!("{name}, paragraph {number}");
        let event = reader.read_event();
        if matches!(&event, Ok(Event::Start(it) | Event::Empty(it)) if GAPS.contains(&it.local_name().as_ref())) {
            paragraph.push('\t');
        }
        match event {
            Ok(Event::Start(element)) => {
                // XMP has the name further within.
                author |= AUTHORS.contains(&element.local_name().as_ref());
                marks(&place, &element, report);
            }
            Ok(Event::Empty(element)) => marks(&place, &element, report),
            Ok(Event::Text(words)) => {
                let words = words.xml10_content();
                if author && !words.trim().is_empty() {
                    report.add(name, Kind::Author, words.trim());
                } else {
                    paragraph.push_str(&words);
                }
            }
            // References such as `&amp;` end what looks like an address, as a blank would.
            Ok(Event::GeneralRef(it)) => paragraph.push(it.resolve_char_ref().ok().flatten().unwrap_or(' ')),
            Ok(Event::End(element)) => {
                author = false;
                if PARAGRAPHS.contains(&element.local_name().as_ref()) {
                    report.text(&place, &std::mem::take(&mut paragraph));
                    number = number.saturating_add(1);
                }
            }
            Ok(Event::Eof) => return report.text(&place, &paragraph),
            Ok(Event::CData(words)) => paragraph.push_str(&words.xml10_content()),
            Ok(Event::Comment(_) | Event::Decl(_) | Event::PI(_) | Event::DocType(_)) => {}
            Err(_) => {
                report.text(&place, &paragraph);
                return report.unread(&place, "is not well-formed from here on");
            }
        }
    }
}

/// Tracked changes and comments, and addresses in attributes such as links.
fn marks(place: &str, element: &BytesStart<'_>, report: &mut Report) {
    let local = element.local_name();
    let mut kind = CHANGES.contains(&local.as_ref()).then_some(Kind::TrackedChange);
    let mut by = String::new();
    for attribute in element.attributes().flatten() {
        let (name, value) = (attribute.key.local_name(), attribute.value.into_owned());
        if PEOPLE.contains(&(local.as_ref(), name.as_ref())) {
            report.add(place, Kind::Author, &value);
        } else if name.as_ref() == "author" {
            (kind, by) = (Some(Kind::TrackedChange), value);
        } else if value.contains('@') || value.starts_with("tel:") || name.as_ref() == "descr" {
            report.text(place, &value);
        }
    }
    if let Some(kind) = COMMENTS.contains(&local.as_ref()).then_some(Kind::Comment).or(kind) {
        report.add(place, kind, &by);
    }
}
