//! What a file is, by the end of its name.

use std::path::Path;

/// File name endings and their media types; anything else is bytes.
const TYPES: [(&str, &str); 11] = [
    ("csv", "text/csv"),
    ("doc", "application/msword"),
    ("docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document"),
    ("html", "text/html"),
    ("json", "application/json"),
    ("md", "text/markdown"),
    ("pdf", "application/pdf"),
    ("pptx", "application/vnd.openxmlformats-officedocument.presentationml.presentation"),
    ("txt", "text/plain"),
    ("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
    ("zip", "application/zip"),
];

/// The media type of a file.
pub fn of(file: &Path) -> &'static str {
    let ending = file.extension().and_then(|ending| ending.to_str()).unwrap_or_default().to_ascii_lowercase();
    TYPES.iter().find(|(known, _)| *known == ending).map_or("application/octet-stream", |(_, media_type)| media_type)
}

/// What a file name of this media type ends with, its dot included; nothing if the type is not a usual one.
pub fn ending(media_type: &str) -> String {
    let known = TYPES.iter().find(|(_, known)| *known == media_type);
    known.map_or_default(|(ending, _)| format!(".{ending}"))
}
