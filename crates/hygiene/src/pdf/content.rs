//! The text that a page or a form of a PDF shows, line by line.

use std::collections::BTreeMap;

use lopdf::{
    Dictionary, Document, Encoding, Object,
    content::{Content, Operation},
};

use super::STREAM_BYTES_MAX;
use crate::report::{CheckError, Report};

/// A step to the right of so many thousandths of a letter's size is a space.
const SPACE: f32 = 180.0;

/// What was shown.
#[derive(Default)]
pub(super) struct Shown {
    has_text: bool,
    has_picture: bool,
}

impl Shown {
    /// Whether all that can be read of it is in a picture.
    pub(super) const fn is_scan(&self) -> bool {
        self.has_picture && !self.has_text
    }
}

/// Searches what `content` shows with these fonts and pictures.
pub(super) fn search(
    document: &Document,
    place: &str,
    content: &[u8],
    resources: Option<&Dictionary>,
    report: &mut Report,
) -> Result<Shown, CheckError> {
    let content = Content::decode_strict(content).or_else(|_| {
        report.unread(place, "is malformed in part");
        Content::decode(content)
    });
    let operations = content.map_or_default(|content| content.operations);
    let named =
        |kind: &[u8], name: &[u8]| document.get_dict_in_dict(resources?, kind).ok()?.get_deref(name, document).ok();
    let (mut fonts, mut font, mut saved) = (BTreeMap::new(), None, Vec::new());
    let (mut shown, mut lines) = (Shown::default(), Lines::default());
    for Operation { operator, operands } in &operations {
        let name = operands.first().and_then(|name| name.as_name().ok());
        let last = operands.last().and_then(|number| number.as_float().ok()).unwrap_or_default();
        match operator.as_str() {
            "q" => saved.push(font),
            "Q" => font = saved.pop().unwrap_or(font),
            "Tf" => font = name,
            "BT" => lines.height = 0.0,
            "Tm" => lines.height = last,
            "Td" | "TD" => lines.height += last,
            "T*" | "'" | "\"" => lines.text.push('\n'),
            "BI" => shown.has_picture = true,
            "Do" => {
                let drawn = name.and_then(|name| named(b"XObject", name)?.as_stream().ok());
                shown.has_picture |= drawn.is_some_and(|drawn| drawn.dict.has(b"Width"));
            }
            _ => {}
        }
        if ["Tj", "TJ", "'", "\""].contains(&operator.as_str()) {
            let encoding =
                fonts.entry(font).or_insert_with(|| encoding(document, named(b"Font", font?)?.as_dict().ok()?));
            let before = lines.text.len();
            if operands.last().and_then(|strings| lines.show(strings, encoding.as_ref())).is_none() {
                report.unread(place, "has text in a font that does not say which letters it shows");
            }
            report.spend(lines.text.len().saturating_sub(before))?;
            shown.has_text = true;
        }
    }
    lines.text.lines().for_each(|line| report.text(place, line));
    Ok(shown)
}

/// Which letters the codes of a font are, if it says so: the library would guess.
fn encoding<'a>(document: &'a Document, font: &'a Dictionary) -> Option<Encoding<'a>> {
    let found = font.get_font_encoding_with_limit(document, STREAM_BYTES_MAX).ok()?;
    let stated = font.get_deref(b"Encoding", document).ok();
    let is_guessed = match found {
        Encoding::OneByteEncoding(_) => {
            let has_own_names = stated.and_then(|it| it.as_dict().ok()).is_some_and(|it| it.has(b"Differences"));
            let is_embedded = stated.is_none() && font.has(b"FontDescriptor");
            has_own_names || is_embedded || font.has(b"DescendantFonts")
        }
        Encoding::SimpleEncoding(_) | Encoding::UnicodeMapEncoding(_) | Encoding::Differences(_) => false,
    };
    (!is_guessed).then_some(found)
}

/// Strings as they are shown: those at one height are one line, in however many pieces a program has set it.
#[derive(Default)]
struct Lines {
    text: String,
    height: f32,
    last_height: f32,
}

impl Lines {
    /// Adds a string, or a list of strings and steps; none if a letter of it is not known.
    fn show(&mut self, strings: &Object, encoding: Option<&Encoding<'_>>) -> Option<()> {
        if 0.5 < (self.height - self.last_height).abs() {
            self.text.push('\n');
        }
        self.last_height = self.height;
        let mut is_known = true;
        for part in strings.as_array().map_or_else(|_| std::slice::from_ref(strings), Vec::as_slice) {
            if let Ok(codes) = part.as_str() {
                let letters = encoding.and_then(|encoding| encoding.bytes_to_string(codes).ok());
                is_known &=
                    codes.is_empty() || letters.as_ref().is_some_and(|it| !it.is_empty() && !it.contains('\u{fffd}'));
                // Many such fonts have ASCII where ASCII has it.
                self.text.push_str(&letters.unwrap_or_else(|| codes.iter().copied().map(char::from).collect()));
            } else if part.as_float().is_ok_and(|step| step < -SPACE) {
                self.text.push(' ');
            }
        }
        is_known.then_some(())
    }
}
