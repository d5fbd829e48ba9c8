//! The body of a record, as the struct of its type.

use plenary_core::Object;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::record::{RecordRefusal, RecordType};

/// A body as it stands in a record's line: a canonical JSON object.
#[derive(Clone, Copy)]
pub(crate) struct RawBody<'a>(pub(crate) &'a str);

impl RawBody<'_> {
    /// Reads it as the struct of its type; a refusal has the words that `RecordType::read` gives.
    pub(crate) fn read<T: DeserializeOwned>(self, record_type: RecordType) -> Result<T, RecordRefusal> {
        serde_json::from_str(self.0).or_else(|_| record_type.read(&self.tree()))
    }

    /// A field, if it is text. Most bodies do not have the ones that every record is asked for.
    pub(crate) fn text(self, field: &str) -> Option<String> {
        let mut tree = self.0.contains(field).then(|| self.tree())?;
        if let Value::String(text) = tree.remove(field)? { Some(text) } else { None }
    }

    fn tree(self) -> Object {
        serde_json::from_str(self.0).unwrap_or_default()
    }
}

impl RecordType {
    /// Reads a body as the struct of its type.
    pub fn read<T: DeserializeOwned>(self, body: &Object) -> Result<T, RecordRefusal> {
        T::deserialize(body).map_err(|error| {
            let problem = error.to_string();
            if problem.starts_with("unknown field") {
                return RecordRefusal::UnknownField { record_type: self, problem };
            }
            RecordRefusal::Form { record_type: self, problem }
        })
    }
}
