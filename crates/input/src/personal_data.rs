//! Personal data in the words of a record: a file can be redacted, and these cannot.

use plenary_core::Record;
use plenary_hygiene::check::check_words;
use serde_json::Value;

/// Every text in a record's body, with the name of its field.
pub fn texts(record: &Record) -> Vec<(&str, &str)> {
    let mut texts = Vec::new();
    record.body.iter().for_each(|(field, value)| gather(field, value, &mut texts));
    texts
}

fn gather<'a>(field: &'a str, value: &'a Value, texts: &mut Vec<(&'a str, &'a str)>) {
    match value {
        Value::String(text) => texts.push((field, text)),
        Value::Array(items) => items.iter().for_each(|item| gather(field, item, texts)),
        Value::Object(_) if field == "zone" => {}
        Value::Object(fields) => fields.iter().for_each(|(field, value)| gather(field, value, texts)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// The fields that seem to hold some, in a sentence each.
pub fn doubts(record: &Record) -> Vec<String> {
    let texts = texts(record);
    // Keys and policies are nobody's words, and the number of a patent looks like that of a passport.
    let is_words =
        |field| !["key", "spare", "number"].contains(field) && !record.record_type.starts_with("validators.");
    let found = texts.iter().filter(|(field, _)| is_words(field)).flat_map(|(field, text)| check_words(field, text));
    found
        .map(|it| {
            format!(
                "the field {} seems to hold personal data ({}), and can never be erased",
                it.place,
                it.kind.as_str()
            )
        })
        .collect()
}
