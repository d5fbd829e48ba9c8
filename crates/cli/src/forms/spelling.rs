//! Values of a form that mean one thing and are spelled otherwise than records do: `6 July 2027`, `ch`, `"28"`.

use plenary_core::{Date, Object};
use plenary_input::timezone;
use plenary_procedure::record::RecordType;
use serde_json::Value;

/// A body that its type takes, if its dates and one further value need another spelling for that.
pub fn mended(record_type: RecordType, mut body: Object) -> Object {
    let is_taken = |body: &Object| record_type.check(body).is_ok();
    if !is_taken(&body) {
        body.values_mut().for_each(dash_dates);
    }
    if is_taken(&body) {
        return body;
    }
    let whole = Value::Object(body.clone());
    let mended = others(&whole, "").into_iter().find_map(|(pointer, other)| {
        let mut tried = whole.clone();
        *tried.pointer_mut(&pointer)? = other;
        tried.as_object().filter(|tried| is_taken(tried)).cloned()
    });
    mended.unwrap_or(body)
}

/// Writes each text that is a date, and nothing more, as records write dates.
fn dash_dates(value: &mut Value) {
    match value {
        Value::String(text) if Date::parse(&timezone::dashed(text)).is_some() => *text = timezone::dashed(text),
        Value::Array(items) => items.iter_mut().for_each(dash_dates),
        Value::Object(fields) => fields.values_mut().for_each(dash_dates),
        Value::String(_) | Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Other spellings of each text within a value, by JSON pointer.
fn others(value: &Value, at: &str) -> Vec<(String, Value)> {
    match value {
        Value::String(text) => {
            let words = [text.trim().to_ascii_lowercase(), text.trim().to_ascii_uppercase()].map(Value::from);
            let number = text.trim().parse::<u64>().ok().map(Value::from);
            words.into_iter().chain(number).map(|other| (at.to_owned(), other)).collect()
        }
        Value::Array(items) => items.iter().enumerate().flat_map(|(n, it)| others(it, &format!("{at}/{n}"))).collect(),
        Value::Object(fields) => fields.iter().flat_map(|(name, it)| others(it, &format!("{at}/{name}"))).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_has_one_reading_is_mended() {
        let read = |record_type, body: Value| Value::from(mended(record_type, body.as_object().unwrap().clone()));
        let change = |category, since| json!({ "category": category, "since": since });
        let of_change = |category, since| read(RecordType::AFFILIATION_CHANGE, change(category, since));
        assert_eq!(of_change("Academia", "6 July 2027"), change("academia", "2027-07-06"));
        assert_eq!(of_change("academia", "6/7/2027"), change("academia", "6/7/2027"));
        let asked = read(RecordType::IPR_CALL, json!({ "meeting": "1", "affirmative": "2" }));
        assert_eq!(asked, json!({ "meeting": "1", "affirmative": 2 }));
    }
}
