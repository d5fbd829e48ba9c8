//! The body of a record that is being applied.
//!
//! What a body says, and why it is refused, is what its JSON tree says. To make the tree takes longer than most rules
//! do, so the text is read instead wherever that cannot come to anything else.

use std::cell::OnceCell;

use plenary_core::{Object, RawRecord};
use serde::de::DeserializeOwned;

pub(crate) enum Body<'a> {
    /// That of a file, with its tree once that was asked for.
    Signed(&'a RawRecord, OnceCell<Object>),
    /// That of a record which has no canonical line yet.
    Unsigned(&'a Object),
}

impl<'a> Body<'a> {
    pub(crate) const fn of(file: &'a RawRecord) -> Self {
        Self::Signed(file, OnceCell::new())
    }

    pub(crate) fn tree(&self) -> &Object {
        match self {
            Self::Signed(file, tree) => tree.get_or_init(|| file.body()),
            Self::Unsigned(tree) => tree,
        }
    }

    /// A field, if it is text.
    pub(super) fn field(&self, name: &str) -> Option<&str> {
        // A canonical line has no escape in a key.
        let may_be_there = self.text().is_none_or(|text| text.contains(name));
        may_be_there.then(|| self.tree().get(name)?.as_str())?
    }

    /// What the tree would be read as; none where it has to be asked itself.
    pub(super) fn read_text<T: DeserializeOwned>(&self) -> Option<T> {
        read(self.text()?)
    }

    fn text(&self) -> Option<&str> {
        match self {
            Self::Signed(file, _) => Some(file.body_text()),
            Self::Unsigned(_) => None,
        }
    }
}

fn read<T: DeserializeOwned>(text: &str) -> Option<T> {
    if may_list_a_variant(text) { None } else { serde_json::from_str(text).ok() }
}

/// Whether an object may begin with a list, as `{"variant":[…]}` does. That is the one thing which `serde_json` takes
/// from a text and not from a tree: a list in the place of a variant's fields.
fn may_list_a_variant(text: &str) -> bool {
    let before_key = |at: usize| Some(text.get(..at)?.strip_suffix("\":")?.rsplit_once('"')?.0);
    text.match_indices('[').any(|(at, _)| before_key(at).is_some_and(|before| before.ends_with('{')))
}

#[cfg(test)]
mod tests {
    use std::fmt::Debug;

    use plenary_core::Digest;
    use serde::Deserialize;
    use serde_json::{Value, json};

    use super::*;
    use crate::{contribution::ContributionSubmit, deliverable::position::Position};

    /// `value` with one thing in it missing, of another form, or a list of what its fields hold.
    fn changed(value: &Value) -> Vec<Value> {
        let mut all = vec![json!([]), json!({}), json!(0), json!(true), json!("\"é\n"), json!([value])];
        if let Some(word) = value.as_str() {
            all.extend([json!({word: {}}), json!({word: []}), json!({word: [word]}), json!({word: word})]);
        }
        for (at, item) in value.as_array().into_iter().flatten().enumerate() {
            all.extend(changed(item).into_iter().map(|new| with(value, at, new)));
        }
        let Some(fields) = value.as_object() else { return all };
        for (name, field) in fields {
            all.extend(changed(field).into_iter().map(|new| with(value, name, new)));
            all.push(fields.clone().into_iter().filter(|(other, _)| other != name).collect());
        }
        all.extend([fields.values().cloned().collect(), fields.values().rev().cloned().collect()]);
        all.push(with(value, "unknown", json!(1)));
        all
    }

    fn with(value: &Value, place: impl serde_json::value::Index, new: Value) -> Value {
        let mut value = value.clone();
        value[place] = new;
        value
    }

    fn check<T: DeserializeOwned + PartialEq + Debug>(sound: &Value) {
        assert_eq!(read::<T>(&sound.to_string()), Some(T::deserialize(sound).unwrap()));
        for body in changed(sound) {
            let from_text = read::<T>(&body.to_string());
            assert!(from_text.is_none() || from_text == T::deserialize(&body).ok(), "{body}");
        }
    }

    #[test]
    fn a_text_is_read_as_its_tree_is_or_not_at_all() {
        #[derive(Debug, Deserialize, PartialEq)]
        enum Shape {
            Point,
            Line { long: u32 },
        }
        check::<std::collections::BTreeMap<String, Shape>>(&json!({"a": "Point", "b": {"Line": {"long": 1}}}));
        let document = json!({"bytes": 1, "digest": Digest::of(b"").to_string(), "media_type": "text/plain"});
        check::<Position>(&json!({"call": "D1.1-C1", "value": "support"}));
        check::<ContributionSubmit>(&json!({
            "content": "software", "copyright": "acknowledged", "documents": [document], "language": "en",
            "layout": "free", "meeting": "1", "merges": ["DLT-I-002"], "purpose": "other",
            "received": "2019-10-01T12:00:00Z", "restriction": {"basis": "consensus", "by": "group"},
            "software_copyright": document, "sources": ["a"], "title": "Synthetic", "visibility": "restricted",
        }));
    }
}
