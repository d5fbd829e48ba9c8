//! The forms of all bodies: what is said where a field is missing, wrong or unknown.

use plenary_procedure::record::RecordType;
use serde_json::Value;

use crate::text::Text;

/// What the rules say to each body of a file, a line `position {…}`, and to everything that is changed in it.
///
/// `-/call` is the body without that field, `?/call` with a question mark in its place, and `+/decision` with a field
/// more in that object. What is accepted is not listed.
pub(crate) fn say(text: &Text) -> Vec<String> {
    let bodies = text.cases.iter().map(|case| case.given.split_once(' ').unwrap());
    bodies.map(|(record_type, body)| changed(RecordType::parse(record_type).unwrap(), &body.parse().unwrap())).collect()
}

fn changed(record_type: RecordType, body: &Value) -> String {
    let mut said = String::new();
    let mut check = |change: &str, body: &Value| {
        if let Err(refusal) = record_type.check(body.as_object().unwrap()) {
            said += &format!("{change} {}: {refusal}\n", refusal.reason());
        }
    };
    check("as it is", body);
    for path in paths(body, "") {
        let mut other = body.clone();
        let here = other.pointer_mut(&path).unwrap();
        if let Some(object) = here.as_object_mut() {
            object.insert("zzz".to_owned(), "?".into());
            check(&format!("+{path}"), &other);
        }
        let Some((parent, field)) = path.rsplit_once('/') else { continue };
        *other.pointer_mut(&path).unwrap() = "?".into();
        check(&format!("?{path}"), &other);
        if let Some(object) = other.pointer_mut(parent).and_then(Value::as_object_mut) {
            object.remove(field);
            check(&format!("-{path}"), &other);
        }
    }
    said
}

/// The paths to a value and to all in it; of a list to the first alone.
fn paths(value: &Value, path: &str) -> Vec<String> {
    let within: Vec<String> = match value {
        Value::Object(object) => {
            object.iter().flat_map(|(field, value)| paths(value, &format!("{path}/{field}"))).collect()
        }
        Value::Array(list) => list.first().map_or_default(|first| paths(first, &format!("{path}/0"))),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Vec::new(),
    };
    [vec![path.to_owned()], within].concat()
}
