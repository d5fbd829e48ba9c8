//! Documents: named by their digest, so that their bytes can be kept elsewhere and erased.

use std::fmt::Write as _;

use plenary_core::{Digest, Object};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::values::{Text, Title, fields::in_order};

/// A document that a record names.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[schemars(extend("x-form" = r#"{ file = "document.pdf" }"#), transform = in_order::<Self>)]
#[serde(deny_unknown_fields)]
pub struct Document {
    /// SHA-256 of its bytes.
    pub digest: Text<Digest>,
    /// Its size, in bytes.
    pub bytes: u64,
    /// Its media type, such as `application/pdf`.
    pub media_type: Text<Title>,
    /// Its file name, which names no person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<Text<Title>>,
}

/// The most documents of one package.
pub const PACKAGE_MAX: usize = 64;

/// What the manifest of one document fits into.
const USUAL_MANIFEST_BYTES: usize = 256;

/// The digest of a package of documents, in their order.
///
/// A deliverable may be several files; what is called and agreed on is all of
/// them. The bytes that are hashed are a domain line, then for each document
/// its digest, size and media type, a line each.
pub fn manifest(documents: &[Document]) -> Digest {
    let mut text = String::with_capacity(USUAL_MANIFEST_BYTES);
    text.push_str("plenary/manifest/v1\n");
    for Document { digest, bytes, media_type, .. } in documents {
        // A string takes whatever is written to it.
        writeln!(text, "{digest}\n{bytes}\n{media_type}").ok();
    }
    Digest::of(text.as_bytes())
}

/// Every document that a record's body names, wherever in it.
///
/// A body that the ledger has taken has documents in no other form than this.
pub fn named(body: &Object) -> Vec<Document> {
    let mut found = Vec::new();
    body.values().for_each(|value| find(value, &mut found));
    found
}

fn find(value: &Value, found: &mut Vec<Document>) {
    match value {
        Value::Array(list) => list.iter().for_each(|value| find(value, found)),
        Value::Object(fields) => match Document::deserialize(value) {
            Ok(document) => found.push(document),
            Err(_) => fields.values().for_each(|value| find(value, found)),
        },
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn document(content: &str) -> Document {
        Document {
            digest: Text(Digest::of(content.as_bytes())),
            bytes: 1,
            media_type: Text(Title::parse("text/plain").unwrap()),
            name: None,
        }
    }

    #[test]
    fn content_and_order_decide_the_manifest() {
        let [one, two] = [document("1"), document("2")];
        assert_ne!(manifest(&[one.clone(), two.clone()]), manifest(&[two.clone(), one.clone()]));
        assert_ne!(manifest(std::slice::from_ref(&one)), manifest(&[two]));
        let renamed = Document { name: Title::parse("a.txt").map(Text), ..one.clone() };
        assert_eq!(manifest(&[renamed]), manifest(&[one]), "a file name is not content");
    }

    #[test]
    fn documents_are_found_wherever_they_are() {
        let [one, two, three] = ["1", "2", "3"].map(document);
        let body = serde_json::json!({
            "title": "1", "documents": [one, two], "decision": { "by": "group", "document": three }, "bytes": 1,
        });
        assert_eq!(named(body.as_object().unwrap()), [three, one, two]);
    }
}
