//! Text as people save it, read as the one spelling that records have: UTF-8, composed accents, line feeds.
//!
//! Nothing is guessed. What could be read in two ways is refused, since a misread name would stay for ever.

use thiserror::Error;
use unicode_normalization::UnicodeNormalization as _;

/// The letters that Windows' code pages for Western and Central Europe, Turkey and the Baltic all have in one place,
/// which is their place in Unicode.
const COMMON_LETTERS: &str = "ÄÉÓÖÜßäéóöü";

/// Why a file is no text that can be read.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
pub enum SavedError {
    /// It has a letter that each code page reads differently.
    #[error(
        "line {line} is not UTF-8: it is saved as Windows-1252 or in another code page, and the file does not say which"
    )]
    CodePage {
        /// The first such line, counted from one.
        line: usize,
    },
    /// It begins as UTF-16, and is not.
    #[error("it begins as UTF-16, and is cut off or damaged")]
    Utf16,
    /// It is a word processor's file, or the like.
    #[error("it is no plain text, but the file of a word processor or of another program")]
    NoText,
}

impl SavedError {
    /// What to do about any of them.
    pub const REMEDY: &'static str = "save it as plain text in UTF-8; a spreadsheet calls that CSV UTF-8";
}

/// Reads a file that a person may have saved.
pub fn decode(bytes: &[u8]) -> Result<String, SavedError> {
    let text = match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, _, 0, ..] => utf16(bytes, u16::from_le_bytes)?,
        [0xfe, 0xff, ..] | [0, 1..=0x7f, 0, _, ..] => utf16(bytes, u16::from_be_bytes)?,
        _ if bytes.contains(&0) => return Err(SavedError::NoText),
        _ => str::from_utf8(bytes).map_or_else(|_| code_page(bytes), |text| Ok(text.to_owned()))?,
    };
    // DOS ended files with Ctrl-Z, and a line end that was converted twice has two carriage returns.
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
    if text.contains('\0') || text.starts_with("{\\rtf") {
        return Err(SavedError::NoText);
    }
    let text = text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\r', "\n");
    Ok(composed(&text.split_inclusive('\n').map(spaced).collect::<String>()))
}

/// A line `name = "value"` that was copied from a web page has no-break spaces, which nobody sees and TOML refuses.
fn spaced(line: &str) -> String {
    let (setting, value) = line.split_at(line.find(['"', '\'']).unwrap_or(line.len()));
    if setting.contains('=') { setting.replace('\u{a0}', " ") + value } else { line.to_owned() }
}

/// A text with each accent and its letter as one character (NFC).
pub fn composed(text: &str) -> String {
    text.nfc().collect()
}

/// Whether a file of this name is one that macOS, Windows or an editor leaves in a folder unasked.
pub fn is_clutter(name: &str) -> bool {
    name.starts_with('.')
        || name.ends_with('~')
        || name.ends_with(":Zone.Identifier")
        || ["desktop.ini", "thumbs.db", "__macosx"].iter().any(|known| name.eq_ignore_ascii_case(known))
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, SavedError> {
    let (pairs, []) = bytes.as_chunks() else { return Err(SavedError::Utf16) };
    char::decode_utf16(pairs.iter().copied().map(unit)).collect::<Result<_, _>>().map_err(|_| SavedError::Utf16)
}

/// Reads a text whose only letters beyond ASCII are common ones, within words of Latin letters.
fn code_page(bytes: &[u8]) -> Result<String, SavedError> {
    let is_plain = |word: &[u8]| {
        let is_known = |byte: &u8| byte.is_ascii() || COMMON_LETTERS.contains(char::from(*byte));
        word.is_ascii() || (word.iter().any(u8::is_ascii) && word.iter().all(is_known))
    };
    for (line, text) in (1..).zip(bytes.split(|byte| *byte == b'\n')) {
        if !text.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic()).all(is_plain) {
            return Err(SavedError::CodePage { line });
        }
    }
    Ok(bytes.iter().copied().map(char::from).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_text_is_read_however_it_was_saved() {
        let text = "Zoé\nMüller\n";
        let wide = |text: &str, unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect::<Vec<u8>>();
        for saved in [
            "\u{feff}Zoé\r\nMüller\r\n\u{1a}".into(),
            "Zoe\u{301}\rMu\u{308}ller\r".into(),
            b"Zo\xe9\r\nM\xfcller\r\n".to_vec(),
            wide("\u{feff}Zoé\r\nMüller\r\n", u16::to_le_bytes),
            wide("\u{feff}Zoé\nMüller\n", u16::to_be_bytes),
            wide(text, u16::to_le_bytes),
        ] {
            assert_eq!(decode(&saved).as_deref(), Ok(text), "{saved:?}");
        }
    }

    #[test]
    fn a_no_break_space_stays_within_a_value_alone() {
        assert_eq!(decode("a\u{a0}=\u{a0}\"b\u{a0}c\"".as_bytes()).unwrap(), "a = \"b\u{a0}c\"");
    }

    #[test]
    fn what_has_two_readings_is_named() {
        // è in Geneva is č in Prague.
        assert_eq!(decode(b"a\nGen\xe8ve"), Err(SavedError::CodePage { line: 2 }));
        // Two Cyrillic letters, which have the numbers of common ones.
        assert_eq!(decode(b"\xc4\xf3"), Err(SavedError::CodePage { line: 1 }));
        assert_eq!(decode(b"\xff\xfea\0b"), Err(SavedError::Utf16));
        assert_eq!(decode(b"PK\x03\x04\x14\0"), Err(SavedError::NoText));
        assert_eq!(decode(b"{\\rtf1 name}"), Err(SavedError::NoText));
    }
}
