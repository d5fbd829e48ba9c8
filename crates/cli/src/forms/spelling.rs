//! Values of a form that mean one thing and are spelled otherwise than records do: `6 July 2027`, `ch`, `"28"`.

use std::iter;

use plenary_core::{Date, Object};
use plenary_input::timezone;
use plenary_procedure::record::RecordType;
use serde_json::Value;

/// A body that its type takes, if its blanks, its dates and one further value need another spelling for that.
///
/// What is recorded stands for ever, so each text stays as near to what was typed as its field allows.
pub fn mended(record_type: RecordType, body: Object) -> Object {
    let is_taken = |body: &Value| body.as_object().is_some_and(|body| record_type.check(body).is_ok());
    let typed = Value::Object(body.clone());
    if is_taken(&typed) {
        return body;
    }
    let leaves = leaves(&typed, "");
    let texts = || leaves.iter().filter_map(|(at, leaf)| Some((at, leaf.as_str()?)));
    let tidy = texts().fold(typed.clone(), |body, (at, text)| with(body, at, tidied(text).into()));
    let further = leaves.iter().flat_map(|(at, leaf)| others(leaf).into_iter().map(|it| with(tidy.clone(), at, it)));
    let taken = iter::once(tidy.clone()).chain(further).find(is_taken);
    let nearer = |body: Value, (at, text): (&String, &str)| {
        [text, text.trim()].into_iter().map(|text| with(body.clone(), at, text.into())).find(is_taken).unwrap_or(body)
    };
    // One that is not taken is refused for what is still wrong in it.
    taken.map_or(tidy, |taken| texts().fold(taken, nearer)).as_object().cloned().unwrap_or(body)
}

/// Each text and number within a value, by JSON pointer.
fn leaves<'a>(value: &'a Value, at: &str) -> Vec<(String, &'a Value)> {
    match value {
        Value::String(_) | Value::Number(_) => vec![(at.to_owned(), value)],
        Value::Array(items) => items.iter().enumerate().flat_map(|(n, it)| leaves(it, &format!("{at}/{n}"))).collect(),
        Value::Object(fields) => fields.iter().flat_map(|(name, it)| leaves(it, &format!("{at}/{name}"))).collect(),
        Value::Null | Value::Bool(_) => Vec::new(),
    }
}

fn with(mut body: Value, at: &str, value: Value) -> Value {
    if let Some(place) = body.pointer_mut(at) {
        *place = value;
    }
    body
}

/// A text without blanks around it; one that is a date, and nothing more, as records write dates.
fn tidied(text: &str) -> String {
    let dashed = timezone::dashed(text.trim());
    if Date::parse(&dashed).is_some() { dashed } else { text.trim().to_owned() }
}

/// Other spellings of a word or a number.
fn others(leaf: &Value) -> Vec<Value> {
    let Some(text) = leaf.as_str().map(str::trim) else { return vec![leaf.to_string().into()] };
    let words = [text.to_ascii_lowercase(), text.to_ascii_uppercase()].map(Value::from);
    words.into_iter().chain(text.parse::<u64>().ok().map(Value::from)).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn read(record_type: RecordType, body: Value) -> Value {
        mended(record_type, serde_json::from_value(body).unwrap()).into()
    }

    #[test]
    fn mending_changes_nothing_that_was_meant() {
        let group = |(id, title, by)| json!({ "id": id, "title": title, "decision": { "by": by } });
        //    as it is typed, as it is recorded
        for (typed, recorded) in [
            (("WG1", "Use Cases of DLT ", "group"), ("WG1", "Use Cases of DLT", "group")),
            (("WG1\u{a0}", "Use Cases", "group"), ("WG1", "Use Cases", "group")),
            ((" WG1", "Use Cases\n", "Group "), ("WG1", "Use Cases", "group")),
            (("WG1", "6 July 2027", "Group"), ("WG1", "6 July 2027", "group")),
            (("WG1", "6 July 2027 ", "group"), ("WG1", "6 July 2027", "group")),
        ] {
            assert_eq!(read(RecordType::WORKING_GROUP_CREATE, group(typed)), group(recorded));
        }
    }

    #[test]
    fn what_has_one_reading_is_mended() {
        let change = |category, since| json!({ "category": category, "since": since });
        let of_change = |category, since| read(RecordType::AFFILIATION_CHANGE, change(category, since));
        assert_eq!(of_change("Academia", "6 July 2027"), change("academia", "2027-07-06"));
        assert_eq!(of_change("academia", "6/7/2027"), change("academia", "6/7/2027"));
        let asked = read(RecordType::IPR_CALL, json!({ "meeting": "1", "affirmative": "2" }));
        assert_eq!(asked, json!({ "meeting": "1", "affirmative": 2 }));
        assert_eq!(read(RecordType::IPR_CALL, json!({ "meeting": 1, "affirmative": 2 })), asked);
    }
}
