//! PDF: what its pages and forms show, and the strings beside them: properties, annotations, fields and links.
//!
//! Every object is looked at, also one that no page uses any more, and so is each version that was saved over.

mod content;

use std::collections::BTreeMap;

use lopdf::{DecompressError, Dictionary, Document, LoadOptions, Object, Stream, decode_text_string};
use memchr::memmem;

use crate::{
    finding::Kind,
    ooxml,
    report::{CheckError, Report},
    text,
};

/// What one stream may inflate to, in bytes; as operations it takes some fifty times as much.
const STREAM_BYTES_MAX: usize = 8 << 20;

/// How many earlier versions are searched.
const VERSIONS_MAX: usize = 8;

/// How far up the tree of pages a page may have its fonts from.
const PARENTS_MAX: usize = 32;

/// The annotations that are no remark of somebody's (ISO 32000, 12.5.6); all others are.
const NO_MARKUP: [&[u8]; 10] =
    [b"Link", b"Popup", b"Widget", b"Screen", b"Movie", b"PrinterMark", b"TrapNet", b"Watermark", b"3D", b"RichMedia"];

/// Keys under which strings are no words: identifiers, dates, palettes and what decrypts the file.
const NO_WORDS: [&[u8]; 10] =
    [b"ID", b"M", b"CreationDate", b"ModDate", b"CheckSum", b"ColorSpace", b"O", b"U", b"OE", b"UE"];

pub(crate) fn check(file: &[u8], report: &mut Report) -> Result<(), CheckError> {
    let document = load(file).ok_or(CheckError::Damaged("its objects cannot be read"))?;
    if document.is_encrypted() {
        report.unread("the document", "is encrypted");
        return Ok(());
    }
    if document.page_iter().next().is_none() {
        report.unread("the document", "has no pages that can be found");
    }
    search(&document, report)?;
    let mut ends = memmem::rfind_iter(file, b"%%EOF").skip(1).filter_map(|at| file.get(..at.saturating_add(5)));
    // What does not load was no version: a file for the web has such a mark after its first table.
    for earlier in ends.by_ref().take(VERSIONS_MAX).filter_map(load) {
        report.earlier(|report| search(&earlier, report))?;
    }
    if ends.next().is_some() {
        report.unread("the document", "holds more earlier versions than are searched");
    }
    Ok(())
}

fn load(file: &[u8]) -> Option<Document> {
    let options = LoadOptions { max_decompressed_size: Some(STREAM_BYTES_MAX), ..LoadOptions::default() };
    Document::load_mem_with_options(file, options).ok()
}

fn search(document: &Document, report: &mut Report) -> Result<(), CheckError> {
    let pages: BTreeMap<_, _> = document.get_pages().into_iter().map(|(number, id)| (id, number)).collect();
    for (id, object) in &document.objects {
        let place = pages.get(id).map_or_else(|| format!("object {}", id.0), |number| format!("page {number}"));
        strings(document, &place, object, report);
        if let Ok(stream) = object.as_stream() {
            search_stream(document, &place, stream, report)?;
        } else if let Some(page) = object.as_dict().ok().filter(|it| it.has_type(b"Page")) {
            let mut shown = Vec::new();
            for part in document.get_page_contents(*id) {
                match document.get_object(part).and_then(Object::as_stream) {
                    Ok(part) if shown.len() < STREAM_BYTES_MAX => shown.extend(inflate(&place, part, report)?),
                    Ok(_) | Err(_) => report.unread(&place, "has a part that is missing, or too many"),
                }
                shown.push(b'\n');
            }
            if content::search(document, &place, &shown, resources(document, page), report)?.is_scan() {
                report.unread(&place, "is a picture without text, such as a scan");
            }
        }
    }
    Ok(())
}

/// Searches a stream that is no part of a page, if it is of a kind that holds words.
fn search_stream(document: &Document, place: &str, stream: &Stream, report: &mut Report) -> Result<(), CheckError> {
    // Imported pages, stamps, the faces of fields and patterns all have a box.
    if stream.dict.has(b"BBox") && !stream.dict.has(b"ShadingType") {
        let shown = inflate(place, stream, report)?;
        content::search(document, place, &shown, resources(document, &stream.dict), report)?;
    } else if stream.dict.has_type(b"Metadata") {
        match text::decode(&inflate(place, stream, report)?) {
            Some(text) => ooxml::parts("the XMP properties", &text, report),
            None => report.unread(place, "has properties that are no text"),
        }
    }
    Ok(())
}

/// The fonts and pictures of a page or a form; a page may have those of a parent.
fn resources<'a>(document: &'a Document, owner: &'a Dictionary) -> Option<&'a Dictionary> {
    let owners = std::iter::successors(Some(owner), |owner| document.get_dict_in_dict(owner, b"Parent").ok());
    owners.take(PARENTS_MAX).find_map(|owner| document.get_dict_in_dict(owner, b"Resources").ok())
}

/// What a stream holds; nothing, and a finding, if it cannot be unpacked.
fn inflate(place: &str, stream: &Stream, report: &mut Report) -> Result<Vec<u8>, CheckError> {
    // An empty stream is this long once it is packed.
    const EMPTY_BYTES: usize = 12;
    match stream.get_plain_content_with_limit(STREAM_BYTES_MAX) {
        Ok(bytes) if !bytes.is_empty() || stream.content.len() <= EMPTY_BYTES => {
            return report.spend(bytes.len()).map(|()| bytes);
        }
        Err(lopdf::Error::Decompress(DecompressError::MemoryLimitExceeded { limit })) => {
            report.spend(limit)?;
            report.unread(place, "is too large to be searched");
        }
        Ok(_) | Err(_) => report.unread(place, "cannot be unpacked"),
    }
    Ok(Vec::new())
}

/// Searches the strings within an object; one that it refers to has its own turn.
fn strings(document: &Document, place: &str, object: &Object, report: &mut Report) {
    let mut open = vec![object];
    while let Some(object) = open.pop() {
        if let Ok(text) = decode_text_string(object) {
            text.split(['\r', '\n']).for_each(|line| report.text(place, line));
        } else if let Ok(items) = object.as_array() {
            open.extend(items);
        } else if let Ok(entries) = object.as_dict().or_else(|_| object.as_stream().map(|stream| &stream.dict)) {
            marks(document, place, entries, report);
            open.extend(entries.iter().filter(|(key, _)| !NO_WORDS.contains(&key.as_slice())).map(|(_, value)| value));
        }
    }
}

/// What a dictionary is by its keys: an author, a signer, a comment, a field, or a file within the file.
fn marks(document: &Document, place: &str, entries: &Dictionary, report: &mut Report) {
    let text = |key: &[u8]| entries.get_deref(key, document).and_then(decode_text_string).unwrap_or_default();
    if !text(b"Author").trim().is_empty() {
        report.add("the properties", Kind::Author, &text(b"Author"));
    }
    if entries.has(b"ByteRange") {
        report.add(&format!("the signature in {place}"), Kind::Author, &text(b"Name"));
    }
    let subtype = entries.get(b"Subtype").and_then(Object::as_name);
    if entries.has(b"Rect") && subtype.is_ok_and(|subtype| !NO_MARKUP.contains(&subtype)) {
        report.add(place, Kind::Comment, &text(b"T"));
    }
    // A field's name may say what its value is, which by itself is only a number.
    let value = text(b"V");
    if crate::pattern::search(&value).is_empty() && !value.is_empty() {
        report.text(place, &format!("{}: {value}", text(b"T")));
    }
    if entries.has(b"EF") {
        report.unread(place, "is an attached file");
    }
    if entries.has(b"XFA") || entries.get_deref(b"V", document).is_ok_and(|value| value.as_stream().is_ok()) {
        report.unread(place, "is a form whose values are not read here");
    }
}
