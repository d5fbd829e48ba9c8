//! Bytes as text to be searched.

use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// The text in a file, unless it is none.
///
/// Addresses and numbers are ASCII in every code page, so that a wrong guess of which one it is hides none of them.
pub(crate) fn decode(bytes: &[u8]) -> Option<String> {
    let guess = match bytes {
        [1..=0x7f, 0, _, 0, ..] => UTF_16LE,
        [0, 1..=0x7f, 0, _, ..] => UTF_16BE,
        _ if str::from_utf8(bytes).is_ok() => UTF_8,
        _ => WINDOWS_1252,
    };
    // A byte-order mark overrules the guess.
    let (text, _, is_damaged) = guess.decode(bytes);
    let is_binary = text.contains(|letter| matches!(letter, '\0'..='\u{7}' | '\u{e}'..='\u{19}'));
    (!is_damaged && !is_binary && !text.starts_with("{\\rtf")).then(|| text.replace("\r\n", "\n").replace('\r', "\n"))
}
