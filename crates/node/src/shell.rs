//! What messages tell people to type into a shell.

use std::path::Path;

/// A path as a shell reads it, for a command that somebody is told to type.
pub fn quoted(path: impl AsRef<Path>) -> String {
    let text = path.as_ref().display().to_string();
    let text = if text.starts_with('-') { format!("./{text}") } else { text };
    let is_word = |character: char| character.is_alphanumeric() || "-_./:@+,".contains(character);
    if text.chars().all(is_word) { text } else { format!("'{}'", text.replace('\'', "'\\''")) }
}
