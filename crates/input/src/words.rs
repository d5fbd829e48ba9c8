//! Words as they are compared: without case and accents, and numbers without the zeros before them.

use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

/// The words of a text; letters and digits are words apart, so that `DLT-I-007`, `dlt i 7` and `DLT-I7` are alike.
pub fn of(text: &str) -> Vec<String> {
    let letters: Vec<char> = folded(text).chars().collect();
    let kind = |letter: &char| (letter.is_alphanumeric(), letter.is_ascii_digit());
    let runs = letters.chunk_by(|one, other| kind(one) == kind(other)).map(String::from_iter);
    let word = |run: String| run.parse::<u64>().map_or(run, |number| number.to_string());
    runs.filter(|run| run.starts_with(char::is_alphanumeric)).map(word).collect()
}

/// A text in lower case and without accents.
pub fn folded(text: &str) -> String {
    text.nfkd().filter(|letter| !is_combining_mark(*letter)).flat_map(char::to_lowercase).collect()
}

/// The words of a person's name in no order, since `DOE, Jane` is `Jane Doe`.
pub fn of_name(name: &str) -> Vec<String> {
    let mut words: Vec<String> =
        name.split([' ', ',', '\u{a0}']).map(crate::sheet::word).filter(|word| !word.is_empty()).collect();
    words.sort();
    words
}
